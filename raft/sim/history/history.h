// Time travel for a cluster: a tree of branches in which any past state can be restored.
//
// A branch stores its actions and some checkpoints; all other states are recomputed by
// deterministic replay. Seeking and replaying never change what happened. An action anywhere but at
// the end of a branch forks a new branch and keeps the old future.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/history/event_index.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/status.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

// The commands that `History` executes itself, forward-declared to keep this header light.
struct GoBack;
struct GoTo;
struct MakeBranch;
struct PruneBranch;
struct Redo;
struct RemoveBookmark;
struct RenameBranch;
struct SetBookmark;
struct SwitchBranch;
struct Undo;

// Index into `History::branches()`. Ids are not reused after pruning.
using BranchId = std::size_t;

// A command that changed the run, and where it was executed.
struct HistoryAction {
    // Where it was executed; `position.action_count` counts the earlier actions.
    Position position{};
    Command command{};
    Position position_after{};  // The position immediately afterwards.
};

struct Bookmark {
    std::string name{};
    Position position{};
    EventId event = 0;      // The last event before it.
    LocalizedText title{};  // This and the caption are those of `SetBookmark`.
    LocalizedText caption{};

    // The command that sets it.
    [[nodiscard]] SetBookmark command() const;
};

// A copy of the cluster at `position`. Seeking copies a checkpoint and replays from there.
struct Checkpoint {
    Position position{};
    std::shared_ptr<const Cluster> cluster{};
    std::size_t unshared_bytes = 0;  // Estimated memory that it does not share.
    // The bytes of the keys and values in its committed entries, which all copies share.
    std::size_t committed_payload_bytes = 0;
    // Of replaying from the previous checkpoint; see `History::total_work`.
    std::uint64_t replay_work = 0;
};

// One branch of the tree. Its "own part" runs from `fork_position` to `end_position`; the path to
// it also includes its ancestors' parts up to their respective forks.
struct Branch {
    std::string name{};
    std::optional<BranchId> parent{};      // nullopt for the root branch.
    Position fork_position{};              // Where it leaves its parent, on the parent's own part.
    EventId fork_event = 0;                // The last event before the fork.
    std::vector<HistoryAction> actions{};  // Own part only, in order.
    Position end_position{};               // How far it has been simulated.
    EventId end_event = 0;
    std::vector<Bookmark> bookmarks{};      // Own part only, sorted by position.
    std::vector<Checkpoint> checkpoints{};  // Own part only, sorted; may be empty.
    EventIndex event_index{};               // Own part only.
    Position last_visited_position{};       // The cursor's position when it last left this branch.
    std::uint64_t replay_work = 0;          // Of replaying from its last checkpoint to its end.
    bool is_pruned = false;
    // How often an undone future was overwritten, and the position where that last happened.
    std::uint32_t overwrite_count = 0;
    Position overwrite_position{};
};

// A point in the tree: a position on the path to `branch`, possibly on an ancestor's part.
struct HistoryCursor {
    BranchId branch = 0;
    Position position{};
};

// Bounds on the memory and work of a history, independent of the length of the run.
struct HistoryLimits {
    EventId events_per_checkpoint = 8192;  // Plus as many again for every 2 MB of a checkpoint.
    std::size_t max_checkpoints = 256;
    std::size_t max_checkpoint_bytes = std::size_t{3} << 23;  // Unshared memory of all checkpoints.
    std::size_t max_digests = std::size_t{1} << 18;           // In all branches, except for these:
    // The current branch's last blocks always keep their digests.
    std::size_t protected_digest_blocks = 16;
    // So do the blocks that were regenerated last, or a view could need a replay in every frame.
    std::size_t max_reloaded_blocks = 512;
    // Total memory, including logs and uncleared events. Beyond it, time does not advance.
    std::size_t max_bytes = std::size_t{3} << 27;  // Keeps the process below 500 MB.
    std::size_t max_branches = 1000;               // Pruned ones do not count.
    std::size_t max_bookmarks = 10'000;
    // The following are in the unit of `History::total_work`. Neither a seek nor a command that
    // takes no simulated time can be interrupted, so these bound how long a window stops
    // responding. Checkpoints are never thinned out beyond `max_replay_work`; they then count
    // against `max_bytes`.
    std::uint64_t max_replay_work = 500'000;
    std::uint64_t max_back_command_work = 4'000'000;  // Of one `back` command.
    std::uint64_t max_command_work = 4'000'000;       // See `History::command_work`.
};

// The work after which a loop of seeks or script lines returns, so that a frame can be drawn.
constexpr std::uint64_t kWorkPerFrameMax = 500'000;

// Whether `command` can be long-running: `run`, `step`, or `goto` with a time.
[[nodiscard]] bool TakesTime(const Command& command);

// Repeats the part of a run that leads from `cluster` to `to`. REQUIRES: no action lies in between.
void SimulateTo(Cluster& cluster, const Position& to);

// Holds the tree of branches, a cursor into it, and the cluster at that cursor.
class History {
    struct Mark;

  public:
    explicit History(Cluster start = Cluster(), HistoryLimits limits = {});
    History(const History& other);
    History& operator=(const History& other);
    History(History&& other) noexcept;
    History& operator=(History&& other) noexcept;
    ~History();

    // Replaces this history with `other`, and raises all change counters so that observers refresh.
    void ReplaceWith(History other);
    // Raises all change counters above those of `other`, so that its observers refresh when they
    // turn to this history.
    void RaiseCountersAbove(const History& other);

    // ---- The cursor ----

    [[nodiscard]] const Cluster& cluster() const { return current_.cluster; }
    [[nodiscard]] Micros now() const { return current_.cluster.now(); }
    [[nodiscard]] Position position() const { return current_.position(); }
    [[nodiscard]] HistoryCursor cursor() const { return {current_.branch, position()}; }
    [[nodiscard]] BranchId branch() const { return current_.branch; }
    // Whether the rest of this branch was undone and no bookmark or child branch depends on it. The
    // next action then overwrites it instead of forking.
    [[nodiscard]] bool IsFutureUndone() const;
    // Whether the cursor is at the end of its branch, so that advancing simulates new events.
    [[nodiscard]] bool at_end() const {
        return position() == branches_[current_.branch].end_position;
    }
    // Clears `cluster().events()`, which accumulate as the cursor moves forward. The caller should
    // do so regularly.
    void ClearEvents();
    // For a caller that does not read the events: lets a run to a given time drop them as it goes.
    void SetDiscardsEvents(bool discards) { discards_events_ = discards; }
    // The number of events dropped in that way since the last `ClearEvents`.
    [[nodiscard]] std::size_t discarded_event_count() const { return discarded_event_count_; }
    // Increases when the cursor jumps, which invalidates state that observers derived from events.
    [[nodiscard]] std::uint64_t jump_count() const { return jump_count_; }
    // Increases when the history starts over with a new cluster, which invalidates all positions.
    [[nodiscard]] std::uint64_t restart_count() const { return restart_count_; }
    // Increases when branches, names or bookmarks change, but not when a branch merely grows.
    [[nodiscard]] std::uint64_t change_count() const { return change_count_; }

    // ---- Commands ----

    // Executes any command, including those that advance time or navigate the history. A refused
    // command changes nothing. `cluster N` starts the history over.
    Status Do(const Command& command);

    // A long-running command that is executed in slices.
    struct IncrementalRun {
        std::shared_ptr<const Mark> rollback_mark{};
        // Runs up to event `last_event` or slightly beyond. Returns true when the command has
        // finished.
        std::function<bool(History& history, EventId last_event)> advance{};
    };
    // Starts `command` incrementally, so that the caller can draw and clear events between slices.
    // When it has finished, `TakeFailure` returns its error, if any. REQUIRES:
    // `TakesTime(command)`, and nothing else is executed until it has finished.
    [[nodiscard]] IncrementalRun Begin(const Command& command);
    // Rolls back an incremental run.
    void CancelRun(const IncrementalRun& incremental);

    // ---- Advancing time: replays up to the end of the branch, then simulates ----

    void RunUntil(Micros t);
    // One slice of `RunUntil`: stops at event `last_event` or slightly beyond. Returns true when it
    // has reached `t` or hit a limit.
    bool RunTowards(Micros t, EventId last_event);
    // Advances by one step or, in the past, by one action if that comes first. Returns false if
    // nothing is due or a limit was hit.
    bool StepEvent();
    bool StepStage();
    // If nothing but time lies between the cursor and a recorded action, lets that time pass and
    // returns true. The action is not replayed.
    bool PassToNextAction() { return PassToNextAction(current_); }
    // The recorded action that was executed exactly at the cursor, or null.
    [[nodiscard]] const Command* ActionAtCursor() const { return ActionAt(current_); }
    [[nodiscard]] std::optional<Micros> NextDue() const;
    // Returns and clears the error of a scheduled command, an incremental run or a memory limit.
    Status TakeFailure() { return std::exchange(failure_, Status::Ok()); }

    // ---- Seeking: never changes what happened ----

    // Moves the cursor. REQUIRES: `cursor` is in the tree.
    void Go(const HistoryCursor& cursor);
    // Marks the rest of this branch as undone: an action executed here, before any seek, overwrites
    // it.
    void MarkUndone() { undone_from_ = position(); }
    // Makes the cursor the end of a branch, so that advancing replays nothing: deletes the future
    // if `IsFutureUndone()`, and otherwise forks.
    void LeaveRecordedFuture();
    // Adds a checkpoint at the cursor, which makes seeks to just after it fast. It does not count
    // against the limits, so this is only for a short-lived copy that is not extended.
    void PinCheckpoint();
    // Seeks past everything on this branch up to and including time `at`, at most to its end.
    void SeekToTime(Micros at);

    // ---- The tree ----

    [[nodiscard]] const std::vector<Branch>& branches() const { return branches_; }
    // Returns the unpruned branch with this name, if any.
    [[nodiscard]] std::optional<BranchId> Find(const std::string& name) const;
    [[nodiscard]] std::string UnusedBranchName() const;
    // Returns where the bookmark named `text` is: on the current branch if that passes through it.
    [[nodiscard]] std::optional<HistoryCursor> FindBookmark(const std::string& text) const;
    // Returns the command that has set that bookmark, or one with only the name if there is none.
    [[nodiscard]] SetBookmark BookmarkCommand(const std::string& name) const;
    // The branches from the root to `branch`, inclusive.
    [[nodiscard]] std::vector<BranchId> PathTo(BranchId branch) const;
    // The branch whose own part contains `cursor`.
    [[nodiscard]] BranchId OwnerOf(const HistoryCursor& cursor) const;
    // Whether the path to the current cursor passes through `earlier`, or ends there. False unless
    // `earlier.branch` is the current branch or one of its ancestors.
    [[nodiscard]] bool HasReached(const HistoryCursor& earlier) const;
    // Where the path to `branch` leaves `ancestor`: at a fork, or at the end if `ancestor ==
    // branch`.
    // REQUIRES: `ancestor` is in `PathTo(branch)`.
    [[nodiscard]] Position EndPositionOn(BranchId ancestor, BranchId branch) const;
    // The last event before that position.
    [[nodiscard]] EventId LastEventOn(BranchId ancestor, BranchId branch) const;
    // The position after the setup commands on the path to `branch`: the earliest the user can go
    // to.
    [[nodiscard]] Position StartOf(BranchId branch) const;
    // Whether an input lies between that position and the cursor.
    [[nodiscard]] bool HasInputSinceStart() const;
    // Restores a pruned branch. Returns false if another branch has taken its name.
    bool Unprune(BranchId branch);

    // ---- Inspecting the past without moving the cursor ----

    // Returns the cluster as it was at `cursor`, without events.
    [[nodiscard]] Cluster At(const HistoryCursor& cursor);
    // The point on the path to `branch` after everything up to and including time `at`.
    [[nodiscard]] HistoryCursor CursorAt(BranchId branch, Micros at);
    // The point just after the step or action that emitted `event`; nullopt if it is not on that
    // path.
    [[nodiscard]] std::optional<HistoryCursor> CursorOf(BranchId branch, EventId event);
    // Where Back leads (see stepping.h): to the stop before the latest round or input, or else to
    // the start. Nullopt at the start.
    [[nodiscard]] std::optional<HistoryCursor> PreviousStop(StepSize size);
    // The last event before the latest round or input.
    [[nodiscard]] EventId EventBeforeStep(StepSize size) const;
    // Returns the cluster as it was before the latest round or input, without events.
    [[nodiscard]] Cluster BeforeStep(StepSize size);
    // Replays and returns the events [first, last] on the path to `branch`, omitting any that do
    // not exist.
    [[nodiscard]] std::vector<Event> Events(BranchId branch, EventId first_event,
                                            EventId last_event);
    // Returns the digest of `event`; nullopt if it is not on the path to `branch`.
    [[nodiscard]] std::optional<IndexedEvent> FindIndexed(BranchId branch, EventId event);
    // Regenerates the digests of a block of the branch `owner` if they were dropped. The same
    // replay also serves the dropped blocks that directly follow, as far as event `last_wanted`.
    void LoadDigests(BranchId owner, std::size_t block, EventId last_wanted = 0);

    // The number of checkpoints, and of event digests, in memory.
    [[nodiscard]] std::size_t checkpoint_count() const;
    [[nodiscard]] std::size_t digest_count() const;
    // The estimated memory in bytes, without the cluster at the cursor and its events.
    [[nodiscard]] std::size_t retained_bytes() const { return retained_bytes_; }
    // An estimate of the computation so far, including replays. The unit is the cost of one simple
    // event, which is about a microsecond.
    [[nodiscard]] std::uint64_t total_work() const { return total_work_; }
    // The work of the expensive commands that took no simulated time, such as `tick S1 100000`,
    // since the cluster was created. Ordinary commands add nothing.
    [[nodiscard]] std::uint64_t command_work() const { return command_work_; }
    // Returns an error if `command_work()` plus `earlier_clusters_work` exceeds its limit.
    [[nodiscard]] Status CheckCommandWork(std::uint64_t earlier_clusters_work = 0) const;
    // Whether the memory budget is exhausted, or the cluster's backlog has been found to
    // exceed `kBacklogBytesMax`. Simulating further then fails; see `TakeFailure`.
    [[nodiscard]] bool is_budget_exhausted() const {
        return backlog_exceeded_ || retained_bytes_ >= limits_.max_bytes;
    }

  private:
    // A cluster that is being replayed along the path to `branch`.
    struct Replay {
        Cluster cluster{};
        std::uint64_t action_count = 0;
        BranchId branch = 0;

        [[nodiscard]] Position position() const {
            Position position = cluster.position();
            position.action_count = action_count;
            return position;
        }
    };

    // ---- Replay ----
    // `StartReplay` starts from the latest checkpoint that satisfies `is_before`, or from the
    // cursor if that is nearer. Event recording is off, because few callers need the events.
    using IsBefore = std::function<bool(const Position&, const Cluster&)>;
    [[nodiscard]] Replay StartReplay(BranchId branch, const IsBefore& is_before);
    [[nodiscard]] Replay StartReplayBeforeEvent(BranchId branch, EventId event);
    [[nodiscard]] Replay At(BranchId branch, Micros at);
    // The next action on the replay's path; null after the last one.
    [[nodiscard]] const HistoryAction* NextAction(const Replay& replay) const;
    [[nodiscard]] const Command* ActionAt(const Replay& replay) const;
    bool PassToNextAction(Replay& replay) const;
    void ReplayAction(Replay& replay, const HistoryAction& action) const;
    // REQUIRES: `to` lies ahead on the replay's path.
    void ReplayTo(Replay& replay, const Position& to) const;
    void ReplayUntil(Replay& replay, Micros at) const;
    // Replay one step or action, or one stage. Both return false at the end of the branch.
    bool ReplayOneMove(Replay& replay) const;
    bool ReplayOneStage(Replay& replay) const;
    // Replays until `event` has been emitted. Returns the position before the move that emitted it.
    Position ReplayPastEvent(Replay& replay, EventId event) const;
    // Returns the last stop between `replay` and the cursor whose input ends by `last_event`.
    std::optional<Position> ReplayToFindStop(Replay& replay, StepSize size,
                                             EventId last_event) const;
    // Makes `replay` the cursor and clears its events; counts as a jump.
    void JumpToReplay(Replay replay);

    // ---- Extending a branch ----
    // Discards all branches and starts over from the current cluster.
    void Restart(EventId last_event_before_restart);
    void SimulateUntil(Micros t);
    bool SimulateStep(StepUnit unit);
    // If the next queue item is a scheduled command that would fail, cancels it with an action, so
    // that the branch stays replayable, and returns true.
    bool CancelNextIfFailing();
    // Adds the latest events to the branch's event index, and takes a checkpoint if one is due.
    void IndexNewEvents();
    void MarkEnd();  // Makes the cursor the end of its branch.
    // Executes and records an action. In the past, first forks or overwrites an undone future.
    Status Perform(const Command& command);
    // Makes the position of `end` the end of its branch, with `last_event` as its last event.
    void TruncateBranch(const Replay& end, EventId last_event);
    // A saved state. `RollBackTo` restores it and discards everything simulated since.
    struct Mark {
        Replay replay;
        Position branch_end{};
        EventId end_event = 0;
    };
    [[nodiscard]] Mark SaveState();
    void RollBackTo(Mark mark);
    // If a failure is pending, rolls back to `mark`, cancels the scheduled command that failed (if
    // any) and returns the error.
    Status RollBackOnFailure(const Mark& mark);

    // ---- Checkpoints and memory ----
    void AddCheckpoint();  // May evict others to stay within the limits.
    // Returns false if no checkpoint can be evicted.
    bool EvictCheckpoint();
    // The last checkpoint on the path to the branch's fork. REQUIRES: `branch` is not the root.
    [[nodiscard]] const Checkpoint& BeforeFork(const Branch& branch) const;
    void TrimDigests();
    // The branch's first block whose digests may be dropped.
    [[nodiscard]] std::optional<std::size_t> BlockToEvict(BranchId branch) const;
    void RecountRetainedBytes();
    // The work of replaying from the last checkpoint before `position` to the next one, or to the
    // end of `branch`.
    [[nodiscard]] static std::uint64_t ReplayWork(const Branch& branch, const Position& position);
    // Accounts for a command that has taken `cluster` from event `last_event` and position
    // `start_position` to its present state, or has failed with `status`. Returns its work.
    std::uint64_t CountCommand(const Cluster& cluster, EventId last_event,
                               const Position& start_position, bool has_copied,
                               const Status& status);
    void CountCommandWork(std::uint64_t work);
    // Accounts for the events since the last call. Returns false and sets `failure_` if they exceed
    // the budget or if `is_simulating` (about to simulate new events) and the history is full.
    bool CheckMemoryBudget(bool is_simulating);
    // Adds the events since the last call to `event_bytes_`, and returns by how much that grew.
    std::size_t CountNewEvents();
    // Returns whether the backlog exceeds `max_bytes` bytes. Measures it only if it may have grown
    // much since it was last within `kBacklogBytesMax`.
    bool BacklogExceeds(std::size_t max_bytes);
    // Return an error if there is no room for another action, or for another branch.
    Status CheckRoomForAction();
    [[nodiscard]] Status CheckRoomForBranch() const;

    // ---- Commands that move the cursor ----
    // Returns the target of `back`. `count` applies only to `StepUnit::kEvent`.
    [[nodiscard]] std::optional<HistoryCursor> Before(StepUnit unit, std::uint32_t count);
    [[nodiscard]] std::optional<HistoryCursor> BeforeMoves(std::uint32_t count, bool by_stage);
    // Returns nullopt if there is no such event, or once `total_work()` exceeds
    // `back_work_deadline_`.
    [[nodiscard]] std::optional<EventId> LastOf(StepUnit unit, EventId last_event);
    Status StepToBookmark(std::uint32_t count);
    [[nodiscard]] IncrementalRun BeginRunToTime(Micros t);
    [[nodiscard]] IncrementalRun BeginWait(const Command& command);  // See wait.h.
    Status DoAtOnce(const IncrementalRun& incremental);
    // Stores `status` for `TakeFailure` and returns true.
    bool FinishWith(Status status);
    template <class One, class... Others>
    Status DoOneOf(const Command& command);
    Status DoOne(const GoBack& command);
    Status DoOne(const GoTo& command);

    // ---- Branches and bookmarks ----
    BranchId Fork(std::string name);  // Creates a branch at the cursor and switches to it.
    Status DoOne(const SwitchBranch& command);
    Status DoOne(const MakeBranch& command);
    Status DoOne(const RenameBranch& command);
    Status DoOne(const PruneBranch& command);
    Status DoOne(const SetBookmark& command);
    Status DoOne(const RemoveBookmark& command);
    Status DoOne(const Undo& command);
    Status DoOne(const Redo& command);

    HistoryLimits limits_{};
    std::vector<Branch> branches_{};
    Replay current_{};
    // Where the latest long replay came close to its target. A view that looks into the past needs
    // several replays to about the same point, and Back needs more.
    std::optional<Replay> temporary_checkpoint_{};
    // Emitted by the cluster's construction, so no replay reproduces them.
    std::vector<Event> construction_events_{};
    // Recently regenerated blocks.
    std::deque<std::pair<BranchId, std::size_t>> reloaded_digest_blocks_{};
    Status failure_{};  // See `TakeFailure`.
    // The scheduled command that failed; 0 if a limit was hit.
    std::uint64_t failed_command_id_ = 0;
    std::optional<Position> undone_from_{};  // See `MarkUndone`.
    std::size_t retained_bytes_ = 0;  // Estimated memory, excluding the current cluster's events.
    // Estimated memory of the first `counted_events_` of those events.
    std::size_t event_bytes_ = 0;
    std::size_t counted_events_ = 0;
    bool discards_events_ = false;
    std::size_t discarded_event_count_ = 0;
    std::size_t action_bytes_ = 0;      // The part of `event_bytes_` that actions have caused.
    std::size_t unmeasured_bytes_ = 0;  // Of the events and steps since the backlog was measured.
    bool backlog_exceeded_ = false;     // The backlog has stopped the simulation at the cursor.
    std::uint64_t total_work_ = 0;
    std::uint64_t command_work_ = 0;
    std::uint64_t copy_work_ = 0;     // Of copying the cluster, as of the latest checkpoint.
    std::uint64_t backlog_work_ = 0;  // Of searching its backlog, likewise.
    // The value of `total_work_` at which the current `back` gives up.
    std::uint64_t back_work_deadline_ = 0;
    std::uint64_t jump_count_ = 0;
    std::uint64_t change_count_ = 0;
    std::uint64_t restart_count_ = 0;
};

}  // namespace raft::sim
