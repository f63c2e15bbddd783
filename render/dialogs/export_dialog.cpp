// The export dialog: a figure of some moments of the run, its summary, a clip, or slides.
#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/events/summary.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/script/script.h"
#include "render/dialogs/dialogs.h"
#include "render/panels/panels.h"
#include "render/picture/annotations.h"
#include "render/picture/diagram_scene.h"
#include "render/picture/time_axis.h"
#include "render/state/export_options.h"
#include "render/state/view_kinds.h"

namespace render::views {

namespace {

// The width of one column and of the page in a two-column paper, in millimeters.
constexpr float kColumnWidth = 88.9F;
constexpr float kPageWidth = 180;

enum class ExportContent : std::uint8_t { kFigure, kSummary, kClip, kSlides };

struct ExportFormat {
    std::string_view extension{};
    const char* name = "";
};
constexpr ExportFormat kFigureFormats[] = {{".pdf", "PDF"}, {".svg", "SVG"}, {".png", "PNG"}};
constexpr ExportFormat kClipFormats[] = {{".gif", "GIF"}, {".mp4", "MP4"}};
constexpr ExportFormat kSlideFormats[] = {{".pdf", "PDF"}, {".pptx", "PPTX"}, {"", "Markdown"}};

// The choices that last from one run to the next. `UiState` has those that outlast the program.
struct ExportDialog {
    ExportContent content = ExportContent::kFigure;
    // In the order in which they were chosen. A clip has at most two.
    std::vector<ViewKind> figure_views{};
    std::vector<ViewKind> clip_views{};
    // The marks that the user has switched. The others follow the window.
    std::map<raft::sim::ScreenPart, bool> marks{};
    std::optional<bool> shows_messages{};
    bool shows_focus = false;
    bool lists_fields = false;
    bool hides_commands = false;
    int clip_seconds = 15;
    PixelSize clip_size{960, 540};
    bool has_captions = true;
    std::string slides_extension = ".pdf";

    std::array<char, 400> stem{};  // The path, without the extension.
    std::string proposed_stem{};
    // What was saved last. While it is set, the current notice is about it.
    std::optional<ExportRequest> saved_request{};
};

// A milestone, a rejection, a bookmark or the current position.
struct OfferedMoment {
    raft::sim::EventId event = 0;  // The last event before it.
    Micros at = 0;
    std::string text{};
    std::string bookmark{};
    // For a milestone, set only once it has been chosen, because finding it replays the run.
    std::optional<raft::sim::Position> position{};
    bool is_chosen = false;
    Micros story_start = at;  // For the end of an election: when the first one in a row began.
    std::array<char, 200> title{};  // Of its panel.
    std::string headline{};         // The default title of a milestone.
};

// Changes with the cursor, the contents of its branch, and the language.
auto RunVersionOf(const View& view) {
    const raft::sim::History& history = view.app_state.history;
    const raft::sim::Branch& branch = history.branches()[history.branch()];
    return std::tuple(history.branch(), history.position(), branch.end_position,
                      branch.overwrite_count, history.change_count(), history.restart_count(),
                      view.ui.language);
}
using RunVersion = decltype(RunVersionOf(std::declval<View>()));

// The choices that are valid only while the run and its position stay the same.
struct ExportRange {
    RunVersion version{};
    std::vector<OfferedMoment> moments{};  // In order. If none is chosen, the current one is used.
    std::size_t current_index = 0;
    bool has_summary = false;  // The chosen moments are its steps.
    bool scrolls_to_current = true;
    Micros clip_start = 0;
    Micros clip_end = 0;
    // The time axis of a figure with one panel, and the moment for which it was proposed.
    Micros axis_start = 0;
    Micros axis_end = 0;
    const OfferedMoment* axis_moment = nullptr;
    std::set<raft::NodeId> hidden_servers{};
    std::optional<ExportRequest> previewed_request{};
    FigurePreview preview{};
};

std::string PanelLetter(std::size_t index) {
    return {'(', static_cast<char>('a' + index % 26), ')'};
}

// ---- What is on offer ----

void ProposeExportPath(const View& view) {
    ExportDialog& dialog = view.ViewState<ExportDialog>();
    const std::string path = view.app_state.default_save_path(".svg");
    dialog.proposed_stem = path.substr(0, path.rfind('.'));
    SetFieldText(dialog.stem, dialog.proposed_stem);
}

// Adds the latest replies that refuse a vote or reject entries, up to event `last`.
void ListRejections(const View& view, raft::sim::EventId last,
                    std::vector<OfferedMoment>& moments) {
    using raft::sim::EventSummary;
    constexpr raft::sim::EventId kScannedMax = 100'000;
    constexpr std::size_t kRejectionsMax = 100;
    std::vector<OfferedMoment> rejections;
    const auto add = [&](raft::sim::EventId id, Micros at, const EventSummary& summary) {
        const auto is_rejection = [&](raft::MessageType type) {
            return summary.kind == raft::sim::SummaryKind::kSent &&
                   summary.detail ==
                       (static_cast<unsigned>(type) | EventSummary::kHeartbeatOrRejection);
        };
        const bool is_vote = is_rejection(raft::MessageType::kRequestVoteReply);
        if (!is_vote && !is_rejection(raft::MessageType::kAppendEntriesReply)) return;
        rejections.push_back(
            {id, at,
             view.translator.Say(
                 _("{server} rejected {request} from {sender}."),
                 {{"server", view.translator.Server(raft::NodeId{summary.server_number})},
                  {"request", is_vote ? "RequestVote" : "AppendEntries"},
                  {"sender", view.translator.Server(raft::NodeId{summary.peer_number})}})});
    };
    const raft::sim::History& history = view.app_state.history;
    const raft::sim::IndexedPath path(history, history.branch());
    last = std::min(last, path.last_event());
    path.Each(last - std::min(last, kScannedMax) + 1, last, add);
    const auto latest = std::span(rejections).last(std::min(rejections.size(), kRejectionsMax));
    moments.insert(moments.end(), latest.begin(), latest.end());
}

void ListMoments(const View& view, ExportRange& range) {
    const raft::sim::History& history = view.app_state.history;
    const bool hides_future = view.app_state.narration.has_unseen_future;
    std::vector<OfferedMoment>& moments = range.moments;
    const raft::sim::BranchMilestones& milestones = MilestonesOf(view);
    std::optional<Micros> election_start;
    for (const auto& milestone : hides_future ? milestones.past() : milestones.all()) {
        using enum raft::sim::Milestone::Kind;
        moments.push_back({milestone.event, milestone.at, view.translator.Say(milestone.Text())});
        moments.back().headline = view.translator.Say(milestone.headline);
        if (milestone.kind == kCandidacy && !election_start) election_start = milestone.at;
        if (milestone.kind == kSplitVote || milestone.kind == kElected)
            moments.back().story_start = election_start.value_or(milestone.at);
        if (milestone.kind == kElected) election_start.reset();
    }
    ListRejections(view, hides_future ? view.cluster.last_event() : UINT64_MAX, moments);
    for (const raft::sim::BranchId id : history.PathTo(history.branch())) {
        for (const raft::sim::Bookmark& mark : history.branches()[id].bookmarks) {
            if (mark.position > history.EndPositionOn(id, history.branch()) ||
                (hides_future && mark.position > history.position()))
                continue;
            moments.push_back({mark.event, mark.position.at,
                               view.translator.Say(_("Bookmark: {name}"), {{"name", mark.name}}),
                               mark.name, mark.position});
        }
    }
    const auto order = [](const OfferedMoment& one) { return std::pair(one.at, one.event); };
    std::ranges::stable_sort(moments, {}, order);
    const OfferedMoment current{.event = view.cluster.last_event(),
                                .at = history.now(),
                                .text = view.Say(_("The moment on screen")),
                                .position = history.position()};
    const auto after = std::ranges::upper_bound(moments, order(current), {}, order);
    range.current_index = static_cast<std::size_t>(after - moments.begin());
    moments.insert(after, current);
}

// Chooses or drops `moment`, and proposes its title. A title becomes the name of a bookmark. If the
// headline is too long for that, the title is the time, which the figure replaces by a headline.
void Toggle(const View& view, OfferedMoment& moment) {
    raft::sim::History& history = view.app_state.history;
    if (!moment.position) {
        const auto cursor = history.CursorOf(history.branch(), moment.event);
        if (!cursor) return;
        moment.position = cursor->position;
    }
    moment.is_chosen = !moment.is_chosen;
    if (moment.title[0] != '\0') return;
    const bool has_headline = !moment.headline.empty() &&
                              raft::Utf8Chars(moment.headline).size() <= raft::sim::kNameLengthMax;
    SetFieldText(moment.title, !moment.bookmark.empty() ? moment.bookmark
                               : has_headline           ? moment.headline
                                                        : TimeText(moment.at));
}

// Chooses the steps of the summary, and only those. Some end with an event that is no milestone.
void ChooseSummary(const View& view, ExportRange& range) {
    raft::sim::History& history = view.app_state.history;
    const raft::sim::EventId last_event = view.app_state.narration.has_unseen_future
                                              ? view.cluster.last_event()
                                              : history.branches()[history.branch()].end_event;
    std::vector<OfferedMoment>& moments = range.moments;
    for (OfferedMoment& moment : moments) moment.is_chosen = false;
    for (const raft::sim::SummaryStep& step : Summarize(history, 0, last_event)) {
        auto moment = std::ranges::lower_bound(moments, step.last_event, {}, &OfferedMoment::event);
        if (moment == moments.end() || moment->event != step.last_event ||
            moment->headline.empty()) {
            if (moment - moments.begin() <= static_cast<std::ptrdiff_t>(range.current_index))
                range.current_index += 1;
            moment =
                moments.insert(moment, {step.last_event, step.at, view.translator.Say(step.text)});
        }
        moment->headline = view.translator.Say(step.headline);
        Toggle(view, *moment);
    }
    range.axis_moment = nullptr;
    range.has_summary = true;
}

// A clip shows what happens at its first and its last moment.
Micros ClipStartFor(Micros at) {
    return std::max<Micros>(at - 1, 0) / raft::sim::kMillisecond * raft::sim::kMillisecond;
}
Micros ClipEndFor(const View& view, Micros at) {
    return std::min((at / raft::sim::kMillisecond + 1) * raft::sim::kMillisecond,
                    static_cast<Micros>(EndOfRun(view)));
}

ExportRange& CurrentExportRange(const View& view) {
    const RunVersion version = RunVersionOf(view);
    ExportRange& range = view.SessionViewState<ExportRange>();
    if (!range.moments.empty() && range.version == version) return range;
    range = {.version = version, .clip_end = static_cast<Micros>(EndOfRun(view))};
    ListMoments(view, range);
    // Little happens before the first milestone, or more than two round trips after the last.
    const auto milestones = MilestonesOf(view).all();
    if (milestones.empty() ||
        milestones.front().at >= std::min(milestones.back().at, range.clip_end))
        return range;
    range.clip_start = ClipStartFor(milestones.front().at);
    range.clip_end =
        ClipEndFor(view, milestones.back().at + 4 * view.cluster.options().latency.high);
    return range;
}

// Returns whether a figure has `mark` unless the user says otherwise.
bool WindowAsksFor(const View& view, const FigureMark& mark) {
    using enum raft::sim::ScreenPart;
    if (!view.Shows(mark.part)) return false;
    if (mark.part == kCommit && view.cluster.now() == 0) {
        // A given state is shown with only what was given.
        return std::ranges::any_of(view.cluster.servers(), [&](const raft::sim::Server& server) {
            return server.node().commit_index() > view.cluster.omitted_entry_count();
        });
    }
    const auto& parts = view.app_state.narration.visible_parts;
    return mark.is_default || mark.part == kValues || mark.part == kDisks ||
           (mark.part == kProgress && view.ui.logs_show_progress) ||
           (parts && std::ranges::count(*parts, mark.part) > 0);
}

// Returns whether the run has anything for a figure of `kind` to show.
bool HasContentFor(const View& view, ViewKind kind) {
    const TargetKind selected = view.ui.selected_target.kind;
    if (kind == ViewById("server") || kind == ViewById("internals"))
        return selected == TargetKind::kServer || selected == TargetKind::kMessage;
    if (kind == ViewById("rules")) return view.app_state.focused_event != nullptr;
    if (kind == ViewById("clients")) return !view.cluster.requests().empty();
    if (kind != ViewById("members")) return true;
    return std::ranges::any_of(view.cluster.servers(), [](const raft::sim::Server& server) {
        return server.node().latest_configuration_index() > 0;
    });
}

// ---- Controls ----

// Lays out groups of option buttons in the current window, which may scroll.
class OptionButtons {
  public:
    OptionButtons(const View& view, Vec2 corner, float width)
        : view_(view), corner_(corner), width_(width), cursor_(corner) {}

    void DrawHeading(const MsgId& text) {
        if (cursor_ != corner_) cursor_ = {corner_.x, bottom()};
        WindowCanvas(view_).Text(cursor_ + Vec2{0, theme_.font_size.small / 2}, view_.Say(text),
                                 {theme_.text_muted, theme_.font_size.small, FontKind::kSemiBold});
        cursor_.y += theme_.font_size.small + theme_.spacing.tight;
    }
    // Draws a button after the previous one, wrapping if needed. Returns true when clicked.
    bool Button(const char* id, const std::string& text, bool is_selected) {
        const float width = ButtonLabelWidth(view_, text) + 2 * theme_.spacing.small;
        if (cursor_.x > corner_.x && cursor_.x + width > corner_.x + width_)
            cursor_ = {corner_.x, cursor_.y + button_height_ + theme_.spacing.tight};
        ImGui::PushID(id);
        const bool clicked =
            TextButton(view_, "###offer", text, {cursor_, cursor_ + Vec2{width, button_height_}},
                       {.is_on = is_selected});
        ImGui::PopID();
        cursor_.x += width + theme_.spacing.tight;
        return clicked;
    }
    // Draws a button that sets `choice` to `value`.
    template <class Value>
    void Choice(const std::string& text, Value& choice, const Value& value) {
        if (Button(text.c_str(), text, choice == value)) choice = value;
    }
    // Draws a text field in a row of its own, after `label`.
    void Field(const std::string& label, std::span<char> text) {
        if (cursor_.x > corner_.x)
            cursor_ = {corner_.x, cursor_.y + button_height_ + theme_.spacing.tight};
        WindowCanvas(view_).Text(cursor_ + Vec2{0, button_height_ / 2}, label,
                                 {theme_.text_muted, theme_.font_size.small, FontKind::kSemiBold});
        const Rect box{cursor_ + Vec2{button_height_, 0}, cursor_ + Vec2{width_, button_height_}};
        static_cast<void>(TextField(view_, ("###title" + label).c_str(), box, text,
                                    FontKind::kRegular, ImGuiInputTextFlags_AutoSelectAll));
        cursor_.x += width_;
    }
    // Where the next group would begin.
    [[nodiscard]] float bottom() const {
        return cursor_.y + button_height_ + theme_.spacing.medium;
    }

  private:
    const View& view_;
    const Theme& theme_ = view_.theme;
    const Vec2 corner_;
    const float width_;
    const float button_height_ = 26 * theme_.scale;
    Vec2 cursor_;
};

// Draws one frame of the dialog.
class ExportSheet {
  public:
    explicit ExportSheet(const View& view) : view_(view) {
        if (is_summary() && !range_.has_summary) ChooseSummary(view, range_);
        std::vector<ViewKind>& views = chosen_views();
        if (!views.empty()) return;
        // The dialog begins with the views on screen.
        if (!view.InLesson()) views = {ui_.stage_view, UpperSideView(ui_)};
        const bool shows_logs = view.Shows(raft::sim::ScreenPart::kLogs);
        if (view.InLesson() && (view.Shows(raft::sim::ScreenPart::kRing) || !shows_logs))
            views.push_back(ViewById("ring"));
        if (view.InLesson() && shows_logs) views.push_back(ViewById("logs"));
    }

    void Draw(Rect area) {
        const float gap = theme_.spacing.medium;
        const bool is_narrow = area.width() < 760 * theme_.scale;
        const float row_count = is_slides() ? 2 : 4;
        const Rect footer{{area.min.x, area.max.y - row_count * row_height_ - gap}, area.max};
        area.max.y = footer.min.y - gap;
        if (is_clip()) {
            DrawRange(area, range_.clip_start, range_.clip_end,
                      _("{start} to {end}, played in {seconds} s. Drag the handles to change the "
                        "range."));
        }
        Rect options = area;
        Rect preview = area;
        if (is_narrow) {
            preview.max.y = area.min.y + area.height() * 0.4F;
            options.min.y = preview.max.y + gap;
        } else {
            const float side_width = std::min(250 * theme_.scale, area.width() / 4);
            options.max.x = area.min.x + side_width;
            preview.min.x = options.max.x + gap;
            if (!is_slides()) preview.max.x = area.max.x - side_width - 2 * gap;
        }
        if (const OfferedMoment* const moment = MomentWithAxis()) DrawAxisRange(*moment, preview);
        BeginPanel("###export-options", options, theme_.button_fill, true);
        const float bottom = DrawOptions();
        if (is_narrow && !is_slides()) DrawMoments(bottom, false);
        EndPanel();
        if (!is_narrow && !is_slides()) {
            const Rect list{{preview.max.x + gap, area.min.y}, area.max};
            const float top = DrawMomentsHint(list.min, list.width());
            BeginPanel("###export-moments", {{list.min.x, top}, list.max}, theme_.button_fill,
                       true);
            DrawMoments(ImGui::GetCursorScreenPos().y, true);
            EndPanel();
        }
        const ExportRequest request = Request();
        DrawPreview(request, preview);
        DrawFooter(request, footer);
    }

  private:
    [[nodiscard]] bool is_summary() const { return content_ == ExportContent::kSummary; }
    [[nodiscard]] bool is_clip() const { return content_ == ExportContent::kClip; }
    [[nodiscard]] bool is_slides() const { return content_ == ExportContent::kSlides; }

    [[nodiscard]] bool is_empty_clip() const {
        return is_clip() && range_.clip_end <= range_.clip_start;
    }

    // ---- The request ----

    [[nodiscard]] std::span<const ExportFormat> formats() const {
        if (is_clip()) return kClipFormats;
        if (is_slides()) return kSlideFormats;
        return std::span(kFigureFormats).subspan(view_.app_state.can_write_pdf ? 0 : 1);
    }
    [[nodiscard]] std::string& chosen_extension() const {
        return is_clip()     ? ui_.clip_extension
               : is_slides() ? dialog_.slides_extension
                             : ui_.figure_extension;
    }
    // The chosen extension if it is on offer, or else the first one.
    [[nodiscard]] std::string extension() const {
        const auto found = std::ranges::find(formats(), std::string_view(chosen_extension()),
                                             &ExportFormat::extension);
        return std::string((found == formats().end() ? formats().front() : *found).extension);
    }
    [[nodiscard]] std::string stem() const {
        std::string stem = dialog_.stem.data();
        if (stem.ends_with(extension())) stem.resize(stem.size() - extension().size());
        return stem;
    }
    [[nodiscard]] std::vector<ViewKind>& chosen_views() const {
        return is_clip() ? dialog_.clip_views : dialog_.figure_views;
    }
    [[nodiscard]] bool HasView(ViewKind kind) const {
        return std::ranges::count(chosen_views(), kind) > 0;
    }
    [[nodiscard]] bool HidesServers() const {
        return std::ranges::any_of(chosen_views(), CanHideServers);
    }
    // Returns the chosen moments in order or, without any, the current one.
    [[nodiscard]] std::vector<OfferedMoment*> PanelMoments() const {
        std::vector<OfferedMoment*> moments;
        for (OfferedMoment& moment : range_.moments) {
            // Two moments can have one position, and then share a panel.
            if (moment.is_chosen &&
                std::ranges::count(moments, moment.position, &OfferedMoment::position) == 0)
                moments.push_back(&moment);
        }
        if (moments.empty()) return {&range_.moments[range_.current_index]};
        std::ranges::sort(moments, {}, &OfferedMoment::position);
        return moments;
    }
    // Returns the moment of a figure that has only one, if it has a time axis; otherwise null.
    [[nodiscard]] const OfferedMoment* MomentWithAxis() const {
        if (content_ != ExportContent::kFigure || std::ranges::none_of(chosen_views(), HasTimeAxis))
            return nullptr;
        const std::vector<OfferedMoment*> moments = PanelMoments();
        return moments.size() == 1 && moments[0]->at > 0 ? moments[0] : nullptr;
    }
    // Returns whether the window and a chosen view can show `part`.
    [[nodiscard]] bool Applies(raft::sim::ScreenPart part) const {
        using enum raft::sim::ScreenPart;
        const bool has_ring = HasView(ViewById("ring"));
        const bool has_logs = HasView(ViewById("logs"));
        if (!view_.Shows(part)) return false;
        if (part == kCommit || part == kProgress) return has_logs || (has_ring && part == kCommit);
        if (part == kClients) return has_ring && !view_.cluster.requests().empty();
        return has_ring || (has_logs && part != kLinks && part != kTimers);
    }
    [[nodiscard]] bool HasMark(const FigureMark& mark) const {
        const auto found = dialog_.marks.find(mark.part);
        return found != dialog_.marks.end() ? found->second : WindowAsksFor(view_, mark);
    }

    // At a milestone, the messages have just been sent, and cover their sender.
    [[nodiscard]] bool HasMessages() const {
        const auto is_chosen_milestone = [this](const OfferedMoment& moment) {
            return moment.is_chosen && moment.bookmark.empty() &&
                   &moment != &range_.moments[range_.current_index];
        };
        return dialog_.shows_messages.value_or(
            dialog_.shows_focus || std::ranges::none_of(range_.moments, is_chosen_milestone));
    }

    // Appends a panel, which is named after its time unless it has `name`.
    static void AddMoment(std::vector<FigureMoment>& moments, raft::sim::Position position,
                          std::string name = {}, const std::string& bookmark = {}) {
        if (std::ranges::count(moments, position, &FigureMoment::position) > 0) return;
        if (name.empty()) name = TimeText(position.at);
        std::string unused_name = name;
        for (int n = 2; std::ranges::count(moments, unused_name, &FigureMoment::name) > 0; ++n)
            unused_name = name + " (" + std::to_string(n) + ")";
        moments.push_back({position, unused_name, bookmark});
    }

    // The options that all figures have.
    [[nodiscard]] FigureOptions PrintOptions() const {
        // Rounded, so that the command has exactly this value.
        return {.width_mm = std::round(static_cast<double>(ui_.figure_width_mm) * 10) / 10,
                .use_serif_font = ui_.figure_uses_serif && view_.app_state.can_write_pdf};
    }

    void AddSummaryOptions(ExportRequest& request) const {
        // The script ends at its last moment, if it has one.
        if (view_.app_state.narration.has_unseen_future)
            AddMoment(request.moments, view_.app_state.history.position());
        request.options.figure.emplace(PrintOptions()).is_summary = true;
    }

    void AddFigureOptions(ExportRequest& request) const {
        for (const OfferedMoment* moment : PanelMoments())
            AddMoment(request.moments, *moment->position, moment->title.data(), moment->bookmark);
        if (HidesServers())
            request.hidden_servers = {range_.hidden_servers.begin(), range_.hidden_servers.end()};
        request.hides_commands = dialog_.hides_commands;
        FigureOptions& figure = request.options.figure.emplace(PrintOptions());
        figure.views = chosen_views();
        figure.times = {{.kind = TimeSpec::Kind::kBookmark}};
        figure.shows_focus = dialog_.shows_focus;
        figure.hides_messages = !HasMessages() && HasView(ViewById("ring"));
        figure.lists_fields = dialog_.lists_fields && HasView(ViewById("diagram"));
        for (const FigureMark& mark : kFigureMarks) {
            if (HasMark(mark) != mark.is_default)
                (mark.is_default ? figure.hidden_parts : figure.added_parts).push_back(mark.part);
        }
        const OfferedMoment* const moment = MomentWithAxis();
        if (moment == nullptr || moment != range_.axis_moment) return;
        figure.range_start = TimeSpec{range_.axis_start};
        if (range_.axis_end < moment->at) figure.range_end = TimeSpec{range_.axis_end};
    }

    void AddClipOptions(ExportOptions& options) const {
        const VideoFormat format = VideoFormatOf(extension()).value();
        options.video = {.format = format,
                         .range_start = TimeSpec{range_.clip_start},
                         .range_end = TimeSpec{range_.clip_end},
                         .target_duration = dialog_.clip_seconds * raft::sim::kSecond,
                         .fps = DefaultFps(format)};
        options.size = dialog_.clip_size;
        options.theme = ui_.theme;
        const std::vector<ViewKind>& views = chosen_views();
        options.main_view = views.front();
        options.main_view_only = views.size() == 1;
        if (views.size() > 1) options.dock_view = views.back();
        if (!dialog_.has_captions) options.panel_switches = {{&UiState::caption_open, false}};
    }

    // Returns what Save would export, except for its path.
    [[nodiscard]] ExportRequest Request() const {
        ExportRequest request{.options = {.language = ui_.language}, .is_slide_deck = is_slides()};
        if (is_slides()) return request;
        if (is_clip()) {
            AddClipOptions(request.options);
        } else if (is_summary()) {
            AddSummaryOptions(request);
        } else {
            AddFigureOptions(request);
        }
        const TargetKind selected = ui_.selected_target.kind;
        if ((selected == TargetKind::kServer || selected == TargetKind::kMessage) &&
            (HasView(ViewById("server")) || HasView(ViewById("internals"))))
            request.options.selection = {selected, ui_.selected_target.id, 0};
        if (ui_.server_arrangement == Arrangement::kCustom && HasView(ViewById("ring")) &&
            !view_.InLesson()) {
            const auto rounded = [](float x) {
                return std::round(Clamp(x, 0.0F, 1.0F) * 100) / 100;
            };
            for (const Vec2 at : ui_.custom_server_positions)
                request.options.server_positions.push_back({rounded(at.x), rounded(at.y)});
        }
        return request;
    }

    // Returns a figure of the first and the last moment of `clip`.
    [[nodiscard]] ExportRequest EndsOf(ExportRequest clip) const {
        raft::sim::History& history = view_.app_state.history;
        for (const Micros at : {range_.clip_start, range_.clip_end})
            AddMoment(clip.moments, history.CursorAt(history.branch(), at).position);
        clip.options = {.theme = clip.options.theme,
                        .language = clip.options.language,
                        .selection = clip.options.selection,
                        .server_positions = clip.options.server_positions,
                        .figure = FigureOptions{.views = chosen_views(),
                                                .times = {{.kind = TimeSpec::Kind::kBookmark}},
                                                .added_parts = {raft::sim::ScreenPart::kTimers}}};
        return clip;
    }

    // ---- The options ----

    // Returns the y below them.
    float DrawOptions() {
        OptionButtons buttons(view_, FromImgui(ImGui::GetCursorScreenPos()),
                              ImGui::GetContentRegionAvail().x);
        buttons.DrawHeading(_("Content"));
        buttons.Choice(view_.Say(_("Figure", "an export")), dialog_.content,
                       ExportContent::kFigure);
        buttons.Choice(view_.Say(_("Summary", "an export")), dialog_.content,
                       ExportContent::kSummary);
        if (view_.app_state.can_export_clips) {
            buttons.Choice(view_.Say(_("Clip")), dialog_.content, ExportContent::kClip);
            buttons.Choice(view_.Say(_("Slides")), dialog_.content, ExportContent::kSlides);
        }
        if (is_clip()) {
            ChooseViews(buttons);
            ChooseClipOptions(buttons);
        } else if (!is_slides()) {
            if (!is_summary()) ChooseFigureOptions(buttons);
            ChooseWidth(buttons);
        }
        buttons.DrawHeading(_("Format"));
        for (const ExportFormat& format : formats()) {
            if (buttons.Button(format.name, format.name, format.extension == extension()))
                chosen_extension() = format.extension;
        }
        if (!is_clip() && !is_slides() && view_.app_state.can_write_pdf &&
            buttons.Button("serif", view_.Say(_("Serif font")), ui_.figure_uses_serif))
            ui_.figure_uses_serif = !ui_.figure_uses_serif;
        if (is_slides()) {
            DrawHint(_("Each step or bookmark becomes a slide; the preview shows up to four. PPTX "
                       "needs pandoc. Markdown is a folder for Marp, reveal.js and Quarto."),
                     {ImGui::GetWindowPos().x, buttons.bottom()}, ImGui::GetWindowSize().x);
        }
        return buttons.bottom();
    }

    void ChooseViews(OptionButtons& buttons) {
        buttons.DrawHeading(_("Views"));
        for (const ViewSpec& spec : kViewSpecs) {
            const auto kind = static_cast<ViewKind>(&spec - kViewSpecs);
            const bool is_chosen = HasView(kind);
            if (!is_chosen && !is_clip() && !HasContentFor(view_, kind)) continue;
            if (!buttons.Button(spec.id, view_.Say(spec.name), is_chosen)) continue;
            std::vector<ViewKind>& views = chosen_views();
            if (!is_chosen) views.push_back(kind);
            if (is_chosen && views.size() > 1) std::erase(views, kind);
            if (is_clip() && views.size() > 2) views.erase(views.begin() + 1);
        }
    }

    void ChooseServers(OptionButtons& buttons) {
        buttons.DrawHeading(_("Servers"));
        std::set<raft::NodeId>& hidden = range_.hidden_servers;
        const std::vector<Slot> slots = ShownSlots(view_);
        for (const Slot slot : slots) {
            const raft::NodeId id = NodeAt(slot);
            if (buttons.Button(raft::PrintServer(id).c_str(), view_.translator.Server(id),
                               !hidden.contains(id)) &&
                hidden.erase(id) == 0 && hidden.size() + 1 < slots.size())
                hidden.insert(id);
        }
    }

    void ChooseMarks(OptionButtons& buttons) {
        buttons.DrawHeading(_("Marks"));
        for (const FigureMark& mark : kFigureMarks) {
            if (Applies(mark.part) &&
                buttons.Button(NameOf(mark.part), view_.Say(mark.name), HasMark(mark)))
                dialog_.marks[mark.part] = !HasMark(mark);
        }
        if (HasView(ViewById("ring")) &&
            buttons.Button("messages", view_.Say(_("Messages", "a mark")), HasMessages()))
            dialog_.shows_messages = !HasMessages();
        if ((HasView(ViewById("ring")) || HasView(ViewById("logs"))) &&
            buttons.Button("focus", view_.Say(_("Latest event")), dialog_.shows_focus))
            dialog_.shows_focus = !dialog_.shows_focus;
        if (HasView(ViewById("diagram")) && !SettingsOf(view_).has_explicit_fields &&
            buttons.Button("fields", view_.Say(_("RPC fields")), dialog_.lists_fields))
            dialog_.lists_fields = !dialog_.lists_fields;
        if (!SettingsOf(view_).hides_commands &&
            buttons.Button("commands", view_.Say(_("Commands", "a mark")), !dialog_.hides_commands))
            dialog_.hides_commands = !dialog_.hides_commands;
    }

    void ChooseFigureOptions(OptionButtons& buttons) {
        ChooseViews(buttons);
        if (const std::vector<OfferedMoment*> moments = PanelMoments(); moments.size() > 1) {
            buttons.DrawHeading(_("Panel titles"));
            for (std::size_t i = 0; i < moments.size(); ++i)
                buttons.Field(PanelLetter(i), moments[i]->title);
        }
        if (HidesServers()) ChooseServers(buttons);
        if (HasView(ViewById("ring")) || HasView(ViewById("logs")) || HasView(ViewById("diagram")))
            ChooseMarks(buttons);
    }

    void ChooseWidth(OptionButtons& buttons) {
        buttons.DrawHeading(_("Printed width"));
        buttons.Choice(view_.Say(_("Column")), ui_.figure_width_mm, kColumnWidth);
        buttons.Choice("120 mm", ui_.figure_width_mm, 120.0F);
        buttons.Choice(view_.Say(_("Page")), ui_.figure_width_mm, kPageWidth);
    }

    void ChooseClipOptions(OptionButtons& buttons) {
        buttons.DrawHeading(_("Length", "of a clip"));
        for (const int seconds : {5, 10, 15, 20, 30, 60})
            buttons.Choice(std::to_string(seconds) + " s", dialog_.clip_seconds, seconds);
        buttons.DrawHeading(_("Picture", "of a clip"));
        for (const PixelSize size : {PixelSize{960, 540}, {1280, 720}, {1920, 1080}}) {
            buttons.Choice(std::to_string(size.width) + "×" + std::to_string(size.height),
                           dialog_.clip_size, size);
        }
        if (buttons.Button("captions", view_.Say(_("Captions")), dialog_.has_captions))
            dialog_.has_captions = !dialog_.has_captions;
    }

    // ---- Moments and the range ----

    // Returns the y below the text.
    float DrawHint(const MsgId& text, Vec2 corner, float width) const {
        TextColumn column{view_, corner, width, theme_.spacing.small};
        column.AddMutedParagraph(view_.Say(text));
        return column.cursor.y;
    }

    float DrawMomentsHint(Vec2 corner, float width) const {
        return DrawHint(
            is_clip() ? _("Click a moment to start or end the clip there.")
            : is_summary()
                ? _("Click a moment to add or drop it, and go on with a figure of your own.")
                : _("Click the moments to show. Each becomes a panel."),
            corner, width);
    }

    void Choose(OfferedMoment& moment) {
        if (is_clip()) {
            const bool is_start = moment.at < (range_.clip_start + range_.clip_end) / 2;
            if (is_start) range_.clip_start = ClipStartFor(moment.at);
            if (!is_start) range_.clip_end = ClipEndFor(view_, moment.at);
            return;
        }
        Toggle(view_, moment);
        range_.has_summary = false;
        dialog_.content = ExportContent::kFigure;
    }

    // Draws the list from `top` on, into the current window. It scrolls to the current moment if it
    // `is_alone` there; otherwise it begins with the hint.
    void DrawMoments(float top, bool is_alone) {
        const float left = ImGui::GetWindowPos().x;
        const float width = ImGui::GetContentRegionAvail().x;
        const float height = 3.9F * theme_.font_size.tiny;
        if (!is_alone) top = DrawMomentsHint({left, top}, width);
        if (is_alone && std::exchange(range_.scrolls_to_current, false))
            ImGui::SetScrollY(static_cast<float>(range_.current_index + 2) * height -
                              ImGui::GetWindowSize().y);
        const std::vector<OfferedMoment*> panels = PanelMoments();
        for (OfferedMoment& moment : range_.moments) {
            const Rect row{{left, top}, {left + width, top + height}};
            top += height;
            ImGui::PushID(&moment);
            if (InvisibleButtonAt("###moment", row.Inset(theme_.spacing.hairline))) Choose(moment);
            ImGui::PopID();
            if (!ImGui::IsItemVisible()) continue;
            TooltipForLastItem(view_, moment.text.c_str());
            const auto panel = std::ranges::find(panels, &moment);
            const bool is_used =
                is_clip() ? moment.at >= range_.clip_start && moment.at <= range_.clip_end
                          : moment.is_chosen || panel != panels.end();
            std::string heading = TimeText(moment.at);
            if (!is_clip() && panels.size() > 1 && panel != panels.end())
                heading.insert(0,
                               PanelLetter(static_cast<std::size_t>(panel - panels.begin())) + " ");
            DrawMomentRow(row.Inset(theme_.spacing.hairline), heading, moment.text, is_used);
        }
    }

    // Draws `heading` above at most two lines of `text`.
    void DrawMomentRow(const Rect& row, const std::string& heading, std::string_view text,
                       bool is_used) const {
        ImguiCanvas canvas = WindowCanvas(view_);
        // A clip uses many rows, which share a bar instead.
        const bool is_selected = is_used && !is_clip();
        if (is_selected || ImGui::IsItemHovered())
            DrawRowHighlight(canvas, theme_, row, theme_.corner_radius_small, is_selected);
        if (is_used && is_clip())
            canvas.FillRect({row.min, {row.min.x + theme_.thick_stroke, row.max.y}}, 0,
                            theme_.accent);
        const TextStyle style{is_used || !is_clip() ? theme_.text : theme_.text_muted,
                              theme_.font_size.tiny};
        const float width = row.width() - 2 * theme_.spacing.small;
        const Vec2 middle{row.min.x + theme_.spacing.small, row.center().y};
        canvas.Text(middle - Vec2{0, style.size}, heading,
                    {theme_.text_muted, style.size, FontKind::kSemiBold});
        const auto lines = WrapLines(FontOf(view_.fonts, style.font), style.size, text, width);
        if (!lines.empty()) canvas.Text(middle, lines[0], style);
        if (lines.size() < 2) return;
        text.remove_prefix(static_cast<std::size_t>(lines[1].data() - text.data()));
        DrawEllipsized(canvas, middle + Vec2{0, style.size}, text, style, width);
    }

    // Draws the timeline at the bottom of `area`, below `text`, and removes both from `area`.
    void DrawRange(Rect& area, Micros& start, Micros& end, const MsgId& text) const {
        const float margin = theme_.spacing.small;
        const Rect strip{{area.min.x + margin, area.max.y - 48 * theme_.scale},
                         area.max - Vec2{margin, 0}};
        area.max.y = strip.min.y - row_height_;
        ImguiCanvas canvas = WindowCanvas(view_);
        DrawEllipsized(
            canvas, {area.min.x, area.max.y + row_height_ * 0.6F},
            view_.translator.Say(text, {{"start", TimeText(start)},
                                        {"end", TimeText(end)},
                                        {"seconds", std::to_string(dialog_.clip_seconds)}}),
            {theme_.text, theme_.font_size.small, FontKind::kSemiBold}, area.width());
        DrawTimelineRange(view_, strip, start, end);
    }

    // The same for the time axis of a figure, which cannot show what comes after `moment`.
    void DrawAxisRange(const OfferedMoment& moment, Rect& area) {
        constexpr Micros kSpan = 60 * raft::sim::kMillisecond;
        if (std::exchange(range_.axis_moment, &moment) != &moment) {
            const bool is_current = &moment == &range_.moments[range_.current_index];
            range_.axis_start = is_current ? DiagramSceneOf(view_, 0, area.width()).axis.start()
                                           : std::min(moment.story_start, moment.at - kSpan);
            range_.axis_start = ClipStartFor(std::min(range_.axis_start, moment.at));
            range_.axis_end = moment.at;
        }
        DrawRange(area, range_.axis_start, range_.axis_end,
                  _("The time axis runs from {start} to {end}. Drag the handles to change it."));
        range_.axis_end = std::min(range_.axis_end, moment.at);
    }

    // ---- The preview ----

    // Draws the figure as it will be exported, so a column figure is narrower than a page figure.
    void DrawPreview(const ExportRequest& request, Rect area) {
        // A preview takes too long to follow a drag.
        if (range_.previewed_request != request && !ImGui::IsMouseDown(ImGuiMouseButton_Left)) {
            range_.preview = view_.app_state.render_figure(is_clip() ? EndsOf(request) : request);
            range_.previewed_request = request;
        }
        if (is_clip()) {
            area.min.y = DrawHint(
                _("The first and the last moment as a figure. The clip has its own layout."),
                area.min, area.width());
        } else if (!range_.preview.size.empty()) {
            TextColumn column{view_, area.min, area.width(), theme_.spacing.tight};
            column.AddMutedParagraph(view_.translator.Say(range_.preview.size));
            for (const raft::LocalizedText& warning : range_.preview.warnings) {
                if (column.cursor.y > area.center().y) break;
                column.AddParagraph(view_.translator.Say(_("Warning: {text}"),
                                                         {{"text", view_.translator.Say(warning)}}),
                                    FontKind::kRegular, theme_.font_size.small, theme_.alarm);
            }
            area.min.y = column.cursor.y;
        }
        ImguiCanvas canvas = WindowCanvas(view_);
        canvas.FillRect(area, theme_.corner_radius, theme_.track_fill);
        const DisplayList* const drawing = range_.preview.display_list.get();
        const float margin = theme_.spacing.small;
        const Rect bounds = area.Inset(2 * margin);
        if (drawing == nullptr) {
            return DrawWrappedText(view_, bounds.min, view_.translator.Say(range_.preview.error),
                                   FontKind::kSemiBold, theme_.font_size.body, theme_.alarm,
                                   bounds.width());
        }
        const Rect& figure_area = drawing->area();
        const float scale = std::min({bounds.width() / figure_area.width(),
                                      bounds.height() / figure_area.height(), 1.5F * theme_.scale});
        if (scale <= 0) return;
        const Vec2 half_size = Vec2{figure_area.width(), figure_area.height()} * (scale / 2);
        const Rect page_rect{bounds.center() - half_size, bounds.center() + half_size};
        canvas.FillRect(page_rect.Inset(-margin), 0, MakeTheme(request.options.theme).panel_fill);
        canvas.PushClip(page_rect);
        drawing->DrawOn(canvas, page_rect.min - figure_area.min * scale, scale);
        canvas.PopClip();
    }

    // ---- Saving ----

    void DrawFooter(ExportRequest request, const Rect& area) {
        // The next file gets a name of its own, unless the user has typed one.
        if (dialog_.saved_request && dialog_.saved_request != request && !ui_.clip_progress) {
            dialog_.saved_request.reset();
            if (dialog_.stem.data() == dialog_.proposed_stem) ProposeExportPath(view_);
        }
        const ExportRequest without_path = request;
        request.options.output_path = stem() + extension();
        const bool has_name = !WithoutFolder(stem()).empty();
        Rect row{area.min, {area.max.x, area.min.y + row_height_}};
        const auto next_row = [&] {
            row = {{area.min.x, row.max.y}, {area.max.x, row.max.y + row_height_}};
        };
        if (!is_slides()) {
            const std::string file = WithoutFolder(request.options.output_path);
            const bool is_latex = extension() == ".pdf";
            DrawCopyable("include", row,
                         is_latex                ? "LaTeX"
                         : extension() == ".mp4" ? "HTML"
                                                 : "Markdown",
                         IncludingText(file, request.options));
            next_row();
            if (Link("###script", _("Save script"), row) && has_name) {
                view_.PostIntent(SaveExportScript{request, stem() + ".raft"});
                dialog_.saved_request = without_path;
            }
            TooltipForLastItem(view_, view_.Say(_("Save the script that this command reads.")));
            DrawCopyable("command", row, view_.Say(_("Command", "of a shell")),
                         RenderCommandOf(request.options, stem() + ".raft"));
            next_row();
        }
        row.max.y += theme_.spacing.medium;
        if (DrawPathRow({row.min + Vec2{0, theme_.spacing.tight}, row.max},
                        has_name && !is_empty_clip())) {
            view_.PostIntent(SaveExport{std::move(request)});
            dialog_.saved_request = without_path;
        }
        next_row();
        DrawStatus(row);
    }

    [[nodiscard]] std::string IncludingText(const std::string& file,
                                            const ExportOptions& options) const {
        if (file.ends_with(".pdf")) return LatexIncluding(file, options.figure.value().width_mm);
        if (file.ends_with(".mp4")) return "<video src=\"" + file + "\" controls loop></video>";
        return MarkdownIncluding(file, is_clip() ? view_.translator.Say(view_.app_state.title)
                                                 : range_.preview.alt_text);
    }

    // Draws a link at the right end of `row`, and removes it from `row`. Returns true when clicked.
    bool Link(const char* id, const MsgId& label, Rect& row) const {
        const TextStyle style{theme_.accent, theme_.font_size.small, FontKind::kSemiBold};
        const float left = row.max.x - WindowCanvas(view_).MeasureText(view_.Say(label), style).x;
        row.max.x = left - theme_.spacing.medium;
        return TextLink(view_, id, view_.Say(label), {left, row.center().y}, style).clicked;
    }

    void DrawCopyable(const char* id, Rect row, const char* label, const std::string& text) const {
        ImGui::PushID(id);
        if (Link("###copy", _("Copy"), row)) ImGui::SetClipboardText(text.c_str());
        ImguiCanvas canvas = WindowCanvas(view_);
        canvas.Text({row.min.x, row.center().y}, label,
                    {theme_.text_muted, theme_.font_size.small, FontKind::kSemiBold});
        row.min.x += 5.5F * theme_.font_size.small;
        DrawEllipsized(canvas, {row.min.x, row.center().y}, text,
                       {theme_.text, theme_.font_size.tiny, FontKind::kMono}, row.width());
        PointerAreaAt("###text", row);
        TooltipForLastItem(view_, text.c_str());
        ImGui::PopID();
    }

    // Draws the path and Save, or a clip's progress and Cancel. Returns whether to save.
    bool DrawPathRow(Rect row, bool can_save) {
        const Rect button{{row.max.x - 80 * theme_.scale, row.min.y}, row.max};
        row.max.x = button.min.x - theme_.spacing.small;
        ImguiCanvas canvas = WindowCanvas(view_);
        if (const auto progress = ui_.clip_progress) {
            const Rect bar = {{row.min.x, row.center().y - 4 * theme_.scale},
                              {row.max.x, row.center().y + 4 * theme_.scale}};
            canvas.FillRect(bar, theme_.corner_radius_small, theme_.track_fill);
            canvas.FillRect({bar.min, {bar.min.x + bar.width() * *progress, bar.max.y}},
                            theme_.corner_radius_small, theme_.accent);
            if (TextButton(view_, "###cancel", view_.Say(_("Cancel")), button))
                view_.PostIntent(CancelClip{});
            return false;
        }
        const TextStyle style{theme_.text, theme_.font_size.body};
        row.max.x -= canvas.MeasureText(extension(), style).x + theme_.spacing.tight;
        canvas.Text({row.max.x + theme_.spacing.tight, row.center().y}, extension(), style);
        const bool enter_pressed = FocusedTextField(view_, row, dialog_.stem);
        const bool clicked = TextButton(view_, "###save", view_.Say(_("Save")), button,
                                        {.primary = can_save, .enabled = can_save});
        return (enter_pressed || clicked) && can_save;
    }

    void DrawStatus(Rect row) const {
        const Notice& notice = view_.app_state.notice;
        TextStyle style{theme_.text_muted, theme_.font_size.small, FontKind::kSemiBold};
        std::string text;
        if (const auto progress = ui_.clip_progress) {
            text =
                view_.translator.Say(_("Drawing the clip: {percent}%"),
                                     {{"percent", std::to_string(std::lround(*progress * 100))}});
        } else if (is_empty_clip()) {
            text = view_.Say(_("No time has passed in this run. Play it first."));
        } else if (dialog_.saved_request) {
            text = view_.translator.Say(notice.text);
            if (notice.tone == Tone::kBad) style.color = theme_.alarm;
            if (notice.tone == Tone::kGood) style.color = theme_.success;
            const std::string& file = ui_.last_export_path;
            if (!file.empty() && view_.app_state.can_show_folders &&
                Link("###folder", _("Open folder"), row))
                view_.PostIntent(ShowExportFolder{});
            if (!file.empty() && Link("###copy-path", _("Copy path"), row))
                ImGui::SetClipboardText(file.c_str());
        }
        ImguiCanvas canvas = WindowCanvas(view_);
        DrawEllipsized(canvas, {row.min.x, row.center().y}, text, style, row.width());
    }

    const View& view_;
    const Theme& theme_ = view_.theme;
    UiState& ui_ = view_.ui;
    ExportDialog& dialog_ = view_.ViewState<ExportDialog>();
    ExportRange& range_ = CurrentExportRange(view_);
    // A copy, because a new choice changes the layout, and so counts from the next frame on.
    const ExportContent content_ = dialog_.content;
    const float row_height_ = 24 * theme_.scale;
};

}  // namespace

void OpenExportDialog(const View& view) {
    if (!view.ui.clip_progress) {
        ProposeExportPath(view);
        view.ViewState<ExportDialog>().saved_request.reset();
    }
    // The window's settings, such as its server names, may have changed.
    view.SessionViewState<ExportRange>().previewed_request.reset();
    view.ui.Open(Dialog::kExport);
    // Pause, so that the figure shows the current time.
    if (view.app_state.playing) view.PostIntent(Pause{});
}

void OpenExportDialogForLogs(const View& view, bool is_page_width) {
    OpenExportDialog(view);
    ExportDialog& dialog = view.ViewState<ExportDialog>();
    dialog.content = ExportContent::kFigure;
    dialog.figure_views = {ViewById("logs")};
    view.ui.figure_width_mm = is_page_width ? kPageWidth : kColumnWidth;
}

void DrawExportDialog(const View& view, Vec2 /*screen*/) {
    ExportSheet(view).Draw(BeginTitledDialog(view, "###export-sheet", view.Say(_("Export")),
                                             Vec2{1168, 680} * view.theme.scale));
    EndDialog();
}

}  // namespace render::views
