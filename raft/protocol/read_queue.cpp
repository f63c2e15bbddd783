// Batching, confirming and forwarding reads (dissertation §6.4).
#include "raft/protocol/read_queue.h"

#include <algorithm>
#include <utility>

namespace raft {

// ---- ReadQueue ----

void ReadQueue::Defer(const PendingRead& read, Outbox outbox) {
    outbox.Emit(read.Event(outbox.id(), ReadReason::kWaitsForOwnTerm));
    reads_.push_back(read);
}

std::vector<PendingRead> ReadQueue::TakeDeferred() {
    std::vector<PendingRead> deferred;
    std::erase_if(reads_, [&](const PendingRead& read) {
        if (read.round == 0) deferred.push_back(read);
        return read.round == 0;
    });
    return deferred;
}

bool ReadQueue::Add(PendingRead read, std::uint64_t current_round, Outbox outbox) {
    const bool busy = std::any_of(reads_.begin(), reads_.end(), [&](const PendingRead& earlier) {
        return earlier.round != 0 && earlier.round <= current_round;
    });
    read.round = current_round + 1;
    reads_.push_back(read);
    outbox.Emit(read.Event(outbox.id(), busy ? ReadReason::kJoinedRound : ReadReason::kRoundBegun));
    return !busy;
}

bool ReadQueue::Confirm(std::uint64_t acked_round, std::uint64_t current_round, Outbox outbox) {
    const auto confirmed = [&](const PendingRead& read) {
        return read.round != 0 && read.round <= acked_round;
    };
    bool next_batch = false;
    for (const PendingRead& read : reads_) {
        if (read.round > current_round) next_batch = true;
        if (!confirmed(read)) continue;
        outbox.Emit(read.Event(outbox.id(), ReadReason::kConfirmed));
        outbox.FinishRead(read.read, read.from, read.index);
    }
    const bool any_finished = std::erase_if(reads_, confirmed) > 0;
    return any_finished && next_batch;
}

void ReadQueue::FailOwn(std::optional<NodeId> new_leader, Outbox outbox) const {
    for (const PendingRead& read : reads_) {
        if (read.from != outbox.id()) continue;
        outbox.FailRead(read.read, ReadReason::kSteppedDown, new_leader);
    }
}

// ---- ForwardedReads ----

void ForwardedReads::Forward(std::uint64_t read, NodeId leader, Outbox outbox) {
    reads_.push_back(read);
    outbox.Emit(ReadJudged{.read = read, .reason = ReadReason::kForwarded, .other = leader});
    outbox.Send(leader, ReadIndex{read});
}

void ForwardedReads::HandleReply(const Message& message, const ReadIndexReply& reply,
                                 std::optional<NodeId> leader, Outbox outbox) {
    const auto found = std::find(reads_.begin(), reads_.end(), reply.read);
    if (found == reads_.end()) return outbox.Ignore(message, IgnoreReason::kUnknownRead);
    if (leader != message.from) return outbox.Ignore(message, IgnoreReason::kNotMyLeader);
    reads_.erase(found);
    outbox.Emit(ReadJudged{reply.read, ReadReason::kIndexLearned, reply.index, 0, message.from});
    outbox.FinishRead(reply.read, outbox.id(), reply.index);
}

void ForwardedReads::FailAll(std::optional<NodeId> new_leader, Outbox outbox) {
    for (const std::uint64_t read : std::exchange(reads_, {})) {
        outbox.FailRead(read, ReadReason::kLeaderLost, new_leader);
    }
}

}  // namespace raft
