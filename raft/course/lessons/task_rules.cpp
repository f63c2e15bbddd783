// Checks the student's commands and the cluster against a task or a goal.

#include "raft/course/lessons/task_rules.h"

#include <algorithm>
#include <utility>

#include "raft/sim/commands/time_commands.h"
#include "raft/sim/script/command_table.h"

namespace raft::course {

bool ChangesRun(const sim::Command& command) {
    return sim::KindOf(command) <= sim::CommandKind::kSilentAction;
}

std::string ForbiddenKeywordOf(const sim::Command& command,
                               std::span<const std::string> allowed_keywords) {
    const sim::Command& action = Unscheduled(command);
    const std::string keyword = CommandSpecOf(action).keyword;
    return ChangesRun(action) && std::ranges::count(allowed_keywords, keyword) == 0 ? keyword : "";
}

TaskWatch::TaskWatch(sim::Condition goal, std::span<const sim::TaskFailure> failures,
                     sim::EventId since)
    : goal_watch_(std::move(goal), since) {
    for (const sim::TaskFailure& failure : failures)
        failures_.push_back({{failure.condition, since}, failure.feedback});
}

TaskWatch::Outcome TaskWatch::Check(const sim::Simulation& sim) {
    // Every watch must see the events, which the caller may clear.
    Outcome outcome{.is_reached = goal_watch_.Holds(sim)};
    for (WatchedFailure& failure : failures_) {
        if (failure.watch.Holds(sim) && outcome.failure_feedback == nullptr)
            outcome = {.failure_feedback = &failure.feedback};
    }
    return outcome;
}

}  // namespace raft::course
