// The work with which a window starts.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/os/result.h"
#include "app/session/scripts/link.h"
#include "app/session/workspace/workspace.h"

namespace app::session {

// Which session the window starts with, and how it starts.
struct StartOptions {
    std::string file{};  // Empty: the last session if there is one, else the default scenario.
    std::optional<Link> link{};           // Set if `file` is a link.
    bool new_session = false;             // Do not resume the last session.
    raft::sim::Micros start_time = 0;     // Simulated time to skip to.
    std::optional<double> speed{};        // Simulated seconds per second.
    std::optional<std::uint64_t> seed{};  // Replaces the script's seed.
    // For a tab that was reloaded: its `RecentWork::ids`. The first replaces the last session.
    std::optional<std::vector<WorkId>> earlier_ids{};
};

// Creates the workspace that the window starts with, and lets it save to the `WorkStore` at
// `last_path`. Returns an error only if the script named in `options` cannot be opened at all. Of a
// damaged autosave, it offers the valid prefix.
[[nodiscard]] Result<Workspace> StartWorkspace(const StartOptions& options,
                                               const std::string& last_path);

}  // namespace app::session
