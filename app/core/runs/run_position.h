// `RunPosition`: how far a run has come in its script, in terms that another process can follow.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/core/runs/run.h"

namespace app::core {

// A point on a branch. Unlike `raft::sim::Position`, it can be sought in any history, such as that
// of a script that has been edited since.
struct Moment {
    raft::sim::Micros at = 0;
    std::uint64_t move_count = 0;

    auto operator<=>(const Moment&) const = default;
};

struct RunPosition {
    std::size_t page = 0;  // From 1. `kLinkLastPage`: it has none, or is past its last one.
    std::vector<std::size_t> choices{};  // The answer to the question of that page, by index.
    std::uint64_t script_hash = 0;  // With an answer. In another text, it would be another choice.
    std::vector<std::string> commands{};  // What the user has done on that page, as script lines.
    // Where the user moves freely in time: the branch, how far it goes, and the cursor.
    std::string branch{};
    std::optional<Moment> end{};
    std::optional<Moment> cursor{};

    bool operator==(const RunPosition&) const = default;
};

[[nodiscard]] RunPosition PositionOf(const Run& run);

// Queues the jobs that take `run` to `position`, or as near as its script allows, and pause it. The
// scene of an answer is left for `Run::TakeScene`.
void SeekPosition(Run& run, const RunPosition& position);

}  // namespace app::core
