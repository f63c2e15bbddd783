// Whether a condition holds in a cluster, and what is kept of a run to tell that.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/node.h"
#include "raft/sim/cluster/cluster_event.h"
#include "raft/sim/cluster/outcome.h"
#include "raft/sim/cluster/subjects.h"
#include "raft/sim/cluster/time.h"
#include "raft/vote.h"

namespace raft::sim {

struct Simulation;

// Of a server that runs.
[[nodiscard]] Fact::RoleWord RoleWordOf(const Node& node);

// Whether it holds now; of what was sent, delivered or violated, whether it ever was.
[[nodiscard]] bool FactHolds(const Simulation& sim, const Fact& fact);
// What is there instead of what the fact says: "S1 is a follower in term 3".
[[nodiscard]] Phrase FoundInstead(const Simulation& sim, const Fact& fact);
// A refusal if it names a server that the cluster does not have.
[[nodiscard]] Outcome UnknownIn(const Simulation& sim, const Condition& condition);
// Whether the event is such a happening. REQUIRES: a fact of what was sent, delivered or violated.
[[nodiscard]] bool IsAbout(const Fact& fact, const Event& event);

// ---- Conditions that somebody waits for ----
//
// What happened since it began counts ("sent AppendEntries"), even when the cluster's own record of
// it has been cleared since.

class ConditionWatch {
  public:
    // What happened up to the event `since` does not count.
    ConditionWatch(Condition condition, EventId since);

    // Whether it holds now. REQUIRES: called before what was recorded since the last call, or since
    // the beginning, is cleared.
    [[nodiscard]] bool Holds(const Simulation& sim);
    // The first fact that is missing; null when it held at the last call.
    [[nodiscard]] const Fact* missing() const {
        return missing_ == condition_.facts.size() ? nullptr : &condition_.facts[missing_];
    }
    [[nodiscard]] const Condition& condition() const { return condition_; }
    // What is left to come true for a watch that begins now.
    [[nodiscard]] Condition Left() const;

  private:
    Condition condition_{};
    EventId looked_at_ = 0;     // Up to here.
    std::vector<bool> seen_{};  // Of facts about something that happens: it has.
    std::size_t missing_ = 0;
};

// Why a wait for it was in vain: what is there instead. REQUIRES: it does not hold.
[[nodiscard]] Refusal NotWithin(const ConditionWatch& watch, Micros within, const Simulation& sim);

// Whether the fact is about something happening, not about a state.
[[nodiscard]] bool IsHappening(const Fact& fact);

// ---- Messages and violations that were ever seen ----

class Sightings {
  public:
    // `link` is by LinkOf.
    void Mark(bool delivered, MessageType type, std::size_t link);
    // Between servers S1 to S<servers>. REQUIRES: a fact of what was sent or delivered.
    [[nodiscard]] bool Saw(const Fact& fact, std::size_t servers) const;

    void MarkRefusal(NodeId voter, NodeId candidate, VoteVerdict verdict);
    // Why the last one was refused; nothing if none ever was.
    [[nodiscard]] std::optional<VoteVerdict> Refusal(NodeId voter, NodeId candidate) const;

  private:
    struct RefusedVote {
        NodeId voter{};
        NodeId candidate{};
        VoteVerdict verdict = VoteVerdict::kStaleTerm;
    };

    // By LinkOf, as far as links carried anything: one for each type, sent and delivered.
    std::vector<std::uint32_t> bits_{};
    std::vector<RefusedVote> refusals_{};
};

}  // namespace raft::sim
