// The buttons with which a page's question is answered.
#pragma once

#include <vector>

#include "render/state/view.h"

namespace render::views {

// All sizes are in pixels.
struct ChoiceStyle {
    Rect area{};           // The buttons are centered in its width.
    float text_width = 0;  // Up to three buttons are as wide as the text above them.
    float font_size = 0;   // The size of that text.
    bool shows_keys = false;
};

// Returns the height of all rows, including a gap after each.
[[nodiscard]] float ChoicesHeight(const View& view, const std::vector<Narration::Choice>& choices,
                                  const ChoiceStyle& style);
void DrawChoices(const View& view, Canvas& canvas, const std::vector<Narration::Choice>& choices,
                 const ChoiceStyle& style, float top);

}  // namespace render::views
