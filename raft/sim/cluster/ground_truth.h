// Collects what the simulator knows about an event of a server, beyond what that server reports.
#pragma once

#include <memory>

#include "raft/sim/types/cluster_event.h"

namespace raft::sim {

struct Simulation;

// Returns the ground truth of `event`, or null if it has none. REQUIRES: server `id` has
// just emitted `event`, and has not yet passed the resulting changes to its disk.
[[nodiscard]] std::shared_ptr<const GroundTruth> GroundTruthOf(const Simulation& sim, NodeId id,
                                                               const NodeEvent& event);

}  // namespace raft::sim
