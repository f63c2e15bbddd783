// Evaluates script conditions (`expect`, `run until`) against a cluster.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/protocol/node.h"
#include "raft/protocol/vote.h"
#include "raft/sim/types/cluster_event.h"
#include "raft/sim/types/command_args.h"
#include "raft/sim/types/status.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

struct Simulation;

// The role of a running server as scripts name it, which distinguishes learners from followers.
[[nodiscard]] Predicate::RoleWord RoleWordOf(const Node& node);

// Whether `predicate` holds now or, for a predicate about events (`IsEventPredicate`), whether one
// ever occurred.
[[nodiscard]] bool PredicateHolds(const Simulation& sim, const Predicate& predicate);
// Describes the actual state for an error message about `predicate`: "S1 is a follower".
[[nodiscard]] LocalizedText DescribeActual(const Simulation& sim, const Predicate& predicate);
// Returns an error if `condition` names a server that does not exist.
[[nodiscard]] Status CheckServersExist(const Simulation& sim, const Condition& condition);

// Waits for a condition. A predicate about events ("sent AppendEntries") is satisfied by any
// matching event since the watch began, even if the cluster's events have been cleared since.

class ConditionWatch {
  public:
    // Ignores events up to and including `since`.
    ConditionWatch(Condition condition, EventId since);

    // Whether the condition holds now. If the run was rewound since the last call, the undone
    // events no longer count. REQUIRES: no event was cleared before a call could see it.
    [[nodiscard]] bool Holds(const Simulation& sim);
    // The first predicate that did not hold at the last call of `Holds`; null if all held.
    [[nodiscard]] const Predicate* first_unmet_predicate() const {
        return first_unmet_index_ == condition_.predicates.size()
                   ? nullptr
                   : &condition_.predicates[first_unmet_index_];
    }
    [[nodiscard]] const Condition& condition() const { return condition_; }

  private:
    Condition condition_{};
    EventId last_examined_event_ = 0;
    std::vector<EventId> event_seen_{};  // Per predicate: the first matching event, or 0.
    std::size_t first_unmet_index_ = 0;
};

// Returns the error for a wait that timed out after `timeout`, with the actual state. REQUIRES: the
// last call of `watch.Holds` returned false.
[[nodiscard]] Status ConditionTimeoutError(const ConditionWatch& watch, Micros timeout,
                                           const Simulation& sim);

// Remembers which message types were ever sent or delivered on each link, and which votes were
// rejected.

class MessageSightings {
  public:
    void Mark(bool delivered, MessageType type, std::size_t link_index);
    // Whether a matching message passed among S1 to S<servers>. REQUIRES: `predicate.kind` is
    // `kSent` or `kDelivered`.
    [[nodiscard]] bool Saw(const Predicate& predicate, std::size_t server_count) const;

    void MarkVoteRejected(NodeId voter, NodeId candidate, VoteVerdict verdict);
    // Why `voter` last rejected `candidate`; nullopt if it never did.
    [[nodiscard]] std::optional<VoteVerdict> VoteRejection(NodeId voter, NodeId candidate) const;

  private:
    struct RejectedVote {
        NodeId voter{};
        NodeId candidate{};
        VoteVerdict verdict = VoteVerdict::kStaleTerm;
    };

    // Indexed by `LinkIndex`, grown on demand: one bit per message type for sent, one for
    // delivered.
    std::vector<std::uint32_t> seen_type_bits_by_link_{};
    std::vector<RejectedVote> rejections_{};
};

}  // namespace raft::sim
