// Formats a log analysis as human-readable text, as printed by `raftarium explain`.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/logs/cluster_trace.h"
#include "raft/logs/log_analysis.h"
#include "raft/logs/trace_scripts.h"

namespace raft::logs {

// Describes the events and the analysis of one trace, which must outlive the reporter.
class AnalysisReporter {
  public:
    // If `numbered`, servers are called S1, S2, ... as in the visualizer, not by their logged
    // names.
    explicit AnalysisReporter(const ClusterTrace& trace, bool numbered = false)
        : trace_(trace), numbered_(numbered) {}

    // Returns complete sentences that cite the evidence as file:line. If `cite` is false, the
    // citations and the advice on missing evidence are omitted.
    [[nodiscard]] LocalizedText Describe(const LeaderChange& change, bool cite = true) const;
    [[nodiscard]] LocalizedText Describe(const Incident& incident) const;
    // Returns empty text for kinds of event that have no description.
    [[nodiscard]] LocalizedText Describe(const LogEvent& log_event) const;
    // Returns a title such as "etcd, 2026-12-23".
    [[nodiscard]] LocalizedText Title() const;
    // Returns "06:52:06.7" in the logs' time zone, "1.203 s" for JSONL, or "" without timestamps.
    [[nodiscard]] std::string Time(Micros at) const;
    // Returns "?" for `kNobody`.
    [[nodiscard]] std::string Name(NodeId server) const;

    // Returns the full multi-line report for a terminal.
    [[nodiscard]] std::string Text(const LogAnalysis& analysis, Language language) const;
    // Returns the safety section of the report. It is empty for a real system without violations.
    [[nodiscard]] std::string Verdict(std::span<const TraceViolation> trace_violations,
                                      Language language) const;

  private:
    // Replaces S1, S2, ... in `text` with the servers' names.
    [[nodiscard]] std::string WithNames(std::string_view text) const;
    [[nodiscard]] std::string Cited(const Evidence& evidence) const;  // "file:line, file:line"
    [[nodiscard]] LocalizedText Length(Micros length) const;
    [[nodiscard]] LocalizedText DescribeServer(NodeId server) const;
    // Formats one report line. If the date differs from `day`, prepends it and updates `day`.
    [[nodiscard]] std::string Row(Micros at, const std::string& text, std::string& day) const;

    const ClusterTrace& trace_;
    bool numbered_;
};

// Returns the stable name of a cause ("process-ended", "cut-off"; see docs/tools/explain.md), or null
// if the cause is unknown. If the process also ended afterwards, returns "process-ended".
[[nodiscard]] const char* CauseName(const Diagnosis& reason);

}  // namespace raft::logs
