// A snapshot in transit: SnapshotSender splits it into chunks, and SnapshotReceiver reassembles
// them (§7, Figure 13; dissertation §5.1). Neither interprets the data. compaction.cpp has the
// steps of InstallSnapshot.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "raft/protocol/event.h"
#include "raft/protocol/message.h"
#include "raft/protocol/snapshot.h"
#include "raft/protocol/types.h"

namespace raft {

// The leader's side of sending one snapshot to one follower, a chunk at a time.
class SnapshotSender {
  public:
    // REQUIRES: snapshot is not null.
    explicit SnapshotSender(std::shared_ptr<const Snapshot> snapshot)
        : snapshot_(std::move(snapshot)) {}

    [[nodiscard]] Index last_included_index() const { return snapshot_->last_included.index; }
    // The size of the snapshot in bytes, and how many of them the follower has.
    [[nodiscard]] std::uint64_t total_bytes() const { return snapshot_->size(); }
    [[nodiscard]] std::uint64_t bytes_stored() const { return bytes_stored_; }

    // Returns the chunk that starts at bytes_stored(), for the caller to send in heartbeat round
    // `round`. It has at most `max_bytes` bytes; 0 is unlimited.
    [[nodiscard]] InstallSnapshot NextChunk(std::uint64_t max_bytes, std::uint64_t round);
    // Call once per heartbeat. Returns whether the current chunk must be resent, because it has
    // gone a whole round without a reply.
    [[nodiscard]] bool OnHeartbeat();

    // Returns kInstalled, kChunkStored, kChunkKnown or kChunkOutOfDate.
    [[nodiscard]] ProgressReason JudgeReply(const InstallSnapshotReply& reply) const;
    // REQUIRES: JudgeReply(reply) == kChunkStored.
    void OnStored(const InstallSnapshotReply& reply) { bytes_stored_ = reply.bytes_stored; }

  private:
    friend class Fingerprint;

    std::shared_ptr<const Snapshot> snapshot_;
    std::uint64_t bytes_stored_ = 0;  // At most total_bytes().
    bool chunk_sent_ = false;         // A chunk was sent since the last heartbeat.
};

// The follower's side: holds at most one partial snapshot. `leader` is the sender of `chunk`.
class SnapshotReceiver {
  public:
    // Returns kStored if `chunk` is the next one needed, and otherwise kOlder or kWrongOffset.
    [[nodiscard]] SnapshotVerdict JudgeOrder(NodeId leader, const InstallSnapshot& chunk) const;
    // Appends the chunk's data. A first chunk replaces any other partial snapshot.
    // REQUIRES: JudgeOrder(leader, chunk) == kStored.
    void Store(NodeId leader, const InstallSnapshot& chunk);
    // Removes the snapshot and returns it. REQUIRES: `last_chunk` has just been stored.
    [[nodiscard]] std::shared_ptr<const Snapshot> Complete(const InstallSnapshot& last_chunk);
    void Discard() { partial_.reset(); }

    // The number of bytes received of the snapshot that `chunk` belongs to.
    [[nodiscard]] std::uint64_t BytesStoredOf(NodeId leader, const InstallSnapshot& chunk) const;
    // The number of bytes received of the partial snapshot, or nullopt if there is none.
    [[nodiscard]] std::optional<std::uint64_t> bytes_stored() const;
    // How many of those bytes take memory, which `Snapshot::padding` does not.
    [[nodiscard]] std::size_t data_bytes() const { return partial_ ? partial_->data.size() : 0; }

  private:
    friend class Fingerprint;

    struct PartialSnapshot {
        NodeId leader{};
        EntryId last_included{};
        std::string data{};
        std::uint64_t padding = 0;  // See `Snapshot::padding`.
    };

    // Whether `chunk` belongs to the partial snapshot.
    [[nodiscard]] bool ContinuesPartial(NodeId leader, const InstallSnapshot& chunk) const;

    std::optional<PartialSnapshot> partial_{};
};

}  // namespace raft
