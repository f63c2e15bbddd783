// `Document`: an open script with its cluster history, playback clock, event list and undo stack.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/session/runs/event_feed.h"
#include "app/session/runs/undo_stack.h"
#include "app/session/scripts/scenarios.h"
#include "raft/course/animation_pace.h"
#include "raft/sim/history/moments.h"
#include "raft/sim/history/playback.h"
#include "raft/sim/history/script_runner.h"

namespace app::session {

// A document is deterministic: the same calls produce the same run at any frame rate. Playing from
// a past position replays the recorded future and then simulates new time.
class Document {
  public:
    // Scripts run on a copy of `initial_cluster`, or on a new cluster if that is null.
    Document(raft::sim::HistoryLimits limits,
             std::shared_ptr<const raft::sim::Cluster> initial_cluster);

    // Replaces the run by that of `script`, without executing a line. Keeps the playback state, and
    // the id if `same_id` is set.
    void Reset(LoadedScript script, bool same_id = false);
    // Returns a paused copy with a new id, in which the user has not yet acted.
    [[nodiscard]] Document CopyForSideRun() const;
    // Tells a copy apart from its original.
    void AssignNewId();
    // Turns a side run that has ended into a run of its own, without pages.
    void Detach();
    // Whether the run begins with a copy of another cluster, so that no script can reproduce it.
    [[nodiscard]] bool starts_from_cluster_copy() const { return initial_cluster_ != nullptr; }

    // ---- Playback ----

    // Plays for `elapsed` microseconds of wall-clock time, unless paused. REQUIRES: elapsed >= 0.
    void Advance(raft::sim::Micros elapsed);
    void Play() { playback_.Play(); }
    void Pause() { playback_.Pause(); }
    // Plays without stopping at the script's pauses; for video recording.
    void PlayThrough();
    // Sets a fixed speed. It lasts until `like` selects a system with another default speed.
    void SetSpeed(raft::sim::Speed speed);
    // Selects automatic speed, which is the default.
    void SetAutoSpeed() { auto_speed_ = true; }
    [[nodiscard]] bool auto_speed() const { return auto_speed_; }
    // Whether automatic speed is in effect. An imported trace plays at `default_speed()` instead,
    // unless it has messages to go by.
    [[nodiscard]] bool uses_auto_pacing() const {
        return auto_speed_ && cluster().Knows(raft::sim::Knowledge::kAllMessages);
    }
    // Makes automatic speed as quick as a lesson's pages, which do not linger on single events.
    void SetLessonPace(bool is_on) { has_lesson_pace_ = is_on; }
    void CopySpeedFrom(const Document& other);
    // The fixed speed last set. It is `default_speed()` with automatic speed, or if that has
    // changed since and not `ignores_script_pauses()`.
    [[nodiscard]] raft::sim::Speed speed() const;
    // The default speed. Real systems take seconds for what the paper does in milliseconds.
    [[nodiscard]] raft::sim::Speed default_speed() const;
    [[nodiscard]] const raft::sim::Playback& playback() const { return playback_; }
    [[nodiscard]] bool ignores_script_pauses() const { return !stops_at_pauses_; }

    // ---- Running the script. Each `...Slice` does bounded work and returns true when finished.

    // Executes the script up to the first line that needs time to pass.
    void RunDueLines();
    // Simulates one event. Returns false if there is none.
    bool StepOne();
    // Pauses, and advances to the next stop (see `raft::sim::LastStop`). `step` advances by one
    // event and returns false if it cannot.
    void StepForward(bool coarse, const std::function<bool()>& step);
    // Where Back leads: to where the last `StepForward` began if it ended here, or else to the last
    // stop before the one in focus, or to the start. Nullopt at the start.
    [[nodiscard]] std::optional<raft::sim::HistoryCursor> PreviousStop(bool coarse);
    // Pauses and seeks to `PreviousStop(coarse)`.
    void StepBack(bool coarse);
    // Whether a clicker moves between the steps of the summary: in a saved run that the user has
    // not changed.
    [[nodiscard]] bool steps_by_summary() const { return script_.opens_complete && !modified_; }
    // Plays to the next of those stops within a few seconds, or jumps there if it is on the way
    // already. At the last one, returns false and says so.
    bool PlayToNextStop();
    // Pauses and seeks to the previous stop, or to the start. Returns false at the start.
    bool GoToPreviousStop();
    // Simulates up to time `at`, whether playing or not, through the script's pauses.
    void SkipTo(raft::sim::Micros at);
    bool SkipSlice(raft::sim::Micros at);
    // Runs the script to its end, through its pauses.
    void FinishScript();
    bool FinishScriptSlice();
    // Replays a saved session without listing its events.
    bool ReplaySlice();
    // Call after the last `ReplaySlice`. If a line has failed, `script_problem()` says so.
    void RestoreSavedPosition();
    // Pauses and seeks to time `at`.
    void Scrub(raft::sim::Micros at);
    // Pauses and seeks to `cursor`.
    void StopAt(raft::sim::HistoryCursor cursor);

    // ---- Recording changes that were made through `history()` and `runner()` ----

    // Brings the event list up to date.
    void Sync() { feed_.Sync(history_, notice_); }
    // Pauses and shows the runner's problem, if it has one. The rest of the script is dropped.
    void ReportScriptProblem();
    // Updates the notice, the last command and `modified()` after the user's `command` succeeded.
    void OnCommand(const raft::sim::Command& command);
    // Call when the user takes over the cluster. Releases the timers that the script holds, unless
    // the user has held or released any. With `after_action`, undoing that action holds them again.
    void ReleaseScriptTimers(bool after_action);
    // Like `OnCommand`, for a command that created a new cluster: it becomes the whole script.
    void OnNewCluster(const raft::sim::Command& command);
    // Call when the user's what-if run was added to the history as `branch`.
    void OnBranchAdded(raft::sim::BranchId branch);
    // Returns whether that has happened since the last call.
    [[nodiscard]] bool TakeBranchAdded() { return std::exchange(has_added_branch_, false); }
    // Call when this run is shown again, instead of `side_run`.
    void OnReturnFrom(const Document& side_run);
    // Call when the history was swapped for that of another cluster.
    void OnHistoryReplaced();

    // ---- Messages and files ----

    // The status message to show; its text is empty if there is none.
    [[nodiscard]] const raft::sim::Notice& notice() const { return notice_; }
    void SetNotice(raft::sim::Notice notice) { notice_ = std::move(notice); }
    // Lets the caption return from the notice to the events.
    void MarkNoticeOutdated() { notice_.is_outdated = true; }
    void ReportError(raft::LocalizedText sentence);  // Shows `sentence` as an error notice.
    // The same for a sentence that may contain a file path; see `Notice::may_contain_path`.
    void ReportFileError(raft::LocalizedText sentence);
    // The user's last action, as a command: "crash S3".
    [[nodiscard]] const std::string& last_command() const { return last_command_; }
    void SetLastCommand(std::string text) { last_command_ = std::move(text); }
    // An unused path for exporting this run, with the file extension `extension`.
    [[nodiscard]] std::string SuggestedPath(const std::string& extension) const;
    // The run with all its branches, as a script. REQUIRES: not `starts_from_cluster_copy()`.
    [[nodiscard]] std::string TextToSave() const;

    // ---- Accessors ----

    [[nodiscard]] const raft::sim::Cluster& cluster() const { return history_.cluster(); }
    [[nodiscard]] raft::sim::History& history() { return history_; }
    [[nodiscard]] const raft::sim::History& history() const { return history_; }
    [[nodiscard]] const raft::sim::HistoryLimits& limits() const { return limits_; }
    [[nodiscard]] const LoadedScript& script() const { return script_; }
    [[nodiscard]] Homework& homework() { return script_.homework; }
    [[nodiscard]] raft::sim::ScriptRunner& runner() { return runner_; }
    [[nodiscard]] const raft::sim::ScriptRunner& runner() const { return runner_; }
    [[nodiscard]] UndoStack& undo_stack() { return undo_stack_; }
    [[nodiscard]] const UndoStack& undo_stack() const { return undo_stack_; }
    [[nodiscard]] EventFeed& feed() { return feed_; }
    [[nodiscard]] raft::sim::RecentEvents& recent_events() { return feed_.recent_events(); }
    [[nodiscard]] const raft::sim::RecentEvents& recent_events() const {
        return feed_.recent_events();
    }
    // See `EventFeed::Find`.
    [[nodiscard]] const raft::sim::Event* Find(raft::sim::EventId id) {
        return feed_.Find(history_, id);
    }
    // The event that matters at the current position, or null; see `raft::sim::FocusOf`. The
    // pointer stays valid until the next call.
    [[nodiscard]] const raft::sim::Event* FocusedEvent(bool paused);
    // A nonzero id, unique within the process. Opening a script or restarting assigns a new one.
    [[nodiscard]] std::size_t id() const { return id_; }
    // Whether the user has acted on the cluster since the script began.
    [[nodiscard]] bool modified() const { return modified_; }
    // Whether this document was resumed from a saved session.
    [[nodiscard]] bool was_resumed() const { return was_resumed_; }
    void SetResumed(bool resumed) { was_resumed_ = resumed; }
    // Whether the script has finished and no simulation event is scheduled.
    [[nodiscard]] bool at_end() const;
    // See `TextHashOf`.
    [[nodiscard]] std::uint64_t text_hash() const { return text_hash_; }
    // How often the user has changed the actions, branches or bookmarks since the script began.
    [[nodiscard]] std::uint64_t change_count() const { return change_count_; }
    // The script line that was rejected or whose expectation failed, if any.
    [[nodiscard]] const std::optional<raft::sim::ScriptProblem>& script_problem() const {
        return script_problem_;
    }
    // Why the script stopped early, also if that was before the session was saved; empty if it did
    // not.
    [[nodiscard]] raft::LocalizedText script_error() const;

  private:
    // Returns the positions of `SummaryStopsOf`, which are found only once.
    [[nodiscard]] const std::vector<raft::sim::Position>& ClickerStops();
    // One `StepForward`. It is valid while `History::change_count()` equals `history_change_count`.
    struct Step {
        raft::sim::HistoryCursor from{};
        raft::sim::Position to{};
        std::uint64_t history_change_count = 0;
    };

    // The way to the stop that `PlayToNextStop` plays to.
    struct Transition {
        raft::sim::HistoryCursor to{};
        raft::course::Pace pace{};
        raft::sim::Micros elapsed = 0;  // Wall-clock time.
    };

    [[nodiscard]] raft::sim::FindEvent Finder() {
        return [this](raft::sim::EventId id) { return Find(id); };
    }
    void AdvancePaced(raft::sim::Micros elapsed);
    // The speed for `SetLessonPace`, which is lower while there is a message to follow.
    [[nodiscard]] raft::sim::Speed LessonSpeed() const;
    // Pauses and shows the error of a scheduled command or a memory limit, if there is one.
    void ReportHistoryFailure();
    // Runs the cluster and the script for `duration` of simulated time, or up to a pause. Returns
    // false if it has stopped earlier, because the script's seeks have used up the frame.
    bool Run(raft::sim::Micros duration);
    // Pauses at `pause-here` unless `ignores_script_pauses()`, or reports the script's problem.
    void OnStop(raft::sim::ScriptRunner::Stop stop);
    void ClearEventsAndUndo();

    raft::sim::HistoryLimits limits_;
    std::shared_ptr<const raft::sim::Cluster> initial_cluster_;
    std::size_t id_ = 0;
    LoadedScript script_{};
    raft::sim::History history_{};
    raft::sim::ScriptRunner runner_{};
    std::optional<raft::sim::ScriptProblem> script_problem_{};
    UndoStack undo_stack_{};
    EventFeed feed_{};
    raft::sim::Event focus_event_{};  // A copy, because other lookups evict what `Find` returns.

    raft::sim::Playback playback_{};
    bool auto_speed_ = true;
    bool has_lesson_pace_ = false;
    raft::sim::Pacer pacer_{};
    std::optional<Transition> transition_{};  // It ends with a pause or a command.
    std::vector<raft::sim::Position> clicker_stops_{};
    raft::sim::BranchId clicker_branch_ = 0;  // That they were found for.
    std::vector<Step> forward_steps_{};       // The latest consecutive ones, oldest first.
    // The default when the speed was set.
    raft::sim::Speed default_speed_when_set_ = raft::sim::kSpeedDefault;
    bool stops_at_pauses_ = true;  // Whether playback stops at the script's pauses.

    std::uint64_t text_hash_ = 0;
    std::uint64_t change_count_ = 0;
    bool modified_ = false;
    bool has_added_branch_ = false;
    bool user_controls_timers_ = false;
    bool was_resumed_ = false;
    raft::sim::Notice notice_{};
    std::string last_command_{};
};

}  // namespace app::session
