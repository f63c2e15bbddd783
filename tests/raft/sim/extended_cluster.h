// The cluster of `cluster N extended`, for tests that count on an extension of Figure 2.
#pragma once

#include <cstdint>

#include "raft/sim/cluster/cluster.h"

namespace raft::sim {

inline Cluster ExtendedCluster(ClusterShape shape = {}, std::uint64_t seed = 1) {
    return Cluster(shape, seed, ExtendedOptions());
}

// For random tests: every fourth seed has the default options.
inline Cluster PlainOrExtendedCluster(ClusterShape shape, std::uint64_t seed) {
    return seed % 4 == 0 ? Cluster(shape, seed) : ExtendedCluster(shape, seed);
}

}  // namespace raft::sim
