// `Workspace`: the owner of all runs, which carries out the user's intents on the one on screen.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/session/runs/analyses.h"
#include "app/session/runs/comparison.h"
#include "app/session/runs/run.h"
#include "render/state/intent.h"

namespace app::session {

// A file that could be loaded only in part.
struct LoadFailure {
    DamagedScript script{};
    std::size_t run_id = 0;  // The run whose replay failed; 0: the file did not parse.
};

// Where a script goes in the stack of open runs.
enum class Placement : std::uint8_t {
    kAlone,    // It replaces all open runs: a file, a link, or a lesson from the start page.
    kInPlace,  // It replaces the script on screen: a restart, an edit or a new cluster.
    kOnTop,    // The open runs stay: a search result, a scenario, or the run of a tool.
};

// A run that is being loaded. It is shown once its jobs are done, unless one fails or is canceled.
struct Opening {
    std::unique_ptr<Run> run{};
    Placement placement = Placement::kAlone;
    // If set, a side run is opened on top of `run`, and this queues the jobs that load it.
    std::function<void(Run&)> load_side_run{};
    std::unique_ptr<Run> side_run{};

    [[nodiscard]] Run& top() const { return side_run ? *side_run : *run; }
};

// The open runs are a stack. The top one is on screen, and those below stand still. The stack
// changes in three ways: `Push`, `Replace` and `Return`. A run that leaves it is kept for Undo.
//
// A reference to a run is valid until the next call of a method that is not const.
class Workspace {
  public:
    // Starts with one run; see the constructor of `Run`.
    explicit Workspace(LoadedScript script, raft::sim::HistoryLimits limits = {});
    Workspace(Workspace&& other) noexcept;
    Workspace& operator=(Workspace&& other) noexcept;
    ~Workspace();

    // The run on screen.
    [[nodiscard]] Run& run() const { return *open_runs_.back(); }
    // The run that is saved, shared and scored. That is `run()`, unless it is a scene, which no
    // script can reproduce: then it is the run that has started the scene.
    [[nodiscard]] Run& saved_run() const;
    // Identifies the script on screen. It does not change with a side run or a scene.
    [[nodiscard]] std::size_t script_id() const { return script_run().document().id(); }
    // The run that `Return` leads to, or null.
    [[nodiscard]] const Run* origin() const { return OpenRunBelow(run()); }
    // The run from which the script on screen was opened, or null.
    [[nodiscard]] const Run* script_origin() const { return OpenRunBelow(script_run()); }
    [[nodiscard]] const Run* OpenRunBelow(const Run& above) const;  // Null at the bottom.
    [[nodiscard]] bool IsOpen(std::size_t run_id) const;
    [[nodiscard]] Analyses& analyses() { return analyses_; }
    [[nodiscard]] Comparison& comparison() { return comparison_; }

    // ---- Intents and time ----

    // Carries out a user intent. One that changes `run()` waits until the jobs of that are done.
    //
    // Undo takes back the last action: in a task by replaying the task without it, and elsewhere
    // with the document's `UndoStack`. If there is none, it takes back the opening of the script,
    // except in a side run, in a scene, and in a task that is not the first page.
    void Apply(const views::SessionIntent& intent);
    // Submits a clicked object as the answer to the current question. Returns false if it is none.
    bool AnswerByClick(const raft::course::Target& target);
    // Executes one command in `run()`, immediately and on any page. If it is rejected, returns the
    // reason and shows it as the notice. References to `run()` stay valid.
    raft::sim::Status Do(const raft::sim::Command& command);
    // Steps the pending jobs or, if there are none, plays for `elapsed` microseconds of wall-clock
    // time. REQUIRES: elapsed >= 0.
    void Advance(raft::sim::Micros elapsed);
    // The jobs of the run that is being loaded, or else of `run()`. Null if there are none.
    [[nodiscard]] const JobQueue* pending_jobs() const;
    // Completes all pending work synchronously; for callers without a window.
    void FinishWork();
    // Lets scripts that are opened from now on stop at each page.
    void NarrateLaterScripts();
    // The same, and restarts the open ones in that way; see `Run::Narrate`.
    void Narrate();
    // Leaves any side run or scene for `page` (from 1). Returns false if the user has not reached
    // that yet.
    bool ReturnToPage(std::size_t page);
    // Shows the result of saving or exporting a file as the notice of `run()`.
    void Notify(const raft::sim::Notice& notice) const;
    [[nodiscard]] bool quit_requested() const { return quit_requested_; }

    // ---- Opening ----

    // Loads a run in slices, and then opens it. Returns an error if a job
    // fails at once; a later failure becomes the notice.
    Result<Done> Open(Opening opening);
    // The same for `script`, at `page` if that is above 1. For a damaged script it offers the valid
    // prefix; an error becomes the notice.
    void Open(OpenedScript script, Placement placement = Placement::kAlone, std::size_t page = 0);
    // Opens dropped files: a script, or a JSON trace, which may have one file per server. REQUIRES:
    // `paths` is not empty.
    void OpenDropped(const std::vector<std::string>& paths);
    // Call when the script's file has changed. Loads `script` at the same page and returns true. If
    // that would discard the user's work, returns false and defers the reload to the next restart.
    bool ReloadScript(LoadedScript script);
    // Set until the user decides whether to open the valid prefix.
    [[nodiscard]] const std::optional<LoadFailure>& load_failure() const { return load_failure_; }
    // Appends to the message about a damaged file, or else to the notice.
    void AppendToError(const raft::LocalizedText& suffix);

    // ---- Kept runs (kept_runs.cpp) ----

    // What Undo and Redo would affect, as a sentence; empty if nothing.
    [[nodiscard]] raft::LocalizedText undo_text() const { return UndoOrRedoText(false); }
    [[nodiscard]] raft::LocalizedText redo_text() const { return UndoOrRedoText(true); }
    // Whether Undo would return to a run outside a lesson in which the user has just acted.
    [[nodiscard]] bool undo_restores_work() const;
    // Returns the `Document::id` of the topmost open script that `is_wanted` accepts, or else of
    // the newest such kept run; 0 if there is none. `views::ReopenRun` takes it.
    [[nodiscard]] std::size_t FindRun(const std::function<bool(const Document&)>& is_wanted) const;
    // Lets Undo reach `saved`, after all other runs. It is replayed only then.
    void AddOldestRun(LoadedScript saved, Work work);
    // The newest run with a step that has been edited and is in no file of the user's, or null.
    [[nodiscard]] const Document* RunWithUnsavedEdit() const;
    // The newest version of each lecture of the user's among the open and kept runs, newest first.
    [[nodiscard]] std::vector<const Document*> OwnLectures() const;
    // Whether the user has acted or answered in an open or kept run.
    [[nodiscard]] bool HasWork() const;

    // ---- Saving ----

    // Adds the run of the what-if page to the history of `run()` as a branch, if it is not there
    // yet, and returns its name; "" if nothing was added. Every change of `run()` does this first.
    std::string KeepWhatIfRun() { return comparison_.Keep(run().document()); }
    // `save` is called whenever `run()` is about to leave the screen.
    void SetSaveCallback(std::function<void(const Workspace&)> save) { save_ = std::move(save); }
    // Why autosave currently fails; empty: it works.
    [[nodiscard]] const raft::LocalizedText& save_error() const { return save_error_; }
    void SetSaveError(raft::LocalizedText error) { save_error_ = std::move(error); }

  private:
    struct IntentHandler;  // In workspace_intents.cpp.

    struct KeptRun {
        std::unique_ptr<Run> run{};
        Work unsaved_work = Work::kNone;
        // The step between it and the next run in the direction of the open ones.
        raft::LocalizedText undo_label{};
        std::size_t depth = 0;  // The `depth()` at which Undo or Redo shows it.
    };

    // The topmost open run that is neither a side run nor a scene.
    [[nodiscard]] Run& script_run() const;
    // The number of open scripts below that one.
    [[nodiscard]] std::size_t depth() const;

    // ---- The three changes of the stack ----

    // Opens `next` on top of `run()`. Returns false, and does nothing, if it is null.
    bool Push(std::unique_ptr<Run> next);
    // Closes the script on screen or, for `Placement::kAlone`, all open runs, and opens `next`. If
    // `step` is given, it tells Undo what has happened, and even an untouched script is kept.
    void Replace(std::unique_ptr<Run> next, Placement placement,
                 const raft::LocalizedText& step = {});
    // Closes `run()`, and shows the one below it as it was left. Does nothing if there is none.
    void Return();
    // Like `Return`, but hands the closed run to the caller. REQUIRES: there is an `origin()`.
    std::unique_ptr<Run> Pop();
    // Returns until `script_run()` is on screen.
    void ReturnToScript();
    // Call before `run()` leaves the screen. Saves it, and drops what was waiting for it.
    void LeaveRun();

    // Executes a `cluster` command, which makes a sandbox that replaces the script on screen.
    raft::sim::Status StartCluster(const raft::sim::Command& command);
    // Steps the jobs of `opening_`, and shows its runs when they are done.
    Result<Done> StepOpening(const std::function<void(JobQueue&)>& step);
    void StepJobs(const raft::ShouldYield& should_yield);
    void LoadInBackground(LoadedScript script, Placement placement, std::size_t page = 0);
    // Reloads the script, or its deferred new contents at the current page. For a saved session,
    // reopens its scenario or, if that is unknown, seeks to the start.
    void Restart();

    // Makes `closed` the newest earlier run, if it has work or `is_wanted`. `step` has closed it.
    void Keep(std::unique_ptr<Run> closed, const raft::LocalizedText& step, bool is_wanted);
    void Reopen(std::size_t run_id);
    // Call after `step`, which cannot be followed by a redo. Later runs with work become earlier
    // ones.
    void RetireLaterRuns(const raft::LocalizedText& step);
    // Drops the earlier runs that are the same attempt at a lesson as `run()`, and have no answer,
    // page or command in a task that it lacks.
    void DropOlderCopies();
    // Drops the least valuable earlier runs until the rest fit the limits.
    void TrimEarlierRuns();
    // The open scripts from the top, and then the earlier runs from the newest.
    [[nodiscard]] std::vector<const Document*> DocumentsByAge() const;
    // The same without the earlier versions of each script.
    [[nodiscard]] std::vector<const Document*> NewestVersions() const;
    // Whether the next Undo (or Redo, if `redo` is set) goes to another run.
    [[nodiscard]] bool CanSwapRuns(bool redo) const;
    // Whether that is the origin, because nothing was replaced since the script was opened on top.
    [[nodiscard]] bool UndoReturns() const;
    [[nodiscard]] raft::LocalizedText UndoOrRedoText(bool redo) const;
    void SwapRuns(bool redo);

    std::vector<std::unique_ptr<Run>> open_runs_{};  // From the bottom; never empty.
    std::optional<Opening> opening_{};
    // The runs that Undo and Redo lead to; in both, the nearest is last.
    std::vector<KeptRun> earlier_runs_{};
    std::vector<KeptRun> later_runs_{};
    Comparison comparison_{};
    Analyses analyses_{};
    std::deque<views::SessionIntent> deferred_intents_{};
    std::optional<LoadFailure> load_failure_{};
    std::optional<LoadedScript> deferred_reload_{};  // New contents of the script's file.
    std::function<void(const Workspace&)> save_{};
    raft::LocalizedText save_error_{};
    bool quit_requested_ = false;
};

// Returns how Undo and Redo describe the step of opening `script`.
[[nodiscard]] raft::LocalizedText UndoLabelForOpening(const LoadedScript& script);

}  // namespace app::session
