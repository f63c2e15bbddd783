// The screens of the course: lessons, slides and the start page.
#pragma once

#include <string_view>

#include "render/state/html_writer.h"
#include "render/state/view.h"

namespace render::views {

// ---- Lessons and scenarios ----

// Draws the whole screen of a lesson.
void DrawLesson(const View& view, Vec2 screen);
// The narration strip below the stage. Its height is 0 if there is nothing to show.
[[nodiscard]] float NarrationHeight(const View& view);
void DrawNarration(const View& view, const Rect& area);
// Draws the picture of the page. `usual_bottom` is the y at which `area` ends on most pages.
void DrawLessonPicture(const View& view, Rect area, float usual_bottom);
// Draws that picture below the example's label and the status notes.
void DrawIllustration(const View& view, Rect area, float usual_bottom);
// Draws the `ActionMarks`, each of which opens its target's menu, and the way back from a side run
// on a slide. Call it after the views.
void DrawPageControls(const View& view);
// Draws the trade-off of the election timeout (needless elections against downtime) on the
// cluster's network, with a slider.
void DrawTimeoutTradeoff(const View& view, const Rect& area);
void WriteTimeoutTradeoff(const View& view, HtmlWriter& html);
// Draws the label of `example` at the left end of `strip`.
void DrawExampleLabel(const Theme& theme, Canvas& canvas, const raft::course::Example& example,
                      Language language, const Rect& strip);
// Draws the label of the page's example, if it has one, at the top of `area`, and removes it from
// `area`.
void DrawExampleStrip(const View& view, Rect& area);

// ---- Slides ----

// Draws the whole screen while `View::OnSlide` holds: the title, the picture and the text.
void DrawSlidePage(const View& view, Vec2 screen);
// The dialog that shows all slides, and goes to the one that is chosen.
void DrawSlideOverview(const View& view, Vec2 screen);
// Draws the points of a text slide, or the view that the slide names. Returns false, drawing
// nothing, if the page has neither. The view is scaled to `area`, but not below `min_scale`, which
// is a `Theme::scale`.
bool DrawSlideContent(const View& view, const Rect& area, float min_scale = 0);
// Returns whether `Narration::Slide::view_id` names a schematic diagram, and not a dockable view.
[[nodiscard]] bool IsSlideDiagram(std::string_view view_id);
// Draws that diagram, as large as fits `area`. REQUIRES: `IsSlideDiagram(view_id)`.
void DrawSlideDiagram(const Theme& theme, Canvas& canvas, std::string_view view_id,
                      Language language, const Rect& area);

// ---- Screens; `area` is the window below the top bar ----

void DrawStartPage(const View& view, const Rect& area);
// Clears the searches and the model checker's question, unless the user can return to their screen.
void ForgetInputOfClosedScreens(const View& view);
void DrawMockExamScreen(const View& view, const Rect& area);
void DrawTakeawaysScreen(const View& view, const Rect& area);
void DrawFailureScreen(const View& view, const Rect& area);
void DrawScenariosScreen(const View& view, const Rect& area);

// Draws the dialog that lists recent work.
void DrawRecentWork(const View& view, Vec2 screen);

}  // namespace render::views
