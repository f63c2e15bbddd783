// Tests leader leases (§6.4.1).
//
// A lease starts with a heartbeat round that a majority acknowledges, and lasts the election
// timeout divided by the clock drift bound: here 1000 / 1.25 = 800. A leadership transfer voids it.
#include <doctest/doctest.h>

#include "tests/raft/protocol/helpers.h"

namespace raft::lease_test {

namespace {

NodeOptions Leasing() {
    return Extended({.election_timeout_min = 1000,
                     .election_timeout_max = 1000,
                     .heartbeat_interval = 100'000,
                     .check_quorum = true,
                     .clock_drift_bound = 1'250'000});
}

// S1 leads term 1 and has committed all of its log.
Server LeaderOf(std::shared_ptr<const Configuration> configuration,
                const NodeOptions& options = Leasing()) {
    return Server({.options = options,
                   .log = {1},
                   .term = 1,
                   .commit = 1,
                   .role = Role::kLeader,
                   .configuration = std::move(configuration)});
}

// Acknowledges the latest heartbeat round from each of `followers`.
void AnswerRound(Server& server, const std::vector<NodeId>& followers) {
    const std::uint64_t round = server.node.leading()->heartbeat_round;
    for (const NodeId id : followers) {
        server.Step(AcceptRound({id, S1, 1}, {.match = 1, .round = round}));
    }
}

std::vector<ReadReason> ReasonsOf(const Server& server) {
    std::vector<ReadReason> reasons;
    for (const auto& read : server.Events<ReadJudged>()) reasons.push_back(read.reason);
    return reasons;
}

using Reasons = std::vector<ReadReason>;

}  // namespace

TEST_CASE("lease: runs from the start of the acknowledged round, not from the reply") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Tick(100);
    server.Heartbeat();
    server.Tick(300);
    CHECK_FALSE(server.node.LeaseLeft().has_value());

    AnswerRound(server, {S2});

    CHECK(server.node.LeaseLeft() == Micros{500});
    server.Tick(499);
    CHECK(server.node.LeaseLeft() == Micros{1});
    server.Tick(1);
    CHECK_FALSE(server.node.LeaseLeft().has_value());
}

TEST_CASE("lease: an unacknowledged round does not extend it") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Heartbeat();
    AnswerRound(server, {S2});
    server.Tick(300);

    server.Heartbeat();
    CHECK(server.node.LeaseLeft() == Micros{500});
    AnswerRound(server, {S3});
    CHECK(server.node.LeaseLeft() == Micros{800});
}

TEST_CASE("lease: a late reply to an older round does not shorten it") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Heartbeat();
    const std::uint64_t older = server.node.leading()->heartbeat_round;
    server.Tick(300);
    server.Heartbeat();
    AnswerRound(server, {S2});

    server.Step(AcceptRound({S2, S1, 1}, {.match = 1, .round = older}));

    CHECK(server.node.LeaseLeft() == Micros{800});
}

TEST_CASE("lease: needs a majority of voters, and both majorities in a joint configuration") {
    Server five = LeaderOf(ConfigOf({S1, S2, S3, S4, S5}, {}, {S6}));
    five.Heartbeat();
    AnswerRound(five, {S2, S6});
    CHECK_FALSE(five.node.LeaseLeft().has_value());
    AnswerRound(five, {S3});
    CHECK(five.node.LeaseLeft().has_value());

    Server joint = LeaderOf(ConfigOf({S1, S4, S5}, {S1, S2, S3}));
    joint.Heartbeat();
    AnswerRound(joint, {S2, S3});
    CHECK_FALSE(joint.node.LeaseLeft().has_value());
    AnswerRound(joint, {S4});
    CHECK(joint.node.LeaseLeft().has_value());
}

TEST_CASE("lease: a round whose start time is no longer stored grants no lease") {
    for (const int since : {14, 15, 16, 17}) {
        CAPTURE(since);
        Server server = LeaderOf(VotersUpTo(3));
        server.Tick(100);
        server.Heartbeat();
        const std::uint64_t round = server.node.leading()->heartbeat_round;
        for (int i = 0; i < since; ++i) {
            server.Tick(1);
            server.Heartbeat();
        }

        server.Step(AcceptRound({S2, S1, 1}, {.match = 1, .round = round}));

        const bool remembered = since < static_cast<int>(LeaderLease::kRoundHistorySize);
        CHECK(server.node.LeaseLeft().has_value() == remembered);
        if (remembered) CHECK(server.node.LeaseLeft() == Micros{800 - since});
    }
}

TEST_CASE("lease: the first round starts when the election is won") {
    Server server({.servers = 3, .options = Leasing(), .log = {1}, .term = 1});
    server.Campaign();
    server.Tick(50);
    server.Step(VoteReply({S2, S1, 2}, true));
    REQUIRE(server.node.role() == Role::kLeader);
    server.Tick(100);

    server.Step(AcceptRound({S2, S1, 2}, {.match = 2, .round = 1}));

    CHECK(server.node.LeaseLeft() == Micros{700});
}

TEST_CASE("lease: requires CheckQuorum") {
    NodeOptions options = Leasing();
    options.check_quorum = false;
    Server server = LeaderOf(VotersUpTo(3), options);
    server.Heartbeat();

    AnswerRound(server, {S2, S3});

    CHECK_FALSE(server.node.LeaseLeft().has_value());
}

TEST_CASE("lease: a read is served immediately while the lease is valid") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Heartbeat();
    AnswerRound(server, {S2});

    server.Read(ReadMode::kLease, 7);

    REQUIRE(server.reads.size() == 1);
    CHECK(server.reads[0].read_index == 1);
    CHECK(ReasonsOf(server) == Reasons{ReadReason::kLeaderLeaseValid});
    CHECK(server.Events<ReadJudged>()[0].lease_remaining == 800);
    CHECK(server.out.empty());
    // On the leader, a follower-lease read uses the leader's lease.
    server.Read(ReadMode::kFollowerLease, 8);
    CHECK(ReasonsOf(server) == Reasons{ReadReason::kLeaderLeaseValid});
    server.Read(ReadMode::kReadIndex, 9);
    CHECK(ReasonsOf(server) == Reasons{ReadReason::kRoundBegun});
}

TEST_CASE("lease: after expiry, a read falls back to ReadIndex") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Heartbeat();
    AnswerRound(server, {S2});
    server.Tick(800);

    server.Read(ReadMode::kLease, 7);

    CHECK(server.reads.empty());
    CHECK(ReasonsOf(server) == Reasons{ReadReason::kNoLease, ReadReason::kRoundBegun});
    AnswerRound(server, {S2});
    CHECK(server.reads.size() == 1);
}

TEST_CASE("lease: revoked and disabled leases are reported differently from expired ones") {
    Server hands_over = LeaderOf(VotersUpTo(3));
    hands_over.Heartbeat();
    AnswerRound(hands_over, {S2, S3});
    hands_over.Transfer(S2);
    hands_over.Read(ReadMode::kLease, 7);
    CHECK(ReasonsOf(hands_over).at(0) == ReadReason::kLeaseRevoked);

    NodeOptions options = Leasing();
    options.check_quorum = false;
    Server without = LeaderOf(VotersUpTo(3), options);
    without.Heartbeat();
    AnswerRound(without, {S2, S3});
    without.Read(ReadMode::kLease, 7);
    CHECK(ReasonsOf(without).at(0) == ReadReason::kNoLeases);
}

TEST_CASE("lease: is void during a transfer, and permanently once TimeoutNow was sent") {
    Server revoked = LeaderOf(VotersUpTo(3));
    revoked.Heartbeat();
    AnswerRound(revoked, {S2, S3});
    revoked.Transfer(S2);
    REQUIRE(revoked.node.leading()->lease.forfeited());
    CHECK_FALSE(revoked.node.LeaseLeft().has_value());
    revoked.Tick(500);
    AnswerRound(revoked, {S3});
    revoked.Tick(500);
    REQUIRE_FALSE(revoked.node.leading()->transfer.has_value());
    revoked.Heartbeat();
    AnswerRound(revoked, {S2, S3});
    CHECK_FALSE(revoked.node.LeaseLeft().has_value());

    // If the transfer is aborted before TimeoutNow, the leader can hold a lease again.
    Server aborted = LeaderOf(VotersUpTo(3));
    aborted.Transfer(S2);
    aborted.Heartbeat();
    AnswerRound(aborted, {S3});
    CHECK_FALSE(aborted.node.LeaseLeft().has_value());
    aborted.Tick(500);
    AnswerRound(aborted, {S3});
    aborted.Tick(500);
    REQUIRE_FALSE(aborted.node.leading()->transfer.has_value());
    aborted.Heartbeat();
    AnswerRound(aborted, {S3});
    CHECK(aborted.node.LeaseLeft().has_value());
}

TEST_CASE("lease: changing the timing options voids it") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Heartbeat();
    AnswerRound(server, {S2});
    NodeOptions options = Leasing();
    options.election_timeout_min = 900;

    server.node.SetOptions(options);

    CHECK_FALSE(server.node.LeaseLeft().has_value());
    // A late reply to a round from before the change does not restore it.
    AnswerRound(server, {S3});
    CHECK_FALSE(server.node.LeaseLeft().has_value());
    server.Heartbeat();
    AnswerRound(server, {S3});
    CHECK(server.node.LeaseLeft() == Micros{720});
    // Unrelated options do not affect it.
    options.max_entries_per_append = 5;
    server.node.SetOptions(options);
    CHECK(server.node.LeaseLeft() == Micros{720});
    // A lower drift bound would lengthen it.
    options.clock_drift_bound = kRatioOne;
    server.node.SetOptions(options);
    CHECK_FALSE(server.node.LeaseLeft().has_value());
}

TEST_CASE("lease: a restarted server rejects votes for one election timeout") {
    Server server({.servers = 3, .options = Leasing(), .log = {1}, .term = 1});
    server.node.FixElectionTimeout(100'000);
    server.Restart();
    server.Tick(999);

    server.Step(VoteRequest({S3, S1, 5}, {1, 1}));
    CHECK(server.Events<VoteJudged>().at(0).verdict == VoteVerdict::kRestarted);
    CHECK(server.Events<VoteJudged>().at(0).time_since_leader_contact == 999);
    server.Tick(1);
    server.Step(VoteRequest({S3, S1, 5}, {1, 1}));
    CHECK(server.Events<VoteJudged>().at(0).verdict == VoteVerdict::kGranted);
}

TEST_CASE("lease: after a restart, a heartbeat becomes the reason for rejecting votes") {
    Server server({.servers = 3, .options = Leasing(), .log = {1}, .term = 1});
    server.Restart();
    server.Step(Append({S2, S1, 1}, {.prev = {1, 1}}));
    server.Tick(5);

    server.Step(VoteRequest({S3, S1, 5}, {1, 1}));

    CHECK(server.Events<VoteJudged>().at(0).verdict == VoteVerdict::kLeaderHeard);
    CHECK(server.Events<VoteJudged>().at(0).time_since_leader_contact == 5);
}

TEST_CASE("lease: a server that starts for the first time votes immediately") {
    Server server({.servers = 3, .options = Leasing()});
    server.Restart();
    // So does a server whose state was set with `ForceState`.
    Server given({.servers = 3, .options = Leasing(), .log = {1}, .term = 1});

    for (Server* const fresh : {&server, &given}) {
        fresh->Step(VoteRequest({S3, S1, 5}, {1, 1}));
        CHECK(fresh->Events<VoteJudged>().at(0).verdict == VoteVerdict::kGranted);
    }
}

TEST_CASE("lease: a single voter's lease never expires") {
    Server server = LeaderOf(VotersUpTo(1));

    server.Tick(5000);

    CHECK(server.node.LeaseLeft() == Micros{800});
}

}  // namespace raft::lease_test
