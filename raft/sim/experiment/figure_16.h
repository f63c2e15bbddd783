// Figure 16 of the paper: what was measured there, and the experiment that repeats it.
#pragma once

#include <string_view>
#include <vector>

#include "raft/sim/cluster/time.h"

namespace raft::sim {

// Servers, logs, heartbeats and timeouts are as in §9.3. The paper does not say what its network,
// its disks and its clocks did each: those are fitted, once for all curves.
inline constexpr std::string_view kFigure16Line =
    "failover paper runs 5000 logs unequal heartbeat 1/2 "
    "latency 100us..1ms leader-latency 3.5ms fsync 0ms..6.3ms clock-drift 0.001% election-timeout "
    "150ms..150ms,150ms..151ms,150ms..155ms,150ms..175ms,150ms..200ms,150ms..300ms "
    "vs election-timeout 12ms..24ms,25ms..50ms,50ms..100ms,100ms..200ms,150ms..300ms";

struct PaperPoint {
    double time = 0;   // Without a leader, in microseconds.
    double share = 0;  // Of the trials that took no longer.
};

// A point for each percent, rising; none where the paper has no curve of these election timeouts.
[[nodiscard]] std::vector<PaperPoint> PaperCurve(Range timeout);

}  // namespace raft::sim
