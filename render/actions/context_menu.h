// The drawn menu of a server, link, message, event or the cluster.
#pragma once

#include <vector>

#include "render/actions/menu_content.h"

namespace render::views {

// Draws the context menu for `UiState::menu_target`. Call before the panels.
void DrawMenu(const View& view);
// These draw at ImGui's cursor, and move it down. A row returns true if it was clicked, even if it
// is disabled.
bool DrawMenuRow(const View& view, const MenuRow& row, bool is_selected, float width);
void DrawMenuSeparator(const View& view, float width);
// A row that fills the width of a dialog's panel. Tab and Enter operate it too.
bool DrawDialogRow(const View& view, const MenuRow& row, bool is_selected = false);
[[nodiscard]] float MenuRowHeight(const View& view, const MenuRow& row, float width);

// From the last frame, to place menus.
struct LessonLayout {
    Rect illustration_area{};
};

// Draws a mouse pointer.
void DrawPointerArrow(Canvas& canvas, const Theme& theme, Vec2 tip, Color color);

}  // namespace render::views
