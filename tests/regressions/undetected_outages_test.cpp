// Regression test: three kinds of outage were not reported as stalls (§3.9).
//
// Any leader counted as working. The outages, all reported from real clusters: a leader whose
// replies are lost keeps leading; an old leader's replies block a vote that a new one needs; and a
// server that receives nothing deposes leader after leader. A normal failover must not count as a
// stall, however long the timeouts are.
#include <doctest/doctest.h>

#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::outages_unseen_test {

TEST_CASE("outage: a leader that can send but not receive, without CheckQuorum") {
    for (const char* asked : {"put x 1", "put x 1 to S1 no-session", "get x", "remove S3"}) {
        CAPTURE(asked);
        Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
        Do(cluster,
           {"timeout S1", "run until leader S1", "run until commit 1", "cut S2 -> S1",
            "cut S3 -> S1", "run 10s", "expect not violation \"Liveness\"", asked, "run 5s",
            "expect S1 leader", "expect S1 term 1", "expect violation \"Liveness\""});
        REQUIRE(cluster.stalls().size() == 1);
        const StallEvent& stall = cluster.stalls()[0];
        CHECK(stall.kind == Stall::kAlone);
        CHECK(stall.cause == StallCause::kMinority);
        CHECK(stall.count == 1);
        CHECK(stall.majority_size == 2);
    }
}

TEST_CASE("outage: with pre-vote only, an old leader keeps a follower that the majority needs") {
    for (const char* timeouts : {"150ms..300ms", "1s..2s"}) {
        CAPTURE(timeouts);
        Cluster cluster = ExtendedCluster();
        Do(cluster,
           {std::string("set election-timeout ") + timeouts, "set prevote on", "timeout S4",
            "run until leader S4", "run until commit 1", "partition {S1 S2 S3} {S4} {S5}",
            "heal S3 S4", "put x 1 no-session", "run 15s", "expect S4 leader",
            "expect refused S3 S1 because lease", "expect violation \"Liveness\""});
        REQUIRE(cluster.stalls().size() == 1);
        CHECK(cluster.stalls()[0].cause == StallCause::kMinority);
        CHECK(cluster.stalls()[0].count == 2);
        CHECK(cluster.stalls()[0].majority_size == 3);

        // CheckQuorum ends the outage.
        Do(cluster, {"set checkquorum on", "run 15s", "expect leader holds 1:x=1"});
        CHECK(cluster.stalls().size() == 1);
    }
}

TEST_CASE("outage: a server that cannot receive deposes one leader after another") {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        CAPTURE(seed);
        Cluster cluster =
            ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0}, seed);
        Do(cluster, {"timeout S1", "run until leader S1", "cut S1 -> S3", "cut S2 -> S3", "run 10s",
                     "expect violation \"Liveness\""});
        REQUIRE(cluster.stalls().size() == 1);
        CHECK(cluster.stalls()[0].kind == Stall::kLeaderChurn);
        CHECK(cluster.stalls()[0].cause == StallCause::kDeposed);
    }
}

TEST_CASE("outage: a normal failover is not a stall, however long the timeouts are") {
    for (const char* timeouts : {"3s..6s", "20s..30s"}) {
        CAPTURE(timeouts);
        Cluster cluster = ExtendedCluster();
        Do(cluster, {std::string("set election-timeout ") + timeouts, "timeout S1",
                     "run until leader S1", "put x 1", "run 1s", "crash S1", "put x 2",
                     "run until leader holds 2:x=2 and answered within 120s",
                     "expect not violation \"Liveness\""});
    }
}

}  // namespace raft::sim::outages_unseen_test
