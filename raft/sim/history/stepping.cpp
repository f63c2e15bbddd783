// Finds the stops of Step and Back, and looks ahead to the next one.

#include "raft/sim/history/stepping.h"

#include <algorithm>

#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/trace_commands.h"
#include "raft/sim/history/history_script.h"

namespace raft::sim {

bool BeginsRound(const Cluster& cluster, const Command& command) {
    if (const auto* const say = command.As<Say>()) return !say->text.english().empty();
    if (command.Is<Question, Task>()) return true;
    return KindOf(command) == CommandKind::kAction && !IsPreparation(command, cluster.now()) &&
           !cluster.imported_trace();
}

bool IsStop(const Cluster& cluster, StepSize size, const Command* next_command) {
    if (size == StepSize::kInput || cluster.rounds().has_ended()) return true;
    if (next_command != nullptr && BeginsRound(cluster, *next_command)) return true;
    // The tracker does not know of a command that was scheduled after the latest input.
    const auto& queue = cluster.simulation().event_queue;
    return cluster.position().is_quiescent && !queue.empty() &&
           queue.next().kind == QueueItem::Kind::kCommand;
}

bool History::HasInputSinceStart() const {
    const RoundTracker& rounds = cluster().rounds();
    if (rounds.end() == rounds.start(StepSize::kInput)) return false;
    const Position& initial = branches_.front().fork_position;
    if (rounds.end().step_count > initial.step_count || rounds.end().at > initial.at) return true;
    // Some actions, such as `at`, are neither setup nor an input.
    const Position start = StartOf(branch());
    return std::ranges::any_of(ActionsTo(*this, cursor()), [&](const HistoryAction* action) {
        return action->position >= start &&
               (BeginsRound(cluster(), action->command) || action->command.Is<Observation>());
    });
}

// ---- Forward ----

ForwardStep::ForwardStep(const History& history, StepSize size)
    : size_(size),
      start_(history.cursor()),
      start_event_(history.cluster().rounds().end().event),
      jump_count_(history.jump_count()),
      restart_count_(history.restart_count()) {}

bool ForwardStep::IsComplete(const History& history, const Command* next_command) const {
    // A new cluster has nothing to show before it has been set up.
    if (HasJumped(history) && history.restart_count() == restart_count_) return true;
    return IsStop(history.cluster(), size_, next_command) && HasInput(history);
}

bool ForwardStep::HasInput(const History& history) const {
    return history.cluster().rounds().end().event != start_event_ && history.HasInputSinceStart();
}

bool ForwardStep::HasJumped(const History& history) const {
    return history.jump_count() != jump_count_ || history.restart_count() != restart_count_;
}

// ---- Back ----

std::optional<HistoryCursor> History::PreviousStop(StepSize size) {
    const Position start = StartOf(branch());
    if (position() <= start) return std::nullopt;
    EventId last_event = EventBeforeStep(size);
    for (;;) {
        Replay replay = StartReplayBeforeEvent(branch(), last_event);
        if (replay.position() < start) ReplayTo(replay, start);
        const bool is_from_start = replay.position() == start;
        const EventId first_event = replay.cluster.rounds().end().event;
        const std::optional<Position> stop = ReplayToFindStop(replay, size, last_event);
        if (stop || is_from_start) return HistoryCursor{branch(), stop.value_or(start)};
        last_event = first_event;
    }
}

EventId History::EventBeforeStep(StepSize size) const {
    // The latest step is the one on screen, unless a server is in the middle of the next.
    const RoundTracker& rounds = cluster().rounds();
    return position().is_quiescent ? rounds.start(size).event : rounds.end().event;
}

Cluster History::BeforeStep(StepSize size) {
    const EventId event = EventBeforeStep(size);
    Replay replay = StartReplayBeforeEvent(branch(), event);
    if (const Position start = StartOf(branch()); replay.position() < start)
        ReplayTo(replay, start);
    while (replay.cluster.rounds().end().event < event) {
        if (!PassToNextAction(replay) && !ReplayOneMove(replay)) break;
    }
    return std::move(replay.cluster);
}

std::optional<Position> History::ReplayToFindStop(Replay& replay, StepSize size,
                                                  EventId last_event) const {
    std::optional<Position> stop;
    EventId stop_event = replay.cluster.rounds().end().event;
    while (stop_event < last_event && (PassToNextAction(replay) || ReplayOneMove(replay))) {
        const EventId event = replay.cluster.rounds().end().event;
        if (event > last_event || replay.position() >= position()) break;
        if (event == stop_event || !IsStop(replay.cluster, size, ActionAt(replay))) continue;
        stop = replay.position();
        stop_event = event;
    }
    return stop;
}

// ---- Looking ahead ----

// Bounds a look-ahead, which a frame waits for.
constexpr int kItemsAheadMax = 2000;

Micros ForecastStepEnd(const Cluster& cluster, StepSize size) {
    Cluster copy = cluster;
    copy.SetRecording(false);
    for (int i = 0; i < kItemsAheadMax && copy.StepEvent(); ++i) {
        if (copy.rounds().end().event != cluster.rounds().end().event &&
            IsStop(copy, size, nullptr))
            break;
    }
    return copy.now();
}

bool HasSettled(const Cluster& cluster) {
    // By then, every timeout that the present state leads to has happened.
    const ClusterOptions& options = cluster.options();
    const Micros limit = cluster.now() + options.node.election_timeout_max + options.latency.high;
    if (!cluster.simulation().scheduled_commands.empty()) return false;
    Cluster copy = cluster;
    copy.SetRecording(false);
    for (int i = 0; i < kItemsAheadMax && copy.now() <= limit && copy.StepEvent(); ++i) {
        if (copy.rounds().end().event != cluster.rounds().end().event &&
            copy.rounds().effect() >= RoundTracker::Effect::kChange)
            return false;
    }
    return copy.now() > limit || !copy.NextDue();
}

// ---- Animation ----

StepAnimation::StepAnimation(const Cluster& cluster, StepSize size, Micros first_move_time)
    : start_time_(cluster.now()),
      flight_time_(start_time_),
      end_time_(std::max(ForecastStepEnd(cluster, size), first_move_time)) {
    if (!cluster.network().empty() || cluster.simulation().clients.in_transit_count() > 0) return;
    if (first_move_time < end_time_) flight_time_ = first_move_time;
}

std::optional<Micros> StepAnimation::Advance(Micros real_time) {
    real_elapsed_ += real_time;
    if (real_elapsed_ >= kDuration || end_time_ == start_time_) return std::nullopt;
    // The wait for a heartbeat is much longer than its flight, but the flight is what matters.
    const Micros real_wait = flight_time_ > start_time_ ? kDuration / 4 : 0;
    if (real_elapsed_ < real_wait)
        return start_time_ + (flight_time_ - start_time_) * real_elapsed_ / real_wait;
    return flight_time_ +
           (end_time_ - flight_time_) * (real_elapsed_ - real_wait) / (kDuration - real_wait);
}

}  // namespace raft::sim
