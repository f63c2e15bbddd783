// Formats experiment results as text, statistics, CSV and scripts.

#include "raft/sim/experiment/study_report.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <limits>

#include "raft/sim/language/teaching_commands.h"

namespace raft::sim {

namespace {

// Formats `number` rounded to a multiple of `step` millionths. REQUIRES: number >= 0.
std::string DecimalText(double number, Millionths step) {
    return PrintRate(std::llround(number * kWhole / static_cast<double>(step)) * step);
}

std::string PercentText(double share) {
    return DecimalText(100 * share, kWhole / 10) + "%";
}

double ShareGivenUp(const Series& series) {
    return 1 - series.ShareUpTo(std::numeric_limits<double>::max());
}

// Expands `phrase` to a literal text per language, so that it can be written to a script.
Phrase InEveryLanguage(const Phrase& phrase) {
    Phrase written(phrase.english());
    for (std::size_t i = 1; i < Languages().size(); ++i)
        written.Write(static_cast<Language>(i), phrase.In(static_cast<Language>(i)));
    return written;
}

Phrase AdviceForGroup(const Study& study, std::size_t group) {
    const Series* const best = study.Advised(group);
    if (best == nullptr)
        return _(
            "None of these both keeps its leader and finds a new one. Try longer timeouts, a "
            "faster heartbeat, or prevote on.");
    const Forecast forecast = ForecastOf(*best);
    // Rule of three: an event not seen in time T has a rate below 3/T, at 95% confidence.
    Phrase found =
        Fill(_("Best here: {knob} {value}. No needless election in {hours} simulated hours (so "
               "fewer than {most} a day, at 95%), and {seconds} s without a leader in a month "
               "with {crashes} crashes."),
             {{"knob", best->varied},
              {"value", best->value},
              {"hours", RoundedText(24 * forecast.days_watched)},
              {"most", RoundedText(std::ceil(3 / forecast.days_watched))},
              {"seconds", RoundedText(forecast.seconds_a_month)},
              {"crashes", best->setup.crashes}});
    const Series* const next = best + 1;
    const auto timeout = [](const Series* one) {
        return one->setup.options.node.election_timeout_min;
    };
    if (best == &study.series().back() || next->group != group ||
        best->varied != "election-timeout" || timeout(next) <= timeout(best))
        return found;
    return Fill(
        _("{found} Rarer ones would not have shown: {value} leaves a margin, at {seconds} s."),
        {{"found", found},
         {"value", next->value},
         {"seconds", RoundedText(ForecastOf(*next).seconds_a_month)}});
}

}  // namespace

std::string RoundedText(double number) {
    if (number == kGivenUp) return "–";
    if (number >= 100) return std::to_string(std::llround(number));
    return DecimalText(number, kWhole / (number >= 10 ? 10 : number >= 1 ? 100 : 1000));
}

std::string MeasuredText(Measure measure, double value) {
    if (!RowOf(measure).is_time || value == kGivenUp) return RoundedText(value);
    return value >= kSecond ? RoundedText(value / kSecond) + " s"
                            : RoundedText(value / kMillisecond) + " ms";
}

std::string ShortValue(std::string value) {
    const std::size_t dots = value.find("..");
    if (dots == std::string::npos) return value;
    const std::size_t unit = value.find_last_of("0123456789", dots) + 1;
    const bool same =
        value.substr(unit, dots - unit) == value.substr(value.find_last_of("0123456789") + 1);
    const std::size_t from = same ? unit : dots;
    return value.replace(from, dots + 2 - from, "–");
}

Phrase GroupLabel(const Study& study, std::size_t group) {
    const std::vector<Setting>& settings = study.plan().settings;
    if (settings.size() == 1) return {};
    std::string text;
    // Used only as a fallback, because the series labels already show these values.
    std::string varied;
    for (const Knob& knob : settings[group].knobs) {
        const auto has = [&](const Setting& other) {
            return std::ranges::count(other.knobs, knob) > 0;
        };
        if (std::ranges::all_of(settings, has)) continue;
        const std::string first = knob.name + " " + ShortValue(knob.values.front());
        if (knob.values.size() > 1) {
            varied = first + " … " + ShortValue(knob.values.back());
        } else {
            text += (text.empty() ? "" : ", ") + first;
        }
    }
    if (text.empty()) text = varied;
    return text.empty() ? Phrase(_("baseline")) : Phrase(text);
}

std::vector<Statistic> StatisticsOf(const Study& study, const Series& series) {
    const Measure measure = study.plan().measure;
    if (measure == Measure::kAdvice) {
        const Forecast forecast = ForecastOf(series);
        return {{_("needless elections a day"), RoundedText(forecast.elections_a_day)},
                {_("seconds leaderless a month"), RoundedText(forecast.seconds_a_month)},
                {_("median failover"), MeasuredText(Measure::kFailover, series.Median())},
                {_("hours simulated"), RoundedText(24 * forecast.days_watched)}};
    }
    const auto at = [&](double share) {
        return MeasuredText(measure, series.Quantile(share).value);
    };
    std::vector<Statistic> all{
        {_("trials"), std::to_string(series.runs.size())},
        {_("median"), MeasuredText(measure, series.Median())},
        {_("5% to 95%"),
         series.Quantile(0.05).value == kGivenUp ? at(0.05) : at(0.05) + " … " + at(0.95)},
        {_("worst"), MeasuredText(measure, WorstRun(measure, series).value)}};
    if (measure == Measure::kFailover || measure == Measure::kSplitVotes)
        all.push_back({_("with a failed election"), PercentText(series.ShareWithFailedElection())});
    if (std::ranges::any_of(study.series(),
                            [](const Series& one) { return ShareGivenUp(one) > 0; }))
        all.push_back({_("given up"), PercentText(ShareGivenUp(series))});
    if (study.plan().paper) {
        const bool comparable = !series.paper.empty() && ShareGivenUp(series) < 1;
        all.push_back({_("off the paper by"),
                       RoundedText(comparable ? series.DistanceFromPaper() : kGivenUp)});
    }
    return all;
}

std::vector<Phrase> AdviceOf(const Study& study) {
    std::vector<Phrase> all;
    if (study.plan().measure != Measure::kAdvice) return all;
    for (std::size_t group = 0; group < study.plan().settings.size(); ++group) {
        const Phrase label = GroupLabel(study, group);
        const Phrase advice = AdviceForGroup(study, group);
        all.push_back(label.empty() ? advice
                                    : Fill(_("({setting}) {advice}"),
                                           {{"setting", label}, {"advice", advice}}));
    }
    return all;
}

std::vector<Phrase> CaveatsOf(const Study& study) {
    std::vector<Phrase> all;
    const Measure measure = study.plan().measure;
    if (study.plan().paper)
        all.emplace_back(
            _("The paper's curves: Diego Ongaro, Consensus: Bridging Theory and Practice (2014), "
              "CC BY 4.0. For figure-16, our latencies, disks and clocks were fitted to them, once "
              "for all curves."));
    if (measure == Measure::kAdvice)
        all.emplace_back(
            _("Left out: losses in bursts, partitions, latency beyond its range, busy processors, "
              "snapshots, and the time that clients need to find a new leader. Leave a margin."));
    if (measure == Measure::kThroughput)
        all.emplace_back(
            _("Processors and bandwidth have no limit here; round trips, disks, max-entries, "
              "inflight and the load have. At most 1000 commands wait at once."));
    if (measure == Measure::kCommitLatency || measure == Measure::kReadLatency)
        all.emplace_back(
            _("The client's way there and back is part of it, with the same latency as between "
              "servers."));
    for (const Series& one : study.series()) {
        if (ShareGivenUp(one) == 0) continue;
        Phrase why = measure == Measure::kMessages
                         ? _("Runs that committed nothing have no value (–).")
                         : Fill(_("Some runs were given up (–), after {n} election timeouts or "
                                  "300,000 events."),
                                {{"n", PatienceOf(one.setup)}});
        if (std::ranges::count(all, why) == 0) all.push_back(std::move(why));
    }
    return all;
}

std::string CsvOf(const Study& study) {
    const Measure measure = study.plan().measure;
    const bool advice = measure == Measure::kAdvice;
    const MeasureRow& row = RowOf(advice ? Measure::kFailover : measure);
    const bool crashes = advice || measure == Measure::kFailover;
    const auto ms = [](Micros length) { return PrintRate(length * (kWhole / kMillisecond)); };
    std::string text = std::string("setting,varied,seed,") + row.word + (row.is_time ? "_ms" : "");
    std::ranges::replace(text, '-', '_');
    text += crashes ? ",split_votes" : "";
    text += advice ? ",calm_ms,needless_elections,leaderless_ms\n" : "\n";
    for (const Series& series : study.series()) {
        const std::string head =
            series.setting.TextAfter({}).erase(0, 1) + "," + series.value + ",";
        for (const TrialResult& run : series.runs) {
            text += head + std::to_string(run.seed) + ",";
            if (run.value != kGivenUp)
                text +=
                    DecimalText(row.is_time ? run.value / kMillisecond : run.value, kWhole / 1000);
            if (crashes) text += "," + std::to_string(run.split_votes);
            if (advice)
                text += "," + ms(run.calm) + "," + std::to_string(run.elections) + "," +
                        ms(run.leaderless);
            text += "\n";
        }
    }
    return text;
}

const TrialResult& WorstRun(Measure measure, const Series& series) {
    if (measure == Measure::kThroughput) return series.runs.front();
    if (measure != Measure::kAdvice) return series.runs.back();
    return *std::ranges::max_element(series.runs.rbegin(), series.runs.rend(), {},
                                     &TrialResult::elections);
}

Phrase SummaryOfRun(Measure measure, const TrialResult& run) {
    if (run.value == kGivenUp) return _("This run was given up.");
    const Gap time{"time", MeasuredText(Measure::kFailover, run.value)};
    if (measure == Measure::kAdvice)
        return Fill(_("Needless elections: {n}. After the crash, {time} without a leader."),
                    {time, {"n", run.elections}});
    if (measure == Measure::kFailover)
        return Fill(_("{time} without a leader. Elections that nobody won: {n}."),
                    {time, {"n", run.split_votes}});
    return Fill(_("{measure}: {value}."),
                {{"measure", RowOf(measure).axis}, {"value", MeasuredText(measure, run.value)}});
}

std::string ScriptOfRun(const Study& study, const Series& series, const TrialResult& run) {
    const Measure measure = study.plan().measure;
    std::vector<Command> commands;
    const TrialResult again = RunTrial(measure, series.setup, run.seed, &commands);
    commands.emplace_back(PageLink{InEveryLanguage(_("Back to the experiment")), study.line()});
    commands.emplace_back(Say{SummaryOfRun(measure, again)});
    const Phrase title = Fill(_("Run {n} of an experiment"), {{"n", run.seed}});
    std::string text = "# title: " + title.english() + "\n";
    for (std::size_t i = 1; i < Languages().size(); ++i)
        text += "# title-" + std::string(Languages()[i]) + ": " +
                title.In(static_cast<Language>(i)) + "\n";
    for (const Command& command : commands) {
        const auto* const say = command.As<Say>();
        text += Print(say != nullptr ? Say{InEveryLanguage(say->text)} : command) + "\n";
    }
    return text;
}

}  // namespace raft::sim
