// What a JSON trace records beyond the servers' states: messages, partitions and test results.
//
// Unlike the logs of a real system, such a trace is taken to be complete and on one clock, so it is
// analyzed and replayed without inference. docs/tools/json-trace.md specifies the format.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "raft/log_analysis/cluster_trace.h"
#include "raft/log_analysis/log_analysis.h"
#include "raft/protocol/message.h"
#include "raft/protocol/safety.h"
#include "raft/sim/script/recorded_trace.h"

namespace raft::log_analysis {

// One transmission of a message. A duplicate is another one with the same `send_event`.
struct JsonlMessage {
    // `server` is the sender and `peer` the receiver; also has term and entries.
    LogEvent send_event{};
    MessageType type = MessageType::kRequestVote;
    bool success = true;  // For a reply: success or voteGranted.
    bool lost = false;
    // When it arrives or is lost; nullopt if no line says so.
    std::optional<Micros> delivered_or_lost_at{};
    std::uint64_t id = 0;       // A hash of its id in the trace.
    std::string fields_text{};  // As printed; may be empty.
};

// The state of the network from `log_event` on.
struct JsonlTopology {
    LogEvent log_event{};
    // One per server, S1 first. Two servers are connected if they have the same value.
    std::vector<std::uint32_t> partition_by_server{};

    // Returns the other servers that `server` reaches.
    [[nodiscard]] std::vector<NodeId> PeersOf(NodeId server) const;
    // Returns whether `server` is on a side with at most half of the servers.
    [[nodiscard]] bool IsInMinority(NodeId server) const;
};

// Free text. `log_event.server` is `kNobody` if it is about the whole run.
struct JsonlNote {
    LogEvent log_event{};
    std::string text{};
};

// Something that went wrong in a run.
struct JsonlFailure {
    enum class Source : std::uint8_t {
        kMonitor,     // `SafetyMonitor` found it in the servers' states.
        kApplied,     // Two servers applied different commands at one index.
        kVerdict,     // The trace has a "verdict".
        kTestOutput,  // A line of a test framework or runtime reports it.
    };
    Source source = Source::kTestOutput;
    LogEvent log_event{};
    std::optional<Property> violated_property{};  // If it is the violation of a safety property.
    LocalizedText text{};                         // For `kTestOutput`, a few lines of that output.
};

// One test, or one life of a cluster. The lists are in the order of `OrderOf`, except `failures`.
struct JsonlRun {
    std::vector<JsonlMessage> messages{};
    // Messages up to this time were dropped to save memory.
    Micros messages_dropped_until = kDistantPast;
    std::vector<JsonlTopology> topologies{};  // Before the first, all servers are connected.
    std::vector<JsonlNote> notes{};
    std::vector<JsonlFailure> failures{};
    std::vector<LocalizedText> caveats{};
    bool has_logs = false;
    bool has_commits = false;  // If false, the applied index stands in for commitIndex.
    bool has_applies = false;
    bool has_verdict = false;              // If true, the run is not checked again.
    bool is_complete = true;               // If false, lines were skipped or logs were ignored.
    std::uint64_t ignored_line_count = 0;  // Valid lines that had no effect; `caveats` says why.
    bool test_unfinished = false;          // A test began, and the input ends before its result.
    // The first line at which a server's term decreases without a restart.
    std::optional<LogEvent> first_term_decrease{};
};

// Returns the key that puts the events of a run in order.
[[nodiscard]] inline auto OrderOf(const LogEvent& line) {
    return std::tuple(line.at, line.file_index, line.line_number);
}

// The following functions require that `trace.jsonl_run` is set.

// Returns the first violation of each safety property that the states and applied entries show.
[[nodiscard]] std::vector<JsonlFailure> CheckJsonlRun(const ClusterTrace& trace);
// Implements `AnalyzeTrace`.
[[nodiscard]] LogAnalysis AnalyzeJsonlRun(const ClusterTrace& trace);
// Implements `ReplayScript`, from the beginning of the run up to `until`.
[[nodiscard]] sim::RecordedTrace JsonlReplay(const ClusterTrace& trace, const LogAnalysis& analysis,
                                             Micros until);
// Returns one sentence on the result of the run, without the details of its failures. It never says
// that a property holds if the test failed or a part of the trace was not read.
[[nodiscard]] LocalizedText JsonlConclusion(const ClusterTrace& trace);

// Describes a failure that is not a violation, with the line of `file` that reports it.
[[nodiscard]] LocalizedText DescribeTestFailure(const JsonlFailure& failure,
                                                const std::string& file);

}  // namespace raft::log_analysis
