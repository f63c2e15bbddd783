// Tests the follower's side of AppendEntries: accepting, rejecting, truncating and committing.
//
// Covers §3.5, the receiver implementation in Fig. 3.1, and the election timer (§3.4).
#include <doctest/doctest.h>

#include "tests/raft/protocol/helpers.h"

namespace raft::append_test {

namespace {

// S1, a follower in term 5 whose leader is S2.
Server FollowerWith(const Terms& log, Index commit = 0) {
    return Server({.log = log, .term = 5, .commit = commit});
}

const Route kFromLeader{S2, S1, 5};

AppendEntriesReply ReplyOf(const Server& server) {
    const auto replies = BodiesOf<AppendEntriesReply>(server.out);
    return replies.size() == 1 ? replies[0] : AppendEntriesReply{};
}

AppendJudged JudgementOf(const Server& server) {
    return server.Events<AppendJudged>().at(0);
}

}  // namespace

TEST_CASE("append: entries are appended and acknowledged when prevLogIndex and prevLogTerm match") {
    Server server = FollowerWith({1, 4});

    server.Step(Append(kFromLeader, {.prev = {4, 2}, .entries = {4, 5}, .round = 7}));

    CHECK(TermsOf(server.node.log()) == Terms{1, 4, 4, 5});
    CHECK(JudgementOf(server).verdict == AppendVerdict::kAccepted);
    CHECK(JudgementOf(server).appended_count == 2);
    CHECK(ReplyOf(server).success);
    CHECK(ReplyOf(server).match_index == 4);
    CHECK(ReplyOf(server).prev_log_index == 2);
    CHECK(ReplyOf(server).round == 7);
    CHECK(server.out[0].to == S2);
    CHECK(server.out[0].term == 5);
    CHECK(server.node.leader() == S2);
}

TEST_CASE("append: the first entries of an empty log match at index 0") {
    Server server = FollowerWith({});

    server.Step(Append(kFromLeader, {.entries = {1, 5}}));

    CHECK(TermsOf(server.node.log()) == Terms{1, 5});
    CHECK(ReplyOf(server).match_index == 2);
}

TEST_CASE("append: a heartbeat acknowledges only up to prevLogIndex") {
    Server server = FollowerWith({1, 4, 4, 4});

    server.Step(Append(kFromLeader, {.prev = {4, 2}}));

    CHECK(ReplyOf(server).success);
    CHECK(ReplyOf(server).match_index == 2);
    CHECK(ReplyOf(server).last_log_index == 4);
    CHECK(server.node.log().last_index() == 4);
}

TEST_CASE("append: truncation starts at the first conflicting entry") {
    Server server = FollowerWith({1, 1, 2, 2, 2});

    server.Step(Append(kFromLeader, {.prev = {1, 1}, .entries = {1, 2, 5}}));

    CHECK(TermsOf(server.node.log()) == Terms{1, 1, 2, 5});
    CHECK(JudgementOf(server).appended_count == 1);
    const auto changes = server.Events<LogChanged>();
    REQUIRE(changes.size() == 2);
    CHECK(changes[0].reason == LogReason::kConflict);
    CHECK(changes[0].first_changed_index == 4);
    CHECK(changes[0].last_changed_index == 5);
    CHECK(changes[1].reason == LogReason::kReplicated);
    CHECK(changes[1].first_changed_index == 4);
}

TEST_CASE("append: a delayed, shorter request does not truncate later entries") {
    Server server = FollowerWith({1, 4});
    const Message shorter = Append(kFromLeader, {.prev = {4, 2}, .entries = {5}});
    server.Step(Append(kFromLeader, {.prev = {4, 2}, .entries = {5, 5, 5}}));

    server.Step(shorter);

    CHECK(TermsOf(server.node.log()) == Terms{1, 4, 5, 5, 5});
    CHECK(server.Events<LogChanged>().empty());
    CHECK_FALSE(server.ready.must_save());
    CHECK(ReplyOf(server).match_index == 3);
}

TEST_CASE("append: a heartbeat does not truncate entries after prevLogIndex") {
    Server server = FollowerWith({1, 2, 2});

    server.Step(Append(kFromLeader, {.prev = {1, 1}}));

    CHECK(TermsOf(server.node.log()) == Terms{1, 2, 2});
}

TEST_CASE("append: a duplicate request is idempotent") {
    Server server = FollowerWith({1, 2, 2});
    const Message message = Append(kFromLeader, {.prev = {1, 1}, .entries = {5, 5}, .commit = 1});
    server.Step(message);
    const AppendEntriesReply first = ReplyOf(server);

    server.Step(message);

    CHECK(ReplyOf(server) == first);
    CHECK(TermsOf(server.node.log()) == Terms{1, 5, 5});
    CHECK(server.node.commit_index() == 1);
}

TEST_CASE("append: a log shorter than prevLogIndex rejects and reports its end") {
    Server server = FollowerWith({1, 4});

    server.Step(Append(kFromLeader, {.prev = {5, 7}, .entries = {5}, .commit = 7, .round = 3}));

    CHECK(JudgementOf(server).verdict == AppendVerdict::kTooShort);
    CHECK_FALSE(ReplyOf(server).success);
    CHECK(ReplyOf(server).prev_log_index == 7);
    CHECK(ReplyOf(server).conflict_term == 0);
    CHECK(ReplyOf(server).conflict_index == 3);
    CHECK(ReplyOf(server).round == 3);
    CHECK(TermsOf(server.node.log()) == Terms{1, 4});
    CHECK(server.node.commit_index() == 0);
}

TEST_CASE("append: a conflict at prevLogIndex reports the term and its first index") {
    Server server = FollowerWith({1, 2, 2, 2, 3});

    server.Step(Append(kFromLeader, {.prev = {4, 4}, .entries = {5}}));

    CHECK(JudgementOf(server).verdict == AppendVerdict::kConflict);
    CHECK(JudgementOf(server).own_term_at_prev == 2);
    CHECK_FALSE(ReplyOf(server).success);
    CHECK(ReplyOf(server).conflict_term == 2);
    CHECK(ReplyOf(server).conflict_index == 2);
    CHECK(TermsOf(server.node.log()) == Terms{1, 2, 2, 2, 3});
}

TEST_CASE("append: a request with a stale term is rejected with the current term") {
    Server server = FollowerWith({1, 4});

    server.Step(Append({S3, S1, 4}, {.prev = {4, 2}, .entries = {4}, .commit = 2, .round = 9}));

    CHECK(JudgementOf(server).verdict == AppendVerdict::kStaleTerm);
    CHECK(server.out.at(0).term == 5);
    CHECK_FALSE(ReplyOf(server).success);
    CHECK(ReplyOf(server).prev_log_index == 0);
    CHECK(ReplyOf(server).round == 0);
    CHECK(TermsOf(server.node.log()) == Terms{1, 4});
    CHECK(server.node.commit_index() == 0);
    CHECK_FALSE(server.node.leader().has_value());
}

TEST_CASE("append: a prevLogIndex within the snapshot is acknowledged at commitIndex") {
    Server server = FollowerWith({1, 4, 4, 4}, 3);
    server.Compact();

    server.Step(Append(kFromLeader, {.prev = {1, 1}, .entries = {4}, .commit = 4}));

    CHECK(JudgementOf(server).verdict == AppendVerdict::kBelowSnapshot);
    CHECK(ReplyOf(server).match_index == 3);
}

TEST_CASE("append: the entry at commitIndex is not replaced, but the next one is") {
    Server server = FollowerWith({1, 4, 4, 4}, 3);

    server.Step(Append(kFromLeader, {.prev = {1, 1}, .entries = {4, 5}}));
    CHECK(JudgementOf(server).verdict == AppendVerdict::kReplacesCommitted);
    CHECK(TermsOf(server.node.log()) == Terms{1, 4, 4, 4});

    server.Step(Append(kFromLeader, {.prev = {1, 1}, .entries = {4, 4, 5}}));
    CHECK(JudgementOf(server).verdict == AppendVerdict::kAccepted);
    CHECK(TermsOf(server.node.log()) == Terms{1, 4, 4, 5});

    server.Step(Append(kFromLeader, {.prev = {4, 2}, .entries = {5}}));
    CHECK(JudgementOf(server).verdict == AppendVerdict::kReplacesCommitted);
}

TEST_CASE("append: committed entries are not replaced") {
    Server server = FollowerWith({1, 4, 4, 4}, 3);

    // These entries conflict with committed ones, which only a buggy leader could send.
    server.Step(Append(kFromLeader, {.prev = {1, 1}, .entries = {5, 5, 5}, .commit = 4}));

    CHECK(JudgementOf(server).verdict == AppendVerdict::kReplacesCommitted);
    CHECK(server.out.empty());
    CHECK(TermsOf(server.node.log()) == Terms{1, 4, 4, 4});
    CHECK(server.node.commit_index() == 3);
}

TEST_CASE("append: a request that contradicts a committed entry gets no reply") {
    Server server = FollowerWith({1, 4, 4}, 2);
    server.Tick(kMillisecond);

    server.Step(Append(kFromLeader, {.prev = {5, 2}, .entries = {5}}));

    CHECK(JudgementOf(server).verdict == AppendVerdict::kCommitted);
    CHECK(JudgementOf(server).own_term_at_prev == 4);
    CHECK(server.out.empty());
    CHECK(TermsOf(server.node.log()) == Terms{1, 4, 4});
    CHECK(server.node.election_elapsed() == kMillisecond);
}

TEST_CASE("append: a request with impossible terms is dropped") {
    using enum AppendVerdict;
    const std::vector<std::pair<AppendParts, AppendVerdict>> wrong = {
        {{.prev = {4, 2}, .entries = {5, 4}}, kDecreasingTerms},
        {{.prev = {4, 2}, .entries = {3}}, kDecreasingTerms},
        {{.prev = {4, 2}, .entries = {6}}, kLaterEntryTerm},
        {{.prev = {6, 2}}, kLaterPrevTerm},
        {{.prev = {0, 0}, .entries = {0}}, kZeroEntryTerm},
        {{.prev = {4, 0}, .entries = {4}}, kInvalidPrevLog},
        {{.prev = {0, 2}, .entries = {4}}, kInvalidPrevLog},
    };

    for (const auto& [parts, verdict] : wrong) {
        Server server = FollowerWith({1, 4});
        server.Step(Append(kFromLeader, parts));
        CHECK(JudgementOf(server).verdict == verdict);
        CHECK(server.out.empty());
        CHECK(TermsOf(server.node.log()) == Terms{1, 4});
    }
}

TEST_CASE("append: a leader drops a request from another leader of the same term") {
    Server server({.log = {1, 4}, .term = 5, .role = Role::kLeader});

    server.Step(Append(kFromLeader, {.prev = {1, 1}, .entries = {5}}));

    CHECK(JudgementOf(server).verdict == AppendVerdict::kFromOwnTerm);
    CHECK(server.node.role() == Role::kLeader);
    CHECK(TermsOf(server.node.log()) == Terms{1, 4});
    CHECK(server.out.empty());
}

TEST_CASE("follower commit: commitIndex = min(leaderCommit, index of last new entry)") {
    struct Row {
        const char* what = "";
        AppendParts parts{};
        Index commit = 0;
    };
    const std::vector<Row> rows = {
        {"all of it", {.prev = {4, 2}, .entries = {5, 5}, .commit = 4}, 4},
        {"less than was sent", {.prev = {4, 2}, .entries = {5, 5}, .commit = 3}, 3},
        {"more than was sent", {.prev = {4, 2}, .entries = {5}, .commit = 9}, 3},
        {"a heartbeat, with a tail of another leader beyond", {.prev = {4, 2}, .commit = 4}, 2},
        {"entries already here, a tail beyond", {.prev = {1, 1}, .entries = {4}, .commit = 4}, 2},
        {"nothing committed yet", {.prev = {4, 2}, .entries = {5}}, 0},
        {"rejected", {.prev = {5, 3}, .entries = {5}, .commit = 4}, 0},
    };

    for (const Row& row : rows) {
        CAPTURE(row.what);
        Server server = FollowerWith({1, 4, 4, 4});
        server.Step(Append(kFromLeader, row.parts));
        CHECK(server.node.commit_index() == row.commit);
        CHECK(server.machine.last_applied() == row.commit);
    }
}

TEST_CASE("follower commit: unmatched old entries below leaderCommit emit an event") {
    struct Row {
        const char* what = "";
        Terms log{};
        AppendParts parts{};
        Index matched = 0;  // 0: no event is expected.
    };
    const std::vector<Row> rows = {
        {"a heartbeat, a tail beyond", {1, 4, 4, 4}, {.prev = {4, 2}, .commit = 4}, 2},
        {"entries, a tail beyond", {1, 4, 4}, {.prev = {1, 1}, .entries = {4}, .commit = 9}, 2},
        {"nothing beyond", {1, 4}, {.prev = {4, 2}, .commit = 4}},
        {"the tail was replaced", {1, 4, 4}, {.prev = {4, 2}, .entries = {5}, .commit = 4}},
        {"the leader has committed no more", {1, 4, 4}, {.prev = {4, 2}, .commit = 2}},
        // An entry of the leader's own term implies a matching prefix; the heartbeat is just late.
        {"the tail is the leader's own", {1, 4, 5}, {.prev = {4, 2}, .commit = 3}},
    };

    for (const Row& row : rows) {
        CAPTURE(row.what);
        Server server = FollowerWith(row.log);
        server.Step(Append(kFromLeader, row.parts));
        const auto held = server.Events<CommitHeldBack>();
        REQUIRE(held.size() == (row.matched == 0 ? 0 : 1));
        if (held.empty()) continue;
        CHECK(held[0].reason == HoldBackReason::kUnmatched);
        CHECK(held[0].index == row.parts.commit);
        CHECK(held[0].match_index == row.matched);
        CHECK(held[0].entry_term == 4);
    }
}

TEST_CASE("follower commit: commitIndex never decreases") {
    Server server = FollowerWith({1, 4, 5}, 3);

    server.Step(Append(kFromLeader, {.prev = {5, 3}, .commit = 1}));

    CHECK(server.node.commit_index() == 3);
    CHECK(server.Events<CommitAdvanced>().empty());
}

TEST_CASE("timer: only AppendEntries from the current leader resets it, even if rejected") {
    struct Row {
        const char* what = "";
        Message message{};
        bool restarts = false;
    };
    const std::vector<Row> rows = {
        {"heartbeat", Append(kFromLeader, {.prev = {4, 2}}), true},
        {"entries", Append(kFromLeader, {.prev = {4, 2}, .entries = {5}}), true},
        {"too short", Append(kFromLeader, {.prev = {5, 9}}), true},
        {"conflict", Append(kFromLeader, {.prev = {5, 2}}), true},
        {"below commit", Append(kFromLeader, {}), true},
        {"a new leader", Append({S3, S1, 6}, {.prev = {4, 2}}), true},
        {"earlier term", Append({S3, S1, 4}, {.prev = {4, 2}}), false},
        {"an answer", Accept(kFromLeader, 1), false},
        {"a vote", VoteReply(kFromLeader, true), false},
    };

    for (const Row& row : rows) {
        CAPTURE(row.what);
        Server server = FollowerWith({1, 4}, 1);
        server.Tick(kMillisecond);
        server.Step(row.message);
        CHECK((server.node.election_elapsed() == 0) == row.restarts);
    }
}

TEST_CASE("proposal: a follower rejects it and names the leader") {
    Server server = FollowerWith({1, 4});
    CHECK_FALSE(server.Propose(Put("x", "1")).leader_hint.has_value());
    server.Step(Append(kFromLeader, {.prev = {4, 2}}));

    const ProposeResult result = server.Propose(Put("x", "1"));

    CHECK_FALSE(result.accepted);
    CHECK(result.leader_hint == S2);
    CHECK(server.node.log().last_index() == 2);
    CHECK_FALSE(server.Events<ProposalJudged>().at(0).accepted);
}

}  // namespace raft::append_test
