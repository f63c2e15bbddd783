// Runs the user interface without a window or a graphics driver, for screenshots and videos.
#pragma once

#include <span>

#include "app/core/workspace/workspace.h"
#include "app/export/images/headless_imgui.h"
#include "app/export/images/image.h"
#include "app/export/images/rasterizer.h"
#include "app/shell/platform.h"
#include "render/state/ui_state.h"

namespace app::exports {

namespace views = render::views;

// Runs the whole UI for any number of frames. See `HeadlessImgui` for its ImGui context.
class OffscreenRenderer {
  public:
    explicit OffscreenRenderer(PixelSize size);

    // Runs one frame and applies its intents. Animations advance by `seconds` > 0, but no simulated
    // time passes. Nothing is rasterized.
    void Frame(core::Workspace& workspace, views::UiState& ui, float seconds = 1.0F / 60);
    // Rasterizes the last frame. The next call updates the same image. REQUIRES: a frame has run.
    const Image& Rasterize();
    // The result of the last call of `Rasterize`.
    [[nodiscard]] const Image& image() const { return rasterizer_.image(); }
    [[nodiscard]] std::vector<raft::LocalizedText> TextWarnings() const {
        return imgui_.TextWarnings();
    }
    // The regions that the last call of `Rasterize` redrew; see `Rasterizer::damaged_rects`.
    [[nodiscard]] std::span<const PixelRect> damaged_rects() const {
        return rasterizer_.damaged_rects();
    }

  private:
    float scale_;  // The UI scale that suits the size.
    HeadlessImgui imgui_;
    Rasterizer rasterizer_;
    shell::Platform platform_;
};

// Returns a screenshot of the run in its current state. No time passes. Sets `warnings`, unless
// that is null, to those about its texts.
[[nodiscard]] Image DrawOffscreen(core::Workspace& workspace, views::UiState& ui, PixelSize size,
                                  std::vector<raft::LocalizedText>* warnings = nullptr);

}  // namespace app::exports
