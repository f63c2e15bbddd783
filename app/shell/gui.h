// `Gui`: a Dear ImGui context with the program's fonts, drawn with OpenGL or in software.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "imgui.h"
#include "render/widgets/theme.h"

namespace app::shell {

// Merges the glyphs that the most recently added ImGui font lacks into it. `share` is the em size
// divided by that font's line height; `strong` selects bold.
using MergeGlyphs = void (*)(float share, bool strong);
// Makes later calls of `LoadFonts` use `merge` instead of the embedded Chinese fonts.
void SetFallbackGlyphs(MergeGlyphs merge);

// Adds the program's fonts to ImGui's atlas, each with a Chinese fallback. A font that is not
// embedded stays null; ImGui's default font then stands in for the regular one. `serif` selects
// serif fonts, for figures. REQUIRES: a current ImGui context.
[[nodiscard]] render::UiFonts LoadFonts(float scale, bool serif = false);

// Draws ImGui's current draw data on the CPU, as an image of `width` by `height` pixels, and
// answers ImGui's texture requests. The textures have one alpha byte per pixel.
using SoftwareRenderer = std::function<void(int width, int height)>;

// Makes `context` current, and the one that is current now current again at the end of the scope.
class ImguiContextScope {
  public:
    explicit ImguiContextScope(ImGuiContext* context = ImGui::GetCurrentContext()) {
        ImGui::SetCurrentContext(context);
    }
    ~ImguiContextScope() { ImGui::SetCurrentContext(previous_context_); }
    ImguiContextScope(const ImguiContextScope&) = delete;
    ImguiContextScope& operator=(const ImguiContextScope&) = delete;

  private:
    ImGuiContext* previous_context_ = ImGui::GetCurrentContext();
};

// Owns an ImGui context, its fonts and its renderer. The context becomes current if no other is.
class Gui {
  public:
    // Draws with `software_renderer`, or with OpenGL if that is empty.
    // REQUIRES: if the renderer calls OpenGL, a 3.3 core context is current and has been loaded.
    explicit Gui(float scale, SoftwareRenderer software_renderer = {});
    ~Gui();
    Gui(const Gui&) = delete;
    Gui& operator=(const Gui&) = delete;

    // Whether the renderer was initialized. If not, no other method may be called.
    [[nodiscard]] bool ok() const { return ok_; }
    [[nodiscard]] const render::UiFonts& fonts() const { return fonts_; }
    [[nodiscard]] ImGuiContext* context() const { return context_; }

    // This and `Draw` require that the context is current.
    void NewFrame();
    // Replaces the contents of the current framebuffer with the frame. `width` and `height` are in
    // pixels. REQUIRES: `ImGui::Render` has been called.
    void Draw(int width, int height);

  private:
    SoftwareRenderer software_renderer_;
    ImGuiContext* context_;
    render::UiFonts fonts_{};
    bool ok_ = false;
};

// Returns the pixels of the OpenGL framebuffer as red, green, blue and alpha bytes, bottom row
// first. REQUIRES: the window's OpenGL context is current.
[[nodiscard]] std::vector<std::uint8_t> ReadFramebuffer(int width, int height);

}  // namespace app::shell
