// Locates ImGui items by id, by sweeping the pointer across the screen.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

#include "tests/render/headless.h"

namespace render::views {

// Returns a point inside the item with the given id path, outermost part first, such as
// {"branches", "what-if", "###switch"}. The item may be in any window. Returns nullopt if the item
// is not in `area` or is covered.
[[nodiscard]] std::optional<Vec2> FindItem(HeadlessScreen& screen, const Rect& area,
                                           std::initializer_list<const char*> id);

// Clicks the item. Fails the test if it is not found.
std::vector<Intent> ClickItem(HeadlessScreen& screen, const Rect& area,
                              std::initializer_list<const char*> id);

// Returns the named window's rectangle, or an empty one if there is no such window.
[[nodiscard]] Rect WindowRect(const char* name);

}  // namespace render::views
