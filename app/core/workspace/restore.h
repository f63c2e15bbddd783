// Takes the `ResumePoint` of a window, and shows it again.
#pragma once

#include <string>
#include <vector>

#include "app/core/workspace/open_script.h"
#include "app/core/workspace/resume_point.h"
#include "app/core/workspace/workspace.h"
#include "render/state/ui_state.h"

namespace app::core {

// Whether `run` is as a window begins, so that the user may never have seen it.
[[nodiscard]] bool IsFirstRun(const Run& run);

// Whether the user is at a place, and not waiting for one or being told that it cannot be opened.
[[nodiscard]] bool HasResumePoint(const Workspace& workspace);
// REQUIRES: `HasResumePoint(workspace)`.
[[nodiscard]] ResumePoint ResumePointOf(const Workspace& workspace, const views::UiState& ui);

// Shows `point`, paused. A run of it that is still open stays so, with its undo stack, and the
// others are loaded in slices. If one cannot be, `Screen::kFailure` says why, unless the point is
// at the start page. It does not apply `ResumePoint::link_look`, which the user may have changed
// since. REQUIRES: `point.runs` is not empty.
void Restore(const ResumePoint& point, Workspace& workspace, views::UiState& ui,
             const Downloads& downloads = {});
// Returns the URLs that `Restore` needs among its downloads.
[[nodiscard]] std::vector<std::string> UrlsToRestore(const ResumePoint& point,
                                                     const Workspace& workspace);

}  // namespace app::core
