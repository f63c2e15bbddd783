// Estimates the risk of failure over the course of a run with Monte Carlo rollouts.
//
// A rollout continues the run from some point under random faults. The n-th rollout uses the same
// random numbers at every point (common random numbers), so differences between points mostly
// reflect what happened between them. All work is incremental, with budgets counted in events.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "raft/sim/cluster/goal.h"
#include "raft/sim/history/history.h"

namespace raft::verify {

// What counts as a failed rollout.
enum class FailureKind : std::uint8_t {
    kViolation,  // A safety property is violated during or before the rollout.
    kNoLeader,   // There is no leader at any time in the rollout.
    kWaiting,    // The longest-waiting client request is still incomplete at the end.
};

// Number of rollouts per sampled point.
inline constexpr std::uint32_t kRolloutsPerSample = 100;

// One rollout: a copy of a cluster under random faults, repairs and client requests. It injects
// only faults that Raft tolerates. Deterministic for a given `start` and `number`.
class Rollout {
  public:
    Rollout(const sim::Cluster& start, FailureKind failure_kind, std::uint32_t number);

    // Continues the rollout and subtracts its cost from `events`. Returns true if it failed, false
    // if it succeeded, or nullopt if the budget ran out first.
    std::optional<bool> Simulate(std::int64_t& events);
    // Returns the commands that lead from the start to the current state.
    [[nodiscard]] std::vector<sim::Command> Commands() const;
    // Returns the maximum duration of a rollout, which depends on the cluster's timeouts.
    [[nodiscard]] static Micros DurationFor(const sim::Cluster& cluster);

  private:
    void Do(const sim::Command& act);  // Records it in `commands_` unless it is refused.
    void InjectRandomFault();          // May instead repair a fault or issue a client request.

    sim::Cluster cluster_;
    FailureKind failure_kind_;
    std::optional<sim::GoalWatch> watch_{};
    Rng random_;
    Micros acted_at_;
    Micros next_fault_at_;
    Micros ends_at_;
    std::vector<sim::Command> commands_{};
};

// One point of a run and the results of its rollouts so far: the number completed, how many of
// those failed, and the one in progress.
struct RiskSample {
    sim::Cluster cluster;
    std::uint32_t completed = 0;
    std::uint32_t failures = 0;
    // Commands of the first successful rollout; empty if there is none.
    std::vector<sim::Command> passing_commands{};
    std::optional<Rollout> in_progress{};

    // Runs rollouts until `rollouts` of them are complete or the budget `events` is used up.
    void Simulate(FailureKind failure_kind, std::uint32_t rollouts, std::int64_t& events);
};

// Returns true if the two failure rates differ by more than three standard deviations.
[[nodiscard]] bool IsSignificantChange(const RiskSample& before, const RiskSample& after);

// The failure rate over time on one branch of a history.
class RiskCurve {
  public:
    // Samples some forty points in `range` on the current branch, adding a few rollouts to each in
    // turn, for about `events` events. Discards samples that are stale or out of range. Returns
    // true when all samples are complete.
    bool Work(sim::History& history, FailureKind failure_kind, sim::Range range,
              std::int64_t events);

    [[nodiscard]] const std::map<Micros, RiskSample>& moments() const { return moments_; }

  private:
    std::map<Micros, RiskSample> moments_{};
    std::vector<std::uint64_t> made_of_{};  // Identifies the branch and failure kind sampled.
};

// Bisects between two points to find the single step at which the failure rate changes most.
class TurningPointSearch {
  public:
    TurningPointSearch(const RiskSample& before, const RiskSample& after, FailureKind failure_kind);

    // Works for about `events` events. Returns true when the search is finished. REQUIRES: both
    // points are on the history's current branch.
    bool Work(sim::History& history, std::int64_t events);

    // The current bounds. When finished, the samples just before and just after the step.
    [[nodiscard]] const RiskSample& before() const { return before_; }
    [[nodiscard]] const RiskSample& after() const { return after_; }
    // The step's most important event; nullopt while searching, or if only time passed.
    [[nodiscard]] const std::optional<sim::Event>& event() const { return event_; }

  private:
    RiskSample before_;
    RiskSample after_;
    FailureKind failure_kind_;
    sim::EventId top_;  // The earliest event known to belong to the step that led to `after_`.
    std::optional<RiskSample> middle_{};
    std::optional<sim::Event> event_{};
};

}  // namespace raft::verify
