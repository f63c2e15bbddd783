// Regression test: speeding a clock up a millionfold lost the server's timer, because its reading
// at the old deadline overflowed.
#include <doctest/doctest.h>

#include "tests/raft/sim/helpers.h"

namespace raft::sim::clock_sped_up_test {

TEST_CASE("regression: a timer fires after its clock went from the slowest to the fastest") {
    Cluster cluster({1});
    Do(cluster,
       {"set election-timeout 10s", "clock S1 0.001", "run 20s", "clock S1 1000", "run 20ms"});
    CHECK(cluster.leader() == kS1);
}

}  // namespace raft::sim::clock_sped_up_test
