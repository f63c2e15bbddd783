// Builds the longer events of event.h. Nothing here affects the protocol's decisions.
#include "raft/protocol/trace.h"

#include <algorithm>

namespace raft::trace {

namespace {

// Returns the voters of `config` for which `is_included` is true.
template <typename Predicate>
ServerMask VotersWhere(const Configuration& config, const Predicate& is_included) {
    ServerMask mask = 0;
    for (const std::vector<NodeId>* voters : {&config.voters, &config.outgoing_voters}) {
        for (const NodeId id : *voters) {
            if (!is_included(id)) continue;
            if (Number(id) - 1 >= 64) return 0;
            mask |= ServerMask{1} << (Number(id) - 1);
        }
    }
    return mask;
}

ServerMask MaskOfVoters(const std::vector<NodeId>& voters) {
    ServerMask mask = 0;
    for (const NodeId id : voters) {
        if (Number(id) - 1 >= 64) return 0;
        mask |= ServerMask{1} << (Number(id) - 1);
    }
    return mask;
}

}  // namespace

// ---- Elections ----

RoleChanged ElectionWon(const Node& node) {
    const auto votes_in = [&](const std::vector<NodeId>& voters) {
        return static_cast<std::uint32_t>(std::ranges::count_if(
            node.leading()->elected_by, [&](NodeId id) { return Contains(voters, id); }));
    };
    const Configuration& config = node.configuration();
    return {Role::kCandidate,
            Role::kLeader,
            node.current_term(),
            RoleReason::kWonElection,
            votes_in(config.voters),
            static_cast<std::uint32_t>(config.voters.size()),
            votes_in(config.outgoing_voters),
            static_cast<std::uint32_t>(config.outgoing_voters.size())};
}

VoteJudged Vote(const Node& node, const Message& message, const RequestVote& request,
                VoteVerdict verdict) {
    VoteJudged event{{message.from, message.term, request.last_log}, verdict, node.ballot()};
    event.is_pre_vote = request.is_pre_vote;
    event.overrode_stickiness = !request.is_pre_vote && request.is_transfer &&
                                node.options().check_quorum &&
                                node.LeaderStickiness() == VoteVerdict::kLeaderHeard;
    if (verdict == VoteVerdict::kLeaderHeard) {
        event.time_since_leader_contact =
            static_cast<std::uint32_t>(node.clock() - node.leader_heard_at());
    } else if (verdict == VoteVerdict::kRestarted) {
        event.time_since_leader_contact =
            static_cast<std::uint32_t>(node.clock() - node.restarted_at());
    }
    return event;
}

std::vector<CatchUpEvent> AbandonedCatchUps(const Node& node) {
    std::vector<CatchUpEvent> events;
    if (node.leading() == nullptr || !node.leading()->pending_change.has_value()) return events;
    for (const CatchUp& newcomer : node.leading()->pending_change->newcomers())
        events.push_back(
            {newcomer.server, CatchUpReason::kAbandoned, newcomer.round, newcomer.target_index});
    return events;
}

VoteCounted VoteCount(const Node& node, NodeId voter, bool granted, CountVerdict verdict,
                      bool is_pre_vote) {
    const VoteReplies* const votes =
        is_pre_vote ? node.pre_candidate_votes() : node.candidate_votes();
    const auto votes_in = [&](const std::vector<NodeId>& voters) {
        std::uint32_t count = 0;
        if (votes == nullptr) return count;
        for (const NodeId id : votes->granted_by) count += Contains(voters, id) ? 1U : 0U;
        return count;
    };
    const auto votes_needed_of = [&](const std::vector<NodeId>& voters) {
        const bool is_majority = is_pre_vote || voters.empty();
        return static_cast<std::uint32_t>(is_majority
                                              ? MajorityOf(voters.size())
                                              : node.options().bugs.ElectionQuorum(voters.size()));
    };
    const Configuration& config = node.configuration();
    VoteCounted event{voter, is_pre_vote ? node.current_term() + 1 : node.current_term(), granted,
                      verdict};
    event.is_pre_vote = is_pre_vote;
    event.granted_by_mask = VotersWhere(config, [&](NodeId id) {
        return votes != nullptr && votes->ResponseOf(id) == VoteResponse::kYes;
    });
    event.vote_count = votes_in(config.voters);
    event.votes_needed = votes_needed_of(config.voters);
    if (config.joint()) {
        event.outgoing_vote_count = votes_in(config.outgoing_voters);
        event.outgoing_votes_needed = votes_needed_of(config.outgoing_voters);
    }
    return event;
}

// ---- Replication ----

AppendJudged Append(const Node& node, const Message& message, const AppendEntries& request,
                    AppendVerdict verdict, std::optional<Index> conflict_index) {
    if (verdict == AppendVerdict::kAccepted && !node.log().Matches(request.prev_log))
        verdict = AppendVerdict::kUnchecked;
    AppendJudged event{message.from, message.term, verdict, request.prev_log};
    event.entry_count = static_cast<std::uint32_t>(request.entries.size());
    event.own_last_index = node.log().last_index();
    event.is_stale_term = message.term < node.current_term();
    event.current_term = node.current_term();
    event.commit_index = node.commit_index();
    event.leader_commit = request.leader_commit;
    if (verdict == AppendVerdict::kAccepted) {
        const Index last_kept_index =
            conflict_index.has_value() ? *conflict_index - 1 : node.log().last_index();
        event.own_last_index =
            std::max<Index>(last_kept_index, request.prev_log.index + request.entries.size());
        event.appended_count = static_cast<std::uint32_t>(event.own_last_index - last_kept_index);
    }
    if (verdict == AppendVerdict::kConflict || verdict == AppendVerdict::kCommitted) {
        event.own_term_at_prev = *node.log().TermAt(request.prev_log.index);
    }
    return event;
}

LogChanged LogChange(const Log& log, LogReason reason, Index first, Index last) {
    return {reason, first, last, log.first_index(), log.last_index(), log.last().term};
}

LogChanged LogDeletion(const Node& node, Index first, Index last) {
    const bool unchecked = node.options().bugs.Has(Bug::kAlwaysTruncate);
    return LogChange(node.log(), unchecked ? LogReason::kDropped : LogReason::kConflict, first,
                     last);
}

CommitAdvanced Commit(const Node& node, Index index, CommitReason reason) {
    const bool is_joint = reason == CommitReason::kMajority && node.configuration().joint();
    CommitAdvanced event{reason, node.commit_index(), index, *node.log().TermAt(index), is_joint};
    if (const Leader* const leader = node.leading()) {
        event.stored_by_mask = VotersWhere(node.configuration(), [&](NodeId id) {
            if (id == node.id()) return node.saved_index() >= index;
            const Progress* const progress = leader->ProgressOf(id);
            return progress != nullptr && progress->match_index >= index;
        });
        event.voters_mask = MaskOfVoters(node.configuration().voters);
        event.outgoing_voters_mask = MaskOfVoters(node.configuration().outgoing_voters);
    }
    return event;
}

ProgressJudged ProgressUpdate(const Progress& progress, ProgressReason reason) {
    return {progress.id, reason, progress.state, progress.next_index, progress.match_index};
}

ProgressJudged Rejection(const Progress& progress, ProgressReason reason,
                         const AppendEntriesReply& reply, Backoff backoff) {
    ProgressJudged event = ProgressUpdate(progress, reason);
    event.rejected_index = reply.prev_log_index;
    if (reason == ProgressReason::kBackedOff) {
        event.used_fast_backoff = backoff == Backoff::kFast && reply.conflict_index != 0;
        event.conflict_term = reply.conflict_term;
        event.conflict_index = reply.conflict_index;
    }
    return event;
}

// ---- Snapshots ----

ProgressJudged SnapshotProgress(const Progress& progress, ProgressReason reason,
                                Index snapshot_index, std::uint64_t total_bytes) {
    ProgressJudged event = ProgressUpdate(progress, reason);
    event.last_included_index = snapshot_index;
    if (reason != ProgressReason::kChunkOutOfDate) {
        event.bytes_stored = reason == ProgressReason::kInstalled
                                 ? total_bytes
                                 : progress.snapshot_sender->bytes_stored();
        event.total_bytes = total_bytes;
    }
    return event;
}

SnapshotJudged Chunk(const Node& node, const Message& message, const InstallSnapshot& request,
                     SnapshotVerdict verdict, std::uint64_t bytes_stored) {
    SnapshotJudged event{message.from, message.term, verdict, request.last_included};
    event.offset = request.offset;
    event.chunk_size = request.size();
    event.bytes_stored = bytes_stored;
    event.current_term = node.current_term();
    event.kept_log = verdict == SnapshotVerdict::kInstalled &&
                     node.log().Matches(request.last_included) &&
                     !node.options().bugs.Has(Bug::kSnapshotDiscardsLog);
    return event;
}

// ---- Membership ----

ChangeJudged Change(const Node& node, const MembershipChange& change, ChangeVerdict verdict) {
    const bool accepted = verdict == ChangeVerdict::kAccepted;
    const bool has_new_voter =
        std::any_of(change.voters.begin(), change.voters.end(),
                    [&](NodeId id) { return !node.configuration().IsVoter(id); });
    ChangeJudged event{change.kind, verdict, change.server};
    event.needs_catch_up =
        accepted && (change.kind == ChangeKind::kAdd || change.kind == ChangeKind::kPromote ||
                     (change.kind == ChangeKind::kReplace && has_new_voter));
    event.is_before_first_commit = accepted && !node.CommittedOwnTerm();
    event.overlaps_pending_change = accepted && node.configuration_pending();
    if (change.kind != ChangeKind::kReplace) return event;
    const Configuration both{change.voters, node.configuration().voters};
    const auto is_new = [&](NodeId id) { return Contains(both.voters, id); };
    const auto is_old = [&](NodeId id) { return Contains(both.outgoing_voters, id); };
    // If a server does not fit in a mask, both masks stay empty.
    if (VotersWhere(both, [&](NodeId id) { return is_old(id) != is_new(id); }) == 0) return event;
    event.joining_mask = VotersWhere(both, [&](NodeId id) { return !is_old(id); });
    event.leaving_mask = VotersWhere(both, [&](NodeId id) { return !is_new(id); });
    return event;
}

CatchUpEvent CatchUpRound(const Node& node, CatchUpEvent result) {
    // A round with nothing to send ends at once, and does not show that the server is running.
    const std::optional<Micros> silence = node.TimeSinceReplyIfSilent(result.server);
    if (result.reason == CatchUpReason::kCaughtUp && silence.has_value()) {
        result.reason = CatchUpReason::kSilent;
        result.duration = *silence;
    }
    return result;
}

ConfigurationChanged ConfigurationChange(const Node& node, ConfigurationReason reason) {
    const Configuration& config = node.configuration();
    return {node.configuration_index(), reason, static_cast<std::uint32_t>(config.voters.size()),
            static_cast<std::uint32_t>(config.outgoing_voters.size()),
            static_cast<std::uint32_t>(config.learners.size())};
}

// ---- Reads ----

ReadJudged LeaseRead(const Node& node, const PendingRead& read,
                     std::optional<Micros> lease_remaining) {
    ReadReason reason = ReadReason::kNoLeases;
    if (lease_remaining.has_value()) {
        reason = *lease_remaining > 0 ? ReadReason::kLeaderLeaseValid : ReadReason::kNoLease;
    } else if (node.options().HasLeases()) {
        reason = ReadReason::kLeaseRevoked;
    }
    ReadJudged event = read.Event(node.id(), reason);
    event.lease_remaining = lease_remaining.value_or(0);
    return event;
}

}  // namespace raft::trace

namespace raft {

// Reports that step 5 of AppendEntries left entries below leaderCommit uncommitted.
void Node::EmitIfCommitUnmatched(const Message& message, const AppendEntries& request) {
    if (request.leader_commit <= commit_index_ || commit_index_ == log_.last_index()) return;
    if (HasBug(Bug::kIgnoreLeaderCommit) || !log_.Matches(request.prev_log)) return;
    // A log that ends in the leader's term matches the leader's entirely (Log Matching).
    if (log_.last().term == message.term) return;
    Emit(CommitHeldBack{.index = request.leader_commit,
                        .entry_term = *log_.TermAt(commit_index_ + 1),
                        .current_term = current_term_,
                        .reason = HoldBackReason::kUnmatched,
                        .match_index = commit_index_});
}

// Reports, once per index, why entries up to `replicated_index` are on a majority but not
// committed.
void Node::EmitIfCommitHeldBack(const CommitJudgement& judgement, Index replicated_index) {
    if (replicated_index <= commit_index_) return;
    const bool is_older_term = judgement.verdict == CommitVerdict::kOlderTerm;
    const Index index = is_older_term ? judgement.index : replicated_index;
    Leader& leader = leader_state();
    if (leader.last_held_back_index == index) return;
    leader.last_held_back_index = index;
    CommitHeldBack event{index, *log_.TermAt(index), current_term_, HoldBackReason::kOlderTerm};
    if (!is_older_term) {
        const LeaseLimit limit = leader.lease_barrier.FindLimit(replicated_index, commit_index_,
                                                                leader.progress, clock_);
        event.reason = limit.reason;
        event.lease_holder = limit.holder;
        event.lease_remaining = limit.lease_remaining;
    }
    Emit(event);
}

}  // namespace raft
