// Advances the original run and its what-if alternative in lockstep.

#include "raft/sim/history/what_if_run.h"

#include <algorithm>
#include <utility>

#include "raft/sim/history/history_queries.h"

namespace raft::sim {

bool NobodyTimesOut(const Cluster& cluster) {
    return cluster.options().node.election_timeout_min >= 100 * kSecond;
}

WhatIfRun::WhatIfRun(const History& history) : first_(history), origin_(history.cursor()) {}

WhatIfRun::WhatIfRun(const History& history, BranchId left, BranchId right)
    : first_(history),
      origin_(history.cursor()),
      other_(history),
      fork_{left, DivergenceOf(history, left, right).position},
      other_id_(right) {
    ReturnToFork();
}

const Cluster& WhatIfRun::second() const {
    if (other_) return other_->cluster();
    return second_ ? *second_ : first_.cluster();
}

Status WhatIfRun::Do(const Command& command) {
    if (other_) return Refused(_("Close the comparison to change a branch."));
    Cluster changed = second();
    RAFT_RETURN_IF_ERROR(changed.Do(command));
    if (actions_.empty()) {
        fork_ = first_.cursor();
        for (const BranchId on : first_.PathTo(fork_.branch)) {
            const Position end = first_.EndOn(on, fork_.branch);
            for (const HistoryAction& act : first_.branches()[on].actions) {
                if (act.position >= fork_.position && act.after <= end) later_.push_back(act);
            }
        }
    }
    second_ = std::move(changed);
    actions_.push_back(command);
    Play();
    return Status::Ok();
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
    if (other_) {
        other_->RunUntil(t);
        return other_->ClearEvents();
    }
    second_->RunUntil(t);
    second_->ClearEvents();
}

void WhatIfRun::RepeatActionsAt(Micros at) {
    if (first_.now() < at) {
        first_.RunUntil(at - 1);
        second_->RunUntil(at - 1);
    }
    // Several events can be due in one microsecond; keep the action's order among them.
    std::uint64_t steps = first_.position().steps;
    for (; !later_.empty() && later_.front().position.at == at; later_.pop_front()) {
        const HistoryAction& act = later_.front();
        for (; steps < act.position.steps; ++steps) {
            if (second_->NextDue() == at) second_->StepEvent();
        }
        if (second_->now() < at) second_->RunUntil(at);
        // May fail, e.g. crashing a server that is down.
        static_cast<void>(second_->Do(act.command));
        steps = act.after.steps;
    }
}

void WhatIfRun::ReturnToFork() {
    first_.Go(fork_);
    second_.reset();
    actions_.clear();
    later_.clear();
    if (!other_) return;
    other_->Go({other_id_, fork_.position});
    Play();
}

}  // namespace raft::sim
