// `RecentWork`: the owner of a window's work, open or closed, and its autosave.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/session/storage/background_save.h"
#include "app/session/workspace/work.h"

namespace app::session {

// Closed work stays in memory for a while, with what Undo needs. Its autosave stays much longer.
class RecentWork {
  public:
    // Starts saving to the `WorkStore` at `last_path`. If that is empty, `save_error()` says so.
    void UseStore(const std::string& last_path);
    // Counts `record` as work of this window, older than all other: it was before a restart or
    // reload.
    void AddEarlier(WorkRecord record);
    [[nodiscard]] const std::optional<WorkStore>& store() const { return store_; }

    // ---- Work in memory ----

    // Adds `work` as the most recently used. It takes the place of an older version, if there is
    // one.
    Work& Add(std::unique_ptr<Work> work);
    void MarkUsed(Work& work);
    // Frees closed work that has nothing to return to, or that exceeds the limits.
    void Trim(const std::vector<Work*>& open);
    // These return null if there is none. Of several, they return the most recently used.
    [[nodiscard]] Work* Find(WorkId id) const;
    [[nodiscard]] Work* FindIf(bool (*is_wanted)(const Work&)) const;
    // Like `Find`, but also null if another window has stored a newer version.
    [[nodiscard]] Work* FindCurrent(WorkId id) const;

    // ---- All work, the most recently used first ----

    // Returns the work of all windows. It reads the store, so it is too slow for every frame.
    [[nodiscard]] std::vector<WorkRecord> List() const;
    // Returns the stored work that this window has shown.
    [[nodiscard]] std::vector<WorkId> ids() const;
    // Returns the first script of this window whose `SourceOf` is wanted, or 0.
    [[nodiscard]] WorkId FindBySource(const std::function<bool(std::string_view)>& is_wanted) const;

    // ---- Autosave ----

    // Call once per frame; saves changes twice a second. `elapsed` is the time since the last call.
    void SaveIfDue(raft::Micros elapsed);
    // Stores again each version that `Work::depends_on_autosave`, if another window has replaced or
    // evicted it. A replaced one gets a new id. Every save does this; also call it before a run
    // leaves the screen.
    void RestoreLostAutosaves();
    // Waits for the save in progress.
    void Finish();
    // Saves all changes, and waits for the writes.
    void Flush();
    // Whether some change is not yet known to be on disk.
    [[nodiscard]] bool has_unsaved_changes() const;
    // Why saving currently fails; empty if it works.
    [[nodiscard]] raft::LocalizedText save_error() const;
    // Returns, once, the sentence that says that two windows have changed the same work.
    [[nodiscard]] raft::LocalizedText TakeConflict() { return std::exchange(conflict_, {}); }

  private:
    struct PendingWrite {
        Work* work = nullptr;
        WorkWrite write{};
        Result<WorkId> result = Error{};
    };

    // Returns the time since 1970, which is later at each call.
    std::uint64_t NextTimeMs();
    void BeginSave();

    std::vector<std::unique_ptr<Work>> works_{};  // The most recently used first.
    std::vector<WorkRecord> earlier_records_{};   // From `AddEarlier`.
    std::uint64_t clock_ms_ = 0;
    std::optional<WorkStore> store_{};
    raft::LocalizedText conflict_{};
    // While a save is in progress, only its thread accesses `write` and `result`.
    std::vector<PendingWrite> pending_{};
    BackgroundSave background_save_{};  // Declared last, so that its thread is joined first.
};

}  // namespace app::session
