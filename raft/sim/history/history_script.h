// Converts a history into a script that rebuilds it.
//
// No replay is needed: a position counts steps and stages, so `run`, `step` and `step stage`
// commands can reach it exactly.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "raft/sim/history/history.h"

namespace raft::sim {

// Returns the actions on the path to `cursor`, in order. The pointers are valid until the history
// changes. REQUIRES: `cursor` is in the tree.
[[nodiscard]] std::vector<const HistoryAction*> ActionsTo(const History& history,
                                                          const HistoryCursor& cursor);

// Returns the lines of a linear script that leads to `cursor`, with its bookmarks and a
// `pause-here` at each of `pauses`. With `from`, returns only the part after that position, and
// keeps a lesson's questions and tasks. REQUIRES: `cursor` is in the tree, and `from` is on the
// path to it.
[[nodiscard]] std::vector<std::string> ScriptTo(const History& history, const HistoryCursor& cursor,
                                                const std::vector<Position>& pauses = {},
                                                const std::optional<Position>& from = {});

// Returns the lines of a script that rebuilds, in a fresh `History`, all unpruned branches in
// creation order, their bookmarks and the cursor. It uses temporary bookmarks such as "fork 2".
[[nodiscard]] std::vector<std::string> ScriptForTree(const History& history);

// Like `ScriptForTree`, but it omits an undone future, and ends at the end of the current branch.
[[nodiscard]] std::vector<std::string> ScriptToPlayTree(const History& history);

// Replaces the lines that create the cluster by `setup`. REQUIRES: a function above wrote `lines`
// from the start of `history`, and `setup` leads to that state.
[[nodiscard]] std::vector<std::string> WithSetup(const History& history,
                                                 std::vector<std::string> lines,
                                                 const std::vector<std::string>& setup);

// Makes `lines` begin with `seed` and `cluster` even if those are the defaults, so that they give
// the same run after any other script. REQUIRES: a function above wrote them from the start of
// `history`.
[[nodiscard]] std::vector<std::string> WithExplicitSetup(const History& history,
                                                         std::vector<std::string> lines);

}  // namespace raft::sim
