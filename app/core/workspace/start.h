// The run with which a window starts.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "app/core/scripts/link.h"
#include "app/core/workspace/workspace.h"
#include "app/os/result.h"

namespace app::core {

// What the window starts with, and how it starts.
struct StartOptions {
    std::string file{};                // Empty: what was shown last, or else the default scenario.
    std::optional<Link> link{};        // Set if `file` is a link.
    bool starts_afresh = false;        // Resume neither that nor a lesson.
    raft::sim::Micros start_time = 0;  // Simulated time to skip to.
    raft::explain::Speed speed{};
    std::optional<std::uint64_t> seed{};  // Replaces the script's seed.
};

// Returns a value for `Settings::last_shown`: the autosave of the script on screen or, if it has
// none, its source and its page.
[[nodiscard]] std::string LastShownOf(const Workspace& workspace);

// Creates the workspace that the window starts with, and lets it autosave to `autosave_folder`.
// `ui` has the user's settings. Returns an error only if the script named in `options` cannot be
// opened at all. Of a damaged autosave, it offers the valid prefix.
[[nodiscard]] Result<Workspace> StartWorkspace(const StartOptions& options,
                                               const views::UiState& ui,
                                               const std::string& autosave_folder);

}  // namespace app::core
