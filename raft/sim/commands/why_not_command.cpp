// Parses and formats the `why not` command.

#include "raft/sim/commands/why_not_command.h"

#include <array>

#include "raft/base/check.h"
#include "raft/sim/script/argument_types.h"

namespace raft::sim {

static Goal ReadGoalOfServer(TokenReader& reader) {
    using enum Goal::Kind;
    const NodeId server = ReadServer(reader);
    if (reader.TakeWord("commit")) return {kCommit, server, ReadNumber(reader, kAnIndex)};
    if (reader.TakeWord("applied")) return {kApplied, server, ReadNumber(reader, kAnIndex)};
    if (reader.TakeWord("vote")) return {kVote, server, 0, ReadServer(reader)};
    if (reader.TakeWord("member")) return {kMember, server};
    if (!reader.TakeWord("leader"))
        reader.FailExpected(_("commit, applied, vote, member or leader"));
    return {kLeader, server};
}

Goal ReadGoal(TokenReader& reader) {
    Goal goal;
    constexpr std::array kServerGoalWords{"commit", "applied", "vote", "member"};
    if (!NextIsLeaderBefore(reader, kServerGoalWords) && reader.TakeWord("leader")) {
        if (NextIsServer(reader)) goal.server = ReadServer(reader);
    } else if (reader.TakeWord("stable")) {
        goal.kind = Goal::Kind::kStable;
    } else if (reader.TakeWord("answered")) {
        goal.kind = Goal::Kind::kAnswered;
        goal.client = reader.AtEnd() ? ClientId{1} : ReadClient(reader);
    } else if (NextIsServer(reader)) {
        goal = ReadGoalOfServer(reader);
    } else {
        reader.FailExpected(_("leader, stable, answered, or a server as in S1 commit 3"));
    }
    reader.TakeEnd();
    return goal;
}

static std::string PrintGoal(const Goal& goal) {
    const std::string server = PrintServer(goal.server);
    switch (goal.kind) {
        case Goal::Kind::kLeader:
            return goal.server == NodeId{} ? "leader" : server + " leader";
        case Goal::Kind::kStable:
            return "stable";
        case Goal::Kind::kCommit:
            return server + " commit " + std::to_string(goal.index);
        case Goal::Kind::kApplied:
            return server + " applied " + std::to_string(goal.index);
        case Goal::Kind::kVote:
            return server + " vote " + PrintServer(goal.candidate);
        case Goal::Kind::kAnswered:
            return "answered " + PrintClient(goal.client);
        case Goal::Kind::kMember:
            return server + " member";
    }
    RAFT_CHECK(false);
}

constexpr ArgumentType<Goal> kGoalArg{
    "GOAL", [](TokenReader& reader, Goal& goal) { goal = ReadGoal(reader); },
    [](const Goal& goal) { return PrintGoal(goal); }};

Arguments WhyNotArguments(AskWhyNot& question) {
    return {Required("not", question.goal, kGoalArg)};
}

}  // namespace raft::sim
