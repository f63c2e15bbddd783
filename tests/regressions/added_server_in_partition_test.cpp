// Regression test: a server that was created during a partition had links to both sides, so terms
// crossed a partition that was never healed.
#include <doctest/doctest.h>

#include "raft/sim/monitors/diagnosis.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::added_server_in_partition_test {

using Sides = std::vector<std::size_t>;

// Returns five servers, of which S1 leads, and has committed an entry if `has_committed`.
static Cluster LedCluster(bool has_committed = true) {
    Cluster cluster = ExtendedCluster({.voter_count = 5, .learner_count = 0, .spare_count = 0}, 5);
    Do(cluster, {"timeout S1", "run until leader S1"});
    if (has_committed) Do(cluster, {"put x 1 no-session", "run 100ms"});
    return cluster;
}

TEST_CASE("partition: a new server joins the side of the leader that is asked to add it") {
    for (const char* command : {"add S6", "add S6 learner", "add S6 now", "add S6 when-ready"}) {
        CAPTURE(command);
        Cluster cluster = LedCluster();
        Do(cluster, {"partition {S1 S2} {S3 S4 S5}", command});
        CHECK(PartitionSides(cluster.simulation()) == Sides{0, 0, 2, 2, 2, 0});
        CHECK(cluster.network().client_cuts().empty());
        Do(cluster, {"heal"});
        CHECK_FALSE(cluster.network().has_cuts());
    }
    for (const bool asks_old_leader : {false, true}) {
        Cluster cluster = LedCluster();
        Do(cluster,
           {"partition {S1 S2} {S3 S4 S5}", "timeout S3", "run until leader S3",
            asks_old_leader ? "change {S1 S6 S7} via S1" : "change {S3 S6 S7} when-ready"});
        const std::size_t side = asks_old_leader ? 0 : 2;
        CHECK(PartitionSides(cluster.simulation()) == Sides{0, 0, 2, 2, 2, side, side});
    }
}

TEST_CASE("partition: without a leader, a new server joins the largest side") {
    Cluster cluster = LedCluster(/*has_committed=*/false);
    Do(cluster, {"partition {S1 S2} {S3 S4 S5}", "crash S1", "add S6 when-ready"});
    CHECK(PartitionSides(cluster.simulation()) == Sides{0, 0, 2, 2, 2, 2});
}

TEST_CASE("partition: a new server does not inherit a single cut") {
    Cluster cluster = LedCluster();
    Do(cluster, {"cut S1 S2", "cut S1 C1", "add S6"});
    CHECK(cluster.network().cut_links().size() == 2);
    CHECK(cluster.network().client_cuts().size() == 2);
}

}  // namespace raft::sim::added_server_in_partition_test
