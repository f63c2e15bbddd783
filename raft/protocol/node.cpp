// Figure 2, "All Servers": message dispatch, terms, changes to the log, persistence and applying.
#include "raft/protocol/node.h"

#include <algorithm>
#include <utility>

#include "raft/base/check.h"
#include "raft/protocol/trace.h"

namespace raft {

namespace {

// Combines lambdas into one visitor for std::visit.
template <class... Each>
struct Handler : Each... {
    using Each::operator()...;
};
template <class... Each>
Handler(Each...) -> Handler<Each...>;

bool Plausible(EntryId id) {
    return id.term <= kNumberMax && id.index <= kNumberMax;
}

// Whether all terms, indexes and offsets are small enough that arithmetic on them cannot overflow.
bool Plausible(const Message& message) {
    const auto is_in_range = Handler{
        [](const RequestVote& vote) { return Plausible(vote.last_log); },
        [](const RequestVoteReply&) { return true; },
        [](const AppendEntries& append) {
            return Plausible(append.prev_log) && append.leader_commit <= kNumberMax;
        },
        [](const AppendEntriesReply& reply) {
            return reply.match_index <= kNumberMax && reply.prev_log_index <= kNumberMax &&
                   reply.conflict_index <= kNumberMax && reply.last_log_index <= kNumberMax;
        },
        [](const InstallSnapshot& install) {
            return Plausible(install.last_included) && install.offset <= kNumberMax;
        },
        [](const InstallSnapshotReply& reply) {
            return reply.last_included_index <= kNumberMax && reply.bytes_stored <= kNumberMax;
        },
        [](const TimeoutNow&) { return true; },
        [](const ReadIndex&) { return true; },
        [](const ReadIndexReply& reply) { return reply.read_index <= kNumberMax; },
    };
    return message.term <= kNumberMax && std::visit(is_in_range, message.body);
}

// The three RPCs of the paper, whose receivers reject a stale term themselves in step 1.
bool ReceiverChecksTerm(const Message& message) {
    return std::holds_alternative<RequestVote>(message.body) ||
           std::holds_alternative<AppendEntries>(message.body) ||
           std::holds_alternative<InstallSnapshot>(message.body);
}

}  // namespace

// ---- Starting ----

Node::Node(NodeId id, std::shared_ptr<const Configuration> initial, const NodeOptions& options,
           std::uint64_t seed, SnapshotCheck can_restore)
    : id_(id),
      options_(options),
      can_restore_(can_restore),
      rng_(seed),
      configurations_(std::move(initial)) {
    EnsureCapacity(ready_.events);
    EnsureCapacity(ready_.messages_after_persist);
    EnsureCapacity(pending_writes_);
    ResetElectionTimer(TimerReason::kStarted);
}

void Node::Restart(const DiskState& disk) {
    const Role previous_role = role();
    const Index saved_commit_index = std::min({commit_index_, saved_index_, disk.log.last_index()});
    current_term_ = disk.hard_state.term;
    voted_for_ = disk.hard_state.voted_for;
    log_ = disk.log;
    snapshot_ = disk.snapshot;

    // Volatile state is lost. The server learns commitIndex again from the leader.
    commit_index_ = log_.base().index;
    last_applied_ = commit_index_;
    last_applying_ = commit_index_;
    if (HasBug(Bug::kPersistCommitIndex))
        commit_index_ = std::max(commit_index_, saved_commit_index);
    state_ = Follower{};
    leader_.reset();
    snapshot_receiver_.Discard();
    forwarded_reads_ = {};
    saved_index_ = written_index_ = log_.last_index();
    written_term_ = current_term_;
    pending_writes_.clear();
    cached_slice_ = {};
    hard_state_unsaved_ = false;
    first_unsaved_index_.reset();
    snapshot_unsaved_ = false;
    ready_.Clear();

    // Advancing the clock puts all timestamps sent before the crash in the past, so that the
    // lease can recognize them.
    clock_ += 1;
    follower_lease_ = FollowerLease(clock_);
    leader_heard_at_ = kDistantPast;
    // A server in term 0 has never replied to a leader, so no lease depends on it.
    restarted_at_ = current_term_ > 0 ? clock_ : kDistantPast;

    configurations_.Load(snapshot_.get(), log_);
    if (configuration_index() != 0) AfterConfigurationChange(ConfigurationReason::kStarted);
    Emit(RoleChanged{previous_role, Role::kFollower, current_term_, RoleReason::kStarted});
    ResetElectionTimer(TimerReason::kStarted);
}

void Node::ForceState(const GivenState& given) {
    RAFT_CHECK(given.commit_index <= given.disk.log.last_index());
    Restart(given.disk);
    restarted_at_ = kDistantPast;
    ready_.Clear();
    if (!log_.empty())
        Emit(trace::LogChange(log_, LogReason::kGiven, log_.first_index(), log_.last_index()));
    if (given.role == Role::kCandidate) state_ = Candidate{{{id_}, {}}};
    if (given.role == Role::kPreCandidate) state_ = PreCandidate{{{id_}, {}}};
    if (given.role == Role::kLeader) {
        leader_ = id_;
        InitLeaderState();
        for (Progress& progress : leader_state().progress) {
            if (given.next_index > progress.match_index) progress.next_index = given.next_index;
        }
    }
    Emit(RoleChanged{Role::kFollower, given.role, current_term_, RoleReason::kGiven});
    if (leader_.has_value()) Emit(LeaderChanged{leader_, current_term_});
    if (given.commit_index > commit_index_) AdvanceCommit(given.commit_index, CommitReason::kGiven);
    last_applied_ = commit_index_;
    last_applying_ = commit_index_;
    hard_state_unsaved_ = false;
}

void Node::ForceTermAndVote(Term term, std::optional<NodeId> vote) {
    current_term_ = written_term_ = term;
    voted_for_ = vote;
}

void Node::SetOptions(const NodeOptions& options) {
    const NodeOptions old_options = options_;
    options_ = options;
    // The disk may lack entries that the bug has held back.
    if (old_options.bugs.Has(Bug::kPersistOnlyCommitted) && written_index_ < log_.last_index())
        MarkUnsaved(std::max(written_index_ + 1, log_.first_index()));
    // Leaders now wait for leases by the new values, so the holder gives up an older lease, and any
    // grant that is still on its way.
    const bool drift_bound_changed = options.clock_drift_bound != old_options.clock_drift_bound;
    if (drift_bound_changed ||
        options.follower_lease_duration < old_options.follower_lease_duration)
        follower_lease_ = FollowerLease(clock_ + 1);
    if (leading() == nullptr) return;
    const bool timing_changed = drift_bound_changed ||
                                options.election_timeout_min != old_options.election_timeout_min ||
                                options.check_quorum != old_options.check_quorum;
    if (!timing_changed) return;
    // The followers' earlier replies were given under the old timing.
    leader_state().RevokeLease();
    for (Progress& progress : leader_state().progress) progress.last_reply_at = clock_;
    leader_state().next_quorum_check_at = clock_ + options.election_timeout_min;
}

// ---- Terms and roles ----

void Node::Step(const Message& message) {
    if (message.to != id_ || message.from == id_)
        return Ignore(message, IgnoreReason::kMisaddressed);
    if (!Plausible(message)) return Ignore(message, IgnoreReason::kImplausible);

    // Two extensions come before the term rule, because their purpose is to keep the term from
    // rising: pre-vote (dissertation §9.6) and leader stickiness (§6; dissertation §4.2.3).
    if (const auto* request = std::get_if<RequestVote>(&message.body)) {
        if (request->is_pre_vote) return HandlePreVote(message, *request);
        const auto stickiness_verdict = JudgeDisruption(message, *request);
        if (stickiness_verdict.has_value()) {
            Emit(trace::Vote(*this, message, *request, *stickiness_verdict));
            return;
        }
    }
    if (const auto* reply = std::get_if<RequestVoteReply>(&message.body)) {
        if (reply->is_pre_vote) return HandlePreVoteReply(message, *reply);
    }

    // Figure 2, All Servers: a higher term in any request or response is adopted (§5.1).
    if (message.term > current_term_) AdoptTerm(message.term, message.from);

    // A stale RPC is rejected, which tells its sender the newer term. Other stale messages are
    // dropped (§5.1).
    if (message.term < current_term_ && !ReceiverChecksTerm(message)) {
        if (HasBug(Bug::kCountOldAnswers) && IsReply(TypeOf(message))) {
            return AcceptStaleReply(message);
        }
        return Ignore(message, IgnoreReason::kStaleTerm);
    }
    Dispatch(message);
}

void Node::Dispatch(const Message& message) {
    const auto handler = Handler{
        [&](const RequestVote& body) { HandleRequestVote(message, body); },
        [&](const RequestVoteReply& body) { CountVote(message.from, body.vote_granted); },
        [&](const AppendEntries& body) { HandleAppendEntries(message, body); },
        [&](const AppendEntriesReply& body) { HandleAppendEntriesReply(message, body); },
        [&](const InstallSnapshot& body) { HandleInstallSnapshot(message, body); },
        [&](const InstallSnapshotReply& body) { HandleInstallSnapshotReply(message, body); },
        [&](const TimeoutNow&) { HandleTimeoutNow(message); },
        [&](const ReadIndex& body) { HandleReadIndex(message, body); },
        [&](const ReadIndexReply& body) {
            forwarded_reads_.HandleReply(message, body, leader_, outbox());
        },
    };
    std::visit(handler, message.body);
}

// Sets currentTerm and converts to follower (§5.1). A follower's election timer is not reset:
// otherwise a fast server with an outdated log could keep an electable one from ever campaigning.
void Node::AdoptTerm(Term term, NodeId sender, bool is_pre_vote) {
    Emit(TermChanged{current_term_, term, sender, is_pre_vote});
    EnterTerm(term, std::nullopt);
    if (HasBug(Bug::kKeepLeading) && leading() != nullptr) return SetLeader(id_);
    BecomeFollower(RoleReason::kHigherTerm);
}

// votedFor is cleared only here, together with a change of term: one vote per term (§5.2).
void Node::EnterTerm(Term term, std::optional<NodeId> voted_for) {
    RAFT_CHECK(term > current_term_);
    current_term_ = term;
    voted_for_ = voted_for;
    hard_state_unsaved_ = true;
    // A partial snapshot and a follower lease are tied to the previous term's leader.
    snapshot_receiver_.Discard();
    follower_lease_.Drop();
    SetLeader(std::nullopt);
}

void Node::BecomeFollower(RoleReason reason) {
    const Role previous_role = role();
    if (previous_role == Role::kFollower) return;
    if (previous_role == Role::kLeader) leader_state().pending_reads.FailOwn(leader_, outbox());
    const std::vector<CatchUpEvent> abandoned = trace::AbandonedCatchUps(*this);
    state_ = Follower{};
    Emit(RoleChanged{previous_role, Role::kFollower, current_term_, reason});
    for (const CatchUpEvent& event : abandoned) Emit(event);
    if (previous_role == Role::kLeader) ResetElectionTimer(TimerReason::kSteppedDown);
}

// Ends this server's leadership without a change of term.
void Node::StepDown(RoleReason reason) {
    SetLeader(std::nullopt);
    BecomeFollower(reason);
}

// Figure 2, Followers and Candidates: an RPC from the current leader converts a candidate to a
// follower and resets the election timer (§5.2).
void Node::RecognizeLeader(NodeId leader) {
    const bool stays_candidate = HasBug(Bug::kCandidateStays) && role() == Role::kCandidate;
    if (!stays_candidate) BecomeFollower(RoleReason::kLeaderOfThisTerm);
    SetLeader(leader);
    leader_heard_at_ = clock_;
    if (!HasBug(Bug::kIgnoreHeartbeats)) ResetElectionTimer(TimerReason::kLeaderHeard);
    if (HasBug(Bug::kHeartbeatClearsVote)) SetVotedFor(std::nullopt);
}

void Node::SetLeader(std::optional<NodeId> leader) {
    if (leader_ == leader) return;
    leader_ = leader;
    Emit(LeaderChanged{leader_, current_term_});
    forwarded_reads_.FailAll(leader_, outbox());
}

// ---- The log ----

void Node::AdvanceCommit(Index index, CommitReason reason) {
    RAFT_CHECK(index > commit_index_ && index <= log_.last_index());
    Emit(trace::Commit(*this, index, reason));
    commit_index_ = index;
    if (HasBug(Bug::kPersistOnlyCommitted) && index > written_index_)
        MarkUnsaved(log_.last_index() + 1);
}

void Node::AppendToLog(Entry entry) {
    const Index index = log_.last_index() + 1;
    const bool is_configuration = entry.configuration() != nullptr;
    if (is_configuration) configurations_.Append(index, entry);
    log_.Append(std::move(entry));
    MarkUnsaved(index);
    // A configuration takes effect as soon as it is in the log (§6).
    if (is_configuration) AfterConfigurationChange(ConfigurationReason::kAppended);
}

// Deletes all entries after `last_index`.
void Node::TruncateLog(Index last_index) {
    // HandleAppendEntries never finds a conflict in the committed entries.
    RAFT_CHECK(last_index >= commit_index_);
    log_.TruncateAfter(last_index);
    cached_slice_ = {};
    saved_index_ = std::min(saved_index_, last_index);
    MarkUnsaved(last_index + 1);
    const Index old_config_index = configuration_index();
    configurations_.TruncateAfter(last_index);
    if (old_config_index > last_index) AfterConfigurationChange(ConfigurationReason::kReturned);
}

void Node::MarkUnsaved(Index first_index) {
    first_unsaved_index_ = std::min(first_unsaved_index_.value_or(first_index), first_index);
}

// Log::Slice, cached.
Entries Node::Slice(Index first, std::size_t count) {
    const std::size_t slice_size = std::min<std::size_t>(count, log_.last_index() + 1 - first);
    if (slice_size == 0) return {};
    if (cached_slice_index_ != first || cached_slice_.size() != slice_size) {
        cached_slice_ = log_.Slice(first, slice_size);
        cached_slice_index_ = first;
    }
    return cached_slice_;
}

// ---- Persisting and applying ----

void Node::TakeReady(Ready& ready) {
    ready.Clear();
    if (HasBug(Bug::kVoteBeforeTerm) && current_term_ > written_term_) return WriteVoteFirst(ready);
    ready.TakeFrom(ready_);
    if (MustSave()) RequestWrite(ready);
    RequestApply(ready);
}

std::vector<NodeEvent> Node::TakeEvents() {
    std::vector<NodeEvent> events = ready_.events;  // A copy, to keep the capacity.
    ready_.events.clear();
    return events;
}

void Node::DiscardReady() {
    Ready discarded;
    TakeReady(discarded);
}

// Figure 2, "Persistent state": currentTerm, votedFor and the log go to stable storage.
void Node::RequestWrite(Ready& ready) {
    ready.write_number = ++last_write_number_;
    if (hard_state_unsaved_) ready.hard_state = HardState{current_term_, voted_for_};
    if (snapshot_unsaved_) ready.snapshot = snapshot_;
    if (first_unsaved_index_.has_value()) {
        ready.first_changed_index = first_unsaved_index_;
        ready.entries = Slice(*first_unsaved_index_, log_.last_index() + 1 - *first_unsaved_index_);
    }
    const bool has_self_vote = hard_state_unsaved_ && voted_for_ == id_;
    pending_writes_.push_back({ready.write_number, log_.last(), has_self_vote ? current_term_ : 0});
    if (HasBugs()) ChangeWrite(ready);
    written_term_ = current_term_;
    if (ready.first_changed_index.has_value())
        written_index_ = *ready.first_changed_index + ready.entries.size() - 1;
    hard_state_unsaved_ = false;
    first_unsaved_index_.reset();
    snapshot_unsaved_ = false;
}

void Node::Saved(std::uint64_t write_number) {
    Term self_vote_term = 0;
    auto write = pending_writes_.begin();
    for (; write != pending_writes_.end() && write->write_number <= write_number; ++write) {
        self_vote_term = std::max(self_vote_term, write->self_vote_term);
        // The entries may have been replaced while they were being written.
        if (log_.Matches(write->last_log))
            saved_index_ = std::max(saved_index_, write->last_log.index);
    }
    pending_writes_.erase(pending_writes_.begin(), write);

    // A server's own vote and entries count only once they are durable, like anyone else's
    // (dissertation §3.8, §10.2.1).
    if (HasBug(Bug::kNoSelfVote)) self_vote_term = 0;
    if (self_vote_term == current_term_ && candidate_votes() != nullptr) CountVote(id_, true);
    if (leading() == nullptr) return;
    if (HasBug(Bug::kLeaveAtOnce) && !IsVoter(id_)) return StepDown(RoleReason::kLeftEarly);
    if (options_.leader_disk_mode == LeaderDisk::kFirst) {
        for (Progress& progress : leader_state().progress) SendPending(progress);
    }
    MaybeCommit();
}

// Figure 2, All Servers: if commitIndex > lastApplied, apply the entries in between (§5.3). The
// caller applies them and then advances lastApplied through Applied.
void Node::RequestApply(Ready& ready) {
    if (ApplyLimit() <= last_applying_) return;
    ready.first_apply_index = last_applying_ + 1;
    ready.last_apply_index = ApplyLimit();
    last_applying_ = ready.last_apply_index;
}

void Node::Applied(Index index) {
    RAFT_CHECK(index >= last_applied_ && index <= last_applying_);
    last_applied_ = index;
}

}  // namespace raft
