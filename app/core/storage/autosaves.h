// `Autosaves`: the runs in which the user has acted, in a folder that all windows share.
//
// Each run has one file, ID.raft: a comment with its `AutosaveRecord`, followed by the script that
// Save would write. A window writes only the files whose ids it has chosen itself, so two windows
// never conflict.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/core/scripts/scenarios.h"
#include "app/core/storage/background_save.h"

namespace app::core {

// Identifies an autosave in all windows. 0 means none.
using AutosaveId = std::uint64_t;

// A file that Save has written.
struct SavedFile {
    std::string path{};           // Absolute; empty if there is none.
    std::uint64_t text_hash = 0;  // `Fnv1a` of the text that the run has read or written there.
};

// What the list of recent work knows of a run without replaying it.
struct AutosaveRecord {
    AutosaveId id = 0;
    std::uint64_t saved_at_ms = 0;       // Since 1970.
    bool is_from_course = false;         // It began in a lesson or on a slide.
    raft::LocalizedText origin_title{};  // Of the script where it began; empty for the sandbox.
    raft::LocalizedText last_actions{};  // As sentences; empty if it has none.
    raft::Micros duration = 0;
    SavedFile file{};
};

struct Autosave {
    AutosaveRecord record{};
    std::string text{};  // Of its file.
};

// One window's access to the folder. A run that cannot be written stays in memory, is listed like
// any other, and is written as soon as that works again.
class Autosaves {
  public:
    // How many runs are kept. Trying things in lessons must not evict the user's own runs.
    static constexpr std::size_t kSandboxRunsMax = 50;
    static constexpr std::size_t kCourseRunsMax = 20;

    Autosaves();
    // Starts saving to `folder`. If that is empty, `error()` says so.
    void UseFolder(std::string folder) { folder_ = std::move(folder); }
    [[nodiscard]] std::string PathOf(AutosaveId id) const;

    // Queues a new version of a run, and returns its record. The id and the time in `record` are
    // those of the previous version, or 0. If another window wrote that, the run gets a new id, and
    // the old file is removed unless it has changed since. `is_in_file` says that Save has just
    // written this version.
    AutosaveRecord Keep(AutosaveRecord record, const std::string& script, bool is_in_file = false);
    // Whether this window has kept any run.
    [[nodiscard]] bool has_kept_any() const { return next_id_ != first_id_; }

    // Returns the runs of all windows, the newest first. It reads the folder, so it is too slow for
    // every frame. An unreadable record has only its id.
    [[nodiscard]] std::vector<AutosaveRecord> List() const;
    [[nodiscard]] Result<Autosave> Read(AutosaveId id) const;

    // See `BackgroundSave::Due`.
    [[nodiscard]] bool Due(raft::Micros elapsed) { return background_save_.Due(elapsed); }
    // Waits for the write in progress, and begins to write what is queued, in the background.
    void BeginWrite();
    // The same, and waits for that too.
    void Flush();
    // Whether some run is not yet known to be on disk, and could be.
    [[nodiscard]] bool has_unwritten_runs() const { return !folder_.empty() && !queue_.empty(); }
    // Returns the newest run that is only in memory, and would be lost with it; 0 if there is none.
    [[nodiscard]] AutosaveId NewestRunAtRisk() const;
    // Why saving currently fails; empty if it works.
    [[nodiscard]] raft::LocalizedText error() const;

  private:
    struct QueuedRun {
        Autosave autosave{};
        AutosaveRecord replaced{};  // Its id is 0 if there is none.
        bool is_in_file = false;
        bool is_written = false;  // While a write is in progress, only its thread uses this.
    };

    static Result<Done> Write(const std::string& folder, const QueuedRun& run);
    void FinishWrite();

    std::string folder_{};
    // This window's ids count up from a random number.
    AutosaveId first_id_;
    AutosaveId next_id_ = first_id_;
    std::uint64_t clock_ms_ = 0;  // The last `saved_at_ms`, which must not repeat.
    std::map<AutosaveId, std::shared_ptr<QueuedRun>> queue_{};
    BackgroundSave background_save_{};
};

// Returns the user's folder of autosaves, or "" if there is no state directory.
[[nodiscard]] std::string AutosaveFolder();

// Returns the script that resumes `autosave`, or the readable part of it. It is the sandbox if it
// began there. Errors name `path`.
[[nodiscard]] OpenedScript OpenAutosave(const Autosave& autosave, const std::string& path);

}  // namespace app::core
