// `raftarium fuzz`: runs the simulation fuzzer on all cores and reports its failures.

#include <algorithm>
#include <array>
#include <atomic>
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
#include "raft/base/text.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/types/print.h"
#include "raft/verify/fuzz/fuzzer.h"
#include "raft/verify/fuzz/rule_search.h"

namespace app::cli {

namespace {

constexpr Usage kFuzzUsage{
    .help = _(R"(Simulates random clusters with random faults, and checks safety and liveness.

Usage:
  raftarium fuzz [OPTIONS]

Each seed determines a cluster, its features, and its own mix of faults and requests. For up to
three simulated seconds faults are injected; the safety properties must hold, and the answers to
clients must be linearizable. In a recovery phase without faults, a leader must then be elected,
commit an entry and serve reads. In a third of the runs, it must do so while a minority stays down.

With --break, each seed is instead one search for what goes wrong, as on the page "Change a rule".
Its verdict is Unsafe, Can stall or No problem found, for Raft as in Figure 2. If extensions make it
worse, a second verdict follows, and decides the script and the exit status. With --set or a cluster
size outside two to five, the bugs are injected into the runs described first.

{options}

A failure is shrunk and printed as a script, which raftarium FILE opens. --set overrides the random
choice of an option, so an unsafe or very slow value can cause a failure.

Exit status: 0 no failure, 1 a failure was found, 2 usage or I/O error, 130 interrupted.

Examples:
  $ raftarium fuzz --time 60s
  $ raftarium fuzz --break forget-vote -o failure.raft
)")};

struct FuzzCommandOptions : CampaignOptions {
    raft::BugSet bugs{};
    ClusterFlags cluster{};

    // Whether each seed is a `RuleSearch`, which chooses its own options.
    [[nodiscard]] bool searches_rules() const {
        return !bugs.empty() && cluster.settings.empty() && server_count.value_or(2) >= 2 &&
               server_count.value_or(2) <= 5;
    }
};

std::vector<std::string> InjectedBugNames(const FuzzCommandOptions& options) {
    std::vector<std::string> names;
    for (const raft::Bug bug : options.bugs.List()) names.emplace_back(raft::sim::BugName(bug));
    return names;
}

// Returns the --break and --set flags, each after a space.
std::string RuleFlags(const FuzzCommandOptions& options) {
    std::string flags;
    for (const std::string& bug : InjectedBugNames(options)) flags += " --break " + bug;
    for (const std::string& setting : options.cluster.settings)
        flags += setting.find(' ') == std::string::npos ? " --set " + setting
                                                        : " --set '" + setting + "'";
    return flags;
}

// Returns the command line that reproduces this seed, or only its other options.
std::string ReproCommand(const FuzzCommandOptions& options, std::optional<std::uint64_t> seed) {
    std::string command = "raftarium fuzz";
    if (seed.has_value()) command += " --seeds " + std::to_string(*seed);
    if (options.server_count.has_value())
        command += " --servers " + std::to_string(*options.server_count);
    return command + RuleFlags(options);
}

// `comments` precede the script's `lines`.
Json FailureJson(const FuzzCommandOptions& options, std::uint64_t seed,
                 const raft::verify::FuzzFailure& failure, std::vector<std::string> comments,
                 const std::vector<std::string>& lines) {
    comments.push_back("Found by: " + ReproCommand(options, seed));
    std::string script;
    for (const std::string& comment : comments) script += "# " + comment + "\n";
    for (const std::string& line : lines) script += line + "\n";
    return {{"kind", "failure"},
            {"seed", seed},
            {"category",
             failure.kind == raft::verify::FuzzFailure::Kind::kSafety ? "safety" : "liveness"},
            {"name", failure.name},
            {"detail", failure.detail},
            {"bugs", InjectedBugNames(options)},
            {"command", ReproCommand(options, seed)},
            {"lines", lines.size()},
            {"script", script}};
}

// The failed run that this thread is shrinking, or null. The handler of a crash reads it.
thread_local const raft::verify::FuzzResult* run_being_shrunk = nullptr;

// Shrinks a failing seed and returns the failure with its script.
Json FailureJson(const FuzzCommandOptions& options, std::uint64_t seed,
                 const raft::verify::FuzzResult& result) {
    run_being_shrunk = &result;
    auto shrunk = raft::verify::Shrink(result.script, *result.failure);
    std::string& detail = shrunk.failure.detail;
    std::replace(detail.begin(), detail.end(), '\n', ' ');
    run_being_shrunk = nullptr;
    std::vector<std::string> lines;
    for (const raft::sim::Command& command : shrunk.commands)
        lines.push_back(raft::sim::Print(command));
    return FailureJson(options, seed, shrunk.failure, {shrunk.failure.name + ": " + detail}, lines);
}

// Returns a line for each verdict, for the reason of the worse one, whose run is printed, and for
// what was searched in vain.
std::vector<std::string> VerdictLines(const raft::verify::RuleSearch& search, Language language) {
    std::vector<std::string> lines;
    const std::vector<raft::verify::RuleAnswer> answers = search.Answers();
    if (answers.empty()) return lines;
    for (const raft::verify::RuleAnswer& answer : answers) {
        raft::LocalizedText text = answer.Text();
        if (answer.run != nullptr && answer.run != search.run()) {
            text = raft::FormatText(_("{verdict}. That needs no further extensions. The run below "
                                      "shows only the next verdict."),
                                    {{"verdict", answer.headline}});
        }
        lines.push_back(text.In(language));
    }
    const char* const bullet = answers.back().changes.empty() ? "" : "- ";
    for (const raft::LocalizedText& reason : answers.back().Reasons())
        lines.push_back(bullet + reason.In(language));
    if (const auto coverage = search.Coverage(); !coverage.empty())
        lines.push_back(coverage.In(language));
    return lines;
}

// REQUIRES: `search` has a run.
Json FailureJson(const FuzzCommandOptions& options, const raft::verify::RuleSearch& search) {
    const raft::verify::FailingRun& run = *search.run();
    std::vector<std::string> comments = VerdictLines(search, options.language);
    for (const raft::LocalizedText& line : raft::explain::NumberedLines(run.counterexample.outline))
        comments.push_back(line.In(options.language));
    std::vector<std::string> lines = run.counterexample.Lines(raft::verify::Captions::kNone);
    lines.resize(lines.size() - run.counterexample.restore_commands.size());  // End at the failure.
    Json failure = FailureJson(options, search.options().seed, run.failure, comments, lines);
    failure["steps"] = run.step_count;
    return failure;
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
        runner_.Run([this] { options_.searches_rules() ? SearchRules() : Work(); },
                    [this](std::uint64_t seed) { ReportCrash(seed); });
        progress_.Clear();
        PrintSummary();
        if (unchecked_count_ > 0) ReportIncompleteCheck();
        if (!error_.empty()) return ReportError(error_, options_.language);
        if (failure_count_ > 0) return 1;
        // A scheduler must not take a shard that it has stopped for one that has passed.
        return runner_.interrupted() ? kExitInterrupted : 0;
    }

  private:
    struct UncountedRun {
        bool finished = false;
        bool was_cut_short = false;  // Only a search can be.
        bool failed = false;
        std::uint64_t run_count = 1;  // A search has many.
        std::uint64_t event_count = 0;
        Json failure{};  // Set once a failed run is finished.
        std::vector<raft::LocalizedText> incomplete_checks{};
        std::string verdict{};  // Of a search that has found nothing.
    };

    [[nodiscard]] raft::verify::FuzzOptions OptionsOfRuns(bool record_script) const {
        return {.server_count = options_.server_count,
                .bugs = options_.bugs,
                .option_commands = options_.cluster.Commands(),
                .record_script = record_script};
    }

    // Runs on each worker thread.
    void Work() {
        // Recording takes time, so only a single seed is prepared for a crash.
        const bool records = options_.first_seed == options_.last_seed;
        const raft::verify::FuzzOptions fuzz_options = OptionsOfRuns(records);
        while (const auto seed = StartRun()) {
            raft::verify::FuzzResult result;
            if (records) running_script_ = &result.script;
            raft::verify::RunFuzzer(*seed, fuzz_options, result);
            running_script_ = nullptr;
            // Shrinking is slow, and only the failures that are reported need it.
            const bool should_report = result.failure && MarkFailed(*seed);
            FinishRun(*seed,
                      {.event_count = result.event_count,
                       .failure = should_report ? FailureJson(options_, *seed, result) : Json(),
                       .incomplete_checks = result.incomplete_checks});
        }
    }

    // The same, if each seed is a search. A search that is cut short still reports what it has.
    void SearchRules() {
        while (const auto seed = StartRun()) {
            raft::verify::RuleSearch search(
                raft::verify::RuleSearchOptions{{options_.bugs, *seed, options_.server_count}});
            search.Step({.should_yield = [&] {
                const double limit = static_cast<double>(options_.time_limit.value_or(INT64_MAX));
                return runner_.interrupted() || runner_.elapsed_seconds() * raft::kSecond > limit;
            }});
            const bool was_cut_short = !search.done();
            search.Cancel();
            const bool should_report = search.run() != nullptr && MarkFailed(*seed);
            UncountedRun run{.run_count = search.walk_count(), .event_count = search.step_count()};
            run.was_cut_short = was_cut_short;
            if (should_report) run.failure = FailureJson(options_, search);
            if (search.run() == nullptr)
                run.verdict = raft::Join(VerdictLines(search, options_.language), "\n");
            FinishRun(*seed, std::move(run));
        }
    }

    std::optional<std::uint64_t> StartRun() {
        const std::scoped_lock lock(mutex_);
        const auto seed = runner_.Next();
        if (seed.has_value()) uncounted_runs_[*seed] = {};
        return seed;
    }

    // Returns false if lower seeds have already yielded enough failures.
    bool MarkFailed(std::uint64_t seed) {
        const std::scoped_lock lock(mutex_);
        if (options_.failures_max == 0) return true;
        uncounted_runs_[seed].failed = true;
        std::uint64_t failure_number = failure_count_;
        for (const auto& [other_seed, run] : uncounted_runs_)
            failure_number += other_seed <= seed && run.failed ? 1 : 0;
        if (failure_number >= options_.failures_max) runner_.Stop();
        return failure_number <= options_.failures_max;
    }

    // Counts and reports runs in the order of their seeds, so that the output does not depend on
    // which thread is faster.
    void FinishRun(std::uint64_t seed, UncountedRun run) {
        const std::scoped_lock lock(mutex_);
        run.finished = true;
        run.failed = !run.failure.is_null();
        uncounted_runs_[seed] = std::move(run);
        for (auto first = uncounted_runs_.begin();
             first != uncounted_runs_.end() && first->second.finished && !HasEnoughFailures();
             first = uncounted_runs_.erase(first)) {
            seed_count_ += first->second.was_cut_short ? 0 : 1;
            run_count_ += first->second.run_count;
            event_count_ += first->second.event_count;
            if (!first->second.incomplete_checks.empty() && ++unchecked_count_ == 1) {
                first_unchecked_seed_ = first->first;
                first_unchecked_reason_ = first->second.incomplete_checks.front();
            }
            if (first->second.failed) ReportFailure(first->second.failure);
            if (!first->second.verdict.empty() && !options_.json_output) {
                progress_.Clear();
                Report(first->second.verdict + "\n");
            }
        }
        if (HasEnoughFailures()) runner_.Stop();
        progress_.Update([&] {
            const double rate = static_cast<double>(run_count_) / runner_.elapsed_seconds();
            return translator_.Say(
                _("{runs}, {rate} per second, {found} found"),
                {{"runs", RunCountText()},
                 {"rate", raft::explain::GroupDigits(static_cast<std::uint64_t>(rate))},
                 {"found", raft::explain::GroupDigits(failure_count_)}});
        });
    }

    [[nodiscard]] std::string RunCountText() const {
        return translator_.Say(run_count_ == 1 ? _("1 run") : _("{n} runs"),
                               {{"n", raft::explain::GroupDigits(run_count_)}});
    }

    [[nodiscard]] bool HasEnoughFailures() const {
        return options_.failures_max != 0 && failure_count_ >= options_.failures_max;
    }

    // Keeps `text` out of a script on standard output, which may be redirected to a file.
    void Report(const std::string& text) const {
        const bool has_printed_script =
            failure_count_ > 0 && options_.output_path.empty() && options_.output_dir.empty();
        has_printed_script ? PrintError(text) : options_.Report(text);
    }

    void PrintSummary() const {
        const double seconds = runner_.elapsed_seconds();
        if (options_.json_output) {
            Json summary = options_.SummaryJson(RuleFlags(options_), seed_count_);
            summary.update({{"runs", run_count_},
                            {"events", event_count_},
                            {"failures", failure_count_},
                            {"not_checked", unchecked_count_},
                            {"seconds", seconds},
                            {"interrupted", runner_.interrupted()}});
            return Print(ToJsonLine(summary) + "\n");
        }
        const std::string outcome =
            failure_count_ == 0
                ? translator_.Say(_("nothing found"))
                : translator_.Say(_("{n} failed"),
                                  {{"n", raft::explain::GroupDigits(failure_count_)}});
        std::array<char, 32> duration_text{};
        std::snprintf(duration_text.data(), duration_text.size(), "%.1f s", seconds);
        const std::string text = translator_.Say(
            options_.searches_rules() ? _("{runs}, {events} steps, {length}: {found}")
                                      : _("{runs}, {events} events, {length}: {found}"),
            {{"runs", RunCountText()},
             {"events", raft::explain::GroupDigits(event_count_)},
             {"length", duration_text.data()},
             {"found", outcome}});
        const std::string prefix =
            runner_.interrupted() ? translator_.Say(_("Interrupted: ")) : std::string();
        Report(options_.ShardLine(RuleFlags(options_), seed_count_) + prefix + text + "\n");
    }

    // Saves or prints the script that has led to a crash of the program, or says how to get it.
    void ReportCrash(std::uint64_t seed) const {
        if (run_being_shrunk != nullptr) {
            const raft::verify::FuzzFailure& failure = *run_being_shrunk->failure;
            return SaveCrashScript(
                seed,
                UnshrunkScript("The program crashed while shrinking this failure: " + failure.name,
                               seed, run_being_shrunk->script, failure));
        }
        const raft::verify::FuzzScript* const recorded = running_script_;
        if (recorded == nullptr || recorded->commands.empty()) {
            // This allocates nothing, since the heap may be damaged.
            const bool gets_script =
                options_.first_seed != options_.last_seed && !options_.searches_rules();
            std::fprintf(stderr, "To %s: %s --seeds %llu\n",
                         gets_script ? "get its script" : "see it again", command_.c_str(),
                         static_cast<unsigned long long>(seed));
            return;
        }
        raft::verify::FuzzScript run = *recorded;
        // The time of the crash is unknown, but it ends the replay too.
        run.ends_at = run.commands.back().at + 600 * raft::kSecond;
        auto cluster = *run.commands.front().command.As<raft::sim::MakeCluster>();
        cluster.checks_decisions = options_.bugs.empty();  // The crash may be in a check.
        run.commands.front().command = cluster;
        SaveCrashScript(seed, UnshrunkScript("The program crashed in this run.", seed, run));
    }

    // Prints `script` if it has no file to go to.
    void SaveCrashScript(std::uint64_t seed, const std::string& script) const {
        const std::string name = "crash-" + FileNameOf(options_, seed);
        const bool has_file = !options_.output_path.empty() || !options_.output_dir.empty();
        if (!has_file || !options_.Save(name, script).ok()) {
            (options_.json_output ? PrintError : Print)(script);
        } else if (options_.output_path != kStandardOutput) {
            PrintError(options_.PathFor(name) + "\n");
        }
        (void)FlushStdout();
    }

    [[nodiscard]] std::string UnshrunkScript(
        const std::string& comment, std::uint64_t seed, const raft::verify::FuzzScript& run,
        const std::optional<raft::verify::FuzzFailure>& failure = {}) const {
        std::string script =
            "# " + comment + "\n# Found by: " + ReproCommand(options_, seed) + "\n";
        for (const raft::sim::Command& line : ToScriptCommands(run, failure))
            script += raft::sim::Print(line) + "\n";
        return script;
    }

    // Names the first run with an incomplete check, and saves its script if there is a place for
    // it.
    void ReportIncompleteCheck() {
        const std::string command = ReproCommand(options_, first_unchecked_seed_);
        const std::string name = "unchecked-" + FileNameOf(options_, first_unchecked_seed_);
        const bool saves =
            options_.output_path.empty() ? !options_.output_dir.empty() : failure_count_ == 0;
        if (saves) {
            const auto run = raft::verify::RunFuzzer(first_unchecked_seed_,
                                                     OptionsOfRuns(/*record_script=*/true));
            const std::string script = UnshrunkScript(first_unchecked_reason_.english(),
                                                      first_unchecked_seed_, run.script);
            if (const auto written = options_.Save(name, script); !written.ok())
                error_ = written.error();
        }
        if (options_.json_output) return;
        const raft::LocalizedText unchecked = raft::FormatText(
            _("Runs with an incomplete check: {n}. The first is seed {seed}. {why}"),
            {{"n", unchecked_count_},
             {"seed", first_unchecked_seed_},
             {"why", first_unchecked_reason_}});
        Report(unchecked.In(options_.language) + "\n");
        if (!saves) {
            Report(translator_.Say(_("To save its script: {command}"),
                                   {{"command", command + " -o " + name}}) +
                   "\n");
        } else if (error_.empty() && options_.output_path != kStandardOutput) {
            Report(options_.PathFor(name) + "\n");
        }
    }

    // REQUIRES: `mutex_` is held.
    void ReportFailure(const Json& failure) {
        failure_count_ += 1;
        progress_.Clear();
        const std::uint64_t seed = failure.at("seed");
        const std::string script = failure.value("script", "");
        if (options_.json_output) Print(ToJsonLine(failure) + "\n");
        std::string script_or_path = script;
        if (!options_.output_path.empty() || !options_.output_dir.empty()) {
            const std::string name = FileNameOf(options_, seed);
            const auto written = options_.Save(name, script);
            if (written.ok()) script_or_path = options_.PathFor(name);
            if (!written.ok()) error_ = written.error();
        }
        if (!options_.json_output && options_.output_path != kStandardOutput)
            Print(script_or_path + "\n");
        // Show the failure now. A write error is reported at exit.
        (void)FlushStdout();
    }

    const FuzzCommandOptions& options_;
    raft::explain::Translator translator_{options_.language};
    TerminationSignals signals_{};
    SeedRunner runner_{options_, signals_};
    const std::string command_ = ReproCommand(options_, std::nullopt);
    // The commands so far of the run in progress, if they are recorded.
    std::atomic<const raft::verify::FuzzScript*> running_script_ = nullptr;

    std::mutex mutex_{};  // Guards the members below, and the terminal.
    ProgressLine progress_{!options_.json_output};
    // By seed, from the lowest unfinished one.
    std::map<std::uint64_t, UncountedRun> uncounted_runs_{};
    std::uint64_t seed_count_ = 0;
    std::uint64_t run_count_ = 0;  // A search has many runs for one seed.
    std::uint64_t event_count_ = 0;
    std::uint64_t failure_count_ = 0;
    std::uint64_t unchecked_count_ = 0;  // Runs in which a check was skipped or gave up.
    std::uint64_t first_unchecked_seed_ = 0;
    raft::LocalizedText first_unchecked_reason_{};
    raft::LocalizedText error_{};
};

}  // namespace

Result<int> FuzzMain(CommandLine& args) {
    FuzzCommandOptions options;
    options.last_seed = 15'000;
    options.AddTo(args,
                  _("Seeds to run (default: 1..15000, 1 with --break, or unlimited with --time)"),
                  _("Write the script of each failure to a file in DIR"));
    options.cluster.AddTo(args);
    AddBreakFlag(args, options.bugs);
    if (auto early_exit = args.Parse(kFuzzUsage)) return *early_exit;
    if (options.searches_rules() && !args.HasFlag("--seeds") && !args.HasFlag("--seed"))
        options.last_seed = options.shard_count;
    if (const auto ready = options.Prepare(args, {}); !ready.ok()) return Error{ready.error()};
    return FuzzCampaign(options).Run();
}

}  // namespace app::cli
