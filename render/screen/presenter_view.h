// The presenter view: what the lecturer's window shows around the current slide.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "render/course/slide.h"
#include "render/state/ui_state.h"

namespace render::views {

// All rectangles are relative to the top left corner of the current slide, so that `DrawScreen`
// can draw the slide as if it were the whole display.
struct PresenterLayout {
    float unit = 1;  // Pixels per pixel of a 1280x720 window.
    Rect window{};   // Its corner has negative coordinates.
    Rect slide{};
    Rect next_slide{};
    Rect notes{};
    Rect buttons{};
    Rect clocks{};
};
[[nodiscard]] PresenterLayout LayOutPresenterView(Vec2 window);

struct PresenterContent {
    bool is_projected = true;          // The class sees the same screen as the lecturer.
    std::size_t slide_number = 0;      // 0 for the title slide.
    std::size_t slide_count = 0;       // 0 if the script has no slides.
    std::vector<std::string> notes{};  // Paragraphs.
    // Null after the last slide, and if the next one cannot be drawn.
    std::shared_ptr<const SlideContent> next_slide{};
    std::int64_t elapsed_seconds = 0;
    std::string time_of_day{};
    bool was_blank = false;  // `UiState::is_screen_blank` at the start of this frame.
};

// Draws everything but the current slide. A button acts by queueing its key for the next frame.
// Returns whether the user has reset the elapsed time.
[[nodiscard]] bool DrawPresenterView(const UiFonts& fonts, UiState& ui,
                                     const PresenterLayout& layout,
                                     const PresenterContent& content);

}  // namespace render::views
