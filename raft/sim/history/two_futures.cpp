// Advances the original run and its what-if alternative in lockstep.

#include "raft/sim/history/two_futures.h"

#include <utility>

namespace raft::sim {

Outcome TwoFutures::Do(const Command& command) {
    Cluster changed = second();
    if (Outcome refused = changed.Do(command)) return refused;
    if (acts_.empty()) {
        parted_ = first_.spot();
        for (const BranchId on : first_.PathTo(parted_.branch)) {
            const Place end = first_.EndOn(on, parted_.branch);
            for (const Act& act : first_.branches()[on].acts) {
                if (act.place >= parted_.place && act.after <= end) later_.push_back(act);
            }
        }
    }
    second_ = std::move(changed);
    acts_.push_back(command);
    return std::nullopt;
}

void TwoFutures::RunUntil(Micros t) {
    while (!later_.empty() && later_.front().place.at <= t) RepeatActsAt(later_.front().place.at);
    first_.RunUntil(t);
    second_->RunUntil(t);
    first_.ClearEvents();
    second_->ClearEvents();
}

void TwoFutures::RepeatActsAt(Micros at) {
    if (first_.now() < at) {
        first_.RunUntil(at - 1);
        second_->RunUntil(at - 1);
    }
    // Several events can be due in one microsecond; keep the action's order among them.
    std::uint64_t steps = first_.place().steps;
    for (; !later_.empty() && later_.front().place.at == at; later_.pop_front()) {
        const Act& act = later_.front();
        for (; steps < act.place.steps; ++steps) {
            if (second_->NextDue() == at) second_->StepEvent();
        }
        if (second_->now() < at) second_->RunUntil(at);
        // May fail, e.g. crashing a server that is down.
        static_cast<void>(second_->Do(act.command));
        steps = act.after.steps;
    }
}

void TwoFutures::TakeBack() {
    first_.Go(parted_);
    second_.reset();
    acts_.clear();
    later_.clear();
}

}  // namespace raft::sim
