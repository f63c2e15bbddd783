// Connects the model checker to the simulator: prepares the initial state and replays traces.
//
// A trace is reported only after a real `Cluster` has executed it and its own monitors agree.
#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "raft/verify/model_check/explorer.h"

namespace raft::verify {

using ScriptLines = std::vector<std::string>;
using Commands = std::vector<sim::Command>;

// REQUIRES: each of `lines` is a valid command.
[[nodiscard]] Commands CommandsOf(const ScriptLines& lines);
// Executes `commands`, and stops with an error at the first one that is rejected.
sim::Status Execute(sim::Cluster& cluster, const Commands& commands);
// Executes `lines`, and stops with an error at the first one that is rejected or does not parse.
sim::Status ExecuteLines(sim::Cluster& cluster, const ScriptLines& lines);

// A cluster prepared for model checking: all links are healed, and nothing happens automatically.
struct PreparedCluster {
    sim::Cluster cluster;
    Commands prepare_commands{};  // Those that prepared it.
    Commands restore_commands{};  // Those that resume automatic operation.
};
// Prepares a copy of `cluster` for a search, or returns why no search can start from it.
[[nodiscard]] std::variant<PreparedCluster, LocalizedText> PrepareForSearch(
    const sim::Cluster& cluster, const Bounds& bounds);

// A trace replayed in the simulator, with the resulting cluster.
struct Witness {
    std::vector<Move> moves{};
    std::vector<ScriptLines> step_lines{};  // The script lines of each move.
    sim::Cluster final_cluster;
};
// Replays `moves` from `start`; returns nullopt if the cluster cannot execute them. For
// readability, `tidy` drops undelivered messages at once and lets 10 ms pass before each step (the
// servers' clocks do not advance).
[[nodiscard]] std::optional<Witness> ReplayMoves(const sim::Cluster& start, const StateSpace& space,
                                                 const std::vector<Move>& moves, bool tidy);
// Replays the trace that `explorer` found. Returns nullopt if the simulator diverges because of an
// omission (see `OmissionsOf`), or if a read that the search considered stale is linearizable.
[[nodiscard]] std::optional<Witness> WitnessOf(const sim::Cluster& start, const Explorer& explorer,
                                               const SearchTarget& target);

}  // namespace raft::verify
