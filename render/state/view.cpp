// Implements the helpers that all views share.
#include "render/state/view.h"

#include <algorithm>

#include "raft/course/requested_action.h"
#include "raft/sim/script/script.h"
#include "render/state/html_state.h"

namespace render::views {

bool View::IsHighlighted(const Target& target) const {
    const Narration& narration = app_state.narration;
    if (std::ranges::count(narration.selected_targets, target) > 0) return true;
    const raft::sim::ScreenTargets& focus = narration.highlighted_targets;
    if (target.kind == TargetKind::kServer) {
        return std::ranges::count(focus.servers, NodeAt(target.id)) > 0;
    }
    if (target.kind == TargetKind::kEntry) {
        return std::any_of(focus.entries.begin(), focus.entries.end(), [&](const auto& entry) {
            return entry.server == NodeAt(target.id) && entry.index == target.secondary_id;
        });
    }
    if (target.kind != TargetKind::kMessage) return false;
    if (narration.message_id != 0 && narration.message_id == target.id) return true;
    // Finding the message takes a search, and this is asked for every message in every frame.
    if (!focus.message_filter) return false;
    const raft::sim::InFlightMessage* const in_flight = FlightAt(cluster, target);
    return in_flight != nullptr && Matches(*focus.message_filter, in_flight->message);
}

static void AddAnchor(const View& view, raft::sim::ScreenTargets target, const Rect& box) {
    FigurePanel& panel = *view.report;
    panel.anchors.push_back({std::move(target), box});
    if (view.figure_panel != nullptr) return;
    const Vec2 corner = FromImgui(ImGui::GetWindowPos());
    const Rect window{corner, corner + FromImgui(ImGui::GetWindowSize())};
    panel.bounds = Union(panel.bounds.value_or(window), window);
}

void View::AnchorAt(const Rect& box, raft::NodeId server) const {
    if (report != nullptr) AddAnchor(*this, {.servers = {server}}, box);
}

void View::AnchorAt(const Rect& box, raft::NodeId server, raft::Index index) const {
    if (report != nullptr) AddAnchor(*this, {.entries = {{server, index}}}, box);
}

void View::AnchorAt(const Rect& box, raft::MessageType type, raft::NodeId from,
                    raft::NodeId to) const {
    if (report != nullptr)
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

void OpenWhyNot(const View& view, const raft::sim::Goal& goal) {
    if (view.InLesson()) return;
    view.ui.why_not_goal = goal;
    view.ui.in_present_mode = false;
}

Vec2 WindowSize() {
    return ImGui::GetCurrentContext() != nullptr ? FromImgui(ImGui::GetIO().DisplaySize) : Vec2{};
}

bool UsesLargeText(const View& view) {
    return view.ui.user_ui_scale > 1 && view.shows_controls && !view.ui.slide &&
           !view.ui.in_present_mode;
}

bool NeedsLargeTextLayout(const View& view) {
    const Vec2 usual_size_min = Vec2{800, 560} * view.theme.scale;
    return UsesLargeText(view) && view.InLesson() &&
           (WindowSize().x < usual_size_min.x || WindowSize().y < usual_size_min.y);
}

float LessonMagnification(const View& view) {
    if (!view.InLesson() || view.OnSlide() || !view.shows_controls) return 1;
    const Vec2 window = WindowSize();
    const float window_scale = std::min(window.x / 1280, window.y / 720);
    return Clamp(window_scale * view.ui.user_ui_scale / view.ui.scale, 1.0F, 1.25F);
}

const Narration::RequestedAction* RequestedActionOf(const View& view) {
    const auto& action = view.app_state.narration.requested_action;
    const bool is_export =
        view.figure_panel != nullptr || (view.ui.slide && !view.ui.slide->is_interactive);
    return action && !is_export && !view.app_state.scrubber.is_rewound ? &*action : nullptr;
}

bool IsActionTarget(const View& view, const Target& target) {
    const Narration::RequestedAction* const action = RequestedActionOf(view);
    return action != nullptr && std::ranges::count(action->targets, target) > 0;
}

void MarkIfActionTarget(const View& view, const Target& target, const Rect& box) {
    auto& marks = view.ViewState<ActionMarks>().marks;
    if (IsActionTarget(view, target) &&
        std::ranges::count(marks, target, &ActionMarks::Mark::target) == 0)
        marks.push_back({target, box});
}

void DoLinkChanges(const View& view, const std::vector<raft::sim::Command>& commands) {
    const Narration::RequestedAction* const action = RequestedActionOf(view);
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

void AnnounceIfNew(const View& view, std::string text) {
    auto& page = view.ViewState<HtmlPage>();
    if (text.empty() || std::ranges::count(page.texts, text) > 0) return;
    if (std::ranges::count(page.previous_texts, text) == 0)
        page.announcements.append(text).append("\n");
    page.texts.push_back(std::move(text));
}

void AddAnnounced(const View& view, HtmlWriter& html, const char* tag, const std::string& text,
                  std::string_view css_class) {
    html.Add(tag, text, {{"class", css_class}});
    AnnounceIfNew(view, text);
}

}  // namespace render::views
