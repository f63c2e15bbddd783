// Loads and saves `UiState::settings` and `UiState::progress`.
//
// They are a JSON object in raftarium/settings.json in the user's configuration directory
// (`UserFolder::kSettings`), which is replaced atomically. A missing or invalid value
// keeps its default. A file that is not a JSON object is renamed rather than overwritten, and one
// with a newer format is left alone (see app/core/storage/stored_progress.h).
// All windows share the file. Each writes only the settings that it has changed.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "app/core/storage/background_save.h"
#include "app/os/files.h"
#include "raft/sim/types/time.h"
#include "render/state/ui_state.h"

namespace app::core {

namespace views = render::views;

// Returns the path of settings.json, or "" if there is no configuration directory.
[[nodiscard]] std::string SettingsPath();

// Serializes the settings and the progress of `ui`.
[[nodiscard]] std::string SettingsText(const views::UiState& ui);
// Parses `text` into the settings of `ui`, and merges its progress. Returns one message per
// invalid value.
[[nodiscard]] std::vector<std::string> ApplySettings(const std::string& text, views::UiState& ui);

// Autosaves the settings to one file in the background. With an empty path, nothing is saved.
class SettingsFile {
  public:
    explicit SettingsFile(std::string path);
    SettingsFile(const SettingsFile&) = delete;
    SettingsFile& operator=(const SettingsFile&) = delete;

    // Loads the settings into `ui`. Returns false if there were none, so system defaults should
    // apply.
    bool Load(views::UiState& ui);
    // Merges the progress that other windows have saved into `ui`. Call it before handling input,
    // so that a new answer counts as later than theirs. Returns whether the progress has changed.
    bool FollowOtherWindows(views::UiState& ui);
    // Returns, once, where a damaged file has been put, or that the file has a newer format.
    // Otherwise empty.
    [[nodiscard]] raft::LocalizedText TakeNotice();
    // Call once per frame; saves changes twice a second. `elapsed` is the time since the last call.
    void SaveIfDue(const views::UiState& ui, raft::sim::Micros elapsed);
    // Saves changes now and waits for the write.
    void Flush(const views::UiState& ui);
    // Whether some change is not yet known to be on disk.
    [[nodiscard]] bool has_unsaved_changes(const views::UiState& ui) const;
    // Why saving currently fails; empty if it works.
    [[nodiscard]] const raft::LocalizedText& last_error() const {
        return background_save_.last_error();
    }

  private:
    void MarkSaved(const views::UiState& ui);
    void Begin(const views::UiState& ui);  // Starts a save, even if nothing has changed.

    std::string path_{};
    // At the last save that was started. The progress is too large to compare in every frame.
    views::Settings saved_settings_{};
    std::uint64_t saved_progress_clock_ = 0;
    views::Settings base_settings_{};  // At the last save before it that succeeded.
    std::filesystem::file_time_type followed_write_time_{};
    raft::LocalizedText notice_{};  // While a save runs, only its thread uses this.
    BackgroundSave background_save_{};
};

}  // namespace app::core
