// `raftarium test`: runs each stage on all cores, and stops after the first stage that fails.
#include <map>
#include <mutex>
#include <set>

#include "app/cli/common_flags.h"
#include "app/cli/seed_runner.h"
#include "app/cli/subcommands.h"
#include "app/lab_tester/lab_report.h"
#include "app/os/files.h"
#include "app/os/json_line.h"
#include "app/os/terminal.h"
#include "raft/json_trace/trace_replay.h"

namespace app::cli {

namespace {

constexpr Usage kTestUsage{
    .help =
        _(R"(Tests a solution of the MIT Raft lab. Raftarium simulates its network, disks and clock.

Usage:
  raftarium test LAB_FOLDER [OPTIONS]

LAB_FOLDER is your unchanged solution of the MIT 6.5840 (6.824) Raft lab, from 2021 on. Testing it
needs Go 1.25 or newer. For other implementations of Raft, see docs/traces.md.

The four stages (elections, log, persistence and snapshots) run in order, until one fails.

The tested code is not sandboxed. It runs with your permissions, so it can read and change your
files, and it can fake the verdict. Test code that you do not trust, such as a student's, only in a
container or virtual machine; docs/lab.md explains how.

{options}

A failure is shrunk to the necessary steps, explained, and saved as a file for the window.

Exit status: 0 no run failed, 1 a run failed, 2 usage, build or I/O error, or most runs could not
be completed.

Examples:
  $ raftarium test 6.5840/src/raft1
  $ raftarium test --stage log 6.5840/src/raft1
)"),
    .operands_max = 1,
    .missing_operand_error = _("test needs your lab folder: raftarium test 6.5840/src/raft1")};

struct TestCommandOptions {
    std::string lab_folder{};
    std::optional<lab_tester::TestStage> stage{};  // Default: all stages, in order.
    std::string replay_path{};   // A file whose steps are run instead of random seeds.
    CampaignOptions campaign{};  // The seeds to run at each stage.
};

// Returns a failure or warning as --json prints it, with the report's "text" and the "script".
Json FailureJson(const lab_tester::LabFinding& finding, Language language) {
    const lab_tester::LabReport report = ReportLabFinding(finding, language);
    const lab_tester::LabPlan& plan = finding.run.plan;
    const std::string script = raft::json_trace::ScriptOfJsonTrace(report.json_trace) +
                               "\n# For raftarium test --replay:\n" + LabPlanText(plan);
    return {{"kind", finding.run.failure_kind() == "warning" ? "warning" : "failure"},
            {"stage", NameOf(plan.stage)},
            {"seed", plan.seed},
            {"category", report.category},
            {"name", report.failure_name.english()},
            {"detail", report.detail},
            {"rule", report.rule_citation.empty() ? Json() : Json(report.rule_citation.english())},
            {"steps", plan.steps->size()},
            {"reproducible", finding.is_reproducible},
            {"text", report.text},
            {"script", script}};
}

// Returns the plan that the saved failure in `path` contains.
Result<lab_tester::LabPlan> ReadSavedPlan(const std::string& path) {
    const auto text = ReadWholeFile(path);
    if (!text.ok()) return Error{text.error()};
    return lab_tester::ReadLabPlan(text.value());
}

// Builds the solution while showing progress, and warns if its runs will not repeat.
Result<lab_tester::LabProgram> BuildSolution(const TestCommandOptions& options,
                                             const TerminationSignals& signals) {
    const Language language = options.campaign.language;
    ProgressLine progress(!options.campaign.json_output);
    auto program = lab_tester::BuildLab(options.lab_folder, [&] {
        progress.Update([&] {
            return _("Compiling. The first time, this takes up to a minute.").In(language);
        });
        return signals.received();
    });
    progress.Clear();
    if (program.ok() && !program.value().is_deterministic) {
        PrintError(FormatText(_("Raftarium cannot make this Go ({version}) deterministic. Runs are "
                                "recorded but may not repeat, and fewer races are found."),
                              {{"version", program.value().go_version}})
                       .In(language) +
                   "\n");
    }
    return program;
}

// The warnings of all stages so far.
struct ExplainedWarnings {
    std::set<std::string> names{};
    // For `-o -`, which cannot be overwritten: the script to print unless a failure follows.
    std::string deferred_script{};
};

// Runs all seeds of one stage, or replays one plan.
class StageRunner {
  public:
    StageRunner(const TestCommandOptions& options, const lab_tester::LabProgram& program,
                lab_tester::TestStage stage, const TerminationSignals& signals,
                ExplainedWarnings& explained_warnings)
        : options_(options),
          stage_(stage),
          explained_warnings_(explained_warnings),
          runner_(options.campaign, signals),
          lab_(program, [this] { return runner_.stopped(); }) {}

    // Both return the exit status.
    int RunSeeds() {
        (void)FlushStdout();  // The previous stage's summary.
        runner_.Run([this] {
            while (const auto seed = runner_.Next()) {
                Examine(lab_.Run({.stage = stage_,
                                  .seed = *seed,
                                  .server_count = campaign_.server_count.value_or(0)}));
            }
        });
        return Finish();
    }
    int Replay(const lab_tester::LabPlan& plan) {
        Examine(lab_.Replay(plan));
        return Finish();
    }

  private:
    // Counts the runs that have a warning, or no verdict, and keeps the text of the lowest seed.
    struct NotedRuns {
        std::uint64_t count = 0;
        std::uint64_t seed = 0;
        std::string text{};

        void Add(std::uint64_t run_seed, const std::string& description) {
            if (description.empty() || (count++ > 0 && seed < run_seed)) return;
            seed = run_seed;
            text = description;
        }
        [[nodiscard]] std::string Describe(const MsgId& heading, Language language) const {
            if (count == 0) return "";
            return FormatText(heading, {{"count", count}, {"seed", seed}}).In(language) + "\n" +
                   text;
        }
    };

    [[nodiscard]] bool is_replay() const { return !options_.replay_path.empty(); }

    // Counts a run and reports its failure, if any. Once the runner has stopped, runs in
    // progress are abandoned, so results are discarded.
    void Examine(const lab_tester::LabRun& run) {
        constexpr std::uint64_t kUndecidedRunsToGiveUp = 4;
        const bool has_failed = !run.failure_kind().empty();
        const std::string undecided_text = LabNotice(run, "undecided", language_);
        std::unique_lock lock(mutex_);
        if (runner_.stopped()) return;
        totals_["runs"] += 1;
        for (const char* const name : {"inputs", "leaders", "commits", "crashes", "milliseconds"})
            totals_[name] += run.result.value(name, 0U);
        undecided_runs_.Add(run.plan.seed, undecided_text);
        if (!has_failed && undecided_text.empty() && run.result.contains("warning")) {
            deviating_runs_.Add(run.plan.seed, LabNotice(run, "warning", language_));
            if (!first_warning_ || run.plan.seed < first_warning_->plan.seed)
                first_warning_ = WithWarningAsFailure(run);
        }
        if (undecided_runs_.count >= kUndecidedRunsToGiveUp && MostlyUndecided()) runner_.Stop();
        progress_.Update(
            [&] { return NameOf(stage_) + (": " + raft::explain::GroupDigits(totals_["runs"])); });
        if (!has_failed) return;
        lock.unlock();
        const lab_tester::LabFinding finding = is_replay() ? lab_.Trace(run) : lab_.Shrink(run);
        const Json failure = FailureJson(finding, language_);
        lock.lock();
        if (runner_.stopped()) return;
        has_repeated_warning_ = run.failure_kind() == "warning";
        (has_repeated_warning_ ? deviating_runs_.count : failure_count_) += 1;
        ReportAndSave(failure, finding.run.solution_output);
        if (failure_count_ == campaign_.failures_max || !error_.empty()) runner_.Stop();
    }

    bool MostlyUndecided() { return 2 * undecided_runs_.count > totals_["runs"]; }

    int Finish() {
        progress_.Clear();
        if (error_.empty() && failure_count_ == 0 && MostlyUndecided()) {
            const std::string text = undecided_runs_.Describe(
                _("no verdict, because {count} runs could not be completed. With seed {seed}:"),
                language_);
            error_ = raft::LocalizedText(NameOf(stage_) + (": " + text.substr(0, text.size() - 1)));
        }
        if (error_.empty()) Summarize();
        if (error_.empty() && failure_count_ == 0 && first_warning_)
            ExplainWarning(*first_warning_);
        if (!error_.empty()) return ReportError(error_, language_);
        return failure_count_ > 0 ? 1 : runner_.interrupted() ? kExitInterrupted : 0;
    }

    void ExplainWarning(const lab_tester::LabRun& run) {
        if (runner_.stopped() || !explained_warnings_.names.insert(run.plan.warning).second) return;
        (void)FlushStdout();  // The summary, since shrinking takes a while.
        const lab_tester::LabFinding finding = lab_.Shrink(run);
        if (runner_.stopped()) return;
        if (!campaign_.json_output) campaign_.Report("\n");
        ReportAndSave(FailureJson(finding, language_), finding.run.solution_output);
        if (!campaign_.json_output) campaign_.Report("\n");
    }

    void ReportAndSave(const Json& failure, const std::string& solution_output) {
        progress_.Clear();
        campaign_.Report(campaign_.json_output ? ToJsonLine(failure) + "\n"
                                               : failure.value("text", ""));
        const bool output_requested =
            !campaign_.output_path.empty() || !campaign_.output_dir.empty();
        if (!output_requested && (campaign_.json_output || is_replay())) return;
        const bool is_deferred =
            campaign_.output_path == kStandardOutput && failure["kind"] == "warning";
        explained_warnings_.deferred_script = is_deferred ? failure.value("script", "") : "";
        if (is_deferred) return;
        const auto save = [this](const std::string& name, const std::string& text) {
            if (const auto written = campaign_.Save(name, text); !written.ok())
                error_ = written.error();
        };
        const std::string name =
            std::string("test-") + NameOf(stage_) + "-" + ToJsonLine(failure["seed"]);
        const std::string path = campaign_.PathFor(name + ".raft");
        save(name + ".raft", failure.value("script", ""));
        const bool has_log = !solution_output.empty() && campaign_.output_path.empty();
        if (has_log) save(name + ".log", solution_output);
        if (campaign_.json_output || !error_.empty() || path == kStandardOutput) return;
        const std::string& folder = options_.lab_folder;
        const std::string quoted_folder =
            folder.find(' ') == std::string::npos ? folder : "'" + folder + "'";
        std::vector<std::vector<std::string>> rows{
            {_("To view it:").In(language_), "raftarium " + path},
            {_("After a fix:").In(language_),
             "raftarium test --replay " + path + " " + quoted_folder}};
        if (has_log)
            rows.push_back(
                {_("Your debug output:").In(language_), campaign_.PathFor(name + ".log")});
        Print("\n" + FormatTable(rows));
    }

    void Summarize() {
        if (campaign_.json_output) {
            Json json = is_replay() ? Json{{"kind", "summary"}}
                                    : campaign_.SummaryJson("", totals_["runs"]);
            json["stage"] = NameOf(stage_);
            for (const auto& [name, sum] : totals_) json[name] = sum;
            json.update({{"deviating_runs", deviating_runs_.count},
                         {"undecided", undecided_runs_.count},
                         {"failures", failure_count_},
                         {"seconds", runner_.elapsed_seconds()},
                         {"interrupted", runner_.interrupted()},
                         {"out_of_time", runner_.ran_out_of_time()}});
            return Print(ToJsonLine(json) + "\n");
        }
        if (!is_replay()) campaign_.Report(campaign_.ShardLine("", totals_["runs"]));
        if (failure_count_ > 0 || has_repeated_warning_) return;
        const auto sum = [&](const char* name) {
            return raft::FormatArg(name, raft::explain::GroupDigits(totals_[name]));
        };
        const MsgId passed_message =
            undecided_runs_.count > 0
                ? _("{stage}: {passed} of {runs} runs passed, and the others were not checked.")
            : is_replay() ? _("{stage}: these steps no longer fail, with {timings} different "
                              "timings. Run the full test again.")
                          : _("{stage}: passed. Runs {runs}, leaders {leaders}, commits {commits}, "
                              "crashes {crashes}; {simulated} simulated seconds.");
        const MsgId interrupted_message = _("{stage}: interrupted after {runs} runs.");
        campaign_.Report(
            FormatText(
                runner_.interrupted() ? interrupted_message : passed_message,
                {{"stage", NameOf(stage_)},
                 sum("runs"),
                 {"passed", raft::explain::GroupDigits(totals_["runs"] - undecided_runs_.count)},
                 sum("leaders"),
                 sum("commits"),
                 sum("crashes"),
                 {"simulated", raft::explain::GroupDigits(totals_["milliseconds"] / 1000)},
                 {"timings", lab_tester::LabRunner::kReplayTimingSeedCount}})
                .In(language_) +
            "\n");
        if (runner_.ran_out_of_time()) {
            const MsgId note =
                _("Not checked: the remaining seeds, because the time limit was reached.");
            campaign_.Report(std::string(note.In(language_)) + "\n");
        }
        campaign_.Report(
            deviating_runs_.Describe(_("However, in {count} runs it deviated from a rule "
                                       "without violating a property. With seed {seed}:"),
                                     language_));
        campaign_.Report(undecided_runs_.Describe(
            _("{count} of these runs could not be completed. With seed {seed}:"), language_));
    }

    const TestCommandOptions& options_;
    const CampaignOptions& campaign_ = options_.campaign;
    Language language_ = campaign_.language;
    lab_tester::TestStage stage_;
    ExplainedWarnings& explained_warnings_;
    SeedRunner runner_;
    const lab_tester::LabRunner lab_;

    std::mutex mutex_{};  // Guards the members below, and the terminal.
    ProgressLine progress_{!campaign_.json_output};
    std::map<std::string, std::uint64_t> totals_{
        {"runs", 0}, {"inputs", 0}, {"leaders", 0}, {"commits", 0}, {"crashes", 0}};
    std::uint64_t failure_count_ = 0;
    NotedRuns deviating_runs_{};                         // Runs that passed despite a deviation.
    std::optional<lab_tester::LabRun> first_warning_{};  // The one with the lowest seed.
    bool has_repeated_warning_ = false;  // Whether a replay has met its saved warning again.
    NotedRuns undecided_runs_{};
    raft::LocalizedText error_{};
};

}  // namespace

Result<int> TestMain(CommandLine& args) {
    TestCommandOptions options;
    options.campaign.last_seed = 500;
    args.Add(
        "--stage",
        ValueSyntax<lab_tester::TestStage>{"STAGE", lab_tester::ParseTestStage,
                                           _("elections, log, persistence or snapshots"), "log"},
        options.stage, _("Run only this stage: elections, log, persistence or snapshots"));
    args.Add("--replay", "FILE", options.replay_path,
             _("Repeat the steps of a saved failure or warning"));
    options.campaign.AddTo(args,
                           _("Seeds to run per stage (default: 1..500, or unlimited with --time)"),
                           _("Directory for the scripts of failures (default: the current one)"));
    if (auto early_exit = args.Parse(kTestUsage)) return *early_exit;
    options.lab_folder = args.operands()[0];
    options.replay_path = InputPath(options.replay_path);
    if (const auto ready = options.campaign.Prepare(args, {options.replay_path}); !ready.ok())
        return Error{ready.error()};

    std::optional<lab_tester::LabPlan> saved_plan;
    if (!options.replay_path.empty()) {
        const auto plan = ReadSavedPlan(options.replay_path);
        if (!plan.ok()) return Error{plan.error()};
        saved_plan = plan.value();
    }

    // Dying of SIGPIPE would leave the temporary folder behind.
    const TerminationSignals signals(nullptr, TerminationSignals::Set::kBrokenPipe);
    const auto program = BuildSolution(options, signals);
    if (signals.received()) return kExitInterrupted;
    if (!program.ok()) return Error{program.error()};
    if (saved_plan) options.stage = saved_plan->stage;
    ExplainedWarnings explained_warnings;
    int status = 0;
    for (std::size_t i = 0; i < lab_tester::kTestStageNames.size() && status == 0; ++i) {
        const auto stage = static_cast<lab_tester::TestStage>(i);
        if (options.stage && stage != options.stage) continue;
        StageRunner runner(options, program.value(), stage, signals, explained_warnings);
        status = saved_plan ? runner.Replay(*saved_plan) : runner.RunSeeds();
    }
    Print(explained_warnings.deferred_script);
    if (status != 0 || saved_plan) return status;
    if (!options.campaign.json_output) {
        const MsgId scope =
            _("Not checked: client sessions, reads, membership changes, data races, "
              "and whether snapshots shorten the log.");
        options.campaign.Report(std::string(scope.In(options.campaign.language)) + "\n");
    }
    return 0;
}

}  // namespace app::cli
