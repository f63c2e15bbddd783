// Schedules an experiment's trials and computes statistics over them.

#include "raft/verify/experiment/experiment_runner.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "raft/base/median.h"

namespace raft::verify {

namespace {

// A series stops if this many first trials all timed out: such trials cost the most, and more would
// add nothing.
constexpr std::size_t kTimedOutTrialsMax = 100;

// Returns election timeouts from 1/4 to 16 times the configured range, skipping unusable ones.
ExperimentParam TimeoutsToTry(const ExperimentConfig& config) {
    const NodeOptions node = TrialSetupOf(config).options.node;
    ExperimentParam param{"election-timeout"};
    for (Micros quarters = 1; quarters <= 64; quarters *= 2) {
        const sim::Range range{node.election_timeout_min * quarters / 4,
                               node.election_timeout_max * quarters / 4};
        // A heartbeat given as a fraction of the timeout shrinks with it.
        const bool is_valid = range.high <= sim::kMaxDuration &&
                              node.heartbeat_interval * quarters / 4 >= sim::kMinTimerDuration;
        if (quarters == 4 || (is_valid && range.low > node.heartbeat_interval))
            param.values.push_back(sim::PrintRange(range));
    }
    return param;
}

}  // namespace

const TrialResult& Series::Quantile(double fraction) const {
    const auto rank =
        static_cast<std::size_t>(std::ceil(fraction * static_cast<double>(runs.size())));
    return runs[std::clamp<std::size_t>(rank, 1, runs.size()) - 1];
}

double Series::Median() const {
    return MedianOfSorted(runs, &TrialResult::value);
}

double Series::FractionUpTo(double limit) const {
    const auto first_above = std::ranges::upper_bound(runs, limit, {}, &TrialResult::value);
    return static_cast<double>(first_above - runs.begin()) / static_cast<double>(runs.size());
}

double Series::FractionWithSplitVote() const {
    const auto runs_without_split = std::ranges::count(runs, 0U, &TrialResult::split_votes);
    return 1 - static_cast<double>(runs_without_split) / static_cast<double>(runs.size());
}

double Series::DistanceFromPaper() const {
    double distance = 0;
    for (const PaperPoint& point : paper_curve)
        distance = std::max(
            distance, std::abs(FractionUpTo(point.leaderless_time) - point.cumulative_fraction));
    return distance;
}

AvailabilityForecast ForecastOf(const Series& series) {
    constexpr double kDay = 86'400.0 * kSecond;
    double crash_free_time = 0, elections = 0, leaderless_time = 0, failover_time = 0;
    for (const TrialResult& run : series.runs) {
        crash_free_time += static_cast<double>(run.crash_free_time);
        elections += run.spurious_elections;
        leaderless_time += static_cast<double>(run.leaderless_time);
        if (series.setup.crashes_per_month > 0) failover_time += run.value;
    }
    const double days = std::max(crash_free_time, 1.0) / kDay;
    const double crash_downtime =
        series.setup.crashes_per_month * failover_time / static_cast<double>(series.runs.size());
    return {days, elections / days, (30 * leaderless_time / days + crash_downtime) / kSecond};
}

ExperimentRunner::ExperimentRunner(ExperimentPlan plan, const ExperimentRunner* previous,
                                   std::uint32_t first_seed)
    : plan_(std::move(plan)), command_line_("experiment " + plan_.Text()), first_seed_(first_seed) {
    for (std::size_t config_index = 0; config_index < plan_.configs.size(); ++config_index) {
        const ExperimentConfig& config = plan_.configs[config_index];
        const ExperimentParam varied_param =
            config.varied_param() != nullptr  ? *config.varied_param()
            : plan_.metric == Metric::kAdvice ? TimeoutsToTry(config)
                                              : ExperimentParam{"", {""}};
        for (const std::string& value : varied_param.values) {
            series_.push_back({config_index, varied_param.name, value, config});
            if (!value.empty()) series_.back().config.Set({varied_param.name, {value}});
        }
    }
    const bool can_reuse = previous != nullptr && previous->plan_.metric == plan_.metric &&
                           previous->plan_.run_count <= plan_.run_count &&
                           previous->plan_.FewestRuns() <= plan_.FewestRuns();
    for (Series& series : series_) {
        series.setup = TrialSetupOf(series.config);
        const NodeOptions& node = series.setup.options.node;
        if (plan_.show_paper_curves && plan_.metric == Metric::kFailover)
            series.paper_curve = PaperCurve({node.election_timeout_min, node.election_timeout_max});
        if (can_reuse) {
            const auto matching_series =
                std::ranges::find(previous->series_, series.config, &Series::config);
            if (matching_series != previous->series_.end()) series.runs = matching_series->runs;
        }
        if (series.runs.empty()) series.runs.push_back(NthTrial(series, 0));
    }
}

TrialResult ExperimentRunner::NthTrial(const Series& series, std::size_t n) const {
    return RunTrial(plan_.metric, series.setup, first_seed_ + static_cast<std::uint32_t>(n));
}

std::uint32_t ExperimentRunner::PlannedTrialsOf(const Series& series) const {
    return WaitsForDrift(series.setup) ? plan_.FewestRuns() : plan_.run_count;
}

std::size_t ExperimentRunner::RemainingTrialsOf(const Series& series) const {
    const auto timed_out = [](const TrialResult& run) { return run.value == kTimedOutValue; };
    if (series.runs.size() == kTimedOutTrialsMax && std::ranges::all_of(series.runs, timed_out))
        return 0;
    return PlannedTrialsOf(series) - first_seed_ + 1 - series.runs.size();
}

std::size_t ExperimentRunner::remaining_trial_count() const {
    std::size_t count = 0;
    for (const Series& series : series_) count += RemainingTrialsOf(series);
    return count;
}

void ExperimentRunner::RunSlice(std::int64_t event_budget) {
    constexpr std::uint64_t kSetUpCost = 200;  // Cost of creating a cluster, in events.
    std::vector<std::ptrdiff_t> sorted_counts;
    for (const Series& series : series_) sorted_counts.push_back(std::ssize(series.runs));
    for (std::uint64_t events_spent = 0; std::cmp_less(events_spent, event_budget);) {
        Series& next = *std::ranges::max_element(series_, {}, [&](const Series& series) {
            return RemainingTrialsOf(series) * std::uint64_t{plan_.run_count} /
                   PlannedTrialsOf(series);
        });
        if (RemainingTrialsOf(next) == 0) break;
        next.runs.push_back(NthTrial(next, next.runs.size()));
        events_spent += kSetUpCost + next.runs.back().event_count;
    }
    const auto less = [](const TrialResult& a, const TrialResult& b) { return a.value < b.value; };
    for (std::size_t i = 0; i < series_.size(); ++i) {
        std::vector<TrialResult>& runs = series_[i].runs;
        std::stable_sort(runs.begin() + sorted_counts[i], runs.end(), less);
        std::inplace_merge(runs.begin(), runs.begin() + sorted_counts[i], runs.end(), less);
    }
}

std::optional<float> ExperimentRunner::progress() const {
    return 1 - static_cast<float>(remaining_trial_count()) /
                   static_cast<float>(plan_.run_count * series_.size());
}

void ExperimentRunner::FinishWith(const ForEachTask& for_each) {
    if (!for_each) return Finish();
    for (Series& series : series_) {
        while (std::size_t count = RemainingTrialsOf(series)) {
            const std::size_t done_count = series.runs.size();
            if (done_count < kTimedOutTrialsMax)
                count = std::min(count, kTimedOutTrialsMax - done_count);
            series.runs.resize(done_count + count);
            for_each(count, [&](std::size_t i) {
                series.runs[done_count + i] = NthTrial(series, done_count + i);
            });
        }
        std::ranges::stable_sort(series.runs, {}, &TrialResult::value);
    }
}

const Series* ExperimentRunner::Recommended(std::size_t config_index) const {
    const Series* best = nullptr;
    double least_downtime = kTimedOutValue;
    for (const Series& series : series_) {
        const AvailabilityForecast forecast = ForecastOf(series);
        if (series.config_index != config_index || forecast.elections_per_day > 0 ||
            forecast.leaderless_seconds_per_month >= least_downtime)
            continue;
        best = &series;
        least_downtime = forecast.leaderless_seconds_per_month;
    }
    return best;
}

}  // namespace raft::verify
