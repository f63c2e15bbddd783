// Regression test: if the leader crashed during an `add`, the new server stayed a learner, and no
// event said so.
#include <doctest/doctest.h>

#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::abandoned_promotion_test {

TEST_CASE("regression: a promotion that is lost in the leader's crash is reported") {
    Cluster cluster = ExtendedCluster({3, 0, 1});
    Do(cluster, {"timeout S1", "run until commit 1", "add S4", "run 20ms", "crash S1"});
    CHECK(AllNodeEvents<CatchUpEvent>(cluster).back().reason == CatchUpReason::kAbandoned);
}

}  // namespace raft::sim::abandoned_promotion_test
