// Acts as ImGui's renderer backend. Textures stay in ImGui's memory, so nothing is uploaded.

#include "app/export/images/headless_imgui.h"

#include "app/shell/gui.h"
#include "render/widgets/imgui_canvas.h"

namespace app::exports {

namespace {

void MarkDestroyed(ImTextureData& texture) {
    texture.SetTexID(ImTextureID_Invalid);
    texture.SetStatus(ImTextureStatus_Destroyed);
}

}  // namespace

void AcknowledgeTextures() {
    for (ImTextureData* texture : ImGui::GetPlatformIO().Textures) {
        if (texture->Status == ImTextureStatus_WantDestroy) {
            MarkDestroyed(*texture);
        } else if (texture->Status != ImTextureStatus_OK) {
            texture->SetTexID(static_cast<ImTextureID>(texture->UniqueID));
            texture->SetStatus(ImTextureStatus_OK);
        }
    }
}

HeadlessImgui::HeadlessImgui(render::Vec2 size, bool serif, float scale)
    : previous_context_(ImGui::GetCurrentContext()), context_(ImGui::CreateContext()) {
    ImGui::SetCurrentContext(context_);
    ImGuiIO& io = ImGui::GetIO();
    io.IniFilename = nullptr;
    io.LogFilename = nullptr;
    io.DisplaySize = render::ToImgui(size);
    io.BackendFlags |= ImGuiBackendFlags_RendererHasTextures;
    io.Fonts->TexDesiredFormat = ImTextureFormat_Alpha8;
    fonts_ = shell::LoadFonts(scale, serif);
    fonts_.text_log = &text_log_;
}

HeadlessImgui::~HeadlessImgui() {
    if (ImGui::GetCurrentContext() != context_) previous_context_ = ImGui::GetCurrentContext();
    ImGui::SetCurrentContext(context_);
    for (ImTextureData* texture : ImGui::GetPlatformIO().Textures) MarkDestroyed(*texture);
    ImGui::DestroyContext();
    ImGui::SetCurrentContext(previous_context_);
}

void HeadlessImgui::Frame(const std::function<void()>& draw, float seconds) {
    ImGui::SetCurrentContext(context_);
    ImGui::GetIO().DeltaTime = seconds;
    ImGui::NewFrame();
    draw();
    ImGui::Render();
    AcknowledgeTextures();
}

}  // namespace app::exports
