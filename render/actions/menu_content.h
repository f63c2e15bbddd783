// The content of the menus of servers, links, messages, events and the cluster, and of the
// Options dialog, as values.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "render/actions/cluster_actions.h"
#include "render/state/view.h"

namespace render::views {

struct MenuRow {
    std::string label{};
    Intent intent{};                // Unused if `submenu` is set.
    MsgId disabled_reason{};        // Why the row is disabled; empty if it is enabled.
    raft::LocalizedText note{};     // An explanation below the label.
    std::optional<bool> checked{};  // Set for an option.
    bool is_radio_button = false;   // The option excludes its neighbors.
    std::string shortcut{};         // Its key, if it has one.
    // Executed before `intent`, which depends on them.
    std::vector<raft::sim::Command> prerequisite_commands{};
    std::optional<Submenu> submenu{};  // Set if the row leads to another submenu.
    bool is_main_button = false;       // It is drawn as a button, and applies the menu's choices.
    bool is_requested = false;         // It is the action that a lesson's page asks for.
    bool has_separator = false;        // Has a line above it.
    bool is_rare_fault = false;        // Listed on `Submenu::kFaults` instead of the main submenu.
    MsgId heading{};          // Of the group that begins with this row, in the Options dialog.
    std::string lesson_id{};  // The lesson or the scenario that teaches the option; may be empty.
    // If not empty, the row is a setting with these values, each with its label and intent.
    std::vector<MenuRow> values{};
    std::size_t nearest_value = 0;  // The current value may lie between two of them.
    std::string slider_text{};      // The current value. If it is empty, the values are buttons.
};

struct Menu {
    std::string title{};
    std::vector<MenuRow> rows{};
    // If `picker_server_count` is not 0, toggles for that many servers appear under
    // `picker_prompt`, before the row at index `picker_row_index`, which applies the choice. A
    // click on a server in the picture operates its toggle too.
    std::size_t picker_server_count = 0;
    std::size_t picker_row_index = 0;
    MsgId picker_prompt{};
    MsgId hint{};  // A sentence below the rows.
};

// Where the user is within a menu.
struct MenuPlace {
    Submenu submenu = Submenu::kMain;
    std::vector<raft::NodeId> picked_servers{};  // The servers that are toggled on, sorted.
};

inline constexpr std::array<std::pair<Submenu, MsgId>, 3> kOptionsTabs{{
    {Submenu::kClusterOptions, _("Cluster")},
    {Submenu::kProtocolOptions, _("Protocol")},
    {Submenu::kClientOptions, _("Clients")},
}};

// Says which Raft runs, and whether messages are lost at random. Timing is not part of it.
struct ProtocolLabel {
    raft::LocalizedText text{};        // "Figure 2", "Figure 2 + no-op, pre-vote" or "etcd 3.5.30".
    raft::LocalizedText short_text{};  // With "…" in place of a list.
};
[[nodiscard]] ProtocolLabel ProtocolLabelOf(const raft::sim::ClusterOptions& options);

// Returns a menu without rows if `target` no longer exists.
[[nodiscard]] Menu MenuOf(const View& view, const Target& target, const MenuPlace& place);
// Returns the few rows of that menu that a lesson offers, beginning with the requested action.
[[nodiscard]] Menu LessonMenuOf(const View& view, const Target& target);
// Posts the intents of `row`. REQUIRES: it is enabled, and leads to no other submenu.
void PerformMenuRow(const View& view, const MenuRow& row);
// Returns the servers that are toggled on when `submenu` opens.
[[nodiscard]] std::vector<raft::NodeId> InitialPicks(const raft::sim::Cluster& cluster,
                                                     Submenu submenu);
// Returns a label such as "Write x = 1".
[[nodiscard]] std::string ProposeLabel(const View& view, const raft::sim::ClientCommand& put);

}  // namespace render::views
