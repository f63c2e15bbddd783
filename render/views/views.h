// Declares the draw functions of all views, bars and dialogs, and the table of dockable views.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "render/views/layout.h"
#include "render/views/view.h"

namespace render::views {

// ---- The top bar and the playback bar ----

void DrawTopBar(const View& view, const Rect& rect);
void DrawTransportBar(const View& view, const Rect& rect);  // Includes the command line.

// ---- Views that can be shown in the dock or on the stage (the main view) ----

void DrawRing(const View& view, const Rect& area);
void DrawLogs(const View& view, const Rect& area);
void DrawInside(const View& view, const Rect& area);  // How one server processes an input.
void DrawRoles(const View& view, const Rect& area);   // Figure 4 of the Raft paper.
void DrawTerms(const View& view, const Rect& area);
void DrawMembers(const View& view, const Rect& area);
void DrawClients(const View& view, const Rect& area);
void DrawStory(const View& view, const Rect& area);
void DrawInspector(const View& view, const Rect& area);
void DrawDiagram(const View& view, const Rect& area);  // The sequence diagram.

// Draws the legend for the logs of a figure. REQUIRES: `view.panel` is set.
void DrawLogsLegend(const View& view, const Rect& area);

using DrawView = void (*)(const View& view, const Rect& area);

// Describes one dockable view.
struct ViewSpec {
    const char* id = "";  // Used in settings and by `render --view`.
    MsgId name{};
    MsgId dock{};   // Title of the action that shows it in the dock.
    MsgId stage{};  // Title of the action that shows it on the stage.
    MsgId about{};
    DrawView draw = nullptr;
};

// The dock's tabs, in order; any of them can be swapped onto the stage. Story and inspector are
// tabs only if the window is too small for their own panels.
inline constexpr ViewSpec kViewSpecs[] = {
    {"ring", _("Ring"), _("Ring in the dock"), _("Ring on the stage"),
     _("The servers, their links, the messages on their way."), &DrawRing},
    {"logs", _("Logs"), _("Logs in the dock"), _("Logs on the stage"),
     _("The entries of every server."), &DrawLogs},
    {"inside", _("Inside"), _("Inside in the dock"), _("Inside on the stage"),
     _("Inside one server, stage by stage."), &DrawInside},
    {"roles", _("Roles"), _("Roles in the dock"), _("Roles on the stage"),
     _("The roles, how they change, and who is in which."), &DrawRoles},
    {"terms", _("Terms"), _("Terms in the dock"), _("Terms on the stage"),
     _("Terms as a clock: elections and who led."), &DrawTerms},
    {"members", _("Members"), _("Members in the dock"), _("Members on the stage"),
     _("Who belongs to the cluster, and whose majority counts."), &DrawMembers},
    {"clients", _("Clients"), _("Clients in the dock"), _("Clients on the stage"),
     _("What clients asked, and how it was answered."), &DrawClients},
    {"story", _("Story"), _("Story in the dock"), _("Story on the stage"),
     _("What happened, sentence by sentence."), &DrawStory},
    {"inspector", _("Inspector"), _("Inspector in the dock"), _("Inspector on the stage"),
     _("What is inside the selected thing."), &DrawInspector},
    {"diagram", _("Diagram"), _("Diagram in the dock"), _("Diagram on the stage"),
     _("Who sent what to whom and when, as papers draw it."), &DrawDiagram},
};

// An index into `kViewSpecs`.
enum class ViewKind : std::uint8_t {};
// Looks up a view at compile time, as in `ViewById("logs")`. An unknown id does not compile.
consteval ViewKind ViewById(std::string_view id) {
    std::uint8_t position = 0;
    while (kViewSpecs[position].id != id) ++position;
    return ViewKind{position};
}
[[nodiscard]] inline const ViewSpec& RowOf(ViewKind view) {
    return kViewSpecs[static_cast<std::size_t>(view)];
}

// Draws the banner that names the injected bugs, on one line at the right end of `room`. Draws
// nothing if there are none. The ring draws its own banner.
void DrawBugBanner(const View& view, Canvas& canvas, const Rect& room);
// Lists each client's latest request and result beside the ring, right-aligned in `corner` and
// avoiding the rectangles in `taken`.
void DrawClientsAside(const View& view, Canvas& canvas, const Rect& corner,
                      std::span<const Rect> taken);
// ---- The timeline and its range controls ----

void DrawTimeline(const View& view, const Rect& area);
void ShowWholeRun(const View& view);  // Also stops following the playhead.
// Multiplies the visible duration by `factor`, around the playhead if it is visible.
void ZoomTimeline(const View& view, double factor);
// Returns the flag that makes the visible range follow the playhead.
[[nodiscard]] bool& TimelineFollows(const View& view);
// The "why?" card, which shows an event's causal chain. Its height is 0 if no event is asked about.
[[nodiscard]] float WhyHeight(const View& view, float width);
void DrawWhy(const View& view, const Rect& box);
// ---- Narration ----
// Draws the whole screen of a lesson.
void DrawLesson(const View& view, Vec2 screen);
// The narration or game strip below the stage. Its height is 0 if there is nothing to show.
[[nodiscard]] float NarrationHeight(const View& view);
void DrawNarration(const View& view, const Rect& area);
// Goes to the next step. After a lesson's last step, goes to the next lesson or the start page.
void AdvanceNarration(const View& view);
// Picks the choice at index `which` of `Narration::choices`.
void Choose(const View& view, std::size_t which);
// Returns the digit key for each choice: the number that it names (as in "3" or "S3"), else its
// position, else the first unused digit, or 0 if none is left.
[[nodiscard]] std::vector<int> DigitsFor(const std::vector<Narration::Choice>& choices);
// ---- Games ----
// The status strip below the stage, and the dialog with the details.
void DrawGameStrip(const View& view, const Rect& area);
void DrawGameDialog(const View& view, Vec2 screen);
// Returns a line such as "Raftarium 2026-12-23: found with 3 faults."; empty until the game is won.
[[nodiscard]] std::string ResultOf(const Game& game, const Translator& translator);
// ---- Overlays ----
// Draws the context menu for `UiState::menu_target`. Call before the panels.
void DrawMenu(const View& view);
// Draws the tooltip for `UiState::hovered` if it equals `hovered_before`, its value in the previous
// frame. Call after the panels.
void DrawHoverTooltip(const View& view, const Target& hovered_before);
// Draws the dialog for the safety property named by `UiState::evidence_of`.
void DrawEvidence(const View& view, Vec2 screen);
// Draws the dialog for the server in `UiState::editing`.
void DrawEditDiskDialog(const View& view, Vec2 screen);
// Returns whether a job is running, or has finished and its dialog is still open.
[[nodiscard]] bool IsJobActive(const View& view);
void DrawJobDialog(const View& view, Vec2 screen);
// ---- Branches and bookmarks ----
// Returns whether the position is before the branch's end, so that a command starts a new branch.
[[nodiscard]] bool InThePast(const View& view);
// Draws the bar above the timeline, with the branch, undo, redo and the range controls.
void DrawHistoryBar(const View& view, const Rect& rect);
// Draws whichever is open: the branch list, the comparison, a text prompt or the damaged-file
// dialog.
void DrawHistoryDialogs(const View& view, Vec2 screen);
// Closes the topmost of those dialogs or the figure dialog. Returns false if none was open.
bool CloseHistoryDialog(const View& view);
// Opens the prompt for a bookmark's name, prefilled with the current time.
void OpenBookmarkDialog(const View& view);
// Opens the prompt for a script path, prefilled with an unused one.
void OpenSaveDialog(const View& view);
// In a lesson, draws the logs at the end of the first branch beside the current logs.
void DrawFutures(const View& view, const Rect& area);
// Draws the dialog that compares two branches, if `UiState::compare_with` names a branch.
void DrawComparison(const View& view, Vec2 screen);
// Draws the full-screen what-if page. Returns false, drawing nothing, if it is closed.
bool DrawWhatIf(const View& view, Vec2 screen);
// Draws the full-screen experiments page. Returns false, drawing nothing, if it is closed.
bool DrawExperimentPage(const View& view, Vec2 screen);

// ---- Pages and dialogs; each draws nothing while it is closed ----

void DrawStartPage(const View& view, Vec2 screen);
// Draws measurements of real systems in the start page's window. REQUIRES:
// `UiState::real_systems_page` is set.
void DrawRealSystemsPage(const View& view, Vec2 screen);
void DrawFigureDialog(const View& view, Vec2 screen);
// Opens the figure export dialog for the view on the stage, and pauses playback.
void OpenFigureDialog(const View& view);
void DrawPalette(const View& view, Vec2 screen);
void DrawSettingsDialog(const View& view, Vec2 screen);
void DrawModelCheckerDialog(const View& view, Vec2 screen);
void DrawHelpDialog(const View& view, Vec2 screen);
// `top` is the y of the top bar's lower edge.
void DrawActionsMenu(const View& view, float top, Vec2 screen);
void DrawScenarioPicker(const View& view, float top, Vec2 screen);

// ---- Help and presentation aids ----

// Draws wrapped paragraphs from `at` downwards, `between` pixels apart.
struct TextColumn {
    const View& view;
    Vec2 at{};
    float width = 0;
    float between = 0;

    void Say(std::string_view text, FontKind font, float size, Color color) {
        DrawWrappedText(view, at, text, font, size, color, width);
        at.y += WrappedHeight(view, text, font, size, width) + between;
    }
    void SaySoftly(std::string_view text) {
        Say(text, FontKind::kRegular, view.theme.type.small, view.theme.ink_soft);
    }
};

// Draws the toast and at most one first-use hint, placed next to its subject.
void DrawHints(const View& view, const ScreenLayout& layout, Vec2 screen);
// Draws `UiState::told` at the bottom of `stage` until the next click or action.
void DrawToast(const View& view, const Rect& stage);
// Draws the caption, as large as fits `area` without being cut off.
void DrawCaption(const View& view, const Rect& area);
// Returns its text: a recent notice, the event in focus, or else a summary of the cluster's state.
[[nodiscard]] std::string CaptionText(const View& view);
// Draws the "Speed: Auto" drop-down, left-aligned in `rect`. It needs a width of about 100.
void DrawSpeedControl(const View& view, const Rect& rect);
// For a few seconds after the panels are hidden, shows how to restore them.
void DrawAloneHint(const View& view, Vec2 screen);
// Draws the pointer trail above everything else.
void DrawTrail(const View& view);
// A Raft term, its definition, and its place in Ongaro's dissertation.
struct GlossaryEntry {
    MsgId word;
    MsgId meaning;
    const char* source = "";
};
[[nodiscard]] std::span<const GlossaryEntry> Glossary();
struct WordSpan {
    std::size_t begin = 0;  // Offset and length in bytes.
    std::size_t length = 0;
};
// Returns the occurrences in `text` of glossary terms of any language.
[[nodiscard]] std::vector<WordSpan> GlossaryWordsIn(std::string_view text);
// Shows the definition and source of `word` while the pointer is over `rect` of the current window.
// Does nothing if `word` is not in the glossary.
void GlossaryTooltip(const View& view, const Rect& rect, std::string_view word);

}  // namespace render::views
