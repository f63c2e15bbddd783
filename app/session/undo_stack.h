// Undo and redo for user actions, branch names, bookmarks and branches.
//
// Undoing an action seeks to just before it. Its consequences stay in the history while redo is
// possible, and redo seeks back to them. The next action or `DiscardUndoneFuture` removes them. A
// branch that an undone action had started is pruned, unless it has a bookmark or a child branch.
// Running the clock and seeking are not undoable steps.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/sim/cluster/command.h"
#include "raft/sim/history/history.h"

namespace app::session {

// Executes commands on a history and records the last 1,000 undoable ones.
class UndoStack {
  public:
    // Executes any command, including `undo` and `redo`. A rejected command changes nothing.
    raft::sim::Status Do(raft::sim::History& history, const raft::sim::Command& command);
    // Executes the action `command` such that it is undone together with the action just executed.
    // REQUIRES: `can_undo()`.
    raft::sim::Status DoInLastStep(raft::sim::History& history, const raft::sim::Command& command);

    [[nodiscard]] bool can_undo() const { return !undo_steps_.empty(); }
    [[nodiscard]] bool can_redo() const { return !redo_steps_.empty(); }
    // The command that would be undone or redone, such as "crash S3"; empty if there is none.
    [[nodiscard]] std::string undo_text() const {
        return can_undo() ? undo_steps_.back().text : "";
    }
    [[nodiscard]] std::string redo_text() const {
        return can_redo() ? redo_steps_.back().text : "";
    }
    // Whether the cursor is just before an undone action, which advancing would replay.
    [[nodiscard]] bool WouldReplayUndone(const raft::sim::History& history) const;
    // Removes the undone actions from the cursor's future. Redo then executes them again, at the
    // position that is current by then. REQUIRES: `WouldReplayUndone(history)`.
    void DiscardUndoneFuture(raft::sim::History& history);
    void Clear() { *this = UndoStack(); }

  private:
    using History = raft::sim::History;

    struct UndoStep {
        // `kAction` is an action at the end of its branch. `kBranch` created a branch, explicitly
        // or by acting in the past.
        enum class Kind { kAction, kBranch, kName, kBookmark, kPrune };

        std::string text{};
        raft::sim::Command command{};
        Kind kind = Kind::kAction;
        // It is no longer in the history, so its positions are invalid.
        bool is_removed_from_history = false;
        raft::sim::HistoryCursor cursor_before{};  // The position before the command.
        raft::sim::HistoryCursor cursor_after{};   // The position that redo returns to.
        raft::sim::BranchId branch{};              // The branch affected.
        std::string old_name{};
        std::string new_name{};  // For `kBookmark`, the bookmark's text.
        std::optional<raft::sim::HistoryCursor> old_bookmark{};
        std::optional<raft::sim::HistoryCursor> new_bookmark{};
    };

    // Captures what is needed to undo `command`, before it runs; nullopt if it is not undoable.
    [[nodiscard]] static std::optional<UndoStep> Prepare(const History& history,
                                                         const raft::sim::Command& command);
    // Redo will return to the current position, if that is later on the undone step's branch.
    raft::sim::Status Undo(History& history);
    raft::sim::Status Redo(History& history);
    raft::sim::Status RedoDiscarded(History& history);
    // Drops the steps whose positions were cut off `branch`, if it no longer has `truncation_count`
    // cuts.
    void DropCutSteps(const History& history, raft::sim::BranchId branch,
                      std::uint32_t truncation_count);
    // If the next redo is an action at the current position, tells the history that it is undone.
    void MarkUndone(History& history) const;
    // Moves the bookmark `text` from `from` to `to`; nullopt means that it does not exist.
    static raft::sim::Status MoveBookmark(History& history, const std::string& text,
                                          const std::optional<raft::sim::HistoryCursor>& from,
                                          const std::optional<raft::sim::HistoryCursor>& to);

    std::vector<UndoStep> undo_steps_{};
    std::vector<UndoStep> redo_steps_{};
    std::uint64_t cluster_generation_ = 0;  // `History::restart_count()` for the recorded steps.
};

}  // namespace app::session
