// `raftarium test`: runs each level on all cores, and stops after the first level that fails.
#include <algorithm>
#include <map>
#include <mutex>

#include "app/blackbox/test_report.h"
#include "app/cli/common_flags.h"
#include "app/cli/seed_runner.h"
#include "app/cli/subcommands.h"
#include "app/os/files.h"
#include "app/os/json_line.h"
#include "app/os/terminal.h"

namespace app::cli {

namespace {

constexpr Usage kTestUsage{
    .help =
        _(R"(Tests your own Raft implementation. Raftarium simulates its network, disks and clock.

Usage:
  raftarium test [OPTIONS] [--] PROGRAM [ARGUMENT...]

Your server reads one line of JSON per input and answers with one line. docs/your-raft describes
the protocol and has templates in Go, Python, C++, Rust and Java. The four stages (elections, log,
disk and snapshots) run in order, until one fails.

{options}

A failure is shrunk to the necessary steps, explained, and saved as a file for the window.

Exit status: 0 all runs passed, 1 a run failed, 2 usage or I/O error.

Examples:
  $ raftarium test ./my-raft
  $ raftarium test --stage elections -- java -cp . Server
)"),
    .operands_max = Usage::kUnlimited,
    .missing = _("test needs your server: raftarium test ./my-raft")};

struct TestCommandOptions {
    std::vector<std::string> program{};              // The server's executable and its arguments.
    std::optional<blackbox::TestLevel> stage{};      // Default: all levels, in order.
    std::optional<blackbox::TestNetwork> network{};  // Default: UDP, or that of the replayed file.
    std::string replay{};    // A file whose steps are run instead of random seeds.
    CampaignOptions runs{};  // The seeds to run at each level.
};

Json FindingJson(const blackbox::TestFinding& finding, Language language) {
    constexpr const char* kPromises[] = {"safety", "liveness", "program"};
    const blackbox::TestRun& test_run = finding.test_run;
    const blackbox::ServerTurn* const deviating = test_run.FirstDeviation();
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
    LevelRunner(const TestCommandOptions& options, blackbox::TestLevel stage,
                const TerminationSignals& signals)
        : options_(options), stage_(stage), runner_(options.runs, signals) {}

    // Both return the exit status.
    int RunSeeds() {
        (void)FlushStdout();  // The previous level's summary.
        runner_.Run([this] {
            auto seed = runner_.Next();
            const auto pool = seed ? StartPool() : std::nullopt;
            for (; pool && seed; seed = runner_.Next())
                Examine(*pool,
                        RandomTestRun(*pool, stage_, *seed, runs_.servers,
                                      options_.network.value_or(blackbox::TestNetwork::kUdp)),
                        blackbox::ShrinkFailure);
        });
        return Finish();
    }
    int Replay(blackbox::TestPlan plan) {
        plan.network = options_.network.value_or(plan.network);
        if (const auto pool = StartPool())
            Examine(*pool, blackbox::TestRun(*pool, plan, blackbox::CrashMode::kKill),
                    blackbox::CheckRepeatable);
        return Finish();
    }

  private:
    std::optional<blackbox::ServerPool> StartPool() {
        const auto start_failed = [this](const raft::LocalizedText& why) {
            const std::scoped_lock lock(mutex_);
            problem_ = why;
            runner_.Stop();
        };
        const auto pool = blackbox::ProcessPool(
            options_.program, [this] { return runner_.stopped(); }, start_failed);
        return pool.ok() ? std::optional(pool.value()) : std::nullopt;
    }

    // Counts a run and reports its failure, if any. Once the runner has stopped, the pool fails
    // every request, so results are discarded.
    void Examine(const blackbox::ServerPool& pool, blackbox::TestRun test_run,
                 blackbox::TestFinding (*analyze)(const blackbox::ServerPool&, blackbox::TestRun)) {
        std::unique_lock lock(mutex_);
        if (runner_.stopped()) return;
        Count(test_run);
        if (!test_run.failure()) return;
        lock.unlock();
        const blackbox::TestFinding finding = analyze(pool, std::move(test_run));
        lock.lock();
        if (runner_.stopped()) return;
        Found(FindingJson(finding, language_));
        if (failures_ == runs_.failures_max || !problem_.empty()) runner_.Stop();
    }

    void Count(const blackbox::TestRun& test_run) {
        sums_["runs"] += 1;
        sums_["inputs"] += test_run.turns().size();
        sums_["commits"] += test_run.committed().last_index();
        for (const blackbox::ServerTurn& turn : test_run.turns()) {
            if (turn.after.role == blackbox::Role::kLeader &&
                turn.before.role != blackbox::Role::kLeader)
                sums_["leaders"] += 1;
            if (turn.step > 0 && turn.kind == blackbox::TestStep::Kind::kCrash)
                sums_["crashes"] += 1;
        }
        if (!test_run.failure() && test_run.FirstDeviation() != nullptr && deviations_++ == 0) {
            first_deviation_ = DeviationText(*test_run.FirstDeviation(), language_);
            first_deviation_seed_ = test_run.plan().seed;
        }
        progress_.Update(
            [&] { return NameOf(stage_) + (": " + raft::sim::GroupDigits(sums_["runs"])); });
    }

    int Finish() {
        progress_.Clear();
        if (!problem_.empty()) return ReportError(problem_, language_);
        Summarize();
        return failures_ > 0 ? 1 : runner_.interrupted() ? kExitInterrupted : 0;
    }

    void Found(const Json& failure) {
        failures_ += 1;
        progress_.Clear();
        runs_.Report(runs_.json ? Line(failure) + "\n" : failure.value("text", ""));
        const bool asked = !runs_.out.empty() || !runs_.out_dir.empty();
        if (!asked && (runs_.json || !options_.replay.empty())) return;
        const std::string name =
            std::string("test-") + NameOf(stage_) + "-" + Line(failure["seed"]) + ".raft";
        const std::string path = runs_.PathFor(name);
        if (const auto written = WriteFileAtomically(path, failure.value("script", ""));
            !written.ok())
            problem_ = written.error();
        if (runs_.json || !problem_.empty() || path == kStandardOutput) return;
        Print("\n" +
              FormatTable({{_("To view it:").In(language_), "raftarium " + path},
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
                         {"seconds", runner_.seconds()},
                         {"interrupted", runner_.interrupted()}});
            return Print(Line(json) + "\n");
        }
        if (failures_ > 0) return;
        const auto sum = [&](const char* name) {
            return raft::FormatArg(name, raft::sim::GroupDigits(sums_[name]));
        };
        const MsgId passed =
            !options_.replay.empty()
                ? _("{stage}: these steps no longer fail. Run the full test again.")
                : _("{stage}: passed. Runs {runs}, leaders {leaders}, commits {commits}, crashes "
                    "{crashes}; {rate} inputs per second.");
        const MsgId stopped = _("{stage}: interrupted after {runs} runs.");
        const auto rate =
            static_cast<std::uint64_t>(static_cast<double>(sums_["inputs"]) / runner_.seconds());
        runs_.Report(FormatText(runner_.interrupted() ? stopped : passed,
                                {{"stage", NameOf(stage_)},
                                 sum("runs"),
                                 sum("leaders"),
                                 sum("commits"),
                                 sum("crashes"),
                                 {"rate", raft::sim::GroupDigits(rate)}})
                         .In(language_) +
                     "\n");
        if (deviations_ == 0) return;
        runs_.Report(
            FormatText(_("However, in {count} runs it deviated from a rule without violating a "
                         "property. With seed {seed}:"),
                       {{"count", deviations_}, {"seed", std::to_string(first_deviation_seed_)}})
                .In(language_) +
            "\n" + first_deviation_);
    }

    const TestCommandOptions& options_;
    const CampaignOptions& runs_ = options_.runs;
    Language language_ = runs_.language;
    blackbox::TestLevel stage_;
    SeedRunner runner_;

    std::mutex mutex_{};  // Guards the members below, and the terminal.
    ProgressLine progress_{!runs_.json};
    std::map<std::string, std::uint64_t> sums_{
        {"runs", 0}, {"inputs", 0}, {"leaders", 0}, {"commits", 0}, {"crashes", 0}};
    std::uint64_t failures_ = 0;
    std::uint64_t deviations_ = 0;   // Runs that passed despite a deviation.
    std::string first_deviation_{};  // Describes the first of those runs.
    std::uint64_t first_deviation_seed_ = 0;
    blackbox::LocalizedText problem_{};
};

}  // namespace

Result<int> TestMain(CommandLine& args) {
    TestCommandOptions options;
    options.runs.last_seed = 500;
    args.Add(
        "--stage",
        ValueSyntax<blackbox::TestLevel>{"elections|log|disk|snapshots", blackbox::ParseTestLevel,
                                         _("elections, log, disk or snapshots"), "log"},
        options.stage, _("Run only this stage"));
    args.Add("--network",
             ValueSyntax<blackbox::TestNetwork>{"udp|tcp", blackbox::ParseTestNetwork,
                                                _("udp or tcp"), "tcp"},
             options.network,
             _("With tcp, messages are not reordered or duplicated, and a crash closes connections "
               "(default: udp)"));
    args.Add("--replay", "FILE", options.replay, _("Repeat the steps of a saved failure"));
    options.runs.AddTo(args,
                       _("Seeds to run per stage (default: 1..500, or unlimited with --time)"),
                       _("Directory for the scripts of failures (default: the current one)"));
    if (auto early = args.Parse(kTestUsage)) return *early;
    options.program = args.operands();
    options.replay = InputPath(options.replay);
    if (const auto ready = options.runs.Prepare(args, {options.replay}); !ready.ok())
        return Error{ready.error()};

    // Dying of SIGPIPE would leave the servers running.
    const TerminationSignals signals(nullptr, TerminationSignals::Set::kBrokenPipe);
    if (!options.replay.empty()) {
        const auto text = ReadWholeFile(options.replay);
        if (!text.ok()) return Error{text.error()};
        const auto plan = blackbox::ReadPlan(text.value());
        if (!plan.ok()) return Error{plan.error()};
        return LevelRunner(options, plan.value().stage, signals).Replay(plan.value());
    }
    for (std::size_t i = 0; i < blackbox::kTestLevelNames.size(); ++i) {
        const auto stage = static_cast<blackbox::TestLevel>(i);
        if (options.stage && stage != options.stage) continue;
        if (const int code = LevelRunner(options, stage, signals).RunSeeds(); code != 0)
            return code;
    }
    return 0;
}

}  // namespace app::cli
