// Tests the contrast of what the views draw besides text (WCAG 1.4.11), in every theme.
#include <doctest/doctest.h>

#include <cstdint>
#include <optional>
#include <string>

#include "render/picture/parts/annotations.h"
#include "render/picture/picture.h"
#include "render/widgets/imgui_canvas.h"
#include "tests/render/color_metrics.h"
#include "tests/render/headless.h"
#include "tests/render/recording_canvas.h"

namespace render::views::contrast_test {

namespace {

constexpr double kVisible = 3;

// Returns the contrast of `ink`, which may be translucent, with the opaque `ground` behind it.
double ContrastOn(Color ground, Color ink) {
    return Contrast(Mix(ground, {ink.r, ink.g, ink.b}, static_cast<float>(ink.a) / 255), ground);
}

Color ColorOf(ImU32 packed) {
    const auto channel = [&](int shift) { return static_cast<std::uint8_t>(packed >> shift); };
    return {channel(IM_COL32_R_SHIFT), channel(IM_COL32_G_SHIFT), channel(IM_COL32_B_SHIFT),
            channel(IM_COL32_A_SHIFT)};
}

// Returns the bounding box of the last frame's vertices in the top window that have `color`.
Rect BoundsInTopWindow(Color color, const Rect& within) {
    std::optional<Rect> bounds;
    const ImDrawData& data = *ImGui::GetDrawData();
    for (const ImDrawVert& vertex : data.CmdLists.back()->VtxBuffer) {
        const Vec2 at = FromImgui(vertex.pos);
        if (ColorOf(vertex.col) == color && within.Contains(at))
            bounds = Union(bounds.value_or(Rect{at, at}), {at, at});
    }
    return bounds.value_or(Rect{});
}

}  // namespace

TEST_CASE("contrast: every line and arc of the cluster picture stands out from the stage") {
    // Lost messages fade away.
    using enum raft::MessageType;
    const FigureSettings without_messages{
        .hidden_messages = {
            {kRequestVote}, {kRequestVoteReply}, {kAppendEntries}, {kAppendEntriesReply}}};
    for (const ThemeKind kind : kThemeKinds) {
        for (const std::string servers : {"3", "7", "25"}) {
            CAPTURE(NameOf(kind));
            CAPTURE(servers);
            HeadlessScreen screen;
            screen.ui.settings.theme = kind;
            screen.ui.settings.reduced_motion = true;
            screen.Play("cluster " + servers +
                        "\ntimeout S1\nrun until leader S1\ncrash S3\ncut S1 S2\nrun 30ms\n");
            screen.app_state.focused_event = nullptr;
            screen.app_state.figure_settings = &without_messages;
            RecordingCanvas paper;
            screen.DrawOn(paper, [](const View& view) { DrawRing(view, {{0, 0}, {900, 700}}); });
            const Theme theme = MakeTheme(kind);
            int checked_count = 0;
            for (const Shape& shape : paper.shapes()) {
                const bool is_line = shape.kind == ShapeKind::kLine ||
                                     shape.kind == ShapeKind::kPolyline ||
                                     shape.kind == ShapeKind::kArc;
                // These clear the space around another shape, or lie on a solid one.
                if (!is_line || shape.color == theme.stage_fill ||
                    shape.color == theme.panel_fill || shape.color == theme.text_on_accent)
                    continue;
                CHECK(ContrastOn(theme.stage_fill, shape.color) >= kVisible);
                checked_count += 1;
            }
            CHECK(checked_count > 5);
        }
    }
}

TEST_CASE("contrast: text fields and scroll bars have a visible edge") {
    for (const ThemeKind kind : kThemeKinds) {
        CAPTURE(NameOf(kind));
        const HeadlessScreen screen;
        ApplyStyle(MakeTheme(kind));
        const auto color = [](ImGuiCol role) { return ColorOf(ImGui::GetColorU32(role)); };
        CHECK(ImGui::GetStyle().FrameBorderSize >= 1);
        for (const ImGuiCol ground : {ImGuiCol_WindowBg, ImGuiCol_PopupBg, ImGuiCol_FrameBg}) {
            for (const ImGuiCol edge : {ImGuiCol_Border, ImGuiCol_ScrollbarGrab})
                CHECK(ContrastOn(color(ground), color(edge)) >= kVisible);
        }
    }
}

TEST_CASE("contrast: the row that the arrow keys select in a menu is outlined") {
    for (const ThemeKind kind : kThemeKinds) {
        for (const char* menu : {"Menu", "Tools", "Command palette", ""}) {
            CAPTURE(NameOf(kind));
            CAPTURE(std::string(menu));
            HeadlessScreen screen;
            screen.ui.settings.theme = kind;
            screen.Play("cluster 3\n");
            *menu != '\0' ? screen.Run(menu) : screen.Click(screen.Ring().node_centers.at(0), 1);
            screen.Frame();
            screen.Press(ImGuiKey_DownArrow);
            const Theme theme = MakeTheme(kind);
            const Rect row = BoundsInTopWindow(theme.accent_soft, {{0, 0}, {1280, 720}});
            REQUIRE(row.width() > 50);
            const Rect outline = BoundsInTopWindow(theme.accent, row.Inset(-3));
            CHECK(outline.width() > row.width() - 6);
            CHECK(outline.height() > row.height() - 6);
            CHECK(Contrast(theme.accent, theme.accent_soft) >= kVisible);
        }
    }
}

}  // namespace render::views::contrast_test
