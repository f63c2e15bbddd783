// Random runs with faults: a cluster, its options and what is done to it, all drawn from one seed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/rules.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/cluster/command.h"
#include "raft/sim/cluster/time.h"

namespace raft::sim {

// ---- A run and its verdict ----
//
// A run has two phases. While faults happen nothing may go wrong (safety, after every event); then
// everything is repaired and calm, and the cluster must elect a leader and commit (liveness).
//
// What Raft does not promise is not drawn: no disk is wiped, no timer is forced, clocks differ by
// less than the drift bound where leases count on it, and nobody repeats a command outside of a
// session.
//
// Rule:   Fig. 3.2 for safety; §3.9 for liveness: with timing back in bounds, progress.

struct SwarmOptions {
    std::optional<std::uint32_t>
        servers{};  // This many voters, and nobody else; without it, a random shape.
    Micros faults_last = 3 * kSecond;  // Virtual time of the first phase.
    Micros calm_lasts = 2 * kSecond;   // In which a leader must come up and a command commit.
    Rules broken{};  // From the beginning on; what is drawn leans towards what shows it.
    // A place in Profiles(): its protocol is not drawn, and all times are stretched to its pace.
    std::uint8_t like = 0;
    bool scripted = true;  // False, which is quicker: only a run that fails keeps its commands.
};

// What is done, and when. Times never fall along a script.
struct TimedCommand {
    Micros at = 0;
    Command command{};
};

// One random run: what is done to the cluster, and when.
struct SwarmScript {
    std::vector<TimedCommand> commands{};
    // From here on everything is calm, and progress is promised; nothing: only safety counts.
    std::optional<Micros> calm_from{};
    Micros ends_at = 0;
};

struct SwarmFailure {
    enum class Kind : std::uint8_t { kSafety, kLiveness };

    Kind kind = Kind::kSafety;
    std::string name{};    // "Election Safety"; "No Leader". Failures of one name are alike.
    std::string detail{};  // One sentence.
    // How a script shows it, as its last line ("expect violation ...").
    Condition shown{};
};

struct SwarmResult {
    std::optional<SwarmFailure> failure{};  // Nothing when all went well.
    SwarmScript script{};                   // Run again, it goes the same way.
    std::uint64_t events = 0;
    std::uint64_t delivered = 0;
    Term highest_term = 0;
    Index committed = 0;
};

[[nodiscard]] SwarmResult RunSwarm(std::uint64_t seed, const SwarmOptions& options = {});

// Does it again on a fresh cluster. What cannot be done any more is left out of the script, which
// also ends with the command or the moment that failed.
[[nodiscard]] std::optional<SwarmFailure> Replay(SwarmScript& script);

// Where a failing run is `like` a real system that departs from Raft, and goes well without that
// departure: one sentence that names it. Else empty.
[[nodiscard]] std::string RealFaultBehind(const SwarmScript& script);

// One command a line, with the time between them as `run`; a failing one ends by showing how.
[[nodiscard]] std::vector<Command> CommandsOf(const SwarmScript& script,
                                              const std::optional<SwarmFailure>& failure);

// ---- Making a failing script as short as it gets ----
//
// Delta debugging (Zeller): leave out halves, quarters, ... single commands, as long as the same
// property fails; then fewer servers, fewer and rounder lengths of time, simpler commands; and all
// of it again until nothing changes. Commands keep their moments while others are left out, so the
// rest of a run changes as little as can be.

struct ShrinkOptions {
    std::size_t replays_max = 8000;  // A few seconds at most.
    std::size_t lines_wanted = 15;   // With more than these other seeds are tried, too.
    std::size_t lines_max = 25;      // With more than these waits and commands share a line.
};

struct Shrunk {
    SwarmScript script{};
    SwarmFailure failure{};
    // The script as it is written. Its last line expects the failure.
    std::vector<Command> commands{};
    std::size_t replays = 0;
};

// REQUIRES: the script fails with this failure.
[[nodiscard]] Shrunk Shrink(SwarmScript script, SwarmFailure failure,
                            const ShrinkOptions& options = {});

}  // namespace raft::sim
