// Reader for the JSON Lines trace that any Raft implementation can print.
//
// The trace usually arrives within the output of a test. The reader splits it into one run per test
// and keeps the failures that the test itself reports. docs/traces.md has the format.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "raft/json_trace/run_builder.h"
#include "raft/json_trace/trace_run.h"

namespace raft::json_trace {

// Returns whether `text` has a line of a JSON trace or the output of `go test`. Lines that
// begin with "#" do not count, so that the comments of a script may quote either.
[[nodiscard]] bool LooksLikeTrace(std::string_view text);

// For each file, call `BeginFile` and then `Feed` with its contents. Then call `Finish` once.
// Memory is bounded for any input, and no limit can hide a failure.
class TraceReader {
  public:
    // `name` is used when lines are cited. A run may span several files.
    void BeginFile(std::string name);
    // Reads the next bytes of the file, which need not end with a line.
    void Feed(std::string_view bytes);
    // Reads all of the file at once. It may then also be one JSON array.
    void FeedWholeFile(std::string_view text);
    [[nodiscard]] Trace Finish();

  private:
    void EndFile();
    void ReadLine(std::string_view text);
    void NoteInvalidLine(const LocalizedText& error);
    // Reads the first object of a text for which `LooksLikeTraceLine` holds, and sets `text` to the
    // rest. Returns what is wrong with it, or empty text.
    [[nodiscard]] LocalizedText ReadTraceLine(std::string_view& text, std::uint64_t line_number);
    // Reads any other line, which may report that a test begins, passes or fails.
    void ReadTestOutput(std::string_view text, std::uint64_t line_number);
    // Whether a server's clock has started again, which may or may not be a new test.
    [[nodiscard]] bool RestartsClock(const TraceLine& line) const;
    [[nodiscard]] bool BeginsAnotherRun(const TraceLine& line) const;
    // Returns false, and records the line as ignored, if it is from an instance that has been
    // replaced. `location` has its file and line number.
    bool AdmitInstance(const TraceLine& line, const TraceEvent& location);
    // Sets `line.role` from `line.role_number`. Returns false if its meaning is unknown.
    bool TranslateRole(TraceLine& line);
    void AddFailure(std::uint64_t line_number, const std::string& text);
    void AddToLastFailure(std::string_view text);
    void EndRun();
    void KeepFailures(const std::vector<TraceFailure>& failures);

    // What is known about the run being read.
    struct Run {
        RunBuilder builder{};
        std::string name{};
        bool start_reported = false;   // A line of the test framework announced it.
        bool result_reported = false;  // A line of the test framework gave its result.
        std::map<std::string, std::string> instance_id_by_server{};
        std::map<std::string, Micros> last_time_by_server{};  // Of each server's last line.
        std::string last_test_message{};                      // That the test logged.
    };

    // What is known about the file being read.
    struct File {
        std::string partial_line{};
        std::uint64_t line_number = 0;  // Of the last line read, from 1.
        bool is_in_trace = false;       // A valid line of a trace has been read.
        // The lines that would belong to the trace if they did not precede it.
        std::uint64_t first_early_line = 0;
        std::uint64_t early_line_count = 0;
        std::uint64_t invalid_line_count = 0;
        LocalizedText first_error{};
    };

    std::vector<std::string> files_{};
    File file_{};
    Run run_{};
    Micros last_time_ = kDistantPast;              // The last time in this file and run.
    std::set<std::uint64_t> retired_instances_{};  // Hashes of server and instance.
    std::map<std::uint64_t, TraceEventKind> roles_by_number_{};

    std::string last_output_{};
    bool file_failed_ = false;
    int detail_lines_left_ = 0;           // How many more lines may be added to the last failure.
    std::uint64_t last_detail_line_ = 0;  // The last line that may be.

    bool numbers_objects_ = false;  // An array has several objects on a line.
    Trace result_{};
    std::size_t run_count_ = 0;
    std::size_t passed_runs_size_ = 0;  // Of the runs in `result_`, in units of about one event.
    std::size_t failed_runs_size_ = 0;
    std::size_t runs_dropped_ = 0;
};

}  // namespace raft::json_trace
