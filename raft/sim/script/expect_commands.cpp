// Parser, help entry, formatting and execution of the expect commands.

#include "raft/sim/script/expect_commands.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "raft/sim/cluster/print.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/verdicts/verdicts.h"

namespace raft::sim {

// ---- expect ----

namespace {

// "x=1", or "x=none" for a key without a value.
struct ExpectedValue {
    std::string key{};
    std::optional<std::string> value{};
};

ExpectedValue ReadKeyAndValue(TokenReader& reader) {
    ExpectedValue read{.key = reader.TakeName(_("a key and its value, like x=1 or x=none"))};
    if (!reader.TakeAdjacent('=')) {
        reader.FailExpected(_("= and a value, or =none for no value"));
    }
    const bool quoted = reader.NextIs('"');
    std::string value = reader.TakeName(_("a value, or none"));
    if (quoted || value != "none") read.value = std::move(value);
    return read;
}

// "x=1", "x=none".
std::string KeyAndValue(const std::string& key, const std::optional<std::string>& value) {
    return PrintName(key) + "=" + PrintStoredValue(value);
}

ExpectState ReadExpectState(TokenReader& reader) {
    const NodeId server = ReadServer(reader);
    auto [key, value] = ReadKeyAndValue(reader);
    return {server, std::move(key), std::move(value)};
}

ExpectRead ReadExpectRead(TokenReader& reader) {
    const ClientId client = ReadClient(reader);
    auto [key, value] = ReadKeyAndValue(reader);
    return {client, std::move(key), std::move(value)};
}

ExpectVoteRejected ReadExpectVoteRejected(TokenReader& reader) {
    ExpectVoteRejected expect;
    expect.voter = ReadServer(reader);
    expect.candidate = ReadAnyServer(reader);
    if (!reader.TakeWord("because")) {
        reader.FailExpected(_("because term, vote, log, lease, leads or restart"));
    }
    static_assert(VoteVerdict{} == VoteVerdict::kGranted);
    const std::vector<const char*> verdicts = AllEnumNames<VoteVerdict>();
    expect.because = static_cast<VoteVerdict>(1 + reader.TakeOneOf(std::span(verdicts).subspan(1)));
    return expect;
}

Command ParseExpect(TokenReader& reader) {
    if (reader.TakeWord("state")) return ReadExpectState(reader);
    if (reader.TakeWord("members")) {
        const NodeId server = ReadServer(reader);
        return ExpectMembers{server, ReadConfiguration(reader, true)};
    }
    if (reader.TakeWord("refused")) return ReadExpectVoteRejected(reader);
    if (reader.TakeWord("read")) return ReadExpectRead(reader);
    if (reader.AtEnd()) {
        reader.FailExpected(_("log, state, members, refused, read or a condition like S1 leader"));
    }
    return ExpectCondition{ReadCondition(reader)};
}

Status NotExpected(LocalizedText found) {
    return {Status::Code::kExpect, std::move(found)};
}

}  // namespace

constexpr CommandSpec kExpectCommand{
    .word = "expect",
    .category = CommandCategory::kChecks,
    .usage = "expect CONDITION | expect log|state|members|refused|read ...",
    .sentence = _("Asserts a condition, and reports the actual state if it does not hold."),
    .example = "expect log S1 [1 2 4]",
    .parts =
        _("expect CONDITION\nexpect log S1 [1 2 4] compares terms; [1:x=1 2:noop] also compares "
          "the commands\n    (see \"help given\" for the syntax of entries)\nexpect state S1 x=1, "
          "or x=none for a key without a value\nexpect members S1 {S1 S2 S3}\nexpect refused VOTER "
          "CANDIDATE because term|vote|log|lease|leads|restart\n    (lease: the voter had heard "
          "from a leader; leads: it was the leader; restart: it had just\n    restarted and may "
          "have granted a lease before; lease also matches the last two)\nexpect read C1 x=1 "
          "checks the client's last read; x=none stands for a key without a value"),
    .parse = &ParseExpect,
};

std::string ExpectCondition::Text() const {
    return "expect " + PrintCondition(condition);
}

Status ExpectCondition::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(CheckServersExist(sim, condition));
    for (const Fact& fact : condition.facts) {
        if (FactHolds(sim, fact)) continue;
        if (fact.kind == Fact::Kind::kLog && !fact.negated)
            return NotExpected(DescribeActual(sim, fact));
        return NotExpected(FormatText(_("expected \"{condition}\", but {found}"),
                                      {VerbatimArg("condition", PrintCondition({{fact}})),
                                       {"found", DescribeActual(sim, fact)}}));
    }
    return Status::Ok();
}

std::string ExpectState::Text() const {
    return "expect state " + PrintServer(server) + " " + KeyAndValue(key, value);
}

Status ExpectState::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    const auto& values = sim.servers[server].machine().values();
    const auto found = values.find(key);
    const bool absent = found == values.end();
    const auto held = absent ? std::nullopt : std::optional(found->second);
    if (held == value) return Status::Ok();
    return NotExpected(FormatText(_("in the state machine of {server}, {key} is {value}"),
                                  {{"server", PrintServer(server)},
                                   VerbatimArg("key", PrintName(key)),
                                   VerbatimArg("value", PrintStoredValue(held))}));
}

std::string ExpectMembers::Text() const {
    return "expect members " + PrintServer(server) + " " + PrintConfiguration(configuration);
}

Status ExpectMembers::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    const Configuration& found = sim.servers[server].node().configuration();
    if (found == configuration) return Status::Ok();
    return NotExpected(FormatText(
        _("the configuration of {server} is {members}"),
        {{"server", PrintServer(server)}, VerbatimArg("members", PrintConfiguration(found))}));
}

std::string ExpectVoteRejected::Text() const {
    return "expect refused " + PrintLink(voter, candidate, false) + " because " + NameOf(because);
}

Status ExpectVoteRejected::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(voter));
    const FormatArg who = {"voter", PrintServer(voter)};
    const FormatArg whom = {"candidate", PrintServer(candidate)};
    const auto refused = sim.sightings.VoteRejection(voter, candidate);
    if (!refused.has_value()) {
        return NotExpected(FormatText(
            _("{voter} has never rejected a vote request from {candidate}"), {who, whom}));
    }
    const bool for_leader =
        because == VoteVerdict::kLeaderHeard &&
        (*refused == VoteVerdict::kLeads || *refused == VoteVerdict::kRestarted);
    if (*refused == because || for_leader) return Status::Ok();
    return NotExpected(FormatText(SpecOf(*refused).extras.error, {who, whom}));
}

std::string ExpectRead::Text() const {
    return "expect read " + PrintClient(client) + " " + KeyAndValue(key, value);
}

Status ExpectRead::Do(Simulation& sim) const {
    const auto unexpected = [&](const MsgId& words, const std::string& held) {
        return Status{Status::Code::kExpect, FormatText(words, {{"client", PrintClient(client)},
                                                                VerbatimArg("key", PrintName(key)),
                                                                VerbatimArg("value", held)})};
    };
    const auto reader = std::find_if(sim.clients.all().begin(), sim.clients.all().end(),
                                     [&](const Client& c) { return c.id == client; });
    if (reader == sim.clients.all().end() || !reader->reads.contains(key)) {
        return unexpected(_("{client} has not completed a read of {key}"), "");
    }
    const std::optional<std::string>& found = reader->reads.at(key);
    if (found == value) return Status::Ok();
    return unexpected(_("{client}'s last read of {key} returned {value}"), PrintStoredValue(found));
}

// ---- Command table entries ----

std::vector<CommandSpec> ExpectCommandSpecs() {
    return {kExpectCommand};
}

}  // namespace raft::sim
