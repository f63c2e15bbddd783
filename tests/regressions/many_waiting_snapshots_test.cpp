// Regression test: each snapshot waiting for a slow disk doubled the cost of every write.
//
// A run with sixty waiting snapshots must finish. Found by raftarium fuzz.
#include <doctest/doctest.h>

#include <string>

#include "tests/raft/sim/helpers.h"

namespace raft::sim::many_waiting_snapshots_test {

TEST_CASE("many waiting snapshots: the disk still computes its last index") {
    Cluster cluster;
    Do(cluster, {"cluster 3 extended", "timeout S1", "run 100ms", "load 100/s for 700ms", "run 1s",
                 "fsync S1 60s"});
    for (int index = 1; index <= 60; ++index) Do(cluster, {"snapshot S1 " + std::to_string(index)});

    const Server& leader = cluster.server(kS1);
    CHECK(leader.disk().pending_writes().size() == 60);
    CHECK(leader.disk().LastIndexAfter() == leader.node().log().last_index());
}

}  // namespace raft::sim::many_waiting_snapshots_test
