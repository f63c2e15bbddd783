// Regression test: commands that collect a node's events outside an input discarded the rest of its
// Ready. Here that is the request to apply the log, which apply-when-appended makes at once.
#include <doctest/doctest.h>

#include "tests/raft/sim/helpers.h"

namespace raft::sim::dropped_ready_test {

TEST_CASE("dropped Ready: a restart or a fixed timer does not lose a request to apply") {
    Cluster cluster;
    DoAll(cluster,
          "cluster 3; break apply-when-appended; timeout S1; run 100ms; put x 1; run 100ms; "
          "crash S2; restart S2; timer S2 200ms; run 200ms; expect state S2 x=1");
}

}  // namespace raft::sim::dropped_ready_test
