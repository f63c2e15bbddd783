// The step of a lesson that the student performs (`act`): its targets, and the commands that count.
//
// requested_action_test.cpp has a row for each action, so a new one cannot be overlooked here.
//
// When the student's command counts, the lesson executes the script's command instead. Later pages
// thus do not depend on details such as the value that a menu writes.
#pragma once

#include <span>
#include <vector>

#include "raft/course/lessons/narration.h"
#include "raft/sim/cluster/cluster.h"

namespace raft::course {

// Returns the server, the link or the messages in flight that `command` would act on. Empty if
// there are none, as for a request to any server, a partition or a server not yet added.
[[nodiscard]] std::vector<Target> TargetsOfAction(const sim::Command& command,
                                                  const sim::Cluster& cluster);

// Returns whether the user's `command` is the action `requested`, as far as a menu or a key can
// express it. For example, any write counts as the script's, unless it goes to another server.
[[nodiscard]] bool IsSameAction(const sim::Command& command, const sim::Command& requested,
                                const sim::Cluster& cluster);

// Returns whether `commands`, such as those of a drag across links, cut and heal the same links as
// `requested`.
[[nodiscard]] bool ChangeSameLinks(std::span<const sim::Command> commands,
                                   const sim::Command& requested, const sim::Cluster& cluster);

// Returns whether `command` is fully specified by its targets, with no other argument.
[[nodiscard]] bool IsDeterminedByTargets(const sim::Command& command);

}  // namespace raft::course
