// Tests that UI intents change the UI state, and that Escape closes dialogs and screens in order.
#include "render/state/ui_state.h"

#include <doctest/doctest.h>

#include <vector>

#include "raft/base/random.h"
#include "tests/render/headless.h"

namespace render::views::ui_state_test {

TEST_CASE("UI state: handles select, ask and toggle") {
    UiState ui;
    PlaceStack places(1);
    ApplyToUiState(ui, places, Select{{raft::course::TargetKind::kServer, 2, 0}});
    CHECK(ui.picture.selected_target ==
          raft::course::Target{raft::course::TargetKind::kServer, 2, 0});
    CHECK_FALSE(ui.why_event_id.has_value());
    ApplyToUiState(ui, places, AskWhy{42});
    CHECK(ui.why_event_id == 42);
    CHECK(ui.pending_intents.Take<AskWhy>().has_value());
    ApplyToUiState(ui, places, ToggleTheme{});
    CHECK(ui.settings.theme == ThemeKind::kDark);
    ApplyToUiState(ui, places, ToggleTheme{});
    CHECK(ui.settings.theme == ThemeKind::kProjector);
    ApplyToUiState(ui, places, ToggleTheme{});
    CHECK(ui.settings.theme == ThemeKind::kLight);
}

TEST_CASE("UI state: selecting an event asks why") {
    UiState ui;
    PlaceStack places(1);
    ApplyToUiState(ui, places, Select{{raft::course::TargetKind::kEvent, 7, 0}});
    CHECK(ui.why_event_id == 7);
}

TEST_CASE(
    "UI state: Escape closes randomly opened dialogs in reverse order, and then the screens") {
    constexpr auto kScreenCount = static_cast<std::size_t>(Screen::kDiskEditor) + 1;
    constexpr auto kDialogCount = static_cast<std::size_t>(Dialog::kDefinition) + 1;
    HeadlessScreen screen;
    screen.Play("cluster 3\nrun until leader\n");
    UiState& ui = screen.ui;
    raft::Rng rng(1);
    for (int round = 0; round < 30; ++round) {
        CAPTURE(round);
        Screen shown = Screen::kRun;
        std::vector<Screen> screens{shown};  // Those that Escape leads through, the nearest last.
        std::vector<Dialog> dialogs;
        for (int step = 0; step < 6; ++step) {
            if (step == 0 || rng.Below(6) == 0) {
                screen.Open(shown = static_cast<Screen>(rng.Below(kScreenCount)));
                if (shown == Screen::kStart) screens.resize(1);
                screens.erase(std::ranges::find(screens, shown), screens.end());
                screens.push_back(shown);
                dialogs.clear();
            } else {
                const auto dialog = static_cast<Dialog>(rng.Below(kDialogCount));
                // The overview of the slides closes by itself in a run that has none.
                if (dialog == Dialog::kAllSlides) continue;
                // Only the run's screen has branches to rename.
                if (dialog == Dialog::kRenameBranch && shown != Screen::kRun) continue;
                ui.Open(dialog);
                ui.DialogState<Definition>().entry = &raft::course::Glossary().front();
                std::erase(dialogs, dialog);
                dialogs.push_back(dialog);
            }
            // A text field takes the keyboard in its third frame.
            for (int frame = 0; frame < 3; ++frame) screen.Frame();
        }
        for (; !dialogs.empty(); dialogs.pop_back()) {
            INFO("screen ", static_cast<int>(shown), ", dialog ", static_cast<int>(dialogs.back()));
            REQUIRE(ui.dialogs == dialogs);
            screen.Press(ImGuiKey_Escape);
        }
        REQUIRE(ui.dialogs.empty());
        REQUIRE(screen.place().screen == shown);
        for (screens.pop_back(); !screens.empty(); screens.pop_back()) {
            screen.Press(ImGuiKey_Escape);
            REQUIRE(screen.place().screen == screens.back());
        }
    }
}

TEST_CASE("UI state: the palette opens above a dialog, and a click outside returns to it") {
    HeadlessScreen screen;
    screen.Run("Settings");
    screen.Press(ImGuiKey_K, false, true);
    CHECK(screen.ui.dialogs == std::vector{Dialog::kSettings, Dialog::kPalette});
    screen.Click({10, 400});
    CHECK(screen.ui.dialogs == std::vector{Dialog::kSettings});
}

}  // namespace render::views::ui_state_test
