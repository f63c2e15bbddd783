// The tools that fill the window.
#pragma once

#include "render/state/html_writer.h"
#include "render/state/view.h"

namespace render::views {

// Each is called only while its screen is open. `area` is the window below the top bar.
void DrawRulesScreen(const View& view, const Rect& area);
void DrawStateEditor(const View& view, const Rect& area);  // Also as the editor of the disks.
void DrawModelCheckerScreen(const View& view, const Rect& area);
void DrawExperimentScreen(const View& view, const Rect& area);

// Writes one printed page: Figure 2, and any other handler with a changed rule. The style is
// inline, because the desktop program saves it as a file.
void WriteRuleSheet(const View& view, HtmlWriter& html);

// Opens the export dialog for a table that the state editor has just opened. Call it in each frame.
void OpenPendingTableExport(const View& view);

// Returns whether the answer fills the screen of rules.
[[nodiscard]] bool ShowsLargeAnswer(UiState& ui);
// Makes the screen of rules of `to` show the same step and vote as that of `from`.
void CopyRulesScreenState(UiState& from, UiState& to);

}  // namespace render::views
