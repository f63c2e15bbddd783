// Tests the leader's side of InstallSnapshot: when it sends, chunking and replies (§5.1, raft-rules
// 17).
#include <doctest/doctest.h>

#include "tests/raft/protocol/helpers.h"

namespace raft::snapshot_sending_test {

namespace {

// S1 leads term 1 with five entries, the first three of them compacted; its machine holds k1 to k3.
Server CompactedLeader(std::uint32_t chunk = 0) {
    Server server(
        {.servers = 3,
         .options = Extended({.heartbeat_interval = 100 * kSecond, .snapshot_chunk_size = chunk}),
         .log = {1, 1, 1},
         .term = 1,
         .commit = 3,
         .role = Role::kLeader});
    server.Compact();
    server.Propose(Put("x", "1"));
    server.Propose(Put("x", "2"));
    return server;
}

// S2 rejects a heartbeat because its log is empty, so the leader sends a snapshot.
void RejectWithEmptyLog(Server& server) {
    server.Heartbeat();
    server.Step(Reject({S2, S1, 1}, {.prev_index = 3, .conflict_index = 1}));
}

struct ChunkAnswer {
    std::uint64_t stored = 0;
    bool success = true;
    bool done = false;
    Index snapshot_index = 3;
};

Message AnswerChunk(const ChunkAnswer& answer) {
    InstallSnapshotReply reply;
    reply.success = answer.success;
    reply.last_included_index = answer.snapshot_index;
    reply.bytes_stored = answer.stored;
    reply.done = answer.done;
    reply.round = 1;
    return {S2, S1, 1, reply};
}

ProgressReason LastReason(const Server& server) {
    return server.Events<ProgressJudged>().back().reason;
}

std::vector<InstallSnapshot> ChunksOf(const Server& server) {
    return BodiesTo<InstallSnapshot>(S2, server.out);
}

}  // namespace

TEST_CASE("snapshot: is sent to a follower whose next entry has been compacted") {
    Server server = CompactedLeader();

    RejectWithEmptyLog(server);

    CHECK(LastReason(server) == ProgressReason::kNeedsSnapshot);
    CHECK(server.ProgressOf(S2).state == ProgressState::kSnapshot);
    REQUIRE(ChunksOf(server).size() == 1);
    const InstallSnapshot chunk = ChunksOf(server)[0];
    CHECK(chunk.last_included == EntryId{1, 3});
    CHECK(chunk.offset == 0);
    CHECK(chunk.done);
    CHECK(*chunk.data == *server.node.snapshot()->data);
    CHECK(*chunk.config == *VotersUpTo(3));
    CHECK(chunk.round == server.node.leading()->heartbeat_round);
}

TEST_CASE("snapshot: replication resumes after it is installed") {
    Server server = CompactedLeader();
    RejectWithEmptyLog(server);

    server.Step(AnswerChunk({.done = true}));

    CHECK(LastReason(server) == ProgressReason::kInstalled);
    CHECK(server.ProgressOf(S2).state == ProgressState::kReplicate);
    CHECK(server.ProgressOf(S2).match_index == 3);
    const auto sent = BodiesTo<AppendEntries>(S2, server.out);
    REQUIRE(sent.size() == 1);
    CHECK(sent[0].prev_log == EntryId{1, 3});
    CHECK(sent[0].entries.size() == 2);
}

TEST_CASE("snapshot: no entries are sent while it is in flight") {
    Server server = CompactedLeader();
    RejectWithEmptyLog(server);

    server.Propose(Put("x", "3"));

    CHECK(BodiesTo<AppendEntries>(S2, server.out).empty());
    CHECK(ChunksOf(server).empty());
}

TEST_CASE("chunks: are sent one at a time, at consecutive offsets") {
    Server server = CompactedLeader(5);
    const std::string whole = *server.node.snapshot()->data;
    RejectWithEmptyLog(server);
    std::string received;
    for (int i = 0; i < 20 && !ChunksOf(server).empty(); ++i) {
        REQUIRE(ChunksOf(server).size() == 1);
        const InstallSnapshot chunk = ChunksOf(server)[0];
        CHECK(chunk.offset == received.size());
        CHECK(chunk.data->size() <= 5);
        received += *chunk.data;
        CHECK(chunk.done == (received.size() == whole.size()));
        const bool done = chunk.done;
        server.Step(AnswerChunk({.stored = received.size(), .done = done}));
    }

    CHECK(received == whole);
    CHECK(received.size() > 10);
    CHECK(server.ProgressOf(S2).match_index == 3);
}

TEST_CASE("chunks: an unacknowledged chunk is resent at the second heartbeat") {
    Server server = CompactedLeader(5);
    RejectWithEmptyLog(server);
    server.Step(AnswerChunk({.stored = 5}));
    REQUIRE(ChunksOf(server).size() == 1);

    // The chunk may still be in flight, so the follower gets only a heartbeat.
    server.Heartbeat();
    CHECK(ChunksOf(server).empty());
    const auto heartbeats = BodiesTo<AppendEntries>(S2, server.out);
    REQUIRE(heartbeats.size() == 1);
    CHECK(heartbeats[0].prev_log == EntryId{});
    CHECK(heartbeats[0].leader_commit == 0);
    CHECK(heartbeats[0].round == server.node.leading()->heartbeat_round);

    server.Heartbeat();
    CHECK(LastReason(server) == ProgressReason::kChunkResent);
    REQUIRE(ChunksOf(server).size() == 1);
    CHECK(ChunksOf(server)[0].offset == 5);
}

TEST_CASE("chunks: duplicate, stale and out-of-range replies are ignored") {
    Server server = CompactedLeader(5);
    RejectWithEmptyLog(server);
    server.Step(AnswerChunk({.stored = 5}));

    for (const std::uint64_t stored : {5U, 3U, 999U}) {
        server.Step(AnswerChunk({.stored = stored}));
        const bool possible = stored <= 5;
        CHECK(LastReason(server) ==
              (possible ? ProgressReason::kChunkKnown : ProgressReason::kChunkOutOfDate));
        CHECK(server.ProgressOf(S2).snapshot_sender->bytes_stored() == 5);
        CHECK(server.out.empty());
    }
}

TEST_CASE("chunks: sending resumes at the offset that the follower reports") {
    Server server = CompactedLeader(5);
    RejectWithEmptyLog(server);
    server.Step(AnswerChunk({.stored = 5}));

    // The follower restarted, and rejects a chunk at any offset but 0.
    server.Step(AnswerChunk({.stored = 0, .success = false}));

    CHECK(LastReason(server) == ProgressReason::kChunkStored);
    REQUIRE(ChunksOf(server).size() == 1);
    CHECK(ChunksOf(server)[0].offset == 0);
}

TEST_CASE("chunks: a reply about another snapshot is ignored") {
    Server server = CompactedLeader(5);
    RejectWithEmptyLog(server);

    for (const Index index : {0U, 2U, 4U}) {
        server.Step(AnswerChunk({.stored = 5, .done = true, .snapshot_index = index}));
        CHECK(LastReason(server) == ProgressReason::kChunkOutOfDate);
        CHECK(server.ProgressOf(S2).snapshot_sender->bytes_stored() == 0);
        CHECK(server.ProgressOf(S2).match_index == 0);
    }
}

TEST_CASE("chunks: a reply is ignored without a transfer, by a follower, or from a non-member") {
    Server server = CompactedLeader();
    server.Step(Accept({S2, S1, 1}, 5));

    server.Step(AnswerChunk({.done = true}));
    CHECK(LastReason(server) == ProgressReason::kChunkOutOfDate);
    CHECK(server.ProgressOf(S2).match_index == 5);

    Server follower({.log = {1}, .term = 1});
    follower.Step(AnswerChunk({.done = true}));
    CHECK(follower.Events<MessageIgnored>().at(0).reason == IgnoreReason::kNotLeader);
    Server leader = CompactedLeader();
    Message stranger = AnswerChunk({.done = true});
    stranger.from = S6;
    leader.Step(stranger);
    CHECK(leader.Events<MessageIgnored>().at(0).reason == IgnoreReason::kUnknownPeer);
}

TEST_CASE("chunks: a newer snapshot does not replace the one being sent") {
    Server server = CompactedLeader(5);
    const std::string older = *server.node.snapshot()->data;
    RejectWithEmptyLog(server);
    server.Step(Accept({S3, S1, 1}, 5));
    server.Compact();
    REQUIRE(server.node.log().base().index == 5);

    server.Step(AnswerChunk({.stored = 5}));

    REQUIRE(ChunksOf(server).size() == 1);
    CHECK(ChunksOf(server)[0].last_included == EntryId{1, 3});
    CHECK(*ChunksOf(server)[0].data == older.substr(5, 5));
}

TEST_CASE("snapshot: the transfer stops if the follower acknowledges the entries that it covers") {
    Server server = CompactedLeader(5);
    RejectWithEmptyLog(server);

    server.Step(AnswerChunk({.stored = 5}));
    server.Step(Accept({S2, S1, 1}, 2));
    CHECK(server.ProgressOf(S2).snapshot_sender->bytes_stored() == 5);
    server.Step(Accept({S2, S1, 1}, 3));

    CHECK(server.ProgressOf(S2).state == ProgressState::kReplicate);
    CHECK(server.ProgressOf(S2).next_index == 6);
    CHECK(BodiesTo<AppendEntries>(S2, server.out).at(0).entries.size() == 2);
}

TEST_CASE("snapshot: commits continue after it is installed") {
    Server server = CompactedLeader();
    RejectWithEmptyLog(server);
    server.Step(AnswerChunk({.done = true}));

    server.Step(Accept({S2, S1, 1}, 5));

    CHECK(server.node.commit_index() == 5);
}

TEST_CASE("snapshot: a server that was partitioned during compaction catches up in chunks") {
    Network network(3, Extended({.snapshot_chunk_size = 3}));
    network.Elect(S1);
    network.cut_off = {S3};
    for (const char* key : {"a", "b", "c"}) network.Propose(S1, key, "1");
    network[S1].Compact();
    network.Propose(S1, "d", "1");
    network.cut_off = {};

    for (int i = 0; i < 4; ++i) network.Heartbeat(S1);

    CHECK(network[S3].machine.Save() == network[S1].machine.Save());
    CHECK(network[S3].node.log().base() == network[S1].node.log().base());
    CHECK(network[S3].node.commit_index() == network[S1].node.commit_index());
    CHECK(network[S3].node.configuration() == *VotersUpTo(3));
    CHECK(network.monitor.violations().empty());
}

}  // namespace raft::snapshot_sending_test
