// Regression test: a pipelining leader stalled when appends were reordered (§3.5, §10.2.1).
//
// Under steady load nextIndex ran ahead, so no rejection referred to nextIndex - 1. All were
// ignored as stale, and nothing was committed.
#include <doctest/doctest.h>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "tests/raft/sim/extended_cluster.h"

namespace raft::sim::overtaken_appends_test {

TEST_CASE("pipelining: commands commit under constant reordering") {
    Cluster cluster = ExtendedCluster(ClusterShape{}, 1);
    cluster.SetRecording(false);
    SetOption reorder;
    reorder.name = OptionName::kReorder;
    reorder.is_on = true;
    REQUIRE(cluster.Do(reorder).ok());
    cluster.RunUntil(2 * kSecond);
    Load load;
    load.commands_per_second = 1000;
    REQUIRE(cluster.Do(load).ok());

    cluster.RunUntil(4 * kSecond);

    REQUIRE(cluster.leader().has_value());
    const Node& leader = cluster.server(*cluster.leader()).node();
    CHECK(leader.commit_index() > 1500);
    CHECK(leader.commit_index() + 500 > leader.log().last_index());
}

}  // namespace raft::sim::overtaken_appends_test
