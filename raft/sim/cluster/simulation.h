// The internals of a `Cluster`: virtual clock, event queue, components and emitted events.
//
// Only commands executed through `Cluster::Do` modify it from outside. The components hold no
// pointer back to it, so that it stays copyable; a method that needs other components takes `sim`
// as its first argument.
//
// A server or client may act only on what it has received. `Node` cannot see the rest of the
// cluster, but the components here can, and must not decide for a server or client by what they
// see. tests/raft/sim/cluster/knowledge_test.cpp checks this. Only the user's commands may know
// more, such as which server leads.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "raft/protocol/safety.h"
#include "raft/sim/cluster/clients.h"
#include "raft/sim/cluster/fault_generator.h"
#include "raft/sim/cluster/network.h"
#include "raft/sim/cluster/rounds.h"
#include "raft/sim/cluster/servers.h"
#include "raft/sim/monitors/conditions.h"
#include "raft/sim/monitors/durability.h"
#include "raft/sim/monitors/stalls.h"
#include "raft/sim/types/cluster_event.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/options.h"
#include "raft/sim/types/status.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

// A command scheduled with `at`, or a membership change that waits for a leader to be ready.
struct ScheduledCommand {
    std::uint64_t id = 0;
    std::shared_ptr<const std::string> text{};  // "at 250ms crash S3", for an error message.
    Command command{};                          // "crash S3"
    // Set if `command` is this change, and waits for `LeaderCanStartChange` instead of a time.
    std::optional<MembershipChange> waiting_change{};
    bool is_in_event_queue = true;  // False while a membership change waits for the leader.
    // A change without `when-ready`, which the next election drops. At most one exists.
    bool ends_with_leader = false;
};

// Metadata of a cluster that shows an imported trace instead of running the protocol.
struct TraceInfo {
    std::vector<std::string> server_names{};  // The real servers' names, S1 first; may be empty.
    bool has_logs = false;                    // Whether the trace includes entries and commits.
    // Recent events that later ones can cite as their cause.
    std::vector<EventId> recent_event_ids{};
    // Whether the trace includes all messages, with their latencies.
    bool has_all_messages = false;
    // If false, the safety monitor is off: the trace has its own verdict.
    bool checks_safety = true;
    bool is_incomplete = false;    // Some lines of the trace were left out.
    LocalizedText test_failure{};  // Why the recorded test failed, once it has.

    struct ServerInfo {
        std::optional<Index> last_applied{};  // lastApplied, if known.
        EventId last_delivery_event = 0;
        Index snapshot_index = 0;
    };
    std::vector<ServerInfo> servers{};  // S1 first.
    // The servers with the entries that their snapshots cover, S1 first. Safety is checked on
    // these, so that a snapshot hides no violation.
    std::vector<Node> uncompacted_nodes{};
    // The fields of the messages in flight, as the trace prints them.
    std::map<MessageId, std::shared_ptr<const std::string>> raw_fields{};

    // Returns null if the trace does not give the fields of this message.
    [[nodiscard]] std::shared_ptr<const std::string> RawFieldsOf(MessageId id) const {
        const auto found = raw_fields.find(id);
        return found == raw_fields.end() ? nullptr : found->second;
    }
    // Returns `server_names` if all are short enough to replace S1, S2, ... everywhere, and null
    // otherwise.
    [[nodiscard]] const std::vector<std::string>* ShortNames() const;
};

struct DecisionRecord;

struct Simulation {
    // Event ids start at `last_event_id` + 1. `should_record` initializes `record_events`.
    Simulation(ClusterShape initial_shape, std::uint64_t initial_seed,
               ClusterOptions initial_options, EventId last_event_id, bool should_record);
    Simulation(const Simulation& other);
    Simulation(Simulation&& other) noexcept;
    Simulation& operator=(const Simulation& other);
    Simulation& operator=(Simulation&& other) noexcept;
    ~Simulation();

    // ---- Documented in `Cluster` ----
    Status Do(const Command& command);
    void RunUntil(Micros t);
    bool StepEvent();
    bool StepStage();
    [[nodiscard]] std::optional<Micros> NextDue() const;
    Status TakeFailure();
    [[nodiscard]] Simulation SaveState();
    void RollBackTo(Simulation saved_state);
    void ShareLogsWith(const Simulation& other);

    // ---- For components and commands ----
    // Returns an error if `command` would change an imported trace or a drawing, or run a drawing.
    [[nodiscard]] Status CheckPermitted(const Command& command) const;
    // Ends the setup phase. Idempotent.
    void Begin();
    void SetNow(Micros t);
    // Queues the first waiting membership change if it can start now, and discards stale items at
    // the head of the event queue.
    void Settle();
    // Whether a membership change with `when-ready` would have to wait.
    [[nodiscard]] bool ChangeWouldWait() const;
    [[nodiscard]] bool HasWaitingChange() const;
    // Emits an event and returns its id. `body` may be a function that builds the payload; it is
    // called only if events are recorded.
    template <class Body>
    EventId Emit(std::optional<NodeId> server, EventId cause, Body&& body) {
        last_event += 1;
        if constexpr (std::is_invocable_v<Body>) {
            rounds.NoteEvent<std::invoke_result_t<Body>>();
            if (record_events) Record(server, cause, body());
        } else {
            rounds.NoteEvent<std::decay_t<Body>>();
            if (record_events) Record(server, cause, std::forward<Body>(body));
        }
        return last_event;
    }
    EventId EmitNodeEvent(NodeId server, EventId cause, const raft::NodeEvent& event);
    EventId EmitMessageEvent(MessageFate fate, const InFlightMessage& in_flight, EventId cause,
                             LossReason loss = LossReason::kNone, MessageId original_id = 0);
    void CheckSafety(Server& server, const raft::NodeEvent& event, EventId id);
    // Emits an event for each safety violation from index `first_index` on.
    void EmitViolations(std::size_t first_index, EventId cause);

    // Configuration.
    ClusterShape initial_membership{};
    std::uint64_t seed = 1;  // If set after the run has begun, it applies to the next cluster.
    ClusterOptions options{};
    std::vector<LocalizedText> server_names{};  // Set by `name`; S1 first; may be empty.
    std::optional<TraceInfo> imported_trace{};
    bool is_draw_only = false;      // See `Cluster::is_draw_only`.
    Index omitted_entry_count = 0;  // See `Cluster::omitted_entry_count`.

    // Time. Invariant between steps: the head of the event queue is not stale.
    Micros now = 0;
    Position position{};  // Only the counters; `Cluster::position` fills in the rest.
    EventQueue event_queue{};
    bool has_begun = false;           // The setup phase is over.
    bool stepping_by_stages = false;  // Stepping by stages: a server may be in mid-input.
    bool has_lost_disk_data = false;  // A disk has been wiped, edited or truncated at some time.
    EventId command_event = 0;  // Event of the current command, the cause of its direct effects.

    Servers servers{};
    Network network{};
    Clients clients{};
    FaultGenerator fault_generator{};
    SafetyMonitor safety_monitor{};
    DurabilityMonitor durability_monitor{};
    // One per server if decisions are checked (decision_checks.h), and otherwise empty.
    std::vector<DecisionRecord> decision_records;
    StallDetector stall_detector{};
    RoundTracker rounds;
    std::uint64_t delivered_count = 0;  // Of messages between servers.
    std::uint64_t save_count = 0;  // Calls of `SaveState`, by which a command's work is estimated.
    std::vector<GivenServer> given_servers{};  // Cleared when anything but a crash happens.
    // The servers' snapshots when the run began. They are assumed to be right.
    std::vector<std::shared_ptr<const Snapshot>> given_snapshots{};

    // The waiting membership changes, oldest first, and then the commands scheduled with `at`.
    std::vector<ScheduledCommand> scheduled_commands{};
    std::uint64_t last_scheduled_id = 0;
    Status scheduled_error{};             // The first unreported error of a scheduled command,
    std::uint64_t failed_command_id = 0;  // and that command's number.

    // Emitted events.
    std::vector<Event> events{};
    EventId last_event = 0;
    bool record_events = true;
    // If false (faster), `rounds` and `Clients::past_messages` are not kept: only views use them.
    bool may_be_shown = true;
    MessageSightings message_sightings{};

  private:
    void Record(std::optional<NodeId> server, EventId cause, EventBody body);
    void RecordNodeEvent(NodeId server, EventId cause, const raft::NodeEvent& event);
    void RecordMessage(MessageFate fate, const InFlightMessage& in_flight, EventId cause,
                       LossReason loss, MessageId original_id);
    // Compares the snapshot that `server` has just installed with the state that the committed
    // entries produce. Entries are compared when they are committed and the state machine is
    // deterministic, so a snapshot is the only other way for two states to differ.
    void CheckInstalledState(const Server& server);
    // Pops and handles the next queue item. The stages that it triggers may be left to run.
    void TakeNext(Stepping stepping);
    // Handles up to `max_steps` queue items that are due by `until`, including all their stages.
    void RunSteps(Micros until, std::uint64_t max_steps);
    // Whether the leader is running, and would accept any change that fits its configuration.
    [[nodiscard]] bool LeaderCanStartChange() const;
    [[nodiscard]] bool IsStale(const QueueItem& item) const;
    void DoScheduled(std::uint64_t command_id);  // Removes and executes it; see `scheduled_error`.
};

}  // namespace raft::sim
