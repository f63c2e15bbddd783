// Themed widgets built on Dear ImGui: wrapped text, panels, buttons, dialogs and tooltips.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "imgui.h"
#include "render/widgets/double_click.h"
#include "render/widgets/icons.h"
#include "render/widgets/imgui_canvas.h"
#include "render/widgets/keyboard_focus.h"
#include "render/widgets/theme.h"

namespace render {

class DisplayList;

// ---- Line wrapping ----
//
// Dear ImGui wraps only at spaces, which Chinese text rarely has. This code also wraps between any
// two Chinese characters, except before closing or after opening punctuation. It keeps a number on
// the line of the word before it and of its unit, as in "entry 1" and "150 ms".

// Splits `text` into lines of at most `width` pixels. Returns views into `text` without trailing
// spaces. A word longer than a line is split.
[[nodiscard]] std::vector<std::string_view> WrapLines(ImFont* font, float size,
                                                      std::string_view text, float width);

// Returns whether the UTF-8 `text` contains a CJK character.
[[nodiscard]] bool HasChinese(std::string_view text);

// ---- Panels, buttons, links ----

// The theme, fonts and drawing mode that every widget needs.
struct UiContext {
    const Theme& theme;
    const UiFonts& fonts;
    bool shows_tooltips = true;       // Whether tooltips may be shown.
    bool shows_controls = true;       // False in figures and videos: controls are not drawn.
    Canvas* export_canvas = nullptr;  // Export canvas of a figure, which gets a copy of all shapes.
    // The same in the window, while notes must avoid what is drawn, or for a still picture.
    Canvas* recording_canvas = nullptr;
};

// Sets the font and size of ImGui's own text until the end of the scope.
class FontScope {
  public:
    FontScope(const UiContext& ui_context, FontKind kind, float size);
    ~FontScope();
    FontScope(const FontScope&) = delete;
    FontScope& operator=(const FontScope&) = delete;
};

// Flags for a window without decoration, dragging, saved settings or keyboard navigation.
inline constexpr ImGuiWindowFlags kBareWindowFlags =
    ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoMove | ImGuiWindowFlags_NoSavedSettings |
    ImGuiWindowFlags_NoNav;

// Begins a child window that covers `rect` with background `fill`; `WindowCanvas` then draws into
// it. Must be paired with `EndPanel`.
void BeginPanel(const char* id, const Rect& rect, Color fill, bool scrolls = false);
void EndPanel();

// Returns a canvas that draws into the current ImGui window.
[[nodiscard]] ImguiCanvas WindowCanvas(const UiContext& ui_context);
// Passes the `shapes` of a nested recording on to `ui_context.recording_canvas`, if there is one.
void CopyToRecording(const UiContext& ui_context, const DisplayList& shapes);

// Returns the height of `text` when wrapped to `width`.
[[nodiscard]] float WrappedHeight(const UiContext& ui_context, std::string_view text, FontKind font,
                                  float size, float width);
// Draws `text` wrapped to `width`, with its top left at `corner`.
void DrawWrappedText(const UiContext& ui_context, Vec2 corner, std::string_view text, FontKind font,
                     float size, Color color, float width);
// Returns `text`, truncated and followed by "..." if it is wider than `width`.
[[nodiscard]] std::string Ellipsize(Canvas& canvas, std::string_view text, const TextStyle& style,
                                    float width);
// The names of configurations that have a subscript in the Raft paper, the longest first.
inline constexpr std::string_view kSubscriptedNames[] = {"C_old,new", "C_old", "C_new"};
// Like `Canvas::Text`, but draws `kSubscriptedNames` with subscripts. The text becomes no wider.
void DrawWithSubscripts(Canvas& canvas, Vec2 at, std::string_view text, const TextStyle& style);
// Returns the width that `DrawWithSubscripts` gives `text`.
[[nodiscard]] float WidthWithSubscripts(Canvas& canvas, std::string_view text,
                                        const TextStyle& style);
// Draws one line of text, ellipsized to `width`.
void DrawEllipsized(Canvas& canvas, Vec2 at, std::string_view text, const TextStyle& style,
                    float width);

// Draws the background of a list's row that is selected, or else under the pointer. A selected row
// has an outline, because no fill that keeps its text readable has a contrast of 3:1.
void DrawRowHighlight(Canvas& canvas, const Theme& theme, const Rect& row, float corner_radius,
                      bool is_selected);

// The marks of one of several, many of several, and on or off. A switch is 28 unscaled pixels wide,
// and the others 16.
void DrawRadioButton(Canvas& canvas, const Theme& theme, Vec2 center, bool chosen);
void DrawCheckBox(Canvas& canvas, const Theme& theme, Vec2 center, bool checked);
void DrawSwitch(Canvas& canvas, const Theme& theme, Vec2 center, bool is_on);

// Shows a one-sentence tooltip while the last ImGui item is hovered.
void TooltipForLastItem(const UiContext& ui_context, const char* text);

// Adds an invisible button that covers `rect`. Returns true when it is clicked, or operated with
// Tab and Enter. If what it does can change, `label` must say so; see `NameAction`.
[[nodiscard]] bool InvisibleButtonAt(const char* id, const Rect& rect, std::string_view label = {});
// The same without a tab stop, for an area in which the pointer's position matters.
bool PointerAreaAt(const char* id, const Rect& rect);

struct ButtonStyle {
    bool primary = false;     // Filled with the accent color.
    bool is_on = false;       // A toggle in its on state.
    bool borderless = false;  // No border unless on, and no background unless hovered or on.
    bool enabled = true;      // A disabled button is dimmed and ignores clicks.
};

// Draw a button in `rect` and return true when it is clicked. ImGui and tests identify it by `id`.
[[nodiscard]] bool IconButton(const UiContext& ui_context, const char* id, Icon icon,
                              const Rect& rect, ButtonStyle style = {});
[[nodiscard]] bool TextButton(const UiContext& ui_context, const char* id, std::string_view text,
                              const Rect& rect, ButtonStyle style = {});
// Returns the width of the label of a `TextButton`, without any padding.
[[nodiscard]] float ButtonLabelWidth(const UiContext& ui_context, std::string_view text);
// The result of `TextLink`, which draws clickable text with its left end and vertical center at
// `at`.
struct LinkResult {
    bool clicked = false;
    float width = 0;
};
LinkResult TextLink(const UiContext& ui_context, const char* id, std::string_view text, Vec2 at,
                    const TextStyle& style);

// Draws a slider with its knob at `fraction`, in [0, 1]. Returns the fraction under the pointer
// while the slider is held, else nullopt. With the keyboard focus, an arrow key moves the knob by
// `key_step`. The track becomes ImGui's last item.
std::optional<float> Slider(const UiContext& ui_context, const char* id, const Rect& rect,
                            float fraction, float key_step = 0.05F);

// ---- Keyboard navigation ----

// Returns whether Escape was pressed in this frame, ignoring key repeat.
[[nodiscard]] bool EscapePressed();
// The same for Enter, on the main keyboard or on the keypad.
[[nodiscard]] bool EnterPressed();

// A row index that means "no row is selected yet".
inline constexpr std::size_t kNoRow = static_cast<std::size_t>(-1);
// Moves `row` within [0, `rows`) on the up and down keys, wrapping at the ends if `wraps` is set.
// Returns whether it changed.
bool NavigateRows(std::size_t& row, std::size_t rows, bool wraps = true);

// ---- Dialogs ----

// Begins a dialog window above the panels. `pivot` is a point of the dialog, as fractions of
// `size`, that is placed at `at`. Returns false if the user clicked outside, in which case the
// caller should close the dialog. Call `EndDialog` in either case.
// Without `keeps_focus`, the controls outside it can be used.
bool BeginDialog(const UiContext& ui_context, const char* id, Vec2 at, Vec2 pivot, Vec2 size,
                 bool keeps_focus = true);
void EndDialog();

// Makes ImGui's next text field fill `rect`, for font size `size` and left padding `margin`. The
// caller must call ImGui::PopStyleVar after the field.
void PositionNextField(const Rect& rect, float size, float margin);
// Edits the NUL-terminated buffer `text`. Returns true on Enter.
[[nodiscard]] bool TextField(const UiContext& ui_context, const char* id, const Rect& rect,
                             std::span<char> text, FontKind font, ImGuiInputTextFlags flags = 0);
// A `TextField` that takes keyboard focus and selects its content.
[[nodiscard]] bool FocusedTextField(const UiContext& ui_context, const Rect& rect,
                                    std::span<char> text);
// Copies `text` into `field`, NUL-terminated and truncated at a UTF-8 boundary.
void SetFieldText(std::span<char> field, std::string_view text);

// ---- Tooltips ----

// Draws a tooltip at the pointer, kept inside the window. The first line is the title. Does nothing
// if `lines` is empty.
void DrawTooltip(const UiContext& ui_context, std::span<const std::string> lines);

// Returns whether Enter was pressed in the last text field. Works around Dear ImGui 1.92.8, where a
// field reports Enter only from the second frame after it gains focus.
[[nodiscard]] bool FieldMissedEnter();

}  // namespace render
