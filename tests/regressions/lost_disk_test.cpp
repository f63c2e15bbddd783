// Regression test: a follower whose disk was wiped stayed empty until the leader changed (§3.5).
//
// It rejected appends after entries that it had acknowledged, and the leader treated and reported
// each rejection as stale. Covers wiped and truncated disks, with and without a snapshot.
#include <algorithm>

#include "raft/explain/events/describe.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::lost_disk_test {

namespace {

std::size_t TimesLost(const Cluster& cluster) {
    const auto judged = AllNodeEvents<ProgressJudged>(cluster);
    return static_cast<std::size_t>(std::count_if(
        judged.begin(), judged.end(),
        [](const ProgressJudged& one) { return one.reason == ProgressReason::kLost; }));
}

// S1 leads three servers, which all hold three entries.
Cluster ReplicatedCluster(std::string_view option = "set backoff fast") {
    Cluster cluster;
    Do(cluster, {"seed 16", "cluster 3 extended", option, "timeout S1", "run until leader S1",
                 "put x 1 no-session", "put y 2 no-session", "run 200ms", "expect S3 applied 3"});
    return cluster;
}

}  // namespace

TEST_CASE("lost disk: a wiped follower is restored even without new writes") {
    for (const char* option : {"set backoff fast", "set backoff naive", "set prevote on"}) {
        CAPTURE(option);
        Cluster cluster = ReplicatedCluster(option);

        Do(cluster, {"wipe S3", "run 30ms", "restart S3", "run 1s", "expect S3 applied 3",
                     "expect state S3 y=2", "expect S1 match S3 3", "expect leader S1"});

        CHECK(TimesLost(cluster) == 1);
    }
}

TEST_CASE("lost disk: a wiped follower gets the snapshot if the leader has compacted") {
    Cluster cluster = ReplicatedCluster();

    Do(cluster, {"snapshot S1", "wipe S3", "restart S3", "run 1s", "expect S3 applied 3"});

    CHECK(TimesLost(cluster) == 1);
}

TEST_CASE("lost disk: a truncated log is also detected") {
    Cluster cluster = ReplicatedCluster();

    Do(cluster,
       {"crash S3", "edit S3 log [1:noop]", "restart S3", "run 1s", "expect S3 applied 3"});

    CHECK(TimesLost(cluster) == 1);
}

TEST_CASE("lost disk: a wiped server can be removed and added again") {
    for (const char* way : {"set membership joint", "set membership single"}) {
        CAPTURE(way);
        Cluster cluster = ReplicatedCluster(way);

        Do(cluster, {"wipe S3", "remove S3", "run 500ms", "expect members S1 {S1 S2}", "restart S3",
                     "add S3", "run 1s", "expect members S3 {S1 S2 S3}", "expect state S3 y=2"});

        CHECK(TimesLost(cluster) == 0);
    }
}

TEST_CASE("lost disk: delayed and duplicate replies are never mistaken for a lost disk") {
    for (std::uint64_t seed = 1; seed <= 8; ++seed) {
        CAPTURE(seed);
        Cluster cluster = ExtendedCluster();
        const std::string line = "seed " + std::to_string(seed);
        Do(cluster,
           {line, "cluster 5 extended", "set reorder on", "set duplicate 30%", "set loss 10%",
            "set latency 1ms..60ms", "set max-entries 1", "load 50/s for 1s", "run 400ms",
            "crash S1", "run 300ms", "restart S1", "crash S2", "restart S2", "run 1s"});
        CHECK(TimesLost(cluster) == 0);
    }
}

}  // namespace raft::sim::lost_disk_test
