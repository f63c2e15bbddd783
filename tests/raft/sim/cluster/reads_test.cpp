// Tests read modes in a cluster (§6.4): a confirmed read returns the latest state, from the leader
// or through a follower; weaker modes return local state.
#include <doctest/doctest.h>

#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::reads_test {

namespace {

// S1 leads, and everybody has applied x=1.
Cluster WithLeader() {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"timeout S1", "deliver all", "put x 1 to S1 no-session", "deliver all",
                 "heartbeat S1", "deliver all"});
    return cluster;
}

// S3 was cut off while x became 2.
Cluster Stale() {
    Cluster cluster = WithLeader();
    Do(cluster,
       {"isolate S3", "put x 2 to S1 no-session", "deliver all", "heartbeat S1", "deliver all"});
    return cluster;
}

const Request& Last(const Cluster& cluster) {
    return cluster.requests().back();
}

}  // namespace

TEST_CASE("read: the leader answers once a majority has confirmed it") {
    Cluster cluster = WithLeader();

    Do(cluster, {"get x from S1"});
    CHECK(Last(cluster).status == RequestStatus::kWaiting);
    CHECK(Last(cluster).read_mode == ReadMode::kReadIndex);
    CHECK(cluster.server(kS1).waiting_reads().size() == 1);

    Do(cluster, {"deliver all", "expect read C1 x=1"});
    CHECK(Last(cluster).status == RequestStatus::kDone);
    CHECK(cluster.server(kS1).waiting_reads().empty());
    // A read appends no entry.
    CHECK(cluster.server(kS1).node().log().last_index() == 2);
    CHECK(cluster.clients()[0].newest_seen_entry == EntryId{1, 2});
}

TEST_CASE("read: an absent key reads as none, and a failed expect reports the actual value") {
    Cluster cluster = WithLeader();
    CHECK(ErrorFrom(cluster, "expect read C1 y=none") == "C1 has not completed a read of y");

    Do(cluster, {"get y", "deliver all", "expect read C1 y=none", "get x", "deliver all"});

    CHECK(ErrorFrom(cluster, "expect read C1 y=1") == "C1's last read of y returned none");
    CHECK(ErrorFrom(cluster, "expect read C1 x=2") == "C1's last read of x returned 1");
}

TEST_CASE("read: an isolated leader serves no read, but a local read is stale") {
    Cluster cluster = WithLeader();
    Do(cluster, {"isolate S1", "timeout S2", "deliver all", "put x 2 to S2 no-session",
                 "deliver all", "get x from S1", "deliver all"});
    CHECK(Last(cluster).status == RequestStatus::kWaiting);

    Do(cluster, {"get x from S1 mode local", "expect read C1 x=1", "get x from S2", "deliver all",
                 "expect read C1 x=2", "heal", "heartbeat S2", "deliver all"});

    CHECK(cluster.requests()[2].status == RequestStatus::kRefused);
    CHECK(cluster.violations().empty());
}

TEST_CASE("read: a follower asks its leader, and answers from its own machine") {
    Cluster cluster = WithLeader();

    Do(cluster, {"get x from S2", "deliver all", "expect read C1 x=1"});

    CHECK(Last(cluster).last_contacted_server == kS2);
    CHECK(Count(cluster, MessageFate::kSent) > 0);
    Do(cluster, {"crash S2", "get x from S2"});
    CHECK(Last(cluster).status == RequestStatus::kFailed);
}

TEST_CASE("read: waits until the read index is applied") {
    Cluster cluster = WithLeader();
    Do(cluster, {"set apply manual", "put x 2 to S1 no-session", "deliver all", "get x from S1",
                 "deliver all"});
    CHECK(Last(cluster).status == RequestStatus::kWaiting);
    CHECK(cluster.server(kS1).waiting_reads()[0].read_index == 3);

    Do(cluster, {"apply S1", "expect read C1 x=2"});
}

TEST_CASE("read: fails if the server crashes; a retrying client tries another server") {
    Cluster cluster = WithLeader();
    Do(cluster, {"get x from S1", "crash S1"});
    CHECK(Last(cluster).status == RequestStatus::kFailed);

    Cluster patient = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(patient, {"timeout S1", "run until leader S1", "run 100ms", "put x 1", "run 200ms", "get x",
                 "crash S1", "run 3s", "expect read C1 x=1"});
    CHECK(Last(patient).attempt_count > 1);
    CHECK(patient.violations().empty());
}

TEST_CASE("read: is rejected by a server that knows no leader") {
    Cluster cluster = ManualCluster(3);

    Do(cluster, {"get x from S1", "get x from S2 mode lease"});

    CHECK(cluster.requests()[0].status == RequestStatus::kRefused);
    CHECK(Last(cluster).status == RequestStatus::kRefused);
}

TEST_CASE("read: default-read leader is refused after a step-down; an explicit mode overrides it") {
    Cluster cluster = ExtendedCluster({.voter_count = 3});
    DoAll(cluster,
          "set checkquorum on; set default-read leader; set forward on; timeout S1; run 1s; "
          "isolate S1; get x from S1 mode readindex; run 100ms");
    CHECK(Last(cluster).waiting());
    DoAll(cluster, "run 3s; get x from S1; run 100ms");
    CHECK(Last(cluster).status == RequestStatus::kRefused);
}

TEST_CASE("lease: a leader with a valid lease serves a read locally") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"set checkquorum on", "timeout S1", "run until leader S1", "run 200ms", "put x 1",
                 "run 200ms"});
    cluster.ClearEvents();
    Do(cluster, {"get x from S1 mode lease", "run 30ms", "expect read C1 x=1"});
    bool held = false;
    for (const ReadJudged& read : AllNodeEvents<ReadJudged>(cluster)) {
        held = held || read.reason == ReadReason::kLeaderLeaseValid;
    }
    CHECK(held);
}

TEST_CASE("local: returns the server's state, however stale") {
    Cluster cluster = Stale();

    Do(cluster, {"get x from S3 mode local", "expect read C1 x=1", "get x from S1 mode local",
                 "expect read C1 x=2"});
    CHECK(cluster.violations().empty());
}

TEST_CASE("snapshot: reads the latest snapshot, or the state machine if there is none") {
    Cluster cluster = WithLeader();

    Do(cluster,
       {"get x from S1 mode snapshot", "expect read C1 x=1", "snapshot S1",
        "put x 2 to S1 no-session", "deliver all", "get x from S1 mode snapshot",
        "expect read C1 x=1", "snapshot S1", "get x from S1 mode snapshot", "expect read C1 x=2"});
}

TEST_CASE("validated: a client rejects a state older than one that it has seen") {
    Cluster cluster = Stale();
    CHECK(cluster.clients()[0].newest_seen_entry == EntryId{1, 3});

    Do(cluster, {"get x from S3 mode validated"});
    CHECK(Last(cluster).status == RequestStatus::kRefused);
    const auto events = All<RequestEvent>(cluster);
    REQUIRE(events.size() >= 2);
    CHECK(events[events.size() - 2].step == RequestStep::kRejectedStale);
    CHECK(events[events.size() - 2].last_applied_entry == EntryId{1, 2});
    CHECK(ErrorFrom(cluster, "expect read C1 x=1") == "C1 has not completed a read of x");

    // A client that has seen nothing accepts it.
    Do(cluster, {"get x from S3 as C2 mode validated", "expect read C2 x=1",
                 "get x from S2 mode validated", "expect read C1 x=2"});
}

TEST_CASE("validated: after a stale reply, the client tries the next server") {
    Cluster cluster = Stale();
    Do(cluster, {"crash S1", "timeout S2", "deliver all"});
    // S1 is down, but C1 still believes that it leads. The client retries after a timeout.
    Do(cluster, {"heal", "set clock auto", "set delivery auto", "isolate S3",
                 "get x mode validated", "run 2s", "expect read C1 x=2"});
    CHECK(Last(cluster).last_contacted_server == kS2);

    // With only the stale server left, the client keeps retrying and accepts no stale value.
    Do(cluster, {"crash S2", "get x mode validated", "run 3s"});
    CHECK(Last(cluster).status == RequestStatus::kWaiting);
    CHECK(Last(cluster).attempt_count > 3);
    CHECK(Last(cluster).attempt_count < 60);
}

TEST_CASE("bug read-own-state: a deposed leader answers from its own state") {
    Cluster cluster = WithLeader();

    Do(cluster, {"break read-own-state", "isolate S1", "timeout S2", "deliver all",
                 "put x 2 to S2 no-session", "deliver all", "get x from S1", "expect read C1 x=1"});
}

TEST_CASE("local: a committed duplicate that is not yet applied does not make a read stale") {
    Cluster cluster = ManualCluster(3);
    Do(cluster,
       {"timeout S1", "deliver all", "increment x 1 to S1", "deliver all", "set apply manual",
        "retry C1 to S1", "deliver all", "get x from S1 as C2 mode local", "deliver all"});
    REQUIRE(Last(cluster).commit_index_at_creation >
            cluster.server(kS1).state_machine().last_applied());
    CHECK(Last(cluster).result_value == "1");
    CHECK_FALSE(Last(cluster).is_stale);
}

}  // namespace raft::sim::reads_test
