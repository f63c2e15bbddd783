// Tests follower leases (raft-rules 29): granting, expiry and what the leader must wait for.
//
// A lease is measured from the follower's own timestamp and lasts 400 on the follower and 500 on
// the leader. Commits wait for lease holders, and a new leader waits for its predecessor's leases.
// The election timeout is 1000.
#include <doctest/doctest.h>

#include "tests/raft/protocol/helpers.h"

namespace raft::follower_lease_test {

namespace {

NodeOptions Leasing() {
    return Extended({.election_timeout_min = 1000,
                     .election_timeout_max = 1000,
                     .heartbeat_interval = 100,
                     .check_quorum = true,
                     .follower_lease_duration = 400,
                     .clock_drift_bound = 1'250'000});
}

// S1 of `servers` leads term 1, and has committed all of its log.
Server LeaderOf(std::uint32_t servers, const NodeOptions& options = Leasing()) {
    Server server({.servers = servers,
                   .options = options,
                   .log = {1},
                   .term = 1,
                   .commit = 1,
                   .role = Role::kLeader});
    // Let the leases of earlier leaders expire.
    for (int i = 0; i < 6; ++i) {
        server.Tick(99);
        server.Heartbeat();
        for (std::uint32_t n = 2; n <= servers; ++n) {
            const std::uint64_t round = server.node.leading()->heartbeat_round;
            server.Step(AcceptRound({NodeId{n}, S1, 1}, {.match = 1, .round = round}));
        }
    }
    return server;
}

// Acknowledges the latest heartbeat round from `id`, with the follower's timestamp `clock`.
void Confirms(Server& server, NodeId id, Micros clock, Index match = 1) {
    const std::uint64_t round = server.node.leading()->heartbeat_round;
    server.Step(AcceptRound({id, S1, 1}, {.match = match, .round = round, .clock = clock}));
}

Micros GrantedTo(const Server& server, NodeId id) {
    const auto sent = BodiesTo<AppendEntries>(id, server.out);
    return sent.empty() ? 0 : sent[0].lease_duration;
}

// Returns S2 as a follower of S1 in term 1, with its clock at 1000.
Server FollowerOfS1() {
    Server server({.id = S2, .servers = 3, .options = Leasing(), .log = {1}, .term = 1});
    server.node.FixElectionTimeout(100'000);
    server.Tick(1000 - server.node.clock());
    return server;
}

Message Grant(Micros length, Micros since) {
    AppendEntries append;
    append.prev_log = {1, 1};
    append.leader_commit = 1;
    append.round = 1;
    append.lease_duration = length;
    append.lease_start = since;
    return {S1, S2, 1, append};
}

}  // namespace

TEST_CASE("grant: is sent with a heartbeat, once the follower has reported its clock") {
    Server server = LeaderOf(3);
    server.Heartbeat();
    CHECK(GrantedTo(server, S2) == 0);
    Confirms(server, S2, 7777);

    server.Heartbeat();

    const auto sent = BodiesTo<AppendEntries>(S2, server.out);
    REQUIRE(sent.size() == 1);
    CHECK(sent[0].lease_duration == 400);
    CHECK(sent[0].lease_start == 7777);
    CHECK(server.ProgressOf(S2).lease_grant.expires_at() == server.node.clock() + 500);
    CHECK(GrantedTo(server, S3) == 0);
}

TEST_CASE("grant: a reordered reply does not move the follower's timestamp back") {
    Server server = LeaderOf(3);
    Confirms(server, S2, 7777);
    Confirms(server, S2, 7000);

    CHECK(server.ProgressOf(S2).lease_grant.follower_clock() == 7777);
}

TEST_CASE("grant: is not sent with entries, or when leases are disabled") {
    Server server = LeaderOf(3);
    Confirms(server, S2, 7777);
    server.Propose(Put("x", "1"));
    CHECK(GrantedTo(server, S2) == 0);

    NodeOptions options = Leasing();
    options.follower_lease_duration = 0;
    Server off = LeaderOf(3, options);
    Confirms(off, S2, 7777);
    off.Heartbeat();
    CHECK(GrantedTo(off, S2) == 0);
}

TEST_CASE("grant: is sent with a request that is repeated in place of a heartbeat") {
    NodeOptions options = Leasing();
    options.max_inflight = 1;
    Server server = LeaderOf(3, options);
    Confirms(server, S2, 7777);
    server.Propose(Put("x", "1"));
    CHECK(GrantedTo(server, S2) == 0);

    server.Heartbeat();

    CHECK(BodiesTo<AppendEntries>(S2, server.out).at(0).entries.size() == 1);
    CHECK(GrantedTo(server, S2) == 400);
}

TEST_CASE("grant: is not sent to a follower that lacks committed entries") {
    Server server = LeaderOf(3);
    server.Propose(Put("x", "1"));
    Confirms(server, S3, 5555, 2);
    Confirms(server, S2, 7777, 1);
    REQUIRE(server.node.commit_index() == 2);

    server.Heartbeat();

    CHECK(GrantedTo(server, S2) == 0);
    CHECK(GrantedTo(server, S3) == 400);
}

TEST_CASE("grant: not before an entry of the leader's own term is committed") {
    Server server({.servers = 3, .options = Leasing(), .log = {1}, .term = 1, .commit = 1});
    server.Campaign();
    server.Step(VoteReply({S2, S1, 2}, true));
    server.Step(AcceptRound({S2, S1, 2}, {.match = 2, .round = 1, .clock = 7777}));
    REQUIRE(server.node.LeaseLeft().has_value());
    REQUIRE(server.node.commit_index() == 1);

    server.Heartbeat();

    CHECK(GrantedTo(server, S2) == 0);
}

TEST_CASE("grant: only while the leader's own lease holds") {
    Server server = LeaderOf(3);
    Confirms(server, S2, 7777);
    server.node.SetOptions([] {
        NodeOptions options = Leasing();
        options.election_timeout_min = 999;
        return options;
    }());
    REQUIRE_FALSE(server.node.LeaseLeft().has_value());

    server.Heartbeat();
    CHECK(GrantedTo(server, S2) == 0);
    CHECK(server.ProgressOf(S2).lease_grant.expires_at() == 0);

    Confirms(server, S2, 7999);
    server.Heartbeat();
    CHECK(GrantedTo(server, S2) == 400);
}

TEST_CASE("grant: is not renewed without a reply since the last grant") {
    Server server = LeaderOf(3);
    Confirms(server, S2, 7777);
    server.Heartbeat();
    REQUIRE(GrantedTo(server, S2) == 400);
    const Micros until = server.ProgressOf(S2).lease_grant.expires_at();

    for (int i = 0; i < 4; ++i) {
        server.Heartbeat();
        CHECK(GrantedTo(server, S2) == 0);
    }

    CHECK(server.ProgressOf(S2).lease_grant.expires_at() == until);
}

TEST_CASE("grant: renewals are staggered, so that leases do not all expire together") {
    Server server = LeaderOf(5);
    for (const NodeId id : {S2, S3, S4, S5}) Confirms(server, id, 7777);
    server.Heartbeat();
    for (const NodeId id : {S2, S3, S4, S5}) REQUIRE(GrantedTo(server, id) == 400);
    for (const NodeId id : {S2, S3, S4, S5}) Confirms(server, id, 7788);

    // Each lease is renewed within two rounds (half its duration), so half of them in each round.
    std::vector<NodeId> first;
    std::vector<NodeId> second;
    for (std::vector<NodeId>* const renewed : {&first, &second}) {
        server.Tick(50);
        server.Heartbeat();
        for (const NodeId id : {S2, S3, S4, S5}) {
            if (GrantedTo(server, id) != 0) renewed->push_back(id);
        }
        for (const NodeId id : {S2, S3, S4, S5}) Confirms(server, id, 8888);
    }
    CHECK(first.size() == 2);
    CHECK(second.size() == 2);
    CHECK(first != second);
}

TEST_CASE("grant: an expired lease is renewed out of turn") {
    Server server = LeaderOf(3);
    for (const NodeId id : {S2, S3}) Confirms(server, id, 7777);
    server.Heartbeat();
    for (const NodeId id : {S2, S3}) REQUIRE(GrantedTo(server, id) == 400);
    for (const NodeId id : {S2, S3}) Confirms(server, id, 7788);

    server.Tick(600);

    for (const NodeId id : {S2, S3}) CHECK(GrantedTo(server, id) == 400);
}

TEST_CASE("follower lease: runs from the follower's timestamp, however late the grant arrives") {
    Server server = FollowerOfS1();

    server.Step(Grant(400, 900));

    CHECK(server.node.LeaseLeft() == Micros{300});
    CHECK(server.Events<LeaseTaken>().at(0).reason == LeaseReason::kGranted);
    CHECK(server.Events<LeaseTaken>()[0].lease_remaining == 300);
    server.Tick(100);
    server.Step(Grant(400, 1050));
    CHECK(server.node.LeaseLeft() == Micros{350});
    CHECK(server.Events<LeaseTaken>().at(0).reason == LeaseReason::kRenewed);
    server.Tick(350);
    CHECK_FALSE(server.node.LeaseLeft().has_value());
}

TEST_CASE("follower lease: an expired grant, or one that ends earlier, is ignored") {
    Server server = FollowerOfS1();
    server.Step(Grant(400, 600));
    CHECK_FALSE(server.node.LeaseLeft().has_value());
    CHECK(server.Events<LeaseTaken>().empty());

    server.Step(Grant(400, 900));
    server.Step(Grant(400, 800));
    CHECK(server.node.LeaseLeft() == Micros{300});
    CHECK(server.Events<LeaseTaken>().empty());
}

TEST_CASE("follower lease: a timestamp from before a restart or from the future is ignored") {
    Server server = FollowerOfS1();
    const Micros before = server.node.clock();
    server.Restart();
    const Micros now = server.node.clock();

    server.Step(Grant(400, before));
    CHECK_FALSE(server.node.LeaseLeft().has_value());
    server.Step(Grant(400, now + 1));
    CHECK_FALSE(server.node.LeaseLeft().has_value());
    server.Step(Grant(400, now));
    CHECK(server.node.LeaseLeft() == Micros{400});
}

TEST_CASE("follower lease: a shorter lease or another drift bound ends it, and earlier grants") {
    NodeOptions shorter = Leasing();
    shorter.follower_lease_duration = 100;
    NodeOptions other_bound = Leasing();
    other_bound.clock_drift_bound = 2'000'000;
    for (const NodeOptions& options : {shorter, other_bound}) {
        Server server = FollowerOfS1();
        server.Step(Grant(400, 1000));
        REQUIRE(server.node.LeaseLeft().has_value());

        server.node.SetOptions(options);

        CHECK_FALSE(server.node.LeaseLeft().has_value());
        server.Tick(1);
        server.Step(Grant(400, 1000));
        CHECK_FALSE(server.node.LeaseLeft().has_value());
        server.Step(Grant(100, 1001));
        CHECK(server.node.LeaseLeft() == Micros{100});
    }
}

TEST_CASE("follower lease: the duration must be positive and is capped by the local option") {
    Server server = FollowerOfS1();
    server.Step(Grant(-5, 1000));
    server.Step(Grant(0, 1000));
    CHECK_FALSE(server.node.LeaseLeft().has_value());

    server.Step(Grant(99'999, 1000));

    CHECK(server.node.LeaseLeft() == Micros{400});
}

TEST_CASE("follower lease: is accepted with a heartbeat whose prevLogIndex is below commitIndex") {
    Server server = FollowerOfS1();
    server.Step(Append({S1, S2, 1}, {.prev = {1, 1}, .entries = {1}, .commit = 2}));

    server.Step(Grant(400, 1000));

    CHECK(server.Events<AppendJudged>().at(0).verdict == AppendVerdict::kAccepted);
    CHECK(server.node.LeaseLeft() == Micros{400});
}

TEST_CASE("follower lease: a rejected heartbeat grants no lease") {
    Server server = FollowerOfS1();
    Message message = Grant(400, 1000);
    std::get<AppendEntries>(message.body).prev_log = {1, 9};

    server.Step(message);

    CHECK_FALSE(server.node.LeaseLeft().has_value());
}

TEST_CASE("follower lease: ends with a new term or a restart") {
    Server server = FollowerOfS1();
    server.Step(Grant(400, 1000));
    Server other = server;

    server.Step(Append({S3, S2, 2}, {.prev = {1, 1}}));
    CHECK_FALSE(server.node.LeaseLeft().has_value());
    other.Restart();
    CHECK_FALSE(other.node.LeaseLeft().has_value());
}

TEST_CASE("follower lease: every reply carries the follower's timestamp") {
    Server server = FollowerOfS1();

    server.Step(Grant(0, 0));
    CHECK(BodiesOf<AppendEntriesReply>(server.out).at(0).follower_clock == 1000);
    server.Step(Append({S1, S2, 1}, {.prev = {1, 9}}));
    CHECK(BodiesOf<AppendEntriesReply>(server.out).at(0).follower_clock == 1000);
    server.Step(Append({S1, S2, 1}, {}));
    CHECK(BodiesOf<AppendEntriesReply>(server.out).at(0).follower_clock == 1000);
}

TEST_CASE("lease read: a lease holder reads at its last log index") {
    Server server = FollowerOfS1();
    server.Step(Grant(400, 1000));
    server.Step(Append({S1, S2, 1}, {.prev = {1, 1}, .entries = {1, 1}}));

    server.Read(ReadMode::kFollowerLease, 7);

    REQUIRE(server.reads.size() == 1);
    CHECK(server.reads[0].read_index == 3);
    CHECK(server.Events<ReadJudged>().at(0).reason == ReadReason::kFollowerLeaseValid);
    CHECK(server.out.empty());
}

TEST_CASE("lease read: without a lease, the follower redirects to the leader") {
    Server server = FollowerOfS1();
    server.Step(Grant(400, 1000));
    server.Tick(400);

    server.Read(ReadMode::kFollowerLease, 7);

    REQUIRE(server.reads.size() == 1);
    CHECK(server.reads[0].failed);
    CHECK(server.reads[0].leader_hint == S1);
    CHECK(server.Events<ReadJudged>().at(0).reason == ReadReason::kNoLease);
}

}  // namespace raft::follower_lease_test
