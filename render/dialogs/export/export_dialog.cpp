// The export dialog: a figure of some moments of the run, its summary, a clip, or slides.
#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <filesystem>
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
#include "raft/course/lessons/script_pages.h"
#include "raft/explain/facts/fact_log.h"
#include "raft/explain/summary/summary.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/script/command_table.h"
#include "render/dialogs/dialogs.h"
#include "render/dialogs/export/export_moments.h"
#include "render/panels/panels.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/timelines/diagram_scene.h"
#include "render/picture/timelines/time_axis.h"
#include "render/state/edited_panel.h"
#include "render/state/export_options.h"
#include "render/state/form.h"
#include "render/state/view_kinds.h"

namespace render::views {

namespace {

// The width of one column and of the page in a two-column paper, in millimeters.
constexpr float kColumnWidth = 88.9F;
constexpr float kPageWidth = 180;

// A run can have thousands of moments.
constexpr std::size_t kListedMomentsMax = 100;

enum class ExportContent : std::uint8_t { kFigure, kSummary, kClip, kSlides };

struct ExportFormat {
    std::string_view extension{};
    const char* name = "";
};
constexpr ExportFormat kFigureFormats[] = {{".pdf", "PDF"}, {".svg", "SVG"}, {".png", "PNG"}};
constexpr ExportFormat kClipFormats[] = {{".gif", "GIF"}, {".mp4", "MP4"}};
constexpr ExportFormat kSlideFormats[] = {{".pdf", "PDF"}, {".pptx", "PPTX"}};

// The choices that last from one run to the next. `UiState` has those that outlast the program.
struct ExportDialog {
    ExportContent content = ExportContent::kFigure;
    std::optional<ExportContent> content_before_lecture{};  // Set while it is used for lectures.
    int frames_with_content = 0;  // Since it was chosen, or the dialog was opened.
    FigureChoices figure{};
    std::vector<ViewKind> clip_views{};  // At most two.
    int clip_seconds = 15;  // 0 for a recording of Play, which takes as long as it does.
    PixelSize clip_size{960, 540};
    bool has_captions = true;
    std::string slides_extension = ".pdf";

    std::string stem{};  // The path, without the extension.
    std::string proposed_stem{};
    std::filesystem::path
        folder{};  // For a bare name: the one that was last proposed or browsed to.
    // What was saved last. While it is set, the current notice is about it.
    std::optional<ExportRequest> saved_request{};
};

std::string PanelLetter(std::size_t index) {
    return {'(', static_cast<char>('a' + index % 26), ')'};
}

// ---- What is on offer ----

void ProposeExportPath(const View& view) {
    ExportDialog& dialog = view.ViewState<ExportDialog>();
    // A folder that the user has chosen stays.
    std::filesystem::path folder = std::filesystem::path(dialog.stem).parent_path();
    if (folder.empty()) folder = dialog.folder;
    if (std::error_code error; !std::filesystem::is_directory(folder, error)) folder.clear();
    std::string path = view.app_state.default_save_path(".svg", folder.string());
    if (view.app_state.choose_file) path = WithoutFolder(path);  // A browser chooses the folder.
    const std::filesystem::path stem = path.substr(0, path.rfind('.'));
    dialog.stem = dialog.proposed_stem = stem.string();
    dialog.folder = stem.parent_path();
}

// Proposes the slides of a lecture. Any other run gets the content that was chosen before that.
void ProposeExportContent(const View& view) {
    ExportDialog& dialog = view.ViewState<ExportDialog>();
    const Narration& narration = view.app_state.narration;
    const bool is_lecture = narration.kind == RunKind::kLecture && !narration.has_left_page();
    // Each slide has its own views.
    if (is_lecture || dialog.content_before_lecture) dialog.figure.views.clear();
    if (is_lecture && !dialog.content_before_lecture) {
        dialog.content_before_lecture = dialog.content;
        if (view.app_state.can_export_clips) dialog.content = ExportContent::kSlides;
    } else if (!is_lecture && dialog.content_before_lecture) {
        dialog.content = *dialog.content_before_lecture;
        dialog.content_before_lecture.reset();
    }
}

// Returns whether a figure has `mark` unless the user says otherwise.
bool WindowAsksFor(const View& view, const FigureMark& mark) {
    using enum raft::sim::ScreenPart;
    if (mark.part == kLegend) return true;
    if (!view.Shows(mark.part)) return false;
    if (mark.part == kCommit && view.cluster.now() == 0) {
        // A given state is shown with only what was given.
        return std::ranges::any_of(view.cluster.servers(), [&](const raft::sim::Server& server) {
            return server.node().commit_index() > view.cluster.omitted_entry_count();
        });
    }
    const auto& parts = view.app_state.narration.visible_parts;
    return mark.is_default || mark.part == kValues || mark.part == kDisks ||
           (mark.part == kProgress && view.ui.picture.logs_show_progress) ||
           (parts && std::ranges::count(*parts, mark.part) > 0);
}

// Returns whether the run has anything for a figure about `topic` to show.
bool HasContentFor(const View& view, ViewTopic topic) {
    const TargetKind selected = view.ui.picture.selected_target.kind;
    const auto has_new_configuration = [](const raft::sim::Server& server) {
        return server.node().configuration_index() > 0;
    };
    switch (topic) {
        case ViewTopic::kCluster:
            break;
        case ViewTopic::kSelection:
            return selected == TargetKind::kServer || selected == TargetKind::kMessage;
        case ViewTopic::kFocusedEvent:
            return view.app_state.focused_event != nullptr;
        case ViewTopic::kRequests:
            return !view.cluster.requests().empty();
        case ViewTopic::kMembershipChanges:
            return std::ranges::any_of(view.cluster.servers(), has_new_configuration);
    }
    return true;
}

// ---- The dialog ----

// Draws a figure in the middle of `area`, at most half as large again as it will be exported.
void DrawFigurePreview(const Theme& theme, Canvas& canvas, const Rect& area,
                       const DisplayList& drawing, Color paper) {
    canvas.FillRect(area, theme.corner_radius, theme.track_fill);
    const float margin = theme.spacing.small;
    const Rect bounds = area.Inset(2 * margin);
    const Rect& figure_area = drawing.area();
    const float scale = std::min({bounds.width() / figure_area.width(),
                                  bounds.height() / figure_area.height(), 1.5F * theme.scale});
    if (scale <= 0) return;
    const Vec2 half_size = Vec2{figure_area.width(), figure_area.height()} * (scale / 2);
    const Rect page_rect{bounds.center() - half_size, bounds.center() + half_size};
    canvas.FillRect(page_rect.Inset(-margin), 0, paper);
    canvas.PushClip(page_rect);
    drawing.DrawOn(canvas, page_rect.min - figure_area.min * scale, scale);
    canvas.PopClip();
}

// Describes one frame of the dialog.
class ExportSheet {
  public:
    explicit ExportSheet(Form& form) : form_(form) {
        const View& view = form.view;
        std::vector<ViewKind>& views = chosen_views();
        if (!views.empty()) return;
        // The dialog begins with the views on screen.
        if (const auto named = FindViewById(view.app_state.narration.slide.view_id)) {
            views = {*named};
            return;
        }
        if (!view.InLessonOrSlide()) views = {ui_.settings.stage_view, UpperSideView(ui_)};
        const bool shows_logs = view.Shows(raft::sim::ScreenPart::kLogs);
        if (view.InLessonOrSlide() && (view.Shows(raft::sim::ScreenPart::kRing) || !shows_logs))
            views.push_back(ViewById("ring"));
        if (view.InLessonOrSlide() && shows_logs) views.push_back(ViewById("logs"));
    }

    void Describe() {
        constexpr float kSideWidth = 250;
        const bool is_wide = form_.room().x >= 3 * kSideWidth * theme_.scale;
        // In one column, scrolling to a moment would hide the options.
        RevealFirstPanel(/*scrolls=*/is_wide);
        if (is_wide) {
            form_.Split(is_slides() ? std::vector<float>{kSideWidth, 0}
                                    : std::vector<float>{kSideWidth, 0, kSideWidth},
                        /*scrolls=*/true);
            AddOptions();
            form_.NextPart();
            // The texts of the first panels stay in sight.
            const auto row_count =
                static_cast<float>(std::min<std::size_t>(PanelMoments().size(), 5));
            AddPreview(HasPanelTexts() ? (36 + 34 * row_count) * theme_.scale : 0);
            AddPanelTexts();
            if (!is_slides()) {
                form_.NextPart();
                AddMomentsHint();
                form_.Split({0}, /*scrolls=*/true);  // The hint stays in sight.
                AddMoments();
                form_.EndSplit();
            }
        } else {
            form_.Split({0, 0}, /*scrolls=*/true);
            AddPreview(0);
            form_.NextPart();
            AddOptions();
            AddPanelTexts();
            AddCopyableLines();
            if (!is_slides()) {
                AddMomentsHint();
                AddMoments();
            }
        }
        form_.EndSplit();
        form_.Footer();
        if (is_wide) AddCopyableLines();
        AddStatus();
        AddSaving();
        if (dialog_.content != content_) dialog_.frames_with_content = 0;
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
        return is_clip()     ? ui_.settings.clip_extension
               : is_slides() ? dialog_.slides_extension
                             : ui_.settings.figure_extension;
    }
    // The chosen extension if it is on offer, or else the first one.
    [[nodiscard]] std::string extension() const {
        const auto found = std::ranges::find(formats(), std::string_view(chosen_extension()),
                                             &ExportFormat::extension);
        return std::string((found == formats().end() ? formats().front() : *found).extension);
    }
    [[nodiscard]] std::string stem() const {
        std::string stem = dialog_.stem;
        // The format may have been changed after the name was typed.
        for (const ExportFormat& format : formats()) {
            if (stem.ends_with(format.extension))
                stem.resize(stem.size() - format.extension.size());
        }
        if (view_.app_state.choose_file) return DownloadName(stem);
        return stem == WithoutFolder(stem) ? (dialog_.folder / stem).string() : stem;
    }
    [[nodiscard]] std::vector<ViewKind>& chosen_views() const {
        return is_clip() ? dialog_.clip_views : choices_.views;
    }
    [[nodiscard]] bool HasView(ViewKind kind) const {
        return std::ranges::count(chosen_views(), kind) > 0;
    }
    [[nodiscard]] bool HidesServers() const {
        return std::ranges::any_of(chosen_views(), CanHideServers);
    }
    // Returns the chosen moments in order.
    [[nodiscard]] std::vector<OfferedMoment*> PanelMoments() const {
        std::vector<OfferedMoment*> moments;
        for (OfferedMoment& moment : range_.moments) {
            if (moment.is_chosen) moments.push_back(&moment);
        }
        std::ranges::stable_sort(moments, {}, &OfferedMoment::position);
        return moments;
    }
    // The only panel of a figure has no title or caption: its document gives it those.
    [[nodiscard]] bool HasPanelTexts() const {
        return is_summary() || (content_ == ExportContent::kFigure && PanelMoments().size() > 1);
    }
    // Returns the moment of a figure that has only one, if it has a time axis; otherwise null.
    [[nodiscard]] const OfferedMoment* MomentWithAxis() const {
        if (content_ != ExportContent::kFigure || std::ranges::none_of(chosen_views(), HasTimeAxis))
            return nullptr;
        const std::vector<OfferedMoment*> moments = PanelMoments();
        return moments.size() == 1 && moments[0]->at > 0 ? moments[0] : nullptr;
    }
    [[nodiscard]] bool OffersClientLanes() const {
        return HasView(ViewById("diagram")) && !view_.cluster.clients().empty();
    }
    [[nodiscard]] bool HidesClients() const {
        return OffersClientLanes() && choices_.hides_clients;
    }
    // Returns whether the window and a chosen view can show `part`.
    [[nodiscard]] bool Applies(raft::sim::ScreenPart part) const {
        using enum raft::sim::ScreenPart;
        const bool has_ring = HasView(ViewById("ring"));
        const bool has_logs = HasView(ViewById("logs"));
        if (part == kCommitted) return has_logs;
        if (!view_.Shows(part) && part != kLegend && !is_summary()) return false;
        if (part == kCommit && HasView(ViewById("diagram"))) return true;
        if (part == kCommit || part == kProgress) return has_logs || (has_ring && part == kCommit);
        if (part == kClients)
            return has_ring && !view_.cluster.requests().empty() && !HidesClients();
        return has_ring || (has_logs && part != kLinks && part != kTimers);
    }
    [[nodiscard]] bool HasMark(const FigureMark& mark) const {
        const auto found = choices_.marks.find(mark.part);
        return found != choices_.marks.end() ? found->second : WindowAsksFor(view_, mark);
    }

    void AddFigureOptions(ExportRequest& request) const {
        for (const OfferedMoment* moment : PanelMoments())
            request.moments.push_back(*moment->panel);
        if (!HasPanelTexts()) request.moments[0].title = request.moments[0].caption = "";
        if (HidesServers())
            request.hidden_servers = {range_.hidden_servers.begin(), range_.hidden_servers.end()};
        request.hides_commands = choices_.hides_commands;
        FigureOptions& figure = request.options.figure.emplace();
        // Rounded, so that the command has exactly this value.
        figure.width_mm = std::round(static_cast<double>(ui_.settings.figure_width_mm) * 10) / 10;
        figure.use_serif_font = ui_.settings.figure_uses_serif && view_.app_state.can_write_pdf;
        figure.views = chosen_views();
        figure.times = {{.kind = TimeSpec::Kind::kBookmark}};
        figure.shows_focus = choices_.shows_focus;
        figure.hides_messages = !choices_.shows_messages && HasView(ViewById("ring"));
        figure.lists_fields = choices_.lists_fields && HasView(ViewById("diagram"));
        for (const FigureMark& mark : kFigureMarks) {
            if (mark.part == raft::sim::ScreenPart::kClients && HidesClients()) {
                figure.hidden_parts.push_back(mark.part);
            } else if (HasMark(mark) != mark.is_default) {
                (mark.is_default ? figure.hidden_parts : figure.added_parts).push_back(mark.part);
            }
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
                         .fps = DefaultFps(format)};
        if (dialog_.clip_seconds == 0) {
            options.video->speed.emplace();
        } else {
            options.video->target_duration = dialog_.clip_seconds * raft::sim::kSecond;
        }
        options.size = dialog_.clip_size;
        options.theme = ui_.settings.theme;
        const std::vector<ViewKind>& views = chosen_views();
        options.main_view = views.front();
        options.main_view_only = views.size() == 1;
        if (views.size() > 1) options.dock_view = views.back();
        if (!dialog_.has_captions) options.panel_switches = {{&UiState::caption_open, false}};
    }

    // Returns what Save would export, except for its path.
    [[nodiscard]] ExportRequest Request() const {
        ExportRequest request{.options = {.language = ui_.settings.language},
                              .is_slide_deck = is_slides()};
        if (is_slides()) {
            request.moments = EditedSummaryPanels(view_);
            return request;
        }
        if (is_clip()) {
            AddClipOptions(request.options);
        } else {
            AddFigureOptions(request);
        }
        const auto shows_selection = [](ViewKind kind) {
            return RowOf(kind).topic == ViewTopic::kSelection;
        };
        const Target& selected = ui_.picture.selected_target;
        if (std::ranges::any_of(chosen_views(), shows_selection) &&
            HasContentFor(view_, ViewTopic::kSelection))
            request.options.selection = {selected.kind, selected.id, 0};
        if (UsesCustomPositions(ui_, view_.cluster.initial_membership().server_count()) &&
            HasView(ViewById("ring")) && !view_.InLessonOrSlide()) {
            const auto rounded = [](float x) {
                return std::round(Clamp(x, 0.0F, 1.0F) * 100) / 100;
            };
            for (const Vec2 at : ui_.settings.custom_server_positions)
                request.options.server_positions.push_back({rounded(at.x), rounded(at.y)});
        }
        return request;
    }

    // Returns a figure of the first and the last moment of `clip`.
    [[nodiscard]] ExportRequest EndsOf(ExportRequest clip) const {
        raft::sim::History& history = view_.app_state.history;
        for (const Micros at : {range_.clip_start, range_.clip_end})
            clip.moments.push_back({history.CursorAt(history.branch(), at).position, TimeText(at)});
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

    // Adds a check box, and returns whether it was operated.
    bool CheckBox(const FormText& label, bool is_checked) {
        return form_.Choice(ChoiceKind::kManyOf, label, is_checked);
    }

    void AddOptions() {
        form_.Group(_("Content"));
        form_.OneOf(_("Figure", "an export"), dialog_.content, ExportContent::kFigure);
        form_.OneOf(_("Summary", "an export"), dialog_.content, ExportContent::kSummary);
        if (view_.app_state.can_export_clips) {
            form_.OneOf(_("Clip"), dialog_.content, ExportContent::kClip);
            form_.OneOf(_("Slides"), dialog_.content, ExportContent::kSlides);
        }
        form_.Group(_("Format"));
        for (const ExportFormat& format : formats()) {
            if (form_.Choice(ChoiceKind::kOneOf, format.name, format.extension == extension()))
                chosen_extension() = format.extension;
        }
        if (!view_.app_state.can_export_clips)
            form_.Note(_("The desktop app also exports PDF, clips and slides."));
        if (is_clip()) {
            ChooseViews();
            ChooseClipOptions();
        } else if (!is_slides()) {
            ChooseFigureOptions();
            ChooseWidth();
        }
        form_.EndGroup();
        if (is_clip()) {
            form_.Switch(_("Captions"), dialog_.has_captions);
        } else if (is_slides()) {
            if (!Request().moments.empty())
                form_.Note(_("The steps are the panels of the summary, as you have edited them."));
            form_.Note(
                _("Each step or bookmark becomes a slide; the preview shows up to four. PPTX "
                  "needs pandoc."));
        } else if (view_.app_state.can_write_pdf) {
            form_.Switch(_("Serif font"), ui_.settings.figure_uses_serif);
        }
    }

    void ChooseViews() {
        form_.Group(_("Views"));
        for (const ViewSpec& spec : kViewSpecs) {
            const auto kind = static_cast<ViewKind>(&spec - kViewSpecs);
            const bool is_chosen = HasView(kind);
            if (!is_chosen && !is_clip() && !HasContentFor(view_, spec.topic)) continue;
            if (!CheckBox(spec.name, is_chosen)) continue;
            std::vector<ViewKind>& views = chosen_views();
            if (!is_chosen) views.push_back(kind);
            if (is_chosen && views.size() > 1) std::erase(views, kind);
            if (is_clip() && views.size() > 2) views.erase(views.begin() + 1);
        }
    }

    void ChooseServers() {
        form_.Group(_("Servers"));
        std::set<raft::NodeId>& hidden = range_.hidden_servers;
        const std::vector<Slot> slots = ShownSlots(view_);
        for (const Slot slot : slots) {
            const raft::NodeId id = NodeAt(slot);
            if (!CheckBox(view_.translator.Server(id), !hidden.contains(id))) continue;
            if (hidden.erase(id) == 0 && hidden.size() + 1 < slots.size()) hidden.insert(id);
        }
    }

    void ChooseMarks() {
        form_.Group(_("Marks"));
        for (const FigureMark& mark : kFigureMarks) {
            if (Applies(mark.part) && CheckBox(mark.name, HasMark(mark)))
                choices_.marks[mark.part] = !HasMark(mark);
        }
        if (HasView(ViewById("ring")) && CheckBox(_("Messages", "a mark"), choices_.shows_messages))
            choices_.shows_messages = !choices_.shows_messages;
        if ((HasView(ViewById("ring")) || HasView(ViewById("logs"))) &&
            CheckBox(_("Latest event"), choices_.shows_focus))
            choices_.shows_focus = !choices_.shows_focus;
        if (OffersClientLanes() && CheckBox(_("Client lanes"), !choices_.hides_clients))
            choices_.hides_clients = !choices_.hides_clients;
        if (HasView(ViewById("diagram")) && !SettingsOf(view_).has_explicit_fields &&
            CheckBox(_("RPC fields"), choices_.lists_fields))
            choices_.lists_fields = !choices_.lists_fields;
        if (!SettingsOf(view_).hides_commands &&
            CheckBox(_("Commands", "a mark"), !choices_.hides_commands))
            choices_.hides_commands = !choices_.hides_commands;
    }

    void ChooseFigureOptions() {
        ChooseViews();
        if (HidesServers()) ChooseServers();
        if (HasView(ViewById("ring")) || HasView(ViewById("logs")) || HasView(ViewById("diagram")))
            ChooseMarks();
    }

    void ChooseWidth() {
        form_.Group(_("Printed width"));
        form_.OneOf(_("Column"), ui_.settings.figure_width_mm, kColumnWidth);
        form_.OneOf("120 mm", ui_.settings.figure_width_mm, 120.0F);
        form_.OneOf(_("Page"), ui_.settings.figure_width_mm, kPageWidth);
    }

    void ChooseClipOptions() {
        form_.Group(_("Length", "of a clip"));
        for (const int seconds : {5, 10, 15, 20, 30, 60})
            form_.OneOf(std::to_string(seconds) + " s", dialog_.clip_seconds, seconds);
        form_.OneOf(_("As in Play"), dialog_.clip_seconds, 0);
        form_.Group(_("Picture", "of a clip"));
        for (const PixelSize size : {PixelSize{960, 540}, {1280, 720}, {1920, 1080}}) {
            form_.OneOf(std::to_string(size.width) + "×" + std::to_string(size.height),
                        dialog_.clip_size, size);
        }
    }

    // ---- Moments and the range ----

    // Lists the moments around the first panel, when the content is new.
    void RevealFirstPanel(bool scrolls) {
        constexpr int kFrameCount = 3;  // A web page may never show the first frames of a dialog.
        if (form_.is_new()) dialog_.frames_with_content = 0;
        if (dialog_.frames_with_content == kFrameCount) return;
        dialog_.frames_with_content += 1;
        ui_.needs_another_frame = true;
        const std::size_t index = FirstPanelIndex(range_);
        if (range_.moments.size() > kListedMomentsMax)
            range_.first_listed_index = index - std::min(index, kListedMomentsMax / 2);
        if (scrolls) range_.scroll_index = index;
    }

    // Lets the user reword and remove the panels.
    void AddPanelTexts() {
        if (!HasPanelTexts()) return;
        constexpr float kButtonWidth = 76;
        const bool fits_one_line = form_.room().x >= 500 * theme_.scale;
        const std::vector<OfferedMoment*> moments = PanelMoments();
        // The label of a group would take the room that the captions need.
        form_.Paragraph(is_summary() ? _("Titles and captions: a draft to check and edit")
                                     : _("Titles and captions"),
                        {.is_strong = true, .is_small = true});
        for (std::size_t i = 0; i < moments.size(); ++i) {
            FigureMoment& panel = *moments[i]->panel;
            const FigureMoment before = panel;
            const std::string letter = PanelLetter(i);
            // Unlike the letter, it stays the same when another panel is removed.
            const auto index = static_cast<std::size_t>(moments[i] - range_.moments.data());
            const std::string id = std::to_string(index);
            const std::string title = view_.Say(_("Title"));
            const std::string caption = view_.Say(_("Caption", "of a panel"));
            form_.Paragraph(letter, {.ink = Ink::kMuted, .width = 24});
            form_.Field(
                letter + " " + title, panel.title,
                {.width = fits_one_line ? 170.0F : -1.0F, .hint = title, .id = "title-" + id});
            if (!fits_one_line) {
                form_.NewLine();
                form_.Paragraph("", {.width = 24});
            }
            form_.Field(letter + " " + caption, panel.caption,
                        {.width = -kButtonWidth, .hint = caption, .id = "caption-" + id});
            if (panel != before) {
                constexpr double kTypingPauseSeconds = 0.4;
                NotePanelEdit(view_, is_summary(), {true, before.title, before.caption},
                              *moments[i]);
                range_.typing_ends_at = ImGui::GetTime() + kTypingPauseSeconds;
            }
            if (form_.Button(
                    _("Remove"),
                    {.is_link = true, .is_enabled = moments.size() > 1, .id = "remove-" + id}))
                Choose(index);
            form_.NewLine();
        }
    }

    void Choose(std::size_t index) {
        OfferedMoment& moment = range_.moments[index];
        const bool was_chosen = moment.is_chosen;
        if (is_clip()) {
            const bool is_start = moment.at < (range_.clip_start + range_.clip_end) / 2;
            if (is_start) range_.clip_start = ClipStartFor(moment.at);
            if (!is_start) range_.clip_end = ClipEndFor(view_, moment.at);
        } else if (!moment.is_chosen) {
            ChoosePanel(view_, range_, index);
        } else if (PanelMoments().size() > 1) {
            moment.is_chosen = false;
        }
        if (moment.is_chosen != was_chosen)
            NotePanelEdit(view_, is_summary(),
                          {was_chosen, moment.panel.value().title, moment.panel.value().caption},
                          moment);
    }

    void AddMomentsHint() {
        form_.Group(_("Moments"));
        form_.Note(is_clip()
                       ? _("Click a moment to start or end the clip there.")
                       : _("What happened in this run, in order. Each checked moment is a panel."));
    }

    void AddMoments() {
        const std::size_t first = range_.first_listed_index;
        const std::size_t end = std::min(first + kListedMomentsMax, range_.moments.size());
        const std::optional<std::size_t> scroll_index = std::exchange(range_.scroll_index, {});
        if (first > 0 && form_.Button(_("Earlier moments"))) {
            range_.first_listed_index -= std::min(first, kListedMomentsMax / 2);
            range_.scroll_index = first - 1;
        }
        const std::vector<OfferedMoment*> panels = PanelMoments();
        for (std::size_t i = first; i < end; ++i) {
            if (i == scroll_index) form_.ScrollHere();
            if (OfferMoment(i, panels)) Choose(i);
        }
        if (end < range_.moments.size() && form_.Button(_("Later moments"))) {
            range_.first_listed_index += kListedMomentsMax / 2;
            range_.scroll_index = end;
        }
        form_.EndGroup();
    }

    // Returns whether the user has operated the moment with this index.
    bool OfferMoment(std::size_t index, const std::vector<OfferedMoment*>& panels) {
        const OfferedMoment& moment = range_.moments[index];
        const std::string id = "moment-" + std::to_string(index);
        std::string label = TimeText(moment.at);
        if (is_clip()) {
            const bool is_in_clip = moment.at >= range_.clip_start && moment.at <= range_.clip_end;
            return form_.Row({.title = label,
                              .text = moment.text,
                              .icon = is_in_clip ? std::optional(Icon::kCheck) : std::nullopt,
                              .is_compact = true,
                              .id = id});
        }
        const auto panel = std::ranges::find(panels, &moment);
        if (panels.size() > 1 && panel != panels.end())
            label.insert(0, PanelLetter(static_cast<std::size_t>(panel - panels.begin())) + " ");
        return form_.Choice(ChoiceKind::kManyOf, label, moment.is_chosen,
                            {.note = moment.text, .id = id});
    }

    // Lets the user choose a range that ends at `limit` at the latest. `text` describes the range.
    void AddRange(Micros& start, Micros& end, Micros limit, const MsgId& text) {
        form_.Note(
            view_.translator.Say(text, {{"start", TimeText(start)}, {"end", TimeText(end)}}));
        if (const std::optional<Rect> area = form_.DrawnArea(48 * theme_.scale)) {
            const Vec2 margin{theme_.spacing.small, 0};  // For the handles.
            DrawTimelineRange(view_, {area->min + margin, area->max - margin}, start, end);
        } else {
            if (const auto at = TimeSlider(_("Start time"), start, limit))
                start = std::max<Micros>(std::min(*at, end - raft::sim::kMillisecond), 0);
            if (const auto at = TimeSlider(_("End time"), end, limit))
                end = std::max(*at, start + raft::sim::kMillisecond);
        }
        end = std::min(end, limit);
    }

    // Returns the time, in whole milliseconds, to which the user has moved the slider.
    std::optional<Micros> TimeSlider(const MsgId& label, Micros at, Micros limit) {
        using raft::sim::kMillisecond;
        const auto step_of = [](Micros time) {
            return static_cast<std::size_t>((time + kMillisecond - 1) / kMillisecond);
        };
        const auto move = form_.Slider(label, step_of(at), step_of(limit), TimeText(at));
        if (!move) return std::nullopt;
        range_.is_slider_held = !move->is_final;
        return static_cast<Micros>(move->step) * kMillisecond;
    }

    // Proposes the time axis of a figure of `moment`, unless it already has one.
    void ProposeAxis(const OfferedMoment& moment) {
        constexpr Micros kSpan = 60 * raft::sim::kMillisecond;
        if (std::exchange(range_.axis_moment, &moment) == &moment) return;
        const bool is_current = &moment == &range_.moments[range_.current_index];
        const Micros start = is_current ? DiagramSceneOf(view_, 0, form_.room().x).axis.start()
                                        : std::min(moment.story_start, moment.at - kSpan);
        range_.axis_start = ClipStartFor(std::min(start, moment.at));
        range_.axis_end = moment.at;
    }

    // ---- The preview ----

    // Leaves `free_height` pixels below the picture.
    void AddPreview(float free_height) {
        if (content_ == ExportContent::kFigure &&
            !ShowsCurrentCluster(view_.app_state.narration.slide)) {
            form_.Paragraph(
                view_.app_state.can_export_clips
                    ? _("A figure shows the servers, and not this slide. For the slide, choose "
                        "Slides.")
                    : _("A figure shows the servers, and not this slide. The desktop program "
                        "exports slides."),
                {.is_small = true});
        } else if (content_ == ExportContent::kFigure && !HasPanelTexts() &&
                   view_.cluster.Knows(raft::sim::Knowledge::kInternals)) {
            form_.Paragraph(_("This figure shows one moment."), {.is_small = true, .width = -210});
            if (form_.Button(_("Summarize the whole run")))
                dialog_.content = ExportContent::kSummary;
            form_.NewLine();
        }
        if (is_clip()) {
            AddRange(range_.clip_start, range_.clip_end, static_cast<Micros>(EndOfRun(view_)),
                     _("{start} to {end}. Drag the handles to change the range."));
        } else if (const OfferedMoment* const moment = MomentWithAxis()) {
            ProposeAxis(*moment);
            AddRange(range_.axis_start, range_.axis_end, moment->at,
                     _("The time axis runs from {start} to {end}. Drag the handles to change it."));
        }
        const ExportRequest request = Request();
        // A preview takes too long to follow a drag, or each key.
        const bool is_typing = ImGui::GetTime() < range_.typing_ends_at;
        ui_.needs_another_frame |= is_typing;
        const bool is_dragging = ImGui::IsMouseDown(ImGuiMouseButton_Left) || range_.is_slider_held;
        if (range_.previewed_request != request && !is_dragging && !is_typing) {
            range_.preview = view_.app_state.render_figure(is_clip() ? EndsOf(request) : request);
            range_.previewed_request = request;
            if (is_summary() && !summary_->warning.empty())
                range_.preview.warnings.push_back(summary_->warning);
        }
        const FigurePreview& preview = range_.preview;
        if (is_clip()) {
            form_.Note(
                _("The first and the last moment as a figure. The clip has its own layout."));
        } else {
            form_.Note(view_.translator.Say(preview.size));
            for (const raft::LocalizedText& warning : preview.warnings) {
                form_.Paragraph(view_.translator.Say(_("Warning: {text}"),
                                                     {{"text", view_.translator.Say(warning)}}),
                                {.ink = Ink::kBad, .is_small = true});
            }
        }
        if (preview.display_list == nullptr) {
            return form_.Paragraph(view_.translator.Say(preview.error),
                                   {.ink = Ink::kBad, .is_strong = true, .is_announced = true});
        }
        const auto draw = [&](Canvas& canvas, const Rect& area) {
            DrawFigurePreview(theme_, canvas, area, *preview.display_list,
                              MakeTheme(request.options.theme).panel_fill);
        };
        const Vec2 room = form_.room();
        form_.Picture({.size = {room.x, std::max(room.y - free_height, 140 * theme_.scale)},
                       .description = preview.alt_text,
                       .draw = draw});
    }

    // ---- Saving ----

    [[nodiscard]] bool has_name() const { return !WithoutFolder(stem()).empty(); }

    [[nodiscard]] std::string script_path() const {
        return view_.app_state.export_script_path(stem());
    }

    [[nodiscard]] ExportRequest RequestWithPath() const {
        ExportRequest request = Request();
        request.options.output_path = stem() + extension();
        return request;
    }

    // Adds the line that includes the file in a document, and the command that makes the file.
    void AddCopyableLines() {
        if (is_slides()) return;
        const ExportRequest request = RequestWithPath();
        form_.Copyable(extension() == ".pdf"   ? "LaTeX"
                       : extension() == ".mp4" ? "HTML"
                                               : "Markdown",
                       IncludingText(WithoutFolder(request.options.output_path), request.options));
        if (view_.app_state.choose_file) return;  // The web app has no shell.
        form_.Copyable(_("Command", "of a shell"), RenderCommandOf(request.options, script_path()));
        if (form_.Button(_("Save script"),
                         {.is_link = true,
                          .is_enabled = has_name(),
                          .tooltip = _("Save the script that this command reads.")})) {
            view_.PostIntent(SaveExportScript{request, script_path()});
            dialog_.saved_request = Request();
        }
    }

    [[nodiscard]] std::string IncludingText(const std::string& file,
                                            const ExportOptions& options) const {
        if (file.ends_with(".pdf")) return LatexIncluding(file, options.figure.value().width_mm);
        if (file.ends_with(".mp4")) return "<video src=\"" + file + "\" controls loop></video>";
        // Pandoc prints this text as the caption, for which the description is too long.
        return MarkdownIncluding(file, view_.translator.Say(view_.app_state.title));
    }

    // Adds the path and its buttons, or an export's progress and Cancel.
    void AddSaving() {
        if (const auto progress = ui_.export_progress) {
            form_.Progress(*progress);
            return form_.Actions(
                {{Form::kCancelId, _("Cancel"), [&] { view_.PostIntent(CancelExport{}); }}});
        }
        form_.NewLine();
        const bool can_copy = view_.app_state.can_copy_images && !is_clip() && !is_slides();
        // In a narrow form, the buttons wrap.
        float free_width = 130;
        if (!form_.is_narrow() && !view_.app_state.choose_file) free_width += 95;
        if (!form_.is_narrow() && can_copy) free_width += 110;
        form_.Field(_("File"), dialog_.stem, {.width = -free_width, .takes_focus = form_.is_new()});
        form_.Paragraph(extension(), {.width = 40});
        std::string browsed = stem();
        BrowseButton(form_, browsed, extension());
        if (browsed != stem()) {
            dialog_.stem = browsed;
            dialog_.folder = std::filesystem::path(browsed).parent_path();
        }
        if (can_copy && form_.Button(_("Copy image"))) view_.PostIntent(CopyFigure{Request()});
        const bool can_save = has_name() && !is_empty_clip();
        const bool is_pressed =
            form_.Button(_("Save"), {.is_primary = can_save, .is_enabled = can_save});
        if ((is_pressed || form_.Entered()) && can_save) {
            const bool is_edited_figure = !is_clip() && !is_slides() && HasEditedPanels(range_);
            view_.PostIntent(SaveExport{RequestWithPath(), is_edited_figure ? script_path() : ""});
            dialog_.saved_request = Request();
        }
    }

    void AddStatus() {
        if (const auto progress = ui_.export_progress) {
            return form_.Note(
                view_.translator.Say(_("Exporting: {percent}%"),
                                     {{"percent", std::to_string(std::lround(*progress * 100))}}));
        }
        // The next file gets a name of its own, unless the user has typed one.
        if (dialog_.saved_request && dialog_.saved_request != Request()) {
            dialog_.saved_request.reset();
            if (dialog_.stem == dialog_.proposed_stem) ProposeExportPath(view_);
        }
        if (is_empty_clip()) return form_.Note(_("No time has passed in this run. Play it first."));
        if (!dialog_.saved_request) return;
        const Notice& notice = view_.app_state.notice;
        const Ink ink = notice.tone == Tone::kBad    ? Ink::kBad
                        : notice.tone == Tone::kGood ? Ink::kGood
                                                     : Ink::kMuted;
        // A browser chooses the folder, and may change the name.
        const bool is_download = view_.app_state.choose_file != nullptr;
        form_.Paragraph(is_download && notice.tone == Tone::kGood
                            ? view_.Say(_("The file was sent to your browser's downloads."))
                            : view_.translator.Say(notice.text),
                        {.ink = ink, .is_strong = true, .is_small = true, .is_announced = true});
        if (is_download || ui_.last_export_path.empty()) return;
        if (form_.Button(_("Copy path"), {.is_link = true}))
            ImGui::SetClipboardText(ui_.last_export_path.c_str());
        if (view_.app_state.can_show_folders && form_.Button(_("Open folder"), {.is_link = true}))
            view_.PostIntent(ShowExportFolder{});
    }

    Form& form_;
    const View& view_ = form_.view;
    const Theme& theme_ = view_.theme;
    UiState& ui_ = view_.ui;
    ExportDialog& dialog_ = view_.ViewState<ExportDialog>();
    // A copy, because a new choice changes the layout, and so counts from the next frame on.
    const ExportContent content_ = dialog_.content;
    SummaryExport* const summary_ = is_summary() ? &CurrentSummaryExport(view_) : nullptr;
    ExportRange& range_ = is_summary() ? summary_->range : CurrentExportRange(view_);
    FigureChoices& choices_ = is_summary() ? summary_->choices : dialog_.figure;
};

}  // namespace

struct ExportProposal {
    static constexpr Dialog kDialog = Dialog::kExport;
    bool is_made = false;
};

// Fills in the fields, once each time that the dialog opens.
static void ProposeExport(const View& view) {
    if (std::exchange(view.ui.DialogState<ExportProposal>().is_made, true)) return;
    if (!view.ui.export_progress) {
        ProposeExportContent(view);
        ProposeExportPath(view);
        view.ViewState<ExportDialog>().saved_request.reset();
    }
    // The window's settings, such as its server names, may have changed.
    view.ScriptViewState<ExportRange>().previewed_request.reset();
    view.ScriptViewState<SummaryExport>().range.previewed_request.reset();
    // Pause, so that the figure shows the current time.
    if (view.app_state.playing) view.PostIntent(Pause{});
}

void OpenExportDialogForLogs(const View& view, bool is_page_width) {
    view.ui.Open(Dialog::kExport);
    ProposeExport(view);
    ExportDialog& dialog = view.ViewState<ExportDialog>();
    dialog.content = ExportContent::kFigure;
    dialog.figure.views = {ViewById("logs")};
    view.ui.settings.figure_width_mm = is_page_width ? kPageWidth : kColumnWidth;
}

void DrawExportDialog(const View& view, Vec2 /*screen*/) {
    ProposeExport(view);
    ShowDialog(view, {.id = "###export-sheet", .title = _("Export"), .width = 1520, .height = 820},
               [](Form& form) { ExportSheet(form).Describe(); });
}

}  // namespace render::views
