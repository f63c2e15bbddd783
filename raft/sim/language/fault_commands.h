// Commands that bring faults to servers, links, disks and clocks, and those that mend them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "raft/sim/cluster/cluster_event.h"
#include "raft/sim/cluster/command.h"
#include "raft/sim/cluster/time.h"

namespace raft::sim {

struct Crash {
    NodeId server{};
    std::optional<Stage> at{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const Crash&) const = default;
};

struct Restart {
    NodeId server{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const Restart&) const = default;
};

struct StopServer {
    NodeId server{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const StopServer&) const = default;
};

struct Pause {
    NodeId server{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const Pause&) const = default;
};

struct Resume {
    NodeId server{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const Resume&) const = default;
};

// "cut S1 S2" both ways, "cut S1 -> S2" one way.
struct Cut {
    NodeId from{};
    NodeId to{};
    bool one_way = false;

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const Cut&) const = default;
};

// Without a link: all of them.
struct Heal {
    std::optional<Cut> link{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const Heal&) const = default;
};

// The whole picture of who reaches whom: the servers of one side reach each other, whatever was cut
// before, and nobody else; a server in no side reaches nobody.
struct Partition {
    std::vector<std::vector<NodeId>> sides{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const Partition&) const = default;
};

struct Isolate {
    NodeId server{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const Isolate&) const = default;
};

// Both ways; stays until set again.
struct SetLinkLatency {
    NodeId from{};
    NodeId to{};
    Range latency{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const SetLinkLatency&) const = default;
};

struct SetLinkLoss {
    NodeId from{};
    NodeId to{};
    Millionths loss = 0;

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const SetLinkLoss&) const = default;
};

struct SetClockRate {
    NodeId server{};
    Millionths rate = kWhole;

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const SetClockRate&) const = default;
};

struct SetServerFsync {
    NodeId server{};
    Range fsync{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const SetServerFsync&) const = default;
};

struct Wipe {
    NodeId server{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const Wipe&) const = default;
};

}  // namespace raft::sim
