// `raftarium test`: runs each stage on all cores, and stops after the first stage that fails.
//
// There are two testers: one for programs that speak the line protocol, and one for lab folders.
#include <algorithm>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <mutex>

#include "app/blackbox/lab_report.h"
#include "app/blackbox/test_report.h"
#include "app/cli/common_flags.h"
#include "app/cli/seed_runner.h"
#include "app/cli/subcommands.h"
#include "app/os/files.h"
#include "app/os/json_line.h"
#include "app/os/terminal.h"
#include "raft/log_analysis/trace_scripts.h"

namespace app::cli {

namespace {

constexpr Usage kTestUsage{
    .help =
        _(R"(Tests your own Raft implementation. Raftarium simulates its network, disks and clock.

Usage:
  raftarium test [OPTIONS] LAB_FOLDER
  raftarium test [OPTIONS] [--] PROGRAM [ARGUMENT...]

LAB_FOLDER is your unchanged solution of the MIT 6.5840 (6.824) Raft lab, from 2021 on. Testing it
needs Go 1.25 or newer. PROGRAM is a server in any language that reads one line of JSON per input
and answers with one line. docs/your-raft describes both, and has templates for such a server.

The four stages (elections, log, persistence and snapshots) run in order, until one fails.

The tested code is not sandboxed. It runs with your permissions, so it can read and change your
files, and it can fake the verdict. Test code that you do not trust, such as a student's, only in a
container or virtual machine; docs/your-raft explains how.

{options}

A failure is shrunk to the necessary steps, explained, and saved as a file for the window.

Exit status: 0 no run failed, 1 a run failed, 2 usage, build or I/O error, or most runs could not
be completed.

Examples:
  $ raftarium test --stage log 6.5840/src/raft1
  $ raftarium test ./my-raft
  $ raftarium test --stage elections -- java -cp . Server
)"),
    .operands_max = Usage::kUnlimited,
    .missing_operand_error = _("test needs your lab folder or server: raftarium test ./my-raft")};

struct TestCommandOptions {
    std::vector<std::string> program{};  // A lab folder, or an executable and its arguments.
    std::optional<blackbox::TestLevel> level{};      // Default: all stages, in order.
    std::optional<blackbox::TestNetwork> network{};  // Default: UDP, or that of the replayed file.
    std::string replay_path{};   // A file whose steps are run instead of random seeds.
    CampaignOptions campaign{};  // The seeds to run at each stage.
};

// A failure, after shrinking.
struct ReportedFailure {
    Json json{};           // As --json prints it, with the report's "text" and the "script".
    std::string output{};  // What a lab solution printed during the run.
};

// The result of one run, from either tester.
struct RunOutcome {
    std::uint64_t seed = 0;
    std::map<std::string, std::uint64_t> counts{};  // These are summed for the summary.
    std::string deviation_text{};                   // Lines about a deviation in a run that passed.
    std::string undecided_text{};                   // Lines on why the run has no verdict.
    std::function<ReportedFailure()>
        analyze_failure{};  // Null unless the run failed. Takes a while.
};

// Runs one seed, or the saved steps if there is none. It is used by one thread.
using TestWorker = std::function<RunOutcome(std::optional<std::uint64_t> seed)>;

struct Tester {
    // Returns a worker, or null after calling `failed`. The worker may also call `failed` later.
    std::function<TestWorker(blackbox::TestLevel, blackbox::CancelCheck,
                             blackbox::StartFailureCallback failed)>
        make_worker{};
    std::optional<blackbox::TestLevel> replayed_level{};
    MsgId passed_message{};  // The summary of a stage, and that of a replay.
    MsgId replay_passed_message{};
    MsgId scope_message{};  // What no stage checks.
};

// ---- Programs that speak the line protocol ----

ReportedFailure ProgramFailure(const blackbox::TestFinding& finding, Language language) {
    constexpr const char* kCategories[] = {"safety", "liveness", "program"};
    const blackbox::TestRun& test_run = finding.test_run;
    const blackbox::ServerTurn* const deviating_turn = test_run.FirstDeviation();
    return {
        {{"kind", "failure"},
         {"stage", NameOf(test_run.plan().level)},
         {"seed", test_run.plan().seed},
         {"category", kCategories[static_cast<int>(test_run.failure()->kind)]},
         {"name", test_run.failure()->name.english()},
         {"detail", test_run.failure()->detail.In(language)},
         {"rule", deviating_turn == nullptr ? Json() : Json(deviating_turn->deviation->section)},
         {"steps", test_run.plan().steps.size()},
         {"reproducible", finding.nondeterminism_text.empty()},
         {"text", FindingText(finding, language)},
         {"script", TestRunScript(test_run, language)}}};
}

// `pool` must outlive the result.
RunOutcome ProgramOutcome(const blackbox::ServerPool& pool, blackbox::TestRun test_run, bool shrink,
                          Language language) {
    RunOutcome outcome{.seed = test_run.plan().seed,
                       .counts = {{"inputs", test_run.turns().size()},
                                  {"commits", test_run.committed_log().last_index()}}};
    for (const blackbox::ServerTurn& turn : test_run.turns()) {
        if (turn.state_after.role == blackbox::Role::kLeader &&
            turn.state_before.role != blackbox::Role::kLeader)
            outcome.counts["leaders"] += 1;
        if (turn.step_number > 0 && turn.kind == blackbox::TestStep::Kind::kCrash)
            outcome.counts["crashes"] += 1;
    }
    if (test_run.failure()) {
        outcome.analyze_failure = [&pool, failed_run = std::move(test_run), shrink, language] {
            return ProgramFailure(
                shrink ? ShrinkFailure(pool, failed_run) : CheckRepeatable(pool, failed_run),
                language);
        };
    } else if (test_run.FirstDeviation() != nullptr) {
        outcome.deviation_text = DeviationText(*test_run.FirstDeviation(), language);
    }
    return outcome;
}

// `replay_text` is the text of the file to replay, if any.
Result<Tester> ProgramTester(const TestCommandOptions& options,
                             const std::optional<std::string>& replay_text) {
    Tester tester{
        .passed_message = _("{stage}: passed. Runs {runs}, leaders {leaders}, commits {commits}, "
                            "crashes {crashes}; {rate} inputs per second."),
        .replay_passed_message = _("{stage}: these steps no longer fail. Run the full test again."),
        .scope_message =
            _("Not checked: client sessions, reads and membership changes, because the test uses "
              "none of them.")};
    blackbox::TestPlan plan{.network = options.network.value_or(blackbox::TestNetwork::kUdp)};
    if (replay_text) {
        const auto parsed_plan = blackbox::ReadPlan(*replay_text);
        if (!parsed_plan.ok()) return Error{parsed_plan.error()};
        plan = parsed_plan.value();
        plan.network = options.network.value_or(plan.network);
        tester.replayed_level = plan.level;
    }
    tester.make_worker = [&options, plan](
                             blackbox::TestLevel stage, blackbox::CancelCheck canceled,
                             blackbox::StartFailureCallback on_start_failed) -> TestWorker {
        const auto pool_result =
            blackbox::ProcessPool(options.program, std::move(canceled), std::move(on_start_failed));
        if (!pool_result.ok()) return nullptr;
        return [&options, plan, stage,
                pool = pool_result.value()](std::optional<std::uint64_t> seed) {
            return ProgramOutcome(pool,
                                  seed ? RandomTestRun(pool, stage, *seed,
                                                       options.campaign.server_count, plan.network)
                                       : blackbox::TestRun(pool, plan, blackbox::CrashMode::kKill),
                                  /*shrink=*/seed.has_value(), options.campaign.language);
        };
    };
    return tester;
}

// ---- Lab folders ----

ReportedFailure LabFailure(const blackbox::LabFinding& finding, Language language) {
    const blackbox::LabReport report = ReportLabFinding(finding, language);
    const blackbox::LabPlan& plan = finding.run.plan;
    const std::string script = raft::log_analysis::ScriptOfJsonTrace(report.json_trace).script +
                               "\n# For raftarium test --replay:\n" + LabPlanText(plan);
    return {{{"kind", "failure"},
             {"stage", NameOf(plan.level)},
             {"seed", plan.seed},
             {"category", report.category},
             {"name", report.failure_name.english()},
             {"detail", report.detail},
             {"rule", report.rule_citation.empty() ? Json() : Json(report.rule_citation.english())},
             {"steps", plan.steps->size()},
             {"reproducible", finding.is_reproducible},
             {"text", report.text},
             {"script", script}},
            finding.run.solution_output};
}

// `runner` must outlive the result.
RunOutcome LabOutcome(const blackbox::LabRunner& runner, blackbox::LabRun run, bool shrink,
                      Language language) {
    RunOutcome outcome{.seed = run.plan.seed,
                       .undecided_text = LabNotice(run, "undecided", language)};
    for (const char* const name : {"inputs", "leaders", "commits", "crashes", "milliseconds"})
        outcome.counts[name] = run.result.value(name, 0U);
    if (!run.failure_kind().empty()) {
        outcome.analyze_failure = [&runner, failed_run = std::move(run), shrink, language] {
            return LabFailure(shrink ? runner.Shrink(failed_run) : runner.Trace(failed_run),
                              language);
        };
    } else if (outcome.undecided_text.empty()) {
        outcome.deviation_text = LabNotice(run, "warning", language);
    }
    return outcome;
}

Result<Tester> LabTester(const TestCommandOptions& options,
                         const std::optional<std::string>& replay_text,
                         const TerminationSignals& signals) {
    const CampaignOptions& campaign = options.campaign;
    if (options.network) return Error{_("--network does not apply to a lab, which uses labrpc")};
    Tester tester{
        .passed_message = _("{stage}: passed. Runs {runs}, leaders {leaders}, commits {commits}, "
                            "crashes {crashes}; {simulated} simulated seconds."),
        .replay_passed_message = _("{stage}: these steps no longer fail, with {timings} "
                                   "different timings. Run the full test again."),
        .scope_message = _("Not checked: client sessions, reads, membership changes, data races, "
                           "and whether snapshots shorten the log.")};
    blackbox::LabPlan plan;
    if (replay_text) {
        const auto parsed_plan = blackbox::ReadLabPlan(*replay_text);
        if (!parsed_plan.ok()) return Error{parsed_plan.error()};
        plan = parsed_plan.value();
        tester.replayed_level = plan.level;
    }
    ProgressLine progress(!campaign.json_output);
    const auto build_result = blackbox::BuildLab(options.program[0], [&] {
        progress.Update([&] {
            return _("Compiling. The first time, this takes up to a minute.").In(campaign.language);
        });
        return signals.received();
    });
    progress.Clear();
    if (!build_result.ok()) return Error{build_result.error()};
    const blackbox::LabProgram& program = build_result.value();
    if (!program.is_deterministic) {
        PrintError(FormatText(_("Raftarium cannot make this Go ({version}) deterministic. Runs are "
                                "recorded but may not repeat, and fewer races are found."),
                              {{"version", program.go_version}})
                       .In(campaign.language) +
                   "\n");
    }
    tester.make_worker = [&campaign, plan, program](
                             blackbox::TestLevel stage, blackbox::CancelCheck canceled,
                             const blackbox::StartFailureCallback&) -> TestWorker {
        const blackbox::LabRunner runner(program, std::move(canceled));
        return [&campaign, plan, stage, runner](std::optional<std::uint64_t> seed) {
            return LabOutcome(runner,
                              seed ? runner.Run({.level = stage,
                                                 .seed = *seed,
                                                 .server_count = campaign.server_count.value_or(0)})
                                   : runner.Replay(plan),
                              /*shrink=*/seed.has_value(), campaign.language);
        };
    };
    return tester;
}

// ---- Stages ----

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

// Runs all seeds of one stage, or replays one plan.
class StageRunner {
  public:
    StageRunner(const TestCommandOptions& options, const Tester& tester, blackbox::TestLevel stage,
                const TerminationSignals& signals)
        : options_(options), tester_(tester), stage_(stage), runner_(options.campaign, signals) {}

    // Both return the exit status.
    int RunSeeds() {
        (void)FlushStdout();  // The previous stage's summary.
        runner_.Run([this] {
            auto seed = runner_.Next();
            const TestWorker worker = seed ? MakeWorker() : nullptr;
            for (; worker && seed; seed = runner_.Next()) Examine(worker(seed));
        });
        return Finish();
    }
    int Replay() {
        if (const TestWorker worker = MakeWorker()) Examine(worker(std::nullopt));
        return Finish();
    }

  private:
    // Counts the runs that have a warning, or no verdict, and keeps the text of the first.
    struct NotedRuns {
        std::uint64_t count = 0;
        std::uint64_t seed = 0;
        std::string text{};

        void Add(std::uint64_t run_seed, const std::string& description) {
            if (description.empty() || count++ > 0) return;
            seed = run_seed;
            text = description;
        }
        [[nodiscard]] std::string Describe(const MsgId& heading, Language language) const {
            if (count == 0) return "";
            return FormatText(heading, {{"count", count}, {"seed", seed}}).In(language) + "\n" +
                   text;
        }
    };

    TestWorker MakeWorker() {
        const auto start_failed = [this](const raft::LocalizedText& why) {
            const std::scoped_lock lock(mutex_);
            error_ = why;
            runner_.Stop();
        };
        return tester_.make_worker(
            stage_, [this] { return runner_.stopped(); }, start_failed);
    }

    // Counts a run and reports its failure, if any. Once the runner has stopped, workers abandon
    // their runs, so results are discarded.
    void Examine(const RunOutcome& outcome) {
        constexpr std::uint64_t kUndecidedRunsToGiveUp = 4;
        std::unique_lock lock(mutex_);
        if (runner_.stopped()) return;
        totals_["runs"] += 1;
        for (const auto& [name, count] : outcome.counts) totals_[name] += count;
        deviating_runs_.Add(outcome.seed, outcome.deviation_text);
        undecided_runs_.Add(outcome.seed, outcome.undecided_text);
        if (undecided_runs_.count >= kUndecidedRunsToGiveUp && MostlyUndecided()) runner_.Stop();
        progress_.Update(
            [&] { return NameOf(stage_) + (": " + raft::sim::GroupDigits(totals_["runs"])); });
        if (!outcome.analyze_failure) return;
        lock.unlock();
        const ReportedFailure failure = outcome.analyze_failure();
        lock.lock();
        if (runner_.stopped()) return;
        ReportFailure(failure);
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
        if (!error_.empty()) return ReportError(error_, language_);
        Summarize();
        return failure_count_ > 0 ? 1 : runner_.interrupted() ? kExitInterrupted : 0;
    }

    void ReportFailure(const ReportedFailure& failure) {
        failure_count_ += 1;
        progress_.Clear();
        campaign_.Report(campaign_.json_output ? ToJsonLine(failure.json) + "\n"
                                               : failure.json.value("text", ""));
        const bool output_requested =
            !campaign_.output_path.empty() || !campaign_.output_dir.empty();
        if (!output_requested && (campaign_.json_output || !options_.replay_path.empty())) return;
        const auto save = [this](const std::string& name, const std::string& text) {
            if (const auto written = campaign_.Save(name, text); !written.ok())
                error_ = written.error();
        };
        const std::string name =
            std::string("test-") + NameOf(stage_) + "-" + ToJsonLine(failure.json["seed"]);
        const std::string path = campaign_.PathFor(name + ".raft");
        save(name + ".raft", failure.json.value("script", ""));
        const bool has_log = !failure.output.empty() && campaign_.output_path.empty();
        if (has_log) save(name + ".log", failure.output);
        if (campaign_.json_output || !error_.empty() || path == kStandardOutput) return;
        std::vector<std::vector<std::string>> rows{
            {_("To view it:").In(language_), "raftarium " + path},
            {_("After a fix:").In(language_),
             "raftarium test --replay " + path + ProgramWords(options_.program)}};
        if (has_log)
            rows.push_back(
                {_("Your debug output:").In(language_), campaign_.PathFor(name + ".log")});
        Print("\n" + FormatTable(rows));
    }

    void Summarize() {
        if (campaign_.json_output) {
            Json json{{"kind", "summary"},
                      {"shard", std::to_string(campaign_.shard_index) + "/" +
                                    std::to_string(campaign_.shard_count)},
                      {"stage", NameOf(stage_)}};
            for (const auto& [name, sum] : totals_) json[name] = sum;
            json.update({{"deviating_runs", deviating_runs_.count},
                         {"undecided", undecided_runs_.count},
                         {"failures", failure_count_},
                         {"seconds", runner_.elapsed_seconds()},
                         {"interrupted", runner_.interrupted()},
                         {"out_of_time", runner_.ran_out_of_time()}});
            return Print(ToJsonLine(json) + "\n");
        }
        if (failure_count_ > 0) return;
        const auto sum = [&](const char* name) {
            return raft::FormatArg(name, raft::sim::GroupDigits(totals_[name]));
        };
        const MsgId passed_message =
            undecided_runs_.count > 0
                ? _("{stage}: {passed} of {runs} runs passed, and the others were not checked.")
            : options_.replay_path.empty() ? tester_.passed_message
                                           : tester_.replay_passed_message;
        const MsgId interrupted_message = _("{stage}: interrupted after {runs} runs.");
        const auto rate = static_cast<std::uint64_t>(static_cast<double>(totals_["inputs"]) /
                                                     runner_.elapsed_seconds());
        campaign_.Report(
            FormatText(runner_.interrupted() ? interrupted_message : passed_message,
                       {{"stage", NameOf(stage_)},
                        sum("runs"),
                        {"passed", raft::sim::GroupDigits(totals_["runs"] - undecided_runs_.count)},
                        sum("leaders"),
                        sum("commits"),
                        sum("crashes"),
                        {"rate", raft::sim::GroupDigits(rate)},
                        {"simulated", raft::sim::GroupDigits(totals_["milliseconds"] / 1000)},
                        {"timings", blackbox::LabRunner::kReplayTimingSeedCount}})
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
    const Tester& tester_;
    const CampaignOptions& campaign_ = options_.campaign;
    Language language_ = campaign_.language;
    blackbox::TestLevel stage_;
    SeedRunner runner_;

    std::mutex mutex_{};  // Guards the members below, and the terminal.
    ProgressLine progress_{!campaign_.json_output};
    std::map<std::string, std::uint64_t> totals_{
        {"runs", 0}, {"inputs", 0}, {"leaders", 0}, {"commits", 0}, {"crashes", 0}};
    std::uint64_t failure_count_ = 0;
    NotedRuns deviating_runs_{};  // Runs that passed despite a deviation.
    NotedRuns undecided_runs_{};
    blackbox::LocalizedText error_{};
};

Result<Tester> ChooseTester(const TestCommandOptions& options, const TerminationSignals& signals) {
    std::optional<std::string> replay_text;
    if (!options.replay_path.empty()) {
        const auto text = ReadWholeFile(options.replay_path);
        if (!text.ok()) return Error{text.error()};
        replay_text = text.value();
    }
    std::error_code error;
    const bool is_lab =
        options.program.size() == 1 && std::filesystem::is_directory(options.program[0], error);
    return is_lab ? LabTester(options, replay_text, signals) : ProgramTester(options, replay_text);
}

}  // namespace

Result<int> TestMain(CommandLine& args) {
    TestCommandOptions options;
    options.campaign.last_seed = 500;
    args.Add("--stage",
             ValueSyntax<blackbox::TestLevel>{"STAGE", blackbox::ParseTestLevel,
                                              _("elections, log, persistence or snapshots"), "log"},
             options.level, _("Run only this stage: elections, log, persistence or snapshots"));
    args.Add("--network",
             ValueSyntax<blackbox::TestNetwork>{"udp|tcp", blackbox::ParseTestNetwork,
                                                _("udp or tcp"), "tcp"},
             options.network,
             _("With tcp, messages are not reordered or duplicated, and a crash closes connections "
               "(default: udp)"));
    args.Add("--replay", "FILE", options.replay_path, _("Repeat the steps of a saved failure"));
    options.campaign.AddTo(args,
                           _("Seeds to run per stage (default: 1..500, or unlimited with --time)"),
                           _("Directory for the scripts of failures (default: the current one)"));
    if (auto early_exit = args.Parse(kTestUsage)) return *early_exit;
    options.program = args.operands();
    options.replay_path = InputPath(options.replay_path);
    if (const auto ready = options.campaign.Prepare(args, {options.replay_path}); !ready.ok())
        return Error{ready.error()};

    // Dying of SIGPIPE would leave the servers running.
    const TerminationSignals signals(nullptr, TerminationSignals::Set::kBrokenPipe);
    const auto tester = ChooseTester(options, signals);
    if (signals.received()) return kExitInterrupted;
    if (!tester.ok()) return Error{tester.error()};
    if (const auto stage = tester.value().replayed_level)
        return StageRunner(options, tester.value(), *stage, signals).Replay();
    for (std::size_t i = 0; i < blackbox::kTestLevelNames.size(); ++i) {
        const auto stage = static_cast<blackbox::TestLevel>(i);
        if (options.level && stage != options.level) continue;
        const int code = StageRunner(options, tester.value(), stage, signals).RunSeeds();
        if (code != 0) return code;
    }
    if (!options.campaign.json_output) {
        const MsgId& scope = tester.value().scope_message;
        options.campaign.Report(std::string(scope.In(options.campaign.language)) + "\n");
    }
    return 0;
}

}  // namespace app::cli
