// Undo and redo for user actions, branch names, bookmarks and branches.
//
// Undoing an action seeks to just before it, unless the cursor is already earlier. Its consequences
// stay in the history while redo is possible, and redo seeks back to them. The next action or
// `DiscardUndoneFuture` removes them. A branch that an undone action had started is pruned, unless
// it has a bookmark or a child branch. Running the clock and seeking are not undoable steps.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "raft/course/lessons/lesson_runner.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/history/history.h"
#include "raft/sim/types/command.h"

namespace app::core {

// Executes commands on a history and records the last 1,000 undoable ones.
class UndoStack {
  public:
    // Executes any command, including `undo` and `redo`. A rejected command changes nothing.
    raft::sim::Status Do(raft::sim::History& history, const raft::sim::Command& command);
    // Executes the action `command` such that it is undone together with the action just executed.
    // REQUIRES: `can_undo()`.
    raft::sim::Status DoInLastStep(raft::sim::History& history, const raft::sim::Command& command);

    // The commands between these two calls are one gesture, which is undone and redone as a whole.
    void BeginGesture() { gesture_ = ++gesture_count_; }
    void EndGesture() { gesture_ = 0; }

    [[nodiscard]] bool can_undo() const { return !undo_steps_.empty(); }
    [[nodiscard]] bool can_redo() const { return !redo_steps_.empty(); }
    [[nodiscard]] std::size_t redo_count() const { return redo_steps_.size(); }
    // The command that was undone last. REQUIRES: `can_redo()`.
    [[nodiscard]] const raft::sim::Command& last_undone() const {
        return redo_steps_.back().command;
    }
    // The step that would be undone or redone, as a sentence; empty if there is none. For a
    // gesture, that of its last command is followed by "…".
    [[nodiscard]] raft::LocalizedText undo_text() const { return TextOfLast(undo_steps_); }
    [[nodiscard]] raft::LocalizedText redo_text() const { return TextOfLast(redo_steps_); }
    // Returns the position just before the first undone action that advancing would replay.
    [[nodiscard]] std::optional<raft::sim::HistoryCursor> NextUndone(
        const raft::sim::History& history) const;
    // Copies the run for `RestoreForRedo`, unless an earlier copy has all the undone actions.
    void KeepForRedo(raft::course::LessonRunner::Run run,
                     const raft::course::LessonRunner& lesson_runner);
    // Removes the undone actions from the cursor's future. REQUIRES: `KeepForRedo` was called, and
    // the cursor is at `NextUndone(history)`.
    void DiscardUndoneFuture(raft::sim::History& history);
    // Whether the next step to redo was removed in that way, so `RestoreForRedo` must come first.
    [[nodiscard]] bool IsRedoDiscarded(const raft::sim::History& history) const;
    // Replaces the run by the copy, with as many steps undone as now. REQUIRES: `IsRedoDiscarded`.
    void RestoreForRedo(raft::course::LessonRunner::Run run,
                        raft::course::LessonRunner& lesson_runner);
    void Clear() { *this = UndoStack(); }
    // Call when `History::restart_count()` has changed although the cluster is the same.
    void FollowRestartCount(std::uint64_t from, std::uint64_t to) {
        if (cluster_generation_ == from) cluster_generation_ = to;
    }

  private:
    using History = raft::sim::History;

    struct KeptRun;

    struct UndoStep {
        // `kAction` is an action at the end of its branch. `kBranch` created a branch, explicitly
        // or by acting in the past.
        enum class Kind { kAction, kBranch, kName, kBookmark, kPrune };

        raft::sim::Command command{};
        raft::LocalizedText text{};
        Kind kind = Kind::kAction;
        std::uint64_t gesture = 0;  // Equal for the steps of one gesture; 0 for a single command.
        // It is no longer in the history, so its positions are invalid.
        bool is_removed_from_history = false;
        raft::sim::HistoryCursor cursor_before{};  // The position before the command.
        raft::sim::HistoryCursor cursor_after{};   // The position that redo returns to.
        raft::sim::BranchId branch{};              // The branch affected.
        std::string old_name{};
        std::string new_name{};
        raft::sim::SetBookmark bookmark{};  // For `kBookmark`, its name and texts.
        std::optional<raft::sim::HistoryCursor> old_bookmark{};
        std::optional<raft::sim::HistoryCursor> new_bookmark{};
    };

    [[nodiscard]] static raft::LocalizedText TextOfLast(const std::vector<UndoStep>& steps);
    // Undoes or redoes one command, or all of a gesture.
    raft::sim::Status UndoOrRedo(History& history, bool redo);
    // Captures what is needed to undo `command`, before it runs; nullopt if it is not undoable.
    [[nodiscard]] static std::optional<UndoStep> Prepare(const History& history,
                                                         const raft::sim::Command& command);
    // Redo will return to the current position, if that is later on the undone step's branch.
    raft::sim::Status Undo(History& history);
    raft::sim::Status Redo(History& history);
    // Drops the steps whose positions were cut off `branch`, if it no longer has `truncation_count`
    // cuts.
    void DropCutSteps(const History& history, raft::sim::BranchId branch,
                      std::uint32_t truncation_count);
    // If the next redo is an action at the current position, tells the history that it is undone.
    void MarkUndone(History& history) const;
    // Moves `bookmark` from `from` to `to`; nullopt means that it does not exist.
    static raft::sim::Status MoveBookmark(History& history, const raft::sim::SetBookmark& bookmark,
                                          const std::optional<raft::sim::HistoryCursor>& from,
                                          const std::optional<raft::sim::HistoryCursor>& to);

    std::vector<UndoStep> undo_steps_{};
    std::vector<UndoStep> redo_steps_{};
    std::shared_ptr<const KeptRun> kept_run_{};  // Set while a step to redo is discarded.
    std::uint64_t gesture_ = 0;                  // The open gesture, or 0.
    std::uint64_t gesture_count_ = 0;
    std::uint64_t cluster_generation_ = 0;  // `History::restart_count()` for the recorded steps.
};

}  // namespace app::core
