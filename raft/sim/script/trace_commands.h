// Script commands that replay an imported trace of a real cluster.
//
// In a trace the servers do not run the protocol; their state is set from their log files. A real
// run is thus an ordinary script, and history, views, figures and videos all work on it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/sim/cluster/cluster_event.h"
#include "raft/sim/cluster/command.h"
#include "raft/sim/script/manual_commands.h"

namespace raft::sim {

// `recorded [logs] [start "2026-12-23T05:49:51.210"] "db1" "db2"`: puts the cluster in trace mode.
// Must directly follow `cluster`.
struct BeginTrace {
    static constexpr CommandKind kKind = CommandKind::kSilentAction;
    bool logs = false;                 // The trace includes log entries and commit indexes.
    std::vector<std::string> names{};  // The real servers' names, S1 first.
    // The wall-clock time of time 0 in the logs' time zone, in microseconds since 1970.
    std::optional<Micros> start{};

    [[nodiscard]] std::string Text() const;
    Status Do(Simulation& sim) const;
    bool operator==(const BeginTrace&) const = default;
};

// `seen S1 leader term 4 "TEXT"`: one observation of a server in a trace. Fields that are not set
// keep their values. Fails outside trace mode.
struct Observation {
    static constexpr CommandKind kKind = CommandKind::kSilentAction;
    static constexpr bool kAllowedOnTrace = true;
    static constexpr std::uint32_t kBecauseMax = 256;

    // A message that the server sent, which arrives after `takes`.
    struct Sent {
        MessageType type = MessageType::kRequestVote;
        NodeId to{};
        Micros takes = 0;
        std::optional<Inject> whole{};  // The full message, if its fields are known.

        bool operator==(const Sent&) const = default;
    };

    NodeId server{};
    std::optional<ObservedServerState> state{};
    std::optional<Term> term{};  // 0 if unknown.
    std::optional<NodeId> vote{};
    Index first = 0;               // Index of the first of `entries`; 0 leaves the log unchanged.
    std::vector<Entry> entries{};  // Replaces the log from `first` on.
    std::optional<Index> commit{};
    std::vector<Sent> sent{};
    std::uint32_t because = 0;  // The cause is this many `seen` lines earlier; 0 if unknown.
    LocalizedText text{};

    [[nodiscard]] std::string Text() const;
    Status Do(Simulation& sim) const;
    bool operator==(const Observation&) const = default;
};

}  // namespace raft::sim
