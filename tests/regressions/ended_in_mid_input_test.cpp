// Regression test: `run` overshot its end time after a server crashed in the middle of an input.
//
// During stage-by-stage stepping the next stage is due immediately. Crashing the stepped server
// left that mode on, so `run` executed the next event however late it was due. Found when a
// history's script replayed to a different state. Covers both crash and pause.
#include <doctest/doctest.h>

#include <string>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/script/script.h"
#include "tests/raft/sim/extended_cluster.h"

namespace raft::sim::ended_in_mid_input_test {

TEST_CASE("stepping: a crash or pause during an input leaves the cluster quiescent") {
    for (const std::string act : {"crash S1", "pause S1"}) {
        CAPTURE(act);
        Cluster cluster = ExtendedCluster();
        for (const std::string& line :
             {std::string("cluster 3 extended"), std::string("set latency 20ms"),
              std::string("timer S1 9ms"), std::string("run 8ms"), std::string("step stage 3"),
              act}) {
            const auto parsed = ParseLine(line, {3});
            REQUIRE(parsed.has_value());
            REQUIRE(cluster.Do(std::get<Command>(*parsed)).ok());
        }
        CHECK(cluster.now() == 9 * kMillisecond);
        CHECK(cluster.position().is_quiescent);
        REQUIRE(cluster.NextDue().has_value());
        CHECK(*cluster.NextDue() > cluster.now());
    }
}

}  // namespace raft::sim::ended_in_mid_input_test
