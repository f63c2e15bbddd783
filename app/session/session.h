// `Session`: carries out the user's intents on a document, its lesson player and its job queue.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/os/result.h"
#include "app/session/document.h"
#include "app/session/fuzz_job.h"
#include "app/session/job_queue.h"
#include "app/session/lesson_player.h"
#include "render/views/intent.h"

namespace app::session {

class Analyses;

// Describes a file that could be loaded only in part.
struct LoadFailure {
    raft::LocalizedText sentence{};
    raft::LocalizedText good{};  // Says how much of the file is valid.
    // The session whose replay failed; 0: the file did not parse.
    std::size_t session_id = 0;
};

// A session holds no display state (see `render::UiState`) and does not depend on a window. A
// script being opened is loaded into a second session, which replaces this one when it is ready;
// references to the parts of this one then become invalid.
class Session {
  public:
    // Executes the script up to the first line that needs time to pass. A saved session is replayed
    // completely and is paused where it was left.
    explicit Session(LoadedScript script, raft::sim::HistoryLimits limits = {});
    Session(Session&& other) noexcept;
    Session& operator=(Session&& other) noexcept;
    ~Session();

    // ---- Parts ----

    [[nodiscard]] Document& document() { return *document_; }
    [[nodiscard]] const Document& document() const { return *document_; }
    [[nodiscard]] LessonPlayer& lesson() { return *lesson_; }
    [[nodiscard]] const LessonPlayer& lesson() const { return *lesson_; }
    [[nodiscard]] JobQueue& jobs() { return *jobs_; }
    [[nodiscard]] const JobQueue& jobs() const { return *jobs_; }
    [[nodiscard]] Analyses& analyses() { return *analyses_; }
    // The most recent fuzz job until it is closed; otherwise null.
    [[nodiscard]] const FuzzJob* fuzz_job() const { return fuzz_job_ ? &*fuzz_job_ : nullptr; }
    // The session on screen: the innermost scene that is playing, or else this one.
    [[nodiscard]] Session& front() { return lesson_->scene() ? lesson_->scene()->front() : *this; }

    // Shorthands for what nearly every caller reads.
    [[nodiscard]] const raft::sim::Cluster& cluster() const { return document_->cluster(); }
    [[nodiscard]] raft::sim::History& history() { return document_->history(); }
    [[nodiscard]] const raft::sim::History& history() const { return document_->history(); }
    [[nodiscard]] const LoadedScript& script() const { return document_->script(); }
    [[nodiscard]] raft::course::Narration narration() const { return lesson_->narration(); }

    // ---- Intents and time ----

    // Advances playback and pending jobs by `real`, the wall-clock time since the last call.
    // REQUIRES: real >= 0.
    void Advance(raft::sim::Micros real);
    // Carries out a user intent, or defers it until the job queue is empty. Ignores intents for the
    // display, the analyses and the platform.
    void Apply(const views::Intent& intent);
    // Executes one command immediately. If it is rejected, returns the reason and shows it as the
    // notice.
    raft::sim::Status Do(const raft::sim::Command& command);
    // The commands that `undo` and `redo` would affect, or "". Beyond the document's undo stack,
    // that is the user's latest `cluster` command, unless it ended a lesson.
    [[nodiscard]] std::string undo_text() const;
    [[nodiscard]] std::string redo_text() const;
    // Simulates up to time `at`, as a job if that is far away. Does nothing while loading.
    void SkipToIncrementally(raft::sim::Micros at);
    // Turns narration on: this script is restarted, and it and later ones stop at each page. A
    // saved session is not restarted.
    void Narrate();
    // Narrates up to `page` (from 1), or to the end, immediately. Returns the number of pages.
    std::size_t GoToPage(std::size_t page);
    // The session with pending work: the one being loaded, or this one. Null if there is none.
    [[nodiscard]] const Session* at_work() const;
    // Completes all pending work synchronously; for callers without a window.
    void FinishWork();
    // Whether simulated time is running, by playback or between two pages, and at what speed.
    [[nodiscard]] bool playing() const;
    [[nodiscard]] raft::sim::Speed speed() const;
    // Shows the result of a user action as the notice of `front()`.
    void Notify(const raft::sim::Notice& notice) {
        front().document_->SetNotice({notice.text, notice.tone, true});
    }
    [[nodiscard]] bool quit() const { return quit_; }

    // ---- Opening and saving ----

    // Saves this session and replaces it with `other`. The save callback, the speed, the analyses
    // and whether scripts are narrated carry over.
    void ReplaceWith(Session other);
    // Replaces this session with `script`, at `page` if that is above 1. For a damaged script it
    // offers the valid prefix; an error becomes the notice.
    void Open(OpenedScript script, std::size_t page = 0);
    // Opens dropped files: a script, or the log files or directories of a real cluster. REQUIRES:
    // `paths` is not empty.
    void OpenDropped(const std::vector<std::string>& paths);
    // Call when the script's file has changed. Loads `script` at the same page and returns true. If
    // that would discard the user's work, returns false and defers the reload to the next restart.
    bool ReloadScript(LoadedScript script);
    // A partly loaded file, until the user decides whether to open its valid prefix.
    [[nodiscard]] const std::optional<LoadFailure>& damaged() const { return files_.damaged; }
    // Appends to the message about a damaged file, or else to the notice.
    void AppendToError(const raft::LocalizedText& more);
    // `save` is called with this session whenever another one is about to replace it.
    void SetSaveCallback(std::function<void(const Session&)> save) { save_ = std::move(save); }
    // Why autosave currently fails; empty: it works.
    [[nodiscard]] const raft::LocalizedText& unsaved() const { return unsaved_; }
    void SetSaveError(raft::LocalizedText why_not) { unsaved_ = std::move(why_not); }

  private:
    friend class LessonPlayer;   // Creates and restarts scenes.
    friend class LinkNavigator;  // Loads a link's target into `next_`.

    // Creates a session without a script. The arguments are those of `Document`.
    Session(raft::sim::HistoryLimits limits, std::shared_ptr<const raft::sim::Cluster> from);
    // Saves this session and starts `script` in it. See `Document::Reset`.
    void Begin(LoadedScript script, bool same_id = false);
    void Save() const;  // Calls the save callback, if there is one.

    // Applies `intent` without deferring it. REQUIRES: no job is pending, or it ends the session.
    void ApplyNow(const views::Intent& intent);
    // Handles cancelling and the intents about fuzzing. Returns false for others.
    bool ApplyToJobs(const views::Intent& intent);
    // Executes a user's command, if the lesson allows it.
    void Act(const raft::sim::Command& command);
    // Executes a `cluster` command and keeps the run that it replaces.
    void StartCluster(const raft::sim::Command& command);
    // Whether the next undo (or redo, if `redo` is set) exchanges this run with `other_run_`.
    [[nodiscard]] bool CanSwapRuns(bool redo) const;
    void SwapRuns();
    // Opens the fuzz job's failure: as a scene if the student's own rules were fuzzed, else as a
    // script.
    void OpenFailingRun();

    // Steps the job queue of `next_`, or else this one, and then whatever was waiting for it.
    void StepJobs(const raft::ShouldYield& should_yield);
    // Does a fixed number of slices, so that short work ends without a progress display.
    void RunInitialSlices();
    // Cancels the first that is active: loading, the job queue with the deferred intents, or
    // fuzzing. If none is, discards the finished fuzz job.
    void CancelJob();

    // Replaces `next_` with an empty session and returns it.
    Session& CreateNext();
    // Loads `script` into `next_` in slices. It starts playing unless it is a saved session.
    void LoadInBackground(LoadedScript script, std::size_t page = 0);
    // Replaces this session with the finished `next_`, or reports why loading failed.
    void AdoptLoadedSession();
    // Opens a built-in scenario by id, in preference to a file of that name; otherwise a file. If
    // `page` is above 1, restores the saved progress.
    void OpenChosen(const std::string& chosen, std::size_t page = 0);
    // Pauses, and keeps the prefix until the user decides.
    void OfferValidPrefix(DamagedScript damaged);
    // Reloads the script, or its deferred new contents at the current page. For a saved session,
    // reopens its scenario or, if that is unknown, seeks to the start.
    void Restart();

    // Scripts that wait to be opened. `Begin` discards them.
    struct Files {
        // Why a script loaded only partly, until the user decides whether to open `good_part`.
        std::optional<LoadFailure> damaged{};
        std::optional<LoadedScript> good_part{};
        std::optional<LoadedScript> renewed{};   // New file contents whose reload was deferred.
        std::optional<LoadedScript> imported{};  // The trace read from logs.
    };

    // The run before the latest `cluster` command or, once that is undone, the run after it.
    struct OtherRun {
        Document document;
        raft::course::Narrator narrator;
        raft::course::Referee referee;
        std::string command{};
        std::size_t partner = 0;  // The id of the document that it can be exchanged with.
        bool undone = false;
    };

    // On the heap, because they and the queued tasks refer to each other while a session moves.
    std::unique_ptr<Document> document_;
    std::unique_ptr<LessonPlayer> lesson_;
    std::unique_ptr<JobQueue> jobs_;
    std::unique_ptr<Analyses> analyses_;
    std::optional<FuzzJob> fuzz_job_{};
    std::deque<views::Intent> deferred_{};  // Applied when `jobs_` is done.
    std::unique_ptr<Session> next_{};       // Being loaded; will replace this session.
    Files files_{};
    std::unique_ptr<OtherRun> other_run_{};
    std::function<void(const Session&)> save_{};
    raft::LocalizedText unsaved_{};
    bool quit_ = false;
};

}  // namespace app::session
