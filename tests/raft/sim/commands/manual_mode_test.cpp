// Tests manual mode: ticks, deliveries, writes, applies and injected messages happen in exactly the
// order commanded ("By hand" in the language reference).
#include <doctest/doctest.h>

#include "raft/sim/commands/manual_commands.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::manual_mode_test {

TEST_CASE("ticks: a fixed timer of 12 ms fires on the 12th tick after its last restart") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"timer S1 12ms", "tick S1 11", "expect S1 follower", "tick S1",
                 "expect S1 candidate", "expect S1 term 1"});
    CHECK(cluster.now() == 0);
    // Starting an election resets the timer, with the same timeout.
    Do(cluster, {"tick S1 11", "expect S1 term 1", "tick S1", "expect S1 term 2"});
    Do(cluster, {"timer S1 random"});
    CHECK(cluster.server(kS1).node().election_timeout() >= 150 * kMillisecond);
}

TEST_CASE("held timers: they stand still, and then run for the time that was left") {
    Cluster cluster({.voter_count = 3});
    DoAll(cluster, "timer S1 100ms; run 40ms; hold election timers; run 1000s; expect term 0");
    CHECK(cluster.server(kS1).TimeUntilTimer(cluster.now()) == 60 * kMillisecond);
    CHECK(cluster.stalls().empty());
    DoAll(cluster, "release timers S1; run 59ms; expect term 0; run 1ms; expect S1 candidate");
    CHECK(cluster.server(kS2).timer_held());
}

TEST_CASE("held timers: the two kinds are independent, and outlast restarts and role changes") {
    Cluster cluster({.voter_count = 3});
    DoAll(cluster, "hold timers; timeout S1; run 1s; add S4; run 1s; crash S2; restart S2");
    cluster.ClearEvents();
    DoAll(cluster, "run 10s");
    CHECK(Count(cluster, MessageFate::kSent) == 0);
    CHECK(cluster.server(kS4).timer_held());
    CHECK(cluster.stalls().empty());  // S2 cannot learn the commitIndex without a heartbeat.
    DoAll(cluster, "release leader timers; run 1s");
    CHECK(Count(cluster, MessageFate::kSent) > 50);
    DoAll(cluster, "crash S1; run 10s; expect no leader; release election timers; run 2s");
    CHECK(cluster.leader().has_value());
}

TEST_CASE("held timers: clocks run on, so leader stickiness ends and leases expire") {
    Cluster cluster({.voter_count = 3});
    DoAll(cluster,
          "set checkquorum on; hold election timers; timeout S1; run 500ms; hold leader timers; "
          "isolate S1; timeout S2; run 50ms; expect leader S1; run 150ms");
    CHECK_FALSE(cluster.server(kS1).NodeAt(cluster.now()).LeaseLeft().has_value());
    DoAll(cluster, "timeout S2; run 50ms; expect leader S2");
}

TEST_CASE("held timers: a paused server with queued inputs can be held and released") {
    Cluster cluster({.voter_count = 3});
    DoAll(cluster,
          "timeout S1; run 100ms; pause S2; run 1s; hold timers; run 1s; release timers; "
          "hold timers; resume S2; run 1s; expect S2 term 1; expect leader S1");
}

TEST_CASE("ticks: fixing a timeout does not reset the timer") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"tick S1 10", "timer S1 12ms", "tick S1", "expect S1 follower", "tick S1",
                 "expect S1 candidate"});
}

TEST_CASE("ticks: a timeout that has already elapsed fires at the next tick, not at a message") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"tick S1 20", "timer S1 12ms", "timeout S2", "inject RequestVoteReply S3 -> S1",
                 "deliver #3", "expect S1 follower", "tick S1", "expect S1 candidate"});
}

TEST_CASE("ticks: the option sets their length; a leader counts them for its heartbeats") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"set tick 10ms", "timeout S1", "deliver all"});
    cluster.ClearEvents();
    Do(cluster, {"tick S1 4"});
    CHECK(Count(cluster, MessageFate::kSent) == 0);
    Do(cluster, {"tick S1"});
    CHECK(Count(cluster, MessageFate::kSent) == 2);
    CHECK(cluster.Do(TickServer{kS1, 1'000'000}).error().english().find("at most") !=
          std::string::npos);
    Cluster by_itself({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    CHECK(ErrorFrom(by_itself, "tick S1").find("set clock manual") != std::string::npos);
}

TEST_CASE("clock manual: time moves for messages, not for timers") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"set clock manual", "run 10s", "expect not leader", "timeout S1", "run 50ms",
                 "expect leader S1"});
    // With automatic clocks again, the timers resume.
    Do(cluster, {"set clock auto", "crash S1", "run until leader within 1s"});
}

TEST_CASE("clock manual: writes and client requests take no time") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"timeout S1"});
    CHECK(cluster.server(kS1).disk().durable().hard_state == HardState{1, kS1});
    Do(cluster, {"deliver all", "put x 1 to S2 no-session"});
    CHECK(cluster.requests().back().status == RequestStatus::kRefused);
    Do(cluster, {"put x 1 to S1 no-session", "deliver all"});
    CHECK(cluster.requests().back().status == RequestStatus::kDone);
    CHECK(cluster.now() == 0);
}

TEST_CASE("persist manual: completes only the writes that are pending now") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"set persist manual", "timeout S1"});
    CHECK(cluster.network().empty());
    CHECK(cluster.server(kS1).disk().durable().hard_state.term == 0);
    Do(cluster, {"persist S1"});
    CHECK(cluster.network().size() == 2);
    CHECK(cluster.server(kS1).disk().durable().hard_state.term == 1);

    Do(cluster, {"deliver all", "persist S2", "deliver all", "expect leader S1"});
    // The no-op that the new leader appended is a new pending write.
    CHECK(cluster.server(kS1).disk().has_pending_writes());
    CHECK(cluster.server(kS1).disk().durable().log.last_index() == 0);
    Do(cluster, {"persist S1"});
    CHECK(cluster.server(kS1).disk().durable().log.last_index() == 1);
    CHECK(ErrorFrom(cluster, "persist S1") == "S1 has no pending disk write");
    Do(cluster,
       {"set persist auto", "deliver all", "heartbeat S1", "deliver all", "expect commit 1"});
}

TEST_CASE("persist manual: a crash loses pending writes and the messages that waited for them") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"timeout S2", "set persist manual", "deliver RequestVote S2 -> S1", "crash S1",
                 "set persist auto", "restart S1", "expect S1 term 0"});
    CHECK(cluster.network().size() == 1);  // The request to S3.
}

TEST_CASE("apply manual: applies the given number of entries") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"timeout S1", "deliver all", "heartbeat S1", "deliver all", "set apply manual",
                 "put x 1 no-session", "put y 2 no-session", "deliver all", "expect S1 commit 3",
                 "expect S1 applied 1"});
    CHECK(cluster.requests().back().status == RequestStatus::kWaiting);
    Do(cluster,
       {"apply S1", "expect S1 applied 2", "expect not S1 applied 3", "expect state S1 y=none",
        "apply S1 5", "expect S1 applied 3", "expect state S1 y=2"});
    CHECK(cluster.requests().back().status == RequestStatus::kDone);
    CHECK(ErrorFrom(cluster, "apply S1") == "S1 has nothing to apply");
    Do(cluster, {"heartbeat S1", "deliver all", "expect S2 commit 3", "expect S2 applied 1",
                 "set apply auto", "expect S2 applied 3"});
}

TEST_CASE("inject: a message from any sender stays in flight until it is delivered") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"inject AppendEntries S9 -> S2 term=2 entries=[1:x=1 2:y=2]", "run 10ms"});
    CHECK(cluster.network().size() == 1);
    CHECK(Count(cluster, MessageFate::kInjected) == 1);
    Do(cluster, {"deliver AppendEntries S9 -> S2", "expect log S2 [1:x=1 2:y=2]",
                 "expect S2 term 2", "run 20ms"});
    // The answer goes to a server that does not exist.
    CHECK(cluster.network().empty());
    CHECK(Count(cluster, MessageFate::kLost) == 1);
}

TEST_CASE("inject: a higher term turns a leader into a follower before anything else") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"timeout S1", "deliver all", "expect leader S1",
                 "inject RequestVote S9 -> S1 term=7", "deliver #9", "expect S1 follower",
                 "expect S1 term 7", "expect refused S1 S9 because log"});
}

TEST_CASE("timeout and heartbeat: are rejected if the server has no such timer") {
    Cluster cluster({.voter_count = 3, .learner_count = 1, .spare_count = 0});
    Do(cluster, {"timeout S2", "run 100ms", "expect leader S2"});
    CHECK(ErrorFrom(cluster, "timeout S2") == "S2 is the leader and has no election timer");
    CHECK(ErrorFrom(cluster, "timeout S4") == "S4 is not a voter and has no election timer");
    CHECK(ErrorFrom(cluster, "heartbeat S1") == "S1 is not the leader and cannot send heartbeats");
    cluster.ClearEvents();
    Do(cluster, {"heartbeat S2"});
    CHECK(Count(cluster, MessageFate::kSent) == 3);
}

}  // namespace raft::sim::manual_mode_test
