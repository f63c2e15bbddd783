// What the simulator knows about an event of a server, beyond what that server reports.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "raft/protocol/configuration.h"
#include "raft/protocol/entry.h"
#include "raft/protocol/event.h"
#include "raft/protocol/types.h"

namespace raft::sim {

struct Simulation;

// Each field is set only for the events that its comment names. Lists of servers are sorted.
struct Circumstances {
    // `VotedForSelf`: the candidate's configuration. `LogReason::kConfiguration`: the appended one.
    Configuration configuration{};
    Configuration previous_configuration{};  // `LogReason::kConfiguration`: the one before it.
    // A server became leader: the other running servers that consider themselves leaders.
    std::vector<NodeId> other_leaders{};
    // `LogReason::kConflict` and `kInstalled`: the first removed entry that the leader's log or
    // snapshot does not contain. Its index is 0 if there is none, or if that is unknown.
    EntryId first_lost_entry{};
    // The voters that have `first_lost_entry` on disk, if they are a majority of the leader's
    // configuration; otherwise empty.
    std::vector<NodeId> storing_majority{};
    // Whether any server had committed `first_lost_entry`; nullopt if that is unknown.
    std::optional<bool> was_committed{};
    // The end of the server's log, from `first_index` on, once it has handled the whole input.
    // `LogChanged`: from the first changed entry. A start: the latest entries. A granted vote: the
    // entries that the candidate lacks.
    Index first_index = 0;
    Entries entries{};
    // A leader's commit: the servers that it counted, although their disks lack one of the entries.
    ServerMask miscounted_mask = 0;
};

// Returns the circumstances of `event`, or null if it has none. REQUIRES: server `id` has
// just emitted `event`, and has not yet passed the resulting changes to its disk.
[[nodiscard]] std::shared_ptr<const Circumstances> CircumstancesOf(const Simulation& sim, NodeId id,
                                                                   const NodeEvent& event);

}  // namespace raft::sim
