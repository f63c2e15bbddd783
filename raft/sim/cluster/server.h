// One simulated server: its Raft node, disk, clock, input queue and state machine.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "raft/protocol/node.h"
#include "raft/protocol/ready.h"
#include "raft/protocol/snapshot.h"
#include "raft/protocol/state_machine.h"
#include "raft/sim/types/cluster_event.h"
#include "raft/sim/types/options.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

// ---- Disk ----
//
// At most one fsync is in progress at a time. Writes issued meanwhile wait and are batched into the
// next one. The server keeps processing inputs while it waits.
//
// Every fsync is assumed to leave a durable marker. A restart can therefore tell a torn write,
// which lies after the last marker, from damage to synced data, which lies before it.
//
// Dissertation §3.8 (term, vote and log are durable before dependent messages are sent), §10.2.1.

// The state that one `Ready` asks to persist. `entries` replace the log from `first_changed_index`
// on.
struct Write {
    std::uint64_t write_number = 0;
    std::optional<HardState> hard_state{};
    std::shared_ptr<const Snapshot> snapshot{};  // Stored before `entries`; may be null.
    std::optional<Index> first_changed_index{};
    Entries entries{};
    EventId cause = 0;  // The event that started the write.
};

// A server's stable storage: the durable state, and the writes that are not durable yet.
class Disk {
  public:
    Disk() = default;
    explicit Disk(DiskState durable) : durable_(std::move(durable)) {}

    // The state that survives a crash.
    [[nodiscard]] const DiskState& durable() const { return durable_; }
    // What the disk will hold once all waiting writes are durable.
    [[nodiscard]] HardState HardStateAfterWrites() const;
    [[nodiscard]] Index LastIndexAfter() const;
    [[nodiscard]] std::optional<Term> TermAfterWrites(Index index) const {
        return TermAfter(pending_writes_.size(), index);
    }

    // Writes that were issued and are not durable yet, in order.
    [[nodiscard]] const std::vector<Write>& pending_writes() const { return pending_writes_; }
    [[nodiscard]] bool has_pending_writes() const { return !pending_writes_.empty(); }
    [[nodiscard]] std::uint64_t last_write_number() const { return last_write_number_; }

    // Overwrites the durable values, to set up a given state.
    void ForceTermAndVote(Term term, std::optional<NodeId> vote) {
        durable_.hard_state.term = term;
        durable_.hard_state.voted_for = vote;
    }

    void Add(Write&& write);
    // Sets the cause of the last write issued. REQUIRES: `has_pending_writes()`.
    void SetLastCause(EventId cause) { pending_writes_.back().cause = cause; }
    // Starts an fsync that covers all waiting writes and takes `duration`. REQUIRES:
    // `has_pending_writes()` and not `fsync_in_progress()`.
    void BeginFsync(Micros now, Micros duration);
    [[nodiscard]] bool fsync_in_progress() const { return syncing_count_ != 0; }
    [[nodiscard]] Micros fsync_started_at() const { return fsync_started_at_; }
    [[nodiscard]] Micros fsync_done_at() const { return fsync_done_at_; }
    // Changes with `fsync_done_at`, to recognize the queue item of an abandoned fsync.
    [[nodiscard]] std::uint64_t fsync_generation() const { return fsync_generation_; }

    // Completes the fsync and makes its writes durable. Returns the last of them, with `snapshot`
    // set to the latest snapshot in any of them. REQUIRES: `fsync_in_progress()`.
    Write Finish();
    // Like `Finish`, but makes all waiting writes durable. REQUIRES: `has_pending_writes()`.
    Write FinishAll();

    // Makes the fsync in progress complete at `done_at`, under a new generation.
    void RescheduleFsync(Micros done_at);

    // ---- Faults ----

    // One of `kOk`, `kWriteError`, `kFull` and `kHung`. It outlasts a crash.
    [[nodiscard]] DiskFault condition() const { return condition_; }
    // `kHung` abandons the fsync in progress, whose writes keep waiting.
    void SetCondition(DiskFault condition);
    [[nodiscard]] bool fails_next_write() const {
        return condition_ == DiskFault::kWriteError || condition_ == DiskFault::kFull;
    }
    // Ends the fsync with an error. Its writes stay pending until they are discarded.
    void FailWrites();
    // Whether no write can complete: the disk is hung, or failed writes are still pending.
    [[nodiscard]] bool is_blocked() const {
        return condition_ == DiskFault::kHung || has_failed_writes_;
    }

    // Whether a crash has left part of a write after `durable()`.
    [[nodiscard]] bool has_torn_write() const { return has_torn_write_; }
    void SetTornWrite(bool is_torn) { has_torn_write_ = is_torn; }
    // The indexes of the unreadable entries of `durable()`, in order. Damage lasts until the entry
    // is overwritten or compacted, and a snapshot is missing until a newer one is stored.
    [[nodiscard]] const std::vector<Index>& damaged_indexes() const { return damaged_indexes_; }
    [[nodiscard]] bool lacks_snapshot() const { return lacks_snapshot_; }
    [[nodiscard]] bool has_lost_data() const {
        return lacks_snapshot_ || !damaged_indexes_.empty();
    }
    void Damage(Index index);  // REQUIRES: the durable log has an entry at `index`.
    void LoseSnapshot() { lacks_snapshot_ = true; }
    // Truncates the durable log at its first damaged entry. REQUIRES: there is one.
    void DiscardDamagedEntries();

    // Discards the writes that are not durable, as a crash does.
    void DiscardPendingWrites();
    // Erases everything, so the disk is no longer full. A hung or failing device stays so.
    void Wipe();
    // Replaces the durable state and discards waiting writes. A missing snapshot stays missing, and
    // damaged entries and a torn write remain unless `rewrites_log`.
    void Replace(DiskState durable, bool rewrites_log);
    void ShareLogWith(const Log& other) { durable_.log.ShareWith(other); }

  private:
    Write Finish(std::size_t count);
    void Store(const Write& write);
    // The log's last index, and the term at `index`, after the first `write_count` waiting writes.
    [[nodiscard]] Index LastIndexAfter(std::size_t write_count) const;
    [[nodiscard]] std::optional<Term> TermAfter(std::size_t write_count, Index index) const;

    DiskState durable_{};
    std::vector<Write> pending_writes_{};
    HardState pending_hard_state_{};  // The hard state after `pending_writes_`, if there are any.
    std::size_t syncing_count_ = 0;   // Number of waiting writes that the current fsync covers.
    Micros fsync_started_at_ = 0;
    Micros fsync_done_at_ = 0;
    std::uint64_t fsync_generation_ = 0;
    std::uint64_t last_write_number_ = 0;
    std::vector<Index> damaged_indexes_{};
    DiskFault condition_ = DiskFault::kOk;
    bool has_failed_writes_ = false;
    bool has_torn_write_ = false;
    bool lacks_snapshot_ = false;
};

// ---- Server ----
//
// A server processes one input at a time, in six stages:
//
//     queue -> take -> step -> persist -> send -> apply -> advance
//                                |          ^
//                                +- fsync --+   deferred messages wait; the next input does not
//
// `Servers` implements the stages, because most of them affect the rest of the simulation. A paused
// server loses nothing, and its clock keeps running. Dissertation §10.2.1 (writing in parallel).

// A server's clock, which may drift from virtual time. Uses exact integer microseconds.
class LocalClock {
  public:
    // The local time at virtual time `now`. REQUIRES: `now` is not before the last change.
    [[nodiscard]] Micros At(Micros now) const;
    // The earliest virtual time, not before the last change, at which the clock shows at least
    // `local_time`; nullopt if it is stopped short of that.
    [[nodiscard]] std::optional<Micros> VirtualTimeOf(Micros local_time) const;
    [[nodiscard]] PartsPerMillion rate() const { return rate_; }
    [[nodiscard]] bool manual() const { return manual_; }

    void SetRate(Micros now, PartsPerMillion rate);
    // While `manual` is true, the clock moves only by `Advance`.
    void SetManual(Micros now, bool manual);
    void Advance(Micros duration) { local_time_ += duration; }
    // Prevents overflow in `At`. Has no visible effect.
    void Settle(Micros now) {
        if (rate_ != kRatioOne) Rebase(now);
    }

  private:
    void Rebase(Micros now);

    Micros local_time_ = 0;                    // Local time at the virtual time `rebased_at_`,
    PartsPerMillion local_time_fraction_ = 0;  // plus this many millionths of a microsecond.
    Micros rebased_at_ = 0;
    PartsPerMillion rate_ = kRatioOne;
    bool manual_ = false;
};

// What a server knows about where a client request came from. Its reply carries this back.
struct RequestOrigin {
    std::uint32_t attempt_number = 0;  // Which of the client's attempts this is, from 1.
    NodeId forwarder{};                // The server that forwarded it; `NodeId{}` if none did.
};

// The small fields of a server's input. `Input` adds the message or membership change.
struct InputHead {
    enum class Kind : std::uint8_t {
        kMessage,
        kTimer,        // A timer is due; only advances the node's time.
        kTick,         // One manual tick.
        kRequest,      // A client request; `argument` is its id.
        kWritten,      // Writes up to `argument` are durable.
        kWriteFailed,  // The pending writes have failed.
        kCampaign,     // Manual: start an election now.
        kHeartbeat,    // Manual: send heartbeats now; empty ones if `argument` is 1.
        kTransfer,     // Transfer leadership to server `argument`.
        kChange,       // Manual: the membership change `Input::change` (null: it must wait).
        kSnapshot,     // Take a snapshot and compact the log up to index `argument`.
    };

    Kind kind = Kind::kTimer;
    // On the server's own clock. For an input queued during a pause, the time of resuming.
    Micros arrived_at = 0;
    EventId cause = 0;
    std::uint64_t argument = 0;
    RequestOrigin origin{};  // For `kRequest`.
};

struct Input : InputHead {
    Message message{};
    std::shared_ptr<const MembershipChange> change{};
};

// A message that may be sent only once the write `write_number` is durable.
struct DeferredMessage {
    std::uint64_t write_number = 0;
    Message message{};
    EventId input_event = 0;  // The input that produced it, such as a request's delivery.
};

// A message that waits for `Servers::SendPostponed`, with the other arguments of `SendMessage`.
struct PostponedMessage {
    Message message{};
    EventId cause = 0;
    EventId input_event = 0;
};

// A client request that this server has appended and not yet answered.
struct UnansweredRequest {
    RequestId request_id = 0;
    EntryId entry_id{};
    RequestOrigin origin{};
};

// A client read that this server has accepted and not yet answered. The request id is also the
// node's read id, so a late confirmation always refers to the same read.
struct WaitingRead {
    RequestId request_id = 0;
    RequestOrigin origin{};
    // The read index: reply once it is applied. nullopt until the read is confirmed.
    std::optional<Index> read_index{};
    EventId cause = 0;  // The latest protocol event about this read.
    ReadMode mode = ReadMode::kReadIndex;
};

// Selects the timers to hold or release.
struct TimerFilter {
    enum class Kind : std::uint8_t {
        kAll,
        kElection,
        kLeader,  // Every timer of a leader: heartbeat, CheckQuorum, transfer and lease expiry.
    };

    Kind kind = Kind::kAll;
    std::optional<NodeId> server{};  // nullopt is every server, including those added later.
    bool operator==(const TimerFilter&) const = default;
};

// Which of a server's timers are held. A held timer does not run, but is reset as usual. A hold
// outlasts crashes and role changes.
struct HeldTimers {
    bool election = false;
    bool leader = false;

    void Set(TimerFilter::Kind kind, bool held) {
        if (kind != TimerFilter::Kind::kLeader) election = held;
        if (kind != TimerFilter::Kind::kElection) leader = held;
    }
};

// Returns the configuration that server `id` starts with, before any entry; empty for a spare.
[[nodiscard]] std::shared_ptr<const Configuration> InitialConfiguration(const ClusterShape& shape,
                                                                        NodeId id);
// Returns the state machine stored in `snapshot`, or an empty one if `snapshot` is null.
[[nodiscard]] StateMachine MachineFromSnapshot(const Snapshot* snapshot);

// The state of one server. Only the simulation modifies it; most of the logic is in `Servers`.
class Server {
  public:
    Server(NodeId id, std::shared_ptr<const Configuration> initial, const NodeOptions& options,
           std::uint64_t seed);

    [[nodiscard]] NodeId id() const { return node_.id(); }
    [[nodiscard]] bool up() const { return up_; }
    [[nodiscard]] bool paused() const { return paused_; }
    // False while an imported trace does not reveal its state.
    [[nodiscard]] bool is_state_known() const { return state_known_; }
    // While the server is down, this is the node as it would restart from its disk.
    [[nodiscard]] const Node& node() const { return node_; }
    [[nodiscard]] const Disk& disk() const { return disk_; }
    [[nodiscard]] const StateMachine& state_machine() const { return state_machine_; }
    // Returns why the state machine skipped the command at `index`, or nullopt if it did not. After
    // a restart, returns nullopt until the entry is applied again.
    [[nodiscard]] std::optional<ApplyVerdict> WhySkipped(Index index) const;
    [[nodiscard]] const LocalClock& clock() const { return clock_; }

    // The next stage to run, if an input is in progress or queued; nullopt if the server is idle.
    [[nodiscard]] std::optional<Stage> next_stage() const;
    // The input in progress, between the take and advance stages; otherwise null.
    [[nodiscard]] const Input* current_input() const {
        if (!busy_) return nullptr;
        return timer_runs_first_ ? &timer_input_ : &queue_[queue_head_];
    }
    // The node's output for the current input; valid after the step stage.
    [[nodiscard]] const Ready& ready() const { return ready_; }
    // The inputs queued behind the current one; index 0 is next.
    [[nodiscard]] std::size_t queued() const {
        return queue_.size() - queue_head_ - inputs_in_progress();
    }
    [[nodiscard]] const Input& queued(std::size_t i) const {
        return queue_[queue_head_ + inputs_in_progress() + i];
    }
    [[nodiscard]] const std::vector<DeferredMessage>& deferred_messages() const {
        return deferred_messages_;
    }
    // Whether it may have messages that are not yet in the network; see `PostponedMessage`.
    [[nodiscard]] bool postpones_sending() const { return postponed_messages_.has_value(); }
    [[nodiscard]] const std::vector<UnansweredRequest>& pending_requests() const {
        return pending_requests_;
    }
    // In order of arrival.
    [[nodiscard]] const std::vector<WaitingRead>& waiting_reads() const { return waiting_reads_; }

    [[nodiscard]] std::optional<Stage> armed_crash_stage() const { return crash_stage_; }
    // Whether the armed crash happens in the middle of the next write (a torn write).
    [[nodiscard]] bool armed_crash_tears() const { return crash_tears_; }
    // Whether it would refuse to start, because its disk has lost data that it had synced.
    [[nodiscard]] bool cannot_start() const;
    // Its own fsync duration; nullopt if it uses the cluster's.
    [[nodiscard]] std::optional<Range> fsync_duration_override() const { return fsync_duration_; }
    // The highest index that the node has released to the state machine.
    [[nodiscard]] Index apply_limit_index() const { return apply_limit_index_; }

    [[nodiscard]] HeldTimers held_timers() const { return held_timers_; }
    // Whether the timers of its current role are held.
    [[nodiscard]] bool timer_held() const {
        return node_.leading() != nullptr ? held_timers_.leader : held_timers_.election;
    }
    // Local time left at `now` on its next timer, held or not; nullopt if it is down or has none.
    [[nodiscard]] std::optional<Micros> TimeUntilTimer(Micros now) const;
    // The virtual time of that timer, at least `now`; also nullopt if the timer is held or
    // the clock is stopped.
    [[nodiscard]] std::optional<Micros> TimerDue(Micros now) const;
    // Elapsed part of the election timeout at `now`, in [0, node().election_timeout()].
    [[nodiscard]] Micros ElectionElapsed(Micros now) const;
    // Local time that has passed since the node's time was last advanced.
    [[nodiscard]] Micros TimeSinceLastTick(Micros now) const {
        return clock_.At(now) - node_ticked_until_;
    }
    // Returns a copy of the node whose time is advanced to `now`, which may fire a timer.
    [[nodiscard]] Node NodeAt(Micros now) const;
    // Its longest possible election timeout in virtual time; one hour if the timer is held or the
    // clock rate is 0.
    [[nodiscard]] Micros ElectionTimeoutMax() const;
    // The virtual time at which it last heard from a majority. REQUIRES: it is the leader.
    [[nodiscard]] Micros HeardMajorityAt(Micros now) const;

    // ---- For the simulation ----

    // Appends an empty input to the queue, for the caller to fill in.
    Input& Push() { return queue_.emplace_back(); }
    // Starts on the next input or, if `run_timer_first`, on a timer that expired before that input
    // arrived.
    Input& Take(bool run_timer_first);
    void Finish();
    // Returns all unanswered client requests (queued, appended, and reads) and clears
    // `pending_requests()`.
    [[nodiscard]] std::vector<UnansweredRequest> TakeUnanswered();
    // Discards the volatile state, as a crash does: queue, deferred messages, client requests,
    // unsynced writes and state machine. The clock keeps running. The caller restarts the node.
    void LoseVolatile();
    // Resets the state machine to the durable snapshot, or to empty if there is none.
    void LoadMachine();
    // Rebuilds the state machine as of `index` from the latest snapshot and the log after it.
    // REQUIRES: node().log().base().index <= index <= node().log().last_index().
    [[nodiscard]] StateMachine MachineAsOf(Index index, std::size_t sessions_max) const;

    // Forgets the state, which is then unknown until an imported trace gives a role.
    void ForgetState();
    // Sets the state according to an imported trace, without running the protocol.
    void SetObservedState(std::optional<ObservedServerState> observed_state,
                          const GivenState& state);
    // Sets the configuration according to an imported trace, whose logs contain none.
    void SetObservedMembers(std::shared_ptr<const Configuration> members);

    // Makes the server crash when it next reaches `stage`. REQUIRES: `tears` only for `kPersist`.
    void ArmCrash(Stage stage, bool tears = false) {
        crash_stage_ = stage;
        crash_tears_ = tears;
    }
    void SetFsync(Range duration) { fsync_duration_ = duration; }

    // Recent events that later events cite as their cause.
    struct Causes {
        EventId timer_reset = 0;          // The last reset of the election timer.
        EventId lost_leader_message = 0;  // The first loss of a message from its leader since then.
        EventId crash_or_pause = 0;
        EventId became_leader = 0;
        EventId commit_advanced = 0;
        EventId heartbeat = 0;   // Its heartbeat timer last expired.
        EventId last_apply = 0;  // Its state machine last applied an entry or a snapshot.
        EventId proposal = 0;    // It last accepted or rejected a proposal.
    };
    Causes cause_events{};

  private:
    friend class Servers;
    friend class Clients;  // Manages `pending_requests_` and `waiting_reads_`.

    // Number of queue elements in progress: 0 or 1.
    [[nodiscard]] std::size_t inputs_in_progress() const {
        return busy_ && !timer_runs_first_ ? 1 : 0;
    }

    // `TimeSinceLastTick`, or 0 while the timer is held.
    [[nodiscard]] Micros TimerRunSinceLastTick(Micros now) const {
        return timer_held() ? 0 : TimeSinceLastTick(now);
    }

    // Applies `entry` to the state machine, and remembers if its command is skipped.
    // REQUIRES: index == state_machine().last_applied() + 1.
    ApplyResult Apply(Index index, const Entry& entry, std::size_t sessions_max);

    Node node_;
    Disk disk_{};
    StateMachine state_machine_{};
    std::vector<std::pair<EntryId, ApplyVerdict>> skipped_entries_{};  // Sorted by index.
    LocalClock clock_{};
    Micros node_ticked_until_ = 0;  // Local time up to which the node has been ticked.

    bool up_ = true;
    bool paused_ = false;
    bool state_known_ = true;
    std::optional<Stage> crash_stage_{};
    bool crash_tears_ = false;
    std::optional<Range> fsync_duration_{};
    std::optional<Micros> fixed_election_timeout_{};
    HeldTimers held_timers_{};

    std::vector<Input> queue_{};  // Live from `queue_head_` on, including the current input.
    std::size_t queue_head_ = 0;
    bool busy_ = false;
    Stage next_stage_ = Stage::kTake;
    bool timer_runs_first_ = false;  // The current input is `timer_input_`, not the queue's head.
    Input timer_input_{};
    Ready ready_{};
    std::vector<DeferredMessage> deferred_messages_{};  // Sorted by write number.
    // Set from `Servers::PostponeSending` to `SendPostponed`.
    std::optional<std::vector<PostponedMessage>> postponed_messages_{};
    std::vector<UnansweredRequest> pending_requests_{};  // In order of appending.
    std::vector<WaitingRead> waiting_reads_{};
    bool snapshot_queued_ = false;  // A `kSnapshot` input is already queued.
    Index apply_limit_index_ = 0;

    // Its timer item in the event queue. Items with an older generation are stale.
    std::optional<Micros> timer_due_at_{};
    std::uint64_t timer_generation_ = 0;
    bool timer_moved_ = false;  // The next timer may have become earlier.

    bool is_in_work_list_ = false;  // Whether it is listed in `Servers::servers_with_work_`.
};

}  // namespace raft::sim
