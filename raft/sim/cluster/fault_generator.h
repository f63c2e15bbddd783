// The state of `random-faults`, which is carried out in raft/sim/commands/random_faults.cpp.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/sim/cluster/network.h"
#include "raft/sim/types/rng.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

struct Simulation;

// Like Jepsen's nemesis, it alternates faults with their repairs, while a client keeps writing.
struct FaultGenerator {
    enum class Kind : std::uint8_t {
        kCrashLeader,
        kCrashFollower,
        kIsolate,
        kLeaderInMinority,
        kFollowersInMinority,
        kCrashMajority,
    };
    bool is_on = false;
    // How often it was turned on. It is the `argument` of its queue items.
    std::uint64_t generation = 0;
    // Handles a queue item of the generator. It is a pointer because faults are commands, which
    // this layer does not know.
    void (*on_due)(Simulation& sim, QueueItem::Kind kind) = nullptr;
    EventId cause = 0;  // The command that turned it on.
    // As of when it was turned on, or a bug was last injected.
    std::uint64_t earlier_violation_count = 0;
    bool has_enabled_snapshots = false;  // And no other command has set that option since.

    Rng rng{};
    std::vector<Kind> planned_kinds{};  // The next one is last.
    bool is_in_fault = false;           // A repair is due next.
    // What it has to repair. Another command that acts on one of these takes it off the list.
    std::vector<NodeId> crashed_servers{};
    std::vector<Network::Direction> cut_links{};
    Micros repaired_at = 0;  // Or when it was turned on, if that was later.
    std::uint64_t acknowledged_count_at_repair = 0;

    RequestId last_write_id = 0;
};

}  // namespace raft::sim
