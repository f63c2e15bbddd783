// Tests that UI intents change the UI state, and that other intents are not consumed.
#include "render/views/ui_state.h"

#include <doctest/doctest.h>

namespace render::views::ui_state_test {

TEST_CASE("UI state: handles select, ask and toggle, and leaves other intents alone") {
    UiState ui;
    CHECK(ApplyToUiState(ui, Select{{raft::course::TargetKind::kServer, 2, 0}}));
    CHECK(ui.selected == raft::course::Target{raft::course::TargetKind::kServer, 2, 0});
    CHECK_FALSE(ui.asked_event.has_value());
    CHECK(ApplyToUiState(ui, AskWhy{42}));
    CHECK(ui.asked_event == 42);
    CHECK(ui.story_to_asked);
    CHECK(ApplyToUiState(ui, ToggleTheme{}));
    CHECK(ui.theme == ThemeKind::kDark);
    CHECK(ApplyToUiState(ui, ToggleTheme{}));
    CHECK(ui.theme == ThemeKind::kProjector);
    CHECK(ApplyToUiState(ui, ToggleTheme{}));
    CHECK(ui.theme == ThemeKind::kLight);

    for (const Intent& intent :
         {Intent{RunCommandText{"crash S3"}}, Intent{Play{}}, Intent{Pause{}}, Intent{StepEvents{}},
          Intent{StepToNext{}}, Intent{SetSpeed{}}, Intent{OpenScenario{}}, Intent{Restart{}},
          Intent{Quit{}}}) {
        CHECK_FALSE(ApplyToUiState(ui, intent));
    }
}

TEST_CASE("UI state: selecting an event asks why") {
    UiState ui;
    CHECK(ApplyToUiState(ui, Select{{raft::course::TargetKind::kEvent, 7, 0}}));
    CHECK(ui.asked_event == 7);
}

}  // namespace render::views::ui_state_test
