// The bodies of the injectable bugs that do not fit on their guard line (bugs.h lists all bugs).
// Everything here is deliberately wrong, and a correct server depends on none of it.
#include <algorithm>
#include <utility>

#include "raft/protocol/node.h"
#include "raft/protocol/trace.h"

namespace raft {

std::vector<Bug> BugSet::List() const {
    std::vector<Bug> bugs;
    for (std::size_t i = 0; i < kBugCount; ++i) {
        if (Has(static_cast<Bug>(i))) bugs.push_back(static_cast<Bug>(i));
    }
    return bugs;
}

// ---- Quorums ----

std::size_t BugSet::ElectionQuorum(std::size_t voter_count) const {
    using enum Bug;
    if (Has(kElectAlone)) return 1;
    if (Has(kElectionQuorum2)) return std::min<std::size_t>(voter_count, 2);
    if (Has(kElectionQuorum4)) return std::min<std::size_t>(voter_count, 4);
    if (Has(kElectUnanimously)) return voter_count;
    // "At least half" and "more than half" differ only for an even number of voters.
    return Has(kHalfOfVotesWins) ? (voter_count + 1) / 2 : MajorityOf(voter_count);
}

std::size_t BugSet::CommitQuorum(std::size_t voter_count) const {
    using enum Bug;
    if (Has(kCommitAlone)) return 1;
    if (Has(kCommitQuorum2)) return std::min<std::size_t>(voter_count, 2);
    if (Has(kCommitQuorum4)) return std::min<std::size_t>(voter_count, 4);
    if (Has(kCommitUnanimously)) return voter_count;
    return Has(kSmallQuorum) ? std::max<std::size_t>(voter_count / 2, 1) : MajorityOf(voter_count);
}

std::optional<std::uint32_t> BugSet::FixedServerCount() const {
    using enum Bug;
    if (Has(kElectionQuorum2, kElectionQuorum4, kCommitQuorum2, kCommitQuorum4)) return 5;
    return std::nullopt;
}

// In a joint configuration, this and the next function need a quorum of both sets.
bool Node::HasChangedQuorum(const VoteReplies& votes) const {
    const auto has_quorum_of = [&](const std::vector<NodeId>& voters) {
        const auto count = std::ranges::count_if(votes.granted_by,
                                                 [&](NodeId id) { return Contains(voters, id); });
        return voters.empty() ||
               static_cast<std::size_t>(count) >= options_.bugs.ElectionQuorum(voters.size());
    };
    return has_quorum_of(configuration().voters) && has_quorum_of(configuration().outgoing_voters);
}

Index Node::IndexOnChangedQuorum() const {
    Index lowest_index = log_.last_index();
    for (const auto* const voters : {&configuration().voters, &configuration().outgoing_voters}) {
        if (voters->empty()) continue;
        std::vector<Index> match_indexes;
        for (const NodeId id : *voters)
            match_indexes.push_back(id == id_ ? saved_index_ : MatchIndexOf(id));
        std::sort(match_indexes.rbegin(), match_indexes.rend());
        const std::size_t quorum_size = options_.bugs.CommitQuorum(voters->size());
        lowest_index = std::min(lowest_index, match_indexes[quorum_size - 1]);
    }
    return lowest_index;
}

// ---- Persistent state ----

// vote-before-term: the first of two writes clears votedFor, and keeps the old term. All other
// output but the events waits for the second, which the next TakeReady requests.
void Node::WriteVoteFirst(Ready& ready) {
    ready.events = TakeEvents();
    ready.write_number = ++last_write_number_;
    ready.hard_state = HardState{std::exchange(written_term_, current_term_), std::nullopt};
    pending_writes_.push_back({.write_number = ready.write_number});
}

// Changes the write that RequestWrite has put into `ready`.
void Node::ChangeWrite(Ready& ready) {
    using enum Bug;
    if (HasBug(kTermFromLog)) {
        ready.hard_state = ready.hard_state.value_or(HardState{0, voted_for_});
        ready.hard_state->term = log_.last().term;
    }
    if (HasBug(kForgetVote, kForgetTerm) && ready.hard_state) ready.hard_state->voted_for.reset();
    if (HasBug(kForgetTerm) && ready.hard_state) ready.hard_state->term = 0;
    // The disk would keep the entries after the snapshot, unless it is told to delete them.
    const bool replaces_log = HasBug(kSnapshotDiscardsLog) && ready.snapshot != nullptr;
    if (replaces_log) {
        ready.first_changed_index = log_.first_index();
        ready.entries = log_.Slice(log_.first_index(), log_.last_index() - log_.base().index);
    }
    if (HasBug(kPersistOnlyCommitted)) {
        const Index unchanged_index = ready.first_changed_index.value_or(log_.last_index() + 1) - 1;
        const Index kept_index =
            std::max(std::min(written_index_, unchanged_index), log_.base().index);
        ready.first_changed_index = kept_index + 1;
        ready.entries =
            log_.Slice(kept_index + 1, std::max(commit_index_, kept_index) - kept_index);
    }
}

// continue-after-failed-write: the leader's next entries reuse the indexes and the term of entries
// that its followers may already store.
void Node::DropUnsavedEntries() {
    const Index last_index = log_.last_index();
    TruncateLog(saved_index_);
    written_index_ = saved_index_;
    first_unsaved_index_.reset();
    pending_writes_.clear();
    for (Progress& progress : leader_state().progress) {
        if (std::max(progress.next_index - 1, progress.unacked_last_index) <= saved_index_)
            continue;
        progress.match_index = std::min(progress.match_index, saved_index_);
        if (progress.state == ProgressState::kSnapshot) progress.EndSnapshot();
        progress.BecomeProbe();
    }
    Emit(trace::LogChange(log_, LogReason::kRolledBack, saved_index_ + 1, last_index));
}

// ---- Terms, timers and elections ----

// count-old-answers: a reply from an earlier term is processed as if it belonged to this one.
void Node::AcceptStaleReply(const Message& message) {
    Emit(MessageIgnored{message.from, TypeOf(message), message.term, IgnoreReason::kNotIgnored,
                        current_term_});
    Dispatch(message);
}

bool Node::BugStopsElectionTimer() const {
    const std::vector<NodeId>& voters = configuration().voters;
    return (HasBug(Bug::kFirstServerCampaigns) && !voters.empty() && voters.front() != id_) ||
           (HasBug(Bug::kCandidateWaits) && role() == Role::kCandidate) ||
           (HasBug(Bug::kRemovedNeverCampaigns) && !IsVoter(id_));
}

// last-voter-keeps-term: the term may already have had another leader.
bool Node::LeadWithoutElection() {
    if (current_term_ == 0 || configuration().joint() || configuration().voters != std::vector{id_})
        return false;
    state_ = Candidate{{{id_}, {}}};
    BecomeLeader();
    return true;
}

// ask-a-majority: keeps the requests to the first voters that would complete a majority.
void Node::WithdrawSpareVoteRequests() {
    if (configuration().joint() || !IsVoter(id_)) return;
    std::vector<Message>& messages = ready_.messages_after_persist;
    // The term has just begun, so its only messages are the requests.
    const auto first_request = std::ranges::find(messages, current_term_, &Message::term);
    const auto earlier_count = static_cast<std::size_t>(first_request - messages.begin());
    const std::size_t kept_count = earlier_count + MajorityOf(configuration().voters.size()) - 1;
    messages.resize(std::min(kept_count, messages.size()));
}

// check-quorum-without-self: the followers that have replied must be a majority by themselves.
bool Node::CheckQuorumOfFollowers() {
    const Micros heard_at = MajorityValue(&Progress::last_reply_at, kDistantPast);
    if (heard_at + options_.election_timeout_min > clock_) return true;
    StepDown(RoleReason::kUncountedSelf);
    return false;
}

// ---- The RequestVote receiver ----

void ChangeVoteInputs(const BugSet& bugs, Ballot& ballot, Candidacy& candidacy) {
    using enum Bug;
    EntryId& own_last = ballot.last_log_id;
    EntryId& candidate_last = candidacy.last_log_id;
    if (bugs.Has(kVoteInOldTerm)) candidacy.term = ballot.current_term;
    if (bugs.Has(kVoteOnce) && ballot.voted_for.has_value())
        ballot.voted_for = NodeId{Number(candidacy.candidate_id) + 1};  // Any other server.
    if (bugs.Has(kVoteForAll)) ballot.voted_for.reset();
    if (bugs.Has(kLastTermAndLength) && candidate_last.index < own_last.index) candidate_last = {};
    if (bugs.Has(kLastTermOnly)) {
        own_last.index = candidate_last.index = 0;
    } else if (bugs.Has(kLongerLogWins)) {
        own_last.term = candidate_last.term = 0;
    }
    if (bugs.Has(kStrictlyLongerLog)) own_last.index += 1;
    if (bugs.Has(kVoteWithoutLogCheck)) own_last = {};
}

bool Node::OverruleVoteReply(NodeId candidate, bool granted) {
    using enum Bug;
    if (!HasBug(kUnrecordedVote, kVoteKeepsTimer, kRefusalRestartsTimer, kSilentRejection,
                kVoteBeforeDisk))
        return false;
    if (granted && !HasBug(kUnrecordedVote)) SetVotedFor(candidate);
    if (granted && !HasBug(kVoteKeepsTimer)) ResetElectionTimer(TimerReason::kVoteGranted);
    if (!granted && HasBug(kRefusalRestartsTimer)) ResetElectionTimer(TimerReason::kVoteRejected);
    if (!granted && HasBug(kSilentRejection)) return true;
    const RequestVoteReply reply{.vote_granted = granted};
    HasBug(kVoteBeforeDisk) ? Send(candidate, reply) : SendAfterPersist(candidate, reply);
    return true;
}

// ---- The AppendEntries receiver ----

void Node::ChangeAppendInputs(const AppendEntries& request, Term& term, EntryId& prev_log,
                              Index& leader_commit) const {
    if (HasBug(Bug::kObeyOldLeader)) term = current_term_;
    if (HasBug(Bug::kIgnoreLeaderCommit)) leader_commit = 0;
    if (!SkipsConsistencyCheck(request) || prev_log.index < log_.base().index) return;
    prev_log = log_.base();  // It always matches.
    // The log may end before prevLogIndex, and step 5 cannot commit beyond its end.
    leader_commit = std::min<Index>(leader_commit, log_.last_index() + request.entries.size());
}

// The leader then counts this log as a replica, and step 5 commits whatever it holds.
bool Node::SkipsConsistencyCheck(const AppendEntries& request) const {
    return HasBug(Bug::kNoConsistencyCheck) ||
           (HasBug(Bug::kHeartbeatWithoutCheck) && request.entries.empty());
}

// always-truncate: step 3 deletes all uncommitted entries after prevLogIndex.
std::optional<Index> Node::FirstDroppedIndex(const AppendEntries& request) const {
    const Index kept_index = std::max(request.prev_log.index, commit_index_);
    return kept_index < log_.last_index() ? std::optional(kept_index + 1) : std::nullopt;
}

// keep-after-conflict: steps 3 and 4 overwrite the conflicting entries but keep those that follow
// the request's last entry, which violates Log Matching.
bool Node::OverwriteInPlace(const AppendEntries& request, Index conflict_index) {
    const Index last_new_index = request.prev_log.index + request.entries.size();
    if (last_new_index >= log_.last_index()) return false;
    const Entries tail = log_.Slice(last_new_index + 1, log_.last_index() - last_new_index);
    TruncateLog(conflict_index - 1);
    Emit(trace::LogDeletion(*this, conflict_index, last_new_index));
    AppendNewEntries(request);
    for (const Entry& entry : tail) AppendToLog(entry);
    Emit(trace::LogChange(log_, LogReason::kKept, last_new_index + 1, log_.last_index()));
    return true;
}

// clear-log-on-mismatch: a leader may have committed these entries without this server knowing.
void Node::DropUncommittedEntries() {
    const Index last_index = log_.last_index();
    if (last_index == commit_index_) return;
    TruncateLog(commit_index_);
    Emit(trace::LogChange(log_, LogReason::kDropped, commit_index_ + 1, last_index));
}

// snapshot-without-config: the membership changes that the snapshot replaces are lost.
std::shared_ptr<const Snapshot> Node::WithOwnConfiguration(Snapshot snapshot) const {
    const IndexedConfiguration& own =
        configurations_.AsOf(std::min(commit_index_, snapshot.last_included.index));
    snapshot.configuration = own.configuration;
    snapshot.configuration_index = own.index;
    return std::make_shared<const Snapshot>(std::move(snapshot));
}

// commit-own-log: step 5 limits leaderCommit by the end of this log instead of by `last_new_index`.
void Node::CommitBeyond(Index last_new_index, Index leader_commit) {
    const Index new_commit_index = std::min(leader_commit, log_.last_index());
    if (new_commit_index > std::max(last_new_index, commit_index_))
        AdvanceCommit(new_commit_index, CommitReason::kOwnLog);
}

// ---- Leaders ----

void Node::ChangeInitialProgress() {
    for (Progress& progress : leader_state().progress) {
        if (HasBug(Bug::kMatchFromLastIndex)) {
            progress.match_index = log_.last_index();
        } else if (HasBug(Bug::kNextFrom1)) {
            progress.next_index = 1;
        }
    }
}

bool Node::OverruleCommit(const CommitJudgement& judgement) {
    if (HasBug(Bug::kCountOldTerms) && judgement.verdict == CommitVerdict::kOlderTerm) {
        AdvanceCommit(judgement.index, CommitReason::kAnyTerm);
        return true;
    }
    const Index next = commit_index_ + 1;
    if (!HasBug(Bug::kStopAtOldTerm) || judgement.verdict != CommitVerdict::kAdvanced ||
        log_.TermAt(next) == current_term_)
        return false;
    EmitIfCommitHeldBack({CommitVerdict::kOlderTerm, next, *log_.TermAt(next)}, judgement.index);
    return true;
}

// read-own-state: the leader serves a read without checking that it has not been deposed.
void Node::ReadWithoutConfirming(std::uint64_t read_id, NodeId from) {
    Emit(PendingRead{read_id, from, last_applied_}.Event(id_, ReadReason::kOwnState));
    outbox().FinishRead(read_id, from, last_applied_);
}

}  // namespace raft
