// Tests the leader's side of replication: sending, handling replies and committing.
//
// Covers §3.5 (replication and repair), §3.6.2 (commitment), §6.4 (the no-op) and §10.2.1
// (pipelining).
#include <doctest/doctest.h>

#include "tests/raft/protocol/helpers.h"

namespace raft::replication_test {

namespace {

// S1, elected in a term above all of its log by the votes of S2 and S3.
Server Elected(const Terms& log, const NodeOptions& options = Extended()) {
    Server server({.options = options, .log = log});
    server.Campaign();
    for (const NodeId voter : {S2, S3}) {
        server.Step(VoteReply({voter, S1, server.node.current_term()}, true));
    }
    return server;
}

// The AppendEntries that went to one follower.
std::vector<AppendEntries> SentTo(const Server& server, NodeId follower) {
    std::vector<Message> messages;
    for (const Message& message : server.out) {
        if (message.to == follower) messages.push_back(message);
    }
    return BodiesOf<AppendEntries>(messages);
}

ProgressReason ReasonOf(const Server& server) {
    return server.Events<ProgressJudged>().at(0).reason;
}

// Returns a leader in term 9 that is still probing: nextIndex is just after its last entry.
Server Probing(const Terms& log, const NodeOptions& options = Extended()) {
    return Server({.options = options, .log = log, .term = 9, .role = Role::kLeader});
}

}  // namespace

TEST_CASE("new leader: appends a no-op of its term") {
    const Server server = Elected({1, 1});

    CHECK(TermsOf(server.node.log()) == Terms{1, 1, 2});
    CHECK(server.node.log().At(3).is_noop());
    CHECK(server.Events<LogChanged>().at(0).reason == LogReason::kNoop);
    CHECK(server.node.commit_index() == 0);
}

TEST_CASE("new leader: its first request to each follower carries the no-op") {
    const Server server = Elected({1, 1});

    REQUIRE(server.out.size() == 4);
    for (const NodeId follower : {S2, S3, S4, S5}) {
        REQUIRE(SentTo(server, follower).size() == 1);
        CHECK(SentTo(server, follower)[0].prev_log == EntryId{1, 2});
        CHECK(SentTo(server, follower)[0].entries.size() == 1);
        CHECK(SentTo(server, follower)[0].round == 1);
        CHECK(server.ProgressOf(follower).next_index == 3);
        CHECK(server.ProgressOf(follower).match_index == 0);
    }
}

TEST_CASE("new leader: without the no-op it begins with a heartbeat") {
    const Server server = Elected({1, 1}, {.max_inflight = 0});

    CHECK(server.node.log().last_index() == 2);
    REQUIRE(server.out.size() == 4);
    CHECK(IsHeartbeat(server.out[0]));
    CHECK(SentTo(server, S2)[0].prev_log == EntryId{1, 2});
}

TEST_CASE("no-op: once it is committed, what came before it is committed too") {
    Server server = Elected({1, 1});

    server.Step(Accept({S2, S1, 2}, 3));
    CHECK(server.node.commit_index() == 0);
    server.Step(Accept({S3, S1, 2}, 3));

    CHECK(server.node.commit_index() == 3);
    CHECK(server.machine.values().size() == 2);
}

TEST_CASE("commit: entries of earlier terms are not committed by counting replicas") {
    Server server = Elected({1, 1}, {.max_inflight = 0});
    REQUIRE(server.node.current_term() == 2);

    for (const NodeId follower : {S2, S3, S4, S5}) server.Step(Accept({follower, S1, 2}, 2));
    CHECK(server.node.commit_index() == 0);

    server.Propose(Put("x", "1"));
    server.Step(Accept({S2, S1, 2}, 3));
    CHECK(server.node.commit_index() == 0);
    server.Step(Accept({S3, S1, 2}, 3));
    CHECK(server.node.commit_index() == 3);
}

TEST_CASE("commit: a held-back commit is reported once per index") {
    Server server = Elected({1, 1}, {.max_inflight = 0});
    server.Step(Accept({S2, S1, 2}, 2));
    server.Step(Accept({S3, S1, 2}, 2));
    REQUIRE(server.Events<CommitHeldBack>().size() == 1);
    CHECK(server.Events<CommitHeldBack>()[0].index == 2);
    CHECK(server.Events<CommitHeldBack>()[0].entry_term == 1);

    server.Step(Accept({S4, S1, 2}, 2));

    CHECK(server.Events<CommitHeldBack>().empty());
}

TEST_CASE("commit: needs a majority, not all and not fewer") {
    Server server = Elected({});
    server.Step(Accept({S2, S1, 1}, 1));
    CHECK(server.node.commit_index() == 0);

    server.Step(Accept({S5, S1, 1}, 1));

    CHECK(server.node.commit_index() == 1);
    const auto commits = server.Events<CommitAdvanced>();
    REQUIRE(commits.size() == 1);
    CHECK(commits[0].reason == CommitReason::kMajority);
}

TEST_CASE("commit: a reply from a non-member does not count") {
    Server server = Elected({});
    server.Step(Accept({S2, S1, 1}, 1));

    server.Step(Accept({S6, S1, 1}, 1));

    CHECK(ReasonOf(server) == ProgressReason::kUnknownPeer);
    CHECK(server.node.commit_index() == 0);
}

TEST_CASE("commit: later requests carry it as leaderCommit") {
    Server server = Elected({});
    server.Step(Accept({S2, S1, 1}, 1));
    server.Step(Accept({S3, S1, 1}, 1));

    server.Heartbeat();
    CHECK(SentTo(server, S2).at(0).leader_commit == 1);
    server.Propose(Put("x", "1"));
    CHECK(SentTo(server, S2).at(0).leader_commit == 1);
}

TEST_CASE("proposal: is appended in the leader's term and sent immediately") {
    Server server = Elected({});
    server.Step(Accept({S2, S1, 1}, 1));

    const ProposeResult result = server.Propose(Put("x", "1"));

    CHECK(result.accepted);
    CHECK(result.entry_id == EntryId{1, 2});
    REQUIRE(SentTo(server, S2).size() == 1);
    CHECK(SentTo(server, S2)[0].prev_log == EntryId{1, 1});
    CHECK(SentTo(server, S2)[0].entries.size() == 1);
    CHECK(SentTo(server, S3).empty());  // Still probing: its first message is unanswered.
    CHECK(server.Events<ProposalJudged>().at(0).accepted);
}

TEST_CASE("heartbeat: is sent to all followers every interval, with prevLogIndex = nextIndex - 1") {
    Server server = Elected({}, Extended({.heartbeat_interval = 50}));
    server.Step(Accept({S2, S1, 1}, 1));

    server.Tick(49);
    CHECK(server.out.empty());
    server.Tick(1);

    REQUIRE(server.out.size() == 4);
    for (const Message& message : server.out) CHECK(IsHeartbeat(message));
    CHECK(SentTo(server, S2).at(0).prev_log == EntryId{1, 1});
    CHECK(SentTo(server, S3).at(0).prev_log == EntryId{0, 0});
    CHECK(SentTo(server, S2).at(0).round == 2);
    server.Tick(49);
    CHECK(server.out.empty());
}

TEST_CASE("heartbeat: a reply makes the leader resend a lost entry") {
    Server server = Elected({1});
    REQUIRE(server.node.log().last_index() == 2);

    // The first append to S2 was lost; it answers a heartbeat.
    server.Heartbeat();
    server.Step(Accept({S2, S1, 2}, 1));

    REQUIRE(SentTo(server, S2).size() == 1);
    CHECK(SentTo(server, S2)[0].prev_log == EntryId{1, 1});
    CHECK(SentTo(server, S2)[0].entries.size() == 1);
}

TEST_CASE("heartbeat: a reply ends a lost probe, even if matchIndex does not advance") {
    Server server = Elected({});

    // The no-op to S2 was lost, and S2's log is empty, as the leader assumes.
    server.Heartbeat();
    server.Step(Accept({S2, S1, 1}, 0));

    REQUIRE(SentTo(server, S2).size() == 1);
    CHECK(SentTo(server, S2)[0].entries.size() == 1);
}

TEST_CASE("limits: max_entries bounds a request, and inflight bounds unacknowledged requests") {
    Server server = Elected({1, 1, 1, 1, 1}, {.append_noop = true,
                                              .backoff = Backoff::kFast,
                                              .max_entries_per_append = 2,
                                              .max_inflight = 2});

    server.Step(Reject({S2, S1, 2}, {.prev_index = 5, .conflict_index = 1}));
    REQUIRE(SentTo(server, S2).size() == 1);
    CHECK(SentTo(server, S2)[0].entries.size() == 2);

    // The probe was answered: now two messages of two entries each may be out.
    server.Step(Accept({S2, S1, 2}, 1));
    REQUIRE(SentTo(server, S2).size() == 2);
    CHECK(SentTo(server, S2)[0].prev_log.index == 1);
    CHECK(SentTo(server, S2)[1].prev_log.index == 3);

    server.Step(Accept({S2, S1, 2}, 3));
    REQUIRE(SentTo(server, S2).size() == 1);
    CHECK(SentTo(server, S2)[0].prev_log.index == 5);
}

TEST_CASE("no pipelining: nextIndex advances on success, and only then are more entries sent") {
    Server server = Elected({1}, {.append_noop = true});
    server.Step(Accept({S2, S1, 2}, 2));

    server.Propose(Put("x", "1"));
    CHECK(SentTo(server, S2).size() == 1);
    CHECK(server.ProgressOf(S2).next_index == 3);
    server.Propose(Put("x", "2"));
    CHECK(SentTo(server, S2).empty());
    server.Step(Accept({S2, S1, 2}, 2));  // A duplicate.
    CHECK(SentTo(server, S2).empty());

    server.Step(Accept({S2, S1, 2}, 3));
    CHECK(server.ProgressOf(S2).next_index == 4);
    REQUIRE(SentTo(server, S2).size() == 1);
    CHECK(SentTo(server, S2)[0].prev_log.index == 3);
}

TEST_CASE("no pipelining: each heartbeat sends all unacknowledged entries") {
    Server server = Elected({1}, {.append_noop = true});
    server.Step(Accept({S2, S1, 2}, 2));
    server.Step(Accept({S3, S1, 2}, 2));
    server.Propose(Put("x", "1"));
    server.Propose(Put("x", "2"));

    for (int i = 0; i < 2; ++i) {
        server.Heartbeat();
        REQUIRE(SentTo(server, S2).size() == 1);
        CHECK(SentTo(server, S2)[0].prev_log.index == 2);
        CHECK(SentTo(server, S2)[0].entries.size() == 2);
        CHECK(SentTo(server, S2)[0].leader_commit == server.node.commit_index());
        // S4 has not even acknowledged the no-op.
        CHECK(SentTo(server, S4).at(0).prev_log.index == 1);
        CHECK(SentTo(server, S4).at(0).entries.size() == 3);
    }

    server.Step(Accept({S2, S1, 2}, 3));
    server.Step(Accept({S2, S1, 2}, 4));
    server.Heartbeat();
    CHECK(SentTo(server, S2).at(0).entries.empty());
}

TEST_CASE("no pipelining: a rejection is retried at once, and its duplicate is ignored") {
    Server server = Elected({1, 1, 1}, {.append_noop = true});
    const Message rejection = Reject({S2, S1, 2}, {.prev_index = 3, .conflict_index = 1});

    server.Step(rejection);
    CHECK(SentTo(server, S2).at(0).entries.size() == 2);
    server.Step(rejection);
    CHECK(SentTo(server, S2).empty());
    CHECK(server.ProgressOf(S2).next_index == 3);
}

TEST_CASE("no pipelining: a lost request is still repeated after pipelining is turned on") {
    Server server = Elected({1}, {.append_noop = true});
    server.Step(Accept({S2, S1, 2}, 2));
    server.Propose(Put("x", "1"));
    server.node.SetOptions(Extended());

    for (int i = 0; i < 2; ++i) {
        server.Heartbeat();
        CHECK(SentTo(server, S2).at(0).entries.size() == 1);
        CHECK(server.ProgressOf(S2).next_index == 3);
    }
}

TEST_CASE("rejection: naive back-off goes one index back at a time") {
    Server server = Probing({1, 1, 4, 4}, {.backoff = Backoff::kNaive});

    server.Step(Reject({S2, S1, 9}, {.prev_index = 4, .conflict_index = 1}));
    CHECK(server.ProgressOf(S2).next_index == 4);
    CHECK_FALSE(server.Events<ProgressJudged>().at(0).used_fast_backoff);
    REQUIRE(SentTo(server, S2).size() == 1);
    CHECK(SentTo(server, S2)[0].prev_log == EntryId{4, 3});

    server.Step(Reject({S2, S1, 9}, {.prev_index = 3, .conflict_index = 1}));
    CHECK(server.ProgressOf(S2).next_index == 3);
}

TEST_CASE("rejection: fast back-off goes to the leader's last entry of the conflicting term") {
    Server server = Probing({1, 2, 2, 4, 4, 4});

    server.Step(Reject({S2, S1, 9}, {.prev_index = 6, .conflict_term = 2, .conflict_index = 2}));

    CHECK(server.ProgressOf(S2).next_index == 4);
    CHECK(server.Events<ProgressJudged>().at(0).used_fast_backoff);
    CHECK(SentTo(server, S2).at(0).prev_log == EntryId{2, 3});
}

TEST_CASE("rejection: fast back-off skips a term that the leader does not have") {
    Server server = Probing({1, 1, 1, 4, 4, 4});

    server.Step(Reject({S2, S1, 9}, {.prev_index = 6, .conflict_term = 2, .conflict_index = 3}));

    CHECK(server.ProgressOf(S2).next_index == 3);
    CHECK(SentTo(server, S2).at(0).prev_log == EntryId{1, 2});
}

TEST_CASE("rejection: fast back-off goes to the end of a log that is too short") {
    Server server = Probing({1, 1, 1, 4, 4, 4});

    server.Step(Reject({S2, S1, 9}, {.prev_index = 6, .conflict_index = 3}));

    CHECK(server.ProgressOf(S2).next_index == 3);
    CHECK(SentTo(server, S2).at(0).entries.size() == 4);
}

TEST_CASE("rejection: counts only if its prevLogIndex is nextIndex - 1") {
    Server server = Probing({1, 1, 4, 4});

    for (const Index prev : {2U, 3U, 5U}) {
        server.Step(Reject({S2, S1, 9}, {.prev_index = prev, .conflict_index = 1}));
        CHECK(ReasonOf(server) == ProgressReason::kOutdatedRejection);
        CHECK(server.ProgressOf(S2).next_index == 5);
        CHECK(server.out.empty());
    }
    server.Step(Reject({S2, S1, 9}, {.prev_index = 4, .conflict_index = 1}));
    CHECK(ReasonOf(server) == ProgressReason::kBackedOff);

    // The same rejection, delivered twice.
    server.Step(Reject({S2, S1, 9}, {.prev_index = 4, .conflict_index = 1}));
    CHECK(ReasonOf(server) == ProgressReason::kOutdatedRejection);
}

TEST_CASE("rejection: never lowers nextIndex below matchIndex + 1") {
    Server server = Probing({1, 1, 4, 4});
    server.Step(Accept({S2, S1, 9}, 4));
    REQUIRE(server.ProgressOf(S2).next_index == 5);

    server.Step(Reject({S2, S1, 9}, {.prev_index = 4, .conflict_index = 1}));
    CHECK(ReasonOf(server) == ProgressReason::kAcknowledgedSince);
    CHECK(server.ProgressOf(S2).next_index == 5);
    CHECK(server.ProgressOf(S2).match_index == 4);

    server.Propose(Put("x", "1"));
    server.Step(Reject({S2, S1, 9}, {.prev_index = 5, .conflict_index = 1}));
    CHECK(ReasonOf(server) == ProgressReason::kBackedOff);
    CHECK(server.ProgressOf(S2).next_index == 5);
}

TEST_CASE("rejection: a reply to a request from this server's earlier term is ignored") {
    // S1 led term 1 and leads again in term 3. Its old request reaches S2 only now, so the reply
    // carries the current term.
    Server follower({.id = S2, .log = {1}, .term = 3});
    follower.Step(Append({S1, S2, 1}, {.prev = {1, 4}, .round = 8}));
    REQUIRE(follower.out.size() == 1);
    for (const Terms& log : {Terms{}, Terms{1}, Terms{1, 1, 1, 1}}) {
        Server leader({.log = log, .term = 3, .role = Role::kLeader});
        const Index next = leader.ProgressOf(S2).next_index;

        leader.Step(follower.out[0]);

        CHECK(ReasonOf(leader) == ProgressReason::kOldTermRejection);
        CHECK(leader.ProgressOf(S2).next_index == next);
        CHECK(leader.out.empty());
    }
}

TEST_CASE("rejection: with later requests in flight, entries are resent with the next heartbeat") {
    Server server = Probing({1, 1, 4, 4});
    server.Step(Accept({S2, S1, 9}, 4));
    for (const char* value : {"1", "2", "3"}) server.Propose(Put("x", value));
    REQUIRE(server.ProgressOf(S2).next_index == 8);

    // The first of the three requests was lost, and the second is rejected.
    server.Step(Reject({S2, S1, 9}, {.prev_index = 5, .conflict_index = 5}));
    CHECK(ReasonOf(server) == ProgressReason::kRejectedInFlight);
    CHECK(server.out.empty());

    server.Heartbeat();

    const auto sent = SentTo(server, S2);
    REQUIRE(sent.size() == 2);
    CHECK(sent[0].entries.empty());
    CHECK(sent[1].prev_log == EntryId{4, 4});
    CHECK(sent[1].entries.size() == 3);
    CHECK(ReasonOf(server) == ProgressReason::kResent);
}

TEST_CASE("rejection: with later requests in flight, an acknowledgement cancels the resend") {
    Server server = Probing({1, 1, 4, 4});
    server.Step(Accept({S2, S1, 9}, 4));
    for (const char* value : {"1", "2", "3"}) server.Propose(Put("x", value));
    // The second request overtook the first; then both arrived.
    server.Step(Reject({S2, S1, 9}, {.prev_index = 5, .conflict_index = 5}));
    server.Step(Accept({S2, S1, 9}, 7));

    server.Heartbeat();

    CHECK(server.ProgressOf(S2).state == ProgressState::kReplicate);
    REQUIRE(SentTo(server, S2).size() == 1);
    CHECK(SentTo(server, S2)[0].entries.empty());
}

TEST_CASE("lost disk: shows when a follower rejects entries that it acknowledged earlier") {
    Server server = Probing({1, 1, 4, 4});
    server.Step(Accept({S2, S1, 9}, 4));
    // A rejection from the same round as the acknowledgement may just be the older reply.
    server.Step(RejectRound({S2, S1, 9}, {.prev_index = 4, .conflict_index = 1}, 1));
    CHECK(ReasonOf(server) == ProgressReason::kAcknowledgedSince);
    REQUIRE(server.ProgressOf(S2).match_index == 4);

    server.Heartbeat();
    server.Step(RejectRound({S2, S1, 9}, {.prev_index = 4, .conflict_index = 1}, 2));

    CHECK(ReasonOf(server) == ProgressReason::kLost);
    CHECK(server.Events<ProgressJudged>()[0].rejected_index == 4);
    CHECK(server.ProgressOf(S2).match_index == 0);
    CHECK(server.ProgressOf(S2).next_index == 1);
    // From the next round on, S2 is probed like a new follower and receives the whole log.
    CHECK(server.out.empty());
    server.Heartbeat();
    CHECK(SentTo(server, S2).at(0).prev_log == EntryId{0, 0});
    server.Step(AcceptRound({S2, S1, 9}, {.match = 0, .round = 3}));
    CHECK(SentTo(server, S2).at(0).entries.size() == 4);
    server.Step(AcceptRound({S2, S1, 9}, {.match = 4, .round = 3}));
    CHECK(server.ProgressOf(S2).match_index == 4);
}

TEST_CASE("lost disk: an acknowledgement from before the loss is ignored") {
    Server server = Probing({1, 1, 4, 4});
    server.Step(Accept({S2, S1, 9}, 4));
    server.Heartbeat();
    server.Step(RejectRound({S2, S1, 9}, {.prev_index = 4, .conflict_index = 1}, 2));
    REQUIRE(ReasonOf(server) == ProgressReason::kLost);

    for (const std::uint64_t round : {1U, 2U}) {
        server.Step(AcceptRound({S2, S1, 9}, {.match = 4, .round = round}));
        CHECK(ReasonOf(server) == ProgressReason::kBeforeLoss);
        CHECK(server.ProgressOf(S2).match_index == 0);
    }
}

TEST_CASE("lost disk: nothing is sent until the next round, since replies would be ignored") {
    Server server = Probing({1, 1, 4, 4});
    server.Step(Accept({S2, S1, 9}, 4));
    server.Heartbeat();
    server.Step(RejectRound({S2, S1, 9}, {.prev_index = 4, .conflict_index = 1}, 2));

    server.Propose(Put("x", "1"));

    CHECK(SentTo(server, S2).empty());
}

TEST_CASE("lost disk: an InstallSnapshot reply from before the loss is ignored") {
    Server server({.log = {1, 9}, .term = 9, .role = Role::kLeader});
    server.Step(Accept({S2, S1, 9}, 2));
    server.Step(Accept({S3, S1, 9}, 2));
    server.Compact();
    server.Heartbeat();
    server.Step(RejectRound({S2, S1, 9}, {.prev_index = 2, .conflict_index = 1}, 2));
    server.Heartbeat();
    REQUIRE(server.ProgressOf(S2).state == ProgressState::kSnapshot);

    server.Step({S2, S1, 9, InstallSnapshotReply{true, 2, 0, true, 2}});
    CHECK(server.ProgressOf(S2).match_index == 0);
    server.Step({S2, S1, 9, InstallSnapshotReply{true, 2, 0, true, 3}});
    CHECK(server.ProgressOf(S2).match_index == 2);
}

TEST_CASE("lost disk: a rejection with a round that has not started proves nothing") {
    Server server = Probing({1, 1, 4, 4});
    server.Step(Accept({S2, S1, 9}, 4));

    server.Step(RejectRound({S2, S1, 9}, {.prev_index = 4, .conflict_index = 1}, 99));

    CHECK(ReasonOf(server) == ProgressReason::kAcknowledgedSince);
    CHECK(server.ProgressOf(S2).match_index == 4);
}

TEST_CASE("lost disk: a lost replica does not count toward the majority") {
    // S2 alone has acknowledged entry 2, and loses it; then S3 acknowledges it.
    Server server({.log = {1, 9}, .term = 9, .role = Role::kLeader});
    server.Step(Accept({S2, S1, 9}, 2));
    server.Heartbeat();
    server.Step(RejectRound({S2, S1, 9}, {.prev_index = 2, .conflict_index = 1}, 2));

    server.Step(AcceptRound({S3, S1, 9}, {.match = 2, .round = 2}));
    CHECK(server.node.commit_index() == 0);
    server.Step(AcceptRound({S4, S1, 9}, {.match = 2, .round = 2}));
    CHECK(server.node.commit_index() == 2);
}

TEST_CASE("lost disk: a wiped follower is restored from the log or from a snapshot") {
    for (const bool compacted : {false, true}) {
        CAPTURE(compacted);
        Network network(3, Extended());
        network.Elect(S1);
        for (const char* key : {"a", "b", "c"}) network.Propose(S1, key, "1");
        if (compacted) network[S1].Compact();

        network[S3].disk = {};
        network[S3].Restart();
        for (int i = 0; i < 4; ++i) network.Heartbeat(S1);

        CHECK(network[S3].node.log().last_index() == 4);
        CHECK(network[S3].machine.Save() == network[S1].machine.Save());
    }
}

TEST_CASE("acknowledgement: a stale one does not lower matchIndex") {
    Server server = Probing({1, 1, 4, 4});
    server.Step(Accept({S2, S1, 9}, 4));

    server.Step(Accept({S2, S1, 9}, 2));

    CHECK(ReasonOf(server) == ProgressReason::kAlreadyKnown);
    CHECK(server.ProgressOf(S2).match_index == 4);
    CHECK(server.ProgressOf(S2).next_index == 5);
}

TEST_CASE("acknowledgement: an index beyond the leader's log is ignored") {
    Server server = Probing({1, 1, 4, 4});

    server.Step(Accept({S2, S1, 9}, 5));

    CHECK(ReasonOf(server) == ProgressReason::kImplausible);
    CHECK(server.ProgressOf(S2).match_index == 0);
}

TEST_CASE("acknowledgement: is ignored by a non-leader") {
    for (const Role role : {Role::kFollower, Role::kCandidate}) {
        Server server({.log = {1}, .term = 1, .role = role});

        server.Step(Accept({S2, S1, 1}, 1));

        CHECK(server.Events<MessageIgnored>().at(0).reason == IgnoreReason::kNotLeader);
        CHECK(server.node.commit_index() == 0);
    }
}

}  // namespace raft::replication_test
