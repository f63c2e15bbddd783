// Tests the dissertation's claims about leadership transfer, from S1 to S2.
//
// Covers the three steps of §3.10, a failing target, and the exception in §4.2.3.
#include <doctest/doctest.h>

#include "tests/paper/networks.h"

namespace raft::leadership_transfer_test {

TEST_CASE("§3.10 (1): a leader stops accepting commands during a transfer") {
    Network network = UnderS1();
    network.cut_off = {S2};
    REQUIRE(network[S1].Transfer(S2) == TransferReason::kStarted);
    const Index last = network[S1].node.log().last_index();

    CHECK_FALSE(network[S1].Propose(Put("x", "2")).accepted);
    CHECK(network[S1].node.log().last_index() == last);
}

TEST_CASE("§3.10 (2): the target's log is brought up to date before TimeoutNow") {
    Network network = UnderS1();
    network.cut_off = {S2};
    network.Propose(S1, "x", "2");
    REQUIRE(network[S2].node.log().last_index() < network[S1].node.log().last_index());
    network.cut_off = {};

    network[S1].Transfer(S2);
    CHECK(BodiesOf<TimeoutNow>(network[S1].out).empty());
    network.DeliverAll();
    for (int round = 0; round < 2; ++round) network.Heartbeat(S1);

    CHECK(network[S2].node.role() == Role::kLeader);
    CHECK(network[S2].machine.values().at("x") == "2");
}

TEST_CASE("§3.10 (3): the target wins the next term, and the old leader follows it") {
    Network network = UnderS1();

    network[S1].Transfer(S2);
    CHECK(BodiesTo<TimeoutNow>(S2, network[S1].out).size() == 1);
    network.DeliverAll();

    CHECK(network[S2].node.role() == Role::kLeader);
    CHECK(network[S2].node.current_term() == 2);
    CHECK(network[S1].node.role() == Role::kFollower);
    CHECK(network[S1].node.leader() == S2);
    CHECK(network.monitor.violations().empty());
}

TEST_CASE("§3.10: a transfer is aborted after an election timeout") {
    const NodeOptions options = Extended();
    Network network = UnderS1(options);
    network.cut_off = {S2};
    network[S1].Transfer(S2);
    network.DeliverAll();

    network[S1].Tick(options.election_timeout_min - 1);
    network.DeliverAll();
    CHECK_FALSE(network[S1].Propose(Put("x", "2")).accepted);
    network[S1].Tick(1);
    network.DeliverAll();

    CHECK(network[S1].node.role() == Role::kLeader);
    network.Propose(S1, "x", "3");
    CHECK(network[S1].node.commit_index() == network[S1].node.log().last_index());
    CHECK(network[S1].machine.values().at("x") == "3");
}

TEST_CASE("§3.10: a target that loses its election does not affect safety") {
    Network network = UnderS1();
    network[S1].Transfer(S2);
    network.Collect();
    const std::vector<Message> messages = std::exchange(network.in_flight, {});
    network[S1].Tick(kSecond);
    network.Drop();

    // TimeoutNow arrives long after the leader has aborted the transfer and appended more entries.
    network.cut_off = {S2};
    network.Propose(S1, "x", "2");
    network.cut_off = {};
    for (const Message& message : messages) network.Deliver(message);
    network.DeliverAll();

    CHECK_FALSE(network[S2].node.role() == Role::kLeader);
    network.Elect(S1);
    network.Elect(S3);
    network.Heartbeat(S3);
    CHECK(network[S3].machine.values().at("x") == "2");
    CHECK(network.monitor.violations().empty());
}

TEST_CASE("§3.10, §4.2.3: a transfer overrides leader stickiness") {
    NodeOptions options = Extended();
    options.check_quorum = true;
    Network network = UnderS1(options);
    network.Elect(S2);
    REQUIRE_FALSE(network[S2].node.role() == Role::kLeader);
    Network handed = UnderS1(options);

    handed[S1].Transfer(S2);
    handed.DeliverAll();

    CHECK(handed[S2].node.role() == Role::kLeader);
}

TEST_CASE("§3.10, §9.6: the target skips the pre-vote") {
    NodeOptions options = Extended();
    options.prevote = PreVote::kOn;
    Network network = UnderS1(options);

    network[S1].Transfer(S2);
    network.DeliverAll();

    CHECK(network[S2].node.role() == Role::kLeader);
    CHECK(network[S2].node.current_term() == 2);
}

TEST_CASE("§3.10: only a leader hands over, and only to another voter") {
    Network network = UnderS1();

    CHECK(network[S2].Transfer(S3) == TransferReason::kNotLeader);
    CHECK(network[S1].Transfer(S1) == TransferReason::kTargetIsSelf);
    CHECK(network[S1].Transfer(S4) == TransferReason::kNotAVoter);
}

}  // namespace raft::leadership_transfer_test
