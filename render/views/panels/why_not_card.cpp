// The "why not?" card: unmet conditions and suggested fixes, updated as the cluster runs.

#include "render/views/panels/why_not_card.h"

#include <utility>

#include "imgui.h"
#include "raft/sim/script/history_commands.h"
#include "raft/sim/script/time_commands.h"
#include "raft/verify/fuzz/fix_search.h"
#include "render/views/views.h"

namespace render::views {

namespace {

// A why-not result that is recomputed only when the goal or the history position changes.
struct CachedWhyNot {
    raft::sim::Goal goal{};
    std::vector<std::uint64_t> where{};
    int frames = 0;  // Frames since it was computed.
    raft::sim::WhyNotResult analysis{};

    // Returns true if the result was recomputed.
    bool Refresh(const View& view, const raft::sim::Goal& wanted) {
        constexpr int kReadable = 20;  // In frames; keeps numbers from flickering during playback.
        raft::sim::History& history = view.app_state.history;
        const raft::sim::Position position = history.position();
        const std::vector<std::uint64_t> here{history.jumps(), history.branch(), position.moves(),
                                              position.stages,
                                              static_cast<std::uint64_t>(position.at)};
        const bool known = !where.empty() && goal == wanted;
        if (known && (here == where || (view.app_state.playing && ++frames < kReadable)))
            return false;
        *this = {wanted, here, 0, ExplainWhyNot(view.cluster, wanted, &history)};
        return true;
    }
};

struct WhyNotState {
    CachedWhyNot card{};
    CachedWhyNot badge{};
    bool fixes_outdated = true;  // The card has changed since fixes were last requested.
    std::optional<raft::sim::Goal> narrated_goal{};  // The goal set by the current narration step.
    bool initialized = false;
    float fixes_height = 0;  // Height of the suggested fixes in the previous frame.
};

void DrawNeed(TextColumn& column, const raft::sim::Precondition& precondition) {
    constexpr std::size_t kObstaclesMax = 8;
    const View& view = column.view;
    const Theme& theme = view.theme;
    const bool met = precondition.obstacles.empty();
    ImguiCanvas canvas = WindowCanvas(view);
    DrawIcon(canvas, met ? Icon::kCheck : Icon::kCross,
             column.at + Vec2{-11 * theme.scale, theme.type.small * 0.55F}, 10 * theme.scale,
             met ? theme.good : theme.alarm);
    column.Say(view.translator.Say(precondition.text),
               met ? FontKind::kRegular : FontKind::kSemiBold, theme.type.small,
               met ? theme.ink_soft : theme.ink);
    for (std::size_t i = 0; i < std::min(precondition.obstacles.size(), kObstaclesMax); ++i) {
        const raft::sim::Obstacle& obstacle = precondition.obstacles[i];
        column.Say(view.translator.Say(obstacle.text), FontKind::kRegular, theme.type.small,
                   obstacle.kind == raft::sim::Obstacle::Kind::kTime ? theme.ink : theme.alarm);
    }
    if (precondition.obstacles.size() > kObstaclesMax) {
        column.SaySoftly("+ " + std::to_string(precondition.obstacles.size() - kObstaclesMax) +
                         " " + view.Say(_("more of the same kind")));
    }
    if (!met && !precondition.source.rule.empty()) {
        column.Say(AppendCitation(view.translator.Say(precondition.source.rule),
                                  precondition.source, view.ui.language),
                   FontKind::kRegular, theme.type.tiny, theme.ink_soft);
    }
    column.at.y += theme.space.small;
}

void DrawFix(TextColumn& column, const raft::verify::SuggestedFix& fix) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const std::string text = fix.Text();
    const std::string after =
        view.translator.Say(raft::verify::kFixDelayText, {{"time", DurationText(fix.after)}});
    const TextStyle source_style{theme.ink_soft, theme.type.tiny, FontKind::kRegular,
                                 Align::kRight};
    const Vec2 pad{theme.space.small, theme.space.tight};
    const float available =
        std::max(column.width - canvas.MeasureText(after, source_style).x - 3 * pad.x, 40.0F);
    const float height = WrappedHeight(view, text, FontKind::kMono, theme.type.small, available);
    const Rect box{column.at, column.at + Vec2{column.width, height + 2 * pad.y}};
    if (InvisibleButtonAt(("###" + text).c_str(), box)) {
        std::vector<raft::sim::Command> commands = fix.actions;
        commands.emplace_back(raft::sim::RunFor{fix.after});
        DoInBranch(view, "helped", commands);
    }
    canvas.FillRect(box, theme.radius_small,
                    ImGui::IsItemHovered() ? theme.hovered : theme.accent_soft);
    TooltipForLastItem(view, view.Say(_("Apply in a new branch; the current branch is unchanged")));
    DrawWrappedText(view, box.min + pad, text, FontKind::kMono, theme.type.small, theme.accent,
                    available);
    canvas.Text({box.max.x - pad.x, box.center().y}, after, source_style);
    column.at.y = box.max.y + theme.space.tight;
}

void DrawFixes(TextColumn& column, WhyNotState& state) {
    const View& view = column.view;
    column.Say(view.Say(raft::verify::kSuggestedFixesTitle), FontKind::kSemiBold,
               view.theme.type.body, view.theme.ink);
    // Fixes become outdated while the simulation runs.
    if (view.app_state.playing) return column.SaySoftly(view.Say(_("Pause to search for fixes.")));
    const raft::verify::FixSearch* const search = view.app_state.analyses.fix_search;
    const bool starts = std::exchange(state.fixes_outdated, false) || search == nullptr;
    if (starts) view.PostIntent(SearchForFixes{state.card.goal});
    if (starts || !search->done()) {
        view.ui.wants_frame = true;
        return column.SaySoftly(view.translator.Say(raft::verify::kSearchingForFixesText));
    }
    column.SaySoftly(view.translator.Say(search->Summary()));
    column.at.y += view.theme.space.tight;
    for (const raft::verify::SuggestedFix& fix : search->found()) DrawFix(column, fix);
}

// Draws a separately scrolling part of the card. Returns the height of its content.
template <class Draw>
float DrawCardPart(const View& view, const char* id, const Rect& area, float indent, Draw draw) {
    const Theme& theme = view.theme;
    BeginPanel(id, area, theme.panel, true);
    const Vec2 start = FromImgui(ImGui::GetCursorScreenPos());
    TextColumn column{view, start + Vec2{theme.space.large + indent, theme.space.small},
                      std::max(area.width() - 2 * theme.space.large - indent, 40.0F),
                      theme.space.hair};
    draw(column);
    ImGui::SetCursorScreenPos(ToImgui(start));
    ImGui::Dummy({1, column.at.y - start.y});
    EndPanel();
    return column.at.y - start.y;
}

}  // namespace

void OpenWhyNot(const View& view, const raft::sim::Goal& goal) {
    if (view.InLesson()) return;
    view.ui.why_not = goal;
    view.ui.presenting = false;
}

void FollowWhyNot(const View& view) {
    auto& state = view.SessionViewState<WhyNotState>();
    const auto& narrated_goal = view.app_state.narration.why_not;
    // Discard a question that belongs to another session.
    if ((!state.initialized && !view.ui.screenshot) || state.narrated_goal != narrated_goal)
        view.ui.why_not = narrated_goal;
    if (view.InLesson()) view.ui.why_not.reset();
    state.initialized = true;
    state.narrated_goal = narrated_goal;
}

void DrawWhyNotCard(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    auto& state = view.SessionViewState<WhyNotState>();
    if (state.card.Refresh(view, *view.ui.why_not)) state.fixes_outdated = true;
    const raft::sim::WhyNotResult& analysis = state.card.analysis;
    BeginPanel("###why-not", area, theme.panel);
    const float side = 26 * theme.scale;
    TextColumn head{view, area.min + Vec2{theme.space.large, theme.space.medium},
                    std::max(area.width() - 2 * theme.space.large - side, 40.0F),
                    theme.space.tight};
    head.Say(view.translator.Say(analysis.question), FontKind::kSemiBold, theme.type.body,
             theme.ink);
    const Vec2 cross{area.max.x - theme.space.small - side, area.min.y + theme.space.small};
    if (IconButton(view, "###why-not-cross", Icon::kCross, {cross, cross + Vec2{side, side}},
                   {.bare = true}))
        view.ui.why_not.reset();
    // The suggested fixes stay visible however long the analysis is.
    const float foot =
        analysis.preconditions.empty() || view.cluster.recorded()
            ? 0
            : std::min(state.fixes_height + theme.space.small, area.height() * 0.45F);
    const float edge = std::max(area.max.y - foot, head.at.y + 1);
    DrawCardPart(view, "###needs", {{area.min.x, head.at.y}, {area.max.x, edge}}, 16 * theme.scale,
                 [&](TextColumn& column) {
                     if (!analysis.status.ok())
                         column.SaySoftly(view.translator.Say(analysis.status.error()));
                     if (analysis.reached) DrawNeed(column, {raft::sim::kGoalReachedText});
                     for (const raft::sim::Precondition& precondition : analysis.preconditions)
                         DrawNeed(column, precondition);
                 });
    if (foot > 0) {
        WindowCanvas(view).Line({area.min.x, edge + 1}, {area.max.x, edge + 1},
                                {theme.border, theme.thin});
        state.fixes_height = DrawCardPart(view, "###helps", {{area.min.x, edge + 2}, area.max}, 0,
                                          [&](TextColumn& column) { DrawFixes(column, state); });
    }
    EndPanel();
}

std::optional<StallSummary> StallSummaryOf(const View& view) {
    const auto goal = OverdueGoal(view.cluster);
    if (!goal) return std::nullopt;
    CachedWhyNot& cached = view.SessionViewState<WhyNotState>().badge;
    cached.Refresh(view, *goal);
    return StallSummary{*goal, view.translator.Say(SummarizeWhyNot(cached.analysis))};
}

void DoInBranch(const View& view, const std::string& name,
                std::span<const raft::sim::Command> commands) {
    std::string free = name;
    for (int n = 2; view.app_state.history.Find(free); ++n) free = name + "-" + std::to_string(n);
    view.Do(raft::sim::MakeBranch{free});
    for (const raft::sim::Command& command : commands) view.Do(command);
}

}  // namespace render::views
