// `raftarium experiment`: prints a table, and optionally writes a figure, CSV or the worst run.

#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include "app/cli/common_flags.h"
#include "app/cli/seed_runner.h"
#include "app/cli/subcommands.h"
#include "app/core/scripts/link.h"
#include "app/export/figures/figure_files.h"
#include "app/os/files.h"
#include "app/os/json_line.h"
#include "app/os/terminal.h"
#include "raft/base/text.h"
#include "raft/verify/experiment/experiment_report.h"

namespace app::cli {

namespace {

constexpr Usage kExperimentUsage{
    .help = _(R"(Measures failover time, latency or throughput over many simulated runs.

Usage:
  raftarium experiment MEASURE [NAME VALUE]... [vs NAME VALUE...] [OPTIONS]

It prints a table of statistics; the same arguments always give the same numbers. The extension of
the output file selects its contents:
  .svg .pdf .png          a chart
  .csv, or -o -           one row per run
  .json                   the same as --json
  .raft                   a script that replays the worst run of the first curve

{options}

Exit status: 0 success, 2 usage or I/O error.

Examples:
  $ raftarium experiment figure-16 -o figure-16.pdf
  $ raftarium experiment failover loss 0%,10%,30% vs prevote on

The arguments are those of the script command:

)"),
    .operands_max = Usage::kUnlimited,
    .help_appendix = [](Language language) {
        return raft::sim::Help("experiment", language).value();
    }};

struct ExperimentOptions : SeedOptions {
    ClusterFlags cluster{};
    std::string output_path{};  // Empty: no file is written.
    bool csv = false;
    bool json = false;
    bool in_window = false;
    double width = exports::FigureOptions().width_mm;
    bool serif = false;
    raft::Language language = raft::Language::kEnglish;
};

std::string ResultsTable(const raft::verify::ExperimentRunner& runner, raft::Language language) {
    std::vector<std::vector<std::string>> rows;
    std::size_t group_count = 0;
    for (const raft::verify::Series& series : runner.series()) {
        std::vector<std::string> header{"  " + series.varied_param};
        std::vector<std::string> row{"  " + series.varied_value};
        for (const auto& [name, text] : StatisticsOf(runner, series)) {
            header.emplace_back(name.In(language));
            row.push_back(text);
        }
        if (series.config_index == group_count) {
            const std::string label = GroupLabel(runner, group_count++).In(language);
            rows.push_back({label.empty() ? "" : "\n" + label});
            rows.push_back(header);
        }
        rows.push_back(row);
    }
    const raft::verify::MetricSpec& metric = RowOf(runner.plan().metric);
    const std::vector<raft::LocalizedText> advice = AdviceOf(runner);
    std::string text = (advice.empty() ? metric.axis_label : metric.name).In(language) +
                       ("\n" + FormatTable(rows));
    for (const auto& sentences : {advice, CaveatsOf(runner)}) {
        for (const raft::LocalizedText& sentence : sentences)
            text += "\n" + sentence.In(language) + "\n";
    }
    return text;
}

// The result of every run, by series. Times are in microseconds; null marks a run that timed out.
std::string ResultsJson(const raft::verify::ExperimentRunner& runner) {
    const raft::verify::MetricSpec& metric = RowOf(runner.plan().metric);
    const bool is_time = metric.is_time || runner.plan().metric == raft::verify::Metric::kAdvice;
    const char* const unit = is_time ? "_us" : "";
    const auto number = [](double value) {
        return value == raft::verify::kTimedOutValue ? Json() : Json(value);
    };
    Json all_series = Json::array();
    for (const raft::verify::Series& series : runner.series()) {
        Json runs = Json::array();
        for (const raft::verify::TrialResult& run : series.runs)
            runs.push_back({{"seed", run.seed}, {std::string("value") + unit, number(run.value)}});
        all_series.push_back({{"setting", series.config.TextRelativeTo({}).erase(0, 1)},
                              {std::string("median") + unit, number(series.Median())},
                              {"runs", std::move(runs)}});
    }
    return ToJsonLine({{"measure", metric.keyword}, {"series", std::move(all_series)}}) + "\n";
}

std::string ResultsFile(const raft::verify::ExperimentRunner& runner,
                        const ExperimentOptions& options) {
    if (options.output_path.ends_with(".csv")) return CsvOf(runner);
    if (options.output_path.ends_with(".json")) return ResultsJson(runner);
    if (options.output_path.ends_with(".raft")) {
        const raft::verify::Series& first = runner.series().front();
        return ScriptOfRun(runner, first, WorstRun(runner.plan().metric, first));
    }
    return exports::EncodeFigure(
        exports::DrawFigure(runner, options.language, options.width, options.serif),
        options.output_path.ends_with(".pdf")   ? exports::FigureFormat::kPdf
        : options.output_path.ends_with(".png") ? exports::FigureFormat::kPng
                                                : exports::FigureFormat::kSvg);
}

// Parses the operands. --set and --seeds become parameters that all configurations inherit.
Result<raft::verify::ExperimentPlan> PlanOf(const CommandLine& args,
                                            const ExperimentOptions& options) {
    std::string text;
    for (const std::string& word : args.operands()) text += word + " ";
    if (text.empty()) text = "failover ";
    std::string parameters;
    for (const std::string& line : options.cluster.Lines())
        parameters += line.substr(line.find(' '));
    text.insert(std::min(text.find(" vs "), text.size()), parameters);
    if (args.HasFlag("--seeds") || args.HasFlag("--seed"))
        text += " runs " + std::to_string(options.last_seed);
    raft::sim::TokenReader reader(text, {});
    const raft::verify::ExperimentPlan plan = raft::verify::ReadPlan(reader);
    if (reader.failed()) return Error{reader.error()->text};
    return plan;
}

Result<int> RunExperiment(const CommandLine& args, const raft::verify::ExperimentPlan& plan,
                          ExperimentOptions options) {
    // Some series of a plan may have fewer runs than others, and each needs at least one.
    options.last_seed = plan.FewestRuns();
    if (options.first_seed == 0 || options.first_seed > options.last_seed) {
        return Error{raft::FormatText(_("--seeds must select at least one of the seeds 1..{last}"),
                                      {{"last", options.last_seed}})};
    }
    if (auto error = args.Conflict("--seed", "--seeds")) return *error;
    const std::string extension = std::filesystem::path(options.output_path).extension().string();
    const std::string formats = ".svg, .pdf, .png, .csv, .json, .raft";
    if (!options.output_path.empty() &&
        (extension.empty() || !raft::HasSubstring(formats + ",", extension + ","))) {
        return Error{raft::FormatText(_("cannot write {out}; the supported formats are {formats}"),
                                      {{"out", options.output_path}, {"formats", formats}})};
    }
    const auto writable = CheckOutput(options.output_path, {}, "new" + extension);
    if (!writable.ok()) return Error{writable.error()};

    raft::verify::ExperimentRunner runner(plan, nullptr,
                                          static_cast<std::uint32_t>(options.first_seed));
    runner.FinishWith(
        [&](std::size_t n, const auto& task) { ParallelFor(options.thread_count, n, task); });
    if (options.json) {
        Print(ResultsJson(runner));
    } else if (options.csv) {
        Print(CsvOf(runner));
    } else {
        Print(ResultsTable(runner, options.language));
    }
    if (options.output_path.empty()) return 0;
    const auto written = WriteFileAtomically(options.output_path, ResultsFile(runner, options));
    return written.ok() ? Result<int>(0) : Error{written.error()};
}

}  // namespace

Result<int> ExperimentMain(CommandLine& args, const WindowRunner& run_window) {
    ExperimentOptions options;
    args.Add("--window", options.in_window, _("Open the experiment in the window"));
    args.Add("--csv", options.csv, _("Print CSV instead of a table"));
    args.Add("--json", options.json, _("Print the result as one JSON object"));
    AddOutputFlag(args, options.output_path, _("File to write"));
    AddFigureFlags(args, options.width, options.serif);
    options.cluster.AddTo(args);
    AddSeedRangeFlags(args, options, _("Seeds to run (default: from 1 to the number of runs)"));
    AddJobsFlag(args, options);
    if (auto early_exit = args.Parse(kExperimentUsage)) return *early_exit;
    if (args.operands().empty() && !options.in_window) {
        Print(args.Help());
        return 0;
    }
    if (auto error = args.Conflict("--csv", "--json")) return *error;
    const auto plan = PlanOf(args, options);
    if (!plan.ok()) return Error{plan.error()};

    if (options.in_window) {
        for (const char* const flag : {"--csv", "--json", "--output", "--seed", "--seeds"}) {
            if (auto error = args.Conflict("--window", flag)) return *error;
        }
        const core::Link link{.experiment_arguments = plan.value().Text()};
        return run_window(
            {.start = {.file = core::FormatLink(link)}, .language = args.given_language()});
    }
    if (options.output_path == kStandardOutput) {
        options.output_path.clear();
        options.csv = true;
    }
    options.language = args.language();
    return RunExperiment(args, plan.value(), options);
}

}  // namespace app::cli
