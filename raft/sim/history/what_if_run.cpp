// Advances the original run and its what-if alternative in lockstep.

#include "raft/sim/history/what_if_run.h"

#include <utility>

namespace raft::sim {

Status WhatIfRun::Do(const Command& command) {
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
    return Status::Ok();
}

void WhatIfRun::RunUntil(Micros t) {
    while (!later_.empty() && later_.front().position.at <= t)
        RepeatActionsAt(later_.front().position.at);
    first_.RunUntil(t);
    second_->RunUntil(t);
    first_.ClearEvents();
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

void WhatIfRun::TakeBack() {
    first_.Go(fork_);
    second_.reset();
    actions_.clear();
    later_.clear();
}

}  // namespace raft::sim
