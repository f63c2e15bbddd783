// Regression test: a server that joined late sent snapshots that were always rejected (§5.1).
//
// It had started without a configuration and compacted before the first one in its log, so its
// snapshot listed no voters. Found by fuzz --seeds 94, then shrunk.
#include <doctest/doctest.h>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/script/script.h"

namespace raft::sim::early_snapshot_test {

TEST_CASE("snapshots: a snapshot from before the log's first configuration is accepted") {
    Cluster cluster;
    for (const char* line : {"cluster 1 spare 2",
                             "set latency 5ms",
                             "set backoff naive",
                             "set max-entries 1",
                             "set checkquorum on",
                             "increment n 7 as C3",
                             "put y 2 as C3",
                             "run 1s",
                             "change {S1 S3}",
                             "run 50ms",
                             "snapshot S3",
                             "pause S2",
                             "run 1s",
                             "change {S2}",
                             "run 1s",
                             "partition {S3} {S1 S2}",
                             "run 1s",
                             "heal",
                             "resume S2",
                             "put probe yes",
                             "run 7s",
                             "expect leader",
                             "expect state S2 probe=yes"}) {
        CAPTURE(line);
        const auto parsed = ParseLine(line, {3});
        REQUIRE(parsed.has_value());
        const Status status = cluster.Do(std::get<Command>(*parsed));
        CHECK(status.ok());
    }
    CHECK(cluster.server(NodeId{2}).node().snapshot() != nullptr);
}

}  // namespace raft::sim::early_snapshot_test
