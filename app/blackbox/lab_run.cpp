// Talks to the harness, whose process the solution may end or flood with output at any time.
#include "app/blackbox/lab_run.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <filesystem>
#include <sstream>

#include "app/blackbox/server_pool.h"
#include "app/os/subprocess.h"
#include "raft/base/i18n.h"
#include "raft/base/minimize.h"
#include "raft/sim/script/script.h"

namespace app::blackbox {

namespace {

std::string HarnessRequest(const LabProgram& program, const LabPlan& plan, bool traced) {
    Json request{{"Stage", static_cast<int>(plan.stage)},
                 {"Seed", plan.seed},
                 {"Timing", plan.timing},
                 {"Servers", plan.servers},
                 {"Trace", traced},
                 {"Module", program.module},
                 {"CallsCondInstall", program.calls_cond_install},
                 {"SkipsRepeats", program.skips_repeats}};
    if (plan.steps) request["Steps"] = *plan.steps;
    return Line(request) + "\n";
}

Json Undecided(const char* sentence, const std::string& text) {
    return {{"undecided", {{"say", sentence}, {"text", text}}}};
}

// Returns the solution's frames in a traceback of Go, as lab/harness/stacks.go formats them.
Json SolutionFrames(const std::string& module, const std::string& traceback) {
    constexpr std::size_t kFramesMax = 4;
    Json frames = Json::array();
    std::istringstream lines(traceback);
    for (std::string line, call; std::getline(lines, line) && frames.size() < kFramesMax;
         call = line) {
        if (!line.starts_with("\t" + module + "/") || !call.ends_with(')')) continue;
        const std::string place = line.substr(module.size() + 2);
        if (place.starts_with("raftarium_harness/") || place.starts_with("labrpc/")) continue;
        call.resize(call.rfind('('));
        frames.push_back(place.substr(0, place.find(" +0x")) + " " +
                         call.substr(call.find('.', call.rfind('/') + 1) + 1));
    }
    return frames;
}

// Infers the result of a process that wrote none.
Json ResultOfDeath(const std::string& module, const Subprocess::Exit& exit,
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
    const Json frames = SolutionFrames(module, errors.substr(at));
    // These are limits of the simulation or of the machine.
    const auto mentions = [&](const char* part) { return message.find(part) != std::string::npos; };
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
        path_ = *program.folder + "/run-" + std::to_string(count++);
        std::error_code error;  // It shows when the process is started.
        std::filesystem::create_directory(path_, error);
        for (const std::string& name : program.subfolders)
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
            run.events += line + "\n";
            continue;
        }
        Json value = Json::parse(line.substr(line.find(' ') + 1), nullptr, false);
        if (!value.is_object()) continue;
        if (line.starts_with("result ")) {
            run.result = std::move(value);
        } else if (line.starts_with("plan ")) {
            run.plan.servers = value.value("servers", 0U);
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
    LabShrinker(const LabRunner& runner, LabRun failed)
        : runner_(runner), best_(std::move(failed)), steps_(*best_.plan.steps) {}

    LabRun Shrink() {
        raft::Minimizer<std::string> minimizer(steps_, [this](std::vector<std::string> fewer) {
            return Try(std::move(fewer), best_.plan.servers);
        });
        Try({}, std::min(best_.plan.servers, 3U));
        for (const std::uint64_t timings : {1U, 3U, 10U, 30U}) {
            timings_ = timings;
            if (best_.plan.servers > 3) Try(steps_, 3);
            while (!steps_.empty() && minimizer.RemoveChunks(steps_.size() / 2)) {
            }
            for (std::size_t i = 0; i < steps_.size(); ++i) {
                if (!steps_[i].starts_with("command ") || steps_[i] == "command 1") continue;
                std::vector<std::string> simpler = steps_;
                simpler[i] = "command 1";
                Try(std::move(simpler), best_.plan.servers);
            }
        }
        return best_;
    }

  private:
    bool Try(std::vector<std::string> steps, std::uint32_t servers) {
        // The budget counts RPCs rather than time, to be deterministic.
        constexpr std::uint64_t kCostMax = 150'000;
        constexpr std::uint64_t kCostOfAStart = 100;
        constexpr std::uint64_t kMillisecondsPerRpc = 100;
        LabPlan plan = best_.plan;
        plan.steps = std::move(steps);
        plan.servers = servers;
        for (std::uint64_t i = 0; i < timings_ && cost_ < kCostMax; ++i) {
            LabRun run = runner_.Run(plan);
            cost_ += kCostOfAStart + run.result.value("inputs", 0U) +
                     run.result.value("milliseconds", 0U) / kMillisecondsPerRpc;
            if (run.result.contains("undecided") || IsCostlyFailure(run.failure()))
                cost_ += kCostMax / 4;
            if (run.failure() == best_.failure()) {
                best_ = std::move(run);
                steps_ = *plan.steps;
                return true;
            }
            plan.timing = ++last_timing_;
        }
        return false;
    }

    const LabRunner& runner_;
    LabRun best_;
    std::vector<std::string> steps_;  // Those of `best_`.
    std::uint64_t timings_ = 1;
    std::uint64_t last_timing_ = 0;
    std::uint64_t cost_ = 0;
};

}  // namespace

std::string LabPlanText(const LabPlan& plan) {
    std::ostringstream text;
    text << raft::sim::kFormatLine << '\n';
    text << "# lab-plan: " << NameOf(plan.stage) << ' ' << plan.seed << ' ' << plan.servers << ' '
         << plan.timing << '\n';
    for (const std::string& step : *plan.steps) text << "# lab-step: " << step << '\n';
    return text.str();
}

Result<LabPlan> ReadLabPlan(const std::string& script) {
    constexpr std::size_t kStepsMax = 1000;
    constexpr int kNumberMax = 60'000;
    LabPlan plan;
    std::istringstream lines(script);
    std::string line;
    for (int number = 1; std::getline(lines, line); ++number) {
        if (const auto why = raft::sim::WhyFormatIsUnsupported(line); !why.empty())
            return Error{why};
        std::istringstream words(line.substr(line.find(':') + 1));
        std::string word;
        bool valid = true;
        if (line.starts_with("# lab-plan:")) {
            words >> word >> plan.seed >> plan.servers >> plan.timing;
            valid = ParseTestLevel(word) && plan.servers >= 1 && plan.servers <= kTestServersMax;
            plan.stage = ParseTestLevel(word).value_or(plan.stage);
            plan.steps.emplace();
        } else if (line.starts_with("# lab-step:")) {
            int argument = -1;
            words >> word >> argument;
            valid = plan.steps && plan.steps->size() < kStepsMax && argument >= 0 &&
                    argument <= kNumberMax;
            if (valid) plan.steps->push_back(word + " " + std::to_string(argument));
        }
        if (valid && words) continue;
        return Error{
            raft::FormatText(_("line {line} of the saved run is damaged"), {{"line", number}})};
    }
    if (plan.steps) return plan;
    return Error{_("--replay with a lab folder takes a file that raftarium test wrote for a lab")};
}

std::string LabRun::failure() const {
    return result.contains("failure") ? result["failure"].value("kind", "") : "";
}

LabRun LabRunner::Run(const LabPlan& plan, bool traced) const {
    LabRun run = RunProcess(plan, traced);
    // An exit status alone could also come from another program that has ended the process.
    if (run.failure() != "exit") return run;
    const Json detail = run.result["failure"]["detail"];
    if (detail["say"] == "exit-status" && RunProcess(plan, traced).failure() != "exit")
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
         .directory = folder.path(),
         .input = Subprocess::kPipe,
         .output = Subprocess::kPipe,
         .errors = Subprocess::kPipe,
         .own_group = true});
    if (const std::error_code error = harness.start_error()) {
        run.result = Undecided("harness-error", error.message());
        return run;
    }
    harness.Send(HarnessRequest(program_, plan, traced || !program_.deterministic));
    const auto deadline = std::chrono::steady_clock::now() + kWallTimeMax;
    std::string& errors = harness.errors();
    while (harness.receiving() || !harness.exit()) {
        if (canceled_() || std::chrono::steady_clock::now() > deadline) return run;
        if (harness.output().size() > kEventBytesMax) {
            run.result = Undecided("long-trace", std::to_string(kEventBytesMax >> 20U));
            return run;
        }
        if (!harness.sending()) harness.CloseInput();
        harness.Poll();
        if (errors.size() > 2 * kOutputBytesMax) errors.erase(0, errors.size() - kOutputBytesMax);
    }
    run.result = Json::object();
    run.output = errors.substr(errors.size() - std::min(errors.size(), kOutputBytesMax));
    ReadHarnessOutput(harness.output(), run);
    if (!run.plan.steps) {  // Some package that the solution imports did not even initialize.
        run.result = Undecided("harness-error", run.output.substr(0, run.output.find('\n')));
    } else if (run.result.empty()) {
        run.result = ResultOfDeath(program_.module, *harness.exit(), run.output);
    }
    return run;
}

LabRun LabRunner::Replay(LabPlan plan) const {
    LabRun run = Run(plan);
    for (std::uint64_t i = 1;
         i < kReplayTimings && run.failure().empty() && !run.result.contains("undecided"); ++i) {
        plan.timing += 1;
        run = Run(plan);
    }
    return run;
}

LabFinding LabRunner::Trace(LabRun failed) const {
    constexpr std::uint64_t kAttemptsMax = 50;
    LabFinding finding{.run = std::move(failed)};
    LabRun& run = finding.run;
    finding.original_steps = run.plan.steps->size();
    const bool costly = IsCostlyFailure(run.failure());
    LabPlan plan = run.plan;
    for (std::uint64_t i = 0; run.events.empty() && i < (costly ? 1 : kAttemptsMax); ++i) {
        if (LabRun traced = Run(plan, /*traced=*/true); traced.failure() == run.failure()) {
            run = std::move(traced);
            if (i == 0 && costly) finding.repeats = true;  // Where a loop is stopped, varies.
        }
        plan.timing += 1;
    }
    if (!program_.deterministic || run.events.empty() || costly) return finding;
    const LabRun again = Run(run.plan, /*traced=*/true);
    finding.repeats = again.events == run.events && again.failure() == run.failure();
    return finding;
}

LabFinding LabRunner::Shrink(LabRun failed) const {
    if (IsCostlyFailure(failed.failure())) return Trace(std::move(failed));
    const std::size_t steps = failed.plan.steps->size();
    LabFinding finding = Trace(LabShrinker(*this, std::move(failed)).Shrink());
    finding.original_steps = steps;
    return finding;
}

}  // namespace app::blackbox
