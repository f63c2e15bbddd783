// The simulation fuzzer and its shrinker. One seed deterministically generates a cluster, its
// options, a workload and faults (swarm testing).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/protocol/bugs.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/monitors/goal.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/time.h"

namespace raft::verify {

// ---- Fuzzing ----
//
// A run has two phases. The fault phase checks safety after every event. The recovery phase repairs
// the faults and also checks liveness: the cluster must elect a leader, commit and serve reads. It
// must do so while a minority is still down, if there is one, and again after that has restarted.
//
// The fuzzer stays within Raft's fault model: it damages a disk only in ways that a restart
// detects, and when reads rely on leases, it never makes a timer expire early and keeps clock drift
// within the bound.
//
// Dissertation Figure 3.2 (safety) and §3.9 (progress once timing is back within bounds).

struct FuzzOptions {
    // Exactly this many voters and no other servers; nullopt: random.
    std::optional<std::uint32_t> server_count{};
    Micros fault_phase_duration = 3 * kSecond;  // Approximate limit of the fault phase.
    BugSet bugs{};  // Bugs injected from the start. They do not change how a run is generated.
    // `set` commands that override the random options. A run skips one that its cluster rejects.
    std::vector<sim::Command> option_commands{};
    bool record_script = true;  // If false (faster), only a failing run records its script.
};

// A command and the virtual time at which it runs.
struct TimedCommand {
    Micros at = 0;
    sim::Command command{};
};

// The commands that reproduce one run, in nondecreasing order of time.
struct FuzzScript {
    std::vector<TimedCommand> commands{};
    // Start of the recovery phase; nullopt if only safety is checked.
    std::optional<Micros> recovery_start{};
    Micros ends_at = 0;
    // Whether the recovery phase has decided if the cluster makes progress.
    bool has_checked_liveness = false;
};

// A safety violation or liveness failure that a run found.
struct FuzzFailure {
    enum class Kind : std::uint8_t { kSafety, kLiveness };

    Kind kind = Kind::kSafety;
    // "Election Safety", "No Leader". Failures with equal names count as the same.
    std::string name{};
    std::string detail{};  // One sentence.
    // A condition that demonstrates the failure, for the script's final `expect`.
    sim::Condition demonstrating_condition{};
    std::optional<Property> violated_property{};  // For `kSafety`.
    bool lacks_leader = false;                    // For `kLiveness`: no leader lasts.
    MsgId stall_text{};                           // For `kLiveness`: what stops, as a clause.
    // For `kLiveness`: what the cluster has not reached, if `sim::OverdueGoal` does not name it. A
    // replay then shows it only if the script asks `why not`.
    std::optional<sim::Goal> unnoticed_goal{};
};

// The outcome of one run, with counts of events and delivered messages and the highest term and
// commit index of any server.
struct FuzzResult {
    std::optional<FuzzFailure> failure{};  // nullopt if the run passed.
    FuzzScript script{};                   // Reproduces the run; see `FuzzOptions::record_script`.
    std::uint64_t event_count = 0;
    std::uint64_t delivered_count = 0;
    Term highest_term = 0;
    Index highest_commit_index = 0;
    std::vector<LocalizedText> incomplete_checks{};  // See `sim::IncompleteChecks`.
};

// Generates, executes and checks the run for `seed`.
[[nodiscard]] FuzzResult RunFuzzer(std::uint64_t seed, const FuzzOptions& options = {});
// The same, but fills in `result`, which must be new, as it goes. With `record_script`, a handler
// for a crash of the program finds the commands that lead to the crash there.
void RunFuzzer(std::uint64_t seed, const FuzzOptions& options, FuzzResult& result);

// Executes `command`, and adds it to `script` unless it is rejected. It is there while it executes.
void DoAndRecord(sim::Cluster& cluster, const sim::Command& command, FuzzScript& script);

// Returns the cluster's first safety violation, if any.
[[nodiscard]] std::optional<FuzzFailure> SafetyFailureOf(const sim::Cluster& cluster);

// A cluster counts as free of faults only up to this latency and this duration of a disk write.
constexpr Micros kRecoveryLatencyMax = 10 * kMillisecond;
constexpr Micros kRecoveryFsyncMax = 5 * kMillisecond;
// The fuzzer draws these election timeouts to provoke split votes and needless elections. They
// count as a fault.
constexpr sim::Range kNarrowTimeouts{150 * kMillisecond, 180 * kMillisecond};
constexpr sim::Range kShortTimeouts{50 * kMillisecond, 100 * kMillisecond};
[[nodiscard]] bool HasFaultyTimeouts(const sim::Cluster& cluster);
// Whether the servers other than `down` are a majority of the committed configuration, and of every
// later one that may still be committed.
[[nodiscard]] bool HasMajorityWithout(const sim::Cluster& cluster, const std::vector<NodeId>& down);
// Whether `command` would make an election timer expire early, or let clocks drift beyond the
// bound. Lease reads may then be stale even if the protocol is correct (dissertation §6.4.1).
[[nodiscard]] bool BreaksLeaseAssumptions(const sim::Cluster& cluster, const sim::Command& command);
// Whether the server's clock is exact, or fast in a way that cannot keep the cluster from making
// progress.
[[nodiscard]] bool HasTolerableClock(const sim::Cluster& cluster, const sim::Server& server);

// Runs the recovery phase of `cluster`, which has just executed `script`, and returns the stall or
// safety violation that it finds. Adds the phase's times and client requests to `script`. Checks
// nothing if a fault is still active, other than servers that are down. It restarts those at the
// end, or as soon as a majority needs them, and ends the check if they all refuse to start.
// `checks_reads` also requires ReadIndex reads to be served. If decisions are checked, it ends
// with an audit of every running server.
[[nodiscard]] std::optional<FuzzFailure> CheckRecovery(sim::Cluster& cluster, FuzzScript& script,
                                                       bool checks_reads = true);

// Replays `script` on a new cluster and returns its failure, if any. Modifies `script`: commands
// that are now rejected or would excuse a stale lease read are removed, a violation in the fault
// phase truncates it, and the recovery phase is recorded again.
[[nodiscard]] std::optional<FuzzFailure> ReplayFuzzScript(FuzzScript& script);

// Converts `script` to ordinary commands, with `run` for the time between them. If there is a
// `failure`, they end at it, with an `expect` of its `demonstrating_condition`.
[[nodiscard]] std::vector<sim::Command> ToScriptCommands(const FuzzScript& script,
                                                         const std::optional<FuzzFailure>& failure);

// ---- Shrinking ----
//
// The shrinker minimizes a failing script by delta debugging (Zeller). It removes halves, quarters
// and finally single commands as long as the same property fails. It then tries fewer servers,
// fewer and rounder waits, and simpler commands, and repeats until nothing changes. Removing a
// command does not move the others in time, so the rest of the run changes as little as possible.

struct ShrinkResult {
    FuzzScript script{};
    FuzzFailure failure{};
    // `script` in its final written form. See `ToScriptCommands` and `unnoticed_goal`.
    std::vector<sim::Command> commands{};
    std::size_t replay_count = 0;
};

// Returns the smallest script found that fails in the same way. REQUIRES: `script` fails with
// `failure`.
[[nodiscard]] ShrinkResult Shrink(FuzzScript script, FuzzFailure failure);

}  // namespace raft::verify
