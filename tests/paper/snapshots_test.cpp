// Tests the paper's claims about log compaction: taking, sending and installing snapshots.
//
// Covers paper 7 with Fig. 12 and 13, and dissertation §5.1 with Fig. 5.3.
#include <doctest/doctest.h>

#include "tests/raft/protocol/helpers.h"

namespace raft::snapshots_test {

namespace {

// Returns the snapshot data of a state machine that has applied entries 1 to `last` of term 1.
std::string DataUpTo(Index last) {
    StateMachine machine;
    for (Index i = 1; i <= last; ++i) machine.Apply(i, EntryAt({1, i}), 0);
    return machine.Save();
}

InstallSnapshotReply ReplyOf(const Server& server) {
    const auto replies = BodiesOf<InstallSnapshotReply>(server.out);
    REQUIRE(replies.size() == 1);
    return replies[0];
}

// S1 leads three servers and has committed its no-op and three commands; S3 missed the commands.
Network WithSlowFollower(const NodeOptions& options = Extended()) {
    Network network(3, options);
    network.Elect(S1);
    network.cut_off = {S3};
    for (const char* value : {"1", "2", "3"}) network.Propose(S1, "x", value);
    network.cut_off = {};
    return network;
}

std::vector<NodeId> ReceiversOfSnapshots(const std::vector<Message>& messages) {
    std::vector<NodeId> receivers;
    for (const Message& message : messages) {
        if (std::holds_alternative<InstallSnapshot>(message.body)) receivers.push_back(message.to);
    }
    return receivers;
}

}  // namespace

// ---- Taking a snapshot ----

TEST_CASE("paper 7, Fig. 12, §5.1: a snapshot replaces the committed prefix of the log") {
    Network network = WithSlowFollower();
    network.cut_off = {S2, S3};
    network.Propose(S1, "x", "not committed");
    REQUIRE(network[S1].node.commit_index() == 4);

    network[S1].Compact();

    CHECK(network[S1].node.log().base() == EntryId{1, 4});
    CHECK(TermsOf(network[S1].node.log()) == Terms{1});
    CHECK(network[S1].node.log().last_index() == 5);
    CHECK(network[S1].node.snapshot()->last_included == EntryId{1, 4});
    CHECK(network[S1].node.commit_index() == 4);
    CHECK(*network[S1].disk.snapshot->data == "x=3\n");
}

TEST_CASE("paper 7, §5.1: each server takes snapshots independently") {
    Network network(3);
    network.Elect(S1);
    network.Propose(S1, "x", "1");
    network.Heartbeat(S1);

    network[S3].Compact();

    CHECK(network[S3].out.empty());
    CHECK(network[S3].node.log().empty());
    CHECK(network[S1].node.log().first_index() == 1);
    CHECK(network[S2].node.log().first_index() == 1);
    network.Propose(S1, "x", "2");
    CHECK(network[S1].ProgressOf(S3).match_index == 3);
    CHECK(network.monitor.violations().empty());
}

TEST_CASE("paper 7, §5.1: the consistency check uses the last included index and term") {
    Server server({.log = {1, 1, 1}, .term = 1, .commit = 3});
    server.Compact();
    REQUIRE(server.node.log().empty());

    server.Step(Append({}, {.prev = {1, 4}, .entries = {1}}));
    CHECK_FALSE(BodiesOf<AppendEntriesReply>(server.out).at(0).success);
    server.Step(Append({}, {.prev = {1, 3}, .entries = {1}}));
    CHECK(BodiesOf<AppendEntriesReply>(server.out).at(0).success);
    CHECK(server.node.log().last() == EntryId{1, 4});
}

TEST_CASE("paper 7, 5.4.1, §5.1: the election restriction still applies to a compacted log") {
    Server server({.log = {1, 2, 2}, .term = 2, .commit = 3});
    server.Compact();

    server.Step(VoteRequest({.term = 3}, {2, 2}));
    CHECK_FALSE(BodiesOf<RequestVoteReply>(server.out).at(0).vote_granted);
    server.Step(VoteRequest({.term = 4}, {2, 3}));
    CHECK(BodiesOf<RequestVoteReply>(server.out).at(0).vote_granted);
}

TEST_CASE("paper 7, §5.1: a snapshot includes the latest configuration") {
    Network network(3, Extended(), 1);
    network.Elect(S1);
    network.cut_off = {S4};
    REQUIRE(network[S1].Change({ChangeKind::kAddLearner, S4}) == ChangeVerdict::kAccepted);
    network.DeliverAll();
    REQUIRE(network[S1].node.commit_index() == 2);
    network[S1].Compact();
    network.cut_off = {};

    for (int round = 0; round < 3; ++round) network.Heartbeat(S1);

    CHECK(network[S1].node.snapshot()->configuration->learners == std::vector<NodeId>{S4});
    CHECK(network[S4].node.log().base() == EntryId{1, 2});
    CHECK(network[S4].node.configuration() == network[S1].node.configuration());
}

TEST_CASE("paper 7, §5.1: a newer snapshot replaces the older one") {
    Network network(3);
    network.Elect(S1);
    network[S1].Compact();
    REQUIRE(network[S1].disk.snapshot->last_included == EntryId{1, 1});

    network.Propose(S1, "x", "1");
    network[S1].Compact();

    CHECK(network[S1].disk.snapshot->last_included == EntryId{1, 2});
    CHECK(network[S1].disk.log.base() == EntryId{1, 2});
}

TEST_CASE("paper 7, §3.8, §5.1: a server restarts from its snapshot") {
    Network network = WithSlowFollower();
    network[S1].Compact();

    network[S1].Restart();

    CHECK(network[S1].node.last_applied() == 4);
    CHECK(network[S1].node.commit_index() == 4);
    CHECK(network[S1].machine.values().at("x") == "3");
    network.Elect(S2);
    network.Propose(S2, "y", "1");
    network.Heartbeat(S2);
    CHECK(network[S1].machine == network[S2].machine);
}

// ---- Sending a snapshot ----

TEST_CASE("paper 7, §5.1: a leader sends its snapshot if it has discarded the next entry") {
    Network network = WithSlowFollower();
    network[S1].Compact();
    REQUIRE(network[S3].node.log().last_index() == 1);

    network[S1].Heartbeat();
    std::vector<NodeId> receivers;
    network.Collect();
    while (!network.in_flight.empty()) {
        const Message message = network.in_flight.front();
        network.in_flight.erase(network.in_flight.begin());
        for (const NodeId id : ReceiversOfSnapshots({message})) receivers.push_back(id);
        network.Deliver(message);
    }

    CHECK(receivers == std::vector<NodeId>{S3});
    CHECK(network[S3].machine == network[S1].machine);
    CHECK(network[S3].node.log().base() == EntryId{1, 4});
    network.Propose(S1, "x", "4");
    CHECK(network[S1].ProgressOf(S3).match_index == 5);
    CHECK(network.monitor.violations().empty());
}

TEST_CASE("paper 7, §5.1: a slow follower gets entries as long as the leader has them") {
    Network network = WithSlowFollower();

    network[S1].Heartbeat();
    network.Collect();
    while (!network.in_flight.empty()) {
        const Message message = network.in_flight.front();
        network.in_flight.erase(network.in_flight.begin());
        CHECK(ReceiversOfSnapshots({message}).empty());
        network.Deliver(message);
    }

    CHECK(network[S3].node.log().SameAs(network[S1].node.log()));
}

TEST_CASE("paper 7, Fig. 13, §5.1: a snapshot arrives intact despite lost or duplicate chunks") {
    Network network(3, {.snapshot_chunk_size = 7});
    network.Elect(S1);
    network.cut_off = {S3};
    for (const char* key : {"a", "b", "c", "d", "e"}) network.Propose(S1, key, "some value");
    network[S1].Compact();
    network.cut_off = {};

    // Every third chunk or reply is lost, and every fifth is duplicated.
    int count = 0;
    for (int round = 0; round < 60; ++round) {
        network[S1].Heartbeat();
        network.Collect();
        while (!network.in_flight.empty()) {
            const Message message = network.in_flight.front();
            network.in_flight.erase(network.in_flight.begin());
            const bool chunk = std::holds_alternative<InstallSnapshot>(message.body) ||
                               std::holds_alternative<InstallSnapshotReply>(message.body);
            if (chunk && ++count % 3 == 0) continue;
            if (chunk && count % 5 == 0) network.Deliver(message);
            network.Deliver(message);
        }
    }

    CHECK(count > 12);
    CHECK(network[S3].machine == network[S1].machine);
    CHECK(*network[S3].disk.snapshot->data == *network[S1].disk.snapshot->data);
}

// ---- Fig. 13: receiver implementation ----

TEST_CASE("paper 7, Fig. 13 (1), §5.1: a stale term is rejected with the current term") {
    Server server({.term = 3});

    server.Step(Chunk({.term = 2}, {.last = {2, 2}, .data = DataUpTo(2)}));

    CHECK_FALSE(ReplyOf(server).success);
    CHECK(server.out[0].term == 3);
    CHECK(server.node.snapshot() == nullptr);
    CHECK_FALSE(server.node.leader().has_value());
}

TEST_CASE("paper 7, Fig. 13 (2), §5.1: the chunk at offset 0 begins a new snapshot") {
    Server server({.term = 1});
    server.Step(Chunk({}, {.last = {1, 3}, .offset = 4, .data = "text", .done = false}));
    CHECK_FALSE(ReplyOf(server).success);
    CHECK_FALSE(server.node.snapshot_bytes_stored().has_value());

    server.Step(Chunk({}, {.last = {1, 3}, .data = "text", .done = false}));
    CHECK(ReplyOf(server).success);
    CHECK(server.node.snapshot_bytes_stored() == 4);

    // The first chunk of another snapshot replaces the stored data.
    server.Step(Chunk({}, {.last = {1, 5}, .data = "no", .done = false}));
    CHECK(server.node.snapshot_bytes_stored() == 2);
}

TEST_CASE("paper 7, Fig. 13 (3), §5.1: each chunk is written at its offset") {
    const std::string data = DataUpTo(3);
    Server server({.term = 1});
    const ChunkParts first{.last = {1, 3}, .data = data.substr(0, 5), .done = false};
    const ChunkParts middle{.last = {1, 3}, .offset = 5, .data = data.substr(5, 2), .done = false};
    const ChunkParts last{.last = {1, 3}, .offset = 7, .data = data.substr(7)};

    server.Step(Chunk({}, first));
    server.Step(Chunk({}, last));
    CHECK_FALSE(ReplyOf(server).success);
    CHECK(ReplyOf(server).bytes_stored == 5);
    server.Step(Chunk({}, middle));
    server.Step(Chunk({}, middle));
    CHECK(ReplyOf(server).bytes_stored == 7);
    server.Step(Chunk({}, last));

    CHECK(*server.disk.snapshot->data == data);
}

TEST_CASE("paper 7, Fig. 13 (4), §5.1: the server replies and waits until done is true") {
    const std::string data = DataUpTo(2);
    Server server({.log = {1}, .term = 1});

    server.Step(Chunk({}, {.last = {1, 2}, .data = data.substr(0, 3), .done = false}));

    CHECK(ReplyOf(server) == InstallSnapshotReply{true, 2, 3, false, 1});
    CHECK(server.node.snapshot() == nullptr);
    CHECK(TermsOf(server.node.log()) == Terms{1});
    CHECK(server.node.commit_index() == 0);
}

TEST_CASE("paper 7, Fig. 13 (5), §5.1: an installed snapshot replaces older and partial ones") {
    Server server({.log = {1, 1}, .term = 1, .commit = 2});
    server.Compact();
    server.Step(Chunk({}, {.last = {1, 3}, .data = "half", .done = false}));
    REQUIRE(server.node.snapshot_bytes_stored().has_value());

    server.Step(Chunk({}, {.last = {1, 5}, .data = DataUpTo(5)}));

    CHECK(server.disk.snapshot->last_included == EntryId{1, 5});
    CHECK_FALSE(server.node.snapshot_bytes_stored().has_value());
    // A delayed older snapshot replaces nothing.
    server.Step(Chunk({}, {.last = {1, 3}, .data = DataUpTo(3)}));
    CHECK(ReplyOf(server).done);
    CHECK(server.disk.snapshot->last_included == EntryId{1, 5});
    CHECK(server.node.commit_index() == 5);
}

TEST_CASE("paper 7, Fig. 13 (6), §5.1: entries that follow the snapshot's last one are kept") {
    Server server({.log = {1, 1, 1, 1, 1}, .term = 1, .commit = 1});

    server.Step(Chunk({}, {.last = {1, 3}, .data = DataUpTo(3)}));

    CHECK(server.node.log().base() == EntryId{1, 3});
    CHECK(TermsOf(server.node.log()) == Terms{1, 1});
    CHECK(TermsOf(server.disk.log) == Terms{1, 1});
    CHECK(server.node.commit_index() == 3);
    CHECK(ReplyOf(server).done);
}

TEST_CASE("paper 7, Fig. 13 (7), §5.1: a log without the last included entry is discarded") {
    for (const Terms& log : {Terms{1}, Terms{1, 1, 1, 1, 1}}) {
        Server server({.log = log, .term = 2});

        server.Step(Chunk({.term = 2}, {.last = {2, 3}, .data = DataUpTo(3)}));

        CHECK(server.node.log().empty());
        CHECK(server.node.log().last() == EntryId{2, 3});
        CHECK(server.disk.log.empty());
    }
}

TEST_CASE(
    "paper 7, Fig. 13 (8), §5.1: the state machine and configuration come from the snapshot") {
    Server server({.log = {1, 1}, .term = 1, .commit = 2});
    const auto config = VotersUpTo(3);
    REQUIRE(server.node.configuration().voters.size() == 5);

    server.Step(Chunk({}, {.last = {1, 4}, .data = "only=this\n", .config = config}));

    CHECK(server.machine.values() == std::map<std::string, std::string>{{"only", "this"}});
    CHECK(server.machine.last_applied() == 4);
    CHECK(server.node.last_applied() == 4);
    CHECK(server.node.configuration() == *config);
}

TEST_CASE("paper 7, Fig. 13, §5.1: every chunk resets the receiver's election timer") {
    Server server({.term = 1});
    server.Tick(server.node.election_timeout() - 1);

    server.Step(Chunk({}, {.last = {1, 3}, .data = "text", .done = false}));

    CHECK(server.node.election_elapsed() == 0);
    CHECK(server.node.leader() == S2);
}

TEST_CASE("paper 7, §5.1: installing a snapshot leaves term and vote as they are") {
    Server server({.term = 5, .vote = S3});

    server.Step(Chunk({.term = 5}, {.last = {2, 3}, .data = DataUpTo(3)}));

    REQUIRE(server.node.log().base() == EntryId{2, 3});
    CHECK(server.node.current_term() == 5);
    CHECK(server.node.voted_for() == S3);
}

}  // namespace raft::snapshots_test
