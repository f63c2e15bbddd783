// Implements the `View` helpers for lesson highlights, figure anchors, intents and dialogs.
#include "render/state/view.h"

#include <algorithm>

#include "raft/sim/script/script.h"
#include "render/picture/cluster_display.h"

namespace render::views {

bool View::IsHighlighted(const Target& target) const {
    const Narration& narration = app_state.narration;
    if (std::find(narration.selected_targets.begin(), narration.selected_targets.end(), target) !=
        narration.selected_targets.end()) {
        return true;
    }
    const raft::sim::ScreenTargets& focus = narration.highlighted_targets;
    if (target.kind == TargetKind::kServer) {
        const auto& servers = focus.servers;
        return std::find(servers.begin(), servers.end(), NodeAt(target.id)) != servers.end();
    }
    if (target.kind == TargetKind::kEntry) {
        return std::any_of(focus.entries.begin(), focus.entries.end(), [&](const auto& entry) {
            return entry.server == NodeAt(target.id) && entry.index == target.secondary_id;
        });
    }
    if (target.kind != TargetKind::kMessage) return false;
    if (narration.message_id != 0 && narration.message_id == target.id) return true;
    const raft::sim::InFlightMessage* const in_flight_message = FlightAt(cluster, target);
    const auto& message_filter = focus.message_filter;
    return in_flight_message != nullptr && message_filter &&
           Matches(*message_filter, in_flight_message->message);
}

static void AddAnchor(const View& view, raft::sim::ScreenTargets target, const Rect& box) {
    FigurePanel& panel = view.figure_panel != nullptr ? *view.figure_panel : *view.annotation_panel;
    panel.anchors.push_back({std::move(target), box});
    if (view.figure_panel != nullptr) return;
    const Vec2 corner = FromImgui(ImGui::GetWindowPos());
    const Rect window{corner, corner + FromImgui(ImGui::GetWindowSize())};
    panel.bounds = Union(panel.bounds.value_or(window), window);
}

void View::AnchorAt(const Rect& box, raft::NodeId server) const {
    if (figure_panel != nullptr || annotation_panel != nullptr)
        AddAnchor(*this, {.servers = {server}}, box);
}

void View::AnchorAt(const Rect& box, raft::NodeId server, raft::Index index) const {
    if (figure_panel != nullptr || annotation_panel != nullptr)
        AddAnchor(*this, {.entries = {{server, index}}}, box);
}

void View::AnchorAt(const Rect& box, raft::MessageType type, raft::NodeId from,
                    raft::NodeId to) const {
    if (figure_panel != nullptr || annotation_panel != nullptr)
        AddAnchor(*this, {.message_filter = raft::sim::MessageFilter{type, from, to}}, box);
}

void View::PostIntent(Intent intent) const {
    intents.push_back(std::move(intent));
}

void View::Do(const raft::sim::Command& command) const {
    PostIntent(command);
}

const raft::sim::BranchMilestones& MilestonesOf(const View& view) {
    auto& milestones = view.SessionViewState<raft::sim::BranchMilestones>();
    milestones.Update(view.app_state.history, view.app_state.recent_events);
    return milestones;
}

Vec2 BeginTitledDialog(const View& view, const char* id, std::string_view title, Vec2 at,
                       Vec2 pivot, Vec2 size) {
    const bool stays_open = BeginDialog(view, id, at, pivot, size);
    const Vec2 corner = DrawDialogTitle(view, title);
    if (DialogCloseButton(view) || !stays_open) view.ui.CloseTop();
    return corner;
}

}  // namespace render::views
