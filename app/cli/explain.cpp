// `raftarium explain`: analyzes the logs of a real cluster and reports why its leader changed.
#include <unistd.h>
#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <limits>

#include "app/cli/common_flags.h"
#include "app/cli/subcommands.h"
#include "app/os/files.h"
#include "app/os/terminal.h"
#include "app/session/json.h"
#include "app/session/log_files.h"
#include "raft/logs/analysis_report.h"
#include "raft/logs/log_format.h"
#include "raft/logs/timestamps.h"
#include "raft/logs/trace_scripts.h"

namespace app::cli {

namespace {

namespace logs = raft::logs;
using logs::kNobody;

constexpr Usage kExplainUsage{
    .help = _(R"(Reads the logs of a real cluster and explains each change of leader.

Usage:
  raftarium explain LOG... [OPTIONS]

LOG is a file (optionally gzipped), a directory, or - for standard input, which is the default.
The logs of etcd, Vault, Nomad, Consul, OVSDB, MongoDB and RabbitMQ are supported, also through
syslog. Raftarium works out which server wrote each line and how the clocks differ. If the logs do
not show a cause, it says so. Nothing is sent over the network.

{options}

Your own implementation can print a line of JSON at each state change, and the five safety
properties are then checked:
  {"at": 1.203, "server": "S1", "term": 4, "role": "leader", "vote": "S1",
   "log": [[1, "x=1"], [4, "x=2"]], "commit": 1}
The roles are follower, precandidate, candidate, leader and down. An omitted field keeps its value.

Exit status: 0 success, 1 a safety property is violated, 2 usage error or nothing could be read.

Examples:
  $ raftarium explain s1.log s2.log s3.log -o night.raft
  $ journalctl -u etcd | raftarium explain --terms 5..9
)"),
    .operands_max = Usage::kUnlimited};

struct ExplainOptions {
    std::vector<std::string> files{};  // Files or directories; "-" is standard input.
    std::string out{};                 // Where to write the script. Empty: no file is written.
    // Write a script that simulates the same faults, instead of the imported trace. It is printed
    // if `out` is empty.
    bool as_script = false;
    bool json = false;
    std::optional<session::NumberRange> terms{};
    raft::Language language = raft::Language::kEnglish;
};

// Ctrl+C stops reading an endless pipe such as `journalctl -f`; the input so far is analyzed.
Result<logs::LogImport> ReadLogs(const ExplainOptions& options) {
    using std::chrono::steady_clock;
    session::LogFiles files(options.files);
    const TerminationSignals ctrl_c(nullptr, {SIGINT});
    ProgressLine progress;
    auto hint_at = steady_clock::now() + std::chrono::seconds(10);
    while (!files.Step() && !ctrl_c.received()) {
        if (steady_clock::now() > hint_at) {
            hint_at = steady_clock::time_point::max();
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
struct Explained {
    const logs::ClusterTrace& trace;
    logs::LogAnalysis analysis{};
    std::vector<logs::TraceViolation> trace_violations{};
    raft::Micros from = raft::kDistantPast;
    raft::Micros until = std::numeric_limits<raft::Micros>::max();
};

// Keeps only the elections of `terms` and the incidents around them. Returns false if there are
// none.
bool NarrowToTerms(Explained& one, session::NumberRange terms) {
    logs::LogAnalysis& analysis = one.analysis;
    for (const auto& change : analysis.changes) {
        if (change.to.leader != kNobody && change.to.term < terms.first)
            analysis.before = change.to;
    }
    std::erase_if(analysis.changes, [&](const auto& change) {
        return change.to.term < terms.first || change.to.term > terms.last;
    });
    if (analysis.changes.empty()) return false;
    const raft::Micros around = 8 * one.trace.election_timeout;
    const logs::LeaderChange& first = analysis.changes.front();
    one.from = first.to.at - first.leaderless.value_or(0) - around;
    if (analysis.before) one.from = std::max(one.from, analysis.before->at);
    one.until = analysis.changes.back().to.at + around;
    std::erase_if(analysis.incidents, [&](const auto& incident) {
        return incident.until.value_or(one.from) < one.from || incident.from > one.until;
    });
    return true;
}

Json EvidenceJson(const logs::ClusterTrace& trace, const logs::Evidence& evidence) {
    Json lines = Json::array();
    for (const auto* line : evidence)
        lines.push_back({{"file", trace.files[line->file]}, {"line", line->line}});
    return lines;
}

void AddToJson(const Explained& one, Language language, Json& all) {
    const logs::ClusterTrace& trace = one.trace;
    const logs::AnalysisReporter reporter(trace);
    const auto name = [&](raft::NodeId id) {
        return id == kNobody ? Json() : Json(reporter.Name(id));
    };
    const auto seconds = [](raft::Micros length) {
        return Json(static_cast<double>(length) / raft::kSecond);
    };
    const auto time = [&](raft::Micros at) {
        const bool dated = trace.has_timestamps && trace.system != &logs::kJsonlFormat;
        return dated ? Json(logs::FormatTimestamp(at) + "Z") : seconds(at);
    };
    const auto add = [&](const char* list, Json item) {
        item["system"] = trace.product;
        if (!trace.group.empty()) item["group"] = trace.group;
        all[list].push_back(std::move(item));
    };
    for (const logs::LeaderChange& change : one.analysis.changes) {
        const char* const why = CauseName(change.reason);
        const bool elected = change.to.leader != kNobody;
        add(elected ? "changes" : "incidents",
            {{"at", time(change.to.at)},
             {"from", name(change.from)},
             {"to", name(change.to.leader)},
             {"term", elected ? Json(change.to.term) : Json()},
             {"why", why == nullptr ? Json() : Json(why)},
             {"leaderless",
              change.leaderless && trace.has_timestamps ? seconds(*change.leaderless) : Json()},
             {"sentence", reporter.Describe(change).In(language)},
             {"evidence", EvidenceJson(trace, change.reason.evidence)}});
    }
    for (const logs::Incident& incident : one.analysis.incidents) {
        add("incidents", {{"at", time(incident.from)},
                          {"server", name(incident.server)},
                          {"sentence", reporter.Describe(incident).In(language)},
                          {"evidence", EvidenceJson(trace, incident.evidence)}});
    }
    for (const logs::TraceServer& server : trace.servers) {
        const bool known = server.clock.basis != logs::ClockOffset::Basis::kUnknown;
        add("servers", {{"name", server.name},
                        {"other_names", server.other_names},
                        {"has_log", !server.files.empty()},
                        {"clock_ahead", seconds(server.clock.ahead)},
                        {"clock_doubt", known ? seconds(server.clock.uncertainty) : Json()}});
    }
    for (const logs::TraceViolation& found_violation : one.trace_violations) {
        add("violations", {{"property", raft::NameOf(found_violation.violation.property)},
                           {"evidence", EvidenceJson(trace, {found_violation.line})}});
    }
}

std::string ExplanationAsJson(const std::vector<Explained>& groups, Language language) {
    Json all = Json::object();
    for (const char* const list : {"changes", "incidents", "servers", "violations"})
        all[list] = Json::array();
    for (const Explained& one : groups) AddToJson(one, language, all);
    const raft::NodeId now = groups[0].analysis.now;
    if (groups.size() == 1) all["now"] = now == kNobody ? Json() : Json(groups[0].trace[now].name);
    return Line(all) + "\n";
}

std::string ExplanationAsText(const std::vector<Explained>& groups, Language language) {
    std::string text;
    for (const Explained& one : groups) {
        const logs::AnalysisReporter reporter(one.trace);
        text += (text.empty() ? "" : "\n") + reporter.Text(one.analysis, language) +
                reporter.Verdict(one.trace_violations, language);
    }
    return text;
}

Result<int> RunExplain(const ExplainOptions& options) {
    const Language language = options.language;
    auto reading = ReadLogs(options);
    if (!reading.ok()) return Error{reading.error()};
    for (const raft::LocalizedText& caveat : reading.value().caveats) ReportError(caveat, language);
    std::vector<Explained> groups;
    for (const logs::ClusterTrace& trace : reading.value().traces) {
        groups.push_back({trace, AnalyzeTrace(trace), FindTraceViolations(trace)});
        if (options.terms && !NarrowToTerms(groups.back(), *options.terms)) groups.pop_back();
    }
    if (groups.empty())
        return ReportError(
            _("no leader was elected in these terms; omit --terms to list all elections"),
            language);
    const auto has_violation = [](const Explained& one) { return !one.trace_violations.empty(); };
    const int status = std::ranges::any_of(groups, has_violation) ? 1 : 0;
    const Explained& first = groups[0];
    if (options.as_script || !options.out.empty()) {
        const std::string script =
            options.as_script ? SimulationScript(first.trace, first.analysis, language)
                              : ReplayScript(first.trace, first.analysis, first.from, first.until);
        auto written = WriteOutput(options.out, script, options.files, "night.raft", status);
        if (!written.ok() || options.out.empty() || IsStandardOutput(options.out)) return written;
    }
    Print(options.json ? ExplanationAsJson(groups, language) : ExplanationAsText(groups, language));
    if (!options.json) {
        Print("\n" +
              raft::FormatText(
                  options.out.empty()
                      ? _("To view this, add -o incident.raft, or drop the files on the window.")
                      : _("To view it: raftarium {file}\nFor a slide: raftarium render {file} "
                          "--figure diagram -o incident.pdf"),
                  {{"file", raft::LocalizedText(options.out)}})
                  .In(language) +
              "\n");
    }
    return status;
}

}  // namespace

Result<int> ExplainMain(CommandLine& args) {
    ExplainOptions options;
    args.Add("--terms", RangeSyntax("5..9"), options.terms,
             _("Report only the elections of these terms and the incidents around them"));
    args.Add("--json", options.json, _("Print the result as one JSON object"));
    AddOutputFlag(args, options.out, _("Write the imported trace as a script (FILE.raft)"));
    args.Add("--as-script", options.as_script,
             _("Instead, write a script that injects the same faults into a similar simulated "
               "cluster"));
    if (auto early = args.Parse(kExplainUsage)) return *early;

    options.language = args.language();
    options.files = args.operands();
    if (options.files.empty() && isatty(STDIN_FILENO) != 0) {
        return Error{
            _("explain needs the logs of the servers: raftarium explain s1.log s2.log s3.log")};
    }
    if (options.files.empty()) options.files = {"-"};
    if (!options.out.empty() && options.out != kStandardOutput && !options.out.ends_with(".raft")) {
        return Error{
            _("explain writes a script, such as -o incident.raft; raftarium render can then draw "
              "it")};
    }
    if (options.json &&
        (options.out == kStandardOutput || (options.as_script && options.out.empty())))
        return Error{_("the script and the JSON cannot both go to standard output; use -o FILE")};
    return RunExplain(options);
}

}  // namespace app::cli
