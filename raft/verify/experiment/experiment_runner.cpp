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
        const bool possible =
            range.high <= sim::kMaxDuration && node.heartbeat * quarters / 4 >= sim::kTimerMin;
        if (quarters == 4 || (possible && range.low > node.heartbeat))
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
    const auto beyond = std::ranges::upper_bound(runs, limit, {}, &TrialResult::value);
    return static_cast<double>(beyond - runs.begin()) / static_cast<double>(runs.size());
}

double Series::FractionWithSplitVote() const {
    const auto without = std::ranges::count(runs, 0U, &TrialResult::split_votes);
    return 1 - static_cast<double>(without) / static_cast<double>(runs.size());
}

double Series::DistanceFromPaper() const {
    double distance = 0;
    for (const PaperPoint& point : paper)
        distance = std::max(distance, std::abs(FractionUpTo(point.time) - point.fraction));
    return distance;
}

AvailabilityForecast ForecastOf(const Series& series) {
    constexpr double kDay = 86'400.0 * kSecond;
    double crash_free_time = 0, elections = 0, leaderless = 0, failovers = 0;
    for (const TrialResult& run : series.runs) {
        crash_free_time += static_cast<double>(run.crash_free_time);
        elections += run.elections;
        leaderless += static_cast<double>(run.leaderless);
        if (series.setup.crashes > 0) failovers += run.value;
    }
    const double days = std::max(crash_free_time, 1.0) / kDay;
    const double by_crashes =
        series.setup.crashes * failovers / static_cast<double>(series.runs.size());
    return {days, elections / days, (30 * leaderless / days + by_crashes) / kSecond};
}

ExperimentRunner::ExperimentRunner(ExperimentPlan plan, const ExperimentRunner* previous,
                                   SeedShard seeds)
    : plan_(std::move(plan)), line_("experiment " + plan_.Text()), seeds_(seeds) {
    for (std::size_t group = 0; group < plan_.configs.size(); ++group) {
        const ExperimentConfig& config = plan_.configs[group];
        const ExperimentParam varied = config.varied() != nullptr ? *config.varied()
                                       : plan_.metric == Metric::kAdvice
                                           ? TimeoutsToTry(config)
                                           : ExperimentParam{"", {""}};
        for (const std::string& value : varied.values) {
            series_.push_back({group, varied.name, value, config});
            if (!value.empty()) series_.back().config.Set({varied.name, {value}});
        }
    }
    const bool can_reuse = previous != nullptr && previous->plan_.metric == plan_.metric &&
                           previous->plan_.runs <= plan_.runs &&
                           previous->plan_.FewestRuns() <= plan_.FewestRuns();
    for (Series& series : series_) {
        series.setup = TrialSetupOf(series.config);
        const NodeOptions& node = series.setup.options.node;
        if (plan_.paper && plan_.metric == Metric::kFailover)
            series.paper = PaperCurve({node.election_timeout_min, node.election_timeout_max});
        if (can_reuse) {
            const auto same = std::ranges::find(previous->series_, series.config, &Series::config);
            if (same != previous->series_.end()) series.runs = same->runs;
        }
        if (series.runs.empty()) series.runs.push_back(NthTrial(series, 0));
    }
}

TrialResult ExperimentRunner::NthTrial(const Series& series, std::size_t n) const {
    return RunTrial(plan_.metric, series.setup,
                    seeds_.first + seeds_.step * static_cast<std::uint32_t>(n));
}

std::uint32_t ExperimentRunner::RunsOf(const Series& series) const {
    return WaitsForDrift(series.setup) ? plan_.FewestRuns() : plan_.runs;
}

std::size_t ExperimentRunner::MissingOf(const Series& series) const {
    const auto timed_out = [](const TrialResult& run) { return run.value == kTimedOutValue; };
    if (series.runs.size() == kTimedOutTrialsMax && std::ranges::all_of(series.runs, timed_out))
        return 0;
    return (RunsOf(series) - seeds_.first) / seeds_.step + 1 - series.runs.size();
}

std::size_t ExperimentRunner::missing() const {
    std::size_t count = 0;
    for (const Series& series : series_) count += MissingOf(series);
    return count;
}

void ExperimentRunner::RunSlice(std::int64_t events) {
    constexpr std::uint64_t kSetUpCost = 200;  // Cost of creating a cluster, in events.
    std::vector<std::ptrdiff_t> sorted;
    for (const Series& series : series_) sorted.push_back(std::ssize(series.runs));
    for (std::uint64_t spent = 0; std::cmp_less(spent, events);) {
        Series& next = *std::ranges::max_element(series_, {}, [&](const Series& series) {
            return MissingOf(series) * std::uint64_t{plan_.runs} / RunsOf(series);
        });
        if (MissingOf(next) == 0) break;
        next.runs.push_back(NthTrial(next, next.runs.size()));
        spent += kSetUpCost + next.runs.back().events;
    }
    const auto less = [](const TrialResult& a, const TrialResult& b) { return a.value < b.value; };
    for (std::size_t i = 0; i < series_.size(); ++i) {
        std::vector<TrialResult>& runs = series_[i].runs;
        std::stable_sort(runs.begin() + sorted[i], runs.end(), less);
        std::inplace_merge(runs.begin(), runs.begin() + sorted[i], runs.end(), less);
    }
}

std::optional<float> ExperimentRunner::progress() const {
    return 1 - static_cast<float>(missing()) / static_cast<float>(plan_.runs * series_.size());
}

void ExperimentRunner::FinishWith(const ForEachTask& for_each) {
    if (!for_each) return Finish();
    for (Series& series : series_) {
        while (std::size_t count = MissingOf(series)) {
            const std::size_t done = series.runs.size();
            if (done < kTimedOutTrialsMax) count = std::min(count, kTimedOutTrialsMax - done);
            series.runs.resize(done + count);
            for_each(count,
                     [&](std::size_t i) { series.runs[done + i] = NthTrial(series, done + i); });
        }
        std::ranges::stable_sort(series.runs, {}, &TrialResult::value);
    }
}

const Series* ExperimentRunner::Recommended(std::size_t group) const {
    const Series* best = nullptr;
    double least = kTimedOutValue;
    for (const Series& series : series_) {
        const AvailabilityForecast forecast = ForecastOf(series);
        if (series.group != group || forecast.elections_per_day > 0 ||
            forecast.leaderless_seconds_per_month >= least)
            continue;
        best = &series;
        least = forecast.leaderless_seconds_per_month;
    }
    return best;
}

}  // namespace raft::verify
