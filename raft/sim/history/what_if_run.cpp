// Advances the original run and its what-if alternative in lockstep.

#include "raft/sim/history/what_if_run.h"

#include <algorithm>
#include <string>

#include "raft/sim/history/history_queries.h"
#include "raft/sim/script/history_commands.h"

namespace raft::sim {

bool NobodyTimesOut(const Cluster& cluster) {
    return cluster.options().node.election_timeout_min >= 100 * kSecond;
}

WhatIfRun::WhatIfRun(const History& history)
    : first_(history),
      origin_(history.cursor()),
      second_(history),
      source_changes_(history.changes()),
      source_end_(history.branches()[history.branch()].end) {}

WhatIfRun::WhatIfRun(const History& history, BranchId left, BranchId right) : WhatIfRun(history) {
    compares_ = true;
    fork_ = {left, DivergenceOf(history, left, right).position};
    other_id_ = right;
    ReturnToFork();
}

const Cluster& WhatIfRun::second() const {
    return diverged() ? second_.cluster() : first_.cluster();
}

Status WhatIfRun::Do(const Command& command) {
    if (compares_) return Refused(_("Close the comparison to change a branch."));
    const bool forks = actions_.empty();
    if (forks) RAFT_RETURN_IF_ERROR(Fork());
    if (Status status = second_.Do(command); !status.ok()) {
        if (forks) ReturnToFork();
        return status;
    }
    actions_.push_back(command);
    Play();
    return Status::Ok();
}

Status WhatIfRun::Fork() {
    fork_ = first_.cursor();
    second_.Go(fork_);
    std::string name = "what-if";
    for (int number = 2; second_.Find(name); ++number) name = "what-if-" + std::to_string(number);
    RAFT_RETURN_IF_ERROR(second_.Do(MakeBranch{name}));
    for (const BranchId on : first_.PathTo(fork_.branch)) {
        const Position end = first_.EndOn(on, fork_.branch);
        for (const HistoryAction& action : first_.branches()[on].actions) {
            if (action.position >= fork_.position && action.after <= end) later_.push_back(action);
        }
    }
    return Status::Ok();
}

bool WhatIfRun::Matches(const History& source) const {
    return source.changes() == source_changes_ && source.branch() == origin_.branch &&
           source.position() == origin_.position &&
           source.branches()[source.branch()].end == source_end_;
}

BranchId WhatIfRun::KeepAsBranch(History& source) {
    // Observers of `source` must see that its cursor has jumped.
    const std::uint64_t jumps = source.jumps();
    source = second_;
    do {
        source.Go(origin_);
    } while (source.jumps() == jumps);
    source_changes_ = source.changes();
    kept_until_ = second_.position();
    return second_.branch();
}

void WhatIfRun::Back(std::span<const EventId> stops) {
    if (diverged()) return ReturnToFork();
    for (auto stop = stops.rbegin(); stop != stops.rend(); ++stop) {
        if (*stop >= first_.cluster().last_event()) continue;
        const auto cursor = first_.CursorOf(origin_.branch, *stop);
        if (cursor && cursor->position < first_.position())
            return first_.Go({origin_.branch, cursor->position});
    }
}

void WhatIfRun::Forward(std::span<const EventId> stops) {
    if (playing()) {
        until_ = second().now();
        return;
    }
    if (diverged()) return Play();
    for (const EventId stop : stops) {
        if (stop <= first_.cluster().last_event()) continue;
        const auto cursor = first_.CursorOf(origin_.branch, stop);
        if (cursor) return first_.Go({origin_.branch, cursor->position});
    }
    first_.Go(origin_);
}

// Plays up to the source's time, and at least long enough for an election and a retry.
void WhatIfRun::Play() {
    const Cluster& cluster = second();
    const Micros enough =
        NobodyTimesOut(cluster) ? kSecond / 2 : 3 * cluster.options().node.election_timeout_max;
    length_ = std::max(enough, origin_.position.at - cluster.now());
    until_ = cluster.now() + length_;
    out_of_memory_ = false;
}

void WhatIfRun::Advance(float seconds) {
    constexpr double kPlaybackSeconds = 3;  // Real duration, as between two lesson steps.
    constexpr float kMaxFrameSeconds = 0.25F;
    // Limits the work per frame; a busy cluster plays more slowly.
    constexpr EventId kEventsMax = 10'000;
    if (!playing()) return;
    const auto events = [&] { return first_.cluster().last_event() + second().last_event(); };
    const double fraction = std::min(seconds, kMaxFrameSeconds) / kPlaybackSeconds;
    const Micros to = std::min(
        until_, second().now() + 1 + static_cast<Micros>(fraction * static_cast<double>(length_)));
    const EventId last = events() + kEventsMax;
    for (Micros at = second().now(); at < to && events() < last;) {
        at = std::min(to, at + 10 * kMillisecond);
        RunUntil(at);
        out_of_memory_ = second().now() < at || (first_.full() && first_.now() < at);
        if (out_of_memory_) return;
    }
}

void WhatIfRun::RunUntil(Micros t) {
    while (!later_.empty() && later_.front().position.at <= t)
        RepeatActionsAt(later_.front().position.at);
    first_.RunUntil(t);
    first_.ClearEvents();
    second_.RunUntil(t);
    second_.ClearEvents();
    // `Advance` notices a limit by the time reached. A scheduled command may fail in either run.
    static_cast<void>(second_.TakeFailure());
}

void WhatIfRun::RepeatActionsAt(Micros at) {
    if (first_.now() < at) {
        first_.RunUntil(at - 1);
        second_.RunUntil(at - 1);
    }
    // Several events can be due in one microsecond; keep the action's order among them.
    std::uint64_t steps = first_.position().steps;
    for (; !later_.empty() && later_.front().position.at == at; later_.pop_front()) {
        const HistoryAction& action = later_.front();
        for (; steps < action.position.steps; ++steps) {
            if (second_.NextDue() == at) second_.StepEvent();
        }
        if (second_.now() < at) second_.RunUntil(at);
        // May fail, e.g. crashing a server that is down.
        static_cast<void>(second_.Do(action.command));
        steps = action.after.steps;
    }
}

void WhatIfRun::ReturnToFork() {
    first_.Go(fork_);
    actions_.clear();
    later_.clear();
    if (!compares_) {
        const std::string name = second_.branches()[second_.branch()].name;
        second_.Go(origin_);
        if (!kept_until_) static_cast<void>(second_.Do(PruneBranch{name}));
        return kept_until_.reset();
    }
    second_.Go({other_id_, fork_.position});
    Play();
}

}  // namespace raft::sim
