// Builds one frame of a workspace with Dear ImGui.
#pragma once

#include <string>

#include "app/shell/gui.h"
#include "app/shell/platform.h"
#include "render/panels/panels.h"
#include "render/state/ui_state.h"
#include "render/widgets/theme.h"
#include "render/widgets/widgets.h"

namespace app::shell {

// Advances the workspace by `elapsed`, the wall-clock time since the last frame, steps its
// analyses, builds the whole UI and applies the intents. Call it between ImGui's `NewFrame` and
// `Render`.
void RunFrame(Workspace& workspace, views::UiState& ui, const render::UiFonts& fonts,
              const Platform& platform, raft::sim::Micros elapsed);

// Like `RunFrame`, but builds `screen` without its controls, and changes nothing in the
// workspace. It uses the slides that `RunFrame` has laid out and kept in `lecturer_ui`.
void DrawForAudience(Workspace& workspace, views::Screen screen, views::UiState& ui,
                     views::UiState& lecturer_ui, const render::UiFonts& fonts,
                     const Platform& platform);

// Returns the caption that the next frame would show. Needs no ImGui context.
[[nodiscard]] std::string CaptionOf(Run& run, views::UiState& ui,
                                    const raft::LocalizedText& step = {});

// Like `RunFrame`, but builds a single view for a figure, and no time passes.
[[nodiscard]] views::PanelReport RunFigureView(Run& run, views::UiState& ui,
                                               const render::UiContext& ui_context,
                                               const views::PanelRequest& panel,
                                               const views::ViewFunction& draw,
                                               const render::Rect& area);

}  // namespace app::shell
