// Simulated mouse and keyboard input for the application without its window.
//
// Input takes the same path as the window's callbacks, through app/shell/main_loop.h. The
// test decides how many frames pass between inputs; zero frames simulates an arbitrarily slow
// machine.
#pragma once

#include <string_view>

#include "app/core/workspace/workspace.h"
#include "app/export/figures/figure_files.h"
#include "app/shell/main_loop.h"
#include "imgui.h"
#include "render/state/ui_state.h"
#include "render/widgets/geometry.h"
#include "render/widgets/theme.h"
#include "tests/null_backend.h"

namespace app {

namespace views = render::views;

class InputDriver {
  public:
    InputDriver(core::Workspace& workspace, views::UiState& ui, render::Vec2 size = {1280, 720});

    // Later frames use the program's fonts instead of ImGui's default font, which has no Chinese.
    void LoadFonts();

    // Draws the next frame, `real` microseconds of wall-clock time after the previous one.
    void DrawFrame(raft::sim::Micros real = raft::sim::kSecond / 60);

    void MoveTo(render::Vec2 p);
    void Button(int button, bool down);
    void Click(render::Vec2 p, int button = 0);
    void Scroll(float wheel);
    // Presses or releases `key`. `typed` is the text that the key produces.
    void Key(ImGuiKey key, bool down, std::string_view typed = {});
    void Press(ImGuiKey key, std::string_view typed = {});
    void PressWith(ImGuiKey modifier, ImGuiKey key);
    // Signals an auto-repeat of a key that is held down.
    void Repeat() { order_.OnKeyRepeat(); }
    // Types `text` key by key. A newline presses Enter.
    void Type(std::string_view text);

  private:
    void Frame(raft::sim::Micros real, float seconds);

    core::Workspace& workspace_;
    views::UiState& ui_;
    shell::Platform platform_ = exports::DesktopPlatform();
    NullBackend screen_;
    render::UiFonts fonts_{};
    shell::InputSequencer order_;
};

}  // namespace app
