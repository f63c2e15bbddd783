// Steps through a run on a slide, and decides when the presentation should move on instead.
#pragma once

#include <cstddef>
#include <cstdint>

#include "app/core/scripts/link.h"
#include "app/core/workspace/workspace.h"
#include "raft/sim/types/time.h"

namespace app::core {

// A point that a clicker can reach.
struct ClickerStop {
    std::size_t page = 0;  // From 1; a lesson's summary follows its last page. 0: no narration.
    raft::sim::Micros at = 0;
    std::uint64_t move_count = 0;  // A round, such as an action, need not take time.
};

[[nodiscard]] ClickerStop CurrentStop(const Run& run);

// Goes to the next page or, without narration, takes a step. Returns false, and stays, at
// the end: the `until` parameter of `link`, the last page or, without narration, the point after
// the script's last line at which the cluster has settled. `start` is where `link` opened the
// run.
bool ClickForward(Workspace& workspace, const Link& link, const ClickerStop& start);

// Goes to the previous page, or steps back. Returns false, and stays, at `start`.
bool ClickBack(Workspace& workspace, const ClickerStop& start);

}  // namespace app::core
