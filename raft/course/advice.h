// Automatically generated lesson hints: what a goal still lacks, and what to try next.
#pragma once

#include "raft/sim/cluster/cluster.h"

namespace raft::sim {

// Describes why `fact` does not hold, such as "Nobody leads yet.", without saying how to achieve
// it.
// REQUIRES: `fact` does not hold.
[[nodiscard]] Phrase Missing(const Fact& fact, const Cluster& cluster);

// An action that a student is invited to try in the sandbox.
struct Experiment {
    Phrase text{};  // "Crash S1 before the entry arrives. Is it committed all the same?"
    Command command{};
};
// Suggests an action that fits the current state of the cluster and the messages in flight.
[[nodiscard]] Experiment ExperimentFor(const Cluster& cluster);

}  // namespace raft::sim
