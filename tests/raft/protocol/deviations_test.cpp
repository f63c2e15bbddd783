// Tests the `NodeOptions` switches that model how real systems deviate from the paper.
//
// Each is tested on and off, with an election timeout of 100.
#include <doctest/doctest.h>

#include "tests/raft/protocol/helpers.h"

namespace raft::deviations_test {

namespace {

constexpr NodeOptions kPaper = Extended({.election_timeout_min = 100,
                                         .election_timeout_max = 100,
                                         .heartbeat_interval = 10'000,
                                         .check_quorum = true});

template <class Value>
Server With(Value NodeOptions::*option, Value value, Role role = Role::kFollower) {
    NodeOptions options = kPaper;
    options.*option = value;
    return Server({.servers = 3, .options = options, .log = {1, 1}, .term = 1, .role = role});
}

void HearS2(Server& server) {
    server.Step(Append({S2, S1, 1}, {.prev = {1, 2}}));
}

VoteVerdict Asked(Server& server, NodeId candidate, EntryId last = {1, 2}) {
    server.Step(VoteRequest({candidate, S1, 3}, last));
    return server.Events<VoteJudged>().at(0).verdict;
}

// S1 of three, with config_when_applied and one committed entry.
Server Applying(Role role, Membership membership = Membership::kSingle) {
    NodeOptions options = kPaper;
    options.config_when_applied = true;
    options.membership_method = membership;
    return Server({.servers = 3, .options = options, .log = {1}, .commit = 1, .role = role});
}

// Delivers the configuration `voters` from S2, as the entry after the last one.
void Receive(Server& server, std::vector<NodeId> voters, Index commit) {
    const Entry entry{1, std::make_shared<const Payload>(Configuration{std::move(voters)})};
    Message message = AppendOne({S2, S1, 1}, server.node.log().last(), entry);
    std::get<AppendEntries>(message.body).leader_commit = commit;
    server.Step(message);
}

Message EmptyVoteOf(NodeId voter) {
    return {voter, S1, 2, RequestVoteReply{.vote_granted = true, .has_empty_log = true}};
}

}  // namespace

TEST_CASE("deviations: Trust::kOwnTimer extends stickiness to the server's own timeout") {
    for (const bool own : {false, true}) {
        Server server = With(&NodeOptions::leader_stickiness,
                             own ? Stickiness::kOwnTimer : Stickiness::kMinimum);
        server.node.FixElectionTimeout(200);
        HearS2(server);
        server.Tick(150);
        CHECK(Asked(server, S3) == (own ? VoteVerdict::kLeaderNamed : VoteVerdict::kGranted));
    }
}

TEST_CASE("deviations: Trust::kNever rejects only non-members, and so allows no lease") {
    Server server = With(&NodeOptions::leader_stickiness, Stickiness::kNever);
    HearS2(server);
    CHECK(Asked(server, S4) == VoteVerdict::kLeaderHeard);
    CHECK(Asked(server, S3) == VoteVerdict::kGranted);
    for (const Stickiness trust : {Stickiness::kMinimum, Stickiness::kNever}) {
        Network network(3, With(&NodeOptions::leader_stickiness, trust).node.options());
        network.Elect(S1);
        CHECK(network[S1].node.LeaseLeft().has_value() == (trust == Stickiness::kMinimum));
    }
}

TEST_CASE("deviations: timer_runs_on extends the timer only if it would expire too soon") {
    Server server = With(&NodeOptions::contact_keeps_timer_running, true);
    server.Tick(30);
    HearS2(server);
    CHECK(server.node.TimeUntilNextTimer() == 170);
    server.Tick(30);
    HearS2(server);
    CHECK(server.node.TimeUntilNextTimer() == 140);
}

TEST_CASE("deviations: suspect_after delays the election unless the leader's connection closes") {
    Server server = With(&NodeOptions::suspicion_delay, Micros{700});
    HearS2(server);
    server.node.OnPeerDisconnected(S3);
    CHECK(server.node.TimeUntilNextTimer() == 800);
    server.node.OnPeerDisconnected(S2);
    CHECK(server.node.TimeUntilNextTimer() == 100);
}

TEST_CASE("deviations: quorum_timeout sets the CheckQuorum timeout; quorum_periodic polls") {
    Server quick = With(&NodeOptions::quorum_timeout, Micros{40}, Role::kLeader);
    quick.Tick(40);
    CHECK(quick.Events<RoleChanged>().at(0).reason == RoleReason::kQuorumTimeout);
    for (const bool periodic : {false, true}) {
        Server server = With(&NodeOptions::periodic_quorum_check, periodic, Role::kLeader);
        server.Tick(10);
        server.Step(Accept({S2, S1, 1}, 2));
        server.Tick(90);
        CHECK(server.node.TimeUntilNextTimer() == (periodic ? 100 : 10));
    }
}

TEST_CASE("deviations: vote_needs_both rejects a log with a later term but fewer entries") {
    for (const bool both : {false, true}) {
        Server server = With(&NodeOptions::vote_checks_log_length, both);
        CHECK(Asked(server, S2, {2, 1}) ==
              (both ? VoteVerdict::kLogShorter : VoteVerdict::kGranted));
        CHECK(Asked(server, S2, {2, 2}) == VoteVerdict::kGranted);
    }
}

TEST_CASE("deviations: leader_disk makes entries or heartbeats wait for the leader's write") {
    for (const LeaderDisk disk : {LeaderDisk::kParallel, LeaderDisk::kFirst, LeaderDisk::kBlocks}) {
        Server server = With(&NodeOptions::leader_disk_mode, disk, Role::kLeader);
        server.auto_persist = false;
        server.Propose(Put("x", "1"));
        CHECK(server.out.empty() == (disk == LeaderDisk::kFirst));
        server.Heartbeat();
        CHECK(server.out.empty() == (disk == LeaderDisk::kBlocks));
        server.out.clear();
        server.SaveAll();
        CHECK(server.out.empty() == (disk == LeaderDisk::kParallel));
    }
}

TEST_CASE("deviations: entries that waited for the disk are sent after leader_disk changes") {
    Server server = With(&NodeOptions::leader_disk_mode, LeaderDisk::kFirst, Role::kLeader);
    server.auto_persist = false;
    server.Propose(Put("x", "1"));
    server.node.SetOptions({});
    server.SaveAll();

    server.Heartbeat();

    const auto sent = BodiesTo<AppendEntries>(S2, server.out);
    REQUIRE_FALSE(sent.empty());
    CHECK(sent.back().entries.size() == 1);
}

TEST_CASE("deviations: start_entries sets how many entries a new leader appends") {
    Network network(3, With(&NodeOptions::noop_count, std::uint32_t{3}).node.options());
    network.Elect(S1);
    CHECK(network[S1].node.commit_index() == 3);
}

TEST_CASE(
    "deviations: term_resets_timer resets the timer for a higher term, not for every rejection") {
    for (const bool resets : {false, true}) {
        Server server = With(&NodeOptions::term_resets_timer, resets);
        server.Tick(30);
        CHECK(Asked(server, S2, {1, 1}) == VoteVerdict::kLogBehind);
        CHECK(server.node.election_elapsed() == (resets ? 0 : 30));
        server.Tick(30);
        CHECK(Asked(server, S3, {1, 1}) == VoteVerdict::kLogBehind);
        CHECK(server.node.election_elapsed() == (resets ? 30 : 60));
    }
}

TEST_CASE("deviations: with ignore_empty_votes, only a server without a log marks its vote") {
    for (const bool ignore : {false, true}) {
        for (const Terms& log : {Terms{}, Terms{1}}) {
            Server server({.options = {.ignore_empty_votes = ignore}, .log = log});
            server.Step(VoteRequest({S2, S1, 2}, {1, 1}));
            CHECK(BodiesOf<RequestVoteReply>(server.out).at(0).has_empty_log ==
                  (ignore && log.empty()));
        }
    }
}

TEST_CASE("deviations: empty votes count only once every voter has granted its vote") {
    const Message last_votes[] = {EmptyVoteOf(S5), VoteReply({S5, S1, 2}, true),
                                  VoteReply({S5, S1, 2}, false)};
    for (const Message& last : last_votes) {
        Server server({.options = {.ignore_empty_votes = true}, .log = {1}});
        server.Campaign();
        for (const NodeId voter : {S2, S2, S3, S4}) server.Step(EmptyVoteOf(voter));
        CHECK(server.Events<VoteCounted>().at(0).verdict == CountVerdict::kEmptyLog);
        CHECK(server.node.role() == Role::kCandidate);
        server.Step(last);
        CHECK((server.node.role() == Role::kLeader) ==
              std::get<RequestVoteReply>(last.body).vote_granted);
    }
}

TEST_CASE("deviations: beside empty votes, only a majority of ordinary votes wins") {
    Server server({.options = {.ignore_empty_votes = true}, .log = {1}});
    server.Campaign();
    server.Step(EmptyVoteOf(S2));
    server.Step(VoteReply({S3, S1, 2}, true));
    CHECK(server.node.role() == Role::kCandidate);
    server.Step(VoteReply({S4, S1, 2}, true));
    CHECK(server.node.role() == Role::kLeader);
}

TEST_CASE(
    "config_when_applied: the old voters commit a change, and the next waits until it is applied") {
    Server server = Applying(Role::kLeader);
    server.auto_configure = false;
    server.Change({ChangeKind::kAddNow, S4});
    server.Step(Accept({S2, S1, 1}, 2));
    CHECK(server.node.commit_index() == 2);  // Two of the four new voters would not be a majority.
    CHECK_FALSE(server.node.configuration().IsVoter(S4));
    CHECK(server.Change({ChangeKind::kAddNow, S5}) == ChangeVerdict::kInProgress);
    server.ApplyConfiguration();
    CHECK(server.node.configuration().IsVoter(S4));
    CHECK(server.out.back().to == S4);
    CHECK(server.Change({ChangeKind::kAddNow, S5}) == ChangeVerdict::kAccepted);
}

TEST_CASE("config_when_applied: a smaller majority commits at once") {
    Server server = Applying(Role::kLeader);
    server.Change({ChangeKind::kRemove, S3});
    server.Step(Accept({S2, S1, 1}, 2));
    server.Change({ChangeKind::kRemove, S2});
    server.Propose(Put("x", "1"));
    server.auto_persist = false;  // A finished write would also run the commit rule.
    server.Step(Accept({S2, S1, 1}, 3));
    CHECK(server.node.commit_index() == 4);
}

TEST_CASE("config_when_applied: a removed leader announces the commit and steps down") {
    Server server = Applying(Role::kLeader);
    server.Change({ChangeKind::kRemove, S1});
    server.Step(Accept({S2, S1, 1}, 2));
    CHECK(BodiesOf<AppendEntries>(server.out).at(0).leader_commit == 2);
    CHECK(server.node.role() == Role::kFollower);
    server.Restart();
    CHECK_FALSE(server.node.election_timer_runs());
}

TEST_CASE("config_when_applied: a snapshot that includes a change also completes it") {
    Server server = Applying(Role::kLeader);
    server.auto_configure = false;
    server.Change({ChangeKind::kRemove, S1});
    server.Step(Accept({S2, S1, 1}, 2));
    server.Compact();
    CHECK(server.node.role() == Role::kFollower);
}

TEST_CASE("config_when_applied: a new server is not caught up before it has become a learner") {
    Server server = Applying(Role::kLeader);
    server.Change({ChangeKind::kAdd, S4});
    server.Step(Accept({S2, S1, 1}, 2));
    CHECK(server.node.log().last_index() == 2);
    server.Step(Accept({S4, S1, 1}, 2));
    CHECK(server.node.log().last_index() == 3);
}

TEST_CASE(
    "config_when_applied: joint consensus leaves the joint configuration once it is applied") {
    Network network(3, Applying(Role::kLeader, Membership::kJoint).node.options(), 2);
    network.Elect(S1);
    network[S1].Change({ChangeKind::kReplace, {}, {S1, S4, S5}});
    network.DeliverAll();
    CHECK(network[S1].node.configuration() == Configuration{{S1, S4, S5}});
}

TEST_CASE("config_when_applied: a server applies a committed configuration before it campaigns") {
    Server server = Applying(Role::kFollower);
    server.auto_configure = false;
    Receive(server, {S1, S2}, 2);
    server.Campaign();
    CHECK(server.node.role() == Role::kFollower);
    server.ApplyConfiguration();
    server.Campaign();
    CHECK(server.node.role() == Role::kCandidate);
}

TEST_CASE("config_when_applied: a restart keeps the configuration in effect, and no later one") {
    for (const Index commit : {Index{1}, Index{2}}) {
        Server server = Applying(Role::kFollower);
        Receive(server, {S1, S2}, commit);
        server.Restart();
        CHECK(server.node.configuration().IsVoter(S3) == (commit == 1));
    }
}

TEST_CASE("config_when_applied: a write of entries also records a committed configuration") {
    Server server = Applying(Role::kFollower);
    server.auto_configure = false;
    Receive(server, {S1, S2}, 1);
    server.Step(Append({S2, S1, 1}, {.prev = {1, 2}, .entries = {1}, .commit = 2}));
    REQUIRE(server.node.configuration_index() == 0);
    server.Restart();
    CHECK(server.node.configuration_index() == 2);
}

TEST_CASE("config_when_applied: turning it on affects only later entries, also after a restart") {
    Server server({.servers = 3, .log = {1}, .commit = 1});
    Receive(server, {S2, S3}, 1);
    server.node.SetOptions({.config_when_applied = true});
    CHECK(server.node.election_timer_runs());  // Its removal is not committed.
    server.Restart();
    CHECK(server.node.configuration_index() == 2);
    CHECK(server.node.election_timer_runs());
    Receive(server, {S2, S3, S4}, 1);
    server.Restart();
    CHECK(server.node.configuration_index() == 2);
}

TEST_CASE("config_when_applied: turning it off affects only later entries") {
    Server server = Applying(Role::kLeader, Membership::kJoint);
    server.auto_configure = false;
    server.Change({ChangeKind::kRemove, S3});
    server.Step(Accept({S2, S1, 1}, 2));
    server.node.SetOptions(kPaper);
    server.ApplyConfiguration();
    CHECK(server.node.configuration() == Configuration{{S1, S2}});
    server.Restart();
    CHECK(server.node.configuration() == Configuration{{S1, S2}});
}

TEST_CASE("config_when_applied: a configuration entry puts the one before it into effect") {
    Server server = Applying(Role::kFollower);
    Receive(server, {S1, S2, S3, S4}, 0);
    Receive(server, {S1, S2, S3, S4, S5}, 0);
    CHECK(server.node.configuration_index() == 2);
    server.disk.hard_state.configuration_index = 0;  // As on a disk whose log was edited.
    server.Restart();
    CHECK(server.node.configuration_index() == 2);
    server.Step(Append({S3, S1, 2}, {.prev = {1, 2}, .entries = {2}}));
    CHECK(server.node.configuration_index() == 2);
    CHECK(server.Events<ConfigurationChanged>().empty());
}

TEST_CASE("transfer_on_removal: a removed leader sends TimeoutNow to the most up-to-date voter") {
    for (const bool transfers : {false, true}) {
        NodeOptions options = kPaper;
        options.transfer_on_removal = transfers;
        options.membership_method = Membership::kSingle;
        Server server(
            {.servers = 3, .options = options, .log = {1}, .commit = 1, .role = Role::kLeader});
        server.Change({ChangeKind::kRemove, S1});
        server.Propose(Put("x", "1"));
        server.Step(Accept({S3, S1, 1}, 3));
        server.Step(Accept({S2, S1, 1}, 2));
        CHECK(server.node.role() == Role::kFollower);
        std::vector<NodeId> successors;
        for (const Message& message : server.out) {
            if (TypeOf(message) == MessageType::kTimeoutNow) successors.push_back(message.to);
        }
        CHECK(successors == (transfers ? std::vector{S3} : std::vector<NodeId>{}));
    }
}

}  // namespace raft::deviations_test
