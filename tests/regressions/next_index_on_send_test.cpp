// Regression test: without pipelining, nextIndex advanced when a request was sent. In Figure 2 it
// advances when the request succeeds.
#include <doctest/doctest.h>

#include "tests/raft/sim/helpers.h"

namespace raft::sim::next_index_on_send_test {

TEST_CASE("regression: by default, nextIndex stays until the follower acknowledges the entry") {
    Cluster cluster;
    Do(cluster, {"cluster 3", "timeout S1", "put x 0", "run 100ms"});
    SUBCASE("the request is lost") {
        Do(cluster, {"cut S1 S2"});
    }
    SUBCASE("the reply is lost") {
        Do(cluster, {"cut S2 -> S1"});
    }

    Do(cluster, {"put x 1 to S1", "run 40ms", "expect S1 next S2 2 and S1 match S2 1"});
    // One heartbeat interval and one round trip.
    Do(cluster,
       {"heal", "run 90ms", "expect S1 next S2 3 and S1 match S2 2", "expect S2 commit 2"});
}

}  // namespace raft::sim::next_index_on_send_test
