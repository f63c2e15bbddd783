// `raftarium fuzz`: runs the simulation fuzzer on all cores and reports its failures.

#include <unistd.h>
#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <string>
#include <thread>
#include <vector>

#include "app/cli/command_line.h"
#include "app/cli/subcommands.h"
#include "app/os/files.h"
#include "app/os/terminal.h"
#include "app/os/worker_pool.h"
#include "app/session/json.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/profiles.h"
#include "raft/sim/script/script.h"
#include "raft/verify/fuzz/fuzzer.h"
#include "render/views/translator.h"

namespace app {

namespace {

using WallClock = std::chrono::steady_clock;

volatile std::sig_atomic_t interrupted = 0;

void OnInterrupt(int /*signal*/) {
    interrupted = 1;
}

double SecondsSince(WallClock::time_point begin) {
    return std::chrono::duration<double>(WallClock::now() - begin).count();
}

// ---- Failures ----

std::vector<std::string> InjectedBugNames(const FuzzCommandOptions& options) {
    std::vector<std::string> names;
    for (const raft::Bug bug : options.bugs.List()) names.emplace_back(raft::sim::BugName(bug));
    return names;
}

// Returns the command line that reproduces this seed.
std::string ReproCommand(const FuzzCommandOptions& options, std::uint64_t seed) {
    std::string call = "raftarium fuzz --seeds " + std::to_string(seed);
    if (options.servers.has_value()) call += " --servers " + std::to_string(*options.servers);
    for (const std::string& bug : InjectedBugNames(options)) call += " --break " + bug;
    if (options.like != 0) call.append(" --like ").append(raft::sim::Profiles()[options.like].name);
    return call;
}

// Shrinks a failing seed and returns the failure with its script.
Json FailureJson(const FuzzCommandOptions& options, std::uint64_t seed,
                 const raft::sim::FuzzResult& result) {
    const auto shrunk = raft::sim::Shrink(result.script, *result.failure);
    std::string detail = shrunk.failure.detail;
    std::replace(detail.begin(), detail.end(), '\n', ' ');
    const std::string real = raft::sim::KnownDeviationBehind(shrunk.script);
    if (!real.empty()) detail += " (" + real + ")";
    std::string script = "# " + shrunk.failure.name + ": " + detail +
                         "\n# Found by: " + ReproCommand(options, seed) + "\n";
    for (const raft::sim::Command& command : shrunk.commands) {
        script += raft::sim::Print(command) + "\n";
    }
    const bool safety = shrunk.failure.kind == raft::sim::FuzzFailure::Kind::kSafety;
    return {{"kind", "failure"},
            {"seed", seed},
            {"promise", safety ? "safety" : "liveness"},
            {"name", shrunk.failure.name},
            {"detail", detail},
            {"broken", InjectedBugNames(options)},
            {"call", ReproCommand(options, seed)},
            {"lines", shrunk.commands.size()},
            {"script", script}};
}

// "seed-42.raft", "count-old-terms-seed-42.raft".
std::string FileNameOf(const FuzzCommandOptions& options, std::uint64_t seed) {
    std::string name;
    for (const std::string& bug : InjectedBugNames(options)) name += bug + "-";
    return name + "seed-" + std::to_string(seed) + ".raft";
}

// ---- Worker process ----

// Runs this worker's seeds. Sends each failure as JSON, and about every 0.1 s a line "P RUNS
// EVENTS" with the counts since the last one.
void RunSeeds(const FuzzCommandOptions& options, std::uint32_t jobs, WallClock::time_point begin,
              std::uint32_t number, const WorkerChannel& reporter) {
    raft::sim::FuzzOptions fuzz_options;
    fuzz_options.servers = options.servers;
    fuzz_options.bugs = options.bugs;
    fuzz_options.like = options.like;
    fuzz_options.record_script = false;
    std::uint64_t runs = 0;
    std::uint64_t events = 0;
    WallClock::time_point told = WallClock::now();
    const auto tell = [&] {
        reporter.Say("P " + std::to_string(runs) + " " + std::to_string(events));
        runs = events = 0;
        told = WallClock::now();
    };
    std::uint64_t seed = 0;
    for (std::uint64_t n = number; NthSeed(options, n, seed); n += jobs) {
        if (IsOutOfTime(options, n, SecondsSince(begin))) break;
        reporter.Begin(seed);
        const auto result = raft::sim::RunFuzzer(seed, fuzz_options);
        runs += 1;
        events += result.events;
        if (result.failure.has_value()) {
            tell();
            reporter.Say(Line(FailureJson(options, seed, result)));
        }
        if (SecondsSince(told) > 0.1) tell();
    }
    tell();
}

// ---- Parent process ----

class FuzzReport {
  public:
    FuzzReport(const FuzzCommandOptions& options, WallClock::time_point begin)
        : options_(options),
          begin_(begin),
          shows_progress_(isatty(STDERR_FILENO) == 1 && !options.json) {}

    void Take(const std::string& line) {
        if (Enough()) return;
        unsigned long long runs = 0;
        unsigned long long events = 0;
        if (std::sscanf(line.c_str(), "P %llu %llu", &runs, &events) == 2) {
            runs_ += runs;
            events_ += events;
            return;
        }
        Found(Json::parse(line));
    }

    // Records that a worker crashed at `seed`, such as by a failed assertion in the simulator.
    void RecordWorkerCrash(std::uint64_t seed) {
        Found({{"kind", "failure"},
               {"seed", seed},
               {"promise", "safety"},
               {"name", "Crash"},
               {"detail", "the program itself stopped in this run"}});
    }

    [[nodiscard]] bool Enough() const {
        return options_.failures_max != 0 && failures_ >= options_.failures_max;
    }
    [[nodiscard]] std::uint64_t runs() const { return runs_; }
    [[nodiscard]] std::uint64_t failures() const { return failures_; }
    [[nodiscard]] const raft::LocalizedText& problem() const { return problem_; }

    void ShowProgress() const {
        if (!shows_progress_) return;
        const auto rate =
            static_cast<std::uint64_t>(static_cast<double>(runs_) / (SecondsSince(begin_) + 1e-9));
        const std::string text = translator_.Say(_("{runs} runs, {rate} a second, {found} found"),
                                                 {{"runs", render::GroupDigits(runs_)},
                                                  {"rate", render::GroupDigits(rate)},
                                                  {"found", render::GroupDigits(failures_)}});
        std::fprintf(stderr, "\r\x1b[K%s", text.c_str());
    }
    void HideProgress() const {
        if (shows_progress_) std::fputs("\r\x1b[K", stderr);
    }

    void Summary() const {
        const double seconds = SecondsSince(begin_);
        if (options_.json) {
            const std::string shard =
                std::to_string(options_.shard) + "/" + std::to_string(options_.shards);
            return Print(Line({{"kind", "summary"},
                               {"shard", shard},
                               {"runs", runs_},
                               {"events", events_},
                               {"failures", failures_},
                               {"seconds", seconds},
                               {"interrupted", interrupted != 0}}) +
                         "\n");
        }
        const std::string found =
            failures_ == 0
                ? translator_.Say(_("nothing found"))
                : translator_.Say(_("{n} failed"), {{"n", render::GroupDigits(failures_)}});
        std::array<char, 32> length{};
        std::snprintf(length.data(), length.size(), "%.1f s", seconds);
        const std::string text =
            translator_.Say(_("{runs} runs, {events} events, {length}: {found}"),
                            {{"runs", render::GroupDigits(runs_)},
                             {"events", render::GroupDigits(events_)},
                             {"length", length.data()},
                             {"found", found}});
        const std::string before =
            interrupted != 0 ? translator_.Say(_("Interrupted: ")) : std::string();
        Print(before + text + "\n");
    }

  private:
    void Found(const Json& failure) {
        failures_ += 1;
        HideProgress();
        const std::uint64_t seed = failure.at("seed");
        const std::string script = failure.value("script", "");
        if (options_.json) Print(Line(failure) + "\n");
        std::string shown = script;
        if (!options_.out.empty()) {
            const std::string path =
                std::filesystem::path(options_.out) / FileNameOf(options_, seed);
            const auto written = WriteFileAtomically(path, script);
            if (written.ok()) shown = path;
            if (!written.ok()) problem_ = written.error();
        }
        if (!options_.json) Print(shown + "\n");
        if (!options_.json && script.empty()) {
            Print("seed " + std::to_string(seed) + ": " + failure.at("detail").get<std::string>() +
                  "\n");
        }
        // Show the failure now. A write error is reported at exit.
        (void)FlushStdout();
    }

    const FuzzCommandOptions& options_;
    render::Translator translator_{options_.language};
    WallClock::time_point begin_;
    bool shows_progress_;
    std::uint64_t runs_ = 0;
    std::uint64_t events_ = 0;
    std::uint64_t failures_ = 0;
    raft::LocalizedText problem_{};
};

}  // namespace

int RunFuzzCommand(const FuzzCommandOptions& options) {
    const WallClock::time_point begin = WallClock::now();
    if (!options.out.empty()) {
        std::error_code problem;
        std::filesystem::create_directories(options.out, problem);
        if (problem)
            return ReportError(
                raft::FormatText(_("cannot make the folder {out}"), {{"out", options.out}}),
                options.language);
    }
    std::signal(SIGINT, OnInterrupt);
    std::signal(SIGTERM, OnInterrupt);

    const std::uint32_t cores = std::max(1U, std::thread::hardware_concurrency());
    const std::uint32_t jobs = options.jobs == 0 ? cores : options.jobs;
    FuzzReport report(options, begin);
    WorkerPool workers;
    const auto work = [&](std::uint32_t number, const WorkerChannel& reporter) {
        RunSeeds(options, jobs, begin, number, reporter);
    };
    if (!workers.Start(jobs, work)) {
        return ReportError(raft::FormatText(_("cannot start {jobs} processes; try fewer --jobs"),
                                            {{"jobs", jobs}}),
                           options.language);
    }
    while (workers.Listen([&](const std::string& line) { report.Take(line); })) {
        report.ShowProgress();
        if (interrupted != 0 || report.Enough()) workers.Stop();
    }
    for (const std::uint64_t seed : workers.CrashedSeeds()) report.RecordWorkerCrash(seed);
    report.HideProgress();
    report.Summary();
    if (!report.problem().empty()) return ReportError(report.problem(), options.language);
    if (report.failures() > 0) return 1;
    // An interrupt is the usual end of a long run, but zero runs have shown nothing.
    return report.runs() == 0 ? kExitInterrupted : 0;
}

}  // namespace app
