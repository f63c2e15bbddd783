// The stage of the cluster picture: its fixed areas, and the motion from one layout to the next.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "render/picture/ring_labels.h"
#include "render/picture/ring_layout.h"
#include "render/state/view.h"

namespace render::views {

// The fixed parts of the stage. None of them depends on the messages in flight.
struct StageAreas {
    Rect stage_area{};
    float min_font_size = 0;  // The smallest font size of the picture.
    Rect header_area{};       // The bug banner and the modes; without height if there are none.
    Rect cluster_area{};
    // Where the card of the message in focus goes if there is no room near that message.
    Rect message_card_area{};
    bool has_card_column = false;  // That area is a column within `cluster_area`.
    Rect hyperlink_area{};         // Two rows of links, right-aligned.
};

[[nodiscard]] StageAreas StageAreasOf(const View& view, const Rect& area);
// Names the modes in which the cluster does not run by itself, and any limit on the bandwidth.
[[nodiscard]] std::string ModesText(const View& view);
// Draws the banner of an injected bug, or else the modes in which the cluster does not run by
// itself.
void DrawStageHeader(const View& view, Canvas& canvas, const StageAreas& areas);

// What one cluster picture keeps between frames.
struct RingMotion {
    RingSpec spec{};
    RingLayout target_layout{};
    RingLayout shown_layout{};
    RingLayout start_layout{};      // Its labels correspond to those of `spec`.
    float transition_progress = 1;  // From `start_layout` to `target_layout`.
    Rect stage_area{};
    std::uint64_t restart_count = 0;  // `History::restart_count`, which changes with the cluster.
    int last_drawn_frame = -1;        // The ImGui frame in which it was last drawn.
};

// Lays out the cluster, and advances the motion toward that layout by one frame. Returns the state
// of the picture in the current ImGui window, which is valid until the session changes.
RingMotion& AdvanceLayout(const View& view, const StageAreas& areas,
                          const std::vector<RingLabel>& labels,
                          const std::vector<VoterSet>& voter_sets);

// Returns the layout that the cluster picture had when it was last drawn. Empty before that.
[[nodiscard]] const RingLayout& LastRingLayout(UiState& ui);

}  // namespace render::views
