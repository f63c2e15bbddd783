// Script commands that manipulate messages in flight, and the forms of `hold` and `release` for
// timers. A command with a `MessageSelector` fails if nothing matches, unless it selects "all".
#pragma once

#include <cstdint>

#include "raft/sim/cluster/server.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/command_args.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

// `deliver #17`: delivers the selected messages now. Between servers, "all" also delivers matching
// messages that these deliveries cause. An empty filter skips held messages.
struct Deliver {
    MessageSelector selector{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Deliver&) const = default;
};

// `deliver request 3 to S1`: see `Clients::Deliver`.
struct DeliverRequest {
    std::uint64_t request_id = 0;
    NodeId to{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const DeliverRequest&) const = default;
};

// `drop #17`: discards the selected messages.
struct Drop {
    MessageSelector selector{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Drop&) const = default;
};

// `duplicate #17`: puts a copy of each selected message on its link.
struct Duplicate {
    MessageSelector selector{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Duplicate&) const = default;
};

// `delay S1 -> S3 50ms [reorder]`: postpones the arrival of the selected messages.
struct Delay {
    MessageSelector selector{};
    Micros duration = 0;
    bool reorders = false;  // Later messages pass them, even if reordering is off.

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Delay&) const = default;
};

// `hold S1 -> S3`: keeps current and future matching messages on their links until released.
struct Hold {
    MessageFilter filter{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Hold&) const = default;
};

// `release S1 -> S3`: ends every hold that `filter` covers. Fails if there is none.
struct Release {
    MessageFilter filter{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Release&) const = default;
};

// `hold election timers [S2]`: stops the matching timers until they are released.
struct HoldTimers {
    TimerFilter filter{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    [[nodiscard]] bool stages_timers() const { return !filter.server; }
    Status Do(Simulation& sim) const;
    bool operator==(const HoldTimers&) const = default;
};

// `release timers`: resumes the matching timers. Those that are not held are unaffected.
struct ReleaseTimers {
    TimerFilter filter{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    [[nodiscard]] bool stages_timers() const { return !filter.server; }
    Status Do(Simulation& sim) const;
    bool operator==(const ReleaseTimers&) const = default;
};

}  // namespace raft::sim
