// Connects a run to a headless ImGui context and the rasterizer.

#include "app/export/images/offscreen.h"

#include "app/export/figures/figure_files.h"
#include "app/shell/frame.h"
#include "imgui.h"
#include "render/state/layout.h"

namespace app::exports {

namespace {

render::Vec2 ToVec2(PixelSize size) {
    return {static_cast<float>(size.width), static_cast<float>(size.height)};
}

}  // namespace

OffscreenRenderer::OffscreenRenderer(PixelSize size)
    : scale_(views::SuggestedScale(ToVec2(size))),
      imgui_(ToVec2(size), /*serif=*/false, scale_),
      rasterizer_(size),
      platform_(DesktopPlatform()) {}

void OffscreenRenderer::Frame(core::Workspace& workspace, views::UiState& ui, float seconds) {
    ui.scale = scale_ * ui.settings.user_ui_scale;
    imgui_.Frame([&] { shell::RunFrame(workspace, ui, imgui_.fonts(), platform_, 0); }, seconds);
}

const Image& OffscreenRenderer::Rasterize() {
    rasterizer_.Draw(*ImGui::GetDrawData());
    return rasterizer_.image();
}

Image DrawOffscreen(core::Workspace& workspace, views::UiState& ui, PixelSize size,
                    std::vector<raft::LocalizedText>* warnings) {
    OffscreenRenderer screen(size);
    // The layout, such as the number of log columns, settles in the second frame.
    constexpr int kFrames = 3;
    for (int i = 0; i < kFrames; ++i) screen.Frame(workspace, ui);
    if (warnings != nullptr) *warnings = screen.TextWarnings();
    return screen.Rasterize();
}

}  // namespace app::exports
