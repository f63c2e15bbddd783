// Describes the results of a JSON trace in words.
#pragma once

#include <string>

#include "raft/json_trace/trace_run.h"

namespace raft::json_trace {

// Returns the result of the run, without the details of its failures. It never says that a
// property holds if the test failed, a rule may be broken, or a part of the trace was not read.
[[nodiscard]] LocalizedText Conclusion(const TraceRun& run);

// Returns a short sentence that says which property is violated, or that a rule is broken.
// REQUIRES: `failure` is one of these.
[[nodiscard]] LocalizedText Headline(const TraceFailure& failure);
// Describes such a failure in full, with its line.
[[nodiscard]] LocalizedText DescribeFault(const TraceRun& run, const TraceFailure& failure);

// Describes a failure that the test reports, with the line of `file` that reports it.
[[nodiscard]] LocalizedText DescribeTestFailure(const TraceFailure& failure,
                                                const std::string& file);

// Returns lines with the run's faults and failures, each with its line, or else with its conclusion
// and what was not checked.
[[nodiscard]] std::string RunReport(const TraceRun& run, Language language);

// Returns the report on `run`, followed by the test failures in the rest of `trace` and the
// conclusion of every run. REQUIRES: `run` is one of `trace.runs`.
[[nodiscard]] std::string TraceReport(const Trace& trace, const TraceRun& run, Language language);

}  // namespace raft::json_trace
