// A Dear ImGui context that needs neither a window nor a graphics driver.
#pragma once

#include <functional>

#include "imgui.h"
#include "render/widgets/geometry.h"
#include "render/widgets/text_log.h"
#include "render/widgets/theme.h"

namespace app::exports {

// Answers the texture requests of the current ImGui context, for a renderer that reads the pixels
// from ImGui's memory. Call it after `ImGui::Render`. A texture keeps its id when glyphs are added
// to it, because ImGui writes only to regions that no triangle has used.
void AcknowledgeTextures();

// Owns an ImGui context, which the constructor and `Frame` make current. If it is still current in
// the destructor, the previous one is restored.
class HeadlessImgui {
  public:
    // `size` is in pixels. `serif` and `scale` are passed to `shell::LoadFonts`.
    HeadlessImgui(render::Vec2 size, bool serif, float scale = 1);
    ~HeadlessImgui();
    HeadlessImgui(const HeadlessImgui&) = delete;
    HeadlessImgui& operator=(const HeadlessImgui&) = delete;

    [[nodiscard]] const render::UiFonts& fonts() const { return fonts_; }

    // Has all texts that were drawn or measured with `fonts()`.
    [[nodiscard]] const render::TextLog& text_log() const { return text_log_; }
    [[nodiscard]] std::vector<raft::LocalizedText> TextWarnings() const {
        return text_log_.Warnings(fonts_);
    }

    // Calls `draw` inside one frame that lasts `seconds` > 0. `ImGui::GetDrawData` then holds the
    // result. Its textures have one alpha byte per pixel, and are acknowledged.
    void Frame(const std::function<void()>& draw, float seconds = 1.0F / 60);

  private:
    ImGuiContext* previous_context_;  // Possibly in the middle of a frame; may be null.
    ImGuiContext* context_;
    render::TextLog text_log_{};
    render::UiFonts fonts_{};
};

}  // namespace app::exports
