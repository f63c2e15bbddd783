// Help and presentation aids: first-use hints, the toast, the large caption and the pointer trail.
#include <algorithm>
#include <cfloat>
#include <cmath>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "render/views/actions.h"
#include "render/views/cluster_display.h"
#include "render/views/stage/ring_layout.h"
#include "render/views/views.h"

namespace render::views {

namespace {

// ---- First-use hints ----

// `due` returns the screen area that the hint is about, or nullopt if the hint does not apply now.
struct Hint {
    const char* id;
    MsgId text;
    std::optional<Rect> (*due)(const View&, const ScreenLayout&);
};

struct HintState {
    std::string shown{};  // The id of the visible hint, or empty.
};

// Returns the bounds of a server on the stage, including the name below it.
std::optional<Rect> OnRing(const View& view, const ScreenLayout& layout, std::size_t slot) {
    if (view.ui.stage_view != ViewById("ring")) return std::nullopt;
    const float scale = view.theme.scale;
    const StageLayout stage = LayOutStage(layout.stage, view.ui.legend_open, scale);
    const RingLayout ring = RingOf(view, stage.ring);
    if (slot >= ring.nodes.size()) return std::nullopt;
    const float reach = ring.node_radius * 1.5F;
    return Rect{ring.nodes[slot] - Vec2{reach, reach},
                ring.nodes[slot] + Vec2{reach, reach * 1.3F}};
}

// Returns the left part of the bar above the timeline, which shows the current branch.
Rect BranchBar(const ScreenLayout& layout) {
    const Rect& timeline = layout.timeline;
    const Rect& bar = timeline.height() > 0 ? timeline : layout.transport;
    return {bar.min, {bar.min.x + bar.width() * 0.3F, bar.max.y}};
}

std::optional<Rect> Violation(const View& view, const ScreenLayout& layout) {
    if (view.cluster.violations().empty()) return std::nullopt;
    const Rect& top = layout.top;
    return Rect{{top.min.x + top.width() * 0.6F, top.min.y}, top.max};
}

std::optional<Rect> OtherBranch(const View& view, const ScreenLayout& layout) {
    const raft::sim::History& history = view.app_state.history;
    // A student experimenting within a lesson already has a button to return.
    if (view.app_state.narration.in_sandbox) return std::nullopt;
    if (history.branches()[history.branch()].name == "main") return std::nullopt;
    return BranchBar(layout);
}

std::optional<Rect> Past(const View& view, const ScreenLayout& layout) {
    if (!InThePast(view) || view.app_state.playing) return std::nullopt;
    return BranchBar(layout);
}

std::optional<Rect> AnyCrashed(const View& view, const ScreenLayout& layout) {
    const auto& servers = view.cluster.servers();
    const auto down = std::find_if(servers.begin(), servers.end(), [](const auto& server) {
        return DisplayRoleOf(server) == DisplayRole::kDown;
    });
    if (down == servers.end()) return std::nullopt;
    return OnRing(view, layout, static_cast<std::size_t>(down - servers.begin()));
}

// Messages move, so the hint refers to most of the stage.
std::optional<Rect> AnyMessage(const View& view, const ScreenLayout& layout) {
    const UiState& ui = view.ui;
    const bool hovered = ui.hovered.kind == TargetKind::kMessage;
    const bool shown = view.ViewState<HintState>().shown == "message";
    if ((!hovered && !shown) || ui.selected.kind == TargetKind::kMessage) return std::nullopt;
    const Rect& stage = layout.stage;
    return Rect{stage.min, {stage.max.x, stage.max.y - stage.height() * 0.1F}};
}

std::optional<Rect> SelectedOnRing(const View& view, const ScreenLayout& layout) {
    const Target& selected = view.ui.selected;
    if (selected.kind != TargetKind::kServer) return std::nullopt;
    return OnRing(view, layout, selected.first);
}

std::optional<Rect> StandingClock(const View& view, const ScreenLayout& layout) {
    const AppState& app_state = view.app_state;
    if (app_state.playing || app_state.story.told().empty()) return std::nullopt;
    const Rect& bar = layout.transport;
    return Rect{bar.min, {bar.min.x + bar.width() * 0.2F, bar.max.y}};
}

// In order of priority. The ids are stored in the settings.
constexpr auto kHints = std::to_array<Hint>({
    {"violation", _("A property that Raft promises is broken. Click its badge for the evidence."),
     &Violation},
    {"branch",
     _("What you did in the past began a branch. The old future stays: m shows all of them."),
     &OtherBranch},
    {"past",
     _("You are in the past. Space lives the same future again; anything you do begins a new "
       "branch."),
     &Past},
    {"crash",
     _("It is down, and kept only what was on its disk. Select it and press c to restart it."),
     &AnyCrashed},
    {"message",
     _("A message on its way: click to look inside, right-click to delay or double it, drag it off "
       "its way to drop it."),
     &AnyMessage},
    {"server",
     _("A right click shows all that can be done to it. Keys: c crashes it, t lets its election "
       "timer fire."),
     &SelectedOnRing},
    {"play",
     _("The clock stands. Space lets time run on; the arrow keys go on and back event by event."),
     &StandingClock},
});

bool WasSeen(const UiState& ui, std::string_view id) {
    return std::find(ui.hints_seen.begin(), ui.hints_seen.end(), id) != ui.hints_seen.end();
}

void MarkSeen(const View& view) {
    std::string& shown = view.ViewState<HintState>().shown;
    if (!shown.empty() && !WasSeen(view.ui, shown)) view.ui.hints_seen.push_back(shown);
    shown.clear();
}

// Returns the visible hint or the next applicable one, or null. Sets `near` to its subject.
const Hint* ChooseHint(const View& view, const ScreenLayout& layout, Rect& near) {
    std::string& shown = view.ViewState<HintState>().shown;
    for (const Hint& hint : kHints) {
        if (shown != hint.id) continue;
        if (const auto rect = hint.due(view, layout)) {
            near = *rect;
            return &hint;
        }
        // A hint that no longer applies counts as seen.
        MarkSeen(view);
    }
    for (const Hint& hint : kHints) {
        if (WasSeen(view.ui, hint.id)) continue;
        if (const auto rect = hint.due(view, layout)) {
            shown = hint.id;
            near = *rect;
            return &hint;
        }
    }
    return nullptr;
}

// Returns the areas that a hint should not cover.
std::vector<Rect> MustBeSeen(const View& view, const ScreenLayout& layout) {
    Rect ring = OnRing(view, layout, 0).value_or(layout.ring);
    for (std::size_t slot = 1; slot < view.cluster.servers().size(); ++slot) {
        const Rect server = OnRing(view, layout, slot).value_or(ring);
        ring.min = {std::min(ring.min.x, server.min.x), std::min(ring.min.y, server.min.y)};
        ring.max = {std::max(ring.max.x, server.max.x), std::max(ring.max.y, server.max.y)};
    }
    return {layout.dock, layout.inspector, layout.story, layout.narration, layout.transport, ring};
}

// Returns the top left corner for a hint of `size`. In order of priority, it does not cover `near`,
// covers the least of `seen`, and is closest to `near`.
Vec2 BesideOf(const Rect& near, Vec2 size, const std::vector<Rect>& seen, Vec2 screen, float gap) {
    const auto covered = [&](Vec2 corner) {
        const Rect box{corner, corner + size};
        float area = box.Overlaps(near) ? 2 * screen.x * screen.y : 0;
        for (const Rect& one : seen) {
            const float wide = std::min(box.max.x, one.max.x) - std::max(box.min.x, one.min.x);
            const float tall = std::min(box.max.y, one.max.y) - std::max(box.min.y, one.min.y);
            area += std::max(wide, 0.0F) * std::max(tall, 0.0F);
        }
        return area;
    };
    const Vec2 most{std::max(screen.x - size.x - gap, gap), std::max(screen.y - size.y - gap, gap)};
    constexpr int kPlaces = 24;  // Grid steps along each axis.
    Vec2 best{gap, gap};
    std::pair least{FLT_MAX, FLT_MAX};
    for (int x = 0; x <= kPlaces; ++x) {
        for (int y = 0; y <= kPlaces; ++y) {
            const Vec2 corner{gap + (most.x - gap) * static_cast<float>(x) / kPlaces,
                              gap + (most.y - gap) * static_cast<float>(y) / kPlaces};
            const Vec2 middle = corner + size * 0.5F;
            const Vec2 way{std::max({near.min.x - middle.x, middle.x - near.max.x, 0.0F}),
                           std::max({near.min.y - middle.y, middle.y - near.max.y, 0.0F})};
            const std::pair now{covered(corner), std::hypot(way.x, way.y)};
            if (now >= least) continue;
            least = now;
            best = corner;
        }
    }
    return best;
}

void DrawHintOnce(const View& view, const Hint& hint, const Rect& near,
                  const std::vector<Rect>& seen, Vec2 screen) {
    const Theme& theme = view.theme;
    const float wide = std::min(300 * theme.scale, screen.x - 4 * theme.space.large);
    const float inner = wide - 2 * theme.space.medium;
    const char* text = view.Say(hint.text);
    const float tall = WrappedHeight(view, text, FontKind::kRegular, theme.type.small, inner);
    const float line = theme.type.small * 1.5F;
    const Vec2 size{wide, tall + line + 2 * theme.space.medium};
    const Vec2 corner = BesideOf(near, size, seen, screen, theme.space.small);
    ImGui::SetNextWindowPos(ToImgui(corner));
    ImGui::SetNextWindowSize(ToImgui(size));
    ImGui::PushStyleColor(ImGuiCol_WindowBg, ToImguiVec4(theme.tooltip_fill));
    ImGui::PushStyleVar(ImGuiStyleVar_WindowRounding, theme.radius);
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {0, 0});
    ImGui::Begin("###hint-once", nullptr, kBareWindow | ImGuiWindowFlags_NoFocusOnAppearing);
    const Vec2 at = corner + Vec2{theme.space.medium, theme.space.medium};
    DrawWrappedText(view, at, text, FontKind::kRegular, theme.type.small, theme.tooltip_ink, inner);
    const Vec2 foot{at.x, corner.y + size.y - theme.space.small - line / 2};
    const LinkResult got = TextLink(view, "###hint-got", view.Say(_("Got it")), foot,
                                    {theme.tooltip_ink, theme.type.small, FontKind::kSemiBold});
    const LinkResult none = TextLink(view, "###hint-none", view.Say(_("No more hints")),
                                     {foot.x + got.width + theme.space.huge, foot.y},
                                     {theme.tooltip_soft, theme.type.small, FontKind::kSemiBold});
    ImGui::End();
    ImGui::PopStyleVar(2);
    ImGui::PopStyleColor();
    if (got.clicked || none.clicked) MarkSeen(view);
    if (none.clicked) view.ui.hints_off = true;
}

}  // namespace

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

void DrawHints(const View& view, const ScreenLayout& layout, Vec2 screen) {
    const UiState& ui = view.ui;
    if (ui.what_if_open || ui.experiment_open) return;
    if (!view.InLesson()) DrawToast(view, layout.stage);  // A lesson draws its own toast.
    const bool told = view.app_state.narration.state != Narration::State::kNothing;
    if (told || ui.hints_off || ui.alone || ui.menu_shown || IsModalOpen(view)) return;
    if (ui.theme == ThemeKind::kProjector) return;  // An audience has no use for hints.
    Rect near;
    if (const Hint* hint = ChooseHint(view, layout, near)) {
        DrawHintOnce(view, *hint, near, MustBeSeen(view, layout), screen);
    }
}

// ---- The hint for leaving stage-only mode ----

void DrawAloneHint(const View& view, Vec2 screen) {
    struct Alone {
        float seconds = 0;
    };
    constexpr float kStays = 3.5F;
    constexpr float kFades = 0.8F;
    float& seconds = view.ViewState<Alone>().seconds;
    seconds = view.ui.alone ? seconds + ImGui::GetIO().DeltaTime : 0;
    const float left = kStays + kFades - seconds;
    if (!view.ui.alone || left <= 0) return;
    view.ui.wants_frame = true;
    const float alpha = view.ui.reduced_motion ? 1 : Clamp(left / kFades, 0.0F, 1.0F);
    const Theme& theme = view.theme;
    ImguiCanvas canvas(*ImGui::GetForegroundDrawList(), view.fonts);
    const TextStyle style{theme.tooltip_ink.WithAlpha(alpha), theme.type.body, FontKind::kSemiBold,
                          Align::kCenter};
    const char* const text = view.Say(_("Esc: everything back"));
    // In the margin above the servers.
    const Vec2 at{screen.x / 2, 21 * theme.scale};
    const Vec2 half{canvas.MeasureText(text, style).x / 2 + theme.space.large,
                    theme.type.body * 0.95F};
    canvas.FillRect({at - half, at + half}, half.y, theme.tooltip_fill.WithAlpha(alpha));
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
