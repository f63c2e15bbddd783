// What blocks a cluster whose stall no fault explains, which takes a changed rule.
#pragma once

#include "raft/sim/cluster/cluster.h"

namespace raft::sim {

// Returns clauses such as "S1 was down; S2 counted only 2 of 3 required votes in term 1", or an
// empty text. REQUIRES: `stall` is a `StallEvent`; `cluster` is at its time, and has recorded the
// events that led to it.
[[nodiscard]] LocalizedText DescribeObstacle(const Cluster& cluster, const Event& stall);

}  // namespace raft::sim
