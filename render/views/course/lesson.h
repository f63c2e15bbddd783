// The parts of the lesson screen that are shared between source files.
#pragma once

#include <vector>

#include "render/views/view.h"

namespace render::views {

// Screen positions from the last frame, used to place menus and the "show me" pointer.
struct LessonLayout {
    Rect picture{};
    std::vector<Vec2> servers{};  // Centers by slot; empty if no ring is shown.
    std::vector<Vec2> choices{};
};

// Returns whether `across` is as narrow as a phone in portrait orientation.
[[nodiscard]] inline bool IsNarrow(const Rect& across, const Theme& theme) {
    return across.width() < 640 * theme.scale;
}

// Returns the verdict's label, such as "Right." or "Wrong."; empty for `kNone`.
[[nodiscard]] MsgId WordsOf(Narration::Verdict verdict);
// Draws the editor for a question whose answer is constructed. REQUIRES: `Narration::build` is set.
void DrawAnswerBuilder(const View& view, const Rect& area);
// Draws the trade-off of the election timeout (needless elections against downtime), with sliders.
void DrawTimeoutTradeoff(const View& view, const Rect& area);
// Animates the pointer and the menu for "show me". REQUIRES: `Narration::shown` is set.
void DrawShownStep(const View& view);

}  // namespace render::views
