// Regression test: a correct server broke Rule Conformance if it granted a vote while
// `election-timeout` was briefly shorter. The vote restarted its timer with the shorter timeout,
// but the check kept the deadline from the last message of the leader.
#include <doctest/doctest.h>

#include "tests/raft/sim/helpers.h"

namespace raft::sim::shortened_timeout_test {

TEST_CASE("decision checks: a vote may restart the timer with a shortened timeout") {
    Cluster cluster;
    DoAll(cluster,
          "cluster 4 checked; set prevote log-only; set latency 2ms; timeout S2; run 100ms; "
          "set election-timeout 50ms..100ms; timeout S4; run 9ms; partition {S4} {S1 S2 S3}; "
          "set election-timeout 150ms..180ms; run until S1 precandidate within 50ms");
    CHECK(cluster.violations().empty());
}

}  // namespace raft::sim::shortened_timeout_test
