// Builds the longer events of event.h, so that a handler emits each in one line. Nothing here
// affects the protocol's decisions.
#include <algorithm>

#include "raft/protocol/node.h"

namespace raft {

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

void Node::Ignore(const Message& message, IgnoreReason reason) {
    Emit(MessageIgnored{message.from, TypeOf(message), message.term, reason, current_term_});
}

// ---- Elections ----

// Call after InitLeaderState.
void Node::EmitElectionWon() {
    const auto votes_in = [&](const std::vector<NodeId>& voters) {
        return static_cast<std::uint32_t>(std::ranges::count_if(
            leader_state().votes, [&](NodeId id) { return Contains(voters, id); }));
    };
    const Configuration& config = configuration();
    Emit(RoleChanged{Role::kCandidate, Role::kLeader, current_term_, RoleReason::kWonElection,
                     votes_in(config.voters), static_cast<std::uint32_t>(config.voters.size()),
                     votes_in(config.outgoing),
                     static_cast<std::uint32_t>(config.outgoing.size())});
}

// Call before the vote is recorded.
void Node::EmitVote(const Message& message, const RequestVote& request, VoteVerdict verdict) {
    VoteJudged event{{message.from, message.term, request.last_log}, verdict, ballot()};
    event.pre = request.pre;
    event.overridden = !request.pre && request.transfer && options_.check_quorum &&
                       LeaderStickiness() == VoteVerdict::kLeaderHeard;
    if (verdict == VoteVerdict::kLeaderHeard || verdict == VoteVerdict::kLeaderNamed) {
        event.ago = static_cast<std::uint32_t>(clock_ - leader_heard_at_);
    } else if (verdict == VoteVerdict::kRestarted) {
        event.ago = static_cast<std::uint32_t>(clock_ - restarted_at_);
    }
    Emit(event);
}

// Call after the reply is recorded.
void Node::EmitVoteCount(NodeId voter, bool granted, CountVerdict verdict, bool pre) {
    const VoteReplies* const votes = pre ? precandidate() : candidate();
    const auto votes_in = [&](const std::vector<NodeId>& voters) {
        std::uint32_t count = 0;
        if (votes == nullptr) return count;
        for (const NodeId id : votes->granted) count += Contains(voters, id) ? 1U : 0U;
        return count;
    };
    const Configuration& config = configuration();
    VoteCounted event{voter, pre ? current_term_ + 1 : current_term_, granted, verdict};
    event.pre = pre;
    event.granted_by = VotersWhere(
        config, [&](NodeId id) { return votes != nullptr && votes->Of(id) == Answer::kYes; });
    event.votes = votes_in(config.voters);
    event.needed = static_cast<std::uint32_t>(MajorityOf(config.voters.size()));
    if (config.joint()) {
        event.votes_outgoing = votes_in(config.outgoing);
        event.needed_outgoing = static_cast<std::uint32_t>(MajorityOf(config.outgoing.size()));
    }
    Emit(event);
}

// ---- Replication ----

// Call before the log changes. For kAccepted, `conflict` is the first index to be deleted, if any.
void Node::EmitAppend(const Message& message, const AppendEntries& request, AppendVerdict verdict,
                      std::optional<Index> conflict) {
    AppendJudged event{message.from, message.term, verdict, request.prev_log};
    event.entries = static_cast<std::uint32_t>(request.entries.size());
    event.own_last = log_.last_index();
    event.outdated = message.term < current_term_;
    event.current_term = current_term_;
    event.commit_index = commit_index_;
    event.leader_commit = request.leader_commit;
    if (verdict == AppendVerdict::kAccepted) {
        const Index last_kept = conflict.has_value() ? *conflict - 1 : log_.last_index();
        event.own_last =
            std::max<Index>(last_kept, request.prev_log.index + request.entries.size());
        event.appended = static_cast<std::uint32_t>(event.own_last - last_kept);
    }
    if (verdict == AppendVerdict::kConflict || verdict == AppendVerdict::kCommitted) {
        event.own_term_at_prev = *log_.TermAt(request.prev_log.index);
    }
    Emit(event);
}

// Call after the entries [first, last] were added or removed.
void Node::EmitLogChange(LogReason reason, Index first, Index last) {
    Emit(LogChanged{reason, first, last, log_.first_index(), log_.last_index(), log_.last().term});
}

// Call after step 3 of AppendEntries deleted the entries [first, last].
void Node::EmitLogDeletion(Index first, Index last) {
    const bool unchecked = HasBug(Bug::kAlwaysTruncate);
    EmitLogChange(unchecked ? LogReason::kDropped : LogReason::kConflict, first, last);
}

// Call before commitIndex changes.
void Node::EmitCommit(Index index, CommitReason reason) {
    const bool joint = reason == CommitReason::kMajority && configuration().joint();
    CommitAdvanced event{reason, commit_index_, index, *log_.TermAt(index), joint};
    if (const Leader* const leader = leading()) {
        event.stored_by = VotersWhere(configuration(), [&](NodeId id) {
            if (id == id_) return saved_index_ >= index;
            const Progress* const progress = leader->Of(id);
            return progress != nullptr && progress->match_index >= index;
        });
    }
    Emit(event);
}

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
void Node::EmitCommitHeldBack(const CommitJudgement& judged, Index replicated) {
    if (replicated <= commit_index_) return;
    const bool older_term = judged.verdict == CommitVerdict::kOlderTerm;
    const Index index = older_term ? judged.index : replicated;
    if (leader_state().held_back == index) return;
    leader_state().held_back = index;
    CommitHeldBack event{index, *log_.TermAt(index), current_term_, HoldBackReason::kOlderTerm};
    if (!older_term) {
        const LeaseLimit limit = FindLeaseLimit();
        event.reason = limit.reason;
        event.holder = limit.holder;
        event.lease_remaining = limit.remaining;
    }
    Emit(event);
}

void Node::EmitProgress(const Progress& progress, ProgressReason reason) {
    Emit(ProgressJudged{progress.id, reason, progress.state, progress.next_index,
                        progress.match_index});
}

void Node::EmitRejection(const Progress& progress, ProgressReason reason,
                         const AppendEntriesReply& reply) {
    ProgressJudged event{progress.id, reason, progress.state, progress.next_index,
                         progress.match_index};
    event.rejected_index = reply.prev_log_index;
    if (reason == ProgressReason::kBackedOff) {
        event.fast = options_.backoff == Backoff::kFast && reply.conflict_index != 0;
        event.conflict_term = reply.conflict_term;
        event.conflict_index = reply.conflict_index;
    }
    Emit(event);
}

// ---- Snapshots ----

void Node::EmitSnapshotProgress(const Progress& progress, ProgressReason reason,
                                Index snapshot_index, std::uint64_t total) {
    ProgressJudged event{progress.id, reason, progress.state, progress.next_index,
                         progress.match_index};
    event.last_included_index = snapshot_index;
    if (reason != ProgressReason::kChunkOutOfDate) {
        event.stored = reason == ProgressReason::kInstalled ? total : progress.stored;
        event.total = total;
    }
    Emit(event);
}

// Call before the log changes.
void Node::EmitChunk(const Message& message, const InstallSnapshot& request,
                     SnapshotVerdict verdict, std::uint64_t stored) {
    SnapshotJudged event{message.from, message.term, verdict, request.last_included};
    event.offset = request.offset;
    event.size = request.data == nullptr ? 0 : request.data->size();
    event.stored = stored;
    event.current_term = current_term_;
    event.kept_log = verdict == SnapshotVerdict::kInstalled && log_.Matches(request.last_included);
    Emit(event);
}

// ---- Membership and reads ----

// Call before the change starts.
void Node::EmitChange(const MembershipChange& change, ChangeVerdict verdict) {
    const bool accepted = verdict == ChangeVerdict::kAccepted;
    const bool any_new = std::any_of(change.voters.begin(), change.voters.end(),
                                     [&](NodeId id) { return !IsVoter(id); });
    ChangeJudged event{change.kind, verdict, change.server};
    event.catch_up =
        accepted && (change.kind == ChangeKind::kAdd || change.kind == ChangeKind::kPromote ||
                     (change.kind == ChangeKind::kReplace && any_new));
    event.early = accepted && !CommittedOwnTerm();
    event.overlapping = accepted && configuration_pending();
    event.unasked = change.unasked;
    Emit(event);
}

void Node::EmitCatchUp(const CatchUp& newcomer, CatchUpReason reason, Micros lasted) {
    // A round with nothing to send ends at once, and does not show that the server is running.
    const std::optional<Micros> silence = SilenceOf(newcomer.server);
    if (reason == CatchUpReason::kCaughtUp && silence.has_value()) {
        reason = CatchUpReason::kSilent;
        lasted = *silence;
    }
    Emit(CatchUpEvent{newcomer.server, reason, newcomer.round, newcomer.target, lasted});
}

void Node::EmitConfiguration(ConfigurationReason reason) {
    const Configuration& config = configuration();
    Emit(ConfigurationChanged{
        configuration_index(), reason, static_cast<std::uint32_t>(config.voters.size()),
        static_cast<std::uint32_t>(config.outgoing.size()),
        static_cast<std::uint32_t>(config.learners.size()), config_when_applied()});
}

void Node::EmitLeaderRead(const PendingRead& read, ReadReason reason, Micros lease_left) {
    const NodeId follower = read.from == id_ ? NodeId{} : read.from;
    Emit(ReadJudged{read.read, reason, read.index, read.round, follower, lease_left});
}

}  // namespace raft
