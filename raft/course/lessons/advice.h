// Automatically generated lesson hints: what a goal still lacks.
#pragma once

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/monitors/conditions.h"

namespace raft::course {

// Describes why `predicate` does not hold, such as "Nobody leads yet.", without saying how to
// achieve it. REQUIRES: `predicate` does not hold.
[[nodiscard]] LocalizedText DescribeUnmetPredicate(const sim::Predicate& predicate,
                                                   const sim::Cluster& cluster);

// Describes what a task's goal still lacks and what blocks it, or why the task must be reset.
// `expects_requests` is whether further client requests are part of the task.
// REQUIRES: the last call of `watch.Holds` returned false.
[[nodiscard]] LocalizedText DescribeUnmetGoal(const sim::ConditionWatch& watch,
                                              const sim::Cluster& cluster, bool expects_requests);

}  // namespace raft::course
