// Tests the CPU rasterizer: coverage, blending, clipping, and that partial redraws are exact.
#include "app/export/images/rasterizer.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "app/export/images/headless_imgui.h"
#include "app/export/images/offscreen.h"
#include "app/shell/frame.h"
#include "app/shell/main_loop.h"
#include "imgui.h"
#include "tests/translation_checks.h"

namespace app::rasterizer_test {

namespace {

using exports::PixelRect;
using exports::Rgb;

// An image of 100x70 pixels, which is not a whole number of tiles.
class Drawing {
  public:
    void Draw(const std::function<void(ImDrawList&)>& shapes) {
        imgui_.Frame([&] { shapes(*ImGui::GetForegroundDrawList()); });
        rasterizer_.Draw(*ImGui::GetDrawData());
    }
    [[nodiscard]] Rgb At(int x, int y) const {
        return rasterizer_.image().pixels[rasterizer_.image().IndexOf(x, y)];
    }
    [[nodiscard]] auto Count(Rgb color) const {
        return std::ranges::count(rasterizer_.image().pixels, color);
    }
    [[nodiscard]] const exports::Rasterizer& rasterizer() const { return rasterizer_; }

  private:
    exports::HeadlessImgui imgui_{{100, 70}, false};
    exports::Rasterizer rasterizer_{{100, 70}};
};

int AreaOf(std::span<const PixelRect> rects) {
    int area = 0;
    for (const PixelRect& rect : rects) area += (rect.right - rect.left) * (rect.bottom - rect.top);
    return area;
}

}  // namespace

TEST_CASE("rasterizer: a translucent rectangle blends each of its pixels once, within the clip") {
    Drawing drawing;
    drawing.Draw([](ImDrawList& list) {
        list.AddRectFilled({0, 0}, {100, 70}, IM_COL32(200, 100, 0, 255));
        // The diagonal that its two triangles share passes through pixel centers.
        list.AddRectFilled({10, 10}, {50, 50}, IM_COL32(0, 0, 255, 51));
        list.PushClipRect({60, 5}, {70, 25});
        list.AddRectFilled({-1e9F, -1e9F}, {1e9F, 1e9F}, IM_COL32_WHITE);
        list.PopClipRect();
    });
    CHECK(drawing.At(10, 10) == 0xA05033);
    CHECK(drawing.Count(0xA05033) == 40 * 40);
    CHECK(drawing.Count(0xFFFFFF) == 10 * 20);
    CHECK(drawing.Count(0xC86400) == 100 * 70 - 40 * 40 - 10 * 20);
}

TEST_CASE("rasterizer: gradients and anti-aliased edges are interpolated") {
    Drawing drawing;
    drawing.Draw([](ImDrawList& list) {
        const ImU32 red = IM_COL32(200, 0, 0, 255);
        list.AddRectFilledMultiColor({0, 0}, {100, 70}, IM_COL32_BLACK, red, red, IM_COL32_BLACK);
        list.AddCircleFilled({50.3F, 35.6F}, 20, IM_COL32(0, 0, 255, 255), 200);
    });
    for (int x = 0; x < 100; ++x) CHECK(drawing.At(x, 2) == static_cast<Rgb>(2 * x + 1) << 16U);
    double area = 0;
    for (const Rgb color : drawing.rasterizer().image().pixels) area += (color & 0xFFU) / 255.0;
    CHECK(std::abs(area - 3.14159 * 20 * 20) < 2);
}

TEST_CASE("rasterizer: only changed tiles are redrawn, and drawing order counts as a change") {
    Drawing drawing;
    const auto two_squares = [&](ImU32 first, ImU32 second) {
        drawing.Draw([=](ImDrawList& list) {
            for (const ImU32 color : {first, second}) list.AddRectFilled({2, 2}, {9, 9}, color);
            list.AddRectFilled({50, 50}, {90, 60}, IM_COL32_WHITE);
        });
        return AreaOf(drawing.rasterizer().damaged_rects());
    };
    const ImU32 red = IM_COL32(255, 0, 0, 255);
    const ImU32 green = IM_COL32(0, 255, 0, 255);
    CHECK(two_squares(red, green) == 100 * 70);
    CHECK(two_squares(red, green) == 0);
    CHECK(two_squares(green, red) == 16 * 16);
    CHECK(drawing.At(5, 5) == 0xFF0000);
    CHECK(two_squares(0, 0) == 16 * 16);
    CHECK(drawing.At(5, 5) == 0);
}

TEST_CASE("rasterizer: shapes and clip rectangles follow the origin and scale of the draw data") {
    exports::HeadlessImgui imgui({100, 70}, false);
    imgui.Frame([] {
        ImDrawList& list = *ImGui::GetForegroundDrawList();
        list.PushClipRect({0, 0}, {30, 25});
        list.AddRectFilled({20, 20}, {90, 60}, IM_COL32_WHITE);
        list.PopClipRect();
    });
    shell::ApplyZoom(*ImGui::GetDrawData(), {{10, 15}, {60, 50}}, {100, 105});
    exports::Rasterizer rasterizer({100, 105});
    rasterizer.Draw(*ImGui::GetDrawData());
    const exports::Image& image = rasterizer.image();
    CHECK(std::ranges::count(image.pixels, 0xFFFFFFU) == 20 * 15);
    CHECK(image.pixels[image.IndexOf(20, 15)] == 0xFFFFFF);
    CHECK(image.pixels[image.IndexOf(39, 29)] == 0xFFFFFF);
}

TEST_CASE("rasterizer: a frame can be drawn up to a command, and then completed") {
    exports::HeadlessImgui imgui({100, 70}, false);
    imgui.Frame([] {
        ImGui::GetBackgroundDrawList()->AddRectFilled({0, 0}, {10, 10}, IM_COL32_WHITE);
        ImDrawList& list = *ImGui::GetForegroundDrawList();
        list.AddCallback([](const ImDrawList*, const ImDrawCmd*) {}, nullptr);
        list.AddRectFilled({50, 50}, {70, 60}, IM_COL32_WHITE);
    });
    const ImDrawData& data = *ImGui::GetDrawData();
    const ImDrawCmd& callback = data.CmdLists.back()->CmdBuffer.front();
    REQUIRE((callback.UserCallback != nullptr));  // doctest cannot print a function pointer.

    exports::Rasterizer rasterizer({100, 70});
    rasterizer.Draw(data, &callback);
    CHECK(std::ranges::count(rasterizer.image().pixels, 0xFFFFFF) == 10 * 10);
    rasterizer.Draw(data);
    CHECK(std::ranges::count(rasterizer.image().pixels, 0xFFFFFF) == 10 * 10 + 20 * 10);
}

TEST_CASE("rasterizer: a new glyph in the font atlas redraws only its own tiles") {
    Drawing drawing;
    for (const char* const text : {"a", "a", "b"}) {
        drawing.Draw([=](ImDrawList& list) {
            list.AddRectFilled({0, 0}, {100, 70}, IM_COL32(0, 0, 99, 255));
            list.AddText({2, 0}, IM_COL32_WHITE, text);
        });
    }
    CHECK(AreaOf(drawing.rasterizer().damaged_rects()) == 16 * 16);
}

TEST_CASE("rasterizer: vertices that are not finite stay within their clip rectangle") {
    Drawing drawing;
    drawing.Draw([](ImDrawList& list) {
        list.PushClipRect({10, 10}, {20, 20});
        for (const float bad : {std::nanf(""), std::numeric_limits<float>::infinity()}) {
            list.PrimReserve(6, 4);
            list.PrimRectUV({5, 5}, {bad, 30}, {0, 0}, {1, bad}, IM_COL32_WHITE);
        }
        list.PopClipRect();
    });
    for (int i = 0; i < 100 * 70; ++i) {
        const bool inside = i % 100 / 10 == 1 && i / 100 / 10 == 1;
        if (!inside) REQUIRE(drawing.At(i % 100, i / 100) == 0);
    }
}

TEST_CASE("rasterizer: while an election plays, each partial redraw equals a complete one") {
    constexpr exports::PixelSize kSize{801, 451};
    constexpr int kFrames = 30;
    exports::OffscreenRenderer screen(kSize);
    core::Workspace workspace{core::LoadScript("leader-crash").value()};
    workspace.run().document().SetSpeed(raft::explain::FixedSpeed(0.1));
    workspace.run().document().PlayThrough();
    render::views::UiState ui;
    int redrawn = 0;
    for (int i = 0; i < kFrames; ++i) {
        workspace.Advance(100 * raft::sim::kMillisecond);
        screen.Frame(workspace, ui);
        exports::Rasterizer complete(kSize);
        complete.Draw(*ImGui::GetDrawData());
        const bool same = screen.Rasterize().pixels == complete.image().pixels;
        REQUIRE(same);
        redrawn += AreaOf(screen.damaged_rects());
    }
    CHECK(workspace.run().cluster().leader().has_value());
    CHECK(redrawn < kFrames * kSize.width * kSize.height * 3 / 4);
}

TEST_CASE("rasterizer: on a dense screen, partial redraws of the start page equal complete ones") {
    constexpr exports::PixelSize kSize{1200, 675};
    constexpr int kFrames = 40;
    exports::Rasterizer partial(kSize);
    int changed_frames = 0;
    int redrawn = 0;
    shell::Gui gui(1, [&](int width, int height) {
        exports::AcknowledgeTextures();
        partial.Draw(*ImGui::GetDrawData());
        exports::Rasterizer complete({width, height});
        complete.Draw(*ImGui::GetDrawData());
        const bool same = partial.image().pixels == complete.image().pixels;
        REQUIRE(same);
        changed_frames += partial.damaged_rects().empty() ? 0 : 1;
        redrawn += AreaOf(partial.damaged_rects());
    });
    ImGui::GetIO().DisplaySize = {960, 540};
    ImGui::GetIO().DisplayFramebufferScale = {1.25F, 1.25F};
    core::Workspace workspace{core::LoadScript("first-election").value()};
    render::views::UiState ui;
    workspace.OpenScreen(render::views::Screen::kStart);
    for (int i = 0; i < kFrames; ++i) {
        // Adds many glyphs to the atlas.
        if (i == kFrames / 2) ui.settings.language = kChinese;
        gui.NewFrame();
        shell::RunFrame(workspace, ui, gui.fonts(), {}, 200 * raft::sim::kMillisecond);
        ImGui::Render();
        gui.Draw(kSize.width, kSize.height);
    }
    CHECK(changed_frames > kFrames / 2);
    CHECK(redrawn < kFrames * kSize.width * kSize.height / 2);
}

}  // namespace app::rasterizer_test
