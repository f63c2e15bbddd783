// Reports a run of a lab solution: as text, and as a JSON trace.
#pragma once

#include <string>

#include "app/lab_tester/lab_run.h"
#include "raft/base/i18n.h"

namespace app::lab_tester {

// The parts of a failure's report.
struct LabReport {
    const char* category = "";   // "safety", "liveness", "program" or "warning".
    raft::MsgId failure_name{};  // The violated property, or the kind of failure.
    std::string detail{};
    // Where the paper states the rule that was likely broken; empty: unknown.
    raft::MsgId rule_citation{};
    std::string text{};        // The timeline, the failure and its likely cause.
    std::string json_trace{};  // The run, in the format of docs/traces.md.
};

// REQUIRES: the run has failed.
[[nodiscard]] LabReport ReportLabFinding(const LabFinding& finding, raft::Language language);

// Describes the result's "warning" or "undecided" in lines of text, or returns "" if it has none.
[[nodiscard]] std::string LabNotice(const LabRun& run, const char* key, raft::Language language);

}  // namespace app::lab_tester
