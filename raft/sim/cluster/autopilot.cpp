// Decides which servers a leader evicts, adds and promotes automatically.

#include "raft/sim/cluster/autopilot.h"

#include <algorithm>

#include "raft/sim/cluster/simulation.h"

namespace raft::sim {

namespace {

// Real servers detect failures by gossip or side channels. Those messages are not simulated; only
// reachability is.
bool GossipPasses(const Simulation& sim, NodeId from, NodeId to) {
    const Server& server = sim.servers[to];
    return server.up() && !server.paused() && !sim.network.IsCut(from, to) &&
           !sim.network.IsCut(to, from);
}

bool ReachableViaThirdServer(const Simulation& sim, NodeId leader, NodeId id) {
    return std::any_of(sim.servers.begin(), sim.servers.end(), [&](const Server& third) {
        return third.id() != leader && third.id() != id && GossipPasses(sim, leader, third.id()) &&
               GossipPasses(sim, third.id(), id);
    });
}

}  // namespace

ChangeKind DefaultAddKind(const ClusterOptions& options) {
    if (options.admit_after != 0) return ChangeKind::kAddLearner;
    return options.catch_up ? ChangeKind::kAdd : ChangeKind::kAddNow;
}

std::optional<MembershipChange> Autopilot::NextChange(const Simulation& sim, const Node& leader) {
    const ClusterOptions& options = sim.options;
    const bool on = options.evict_after != 0 || options.rejoin_after != 0 ||
                    options.admit_after != 0 || options.auto_join;
    if (!on) return std::nullopt;
    healthy_since_.resize(sim.servers.size());
    std::optional<MembershipChange> first;
    for (const Server& server : sim.servers) {
        if (server.id() == leader.id()) continue;
        const auto kind = WantedFor(sim, leader, server.id());
        if (!kind.has_value() || first.has_value()) continue;
        const MembershipChange change{.kind = *kind, .server = server.id(), .by_autopilot = true};
        if (leader.JudgeChange(change) != ChangeVerdict::kAccepted) continue;
        first = change;
        healthy_since_[Number(server.id()) - 1].reset();
    }
    return first;
}

std::optional<ChangeKind> Autopilot::WantedFor(const Simulation& sim, const Node& leader,
                                               NodeId id) {
    const ClusterOptions& options = sim.options;
    const Micros now = leader.clock();
    const auto healthy_for = [&](bool healthy, Micros length) {
        std::optional<Micros>& since = healthy_since_[Number(id) - 1];
        since = healthy ? std::optional(since.value_or(now)) : std::nullopt;
        return healthy && length != 0 && now - *since >= length;
    };
    const Progress* const member = leader.leading()->Of(id);
    if (member == nullptr) {
        const bool reachable = GossipPasses(sim, leader.id(), id);
        const bool spare = sim.servers[id].node().configuration().voters.empty();
        const bool joins =
            spare ? reachable && options.auto_join : healthy_for(reachable, options.rejoin_after);
        return joins ? std::optional(DefaultAddKind(options)) : std::nullopt;
    }
    const Micros recent_after = now - options.node.heartbeat - options.node.election_timeout_min;
    const bool responsive = member->match_index > 0 && member->heard_at > recent_after;
    if (healthy_for(responsive && leader.configuration().IsLearner(id), options.admit_after)) {
        return ChangeKind::kPromote;
    }
    // A leader that has not heard from a majority may itself be the partitioned server.
    const Micros evict_before = now - options.evict_after;
    const bool silent = member->heard_at <= evict_before &&
                        leader.HeardMajorityAt() > std::max(recent_after, evict_before);
    const bool evict =
        options.evict_after != 0 && silent && !ReachableViaThirdServer(sim, leader.id(), id);
    return evict ? std::optional(ChangeKind::kRemove) : std::nullopt;
}

}  // namespace raft::sim
