// `random-faults`: a client that counts, and the choice, timing and repair of each fault.

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/check.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/script/command_table.h"

namespace raft::sim {

namespace {

using FaultKind = FaultGenerator::Kind;

constexpr std::uint32_t kGeneratedSnapshotThreshold = 50;

// ---- The rhythm ----
//
// All durations follow the longest election timeout. At its default of 300 ms, there are ten writes
// per second. A fault then lasts for 450 to 600 ms, in which the other servers can elect a leader
// and commit, and the cluster gets 200 to 300 ms to recover.

Micros WriteInterval(const Simulation& sim) {
    return sim.options.node.election_timeout_max / 3;
}

Micros DrawFaultDuration(Simulation& sim) {
    const Micros timeout = sim.options.node.election_timeout_max;
    return DrawDuration(sim.fault_generator.rng, {timeout * 3 / 2, timeout * 2});
}

Micros DrawRecoveryDuration(Simulation& sim) {
    const Micros timeout = sim.options.node.election_timeout_max;
    return DrawDuration(sim.fault_generator.rng, {timeout * 2 / 3, timeout});
}

// How long the next fault waits for an acknowledged write, and the client for an answer.
Micros LongestPatience(const Simulation& sim) {
    return 10 * sim.options.node.election_timeout_max;
}

void ScheduleGenerator(Simulation& sim, QueueItem::Kind kind, Micros delay) {
    sim.event_queue.Add(sim.now + delay, kind, 0, sim.fault_generator.generation);
}

// ---- Faults ----

void DoGenerated(Simulation& sim, const Command& command) {
    const Status status = sim.Do(command);
    RAFT_CHECK(status.ok());
}

// Deals the kinds like cards, so that a viewer sees each common one within a few minutes.
FaultKind NextFaultKind(FaultGenerator& generator) {
    using enum FaultGenerator::Kind;
    std::vector<FaultKind>& planned = generator.planned_kinds;
    if (planned.empty()) {
        planned = {kCrashLeader, kCrashFollower, kIsolate, kLeaderInMinority};
        generator.rng.Shuffle(planned);
        planned.insert(planned.begin(),
                       generator.rng.OneIn(2) ? kCrashMajority : kFollowersInMinority);
    }
    const FaultKind kind = planned.back();
    planned.pop_back();
    return kind;
}

// Returns the voters according to the leader, or else to the server with the latest log, in order
// around the ring and beginning with that server.
std::vector<NodeId> VotersFromLeader(const Simulation& sim) {
    const auto authority = [leader = sim.servers.leader()](const Server& server) {
        return std::pair(server.id() == leader, server.node().log().last());
    };
    const Node& first = std::ranges::max_element(sim.servers.all(), {}, authority)->node();
    std::vector<NodeId> voters = first.configuration().voters;
    std::erase_if(voters, [&](NodeId id) { return !sim.servers.Has(id); });
    std::rotate(voters.begin(), std::ranges::lower_bound(voters, first.id()), voters.end());
    return voters;
}

// Returns a partition that leaves the first of `voters` in the largest possible minority. Its
// companions are its neighbors, so that one straight line can show the cut.
Partition MinorityPartition(const Simulation& sim, std::vector<NodeId> voters) {
    voters.resize(std::max<std::size_t>((voters.size() - 1) / 2, 1));
    std::ranges::sort(voters);
    std::vector<NodeId> others;
    for (const Server& server : sim.servers) {
        if (!std::ranges::binary_search(voters, server.id())) others.push_back(server.id());
    }
    return {{voters, others}};
}

// Returns the servers to crash for a fault of `kind`. There may be none.
std::vector<NodeId> ChooseVictims(Simulation& sim, FaultKind kind, std::vector<NodeId> voters) {
    const std::size_t count = kind == FaultKind::kCrashMajority ? (voters.size() + 1) / 2 : 1;
    // A restart would undo the user's pause, or a crash that the user has prepared.
    std::erase_if(voters, [&](NodeId id) {
        const Server& server = sim.servers[id];
        return !server.up() || server.paused() || server.armed_crash_stage() ||
               (kind == FaultKind::kCrashFollower && id == sim.servers.leader());
    });
    if (kind != FaultKind::kCrashLeader) sim.fault_generator.rng.Shuffle(voters);
    voters.resize(std::min(voters.size(), count));
    std::ranges::sort(voters);
    return voters;
}

void InjectFault(Simulation& sim) {
    FaultGenerator& generator = sim.fault_generator;
    const FaultKind kind = NextFaultKind(generator);
    std::vector<NodeId> voters = VotersFromLeader(sim);
    // A new partition would replace the user's, so a server crashes instead.
    const bool can_cut = voters.size() > 1 && sim.network.cut_links().empty();
    if (kind == FaultKind::kIsolate && can_cut) {
        DoGenerated(sim, Isolate{generator.rng.Pick(voters)});
    } else if (kind == FaultKind::kLeaderInMinority && can_cut) {
        DoGenerated(sim, MinorityPartition(sim, voters));
    } else if (kind == FaultKind::kFollowersInMinority && can_cut) {
        // With too small a quorum, they would elect a leader that lacks the latest entries.
        std::rotate(voters.begin(), voters.begin() + 1, voters.end());
        DoGenerated(sim, MinorityPartition(sim, voters));
    } else {
        for (const NodeId id : ChooseVictims(sim, kind, voters)) {
            DoGenerated(sim, Crash{id});
            generator.crashed_servers.push_back(id);
        }
    }
    if (can_cut) generator.cut_links = sim.network.cut_links();
    generator.is_in_fault = true;
}

void HealOwnLinks(Simulation& sim, std::vector<Network::Direction> links) {
    std::erase_if(links, [&](const auto& link) { return !sim.network.IsCut(link.from, link.to); });
    if (links.empty()) return;
    if (links.size() == sim.network.cut_links().size() && sim.network.client_cuts().empty())
        return DoGenerated(sim, Heal{});
    for (const auto& [from, to] : links) {
        const bool has_reverse = std::ranges::count(links, Network::Direction{to, from}) > 0;
        if (has_reverse && from > to) continue;
        DoGenerated(sim, Heal{Cut{.from = from, .to = to, .one_way = !has_reverse}});
    }
}

void RepairFault(Simulation& sim) {
    FaultGenerator& generator = sim.fault_generator;
    for (const NodeId id : std::exchange(generator.crashed_servers, {})) {
        if (!sim.servers[id].up()) DoGenerated(sim, Restart{id});
    }
    HealOwnLinks(sim, std::exchange(generator.cut_links, {}));
    generator.is_in_fault = false;
}

void BeginRecovery(Simulation& sim) {
    sim.fault_generator.repaired_at = sim.now;
    sim.fault_generator.acknowledged_count_at_repair = sim.durability_monitor.acknowledged_count();
    ScheduleGenerator(sim, QueueItem::Kind::kRandomFault, DrawRecoveryDuration(sim));
}

void OnFaultDue(Simulation& sim) {
    const FaultGenerator& generator = sim.fault_generator;
    if (generator.is_in_fault) {
        RepairFault(sim);
        return BeginRecovery(sim);
    }
    const Micros patience_left = generator.repaired_at + LongestPatience(sim) - sim.now;
    const bool has_recovered =
        sim.durability_monitor.acknowledged_count() > generator.acknowledged_count_at_repair;
    if (!has_recovered && patience_left > 0) {
        return ScheduleGenerator(sim, QueueItem::Kind::kRandomFault,
                                 std::min(WriteInterval(sim), patience_left));
    }
    InjectFault(sim);
    ScheduleGenerator(sim, QueueItem::Kind::kRandomFault, DrawFaultDuration(sim));
}

// ---- Writes ----

void OnWriteDue(Simulation& sim) {
    FaultGenerator& generator = sim.fault_generator;
    const bool is_waiting = sim.clients.GiveUpGeneratedWrites(sim, sim.now - LongestPatience(sim));
    if (generator.is_on) {
        sim.durability_monitor.BeginWait(sim.now);
        generator.last_write_id = sim.clients.GenerateWrite(
            sim, NextWriteOfX(sim), generator.last_write_id, generator.cause);
    }
    // After the end, only the last writes remain to be given up.
    if (generator.is_on || is_waiting)
        ScheduleGenerator(sim, QueueItem::Kind::kRandomWrite, WriteInterval(sim));
}

void OnGeneratorDue(Simulation& sim, QueueItem::Kind kind) {
    if (kind == QueueItem::Kind::kRandomWrite) return OnWriteDue(sim);
    // As parts of `random-faults`, the commands of one fault are one step.
    sim.command_event = sim.fault_generator.cause;
    OnFaultDue(sim);
    sim.command_event = 0;
}

// ---- The command ----

void StartGenerator(Simulation& sim) {
    FaultGenerator& generator = sim.fault_generator;
    sim.Begin();  // The seed can no longer change.
    if (generator.generation == 0) generator.rng = Rng(SeedOf(sim.seed, RngStream::kFaults));
    generator.generation += 1;
    generator.on_due = OnGeneratorDue;
    generator.cause = sim.command_event;
    generator.earlier_violation_count = sim.safety_monitor.violation_count();
    generator.last_write_id = 0;
    // Without snapshots, every restart would apply the whole log again.
    generator.has_enabled_snapshots = sim.options.snapshot_threshold == 0;
    if (generator.has_enabled_snapshots)
        sim.options.snapshot_threshold = kGeneratedSnapshotThreshold;
    ScheduleGenerator(sim, QueueItem::Kind::kRandomWrite, 0);
    BeginRecovery(sim);
}

void StopGenerator(Simulation& sim) {
    sim.options = ChosenOptions(sim);
    sim.fault_generator.has_enabled_snapshots = false;
    sim.durability_monitor.EndWait(sim.now);
    RepairFault(sim);
}

Arguments RandomFaultsArguments(RandomFaults& command) {
    return {OptionalFlag("off", command.is_off)};
}

}  // namespace

CommandSpec RandomFaultsSpec() {
    return {
        .keyword = "random-faults",
        .category = CommandCategory::kFaults,
        .description = _("Crashes servers and cuts links at random, while a client keeps writing."),
        .example = "random-faults",
        .details =
            _("Faults alternate with their repairs, and follow from the seed. The next fault waits "
              "for an\nacknowledged write, or for ten election timeouts. Faults of other commands "
              "are not repaired.\nC1 writes x=1, x=2, ... three times per election timeout, and "
              "repeats no write that may have\ntaken effect. Servers take snapshots meanwhile. "
              "\"off\" repairs the current fault and stops."),
        .forms = {Form<RandomFaultsArguments>()},
    };
}

Status RandomFaults::Do(Simulation& sim) const {
    if (sim.fault_generator.is_on != is_off) {
        return Refused(is_off ? _("random faults are not running")
                              : _("random faults are already running"));
    }
    sim.fault_generator.is_on = !is_off;
    is_off ? StopGenerator(sim) : StartGenerator(sim);
    return Status::Ok();
}

ClusterOptions ChosenOptions(const Simulation& sim) {
    ClusterOptions options = sim.options;
    if (sim.fault_generator.has_enabled_snapshots) options.snapshot_threshold = 0;
    return options;
}

}  // namespace raft::sim
