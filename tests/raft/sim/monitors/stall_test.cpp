// Tests stall detection (§3.9): a stalled cluster is reported once, with the cause, and a working
// one is not reported.
#include <doctest/doctest.h>

#include "raft/explain/verdicts/verdicts.h"
#include "raft/sim/monitors/diagnosis.h"
#include "raft/sim/script/script.h"
#include "raft/verify/fuzz/fuzzer.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"
#include "tests/raft/sim/option_sets.h"
#include "tests/seeds.h"

namespace raft::sim::stall_test {

namespace {

Cluster Three() {
    return ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
}

// The stalls of a script that starts with S1 as leader of three: "no-leader cut-off, ...".
// The cluster has the extended options, unless the commands in `settings` change them.
std::string StallsOf(const std::string& settings, std::string_view script) {
    Cluster cluster =
        ExtendedCluster(ClusterShape{.voter_count = 3, .learner_count = 0, .spare_count = 1});
    cluster.SetRecording(false);
    DoAll(cluster, settings);
    DoAll(cluster, "timeout S1; run until leader S1");
    if (cluster.options().node.append_noop) DoAll(cluster, "run until commit 1");
    DoAll(cluster, script);
    std::string stalls;
    for (const StallEvent& stall : cluster.stalls()) {
        if (!stalls.empty()) stalls += ", ";
        stalls += std::string(NameOf(stall.kind)) + " " + NameOf(stall.cause);
    }
    return stalls;
}

}  // namespace

TEST_CASE("stall: a cluster that works has none") {
    Cluster cluster = Three();
    Do(cluster,
       {"run until leader", "load 20/s", "run 30s", "crash S1", "run 5s", "restart S1", "run 20s"});

    CHECK(cluster.stalls().empty());
    CHECK(ErrorFrom(cluster, "expect violation \"Liveness\"").find("no stall was detected") !=
          std::string::npos);
}

TEST_CASE("stall: two seconds without a leader are reported once, at that time") {
    Cluster cluster = Three();
    Do(cluster, {"timeout S1", "run until leader S1", "crash S2"});
    const Micros began = cluster.now() + 50 * kMillisecond;
    Do(cluster, {"run 50ms", "crash S1", "run 1900ms"});
    CHECK(cluster.stalls().empty());

    Do(cluster, {"run 5s"});

    REQUIRE(cluster.stalls().size() == 1);
    const StallEvent& stall = cluster.stalls()[0];
    CHECK(stall.kind == Stall::kNoLeader);
    CHECK(stall.cause == StallCause::kTooFewRunning);
    CHECK(stall.count == 1);
    CHECK(stall.majority_size == 2);
    CHECK(stall.duration == kMinStallDuration);
    for (const Event& event : cluster.events()) {
        if (std::holds_alternative<StallEvent>(event.body)) {
            CHECK(event.at == began + kMinStallDuration);
        }
    }
    Do(cluster, {"expect violation \"Liveness\"", "expect not violation"});

    // A later stall is reported separately.
    Do(cluster, {"restart S1", "run until leader", "crash S1", "crash S3", "run 3s"});
    CHECK(cluster.stalls().size() == 2);
}

TEST_CASE("stall: nobody reaches a majority") {
    Cluster cluster({.voter_count = 5, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"partition {S1 S2} {S3 S4} {S5}", "run 3s"});

    REQUIRE(cluster.stalls().size() == 1);
    CHECK(cluster.stalls()[0].cause == StallCause::kCutOff);
    CHECK(cluster.stalls()[0].count == 2);
    CHECK(cluster.stalls()[0].majority_size == 3);
}

TEST_CASE("stall: with equal timeouts votes split without end (bug equal-timeouts)") {
    Cluster cluster = Three();
    Do(cluster, {"break equal-timeouts", "set latency 10ms", "timeout S1", "run 500ms", "crash S1",
                 "run 3s"});

    REQUIRE(cluster.stalls().size() == 1);
    CHECK(cluster.stalls()[0].cause == StallCause::kSplitVotes);
    CHECK(cluster.stalls()[0].count >= 5);
    CHECK(cluster.violations().empty());
}

TEST_CASE("stall: one leader after the other is deposed (bug ignore-heartbeats)") {
    Cluster cluster = Three();
    Do(cluster, {"break ignore-heartbeats", "run until violation \"Liveness\" within 20s"});

    REQUIRE(cluster.stalls().size() == 1);
    CHECK(cluster.stalls()[0].kind == Stall::kLeaderChurn);
    CHECK(cluster.stalls()[0].cause == StallCause::kDeposed);
    CHECK(cluster.stalls()[0].duration <= 2 * kMinStallDuration);
    Do(cluster, {"run 10s"});
    CHECK(cluster.stalls().size() == 1);
}

TEST_CASE("stall: a leader that is removed is elected, and goes at once (bug leave-at-once)") {
    Cluster cluster;
    Do(cluster, {"cluster 2 extended", "break leave-at-once", "set membership single", "timeout S1",
                 "run until commit 1", "remove S1", "drop AppendEntries S1 -> S2",
                 "run until violation \"Liveness\" within 10s"});

    REQUIRE(cluster.stalls().size() == 1);
    CHECK(cluster.stalls()[0].cause == StallCause::kLeftEarly);
    CHECK(cluster.violations().empty());
}

TEST_CASE("stall: leaders that do not count themselves step down (bug check-quorum-without-self)") {
    Cluster cluster;
    Do(cluster, {"cluster 3", "set checkquorum on", "break check-quorum-without-self", "crash S3",
                 "run until violation \"Liveness\" within 10s"});

    CHECK(cluster.stalls().at(0).cause == StallCause::kUncountedSelf);
}

TEST_CASE("stall: leader changes that the user causes are not a stall") {
    Cluster cluster = Three();
    Do(cluster, {"run until leader", "run 100ms"});
    for (int i = 0; i < 4; ++i) {
        Do(cluster, {"timeout S1", "run 150ms", "timeout S2", "run 150ms"});
    }
    CHECK(cluster.stalls().empty());
}

TEST_CASE(
    "stall: entries of an earlier term are not committed without one of the own (bug "
    "noop-as-heartbeat)") {
    Cluster cluster = Three();
    Do(cluster, {"break noop-as-heartbeat", "given S1 term 1 log [1:x=1]",
                 "given S2 term 1 log [1:x=1]", "timeout S1", "run 1900ms"});
    CHECK(cluster.stalls().empty());

    Do(cluster, {"run 2s"});

    REQUIRE(cluster.stalls().size() == 1);
    CHECK(cluster.stalls()[0].kind == Stall::kNoCommit);
    CHECK(cluster.stalls()[0].cause == StallCause::kNoOwnEntry);
    CHECK(cluster.stalls()[0].duration == kMinStallDuration);
    CHECK(cluster.stalls()[0].count == 1);
    Do(cluster, {"put x 2", "run 1s", "expect S1 commit 3", "run 5s"});
    CHECK(cluster.stalls().size() == 1);
}

TEST_CASE("stall: a leader that has since appended an entry is not said to have none") {
    Cluster cluster = Three();
    DoAll(cluster,
          "break noop-as-heartbeat; given S1 term 1 log [1:x=1]; given S2 term 1 log [1:x=1]; "
          "timeout S1; run 200ms; crash S2; crash S3; put x 2 to S1 no-session; run 3s");

    CHECK(cluster.stalls().at(0).kind == Stall::kNoCommit);
    CHECK(cluster.stalls().at(0).cause == StallCause::kTooFewRunning);
}

TEST_CASE("stall: a leader without a majority is reported once, if a request waits") {
    Cluster cluster = Three();
    Do(cluster, {"run until leader", "run 100ms"});
    const std::string leader = PrintServer(*cluster.leader());
    for (const char* other : {"S1", "S2", "S3"}) {
        if (leader != other) Do(cluster, {std::string("crash ") + other});
    }
    Do(cluster, {"run 6s"});
    CHECK(cluster.stalls().empty());  // Nothing waits.

    Do(cluster, {"put x 1 to " + leader, "run 5s"});

    REQUIRE(cluster.stalls().size() == 1);
    CHECK(cluster.stalls()[0].kind == Stall::kAlone);
    CHECK(cluster.stalls()[0].cause == StallCause::kTooFewRunning);
    CHECK(cluster.stalls()[0].count == 1);
    CHECK(cluster.stalls()[0].majority_size == 2);
    CHECK(cluster.stalls()[0].duration >= kMinStallDuration);
    Do(cluster, {"run 20s"});
    CHECK(cluster.stalls().size() == 1);
}

TEST_CASE("stall: a new stall is reported after the leader has regained a majority") {
    Cluster cluster = Three();
    Do(cluster, {"timeout S1", "run until leader S1", "crash S2", "crash S3", "put x 1", "run 5s"});
    CHECK(cluster.stalls().size() == 1);
    Do(cluster, {"restart S2", "run until S1 commit 3", "crash S2", "get x", "run 5s"});
    CHECK(cluster.stalls().size() == 2);
}

TEST_CASE("stall: reads wait for an entry of the leader's own term (bug noop-as-heartbeat)") {
    Cluster cluster = Three();
    Do(cluster,
       {"break noop-as-heartbeat", "timeout S1", "run until leader S1", "get x", "run 1900ms"});
    CHECK(cluster.stalls().empty());
    Do(cluster, {"run 2s"});
    REQUIRE(cluster.stalls().size() == 1);
    CHECK(cluster.stalls()[0].kind == Stall::kNoCommit);
    CHECK(cluster.stalls()[0].cause == StallCause::kNoOwnEntry);
    CHECK(cluster.stalls()[0].duration == kMinStallDuration);
    Do(cluster, {"put x 1", "run 5s"});
    CHECK(cluster.stalls().size() == 1);
}

TEST_CASE("stall: a leader needs both majorities while the members change") {
    Cluster cluster =
        ExtendedCluster(ClusterShape{.voter_count = 3, .learner_count = 0, .spare_count = 3});
    Do(cluster, {"timeout S1", "run until leader S1", "run until commit 1",
                 "hold AppendEntriesReply S2 -> S1", "hold AppendEntriesReply S3 -> S1",
                 "change {S4 S5 S6}", "run until log S6 [1 1]", "put x 1 no-session", "run 10s"});
    REQUIRE(cluster.stalls().size() == 1);
    CHECK(cluster.stalls()[0].cause == StallCause::kHeld);

    Do(cluster, {"release", "cut S2 -> S1", "cut S3 -> S1"});
    const Diagnosis diagnosis = WhyUnheard(cluster.simulation(), NodeId{1});
    CHECK(diagnosis.cause == StallCause::kMinority);
    CHECK(diagnosis.count == 1);
    CHECK(diagnosis.majority_size == 2);
}

TEST_CASE("stall: expected delays are not a stall") {
    const char* const kNone[] = {
        // No client is waiting for the isolated leader.
        "cut S2 -> S1; cut S3 -> S1; run 30s",
        // The other side works; only the client of the old leader waits.
        "isolate S1; put x 1 to S1; run 30s",
        // Manual mode.
        "set delivery manual; put x 1; run 30s; set delivery auto; run 1s",
        "set persist manual; put x 1; run 30s; set persist auto; run 1s",
        "set clock manual; put x 1; run 30s",
        // Long timeouts, as in lessons.
        "timer S2 60s; timer S3 60s; crash S1; put x 1; run 30s",
        "set election-timeout 20s..30s; crash S1; run 60s",
        "clock S2 0.01; clock S3 0.01; crash S1; run 20s",
        // A slow network, slow disks or a heavy load.
        "set election-timeout 20s..30s; set latency 2s..3s; put x 1; run 30s",
        "latency S1 S2 2s; latency S1 S3 2s; set election-timeout 9s..10s; get x; run 20s",
        "fsync S2 1s; fsync S3 1s; put x 1; run 20s",
        "fsync S1 1000s; put x 1; run 20s",  // The followers are a majority.
        "set apply manual; put x 1; run 20s",
        "clock S1 0.01; clock S2 0.01; clock S3 0.01; run 6s; put x 1; run 60s",
        // A follower that is slowly catching up, and one that is cut off from all others.
        ("crash S3; load 100/s; run 5s; load 0/s; set inflight 1; set max-entries 1; restart S3; "
         "run 20s"),
        ("set chunk 1; crash S3; load 100/s; run 1s; load 0/s; run 1s; snapshot S1; "
         "latency S1 S3 50ms; restart S3; run 30s"),
        "set snapshot-every 5; load 100/s; run 30s",
        "isolate S3; put x 1; run 30s",
        "set inflight 1; set max-entries 1; load 500/s; run 20s",
        // A paused process, and a learner that is gone.
        "pause S1; put x 1; run 30s; resume S1; run 5s",
        "add S4 learner; run 1s; crash S4; put x 1; run 30s",
        // Repaired in time.
        "crash S1; crash S2; run 1900ms; restart S2; run 10s",
    };
    for (const std::string_view script : kNone) {
        CAPTURE(script);
        CHECK(StallsOf("", script) == "");
    }
}

TEST_CASE("stall: a client or follower that makes no progress is reported once, with the cause") {
    const std::pair<const char*, const char*> kCases[] = {
        {"set leader-disk first; fsync S1 1000s; put x 1", "no-progress leader-disk"},
        {"crash S3; fsync S1 1000s; put x 1", "no-progress slow-disks"},
        {"fsync S2 1000s; fsync S3 1000s; put x 1", "leader-alone slow-disks"},
        {"fsync S2 4s; fsync S3 4s; put x 1 no-session", "leader-alone slow-disks"},
        {"fsync S3 1000s; crash S1", "no-leader slow-disks"},
        {"hold ReadIndex; get x from S2", "no-progress no-retry"},
        // Elections without a winner are not always split votes.
        {"hold RequestVote; crash S1", "no-leader held"},
        {"set loss 100%; crash S1", "no-leader lossy-link"},
        {"set latency 400ms; crash S1", "no-leader slow-round-trip"},
        {"set fsync 200ms; crash S1", "no-leader slow-round-trip"},
        {"timer S3 10ms", "no-leader short-timeout"},
        // A hung disk or link elsewhere hides nothing.
        {"fsync S4 1000s; latency S3 S4 1000s; crash S1; crash S2", "no-leader too-few-running"},
        {"fsync S3 1000s; put x 1", "follower-lags own-disk"},
        {"fsync S3 1000s; load 20/s", "follower-lags own-disk"},
        {"add S4 learner; run 1s; fsync S4 1000s; put x 1", "follower-lags own-disk"},
        {"set prevote on; cut S1 -> S3; put x 1", "follower-lags leader-cut"},
        {"set snapshot-every 10; set chunk 4; crash S3; load 100/s; run 2s; restart S3",
         "follower-lags snapshots"},
        {"crash S3; put x 1; run 1s; snapshot S1; hold InstallSnapshot; restart S3",
         "follower-lags held"},
        {"set inflight 1; set max-entries 1; latency S1 S3 60ms; load 30/s",
         "follower-lags not-known"},
    };
    for (const auto& one : kCases) {
        const std::string script = std::string(one.first) + "; run 60s";
        CAPTURE(script);
        CHECK(StallsOf("", script) == one.second);
    }
}

TEST_CASE(
    "stall: at any timeouts, hung disks are reported within a minute, and a failover is not") {
    std::vector<std::string> all_settings = Deployments();
    all_settings.emplace_back("cluster 3 spare 1");
    for (const std::string& settings : all_settings) {
        CAPTURE(settings);
        CHECK(StallsOf(settings, "fsync S1 1000s; crash S3; put x 1; run 60s") != "");
        CHECK(StallsOf(settings, "fsync S2 1000s; fsync S3 1000s; put x 1; run 60s") != "");
        CHECK(StallsOf(settings, "fsync S3 1000s; put x 1; run 60s") == "follower-lags own-disk");
        CHECK(StallsOf(settings, "load 5/s; run 30s; crash S1; run 90s; restart S1; run 90s") ==
              "");
    }
}

TEST_CASE("stall: none is reported after a random run has recovered, even under load") {
    for (std::uint64_t seed = 1; seed <= Scaled(300); ++seed) {
        CAPTURE(seed);
        const verify::FuzzOptions options{.option_commands =
                                              RareOptions(seed % 2 == 0 ? 0 : seed / 2)};
        const verify::FuzzScript script = verify::RunFuzzer(seed, options).script;
        if (!script.recovery_start) continue;
        Cluster cluster = ExtendedCluster();
        for (const verify::TimedCommand& one : script.commands) {
            cluster.SetRecording(false);
            if (one.at > cluster.now()) cluster.RunUntil(one.at);
            cluster.Do(one.command);
        }
        cluster.RunUntil(script.ends_at);
        if (!cluster.violations().empty()) continue;  // Diverged logs do not recover.
        // Nor does a cluster that has shrunk until it needs a server with a damaged disk.
        std::vector<NodeId> damaged;
        for (const Server& server : cluster.servers()) {
            if (!server.up() && server.cannot_start()) damaged.push_back(server.id());
        }
        if (!verify::HasMajorityWithout(cluster, damaged)) continue;
        const std::size_t before = cluster.stalls().size();
        Do(cluster, {"load 5/s"});
        cluster.RunUntil(cluster.now() + 30 * cluster.options().node.election_timeout_max);
        // A request that was sent once and lost really waits for ever. The detector does not know
        // that cause if the server that forwarded the request has since become the leader.
        const auto was_lost_by_leader = [&](const ForwardedRequest& forwarded) {
            const Request* const request =
                cluster.simulation().clients.RequestOf(forwarded.request_id);
            return request != nullptr && request->waiting() && request->is_single_attempt &&
                   request->last_contacted_server == cluster.leader();
        };
        if (std::ranges::any_of(cluster.simulation().clients.forwarded_requests(),
                                was_lost_by_leader))
            continue;
        std::string text;
        for (const Command& command : verify::ToScriptCommands(script, std::nullopt))
            text += Print(command) + "\n";
        CAPTURE(text);
        for (std::size_t i = before; i < cluster.stalls().size(); ++i) {
            const std::string cause = NameOf(cluster.stalls()[i].cause);
            CHECK_MESSAGE((cause == "no-retry" || cause == "client-loss"), cause);
        }
    }
}

}  // namespace raft::sim::stall_test
