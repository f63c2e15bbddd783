// In a lesson, draws the logs at the end of the first branch beside the current logs.
#include <memory>
#include "render/course/course.h"
#include "render/picture/picture.h"

namespace render::views {

namespace {

using raft::sim::Cluster;
using raft::sim::History;

// Draws `title` above the logs, which look as they do on the other pages.
void DrawTitledLogs(const View& view, const MsgId& title, const Rect& area) {
    const float size = view.theme.font_size.title * LessonMagnification(view);
    WindowCanvas(view).Text({area.center().x, area.min.y + size * 0.6F}, view.Say(title),
                            {view.theme.text, size, FontKind::kSemiBold, Align::kCenter});
    ImGui::PushID(title.In(Language::kEnglish));
    DrawLogs(view, {{area.min.x, area.min.y + size * 1.2F}, area.max});
    ImGui::PopID();
}

}  // namespace

const Cluster& FirstRunOf(const View& view) {
    struct First {
        std::shared_ptr<const Cluster> cluster{};
        raft::sim::Position end{};
    };
    History& history = view.app_state.history;
    First& first_run = view.ScriptViewState<First>();
    const raft::sim::Position end = history.branches().front().end_position;
    if (first_run.cluster == nullptr || first_run.end != end) {
        first_run = {std::make_shared<const Cluster>(history.At({0, end})), end};
    }
    return *first_run.cluster;
}

void DrawBranchLogs(const View& view, const Rect& area) {
    BeginPanel("###branch-logs", area, view.theme.stage_fill);
    // Side by side, or stacked on a phone.
    const bool is_stacked = IsPhoneWidth(area.width(), view.theme.scale);
    const Vec2 middle = area.center();
    const Vec2 end_of_first = is_stacked ? Vec2{area.max.x, middle.y} : Vec2{middle.x, area.max.y};
    const Vec2 start_of_second =
        is_stacked ? Vec2{area.min.x, middle.y} : Vec2{middle.x, area.min.y};
    // The event in focus belongs to this run, and nothing can be done to the first.
    AppState app_state = view.app_state;
    app_state.focused_event = nullptr;
    ImGui::BeginDisabled();
    DrawTitledLogs({view, FirstRunOf(view), app_state, view.translator, view.ui, view.intents},
                   _("First run"), {area.min, end_of_first});
    ImGui::EndDisabled();
    DrawTitledLogs(view, _("This run"), {start_of_second, area.max});
    EndPanel();
}

}  // namespace render::views
