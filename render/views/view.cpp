// Implements the `View` helpers for lesson highlights, figure anchors and intents.
#include "render/views/view.h"

#include <algorithm>

#include "raft/sim/script/script.h"
#include "render/views/cluster_display.h"

namespace render::views {

bool View::PointsAt(const Target& target) const {
    const Narration& narration = app_state.narration;
    if (std::find(narration.clicked.begin(), narration.clicked.end(), target) !=
        narration.clicked.end()) {
        return true;
    }
    const raft::sim::ScreenTargets& focus = narration.focus;
    if (target.kind == TargetKind::kServer) {
        const auto& servers = focus.servers;
        return std::find(servers.begin(), servers.end(), NodeAt(target.first)) != servers.end();
    }
    if (target.kind == TargetKind::kEntry) {
        return std::any_of(focus.entries.begin(), focus.entries.end(), [&](const auto& one) {
            return one.server == NodeAt(target.first) && one.index == target.second;
        });
    }
    if (target.kind != TargetKind::kMessage) return false;
    if (narration.message != 0 && narration.message == target.first) return true;
    const raft::sim::InFlightMessage* const flight = FlightAt(cluster, target);
    const auto& wanted = focus.messages;
    return flight != nullptr && wanted && Matches(*wanted, flight->message);
}

static void AddAnchor(const View& view, raft::sim::ScreenTargets target, const Rect& box) {
    FigurePanel& panel = view.panel != nullptr ? *view.panel : *view.notes;
    panel.anchors.push_back({std::move(target), box});
    if (view.panel != nullptr) return;
    const Vec2 corner = FromImgui(ImGui::GetWindowPos());
    const Rect window{corner, corner + FromImgui(ImGui::GetWindowSize())};
    panel.bounds = Union(panel.bounds.value_or(window), window);
}

void View::AnchorAt(const Rect& box, raft::NodeId server) const {
    if (panel != nullptr || notes != nullptr) AddAnchor(*this, {.servers = {server}}, box);
}

void View::AnchorAt(const Rect& box, raft::NodeId server, raft::Index index) const {
    if (panel != nullptr || notes != nullptr) AddAnchor(*this, {.entries = {{server, index}}}, box);
}

void View::AnchorAt(const Rect& box, raft::MessageType type, raft::NodeId from,
                    raft::NodeId to) const {
    if (panel != nullptr || notes != nullptr)
        AddAnchor(*this, {.messages = raft::sim::MessageFilter{type, from, to}}, box);
}

void View::PostIntent(Intent intent) const {
    intents.push_back(std::move(intent));
}

void View::Do(const raft::sim::Command& command) const {
    PostIntent(command);
}

}  // namespace render::views
