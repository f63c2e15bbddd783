// Script commands that replay an imported trace of another Raft implementation.
//
// In a trace the servers do not run the protocol; their state is set to what they reported. A real
// run is thus an ordinary script, and history, views, figures and videos all work on it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/protocol/safety.h"
#include "raft/sim/commands/manual_commands.h"
#include "raft/sim/types/cluster_event.h"
#include "raft/sim/types/command.h"

namespace raft::sim {

// `recorded [logs] [messages] [unchecked] [incomplete] "db1" "db2"`: puts the cluster in trace
// mode. Must directly follow `cluster`.
struct BeginTrace {
    static constexpr CommandKind kKind = CommandKind::kSilentAction;
    bool has_logs = false;                    // The trace includes log entries and commit indexes.
    std::vector<std::string> server_names{};  // The real servers' names, S1 first.
    bool has_all_messages = false;            // The trace includes all messages.
    bool skips_safety_checks = false;         // Only `seen ... violates` reports a violation.
    bool is_incomplete = false;               // Some lines of the trace were left out.

    Status Do(Simulation& sim) const;
    bool operator==(const BeginTrace&) const = default;
};

// `seen S1 leader term 4 "TEXT"`: one observation of a server in a trace. Fields that are not set
// keep their values. Fails outside trace mode. It emits no event of its own if `text` is empty.
struct Observation {
    static constexpr CommandKind kKind = CommandKind::kSilentAction;
    static constexpr bool kAllowedOnTrace = true;
    static constexpr std::uint32_t kCauseDistanceMax = 256;

    // A message that the server sent, which arrives or is lost after `latency`.
    struct Sent {
        Inject fields{};  // Its receiver, type and fields.
        Micros latency = 0;
        bool is_lost = false;
        std::string raw_fields{};  // Its fields as the real server printed them; may be empty.

        bool operator==(const Sent&) const = default;
    };

    NodeId server{};
    std::optional<ObservedServerState> state{};
    std::optional<Term> term{};
    std::optional<NodeId> vote{};  // `NodeId{}` for none.
    Index first_index = 0;         // Index of the first of `entries`; 0 leaves the log unchanged.
    std::vector<Entry> entries{};  // Replaces the log from `first_index` on.
    std::optional<Index> snapshot_index{};  // The log is shown as compacted up to here.
    std::optional<Index> commit_index{};
    std::optional<Index> last_applied{};
    // Sets the server's links in both directions: it is connected to exactly these servers.
    std::optional<std::vector<NodeId>> reachable_servers{};
    std::optional<Sent> sent_message{};
    std::uint32_t cause_distance = 0;  // The cause is this many `seen` lines earlier; 0 if unknown.
    bool caused_by_delivery = false;   // The cause is the last message that the server received.
    // With either of these, `text` describes a failure that the trace's own checker found.
    std::optional<Property> violated_property{};
    bool is_test_failure = false;  // A failure that is not the violation of a safety property.
    LocalizedText text{};

    Status Do(Simulation& sim) const;
    bool operator==(const Observation&) const = default;
};

}  // namespace raft::sim
