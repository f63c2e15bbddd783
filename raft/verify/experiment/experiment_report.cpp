// Formats experiment results as text, statistics, CSV and scripts.

#include "raft/verify/experiment/experiment_report.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "raft/base/text.h"
#include "raft/sim/commands/lesson_commands.h"

namespace raft::verify {

namespace {

// Formats `number` rounded to a multiple of `step` millionths. REQUIRES: number >= 0.
std::string DecimalText(double number, PartsPerMillion step) {
    return sim::PrintRate(std::llround(number * kRatioOne / static_cast<double>(step)) * step);
}

std::string PercentText(double fraction) {
    return DecimalText(100 * fraction, kRatioOne / 10) + "%";
}

double FractionTimedOut(const Series& series) {
    return 1 - series.FractionUpTo(std::numeric_limits<double>::max());
}

LocalizedText AdviceForGroup(const ExperimentRunner& runner, std::size_t config_index) {
    const Series* const best = runner.Recommended(config_index);
    if (best == nullptr)
        return _(
            "None of these settings both keeps a stable leader and recovers from a crash. Try "
            "longer timeouts, more frequent heartbeats, or prevote on.");
    const AvailabilityForecast forecast = ForecastOf(*best);
    // Rule of three: an event not seen in time T has a rate below 3/T, at 95% confidence.
    LocalizedText advice =
        FormatText(_("Best setting: {knob} {value}. It had no unnecessary election in {hours} "
                     "h of simulated time (fewer than {most} per day, with 95% confidence), and "
                     "{seconds} s without a leader in a month with {crashes} crashes."),
                   {{"knob", best->varied_param},
                    {"value", best->varied_value},
                    {"hours", RoundedText(24 * forecast.days_simulated)},
                    {"most", RoundedText(std::ceil(3 / forecast.days_simulated))},
                    {"seconds", RoundedText(forecast.leaderless_seconds_per_month)},
                    {"crashes", best->setup.crashes_per_month}});
    const Series* const next = best + 1;
    const auto timeout = [](const Series* series) {
        return series->setup.options.node.election_timeout_min;
    };
    if (best == &runner.series().back() || next->config_index != config_index ||
        best->varied_param != "election-timeout" || timeout(next) <= timeout(best))
        return advice;
    return FormatText(_("{found} Rarer elections could have been missed; {value} leaves a safety "
                        "margin, with {seconds} s without a leader."),
                      {{"found", advice},
                       {"value", next->varied_value},
                       {"seconds", RoundedText(ForecastOf(*next).leaderless_seconds_per_month)}});
}

}  // namespace

std::string RoundedText(double number) {
    if (number == kTimedOutValue) return "–";
    if (number >= 100) return std::to_string(std::llround(number));
    return DecimalText(number, kRatioOne / (number >= 10 ? 10 : number >= 1 ? 100 : 1000));
}

std::string MeasuredText(Metric metric, double value) {
    if (!RowOf(metric).is_time || value == kTimedOutValue) return RoundedText(value);
    return value >= kSecond ? RoundedText(value / kSecond) + " s"
                            : RoundedText(value / kMillisecond) + " ms";
}

std::string ShortValue(std::string value) {
    const std::size_t dots = value.find("..");
    if (dots == std::string::npos) return value;
    const std::size_t unit_offset = value.find_last_of("0123456789", dots) + 1;
    const bool has_same_unit = value.substr(unit_offset, dots - unit_offset) ==
                               value.substr(value.find_last_of("0123456789") + 1);
    const std::size_t from = has_same_unit ? unit_offset : dots;
    return value.replace(from, dots + 2 - from, "–");
}

static bool IsShared(const ExperimentParam& param, const std::vector<ExperimentConfig>& configs) {
    return std::ranges::all_of(configs, [&](const ExperimentConfig& config) {
        return std::ranges::count(config.params, param) > 0;
    });
}

LocalizedText GroupLabel(const ExperimentRunner& runner, std::size_t config_index) {
    const std::vector<ExperimentConfig>& configs = runner.plan().configs;
    if (configs.size() == 1) return {};
    std::string text;
    // Used only as a fallback, because the series labels already show these values.
    std::string varied_text;
    for (const ExperimentParam& param : configs[config_index].params) {
        if (IsShared(param, configs)) continue;
        const std::string first_value_text = param.name + " " + ShortValue(param.values.front());
        if (param.values.size() > 1) {
            varied_text = first_value_text + " … " + ShortValue(param.values.back());
        } else {
            text += (text.empty() ? "" : ", ") + first_value_text;
        }
    }
    if (text.empty()) text = varied_text;
    return text.empty() ? LocalizedText(_("baseline")) : LocalizedText(text);
}

std::vector<Statistic> StatisticsOf(const ExperimentRunner& runner, const Series& series) {
    const Metric metric = runner.plan().metric;
    if (metric == Metric::kAdvice) {
        const AvailabilityForecast forecast = ForecastOf(series);
        return {
            {_("unnecessary elections per day"), RoundedText(forecast.elections_per_day)},
            {_("leaderless seconds per month"), RoundedText(forecast.leaderless_seconds_per_month)},
            {_("median failover"), MeasuredText(Metric::kFailover, series.Median())},
            {_("hours simulated"), RoundedText(24 * forecast.days_simulated)}};
    }
    const auto quantile_text = [&](double fraction) {
        return MeasuredText(metric, series.Quantile(fraction).value);
    };
    std::vector<Statistic> statistics{
        {_("trials"), std::to_string(series.runs.size())},
        {_("median"), MeasuredText(metric, series.Median())},
        {_("5% to 95%"), series.Quantile(0.05).value == kTimedOutValue
                             ? quantile_text(0.05)
                             : quantile_text(0.05) + " … " + quantile_text(0.95)},
        {_("worst"), MeasuredText(metric, WorstRun(metric, series).value)}};
    if (metric == Metric::kFailover || metric == Metric::kSplitVotes)
        statistics.push_back(
            {_("with a failed election"), PercentText(series.FractionWithSplitVote())});
    if (std::ranges::any_of(runner.series(),
                            [](const Series& other) { return FractionTimedOut(other) > 0; }))
        statistics.push_back({_("timed out"), PercentText(FractionTimedOut(series))});
    if (runner.plan().show_paper_curves) {
        const bool comparable = !series.paper_curve.empty() && FractionTimedOut(series) < 1;
        statistics.push_back(
            {_("deviation from the paper"),
             RoundedText(comparable ? series.DistanceFromPaper() : kTimedOutValue)});
    }
    return statistics;
}

std::vector<LocalizedText> AdviceOf(const ExperimentRunner& runner) {
    std::vector<LocalizedText> sentences;
    if (runner.plan().metric != Metric::kAdvice) return sentences;
    // The best of the first runs is often not the best of all.
    if (runner.remaining_trial_count() > 0)
        return {_("The recommendation appears when all runs have finished.")};
    for (std::size_t config_index = 0; config_index < runner.plan().configs.size();
         ++config_index) {
        const LocalizedText label = GroupLabel(runner, config_index);
        const LocalizedText advice = AdviceForGroup(runner, config_index);
        sentences.push_back(label.empty() ? advice
                                          : FormatText(_("({setting}) {advice}"),
                                                       {{"setting", label}, {"advice", advice}}));
    }
    return sentences;
}

// Names the settings that all curves share. `GroupLabel` and the curves' labels name the others.
static LocalizedText DescribeCluster(const ExperimentPlan& plan) {
    std::vector<std::string> settings;
    for (const ExperimentParam& param : plan.configs.front().params) {
        if (param.values.size() == 1 && IsShared(param, plan.configs))
            settings.push_back(param.name + " " + param.values.front());
    }
    if (settings.empty()) return _("Settings that are not named are those of a new sandbox.");
    return FormatText(
        _("All runs have: {settings}. Settings that are not named are those of a new sandbox."),
        {{"settings", Join(settings, ", ")}});
}

std::vector<LocalizedText> CaveatsOf(const ExperimentRunner& runner) {
    std::vector<LocalizedText> caveats{DescribeCluster(runner.plan())};
    const Metric metric = runner.plan().metric;
    if (runner.plan().show_paper_curves)
        caveats.emplace_back(
            _("The paper's curves: Diego Ongaro, Consensus: Bridging Theory and Practice (2014), "
              "CC BY 4.0. For figure-16, our latencies, disks and clocks were fitted to them, once "
              "for all curves."));
    if (metric == Metric::kAdvice)
        caveats.emplace_back(
            _("Not simulated: bursts of loss, partitions, latency outside the given range, CPU "
              "load, snapshots, and the time that clients need to find a new leader. Leave a "
              "safety margin."));
    if (metric == Metric::kThroughput)
        caveats.emplace_back(
            _("CPU and bandwidth are unlimited here. Throughput is limited by round trips, disks, "
              "max-entries, inflight and the load. At most 1000 commands are pending at once."));
    if (metric == Metric::kCommitLatency || metric == Metric::kReadLatency)
        caveats.emplace_back(
            _("This includes the client's round trip, with the same latency as between servers."));
    const auto reads_by_lease = [](const Series& series) { return NeedsLease(series.setup); };
    if (metric == Metric::kReadLatency && std::ranges::any_of(runner.series(), reads_by_lease))
        caveats.emplace_back(
            _("Reads by lease turn on check-quorum. Unless lease is set, a follower's lease lasts "
              "two thirds of the minimum election timeout."));
    for (const Series& series : runner.series()) {
        if (FractionTimedOut(series) == 0) continue;
        LocalizedText caveat =
            metric == Metric::kMessages
                ? _("Runs that committed nothing have no value (–).")
                : FormatText(
                      _("Some runs timed out (–) after {n} election timeouts or 300,000 events."),
                      {{"n", MaxTimeoutsToWait(series.setup)}});
        if (std::ranges::count(caveats, caveat) == 0) caveats.push_back(std::move(caveat));
    }
    return caveats;
}

std::string CsvOf(const ExperimentRunner& runner) {
    const Metric metric = runner.plan().metric;
    const bool is_advice = metric == Metric::kAdvice;
    const MetricSpec& spec = RowOf(is_advice ? Metric::kFailover : metric);
    const bool has_crash = is_advice || metric == Metric::kFailover;
    const auto ms = [](Micros duration) {
        return sim::PrintRate(duration * (kRatioOne / kMillisecond));
    };
    std::string text =
        std::string("setting,varied,seed,") + spec.keyword + (spec.is_time ? "_ms" : "");
    std::ranges::replace(text, '-', '_');
    text += has_crash ? ",split_votes" : "";
    text += is_advice ? ",calm_ms,needless_elections,leaderless_ms\n" : "\n";
    for (const Series& series : runner.series()) {
        const std::string first_columns =
            series.config.TextRelativeTo({}).erase(0, 1) + "," + series.varied_value + ",";
        for (const TrialResult& run : series.runs) {
            text += first_columns + std::to_string(run.seed) + ",";
            if (run.value != kTimedOutValue)
                text += DecimalText(spec.is_time ? run.value / kMillisecond : run.value,
                                    kRatioOne / 1000);
            if (has_crash) text += "," + std::to_string(run.split_votes);
            if (is_advice)
                text += "," + ms(run.crash_free_time) + "," +
                        std::to_string(run.spurious_elections) + "," + ms(run.leaderless_time);
            text += "\n";
        }
    }
    return text;
}

const TrialResult& WorstRun(Metric metric, const Series& series) {
    if (metric == Metric::kThroughput) return series.runs.front();
    if (metric != Metric::kAdvice) return series.runs.back();
    return *std::ranges::max_element(series.runs.rbegin(), series.runs.rend(), {},
                                     &TrialResult::spurious_elections);
}

LocalizedText DescribeTrial(Metric metric, const TrialResult& run) {
    if (run.value == kTimedOutValue) return _("This run timed out.");
    const FormatArg time{"time", MeasuredText(Metric::kFailover, run.value)};
    if (metric == Metric::kAdvice)
        return FormatText(
            _("Unnecessary elections: {n}. Time without a leader after the crash: {time}."),
            {time, {"n", run.spurious_elections}});
    if (metric == Metric::kFailover)
        return FormatText(_("Time without a leader: {time}. Elections without a winner: {n}."),
                          {time, {"n", run.split_votes}});
    return FormatText(_("{measure}: {value}."), {{"measure", RowOf(metric).axis_label},
                                                 {"value", MeasuredText(metric, run.value)}});
}

std::string ScriptOfRun(const ExperimentRunner& runner, const Series& series,
                        const TrialResult& run) {
    const Metric metric = runner.plan().metric;
    std::vector<sim::Command> commands;
    const TrialResult rerun = RunTrial(metric, series.setup, run.seed, &commands);
    commands.emplace_back(
        sim::LessonLink{InEveryLanguage(_("Back to the experiment")), runner.command_line()});
    commands.emplace_back(sim::Say{DescribeTrial(metric, rerun)});
    const LocalizedText title = FormatText(_("Run {n} of an experiment"), {{"n", run.seed}});
    std::string text = "# title: " + title.english() + "\n";
    for (std::size_t i = 1; i < Languages().size(); ++i)
        text += "# title-" + std::string(Languages()[i]) + ": " +
                title.In(static_cast<Language>(i)) + "\n";
    for (const sim::Command& command : commands) {
        const auto* const say = command.As<sim::Say>();
        text += sim::Print(say != nullptr ? sim::Say{InEveryLanguage(say->text)} : command) + "\n";
    }
    return text;
}

}  // namespace raft::verify
