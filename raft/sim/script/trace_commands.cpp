// Arguments, help and execution of the commands that replay an imported trace.
#include "raft/sim/script/trace_commands.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <memory>
#include <utility>

#include "raft/sim/cluster/message_delivery.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/script/argument_types.h"
#include "raft/sim/script/command_table.h"

namespace raft::sim {

// ---- recorded ----

// The inverse of `PrintWallClock`. The fraction of a second may be shorter or missing.
static Micros ReadWallClock(TokenReader& reader) {
    namespace chrono = std::chrono;
    constexpr MsgId kWanted = _("a date and time like \"2026-12-23T05:49:51.210\"");
    constexpr std::string_view kPattern = "0000-00-00T00:00:00.000000";
    const std::size_t at = reader.Offset();
    std::string text = reader.TakeText(kWanted);
    if (text.size() < kPattern.size()) text += kPattern.substr(text.size());
    const auto number = [&](std::size_t first, std::size_t digits) {
        return ParseExactNumber<unsigned>(std::string_view(text).substr(first, digits)).value_or(0);
    };
    const chrono::sys_days day = chrono::year(static_cast<int>(number(0, 4))) /
                                 chrono::month(number(5, 2)) / chrono::day(number(8, 2));
    const Micros seconds = Micros{day.time_since_epoch().count()} * 86'400 + number(11, 2) * 3600 +
                           number(14, 2) * 60 + number(17, 2);
    const Micros time = seconds * kSecond + number(20, 6);
    // A malformed or impossible date prints differently.
    if (PrintWallClock(time) != text)
        reader.Fail(at, FormatText(_("expected {what}"), {{"what", kWanted}}));
    return time;
}

constexpr ArgumentType<Micros> kWallClockArg{
    "\"DATE-AND-TIME\"", [](TokenReader& reader, Micros& time) { time = ReadWallClock(reader); },
    [](const Micros& time) { return PrintText(PrintWallClock(time)); }};

constexpr ArgumentType<std::vector<std::string>> kServerNamesArg{
    "\"NAME\"...",
    [](TokenReader& reader, std::vector<std::string>& names) {
        while (!reader.AtEnd()) names.push_back(reader.TakeText(_("a server's name in quotes")));
    },
    [](const std::vector<std::string>& names) { return PrintEach(names, PrintText); }};

static Arguments RecordedArguments(BeginTrace& trace) {
    return {OptionalFlag("logs", trace.logs),
            OptionalFlag("messages", trace.messages),
            OptionalFlag("unchecked", trace.unchecked),
            OptionalFlag("incomplete", trace.incomplete),
            Optional("start", trace.start, kWallClockArg),
            Optional(trace.names, kServerNamesArg)};
}

constexpr CommandSpec kRecordedCommand{
    .word = "recorded",
    .category = CommandCategory::kSetUp,
    .summary = _("Marks this script as an imported trace of a real cluster, as written by "
                 "raftarium explain."),
    .example = "recorded \"db1\" \"db2\" \"db3\"",
    .details =
        _("Nothing is simulated; only \"seen\" lines take effect. With \"logs\", entries and "
          "commits are known too.\n\"start\" gives the wall-clock time of time 0, like "
          "\"2026-12-23T05:49:51.210\", for the axes of figures.\nWith \"messages\", "
          "all messages are known. With \"unchecked\", the trace brings its own verdict.\n"
          "With \"incomplete\", some of its lines were left out."),
    .forms = {Form<RecordedArguments>()},
};

Status BeginTrace::Do(Simulation& sim) const {
    if (sim.begun || sim.now > 0 || !sim.scheduled.empty() || !sim.givens.empty()) {
        return Refused(_("\"recorded\" must directly follow \"cluster\""));
    }
    sim.recorded = {.names = names,
                    .logs = logs,
                    .messages = messages,
                    .checked = !unchecked,
                    .incomplete = incomplete};
    sim.recorded->servers.resize(sim.servers.size());
    sim.recorded->names.resize(sim.servers.size());
    sim.options.clock = DriveMode::kManual;
    sim.servers.OnDriveModeChanged(sim, OptionName::kClock);
    for (const Server& server : sim.servers)
        sim.servers[server.id()].SetObservedState(ObservedServerState::kUnknown, {});
    return Status::Ok();
}

// ---- seen ----

static Observation::Sent ReadSeenSent(TokenReader& reader, NodeId from) {
    Observation::Sent sent{ReadMessageType(reader), ReadServer(reader), ReadDuration(reader)};
    if (reader.TakeSymbol("{")) {
        sent.contents = Inject{{from, sent.to, 0, EmptyBody(sent.type)}};
        ReadFields(reader, sent.contents->message, true);
    }
    sent.lost = reader.TakeWord("lost");
    if (reader.TakeWord("as")) sent.raw = reader.TakeText(_("a string in double quotes"));
    return sent;
}

static std::string PrintSeenSent(const Observation::Sent& sent) {
    std::string text = std::string(NameOf(sent.type)) + " " + PrintServer(sent.to) + " " +
                       PrintDuration(sent.latency);
    if (sent.contents) text += " {" + PrintFields(sent.contents->message).erase(0, 1) + "}";
    if (sent.lost) text += " lost";
    return sent.raw.empty() ? text : text + " as " + PrintText(sent.raw);
}

static Property ReadViolatedProperty(TokenReader& reader) {
    constexpr MsgId kWanted = _("a property like \"Election Safety\"");
    const std::size_t at = reader.Offset();
    const std::string name = reader.TakeText(kWanted);
    for (std::size_t i = 0; i < kProperties; ++i) {
        if (name == NameOf(static_cast<Property>(i))) return static_cast<Property>(i);
    }
    reader.Fail(at, FormatText(_("expected {what}"), {{"what", kWanted}}));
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
    [](TokenReader& reader, Observation& seen) {
        seen.first = ReadCount(reader, kAnIndex);
        seen.entries = ReadEntries(reader);
    },
    [](const Observation& seen) {
        return seen.first == 0 ? "" : std::to_string(seen.first) + " " + PrintEntries(seen.entries);
    }};

constexpr ArgumentType<std::vector<NodeId>> kReachedArg{
    "{SERVER ...}",
    [](TokenReader& reader, std::vector<NodeId>& servers) {
        servers = ReadSet(reader, /*may_be_empty=*/true);
    },
    [](const std::vector<NodeId>& servers) { return PrintSet(servers); }};

// Each further message repeats the keyword.
constexpr ArgumentType<Observation> kSendsArg{
    "TYPE SERVER TIME ...",
    [](TokenReader& reader, Observation& seen) {
        do {
            seen.sent.push_back(ReadSeenSent(reader, seen.server));
        } while (reader.TakeWord("sends"));
    },
    [](const Observation& seen) {
        std::string text;
        for (const Observation::Sent& sent : seen.sent)
            text += (text.empty() ? "" : " sends ") + PrintSeenSent(sent);
        return text;
    }};

constexpr ArgumentType<Observation> kBecauseArg{
    "N|delivery",
    [](TokenReader& reader, Observation& seen) {
        seen.because_delivery = reader.TakeWord("delivery");
        if (seen.because_delivery) return;
        seen.because =
            static_cast<std::uint32_t>(ReadNumber(reader, kANumber, Observation::kBecauseMax));
    },
    [](const Observation& seen) {
        return seen.because_delivery ? "delivery" : std::to_string(seen.because);
    }};

constexpr ArgumentType<Property> kPropertyArg{
    "\"PROPERTY\"",
    [](TokenReader& reader, Property& property) { property = ReadViolatedProperty(reader); },
    [](const Property& property) { return PrintText(NameOf(property)); }};

static Arguments SeenArguments(Observation& seen) {
    return {Required(seen.server, kServerArg),
            Required(seen.state, kSeenStateArg),
            Optional("term", seen.term, kTermArg),
            Optional("vote", seen.vote, kSeenVoteArg),
            Optional("log", seen, kSeenLogArg),
            Optional("commit", seen.commit, kIndexArg),
            Optional("applied", seen.applied, kIndexArg),
            Optional("reaches", seen.reaches, kReachedArg),
            Optional("sends", seen, kSendsArg),
            Optional("because", seen, kBecauseArg),
            Optional("violates", seen.violates, kPropertyArg),
            OptionalFlag("fails", seen.fails),
            Optional(seen.text, kLocalizedArg)};
}

constexpr CommandSpec kSeenCommand{
    .word = "seen",
    .category = CommandCategory::kSetUp,
    .summary = _("In an imported trace, records what a server logged at this time."),
    .example = "seen S1 leader term 4 \"S1 won (db1.log:412).\"",
    .details =
        _("STATE: follower, precandidate, candidate, leader, down, up, paused, unknown, cut, "
          "healed.\nTerm 0 means unknown. \"sends\" records a message with the latency TIME, and "
          "may be repeated. The\nmessage's fields may follow TIME, as in inject: {term=2 "
          "granted=true}, and then \"lost\" and\nas \"RAW FIELDS\". \"because N\" names a cause N "
          "such lines earlier. Without a text, the line is not\nshown as an event."),
    .forms = {Form<SeenArguments>()},
};

static GivenState StateAfter(const Observation& seen, const Node& node) {
    GivenState state{{{seen.term.value_or(node.current_term()), seen.vote}, node.log()},
                     seen.commit.value_or(node.commit_index()),
                     node.role()};
    if (!seen.vote && state.disk.hard.term == node.current_term())
        state.disk.hard.vote = node.voted_for();
    if (seen.vote == NodeId{}) state.disk.hard.vote.reset();
    if (seen.state && *seen.state <= ObservedServerState::kLeader)
        state.role = static_cast<Role>(*seen.state);
    if (seen.state == ObservedServerState::kDown || seen.state == ObservedServerState::kUnknown)
        state.role = Role::kFollower;
    if (seen.state == ObservedServerState::kDown) state.commit = 0;
    if (seen.first > 0) state.disk.log.TruncateAfter(seen.first - 1);
    for (const Entry& entry : seen.entries) state.disk.log.Append(entry);
    state.commit = std::min(state.commit, state.disk.log.last_index());
    return state;
}

// Synthesizes, for the safety monitor, the events that a simulated server would have emitted
// between the two states.
static std::vector<raft::NodeEvent> StepsBetween(const Observation& seen, const Node& before,
                                                 const GivenState& after) {
    std::vector<raft::NodeEvent> steps;
    const bool was_leader =
        before.role() == Role::kLeader && before.current_term() == after.disk.hard.term;
    if (seen.first > 0 && seen.first <= before.log().last_index() && was_leader) {
        steps.emplace_back(LogChanged{LogReason::kConflict, seen.first, before.log().last_index()});
    }
    if (seen.first > 0)
        steps.emplace_back(LogChanged{LogReason::kGiven, seen.first, after.disk.log.last_index()});
    if (after.role == Role::kLeader && !was_leader && after.disk.hard.term > 0)
        steps.emplace_back(RoleChanged{.to = Role::kLeader});
    const Index still_committed =
        seen.first > 0 ? std::min(before.commit_index(), seen.first - 1) : before.commit_index();
    if (after.commit > still_committed)
        steps.emplace_back(CommitAdvanced{CommitReason::kGiven, still_committed, after.commit});
    return steps;
}

static void ShowOnLinks(Simulation& sim, const Observation& seen, EventId cause) {
    for (const Server& other : sim.servers) {
        if (other.id() == seen.server) continue;
        const bool cut = seen.reaches ? std::ranges::count(*seen.reaches, other.id()) == 0
                                      : seen.state == ObservedServerState::kCut;
        if (!cut && !seen.reaches && seen.state != ObservedServerState::kHealed) continue;
        for (const auto& [from, to] :
             {std::pair(seen.server, other.id()), {other.id(), seen.server}}) {
            if (cut) sim.network.Cut(from, to);
            if (!cut) sim.network.Heal(from, to);
        }
    }
    for (const Observation::Sent& sent_message : seen.sent) {
        Message message{seen.server, sent_message.to,
                        sim.servers[seen.server].node().current_term(),
                        EmptyBody(sent_message.type)};
        if (sent_message.type == MessageType::kRequestVoteReply)
            message.body = RequestVoteReply{.vote_granted = true};
        if (sent_message.contents) message = sent_message.contents->message;
        const Network::Slot slot = sim.network.Send(std::move(message), sim.now, {});
        InFlightMessage& flight = sim.network.at(slot);
        // As in a simulation, a message is lost halfway.
        flight.due_at = sim.now + (sent_message.lost ? 2 : 1) * sent_message.latency;
        flight.lost_at = sim.now + sent_message.latency;
        flight.will_be_lost = sent_message.lost;
        if (!sent_message.raw.empty())
            sim.recorded->raw_fields[flight.id] =
                std::make_shared<const std::string>(sent_message.raw);
        flight.cause = sim.EmitMessageEvent(MessageFate::kSent, flight, cause);
        ScheduleMessage(sim, slot);
    }
}

// Sets the server's state and checks safety. Returns the event of the observation, or else `cause`.
static EventId ShowOnServer(Simulation& sim, const Observation& seen, EventId cause) {
    Server& target = sim.servers[seen.server];
    const auto state = seen.state;
    const GivenState after = StateAfter(seen, target.node());
    const std::vector<raft::NodeEvent> steps = StepsBetween(seen, target.node(), after);
    const ObservedEvent event{seen.text,
                              state,
                              after.disk.hard.term,
                              seen.vote.has_value(),
                              seen.commit || seen.applied,
                              !target.up()};
    sim.roles_changed += state && *state <= ObservedServerState::kLeader && target.up() ? 1U : 0U;
    sim.terms_changed += state == ObservedServerState::kLeader && target.up() ? 1U : 0U;
    sim.commits_advanced += !state && seen.commit ? 1U : 0U;
    target.SetObservedState(state, after);
    std::optional<Index>& applied = sim.recorded->servers[Number(seen.server) - 1].applied;
    if (seen.applied || state == ObservedServerState::kDown) applied = seen.applied;
    const bool shown = !seen.text.empty() && !seen.violates && !seen.fails;
    const EventId id = shown ? sim.Emit(seen.server, cause, event) : cause;
    if (!sim.recorded->checked) return id;
    for (const raft::NodeEvent& step : steps) sim.CheckSafety(target, step, id);
    return id;
}

Status Observation::Do(Simulation& sim) const {
    if (!sim.recorded)
        return Refused(
            _("\"seen\" is only for imported traces; add \"recorded\" after \"cluster\""));
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    for (const Sent& sent_message : sent) {
        RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(sent_message.to));
    }
    if (first > sim.servers[server].node().log().last_index() + 1) {
        return Refused(FormatText(_("the log of {server} ends before index {index}"),
                                  {{"server", PrintServer(server)}, {"index", first - 1}}));
    }
    sim.Begin();
    std::vector<EventId>& recent_events = sim.recorded->last_seen;
    const EventId cause = because_delivery ? sim.recorded->servers[Number(server) - 1].last_delivery
                          : because > 0 && because <= recent_events.size()
                              ? recent_events[recent_events.size() - because]
                              : 0;
    if (recent_events.size() == kBecauseMax) recent_events.erase(recent_events.begin());
    recent_events.push_back(ShowOnServer(sim, *this, cause));
    ShowOnLinks(sim, *this, recent_events.back());
    if (fails) sim.recorded->failure = text;
    if (violates) {
        const std::size_t before = sim.safety.violations().size();
        sim.safety.Report(*violates, server, text, 0);
        sim.EmitViolations(before, recent_events.back());
    }
    return Status::Ok();
}

std::vector<CommandSpec> TraceCommandSpecs() {
    return {kRecordedCommand, kSeenCommand};
}

}  // namespace raft::sim
