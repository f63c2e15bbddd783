// Tests how messages wait for each other on a link: sizes, bandwidth and delays.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "raft/explain/why_not/why_not.h"
#include "tests/harness.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::bandwidth_test {

namespace {

// S1 leads, every message takes 10 ms, and none is in flight.
Cluster Started() {
    Cluster cluster = ExtendedCluster({.voter_count = 3});
    DoAll(cluster, "set latency 10ms; set client-sessions off; set client-retry off; timeout S1");
    DoAll(cluster, "run until commit 1; run until idle");
    cluster.ClearEvents();
    return cluster;
}

// S1 has just begun to send S2 an AppendEntries of exactly 1 MB, which takes 500 ms.
Cluster Sending(const char* setting = "set reorder off") {
    Cluster cluster = Started();
    Do(cluster, {setting, "hold election timers", "bandwidth S1 S2 2MB/s", "put x 1 size 999.9kB",
                 "run until S1 holds 1:x=1"});
    return cluster;
}

std::vector<MessageId> DeliveredToS2(const Cluster& cluster) {
    std::vector<MessageId> ids;
    for (const MessageEvent& event : All<MessageEvent>(cluster)) {
        if (event.fate == MessageFate::kDelivered && event.message.to == kS2)
            ids.push_back(event.id);
    }
    return ids;
}

}  // namespace

TEST_CASE("delay: later messages wait behind a delayed one unless reordering is on") {
    for (const bool reorders : {false, true}) {
        Cluster cluster = Started();
        DoAll(cluster, reorders ? "set reorder on" : "set reorder off");
        DoAll(cluster, "heartbeat S1; heartbeat S1; delay AppendEntries S1 -> S2 120ms; run 200ms");
        REQUIRE(DeliveredToS2(cluster).size() >= 5);
        CHECK(std::ranges::is_sorted(NonEmpty(DeliveredToS2(cluster))) == !reorders);
    }
}

TEST_CASE("delay: with `reorder`, later messages pass that one, and keep their own order") {
    Cluster cluster = Started();
    DoAll(cluster,
          "heartbeat S1; delay S1 -> S2 1s reorder; heartbeat S1; delay S1 -> S2 last 20ms");
    DoAll(cluster, "heartbeat S1; run 1005ms");
    const std::vector<MessageId> early = DeliveredToS2(cluster);
    CHECK(std::ranges::is_sorted(NonEmpty(early)));
    DoAll(cluster, "run 10ms; expect S2 term 1");
    CHECK(std::ranges::min(DeliveredToS2(cluster)) < early.front());
}

TEST_CASE("delay: dropping or delivering the delayed message frees the link") {
    for (const char* const command : {"drop S1 -> S2", "deliver S1 -> S2"}) {
        Cluster cluster = Started();
        DoAll(cluster, "heartbeat S1; delay S1 -> S2 10s; run 70ms");
        CHECK(DeliveredToS2(cluster).empty());
        Do(cluster, {command, "run 1s", "expect S2 term 1"});
    }
}

TEST_CASE("bandwidth: a large entry takes its size over the bandwidth, and heartbeats wait") {
    for (const char* const setting : {"set inflight 0", "set inflight 1"}) {
        Cluster cluster = Sending(setting);
        DoAll(cluster, "run 509ms; expect S3 holds 1:x=1");
        CHECK(DeliveredToS2(cluster).empty());
        DoAll(cluster, "run 1ms; expect S2 holds 1:x=1; run 1ms");
        // Without pipelining they are retries, which must not take another 500 ms each.
        CHECK(DeliveredToS2(cluster).size() >= 10);
        CHECK(std::ranges::is_sorted(NonEmpty(DeliveredToS2(cluster))));
    }
}

TEST_CASE("bandwidth: with reordering, heartbeats pass a large entry") {
    Cluster cluster = Sending("set reorder on");
    DoAll(cluster, "run 100ms; expect not S2 holds 1:x=1");
    CHECK_FALSE(DeliveredToS2(cluster).empty());
}

TEST_CASE("bandwidth: a change applies to the rest of a transmission") {
    Cluster cluster = Sending();
    DoAll(cluster, "run 100ms; bandwidth S1 S2 8MB/s; run 109ms; expect not S2 holds 1:x=1");
    DoAll(cluster, "run 1ms; expect S2 holds 1:x=1");
}

TEST_CASE("bandwidth: a retry is transmitted in full if the first copy is dropped") {
    Cluster cluster = Sending("set inflight 1");
    DoAll(cluster, "run 200ms; drop S1 -> S2; run 509ms; expect not S2 holds 1:x=1");
    DoAll(cluster, "run 1ms; expect S2 holds 1:x=1");
}

TEST_CASE("bandwidth: a crash loses what has not been transmitted") {
    Cluster cluster = Sending();
    DoAll(cluster, "run 100ms; crash S1; run 1s; expect not S2 holds 1:x=1");
    CHECK(std::ranges::count(All<MessageEvent>(cluster), LossReason::kSenderDown,
                             &MessageEvent::loss_reason) >= 2);
}

TEST_CASE("bandwidth: smaller batches keep a follower that catches up from timing out") {
    for (const bool has_small_batches : {false, true}) {
        Cluster cluster = Started();
        DoAll(cluster, has_small_batches ? "set max-entries 1" : "set max-entries 0");
        DoAll(cluster, "crash S3");
        for (int i = 0; i < 10; ++i) DoAll(cluster, "put x 1 size 100kB; run 50ms");
        DoAll(cluster, "set bandwidth 2MB/s; restart S3; run 1s");
        CHECK((cluster.highest_term() == 1) == has_small_batches);
    }
}

TEST_CASE(
    "bandwidth: a snapshot has the size of its values, and smaller chunks prevent a timeout") {
    for (const bool has_chunks : {false, true}) {
        Cluster cluster = Started();
        DoAll(cluster, has_chunks ? "set chunk 100kB" : "set chunk 0");
        DoAll(cluster, "crash S3; put x 1 size 5MB; put y 2 size 1MB; put x 3; run 200ms");
        DoAll(cluster, "snapshot S1; set bandwidth 2MB/s; restart S3; run 1s");
        CHECK((cluster.highest_term() == 1) == has_chunks);
        if (!has_chunks) continue;
        DoAll(cluster, "expect state S3 y=2; put z 4; run 200ms; snapshot S3");
        const Snapshot& snapshot = *cluster.server(kS3).node().snapshot();
        CHECK(*snapshot.data == "x=3\ny=2=1000000\nz=4\n");
        CHECK(snapshot.padding == 1'000'000);
        CHECK(cluster.violations().empty());
    }
}

TEST_CASE("bandwidth: leader churn is blamed on the snapshot that blocks one follower's link") {
    Cluster cluster = ExtendedCluster({.voter_count = 3});
    DoAll(cluster, "timeout S1; run 100ms; crash S3; put a 1 size 1MB; run 300ms");
    DoAll(cluster, "snapshot S1; snapshot S2; set bandwidth 1MB/s; restart S3; run 4s");
    REQUIRE_FALSE(cluster.stalls().empty());
    CHECK(cluster.stalls()[0].cause == StallCause::kCongested);
}

TEST_CASE("bandwidth: the stall and why not name a congested link") {
    Cluster cluster = Started();
    DoAll(cluster, "hold election timers; set bandwidth 1kB/s; put x 1 size 1MB; run 10s");
    DoAll(cluster, "release timers; run 10s");
    REQUIRE_FALSE(cluster.stalls().empty());
    CHECK(cluster.stalls()[0].cause == StallCause::kCongested);
    const explain::WhyNotResult result =
        explain::ExplainWhyNot(cluster, {.kind = Goal::Kind::kLeader, .server = kS1});
    const std::string answer = explain::FormatWhyNotResult(result, Language::kEnglish);
    CHECK(answer.find("- At 1kB/s, a message from S1 to S") != std::string::npos);
    DoAll(cluster, "set bandwidth unlimited");
    DoAll(cluster, "run until committed *:x=1 within 2s");
}

}  // namespace raft::sim::bandwidth_test
