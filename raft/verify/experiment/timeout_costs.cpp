// Simulates one run of the election timeout measurement.

#include "raft/verify/experiment/timeout_costs.h"

#include <algorithm>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/setup_commands.h"

namespace raft::verify {

std::uint64_t TimeoutCosts::AddRun(Micros round_trip, Micros timeout) {
    sim::ClusterOptions options;
    options.latency = {round_trip * 3 / 8, round_trip * 5 / 8};
    options.loss = kRatioOne / 50;
    options.node.election_timeout_min = timeout;
    options.node.election_timeout_max = 2 * timeout;
    sim::Cluster cluster({}, ++runs, options);
    cluster.SetRecording(false);
    const NodeId first{1};
    cluster.Do(sim::SetInitialState{{.server = first, .term = 1, .role = Role::kLeader}});
    cluster.Do(sim::SendHeartbeats{first});
    cluster.RunUntil(kTimeBeforeCrash);
    // A deposed server that still believes it is leader does not count as the next leader.
    const NodeId leader = cluster.leader().value_or(first);
    const Term term = cluster.server(leader).node().current_term();
    cluster.Do(sim::Crash{leader});
    const auto has_leader = [&] {
        const auto next = cluster.leader();
        return next && cluster.server(*next).node().current_term() >= term;
    };
    const Micros deadline = 2 * kTimeBeforeCrash + 8 * timeout;
    while (!has_leader() && cluster.now() < deadline) cluster.StepEvent();
    needless_elections += std::max<Term>(cluster.highest_term(), 2) - 2;
    without_leader += cluster.now() - kTimeBeforeCrash;
    given_up += has_leader() ? 0 : 1;
    return cluster.last_event();
}

}  // namespace raft::verify
