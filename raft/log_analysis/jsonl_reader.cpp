// Splits a test's output into runs, and finds the failures that the test reports.
#include "raft/log_analysis/jsonl_reader.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "raft/base/text.h"

namespace raft::log_analysis {

namespace {

constexpr std::size_t kOutputLineMax = 240;
constexpr std::size_t kFailuresPerRunMax = 5;
constexpr std::size_t kRunSizeKept = 150'000;  // For passed and for failed runs each.

bool HasPart(std::string_view text, std::string_view part) {
    return text.find(part) != std::string_view::npos;
}

// Returns whether a test framework or runtime reports a failure in this line: Go, the 6.5840
// tester, Python, Rust, Java, GoogleTest, TAP, a sanitizer, or a verdict that is not valid JSON.
bool ReportsFailure(std::string_view line) {
    constexpr std::string_view kBeginnings[] = {
        "panic: ", "fatal error: ",       "Fatal: ", "FAIL: ", "FAILED ",
        "not ok ", "Exception in thread "};
    constexpr std::string_view kParts[] = {
        "--- FAIL: ",         "WARNING: DATA RACE",  "Traceback (most recent call last)",
        " panicked at ",      "test result: FAILED", "[  FAILED  ]",
        "Sanitizer: ",        "Segmentation fault",  "\"verdict\":\"fail",
        "\"verdict\": \"fail"};
    return std::ranges::any_of(kBeginnings,
                               [&](auto marker) { return line.starts_with(marker); }) ||
           std::ranges::any_of(kParts, [&](auto marker) { return HasPart(line, marker); });
}

// Returns whether `go test` sums up a failure in this line. It is the only sign of a `log.Fatal`.
bool SumsUpFailure(std::string_view line) {
    return line == "FAIL" || line.starts_with("FAIL\t") || line.starts_with("FAIL ") ||
           line.starts_with("exit status ") || line.starts_with("signal: ");
}

// Returns whether the line names a place in the user's Go code, in a message or a stack trace.
bool NamesGoSource(std::string_view line) {
    return (line.starts_with(' ') || line.starts_with('\t')) && HasPart(line, ".go:") &&
           !HasPart(line, "/src/runtime/") && !HasPart(line, "/src/testing/") &&
           !HasPart(line, "_testmain.go");
}

std::uint64_t InstanceKey(const std::string& server, const std::string& instance) {
    return Fnv1a(instance, Fnv1a(server + "\n"));
}

// Returns the memory that a run takes, in units of about one event.
std::size_t SizeOfRun(const ClusterTrace& trace) {
    std::size_t size = 200 + trace.files.size();
    size += trace.run->topologies.size() * (1 + trace.servers.size() / 10);
    for (const JsonlNote& note : trace.run->notes) size += 1 + note.text.size() / 100;
    for (const LogEvent& event : trace.log_events) size += 1 + event.entries.size();
    for (const JsonlMessage& message : trace.run->messages) size += 3 + message.sent.entries.size();
    return size;
}

}  // namespace

void JsonlReader::BeginFile(std::string name) {
    files_.push_back(std::move(name));
    at_ = kDistantPast;
    retired_instances_.clear();
    last_output_.clear();
    file_failed_ = false;
    details_wanted_ = 0;
}

// ---- Lines of the trace ----

bool JsonlReader::BeginsAnotherRun(const JsonlLine& line) const {
    if (line.test && (line.server.empty() || *line.test != run_.name)) return true;
    if (!line.IsFromServer()) return false;
    const auto time = run_.state_times.find(line.server);
    if (run_.instances.empty() && line.at && time != run_.state_times.end() &&
        *line.at < time->second - kSecond / 2)
        return true;
    // Without -v, `go test` does not announce a test, and the lab's tester does so late.
    const JsonlRunBuilder::Server* const server = run_.builder.Find(line.server);
    if (!run_.ended) return false;
    if (server == nullptr) return true;
    return line.instance.empty() ? line.term.value_or(server->term) < server->term
                                 : line.instance != server->instance;
}

bool JsonlReader::AdmitInstance(const JsonlLine& line, const LogEvent& where) {
    constexpr std::size_t kRetiredMax = 100'000;
    if (line.instance.empty() || line.server.empty()) return true;
    if (retired_instances_.size() > kRetiredMax) retired_instances_.clear();
    if (!retired_instances_.contains(InstanceKey(line.server, line.instance))) return true;
    run_.builder.Ignore(_("this \"instance\" was replaced or belongs to an earlier test; if the "
                          "server started again, print a new value"),
                        where);
    // A failure counts, whoever reports it.
    if (line.passed == false)
        (void)run_.builder.Add({.passed = false, .property = line.property, .text = line.text},
                               where);
    return false;
}

void JsonlReader::IgnoreEarlyLines(std::uint64_t first, std::uint64_t count) {
    run_.builder.Ignore(_("a trace begins at its first line with \"at\", \"role\", \"commit\" or "
                          "\"vote\"; add one of these keys"),
                        {.line = first, .file = static_cast<std::uint32_t>(files_.size() - 1)},
                        count);
}

// Implementations number their roles in any order, so the first use of a number decides.
bool JsonlReader::TranslateRole(JsonlLine& line) {
    using enum LogEventKind;
    const std::uint64_t number = *line.role_number;
    if (!roles_.contains(number)) {
        const JsonlRunBuilder::Server unseen;
        const JsonlRunBuilder::Server* const known = run_.builder.Find(line.server);
        const JsonlRunBuilder::Server& server = known != nullptr ? *known : unseen;
        const auto taken = [&](LogEventKind role) {
            return std::ranges::any_of(roles_,
                                       [&](const auto& entry) { return entry.second == role; });
        };
        const Term term = line.term.value_or(server.term);
        const bool own_vote = line.vote == line.server;
        const bool campaigned = server.role == kCampaigns || server.role == kAsksPreVote;
        constexpr LogEventKind kUsual[] = {kFollows, kCampaigns, kWins};
        std::optional<LogEventKind> role;
        if (!taken(kFollows) && (term == 0 || (!own_vote && !line.vote.value_or("").empty()))) {
            role = kFollows;
        } else if (term > server.term && (own_vote || taken(kFollows))) {
            role = taken(kCampaigns) ? kWins : kCampaigns;
        } else if (term == server.term && taken(kFollows)) {
            role = campaigned ? kWins : kAsksPreVote;
        } else if (number < std::size(kUsual)) {
            role = kUsual[number];
        }
        if (!role || taken(*role)) return false;
        roles_[number] = *role;
    }
    line.role = roles_[number];
    return true;
}

LocalizedText JsonlReader::ReadTraceLine(std::string_view text, std::uint64_t number) {
    JsonlLine line;
    LocalizedText problem = ParseJsonlLine(text, line);
    if (!problem.empty()) {
        run_.builder.run().complete = false;
        ReadTestOutput(text, number);  // A failure may have cut the line short.
        return problem;
    }
    const auto file = static_cast<std::uint32_t>(files_.size() - 1);
    const auto where = [&] { return LogEvent{.at = at_, .line = number, .file = file}; };
    if (!line.test && !AdmitInstance(line, where())) return {};
    if (BeginsAnotherRun(line)) {
        EndRun();
        if (line.test) retired_instances_.clear();
        run_.name = line.test.value_or("");
    }
    if (!AdmitInstance(line, where())) return {};
    // The faults after a test's result only clean up, or set up the next test.
    if (run_.ended) line.fault.reset();
    if (line.role_number && !TranslateRole(line))
        problem = _("the meaning of this \"role\" number is unknown; print the role's name");
    at_ = line.at.value_or(at_);
    if (problem.empty()) problem = run_.builder.Add(line, where());
    if (!problem.empty()) run_.builder.run().complete = false;
    if (!problem.empty() || run_.builder.Find(line.server) == nullptr) return problem;
    if (line.at && line.IsFromServer()) run_.state_times[line.server] = *line.at;
    if (line.instance.empty()) return {};
    const std::string before = std::exchange(run_.instances[line.server], line.instance);
    if (!before.empty() && before != line.instance)
        retired_instances_.insert(InstanceKey(line.server, before));
    return {};
}

// ---- The test's own output ----

void JsonlReader::AddFailure(std::uint64_t number, const std::string& text) {
    file_failed_ = true;
    details_wanted_ = 0;
    std::vector<JsonlFailure>& failures = run_.builder.run().failures;
    if (failures.size() >= kFailuresPerRunMax) return;
    const auto file = static_cast<std::uint32_t>(files_.size() - 1);
    failures.push_back({.line = {.line = number, .file = file}, .text = LocalizedText(text)});
    details_wanted_ = 3;
    details_until_ = number + 40;
}

void JsonlReader::AddToLastFailure(std::string_view text) {
    LocalizedText& failure_text = run_.builder.run().failures.back().text;
    failure_text =
        LocalizedText(failure_text.english() + "\n" + PrintableLine(text, kOutputLineMax));
    details_wanted_ -= 1;
}

void JsonlReader::ReadTestOutput(std::string_view text, std::uint64_t number) {
    constexpr std::string_view kBegins = "=== RUN ";
    if (text.ends_with('\r')) text.remove_suffix(1);
    const auto printable = [&] { return PrintableLine(text, kOutputLineMax); };
    const bool lab_title = text.starts_with("Test") && text.ends_with("...") && HasPart(text, ": ");
    if (text.starts_with(kBegins) || (lab_title && run_.ended && run_.instances.empty())) EndRun();
    if (text.starts_with(kBegins)) {
        run_.name = PrintableLine(text.substr(kBegins.size()), 100);
        run_.began = true;
    } else if (lab_title) {
        if (run_.name.empty()) run_.name = PrintableLine(text.substr(0, text.size() - 3), 100);
        run_.began = true;
    } else if (ReportsFailure(text)) {
        // With -v, the test's message precedes its result.
        const bool result = HasPart(text, "--- FAIL: ");
        const std::string message = result ? std::exchange(run_.last_message, {}) : "";
        AddFailure(number, printable() + (message.empty() ? "" : "\n" + message));
        run_.ended |= result;
    } else if (SumsUpFailure(text)) {
        if (!file_failed_)
            AddFailure(number, (last_output_.empty() ? "" : last_output_ + "\n") + printable());
        details_wanted_ = 0;
        run_.ended = true;
    } else if (HasPart(text, "--- PASS: ") || HasPart(text, "--- SKIP: ") ||
               text.starts_with("  ... Passed") || text == "PASS" || text.starts_with("ok  \t")) {
        details_wanted_ = 0;
        last_output_.clear();
        run_.ended = true;
    } else if (!Trim(text).empty()) {
        const bool wanted = details_wanted_ > 0 && number <= details_until_;
        const bool exception = !text.starts_with(' ') && HasPart(text.substr(0, 40), "Error");
        if (wanted && (NamesGoSource(text) || exception)) AddToLastFailure(text);
        last_output_ = printable();
        if (!wanted && text.starts_with("    ") && NamesGoSource(text))
            run_.last_message = last_output_;
    }
}

void JsonlReader::IgnoreTestOutput() {
    const auto in_this_file = [&](const JsonlFailure& failure) {
        return failure.line.file + 1 == files_.size();
    };
    std::erase_if(run_.builder.run().failures, in_this_file);
    file_failed_ = false;
    details_wanted_ = 0;
}

// ---- Runs ----

void JsonlReader::KeepFailures(const std::vector<JsonlFailure>& failures) {
    constexpr std::size_t kFailuresMax = 20;
    for (JsonlFailure failure : failures) {
        // The details of a violation number the servers as only its trace does.
        if (failure.source < JsonlFailure::Source::kVerdict)
            failure.text = FormatText(_("{property} is violated."),
                                      {{"property", NamesOf(*failure.property)}});
        if (result_.failures.size() < kFailuresMax)
            result_.failures.push_back(DescribeTestFailure(failure, files_[failure.line.file]));
    }
}

void JsonlReader::EndRun() {
    Run run = std::exchange(run_, {});
    at_ = kDistantPast;
    details_wanted_ = 0;
    last_output_.clear();
    // Its servers may go on printing during the next test.
    for (const auto& [server, instance] : run.instances)
        retired_instances_.insert(InstanceKey(server, instance));
    constexpr std::size_t kCaveatsMax = 10;
    const auto keep_caveats = [&](const std::vector<LocalizedText>& caveats) {
        for (const LocalizedText& caveat : caveats) {
            if (result_.caveats.size() < kCaveatsMax) result_.caveats.push_back(caveat);
        }
    };
    const auto note_unchecked = [&](const JsonlRun& ended_run) {
        result_.unchecked |=
            !ended_run.complete || ended_run.ignored_lines > 0 || ended_run.unfinished;
    };
    if (run.builder.empty()) note_unchecked(run.builder.run());
    if (run.builder.empty()) keep_caveats(run.builder.IgnoredLines(files_));
    if (run.builder.empty()) return KeepFailures(run.builder.run().failures);
    run.builder.run().unfinished = run.began && !run.ended;
    ClusterTrace trace = run.builder.Finish(files_);
    runs_ += 1;
    trace.group = run.name.empty() && runs_ > 1 ? "#" + std::to_string(runs_) : run.name;
    keep_caveats(trace.run->caveats);
    note_unchecked(*trace.run);
    std::size_t& kept = trace.run->failures.empty() ? passed_size_ : failed_size_;
    if (kept > kRunSizeKept) {
        runs_dropped_ += 1;
        return KeepFailures(trace.run->failures);
    }
    kept += SizeOfRun(trace);
    result_.traces.push_back(std::move(trace));
}

void JsonlReader::Finish(LogImport& result) {
    EndRun();
    std::vector<ClusterTrace>& traces = result_.traces;
    if (runs_ > 1 && traces[0].group.empty()) traces[0].group = "#1";
    std::stable_partition(traces.begin(), traces.end(),
                          [](const auto& trace) { return !trace.run->failures.empty(); });
    std::ranges::move(traces, std::back_inserter(result.traces));
    std::ranges::move(result_.caveats, std::back_inserter(result.caveats));
    result.failures = std::move(result_.failures);
    result.unchecked = runs_ > 0 && result_.unchecked;
    if (runs_dropped_ > 0) {
        result.caveats.push_back(FormatText(
            _("{n} more runs were checked, but not kept; to see one, run that test alone"),
            {{"n", runs_dropped_}}));
    }
    std::string roles;
    for (const auto& [number, role] : roles_) {
        roles += (roles.empty() ? "" : ", ") + std::to_string(number) + " = ";
        roles += role == LogEventKind::kWins        ? "leader"
                 : role == LogEventKind::kCampaigns ? "candidate"
                 : role == LogEventKind::kFollows   ? "follower"
                                                    : "precandidate";
    }
    if (roles.empty()) return;
    result.caveats.push_back(
        FormatText(_("the \"role\" numbers were read as {roles}; if that is wrong, print names"),
                   {{"roles", roles}}));
}

}  // namespace raft::log_analysis
