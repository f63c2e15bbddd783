// Runs Dear ImGui without a GPU: texture uploads are acknowledged and discarded.
#pragma once

#include "imgui.h"

// Makes the next click a single one, as a pause would, without letting time pass.
inline void PauseBetweenClicks() {
    ImGui::GetIO().MouseClickedTime[ImGuiMouseButton_Left] = -1000;
}

// Owns one ImGui context for its lifetime.
class NullBackend {
  public:
    NullBackend(float width, float height) {
        ImGui::CreateContext();
        ImGuiIO& io = ImGui::GetIO();
        io.IniFilename = nullptr;
        io.LogFilename = nullptr;
        io.DisplaySize = {width, height};
        io.DeltaTime = 1.0F / 60;
        io.BackendFlags |= ImGuiBackendFlags_RendererHasTextures;
        io.BackendFlags |= ImGuiBackendFlags_RendererHasVtxOffset;
    }
    ~NullBackend() {
        AcknowledgeTextures(true);
        ImGui::DestroyContext();
    }
    NullBackend(const NullBackend&) = delete;
    NullBackend& operator=(const NullBackend&) = delete;

    // Acknowledges pending texture requests. Call after each frame.
    static void AcknowledgeTextures(bool at_end = false) {
        for (ImTextureData* texture : ImGui::GetPlatformIO().Textures) {
            const bool gone = at_end || texture->Status == ImTextureStatus_WantDestroy;
            texture->SetTexID(gone ? ImTextureID_Invalid : ImTextureID{1});
            texture->SetStatus(gone ? ImTextureStatus_Destroyed : ImTextureStatus_OK);
        }
    }
};
