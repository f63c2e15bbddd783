// Moves the keyboard focus. Widgets find the frame's `KeyboardFocus` in `ImGuiIO::UserData`.
#include "render/widgets/keyboard_focus.h"

#include <algorithm>
#include <string>

#include "imgui_internal.h"
#include "render/widgets/imgui_canvas.h"

namespace render {

namespace {

// Returns whether `key` was pressed, and if so hides it from the rest of the frame.
bool TakeKey(ImGuiKey key, bool repeats) {
    if (!ImGui::IsKeyPressed(key, repeats)) return false;
    ImGui::SetKeyOwner(key, ImHashStr("keyboard focus"), ImGuiInputFlags_LockThisFrame);
    return true;
}

KeyboardFocus* FocusOfFrame() {
    return static_cast<KeyboardFocus*>(ImGui::GetIO().UserData);
}

}  // namespace

std::vector<ImGuiID> KeyboardFocus::TabOrder(bool only_forms) const {
    std::vector<ImGuiID> order;
    for (const StopKind kind : {StopKind::kControl, StopKind::kText}) {
        for (const Stop& stop : stops_) {
            // Dialogs are drawn after what they cover.
            const bool is_eligible = stop.kind == kind &&
                                     stop.root_window_id == stops_.back().root_window_id &&
                                     (stop.is_in_form || !only_forms);
            if (is_eligible && std::ranges::count(order, stop.id) == 0) order.push_back(stop.id);
        }
    }
    return order;
}

ImGuiID KeyboardFocus::Neighbor(bool backward, bool only_forms) const {
    std::vector<ImGuiID> order = TabOrder(only_forms);
    if (backward) std::ranges::reverse(order);
    const auto at = std::ranges::find(order, focused_id_);
    const auto next = at == order.end() ? order.begin() : at + 1;
    return next == order.end() ? 0 : *next;
}

bool KeyboardFocus::TakesTab(bool backward) const {
    return !enabled_ || Neighbor(backward) != 0;
}

void KeyboardFocus::BeginFrame(bool enabled, bool uses_arrows) {
    ImGuiIO& io = ImGui::GetIO();
    io.UserData = this;
    enabled_ = enabled;
    const bool is_stop_gone = std::ranges::count(stops_, focused_id_, &Stop::id) == 0;
    if (is_stop_gone || ImGui::IsMouseClicked(ImGuiMouseButton_Left)) focused_id_ = 0;
    tab_pressed_ = enabled && !io.KeyCtrl && !io.KeyAlt && TakeKey(ImGuiKey_Tab, true);
    if (tab_pressed_) focused_id_ = Neighbor(io.KeyShift);
    for (const ImGuiKey key : {ImGuiKey_UpArrow, ImGuiKey_DownArrow}) {
        if (!enabled || !uses_arrows || !ImGui::IsKeyPressed(key)) continue;
        const ImGuiID next_id = Neighbor(key == ImGuiKey_UpArrow, /*only_forms=*/true);
        if (next_id == 0 || !TakeKey(key, true)) continue;
        focused_id_ = next_id;
        tab_pressed_ = true;
    }
    if (tab_pressed_) ImGui::ClearActiveID();  // Leaves a text field.
    is_focus_reachable_ =
        enabled && focused_id_ != 0 && std::ranges::count(TabOrder(), focused_id_) > 0;
    // Lists have a current row of their own, which the up and down keys move.
    const bool is_in_form = std::ranges::any_of(
        stops_, [&](const Stop& stop) { return stop.id == focused_id_ && stop.is_in_form; });
    const bool leave_key_pressed = ImGui::IsKeyPressed(ImGuiKey_Escape) ||
                                   (!is_in_form && (ImGui::IsKeyPressed(ImGuiKey_UpArrow) ||
                                                    ImGui::IsKeyPressed(ImGuiKey_DownArrow)));
    if (is_focus_reachable_ && leave_key_pressed) focused_id_ = 0;
    enter_pressed_ = is_focus_reachable_ && focused_id_ != 0 && !io.WantTextInput &&
                     (TakeKey(ImGuiKey_Enter, false) || TakeKey(ImGuiKey_KeypadEnter, false) ||
                      (is_in_form && TakeKey(ImGuiKey_Space, false)));
    stops_.clear();
    focused_bounds_.reset();
    text_field_count_ = 0;
}

void KeyboardFocus::EndFrame(const Theme& theme) {
    ImGui::GetIO().UserData = nullptr;
    const ImGuiPlatformImeData& caret = ImGui::GetCurrentContext()->PlatformImeData;
    const Vec2 caret_center = FromImgui(caret.InputPos) + Vec2{1, caret.InputLineHeight / 2};
    for (const Stop& stop : stops_) {
        // The caret of a long selected text lies beyond the right edge. Of several fields in a row,
        // the last that begins before the caret has it.
        const Vec2 clamped{std::min(caret_center.x, stop.bounds.max.x - 1), caret_center.y};
        if (enabled_ && !tab_pressed_ && caret.WantVisible && stop.is_field &&
            stop.bounds.Contains(clamped)) {
            focused_id_ = stop.id;
            focused_bounds_ = stop.bounds.Inset(theme.normal_stroke);
        }
    }
    if (!focused_bounds_) return;
    const UiFonts fonts;
    ImguiCanvas canvas(*ImGui::GetForegroundDrawList(), fonts);
    const Rect outline_rect = focused_bounds_->Inset(-theme.thick_stroke);
    // The light rim keeps the outline visible beside a control in the accent color.
    canvas.StrokeRect(outline_rect, theme.corner_radius,
                      {theme.panel_fill, theme.thick_stroke * 1.5F});
    canvas.StrokeRect(outline_rect, theme.corner_radius, {theme.accent, theme.thick_stroke * 0.8F});
}

ImGuiWindow* ScrollingWindowOf(ImGuiWindow* window) {
    for (; window != nullptr; window = window->ParentWindow) {
        if (window->ScrollMax.y > 0 && (window->Flags & ImGuiWindowFlags_NoScrollWithMouse) == 0)
            return window;
        if (window == window->RootWindow) break;
    }
    return nullptr;
}

FocusResult AddTabStop(const char* id, const Rect& rect, StopKind kind) {
    KeyboardFocus* const focus = FocusOfFrame();
    if (focus == nullptr) return {};
    ImGuiWindow* const window = ImGui::GetCurrentWindow();
    const ImGuiID stop_id = window->GetID(id);
    focus->stops_.push_back({stop_id, window->RootWindow->ID, kind, rect, focus->form_depth_ > 0});
    if (stop_id != focus->focused_id_ || !focus->is_focus_reachable_ || focus->focused_bounds_)
        return {};
    focus->focused_bounds_ = rect;
    ImRect moved(ToImgui(rect.min), ToImgui(rect.max));
    for (ImGuiWindow* box = ScrollingWindowOf(window); focus->tab_pressed_ && box != nullptr;
         box = box == box->RootWindow ? nullptr : ScrollingWindowOf(box->ParentWindow)) {
        const ImVec2 distance = ImGui::ScrollToRectEx(
            box, moved, ImGuiScrollFlags_KeepVisibleEdgeY | ImGuiScrollFlags_NoScrollParent);
        moved.TranslateY(-distance.y);
    }
    return {true, focus->tab_pressed_, focus->enter_pressed_};
}

void AddFieldTabStop(const Rect& rect) {
    KeyboardFocus* const focus = FocusOfFrame();
    if (focus == nullptr) return;
    const std::string id = "###field-stop-" + std::to_string(focus->text_field_count_++);
    const FocusResult result = AddTabStop(id.c_str(), rect);
    focus->stops_.back().is_field = true;
    if (result.just_focused || result.activated) ImGui::SetKeyboardFocusHere();
}

int TakeArrowStep() {
    return int{TakeKey(ImGuiKey_RightArrow, true)} - int{TakeKey(ImGuiKey_LeftArrow, true)};
}

int TakeVerticalArrowStep() {
    return int{TakeKey(ImGuiKey_DownArrow, true)} - int{TakeKey(ImGuiKey_UpArrow, true)};
}

}  // namespace render
