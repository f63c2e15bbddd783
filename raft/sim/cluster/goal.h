// Something that ought to come about in a cluster: what `why not` asks about.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/protocol/types.h"

namespace raft::sim {

class Cluster;
struct Request;

struct Goal {
    enum class Kind : std::uint8_t {
        kLeader,    // `server` runs, leads and is not replaced; anybody, if that is nobody.
        kStable,    // Such a leader has led for StableAfter without a pause.
        kCommit,    // The commitIndex of `server` is at least `index`.
        kApplied,   // Likewise its lastApplied.
        kVote,      // `server` has saved its vote for `candidate`, which is still candidate or
                    // leader in the term of that vote.
        kAnswered,  // `client` is told that its request is done.
        kMember,    // `server` votes, by the latest committed configuration.
    };
    Kind kind = Kind::kLeader;
    NodeId server{};
    Index index = 0;
    NodeId candidate{};
    ClientId client{};

    bool operator==(const Goal&) const = default;
};

// Of the leaders that are neither down nor paused, the one of the highest term.
[[nodiscard]] std::optional<NodeId> RunningLeader(const Cluster& cluster);

// The term of a leader that was elected in a later term than this server's, whether or not that
// leader still runs; nothing if none is known.
[[nodiscard]] std::optional<Term> ReplacedIn(const Cluster& cluster, NodeId leader);

// How long a leader must have led to count as stable: ten election timeouts.
[[nodiscard]] Micros StableAfter(const Cluster& cluster);

// What this client has waited for longest, else what it asked last; null: it has asked nothing.
[[nodiscard]] const Request* CurrentRequestOf(const Cluster& cluster, ClientId client);
// Of all clients; null: nobody waits.
[[nodiscard]] const Request* LongestWaiting(const Cluster& cluster);

// Tells when a goal is reached while a cluster runs. REQUIRES: it has the servers that are named.
class GoalWatch {
  public:
    GoalWatch(const Cluster& cluster, const Goal& goal);

    // To be asked after every step.
    [[nodiscard]] bool Reached(const Cluster& cluster) const;

  private:
    Goal goal_;
    std::vector<std::uint64_t> requests_{};  // The one that is meant, and its repetitions.
};

// What the cluster has waited for longer than its own timeouts explain; nothing while it moves.
[[nodiscard]] std::optional<Goal> OverdueGoal(const Cluster& cluster);

}  // namespace raft::sim
