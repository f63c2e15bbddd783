// Presentation aids: the toast and the pointer trail.
#include <algorithm>
#include <string>
#include <vector>

#include "render/views/views.h"

namespace render::views {

void DrawToast(const View& view, const Rect& stage) {
    std::string& told = view.ui.told;
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) told.clear();
    // A lesson has no notice area above the ring, so results of requests are shown here.
    const Notice& notice = view.app_state.notice;
    const std::string answer =
        view.InLesson() && notice.answers ? view.translator.Say(notice.text) : "";
    if (told.empty() && answer.empty()) return;
    const Theme& theme = view.theme;
    ImguiCanvas canvas(*ImGui::GetForegroundDrawList(), view.fonts);
    const TextStyle style{theme.tooltip_ink, theme.type.small, FontKind::kSemiBold, Align::kCenter};
    const std::string text = Ellipsize(canvas, told.empty() ? answer : told, style,
                                       stage.width() - 2 * theme.space.large);
    const Vec2 half{canvas.MeasureText(text, style).x / 2 + theme.space.medium, theme.type.small};
    const Vec2 at{stage.center().x, stage.max.y - theme.space.huge * 2};
    canvas.FillRect({at - half, at + half}, theme.radius, theme.tooltip_fill);
    canvas.Text(at, text, style);
}

// ---- The pointer's trail ----

namespace {

struct TrailPoint {
    Vec2 at{};
    bool click = false;
    float age = 0;  // In real seconds.

    [[nodiscard]] float left() const { return 1 - age / (click ? 0.6F : 0.45F); }
};

struct Trail {
    std::vector<TrailPoint> points{};  // Oldest first.
};

// ImGui reports an absent pointer as a position far off screen.
bool OnScreen(Vec2 p) {
    const ImVec2 size = ImGui::GetIO().DisplaySize;
    return p.x >= 0 && p.y >= 0 && p.x < size.x && p.y < size.y;
}

void AgeTrail(std::vector<TrailPoint>& trail, Vec2 pointer) {
    constexpr std::size_t kPointsMax = 64;
    constexpr float kStep = 2;  // Minimum distance between points, in pixels.
    const ImGuiIO& io = ImGui::GetIO();
    for (TrailPoint& point : trail) point.age += io.DeltaTime;
    std::erase_if(trail, [](const TrailPoint& point) { return point.left() <= 0; });
    if (trail.size() > kPointsMax) trail.erase(trail.begin());
    if (!OnScreen(pointer)) return;
    const bool moved = trail.empty() || Distance(trail.back().at, pointer) >= kStep;
    if (moved && (io.MouseDelta.x != 0 || io.MouseDelta.y != 0)) trail.push_back({pointer});
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Left) ||
        ImGui::IsMouseClicked(ImGuiMouseButton_Right)) {
        trail.push_back({pointer, true});
    }
}

}  // namespace

void DrawTrail(const View& view) {
    std::vector<TrailPoint>& trail = view.ViewState<Trail>().points;
    if (!view.ui.trail_open || view.ui.reduced_motion) trail.clear();
    if (!view.ui.trail_open) return;
    const Theme& theme = view.theme;
    const Vec2 pointer = FromImgui(ImGui::GetIO().MousePos);
    ImguiCanvas canvas(*ImGui::GetForegroundDrawList(), view.fonts);
    const float radius = 9 * theme.scale;
    if (OnScreen(pointer)) canvas.Disc(pointer, radius * 1.5F, theme.trail.WithAlpha(0.28F));
    if (view.ui.reduced_motion) return;
    AgeTrail(trail, pointer);
    for (const TrailPoint& point : trail) {
        const float left = point.left();
        if (point.click) {
            canvas.Arc(point.at, radius * (1.2F + 2.2F * (1 - left)), {0, 1},
                       {theme.trail.WithAlpha(left), theme.thick});
        } else {
            canvas.Disc(point.at, radius * (0.3F + 0.7F * left),
                        theme.trail.WithAlpha(0.3F * left));
        }
    }
    if (!trail.empty()) view.ui.wants_frame = true;
}

}  // namespace render::views
