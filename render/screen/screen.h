// The entry points for drawing the whole screen, or a single view for a figure.
#pragma once

#include <vector>

#include "render/panels/panels.h"

namespace render::views {

// Returns the theme for a window of this size. Present mode enlarges it for a distant audience.
[[nodiscard]] Theme ThemeFor(const UiState& ui, const Place& place, Vec2 window);

// Draws one frame over ImGui's whole display and returns the user's intents in order. Hover,
// scrolling, tabs and open menus change `ui` directly; everything else, including
// selection, is returned as an intent. REQUIRES: `ApplyStyle` has been called.
[[nodiscard]] std::vector<Intent> DrawScreen(const UiContext& ui_context, const AppState& app_state,
                                             UiState& ui);

// Returns the text of the indicator during a recording.
[[nodiscard]] std::string RecordingText(raft::Language language);
// Draws the indicator for `ui.recording_state` above everything else. It is not part of
// `DrawScreen`, so that a recording can leave it out. Returns whether it was clicked to stop.
[[nodiscard]] bool DrawRecordingIndicator(const UiContext& context, const UiState& ui);

// Draws one view for a figure, in its own window. `draw` is a `ViewSpec::draw` or a
// similar function. REQUIRES: `UiContext::export_canvas` is set.
[[nodiscard]] PanelReport DrawViewForFigure(const UiContext& ui_context, const AppState& app_state,
                                            UiState& ui, const PanelRequest& panel,
                                            const ViewFunction& draw, const Rect& area);

// Draws a black screen. A key or a click ends it, and has no other effect.
void DrawBlankScreen(UiState& ui);

}  // namespace render::views
