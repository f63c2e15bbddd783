// Prepares the run and the user interface that `ExportOptions` describe, for `raftarium render`
// and for the export dialog. This code does no file I/O, so the web build uses it too.
#pragma once

#include "app/core/workspace/workspace.h"
#include "app/export/figures/figure.h"
#include "app/os/result.h"
#include "render/state/export_options.h"
#include "render/state/ui_state.h"

namespace app::exports {

// Whether a --panel flag opens a part that only the layout of the full window has.
[[nodiscard]] bool OpensWindowPanel(const views::ExportOptions& options);
// Whether to use the slide layout rather than that of the full window.
[[nodiscard]] bool IsSlide(const views::ExportOptions& options);

// Returns a run at the start of `script`.
[[nodiscard]] core::Workspace WorkspaceFor(const views::ExportOptions& options,
                                           core::LoadedScript script);
// Returns the UI state for the screenshot, figure or video that `options` describes.
[[nodiscard]] views::UiState UiStateFor(const views::ExportOptions& options,
                                        const core::LoadedScript& script);

// ---- Exports from the window, whose run and UI state are `window` and `window_ui` ----

// Returns a run at the start of the script that `core::ExportScriptText` generates.
[[nodiscard]] Result<core::Workspace> WorkspaceFor(core::Run& window,
                                                   const views::UiState& window_ui,
                                                   const views::ExportRequest& request);
// REQUIRES: `request` is for a figure or an experiment.
[[nodiscard]] Result<Figure> DrawRequestedFigure(core::Run& window, const views::UiState& window_ui,
                                                 const views::ExportRequest& request);
// The same, for display in the export dialog.
[[nodiscard]] views::FigurePreview PreviewFigure(core::Run& window, const views::UiState& window_ui,
                                                 const views::ExportRequest& request);

}  // namespace app::exports
