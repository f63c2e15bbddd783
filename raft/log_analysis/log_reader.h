// Streaming reader that extracts the Raft events from log files of any size in one pass.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/log_analysis/cluster_trace.h"
#include "raft/log_analysis/jsonl_reader.h"
#include "raft/log_analysis/pattern_matcher.h"
#include "raft/log_analysis/server_identity.h"
#include "raft/log_analysis/timestamps.h"
#include "raft/log_analysis/trace_builder.h"

namespace raft::log_analysis {

// Call `BeginFile` and `Feed` for each file, then `Finish`. Memory is bounded for any input: at
// most `kLogEventsMax` events are retained, and the oldest are dropped.
class LogReader {
  public:
    static constexpr std::size_t kLogEventsMax = 400'000;

    // `now` is the Unix time. It determines the year of timestamps that have none.
    explicit LogReader(Micros now) : now_(now) {}

    // Ends the previous file and starts a new one. `name` is used when lines are cited.
    void BeginFile(std::string name);
    // Consumes the next chunk of the current file; chunks may split lines. Returns false if the
    // file is an archive or does not look like text (a line exceeds 64 MiB), in which case the rest
    // can be skipped.
    bool Feed(std::string_view bytes);
    // Returns whether any line of the current file has been recognized so far.
    [[nodiscard]] bool file_is_known() const { return file_.known; }
    // Returns whether the current file is an archive. `Finish` reports it.
    [[nodiscard]] bool file_is_archive() const { return !file_.archive.empty(); }
    // Builds the traces. Call once, after the last file.
    [[nodiscard]] LogImport Finish();

  private:
    void EndFile();  // Adds the file's caveats; drops its events if they are out of time order.
    // `previous` is the last line before it that is not empty.
    void ReadLine(std::string_view line, std::string_view previous);
    void ReadSystemLine(std::string_view line, std::string_view previous);
    // Returns the segment of a matching line, with its period and product updated. Returns null for
    // a line of any program that follows no line of a known one.
    LogSegment* PlaceLine(const LogFormat& system, std::string_view line, const LinePrefix& head);
    void KeepMatches(LogSegment& segment, std::string_view line, LogTimestamp timestamp);
    void ReadJsonlLine(std::string_view line);
    // Interns a name. Returns 0 if it is empty or unprintable, or if the table is full.
    NameId NameOf(std::string_view text);
    // Finds or starts a segment. Gives the time `at` to its events if they had no timestamps.
    LogSegment& SegmentFor(const LogFormat* system, NameId host, NameId program,
                           std::optional<Micros> at);
    // Appends the event. Collapses repeated errors, and drops old events at `kLogEventsMax`.
    void Keep(LogSegment& segment, NamedLogEvent named);

    // Parser state of the current file.
    struct File {
        std::uint64_t line = 0;
        std::string unfinished{};           // Start of an incomplete line, possibly truncated.
        std::uint64_t unfinished_size = 0;  // Its length before truncation.
        std::size_t first_segment = 0;
        Micros last_at = 0;                 // Timestamp of the last recognized line.
        std::uint64_t forwards = 0;         // How often the timestamps increased.
        std::uint64_t backwards = 0;        // How often they decreased.
        std::optional<Micros> begins_at{};  // Timestamp of the first line, recognized or not.
        std::string last_line{};
        std::string_view archive{};      // The kind of archive that it is, if any.
        std::string_view unsupported{};  // An unsupported system whose lines it holds, if any.
        bool known = false;
        bool is_jsonl = false;
        // Lines that would count in a JSON trace, but came before any line that identifies one.
        std::uint64_t early_lines = 0;
        std::uint64_t first_early_line = 0;
        std::uint64_t problems = 0;
        LocalizedText first_problem{};
    };

    Micros now_;
    PatternMatcher patterns_{};
    JsonlReader jsonl_reader_{};
    std::vector<std::string> files_{};
    File file_{};
    LoggedNames names_{};
    std::map<std::string_view, NameId> name_ids_{};
    std::deque<LogSegment> segments_{};
    std::size_t kept_ = 0;                // Number of events in all segments.
    bool forgot_ = false;                 // Whether old events were dropped.
    std::optional<Micros> year_error_{};  // See `LinePrefix`.
    std::vector<LocalizedText> caveats_{};
    LocalizedText refusal_{};           // See `LogImport`.
    std::vector<LineMatch> matches_{};  // Scratch space for one line.
    std::string plain_{};               // Scratch space for one unescaped line.
};

}  // namespace raft::log_analysis
