// Arguments, help and execution of the expect commands.

#include "raft/sim/commands/expect_commands.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "raft/sim/cluster/simulation.h"
#include "raft/sim/script/argument_types.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/types/print.h"

namespace raft::sim {

// ---- expect ----

namespace {

// The fields `key` and `value`: "x=1", or "x=none" for a key without a value.
template <class Struct>
constexpr ArgumentType<Struct> kKeyAndValueArg{
    "KEY=VALUE",
    [](TokenReader& reader, Struct& expect) {
        expect.key = reader.TakeName(_("a key and its value, like x=1 or x=none"));
        if (!reader.TakeAdjacent('=')) {
            reader.FailExpected(_("= and a value, or =none for no value"));
        }
        const bool quoted = reader.NextIs('"');
        std::string value = reader.TakeName(_("a value, or none"));
        if (quoted || value != "none") expect.value = std::move(value);
    },
    [](const Struct& expect) {
        return QuoteIfNeeded(expect.key) + "=" + PrintStoredValue(expect.value);
    }};

constexpr ArgumentType<Configuration> kConfigurationArg{
    "{SERVER ...}",
    [](TokenReader& reader, Configuration& configuration) {
        configuration = ReadConfiguration(reader, /*may_be_empty=*/true);
    },
    [](const Configuration& configuration) { return PrintConfiguration(configuration); }};

// The sender of an injected vote request need not exist.
constexpr ArgumentType<NodeId> kCandidateArg{
    "CANDIDATE", [](TokenReader& reader, NodeId& candidate) { candidate = ReadAnyServer(reader); },
    [](const NodeId& candidate) { return PrintServer(candidate); }};

// A verdict's keyword in `expect refused`, and the error shown if another verdict was expected.
struct VoteRejection {
    VoteVerdict value{};
    const char* word = "";
    MsgId error{};
};
// clang-format off
constexpr VoteRejection kVoteRejections[] = {
    {VoteVerdict::kGranted},
    {VoteVerdict::kStaleTerm, "term",
     _("{voter} rejected {candidate} because the candidate's term was stale")},
    {VoteVerdict::kAlreadyVoted, "vote",
     _("{voter} rejected {candidate} because it had already voted")},
    {VoteVerdict::kLogBehind, "log", _("{voter} rejected {candidate} after comparing their logs")},
    {VoteVerdict::kLeaderHeard, "lease",
     _("{voter} rejected {candidate} because it had recently heard from a leader")},
    {VoteVerdict::kLeads, "leads", _("{voter} rejected {candidate} because it was the leader")},
    {VoteVerdict::kRestarted, "restart",
     _("{voter} rejected {candidate} because it had just restarted")},
};
// clang-format on

const VoteRejection& RejectionOf(VoteVerdict verdict) {
    return CompleteTable<kVoteRejections>()[static_cast<std::size_t>(verdict)];
}

constexpr ArgumentType<VoteVerdict> kRejectionArg{
    "REASON",
    [](TokenReader& reader, VoteVerdict& verdict) {
        const auto rejections = std::span(kVoteRejections).subspan(1);
        std::vector<const char*> words;
        for (const VoteRejection& rejection : rejections) words.push_back(rejection.word);
        verdict = rejections[reader.TakeOneOf(words)].value;
    },
    [](const VoteVerdict& verdict) { return std::string(RejectionOf(verdict).word); }};

constexpr ArgumentType<Condition> kExpectedConditionArg{
    "CONDITION",
    [](TokenReader& reader, Condition& condition) {
        // After a lone "expect", the error also names the other forms.
        if (reader.AtEnd())
            reader.FailExpected(
                _("log, state, members, refused, read or a condition like S1 leader"));
        condition = ReadCondition(reader);
    },
    PrintCondition};

Arguments ExpectConditionArguments(ExpectCondition& expect) {
    return {Required(expect.condition, kExpectedConditionArg)};
}

Arguments ExpectStateArguments(ExpectState& expect) {
    return {Keyword("state"), Required(expect.server, kServerArg),
            Required(expect, kKeyAndValueArg<ExpectState>)};
}

Arguments ExpectMembersArguments(ExpectMembers& expect) {
    return {Keyword("members"), Required(expect.server, kServerArg),
            Required(expect.configuration, kConfigurationArg)};
}

Arguments ExpectRefusedArguments(ExpectVoteRejected& expect) {
    return {Keyword("refused"), Required(expect.voter, kServerArg).Named("VOTER"),
            Required(expect.candidate, kCandidateArg),
            Required("because", expect.reason, kRejectionArg)
                .Expecting(_("because term, vote, log, lease, leads or restart"))};
}

Arguments ExpectReadArguments(ExpectRead& expect) {
    return {Keyword("read"), Required(expect.client, kClientArg),
            Required(expect, kKeyAndValueArg<ExpectRead>)};
}

Status NotExpected(LocalizedText message) {
    return {Status::Code::kExpect, std::move(message)};
}

}  // namespace

constexpr CommandSpec kExpectCommand{
    .keyword = "expect",
    .category = CommandCategory::kChecks,
    .description = _("Asserts a condition, and reports the actual state if it does not hold."),
    .example = "expect log S1 [1 2 4]",
    .details =
        _("expect CONDITION\nexpect log S1 [1 2 4] compares terms; [1:x=1 2:noop] also compares "
          "the commands\n    (see \"help given\" for the syntax of entries)\nexpect state S1 x=1, "
          "or x=none for a key without a value\nexpect members S1 {S1 S2 S3}\nexpect refused VOTER "
          "CANDIDATE because term|vote|log|lease|leads|restart\n    (lease: the voter had heard "
          "from a leader; leads: it was the leader; restart: it had just\n    restarted and may "
          "have granted a lease before; lease also matches the last two)\nexpect read C1 x=1 "
          "checks the client's last read; x=none stands for a key without a value"),
    .forms = {Form<ExpectConditionArguments>(), Form<ExpectStateArguments>(),
              Form<ExpectMembersArguments>(), Form<ExpectRefusedArguments>(),
              Form<ExpectReadArguments>()},
};

Status ExpectCondition::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(CheckServersExist(sim, condition));
    for (const Predicate& predicate : condition.predicates) {
        if (PredicateHolds(sim, predicate)) continue;
        if (predicate.kind == Predicate::Kind::kLog && !predicate.negated)
            return NotExpected(DescribeActual(sim, predicate));
        return NotExpected(FormatText(_("expected \"{condition}\", but {found}"),
                                      {VerbatimArg("condition", PrintCondition({{predicate}})),
                                       {"found", DescribeActual(sim, predicate)}}));
    }
    return Status::Ok();
}

Status ExpectState::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    const auto& values = sim.servers[server].state_machine().values();
    const auto found = values.find(key);
    const bool absent = found == values.end();
    const auto actual = absent ? std::nullopt : std::optional(found->second);
    if (actual == value) return Status::Ok();
    return NotExpected(FormatText(_("in the state machine of {server}, {key} is {value}"),
                                  {{"server", PrintServer(server)},
                                   VerbatimArg("key", QuoteKeyOrValue(key)),
                                   VerbatimArg("value", PrintStoredValue(actual))}));
}

Status ExpectMembers::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    const Configuration& found = sim.servers[server].node().configuration();
    if (found == configuration) return Status::Ok();
    return NotExpected(FormatText(
        _("the configuration of {server} is {members}"),
        {{"server", PrintServer(server)}, VerbatimArg("members", PrintConfiguration(found))}));
}

Status ExpectVoteRejected::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(voter));
    const FormatArg voter_arg = {"voter", PrintServer(voter)};
    const FormatArg candidate_arg = {"candidate", PrintServer(candidate)};
    const auto actual_reason = sim.message_sightings.VoteRejection(voter, candidate);
    if (!actual_reason.has_value()) {
        return NotExpected(
            FormatText(_("{voter} has never rejected a vote request from {candidate}"),
                       {voter_arg, candidate_arg}));
    }
    const bool matches_stickiness =
        reason == VoteVerdict::kLeaderHeard &&
        (*actual_reason == VoteVerdict::kLeads || *actual_reason == VoteVerdict::kRestarted);
    if (*actual_reason == reason || matches_stickiness) return Status::Ok();
    return NotExpected(FormatText(RejectionOf(*actual_reason).error, {voter_arg, candidate_arg}));
}

Status ExpectRead::Do(Simulation& sim) const {
    const auto unexpected = [&](const MsgId& message, const std::string& actual) {
        return Status{Status::Code::kExpect,
                      FormatText(message, {{"client", PrintClient(client)},
                                           VerbatimArg("key", QuoteIfNeeded(key)),
                                           VerbatimArg("value", actual)})};
    };
    const auto reader = std::find_if(sim.clients.all().begin(), sim.clients.all().end(),
                                     [&](const Client& other) { return other.id == client; });
    if (reader == sim.clients.all().end() || !reader->last_read_values.contains(key)) {
        return unexpected(_("{client} has not completed a read of {key}"), "");
    }
    const std::optional<std::string>& found = reader->last_read_values.at(key);
    if (found == value) return Status::Ok();
    return unexpected(_("{client}'s last read of {key} returned {value}"), PrintStoredValue(found));
}

// ---- Command table entries ----

std::vector<CommandSpec> ExpectCommandSpecs() {
    return {kExpectCommand};
}

}  // namespace raft::sim
