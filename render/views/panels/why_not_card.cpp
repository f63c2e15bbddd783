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
    std::vector<std::uint64_t> position_key{};
    int age_frames = 0;  // Frames since it was computed.
    raft::sim::WhyNotResult analysis{};

    // Returns true if the result was recomputed.
    bool Refresh(const View& view, const raft::sim::Goal& new_goal) {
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
            return false;
        *this = {new_goal, current_key, 0, ExplainWhyNot(view.cluster, new_goal, &history)};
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
    const bool is_met = precondition.obstacles.empty();
    ImguiCanvas canvas = WindowCanvas(view);
    DrawIcon(canvas, is_met ? Icon::kCheck : Icon::kCross,
             column.cursor + Vec2{-11 * theme.scale, theme.font_size.small * 0.55F},
             10 * theme.scale, is_met ? theme.success : theme.alarm);
    column.AddParagraph(view.translator.Say(precondition.text),
                        is_met ? FontKind::kRegular : FontKind::kSemiBold, theme.font_size.small,
                        is_met ? theme.text_muted : theme.text);
    for (std::size_t i = 0; i < std::min(precondition.obstacles.size(), kObstaclesMax); ++i) {
        const raft::sim::Obstacle& obstacle = precondition.obstacles[i];
        column.AddParagraph(
            view.translator.Say(obstacle.text), FontKind::kRegular, theme.font_size.small,
            obstacle.kind == raft::sim::Obstacle::Kind::kTime ? theme.text : theme.alarm);
    }
    if (precondition.obstacles.size() > kObstaclesMax) {
        column.AddMutedParagraph("+ " +
                                 std::to_string(precondition.obstacles.size() - kObstaclesMax) +
                                 " " + view.Say(_("more of the same kind")));
    }
    if (!is_met && !precondition.citation.rule_text.empty()) {
        column.AddParagraph(AppendCitation(view.translator.Say(precondition.citation.rule_text),
                                           precondition.citation, view.ui.language),
                            FontKind::kRegular, theme.font_size.tiny, theme.text_muted);
    }
    column.cursor.y += theme.spacing.small;
}

void DrawFix(TextColumn& column, const raft::verify::SuggestedFix& fix) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const std::string text = fix.Text();
    const std::string delay_text = view.translator.Say(raft::verify::kFixDelayText,
                                                       {{"time", DurationText(fix.time_to_goal)}});
    const TextStyle source_style{theme.text_muted, theme.font_size.tiny, FontKind::kRegular,
                                 Align::kRight};
    const Vec2 pad{theme.spacing.small, theme.spacing.tight};
    const float text_width =
        std::max(column.width - canvas.MeasureText(delay_text, source_style).x - 3 * pad.x, 40.0F);
    const float height =
        WrappedHeight(view, text, FontKind::kMono, theme.font_size.small, text_width);
    const Rect box{column.cursor, column.cursor + Vec2{column.width, height + 2 * pad.y}};
    if (InvisibleButtonAt(("###" + text).c_str(), box)) {
        std::vector<raft::sim::Command> commands = fix.actions;
        commands.emplace_back(raft::sim::RunFor{fix.time_to_goal});
        DoInBranch(view, "helped", commands);
    }
    canvas.FillRect(box, theme.corner_radius_small,
                    ImGui::IsItemHovered() ? theme.hover_fill : theme.accent_soft);
    TooltipForLastItem(view, view.Say(_("Apply in a new branch; the current branch is unchanged")));
    DrawWrappedText(view, box.min + pad, text, FontKind::kMono, theme.font_size.small, theme.accent,
                    text_width);
    canvas.Text({box.max.x - pad.x, box.center().y}, delay_text, source_style);
    column.cursor.y = box.max.y + theme.spacing.tight;
}

void DrawFixes(TextColumn& column, WhyNotState& state) {
    const View& view = column.view;
    column.AddParagraph(view.Say(raft::verify::kSuggestedFixesTitle), FontKind::kSemiBold,
                        view.theme.font_size.body, view.theme.text);
    // Fixes become outdated while the simulation runs.
    if (view.app_state.playing)
        return column.AddMutedParagraph(view.Say(_("Pause to search for fixes.")));
    const raft::verify::FixSearch* const search = view.app_state.analyses.fix_search;
    const bool starts_search = std::exchange(state.fixes_outdated, false) || search == nullptr;
    if (starts_search) view.PostIntent(SearchForFixes{state.card.goal});
    if (starts_search || !search->done()) {
        view.ui.needs_another_frame = true;
        return column.AddMutedParagraph(view.translator.Say(raft::verify::kSearchingForFixesText));
    }
    column.AddMutedParagraph(view.translator.Say(search->Summary()));
    column.cursor.y += view.theme.spacing.tight;
    for (const raft::verify::SuggestedFix& fix : search->fixes()) DrawFix(column, fix);
}

// Draws a separately scrolling part of the card. Returns the height of its content.
template <class Draw>
float DrawCardPart(const View& view, const char* id, const Rect& area, float indent, Draw draw) {
    const Theme& theme = view.theme;
    BeginPanel(id, area, theme.panel_fill, true);
    const Vec2 start = FromImgui(ImGui::GetCursorScreenPos());
    TextColumn column{view, start + Vec2{theme.spacing.large + indent, theme.spacing.small},
                      std::max(area.width() - 2 * theme.spacing.large - indent, 40.0F),
                      theme.spacing.hairline};
    draw(column);
    ImGui::SetCursorScreenPos(ToImgui(start));
    ImGui::Dummy({1, column.cursor.y - start.y});
    EndPanel();
    return column.cursor.y - start.y;
}

}  // namespace

void OpenWhyNot(const View& view, const raft::sim::Goal& goal) {
    if (view.InLesson()) return;
    view.ui.why_not_goal = goal;
    view.ui.in_present_mode = false;
}

void FollowWhyNot(const View& view) {
    auto& state = view.SessionViewState<WhyNotState>();
    const auto& narrated_goal = view.app_state.narration.why_not_goal;
    // Discard a question that belongs to another session.
    if ((!state.initialized && !view.ui.is_screenshot) || state.narrated_goal != narrated_goal)
        view.ui.why_not_goal = narrated_goal;
    if (view.InLesson()) view.ui.why_not_goal.reset();
    state.initialized = true;
    state.narrated_goal = narrated_goal;
}

void DrawWhyNotCard(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    auto& state = view.SessionViewState<WhyNotState>();
    if (state.card.Refresh(view, *view.ui.why_not_goal)) state.fixes_outdated = true;
    const raft::sim::WhyNotResult& analysis = state.card.analysis;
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
    // The suggested fixes stay visible however long the analysis is.
    const float footer_height =
        analysis.preconditions.empty() || view.cluster.is_read_only()
            ? 0
            : std::min(state.fixes_height + theme.spacing.small, area.height() * 0.45F);
    const float divider_y = std::max(area.max.y - footer_height, head.cursor.y + 1);
    DrawCardPart(view, "###needs", {{area.min.x, head.cursor.y}, {area.max.x, divider_y}},
                 16 * theme.scale, [&](TextColumn& column) {
                     if (!analysis.status.ok())
                         column.AddMutedParagraph(view.translator.Say(analysis.status.error()));
                     if (analysis.goal_reached) DrawNeed(column, {raft::sim::kGoalReachedText});
                     if (!analysis.answer.empty()) {
                         column.AddParagraph(view.translator.Say(analysis.answer),
                                             FontKind::kRegular, theme.font_size.small, theme.text);
                         column.cursor.y += theme.spacing.small;
                     }
                     for (const raft::sim::Precondition& precondition : analysis.preconditions)
                         DrawNeed(column, precondition);
                 });
    if (footer_height > 0) {
        WindowCanvas(view).Line({area.min.x, divider_y + 1}, {area.max.x, divider_y + 1},
                                {theme.border, theme.thin_stroke});
        state.fixes_height = DrawCardPart(view, "###helps", {{area.min.x, divider_y + 2}, area.max},
                                          0, [&](TextColumn& column) { DrawFixes(column, state); });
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
    std::string unused_name = name;
    for (int n = 2; view.app_state.history.Find(unused_name); ++n)
        unused_name = name + "-" + std::to_string(n);
    view.Do(raft::sim::MakeBranch{unused_name});
    for (const raft::sim::Command& command : commands) view.Do(command);
}

}  // namespace render::views
