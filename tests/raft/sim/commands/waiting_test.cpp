// Tests scheduled commands and their cancellation, stepping to the next violation, and watched
// conditions.
#include <doctest/doctest.h>

#include "raft/sim/commands/time_commands.h"
#include "raft/sim/monitors/conditions.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::waiting_test {

namespace {

Condition ConditionOf(const char* text) {
    const auto parsed = ParseLine(std::string("run until ") + text, {3});
    REQUIRE(parsed.has_value());
    const auto* const command = std::get_if<Command>(&*parsed);
    REQUIRE(command != nullptr);
    return command->As<RunUntilHolds>()->condition;
}

}  // namespace

TEST_CASE("cancel: removes one scheduled command and keeps the others") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"at 1s crash S1", "at 1s crash S2", "at 500ms cancel 1", "run 400ms"});
    CHECK(ErrorFrom(cluster, "cancel 7") == "scheduled command 7 is not pending");
    Do(cluster, {"cancel 3", "run 200ms", "cancel 1", "run 1s"});
    CHECK(cluster.server(kS1).up());
    CHECK_FALSE(cluster.server(kS2).up());
    // Neither an executed nor a canceled command can be canceled.
    CHECK(ErrorFrom(cluster, "cancel 1") == "scheduled command 1 is not pending");
    CHECK(ErrorFrom(cluster, "cancel 2") == "scheduled command 2 is not pending");
    Do(cluster, {"at 2s crash S1", "at 1900ms cancel 4", "run 1s"});
    CHECK(cluster.server(kS1).up());
}

TEST_CASE("cancel: leaves nothing due, and no event") {
    Cluster cluster = ManualCluster(3);
    const EventId last = cluster.last_event();
    Do(cluster, {"at 1s crash S1"});
    CHECK(cluster.NextDue() == kSecond);
    Do(cluster, {"cancel 1"});
    CHECK_FALSE(cluster.NextDue().has_value());
    // Scheduling emits one event, and canceling emits none.
    CHECK(cluster.last_event() <= last + 1);
    CHECK(ErrorFrom(cluster, "step") == "no event is scheduled");
}

TEST_CASE("step violation: stops at the next violation or stall") {
    Cluster broken = ManualCluster(3);
    Do(broken, {"timeout S1", "deliver all", "put x 1 no-session", "deliver S1 -> S2 all",
                "deliver S2 -> S1 all", "timeout S3",
                "inject RequestVoteReply S2 -> S3 term=2 granted=true", "at 1s heartbeat S1",
                "at 2s deliver RequestVoteReply S2 -> S3", "at 3s heartbeat S1", "step violation"});
    CHECK(broken.now() == 2 * kSecond);
    REQUIRE(broken.violations().size() == 1);
    CHECK(broken.violations()[0].property == Property::kLeaderCompleteness);
    CHECK(ErrorFrom(broken, "step violation") ==
          "it did not happen, and no more events are scheduled");
    CHECK(broken.now() == 2 * kSecond);

    Cluster stuck = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(stuck, {"run 500ms", "crash S1", "crash S2", "step violation"});
    CHECK(stuck.violations().empty());
    CHECK(stuck.stalls().size() == 1);
    // It also stops at the stalls that no longer fit in the list.
    for (int i = 0; i < 110; ++i) {
        Do(stuck, {"restart S1", "run 2s", "crash S1", "crash S3", "restart S3", "step violation"});
    }
    CHECK(stuck.stalls().size() == 100);
    CHECK(stuck.simulation().stall_detector.count() == 111);
}

TEST_CASE("watch: remembers past events after they are cleared") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    ConditionWatch watch(ConditionOf("sent RequestVote and leader"), cluster.last_event());
    bool asked = false;
    while (!watch.Holds(cluster.simulation())) {
        REQUIRE(watch.first_unmet_predicate() != nullptr);
        const bool leader_missing = watch.first_unmet_predicate()->kind == Predicate::Kind::kLeader;
        asked = asked || leader_missing;
        // Once seen it stays seen.
        CHECK(leader_missing == asked);
        cluster.ClearEvents();
        REQUIRE(cluster.StepEvent());
    }
    CHECK(asked);
    CHECK(watch.first_unmet_predicate() == nullptr);
    CHECK(cluster.leader().has_value());
}

TEST_CASE("answered: an implicit session registration does not count") {
    for (const char* put : {"put x 1", "put x 1 as C2", "put x 1 to S1"}) {
        CAPTURE(put);
        Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
        Do(cluster,
           {"timeout S1", "run until leader S1", "expect not answered", put, "run until answered",
            "expect leader holds 1:x=1", "expect state S1 x=1", "expect answered"});
    }
    // An explicit registration does count.
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"timeout S1", "run until leader S1", "register C2", "run until answered"});
}

TEST_CASE("watch: ignores earlier events, and a negated predicate stays false once broken") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"run until leader", "run 200ms"});
    ConditionWatch later(ConditionOf("sent RequestVote"), cluster.last_event());
    ConditionWatch ever(ConditionOf("sent RequestVote"), 0);
    CHECK_FALSE(later.Holds(cluster.simulation()));
    CHECK(ever.Holds(cluster.simulation()));
    ConditionWatch no_vote_request(ConditionOf("not sent RequestVote"), cluster.last_event());
    CHECK(no_vote_request.Holds(cluster.simulation()));
    cluster.ClearEvents();
    Do(cluster, {"timeout S3", "run 10ms"});
    CHECK_FALSE(no_vote_request.Holds(cluster.simulation()));
    cluster.ClearEvents();
    Do(cluster, {"run 10ms"});
    CHECK_FALSE(no_vote_request.Holds(cluster.simulation()));
    CHECK(no_vote_request.first_unmet_predicate() != nullptr);
}

}  // namespace raft::sim::waiting_test
