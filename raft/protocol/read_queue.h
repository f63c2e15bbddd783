// The reads that are waiting for their readIndex (§8; dissertation §6.4): ReadQueue on the leader,
// and ForwardedReads on a follower. reads.cpp has the steps of a read.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/protocol/event.h"
#include "raft/protocol/message.h"
#include "raft/protocol/outbox.h"
#include "raft/protocol/types.h"

namespace raft {

// A read on the leader.
struct PendingRead {
    std::uint64_t read_id = 0;  // Its identifier on the server `from`.
    NodeId from{};              // The follower that forwarded it, or the leader itself.
    Index read_index = 0;
    // The round that a majority must reply to; 0 until the leader commits an entry of its term.
    std::uint64_t round = 0;

    // Returns the event that reports a step of this read on `leader`.
    [[nodiscard]] ReadJudged Event(NodeId leader, ReadReason reason) const {
        return {read_id, reason, read_index, round, from == leader ? NodeId{} : from};
    }
};

// The reads that wait for the leader to confirm its leadership, like etcd's readOnly. Only a
// heartbeat round that starts after a read confirms it. While a round for earlier reads is
// outstanding, new reads are batched into the next one. `current_round` is Leader::heartbeat_round.
class ReadQueue {
  public:
    [[nodiscard]] bool empty() const { return reads_.empty(); }

    // Holds `read` until TakeDeferred, because the leader has committed no entry of its term yet.
    // REQUIRES: read.round == 0.
    void Defer(const PendingRead& read, Outbox outbox);
    // Removes the deferred reads and returns them in order of arrival.
    [[nodiscard]] std::vector<PendingRead> TakeDeferred();

    // Queues `read` for the next round. Returns whether the leader must start that round now.
    [[nodiscard]] bool Add(PendingRead read, std::uint64_t current_round, Outbox outbox);
    // Finishes the reads that `acked_round`, the latest round that a majority has replied to,
    // confirms. Returns whether the leader must now start a round for the next batch.
    [[nodiscard]] bool Confirm(std::uint64_t acked_round, std::uint64_t current_round,
                               Outbox outbox);

    // Fails the leader's own reads as it steps down. Forwarded reads get no reply: a follower fails
    // them by itself when its leader changes.
    void FailOwn(std::optional<NodeId> new_leader, Outbox outbox) const;

  private:
    friend class Fingerprint;

    std::vector<PendingRead> reads_{};  // In order of arrival.
};

// The reads for which a follower has asked its leader for a readIndex.
class ForwardedReads {
  public:
    void Forward(std::uint64_t read_id, NodeId leader, Outbox outbox);
    // Finishes the read that `reply` names, if it is waiting and `message` comes from `leader`.
    void HandleReply(const Message& message, const ReadIndexReply& reply,
                     std::optional<NodeId> leader, Outbox outbox);
    // Fails and removes all reads, because the leader has changed.
    void FailAll(std::optional<NodeId> new_leader, Outbox outbox);

  private:
    friend class Fingerprint;

    std::vector<std::uint64_t> read_ids_{};  // In order of arrival.
};

}  // namespace raft
