// What a lesson's task and a challenge's goal share: the allowed commands, and the conditions that
// end an attempt.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/monitors/conditions.h"

namespace raft::course {

// Returns whether `command` changes the run, so that the student needs permission to give it.
[[nodiscard]] bool ChangesRun(const sim::Command& command);
// Returns the keyword that `command` needs and `allowed_keywords` lacks, or "".
[[nodiscard]] std::string ForbiddenKeywordOf(const sim::Command& command,
                                             std::span<const std::string> allowed_keywords);

// Waits for a goal's condition, and for those of its `fail` lines.
class TaskWatch {
  public:
    struct Outcome {
        const LocalizedText* failure_feedback = nullptr;  // Null unless a failure holds.
        bool is_reached = false;                          // The goal holds, and no failure.
    };

    // Ignores events up to and including `since`.
    TaskWatch(sim::Condition goal, std::span<const sim::TaskFailure> failures, sim::EventId since);

    // REQUIRES: as for `ConditionWatch::Holds`. The result refers to this object.
    Outcome Check(const sim::Simulation& sim);
    [[nodiscard]] const sim::ConditionWatch& goal_watch() const { return goal_watch_; }

  private:
    struct WatchedFailure {
        sim::ConditionWatch watch;
        LocalizedText feedback{};
    };

    sim::ConditionWatch goal_watch_;
    std::vector<WatchedFailure> failures_{};
};

}  // namespace raft::course
