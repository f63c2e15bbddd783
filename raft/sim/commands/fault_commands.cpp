// Arguments, help and execution of each fault-injection command.

#include "raft/sim/commands/fault_commands.h"

#include <algorithm>

#include "raft/base/text.h"
#include "raft/sim/cluster/message_delivery.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/monitors/decision_checks.h"
#include "raft/sim/script/argument_types.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/types/print.h"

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

void CutDirection(Simulation& sim, NodeId from, NodeId to) {
    // Random faults must not heal a link that this command needs to be cut.
    std::erase(sim.fault_generator.cut_links, Network::Direction{from, to});
    if (from == to || !sim.network.Cut(from, to)) return;
    sim.stall_detector.WatchFault(sim, sim.servers[from]);
    sim.stall_detector.WatchFault(sim, sim.servers[to]);
    sim.network.SetCutEvent(
        from, to, sim.Emit(std::nullopt, sim.command_event, LinkEvent{LinkChange::kCut, from, to}));
}

void HealDirection(Simulation& sim, NodeId from, NodeId to) {
    if (!sim.network.Heal(from, to)) return;
    sim.Emit(std::nullopt, sim.command_event, LinkEvent{LinkChange::kHealed, from, to});
}

void ChangeClientDirection(Simulation& sim, const ClientHop& hop, LinkChange change) {
    const bool cuts = change == LinkChange::kCut;
    if (cuts ? sim.network.CutEvent(hop).has_value() : !sim.network.Heal(hop)) return;
    const EventId event =
        sim.Emit(std::nullopt, sim.command_event, LinkEvent{change, hop.from, hop.to, hop.client});
    if (cuts) sim.network.Cut({hop, event});
}

Status ChangeLink(Simulation& sim, const Cut& link, LinkChange change) {
    const bool has_client = link.client != ClientId{};
    RAFT_RETURN_IF_ERROR(has_client ? sim.servers.CheckExists(std::max(link.from, link.to))
                                    : ValidateLink(sim, link.from, link.to));
    const auto change_direction = [&](NodeId from, NodeId to) {
        if (!has_client)
            return (change == LinkChange::kCut ? CutDirection : HealDirection)(sim, from, to);
        const auto type =
            from == NodeId{} ? ClientMessageType::kRequest : ClientMessageType::kReply;
        ChangeClientDirection(sim, {type, link.client, from, to}, change);
    };
    change_direction(link.from, link.to);
    if (!link.one_way) change_direction(link.to, link.from);
    return Status::Ok();
}

// The fields `from` and `to` of a command that applies to both directions of a link.
template <class Struct>
constexpr ArgumentType<Struct> kLinkArg{
    "S1 S2",
    [](TokenReader& reader, Struct& command) {
        const ServerPair pair = ReadPair(reader);
        command.from = pair.from;
        command.to = pair.to;
    },
    [](const Struct& command) { return PrintLink(command.from, command.to, /*one_way=*/false); }};

}  // namespace

// ---- crash ----

constexpr MsgId kAStage = _("a stage");
constexpr auto kStageArg = EnumArg<Stage, kAStage>("STAGE");

static LocalizedText WhyCrashIsInvalid(const Crash& crash) {
    if (!crash.torn || !crash.stage) return {};
    return _("a torn write happens during a disk write; leave out either \"at\" or \"torn\"");
}

static Arguments CrashArguments(Crash& crash) {
    return {Required(crash.server, kServerArg), Optional("at", crash.stage, kStageArg),
            OptionalFlag("torn", crash.torn), Validated<WhyCrashIsInvalid>(crash)};
}

constexpr CommandSpec kCrashCommand{
    .keyword = "crash",
    .category = CommandCategory::kFaults,
    .description =
        _("Crashes a server. It loses its volatile state, and messages in flight to it are lost."),
    .example = "crash S3",
    .details =
        _("STAGE: take, step, persist, send, apply or advance. The server crashes when it "
          "next reaches\nthat stage. With torn, it crashes in the middle of its pending disk "
          "write, or else of its next\none, and discards that torn write when it restarts."),
    .forms = {Form<CrashArguments>()},
};

Status Crash::Do(Simulation& sim) const {
    // If random faults were first, the server now stays down until the user restarts it.
    if (!stage && !torn && std::erase(sim.fault_generator.crashed_servers, server) > 0)
        return Status::Ok();
    RAFT_RETURN_IF_ERROR(sim.servers.CheckRunning(server));
    Server& target = sim.servers[server];
    if (stage.has_value()) {
        target.ArmCrash(*stage);
    } else if (torn && target.disk().has_pending_writes()) {
        sim.servers.CrashAndTear(sim, target, sim.command_event);
    } else if (torn) {
        target.ArmCrash(Stage::kPersist, /*tears=*/true);
    } else {
        // A crash marks a server in the given table as down. What the table omits stays open.
        std::vector<GivenServer> table = sim.given_servers;
        sim.servers.CrashNow(sim, target, std::nullopt, sim.command_event);
        sim.given_servers = std::move(table);
    }
    return Status::Ok();
}

// ---- stop ----

constexpr CommandSpec kStopCommand{
    .keyword = "stop",
    .category = CommandCategory::kFaults,
    .description =
        _("Shuts a server down gracefully. To the other servers, that looks like a crash."),
    .example = "stop S1",
    .forms = {Form<ServerArgument<StopServer>>()},
};

Status StopServer::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckRunning(server));
    sim.servers.Stop(sim, sim.servers[server]);
    return Status::Ok();
}

// ---- restart ----

constexpr CommandSpec kRestartCommand{
    .keyword = "restart",
    .category = CommandCategory::kFaults,
    .description = _("Restarts a crashed server from its persistent state."),
    .example = "restart S3",
    .forms = {Form<ServerArgument<Restart>>()},
};

Status Restart::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    Server& target = sim.servers[server];
    if (target.up()) {
        return Refused(About(server, _("{server} is running; crash it first")));
    }
    std::erase(sim.fault_generator.crashed_servers, server);
    sim.servers.RestartNow(sim, target);
    return Status::Ok();
}

// ---- pause ----

constexpr CommandSpec kPauseCommand{
    .keyword = "pause",
    .category = CommandCategory::kFaults,
    .description =
        _("Pauses a server's process, as a long garbage collection would. It keeps its state."),
    .example = "pause S2",
    .details =
        _("Its clock keeps running, and messages and requests wait in its queue. On "
          "resuming, it first\nhandles an expired timer, so a follower may start an election "
          "although heartbeats are waiting.\nIt then handles its queue at the present time, "
          "so a lease may have expired."),
    .forms = {Form<ServerArgument<Pause>>()},
};

Status Pause::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckRunning(server));
    Server& target = sim.servers[server];
    if (target.paused()) {
        return Refused(About(server, _("{server} is already paused")));
    }
    ReportDecision(sim, server, JudgeWholeState(sim, target));
    sim.servers.PauseNow(sim, target);
    return Status::Ok();
}

// ---- resume ----

constexpr CommandSpec kResumeCommand{
    .keyword = "resume",
    .category = CommandCategory::kFaults,
    .description = _("Resumes a paused server."),
    .example = "resume S2",
    .forms = {Form<ServerArgument<Resume>>()},
};

Status Resume::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckRunning(server));
    Server& target = sim.servers[server];
    if (!target.paused()) {
        return Refused(About(server, _("{server} is not paused")));
    }
    ReportDecision(sim, server, JudgeWholeState(sim, target));
    sim.servers.ResumeNow(sim, target);
    return Status::Ok();
}

// ---- cut ----

constexpr ArgumentType<Cut> kDirectedLinkArg{
    "S1 [->] S2",
    [](TokenReader& reader, Cut& link) {
        link = {};
        const auto read_end = [&] {
            if (link.client != ClientId{} || !NextIsClient(reader)) return ReadServer(reader);
            link.client = ReadClient(reader);
            return NodeId{};
        };
        link.from = read_end();
        link.one_way = reader.TakeSymbol("->");
        const std::size_t at = reader.Offset();
        link.to = read_end();
        if (link.from == link.to)
            reader.Fail(at,
                        About(link.to, _("{server} has no link to itself; name another server")));
    },
    [](const Cut& link) {
        return PrintEnd(link.from, link.client) + (link.one_way ? " -> " : " ") +
               PrintEnd(link.to, link.client);
    }};

static Arguments CutArguments(Cut& cut) {
    return {Required(cut, kDirectedLinkArg)};
}

constexpr CommandSpec kCutCommand{
    .keyword = "cut",
    .category = CommandCategory::kFaults,
    .description = _("Cuts a link in one or both directions."),
    .example = "cut S1 -> S2",
    .details = _("A message is lost if the link is cut when it is due to arrive. One end may be a "
                 "client:\n\"cut S1 -> C1\" loses S1's replies to C1. partition and isolate do not "
                 "affect clients' links."),
    .forms = {Form<CutArguments>()},
};

Status Cut::Do(Simulation& sim) const {
    return ChangeLink(sim, *this, LinkChange::kCut);
}

// ---- heal ----

static Arguments HealArguments(Heal& heal) {
    return {Optional(heal.link, kDirectedLinkArg)};
}

constexpr CommandSpec kHealCommand{
    .keyword = "heal",
    .category = CommandCategory::kFaults,
    .description = _("Heals one link, one direction of a link, or all links."),
    .example = "heal S1 S2",
    .forms = {Form<HealArguments>()},
};

Status Heal::Do(Simulation& sim) const {
    if (link.has_value()) return ChangeLink(sim, *link, LinkChange::kHealed);
    for (const Network::Direction& cut : sim.network.cut_links())
        HealDirection(sim, cut.from, cut.to);
    for (const Network::ClientCut& cut : std::vector(sim.network.client_cuts()))
        ChangeClientDirection(sim, cut.hop, LinkChange::kHealed);
    return Status::Ok();
}

// ---- partition ----

static void ReadPartitionSides(TokenReader& reader, Partition& partition) {
    std::vector<NodeId> listed_servers;
    do {
        const std::size_t at = reader.Offset();
        partition.sides.push_back(ReadSet(reader));
        for (const NodeId id : partition.sides.back()) {
            if (std::find(listed_servers.begin(), listed_servers.end(), id) !=
                listed_servers.end()) {
                reader.Fail(at, About(id, _("{server} is already in another group")));
            }
            listed_servers.push_back(id);
        }
    } while (!reader.AtEnd());
}

constexpr ArgumentType<Partition> kSidesArg{
    "{SERVER ...} {SERVER ...} ...", ReadPartitionSides,
    [](const Partition& partition) { return Join(partition.sides, " ", PrintSet); }};

static Arguments PartitionArguments(Partition& partition) {
    return {Required(partition, kSidesArg)};
}

constexpr CommandSpec kPartitionCommand{
    .keyword = "partition",
    .category = CommandCategory::kFaults,
    .description = _("Partitions the network into groups that cannot reach each other."),
    .example = "partition {S1 S2} {S3 S4 S5}",
    .details = _("Links within a group are healed in both directions, and all other links are "
                 "cut.\nA server that is in no group is isolated. One that is created later joins "
                 "its leader's group."),
    .forms = {Form<PartitionArguments>()},
};

Status Partition::Do(Simulation& sim) const {
    constexpr std::size_t kIsolatedSideBase = 1000;
    std::vector<std::size_t> side_of(sim.servers.size(), 0);
    for (std::size_t i = 0; i < sim.servers.size(); ++i) side_of[i] = kIsolatedSideBase + i;
    for (std::size_t side = 0; side < sides.size(); ++side) {
        for (const NodeId id : sides[side]) {
            RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(id));
            std::size_t& assigned_side = side_of[Number(id) - 1];
            if (assigned_side < kIsolatedSideBase && assigned_side != side) {
                return Refused(About(id, _("{server} cannot be in two groups of a partition")));
            }
            assigned_side = side;
        }
    }
    for (const Server& from : sim.servers) {
        for (const Server& to : sim.servers) {
            const bool on_same_side =
                side_of[Number(from.id()) - 1] == side_of[Number(to.id()) - 1];
            if (on_same_side) {
                HealDirection(sim, from.id(), to.id());
            } else {
                CutDirection(sim, from.id(), to.id());
            }
        }
    }
    return Status::Ok();
}

// ---- isolate ----

constexpr CommandSpec kIsolateCommand{
    .keyword = "isolate",
    .category = CommandCategory::kFaults,
    .description = _("Cuts all links of a server."),
    .example = "isolate S1",
    .forms = {Form<ServerArgument<Isolate>>()},
};

Status Isolate::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    for (const Server& other : sim.servers) {
        CutDirection(sim, server, other.id());
        CutDirection(sim, other.id(), server);
    }
    return Status::Ok();
}

// ---- latency ----

static Arguments LatencyArguments(SetLinkLatency& command) {
    return {Required(command, kLinkArg<SetLinkLatency>),
            Required(command.latency, kDurationRangeArg)};
}

constexpr CommandSpec kLatencyCommand{
    .keyword = "latency",
    .category = CommandCategory::kFaults,
    .description = _("Sets the latency of one link, in both directions."),
    .example = "latency S1 S2 20ms..40ms",
    .forms = {Form<LatencyArguments>()},
};

Status SetLinkLatency::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(ValidateLink(sim, from, to));
    sim.network.SetLatency(from, to, latency);
    sim.network.SetLatency(to, from, latency);
    return Status::Ok();
}

// ---- loss ----

static Arguments LossArguments(SetLinkLoss& command) {
    return {Required(command, kLinkArg<SetLinkLoss>), Required(command.loss_rate, kPercentArg)};
}

constexpr CommandSpec kLossCommand{
    .keyword = "loss",
    .category = CommandCategory::kFaults,
    .description = _("Sets the message loss rate of one link, in both directions."),
    .example = "loss S1 S2 10%",
    .forms = {Form<LossArguments>()},
};

Status SetLinkLoss::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(ValidateLink(sim, from, to));
    sim.network.SetLoss(from, to, loss_rate);
    sim.network.SetLoss(to, from, loss_rate);
    return Status::Ok();
}

// ---- bandwidth ----

constexpr ArgumentType<Bandwidth> kBandwidthArg{
    "BANDWIDTH",
    [](TokenReader& reader, Bandwidth& bandwidth) { bandwidth = ReadBandwidth(reader); },
    [](const Bandwidth& bandwidth) { return PrintBandwidth(bandwidth); }};

static Arguments BandwidthArguments(SetLinkBandwidth& command) {
    return {Required(command, kLinkArg<SetLinkBandwidth>),
            Required(command.bandwidth, kBandwidthArg)};
}

constexpr CommandSpec kBandwidthCommand{
    .keyword = "bandwidth",
    .category = CommandCategory::kFaults,
    .description = _("Sets the bandwidth of one link, in both directions."),
    .example = "bandwidth S1 S2 2MB/s",
    .details = _(
        "A message has 100B plus its entries or snapshot chunk. An entry has 100B, or the size "
        "given to put.\nA link transmits one message at a time; with reorder on, messages without "
        "entries or a chunk\ndo not wait. A retry adds only 100B while the first copy is being "
        "transmitted. A crash loses what\nis not yet transmitted. Clients' messages use no "
        "bandwidth."),
    .forms = {Form<BandwidthArguments>()},
};

Status SetLinkBandwidth::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(ValidateLink(sim, from, to));
    sim.network.SetBandwidth(from, to, bandwidth);
    sim.network.SetBandwidth(to, from, bandwidth);
    RescheduleMessages(sim);
    return Status::Ok();
}

// ---- clock ----

constexpr ArgumentType<PartsPerMillion> kClockRateArg{
    "RATE", [](TokenReader& reader, PartsPerMillion& rate) { rate = ReadRate(reader); },
    [](const PartsPerMillion& rate) { return PrintRate(rate); }};

static Arguments ClockArguments(SetClockRate& command) {
    return {Required(command.server, kServerArg), Required(command.clock_rate, kClockRateArg)};
}

constexpr CommandSpec kClockCommand{
    .keyword = "clock",
    .category = CommandCategory::kFaults,
    .description = _("Sets the rate of a server's clock, to simulate clock drift."),
    .example = "clock S2 1.5",
    .details = _("The rate is from 0.001 to 1000. A clock with rate 1.5 runs 50% fast."),
    .forms = {Form<ClockArguments>()},
};

Status SetClockRate::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    if (clock_rate < 0 || clock_rate > kClockRateMax) {
        return Refused(_("a clock rate cannot be negative or greater than 1000"));
    }
    Server& target = sim.servers[server];
    sim.servers.SetRate(sim, target, clock_rate);
    return Status::Ok();
}

// ---- fsync ----

static Arguments FsyncArguments(SetServerFsync& command) {
    return {Required(command.server, kServerArg), Required(command.duration, kDurationRangeArg)};
}

constexpr CommandSpec kFsyncCommand{
    .keyword = "fsync",
    .category = CommandCategory::kFaults,
    .description = _("Sets the disk write latency of one server."),
    .example = "fsync S2 20ms",
    .details = _("A write in progress takes at most the new latency from now."),
    .forms = {Form<FsyncArguments>()},
};

Status SetServerFsync::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    sim.servers[server].SetFsync(duration);
    sim.servers.ShortenFsync(sim, sim.servers[server]);
    return Status::Ok();
}

// ---- disk ----

constexpr auto kDiskFaultArg = EnumArg<DiskFault>("FAULT");

static LocalizedText WhyDiskFaultIsInvalid(const SetDiskFault& command) {
    if (!command.index || command.fault == DiskFault::kDamaged) return {};
    return _("only \"damaged\" takes an index");
}

static Arguments DiskArguments(SetDiskFault& command) {
    return {Required(command.server, kServerArg), Required(command.fault, kDiskFaultArg),
            Optional(command.index, kIndexArg), Validated<WhyDiskFaultIsInvalid>(command)};
}

constexpr CommandSpec kDiskCommand{
    .keyword = "disk",
    .category = CommandCategory::kFaults,
    .description = _("Makes a server's disk fail, fill up, hang, lose data or recover."),
    .example = "disk S2 full",
    .details =
        _("FAULT: write-error (the next write fails), full (every write fails), hung (no write "
          "completes), ok\n(ends these three, which a restart does not), damaged (the entry at "
          "INDEX, by default the last one\non disk) or no-snapshot. A server stops when a write "
          "fails. It notices lost data only when it\nrestarts, and then refuses to start. If a "
          "majority is still running, \"remove\" it, and \"add\" a server\nwith a new name."),
    .forms = {Form<DiskArguments>()},
};

Status SetDiskFault::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    Server& target = sim.servers[server];
    const DiskState& durable = target.disk().durable();
    if (fault == DiskFault::kNoSnapshot && durable.snapshot == nullptr)
        return Refused(About(server, _("{server} has no snapshot on its disk; take one first")));
    const DiskFault condition = target.disk().condition();
    const bool is_write_fault =
        fault == DiskFault::kWriteError || fault == DiskFault::kFull || fault == DiskFault::kHung;
    if (is_write_fault && condition != DiskFault::kOk && condition != fault) {
        return Refused(
            About(server,
                  _("{server}'s disk already has another fault; use \"disk {server} ok\" first")));
    }
    Index damaged_index = 0;
    if (fault == DiskFault::kDamaged) {
        const Log& log = durable.log;
        if (log.empty()) return Refused(About(server, _("{server} has no entry on its disk")));
        damaged_index = index.value_or(log.last_index());
        if (damaged_index < log.first_index() || damaged_index > log.last_index()) {
            return Refused(FormatText(_("{server}'s disk has only the indexes {first} to {last}"),
                                      {{"server", PrintServer(server)},
                                       {"first", log.first_index()},
                                       {"last", log.last_index()}}));
        }
    }
    sim.servers.SetDiskFault(sim, target, fault, damaged_index);
    return Status::Ok();
}

// ---- wipe ----

constexpr CommandSpec kWipeCommand{
    .keyword = "wipe",
    .category = CommandCategory::kFaults,
    .description = _("Erases a server's disk."),
    .example = "wipe S2",
    .details =
        _("A running server crashes first, and \"restart\" starts it with an empty state. A full "
          "disk has room\nagain. The server has lost its vote, so it can vote twice in a term. To "
          "recover safely, leave it\ndown. If a majority is still running, \"remove\" it, and "
          "\"add\" a server with a new name. Under its\nold name, it can still vote in an earlier "
          "election."),
    .forms = {Form<ServerArgument<Wipe>>()},
};

Status Wipe::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    Server& target = sim.servers[server];
    sim.servers.WipeDisk(sim, target);
    std::erase(sim.fault_generator.crashed_servers, server);  // A restart would be unsafe.
    return Status::Ok();
}

// ---- Command table entries ----

std::vector<CommandSpec> FaultCommandSpecs() {
    return {kCrashCommand, kStopCommand,      kRestartCommand,   kPauseCommand,   kResumeCommand,
            kCutCommand,   kHealCommand,      kPartitionCommand, kIsolateCommand, kLatencyCommand,
            kLossCommand,  kBandwidthCommand, kClockCommand,     kFsyncCommand,   kDiskCommand,
            kWipeCommand,  RandomFaultsSpec()};
}

}  // namespace raft::sim
