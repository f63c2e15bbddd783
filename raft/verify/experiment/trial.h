// One trial of an experiment. A trial acts only through commands, so it can be saved as a script.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <vector>

#include "raft/protocol/event.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/options.h"

namespace raft::verify {

// The metric that a trial measures. Failover and latencies are in microseconds. `kSplitVotes`
// counts terms without a winner, `kThroughput` commits per second, `kMessages` delivered messages
// per commit, and `kTraffic` delivered messages per second.
enum class Metric : std::uint8_t {
    kFailover,
    kSplitVotes,
    kCommitLatency,
    kReadLatency,
    kThroughput,
    kMessages,
    kTraffic,
    kAdvice,  // A long period without crashes, then a failover. Used to recommend a timeout.
};

// The conditions of a trial. S1 is the leader when a trial begins.
struct TrialSetup {
    std::uint32_t server_count = 5;
    std::vector<sim::Command> setup_commands{};  // Executed first.
    sim::ClusterOptions options{};               // The options that result from `setup_commands`.
    std::uint32_t down_follower_count = 0;  // Number of followers that are down from the start.
    bool unequal_logs = false;  // Each follower's log is shorter than the previous server's.
    std::optional<sim::Range> leader_latency{};
    PartsPerMillion clock_drift = 0;        // Each clock is fast or slow by up to this fraction.
    std::uint32_t commands_per_second = 0;  // Client commands per second.
    ReadMode read_mode = ReadMode::kReadIndex;
    // Once per `stall_period`, at random times, each disk stalls for `disk_stall_duration` and each
    // process pauses for `process_pause_duration`. Zero disables either.
    Micros disk_stall_duration = 0;
    Micros process_pause_duration = 0;
    Micros stall_period = 10 * kSecond;
    // Leader crashes per month; used only by `Metric::kAdvice`.
    std::uint32_t crashes_per_month = 2;
};

// Returns true if the election timeout is not randomized and clocks drift, so that only drift can
// resolve a split vote. That takes hundreds of elections.
[[nodiscard]] inline bool WaitsForDrift(const TrialSetup& setup) {
    const NodeOptions& node = setup.options.node;
    return setup.clock_drift > 0 && node.election_timeout_min == node.election_timeout_max;
}
// Returns whether reads need a lease, for which the trial changes options.
[[nodiscard]] inline bool NeedsLease(const TrialSetup& setup) {
    return setup.read_mode == ReadMode::kLease || setup.read_mode == ReadMode::kFollowerLease;
}
// Returns how many election timeouts a trial waits before it gives up (a count, not a duration).
[[nodiscard]] inline Micros MaxTimeoutsToWait(const TrialSetup& setup) {
    return WaitsForDrift(setup) ? 4096 : 64;
}

// The value of a trial that timed out or otherwise has no result.
constexpr double kTimedOutValue = std::numeric_limits<double>::infinity();

struct TrialResult {
    double value = kTimedOutValue;  // The metric's value; for `kAdvice`, the failover time.
    Micros wait_time = 0;  // Time spent waiting for a leader or a reply, even if none came.
    std::uint32_t seed = 0;
    std::uint32_t split_votes = 0;  // Terms after the crash in which no leader was elected.
    std::uint32_t event_count = 0;  // Cost in simulation events; bounded for any setup.
    // For the crash-free period of `kAdvice`: terms started, duration, and time without a leader.
    std::uint32_t spurious_elections = 0;
    Micros crash_free_time = 0;
    Micros leaderless_time = 0;
};

// Runs one deterministic trial. If `script` is not null, it receives the commands that reproduce
// the trial, including a `say` where the measurement begins.
[[nodiscard]] TrialResult RunTrial(Metric metric, const TrialSetup& setup, std::uint32_t seed,
                                   std::vector<sim::Command>* script = nullptr);

}  // namespace raft::verify
