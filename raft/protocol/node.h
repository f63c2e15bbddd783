// Node is one Raft server: the state and the rules of Figure 2, plus the dissertation's extensions.
//
// Like etcd's RawNode it is a deterministic state machine that does no I/O. The caller feeds it an
// input (Step, Tick, Propose ...), carries out the resulting Ready (TakeReady), and reports
// completion (Saved, Applied). A copy of a Node is an independent server in the same state.
//
// Node holds the state of Figure 2. The extensions keep theirs in components, which are plain
// values that know nothing of Node: read_queue.h, leases.h, snapshot_transfer.h,
// configuration_history.h and membership_change.h.
//
// README.md maps every line of Figure 2 to a function. Throughout the protocol, a bare "§5.2" or
// "Figure 2" refers to the extended Raft paper; the dissertation is always named.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/base/random.h"
#include "raft/protocol/configuration.h"
#include "raft/protocol/configuration_history.h"
#include "raft/protocol/event.h"
#include "raft/protocol/leader.h"
#include "raft/protocol/leases.h"
#include "raft/protocol/log.h"
#include "raft/protocol/membership_change.h"
#include "raft/protocol/message.h"
#include "raft/protocol/node_options.h"
#include "raft/protocol/outbox.h"
#include "raft/protocol/progress.h"
#include "raft/protocol/read_queue.h"
#include "raft/protocol/ready.h"
#include "raft/protocol/roles.h"
#include "raft/protocol/snapshot.h"
#include "raft/protocol/snapshot_transfer.h"
#include "raft/protocol/types.h"

namespace raft {

// The contents of a server's stable storage (Figure 2, "Persistent state").
struct DiskState {
    HardState hard_state{};
    Log log{};
    std::shared_ptr<const Snapshot> snapshot{};  // Null if the log has never been compacted.
};

// An initial state chosen by a script (the `given` command) or by a test.
struct GivenState {
    DiskState disk{};
    Index commit_index = 0;
    Role role = Role::kFollower;
    Index next_index = 0;  // A leader's nextIndex for every follower; 0 for last log index + 1.
};

struct ProposeResult {
    bool accepted = false;
    EntryId entry_id{};                   // If accepted: the new entry, which is not committed yet.
    std::optional<NodeId> leader_hint{};  // If rejected: the leader to redirect to, if known.
};

// The timer that fires next, and the time remaining on it.
struct TimerState {
    Timer timer = Timer::kElection;
    Micros remaining = 0;
};

// All times and durations are in microseconds on this server's local clock.
class Node {
  public:
    // Creates a follower with empty storage. `initial` (not null) is the configuration in effect
    // until the log contains one; it is empty for a server that will join an existing cluster.
    // `seed` determines all election timeouts. A received snapshot is dropped unless `can_restore`
    // accepts it; null accepts any data.
    Node(NodeId id, std::shared_ptr<const Configuration> initial, const NodeOptions& options,
         std::uint64_t seed, SnapshotCheck can_restore = nullptr);

    // Recovers from a crash: loads `disk`, discards all volatile state, and becomes a follower
    // (Figure 2, "State"; dissertation §3.8).
    void Restart(const DiskState& disk);
    // Forces the server into `given`. The whole log counts as durable, and all committed entries as
    // applied. REQUIRES: given.commit_index <= given.disk.log.last_index().
    void ForceState(const GivenState& given);
    // Changes only currentTerm and votedFor, which count as durable. Emits no event.
    void ForceTermAndVote(Term term, std::optional<NodeId> vote);

    // ---- Inputs. Call TakeReady after each. ----

    // Processes one received message. A malformed message is ignored or rejected, never fatal.
    void Step(const Message& message);
    // Advances the local clock and fires the timers that are due. REQUIRES: elapsed >= 0.
    void Tick(Micros elapsed);
    // Like Tick, but the timers stand still. Leases and leader stickiness still expire.
    void AdvanceClock(Micros elapsed) { clock_ += elapsed; }
    // Appends a client's command and starts replicating it. Rejected unless this server is the
    // leader and no leadership transfer is in progress.
    ProposeResult Propose(std::shared_ptr<const Payload> payload);
    // Starts an election or a pre-vote now. Does nothing unless election_timer_runs().
    void Campaign(RoleReason reason);
    // Starts a heartbeat round now. Does nothing unless this server is the leader.
    void Heartbeat();
    // Likewise, sends each follower an AppendEntries without the entries that it lacks. Figure 2
    // allows that, but `Heartbeat` repeats a request that had no reply.
    void SendEmptyHeartbeats();
    // Reports that all writes up to Ready::write_number `write_number` are durable.
    void Saved(std::uint64_t write_number);
    // Only for the bug continue-after-failed-write; a correct server stops instead. Forgets the
    // unfinished writes and deletes their entries. REQUIRES: leading(), and those writes only
    // append entries, of which none is committed or a configuration.
    void DropUnsavedEntries();
    // Reports that the state machine has applied all entries up to `index`.
    // REQUIRES: last_applied() <= index, and a Ready has asked to apply `index`.
    void Applied(Index index);
    // Starts a linearizable read (§8; dissertation §6.4). The result appears in Ready::reads, now
    // or after a later input, under the caller's identifier `read_id`.
    void Read(ReadMode mode, std::uint64_t read_id);
    // Starts a membership change (§6; dissertation chapter 4) if the verdict is kAccepted.
    ChangeVerdict ChangeMembership(const MembershipChange& change);
    // Announces a change that would be refused with kNoOwnCommit. A leader without an entry of its
    // term appends a no-op; the caller requests the change once that is committed.
    void PrepareChange() { AppendNoopFor(LogReason::kNoopForChange); }
    // Returns the verdict of ChangeMembership without changing anything.
    [[nodiscard]] ChangeVerdict JudgeChange(const MembershipChange& change) const;
    // Starts a leadership transfer (dissertation §3.10) if the result is kStarted.
    TransferReason TransferLeadership(NodeId target);
    // Returns the result of TransferLeadership without changing anything.
    [[nodiscard]] TransferReason JudgeTransfer(NodeId target) const;
    // Replaces the log up to `index` with a snapshot; `data` is the state machine at `index` (§7).
    // See Snapshot::padding. REQUIRES: CanCompact(index), and data is not null.
    void Compact(Index index, std::shared_ptr<const std::string> data, std::uint64_t padding = 0);
    // Whether the entry at `index` is in the log, committed and applied, and the configuration as
    // of that entry is known.
    [[nodiscard]] bool CanCompact(Index index) const;

    // Saves memory without any observable effect; see Log::ShareWith.
    void ShareLogWith(const Log& other) { log_.ShareWith(other); }

    // Changes the options of a running server, and ends the leases that depend on an old value.
    // REQUIRES: all servers change those values at the same instant.
    void SetOptions(const NodeOptions& options);
    // Fixes the election timeout at `timeout`, or randomizes it again (nullopt). The running timer
    // takes the new length and keeps its elapsed time.
    void FixElectionTimeout(std::optional<Micros> timeout);

    // ---- Output ----

    // Replaces the contents of `ready` with all output produced since the previous call.
    void TakeReady(Ready& ready);
    // Takes only Ready::events, and leaves the rest of the output for the next TakeReady.
    std::vector<NodeEvent> TakeEvents();
    // Takes the output and drops it.
    void DiscardReady();
    // Returns false only if TakeReady would produce an empty Ready.
    [[nodiscard]] bool HasReady() const {
        return !ready_.events.empty() || !ready_.messages.empty() ||
               !ready_.messages_after_persist.empty() || !ready_.reads.empty() || MustSave() ||
               last_applying_ < ApplyLimit();
    }

    // Returns the timer that fires next (`remaining` >= 0), or nullopt if none is running.
    [[nodiscard]] std::optional<TimerState> NextTimer() const;
    // Returns NextTimer()->remaining, or nullopt if no timer is running.
    [[nodiscard]] std::optional<Micros> TimeUntilNextTimer() const;
    // Returns a lower bound on TimeUntilNextTimer() that is cheaper to compute. May be negative.
    [[nodiscard]] Micros NextTimerLowerBound() const;

    // ---- State (Figure 2) ----

    [[nodiscard]] NodeId id() const { return id_; }
    [[nodiscard]] const NodeOptions& options() const { return options_; }
    [[nodiscard]] Term current_term() const { return current_term_; }
    [[nodiscard]] std::optional<NodeId> voted_for() const { return voted_for_; }
    [[nodiscard]] const Log& log() const { return log_; }
    [[nodiscard]] Index commit_index() const { return commit_index_; }
    // Whether the entry at commit_index() is from the current term.
    [[nodiscard]] bool CommittedOwnTerm() const;
    // At most commit_index(), except with the bug apply-when-appended.
    [[nodiscard]] Index last_applied() const { return last_applied_; }
    [[nodiscard]] Role role() const {
        if (std::holds_alternative<Leader>(state_)) return Role::kLeader;
        if (std::holds_alternative<Candidate>(state_)) return Role::kCandidate;
        if (std::holds_alternative<PreCandidate>(state_)) return Role::kPreCandidate;
        return Role::kFollower;
    }
    [[nodiscard]] Ballot ballot() const { return {current_term_, voted_for_, log_.last()}; }
    // The leader of the current term, if this server knows it.
    [[nodiscard]] std::optional<NodeId> leader() const { return leader_; }
    // The configuration in effect: the latest one in the log, committed or not (§6).
    [[nodiscard]] const Configuration& configuration() const {
        return *configurations_.latest().configuration;
    }
    [[nodiscard]] const Configuration& initial_configuration() const {
        return configurations_.initial();
    }
    // The log index of configuration(); 0 for the initial one.
    [[nodiscard]] Index configuration_index() const { return configurations_.latest().index; }
    // Whether configuration() is uncommitted.
    [[nodiscard]] bool configuration_pending() const {
        return configuration_index() > commit_index_;
    }
    // The latest configuration at or below `index`, or the earliest known one.
    [[nodiscard]] const Configuration& ConfigurationAsOf(Index index) const {
        return *configurations_.AsOf(index).configuration;
    }
    // The latest configuration at or below commit_index().
    [[nodiscard]] const Configuration& committed_configuration() const {
        return ConfigurationAsOf(commit_index_);
    }
    // The latest snapshot taken or installed, or null.
    [[nodiscard]] const std::shared_ptr<const Snapshot>& snapshot() const { return snapshot_; }
    // The number of bytes received of an incomplete snapshot, or nullopt if there is none.
    [[nodiscard]] std::optional<std::uint64_t> snapshot_bytes_stored() const {
        return snapshot_receiver_.bytes_stored();
    }
    [[nodiscard]] const SnapshotReceiver& snapshot_receiver() const { return snapshot_receiver_; }
    // The highest log index known to be durable on this server.
    [[nodiscard]] Index saved_index() const { return saved_index_; }

    // The state of one role. Each returns null in every other role.
    [[nodiscard]] const VoteReplies* pre_candidate_votes() const {
        const auto* const state = std::get_if<PreCandidate>(&state_);
        return state == nullptr ? nullptr : &state->votes;
    }
    [[nodiscard]] const VoteReplies* candidate_votes() const {
        const auto* const state = std::get_if<Candidate>(&state_);
        return state == nullptr ? nullptr : &state->votes;
    }
    [[nodiscard]] const Leader* leading() const { return std::get_if<Leader>(&state_); }

    // The length of the election timer, and how much of it has elapsed.
    [[nodiscard]] Micros election_timeout() const { return election_timeout_; }
    [[nodiscard]] Micros election_elapsed() const { return election_elapsed_; }
    // False on a leader and on a server that may not start an election.
    [[nodiscard]] bool election_timer_runs() const;
    // The local clock. It starts at 0 and does not advance while the server is down.
    [[nodiscard]] Micros clock() const { return clock_; }
    // The latest leader contact since starting, or kDistantPast.
    [[nodiscard]] Micros leader_heard_at() const { return leader_heard_at_; }
    // The latest restart in a term above 0, or kDistantPast.
    [[nodiscard]] Micros restarted_at() const { return restarted_at_; }
    // The time remaining (> 0) on this server's leader or follower lease, or nullopt.
    [[nodiscard]] std::optional<Micros> LeaseLeft() const;
    // Leader stickiness (§6; dissertation §4.2.3): returns why this server believes that a leader
    // is still active, or nullopt if it does not.
    [[nodiscard]] std::optional<VoteVerdict> LeaderStickiness() const;
    // The latest time since which a majority has replied to this leader. The leader itself counts
    // as having replied just now. REQUIRES: leading().
    [[nodiscard]] Micros HeardMajorityAt() const;
    // The time since `member` last replied to this leader, if that is at least two heartbeat
    // intervals; otherwise nullopt. REQUIRES: leading().
    [[nodiscard]] std::optional<Micros> TimeSinceReplyIfSilent(NodeId member) const;

  private:
    friend class Fingerprint;  // The model checker hashes the private state.

    // A write that TakeReady has requested and Saved has not confirmed.
    struct PendingWrite {
        std::uint64_t write_number = 0;
        EntryId last_log{};       // The last log entry at the time of the write.
        Term self_vote_term = 0;  // The term of the vote for itself that it contains, or 0.
    };

    // Whether any of `bugs` is injected into this server.
    template <class... Bugs>
    [[nodiscard]] bool HasBug(Bugs... bugs) const {
        return options_.bugs.Has(bugs...);
    }
    [[nodiscard]] bool HasBugs() const { return !options_.bugs.empty(); }
    [[nodiscard]] bool IsVoter(NodeId id) const { return configuration().IsVoter(id); }
    [[nodiscard]] bool MustSave() const {
        return hard_state_unsaved_ || first_unsaved_index_.has_value() || snapshot_unsaved_;
    }
    // Only committed entries may be applied: any others can still be overwritten (§5.3).
    [[nodiscard]] Index ApplyLimit() const {
        return HasBug(Bug::kApplyWhenAppended) ? log_.last_index() : commit_index_;
    }

    // REQUIRES: leading().
    [[nodiscard]] Leader& leader_state() { return std::get<Leader>(state_); }
    [[nodiscard]] const Leader& leader_state() const { return std::get<Leader>(state_); }
    // Returns the highest value of `field` that a majority has reached. The leader contributes
    // `own_value`, and a voter without a Progress contributes `default_value`. REQUIRES: leading().
    template <typename Value>
    [[nodiscard]] Value MajorityValue(Value Progress::*field, Value own_value,
                                      Value default_value = 0) const {
        const Leader& leader = leader_state();
        return QuorumValue(configuration(), [&](NodeId id) {
            if (id == id_) return own_value;
            const Progress* const progress = leader.ProgressOf(id);
            return progress == nullptr ? default_value : progress->*field;
        });
    }

    // The output functions of Outbox, and shorthands for the frequent ones.
    [[nodiscard]] Outbox outbox() { return {id_, current_term_, ready_}; }
    template <typename OneEvent>
    void Emit(const OneEvent& event) {
        outbox().Emit(event);
    }
    void Ignore(const Message& message, IgnoreReason reason) { outbox().Ignore(message, reason); }
    template <typename Body>
    void Send(NodeId to, Body body) {
        outbox().Send(to, std::move(body));
    }
    template <typename Body>
    void SendAfterPersist(NodeId to, Body body) {
        outbox().SendAfterPersist(to, std::move(body));
    }
    // Sends a reply that the leader will count as a durable replica.
    template <typename Body>
    void Acknowledge(NodeId to, const Body& body) {
        if (HasBug(Bug::kAnswerBeforeDisk)) return Send(to, body);
        SendAfterPersist(to, body);
    }

    // node.cpp: rules for all servers, log changes, and Ready.
    void Dispatch(const Message& message);
    // Also becomes a follower, with no vote. `is_pre_vote` is TermChanged::is_pre_vote.
    void AdoptTerm(Term term, NodeId sender, bool is_pre_vote = false);
    // Also forgets the leader, the follower lease and any partial snapshot. Keeps the role.
    void EnterTerm(Term term, std::optional<NodeId> voted_for);
    // No-op for a follower. A leader fails its own pending reads, abandons a catch-up, and resets
    // its election timer.
    void BecomeFollower(RoleReason reason);
    void StepDown(RoleReason reason);              // BecomeFollower, and forgets the leader.
    void RecognizeLeader(NodeId leader);           // Follows it and resets the election timer.
    void SetLeader(std::optional<NodeId> leader);  // A change fails the forwarded reads.
    void AdvanceCommit(Index index, CommitReason reason);
    void AppendToLog(Entry entry);  // May also put a configuration into effect.
    // Keeps `last_index`. May revert to an earlier configuration.
    void TruncateLog(Index last_index);
    void MarkUnsaved(Index first_index);
    [[nodiscard]] Entries Slice(Index first, std::size_t count);  // Log::Slice, cached.
    void RequestWrite(Ready& ready);
    void RequestApply(Ready& ready);

    // timers.cpp
    void TickLeader(Micros elapsed);
    bool CheckQuorum();  // Steps down and returns false if no majority has replied in time.
    void ResetElectionTimer(TimerReason reason);

    // election.cpp: rules for candidates.
    void BecomeCandidate(RoleReason reason);
    void CountVote(NodeId voter, bool granted);  // Becomes leader on a majority.
    CountVerdict RecordVote(VoteReplies& votes, NodeId voter, bool granted) const;
    void BecomeLeader();  // Also appends the no-op, or else sends heartbeats.

    // vote.cpp: the RequestVote receiver.
    void HandleRequestVote(const Message& message, const RequestVote& request);
    void SetVotedFor(std::optional<NodeId> candidate);  // A change is persisted.
    // Returns why leader stickiness disregards the request, or nullopt if it does not.
    [[nodiscard]] std::optional<VoteVerdict> JudgeDisruption(const Message& message,
                                                             const RequestVote& request) const;

    // prevote.cpp
    void BecomePreCandidate(RoleReason reason);
    void HandlePreVote(const Message& message, const RequestVote& request);
    [[nodiscard]] bool ProvesLeaderStale(const Message& pre_vote) const;
    [[nodiscard]] VoteVerdict JudgePreVoteRequest(const Message& message,
                                                  const RequestVote& request) const;
    void HandlePreVoteReply(const Message& message, const RequestVoteReply& reply);
    // Becomes a candidate if the pre-vote is won, and a follower if it is lost.
    void CountPreVote(NodeId voter, bool granted);

    // append.cpp: the AppendEntries receiver.
    void HandleAppendEntries(const Message& message, const AppendEntries& request);
    [[nodiscard]] std::optional<AppendVerdict> JudgeInvalidAppend(
        const Message& message, const AppendEntries& request) const;
    [[nodiscard]] std::optional<Index> FindConflict(const AppendEntries& request) const;
    void RemoveConflict(const AppendEntries& request, Index conflict_index);
    void AppendNewEntries(const AppendEntries& request);
    void ReplyFalse(const Message& message, const AppendEntries& request, AppendVerdict verdict);
    void RejectMismatch(const Message& message, const AppendEntries& request);
    // Also accepts a follower lease that the request grants.
    void ReplyTrue(const Message& message, const AppendEntries& request, Index match_index);

    // replication.cpp: rules for leaders.
    void InitLeaderState();                 // Switches the role to leader, without an event.
    void SendHeartbeats(bool is_periodic);  // Starts a round.
    [[nodiscard]] bool RequestReplacesHeartbeat(const Progress& progress) const;
    void SendHeartbeat(Progress& progress);
    [[nodiscard]] Index LastSendableIndex() const;
    void AppendAndSend(Entry entry, LogReason reason);
    void SendPending(Progress& progress);  // Sends unsent entries, as flow control allows.
    [[nodiscard]] bool HasPending(const Progress& progress) const;
    // A `count` of 0 is a heartbeat. Calls SendSnapshot instead if prevLogTerm was compacted away.
    void SendAppendEntries(Progress& progress, std::size_t count);
    [[nodiscard]] std::size_t BatchSize(const Progress& progress, Index last_index) const;
    void HandleAppendEntriesReply(const Message& message, const AppendEntriesReply& reply);
    void HandleAppendSuccess(Progress& progress, const AppendEntriesReply& reply);
    // Commits, and continues catch-up, replication and transfer. May invalidate `progress`.
    void AfterMatch(Progress& progress);
    void HandleAppendRejection(Progress& progress, const AppendEntriesReply& reply);
    [[nodiscard]] Index NextIndexAfter(const AppendEntriesReply& rejection) const;

    // commit.cpp: the commit rule.
    void MaybeCommit();  // May also start deferred reads, append a configuration or step down.
    void AppendNoopIfNeeded();             // REQUIRES: leading().
    void AppendNoopFor(LogReason reason);  // Does nothing once the log has an entry of this term.

    // compaction.cpp: snapshots, and both sides of InstallSnapshot.
    void HandleInstallSnapshot(const Message& message, const InstallSnapshot& request);
    [[nodiscard]] SnapshotVerdict JudgeChunk(const Message& message,
                                             const InstallSnapshot& request) const;
    void ReplyToChunk(const Message& message, const InstallSnapshot& request,
                      SnapshotVerdict verdict);
    void DiscardLogThrough(Index last);
    void DiscardEntireLog(EntryId base);
    // Also loads the snapshot's configuration, and marks the snapshot unsaved.
    void SetSnapshot(std::shared_ptr<const Snapshot> snapshot);
    // Sets Ready::must_restore_snapshot; commitIndex and lastApplied move to the snapshot.
    void ResetStateMachine();
    void SendSnapshot(Progress& progress);  // Sends the first chunk. No-op in kSnapshot.
    void SendChunk(Progress& progress, ProgressReason reason);
    // Resends the current chunk; with pipelining, only if none was sent since the last heartbeat.
    void HeartbeatDuringSnapshot(Progress& progress);
    void HandleInstallSnapshotReply(const Message& message, const InstallSnapshotReply& reply);

    // membership.cpp
    // Appends C_old,new if `use_joint`, and otherwise `target` itself.
    void MoveToConfiguration(const Configuration& target, bool use_joint);
    // Also sends the entry, and confirms the reads that the new majority allows.
    void AppendConfiguration(Configuration configuration);
    void BeginCatchUp(const ChangePlan& plan);  // First adds the newcomers as learners.
    // May abort the change, or begin the voter change once all new servers have caught up.
    void AdvanceCatchUp(NodeId server, Index match_index);
    // Returns the last index for the leader itself, and 0 for a server that is not a member yet.
    [[nodiscard]] Index MatchIndexOf(NodeId server) const;
    void AbortSlowCatchUp();
    // Once the configuration is committed: appends C_new, continues a catch-up, or steps down.
    void AfterConfigurationCommit();
    // On a leader, invalidates all pointers into Leader::progress.
    void AfterConfigurationChange(ConfigurationReason reason);

    // transfer.cpp
    void MaybeSendTimeoutNow(const Progress& progress);
    void AbortTransfer();
    void HandleTimeoutNow(const Message& message);

    // reads.cpp
    void HandleReadIndex(const Message& message, const ReadIndex& request);
    void ReadAsLeader(ReadMode mode, std::uint64_t read_id, NodeId from);
    // Queues the read for the next heartbeat round, which starts now unless reads await another.
    void WaitForRound(const PendingRead& read);
    void ConfirmReads();        // Finishes the reads that a majority confirmed; may start a round.
    void StartDeferredReads();  // Those that waited for the first commit of this term.
    // At most 0 if expired; nullopt if leases are disabled or a transfer rules them out.
    [[nodiscard]] std::optional<Micros> LeaderLeaseLeft() const;
    [[nodiscard]] Index LimitByLeases(Index replicated_index);  // May set a timer to try again.
    void MaybeGrantLease(Progress& progress, AppendEntries& request);

    // bugs.cpp: the injectable bugs that need more than their HasBug line.
    void AcceptStaleReply(const Message& message);
    void WriteVoteFirst(Ready& ready);
    void ChangeWrite(Ready& ready);
    [[nodiscard]] bool BugStopsElectionTimer() const;
    bool LeadWithoutElection();  // Returns false, and does nothing, unless it is the only voter.
    void WithdrawSpareVoteRequests();
    [[nodiscard]] bool HasChangedQuorum(const VoteReplies& votes) const;
    bool CheckQuorumOfFollowers();  // Like CheckQuorum, but does not count the leader.
    // Returns false, and does nothing, unless a bug changes what follows the vote's verdict.
    bool OverruleVoteReply(NodeId candidate, bool granted);
    // Changes these arguments of `request` so that the steps of Figure 2 decide as the bugs would.
    void ChangeAppendInputs(const AppendEntries& request, Term& term, EntryId& prev_log,
                            Index& leader_commit) const;
    [[nodiscard]] bool SkipsConsistencyCheck(const AppendEntries& request) const;
    // Returns false, and does nothing, unless entries follow the last one of `request`.
    bool OverwriteInPlace(const AppendEntries& request, Index conflict_index);
    [[nodiscard]] std::optional<Index> FirstDroppedIndex(const AppendEntries& request) const;
    void DropUncommittedEntries();
    [[nodiscard]] std::shared_ptr<const Snapshot> WithOwnConfiguration(Snapshot snapshot) const;
    void CommitBeyond(Index last_new_index, Index leader_commit);
    void ChangeInitialProgress();
    [[nodiscard]] Index IndexOnChangedQuorum() const;
    // Returns false, and does nothing, unless a bug decides otherwise than `judgement`.
    bool OverruleCommit(const CommitJudgement& judgement);
    void ReadWithoutConfirming(std::uint64_t read_id, NodeId from);

    // trace.cpp: events that explain why commitIndex did not advance.
    void EmitIfCommitUnmatched(const Message& message, const AppendEntries& request);
    void EmitIfCommitHeldBack(const CommitJudgement& judgement, Index replicated_index);

    // Identity and settings.
    NodeId id_;
    NodeOptions options_;
    SnapshotCheck can_restore_ = nullptr;

    // Figure 2, persistent state on all servers.
    Term current_term_ = 0;
    std::optional<NodeId> voted_for_{};
    Log log_{};
    std::shared_ptr<const Snapshot> snapshot_{};  // Covers the log up to log_.base() (§7).

    // Figure 2, volatile state on all servers. nextIndex and matchIndex are in Leader::progress.
    Index commit_index_ = 0;
    Index last_applied_ = 0;
    Index last_applying_ = 0;  // The last index that a Ready has asked to apply; >= last_applied_.
    std::variant<Follower, PreCandidate, Candidate, Leader> state_{};
    std::optional<NodeId> leader_{};

    // The election timer.
    Rng rng_;  // Draws the election timeouts.
    std::optional<Micros> fixed_timeout_{};
    Micros election_timeout_ = 0;
    Micros election_elapsed_ = 0;

    // The local clock, and times on it.
    Micros clock_ = 0;
    Micros restarted_at_ = kDistantPast;
    Micros leader_heard_at_ = kDistantPast;

    // Extensions. Those that only a leader needs are in Leader.
    ConfigurationHistory configurations_;
    SnapshotReceiver snapshot_receiver_{};  // Holds chunks only from the current term.
    ForwardedReads forwarded_reads_{};
    FollowerLease follower_lease_{};

    // Durability.
    Term written_term_ = 0;    // Only for bugs: currentTerm as of the last write,
    Index written_index_ = 0;  // and the last index on disk after that write.
    std::uint64_t last_write_number_ = 0;
    Index saved_index_ = 0;
    std::vector<PendingWrite> pending_writes_{};  // In order of their numbers.

    // Cache for Slice: the same entries usually go to every follower and to the disk.
    Index cached_slice_index_ = 0;
    Entries cached_slice_{};

    // Output for the next TakeReady.
    bool hard_state_unsaved_ = false;
    std::optional<Index> first_unsaved_index_{};  // The first that changed since the last write.
    bool snapshot_unsaved_ = false;
    Ready ready_{};
};

}  // namespace raft
