// The "why not" analysis: lists the preconditions of a goal and what currently blocks each.
//
// It reuses the protocol's own decisions: a copy of the voter judges a vote, the configuration
// judges a majority, `JudgeCommit` a commit, and the leader a membership change. The checks for
// faults come from raft/sim/monitors/diagnosis.h. why_not_analysis.h lists the parts. A copy of the
// cluster runs ahead, which shows whether waiting is enough, and which obstacles last.
//
// Every sentence needs an experiment in tests/raft/explain/why_not/why_not_claims.h.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "raft/explain/events/describe.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/monitors/goal.h"

namespace raft::sim {
class History;
}  // namespace raft::sim

namespace raft::explain {

// One reason why a precondition is not met.
struct Obstacle {
    // The kinds before `kBehind` are causes, such as faults and settings. The others follow from a
    // cause, or are normal steps of the protocol.
    enum class Kind : std::uint8_t {
        kDown,
        kPaused,
        kCut,   // The link from `server` to `other_server` is cut.
        kHeld,  // Messages between `server` and `other_server`, or `server`'s timer, are held.
        kLossy,
        kSlow,
        kSlowDisk,        // A write of `server` takes longer than an election timeout.
        kFailingDisk,     // The next write of `server` will fail.
        kScheduledCrash,  // `server` will crash when it reaches a certain stage.
        kRefuses,         // `server` would not vote for `other_server` now.
        kOutside,         // `server` is not a voter in the configuration of `other_server`.
        kFollows,         // `server` hears the leader `other_server`.
        kDisturbs,        // `server` disrupts the leader `other_server` with elections.
        kNewerTerm,       // `server` is in a later term than `other_server`.
        kReplaced,        // `server` acts as leader, but a later term has had one.
        kNoEntry,         // The log of `server` ends before `index`.
        kOlderTerm,       // The leader `server` has no entry of its term.
        kDiverged,        // `server` has committed another entry at `index` than the leader
                          // `other_server` has.
        kSuperseded,      // The entry of `server` at `index` conflicts with a committed one.
        kSnapshotLoop,  // `other_server` compacts its log before `server` has installed a snapshot.
        kLogRepair,     // The log of `server` differs from that of the leader `other_server` at
                        // `index`.
        kNoCandidate,   // No server can win an election.
        kNotAsked,      // No client request or membership change is in progress.
        kSetting,       // An option or an injected bug.
        kBehind,        // `other_server` does not know that `server` holds `index`.
        kSnapshot,      // `server` needs a snapshot from `other_server`.
        kOutdatedConfiguration,  // `server` does not use the latest configuration.
        kNoLeader,
        kTime,  // Only time has to pass.
    };
    Kind kind = Kind::kTime;
    NodeId server{};
    NodeId other_server{};
    Index index = 0;
    LocalizedText text{};
};

// A condition that the goal requires; one that names the leader applies while that server leads.
// `obstacles` is empty if nothing is known to block it.
struct Precondition {
    LocalizedText text{};
    RuleCitation citation{};
    std::vector<Obstacle> obstacles{};
    // If the obstacles leave too few voters for a quorum, says which remain; otherwise empty.
    LocalizedText shortfall{};
};

struct WhyNotResult {
    LocalizedText question{};
    Status status{};            // An error if the question cannot be answered for this cluster.
    bool goal_reached = false;  // The goal already holds.
    // The short answer: how long the goal will take if waiting reaches it, or else the decisive
    // obstacle. If a busy run shows neither, a lower bound on the time. Empty if `status` is an
    // error or the goal holds.
    LocalizedText answer{};
    std::vector<Precondition> preconditions{};
};

// Analyzes why `goal` does not hold. If `history` is given, faults are reported with their start
// time.
[[nodiscard]] WhyNotResult ExplainWhyNot(const Cluster& cluster, const Goal& goal,
                                         History* history = nullptr);

// Returns the question, followed by the short answer.
[[nodiscard]] LocalizedText DescribeWhyNot(const WhyNotResult& analysis);

// Formats the analysis for a terminal.
[[nodiscard]] std::string FormatWhyNotResult(const WhyNotResult& analysis, Language language);

// Appends the citation: "The rule. (paper §5.2 · dissertation §3.4)".
[[nodiscard]] std::string AppendCitation(const std::string& rule, const RuleCitation& source,
                                         Language language);

inline constexpr MsgId kGoalReachedText =
    _("Nothing is missing now, so this question does not apply.");

}  // namespace raft::explain
