// `Workspace`: the stack of open runs and their places. It carries out the user's intents on the
// run on screen.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/core/runs/analyses.h"
#include "app/core/workspace/open_run.h"
#include "app/core/workspace/resume_point.h"
#include "raft/course/catalog/student_progress.h"
#include "render/state/app_state.h"
#include "render/state/intent.h"
#include "render/state/settings.h"

namespace app::core {

// Where a script goes in the stack of open runs.
enum class Placement : std::uint8_t {
    kAlone,    // It replaces all open runs: a file, a link, or a lesson from the start page.
    kInPlace,  // It replaces the script on screen: a restart, a reload or a new cluster.
    kOnTop,    // The open runs stay: a search result, a scenario, or the run of a tool.
};

class Workspace;

// A run that is being loaded. It is shown once its jobs are done, unless one fails or is canceled.
struct Opening {
    OpenRun next{};
    Placement placement = Placement::kAlone;
    // If set, a side run is opened on top of `next`, and this queues the jobs that load it.
    std::function<void(Run&)> load_side_run{};
    std::unique_ptr<Run> side_run{};
    std::function<void(Workspace&)> on_shown{};
    // If set, it reports a failed or canceled job, in place of an error or a notice.
    std::function<void(Workspace&, const raft::LocalizedText& error)> on_failure{};

    [[nodiscard]] Run& top() const { return side_run ? *side_run : *next.run; }
};

// The open runs are a stack. The top one is on screen, and those below stand still. The stack
// changes in two ways: `Show` and `Return`. A run that leaves it is autosaved if the user has acted
// in it, and then freed.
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
    [[nodiscard]] Run& run() const { return *top().run; }
    [[nodiscard]] const OpenRun& top() const { return stack_.back(); }
    // From the bottom.
    [[nodiscard]] const std::vector<OpenRun>& open_runs() const { return stack_; }
    // The run that is shared and saved. That is `run()`, unless it is a scene: then it is the run
    // that has started the scene.
    [[nodiscard]] Run& saved_run() const;
    // The topmost open run that is neither a side run nor a scene.
    [[nodiscard]] const OpenRun& open_script() const { return stack_[script_index()]; }
    // Identifies the script on screen. It does not change with a side run or a scene.
    [[nodiscard]] std::size_t script_id() const { return script_run().document().id(); }
    // The run below `run()`, or null.
    [[nodiscard]] const Run* origin() const { return RunBelow(stack_.size() - 1); }
    // The run from which the script on screen was opened, or null.
    [[nodiscard]] const Run* script_origin() const { return RunBelow(script_index()); }
    [[nodiscard]] Analyses& analyses() { return analyses_; }
    // What the user has done to the panels of the export dialog, for the script on screen.
    [[nodiscard]] std::vector<views::EditedPanel>& panels() {
        return stack_[script_index()].panels;
    }

    // ---- Places ----

    // Where the user is.
    [[nodiscard]] views::Place& place() { return run_places().back(); }
    [[nodiscard]] const views::Place& place() const { return top().places.back(); }
    [[nodiscard]] views::PlaceStack& run_places() { return stack_.back().places; }
    // Those of `open_runs()[index]`.
    [[nodiscard]] views::PlaceStack& places(std::size_t index) { return stack_[index].places; }
    // Returns the places of all open runs, from the bottom.
    [[nodiscard]] views::PlaceStack AllPlaces() const;
    void OpenScreen(views::Screen screen) { OpenScreenIn(run_places(), screen); }
    // Opens `Screen::kFailure`, in place of what a link or a reload was to show.
    void ShowFailure(views::Failure failure);
    [[nodiscard]] const views::Failure& failure() const { return failure_; }
    // Closes runs until `open_runs()[index]` is on screen.
    void ReturnTo(std::size_t index);
    // After a return, gives `settings` the look that the place had. Then notes their look as that
    // of the place. Call it between a change of `settings` and a change of the place, in either
    // order.
    void FollowLook(views::Settings& settings);
    // Shows the script on screen in Present mode. Below a tool, that waits for the return.
    void PresentScript();
    // Returns the warnings about the text of the script that was opened last, but only once.
    std::vector<raft::LocalizedText> TakeWarnings() { return std::exchange(untold_warnings_, {}); }
    // Sets `OpenRun::is_introduced` of the script on screen, and returns its previous value.
    bool MarkIntroduced() { return std::exchange(stack_[script_index()].is_introduced, true); }

    // ---- Intents and time ----

    // Carries out a user intent. One that changes `run()` waits until the jobs of that are done.
    //
    // Undo takes back the last action: in a task by replaying the task without it, and elsewhere
    // with the document's `UndoStack`.
    void Apply(const views::WorkspaceIntent& intent);
    // What Undo and Redo would affect, as a sentence; empty if nothing.
    [[nodiscard]] raft::LocalizedText undo_text() const { return UndoOrRedoText(false); }
    [[nodiscard]] raft::LocalizedText redo_text() const { return UndoOrRedoText(true); }
    // Submits a clicked object as the answer to the current question. Returns false if it is none.
    bool AnswerByClick(const raft::course::Target& target);
    // Executes one command in `run()`, immediately and on any page. If it is rejected, returns the
    // reason and shows it as the notice. References to `run()` stay valid.
    raft::sim::Status Do(const raft::sim::Command& command);
    // Steps the pending jobs until `deadline` or, if there are none, plays for `elapsed`
    // microseconds of wall-clock time. REQUIRES: elapsed >= 0.
    void Advance(raft::sim::Micros elapsed, const raft::ShouldYield& deadline = FrameDeadline());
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
    void Notify(const raft::explain::Notice& notice) const;
    [[nodiscard]] bool quit_requested() const { return quit_requested_; }

    // ---- Opening (workspace_opening.cpp) ----

    // Returns a run of `script` whose jobs are yet to be done. It plays, unless the script pauses.
    [[nodiscard]] OpenRun NewRun(LoadedScript script) const;
    // Returns the run of `autosave` in the same way, paused. Of a damaged one, it offers the valid
    // prefix instead, and returns an error.
    [[nodiscard]] Result<Opening> OpeningOfAutosave(const Autosave& autosave);
    // Drops whatever is being loaded or computed, and the offer of a valid prefix.
    void CancelOpening();
    // Loads a run in slices, and then opens it. Returns an error if a job
    // fails at once; a later failure becomes the notice.
    Result<Done> Open(Opening opening);
    // Sets `Opening::on_failure` of the run that is still being loaded, if there is one.
    void ReportLaterFailure(decltype(Opening::on_failure) report) {
        if (opening_) opening_->on_failure = std::move(report);
    }
    // Like `Open`, for `script`. Unless it `starts_afresh`, an unfinished lesson resumes where
    // `progress` has it, and a challenge with its latest attempt. For a damaged script it offers
    // the valid prefix; an error becomes the notice.
    void Open(OpenedScript script, Placement placement = Placement::kAlone,
              const raft::course::StudentProgress& progress = {}, bool starts_afresh = false);
    // If `next` is a challenge, queues the replay of the newest autosaved attempt at it, if any.
    void QueueLatestAttempt(OpenRun& next);
    // The same for the script that `request` names.
    void Open(const views::OpenScenario& request, const raft::course::StudentProgress& progress);
    // Opens dropped files: a script, or a JSON trace, which may have one file per server. REQUIRES:
    // `paths` is not empty.
    void OpenDropped(const std::vector<std::string>& paths,
                     const raft::course::StudentProgress& progress = {});
    // Shows an autosaved run as it was left. If it is open, returns to it.
    void Resume(AutosaveId id);
    // The file of the script on screen, or of `load_failure()`; empty if it has none.
    [[nodiscard]] const std::string& watched_path() const;
    // Call when that file may have changed. Loads it at the same page. If it has a mistake, keeps
    // the run, and sets its `file_mistake`.
    void ReloadFile();
    // Set until the user decides whether to open the valid prefix.
    [[nodiscard]] const std::optional<DamagedScript>& load_failure() const { return load_failure_; }

    // ---- The sandbox (workspace_sandbox.cpp) ----

    // Gives the window the sandbox of an earlier one. It is loaded when it is first needed.
    void SetStoredSandbox(RunPoint point) { stored_sandbox_ = std::move(point); }
    // The value for that call in a later window; nullopt until this one has loaded a sandbox.
    [[nodiscard]] std::optional<RunPoint> SandboxPoint() const;
    // Shows the sandbox as it was left. A first one is that of the tutorial.
    void OpenSandbox();
    // Returns the opening that does so. REQUIRES: the sandbox is not among `open_runs()`, and the
    // result is passed to `Open`.
    [[nodiscard]] Opening OpeningOfSandbox();

    // ---- Saving ----

    // Writes `run()` to the absolute `path`, which becomes its file. It replaces any file, so ask
    // `OwnerOf` first.
    Result<Done> SaveAs(const std::string& path);
    [[nodiscard]] Autosaves& autosaves() { return autosaves_; }
    [[nodiscard]] const Autosaves& autosaves() const { return autosaves_; }
    // Call once per frame; autosaves twice a second. `elapsed` is the time since the last call.
    void AutosaveIfDue(raft::sim::Micros elapsed);
    // Finishes the step that is being animated, and queues the autosave of all changes.
    void SettleRun();
    // Autosaves all changes, and waits for the writes.
    void Flush();
    // Whether some change is not yet known to be on disk.
    [[nodiscard]] bool has_unsaved_changes() const;
    // Why autosave currently fails; empty: it works.
    [[nodiscard]] const raft::LocalizedText& save_error() const { return save_error_; }
    void SetSaveError(raft::LocalizedText error) { save_error_ = std::move(error); }

  private:
    struct IntentHandler;  // In workspace_intents.cpp.

    [[nodiscard]] std::size_t script_index() const;
    [[nodiscard]] Run& script_run() const { return *open_script().run; }
    [[nodiscard]] std::size_t SandboxIndex() const;  // The size of the stack if it has none.
    [[nodiscard]] const Run* RunBelow(std::size_t index) const;

    // ---- The stack ----

    // Puts `next` on screen. If it replaces the run on screen, it takes over the places of that.
    void Show(OpenRun next, Placement placement);
    // The two halves of `Show`. The first may leave the stack empty.
    void CloseFrom(std::size_t index);
    void PushOnStack(OpenRun next);
    // Shows a side run or a scene on top. Returns false, and does nothing, if `next` is null.
    bool Push(std::unique_ptr<Run> next);
    // Closes `run()`, and shows the one below it as it was left. Does nothing if there is none.
    void Return();
    // Like `ReturnTo`, and closes the tools above that run.
    void ReturnToRun(std::size_t index);
    void ReturnToScript() { ReturnTo(script_index()); }
    // Call before `run()` leaves the screen. Autosaves it, and drops what was waiting.
    void LeaveRun();
    // Queues the autosave of `run()` if the user has just acted. That cannot wait for the next
    // write, because a script may replace its cluster, and the actions with it, in any frame.
    void KeepNewActions();

    // Executes a `cluster` command. The new cluster replaces the script on screen, and has its
    // seed.
    raft::sim::Status StartCluster(const raft::sim::Command& command);
    // Steps the jobs of `opening_`, and shows its runs when they are done.
    Result<Done> StepOpening(const std::function<void(JobQueue&)>& step);
    void StepJobs(const raft::ShouldYield& should_yield);
    void Load(OpenRun next, Placement placement);
    void Restart();
    void Resize(std::uint32_t voter_count);  // See `views::ResizeCluster`.
    void SetSandboxRules(const raft::BugSet& rules);

    [[nodiscard]] raft::LocalizedText UndoOrRedoText(bool redo) const;

    std::vector<OpenRun> stack_{};  // From the bottom; never empty. It has at most one sandbox.
    // The sandbox, while it is not in the stack. It may have no autosave, and keeps its undo stack.
    std::optional<OpenRun> closed_sandbox_{};
    std::optional<RunPoint> stored_sandbox_{};  // The sandbox, until it has been loaded.
    views::Failure failure_{};
    std::optional<Opening> opening_{};
    Autosaves autosaves_{};
    Analyses analyses_{};
    std::deque<views::WorkspaceIntent> deferred_intents_{};
    std::optional<DamagedScript> load_failure_{};
    std::vector<raft::LocalizedText> untold_warnings_{};
    raft::LocalizedText save_error_{};
    bool quit_requested_ = false;
};

}  // namespace app::core
