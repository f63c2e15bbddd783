// Tests that an event's description gives the condition that actually decided it, with one script
// per condition.
#include <algorithm>
#include <string>

#include "raft/explain/events/describe.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::explain::reasons_test {

namespace {

// Returns whether the description of some event contains `part`.
bool Tells(const Cluster& cluster, std::string_view part) {
    return std::any_of(cluster.events().begin(), cluster.events().end(), [&](const Event& event) {
        return Describe(event).text.find(part) != std::string::npos;
    });
}

Cluster After(const std::vector<std::string_view>& lines) {
    Cluster cluster = ExtendedCluster();
    Do(cluster, lines);
    return cluster;
}

// S1 leads three servers by leases.
const std::vector<std::string_view> kLeased = {
    "seed 7",     "cluster 3 extended",  "set checkquorum on",
    "timeout S1", "run until leader S1", "run 200ms"};

}  // namespace

TEST_CASE("reasons: a vote rejected after a restart is not attributed to a live leader") {
    Cluster cluster = After(kLeased);
    Do(cluster, {"crash S3", "restart S3", "cut S1 S3", "cut S1 S2", "timeout S2",
                 "run until delivered RequestVote S2 S3 within 100ms"});

    Do(cluster, {"expect refused S3 S2 because restart", "expect refused S3 S2 because lease"});
    CHECK(ErrorFrom(cluster, "expect refused S3 S2 because leads") ==
          "S3 rejected S2 because it had just restarted");
    CHECK(Tells(cluster, "S3 ignored S2's RequestVote: it restarted"));
    CHECK_FALSE(Tells(cluster, "S3 ignored S2's RequestVote: it heard from a leader"));
}

TEST_CASE("reasons: a leader and a follower give different reasons for stickiness") {
    Cluster cluster = After(kLeased);
    Do(cluster,
       {"timeout S2", "run until delivered RequestVote S2 S1 within 100ms",
        "run until delivered RequestVote S2 S3 within 100ms", "expect refused S1 S2 because leads",
        "expect refused S1 S2 because lease", "expect refused S3 S2 because lease"});
    CHECK(ErrorFrom(cluster, "expect refused S3 S2 because restart") ==
          "S3 rejected S2 because it had recently heard from a leader");
    CHECK(Tells(cluster, "S1 ignored S2's RequestVote: it was itself the leader of term 1."));
}

TEST_CASE("reasons: an unmatched old entry that stays uncommitted is described") {
    const Cluster cluster =
        After({"seed 4", "cluster 3 extended", "set election-timeout 20s..30s",
               "set delivery manual", "given S1 term 1 vote S1 log [1:a=1 1:b=1 1:x=old] commit 2",
               "given S2 term 2 log [1:a=1 1:b=1 2:x=new] commit 3 role leader",
               "given S3 term 2 log [1:a=1 1:b=1 2:x=new] commit 3",
               "inject AppendEntries S2 -> S1 term=2 prev_index=2 prev_term=1 commit=3",
               "deliver AppendEntries S2 -> S1 last", "run 10ms", "expect S1 commit 2"});
    CHECK(Tells(cluster, "S1's commitIndex stopped at 2, below leaderCommit 3"));
}

TEST_CASE("reasons: ordinary heartbeats and entries hold nothing back") {
    const Cluster cluster =
        After({"seed 3", "cluster 5 extended", "run until leader", "load 50/s for 1s", "run 3s"});
    CHECK(AllNodeEvents<CommitHeldBack>(cluster).empty());
}

TEST_CASE("reasons: a leader without a lease says why it has none") {
    Cluster over = After(kLeased);
    Do(over, {"transfer S2 via S1", "get x from S1 mode lease", "run 8ms"});
    CHECK(Tells(over, "it had given up its lease for a leadership transfer"));
    CHECK_FALSE(Tells(over, "had no valid lease"));

    const Cluster off = After({"seed 7", "cluster 3 extended", "timeout S1", "run until leader S1",
                               "run 200ms", "get x from S1 mode lease", "run 100ms"});
    CHECK(Tells(off, "leases are disabled without CheckQuorum"));
}

TEST_CASE("reasons: a leader in a transfer is not described as a non-leader") {
    Cluster cluster = After(kLeased);
    Do(cluster, {"cut S1 S2", "transfer S2 via S1", "put x 1 to S1", "run 100ms"});
    CHECK(Tells(cluster, "S1 rejected a client command: a leadership transfer was in progress."));
    CHECK(Tells(cluster, "S1 rejected C1's \"write x=1\" and named no leader"));
    CHECK_FALSE(Tells(cluster, "was not the leader"));
}

TEST_CASE("reasons: a failed read names the change that caused it") {
    Cluster follower = After(kLeased);
    Do(follower, {"isolate S1", "get x from S2", "run 500ms"});
    CHECK(
        Tells(follower, "S2 abandoned a read: it no longer followed the leader that it had asked"));
    Cluster leader = After(kLeased);
    Do(leader, {"isolate S1", "get x from S1", "run 500ms"});
    CHECK(Tells(leader, "S1 abandoned a read: it had stepped down as leader."));
}

TEST_CASE(
    "reasons: a won election gives the vote count, for both halves of a joint configuration") {
    CHECK(Tells(After({"cluster 5 extended", "timeout S1", "run until leader S1"}),
                "S1 became leader of term 1: it won 3 of 5 votes, a majority."));

    Cluster joint =
        After({"seed 7", "cluster 4 extended", "timeout S1", "run until leader S1", "run 200ms"});
    Do(joint, {"hold AppendEntriesReply", "remove S1", "run 40ms", "crash S1", "timeout S2",
               "run until leader S2"});
    CHECK(Tells(joint, "it won 3 of 4 votes in the old configuration and 3 of 3 in the new."));
}

TEST_CASE("reasons: a stale read is called stale, and a current one is not") {
    Cluster cluster = After(kLeased);
    Do(cluster, {"put x 1", "run 300ms", "get x from S3 mode local", "run 50ms"});
    CHECK(Tells(cluster, "returned the value 1 from S3"));
    CHECK_FALSE(Tells(cluster, "stale read"));
    Do(cluster, {"isolate S3", "put x 2", "run 100ms", "get x from S3 mode local", "run 50ms"});
    CHECK(Tells(cluster, "was a stale read: S3 returned the value 1"));
}

}  // namespace raft::explain::reasons_test
