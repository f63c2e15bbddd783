// Regression test: a read waited forever for an acknowledgment from a removed server (§6.4).
//
// Reported for raft-rs (tikv/raft-rs#345); our leader had the same bug. After the removal the
// existing acknowledgments form a quorum, but that was rechecked only on the next reply. A sole
// remaining leader gets no replies, so all later reads blocked too.
#include <doctest/doctest.h>

#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::waiting_read_test {

TEST_CASE("reads: removing a voter can confirm a pending read") {
    Cluster cluster = ExtendedCluster({.voter_count = 2, .learner_count = 0, .spare_count = 0}, 5);
    Do(cluster, {"set membership single", "timeout S1", "run until leader S1", "put x 1 no-session",
                 "run until commit 2", "crash S2", "get x as C2", "run 200ms"});
    CHECK(ErrorFrom(cluster, "expect read C2 x=1") == "C2 has not completed a read of x");

    Do(cluster, {"remove S2", "run 100ms", "expect read C2 x=1", "get y", "run 100ms",
                 "expect read C1 y=none"});
}

// The read waited for the follower's last index, which the log never reached again.
TEST_CASE("reads: a follower-lease read does not wait for entries that were deleted") {
    Cluster cluster = ExtendedCluster({.voter_count = 5});
    DoAll(cluster,
          "set checkquorum on; set lease 600ms; set latency 10ms; timeout S1; run 1500ms; "
          "partition {S1 S2} {S3 S4 S5}; put x 1 to S1 no-session; put x 2 to S1 no-session; "
          "put x 3 to S1 no-session; run 30ms; get x from S2 as C2 mode follower-lease; run 2s");
    REQUIRE(cluster.requests().back().waiting());

    DoAll(cluster, "heal; run 2s; expect read C2 x=none; expect not violation");
}

}  // namespace raft::sim::waiting_read_test
