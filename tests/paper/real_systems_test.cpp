// Tests that the `like` profiles match measurements of real systems.
//
// Checks each fact in real_systems_facts.txt with five seeds, and 200 failovers per system against
// docs/real-systems.md. Run with -s to print the numbers.
#include <doctest/doctest.h>

#include <algorithm>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "raft/base/data_file.h"
#include "raft/base/random.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/profiles.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::real_systems_test {

namespace {

bool Holds(Cluster& cluster, const std::string& script) {
    std::istringstream commands(script);
    for (std::string command; std::getline(commands, command, ';');) {
        const bool done = command == " settle"
                              ? Holds(cluster, "timeout S1; run until leader S1; run 33700ms")
                              : Try(cluster, command).ok();
        if (!done) return false;
    }
    return cluster.violations().empty();
}

// The time from killing the leader of a three-server cluster until another server leads.
struct MeasuredFailover {
    std::int64_t min_ms = 0;
    std::int64_t median_ms = 0;
    std::int64_t max_ms = 0;
    std::int64_t trial_count = 0;
};

MeasuredFailover FailoverOf(const Profile& profile) {
    const DataValue file = ReadDataFile("profiles.json");
    const std::string release = profile.name.substr(profile.system().size() + 1);
    const DataValue& data = file.At(profile.system()).At("releases").At(release).At("failover");
    return {data.At("min_ms").Integer(), data.At("median_ms").Integer(),
            data.At("max_ms").Integer(), data.At("trials").Integer()};
}

// Simulates that experiment once. Gives up after about a virtual minute.
Micros SimulatedFailover(std::uint8_t profile_index, std::uint64_t seed) {
    Simulation sim({.voter_count = 3}, seed, OptionsLike(profile_index), 0, false);
    const auto run_until_leader = [&sim] {
        const Micros start = sim.now;
        while (!sim.servers.leader() && sim.now < start + 60 * kSecond) sim.StepEvent();
        return sim.now - start;
    };
    run_until_leader();
    // Crash at a random point between two heartbeats, after the timers have drifted apart.
    const Micros timeout = sim.options.node.election_timeout_max;
    sim.RunUntil(sim.now + Rng(seed).In(2 * timeout, 4 * timeout));
    if (const auto leader = sim.servers.leader()) REQUIRE(sim.Do(Crash{*leader}).ok());
    return run_until_leader();
}

}  // namespace

TEST_CASE("real systems: the `like` profiles reproduce the measured facts") {
    std::ifstream facts("tests/paper/real_systems_facts.txt");
    int all = 0;
    std::string not_always;
    for (std::string line; std::getline(facts, line);) {
        if (line.starts_with('#')) continue;
        const std::size_t colon = line.find(':');
        int held = 0;
        for (int seed = 1; seed <= 5; ++seed) {
            Cluster cluster = ExtendedCluster();
            cluster.SetRecording(false);
            if (Holds(cluster, "seed " + std::to_string(seed) + ";" + line.substr(colon + 1)))
                ++held;
        }
        all += 1;
        if (held < 5) not_always += line.substr(0, colon) + " " + std::to_string(held) + " ";
    }
    CHECK(all == 188);
    // Known exceptions. The windows for a successor rest on a single measurement; Consul's waits
    // for term 2, which its first, rejected candidate starts. That Consul readmits a restarted
    // server immediately is not modeled. The facts about five servers that never hold are listed
    // as differences in their profiles.
    CHECK(not_always ==
          "consul-1.7-q06-successor 0 consul-1.7-q12-removed-admitted 4 nomad-1.11-q06-successor 4 "
          "ovsdb-3.1-q06-successor 4 vault-2.0-q06-successor 3 "
          "etcd-3.5-five-forward-times-out 0 nats-2.15-five-hub 0 nats-2.15-five-hub-behind 4 "
          "nats-2.15-five-snapshot 0 nomad-1.11-five-remove-voter-late 0 "
          "ovsdb-4.0-five-snapshot 0 ");
}

TEST_CASE("real systems: failover times are in the measured range as often as expected") {
    constexpr int kRuns = 200;
    // A second series of these releases has a median more than 20% above the first, and would
    // itself fail this test against the first. The simulation must therefore fit the range of all
    // trials, and have its median between the two.
    const std::map<std::string, MeasuredFailover> second_series = {
        {"etcd-3.5", {1100, 1330, 5320, 30}}, {"ovsdb-4.0", {780, 1380, 1830, 30}}};
    for (std::uint8_t position = 1; position < Profiles().size(); ++position) {
        const std::string& name = Profiles()[position].name;
        CAPTURE(name);
        MeasuredFailover real = FailoverOf(Profiles()[position]);
        std::int64_t median_min_ms = real.median_ms - real.median_ms * 15 / 100;
        std::int64_t median_max_ms = real.median_ms + real.median_ms * 15 / 100;
        if (const auto second = second_series.find(name); second != second_series.end()) {
            real.min_ms = std::min(real.min_ms, second->second.min_ms);
            real.max_ms = std::max(real.max_ms, second->second.max_ms);
            real.trial_count += second->second.trial_count;
            median_min_ms = real.median_ms;
            median_max_ms = second->second.median_ms;
        }
        std::vector<Micros> times;
        while (times.size() < kRuns)
            times.push_back(SimulatedFailover(position, times.size() + 1) / kMillisecond);
        std::ranges::sort(times);
        const auto inside = std::ranges::upper_bound(times, real.max_ms) -
                            std::ranges::lower_bound(times, real.min_ms);
        // After n measurements, the next is a new minimum or maximum with probability 2 / (n + 1).
        CHECK(inside >=
              (kRuns * (real.trial_count - 1) + real.trial_count) / (real.trial_count + 1));
        CHECK(times[kRuns / 2] > median_min_ms);
        CHECK(times[kRuns / 2] < median_max_ms);
    }
}

}  // namespace raft::sim::real_systems_test
