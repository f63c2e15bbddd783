// The actions that change the cluster: which server each applies to, and why it may be disabled.
// The action bar, the menus, the shortcuts and the command palette all use these definitions.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/sim/commands/client_commands.h"
#include "render/actions/actions.h"
#include "render/state/view.h"

namespace render::views {

// Returns the rows of the action table for `ActionGroup::kCluster`.
[[nodiscard]] std::vector<ActionSpec> ClusterActions();

// Returns the server that `action` would apply to now: the selected one if it is suitable, else a
// default. Returns nullopt if the action has no single target, as when a client finds the leader by
// retrying, or waits until there is one.
[[nodiscard]] std::optional<raft::NodeId> TargetOf(const View& view, Action action);

// Returns the configuration that results once the change in progress and all waiting ones have
// finished. Without a leader, it starts from the most up-to-date log. It is never joint.
[[nodiscard]] raft::Configuration PlannedConfiguration(const raft::sim::Cluster& cluster);

// Returns a running learner of the planned configuration, preferably the selected one.
[[nodiscard]] std::optional<raft::NodeId> LearnerToPromote(const View& view);

// Return the changes that the Members menu offers, for the selected server if it is suitable. A
// running learner is promoted before another server is added.
[[nodiscard]] raft::MembershipChange AddOrPromoteChange(const View& view);
[[nodiscard]] raft::MembershipChange RemoveChange(const View& view);

// Returns a server that was removed without learning of it, and whose elections now reach the
// cluster and depose its leaders (dissertation §4.2.3).
[[nodiscard]] std::optional<raft::NodeId> DisruptiveServer(const raft::sim::Cluster& cluster);

// Posts `command`; a membership change that cannot start yet, with `when-ready`, and outside
// lessons a write to one server, with `at-once`.
void DoClusterCommand(const View& view, raft::sim::Command command);

// ---- Why an action is impossible; each returns an empty message if it is possible ----

inline constexpr MsgId kNoLeader{_("There is no leader.")};
[[nodiscard]] inline MsgId Unless(bool is_possible, const MsgId& reason) {
    return is_possible ? MsgId() : reason;
}
[[nodiscard]] MsgId WhyNotRunning(const raft::sim::Server& server);
[[nodiscard]] MsgId WhyNoTimeout(const raft::sim::Server& server);
[[nodiscard]] MsgId WhyNoSnapshot(const raft::sim::Server& server);
[[nodiscard]] MsgId WhyNoHeal(const raft::sim::Cluster& cluster);
[[nodiscard]] MsgId WhyNoTransfer(const raft::sim::Cluster& cluster, const raft::sim::Server& to);
// Why the leader cannot start any membership change now.
[[nodiscard]] MsgId WhyChangeWaits(const raft::sim::Cluster& cluster);
// Includes that reason only where `DrawWaitingChange` is not on screen, as in a lesson.
[[nodiscard]] MsgId WhyNoChange(const View& view, const raft::MembershipChange& change);

// ---- Submenus ----

enum class Submenu : std::uint8_t {
    kMain,    // All actions of the target but the rare faults. Its menu opens on this submenu.
    kFaults,  // The rare faults.
    kAll,     // Both, for lessons and the text view.
    // The cluster's menus.
    kPartition,
    kMembers,        // It changes the voters by joint consensus,
    kSingleChanges,  // or one server at a time.
    // The tabs of the Options dialog.
    kClusterOptions,
    kProtocolOptions,
    kClientOptions
};

// View state through which the action bar and the actions open the cluster's menus and options.
struct ClusterMenuRequest {
    Submenu submenu = Submenu::kMain;  // The submenu on which the next menu opens.
    // The first submenu of the menu that the current click has closed, so that the click does not
    // reopen it.
    std::optional<Submenu> closed_by_current_click{};
    Submenu options_tab = Submenu::kClusterOptions;
};

}  // namespace render::views
