// `Work`: one piece of the user's work, such as a lecture, a sandbox run or an attempt at a lesson.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/session/runs/run.h"
#include "app/session/storage/work_store.h"
#include "render/state/edited_panel.h"

namespace app::session {

[[nodiscard]] WorkRecord::Kind RecordKindOf(const Run& run);

// It has an identity, one current run and at most one file. Save, Quit,
// autosave and the file watcher all ask this object, so none of them can see an older version.
class Work {
  public:
    // New work, with the file of the run's script.
    explicit Work(std::unique_ptr<Run> run);
    // Stored work, from which `run` was loaded.
    Work(std::unique_ptr<Run> run, const WorkRecord& stored);

    // It changes only if two windows have different versions; see `WorkStore::Write`.
    [[nodiscard]] WorkId id() const { return id_; }
    [[nodiscard]] Run& run() const { return *run_; }
    [[nodiscard]] Effort effort() const;
    [[nodiscard]] WorkRecord Record() const;

    // Call when it comes on screen. `now_ms` is the time since 1970.
    void MarkUsed(std::uint64_t now_ms);
    // The work below it, which the next start of the program opens too; 0 if there is none.
    [[nodiscard]] WorkId origin_id() const { return origin_id_; }
    void SetOrigin(WorkId id);
    // Call when it enters the stack.
    void Open() { is_open_ = true; }
    // Call when it leaves the stack. A side run becomes a run of its own.
    void Close();

    // What the user has done to the panels of the export dialog. It is not saved.
    [[nodiscard]] std::vector<views::EditedPanel>& panels() { return panels_; }
    // Whether it is a sandbox in which at most time has passed.
    [[nodiscard]] bool is_blank() const;

    // ---- Changing the run ----

    // Replaces the run by one with the same content, as at another page. Returns the old one.
    std::unique_ptr<Run> ExchangeRun(std::unique_ptr<Run> next);
    // Replaces the run by one that has just been read from the file.
    void Reload(std::unique_ptr<Run> next);
    // Replaces the run by one of the same script. Returns the old one as work of its own, without
    // the file, if it has actions or answers; otherwise null.
    [[nodiscard]] std::unique_ptr<Work> StartOver(std::unique_ptr<Run> next);

    // A script with several examples replaces its cluster, and the user's actions with it. Call
    // this between any two changes of the run. After such a replacement it returns, once, the run
    // as it was after the last of those actions; otherwise null.
    [[nodiscard]] std::unique_ptr<Run> TakeReplacedExample();
    // See `Document::OnReturnFrom`.
    void OnReturnFrom(const Run& above);

    // ---- The user's file ----

    [[nodiscard]] const UserFile& file() const { return file_; }
    // Whether the actions have changed since it was opened or saved, or there are answers, which no
    // script holds.
    [[nodiscard]] bool has_unsaved_changes() const;
    // Whether the text that `file()` stands for was saved from this work, and not only read.
    [[nodiscard]] bool has_written_file() const {
        return !file_.path.empty() && written_hash_ == file_.text_hash;
    }
    // Takes that from `stored`, a record of this work.
    void NoteSaveOf(const WorkRecord& stored);
    // Declares that `file` has the current content.
    void MarkSaved(UserFile file);
    // The same for the file from which the run has just been read.
    void MarkRead() { MarkSaved(run_->script().user_file); }
    // Makes the next Save ask; see `UserFile::may_have_more`.
    void NoteThatFileMayHaveMore() { file_.may_have_more = true; }
    // Writes `text`, a script of the run, to the absolute `path`, which becomes the work's file.
    // It replaces any file, so ask `WhyAskBeforeSaving` first.
    Result<Done> SaveAs(const std::string& path, const std::string& text);
    // New contents of the file, which wait for Start over because there are unsaved changes.
    [[nodiscard]] std::optional<LoadedScript>& deferred_reload() { return deferred_reload_; }

    // ---- Autosave ----

    // Whether it belongs in the store: a script can reproduce it, and something has happened.
    [[nodiscard]] bool is_storable() const;
    // Stores it even if nothing has happened.
    void Keep() { is_kept_ = true; }
    // Stores it as long as a run with actions, although the run shows none.
    void KeepAsOwnRun() { known_effort_ = {run_->content(), Effort::kOwnRun}; }
    [[nodiscard]] bool needs_autosave() const;
    // Whether another window has stored a newer version, and this one has nothing of its own.
    [[nodiscard]] bool IsSupersededBy(const WorkRecord& stored) const;
    // Whether it is open, and no file could bring back the version that it shows. Answers do not
    // count, since another window can only add to them.
    [[nodiscard]] bool depends_on_autosave() const;
    // Whether the store has had this version, and now has `stored`, which is another one or none.
    [[nodiscard]] bool HasLostAutosave(const std::optional<WorkRecord>& stored) const;
    // Makes the next autosave treat the whole version as a change of this window.
    void ForgetAutosave();
    [[nodiscard]] WorkWrite BeginAutosave();
    // Takes the result of that write. After an error, the work needs an autosave again.
    void EndAutosave(const Result<WorkId>& result);

  private:
    [[nodiscard]] bool has_changed_since_version() const;

    WorkId id_;
    WorkId origin_id_ = 0;
    bool is_open_ = false;
    std::uint64_t used_at_ms_ = 0;
    std::unique_ptr<Run> run_;
    std::vector<views::EditedPanel> panels_{};
    std::unique_ptr<Run> example_{};  // The copy for `TakeReplacedExample`.
    bool example_has_actions_ = false;
    // The effort that this content took, where the run no longer shows it.
    std::optional<std::pair<Content, Effort>> known_effort_{};

    UserFile file_{};
    std::uint64_t written_hash_ = 0;          // Of the text that was saved last.
    std::optional<Content> saved_content_{};  // As opened or saved; nullopt if it is unknown.
    std::optional<LoadedScript> deferred_reload_{};

    bool is_kept_ = false;
    bool is_reloaded_ = false;        // The last change came from the file, and not from the user.
    std::uint64_t version_ = 0;       // Of the last write that was begun.
    std::uint64_t base_version_ = 0;  // Of the last write that has succeeded.
    Content version_content_{};       // What `version_` stands for, with the next.
    UserFile version_file_{};
    std::uint64_t loaded_answer_count_ = 0;
    std::optional<Revision> stored_revision_{};
};

}  // namespace app::session
