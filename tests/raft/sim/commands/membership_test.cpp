// Tests the transfer and membership commands (§3.10, §4): impossible requests fail immediately with
// a reason, and options and bugs apply to every server.
#include <doctest/doctest.h>

#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::membership_test {

namespace {

Cluster Running(std::uint32_t voters, std::uint32_t spare) {
    Cluster cluster =
        ExtendedCluster({.voter_count = voters, .learner_count = 0, .spare_count = spare});
    Do(cluster, {"timeout S1", "run until leader S1", "run 200ms"});
    return cluster;
}

// Bypasses the parser, which would reject unknown servers itself.
std::string ErrorFrom(Cluster& cluster, ChangeKind kind, std::uint32_t server,
                      std::optional<NodeId> via = std::nullopt) {
    const Status status = cluster.Do(ChangeMembers{{kind, NodeId{server}, {}}, via});
    return status.error().english();
}

}  // namespace

TEST_CASE("add: a spare server catches up, and votes") {
    Cluster cluster = Running(3, 1);

    Do(cluster, {"put x 1", "add S4", "run 2s", "expect members S1 {S1 S2 S3 S4}",
                 "expect members S4 {S1 S2 S3 S4}", "expect state S4 x=1"});
    CHECK(cluster.violations().empty());
}

TEST_CASE("add: only with catch-up off does an unreachable server become a voter") {
    for (const bool catches_up : {true, false}) {
        Cluster cluster = Running(3, 1);
        DoAll(cluster, catches_up ? "set catch-up on" : "set catch-up off");
        DoAll(cluster, "crash S4; add S4; run 200ms");
        CHECK(cluster.server(kS1).node().configuration().IsVoter(kS4) == !catches_up);
    }
}

TEST_CASE("when-ready: changes wait for a leader and for each other, and survive its crash") {
    Cluster cluster({.voter_count = 3});
    Do(cluster, {"set prevote on", "at 3s say \"later\"", "add S4 now when-ready",
                 "add S5 when-ready", "remove S3 when-ready", "cancel 3", "timeout S1"});
    CHECK(cluster.waiting_changes().size() == 2);
    while (cluster.waiting_changes().size() == 2) cluster.StepEvent();
    CHECK(cluster.server(kS1).node().commit_index() == 1);
    CHECK(cluster.server(kS1).node().configuration().joint());
    Do(cluster, {"run 20ms", "crash S1", "restart S1", "run 2s", "expect members S2 {S1 S2 S4}"});
    CHECK(cluster.waiting_changes().empty());
}

TEST_CASE("when-ready: a change that no longer fits fails once, and the next one proceeds") {
    Cluster cluster = Running(3, 0);
    Do(cluster,
       {"set prevote on", "remove S3 when-ready", "remove S3 when-ready", "add S4 when-ready"});
    CHECK(cluster.waiting_changes().size() == 2);
    CHECK(cluster.Do(RunFor{kSecond}).error().english().starts_with("\"remove S3 when-ready\": "));
    Do(cluster, {"run 1s", "expect members S1 {S1 S2 S4}"});
    CHECK(cluster.Do(ChangeMembers{{ChangeKind::kRemove, kS2}, kS1, true}).error().english() ==
          "when-ready cannot be combined with via");
}

TEST_CASE("add: a new server is created, catches up, and votes") {
    Cluster cluster = Running(3, 0);
    Do(cluster, {"put x 1", "set loss 5%", "add S4", "run 3s", "expect members S4 {S1 S2 S3 S4}",
                 "expect state S4 x=1", "crash S4", "restart S4", "cut S1 S4", "heal S1 S4",
                 "change {S1 S4 S5 S6}", "run 3s", "expect members S6 {S1 S4 S5 S6}",
                 "expect delivered AppendEntries S1 -> S6"});
    CHECK(cluster.servers().size() == 6);
    CHECK(cluster.violations().empty());
    CHECK(ErrorFrom(cluster, ChangeKind::kAdd, 8) ==
          "there is no server S8; this cluster has S1 to S6");
    CHECK(ErrorFrom(cluster, ChangeKind::kRemove, 7) ==
          "there is no server S7; this cluster has S1 to S6");
    // A rejected change creates no server.
    const NodeId other = cluster.leader() == kS1 ? kS4 : kS1;
    CHECK(!ErrorFrom(cluster, ChangeKind::kAdd, 7, other).empty());
    CHECK(cluster.servers().size() == 6);
}

TEST_CASE("add: a cluster has at most 99 servers") {
    Cluster cluster = Running(3, 96);
    CHECK(ErrorFrom(cluster, ChangeKind::kAdd, 100) ==
          "there is no server S100; this cluster has S1 to S99");
}

TEST_CASE("change: every kind of change reaches the requested configuration") {
    Cluster cluster = Running(3, 2);

    // Removed servers do not know it, and would disturb the others otherwise (§4.2.3).
    Do(cluster, {"set checkquorum on"});
    Do(cluster,
       {"add S4 learner", "run 1s", "expect members S1 {S1 S2 S3}+{S4}", "promote S4", "run 2s",
        "expect members S1 {S1 S2 S3 S4}", "demote S3", "run 1s",
        "expect members S1 {S1 S2 S4}+{S3}", "remove S3", "run 1s", "expect members S1 {S1 S2 S4}",
        "change {S1 S4 S5}", "run 2s", "expect members S1 {S1 S4 S5}", "remove S1", "run 3s"});
    REQUIRE(cluster.leader().has_value());
    CHECK(cluster.leader() != kS1);
    CHECK(cluster.server(*cluster.leader()).node().configuration().voters ==
          std::vector<NodeId>{kS4, kS5});
    CHECK(cluster.violations().empty());
}

TEST_CASE("change: an impossible change is rejected with a reason, and has no effect") {
    Cluster cluster = Running(3, 1);
    const EventId before = cluster.last_event();

    CHECK(ErrorFrom(cluster, "add S2") == "S2 is already a voter");
    CHECK(ErrorFrom(cluster, "add S2 learner") == "S2 is already a voter");
    CHECK(ErrorFrom(cluster, "promote S4") == "S4 is not a learner and cannot be promoted");
    CHECK(ErrorFrom(cluster, "promote S2") == "S2 is already a voter");
    CHECK(ErrorFrom(cluster, "remove S4") == "S4 is not a member");
    CHECK(ErrorFrom(cluster, "change {S1 S2 S3}") == "these servers are already the voters");
    CHECK(ErrorFrom(cluster, "add S4 via S2") ==
          "S2 is not the leader and cannot change the membership");
    CHECK(cluster.last_event() == before);
    Cluster nobody = ManualCluster(3);
    CHECK(ErrorFrom(nobody, "remove S2") == "there is no leader");
}

TEST_CASE("change: one at a time") {
    Cluster cluster = Running(3, 2);

    Do(cluster, {"add S4 learner"});

    CHECK(ErrorFrom(cluster, "add S5 learner") ==
          "another membership change is in progress on S1; only one is allowed at a time");
}

TEST_CASE("transfer: the target becomes leader and serves clients") {
    Cluster cluster = Running(3, 0);

    Do(cluster, {"transfer S3", "run 200ms", "expect leader S3", "put x 1", "run 500ms",
                 "expect state S3 x=1"});
    CHECK(cluster.violations().empty());
    CHECK(cluster.stalls().empty());
}

TEST_CASE("transfer: an impossible transfer is rejected with a reason") {
    Cluster cluster({.voter_count = 3, .learner_count = 1, .spare_count = 0});
    CHECK(ErrorFrom(cluster, "transfer S2") == "there is no leader");
    Do(cluster, {"timeout S1", "run until leader S1", "run 200ms"});

    CHECK(ErrorFrom(cluster, "transfer S1") == "S1 is already the leader");
    CHECK(ErrorFrom(cluster, "transfer S4") == "S4 is not a voter and cannot become leader");
    CHECK(ErrorFrom(cluster, "transfer S2 via S3") ==
          "S3 is not the leader and cannot transfer leadership");
    Do(cluster, {"isolate S2", "transfer S2"});
    CHECK(ErrorFrom(cluster, "transfer S3") == "S1 is already transferring leadership to S2");
    Do(cluster, {"run 1s", "expect leader S1", "transfer S3", "run 200ms", "expect leader S3"});
}

TEST_CASE("break: holds for every server, until the rule is restored") {
    Cluster cluster(ClusterShape{.voter_count = 3, .learner_count = 0, .spare_count = 0});

    Do(cluster, {"break count-old-terms", "break vote-without-log-check"});
    for (const Server& server : cluster.servers()) {
        CHECK(server.node().options().bugs.Has(Bug::kCountOldTerms));
    }
    CHECK(ErrorFrom(cluster, "break count-old-terms").find("already injected") !=
          std::string::npos);
    Do(cluster, {"fix count-old-terms"});
    CHECK_FALSE(cluster.options().node.bugs.Has(Bug::kCountOldTerms));
    CHECK(ErrorFrom(cluster, "fix count-old-terms").find("not injected") != std::string::npos);
}

TEST_CASE("bug retry-without-session: a client's commands carry no number") {
    Cluster cluster = Running(3, 0);

    Do(cluster, {"break retry-without-session", "increment n 5", "run 200ms", "retry C1",
                 "run 200ms", "expect state S1 n=10"});
    for (const Request& request : cluster.requests()) CHECK(request.serial == 0);
}

TEST_CASE("options: protocol options reach every server, and invalid values are rejected") {
    Cluster cluster(ClusterShape{.voter_count = 3, .learner_count = 0, .spare_count = 0});

    Do(cluster,
       {"set prevote log-only", "set checkquorum on", "set membership single",
        "set snapshot-every 20", "set chunk 64", "set lease 40ms", "set clock-drift-bound 1.5"});
    const NodeOptions& node = cluster.server(kS2).node().options();
    CHECK(node.prevote == PreVote::kLogOnly);
    CHECK(node.check_quorum);
    CHECK(node.membership_method == Membership::kSingle);
    CHECK(cluster.options().snapshot_threshold == 20);
    CHECK(node.snapshot_chunk_size == 64);
    CHECK(node.follower_lease_duration == 40 * kMillisecond);
    CHECK(node.clock_drift_bound == 1'500'000);
    SetOption slow;
    slow.name = OptionName::kClockDriftBound;
    slow.fraction = kRatioOne / 2;
    CHECK(!cluster.Do(slow).ok());
    Do(cluster, {"set lease 0ms", "set prevote off"});
    CHECK(cluster.server(kS2).node().options().follower_lease_duration == 0);
}

TEST_CASE("stickiness: a follower with a live leader rejects a vote") {
    Cluster cluster = Running(3, 0);

    Do(cluster, {"set checkquorum on", "run 100ms", "timeout S2", "run 50ms",
                 "expect refused S3 S2 because lease"});
}

}  // namespace raft::sim::membership_test
