// Tests that the risk curve rises where a disk is lost, and stays flat under Raft's rules. Rollouts
// are replayed from their commands.
#include "raft/verify/fuzz/rollouts.h"

#include <doctest/doctest.h>

#include "raft/verify/fuzz/fuzzer.h"
#include "tests/seeds.h"
#include "tests/sim/helpers.h"

namespace raft::sim::rollouts_test {

namespace {

History Played(const std::vector<const char*>& lines) {
    History history(Cluster({.voters = 3}));
    for (const char* line : lines) REQUIRE(history.Do(std::get<Command>(*ParseLine(line))).ok());
    return history;
}

}  // namespace

TEST_CASE("rollouts: a jump in risk is traced to the lost disk") {
    History history = Played({"isolate S3", "timeout S1", "run 100ms", "crash S1", "heal",
                              "run 21ms", "wipe S2", "run 9ms"});
    verify::RiskCurve curve;
    int pieces = 0;
    while (!curve.Work(history, verify::FailureKind::kViolation, {0, 1000 * kMillisecond}, 5000))
        pieces += 1;
    CHECK(pieces > 20);
    const verify::RiskSample& first = curve.moments().begin()->second;
    const verify::RiskSample& last = curve.moments().rbegin()->second;
    CHECK(first.failures == 0);
    REQUIRE(verify::IsSignificantChange(first, last));
    verify::TurningPointSearch turn(first, last, verify::FailureKind::kViolation);
    while (!turn.Work(history, 5000)) continue;
    REQUIRE(turn.event());
    CHECK(std::get<LifecycleEvent>(turn.event()->body).change == LifecycleChange::kWiped);

    // Each rollout gives the same result without slicing, and when replayed from its commands.
    std::uint32_t failures = 0;
    for (std::uint32_t number = 0; number < verify::kRolloutsPerSample; ++number) {
        verify::Rollout future(last.cluster, verify::FailureKind::kViolation, number);
        std::int64_t events = 1'000'000;
        const bool wrong = future.Simulate(events).value();
        Cluster again = last.cluster;
        for (const Command& command : future.Commands()) CHECK(again.Do(command).ok());
        CHECK(again.violations().empty() != wrong);
        failures += wrong ? 1 : 0;
    }
    CHECK(failures == last.failures);
}

TEST_CASE("rollouts: liveness failures have their own curves, which follow the branch") {
    History history = Played({"timeout S1", "run 100ms"});
    verify::RiskCurve curve;
    const auto failures = [&](verify::FailureKind failure_kind) {
        REQUIRE(curve.Work(history, failure_kind, {history.now(), history.now()}, 10'000'000));
        return curve.moments().at(history.now()).failures;
    };
    CHECK(failures(verify::FailureKind::kWaiting) == 0);
    for (const char* line : {"set loss 100%", "put x 1"})
        history.Do(std::get<Command>(*ParseLine(line)));
    CHECK(failures(verify::FailureKind::kWaiting) == verify::kRolloutsPerSample);
    CHECK(failures(verify::FailureKind::kNoLeader) == 0);
    history.Do(std::get<Command>(*ParseLine("crash S1")));
    CHECK(failures(verify::FailureKind::kNoLeader) == verify::kRolloutsPerSample);
}

TEST_CASE("rollouts: without injected bugs, no rollout violates a safety property") {
    for (std::uint32_t seed = 1; seed <= Scaled(1000); ++seed) {
        Cluster cluster;
        for (const verify::TimedCommand& one : verify::RunFuzzer(seed).script.commands) {
            if (one.at > kSecond) break;
            cluster.RunUntil(one.at);
            cluster.Do(one.command);
        }
        std::int64_t events = 10'000'000;
        CHECK_MESSAGE(
            verify::Rollout(cluster, verify::FailureKind::kViolation, seed).Simulate(events) ==
                false,
            seed);
    }
}

}  // namespace raft::sim::rollouts_test
