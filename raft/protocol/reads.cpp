// Linearizable reads that bypass the log: ReadIndex and lease reads (§8; dissertation §6.4). The
// waiting reads are in read_queue.h, and the leases in leases.h.
#include <algorithm>

#include "raft/protocol/node.h"
#include "raft/protocol/trace.h"

namespace raft {

void Node::Read(ReadMode mode, std::uint64_t read_id) {
    if (leading() != nullptr) return ReadAsLeader(mode, read_id, id_);
    if (mode == ReadMode::kFollowerLease) {
        const Micros lease_remaining = follower_lease_.TimeRemaining(clock_);
        if (lease_remaining > 0) {
            // During the lease, every committed entry is in this log (LeaseBarrier).
            const Index index = log_.last_index();
            Emit(ReadJudged{
                read_id, ReadReason::kFollowerLeaseValid, index, 0, {}, lease_remaining});
            return outbox().FinishRead(read_id, id_, index);
        }
        Emit(ReadJudged{.read_id = read_id,
                        .reason = ReadReason::kNoLease,
                        .lease_remaining = lease_remaining});
    }
    if (!leader_.has_value())
        return outbox().FailRead(read_id, ReadReason::kNoLeader, std::nullopt);
    if (mode == ReadMode::kLease || mode == ReadMode::kFollowerLease) {
        return outbox().FailRead(read_id, ReadReason::kNotLeader, leader_);
    }
    forwarded_reads_.Forward(read_id, *leader_, outbox());
}

// A follower-lease read waits for uncommitted entries too. If a later leader deletes them, the log
// may never grow that long again, and they were not among the writes that the read must see. Any
// other read index is committed, and may be ahead of a follower's log.
Index IndexToAwait(ReadMode mode, Index index, Index last_index) {
    return mode == ReadMode::kFollowerLease ? std::min(index, last_index) : index;
}

void Node::HandleReadIndex(const Message& message, const ReadIndex& request) {
    if (leading() == nullptr) return Ignore(message, IgnoreReason::kNotLeader);
    ReadAsLeader(ReadMode::kReadIndex, request.read_id, message.from);
}

// ---- ReadIndex ----

// The steps of dissertation §6.4. `from` is this server or the follower that forwarded the read.
// The caller does steps 4 and 5: it waits until readIndex is applied, then runs the query.
void Node::ReadAsLeader(ReadMode mode, std::uint64_t read_id, NodeId from) {
    if (HasBug(Bug::kReadOwnState)) return ReadWithoutConfirming(read_id, from);
    const PendingRead pending_read{.read_id = read_id, .from = from, .read_index = commit_index_};

    // 1. Wait for an entry of this term to commit. Until then commitIndex may be out of date.
    if (!CommittedOwnTerm()) {
        if (!HasBug(Bug::kReadBeforeCommit)) {
            leader_state().pending_reads.Defer(pending_read, outbox());
            return AppendNoopFor(LogReason::kNoopForRead);
        }
        Emit(pending_read.Event(id_, ReadReason::kTooEarly));
    }

    // 2. readIndex is commitIndex. A valid lease replaces step 3 (dissertation §6.4.1).
    if (mode == ReadMode::kLease || mode == ReadMode::kFollowerLease) {
        const std::optional<Micros> lease_remaining = LeaderLeaseLeft();
        Emit(trace::LeaseRead(*this, pending_read, lease_remaining));
        if (lease_remaining.value_or(0) > 0)
            return outbox().FinishRead(read_id, from, commit_index_);
    }

    // 3. Confirm leadership with a round of heartbeats.
    WaitForRound(pending_read);
}

void Node::WaitForRound(const PendingRead& read) {
    Leader& leader = leader_state();
    const bool must_start_round = leader.pending_reads.Add(read, leader.heartbeat_round, outbox());
    if (!must_start_round) return;
    Heartbeat();
    ConfirmReads();  // A single voter needs no replies.
}

// Finishes the reads whose round a majority has replied to, and starts the next batch's round.
void Node::ConfirmReads() {
    if (leading() == nullptr || leading()->pending_reads.empty()) return;
    Leader& leader = leader_state();
    const std::uint64_t acked_round = MajorityValue(&Progress::acked_round, leader.heartbeat_round);
    const bool must_start_round =
        leader.pending_reads.Confirm(acked_round, leader.heartbeat_round, outbox());
    if (!must_start_round) return;
    Heartbeat();
    ConfirmReads();
}

// Resumes the reads that waited in step 1. REQUIRES: CommittedOwnTerm().
void Node::StartDeferredReads() {
    for (PendingRead& read : leader_state().pending_reads.TakeDeferred()) {
        read.read_index = commit_index_;
        WaitForRound(read);
    }
}

// ---- Leases ----

std::optional<Micros> Node::LeaseLeft() const {
    const Micros lease_remaining = leading() != nullptr ? LeaderLeaseLeft().value_or(0)
                                                        : follower_lease_.TimeRemaining(clock_);
    if (lease_remaining <= 0) return std::nullopt;
    return lease_remaining;
}

// Returns the time remaining (<= 0 if expired), or nullopt if this leader cannot have a lease.
std::optional<Micros> Node::LeaderLeaseLeft() const {
    const Leader& leader = leader_state();
    // The lease relies on leader stickiness, which a transfer overrides.
    if (!options_.HasLeases() || leader.transfer.has_value() || leader.lease.forfeited()) {
        return std::nullopt;
    }
    const Micros lease_start =
        MajorityValue(&Progress::acked_round_started_at, clock_, kDistantPast);
    return lease_start + LeaderLease::Length(options_) - clock_;
}

// Returns how far the leader may commit now, if a majority has stored `replicated_index`. Without
// follower leases, that is the same index.
Index Node::LimitByLeases(Index replicated_index) {
    Leader& leader = leader_state();
    return leader.lease_barrier.LimitCommit(replicated_index, commit_index_, leader.progress,
                                            clock_);
}

// Adds a follower lease to the heartbeat `request` if the follower qualifies and is due for one.
void Node::MaybeGrantLease(Progress& progress, AppendEntries& request) {
    const Leader& leader = leader_state();
    const bool up_to_date = progress.match_index >= commit_index_ && CommittedOwnTerm();
    if (!up_to_date || LeaderLeaseLeft().value_or(0) <= 0) return;
    const auto position = static_cast<std::size_t>(&progress - leader.progress.data());
    const bool lease_expired = progress.lease_grant.expires_at() <= clock_;
    if (lease_expired ||
        IsRenewalTurn(position, leader.progress.size(), leader.heartbeat_round, options_)) {
        progress.lease_grant.Grant(request, options_, clock_);
    }
}

}  // namespace raft
