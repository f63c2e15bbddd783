// Two runs side by side: the original and a what-if alternative, or two branches of one history.
//
// Both are copies, so the source history (for example, a lesson in progress) is not affected until
// `KeepAsBranch` is called.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "raft/sim/events/fact_log.h"
#include "raft/sim/history/history.h"

namespace raft::sim {

class WhatIfRun {
  public:
    // Both runs start at the cursor of `history`, and are the same until the first `Do`. That
    // releases held timers in both runs: at once, or else, if the recorded run would then end
    // differently, at its end.
    explicit WhatIfRun(const History& history);
    // Plays two existing branches from the point where they diverge. Past its end, a branch
    // continues without further actions.
    WhatIfRun(const History& history, BranchId left, BranchId right);

    // The original run, or the left branch.
    [[nodiscard]] History& original_history() { return original_; }
    // The other run, at the same time.
    [[nodiscard]] const Cluster& alternative_cluster() const;
    // The right branch; null unless two branches are compared.
    [[nodiscard]] const History* other_branch() const {
        return compares_branches_ ? &alternative_ : nullptr;
    }
    // The actions executed only in the alternative run, in order.
    [[nodiscard]] const std::vector<Command>& actions() const { return actions_; }
    [[nodiscard]] bool diverged() const { return compares_branches_ || !actions_.empty(); }
    // The time at which the runs diverge. REQUIRES: `diverged()`.
    [[nodiscard]] Micros fork_time() const { return fork_cursor_.position.at; }
    // Where the source history was when this was created.
    [[nodiscard]] const HistoryCursor& source_cursor() const { return source_cursor_; }
    [[nodiscard]] bool playing() const {
        return diverged() && !out_of_memory_ && alternative_cluster().now() < play_until_;
    }
    // Whether playback will stop after the next round that changes something.
    [[nodiscard]] bool stepping() const { return playing() && step_elapsed_seconds_.has_value(); }
    // Whether an action has just been added, and the runs wait for the audience's prediction.
    [[nodiscard]] bool awaits_prediction() const {
        return !compares_branches_ && diverged() && !has_started_;
    }
    // Whether the runs have been played for long enough to be compared.
    [[nodiscard]] bool finished() const {
        return diverged() && alternative_cluster().now() >= comparison_time_;
    }
    // For each run, in order, the sentence of the round that ended the latest step; empty if none.
    [[nodiscard]] const std::array<LocalizedText, 2>& step_sentences() const {
        return step_sentences_;
    }
    // Whether `Back` takes back a step or a later action, rather than the whole alternative run.
    [[nodiscard]] bool can_step_back() const { return !undo_steps_.empty(); }
    // Whether `Back` has passed later actions. Going forward or keeping the run restores them, and
    // `Do` discards them.
    [[nodiscard]] bool has_actions_ahead() const { return !redo_steps_.empty(); }
    // Whether playback stopped early because a run reached its `HistoryLimits`.
    [[nodiscard]] bool out_of_memory() const { return diverged() && out_of_memory_; }

    // Executes an action in the alternative run, and waits for a prediction. A refused action
    // changes nothing. Two branches accept no actions.
    Status Do(const Command& command);
    // Before the runs diverge, goes to the previous or next of the events `stop_events`, which are
    // in order. Afterwards, `Forward` plays until a round has changed something in either run, and
    // `Back` takes back a step or an action. Two branches are instead paused or continued, and
    // replayed.
    void Back(std::span<const EventId> stop_events);
    void Forward(std::span<const EventId> stop_events);
    // Plays without stopping after rounds, or pauses. REQUIRES: `diverged()`.
    void PlayOrPause();
    // Lets `seconds` of real time pass, if playback is running.
    void Advance(float seconds);
    // Advances both runs to `t`. Later actions of the original run are repeated in the alternative
    // at the same time, where possible, so that only the added actions make a difference. REQUIRES:
    // `diverged()`.
    void RunUntil(Micros t);

    // Whether `source` has the same branches and cursor as when this was created or last kept.
    [[nodiscard]] bool Matches(const History& source) const;
    // Whether the alternative run has actions or time that `KeepAsBranch` has not yet kept.
    [[nodiscard]] bool has_unkept_run() const {
        return has_actions_ahead() || (!actions_.empty() && kept_until_ != alternative_.position());
    }
    // Adds the alternative run to `source` as a branch, or extends the branch that an earlier call
    // has added. The cursor of `source` stays where it is. REQUIRES: `has_unkept_run()` and
    // `Matches(source)`.
    BranchId KeepAsBranch(History& source);

  private:
    // The state before a step or a later action, to which `Back` returns.
    struct Step {
        HistoryCursor original_cursor{};
        History alternative_history;
        std::vector<Command> actions{};
        std::deque<HistoryAction> future_actions{};
        std::array<LocalizedText, 2> step_sentences{};
        Micros comparison_time = 0;
        bool has_started = false;
    };

    [[nodiscard]] Step CurrentStep() const;
    void RememberStep(Step step);
    void RestoreStep(Step step);
    void RedoStep();  // REQUIRES: `has_actions_ahead()`.
    // Sets `comparison_time_` and `play_duration_` for playback from the current time.
    void PlanPlayback();
    void Play();
    // Makes one move in each run that has one at time `at`, and notes a round that this completes.
    // Unlike `RunUntil`, it can thus stop between two votes that arrive together. Returns false at
    // a limit. REQUIRES: nothing is due earlier.
    bool MoveBothAt(Micros at);
    // Whether the latest round of `run` has ended, or an action is about to cut it short.
    [[nodiscard]] bool IsRoundComplete(const History& run) const;
    void ClearEvents();
    // Starts the branch for the alternative run at the cursor of `original_`.
    Status Fork();
    // Replaces the original's future by one with running timers, and releases those of the
    // alternative. Returns false, and changes nothing, if that future has another outcome.
    bool ReleaseTimersAtFork();
    void ReturnToFork();
    // Repeats the actions in `future_actions_` that were executed at time `at`.
    void RepeatActionsAt(Micros at);
    void RepeatNextAction();

    History original_;
    HistoryCursor source_cursor_;
    History alternative_;  // The source, with a branch for each alternative run.
    bool compares_branches_ = false;
    std::uint64_t source_change_count_;     // `History::change_count()` of the source.
    Position source_end_;                   // The end of the source's current branch.
    std::optional<Position> kept_until_{};  // Where the alternative run was when it was last kept.
    HistoryCursor fork_cursor_{};
    BranchId right_branch_ = 0;
    std::vector<Command> actions_{};
    std::deque<HistoryAction>
        future_actions_{};        // Actions of the original run that are still to come.
    Micros play_until_ = 0;       // Playback runs until this time.
    Micros comparison_time_ = 0;  // The runs are compared at this time.
    Micros play_duration_ = 0;    // The virtual time from the latest action to `comparison_time_`.
    bool has_started_ = false;    // Playback has started since the latest action.
    // Real time since a step began; nullopt if not stepping.
    std::optional<double> step_elapsed_seconds_{};
    std::array<LocalizedText, 2> step_sentences_{};
    std::array<BranchMilestones, 2> milestones_{};  // A cache for `step_sentences_`.
    std::deque<Step> undo_steps_{};                 // Oldest first.
    std::vector<Step> redo_steps_{};                // Up to the last action; the nearest is last.
    bool out_of_memory_ = false;
};

// Returns the writes that `run` has committed and `other` has not, such as "x=1", in log order.
// A write that a session has retried counts once.
[[nodiscard]] std::vector<std::string> WritesCommittedOnlyIn(const Cluster& run,
                                                             const Cluster& other);

}  // namespace raft::sim
