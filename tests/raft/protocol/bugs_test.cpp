// Tests the injectable bugs: each changes one behavior and nothing else.
//
// Gives the same inputs to two servers that differ in one bug. retry-without-session and
// answer-by-index are omitted, because they are bugs in the handling of clients.
#include "raft/protocol/bugs.h"

#include <doctest/doctest.h>

#include <set>

#include "tests/raft/protocol/helpers.h"

namespace raft::bugs_test {

namespace {

NodeOptions With(Bug bug, bool buggy) {
    NodeOptions options = Extended();
    options.election_timeout_min = 1000;
    options.election_timeout_max = 2000;
    options.heartbeat_interval = 100'000;
    options.bugs.Set(bug, buggy);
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

TEST_CASE("bug set: it starts empty, and each bug is set and cleared independently") {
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

TEST_CASE("count-old-terms: entries of earlier terms are committed by counting") {
    for (const bool buggy : kBoth) {
        NodeOptions options = With(Bug::kCountOldTerms, buggy);
        options.append_noop = false;
        Server server = Elected(options);
        server.Step(Accept({S2, S1, 2}, 2));
        CHECK(server.node.commit_index() == (buggy ? 2 : 0));
        if (buggy) {
            CHECK(server.Events<CommitAdvanced>().at(0).reason == CommitReason::kAnyTerm);
        }
    }
}

TEST_CASE("vote-without-log-check: a log that is behind gets a vote, of either kind") {
    for (const bool buggy : kBoth) {
        for (const bool pre : kBoth) {
            Server server({.options = With(Bug::kVoteWithoutLogCheck, buggy), .log = {1, 1}});
            server.Step({S2, S1, 2, RequestVote{{}, pre, false}});
            CHECK(BodiesOf<RequestVoteReply>(server.out).at(0).vote_granted == buggy);
        }
        // A server still votes only once per term.
        Server spent({.options = With(Bug::kVoteWithoutLogCheck, buggy), .term = 2, .vote = S3});
        spent.Step(VoteRequest({S2, S1, 2}, {1, 1}));
        CHECK_FALSE(BodiesOf<RequestVoteReply>(spent.out).at(0).vote_granted);
    }
}

TEST_CASE("vote-in-old-term: the vote is granted, but not while a lease may depend on the voter") {
    for (const bool hears_leader : kBoth) {
        NodeOptions options = With(Bug::kVoteInOldTerm, true);
        options.check_quorum = true;
        Server server({.options = options, .log = {1}, .term = 2});
        if (hears_leader) server.Step(Append({S2, S1, 2}, {.prev = {1, 1}}));
        server.Step(VoteRequest({S3, S1, 1}, {1, 1}));
        CHECK(server.node.voted_for().has_value() == !hears_leader);
    }
}

TEST_CASE("forget-vote: a restart forgets the vote, and nothing else does") {
    for (const bool buggy : kBoth) {
        Server server({.options = With(Bug::kForgetVote, buggy), .log = {1}, .term = 1});
        server.Step(VoteRequest({S2, S1, 2}, {1, 1}));
        CHECK(server.node.voted_for() == S2);
        server.Restart();
        CHECK(server.node.current_term() == 2);
        CHECK(server.node.voted_for().has_value() == !buggy);
    }
}

TEST_CASE("answer-before-disk: an acknowledgement is sent before its write, but a vote is not") {
    for (const bool buggy : kBoth) {
        Server server({.options = With(Bug::kAnswerBeforeDisk, buggy), .log = {1}, .term = 1});
        server.auto_persist = false;
        server.Step(Append({S2, S1, 1}, {.prev = {1, 1}, .entries = {1}}));
        CHECK(BodiesOf<AppendEntriesReply>(server.out).size() == (buggy ? 1 : 0));
        server.Step(Chunk({S2, S1, 1}, {.last = {1, 9}}));
        CHECK(BodiesOf<InstallSnapshotReply>(server.out).size() == (buggy ? 1 : 0));
        server.Step(VoteRequest({S3, S1, 2}, {1, 9}));
        CHECK(BodiesOf<RequestVoteReply>(server.out).empty());
    }
}

TEST_CASE("always-truncate: a late, shorter AppendEntries removes the entries after it") {
    for (const bool buggy : kBoth) {
        Server server({.options = With(Bug::kAlwaysTruncate, buggy), .log = {1, 1, 1}, .term = 1});
        server.Step(Append({S2, S1, 1}, {.prev = {1, 1}, .entries = {1}}));
        CHECK(server.node.log().last_index() == (buggy ? 2 : 3));
        if (buggy) CHECK(server.Events<LogChanged>().at(0).reason == LogReason::kDropped);
        CHECK(BodiesOf<AppendEntriesReply>(server.out).at(0).match_index == 2);
        CHECK(server.disk.log.SameAs(server.node.log()));
    }
}

TEST_CASE("ignore-heartbeats: AppendEntries does not reset the timer, but granting a vote does") {
    for (const bool buggy : kBoth) {
        Server server({.options = With(Bug::kIgnoreHeartbeats, buggy), .log = {1}, .term = 1});
        server.Tick(10);
        server.Step(Append({S2, S1, 1}, {.prev = {1, 1}}));
        CHECK(server.node.election_elapsed() == (buggy ? 10 : 0));
        CHECK(server.node.leader() == S2);
        server.Step(VoteRequest({S2, S1, 2}, {1, 1}));
        CHECK(server.node.election_elapsed() == 0);
    }
}

TEST_CASE("equal-timeouts: every election timeout is the same") {
    for (const bool buggy : kBoth) {
        Server server({.options = With(Bug::kEqualTimeouts, buggy), .log = {1}, .term = 1});
        std::set<Micros> lengths;
        for (int i = 0; i < 20; ++i) {
            server.Campaign();
            lengths.insert(server.node.election_timeout());
        }
        CHECK((lengths == std::set<Micros>{1000}) == buggy);
        if (!buggy) CHECK(lengths.size() > 10);
    }
}

TEST_CASE("noop-as-heartbeat: a new leader's no-op is a heartbeat, not an entry") {
    for (const bool buggy : kBoth) {
        const Server server = Elected(With(Bug::kNoopAsHeartbeat, buggy));
        CHECK(server.node.log().last_index() == (buggy ? 2 : 3));
        CHECK(IsHeartbeat(server.out.at(0)) == buggy);
    }
}

TEST_CASE("switch-at-once: the configuration is switched in one step") {
    for (const bool buggy : kBoth) {
        Server server({.servers = 3,
                       .options = With(Bug::kSwitchAtOnce, buggy),
                       .log = {1},
                       .term = 1,
                       .commit = 1,
                       .role = Role::kLeader});
        server.Change({ChangeKind::kReplace, {}, {S1}});
        CHECK(server.node.configuration().joint() == !buggy);
        CHECK(server.node.configuration().voters == std::vector<NodeId>{S1});
    }
}

TEST_CASE("read-own-state: a leader answers reads from its own state at once") {
    for (const bool buggy : kBoth) {
        Server server = Elected(With(Bug::kReadOwnState, buggy));
        server.Read(ReadMode::kReadIndex, 7);
        CHECK(server.reads.size() == (buggy ? 1 : 0));
        if (buggy) {
            CHECK(server.reads[0].read_index == server.node.last_applied());
            CHECK(server.Events<ReadJudged>().at(0).reason == ReadReason::kOwnState);
            CHECK(server.out.empty());
        }
        server.Step({S2, S1, 2, ReadIndex{9}});
        CHECK(BodiesOf<ReadIndexReply>(server.out).size() == (buggy ? 1 : 0));
    }
}

TEST_CASE("lease-without-drift-bound: a lease lasts a whole election timeout") {
    for (const bool buggy : kBoth) {
        NodeOptions options = With(Bug::kLeaseWithoutDriftBound, buggy);
        options.check_quorum = true;
        Server server({.servers = 3,
                       .options = options,
                       .log = {1},
                       .term = 1,
                       .commit = 1,
                       .role = Role::kLeader});
        server.Step(AcceptRound({S2, S1, 1}, {.match = 1, .round = 1}));
        CHECK(server.node.LeaseLeft() == Micros{buggy ? 1000 : 800});
    }
}

TEST_CASE("change-before-commit: the membership changes before the leader has committed anything") {
    for (const bool buggy : kBoth) {
        Server server = Elected(With(Bug::kChangeBeforeCommit, buggy));
        CHECK(server.Change({ChangeKind::kRemove, S3, {}}) ==
              (buggy ? ChangeVerdict::kAccepted : ChangeVerdict::kNoOwnCommit));
        CHECK(server.Events<ChangeJudged>().at(0).is_before_first_commit == buggy);
        // Two concurrent changes are still rejected.
        CHECK(server.Change({ChangeKind::kRemove, S3, {}}) ==
              (buggy ? ChangeVerdict::kInProgress : ChangeVerdict::kNoOwnCommit));
    }
}

TEST_CASE("apply-when-appended: entries are applied as soon as they are in the log") {
    for (const bool buggy : kBoth) {
        Server server({.options = With(Bug::kApplyWhenAppended, buggy), .log = {1}, .term = 1});
        server.Step(Append({S2, S1, 1}, {.prev = {1, 1}, .entries = {1}}));
        CHECK(server.machine.last_applied() == (buggy ? 2 : 0));
        CHECK(server.node.commit_index() == 0);
        // The index is applied only once, so the entry that replaces it is skipped.
        server.Step(Append({S3, S1, 2}, {.prev = {1, 1}, .entries = {2, 2}, .commit = 3}));
        CHECK(server.node.commit_index() == 3);
        CHECK(server.machine.last_applied() == 3);
    }
}

TEST_CASE("commit-own-log: a follower commits as far as its own log reaches") {
    for (const bool buggy : kBoth) {
        Server server({.options = With(Bug::kCommitOwnLog, buggy), .log = {1, 1}});
        server.Step(Append({S2, S1, 2}, {.prev = {1, 1}, .commit = 2}));
        CHECK(server.node.commit_index() == (buggy ? 2 : 1));
        CHECK(server.Events<CommitAdvanced>().at(0).reason ==
              (buggy ? CommitReason::kOwnLog : CommitReason::kLeaderCommit));
    }
}

TEST_CASE(
    "read-before-commit: a new leader answers reads before anything of its term is committed") {
    for (const bool buggy : kBoth) {
        Server server = Elected(With(Bug::kReadBeforeCommit, buggy));
        server.Read(ReadMode::kReadIndex, 7);
        CHECK(server.Events<ReadJudged>().at(0).reason ==
              (buggy ? ReadReason::kTooEarly : ReadReason::kWaitsForOwnTerm));
        CHECK(BodiesOf<AppendEntries>(server.out).size() == (buggy ? 2 : 0));
        // The read still waits until leadership is confirmed.
        CHECK(server.reads.empty());
    }
}

TEST_CASE(
    "heartbeat-without-check: a heartbeat is acknowledged whatever the log holds; entries are "
    "not") {
    for (const bool buggy : kBoth) {
        // A missing entry, and a conflicting one.
        for (const Terms& log : {Terms{1}, Terms{1, 1, 1}}) {
            Server server(
                {.options = With(Bug::kHeartbeatWithoutCheck, buggy), .log = log, .term = 2});
            server.Step(Append({S2, S1, 2}, {.prev = {2, 3}, .commit = 3}));
            const auto reply = BodiesOf<AppendEntriesReply>(server.out).at(0);
            CHECK(reply.success == buggy);
            CHECK(reply.match_index == (buggy ? 3 : 0));
            CHECK(server.node.commit_index() == (buggy ? log.size() : 0));
            CHECK((server.Events<AppendJudged>().at(0).verdict == AppendVerdict::kUnchecked) ==
                  buggy);
            server.Step(Append({S2, S1, 2}, {.prev = {2, 4}, .entries = {2}}));
            CHECK_FALSE(BodiesOf<AppendEntriesReply>(server.out).at(0).success);
        }
    }
}

TEST_CASE("keep-after-conflict: what follows a conflicting entry stays") {
    for (const bool buggy : kBoth) {
        Server server({.options = With(Bug::kKeepAfterConflict, buggy), .log = {1, 1, 1, 1}});
        server.Step(Append({S2, S1, 2}, {.prev = {1, 1}, .entries = {2}}));
        CHECK(TermsOf(server.node.log()) == (buggy ? Terms{1, 2, 1, 1} : Terms{1, 2}));
        CHECK(server.disk.log.SameAs(server.node.log()));
        CHECK(server.Events<LogChanged>().at(0).last_changed_index == (buggy ? 2 : 4));
        CHECK(server.Events<LogChanged>().back().reason ==
              (buggy ? LogReason::kKept : LogReason::kReplicated));
        CHECK(BodiesOf<AppendEntriesReply>(server.out).at(0).match_index == 2);
    }
}

TEST_CASE("count-old-answers: votes and acknowledgements from an earlier term are counted") {
    for (const bool buggy : kBoth) {
        const NodeOptions options = With(Bug::kCountOldAnswers, buggy);
        Server server({.servers = 3, .options = options, .log = {1}, .term = 1});
        server.Campaign();
        server.Campaign();
        server.Step(VoteReply({S2, S1, 2}, true));
        CHECK(server.node.current_term() == 3);
        CHECK(server.node.role() == (buggy ? Role::kLeader : Role::kCandidate));
        CHECK(server.Events<MessageIgnored>().at(0).reason ==
              (buggy ? IgnoreReason::kNotIgnored : IgnoreReason::kStaleTerm));

        Server leader = Elected(options);
        leader.Step(Accept({S2, S1, 1}, 3));
        CHECK(leader.node.commit_index() == (buggy ? 3 : 0));
        // Stale requests are still rejected.
        leader.Step(Append({S2, S1, 1}, {}));
        CHECK_FALSE(BodiesOf<AppendEntriesReply>(leader.out).at(0).success);
    }
}

TEST_CASE("leave-at-once: a removed leader steps down before the change is committed") {
    for (const bool buggy : kBoth) {
        Server server({.servers = 2,
                       .options = With(Bug::kLeaveAtOnce, buggy),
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
        CHECK(server.node.role() == (buggy ? Role::kFollower : Role::kLeader));
        if (buggy) CHECK(server.Events<RoleChanged>().at(0).reason == RoleReason::kLeftEarly);
    }
}

TEST_CASE("vote-for-all: a second candidate of the same term gets a vote, too") {
    for (const bool buggy : kBoth) {
        Server server({.options = With(Bug::kVoteForAll, buggy), .term = 2, .vote = S3});
        server.Step(VoteRequest({S2, S1, 2}, {}));
        CHECK(BodiesOf<RequestVoteReply>(server.out).at(0).vote_granted == buggy);
        CHECK(server.node.voted_for() == (buggy ? S2 : S3));
    }
}

TEST_CASE("longer-log-wins: the longer log wins, whatever the last terms") {
    for (const bool buggy : kBoth) {
        for (const bool pre : kBoth) {
            Server server({.options = With(Bug::kLongerLogWins, buggy), .log = {1, 2}});
            server.Step({S2, S1, 3, RequestVote{{1, 3}, pre, false}});
            CHECK(BodiesOf<RequestVoteReply>(server.out).at(0).vote_granted == buggy);
            server.Step({S3, S1, 4, RequestVote{{3, 1}, pre, false}});
            CHECK(BodiesOf<RequestVoteReply>(server.out).at(0).vote_granted == !buggy);
        }
    }
}

TEST_CASE("refusal-restarts-timer: a refused vote restarts the timer") {
    for (const bool buggy : kBoth) {
        Server server({.options = With(Bug::kRefusalRestartsTimer, buggy), .log = {1}, .term = 1});
        server.Tick(10);
        server.Step(VoteRequest({S2, S1, 2}, {}));
        CHECK_FALSE(BodiesOf<RequestVoteReply>(server.out).at(0).vote_granted);
        CHECK(server.node.election_elapsed() == (buggy ? 0 : 10));
    }
}

TEST_CASE("obey-old-leader: entries from the leader of an earlier term are accepted") {
    for (const bool buggy : kBoth) {
        Server server({.options = With(Bug::kObeyOldLeader, buggy), .log = {1, 2}, .term = 2});
        server.Step(Append({S2, S1, 1}, {.prev = {1, 1}, .entries = {1, 1}}));
        CHECK(TermsOf(server.node.log()) == (buggy ? Terms{1, 1, 1} : Terms{1, 2}));
        CHECK(BodiesOf<AppendEntriesReply>(server.out).at(0).success == buggy);
        CHECK(server.Events<AppendJudged>().at(0).is_stale_term);
    }
}

TEST_CASE("forget-term: a restart keeps the log, but goes back to term 0") {
    for (const bool buggy : kBoth) {
        Server server({.options = With(Bug::kForgetTerm, buggy), .log = {2}, .term = 2});
        server.Step(VoteRequest({S2, S1, 3}, {2, 1}));
        server.Restart();
        CHECK(server.node.current_term() == (buggy ? 0 : 3));
        CHECK(server.node.voted_for().has_value() == !buggy);
        CHECK(TermsOf(server.node.log()) == Terms{2});
        // A leader with the same bug appends entries whose terms decrease.
        server.Step(Append({S2, S1, 4}, {.prev = {2, 1}, .entries = {1}}));
        CHECK(TermsOf(server.node.log()) == (buggy ? Terms{2, 1} : Terms{2}));
    }
}

TEST_CASE("overlapping-changes: a leader that reaches nobody can remove all other voters") {
    for (const bool buggy : kBoth) {
        NodeOptions options = With(Bug::kOverlappingChanges, buggy);
        options.membership_method = Membership::kSingle;
        Server server(
            {.servers = 3, .options = options, .log = {1}, .commit = 1, .role = Role::kLeader});
        server.Change({ChangeKind::kRemove, S2});
        CHECK_FALSE(server.Events<ChangeJudged>().at(0).overlaps_pending_change);
        CHECK(server.Change({ChangeKind::kRemove, S3}) ==
              (buggy ? ChangeVerdict::kAccepted : ChangeVerdict::kInProgress));
        CHECK(server.Events<ChangeJudged>().at(0).overlaps_pending_change == buggy);
        CHECK(server.node.commit_index() == (buggy ? 3 : 1));
    }
}

TEST_CASE("keep-leading: a leader adopts a higher term and remains leader") {
    for (const bool buggy : kBoth) {
        Server server = Elected(With(Bug::kKeepLeading, buggy));
        server.Step(VoteRequest({S3, S1, 3}, {}));
        CHECK(server.node.current_term() == 3);
        CHECK(server.node.role() == (buggy ? Role::kLeader : Role::kFollower));
    }
}

TEST_CASE("no-consistency-check: entries are appended after a mismatch or a gap") {
    for (const bool buggy : kBoth) {
        for (const EntryId prev : {EntryId{2, 2}, EntryId{2, 5}}) {
            Server server(
                {.options = With(Bug::kNoConsistencyCheck, buggy), .log = {1, 1}, .term = 3});
            server.Step(Append({S2, S1, 3}, {.prev = prev, .entries = {3}, .commit = 6}));
            CHECK(BodiesOf<AppendEntriesReply>(server.out).at(0).success == buggy);
            CHECK(TermsOf(server.node.log()) == (buggy ? Terms{1, 1, 3} : Terms{1, 1}));
            CHECK(server.node.commit_index() == (buggy ? 3 : 0));
        }
    }
}

TEST_CASE("no-consistency-check: a prevLogIndex in the snapshot is acknowledged at commitIndex") {
    Server server({.options = With(Bug::kNoConsistencyCheck, true), .log = {1, 1, 1}, .commit = 3});
    server.Compact();
    server.Step(Append({S2, S1, 1}, {.prev = {1, 1}, .entries = {1}}));
    CHECK(server.Events<AppendJudged>().at(0).verdict == AppendVerdict::kBelowSnapshot);
    CHECK(BodiesOf<AppendEntriesReply>(server.out).at(0).match_index == 3);
}

TEST_CASE("no-consistency-check: after a mismatch, no commit is reported as held back") {
    Server server({.options = With(Bug::kNoConsistencyCheck, true), .log = {1, 1, 1}});
    server.Step(Append({S2, S1, 2}, {.prev = {1, 1}, .commit = 3}));
    CHECK(server.Events<CommitHeldBack>().size() == 1);
    server.Step(Append({S2, S1, 2}, {.prev = {2, 2}, .commit = 3}));
    CHECK(server.node.commit_index() == 2);
    CHECK(server.Events<CommitHeldBack>().empty());
}

TEST_CASE("ignore-leader-commit: a follower acknowledges entries, but commits none") {
    for (const bool buggy : kBoth) {
        Server server({.options = With(Bug::kIgnoreLeaderCommit, buggy), .log = {1, 1}});
        server.Step(Append({S2, S1, 2}, {.prev = {1, 2}, .commit = 2}));
        CHECK(BodiesOf<AppendEntriesReply>(server.out).at(0).match_index == 2);
        CHECK(server.node.commit_index() == (buggy ? 0 : 2));
        CHECK(server.Events<CommitHeldBack>().empty());
    }
}

TEST_CASE("small-quorum: two replicas of five commit an entry, but one does not") {
    for (const bool buggy : kBoth) {
        Server server({.servers = 5,
                       .options = With(Bug::kSmallQuorum, buggy),
                       .log = {1},
                       .term = 1,
                       .role = Role::kLeader});
        CHECK(server.node.commit_index() == 0);
        server.Step(Accept({S2, S1, 1}, 1));
        CHECK(server.node.commit_index() == (buggy ? 1 : 0));
    }
}

TEST_CASE("half-of-votes-wins: two votes of four elect a leader, but two of five do not") {
    for (const bool buggy : kBoth) {
        for (const std::uint32_t voter_count : {4U, 5U}) {
            Server server({.servers = voter_count, .options = With(Bug::kHalfOfVotesWins, buggy)});
            server.Campaign();
            CHECK(server.node.role() == Role::kCandidate);
            server.Step(VoteReply({S2, S1, 1}, true));
            const bool wins = buggy && voter_count == 4;
            REQUIRE(server.node.role() == (wins ? Role::kLeader : Role::kCandidate));
            if (wins) CHECK(server.Events<RoleChanged>().at(0).won_without_majority());
        }
    }
}

TEST_CASE("check-quorum-without-self: a leader of three needs replies from both followers") {
    for (const bool buggy : kBoth) {
        for (const bool both_reply : kBoth) {
            NodeOptions options = With(Bug::kCheckQuorumWithoutSelf, buggy);
            options.check_quorum = true;
            Server server = Elected(options);
            server.Tick(options.election_timeout_min - 1);
            server.Step(Accept({S2, S1, 2}, 3));
            if (both_reply) server.Step(Accept({S3, S1, 2}, 3));
            server.Tick(1);
            const bool steps_down = buggy && !both_reply;
            REQUIRE(server.node.role() == (steps_down ? Role::kFollower : Role::kLeader));
            if (steps_down)
                CHECK(server.Events<RoleChanged>().at(0).reason == RoleReason::kUncountedSelf);
        }
    }
}

TEST_CASE("last-term-only: a shorter log with the same last term gets the vote") {
    for (const bool buggy : kBoth) {
        Server server({.options = With(Bug::kLastTermOnly, buggy), .log = {1, 2, 2}, .term = 2});
        server.Step(VoteRequest({S2, S1, 3}, {1, 9}));
        CHECK_FALSE(BodiesOf<RequestVoteReply>(server.out).at(0).vote_granted);
        server.Step(VoteRequest({S3, S1, 4}, {2, 2}));
        CHECK(BodiesOf<RequestVoteReply>(server.out).at(0).vote_granted == buggy);
    }
}

TEST_CASE("last-term-and-length: a shorter log is rejected even if its last term is later") {
    for (const bool buggy : kBoth) {
        for (const bool pre : kBoth) {
            const auto verdict_on = [&](EntryId last) {
                Server server({.options = With(Bug::kLastTermAndLength, buggy), .log = {1, 2}});
                server.Step({S2, S1, 4, RequestVote{last, pre, false}});
                return server.Events<VoteJudged>().at(0).verdict;
            };
            CHECK(verdict_on({3, 1}) == (buggy ? VoteVerdict::kLogBehind : VoteVerdict::kGranted));
            CHECK(verdict_on({3, 2}) == VoteVerdict::kGranted);
            CHECK(verdict_on({2, 2}) == VoteVerdict::kGranted);
            // A longer log with an earlier last term is still rejected.
            CHECK(verdict_on({1, 3}) == VoteVerdict::kLogBehind);
        }
    }
}

TEST_CASE("vote reply: each bug changes one of votedFor, the timer and the reply") {
    using enum Bug;
    for (const Bug bug : {kUnrecordedVote, kVoteKeepsTimer, kRefusalRestartsTimer, kSilentRejection,
                          kVoteBeforeDisk}) {
        for (const bool granted : kBoth) {
            CAPTURE(bug);
            CAPTURE(granted);
            Server server({.options = With(bug, true), .log = {1}, .term = 1});
            server.auto_persist = false;
            server.Tick(10);
            server.Step(VoteRequest({S2, S1, 2}, granted ? EntryId{1, 1} : EntryId{}));
            CHECK(server.node.voted_for().has_value() == (granted && bug != kUnrecordedVote));
            const bool resets_timer =
                granted ? bug != kVoteKeepsTimer : bug == kRefusalRestartsTimer;
            CHECK(server.node.election_elapsed() == (resets_timer ? 0 : 10));
            CHECK(server.out.empty() == (bug != kVoteBeforeDisk));
            server.SaveAll();
            const auto replies = BodiesOf<RequestVoteReply>(server.out);
            REQUIRE(replies.size() == (granted || bug != kSilentRejection ? 1 : 0));
            if (!replies.empty()) CHECK(replies[0].vote_granted == granted);
        }
    }
}

}  // namespace raft::bugs_test
