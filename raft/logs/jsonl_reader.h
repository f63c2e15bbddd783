// Parser for the JSON Lines trace format that any Raft implementation can emit.
//
// Each line reports the state of one server. docs/tools/explain.md specifies the format.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/logs/cluster_trace.h"

namespace raft::logs {

// The changes that one line reports. The caller fills in each event's file, line, time, server and
// peer.
struct JsonlLine {
    std::string server{};
    std::string vote{};  // The candidate's name, if there is a `kVotes` event.
    std::optional<Micros> at{};
    std::vector<LogEvent> log_events{};
    LocalizedText problem{};  // If not empty, the line is invalid and the other fields are unset.
};

// Turns state reports into events by comparing each line with the server's previous state.
class JsonlReader {
  public:
    // Returns whether the line appears to be in this format. It may still be invalid.
    [[nodiscard]] static bool LooksLikeJsonl(std::string_view line);
    // Parses the next line and updates the state of its server.
    [[nodiscard]] JsonlLine Read(std::string_view line);

    // A server's state according to the lines read so far.
    struct State {
        Term term = 0;
        LogEventKind role = LogEventKind::kBootstraps;  // `kBootstraps` before its first line.
        std::string vote{};
        std::vector<Entry> log{};
        Index commit = 0;
    };

  private:
    std::map<std::string, State> servers_{};
    std::vector<Entry> committed_{};  // Supplies the entries that a snapshot covers.
    std::size_t entries_ = 0;         // Total entries in all events so far.
};

}  // namespace raft::logs
