// The content of the menus of servers, links, messages, events and the cluster, as values.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "raft/sim/script/bug_table.h"
#include "render/views/cluster_actions.h"
#include "render/views/view.h"

namespace render::views {

struct MenuRow {
    std::string label{};
    Intent intent{};                // Unused if `submenu_page` is set.
    MsgId disabled_reason{};        // Why the row is disabled; empty if it is enabled.
    raft::LocalizedText note{};     // An explanation below the label.
    std::optional<bool> checked{};  // Set for an option. Choosing one leaves the menu open.
    bool is_radio_button = false;   // The option excludes its neighbors.
    std::optional<raft::sim::Command>
        prerequisite_command{};              // Executed before `intent`, which depends on it.
    std::optional<MenuPage> submenu_page{};  // Set if the row leads to another page.
    raft::sim::BugTopic bug_topic{};         // If it opens `MenuPage::kBugs`.
    bool on_main_page = false;               // Also listed on `MenuPage::kMain`.
    bool has_separator = false;              // Has a line above it.
};

struct Menu {
    std::string title{};
    std::vector<MenuRow> rows{};
    // If `picker_server_count` is not 0, toggles for that many servers appear under
    // `picker_prompt`, before the row at index `picker_row_index`, which applies the choice.
    std::size_t picker_server_count = 0;
    std::size_t picker_row_index = 0;
    MsgId picker_prompt{};
    bool has_network_sliders = false;  // Message loss and latency.
    MsgId hint{};                      // A sentence below the rows.
};

// Where the user is within a menu.
struct MenuPlace {
    MenuPage page = MenuPage::kMain;
    raft::sim::BugTopic bug_topic{};
    std::vector<raft::NodeId> picked_servers{};  // The servers that are toggled on, sorted.
};

// Returns a menu without rows if `target` no longer exists.
[[nodiscard]] Menu MenuOf(const View& view, const Target& target, const MenuPlace& place);
// Returns the few rows of that menu that a lesson offers.
[[nodiscard]] Menu LessonMenuOf(const View& view, const Target& target);
// Posts the intents of `row`. REQUIRES: it is enabled, and leads to no other page.
void PerformMenuRow(const View& view, const MenuRow& row);
// Returns the servers that are toggled on when `page` opens.
[[nodiscard]] std::vector<raft::NodeId> InitialPicks(const raft::sim::Cluster& cluster,
                                                     MenuPage page);
// Returns a label such as "Propose x = 1".
[[nodiscard]] std::string ProposeLabel(const View& view, const raft::sim::ClientCommand& put);

}  // namespace render::views
