// The harm of a rule that guards progress: a shortest way into a cycle that repeats.
//
// Where any message may be lost, no protocol makes progress. So from each state, nearest first, the
// cluster is left alone: nothing is lost, at most one server is down, and nothing is random. A
// cycle counts if the same cluster with all its rules gets on.
#pragma once

#include <cstdint>
#include <optional>

#include "raft/verify/model_check/witness.h"

namespace raft::sim {

// A cycle was seen to come round this often: the same roles, votes, timers and messages, while
// terms and logs may grow.
inline constexpr std::size_t kLassoRounds = 10;

// For how long a cluster is left alone to see whether it gets on.
[[nodiscard]] inline Micros PatienceOf(const Cluster& cluster) {
    return 20 * cluster.options().node.election_timeout_max;
}

struct Lasso {
    Witness stem;
    ScriptLines calm{};  // These leave it alone.
    Micros lead_in = 0;  // From there to where the cycle begins.
    Micros period = 0;
    Term terms = 0;  // That go by in each round.
};

// Whether one begins at this state of the explorer.
[[nodiscard]] std::optional<Lasso> LassoAt(const Cluster& start, const Explorer& explorer,
                                           std::uint32_t state);

// The same cluster with no rule broken.
[[nodiscard]] Cluster Mended(Cluster cluster);

}  // namespace raft::sim
