// Formats experiment results as text, statistics and CSV, and exports a trial as a script.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "raft/verify/experiment/experiment_runner.h"

namespace raft::verify {

// Formats a number with up to three decimals, fewer as it grows: "0.042", "12.5", "4800". Returns a
// dash for `kTimedOutValue`.
[[nodiscard]] std::string RoundedText(double number);
// Like `RoundedText`, with the metric's unit if it has one: "147 ms".
[[nodiscard]] std::string MeasuredText(Metric metric, double value);
// Shortens a range for display: "150ms..300ms" becomes "150–300ms". Other values are unchanged.
[[nodiscard]] std::string ShortValue(std::string value);

// Returns a label that distinguishes configuration `config_index` from the plan's others; empty if
// it is the only one.
[[nodiscard]] LocalizedText GroupLabel(const ExperimentRunner& runner, std::size_t config_index);

struct Statistic {
    MsgId name;
    std::string text;
};
// Returns a series' summary statistics. All series of an experiment get the same names.
[[nodiscard]] std::vector<Statistic> StatisticsOf(const ExperimentRunner& runner,
                                                  const Series& series);

// Returns a recommendation for each configuration, or one sentence that runs remain; empty unless
// the metric is `Metric::kAdvice`.
[[nodiscard]] std::vector<LocalizedText> AdviceOf(const ExperimentRunner& runner);
// Returns notes on the results: their sources and what the model leaves out.
[[nodiscard]] std::vector<LocalizedText> CaveatsOf(const ExperimentRunner& runner);

// Returns a header line and one line per trial. The value of a trial that timed out is empty.
[[nodiscard]] std::string CsvOf(const ExperimentRunner& runner);

// Returns the trial with the most spurious elections (`kAdvice`), the lowest throughput
// (`kThroughput`), or otherwise the highest value.
[[nodiscard]] const TrialResult& WorstRun(Metric metric, const Series& series);
[[nodiscard]] LocalizedText DescribeTrial(Metric metric, const TrialResult& run);
// Returns a scenario script that replays `run` and ends with a link back to the experiment.
[[nodiscard]] std::string ScriptOfRun(const ExperimentRunner& runner, const Series& series,
                                      const TrialResult& run);

}  // namespace raft::verify
