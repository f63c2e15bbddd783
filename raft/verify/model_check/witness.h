// Between a search and the simulation: where it begins, and what it found, as lines of a script.
//
// A run counts only once a real Cluster has done these lines, and its own monitors agree.
#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "raft/verify/model_check/explorer.h"

namespace raft::sim {

using ScriptLines = std::vector<std::string>;

// Up to the first that is refused, or is no command.
Outcome DoLines(Cluster& cluster, const ScriptLines& lines);

// A cluster whose links are whole and in which nothing happens by itself.
struct InHand {
    Cluster cluster;
    ScriptLines taken{};       // What made it so,
    ScriptLines given_back{};  // and what lets it run again.
};
// Or one sentence on why no search can begin there.
[[nodiscard]] std::variant<InHand, LocalizedText> TakeInHand(const Cluster& cluster,
                                                             const Bounds& bounds);

struct Witness {
    std::vector<Move> moves{};
    std::vector<ScriptLines> steps{};  // One for each move.
    Cluster end;
};
// Nothing if the cluster cannot make these moves. In a `tidy` run what never arrives is dropped at
// once, and a little time passes before each step, for the eye alone: the servers' clocks stand.
[[nodiscard]] std::optional<Witness> Enact(const Cluster& start, const StateSpace& space,
                                           const std::vector<Move>& moves, bool tidy);
// What the explorer has found. Nothing if the cluster goes another way, because of something in
// omissions.h, or if a read that the search took for stale is linearizable.
[[nodiscard]] std::optional<Witness> WitnessOf(const Cluster& start, const Explorer& explorer,
                                               const Sought& sought);

}  // namespace raft::sim
