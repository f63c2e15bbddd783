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
        const MembershipChange change{.kind = *kind, .server = server.id(), .unasked = true};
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
    const auto has_been = [&](bool fit, Micros length) {
        std::optional<Micros>& since = healthy_since_[Number(id) - 1];
        since = fit ? std::optional(since.value_or(now)) : std::nullopt;
        return fit && length != 0 && now - *since >= length;
    };
    const Progress* const member = leader.leading()->Of(id);
    if (member == nullptr) {
        const bool reached = GossipPasses(sim, leader.id(), id);
        const bool spare = sim.servers[id].node().configuration().voters.empty();
        const bool joins =
            spare ? reached && options.auto_join : has_been(reached, options.rejoin_after);
        return joins ? std::optional(DefaultAddKind(options)) : std::nullopt;
    }
    const Micros lately = now - options.node.heartbeat - options.node.election_timeout_min;
    const bool answers = member->match_index > 0 && member->heard_at > lately;
    if (has_been(answers && leader.configuration().IsLearner(id), options.admit_after)) {
        return ChangeKind::kPromote;
    }
    // A leader that has not heard from a majority may itself be the partitioned server.
    const Micros long_ago = now - options.evict_after;
    const bool silent =
        member->heard_at <= long_ago && leader.HeardMajorityAt() > std::max(lately, long_ago);
    const bool gone =
        options.evict_after != 0 && silent && !ReachableViaThirdServer(sim, leader.id(), id);
    return gone ? std::optional(ChangeKind::kRemove) : std::nullopt;
}

}  // namespace raft::sim
