// Regression test: a leader blocked clients during a transfer to a server that could not lead
// (§3.10, §4.3).
//
// Reported for etcd (etcd-io/etcd#11326). The target is being demoted to a learner in a joint
// configuration, so it cannot campaign. Our leader also rejected commands until it gave up after an
// election timeout.
#include <doctest/doctest.h>

#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::transfer_to_leaving_test {

TEST_CASE("transfer: a server that is being demoted cannot be the target") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0}, 5);
    Do(cluster, {"timeout S1", "run until leader S1", "run until commit 1", "demote S3", "run 1ms",
                 "expect members S1 {S1 S2 S3}->{S1 S2}+{S3}"});
    CHECK(ErrorFrom(cluster, "transfer S3") ==
          "S3 cannot become leader, because it is being removed as a voter");

    Do(cluster, {"put x 1 to S1 no-session", "run 100ms", "expect state S1 x=1", "transfer S2",
                 "run until leader S2 within 200ms"});
}

}  // namespace raft::sim::transfer_to_leaving_test
