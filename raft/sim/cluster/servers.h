// All servers of a cluster: their lifecycle, timers and input-processing stages.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/sim/cluster/server.h"
#include "raft/sim/given/given_state.h"
#include "raft/sim/types/rng.h"
#include "raft/sim/types/status.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

struct Simulation;

// Owns the servers and drives each node: feeds it inputs and carries out its `Ready`.
class Servers {
  public:
    // S1 first.
    [[nodiscard]] const std::vector<Server>& all() const { return servers_; }
    [[nodiscard]] auto begin() const { return servers_.begin(); }
    [[nodiscard]] auto end() const { return servers_.end(); }
    [[nodiscard]] std::size_t size() const { return servers_.size(); }
    [[nodiscard]] bool Has(NodeId id) const { return Number(id) - std::size_t{1} < size(); }
    // REQUIRES: `Has(id)`.
    [[nodiscard]] const Server& operator[](NodeId id) const { return servers_[Number(id) - 1]; }
    [[nodiscard]] Server& operator[](NodeId id) { return servers_[Number(id) - 1]; }
    // The leader with the highest term among the servers that are up, including paused ones.
    [[nodiscard]] std::optional<NodeId> leader() const;
    // The leader with the highest term that is neither down nor paused; null if there is none.
    [[nodiscard]] const Server* RunningLeader() const;
    [[nodiscard]] Term highest_term() const;
    // Whether a timer of any server is held, even one that the server's role does not use.
    [[nodiscard]] bool has_held_timers() const;
    // Returns an error if `id` is set and there is no such server.
    [[nodiscard]] Status CheckExists(std::optional<NodeId> id) const;
    // Returns an error if the server does not exist or is down.
    [[nodiscard]] Status CheckRunning(NodeId id) const;

    // ---- Setup ----
    // Creates the servers of `sim.initial_membership`.
    void Make(Simulation& sim);
    // Adds servers with an empty configuration until `last_id` exists.
    void MakeServersUpTo(Simulation& sim, NodeId last_id);
    // Recreates the nodes from the current seed. REQUIRES: the run has not begun.
    void ReseedNodes(Simulation& sim);
    // Both take results of `CompleteTable`. `ApplyTermsAndVotes` changes only followers, and emits
    // no event.
    void ApplyGivenState(Simulation& sim, const GivenServer& given);
    void ApplyTermsAndVotes(std::span<const GivenServer> table);
    void SetNodeOptions(Simulation& sim);
    // Call after the option `name` changed. Reacts to clock, delivery, persist and apply.
    void OnDriveModeChanged(Simulation& sim, OptionName name);
    void ShareLogs(const Log& reference_log);

    // ---- Faults and manual control ----
    // Crashes the server, which loses all that is not durable. `stage` is only reported in the
    // event.
    void CrashNow(Simulation& sim, Server& server, std::optional<Stage> stage, EventId cause);
    // Shuts the server down gracefully. Only its event differs from a crash.
    void Stop(Simulation& sim, Server& server);
    // The server stays down if it `cannot_start`.
    void RestartNow(Simulation& sim, Server& server);
    void PauseNow(Simulation& sim, Server& server);
    // The server handles its queued inputs at the present time, after any timer that has expired.
    // An input that it had already taken keeps its time.
    void ResumeNow(Simulation& sim, Server& server);
    void WipeDisk(Simulation& sim, Server& server);  // Crashes the server first if it is up.
    // Also restarts the node from `disk`, and fails its unanswered requests. See `Disk::Replace`.
    void ReplaceDisk(Simulation& sim, Server& server, DiskState disk, bool rewrites_log,
                     EventId cause);
    void SetRate(Simulation& sim, Server& server, PartsPerMillion clock_rate);
    // Advances a manual clock by `count` ticks.
    void TickManually(Simulation& sim, Server& server, std::uint32_t count);
    // Fixes the election timeout at `timeout`; nullopt makes it random again.
    void FixTimeout(Simulation& sim, Server& server, std::optional<Micros> timeout);
    // Holds or releases timers, which keep their remaining time. REQUIRES: `filter.server` exists.
    void SetTimersHeld(Simulation& sim, const TimerFilter& filter, bool held);
    // Completes all waiting writes now, or fails them if the disk does. REQUIRES: there are some,
    // and the disk is not blocked.
    void FinishWrites(Simulation& sim, Server& server);
    // Keeps the messages that the server sends at this instant off the network until the next
    // microsecond, when the event queue calls `SendPostponed`. A crash before that discards them.
    void PostponeSending(Simulation& sim, Server& server);
    void SendPostponed(Simulation& sim, Server& server);
    // Call after the server's fsync duration changed. The fsync in progress takes at most the new
    // duration from now.
    void ShortenFsync(Simulation& sim, Server& server);
    // REQUIRES: for `kDamaged`, the durable log has an entry at `index`; for `kNoSnapshot`, the
    // disk has a snapshot.
    void SetDiskFault(Simulation& sim, Server& server, DiskFault fault, Index index);
    // Crashes the server in the middle of a write. REQUIRES: one is pending.
    void CrashAndTear(Simulation& sim, Server& server, EventId cause);
    // May trigger a crash armed for the apply stage, or queue a snapshot.
    void ApplyUpTo(Simulation& sim, Server& server, Index last_index);

    // ---- Event queue handlers ----
    // Checks the timer item at the head of the queue. If it is stale or the timer has moved later,
    // pops it, reschedules the timer if necessary, and returns false.
    bool ValidateTimerItem(Simulation& sim, const QueueItem& item);
    void OnTimerDue(Simulation& sim, Server& server, Stepping stepping);
    void OnFsyncDone(Simulation& sim, Server& server, Stepping stepping);

    // ---- Stages ----
    // Appends an input, timestamped now, to the server's queue.
    Input& Enqueue(Simulation& sim, Server& server, Input::Kind kind, EventId cause,
                   std::uint64_t argument = 0);
    // Like `Enqueue`, but may process the input immediately, so it must be the last call before
    // `Drain`. For a message, `argument` is its network slot, which is freed.
    void EnqueueOrRun(Simulation& sim, Server& server, Input::Kind kind, EventId cause,
                      std::uint64_t argument, Stepping stepping, RequestOrigin origin = {});
    // Runs all stages of all servers that have work at the current time.
    void Drain(Simulation& sim);
    // The server that stage-by-stage stepping continues with; null if all are idle.
    Server* NextServerWithWork();
    void RunStage(Simulation& sim, Server& server);

  private:
    void EndProcess(Simulation& sim, Server& server, const LifecycleEvent& lifecycle,
                    EventId cause);
    void OnClockModeChanged(Simulation& sim);
    void StartPendingWrites(Simulation& sim, Server& server);
    // Queues a timer item unless one is already queued for that time or earlier.
    void ScheduleTimer(Simulation& sim, Server& server);
    void EmitNodeEvents(Simulation& sim, Server& server, const std::vector<raft::NodeEvent>& events,
                        EventId cause);
    // Updates causes, counters, clients and the stall detector for one node event.
    void TrackNodeEvent(Simulation& sim, Server& server, const raft::NodeEvent& event, EventId id);
    void Wake(Server& server);  // Adds the server to `servers_with_work_`.
    void RunStages(Simulation& sim, Server& server);
    // Fast path: runs all six stages, bypassing the input queue. Returns false and does nothing if
    // a timer must fire first. REQUIRES: all servers are idle, and this one is running with no
    // crash armed.
    // It must have the same effect as the queued path; tests/raft/sim/cluster/position_test.cpp
    // compares the two in random runs.
    bool TryRunInline(Simulation& sim, Server& server, InputHead input);
    void AdvanceStage(Simulation& sim, Server& server);
    // Reschedules the timer.
    void AfterInput(Simulation& sim, Server& server);
    // Crashes the server, and returns true, if a crash is armed for `stage`.
    bool CrashesAt(Simulation& sim, Server& server, Stage stage);
    void TakeStage(Simulation& sim, Server& server);
    // Whether a timer has expired by the time `input` arrives.
    [[nodiscard]] static bool TimerFires(const Server& server, const InputHead& input);
    EventId EmitTimerFired(Simulation& sim, Server& server);
    // The event that best explains why the server's election timer expired.
    [[nodiscard]] EventId ElectionTimeoutCause(const Server& server) const;
    void StepStageOf(Simulation& sim, Server& server);
    // Advances the node's time and passes it `input`, except for messages and membership changes,
    // which the caller passes.
    ProposeResult StepNode(Simulation& sim, Server& server, const InputHead& input);
    ProposeResult DispatchToNode(Simulation& sim, Server& server, const InputHead& input);
    void AfterStep(Simulation& sim, Server& server, const InputHead& input, const Ready& ready,
                   const ProposeResult& proposal);
    [[nodiscard]] Range FsyncOf(const Simulation& sim, const Server& server) const;
    // Whether writes take no time: persist is automatic, the disk is not blocked, and the clock is
    // manual or fsync is 0.
    [[nodiscard]] bool WritesAtOnce(const Simulation& sim, const Server& server) const;
    void PersistStage(Simulation& sim, Server& server, const Ready& ready, EventId cause);
    void StartWriting(Simulation& sim, Server& server);  // No-op if the disk is blocked.
    void ScheduleFsync(Simulation& sim, const Server& server);
    // Ends the fsync with an error, which the server receives as an input.
    void FailWrites(Simulation& sim, Server& server);
    // Whether the bug continue-after-failed-write keeps the server running.
    [[nodiscard]] static bool SurvivesFailedWrite(const Server& server);
    void DropFailedWrites(Simulation& sim, Server& server, EventId cause);
    EventId EmitWriteDurable(Simulation& sim, Server& server, const Write& last_write);
    void SendStage(Simulation& sim, Server& server, Ready& ready, InputHead input);
    void ApplyStage(Simulation& sim, Server& server, const Ready& ready);
    void ApplyOne(Simulation& sim, Server& server, Index index);
    // Replaces the state machine with the snapshot that the step installed.
    void RestoreMachine(Simulation& sim, Server& server, const Snapshot& snapshot);
    // Only queues a `kSnapshot` input; `CompactLog` does the work.
    void CompactIfLong(Simulation& sim, Server& server, EventId cause);
    // No-op unless `Node::CanCompact(index)`.
    void CompactLog(Simulation& sim, Server& server, Index index);
    // Emits the events that the node produced outside any input. Other output waits for an input.
    void FlushNodeEvents(Simulation& sim, Server& server, EventId cause);

    std::vector<Server> servers_{};
    Rng disk_rng_{};
    HeldTimers held_timers_of_new_servers_{};
    // Servers that have work, in the order in which they got it.
    std::vector<NodeId> servers_with_work_{};
};

}  // namespace raft::sim
