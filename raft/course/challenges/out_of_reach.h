// Three cheap proofs that a table of logs can no longer be reached. If none applies, the table may
// be out of reach all the same.
#pragma once

#include <optional>
#include <span>

#include "raft/course/challenges/challenge.h"
#include "raft/sim/history/history.h"

namespace raft::course {

// Why an attempt at a goal is lost.
struct DeadEnd {
    LocalizedText reason{};  // One or two sentences.
    EntryId entry{};         // The entry of the table that no log can get; index 0 for none.
};

// Returns whether the proofs hold in every run of `challenge`. They assume the protocol of Figure
// 2, logs that only it has written, and disks that lose nothing. `start_actions` lead to `start`.
[[nodiscard]] bool CanProveOutOfReach(const Challenge& challenge, const sim::Cluster& start,
                                      std::span<const sim::HistoryAction> start_actions);

// REQUIRES: `CanProveOutOfReach` holds for the run of `cluster`.
[[nodiscard]] std::optional<DeadEnd> ProveOutOfReach(const sim::Cluster& cluster,
                                                     const GoalTable& table);

}  // namespace raft::course
