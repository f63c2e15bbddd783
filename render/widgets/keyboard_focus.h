// Keyboard focus: Tab and Shift+Tab move between the controls, and Enter operates the focused one.
//
// Dear ImGui's own navigation is not used, because it would also take Space and the arrow keys,
// which turn a lesson's pages, and it cannot reach objects that are only drawn, such as servers.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "imgui.h"
#include "render/widgets/geometry.h"
#include "render/widgets/theme.h"

struct ImGuiWindow;

namespace render {

// Tab visits the `kControl` stops in drawing order, and then the `kText` stops.
enum class StopKind : std::uint8_t { kControl, kText };

struct FocusResult {
    bool focused = false;
    bool just_focused = false;  // Tab has moved the focus here in this frame.
    bool activated = false;     // Enter was pressed. No other code sees that key press.
};

// The focus, and the stops of the last frame. Only those of the topmost window can be reached.
class KeyboardFocus {
  public:
    struct Stop {
        ImGuiID id = 0;
        ImGuiID root_window_id = 0;  // The top-level window.
        StopKind kind = StopKind::kControl;
        Rect bounds{};
        bool is_in_form = false;
        bool is_field = false;
    };

    // Handles the keys, and makes this the object that `AddTabStop` uses until `EndFrame`. Unless
    // `enabled`, the keys are left to a menu or the like, and the focus stays where it is. With
    // `uses_arrows`, Up and Down move among the stops of a form.
    void BeginFrame(bool enabled, bool uses_arrows = true);
    // The stops between these calls, which may be nested, belong to a form. Space operates them
    // too.
    void BeginForm() { form_depth_ += 1; }
    void EndForm() { form_depth_ -= 1; }
    // Outlines the focused stop. A text field that has the caret gets the focus.
    void EndFrame(const Theme& theme);

    // Returns whether Tab, or Shift+Tab if `backward`, would be used. After the last stop it only
    // removes the focus, and a browser should then move on to the rest of its page.
    [[nodiscard]] bool TakesTab(bool backward) const;
    // The ImGui id of the focused stop, or 0.
    [[nodiscard]] ImGuiID current() const { return focused_id_; }
    // Moves the focus to the stop with this ImGui id, which must be added in this frame.
    void MoveTo(ImGuiID id) { focused_id_ = id; }
    // The stops of the last frame, in drawing order.
    [[nodiscard]] const std::vector<Stop>& stops() const { return stops_; }

  private:
    friend FocusResult AddTabStop(const char* id, const Rect& rect, StopKind kind);
    friend void AddFieldTabStop(const Rect& rect);

    [[nodiscard]] std::vector<ImGuiID> TabOrder(bool only_forms = false) const;
    // Returns 0 beyond either end.
    [[nodiscard]] ImGuiID Neighbor(bool backward, bool only_forms = false) const;

    std::vector<Stop> stops_{};
    ImGuiID focused_id_ = 0;
    std::optional<Rect> focused_bounds_{};
    int text_field_count_ = 0;  // The text fields of this frame so far.
    int form_depth_ = 0;
    bool enabled_ = false;
    bool is_focus_reachable_ = false;  // `focused_id_` is in the topmost window, and gets the keys.
    bool tab_pressed_ = false;
    bool enter_pressed_ = false;
};

// Returns `window`, or else the nearest panel around it, if the wheel can scroll that; or null.
[[nodiscard]] ImGuiWindow* ScrollingWindowOf(ImGuiWindow* window);

// Makes `rect` of the current window a stop. Does nothing outside a `KeyboardFocus` frame.
FocusResult AddTabStop(const char* id, const Rect& rect, StopKind kind = StopKind::kControl);
// Makes the next ImGui text field a stop. It starts taking text when Tab reaches it.
void AddFieldTabStop(const Rect& rect);

// For a focused slider: returns -1 for the left arrow key, 1 for the right one, and otherwise 0. No
// other code sees the key press.
[[nodiscard]] int TakeArrowStep();
// The same for the up (-1) and down (1) arrow keys.
[[nodiscard]] int TakeVerticalArrowStep();

}  // namespace render
