// Finds the lines of a script among the actions that a branch of its history has recorded.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "raft/sim/history/history.h"
#include "raft/sim/script/script.h"

namespace raft::sim {

struct RecordedLine {
    std::size_t line_index = 0;
    Position position_after{};
};

// Returns, in order, the texts, questions and actions among `executed` that are recorded on the
// path to the end of `branch`. `executed` are the lines of a script that have run on that path.
[[nodiscard]] std::vector<RecordedLine> FindRecordedLines(const History& history, BranchId branch,
                                                          std::span<const Script::Line> executed);

}  // namespace raft::sim
