// Tests the `NodeOptions` switches that model how real systems deviate from the paper.
//
// Each is tested on and off, with an election timeout of 100.
#include <doctest/doctest.h>

#include "tests/protocol/helpers.h"

namespace raft::deviations_test {

namespace {

constexpr NodeOptions kPaper{.election_timeout_min = 100,
                             .election_timeout_max = 100,
                             .heartbeat = 10'000,
                             .check_quorum = true};

template <class Value>
Server With(Value NodeOptions::*option, Value value, Role role = Role::kFollower) {
    NodeOptions options = kPaper;
    options.*option = value;
    return Server({.servers = 3, .options = options, .log = {1, 1}, .term = 1, .role = role});
}

void HearS2(Server& server) {
    server.Step(Append({S2, S1, 1}, {.prev = {1, 2}}));
}

VoteVerdict Asked(Server& server, NodeId candidate, EntryId last = {1, 2}) {
    server.Step(VoteRequest({candidate, S1, 3}, last));
    return server.Events<VoteJudged>().at(0).verdict;
}

}  // namespace

TEST_CASE("deviations: Trust::kOwnTimer extends stickiness to the server's own timeout") {
    for (const bool own : {false, true}) {
        Server server = With(&NodeOptions::trust, own ? Trust::kOwnTimer : Trust::kMinimum);
        server.node.FixElectionTimeout(200);
        HearS2(server);
        server.Tick(150);
        CHECK(Asked(server, S3) == (own ? VoteVerdict::kLeaderNamed : VoteVerdict::kGranted));
    }
}

TEST_CASE("deviations: Trust::kNever rejects only non-members, and so allows no lease") {
    Server server = With(&NodeOptions::trust, Trust::kNever);
    HearS2(server);
    CHECK(Asked(server, S4) == VoteVerdict::kLeaderHeard);
    CHECK(Asked(server, S3) == VoteVerdict::kGranted);
    for (const Trust trust : {Trust::kMinimum, Trust::kNever}) {
        Network network(3, With(&NodeOptions::trust, trust).node.options());
        network.Elect(S1);
        CHECK(network[S1].node.LeaseLeft().has_value() == (trust == Trust::kMinimum));
    }
}

TEST_CASE("deviations: timer_runs_on extends the timer only if it would expire too soon") {
    Server server = With(&NodeOptions::timer_runs_on, true);
    server.Tick(30);
    HearS2(server);
    CHECK(server.node.UntilTimer() == 170);
    server.Tick(30);
    HearS2(server);
    CHECK(server.node.UntilTimer() == 140);
}

TEST_CASE("deviations: suspect_after delays the election unless the leader's connection closes") {
    Server server = With(&NodeOptions::suspect_after, Micros{700});
    HearS2(server);
    server.node.LeaderGone(S3);
    CHECK(server.node.UntilTimer() == 800);
    server.node.LeaderGone(S2);
    CHECK(server.node.UntilTimer() == 100);
}

TEST_CASE("deviations: quorum_timeout sets the CheckQuorum timeout; quorum_periodic polls") {
    Server quick = With(&NodeOptions::quorum_timeout, Micros{40}, Role::kLeader);
    quick.Tick(40);
    CHECK(quick.Events<RoleChanged>().at(0).reason == RoleReason::kQuorumTimeout);
    for (const bool periodic : {false, true}) {
        Server server = With(&NodeOptions::quorum_periodic, periodic, Role::kLeader);
        server.Tick(10);
        server.Step(Accept({S2, S1, 1}, 2));
        server.Tick(90);
        CHECK(server.node.UntilTimer() == (periodic ? 100 : 10));
    }
}

TEST_CASE("deviations: vote_needs_both rejects a log with a later term but fewer entries") {
    for (const bool both : {false, true}) {
        Server server = With(&NodeOptions::vote_needs_both, both);
        CHECK(Asked(server, S2, {2, 1}) ==
              (both ? VoteVerdict::kLogShorter : VoteVerdict::kGranted));
        CHECK(Asked(server, S2, {2, 2}) == VoteVerdict::kGranted);
    }
}

TEST_CASE("deviations: leader_disk makes entries or heartbeats wait for the leader's write") {
    for (const LeaderDisk disk : {LeaderDisk::kParallel, LeaderDisk::kFirst, LeaderDisk::kBlocks}) {
        Server server = With(&NodeOptions::leader_disk, disk, Role::kLeader);
        server.auto_persist = false;
        server.Propose(Put("x", "1"));
        CHECK(server.out.empty() == (disk == LeaderDisk::kFirst));
        server.Heartbeat();
        CHECK(server.out.empty() == (disk == LeaderDisk::kBlocks));
        server.out.clear();
        server.SaveAll();
        CHECK(server.out.empty() == (disk == LeaderDisk::kParallel));
    }
}

TEST_CASE("deviations: start_entries sets how many entries a new leader appends") {
    Network network(3, With(&NodeOptions::start_entries, std::uint32_t{3}).node.options());
    network.Elect(S1);
    CHECK(network[S1].node.commit_index() == 3);
}

}  // namespace raft::deviations_test
