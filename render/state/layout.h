// Computes the rectangles of the window's panels. See render/picture/ring/ring_layout.h for
// servers.
#pragma once

#include <cstddef>
#include <functional>

#include "render/widgets/geometry.h"
#include "render/widgets/theme.h"

namespace render::views {

// The fraction of the width that long logs get beside the cluster in lessons, slides and videos.
inline constexpr float kLongLogsFraction = 0.66F;

// The height of a timeline with lanes, in unscaled pixels. It is that of the usual playback bar and
// the suggestion together, so that the cluster keeps its size when the lanes appear.
inline constexpr float kTimelineLanesHeight = 90;

// On a phone, the playback bar has its buttons in a row of this height, below the timeline.
inline constexpr float kPhoneButtonRowHeight = 52;

// Returns a `UiState::scale` in [1, 4] for this window size. It grows half as fast as the window,
// so a larger window gets both larger text and more space.
[[nodiscard]] float SuggestedScale(Vec2 window);

// Returns the theme at `scale`, reduced if the window would otherwise be too low for the ring.
[[nodiscard]] Theme ThemeWithin(Vec2 window, ThemeKind kind, float scale);

// Returns the height of the top bar in a window of this size.
[[nodiscard]] float TopBarHeight(Vec2 window, float scale);

// A window of at least this width, in unscaled pixels, has room for large notes in a lesson.
inline constexpr float kWideWindowWidth = 1000;
// Returns whether a window or a part of it is as narrow as a phone in portrait orientation.
[[nodiscard]] bool IsPhoneWidth(float width, float scale);

// The input of `LayOutScreen`: which parts are shown, and their preferred sizes.
struct LayoutOptions {
    float scale = 1;
    // Sizes chosen with a splitter, in unscaled pixels; 0 means automatic.
    float side_panel_width = 0;
    float logs_height = 0;
    std::size_t server_count = 5;
    bool shows_side_panels = true;  // The logs and the tabbed panel.
    bool has_tall_dock = false;     // The tabbed panel gets all the height that the logs can spare.
    bool has_long_logs = false;     // The cluster yields some of its width to the logs.
    bool has_goal = false;          // The tabbed panel has room for a table, also in Present mode.
    bool shows_caption = true;
    bool shows_suggestion = false;
    bool has_timeline_lanes = false;
    // Height in pixels of the narration strip, which replaces the caption.
    float narration_height = 0;
    // Returns the height in pixels of an action bar of this width. Empty for no action bar.
    std::function<float(float width)> action_bar_height{};
};

//   +--------------------- top ---------------------+
//   |          actions          |       logs        |
//   |           stage           +-------------------+
//   |          caption          |       dock        |
//   +---------------------------+-------------------+
//   |                   transport                   |
//   +-----------------------------------------------+
//
// The rectangles of the window's parts, in pixels. A part that is not shown is empty. On a phone,
// the dock is below the caption.
struct ScreenLayout {
    Rect top_bar{};
    Rect action_bar{};
    Rect main_view{};   // The main view, normally the cluster.
    Rect suggestion{};  // The row below it that suggests what to try next.
    Rect caption{};     // The caption with its detail line, or else the narration.
    Rect logs{};
    Rect tabbed_panel{};
    Rect playback_bar{};
    Rect timeline{};  // Only in Present mode, which has no playback bar, and only with lanes.
    bool is_compact = false;  // There is no room for both logs and dock, so the logs are a tab.
    bool is_presentation = false;  // It is from `LayOutPresentation`.
};

// Lays out a window of `size`. While the cluster lacks room, the caption gets slimmer, and then the
// suggestion and a part of a phone's dock go. If the stage is still much too low, so do the action
// bar and then the caption.
[[nodiscard]] ScreenLayout LayOutScreen(Vec2 size, const LayoutOptions& options);

// Lays out present mode and videos: a heading `heading_height` pixels high, the action bar, the
// stage beside the logs, and a caption across the whole width. It has no tabbed panel
// and no suggestion.
[[nodiscard]] ScreenLayout LayOutPresentation(Vec2 size, float heading_height,
                                              const LayoutOptions& options);

}  // namespace render::views
