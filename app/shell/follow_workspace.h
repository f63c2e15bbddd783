// Keeps the state of the interface in step with the run on screen.
#pragma once

#include "app/shell/platform.h"

namespace app::shell {

// Brings `ui` up to date with the run on screen, and records the student's progress.
void FollowWorkspace(Workspace& workspace, views::UiState& ui);

// Ends the toast about a file when the user leaves its screen. In Present mode, where it covers the
// slide, it also ends once it has been read, unless it reports a failure.
void ExpireNotice(Workspace& workspace, views::UiState& ui, raft::sim::Micros elapsed);

// Ends Present mode on the course's screens and in a lesson. Hides the title slide unless a lecture
// is presented and waits at its first page.
void EndUnfitModes(Workspace& workspace);

}  // namespace app::shell
