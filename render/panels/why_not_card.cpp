// The "why not?" card: the conditions of a goal and their obstacles, updated as the cluster runs.

#include "render/panels/why_not_card.h"

#include "imgui.h"
#include "raft/explain/why_not/why_not.h"

namespace render::views {

namespace {

// A why-not result that is recomputed only when the goal or the history position changes.
struct CachedWhyNot {
    raft::sim::Goal goal{};
    std::vector<std::uint64_t> position_key{};
    int age_frames = 0;  // Frames since it was computed.
    raft::explain::WhyNotResult analysis{};

    void Refresh(const View& view, const raft::sim::Goal& new_goal) {
        // In frames; keeps numbers from flickering during playback.
        constexpr int kRefreshIntervalFrames = 20;
        raft::sim::History& history = view.app_state.history;
        const raft::sim::Position position = history.position();
        const std::vector<std::uint64_t> current_key{history.jump_count(), history.branch(),
                                                     position.move_count(), position.stage_count,
                                                     static_cast<std::uint64_t>(position.at)};
        const bool has_result = !position_key.empty() && goal == new_goal;
        if (has_result && (current_key == position_key ||
                           (view.app_state.playing && ++age_frames < kRefreshIntervalFrames)))
            return;
        *this = {new_goal, current_key, 0,
                 raft::explain::ExplainWhyNot(view.cluster, new_goal, &history)};
    }
};

struct WhyNotState {
    CachedWhyNot card{};
    CachedWhyNot badge{};
    std::optional<raft::sim::Goal> narrated_goal{};  // The goal set by the current narration step.
    bool initialized = false;
};

void DrawNeed(TextColumn& column, const raft::explain::Precondition& precondition) {
    constexpr std::size_t kObstaclesMax = 8;
    const View& view = column.view;
    const Theme& theme = view.theme;
    const bool is_met = precondition.obstacles.empty();
    ImguiCanvas canvas = WindowCanvas(view);
    DrawIcon(canvas, is_met ? Icon::kCheck : Icon::kCross,
             column.cursor + Vec2{-11 * theme.scale, theme.font_size.small * 0.55F},
             10 * theme.scale, is_met ? theme.success : theme.alarm);
    column.AddParagraph(view.translator.Say(precondition.text),
                        is_met ? FontKind::kRegular : FontKind::kSemiBold, theme.font_size.small,
                        is_met ? theme.text_muted : theme.text);
    for (std::size_t i = 0; i < std::min(precondition.obstacles.size(), kObstaclesMax); ++i) {
        const raft::explain::Obstacle& obstacle = precondition.obstacles[i];
        column.AddParagraph(
            view.translator.Say(obstacle.text), FontKind::kRegular, theme.font_size.small,
            obstacle.kind == raft::explain::Obstacle::Kind::kTime ? theme.text : theme.alarm);
    }
    if (precondition.obstacles.size() > kObstaclesMax) {
        column.AddMutedParagraph("+ " +
                                 std::to_string(precondition.obstacles.size() - kObstaclesMax) +
                                 " " + view.Say(_("more of the same kind")));
    }
    if (!is_met && !precondition.citation.rule_text.empty()) {
        column.AddParagraph(
            raft::explain::AppendCitation(view.translator.Say(precondition.citation.rule_text),
                                          precondition.citation, view.ui.settings.language),
            FontKind::kRegular, theme.font_size.tiny, theme.text_muted);
    }
    column.cursor.y += theme.spacing.small;
}

// Draws the part of the card below the question, which scrolls.
void DrawAnswer(const View& view, const raft::explain::WhyNotResult& analysis, const Rect& area) {
    const Theme& theme = view.theme;
    BeginPanel("###needs", area, theme.panel_fill, true);
    const Vec2 start = FromImgui(ImGui::GetCursorScreenPos());
    const float indent = 16 * theme.scale;
    TextColumn column{view, start + Vec2{theme.spacing.large + indent, theme.spacing.small},
                      std::max(area.width() - 2 * theme.spacing.large - indent, 40.0F),
                      theme.spacing.hairline};
    if (!analysis.status.ok())
        column.AddMutedParagraph(view.translator.Say(analysis.status.error()));
    if (analysis.goal_reached) DrawNeed(column, {raft::explain::kGoalReachedText});
    if (!analysis.answer.empty()) {
        column.AddParagraph(view.translator.Say(analysis.answer), FontKind::kRegular,
                            theme.font_size.small, theme.text);
        column.cursor.y += theme.spacing.small;
    }
    for (const raft::explain::Precondition& precondition : analysis.preconditions)
        DrawNeed(column, precondition);
    ImGui::SetCursorScreenPos(ToImgui(start));
    ImGui::Dummy({1, column.cursor.y - start.y});
    EndPanel();
}

}  // namespace

void FollowWhyNot(const View& view) {
    auto& state = view.ScriptViewState<WhyNotState>();
    const auto& narrated_goal = view.app_state.narration.why_not_goal;
    // Discard a question that belongs to another run.
    if ((!state.initialized && !view.ui.is_screenshot) || state.narrated_goal != narrated_goal)
        view.ui.why_not_goal = narrated_goal;
    if (view.InLessonOrSlide()) view.ui.why_not_goal.reset();
    state.initialized = true;
    state.narrated_goal = narrated_goal;
}

void DrawWhyNotCard(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    auto& state = view.ScriptViewState<WhyNotState>();
    state.card.Refresh(view, *view.ui.why_not_goal);
    const raft::explain::WhyNotResult& analysis = state.card.analysis;
    BeginPanel("###why-not", area, theme.panel_fill);
    const float button_size = 26 * theme.scale;
    TextColumn head{view, area.min + Vec2{theme.spacing.large, theme.spacing.medium},
                    std::max(area.width() - 2 * theme.spacing.large - button_size, 40.0F),
                    theme.spacing.tight};
    head.AddParagraph(view.translator.Say(analysis.question), FontKind::kSemiBold,
                      theme.font_size.body, theme.text);
    const Vec2 close_corner{area.max.x - theme.spacing.small - button_size,
                            area.min.y + theme.spacing.small};
    if (IconButton(view, "###why-not-cross", Icon::kCross,
                   {close_corner, close_corner + Vec2{button_size, button_size}},
                   {.borderless = true}))
        view.ui.why_not_goal.reset();
    DrawAnswer(
        view, analysis,
        {{area.min.x, head.cursor.y}, {area.max.x, std::max(area.max.y, head.cursor.y + 1)}});
    EndPanel();
}

std::optional<StallReason> StallReasonOf(const View& view) {
    const auto goal = OverdueGoal(view.cluster);
    if (!goal) return std::nullopt;
    CachedWhyNot& cached = view.ScriptViewState<WhyNotState>().badge;
    cached.Refresh(view, *goal);
    return StallReason{*goal, view.translator.Say(raft::explain::DescribeWhyNot(cached.analysis))};
}

}  // namespace render::views
