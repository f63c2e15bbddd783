// Keyboards other than a US one on Linux. tests/screen/keyboard_layouts_test.sh has the real
// window, and tests/web/devices.js the browser.
#include <doctest/doctest.h>

#include "app/core/workspace/open_script.h"
#include "app/shell/keyboard_layout.h"
#include "render/actions/actions.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::keyboards_test {

namespace {

struct Typist {
    core::Workspace workspace{core::LoadScript("first-election").value()};
    views::UiState ui{.settings = {.reduced_motion = true}};
    InputDriver driver{workspace, ui};

    Typist() {
        workspace.OpenSandbox();
        Look();
    }
    void Look() {
        for (int i = 0; i < 3; ++i) driver.DrawFrame();
    }
    void Press(ImGuiKey key, std::string_view typed = {}) {
        driver.Press(key, typed);
        Look();
    }
};

}  // namespace

// The labels are those of xkeyboard-config's symbols/de, symbols/fr and symbols/ru.
TEST_CASE("keyboards: a key means what its label says, and otherwise what its place does") {
    using shell::KeyInLayout;
    CHECK(KeyInLayout("z", ImGuiKey_Y) == ImGuiKey_Z);
    CHECK(KeyInLayout("+", ImGuiKey_RightBracket) == ImGuiKey_Equal);
    CHECK(KeyInLayout("-", ImGuiKey_Slash) == ImGuiKey_Minus);
    CHECK(KeyInLayout("'", ImGuiKey_4) == ImGuiKey_4);
    CHECK(KeyInLayout("é", ImGuiKey_2) == ImGuiKey_2);
    CHECK(KeyInLayout(",", ImGuiKey_M) != ImGuiKey_M);
    CHECK(KeyInLayout(":", ImGuiKey_Period) == ImGuiKey_Period);
    CHECK(KeyInLayout("\xD1\x8F", ImGuiKey_Z) == ImGuiKey_Z);
}

TEST_CASE("keyboards: Shift and a digit key select a server only if they type the digit") {
    Typist user;
    ImGui::GetIO().AddKeyEvent(ImGuiMod_Shift, true);
    user.Press(ImGuiKey_3, "#");
    CHECK(user.ui.picture.selected_target.kind == views::TargetKind::kNone);
    user.Press(ImGuiKey_3, "3");
    CHECK(user.ui.picture.selected_target == views::Target{views::TargetKind::kServer, 2, 0});
}

// Apple's "Mac keyboard shortcuts" lists F11 as Show Desktop, and Shift-Command-Z as Redo.
TEST_CASE("keyboards: a Mac's hints name its keys, and those keys work") {
    Typist user;
    ImGui::GetIO().ConfigMacOSXBehaviors = true;
    const auto label = [](views::Action action) {
        return views::ShortcutLabel(action, raft::Language::kEnglish);
    };
    CHECK(label(views::Action::kPalette) == "Cmd K");
    CHECK(label(views::Action::kRedo) == "Cmd Shift Z");
    CHECK(label(views::Action::kStopRecording) == "Fn F9");
    const auto hold_modifiers = [](bool down) {
        for (const ImGuiKey key : {ImGuiMod_Super, ImGuiMod_Shift})
            ImGui::GetIO().AddKeyEvent(key, down);
    };
    hold_modifiers(true);
    user.Press(ImGuiKey_F);
    hold_modifiers(false);
    REQUIRE(user.ui.fullscreen);
    user.Press(ImGuiKey_Escape);
    CHECK(user.ui.toast_text == "Press Cmd Shift F to leave full screen.");
    user.ui.Open(views::Dialog::kHelp);
    user.Look();
    CHECK(FindFrameText("CmdZ"));
    CHECK_FALSE(FindFrameText("Ctrl"));
}

TEST_CASE("keyboards: an open legend blocks no key") {
    Typist user;
    user.ui.Open(views::Dialog::kLegend);
    user.Look();
    user.Press(ImGuiKey_RightArrow);
    CHECK(user.workspace.run().cluster().now() > 0);
    user.Press(ImGuiKey_P, "p");
    CHECK(user.workspace.run().cluster().requests().size() == 1);
    user.Press(ImGuiKey_2, "2");
    CHECK(user.ui.picture.selected_target.id == 1);
    user.Press(ImGuiKey_Space, " ");
    CHECK(user.workspace.run().playing());
    CHECK(user.ui.IsOpen(views::Dialog::kLegend));
    user.Press(ImGuiKey_Escape);
    CHECK(user.ui.dialogs.empty());
}

}  // namespace app::keyboards_test
