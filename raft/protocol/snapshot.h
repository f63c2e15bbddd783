// Snapshot: the state machine as of one log entry, replacing the log up to that entry (§7, Figure
// 12; dissertation §5.1).
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "raft/protocol/configuration.h"
#include "raft/protocol/types.h"

namespace raft {

// Immutable once created, so that servers, messages and disks can share it.
struct Snapshot {
    EntryId last_included{};  // lastIncludedTerm and lastIncludedIndex.
    // The latest configuration as of that entry, which has at least one voter, and its log index (0
    // for the initial one). If it was received in InstallSnapshot, the index is lastIncludedIndex.
    std::shared_ptr<const Configuration> configuration{};
    Index configuration_index = 0;
    // The serialized state machine, which the protocol does not interpret. Never null.
    std::shared_ptr<const std::string> data{};
    // Bytes that follow `data`, and are counted but not stored; see `Operation::size`.
    std::uint64_t padding = 0;

    [[nodiscard]] std::uint64_t size() const { return data->size() + padding; }  // In bytes.
};

// Returns whether the caller's state machine can load the data of a received snapshot.
using SnapshotCheck = bool (*)(const Snapshot& snapshot);

}  // namespace raft
