// Tests the paper's claims about downtime after a leader crash.
//
// Covers paper 5.6, 9.3 and Fig. 16, and dissertation §3.9 and §9.3. In each of many runs, the
// leader of five servers crashes at a random time between heartbeats. A vote takes about 5 ms (1 to
// 2 ms of latency and 1 ms of disk time, each twice), so the results match the paper only in shape.
#include <doctest/doctest.h>

#include <algorithm>
#include <vector>

#include "raft/base/median.h"
#include "raft/base/random.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/setup_commands.h"

namespace raft::sim::timing_test {

namespace {

constexpr Micros kForever = 10 * kSecond;
constexpr std::size_t kRuns = 100;

ClusterOptions OptionsFor(Range timeout) {
    ClusterOptions options = ExtendedOptions();
    options.node.election_timeout_min = timeout.low * kMillisecond;
    options.node.election_timeout_max = timeout.high * kMillisecond;
    options.node.heartbeat_interval = options.node.election_timeout_min / 2;
    options.latency = {kMillisecond, 2 * kMillisecond};
    options.fsync_duration = {kMillisecond, kMillisecond};
    return options;
}

// From the leader's crash to the next leader's election; kForever if there is none by then.
Micros TimeWithoutLeader(const ClusterOptions& options, std::uint64_t seed) {
    Cluster cluster({.voter_count = 5}, seed, options);
    cluster.SetRecording(false);
    REQUIRE(
        cluster.Do(SetInitialState{{.server = NodeId{1}, .term = 1, .role = Role::kLeader}}).ok());
    Rng random(seed);
    cluster.RunUntil(
        random.In(10 * options.node.heartbeat_interval, 11 * options.node.heartbeat_interval));
    REQUIRE(cluster.leader() == NodeId{1});
    REQUIRE(cluster.Do(Crash{.server = NodeId{1}}).ok());
    const Micros crashed_at = cluster.now();
    while (!cluster.leader().has_value() && cluster.now() - crashed_at < kForever) {
        REQUIRE(cluster.StepEvent());
    }
    CHECK(cluster.violations().empty());
    return std::min(cluster.now() - crashed_at, kForever);
}

// Returns the downtimes of `runs` crashes, in ascending order.
std::vector<Micros> Distribution(Range timeout, std::size_t runs = kRuns) {
    std::vector<Micros> times;
    for (std::size_t run = 0; run < runs; ++run) {
        times.push_back(TimeWithoutLeader(OptionsFor(timeout), 1 + run));
    }
    std::sort(times.begin(), times.end());
    return times;
}

}  // namespace

// ---- Fig. 16, upper graph: the amount of randomness ----

TEST_CASE("paper 9.3, Fig. 16, §9.3: with equal timeouts votes split again and again") {
    const auto times = Distribution({150, 150});

    CHECK(MedianOfSorted(times) == kForever);
}

TEST_CASE("paper 9.3, Fig. 16, §9.3: a spread of 1 ms takes seconds to elect a leader") {
    const auto times = Distribution({150, 151});

    CHECK(times.front() < kForever);
    CHECK(MedianOfSorted(times) > kSecond);
}

TEST_CASE("paper 9.3, Fig. 16, §9.3: a spread of 5 ms brings the median down to two timeouts") {
    const auto times = Distribution({150, 155});

    CHECK(MedianOfSorted(times) > 150 * kMillisecond);
    CHECK(MedianOfSorted(times) < 500 * kMillisecond);
    CHECK(times.back() < kForever);
}

TEST_CASE("paper 9.3, Fig. 16, §9.3: with a spread of 50 ms even the worst case is half a second") {
    for (const Range timeout : {Range{150, 175}, Range{150, 200}, Range{150, 300}}) {
        const auto times = Distribution(timeout);

        CHECK(MedianOfSorted(times) < 250 * kMillisecond);
        CHECK(times.back() < 600 * kMillisecond);
    }
}

TEST_CASE("paper 9.3, Fig. 16, §9.3: more randomness causes fewer split votes") {
    // A downtime of more than one timeout implies a second election.
    const auto split = [](Range timeout) {
        const auto times = Distribution(timeout);
        return std::count_if(times.begin(), times.end(), [&](Micros time) {
            return time > (timeout.high + 20) * kMillisecond;
        });
    };

    const auto with_1_ms = split({150, 151});
    const auto with_5_ms = split({150, 155});
    const auto with_50_ms = split({150, 200});

    CHECK(with_1_ms > with_5_ms);
    CHECK(with_5_ms > with_50_ms);
}

// ---- Fig. 16, lower graph: the length of the timeout ----

TEST_CASE("paper 9.3, Fig. 16, §9.3: shorter timeouts make a cluster available sooner") {
    Micros before = 0;
    for (const Range timeout :
         {Range{12, 24}, Range{25, 50}, Range{50, 100}, Range{100, 200}, Range{150, 300}}) {
        const auto times = Distribution(timeout);

        // Between half the shortest timeout, since heartbeats are that far apart, and the longest.
        CAPTURE(timeout.low);
        CHECK(times.front() > timeout.low / 2 * kMillisecond);
        CHECK(MedianOfSorted(times) < timeout.high * kMillisecond);
        CHECK(times.back() < 5 * timeout.high * kMillisecond);
        CHECK(MedianOfSorted(times) > before);
        before = MedianOfSorted(times);
    }
}

TEST_CASE("paper 9.3, Fig. 16, §9.3: with 12 to 24 ms an election takes some 35 ms, 152 at most") {
    const auto times = Distribution({12, 24}, 10 * kRuns);

    CHECK(MedianOfSorted(times) < 35 * kMillisecond);
    CHECK(times.back() < 152 * kMillisecond);
}

// ---- 5.6: the timing requirement ----

TEST_CASE("paper 5.6, §3.9: with timeouts far above the broadcast time, the leader is stable") {
    Cluster cluster({.voter_count = 5}, 3, OptionsFor({150, 300}));
    cluster.RunUntil(kSecond);
    const auto leader = cluster.leader();
    const Term term = cluster.highest_term();
    REQUIRE(leader.has_value());

    cluster.RunUntil(60 * kSecond);

    CHECK(cluster.leader() == leader);
    CHECK(cluster.highest_term() == term);
}

TEST_CASE("paper 5.6, §3.9: with timeouts below the broadcast time elections never end") {
    ClusterOptions options = OptionsFor({150, 300});
    options.latency = {200 * kMillisecond, 300 * kMillisecond};
    Cluster cluster({.voter_count = 5}, 3, options);
    cluster.SetRecording(false);

    cluster.RunUntil(60 * kSecond);

    // More than one term per second without any failure, yet safety holds (5.6, §3.9).
    CHECK(cluster.highest_term() > 60);
    CHECK(cluster.violations().empty());
}

TEST_CASE("paper 5.6, §3.9: after a crash a cluster is unavailable for about an election timeout") {
    const auto times = Distribution({150, 300});

    CHECK(MedianOfSorted(times) > 75 * kMillisecond);
    CHECK(MedianOfSorted(times) < 300 * kMillisecond);
}

}  // namespace raft::sim::timing_test
