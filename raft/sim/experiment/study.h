// An experiment under way: its runs so far, and what they add up to.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/sim/experiment/figure_16.h"
#include "raft/sim/experiment/plan.h"

namespace raft::sim {

// The runs of one setting with one value of its varied knob. REQUIRES, of all functions: it has
// one.
struct Series {
    std::size_t group = 0;  // Which of the plan's settings.
    std::string varied{};   // The knob's name,
    std::string value{};    // and its value; both empty where none is varied.
    Setting setting{};
    TrialSetup setup{};
    std::vector<PaperPoint> paper{};
    std::vector<TrialResult> runs{};  // In order of value, then of seed.

    // The first run that this share of all, 0 to 1, does not exceed.
    [[nodiscard]] const TrialResult& Quantile(double share) const;
    // The middle value, or the mean of the two middle values for an even number of runs. kGivenUp
    // if either of them is.
    [[nodiscard]] double Median() const;
    // The share of runs with this value or less.
    [[nodiscard]] double ShareUpTo(double most) const;
    [[nodiscard]] double ShareWithFailedElection() const;
    // The greatest difference of shares from the paper's curve (Kolmogorov-Smirnov), at its points.
    [[nodiscard]] double DistanceFromPaper() const;
};

// What the runs of Measure::kAdvice come to. A month has thirty days.
struct Forecast {
    double days_watched = 0;
    double elections_a_day = 0;  // Without a crash.
    double seconds_a_month = 0;  // Without a leader, crashes included; kGivenUp if a failover was.
};
[[nodiscard]] Forecast ForecastOf(const Series& series);

// The seeds first, first + step, ... up to the plan's number of runs: a shard of them.
struct StudySeeds {
    std::uint32_t first = 1;
    std::uint32_t step = 1;
};

class Study {
  public:
    // Takes over the runs of `before` that are the same. Every series has a run at once.
    // REQUIRES: seeds.first <= plan.FewestRuns(), and `before` has the same seeds.
    explicit Study(ExperimentPlan plan, const Study* before = nullptr, StudySeeds seeds = {});

    // Adds runs, evenly to all series, for about this many events.
    void Work(std::uint64_t events);
    void Finish();
    // How many runs are still to come.
    [[nodiscard]] std::size_t missing() const;

    [[nodiscard]] const ExperimentPlan& plan() const { return plan_; }
    // That plan as it is typed: "experiment failover".
    [[nodiscard]] const std::string& line() const { return line_; }
    // In order of group.
    [[nodiscard]] const std::vector<Series>& series() const { return series_; }
    // Of the group's series without a needless election, the one that is led longest; else null.
    [[nodiscard]] const Series* Advised(std::size_t group) const;

  private:
    [[nodiscard]] std::uint32_t RunsOf(const Series& series) const;
    [[nodiscard]] std::size_t MissingOf(const Series& series) const;

    ExperimentPlan plan_;
    std::string line_;
    StudySeeds seeds_;
    std::vector<Series> series_{};
};

}  // namespace raft::sim
