// Tests a simulated server: its clock is exact, a pause loses only time, and a crash at any stage
// loses exactly the unfinished work.
#include "raft/sim/cluster/server.h"

#include <doctest/doctest.h>

#include "raft/sim/commands/fault_commands.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::server_test {

namespace {

// Delivers S2's vote request to S1 in a manual cluster of three, after the command `crash`.
Cluster BeforeVote(const char* crash) {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"timeout S2", crash});
    cluster.ClearEvents();
    Do(cluster, {"deliver RequestVote S2 -> S1"});
    return cluster;
}

}  // namespace

TEST_CASE("clock: runs at its own rate, and When inverts At") {
    LocalClock clock;
    CHECK(clock.At(1000) == 1000);
    clock.SetRate(1000, 1'500'000);
    CHECK(clock.At(1001) == 1001);
    CHECK(clock.At(1002) == 1003);
    CHECK(clock.VirtualTimeOf(1003) == 1002);
    CHECK(clock.VirtualTimeOf(4000) == 3000);
    CHECK(clock.At(*clock.VirtualTimeOf(1004)) >= 1004);

    clock.SetRate(2001, 333'333);
    const Micros shown = clock.At(2001);
    for (Micros local = shown; local < shown + 50; ++local) {
        const Micros when = *clock.VirtualTimeOf(local);
        CHECK(clock.At(when) >= local);
        if (when > 2001) CHECK(clock.At(when - 1) < local);
    }
    clock.SetRate(3000, 0);
    CHECK_FALSE(clock.VirtualTimeOf(clock.At(3000) + 1).has_value());
}

TEST_CASE("clock: repeated settling loses no fraction of a microsecond") {
    LocalClock clock;
    clock.SetRate(0, 1'000'001);
    for (Micros now = 1; now <= 1'000'000; now += 7) clock.Settle(now);
    CHECK(clock.At(1'000'000) == 1'000'001);
}

TEST_CASE("clock: in manual mode, moves only with Advance") {
    LocalClock clock;
    clock.SetManual(500, true);
    CHECK(clock.At(9000) == 500);
    CHECK_FALSE(clock.VirtualTimeOf(501).has_value());
    clock.Advance(100);
    CHECK(clock.At(9000) == 600);
    clock.SetManual(10'000, false);
    CHECK(clock.At(10'001) == 601);
}

TEST_CASE("clock rate: a server whose clock runs twice as fast times out first") {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        Cluster cluster =
            PlainOrExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0}, seed);
        Do(cluster, {"set election-timeout 200ms..300ms", "clock S3 2"});
        const Micros timeout = cluster.server(kS3).node().election_timeout();
        Do(cluster, {"run until S3 candidate"});
        CHECK(cluster.now() == (timeout + 1) / 2);
    }
}

TEST_CASE("pause: a follower works off its queue when it resumes, after starting one election") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"timeout S1", "run until leader S1", "run 200ms", "pause S2", "run 10s"});
    CHECK(cluster.server(kS2).queued() > 100);
    cluster.ClearEvents();
    Do(cluster, {"resume S2", "run 1s"});
    CHECK(cluster.server(kS2).queued() == 0);
    CHECK(cluster.server(kS2).node().leader() == cluster.leader());
    CHECK(cluster.server(kS2).node().current_term() == 2);
}

TEST_CASE("pause: a paused leader is replaced, and steps down when it resumes") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"timeout S1", "run until leader S1", "run 200ms", "pause S1",
                 "run until term 2 within 5s"});
    Do(cluster, {"run 2s"});
    CHECK(cluster.server(kS1).node().role() == Role::kLeader);
    Do(cluster, {"resume S1", "run 1s", "expect S1 follower"});
    CHECK(cluster.violations().empty());
}

TEST_CASE("crash at take or step: the message is lost and has no effect") {
    for (const char* crash : {"crash S1 at take", "crash S1 at step"}) {
        Cluster cluster = BeforeVote(crash);
        CHECK_FALSE(cluster.server(kS1).up());
        CHECK(AllNodeEvents<VoteJudged>(cluster).empty());
        CHECK(cluster.server(kS1).disk().durable().hard_state.term == 0);
    }
}

TEST_CASE("crash at persist: the vote is decided but not persisted or sent") {
    Cluster cluster = BeforeVote("crash S1 at persist");
    CHECK_FALSE(cluster.server(kS1).up());
    CHECK(AllNodeEvents<VoteJudged>(cluster).size() == 1);
    CHECK(cluster.server(kS1).disk().durable().hard_state == HardState{});
    CHECK(Count(cluster, MessageFate::kSent) == 0);
}

TEST_CASE("crash at send: the vote is persisted but not sent") {
    Cluster cluster = BeforeVote("crash S1 at send");
    CHECK_FALSE(cluster.server(kS1).up());
    CHECK(cluster.server(kS1).disk().durable().hard_state == HardState{1, kS2});
    CHECK(Count(cluster, MessageFate::kSent) == 0);
    // After the restart, the server grants no second vote in this term (§3.8).
    Do(cluster, {"restart S1", "timeout S3", "deliver RequestVote S3 -> S1",
                 "expect refused S1 S3 because vote"});
}

TEST_CASE("crash at advance: everything was done") {
    Cluster cluster = BeforeVote("crash S1 at advance");
    CHECK_FALSE(cluster.server(kS1).up());
    CHECK(Count(cluster, MessageFate::kSent) == 1);
}

TEST_CASE("crash at apply: the entry is committed, and is applied after the restart") {
    Cluster cluster = ManualCluster(3);
    Do(cluster,
       {"timeout S1", "deliver all", "put x 1 no-session", "crash S1 at apply", "deliver all"});
    CHECK_FALSE(cluster.server(kS1).up());
    CHECK(cluster.server(kS1).state_machine().last_applied() == 0);
    Do(cluster,
       {"restart S1", "timeout S1", "deliver all", "expect S1 commit 3", "expect state S1 x=1"});
}

TEST_CASE("crash: loses messages to the server, but not those that it has sent") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"timeout S1", "timeout S2"});
    CHECK(cluster.network().size() == 4);
    cluster.ClearEvents();
    Do(cluster, {"crash S1"});
    CHECK(cluster.network().size() == 3);
    const auto events = All<MessageEvent>(cluster);
    REQUIRE(events.size() == 1);
    CHECK(events[0].loss_reason == LossReason::kReceiverDown);
    CHECK(events[0].message.from == kS2);
}

TEST_CASE("stop: a leader shuts down at once, and its event says that this was graceful") {
    Cluster cluster = ExtendedCluster({.voter_count = 3});
    DoAll(cluster, "timeout S1; run 1s; stop S1; expect S1 crashed; run 50ms; expect no leader");
    CHECK(All<LifecycleEvent>(cluster).back().graceful);
    DoAll(cluster, "run until leader; crash S2");
    CHECK_FALSE(All<LifecycleEvent>(cluster).back().graceful);
}

TEST_CASE("wipe: the server restarts from an empty disk") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"timeout S1", "deliver all", "wipe S2"});
    CHECK_FALSE(cluster.server(kS2).up());
    Do(cluster, {"restart S2", "expect log S2 []", "expect S2 term 0"});
}

TEST_CASE("errors: a command that does not fit the server's state is rejected") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    CHECK(ErrorFrom(cluster, "restart S1") == "S1 is running; crash it first");
    CHECK(ErrorFrom(cluster, "resume S1") == "S1 is not paused");
    Do(cluster, {"pause S1"});
    CHECK(ErrorFrom(cluster, "pause S1") == "S1 is already paused");
    Do(cluster, {"crash S1"});
    cluster.ClearEvents();
    const EventId last = cluster.last_event();
    CHECK(ErrorFrom(cluster, "crash S1") == "S1 is not running; restart it first");
    CHECK(ErrorFrom(cluster, "pause S1") == "S1 is not running; restart it first");
    CHECK(ErrorFrom(cluster, "timeout S1") == "S1 is not running; restart it first");
    CHECK(cluster.events().empty());
    CHECK(cluster.last_event() == last);
    CHECK(cluster.Do(Crash{NodeId{9}, {}}).error().english() ==
          "there is no server S9; this cluster has S1 to S3");
    CHECK(cluster.Do(Crash{NodeId{0}, {}}).code() == Status::Code::kUnknown);
}

}  // namespace raft::sim::server_test
