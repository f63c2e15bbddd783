// Leases, which let a server serve reads without a round trip. They are safe only while clock drift
// stays within NodeOptions::clock_drift_bound. `now` is always the local clock.
//
// The leader lease follows dissertation §6.4.1. Follower leases are in neither the paper nor the
// dissertation. The leader grants them (LeaseGrant) only while its own lease is valid, and commits
// nothing that a lease holder lacks (LeaseBarrier). The follower measures its lease (FollowerLease)
// from a timestamp in one of its own earlier replies, so a delayed grant cannot extend it. The
// leader measures from the grant, which is later, and multiplies by the drift bound, so it never
// considers a lease expired too early.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "raft/protocol/event.h"
#include "raft/protocol/message.h"
#include "raft/protocol/node_options.h"
#include "raft/protocol/outbox.h"
#include "raft/protocol/types.h"

namespace raft {

struct Progress;

// The leader lease begins at the start of the latest heartbeat round that a majority has replied
// to. This class knows when the rounds started, and which of them may support a lease.
class LeaderLease {
  public:
    static constexpr std::size_t kRoundHistorySize = 16;

    // How long the lease lasts from the start of that round.
    [[nodiscard]] static Micros Length(const NodeOptions& options);

    void OnRoundStarted(std::uint64_t round, Micros now);
    // Returns when `round` started, or nullopt if it is revoked or older than the rounds kept.
    // REQUIRES: round <= current_round.
    [[nodiscard]] std::optional<Micros> StartOf(std::uint64_t round,
                                                std::uint64_t current_round) const;
    // Keeps the rounds up to and including `round` from supporting a lease.
    void RevokeThrough(std::uint64_t round) { first_valid_round_ = round + 1; }

    // Rules out a lease for the rest of the term. Needed once TimeoutNow is sent, because it can
    // arrive at any later time.
    void Forfeit() { forfeited_ = true; }
    [[nodiscard]] bool forfeited() const { return forfeited_; }

  private:
    friend class Fingerprint;

    std::array<Micros, kRoundHistorySize>
        round_start_times_{};              // Indexed by round % kRoundHistorySize.
    std::uint64_t first_valid_round_ = 0;  // The first round that is not revoked.
    bool forfeited_ = false;
};

// The longest that a follower lease can last on the leader's clock, rounded up.
[[nodiscard]] Micros MaxFollowerLease(const NodeOptions& options);

// Whether the lease of the follower at `position` among `follower_count` is renewed in `round`.
// Renewals are staggered so that leases do not all expire together; each gets its turn within half
// a lease.
[[nodiscard]] bool IsRenewalTurn(std::size_t position, std::size_t follower_count,
                                 std::uint64_t round, const NodeOptions& options);

// The leader's record of one follower's lease.
class LeaseGrant {
  public:
    // Records the timestamp in a reply from the follower.
    void OnReply(Micros follower_clock);
    // Adds a lease to `request`, unless the follower has not replied since the last grant.
    void Grant(AppendEntries& request, const NodeOptions& options, Micros now);

    // The follower's clock in its latest reply; 0 if it has not replied since the last grant.
    [[nodiscard]] Micros follower_clock() const { return follower_clock_; }
    // When the lease has certainly expired; 0 if none was granted.
    [[nodiscard]] Micros expires_at() const { return expires_at_; }

  private:
    friend class Fingerprint;

    Micros follower_clock_ = 0;
    Micros expires_at_ = 0;
};

// How far follower leases allow the leader to commit, and which lease sets that limit.
struct LeaseLimit {
    Index max_commit_index = 0;
    HoldBackReason reason = HoldBackReason::kLeaseHolder;
    NodeId holder{};
    Micros lease_remaining = 0;  // Until that lease expires.
};

// Keeps the leader from committing an entry that the holder of a follower lease may lack.
class LeaseBarrier {
  public:
    LeaseBarrier() = default;
    // Leases that earlier leaders granted may be valid until `older_leases_until`.
    explicit LeaseBarrier(Micros older_leases_until)
        : untracked_leases_until_(older_leases_until) {}

    // Records that `member` was removed. It can still serve reads until its lease expires.
    void OnRemoved(NodeId member, const LeaseGrant& lease, Micros now);

    // Returns how much of `replicated_index` every lease holder has.
    // REQUIRES: replicated_index > commit_index.
    [[nodiscard]] LeaseLimit FindLimit(Index replicated_index, Index commit_index,
                                       const std::vector<Progress>& followers, Micros now) const;
    // Returns how much of `replicated_index` the leader may commit, and sets or clears retry_at().
    [[nodiscard]] Index LimitCommit(Index replicated_index, Index commit_index,
                                    const std::vector<Progress>& followers, Micros now);
    // When the lease that blocks a commit expires; 0 if no commit is blocked.
    [[nodiscard]] Micros retry_at() const { return retry_at_; }

  private:
    friend class Fingerprint;

    // The expiry of the leases that no Progress tracks: those granted by earlier leaders, or held
    // by a removed member.
    Micros untracked_leases_until_ = 0;
    NodeId removed_holder_{};  // That member, or NodeId{} for earlier leaders' leases.
    Micros retry_at_ = 0;
};

// The lease that a follower holds.
class FollowerLease {
  public:
    // A follower without a lease. Timestamps that it sent before `started_at`, and therefore before
    // a crash or a change of the lease options, cannot begin one.
    explicit FollowerLease(Micros started_at = 0) : started_at_(started_at) {}

    // Takes the lease in `request`, shortened to `max_duration`, if it outlasts the current one.
    void Accept(const AppendEntries& request, Micros max_duration, Micros now, Outbox outbox);
    void Drop() { expires_at_ = 0; }
    // The time remaining: at most 0 if the lease has expired, and far below 0 if there is none.
    [[nodiscard]] Micros TimeRemaining(Micros now) const {
        return (expires_at_ == 0 ? kDistantPast : expires_at_) - now;
    }

  private:
    friend class Fingerprint;

    Micros started_at_ = 0;
    Micros expires_at_ = 0;  // The expiry, or 0.
};

}  // namespace raft
