// Tests catch-up of new servers (§4.2.1): rounds, timeouts and their outcomes.
//
// The election timeout is 100 to 200, so a round shorter than 100 is the last one.
#include <doctest/doctest.h>

#include "tests/raft/protocol/helpers.h"

namespace raft::catch_up_test {

namespace {

// S1 leads term 1, alone or with others; its whole log, one entry, is committed.
Server LeaderOf(std::shared_ptr<const Configuration> configuration) {
    return Server({.options = Extended({.election_timeout_min = 100,
                                        .election_timeout_max = 200,
                                        .heartbeat_interval = 1'000'000}),
                   .log = {1},
                   .term = 1,
                   .commit = 1,
                   .role = Role::kLeader,
                   .configuration = std::move(configuration)});
}

std::vector<CatchUpReason> ReasonsOf(const Server& server) {
    std::vector<CatchUpReason> reasons;
    for (const auto& note : server.Events<CatchUpEvent>()) reasons.push_back(note.reason);
    return reasons;
}

using Reasons = std::vector<CatchUpReason>;

void HasAll(Server& server, NodeId id) {
    server.Step(Accept({id, S1, 1}, server.node.log().last_index()));
}

}  // namespace

TEST_CASE("catch up: a new server starts as a learner; round 1 covers the whole log") {
    Server server = LeaderOf(VotersUpTo(1));

    server.Change({ChangeKind::kAdd, S2, {}});

    CHECK(server.Events<ChangeJudged>().at(0).needs_catch_up);
    CHECK(server.node.configuration() == *ConfigOf({S1}, {}, {S2}));
    CHECK(server.node.commit_index() == 2);
    CHECK(ReasonsOf(server) == Reasons{CatchUpReason::kRoundBegun});
    CHECK(server.Events<CatchUpEvent>()[0].round == 1);
    CHECK(server.Events<CatchUpEvent>()[0].target_index == 2);
    CHECK(server.node.leading()->pending_change->target_configuration() == *VotersUpTo(2));
}

TEST_CASE("catch up: a round shorter than an election timeout is enough") {
    Server server = LeaderOf(VotersUpTo(1));
    server.Change({ChangeKind::kAdd, S2, {}});
    server.Propose(Put("x", "1"));
    server.Tick(99);

    server.Step(Accept({S2, S1, 1}, 1));
    CHECK(ReasonsOf(server).empty());
    server.Step(Accept({S2, S1, 1}, 2));

    CHECK(ReasonsOf(server) == Reasons{CatchUpReason::kCaughtUp});
    CHECK(server.Events<CatchUpEvent>()[0].duration == 99);
    CHECK(server.node.configuration() == *ConfigOf({S1, S2}, {S1}));
    CHECK_FALSE(server.node.leading()->pending_change.has_value());
}

TEST_CASE("catch up: a slow round is followed by another for the new entries") {
    Server server = LeaderOf(VotersUpTo(1));
    server.Change({ChangeKind::kAdd, S2, {}});
    for (const char* value : {"1", "2"}) server.Propose(Put("x", value));
    server.Tick(100);

    server.Step(Accept({S2, S1, 1}, 2));

    CHECK(ReasonsOf(server) == Reasons{CatchUpReason::kRoundBegun});
    CHECK(server.Events<CatchUpEvent>()[0].round == 2);
    CHECK(server.Events<CatchUpEvent>()[0].target_index == 4);
    CHECK(server.Events<CatchUpEvent>()[0].duration == 100);
    server.Tick(50);
    server.Propose(Put("x", "3"));
    server.Step(Accept({S2, S1, 1}, 4));
    CHECK(server.node.configuration().IsVoter(S2));
}

TEST_CASE("catch up: a slow round that leaves nothing to send is the last") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Change({ChangeKind::kAdd, S4, {}});
    HasAll(server, S2);
    server.Tick(150);

    // A further round would be empty, and no reply would ever complete it.
    HasAll(server, S4);

    CHECK(ReasonsOf(server) == Reasons{CatchUpReason::kHasWholeLog});
    CHECK(server.node.configuration().IsVoter(S4));
}

TEST_CASE("catch up: the change is aborted after ten slow rounds") {
    Server server = LeaderOf(VotersUpTo(1));
    server.Change({ChangeKind::kAdd, S2, {}});
    for (int round = 1; round <= 10; ++round) {
        REQUIRE(server.node.leading()->pending_change.has_value());
        const Index target = server.node.leading()->pending_change->newcomers().at(0).target_index;
        server.Propose(Put("x", "1"));
        server.Tick(100);
        server.Step(Accept({S2, S1, 1}, target));
    }

    CHECK(ReasonsOf(server) == Reasons{CatchUpReason::kTooSlow});
    CHECK_FALSE(server.node.leading()->pending_change.has_value());
    CHECK(server.node.configuration() == *ConfigOf({S1}, {}, {S2}));
    CHECK(server.Change({ChangeKind::kRemove, S2, {}}) == ChangeVerdict::kAccepted);
}

TEST_CASE("catch up: an unfinished round is aborted after twenty election timeouts") {
    Server server = LeaderOf(VotersUpTo(1));
    server.Change({ChangeKind::kAdd, S2, {}});
    server.Tick(20 * 200 - 1);
    server.Heartbeat();
    CHECK(server.node.leading()->pending_change.has_value());

    server.Tick(1);
    server.Heartbeat();

    CHECK(ReasonsOf(server) == Reasons{CatchUpReason::kTooSlow});
    CHECK_FALSE(server.node.leading()->pending_change.has_value());
}

TEST_CASE("catch up: a leader that steps down reports the change as abandoned") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Change({ChangeKind::kAdd, S4, {}});

    server.Step(Append({S2, S1, 2}, {.prev = {1, 1}}));

    CHECK(ReasonsOf(server) == Reasons{CatchUpReason::kAbandoned});
}

TEST_CASE("catch up: each new server is tracked separately") {
    Server server = LeaderOf(VotersUpTo(1));
    server.Change({ChangeKind::kReplace, {}, {S1, S2, S3}});
    CHECK(server.node.configuration() == *ConfigOf({S1}, {}, {S2, S3}));
    HasAll(server, S2);
    CHECK(ReasonsOf(server) == Reasons{CatchUpReason::kCaughtUp});
    CHECK_FALSE(server.node.configuration().IsVoter(S2));
    // S2 gets no further rounds.
    server.Propose(Put("x", "1"));
    server.Tick(100);
    HasAll(server, S2);
    CHECK(ReasonsOf(server).empty());

    server.Tick(20 * 200);
    server.Heartbeat();
    REQUIRE(server.Events<CatchUpEvent>().size() == 1);
    CHECK(server.Events<CatchUpEvent>()[0].server == S3);
}

TEST_CASE("catch up: the joint configuration follows once all new servers have caught up") {
    Server server = LeaderOf(VotersUpTo(1));
    server.Change({ChangeKind::kReplace, {}, {S2, S3}});
    HasAll(server, S2);

    HasAll(server, S3);

    CHECK(server.node.configuration() == *ConfigOf({S2, S3}, {S1}));
}

TEST_CASE("catch up: a learner that has everything is promoted at once") {
    Server server = LeaderOf(ConfigOf({S1}, {}, {S2}));
    HasAll(server, S2);

    server.Change({ChangeKind::kPromote, S2, {}});

    CHECK(server.Events<ChangeJudged>().at(0).needs_catch_up);
    CHECK(ReasonsOf(server) == Reasons{CatchUpReason::kRoundBegun, CatchUpReason::kCaughtUp});
    CHECK(server.node.configuration() == *ConfigOf({S1, S2}, {S1}));
}

TEST_CASE("catch up: promotion waits until the learner's configuration is committed") {
    Server server = LeaderOf(VotersUpTo(3));
    server.Change({ChangeKind::kAdd, S4, {}});

    HasAll(server, S4);
    CHECK(ReasonsOf(server) == Reasons{CatchUpReason::kCaughtUp});
    CHECK(server.node.log().last_index() == 2);

    HasAll(server, S2);
    CHECK(server.node.configuration() == *ConfigOf({S1, S2, S3, S4}, {S1, S2, S3}));
    CHECK(server.node.log().last_index() == 3);
}

TEST_CASE("catch up: promotion also follows a commit caused by the leader's own write") {
    Server server = LeaderOf(VotersUpTo(1));
    server.auto_persist = false;
    server.Change({ChangeKind::kAdd, S2, {}});
    HasAll(server, S2);
    REQUIRE(server.node.configuration() == *ConfigOf({S1}, {}, {S2}));

    server.SaveAll();

    CHECK(server.node.configuration() == *ConfigOf({S1, S2}, {S1}));
}

TEST_CASE("catch up: is canceled when the leader steps down") {
    Server server = LeaderOf(VotersUpTo(2));
    server.Change({ChangeKind::kAdd, S3, {}});
    server.Step(VoteRequest({S2, S1, 5}, {}));
    server.Campaign();
    server.Step(VoteReply({S2, S1, 6}, true));
    REQUIRE(server.node.role() == Role::kLeader);

    CHECK_FALSE(server.node.leading()->pending_change.has_value());
}

TEST_CASE("catch up: a leader outside its own configuration can add itself") {
    for (const ChangeKind kind : {ChangeKind::kAdd, ChangeKind::kReplace}) {
        Server server = LeaderOf(ConfigOf({S2, S3}));

        REQUIRE(server.Change({kind, S1, {S1, S2, S3}}) == ChangeVerdict::kAccepted);

        for (int i = 0; i < 4; ++i) {
            for (const NodeId id : {S2, S3}) HasAll(server, id);
        }
        CHECK(server.node.configuration() == *VotersUpTo(3));
        CHECK(server.node.role() == Role::kLeader);
    }
}

TEST_CASE("catch up: a server added to a running cluster ends up with the log and a vote") {
    Network network(3, Extended(), 1);
    network.Elect(S1);
    for (const char* value : {"1", "2", "3"}) network.Propose(S1, "x", value);

    network[S1].Change({ChangeKind::kAdd, S4, {}});
    network.DeliverAll();
    network.Heartbeat(S1);

    for (const NodeId id : {S1, S2, S3, S4}) {
        CHECK(network[id].node.configuration() == *VotersUpTo(4));
        CHECK(network[id].machine.values().at("x") == "3");
    }
    network.cut_off = {S1};
    network.Elect(S4);
    CHECK(network[S4].node.role() == Role::kLeader);
    CHECK(network.monitor.violations().empty());
}

TEST_CASE("catch up: a silent learner that has the whole log is not reported as caught up") {
    for (const Micros silence : {3 * kSecond, 5 * kSecond}) {
        // The election timeout is longer than either silence, as in MongoDB.
        Server server({.options = Extended({.election_timeout_min = 10 * kSecond,
                                            .election_timeout_max = 11 * kSecond,
                                            .heartbeat_interval = 2 * kSecond}),
                       .log = {1},
                       .commit = 1,
                       .role = Role::kLeader,
                       .configuration =
                           std::make_shared<const Configuration>(Configuration{{S1}, {}, {S2}})});
        server.Step(Accept({S2, S1, 1}, 1));
        server.Tick(silence);
        server.Change({ChangeKind::kPromote, S2});
        const CatchUpEvent last = server.Events<CatchUpEvent>().back();
        CHECK(last.reason ==
              (silence == 5 * kSecond ? CatchUpReason::kSilent : CatchUpReason::kCaughtUp));
        CHECK(last.duration == (silence == 5 * kSecond ? silence : 0));
    }
}

}  // namespace raft::catch_up_test
