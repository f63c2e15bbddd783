// Computes the rectangles of the window's panels. See render/views/stage/ring_layout.h for servers.
#pragma once

#include <cstddef>

#include "render/widgets/geometry.h"
#include "render/widgets/theme.h"

namespace render::views {

// The smallest window that the layout is designed for, in logical pixels.
inline constexpr Vec2 kMinWindowSize{1024, 768};

// Returns a `UiState::scale` in [1, 4] for this window size. It grows half as fast as the window,
// so a larger window gets both larger text and more space.
[[nodiscard]] float SuggestedScale(Vec2 window);

// Returns the theme at `scale`, reduced if the window would otherwise be too low for the ring.
[[nodiscard]] Theme ThemeWithin(Vec2 window, ThemeKind kind, float scale);

// The input of `LayOutScreen`: which panels are open, and their preferred sizes.
struct LayoutOptions {
    float scale = 1;
    float left_width = 0;  // Panel sizes in unscaled pixels; 0 means automatic.
    float right_width = 0;
    float logs_height = 0;
    float timeline_height = 0;
    std::size_t servers = 5;
    bool legend = true;
    bool timeline = true;
    bool story = true;
    bool dock = true;
    bool inspector = true;
    bool alone = false;    // Show only the stage.
    bool caption = false;  // Reserve space for the large caption below the stage.
    float narration = 0;   // Height of the narration strip, which replaces the caption.
    bool idle = false;     // The inspector is empty, so the dock may take its space.
    bool far = false;      // Projector mode: the ring needs more space.
    bool strip = false;    // The risk strip needs the timeline, so the ring accepts less space.
};

//   +------------------------ top ------------------------+
//   | story |            stage            |     dock      |
//   |       |                             +---------------+
//   |       |                             |   inspector   |
//   |       |   legend                    |   why         |
//   |       |   caption                   |               |
//   +--------------------- transport ---------------------+
//   |                      timeline                       |
//   +-----------------------------------------------------+
//
// The panels' rectangles. A closed panel's space goes to the stage or to the other panel in its
// column. In a window too small for story and inspector (`compact`), both become dock tabs.
struct ScreenLayout {
    Rect top{};
    Rect story{};
    Rect stage{};
    Rect ring{};    // The part of `stage` left for the servers when it shows the ring.
    Rect legend{};  // Also inside `stage`; empty without a legend.
    Rect caption{};
    Rect narration{};
    Rect dock{};
    Rect inspector{};
    Rect transport{};
    Rect timeline{};  // Empty while closed, like every panel.
    bool compact = false;
};

// Lays out a window of `size`. If the ring would be too small, omits the legend, then the timeline,
// then the caption.
[[nodiscard]] ScreenLayout LayOutScreen(Vec2 size, const LayoutOptions& layout_options);

// The parts of the ring view's panel, on the stage or in the dock.
struct StageLayout {
    Rect stage{};
    Rect ring{};    // The space left for the servers.
    Rect legend{};  // Empty without a legend.
};

// Splits `stage` into ring and legend. The legend is omitted if the stage is too low.
[[nodiscard]] StageLayout LayOutStage(const Rect& stage, bool legend, float scale);

}  // namespace render::views
