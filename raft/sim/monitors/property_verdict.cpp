// Collects the violations and the limits of all checkers.

#include "raft/sim/monitors/property_verdict.h"
#include "raft/sim/monitors/decision_checks.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

namespace raft::sim {

// Why no check of `property` applies to this kind of run; empty if one does.
static LocalizedText WhyInapplicable(const Cluster& cluster, Property property) {
    if (cluster.is_draw_only()) return _("this state is only a drawing");
    const auto& trace = cluster.imported_trace();
    if (!trace) return {};
    if (!trace->checks_safety) return _("the trace has its own verdict");
    // A trace has neither clients nor configurations, and may have no entries.
    const bool is_shown = trace->has_logs
                              ? property <= Property::kStateMachineSafety
                              : property == Property::kElectionSafety && cluster.highest_term() > 0;
    if (!is_shown) return _("the trace lacks the data for this property");
    return {};
}

static LocalizedText WhyIncomplete(const Cluster& cluster, Property property) {
    const Simulation& sim = cluster.simulation();
    if (sim.imported_trace && sim.imported_trace->is_incomplete)
        return _("a part of the trace is missing or was ignored");
    if (property != Property::kLinearizability) return sim.safety_monitor.WhyUnchecked(property);
    if (!sim.clients.checks_linearizability())
        return _("replies are not checked after an InstallSnapshot message was injected");
    return sim.clients.linearizability_monitor().why_unchecked();
}

std::size_t PropertyCountOf(const Cluster& cluster) {
    const bool has_wrong_decision =
        std::ranges::count(cluster.violations(), Property::kRuleConformance, &Violation::property) >
        0;
    const Simulation& sim = cluster.simulation();
    const bool has_ended = !sim.safety_monitor.WhyUnchecked(Property::kRuleConformance).empty();
    return has_wrong_decision || has_ended || !sim.decision_records.empty() ? kAllPropertyCount
                                                                            : kPropertyCount;
}

PropertyVerdict VerdictOf(const Cluster& cluster, Property property) {
    using enum PropertyVerdict::Kind;
    for (const Violation& violation : cluster.violations()) {
        if (violation.property == property) return {property, kViolated, violation.detail};
    }
    const std::string_view option = cluster.simulation().clients.nonlinearizable_option();
    if (property == Property::kLinearizability && !option.empty()) {
        return {property, kNotLinearizable,
                FormatText(_("not linearizable, as {option} permits"), {{"option", option}})};
    }
    LocalizedText reason = WhyInapplicable(cluster, property);
    if (reason.empty()) reason = WhyIncomplete(cluster, property);
    if (reason.empty() && property == Property::kLinearizability)
        reason = cluster.simulation().clients.why_strict_unchecked();
    const PropertyVerdict::Kind kind = reason.empty() ? kHolds : kNotChecked;
    return {property, kind, std::move(reason)};
}

std::vector<LocalizedText> IncompleteChecks(const Cluster& cluster) {
    std::vector<LocalizedText> sentences;
    for (std::size_t i = 0; i < PropertyCountOf(cluster); ++i) {
        const auto property = static_cast<Property>(i);
        const LocalizedText why = WhyIncomplete(cluster, property);
        if (why.empty() || !WhyInapplicable(cluster, property).empty() ||
            VerdictOf(cluster, property).kind == PropertyVerdict::Kind::kViolated)
            continue;
        sentences.push_back(FormatText(_("{property} was not checked completely: {why}."),
                                       {{"property", NamesOf(property)}, {"why", why}}));
    }
    return sentences;
}

void ScriptVerdicts::Add(const Cluster& cluster) {
    const std::size_t count = PropertyCountOf(cluster);
    verdicts_.resize(std::max(verdicts_.size(), count));
    for (std::size_t i = 0; i < count; ++i) {
        PropertyVerdict verdict = VerdictOf(cluster, static_cast<Property>(i));
        if (verdict.kind >= verdicts_.at(i).kind) verdicts_.at(i) = std::move(verdict);
    }
    has_unlisted_violations_ |=
        cluster.simulation().safety_monitor.violation_count() > cluster.violations().size();
}

std::vector<LocalizedText> ScriptVerdicts::Sentences(Language language, bool stopped_early) const {
    // The properties with the same verdict and reason share a sentence.
    std::map<std::pair<PropertyVerdict::Kind, std::string>, std::string> groups;
    for (const auto& [property, kind, detail] : verdicts_) {
        const bool has_reason = kind != PropertyVerdict::Kind::kViolated;
        std::string& names = groups[{kind, has_reason ? detail.In(language) : ""}];
        names.append(names.empty() ? "" : ", ").append(NamesOf(property).In(language));
    }
    if (groups.size() == 1 && groups.begin()->first.first == PropertyVerdict::Kind::kHolds) {
        return {stopped_early ? _("No violation so far, but the script stopped early.")
                              : _("All safety properties hold in this run.")};
    }
    constexpr MsgId kPatterns[] = {_("Hold in this run: {names}."),
                                   _("Not checked, because {why}: {names}."),
                                   _("The run is {why}."), _("Violated: {names}.")};
    std::vector<LocalizedText> sentences;
    if (stopped_early)
        sentences.emplace_back(
            _("The script stopped early, so these verdicts cover only a part of it."));
    for (const auto& [verdict, names] : groups) {
        sentences.push_back(
            FormatText(kPatterns[static_cast<std::size_t>(verdict.first)],
                       {{"names", LocalizedText(names)}, {"why", LocalizedText(verdict.second)}}));
    }
    if (has_unlisted_violations_) {
        sentences.push_back(
            FormatText(_("After {n} violations, only the first of each property was listed."),
                       {{"n", SafetyMonitor::kViolationsMax}}));
    }
    return sentences;
}

}  // namespace raft::sim
