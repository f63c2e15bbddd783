// Regression tests: with config-when-applied, a crash or a change of the option left servers in
// configurations in which none of them could be elected.
#include <doctest/doctest.h>

#include "tests/raft/sim/helpers.h"

namespace raft::sim::config_when_applied_test {

// S2 used to persist its promotion only in a later write than x. It restarted as a learner with
// the longer log, so it could neither campaign nor vote for S1.
TEST_CASE("config-when-applied: a promoted learner restarts as a voter if it has a later entry") {
    Cluster cluster;
    DoAll(cluster,
          "cluster 1 learners 1 extended; set config-when-applied on; set membership single; "
          "set latency 10ms; timeout S1; run until leader S1; run 200ms; cut S1 -> S2; promote S2; "
          "run 20ms; fsync S1 500ms; put x 1 to S1 no-session; run 15ms; heal; "
          "run until S2 holds 1:x=1; run 1500us; crash S1; crash S2; fsync S1 1ms; restart S1; "
          "restart S2; run 2s; expect leader S2");
}

// This stall remains, and docs/tools/fuzz.md lists it: S4 received its last entries before the
// joint configuration was committed, so no write could have recorded the commit.
TEST_CASE("config-when-applied: a learner with the longest log can still block a joint election") {
    Cluster cluster;
    DoAll(cluster,
          "cluster 3 learners 1 extended; set config-when-applied on; set latency 5ms; set "
          "max-entries 1; "
          "set inflight 1; timeout S1; run 200ms; fsync S1 10s; cut S1 -> S2; cut S1 -> S3; "
          "change {S1 S4}; put x 1 to S1 no-session; put y 1 to S1 as C2 no-session; "
          "put z 1 to S1 as C3 no-session; run 40ms; cut S1 -> S4; heal S1 -> S2; heal S1 -> S3; "
          "run until S2 commit 2 and S3 commit 2; crash S1; fsync S1 1ms; run 20ms; restart S1; "
          "heal; run 3s; expect no leader");
}

// S1 used to take its uncommitted removal for committed, and stopped campaigning.
TEST_CASE("config-when-applied: turning it on during a removal does not prevent elections") {
    for (const std::string_view toggle :
         {"set config-when-applied on", "set config-when-applied on; run 1s; crash S1; restart S1",
          "crash S1; set config-when-applied on; restart S1"}) {
        CAPTURE(toggle);
        Cluster cluster;
        DoAll(cluster,
              "cluster 2; set membership single; timeout S1; put x 1; run 100ms; isolate S1; "
              "remove S1; run 20ms; expect members S1 {S2}");
        DoAll(cluster, toggle);
        DoAll(cluster, "run 1s; heal; run 5s; expect leader S2; expect members S2 {S2}");
    }
}

TEST_CASE("config-when-applied: turning it off does not leave a joint configuration behind") {
    Cluster cluster;
    DoAll(cluster,
          "cluster 3; set config-when-applied on; timeout S1; put x 1; run 100ms; "
          "set apply manual; remove S3; run 100ms; expect S1 commit 2; "
          "set config-when-applied off; set apply auto; run 200ms; expect members S1 {S1 S2}");
}

TEST_CASE("config-when-applied: a restart after turning it on keeps the configuration") {
    for (const std::string_view toggle :
         {"like etcd; run 2s; crash S2", "like etcd; crash S2", "crash S2; like etcd"}) {
        CAPTURE(toggle);
        Cluster cluster;
        DoAll(cluster,
              "cluster 3; set membership single; timeout S1; run 100ms; remove S3; run 200ms");
        DoAll(cluster, toggle);
        DoAll(cluster, "restart S2; expect members S2 {S1 S2}");
    }
}

TEST_CASE("config-when-applied: a restart keeps a given configuration only if it is committed") {
    Cluster cluster;
    DoAll(cluster,
          "cluster 3 extended; set config-when-applied on; given S1 term 1 log [1:config{S1 S2}] "
          "commit 1; "
          "given S2 term 1 log [1:config{S1 S2}]; crash S1; crash S2; restart S1; restart S2; "
          "expect members S1 {S1 S2}; expect members S2 {S1 S2 S3}");
}

}  // namespace raft::sim::config_when_applied_test
