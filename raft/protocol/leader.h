// Leader is the volatile state of a leader (Figure 2), and tracks its followers like etcd's
// ProgressTracker. It lasts for one term. All times are on the leader's clock.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "raft/protocol/configuration.h"
#include "raft/protocol/leases.h"
#include "raft/protocol/membership_change.h"
#include "raft/protocol/progress.h"
#include "raft/protocol/read_queue.h"
#include "raft/protocol/types.h"

namespace raft {

// A leadership transfer in progress (dissertation §3.10).
struct Transfer {
    NodeId target{};
    Micros deadline = 0;  // When it is aborted.
    bool timeout_now_sent = false;
};

struct Leader {
    std::vector<Progress> progress{};  // One per other member, sorted by id.
    Micros heartbeat_elapsed = 0;
    // The current heartbeat round, counted from 1 in each term. Requests carry it and replies echo
    // it, which tells the leader how recent a reply is.
    std::uint64_t heartbeat_round = 0;

    // Extensions.
    Micros next_quorum_check_at = 0;  // When CheckQuorum runs next.
    std::optional<Transfer> transfer{};
    std::optional<PendingChange> pending_change{};
    ReadQueue pending_reads{};
    LeaderLease lease{};
    LeaseBarrier lease_barrier{};

    // Only for events and views.
    std::vector<NodeId> elected_by{};        // The servers that elected it, in order of arrival.
    std::optional<LogReason> noop_reason{};  // Set if it has appended a no-op on demand.
    Index last_held_back_index = 0;  // The index in the last CommitHeldBack, to avoid repeating it.

    // Returns the Progress of `follower`, or null if it is the leader itself or not a member.
    [[nodiscard]] const Progress* ProgressOf(NodeId follower) const {
        const auto found = std::ranges::lower_bound(progress, follower, {}, &Progress::id);
        return found != progress.end() && found->id == follower ? &*found : nullptr;
    }
    [[nodiscard]] Progress* ProgressOf(NodeId follower) {
        return const_cast<Progress*>(std::as_const(*this).ProgressOf(follower));
    }
    // Rebuilds `progress` for the members of `configuration` other than `self`, which invalidates
    // all pointers into it. New members start at `next_index`.
    void TrackMembers(const Configuration& configuration, NodeId self, Index next_index,
                      Micros now);

    void StartRound(Micros now);
    // Records a reply for CheckQuorum, reads and the lease. `echoed_round` is 0 if it names none.
    void RecordReply(Progress& follower, std::uint64_t echoed_round, Micros now) const;
    // Ends the leader lease. Only replies to future rounds can establish it again.
    void RevokeLease();
};

}  // namespace raft
