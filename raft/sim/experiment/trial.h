// One run of an experiment. It acts by commands alone, so it can be written down as a script.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <vector>

#include "raft/event.h"
#include "raft/sim/cluster/command.h"
#include "raft/sim/cluster/options.h"

namespace raft::sim {

enum class Measure : std::uint8_t {
    kFailover,
    kSplitVotes,
    kCommitLatency,
    kReadLatency,
    kThroughput,
    kMessages,
    kTraffic,
    kAdvice,  // A long calm, then a failover.
};

// S1 leads when a trial begins.
struct TrialSetup {
    std::uint32_t servers = 5;
    std::vector<Command> commands{};  // Done first.
    ClusterOptions options{};         // What these lead to.
    std::uint32_t down = 0;           // Followers, from the beginning on.
    bool unequal_logs = false;        // Each follower's is shorter than that of the one before.
    std::optional<Range> leader_latency{};
    Millionths clock_drift = 0;  // Each clock is faster or slower by up to this share.
    std::uint32_t load = 0;      // Commands a second.
    ReadMode read = ReadMode::kReadIndex;
    // Once in `every`, at a random moment, each disk stalls and each process pauses for this long.
    Micros stall = 0;
    Micros pause = 0;
    Micros every = 10 * kSecond;
    std::uint32_t crashes = 2;  // Of leaders in a month; only advice counts on them.
};

// Whether only the drift of the clocks can end a tie of votes. That takes hundreds of elections.
[[nodiscard]] inline bool WaitsForDrift(const TrialSetup& setup) {
    const NodeOptions& node = setup.options.node;
    return setup.clock_drift > 0 && node.election_timeout_min == node.election_timeout_max;
}
// How many election timeouts a run waits.
[[nodiscard]] inline Micros PatienceOf(const TrialSetup& setup) {
    return WaitsForDrift(setup) ? 4096 : 64;
}

// The value of a run in which what was waited for did not come by then.
constexpr double kGivenUp = std::numeric_limits<double>::infinity();

struct TrialResult {
    double value = kGivenUp;  // Of kAdvice: the failover.
    Micros waited = 0;        // For a leader or an answer, whether or not it came.
    std::uint32_t seed = 0;
    std::uint32_t split_votes = 0;  // Terms after the crash that nobody won.
    std::uint32_t events = 0;       // What it has cost; bounded, whatever the setup.
    // Of the calm of kAdvice: terms that began in it, its length, and how long nobody led.
    std::uint32_t elections = 0;
    Micros calm = 0;
    Micros leaderless = 0;
};

// `script`, unless null, gets the commands that repeat the run, and a text where measuring begins.
[[nodiscard]] TrialResult RunTrial(Measure measure, const TrialSetup& setup, std::uint32_t seed,
                                   std::vector<Command>* script = nullptr);

}  // namespace raft::sim
