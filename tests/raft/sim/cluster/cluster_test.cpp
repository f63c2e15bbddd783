// Tests that `Cluster` is deterministic and has value semantics.
//
// The same seed and commands give the same events, a copy has the same future, time slicing has no
// effect, and every event has a cause.
#include "raft/sim/cluster/cluster.h"

#include <doctest/doctest.h>

#include <map>

#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::cluster_test {

namespace {

// Schedules a load and many kinds of fault.
void ScheduleFaults(Cluster& cluster) {
    Do(cluster, {"set loss 5%", "set duplicate 5%", "load 50/s", "at 700ms crash S1",
                 "at 1100ms partition {S1 S2} {S3 S4 S5}", "at 1300ms restart S1", "at 1800ms heal",
                 "at 2s clock S2 1.5", "at 2s put x 1", "at 2500ms pause S3", "at 3s resume S3",
                 "at 3s set reorder off"});
}

}  // namespace

TEST_CASE("cluster: the same seed and the same commands give the same events") {
    Cluster one({}, 42);
    Cluster two({}, 42);
    Cluster other({}, 43);
    for (Cluster* cluster : {&one, &two, &other}) {
        ScheduleFaults(*cluster);
        cluster->RunUntil(4 * kSecond);
    }
    CHECK(one.last_event() > 5000);
    CHECK(Trace(one) == Trace(two));
    CHECK(Trace(one) != Trace(other));
}

TEST_CASE("cluster: a copy has the same future, and does not affect the original") {
    Cluster original = ExtendedCluster({}, 42);
    ScheduleFaults(original);
    for (const Micros moment : {100'000, 777'777, 1'234'567, 2'600'000}) {
        original.RunUntil(moment);
        original.ClearEvents();
        Cluster copy = original;
        copy.RunUntil(moment + kSecond);
        CHECK(original.now() == moment);
        Cluster again = original;
        again.RunUntil(moment + kSecond);
        CHECK(Trace(copy) == Trace(again));
        // A copy's appends must not be visible through the memory that logs share.
        Cluster elsewhere = original;
        Do(elsewhere, {"put x elsewhere no-session", "run 500ms"});
        Cluster last = original;
        last.RunUntil(moment + kSecond);
        CHECK(Trace(copy) == Trace(last));
    }
}

TEST_CASE("cluster: the run does not depend on how time is sliced") {
    Cluster whole({}, 5);
    ScheduleFaults(whole);
    whole.RunUntil(4 * kSecond);
    for (const Micros piece : {Micros{333}, Micros{4167}, Micros{16'667}, Micros{100'000}}) {
        Cluster pieces({}, 5);
        ScheduleFaults(pieces);
        for (Micros t = 0; t < 4 * kSecond; t += piece) pieces.RunUntil(t);
        pieces.RunUntil(4 * kSecond);
        CHECK(Trace(pieces) == Trace(whole));
    }
    Cluster steps({}, 5);
    ScheduleFaults(steps);
    while (steps.NextDue().has_value() && *steps.NextDue() <= 4 * kSecond) steps.StepEvent();
    steps.RunUntil(4 * kSecond);
    CHECK(Trace(steps) == Trace(whole));
    Cluster stages({}, 5);
    ScheduleFaults(stages);
    while (stages.NextDue().has_value() && *stages.NextDue() <= 4 * kSecond) stages.StepStage();
    stages.RunUntil(4 * kSecond);
    CHECK(Trace(stages) == Trace(whole));
}

TEST_CASE("cluster: turning recording off changes neither the run nor its event ids") {
    Cluster loud({}, 9);
    Cluster quiet({}, 9);
    quiet.SetRecording(false);
    quiet.ClearEvents();
    for (Cluster* cluster : {&loud, &quiet}) {
        ScheduleFaults(*cluster);
        cluster->RunUntil(3 * kSecond);
    }
    CHECK(quiet.events().empty());
    CHECK(quiet.last_event() == loud.last_event());
    loud.ClearEvents();
    CHECK(Trace(quiet) == Trace(loud));
}

TEST_CASE("events: ids rise by one, and every cause is an earlier event") {
    Cluster cluster({}, 3);
    ScheduleFaults(cluster);
    cluster.RunUntil(4 * kSecond);
    EventId id = 0;
    Micros at = 0;
    for (const Event& event : cluster.events()) {
        id += 1;
        CHECK(event.id == id);
        CHECK(event.cause < event.id);
        CHECK(event.at >= at);
        at = event.at;
        // Only a start or a command has no cause.
        if (event.cause != 0) continue;
        const bool command = std::holds_alternative<CommandEvent>(event.body);
        const auto* noted = std::get_if<raft::NodeEvent>(&event.body);
        const bool start =
            noted != nullptr && event.at == 0 && std::holds_alternative<TimerRestarted>(*noted);
        CHECK((command || start));
    }
    CHECK(id == cluster.last_event());
}

TEST_CASE("events: the cause chain of an election leads back to the election timeout") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"run until leader"});
    std::map<EventId, const Event*> by_id;
    for (const Event& event : cluster.events()) by_id[event.id] = &event;
    const Event* at = nullptr;
    for (const Event& event : cluster.events()) {
        const auto* noted = std::get_if<raft::NodeEvent>(&event.body);
        if (noted == nullptr) continue;
        const auto* role = std::get_if<RoleChanged>(noted);
        if (role != nullptr && role->to == Role::kLeader) at = &event;
    }
    REQUIRE(at != nullptr);
    std::string path;
    for (EventId id = at->cause; id != 0; id = by_id.at(id)->cause) {
        const EventBody& body = by_id.at(id)->body;
        if (const auto* message = std::get_if<MessageEvent>(&body)) {
            path += message->fate == MessageFate::kSent ? "sent " : "delivered ";
            path += NameOf(TypeOf(message->message));
        }
        if (const auto* persist = std::get_if<PersistEvent>(&body)) {
            path += persist->is_durable ? "durable" : "writing";
        }
        if (std::holds_alternative<TimerFired>(body)) path += "timer fired";
        if (std::holds_alternative<raft::NodeEvent>(body)) path += "timer set";
        path += "; ";
    }
    CHECK(path ==
          "delivered RequestVoteReply; sent RequestVoteReply; durable; writing; "
          "delivered RequestVote; sent RequestVote; durable; writing; timer fired; timer set; ");
}

TEST_CASE("events: a command is the cause of its immediate effects") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    cluster.ClearEvents();
    Do(cluster, {"cut S1 S2"});
    REQUIRE(cluster.events().size() == 3);
    CHECK(Print(std::get<CommandEvent>(cluster.events()[0].body).command) == "cut S1 S2");
    CHECK(cluster.events()[1].cause == cluster.events()[0].id);
    CHECK(cluster.events()[2].cause == cluster.events()[0].id);
}

TEST_CASE("cluster: \"cluster\" resets everything but the seed and the event ids") {
    Cluster cluster = ExtendedCluster({}, 11);
    Do(cluster, {"set latency 50ms", "run 2s", "put x 1", "at 3s crash S1"});
    const EventId last = cluster.last_event();
    cluster.ClearEvents();
    Do(cluster, {"cluster 3 learners 1 spare 1"});
    CHECK(cluster.now() == 0);
    CHECK(cluster.servers().size() == 5);
    CHECK(cluster.options() == ClusterOptions{});
    CHECK(cluster.seed() == 11);
    CHECK(cluster.requests().empty());
    CHECK(cluster.events().front().id == last + 1);
    Do(cluster, {"put x 2", "run 5s", "expect S4 learner", "expect S4 commit 1",
                 "expect S5 follower", "expect log S5 []", "expect members S5 {}"});
    CHECK(cluster.server(NodeId{5}).node().current_term() == 0);
}

TEST_CASE("seed: applies immediately before the first event, and later to the next cluster") {
    Cluster cluster({}, 1);
    Do(cluster, {"set latency 50ms", "given S1 term 3 log [1:x=1 3:y=2] commit 1", "seed 77"});
    Cluster other({}, 77);
    Do(other, {"set latency 50ms", "given S1 term 3 log [1:x=1 3:y=2] commit 1"});
    CHECK(cluster.server(kS2).node().election_timeout() ==
          other.server(kS2).node().election_timeout());
    Do(cluster, {"expect log S1 [1 3]", "run 1ms"});
    CHECK(ErrorFrom(cluster, "given S2 term 1").find("before the first event") !=
          std::string::npos);
    const Micros drawn = cluster.server(kS2).node().election_timeout();
    Do(cluster, {"seed 5"});
    CHECK(cluster.server(kS2).node().election_timeout() == drawn);
    Do(cluster, {"cluster 5"});
    CHECK(cluster.server(kS2).node().election_timeout() ==
          Cluster({}, 5).server(kS2).node().election_timeout());
}

TEST_CASE("given: sets a server's state, including its disk and state machine") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"given S1 term 4 log [1:x=1 2:x=2 4:n+=5] commit 2 role leader",
                 "given S2 term 3 vote S3 log [1:x=1]"});
    CHECK(cluster.leader() == kS1);
    CHECK(cluster.server(kS1).node().voted_for() == kS1);
    CHECK(cluster.server(kS1).disk().durable().log.last() == EntryId{4, 3});
    CHECK(cluster.server(kS2).disk().durable().hard_state == HardState{3, kS3});
    Do(cluster, {"expect state S1 x=2", "expect S1 applied 2", "heartbeat S1", "deliver all",
                 "expect log S2 [1 2 4]", "heartbeat S1", "deliver all", "expect commit 3",
                 "expect state S3 n=5"});
    CHECK(cluster.violations().empty());

    Cluster fresh = ManualCluster(3);
    CHECK(ErrorFrom(fresh, "given S1 term 1 log [2:x=1]").find("must be at least that") !=
          std::string::npos);
    CHECK(ErrorFrom(fresh, "given S1 term 3 log [2:x=1 1:x=2]").find("cannot decrease") !=
          std::string::npos);
    CHECK(ErrorFrom(fresh, "given S1 term 3 log [2:x=1] commit 2")
              .find("beyond the last log index") != std::string::npos);
}

TEST_CASE("time: run, step and at advance it exactly, and step fails if no event is scheduled") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"run 12500us"});
    CHECK(cluster.now() == 12'500);
    const Micros due = *cluster.NextDue();
    Do(cluster, {"step"});
    CHECK(cluster.now() == due);
    Do(cluster, {"step role", "step message", "step commit"});
    CHECK(AllNodeEvents<CommitAdvanced>(cluster).size() == 1);
    Do(cluster, {"step 10", "at 5s crash S1", "run 10s"});
    CHECK_FALSE(cluster.server(kS1).up());
    CHECK(All<LifecycleEvent>(cluster).size() == 1);
    Cluster still = ManualCluster(3);
    CHECK(ErrorFrom(still, "step") == "no event is scheduled");
    CHECK(ErrorFrom(still, "step stage") == "no event is scheduled");
    const auto run_later = At{kSecond, RunFor{kSecond}};
    CHECK(still.Do(run_later).error().english().find("cannot be scheduled") != std::string::npos);
}

TEST_CASE("at: a scheduled command that fails makes \"run\" fail and roll back") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"run 100ms", "at 250ms restart S1"});
    const std::string before = Trace(cluster);
    CHECK(ErrorFrom(cluster, "run 1s") == "\"at 250ms restart S1\": S1 is running; crash it first");
    CHECK(Trace(cluster) == before);
    Do(cluster, {"run 1s"});  // The failed command is not retried.
    CHECK(ErrorFrom(cluster, "at 250ms crash S1") ==
          "250ms is in the past; the current time is 1.1s");
}

TEST_CASE("stages: an input goes through all six, in order, one at a time") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"step stage"});
    std::vector<Stage> stages;
    const Server* busy = nullptr;
    for (const Server& server : cluster.servers()) {
        if (server.next_stage().has_value()) busy = &server;
    }
    REQUIRE(busy != nullptr);
    CHECK(busy->current_input() == nullptr);
    while (busy->next_stage().has_value()) {
        stages.push_back(*busy->next_stage());
        CHECK(cluster.NextDue() == cluster.now());
        Do(cluster, {"step stage"});
    }
    CHECK(stages == std::vector<Stage>{Stage::kTake, Stage::kStep, Stage::kPersist, Stage::kSend,
                                       Stage::kApply, Stage::kAdvance});
    CHECK(busy->node().role() == Role::kCandidate);
}

TEST_CASE("cluster: says what it knows, and is read-only exactly if it refuses a fault") {
    const auto check = [](const char* setup, bool logs, bool messages, bool timers) {
        CAPTURE(std::string(setup));
        Cluster cluster;
        Do(cluster, {setup});
        CHECK(cluster.Knows(Knowledge::kLogs) == logs);
        CHECK(cluster.Knows(Knowledge::kAllMessages) == messages);
        CHECK(cluster.Knows(Knowledge::kTimersAndProgress) == timers);
        CHECK(cluster.is_read_only() != cluster.Do(Isolate{NodeId{1}}).ok());
    };
    check("seed 1", true, true, true);
    check("given S1 term 1 draw-only", true, true, false);
    check("recorded", false, false, false);
    check("recorded logs", true, false, false);
    check("recorded messages", false, true, false);
}

}  // namespace raft::sim::cluster_test
