// Regression tests: a server that joined later took a snapshot without a configuration (§7).
//
// It does not know the initial configuration, and compacted its log before the first configuration
// entry. The receiver of that snapshot kept a configuration from the log that it discarded, even an
// uncommitted one, and could then elect itself.
#include <doctest/doctest.h>

#include <initializer_list>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/script/script.h"
#include "tests/raft/sim/extended_cluster.h"

namespace raft::sim::early_snapshot_test {

namespace {

Status Run(Cluster& cluster, const char* line) {
    const auto parsed = ParseLine(line, {4});
    REQUIRE(parsed.has_value());
    return cluster.Do(std::get<Command>(*parsed));
}

void RunAll(Cluster& cluster, std::initializer_list<const char*> lines) {
    for (const char* line : lines) {
        CAPTURE(std::string(line));
        REQUIRE(Run(cluster, line).ok());
    }
}

// S2 is isolated with the uncommitted configuration {S2}. S4 has applied two entries, but the
// entry that adds it is not committed.
Cluster WithJoiningServer(const char* snapshot_option) {
    Cluster cluster = ExtendedCluster();
    RunAll(cluster, {"cluster 3 spare 1 extended", "set election-timeout 100s..200s", "timeout S2",
                     "run 500ms", "isolate S2", "change {S2} via S2", "timeout S1", "run 500ms",
                     snapshot_option, "partition {S1 S4}", "add S4 now", "run 500ms"});
    REQUIRE(cluster.server(NodeId{4}).node().last_applied() == 2);
    return cluster;
}

}  // namespace

TEST_CASE("snapshots: a server that joined later refuses one until it knows the configuration") {
    Cluster cluster = WithJoiningServer("set snapshot-every 0");

    CHECK(Run(cluster, "snapshot S4").error().english().starts_with("S4 joined later"));

    RunAll(cluster, {"partition {S1 S3 S4}", "run 500ms", "snapshot S4"});
    CHECK(cluster.server(NodeId{4}).node().snapshot()->configuration->voters.size() == 4);
}

TEST_CASE("snapshots: an automatic one does not let a follower keep an uncommitted configuration") {
    Cluster cluster = WithJoiningServer("set snapshot-every 2");

    RunAll(cluster, {"heal S3 S4", "timeout S4", "run until leader S4", "partition {S2 S4}",
                     "run 200ms", "partition {S2 S3}", "timeout S2", "run 500ms"});

    CHECK(cluster.leader() == NodeId{4});
    CHECK(cluster.violations().empty());
}

TEST_CASE("snapshots: a given snapshot on a spare server has the cluster's configuration") {
    Cluster cluster = ExtendedCluster();
    RunAll(cluster, {"cluster 3 spare 1 extended", "given S4 term 1 log [1 1] snapshot 1"});

    CHECK(cluster.server(NodeId{4}).node().snapshot()->configuration->voters.size() == 3);
}

}  // namespace raft::sim::early_snapshot_test
