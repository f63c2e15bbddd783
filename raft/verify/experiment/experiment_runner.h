// Runs an experiment incrementally and computes statistics over its trials.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/base/for_each_task.h"
#include "raft/base/job.h"
#include "raft/verify/experiment/experiment_plan.h"
#include "raft/verify/experiment/figure_16.h"

namespace raft::verify {

// The trials of one configuration with one value of its varied parameter: one curve in a chart. All
// member functions require at least one trial.
struct Series {
    std::size_t config_index = 0;  // Index into `ExperimentPlan::configs`.
    std::string varied_param{};    // Name of the varied parameter; empty if there is none.
    std::string varied_value{};    // Its value in this series; empty if there is none.
    ExperimentConfig config{};
    TrialSetup setup{};
    std::vector<PaperPoint> paper_curve{};
    std::vector<TrialResult> runs{};  // Sorted by value, then by seed.

    // Returns the trial at the given quantile, in [0, 1], by the nearest-rank method.
    [[nodiscard]] const TrialResult& Quantile(double fraction) const;
    // Returns the middle value, or the mean of the two middle values for an even number of trials.
    // Returns `kTimedOutValue` if either of them is `kTimedOutValue`.
    [[nodiscard]] double Median() const;
    // Returns the fraction of trials whose value is at most `limit` (the empirical CDF).
    [[nodiscard]] double FractionUpTo(double limit) const;
    [[nodiscard]] double FractionWithSplitVote() const;
    // Returns the Kolmogorov-Smirnov distance from the paper's curve, evaluated at that curve's
    // points; 0 if `paper_curve` is empty.
    [[nodiscard]] double DistanceFromPaper() const;
};

// Availability extrapolated from trials of `Metric::kAdvice`. A month has 30 days.
struct AvailabilityForecast {
    double days_simulated = 0;
    double elections_per_day = 0;  // Spurious elections: those not caused by a crash.
    // Time without a leader, including crashes. `kTimedOutValue` if a failover timed out.
    double leaderless_seconds_per_month = 0;
};
[[nodiscard]] AvailabilityForecast ForecastOf(const Series& series);

// An experiment in progress: a plan and the trials completed so far.
class ExperimentRunner : public Job {
  public:
    // Reuses the matching trials of `previous`, if given, and runs one trial for each series that
    // has none. The seeds go from `first_seed` to the plan's number of runs. REQUIRES: first_seed
    // <= plan.FewestRuns(), and `previous` has the same one.
    explicit ExperimentRunner(ExperimentPlan plan, const ExperimentRunner* previous = nullptr,
                              std::uint32_t first_seed = 1);

    // Runs all remaining trials, through `for_each` if it is not null. The results do not depend on
    // the order in which it runs them.
    void FinishWith(const ForEachTask& for_each);
    [[nodiscard]] std::optional<float> progress() const override;
    // Returns the number of trials still to run.
    [[nodiscard]] std::size_t remaining_trial_count() const;

    [[nodiscard]] const ExperimentPlan& plan() const { return plan_; }
    // The plan as a command: "experiment failover".
    [[nodiscard]] const std::string& command_line() const { return command_line_; }
    // Sorted by `Series::config_index`.
    [[nodiscard]] const std::vector<Series>& series() const { return series_; }
    // Among the series of `config_index` without spurious elections, returns the one with the least
    // time without a leader. Returns null if there is none with a finite time.
    [[nodiscard]] const Series* Recommended(std::size_t config_index) const;

  private:
    // Runs the trial for the `n`-th seed, counted from 0.
    [[nodiscard]] TrialResult NthTrial(const Series& series, std::size_t n) const;
    [[nodiscard]] bool has_work() const override { return remaining_trial_count() > 0; }
    // Runs trials, spread evenly over all series.
    void RunSlice(std::int64_t event_budget) override;
    [[nodiscard]] std::uint32_t PlannedTrialsOf(const Series& series) const;
    [[nodiscard]] std::size_t RemainingTrialsOf(const Series& series) const;

    ExperimentPlan plan_;
    std::string command_line_;
    std::uint32_t first_seed_;
    std::vector<Series> series_{};
};

}  // namespace raft::verify
