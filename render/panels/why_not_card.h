// The "why not?" card, which explains why something has not happened.
#pragma once

#include <optional>
#include <string>

#include "raft/sim/monitors/goal.h"
#include "render/state/view.h"

namespace render::views {

// Opens or closes the card as the current narration step requests. Call before layout.
void FollowWhyNot(const View& view);
// REQUIRES: `UiState::why_not_goal` is set.
void DrawWhyNotCard(const View& view, const Rect& area);

// An overdue goal and a one-line reason. `StallReasonOf` returns nullopt unless there is a stall.
struct StallReason {
    raft::sim::Goal goal{};
    std::string text{};
};
[[nodiscard]] std::optional<StallReason> StallReasonOf(const View& view);

}  // namespace render::views
