// The program without its window, and a hand at its mouse and keyboard.
//
// What the hand does goes the way of the window's callbacks, through app/session/main_loop.h. How
// many pictures pass meanwhile is the test's choice, none included: so slow is no machine.
#pragma once

#include <string_view>

#include "app/session/main_loop.h"
#include "app/session/session.h"
#include "imgui.h"
#include "render/views/ui_state.h"
#include "render/widgets/geometry.h"
#include "tests/no_screen.h"

namespace app {

class Hand {
  public:
    Hand(Session& session, render::UiState& ui, render::Vec2 size = {1280, 720});

    // The next picture, so much later.
    void Picture(raft::sim::Micros real = raft::sim::kSecond / 60);

    void MoveTo(render::Vec2 p);
    void Button(int button, bool down);
    void Click(render::Vec2 p, int button = 0);
    void Turn(float wheel);
    // What a key types comes with it.
    void Key(ImGuiKey key, bool down, std::string_view typed = {});
    void Press(ImGuiKey key, std::string_view typed = {});
    void PressWith(ImGuiKey modifier, ImGuiKey key);
    // A key that is down has been repeated.
    void Repeat() { order_.Repeated(); }
    // One key after the other; the end of a line is Enter.
    void Type(std::string_view text);

  private:
    void Frame(raft::sim::Micros real, float seconds);

    Session& session_;
    render::UiState& ui_;
    NoScreen screen_;
    InputSequencer order_;
};

}  // namespace app
