// Arguments, help and execution of each protocol command.

#include "raft/sim/commands/protocol_commands.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "raft/sim/cluster/simulation.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/monitors/diagnosis.h"
#include "raft/sim/script/argument_types.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/command_table.h"

namespace raft::sim {

namespace {

constexpr MsgId kViaDetails =
    _("\"via S1\" sends the request to that server. The default is the leader with the highest "
      "term.");

// Sets `leader_id` to `via`, or else to the leader with the highest term. Fails if there is no such
// server or it is down.
Status ResolveLeader(const Simulation& sim, const std::optional<NodeId>& via, NodeId& leader_id) {
    const auto leader = via.has_value() ? via : sim.servers.leader();
    if (!leader.has_value()) return Refused(_("there is no leader"));
    leader_id = *leader;
    return sim.servers.CheckRunning(leader_id);
}

}  // namespace

// ---- timeout ----

constexpr CommandSpec kTimeoutCommand{
    .keyword = "timeout",
    .category = CommandCategory::kProtocol,
    .description = _("Makes a server's election timeout expire now."),
    .example = "timeout S2",
    .forms = {Form<ServerArgument<FireTimeout>>()},
};

Status FireTimeout::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckRunning(server));
    Server& target = sim.servers[server];
    if (target.node().role() == Role::kLeader) {
        return Refused(About(server, _("{server} is the leader and has no election timer")));
    }
    if (!target.node().election_timer_runs()) {
        return Refused(About(server, target.node().configuration().IsVoter(server)
                                         ? _("a changed rule keeps {server} from campaigning")
                                         : _("{server} is not a voter and has no election timer")));
    }
    sim.servers.Enqueue(sim, target, Input::Kind::kCampaign, sim.command_event);
    return Status::Ok();
}

// ---- heartbeat ----

static Arguments HeartbeatArguments(SendHeartbeats& command) {
    return {Required(command.server, kServerArg), OptionalFlag("empty", command.is_empty)};
}

constexpr CommandSpec kHeartbeatCommand{
    .keyword = "heartbeat",
    .category = CommandCategory::kProtocol,
    .description = _("Makes a leader send heartbeats now."),
    .example = "heartbeat S1",
    .details = _("With empty, they carry no entries, even for a follower that lacks some."),
    .forms = {Form<HeartbeatArguments>()},
};

Status SendHeartbeats::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckRunning(server));
    Server& target = sim.servers[server];
    if (target.node().role() != Role::kLeader) {
        return Refused(About(server, _("{server} is not the leader and cannot send heartbeats")));
    }
    sim.servers.Enqueue(sim, target, Input::Kind::kHeartbeat, sim.command_event, is_empty ? 1 : 0);
    return Status::Ok();
}

// ---- transfer ----
//
// Transfers (dissertation §3.10), membership changes (§4) and snapshots (§5.1) are validated first,
// so that a rejection is reported immediately with its reason. An accepted request is then queued
// like any other input.

static Arguments TransferArguments(TransferLeadershipCommand& command) {
    return {Required(command.target, kServerArg), Optional("via", command.via_server, kServerArg)};
}

// Returns why `node` rejects the transfer, or an empty text if it accepts.
static LocalizedText WhyNot(TransferReason reason, const Node& node, NodeId target) {
    const FormatArg server_arg = {"asked", PrintServer(node.id())};
    switch (reason) {
        case TransferReason::kNotLeader:
            return FormatText(_("{asked} is not the leader and cannot transfer leadership"),
                              {server_arg});
        case TransferReason::kTargetIsSelf:
            return FormatText(_("{asked} is already the leader"), {server_arg});
        case TransferReason::kNotAVoter:
            return FormatText(
                node.configuration().IsVoter(target)
                    ? _("{target} cannot become leader, because it is being removed as a voter")
                    : _("{target} is not a voter and cannot become leader"),
                {{"target", PrintServer(target)}});
        case TransferReason::kInProgress:
            return FormatText(
                _("{asked} is already transferring leadership to {target}"),
                {server_arg, {"target", PrintServer(node.leading()->transfer->target)}});
        case TransferReason::kStarted:
        case TransferReason::kTimeoutNowSent:
        case TransferReason::kAborted:
            break;
    }
    return {};
}

constexpr CommandSpec kTransferCommand{
    .keyword = "transfer",
    .category = CommandCategory::kProtocol,
    .effect = CommandEffect::kRequest,
    .description = _("Transfers leadership to a server."),
    .example = "transfer S3",
    .details = kViaDetails,
    .forms = {Form<TransferArguments>()},
};

Status TransferLeadershipCommand::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(target));
    NodeId leader_id{};
    RAFT_RETURN_IF_ERROR(ResolveLeader(sim, via_server, leader_id));
    const Node& node = sim.servers[leader_id].node();
    LocalizedText error = WhyNot(node.JudgeTransfer(target), node, target);
    if (!error.empty()) return Refused(std::move(error));
    sim.servers.Enqueue(sim, sim.servers[leader_id], Input::Kind::kTransfer, sim.command_event,
                        Number(target));
    return Status::Ok();
}

// ---- snapshot ----

static Arguments SnapshotArguments(TakeSnapshot& command) {
    return {Required(command.server, kServerArg),
            Optional(command.index, kIndexArg).Expecting(_("an index or the end of the line"))};
}

constexpr CommandSpec kSnapshotCommand{
    .keyword = "snapshot",
    .category = CommandCategory::kProtocol,
    .description = _("Takes a snapshot on a server and compacts its log."),
    .example = "snapshot S2 5",
    .details = _("The snapshot covers the entries up to INDEX (default: all applied entries)."),
    .forms = {Form<SnapshotArguments>()},
};

Status TakeSnapshot::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckRunning(server));
    const Server& target = sim.servers[server];
    const Node& node = target.node();
    const FormatArg name = {"server", PrintServer(server)};
    const Index last_applied = std::min(target.state_machine().last_applied(), node.last_applied());
    const Index compactable_index = std::min(last_applied, node.commit_index());
    const Index last = index.value_or(compactable_index);
    if (last > last_applied) {
        return Refused(FormatText(_("{server} has applied only up to index {index}"),
                                  {name, {"index", last_applied}}));
    }
    if (last > compactable_index) {
        return Refused(FormatText(_("{server} has committed only up to index {index}"),
                                  {name, {"index", compactable_index}}));
    }
    const Index base_index = node.log().base().index;
    if (node.CanCompact(last)) {
        sim.servers.Enqueue(sim, sim.servers[server], Input::Kind::kSnapshot, sim.command_event,
                            last);
        return Status::Ok();
    }
    if (last > base_index) {
        return Refused(FormatText(
            _("{server} joined later and does not know the configuration as of index {index}; its "
              "snapshot must include a committed configuration entry"),
            {name, {"index", last}}));
    }
    if (last_applied == 0) {
        return Refused(FormatText(_("{server} has not applied any entries yet"), {name}));
    }
    if (base_index == 0) {
        return Refused(_("a snapshot must cover at least one entry"));
    }
    return Refused(FormatText(_("{server} has already compacted its log up to index {index}"),
                              {name, {"index", base_index}}));
}

// ---- add, promote, demote, remove, change ----

constexpr ArgumentType<NodeId> kJoiningServerArg{
    "SERVER",
    [](TokenReader& reader, NodeId& server) {
        server = ReadServer(reader, ServerScope::kExistingOrNext);
    },
    [](const NodeId& server) { return PrintServer(server); }};

constexpr ArgumentType<ChangeKind> kAddKindArg{
    "[learner|now]",
    [](TokenReader& reader, ChangeKind& kind) {
        if (reader.TakeWord("learner")) {
            kind = ChangeKind::kAddLearner;
        } else if (reader.TakeWord("now")) {
            kind = ChangeKind::kAddNow;
        } else if (!reader.AtEnd() && !reader.NextIsWord("via") &&
                   !reader.NextIsWord("when-ready")) {
            reader.FailExpected(_("learner, now, via SERVER, when-ready or the end of the line"));
        }
    },
    [](const ChangeKind& kind) {
        if (kind == ChangeKind::kAddLearner) return std::string("learner");
        return std::string(kind == ChangeKind::kAddNow ? "now" : "");
    }};

constexpr ArgumentType<std::vector<NodeId>> kNewVotersArg{
    "{SERVER ...}",
    [](TokenReader& reader, std::vector<NodeId>& voters) {
        voters = ReadSet(reader, /*may_be_empty=*/false, ServerScope::kExistingOrNext);
    },
    [](const std::vector<NodeId>& voters) { return PrintSet(voters); }};

static Arguments AddArguments(ChangeMembers& command) {
    return {Required(command.change.server, kJoiningServerArg),
            Required(command.change.kind, kAddKindArg),
            Optional("via", command.via_server, kServerArg),
            OptionalFlag("when-ready", command.when_ready)};
}

template <ChangeKind kChange>
static Arguments ChangeOneMemberArguments(ChangeMembers& command) {
    return {Fixed<kChange>(command.change.kind), Required(command.change.server, kServerArg),
            Optional("via", command.via_server, kServerArg),
            OptionalFlag("when-ready", command.when_ready)};
}

static Arguments ChangeArguments(ChangeMembers& command) {
    return {Fixed<ChangeKind::kReplace>(command.change.kind),
            Required(command.change.voters, kNewVotersArg),
            Optional("via", command.via_server, kServerArg),
            OptionalFlag("when-ready", command.when_ready)};
}

constexpr MsgId kChangeDetails = _("\"via\" and \"when-ready\" work as they do for \"add\".");

constexpr CommandSpec kAddCommand{
    .keyword = "add",
    .category = CommandCategory::kProtocol,
    .effect = CommandEffect::kRequest,
    .description =
        _("Adds a server as a learner, and promotes it to a voter once it has caught up."),
    .example = "add S6",
    .details = _("With \"learner\" it stays a learner. With \"now\" it becomes a voter without "
                 "catching up.\nA new leader does not continue the promotion; request it "
                 "again.\n\"via S1\" sends the request to that server. The default is the "
                 "leader with the highest term.\nWith \"when-ready\", a change that no leader can "
                 "start yet waits instead of failing. Waiting changes start in order, and "
                 "\"cancel\" removes one.\nA change also waits for the no-op that a leader appends "
                 "for it. Without \"when-ready\", it is lost if another leader is elected first."),
    .forms = {Form<AddArguments>()},
};

constexpr CommandSpec kPromoteCommand{
    .keyword = "promote",
    .category = CommandCategory::kProtocol,
    .effect = CommandEffect::kRequest,
    .description = _("Promotes a learner to a voter once it has caught up."),
    .example = "promote S6",
    .details = kChangeDetails,
    .forms = {Form<ChangeOneMemberArguments<ChangeKind::kPromote>>()},
};

constexpr CommandSpec kDemoteCommand{
    .keyword = "demote",
    .category = CommandCategory::kProtocol,
    .effect = CommandEffect::kRequest,
    .description = _("Demotes a voter to a learner."),
    .example = "demote S6 via S1",
    .details = kChangeDetails,
    .forms = {Form<ChangeOneMemberArguments<ChangeKind::kDemote>>()},
};

constexpr CommandSpec kRemoveCommand{
    .keyword = "remove",
    .category = CommandCategory::kProtocol,
    .effect = CommandEffect::kRequest,
    .description = _("Removes a server from the configuration."),
    .example = "remove S2",
    .details = kChangeDetails,
    .forms = {Form<ChangeOneMemberArguments<ChangeKind::kRemove>>()},
};

constexpr CommandSpec kChangeCommand{
    .keyword = "change",
    .category = CommandCategory::kProtocol,
    .effect = CommandEffect::kRequest,
    .description = _("Changes the voters to the given set by joint consensus."),
    .example = "change {S1 S4 S5}",
    .details = _("New voters first catch up as learners, even with \"set catch-up off\".\n\"via\" "
                 "and \"when-ready\" work as they do for \"add\"."),
    .forms = {Form<ChangeArguments>()},
};

// Returns the error of a command that asks the server `asked` for `change`, or OK.
static Status StatusOfChange(ChangeVerdict verdict, NodeId asked, const MembershipChange& change) {
    const auto refuse = [&](const MsgId& text) {
        return Refused(FormatText(
            text, {{"asked", PrintServer(asked)}, {"whom", PrintServer(change.server)}}));
    };
    switch (verdict) {
        case ChangeVerdict::kNotLeader:
            return refuse(_("{asked} is not the leader and cannot change the membership"));
        case ChangeVerdict::kTransferring:
            return refuse(_("{asked} is transferring leadership and cannot append entries"));
        case ChangeVerdict::kInProgress:
            return refuse(
                _("another membership change is in progress on {asked}; only one is allowed at a "
                  "time"));
        case ChangeVerdict::kNoOwnCommit:
            return refuse(
                _("{asked} must commit an entry of its own term before it changes the membership"));
        case ChangeVerdict::kAlreadyVoter:
            return refuse(_("{whom} is already a voter"));
        case ChangeVerdict::kAlreadyLearner:
            return refuse(_("{whom} is already a learner"));
        case ChangeVerdict::kNotAMember:
            return refuse(_("{whom} is not a member"));
        case ChangeVerdict::kNotALearner:
            return refuse(_("{whom} is not a learner and cannot be promoted"));
        case ChangeVerdict::kLastVoter:
            return refuse(_("no voter would remain", "an error"));
        case ChangeVerdict::kSameVoters:
            return refuse(_("these servers are already the voters"));
        case ChangeVerdict::kAccepted:
        case ChangeVerdict::kLost:
            break;  // A change is lost only after its command has succeeded.
    }
    return Status::Ok();
}

// Schedules `command` behind the changes that are already waiting.
static Status Postpone(Simulation& sim, const ChangeMembers& command) {
    constexpr std::ptrdiff_t kWaitingMax = 100;
    std::vector<ScheduledCommand>& scheduled = sim.scheduled_commands;
    const auto end = std::ranges::find_if(scheduled, [](const ScheduledCommand& scheduled_command) {
        return !scheduled_command.waiting_change;
    });
    if (end - scheduled.begin() >= kWaitingMax) {
        return Refused(FormatText(_("{most} commands are already scheduled; let some run first"),
                                  {{"most", kWaitingMax}}));
    }
    scheduled.insert(end, {.id = ++sim.last_scheduled_id,
                           .text = std::make_shared<const std::string>(Print(command)),
                           .command = ChangeMembers{.change = command.change, .has_waited = true},
                           .waiting_change = command.change,
                           .is_in_event_queue = false,
                           .ends_with_leader = !command.when_ready});
    return Status::Ok();
}

// Whether `command` only has to wait for a no-op that the leader appends on demand.
static bool WaitsForNoop(const Simulation& sim, const ChangeMembers& command) {
    const std::optional<NodeId> leader = sim.servers.leader();
    if (!leader || command.via_server.value_or(*leader) != *leader) return false;
    const Node& node = sim.servers[*leader].node();
    if (node.options().bugs.Has(Bug::kNoopAsHeartbeat)) return false;
    const bool lacks_noop =
        !node.options().append_noop || node.log().last().term != node.current_term();
    return lacks_noop && node.JudgeChange(command.change) == ChangeVerdict::kNoOwnCommit &&
           JudgeApplicable(command.change, node.configuration()) == ChangeVerdict::kAccepted;
}

// Creates the servers up to `last`. During a partition they join the side of `leader`, or without
// one the largest side. A server with links to all sides would end the partition.
static Status CreateServers(Simulation& sim, NodeId last, std::optional<NodeId> leader) {
    const std::vector<std::size_t> sides = PartitionSides(sim);
    const auto first = static_cast<std::uint32_t>(sim.servers.size()) + 1;
    sim.servers.MakeServersUpTo(sim, last);
    if (sides.empty()) return Status::Ok();
    const auto size_of = [&](std::size_t side) { return std::ranges::count(sides, side); };
    const std::size_t side =
        leader ? sides[Number(*leader) - 1] : std::ranges::max(sides, {}, size_of);
    const NodeId companion{
        static_cast<std::uint32_t>(std::ranges::find(sides, side) - sides.begin()) + 1};
    for (std::uint32_t created = first; created <= Number(last); ++created) {
        for (std::uint32_t other = 1; other < first; ++other) {
            if (sides[other - 1] == side) continue;
            const Cut link{NodeId{created}, NodeId{other}};
            RAFT_RETURN_IF_ERROR(link.Do(sim));
            // Random faults heal their partition, including the links that it gains here.
            std::vector<Network::Direction>& generated = sim.fault_generator.cut_links;
            if (std::ranges::count(generated, Network::Direction{companion, link.to}) > 0)
                generated.insert(generated.end(), {{link.from, link.to}, {link.to, link.from}});
        }
    }
    return Status::Ok();
}

Status ChangeMembers::Do(Simulation& sim) const {
    if (when_ready && via_server) return Refused(_("when-ready cannot be combined with via"));
    // A joining server may be new, provided that it takes the next unused id.
    const bool may_add_servers =
        change.kind == ChangeKind::kAdd || change.kind == ChangeKind::kAddLearner ||
        change.kind == ChangeKind::kAddNow || change.kind == ChangeKind::kReplace;
    NodeId last{static_cast<std::uint32_t>(sim.servers.size())};
    const auto check_server = [&](NodeId id) -> Status {
        const bool is_next_id =
            may_add_servers && Number(id) == Number(last) + 1 && Number(id) <= kServersMax;
        if (!is_next_id)
            return Number(id) <= Number(last) ? Status::Ok() : sim.servers.CheckExists(id);
        last = id;
        return Status::Ok();
    };
    if (change.kind != ChangeKind::kReplace) {
        RAFT_RETURN_IF_ERROR(check_server(change.server));
    }
    for (const NodeId voter : change.voters) {
        RAFT_RETURN_IF_ERROR(check_server(voter));
    }
    const bool waits_for_noop = WaitsForNoop(sim, *this);
    if (waits_for_noop && !when_ready && sim.HasWaitingChange())
        return StatusOfChange(ChangeVerdict::kInProgress, *sim.servers.leader(), change);
    if (waits_for_noop || (when_ready && sim.ChangeWouldWait())) {
        RAFT_RETURN_IF_ERROR(Postpone(sim, *this));
        sim.Begin();
        RAFT_RETURN_IF_ERROR(CreateServers(sim, last, sim.servers.leader()));
        if (waits_for_noop)
            sim.servers.Enqueue(sim, sim.servers[*sim.servers.leader()], Input::Kind::kChange,
                                sim.command_event);
        return Status::Ok();
    }
    NodeId leader_id{};
    RAFT_RETURN_IF_ERROR(ResolveLeader(sim, via_server, leader_id));
    const Node& node = sim.servers[leader_id].node();
    MembershipChange resolved_change = change;
    if (change.kind == ChangeKind::kAdd && !sim.options.catch_up_new_servers)
        resolved_change.kind = ChangeKind::kAddNow;
    RAFT_RETURN_IF_ERROR(StatusOfChange(node.JudgeChange(resolved_change), leader_id, change));
    RAFT_RETURN_IF_ERROR(CreateServers(sim, last, leader_id));
    sim.servers.Enqueue(sim, sim.servers[leader_id], Input::Kind::kChange, sim.command_event)
        .change = std::make_shared<const MembershipChange>(resolved_change);
    return Status::Ok();
}

// ---- Bug injection ----

constexpr MsgId kBugDetails =
    _("\"help forget-term\" describes one bug, and names the real systems known to have it.\nA bug "
      "in an extension turns that extension on, and \"fix\" leaves it on.");

constexpr ArgumentType<Bug> kBugArg{"BUG",
                                    [](TokenReader& reader, Bug& bug) { bug = ReadBug(reader); },
                                    [](const Bug& bug) { return std::string(BugName(bug)); }};

static Arguments BreakArguments(SetBug& command) {
    return {Fixed<true>(command.enabled), Required(command.bug, kBugArg),
            Optional("on", command.server, kServerArg)};
}

static Arguments FixArguments(SetBug& command) {
    return {Fixed<false>(command.enabled), Required(command.bug, kBugArg)};
}

constexpr CommandSpec kInjectBugCommand{
    .keyword = "break",
    .category = CommandCategory::kBugs,
    .description =
        _("Injects a protocol bug into all servers or one, to show why a rule is needed."),
    .example = "break count-old-terms",
    .details = kBugDetails,
    .forms = {Form<BreakArguments>()},
};

constexpr CommandSpec kRemoveBugCommand{
    .keyword = "fix",
    .category = CommandCategory::kBugs,
    .description = _("Removes an injected bug."),
    .example = "fix count-old-terms",
    .details = kBugDetails,
    .forms = {Form<FixArguments>()},
};

Status SetBug::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    if (server.has_value() && bug == Bug::kRetryWithoutSession) {
        return Refused(
            _("retry-without-session is a bug of the clients; inject it without \"on\""));
    }
    BugSet& bugs = sim.options.node.bugs;
    if (bugs.Has(bug) == enabled) {
        const MsgId error_text =
            enabled ? _("bug {name} is already injected") : _("bug {name} is not injected");
        return Refused(FormatText(error_text, {{"name", BugName(bug)}}));
    }
    if (!enabled) {
        bugs.Set(bug, false);
    } else if (const LocalizedText error = AddBug(bugs, bug); !error.empty()) {
        return Refused(error);
    }
    if (enabled) EnableNeedsOf(bug, sim.options);
    sim.options.server_by_bug.at(static_cast<std::size_t>(bug)) =
        static_cast<std::uint8_t>(enabled ? Number(server.value_or(NodeId{})) : 0);
    sim.servers.SetNodeOptions(sim);
    if (enabled) sim.fault_generator.earlier_violation_count = sim.safety_monitor.violation_count();
    return Status::Ok();
}

// ---- Command table entries ----

std::vector<CommandSpec> ProtocolCommandSpecs() {
    return {kTimeoutCommand, kHeartbeatCommand, kTransferCommand, kSnapshotCommand,
            kAddCommand,     kPromoteCommand,   kDemoteCommand,   kRemoveCommand,
            kChangeCommand,  kInjectBugCommand, kRemoveBugCommand};
}

}  // namespace raft::sim
