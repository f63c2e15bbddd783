// The contents of a JSON trace: the runs of another Raft implementation, as it has printed them.
//
// An entry of term 0 stands for one that the trace does not show, or that has that term.
// docs/traces.md specifies the format.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/protocol/entry.h"
#include "raft/protocol/message.h"
#include "raft/protocol/safety.h"

namespace raft::json_trace {

// Stands for no server.
inline constexpr NodeId kNobody{};

// What a line reports about its server. The roles are among these.
enum class TraceEventKind : std::uint8_t {
    kNone,
    kStarts,  // It restarts.
    kStops,
    kFollows,
    kAsksPreVote,
    kCampaigns,
    kWins,
    kVotes,       // For `peer`, which is `kNobody` if it forgets its vote.
    kChangesLog,  // `entries` replaces its log from `index` on.
    kSnapshots,   // Its snapshot now ends at `index`.
    kCommits,     // Its commitIndex becomes `index`.
    kApplies,     // The entry at `index`; `entries` holds its command, if known.
    kRestores,    // It applies a snapshot up to `index`.
};

// How a trace shows that a server has stopped.
enum class StopReason : std::uint8_t {
    kReported,  // Its role is "down".
    kCrash,
    kReplaced,  // Only its next start shows it.
};

// One fact from a line, which can yield several. With the kind `kNone`, it only locates a line.
struct TraceEvent {
    Micros at = 0;  // On the trace's own clock.
    Term term = 0;
    Index index = 0;
    Entries entries{};
    std::uint64_t line_number = 0;  // From 1.
    std::uint32_t file_index = 0;   // Index into `TraceRun::file_names`.
    NodeId server{};
    NodeId peer{};
    TraceEventKind event_kind = TraceEventKind::kNone;
    StopReason stop_reason = StopReason::kReported;  // Only for `kStops`.
    bool reports_state =
        false;  // Its line has keys of the state, not only a fault, message or apply.
    // It is the first report of the server's term after a restart or, for `kVotes`, of its vote.
    bool follows_restart = false;

    template <class... Kinds>
    [[nodiscard]] bool Is(Kinds... kinds) const {
        return ((event_kind == kinds) || ...);
    }
};

// One transmission of a message. A duplicate is another one with the same `send_event`.
struct TraceMessage {
    // `server` is the sender and `peer` the receiver; also has term and entries.
    TraceEvent send_event{};
    MessageType type = MessageType::kRequestVote;
    std::optional<bool> success{};  // For a reply: success or voteGranted, if the trace says.
    bool lost = false;
    bool has_unknown_type = false;  // Such a message is left out of a finished run.
    bool has_term = false;  // Otherwise the term is the last one that its sender has reported.
    // When it arrives or is lost; nullopt if no line says so.
    std::optional<Micros> delivered_or_lost_at{};
    std::uint64_t id = 0;       // A hash of its id in the trace.
    std::string fields_text{};  // As printed; may be empty.
};

// The state of the network from `trace_event` on.
struct Topology {
    TraceEvent trace_event{};
    // One per server, S1 first. Two servers are connected if they have the same value.
    std::vector<std::uint32_t> partition_by_server{};
    std::set<NodeId> absent_servers{};  // They have not joined, and are put on the largest side.

    // Returns the other servers that `server` reaches.
    [[nodiscard]] std::vector<NodeId> PeersOf(NodeId server) const;
    // Returns whether `server` is on a side with at most half of the servers that have joined.
    [[nodiscard]] bool IsInMinority(NodeId server) const;
};

// The voters from `trace_event` on.
struct Membership {
    TraceEvent trace_event{};
    std::set<NodeId> voters{};
};

// Free text. `trace_event.server` is `kNobody` if it is about the whole run.
struct TraceNote {
    TraceEvent trace_event{};
    std::string text{};
};

// Something that went wrong in a run.
struct TraceFailure {
    enum class Source : std::uint8_t {
        kMonitor,     // `SafetyMonitor` found it in the servers' states.
        kApplied,     // Two servers applied different commands at one index.
        kRule,        // A server broke a rule. `text` is a clause that names it.
        kVerdict,     // The trace has a "verdict".
        kTestOutput,  // A line of a test framework or runtime reports it.
    };
    Source source = Source::kTestOutput;
    TraceEvent trace_event{};
    std::optional<Property> violated_property{};  // If it is the violation of a safety property.
    LocalizedText text{};                         // For `kTestOutput`, a few lines of that output.
    std::string_view lesson{};  // For `kRule`: the id of the lesson that explains the rule.
};

// One test, or one life of a cluster. The lists are in the order of `OrderOf`, except `failures`.
struct TraceRun {
    std::string name{};  // Empty only if it is the only run, and no line names it.
    std::vector<std::string> file_names{};
    std::vector<std::string> server_names{};  // Element 0 is NodeId{1}.
    std::vector<TraceEvent> events{};         // Not empty.
    bool has_timestamps = true;  // If false, the times only reflect the order of the lines.
    Micros starts_at = 0;        // The time that a replay shows as 0.
    Micros ends_at = 0;
    std::vector<TraceMessage> messages{};
    // Messages up to this time were dropped to save memory.
    Micros messages_dropped_until = kDistantPast;
    std::vector<Topology> topologies{};     // Before the first, all servers are connected.
    std::vector<Membership> memberships{};  // Before the first, all servers are voters.
    std::vector<TraceNote> notes{};
    std::vector<TraceFailure> failures{};
    std::vector<LocalizedText> caveats{};
    LocalizedText first_error{};  // Names the first of its lines that is invalid; may be empty.
    // The names of the rules that may be broken. `caveats` has the details.
    std::vector<LocalizedText> doubted_rules{};
    std::set<std::string, std::less<>> keys{};  // That its lines have.
    // Empty unless the trace states them, they never change, and it has no other server.
    std::vector<NodeId> members{};
    bool may_miscount =
        false;  // The members change, or the logs may be shifted against the indexes.
    bool has_one_clock =
        true;  // The order of two servers' lines is that in which they were printed.
    bool has_logs = false;
    bool has_commits = false;              // If false, the applied index stands in for commitIndex.
    bool has_verdict = false;              // If true, the run is not checked again.
    bool is_complete = true;               // If false, lines were skipped or logs were ignored.
    std::uint64_t ignored_line_count = 0;  // Valid lines that had no effect; `caveats` says why.
    bool test_unfinished = false;          // A test began, and the input ends before its result.
    // The first line at which a server's term decreases without a restart.
    std::optional<TraceEvent> first_term_decrease{};

    // REQUIRES: `id` is a server of this run.
    [[nodiscard]] const std::string& NameOf(NodeId id) const {
        return server_names[Number(id) - 1];
    }
    // Replaces the simulator's names S1, S2, ... in `text` with those of the trace.
    [[nodiscard]] LocalizedText WithNames(const LocalizedText& text) const;
    // Makes a sentence of `clause` that cites the line of `event`, unless its file has no name.
    [[nodiscard]] LocalizedText Cite(LocalizedText clause, const TraceEvent& event) const;
};

// All that was read from the files of a trace.
struct Trace {
    std::vector<TraceRun> runs{};           // Those that failed come first.
    std::vector<LocalizedText> warnings{};  // About input that was skipped, one sentence each.
    // Failures in a test's output that belong to none of `runs`. Each has several lines.
    std::vector<LocalizedText> test_failures{};
    // Whether a part of the input was invalid, ignored, beyond a limit or cut off, so that the
    // absence of violations proves nothing. This covers the runs that are not in `runs` too.
    bool has_unchecked_input = false;

    // Returns whether a property is violated, a rule is broken, or a test has failed, anywhere in
    // the input.
    [[nodiscard]] bool HasFailure() const;
    // Returns the run called `name`, or else the first whose name contains it, or else null.
    [[nodiscard]] const TraceRun* FindRun(const std::string& name) const;
};

// Returns the key that puts the events of a run in order.
[[nodiscard]] inline auto OrderOf(const TraceEvent& line) {
    return std::tuple(line.at, line.file_index, line.line_number);
}

}  // namespace raft::json_trace
