// Lets the explaining code use the simulator's names, which occur in most of its lines, without
// `sim::`. Every header of raft/explain includes this one, directly or through another.
#pragma once

namespace raft::sim {}

namespace raft::explain {
using namespace sim;
}  // namespace raft::explain
