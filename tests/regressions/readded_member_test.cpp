// Regression test: a server that left, lost its disk and rejoined never received the log (§3.5,
// §4.2.1).
//
// Reported for raft-rs (tikv/raft-rs#571); our leader had the same bug. A reply from the earlier
// membership arrives after the server rejoins in the same term. The leader raises matchIndex, sends
// the entries after it, and ignores every rejection as stale.
#include <doctest/doctest.h>

#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::member_again_test {

TEST_CASE("membership: a reply sent before a server left is ignored after it rejoins") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0}, 5);
    Do(cluster, {"set prevote on",
                 "set checkquorum on",
                 "timeout S1",
                 "run until leader S1",
                 "put x 1 no-session",
                 "run until commit 2",
                 "hold AppendEntriesReply S3 -> S1",
                 "put y 2 no-session",
                 "run 20ms",
                 "crash S3",
                 "remove S3",
                 "run 200ms",
                 "expect members S1 {S1 S2}",
                 "wipe S3",
                 "restart S3",
                 "add S3 learner",
                 "release",
                 "run 1s",
                 "expect S1 term 1",
                 "expect S3 applied 3",
                 "expect state S3 y=2"});
}

}  // namespace raft::sim::member_again_test
