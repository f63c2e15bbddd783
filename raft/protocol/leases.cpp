// Leases, which let a server serve reads without a round trip. They are safe only while clock drift
// stays within NodeOptions::clock_drift_bound.
//
// The leader lease follows dissertation §6.4.1. Follower leases are in neither the paper nor the
// dissertation. The leader grants them only while its own lease is valid, and commits nothing that
// a lease holder lacks. The follower measures its lease from a timestamp in one of its own earlier
// replies, so a delayed grant cannot extend it. The leader measures from the grant, which is later,
// and multiplies by the drift bound, so it never considers a lease expired too early.
#include <algorithm>
#include <utility>

#include "raft/protocol/node.h"

namespace raft {

std::optional<Micros> Node::LeaseLeft() const {
    const Micros left =
        leading() != nullptr ? LeaderLeaseLeft().value_or(0) : lease_until_ - clock_;
    if (left <= 0) return std::nullopt;
    return left;
}

// ---- The leader lease ----

// Returns the time remaining (<= 0 if expired), or nullopt if this leader cannot have a lease.
std::optional<Micros> Node::LeaderLeaseLeft() const {
    const Leader& leader = leader_state();
    // The lease relies on leader stickiness. A transfer overrides that, and a TimeoutNow once sent
    // can arrive at any later time.
    if (!options_.HasLeases() || leader.transfer.has_value() || leader.sent_timeout_now) {
        return std::nullopt;
    }
    // A majority replied to a round that started at `start`. Each of them rejects other candidates
    // for an election timeout, on a clock that may run faster than this one.
    const Micros start = MajorityValue(&Progress::acked_since, clock_, kDistantPast);
    const PartsPerMillion drift =
        HasBug(Bug::kLeaseWithoutDriftBound) ? kRatioOne : options_.clock_drift_bound;
    return start + options_.election_timeout_min * kRatioOne / drift - clock_;
}

// Only replies to future rounds can establish a lease again.
void Node::RevokeLeaderLease() {
    Leader& leader = leader_state();
    leader.lease_from_round = leader.round + 1;
    for (Progress& progress : leader.progress) progress.acked_since = kDistantPast;
}

// ---- Follower leases ----

// The longest that a follower lease can last on the leader's clock, rounded up.
Micros Node::MaxFollowerLease(const NodeOptions& options) {
    return (options.lease * options.clock_drift_bound + kRatioOne - 1) / kRatioOne;
}

// Adds a lease to the heartbeat `append` if the follower qualifies and is due for one.
void Node::MaybeGrantLease(Progress& progress, AppendEntries& append) {
    const Leader& leader = leader_state();
    const bool up_to_date = progress.match_index >= commit_index_ && CommittedOwnTerm();
    if (!up_to_date || progress.lease_since == 0) return;
    if (LeaderLeaseLeft().value_or(0) <= 0) return;
    // Renewals are staggered so that leases do not all expire together. Every follower gets its
    // turn within half a lease.
    const auto rounds = static_cast<std::uint64_t>(options_.lease / options_.heartbeat / 2);
    const std::uint64_t turns =
        std::clamp<std::uint64_t>(rounds, 1, std::max<std::size_t>(leader.progress.size(), 1));
    const auto position = static_cast<std::uint64_t>(&progress - leader.progress.data());
    const bool expired = progress.lease_until <= clock_;
    if (!expired && leader.round % turns != position % turns) return;
    append.lease = options_.lease;
    // Each grant uses up the timestamp. Renewing for a silent follower would block commits forever.
    append.lease_since = std::exchange(progress.lease_since, 0);
    progress.lease_until = clock_ + MaxFollowerLease(options_);
}

void Node::AcceptLease(const AppendEntries& request) {
    // The timestamp must be one that this server can have sent since it last started.
    if (request.lease_since < started_at_ || request.lease_since > clock_) return;
    const Micros until = request.lease_since + std::min(request.lease, options_.lease);
    if (until <= lease_until_ || until <= clock_) return;
    const auto reason = lease_until_ > clock_ ? LeaseReason::kRenewed : LeaseReason::kGranted;
    lease_until_ = until;
    Emit(LeaseTaken{reason, until - clock_, current_term_});
}

// Returns how much of `replicated` every lease holder has. If that is not all of it, schedules
// another MaybeCommit for when the limiting lease expires.
Index Node::LimitCommitByLeases(Index replicated) {
    leader_state().commit_again_at = 0;
    if (replicated <= commit_index_) return replicated;
    const LeaseLimit limit = FindLeaseLimit();
    if (limit.index >= replicated) return replicated;
    leader_state().commit_again_at = clock_ + limit.remaining;
    return limit.index;
}

Node::LeaseLimit Node::FindLeaseLimit() const {
    const Leader& leader = leader_state();
    // The logs of these holders are unknown, so nothing can be committed.
    if (clock_ < leader.older_leases_until) {
        const bool removed = leader.removed_lease_holder != NodeId{};
        return {commit_index_,
                removed ? HoldBackReason::kRemovedHolder : HoldBackReason::kOlderLeases,
                leader.removed_lease_holder, leader.older_leases_until - clock_};
    }
    LeaseLimit limit{.index = log_.last_index()};
    for (const Progress& progress : leader.progress) {
        if (progress.lease_until <= clock_ || progress.match_index >= limit.index) continue;
        limit.index = progress.match_index;
        limit.holder = progress.id;
        limit.remaining = progress.lease_until - clock_;
    }
    return limit;
}

}  // namespace raft
