// A deterministic discrete-event simulation of a whole Raft cluster, on a virtual clock.
//
// `Cluster` is a value: a copy continues from the same time and behaves identically. A run is fully
// determined by the shape, seed, options, and the commands given with their times.
//
// Copies share the storage of their logs (raft/protocol/log.h), so clusters with a common past must
// stay on one thread.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "raft/sim/cluster/simulation.h"

namespace raft::sim {

// A kind of information that a cluster may lack; see `Cluster::Knows`.
enum class Knowledge : std::uint8_t {
    kLogs,         // Log entries and commit indexes.
    kAllMessages,  // Every message, with its latency.
    // What no imported trace has: options, configurations, disks, state machines, client requests,
    // the fields of messages, and the rules that the servers applied. In a trace, a server's term
    // is 0 until the trace reports it.
    kInternals,
    kTimersAndProgress,  // Timers, and a leader's nextIndex and matchIndex. A drawing lacks these.
};

class Cluster {
  public:
    explicit Cluster(ClusterShape shape = {}, std::uint64_t seed = 1, ClusterOptions options = {});
    explicit Cluster(Simulation sim) : sim_(std::move(sim)) {}

    // ---- Commands ----

    // Executes one command, including those that advance time (`run`, `step`). Returns the error if
    // the command is refused.
    Status Do(const Command& command) { return sim_.Do(command); }
    // Returns why `Do` refuses every command that would act on the servers; empty if it does not.
    [[nodiscard]] MsgId WhyReadOnly() const;
    [[nodiscard]] bool is_read_only() const { return !WhyReadOnly().empty(); }

    // ---- Time ----

    // Processes everything due up to and including `t`, then sets the clock to `t`. Does nothing if
    // `t` is in the past.
    void RunUntil(Micros t) { sim_.RunUntil(t); }
    // Processes the next queued item, with all server stages it triggers. Returns false if the
    // event queue is empty.
    bool StepEvent() { return sim_.StepEvent(); }
    // Runs one stage of one server or, if all servers are idle, takes the next queued item and
    // stops before its first stage. Returns false if there is neither.
    bool StepStage() { return sim_.StepStage(); }
    // Time of the next queued item (now, while a server has stages left); nullopt if there is none.
    [[nodiscard]] std::optional<Micros> NextDue() const { return sim_.NextDue(); }
    [[nodiscard]] Micros now() const { return sim_.now; }
    // The current position in the run. `Position::action_count` is left for the caller to count.
    [[nodiscard]] Position position() const;
    // Tracks the latest round and the latest input; see rounds.h.
    [[nodiscard]] const RoundTracker& rounds() const { return sim_.rounds; }
    // Returns and clears the error of a command scheduled with `at`. `Do` returns that error itself
    // for `run` and `step`.
    Status TakeFailure() { return sim_.TakeFailure(); }
    // The number of the scheduled command that is due next; nullopt if something else is next.
    [[nodiscard]] std::optional<std::uint64_t> next_scheduled_command_id() const;
    // Returns an error if `condition` names a server that does not exist.
    [[nodiscard]] Status CheckServersExist(const Condition& condition) const {
        return sim::CheckServersExist(sim_, condition);
    }

    // ---- Events ----

    // Events since the last `ClearEvents`, oldest first. The caller should read and clear them
    // regularly, to keep the cluster small and cheap to copy.
    [[nodiscard]] const std::vector<Event>& events() const { return sim_.events; }
    void ClearEvents();
    // Returns a copy of the cluster without its events.
    [[nodiscard]] Cluster SaveState() { return Cluster(sim_.SaveState()); }
    // Restores a copy made by `SaveState` and discards later events, so that a command that failed
    // midway leaves no trace.
    void RollBackTo(Cluster saved_state) { sim_.RollBackTo(std::move(saved_state.sim_)); }
    [[nodiscard]] EventId last_event() const { return sim_.last_event; }
    // Saves memory by sharing log storage with `other` where the entries are equal.
    void ShareLogsWith(const Cluster& other) { sim_.ShareLogsWith(other.sim_); }
    // With recording off, events get ids but are not stored; for experiments and the fuzzer. Safety
    // is still checked.
    void SetRecording(bool record_events) { sim_.record_events = record_events; }

    // ---- What is known ----

    // Whether the state and the events give this information. If not, the fields that would hold it
    // have meaningless defaults. A simulated cluster knows everything.
    [[nodiscard]] bool Knows(Knowledge what) const;
    // Why the test that produced this run has failed; empty unless it has.
    [[nodiscard]] LocalizedText test_failure() const;
    // The names of the real servers, S1 first; an unknown name is empty. Empty if there are none.
    [[nodiscard]] std::span<const std::string> real_names() const;
    // The real names if all are short enough to replace S1, S2, ...; otherwise null.
    [[nodiscard]] const std::vector<std::string>* short_names() const;
    // The lastApplied that a real server has reported, if any. REQUIRES: `Has(id)`.
    [[nodiscard]] std::optional<Index> ReportedLastApplied(NodeId id) const;
    // The fields of a message in flight as a real server printed them, or null.
    [[nodiscard]] const std::string* RawFieldsOf(MessageId id) const;

    // ---- State ----

    [[nodiscard]] const ClusterShape& initial_membership() const { return sim_.initial_membership; }
    [[nodiscard]] const ClusterOptions& options() const { return sim_.options; }
    // Set if the servers do not run but show a trace imported from another implementation.
    // Views use `Knows` and `WhyReadOnly` instead, which tests/lint enforces.
    [[nodiscard]] const std::optional<TraceInfo>& imported_trace() const {
        return sim_.imported_trace;
    }
    // Whether the state is only drawn (`given ... draw-only`). It may then be impossible, so the
    // servers never take a step, and the safety monitor is off.
    [[nodiscard]] bool is_draw_only() const { return sim_.is_draw_only; }
    // The number of entries that `given ... first N` has left out. The logs need not show the
    // snapshot that stands for them.
    [[nodiscard]] Index omitted_entry_count() const { return sim_.omitted_entry_count; }
    [[nodiscard]] std::uint64_t seed() const { return sim_.seed; }
    [[nodiscard]] const std::vector<Server>& servers() const { return sim_.servers.all(); }
    [[nodiscard]] bool has_held_timers() const { return sim_.servers.has_held_timers(); }
    [[nodiscard]] bool Has(NodeId id) const { return sim_.servers.Has(id); }
    // REQUIRES: `Has(id)`.
    [[nodiscard]] const Server& server(NodeId id) const { return sim_.servers[id]; }
    [[nodiscard]] const Network& network() const { return sim_.network; }
    // Clients that have issued a request, sorted by id.
    [[nodiscard]] const std::vector<Client>& clients() const { return sim_.clients.all(); }
    // All pending requests and the most recently finished ones, sorted by id.
    [[nodiscard]] const std::vector<Request>& requests() const { return sim_.clients.requests(); }
    // The membership changes that wait until the leader can start them, oldest first.
    [[nodiscard]] std::span<const ScheduledCommand> waiting_changes() const;
    [[nodiscard]] const LoadState& load() const { return sim_.clients.load(); }
    [[nodiscard]] bool runs_random_faults() const { return sim_.fault_generator.is_on; }
    [[nodiscard]] const std::vector<Violation>& violations() const {
        return sim_.safety_monitor.violations();
    }
    // Whether the entry of `log` at `index` is committed according to any server, now or before a
    // crash. This is global knowledge; a single server knows only its commit index.
    [[nodiscard]] bool IsCommitted(const Log& log, Index index) const;
    // The first 100 stalls (losses of liveness).
    [[nodiscard]] const std::vector<StallEvent>& stalls() const {
        return sim_.stall_detector.all();
    }
    [[nodiscard]] std::uint64_t delivered_count() const { return sim_.delivered_count; }
    // The leader with the highest term among the servers that are up, including paused ones.
    [[nodiscard]] std::optional<NodeId> leader() const { return sim_.servers.leader(); }
    [[nodiscard]] Term highest_term() const { return sim_.servers.highest_term(); }
    // Whether `predicate` holds now or, for a predicate about events (`IsEventPredicate`), whether
    // one ever occurred.
    [[nodiscard]] bool Holds(const Predicate& predicate) const {
        return PredicateHolds(sim_, predicate);
    }
    [[nodiscard]] const Simulation& simulation() const { return sim_; }

  private:
    Simulation sim_;
};

}  // namespace raft::sim
