// Implements the helpers that all pictures share.
#include "render/state/picture_view.h"

#include <algorithm>
#include <utility>

#include "raft/course/lessons/requested_action.h"
#include "raft/explain/facts/fact_log.h"

namespace render::views {

void PictureInput::OpenMenu(const Target& target, Vec2 at) {
    menu_target = target;
    menu_position = at;
    menu_popup_opened = false;
}

bool PictureView::AsksFor(TargetKind kind) const {
    const std::vector<TargetKind>& kinds = subject.answer_kinds;
    return subject.asks_for_target && (kinds.empty() || std::ranges::count(kinds, kind) > 0);
}

bool PictureView::IsSelected(const Target& target) const {
    return style.shows_selection && (input.selected_target == target ||
                                     std::ranges::count(subject.picked_targets, target) > 0);
}

bool PictureView::IsHighlighted(const Target& target) const {
    if (std::ranges::count(subject.picked_targets, target) > 0) return true;
    const raft::sim::ScreenTargets& focus = subject.highlighted_targets;
    if (target.kind == TargetKind::kServer) {
        return std::ranges::count(focus.servers, NodeAt(target.id)) > 0;
    }
    if (target.kind == TargetKind::kEntry) {
        return std::any_of(focus.entries.begin(), focus.entries.end(), [&](const auto& entry) {
            return entry.server == NodeAt(target.id) && entry.index == target.secondary_id;
        });
    }
    if (target.kind != TargetKind::kMessage) return false;
    if (subject.message_id != 0 && subject.message_id == target.id) return true;
    // Finding the message takes a search, and this is asked for every message in every frame.
    if (!focus.message_filter) return false;
    const raft::sim::InFlightMessage* const in_flight = FlightAt(cluster, target);
    return in_flight != nullptr && Matches(*focus.message_filter, in_flight->message);
}

static void AddAnchor(const PictureView& view, raft::sim::ScreenTargets target, const Rect& box) {
    PanelReport& report = *view.report;
    report.anchors.push_back({std::move(target), box});
    if (view.export_canvas != nullptr) return;
    const Vec2 corner = FromImgui(ImGui::GetWindowPos());
    const Rect window{corner, corner + FromImgui(ImGui::GetWindowSize())};
    report.bounds = Union(report.bounds.value_or(window), window);
}

void PictureView::AnchorAt(const Rect& box, raft::NodeId server) const {
    if (report != nullptr) AddAnchor(*this, {.servers = {server}}, box);
}

void PictureView::AnchorAt(const Rect& box, raft::NodeId server, raft::Index index) const {
    if (report != nullptr) AddAnchor(*this, {.entries = {{server, index}}}, box);
}

void PictureView::AnchorAt(const Rect& box, raft::MessageType type, raft::NodeId from,
                           raft::NodeId to) const {
    if (report != nullptr)
        AddAnchor(*this, {.message_filter = raft::sim::MessageFilter{type, from, to}}, box);
}

void PictureView::PostIntent(Intent intent) const {
    intents.push_back(std::move(intent));
}

void PictureView::Do(const raft::sim::Command& command) const {
    PostIntent(command);
}

const raft::explain::BranchMilestones& MilestonesOf(const PictureView& view) {
    auto& milestones = view.past.milestones != nullptr
                           ? *view.past.milestones
                           : view.ScriptViewState<raft::explain::BranchMilestones>();
    milestones.Update(view.past.history, view.past.recent_events);
    return milestones;
}

bool IsActionTarget(const PictureView& view, const Target& target) {
    const auto* const action = view.subject.requested_action;
    return action != nullptr && std::ranges::count(action->targets, target) > 0;
}

void MarkIfActionTarget(const PictureView& view, const Target& target, const Rect& box) {
    auto& marks = view.ViewState<ActionMarks>().marks;
    if (IsActionTarget(view, target) &&
        std::ranges::count(marks, target, &ActionMarks::Mark::target) == 0)
        marks.push_back({target, box});
}

void DoLinkChanges(const PictureView& view, const std::vector<raft::sim::Command>& commands) {
    const auto* const action = view.subject.requested_action;
    if (action != nullptr && !commands.empty() &&
        raft::course::ChangeSameLinks(commands, action->command, view.cluster))
        return view.Do(action->command);
    for (const raft::sim::Command& command : commands) view.Do(command);
}

const raft::sim::InFlightMessage* FlightAt(const raft::sim::Cluster& cluster,
                                           const Target& target) {
    if (target.kind != TargetKind::kMessage) return nullptr;
    return cluster.network().Find(target.id);
}

void OpenWhyNot(const PictureView& view, const raft::sim::Goal& goal) {
    if (view.style.explains_why_not) view.PostIntent(ShowWhyNot{goal});
}

}  // namespace render::views
