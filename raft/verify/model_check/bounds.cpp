// The table of bounds, and a small model for each injectable bug.
#include "raft/verify/model_check/bounds.h"

#include "raft/base/check.h"
#include "raft/verify/model_check/fingerprint.h"

namespace raft::sim {

std::span<const BoundSpec> BoundSpecs() {
    static constexpr BoundSpec kRows[] = {
        {"terms", &Bounds::terms, _("new terms"), 7},
        {"timeouts", &Bounds::timeouts, _("election timeouts"), 7},
        {"commands", &Bounds::commands, _("client commands"), 7},
        {"crashes", &Bounds::crashes, _("crashes"), 7},
        {"duplicates", &Bounds::duplicates, _("doubled messages"), 7},
        {"heartbeats", &Bounds::heartbeats, _("heartbeat rounds"), 7},
        {"reads", &Bounds::reads, _("client reads"), 7},
        {"retries", &Bounds::retries, _("client retries"), 7},
        {"changes", &Bounds::changes, _("changes of members"), 7},
        {"waits", &Bounds::waits, _("leaps of the clocks"), 7},
        {"in-flight", &Bounds::in_flight, _("messages in flight"), 3},
        {"steps", &Bounds::steps, _("steps of a run"), 200},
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
    std::string some;
    std::string none;
    for (const BoundSpec& row : BoundSpecs()) {
        const std::uint32_t most = bounds.*row.bound;
        const std::string name = row.counts.In(language);
        if (most == 0 && row.bound != &Bounds::terms) {
            add(none, name);
        } else if (most != kNoBound) {
            add(some, name + " ≤ " + std::to_string(most));
        }
    }
    add(none, _("new snapshots or transfers").In(language));
    if (bounds.crashes > 0)
        add(none, _("crashes that lose a write of an earlier step").In(language));
    return FormatText(_("{some}; no {none}"),
                      {{"some", LocalizedText(some)}, {"none", LocalizedText(none)}})
        .In(language);
}

static SearchCase CaseOfRule(Rule rule) {
    switch (rule) {
        case Rule::kCommitOwnTermOnly:
            return {3, {"max-entries 1"}, {.terms = 4, .timeouts = 4}};
        case Rule::kVoteForUpToDateLog:
        case Rule::kVoteOnDisk:
        case Rule::kReplyAfterPersist:
        case Rule::kApplyCommittedOnly:
        case Rule::kIgnoreStaleReplies:
        case Rule::kOneVotePerTerm:
            return {.bounds = {.commands = 1, .crashes = 1}};
        case Rule::kTruncateOnConflict:
            return {.bounds = {.commands = 1, .duplicates = 1, .heartbeats = 1}};
        case Rule::kHeartbeatResetsTimer:
        case Rule::kRandomTimeouts:
        case Rule::kNoopIsAnEntry:
        case Rule::kRejectionKeepsTimer:
            return {.bounds = {.commands = 1, .steps = 6}};
        case Rule::kLeaveWhenCommitted:
            return {2, {"membership single"}, {.changes = 1, .steps = 8}};
        case Rule::kJointConsensus:
            return {.bounds = {.changes = 1}};
        case Rule::kConfirmLeadership:
        case Rule::kReadAfterOwnCommit:
            return {.bounds = {.commands = 1, .reads = 1}};
        case Rule::kBoundClockDrift:
            return {3, {"checkquorum on"}, {.timeouts = 2, .commands = 1, .reads = 1, .waits = 1}};
        case Rule::kChangeAfterOwnCommit:
            return {4,
                    {"membership single"},
                    {.terms = 3, .timeouts = 3, .changes = 2, .in_flight = 2}};
        case Rule::kRetryInSession:
            return {.bounds = {.timeouts = 2, .commands = 1, .retries = 1}};
        case Rule::kCommitOnlyMatched:
        case Rule::kCheckHeartbeats:
            return {.bounds = {.commands = 1, .heartbeats = 1}};
        case Rule::kDropAfterConflict:
            return {5, {}, {.timeouts = 2, .commands = 1}};
        case Rule::kRejectStaleLeader:
        case Rule::kLastTermFirst:
            return {.bounds = {.terms = 3, .commands = 1}};
    }
    RAFT_CHECK(false);
}

SearchCase CaseFor(const Rules& broken) {
    if (!broken.AnyBroken()) return {.bounds = {.commands = 1, .crashes = 1}};
    return CaseOfRule(BrokenRulesOf(broken).front());
}

Bounds DefaultBoundsFor(const NodeOptions& options) {
    Bounds bounds = options.rules.AnyBroken() ? CaseFor(options.rules).bounds : Bounds{};
    bounds.terms = 2;
    bounds.timeouts = 2;
    bounds.heartbeats = 1;
    if (!options.noop) bounds.commands = 1;  // Else no new leader would write anything.
    bounds.waits = DependsOnClocks(options) ? 1 : 0;
    bounds.in_flight = bounds.steps = kNoBound;
    return bounds;
}

std::vector<std::string> SetUpLines(const SearchCase& one, const Rules& broken) {
    std::vector<std::string> lines{"cluster " + std::to_string(one.servers)};
    for (const Rule rule : BrokenRulesOf(broken))
        lines.push_back(std::string("break ") + RowOf(rule));
    for (const std::string& setting : one.settings) lines.push_back("set " + setting);
    return lines;
}

std::vector<Rule> BrokenRulesOf(const Rules& rules) {
    std::vector<Rule> broken;
    for (std::size_t i = 0; i < kRules; ++i) {
        if (rules.Broken(static_cast<Rule>(i))) broken.push_back(static_cast<Rule>(i));
    }
    return broken;
}

}  // namespace raft::sim
