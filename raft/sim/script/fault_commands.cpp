// Parser, help entry, formatting and execution of each fault-injection command.

#include "raft/sim/script/fault_commands.h"

#include <algorithm>

#include "raft/sim/cluster/print.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/script/command_table.h"

namespace raft::sim {

namespace {

Status ValidateLink(const Simulation& sim, NodeId from, NodeId to) {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(from));
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(to));
    if (from == to) {
        return Refused(_("a server has no link to itself"));
    }
    return Status::Ok();
}

void CutOne(Simulation& sim, NodeId from, NodeId to) {
    if (from == to || !sim.network.Cut(from, to)) return;
    sim.stalls.WatchFault(sim, sim.servers[from]);
    sim.stalls.WatchFault(sim, sim.servers[to]);
    sim.network.SetCutEvent(
        from, to, sim.Emit(std::nullopt, sim.root, LinkEvent{LinkChange::kCut, from, to}));
}

void HealOne(Simulation& sim, NodeId from, NodeId to) {
    if (!sim.network.Heal(from, to)) return;
    sim.Emit(std::nullopt, sim.root, LinkEvent{LinkChange::kHealed, from, to});
}

}  // namespace

// ---- crash ----

static Command ParseCrash(TokenReader& reader) {
    Crash crash{.server = ReadServer(reader)};
    if (reader.TakeWord("at")) {
        crash.at = reader.TakeEnum<Stage>(_("a stage"));
    }
    return crash;
}

constexpr CommandSpec kCrashCommand{
    .word = "crash",
    .category = CommandCategory::kFaults,
    .usage = "crash SERVER [at STAGE]",
    .sentence =
        _("Crashes a server. It loses its volatile state, and messages in flight to it are lost."),
    .example = "crash S3",
    .parts = _("STAGE: take, step, persist, send, apply or advance. The server crashes when it "
               "next reaches\nthat stage."),
    .parse = &ParseCrash,
};

std::string Crash::Text() const {
    std::string line = "crash " + PrintServer(server);
    return at ? line + " at " + NameOf(*at) : line;
}

Status Crash::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckRunning(server));
    Server& target = sim.servers[server];
    if (at.has_value()) {
        target.ArmCrash(*at);
    } else {
        sim.servers.CrashNow(sim, target, std::nullopt, sim.root);
    }
    return Status::Ok();
}

// ---- stop ----

constexpr CommandSpec kStopCommand{
    .word = "stop",
    .category = CommandCategory::kFaults,
    .usage = "stop SERVER",
    .sentence = _("Shuts a server down gracefully. With the option hand-over, a leader first "
                  "transfers leadership."),
    .example = "stop S1",
    .parse = &ParseSingleArgument<StopServer>,
};

std::string StopServer::Text() const {
    return "stop " + PrintServer(server);
}

Status StopServer::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckRunning(server));
    sim.servers.Stop(sim, sim.servers[server]);
    return Status::Ok();
}

// ---- restart ----

constexpr CommandSpec kRestartCommand{
    .word = "restart",
    .category = CommandCategory::kFaults,
    .usage = "restart SERVER",
    .sentence = _("Restarts a crashed server from its persistent state."),
    .example = "restart S3",
    .parse = &ParseSingleArgument<Restart>,
};

std::string Restart::Text() const {
    return "restart " + PrintServer(server);
}

Status Restart::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    Server& target = sim.servers[server];
    if (target.up()) {
        return Refused(About(server, _("{server} is running; crash it first")));
    }
    sim.servers.RestartNow(sim, target);
    return Status::Ok();
}

// ---- pause ----

constexpr CommandSpec kPauseCommand{
    .word = "pause",
    .category = CommandCategory::kFaults,
    .usage = "pause SERVER",
    .sentence =
        _("Pauses a server's process, as a long garbage collection would. It keeps its state."),
    .example = "pause S2",
    .parse = &ParseSingleArgument<Pause>,
};

std::string Pause::Text() const {
    return "pause " + PrintServer(server);
}

Status Pause::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckRunning(server));
    Server& target = sim.servers[server];
    if (target.paused()) {
        return Refused(About(server, _("{server} is already paused")));
    }
    sim.servers.PauseNow(sim, target);
    return Status::Ok();
}

// ---- resume ----

constexpr CommandSpec kResumeCommand{
    .word = "resume",
    .category = CommandCategory::kFaults,
    .usage = "resume SERVER",
    .sentence = _("Resumes a paused server."),
    .example = "resume S2",
    .parse = &ParseSingleArgument<Resume>,
};

std::string Resume::Text() const {
    return "resume " + PrintServer(server);
}

Status Resume::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckRunning(server));
    Server& target = sim.servers[server];
    if (!target.paused()) {
        return Refused(About(server, _("{server} is not paused")));
    }
    sim.servers.ResumeNow(sim, target);
    return Status::Ok();
}

// ---- cut ----

static Command ParseCut(TokenReader& reader) {
    const ServerPair pair = ReadPair(reader, true);
    return Cut{pair.from, pair.to, pair.one_way};
}

constexpr CommandSpec kCutCommand{
    .word = "cut",
    .category = CommandCategory::kFaults,
    .usage = "cut S1 S2 | cut S1 -> S2",
    .sentence = _("Cuts a link in one or both directions."),
    .example = "cut S1 -> S2",
    .parts = _("A message is lost if the link is cut when it is due to arrive."),
    .parse = &ParseCut,
};

std::string Cut::Text() const {
    return "cut " + PrintLink(from, to, one_way);
}

Status Cut::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(ValidateLink(sim, from, to));
    CutOne(sim, from, to);
    if (!one_way) CutOne(sim, to, from);
    return Status::Ok();
}

// ---- heal ----

static Command ParseHeal(TokenReader& reader) {
    if (reader.AtEnd()) return Heal{};
    const ServerPair pair = ReadPair(reader, true);
    return Heal{Cut{pair.from, pair.to, pair.one_way}};
}

constexpr CommandSpec kHealCommand{
    .word = "heal",
    .category = CommandCategory::kFaults,
    .usage = "heal [S1 S2 | S1 -> S2]",
    .sentence = _("Heals one link, one direction of a link, or all links."),
    .example = "heal S1 S2",
    .parse = &ParseHeal,
};

std::string Heal::Text() const {
    if (!link) return "heal";
    return "heal " + PrintLink(link->from, link->to, link->one_way);
}

Status Heal::Do(Simulation& sim) const {
    if (!link.has_value()) {
        for (const Network::Direction& cut : sim.network.cuts()) HealOne(sim, cut.from, cut.to);
        return Status::Ok();
    }
    const Cut& one = *link;
    RAFT_RETURN_IF_ERROR(ValidateLink(sim, one.from, one.to));
    HealOne(sim, one.from, one.to);
    if (!one.one_way) HealOne(sim, one.to, one.from);
    return Status::Ok();
}

// ---- partition ----

static Command ParsePartition(TokenReader& reader) {
    Partition partition;
    std::vector<NodeId> seen;
    do {
        const std::size_t at = reader.Offset();
        partition.sides.push_back(ReadSet(reader));
        for (const NodeId id : partition.sides.back()) {
            if (std::find(seen.begin(), seen.end(), id) != seen.end()) {
                reader.Fail(at, About(id, _("{server} is already in another group")));
            }
            seen.push_back(id);
        }
    } while (!reader.AtEnd());
    return partition;
}

constexpr CommandSpec kPartitionCommand{
    .word = "partition",
    .category = CommandCategory::kFaults,
    .usage = "partition {SERVER ...} {SERVER ...} ...",
    .sentence = _("Partitions the network into groups that cannot reach each other."),
    .example = "partition {S1 S2} {S3 S4 S5}",
    .parts = _("Links within a group are healed in both directions, and all other links are "
               "cut.\nA server that is in no group is isolated."),
    .parse = &ParsePartition,
};

std::string Partition::Text() const {
    std::string line = "partition";
    for (const std::vector<NodeId>& side : sides) {
        line += " " + PrintSet(side);
    }
    return line;
}

Status Partition::Do(Simulation& sim) const {
    constexpr std::size_t kAlone = 1000;
    std::vector<std::size_t> side_of(sim.servers.size(), 0);
    for (std::size_t i = 0; i < sim.servers.size(); ++i) side_of[i] = kAlone + i;
    for (std::size_t side = 0; side < sides.size(); ++side) {
        for (const NodeId id : sides[side]) {
            RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(id));
            std::size_t& known = side_of[Number(id) - 1];
            if (known < kAlone && known != side) {
                return Refused(About(id, _("{server} cannot be in two groups of a partition")));
            }
            known = side;
        }
    }
    for (const Server& from : sim.servers) {
        for (const Server& to : sim.servers) {
            const bool together = side_of[Number(from.id()) - 1] == side_of[Number(to.id()) - 1];
            together ? HealOne(sim, from.id(), to.id()) : CutOne(sim, from.id(), to.id());
        }
    }
    return Status::Ok();
}

// ---- isolate ----

constexpr CommandSpec kIsolateCommand{
    .word = "isolate",
    .category = CommandCategory::kFaults,
    .usage = "isolate SERVER",
    .sentence = _("Cuts all links of a server."),
    .example = "isolate S1",
    .parse = &ParseSingleArgument<Isolate>,
};

std::string Isolate::Text() const {
    return "isolate " + PrintServer(server);
}

Status Isolate::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    for (const Server& other : sim.servers) {
        CutOne(sim, server, other.id());
        CutOne(sim, other.id(), server);
    }
    return Status::Ok();
}

// ---- latency ----

static Command ParseLatency(TokenReader& reader) {
    const ServerPair pair = ReadPair(reader, false);
    return SetLinkLatency{pair.from, pair.to, ReadRange(reader)};
}

constexpr CommandSpec kLatencyCommand{
    .word = "latency",
    .category = CommandCategory::kFaults,
    .usage = "latency S1 S2 DURATION[..DURATION]",
    .sentence = _("Sets the latency of one link, in both directions."),
    .example = "latency S1 S2 20ms..40ms",
    .parse = &ParseLatency,
};

std::string SetLinkLatency::Text() const {
    return "latency " + PrintLink(from, to, false) + " " + PrintRange(latency);
}

Status SetLinkLatency::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(ValidateLink(sim, from, to));
    sim.network.SetLatency(from, to, latency);
    sim.network.SetLatency(to, from, latency);
    return Status::Ok();
}

// ---- loss ----

static Command ParseLoss(TokenReader& reader) {
    const ServerPair pair = ReadPair(reader, false);
    return SetLinkLoss{pair.from, pair.to, ReadPercentage(reader)};
}

constexpr CommandSpec kLossCommand{
    .word = "loss",
    .category = CommandCategory::kFaults,
    .usage = "loss S1 S2 PERCENT",
    .sentence = _("Sets the message loss rate of one link, in both directions."),
    .example = "loss S1 S2 10%",
    .parse = &ParseLoss,
};

std::string SetLinkLoss::Text() const {
    return "loss " + PrintLink(from, to, false) + " " + PrintPercent(loss);
}

Status SetLinkLoss::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(ValidateLink(sim, from, to));
    sim.network.SetLoss(from, to, loss);
    sim.network.SetLoss(to, from, loss);
    return Status::Ok();
}

// ---- clock ----

static Command ParseClock(TokenReader& reader) {
    const NodeId server = ReadServer(reader);
    return SetClockRate{server, ReadRate(reader)};
}

constexpr CommandSpec kClockCommand{
    .word = "clock",
    .category = CommandCategory::kFaults,
    .usage = "clock SERVER RATE",
    .sentence = _("Sets the rate of a server's clock, to simulate clock drift."),
    .example = "clock S2 1.5",
    .parts = _("The rate is from 0.001 to 1000. A clock with rate 1.5 runs 50% fast."),
    .parse = &ParseClock,
};

std::string SetClockRate::Text() const {
    return "clock " + PrintServer(server) + " " + PrintRate(rate);
}

Status SetClockRate::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    if (rate < 0 || rate > kRateMax) {
        return Refused(_("a clock rate cannot be negative or greater than 1000"));
    }
    Server& target = sim.servers[server];
    sim.servers.SetRate(sim, target, rate);
    return Status::Ok();
}

// ---- fsync ----

static Command ParseFsync(TokenReader& reader) {
    const NodeId server = ReadServer(reader);
    return SetServerFsync{server, ReadRange(reader)};
}

constexpr CommandSpec kFsyncCommand{
    .word = "fsync",
    .category = CommandCategory::kFaults,
    .usage = "fsync SERVER DURATION[..DURATION]",
    .sentence = _("Sets the disk write latency of one server."),
    .example = "fsync S2 20ms",
    .parse = &ParseFsync,
};

std::string SetServerFsync::Text() const {
    return "fsync " + PrintServer(server) + " " + PrintRange(fsync);
}

Status SetServerFsync::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    sim.servers[server].SetFsync(fsync);
    return Status::Ok();
}

// ---- wipe ----

constexpr CommandSpec kWipeCommand{
    .word = "wipe",
    .category = CommandCategory::kFaults,
    .usage = "wipe SERVER",
    .sentence = _("Erases a server's disk."),
    .example = "wipe S2",
    .parts =
        _("A running server crashes first, and \"restart\" starts it with an empty state. It has "
          "also lost its\nvote, so it can vote twice in a term. To recover safely, \"remove\" it "
          "and \"add\" it again, so that\nit votes only after it has caught up."),
    .parse = &ParseSingleArgument<Wipe>,
};

std::string Wipe::Text() const {
    return "wipe " + PrintServer(server);
}

Status Wipe::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    Server& target = sim.servers[server];
    sim.servers.WipeDisk(sim, target);
    return Status::Ok();
}

// ---- Command table entries ----

std::vector<CommandSpec> FaultCommandSpecs() {
    return {kCrashCommand, kStopCommand,  kRestartCommand,   kPauseCommand,   kResumeCommand,
            kCutCommand,   kHealCommand,  kPartitionCommand, kIsolateCommand, kLatencyCommand,
            kLossCommand,  kClockCommand, kFsyncCommand,     kWipeCommand};
}

}  // namespace raft::sim
