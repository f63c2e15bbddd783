// Tests conditions, "run until" and expectations.
//
// "run until" stops at the first event that satisfies the condition. A failed expectation reports
// the actual state and leaves the cluster unchanged.
#include <doctest/doctest.h>

#include "raft/sim/commands/expect_commands.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::conditions_test {

namespace {

Cluster WithLeader() {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"timeout S1", "deliver all", "heartbeat S1", "deliver all"});
    return cluster;
}

}  // namespace

TEST_CASE("conditions: each kind evaluates correctly") {
    Cluster cluster = WithLeader();
    Do(cluster, {"expect leader",
                 "expect leader S1",
                 "expect not leader S2",
                 "expect S1 leader",
                 "expect S2 follower",
                 "expect not S2 candidate",
                 "expect term 1",
                 "expect not term 2",
                 "expect S3 term 1",
                 "expect not S3 term 0",
                 "expect S3 commit 1",
                 "expect commit 1",
                 "expect S2 applied 1",
                 "expect idle",
                 "expect sent RequestVote",
                 "expect sent RequestVote S1 S2",
                 "expect not sent RequestVote S2",
                 "expect delivered RequestVoteReply S3 S1",
                 "expect not violation",
                 "expect leader S1 and S2 follower and not S3 crashed"});
    Do(cluster, {"crash S3", "expect S3 crashed", "expect not S3 follower", "expect commit 1",
                 "crash S1", "expect no leader"});
}

TEST_CASE("expect: a failure reports the actual state") {
    Cluster cluster = WithLeader();
    const EventId last = cluster.last_event();
    CHECK(ErrorFrom(cluster, "expect leader S2") ==
          "expected \"leader S2\", but S1 is the leader of term 1");
    CHECK(ErrorFrom(cluster, "expect S2 candidate") ==
          "expected \"S2 candidate\", but S2 is a follower");
    CHECK(ErrorFrom(cluster, "expect S2 term 3") == "expected \"S2 term 3\", but S2 is in term 1");
    CHECK(ErrorFrom(cluster, "expect log S2 [1 2]") == "S2's log is [1]");
    CHECK(ErrorFrom(cluster, "expect log S2 [1:x=1]") == "S2's log is [1:noop]");
    CHECK(ErrorFrom(cluster, "expect state S1 x=1") == "in the state machine of S1, x is none");
    CHECK(ErrorFrom(cluster, "expect members S1 {S1 S2}") ==
          "the configuration of S1 is {S1 S2 S3}");
    CHECK(ErrorFrom(cluster, "expect refused S1 S2 because log") ==
          "S1 has never rejected a vote request from S2");
    CHECK(cluster.Do(ExpectCondition{{{Predicate{}}}}).ok());
    CHECK(Try(cluster, "expect term 9").code() == Status::Code::kExpect);
    CHECK(cluster.last_event() == last);
}

TEST_CASE("expect refused: checks why the last vote was rejected") {
    Cluster cluster = ManualCluster(3);
    Do(cluster,
       {"given S1 term 3 log [1:x=1 3:x=2]", "given S2 term 3 log [1:x=1]",
        "given S3 term 3 log [1:x=1]", "timeout S2", "deliver RequestVote S2 -> S1",
        "expect refused S1 S2 because log", "timeout S3", "deliver RequestVote S3 -> S2",
        "expect refused S2 S3 because vote", "timeout S3", "inject RequestVote S2 -> S3 term=1",
        "deliver RequestVote S2 -> S3 last", "expect refused S3 S2 because term"});
    CHECK(ErrorFrom(cluster, "expect refused S1 S2 because term") ==
          "S1 rejected S2 after comparing their logs");
}

TEST_CASE("expect log: compares the contents of entries if they are given") {
    Cluster cluster = WithLeader();
    Do(cluster, {"put x 1 no-session", "increment n 5 no-session", "delete x no-session",
                 "expect log S1 [1 1 1 1]", "expect log S1 [1:noop 1:x=1 1:n+=5 1:-x]"});
    CHECK(ErrorFrom(cluster, "expect log S1 [1 1:x=2 1 1]") ==
          "S1's log is [1:noop 1:x=1 1:n+=5 1:-x]");
}

TEST_CASE("run until: stops at the first event after which the condition holds") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Cluster slow = cluster;
    Do(cluster, {"run until leader"});
    while (!slow.leader().has_value()) slow.StepEvent();
    CHECK(Trace(cluster) == Trace(slow));
    Do(cluster, {"run until leader"});  // Holds already: nothing happens.
    CHECK(Trace(cluster) == Trace(slow));
}

TEST_CASE("run until sent: counts only messages that are sent from now on") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"run until leader", "run 200ms"});
    const Micros before = cluster.now();
    Do(cluster, {"run until sent AppendEntries"});
    CHECK(cluster.now() > before);
    CHECK(cluster.now() <= before + 50 * kMillisecond);
    CHECK(ErrorFrom(cluster, "run until sent RequestVote within 1s").find("did not become true") !=
          std::string::npos);
    // It also works with recording off.
    cluster.SetRecording(false);
    cluster.ClearEvents();
    Do(cluster, {"run until delivered AppendEntriesReply within 1s"});
    CHECK(cluster.events().empty());
}

TEST_CASE("run until: a failure leaves the cluster unchanged") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"run 200ms", "isolate S1", "isolate S2"});
    const std::string before = Trace(cluster);
    CHECK(ErrorFrom(cluster, "run until commit 9 within 2s")
              .find("within 2s: the commitIndex values are S1") != std::string::npos);
    CHECK(Trace(cluster) == before);
    Cluster led({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(led, {"run until leader", "run 200ms"});
    const std::string trace_before = Trace(led);
    CHECK(ErrorFrom(led, "step term").find("did not happen") != std::string::npos);
    CHECK(Trace(led) == trace_before);
    Cluster still = ManualCluster(3);
    CHECK(ErrorFrom(still, "run until leader") ==
          "\"leader\" did not become true, and no more events are scheduled: there is no leader");
}

TEST_CASE("violation: is recorded with its cause, and can be expected") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"timeout S1", "deliver all"});
    cluster.ClearEvents();
    // Only an injected vote can elect a leader that lacks a committed entry.
    Do(cluster,
       {"put x 1 no-session", "deliver S1 -> S2 all", "deliver S2 -> S1 all", "expect S1 commit 2",
        "timeout S3", "inject RequestVoteReply S2 -> S3 term=2 granted=true",
        "deliver RequestVoteReply S2 -> S3", "expect leader S3",
        "expect violation \"Leader Completeness\""});
    REQUIRE(All<ViolationEvent>(cluster).size() == 1);
    CHECK(cluster.events().back().cause != 0);
    CHECK(cluster.violations().size() == 1);
    CHECK(ErrorFrom(cluster, "expect violation \"Log Matching\"").find("Leader Completeness") !=
          std::string::npos);
}

}  // namespace raft::sim::conditions_test
