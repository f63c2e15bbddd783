// Tests disks that fail, fill up, hang, tear a write or lose synced data, and the two bugs in
// handling them.
#include <doctest/doctest.h>

#include <string>

#include "raft/explain/verdicts/verdicts.h"
#include "raft/sim/types/enum_names.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::disk_fault_test {

namespace {

// Runs `script` after S1 has become leader of three and committed x = 1 at index 2.
Cluster After(const std::string& script) {
    Cluster cluster;
    DoAll(
        cluster,
        "cluster 3; set fsync 1ms; timeout S1; run 100ms; put x 0; put x 1; run 100ms; " + script);
    return cluster;
}

std::string DiskEvents(const Cluster& cluster) {
    std::string names;
    for (const DiskEvent& event : All<DiskEvent>(cluster))
        names.append(names.empty() ? "" : " ").append(NameOf(event.reason));
    return names;
}

}  // namespace

TEST_CASE("disk faults: a server stops when a write fails, and acknowledges nothing") {
    for (const std::string mode : {"set fsync 1ms", "set fsync 0ms", "set clock manual"}) {
        CAPTURE(mode);
        Cluster cluster = After(mode + "; crash S3; disk S2 write-error; put x 2; run 100ms");
        CHECK(DiskEvents(cluster) == "write-error write-failed");
        CHECK(All<LifecycleEvent>(cluster).back().after_failed_write);
        DoAll(cluster, "expect S2 crashed and not S1 commit 3 and log S2 [1 1]");
        DoAll(cluster, "restart S2; heartbeat S1; run 100ms; expect S1 commit 3");
    }
}

TEST_CASE("disk faults: a full disk stops its server at every write until it has room") {
    Cluster cluster = After("disk S3 full; run 1s; expect S3 follower; put x 2; run 100ms");
    DoAll(cluster, "expect S3 crashed; restart S3; run 100ms; expect S3 crashed");
    DoAll(cluster, "disk S3 ok; restart S3; run 200ms; expect state S3 x=2");
    CHECK(DiskEvents(cluster) == "full no-space no-space ok");
}

TEST_CASE("disk faults: a paused server learns of a failed write when it resumes") {
    Cluster cluster = After("fsync S1 20ms; disk S1 write-error; put x 2; run 18ms; pause S1");
    DoAll(cluster, "run 50ms");
    CHECK(cluster.server(kS1).up());
    CHECK_FALSE(Try(cluster, "persist S1").ok());
    DoAll(cluster, "resume S1; expect S1 crashed and log S1 [1 1]");
}

TEST_CASE("disk faults: a hung or slow write completes once the disk recovers") {
    const std::pair<std::string, std::string> cases[] = {{"disk S3 hung", "disk S3 ok"},
                                                         {"fsync S3 1000s", "fsync S3 1ms"},
                                                         {"set fsync 1000s", "set fsync 1ms"}};
    for (const auto& [fault, repair] : cases) {
        Cluster cluster = After("crash S2; " + fault + "; put x 2; run 10s; expect not commit 3");
        REQUIRE(cluster.stalls().size() == 1);
        CHECK(cluster.stalls().front().cause == StallCause::kSlowDisks);
        DoAll(cluster, repair + "; run 100ms; expect S1 commit 3");
    }
}

TEST_CASE("disk faults: a hang stops the write in progress, and outlasts a restart") {
    Cluster cluster = After("fsync S3 30ms; put x 2; run until S3 holds 1:x=2; disk S3 hung");
    DoAll(cluster, "run 1s; expect not S1 match S3 3");
    CHECK(ErrorFrom(cluster, "persist S3") == "S3's disk is hung; use \"disk S3 ok\" first");
    DoAll(cluster, "crash S3; restart S3; run 300ms; expect not S1 match S3 3");
    DoAll(cluster, "disk S3 ok; run 300ms; expect S1 match S3 3");
}

TEST_CASE("disk faults: a command ends only the faults whose cause it removes") {
    const auto is_faulty = [](const Cluster& cluster) {
        const Disk& disk = cluster.server(kS2).disk();
        return disk.condition() != DiskFault::kOk || disk.has_lost_data();
    };
    // Each command, with the faults that it ends.
    const std::pair<std::string, std::string> commands[] = {
        {"crash S2; restart S2", ""},
        {"stop S2; restart S2", ""},
        {"pause S2; resume S2", ""},
        {"remove S2; set fsync 5ms; heal", ""},
        {"pause S2; edit S2 term 5", ""},
        {"crash S2; edit S2 vote none", ""},
        {"crash S2; edit S2 log [1]", "damaged"},
        {"wipe S2", "full damaged no-snapshot"}};
    for (const std::string fault : {"write-error", "full", "hung", "damaged", "no-snapshot"}) {
        for (const auto& [command, ended_faults] : commands) {
            Cluster cluster = After("snapshot S2 1; run 10ms; disk S2 " + fault);
            DoAll(cluster, command);
            const std::string label = fault + ": " + command;
            CAPTURE(label);
            CHECK(is_faulty(cluster) == (ended_faults.find(fault) == std::string::npos));
        }
    }
}

TEST_CASE("disk faults: advice to replace a server says that this needs a majority") {
    std::vector<std::string> texts{*Help("disk"), *Help("wipe")};
    const auto add = [&](const auto& spec) {
        texts.emplace_back(spec.text.In(Language::kEnglish));
        texts.emplace_back(spec.citation.rule_text.In(Language::kEnglish));
    };
    add(explain::SpecOf(LifecycleChange::kWiped));
    add(explain::SpecOf(DiskReason::kRefusedDamaged));
    add(explain::SpecOf(DiskReason::kRefusedNoSnapshot));
    std::erase_if(
        texts, [](const std::string& text) { return text.find("new name") == std::string::npos; });
    CHECK(texts.size() == 5);
    for (const std::string& text : texts)
        CHECK_MESSAGE(text.find("If a majority is still running") != std::string::npos, text);
}

TEST_CASE("disk faults: a restart discards a torn write") {
    for (const char* const crash : {"crash S3 torn; put x 2; run 100ms",
                                    "put x 2; run until S3 holds 1:x=2; crash S3 torn"}) {
        Cluster cluster = After(crash);
        CHECK(cluster.server(kS3).disk().has_torn_write());
        DoAll(cluster, "restart S3; expect log S3 [1 1]; run 200ms; expect state S3 x=2");
        DoAll(cluster, "crash S3; restart S3");
        CHECK(DiskEvents(cluster) == "torn discarded-torn");
    }
}

TEST_CASE("disk faults: a server that has lost synced data refuses to start") {
    Cluster cluster = After("disk S2 damaged; snapshot S3; run 10ms; disk S3 no-snapshot");
    DoAll(cluster, "put x 2; run 100ms; expect commit 3; crash S2; crash S3");
    DoAll(cluster, "disk S2 ok; restart S2; restart S3; expect S2 crashed and S3 crashed");
    CHECK(DiskEvents(cluster) == "damaged no-snapshot ok refused-damaged refused-no-snapshot");
    CHECK(All<DiskEvent>(cluster).at(3).index == 2);
    DoAll(cluster, "wipe S2; restart S2; expect S2 follower");
}

TEST_CASE("disk faults: lost data no longer matters once it is compacted or overwritten") {
    Cluster cluster = After("disk S2 damaged 1; disk S2 damaged 2; snapshot S2 1; run 10ms");
    CHECK(cluster.server(kS2).disk().damaged_indexes() == std::vector<Index>{2});
    DoAll(cluster, "disk S2 no-snapshot; snapshot S2; run 10ms");
    CHECK_FALSE(cluster.server(kS2).disk().has_lost_data());

    DoAll(cluster, "isolate S1; put x 2 to S1; run 50ms; disk S1 damaged 3; run 1s; heal; run 1s");
    DoAll(cluster, "put x 3 as C2; run 100ms");
    CHECK_FALSE(cluster.server(kS1).disk().has_lost_data());
}

TEST_CASE("disk faults: only what is on the disk can be damaged") {
    Cluster cluster = After("snapshot S2; run 10ms");
    CHECK(ErrorFrom(cluster, "disk S1 damaged 3") == "S1's disk has only the indexes 1 to 2");
    CHECK(ErrorFrom(cluster, "disk S2 damaged") == "S2 has no entry on its disk");
    CHECK_FALSE(Try(cluster, "disk S1 no-snapshot").ok());
    for (const char* const line : {"disk S1 full 2", "crash S1 at send torn"})
        CHECK(std::holds_alternative<SyntaxError>(ParseLine(line, {3}).value()));
}

TEST_CASE("continue-after-failed-write: the leader reuses an index that its followers store") {
    const std::string fault = "disk S1 write-error; put x 2; run 100ms; ";
    CHECK(After(fault + "expect S1 crashed; run 1s; put x 3; run 1s").violations().empty());
    After("break continue-after-failed-write; " + fault +
          "expect leader S1; put x 3; run 200ms; expect state S1 x=3; expect state S2 x=2; "
          "expect violation \"State Machine Safety\"");
}

TEST_CASE("continue-after-failed-write: a leader with a full disk stalls the cluster") {
    for (const std::string fsync : {"0ms", "1ms"}) {
        const Cluster cluster = After(
            "break continue-after-failed-write; set client-retry on; "
            "set fsync " +
            fsync + "; disk S1 full; put x 2; run 10s");
        REQUIRE_FALSE(cluster.stalls().empty());
        CHECK(cluster.stalls().front().cause == StallCause::kLeaderDiskFull);
    }
}

TEST_CASE("discard-damaged-entries: a leader is elected without a committed entry") {
    const std::string script =
        "isolate S3; put x 2; run 50ms; crash S1; crash S2; disk S2 damaged; restart S2; heal; "
        "run 2s";
    CHECK(After(script + "; expect no leader").violations().empty());
    After("break discard-damaged-entries; " + script +
          "; expect violation \"Leader Completeness\"");
}

TEST_CASE("disk faults: a second fault does not end the first") {
    for (const std::string first : {"full", "hung", "write-error"}) {
        for (const std::string second : {"full", "hung", "write-error"}) {
            if (first == second) continue;
            Cluster cluster = After("disk S2 " + first);
            CHECK(ErrorFrom(cluster, "disk S2 " + second) ==
                  "S2's disk already has another fault; use \"disk S2 ok\" first");
        }
    }
}

}  // namespace raft::sim::disk_fault_test
