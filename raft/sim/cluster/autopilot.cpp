// Decides which servers a leader evicts, adds and promotes automatically.

#include "raft/sim/cluster/autopilot.h"

#include <algorithm>

#include "raft/sim/cluster/simulation.h"

namespace raft::sim {

namespace {

// Gossip is repeated until it arrives, so random loss stops it only if the loss is total.
bool LinkCarriesGossip(const Simulation& sim, NodeId from, NodeId to) {
    const bool loses_everything = sim.options.delivery_mode == DriveMode::kAuto &&
                                  sim.network.LossOf(from, to, sim.options) == kRatioOne;
    return !loses_everything && !sim.network.IsCut(from, to);
}

bool GossipPasses(const Simulation& sim, NodeId from, NodeId to) {
    const Server& server = sim.servers[to];
    return server.up() && !server.paused() && LinkCarriesGossip(sim, from, to) &&
           LinkCarriesGossip(sim, to, from);
}

bool ReachableViaThirdServer(const Simulation& sim, NodeId leader, NodeId id) {
    return std::any_of(sim.servers.begin(), sim.servers.end(), [&](const Server& third_server) {
        return third_server.id() != leader && third_server.id() != id &&
               GossipPasses(sim, leader, third_server.id()) &&
               GossipPasses(sim, third_server.id(), id);
    });
}

// The longest time that a question and its answer can take through a third server.
Micros GossipDuration(const Simulation& sim) {
    constexpr Micros kHopCount = 4;
    Micros latency = sim.options.latency.high;
    for (const LinkSettings& link : sim.network.link_settings())
        latency = std::max(latency, link.latency.value_or(Range{}).high);
    return kHopCount * latency;
}

}  // namespace

ChangeKind DefaultAddKind(const ClusterOptions& options) {
    if (options.auto_promote_delay != 0) return ChangeKind::kAddLearner;
    return options.catch_up_new_servers ? ChangeKind::kAdd : ChangeKind::kAddNow;
}

// Real servers detect failures by gossip or side channels. Those messages are not simulated.
// Instead, a round records the state of the cluster, and the leader gets to see that record only
// when such messages could have returned.
void Autopilot::Gossip(const Simulation& sim, const Node& leader) {
    // A round must not outlast the slow link that prolonged it.
    gossip_due_at_ = std::min(gossip_due_at_, sim.now + GossipDuration(sim));
    // Under a manual clock no virtual time passes, and a round takes one tick.
    if (sim.now < gossip_due_at_ && sim.options.clock_mode == DriveMode::kAuto) return;
    const bool is_first_result = known_statuses_.empty();
    std::swap(known_statuses_, pending_statuses_);
    eligibility_.resize(known_statuses_.size());
    // A new leader reconciles the configuration with the members that gossip reports.
    for (std::uint32_t i = 0; is_first_result && i < known_statuses_.size(); ++i) {
        if (!leader.configuration().IsMember(NodeId{i + 1}))
            eligibility_[i].rejoin_since = leader.clock() - sim.options.auto_rejoin_delay;
    }
    pending_statuses_.clear();
    for (const Server& server : sim.servers) {
        pending_statuses_.push_back(
            {.is_reachable = GossipPasses(sim, leader.id(), server.id()),
             .is_reachable_via_third = ReachableViaThirdServer(sim, leader.id(), server.id()),
             .is_spare = server.node().configuration().voters.empty()});
    }
    gossip_due_at_ = sim.now + GossipDuration(sim);
}

std::optional<MembershipChange> Autopilot::NextChange(const Simulation& sim, const Node& leader) {
    const ClusterOptions& options = sim.options;
    const bool is_enabled = options.auto_remove_delay != 0 || options.auto_rejoin_delay != 0 ||
                            options.auto_promote_delay != 0 || options.auto_join;
    if (!is_enabled) return std::nullopt;
    Gossip(sim, leader);
    std::optional<MembershipChange> first_change;
    for (std::uint32_t number = 1; number <= known_statuses_.size(); ++number) {
        const NodeId id{number};
        if (id == leader.id()) continue;
        const auto kind = WantedFor(options, leader, id);
        if (!kind.has_value() || first_change.has_value()) continue;
        const MembershipChange change{.kind = *kind, .server = id, .by_autopilot = true};
        const ChangeVerdict verdict = leader.JudgeChange(change);
        if (verdict != ChangeVerdict::kAccepted && verdict != ChangeVerdict::kNoOwnCommit) continue;
        first_change = change;
        if (verdict == ChangeVerdict::kAccepted) eligibility_[number - 1] = {};
    }
    return first_change;
}

std::optional<ChangeKind> Autopilot::WantedFor(const ClusterOptions& options, const Node& leader,
                                               NodeId id) {
    const PeerStatus& status = known_statuses_[Number(id) - 1];
    Eligibility& eligibility = eligibility_[Number(id) - 1];
    const Micros now = leader.clock();
    const auto healthy_for = [&](std::optional<Micros>& since, bool is_healthy,
                                 Micros min_duration) {
        since = is_healthy ? std::optional(since.value_or(now)) : std::nullopt;
        return is_healthy && min_duration != 0 && now - *since >= min_duration;
    };
    const Progress* const progress = leader.leading()->ProgressOf(id);
    if (progress == nullptr) {
        eligibility.promotion_since.reset();
        const bool should_join = status.is_spare
                                     ? status.is_reachable && options.auto_join
                                     : healthy_for(eligibility.rejoin_since, status.is_reachable,
                                                   options.auto_rejoin_delay);
        return should_join ? std::optional(DefaultAddKind(options)) : std::nullopt;
    }
    eligibility.rejoin_since.reset();
    const Micros recent_after =
        now - options.node.heartbeat_interval - options.node.election_timeout_min;
    const bool responsive = progress->match_index > 0 && progress->last_reply_at > recent_after;
    if (healthy_for(eligibility.promotion_since, responsive && leader.configuration().IsLearner(id),
                    options.auto_promote_delay)) {
        return ChangeKind::kPromote;
    }
    // A leader that has not heard from a majority may itself be the partitioned server.
    const Micros evict_before = now - options.auto_remove_delay;
    const bool is_silent = progress->last_reply_at <= evict_before &&
                           leader.HeardMajorityAt() > std::max(recent_after, evict_before);
    const bool should_evict =
        options.auto_remove_delay != 0 && is_silent && !status.is_reachable_via_third;
    return should_evict ? std::optional(ChangeKind::kRemove) : std::nullopt;
}

}  // namespace raft::sim
