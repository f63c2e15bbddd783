// Tests the injectable bugs: each changes one behavior and nothing else.
//
// Gives the same inputs to two servers that differ in one rule. G14 is omitted because it is a
// client rule.
#include "raft/protocol/bugs.h"

#include <doctest/doctest.h>

#include <set>

#include "tests/protocol/helpers.h"

namespace raft::rules_test {

namespace {

NodeOptions With(Bug bug, bool broken) {
    NodeOptions options;
    options.election_timeout_min = 1000;
    options.election_timeout_max = 2000;
    options.heartbeat = 100'000;
    options.bugs.Set(bug, broken);
    return options;
}

constexpr bool kBoth[] = {false, true};

// S1 of three, elected in term 2 after a log of term 1, by S2's vote.
Server Elected(const NodeOptions& options, const Terms& log = {1, 1}) {
    Server server({.servers = 3, .options = options, .log = log, .term = 1});
    server.Campaign();
    server.Step(VoteReply({S2, S1, 2}, true));
    return server;
}

}  // namespace

TEST_CASE("rules: none is broken to begin with, and each is broken and restored alone") {
    BugSet bugs;
    CHECK(bugs.empty());
    bugs.Set(Bug::kForgetVote, true);
    bugs.Set(Bug::kReadBeforeCommit, true);
    bugs.Set(Bug::kForgetVote, false);
    for (std::size_t i = 0; i < kBugCount; ++i) {
        CHECK(bugs.Has(static_cast<Bug>(i)) == (static_cast<Bug>(i) == Bug::kReadBeforeCommit));
    }
    CHECK(!bugs.empty());
}

TEST_CASE("G1: broken, entries of earlier terms are committed by counting") {
    for (const bool broken : kBoth) {
        NodeOptions options = With(Bug::kCountOldTerms, broken);
        options.noop = false;
        Server server = Elected(options);
        server.Step(Accept({S2, S1, 2}, 2));
        CHECK(server.node.commit_index() == (broken ? 2 : 0));
        if (broken) {
            CHECK(server.Events<CommitAdvanced>().at(0).reason == CommitReason::kAnyTerm);
        }
    }
}

TEST_CASE("G2: broken, a log that is behind gets a vote, of either kind") {
    for (const bool broken : kBoth) {
        for (const bool pre : kBoth) {
            Server server({.options = With(Bug::kVoteWithoutLogCheck, broken), .log = {1, 1}});
            server.Step({S2, S1, 2, RequestVote{{}, pre, false}});
            CHECK(BodiesOf<RequestVoteReply>(server.out).at(0).vote_granted == broken);
        }
        // One vote a term it remains.
        Server spent({.options = With(Bug::kVoteWithoutLogCheck, broken), .term = 2, .vote = S3});
        spent.Step(VoteRequest({S2, S1, 2}, {1, 1}));
        CHECK_FALSE(BodiesOf<RequestVoteReply>(spent.out).at(0).vote_granted);
    }
}

TEST_CASE("G3: broken, a restart forgets the vote, and nothing else does") {
    for (const bool broken : kBoth) {
        Server server({.options = With(Bug::kForgetVote, broken), .log = {1}, .term = 1});
        server.Step(VoteRequest({S2, S1, 2}, {1, 1}));
        CHECK(server.node.voted_for() == S2);
        server.Restart();
        CHECK(server.node.current_term() == 2);
        CHECK(server.node.voted_for().has_value() == !broken);
    }
}

TEST_CASE("G4: broken, an acknowledgement leaves before its write, a vote does not") {
    for (const bool broken : kBoth) {
        Server server({.options = With(Bug::kAnswerBeforeDisk, broken), .log = {1}, .term = 1});
        server.auto_persist = false;
        server.Step(Append({S2, S1, 1}, {.prev = {1, 1}, .entries = {1}}));
        CHECK(BodiesOf<AppendEntriesReply>(server.out).size() == (broken ? 1 : 0));
        server.Step(Chunk({S2, S1, 1}, {.last = {1, 9}, .config = VotersUpTo(5)}));
        CHECK(BodiesOf<InstallSnapshotReply>(server.out).size() == (broken ? 1 : 0));
        server.Step(VoteRequest({S3, S1, 2}, {1, 9}));
        CHECK(BodiesOf<RequestVoteReply>(server.out).empty());
    }
}

TEST_CASE("G5: broken, a late and shorter message removes what came after it") {
    for (const bool broken : kBoth) {
        Server server({.options = With(Bug::kAlwaysTruncate, broken), .log = {1, 1, 1}, .term = 1});
        server.Step(Append({S2, S1, 1}, {.prev = {1, 1}, .entries = {1}}));
        CHECK(server.node.log().last_index() == (broken ? 2 : 3));
        if (broken) CHECK(server.Events<LogChanged>().at(0).reason == LogReason::kDropped);
        CHECK(BodiesOf<AppendEntriesReply>(server.out).at(0).match_index == 2);
        CHECK(server.disk.log.SameAs(server.node.log()));
    }
}

TEST_CASE("G6: broken, the leader's word does not restart the timer, a granted vote does") {
    for (const bool broken : kBoth) {
        Server server({.options = With(Bug::kIgnoreHeartbeats, broken), .log = {1}, .term = 1});
        server.Tick(10);
        server.Step(Append({S2, S1, 1}, {.prev = {1, 1}}));
        CHECK(server.node.election_elapsed() == (broken ? 10 : 0));
        CHECK(server.node.leader() == S2);
        server.Step(VoteRequest({S2, S1, 2}, {1, 1}));
        CHECK(server.node.election_elapsed() == 0);
    }
}

TEST_CASE("G7: broken, every election timeout is the same") {
    for (const bool broken : kBoth) {
        Server server({.options = With(Bug::kEqualTimeouts, broken), .log = {1}, .term = 1});
        std::set<Micros> lengths;
        for (int i = 0; i < 20; ++i) {
            server.Campaign();
            lengths.insert(server.node.election_timeout());
        }
        CHECK((lengths == std::set<Micros>{1000}) == broken);
        if (!broken) CHECK(lengths.size() > 10);
    }
}

TEST_CASE("G8: broken, a new leader's no-op is a heartbeat, not an entry") {
    for (const bool broken : kBoth) {
        const Server server = Elected(With(Bug::kNoopAsHeartbeat, broken));
        CHECK(server.node.log().last_index() == (broken ? 2 : 3));
        CHECK(IsHeartbeat(server.out.at(0)) == broken);
    }
}

TEST_CASE("G9: broken, the configuration is switched in one step") {
    for (const bool broken : kBoth) {
        Server server({.servers = 3,
                       .options = With(Bug::kSwitchAtOnce, broken),
                       .log = {1},
                       .term = 1,
                       .commit = 1,
                       .role = Role::kLeader});
        server.Change({ChangeKind::kReplace, {}, {S1}});
        CHECK(server.node.configuration().joint() == !broken);
        CHECK(server.node.configuration().voters == std::vector<NodeId>{S1});
    }
}

TEST_CASE("G10: broken, a leader answers reads from its own state at once") {
    for (const bool broken : kBoth) {
        Server server = Elected(With(Bug::kReadOwnState, broken));
        server.Read(ReadMode::kReadIndex, 7);
        CHECK(server.reads.size() == (broken ? 1 : 0));
        if (broken) {
            CHECK(server.reads[0].index == server.node.last_applied());
            CHECK(server.Events<ReadJudged>().at(0).reason == ReadReason::kOwnState);
            CHECK(server.out.empty());
        }
        server.Step({S2, S1, 2, ReadIndex{9}});
        CHECK(BodiesOf<ReadIndexReply>(server.out).size() == (broken ? 1 : 0));
    }
}

TEST_CASE("G11: broken, a lease lasts a whole election timeout") {
    for (const bool broken : kBoth) {
        NodeOptions options = With(Bug::kLeaseWithoutDriftBound, broken);
        options.check_quorum = true;
        Server server({.servers = 3,
                       .options = options,
                       .log = {1},
                       .term = 1,
                       .commit = 1,
                       .role = Role::kLeader});
        server.Step(AcceptRound({S2, S1, 1}, {.match = 1, .round = 1}));
        CHECK(server.node.LeaseLeft() == Micros{broken ? 1000 : 800});
    }
}

TEST_CASE("G12: broken, the membership changes before the leader has committed anything") {
    for (const bool broken : kBoth) {
        Server server = Elected(With(Bug::kChangeBeforeCommit, broken));
        CHECK(server.Change({ChangeKind::kRemove, S3, {}}) ==
              (broken ? ChangeVerdict::kAccepted : ChangeVerdict::kNoOwnCommit));
        CHECK(server.Events<ChangeJudged>().at(0).early == broken);
        // Two at a time they are not even so.
        CHECK(server.Change({ChangeKind::kRemove, S3, {}}) ==
              (broken ? ChangeVerdict::kInProgress : ChangeVerdict::kNoOwnCommit));
    }
}

TEST_CASE("G13: broken, entries are applied as soon as they are in the log") {
    for (const bool broken : kBoth) {
        Server server({.options = With(Bug::kApplyWhenAppended, broken), .log = {1}, .term = 1});
        server.Step(Append({S2, S1, 1}, {.prev = {1, 1}, .entries = {1}}));
        CHECK(server.machine.last_applied() == (broken ? 2 : 0));
        CHECK(server.node.commit_index() == 0);
        // Applied once, and what takes its place is not applied there.
        server.Step(Append({S3, S1, 2}, {.prev = {1, 1}, .entries = {2, 2}, .commit = 3}));
        CHECK(server.node.commit_index() == 3);
        CHECK(server.machine.last_applied() == 3);
    }
}

TEST_CASE("G15: broken, a follower commits as far as its own log reaches") {
    for (const bool broken : kBoth) {
        Server server({.options = With(Bug::kCommitOwnLog, broken), .log = {1, 1}});
        server.Step(Append({S2, S1, 2}, {.prev = {1, 1}, .commit = 2}));
        CHECK(server.node.commit_index() == (broken ? 2 : 1));
        CHECK(server.Events<CommitAdvanced>().at(0).reason ==
              (broken ? CommitReason::kOwnLog : CommitReason::kLeaderCommit));
    }
}

TEST_CASE("G16: broken, a new leader answers reads before anything of its term is committed") {
    for (const bool broken : kBoth) {
        Server server = Elected(With(Bug::kReadBeforeCommit, broken));
        server.Read(ReadMode::kReadIndex, 7);
        CHECK(server.Events<ReadJudged>().at(0).reason ==
              (broken ? ReadReason::kTooEarly : ReadReason::kWaitsForOwnTerm));
        CHECK(BodiesOf<AppendEntries>(server.out).size() == (broken ? 2 : 0));
        // Its leadership is confirmed all the same.
        CHECK(server.reads.empty());
    }
}

TEST_CASE("G17: broken, a heartbeat is acknowledged whatever the log holds; entries are not") {
    for (const bool broken : kBoth) {
        for (const Terms& log : {Terms{1}, Terms{1, 1, 1}}) {  // Too short, and another entry.
            Server server(
                {.options = With(Bug::kHeartbeatWithoutCheck, broken), .log = log, .term = 2});
            server.Step(Append({S2, S1, 2}, {.prev = {2, 3}, .commit = 3}));
            const auto reply = BodiesOf<AppendEntriesReply>(server.out).at(0);
            CHECK(reply.success == broken);
            CHECK(reply.match_index == (broken ? 3 : 0));
            CHECK(server.node.commit_index() == 0);
            server.Step(Append({S2, S1, 2}, {.prev = {2, 3}, .entries = {2}}));
            CHECK_FALSE(BodiesOf<AppendEntriesReply>(server.out).at(0).success);
        }
    }
}

TEST_CASE("G18: broken, what follows a conflicting entry stays") {
    for (const bool broken : kBoth) {
        Server server({.options = With(Bug::kKeepAfterConflict, broken), .log = {1, 1, 1, 1}});
        server.Step(Append({S2, S1, 2}, {.prev = {1, 1}, .entries = {2}}));
        CHECK(TermsOf(server.node.log()) == (broken ? Terms{1, 2, 1, 1} : Terms{1, 2}));
        CHECK(server.disk.log.SameAs(server.node.log()));
        CHECK(server.Events<LogChanged>().at(0).last_changed == (broken ? 2 : 4));
        CHECK(server.Events<LogChanged>().back().reason ==
              (broken ? LogReason::kKept : LogReason::kReplicated));
        CHECK(BodiesOf<AppendEntriesReply>(server.out).at(0).match_index == 2);
    }
}

TEST_CASE("G19: broken, answers of an earlier term count: votes and acknowledgements") {
    for (const bool broken : kBoth) {
        const NodeOptions options = With(Bug::kCountOldAnswers, broken);
        Server server({.servers = 3, .options = options, .log = {1}, .term = 1});
        server.Campaign();
        server.Campaign();
        server.Step(VoteReply({S2, S1, 2}, true));
        CHECK(server.node.current_term() == 3);
        CHECK(server.node.role() == (broken ? Role::kLeader : Role::kCandidate));
        CHECK(server.Events<MessageIgnored>().at(0).reason ==
              (broken ? IgnoreReason::kNotIgnored : IgnoreReason::kStaleTerm));

        Server leader = Elected(options);
        leader.Step(Accept({S2, S1, 1}, 3));
        CHECK(leader.node.commit_index() == (broken ? 3 : 0));
        // A request is no answer.
        leader.Step(Append({S2, S1, 1}, {}));
        CHECK_FALSE(BodiesOf<AppendEntriesReply>(leader.out).at(0).success);
    }
}

TEST_CASE("G20: broken, a leader that is removed goes before that is committed") {
    for (const bool broken : kBoth) {
        Server server({.servers = 2,
                       .options = With(Bug::kLeaveAtOnce, broken),
                       .log = {1},
                       .term = 1,
                       .commit = 1,
                       .role = Role::kLeader});
        server.Change({ChangeKind::kRemove, S1, {}});
        // In a joint configuration it is still a voter.
        CHECK(server.node.role() == Role::kLeader);
        server.Step(Accept({S2, S1, 1}, 2));
        CHECK(server.node.configuration_index() == 3);
        CHECK(server.node.commit_index() == 2);
        CHECK(server.node.role() == (broken ? Role::kFollower : Role::kLeader));
        if (broken) CHECK(server.Events<RoleChanged>().at(0).reason == RoleReason::kLeftEarly);
    }
}

TEST_CASE("G21: broken, a second candidate of the same term gets a vote, too") {
    for (const bool broken : kBoth) {
        Server server({.options = With(Bug::kVoteForAll, broken), .term = 2, .vote = S3});
        server.Step(VoteRequest({S2, S1, 2}, {}));
        CHECK(BodiesOf<RequestVoteReply>(server.out).at(0).vote_granted == broken);
        CHECK(server.node.voted_for() == (broken ? S2 : S3));
    }
}

TEST_CASE("G22: broken, the longer log wins, whatever the last terms") {
    for (const bool broken : kBoth) {
        for (const bool pre : kBoth) {
            Server server({.options = With(Bug::kLongerLogWins, broken), .log = {1, 2}});
            server.Step({S2, S1, 3, RequestVote{{1, 3}, pre, false}});
            CHECK(BodiesOf<RequestVoteReply>(server.out).at(0).vote_granted == broken);
            server.Step({S3, S1, 4, RequestVote{{3, 1}, pre, false}});
            CHECK(BodiesOf<RequestVoteReply>(server.out).at(0).vote_granted == !broken);
        }
    }
}

TEST_CASE("G23: broken, a refused vote restarts the timer") {
    for (const bool broken : kBoth) {
        Server server({.options = With(Bug::kRefusalRestartsTimer, broken), .log = {1}, .term = 1});
        server.Tick(10);
        server.Step(VoteRequest({S2, S1, 2}, {}));
        CHECK_FALSE(BodiesOf<RequestVoteReply>(server.out).at(0).vote_granted);
        CHECK(server.node.election_elapsed() == (broken ? 0 : 10));
    }
}

TEST_CASE("G24: broken, entries of an earlier term's leader are taken") {
    for (const bool broken : kBoth) {
        Server server({.options = With(Bug::kObeyOldLeader, broken), .log = {1, 2}, .term = 2});
        server.Step(Append({S2, S1, 1}, {.prev = {1, 1}, .entries = {1, 1}}));
        CHECK(TermsOf(server.node.log()) == (broken ? Terms{1, 1, 1} : Terms{1, 2}));
        CHECK(BodiesOf<AppendEntriesReply>(server.out).at(0).success == broken);
        CHECK(server.Events<AppendJudged>().at(0).outdated);
    }
}

}  // namespace raft::rules_test
