// Tests the paper's claim that read-only queries can bypass the log without being stale.
//
// Covers paper 8, and dissertation §6.4, Fig. 6.3 and §6.4.1.
#include <doctest/doctest.h>

#include "tests/paper/networks.h"

namespace raft::reads_test {

namespace {

// Delivers all messages, and returns the read results of server `id`.
std::vector<ReadState> ReadsOf(Network& network, NodeId id) {
    std::vector<ReadState> reads = network[id].reads;
    network.Collect();
    while (!network.in_flight.empty()) {
        const Message message = network.in_flight.front();
        network.in_flight.erase(network.in_flight.begin());
        const auto cut = [&](NodeId end) {
            return std::find(network.cut_off.begin(), network.cut_off.end(), end) !=
                   network.cut_off.end();
        };
        if (cut(message.from) || cut(message.to)) continue;
        network.Deliver(message);
        if (message.to != id) continue;
        reads.insert(reads.end(), network[id].reads.begin(), network[id].reads.end());
    }
    return reads;
}

}  // namespace

TEST_CASE("paper 8, §6.4: a read leaves no entry in the log") {
    Network network = UnderS1();
    const Index last = network[S1].node.log().last_index();

    network[S1].Read(ReadMode::kReadIndex, 1);
    const auto reads = ReadsOf(network, S1);

    REQUIRE(reads.size() == 1);
    CHECK_FALSE(reads[0].failed);
    CHECK(reads[0].read_index == last);
    CHECK(network[S1].node.log().last_index() == last);
}

TEST_CASE("paper 8, §6.4 (1): a new leader reads nothing before it has committed in its term") {
    Network waiting = UnderS1();
    waiting[S2].Campaign();
    waiting.Collect();
    const Message request = waiting.in_flight.back();
    waiting.Deliver(request);
    const Message vote = waiting.in_flight.back();
    waiting.Deliver(vote);
    REQUIRE(waiting[S2].node.role() == Role::kLeader);

    waiting[S2].Read(ReadMode::kReadIndex, 1);
    CHECK(waiting[S2].reads.empty());
    const auto reads = ReadsOf(waiting, S2);

    REQUIRE(reads.size() == 1);
    CHECK(reads[0].read_index == waiting[S2].node.log().last_index());
}

TEST_CASE("paper 8, §6.4: the no-op of a new leader tells it which entries are committed") {
    Network network = UnderS1();
    // S1 replicates another entry, and crashes before any follower learns that it is committed.
    network[S1].Propose(Put("x", "2"));
    network.Collect();
    const std::vector<Message> appends = std::exchange(network.in_flight, {});
    for (const Message& append : appends) network.Deliver(append);
    network.Drop();
    network.cut_off = {S1};
    REQUIRE(network[S2].node.commit_index() == 2);

    network.Elect(S2);

    CHECK(network[S2].node.commit_index() == 4);
    CHECK(network[S2].machine.values().at("x") == "2");
}

TEST_CASE("paper 8, §6.4 (2): the read index is commitIndex at the time of the request") {
    Network network = UnderS1();
    network[S1].Read(ReadMode::kReadIndex, 1);
    const Index noted = network[S1].node.commit_index();
    network.Collect();

    // A command that is committed meanwhile need not be seen.
    network[S1].Propose(Put("x", "2"));
    const auto reads = ReadsOf(network, S1);

    REQUIRE(reads.size() == 1);
    CHECK(reads[0].read_index == noted);
    CHECK(network[S1].node.commit_index() == noted + 1);
}

TEST_CASE("paper 8, §6.4 (3): a deposed leader cannot confirm its leadership, so the read fails") {
    Network network = UnderS1();
    network.cut_off = {S1};
    network.Elect(S2);
    network.Propose(S2, "x", "2");
    REQUIRE(network[S1].node.role() == Role::kLeader);

    network[S1].Read(ReadMode::kReadIndex, 1);
    CHECK(ReadsOf(network, S1).empty());
    network.cut_off = {};
    network[S1].Heartbeat();
    const auto reads = ReadsOf(network, S1);

    REQUIRE(reads.size() == 1);
    CHECK(reads[0].failed);
    CHECK(network[S1].node.role() == Role::kFollower);
}

TEST_CASE("paper 8, §6.4 (3): without that confirmation, a deposed leader serves a stale read") {
    NodeOptions options = Extended();
    options.bugs.Set(Bug::kReadOwnState, true);
    Network network = UnderS1(options);
    network.cut_off = {S1};
    network.Elect(S2);
    network.Propose(S2, "x", "2");

    network[S1].Read(ReadMode::kReadIndex, 1);

    REQUIRE(network[S1].reads.size() == 1);
    CHECK_FALSE(network[S1].reads[0].failed);
    CHECK(network[S1].machine.values().at("x") == "1");
    CHECK(network[S2].machine.values().at("x") == "2");
}

TEST_CASE("paper 8, §6.4 (3): replies to heartbeats sent before the read do not confirm it") {
    Network network = UnderS1();
    network[S1].Heartbeat();
    network.Collect();
    const std::vector<Message> beats = std::exchange(network.in_flight, {});
    for (const Message& beat : beats) network.Deliver(beat);
    const std::vector<Message> answers = std::exchange(network.in_flight, {});

    network[S1].Read(ReadMode::kReadIndex, 1);
    network.Drop();
    for (const Message& answer : answers) {
        network.Deliver(answer);
        CHECK(network[S1].reads.empty());
    }
    network[S1].Heartbeat();
    const auto reads = ReadsOf(network, S1);

    CHECK(reads.size() == 1);
}

TEST_CASE("§6.4: one round of heartbeats confirms all reads that came before it") {
    Network network = UnderS1();
    network[S1].Read(ReadMode::kReadIndex, 1);
    network.Collect();
    const std::uint64_t round = network[S1].node.leading()->heartbeat_round;
    for (std::uint64_t read = 2; read <= 10; ++read) {
        network[S1].Read(ReadMode::kReadIndex, read);
        network.Collect();
    }

    const auto reads = ReadsOf(network, S1);

    CHECK(reads.size() == 10);
    CHECK(network[S1].node.leading()->heartbeat_round == round + 1);
}

TEST_CASE("§6.4: a follower serves a read at the read index that it gets from the leader") {
    Network network = UnderS1();
    network.cut_off = {S2};
    network.Propose(S1, "x", "2");
    network.cut_off = {};
    const Index committed = network[S1].node.commit_index();
    REQUIRE(network[S2].node.last_applied() < committed);

    network[S2].Read(ReadMode::kReadIndex, 1);
    const auto reads = ReadsOf(network, S2);

    REQUIRE(reads.size() == 1);
    // The follower serves the read from its own state machine once it has applied that index.
    CHECK(reads[0].read_index == committed);
    for (int round = 0; round < 2; ++round) network.Heartbeat(S1);
    CHECK(network[S2].node.last_applied() >= committed);
    CHECK(network[S2].machine.values().at("x") == "2");
}

// ---- §6.4.1: leases ----

TEST_CASE("paper 8, §6.4.1: a leader serves reads locally, but only while its lease is valid") {
    NodeOptions options = Extended();
    options.check_quorum = true;
    options.heartbeat_interval = kSecond;
    Network network = UnderS1(options);
    const Micros lease = options.election_timeout_min * kRatioOne / options.clock_drift_bound;

    network[S1].Tick(lease - 1);
    network[S1].Read(ReadMode::kLease, 1);
    REQUIRE(network[S1].reads.size() == 1);
    CHECK_FALSE(network[S1].reads[0].failed);

    network.Drop();
    network[S1].Tick(1);
    network[S1].Read(ReadMode::kLease, 2);
    CHECK(network[S1].reads.empty());
    CHECK(ReadsOf(network, S1).size() == 1);
}

TEST_CASE("§6.4.1: no other leader is elected during a lease, if clock drift is bounded") {
    NodeOptions options = Extended();
    options.check_quorum = true;
    options.heartbeat_interval = kSecond;
    const Micros lease = options.election_timeout_min * kRatioOne / options.clock_drift_bound;
    for (const bool within_bound : {true, false}) {
        Network network = UnderS1(options);
        network.cut_off = {S1};
        // The time that passes on the other clocks until the lease is about to expire on S1's.
        const Micros theirs =
            within_bound ? (lease - 1) * options.clock_drift_bound / kRatioOne : (lease - 1) * 2;
        network[S1].Tick(lease - 1);
        for (const NodeId id : {S2, S3}) network[id].Tick(theirs);
        network.Drop();

        for (int attempt = 0; attempt < 2; ++attempt) network.Elect(S2);

        CHECK(network[S1].node.LeaseLeft().has_value());
        CHECK((network[S2].node.role() == Role::kLeader) == !within_bound);
    }
}

TEST_CASE("§6.4.1, §3.10: a leadership transfer revokes the lease") {
    NodeOptions options = Extended();
    options.check_quorum = true;
    Network network = UnderS1(options);
    REQUIRE(network[S1].node.LeaseLeft().has_value());

    network[S1].Transfer(S2);

    CHECK_FALSE(network[S1].node.LeaseLeft().has_value());
}

}  // namespace raft::reads_test
