// Declares the draw functions of all views, bars and dialogs, and the table of dockable views.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "render/picture/picture.h"
#include "render/state/layout.h"
#include "render/state/view.h"

namespace render::views {

// ---- The top bar and the playback bar ----

// Draws the navigation, the title, the safety badge and the menus' buttons into the current window.
// The start page draws it too; its height is `TopBarHeight`.
void DrawTopBar(const View& view, const Rect& rect);
// Return that bar's title, which is empty in the plain sandbox, and the texts of its badges.
[[nodiscard]] std::string TitleWithSystem(const View& view);
[[nodiscard]] std::vector<std::string> StatusTexts(const View& view);
// Draws Back, Play, Step, the time, the speed, Undo, the timeline and Branches.
void DrawTransportBar(const View& view, const Rect& rect);

// ---- The action bar ----

// Returns the height in pixels, margins included: one row of buttons, or two if `width` is small.
// It is 0 for a read-only cluster.
[[nodiscard]] float ActionBarHeight(const View& view, float width);
void DrawActionBar(const View& view, const Rect& rect);
// Draws the row that suggests what to try next, which is empty while there is no suggestion.
void DrawSuggestion(const View& view, const Rect& rect);

// ---- Views that can be shown in the dock or on the stage (the main view) ----

void DrawEvents(const View& view, const Rect& area);
void DrawServerPanel(const View& view, const Rect& area);
// Shows the rules that a server applied for `AppState::focused_event`, or for the selected event.
void DrawRules(const View& view, const Rect& area);
// Makes the Rules panel show the handler with this id, until the user steps or selects an event.
void BrowseRuleHandler(const View& view, std::string_view id);

using DrawView = void (*)(const View& view, const Rect& area);

// Describes one dockable view.
struct ViewSpec {
    const char* id = "";  // Used in settings and by `render --view`.
    MsgId name{};
    MsgId dock_action_title{};   // Title of the action that shows it in the tabbed panel.
    MsgId stage_action_title{};  // Title of the action that makes it the main view.
    MsgId description{};
    DrawView draw = nullptr;
};

// All views. Each can be a tab of the dock or the main view. The first two are the defaults of
// `UiState::stage_view` and `UiState::dock_view`. Where the logs have a panel of their own, the
// dock shows `kMainTabs[0]` instead of them.
inline constexpr ViewSpec kViewSpecs[] = {
    {"ring", _("Cluster"), _("Show the cluster"), _("Enlarge the cluster"),
     _("The servers, their links and the messages in flight."), &DrawRing},
    {"logs", _("Logs"), _("Show the logs"), _("Enlarge the logs"),
     _("The log entries of every server."), &DrawLogs},
    {"rules", _("Rules"), _("Show the rules"), _("Enlarge the rules"),
     _("The Raft rule that a server has just applied, with its values."), &DrawRules},
    {"internals", _("Internals"), _("Show server internals"), _("Enlarge server internals"),
     _("How one server processes an input, stage by stage."), &DrawInternals},
    {"roles", _("Roles"), _("Show the roles"), _("Enlarge the roles"),
     _("The transitions between follower, candidate and leader (Figure 4)."), &DrawRoles},
    {"terms", _("Terms"), _("Show the terms"), _("Enlarge the terms"),
     _("The election and the leader of each term (Figure 5)."), &DrawTerms},
    {"members", _("Membership"), _("Show the membership"), _("Enlarge the membership"),
     _("Configurations, joint consensus and the majorities that they require."), &DrawMembers},
    {"clients", _("Clients"), _("Show the clients"), _("Enlarge the clients"),
     _("Client requests and their results."), &DrawClients},
    {"events", _("Events"), _("Show the events"), _("Enlarge the events"),
     _("What has happened so far: the milestones, or every event with its cause."), &DrawEvents},
    {"server", _("Server"), _("Show the server state"), _("Enlarge the server state"),
     _("The state of the selected server, message, link or log entry."), &DrawServerPanel},
    {"diagram", _("Diagram"), _("Show the sequence diagram"), _("Enlarge the sequence diagram"),
     _("The messages between the servers, as a sequence diagram."), &DrawDiagram},
};

// An index into `kViewSpecs`.
enum class ViewKind : std::uint8_t {};
// Looks up a view at compile time, as in `ViewById("logs")`. An unknown id does not compile.
consteval ViewKind ViewById(std::string_view id) {
    std::uint8_t position = 0;
    while (kViewSpecs[position].id != id) ++position;
    return ViewKind{position};
}
// The views that always have a tab; the first is the default. The others are listed under "More".
inline constexpr ViewKind kMainTabs[] = {ViewById("events"), ViewById("rules"), ViewById("server"),
                                         ViewById("diagram")};
[[nodiscard]] inline const ViewSpec& RowOf(ViewKind view) {
    return kViewSpecs[static_cast<std::size_t>(view)];
}

// ---- The timeline ----

// Draws the whole run in one row, into the current window: each term's leader, the user's actions
// and a draggable playhead.
void DrawTimelineStrip(const View& view, const Rect& area);
// The same with two handles instead of the playhead. Dragging moves the nearer one. `from` stays at
// least a millisecond before `to`, unless the run is shorter.
void DrawTimelineRange(const View& view, const Rect& area, Micros& from, Micros& to);
// The "why?" card, which shows an event's causal chain. Its height is 0 if no event is asked about.
[[nodiscard]] float WhyHeight(const View& view, float width);
void DrawWhy(const View& view, const Rect& box);
// ---- Narration ----
// Draws the whole screen of a lesson.
void DrawLesson(const View& view, Vec2 screen);
// The narration strip below the stage. Its height is 0 if there is nothing to show.
[[nodiscard]] float NarrationHeight(const View& view);
void DrawNarration(const View& view, const Rect& area);
// Goes to the next step. After a lesson's last step, goes to the next lesson or the start page.
void AdvanceNarration(const View& view);
// Picks the choice at index `choice_index` of `Narration::choices`.
void Choose(const View& view, std::size_t choice_index);
inline constexpr int kNoDigit = -1;
// Returns the digit key for each choice, in increasing order: the number that it names (as in "3"
// or "S3") if that order allows it, and else its position. Choices beyond 9 get `kNoDigit`.
[[nodiscard]] std::vector<int> DigitsFor(const std::vector<Narration::Choice>& choices);
// Draws the label of `example` at the left end of `strip`. A change stands out, and is ruled off.
void DrawExampleLabel(const Theme& theme, Canvas& canvas, const raft::course::Example& example,
                      Language language, const Rect& strip);
// Draws the label of the page's example, if it has one, at the top of `area`, and removes it from
// `area`.
void DrawExampleStrip(const View& view, Rect& area);
// ---- Slides ----
// Draws the whole screen while `View::OnSlide` holds: the title, the picture and the text.
void DrawSlidePage(const View& view, Vec2 screen);
// The dialog that shows all slides, and goes to the one that is chosen.
void OpenSlideOverview(const View& view);
void DrawSlideOverview(const View& view, Vec2 screen);
// Draws the points of a text slide, or the view that the slide names. Returns false, drawing
// nothing, if the page has neither.
bool DrawSlideContent(const View& view, const Rect& area);
// Returns whether `Narration::Slide::view_id` names a schematic diagram, and not a dockable view.
[[nodiscard]] bool IsSlideDiagram(std::string_view view_id);
// Draws that diagram, as large as fits `area`. REQUIRES: `IsSlideDiagram(view_id)`.
void DrawSlideDiagram(const Theme& theme, Canvas& canvas, std::string_view view_id,
                      Language language, const Rect& area);
// The dialog that adds captions, notes and questions to the open run, and saves the result.
void OpenAuthoringDialog(const View& view);
void OpenAuthoringDialogToSave(const View& view);
void DrawAuthoringDialog(const View& view, Vec2 screen);
// ---- Overlays ----
// Draws the context menu for `UiState::menu_target`. Call before the panels.
void DrawMenu(const View& view);
// Draws the tooltip for `UiState::hovered_target` if it equals `hovered_before`, its value in the
// previous frame. Call after the panels.
void DrawHoverTooltip(const View& view, const Target& hovered_before);
// Draws the dialog for the safety property named by `UiState::evidence_property`.
void DrawEvidence(const View& view, Vec2 screen);
// Returns whether a job is running, or has finished and its dialog is still open.
[[nodiscard]] bool IsJobActive(const View& view);
void DrawJobDialog(const View& view, Vec2 screen);
// ---- Branches and bookmarks ----
void DrawBranchList(const View& view, Vec2 screen);
// Asks for one line of text. REQUIRES: the top dialog is `kBookmark`, `kSave` or `kHandIn`.
void DrawPrompt(const View& view, Vec2 screen);
// REQUIRES: `AppState::damaged_file_error` is set.
void DrawDamagedFileDialog(const View& view, Vec2 screen);
// Opens the prompt for a bookmark's name, prefilled with the current time.
void OpenBookmarkDialog(const View& view);
// Opens the prompt for a script path, prefilled with an unused one.
void OpenSaveDialog(const View& view);
// Returns the cluster at the end of the first branch, valid until the next call.
[[nodiscard]] const raft::sim::Cluster& FirstRunOf(const View& view);
// In a lesson, draws the logs at the end of the first branch beside the current logs.
void DrawBranchLogs(const View& view, const Rect& area);
// Draws the full-screen what-if page. Returns false, drawing nothing, if it is closed.
bool DrawWhatIf(const View& view, Vec2 screen);
// Draws the full-screen experiments page. Returns false, drawing nothing, if it is closed.
bool DrawExperimentPage(const View& view, Vec2 screen);
// Draws the full-screen state or disk editor. Returns false, drawing nothing, if it is closed.
bool DrawStateEditor(const View& view, Vec2 screen);

// ---- Pages and dialogs; `DrawScreen` calls only the top dialog's function ----

// Draws the current page if `IsCoursePage` holds for it.
void DrawStartPage(const View& view, Vec2 screen);
// Draws `AppState::phenomenon`, if it is new to the user, in a corner of `stage`.
void DrawPhenomenonNote(const View& view, const Rect& stage);
// Draws measurements of real systems in the start page's window.
void DrawRealSystemsPage(const View& view, Vec2 screen);
void DrawExportDialog(const View& view, Vec2 screen);
// Opens the dialog that exports figures, clips and slides, and pauses playback.
void OpenExportDialog(const View& view);
// The same for a figure of the logs, as wide as a page if `is_page_width`, or else as a column.
void OpenExportDialogForLogs(const View& view, bool is_page_width);
// The dialog that exports lessons for students. Opening it adds the open script to its list.
void OpenPackageDialog(const View& view);
void DrawPackageDialog(const View& view, Vec2 screen);
void DrawQrCodeDialog(const View& view, Vec2 screen);
void DrawPalette(const View& view, Vec2 screen);
void DrawOptionsDialog(const View& view, Vec2 screen);
void DrawSettingsDialog(const View& view, Vec2 screen);
void DrawModelCheckerDialog(const View& view, Vec2 screen);
void DrawHelpDialog(const View& view, Vec2 screen);
void DrawLegendDialog(const View& view, Vec2 screen);
void DrawTopMenu(const View& view, Vec2 screen);  // The main menu or the Tools menu.
void DrawSpeedMenu(const View& view, Vec2 screen);
void DrawScenarioPicker(const View& view, Vec2 screen);
void DrawFileBrowser(const View& view, Vec2 screen);

// ---- Help and presentation aids ----

// Draws wrapped paragraphs from `cursor` downwards, `paragraph_gap` pixels apart.
struct TextColumn {
    const View& view;
    Vec2 cursor{};
    float width = 0;
    float paragraph_gap = 0;

    void AddParagraph(std::string_view text, FontKind font, float size, Color color) {
        DrawWrappedText(view, cursor, text, font, size, color, width);
        cursor.y += WrappedHeight(view, text, font, size, width) + paragraph_gap;
    }
    void AddMutedParagraph(std::string_view text) {
        AddParagraph(text, FontKind::kRegular, view.theme.font_size.small, view.theme.text_muted);
    }
};

// Draws `UiState::toast_text` at the bottom of `area` until the next click or action. With
// `at_top`, it goes to the top instead, away from the card of the message in focus or an
// explanation.
void DrawToast(const View& view, const Rect& area, bool at_top = false);
// Returns the text that `DrawToast` shows, or "".
[[nodiscard]] std::string ToastText(const View& view);
// Lists the waiting membership changes in a corner of `stage`, each with a button that cancels it.
void DrawWaitingChanges(const View& view, const Rect& stage);
// Draws the caption, as large as fits `panel` without being cut off.
void DrawCaption(const View& view, const Rect& panel);
// Returns its text: a recent notice or else, during Play, the latest milestone. While paused, it
// describes the event in focus or the cluster's state.
[[nodiscard]] std::string CaptionText(const View& view);
[[nodiscard]] bool CaptionIsError(const View& view);
// Draws the "Speed: Auto" drop-down, left-aligned in `rect`. It needs a width of about 100.
void DrawSpeedControl(const View& view, const Rect& rect);
// Draws a black screen. A key or a click ends it, and has no other effect.
void DrawBlankScreen(UiState& ui);

}  // namespace render::views
