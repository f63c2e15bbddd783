// Automatic membership changes by the leader: evict-after, rejoin-after, admit-after, auto-join.
//
// As in real systems, this is not part of the protocol: it requests changes as an administrator
// would (dissertation §4.4).
#pragma once

#include <optional>
#include <vector>

#include "raft/protocol/node.h"
#include "raft/sim/cluster/options.h"

namespace raft::sim {

struct Simulation;

// Returns the kind of membership change that a plain `add` command requests under `options`.
[[nodiscard]] ChangeKind DefaultAddKind(const ClusterOptions& options);

// Tracks server health for one leader term. A new leader starts with a new `Autopilot`.
class Autopilot {
  public:
    // Examines all other servers; called on the leader's timer and tick inputs. Returns the first
    // wanted change that the leader would accept now, if any. REQUIRES: `leader.leading()`.
    std::optional<MembershipChange> NextChange(const Simulation& sim, const Node& leader);

  private:
    // Returns the change that is due for server `id`, if any. Also updates `healthy_since_`.
    std::optional<ChangeKind> WantedFor(const Simulation& sim, const Node& leader, NodeId id);

    // Per server, S1 first: since when (leader's clock) it has been eligible to rejoin or be
    // promoted.
    std::vector<std::optional<Micros>> healthy_since_{};
};

}  // namespace raft::sim
