// Regression tests: after the option lease was lowered, leaders no longer waited for the longer
// leases that followers still held, and those served stale reads.
#include <doctest/doctest.h>

#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::option_change_test {

TEST_CASE("regression: a follower serves no stale read after the lease is shortened") {
    Cluster cluster = ExtendedCluster({3});
    Do(cluster, {"set checkquorum on", "set latency 5ms", "timeout S1", "run until leader",
                 "set lease 2s", "run 600ms"});
    REQUIRE(cluster.server(kS3).node().LeaseLeft().has_value());
    SUBCASE("the leader grants a shorter lease") {
        Do(cluster, {"set lease 10ms", "run 200ms", "isolate S3"});
    }
    SUBCASE("a server that never knew the longer lease becomes the leader") {
        Do(cluster, {"isolate S3", "set lease 10ms", "add S4 now", "cut S3 S4", "run 100ms",
                     "transfer S4", "run 100ms", "expect leader S4"});
    }
    Do(cluster,
       {"put x 1 no-session", "run 100ms", "get x from S3 as C2 mode follower-lease", "run 100ms"});
    CHECK(cluster.violations().empty());
}

}  // namespace raft::sim::option_change_test
