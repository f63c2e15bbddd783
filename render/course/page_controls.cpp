// The controls on top of a page's picture: the marks of the action that the page asks for, and the
// way back from a side run or a slide.
#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>

#include "render/actions/context_menu.h"
#include "render/actions/narration_actions.h"
#include "render/course/course.h"
#include "render/course/large_text.h"
#include "render/picture/parts/symbols.h"
#include "render/picture/picture.h"
#include "render/picture/ring/ring_scene.h"

namespace render::views {

namespace {

// Returns how far to turn the arrow at `tip` around `center`, so that it covers no server, label or
// message; nullopt if it always would. Messages travel inside the ring, so the arrow keeps as far
// from its middle as it can.
std::optional<float> PointerTurns(const View& view, Vec2 center, Vec2 tip) {
    constexpr int kDirections = 16;
    const RingLayout& ring = LastRingLayout(view.ui.script_view_state);
    if (!view.Shows(raft::sim::ScreenPart::kRing) || !ring.area.Contains(center)) return 0;
    const PictureBoxes& boxes = view.ViewState<PictureBoxes>();
    const auto is_free = [&](Vec2 point) {
        const auto covers = [&](const Rect& box) { return box.Inset(-2).Contains(point); };
        const auto is_near = [&](Vec2 server) {
            return Distance(server, point) < ring.node_radius * kTimerRadiusFactor;
        };
        return ring.area.Contains(point) && !covers(ring.hyperlink_area) &&
               std::ranges::none_of(ring.node_centers, is_near) &&
               std::ranges::none_of(boxes.labels, covers) &&
               std::ranges::none_of(boxes.messages, covers) &&
               std::ranges::none_of(boxes.notes, covers);
    };
    Vec2 ring_center;
    for (const Vec2 server : ring.node_centers)
        ring_center = ring_center + server * (1 / static_cast<float>(ring.node_centers.size()));
    // The middle of the arrow, the middles of its sides and its two rear corners.
    const std::array<Vec2, 6> samples{{{7, 16}, {10, 9}, {0, 14}, {10, 23}, {21, 19}, {0, 28}}};
    std::optional<float> best_turns;
    float best_distance = 0;
    for (int i = 0; i < kDirections; ++i) {
        const float turns = static_cast<float>(i) / kDirections;
        const auto at = [&](Vec2 sample) {
            return Rotated(tip + sample * view.theme.scale, center, turns);
        };
        const float distance = Distance(at(samples.front()), ring_center);
        if (distance <= best_distance || !std::ranges::all_of(samples, is_free, at)) continue;
        best_turns = turns;
        best_distance = distance;
    }
    return best_turns;
}

struct ActionFocus {
    // The last action was chosen with the keyboard, so the next one's mark takes the focus.
    bool follows_marks = false;
    // When the button was last pressed on a mark. A press may have begun on the page before.
    double press_time = -1;
};

// The mark takes no input from the view below it, where a drag may begin.
void DrawActionMark(const View& view, const ActionMarks::Mark& mark, const std::string& id) {
    const Theme& theme = view.theme;
    UiState& ui = view.ui;
    // Large enough for a finger.
    const Vec2 half_min = Vec2{20, 20} * theme.scale;
    const Rect box = Union(mark.box, {mark.box.center() - half_min, mark.box.center() + half_min});
    // Around a small message, a mark of that size would reach into the servers.
    const Rect shown_box = mark.target.kind == TargetKind::kMessage ? mark.box : box;
    const Vec2 pointer = FromImgui(ImGui::GetMousePos());
    const Vec2 press = FromImgui(ImGui::GetIO().MouseClickedPos[ImGuiMouseButton_Left]);
    const bool is_hovered =
        box.Contains(pointer) &&
        ImGui::IsWindowHovered(ImGuiHoveredFlags_ChildWindows | ImGuiHoveredFlags_NoPopupHierarchy |
                               ImGuiHoveredFlags_AllowWhenBlockedByActiveItem);
    double& press_time = view.ViewState<ActionFocus>().press_time;
    if (box.Contains(press) && ImGui::IsMouseClicked(ImGuiMouseButton_Left))
        press_time = ImGui::GetTime();
    const bool is_clicked = is_hovered && ImGui::IsMouseReleased(ImGuiMouseButton_Left) &&
                            press_time == ImGui::GetIO().MouseClickedTime[ImGuiMouseButton_Left] &&
                            Distance(press, pointer) < ImGui::GetIO().MouseDragThreshold &&
                            !ui.picture.menu_popup_opened;
    ImGui::SetCursorScreenPos(ToImgui(box.min));
    ImGui::BeginChild(id.c_str(), ToImgui(box.max - box.min), 0,
                      ImGuiWindowFlags_NoInputs | ImGuiWindowFlags_NoBackground);
    const bool is_activated = AddTabStop(id.c_str(), box).activated;
    bool& follows_marks = view.ViewState<ActionFocus>().follows_marks;
    if (follows_marks && ui.keyboard_focus.current() == 0) {
        ui.keyboard_focus.MoveTo(ImGui::GetID(id.c_str()));
        follows_marks = false;
    }
    if (is_hovered) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    if (is_clicked || is_activated) {
        follows_marks = is_activated;
        ui.picture.OpenMenu(mark.target, is_clicked ? pointer : box.center());
    }
    ImGui::GetWindowDrawList()->PushClipRectFullScreen();
    ImguiCanvas canvas = WindowCanvas(view);
    const float radius = std::min(shown_box.width(), shown_box.height()) / 2;
    DrawPointer(canvas, theme, shown_box, radius);
    const Vec2 tip = shown_box.max - Vec2{radius, radius} * 0.36F;
    if (const std::optional<float> turns = PointerTurns(view, shown_box.center(), tip)) {
        canvas.BeginRotation(shown_box.center(), *turns);
        DrawPointerArrow(canvas, theme, tip, theme.accent);
        canvas.EndRotation();
    }
    ImGui::GetWindowDrawList()->PopClipRect();
    ImGui::EndChild();
}

// Draws the button in the lower right corner of the screen, which a short caption leaves free.
void DrawReturnButton(const View& view) {
    const Theme& theme = view.theme;
    std::string label = view.Say(ReturnLabel(view));
    if (!view.ui.is_touch_input) label += " (Esc)";
    const TextStyle style{theme.text, theme.font_size.small, FontKind::kSemiBold};
    const Vec2 size{WindowCanvas(view).MeasureText(label, style).x + 2 * theme.spacing.medium,
                    2 * style.size};
    const Vec2 at = FromImgui(ImGui::GetIO().DisplaySize) - size -
                    Vec2{theme.spacing.small, theme.spacing.small};
    BeginPanel("###side-run", {at, at + size}, Color{0, 0, 0, 0});
    if (TextButton(view, "###tell-return", label, {at, at + size}, {.primary = true}))
        ReturnToOrigin(view);
    EndPanel();
}

}  // namespace

void DrawPageControls(const View& view) {
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Left) || EscapePressed())
        view.ViewState<ActionFocus>() = {};
    std::size_t number = 0;
    for (const ActionMarks::Mark& mark : std::exchange(view.ViewState<ActionMarks>().marks, {}))
        DrawActionMark(WithTheme(view, PictureTheme(view)), mark,
                       "###action-mark-" + std::to_string(++number));
    // The narration strip has this button, but neither a slide nor a bare view shows one.
    const bool is_side_run = view.app_state.narration.has_left_page() && view.InLessonOrSlide();
    // The class needs no way back from a lecture that it has begun with.
    const bool is_visit =
        NeedsReturnButton(view) && view.origin() != nullptr && view.origin()->in_present_mode;
    if ((is_side_run || is_visit) && (view.OnSlide() || view.ui.bare_layout))
        DrawReturnButton(view);
}

}  // namespace render::views
