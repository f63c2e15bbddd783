// Linearizable reads that bypass the log: ReadIndex and lease reads (§8; dissertation §6.4).
#include <algorithm>
#include <utility>

#include "raft/protocol/node.h"

namespace raft {

void Node::Read(ReadMode mode, std::uint64_t read) {
    if (leading() != nullptr) return ReadAsLeader(mode, read, id_);
    if (mode == ReadMode::kFollowerLease) {
        const Micros left = (lease_until_ == 0 ? kDistantPast : lease_until_) - clock_;
        if (left <= 0) {
            Emit(ReadJudged{.read = read, .reason = ReadReason::kNoLease, .left = left});
            return RedirectRead(read);
        }
        // During the lease, every committed entry is in this log (LimitCommitByLeases).
        const Index index = log_.last_index();
        Emit(ReadJudged{read, ReadReason::kFollowerLeaseValid, index, 0, {}, left});
        return FinishRead(read, id_, index);
    }
    if (!leader_.has_value() || mode == ReadMode::kLease) return RedirectRead(read);
    forwarded_.push_back(read);
    Emit(ReadJudged{.read = read, .reason = ReadReason::kForwarded, .other = *leader_});
    Send(*leader_, ReadIndex{read});
}

// A follower-lease read waits for uncommitted entries too. If a later leader deletes them, the log
// may never grow that long again, and they were not among the writes that the read must see. Any
// other read index is committed, and may be ahead of a follower's log.
Index IndexToAwait(ReadMode mode, Index index, Index last_index) {
    return mode == ReadMode::kFollowerLease ? std::min(index, last_index) : index;
}

// The steps of dissertation §6.4. `from` is this server or the follower that forwarded the read.
// The caller does steps 4 and 5: it waits until readIndex is applied, then runs the query.
void Node::ReadAsLeader(ReadMode mode, std::uint64_t read, NodeId from) {
    if (HasBug(Bug::kReadOwnState)) return ReadWithoutConfirming(read, from);
    const PendingRead pending{.read = read, .from = from, .index = commit_index_};

    // 1. Wait for an entry of this term to commit. Until then commitIndex may be out of date.
    if (!CommittedOwnTerm()) {
        const bool wait = !HasBug(Bug::kReadBeforeCommit);
        EmitLeaderRead(pending, wait ? ReadReason::kWaitsForOwnTerm : ReadReason::kTooEarly);
        if (wait) return leader_state().reads.push_back(pending);
    }

    // 2. readIndex is commitIndex. A valid lease replaces step 3 (dissertation §6.4.1).
    if (mode == ReadMode::kLease || mode == ReadMode::kFollowerLease) {
        const auto lease = LeaderLeaseLeft();
        const Micros left = lease.value_or(0);
        const ReadReason reason = left > 0               ? ReadReason::kLeaderLeaseValid
                                  : lease.has_value()    ? ReadReason::kNoLease
                                  : options_.HasLeases() ? ReadReason::kLeaseRevoked
                                                         : ReadReason::kNoLeases;
        EmitLeaderRead(pending, reason, left);
        if (left > 0) return FinishRead(read, from, commit_index_);
    }

    // 3. Confirm leadership with a round of heartbeats.
    WaitForRound(pending);
}

// Only a round that starts after the read counts. While a round for earlier reads is outstanding,
// new reads are batched into the next one.
void Node::WaitForRound(PendingRead read) {
    Leader& leader = leader_state();
    const bool busy = std::any_of(leader.reads.begin(), leader.reads.end(), [&](const auto& other) {
        return other.round != 0 && other.round <= leader.round;
    });
    read.round = leader.round + 1;
    EmitLeaderRead(read, busy ? ReadReason::kJoinedRound : ReadReason::kRoundBegun);
    leader.reads.push_back(read);
    if (busy) return;
    Heartbeat();
    ConfirmReads();
}

// Finishes the reads whose round a majority has replied to, and starts the next batch's round.
void Node::ConfirmReads() {
    Leader* const leader = std::get_if<Leader>(&state_);
    if (leader == nullptr || leader->reads.empty()) return;
    const std::uint64_t acked = MajorityValue(&Progress::acked_round, leader->round);
    std::vector<PendingRead> confirmed;
    bool next_round = false;
    std::erase_if(leader->reads, [&](const PendingRead& read) {
        const bool done = read.round != 0 && read.round <= acked;
        if (done) confirmed.push_back(read);
        next_round = next_round || read.round > leader->round;
        return done;
    });
    for (const PendingRead& read : confirmed) {
        EmitLeaderRead(read, ReadReason::kConfirmed);
        FinishRead(read.read, read.from, read.index);
    }
    if (confirmed.empty() || !next_round) return;
    Heartbeat();
    ConfirmReads();  // A single voter needs no replies.
}

// Resumes the reads that waited in step 1. REQUIRES: CommittedOwnTerm().
void Node::StartDeferredReads() {
    std::vector<PendingRead> deferred;
    std::erase_if(leader_state().reads, [&](const PendingRead& read) {
        if (read.round == 0) deferred.push_back(read);
        return read.round == 0;
    });
    for (const PendingRead& read : deferred) WaitForRound({read.read, read.from, commit_index_, 0});
}

void Node::FinishRead(std::uint64_t read, NodeId from, Index index) {
    if (from != id_) return Send(from, ReadIndexReply{read, index});
    ready_.reads.push_back({.read = read, .index = index});
}

void Node::FailRead(std::uint64_t read, ReadReason reason) {
    Emit(ReadJudged{.read = read, .reason = reason, .other = leader_.value_or(NodeId{})});
    ready_.reads.push_back({.read = read, .failed = true, .leader = leader_});
}

void Node::RedirectRead(std::uint64_t read) {
    FailRead(read, leader_.has_value() ? ReadReason::kNotLeader : ReadReason::kNoLeader);
}

// A follower fails the reads that it forwarded by itself, when its leader changes.
void Node::FailPendingReads() {
    for (const PendingRead& read : leader_state().reads) {
        if (read.from == id_) FailRead(read.read, ReadReason::kSteppedDown);
    }
}

void Node::FailForwardedReads() {
    const std::vector<std::uint64_t> failed = std::exchange(forwarded_, {});
    for (const std::uint64_t read : failed) FailRead(read, ReadReason::kLeaderLost);
}

void Node::HandleReadIndex(const Message& message, const ReadIndex& request) {
    if (leading() == nullptr) return Ignore(message, IgnoreReason::kNotLeader);
    ReadAsLeader(ReadMode::kReadIndex, request.read, message.from);
}

void Node::HandleReadIndexReply(const Message& message, const ReadIndexReply& reply) {
    const auto found = std::find(forwarded_.begin(), forwarded_.end(), reply.read);
    if (found == forwarded_.end()) return Ignore(message, IgnoreReason::kUnknownRead);
    if (leader_ != message.from) return Ignore(message, IgnoreReason::kNotMyLeader);
    forwarded_.erase(found);
    Emit(ReadJudged{reply.read, ReadReason::kIndexLearned, reply.index, 0, message.from});
    FinishRead(reply.read, id_, reply.index);
}

}  // namespace raft
