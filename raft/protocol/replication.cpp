// Figure 2, "Leaders": heartbeats, replication and log repair (§5.3; dissertation §3.5). The commit
// rule is in commit.cpp.
#include <algorithm>
#include <utility>

#include "raft/protocol/node.h"
#include "raft/protocol/trace.h"

namespace raft {

// Figure 2, "Volatile state on leaders": nextIndex = last log index + 1, matchIndex = 0.
void Node::InitLeaderState() {
    Leader leader;
    leader.TrackMembers(configuration(), id_, /*next_index=*/log_.last_index() + 1, clock_);

    // Not in Figure 2. A leader created by Become had no election.
    leader.elected_by =
        candidate_votes() != nullptr ? candidate_votes()->granted_by : std::vector{id_};
    leader.StartRound(clock_);
    leader.next_quorum_check_at = clock_ + options_.election_timeout_min;
    // An earlier leader may have granted follower leases at any time up to this election.
    leader.lease_barrier = LeaseBarrier(clock_ + MaxFollowerLease(options_));
    state_ = std::move(leader);
    if (HasBugs()) ChangeInitialProgress();
}

// ---- Sending ----

// Figure 2, Leaders: periodic heartbeats keep the followers' election timers from expiring (§5.2).
void Node::SendHeartbeats(bool is_periodic) {
    Leader& leader = leader_state();
    leader.heartbeat_elapsed = 0;
    leader.StartRound(clock_);
    AbortSlowCatchUp();
    for (Progress& progress : leader.progress) {
        if (!is_periodic || !RequestReplacesHeartbeat(progress)) SendHeartbeat(progress);
    }
}

void Node::Heartbeat() {
    if (leading() != nullptr) SendHeartbeats(/*is_periodic=*/false);
}

// Whether a request that has just left for this follower, and has had no reply, makes a periodic
// heartbeat unnecessary. The heartbeat would only repeat it.
bool Node::RequestReplacesHeartbeat(const Progress& progress) const {
    const bool awaits_reply =
        progress.unacked_last_index != 0 || progress.state == ProgressState::kSnapshot;
    if (options_.UsesPipelining() || !awaits_reply) return false;
    // Reads and leases count the replies to each round, and the request belongs to the previous
    // one. A read that still waits for the term's first commit needs no round yet.
    const bool read_needs_round = !leader_state().pending_reads.empty() && CommittedOwnTerm();
    if (options_.check_quorum || read_needs_round) return false;
    // The follower then hears nothing until the next round, which must come well before its
    // timeout.
    const Micros age = clock_ - progress.request_sent_at;
    return age < options_.heartbeat_interval &&
           age + options_.heartbeat_interval <= options_.election_timeout_min / 2;
}

void Node::SendEmptyHeartbeats() {
    if (leading() == nullptr) return;
    for (Progress& follower : leader_state().progress) {
        if (follower.next_index > log_.base().index) {
            SendAppendEntries(follower, /*count=*/0);
        } else {
            Send(follower.id, AppendEntries{.round = leader_state().heartbeat_round});
        }
    }
}

// A heartbeat also repeats whatever may have been lost on the way to this follower.
void Node::SendHeartbeat(Progress& progress) {
    if (progress.state == ProgressState::kSnapshot) return HeartbeatDuringSnapshot(progress);

    if (progress.needs_resend) {
        // A pipelined request was lost: start again after matchIndex.
        progress.BecomeProbe();
        Emit(trace::ProgressUpdate(progress, ProgressReason::kResent));
        SendAppendEntries(progress, 0);
        SendPending(progress);
    } else if (progress.unacked_last_index != 0) {
        // Without pipelining, the heartbeat retries the request that has had no reply (§5.3), with
        // the entries that were appended since. The requests to a server that stays down stop
        // growing, or their total size would be quadratic in the length of the log.
        constexpr Index kGrownSizeMax = 100;
        const Index last_index =
            std::max(progress.unacked_last_index,
                     std::min(LastSendableIndex(), progress.next_index - 1 + kGrownSizeMax));
        SendAppendEntries(progress, BatchSize(progress, last_index));
    } else if (HasPending(progress)) {
        // A given leader has sent nothing yet, or an option that held entries back has changed.
        SendPending(progress);
    } else {
        SendAppendEntries(progress, 0);
    }

    // TimeoutNow has no reply and may have been lost (dissertation §3.10).
    const std::optional<Transfer>& transfer = leader_state().transfer;
    if (transfer.has_value() && transfer->timeout_now_sent) MaybeSendTimeoutNow(progress);
}

// Figure 2, Leaders: append a client's command to the local log (§5.3). The caller responds to the
// client once the entry is applied.
ProposeResult Node::Propose(std::shared_ptr<const Payload> payload) {
    if (leading() == nullptr) {
        Emit(ProposalJudged{.accepted = false, .leader_hint = leader_});
        return {.accepted = false, .leader_hint = leader_};
    }
    // The target of a transfer must be able to catch up (dissertation §3.10).
    if (leader_state().transfer.has_value()) {
        Emit(ProposalJudged{.accepted = false, .transfer_in_progress = true});
        return {.accepted = false};
    }
    const EntryId entry_id{current_term_, log_.last_index() + 1};
    Emit(ProposalJudged{.accepted = true, .leader_hint = id_, .entry_id = entry_id});
    AppendAndSend({current_term_, std::move(payload)}, LogReason::kProposed);
    return {.accepted = true, .entry_id = entry_id, .leader_hint = id_};
}

void Node::AppendAndSend(Entry entry, LogReason reason) {
    AppendToLog(std::move(entry));
    Emit(trace::LogChange(log_, reason, log_.last_index(), log_.last_index()));
    for (Progress& progress : leader_state().progress) SendPending(progress);
}

// Figure 2, Leaders: if last log index >= nextIndex, send the entries starting at nextIndex.
void Node::SendPending(Progress& progress) {
    while (HasPending(progress)) {
        SendAppendEntries(progress, BatchSize(progress, LastSendableIndex()));
        if (progress.state != ProgressState::kReplicate) return;  // Only then can it pipeline.
    }
}

// Whether this follower can be sent new entries now.
bool Node::HasPending(const Progress& progress) const {
    return LastSendableIndex() >= progress.next_index && progress.MaySend(options_.max_inflight);
}

Index Node::LastSendableIndex() const {
    return options_.leader_disk_mode == LeaderDisk::kFirst ? saved_index_ : log_.last_index();
}

// Returns how many of the entries from nextIndex through `last_index` fit into one request.
std::size_t Node::BatchSize(const Progress& progress, Index last_index) const {
    const std::size_t count = last_index + 1 - progress.next_index;
    return options_.max_entries_per_append != 0
               ? std::min<std::size_t>(count, options_.max_entries_per_append)
               : count;
}

// Sends `count` entries starting at nextIndex; 0 sends a heartbeat.
void Node::SendAppendEntries(Progress& progress, std::size_t count) {
    // 1. Find the entry that precedes the new ones. If it is compacted, send the snapshot (§7).
    const Index prev_index = progress.next_index - 1;
    const std::optional<Term> prev_term = log_.TermAt(prev_index);
    if (!prev_term.has_value()) return SendSnapshot(progress);

    // 2. Fill in the arguments of Figure 2.
    AppendEntries request{.prev_log = {*prev_term, prev_index},
                          .entries = Slice(progress.next_index, count),
                          .leader_commit = commit_index_,
                          .round = leader_state().heartbeat_round};

    // Not in Figure 2: follower leases travel with heartbeats, and with the retries that take their
    // place. Under load, there may be no empty request at all.
    const bool is_retry = progress.unacked_last_index != 0;
    if ((count == 0 || is_retry) && options_.follower_lease_duration != 0)
        MaybeGrantLease(progress, request);

    // 3. Record what is in flight. In Figure 2 nextIndex waits for the reply; with pipelining it
    //    advances now (dissertation §10.2.2).
    if (count > 0 && options_.UsesPipelining() && !is_retry) {
        progress.OnSent(prev_index + count);
    } else if (count > 0) {
        progress.unacked_last_index = prev_index + count;
        progress.request_sent_at = clock_;
    }
    if (HasBug(Bug::kMatchWhenSent) && count > 0) progress.OnAccepted(prev_index + count);

    // 4. Send, in parallel with the leader's own disk write (dissertation §10.2.1).
    if (options_.leader_disk_mode == LeaderDisk::kBlocks && !pending_writes_.empty()) {
        return SendAfterPersist(progress.id, std::move(request));
    }
    Send(progress.id, std::move(request));
}

// ---- Replies ----

void Node::HandleAppendEntriesReply(const Message& message, const AppendEntriesReply& reply) {
    if (leading() == nullptr) return Ignore(message, IgnoreReason::kNotLeader);
    Progress* const progress = leader_state().ProgressOf(message.from);
    if (progress == nullptr) {
        Emit(ProgressJudged{message.from, ProgressReason::kUnknownPeer});
        return;
    }

    // Not in Figure 2: any reply, even a rejection, shows that the follower accepts this leader.
    // CheckQuorum, leases and reads depend on that.
    leader_state().RecordReply(*progress, reply.round, clock_);
    progress->lease_grant.OnReply(reply.follower_clock);

    if (reply.success) {
        HandleAppendSuccess(*progress, reply);
    } else {
        HandleAppendRejection(*progress, reply);
    }
    ConfirmReads();
}

// Figure 2, Leaders: on success, update nextIndex and matchIndex (§5.3).
void Node::HandleAppendSuccess(Progress& progress, const AppendEntriesReply& reply) {
    const ProgressReason reason = progress.JudgeSuccess(reply, log_.last_index());
    if (reason != ProgressReason::kAccepted) {
        Emit(trace::ProgressUpdate(progress, reason));
        return;
    }
    progress.OnAccepted(reply.match_index);
    if (HasBug(Bug::kMatchOwnLog)) progress.OnAccepted(log_.last_index());
    Emit(trace::ProgressUpdate(progress, reason));
    AfterMatch(progress);
}

// Runs everything that waits for a follower's matchIndex. May invalidate `progress`.
void Node::AfterMatch(Progress& progress) {
    const NodeId follower = progress.id;
    const Index match_index = progress.match_index;
    progress.match_acked_round = leader_state().heartbeat_round;
    if (match_index > commit_index_) MaybeCommit();
    if (leading() == nullptr) return;  // It committed its own removal (§6).
    AdvanceCatchUp(follower, match_index);
    // Either call may have appended a configuration, which rebuilds Leader::progress.
    Progress* const current_progress = leader_state().ProgressOf(follower);
    if (current_progress == nullptr) return;
    SendPending(*current_progress);
    MaybeSendTimeoutNow(*current_progress);
}

// Figure 2, Leaders: after a failed consistency check, decrement nextIndex and retry (§5.3).
void Node::HandleAppendRejection(Progress& progress, const AppendEntriesReply& reply) {
    const std::uint64_t round = leader_state().heartbeat_round;
    ProgressReason reason = progress.JudgeRejection(reply, round);
    if (HasBug(Bug::kNeverBackOff) && reason == ProgressReason::kBackedOff)
        reason = ProgressReason::kOutdatedRejection;
    if (reason == ProgressReason::kBackedOff) {
        progress.OnRejected(NextIndexAfter(reply));
        Emit(trace::Rejection(progress, reason, reply, options_.backoff));
        return SendPending(progress);
    }

    // Not in Figure 2: the next heartbeat repairs a lost request or a lost disk. Any other
    // rejection is out of date.
    if (reason == ProgressReason::kRejectedInFlight) progress.needs_resend = true;
    if (reason == ProgressReason::kLost) {
        progress.Reset(std::min(NextIndexAfter(reply), reply.prev_log_index), round + 1);
    }
    Emit(trace::Rejection(progress, reason, reply, options_.backoff));
}

// Returns the nextIndex to try: one entry back, or with fast backoff one term back (end of §5.3).
Index Node::NextIndexAfter(const AppendEntriesReply& rejection) const {
    if (HasBug(Bug::kBackOffTo1)) return 1;
    if (options_.backoff != Backoff::kFast || rejection.conflict_index == 0) {
        return rejection.prev_log_index;
    }
    if (rejection.conflict_term == 0) return rejection.conflict_index;  // Its log is too short.
    const auto last_index_of_term = log_.LastIndexOfTerm(rejection.conflict_term);
    return last_index_of_term.has_value() ? *last_index_of_term + 1 : rejection.conflict_index;
}

}  // namespace raft
