// Tests committing while follower leases are outstanding (raft-rules 29).
//
// A commit waits until every holder has the entry or its lease expires, and a new leader waits for
// its predecessor's leases. A lease lasts 400 on the follower and 500 on the leader. The election
// timeout is 1000.
#include <doctest/doctest.h>

#include "tests/raft/protocol/helpers.h"

namespace raft::lease_commit_test {

namespace {

NodeOptions Leasing() {
    return Extended({.election_timeout_min = 1000,
                     .election_timeout_max = 1000,
                     .heartbeat_interval = 100'000,
                     .check_quorum = true,
                     .follower_lease_duration = 400,
                     .clock_drift_bound = 1'250'000});
}

void Confirms(Server& server, NodeId id, Index match) {
    const std::uint64_t round = server.node.leading()->heartbeat_round;
    server.Step(AcceptRound({id, S1, 1}, {.match = match, .round = round, .clock = 7777}));
}

// S1 of three leads term 1; S2 has just been granted a lease, S3 has none.
Server LeaderWithHolder() {
    Server server({.servers = 3,
                   .options = Leasing(),
                   .log = {1},
                   .term = 1,
                   .commit = 1,
                   .role = Role::kLeader});
    server.Tick(600);
    server.Heartbeat();
    Confirms(server, S2, 1);
    server.Tick(401);
    server.Heartbeat();
    REQUIRE(server.ProgressOf(S2).lease_grant.expires_at() == server.node.clock() + 500);
    REQUIRE(server.ProgressOf(S3).lease_grant.expires_at() == 0);
    return server;
}

}  // namespace

TEST_CASE("holder: a commit waits until it has the entry") {
    Server server = LeaderWithHolder();
    server.Propose(Put("x", "1"));

    Confirms(server, S3, 2);
    CHECK(server.node.commit_index() == 1);
    REQUIRE(server.Events<CommitHeldBack>().size() == 1);
    const CommitHeldBack held = server.Events<CommitHeldBack>()[0];
    CHECK(held.reason == HoldBackReason::kLeaseHolder);
    CHECK(held.lease_holder == S2);
    CHECK(held.index == 2);
    CHECK(held.lease_remaining == 500);

    Confirms(server, S2, 2);
    CHECK(server.node.commit_index() == 2);
}

TEST_CASE("holder: a timer commits the entry when the lease expires") {
    Server server = LeaderWithHolder();
    server.Propose(Put("x", "1"));
    Confirms(server, S3, 2);
    CHECK(server.node.NextTimer()->timer == Timer::kLeases);
    CHECK(server.node.NextTimer()->remaining == 500);

    server.Tick(499);
    CHECK(server.node.commit_index() == 1);
    server.Tick(1);
    CHECK(server.node.commit_index() == 2);
    CHECK(server.node.NextTimer()->timer != Timer::kLeases);
}

TEST_CASE("holder: entries are committed up to the holder's matchIndex") {
    Server server = LeaderWithHolder();
    server.Propose(Put("x", "1"));
    server.Propose(Put("x", "2"));
    Confirms(server, S3, 3);
    REQUIRE(server.node.commit_index() == 1);

    Confirms(server, S2, 2);

    CHECK(server.node.commit_index() == 2);
}

TEST_CASE("holder: a removed holder delays commits until its lease expires") {
    Server server = LeaderWithHolder();
    server.Change({ChangeKind::kRemove, S2, {}});
    REQUIRE(server.node.configuration().joint());
    server.Tick(100);
    Confirms(server, S3, 2);
    Confirms(server, S2, 2);
    REQUIRE(server.node.log().last_index() == 3);
    REQUIRE(server.node.configuration() == *ConfigOf({S1, S3}));

    Confirms(server, S3, 3);
    CHECK(server.node.commit_index() == 2);
    CHECK(server.Events<CommitHeldBack>().at(0).reason == HoldBackReason::kRemovedHolder);
    CHECK(server.Events<CommitHeldBack>()[0].lease_holder == S2);
    server.Tick(399);
    CHECK(server.node.commit_index() == 2);
    server.Tick(1);
    CHECK(server.node.commit_index() == 3);
}

TEST_CASE("holder: removing a server without a lease keeps the wait for a removed holder") {
    Server server = LeaderWithHolder();
    server.Change({ChangeKind::kReplace, {}, {S1}});
    server.Tick(100);
    Confirms(server, S3, 2);
    Confirms(server, S2, 2);
    REQUIRE(server.node.configuration() == *VotersUpTo(1));

    CHECK(server.node.commit_index() == 2);
    server.Tick(399);
    CHECK(server.node.commit_index() == 2);
    server.Tick(1);
    CHECK(server.node.commit_index() == 3);
}

TEST_CASE("new leader: commits nothing until its predecessor's leases are over") {
    Server server({.servers = 3, .options = Leasing(), .log = {1}, .term = 1});
    server.Campaign();
    server.Step(VoteReply({S2, S1, 2}, true));
    server.Tick(100);

    server.Step(AcceptRound({S2, S1, 2}, {.match = 2}));
    CHECK(server.node.commit_index() == 0);
    REQUIRE(server.Events<CommitHeldBack>().size() == 1);
    CHECK(server.Events<CommitHeldBack>()[0].reason == HoldBackReason::kOlderLeases);
    CHECK(server.Events<CommitHeldBack>()[0].lease_remaining == 400);
    CHECK(server.node.NextTimer()->timer == Timer::kLeases);

    server.Tick(400);
    CHECK(server.node.commit_index() == 2);
}

TEST_CASE("new leader: does not wait if leases are disabled") {
    NodeOptions options = Leasing();
    options.follower_lease_duration = 0;
    Server server({.servers = 3, .options = options, .log = {1}, .term = 1});
    server.Campaign();
    server.Step(VoteReply({S2, S1, 2}, true));

    server.Step(AcceptRound({S2, S1, 2}, {.match = 2}));

    CHECK(server.node.commit_index() == 2);
}

TEST_CASE("holder: a delayed commit is reported once per index") {
    Server server = LeaderWithHolder();
    server.Propose(Put("x", "1"));
    Confirms(server, S3, 2);

    server.node.Saved(99);
    server.Tick(1);

    CHECK(server.Events<CommitHeldBack>().empty());
}

}  // namespace raft::lease_commit_test
