// Talks to the harness, whose process the solution may end or flood with output at any time.
#include "app/lab_tester/lab_run.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <filesystem>
#include <sstream>

#include "app/os/subprocess.h"
#include "raft/base/i18n.h"
#include "raft/base/minimize.h"
#include "raft/base/text.h"
#include "raft/sim/script/script.h"

namespace app::lab_tester {

namespace {

std::string HarnessRequest(const LabProgram& program, const LabPlan& plan, bool traced) {
    Json request{{"Stage", static_cast<int>(plan.stage)},
                 {"Seed", plan.seed},
                 {"Timing", plan.timing_seed},
                 {"Servers", plan.server_count},
                 {"Trace", traced},
                 {"Warning", plan.warning},
                 {"Module", program.module_folder},
                 {"CallsCondInstall", program.calls_cond_install_snapshot},
                 {"SkipsRepeats", program.skips_repeated_applies}};
    if (plan.steps) request["Steps"] = *plan.steps;
    return ToJsonLine(request) + "\n";
}

Json Undecided(const char* sentence, const std::string& text) {
    return {{"undecided", {{"say", sentence}, {"text", text}}}};
}

// Returns the solution's frames in a traceback of Go, as lab/harness/stacks.go formats them.
Json SolutionFrames(const std::string& module_folder, const std::string& traceback) {
    constexpr std::size_t kFramesMax = 4;
    Json frames = Json::array();
    std::istringstream lines(traceback);
    for (std::string line, call; std::getline(lines, line) && frames.size() < kFramesMax;
         call = line) {
        if (!line.starts_with("\t" + module_folder + "/") || !call.ends_with(')')) continue;
        const std::string location = line.substr(module_folder.size() + 2);
        if (location.starts_with("raftarium_harness/") || location.starts_with("labrpc/")) continue;
        call.resize(call.rfind('('));
        frames.push_back(location.substr(0, location.find(" +0x")) + " " +
                         call.substr(call.find('.', call.rfind('/') + 1) + 1));
    }
    return frames;
}

// Infers the result of a process that wrote none.
Json ResultOfDeath(const std::string& module_folder, const Subprocess::ExitStatus& exit,
                   const std::string& errors) {
    constexpr int kGoCrashStatus = 2;
    if (exit.signal != 0) return Undecided("signal", exit.Text());
    // The solution's own output may lack a final newline, so these need not begin a line.
    std::size_t at = errors.rfind("fatal error: ");
    if (at == std::string::npos) at = errors.rfind("panic: ");
    if (exit.code != kGoCrashStatus || at == std::string::npos) {
        return {{"failure",
                 {{"kind", "exit"}, {"detail", {{"say", "exit-status"}, {"count", exit.code}}}}}};
    }
    const std::string message =
        errors.substr(at, std::min<std::size_t>(errors.find('\n', at) - at, 300));
    const Json frames = SolutionFrames(module_folder, errors.substr(at));
    // These are limits of the simulation or of the machine.
    const auto mentions = [&](const char* part) { return raft::HasSubstring(message, part); };
    if (frames.empty() || mentions("synctest") || mentions("out of memory") ||
        mentions("cannot allocate") || mentions("newosproc"))
        return Undecided("harness-error", message);
    const Json stack{{"state", "running"}, {"count", 1}, {"frames", frames}};
    return {{"failure",
             {{"kind", "panic"},
              {"detail", {{"say", "fatal"}, {"text", message}}},
              {"stacks", Json::array({stack})}}}};
}

// The working directory of one run, for the files that a solution writes.
class RunFolder {
  public:
    explicit RunFolder(const LabProgram& program) {
        static std::atomic<std::uint64_t> count = 0;
        path_ = *program.work_folder + "/run-" + std::to_string(count++);
        std::error_code error;  // It shows when the process is started.
        std::filesystem::create_directory(path_, error);
        for (const std::string& name : program.package_subfolders)
            std::filesystem::create_directory(path_ + "/" + name, error);
    }
    ~RunFolder() {
        std::error_code ignored;
        std::filesystem::remove_all(path_, ignored);
    }
    RunFolder(const RunFolder&) = delete;
    RunFolder& operator=(const RunFolder&) = delete;

    [[nodiscard]] const std::string& path() const { return path_; }

  private:
    std::string path_{};
};

// Moves the harness's lines into `run`.
void ReadHarnessOutput(const std::string& output, LabRun& run) {
    std::istringstream lines(output);
    for (std::string line; std::getline(lines, line);) {
        if (line.starts_with("trace ") || line.starts_with("say ")) {
            run.trace_lines += line + "\n";
            continue;
        }
        Json value = Json::parse(line.substr(line.find(' ') + 1), nullptr, false);
        if (!value.is_object()) continue;
        if (line.starts_with("result ")) {
            run.result = std::move(value);
        } else if (line.starts_with("plan ")) {
            run.plan.server_count = value.value("servers", 0U);
            run.plan.steps = value.value("steps", std::vector<std::string>());
        }
    }
}

// Whether it takes about a second of CPU time to detect this kind of failure.
bool IsCostlyFailure(const std::string& failure) {
    return failure == "spin" || failure == "memory" || failure == "flood";
}

// Removing a step shifts everything after it, so each candidate is tried with several timings.
class LabShrinker {
  public:
    LabShrinker(const LabRunner& runner, LabRun failed_run)
        : runner_(runner), best_run_(std::move(failed_run)), steps_(*best_run_.plan.steps) {}

    LabRun Shrink() {
        raft::Minimizer<std::string> minimizer(
            steps_, [this](std::vector<std::string> fewer_steps) {
                return Try(std::move(fewer_steps), best_run_.plan.server_count);
            });
        Try({}, std::min(best_run_.plan.server_count, 3U));
        for (const std::uint64_t timing_count : {1U, 3U, 10U, 30U}) {
            timings_per_candidate_ = timing_count;
            if (best_run_.plan.server_count > 3) Try(steps_, 3);
            while (!steps_.empty() && minimizer.RemoveChunks(steps_.size() / 2)) {
            }
            for (std::size_t i = 0; i < steps_.size(); ++i) {
                if (!steps_[i].starts_with("command ") || steps_[i] == "command 1") continue;
                std::vector<std::string> simpler_steps = steps_;
                simpler_steps[i] = "command 1";
                Try(std::move(simpler_steps), best_run_.plan.server_count);
            }
        }
        return best_run_;
    }

  private:
    bool Try(std::vector<std::string> steps, std::uint32_t servers) {
        // The budget counts RPCs rather than time, to be deterministic.
        constexpr std::uint64_t kCostMax = 150'000;
        constexpr std::uint64_t kCostOfAStart = 100;
        constexpr std::uint64_t kMillisecondsPerRpc = 100;
        LabPlan plan = best_run_.plan;
        plan.steps = std::move(steps);
        plan.server_count = servers;
        for (std::uint64_t i = 0; i < timings_per_candidate_ && cost_ < kCostMax; ++i) {
            LabRun run = runner_.Run(plan);
            cost_ += kCostOfAStart + run.result.value("inputs", 0U) +
                     run.result.value("milliseconds", 0U) / kMillisecondsPerRpc;
            if (run.result.contains("undecided") || IsCostlyFailure(run.failure_kind()))
                cost_ += kCostMax / 4;
            if (run.failure_kind() == best_run_.failure_kind()) {
                best_run_ = std::move(run);
                steps_ = *plan.steps;
                return true;
            }
            plan.timing_seed = ++last_timing_seed_;
        }
        return false;
    }

    const LabRunner& runner_;
    LabRun best_run_;
    std::vector<std::string> steps_;  // Those of `best_run_`.
    std::uint64_t timings_per_candidate_ = 1;
    std::uint64_t last_timing_seed_ = 0;
    std::uint64_t cost_ = 0;
};

}  // namespace

std::optional<TestStage> ParseTestStage(std::string_view name) {
    const auto found = std::ranges::find(kTestStageNames, name);
    if (found == kTestStageNames.end()) return std::nullopt;
    return static_cast<TestStage>(found - kTestStageNames.begin());
}

std::string LabPlanText(const LabPlan& plan) {
    std::ostringstream text;
    text << raft::sim::kFormatLine << '\n';
    text << "# lab-plan: " << NameOf(plan.stage) << ' ' << plan.seed << ' ' << plan.server_count
         << ' ' << plan.timing_seed << '\n';
    if (!plan.warning.empty()) text << "# lab-warning: " << plan.warning << '\n';
    for (const std::string& step : *plan.steps) text << "# lab-step: " << step << '\n';
    return text.str();
}

Result<LabPlan> ReadLabPlan(const std::string& script) {
    constexpr std::size_t kStepsMax = 1000;
    constexpr std::uint32_t kServersMax = 9;
    constexpr int kNumberMax = 60'000;
    LabPlan plan;
    std::istringstream lines(script);
    std::string line;
    for (int line_number = 1; std::getline(lines, line); ++line_number) {
        if (const auto error = raft::sim::WhyFormatIsUnsupported(line); !error.empty())
            return Error{error};
        std::istringstream words(line.substr(line.find(':') + 1));
        std::string word;
        bool valid = true;
        if (line.starts_with("# lab-plan:")) {
            words >> word >> plan.seed >> plan.server_count >> plan.timing_seed;
            valid =
                ParseTestStage(word) && plan.server_count >= 1 && plan.server_count <= kServersMax;
            plan.stage = ParseTestStage(word).value_or(plan.stage);
            plan.steps.emplace();
        } else if (line.starts_with("# lab-warning:")) {
            words >> plan.warning;
        } else if (line.starts_with("# lab-step:")) {
            int argument = -1;
            words >> word >> argument;
            valid = plan.steps && plan.steps->size() < kStepsMax && argument >= 0 &&
                    argument <= kNumberMax;
            if (valid) plan.steps->push_back(word + " " + std::to_string(argument));
        }
        if (valid && words) continue;
        return Error{raft::FormatText(_("line {line} of the saved run is damaged"),
                                      {{"line", line_number}})};
    }
    if (plan.steps) return plan;
    return Error{_("--replay takes a file written by raftarium test")};
}

std::string LabRun::failure_kind() const {
    return result.contains("failure") ? result["failure"].value("kind", "") : "";
}

LabRun WithWarningAsFailure(LabRun run) {
    const Json warning = run.result["warning"];
    run.plan.warning = warning.value("say", "");
    run.result.erase("warning");
    run.result["failure"] = {{"kind", "warning"}, {"detail", warning}};
    return run;
}

LabRun LabRunner::Run(const LabPlan& plan, bool traced) const {
    LabRun run = RunProcess(plan, traced);
    // An exit status alone could also come from another program that has ended the process.
    if (run.failure_kind() != "exit") return run;
    const Json detail = run.result["failure"]["detail"];
    if (detail["say"] == "exit-status" && RunProcess(plan, traced).failure_kind() != "exit")
        run.result = {{"undecided", detail}};
    return run;
}

LabRun LabRunner::RunProcess(const LabPlan& plan, bool traced) const {
    // The harness has its own limits, in CPU time. These only catch a process that is blocked in a
    // system call, or that writes to our pipe itself.
    constexpr std::chrono::seconds kWallTimeMax{120};
    constexpr std::size_t kEventBytesMax = std::size_t{64} << 20U;
    constexpr std::size_t kOutputBytesMax = std::size_t{1} << 20U;
    LabRun run{.plan = plan, .result = Undecided("blocked", std::to_string(kWallTimeMax.count()))};
    if (canceled_()) return run;
    const RunFolder folder(program_);
    // The garbage collector would reorder goroutines, so it runs only when memory is short.
    Subprocess harness(
        {.arguments = {program_.executable},
         .environment = {"GOMAXPROCS=1", "GOGC=off", "GOMEMLIMIT=400MiB",
                         "GODEBUG=asynctimerchan=0,randautoseed=1", "GOTRACEBACK=single"},
         .working_directory = folder.path(),
         .stdin_fd = Subprocess::kPipe,
         .stdout_fd = Subprocess::kPipe,
         .stderr_fd = Subprocess::kPipe,
         .new_process_group = true});
    if (const std::error_code error = harness.start_error()) {
        run.result = Undecided("harness-error", error.message());
        return run;
    }
    harness.Send(HarnessRequest(program_, plan, traced || !program_.is_deterministic));
    const auto deadline = std::chrono::steady_clock::now() + kWallTimeMax;
    std::string& errors = harness.stderr_buffer();
    while (harness.has_open_output_pipe() || !harness.exit_status()) {
        if (canceled_() || std::chrono::steady_clock::now() > deadline) return run;
        if (harness.stdout_buffer().size() > kEventBytesMax) {
            run.result = Undecided("long-trace", std::to_string(kEventBytesMax >> 20U));
            return run;
        }
        if (!harness.has_pending_input()) harness.CloseInput();
        harness.Poll();
        if (errors.size() > 2 * kOutputBytesMax) errors.erase(0, errors.size() - kOutputBytesMax);
    }
    run.result = Json::object();
    run.solution_output = errors.substr(errors.size() - std::min(errors.size(), kOutputBytesMax));
    ReadHarnessOutput(harness.stdout_buffer(), run);
    if (!run.plan.steps) {  // Some package that the solution imports did not even initialize.
        run.result = Undecided("harness-error",
                               run.solution_output.substr(0, run.solution_output.find('\n')));
    } else if (run.result.empty()) {
        run.result =
            ResultOfDeath(program_.module_folder, *harness.exit_status(), run.solution_output);
    }
    return run;
}

LabRun LabRunner::Replay(LabPlan plan) const {
    LabRun run = Run(plan);
    for (std::uint64_t i = 1; i < kReplayTimingSeedCount && run.failure_kind().empty() &&
                              !run.result.contains("undecided");
         ++i) {
        plan.timing_seed += 1;
        run = Run(plan);
    }
    return run;
}

LabFinding LabRunner::Trace(LabRun failed_run) const {
    constexpr std::uint64_t kAttemptsMax = 50;
    LabFinding finding{.run = std::move(failed_run)};
    LabRun& run = finding.run;
    finding.original_step_count = run.plan.steps->size();
    const bool is_costly = IsCostlyFailure(run.failure_kind());
    LabPlan plan = run.plan;
    for (std::uint64_t i = 0; run.trace_lines.empty() && i < (is_costly ? 1 : kAttemptsMax); ++i) {
        if (LabRun traced = Run(plan, /*traced=*/true);
            traced.failure_kind() == run.failure_kind()) {
            run = std::move(traced);
            if (i == 0 && is_costly)
                finding.is_reproducible = true;  // Where a loop is stopped, varies.
        }
        plan.timing_seed += 1;
    }
    if (!program_.is_deterministic || run.trace_lines.empty() || is_costly) return finding;
    const LabRun second_run = Run(run.plan, /*traced=*/true);
    finding.is_reproducible = second_run.trace_lines == run.trace_lines &&
                              second_run.failure_kind() == run.failure_kind();
    return finding;
}

LabFinding LabRunner::Shrink(LabRun failed_run) const {
    if (IsCostlyFailure(failed_run.failure_kind())) return Trace(std::move(failed_run));
    const std::size_t steps = failed_run.plan.steps->size();
    const std::uint32_t server_count = failed_run.plan.server_count;
    LabFinding finding = Trace(LabShrinker(*this, std::move(failed_run)).Shrink());
    finding.original_step_count = steps;
    finding.original_server_count = server_count;
    return finding;
}

}  // namespace app::lab_tester
