// Regression test: a read waited forever for an acknowledgment from a removed server (§6.4).
//
// Reported for raft-rs (tikv/raft-rs#345); our leader had the same bug. After the removal the
// existing acknowledgments form a quorum, but that was rechecked only on the next reply. A sole
// remaining leader gets no replies, so all later reads blocked too.
#include <doctest/doctest.h>

#include "tests/sim/helpers.h"

namespace raft::sim::waiting_read_test {

TEST_CASE("reads: removing a voter can confirm a pending read") {
    Cluster cluster({.voters = 2, .learners = 0, .spare = 0}, 5);
    Do(cluster, {"set membership single", "timeout S1", "run until leader S1", "put x 1 no-session",
                 "run until commit 2", "crash S2", "get x as C2", "run 200ms"});
    CHECK(ErrorFrom(cluster, "expect read C2 x=1") == "C2 has not completed a read of x");

    Do(cluster, {"remove S2", "run 100ms", "expect read C2 x=1", "get y", "run 100ms",
                 "expect read C1 y=none"});
}

}  // namespace raft::sim::waiting_read_test
