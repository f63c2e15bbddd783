// What a window starts with, and what it leaves to the next one.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "app/core/workspace/resume_point.h"
#include "app/core/workspace/workspace.h"
#include "app/os/result.h"

namespace app::core {

// What the window starts with, and how it starts.
struct StartOptions {
    std::string file{};  // Or a link. Empty: the `LaunchPoint`, or else the default scenario.
    bool resumes_place = true;         // Restore the `LaunchPoint`, unless a file is given.
    bool starts_afresh = false;        // Resume neither that, nor the sandbox, nor a lesson.
    raft::sim::Micros start_time = 0;  // Simulated time to skip to.
    raft::explain::Speed speed{};
    std::optional<std::uint64_t> seed{};  // Replaces the script's seed.
};

// Creates the workspace that the window starts with, and lets it autosave to `autosave_folder`.
// `ui` has the user's settings. Returns an error only if the script named in `options` cannot be
// opened at all. Of a damaged autosave, it offers the valid prefix.
[[nodiscard]] Result<Workspace> StartWorkspace(const StartOptions& options, views::UiState& ui,
                                               const std::string& autosave_folder);

// Returns where the user was last, below the start page if the settings ask for that. It has no
// runs at the first launch.
[[nodiscard]] ResumePoint LaunchPoint(const views::Settings& settings);

// Puts the window's place and its sandbox in `ui.settings`, for the next launch.
void NoteResumePoint(const Workspace& workspace, views::UiState& ui);

}  // namespace app::core
