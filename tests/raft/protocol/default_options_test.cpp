// Tests what only a leader without extensions does: the no-op on demand, and heartbeats as retries.
#include <doctest/doctest.h>

#include "tests/raft/protocol/helpers.h"

namespace raft::default_options_test {

namespace {

// A leader of term 2 with an entry of term 1.
Server NewLeader(const NodeOptions& options = {}) {
    return Server({.servers = 3, .options = options, .log = {1}, .term = 2, .role = Role::kLeader});
}

// Returns how many heartbeats follow a write that was sent `age` before they are due.
std::size_t HeartbeatsAfterWrite(Server leader, Micros age) {
    leader.Tick(leader.node.options().heartbeat_interval - age);
    leader.Propose(Put("x", "1"));
    leader.Tick(age);
    return leader.out.size();
}

}  // namespace

TEST_CASE("no-op on demand: one is appended for reads or a change, and none for old entries") {
    Server leader = NewLeader();
    leader.Tick(50 * kMillisecond);
    CHECK(TermsOf(leader.node.log()) == Terms{1});
    SUBCASE("reads") {
        leader.Read(ReadMode::kReadIndex, 1);
        CHECK(leader.Events<LogChanged>().at(0).reason == LogReason::kNoopForRead);
        leader.Read(ReadMode::kReadIndex, 2);
    }
    SUBCASE("a change") {
        leader.node.PrepareChange();
        CHECK(leader.Change({ChangeKind::kRemove, S3}) == ChangeVerdict::kNoOwnCommit);
    }
    SUBCASE("follower leases") {
        leader.node.SetOptions({.check_quorum = true, .follower_lease_duration = kMillisecond});
        leader.Tick(50 * kMillisecond);
    }
    SUBCASE("after a transfer") {
        leader.Transfer(S2);
        leader.Read(ReadMode::kReadIndex, 1);
        CHECK(TermsOf(leader.node.log()) == Terms{1});
        leader.Tick(150 * kMillisecond);
    }
    CHECK(TermsOf(leader.node.log()) == Terms{1, 2});
}

TEST_CASE("heartbeat: the retries to a silent follower stop growing") {
    Server leader = NewLeader();
    for (int i = 0; i < 150; ++i) leader.Propose(Put("x", "1"));
    leader.Heartbeat();
    CHECK(BodiesTo<AppendEntries>(S2, leader.out).at(0).entries.size() == 100);
}

TEST_CASE("heartbeat: it does not repeat a request that has just left, unless it is needed") {
    constexpr Micros kAge = 10 * kMillisecond;
    CHECK(HeartbeatsAfterWrite(NewLeader(), kAge) == 0);
    CHECK(HeartbeatsAfterWrite(NewLeader(), 4 * kAge) == 2);
    CHECK(HeartbeatsAfterWrite(NewLeader({.heartbeat_interval = kAge}), kAge) == 2);
    CHECK(HeartbeatsAfterWrite(NewLeader({.heartbeat_interval = 14 * kAge}), kAge) == 2);
    CHECK(HeartbeatsAfterWrite(NewLeader({.check_quorum = true}), kAge) == 2);
    Server reading({.servers = 3, .options = {}, .log = {1}, .commit = 1, .role = Role::kLeader});
    reading.Read(ReadMode::kReadIndex, 1);
    CHECK(HeartbeatsAfterWrite(reading, kAge) == 2);
}

TEST_CASE("no-op on demand: a leader that inherits a change announces itself with one") {
    Network network(3, {}, 1);
    network.Elect(S1);
    network.Propose(S1, "x", "1");
    network[S1].Change({ChangeKind::kAddLearner, S4});
    network.DeliverAll();
    Server& server = network[S2];
    REQUIRE(server.node.configuration_pending());

    server.Campaign();
    server.Step({.from = S3, .to = S2, .term = 2, .body = RequestVoteReply{.vote_granted = true}});

    CHECK(TermsOf(server.node.log()) == Terms{1, 1, 2});
    CHECK(BodiesTo<AppendEntries>(S3, server.out).size() == 1);
}

TEST_CASE("naive backoff: a new member is sent the log from its start, or else the snapshot") {
    Server leader({.servers = 3, .options = {}, .log = {1, 1}, .commit = 2, .role = Role::kLeader});
    SUBCASE("the log") {
        leader.Change({ChangeKind::kAddLearner, S4});
        CHECK(BodiesTo<AppendEntries>(S4, leader.out).at(0).prev_log.index == 0);
    }
    SUBCASE("the snapshot, which the next heartbeat repeats") {
        leader.Compact();
        leader.Change({ChangeKind::kAddLearner, S4});
        CHECK(BodiesTo<InstallSnapshot>(S4, leader.out).size() == 1);
        leader.Heartbeat();
        CHECK(BodiesTo<InstallSnapshot>(S4, leader.out).size() == 1);
    }
}

}  // namespace raft::default_options_test
