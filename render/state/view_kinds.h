// The views that can be a tab or the main view: their ids and names.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "render/state/app_state.h"
#include "render/state/ui_state.h"

namespace render::views {

// Describes one dockable view.
struct ViewSpec {
    const char* id = "";  // Used in settings and by `render --view`.
    MsgId name{};
    MsgId dock_action_title{};   // Title of the action that shows it in the tabbed panel.
    MsgId stage_action_title{};  // Title of the action that makes it the main view.
    MsgId description{};
    // In a lower panel, it is drawn at this height and scrolls as a whole. In unscaled pixels.
    float height_min = 0;
};

// All views. Each can be a tab of the dock or the main view. The first two are the defaults of
// `Settings::stage_view` and `Settings::dock_view`. Where the logs have a panel of their own, the
// dock shows `kMainTabs[0]` instead of them.
inline constexpr ViewSpec kViewSpecs[] = {
    {"ring", _("Cluster"), _("Show the cluster"), _("Enlarge the cluster"),
     _("The servers, their links and the messages in flight.")},
    {"logs", _("Logs"), _("Show the logs"), _("Enlarge the logs"),
     _("The log entries of every server.")},
    {"rules", _("Rules"), _("Show the rules"), _("Enlarge the rules"),
     _("The Raft rule that a server has just applied, with its values."), 112},
    {"internals", _("Inside a server"), _("Show the inside of a server"),
     _("Enlarge the inside of a server"), _("How one server processes an input, stage by stage."),
     190},
    {"roles", _("Roles"), _("Show the roles"), _("Enlarge the roles"),
     _("The transitions between follower, candidate and leader (Figure 4)."), 170},
    {"terms", _("Terms"), _("Show the terms"), _("Enlarge the terms"),
     _("The election and the leader of each term (Figure 5)."), 130},
    {"members", _("Membership"), _("Show the membership"), _("Enlarge the membership"),
     _("Configurations, joint consensus and the majorities that they require."), 320},
    {"clients", _("Clients"), _("Show the clients"), _("Enlarge the clients"),
     _("Client requests and their results."), 110},
    {"events", _("Events"), _("Show the events"), _("Enlarge the events"),
     _("What has happened so far: the milestones, or every event with its cause.")},
    {"server", _("Server"), _("Show the server state"), _("Enlarge the server state"),
     _("The state of the selected server, message, link or log entry."), 100},
    {"diagram", _("Diagram"), _("Show the sequence diagram"), _("Enlarge the sequence diagram"),
     _("The messages of servers and clients, as a sequence diagram."), 150},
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

// Returns the view with this `ViewSpec::id`, or nullopt.
[[nodiscard]] std::optional<ViewKind> FindViewById(std::string_view id);
// Shows `view` on the stage. If it was in the dock, the previous stage view takes its place there.
void PutOnStage(UiState& ui, ViewKind view);

}  // namespace render::views
