// The parts of the lesson screen that are shared between source files.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "render/state/view.h"
#include "render/widgets/icons.h"

namespace render::views {

// Screen positions from the last frame, used to place menus and the "Show solution" pointer.
struct LessonLayout {
    Rect illustration_area{};
    std::vector<Vec2> choice_centers{};
};

// ---- What a page says and offers, for both the drawn strip and the web app's HTML ----

// A paragraph.
struct PageText {
    std::string content{};
    Color color{};
    float size_factor = 1;  // Font size relative to the main text.
    FontKind font = FontKind::kSemiBold;
    std::string command{};      // The command that a click runs; empty if it is not a link.
    bool is_transient = false;  // It appears while the page is shown, as a hint does.
    // If positive, it may make room for passing texts; the highest first.
    int eviction_priority = 0;
    // It continues the last line of the previous text, if it fits there.
    bool continues_line = false;
    bool is_action = false;  // It asks for the page's action.
};

// A minor button, such as Hint. It posts `intent`, unless it has a `handler`.
struct PageLink {
    const char* id = "";
    MsgId label{};
    Intent intent{};
    void (*handler)(const View&) = nullptr;
};
void Follow(const View& view, const PageLink& link);

struct PageContent {
    std::vector<PageText> texts{};
    std::vector<Narration::Choice> choices{};
    bool offers_choices = false;    // If false, `choices` are those of the answer being explained.
    std::string back_label{};       // Empty if there is no way back.
    std::string main_label{};       // Empty if there is no main button.
    std::vector<PageLink> links{};  // From right to left.
};
// Returns the content of the page, with nothing left out for lack of room.
[[nodiscard]] PageContent PageContentOf(const View& view);

// A note on the illustration, at the right end of the row above it.
struct StatusNote {
    std::string text{};
    Color color{};
    std::optional<Icon> icon{};  // Drawn before the text.
};
// Says that the run is not Raft's, what the warning signs on servers mean, and the lesson's result.
[[nodiscard]] std::vector<StatusNote> StatusNotes(const View& view, bool narrow);

// Return the title of the lesson's screen, and the links beside it.
[[nodiscard]] std::string LessonTitle(const View& view);
[[nodiscard]] std::vector<PageLink> TitleBarLinks(const View& view, bool narrow);
// Returns whether `text` contains a log such as "[1:x=1 2:y=2]", unlike "matchIndex[S2]".
[[nodiscard]] bool IsLogChoice(std::string_view text);

// ---- Drawing ----

// Draws the `ActionMarks`, each of which opens its target's menu, and the way back from a side run
// on a slide. Call it after the views.
void DrawPageControls(const View& view);
// Draws a mouse pointer.
void DrawPointerArrow(Canvas& canvas, const Theme& theme, Vec2 tip, Color color);
// Returns the label of the button that calls `LeaveSideRun`, which returns to the page.
[[nodiscard]] MsgId ReturnLabel(const Narration& narration);
void LeaveSideRun(const View& view);

// Returns `text`, with "tap" for "click" if the user has a touch screen.
[[nodiscard]] std::string ForPointingDevice(const View& view, std::string text);

// Returns "4. Log replication" for a numbered lesson, and otherwise just `title`.
[[nodiscard]] std::string NumberedTitle(std::string_view lesson_id, std::string title);
// Returns where a rule is stated, such as "Raft paper §5.3" for "§5.3" or "Dissertation §4.1" for
// "dissertation §4.1". Several references are separated by "; ".
[[nodiscard]] std::string CitationText(std::string_view section, Language language);
// Returns feedback such as "Correct." or "Answer: S1, S2"; empty if there is no verdict, or if
// the marked choices say it all.
[[nodiscard]] raft::LocalizedText VerdictText(const Narration::JudgedAnswer& judged_answer);
// Returns the student's score in a lesson; empty if there is none.
[[nodiscard]] raft::LocalizedText ResultText(const Narration::Result& result);
// Draws the mock exam into the start page's window.
void DrawMockExamPage(const View& view, Vec2 screen);
// Draws the trade-off of the election timeout (needless elections against downtime) on the
// cluster's network, with a slider.
void DrawTimeoutTradeoff(const View& view, const Rect& area);
// Animates the pointer and the menu for "Show solution". REQUIRES: `Narration::solution_step` is
// set.
void DrawShownStep(const View& view);

}  // namespace render::views
