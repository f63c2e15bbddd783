// Video export: renders a time range of a script as a video or an animation.
#pragma once

#include "app/cli/command_line.h"
#include "app/os/result.h"
#include "app/session/session.h"
#include "render/views/ui_state.h"

namespace app {

// Writes the video, and its last frame next to it as a PNG poster. The output is deterministic,
// because only simulated time decides what each frame shows. Returns false, having written nothing,
// if a signal interrupted it.
//
// REQUIRES: `session` has just been opened, and `options.video` is set.
[[nodiscard]] Result<bool> RecordVideo(Session& session, const render::UiState& ui,
                                       const RenderOptions& options);

}  // namespace app
