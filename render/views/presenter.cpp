// Presentation aids: the toast and the pointer trail.
#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "render/views/views.h"

namespace render::views {

void DrawToast(const View& view, const Rect& stage) {
    std::string& toast = view.ui.toast;
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) toast.clear();
    // The caption shows the results of requests, unless it is hidden or narration takes its place.
    const Notice& notice = view.app_state.notice;
    const bool captioned =
        !view.InLesson() && view.ui.layout.caption.height() > 0 && NarrationHeight(view) == 0;
    const bool answers = notice.answers && !notice.outdated && !captioned;
    if (toast.empty() && !answers) return;
    const Theme& theme = view.theme;
    ImguiCanvas canvas(*ImGui::GetForegroundDrawList(), view.fonts);
    const TextStyle style{theme.tooltip_ink, theme.type.small, FontKind::kSemiBold, Align::kCenter};
    const std::string text = toast.empty() ? view.translator.Say(notice.text) : toast;
    const auto lines = WrapLines(FontOf(view.fonts, style.font), style.size, text,
                                 stage.width() - 4 * theme.space.large);
    Vec2 half{0, style.size * static_cast<float>(lines.size() + 1) / 2};
    for (const std::string_view line : lines)
        half.x = std::max(half.x, canvas.MeasureText(line, style).x / 2 + theme.space.medium);
    Vec2 at{stage.center().x, stage.max.y - theme.space.huge * 2 + style.size - half.y};
    canvas.FillRect({at - half, at + half}, theme.radius, theme.tooltip_fill);
    at.y -= half.y - style.size;
    for (const std::string_view line : lines) {
        canvas.Text(at, line, style);
        at.y += style.size;
    }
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
