// `raftarium run`: runs a script without a window and prints its events, marks submissions, or
// checks a JSON trace.

#include <filesystem>
#include <string>

#include "app/cli/common_flags.h"
#include "app/cli/marking.h"
#include "app/cli/round_list.h"
#include "app/cli/subcommands.h"
#include "app/core/scripts/input_files.h"
#include "app/core/scripts/json.h"
#include "app/export/figures/output_files.h"
#include "app/os/files.h"
#include "app/os/terminal.h"
#include "raft/explain/events/recent_events.h"
#include "raft/explain/events/translator.h"
#include "raft/explain/summary/summary.h"
#include "raft/explain/why_not/why_not.h"
#include "raft/json_trace/trace_replay.h"
#include "raft/json_trace/trace_report.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/why_not_command.h"
#include "raft/sim/history/script_runner.h"
#include "raft/sim/monitors/property_verdict.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/server_names.h"
#include "raft/verify/reconstruct/reconstruction.h"

namespace app::cli {

namespace {

constexpr Usage kRunUsage{
    .help = _(R"(Runs a script without a window, as fast as possible, and prints its events.

Usage:
  raftarium run FILE [OPTIONS]
  raftarium run CHALLENGE SUBMISSION... [--json] [-o FILE]
  raftarium run TRACE... [OPTIONS]

FILE is a script, a link, the name of a scenario (see raftarium list), or - for standard input.

CHALLENGE is a file, link or name of a script with a goal. A SUBMISSION is a saved run, a link, or a
file with a link. Each gets one line: solved, not solved or refused. See "Homework" in the manual.

TRACE is a file, or -, in which your own Raft has printed a line of JSON at each state change:
  {"at": 1.203, "server": "S1", "term": 4, "role": "leader", "log": [[1, "x=1"]], "commit": 1}
The five safety properties and five rules of Raft are checked as far as its keys allow, and the
first line that breaks each is reported. The events are printed only with --all or --json, and
-o FILE.raft writes a script that replays them. See "JSON traces" in the documentation.

{options}

Exit status: 0 success, 1 an expectation or a command failed, a submission is no solution, or a
trace has a violation, a broken rule or a failed test, 2 usage, syntax or I/O error, or a part of
a trace could not be checked.

Examples:
  $ raftarium run leader-crash --seed 7 --set prevote=on
  $ echo 'run until leader' | raftarium run - --json
  $ go test -v | raftarium run - -o run.raft

Script commands:

)"),
    .operands_max = Usage::kUnlimited,
    .missing_operand_error = _("run needs a script: raftarium run FILE"),
    .help_appendix = [](Language language) { return raft::sim::Help(language); }};

struct RunOptions {
    bool json = false;
    bool print_all_events = false;  // Print every event, not only the major ones.
    bool prints_summary = false;    // Print the short form of the run instead of its events.
    bool prints_rounds = false;     // Print the caption of each round instead of the events.
    Language language = Language::kEnglish;
    std::vector<std::string> inputs{};
    std::string output_path{};  // Empty for standard output.
    std::string test_name{};    // Selects a run of a JSON trace.
};

// "   412.6 ms  S3 became leader of term 4."
std::string EventLine(const raft::sim::Event& event, const raft::explain::Translator& translator) {
    constexpr std::size_t kTimeWidth = 11;
    std::string time = raft::explain::TimeText(event.at);
    if (time.size() < kTimeWidth) time.insert(0, kTimeWidth - time.size(), ' ');
    return time + "  " + translator.Describe(event).text;
}

// Formats and clears the events that `history` has buffered.
std::string TakeEventsAsText(raft::sim::History& history, const RunOptions& options) {
    std::string text;
    const std::vector<std::string> names = OwnNamesOf(history.cluster(), options.language);
    const raft::explain::Translator translator(options.language, false, &names);
    for (const raft::sim::Event& event : history.cluster().events()) {
        // A trace's servers do not run. These events are from the setup of the simulated ones.
        if (history.cluster().imported_trace() &&
            std::holds_alternative<raft::NodeEvent>(event.body))
            continue;
        if (options.json) {
            text += ToJsonLine(core::EventJson(event)) + "\n";
        } else if (options.print_all_events ||
                   (!options.prints_summary && raft::explain::IsMajorEvent(event))) {
            text += EventLine(event, translator) + "\n";
        }
    }
    history.ClearEvents();
    return text;
}

// Returns the short form of the run that leads to the current state, with one line for each step.
std::string SummaryText(raft::sim::History& history, Language language) {
    std::string text;
    for (const auto& line : raft::explain::NumberedLines(
             raft::explain::Summarize(history, 0, history.cluster().last_event()).steps))
        text += raft::explain::WithOwnNames(line.In(language), history.cluster(), language) + "\n";
    return text;
}

std::string AnswerWhyNot(raft::sim::History& history, const raft::sim::Goal& goal,
                         Language language) {
    const auto explanation = raft::explain::ExplainWhyNot(history.cluster(), goal, &history);
    return "\n" +
           raft::explain::WithOwnNames(raft::explain::FormatWhyNotResult(explanation, language),
                                       history.cluster(), language) +
           "\n";
}

std::string AnswerReconstruct(const raft::sim::Cluster& cluster, const RunOptions& options) {
    raft::verify::Reconstruction reconstruction(cluster);
    reconstruction.Finish();
    if (!options.json) return reconstruction.Report(options.language);
    Json json = {{"kind", "answer-key"}, {"at_us", cluster.now()}};
    json.update(core::AnswerKeyJson(reconstruction));
    return ToJsonLine(json) + "\n";
}

// With --json the output holds only JSON, so the checks that were skipped go to standard error.
void AddVerdicts(const raft::sim::Cluster& cluster, const RunOptions& options,
                 raft::sim::ScriptVerdicts& verdicts) {
    verdicts.Add(cluster);
    if (!options.json) return;
    for (const auto& sentence : raft::sim::IncompleteChecks(cluster))
        PrintError(sentence.In(options.language) + "\n");
}

// Returns the changed rules of `cluster` with a caveat if they have broken nothing, or else "".
std::string ChangedRuleLines(const raft::sim::Cluster& cluster, Language language) {
    const raft::BugSet& bugs = cluster.options().node.bugs;
    if (bugs.empty() || !cluster.violations().empty()) return "";
    std::string lines;
    for (const raft::Bug bug : bugs.List()) {
        lines += raft::FormatText(_("The changed rule: {what}"),
                                  {{"what", raft::sim::SpecOf(bug).description}})
                     .In(language) +
                 "\n";
    }
    return lines +
           _("A run without a violation does not show that the change is safe.").In(language) +
           "\n";
}

// Returns the stall that the window would show for `cluster`, with a line for each obstacle, or "".
std::string StallLines(const raft::sim::Cluster& cluster, Language language) {
    const auto goal = OverdueGoal(cluster);
    if (!goal) return {};
    raft::explain::WhyNotResult analysis = raft::explain::ExplainWhyNot(cluster, *goal);
    analysis.question =
        raft::FormatText(_("The run ends in a stall. {why}"), {{"why", analysis.question}});
    std::erase_if(analysis.preconditions, [](const auto& one) { return one.obstacles.empty(); });
    const std::string text = raft::explain::FormatWhyNotResult(analysis, language);
    return raft::explain::WithOwnNames(text, cluster, language);
}

// If `script` ends with a `why not` whose goal is unmet, says so; otherwise returns "". That is how
// the fuzzer shows a stall for which the simulator does not watch.
std::string UnmetGoalLine(const raft::sim::Script& script, const raft::sim::Cluster& cluster,
                          Language language) {
    const raft::sim::AskWhyNot* question = nullptr;
    for (const raft::sim::Script::Line& line : script.lines) {
        if (!line.command.Is<raft::sim::Say>()) question = line.command.As<raft::sim::AskWhyNot>();
    }
    if (question == nullptr || question->goal == OverdueGoal(cluster)) return {};
    const raft::explain::WhyNotResult analysis =
        raft::explain::ExplainWhyNot(cluster, question->goal);
    if (!analysis.status.ok() || analysis.goal_reached) return {};
    const raft::LocalizedText text =
        raft::FormatText(_("The run ends with an unmet goal. {why}"),
                         {{"why", raft::explain::DescribeWhyNot(analysis)}});
    return raft::explain::WithOwnNames(text.In(language), cluster, language) + "\n";
}

// Runs `script` and passes its output to `emit`. Returns why the script failed, or an empty text.
raft::LocalizedText RunScript(const raft::sim::Script& script, const RunOptions& options,
                              const std::function<void(std::string_view)>& emit) {
    using Stop = raft::sim::ScriptRunner::Stop;
    raft::sim::History history;
    raft::sim::ScriptRunner runner(script);
    raft::sim::ScriptVerdicts verdicts;
    auto stop_reason = Stop::kReachedLimit;
    bool has_jumped = false;
    const bool prints_story = !options.json && !script.lines.empty() &&
                              script.lines.back().command.Is<raft::sim::AskReconstruct>();
    while (stop_reason != Stop::kFinished && stop_reason != Stop::kProblem && FlushStdout()) {
        // Run in slices, so that a long run streams its output and buffers few events.
        stop_reason = runner.RunSlice(history, /*stop_at_narration=*/true);
        const std::size_t next_line = runner.next_line_index(history);
        const bool ends_cluster = stop_reason == Stop::kAboutToJump &&
                                  script.lines[next_line].command.Is<raft::sim::MakeCluster>();
        // The default cluster has nothing to report unless it has run. The output for a table is a
        // script, without the events of its `given` commands.
        const bool ends_unused_default = ends_cluster &&
                                         history.branches().front().fork_event == 0 &&
                                         !history.cluster().simulation().has_begun;
        if (ends_unused_default || (prints_story && history.now() == 0)) history.ClearEvents();
        emit(TakeEventsAsText(history, options));
        if (ends_cluster && !history.cluster().is_draw_only())
            AddVerdicts(history.cluster(), options, verdicts);
        if (stop_reason != Stop::kJumped && stop_reason != Stop::kNarrated) continue;
        const auto& command = script.lines[next_line - 1].command;
        if (command.Is<raft::sim::AskReconstruct>())
            emit(AnswerReconstruct(history.cluster(), options));
        if (options.json) continue;
        if (stop_reason == Stop::kJumped && !command.Is<raft::sim::MakeCluster>()) {
            has_jumped = true;
            emit(JumpSeparator(history, options.language));
        }
        if (const auto* why_not = command.As<raft::sim::AskWhyNot>())
            emit(AnswerWhyNot(history, why_not->goal, options.language));
    }
    if (options.prints_summary) emit(SummaryText(history, options.language));
    AddVerdicts(history.cluster(), options, verdicts);
    if (!options.json && (!prints_story || history.now() > 0)) {
        if (has_jumped) {
            emit(
                _("--- verdicts for the run that leads to the final state\n").In(options.language));
        }
        emit(ChangedRuleLines(history.cluster(), options.language));
        for (const auto& sentence :
             verdicts.Sentences(options.language, stop_reason != Stop::kFinished))
            emit(sentence.In(options.language) + "\n");
        if (stop_reason == Stop::kFinished) {
            emit(StallLines(history.cluster(), options.language));
            emit(UnmetGoalLine(script, history.cluster(), options.language));
        }
    }
    auto problem = runner.TakeProblem();
    if (stop_reason == Stop::kFinished) problem = raft::sim::CheckScenes(script);
    if (!problem) return {};
    return raft::LocalizedText(raft::explain::WithOwnNames(problem->message.In(options.language),
                                                           history.cluster(), options.language));
}

// Like `RunScript`, for `--rounds`.
raft::LocalizedText RunByRounds(const raft::sim::Script& script, const RunOptions& options,
                                const std::function<void(std::string_view)>& emit) {
    raft::sim::History history;
    raft::sim::ScriptRunner runner(script);
    ListRounds(history, runner, options.language, emit);
    const auto problem = runner.problem() ? runner.problem() : raft::sim::CheckScenes(script);
    if (!problem) return {};
    return raft::LocalizedText(raft::explain::WithOwnNames(problem->message.In(options.language),
                                                           history.cluster(), options.language));
}

// Writes `text` to the output file. If it is incomplete, it replaces no existing file.
Result<int> SaveOutput(const RunOptions& options, const std::string& text, bool is_complete,
                       const std::string& example, int status) {
    if (const auto refusal = exports::CheckIncompleteOutput(options.output_path);
        refusal && !is_complete) {
        ReportError(refusal->message, options.language);
        return status;
    }
    return WriteOutput(options.output_path, text, options.inputs, example, status);
}

const char* ExampleOutputName(const RunOptions& options) {
    return options.json ? "events.jsonl" : "events.txt";
}

Result<int> RunLoadedScript(const Result<core::LoadedScript>& loaded, const RunOptions& options) {
    if (!loaded.ok()) return Error{loaded.error()};
    if (!options.test_name.empty()) return Error{_("--test is only for a JSON trace")};
    std::string text;
    const auto run = options.prints_rounds ? RunByRounds : RunScript;
    const auto problem = run(loaded.value().script, options, [&](std::string_view chunk) {
        if (options.output_path.empty()) return Print(chunk);
        text += chunk;
    });
    if (!problem.empty())
        PrintError(options.inputs[0] + ": " + problem.In(options.language) + "\n");
    const int status = problem.empty() ? 0 : 1;
    if (options.output_path.empty()) return status;
    return SaveOutput(options, text, status == 0, ExampleOutputName(options), status);
}

// Returns the events of the run's replay, without the verdicts that follow those of a script.
std::string ReplayEventsText(const raft::json_trace::TraceRun& run, const RunOptions& options) {
    using Stop = raft::sim::ScriptRunner::Stop;
    const auto script = std::get<raft::sim::Script>(raft::sim::ParseScript(ReplayScript(run)));
    raft::sim::History history;
    raft::sim::ScriptRunner runner(script);
    std::string text;
    for (auto stop = Stop::kReachedLimit; stop != Stop::kFinished && stop != Stop::kProblem;) {
        stop = runner.RunSlice(history, false);
        text += TakeEventsAsText(history, options);
    }
    return text;
}

Result<int> CheckTrace(const raft::json_trace::Trace& trace, const RunOptions& options) {
    for (const raft::LocalizedText& warning : trace.warnings)
        ReportError(warning, options.language);
    const raft::json_trace::TraceRun* const run = trace.FindRun(options.test_name);
    if (run == nullptr) return Error{_("no run has this name; omit --test to list all runs")};
    // A failure counts whichever run is selected.
    const int status = trace.HasFailure() ? 1 : trace.has_unchecked_input ? 2 : 0;
    const std::string report = TraceReport(trace, *run, options.language);
    std::string text =
        options.json || options.print_all_events ? ReplayEventsText(*run, options) : "";
    if (options.json) {
        PrintError(report);
    } else {
        text += report;
    }
    const bool writes_replay = options.output_path.ends_with(".raft");
    if (writes_replay || options.output_path.empty()) Print(text);
    if (options.output_path.empty()) return status;
    if (writes_replay)
        return SaveOutput(options, ReplayScript(*run), status != 2, "run.raft", status);
    return SaveOutput(options, text, status != 2, ExampleOutputName(options), status);
}

Result<int> MarkSubmissions(const Result<core::LoadedScript>& challenge, const RunOptions& options,
                            const ScriptFlags& script_flags) {
    if (!challenge.ok()) return Error{challenge.error()};
    if (options.print_all_events || options.prints_summary || options.prints_rounds ||
        !options.test_name.empty() || script_flags.seed || script_flags.allow_partial ||
        !script_flags.cluster.Lines().empty())
        return Error{_("only --json, -o and --lang apply to the marking of submissions")};
    const auto marks = Mark(challenge.value(), std::span(options.inputs).subspan(1), options.json,
                            options.language);
    if (!marks.ok()) return Error{marks.error()};
    const int status = marks.value().are_all_solved ? 0 : 1;
    if (!options.output_path.empty())
        return SaveOutput(options, marks.value().text, true, "verdicts.txt", status);
    Print(marks.value().text);
    return status;
}

}  // namespace

Result<int> RunMain(CommandLine& args) {
    RunOptions options;
    ScriptFlags script_flags;
    args.Add("--all", options.print_all_events,
             _("Also print minor events: timers, heartbeats and messages"));
    args.Add("--summary", options.prints_summary,
             _("Print only a summary: the few steps that the outcome depends on"));
    args.Add("--rounds", options.prints_rounds,
             _("Print only the captions: one for each press of Step"));
    args.Add("--json", options.json, _("Print every event or verdict as one line of JSON"));
    AddOutputFlag(args, options.output_path, _("Write to FILE instead of standard output"));
    script_flags.AddWithPartialTo(args);
    args.Add("--test", "NAME", options.test_name,
             _("The run of a trace to report (default: the first that failed)"));
    if (auto early_exit = args.Parse(kRunUsage)) return *early_exit;

    if (options.prints_summary && options.json)
        return Error{_("--summary and --json cannot be combined")};
    if (options.prints_rounds &&
        (options.prints_summary || options.json || options.print_all_events))
        return Error{_("--rounds cannot be combined with --all, --summary or --json")};
    options.language = args.language();
    if (options.output_path == kStandardOutput) options.output_path.clear();
    for (const std::string& word : args.operands()) options.inputs.push_back(InputPath(word));
    const std::string& source = options.inputs[0];
    std::error_code error;
    if (options.inputs.size() == 1 && source != kStandardInput &&
        !std::filesystem::exists(source, error))
        return RunLoadedScript(script_flags.Load(source, options.language), options);
    if (const auto challenge =
            options.inputs.size() > 1 ? LoadChallengeToMark(source) : std::nullopt)
        return MarkSubmissions(*challenge, options, script_flags);
    const auto input = core::ReadInput(options.inputs);
    if (!input.ok()) return Error{input.error()};
    if (const auto* const text = std::get_if<std::string>(&input.value())) {
        return RunLoadedScript(
            script_flags.Apply(core::OpenScriptText(source, *text), options.language), options);
    }
    if (options.prints_summary) return Error{_("--summary is only for a script")};
    if (options.prints_rounds) return Error{_("--rounds is only for a script")};
    if (script_flags.seed || !script_flags.cluster.Lines().empty())
        return Error{_("--seed and --set cannot change a JSON trace")};
    return CheckTrace(std::get<raft::json_trace::Trace>(input.value()), options);
}

}  // namespace app::cli
