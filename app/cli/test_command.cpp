// `raftarium test`: runs each level on all cores, and stops after the first level that fails.
#include <unistd.h>
#include <algorithm>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <thread>

#include "app/blackbox/test_report.h"
#include "app/cli/subcommands.h"
#include "app/os/files.h"
#include "app/os/terminal.h"
#include "app/os/worker_pool.h"
#include "app/session/json.h"

namespace app {

namespace blackbox {

namespace {

volatile std::sig_atomic_t test_interrupted = 0;

Json FindingJson(const TestFinding& finding, Language language) {
    constexpr const char* kPromises[] = {"safety", "liveness", "program"};
    const TestRun& test_run = finding.test_run;
    const ServerTurn* const deviating = test_run.FirstDeviation();
    return {{"kind", "failure"},
            {"stage", NameOf(test_run.plan().stage)},
            {"seed", test_run.plan().seed},
            {"promise", kPromises[static_cast<int>(test_run.failure()->kind)]},
            {"name", test_run.failure()->name.english()},
            {"detail", test_run.failure()->detail.In(language)},
            {"rule", deviating == nullptr ? Json() : Json(deviating->deviation->section)},
            {"steps", test_run.plan().steps.size()},
            {"repeats", finding.unrepeatable.empty()},
            {"text", FindingText(finding, language)},
            {"script", TestRunScript(test_run, language)}};
}

// The statistics that a worker reports after each run.
Json TestRunJson(const TestRun& test_run, Language language) {
    const auto count = [&](auto what) { return std::ranges::count_if(test_run.turns(), what); };
    Json json{{"kind", "run"},
              {"seed", test_run.plan().seed},
              {"runs", 1},
              {"inputs", test_run.turns().size()},
              {"leaders", count([](const ServerTurn& turn) {
                   return turn.after.role == Role::kLeader && turn.before.role != Role::kLeader;
               })},
              {"commits", test_run.committed().last_index()},
              {"crashes", count([](const ServerTurn& turn) {
                   return turn.step > 0 && turn.kind == TestStep::Kind::kCrash;
               })}};
    if (!test_run.failure() && test_run.FirstDeviation() != nullptr)
        json["departure"] = DeviationText(*test_run.FirstDeviation(), language);
    return json;
}

// Formats the program and its arguments for a shell command line, after the flags.
std::string ProgramWords(const std::vector<std::string>& program) {
    std::string text =
        std::ranges::any_of(program, [](const std::string& word) { return word.starts_with('-'); })
            ? " --"
            : "";
    for (const std::string& word : program)
        text += word.find(' ') == std::string::npos ? " " + word : " '" + word + "'";
    return text;
}

// Runs all seeds of one level, or replays one plan.
class LevelRunner {
  public:
    LevelRunner(const TestCommandOptions& options, TestLevel stage, const TestPlan* replay)
        : options_(options), stage_(stage), replay_(replay) {}

    // Returns the exit status.
    int Run() {
        const std::uint32_t cores = std::max(1U, std::thread::hardware_concurrency());
        const std::uint32_t jobs = replay_ != nullptr ? 1 : runs_.jobs == 0 ? cores : runs_.jobs;
        (void)FlushStdout();
        WorkerPool workers;
        if (!workers.Start(jobs, [&](std::uint32_t number, const WorkerChannel& reporter) {
                Work(number, jobs, reporter);
            })) {
            return ReportError(
                FormatText(_("cannot start {jobs} processes; try fewer --jobs"), {{"jobs", jobs}}),
                language_);
        }
        while (workers.Listen([&](const std::string& line) { Take(Json::parse(line)); })) {
            if (test_interrupted != 0 || Enough()) workers.Stop();
        }
        for (const std::uint64_t seed : workers.CrashedSeeds()) {
            problem_ = FormatText(_("Raftarium itself stopped in storm {seed}"), {{"seed", seed}});
        }
        ShowProgress("");
        if (!problem_.empty()) return ReportError(problem_, language_);
        Summarize();
        return failures_ > 0 ? 1 : test_interrupted != 0 ? kExitInterrupted : 0;
    }

  private:
    [[nodiscard]] double Seconds() const {
        return std::chrono::duration<double>(std::chrono::steady_clock::now() - begin_).count();
    }
    [[nodiscard]] bool Enough() const {
        return !problem_.empty() || (runs_.failures_max != 0 && failures_ >= runs_.failures_max);
    }

    // Runs in a worker process.
    void Work(std::uint32_t number, std::uint32_t jobs, const WorkerChannel& reporter) {
        const auto started = ProcessPool(options_.program);
        if (!started.ok())
            return reporter.Say(
                Line({{"kind", "problem"}, {"text", started.error().In(language_)}}));
        const ServerPool& pool = started.value();
        const auto report = [&](TestRun test_run, auto examine) {
            reporter.Say(Line(TestRunJson(test_run, language_)));
            if (!test_run.failure()) return;
            failures_ += 1;
            reporter.Say(Line(FindingJson(examine(pool, std::move(test_run)), language_)));
        };
        if (replay_ != nullptr)
            return report(TestRun(pool, *replay_, CrashMode::kKill), CheckRepeatable);
        const pid_t parent = getppid();
        std::uint64_t seed = 0;
        for (std::uint64_t n = number; NthSeed(runs_, n, seed) && !Enough() && getppid() == parent;
             n += jobs) {
            if (IsOutOfTime(runs_, n, Seconds())) break;
            reporter.Begin(seed);
            report(RandomTestRun(pool, stage_, seed, runs_.servers), ShrinkFailure);
        }
    }

    void ShowProgress(const std::string& text) const {
        if (isatty(STDERR_FILENO) == 1 && !runs_.json) PrintError("\r\x1b[K" + text);
    }

    void Take(const Json& said) {
        if (Enough()) return;
        if (said["kind"] == "failure") return Found(said);
        if (said["kind"] == "problem") {
            problem_ = LocalizedText(said.value("text", ""));
            return;
        }
        for (auto& [name, sum] : sums_) sum += said[name].get<std::uint64_t>();
        if (said.contains("departure") && deviations_++ == 0) first_deviation_ = said;
        ShowProgress(std::string(NameOf(stage_)) + ": " + render::GroupDigits(sums_["runs"]));
    }

    void Found(const Json& failure) {
        failures_ += 1;
        ShowProgress("");
        Print(runs_.json ? Line(failure) + "\n" : failure.value("text", ""));
        if (runs_.out.empty() && (runs_.json || replay_ != nullptr)) return;
        const std::string name =
            std::string("storm-") + NameOf(stage_) + "-" + Line(failure["seed"]) + ".raft";
        const std::string path = std::filesystem::path(runs_.out) / name;
        if (const auto written = WriteFileAtomically(path, failure.value("script", ""));
            !written.ok())
            problem_ = written.error();
        if (runs_.json || !problem_.empty()) return;
        Print("\n" +
              FormatTable({{_("See it:").In(language_), "raftarium " + path},
                           {_("After a fix:").In(language_),
                            "raftarium test --replay " + path + ProgramWords(options_.program)}}));
    }

    void Summarize() {
        if (runs_.json) {
            Json json{{"kind", "summary"},
                      {"shard", std::to_string(runs_.shard) + "/" + std::to_string(runs_.shards)},
                      {"stage", NameOf(stage_)}};
            for (const auto& [name, sum] : sums_) json[name] = sum;
            json.update({{"departures", deviations_},
                         {"failures", failures_},
                         {"seconds", Seconds()},
                         {"interrupted", test_interrupted != 0}});
            return Print(Line(json) + "\n");
        }
        if (failures_ > 0) return;
        const auto sum = [&](const char* name) {
            return raft::FormatArg(name, render::GroupDigits(sums_[name]));
        };
        const MsgId passed =
            replay_ != nullptr ? _("{stage}: these steps break nothing now. Try all storms again.")
                               : _("{stage}: passed. Storms {runs}, leaders {leaders}, commits "
                                   "{commits}, crashes {crashes}; {rate} inputs a second.");
        const MsgId stopped = _("{stage}: interrupted after {runs} storms.");
        const auto rate =
            static_cast<std::uint64_t>(static_cast<double>(sums_["inputs"]) / Seconds());
        Print(FormatText(test_interrupted != 0 ? stopped : passed,
                         {{"stage", NameOf(stage_)},
                          sum("runs"),
                          sum("leaders"),
                          sum("commits"),
                          sum("crashes"),
                          {"rate", render::GroupDigits(rate)}})
                  .In(language_) +
              "\n");
        if (deviations_ == 0) return;
        Print(
            FormatText(_("But in {count} of them it departed from a rule, so far without harm. In "
                         "storm {seed}:"),
                       {{"count", deviations_}, {"seed", Line(first_deviation_["seed"])}})
                .In(language_) +
            "\n" + first_deviation_.value("departure", ""));
    }

    const TestCommandOptions& options_;
    const FuzzCommandOptions& runs_ = options_.runs;
    Language language_ = runs_.language;
    TestLevel stage_;
    const TestPlan* replay_;
    std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
    std::map<std::string, std::uint64_t> sums_{
        {"runs", 0}, {"inputs", 0}, {"leaders", 0}, {"commits", 0}, {"crashes", 0}};
    std::uint64_t failures_ = 0;
    std::uint64_t deviations_ = 0;  // Runs that passed despite a deviation.
    Json first_deviation_{};        // The first of those runs.
    LocalizedText problem_{};
};

}  // namespace

}  // namespace blackbox

int RunTestCommand(const TestCommandOptions& options) {
    const Language language = options.runs.language;
    std::error_code problem;
    if (!options.runs.out.empty()) std::filesystem::create_directories(options.runs.out, problem);
    if (problem)
        return ReportError(
            raft::FormatText(_("cannot make the folder {out}"), {{"out", options.runs.out}}),
            language);
    for (const int signal : {SIGINT, SIGTERM})
        std::signal(signal, [](int) { blackbox::test_interrupted = 1; });
    if (!options.replay.empty()) {
        const auto text = ReadWholeFile(options.replay);
        if (!text.ok()) return ReportError(text.error(), language);
        const auto plan = blackbox::ReadPlan(text.value());
        if (!plan.ok()) return ReportError(plan.error(), language);
        return blackbox::LevelRunner(options, plan.value().stage, &plan.value()).Run();
    }
    for (std::size_t i = 0; i < blackbox::kTestLevelNames.size(); ++i) {
        const auto stage = static_cast<blackbox::TestLevel>(i);
        if (options.stage && stage != options.stage) continue;
        if (const int code = blackbox::LevelRunner(options, stage, nullptr).Run(); code != 0)
            return code;
    }
    return 0;
}

}  // namespace app
