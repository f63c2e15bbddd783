// Builds one run from the parsed lines of a JSON trace, in bounded memory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/json_trace/trace_line.h"
#include "raft/json_trace/trace_run.h"

namespace raft::json_trace {

// `Add` reduces each line to what changed for its server. Lines of different servers may come in
// any order, so `Finish` derives whatever depends on several of them.
class RunBuilder {
  public:
    // Beyond these limits, later events and earlier messages are dropped.
    static constexpr std::size_t kEventsMax = 100'000;
    static constexpr std::size_t kMessagesMax = 30'000;

    // A server's state according to the lines added so far.
    struct Server {
        std::string name{};
        std::string instance_id{};
        Micros last_event_at = kDistantPast;
        Term term = 0;
        TraceEventKind role = TraceEventKind::kNone;  // `kNone` before its first state.
        bool crashed = false;                         // Its lines are ignored until it restarts.
        NodeId voted_for{};
        Index snapshot_index = 0;
        std::vector<Entry> log{};           // The entries after `snapshot_index`.
        Index reported_snapshot_index = 0;  // Higher, if the log keeps entries that it covers.
        Index commit_index = 0;             // As far as `log` has reached.
        Index reported_commit_index = 0;
        bool awaits_term = false;  // No line has given its term since its restart.
        bool awaits_vote = false;
        bool reports_candidacy = false;
        // The last term in which only its RequestVote showed that.
        Term inferred_candidacy_term = 0;
        // The event in which it did so as a follower.
        std::optional<std::size_t> term_start_event_index{};
    };

    // Adds a line. `location` has its file, its line number and its time, which is `kDistantPast`
    // if no line has had one. Returns what is wrong with the line, or empty text. REQUIRES:
    // `line.role_number` has been translated to `line.role`.
    [[nodiscard]] LocalizedText Add(const TraceLine& line, TraceEvent location);
    // Records that `count` lines were ignored, of which `location` is the first. `reason` is a
    // sentence about that line.
    void Ignore(const MsgId& reason, const TraceEvent& location, std::uint64_t count = 1);
    // Records a warning about the line at `location`, unless an earlier line has the same.
    void Warn(const TraceEvent& location, LocalizedText sentence);
    // Returns those, and one for each reason given to `Ignore`. `files` holds the file names.
    [[nodiscard]] std::vector<LocalizedText> Warnings(const std::vector<std::string>& files) const;
    // Returns null if no line has named the server.
    [[nodiscard]] const Server* Find(const std::string& name) const;
    // Returns whether no line has reported the state of a server.
    [[nodiscard]] bool empty() const { return events_.empty(); }
    // The caller adds what the output around the trace says.
    [[nodiscard]] TraceRun& run() { return run_; }
    // Returns the checked run. `files` holds the file names. Call it once.
    // REQUIRES: `!empty()`.
    [[nodiscard]] TraceRun Finish(const std::vector<std::string>& files);

  private:
    // An event in which servers are numbered in the order of their first mention.
    struct Event {
        TraceEvent trace_event{};
        // For `kChangesLog`: the server's snapshot. `trace_event.index` is 0 if only that changed.
        Index snapshot_index = 0;
        bool had_vote = false;  // For `kVotes`.
    };
    struct NetworkFault {
        TraceEvent trace_event{};
        std::optional<TraceFault> fault{};  // If unset, the only group holds the members.
        std::vector<std::vector<NodeId>> partition_groups{};
    };
    struct MessageEnd {
        std::uint64_t id = 0;
        TraceEvent trace_event{};
        bool lost = false;
    };
    struct IgnoredLineGroup {
        MsgId reason{};
        TraceEvent first_line{};
        std::uint64_t count = 0;
    };

    NodeId IdOf(const std::string& name);  // Adds the server if it is new. `kNobody` for "".
    [[nodiscard]] LocalizedText Validate(const TraceLine& line) const;
    Event& Emit(TraceEvent location, TraceEventKind event_kind);
    void AddFault(const TraceLine& line, const TraceEvent& location);
    void AddServerLine(const TraceLine& line, const TraceEvent& location);
    void AddMembers(const std::vector<std::string>& names, const TraceEvent& location);
    void AddState(const TraceLine& line, TraceEvent location, bool restarts);
    void AddVoteAndCommit(const TraceLine& line, TraceEvent location);
    void AddLog(const TraceLine& line, const TraceEvent& location);
    void AddSend(const TraceSend& send, const TraceEvent& location);
    void AddMessageEnd(MessageEnd end);
    void DropLogs(const TraceEvent& location, LocalizedText reason);

    void NumberServers();
    void FinalizeIdsAndTime(TraceEvent& trace_event) const;  // Gives it its final servers and time.
    void ResolveVotesForZero();
    void ResolveSnapshots();
    void ResolveTopologies();
    void ResolveMessages();
    void AddCaveats();
    void Check();

    std::deque<Server> servers_{};  // Element 0 is NodeId{1}.
    std::map<std::string, NodeId> ids_{};
    std::vector<NodeId> final_ids_{};  // Indexed by the number of the first mention.
    std::vector<Event> events_{};
    std::vector<NetworkFault> network_faults_{};
    std::deque<TraceMessage> messages_{};
    std::deque<MessageEnd> message_ends_{};
    std::size_t log_entry_count_ = 0;   // In `events_`.
    std::size_t sent_entry_count_ = 0;  // In `messages_`.
    // Notes and network faults, in units of about one event.
    std::size_t notes_and_faults_size_ = 0;
    std::optional<Micros> first_at_{};
    Micros last_at_ = 0;
    std::optional<TraceEvent> truncated_at_{};
    std::optional<TraceEvent> logs_dropped_at_{};
    LocalizedText logs_dropped_reason_{};
    TraceEvent highest_commit_{};  // The first line with the highest commitIndex, which is `index`.
    Index longest_log_ = 0;
    std::vector<NodeId> members_{};  // As last stated, sorted.
    std::vector<std::pair<TraceEvent, LocalizedText>> warnings_{};
    std::vector<IgnoredLineGroup> ignored_lines_{};
    TraceRun run_{};
};

}  // namespace raft::json_trace
