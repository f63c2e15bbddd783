// `Workspace`: the stack of open work, which carries out the user's intents on the run on screen.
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
#include "app/session/workspace/recent_work.h"
#include "render/state/intent.h"

namespace app::session {

// Where a script goes in the stack of open runs.
enum class Placement : std::uint8_t {
    kAlone,    // It replaces all open runs: a file, a link, or a lesson from the start page.
    kInPlace,  // It replaces the script on screen: a restart, a reload or a new cluster.
    kOnTop,    // The open runs stay: a search result, a scenario, or the run of a tool.
};

// What becomes of a run once it is loaded.
struct Destination {
    enum class Change : std::uint8_t { kNone, kReload, kStartOver };  // See `Work`.

    Placement placement = Placement::kAlone;
    // The work that it continues. If there is none, `change` applies to the script on screen, and
    // without a change the run is new work.
    std::optional<WorkRecord> work{};
    Change change = Change::kNone;
    bool is_paused = false;
};

// The outcome of `Workspace::ReloadScript`.
enum class FileChange : std::uint8_t {
    kNone,  // The file has what was last read or written there.
    kReloaded,
    kReplaced,  // The same, and the version that was saved here has become other recent work.
    kDeferred,  // It waits for Start over: there are unsaved changes, or the file is other work.
};

// A run that is being loaded. It is shown once its jobs are done, unless one fails or is canceled.
struct Opening {
    std::unique_ptr<Run> run{};
    Destination destination{};
    // If set, a side run is opened on top of `run`, and this queues the jobs that load it.
    std::function<void(Run&)> load_side_run{};
    std::unique_ptr<Run> side_run{};

    [[nodiscard]] Run& top() const { return side_run ? *side_run : *run; }
};

// The open runs are a stack. The top one is on screen, and those below stand still. The stack
// only refers to work that `recent()` owns, each piece at most once. It changes in two ways: `Show`
// and `Return`.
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
    [[nodiscard]] Run& run() const { return work().run(); }
    [[nodiscard]] Work& work() const { return *stack_.back(); }
    // The run that is saved, shared and scored. That is `run()`, unless it is a scene, which no
    // script can reproduce: then it is the run that has started the scene.
    [[nodiscard]] Run& saved_run() const { return saved_work().run(); }
    [[nodiscard]] Work& saved_work() const;
    // The topmost open work that is neither a side run nor a scene.
    [[nodiscard]] Work& script_work() const;
    [[nodiscard]] RecentWork& recent() const { return *recent_; }
    // Identifies the script on screen. It does not change with a side run or a scene.
    [[nodiscard]] std::size_t script_id() const { return script_run().document().id(); }
    // The run that `Return` leads to, or null.
    [[nodiscard]] const Run* origin() const { return OpenRunBelow(run()); }
    // The run from which the script on screen was opened, or null.
    [[nodiscard]] const Run* script_origin() const { return OpenRunBelow(script_run()); }
    [[nodiscard]] const Run* OpenRunBelow(const Run& above) const;  // Null at the bottom.
    [[nodiscard]] bool IsOpen(std::size_t run_id) const;
    [[nodiscard]] Analyses& analyses() { return analyses_; }

    // ---- Intents and time ----

    // Carries out a user intent. One that changes `run()` waits until the jobs of that are done.
    //
    // Undo takes back the last action: in a task by replaying the task without it, and elsewhere
    // with the document's `UndoStack`.
    void Apply(const views::SessionIntent& intent);
    // What Undo and Redo would affect, as a sentence; empty if nothing.
    [[nodiscard]] raft::LocalizedText undo_text() const { return UndoOrRedoText(false); }
    [[nodiscard]] raft::LocalizedText redo_text() const { return UndoOrRedoText(true); }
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

    // ---- Opening (workspace_opening.cpp) ----

    // Loads a run in slices, and then opens it. Returns an error if a job
    // fails at once; a later failure becomes the notice.
    Result<Done> Open(Opening opening);
    // The same for `script`, at `page` if that is above 1. For a damaged script it offers the valid
    // prefix; an error becomes the notice. It continues `WorkWithScript`, and a teacher's lesson
    // resumes where it was left.
    void Open(OpenedScript script, Placement placement = Placement::kAlone, std::size_t page = 0);
    // Opens dropped files: a script, or a JSON trace, which may have one file per server. REQUIRES:
    // `paths` is not empty.
    void OpenDropped(const std::vector<std::string>& paths);
    // Shows the newest version of recent work. If it is open, returns to it.
    void Reopen(WorkId id, Placement placement = Placement::kAlone);
    // The file to watch for `ReloadScript`, if one exists at this path.
    [[nodiscard]] std::string watched_path() const;
    // Call with the contents of that file when it may have changed. Loads them at the same page.
    FileChange ReloadScript(LoadedScript script);
    // Set until the user decides whether to open the valid prefix.
    [[nodiscard]] const std::optional<DamagedScript>& load_failure() const { return load_failure_; }
    // Returns, once, the work that was replaced last, if the user may want it back; otherwise 0.
    [[nodiscard]] WorkId TakePreviousWork() { return std::exchange(previous_work_id_, 0); }

    // Returns the recent work of which `script` is the file, unless that has unsaved actions, or
    // the file no longer continues it. For a lecture without a file, returns the one with the same
    // text.
    [[nodiscard]] std::optional<WorkRecord> WorkWithScript(const LoadedScript& script) const;
    // Gives `lesson` the progress of the latest attempt at it, and returns that work. Of several
    // copies of the attempt, it takes the one with the most answers.
    [[nodiscard]] std::optional<WorkRecord> RestoreAttempt(LoadedScript& lesson) const;

    // ---- Saving ----

    // Adds `copy`, a run whose actions are leaving the screen, to the recent work, and offers it
    // back. Does nothing if it is null.
    void KeepAsPrevious(std::unique_ptr<Run> copy);
    // Call before `script_work()` starts again from a text that lacks the user's actions and
    // bookmarks. If it has any, keeps a copy in that way.
    void KeepActions();
    // Autosaves all changes, and waits for the writes.
    void Flush();
    // Whether the user has acted or answered in this window.
    [[nodiscard]] bool HasWork() const;
    // Why autosave currently fails; empty: it works.
    [[nodiscard]] const raft::LocalizedText& save_error() const { return save_error_; }
    void SetSaveError(raft::LocalizedText error) { save_error_ = std::move(error); }

  private:
    struct IntentHandler;  // In workspace_intents.cpp.

    [[nodiscard]] Run& script_run() const { return script_work().run(); }
    [[nodiscard]] bool IsOpen(const Work& wanted) const;

    // ---- The stack ----

    // Puts `next` on screen. If it is open, closes what is above it. REQUIRES: `LeaveRun` was
    // called.
    void Show(Work& next, Placement placement);
    // Shows a side run or a scene on top. Returns false, and does nothing, if `next` is null.
    bool Push(std::unique_ptr<Run> next);
    // Closes `run()`, and shows the one below it as it was left. Does nothing if there is none.
    void Return();
    // Returns until `wanted` is on screen, if it is open.
    void ReturnTo(const Work& wanted);
    void ReturnToScript() { ReturnTo(script_work()); }
    // Call before `run()` leaves the screen. Keeps its version, and drops what was waiting.
    void LeaveRun();
    void MarkTopUsed();

    // Executes a `cluster` command, which makes a sandbox that replaces the script on screen.
    // It keeps that script's seed, unless one is given.
    raft::sim::Status StartCluster(const raft::sim::Command& command,
                                   std::optional<std::uint64_t> seed = {});
    // Steps the jobs of `opening_`, and shows its runs when they are done.
    Result<Done> StepOpening(const std::function<void(JobQueue&)>& step);
    void StepJobs(const raft::ShouldYield& should_yield);
    void Load(LoadedScript script, Destination destination, std::size_t page = 0);
    void ShowLoaded(std::unique_ptr<Run> next, const Destination& to);
    // Reloads the script, or its deferred new contents at the current page. For a saved session,
    // reopens its scenario or, if that is unknown, seeks to the start.
    void Restart();
    void Resize(std::uint32_t voter_count);  // See `views::ResizeCluster`.

    [[nodiscard]] raft::LocalizedText UndoOrRedoText(bool redo) const;

    // Its address is stable, because its thread refers to it.
    std::unique_ptr<RecentWork> recent_ = std::make_unique<RecentWork>();
    std::vector<Work*> stack_{};  // From the bottom; never empty.
    std::optional<Opening> opening_{};
    WorkId previous_work_id_ = 0;
    Analyses analyses_{};
    std::deque<views::SessionIntent> deferred_intents_{};
    std::optional<DamagedScript> load_failure_{};
    raft::LocalizedText save_error_{};
    bool quit_requested_ = false;
};

}  // namespace app::session
