// Progress is the leader's view of one follower: nextIndex and matchIndex (Figure 2, "Volatile
// state on leaders"), flow control as in etcd, and the timestamps behind CheckQuorum and leases.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "raft/protocol/event.h"
#include "raft/protocol/leases.h"
#include "raft/protocol/message.h"
#include "raft/protocol/snapshot.h"
#include "raft/protocol/snapshot_transfer.h"
#include "raft/protocol/types.h"

namespace raft {

// Invariants:
// - match_index < next_index.
// - match_index never decreases, except in Reset.
// - `inflight` is increasing, lies between the two indexes, and is empty outside kReplicate.
// - unacked_last_index is 0 or at least next_index. If it is not 0, `inflight` is empty.
// - `snapshot_sender` is set exactly in kSnapshot.
//
// Times are on the leader's clock. For rounds, see Leader::heartbeat_round.
struct Progress {
    NodeId id{};
    ProgressState state = ProgressState::kProbe;
    Index next_index = 1;     // The next entry to send.
    Index match_index = 0;    // The last entry known to be durable on the follower.
    bool probe_sent = false;  // kProbe: no more entries are sent until a reply arrives.

    // The round in which match_index was last acknowledged. A follower that rejects an index up to
    // match_index in a later round has lost data from its disk.
    std::uint64_t match_acked_round = 0;
    // Acknowledgements from rounds before this one predate such a loss. 0 if there was none.
    std::uint64_t data_loss_round = 0;

    // Without pipelining: the last index of the one unacknowledged request, or 0 if there is none.
    // Until its reply, only a heartbeat sends entries.
    Index unacked_last_index = 0;
    Micros request_sent_at = 0;  // When that request, or the latest snapshot chunk, was sent.

    std::vector<Index> inflight{};  // The last index of each unacknowledged pipelined request.
    // kReplicate: an in-flight request was rejected, and match_index has not risen since.
    bool needs_resend = false;

    std::optional<SnapshotSender> snapshot_sender{};  // The snapshot being sent.

    Micros last_reply_at = 0;       // The latest reply; initially, when tracking began.
    std::uint64_t acked_round = 0;  // The latest round that the follower has replied to.
    Micros acked_round_started_at =
        kDistantPast;          // The start of the latest such round that supports a lease.
    LeaseGrant lease_grant{};  // Its follower lease.

    // Whether entries may be sent now. `window` limits the requests in flight; 0 is unlimited.
    [[nodiscard]] bool MaySend(std::size_t window) const;
    // Return what a reply means: kAccepted or kBackedOff in the cases of Figure 2. `last_index` and
    // `round` are the leader's.
    [[nodiscard]] ProgressReason JudgeSuccess(const AppendEntriesReply& reply,
                                              Index last_index) const;
    [[nodiscard]] ProgressReason JudgeRejection(const AppendEntriesReply& reply,
                                                std::uint64_t round) const;

    // Records that the entries from next_index through `last_index` were sent, with pipelining.
    void OnSent(Index last_index);
    // Records that the follower's log matches up to `index`.
    void OnAccepted(Index index);
    // Records a rejection at next_index - 1. In kProbe, next_index moves back to `hint`, clamped to
    // [match_index + 1, next_index - 1]. In kReplicate, calls BecomeProbe.
    // REQUIRES: next_index > match_index + 1.
    void OnRejected(Index hint);
    // Abandons the requests in flight and probes from match_index + 1.
    void BecomeProbe();
    // Forgets match_index after the follower lost acknowledged entries. Probing resumes from `hint`
    // in round `next_round`. REQUIRES: hint < next_index.
    void Reset(Index hint, std::uint64_t next_round);
    // Enters kSnapshot. REQUIRES: snapshot is not null.
    void BeginSnapshot(std::shared_ptr<const Snapshot> snapshot);
    // Leaves kSnapshot and probes from the entry after the snapshot.
    void EndSnapshot();
};

}  // namespace raft
