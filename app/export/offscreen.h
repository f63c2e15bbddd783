// Runs the user interface without a window or a graphics driver, for screenshots and videos.
#pragma once

#include <span>

#include "app/export/headless_imgui.h"
#include "app/export/image.h"
#include "app/export/rasterizer.h"
#include "app/session/platform.h"
#include "app/session/session.h"
#include "render/views/ui_state.h"

namespace app::exports {

namespace views = render::views;

// Runs the whole UI for any number of frames. Its ImGui context is current while it exists.
class OffscreenRenderer {
  public:
    explicit OffscreenRenderer(PixelSize size);

    // Runs one frame, `real` after the previous one, and applies its intents. Nothing is
    // rasterized.
    void Frame(session::Session& session, views::UiState& ui, raft::sim::Micros real = 0);
    // Rasterizes the last frame. The next call updates the same image. REQUIRES: a frame has run.
    [[nodiscard]] const Image& Picture();
    // The regions that the last call of `Picture` redrew; see `Rasterizer::damage`.
    [[nodiscard]] std::span<const PixelRect> damage() const { return rasterizer_.damage(); }

  private:
    float scale_;  // The UI scale that suits the size.
    HeadlessImgui imgui_;
    Rasterizer rasterizer_;
    session::Platform platform_;
};

// Returns a screenshot of the session in its current state. No time passes.
[[nodiscard]] Image DrawOffscreen(session::Session& session, views::UiState& ui, PixelSize size);

}  // namespace app::exports
