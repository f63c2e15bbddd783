// A server that left, lost its disk and joined again never got the log.
//
// Reported of raft-rs (tikv/raft-rs#571): an answer that the server had given as a member before
// arrives after it has joined anew, in the same term. The leader takes it for one of now, and
// believes that the empty log holds those entries. It sends what follows them, is refused for ever,
// and takes each refusal for an old one, since it knows better. Our leader did the same.
//
// Goal:   §3.5, matchIndex is what a follower is known to hold; §4.2.1, a newcomer gets the log.
// Method: the answer is held back while its server leaves, is emptied and comes back.
#include <doctest/doctest.h>

#include "tests/sim/helpers.h"

namespace raft::sim::member_again_test {

TEST_CASE("membership: a reply sent before a server left is ignored after it rejoins") {
    Cluster cluster({.voters = 3, .learners = 0, .spare = 0}, 5);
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
