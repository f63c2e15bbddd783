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
    // wanted change that the leader would accept, now or after its first commit, if any. REQUIRES:
    // `leader.leading()`.
    std::optional<MembershipChange> NextChange(const Simulation& sim, const Node& leader);

  private:
    // What gossip says about a server.
    struct PeerStatus {
        bool is_reachable = false;            // From the leader.
        bool is_reachable_via_third = false;  // Through some other server.
        bool is_spare = false;                // It has never been in a configuration.
    };

    // Takes the results of the running round of gossip if they are due, and starts the next round.
    // This is the only function that looks at the network or at other servers.
    void Gossip(const Simulation& sim, const Node& leader);
    // Returns the change that is due for server `id`, if any. Also updates `eligibility_`.
    std::optional<ChangeKind> WantedFor(const ClusterOptions& options, const Node& leader,
                                        NodeId id);

    // Since when (leader's clock) a server has been eligible to rejoin, or to be promoted.
    struct Eligibility {
        std::optional<Micros> rejoin_since{};
        std::optional<Micros> promotion_since{};
    };
    std::vector<Eligibility> eligibility_{};  // Per server, S1 first.
    // Per server, S1 first: the results of the last finished round of gossip and of the running
    // one. Servers that were created later are missing.
    std::vector<PeerStatus> known_statuses_{};
    std::vector<PeerStatus> pending_statuses_{};
    Micros gossip_due_at_ = 0;  // The virtual time at which the running round ends.
};

}  // namespace raft::sim
