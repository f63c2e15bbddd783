// Tests zooming and full screen.
//
// Zooming must keep the point under the pointer fixed, stay on screen and converge. Full screen
// must choose the monitor that the window is on.
#include "app/desktop/monitors.h"
#include "app/shell/main_loop.h"

#include <doctest/doctest.h>

#include <array>

#include "imgui.h"

namespace app::zoom_test {

TEST_CASE("zoom: what is under the pointer stays under it, so clicks stay right") {
    const render::Vec2 size{1280, 720};
    constexpr std::array<render::Vec2, 4> kPointers{{{0, 0}, {640, 360}, {1279, 100}, {30, 719}}};
    constexpr std::array<float, 4> kFactors{1, 1.5F, 2, 3};
    for (const float zoom : kFactors) {
        for (const render::Vec2 pointer : kPointers) {
            const render::Rect part = shell::ZoomedRegion(size, pointer, zoom);
            CHECK(part.min.x >= 0);
            CHECK(part.max.x <= size.x + 0.01F);
            CHECK(part.max.y <= size.y + 0.01F);
            CHECK(part.width() == doctest::Approx(size.x / zoom));
            // Where that point of the screen is drawn.
            CHECK((pointer.x - part.min.x) * zoom == doctest::Approx(pointer.x));
            CHECK((pointer.y - part.min.y) * zoom == doctest::Approx(pointer.y));
        }
    }
    // ImGui reports a missing pointer as a position far off screen.
    CHECK(shell::ZoomedRegion(size, {-1e9F, -1e9F}, 2).min.x == 0);
}

TEST_CASE("zoom: it animates and converges, or jumps with reduced motion") {
    shell::Zoom zoom;
    CHECK(zoom.font_density() == 1);
    zoom.AnimateTowards(2, 0.016F, false);
    CHECK(zoom.factor() > 1);
    CHECK(zoom.factor() < 1.5F);
    CHECK(zoom.is_animating());
    for (int i = 0; i < 60; ++i) zoom.AnimateTowards(2, 0.016F, false);
    CHECK(zoom.factor() == 2);
    CHECK_FALSE(zoom.is_animating());
    CHECK(zoom.font_density() == 2);
    zoom.AnimateTowards(1, 0.016F, true);
    CHECK(zoom.factor() == 1);
    CHECK_FALSE(zoom.is_animating());
}

TEST_CASE("zoom: an enlarged frame fills the same framebuffer") {
    ImDrawData data;
    shell::ApplyZoom(data, shell::ZoomedRegion({1280, 720}, {900, 20}, 3), {2560, 1440});
    CHECK(static_cast<int>(data.DisplaySize.x * data.FramebufferScale.x) == 2560);
    CHECK(static_cast<int>(data.DisplaySize.y * data.FramebufferScale.y) == 1440);
    CHECK(data.DisplayPos.x == doctest::Approx(600));
}

TEST_CASE("full screen: the monitor is the one that shows most of the window") {
    const desktop::Area window{1800, 100, 400, 300};
    CHECK(desktop::Overlap(window, {0, 0, 1920, 1080}) == 120L * 300);
    CHECK(desktop::Overlap(window, {1920, 0, 1920, 1080}) == 280L * 300);
    CHECK(desktop::Overlap(window, {0, 2000, 100, 100}) == 0);
}

}  // namespace app::zoom_test
