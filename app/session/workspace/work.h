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
#include "render/state/step_drafts.h"

namespace app::session {

[[nodiscard]] WorkRecord::Kind RecordKindOf(const Run& run);

// It has an identity, one current run, one history of edits and at most one file. Save, Quit,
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

    // They outlast every change of the run, and are autosaved. The user's file lacks them.
    [[nodiscard]] views::StepDrafts& drafts() { return drafts_; }
    void SetDrafts(views::StepDrafts drafts);
    [[nodiscard]] bool has_draft() const { return drafts_.has_text(); }
    // The panels of the export dialog. They outlast every change too, and are saved with the run.
    [[nodiscard]] std::vector<views::EditedPanel>& panels() { return panels_; }
    [[nodiscard]] bool has_unsaved_panels() const { return saved_panels_ != panels_; }
    // Begins with the panels of `origin`, which do not count as changes of this work.
    void InheritPanels(const Work& origin) { saved_panels_ = panels_ = origin.panels_; }
    // Whether it is a sandbox in which at most time has passed.
    [[nodiscard]] bool is_blank() const;

    // ---- Changing the run ----

    // Replaces the run by one with the same content, as at another page. Returns the old one.
    std::unique_ptr<Run> ExchangeRun(std::unique_ptr<Run> next);
    // Replaces the run by that of an edited script. `step` is a sentence for Undo.
    void Edit(std::unique_ptr<Run> next, raft::LocalizedText step);
    // Replaces the run by one that has just been read from the file. Undo takes that back.
    void Reload(std::unique_ptr<Run> next);
    // Takes the history of edits from `older`, this window's version of the same work, which is
    // then unusable. Undo first takes back what another window has changed.
    void TakeEditsOf(Work& older);
    // Replaces the run by one of the same script. Returns the old one as work of its own, without
    // the file, if it has actions or answers; otherwise null.
    [[nodiscard]] std::unique_ptr<Work> StartOver(std::unique_ptr<Run> next);
    // The edit that Undo, or Redo if `redo` is set, would affect; empty if there is none.
    [[nodiscard]] raft::LocalizedText edit_text(bool redo) const;
    // REQUIRES: `edit_text(redo)` is not empty.
    void UndoOrRedoEdit(bool redo);
    // Call after an action, which Redo would discard.
    void ForgetUndoneEdits() { undone_edits_.clear(); }

    // A script with several examples replaces its cluster, and the user's actions with it. Call
    // this between any two changes of the run. After such a replacement it returns, once, the run
    // as it was after the last of those actions; otherwise null.
    [[nodiscard]] std::unique_ptr<Run> TakeReplacedExample();
    // See `Document::OnReturnFrom`.
    void OnReturnFrom(const Run& above);

    // ---- The user's file ----

    [[nodiscard]] const UserFile& file() const { return file_; }
    // Whether the script's text has changed since it was opened or saved.
    [[nodiscard]] bool has_unsaved_edit() const;
    // Whether that or the actions have changed, or there are answers, which no script holds.
    [[nodiscard]] bool has_unsaved_run() const;
    [[nodiscard]] bool has_unsaved_changes() const {
        return has_unsaved_run() || has_unsaved_panels();
    }
    // Whether `file_text` has panels that this work could not read, or has not taken.
    [[nodiscard]] bool LacksPanelsOf(const std::string& file_text) const;
    // Whether the text that `file()` stands for was saved from this work, and not only read.
    [[nodiscard]] bool has_written_file() const {
        return !file_.path.empty() && written_hash_ == file_.text_hash;
    }
    // Takes that from `stored`, a record of this work.
    void NoteSaveOf(const WorkRecord& stored);
    void OnFileMoved(std::string path);
    // Declares that `file` has the current content.
    void MarkSaved(UserFile file);
    // The same for the file from which the run has just been read. Takes its panels, unless that
    // would discard unsaved ones.
    void MarkRead();
    // Declares that the file lacks edits of the script, so opening it must not replace them.
    void MarkEditsUnsaved();
    // Makes the next Save ask; see `UserFile::may_have_more`.
    void NoteThatFileMayHaveMore() { file_.may_have_more = true; }
    // The file's path, or else an unused one.
    [[nodiscard]] std::string SuggestedPath() const;
    // Writes `text`, a script of the run, and the panels to the absolute `path`, which becomes the
    // work's file. It replaces any file, so ask `WhyAskBeforeSaving` first.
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
    struct UndoStep {
        std::unique_ptr<Run> run{};  // What Undo or Redo shows.
        raft::LocalizedText text{};
        bool is_reload = false;
    };

    [[nodiscard]] bool has_changed_since_version() const;
    // The part of that which the run's revision does not show: drafts and panels.
    [[nodiscard]] bool has_typed_since_version() const;

    WorkId id_;
    WorkId origin_id_ = 0;
    bool is_open_ = false;
    std::uint64_t used_at_ms_ = 0;
    std::unique_ptr<Run> run_;
    views::StepDrafts drafts_{};
    std::vector<views::EditedPanel> panels_{};
    std::vector<UndoStep> edits_{};  // In both, the nearest is last.
    std::vector<UndoStep> undone_edits_{};
    std::unique_ptr<Run> example_{};  // The copy for `TakeReplacedExample`.
    bool example_has_actions_ = false;
    // The effort that this content took, where the run no longer shows it.
    std::optional<std::pair<Content, Effort>> known_effort_{};

    UserFile file_{};
    std::uint64_t written_hash_ = 0;          // Of the text that was saved last.
    std::optional<Content> saved_content_{};  // As opened or saved; nullopt if it is unknown.
    std::uint64_t saved_text_hash_ = 0;       // The same for its text; 0 if it is unknown.
    std::vector<views::EditedPanel> saved_panels_ = panels_;  // As last taken or saved.
    std::optional<LoadedScript> deferred_reload_{};

    bool is_kept_ = false;
    bool is_reloaded_ = false;        // The last change came from the file, and not from the user.
    std::uint64_t version_ = 0;       // Of the last write that was begun.
    std::uint64_t base_version_ = 0;  // Of the last write that has succeeded.
    Content version_content_{};       // What `version_` stands for, with the next three.
    UserFile version_file_{};
    std::string version_drafts_{};
    std::vector<views::EditedPanel> version_panels_{};
    std::uint64_t loaded_answer_count_ = 0;
    std::optional<Revision> stored_revision_{};
};

}  // namespace app::session
