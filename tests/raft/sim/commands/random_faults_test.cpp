// Tests `random-faults`: its rhythm, its respect for the user's faults, and its count of writes.
#include <doctest/doctest.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/monitors/property_verdict.h"
#include "raft/sim/types/print.h"
#include "tests/raft/sim/helpers.h"
#include "tests/raft/sim/history_helpers.h"
#include "tests/seeds.h"

namespace raft::sim::random_faults_test {

namespace {

// What the client has seen, counted from the events alone.
struct ClientRecord {
    std::vector<RequestEvent> acknowledged{};
    std::optional<Micros> waiting_since{};
    Micros longest_wait = 0;

    // Reads and clears the events of `cluster`.
    void Read(Cluster& cluster) {
        for (const Event& event : cluster.events()) {
            const auto* const request = std::get_if<RequestEvent>(&event.body);
            if (request == nullptr) continue;
            if (request->step == RequestStep::kAsked && !waiting_since && event.cause == start)
                waiting_since = event.at;
            if (request->step != RequestStep::kAnswered || request->status != RequestStatus::kDone)
                continue;
            acknowledged.push_back(*request);
            longest_wait = std::max(longest_wait, event.at - waiting_since.value_or(event.at));
            waiting_since.reset();
        }
        cluster.ClearEvents();
        longest_wait =
            std::max(longest_wait, cluster.now() - waiting_since.value_or(cluster.now()));
    }
    [[nodiscard]] std::uint64_t CountMissingFrom(const Log& log) const {
        return static_cast<std::uint64_t>(
            std::ranges::count_if(acknowledged, [&](const RequestEvent& write) {
                return !log.Matches(write.entry_id) ||
                       PrintEntryContent(log.At(write.entry_id.index)) != write.operand;
            }));
    }

    EventId start = 0;  // Of `random-faults`, which is the cause of each write's first request.
};

ClientRecord StartFaults(Cluster& cluster) {
    const EventId start = cluster.last_event() + 1;
    Do(cluster, {"random-faults"});
    return {.start = start};
}

const DurabilityMonitor& MonitorOf(const Cluster& cluster) {
    return cluster.simulation().durability_monitor;
}

bool IsHealthy(const Cluster& cluster) {
    return !cluster.network().has_cuts() && std::ranges::all_of(cluster.servers(), &Server::up);
}

// Steps until `condition` holds, which must happen within a minute.
void StepUntil(Cluster& cluster, const auto& condition) {
    const Micros deadline = cluster.now() + 60 * kSecond;
    while (!condition() && cluster.now() < deadline) cluster.StepEvent();
    REQUIRE(condition());
}

}  // namespace

TEST_CASE("random faults: correct rules lose nothing, and the counts agree with the events") {
    for (const std::uint32_t size : {3U, 5U, 7U}) {
        for (std::uint64_t seed = 1; seed <= Scaled(200); ++seed) {
            CAPTURE(size);
            CAPTURE(seed);
            Cluster cluster({size}, seed);
            ClientRecord record = StartFaults(cluster);
            const std::uint64_t seconds = Scaled(Scaled(600)) + 1;
            for (std::uint64_t second = 0; second < seconds; ++second) {
                cluster.RunUntil(cluster.now() + kSecond);
                record.Read(cluster);
            }
            REQUIRE(MonitorOf(cluster).acknowledged_count() == record.acknowledged.size());
            REQUIRE(record.acknowledged.size() > 2 * seconds);
            REQUIRE(MonitorOf(cluster).LongestWait(cluster.now()) == record.longest_wait);
            REQUIRE(MonitorOf(cluster).missing_count() == 0);
            REQUIRE(record.CountMissingFrom(cluster.simulation().safety_monitor.committed_log()) ==
                    0);

            Do(cluster, {"random-faults off"});
            REQUIRE(IsHealthy(cluster));
            DoAll(cluster, "run 2s; run until leader; put y 1; run until answered \"put y 1\"");
            for (std::size_t i = 0; i < kPropertyCount; ++i) {
                REQUIRE(VerdictOf(cluster, static_cast<Property>(i)).kind ==
                        PropertyVerdict::Kind::kHolds);
            }
            REQUIRE(cluster.stalls().empty());
        }
    }
}

TEST_CASE("random faults: with a changed rule, it counts the writes that the leader lacks") {
    for (const std::string bug :
         {"vote-without-log-check", "small-quorum", "apply-when-appended"}) {
        CAPTURE(bug);
        std::uint64_t missing_count = 0;
        for (std::uint64_t seed = 1; seed <= 10; ++seed) {
            CAPTURE(seed);
            Cluster cluster({}, seed);
            DoAll(cluster, "set snapshot-every 100000; break " + bug);
            ClientRecord record = StartFaults(cluster);
            Do(cluster, {"run until violation within 60s"});
            record.Read(cluster);
            const Log& log = cluster.server(cluster.leader().value()).node().log();
            CHECK(MonitorOf(cluster).missing_count() == record.CountMissingFrom(log));
            CHECK_FALSE(MonitorOf(cluster).may_miss_more());
            missing_count += MonitorOf(cluster).missing_count();
        }
        CHECK(missing_count >= 5);
    }
}

TEST_CASE("random faults: an election quorum that is too small causes a violation") {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        CAPTURE(seed);
        Cluster cluster({}, seed);
        DoAll(cluster, "break election-quorum-2; random-faults; run until violation within 60s");
    }
}

TEST_CASE("random faults: a missing write stays counted, although a later leader has it") {
    Cluster cluster({3});
    DoAll(cluster, "break vote-without-log-check; timeout S1; run until leader; crash S3; put x 1");
    DoAll(cluster, "run 100ms; restart S3; timeout S3; run until S3 leader");
    CHECK(MonitorOf(cluster).missing_count() == 1);
    DoAll(cluster, "crash S3; timeout S2; run until S2 leader");
    CHECK_FALSE(MonitorOf(cluster).recent_writes().back().is_missing);
    CHECK(MonitorOf(cluster).missing_count() == 1);
}

TEST_CASE("random faults: a leader is not said to lack a write that its snapshot may hold") {
    Cluster cluster;
    DoAll(cluster, "break vote-without-log-check; timeout S1; run until leader; crash S3; put x 1");
    DoAll(cluster, "run 100ms; snapshot S2; crash S2; restart S3; timeout S3; run until S3 leader");
    CHECK(MonitorOf(cluster).recent_writes().front().is_missing);
    DoAll(cluster, "crash S3; restart S2; timeout S2; run 1ms; timeout S2; run until S2 leader");
    CHECK_FALSE(MonitorOf(cluster).recent_writes().front().is_missing);
}

TEST_CASE("random faults: a loss beyond the remembered writes is only a lower bound") {
    Cluster cluster({3});
    DoAll(cluster, "break vote-without-log-check; timeout S1; run until leader; crash S3");
    DoAll(cluster, "load 100/s for 3s; run 4s; restart S3; timeout S3; run until S3 leader");
    CHECK(MonitorOf(cluster).acknowledged_count() == 300);
    CHECK(MonitorOf(cluster).missing_count() >= DurabilityMonitor::kRecentWritesMax / 2);
    CHECK(MonitorOf(cluster).may_miss_more());
}

TEST_CASE("random faults: a write is missing although the new leader has compacted its index") {
    Cluster cluster;
    DoAll(cluster, "break small-quorum; timeout S1; run until leader; run 50ms");
    DoAll(cluster, "partition {S1 S2} {S3 S4 S5}; timeout S3; run until S3 leader; put x 1 to S3");
    DoAll(cluster, "run 50ms; snapshot S3; put y 2 to S1; run 50ms");
    CHECK(MonitorOf(cluster).acknowledged_count() == 2);
    CHECK(MonitorOf(cluster).missing_count() == 1);
}

TEST_CASE("random faults: every kind occurs, and a fault waits for an acknowledged write") {
    Cluster cluster({}, 10);
    Do(cluster, {"random-faults"});
    std::set<std::string> kinds;
    for (int fault = 0; fault < 30; ++fault) {
        const std::uint64_t acknowledged_count = MonitorOf(cluster).acknowledged_count();
        std::optional<NodeId> leader;
        StepUntil(cluster, [&] {
            if (IsHealthy(cluster)) leader = cluster.leader();
            return !IsHealthy(cluster);
        });
        CHECK(MonitorOf(cluster).acknowledged_count() > acknowledged_count);
        const auto down_count = std::ranges::count(cluster.servers(), false, &Server::up);
        const std::size_t cut_count = cluster.network().cut_links().size();
        kinds.insert(cut_count == 8                            ? "isolated"
                     : cut_count == 12                         ? "minority"
                     : down_count == 3                         ? "no majority"
                     : leader && !cluster.server(*leader).up() ? "leader"
                                                               : "follower");
        StepUntil(cluster, [&] { return IsHealthy(cluster); });
    }
    CHECK(kinds.size() == 5);
}

TEST_CASE("random faults: without any progress, the next fault comes after ten timeouts") {
    Cluster cluster;
    DoAll(cluster, "crash S1; crash S2; crash S3; random-faults");
    StepUntil(cluster, [&] { return cluster.simulation().fault_generator.is_in_fault; });
    CHECK(cluster.now() == 3 * kSecond);
    CHECK(MonitorOf(cluster).LongestWait(cluster.now()) == 3 * kSecond);
    DoAll(cluster, "random-faults off; run 5s");
    CHECK(MonitorOf(cluster).LongestWait(cluster.now()) == 3 * kSecond);
}

TEST_CASE("random faults: the user's own faults last, whenever they were made") {
    for (std::uint64_t seed = 1; seed <= Scaled(2000); ++seed) {
        CAPTURE(seed);
        Rng random(seed);
        Cluster cluster({}, seed);
        Do(cluster, {"random-faults"});
        cluster.RunUntil(random.In(0, 5 * kSecond));
        const NodeId id{static_cast<std::uint32_t>(random.In(1, 5))};
        const std::string name = PrintServer(id);
        const std::string fault = random.Pick(std::vector<std::string>{
            "crash " + name, "pause " + name, "isolate " + name, "wipe " + name, "cut S1 -> S2",
            "partition {S1 S3} {S2 S4 S5}"});
        CAPTURE(fault);
        if (!cluster.server(id).up() && (fault.starts_with("pause") || random.OneIn(2)))
            Do(cluster, {"restart " + name});
        Do(cluster, {fault});
        cluster.RunUntil(cluster.now() + random.In(0, 8 * kSecond));
        Do(cluster, {"random-faults off"});

        Cluster expected;
        Do(expected, {fault});
        REQUIRE(cluster.network().cut_links() == expected.network().cut_links());
        for (const Server& server : expected.servers()) {
            REQUIRE(cluster.server(server.id()).up() == server.up());
            REQUIRE(cluster.server(server.id()).paused() == server.paused());
        }
    }
}

TEST_CASE("random faults: a server that is added at any time is not left cut off") {
    for (Micros at = 300 * kMillisecond; at < 5 * kSecond; at += 100 * kMillisecond) {
        CAPTURE(at);
        Cluster cluster({}, 10);
        Do(cluster, {"random-faults"});
        cluster.RunUntil(at);
        DoAll(cluster, "add S6 when-ready; run 2s; random-faults off");
        CHECK(IsHealthy(cluster));
    }
}

TEST_CASE("random faults: any cluster survives them") {
    for (const char* setup :
         {"cluster 1", "cluster 2", "cluster 4", "cluster 9 extended", "run until leader; add S6",
          "run until leader; remove leader", "load 50/s", "set forward on", "set loss 20%",
          "set election-timeout 2s..4s", "set client-sessions on; set client-retry on",
          "run until leader; change {S3 S4 S5}"}) {
        CAPTURE(std::string(setup));
        Cluster cluster;
        DoAll(cluster, std::string(setup) + "; random-faults; run 20s; put x 900; get x; run 20s");
        CHECK(MonitorOf(cluster).acknowledged_count() > 5);
        CHECK(MonitorOf(cluster).missing_count() == 0);
        CHECK(cluster.violations().empty());
    }
}

TEST_CASE("random faults: the client counts from the last x, and no write is executed twice") {
    Cluster cluster;
    DoAll(cluster, "run until leader; put x 7; random-faults; run 5s");
    CHECK(cluster.Do(NextPut(cluster, std::nullopt)).ok());
    Do(cluster, {"run 20s"});
    const Log& log = cluster.simulation().safety_monitor.committed_log();
    std::set<std::string> contents;
    for (Index index = 1; index <= log.last_index(); ++index)
        CHECK(contents.insert(PrintEntryContent(log.At(index))).second);
    CHECK(contents.contains("x=8"));
    CHECK_FALSE(contents.contains("x=1"));
}

TEST_CASE("random faults: unanswered writes do not pile up") {
    for (const std::string fault : {"cut S1 -> C1", "set requests manual"}) {
        CAPTURE(fault);
        Cluster cluster({1});
        DoAll(cluster, "run until leader; " + fault + "; random-faults; run 60s");
        CHECK(std::ranges::count_if(cluster.requests(), &Request::waiting) <= 31);
        CHECK(cluster.simulation().clients.in_transit_count() <= 31);
        DoAll(cluster, "random-faults off; run 4s");
        CHECK(std::ranges::none_of(cluster.requests(), &Request::waiting));
    }
}

TEST_CASE("random faults: snapshots are on only meanwhile, unless the user has chosen them") {
    Cluster cluster;
    DoAll(cluster, "random-faults; run 20s");
    CHECK(ErrorFrom(cluster, "random-faults") == "random faults are already running");
    for (const Server& server : cluster.servers()) CHECK(server.node().log().base().index > 0);
    CHECK(ChosenOptions(cluster.simulation()) == ClusterOptions{});
    Do(cluster, {"random-faults off"});
    CHECK(cluster.options() == ClusterOptions{});
    CHECK(ErrorFrom(cluster, "random-faults off") == "random faults are not running");
    DoAll(cluster, "random-faults; set snapshot-every 50; random-faults off");
    DoAll(cluster, "random-faults; random-faults off");
    CHECK(cluster.options().snapshot_threshold == 50);
}

TEST_CASE("random faults: they are one action, and a seek or a step by stages gives the same run") {
    History history = HistoryFrom({"random-faults", "run 30s"});
    CHECK(history.branches().front().actions.size() == 1);
    Cluster direct;
    Do(direct, {"random-faults"});
    while (direct.NextDue() <= 17 * kSecond) direct.StepStage();
    direct.RunUntil(17 * kSecond);
    Do(history, {"goto 17s"});
    CHECK(Difference(StateAndFutureText(history.cluster()), StateAndFutureText(direct)) == "");
}

}  // namespace raft::sim::random_faults_test
