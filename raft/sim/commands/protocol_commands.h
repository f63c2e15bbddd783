// Script commands that trigger protocol actions or inject protocol bugs.
#pragma once

#include <optional>

#include "raft/protocol/bugs.h"
#include "raft/protocol/node.h"
#include "raft/sim/types/command.h"

namespace raft::sim {

// `timeout S2`: fires the server's election timer now. Fails for a leader or a non-voter.
struct FireTimeout {
    NodeId server{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const FireTimeout&) const = default;
};

// `heartbeat S1`: makes a leader send heartbeats now. Fails if the server is not a leader.
struct SendHeartbeats {
    NodeId server{};
    bool is_empty = false;  // The heartbeats do not resend unacknowledged entries.

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const SendHeartbeats&) const = default;
};

// `transfer S3 [via S1]`: transfers leadership to `target` (dissertation §3.10). The request goes
// to `via_server`, by default the leader with the highest term.
struct TransferLeadershipCommand {
    NodeId target{};
    std::optional<NodeId> via_server{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const TransferLeadershipCommand&) const = default;
};

// `snapshot S2 [5]`: compacts the log through `index`, by default through the last entry that is
// both applied and committed (dissertation §5.1).
struct TakeSnapshot {
    NodeId server{};
    std::optional<Index> index{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const TakeSnapshot&) const = default;
};

// `add`, `promote`, `demote`, `remove` or `change`: starts a membership change (dissertation §4),
// creating new servers as needed. The request goes to `via_server`, by default the leader with the
// highest term. Fails if that server would reject the change.
//
// With `when-ready`, which excludes `via`, a change that no leader can start yet is queued as a
// scheduled command, which `cancel` removes. Even without `when-ready`, a change is queued while
// the leader first commits a no-op for it.
struct ChangeMembers {
    MembershipChange change{};
    std::optional<NodeId> via_server{};
    bool when_ready = false;
    bool has_waited = false;  // The simulator has taken it from the waiting changes.

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const ChangeMembers&) const = default;
};

// `break BUG` injects a bug into every server, and `break BUG on S2` into one. `fix BUG` (`enabled`
// is false) removes it wherever it is. Fails if the bug is already in that state.
struct SetBug {
    Bug bug = Bug::kCountOldTerms;
    bool enabled = true;
    std::optional<NodeId> server{};  // Only if `enabled`.

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const SetBug&) const = default;
};

}  // namespace raft::sim
