// The dialog of the safety badge: the state of every property, and the evidence for one of them.
#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "raft/sim/events/rules.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/script.h"
#include "render/views/cluster_display.h"
#include "render/views/log_row.h"
#include "render/views/shapes.h"
#include "render/views/views.h"

namespace render::views {

namespace {

using raft::Index;
using raft::Property;
using raft::sim::Cluster;
using raft::sim::Event;

constexpr float kEvidenceWide = 620;
constexpr float kEvidenceNarrow = 540;  // Content below this width has fewer columns.
constexpr float kEvidenceName = 78;
constexpr float kEvidenceCell = 26;
constexpr Index kEvidenceColumns = 8;

struct EvidenceState {
    float height = 0;  // Content height in unscaled pixels; 0 until first drawn.
};

// ---- Violations ----

// Returns the event that reported `violation`, or null if the story no longer has it.
const Event* EventOf(const Story& story, const raft::Violation& violation) {
    const auto found = std::find_if(
        story.major_events().begin(), story.major_events().end(), [&](const Event& event) {
            const auto* violation_event = std::get_if<raft::sim::ViolationEvent>(&event.body);
            return violation_event != nullptr &&
                   violation_event->name == raft::NameOf(violation.property) &&
                   violation_event->detail == violation.detail;
        });
    return found == story.major_events().end() ? nullptr : &*found;
}

// Draws the "go there" and "why?" links for an event on their own line.
void DrawEventLinks(TextColumn& column, const std::string& id, raft::sim::EventId event) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const TextStyle style{theme.accent, theme.type.small, FontKind::kSemiBold};
    const Vec2 at = column.at + Vec2{0, theme.type.small * 0.7F};
    ImGui::PushID(id.c_str());
    const LinkResult go_to = TextLink(view, "###go-there", view.Say(_("Go to event")), at, style);
    if (go_to.clicked) view.PostIntent(GoToEvent{event});
    TooltipForLastItem(view, view.Say(_("Go to the time of this event")));
    const Vec2 next = at + Vec2{go_to.width + theme.space.large, 0};
    if (TextLink(view, "###why", view.Say(_("Why?")), next, style).clicked) {
        view.PostIntent(AskWhy{event});
        view.ui.evidence_of.clear();
    }
    ImGui::PopID();
    column.at.y += theme.type.small * 1.4F + theme.space.tight;
}

void DrawViolation(TextColumn& column, const raft::Violation& violation, std::size_t number) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const Event* event = EventOf(view.app_state.story, violation);
    column.Say((event == nullptr ? "" : TimeText(event->at) + "  ") +
                   view.translator.Say(violation.detail),
               FontKind::kSemiBold, theme.type.small, theme.alarm);
    if (event != nullptr) DrawEventLinks(column, "case" + std::to_string(number), event->id);
    const Event* other = violation.conflicting_event == 0
                             ? nullptr
                             : view.app_state.find(violation.conflicting_event);
    if (other == nullptr) return;
    column.SaySoftly(view.Say(_("Conflicts with:")));
    column.Say(TimeText(other->at) + "  " + view.translator.Describe(*other).text,
               FontKind::kRegular, theme.type.small, theme.ink);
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
        column.SaySoftly("+ " + std::to_string(count - kDrawnMax) + " " +
                         column.view.Say(_("more of the same kind")));
    }
    return count;
}

// ---- The logs side by side ----

// Returns the first index at which two servers have different entries, or 0 if there is none.
Index FirstDifference(const Cluster& cluster) {
    Index first = 1;
    Index last = 0;
    for (const auto& server : cluster.servers()) {
        first = std::max(first, server.node().log().first_index());
        last = std::max(last, server.node().log().last_index());
    }
    for (Index index = first; index <= last; ++index) {
        const raft::Entry* seen = nullptr;
        for (const auto& server : cluster.servers()) {
            const raft::Log& log = server.node().log();
            if (index > log.last_index()) continue;
            const raft::Entry& entry = log.At(index);
            const bool same = seen == nullptr ||
                              (seen->term == entry.term && raft::sim::PrintEntryContent(*seen) ==
                                                               raft::sim::PrintEntryContent(entry));
            if (!same) return index;
            seen = &entry;
        }
    }
    return 0;
}

void DrawClashingLogs(TextColumn& column) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const Index differs = FirstDifference(view.cluster);
    Index middle = differs;
    if (middle == 0) {
        for (const auto& server : view.cluster.servers()) {
            middle = std::max(middle, server.node().log().last_index());
        }
    }
    // An entry must be wide enough for its command, which may be all that differs.
    const bool narrow = column.width < kEvidenceNarrow * theme.scale;
    const Index columns = narrow ? kEvidenceColumns / 2 : kEvidenceColumns;
    const Index first = middle > columns / 2 ? middle - columns / 2 : 1;
    ImguiCanvas canvas = WindowCanvas(view);
    const float name = kEvidenceName * theme.scale;
    LogRowLayout log;
    log.first = first;
    log.columns = columns;
    log.pitch = (column.width - name) / static_cast<float>(columns);
    log.height = kEvidenceCell * theme.scale;
    log.text = theme.type.tiny;
    log.row = log.height + theme.space.small;
    column.at.y += theme.space.tight;
    const float top = column.at.y;
    log.corner = {column.at.x + name, top + theme.type.small * 1.5F};
    for (Index i = first; i < first + columns; ++i) {
        canvas.Text({ColumnLeftX(log, i) + log.pitch / 2, top + theme.type.small / 2},
                    std::to_string(i),
                    {theme.ink_soft, theme.type.small, FontKind::kSemiBold, Align::kCenter});
    }
    for (const auto& server : view.cluster.servers()) {
        DrawEllipsized(canvas, {column.at.x, log.corner.y + log.height / 2},
                       view.translator.Server(server.id()),
                       {theme.ink, theme.type.small, FontKind::kSemiBold},
                       name - theme.space.small);
        DrawLog(view, canvas, server.node(), log);
        log.corner.y += log.row;
    }
    column.at.y = log.corner.y;
    if (differs >= first && differs < first + columns) {
        const float x = ColumnLeftX(log, differs);
        canvas.StrokeRect({{x - theme.scale, top}, {x + log.pitch + theme.scale, column.at.y}},
                          theme.radius, {theme.alarm, theme.line * 1.4F});
    }
    column.at.y += theme.space.small;
}

// ---- Verdict and rules ----

// The state of one property in the current run.
struct PropertyStatus {
    Tone tone = Tone::kPlain;
    MsgId brief{};
    std::string sentence{};
};

PropertyStatus PropertyStatusOf(const View& view, Property property) {
    const Cluster& cluster = view.cluster;
    const auto count =
        std::ranges::count(cluster.violations(), property, &raft::Violation::property);
    if (count > 0) {
        return {Tone::kBad, _("Violated"),
                view.translator.Say(count == 1 ? _("Violated once.") : _("Violated {n} times."),
                                    {{"n", std::to_string(count)}})};
    }
    if (property == Property::kLinearizability &&
        cluster.simulation().clients.last_stale_read() != 0)
        return {Tone::kBad, _("Stale read"), view.Say(_("A read returned a stale value."))};
    if (!IsChecked(cluster, property)) {
        return {Tone::kPlain, _("Not checked"),
                view.Say(_("A violation of this property would not be recorded in this run."))};
    }
    if (cluster.recorded() && cluster.recorded()->incomplete) {
        return {
            Tone::kPlain, _("Partly checked"),
            view.Say(_("No violation was found, but a part of the trace could not be checked."))};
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
void DrawPropertyList(TextColumn& column, Property chosen) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const std::size_t columns = column.width >= kEvidenceNarrow * theme.scale ? 2 : 1;
    const std::size_t rows = (raft::kProperties + columns - 1) / columns;
    const Vec2 cell{column.width / static_cast<float>(columns), 30 * theme.scale};
    for (std::size_t i = 0; i < raft::kProperties; ++i) {
        const auto property = static_cast<Property>(i);
        const std::size_t across = i / rows;
        const Vec2 corner = column.at + Vec2{cell.x * static_cast<float>(across),
                                             cell.y * static_cast<float>(i % rows)};
        const Rect box = Rect{corner, corner + cell}.Inset(theme.space.hair);
        const std::string name = raft::NameOf(property);
        if (InvisibleButtonAt(("###" + name).c_str(), box)) view.ui.evidence_of = name;
        const PropertyStatus status = PropertyStatusOf(view, property);
        const StatusLook look = LookOf(theme, status.tone);
        canvas.FillRect(box, theme.radius, ImGui::IsItemHovered() ? theme.hovered : look.fill);
        if (property == chosen) canvas.StrokeRect(box, theme.radius, {theme.accent, theme.line});
        const Vec2 left{box.min.x + theme.space.medium, box.center().y};
        const Vec2 right{box.max.x - theme.space.small, left.y};
        DrawIcon(canvas, look.icon, left, 12 * theme.scale, look.ink);
        const TextStyle style{look.ink, theme.type.small, FontKind::kSemiBold, Align::kRight};
        canvas.Text(right, view.Say(status.brief), style);
        const float taken = canvas.MeasureText(view.Say(status.brief), style).x;
        DrawEllipsized(canvas, left + Vec2{theme.space.medium, 0},
                       view.Say(raft::NamesOf(property)), {theme.ink, theme.type.small},
                       right.x - left.x - taken - theme.space.large);
    }
    column.at.y += cell.y * static_cast<float>(rows) + theme.space.medium;
}

void DrawEvidenceVerdict(TextColumn& column, Property property) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const PropertyStatus status = PropertyStatusOf(view, property);
    column.Say(status.sentence, FontKind::kSemiBold, theme.type.body,
               LookOf(theme, status.tone).ink);
    // A violation cites its read itself.
    if (property != Property::kLinearizability ||
        std::ranges::count(view.cluster.violations(), property, &raft::Violation::property) > 0)
        return;
    const Event* const stale =
        view.app_state.find(view.cluster.simulation().clients.last_stale_read());
    if (stale == nullptr) return;
    column.Say(TimeText(stale->at) + "  " + view.translator.Describe(*stale).text,
               FontKind::kRegular, theme.type.small, theme.ink);
    DrawEventLinks(column, "stale", stale->id);
}

// Lists the injected bugs. If there is only one, offers a button that removes it.
void DrawBugs(TextColumn& column, bool violated) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const std::vector<raft::Bug> bugs = view.cluster.options().node.bugs.List();
    if (bugs.empty()) {
        if (violated && view.cluster.options().hidden_bug == 0) {
            column.SaySoftly(
                view.Say(_("No bug is injected now. Possible causes are an earlier bug, an edited "
                           "or wiped disk, excessive clock drift, an unsafe option, or an error in "
                           "Raftarium itself.")));
        }
        return;
    }
    const bool one = bugs.size() == 1;
    column.Say(view.translator.Say(
                   one ? _("Bug {name} is injected.") : _("Injected bugs: {names}."),
                   {{one ? "name" : "names", raft::sim::BugNames(view.cluster.options(), ", ")}}),
               FontKind::kSemiBold, theme.type.small, theme.ink);
    if (!one) return;
    if (const raft::LocalizedText seen = raft::sim::DescribeSightings(bugs[0]); !seen.empty())
        column.SaySoftly(view.translator.Say(seen));
    const Rect button{column.at, column.at + Vec2{170, 32} * theme.scale};
    if (TextButton(view, "###fix", view.Say(_("Fix the bug")), button)) {
        view.Do(raft::sim::SetBug{bugs[0], false});
    }
    column.at.y += button.height() + theme.space.small;
}

void DrawEvidenceContent(TextColumn& column, Property property) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const PropertyStatement& statement = PropertyStatementOf(property);
    DrawPropertyList(column, property);
    column.Say(view.Say(raft::NamesOf(property)), FontKind::kSemiBold, theme.type.large, theme.ink);
    column.Say(view.translator.Say(statement.text), FontKind::kRegular, theme.type.body, theme.ink);
    const raft::sim::RuleSource source{property <= Property::kStateMachineSafety ? 3 : 0,
                                       statement.source};
    column.SaySoftly(view.translator.Say(_("Raft paper, {section}"),
                                         {{"section", Cite(source, view.translator.language())}}));
    if (property == Property::kLinearizability) {
        column.SaySoftly(
            view.Say(_("The check covers commands and linearizable reads. It excludes local, "
                       "snapshot and validated reads, which may return stale values.")));
        if (view.cluster.load().generation != 0)
            column.SaySoftly(view.Say(_("It also excludes the keys that \"load\" writes.")));
    }
    column.at.y += theme.space.small;
    DrawEvidenceVerdict(column, property);
    const bool violated = DrawViolations(column, property) > 0;
    const auto& recorded = view.cluster.recorded();
    const bool about_logs =
        property >= Property::kLeaderAppendOnly && property <= Property::kStateMachineSafety;
    if (violated && about_logs && (!recorded || recorded->logs)) DrawClashingLogs(column);
    if (!recorded) DrawBugs(column, violated);
}

}  // namespace

PropertyStatement PropertyStatementOf(Property property) {
    switch (property) {
        case Property::kElectionSafety:
            return {_("No term has more than one elected leader."), "§5.2"};
        case Property::kLeaderAppendOnly:
            return {_("A leader only adds entries to its log; it never removes or replaces any."),
                    "§5.3"};
        case Property::kLogMatching:
            return {_("If two logs have an entry with the same index and term, they are identical "
                      "up to that entry."),
                    "§5.3"};
        case Property::kLeaderCompleteness:
            return {_("An entry that is committed in one term is in the log of every leader of a "
                      "later term."),
                    "§5.4"};
        case Property::kStateMachineSafety:
            return {_("No two servers apply different entries at the same index."), "§5.4.3"};
        case Property::kLinearizability:
            return {_("To its clients, the cluster behaves like a single machine: each operation "
                      "takes effect once, at some point between its request and its response."),
                    "§8"};
        case Property::kConfigurationInvariant:
            return {_("A server uses the latest configuration in its log (or, with "
                      "config-when-applied, the latest applied one), and a snapshot has the "
                      "configuration that is committed as of its last entry."),
                    "§6, §7"};
    }
    RAFT_CHECK(false);
}

bool IsChecked(const Cluster& cluster, Property property) {
    constexpr std::size_t kViolationsKept = 100;  // See `SafetyMonitor::violations`.
    if (cluster.violations().size() >= kViolationsKept) return false;
    const auto& recorded = cluster.recorded();
    if (!recorded) {
        return property != Property::kLinearizability ||
               cluster.simulation().clients.checks_linearizability();
    }
    if (!recorded->checked || (!recorded->logs && cluster.highest_term() == 0)) return false;
    // A trace has neither clients nor configurations, and may have no entries.
    return property == Property::kElectionSafety ||
           (recorded->logs && property <= Property::kStateMachineSafety);
}

StatusLook LookOf(const Theme& theme, Tone tone) {
    if (tone == Tone::kGood) return {Icon::kCheck, theme.good, theme.good_soft};
    if (tone == Tone::kPlain) return {Icon::kQuestion, theme.ink_soft, theme.track};
    return {Icon::kWarning, theme.alarm, theme.alarm_soft};
}

void DrawEvidence(const View& view, Vec2 screen) {
    const Theme& theme = view.theme;
    std::string& open = view.ui.evidence_of;
    std::size_t number = 0;
    while (number < raft::kProperties && open != raft::NameOf(static_cast<Property>(number))) {
        number += 1;
    }
    if (number == raft::kProperties) return;
    const auto property = static_cast<Property>(number);
    float& height = view.ViewState<EvidenceState>().height;
    const float width = std::min(kEvidenceWide * theme.scale, screen.x - 2 * theme.space.small);
    // The top is fixed, so that the list does not move when another property is chosen.
    const Vec2 anchor{screen.x / 2, std::min(56 * theme.scale, screen.y * 0.08F)};
    // Size the dialog by the content's height in the previous frame.
    const float maximum = screen.y - anchor.y - theme.space.medium;
    const float dialog_height = std::min(height > 0 ? height * theme.scale : maximum, maximum);
    if (!BeginDialog(view, "###evidence-sheet", anchor, {0.5F, 0}, {width, dialog_height})) {
        open.clear();
    }
    const Vec2 top = DrawDialogTitle(view, view.Say(_("Safety properties")));
    const Vec2 corner = FromImgui(ImGui::GetWindowPos());
    const Rect body{top,
                    corner + Vec2{width - theme.space.small, dialog_height - theme.space.small}};
    BeginPanel("###evidence-body", body, theme.raised, true);
    TextColumn column{view, FromImgui(ImGui::GetCursorScreenPos()),
                      width - 2 * theme.space.large - theme.space.medium, theme.space.tight};
    const float start = column.at.y;
    DrawEvidenceContent(column, property);
    const float used = column.at.y - start;
    ImGui::SetCursorScreenPos({top.x, start});
    ImGui::Dummy({1, std::max(used, 1.0F)});
    EndPanel();
    height = (used + (top.y - corner.y) + theme.space.large) / theme.scale;
    if (DialogCloseButton(view)) open.clear();
    EndDialog();
}

}  // namespace render::views
