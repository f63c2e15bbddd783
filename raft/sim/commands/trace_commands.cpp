// Arguments, help and execution of the commands that replay an imported trace.
#include "raft/sim/commands/trace_commands.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "raft/base/text.h"
#include "raft/sim/cluster/message_delivery.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/script/argument_types.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/types/print.h"

namespace raft::sim {

// ---- recorded ----

constexpr ArgumentType<std::vector<std::string>> kServerNamesArg{
    "\"NAME\"...",
    [](TokenReader& reader, std::vector<std::string>& names) {
        while (!reader.AtEnd()) names.push_back(reader.TakeText(_("a server's name in quotes")));
    },
    [](const std::vector<std::string>& names) { return Join(names, " ", Quote); }};

static Arguments RecordedArguments(BeginTrace& trace) {
    return {OptionalFlag("logs", trace.has_logs), OptionalFlag("messages", trace.has_all_messages),
            OptionalFlag("unchecked", trace.skips_safety_checks),
            OptionalFlag("incomplete", trace.is_incomplete),
            Optional(trace.server_names, kServerNamesArg)};
}

constexpr CommandSpec kRecordedCommand{
    .keyword = "recorded",
    .category = CommandCategory::kTraces,
    .description = _("Marks this script as an imported trace of another Raft implementation."),
    .example = "recorded \"db1\" \"db2\" \"db3\"",
    .details =
        _("Nothing is simulated; only \"seen\" lines take effect. With \"logs\", entries and "
          "commits are known too.\nWith \"messages\", "
          "all messages are known. With \"unchecked\", the trace brings its own verdict.\n"
          "With \"incomplete\", some of its lines were left out."),
    .forms = {Form<RecordedArguments>()},
};

Status BeginTrace::Do(Simulation& sim) const {
    if (sim.has_begun || sim.now > 0 || !sim.scheduled_commands.empty() ||
        !sim.given_servers.empty()) {
        return Refused(_("\"recorded\" must directly follow \"cluster\""));
    }
    sim.imported_trace = {.server_names = server_names,
                          .has_logs = has_logs,
                          .has_all_messages = has_all_messages,
                          .checks_safety = !skips_safety_checks,
                          .is_incomplete = is_incomplete};
    sim.imported_trace->servers.resize(sim.servers.size());
    sim.imported_trace->server_names.resize(sim.servers.size());
    sim.options.clock_mode = DriveMode::kManual;
    sim.servers.OnDriveModeChanged(sim, OptionName::kClock);
    for (const Server& server : sim.servers) {
        sim.servers[server.id()].ForgetState();
        sim.imported_trace->uncompacted_nodes.push_back(server.node());
    }
    return Status::Ok();
}

// ---- seen ----

static Observation::Sent ReadSeenSent(TokenReader& reader, NodeId from) {
    const MessageType type = ReadMessageType(reader);
    Observation::Sent sent{Inject{{from, ReadServer(reader), 0, EmptyBody(type)}},
                           ReadDuration(reader)};
    if (reader.TakeSymbol("{")) ReadFields(reader, sent.fields.message, true);
    sent.is_lost = reader.TakeWord("lost");
    if (reader.TakeWord("as")) sent.raw_fields = reader.TakeText(_("a string in double quotes"));
    return sent;
}

static std::string PrintSeenSent(const Observation::Sent& sent) {
    const Message& message = sent.fields.message;
    std::string text = std::string(NameOf(TypeOf(message))) + " " + PrintServer(message.to) + " " +
                       PrintDuration(sent.latency) + " {" + PrintFields(message).erase(0, 1) + "}";
    if (sent.is_lost) text += " lost";
    return sent.raw_fields.empty() ? text : text + " as " + Quote(sent.raw_fields);
}

static Property ReadViolatedProperty(TokenReader& reader) {
    constexpr MsgId kExpectedText = _("a property like \"Election Safety\"");
    const std::size_t at = reader.Offset();
    const std::string name = reader.TakeText(kExpectedText);
    for (std::size_t i = 0; i < kPropertyCount; ++i) {
        if (name == NameOf(static_cast<Property>(i))) return static_cast<Property>(i);
    }
    reader.Fail(at, FormatText(_("expected {what}"), {{"what", kExpectedText}}));
    return {};
}

constexpr ArgumentType<std::optional<ObservedServerState>> kSeenStateArg{
    "[STATE]",
    [](TokenReader& reader, std::optional<ObservedServerState>& state) {
        state = reader.TakeOptionalEnum<ObservedServerState>();
    },
    [](const std::optional<ObservedServerState>& state) {
        return std::string(state ? NameOf(*state) : "");
    }};

constexpr ArgumentType<NodeId> kSeenVoteArg{
    "SERVER|none",
    [](TokenReader& reader, NodeId& vote) {
        if (!reader.TakeWord("none")) vote = ReadServer(reader);
    },
    [](const NodeId& vote) { return vote == NodeId{} ? "none" : PrintServer(vote); }};

constexpr ArgumentType<Observation> kSeenLogArg{
    "INDEX [ENTRY ...]",
    [](TokenReader& reader, Observation& observation) {
        observation.first_index = ReadCount(reader, kAnIndex);
        observation.entries = ReadEntries(reader, /*allows_holes=*/true);
    },
    [](const Observation& observation) {
        return observation.first_index == 0 ? ""
                                            : std::to_string(observation.first_index) + " " +
                                                  PrintEntries(observation.entries);
    }};

constexpr ArgumentType<std::vector<NodeId>> kReachedArg{
    "{SERVER ...}",
    [](TokenReader& reader, std::vector<NodeId>& servers) {
        servers = ReadSet(reader, /*may_be_empty=*/true);
    },
    [](const std::vector<NodeId>& servers) { return PrintSet(servers); }};

constexpr ArgumentType<Observation> kSendsArg{
    "TYPE SERVER TIME ...",
    [](TokenReader& reader, Observation& observation) {
        observation.sent_message = ReadSeenSent(reader, observation.server);
    },
    [](const Observation& observation) {
        return observation.sent_message ? PrintSeenSent(*observation.sent_message) : "";
    }};

constexpr ArgumentType<Observation> kBecauseArg{
    "N|delivery",
    [](TokenReader& reader, Observation& observation) {
        observation.caused_by_delivery = reader.TakeWord("delivery");
        if (observation.caused_by_delivery) return;
        observation.cause_distance = static_cast<std::uint32_t>(
            ReadNumber(reader, kANumber, Observation::kCauseDistanceMax));
    },
    [](const Observation& observation) {
        return observation.caused_by_delivery ? "delivery"
                                              : std::to_string(observation.cause_distance);
    }};

constexpr ArgumentType<Property> kPropertyArg{
    "\"PROPERTY\"",
    [](TokenReader& reader, Property& property) { property = ReadViolatedProperty(reader); },
    [](const Property& property) { return Quote(NameOf(property)); }};

static Arguments SeenArguments(Observation& observation) {
    return {Required(observation.server, kServerArg),
            Required(observation.state, kSeenStateArg),
            Optional("term", observation.term, kTermArg),
            Optional("vote", observation.vote, kSeenVoteArg),
            Optional("log", observation, kSeenLogArg),
            Optional("snapshot", observation.snapshot_index, kIndexArg),
            Optional("commit", observation.commit_index, kIndexArg),
            Optional("applied", observation.last_applied, kIndexArg),
            Optional("reaches", observation.reachable_servers, kReachedArg),
            Optional("sends", observation, kSendsArg),
            Optional("because", observation, kBecauseArg),
            Optional("violates", observation.violated_property, kPropertyArg),
            OptionalFlag("fails", observation.is_test_failure),
            Optional(observation.text, kLocalizedArg)};
}

constexpr CommandSpec kSeenCommand{
    .keyword = "seen",
    .category = CommandCategory::kTraces,
    .description = _("In an imported trace, records what a server reported at this time."),
    .example = "seen S1 leader term 4 \"S1 won (run.jsonl:412).\"",
    .details = _("STATE: follower, precandidate, candidate, leader, down, cut, healed, added, "
                 "removed. \"reaches\"\nsets the server's links. \"sends\" records a message with "
                 "the latency TIME. Its fields may follow,\nas in inject: {term=2 granted=true}, "
                 "and then \"lost\" and as \"RAW FIELDS\". \"because N\" names a\ncause N such "
                 "lines earlier. Without a text, the line is not shown as an event."),
    .forms = {Form<SeenArguments>()},
};

static GivenState StateAfter(const Observation& observation, const Node& node) {
    GivenState state{
        {{observation.term.value_or(node.current_term()), observation.vote}, node.log()},
        observation.commit_index.value_or(node.commit_index()),
        node.role()};
    if (!observation.vote && state.disk.hard_state.term == node.current_term())
        state.disk.hard_state.voted_for = node.voted_for();
    if (observation.vote == NodeId{}) state.disk.hard_state.voted_for.reset();
    if (observation.state && *observation.state <= ObservedServerState::kLeader)
        state.role = static_cast<Role>(*observation.state);
    if (observation.state == ObservedServerState::kDown) {
        state.role = Role::kFollower;
        state.commit_index = 0;
    }
    if (observation.first_index > 0) state.disk.log.TruncateAfter(observation.first_index - 1);
    for (const Entry& entry : observation.entries) state.disk.log.Append(entry);
    state.commit_index = std::min(state.commit_index, state.disk.log.last_index());
    return state;
}

// Synthesizes, for the safety monitor, the events that a simulated server would have emitted
// between the two states.
static std::vector<raft::NodeEvent> StepsBetween(const Observation& observation,
                                                 const Node& old_node,
                                                 const GivenState& new_state) {
    std::vector<raft::NodeEvent> node_events;
    const bool was_leader = old_node.role() == Role::kLeader &&
                            old_node.current_term() == new_state.disk.hard_state.term;
    if (observation.first_index > 0 && observation.first_index <= old_node.log().last_index() &&
        was_leader) {
        node_events.emplace_back(
            LogChanged{LogReason::kConflict, observation.first_index, old_node.log().last_index()});
    }
    if (observation.first_index > 0)
        node_events.emplace_back(LogChanged{LogReason::kGiven, observation.first_index,
                                            new_state.disk.log.last_index()});
    if (new_state.role == Role::kLeader && !was_leader && new_state.disk.hard_state.term > 0)
        node_events.emplace_back(RoleChanged{.to = Role::kLeader});
    const Index retained_commit_index =
        observation.first_index > 0 ? std::min(old_node.commit_index(), observation.first_index - 1)
                                    : old_node.commit_index();
    if (new_state.commit_index > retained_commit_index)
        node_events.emplace_back(
            CommitAdvanced{CommitReason::kGiven, retained_commit_index, new_state.commit_index});
    return node_events;
}

// Connects `server` to exactly `peers`, in both directions.
static void SetLinks(Simulation& sim, NodeId server, const std::vector<NodeId>& peers) {
    for (const Server& other : sim.servers) {
        if (other.id() == server) continue;
        const bool is_cut = std::ranges::count(peers, other.id()) == 0;
        for (const auto& [from, to] : {std::pair(server, other.id()), {other.id(), server}}) {
            if (is_cut) sim.network.Cut(from, to);
            if (!is_cut) sim.network.Heal(from, to);
        }
    }
}

// Adds `server` to the voters of every server's configuration, or removes it.
static void SetMembership(Simulation& sim, NodeId server, bool is_member) {
    auto members = std::make_shared<Configuration>(sim.servers[server].node().configuration());
    std::erase(members->voters, server);
    if (is_member) members->voters.push_back(server);
    std::ranges::sort(members->voters);
    for (const Server& other : sim.servers) sim.servers[other.id()].SetObservedMembers(members);
}

static void SendRecorded(Simulation& sim, const Observation::Sent& sent, EventId cause) {
    const Network::Slot slot = sim.network.Send(Message(sent.fields.message), sim.now, {});
    InFlightMessage& in_flight = sim.network.at(slot);
    // As in a simulation, a message is lost halfway.
    in_flight.due_at = sim.now + (sent.is_lost ? 2 : 1) * sent.latency;
    in_flight.lost_at = sim.now + sent.latency;
    in_flight.will_be_lost = sent.is_lost;
    if (!sent.raw_fields.empty())
        sim.imported_trace->raw_fields[in_flight.id] =
            std::make_shared<const std::string>(sent.raw_fields);
    in_flight.cause = sim.EmitMessageEvent(MessageFate::kSent, in_flight, cause);
    ScheduleMessage(sim, slot);
}

// Sets the server's state and checks safety. Returns the event of the observation, or else `cause`.
static EventId ShowOnServer(Simulation& sim, const Observation& observation, EventId cause) {
    Server& target = sim.servers[observation.server];
    TraceInfo::ServerInfo& info = sim.imported_trace->servers[Number(observation.server) - 1];
    Node& uncompacted = sim.imported_trace->uncompacted_nodes[Number(observation.server) - 1];
    const auto state = observation.state;
    GivenState new_state = StateAfter(observation, uncompacted);
    const std::vector<raft::NodeEvent> node_events =
        StepsBetween(observation, uncompacted, new_state);
    const ObservedEvent event{observation.text,
                              state,
                              new_state.disk.hard_state.term,
                              observation.vote.has_value(),
                              observation.commit_index || observation.last_applied,
                              observation.snapshot_index.has_value(),
                              !target.up()};
    uncompacted.ForceState(new_state);
    uncompacted.DiscardReady();
    info.snapshot_index = observation.snapshot_index.value_or(info.snapshot_index);
    new_state.disk.log.CompactTo(std::min(info.snapshot_index, new_state.disk.log.last_index()));
    target.SetObservedState(state, new_state);
    if (observation.last_applied || state == ObservedServerState::kDown)
        info.last_applied = observation.last_applied;
    const bool emits_event =
        !observation.text.empty() && !observation.violated_property && !observation.is_test_failure;
    const EventId id = emits_event ? sim.Emit(observation.server, cause, event) : cause;
    if (!sim.imported_trace->checks_safety) return id;
    for (const raft::NodeEvent& node_event : node_events) sim.CheckSafety(target, node_event, id);
    return id;
}

Status Observation::Do(Simulation& sim) const {
    if (!sim.imported_trace)
        return Refused(
            _("\"seen\" is only for imported traces; add \"recorded\" after \"cluster\""));
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    if (sent_message) {
        RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(sent_message->fields.message.to));
    }
    if (first_index > sim.servers[server].node().log().last_index() + 1) {
        return Refused(FormatText(_("the log of {server} ends before index {index}"),
                                  {{"server", PrintServer(server)}, {"index", first_index - 1}}));
    }
    sim.Begin();
    std::vector<EventId>& recent_events = sim.imported_trace->recent_event_ids;
    const EventId cause = caused_by_delivery
                              ? sim.imported_trace->servers[Number(server) - 1].last_delivery_event
                          : cause_distance > 0 && cause_distance <= recent_events.size()
                              ? recent_events[recent_events.size() - cause_distance]
                              : 0;
    if (recent_events.size() == kCauseDistanceMax) recent_events.erase(recent_events.begin());
    recent_events.push_back(ShowOnServer(sim, *this, cause));
    if (state >= ObservedServerState::kAdded)
        SetMembership(sim, server, state == ObservedServerState::kAdded);
    if (reachable_servers) SetLinks(sim, server, *reachable_servers);
    if (sent_message) SendRecorded(sim, *sent_message, recent_events.back());
    if (is_test_failure) sim.imported_trace->test_failure = text;
    if (violated_property) {
        const std::size_t old_violation_count = sim.safety_monitor.violations().size();
        sim.safety_monitor.Report(*violated_property, server, text, 0);
        sim.EmitViolations(old_violation_count, recent_events.back());
    }
    return Status::Ok();
}

std::vector<CommandSpec> TraceCommandSpecs() {
    return {kRecordedCommand, kSeenCommand};
}

}  // namespace raft::sim
