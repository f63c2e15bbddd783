// The table of bounds, and a small model for each injectable bug.
#include "raft/verify/model_check/bounds.h"

#include <algorithm>

#include "raft/sim/script/bug_table.h"
#include "raft/verify/model_check/fingerprint.h"

namespace raft::verify {

std::span<const BoundSpec> BoundSpecs() {
    static constexpr BoundSpec kSpecs[] = {
        {"terms", &Bounds::max_new_terms, _("new terms"), 7},
        {"timeouts", &Bounds::max_timeouts, _("election timeouts"), 7},
        {"commands", &Bounds::max_commands, _("client commands"), 7},
        {"crashes", &Bounds::max_crashes, _("crashes"), 7},
        {"duplicates", &Bounds::max_duplicates, _("duplicated messages"), 7},
        {"heartbeats", &Bounds::max_heartbeats, _("heartbeat rounds"), 7},
        {"reads", &Bounds::max_reads, _("client reads"), 7},
        {"retries", &Bounds::max_retries, _("client retries"), 7},
        {"changes", &Bounds::max_membership_changes, _("membership changes"), 7},
        {"snapshots", &Bounds::max_snapshots, _("new snapshots"), 7},
        {"transfers", &Bounds::max_transfers, _("new leadership transfers"), 3},
        {"waits", &Bounds::max_clock_jumps, _("clock jumps"), 7},
        {"in-flight", &Bounds::max_messages_in_flight, _("messages in flight"), 3},
        {"steps", &Bounds::max_steps, _("steps per run"), 200},
    };
    return kSpecs;
}

std::string BoundsText(const Bounds& bounds, Language language) {
    const auto add = [&](std::string& list, const std::string& item) {
        list = list.empty() ? item
                            : FormatText(_("{list}, {more}"), {{"list", LocalizedText(list)},
                                                               {"more", LocalizedText(item)}})
                                  .In(language);
    };
    std::string limits_text;
    std::string excluded_text;
    for (const BoundSpec& spec : BoundSpecs()) {
        const std::uint32_t limit = bounds.*spec.field;
        const std::string name = spec.description.In(language);
        if (limit == 0 && spec.field != &Bounds::max_new_terms) {
            add(excluded_text, name);
        } else if (limit != kNoBound) {
            add(limits_text, name + " ≤ " + std::to_string(limit));
        }
    }
    if (bounds.max_crashes > 0)
        add(excluded_text, _("crashes that lose a write of an earlier step").In(language));
    return FormatText(_("{some}; no {none}"), {{"some", LocalizedText(limits_text)},
                                               {"none", LocalizedText(excluded_text)}})
        .In(language);
}

static SearchCase ReadSearchCase(const DataValue& search) {
    search.CheckKeys({"servers", "settings", "bounds", "shortest"});
    SearchCase model;
    if (const DataValue* const servers = search.Find("servers"))
        model.server_count = static_cast<std::uint32_t>(servers->Integer());
    if (const DataValue* const settings = search.Find("settings")) {
        for (const DataValue& setting : settings->Items())
            model.option_settings.push_back(setting.String());
    }
    for (const DataValue& limit : search.At("bounds").Items()) {
        const auto spec = std::ranges::find(BoundSpecs(), limit.key(), &BoundSpec::name);
        if (spec == BoundSpecs().end()) limit.Fail("unknown bound");
        model.bounds.*spec->field = static_cast<std::uint32_t>(limit.Integer());
    }
    return model;
}

SearchCase CaseFor(const BugSet& bugs) {
    for (const Bug bug : bugs.List()) {
        if (const auto& search = sim::SpecOf(bug).model_check_case) return ReadSearchCase(*search);
    }
    return {.server_count = bugs.FixedServerCount().value_or(3),
            .bounds = {.max_commands = 1, .max_crashes = 1}};
}

Bounds DefaultBoundsFor(const NodeOptions& options) {
    Bounds bounds = options.bugs.empty() ? Bounds{} : CaseFor(options.bugs).bounds;
    bounds.max_new_terms = 2;
    bounds.max_timeouts = 2;
    bounds.max_heartbeats = 1;
    if (!options.append_noop) bounds.max_commands = 1;  // Else no new leader would write anything.
    bounds.max_clock_jumps = DependsOnClocks(options) ? 1 : 0;
    bounds.max_messages_in_flight = bounds.max_steps = kNoBound;
    return bounds;
}

std::vector<std::string> SetUpLines(const SearchCase& search_case, const BugSet& bugs) {
    std::vector<std::string> lines{"cluster " + std::to_string(search_case.server_count) +
                                   (search_case.is_extended ? " extended" : "")};
    for (const Bug bug : bugs.List()) lines.push_back(std::string("break ") + sim::BugName(bug));
    for (const std::string& setting : search_case.option_settings)
        lines.push_back("set " + setting);
    return lines;
}

}  // namespace raft::verify
