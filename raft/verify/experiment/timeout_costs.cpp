// Simulates one run of the election timeout measurement.

#include "raft/verify/experiment/timeout_costs.h"

#include <algorithm>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"

namespace raft::verify {

std::uint64_t TimeoutCosts::AddRun(Micros round_trip, Micros timeout) {
    sim::ClusterOptions options = sim::ExtendedOptions();
    options.latency = {round_trip * 3 / 8, round_trip * 5 / 8};
    options.loss_rate = kRatioOne / 50;
    options.node.election_timeout_min = timeout;
    options.node.election_timeout_max = 2 * timeout;
    sim::Cluster cluster({}, ++run_count, options);
    cluster.SetRecording(false);
    const NodeId first_leader{1};
    cluster.Do(sim::SetInitialState{{.server = first_leader, .term = 1, .role = Role::kLeader}});
    cluster.Do(sim::SendHeartbeats{first_leader});
    cluster.RunUntil(kTimeBeforeCrash);
    // A deposed server that still believes it is leader does not count as the next leader.
    const NodeId leader = cluster.leader().value_or(first_leader);
    const Term term = cluster.server(leader).node().current_term();
    cluster.Do(sim::Crash{leader});
    const auto has_leader = [&] {
        const auto next_leader = cluster.leader();
        return next_leader && cluster.server(*next_leader).node().current_term() >= term;
    };
    const Micros deadline = 2 * kTimeBeforeCrash + 8 * timeout;
    while (!has_leader() && cluster.now() < deadline) cluster.StepEvent();
    needless_elections += std::max<Term>(cluster.highest_term(), 2) - 2;
    leaderless_time += cluster.now() - kTimeBeforeCrash;
    timed_out_runs += has_leader() ? 0 : 1;
    return cluster.last_event();
}

}  // namespace raft::verify
