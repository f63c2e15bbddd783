// The dialog of the safety badge: the state of every property, and the evidence for one of them.
#include <algorithm>
#include <string>
#include <vector>

#include "raft/sim/cluster/property_verdict.h"
#include "raft/sim/events/rules.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/protocol_commands.h"
#include "render/dialogs/dialogs.h"
#include "render/picture/cluster_display.h"
#include "render/picture/picture.h"

namespace render::views {

namespace {

using raft::Property;
using raft::sim::Cluster;
using raft::sim::Event;

constexpr float kEvidenceDialogWidth = 620;
constexpr float kEvidenceNarrowWidth = 540;  // Content below this width has fewer columns.

struct EvidenceState {
    float content_height = 0;  // Content height in unscaled pixels; 0 until first drawn.
};

// ---- Violations ----

// Returns the event that reported `violation`, or null if it is no longer among the recent ones.
const Event* EventOf(const RecentEvents& recent_events, const raft::Violation& violation) {
    const auto found = std::find_if(
        recent_events.major_events().begin(), recent_events.major_events().end(),
        [&](const Event& event) {
            const auto* violation_event = std::get_if<raft::sim::ViolationEvent>(&event.body);
            return violation_event != nullptr && violation_event->property == violation.property &&
                   violation_event->detail == violation.detail;
        });
    return found == recent_events.major_events().end() ? nullptr : &*found;
}

// Draws the "go there" and "why?" links for an event on their own line.
void DrawEventLinks(TextColumn& column, const std::string& id, raft::sim::EventId event) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const TextStyle style{theme.accent, theme.font_size.small, FontKind::kSemiBold};
    const Vec2 at = column.cursor + Vec2{0, theme.font_size.small * 0.7F};
    ImGui::PushID(id.c_str());
    const LinkResult go_to_link =
        TextLink(view, "###go-there", view.Say(_("Go to event")), at, style);
    if (go_to_link.clicked) view.PostIntent(GoToEvent{event});
    TooltipForLastItem(view, view.Say(_("Go to the time of this event")));
    const Vec2 why_position = at + Vec2{go_to_link.width + theme.spacing.large, 0};
    if (TextLink(view, "###why", view.Say(_("Why?")), why_position, style).clicked) {
        view.PostIntent(AskWhy{event});
        view.ui.Close(Dialog::kEvidence);
    }
    ImGui::PopID();
    column.cursor.y += theme.font_size.small * 1.4F + theme.spacing.tight;
}

void DrawViolation(TextColumn& column, const raft::Violation& violation, std::size_t number) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const Event* event = EventOf(view.app_state.recent_events, violation);
    column.AddParagraph((event == nullptr ? "" : TimeText(event->at) + "  ") +
                            view.translator.Say(violation.detail),
                        FontKind::kSemiBold, theme.font_size.small, theme.alarm);
    if (event != nullptr) DrawEventLinks(column, "case" + std::to_string(number), event->id);
    const Event* conflicting_event = violation.conflicting_event == 0
                                         ? nullptr
                                         : view.app_state.find_event(violation.conflicting_event);
    if (conflicting_event == nullptr) return;
    column.AddMutedParagraph(view.Say(_("Conflicts with:")));
    column.AddParagraph(
        TimeText(conflicting_event->at) + "  " + view.translator.Describe(*conflicting_event).text,
        FontKind::kRegular, theme.font_size.small, theme.text);
    DrawEventLinks(column, "other" + std::to_string(number), violation.conflicting_event);
}

// Draws the first few violations of `property` and returns their total number.
std::size_t DrawViolations(TextColumn& column, Property property) {
    constexpr std::size_t kDrawnMax = 4;
    std::size_t count = 0;
    for (const raft::Violation& violation : column.view.cluster.violations()) {
        if (violation.property != property) continue;
        if (count < kDrawnMax) DrawViolation(column, violation, count);
        count += 1;
    }
    if (count > kDrawnMax) {
        column.AddMutedParagraph("+ " + std::to_string(count - kDrawnMax) + " " +
                                 column.view.Say(_("more of the same kind")));
    }
    return count;
}

// ---- Verdict and rules ----

// The state of one property in the current run.
struct PropertyStatus {
    Tone tone = Tone::kPlain;
    MsgId short_label{};
    std::string sentence{};
};

PropertyStatus PropertyStatusOf(const View& view, Property property) {
    const Cluster& cluster = view.cluster;
    const auto count =
        std::ranges::count(cluster.violations(), property, &raft::Violation::property);
    if (count > 0) {
        const bool is_capped = cluster.violations().size() >= raft::SafetyMonitor::kViolationsMax;
        const MsgId sentence = is_capped    ? _("Violated. Too many violations to list them all.")
                               : count == 1 ? _("Violated once.")
                                            : _("Violated {n} times.");
        return {Tone::kBad, _("Violated"),
                view.translator.Say(sentence, {{"n", std::to_string(count)}})};
    }
    const raft::sim::PropertyVerdict verdict = raft::sim::VerdictOf(cluster, property);
    if (verdict.kind == raft::sim::PropertyVerdict::Kind::kNotLinearizable) {
        return {Tone::kBad, _("Not linearizable"),
                view.translator.Say(
                    raft::FormatText(_("The run is {why}."), {{"why", verdict.detail}}))};
    }
    if (property == Property::kLinearizability &&
        cluster.simulation().clients.last_stale_read_event() != 0)
        return {Tone::kBad, _("Stale read"), view.Say(_("A read returned a stale value."))};
    if (verdict.kind == raft::sim::PropertyVerdict::Kind::kNotChecked) {
        return {Tone::kPlain, _("Not checked"),
                view.translator.Say(raft::FormatText(
                    _("A violation could have gone unseen: {why}."), {{"why", verdict.detail}}))};
    }
    if (!view.app_state.script_error.empty()) {
        return {Tone::kPlain, _("Holds so far"),
                view.Say(_("No violation so far, but the script stopped early."))};
    }
    return {Tone::kGood, _("Holds"),
            view.translator.Say(_("Holds. Checked after every event ({n} so far)."),
                                {{"n", std::to_string(cluster.last_event())}})};
}

// Lists every property with its state. A click on one shows its evidence.
void DrawPropertyList(TextColumn& column, Property selected_property) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const std::size_t columns = column.width >= kEvidenceNarrowWidth * theme.scale ? 2 : 1;
    const std::size_t rows = (raft::kPropertyCount + columns - 1) / columns;
    const Vec2 cell_size{column.width / static_cast<float>(columns), 30 * theme.scale};
    for (std::size_t i = 0; i < raft::kPropertyCount; ++i) {
        const auto property = static_cast<Property>(i);
        const std::size_t column_index = i / rows;
        const Vec2 corner = column.cursor + Vec2{cell_size.x * static_cast<float>(column_index),
                                                 cell_size.y * static_cast<float>(i % rows)};
        const Rect box = Rect{corner, corner + cell_size}.Inset(theme.spacing.hairline);
        const std::string name = raft::NameOf(property);
        if (InvisibleButtonAt(("###" + name).c_str(), box)) view.ui.evidence_property = property;
        const PropertyStatus status = PropertyStatusOf(view, property);
        const StatusLook look = LookOf(theme, status.tone);
        canvas.FillRect(box, theme.corner_radius,
                        ImGui::IsItemHovered() ? theme.hover_fill : look.fill);
        if (property == selected_property)
            canvas.StrokeRect(box, theme.corner_radius, {theme.accent, theme.normal_stroke});
        const Vec2 left{box.min.x + theme.spacing.medium, box.center().y};
        const Vec2 right{box.max.x - theme.spacing.small, left.y};
        DrawIcon(canvas, look.icon, left, 12 * theme.scale, look.text_color);
        const TextStyle style{look.text_color, theme.font_size.small, FontKind::kSemiBold,
                              Align::kRight};
        canvas.Text(right, view.Say(status.short_label), style);
        const float label_width = canvas.MeasureText(view.Say(status.short_label), style).x;
        DrawEllipsized(canvas, left + Vec2{theme.spacing.medium, 0},
                       view.Say(raft::NamesOf(property)), {theme.text, theme.font_size.small},
                       right.x - left.x - label_width - theme.spacing.large);
    }
    column.cursor.y += cell_size.y * static_cast<float>(rows) + theme.spacing.medium;
}

void DrawEvidenceVerdict(TextColumn& column, Property property) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const PropertyStatus status = PropertyStatusOf(view, property);
    column.AddParagraph(status.sentence, FontKind::kSemiBold, theme.font_size.body,
                        LookOf(theme, status.tone).text_color);
    // A violation cites its read itself.
    if (property != Property::kLinearizability ||
        std::ranges::count(view.cluster.violations(), property, &raft::Violation::property) > 0)
        return;
    const Event* const stale_read_event =
        view.app_state.find_event(view.cluster.simulation().clients.last_stale_read_event());
    if (stale_read_event == nullptr) return;
    column.AddParagraph(
        TimeText(stale_read_event->at) + "  " + view.translator.Describe(*stale_read_event).text,
        FontKind::kRegular, theme.font_size.small, theme.text);
    DrawEventLinks(column, "stale", stale_read_event->id);
}

// Lists the injected bugs. If there is only one, offers a button that removes it.
void DrawBugs(TextColumn& column, bool violated) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const std::vector<raft::Bug> bugs = view.cluster.options().node.bugs.List();
    if (bugs.empty()) {
        if (violated) {
            column.AddMutedParagraph(
                view.Say(_("No bug is injected now. Possible causes are an earlier bug, an edited "
                           "or wiped disk, excessive clock drift, an unsafe option, or an error in "
                           "Raftarium itself.")));
        }
        return;
    }
    const bool is_single_bug = bugs.size() == 1;
    column.AddParagraph(view.translator.Say(is_single_bug ? _("Bug {name} is injected.")
                                                          : _("Injected bugs: {names}."),
                                            {{is_single_bug ? "name" : "names",
                                              raft::sim::BugNames(view.cluster.options(), ", ")}}),
                        FontKind::kSemiBold, theme.font_size.small, theme.text);
    if (!is_single_bug) return;
    if (const raft::LocalizedText sightings_text = raft::sim::DescribeSightings(bugs[0]);
        !sightings_text.empty())
        column.AddMutedParagraph(view.translator.Say(sightings_text));
    const Rect button{column.cursor, column.cursor + Vec2{170, 32} * theme.scale};
    if (TextButton(view, "###fix", view.Say(_("Fix the bug")), button)) {
        view.Do(raft::sim::SetBug{bugs[0], false});
    }
    column.cursor.y += button.height() + theme.spacing.small;
}

void DrawEvidenceContent(TextColumn& column, Property property) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const PropertyStatement& statement = PropertyStatementOf(property);
    DrawPropertyList(column, property);
    column.AddParagraph(view.Say(raft::NamesOf(property)), FontKind::kSemiBold,
                        theme.font_size.large, theme.text);
    column.AddParagraph(view.translator.Say(statement.text), FontKind::kRegular,
                        theme.font_size.body, theme.text);
    const raft::sim::RuleSource source{property <= Property::kStateMachineSafety ? 3 : 0,
                                       statement.paper_sections};
    column.AddMutedParagraph(view.translator.Say(
        _("Raft paper, {section}"), {{"section", Cite(source, view.translator.language())}}));
    if (property == Property::kLinearizability) {
        column.AddMutedParagraph(view.Say(
            _("A local, snapshot or validated read may be stale, and a command outside a session "
              "may take effect twice. Neither counts as a violation.")));
    }
    column.cursor.y += theme.spacing.small;
    DrawEvidenceVerdict(column, property);
    const bool violated = DrawViolations(column, property) > 0;
    const bool is_log_property =
        property >= Property::kLeaderAppendOnly && property <= Property::kStateMachineSafety;
    if (violated && is_log_property && view.cluster.Knows(Knowledge::kLogs)) DrawLogsInText(column);
    if (view.cluster.Knows(Knowledge::kInternals)) DrawBugs(column, violated);
}

}  // namespace

void DrawEvidence(const View& view, Vec2 screen) {
    const Theme& theme = view.theme;
    float& height = view.ViewState<EvidenceState>().content_height;
    // The top is fixed, so that the list does not move when another property is chosen. The height
    // is that of the content in the previous frame.
    const Rect body = BeginTitledDialog(
        view, "###evidence-sheet", view.Say(_("Safety properties")),
        {kEvidenceDialogWidth * theme.scale, height > 0 ? height * theme.scale : screen.y},
        {.alignment = {0.5F, 0}, .area = Rect{{0, screen.y * 0.06F}, screen}});
    BeginPanel("###evidence-body", body, theme.button_fill, true);
    TextColumn column{view, FromImgui(ImGui::GetCursorScreenPos()),
                      body.width() - theme.spacing.medium, theme.spacing.tight};
    const float content_top = column.cursor.y;
    DrawEvidenceContent(column, view.ui.evidence_property);
    const float content_height = column.cursor.y - content_top;
    ImGui::SetCursorScreenPos({body.min.x, content_top});
    ImGui::Dummy({1, std::max(content_height, 1.0F)});
    EndPanel();
    height = (content_height + theme.spacing.small) / theme.scale;
    EndDialog();
}

}  // namespace render::views
