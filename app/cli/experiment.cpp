// `raftarium experiment`: prints a table, and optionally writes a figure, CSV or the worst run.

#include <filesystem>
#include <string>
#include <vector>

#include "app/cli/seed_runner.h"
#include "app/cli/subcommands.h"
#include "app/export/figure_files.h"
#include "app/os/files.h"
#include "app/os/terminal.h"
#include "app/session/session_file.h"
#include "raft/verify/experiment/experiment_report.h"

namespace app {

namespace {

std::string StudyTable(const raft::sim::ExperimentRunner& study, raft::Language language) {
    std::vector<std::vector<std::string>> rows;
    std::size_t groups = 0;
    for (const raft::sim::Series& series : study.series()) {
        std::vector<std::string> head{"  " + series.varied};
        std::vector<std::string> row{"  " + series.value};
        for (const auto& [name, text] : StatisticsOf(study, series)) {
            head.emplace_back(name.In(language));
            row.push_back(text);
        }
        if (series.group == groups) {
            const std::string label = GroupLabel(study, groups++).In(language);
            rows.push_back({label.empty() ? "" : "\n" + label});
            rows.push_back(head);
        }
        rows.push_back(row);
    }
    const raft::sim::MetricSpec& measure = RowOf(study.plan().measure);
    const std::vector<raft::LocalizedText> advice = AdviceOf(study);
    std::string text =
        (advice.empty() ? measure.axis : measure.name).In(language) + ("\n" + FormatTable(rows));
    for (const auto& sentences : {advice, CaveatsOf(study)}) {
        for (const raft::LocalizedText& sentence : sentences)
            text += "\n" + sentence.In(language) + "\n";
    }
    return text;
}

std::string StudyFile(const raft::sim::ExperimentRunner& study, const ExperimentOptions& options) {
    if (options.out.ends_with(".csv")) return CsvOf(study);
    if (options.out.ends_with(".raft")) {
        const raft::sim::Series& first = study.series().front();
        return ScriptOfRun(study, first, WorstRun(study.plan().measure, first));
    }
    return EncodeFigure(DrawFigure(study, options.language, options.width, options.serif),
                        options.out.ends_with(".pdf")   ? FigureFormat::kPdf
                        : options.out.ends_with(".png") ? FigureFormat::kPng
                                                        : FigureFormat::kSvg);
}

}  // namespace

int RunExperiment(const ExperimentOptions& options) {
    if (!options.out.empty()) {
        const std::string example = "new" + std::filesystem::path(options.out).extension().string();
        auto writable = CheckSafeToOverwrite(options.out, {}, example, "");
        if (writable.ok()) writable = CheckWritable(options.out);
        if (!writable.ok()) return ReportError(writable.error(), options.language);
    }
    raft::sim::ExperimentRunner study(raft::sim::ParseValidPlan(options.line), nullptr,
                                      {options.shard, options.shards});
    study.Finish([&](std::size_t n, const auto& task) { ParallelFor(options.jobs, n, task); });
    const std::string text = options.csv ? CsvOf(study) : StudyTable(study, options.language);
    // Only the first shard prints the header, so that the outputs can be concatenated.
    Print(options.shard == 1 ? text : text.substr(text.find('\n') + 1));
    if (options.out.empty()) return 0;
    const auto written = WriteFileAtomically(options.out, StudyFile(study, options));
    return written.ok() ? 0 : ReportError(written.error(), options.language);
}

}  // namespace app
