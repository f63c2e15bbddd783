// The tools that fill the window.
#pragma once

#include <vector>

#include "render/state/html_writer.h"
#include "render/state/view.h"

namespace render::views {

// Draws the full-screen what-if page. Returns false, drawing nothing, if it is closed.
bool DrawWhatIf(const View& view, Vec2 screen);
// Draws the full-screen experiments page. Returns false, drawing nothing, if it is closed.
bool DrawExperimentPage(const View& view, Vec2 screen);
// Draws the full-screen state or disk editor. Returns false, drawing nothing, if it is closed.
bool DrawStateEditor(const View& view, Vec2 screen);

// Draws the full-screen page of rules. Returns false, drawing nothing, if it is closed.
bool DrawRulesPage(const View& view, Vec2 screen);
void WriteRulesPage(const View& view, HtmlWriter& html);  // Its text form.

}  // namespace render::views
