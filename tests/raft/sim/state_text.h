// Serializes a cluster's observable state, so that two clusters can be compared.
#pragma once

#include <string>

#include "raft/sim/cluster/cluster.h"

namespace raft::sim {

// Returns all observable state except the recorded events. Hidden state (random generators, cause
// tracking) shows only in how the cluster continues.
[[nodiscard]] std::string StateText(const Cluster& cluster);

// Returns each recorded event after `since`: its id, cause, time, position and description.
[[nodiscard]] std::string EventsText(const Cluster& cluster, EventId since = 0);

}  // namespace raft::sim
