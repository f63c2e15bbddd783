// Decides when a `step` or a `run until` is over.

#include "raft/sim/commands/wait.h"

#include <utility>
#include <variant>

namespace raft::sim {

// A trace has no event for a change of term, so a new leader counts as one.
static bool IsStep(const ObservedEvent& event, StepUnit unit) {
    using enum ObservedServerState;
    if (!event.state) return event.has_commit && unit == StepUnit::kCommit;
    if (event.was_down || event.state > kLeader) return false;
    return unit == StepUnit::kRole || (unit == StepUnit::kTerm && event.state == kLeader);
}

bool IsStep(const Event& event, StepUnit unit) {
    if (const auto* message = std::get_if<MessageEvent>(&event.body)) {
        return unit == StepUnit::kMessage && message->fate == MessageFate::kDelivered;
    }
    if (std::holds_alternative<ViolationEvent>(event.body) ||
        std::holds_alternative<StallEvent>(event.body)) {
        return unit == StepUnit::kViolation;
    }
    if (const auto* observed = std::get_if<ObservedEvent>(&event.body))
        return IsStep(*observed, unit);
    const auto* node_event = std::get_if<raft::NodeEvent>(&event.body);
    if (node_event == nullptr) return false;
    if (unit == StepUnit::kRole) return std::holds_alternative<RoleChanged>(*node_event);
    if (unit == StepUnit::kCommit) return std::holds_alternative<CommitAdvanced>(*node_event);
    return unit == StepUnit::kTerm && std::holds_alternative<TermChanged>(*node_event);
}

// Includes those beyond the limits of the monitors, which emit no event for them.
static std::uint64_t FailureCount(const Simulation& sim) {
    return sim.safety_monitor.violation_count() + sim.stall_detector.count();
}

bool Wait::IsNeededFor(const Command& command) {
    const auto* const step = command.As<StepOnce>();
    return step != nullptr ? step->unit != StepUnit::kBookmark : command.Is<RunUntilHolds>();
}

Status Wait::Check(const Command& command, const Simulation& sim) {
    if (const auto* const step = command.As<StepOnce>())
        return step->count > kStepsPerCommandMax ? TooManySteps(kStepsPerCommandMax) : Status::Ok();
    const RunUntilHolds& until = *command.As<RunUntilHolds>();
    RAFT_RETURN_IF_ERROR(CheckServersExist(sim, until.condition));
    return until.timeout > kMaxDuration ? DurationTooLong() : Status::Ok();
}

Wait::Wait(const Command& command, const Simulation& sim)
    : failure_count_(FailureCount(sim)), initial_step_count_(sim.position.step_count) {
    if (const auto* const until = command.As<RunUntilHolds>()) {
        watch_.emplace(until->condition, sim.last_event);
        timeout_ = until->timeout;
    } else {
        steps_left_ = *command.As<StepOnce>();
    }
    deadline_ = sim.now + (watch_ ? timeout_ : kMaxDuration);
}

bool Wait::IsOver(const Simulation& sim) {
    return is_over_ ||
           (watch_ ? !held_between_moves_ && watch_->Holds(sim) : steps_left_.count == 0);
}

void Wait::CountMove(const Simulation& sim, EventId previous_event) {
    held_between_moves_ = false;
    if (watch_) return;
    move_count_ += 1;
    const StepUnit unit = steps_left_.unit;
    const bool has_failed = std::exchange(failure_count_, FailureCount(sim)) < FailureCount(sim);
    bool counts = unit == StepUnit::kEvent || unit == StepUnit::kStage ||
                  (unit == StepUnit::kViolation && has_failed);
    for (auto event = sim.events.rbegin(); event != sim.events.rend() && event->id > previous_event;
         ++event)
        counts = counts || IsStep(*event, unit);
    if (!counts) return;
    steps_left_.count -= 1;
    move_count_ = 0;
    deadline_ = sim.now + kMaxDuration;
}

Status Wait::CheckBetweenMoves(const Simulation& sim) {
    if (!watch_) return Status::Ok();
    // A stall is detected between moves, and its event may be cleared before the next call.
    held_between_moves_ = watch_->Holds(sim);
    if (sim.now < deadline_) return Status::Ok();
    is_over_ = held_between_moves_;
    return is_over_ ? Status::Ok() : ConditionTimeoutError(*watch_, timeout_, sim);
}

bool Wait::SkipTo(const Position& position) {
    if (watch_) return true;
    const std::uint64_t done_count = position.step_count - initial_step_count_;
    if (steps_left_.unit != StepUnit::kEvent || done_count >= steps_left_.count) return false;
    steps_left_.count -= static_cast<std::uint32_t>(done_count);
    initial_step_count_ = position.step_count;
    deadline_ = position.at + kMaxDuration;
    return true;
}

}  // namespace raft::sim
