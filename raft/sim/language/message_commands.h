// Commands for messages on their way.
#pragma once

#include <cstdint>
#include <string>

#include "raft/sim/cluster/command.h"
#include "raft/sim/cluster/subjects.h"
#include "raft/sim/cluster/time.h"

namespace raft::sim {

struct Deliver {
    MessageSelector which{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const Deliver&) const = default;
};

// "deliver request 3 to S1": see Clients::Deliver.
struct DeliverRequest {
    std::uint64_t request = 0;
    NodeId to{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const DeliverRequest&) const = default;
};

struct Drop {
    MessageSelector which{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const Drop&) const = default;
};

struct Duplicate {
    MessageSelector which{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const Duplicate&) const = default;
};

struct Delay {
    MessageSelector which{};
    Micros by = 0;

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const Delay&) const = default;
};

struct Hold {
    MessageFilter filter{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const Hold&) const = default;
};

struct Release {
    MessageFilter filter{};

    static constexpr CommandKind kKind = CommandKind::kAct;
    [[nodiscard]] std::string Text() const;
    Outcome Do(Simulation& sim) const;
    bool operator==(const Release&) const = default;
};

}  // namespace raft::sim
