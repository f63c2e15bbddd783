// The leader lease (dissertation §6.4.1) and follower leases. leases.h explains why they are safe.
#include "raft/protocol/leases.h"

#include <algorithm>
#include <utility>

#include "raft/protocol/progress.h"

namespace raft {

// ---- LeaderLease ----

// A follower that replied rejects other candidates for an election timeout, on a clock that may run
// faster than the leader's.
Micros LeaderLease::Length(const NodeOptions& options) {
    if (options.bugs.Has(Bug::kLeaseWithoutDriftBound)) return options.election_timeout_min;
    return options.election_timeout_min * kRatioOne / options.clock_drift_bound;
}

void LeaderLease::OnRoundStarted(std::uint64_t round, Micros now) {
    round_start_.at(round % kRoundsKept) = now;
}

std::optional<Micros> LeaderLease::StartOf(std::uint64_t round, std::uint64_t current_round) const {
    const bool kept = current_round - round < kRoundsKept;
    if (!kept || round < first_round_) return std::nullopt;
    return round_start_.at(round % kRoundsKept);
}

// ---- LeaseGrant ----

Micros MaxFollowerLease(const NodeOptions& options) {
    return (options.lease * options.clock_drift_bound + kRatioOne - 1) / kRatioOne;
}

bool IsRenewalTurn(std::size_t position, std::size_t followers, std::uint64_t round,
                   const NodeOptions& options) {
    const auto rounds = static_cast<std::uint64_t>(options.lease / options.heartbeat / 2);
    const auto turns = std::clamp<std::uint64_t>(rounds, 1, std::max<std::size_t>(followers, 1));
    return round % turns == position % turns;
}

void LeaseGrant::OnReply(Micros follower_clock) {
    follower_clock_ = std::max(follower_clock_, follower_clock);  // Replies can be reordered.
}

void LeaseGrant::Grant(AppendEntries& request, const NodeOptions& options, Micros now) {
    if (follower_clock_ == 0) return;
    request.lease = options.lease;
    // Each grant uses up the timestamp. Renewing for a silent follower would block commits forever.
    request.lease_since = std::exchange(follower_clock_, 0);
    until_ = now + MaxFollowerLease(options);
}

// ---- LeaseBarrier ----

void LeaseBarrier::OnRemoved(NodeId member, const LeaseGrant& lease, Micros now) {
    if (lease.until() <= std::max(untracked_until_, now)) return;
    untracked_until_ = lease.until();
    removed_holder_ = member;
}

LeaseLimit LeaseBarrier::FindLimit(Index replicated, Index commit_index,
                                   const std::vector<Progress>& followers, Micros now) const {
    // The logs of these holders are unknown, so nothing can be committed.
    if (now < untracked_until_) {
        const auto reason = removed_holder_ != NodeId{} ? HoldBackReason::kRemovedHolder
                                                        : HoldBackReason::kOlderLeases;
        return {commit_index, reason, removed_holder_, untracked_until_ - now};
    }
    LeaseLimit limit{.index = replicated};
    for (const Progress& progress : followers) {
        if (progress.lease.until() <= now || progress.match_index >= limit.index) continue;
        limit.index = progress.match_index;
        limit.holder = progress.id;
        limit.remaining = progress.lease.until() - now;
    }
    return limit;
}

Index LeaseBarrier::LimitCommit(Index replicated, Index commit_index,
                                const std::vector<Progress>& followers, Micros now) {
    retry_at_ = 0;
    if (replicated <= commit_index) return replicated;
    const LeaseLimit limit = FindLimit(replicated, commit_index, followers, now);
    if (limit.index < replicated) retry_at_ = now + limit.remaining;
    return limit.index;
}

// ---- FollowerLease ----

void FollowerLease::Accept(const AppendEntries& request, Micros max_length, Micros now,
                           Outbox outbox) {
    // The timestamp must be one that this server can have sent since it last started.
    if (request.lease_since < started_at_ || request.lease_since > now) return;
    const Micros until = request.lease_since + std::min(request.lease, max_length);
    if (until <= until_ || until <= now) return;
    const auto reason = until_ > now ? LeaseReason::kRenewed : LeaseReason::kGranted;
    until_ = until;
    outbox.Emit(LeaseTaken{reason, until - now, outbox.term()});
}

}  // namespace raft
