// `Wait`: the interpreter of `step` and `run until`. A cluster, a history and a script each call it
// in a loop, so that these commands end at the same point, and with the same error, in all three.
#pragma once

#include <algorithm>
#include <cstdint>
#include <limits>
#include <optional>

#include "raft/sim/cluster/simulation.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/monitors/conditions.h"

namespace raft::sim {

// Whether `event` counts as one step of `unit`. Always false for event, stage and bookmark.
[[nodiscard]] bool IsStep(const Event& event, StepUnit unit);

// The progress of one such command. It always ends: `run until` at its timeout, and `step` if one
// occurrence takes more than `kMaxDuration` or `kStepsPerCommandMax` moves.
class Wait {
  public:
    static constexpr Micros kNoTimeLimit = std::numeric_limits<Micros>::max();

    // Whether `command` is `run until`, or a `step` other than to a bookmark.
    [[nodiscard]] static bool IsNeededFor(const Command& command);
    // Returns why such a command cannot begin in `sim`.
    [[nodiscard]] static Status Check(const Command& command, const Simulation& sim);
    // REQUIRES: `IsNeededFor(command)`, and `Check` succeeds.
    Wait(const Command& command, const Simulation& sim);

    // Whether the condition holds or the steps are done. REQUIRES: `sim` records events, and none
    // of them is cleared between `Advance` and this call.
    [[nodiscard]] bool IsOver(const Simulation& sim);
    // Makes one move or, if none is due by the time `limit`, lets time pass until then. Returns an
    // error if the command has failed. `clock` is `sim` itself, or the `History` that has it; the
    // caller has to look for a failure of that too. REQUIRES: not `IsOver`.
    template <class Clock>
    [[nodiscard]] Status Advance(Clock& clock, const Simulation& sim, Micros limit = kNoTimeLimit);

    // The time at which `run until` times out; nullopt for `step`.
    [[nodiscard]] std::optional<Micros> timeout_at() const {
        return watch_ ? std::optional(deadline_) : std::nullopt;
    }
    // Continues a wait that has just begun as if the run had got to `position`. That is known only
    // for steps of single events; any other `step` counts as over. Returns false if it is over.
    [[nodiscard]] bool SkipTo(const Position& position);

  private:
    // Counts the move that has emitted the events after `previous_event`.
    void CountMove(const Simulation& sim, EventId previous_event);
    // Call when time has passed without a move.
    [[nodiscard]] Status CheckBetweenMoves(const Simulation& sim);

    Micros deadline_ = 0;  // Of the condition, or of the next occurrence.
    // The condition holds at its deadline, or a history has run out of memory and cannot go on.
    bool is_over_ = false;

    // For `run until`.
    std::optional<ConditionWatch> watch_{};
    Micros timeout_ = 0;
    // The condition has become true between two moves. The next move ends the wait, so that its end
    // does not depend on the `limit` of each call.
    bool held_between_moves_ = false;

    // For `step`.
    StepOnce steps_left_{};
    std::uint32_t move_count_ = 0;      // Since the last occurrence.
    std::uint64_t failure_count_;       // Of violations and stalls, before the latest move.
    std::uint64_t initial_step_count_;  // Of `Position`.
};

template <class Clock>
Status Wait::Advance(Clock& clock, const Simulation& sim, Micros limit) {
    const std::optional<Micros> due = clock.NextDue();
    if (!watch_ && !due) return NothingDue(move_count_ > 0);
    if (!watch_ && (*due > deadline_ || move_count_ == kStepsPerCommandMax))
        return NotReached(kStepsPerCommandMax);
    if (const Micros end = std::min(deadline_, limit); !due || *due > end) {
        clock.RunUntil(end);
        is_over_ = sim.now < end;
        return CheckBetweenMoves(sim);
    }
    const EventId previous_event = sim.last_event;
    is_over_ = !(steps_left_.unit == StepUnit::kStage ? clock.StepStage() : clock.StepEvent());
    CountMove(sim, previous_event);
    return Status::Ok();
}

}  // namespace raft::sim
