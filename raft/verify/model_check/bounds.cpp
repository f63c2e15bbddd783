// The table of bounds, and a small model for each injectable bug.
#include "raft/verify/model_check/bounds.h"

#include "raft/base/check.h"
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
    switch (bug) {
        case Bug::kCountOldTerms:
            return {3, {"max-entries 1"}, {.terms = 4, .timeouts = 4}};
        case Bug::kVoteWithoutLogCheck:
        case Bug::kForgetVote:
        case Bug::kForgetTerm:
        case Bug::kAnswerBeforeDisk:
        case Bug::kApplyWhenAppended:
        case Bug::kCountOldAnswers:
        case Bug::kVoteForAll:
            return {.bounds = {.commands = 1, .crashes = 1}};
        case Bug::kAlwaysTruncate:
            return {.bounds = {.commands = 1, .duplicates = 1, .heartbeats = 1}};
        case Bug::kIgnoreHeartbeats:
        case Bug::kEqualTimeouts:
        case Bug::kNoopAsHeartbeat:
        case Bug::kRefusalRestartsTimer:
            return {.bounds = {.commands = 1, .steps = 6}};
        case Bug::kLeaveAtOnce:
            return {2, {"membership single"}, {.changes = 1, .steps = 8}};
        case Bug::kSwitchAtOnce:
            return {.bounds = {.changes = 1}};
        case Bug::kReadOwnState:
        case Bug::kReadBeforeCommit:
            return {.bounds = {.commands = 1, .reads = 1}};
        case Bug::kLeaseWithoutDriftBound:
            return {3, {"checkquorum on"}, {.timeouts = 2, .commands = 1, .reads = 1, .waits = 1}};
        case Bug::kChangeBeforeCommit:
            return {4,
                    {"membership single"},
                    {.terms = 3, .timeouts = 3, .changes = 2, .in_flight = 2}};
        case Bug::kOverlappingChanges:
            return {3, {"membership single"}, {.timeouts = 2, .changes = 2}};
        case Bug::kRetryWithoutSession:
            return {.bounds = {.timeouts = 2, .commands = 1, .retries = 1}};
        case Bug::kCommitOwnLog:
        case Bug::kHeartbeatWithoutCheck:
            return {.bounds = {.commands = 1, .heartbeats = 1}};
        case Bug::kKeepAfterConflict:
            return {5, {}, {.timeouts = 2, .commands = 1}};
        case Bug::kObeyOldLeader:
        case Bug::kLongerLogWins:
            return {.bounds = {.terms = 3, .commands = 1}};
    }
    RAFT_CHECK(false);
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
