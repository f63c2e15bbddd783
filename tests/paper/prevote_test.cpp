// Tests the dissertation's claims about pre-vote, with a partitioned server that rejoins.
//
// Covers §9.6, and §4.2.3 on why comparing logs alone does not prevent disruption.
#include <doctest/doctest.h>

#include "tests/raft/protocol/helpers.h"

namespace raft::prevote_test {

namespace {

NodeOptions PreVoteOptions() {
    NodeOptions options = Extended();
    options.prevote = PreVote::kOn;
    return options;
}

Message AskPreVote(const Route& route, EntryId last) {
    return {route.from, route.to, route.term, RequestVote{last, true, false}};
}

bool GrantedBy(const Server& server) {
    const auto replies = BodiesOf<RequestVoteReply>(server.out);
    REQUIRE(replies.size() == 1);
    CHECK(replies[0].is_pre_vote);
    return replies[0].vote_granted;
}

// S1 leads. S3 is partitioned and times out five times, and then the partition heals.
Network WithRejoining(const NodeOptions& options) {
    Network network(3, options);
    network.Elect(S1);
    network.Heartbeat(S1);
    network.cut_off = {S3};
    for (int timeout = 0; timeout < 5; ++timeout) {
        network[S3].Tick(options.election_timeout_max);
        network.DeliverAll();
    }
    network.cut_off = {};
    return network;
}

}  // namespace

TEST_CASE("§9.6: without pre-votes a server that rejoins deposes the leader with its term") {
    Network network = WithRejoining({});
    CHECK(network[S3].node.current_term() == 6);

    network[S3].Tick(kSecond);
    network.DeliverAll();

    CHECK(network[S1].node.role() == Role::kFollower);
    CHECK(network[S1].node.current_term() > 6);
}

TEST_CASE("§9.6: with pre-votes a server that is cut off never raises its term") {
    Network network = WithRejoining(PreVoteOptions());

    CHECK(network[S3].node.role() == Role::kPreCandidate);
    CHECK(network[S3].node.current_term() == 1);
    CHECK_FALSE(network[S3].node.voted_for() == S3);
}

TEST_CASE("§9.6: with pre-votes a server that rejoins disturbs nobody and follows again") {
    Network network = WithRejoining(PreVoteOptions());

    network[S3].Tick(kSecond);
    network.DeliverAll();
    CHECK(network[S1].node.role() == Role::kLeader);
    network.Heartbeat(S1);

    CHECK(network[S3].node.role() == Role::kFollower);
    CHECK(network[S3].node.leader() == S1);
    for (const Server& server : network.servers()) CHECK(server.node.current_term() == 1);
}

TEST_CASE("§9.6: a pre-candidate increments its term once a majority grants pre-votes") {
    Network network(5, PreVoteOptions());
    network[S1].Tick(kSecond);
    CHECK(network[S1].node.current_term() == 0);
    CHECK(BodiesOf<RequestVote>(network[S1].out).size() == 4);
    network.Collect();
    const std::vector<Message> questions = std::exchange(network.in_flight, {});

    // Its own pre-vote and one grant are two of five; a second grant makes a majority.
    network.Deliver(questions[0]);
    network.Deliver(network.in_flight.back());
    CHECK(network[S1].node.role() == Role::kPreCandidate);
    network.Deliver(questions[1]);
    network.Deliver(network.in_flight.back());
    CHECK(network[S1].node.role() == Role::kCandidate);
    CHECK(network[S1].node.current_term() == 1);

    network.DeliverAll();
    CHECK(network[S1].node.role() == Role::kLeader);
}

TEST_CASE("§9.6: granting a pre-vote changes neither the voter's term, vote nor timer") {
    Server server({.options = PreVoteOptions(), .log = {1}, .term = 1, .vote = S1});
    server.Tick(10 * kMillisecond);

    for (const NodeId candidate : {S2, S3, S4}) {
        server.Step(AskPreVote({candidate, S1, 2}, {1, 1}));
        CHECK(GrantedBy(server));
    }

    CHECK(server.node.current_term() == 1);
    CHECK(server.node.voted_for() == S1);
    CHECK(server.node.election_elapsed() == 10 * kMillisecond);
    CHECK_FALSE(server.ready.must_save());
}

TEST_CASE("§9.6: a pre-vote is granted only to a log that is at least as up-to-date") {
    Server server({.options = PreVoteOptions(), .log = {1, 2}, .term = 2});

    server.Step(AskPreVote({.term = 3}, {1, 5}));
    CHECK_FALSE(GrantedBy(server));
    server.Step(AskPreVote({.term = 3}, {2, 1}));
    CHECK_FALSE(GrantedBy(server));
    server.Step(AskPreVote({.term = 3}, {2, 2}));
    CHECK(GrantedBy(server));
}

TEST_CASE("§9.6: a pre-vote is rejected within an election timeout of a heartbeat") {
    const NodeOptions options = PreVoteOptions();
    Server server({.options = options, .term = 1});
    server.Step(Append({S3, S1, 1}, {}));

    server.Tick(options.election_timeout_min - 1);
    server.Step(AskPreVote({.term = 2}, {}));
    CHECK_FALSE(GrantedBy(server));
    // The same request is granted a moment later, so the log was not the reason.
    server.Tick(1);
    server.Step(AskPreVote({.term = 2}, {}));
    CHECK(GrantedBy(server));
}

TEST_CASE("§9.6: a cluster whose leader has failed elects another one with pre-votes") {
    Network network(3, PreVoteOptions());
    network.Elect(S1);
    network.Heartbeat(S1);
    network.cut_off = {S1};
    for (const NodeId id : {S2, S3}) network[id].Tick(150 * kMillisecond);
    network.Drop();

    network.Elect(S2);

    CHECK(network[S2].node.role() == Role::kLeader);
    CHECK(network[S2].node.current_term() > 1);
}

TEST_CASE("§4.2.3: pre-votes that look at the log alone do not stop a disruptive removed server") {
    // S4 leads and has just appended the change that removes S1; no other log holds it yet, so S1's
    // is as up-to-date as those of S2 and S3, which hear S4 well.
    for (const bool log_only : {true, false}) {
        NodeOptions options = Extended();
        options.prevote = log_only ? PreVote::kLogOnly : PreVote::kOn;
        options.membership_method = Membership::kSingle;
        Network network(4, options);
        network.Elect(S4);
        network.Heartbeat(S4);
        REQUIRE(network[S4].node.role() == Role::kLeader);
        network.cut_off = {S1, S2, S3};
        network[S4].Change({ChangeKind::kRemove, S1});
        network.Drop();
        network.cut_off = {S4};

        network[S1].Tick(kSecond);
        network.DeliverAll();

        CHECK((network[S2].node.current_term() > 1) == log_only);
    }
}

}  // namespace raft::prevote_test
