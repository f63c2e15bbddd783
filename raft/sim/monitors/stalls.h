// Detects stalls (loss of liveness): periods in which the cluster is safe but makes no progress.
#pragma once

#include <array>
#include <bitset>
#include <cstdint>
#include <optional>
#include <vector>

#include "raft/sim/cluster/server.h"
#include "raft/sim/types/cluster_event.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

struct Simulation;

// The property name for stalls, as in `expect violation`. It is not a safety property.
inline constexpr const char* kLivenessName = "Liveness";

// A cluster is stalled if it has been undisturbed for longer than its grace period and there is no
// leader, or work waits on a leader that hears no majority, or a client or running follower that
// can reach a majority makes no progress. The detector records a few timestamps and counters as
// events occur, and examines them only when enough time has passed for a stall.
//
// Dissertation §3.9 (availability needs a stable leader), §3.4 (elections), §3.6.2 (commitment).

// The shortest time without progress that counts as a stall.
constexpr Micros kMinStallDuration = 2 * kSecond;

// This many leaders within two grace periods count as a stall (leader churn).
constexpr std::size_t kLeaderChurnCount = 5;

class StallDetector {
  public:
    // The first 100 stalls reported.
    [[nodiscard]] const std::vector<StallEvent>& all() const { return stalls_; }
    // Includes the stalls that `all` omits.
    [[nodiscard]] std::uint64_t count() const { return stall_count_; }
    [[nodiscard]] Micros next_check_at() const { return next_check_at_; }
    // The number of consecutive elections without a winner.
    [[nodiscard]] std::uint32_t failed_election_count() const { return failed_elections_; }

    // The term of the latest successful election, and since when its winner has led without a
    // pause. Both are 0 until an election succeeds.
    [[nodiscard]] Term last_won_term() const { return last_won_term_; }
    [[nodiscard]] Micros leader_since() const { return leader_since_; }

    // Whether a reported stall of each kind is still going on.
    [[nodiscard]] bool reported_no_leader() const { return reported_no_leader_; }
    [[nodiscard]] bool LeaderChurnContinues(const Simulation& sim) const;
    [[nodiscard]] bool StillHeldBack(const Server& leader) const;
    [[nodiscard]] bool StillStuck(const Server& leader) const;
    // The committed index that this server has been reported not to reach; 0 if there is none.
    [[nodiscard]] Index LagTargetIndex(NodeId follower) const;
    // How many snapshots in a row this server has been seen to need. It is a lower bound, because
    // the detector only takes samples.
    [[nodiscard]] std::uint32_t SnapshotsInARow(NodeId follower) const;
    // Whether a full grace period has passed since both `since` and the last disturbance.
    [[nodiscard]] bool ExceedsGracePeriod(const Simulation& sim, Micros since) const;

    // Records an external action on the cluster, which restarts the grace period.
    void MarkDisturbed(Micros now) { disturbed_at_ = now; }
    // Counts elections, and may report leader churn.
    void WatchRole(Simulation& sim, const Server& server, const RoleChanged& change, EventId id);
    // These record how far each candidate gets, because the events may be gone when a stall is due.
    void WatchVoteRequest(const Message& request);
    void WatchTally(Micros now, NodeId candidate, const VoteCounted& tally);
    // Called when a server is deliberately stopped or cut off.
    void WatchFault(const Simulation& sim, const Server& server);
    void WatchCrash(const Simulation& sim, const Server& server);
    void WatchResume(const Simulation& sim, const Server& server);
    // Called when the leader cannot commit `index` until it has an entry of its own term.
    void WatchHeldBack(const Simulation& sim, const Server& server, Index index);
    // Called before time advances to `until`. Reports the stalls that are due by then.
    void CheckForStalls(Simulation& sim, Micros until);

  private:
    // A follower's attempt to store and commit everything up to `target_index`.
    struct Lag {
        Index target_index = 0;  // The leader's commitIndex when the lag was found; 0: no lag.
        Micros last_progress_at = 0;
        Index smallest_gap = 0;    // The closest that it has come to the leader's commitIndex.
        Index snapshot_index = 0;  // The last index of the snapshot that it was last sent,
        std::uint64_t snapshot_bytes_stored = 0;  // how many bytes of it had arrived,
        std::uint32_t snapshot_count = 0;  // and how many snapshots it has been sent in a row.
        bool reported = false;

        // Records where the follower is now; true if that is progress.
        bool Advance(const Progress& progress, Index gap);
    };

    // What one server has achieved as a candidate.
    struct Campaigns {
        std::bitset<kServersMax + 1> asked{};  // Whom it has ever asked for a vote, by number.
        VoteCounted best_tally{};  // The first of its highest tallies since there was a leader,
        Micros counted_at = -1;    // and the time of that tally, or -1.
    };

    Campaigns& CampaignsOf(NodeId candidate);
    // Returns what blocks the cluster. `server` is the `Event::server` of the stall.
    [[nodiscard]] std::vector<StallObstacle> FindObstacles(const Simulation& sim, Stall kind,
                                                           std::optional<NodeId> server) const;
    void AddElectionObstacles(std::vector<StallObstacle>& obstacles, const Simulation& sim) const;

    // Returns whether a condition that has held since `since` is a stall by now. If not, schedules
    // a check for the time at which it will be.
    bool LastsTooLong(const Simulation& sim, Micros since, Micros grace_period);
    void CheckNoLeader(Simulation& sim, Micros grace_period);
    void CheckCommitHeldBack(Simulation& sim);
    // Reports a stall if a request or membership change waits, and no running leader has heard from
    // a majority for too long.
    void CheckLeaderIsolated(Simulation& sim, Micros grace_period);
    void CheckNoProgress(Simulation& sim, Micros grace_period);
    void SampleBackoff(const Simulation& sim, const Node& leader);
    void CheckCommitProgress(Simulation& sim, const Server& leader, Micros limit);
    void CheckClientProgress(Simulation& sim, const Server& leader, Micros limit);
    void CheckFollowerProgress(Simulation& sim, const Server& leader, const Server& follower,
                               Micros limit);
    [[nodiscard]] Diagnosis WhyElectionsFail(const Simulation& sim) const;
    // Considers only a leader that has stepped down after `since`.
    [[nodiscard]] StallCause WhyLeadersChange(const Simulation& sim, Micros since) const;
    void ReportStall(Simulation& sim, Stall kind, Micros since, const Diagnosis& diagnosis,
                     std::optional<NodeId> server, EventId cause);

    std::vector<StallEvent> stalls_{};
    std::uint64_t stall_count_ = 0;
    // No new stall can be due before this time.
    Micros next_check_at_ = kMinStallDuration;
    Micros disturbed_at_ = 0;

    // No leader: when there last was one, and the failed elections since, counted by term.
    Micros last_had_leader_at_ = 0;
    Term last_candidacy_term_ = 0;
    std::uint32_t failed_elections_ = 0;
    bool last_term_has_rivals_ = false;  // `last_candidacy_term_` has several candidates,
    std::uint32_t split_votes_ = 0;      // as did this many consecutive terms before it.
    bool reported_no_leader_ = false;
    std::vector<Campaigns> campaigns_{};  // By server, S1 first.

    // Leader churn: a ring buffer of the latest election times. A leader fault or a requested
    // election resets the count.
    std::array<Micros, kLeaderChurnCount> elected_at_{};
    std::uint32_t elected_count_ = 0;
    bool reported_churn_ = false;
    RoleReason last_step_down_reason_ = RoleReason::kHigherTerm;
    Micros last_step_down_at_ = -1;

    // A leader without an entry of its own term: the index it cannot commit, and since when.
    std::optional<NodeId> held_back_leader_{};
    Index held_back_index_ = 0;
    Micros held_back_since_ = 0;
    bool reported_held_back_ = false;

    // When an isolated leader was last reported, or -1.
    Micros reported_isolated_at_ = -1;

    Micros leader_since_ = 0;
    Term last_won_term_ = 0;
    // The last time that a stall of the whole cluster was reported, or was ended by an election.
    // Whatever was already waiting then is not reported a second time.
    Micros stalled_at_ = -1;

    // The term and commitIndex of a leader with uncommitted entries, and when they were first seen.
    std::optional<EntryId> stuck_commit_{};
    Micros stuck_since_ = 0;
    // The sum of prevLogIndex over the followers that are being probed, and when it last changed.
    Index probed_index_sum_ = 0;
    Micros backed_off_at_ = 0;
    std::vector<Lag> lags_{};  // By server, S1 first.
};

}  // namespace raft::sim
