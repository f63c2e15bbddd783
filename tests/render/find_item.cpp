// Sweeps the pointer along lines a few pixels apart and asks ImGui which item is hovered.
#include "tests/render/find_item.h"

#include <doctest/doctest.h>

#include <algorithm>

#include "imgui_internal.h"
#include "render/widgets/imgui_canvas.h"

namespace render::views {

namespace {

constexpr float kStrideX = 5;
constexpr float kStrideY = 6;

std::vector<ImGuiID> IdsOf(std::initializer_list<const char*> id) {
    std::vector<ImGuiID> ids;
    for (ImGuiWindow* window : ImGui::GetCurrentContext()->Windows) {
        if (!window->Active) continue;
        ImGuiID hash = window->ID;
        for (const char* part : id) hash = ImHashStr(part, 0, hash);
        ids.push_back(hash);
    }
    return ids;
}

}  // namespace

std::optional<Vec2> FindItem(HeadlessScreen& screen, const Rect& area,
                             std::initializer_list<const char*> id) {
    screen.Frame();
    const std::vector<ImGuiID> ids = IdsOf(id);
    const auto columns = static_cast<int>(area.width() / kStrideX);
    const auto rows = static_cast<int>(area.height() / kStrideY);
    // Most items are large: every eighth point first, then those between.
    for (int step = 8; step >= 1; step /= 2) {
        for (int row = 0; row <= rows; row += step) {
            for (int column = 0; column <= columns; column += step) {
                const bool seen = step < 8 && row % (2 * step) == 0 && column % (2 * step) == 0;
                const Vec2 at = area.min + Vec2{(static_cast<float>(column) + 0.5F) * kStrideX,
                                                (static_cast<float>(row) + 0.5F) * kStrideY};
                if (seen || !area.Contains(at)) continue;
                screen.MoveTo(at);
                screen.Frame();
                const ImGuiID under = ImGui::GetCurrentContext()->HoveredId;
                if (under == 0 || std::find(ids.begin(), ids.end(), under) == ids.end()) continue;
                return at;
            }
        }
    }
    return std::nullopt;
}

std::vector<Intent> ClickItem(HeadlessScreen& screen, const Rect& area,
                              std::initializer_list<const char*> id) {
    const std::optional<Vec2> found = FindItem(screen, area, id);
    INFO("item: ", std::string(*(id.end() - 1)));
    REQUIRE(found.has_value());
    return screen.Click(*found);
}

Rect WindowRect(const char* name) {
    const ImGuiWindow* window = ImGui::FindWindowByName(name);
    if (window == nullptr || !window->Active) return {};
    const Vec2 corner = FromImgui(window->Pos);
    return {corner, corner + FromImgui(window->Size)};
}

}  // namespace render::views
