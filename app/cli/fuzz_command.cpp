// `raftarium fuzz`: runs the simulation fuzzer on all cores and reports its failures.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "app/cli/common_flags.h"
#include "app/cli/seed_runner.h"
#include "app/cli/subcommands.h"
#include "app/os/files.h"
#include "app/os/json_line.h"
#include "app/os/terminal.h"
#include "raft/sim/events/translator.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/profiles.h"
#include "raft/sim/script/script.h"
#include "raft/verify/fuzz/fuzzer.h"

namespace app::cli {

namespace {

constexpr Usage kFuzzUsage{
    .help = _(R"(Simulates random clusters with random faults, and checks safety and liveness.

Usage:
  raftarium fuzz [OPTIONS]

Each seed determines a cluster, its features, and its own mix of faults and requests. For up to
three simulated seconds faults are injected; the safety properties must hold, and the answers to
clients must be linearizable. In a recovery phase without faults, a leader must then be elected,
commit an entry and serve reads. Runs are generated in the same way with or without --break.

{options}

A failure is shrunk and printed as a script, which raftarium FILE opens. --set overrides the random
choice of an option, so an unsafe or very slow value can cause a failure.

Exit status: 0 no failure, 1 a failure was found, 2 usage or I/O error.

Examples:
  $ raftarium fuzz --time 60s
  $ raftarium fuzz --break forget-vote -o failure.raft
)")};

struct FuzzCommandOptions : CampaignOptions {
    raft::BugSet bugs{};
    ClusterFlags cluster{};
};

std::vector<std::string> InjectedBugNames(const FuzzCommandOptions& options) {
    std::vector<std::string> names;
    for (const raft::Bug bug : options.bugs.List()) names.emplace_back(raft::sim::BugName(bug));
    return names;
}

// Returns the command line that reproduces this seed.
std::string ReproCommand(const FuzzCommandOptions& options, std::uint64_t seed) {
    std::string command = "raftarium fuzz --seeds " + std::to_string(seed);
    if (options.servers.has_value()) command += " --servers " + std::to_string(*options.servers);
    for (const std::string& bug : InjectedBugNames(options)) command += " --break " + bug;
    if (const auto profile = options.cluster.like.value_or(0); profile != 0)
        command.append(" --like ").append(raft::sim::Profiles()[profile].name);
    for (const std::string& setting : options.cluster.settings)
        command += setting.find(' ') == std::string::npos ? " --set " + setting
                                                          : " --set '" + setting + "'";
    return command;
}

// Shrinks a failing seed and returns the failure with its script.
Json FailureJson(const FuzzCommandOptions& options, std::uint64_t seed,
                 const raft::verify::FuzzResult& result) {
    const auto shrunk = raft::verify::Shrink(result.script, *result.failure);
    std::string detail = shrunk.failure.detail;
    std::replace(detail.begin(), detail.end(), '\n', ' ');
    const std::string deviation = raft::verify::KnownDeviationBehind(shrunk.script);
    if (!deviation.empty()) detail += " (" + deviation + ")";
    std::string script = "# " + shrunk.failure.name + ": " + detail +
                         "\n# Found by: " + ReproCommand(options, seed) + "\n";
    for (const raft::sim::Command& command : shrunk.commands) {
        script += raft::sim::Print(command) + "\n";
    }
    const bool safety = shrunk.failure.kind == raft::verify::FuzzFailure::Kind::kSafety;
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

// Runs the seeds and prints the failures and a summary.
class FuzzCampaign {
  public:
    explicit FuzzCampaign(const FuzzCommandOptions& options) : options_(options) {}

    // Returns the exit status.
    int Run() {
        runner_.Run([this] { Work(); });
        progress_.Clear();
        Summary();
        if (!problem_.empty()) return ReportError(problem_, options_.language);
        if (failures_ > 0) return 1;
        // An interrupt is the usual end of a long run, but zero runs have shown nothing.
        return runs_ == 0 ? kExitInterrupted : 0;
    }

  private:
    struct UncountedRun {
        bool finished = false;
        bool failed = false;
        std::uint64_t events = 0;
        Json failure{};  // Set once a failed run is finished.
    };

    // Runs on each worker thread.
    void Work() {
        const raft::verify::FuzzOptions fuzz_options{
            .servers = options_.servers,
            .bugs = options_.bugs,
            .like = options_.cluster.like.value_or(0),
            .settings = ClusterFlags{.settings = options_.cluster.settings}.Commands(),
            .record_script = false};
        while (const auto seed = StartRun()) {
            const auto result = raft::verify::RunFuzzer(*seed, fuzz_options);
            // Shrinking is slow, and only the failures that are reported need it.
            const bool reported = result.failure && MarkFailed(*seed);
            FinishRun(*seed, result.events,
                      reported ? FailureJson(options_, *seed, result) : Json());
        }
    }

    std::optional<std::uint64_t> StartRun() {
        const std::scoped_lock lock(mutex_);
        const auto seed = runner_.Next();
        if (seed.has_value()) uncounted_[*seed] = {};
        return seed;
    }

    // Returns false if lower seeds have already yielded enough failures.
    bool MarkFailed(std::uint64_t seed) {
        const std::scoped_lock lock(mutex_);
        if (options_.failures_max == 0) return true;
        uncounted_[seed].failed = true;
        std::uint64_t failure_number = failures_;
        for (const auto& [other, run] : uncounted_)
            failure_number += other <= seed && run.failed ? 1 : 0;
        if (failure_number >= options_.failures_max) runner_.Stop();
        return failure_number <= options_.failures_max;
    }

    // Counts and reports runs in the order of their seeds, so that the output does not depend on
    // which thread is faster.
    void FinishRun(std::uint64_t seed, std::uint64_t events, Json failure) {
        const std::scoped_lock lock(mutex_);
        uncounted_[seed] = {true, !failure.is_null(), events, std::move(failure)};
        for (auto first = uncounted_.begin();
             first != uncounted_.end() && first->second.finished && !Enough();
             first = uncounted_.erase(first)) {
            runs_ += 1;
            events_ += first->second.events;
            if (first->second.failed) Found(first->second.failure);
        }
        if (Enough()) runner_.Stop();
        progress_.Update([&] {
            const double rate = static_cast<double>(runs_) / runner_.seconds();
            return translator_.Say(
                _("{runs} runs, {rate} per second, {found} found"),
                {{"runs", raft::sim::GroupDigits(runs_)},
                 {"rate", raft::sim::GroupDigits(static_cast<std::uint64_t>(rate))},
                 {"found", raft::sim::GroupDigits(failures_)}});
        });
    }

    [[nodiscard]] bool Enough() const {
        return options_.failures_max != 0 && failures_ >= options_.failures_max;
    }

    void Summary() const {
        const double seconds = runner_.seconds();
        if (options_.json) {
            const std::string shard =
                std::to_string(options_.shard) + "/" + std::to_string(options_.shards);
            return Print(Line({{"kind", "summary"},
                               {"shard", shard},
                               {"runs", runs_},
                               {"events", events_},
                               {"failures", failures_},
                               {"seconds", seconds},
                               {"interrupted", runner_.interrupted()}}) +
                         "\n");
        }
        const std::string outcome =
            failures_ == 0
                ? translator_.Say(_("nothing found"))
                : translator_.Say(_("{n} failed"), {{"n", raft::sim::GroupDigits(failures_)}});
        std::array<char, 32> length{};
        std::snprintf(length.data(), length.size(), "%.1f s", seconds);
        const std::string text =
            translator_.Say(_("{runs} runs, {events} events, {length}: {found}"),
                            {{"runs", raft::sim::GroupDigits(runs_)},
                             {"events", raft::sim::GroupDigits(events_)},
                             {"length", length.data()},
                             {"found", outcome}});
        const std::string prefix =
            runner_.interrupted() ? translator_.Say(_("Interrupted: ")) : std::string();
        options_.Report(prefix + text + "\n");
    }

    // REQUIRES: `mutex_` is held.
    void Found(const Json& failure) {
        failures_ += 1;
        progress_.Clear();
        const std::uint64_t seed = failure.at("seed");
        const std::string script = failure.value("script", "");
        if (options_.json) Print(Line(failure) + "\n");
        std::string script_or_path = script;
        if (!options_.out.empty() || !options_.out_dir.empty()) {
            const std::string path = options_.PathFor(FileNameOf(options_, seed));
            const auto written = WriteFileAtomically(path, script);
            if (written.ok()) script_or_path = path;
            if (!written.ok()) problem_ = written.error();
        }
        if (!options_.json && options_.out != kStandardOutput) Print(script_or_path + "\n");
        // Show the failure now. A write error is reported at exit.
        (void)FlushStdout();
    }

    const FuzzCommandOptions& options_;
    raft::sim::Translator translator_{options_.language};
    TerminationSignals signals_{};
    SeedRunner runner_{options_, signals_};

    std::mutex mutex_{};  // Guards the members below, and the terminal.
    ProgressLine progress_{!options_.json};
    std::map<std::uint64_t, UncountedRun> uncounted_{};  // By seed, from the lowest unfinished one.
    std::uint64_t runs_ = 0;
    std::uint64_t events_ = 0;
    std::uint64_t failures_ = 0;
    raft::LocalizedText problem_{};
};

}  // namespace

Result<int> FuzzMain(CommandLine& args) {
    FuzzCommandOptions options;
    options.AddTo(args, _("Seeds to run (default: 1..10000, or unlimited with --time)"),
                  _("Write the script of each failure to a file in DIR"));
    options.cluster.AddTo(args);
    AddBreakFlag(args, options.bugs);
    if (auto early_exit = args.Parse(kFuzzUsage)) return *early_exit;
    if (const auto ready = options.Prepare(args, {}); !ready.ok()) return Error{ready.error()};
    return FuzzCampaign(options).Run();
}

}  // namespace app::cli
