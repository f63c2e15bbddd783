// The leader's side of replication: sending entries, finding where logs meet, committing (§3.5,
// §3.6.2), and knowing that it still leads (§6.2).
#include <algorithm>
#include <utility>

#include "raft/check.h"
#include "raft/commit.h"
#include "raft/node.h"

namespace raft {

void Node::StartLeading(Index first_next) {
    Leader leader;
    // A leader by hand has no election behind it: its own vote is all that it shows.
    if (auto* candidate = std::get_if<Candidate>(&state_)) {
        leader.votes = std::move(candidate->votes.granted);
    } else {
        leader.votes = {id_};
    }
    for (const NodeId id : configuration().Members()) {
        if (id == id_) continue;
        Progress progress;
        progress.id = id;
        progress.next = first_next;
        progress.heard_at = clock_;
        MakeRoom(leader.progress).push_back(std::move(progress));
    }
    ready_.messages.reserve(leader.progress.size());
    leader.round = 1;
    leader.began.at(1) = clock_;
    leader.quorum_due = clock_ + options_.QuorumTimeout();
    // Leases that an earlier leader granted can still be out: it granted none after this election.
    leader.older_leases_until =
        std::max(shortened_leases_until_, clock_ + FollowerLeaseOnLeader(options_));
    state_ = std::move(leader);
}

void Node::BeginRound(Leader& leader) {
    leader.round += 1;
    leader.began.at(leader.round % Leader::kRoundsKept) = clock_;
}

ProposeResult Node::Propose(std::shared_ptr<const Payload> payload) {
    const Leader* const leader = leading();
    if (leader == nullptr) {
        Note(ProposalJudged{false, leader_, {}});
        return {false, {}, leader_};
    }
    if (leader->transfer.has_value()) {
        // Else the target would never have all of the log (§3.10).
        Note(ProposalJudged{false, std::nullopt, {}, true});
        return {false, {}, std::nullopt};
    }
    const EntryId entry{hard_.term, log_.last_index() + 1};
    Note(ProposalJudged{true, id_, entry});
    AppendAndSend({hard_.term, std::move(payload)}, LogReason::kProposed);
    return {true, entry, id_};
}

RAFT_FLAT void Node::AppendAndSend(Entry entry, LogReason reason) {
    AppendToLog(std::move(entry));
    const Index index = log_.last_index();
    Note(LogChanged{reason, index, index, log_.first_index(), index, hard_.term});
    for (Progress& progress : std::get<Leader>(state_).progress) SendPending(progress);
}

RAFT_APART void Node::Heartbeat() {
    auto* leader = std::get_if<Leader>(&state_);
    if (leader == nullptr) return;
    leader->since_heartbeat = 0;
    BeginRound(*leader);
    GiveUpSlowNewcomers();
    for (Progress& progress : leader->progress) {
        const bool again = progress.doubted;
        if (again) {
            progress.SendAgain();
            Note(ProgressJudged{progress.id, ProgressReason::kSentAgain, progress.state,
                                progress.next, progress.match});
        }
        if (progress.state == ProgressState::kSnapshot) {
            RemindOfSnapshot(progress);
            continue;
        }
        SendAppend(progress, 0);
        if (again) SendPending(progress);
        if (leader->transfer.has_value() && leader->transfer->told) MaybeTellToGo(progress);
    }
}

// Sends `count` entries from nextIndex on; without entries it is a heartbeat (§3.5). It need not
// wait for the own disk: it promises nothing about it (§10.2.1).
void Node::SendAppend(Progress& progress, std::size_t count) {
    const Index prev = progress.next - 1;
    const auto prev_term = log_.TermAt(prev);
    if (!prev_term.has_value()) return SendSnapshot(progress);  // Compacted away (§5.1).
    const bool blocked = options_.leader_disk == LeaderDisk::kBlocks && !under_way_.empty();
    auto& append = Begin<AppendEntries>(blocked ? ready_.promises : ready_.messages, progress.id);
    append.prev = {*prev_term, prev};
    append.commit = commit_index_;
    append.round = std::get<Leader>(state_).round;
    if (count > 0) append.entries = Slice(progress.next, count);
    if (count == 0 && options_.lease != 0) MaybeGrantLease(progress, append);
    const std::size_t sent = append.entries.size();
    if (sent > 0) progress.OnSent(prev + sent);
}

RAFT_FLAT void Node::SendPending(Progress& progress) {
    const std::size_t most = options_.max_entries == 0 ? log_.last_index() : options_.max_entries;
    const Index last =
        options_.leader_disk == LeaderDisk::kFirst ? saved_index_ : log_.last_index();
    while (progress.next <= last && progress.MaySend(options_.inflight)) {
        const Index before = progress.next;
        SendAppend(progress, std::min(most, static_cast<std::size_t>(last + 1 - before)));
        if (progress.next == before) return;  // Probing: one message, then wait for its answer.
    }
}

RAFT_FLAT void Node::OnAppendEntriesReply(const Message& message, const AppendEntriesReply& reply) {
    if (leading() == nullptr) return Ignore(message, IgnoreReason::kNotLeader);
    Progress* const progress = ProgressOf(message.from);
    if (progress == nullptr) {
        return Note(ProgressJudged{message.from, ProgressReason::kStranger});
    }
    Heard(*progress, reply.round);
    // Never back: an answer can overtake a later one.
    progress->lease_since = std::max(progress->lease_since, reply.clock);
    if (!reply.success) {
        OnRefusal(*progress, reply);
        return ConfirmReads();
    }

    ProgressReason reason = ProgressReason::kAccepted;
    if (reply.round < progress->anew_from) {
        reason = ProgressReason::kBeforeLoss;
    } else if (reply.match > log_.last_index()) {
        reason = ProgressReason::kImplausible;
    } else if (progress->state != ProgressState::kProbe && reply.match <= progress->match) {
        reason = ProgressReason::kAlreadyKnown;
    } else {
        progress->OnAccepted(reply.match);
    }
    Note(ProgressJudged{progress->id, reason, progress->state, progress->next, progress->match});
    if (reason == ProgressReason::kAccepted) OnMatched(*progress);
    if (leading() != nullptr && !leading()->reads.empty()) ConfirmReads();
}

void Node::OnMatched(Progress& progress) {
    const NodeId follower = progress.id;
    const Index match = progress.match;
    progress.matched_in = std::get<Leader>(state_).round;
    const Index configuration_before = configuration_index();
    if (match > commit_index_) MaybeCommit();
    // What was committed can have ended this leadership (§4.2.2).
    const Leader* const leader = leading();
    if (leader == nullptr) return;
    if (leader->change.has_value()) OnCaughtUpTo(follower, match);
    // Another configuration has another list of followers.
    const bool same = configuration_index() == configuration_before;
    Progress* const still = same ? &progress : ProgressOf(follower);
    if (still == nullptr) return;
    if (still->next <= log_.last_index()) SendPending(*still);
    if (leader->transfer.has_value()) MaybeTellToGo(*still);
}

ProgressReason Node::JudgeRefusal(const Progress& progress, const AppendEntriesReply& reply) const {
    // Before the first entry all logs agree: only the answer to a message of an earlier term, which
    // this server sent when it led before, echoes 0.
    if (reply.prev_index == 0) return ProgressReason::kTermOver;
    if (reply.prev_index <= progress.match) {
        // An answer can come late, or twice. But what was sent after the acknowledgement had come
        // cannot have been answered before it.
        const Leader& leader = std::get<Leader>(state_);
        const bool later = reply.round > progress.matched_in && reply.round <= leader.round;
        return later ? ProgressReason::kLost : ProgressReason::kAcknowledgedSince;
    }
    // Only a refusal at nextIndex - 1 says something new: one of an earlier message would move
    // nextIndex for no reason.
    if (reply.prev_index + 1 == progress.next) return ProgressReason::kBackedOff;
    // With more sent since, it can still mean that something was lost or overtaken. If nothing is
    // accepted until the next round of heartbeats, it was.
    const bool flying = progress.state == ProgressState::kReplicate;
    return flying && reply.prev_index < progress.next ? ProgressReason::kDoubted
                                                      : ProgressReason::kRefusalOutOfDate;
}

Index Node::NextAfter(const AppendEntriesReply& refusal) const {
    // §3.5: one step back; or past the whole conflicting term at once, to the last entry that this
    // log has of it, else to where it begins in the follower's log.
    if (options_.backoff != Backoff::kFast || refusal.conflict_index == 0) {
        return refusal.prev_index;
    }
    if (refusal.conflict_term == 0) return refusal.conflict_index;
    const auto own = log_.LastIndexOfTerm(refusal.conflict_term);
    return own.has_value() ? *own + 1 : refusal.conflict_index;
}

RAFT_APART void Node::OnRefusal(Progress& progress, const AppendEntriesReply& reply) {
    ProgressJudged judged{progress.id, JudgeRefusal(progress, reply)};
    judged.refused = reply.prev_index;
    if (judged.reason == ProgressReason::kDoubted) progress.doubted = true;
    if (judged.reason == ProgressReason::kBackedOff) {
        judged.fast = options_.backoff == Backoff::kFast && reply.conflict_index != 0;
        judged.conflict_term = reply.conflict_term;
        judged.conflict_index = reply.conflict_index;
        progress.OnRefused(NextAfter(reply));
    }
    if (judged.reason == ProgressReason::kLost) {
        // What it holds must be shown anew, or it would count for what it does not hold.
        progress.BeginAnew(std::min(NextAfter(reply), reply.prev_index),
                           std::get<Leader>(state_).round + 1);
    }
    judged.state = progress.state;
    judged.next = progress.next;
    judged.match = progress.match;
    Note(judged);
    if (judged.reason == ProgressReason::kBackedOff) SendPending(progress);
}

void Node::Heard(Progress& progress, std::uint64_t round) {
    const Leader& leader = std::get<Leader>(state_);
    progress.heard_at = clock_;
    if (round <= progress.acked_round || round > leader.round) return;
    progress.acked_round = round;
    const bool known = leader.round - round < Leader::kRoundsKept;
    if (known && round >= leader.lease_from_round) {
        progress.acked_since = leader.began.at(round % Leader::kRoundsKept);
    }
}

Micros Node::HeardMajorityAt() const {
    return QuorumValue(configuration(), [this](NodeId id) {
        if (id == id_) return clock_;
        const Progress* const progress = leading()->Of(id);
        return progress == nullptr ? Micros{0} : progress->heard_at;
    });
}

RAFT_APART bool Node::CheckQuorum(Leader& leader) {
    // §6.2: a leader that hears no majority for an election timeout may be the only one that still
    // takes it for the leader; its clients had better ask somebody else.
    const Micros too_late = HeardMajorityAt() + options_.QuorumTimeout();
    leader.quorum_due = options_.quorum_periodic ? clock_ + options_.QuorumTimeout() : too_late;
    if (too_late > clock_) return true;
    SetLeader(std::nullopt);
    BecomeFollower(options_.quorum_timeout == 0 ? RoleReason::kNoQuorum
                                                : RoleReason::kQuorumTimeout);
    return false;
}

bool Node::CommittedOwnTerm() const {
    return log_.TermAt(commit_index_) == hard_.term;
}

RAFT_FLAT void Node::MaybeCommit() {
    auto* leader = std::get_if<Leader>(&state_);
    RAFT_CHECK(leader != nullptr);
    if (Broken(Rule::kLeaveWhenCommitted) && !IsVoter(id_)) {
        // The others may not be able to go on without it yet (§4.2.2).
        SetLeader(std::nullopt);
        return BecomeFollower(RoleReason::kLeftEarly);
    }
    leader->commit_again_at = 0;
    // The own entries count once they are durable, like everybody's (§10.2.1).
    const Index own_match = saved_index_;
    // Most answers complete no majority, even if everybody who holds something new were a voter.
    std::size_t further = own_match > commit_index_ ? 1 : 0;
    for (const Progress& one : leader->progress) further += one.match > commit_index_ ? 1 : 0;
    if (further < MajorityOf(configuration().voters.size())) return;
    const Index stored = QuorumValue(configuration(), [&](NodeId id) {
        if (id == id_) return own_match;
        const Progress* const progress = leader->Of(id);
        return progress == nullptr ? Index{0} : progress->match;
    });
    if (stored <= commit_index_) return;
    CommitHeldBack held;
    const Index quorum = std::min(stored, LeaseLimit(*leader, held));
    const CommitJudgement judged =
        JudgeCommit(log_, hard_.term, commit_index_, quorum, options_.rules);
    if (quorum < stored) leader->commit_again_at = clock_ + held.for_another;
    if (judged.verdict == CommitVerdict::kAdvanced) {
        const bool own = judged.entry_term == hard_.term;
        AdvanceCommit(judged.index, own ? CommitReason::kMajority : CommitReason::kAnyTerm);
        return AfterCommit();
    }
    if (judged.verdict == CommitVerdict::kOlderTerm) {
        held = {judged.index, judged.entry_term, hard_.term};
    } else if (quorum == stored) {
        return;
    } else {
        held.index = stored;
        held.entry_term = *log_.TermAt(stored);
        held.current_term = hard_.term;
    }
    if (leader->held_back == held.index) return;
    leader->held_back = held.index;
    Note(held);
}

RAFT_APART void Node::AfterCommit() {
    if (!CommittedOwnTerm()) return;
    BeginWaitingReads();
    AfterConfigurationCommit();
}

Progress* Node::ProgressOf(NodeId id) {
    Leader& leader = std::get<Leader>(state_);
    // Mostly they are S1, S2, and so on without a gap, but for this one.
    const std::size_t guess = Number(id) - std::size_t{id > id_ ? 2U : 1U};
    if (guess < leader.progress.size() && leader.progress[guess].id == id)
        return &leader.progress[guess];
    return const_cast<Progress*>(leader.Of(id));
}

}  // namespace raft
