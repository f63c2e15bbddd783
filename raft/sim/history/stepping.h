// Step and Back: where they stop, and how a step moves through time.
//
// A small step stops after each input, and a step after each round (raft/sim/cluster/rounds.h). An
// action cuts a round short, which then stops just before that action, at the action's time. Both
// directions ask `IsStop`, so they agree; Back is `History::PreviousStop`.
//
// A step consists of *moves*. A move handles one item of the queue, executes one action or script
// line, or lets time pass up to one; see `ScriptRunner::StepOne`.
#pragma once

#include <cstdint>
#include <optional>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/cluster/rounds.h"
#include "raft/sim/history/history.h"

namespace raft::sim {

// Whether executing `command` on `cluster` begins a new round.
[[nodiscard]] bool BeginsRound(const Cluster& cluster, const Command& command);

// Whether the latest round or input of `cluster` is complete. `next_command` is executed at this
// very position, or is null. Of the positions after one input, only the first such is a stop.
[[nodiscard]] bool IsStop(const Cluster& cluster, StepSize size, const Command* next_command);

// One step forward from the cursor. The caller makes moves until it is complete.
class ForwardStep {
  public:
    ForwardStep(const History& history, StepSize size);

    // Whether the cursor has reached the next stop, or has jumped. `next_command` is as for
    // `IsStop`.
    [[nodiscard]] bool IsComplete(const History& history, const Command* next_command) const;
    // Whether an input has been handled, other than the setup of a cluster.
    [[nodiscard]] bool HasInput(const History& history) const;
    // Whether the script has sought or has made a new cluster, which Back cannot reverse.
    [[nodiscard]] bool HasJumped(const History& history) const;

    [[nodiscard]] StepSize size() const { return size_; }
    [[nodiscard]] const HistoryCursor& start() const { return start_; }

  private:
    StepSize size_;
    HistoryCursor start_;
    EventId start_event_;  // The last event of the last input before the step.
    std::uint64_t jump_count_;
    std::uint64_t restart_count_;
};

// Returns the time at which the next step ends, unless an action comes first. Simulates a copy.
[[nodiscard]] Micros ForecastStepEnd(const Cluster& cluster, StepSize size);

// Whether only heartbeats and their replies will follow, unless there is an action.
[[nodiscard]] bool HasSettled(const Cluster& cluster);

// The clock of a step that is animated.
class StepAnimation {
  public:
    static constexpr Micros kDuration = 500 * kMillisecond;  // In real time.

    // For the next step of `cluster`, whose first move is due at `first_move_time`.
    StepAnimation(const Cluster& cluster, StepSize size, Micros first_move_time);

    // Lets `real_time` pass. Returns the virtual time to show, or nullopt once it has ended.
    [[nodiscard]] std::optional<Micros> Advance(Micros real_time);

  private:
    Micros start_time_;
    Micros flight_time_;  // From then on, messages are in flight.
    Micros end_time_;
    Micros real_elapsed_ = 0;
};

}  // namespace raft::sim
