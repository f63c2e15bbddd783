// The leader's bookkeeping: which followers it tracks, and the rounds that they have replied to.
#include "raft/protocol/leader.h"

#include <utility>

namespace raft {

void Leader::Track(const Configuration& configuration, NodeId self, Index next_index, Micros now) {
    const std::vector<NodeId> members = configuration.Members();
    std::vector<Progress> tracked;
    tracked.reserve(members.size());
    for (const NodeId id : members) {
        if (id == self) continue;
        if (const Progress* const known = Of(id)) {
            tracked.push_back(*known);
        } else {
            tracked.push_back({.id = id, .next_index = next_index, .heard_at = now});
        }
    }
    for (const Progress& follower : progress) {
        if (configuration.IsMember(follower.id)) continue;
        lease_barrier.OnRemoved(follower.id, follower.lease, now);
    }
    progress = std::move(tracked);
}

void Leader::StartRound(Micros now) {
    round += 1;
    lease.OnRoundStarted(round, now);
}

void Leader::RecordReply(Progress& follower, std::uint64_t echoed_round, Micros now) const {
    follower.heard_at = now;
    if (echoed_round <= follower.acked_round || echoed_round > round) return;
    follower.acked_round = echoed_round;
    if (const auto start = lease.StartOf(echoed_round, round)) follower.acked_since = *start;
}

void Leader::RevokeLease() {
    lease.RevokeThrough(round);
    for (Progress& follower : progress) follower.acked_since = kDistantPast;
}

}  // namespace raft
