// Regression test: with pre-vote and without CheckQuorum, a stale leader blocked elections forever.
//
// The pre-candidate joined after that leader was cut off, so the leader never contacts it and never
// sees its term. The leader, or a follower of it, rejected every pre-vote.
#include <doctest/doctest.h>

#include "tests/raft/sim/helpers.h"

namespace raft::sim::prevote_stale_leader_test {

TEST_CASE("stale leader: it gives way to a pre-candidate that is not in its configuration") {
    Cluster cluster;
    DoAll(cluster,
          "cluster 3 spare 2 extended; set prevote on; timeout S1; run 200ms; isolate S1; run 2s; "
          "change {S1 S4 S5}; run 3s; expect members S4 {S1 S4 S5}; crash S2; crash S3; crash S5; "
          "crash S4; restart S4; expect S1 leader; heal; run 2s; expect S4 leader");
}

TEST_CASE("stale leader: its follower gives way if the pre-candidate does not ask the leader") {
    Cluster cluster;
    DoAll(cluster,
          "cluster 5 spare 2 extended; set prevote on; timeout S1; run 200ms; "
          "partition {S1 S2} {S3 S4 S5 S6 S7}; run 2s; change {S2 S6 S7}; run 3s; "
          "expect members S6 {S2 S6 S7}; crash S3; crash S4; crash S5; crash S7; crash S6; "
          "restart S6; expect S1 leader; heal; run 2s; expect S6 leader");
}

TEST_CASE("stale leader: a removed server with a higher term causes only one election") {
    Cluster cluster;
    DoAll(cluster,
          "cluster 4 extended; set prevote on; given S4 term 7; isolate S4; timeout S1; run 200ms; "
          "remove S4; run 200ms; expect leader S1; heal; run 5s; expect leader");
    CHECK(cluster.highest_term() == 8);
}

}  // namespace raft::sim::prevote_stale_leader_test
