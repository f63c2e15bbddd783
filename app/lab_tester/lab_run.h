// Runs fault plans against a lab solution, and shrinks those that fail. lab/harness/output.go
// defines the JSON values that appear here.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/lab_tester/lab_build.h"
#include "app/os/json_line.h"

namespace app::lab_tester {

// How much of Raft is tested. Each stage after the first adds one kind of step: client commands,
// crashes, snapshots.
enum class TestStage : std::uint8_t { kElections, kLog, kPersistence, kSnapshots };
constexpr std::array<const char*, 4> kTestStageNames = {"elections", "log", "persistence",
                                                        "snapshots"};

// Returns the stage called `name` in `kTestStageNames`, or nullopt.
[[nodiscard]] std::optional<TestStage> ParseTestStage(std::string_view name);
[[nodiscard]] inline const char* NameOf(TestStage stage) {
    return kTestStageNames[static_cast<std::size_t>(stage)];
}

// Everything needed to repeat a run of a lab solution.
struct LabPlan {
    TestStage stage = TestStage::kElections;
    std::uint64_t seed = 0;
    std::uint64_t timing_seed = 0;  // Varies latencies, timeouts and scheduling, but not the steps.
    std::uint32_t server_count = 0;  // 0: chosen by the seed.
    // Each is a verb of lab/harness/steps.go and a number. Default: generated from the seed.
    std::optional<std::vector<std::string>> steps{};
    // The name of a warning, such as "two-votes", that ends the run with a failure of the kind
    // "warning". It can thus be shrunk, saved and replayed like any other. Usually empty.
    std::string warning{};
};

// Serializes a plan that has steps as script comments.
[[nodiscard]] std::string LabPlanText(const LabPlan& plan);
// Parses the plan in such a script. Returns an error if it is missing or malformed.
[[nodiscard]] Result<LabPlan> ReadLabPlan(const std::string& script);

struct LabRun {
    LabPlan plan{};  // With the servers and steps that the seed chose.
    // The harness's result. If the process died without one, its "failure" or "undecided" is
    // inferred from the standard error.
    Json result = Json::object();
    std::string trace_lines{};      // The "trace" and "say" lines; empty unless the run was traced.
    std::string solution_output{};  // The last megabyte of what the solution printed.

    // The kind of failure, such as "election-safety", or "".
    [[nodiscard]] std::string failure_kind() const;
};

// Returns `run` with its warning as its failure; see `LabPlan::warning`. REQUIRES: it has a
// warning.
[[nodiscard]] LabRun WithWarningAsFailure(LabRun run);

// A failing run, ready to be reported.
struct LabFinding {
    LabRun run{};                             // Traced, unless the failure never occurred again.
    std::size_t original_step_count = 0;      // Before shrinking.
    std::uint32_t original_server_count = 0;  // Before shrinking; 0 if it was not shrunk.
    bool is_reproducible = false;             // Whether a second run gave the same trace.
};

// Starts one process for each run. After cancellation, runs end at once and are undecided.
class LabRunner {
  public:
    // How many timings `Replay` tries.
    static constexpr std::uint64_t kReplayTimingSeedCount = 300;

    LabRunner(LabProgram program, CancelCheck canceled)
        : program_(std::move(program)), canceled_(std::move(canceled)) {}

    // A program that is not deterministic is always traced, since the run may not repeat.
    [[nodiscard]] LabRun Run(const LabPlan& plan, bool traced = false) const;
    // Runs a saved plan, and then with other timings, because any change of the code shifts the
    // timing. Returns the first run that fails, or else the last.
    [[nodiscard]] LabRun Replay(LabPlan plan) const;
    // Runs a failed run again, to trace it and to see whether it repeats.
    [[nodiscard]] LabFinding Trace(LabRun failed_run) const;
    // Like `Trace`, after removing steps and servers while the same kind of failure occurs.
    [[nodiscard]] LabFinding Shrink(LabRun failed_run) const;

  private:
    [[nodiscard]] LabRun RunProcess(const LabPlan& plan, bool traced) const;

    LabProgram program_;
    CancelCheck canceled_;
};

}  // namespace app::lab_tester
