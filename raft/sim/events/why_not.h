// Why something has not happened: what would have to be true, and which part of that is not.
//
// No rule is written down a second time here. A vote is judged by a copy of the voter, a majority
// by the configuration, a commit by JudgeCommit, a change of members by the leader.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/cluster/goal.h"
#include "raft/sim/events/describe.h"

namespace raft::sim {

class History;

// One thing that stands in the way.
struct Obstacle {
    enum class Kind : std::uint8_t {
        kDown,
        kPaused,
        kCut,   // From `server` to `other`,
        kHeld,  // and so are these.
        kLossy,
        kSlow,
        kSlowDisk,   // A write of `server` takes longer than an election timeout.
        kRefuses,    // `server` would not vote for `other` now.
        kOutside,    // `server` is no voter, or not even a member, in the eyes of `other`.
        kFollows,    // `server` hears the leader `other`.
        kDisturbs,   // `server` stands for election against `other`.
        kNewerTerm,  // `server` is in a later term than `other`.
        kReplaced,   // `server` acts as leader, but a later term has had one.
        kNoEntry,    // The log of `server` ends before `index`.
        kOlderTerm,  // The leader `server` has no entry of its term.
        kBehind,     // `other` does not know that `server` holds `index`.
        kDiverged,   // `server` has committed another entry at `index` than the leader `other` has.
        kSnapshot,   // `other` is sending `server` a snapshot.
        kNotAsked,   // No request, or change of members, is under way.
        kSetting,    // An option, or a broken rule.
        kTime,       // It passes by itself.
    };
    Kind kind = Kind::kTime;
    NodeId server{};
    NodeId other{};
    Index index = 0;
    LocalizedText text{};
    std::vector<Command> repairs{};  // What takes it away; none where only time or other mends can.
};

// Something that has to be true. It is, if nothing stands in its way.
struct Precondition {
    LocalizedText text{};
    RuleCitation source{};
    std::vector<Obstacle> obstacles{};
};

struct WhyNotResult {
    LocalizedText question{};
    Outcome refusal{};     // It cannot be asked here.
    bool reached = false;  // Nothing is absent.
    std::vector<Precondition> needs{};
};

// With the history that the cluster stands in, the answer says since when a fault has been there.
[[nodiscard]] WhyNotResult ExplainWhyNot(const Cluster& cluster, const Goal& goal,
                                         History* history = nullptr);

// The question with the first obstacle that does not pass by itself.
[[nodiscard]] LocalizedText SummarizeWhyNot(const WhyNotResult& absence);

// "The rule. (paper §5.2 · dissertation §3.4)"
[[nodiscard]] std::string AppendCitation(const std::string& rule, const RuleCitation& source,
                                         Language language);

inline constexpr MsgId kGoalReachedText = _("Nothing is missing: it is so now.");
inline constexpr MsgId kHiddenBugText = _("While a rule is hidden, the answer would give it away.");

}  // namespace raft::sim
