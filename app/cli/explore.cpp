// `raftarium explore`: runs the model checker on all cores and reports the result.
#include <algorithm>
#include <chrono>
#include <ctime>
#include <string>
#include <utility>
#include <vector>

#include "app/cli/common_flags.h"
#include "app/cli/seed_runner.h"
#include "app/cli/subcommands.h"
#include "app/core/runs/run.h"
#include "app/core/runs/run_text.h"
#include "app/core/scripts/json.h"
#include "app/os/files.h"
#include "app/os/terminal.h"
#include "raft/base/check.h"
#include "raft/explain/events/translator.h"
#include "raft/verify/model_check/model_check_job.h"

namespace app::cli {

namespace {

using raft::verify::ModelCheckJob;

constexpr Usage kExploreUsage{
    .help = _(R"(Model-checks a small cluster: searches all runs within bounds, shortest first.

Usage:
  raftarium explore [OPTIONS]
  raftarium explore FILE [OPTIONS]

The search starts from a new cluster, or from the end of the script FILE (- for standard input).
It looks for a safety violation or, if the bug of --break affects liveness, for a cycle without
progress. Any message may be delayed, reordered or lost.

{options}

The default bounds depend on the cluster and on the injected bugs. Every result states its bounds.
By default, no snapshot is taken and no leadership transfer is started.

Exit status: 0 nothing found, 1 a run was found, 2 usage or I/O error, 3 undecided (out of time or
memory, no cycle was found, or the cluster uses a feature that the search does not model).

Examples:
  $ raftarium explore --break forget-vote -o found.raft
  $ raftarium explore my-run.raft --for 'S3 leads'
  $ raftarium explore --snapshots 1 --transfers 1 --heartbeats 1 --steps 10
)"),
    .operands_max = 1};

// Of `SeedOptions`, only the jobs and the time limit apply.
struct ExploreOptions : SeedOptions {
    using Bound = std::pair<std::uint32_t raft::verify::Bounds::*, std::uint32_t>;

    std::string file{};  // Search from the end of this script. Empty: from a new cluster.
    ScriptFlags script_flags{};
    std::string target{};  // The target predicate. Empty: any violation.
    raft::BugSet bugs{};
    std::optional<std::uint32_t> server_count{};
    std::vector<Bound> bounds{};  // Bounds given on the command line.
    std::uint32_t memory_megabytes = 2000;
    bool json = false;
    raft::Language language = raft::Language::kEnglish;
    std::string output_path{};
};

// Adds a flag for each element of `BoundSpecs()`.
void AddBoundFlags(CommandLine& args, std::vector<ExploreOptions::Bound>& bounds) {
    using raft::verify::kNoBound;
    constexpr std::pair<std::string_view, MsgId> kHelp[] = {
        {"terms", _("New terms")},
        {"timeouts", _("Election timeouts, or any")},
        {"commands", _("Commands that clients submit")},
        {"crashes", _("Crashes, each with a restart; also between sending and persisting")},
        {"duplicates", _("Duplicated messages")},
        {"heartbeats", _("Heartbeat rounds, which also resend lost entries")},
        {"reads", _("Reads by ReadIndex, or by lease if that is enabled")},
        {"retries", _("Retries of the first command while it is unanswered")},
        {"changes", _("Membership changes, to any set of the servers")},
        {"snapshots", _("Snapshots taken, by any server and up to any applied entry")},
        {"transfers", _("Leadership transfers started, to any voter; each may time out")},
        {"waits", _("Clock advances by an election timeout or a lease, within the drift bound")},
        {"in-flight", _("Messages in flight at a time, or any; the rest are lost")},
        {"steps", _("Steps (a message delivery or one of the above), or any")}};
    args.BeginGroup(_("Bounds (the maximum per run)"));
    for (const raft::verify::BoundSpec& spec : raft::verify::BoundSpecs()) {
        const auto* const help =
            std::ranges::find_if(kHelp, [&](const auto& row) { return row.first == spec.name; });
        RAFT_CHECK(help != std::end(kHelp));
        ValueSyntax<std::uint32_t> syntax = CountSyntax(0, spec.max_value, "2");
        if (raft::verify::Bounds{}.*spec.field == kNoBound) {
            syntax.parse = [count = syntax.parse](const std::string& text) {
                return text == "any" ? kNoBound : count(text);
            };
        }
        args.AddCallback(std::string("--") + spec.name, syntax, help->second,
                         [&](std::uint32_t limit) { bounds.emplace_back(spec.field, limit); });
    }
}

// Fixed, because it determines which of several equally short traces is found.
constexpr std::uint32_t kBlocksPerBatch = 32;

struct ExploreStart {
    raft::verify::ModelCheckQuery query{};
    std::string setup_script{};  // The script that leads to the initial state.
};

Result<ExploreStart> StartAfterFile(const ExploreOptions& options) {
    auto loaded = options.script_flags.Load(options.file, options.language);
    if (!loaded.ok()) return Error{loaded.error()};
    core::Run run(std::move(loaded.value()));
    run.document().FinishScript();
    if (run.document().script_problem()) {
        return Error{raft::FormatText(
            _("{file}: {sentence}"),
            {{"file", options.file}, {"sentence", run.document().script_problem()->message}})};
    }
    const raft::sim::History& history = run.history();
    return ExploreStart{
        {.cluster = history.cluster(),
         .bounds = raft::verify::DefaultBoundsFor(history.cluster().options().node)},
        core::ReplayScriptText(run.document(), run.script().title.english())};
}

ExploreStart StartFromNewCluster(const ExploreOptions& options) {
    raft::verify::SearchCase search_case = raft::verify::CaseFor(options.bugs);
    search_case.server_count = options.server_count.value_or(search_case.server_count);
    raft::verify::ModelCheckQuery query = QueryOfCase(search_case, options.bugs);
    if (const auto seed = options.script_flags.seed)
        query.setup_lines.insert(query.setup_lines.begin() + 1, "seed " + std::to_string(*seed));
    const std::vector<std::string> lines = options.script_flags.cluster.Lines();
    query.setup_lines.insert(query.setup_lines.end(), lines.begin(), lines.end());
    raft::sim::Cluster cluster;
    (void)raft::verify::ExecuteLines(cluster, lines);  // The flags have been validated.
    if (raft::DependsOnClocks(cluster.options().node)) query.bounds.max_clock_jumps = 1;
    return ExploreStart{std::move(query),
                        raft::course::HeaderComments("title", _("Model checker counterexample"))};
}

// Returns false if a signal interrupted the search.
bool SearchToEnd(ModelCheckJob& job, const ExploreOptions& options) {
    using std::chrono::steady_clock;
    const TerminationSignals signals;
    ProgressLine progress(!options.json);
    const auto start_time = steady_clock::now();
    while (!job.Step()) {
        const auto now = steady_clock::now();
        if (signals.received() ||
            (options.time_limit &&
             now - start_time >= std::chrono::microseconds(*options.time_limit)))
            job.Cancel();
        progress.Update([&] { return job.Headline().In(options.language); });
    }
    return !signals.received();
}

void PrintModelCheckResult(const ModelCheckJob& job, const std::string& setup_script,
                           const ExploreOptions& options) {
    if (options.json) {
        Json json = core::ModelCheckJson(job);
        json["cpu_ms"] = std::clock() / (CLOCKS_PER_SEC / 1000);
        if (job.counterexample())
            json["script"] =
                job.counterexample()->ScriptText(setup_script, raft::verify::Captions::kNone);
        return Print(ToJsonLine(json) + "\n");
    }
    const auto print_line = [&](const raft::LocalizedText& text) {
        Print(text.In(options.language) + "\n");
    };
    print_line(raft::FormatText(
        options.target.empty() ? _("Is a violation reachable?") : _("Is this reachable: {what}?"),
        {{"what", options.target}}));
    Print(raft::explain::WithOwnNames(job.Headline().In(options.language), job.query().cluster,
                                      options.language) +
          "\n");
    for (const std::string& line : job.ScopeNotes(options.language)) Print(line + "\n");
    if (!job.counterexample()) return;
    Print("\n" +
          raft::explain::WithOwnNames(job.counterexample()->Text(options.language),
                                      job.query().cluster, options.language) +
          "\n");
    if (!options.output_path.empty())
        return print_line(raft::FormatText(_("To watch it, step by step: raftarium {file}"),
                                           {{"file", raft::LocalizedText(options.output_path)}}));
    print_line(_("As a script (-o FILE.raft writes it with captions, for the window):"));
    Print("\n" + job.counterexample()->ScriptText(setup_script, raft::verify::Captions::kNone));
}

Result<int> RunExplore(const ExploreOptions& options) {
    constexpr int kExitUndecided = 3;
    auto start = options.file.empty() ? StartFromNewCluster(options) : StartAfterFile(options);
    if (!start.ok()) return Error{start.error()};
    auto& [query, setup_script] = start.value();
    const auto writable =
        CheckOutput(options.output_path, {options.file}, "found.raft", setup_script);
    if (!writable.ok()) return Error{writable.error()};
    for (const auto& [bound, limit] : options.bounds) query.bounds.*bound = limit;
    if (!options.target.empty()) query.target_text = options.target;
    query.checks_liveness = query.checks_liveness && options.target.empty();
    query.retry_with_fewer_messages = false;
    query.memory_limit_bytes = std::uint64_t{options.memory_megabytes} << 20U;

    raft::ForEachTask for_each;
    if (options.thread_count != 1)
        for_each = [&](std::size_t n, const auto& task) {
            ParallelFor(options.thread_count, n, task);
        };
    ModelCheckJob job(std::move(query), kBlocksPerBatch, for_each);
    if (job.answer() == ModelCheckJob::Answer::kRefused) return Error{job.Headline()};
    const bool completed = SearchToEnd(job, options);
    if (job.counterexample() && !options.output_path.empty()) {
        const auto written = WriteFileAtomically(
            options.output_path,
            job.counterexample()->ScriptText(setup_script, raft::verify::Captions::kForPlayback));
        if (!written.ok()) return Error{written.error()};
    }
    if (!job.counterexample() || options.json || !IsStandardOutput(options.output_path))
        PrintModelCheckResult(job, setup_script, options);
    if (!completed) return kExitInterrupted;
    if (job.answer() == ModelCheckJob::Answer::kUndecided) return kExitUndecided;
    return job.answer() == ModelCheckJob::Answer::kYes ? 1 : 0;
}

}  // namespace

Result<int> ExploreMain(CommandLine& args) {
    ExploreOptions options;
    args.Add("--for", "CONDITION", options.target,
             _("Search for a condition instead, such as 'two leaders', 'entry 2 lost' or 'S1 "
               "commit 2 and S2 leader'"));
    args.Add("--servers", CountSyntax(1, raft::verify::kExploredServersMax, "3"),
             options.server_count, _("Number of servers in the new cluster"));
    AddBreakFlag(args, options.bugs);
    options.script_flags.AddTo(args);
    args.Add("--memory", CountSyntax(32, 1'000'000, "8000"), options.memory_megabytes,
             _("Memory for visited states, in megabytes (default: 2000)"));
    AddTimeLimitFlag(args, options);
    AddJobsFlag(args, options);
    args.Add("--json", options.json, _("Print the result as one JSON object"));
    AddOutputFlag(args, options.output_path,
                  _("Write the run that is found as an annotated script"));
    AddBoundFlags(args, options.bounds);
    if (auto early_exit = args.Parse(kExploreUsage)) return *early_exit;

    options.language = args.language();
    if (!args.operands().empty()) options.file = InputPath(args.operands().front());
    if (!options.file.empty() && (args.HasFlag("--break") || options.server_count))
        return Error{
            _("--break and --servers apply to a new cluster; with a file, write them there")};
    // The JSON contains the script.
    if (options.json && options.output_path == kStandardOutput) options.output_path.clear();
    return RunExplore(options);
}

}  // namespace app::cli
