// `raftarium explain`: analyzes the logs of a real cluster and reports why its leader changed.
#include <unistd.h>
#include <zlib.h>
#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <limits>
#include <memory>

#include "app/desktop/subcommands.h"
#include "app/files.h"
#include "app/json.h"
#include "app/log_files.h"
#include "app/session_file.h"
#include "app/terminal.h"
#include "raft/recording/report.h"
#include "raft/recording/scripts.h"
#include "raft/recording/stamps.h"
#include "raft/recording/system.h"

namespace app {

ReadBytes BytesOf(int file) {
    const std::shared_ptr<gzFile_s> open(gzdopen(file, "rb"), gzclose);
    return [open](std::span<char> room) {
        const int size = gzread(open.get(), room.data(), static_cast<unsigned>(room.size()));
        int problem = Z_OK;
        gzerror(open.get(), &problem);
        return size == 0 && problem != Z_OK ? -1 : size;
    };
}

namespace {

namespace recording = raft::recording;
using recording::kNobody;

volatile std::sig_atomic_t has_read_enough = 0;

// Ctrl+C stops reading an endless pipe such as `journalctl -f`; the input so far is analyzed.
Result<recording::Reading> ReadLogs(const ExplainOptions& options) {
    using std::chrono::steady_clock;
    LogFiles files(options.files);
    const auto before = std::signal(SIGINT, [](int) {
        has_read_enough = 1;
        std::signal(SIGINT, SIG_DFL);
    });
    const bool watched = isatty(STDERR_FILENO) != 0;
    auto patience = steady_clock::now() + std::chrono::seconds(10);
    auto shown = steady_clock::now();
    while (files.ReadOn() && has_read_enough == 0) {
        if (steady_clock::now() > patience) {
            patience = steady_clock::time_point::max();
            if (watched) PrintError("\n");
            Complain(_("still reading; Ctrl+C explains what has come so far"), options.language);
        }
        if (!watched || steady_clock::now() - shown < std::chrono::milliseconds(300)) continue;
        shown = steady_clock::now();
        PrintError("\r\x1b[K" + files.Progress().In(options.language));
    }
    if (watched) PrintError("\r\x1b[K");
    std::signal(SIGINT, before);
    if (has_read_enough != 0)
        Complain(_("interrupted: this is about what was read so far"), options.language);
    return files.Finish();
}

// The analysis of one Raft group, limited to the requested range.
struct Explained {
    const recording::Recording& recording;
    recording::Account account{};
    std::vector<recording::Breach> breaches{};
    raft::Micros from = raft::kLongAgo;
    raft::Micros until = std::numeric_limits<raft::Micros>::max();
};

// Keeps only the elections of `terms` and the incidents around them. Returns false if there are
// none.
bool NarrowToTerms(Explained& one, NumberRange terms) {
    recording::Account& account = one.account;
    for (const auto& change : account.changes) {
        if (change.to.leader != kNobody && change.to.term < terms.first) account.before = change.to;
    }
    std::erase_if(account.changes, [&](const auto& change) {
        return change.to.term < terms.first || change.to.term > terms.last;
    });
    if (account.changes.empty()) return false;
    const raft::Micros around = 8 * one.recording.election_timeout;
    const recording::LeaderChange& first = account.changes.front();
    one.from = first.to.at - first.leaderless.value_or(0) - around;
    if (account.before) one.from = std::max(one.from, account.before->at);
    one.until = account.changes.back().to.at + around;
    std::erase_if(account.incidents, [&](const auto& incident) {
        return incident.until.value_or(one.from) < one.from || incident.from > one.until;
    });
    return true;
}

Json EvidenceJson(const recording::Recording& recording, const recording::Evidence& evidence) {
    Json lines = Json::array();
    for (const auto* line : evidence)
        lines.push_back({{"file", recording.files[line->file]}, {"line", line->line}});
    return lines;
}

void AddToJson(const Explained& one, Language language, Json& all) {
    const recording::Recording& recording = one.recording;
    const recording::Reporter reporter(recording);
    const auto name = [&](raft::NodeId id) {
        return id == kNobody ? Json() : Json(reporter.Name(id));
    };
    const auto seconds = [](raft::Micros length) {
        return Json(static_cast<double>(length) / raft::kSecond);
    };
    const auto time = [&](raft::Micros at) {
        const bool dated = recording.stamped && recording.system != &recording::kOwnForm;
        return dated ? Json(recording::StampText(at) + "Z") : seconds(at);
    };
    const auto add = [&](const char* list, Json item) {
        item["system"] = recording.product;
        if (!recording.group.empty()) item["group"] = recording.group;
        all[list].push_back(std::move(item));
    };
    for (const recording::LeaderChange& change : one.account.changes) {
        const char* const why = WordOf(change.reason);
        const bool elected = change.to.leader != kNobody;
        add(elected ? "changes" : "incidents",
            {{"at", time(change.to.at)},
             {"from", name(change.from)},
             {"to", name(change.to.leader)},
             {"term", elected ? Json(change.to.term) : Json()},
             {"why", why == nullptr ? Json() : Json(why)},
             {"leaderless",
              change.leaderless && recording.stamped ? seconds(*change.leaderless) : Json()},
             {"sentence", reporter.Tell(change).In(language)},
             {"evidence", EvidenceJson(recording, change.reason.evidence)}});
    }
    for (const recording::Incident& incident : one.account.incidents) {
        add("incidents", {{"at", time(incident.from)},
                          {"server", name(incident.server)},
                          {"sentence", reporter.Tell(incident).In(language)},
                          {"evidence", EvidenceJson(recording, incident.evidence)}});
    }
    for (const recording::RecordedServer& server : recording.servers) {
        const bool known = server.clock.basis != recording::Clock::Basis::kUnknown;
        add("servers", {{"name", server.name},
                        {"other_names", server.other_names},
                        {"has_log", !server.files.empty()},
                        {"clock_ahead", seconds(server.clock.ahead)},
                        {"clock_doubt", known ? seconds(server.clock.doubt) : Json()}});
    }
    for (const recording::Breach& breach : one.breaches) {
        add("violations", {{"property", raft::NameOf(breach.violation.property)},
                           {"evidence", EvidenceJson(recording, {breach.line})}});
    }
}

std::string ExplanationAsJson(const std::vector<Explained>& groups, Language language) {
    Json all = Json::object();
    for (const char* const list : {"changes", "incidents", "servers", "violations"})
        all[list] = Json::array();
    for (const Explained& one : groups) AddToJson(one, language, all);
    const raft::NodeId now = groups[0].account.now;
    if (groups.size() == 1)
        all["now"] = now == kNobody ? Json() : Json(groups[0].recording[now].name);
    return Line(all) + "\n";
}

std::string ExplanationAsText(const std::vector<Explained>& groups, Language language) {
    std::string text;
    for (const Explained& one : groups) {
        const recording::Reporter reporter(one.recording);
        text += (text.empty() ? "" : "\n") + reporter.Text(one.account, language) +
                reporter.Verdict(one.breaches, language);
    }
    return text;
}

}  // namespace

int RunExplain(const ExplainOptions& options) {
    const Language language = options.language;
    auto reading = ReadLogs(options);
    if (!reading.ok()) return Complain(reading.error(), language);
    for (const raft::Phrase& caveat : reading.value().caveats) Complain(caveat, language);
    std::vector<Explained> groups;
    for (const recording::Recording& recording : reading.value().recordings) {
        groups.push_back({recording, AccountOf(recording), BreachesOf(recording)});
        if (options.terms && !NarrowToTerms(groups.back(), *options.terms)) groups.pop_back();
    }
    if (groups.empty())
        return Complain(
            _("no leader was elected in these terms; leave out --terms to see in which"), language);
    const auto has_violation = [](const Explained& one) { return !one.breaches.empty(); };
    const int status = std::ranges::any_of(groups, has_violation) ? 1 : 0;
    const Explained& first = groups[0];
    if (options.as_script || !options.out.empty()) {
        const std::string script =
            options.as_script
                ? PlayableScript(first.recording, first.account, language)
                : RecordedScript(first.recording, first.account, first.from, first.until);
        if (options.out.empty() || IsStandardOutput(options.out)) {
            Print(script);
            return status;
        }
        auto written = ExpectToReplace(options.out, options.files, "night.raft", script);
        if (written.ok()) written = WriteWhole(options.out, script);
        if (!written.ok()) return Complain(written.error(), language);
    }
    Print(options.json ? ExplanationAsJson(groups, language) : ExplanationAsText(groups, language));
    if (!options.json) {
        Print("\n" +
              raft::Fill(options.out.empty()
                             ? _("To see it, add -o night.raft, or drop the files on the window.")
                             : _("To see it: raftarium {file}\nFor a slide: raftarium render "
                                 "{file} --figure diagram -o night.pdf"),
                         {{"file", raft::Phrase(options.out)}})
                  .In(language) +
              "\n");
    }
    return status;
}

}  // namespace app
