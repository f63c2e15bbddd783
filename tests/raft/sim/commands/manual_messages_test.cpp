// Tests the commands that deliver, drop, duplicate, delay, hold and release messages.
//
// The fixture has three servers in manual mode and two vote requests in flight: #1 to S2, #2 to S3.
#include <doctest/doctest.h>

#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::manual_messages_test {

namespace {

Cluster TwoInFlight() {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"timeout S1"});
    cluster.ClearEvents();
    return cluster;
}

// The ids of what was delivered, in order.
std::vector<MessageId> Delivered(const Cluster& cluster) {
    std::vector<MessageId> ids;
    for (const MessageEvent& event : All<MessageEvent>(cluster)) {
        if (event.fate == MessageFate::kDelivered) ids.push_back(event.id);
    }
    return ids;
}

}  // namespace

TEST_CASE("deliver: selects by id, by filter, the last message or all messages") {
    Cluster cluster = TwoInFlight();
    Do(cluster, {"deliver #2"});
    CHECK(Delivered(cluster) == std::vector<MessageId>{2});
    CHECK(cluster.network().size() == 2);  // #1, and S3's answer.
    Do(cluster, {"deliver last"});
    CHECK(Delivered(cluster) == std::vector<MessageId>{2, 3});
    CHECK(cluster.leader() == kS1);
    Do(cluster, {"deliver -> S2"});
    CHECK(Delivered(cluster) == std::vector<MessageId>{2, 3, 1});
    Do(cluster, {"deliver all"});
    CHECK(cluster.network().empty());
    CHECK(ErrorFrom(cluster, "deliver") == "no message is in flight");
    Do(cluster, {"deliver all", "drop AppendEntries all"});  // No match is not an error.
    CHECK(cluster.Do(Deliver{{MessageId{17}, {}, {}}}).error().english() ==
          "no message #17 is in flight");
    CHECK(cluster.Do(Deliver{{MessageId{17}, {}, {}}}).code() == Status::Code::kUnknown);
}

TEST_CASE("deliver all with a filter: continues until no message matches") {
    Cluster cluster = TwoInFlight();
    Do(cluster, {"deliver S1 -> S2 all"});
    CHECK(Delivered(cluster) == std::vector<MessageId>{1});
    Do(cluster, {"deliver S2 -> S1 all", "expect leader S1"});
    Do(cluster, {"deliver S1 -> S2 all", "expect S2 commit 0", "expect log S2 [1]"});
    CHECK(cluster.network().Matching({{}, kS1, kS3}).size() == 2);
}

TEST_CASE("deliver all: leaves held messages alone; an id or a filter takes them too") {
    Cluster cluster = TwoInFlight();
    Do(cluster, {"hold -> S3", "deliver all"});
    CHECK(cluster.network().size() == 2);  // The vote request and the no-op to S3.
    CHECK(ErrorFrom(cluster, "deliver") == "no message is in flight");
    Do(cluster, {"deliver #2"});
    CHECK(Delivered(cluster).back() == 2);
    Do(cluster, {"deliver -> S3 all", "expect log S3 [1]"});
    Do(cluster, {"heartbeat S1", "deliver S1 -> S2"});
    CHECK(cluster.network().Matching({{}, kS1, kS3}).size() == 1);
    Do(cluster, {"drop all"});
    CHECK(cluster.network().empty());
}

TEST_CASE("hold and release: held messages continue when the last matching hold is released") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"hold RequestVote", "timeout S1", "run 100ms"});
    CHECK(cluster.network().size() == 2);
    CHECK_FALSE(cluster.network().InFlight()[0]->arrival_time().has_value());
    CHECK(ErrorFrom(cluster, "release RequestVote S1 -> S2") ==
          "RequestVote S1 -> S2 covers no active hold");
    Do(cluster, {"release", "run 50ms", "expect leader S1"});
    CHECK(ErrorFrom(cluster, "release") == "no hold is active");
}

TEST_CASE("drop: the message is never delivered") {
    Cluster cluster = TwoInFlight();
    Do(cluster, {"drop RequestVote", "deliver all", "expect leader S1", "expect S2 follower"});
    CHECK(Count(cluster, MessageFate::kDropped) == 1);
    CHECK(Delivered(cluster).front() == 2);
}

TEST_CASE("duplicate: the copy has its own id, and also arrives") {
    Cluster cluster = TwoInFlight();
    Do(cluster, {"duplicate #1"});
    const auto events = All<MessageEvent>(cluster);
    REQUIRE(events.size() == 1);
    CHECK(events[0].id == 3);
    CHECK(events[0].original_id == 1);
    Do(cluster, {"deliver #1", "deliver #3"});
    // The same candidate asking again is granted again (§3.4).
    const auto votes = AllNodeEvents<VoteJudged>(cluster);
    REQUIRE(votes.size() == 2);
    CHECK(votes[1].verdict == VoteVerdict::kGranted);
}

TEST_CASE("delay: the message arrives later by the given duration") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster,
       {"set latency 10ms", "set fsync 0ms", "timeout S1", "delay #1 50ms", "run 15ms",
        "expect delivered RequestVote S1 S3 and not delivered RequestVote S1 S2", "run 44ms",
        "expect not delivered RequestVote S1 S2", "run 1ms", "expect delivered RequestVote S1 S2"});
}

TEST_CASE("cut: a message is lost if its link is cut at the time of arrival") {
    Cluster cluster = TwoInFlight();
    Do(cluster, {"cut S1 -> S2", "deliver #1"});
    auto lost = All<MessageEvent>(cluster);
    CHECK(lost.back().fate == MessageFate::kLost);
    CHECK(lost.back().loss_reason == LossReason::kCut);

    // A cut that is healed before the message arrives has no effect.
    Cluster healed = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(healed, {"set latency 10ms", "set fsync 0ms", "isolate S1", "timeout S1", "run 5ms",
                "heal S1 S2", "run 15ms", "expect leader S1"});
    CHECK(healed.network().cut_links().size() == 2);
    Do(healed, {"heal S3 -> S1"});
    CHECK(healed.network().cut_links() == std::vector<Network::Direction>{{kS1, kS3}});
    Do(healed, {"heal"});
    CHECK(healed.network().cut_links().empty());
}

TEST_CASE("partition: replaces all earlier cuts") {
    Cluster cluster;
    const auto reached_by = [&](NodeId from) {
        std::string reached;
        for (const Server& to : cluster.servers()) {
            const bool both =
                !cluster.network().IsCut(from, to.id()) && !cluster.network().IsCut(to.id(), from);
            if (both) reached += PrintServer(to.id());
        }
        return reached;
    };
    Do(cluster,
       {"partition {S1 S2} {S3 S4 S5}", "cut S3 -> S4", "cut S4 S5", "partition {S1} {S2 S3 S4}"});
    CHECK(reached_by(kS1) == "S1");
    CHECK(reached_by(kS2) == "S2S3S4");
    CHECK(reached_by(kS3) == "S2S3S4");
    CHECK(reached_by(kS5) == "S5");
    Do(cluster, {"isolate S2", "partition {S1 S2 S3 S4 S5}"});
    CHECK(cluster.network().cut_links().empty());

    // A rejected partition changes nothing.
    Do(cluster, {"partition {S1 S2} {S3 S4 S5}"});
    CHECK(!cluster.Do(Partition{{{kS1, kS3}, {NodeId{9}}}}).ok());
    CHECK(reached_by(kS1) == "S1S2");
}

TEST_CASE("partition: cuts all links between sides, and isolates unlisted servers") {
    Cluster cluster;
    Do(cluster, {"partition {S1 S2} {S3 S4}"});
    CHECK(cluster.network().cut_links().size() == 16);
    CHECK_FALSE(cluster.network().IsCut(kS1, kS2));
    CHECK_FALSE(cluster.network().IsCut(kS3, kS4));
    CHECK(cluster.network().IsCut(kS5, kS1));
    CHECK(cluster.Do(Partition{{{kS1, kS2}, {kS2, kS3}}}).error().english() ==
          "S2 cannot be in two groups of a partition");
    CHECK(cluster.Do(Cut{kS1, kS1, false}).error().english() == "a server has no link to itself");
}

TEST_CASE("delivery manual: also holds messages in flight, until delivery is automatic again") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"timeout S1", "run 1ms", "set delivery manual", "run 100ms",
                 "expect not delivered RequestVote", "set delivery auto", "run 100ms",
                 "expect delivered RequestVote S1 S2"});
}

TEST_CASE("loss: a lost message stays in flight for half of its latency") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"set latency 10ms", "set fsync 0ms", "set loss 100%", "timeout S1", "run 4ms"});
    CHECK(cluster.network().size() == 2);
    Do(cluster, {"run 1ms"});
    CHECK(cluster.network().empty());
    CHECK(All<MessageEvent>(cluster).back().loss_reason == LossReason::kChance);
}

TEST_CASE("idle: holds when nothing is in flight, neither messages nor requests nor writes") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"expect idle", "timeout S1", "expect not idle", "run until idle within 1s"});
    CHECK(cluster.network().empty());
    Do(cluster, {"put x 1 no-session", "expect not idle"});
}

}  // namespace raft::sim::manual_messages_test
