// Tests that panels fill the window without overlapping, for a table of sizes and counts.
#include "render/views/layout.h"

#include <doctest/doctest.h>

#include <array>
#include <utility>
#include <vector>

#include "render/views/stage/ring_layout.h"
#include "render/widgets/theme.h"

namespace render::views::layout_test {

namespace {

constexpr std::array<Vec2, 4> kWindows{kMinWindowSize, Vec2{1280, 720}, Vec2{1920, 1080},
                                       Vec2{2560, 1440}};

std::vector<Rect> PanelsOf(const ScreenLayout& layout) {
    std::vector<Rect> panels{layout.top,  layout.story,     layout.stage,
                             layout.dock, layout.inspector, layout.transport};
    if (layout.timeline.height() > 0) panels.push_back(layout.timeline);
    return panels;
}

}  // namespace

TEST_CASE("layout: panels tile the window without overlap") {
    bool with_timeline = true;
    for (const Vec2 window : kWindows) {
        // Twice each: with the timeline and without.
        for (const std::size_t servers : {1U, 1U, 5U, 5U, 9U, 9U, 51U, 51U}) {
            CAPTURE(window.x);
            CAPTURE(servers);
            LayoutOptions options;
            options.servers = servers;
            options.timeline = std::exchange(with_timeline, !with_timeline);
            const ScreenLayout layout = LayOutScreen(window, options);
            const std::vector<Rect> panels = PanelsOf(layout);
            CHECK(panels.size() == (options.timeline ? 7 : 6));
            float area = 0;
            for (std::size_t i = 0; i < panels.size(); ++i) {
                CHECK(panels[i].width() > 0);
                CHECK(panels[i].height() > 0);
                area += panels[i].width() * panels[i].height();
                for (std::size_t j = i + 1; j < panels.size(); ++j) {
                    CHECK_FALSE(panels[i].Overlaps(panels[j]));
                }
            }
            CHECK(area == doctest::Approx(window.x * window.y));
            CHECK(layout.inspector.height() > 200);
            CHECK_FALSE(layout.ring.Overlaps(layout.legend));
        }
    }
}

TEST_CASE("layout: the ring keeps a third of the height, and a readable font size") {
    constexpr std::array<Vec2, 9> kAll{Vec2{1024, 768},  Vec2{1280, 720},  Vec2{1280, 800},
                                       Vec2{1366, 768},  Vec2{1600, 900},  Vec2{1920, 1080},
                                       Vec2{1920, 1200}, Vec2{2560, 1440}, Vec2{3840, 2160}};
    for (const Vec2 window : kAll) {
        for (const float factor : {0.5F, 1.0F, 1.25F, 1.5F, 2.0F, 2.5F, 3.0F}) {
            for (const ThemeKind kind : {ThemeKind::kLight, ThemeKind::kProjector}) {
                for (unsigned panels = 0; panels < 64; ++panels) {
                    const Theme theme = ThemeWithin(window, kind, SuggestedScale(window) * factor);
                    LayoutOptions options{.scale = theme.scale};
                    const auto on = [&](unsigned bit) { return (panels >> bit & 1U) != 0; };
                    options.far = kind == ThemeKind::kProjector;
                    options.legend = on(0);
                    options.timeline = on(1);
                    options.story = on(2);
                    options.dock = options.inspector = on(3);
                    options.caption = on(4);
                    options.alone = on(5);
                    const ScreenLayout layout = LayOutScreen(window, options);
                    INFO(window.x, " ", factor, " ", static_cast<int>(kind), " ", panels);
                    CHECK(layout.ring.height() >= window.y / 3);
                    if (kind != ThemeKind::kProjector || factor != 1) continue;
                    const RingLayout ring =
                        LayOutRing(layout.ring, 5, theme.scale, {.large = true});
                    CHECK(ring.node_radius * kTermFontRatio >= window.y / 40);
                }
            }
        }
    }
}

TEST_CASE("layout: everything grows with the scale, and panel widths are clamped") {
    LayoutOptions twice;
    twice.scale = 2;
    const ScreenLayout large = LayOutScreen({2560, 1440}, twice);
    const ScreenLayout usual = LayOutScreen({1280, 720}, {});
    CHECK(large.top.height() == doctest::Approx(2 * usual.top.height()));
    CHECK(large.stage.width() == doctest::Approx(2 * usual.stage.width()).epsilon(0.01));

    LayoutOptions greedy;
    greedy.left_width = 2000;
    greedy.right_width = 2000;
    CHECK(LayOutScreen({1280, 720}, greedy).stage.width() > 250);
    CHECK(LayOutScreen({1280, 720}, {}).legend.height() > 0);
    LayoutOptions bare;
    bare.legend = false;
    CHECK(LayOutScreen({1280, 720}, bare).ring.height() > usual.ring.height());
}

TEST_CASE("layout: the timeline grows with the window, and its height is clamped") {
    const auto height = [](Vec2 window, float wish) {
        LayoutOptions options;
        options.scale = SuggestedScale(window);
        options.timeline_height = wish;
        return LayOutScreen(window, options).timeline.height();
    };
    CHECK(height({1280, 720}, 0) == doctest::Approx(150).epsilon(0.05));
    CHECK(height({1600, 900}, 0) == doctest::Approx(235).epsilon(0.06));
    CHECK(height({1280, 720}, 200) == doctest::Approx(200));
    CHECK(height({1280, 720}, 2000) < 400);
    CHECK(height({1280, 720}, 1) >= 100);
}

TEST_CASE("layout: the suggested scale is 1 on a small window and grows with it") {
    CHECK(SuggestedScale({1024, 768}) == doctest::Approx(1));
    CHECK(SuggestedScale({1280, 720}) == doctest::Approx(1));
    CHECK(SuggestedScale({1920, 1080}) == doctest::Approx(1.25));
    CHECK(SuggestedScale({3840, 2160}) > 1.5F);
}

}  // namespace render::views::layout_test
