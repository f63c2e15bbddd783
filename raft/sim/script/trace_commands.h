// Script commands that replay an imported trace of a real cluster.
//
// In a trace the servers do not run the protocol; their state is set from their log files. A real
// run is thus an ordinary script, and history, views, figures and videos all work on it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/protocol/safety.h"
#include "raft/sim/cluster/cluster_event.h"
#include "raft/sim/cluster/command.h"
#include "raft/sim/script/manual_commands.h"

namespace raft::sim {

// `recorded [logs] [messages] [unchecked] [incomplete] [start "2026-12-23T05:49:51.210"] "db1"
// "db2"`: puts the cluster in trace mode. Must directly follow `cluster`.
struct BeginTrace {
    static constexpr CommandKind kKind = CommandKind::kSilentAction;
    bool logs = false;                 // The trace includes log entries and commit indexes.
    std::vector<std::string> names{};  // The real servers' names, S1 first.
    // The wall-clock time of time 0 in the logs' time zone, in microseconds since 1970.
    std::optional<Micros> start{};
    bool messages = false;    // The trace includes all messages.
    bool unchecked = false;   // Only `seen ... violates` reports a violation.
    bool incomplete = false;  // Some lines of the trace were left out.

    Status Do(Simulation& sim) const;
    bool operator==(const BeginTrace&) const = default;
};

// `seen S1 leader term 4 "TEXT"`: one observation of a server in a trace. Fields that are not set
// keep their values. Fails outside trace mode. It emits no event of its own if `text` is empty.
struct Observation {
    static constexpr CommandKind kKind = CommandKind::kSilentAction;
    static constexpr bool kAllowedOnTrace = true;
    static constexpr std::uint32_t kBecauseMax = 256;

    // A message that the server sent, which arrives or is lost after `latency`.
    struct Sent {
        MessageType type = MessageType::kRequestVote;
        NodeId to{};
        Micros latency = 0;
        std::optional<Inject> contents{};  // The full message, if its fields are known.
        bool lost = false;
        std::string raw{};  // Its fields as the real server printed them; may be empty.

        bool operator==(const Sent&) const = default;
    };

    NodeId server{};
    std::optional<ObservedServerState> state{};
    std::optional<Term> term{};    // 0 if unknown.
    std::optional<NodeId> vote{};  // `NodeId{}` for none.
    Index first = 0;               // Index of the first of `entries`; 0 leaves the log unchanged.
    std::vector<Entry> entries{};  // Replaces the log from `first` on.
    std::optional<Index> commit{};
    std::optional<Index> applied{};
    // Sets the server's links in both directions: it is connected to exactly these servers.
    std::optional<std::vector<NodeId>> reaches{};
    std::vector<Sent> sent{};
    std::uint32_t because = 0;      // The cause is this many `seen` lines earlier; 0 if unknown.
    bool because_delivery = false;  // The cause is the last message that the server received.
    // With either of these, `text` describes a failure that the trace's own checker found.
    std::optional<Property> violates{};
    bool fails = false;  // A failure that is not the violation of a safety property.
    LocalizedText text{};

    Status Do(Simulation& sim) const;
    bool operator==(const Observation&) const = default;
};

}  // namespace raft::sim
