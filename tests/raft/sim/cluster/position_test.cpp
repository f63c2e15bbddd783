// Tests a cluster's position: stepping by stages, stepping by events and running reach the same
// state.
#include "raft/sim/types/time.h"

#include <doctest/doctest.h>

#include "raft/verify/fuzz/fuzzer.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"
#include "tests/raft/sim/option_sets.h"
#include "tests/raft/sim/state_text.h"
#include "tests/seeds.h"

namespace raft::sim::position_test {

namespace {

// Returns a cluster with a load and many kinds of scheduled fault.
Cluster WithFaults(std::uint64_t seed) {
    Cluster cluster =
        PlainOrExtendedCluster({.voter_count = 5, .learner_count = 0, .spare_count = 1}, seed);
    Do(cluster, {"set loss 5%",
                 "set duplicate 5%",
                 "set snapshot-every 20",
                 "set fsync 2ms",
                 "set checkquorum on",
                 "set prevote on",
                 "load 100/s",
                 "at 500ms clock S2 1.5",
                 "at 600ms crash S1 at persist",
                 "at 700ms crash S2",
                 "at 900ms restart S2",
                 "at 1s partition {S1 S2} {S3 S4 S5}",
                 "at 1200ms heal",
                 "at 1300ms get n",
                 "at 1400ms pause S3",
                 "at 1500ms resume S3",
                 "at 1600ms latency S4 S5 0ms",
                 "at 1700ms fsync S4 0us",
                 "at 1800ms wipe S5",
                 "at 1900ms restart S5"});
    return cluster;
}

// Processes one event stage by stage, and returns the number of stages.
std::uint64_t StepByStages(Cluster& cluster) {
    std::uint64_t stages = 0;
    REQUIRE(cluster.StepStage());
    while (!cluster.position().is_quiescent) {
        REQUIRE(cluster.StepStage());
        stages += 1;
    }
    return stages;
}

}  // namespace

TEST_CASE("position: processing an event by stages gives the same state") {
    for (std::uint64_t seed = 1; seed <= 1 + Scaled(2); ++seed) {
        Cluster whole = WithFaults(seed);
        Cluster parts = whole;
        std::string wrong;
        while (*whole.NextDue() < 2 * kSecond && wrong.empty()) {
            whole.StepEvent();
            StepByStages(parts);
            if (StateText(whole) != StateText(parts)) wrong = StateText(whole) + StateText(parts);
            // Differences in hidden state show up in the future.
            if (whole.position().step_count % 500 != 0) continue;
            Cluster one = whole;
            Cluster other = parts;
            one.RunUntil(whole.now() + 300 * kMillisecond);
            other.RunUntil(whole.now() + 300 * kMillisecond);
            CHECK(StateText(one) == StateText(other));
            CHECK(EventsText(one) == EventsText(other));
        }
        CHECK(wrong == "");
        CHECK(whole.position().step_count > 2000);
        CHECK(EventsText(whole) == EventsText(parts));
    }
}

TEST_CASE("position: running or stepping completes a partly processed event") {
    Cluster cluster = WithFaults(4);
    cluster.RunUntil(400 * kMillisecond);
    int alone = 0;
    for (int i = 0; i < 300; ++i) {
        Cluster whole = cluster;
        whole.StepEvent();
        cluster.StepStage();
        if (!cluster.position().is_quiescent) {
            Cluster run = cluster;
            run.RunUntil(run.now());
            CHECK(run.position().is_quiescent);
            cluster.StepStage();
            if (!cluster.position().is_quiescent) cluster.StepEvent();
            // Running also processes other events that are due now.
            if (run.position().step_count == cluster.position().step_count) {
                CHECK(StateText(run) == StateText(cluster));
                alone += 1;
            }
        }
        CHECK(StateText(cluster) == StateText(whole));
    }
    CHECK(alone > 50);
}

TEST_CASE("position: counts steps, steps at the current time, and stages") {
    Cluster cluster = WithFaults(5);
    std::uint64_t steps = 0;
    std::uint64_t here = 0;
    std::uint64_t stages = 0;
    bool several_here = false;
    while (*cluster.NextDue() < 450 * kMillisecond) {
        const Micros before = cluster.now();
        const std::uint64_t part = StepByStages(cluster);
        steps += 1;
        stages += part;
        here = cluster.now() == before ? here + 1 : 1;
        several_here = several_here || here > 1;
        const Position position = cluster.position();
        const bool right = position.step_count == steps && position.stage_count == stages &&
                           position.steps_at_current_time == here &&
                           position.stages_since_step == part && position.at == cluster.now() &&
                           position.action_count == 0;
        CHECK(right);
    }
    CHECK(several_here);
    CHECK(stages > steps);
    // Passing time is not a step, but it resets `here`.
    const Position last = cluster.position();
    cluster.RunUntil(*cluster.NextDue() - 1);
    CHECK(cluster.position().step_count == last.step_count);
    CHECK(cluster.position().steps_at_current_time == 0);
    CHECK(cluster.position().stages_since_step == last.stages_since_step);
    CHECK(cluster.position() > last);
}

TEST_CASE("position: counts the stages of the current event") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    CHECK(cluster.position().is_quiescent);
    Do(cluster, {"step stage"});
    CHECK_FALSE(cluster.position().is_quiescent);
    CHECK(cluster.position().step_count == 1);
    CHECK(cluster.position().stages_since_step == 0);
    for (std::uint32_t part = 1; part <= 6; ++part) {
        CHECK_FALSE(cluster.position().is_quiescent);
        Do(cluster, {"step stage"});
        CHECK(cluster.position().stages_since_step == part);
        CHECK(cluster.position().stage_count == part);
    }
    // The timer event has completed all stages; the write that it started is still pending.
    CHECK(cluster.position().is_quiescent);
    Cluster again = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(again, {"step"});
    CHECK(again.position() == cluster.position());
    CHECK(again.position().stages_since_step == 6);
}

TEST_CASE("position: the effects of a command count as stages, not steps") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"timeout S2"});
    // The timer, and the write of the server's own vote, which takes no time here.
    CHECK(cluster.position().stage_count == 12);
    CHECK(cluster.position().stages_since_step == 12);
    Do(cluster, {"deliver RequestVote S2 -> S1"});
    CHECK(cluster.position().stage_count == 24);
    CHECK(cluster.position().step_count == 0);
    CHECK(cluster.position().steps_at_current_time == 0);
    // A rejected command does not change the position.
    const Position before = cluster.position();
    CHECK(ErrorFrom(cluster, "restart S1") != "");
    CHECK(ErrorFrom(cluster, "run until S3 leader within 1s") != "");
    CHECK(cluster.position() == before);
    CHECK(cluster.position().stages_since_step == before.stages_since_step);
}

TEST_CASE("position: during an event, a command's stages are queued too") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"step stage", "step stage"});
    const Position before = cluster.position();
    Do(cluster, {"timeout S3"});
    CHECK(cluster.position() == before);
    CHECK_FALSE(cluster.position().is_quiescent);
    Cluster stepped = cluster;
    std::uint64_t stages = 0;
    while (!stepped.position().is_quiescent) {
        stepped.StepStage();
        stages += 1;
    }
    CHECK(stepped.position().stage_count == before.stage_count + stages);
    cluster.StepEvent();
    CHECK(StateText(stepped) == StateText(cluster));
}

TEST_CASE("position: in random runs, the fast path matches stepping by stages") {
    for (std::uint64_t seed = 1; seed <= std::max<std::uint64_t>(Scaled(60), 10); ++seed) {
        CAPTURE(seed);
        const verify::FuzzOptions options{
            .fault_phase_duration = kSecond,
            .option_commands = RareOptions(seed % 2 == 0 ? seed / 2 : 0)};
        Cluster whole = ExtendedCluster();
        Cluster parts = ExtendedCluster();
        for (const verify::TimedCommand& one : verify::RunFuzzer(seed, options).script.commands) {
            // As in a script, no events are processed between two commands with the same time.
            if (one.at > whole.now()) {
                whole.RunUntil(one.at);
                while (parts.NextDue().value_or(one.at + 1) <= one.at) parts.StepStage();
                parts.RunUntil(one.at);
            }
            REQUIRE(whole.Do(one.command).ok());
            REQUIRE(parts.Do(one.command).ok());
        }
        CHECK(whole.position() == parts.position());
        CHECK(StateText(whole) == StateText(parts));
        CHECK(EventsText(whole) == EventsText(parts));
    }
}

}  // namespace raft::sim::position_test
