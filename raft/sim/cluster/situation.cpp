// Recognizes the situations that a run is in.

#include "raft/sim/cluster/situation.h"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

#include "raft/sim/cluster/simulation.h"

namespace raft::sim {

namespace {

// A disk write or a message that takes longer counts as a fault. Profiles assume 5 ms and 1 ms.
constexpr Micros kHealthyDurationMax = 100 * kMillisecond;

void RecordSize(Simulation& sim) {
    const ClusterShape& shape = sim.initial_membership;
    const bool has_three = shape.voter_count == 3 || shape.voter_count + shape.learner_count == 3;
    RecordSituation(sim, has_three                ? Situation::kThreeServers
                         : shape.voter_count == 5 ? Situation::kFiveServers
                                                  : Situation::kOtherSize);
}

void RecordServerFaults(Simulation& sim) {
    using enum Situation;
    for (const Server& server : sim.servers) {
        const Disk& disk = server.disk();
        if (!server.up()) RecordSituation(sim, kServerDown);
        if (server.paused())
            RecordSituation(sim, server.node().leading() != nullptr ? kLeaderPause : kOtherPause);
        if (server.clock().rate() != kRatioOne) RecordSituation(sim, kClockDrift);
        const Range fsync = server.fsync_duration_override().value_or(sim.options.fsync_duration);
        if (fsync.high > kHealthyDurationMax) RecordSituation(sim, kSlowDisk);
        if (disk.condition() != DiskFault::kOk)
            RecordSituation(sim, disk.condition() == DiskFault::kFull ? kFullDisk : kBrokenDisk);
        if (disk.has_lost_data() || disk.has_torn_write() || server.armed_crash_tears())
            RecordSituation(sim, kBrokenDisk);
    }
    if (std::none_of(sim.servers.begin(), sim.servers.end(), std::mem_fn(&Server::up)))
        RecordSituation(sim, kAllDown);
}

// Whether the cuts divide the servers into groups: every cut is in both directions, and no server
// connects its ends.
bool CutsFormGroups(const Simulation& sim) {
    for (const auto& [from, to] : sim.network.cut_links()) {
        for (const Server& server : sim.servers) {
            if (!sim.network.IsCut(from, server.id()) && !sim.network.IsCut(server.id(), to))
                return false;
        }
        if (!sim.network.IsCut(to, from)) return false;
    }
    return true;
}

void RecordNetworkFaults(Simulation& sim) {
    using enum Situation;
    const ClusterOptions& options = sim.options;
    if (!sim.network.cut_links().empty())
        RecordSituation(sim, CutsFormGroups(sim) ? kPartition : kPartialPartition);
    for (const Network::ClientCut& cut : sim.network.client_cuts())
        RecordSituation(sim, SituationOfLoss(cut.hop.type));
    for (const MessageFilter& filter : sim.network.hold_filters())
        RecordSituation(sim, SituationOfLoss(filter.client_type));
    if (options.loss_rate != 0 || options.duplicate_rate != 0 || options.allow_reordering ||
        options.latency.high > kHealthyDurationMax)
        RecordSituation(sim, kUnreliableLink);
    if (options.bandwidth != 0) RecordSituation(sim, kLimitedBandwidth);
    for (const LinkSettings& link : sim.network.link_settings()) {
        if (link.loss_rate.value_or(0) != 0 ||
            link.latency.value_or(Range{}).high > kHealthyDurationMax)
            RecordSituation(sim, kUnreliableLink);
        if (link.bandwidth.value_or(0) != 0) RecordSituation(sim, kLimitedBandwidth);
    }
}

// A pause was measured only by itself. With a second fault, the outcome depends on whether a
// system's timers expire during the pause.
void RecordFaults(Simulation& sim) {
    std::vector<Situation> earlier = std::exchange(sim.situations, {});
    RecordServerFaults(sim);
    RecordNetworkFaults(sim);
    const std::vector<Situation> current = std::exchange(sim.situations, std::move(earlier));
    for (const Situation fault : current) RecordSituation(sim, fault);
    const auto paused_count =
        std::count_if(sim.servers.begin(), sim.servers.end(), std::mem_fn(&Server::paused));
    if (paused_count > 1 || (paused_count == 1 && current.size() > 1))
        RecordSituation(sim, Situation::kPauseDuringFault);
}

// Records a fault that begins while a server is being added or removed. The command that starts a
// change records the faults that began earlier.
void RecordFaultDuringChange(Simulation& sim) {
    for (const Server& server : sim.servers) {
        const Node& node = server.node();
        const Index index = node.latest_configuration_index();
        const bool is_uncommitted = index > sim.safety_monitor.committed_log().last_index();
        const bool is_catching_up = node.leading() != nullptr && node.leading()->pending_change;
        if (!is_uncommitted && !is_catching_up) continue;
        const Configuration& from = node.ConfigurationAsOf(index == 0 ? 0 : index - 1);
        const Configuration& to = node.ConfigurationAsOf(index);
        if (!is_catching_up && from.Members() == to.Members()) continue;
        const auto is_other_member_down = [&](const Server& other) {
            return (!other.up() || other.paused()) && from.IsMember(other.id()) &&
                   (to.IsLearner(other.id()) || Contains(to.voters, other.id()));
        };
        if (!sim.network.cut_links().empty() ||
            std::any_of(sim.servers.begin(), sim.servers.end(), is_other_member_down))
            RecordSituation(sim, Situation::kChangeDuringFault);
    }
}

}  // namespace

Situation SituationOfLoss(std::optional<ClientMessageType> type) {
    if (!type) return Situation::kUnreliableLink;
    return type == ClientMessageType::kReply ? Situation::kLostReply
                                             : Situation::kClientMessageFault;
}

void RecordSituation(Simulation& sim, Situation situation) {
    if (sim.options.profile_index != 0 && std::ranges::count(sim.situations, situation) == 0)
        sim.situations.push_back(situation);
}

void RecordCurrentSituations(Simulation& sim) {
    if (sim.options.profile_index == 0) return;
    RecordSize(sim);
    RecordFaults(sim);
    RecordFaultDuringChange(sim);
}

}  // namespace raft::sim
