// Splitting a snapshot into chunks, and reassembling it (§7, Figure 13).
#include "raft/protocol/snapshot_transfer.h"

#include <algorithm>
#include <utility>

namespace raft {

// ---- SnapshotSender ----

InstallSnapshot SnapshotSender::NextChunk(std::uint64_t max_bytes, std::uint64_t round) {
    const std::uint64_t bytes_left = total_bytes() - bytes_stored_;
    const std::uint64_t chunk_size = max_bytes == 0 ? bytes_left : std::min(bytes_left, max_bytes);
    InstallSnapshot chunk;
    chunk.last_included = snapshot_->last_included;
    chunk.offset = bytes_stored_;
    const std::string& data = *snapshot_->data;
    const auto clip = [&](std::uint64_t bytes) {
        return static_cast<std::size_t>(std::min<std::uint64_t>(bytes, data.size()));
    };
    chunk.data = chunk_size == total_bytes() ? snapshot_->data
                                             : std::make_shared<const std::string>(data.substr(
                                                   clip(bytes_stored_), clip(chunk_size)));
    chunk.padding = chunk_size - chunk.data->size();
    chunk.done = chunk_size == bytes_left;
    chunk.config = snapshot_->configuration;
    chunk.round = round;
    chunk_sent_ = true;
    return chunk;
}

bool SnapshotSender::OnHeartbeat() {
    return !std::exchange(chunk_sent_, false);
}

ProgressReason SnapshotSender::JudgeReply(const InstallSnapshotReply& reply) const {
    if (reply.last_included_index != last_included_index() || reply.bytes_stored > total_bytes()) {
        return ProgressReason::kChunkOutOfDate;
    }
    if (reply.done) return ProgressReason::kInstalled;
    if (reply.bytes_stored > bytes_stored_) return ProgressReason::kChunkStored;
    // A follower that restarted has lost its partial snapshot, so the offset can also move back.
    if (!reply.success && reply.bytes_stored < bytes_stored_) return ProgressReason::kChunkStored;
    return ProgressReason::kChunkKnown;
}

// ---- SnapshotReceiver ----

SnapshotVerdict SnapshotReceiver::JudgeOrder(NodeId leader, const InstallSnapshot& chunk) const {
    const bool superseded = partial_.has_value() && partial_->leader == leader &&
                            chunk.last_included.index < partial_->last_included.index;
    if (superseded) return SnapshotVerdict::kOlder;
    if (chunk.offset != BytesStoredOf(leader, chunk)) return SnapshotVerdict::kWrongOffset;
    return SnapshotVerdict::kStored;
}

void SnapshotReceiver::Store(NodeId leader, const InstallSnapshot& chunk) {
    if (!ContinuesPartial(leader, chunk))
        partial_ = PartialSnapshot{leader, chunk.last_included, {}};
    if (chunk.data != nullptr) partial_->data += *chunk.data;
    partial_->padding += chunk.padding;
}

std::shared_ptr<const Snapshot> SnapshotReceiver::Complete(const InstallSnapshot& last_chunk) {
    auto data = std::make_shared<const std::string>(std::move(partial_->data));
    const std::uint64_t padding = partial_->padding;
    partial_.reset();
    const EntryId last_included = last_chunk.last_included;
    return std::make_shared<const Snapshot>(
        Snapshot{last_included, last_chunk.config, last_included.index, std::move(data), padding});
}

std::uint64_t SnapshotReceiver::BytesStoredOf(NodeId leader, const InstallSnapshot& chunk) const {
    return ContinuesPartial(leader, chunk) ? bytes_stored().value_or(0) : 0;
}

std::optional<std::uint64_t> SnapshotReceiver::bytes_stored() const {
    if (!partial_.has_value()) return std::nullopt;
    return partial_->data.size() + partial_->padding;
}

bool SnapshotReceiver::ContinuesPartial(NodeId leader, const InstallSnapshot& chunk) const {
    return partial_.has_value() && partial_->leader == leader &&
           partial_->last_included == chunk.last_included;
}

}  // namespace raft
