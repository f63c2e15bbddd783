// Regression test: a leader that steps down must keep its vote for the term (§3.4, Election Safety
// in Fig. 3.2).
//
// Reported for Hazelcast (hazelcast/hazelcast#16643), which cleared the vote when a leader lost its
// majority. Here S3 campaigns in the term that S1 wins, and its requests arrive after S1 has
// stepped down. With bug vote-for-all they are granted, and the term has two leaders.
#include <doctest/doctest.h>

#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::vote_of_a_leader_test {

namespace {

// Without no-ops all logs are equal, so only S1's vote for itself keeps S3 from winning.
Cluster LateRequest() {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0}, 5);
    Do(cluster,
       {"set noop off", "set checkquorum on", "timer S1 10s", "timer S2 10s", "timer S3 10s",
        "cut S1 S3", "hold RequestVote S3 ->", "timeout S3", "timeout S1", "run until leader S1",
        "cut S1 S2", "run until S1 follower within 1s", "run 200ms", "expect S1 term 1", "heal"});
    return cluster;
}

}  // namespace

TEST_CASE("vote: a leader that steps down keeps its vote for itself") {
    Cluster cluster = LateRequest();
    Do(cluster, {"release", "run 100ms", "expect S1 voted S1", "expect refused S1 S3 because vote",
                 "expect no leader", "expect not violation"});
}

TEST_CASE("vote: two votes in one term elect two leaders") {
    Cluster cluster = LateRequest();
    Do(cluster, {"break vote-for-all", "release", "run 100ms", "expect S3 leader",
                 "expect S3 term 1", "expect violation \"Election Safety\""});
}

}  // namespace raft::sim::vote_of_a_leader_test
