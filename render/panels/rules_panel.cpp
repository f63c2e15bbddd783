// The Rules panel: one handler of Raft, with the steps that a server has just taken highlighted.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "imgui.h"
#include "raft/explain/rules/rules.h"
#include "raft/protocol/bugs.h"
#include "raft/sim/script/bug_table.h"
#include "render/panels/definitions.h"
#include "render/panels/panels.h"
#include "render/picture/parts/cluster_display.h"
#include "render/widgets/canvas.h"
#include "render/widgets/icons.h"
#include "render/widgets/widgets.h"

namespace render::views {

namespace {

using raft::explain::RuleHandler;
using raft::explain::RuleOutcome;
using raft::explain::RuleTrace;

// ---- Text and layout, which are cached between frames ----

// One rule, formatted for display.
struct RuleRow {
    const char* number = "";
    std::optional<RuleOutcome> outcome{};  // nullopt if the rule was not reached.
    bool is_deciding = false;
    std::vector<std::string> text_lines{};  // This and the next two are wrapped into lines.
    // What injected bugs do instead; `text_lines` is then struck out.
    std::vector<std::string> bug_lines{};
    std::vector<std::string> value_lines{};
    std::string right_text{};  // Short values or the source, at the right end of the first line.
    float top = 0;             // Relative to the first row.
    float height = 0;
};

// A handler, laid out for one width.
struct RuleSheet {
    std::vector<std::string> title_lines{};
    std::string citation{};
    bool citation_below_title = false;  // There is no room for the source beside the title.
    std::vector<std::string> note_lines{};
    std::vector<RuleRow> rows{};
    bool has_deciding_rule = false;
    float indent = 0;  // From the left edge to the text of a rule.
    float header_height = 0;
    float rows_height = 0;
};

// Everything that a sheet depends on, apart from its trace.
struct RuleSheetKey {
    const RuleHandler* handler = nullptr;
    raft::BugSet bugs{};
    bool pipelining = false;
    Translator translator{};
    Vec2 size{};
    float font_size = 0;

    bool operator==(const RuleSheetKey&) const = default;
};

constexpr float kRuleLineSpacing = 1.1F;

// Formats and measures the text of a trace.
class RuleSheetBuilder {
  public:
    RuleSheetBuilder(const View& view, Canvas& canvas, Vec2 size)
        : view_(view),
          theme_(view.theme),
          canvas_(canvas),
          size_(size),
          width_(size.x - 2 * theme_.spacing.medium) {}

    // `controls_width` is the width of the controls to the right of the title.
    [[nodiscard]] RuleSheet Build(const RuleTrace& trace, float controls_width) {
        sheet_.has_deciding_rule = trace.deciding_rule.has_value();
        const auto rules = raft::explain::RulesOf(*trace.handler, trace.uses_pipelining);
        sheet_.indent =
            sheet_.has_deciding_rule ? theme_.font_size.large + theme_.spacing.tight : 0;
        if (*rules.front().step_number != '\0') sheet_.indent += theme_.font_size.body * 1.4F;
        raft::explain::RuleSource source = trace.handler->citation;
        bool is_extension = trace.handler->is_extension;
        for (const raft::explain::RuleSpec& rule : rules) {
            sheet_.rows.push_back(RowOf(rule, trace));
            if (rule.rule != trace.deciding_rule) continue;
            source = rule.citation;
            is_extension = is_extension || rule.is_extension;
        }
        BuildHeader(trace, source, is_extension, controls_width);
        PlaceRows();
        return std::move(sheet_);
    }

  private:
    [[nodiscard]] float WidthOf(std::string_view text, FontKind font, float size) const {
        return canvas_.MeasureText(text, {{}, size, font}).x;
    }
    // Appends the lines of `text`, which may have several paragraphs, to `lines`.
    void Wrap(std::vector<std::string>& lines, std::string_view text, FontKind font, float size,
              float width) const {
        while (!text.empty()) {
            const std::string_view paragraph = text.substr(0, text.find('\n'));
            const auto wrapped = WrapLines(FontOf(view_.fonts, font), size, paragraph, width);
            // Break a list of variables between two of them rather than inside one.
            const std::size_t comma = wrapped.size() > 1 && wrapped[0].find(" = ") != text.npos
                                          ? wrapped[0].find_last_of(",;")
                                          : text.npos;
            if (comma != text.npos) {
                lines.emplace_back(wrapped[0].substr(0, comma + 1));
                text.remove_prefix(std::min(text.find_first_not_of(' ', comma + 1), text.size()));
                continue;
            }
            lines.insert(lines.end(), wrapped.begin(), wrapped.end());
            text.remove_prefix(std::min(paragraph.size() + 1, text.size()));
        }
    }

    void BuildHeader(const RuleTrace& trace, const raft::explain::RuleSource& source,
                     bool is_extension, float controls_width) {
        const FontSizes& type = theme_.font_size;
        sheet_.citation = Cite(source, view_.translator.language());
        if (is_extension) {
            sheet_.citation = view_.Say(_("Extension")) +
                              (sheet_.citation.empty() ? "" : " · " + sheet_.citation);
        }
        const std::string title = view_.translator.Relabel(trace.title);
        Wrap(sheet_.title_lines, title, FontKind::kSemiBold, type.large, width_ - controls_width);
        sheet_.citation_below_title =
            !sheet_.citation.empty() &&
            WidthOf(title, FontKind::kSemiBold, type.large) + theme_.spacing.small +
                    WidthOf(sheet_.citation, FontKind::kRegular, type.small) >
                width_ - controls_width;
        Wrap(sheet_.note_lines, view_.translator.Relabel(trace.note), FontKind::kRegular,
             type.small, width_);
        sheet_.header_height =
            theme_.spacing.medium + theme_.spacing.hairline +
            (Height(sheet_.title_lines, type.large) + Height(sheet_.note_lines, type.small)) +
            (sheet_.citation_below_title ? type.small * kRuleLineSpacing : 0);
    }

    [[nodiscard]] RuleRow RowOf(const raft::explain::RuleSpec& rule, const RuleTrace& trace) const {
        const FontSizes& type = theme_.font_size;
        const float width = width_ - sheet_.indent - theme_.spacing.tight;
        RuleRow row{.number = rule.step_number, .is_deciding = rule.rule == trace.deciding_rule};
        const FontKind font = row.is_deciding ? FontKind::kSemiBold : FontKind::kRegular;
        std::string values;
        if (const raft::explain::RuleStep* const step = trace.Find(rule.rule)) {
            row.outcome = step->outcome;
            values = view_.translator.Relabel(step->values_text);
        }
        const std::string text = view_.translator.Say(rule.text);
        if (!sheet_.has_deciding_rule) row.right_text = SectionOf(rule, *trace.handler);
        // The leader's rules are headed "Figure 2", which has neither of these.
        if (rule.rule == raft::explain::Rule::kNoop ||
            rule.rule == raft::explain::Rule::kSendSnapshot)
            row.right_text = view_.Say(_("Extension")) + (" · " + SectionOf(rule, *trace.handler));
        if (rule.rule == raft::explain::Rule::kNoop && !view_.cluster.options().node.append_noop)
            row.right_text = view_.Say(_("Extension, only on demand"));
        const float needed_width = WidthOf(text, font, type.body) + theme_.spacing.medium +
                                   WidthOf(values, FontKind::kRegular, type.small);
        if (!row.is_deciding && !values.empty() && needed_width <= width &&
            values.find('\n') == std::string::npos) {
            row.right_text = values;
        } else {
            Wrap(row.value_lines, values, FontKind::kRegular, type.small, width);
        }
        const float right_text_width =
            row.right_text.empty()
                ? 0
                : WidthOf(row.right_text, FontKind::kRegular, type.small) + theme_.spacing.small;
        Wrap(row.text_lines, text, font, type.body, width - right_text_width);
        for (const raft::explain::RuleEdit& edit : raft::explain::RuleEdits()) {
            if (edit.rule != rule.rule || !trace.bugs.Has(edit.bug)) continue;
            const raft::LocalizedText bug_behavior =
                edit.replacement_text.empty() ? _("This rule is skipped") : edit.replacement_text;
            Wrap(row.bug_lines,
                 view_.translator.Say(_("Bug {name}: {change}"),
                                      {{"name", raft::sim::BugName(edit.bug)},
                                       {"change", view_.translator.Say(bug_behavior)}}),
                 FontKind::kSemiBold, type.small, width);
        }
        return row;
    }

    // Returns the section of `rule`, unless the header already cites it.
    [[nodiscard]] std::string SectionOf(const raft::explain::RuleSpec& rule,
                                        const RuleHandler& handler) const {
        const auto section = [&](const raft::explain::RuleSource& source) {
            return *source.paper_section != '\0'
                       ? source.paper_section
                       : raft::explain::Cite({.dissertation_section = source.dissertation_section},
                                             view_.translator.language());
        };
        return section(rule.citation) == section(handler.citation) ? "" : section(rule.citation);
    }

    // Spaces the rows as generously as the height allows.
    void PlaceRows() {
        float text_height = 0;
        for (RuleRow& row : sheet_.rows) {
            row.height = Height(row.text_lines, theme_.font_size.body) +
                         Height(row.bug_lines, theme_.font_size.small) +
                         Height(row.value_lines, theme_.font_size.small) +
                         (row.is_deciding ? theme_.spacing.tight : 0);
            text_height += row.height;
        }
        const float spare_height = size_.y - sheet_.header_height - text_height - 1;
        const float padding = Clamp(spare_height / static_cast<float>(sheet_.rows.size()),
                                    theme_.spacing.hairline, theme_.spacing.small * 1.25F);
        for (RuleRow& row : sheet_.rows) {
            row.top = sheet_.rows_height;
            row.height += padding;
            sheet_.rows_height += row.height;
        }
    }

    [[nodiscard]] static float Height(const std::vector<std::string>& lines, float size) {
        return static_cast<float>(lines.size()) * size * kRuleLineSpacing;
    }

    const View& view_;
    const Theme& theme_;
    Canvas& canvas_;
    const Vec2 size_;
    const float width_;
    RuleSheet sheet_{};
};

// ---- Drawing ----

// Draws `lines` downwards from the top left corner `at`, and moves `at` below them.
void DrawRuleLines(const View& view, Canvas& canvas, Vec2& at,
                   const std::vector<std::string>& lines, const TextStyle& style,
                   bool is_struck_out = false) {
    const float pitch = style.size * kRuleLineSpacing;
    DrawLinesWithTerms(view, canvas, lines, at + Vec2{0, pitch / 2}, pitch, style);
    for (const std::string& line : lines) {
        const Vec2 left = at + Vec2{0, pitch / 2};
        if (is_struck_out)
            canvas.Line(left, left + Vec2{canvas.MeasureText(line, style).x, 0},
                        {style.color, style.size / 12});
        at.y += pitch;
    }
}

std::pair<Icon, Color> MarkOf(RuleOutcome outcome, const Theme& theme) {
    switch (outcome) {
        case RuleOutcome::kPassed:
            return {Icon::kCheck, theme.success};
        case RuleOutcome::kRejected:
            return {Icon::kCross, theme.alarm};
        case RuleOutcome::kWaiting:
            return {Icon::kPause, theme.accent};
        case RuleOutcome::kNoEffect:
            break;
    }
    return {Icon::kMinus, theme.text_muted};
}

void DrawRuleRow(const View& view, Canvas& canvas, const RuleSheet& sheet, const RuleRow& row,
                 const Rect& box) {
    const Theme& theme = view.theme;
    const FontSizes& type = theme.font_size;
    if (row.is_deciding) {
        const Rect band{box.min - Vec2{theme.spacing.tight * 1.5F, 0},
                        box.max + Vec2{theme.spacing.tight, 0}};
        canvas.FillRect(band, theme.corner_radius, theme.change_fill);
        canvas.StrokeRect(band.Inset(theme.thin_stroke / 2), theme.corner_radius,
                          {theme.change_outline, theme.thin_stroke});
    }
    const float content_height =
        kRuleLineSpacing * (static_cast<float>(row.text_lines.size()) * type.body +
                            static_cast<float>(row.bug_lines.size()) * type.small +
                            static_cast<float>(row.value_lines.size()) * type.small);
    Vec2 at{box.min.x + sheet.indent, box.center().y - content_height / 2};
    const float middle = at.y + type.body * kRuleLineSpacing / 2;
    const bool is_struck_out = !row.bug_lines.empty();
    const bool is_dimmed = is_struck_out || (sheet.has_deciding_rule && !row.is_deciding);
    const TextStyle text_style{is_dimmed ? theme.text_muted : theme.text, type.body,
                               row.is_deciding ? FontKind::kSemiBold : FontKind::kRegular};
    if (row.outcome.has_value()) {
        // A check mark would claim that the rule was obeyed.
        const auto [icon, color] =
            is_struck_out ? std::pair(Icon::kWarning, theme.alarm) : MarkOf(*row.outcome, theme);
        DrawIcon(canvas, icon, {box.min.x + type.small / 2, middle}, type.small,
                 row.is_deciding || is_struck_out ? color : theme.text_muted);
    }
    if (*row.number != '\0') canvas.Text({at.x - type.body * 1.4F, middle}, row.number, text_style);
    if (!row.right_text.empty()) {
        canvas.Text({box.max.x - theme.spacing.tight, middle}, row.right_text,
                    {theme.text_muted, type.small, FontKind::kRegular, Align::kRight});
    }
    DrawRuleLines(view, canvas, at, row.text_lines, text_style, is_struck_out);
    DrawRuleLines(view, canvas, at, row.bug_lines, {theme.alarm, type.small, FontKind::kSemiBold});
    DrawRuleLines(view, canvas, at, row.value_lines,
                  {row.is_deciding ? theme.text : theme.text_muted, type.small});
}

// `controls_width` is as for `RuleSheetBuilder::Build`.
void DrawRuleHeader(const View& view, Canvas& canvas, const RuleSheet& sheet, const Rect& area,
                    float controls_width) {
    const Theme& theme = view.theme;
    Vec2 at = area.min + Vec2{theme.spacing.medium, theme.spacing.small};
    TextStyle citation_style{theme.text_muted, theme.font_size.small};
    if (!sheet.citation_below_title) {
        citation_style.align = Align::kRight;
        canvas.Text({area.max.x - theme.spacing.medium - controls_width,
                     at.y + theme.font_size.large * kRuleLineSpacing / 2},
                    sheet.citation, citation_style);
    }
    DrawRuleLines(view, canvas, at, sheet.title_lines,
                  {theme.text, theme.font_size.large, FontKind::kSemiBold});
    if (sheet.citation_below_title)
        DrawRuleLines(view, canvas, at, {sheet.citation}, citation_style);
    DrawRuleLines(view, canvas, at, sheet.note_lines, {theme.text_muted, theme.font_size.small});
}

// Draws the rows below the header. If `scroll_to_deciding` is set, scrolls the deciding step into
// view.
void DrawRuleRows(const View& view, const RuleSheet& sheet, Rect area, bool scroll_to_deciding) {
    const Theme& theme = view.theme;
    area.min.y += sheet.header_height;
    if (area.height() < 1) return;
    if (scroll_to_deciding) {
        const auto row = std::ranges::find_if(sheet.rows, &RuleRow::is_deciding);
        const float scroll =
            row == sheet.rows.end()
                ? 0
                : Clamp(row->top + row->height - area.height() + theme.font_size.body, 0.0F,
                        row->top);
        ImGui::SetNextWindowScroll({0, scroll});
    }
    ImGui::SetNextWindowContentSize({0, sheet.rows_height});
    BeginPanel("###rule-rows", area, theme.panel_fill, true);
    ImguiCanvas canvas = WindowCanvas(view);
    const float top = area.min.y - ImGui::GetScrollY();
    for (const RuleRow& row : sheet.rows) {
        DrawRuleRow(view, canvas, sheet, row,
                    {{area.min.x + theme.spacing.medium, top + row.top},
                     {area.max.x - theme.spacing.medium, top + row.top + row.height}});
    }
    EndPanel();
}

// The sheet of the last frame.
struct RuleSheetCache {
    RuleSheetKey key{};
    RuleSheet sheet{};

    // Draws `trace` into the current panel. `changed` says that it is not the last frame's.
    void Draw(const View& view, const RuleTrace& trace, bool changed, const Rect& area,
              float controls_width) {
        ImguiCanvas canvas = WindowCanvas(view);
        const RuleSheetKey new_key{trace.handler,   trace.bugs,          trace.uses_pipelining,
                                   view.translator, area.max - area.min, view.theme.font_size.body};
        changed = std::exchange(key, new_key) != new_key || changed;
        if (changed)
            sheet = RuleSheetBuilder(view, canvas, new_key.size).Build(trace, controls_width);
        DrawRuleHeader(view, canvas, sheet, area, controls_width);
        DrawRuleRows(view, sheet, area, changed);
    }
};

RuleTrace WithoutHighlight(const View& view, const RuleHandler& handler) {
    return raft::explain::RulesInEffect(handler, view.cluster, view.translator.language());
}

// ---- The panel ----

// Everything that a trace depends on.
struct RuleTraceKey {
    raft::sim::EventId event = 0;
    raft::sim::EventId last_event = 0;
    std::uint64_t history_jumps = 0;
    const RuleHandler* browsed_handler = nullptr;
    raft::BugSet bugs{};
    bool pipelining = false;
    bool has_leader = false;
    bool hides_step = false;
    Language language{};

    bool operator==(const RuleTraceKey&) const = default;
};

struct RulesPanelState {
    raft::sim::EventId focused_event_id = 0;       // `AppState::focused_event` in the last frame.
    raft::sim::EventId selected_event_id = 0;      // The selected event in the last frame.
    bool shows_selected = false;                   // The selection is more recent than the focus.
    const RuleHandler* browsed_handler = nullptr;  // The handler that the user chose, if any.
    std::optional<RuleTraceKey> trace_key{};
    RuleTrace trace{};
    RuleSheetCache cache{};
};

// Returns the event to explain: the selected one or the one in focus, whichever changed last.
const raft::sim::Event* EventToExplain(const View& view, RulesPanelState& state) {
    const raft::sim::Event* focus = view.app_state.focused_event;
    // A figure has no caption that the highlight must agree with, and nobody who could step.
    if (focus == nullptr && view.figure_panel != nullptr)
        focus = view.app_state.recent_events.last_major_event();
    const raft::sim::EventId focus_id = focus != nullptr ? focus->id : 0;
    if (std::exchange(state.focused_event_id, focus_id) != focus_id) {
        state.shows_selected = false;
        // Playback does not interrupt someone who is reading a handler, but a step does.
        if (!view.app_state.playing && state.trace_key.has_value()) state.browsed_handler = nullptr;
    }
    const Target& target = view.ui.picture.selected_target;
    const raft::sim::EventId selected_id =
        target.kind == TargetKind::kEvent ? target.id : view.ui.why_event_id.value_or(0);
    if (std::exchange(state.selected_event_id, selected_id) != selected_id) {
        state.shows_selected = selected_id != 0;
        if (selected_id != 0) state.browsed_handler = nullptr;
    }
    if (HidesStep(view)) focus = nullptr;
    if (!state.shows_selected || !view.app_state.find_event) return focus;
    const raft::sim::Event* const event = view.app_state.find_event(selected_id);
    return event != nullptr ? event : focus;
}

// Returns whether the trace had to be recomputed.
bool UpdateRuleTrace(const View& view, RulesPanelState& state) {
    const raft::sim::Event* const event = EventToExplain(view, state);
    const raft::sim::EventId id = event != nullptr ? event->id : 0;
    const RuleTraceKey key{
        id,
        event != nullptr
            ? std::min(view.cluster.last_event(), id + raft::explain::kRuleTraceLookaheadEvents)
            : 0,
        view.app_state.history.jump_count(),
        state.browsed_handler,
        view.cluster.options().node.bugs,
        view.cluster.options().node.UsesPipelining(),
        view.cluster.leader().has_value(),
        HidesStep(view),
        view.translator.language()};
    if (std::exchange(state.trace_key, key) == key) return false;
    state.trace =
        raft::explain::TraceRules(event, view.app_state.find_event, view.cluster, key.language);
    if (event == nullptr && key.hides_step) state.trace.note = view.Say(kHiddenStepNote);
    const bool shows_browsed =
        state.trace.deciding_rule.has_value() && state.trace.handler == state.browsed_handler;
    if (state.browsed_handler != nullptr && !shows_browsed)
        state.trace = WithoutHighlight(view, *state.browsed_handler);
    return true;
}

// Draws the links in the top right corner, and returns their width.
float DrawRulesControls(const View& view, RulesPanelState& state, const Rect& area) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const TextStyle style{theme.accent, theme.font_size.small, FontKind::kSemiBold};
    Vec2 at{area.max.x,
            area.min.y + theme.spacing.small + theme.font_size.large * kRuleLineSpacing / 2};
    const auto button = [&](const char* id, const MsgId& label) {
        at.x -= canvas.MeasureText(view.Say(label), style).x + theme.spacing.medium;
        return TextLink(view, id, view.Say(label), at, style).clicked;
    };
    if (button("###all-rules", _("Change a rule")))
        view.PostIntent(ShowRules{view.cluster.options().node.bugs});
    if (state.browsed_handler != nullptr && button("###follow-rules", _("Follow events"))) {
        state.browsed_handler = nullptr;
        view.ui.needs_another_frame = true;
    }
    return area.max.x - at.x;
}

}  // namespace

void DrawRules(const View& view, const Rect& area) {
    if (view.app_state.narration.is_open_question)
        return DrawHiddenByQuestion(view, "###rules", area);
    RulesPanelState& state = view.ScriptViewState<RulesPanelState>();
    if (const auto show = view.ui.pending_intents.Take<ShowRuleHandler>()) {
        state.browsed_handler = raft::explain::FindRuleHandler(show->id);
        state.trace_key.reset();
    }
    BeginPanel("###rules", area, view.theme.panel_fill);
    const bool changed = UpdateRuleTrace(view, state);
    const float controls_width = view.shows_controls ? DrawRulesControls(view, state, area) : 0;
    state.cache.Draw(view, state.trace, changed, area, controls_width);
    EndPanel();
}

}  // namespace render::views
