// Regression tests: the fuzzer reported stalls of correct clusters, which recovered by themselves
// or were kept from it by a removed server (dissertation §4.2.3).
#include <doctest/doctest.h>

#include <string>

#include "raft/sim/script/script.h"
#include "raft/verify/fuzz/fuzzer.h"
#include "tests/raft/sim/extended_cluster.h"

namespace raft::verify::false_stall_test {

namespace {

void Run(sim::Cluster& cluster, const std::string& text) {
    const auto parsed = sim::ParseScript(text);
    for (const auto& line : std::get<sim::Script>(parsed).lines)
        REQUIRE(cluster.Do(line.command).ok());
}

// Runs `text`, which must end without faults. Returns the name of the recovery's failure, or "".
std::string FailureAfter(const std::string& text) {
    sim::Cluster cluster = sim::ExtendedCluster();
    Run(cluster, text);
    FuzzScript script;
    const std::optional<FuzzFailure> failure = CheckRecovery(cluster, script);
    REQUIRE(script.ends_at > script.recovery_start);  // The check applied.
    return failure.value_or(FuzzFailure{}).name;
}

}  // namespace

TEST_CASE("liveness check: a leader that is about to commit has not stalled") {
    // The first leader to last is elected just before the seventh second, when the check ended.
    CHECK(FailureAfter("cluster 3 extended\n seed 859798\n set latency 4ms\n"
                       "set election-timeout 250ms..500ms\n set heartbeat 80ms\n"
                       "set checkquorum on\n delete x\n crash S3 at persist\n run 400ms\n"
                       "pause S1\n restart S3\n run 350ms\n resume S1\n change {S1}\n run 1s\n"
                       "change {S4}\n run 900ms\n add S3 now\n put ping yes\n") == "");
}

TEST_CASE("liveness check: a minority is restarted if a learner's log blocks every candidate") {
    CHECK(
        FailureAfter("cluster 3 learners 1 extended\n set latency 5ms\n given S1 term 2 log [1 2]\n"
                     "given S2 term 2 log [1 1:config{S1 S2 S3}->{S4}]\n"
                     "given S3 term 2 log [1]\n given S4 term 2 log [1 2]\n crash S1\n") == "");
}

TEST_CASE("liveness check: removed servers that disrupt elections are shut down") {
    CHECK(FailureAfter("cluster 5 extended\n set latency 5ms\n timeout S1\n run 100ms\n"
                       "change {S1 S2}\n run 1s\n") == "");
}

TEST_CASE("liveness check: a removed server that is being added again is not shut down") {
    CHECK(FailureAfter("cluster 3 extended\n set latency 5ms\n set membership single\n"
                       "timeout S1\n run 100ms\n isolate S3\n remove S3\n run 1s\n"
                       "fsync S2 200ms\n add S3 now\n run 10ms\n fsync S2 1ms\n heal\n") == "");
}

TEST_CASE("liveness check: without pre-vote, a fast clock is a fault once the membership changed") {
    sim::Cluster cluster = sim::ExtendedCluster();
    const auto tolerable_after = [&](const std::string& text) {
        Run(cluster, text);
        return HasTolerableClock(cluster, cluster.server(NodeId{2}));
    };

    CHECK(tolerable_after("cluster 3 extended\n clock S2 2\n timeout S1\n run 100ms\n"));
    CHECK_FALSE(tolerable_after("remove S3\n"));
    CHECK(tolerable_after("set prevote on\n"));
}

TEST_CASE("liveness check: a real stall is still reported") {
    const std::string start = "cluster 3 extended\n set latency 5ms\n";
    CHECK(FailureAfter(start + "break equal-timeouts\n timeout S1\n timeout S2\n timeout S3\n") ==
          "No Leader");
    CHECK(FailureAfter(start + "break ignore-heartbeats\n") == "Leaders Change");
    CHECK(FailureAfter(start + "break noop-as-heartbeat\n given S1 term 1 log [1]\n"
                               "given S2 term 1 log [1]\n") == "No Commit");
}

}  // namespace raft::verify::false_stall_test
