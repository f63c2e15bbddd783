// Renders one frame of a workspace with Dear ImGui, on any OpenGL context or in software.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/session/loop/platform.h"
#include "app/session/workspace/workspace.h"
#include "render/panels/panels.h"
#include "render/state/ui_state.h"
#include "render/widgets/theme.h"
#include "render/widgets/widgets.h"

namespace app::session {

// Merges the glyphs that the most recently added ImGui font lacks into it. `share` is the em size
// divided by that font's line height; `strong` selects bold.
using MergeGlyphs = void (*)(float share, bool strong);
// Makes later calls of `LoadFonts` use `merge` instead of the embedded Chinese fonts.
void SetFallbackGlyphs(MergeGlyphs merge);

// Adds the program's fonts to ImGui's atlas, each with a Chinese fallback. A font that is not
// embedded stays null; ImGui's default font then stands in for the regular one. `serif` selects
// serif fonts, for figures. REQUIRES: a current ImGui context.
[[nodiscard]] render::UiFonts LoadFonts(float scale, bool serif = false);

// Draws ImGui's current draw data without OpenGL, as an image of `width` by `height` pixels, and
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
    // REQUIRES: for OpenGL, a 3.3 core context is current, and its functions are loaded.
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
// first. REQUIRES: a `Gui` that draws with OpenGL exists.
[[nodiscard]] std::vector<std::uint8_t> ReadFramebuffer(int width, int height);

// Advances the workspace by `elapsed`, the wall-clock time since the last frame, steps its
// analyses, builds the whole UI and applies the intents. Call it between ImGui's `NewFrame` and
// `Render`.
void RunFrame(Workspace& workspace, views::UiState& ui, const render::UiFonts& fonts,
              const Platform& platform, raft::sim::Micros elapsed);

// Returns what the user would lose by quitting now, as a question; nullopt if nothing. A run that
// autosave keeps needs none, since the next start resumes it.
[[nodiscard]] std::optional<views::Confirmation> QuestionBeforeQuit(const Workspace& workspace,
                                                                    const views::UiState& ui);
// Asks that question or, if there is none, sets `Workspace::quit_requested`.
void RequestQuit(Workspace& workspace, views::UiState& ui);

// Like `RunFrame`, but builds the screen without its controls, and changes nothing in the
// workspace. It uses the slides that `RunFrame` has laid out and kept in `lecturer_ui`.
void DrawForAudience(Workspace& workspace, views::UiState& ui, views::UiState& lecturer_ui,
                     const render::UiFonts& fonts, const Platform& platform);

// Returns the caption that the next frame would show. Needs no ImGui context.
[[nodiscard]] std::string CaptionOf(Run& run, views::UiState& ui,
                                    const raft::LocalizedText& step = {});

// Like `RunFrame`, but builds a single view for a figure, and no time passes.
void RunFigureView(Run& run, views::UiState& ui, const render::UiContext& ui_context,
                   views::FigurePanel& panel, views::DrawView draw, const render::Rect& area);

}  // namespace app::session
