// One membership change on the leader, like etcd's confchange: the request, the configuration that
// it leads to, and the catch-up of its new servers (§6; dissertation chapter 4). membership.cpp
// appends the configurations.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/protocol/configuration.h"
#include "raft/protocol/event.h"
#include "raft/protocol/node_options.h"
#include "raft/protocol/types.h"

namespace raft {

// A request to change the membership.
struct MembershipChange {
    ChangeKind kind = ChangeKind::kAdd;
    NodeId server{};               // Unused for kReplace.
    std::vector<NodeId> voters{};  // kReplace: the new voters, sorted and without duplicates.

    bool operator==(const MembershipChange&) const = default;
};

// Returns kAccepted if `change` can be applied to `current`, and otherwise the reason why not.
[[nodiscard]] ChangeVerdict JudgeApplicable(const MembershipChange& change,
                                            const Configuration& current);

// How a change is carried out.
struct ChangePlan {
    Configuration target_configuration{};  // C_new.
    bool uses_joint_consensus = false;     // Whether it goes through C_old,new.
    std::vector<NodeId> newcomers{};       // The new voters that must first catch up.
};

// REQUIRES: JudgeApplicable(change, current) == kAccepted.
[[nodiscard]] ChangePlan PlanChange(const MembershipChange& change, const Configuration& current,
                                    Membership method);

// Returns `current` with `servers` among its learners.
[[nodiscard]] Configuration WithLearners(Configuration current, const std::vector<NodeId>& servers);

// A new server that catches up in rounds before it becomes a voter (dissertation §4.2.1).
struct CatchUp {
    NodeId server{};
    std::uint32_t round = 1;
    Index target_index = 0;  // The leader's last index at the start of the round.
    Micros round_started_at = 0;
    bool caught_up = false;
};

// A change of voters that is waiting for its new servers to catch up. `last_index` and `now` are
// the leader's. The leader aborts the change on a result of kTooSlow.
class PendingChange {
  public:
    // Begins the first round of each newcomer. REQUIRES: plan.newcomers is not empty.
    PendingChange(const ChangePlan& plan, Index last_index, Micros now);

    // As in ChangePlan.
    [[nodiscard]] const Configuration& target_configuration() const {
        return target_configuration_;
    }
    [[nodiscard]] bool uses_joint_consensus() const { return uses_joint_consensus_; }
    [[nodiscard]] const std::vector<CatchUp>& newcomers() const { return newcomers_; }
    [[nodiscard]] bool AllCaughtUp() const;

    // Ends the round of `server` if its matchIndex `match_index` reaches the round's target, and
    // returns what follows. Returns nullopt if no round ends.
    [[nodiscard]] std::optional<CatchUpEvent> Advance(NodeId server, Index match_index,
                                                      Index last_index, Micros now,
                                                      const NodeOptions& options);
    // Returns kTooSlow for the first newcomer whose round has timed out, or nullopt.
    [[nodiscard]] std::optional<CatchUpEvent> FindTimeout(Micros now,
                                                          const NodeOptions& options) const;

  private:
    friend class Fingerprint;

    Configuration target_configuration_;
    bool uses_joint_consensus_ = false;
    std::vector<CatchUp> newcomers_{};
};

}  // namespace raft
