// Regression test: pre-vote deadlocked when half the cluster had longer logs and the other half a
// higher term (§9.6).
//
// Reported for openraft (databendlabs/openraft#1796). A leader fails during a membership change.
// Three servers have its last entry and three are in the next term, so each half rejects the other.
// A server that is rejected for its term must adopt the higher term and retry, and the change must
// complete.
#include <doctest/doctest.h>

#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::prevote_standoff_test {

TEST_CASE(
    "pre-votes: a leader is elected with longer logs on one side, a higher term on the other") {
    Cluster cluster = ExtendedCluster({.voter_count = 6, .learner_count = 0, .spare_count = 0}, 5);
    Do(cluster, {"set prevote on"});
    for (const char* const server : {"S1", "S2", "S3"}) {
        Do(cluster, {std::string("given ") + server +
                     " term 4 vote S1 commit 1 log "
                     "[1:a=1 4:config{S1 S2 S3 S4 S5 S6}->{S1 S2 S3 S4 S5}]"});
    }
    for (const char* const server : {"S4", "S5", "S6"}) {
        Do(cluster, {std::string("given ") + server + " term 5 vote S4 log [1:a=1] commit 1"});
    }

    Do(cluster, {"run until leader within 2s", "run 500ms"});

    const std::string leader = PrintServer(*cluster.leader());
    Do(cluster, {"expect members " + leader + " {S1 S2 S3 S4 S5}", "put x 1 no-session",
                 "run 200ms", "expect state " + leader + " x=1"});
}

}  // namespace raft::sim::prevote_standoff_test
