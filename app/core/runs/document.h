// `Document`: an open script with its cluster history, playback clock, event list and undo stack.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/core/runs/event_feed.h"
#include "app/core/runs/undo_stack.h"
#include "app/core/scripts/scenarios.h"
#include "raft/course/challenges/challenge_judge.h"
#include "raft/explain/captions/playback.h"
#include "raft/explain/events/event_rank.h"
#include "raft/sim/history/script_runner.h"
#include "raft/sim/history/stepping.h"

namespace app::core {

// A document is deterministic: the same calls produce the same run at any frame rate. Playing from
// a past position replays the recorded future and then simulates new time.
class Document {
  public:
    // The cluster from which a scene begins, and the lines of a script that lead to it.
    struct CopiedCluster {
        raft::sim::Cluster cluster;
        std::vector<std::string> lines{};
    };
    // Identifies one cluster among those that a script creates in turn, by its initial state.
    using Start = std::shared_ptr<const raft::sim::Cluster>;

    // Scripts run on a copy of `copied`, or on a new cluster if that is null.
    Document(raft::sim::HistoryLimits limits, std::shared_ptr<const CopiedCluster> copied);

    // Replaces the run by that of `script`, without executing a line. Keeps the playback state, and
    // the id if `same_id` is set.
    void Reset(LoadedScript script, bool same_id = false);
    // Replaces the script by one that has more lines at its end. REQUIRES: it is not narrated,
    // and the user has not acted.
    void ExtendScript(LoadedScript longer);
    // Discards the history, so that `ReplaySlice` builds that of `saved_run`. Keeps `script()`.
    void BeginReplay(raft::sim::Script saved_run);
    // Returns a paused copy with a new id, in which the user has not yet acted.
    [[nodiscard]] Document CopyForSideRun() const;
    [[nodiscard]] const Start& start() const {
        return history_.branches().front().checkpoints.front().cluster;
    }
    // Whether the history begins with the `CopiedCluster`, and so lacks what has led there.
    [[nodiscard]] bool starts_from_cluster_copy() const { return start() == copied_start_; }
    // Makes `lines`, which raft/sim/history/history_script.h has written from the start of the
    // history, a script that gives the same run wherever it is pasted.
    [[nodiscard]] std::vector<std::string> Standalone(std::vector<std::string> lines) const;

    // ---- Playback ----

    // Plays for `elapsed` microseconds of wall-clock time, unless paused. REQUIRES: elapsed >= 0.
    void Advance(raft::sim::Micros elapsed);
    void Play() { playback_.Play(); }
    void Pause();
    // Plays without stopping at the script's pauses and texts, for a video that has its own pace.
    void PlayThrough();
    void SetSpeed(raft::explain::Speed speed) { playback_.SetSpeed(speed); }
    [[nodiscard]] const raft::explain::Playback& playback() const { return playback_; }
    [[nodiscard]] bool ignores_script_pauses() const { return !stops_at_pauses_; }
    // Whether playback has reached a text of the script that is still being read.
    [[nodiscard]] bool WaitsForReader();
    // The second line of the caption, as of the last `Advance`. Meaningful only while playing.
    [[nodiscard]] const raft::explain::MilestoneLine& latest_milestone() const {
        return milestone_line_;
    }

    // ---- Running the script. Each `...Slice` does bounded work and returns true when finished.

    // Executes the script up to the first line that needs time to pass.
    void RunDueLines();
    // Makes one move (see `ScriptRunner::StepOne`). Returns false if there is none, or it fails.
    bool StepOne();
    // Simulates up to time `at`, whether playing or not, through the script's pauses.
    void SkipTo(raft::sim::Micros at);
    bool SkipSlice(raft::sim::Micros at);
    // Runs the script to its end, through its pauses.
    void FinishScript();
    bool FinishScriptSlice();
    // Replays the script without listing its events.
    bool ReplaySlice();
    // Call after the last `ReplaySlice` of an autosave. If a line has failed, `script_problem()`
    // says so.
    void FinishResuming();
    // Pauses and seeks to time `at`.
    void Scrub(raft::sim::Micros at);
    // Pauses and seeks to `cursor`.
    void StopAt(raft::sim::HistoryCursor cursor);

    // ---- Step and Back (see raft/sim/history/stepping.h) ----

    // Makes one move of a lesson's task, in place of the script. Returns false if it cannot.
    using TaskMove = std::function<bool()>;
    // The step that the caption tells.
    struct ToldStep {
        const raft::explain::StepCaption* caption = nullptr;  // Null if there is none.
        raft::sim::StepSize size = raft::sim::StepSize::kRound;
    };

    // Only a window animates steps. Elsewhere, `StepForward` returns at the stop.
    void SetAnimatesSteps(bool is_on) { animates_steps_ = is_on; }
    // Pauses, and advances to the next stop or begins to. REQUIRES: not `is_stepping()`.
    void StepForward(raft::sim::StepSize size, const TaskMove& task_move = {});
    [[nodiscard]] bool is_stepping() const { return pending_step_.has_value(); }
    // Animates the step for `elapsed` microseconds of wall-clock time. REQUIRES: `is_stepping()`.
    void ContinueStep(raft::sim::Micros elapsed, const TaskMove& task_move);
    // Where Back leads: to where the last `StepForward` began if it had this size and ended here,
    // or else to `History::PreviousStop`.
    [[nodiscard]] std::optional<raft::sim::HistoryCursor> PreviousStop(raft::sim::StepSize size);
    // Pauses and seeks to `PreviousStop(size)`.
    void StepBack(raft::sim::StepSize size);
    // Whether Step or Back has led to the cursor.
    [[nodiscard]] bool has_stepped_here() const { return last_stop_ == CurrentPlace(); }
    // While a step is animated, this is still the previous one, and during playback there is none.
    // Cheap unless the cursor has moved. The caption stays valid until the run changes.
    [[nodiscard]] ToldStep StepToTell();
    // The main event of that step, or null. The pointer is valid as that of `FocusedEvent` is.
    [[nodiscard]] const raft::sim::Event* EventOfStep();
    // Returns the cluster before the latest step, so that a picture can highlight what has changed
    // since. Null if there is nothing to highlight. The pointer is valid until the next call. A new
    // result costs a replay, which after a seek needs `may_replay`.
    [[nodiscard]] const raft::sim::Cluster* ClusterBeforeStep(bool may_replay);

    // ---- Recording changes that were made through `history()` and `runner()` ----

    // Brings the event list up to date.
    void Sync() { feed_.Sync(history_, notice_); }
    // Pauses and shows the runner's problem, if it has one. The rest of the script is dropped.
    void ReportScriptProblem();
    // Updates the notice, the last command and `modified()` after the user's `command` succeeded.
    void OnCommand(const raft::sim::Command& command);
    // Call when the user takes over the cluster. Releases the timers that the script holds, unless
    // the user has held or released any, or it is a challenge. With `after_action`, undoing that
    // action holds them again.
    void ReleaseScriptTimers(bool after_action);
    // Like `OnCommand`, for a command that created a new cluster: it becomes the whole script.
    void OnNewCluster(const raft::sim::Command& command);
    // Call when this run is shown again, instead of `side_run`.
    void OnReturnFrom(const Document& side_run);
    // Call when the history was swapped for that of another cluster.
    void OnHistoryReplaced();

    // ---- Messages and files ----

    // The status message to show; its text is empty if there is none.
    [[nodiscard]] const raft::explain::Notice& notice() const { return notice_; }
    void SetNotice(raft::explain::Notice notice) { notice_ = std::move(notice); }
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

    // ---- Accessors ----

    [[nodiscard]] const raft::sim::Cluster& cluster() const { return history_.cluster(); }
    [[nodiscard]] raft::sim::History& history() { return history_; }
    [[nodiscard]] const raft::sim::History& history() const { return history_; }
    [[nodiscard]] const raft::sim::HistoryLimits& limits() const { return limits_; }
    // Valid until `Reset`, `ExtendScript` or `OnNewCluster`.
    [[nodiscard]] const LoadedScript& script() const { return *script_; }
    [[nodiscard]] raft::sim::ScriptRunner& runner() { return runner_; }
    [[nodiscard]] const raft::sim::ScriptRunner& runner() const { return runner_; }
    // Set if the script has a challenge.
    [[nodiscard]] std::optional<raft::course::ChallengeJudge>& judge() { return judge_; }
    // Returns null if it has none. The result is valid until the next call.
    [[nodiscard]] const raft::course::Standing* Standing() {
        return judge_ ? &judge_->Judge(history_) : nullptr;
    }
    [[nodiscard]] UndoStack& undo_stack() { return undo_stack_; }
    [[nodiscard]] const UndoStack& undo_stack() const { return undo_stack_; }
    [[nodiscard]] EventFeed& feed() { return feed_; }
    [[nodiscard]] raft::explain::RecentEvents& recent_events() { return feed_.recent_events(); }
    [[nodiscard]] const raft::explain::RecentEvents& recent_events() const {
        return feed_.recent_events();
    }
    // See `EventFeed::Find`.
    [[nodiscard]] const raft::sim::Event* Find(raft::sim::EventId id) {
        return feed_.Find(history_, id);
    }
    // The event that a page or a figure marks, or null; see `raft::explain::FocusOf`. The
    // pointer stays valid until the next call.
    [[nodiscard]] const raft::sim::Event* FocusedEvent(bool paused);
    // A nonzero id, unique within the process. Opening a script or restarting assigns a new one.
    [[nodiscard]] std::size_t id() const { return id_; }
    // Whether the user has acted on the cluster since the script began.
    [[nodiscard]] bool modified() const { return modified_; }
    // Whether the user has changed the actions, branches or bookmarks of the current cluster.
    [[nodiscard]] bool has_actions() const { return acted_start_ == start(); }
    // Makes what has been done so far count as a part of the script.
    void ForgetActions() { acted_start_.reset(); }
    // Makes the run count as the user's own, although they may only have watched it.
    void MarkAsOwn() { acted_start_ = start(); }
    // Whether it was opened where the user had left it earlier.
    [[nodiscard]] bool was_resumed() const { return was_resumed_; }
    void SetResumed(bool resumed) { was_resumed_ = resumed; }
    // Whether the script has finished and no simulation event is scheduled.
    [[nodiscard]] bool at_end() const;
    // How often the user has changed the actions, branches or bookmarks since the script began.
    [[nodiscard]] std::uint64_t change_count() const { return change_count_; }
    // The script line that was rejected or whose expectation failed, if any.
    [[nodiscard]] const std::optional<raft::sim::ScriptProblem>& script_problem() const {
        return script_problem_;
    }

  private:
    // Identifies a state of the cluster. A position alone may recur with other actions before it.
    struct Place {
        raft::sim::BranchId branch = 0;
        raft::sim::Position position{};
        std::uint64_t jump_count = 0;  // Including restarts.

        bool operator==(const Place&) const = default;
    };
    // A place, and the size of the step that is told there.
    struct StepPlace {
        std::optional<Place> place{};
        raft::sim::StepSize size = raft::sim::StepSize::kRound;

        bool operator==(const StepPlace&) const = default;
    };
    // One `StepForward`. It is valid while `History::change_count()` equals `history_change_count`.
    struct Step {
        raft::sim::ForwardStep forward;
        raft::sim::StepSize size_at_start{};  // Of the step that was told before it.
        raft::sim::Position to{};
        std::uint64_t history_change_count = 0;
    };

    [[nodiscard]] Place CurrentPlace() const;
    [[nodiscard]] raft::sim::StepSize CurrentStepSize() const;
    // Makes the pending step's moves up to the time `limit`, if any. Returns whether it has ended.
    bool MakeMoves(std::optional<raft::sim::Micros> limit, const TaskMove& task_move);
    void EndStep();
    // Call when Step or Back has stopped at the cursor, where a step of `size` is to be told.
    void NoteStop(raft::sim::StepSize size);
    [[nodiscard]] bool CanReverseLastStep(raft::sim::StepSize size) const;
    void ForgetSteps();

    [[nodiscard]] raft::explain::FindEvent Finder() {
        return [this](raft::sim::EventId id) { return Find(id); };
    }
    // Whether the run is a drawing, or a trace at its end. Neither can be simulated any further.
    [[nodiscard]] bool IsAtFinalState() const;
    // Lets `duration` of simulated time pass, one move at a time. Returns false if the frame must
    // end earlier: at a pause, a seek, a text to read, or when `total_work` reaches `work_limit`.
    bool PlayMoves(raft::sim::Micros duration, std::uint64_t work_limit);
    // Pauses and shows the error of a scheduled command or a memory limit, if there is one.
    void ReportHistoryFailure();
    // Runs the cluster and the script for `duration` of simulated time, or up to a pause. Returns
    // false if it has stopped earlier, because the script's seeks have used up the frame.
    bool Run(raft::sim::Micros duration);
    // Pauses at `pause-here` unless `ignores_script_pauses()`, or reports the script's problem.
    void OnStop(raft::sim::ScriptRunner::Stop stop);
    void ClearEventsAndUndo();

    raft::sim::HistoryLimits limits_;
    std::shared_ptr<const CopiedCluster> copied_;
    Start copied_start_{};
    std::size_t id_ = 0;
    std::shared_ptr<const LoadedScript> script_ = std::make_shared<LoadedScript>();
    raft::sim::History history_{};
    raft::sim::ScriptRunner runner_{};
    std::optional<raft::sim::ScriptProblem> script_problem_{};
    std::optional<raft::course::ChallengeJudge> judge_{};
    UndoStack undo_stack_{};
    EventFeed feed_{};
    raft::sim::Event focus_event_{};  // A copy, because other lookups evict what `Find` returns.

    raft::explain::Playback playback_{};
    raft::explain::MilestoneLine milestone_line_{};
    bool stops_at_pauses_ = true;  // Whether playback stops at the script's pauses.

    bool animates_steps_ = false;
    std::optional<Step> pending_step_{};
    std::optional<raft::sim::StepAnimation> step_animation_{};  // Of `pending_step_`.
    std::vector<Step> forward_steps_{};  // The latest consecutive ones, oldest first.
    std::optional<Place> last_stop_{};   // Of the last Step or Back.
    // For each number of actions, where the last step has stopped if it was a small one. Undo
    // thus returns to the caption that was shown before the action.
    std::map<std::uint64_t, raft::sim::Position> small_step_stops_{};
    std::optional<raft::explain::StepCaption> paused_caption_{};
    StepPlace paused_caption_place_{};
    // The latest result of `ClusterBeforeStep` or `ClusterAt`, and the event or the place before
    // which it lies.
    std::shared_ptr<const raft::sim::Cluster> earlier_cluster_{};
    std::pair<Place, raft::sim::EventId> earlier_cluster_key_{Place{}, 0};

    std::uint64_t change_count_ = 0;
    Start acted_start_{};  // Of the cluster on which the user has acted last.
    bool modified_ = false;
    bool user_controls_timers_ = false;
    bool was_resumed_ = false;
    raft::explain::Notice notice_{};
    std::string last_command_{};
};

}  // namespace app::core
