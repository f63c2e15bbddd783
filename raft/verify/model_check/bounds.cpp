// The table of bounds, and a small model for each injectable bug.
#include "raft/verify/model_check/bounds.h"

#include <algorithm>

#include "raft/sim/script/bug_table.h"
#include "raft/verify/model_check/fingerprint.h"

namespace raft::verify {

std::span<const BoundSpec> BoundSpecs() {
    static constexpr BoundSpec kRows[] = {
        {"terms", &Bounds::terms, _("new terms"), 7},
        {"timeouts", &Bounds::timeouts, _("election timeouts"), 7},
        {"commands", &Bounds::commands, _("client commands"), 7},
        {"crashes", &Bounds::crashes, _("crashes"), 7},
        {"duplicates", &Bounds::duplicates, _("duplicated messages"), 7},
        {"heartbeats", &Bounds::heartbeats, _("heartbeat rounds"), 7},
        {"reads", &Bounds::reads, _("client reads"), 7},
        {"retries", &Bounds::retries, _("client retries"), 7},
        {"changes", &Bounds::changes, _("membership changes"), 7},
        {"snapshots", &Bounds::snapshots, _("new snapshots"), 7},
        {"transfers", &Bounds::transfers, _("new leadership transfers"), 3},
        {"waits", &Bounds::waits, _("clock jumps"), 7},
        {"in-flight", &Bounds::in_flight, _("messages in flight"), 3},
        {"steps", &Bounds::steps, _("steps per run"), 200},
    };
    return kRows;
}

std::string BoundsText(const Bounds& bounds, Language language) {
    const auto add = [&](std::string& list, const std::string& more) {
        list = list.empty() ? more
                            : FormatText(_("{list}, {more}"), {{"list", LocalizedText(list)},
                                                               {"more", LocalizedText(more)}})
                                  .In(language);
    };
    std::string limited;
    std::string excluded;
    for (const BoundSpec& row : BoundSpecs()) {
        const std::uint32_t limit = bounds.*row.bound;
        const std::string name = row.counts.In(language);
        if (limit == 0 && row.bound != &Bounds::terms) {
            add(excluded, name);
        } else if (limit != kNoBound) {
            add(limited, name + " ≤ " + std::to_string(limit));
        }
    }
    if (bounds.crashes > 0)
        add(excluded, _("crashes that lose a write of an earlier step").In(language));
    return FormatText(_("{some}; no {none}"),
                      {{"some", LocalizedText(limited)}, {"none", LocalizedText(excluded)}})
        .In(language);
}

static SearchCase CaseOfBug(Bug bug) {
    const DataValue& search = sim::SpecOf(bug).search;
    search.CheckKeys({"servers", "settings", "bounds", "shortest"});
    SearchCase model;
    if (const DataValue* const servers = search.Find("servers"))
        model.servers = static_cast<std::uint32_t>(servers->Integer());
    if (const DataValue* const settings = search.Find("settings")) {
        for (const DataValue& setting : settings->Items())
            model.settings.push_back(setting.String());
    }
    for (const DataValue& limit : search.At("bounds").Items()) {
        const auto row = std::ranges::find(BoundSpecs(), limit.key(), &BoundSpec::name);
        if (row == BoundSpecs().end()) limit.Fail("unknown bound");
        model.bounds.*row->bound = static_cast<std::uint32_t>(limit.Integer());
    }
    return model;
}

SearchCase CaseFor(const BugSet& bugs) {
    if (bugs.empty()) return {.bounds = {.commands = 1, .crashes = 1}};
    return CaseOfBug(bugs.List().front());
}

Bounds DefaultBoundsFor(const NodeOptions& options) {
    Bounds bounds = options.bugs.empty() ? Bounds{} : CaseFor(options.bugs).bounds;
    bounds.terms = 2;
    bounds.timeouts = 2;
    bounds.heartbeats = 1;
    if (!options.noop) bounds.commands = 1;  // Else no new leader would write anything.
    bounds.waits = DependsOnClocks(options) ? 1 : 0;
    bounds.in_flight = bounds.steps = kNoBound;
    return bounds;
}

std::vector<std::string> SetUpLines(const SearchCase& search_case, const BugSet& bugs) {
    std::vector<std::string> lines{"cluster " + std::to_string(search_case.servers)};
    for (const Bug bug : bugs.List()) lines.push_back(std::string("break ") + sim::BugName(bug));
    for (const std::string& setting : search_case.settings) lines.push_back("set " + setting);
    return lines;
}

}  // namespace raft::verify
