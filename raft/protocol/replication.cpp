// Figure 2, "Leaders": heartbeats, replication and log repair (§5.3; dissertation §3.5), and
// CheckQuorum (dissertation §6.2). The commit rule is in commit.cpp.
#include <algorithm>
#include <utility>

#include "raft/protocol/node.h"

namespace raft {

// Figure 2, "Volatile state on leaders": nextIndex = last log index + 1, matchIndex = 0.
void Node::InitLeaderState() {
    Leader leader;
    // A leader created by Become had no election.
    leader.votes = candidate() != nullptr ? candidate()->granted : std::vector{id_};
    const std::vector<NodeId> members = configuration().Members();
    leader.progress.reserve(members.size());
    for (const NodeId id : members) {
        if (id == id_) continue;
        leader.progress.push_back(
            {.id = id, .next_index = log_.last_index() + 1, .heard_at = clock_});
    }
    leader.StartRound(clock_);
    leader.quorum_due = clock_ + options_.QuorumTimeout();
    // An earlier leader may have granted follower leases at any time up to this election.
    leader.older_leases_until =
        std::max(shortened_leases_until_, clock_ + MaxFollowerLease(options_));
    state_ = std::move(leader);
}

Progress* Node::ProgressOf(NodeId id) {
    return const_cast<Progress*>(leader_state().Of(id));
}

// ---- Sending ----

// Figure 2, Leaders: periodic heartbeats keep the followers' election timers from expiring (§5.2).
void Node::Heartbeat() {
    if (leading() == nullptr) return;
    Leader& leader = leader_state();
    leader.since_heartbeat = 0;
    leader.StartRound(clock_);
    AbortSlowCatchUp();
    for (Progress& progress : leader.progress) {
        const bool resend = progress.needs_resend;
        if (resend) {
            progress.BecomeProbe();
            EmitProgress(progress, ProgressReason::kResent);
        }
        if (progress.state == ProgressState::kSnapshot) {
            HeartbeatDuringSnapshot(progress);
            continue;
        }
        // Without pipelining, the heartbeat retries a request that has had no reply (§5.3).
        const bool retry = progress.awaited_index != 0;
        SendAppendEntries(progress, retry ? BatchSize(progress, progress.awaited_index) : 0);
        if (resend) SendPending(progress);
        // TimeoutNow has no reply and may have been lost.
        if (leader.transfer.has_value() && leader.transfer->told) MaybeSendTimeoutNow(progress);
    }
}

// Figure 2, Leaders: append a client's command to the local log (§5.3). The caller responds to the
// client once the entry is applied.
ProposeResult Node::Propose(std::shared_ptr<const Payload> payload) {
    if (leading() == nullptr) {
        Emit(ProposalJudged{.accepted = false, .leader = leader_});
        return {.accepted = false, .leader = leader_};
    }
    // The target of a transfer must be able to catch up (dissertation §3.10).
    if (leader_state().transfer.has_value()) {
        Emit(ProposalJudged{.accepted = false, .transferring = true});
        return {.accepted = false};
    }
    const EntryId entry{current_term_, log_.last_index() + 1};
    Emit(ProposalJudged{.accepted = true, .leader = id_, .entry = entry});
    AppendAndSend({current_term_, std::move(payload)}, LogReason::kProposed);
    return {.accepted = true, .entry = entry, .leader = id_};
}

void Node::AppendAndSend(Entry entry, LogReason reason) {
    AppendToLog(std::move(entry));
    EmitLogChange(reason, log_.last_index(), log_.last_index());
    for (Progress& progress : leader_state().progress) SendPending(progress);
}

// Figure 2, Leaders: if last log index >= nextIndex, send the entries starting at nextIndex.
void Node::SendPending(Progress& progress) {
    const Index last = PersistsBeforeSending() ? saved_index_ : log_.last_index();
    while (last >= progress.next_index && progress.MaySend(options_.inflight)) {
        SendAppendEntries(progress, BatchSize(progress, last));
        if (progress.state != ProgressState::kReplicate) return;  // Only then can it pipeline.
    }
}

// Returns how many of the entries from nextIndex through `last` fit into one request.
std::size_t Node::BatchSize(const Progress& progress, Index last) const {
    const std::size_t count = last + 1 - progress.next_index;
    return options_.max_entries != 0 ? std::min<std::size_t>(count, options_.max_entries) : count;
}

// Sends `count` entries starting at nextIndex; 0 sends a heartbeat. The leader writes to its own
// disk in parallel, so the request does not wait for that write (dissertation §10.2.1).
void Node::SendAppendEntries(Progress& progress, std::size_t count) {
    const Index prev_index = progress.next_index - 1;
    const std::optional<Term> prev_term = log_.TermAt(prev_index);
    if (!prev_term.has_value()) return SendSnapshot(progress);  // Already compacted (§7).

    AppendEntries request{.prev_log = {*prev_term, prev_index},
                          .entries = Slice(progress.next_index, count),
                          .leader_commit = commit_index_,
                          .round = leader_state().round};
    // A retry takes the place of a heartbeat. Under load, there may be no empty request at all.
    const bool retry = progress.awaited_index != 0;
    if ((count == 0 || retry) && options_.lease != 0) MaybeGrantLease(progress, request);
    if (count > 0 && options_.Pipelines() && !retry) {
        progress.OnSent(prev_index + count);
    } else if (count > 0) {
        progress.awaited_index = prev_index + count;  // Figure 2: nextIndex waits for the reply.
    }
    if (DiskBlocksSending()) return SendAfterPersist(progress.id, std::move(request));
    Send(progress.id, std::move(request));
}

// ---- Replies ----

void Node::HandleAppendEntriesReply(const Message& message, const AppendEntriesReply& reply) {
    if (leading() == nullptr) return Ignore(message, IgnoreReason::kNotLeader);
    Progress* const progress = ProgressOf(message.from);
    if (progress == nullptr)
        return Emit(ProgressJudged{message.from, ProgressReason::kUnknownPeer});
    RecordReply(*progress, reply.round);
    // Replies can be reordered.
    progress->lease_since = std::max(progress->lease_since, reply.clock);

    if (reply.success) {
        HandleAppendSuccess(*progress, reply);
    } else {
        HandleAppendRejection(*progress, reply);
    }
    ConfirmReads();  // A rejection also shows that the follower accepts this leader.
}

// Figure 2, Leaders: on success, update nextIndex and matchIndex (§5.3).
void Node::HandleAppendSuccess(Progress& progress, const AppendEntriesReply& reply) {
    const ProgressReason reason = JudgeSuccess(progress, reply);
    if (reason != ProgressReason::kAccepted) return EmitProgress(progress, reason);
    progress.OnAccepted(reply.match_index);
    EmitProgress(progress, reason);
    AfterMatch(progress);
}

ProgressReason Node::JudgeSuccess(const Progress& progress, const AppendEntriesReply& reply) const {
    if (reply.round < progress.reset_round) return ProgressReason::kBeforeLoss;
    if (reply.match_index > log_.last_index()) return ProgressReason::kImplausible;
    // A probe ends on any success, even one that does not raise matchIndex.
    const bool probing = progress.state == ProgressState::kProbe;
    if (!probing && reply.match_index <= progress.match_index) return ProgressReason::kAlreadyKnown;
    return ProgressReason::kAccepted;
}

// Runs everything that waits for a follower's matchIndex. May invalidate `progress`.
void Node::AfterMatch(Progress& progress) {
    const NodeId follower = progress.id;
    const Index match = progress.match_index;
    progress.match_round = leader_state().round;
    if (match > commit_index_) MaybeCommit();
    if (leading() == nullptr) return;  // It committed its own removal (§6).
    AdvanceCatchUp(follower, match);
    // Either call may have appended a configuration, which rebuilds Leader::progress.
    Progress* const current = ProgressOf(follower);
    if (current == nullptr) return;
    SendPending(*current);
    MaybeSendTimeoutNow(*current);
}

// Figure 2, Leaders: after a failed consistency check, decrement nextIndex and retry (§5.3).
void Node::HandleAppendRejection(Progress& progress, const AppendEntriesReply& reply) {
    const ProgressReason reason = JudgeRejection(progress, reply);
    if (reason == ProgressReason::kBackedOff) progress.OnRejected(NextIndexAfter(reply));
    if (reason == ProgressReason::kRejectedInFlight) progress.needs_resend = true;
    if (reason == ProgressReason::kLost) {
        progress.Reset(std::min(NextIndexAfter(reply), reply.prev_log_index),
                       leader_state().round + 1);
    }
    EmitRejection(progress, reason, reply);
    if (reason == ProgressReason::kBackedOff) SendPending(progress);
}

// Figure 2 pairs each reply with its request. Here replies can be delayed, duplicated and
// reordered, so the leader first works out which request was rejected.
ProgressReason Node::JudgeRejection(const Progress& progress,
                                    const AppendEntriesReply& reply) const {
    // The check cannot fail at index 0, so this rejects a request from an earlier term.
    if (reply.prev_log_index == 0) return ProgressReason::kOldTermRejection;
    if (reply.prev_log_index <= progress.match_index) {
        // Usually a delayed reply. But if the request was sent after the acknowledgement arrived,
        // the follower has lost entries from its disk.
        const bool later = reply.round > progress.match_round && reply.round <= leading()->round;
        return later ? ProgressReason::kLost : ProgressReason::kAcknowledgedSince;
    }
    if (reply.prev_log_index + 1 == progress.next_index) return ProgressReason::kBackedOff;
    // A pipelined request was lost or overtaken. Unless matchIndex rises first, the next heartbeat
    // resends it.
    const bool pipelining = progress.state == ProgressState::kReplicate;
    return pipelining && reply.prev_log_index < progress.next_index
               ? ProgressReason::kRejectedInFlight
               : ProgressReason::kOutdatedRejection;
}

// Returns the nextIndex to try: one entry back, or with fast backoff one term back (end of §5.3).
Index Node::NextIndexAfter(const AppendEntriesReply& rejection) const {
    if (options_.backoff != Backoff::kFast || rejection.conflict_index == 0) {
        return rejection.prev_log_index;
    }
    if (rejection.conflict_term == 0) return rejection.conflict_index;  // Its log is too short.
    const auto own = log_.LastIndexOfTerm(rejection.conflict_term);
    return own.has_value() ? *own + 1 : rejection.conflict_index;
}

// ---- Confirming leadership ----

// Records a reply for CheckQuorum, ReadIndex and the leader lease. `round` is 0 if it echoes none.
void Node::RecordReply(Progress& progress, std::uint64_t round) {
    const Leader& leader = leader_state();
    progress.heard_at = clock_;
    if (round <= progress.acked_round || round > leader.round) return;
    progress.acked_round = round;
    const bool known = leader.round - round < Leader::kRoundsKept;
    if (known && round >= leader.lease_from_round) {
        progress.acked_since = leader.round_start.at(round % Leader::kRoundsKept);
    }
}

Micros Node::HeardMajorityAt() const {
    return MajorityValue(&Progress::heard_at, clock_);
}

// A leader that cannot reach a majority steps down, so that its clients try another server
// (dissertation §6.2). Returns false if it stepped down.
bool Node::CheckQuorum() {
    const Micros deadline = HeardMajorityAt() + options_.QuorumTimeout();
    leader_state().quorum_due = NextQuorumCheck(deadline);
    if (deadline > clock_) return true;
    StepDown(options_.quorum_timeout == 0 ? RoleReason::kNoQuorum : RoleReason::kQuorumTimeout);
    return false;
}

}  // namespace raft
