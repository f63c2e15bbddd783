// Goals: the states of a cluster that `why not` can ask about.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/protocol/configuration.h"
#include "raft/protocol/types.h"

namespace raft::sim {

class Cluster;
struct Request;

struct Goal {
    enum class Kind : std::uint8_t {
        kLeader,   // `server` (any server if unset) is a running leader that has not been replaced,
                   // and that a majority follows.
        kStable,   // Such a leader has led without a pause for `StableLeaderDuration`.
        kCommit,   // The commitIndex of `server` is at least `index`.
        kApplied,  // The lastApplied of `server` is at least `index`.
        kVote,     // `server` has saved its vote for `candidate`, which is still candidate or
                   // leader in the term of that vote.
        kAnswered,  // The request of `client` is acknowledged.
        kMember,    // `server` is a voter in the latest committed configuration.
    };
    Kind kind = Kind::kLeader;
    NodeId server{};
    Index index = 0;
    NodeId candidate{};
    ClientId client{};

    bool operator==(const Goal&) const = default;
};

// Returns the leader with the highest term that is neither down nor paused, or nullopt.
[[nodiscard]] std::optional<NodeId> RunningLeader(const Cluster& cluster);

// The term of a leader that was elected in a later term than this server's, whether or not that
// leader still runs; nothing if none is known.
[[nodiscard]] std::optional<Term> SupersedingTerm(const Cluster& cluster, NodeId leader);

// How long a leader must have led to count as stable: ten election timeouts.
[[nodiscard]] Micros StableLeaderDuration(const Cluster& cluster);

// Returns the client's oldest pending request, otherwise its latest one, or null if it has none.
[[nodiscard]] const Request* CurrentRequestOf(const Cluster& cluster, ClientId client);

// Detects when a running cluster reaches a goal. REQUIRES: the servers named in the goal exist.
class GoalWatch {
  public:
    GoalWatch(const Cluster& cluster, const Goal& goal);

    // Call after every step.
    [[nodiscard]] bool Reached(const Cluster& cluster) const;

  private:
    Goal goal_;
    std::vector<std::uint64_t> request_ids_{};  // The request in question and its retries.
};

// Returns a goal that the cluster should have reached by now, given its timeouts, or nullopt.
[[nodiscard]] std::optional<Goal> OverdueGoal(const Cluster& cluster);

// Returns the latest committed configuration, ignoring uncommitted changes and elections.
[[nodiscard]] const Configuration& CommittedMembers(const Cluster& cluster);

}  // namespace raft::sim
