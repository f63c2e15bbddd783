// Tests ReadIndex reads (§6.4), and pending reads when leadership ends.
//
// A read needs a commit in the leader's term and a heartbeat round that starts after the request.
#include <doctest/doctest.h>

#include "tests/raft/protocol/helpers.h"

namespace raft::reads_test {

namespace {

NodeOptions Quiet() {
    return Extended({.heartbeat_interval = 100 * kSecond});
}

// S1 leads term 1 and has committed its first entry.
Server LeaderOf(std::shared_ptr<const Configuration> configuration) {
    return Server({.options = Quiet(),
                   .log = {1, 1},
                   .term = 1,
                   .commit = 1,
                   .role = Role::kLeader,
                   .configuration = std::move(configuration)});
}

Message AnswerRound(NodeId from, std::uint64_t round) {
    return AcceptRound({from, S1, 1}, {.match = 0, .round = round});
}

std::vector<ReadReason> ReasonsOf(const Server& server) {
    std::vector<ReadReason> reasons;
    for (const auto& read : server.Events<ReadJudged>()) reasons.push_back(read.reason);
    return reasons;
}

using Reasons = std::vector<ReadReason>;

// S2 in term 1, which follows S1.
Server FollowerOfS1() {
    Server server({.id = S2, .servers = 3, .options = Quiet(), .log = {1}, .term = 1});
    server.Step(Append({S1, S2, 1}, {.prev = {1, 1}, .commit = 1}));
    return server;
}

}  // namespace

TEST_CASE("read index: is commitIndex, confirmed by a round that starts after the request") {
    Server server = LeaderOf(VotersUpTo(3));
    const std::uint64_t before = server.node.leading()->heartbeat_round;

    server.Read(ReadMode::kReadIndex, 7);

    CHECK(server.reads.empty());
    CHECK(ReasonsOf(server) == Reasons{ReadReason::kRoundBegun});
    const auto sent = BodiesOf<AppendEntries>(server.out);
    REQUIRE(sent.size() == 2);
    CHECK(sent[0].round == before + 1);

    server.Step(AnswerRound(S2, before + 1));

    REQUIRE(server.reads.size() == 1);
    CHECK(server.reads[0].read_id == 7);
    CHECK_FALSE(server.reads[0].failed);
    CHECK(server.reads[0].read_index == 1);
    CHECK(ReasonsOf(server) == Reasons{ReadReason::kConfirmed});
}

TEST_CASE("read index: a reply to an earlier round does not confirm the read") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Heartbeat();
    const std::uint64_t earlier = server.node.leading()->heartbeat_round;

    server.Read(ReadMode::kReadIndex, 7);
    server.Step(AnswerRound(S2, earlier));
    server.Step(AnswerRound(S3, earlier));
    CHECK(server.reads.empty());

    server.Step(AnswerRound(S3, earlier + 1));
    CHECK(server.reads.size() == 1);
}

TEST_CASE("read index: a reply to a round that has not started is ignored") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Read(ReadMode::kReadIndex, 7);

    server.Step(AnswerRound(S2, server.node.leading()->heartbeat_round + 9));

    CHECK(server.reads.empty());
}

TEST_CASE("read index: a later round also confirms the read, even through a rejection") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Read(ReadMode::kReadIndex, 7);
    server.Heartbeat();
    AppendEntriesReply rejection;
    rejection.prev_log_index = 2;
    rejection.round = server.node.leading()->heartbeat_round;

    server.Step({S2, S1, 1, rejection});

    CHECK(server.reads.size() == 1);
}

TEST_CASE("read index: an InstallSnapshot reply also confirms the read") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Read(ReadMode::kReadIndex, 7);
    InstallSnapshotReply reply;
    reply.round = server.node.leading()->heartbeat_round;

    server.Step({S2, S1, 1, reply});

    CHECK(server.reads.size() == 1);
}

TEST_CASE("read index: needs replies from a majority of voters, ignoring learners") {
    Server server = LeaderOf(ConfigOf({S1, S2, S3, S4, S5}, {}, {S6}));
    server.Read(ReadMode::kReadIndex, 7);
    const std::uint64_t round = server.node.leading()->heartbeat_round;

    for (const NodeId id : {S2, S6, S2}) server.Step(AnswerRound(id, round));
    CHECK(server.reads.empty());
    server.Step(AnswerRound(S3, round));
    CHECK(server.reads.size() == 1);
}

TEST_CASE("read index: needs both majorities in a joint configuration") {
    Server server = LeaderOf(ConfigOf({S1, S4, S5}, {S1, S2, S3}));
    server.Read(ReadMode::kReadIndex, 7);
    const std::uint64_t round = server.node.leading()->heartbeat_round;

    for (const NodeId id : {S4, S5}) server.Step(AnswerRound(id, round));
    CHECK(server.reads.empty());
    server.Step(AnswerRound(S2, round));
    CHECK(server.reads.size() == 1);
}

TEST_CASE("read index: the only voter answers at once") {
    Server server = LeaderOf(VotersUpTo(1));

    server.Read(ReadMode::kReadIndex, 7);

    CHECK(server.reads.size() == 1);
}

TEST_CASE("read index: does not advance while the read is pending") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Read(ReadMode::kReadIndex, 7);

    server.Step(AcceptRound({S2, S1, 1}, {.match = 2, .round = 1}));
    REQUIRE(server.node.commit_index() == 2);
    server.Step(AnswerRound(S2, server.node.leading()->heartbeat_round));

    CHECK(server.reads.at(0).read_index == 1);
}

TEST_CASE("read index: reads that arrive during a round share the next round") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Read(ReadMode::kReadIndex, 1);
    const std::uint64_t first = server.node.leading()->heartbeat_round;
    for (const std::uint64_t read : {2U, 3U}) {
        server.Read(ReadMode::kReadIndex, read);
        CHECK(ReasonsOf(server) == Reasons{ReadReason::kJoinedRound});
        CHECK(server.out.empty());
    }

    // A reply that confirms no read starts no round.
    server.Step(AnswerRound(S3, first - 1));
    CHECK(server.node.leading()->heartbeat_round == first);

    server.Step(AnswerRound(S2, first));
    REQUIRE(server.reads.size() == 1);
    CHECK(server.reads[0].read_id == 1);
    CHECK(server.node.leading()->heartbeat_round == first + 1);
    CHECK(BodiesTo<AppendEntries>(S3, server.out).size() == 1);

    server.Step(AnswerRound(S3, first + 1));
    REQUIRE(server.reads.size() == 2);
    CHECK(server.reads[1].read_id == 3);
    CHECK(server.node.leading()->heartbeat_round == first + 1);
}

TEST_CASE("read: waits until an entry of the leader's term is committed") {
    Server server({.servers = 3, .options = Quiet(), .log = {1}});
    server.Campaign();
    server.Step(VoteReply({S2, S1, 2}, true));
    REQUIRE(server.node.role() == Role::kLeader);

    server.Read(ReadMode::kReadIndex, 7);
    CHECK(ReasonsOf(server) == Reasons{ReadReason::kWaitsForOwnTerm});
    CHECK(server.out.empty());
    server.Step(AcceptRound({S2, S1, 2}, {.match = 1}));
    CHECK(server.reads.empty());

    server.Step(AcceptRound({S2, S1, 2}, {.match = 2}));
    CHECK(ReasonsOf(server) == Reasons{ReadReason::kRoundBegun});
    CHECK(server.reads.empty());

    const std::uint64_t round = server.node.leading()->heartbeat_round;
    server.Step(AcceptRound({S2, S1, 2}, {.match = 2, .round = round}));
    CHECK(server.reads.at(0).read_index == 2);
}

TEST_CASE("read: fails when the leader steps down") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Read(ReadMode::kReadIndex, 7);

    server.Step(Append({S2, S1, 3}, {.prev = {1, 2}}));

    REQUIRE(server.reads.size() == 1);
    CHECK(server.reads[0].read_id == 7);
    CHECK(server.reads[0].failed);
    CHECK(ReasonsOf(server) == Reasons{ReadReason::kSteppedDown});
    CHECK(server.node.leader() == S2);
}

TEST_CASE("read: a follower requests the read index from its leader") {
    Server server = FollowerOfS1();

    server.Read(ReadMode::kReadIndex, 7);
    CHECK(ReasonsOf(server) == Reasons{ReadReason::kForwarded});
    REQUIRE(server.out.size() == 1);
    CHECK(server.out[0].to == S1);
    CHECK(std::get<ReadIndex>(server.out[0].body).read_id == 7);

    server.Step({S1, S2, 1, ReadIndexReply{7, 5}});
    REQUIRE(server.reads.size() == 1);
    CHECK(server.reads[0].read_id == 7);
    CHECK(server.reads[0].read_index == 5);
    CHECK(ReasonsOf(server) == Reasons{ReadReason::kIndexLearned});

    server.Step({S1, S2, 1, ReadIndexReply{7, 5}});
    CHECK(server.reads.empty());
    CHECK(server.Events<MessageIgnored>().at(0).reason == IgnoreReason::kUnknownRead);
}

TEST_CASE("read: a ReadIndex reply from a non-leader, or for an unknown read, is ignored") {
    Server server = FollowerOfS1();
    server.Read(ReadMode::kReadIndex, 7);

    server.Step({S3, S2, 1, ReadIndexReply{7, 5}});
    CHECK(server.reads.empty());
    CHECK(server.Events<MessageIgnored>().at(0).reason == IgnoreReason::kNotMyLeader);
    server.Step({S1, S2, 1, ReadIndexReply{8, 5}});
    CHECK(server.reads.empty());
    CHECK(server.Events<MessageIgnored>().at(0).reason == IgnoreReason::kUnknownRead);
}

TEST_CASE("read: fails without a known leader; a follower rejects a leader-lease read") {
    Server lost({.log = {1}, .term = 1});
    lost.Read(ReadMode::kReadIndex, 7);
    CHECK(lost.reads.at(0).failed);
    CHECK_FALSE(lost.reads[0].leader_hint.has_value());
    CHECK(ReasonsOf(lost) == Reasons{ReadReason::kNoLeader});

    Server follower = FollowerOfS1();
    follower.Read(ReadMode::kLease, 7);
    CHECK(follower.reads.at(0).failed);
    CHECK(follower.reads[0].leader_hint == S1);
    CHECK(ReasonsOf(follower) == Reasons{ReadReason::kNotLeader});
    CHECK(follower.out.empty());
}

TEST_CASE("read: a forwarded read fails when the leader changes") {
    Server server = FollowerOfS1();
    server.Read(ReadMode::kReadIndex, 7);

    server.Step(Append({S3, S2, 2}, {.prev = {1, 1}}));

    REQUIRE(server.reads.size() == 1);
    CHECK(server.reads[0].failed);
    CHECK(ReasonsOf(server) == Reasons{ReadReason::kLeaderLost});
    server.Step({S3, S2, 2, ReadIndexReply{7, 5}});
    CHECK(server.reads.empty());
}

TEST_CASE("read: a restart discards forwarded reads") {
    Server server = FollowerOfS1();
    server.Read(ReadMode::kReadIndex, 7);

    server.Restart();
    server.Step(Append({S1, S2, 1}, {.prev = {1, 1}}));
    CHECK(server.reads.empty());
    server.Step({S1, S2, 1, ReadIndexReply{7, 5}});
    CHECK(server.reads.empty());
}

TEST_CASE("read: a leader replies to a forwarded read once it is confirmed") {
    Server server = LeaderOf(VotersUpTo(3));

    server.Step({S3, S1, 1, ReadIndex{9}});
    CHECK(server.Events<ReadJudged>().at(0).peer == S3);
    server.Step(AnswerRound(S2, server.node.leading()->heartbeat_round));

    CHECK(server.reads.empty());
    const auto answers = BodiesTo<ReadIndexReply>(S3, server.out);
    REQUIRE(answers.size() == 1);
    CHECK(answers[0] == ReadIndexReply{9, 1});
}

TEST_CASE("read: a deposed leader does not report a forwarded read as its own failure") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Step({S3, S1, 1, ReadIndex{9}});

    server.Step(Append({S2, S1, 3}, {.prev = {1, 2}}));

    CHECK(server.reads.empty());
}

TEST_CASE("read: a non-leader ignores a ReadIndex request") {
    Server server = FollowerOfS1();

    server.Step({S3, S2, 1, ReadIndex{9}});

    CHECK(server.out.empty());
    CHECK(server.Events<MessageIgnored>().at(0).reason == IgnoreReason::kNotLeader);
}

TEST_CASE("reads: only a follower-lease read stops waiting for entries beyond the log") {
    CHECK(IndexToAwait(ReadMode::kFollowerLease, 5, 3) == 3);
    CHECK(IndexToAwait(ReadMode::kFollowerLease, 5, 7) == 5);
    CHECK(IndexToAwait(ReadMode::kReadIndex, 5, 3) == 5);
}

}  // namespace raft::reads_test
