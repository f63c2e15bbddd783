// The views that can be a tab or the main view. ARCHITECTURE.md says how to add one.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <variant>

#include "raft/base/i18n.h"
#include "render/widgets/geometry.h"

namespace render::views {

using raft::_;  // NOLINT(bugprone-reserved-identifier)

struct PictureView;
struct UiState;
struct View;

// Each of these fills `area`, and is defined in the view's own file: in render/picture if it needs
// only a `PictureView`, and otherwise in render/panels.
void DrawRing(const PictureView& view, const Rect& area);
void DrawLogs(const PictureView& view, const Rect& area);
// Shows the rules that a server applied for `AppState::focused_event`, or for the selected event.
void DrawRules(const View& view, const Rect& area);
void DrawInternals(const PictureView& view, const Rect& area);
void DrawRoles(const PictureView& view, const Rect& area);
void DrawTerms(const PictureView& view, const Rect& area);
void DrawMembers(const PictureView& view, const Rect& area);
void DrawClients(const PictureView& view, const Rect& area);
void DrawEvents(const View& view, const Rect& area);
void DrawServerPanel(const View& view, const Rect& area);
void DrawDiagram(const PictureView& view, const Rect& area);

using DrawView = void (*)(const View& view, const Rect& area);
using DrawPicture = void (*)(const PictureView& view, const Rect& area);
using ViewFunction = std::variant<DrawView, DrawPicture>;
void DrawWith(const ViewFunction& draw, const View& view, const Rect& area);

// What a view is about. The export dialog offers the view for a figure only if the run has it.
enum class ViewTopic : std::uint8_t {
    kCluster,
    kSelection,  // The selected server or message.
    kFocusedEvent,
    kRequests,
    kMembershipChanges,
};

// Where the slides of a script show a view that the script has chosen as its tab.
enum class SlidePlace : std::uint8_t { kNowhere, kBesideRing, kAlone };

// What the height of an exported view can depend on. Lengths are in drawing units.
struct ExportedPanel {
    float width = 0;
    float server_count = 0;
    bool is_slide = false;
};

// Describes one dockable view.
struct ViewSpec {
    const char* id = "";  // Used in settings, in links and by `render --view`.
    ViewFunction draw{};
    raft::MsgId name{};
    raft::MsgId dock_action_title{};   // Title of the action that shows it in the tabbed panel.
    raft::MsgId stage_action_title{};  // Title of the action that makes it the main view.
    raft::MsgId description{};
    // In a lower panel, it is drawn at this height and scrolls as a whole. In unscaled pixels.
    float height_min = 0;

    // ---- Export ----
    // Null if the view draws from the top, so that the unused space can be cropped. The exporter
    // finds the height of the ring by trial.
    float (*export_height)(ExportedPanel panel) = nullptr;
    ViewTopic topic = ViewTopic::kCluster;
    SlidePlace slide_place = SlidePlace::kNowhere;
    bool can_hide_servers = false;  // It follows the script's `hide` commands.
    bool has_time_axis = false;     // It shows the time range of a figure.
};

// All views. Each can be a tab of the dock or the main view. The first two are the defaults of
// `Settings::stage_view` and `Settings::dock_view`. Where the logs have a panel of their own, the
// dock shows `kMainTabs[0]` instead of them.
inline constexpr ViewSpec kViewSpecs[] = {
    {.id = "ring",
     .draw = DrawRing,
     .name = _("Cluster"),
     .dock_action_title = _("Show the cluster"),
     .stage_action_title = _("Enlarge the cluster"),
     .description = _("The servers, their links and the messages in flight."),
     .can_hide_servers = true},
    {.id = "logs",
     .draw = DrawLogs,
     .name = _("Logs"),
     .dock_action_title = _("Show the logs"),
     .stage_action_title = _("Enlarge the logs"),
     .description = _("The log entries of every server."),
     .can_hide_servers = true},
    {.id = "rules",
     .draw = DrawRules,
     .name = _("Rules"),
     .dock_action_title = _("Show the rules"),
     .stage_action_title = _("Enlarge the rules"),
     .description = _("The Raft rule that a server has just applied, with its values."),
     .height_min = 112,
     .topic = ViewTopic::kFocusedEvent},
    {.id = "internals",
     .draw = DrawInternals,
     .name = _("Inside a server"),
     .dock_action_title = _("Show the inside of a server"),
     .stage_action_title = _("Enlarge the inside of a server"),
     .description = _("How one server processes an input, stage by stage."),
     .height_min = 190,
     .export_height =
         [](ExportedPanel panel) {
             // A slide is wider than it is high.
             return panel.is_slide ? panel.width / 2 : std::max(panel.width, 700.0F);
         },
     .topic = ViewTopic::kSelection,
     .slide_place = SlidePlace::kAlone},
    {.id = "roles",
     .draw = DrawRoles,
     .name = _("Roles"),
     .dock_action_title = _("Show the roles"),
     .stage_action_title = _("Enlarge the roles"),
     .description = _("The transitions between follower, candidate and leader (Figure 4)."),
     .height_min = 170,
     .export_height = [](ExportedPanel panel) { return 240 + panel.server_count * 4; }},
    {.id = "terms",
     .draw = DrawTerms,
     .name = _("Terms"),
     .dock_action_title = _("Show the terms"),
     .stage_action_title = _("Enlarge the terms"),
     .description = _("The election and the leader of each term (Figure 5)."),
     .height_min = 130,
     .export_height = [](ExportedPanel panel) { return 110 + panel.server_count * 20; },
     .can_hide_servers = true},
    {.id = "members",
     .draw = DrawMembers,
     .name = _("Membership"),
     .dock_action_title = _("Show the membership"),
     .stage_action_title = _("Enlarge the membership"),
     .description = _("Configurations, joint consensus and the majorities that they require."),
     .height_min = 320,
     .topic = ViewTopic::kMembershipChanges,
     .slide_place = SlidePlace::kBesideRing},
    {.id = "clients",
     .draw = DrawClients,
     .name = _("Clients"),
     .dock_action_title = _("Show the clients"),
     .stage_action_title = _("Enlarge the clients"),
     .description = _("Client requests and their results."),
     .height_min = 110,
     .export_height = [](ExportedPanel /*panel*/) { return 210.0F; },
     .topic = ViewTopic::kRequests,
     .slide_place = SlidePlace::kBesideRing,
     .has_time_axis = true},
    {.id = "events",
     .draw = DrawEvents,
     .name = _("Events"),
     .dock_action_title = _("Show the events"),
     .stage_action_title = _("Enlarge the events"),
     .description = _("What has happened so far: the milestones, or every event with its cause."),
     .has_time_axis = true},
    {.id = "server",
     .draw = DrawServerPanel,
     .name = _("Server"),
     .dock_action_title = _("Show the server state"),
     .stage_action_title = _("Enlarge the server state"),
     .description = _("The state of the selected server, message, link or log entry."),
     .height_min = 100,
     .topic = ViewTopic::kSelection},
    {.id = "diagram",
     .draw = DrawDiagram,
     .name = _("Diagram"),
     .dock_action_title = _("Show the sequence diagram"),
     .stage_action_title = _("Enlarge the sequence diagram"),
     .description = _("The messages of servers and clients, as a sequence diagram."),
     .height_min = 150,
     .can_hide_servers = true,
     .has_time_axis = true},
};

// An index into `kViewSpecs`.
enum class ViewKind : std::uint8_t {};
// Looks up a view at compile time, as in `ViewById("logs")`. An unknown id does not compile.
consteval ViewKind ViewById(std::string_view id) {
    std::uint8_t position = 0;
    while (kViewSpecs[position].id != id) ++position;
    return ViewKind{position};
}
// The views that always have a tab; the first is the default. The others are listed under "More".
inline constexpr ViewKind kMainTabs[] = {ViewById("rules"), ViewById("events"), ViewById("server"),
                                         ViewById("diagram")};
[[nodiscard]] inline const ViewSpec& RowOf(ViewKind view) {
    return kViewSpecs[static_cast<std::size_t>(view)];
}
[[nodiscard]] inline bool CanHideServers(ViewKind view) {
    return RowOf(view).can_hide_servers;
}
[[nodiscard]] inline bool HasTimeAxis(ViewKind view) {
    return RowOf(view).has_time_axis;
}

// Returns the view with this `ViewSpec::id`, or nullopt.
[[nodiscard]] std::optional<ViewKind> FindViewById(std::string_view id);
// Shows `view` on the stage. If it was in the dock, the previous stage view takes its place there.
void PutOnStage(UiState& ui, ViewKind view);

}  // namespace render::views
