// Splits a test's output into runs, and finds the failures that the test reports.
#include "raft/json_trace/trace_reader.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "raft/base/text.h"
#include "raft/json_trace/trace_report.h"

namespace raft::json_trace {

namespace {

constexpr std::size_t kTraceLineMax = 1U << 20U;  // In bytes. A line can hold a whole Raft log.
constexpr std::size_t kOutputLineMax = 240;
constexpr std::size_t kFailuresPerRunMax = 5;
constexpr std::size_t kKeptRunsSizeMax = 150'000;  // For passed and for failed runs each.
constexpr MsgId kHowTraceBegins =
    _("a trace begins at its first line with \"server\" and with \"at\", \"role\", \"commit\" or "
      "\"vote\"; check these keys");

// Returns whether a test framework or runtime reports a failure in this line: Go, the 6.5840
// tester, Python, Rust, Java, GoogleTest, TAP, a sanitizer, or a verdict that is not valid JSON.
bool ReportsFailure(std::string_view line) {
    constexpr std::string_view kPrefixes[] = {
        "panic: ", "fatal error: ",       "Fatal: ", "FAIL: ", "FAILED ",
        "not ok ", "Exception in thread "};
    constexpr std::string_view kSubstrings[] = {
        "--- FAIL: ",         "WARNING: DATA RACE",  "Traceback (most recent call last)",
        " panicked at ",      "test result: FAILED", "[  FAILED  ]",
        "Sanitizer: ",        "Segmentation fault",  "\"verdict\":\"fail",
        "\"verdict\": \"fail"};
    return std::ranges::any_of(kPrefixes, [&](auto marker) { return line.starts_with(marker); }) ||
           std::ranges::any_of(kSubstrings,
                               [&](auto marker) { return HasSubstring(line, marker); });
}

// Returns whether `go test` sums up a failure in this line. It is the only sign of a `log.Fatal`.
bool SumsUpFailure(std::string_view line) {
    return line == "FAIL" || line.starts_with("FAIL\t") || line.starts_with("FAIL ") ||
           line.starts_with("exit status ") || line.starts_with("signal: ");
}

// Returns whether the line names a place in the user's Go code, in a message or a stack trace.
bool NamesGoSource(std::string_view line) {
    return (line.starts_with(' ') || line.starts_with('\t')) && HasSubstring(line, ".go:") &&
           !HasSubstring(line, "/src/runtime/") && !HasSubstring(line, "/src/testing/") &&
           !HasSubstring(line, "_testmain.go");
}

std::uint64_t InstanceKey(const std::string& server, const std::string& instance) {
    return Fnv1a(instance, Fnv1a(server + "\n"));
}

// Returns the memory that a run takes, in units of about one event.
std::size_t SizeOfRun(const TraceRun& run) {
    std::size_t size = 200 + run.file_names.size();
    size += run.topologies.size() * (1 + run.server_names.size() / 10);
    for (const TraceNote& note : run.notes) size += 1 + note.text.size() / 100;
    for (const TraceEvent& event : run.events) size += 1 + event.entries.size();
    for (const TraceMessage& message : run.messages) size += 3 + message.send_event.entries.size();
    return size;
}

// Whether `line` begins an object or a list of them, in JSON or as another language prints it.
// A script's line may be broken before a set such as {S1 S2}, but that has no : or =.
bool BeginsJson(std::string_view line) {
    return line == "{" || line == "[" || line.starts_with("[{") || line.starts_with("{\"") ||
           (line.starts_with('{') && line.find_first_of(":=") != std::string_view::npos);
}

// Whether `line` is one that `go test` prints about a test or a package.
bool IsFromGoTest(std::string_view line) {
    constexpr std::array kStarts{"=== RUN ", "--- PASS: ", "--- FAIL: ", "ok  \t", "FAIL\t"};
    return Trim(line) == "PASS" ||
           std::ranges::any_of(kStarts, [&](const char* start) { return line.starts_with(start); });
}

}  // namespace

bool LooksLikeTrace(std::string_view text) {
    while (!text.empty()) {
        const std::string_view line = TakeUpTo(text, '\n');
        if (Trim(line).starts_with('#')) continue;
        if (LooksLikeTraceLine(line, /*in_trace=*/false) || BeginsJson(Trim(line)) ||
            IsFromGoTest(line))
            return true;
    }
    return false;
}

// ---- Files ----

void TraceReader::BeginFile(std::string name) {
    EndFile();
    file_ = {};
    files_.push_back(std::move(name));
    last_time_ = kDistantPast;
    retired_instances_.clear();
    last_output_.clear();
    file_failed_ = false;
    detail_lines_left_ = 0;
}

void TraceReader::EndFile() {
    if (files_.empty()) return;
    if (!file_.partial_line.empty()) ReadLine(file_.partial_line);
    if (file_.invalid_line_count == 1) {
        result_.warnings.push_back(file_.first_error);
    } else if (file_.invalid_line_count > 1) {
        result_.warnings.push_back(
            FormatText(_("{sentence} ({n} lines were skipped)"),
                       {{"sentence", file_.first_error}, {"n", file_.invalid_line_count}}));
    } else if (!file_.is_in_trace) {
        result_.warnings.push_back(FormatText(
            _("{file}: {sentence}"),
            {{"file", files_.back()},
             {"sentence", file_.early_line_count > 0
                              ? kHowTraceBegins
                              : _("no line was recognized; print one JSON object per "
                                  "line, with its keys in lower case and in double quotes")}}));
    }
}

void TraceReader::Feed(std::string_view bytes) {
    std::string& line = file_.partial_line;
    while (!bytes.empty()) {
        const bool ends_line = HasSubstring(bytes, "\n");
        line += TakeUpTo(bytes, '\n').substr(0, kTraceLineMax - line.size());
        if (!ends_line) return;
        ReadLine(line);
        line.clear();
    }
}

void TraceReader::FeedWholeFile(std::string_view text) {
    const auto read_element = [&](std::string_view element, std::uint64_t line_number) {
        // Each object needs a number of its own, which orders it and finds it again.
        numbers_objects_ |= line_number <= file_.line_number;
        file_.line_number = std::max(file_.line_number + 1, line_number);
        const LocalizedText error =
            element.starts_with('{') ? ReadTraceLine(element, file_.line_number)
                                     : _("this element of the array is not an object of a trace");
        if (!error.empty()) return NoteInvalidLine(error);
        file_.is_in_trace = true;
    };
    if (!ReadJsonArray(text, read_element)) Feed(text);
}

void TraceReader::NoteInvalidLine(const LocalizedText& error) {
    TraceRun& run = run_.builder.run();
    run.is_complete = false;
    if (file_.invalid_line_count++ > 0 && !run.first_error.empty()) return;
    const LocalizedText cited =
        FormatText(_("{file}: line {line}: {sentence}"),
                   {{"file", files_.back()}, {"line", file_.line_number}, {"sentence", error}});
    if (file_.first_error.empty()) file_.first_error = cited;
    if (run.first_error.empty()) run.first_error = cited;
}

void TraceReader::ReadLine(std::string_view text) {
    constexpr std::size_t kOutputBytesRead = 4096;
    file_.line_number += 1;
    if (!LooksLikeTraceLine(text, file_.is_in_trace)) {
        if (LooksLikeTraceLine(text, /*in_trace=*/true) && file_.early_line_count++ == 0)
            file_.first_early_line = file_.line_number;
        return ReadTestOutput(text.substr(0, kOutputBytesRead), file_.line_number);
    }
    const bool is_too_long = text.size() >= kTraceLineMax;
    LocalizedText error = ReadTraceLine(text, file_.line_number);
    // Threads that print the newline separately can put several objects on one line.
    while (error.empty() && LooksLikeTraceLine(text, /*in_trace=*/true))
        error = ReadTraceLine(text, file_.line_number);
    if (ReportsFailure(Trim(text))) ReadTestOutput(Trim(text), file_.line_number);
    if (!error.empty()) {
        NoteInvalidLine(
            is_too_long
                ? FormatText(
                      _("this line is longer than {most} MB; print one object per line, and use "
                        "\"from\" for a long log (a file that is one array may have 64 MB)"),
                      {{"most", kTraceLineMax >> 20U}})
                : error);
    } else if (!std::exchange(file_.is_in_trace, true) && file_.early_line_count > 0) {
        run_.builder.Ignore(kHowTraceBegins,
                            {.line_number = file_.first_early_line,
                             .file_index = static_cast<std::uint32_t>(files_.size() - 1)},
                            file_.early_line_count);
    }
}

// ---- Lines of the trace ----

bool TraceReader::RestartsClock(const TraceLine& line) const {
    const auto time = run_.last_time_by_server.find(line.server);
    return line.IsFromServer() && run_.instance_id_by_server.empty() && line.at &&
           time != run_.last_time_by_server.end() && *line.at < time->second - kSecond / 2;
}

bool TraceReader::BeginsAnotherRun(const TraceLine& line) const {
    if (line.test_name && (line.server.empty() || *line.test_name != run_.name)) return true;
    if (!line.IsFromServer()) return false;
    if (RestartsClock(line)) return true;
    // Without -v, `go test` does not announce a test, and the lab's tester does so late.
    const RunBuilder::Server* const server = run_.builder.Find(line.server);
    if (!run_.result_reported) return false;
    if (server == nullptr) return true;
    return line.instance_id.empty() ? line.term.value_or(server->term) < server->term
                                    : line.instance_id != server->instance_id;
}

bool TraceReader::AdmitInstance(const TraceLine& line, const TraceEvent& location) {
    constexpr std::size_t kRetiredMax = 100'000;
    if (line.instance_id.empty() || line.server.empty()) return true;
    if (retired_instances_.size() > kRetiredMax) retired_instances_.clear();
    if (!retired_instances_.contains(InstanceKey(line.server, line.instance_id))) return true;
    run_.builder.Ignore(_("this \"instance\" was replaced or belongs to an earlier test; if the "
                          "server started again, print a new value"),
                        location);
    // A failure counts, whoever reports it.
    if (line.test_passed == false)
        (void)run_.builder.Add(
            {.test_passed = false, .violated_property = line.violated_property, .text = line.text},
            location);
    return false;
}

// Implementations number their roles in any order, so the first use of a number decides.
bool TraceReader::TranslateRole(TraceLine& line) {
    using enum TraceEventKind;
    const std::uint64_t number = *line.role_number;
    if (!roles_by_number_.contains(number)) {
        const RunBuilder::Server default_server;
        const RunBuilder::Server* const known_server = run_.builder.Find(line.server);
        const RunBuilder::Server& server = known_server != nullptr ? *known_server : default_server;
        const auto is_assigned = [&](TraceEventKind role) {
            return std::ranges::any_of(roles_by_number_,
                                       [&](const auto& entry) { return entry.second == role; });
        };
        const Term term = line.term.value_or(server.term);
        const bool voted_for_self = line.voted_for == line.server;
        const bool campaigned = server.role == kCampaigns || server.role == kAsksPreVote;
        constexpr TraceEventKind kUsualRoles[] = {kFollows, kCampaigns, kWins};
        std::optional<TraceEventKind> role;
        if (!is_assigned(kFollows) &&
            (term == 0 || (!voted_for_self && !line.voted_for.value_or("").empty()))) {
            role = kFollows;
        } else if (term > server.term && (voted_for_self || is_assigned(kFollows))) {
            role = is_assigned(kCampaigns) ? kWins : kCampaigns;
        } else if (term == server.term && is_assigned(kFollows)) {
            role = campaigned ? kWins : kAsksPreVote;
        } else if (number < std::size(kUsualRoles)) {
            role = kUsualRoles[number];
        }
        if (!role || is_assigned(*role)) return false;
        roles_by_number_[number] = *role;
    }
    line.role = roles_by_number_[number];
    return true;
}

LocalizedText TraceReader::ReadTraceLine(std::string_view& text, std::uint64_t line_number) {
    const std::string_view whole_text = text;
    TraceLine line;
    LocalizedText error = ParseTraceLine(text, line);
    if (!error.empty()) {
        text = {};
        ReadTestOutput(whole_text, line_number);  // A failure may have cut the line short.
        return error;
    }
    const auto file = static_cast<std::uint32_t>(files_.size() - 1);
    const auto location = [&] {
        return TraceEvent{.at = last_time_, .line_number = line_number, .file_index = file};
    };
    if (!line.test_name && !AdmitInstance(line, location())) return {};
    if (BeginsAnotherRun(line)) {
        const bool may_be_same_run =
            RestartsClock(line) && !line.test_name && !run_.result_reported;
        if (may_be_same_run) {
            run_.builder.run().is_complete = false;
            run_.builder.Warn(location(),
                              _("the clock starts again, so a new run begins here, and nothing is "
                                "checked across this line; use one clock for all processes, or "
                                "print \"test\" before each test"));
        }
        EndRun();
        run_.builder.run().is_complete = !may_be_same_run;
        if (line.test_name) retired_instances_.clear();
        run_.name = line.test_name.value_or("");
    }
    if (!AdmitInstance(line, location())) return {};
    // The faults after a test's result only clean up, or set up the next test.
    if (run_.result_reported) line.fault.reset();
    if (line.role_number && !TranslateRole(line))
        error = _("the meaning of this \"role\" number is unknown; print the role's name");
    last_time_ = line.at.value_or(last_time_);
    if (error.empty()) error = run_.builder.Add(line, location());
    if (!error.empty() || run_.builder.Find(line.server) == nullptr) return error;
    if (line.at && line.IsFromServer()) run_.last_time_by_server[line.server] = *line.at;
    if (line.instance_id.empty()) return {};
    const std::string old_instance =
        std::exchange(run_.instance_id_by_server[line.server], line.instance_id);
    if (!old_instance.empty() && old_instance != line.instance_id)
        retired_instances_.insert(InstanceKey(line.server, old_instance));
    return {};
}

// ---- The test's own output ----

void TraceReader::AddFailure(std::uint64_t line_number, const std::string& text) {
    file_failed_ = true;
    detail_lines_left_ = 0;
    std::vector<TraceFailure>& failures = run_.builder.run().failures;
    if (failures.size() >= kFailuresPerRunMax) return;
    const auto file = static_cast<std::uint32_t>(files_.size() - 1);
    failures.push_back({.trace_event = {.line_number = line_number, .file_index = file},
                        .text = LocalizedText(text)});
    detail_lines_left_ = 3;
    last_detail_line_ = line_number + 40;
}

void TraceReader::AddToLastFailure(std::string_view text) {
    LocalizedText& failure_text = run_.builder.run().failures.back().text;
    failure_text =
        LocalizedText(failure_text.english() + "\n" + PrintableLine(text, kOutputLineMax));
    detail_lines_left_ -= 1;
}

void TraceReader::ReadTestOutput(std::string_view text, std::uint64_t line_number) {
    constexpr std::string_view kTestStartPrefix = "=== RUN ";
    if (text.ends_with('\r')) text.remove_suffix(1);
    const auto printable = [&] { return PrintableLine(text, kOutputLineMax); };
    const bool is_lab_title =
        text.starts_with("Test") && text.ends_with("...") && HasSubstring(text, ": ");
    if (text.starts_with(kTestStartPrefix) ||
        (is_lab_title && run_.result_reported && run_.instance_id_by_server.empty()))
        EndRun();
    if (text.starts_with(kTestStartPrefix)) {
        run_.name = PrintableLine(text.substr(kTestStartPrefix.size()), 100);
        run_.start_reported = true;
    } else if (is_lab_title) {
        if (run_.name.empty()) run_.name = PrintableLine(text.substr(0, text.size() - 3), 100);
        run_.start_reported = true;
    } else if (ReportsFailure(text)) {
        // With -v, the test's message precedes its result.
        const bool is_result_line = HasSubstring(text, "--- FAIL: ");
        const std::string message = is_result_line ? std::exchange(run_.last_test_message, {}) : "";
        AddFailure(line_number, printable() + (message.empty() ? "" : "\n" + message));
        run_.result_reported |= is_result_line;
    } else if (SumsUpFailure(text)) {
        if (!file_failed_)
            AddFailure(line_number,
                       (last_output_.empty() ? "" : last_output_ + "\n") + printable());
        detail_lines_left_ = 0;
        run_.result_reported = true;
    } else if (HasSubstring(text, "--- PASS: ") || HasSubstring(text, "--- SKIP: ") ||
               text.starts_with("  ... Passed") || text == "PASS" || text.starts_with("ok  \t")) {
        detail_lines_left_ = 0;
        last_output_.clear();
        run_.result_reported = true;
    } else if (!Trim(text).empty()) {
        const bool wants_details = detail_lines_left_ > 0 && line_number <= last_detail_line_;
        const bool is_exception =
            !text.starts_with(' ') && HasSubstring(text.substr(0, 40), "Error");
        if (wants_details && (NamesGoSource(text) || is_exception)) AddToLastFailure(text);
        last_output_ = printable();
        if (!wants_details && text.starts_with("    ") && NamesGoSource(text))
            run_.last_test_message = last_output_;
    }
}

// ---- Runs ----

void TraceReader::KeepFailures(const std::vector<TraceFailure>& failures) {
    constexpr std::size_t kFailuresMax = 20;
    for (TraceFailure failure : failures) {
        // The details of a violation number the servers as only its trace does.
        if (failure.source < TraceFailure::Source::kVerdict) failure.text = Headline(failure);
        if (result_.test_failures.size() < kFailuresMax)
            result_.test_failures.push_back(
                DescribeTestFailure(failure, files_[failure.trace_event.file_index]));
    }
}

void TraceReader::EndRun() {
    Run run = std::exchange(run_, {});
    last_time_ = kDistantPast;
    detail_lines_left_ = 0;
    last_output_.clear();
    // Its servers may go on printing during the next test.
    for (const auto& [server, instance] : run.instance_id_by_server)
        retired_instances_.insert(InstanceKey(server, instance));
    constexpr std::size_t kCaveatsMax = 10;
    const auto keep_caveats = [&](const std::vector<LocalizedText>& caveats) {
        for (const LocalizedText& caveat : caveats) {
            if (result_.warnings.size() == kCaveatsMax)
                result_.warnings.emplace_back(_("there are more warnings"));
            if (result_.warnings.size() < kCaveatsMax) result_.warnings.push_back(caveat);
        }
    };
    const auto note_unchecked = [&](const TraceRun& ended_run) {
        result_.has_unchecked_input |=
            !ended_run.is_complete || ended_run.ignored_line_count > 0 || ended_run.test_unfinished;
    };
    if (run.builder.empty()) note_unchecked(run.builder.run());
    if (run.builder.empty()) keep_caveats(run.builder.Warnings(files_));
    if (run.builder.empty()) return KeepFailures(run.builder.run().failures);
    run.builder.run().test_unfinished = run.start_reported && !run.result_reported;
    TraceRun finished = run.builder.Finish(files_);
    run_count_ += 1;
    finished.name =
        run.name.empty() && run_count_ > 1 ? "#" + std::to_string(run_count_) : run.name;
    keep_caveats(finished.caveats);
    note_unchecked(finished);
    std::size_t& kept_size = finished.failures.empty() ? passed_runs_size_ : failed_runs_size_;
    if (kept_size > kKeptRunsSizeMax) {
        runs_dropped_ += 1;
        return KeepFailures(finished.failures);
    }
    kept_size += SizeOfRun(finished);
    result_.runs.push_back(std::move(finished));
}

Trace TraceReader::Finish() {
    EndFile();
    EndRun();
    Trace result = std::move(result_);
    if (run_count_ > 1 && result.runs[0].name.empty()) result.runs[0].name = "#1";
    std::stable_partition(result.runs.begin(), result.runs.end(),
                          [](const TraceRun& run) { return !run.failures.empty(); });
    if (runs_dropped_ > 0) {
        result.warnings.push_back(FormatText(
            _("{n} more runs were checked, but not kept; to see one, run that test alone"),
            {{"n", runs_dropped_}}));
    }
    if (numbers_objects_ && (result.HasFailure() || !result.warnings.empty())) {
        const MsgId note =
            _("the array does not have one object per line, so the line numbers count its objects");
        result.warnings.emplace_back(note);
        if (!result.runs.empty()) result.runs[0].caveats.emplace_back(note);
    }
    std::string roles;
    for (const auto& [number, role] : roles_by_number_) {
        roles += (roles.empty() ? "" : ", ") + std::to_string(number) + " = ";
        roles += role == TraceEventKind::kWins        ? "leader"
                 : role == TraceEventKind::kCampaigns ? "candidate"
                 : role == TraceEventKind::kFollows   ? "follower"
                                                      : "precandidate";
    }
    if (roles.empty()) return result;
    result.warnings.push_back(
        FormatText(_("the \"role\" numbers were read as {roles}; if that is wrong, print names"),
                   {{"roles", roles}}));
    return result;
}

}  // namespace raft::json_trace
