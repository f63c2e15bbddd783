// The dialog of the safety badge: the state of every property, and the evidence for one of them.
#include <algorithm>
#include <string>
#include <vector>

#include "raft/explain/rules/rules.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/monitors/property_verdict.h"
#include "raft/sim/script/bug_table.h"
#include "render/dialogs/dialogs.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/picture.h"
#include "render/state/form.h"

namespace render::views {

namespace {

using raft::Property;
using raft::sim::Cluster;
using raft::sim::Event;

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

// Adds `text` after the time of `event`, and the links that lead to the event.
void AddEvent(Form& form, const Event& event, const std::string& text, ParagraphStyle style = {}) {
    const View& view = form.view;
    style.is_small = true;
    form.Paragraph(TimeText(event.at) + "  " + text, style);
    if (form.Button(_("Go to event"),
                    {.is_link = true, .tooltip = _("Go to the time of this event")})) {
        view.PostIntent(GoToEvent{event.id});
        view.ui.Close(Dialog::kEvidence);
    }
    if (form.Button(_("Why?"), {.is_link = true})) {
        view.PostIntent(AskWhy{event.id});
        view.ui.Close(Dialog::kEvidence);
    }
}

void AddViolation(Form& form, const raft::Violation& violation) {
    const View& view = form.view;
    const ParagraphStyle style{.ink = Ink::kBad, .is_strong = true, .is_small = true};
    if (const Event* const event = EventOf(view.app_state.recent_events, violation)) {
        AddEvent(form, *event, view.translator.Say(violation.detail), style);
    } else {
        form.Paragraph(view.translator.Say(violation.detail), style);
    }
    const Event* conflicting_event = violation.conflicting_event == 0
                                         ? nullptr
                                         : view.app_state.find_event(violation.conflicting_event);
    if (conflicting_event == nullptr) return;
    form.Note(_("Conflicts with:"));
    AddEvent(form, *conflicting_event, view.translator.Describe(*conflicting_event).text);
}

// Adds the first few violations of `property` and returns their total number.
std::size_t AddViolations(Form& form, Property property) {
    constexpr std::size_t kListedMax = 4;
    std::size_t count = 0;
    for (const raft::Violation& violation : form.view.cluster.violations()) {
        if (violation.property != property) continue;
        if (count < kListedMax) AddViolation(form, violation);
        count += 1;
    }
    if (count > kListedMax) {
        form.Note("+ " + std::to_string(count - kListedMax) + " " +
                  form.view.Say(_("more of the same kind")));
    }
    return count;
}

// ---- Verdict and rules ----

Ink InkOf(Tone tone) {
    return tone == Tone::kBad ? Ink::kBad : tone == Tone::kGood ? Ink::kGood : Ink::kMuted;
}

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
    return {Tone::kGood, _("Holds"), view.Say(_("Holds. Checked after every event."))};
}

// Lists every property with its state, in two columns. A click on one shows its evidence.
void AddPropertyList(Form& form, Property selected_property) {
    const View& view = form.view;
    form.Split({0, 0});
    for (std::size_t i = 0; i < raft::sim::PropertyCountOf(view.cluster); ++i) {
        if (i == (raft::kPropertyCount + 1) / 2) form.NextPart();
        const auto property = static_cast<Property>(i);
        const PropertyStatus status = PropertyStatusOf(view, property);
        if (form.Row({.title = raft::NamesOf(property),
                      .tag = status.short_label,
                      .icon = LookOf(view.theme, status.tone).icon,
                      .ink = InkOf(status.tone),
                      .is_current = property == selected_property,
                      .is_compact = true}))
            view.ui.DialogState<Evidence>().property = property;
    }
    form.EndSplit();
}

void AddEvidenceVerdict(Form& form, Property property) {
    const View& view = form.view;
    const PropertyStatus status = PropertyStatusOf(view, property);
    form.Paragraph(status.sentence,
                   {.ink = InkOf(status.tone), .is_strong = true, .is_announced = true});
    // A violation cites its read itself.
    if (property != Property::kLinearizability ||
        std::ranges::count(view.cluster.violations(), property, &raft::Violation::property) > 0)
        return;
    const Event* const stale_read_event =
        view.app_state.find_event(view.cluster.simulation().clients.last_stale_read_event());
    if (stale_read_event == nullptr) return;
    AddEvent(form, *stale_read_event, view.translator.Describe(*stale_read_event).text);
}

// Lists the injected bugs. If there is only one, offers a button that removes it.
void AddInjectedBugs(Form& form, bool violated) {
    const View& view = form.view;
    const std::vector<raft::Bug> bugs = view.cluster.options().node.bugs.List();
    if (bugs.empty()) {
        if (violated) {
            form.Note(
                _("No bug is injected now. Possible causes are an earlier bug, an edited "
                  "or wiped disk, excessive clock drift, an unsafe option, or an error in "
                  "Raftarium itself."));
        }
        return;
    }
    const bool is_single_bug = bugs.size() == 1;
    form.Paragraph(view.translator.Say(
                       is_single_bug ? _("Bug {name} is injected.") : _("Injected bugs: {names}."),
                       {{is_single_bug ? "name" : "names",
                         raft::sim::BugNames(view.cluster.options(), ", ")}}),
                   {.is_strong = true, .is_small = true});
    if (!is_single_bug) return;
    form.Note(view.translator.Say(raft::sim::DescribeSightings(bugs[0])));
    if (form.Button(_("Fix the bug"))) view.Do(raft::sim::SetBug{bugs[0], false});
}

void DescribeEvidence(Form& form) {
    const View& view = form.view;
    // The selection may stem from a run that checked more.
    Property& selected = view.ui.DialogState<Evidence>().property;
    if (static_cast<std::size_t>(selected) >= raft::sim::PropertyCountOf(view.cluster))
        selected = Property::kElectionSafety;
    const Property property = selected;
    const PropertyStatement& statement = PropertyStatementOf(property);
    AddPropertyList(form, property);
    form.Heading(raft::NamesOf(property));
    form.Paragraph(view.translator.Say(statement.text));
    const raft::explain::RuleSource source{property <= Property::kStateMachineSafety ? 3 : 0,
                                           statement.paper_sections};
    form.Note(view.translator.Say(_("Raft paper, {section}"),
                                  {{"section", Cite(source, view.translator.language())}}));
    if (property == Property::kLinearizability) {
        form.Note(
            _("A local, snapshot or validated read may be stale, and a command outside a session "
              "may take effect twice. Neither counts as a violation."));
    }
    AddEvidenceVerdict(form, property);
    const bool violated = AddViolations(form, property) > 0;
    const bool is_log_property =
        property >= Property::kLeaderAppendOnly && property <= Property::kStateMachineSafety;
    if (violated && is_log_property && view.cluster.Knows(Knowledge::kLogs))
        AddLogsPicture(form, view);
    if (view.cluster.Knows(Knowledge::kInternals)) AddInjectedBugs(form, violated);
}

}  // namespace

void DrawEvidence(const View& view, Vec2 screen) {
    // The top is fixed, so that the list does not move when another property is chosen.
    const DialogStyle style{.alignment = {0.5F, 0}, .area = Rect{{0, screen.y * 0.06F}, screen}};
    ShowDialog(
        view,
        {.id = "###evidence-sheet", .title = _("Safety properties"), .width = 620, .style = style},
        DescribeEvidence);
}

}  // namespace render::views
