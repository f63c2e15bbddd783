// Parser, help entry, formatting and execution of the commands that replay an imported trace.
#include "raft/sim/script/trace_commands.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <memory>
#include <utility>

#include "raft/sim/cluster/message_delivery.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/cluster/simulation.h"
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

static Command ParseRecorded(TokenReader& reader) {
    BeginTrace begin{.logs = reader.TakeWord("logs")};
    begin.messages = reader.TakeWord("messages");
    begin.unchecked = reader.TakeWord("unchecked");
    begin.incomplete = reader.TakeWord("incomplete");
    if (reader.TakeWord("start")) begin.start = ReadWallClock(reader);
    while (!reader.AtEnd()) begin.names.push_back(reader.TakeText(_("a server's name in quotes")));
    return begin;
}

constexpr CommandSpec kRecordedCommand{
    .word = "recorded",
    .category = CommandCategory::kSetUp,
    .usage =
        "recorded [logs] [messages] [unchecked] [incomplete] [start \"DATE-AND-TIME\"] "
        "[\"NAME\"...]",
    .sentence = _("Marks this script as an imported trace of a real cluster, as written by "
                  "raftarium explain."),
    .example = "recorded \"db1\" \"db2\" \"db3\"",
    .parts = _("Nothing is simulated; only \"seen\" lines take effect. With \"logs\", entries and "
               "commits are known too.\n\"start\" gives the wall-clock time of time 0, like "
               "\"2026-12-23T05:49:51.210\", for the axes of figures.\nWith \"messages\", "
               "all messages are known. With \"unchecked\", the trace brings its own verdict.\n"
               "With \"incomplete\", some of its lines were left out."),
    .parse = &ParseRecorded,
};

std::string BeginTrace::Text() const {
    std::string line = logs ? "recorded logs" : "recorded";
    if (messages) line += " messages";
    if (unchecked) line += " unchecked";
    if (incomplete) line += " incomplete";
    if (start) line += " start " + PrintText(PrintWallClock(*start));
    for (const std::string& name : names) line += " " + PrintText(name);
    return line;
}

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
        sent.whole = Inject{{from, sent.to, 0, EmptyBody(sent.type)}};
        ReadFields(reader, sent.whole->message, true);
    }
    sent.lost = reader.TakeWord("lost");
    if (reader.TakeWord("as")) sent.raw = reader.TakeText(_("a string in double quotes"));
    return sent;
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

static Command ParseSeen(TokenReader& reader) {
    Observation seen{.server = ReadServer(reader)};
    seen.state = reader.TakeOptionalEnum<ObservedServerState>();
    if (reader.TakeWord("term")) seen.term = ReadNumber(reader, kATerm);
    if (reader.TakeWord("vote"))
        seen.vote = reader.TakeWord("none") ? NodeId{} : ReadServer(reader);
    if (reader.TakeWord("log")) {
        seen.first = ReadCount(reader, kAnIndex);
        seen.entries = ReadEntries(reader);
    }
    if (reader.TakeWord("commit")) seen.commit = ReadNumber(reader, kAnIndex);
    if (reader.TakeWord("applied")) seen.applied = ReadNumber(reader, kAnIndex);
    if (reader.TakeWord("reaches")) seen.reaches = ReadSet(reader, /*may_be_empty=*/true);
    while (reader.TakeWord("sends")) seen.sent.push_back(ReadSeenSent(reader, seen.server));
    const bool has_cause = reader.TakeWord("because");
    seen.because_delivery = has_cause && reader.TakeWord("delivery");
    if (has_cause && !seen.because_delivery) {
        seen.because =
            static_cast<std::uint32_t>(ReadNumber(reader, kANumber, Observation::kBecauseMax));
    }
    if (reader.TakeWord("violates")) seen.violates = ReadViolatedProperty(reader);
    seen.fails = reader.TakeWord("fails");
    if (!reader.AtEnd()) seen.text = ReadLocalizedText(reader);
    return seen;
}

constexpr CommandSpec kSeenCommand{
    .word = "seen",
    .category = CommandCategory::kSetUp,
    .usage = "seen S1 [STATE] [term N] [vote S2|none] [log INDEX [ENTRIES]] [commit N] \"TEXT\"",
    .sentence = _("In an imported trace, records what a server logged at this time."),
    .example = "seen S1 leader term 4 \"S1 won (db1.log:412).\"",
    .parts =
        _("STATE: follower, precandidate, candidate, leader, down, up, paused, unknown, cut, "
          "healed.\nTerm 0 means unknown. The text may be preceded by \"sends TYPE S2 TIME\", for "
          "a message with that\nlatency, and by \"because N\", for a cause N such lines earlier. "
          "The message's fields may follow\nTIME, as in inject: {term=2 granted=true}, and then "
          "\"lost\" and "
          "as \"RAW FIELDS\".\nOther parts, in this order: applied N, reaches {S2 S3}, sends, "
          "because N or because delivery,\nviolates \"PROPERTY\", fails. Without a text, the "
          "line is not shown as an event."),
    .parse = &ParseSeen,
};

std::string Observation::Text() const {
    std::string line = "seen " + PrintServer(server);
    if (state) line.append(" ").append(NameOf(*state));
    if (term) line += " term " + std::to_string(*term);
    line += vote == NodeId{} ? " vote none" : PrintOptionalServer("vote", vote);
    if (first > 0) line += " log " + std::to_string(first) + " " + PrintEntries(entries);
    if (commit) line += " commit " + std::to_string(*commit);
    if (applied) line += " applied " + std::to_string(*applied);
    if (reaches) line += " reaches " + PrintSet(*reaches);
    for (const Sent& one : sent) {
        line += " sends" + PrintOptionalServer(NameOf(one.type), one.to) + " " +
                PrintDuration(one.takes);
        if (one.whole) line += " {" + PrintFields(one.whole->message).erase(0, 1) + "}";
        if (one.lost) line += " lost";
        if (!one.raw.empty()) line += " as " + PrintText(one.raw);
    }
    if (because > 0) line += " because " + std::to_string(because);
    if (because_delivery) line += " because delivery";
    if (violates) line += " violates " + PrintText(NameOf(*violates));
    if (fails) line += " fails";
    return text.empty() ? line : line + " " + PrintPhrase(text);
}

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
    const bool led =
        before.role() == Role::kLeader && before.current_term() == after.disk.hard.term;
    if (seen.first > 0 && seen.first <= before.log().last_index() && led) {
        steps.emplace_back(LogChanged{LogReason::kConflict, seen.first, before.log().last_index()});
    }
    if (seen.first > 0)
        steps.emplace_back(LogChanged{LogReason::kGiven, seen.first, after.disk.log.last_index()});
    if (after.role == Role::kLeader && !led && after.disk.hard.term > 0)
        steps.emplace_back(RoleChanged{.to = Role::kLeader});
    const Index sure =
        seen.first > 0 ? std::min(before.commit_index(), seen.first - 1) : before.commit_index();
    if (after.commit > sure)
        steps.emplace_back(CommitAdvanced{CommitReason::kGiven, sure, after.commit});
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
    for (const Observation::Sent& one : seen.sent) {
        Message message{seen.server, one.to, sim.servers[seen.server].node().current_term(),
                        EmptyBody(one.type)};
        if (one.type == MessageType::kRequestVoteReply)
            message.body = RequestVoteReply{.vote_granted = true};
        if (one.whole) message = one.whole->message;
        const Network::Slot slot = sim.network.Send(std::move(message), sim.now, {});
        InFlightMessage& flight = sim.network.at(slot);
        // As in a simulation, a message is lost halfway.
        flight.due_at = sim.now + (one.lost ? 2 : 1) * one.takes;
        flight.lost_at = sim.now + one.takes;
        flight.will_be_lost = one.lost;
        if (!one.raw.empty())
            sim.recorded->raw_fields[flight.id] = std::make_shared<const std::string>(one.raw);
        flight.cause = sim.EmitMessageEvent(MessageFate::kSent, flight, cause);
        ScheduleMessage(sim, slot);
    }
}

// Sets the server's state and checks safety. Returns the event of the observation, or else `cause`.
static EventId ShowOnServer(Simulation& sim, const Observation& seen, EventId cause) {
    Server& one = sim.servers[seen.server];
    const auto state = seen.state;
    const GivenState after = StateAfter(seen, one.node());
    const std::vector<raft::NodeEvent> steps = StepsBetween(seen, one.node(), after);
    const ObservedEvent event{
        seen.text, state, after.disk.hard.term, seen.vote.has_value(), seen.commit || seen.applied,
        !one.up()};
    sim.roles_changed += state && *state <= ObservedServerState::kLeader && one.up() ? 1U : 0U;
    sim.terms_changed += state == ObservedServerState::kLeader && one.up() ? 1U : 0U;
    sim.commits_advanced += !state && seen.commit ? 1U : 0U;
    one.SetObservedState(state, after);
    std::optional<Index>& applied = sim.recorded->servers[Number(seen.server) - 1].applied;
    if (seen.applied || state == ObservedServerState::kDown) applied = seen.applied;
    const bool shown = !seen.text.empty() && !seen.violates && !seen.fails;
    const EventId id = shown ? sim.Emit(seen.server, cause, event) : cause;
    if (!sim.recorded->checked) return id;
    for (const raft::NodeEvent& step : steps) sim.CheckSafety(one, step, id);
    return id;
}

Status Observation::Do(Simulation& sim) const {
    if (!sim.recorded)
        return Refused(
            _("\"seen\" is only for imported traces; add \"recorded\" after \"cluster\""));
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    for (const Sent& one : sent) {
        RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(one.to));
    }
    if (first > sim.servers[server].node().log().last_index() + 1) {
        return Refused(FormatText(_("the log of {server} ends before index {index}"),
                                  {{"server", PrintServer(server)}, {"index", first - 1}}));
    }
    sim.Begin();
    std::vector<EventId>& last = sim.recorded->last_seen;
    const EventId cause = because_delivery ? sim.recorded->servers[Number(server) - 1].last_delivery
                          : because > 0 && because <= last.size() ? last[last.size() - because]
                                                                  : 0;
    if (last.size() == kBecauseMax) last.erase(last.begin());
    last.push_back(ShowOnServer(sim, *this, cause));
    ShowOnLinks(sim, *this, last.back());
    if (fails) sim.recorded->failure = text;
    if (violates) {
        const std::size_t before = sim.safety.violations().size();
        sim.safety.Report(*violates, server, text, 0);
        sim.EmitViolations(before, last.back());
    }
    return Status::Ok();
}

std::vector<CommandSpec> TraceCommandSpecs() {
    return {kRecordedCommand, kSeenCommand};
}

}  // namespace raft::sim
