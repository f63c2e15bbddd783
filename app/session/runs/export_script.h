// The script from which the export dialog draws a figure or a clip. Since the dialog draws nothing
// but this script, `raftarium render` makes the same file from it.
#pragma once

#include <string>

#include "app/os/result.h"
#include "app/session/runs/run.h"
#include "render/state/intent.h"
#include "render/state/ui_state.h"

namespace app::session {

// Returns a script that replays the current branch, with the names, hidden parts and notes that the
// window shows. Its bookmarks are `request.moments`, and it ends at the last of them, if there is
// one. Returns an error for a scene, which no script can reproduce.
[[nodiscard]] Result<std::string> ExportScriptText(Run& run, const views::UiState& ui,
                                                   const views::ExportRequest& request);

}  // namespace app::session
