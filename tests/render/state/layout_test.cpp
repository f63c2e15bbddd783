// Tests that panels fill the window without overlapping, for a table of sizes and counts.
#include "render/state/layout.h"
#include "tests/render/headless.h"

#include <doctest/doctest.h>

#include <cstddef>
#include <vector>

namespace render::views::layout_test {

namespace {

float AreaOf(const Rect& rect) {
    return rect.width() * rect.height();
}

float ActionBar(float /*width*/) {
    return 52;
}

}  // namespace

TEST_CASE("layout: the parts tile the window without overlap") {
    for (const Vec2 window :
         {Vec2{390, 844}, Vec2{844, 390}, kMinWindowSize, Vec2{1280, 720}, Vec2{2560, 1440}}) {
        for (const std::size_t servers : {1U, 5U, 9U, 51U}) {
            for (unsigned parts = 0; parts < 8; ++parts) {
                INFO(window.x, " ", servers, " ", parts);
                const LayoutOptions options{.server_count = servers,
                                            .shows_side_panels = (parts & 1U) != 0,
                                            .narration_height = (parts & 2U) != 0 ? 100.0F : 0,
                                            .action_bar_height = ActionBar};
                const ScreenLayout layout = (parts & 4U) != 0
                                                ? LayOutPresentation(window, 40, options)
                                                : LayOutScreen(window, options);
                const std::vector<Rect> all{
                    layout.top_bar, layout.action_bar,   layout.main_view,   layout.caption,
                    layout.logs,    layout.tabbed_panel, layout.playback_bar};
                float area = 0;
                for (std::size_t i = 0; i < all.size(); ++i) {
                    area += AreaOf(all[i]);
                    for (std::size_t j = 0; j < i; ++j) CHECK_FALSE(all[i].Overlaps(all[j]));
                }
                CHECK(area == doctest::Approx(window.x * window.y));
                if (window.y >= 720) CHECK(layout.main_view.height() >= window.y / 3);
            }
        }
    }
}

TEST_CASE("layout: everything grows with the scale, and dragged sizes are clamped") {
    const ScreenLayout large = LayOutScreen({2560, 1440}, {.scale = 2});
    const ScreenLayout usual = LayOutScreen({1280, 720}, {});
    CHECK(large.top_bar.height() == doctest::Approx(2 * usual.top_bar.height()));
    CHECK(large.main_view.width() == doctest::Approx(2 * usual.main_view.width()).epsilon(0.01));

    const ScreenLayout greedy =
        LayOutScreen({1280, 720}, {.side_panel_width = 2000, .logs_height = 2000});
    CHECK(greedy.main_view.width() > 500);
    CHECK(greedy.tabbed_panel.height() > 200);
}

TEST_CASE("layout: the suggested scale is 1 on a small window and grows with it") {
    CHECK(SuggestedScale({1024, 768}) == doctest::Approx(1));
    CHECK(SuggestedScale({1280, 720}) == doctest::Approx(1));
    CHECK(SuggestedScale({1920, 1080}) == doctest::Approx(1.25));
    CHECK(SuggestedScale({3840, 2160}) > 1.5F);
}

TEST_CASE("layout: a small phone in landscape keeps the action bar and the caption") {
    const ScreenLayout layout = LayOutScreen({568, 320}, {.action_bar_height = [](float width) {
                                                 return width < 480 ? 102.0F : 54.0F;
                                             }});
    CHECK(layout.action_bar.height() > 0);
    CHECK(layout.caption.height() > 0);
    CHECK_FALSE(layout.action_bar.Overlaps(layout.tabbed_panel));
}

TEST_CASE("layout: a phone in landscape has the narration beside the stage") {
    const ScreenLayout layout =
        LayOutScreen({844, 390}, {.narration_height = 150, .action_bar_height = ActionBar});
    CHECK(layout.main_view.width() > 280);
    CHECK(layout.main_view.height() > 280);
    CHECK(layout.caption.min.x == layout.main_view.max.x);
}

TEST_CASE("layout: the caption keeps its share of a larger window") {
    const auto share_of = [](Vec2 window) {
        return LayOutScreen(window, {.scale = SuggestedScale(window)}).caption.height() / window.y;
    };
    CHECK(share_of({1920, 1080}) == doctest::Approx(share_of({1280, 720})));
}

}  // namespace render::views::layout_test
