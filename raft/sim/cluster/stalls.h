// Standstills: times in which nothing wrong is done, but nothing gets done either.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "raft/sim/cluster/cluster_event.h"
#include "raft/sim/cluster/server.h"
#include "raft/sim/cluster/time.h"

namespace raft::sim {

struct Simulation;

// The name under which one is asked for; it is none of the safety properties.
inline constexpr const char* kLivenessName = "Liveness";

// A cluster stands still when it has been left alone for longer than it may need to help itself
// (its patience), and nobody leads, or something waits for a leader that hears no majority, or a
// client or running follower that can reach a majority makes no progress. A few moments and counts
// are kept as things happen; they are looked at when time has passed so far that one of them can
// mean a standstill.
//
// Rule:   §3.9 (availability needs a leader that stays), §3.4 (elections), §3.6.2 (commitment).

// The least time without progress that counts as a standstill.
constexpr Micros kMinStallDuration = 2 * kSecond;

// This many leaders within twice the patience are a standstill.
constexpr std::size_t kLeadersInARow = 5;

// The longest that a write to this server's disk takes, including the write in progress.
[[nodiscard]] Micros WriteTime(const Simulation& sim, const Server& server);
// Whether that exceeds the longest election timeout. Such a disk is a fault: it can be the cause of
// a stall, and does not extend the time that the cluster is given to recover.
[[nodiscard]] bool HasSlowDisk(const Simulation& sim, const Server& server);

class StallDetector {
  public:
    // The first hundred.
    [[nodiscard]] const std::vector<StallEvent>& all() const { return stalls_; }
    [[nodiscard]] Micros next_check_at() const { return next_check_at_; }
    // How many elections in a row nobody has won.
    [[nodiscard]] std::uint32_t elections() const { return elections_; }

    // The term of the most recent election that was won, and since when its winner has led without
    // a pause; both 0 before the first.
    [[nodiscard]] Term last_won_term() const { return last_won_term_; }
    [[nodiscard]] Micros leader_since() const { return leader_since_; }

    // Of standstills that were said: whether they go on.
    [[nodiscard]] bool reported_no_leader() const { return reported_no_leader_; }
    [[nodiscard]] bool LeaderChurnContinues(const Simulation& sim) const;
    [[nodiscard]] bool StillHeldBack(const Server& leader) const;
    [[nodiscard]] bool StillStuck(const Server& leader) const;
    // The committed index that this server has been reported not to reach; 0 if there is none.
    [[nodiscard]] Index LagsBehind(NodeId follower) const;
    // Whether the cluster has been left alone since then for longer than its patience.
    [[nodiscard]] bool ExceedsGracePeriod(const Simulation& sim, Micros since) const;

    // Something was done to the cluster.
    void MarkDisturbed(Micros now) { disturbed_at_ = now; }
    void WatchRole(Simulation& sim, const Server& server, const RoleChanged& change, EventId id);
    // A server stops or is cut off on purpose.
    void WatchFault(const Simulation& sim, const Server& server);
    void WatchCrash(const Simulation& sim, const Server& server);
    void WatchResume(const Simulation& sim, const Server& server);
    // The leader may not commit this index, and needs an entry of its own term for it.
    void WatchHeldBack(const Simulation& sim, const Server& server, Index index);
    // Time is about to move on to `until`: notes what has stood still for too long by then.
    void CheckForStalls(Simulation& sim, Micros until);

  private:
    // A follower's attempt to store and commit everything up to `target`.
    struct Lag {
        Index target = 0;     // The leader's commitIndex when it was found behind; 0: it is not.
        Micros since = 0;     // Its last progress.
        Index least_gap = 0;  // The closest that it has come to the leader's commitIndex.
        Index snapshot = 0;   // The last index of the snapshot that it was last sent,
        std::uint64_t stored = 0;     // how many bytes of it had arrived,
        std::uint32_t snapshots = 0;  // and how many snapshots it has been sent in a row.
        bool reported = false;

        // Records where the follower is now; true if that is progress.
        bool Advance(const Progress& progress, Index gap);
    };

    // Whether what has been so since then is a standstill by now; if not, it is looked at again at
    // the moment when it will be one.
    bool LastsTooLong(const Simulation& sim, Micros since, Micros grace_period);
    void CheckNoLeader(Simulation& sim, Micros grace_period);
    void CheckCommitHeldBack(Simulation& sim);
    void CheckLeaderIsolated(Simulation& sim, Micros grace_period);
    void LookForNoProgress(Simulation& sim, Micros grace_period);
    void LookAtCommits(Simulation& sim, const Server& leader, Micros limit);
    void LookAtClients(Simulation& sim, const Server& leader, Micros limit);
    void LookAtFollower(Simulation& sim, const Server& leader, const Server& follower,
                        Micros limit);
    void ReportStall(Simulation& sim, const StallEvent& stall, std::optional<NodeId> server,
                     EventId cause);

    std::vector<StallEvent> stalls_{};
    // Nothing that is not known yet can be a standstill before this moment.
    Micros next_check_at_ = kMinStallDuration;
    // Something was done to the cluster last, and it has its time anew to get over that.
    Micros disturbed_at_ = 0;

    // No leader: since when, and the elections that nobody won, by their terms.
    Micros led_until_ = 0;
    Term last_candidacy_ = 0;
    std::uint32_t elections_ = 0;
    bool reported_no_leader_ = false;

    // Leaders that follow each other: when the last ones were elected, by their count modulo the
    // size. A fault of one, or an election that was asked for, begins the count anew.
    std::array<Micros, kLeadersInARow> elected_at_{};
    std::uint32_t elected_ = 0;
    bool reported_churn_ = false;

    // A leader that has no entry of its own term: since when that holds something back, and up to
    // which index it does.
    std::optional<NodeId> held_back_{};
    Index held_index_ = 0;
    Micros held_since_ = 0;
    bool reported_held_back_ = false;

    // When it was said last that a leader hears no majority.
    Micros reported_alone_at_ = -1;

    Micros leader_since_ = 0;
    Term last_won_term_ = 0;
    // The last time that a stall of the whole cluster was reported, or was ended by an election.
    // Whatever was already waiting then is not reported a second time.
    Micros stalled_at_ = -1;

    // The term and commitIndex of a leader with uncommitted entries, and when they were first seen.
    std::optional<EntryId> stuck_at_{};
    Micros stuck_since_ = 0;
    std::vector<Lag> lags_{};  // By server, S1 first.
};

}  // namespace raft::sim
