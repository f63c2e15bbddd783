// The bars and the tabs around the picture of the cluster.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "render/actions/actions.h"
#include "render/state/html_writer.h"
#include "render/state/view.h"
#include "render/state/view_kinds.h"

namespace render::views {

// ---- The top bar and the playback bar ----

// Gives the last item a tooltip: the action's description and shortcut, or why it is disabled.
void ActionTooltip(const View& view, Action action);
// Draws the navigation, the title, the badges and the menus' buttons into the current window. Every
// page and lesson has this bar; its usual height is `TopBarHeight`.
void DrawTopBar(const View& view, const Rect& rect);
// Writes the same bar without the badges. `heading` names the page, even if the bar shows no title.
// `write_extra` adds the controls that only HTML has.
void WriteTopBar(const View& view, HtmlWriter& html, const std::string& heading,
                 const std::function<void()>& write_extra);
// Shows `AppState::save_error` above any screen that has no top bar. Call it after the screen.
void DrawSaveFailure(const View& view, Vec2 screen);
// Return the top bar's title, which is empty where a tab names the page, and the texts of its
// badges.
[[nodiscard]] std::string TopBarTitle(const View& view);
[[nodiscard]] std::vector<std::string> StatusTexts(const View& view);
// Draws the buttons that move through time, the clock, the timeline, Undo and Start over.
void DrawTransportBar(const View& view, const Rect& rect);
void DrawTopMenu(const View& view, Vec2 screen);  // The main menu, Tools or Share.
void DrawSpeedMenu(const View& view, Vec2 screen);
// Draws the "Speed: 1×" drop-down, left-aligned in `rect`, if the speed can be changed. It needs a
// width of about 90. The other two functions are its parts, for a bar with another look.
void DrawSpeedControl(const View& view, const Rect& rect);
[[nodiscard]] std::string SpeedLabel(const View& view);
void ToggleSpeedMenu(const View& view, const Rect& control);
// Draws the whole run into the current window: each term's leader, the partitions, the user's
// actions and a draggable playhead. If the branch has random faults, it draws lanes for a part of
// the run instead, which need `kTimelineLanesHeight`.
void DrawTimelineStrip(const View& view, const Rect& area);
[[nodiscard]] bool HasTimelineLanes(const View& view);
// The whole run with two handles instead of the playhead. Dragging moves the nearer one. `from`
// stays at least a millisecond before `to`, unless the run is shorter.
void DrawTimelineRange(const View& view, const Rect& area, Micros& from, Micros& to);

// ---- The action bar ----

// Returns the height in pixels, margins included: one row of buttons, or two if `width` is small.
// It is 0 for a read-only cluster.
[[nodiscard]] float ActionBarHeight(const View& view, float width);
void DrawActionBar(const View& view, const Rect& rect);
// Draws the row that suggests what to try next, which is empty while there is no suggestion.
void DrawSuggestion(const View& view, const Rect& rect);
// Names the latest membership change that waits, in one line of the current window, with a link
// that cancels it. REQUIRES: a change is waiting.
void DrawWaitingChange(const View& view, const Rect& row);
void WriteActionBar(const View& view, HtmlWriter& html);  // Without the buttons that open menus.

// ---- The tabs; see also `kViewSpecs` ----

// Shows the current goal, how the run stands, and the hints. REQUIRES: the run is a challenge.
void DrawGoal(const View& view, const Rect& area);
// The "why?" card, which shows an event's causal chain. Its height is 0 if no event is asked about.
[[nodiscard]] float WhyHeight(const View& view, float width);
void DrawWhy(const View& view, const Rect& box);
// Draws the tooltip for `UiState::hovered_target` if it equals `hovered_before`, its value in the
// previous frame. Call after the panels.
void DrawHoverTooltip(const View& view, const Target& hovered_before);

// ---- The caption and the toast ----

// The caption has a large sentence and a small *detail line*, in a panel of fixed height. Where a
// page's text takes the caption's place, the detail line is below the ring.

// Draws the sentence, the detail line, the elapsed time and the link that hides them.
void DrawStepCaption(const View& view, const Rect& panel);
// Draws only the sentence, as large as fits `panel` without being cut off.
void DrawCaption(const View& view, const Rect& panel);
void DrawRingWithDetailLine(const View& view, Rect area);
// For a figure: draws the name and the fields of the message in focus at the top of `area`.
void DrawFocusedMessage(const View& view, const Rect& area);
// Returns the first that exists of the script's text, a recent notice, the latest step's sentence
// and the description of the current state. The last two are withheld while a question is open.
[[nodiscard]] std::string CaptionText(const View& view);
// Returns the step's reason and other changes, or its sentence if the caption has another text.
// During Play, returns the latest milestone.
[[nodiscard]] std::string DetailText(const View& view);
// Returns whether the user has hidden the caption, such as to quiz a class on the latest step. The
// tabs then withhold that step too, and say so with `kHiddenStepNote`.
[[nodiscard]] bool HidesStep(const View& view);
inline constexpr MsgId kHiddenStepNote = _("This step is hidden with the caption.");
// Returns "+15 ms · 1 heartbeat"; empty if the caption describes no step.
[[nodiscard]] std::string ElapsedText(const View& view);
// Returns the label of a control for `Action::kCaption`.
[[nodiscard]] MsgId CaptionSwitchLabel(const UiState& ui);
// Like `CaptionText`, but always up to date, because a video stops until its caption has been read.
// A non-empty `step` replaces the description of the current state. Needs no ImGui context.
[[nodiscard]] std::string VideoCaptionText(const View& view, const raft::LocalizedText& step = {});
[[nodiscard]] bool CaptionIsError(const View& view);
// Draws `UiState::toast_text` until the next click or action: at the bottom of `panel`, or without
// one at the top edge of the window. REQUIRES: `panel` does not show the cluster.
void DrawToast(const View& view, const std::optional<Rect>& panel);
// Returns the text that `DrawToast` shows, or "".
[[nodiscard]] std::string ToastText(const View& view);

}  // namespace render::views
