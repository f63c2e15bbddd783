// Lessons and scenarios after the user has zoomed in: the text grows in proportion and scrolls, and
// the picture grows only as far as it fits.
#pragma once

#include <cstddef>
#include <optional>

#include "render/state/view.h"

namespace render::views {

// Returns what `Theme::scale` would be at a zoom of 100%.
[[nodiscard]] float UnzoomedScale(const View& view);

// Returns the theme of a lesson's picture, or else of the main view in the latest layout.
[[nodiscard]] Theme PictureTheme(const View& view);

// The parts of a lesson's screen, in pixels.
struct LargeTextLayout {
    Rect title_bar{};
    Rect picture{};
    Rect text{};
};
// Returns the layout if `NeedsLargeTextLayout`, and otherwise nullopt.
// The text is beside the picture, or below it in a window in portrait orientation. Where it is
// HTML, the picture has the whole canvas.
[[nodiscard]] std::optional<LargeTextLayout> LayOutLargeText(const View& view);

// Returns a copy of `view` that draws with `theme`, which must outlive it.
[[nodiscard]] View WithTheme(const View& view, const Theme& theme);

// Begins a panel like `BeginPanel`, which scrolls back to its top whenever `content_key` changes.
// While its content is too tall, the up and down keys scroll it and do nothing else.
void BeginScrollingText(const View& view, const char* id, const Rect& rect,
                        std::size_t content_key);
// Ends that panel. Its content ends at y = `bottom`, in the coordinates in which it was drawn.
void EndScrollingText(float bottom);

}  // namespace render::views
