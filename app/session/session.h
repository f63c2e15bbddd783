// `Session`: one open script with its cluster history, playback clock, event list and undo stack.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/export/window_recorder.h"
#include "app/os/result.h"
#include "app/session/event_feed.h"
#include "app/session/fuzz_job.h"
#include "app/session/scenarios.h"
#include "app/session/undo_stack.h"
#include "raft/base/i18n.h"
#include "raft/course/narrator.h"
#include "raft/course/referee.h"
#include "raft/protocol/bugs.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/cluster/cluster_event.h"
#include "raft/sim/events/story.h"
#include "raft/sim/history/history.h"
#include "raft/sim/history/playback.h"
#include "raft/sim/history/script_runner.h"
#include "render/views/app_state.h"
#include "render/views/intent.h"

namespace app {

// ---- The session ----
//
// A session holds no display state (see `render::UiState`) and does not depend on a window. It is
// deterministic: the same calls produce the same run at any frame rate.
//
// Playing from a past position replays the recorded future and then simulates new time. All user
// actions go through one undo stack.

using raft::sim::Notice;

// Describes a file that could be loaded only in part.
struct LoadFailure {
    raft::LocalizedText sentence{};
    raft::LocalizedText good{};  // Says how much of the file is valid.
    // The session whose replay failed; 0: the file did not parse.
    std::size_t session_id = 0;
};

class Session {
  public:
    // Executes the script up to the first line that needs time to pass. A saved session is replayed
    // completely and is paused where it was left.
    explicit Session(LoadedScript script, raft::sim::HistoryLimits limits = {});
    Session(Session&& other) noexcept;
    Session& operator=(Session&& other) noexcept;
    ~Session();

    // ---- Commands and playback ----

    // Advances playback and pending jobs by `real`, the wall-clock time since the last call.
    // REQUIRES: real >= 0.
    void Advance(raft::sim::Micros real);
    // Carries out a user intent, or queues it behind pending jobs. Ignores display-only intents.
    void Apply(const render::Intent& intent);
    // Opens dropped files: a script, or the log files or directories of a real cluster. REQUIRES:
    // `paths` is not empty.
    void OpenDropped(const std::vector<std::string>& paths);
    // Executes one command immediately. If it is rejected, returns the reason and shows it as the
    // notice.
    raft::sim::Status Do(const raft::sim::Command& command);
    // Simulates up to time `at` immediately, whether playing or not, through the script's pauses.
    void SkipTo(raft::sim::Micros at);
    // Like `SkipTo`, but continues as a job if `at` is far away.
    void SkipToIncrementally(raft::sim::Micros at);
    // Runs the script to its end, through its pauses.
    void FinishScript();
    // Sets the playback speed. It lasts until `like` selects a system with another default speed.
    void SetSpeed(raft::sim::Speed speed);
    void Play() { playback_.Play(); }
    // Plays without stopping at the script's pauses; for video recording.
    void PlayThrough();
    // Turns narration on: this script is restarted, and it and later ones stop at each page. A
    // saved session is not restarted.
    void Narrate();
    void SetAutoAdvance(bool auto_advance) { narrator_.SetAutoAdvance(auto_advance); }
    // Narrates up to `page` (from 1), or to the end, immediately. Returns the number of pages.
    std::size_t GoToPage(std::size_t page);
    // The session on screen: the innermost scene that is playing, or else this one. A scene is a
    // nested session, such as the one that shows what follows from a wrong answer.
    [[nodiscard]] Session& front() { return scene_ ? scene_->front() : *this; }
    // The current page, for display.
    [[nodiscard]] render::Narration narration() const;
    // The number of script lines up to the end of the current page; 0: no page is shown.
    [[nodiscard]] std::size_t line() const { return narrator_.line(); }
    // Whether simulated time is running, by playback or between two pages, and at what speed.
    [[nodiscard]] bool playing() const;
    [[nodiscard]] raft::sim::Speed speed() const;
    // Submits a clicked object as the answer to the current question. Returns false if it is none.
    bool AnswerByClick(const render::Target& target);

    // ---- Opening (app/session/session_file.cpp) ----

    // Saves this session and replaces it with `other`. The callbacks and the speed carry over.
    void ReplaceWith(Session other);
    // Replaces this session with `script`, at `page` if that is above 1. For a damaged script it
    // offers the valid prefix; an error becomes the notice.
    void Open(OpenedScript script, std::size_t page = 0);
    // Call when the script's file has changed. Loads `script` at the same page and returns true. If
    // that would discard the user's work, returns false and defers the reload to the next restart.
    bool ReloadScript(LoadedScript script);
    // Appends to the message about a damaged file, or else to the notice.
    void AppendToError(const raft::LocalizedText& more);
    // Records why autosave currently fails; empty: it works.
    void SetSaveError(raft::LocalizedText why_not) { unsaved_ = std::move(why_not); }
    // `save` is called with this session whenever another one is about to replace it.
    void SetSaveCallback(std::function<void(const Session&)> save) { host_.save = std::move(save); }

    // For the web build, where paths cannot be typed: `choose` opens a file picker.
    void SetFileChooser(std::function<void()> choose) { host_.choose_file = std::move(choose); }
    [[nodiscard]] const std::function<void()>& file_chooser() const { return host_.choose_file; }

    // ---- Incremental jobs (app/session/session_jobs.cpp), continued by each `Advance` ----
    //
    // A script being opened is loaded into a second session, which replaces this one when ready. A
    // command that takes simulated time runs in slices. `render::CancelJob` aborts either and
    // restores the previous state.

    // The session with pending work: the one being loaded, or this one. Null if there is none.
    [[nodiscard]] const Session* at_work() const;
    // Describes that work for the progress display, with its target time if known.
    [[nodiscard]] render::JobStatus work() const;
    // Completes all pending work synchronously; for callers without a window.
    void FinishWork();
    // The most recent fuzz job until it is closed; otherwise null.
    [[nodiscard]] const FuzzJob* check() const { return check_ ? &*check_ : nullptr; }

    // ---- Accessors ----

    [[nodiscard]] const raft::sim::Cluster& cluster() const { return history_.cluster(); }
    [[nodiscard]] raft::sim::History& history() { return history_; }
    [[nodiscard]] const raft::sim::History& history() const { return history_; }
    [[nodiscard]] const raft::sim::Playback& playback() const { return playback_; }
    [[nodiscard]] const raft::sim::Story& story() const { return feed_.story(); }
    [[nodiscard]] raft::sim::Story& story() { return feed_.story(); }
    // Returns any past or future event of the current branch, or null. The pointer stays valid for
    // about twenty further lookups.
    [[nodiscard]] const raft::sim::Event* Find(raft::sim::EventId id) {
        return feed_.Find(history_, id);
    }
    [[nodiscard]] const LoadedScript& script() const { return script_; }
    [[nodiscard]] const raft::sim::ScriptRunner& runner() const { return runner_; }
    // The undo stack.
    [[nodiscard]] const UndoStack& trail() const { return undo_stack_; }
    // The student's first result for each question and task so far.
    [[nodiscard]] const std::vector<AnswerRecord>& answered() const { return narrator_.answered(); }
    // The student's progress in this lesson. Its `number` is 0 if this is not a lesson.
    [[nodiscard]] Homework homework() const;
    [[nodiscard]] const render::Game& game() const { return game_.told(); }
    // Whether the user has acted on the cluster since the script began.
    [[nodiscard]] bool modified() const { return modified_; }
    // Whether this session was resumed from a saved one.
    [[nodiscard]] bool continued() const { return continued_; }
    // Whether the script has finished and no simulation event is scheduled.
    [[nodiscard]] bool at_end() const;
    // The status message to show; its text is empty if there is none.
    [[nodiscard]] const Notice& notice() const { return notice_; }
    // The user's last action, as a command: "crash S3".
    [[nodiscard]] const std::string& last_command() const { return last_command_; }
    // The script line that was rejected or whose expectation failed, if any.
    [[nodiscard]] const std::optional<raft::sim::ScriptProblem>& problem() const {
        return problem_;
    }
    // A partly loaded file, until the user decides whether to open its valid prefix.
    [[nodiscard]] const std::optional<LoadFailure>& damaged() const { return files_.damaged; }
    [[nodiscard]] const raft::LocalizedText& unsaved() const { return unsaved_; }
    // The default path for saving this run, with the file extension `ending`.
    [[nodiscard]] std::string SuggestedPath(const std::string& ending = ".raft") const;
    [[nodiscard]] const WindowRecorder& recorder() const { return host_.recorder; }
    // Whether `path` may be written. An existing file may be replaced only if the same path is
    // requested twice in a row. On false, the notice says why.
    bool MayWrite(const std::string& path);
    // Shows the result of a user action as the notice.
    void Notify(const raft::sim::Notice& notice) {
        front().notice_ = {notice.text, notice.tone, true};
    }
    // A nonzero id, unique within the process. Opening a script or restarting assigns a new one.
    [[nodiscard]] std::size_t id() const { return id_; }
    // Whether there is anything to save: the user has acted, or time has passed.
    [[nodiscard]] bool worth_saving() const;
    // Whether the user has asked to quit.
    [[nodiscard]] bool quit() const { return quit_; }

  private:
    friend class LinkNavigator;  // Moves a session to a link's target (app/session/link.cpp).

    Session();

    // Runs the cluster and the script for `length` of simulated time, or up to a pause.
    void GoOn(raft::sim::Micros length);
    // Like `GoOn`, but limits the number of events so that the frame is not delayed.
    void PlayForFrame(raft::sim::Micros length);
    void OnStop(raft::sim::ScriptRunner::Stop stop);
    // Applies `intent` without queueing. REQUIRES: no job is pending, or it ends the session.
    void ApplyNow(const render::Intent& intent);
    // Handles intents about games, fuzzing, search results and cancelling. Returns false for
    // others.
    bool ApplyBackgroundIntent(const render::Intent& intent);
    bool StepOne();
    void StepTo(raft::sim::StepUnit unit);
    // The number of bookmarks on the current branch.
    [[nodiscard]] std::size_t BookmarkCount() const;
    // Whether the rest of the script sets a bookmark on this branch.
    [[nodiscard]] bool PreparesBookmark() const;
    // Whether an event after `before` is of the kind `unit`.
    [[nodiscard]] bool Passed(raft::sim::EventId before, raft::sim::StepUnit unit) const;
    void ReportError(raft::LocalizedText sentence);

    // ---- The course (app/session/session_course.cpp) ----
    [[nodiscard]] raft::sim::Narrator::Run run() { return {history_, runner_}; }
    // Handles a page-navigation intent: next, back, hint and so on.
    void Follow(const render::NarratorRequest& tell);
    // Runs `doing`, which uses the narrator, and keeps the narrator's look-ahead off the screen.
    void WithNarrator(const std::function<void()>& doing);
    void PlayScene(raft::sim::Script scene);
    // Opens the fuzz job's failure: as a scene if the student's own rules were fuzzed, else as a
    // script.
    void OpenFailingRun();
    // Queues one step towards `page`. A task is solved as the student solved it before, if they
    // did, and otherwise by the program. Returns true once the page or the end is reached.
    bool ReadOn(std::size_t page);
    // Queues command lines as jobs, ahead of all others.
    void PrependCommands(const std::vector<std::string>& lines);
    // Resumes a lesson or scenario at the saved page.
    void ResumeLesson();
    // Starts a scene that runs `script` on the cluster `from`, or on a new one if that is null.
    void BeginScene(LoadedScript script, std::shared_ptr<const raft::sim::Cluster> from);

    // Returns nullopt for a blank or invalid line. A syntax error becomes the notice.
    std::optional<raft::sim::Command> ParseTypedLine(const std::string& text);
    void RunText(const std::string& text);
    // Executes a user's command. During a lesson, allows only what the current page permits.
    void Act(const raft::sim::Command& command);
    // Whether a lesson is being narrated. The user may then change the cluster only in tasks.
    [[nodiscard]] bool InLesson() const;
    // Updates the script runner, narrator and notice after a command was executed or rejected.
    raft::sim::Status AfterCommand(const raft::sim::Command& command,
                                   std::optional<raft::sim::BranchId> stood,
                                   raft::sim::Status status);
    raft::sim::Status StartNewCluster(const raft::sim::Command& command);
    void Scrub(raft::sim::Micros at);
    void Sync() { feed_.Sync(history_, notice_); }

    // Calls the save callback, because this session is about to be replaced.
    void Leave();
    [[nodiscard]] static std::size_t NextId();
    void Begin(LoadedScript script);
    void BeginPlaying(LoadedScript script);
    // Finishes replaying a saved session. Returns false if a line failed; see `problem()`.
    bool RestoreSavedPosition();
    // Opens a built-in scenario by id, in preference to a file of that name; otherwise a file. If
    // `page` is above 1, restores the saved progress.
    void OpenChosen(const std::string& chosen, std::size_t page = 0);

    // A job does one slice of work per call and returns true when it has finished.
    using Job = std::function<bool(Session&)>;
    using Refused = std::function<void(Session&, const raft::LocalizedText& why)>;
    // Whether jobs are queued, or the narrator or the script is in the middle of a long step.
    [[nodiscard]] bool has_pending_work() const;
    // Does one slice. REQUIRES: has_pending_work().
    void RunWorkSlice();
    // Does slices of this session or of `work_.next` until they are done or `enough` returns true.
    // When done, `work_.next` replaces this session.
    void WorkUntil(const std::function<bool()>& enough);
    // Does a fixed number of slices, so that short work ends without a progress display.
    void RunInitialSlices();
    // Executes `command` now, or as the first job if it takes simulated time.
    void DoIncrementally(const raft::sim::Command& command, const Refused& refused = {});
    // Queues a job that simulates up to `to` without running the script.
    void PassTime(raft::sim::Micros to, const Refused& refused);
    // One slice each of skipping to `at`, finishing the script, and replaying a saved session. They
    // return true when finished.
    bool SkipSlice(raft::sim::Micros at);
    bool FinishScriptSlice();
    bool ReplaySlice();
    // Starts loading `script` into `work_.next`.
    void LoadInBackground(LoadedScript script, std::size_t page = 0);
    // Replaces this session with the finished `work_.next`, or reports why loading failed.
    void AdoptLoadedSession();
    void CancelJob();
    void StopWork();
    void OfferValidPrefix(DamagedScript damaged);
    void Restart();
    void SaveAs(const std::string& typed);

    // Work that runs in slices between frames.
    struct PendingWork {
        std::list<Job> jobs{};
        std::deque<render::Intent> wanted{};           // Intents deferred until the jobs finish.
        raft::sim::History::IncrementalRun passage{};  // State of the command being executed.
        render::JobStatus shown{};
        raft::sim::EventId events_max = 0;          // Event limit while following a link; 0: none.
        std::optional<raft::LocalizedText> lost{};  // Why following a link or reading logs failed.
        std::optional<LoadedScript> read{};  // The trace imported from logs, to be opened next.
        std::unique_ptr<Session> next{};     // Being loaded; will replace this session.
    };
    // File-related state. It is reset when another script is opened.
    struct Files {
        std::string saved_as{};     // Where the script was last saved.
        std::string may_replace{};  // The path last passed to `MayWrite`.
        std::optional<LoadFailure> damaged{};
        std::optional<LoadedScript> good_part{};
        std::optional<LoadedScript> renewed{};  // New file contents whose reload was deferred.
    };
    // State set by the desktop or web front end. It carries over from one session to the next.
    struct Host {
        std::function<void(const Session&)> save{};
        std::function<void()> choose_file{};
        WindowRecorder recorder{};
        bool narrates = false;
    };

    std::size_t id_ = 0;
    LoadedScript script_{};
    raft::sim::HistoryLimits limits_{};
    raft::sim::History history_{};
    raft::sim::ScriptRunner runner_{};
    std::optional<raft::sim::ScriptProblem> problem_{};

    raft::sim::Playback playback_{};
    raft::sim::Speed speed_of_ = raft::sim::kSpeedDefault;  // The default when the speed was set.
    UndoStack undo_stack_{};
    EventFeed feed_{};
    raft::sim::Narrator narrator_{};
    raft::sim::Referee game_{};
    std::optional<FuzzJob> check_{};
    PendingWork work_{};
    Files files_{};
    Host host_{};

    std::unique_ptr<Session> scene_{};
    bool is_scene_ = false;
    render::Narration::Judged answers_{};               // The answer that this scene responds to.
    bool judges_last_ = false;                          // Show that verdict only on the last page.
    std::shared_ptr<const raft::sim::Cluster> from_{};  // The scene's initial cluster.

    bool modified_ = false;
    bool continued_ = false;
    bool quit_ = false;
    bool pauses_ = true;  // Whether playback stops at the script's pauses.
    Notice notice_{};
    std::string last_command_{};
    raft::LocalizedText unsaved_{};
};

}  // namespace app
