// Presentation aids: the toast and the pointer trail.
#include <algorithm>
#include <string>
#include <string_view>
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

// ---- The large caption ----

namespace {

std::string CaptionOf(const View& view) {
    const AppState& app_state = view.app_state;
    if (const auto& slide = view.ui.slide) {
        if (slide->caption) return *slide->caption;
        const Narration& narration = app_state.narration;
        for (const raft::LocalizedText* said :
             {&narration.reply, &narration.prompt, &narration.text, &app_state.notice.text}) {
            if (!said->empty()) return view.translator.Say(*said);
        }
    }
    const raft::sim::Event* last = app_state.story.last_major_event();
    return last != nullptr ? view.translator.Tell(*last).text : "";
}

}  // namespace

void DrawCaption(const View& view, const Rect& area) {
    constexpr std::size_t kLinesMax = 2;
    const Theme& theme = view.theme;
    BeginPanel("###caption", area, theme.caption_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const std::string text = CaptionOf(view);
    const float width = area.width() - 2 * theme.space.large;
    const float room = area.height() - theme.space.small;
    // Use the largest font that fits on two lines, and truncate if even the smallest does not.
    TextStyle style{theme.caption_ink, theme.type.title * 1.6F, FontKind::kSemiBold};
    const auto broken = [&] {
        return WrapLines(FontOf(view.fonts, style.font), style.size, text, width);
    };
    const auto most = [&] {
        return Clamp<std::size_t>(static_cast<std::size_t>(room / style.size), 1, kLinesMax);
    };
    std::vector<std::string_view> lines = broken();
    while (lines.size() > most() && style.size > theme.type.body) {
        style.size = std::max(style.size * 0.94F, theme.type.body);
        lines = broken();
    }
    std::string end;
    if (lines.size() > most()) {
        lines.resize(most());
        end = Ellipsize(canvas, std::string(lines.back()) + "...", style, width);
        lines.back() = end;
    }
    float y = area.center().y - style.size * (static_cast<float>(lines.size()) - 1) / 2;
    for (const std::string_view line : lines) {
        canvas.Text({area.center().x - canvas.MeasureText(line, style).x / 2, y}, line, style);
        y += style.size;
    }
    EndPanel();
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
