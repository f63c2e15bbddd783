// `raftarium explain`: analyzes the logs of a real cluster and reports why its leader changed.
#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdlib>
#include <limits>

#include "app/cli/common_flags.h"
#include "app/cli/subcommands.h"
#include "app/export/output_files.h"
#include "app/log_import/log_files.h"
#include "app/os/files.h"
#include "app/os/terminal.h"
#include "app/session/json.h"
#include "raft/log_analysis/jsonl_run.h"
#include "raft/log_analysis/log_format.h"
#include "raft/log_analysis/text_report.h"
#include "raft/log_analysis/timestamps.h"
#include "raft/log_analysis/trace_scripts.h"

namespace app::cli {

namespace {

namespace logs = raft::log_analysis;
using logs::kNobody;

constexpr Usage kExplainUsage{
    .help = _(
        R"(Reads the logs of a real cluster and explains why its leader changed, or why it has none.

Usage:
  raftarium explain LOG... [OPTIONS]

LOG is a file (optionally gzipped), a directory, or - for standard input, which is the default.
The logs of etcd, Vault, Nomad, Consul, OVSDB, MongoDB, RabbitMQ and NATS are supported, as are
those of other programs that use etcd's or HashiCorp's Raft library. A diagnosis needs each server's
log in its own file, with timestamps. Other input, such as a pasted excerpt, is annotated: each
recognized line is explained on its own. Nothing is sent over the network.

{options}

Your own implementation can print a line of JSON at each state change, and the five safety
properties are then checked:
  {"at": 1.203, "server": "S1", "term": 4, "role": "leader", "vote": "S1",
   "log": [[1, "x=1"], [4, "x=2"]], "commit": 1}
The roles are follower, precandidate, candidate, leader and down. An omitted field keeps its value.
Other keys describe messages, faults and applied entries; see "JSON traces" in the documentation.

Exit status: 0 success, 1 a safety property is violated or a piped test failed, 2 usage error,
nothing could be read, or a part of a JSON trace could not be checked.

Examples:
  $ raftarium explain s1.log s2.log s3.log -o night.raft
  $ journalctl -u etcd | raftarium explain --terms 5..9
  $ go test -v | raftarium explain -o run.raft
)"),
    .operands_max = Usage::kUnlimited};

struct ExplainOptions {
    std::vector<std::string> files{};  // Files or directories; "-" is standard input.
    std::string output_path{};         // Where to write the script. Empty: no file is written.
    // Write a script that simulates the same faults, instead of the imported trace. It is printed
    // if `output_path` is empty.
    bool as_script = false;
    bool json = false;
    bool annotate = false;
    bool diagnose = false;
    std::optional<session::NumberRange> terms{};
    std::string group_filter{};  // Report only the Raft groups whose name contains this.
    raft::Language language = raft::Language::kEnglish;
};

// Ctrl+C stops reading an endless pipe such as `journalctl -f`; the input so far is analyzed.
Result<logs::LogImport> ReadLogs(const ExplainOptions& options) {
    using std::chrono::steady_clock;
    using Mode = logs::LogReader::Mode;
    log_import::LogFiles files(options.files, options.annotate   ? Mode::kAnnotate
                                              : options.diagnose ? Mode::kDiagnose
                                                                 : Mode::kAutomatic);
    const TerminationSignals ctrl_c(nullptr, TerminationSignals::Set::kInterrupt);
    ProgressLine progress;
    auto hint_time = steady_clock::now() + std::chrono::seconds(10);
    while (!files.Step() && !ctrl_c.received()) {
        if (steady_clock::now() > hint_time) {
            hint_time = steady_clock::time_point::max();
            progress.Clear();
            ReportError(_("still reading; press Ctrl+C to analyze the input so far"),
                        options.language);
        }
        progress.Update([&] { return files.ProgressText().In(options.language); });
    }
    progress.Clear();
    if (ctrl_c.received())
        ReportError(_("interrupted; the analysis covers only the input read so far"),
                    options.language);
    return files.TakeResult();
}

// The analysis of one Raft group, limited to the requested range.
struct ExplainedGroup {
    const logs::ClusterTrace& trace;
    logs::LogAnalysis analysis{};
    std::vector<logs::TraceViolation> trace_violations{};
    logs::Outcome outcome{};
    raft::Micros from = raft::kDistantPast;
    raft::Micros until = std::numeric_limits<raft::Micros>::max();
};

// Keeps only the elections of `terms` and the incidents around them. Returns false if there are
// none.
bool NarrowToTerms(ExplainedGroup& group, session::NumberRange terms) {
    logs::LogAnalysis& analysis = group.analysis;
    for (const auto& change : analysis.leader_changes) {
        if (change.new_leadership.leader != kNobody && change.new_leadership.term < terms.first)
            analysis.initial_leader = change.new_leadership;
    }
    std::erase_if(analysis.leader_changes, [&](const auto& change) {
        return change.new_leadership.term < terms.first || change.new_leadership.term > terms.last;
    });
    if (analysis.leader_changes.empty()) return false;
    const raft::Micros margin = 8 * group.trace.election_timeout;
    const logs::LeaderChange& first = analysis.leader_changes.front();
    group.from = first.new_leadership.elected_at - first.leaderless_duration.value_or(0) - margin;
    if (analysis.initial_leader)
        group.from = std::max(group.from, analysis.initial_leader->elected_at);
    group.until = analysis.leader_changes.back().new_leadership.elected_at + margin;
    std::erase_if(analysis.incidents, [&](const auto& incident) {
        return incident.until.value_or(group.from) < group.from || incident.from > group.until;
    });
    return true;
}

Json EvidenceJson(const logs::ClusterTrace& trace, const logs::Evidence& evidence) {
    Json lines = Json::array();
    for (const auto* line : evidence)
        lines.push_back(
            {{"file", trace.file_names[line->file_index]}, {"line", line->line_number}});
    return lines;
}

// Appends the results for one Raft group to the lists of the JSON output.
class JsonExplanation {
  public:
    JsonExplanation(const ExplainedGroup& group, Language language, Json& output)
        : group_(group),
          trace_(group.trace),
          reporter_(trace_),
          report_(trace_, group.analysis, group.outcome),
          language_(language),
          output_(output) {}

    void Append() {
        AppendSummary();
        AppendChanges();
        AppendIncidents();
        for (const logs::TraceServer& server : trace_.servers) {
            const bool is_offset_known =
                server.clock_offset.basis != logs::ClockOffset::Basis::kUnknown;
            Add("servers", {{"name", server.name},
                            {"other_names", server.other_names},
                            {"has_log", !server.file_indexes.empty()},
                            {"clock_offset", Seconds(server.clock_offset.offset)},
                            {"clock_uncertainty",
                             is_offset_known ? Seconds(server.clock_offset.uncertainty) : Json()}});
        }
        for (const logs::TraceViolation& found : group_.trace_violations) {
            Add("violations", {{"property", raft::NameOf(found.violation.property)},
                               {"evidence", EvidenceJson(trace_, {found.log_event})}});
        }
    }

  private:
    void AppendSummary() {
        constexpr const char* kStates[] = {"leader", "no-leader", "unknown"};
        const logs::Summary summary = report_.Summarize();
        const logs::LeaderTerm last_leader =
            group_.analysis.last_leader.value_or(logs::LeaderTerm{});
        Json leaderless = Json::array();
        for (const logs::LeaderlessServer& server : group_.outcome.leaderless_servers) {
            const logs::Campaign& campaign = server.campaign;
            leaderless.push_back(
                {{"server", Name(campaign.server)},
                 {"since", server.first_event != nullptr ? Time(server.first_event->at) : Json()},
                 {"campaigns", campaign.election_count},
                 {"votes_needed", Positive(campaign.votes_needed)},
                 {"sentence", Text(report_.Describe(server))},
                 {"evidence", EvidenceJson(trace_, campaign.missing_vote_evidence)}});
        }
        Add("summaries", {{"at", Time(trace_.ends_at)},
                          {"state", kStates[static_cast<std::size_t>(group_.outcome.state)]},
                          {"last_leader", Name(last_leader.leader)},
                          {"last_term", Positive(last_leader.last_led_term)},
                          {"sentence", Text(summary.state)},
                          {"likely_cause", Text(summary.cause)},
                          {"check_next", Text(summary.advice)},
                          {"without_leader", std::move(leaderless)}});
    }

    void AppendChanges() {
        for (const logs::LeaderChange& change : group_.analysis.leader_changes) {
            const logs::CauseNames names = NamesOfCause(change.diagnosis);
            const logs::LeaderTerm& new_leader = change.new_leadership;
            const bool seen_late = new_leader.timing == logs::ElectionTiming::kLate;
            const bool has_leader = new_leader.leader != kNobody;
            Json item = {
                {"at", Time(new_leader.elected_at)},
                {"from", Name(change.old_leader)},
                {"to", Name(new_leader.leader)},
                {"term", Positive(new_leader.term)},
                {"elected_earlier", seen_late && has_leader},
                {"why", names.category == nullptr ? Json() : Json(names.category)},
                {"cause", names.cause},
                {"leaderless", has_leader && change.leaderless_duration && trace_.has_timestamps
                                   ? Seconds(*change.leaderless_duration)
                                   : Json()},
                {"sentence", Text(reporter_.Describe(change))},
                {"evidence", EvidenceJson(trace_, change.diagnosis.evidence)}};
            // An election is identified by its term or by its time.
            const bool is_identified_election = has_leader && (new_leader.term != 0 || !seen_late);
            if (!has_leader && seen_late) item["until"] = Time(*change.diagnosis.fault_end);
            if (!is_identified_election) item["kind"] = has_leader ? "leader-seen" : "leader-lost";
            Add(is_identified_election ? "changes" : "incidents", std::move(item));
        }
    }

    void AppendIncidents() {
        // In the order of `Incident::Kind`.
        constexpr const char* kKinds[] = {
            "down",  "stall",   "partition", "unresponsive", "failed-elections",
            "added", "removed", "snapshot",  "crash",        "slow-disk",
            "error"};
        static_assert(std::size(kKinds) ==
                      static_cast<std::size_t>(logs::Incident::Kind::kError) + 1);
        for (const logs::Incident& incident : group_.analysis.incidents) {
            Add("incidents", {{"at", Time(incident.from)},
                              {"until", incident.until ? Time(*incident.until) : Json()},
                              {"kind", kKinds[static_cast<std::size_t>(incident.kind)]},
                              {"server", Name(incident.server)},
                              {"sentence", Text(report_.Describe(incident))},
                              {"evidence", EvidenceJson(trace_, incident.evidence)}});
        }
    }

    void Add(const char* list, Json item) {
        item["system"] = trace_.product_name;
        if (!trace_.raft_group.empty()) item["group"] = trace_.raft_group;
        output_[list].push_back(std::move(item));
    }
    [[nodiscard]] Json Name(raft::NodeId id) const {
        return id == kNobody ? Json() : Json(reporter_.ServerName(id));
    }
    [[nodiscard]] Json Text(const raft::LocalizedText& text) const {
        return text.empty() ? Json() : Json(text.In(language_));
    }
    [[nodiscard]] Json Time(raft::Micros at) const {
        if (trace_.format == &logs::kJsonlFormat) return Seconds(at);
        const std::string time = logs::FormatTimestamp(at) + "Z";
        return trace_.has_date ? time : time.substr(time.find('T') + 1);
    }
    static Json Positive(std::uint64_t number) { return number == 0 ? Json() : Json(number); }
    static Json Seconds(raft::Micros duration) {
        return static_cast<double>(duration) / raft::kSecond;
    }

    const ExplainedGroup& group_;
    const logs::ClusterTrace& trace_;
    const logs::AnalysisReporter reporter_;
    const logs::TextReport report_;
    const Language language_;
    Json& output_;
};

// Quiet servers write their last lines at somewhat different times.
bool HasLogToTheEnd(const logs::ClusterTrace& trace, raft::NodeId server) {
    const auto reaches_end = [&](const logs::LoggedPeriod& period) {
        return period.until >= trace.ends_at - 20 * raft::kSecond;
    };
    return trace.format == &logs::kJsonlFormat ||
           std::ranges::any_of(trace[server].logged_periods, reaches_end);
}

// Returns the failures of all runs in the input, other than those of the run `excluded_trace`.
std::vector<raft::LocalizedText> FailuresOf(const logs::LogImport& imported,
                                            const logs::ClusterTrace* excluded_trace) {
    std::vector<raft::LocalizedText> failures;
    for (const logs::ClusterTrace& trace : imported.traces) {
        if (!trace.jsonl_run || &trace == excluded_trace) continue;
        for (const logs::JsonlFailure& failure : trace.jsonl_run->failures) {
            if (failure.source >= logs::JsonlFailure::Source::kVerdict)
                failures.push_back(
                    DescribeTestFailure(failure, trace.file_names[failure.log_event.file_index]));
        }
    }
    failures.insert(failures.end(), imported.test_failures.begin(), imported.test_failures.end());
    return failures;
}

// Lists the result of every test in the input, and the failures that the report on `reported_trace`
// lacks.
std::string TestResultsText(const logs::LogImport& imported,
                            const logs::ClusterTrace& reported_trace, Language language) {
    std::string text;
    const auto add = [&](const raft::LocalizedText& line) { text += line.In(language) + "\n"; };
    for (const raft::LocalizedText& failure : FailuresOf(imported, &reported_trace)) add(failure);
    const auto run_count = std::ranges::count_if(
        imported.traces, [](const auto& trace) { return trace.jsonl_run != nullptr; });
    if (run_count > 1) {
        add(raft::FormatText(_("This input holds {n} runs. To see another, use --group NAME."),
                             {{"n", run_count}}));
        // The failed runs come first, and are listed last so that they stay on the screen.
        for (const bool failed : {false, true}) {
            for (const logs::ClusterTrace& trace : imported.traces) {
                if (trace.jsonl_run && trace.jsonl_run->failures.empty() != failed)
                    text +=
                        "  " + trace.raft_group + ": " + JsonlConclusion(trace).In(language) + "\n";
            }
        }
    }
    return text.empty() ? text : "\n" + text;
}

Json AnnotatedLinesJson(const std::vector<logs::AnnotatedLine>& lines, Language language) {
    Json list = Json::array();
    for (const logs::AnnotatedLine& line : lines) {
        const logs::LineMeaning& meaning = *line.meaning;
        list.push_back(
            {{"file", line.file_name},
             {"line", line.line_number},
             {"text", line.quote},
             {"meaning", meaning.id},
             {"sentence", line.Sentence().In(language)},
             {"background",
              meaning.background.empty() ? Json() : Json(meaning.background.In(language))},
             {"lesson", meaning.lesson.empty() ? Json() : Json(meaning.lesson)},
             {"repeats", line.repeat_count},
             {"last_line", line.last_line_number}});
    }
    return list;
}

std::string ExplanationAsJson(const logs::LogImport& imported,
                              const std::vector<ExplainedGroup>& groups, Language language) {
    Json output = Json::object();
    for (const char* const list : {"summaries", "changes", "incidents", "servers", "violations"})
        output[list] = Json::array();
    for (const ExplainedGroup& group : groups) JsonExplanation(group, language, output).Append();
    output["failures"] = Json::array();
    for (const raft::LocalizedText& failure : FailuresOf(imported, nullptr))
        output["failures"].push_back(failure.In(language));
    output["annotations"] = AnnotatedLinesJson(imported.annotation.lines(), language);
    output["omitted_lines"] = imported.annotation.omitted_line_count();
    output["faults"] = AnnotatedLinesJson(imported.annotation.faults(), language);
    output["no_diagnosis"] = Json();
    if (imported.no_diagnosis) {
        output["no_diagnosis"] = {{"reason", imported.no_diagnosis->name()},
                                  {"sentence", imported.no_diagnosis->Describe().In(language)}};
    }
    if (groups.size() == 1) {
        const ExplainedGroup& group = groups[0];
        if (group.outcome.state == logs::Outcome::State::kNoLeader) output["now"] = Json();
        if (group.outcome.state == logs::Outcome::State::kLeader &&
            HasLogToTheEnd(group.trace, group.analysis.last_leader->leader))
            output["now"] = group.trace[group.analysis.last_leader->leader].name;
    }
    return ToJsonLine(output) + "\n";
}

// Returns whether two groups of the same servers had the same leaders for the same reasons, as the
// queues of a broker usually do.
bool HaveSameHistory(const ExplainedGroup& group, const ExplainedGroup& other) {
    constexpr raft::Micros kTimeTolerance = 10 * raft::kSecond;
    const logs::AnalysisReporter reporter(group.trace);
    const logs::AnalysisReporter other_reporter(other.trace);
    const auto last_leader = [](const ExplainedGroup& explained) {
        return explained.analysis.last_leader ? explained.analysis.last_leader->leader : kNobody;
    };
    return group.trace.format == other.trace.format && group.outcome.state == other.outcome.state &&
           group.trace_violations.empty() && other.trace_violations.empty() &&
           last_leader(group) != kNobody &&
           reporter.ServerName(last_leader(group)) ==
               other_reporter.ServerName(last_leader(other)) &&
           std::ranges::equal(group.analysis.leader_changes, other.analysis.leader_changes,
                              [&](const auto& a, const auto& b) {
                                  return reporter.ServerName(a.new_leadership.leader) ==
                                             other_reporter.ServerName(b.new_leadership.leader) &&
                                         a.diagnosis.cause == b.diagnosis.cause &&
                                         std::abs(a.new_leadership.elected_at -
                                                  b.new_leadership.elected_at) <= kTimeTolerance &&
                                         std::abs(a.diagnosis.duration - b.diagnosis.duration) <=
                                             2 * raft::kSecond;
                              });
}

std::string ExplanationAsText(const std::vector<ExplainedGroup>& groups, Language language) {
    constexpr std::size_t kReportsMax = 20;
    std::vector<std::pair<const ExplainedGroup*, std::vector<std::string>>> reports;
    for (const ExplainedGroup& group : groups) {
        if (group.trace.jsonl_run && &group != groups.data()) continue;  // See `TestResultsText`.
        const auto matching_report = std::ranges::find_if(
            reports, [&](const auto& report) { return HaveSameHistory(*report.first, group); });
        if (matching_report == reports.end()) {
            reports.push_back({&group, {}});
        } else {
            matching_report->second.push_back(group.trace.raft_group);
        }
    }
    std::string text;
    if (reports.size() > 1) {
        text = raft::FormatText(reports.size() > kReportsMax
                                    ? _("These logs hold {n} Raft groups. The least stable follow; "
                                        "select others with --group.")
                                    : _("These logs hold {n} Raft groups, which elect their "
                                        "leaders independently."),
                                {{"n", groups.size()}})
                   .In(language) +
               "\n";
        reports.resize(std::min(reports.size(), kReportsMax));
    }
    for (const auto& [group, similar_groups] : reports) {
        const logs::TextReport report(group->trace, group->analysis, group->outcome);
        text += (text.empty() ? "" : "\n") + report.Text(language, similar_groups) +
                report.Verdict(group->trace_violations, language);
    }
    return text;
}

// Returns the part of the text report that needs no diagnosis, with a blank line before each
// section. The lines of a long log are listed only if there is nothing else to report.
std::string AnnotationAsText(const logs::LogImport& imported, Language language) {
    std::string text;
    const auto add = [&](const std::string& section) {
        if (!section.empty()) text += "\n" + section;
    };
    if (imported.is_excerpt || imported.traces.empty())
        add(imported.annotation.LinesText(language));
    if (!imported.is_excerpt) add(imported.annotation.FaultsText(language));
    if (imported.no_diagnosis) add(imported.no_diagnosis->Describe().In(language) + "\n");
    return text;
}

// Like `WriteOutput`. Status 2 means that a part of the input is missing from the script.
Result<int> WriteExplainedScript(const ExplainOptions& options, const std::string& script,
                                 int status) {
    if (status == 2) {
        if (auto refusal = exports::CheckIncompleteOutput(options.output_path)) return *refusal;
    }
    std::vector<std::string> inputs;
    for (const std::string& word : options.files) inputs.push_back(InputPath(word));
    return WriteOutput(options.output_path, script, inputs, "night.raft", status);
}

// Reports logs that have annotated lines, but no trace.
Result<int> ReportAnnotation(const ExplainOptions& options, const logs::LogImport& imported) {
    const raft::LocalizedText reason =
        imported.no_diagnosis
            ? imported.no_diagnosis->Describe()
            : raft::LocalizedText(_("Each line is explained on its own, without a diagnosis."));
    if (options.as_script || options.terms || !options.group_filter.empty()) {
        return Error{
            raft::FormatText(_("--as-script, --terms and --group need a diagnosis. {sentence}"),
                             {{"sentence", reason}})};
    }
    for (const raft::LocalizedText& failure : imported.test_failures)
        ReportError(failure, options.language);
    const int status = imported.test_failures.empty() ? 0 : 1;
    if (!options.output_path.empty()) {
        auto written =
            WriteExplainedScript(options, imported.annotation.SlidesScript(reason), status);
        if (!written.ok() || IsStandardOutput(options.output_path)) return written;
    }
    Print(options.json ? ExplanationAsJson(imported, {}, options.language)
                       : AnnotationAsText(imported, options.language).substr(1));
    return status;
}

Result<int> RunExplain(const ExplainOptions& options) {
    const Language language = options.language;
    auto imported = ReadLogs(options);
    if (!imported.ok()) return Error{imported.error()};
    for (const raft::LocalizedText& caveat : imported.value().warnings)
        ReportError(caveat, language);
    if (imported.value().traces.empty()) return ReportAnnotation(options, imported.value());
    std::vector<ExplainedGroup> groups;
    for (const logs::ClusterTrace& trace : imported.value().traces) {
        if (trace.raft_group.find(options.group_filter) == std::string::npos) continue;
        groups.push_back({trace, AnalyzeTrace(trace), FindTraceViolations(trace)});
        groups.back().outcome = FindOutcome(trace, groups.back().analysis);
        if (options.terms && !NarrowToTerms(groups.back(), *options.terms)) groups.pop_back();
    }
    // A test's failure is never hidden, whatever is selected and wherever the output goes.
    const auto failures = FailuresOf(imported.value(), nullptr);
    if (groups.empty() || IsStandardOutput(options.output_path) ||
        (options.as_script && options.output_path.empty())) {
        for (const raft::LocalizedText& failure : failures) ReportError(failure, language);
    }
    if (groups.empty() && !options.terms)
        return ReportError(_("no Raft group has this name; omit --group to list all groups"),
                           language);
    if (groups.empty())
        return ReportError(
            _("no leader was elected in these terms; omit --terms to list all elections"),
            language);
    const auto has_violation = [](const ExplainedGroup& group) {
        return !group.trace_violations.empty();
    };
    const bool failed = !failures.empty() || std::ranges::any_of(groups, has_violation);
    const int status = failed ? 1 : imported.value().has_unchecked_input ? 2 : 0;
    const ExplainedGroup& first_group = groups[0];
    if (options.as_script || !options.output_path.empty()) {
        const std::string script =
            options.as_script ? SimulationScript(first_group.trace, first_group.analysis, language)
                              : ReplayScript(first_group.trace, first_group.analysis,
                                             first_group.from, first_group.until);
        auto written = WriteExplainedScript(options, script, status);
        if (!written.ok() || options.output_path.empty() || IsStandardOutput(options.output_path))
            return written;
    }
    Print(options.json
              ? ExplanationAsJson(imported.value(), groups, language)
              : ExplanationAsText(groups, language) + AnnotationAsText(imported.value(), language) +
                    TestResultsText(imported.value(), first_group.trace, language));
    if (!options.json) {
        Print("\n" +
              raft::FormatText(
                  options.output_path.empty()
                      ? _("To view this, add -o incident.raft, or drop the files on the window.")
                      : _("To view it: raftarium {file}\nFor a slide: raftarium render {file} "
                          "--figure diagram -o incident.pdf"),
                  {{"file", raft::LocalizedText(options.output_path)}})
                  .In(language) +
              "\n");
    }
    return status;
}

}  // namespace

Result<int> ExplainMain(CommandLine& args) {
    ExplainOptions options;
    args.Add("--annotate", options.annotate,
             _("Explain each recognized line, instead of diagnosing the logs"));
    args.Add("--diagnose", options.diagnose,
             _("Diagnose excerpts too: each file is the unedited log of one server"));
    args.Add("--terms", RangeSyntax("5..9"), options.terms,
             _("Report only the elections of these terms and the incidents around them"));
    args.Add("--group", "TEXT", options.group_filter,
             _("Report only the Raft groups (queues, streams, channels) whose name contains TEXT"));
    args.Add("--json", options.json, _("Print the result as one JSON object"));
    AddOutputFlag(args, options.output_path, _("Write the imported trace as a script (FILE.raft)"));
    args.Add("--as-script", options.as_script,
             _("Instead, write a script that injects the same faults into a similar simulated "
               "cluster"));
    if (auto early_exit = args.Parse(kExplainUsage)) return *early_exit;

    options.language = args.language();
    options.files = args.operands();
    if (options.files.empty() && IsTerminal(Stream::kInput)) {
        return Error{
            _("explain needs the logs of the servers: raftarium explain s1.log s2.log s3.log")};
    }
    if (options.annotate && options.diagnose)
        return Error{_("use either --annotate or --diagnose")};
    if (options.files.empty()) options.files = {"-"};
    if (!options.output_path.empty() && options.output_path != kStandardOutput &&
        !options.output_path.ends_with(".raft")) {
        return Error{
            _("explain writes a script, such as -o incident.raft; raftarium render can then draw "
              "it")};
    }
    if (options.json && (options.output_path == kStandardOutput ||
                         (options.as_script && options.output_path.empty())))
        return Error{_("the script and the JSON cannot both go to standard output; use -o FILE")};
    return RunExplain(options);
}

}  // namespace app::cli
