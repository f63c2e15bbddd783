// Builds the `AppState`, which is all that the views know of the workspace.
#pragma once

#include <optional>

#include "app/core/workspace/demo_cluster.h"
#include "app/shell/platform.h"

namespace app::shell {

// Returns the input for one frame of the screen. The slides are laid out for `slides_ui`. The
// result refers to all arguments.
[[nodiscard]] views::AppState AppStateOf(Workspace& workspace, views::UiState& ui,
                                         views::UiState& slides_ui, const Platform& platform);
// Returns the fields that any view of `run` needs. The next four functions add more.
[[nodiscard]] views::AppState AppStateOf(Run& run, const views::UiState& ui,
                                         const Platform& platform);
// Puts the latest notable event in focus, as on a page, in a figure and in a video.
void AddFocusedEvent(Run& run, views::AppState& app_state);
// Adds the step for the caption and the event in focus or, during Play, the latest milestone.
void AddStep(Run& run, const views::UiState& ui, views::AppState& app_state);
// Adds the state before the latest step or, on a page, that of the previous page.
void AddEarlierCluster(Run& run, views::AppState& app_state);
// Adds the script's names, hidden servers and notes.
void AddFigureCommands(Run& run, views::UiState& ui, views::AppState& app_state);

// Makes the next frame read the list of recent work again.
void ForgetRecentItems(views::UiState& ui);

// Creates, plays or discards the start page's live cluster. Returns its state, if there is one.
[[nodiscard]] std::optional<views::AppState> AdvanceDemo(views::Screen screen, views::UiState& ui,
                                                         const Platform& platform,
                                                         raft::sim::Micros elapsed);
// Returns that cluster, which is null while the start page is not visible.
[[nodiscard]] std::shared_ptr<core::DemoCluster>& DemoOf(views::UiState& ui);

}  // namespace app::shell
