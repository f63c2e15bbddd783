// Generates input events as GLFW's callbacks would, for a US keyboard layout.
#include "tests/screen/input_driver.h"

#include <algorithm>
#include <string>

#include "app/shell/frame.h"
#include "app/shell/gui.h"
#include "raft/base/text.h"
#include "render/state/layout.h"

namespace app {

namespace {

ImGuiKey KeyThatTypes(char c) {
    if (c >= 'a' && c <= 'z') return static_cast<ImGuiKey>(ImGuiKey_A + (c - 'a'));
    if (c >= 'A' && c <= 'Z') return static_cast<ImGuiKey>(ImGuiKey_A + (c - 'A'));
    if (c >= '0' && c <= '9') return static_cast<ImGuiKey>(ImGuiKey_0 + (c - '0'));
    if (c == ' ') return ImGuiKey_Space;
    if (c == '/') return ImGuiKey_Slash;
    return ImGuiKey_None;
}

ImGuiKey ModOf(ImGuiKey modifier) {
    if (modifier == ImGuiKey_LeftCtrl) return ImGuiMod_Ctrl;
    return modifier == ImGuiKey_LeftAlt ? ImGuiMod_Alt : ImGuiMod_Shift;
}

}  // namespace

InputDriver::InputDriver(core::Workspace& workspace, views::UiState& ui, render::Vec2 size)
    : workspace_(workspace),
      ui_(ui),
      screen_(size.x, size.y),
      order_([this](float seconds) { Frame(0, seconds); }) {
    DrawFrame();
}

void InputDriver::LoadFonts() {
    fonts_ = shell::LoadFonts(1);
}

void InputDriver::Frame(raft::sim::Micros real, float seconds) {
    if (workspace_.quit_requested()) return;
    ImGuiIO& io = ImGui::GetIO();
    ui_.scale =
        views::SuggestedScale({io.DisplaySize.x, io.DisplaySize.y}) * ui_.settings.user_ui_scale;
    io.DeltaTime = std::max({seconds, static_cast<float>(real) / 1e6F, 1e-5F});
    ImGui::NewFrame();
    shell::RunFrame(workspace_, ui_, fonts_, platform_, real);
    ImGui::Render();
    NullBackend::AcknowledgeTextures();
}

void InputDriver::DrawFrame(raft::sim::Micros real) {
    Frame(real, 0);
    order_.OnFrameDrawn();
}

void InputDriver::MoveTo(render::Vec2 p) {
    order_.OnPointerMoved();
    ImGui::GetIO().AddMousePosEvent(p.x, p.y);
}

void InputDriver::Button(int button, bool down) {
    order_.BeforePress();
    ImGui::GetIO().AddMouseButtonEvent(button, down);
}

void InputDriver::Click(render::Vec2 p, int button) {
    MoveTo(p);
    Button(button, true);
    Button(button, false);
}

void InputDriver::Scroll(float wheel) {
    order_.OnPointerMoved();
    ImGui::GetIO().AddMouseWheelEvent(0, wheel);
}

void InputDriver::Key(ImGuiKey key, bool down, std::string_view typed) {
    down ? order_.BeforePress() : order_.BeforeRelease();
    ImGuiIO& io = ImGui::GetIO();
    if (key != ImGuiKey_None) io.AddKeyEvent(key, down);
    if (down) io.AddInputCharactersUTF8(std::string(typed).c_str());
}

void InputDriver::Press(ImGuiKey key, std::string_view typed) {
    Key(key, true, typed);
    Key(key, false);
}

void InputDriver::PressWith(ImGuiKey modifier, ImGuiKey key) {
    Key(modifier, true);
    ImGui::GetIO().AddKeyEvent(ModOf(modifier), true);
    Key(key, true);
    // Release the modifier first, which is the harder case.
    Key(modifier, false);
    ImGui::GetIO().AddKeyEvent(ModOf(modifier), false);
    Key(key, false);
}

void InputDriver::Type(std::string_view text) {
    while (!text.empty()) {
        const std::size_t length = raft::FirstUtf8Char(text).bytes.size();
        const bool enter = text[0] == '\n';
        Press(enter ? ImGuiKey_Enter : KeyThatTypes(text[0]), enter ? "" : text.substr(0, length));
        text.remove_prefix(length);
    }
}

}  // namespace app
