// Tests imported traces that include logs: their messages have fields, and "why not" uses them.
#include <doctest/doctest.h>

#include <string>

#include "raft/explain/why_not/why_not.h"
#include "raft/sim/script/command_table.h"

namespace raft::explain::recorded_why_not_test {

Cluster RecordingOf(std::initializer_list<std::string> lines) {
    Cluster cluster({.voter_count = 3});
    for (const std::string& line : lines) {
        TokenReader reader(line, {.server_count = 3});
        const Command command = ParseCommand(reader);
        REQUIRE(Print(command) == line);
        REQUIRE(cluster.Do(command).ok());
    }
    return cluster;
}

bool AnswerHas(const Cluster& cluster, const Goal& goal, const char* part) {
    const std::string answer = FormatWhyNotResult(ExplainWhyNot(cluster, goal), Language::kEnglish);
    return answer.find(part) != std::string::npos;
}

TEST_CASE("why not: for an imported trace, uses only its terms, votes and logs") {
    using enum Goal::Kind;
    const Cluster cluster =
        RecordingOf({"recorded logs", "seen S1 leader term 2 vote S1 log 1 [1:x=1] \"a\"",
                     "seen S2 follower term 2 sends RequestVoteReply S3 5ms {term=2} \"b\"",
                     "seen S3 candidate term 3 vote S3 \"c\""});

    CHECK(AnswerHas(cluster, {kVote, NodeId{1}, 0, NodeId{3}},
                    "S1 would deny its vote: its log ends at"));
    CHECK(AnswerHas(cluster, {kVote, NodeId{2}, 0, NodeId{3}}, "No Raft rule prevents it"));
    CHECK(AnswerHas(cluster, {kLeader, NodeId{3}}, "S2 is allowed to vote for it, but has not."));
    CHECK(AnswerHas(cluster, {kCommit, NodeId{1}, 1}, "an entry from its current term, 2"));
    CHECK(AnswerHas(cluster, {kCommit, NodeId{1}, 1}, "S2 does not have it."));
    CHECK(!AnswerHas(cluster, {kCommit, NodeId{1}, 1}, "matchIndex"));
    CHECK(AnswerHas(cluster, {kStable}, "does not contain enough"));
    CHECK(AnswerHas(RecordingOf({"recorded"}), {kLeader}, "does not contain enough"));
}

}  // namespace raft::explain::recorded_why_not_test
