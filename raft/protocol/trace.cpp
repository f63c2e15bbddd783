// Builds the longer events of event.h. Nothing here affects the protocol's decisions.
#include "raft/protocol/trace.h"

#include <algorithm>

namespace raft::trace {

namespace {

// Returns the voters of `config` for which `included` is true.
template <typename Predicate>
ServerMask VotersWhere(const Configuration& config, const Predicate& included) {
    ServerMask mask = 0;
    for (const std::vector<NodeId>* voters : {&config.voters, &config.outgoing}) {
        for (const NodeId id : *voters) {
            if (!included(id)) continue;
            if (Number(id) - 1 >= 64) return 0;
            mask |= ServerMask{1} << (Number(id) - 1);
        }
    }
    return mask;
}

}  // namespace

// ---- Elections ----

RoleChanged ElectionWon(const Node& node) {
    const auto votes_in = [&](const std::vector<NodeId>& voters) {
        return static_cast<std::uint32_t>(std::ranges::count_if(
            node.leading()->votes, [&](NodeId id) { return Contains(voters, id); }));
    };
    const Configuration& config = node.configuration();
    return {Role::kCandidate,          Role::kLeader,
            node.current_term(),       RoleReason::kWonElection,
            votes_in(config.voters),   static_cast<std::uint32_t>(config.voters.size()),
            votes_in(config.outgoing), static_cast<std::uint32_t>(config.outgoing.size())};
}

VoteJudged Vote(const Node& node, const Message& message, const RequestVote& request,
                VoteVerdict verdict) {
    VoteJudged event{{message.from, message.term, request.last_log}, verdict, node.ballot()};
    event.pre = request.pre;
    event.overridden = !request.pre && request.transfer && node.options().check_quorum &&
                       node.LeaderStickiness() == VoteVerdict::kLeaderHeard;
    if (verdict == VoteVerdict::kLeaderHeard || verdict == VoteVerdict::kLeaderNamed) {
        event.ago = static_cast<std::uint32_t>(node.clock() - node.leader_heard_at());
    } else if (verdict == VoteVerdict::kRestarted) {
        event.ago = static_cast<std::uint32_t>(node.clock() - node.restarted_at());
    }
    return event;
}

VoteCounted VoteCount(const Node& node, NodeId voter, bool granted, CountVerdict verdict,
                      bool pre) {
    const VoteReplies* const votes = pre ? node.precandidate() : node.candidate();
    const auto votes_in = [&](const std::vector<NodeId>& voters) {
        std::uint32_t count = 0;
        if (votes == nullptr) return count;
        for (const NodeId id : votes->granted) count += Contains(voters, id) ? 1U : 0U;
        return count;
    };
    const Configuration& config = node.configuration();
    VoteCounted event{voter, pre ? node.current_term() + 1 : node.current_term(), granted, verdict};
    event.pre = pre;
    event.granted_by = VotersWhere(
        config, [&](NodeId id) { return votes != nullptr && votes->Of(id) == Answer::kYes; });
    event.votes = votes_in(config.voters);
    event.needed = static_cast<std::uint32_t>(MajorityOf(config.voters.size()));
    if (config.joint()) {
        event.votes_outgoing = votes_in(config.outgoing);
        event.needed_outgoing = static_cast<std::uint32_t>(MajorityOf(config.outgoing.size()));
    }
    return event;
}

// ---- Replication ----

AppendJudged Append(const Node& node, const Message& message, const AppendEntries& request,
                    AppendVerdict verdict, std::optional<Index> conflict) {
    AppendJudged event{message.from, message.term, verdict, request.prev_log};
    event.entries = static_cast<std::uint32_t>(request.entries.size());
    event.own_last = node.log().last_index();
    event.outdated = message.term < node.current_term();
    event.current_term = node.current_term();
    event.commit_index = node.commit_index();
    event.leader_commit = request.leader_commit;
    if (verdict == AppendVerdict::kAccepted) {
        const Index last_kept = conflict.has_value() ? *conflict - 1 : node.log().last_index();
        event.own_last =
            std::max<Index>(last_kept, request.prev_log.index + request.entries.size());
        event.appended = static_cast<std::uint32_t>(event.own_last - last_kept);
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
    const bool joint = reason == CommitReason::kMajority && node.configuration().joint();
    CommitAdvanced event{reason, node.commit_index(), index, *node.log().TermAt(index), joint};
    if (const Leader* const leader = node.leading()) {
        event.stored_by = VotersWhere(node.configuration(), [&](NodeId id) {
            if (id == node.id()) return node.saved_index() >= index;
            const Progress* const progress = leader->Of(id);
            return progress != nullptr && progress->match_index >= index;
        });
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
        event.fast = backoff == Backoff::kFast && reply.conflict_index != 0;
        event.conflict_term = reply.conflict_term;
        event.conflict_index = reply.conflict_index;
    }
    return event;
}

// ---- Snapshots ----

ProgressJudged SnapshotProgress(const Progress& progress, ProgressReason reason,
                                Index snapshot_index, std::uint64_t total) {
    ProgressJudged event = ProgressUpdate(progress, reason);
    event.last_included_index = snapshot_index;
    if (reason != ProgressReason::kChunkOutOfDate) {
        event.stored = reason == ProgressReason::kInstalled ? total : progress.sending->stored();
        event.total = total;
    }
    return event;
}

SnapshotJudged Chunk(const Node& node, const Message& message, const InstallSnapshot& request,
                     SnapshotVerdict verdict, std::uint64_t stored) {
    SnapshotJudged event{message.from, message.term, verdict, request.last_included};
    event.offset = request.offset;
    event.size = request.data == nullptr ? 0 : request.data->size();
    event.stored = stored;
    event.current_term = node.current_term();
    event.kept_log =
        verdict == SnapshotVerdict::kInstalled && node.log().Matches(request.last_included);
    return event;
}

// ---- Membership ----

ChangeJudged Change(const Node& node, const MembershipChange& change, ChangeVerdict verdict) {
    const bool accepted = verdict == ChangeVerdict::kAccepted;
    const bool any_new = std::any_of(change.voters.begin(), change.voters.end(),
                                     [&](NodeId id) { return !node.configuration().IsVoter(id); });
    ChangeJudged event{change.kind, verdict, change.server};
    event.catch_up =
        accepted && (change.kind == ChangeKind::kAdd || change.kind == ChangeKind::kPromote ||
                     (change.kind == ChangeKind::kReplace && any_new));
    event.early = accepted && !node.CommittedOwnTerm();
    event.overlapping = accepted && node.configuration_pending();
    event.by_autopilot = change.by_autopilot;
    return event;
}

CatchUpEvent CatchUpRound(const Node& node, CatchUpEvent result) {
    // A round with nothing to send ends at once, and does not show that the server is running.
    const std::optional<Micros> silence = node.SilenceOf(result.server);
    if (result.reason == CatchUpReason::kCaughtUp && silence.has_value()) {
        result.reason = CatchUpReason::kSilent;
        result.lasted = *silence;
    }
    return result;
}

ConfigurationChanged ConfigurationChange(const Node& node, ConfigurationReason reason) {
    const Configuration& config = node.configuration();
    return {node.configuration_index(),
            reason,
            static_cast<std::uint32_t>(config.voters.size()),
            static_cast<std::uint32_t>(config.outgoing.size()),
            static_cast<std::uint32_t>(config.learners.size()),
            node.config_when_applied()};
}

// ---- Reads ----

ReadJudged LeaseRead(const Node& node, const PendingRead& read, std::optional<Micros> left) {
    ReadReason reason = ReadReason::kNoLeases;
    if (left.has_value()) {
        reason = *left > 0 ? ReadReason::kLeaderLeaseValid : ReadReason::kNoLease;
    } else if (node.options().HasLeases()) {
        reason = ReadReason::kLeaseRevoked;
    }
    ReadJudged event = read.Event(node.id(), reason);
    event.left = left.value_or(0);
    return event;
}

}  // namespace raft::trace

namespace raft {

// Reports that step 5 of AppendEntries left entries below leaderCommit uncommitted.
void Node::EmitIfCommitUnmatched(const Message& message, const AppendEntries& request) {
    if (request.leader_commit <= commit_index_ || commit_index_ == log_.last_index()) return;
    // A log that ends in the leader's term matches the leader's entirely (Log Matching).
    if (log_.last().term == message.term) return;
    Emit(CommitHeldBack{.index = request.leader_commit,
                        .entry_term = *log_.TermAt(commit_index_ + 1),
                        .current_term = current_term_,
                        .reason = HoldBackReason::kUnmatched,
                        .matched = commit_index_});
}

// Reports, once per index, why entries up to `replicated` are on a majority but not committed.
void Node::EmitIfCommitHeldBack(const CommitJudgement& judged, Index replicated) {
    if (replicated <= commit_index_) return;
    const bool older_term = judged.verdict == CommitVerdict::kOlderTerm;
    const Index index = older_term ? judged.index : replicated;
    Leader& leader = leader_state();
    if (leader.held_back == index) return;
    leader.held_back = index;
    CommitHeldBack event{index, *log_.TermAt(index), current_term_, HoldBackReason::kOlderTerm};
    if (!older_term) {
        const LeaseLimit limit =
            leader.lease_barrier.FindLimit(replicated, commit_index_, leader.progress, clock_);
        event.reason = limit.reason;
        event.holder = limit.holder;
        event.lease_remaining = limit.remaining;
    }
    Emit(event);
}

}  // namespace raft
