// Tests taking and receiving snapshots: compaction, chunks and installation (§5.1, Fig. 5.3,
// raft-rules 15 to 18).
#include <doctest/doctest.h>

#include "tests/raft/protocol/helpers.h"

namespace raft::snapshot_test {

namespace {

const Route kFromLeader{S2, S1, 5};

// S1, a follower in term 5 that voted for S3.
Server FollowerWith(const Terms& log, Index commit = 0) {
    return Server({.servers = 3, .log = log, .term = 5, .vote = S3, .commit = commit});
}

SnapshotJudged JudgementOf(const Server& server) {
    return server.Events<SnapshotJudged>().at(0);
}

InstallSnapshotReply ReplyOf(const Server& server) {
    const auto replies = BodiesOf<InstallSnapshotReply>(server.out);
    REQUIRE(replies.size() == 1);
    return replies[0];
}

// A snapshot up to entry 4 of term 3, whole.
const ChunkParts kWholeSnapshot = {.last = {3, 4}, .data = "x=1\n"};

// The same in two chunks.
const ChunkParts kFirstChunk = {.last = {3, 4}, .data = "x=", .done = false};
const ChunkParts kSecondChunk = {.last = {3, 4}, .offset = 2, .data = "1\n"};

}  // namespace

TEST_CASE("compaction: a snapshot replaces exactly the applied entries") {
    Server server({.log = {1, 1, 2, 2}, .term = 2, .commit = 3});

    server.Compact();

    CHECK(server.node.log().base() == EntryId{2, 3});
    CHECK(TermsOf(server.node.log()) == Terms{2});
    CHECK(server.node.commit_index() == 3);
    CHECK(server.node.snapshot()->last_included == EntryId{2, 3});
    CHECK(server.node.snapshot()->configuration_index == 0);
    CHECK(*server.node.snapshot()->data == server.machine.Save());
    CHECK(server.Events<SnapshotTaken>().at(0).last_included == EntryId{2, 3});
    const auto changes = server.Events<LogChanged>();
    REQUIRE(changes.size() == 1);
    CHECK(changes[0].reason == LogReason::kCompacted);
    CHECK(changes[0].first_changed_index == 1);
    CHECK(changes[0].last_changed_index == 3);
    CHECK(server.disk.log.SameAs(server.node.log()));
    CHECK(server.disk.snapshot == server.node.snapshot());
}

TEST_CASE("compaction: the last included index and term serve the append and vote checks") {
    Server server({.log = {1, 1, 2}, .term = 2, .commit = 3});
    server.Compact();
    REQUIRE(server.node.log().empty());

    server.Step(VoteRequest({S2, S1, 3}, {2, 2}));
    CHECK(server.Events<VoteJudged>().at(0).verdict == VoteVerdict::kLogBehind);
    server.Step(VoteRequest({S2, S1, 3}, {2, 3}));
    CHECK(server.Events<VoteJudged>().at(0).verdict == VoteVerdict::kGranted);
    server.Step(Append({S2, S1, 3}, {.prev = {2, 3}, .entries = {3}}));
    CHECK(server.Events<AppendJudged>().at(0).verdict == AppendVerdict::kAccepted);
    CHECK(server.node.log().last() == EntryId{3, 4});
}

TEST_CASE("compaction: keeps the configuration as of its last entry, not a later one") {
    const auto five = std::make_shared<const Payload>(*VotersUpTo(5));
    const auto four = std::make_shared<const Payload>(*VotersUpTo(4));
    Server server({.servers = 3, .log = {1}, .term = 1});
    server.Step(AppendOne({S2, S1, 1}, {1, 1}, {1, five}));
    server.Step(AppendOne({S2, S1, 1}, {1, 2}, {1, four}));
    server.Step(Append({S2, S1, 1}, {.prev = {1, 3}, .entries = {1}}));
    server.Step(Append({S2, S1, 1}, {.prev = {1, 2}, .commit = 2}));

    server.Compact();

    CHECK(*server.node.snapshot()->configuration == *VotersUpTo(5));
    CHECK(server.node.snapshot()->configuration_index == 2);
    CHECK(server.node.configuration() == *VotersUpTo(4));
    // Truncating the later configuration restores the snapshot's.
    server.Step(Append({S3, S1, 2}, {.prev = {1, 2}, .entries = {2}}));
    CHECK(server.node.configuration() == *VotersUpTo(5));
    server.Restart();
    CHECK(server.node.configuration() == *VotersUpTo(5));
    CHECK(server.node.configuration_index() == 2);
}

TEST_CASE("compaction: only committed, applied entries that are still in the log") {
    Server server({.log = {1, 1, 2, 2}, .term = 2, .commit = 2});
    server.Compact();
    server.node.Step(Append({S2, S1, 2}, {.prev = {2, 4}, .commit = 3}));

    CHECK_FALSE(server.node.CanCompact(2));
    CHECK_FALSE(server.node.CanCompact(3));
    server.Tick(0);  // Applies entry 3.
    CHECK(server.node.CanCompact(3));
    CHECK_FALSE(server.node.CanCompact(4));
}

TEST_CASE("compaction: a server that joined later waits for a committed configuration") {
    Server server(S4, ConfigOf({}, {}), {});
    const auto four = std::make_shared<const Payload>(*VotersUpTo(4));
    server.Step(Append({S2, S4, 1}, {.entries = {1}}));
    server.Step(AppendOne({S2, S4, 1}, {1, 1}, {1, four}));
    server.Step(Append({S2, S4, 1}, {.prev = {1, 2}, .commit = 1}));
    CHECK_FALSE(server.node.CanCompact(1));

    server.Step(Append({S2, S4, 1}, {.prev = {1, 2}, .commit = 2}));

    CHECK_FALSE(server.node.CanCompact(1));
    CHECK(server.node.CanCompact(2));
}

TEST_CASE("restart: begins at the snapshot, which is committed and applied") {
    Server server({.log = {1, 1, 2}, .term = 2, .commit = 2});
    server.Compact();

    server.Restart();

    CHECK(server.node.log().base() == EntryId{1, 2});
    CHECK(server.node.commit_index() == 2);
    CHECK(server.node.last_applied() == 2);
    CHECK(server.machine.last_applied() == 2);
    Node other(S1, VotersUpTo(5), {}, 1);
    other.Restart(server.disk);
    CHECK(other.snapshot() == server.disk.snapshot);
}

TEST_CASE("install: a snapshot replaces a log that lacks its last included entry") {
    for (const Terms& log : {Terms{}, Terms{1, 1}, Terms{1, 1, 1, 1, 1}}) {
        Server server = FollowerWith(log);

        server.Step(Chunk(kFromLeader, kWholeSnapshot));

        CHECK(JudgementOf(server).verdict == SnapshotVerdict::kInstalled);
        CHECK_FALSE(JudgementOf(server).kept_log);
        CHECK(server.node.log().base() == EntryId{3, 4});
        CHECK(server.node.log().empty());
        CHECK(server.node.commit_index() == 4);
        CHECK(server.node.last_applied() == 4);
        CHECK(server.machine.last_applied() == 4);
        CHECK(server.machine.values().at("x") == "1");
        CHECK(server.disk.log.SameAs(server.node.log()));
        CHECK(server.disk.snapshot == server.node.snapshot());
        CHECK(server.Events<CommitAdvanced>().at(0).reason == CommitReason::kSnapshot);
        CHECK(server.node.saved_index() == 4);
        CHECK(ReplyOf(server).done);
        CHECK(ReplyOf(server).success);
        CHECK(ReplyOf(server).last_included_index == 4);
        CHECK(ReplyOf(server).round == 1);
    }
}

TEST_CASE("install: later entries are kept if the log contains the last included entry") {
    Server server = FollowerWith({1, 1, 3, 3, 3, 5}, 1);

    server.Step(Chunk(kFromLeader, kWholeSnapshot));

    CHECK(JudgementOf(server).kept_log);
    CHECK(server.node.log().base() == EntryId{3, 4});
    CHECK(TermsOf(server.node.log()) == Terms{3, 5});
    CHECK(server.node.commit_index() == 4);
    CHECK(server.node.saved_index() == 6);
    CHECK(server.disk.log.SameAs(server.node.log()));
    CHECK(server.Events<LogChanged>().at(0).reason == LogReason::kCompacted);
    // The restored state machine continues from there.
    server.Step(Append(kFromLeader, {.prev = {5, 6}, .commit = 5}));
    CHECK(server.machine.last_applied() == 5);
}

TEST_CASE("install: changes neither term nor vote") {
    Server server = FollowerWith({1});

    server.Step(Chunk(kFromLeader, kWholeSnapshot));

    CHECK(server.node.current_term() == 5);
    CHECK(server.node.voted_for() == S3);
    CHECK_FALSE(server.ready.hard_state.has_value());
}

TEST_CASE("install: the snapshot's configuration replaces those in the discarded log") {
    Server server = FollowerWith({});
    server.Step(Append(kFromLeader, {.entries = {1, 1, 1, 1}}));
    const auto four = std::make_shared<const Payload>(*VotersUpTo(4));
    server.Step(AppendOne(kFromLeader, {1, 4}, {1, four}));
    REQUIRE(server.node.configuration() == *VotersUpTo(4));

    server.Step(Chunk(kFromLeader, kWholeSnapshot));

    CHECK(server.node.configuration() == *VotersUpTo(5));
    CHECK(server.node.configuration_index() == 4);
    CHECK(server.Events<ConfigurationChanged>().at(0).reason == ConfigurationReason::kSnapshot);
    server.Restart();
    CHECK(server.node.configuration() == *VotersUpTo(5));

    Server holding = FollowerWith({});
    holding.Step(AppendOne(kFromLeader, {}, {1, four}));
    holding.Step(Append(kFromLeader, {.prev = {1, 1}, .entries = {3, 3, 3}}));
    holding.Step(Chunk(kFromLeader, kWholeSnapshot));
    CHECK(holding.node.configuration() == *VotersUpTo(5));
}

TEST_CASE("install: replacing a conflicting configuration at the same index is reported") {
    Server server = FollowerWith({1, 1, 1});
    const auto four = std::make_shared<const Payload>(*VotersUpTo(4));
    server.Step(AppendOne(kFromLeader, {1, 3}, {1, four}));
    REQUIRE(server.node.configuration_index() == kWholeSnapshot.last.index);

    server.Step(Chunk(kFromLeader, kWholeSnapshot));

    CHECK(server.node.configuration() == *VotersUpTo(5));
    CHECK(server.Events<ConfigurationChanged>().size() == 1);
}

TEST_CASE("install: unpersisted entries are written after the snapshot only if they are kept") {
    Ready ready;
    Node keeping(S1, VotersUpTo(3), {}, 1);
    keeping.Step(Append(kFromLeader, {.entries = {1, 1, 3, 3, 3}}));
    keeping.Step(Chunk(kFromLeader, kWholeSnapshot));
    keeping.TakeReady(ready);
    CHECK(ready.snapshot->last_included == EntryId{3, 4});
    CHECK(ready.first_changed_index == Index{5});
    CHECK(ready.entries.size() == 1);

    Node dropping(S1, VotersUpTo(3), {}, 1);
    dropping.Step(Append(kFromLeader, {.entries = {1, 1}}));
    dropping.Step(Chunk(kFromLeader, kWholeSnapshot));
    dropping.TakeReady(ready);
    CHECK_FALSE(ready.first_changed_index.has_value());
    CHECK(ready.entries.empty());
}

TEST_CASE("install: the reply waits for the write") {
    Server server = FollowerWith({1});
    server.auto_persist = false;

    server.Step(Chunk(kFromLeader, kWholeSnapshot));
    CHECK(server.out.empty());
    CHECK(server.node.saved_index() == 0);

    server.SaveAll();
    CHECK(ReplyOf(server).done);
    CHECK(server.node.saved_index() == 4);
}

TEST_CASE("install: an already committed snapshot is acknowledged but not installed") {
    Server server = FollowerWith({1, 1, 3, 3, 3}, 4);

    server.Step(Chunk(kFromLeader, kWholeSnapshot));

    CHECK(JudgementOf(server).verdict == SnapshotVerdict::kNotNeeded);
    CHECK(server.node.log().base() == EntryId{});
    CHECK(server.node.commit_index() == 4);
    CHECK(ReplyOf(server).done);
    CHECK_FALSE(server.ready.must_restore_snapshot);
}

TEST_CASE("install: every chunk resets the election timer and identifies the leader") {
    for (const Role role : {Role::kFollower, Role::kCandidate}) {
        Server server({.log = {1}, .term = 5, .role = role});
        server.Tick(kMillisecond);

        server.Step(Chunk(kFromLeader, kFirstChunk));

        CHECK(server.node.role() == Role::kFollower);
        CHECK(server.node.leader() == S2);
        CHECK(server.node.election_elapsed() == 0);
    }
}

TEST_CASE("install: a request with a stale term is rejected with the current term") {
    Server server = FollowerWith({1});
    server.Tick(kMillisecond);

    server.Step(Chunk({S2, S1, 4}, kWholeSnapshot));

    CHECK(JudgementOf(server).verdict == SnapshotVerdict::kStaleTerm);
    CHECK(server.out.at(0).term == 5);
    CHECK(ReplyOf(server) == InstallSnapshotReply{});
    CHECK(server.node.election_elapsed() == kMillisecond);
    CHECK(server.node.log().last_index() == 1);
}

TEST_CASE("install: a leader drops a snapshot from another leader of the same term") {
    Server server({.log = {1}, .term = 5, .role = Role::kLeader});

    server.Step(Chunk(kFromLeader, kWholeSnapshot));

    CHECK(JudgementOf(server).verdict == SnapshotVerdict::kFromOwnTerm);
    CHECK(server.node.role() == Role::kLeader);
    CHECK(server.out.empty());
}

TEST_CASE("install: an invalid request is dropped") {
    using enum SnapshotVerdict;
    const std::vector<std::pair<ChunkParts, SnapshotVerdict>> wrong = {
        {{.last = {0, 4}}, kNoLastEntry},
        {{.last = {3, 0}}, kNoLastEntry},
        {{.last = {6, 4}}, kLaterTerm},
        {{.last = {1, 4}}, kCommitted},
        {{.last = {3, 4}, .config = ConfigOf({}, {})}, kNoVoters},
        {{.last = {3, 4}, .config = nullptr}, kNoVoters},
    };

    for (const auto& [parts, verdict] : wrong) {
        Server server = FollowerWith({1, 2}, 2);
        server.Tick(kMillisecond);
        server.Step(Chunk(kFromLeader, parts));
        CHECK(JudgementOf(server).verdict == verdict);
        CHECK(server.out.empty());
        CHECK(server.node.log().last_index() == 2);
        CHECK(server.node.election_elapsed() == kMillisecond);
    }
}

TEST_CASE("install: unreadable data is dropped without changing the log") {
    Server server = FollowerWith({1, 1}, 1);
    ChunkParts parts = kWholeSnapshot;
    parts.data = "nonsense";

    server.Step(Chunk(kFromLeader, parts));

    CHECK(JudgementOf(server).verdict == SnapshotVerdict::kUnreadable);
    CHECK(server.out.empty());
    CHECK(TermsOf(server.node.log()) == Terms{1, 1});
    CHECK(server.node.commit_index() == 1);
    CHECK_FALSE(server.node.snapshot_bytes_stored().has_value());
}

TEST_CASE("chunks: are stored one after the other, and installed with the last") {
    Server server = FollowerWith({1});

    server.Step(Chunk(kFromLeader, kFirstChunk));
    CHECK(JudgementOf(server).verdict == SnapshotVerdict::kStored);
    CHECK(server.node.snapshot_bytes_stored() == std::uint64_t{2});
    CHECK(ReplyOf(server).bytes_stored == 2);
    CHECK(ReplyOf(server).round == 1);
    CHECK(ReplyOf(server).success);
    CHECK_FALSE(ReplyOf(server).done);
    CHECK(server.node.log().last_index() == 1);

    server.Step(Chunk(kFromLeader, kSecondChunk));
    CHECK(JudgementOf(server).verdict == SnapshotVerdict::kInstalled);
    CHECK(server.machine.values().at("x") == "1");
    CHECK_FALSE(server.node.snapshot_bytes_stored().has_value());
    CHECK(ReplyOf(server).done);
}

TEST_CASE("chunks: a wrong offset is rejected with the number of bytes stored") {
    Server server = FollowerWith({1});

    server.Step(Chunk(kFromLeader, kSecondChunk));  // The first was lost.
    CHECK(JudgementOf(server).verdict == SnapshotVerdict::kWrongOffset);
    CHECK_FALSE(ReplyOf(server).success);
    CHECK(ReplyOf(server).bytes_stored == 0);
    CHECK(ReplyOf(server).last_included_index == 4);

    server.Step(Chunk(kFromLeader, kFirstChunk));
    server.Step(Chunk(kFromLeader, kFirstChunk));  // Delivered twice.
    CHECK(JudgementOf(server).verdict == SnapshotVerdict::kWrongOffset);
    CHECK_FALSE(ReplyOf(server).success);
    CHECK(ReplyOf(server).bytes_stored == 2);
    CHECK(server.node.snapshot_bytes_stored() == std::uint64_t{2});
}

TEST_CASE("chunks: the first chunk of a newer snapshot discards the older one's chunks") {
    Server server = FollowerWith({1});
    server.Step(Chunk(kFromLeader, kFirstChunk));
    const ChunkParts newer{.last = {5, 6}, .data = "y", .done = false};

    server.Step(Chunk(kFromLeader, newer));
    CHECK(server.node.snapshot_bytes_stored() == std::uint64_t{1});

    // A late chunk of the abandoned snapshot.
    server.Step(Chunk(kFromLeader, kFirstChunk));
    CHECK(JudgementOf(server).verdict == SnapshotVerdict::kOlder);
    CHECK_FALSE(ReplyOf(server).success);
    CHECK(server.node.snapshot_bytes_stored() == std::uint64_t{1});
    server.Step(Chunk(kFromLeader, kSecondChunk));
    CHECK(JudgementOf(server).verdict == SnapshotVerdict::kOlder);
}

TEST_CASE("chunks: are discarded when the term changes") {
    Server server = FollowerWith({1});
    server.Step(Chunk(kFromLeader, kFirstChunk));

    server.Step(VoteRequest({S3, S1, 6}, {}));
    CHECK_FALSE(server.node.snapshot_bytes_stored().has_value());
    server.Step(Chunk({S2, S1, 6}, kSecondChunk));
    CHECK(JudgementOf(server).verdict == SnapshotVerdict::kWrongOffset);
    CHECK(ReplyOf(server).bytes_stored == 0);
}

TEST_CASE("chunks: from another sender, or with another last included term, are rejected") {
    Server server = FollowerWith({1});
    server.Step(Chunk(kFromLeader, kFirstChunk));

    server.Step(Chunk({S3, S1, 5}, kSecondChunk));
    CHECK(JudgementOf(server).verdict == SnapshotVerdict::kWrongOffset);
    ChunkParts other = kSecondChunk;
    other.last.term = 4;
    server.Step(Chunk(kFromLeader, other));
    CHECK(JudgementOf(server).verdict == SnapshotVerdict::kWrongOffset);
    CHECK(server.node.snapshot_bytes_stored() == std::uint64_t{2});
}

TEST_CASE("chunks: are discarded by an election or a restart") {
    Server campaigner = FollowerWith({1});
    campaigner.Step(Chunk(kFromLeader, kFirstChunk));
    campaigner.Campaign();
    CHECK_FALSE(campaigner.node.snapshot_bytes_stored().has_value());

    Server server = FollowerWith({1});
    server.Step(Chunk(kFromLeader, kFirstChunk));
    server.Restart();
    CHECK_FALSE(server.node.snapshot_bytes_stored().has_value());
    server.Step(Chunk(kFromLeader, kSecondChunk));
    CHECK(ReplyOf(server).bytes_stored == 0);
}

}  // namespace raft::snapshot_test
