// The Events view, which lists the milestones or the events, and the "why?" card.

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "raft/explain/events/describe.h"
#include "raft/explain/facts/fact_log.h"
#include "raft/sim/history/history_queries.h"
#include "render/panels/panels.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/shapes.h"
#include "render/state/view_kinds.h"

namespace render::views {

namespace {

namespace explain = raft::explain;
namespace sim = raft::sim;
using explain::EventLine;
using sim::Event;
using sim::EventId;

// ---- The panel: a list that follows the current line until the user scrolls away ----

constexpr float kEventsHeaderHeight = 26;
constexpr float kEventsTimeWidth = 104;  // The column with the icon and the time.
constexpr float kEventsWhyWidth = 56;    // The column with the "Why?" link.

// By `explain::EventIcon`.
constexpr Icon kEventIcons[] = {Icon::kEnvelope, Icon::kUpArrow, Icon::kBallot,   Icon::kCrown,
                                Icon::kLog,      Icon::kCheck,   Icon::kCross,    Icon::kBolt,
                                Icon::kPerson,   Icon::kDisk,    Icon::kScissors, Icon::kPerson,
                                Icon::kWarning};
static_assert(std::size(kEventIcons) ==
              static_cast<std::size_t>(explain::EventIcon::kViolation) + 1);

Color EventInk(const Theme& theme, Tone tone, raft::Term term = 0) {
    if (tone == Tone::kBad) return theme.alarm;
    if (term != 0) return theme.Term(HueOf(term)).outline;
    return tone == Tone::kGood      ? theme.success
           : tone == Tone::kNotable ? theme.accent
                                    : theme.text_muted;
}

bool ListsEvents(const View& view) {
    return view.ui.lists_events || view.ui.shows_minor_events;
}

// Draws `note`, and the links that choose the level of detail.
void DrawEventsHeader(const View& view, const Rect& rect, const std::string& note) {
    const Theme& theme = view.theme;
    UiState& ui = view.ui;
    ImguiCanvas canvas = WindowCanvas(view);
    Vec2 at{rect.max.x, rect.min.y + kEventsHeaderHeight * theme.scale / 2};
    const auto link = [&](const char* id, const MsgId& label) {
        if (!view.shows_controls) return false;
        const TextStyle style{theme.accent, theme.font_size.small, FontKind::kSemiBold};
        at.x -= canvas.MeasureText(view.Say(label), style).x + theme.spacing.large;
        return TextLink(view, id, view.Say(label), at, style).clicked;
    };
    if (link("###events-events",
             ListsEvents(view) ? _("Show milestones") : _("Show events and causes"))) {
        ui.lists_events = !ListsEvents(view);
        ui.shows_minor_events = false;
    } else if (ListsEvents(view) &&
               link("###events-detail",
                    ui.shows_minor_events ? _("Hide minor events") : _("Show minor events"))) {
        ui.shows_minor_events = !ui.shows_minor_events;
        ui.lists_events = true;
    }
    const float left = rect.min.x + theme.spacing.large;
    DrawEllipsized(canvas, {left, at.y}, note, {theme.text_muted, theme.font_size.tiny},
                   at.x - left);
}

// The lines of a scrolling panel, one below the other.
class EventRows {
  public:
    EventRows(const View& view, const Rect& body, float text_width, float font_size)
        : view_(view), body_(body), text_width_(text_width), font_size_(font_size) {
        if (heights_.width != text_width || heights_.font_size != font_size ||
            heights_.by_text.size() > 8 * RecentEvents::kLinesMax)
            heights_ = {text_width, font_size};
        ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
    }
    ~EventRows() { ImGui::PopStyleVar(); }
    EventRows(const EventRows&) = delete;
    EventRows& operator=(const EventRows&) = delete;

    // Adds the button for a line about `event`, and returns its box; nullopt if it is out of sight.
    // A click posts `intent`. `scrolls_to` is the fraction of the panel's height to scroll it to.
    std::optional<Rect> Add(EventId event, const std::string& text, FontKind font,
                            const Intent& intent, std::optional<float> scrolls_to) {
        auto& [cached_font, text_height] = heights_.by_text[text];
        if (std::exchange(cached_font, font) != font || text_height == 0)
            text_height = WrappedHeight(view_, text, font, font_size_, text_width_);
        const Vec2 size{ImGui::GetContentRegionAvail().x,
                        text_height + 2 * view_.theme.spacing.tight + view_.theme.spacing.hairline};
        const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
        const Rect box{corner, corner + size};
        // A figure grows instead of scrolling.
        if (scrolls_to && view_.export_canvas == nullptr)
            ImGui::SetScrollFromPosY(corner.y + size.y * *scrolls_to - body_.min.y, *scrolls_to);
        if (!box.Overlaps(body_) && view_.export_canvas == nullptr) {
            ImGui::Dummy(ToImgui(size));
            return std::nullopt;
        }
        ImGui::PushID(static_cast<int>(event));
        if (ImGui::InvisibleButton("###line", ToImgui(size))) view_.PostIntent(intent);
        ImGui::PopID();
        if (ImGui::IsItemClicked(ImGuiMouseButton_Right)) {
            view_.ui.picture.OpenMenu({TargetKind::kEvent, event, 0},
                                      FromImgui(ImGui::GetMousePos()));
        }
        return box;
    }

  private:
    // Wrapping all lines again would take a quarter of each frame.
    struct Heights {
        float width = 0;
        float font_size = 0;
        std::unordered_map<std::string, std::pair<FontKind, float>> by_text{};
    };

    const View& view_;
    const Rect body_;
    const float text_width_;
    const float font_size_;
    Heights& heights_ = view_.ViewState<Heights>();
};

// ---- Milestones ----

// The sentences of the milestones, each translated when it is first listed.
struct MilestoneTexts {
    const explain::BranchMilestones* source = nullptr;  // A side run has its own.
    std::uint64_t revision = 0;
    Translator translator{};
    std::unordered_map<EventId, std::string> by_event{};
    std::array<float, 3> followed_state{};  // When the current line was last scrolled into view.
};

// Adds a line with a link to the lesson about `milestone`, if there is one and the user may leave.
void DrawLessonLink(const View& view, const explain::Fact& milestone, float indent, float width) {
    if (raft::explain::LessonAbout(milestone).empty() || !view.shows_controls ||
        view.place().in_present_mode)
        return;
    const auto& scenarios = view.app_state.scenarios;
    const auto lesson =
        std::ranges::find(scenarios, raft::explain::LessonAbout(milestone), &Scenario::id);
    if (lesson == scenarios.end() || lesson->id == view.app_state.script_path_or_id) return;
    const TextStyle style{view.theme.accent, view.theme.font_size.small, FontKind::kSemiBold};
    const std::string title = view.translator.Say(
        _("Lesson {n}: {title}"),
        {{"n", lesson->lesson_number}, {"title", lesson->title.In(view.ui.settings.language)}});
    ImguiCanvas canvas = WindowCanvas(view);
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    ImGui::PushID(static_cast<int>(milestone.event));
    if (TextLink(view, "###milestone-lesson", Ellipsize(canvas, title, style, width),
                 FromImgui(corner) + Vec2{indent, style.size / 2}, style)
            .clicked)
        view.PostIntent(OpenScenario{.path = lesson->id, .is_on_top = true});
    ImGui::PopID();
    ImGui::SetCursorScreenPos(corner);
    ImGui::Dummy({1, style.size + view.theme.spacing.tight});
}

raft::LocalizedText TextOfEvent(std::span<const explain::Fact> milestones, sim::EventId event) {
    raft::LocalizedText text;
    for (const explain::Fact& fact : milestones) {
        if (fact.event == event)
            text = sim::JoinSentences(text, raft::explain::DescribeFact(fact).WithExplanation());
    }
    return text;
}

void DrawMilestones(const View& view, std::span<const explain::Fact> milestones, const Rect& body) {
    const Theme& theme = view.theme;
    const explain::BranchMilestones& branch = MilestonesOf(view);
    auto& texts = view.ScriptViewState<MilestoneTexts>();
    if (texts.source != &branch || texts.revision != branch.revision() ||
        texts.translator != view.translator)
        texts = {&branch, branch.revision(), view.translator, {}, texts.followed_state};
    const EventId current = branch.past().empty() ? 0 : branch.past().back().event;
    const float indent = theme.spacing.large + theme.spacing.medium;
    const float text_width = ImGui::GetContentRegionAvail().x - indent - theme.spacing.small;
    // A scrollbar that appears narrows the text, which can then take more lines.
    const std::array state{static_cast<float>(current), text_width, body.height()};
    const bool follows =
        std::exchange(texts.followed_state, state) != state || ImGui::IsWindowAppearing();
    ImguiCanvas canvas = WindowCanvas(view);
    EventRows rows(view, body, text_width, theme.font_size.body);
    for (const explain::Fact& milestone : milestones) {
        // The facts of one event share the line of the last.
        if (&milestone != &milestones.back() && (&milestone)[1].event == milestone.event) continue;
        std::string& text = texts.by_event[milestone.event];
        if (text.empty()) text = view.translator.Say(TextOfEvent(milestones, milestone.event));
        const bool is_current = milestone.event == current && view.figure_panel == nullptr;
        // A click on a line must not move it, and the line is then under the pointer.
        const bool scrolls = is_current && follows &&
                             (!ImGui::IsWindowHovered() || &milestone == &milestones.back());
        const auto box = rows.Add(milestone.event, text, FontKind::kRegular,
                                  GoToEvent{milestone.event}, std::nullopt);
        const bool hovered = box && ImGui::IsItemHovered();
        if (const Event* const event =
                hovered ? view.app_state.find_event(milestone.event) : nullptr) {
            TooltipForLastItem(view, view.translator
                                         .Say(_("{time}: {event}"),
                                              {{"time", TimeText(event->at)},
                                               {"event", view.translator.Describe(*event).text}})
                                         .c_str());
        }
        DrawLessonLink(view, milestone, indent, text_width);
        if (scrolls && view.export_canvas == nullptr)
            ImGui::SetScrollFromPosY(ImGui::GetCursorScreenPos().y - body.min.y, 1);
        if (!box) continue;
        if (is_current || hovered)
            DrawRowHighlight(canvas, theme, box->Inset(theme.spacing.hairline), theme.corner_radius,
                             is_current);
        // The milestones that lie ahead are hollow and dimmed.
        const bool is_past = milestone.event <= current;
        const Vec2 dot = box->min + Vec2{theme.spacing.large,
                                         theme.spacing.tight + theme.font_size.body * 0.55F};
        canvas.Disc(dot, 4 * theme.scale,
                    EventInk(theme, raft::explain::ToneOf(milestone), milestone.term));
        if (!is_past) canvas.Disc(dot, 2.5F * theme.scale, theme.panel_fill);
        DrawWrappedText(view, box->min + Vec2{indent, theme.spacing.tight}, text,
                        FontKind::kRegular, theme.font_size.body,
                        is_past ? theme.text : theme.text_muted, text_width);
    }
    if (follows) view.ui.needs_another_frame = true;
}

// ---- Events ----

void DrawEventLine(const View& view, const EventLine& line, const Rect& box, bool has_why_link) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const bool is_asked_event = view.ui.why_event_id == line.event.id;
    const bool is_highlighted = is_asked_event || ImGui::IsItemHovered();
    const Rect inner_box = box.Inset(theme.spacing.hairline);
    if (is_highlighted)
        DrawRowHighlight(canvas, theme, inner_box, theme.corner_radius, is_asked_event);
    // Mark lines at the current time. Compare times, since many events can share one.
    if (line.time_text == TimeText(view.cluster.now())) {
        canvas.FillRect(
            {{box.min.x, inner_box.min.y}, {box.min.x + theme.thick_stroke, inner_box.max.y}}, 1,
            theme.accent);
    }
    const float left = box.min.x + theme.spacing.medium;
    const float time_y = box.min.y + theme.spacing.tight + theme.font_size.small / 2;
    DrawIcon(canvas,
             kEventIcons[static_cast<std::size_t>(raft::explain::ClassifyEvent(line.event).icon)],
             {left + 6 * theme.scale, time_y}, 12 * theme.scale, EventInk(theme, line.tone));
    canvas.Text({left + 18 * theme.scale, time_y}, line.time_text,
                {theme.text_muted, theme.font_size.tiny, FontKind::kMono});
    if (is_highlighted && has_why_link) {
        canvas.Text({box.max.x - theme.spacing.small, time_y}, view.Say(_("Why?")),
                    {theme.accent, theme.font_size.tiny, FontKind::kSemiBold, Align::kRight});
    }
}

void DrawEventLines(const View& view, std::span<const EventLine* const> lines, const Rect& body) {
    const Theme& theme = view.theme;
    UiState& ui = view.ui;
    const bool at_newest = ImGui::GetScrollY() >= ImGui::GetScrollMaxY() - 1;
    const float width = ImGui::GetContentRegionAvail().x;
    // A narrow list has no room for the "Why?" link.
    const bool has_why_link = view.shows_controls && width >= 440 * theme.scale;
    const float text_width = width - kEventsTimeWidth * theme.scale -
                             (has_why_link ? kEventsWhyWidth * theme.scale : theme.spacing.small);
    const auto is_asked_event = [&](const EventLine& line) {
        return ui.why_event_id == line.event.id;
    };
    const bool is_just_asked = ui.pending_intents.Take<AskWhy>().has_value();
    bool scrolled_to_event = false;
    EventRows rows(view, body, text_width, theme.font_size.small);
    const auto draw = [&](const EventLine& line, const std::string& text) {
        const FontKind font = line.tone != Tone::kPlain ? FontKind::kSemiBold : FontKind::kRegular;
        const bool scrolls = is_just_asked && is_asked_event(line);
        scrolled_to_event = scrolled_to_event || scrolls;
        const auto box =
            rows.Add(line.event.id, text, font, Select{{TargetKind::kEvent, line.event.id, 0}},
                     scrolls ? std::optional(0.5F) : std::nullopt);
        if (!box) return;
        DrawEventLine(view, line, *box, has_why_link);
        DrawWrappedText(view, box->min + Vec2{kEventsTimeWidth * theme.scale, theme.spacing.tight},
                        text, font, theme.font_size.small,
                        line.tone == Tone::kBad ? theme.alarm : theme.text, text_width);
    };
    for (const EventLine* const line : lines) {
        // A collapsed group is expanded while one of its events is asked about.
        const bool is_expanded =
            is_asked_event(*line) || std::ranges::any_of(line->broadcast_copies, is_asked_event);
        draw(*line, is_expanded ? line->sentence : line->sentence + line->other_receivers_text);
        for (const EventLine& grouped_line : line->broadcast_copies) {
            if (is_expanded) draw(grouped_line, grouped_line.sentence);
        }
    }
    if (at_newest && !scrolled_to_event && view.export_canvas == nullptr) ImGui::SetScrollHereY(1);
}

// Returns the end of `lines` that a figure shows: those in its range, or by default the last ten.
template <class Line, class TimeOf>
std::span<const Line> LinesToList(const View& view, std::span<const Line> lines, TimeOf time_of) {
    constexpr std::size_t kDefaultLineCount = 10;
    if (view.figure_panel == nullptr) return lines;
    lines = {std::ranges::lower_bound(lines, view.figure_panel->start_time, {}, time_of),
             lines.end()};
    return view.figure_panel->has_explicit_start
               ? lines
               : lines.last(std::min(lines.size(), kDefaultLineCount));
}

template <class Line, class EventOf>
std::span<const Line> LinesBeforeStep(const View& view, std::span<const Line> lines,
                                      EventOf event_of) {
    const EventId start = view.cluster.rounds().start(view.app_state.step_size).event;
    return {lines.begin(), std::ranges::upper_bound(lines, start, {}, event_of)};
}

}  // namespace

void DrawEvents(const View& view, const Rect& rect) {
    const Theme& theme = view.theme;
    std::vector<const EventLine*> all_lines;
    std::span<const EventLine* const> lines;
    std::span<const explain::Fact> milestones;
    std::string note;
    if (ListsEvents(view)) {
        RecentEvents& recent_events = view.app_state.recent_events;
        for (const EventLine& line :
             recent_events.Lines(view.ui.shows_minor_events, view.translator))
            all_lines.push_back(&line);
        lines = LinesToList<const EventLine*>(view, all_lines,
                                              [](const EventLine* line) { return line->event.at; });
        const std::size_t earlier_count =
            recent_events.OmittedEventCount(view.ui.shows_minor_events) + all_lines.size() -
            lines.size();
        if (earlier_count > 0)
            note = view.translator.Count(earlier_count, _("{n} earlier event"),
                                         _("{n} earlier events"));
    } else {
        const explain::BranchMilestones& branch = MilestonesOf(view);
        const bool shows_future = view.shows_controls && !view.place().in_present_mode &&
                                  !view.app_state.narration.has_unseen_future;
        const std::size_t past_count = branch.past().size();
        milestones = shows_future ? branch.all() : branch.past();
        milestones = milestones.subspan(past_count - std::min(past_count, RecentEvents::kLinesMax));
        milestones = LinesToList(
            view, milestones.first(std::min(milestones.size(), 2 * RecentEvents::kLinesMax)),
            &explain::Fact::at);
        if (branch.omits_start() || milestones.data() != branch.all().data())
            note = view.Say(_("Earlier milestones are not listed."));
    }
    if (HidesStep(view)) {
        lines = LinesBeforeStep(view, lines, [](const EventLine* line) { return line->event.id; });
        milestones = LinesBeforeStep(view, milestones, &explain::Fact::event);
        note = view.Say(kHiddenStepNote);
    }
    BeginPanel("###events", rect, theme.panel_fill);
    DrawEventsHeader(view, rect, note);
    Rect body{{rect.min.x, rect.min.y + kEventsHeaderHeight * theme.scale}, rect.max};
    const float margin = theme.spacing.medium;
    const float why_height =
        Shows(view.ui, ViewById("server")) ? 0 : WhyHeight(view, rect.width() - 2 * margin);
    if (why_height > 0) {
        const float top = rect.max.y - margin - std::min(why_height, rect.height() * 0.55F);
        DrawWhy(view, {{rect.min.x + margin, top}, rect.max - Vec2{margin, margin}});
        body.max.y = top - theme.spacing.small;
    }
    body.max.x -= 2;
    if (lines.empty() && milestones.empty() && !HidesStep(view)) {
        DrawWrappedText(view, body.min + Vec2{theme.spacing.large, theme.spacing.tight},
                        view.Say(view.app_state.playing || !view.shows_controls
                                     ? _("Nothing has happened yet.")
                                     : _("Nothing has happened yet. Press Play to start.")),
                        FontKind::kRegular, theme.font_size.small, theme.text_muted,
                        body.width() - 2 * theme.spacing.large);
    } else if (body.height() >= 1) {
        BeginPanel(lines.empty() ? "###milestones" : "###events-lines", body, theme.panel_fill,
                   true);
        if (lines.empty()) {
            DrawMilestones(view, milestones, body);
        } else {
            DrawEventLines(view, lines, body);
        }
        EndPanel();
    }
    EndPanel();
}

// ---- The "why?" card: the causal chain of an event, backwards in time ----

namespace {

constexpr float kWhyLineHeight = 22;
constexpr float kWhyArrowWidth = 13;
constexpr float kWhyIconSize = 18;
constexpr float kWhyTimeWidth = 74;

struct WhyLink {
    EventId event = 0;
    std::string time{};
    std::string text{};
    bool is_root_cause = false;
};

// The cached answer; finding causes in the history is slow.
struct WhyAnswer {
    EventId event = 0;
    sim::BranchId branch = 0;
    std::uint64_t history_changes = 0;
    Translator translator{};
    sim::Micros event_time = 0;
    std::string event_text{};

    std::string title{};     // "Why? t = 412.6 ms"
    std::string text{};      // What happened, and the rule that it follows.
    std::string citation{};  // The rule's citation.
    // From the direct cause back to the root. The middle of a long chain is omitted.
    std::vector<WhyLink> chain{};
    std::size_t omitted_link_count = 0;  // Links omitted before the last one.
};

std::string WhySource(const explain::EventDescription& description, const Translator& translator) {
    std::string source;
    if (!description.paper_section.empty()) {
        source = translator.Say(_("paper {section}"), {{"section", description.paper_section}});
    }
    if (description.dissertation_section.empty()) return source;
    return source + (source.empty() ? "" : " · ") +
           translator.Say(_("dissertation {section}"),
                          {{"section", description.dissertation_section}});
}

void AddWhyChain(const View& view, WhyAnswer& answer) {
    // Keep this many links, plus the root.
    constexpr std::size_t kLeadingLinks = 10;
    sim::History& history = view.app_state.history;
    const auto condensed = sim::CondenseChain(
        sim::CauseChainOf(history, history.branch(), answer.event), kLeadingLinks, 1);
    answer.omitted_link_count = condensed.omitted_count;
    for (const sim::WhyStep& step : condensed.steps) {
        // The event itself is already the card's subject.
        if (step.event.id == answer.event) continue;
        const Event* event = view.app_state.find_event(step.event.id);
        if (event == nullptr) continue;
        answer.chain.push_back({event->id, TimeText(event->at),
                                view.translator.Describe(*event).text, step.event.cause == 0});
    }
}

// Returns null if no event is asked about, or it is not on this branch.
const WhyAnswer* AnswerToWhy(const View& view) {
    const auto& asked_event_id = view.ui.why_event_id;
    const Event* event = asked_event_id ? view.app_state.find_event(*asked_event_id) : nullptr;
    if (event == nullptr) return nullptr;
    const sim::History& history = view.app_state.history;
    auto& answer = view.ScriptViewState<WhyAnswer>();
    if (answer.event == event->id && answer.branch == history.branch() &&
        answer.history_changes == history.change_count() && answer.translator == view.translator) {
        return &answer;
    }
    const explain::EventDescription description = view.translator.Describe(*event);
    // After the history has changed, the same id may name another event; close the card then.
    const bool is_still_valid =
        answer.event != event->id || answer.translator != view.translator ||
        (answer.event_time == event->at && answer.event_text == description.text);
    if (!is_still_valid) {
        answer = {};
        view.ui.why_event_id.reset();
        return nullptr;
    }
    answer = {.event = event->id,
              .branch = history.branch(),
              .history_changes = history.change_count(),
              .translator = view.translator,
              .event_time = event->at,
              .event_text = description.text,
              .title = view.translator.Say(_("Why? t = {time}"), {{"time", TimeText(event->at)}}),
              .text = description.text,
              .citation = WhySource(description, view.translator)};
    if (!description.rule_text.empty()) {
        answer.text = view.translator.Say(
            _("{text} {rule}"), {{"text", description.text}, {"rule", description.rule_text}});
    }
    AddWhyChain(view, answer);
    return &answer;
}

void DrawWhyLink(const View& view, const WhyLink& link, const Rect& line) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    ImGui::PushID(static_cast<int>(link.event));
    const float y = line.center().y;
    const float icon_size = kWhyIconSize * theme.scale;
    const Rect icon_box{{line.max.x - icon_size, y - icon_size / 2},
                        {line.max.x, y + icon_size / 2}};
    if (IconButton(view, "###go", Icon::kGoThere, icon_box, {.borderless = true})) {
        view.PostIntent(GoToEvent{link.event});
    }
    TooltipForLastItem(view, view.Say(_("Go to this moment")));
    float x = line.min.x;
    DrawIcon(canvas, link.is_root_cause ? Icon::kBranch : Icon::kCaretLeft,
             {x + 4 * theme.scale, y}, (link.is_root_cause ? 12 : 9) * theme.scale, theme.accent);
    x += kWhyArrowWidth * theme.scale;
    const TextStyle time_style{theme.text_muted, theme.font_size.tiny, FontKind::kMono};
    canvas.Text({x, y}, link.time, time_style);
    x += std::max(kWhyTimeWidth * theme.scale,
                  canvas.MeasureText(link.time, time_style).x + theme.spacing.small);
    float right = line.max.x - icon_size - theme.spacing.tight;
    if (link.is_root_cause) {
        const char* root_label = view.Say(_("root cause"));
        const TextStyle word_style{theme.accent, theme.font_size.tiny, FontKind::kSemiBold,
                                   Align::kCenter};
        const float width = canvas.MeasureText(root_label, word_style).x + theme.spacing.medium;
        const float half = theme.font_size.tiny * 0.68F;
        const Rect pill{{right - width, y - half}, {right, y + half}};
        canvas.StrokeRect(pill, half, {theme.accent_border, theme.thin_stroke});
        canvas.Text(pill.center(), root_label, word_style);
        right -= width + theme.spacing.tight;
    }
    const TextStyle style{theme.accent, theme.font_size.small, FontKind::kSemiBold};
    const std::string text = Ellipsize(canvas, link.text, style, std::max(right - x, 1.0F));
    if (TextLink(view, "###ask", text, {x, y}, style).clicked) view.PostIntent(AskWhy{link.event});
    if (text != link.text) TooltipForLastItem(view, link.text.c_str());
    ImGui::PopID();
}

// Returns the bottom y.
float DrawWhyChain(const View& view, const WhyAnswer& answer, Vec2 at, float width) {
    const Theme& theme = view.theme;
    const Vec2 line_size{width, kWhyLineHeight * theme.scale};
    at.y += theme.spacing.tight;
    for (const WhyLink& link : answer.chain) {
        if (answer.omitted_link_count > 0 && &link == &answer.chain.back()) {
            WindowCanvas(view).Text(at + Vec2{kWhyArrowWidth * theme.scale, line_size.y / 2},
                                    view.Say(_("... ")) +
                                        std::to_string(answer.omitted_link_count) +
                                        view.Say(_(" more ...")),
                                    {theme.text_muted, theme.font_size.tiny});
            at.y += line_size.y;
        }
        DrawWhyLink(view, link, {at, at + line_size});
        at.y += line_size.y;
    }
    return at.y;
}

void DrawWhyTitle(const View& view, const WhyAnswer& answer, Vec2 at, float width) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const TextStyle link_style{theme.accent, theme.font_size.small, FontKind::kSemiBold};
    const float icon_size = kWhyIconSize * theme.scale;
    const Rect close_rect{{at.x + width - icon_size, at.y - icon_size / 2},
                          {at.x + width, at.y + icon_size / 2}};
    if (IconButton(view, "###why-cross", Icon::kCross, close_rect, {.borderless = true})) {
        view.ui.why_event_id.reset();
    }
    const char* go_to_label = view.Say(_("Go to event"));
    const float go_to_x =
        close_rect.min.x - theme.spacing.small - canvas.MeasureText(go_to_label, link_style).x;
    DrawEllipsized(canvas, at, answer.title, link_style, go_to_x - theme.spacing.medium - at.x);
    if (TextLink(view, "###go-there", go_to_label, {go_to_x, at.y}, link_style).clicked) {
        view.PostIntent(GoToEvent{answer.event});
    }
    TooltipForLastItem(view, view.Say(_("Go to this moment")));
}

// Scrolls to the top when the card shows a different event.
void ScrollToTopForAnother(EventId event) {
    ImGuiStorage* storage = ImGui::GetStateStorage();
    const ImGuiID key = ImGui::GetID("###shown");
    const int shown_event = static_cast<int>(event);
    if (storage->GetInt(key, -1) != shown_event) ImGui::SetScrollY(0);
    storage->SetInt(key, shown_event);
}

}  // namespace

float WhyHeight(const View& view, float width) {
    const Theme& theme = view.theme;
    const WhyAnswer* answer = AnswerToWhy(view);
    if (answer == nullptr) return 0;
    float height = 2 * theme.spacing.medium + theme.font_size.small + theme.spacing.tight;
    height += WrappedHeight(view, answer->text, FontKind::kRegular, theme.font_size.small,
                            width - 2 * theme.spacing.large);
    if (!answer->citation.empty()) height += theme.font_size.tiny * 1.5F;
    if (answer->chain.empty()) return height;
    const std::size_t lines = answer->chain.size() + (answer->omitted_link_count > 0 ? 1 : 0);
    return height +
           (static_cast<float>(lines) * kWhyLineHeight * theme.scale + theme.spacing.tight);
}

void DrawWhy(const View& view, const Rect& box) {
    const Theme& theme = view.theme;
    const WhyAnswer* answer = AnswerToWhy(view);
    if (answer == nullptr) return;
    ImguiCanvas frame_canvas = WindowCanvas(view);
    FramedRect(frame_canvas, box, theme.corner_radius_large, theme.accent_soft,
               {theme.accent_border, theme.thin_stroke});
    BeginPanel("###why", box.Inset(2), theme.accent_soft, true);
    ScrollToTopForAnother(answer->event);
    const Vec2 corner =
        FromImgui(ImGui::GetCursorScreenPos()) + Vec2{theme.spacing.large, theme.spacing.medium};
    const float width = box.width() - 2 * theme.spacing.large;
    Vec2 at = corner + Vec2{0, theme.font_size.small / 2};
    DrawWhyTitle(view, *answer, at, width);
    at.y += theme.font_size.small / 2 + theme.spacing.tight;
    DrawWrappedText(view, at, answer->text, FontKind::kRegular, theme.font_size.small, theme.text,
                    width);
    at.y += WrappedHeight(view, answer->text, FontKind::kRegular, theme.font_size.small, width);
    if (!answer->citation.empty()) {
        at.y += theme.font_size.tiny * 0.75F;
        WindowCanvas(view).Text(at, answer->citation, {theme.text_muted, theme.font_size.tiny});
        at.y += theme.font_size.tiny * 0.75F;
    }
    if (!answer->chain.empty()) at.y = DrawWhyChain(view, *answer, at, width);
    ImGui::SetCursorScreenPos(ToImgui(corner));
    ImGui::Dummy({1, at.y - corner.y + theme.spacing.small});
    EndPanel();
}

}  // namespace render::views
