// The measurements in Figure 16 of the Raft paper, and the experiment that reproduces them.
//
// Because some parameters are fitted, the result shows that the protocol can explain the paper's
// curves, not that it predicts them. tests/paper/figure_16_test.cpp requires each cumulative
// distribution to be within 0.05 of the paper's, whose 1,000 trials have a sampling error of about
// 0.04. For 150ms..150ms, with 100 trials, the limit is 0.07.
#pragma once

#include <string_view>
#include <vector>

#include "raft/sim/types/time.h"

namespace raft::verify {

// Servers, logs, heartbeats and timeouts follow §9.3 of the paper. The paper does not give network
// latency, disk latency or clock drift separately, so these were fitted, once for all curves.
//
// Variable network latency alone cannot fit the curves of both 150ms..151ms and 150ms..155ms: it
// delays each of a candidate's requests independently, whereas a disk write delays them all
// equally. With 150ms..150ms, only clock drift breaks a tie.
inline constexpr std::string_view kFigure16PlanText =
    "failover paper runs 5000 logs unequal heartbeat 1/2 "
    "latency 100us..1ms leader-latency 3.5ms fsync 0ms..6.3ms clock-drift 0.001% election-timeout "
    "150ms..150ms,150ms..151ms,150ms..155ms,150ms..175ms,150ms..200ms,150ms..300ms "
    "vs election-timeout 12ms..24ms,25ms..50ms,50ms..100ms,100ms..200ms,150ms..300ms";

// A point on the cumulative distribution of failover times.
struct PaperPoint {
    double leaderless_time = 0;      // Time without a leader, in microseconds.
    double cumulative_fraction = 0;  // Fraction of trials that took at most `leaderless_time`.
};

// Returns the paper's curve for this election timeout range as 100 points in ascending order, or an
// empty vector if the paper has no such curve.
[[nodiscard]] std::vector<PaperPoint> PaperCurve(sim::Range timeout);

}  // namespace raft::verify
