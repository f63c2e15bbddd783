// Script commands that advance virtual time or schedule other commands.
//
// If a scheduled command fails while time advances, the advancing command fails too: the cluster is
// rolled back and the scheduled command is discarded.
#pragma once

#include <cstdint>

#include "raft/sim/types/command.h"
#include "raft/sim/types/command_args.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

// `run 300ms`: advances virtual time by `duration`.
struct RunFor {
    Micros duration = 0;

    static constexpr CommandKind kKind = CommandKind::kTime;
    Status Do(Simulation& sim) const;
    bool operator==(const RunFor&) const = default;
};

// `run until CONDITION [within 5s]`: advances to the first step after which the condition holds.
// Fails and rolls back if that takes longer than `timeout`.
struct RunUntilHolds {
    Condition condition{};
    Micros timeout = 60 * kSecond;

    static constexpr CommandKind kKind = CommandKind::kTime;
    Status Do(Simulation& sim) const;
    bool operator==(const RunUntilHolds&) const = default;
};

// `step [N]`, `step role [N]`: advances through the next `count` events of kind `unit`.
struct StepOnce {
    StepUnit unit = StepUnit::kEvent;
    std::uint32_t count = 1;

    static constexpr CommandKind kKind = CommandKind::kTime;
    Status Do(Simulation& sim) const;
    bool operator==(const StepOnce&) const = default;
};

// `at 250ms COMMAND`: schedules `command` for an absolute virtual time. Fails if that time has
// passed or if the command cannot be scheduled (for example, because it advances time).
struct At {
    Micros time = 0;
    Command command{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    static constexpr bool kNotAFault = true;
    Status Do(Simulation& sim) const;
    bool operator==(const At&) const = default;
};

// Returns the command that an `at` schedules, or else `command` itself.
[[nodiscard]] inline const Command& Unscheduled(const Command& command) {
    return command.Is<At>() ? command.As<At>()->command : command;
}

// `cancel N`: cancels the N-th scheduled command, counting from 1. Both `at` and a membership
// change that has to wait schedule one.
struct Cancel {
    std::uint64_t command_id = 0;

    static constexpr CommandKind kKind = CommandKind::kSilentAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Cancel&) const = default;
};

}  // namespace raft::sim
