// What a cluster has that a search does not model. While there is any, "not found" proves nothing.
//
// docs/exploring.md lists every part of a cluster's state and how a search treats it.
#pragma once

#include <vector>

#include "raft/verify/model_check/state_space.h"

namespace raft::sim {

struct Omission {
    const char* name;  // For programs: "load".
    MsgId text;        // Completes "the search leaves out ...".
};

// What can lead `cluster` to states that `space` lacks, in a fixed order. `start` is `cluster`
// after TakeInHand, and `space` begins there. The list can grow while the search goes on.
[[nodiscard]] std::vector<Omission> OmissionsOf(const Cluster& cluster, const Cluster& start,
                                                const StateSpace& space);

}  // namespace raft::sim
