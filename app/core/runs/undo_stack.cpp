// Implements undo and redo as seeks and inverse commands on the history.
#include "app/core/runs/undo_stack.h"

#include <algorithm>
#include <utility>

#include "app/os/result.h"
#include "raft/base/check.h"
#include "raft/explain/events/describe.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/types/print.h"

namespace app::core {

namespace {

using raft::course::LessonRunner;
using raft::sim::Branch;
using raft::sim::BranchId;
using raft::sim::Command;
using raft::sim::History;
using raft::sim::HistoryCursor;
using raft::sim::Refused;
using raft::sim::Status;

constexpr std::size_t kUndoStepsMax = 1000;

Status NameIsTaken() {
    return Refused(_("another branch now has that name"));
}

bool SameCursor(const HistoryCursor& a, const HistoryCursor& b) {
    return a.branch == b.branch && a.position == b.position;
}

// Returns the bookmark's place on the branch that owns it, which outlives the branches after it.
std::optional<HistoryCursor> FindBookmarkCursor(const History& history, const std::string& text) {
    std::optional<HistoryCursor> cursor = history.FindBookmark(text);
    if (cursor) cursor->branch = history.OwnerOf(*cursor);
    return cursor;
}

// Whether the branch has bookmarks or child branches, which prevent pruning it.
bool HasDependents(const History& history, BranchId id) {
    const auto& branches = history.branches();
    return !branches[id].bookmarks.empty() ||
           std::any_of(branches.begin(), branches.end(),
                       [&](const Branch& other) { return !other.is_pruned && other.parent == id; });
}

}  // namespace

// A run whose history still has the undone actions, with all that refers to positions in it.
struct UndoStack::KeptRun {
    History history;
    raft::sim::ScriptRunner runner;
    LessonRunner lesson_runner;
    std::vector<UndoStep> undo_steps;
    std::vector<UndoStep> redo_steps;
};

Status UndoStack::Do(History& history, const Command& command) {
    // A script may have replaced the cluster meanwhile.
    if (cluster_generation_ != history.restart_count()) {
        undo_steps_ = redo_steps_ = {};
        kept_run_.reset();
    }
    cluster_generation_ = history.restart_count();
    if (command.Is<raft::sim::Undo, raft::sim::Redo>())
        return UndoOrRedo(history, command.Is<raft::sim::Redo>());
    std::optional<UndoStep> prepared = Prepare(history, command);
    const BranchId branch = history.branch();
    const std::uint32_t truncation_count = history.branches()[branch].overwrite_count;
    RAFT_RETURN_IF_ERROR(history.Do(command));
    if (command.Is<raft::sim::MakeCluster>()) {
        Clear();
        return Status::Ok();
    }
    if (!prepared) return Status::Ok();
    DropCutSteps(history, branch, truncation_count);
    UndoStep& step = *prepared;
    if (step.kind == UndoStep::Kind::kAction && history.branch() != step.branch) {
        step.kind = UndoStep::Kind::kBranch;
    }
    if (step.kind == UndoStep::Kind::kBranch) step.branch = history.branch();
    if (step.kind == UndoStep::Kind::kBookmark)
        step.new_bookmark = FindBookmarkCursor(history, step.bookmark.name);
    step.cursor_after = history.cursor();
    step.gesture = gesture_;
    redo_steps_.clear();
    kept_run_.reset();
    if (undo_steps_.size() == kUndoStepsMax) undo_steps_.erase(undo_steps_.begin());
    undo_steps_.push_back(std::move(step));
    return Status::Ok();
}

Status UndoStack::DoInLastStep(History& history, const Command& command) {
    RAFT_RETURN_IF_ERROR(history.Do(command));
    undo_steps_.back().cursor_after = history.cursor();
    return Status::Ok();
}

void UndoStack::DropCutSteps(const History& history, BranchId branch,
                             std::uint32_t truncation_count) {
    const Branch& changed_branch = history.branches()[branch];
    if (changed_branch.overwrite_count == truncation_count) return;
    std::erase_if(undo_steps_, [&](const UndoStep& step) {
        return step.cursor_before.branch == branch &&
               step.cursor_before.position > changed_branch.overwrite_position;
    });
}

std::optional<HistoryCursor> UndoStack::NextUndone(const History& history) const {
    if (history.at_end() || cluster_generation_ != history.restart_count()) return std::nullopt;
    const auto next = std::find_if(redo_steps_.rbegin(), redo_steps_.rend(), [&](const auto& step) {
        return step.kind == UndoStep::Kind::kAction && !step.is_removed_from_history &&
               step.cursor_before.branch == history.branch() &&
               step.cursor_before.position >= history.position();
    });
    return next == redo_steps_.rend() ? std::nullopt : std::optional(next->cursor_before);
}

void UndoStack::KeepForRedo(LessonRunner::Run run, const LessonRunner& lesson_runner) {
    if (kept_run_ != nullptr) return;
    kept_run_ = std::make_shared<const KeptRun>(
        KeptRun{run.history, run.runner, lesson_runner, undo_steps_, redo_steps_});
}

bool UndoStack::IsRedoDiscarded(const History& history) const {
    return can_redo() && redo_steps_.back().is_removed_from_history &&
           cluster_generation_ == history.restart_count();
}

void UndoStack::RestoreForRedo(LessonRunner::Run run, LessonRunner& lesson_runner) {
    const std::shared_ptr<const KeptRun> kept = std::exchange(kept_run_, nullptr);
    const std::size_t undone_count = redo_steps_.size();
    run.history.ReplaceWith(kept->history);
    run.runner = kept->runner;
    // An inactive lesson runner has no page to return to, and its side run may have ended since.
    if (kept->lesson_runner.active()) {
        const LessonRunner replaced = std::exchange(lesson_runner, kept->lesson_runner);
        lesson_runner.SetAnswers(replaced.answers());
    }
    cluster_generation_ = run.history.restart_count();
    undo_steps_ = kept->undo_steps;
    redo_steps_ = kept->redo_steps;
    while (redo_steps_.size() < undone_count && Undo(run.history).ok()) continue;
}

void UndoStack::DiscardUndoneFuture(History& history) {
    const BranchId branch = history.branch();
    const std::uint32_t truncation_count = history.branches()[branch].overwrite_count;
    history.MarkUndone();
    history.LeaveRecordedFuture();
    DropCutSteps(history, branch, truncation_count);
    for (UndoStep& step : redo_steps_) step.is_removed_from_history = true;
}

std::optional<UndoStack::UndoStep> UndoStack::Prepare(const History& history,
                                                      const Command& command) {
    UndoStep step{
        .command = command, .cursor_before = history.cursor(), .branch = history.branch()};
    if (IsAction(command)) {
        step.kind = UndoStep::Kind::kAction;
        step.text = raft::explain::SentenceOf(command);
    } else if (command.As<raft::sim::MakeBranch>() != nullptr) {
        step.kind = UndoStep::Kind::kBranch;
        step.text = _("A branch was started.");
    } else if (const auto* rename = command.As<raft::sim::RenameBranch>()) {
        step.kind = UndoStep::Kind::kName;
        step.text = _("A branch was renamed.");
        step.old_name = history.branches()[step.branch].name;
        step.new_name = rename->name;
    } else if (const auto* set = command.As<raft::sim::SetBookmark>()) {
        step.kind = UndoStep::Kind::kBookmark;
        step.text = _("A bookmark was set.");
        step.bookmark = *set;
        step.old_bookmark = FindBookmarkCursor(history, set->name);
    } else if (const auto* remove = command.As<raft::sim::RemoveBookmark>()) {
        step.kind = UndoStep::Kind::kBookmark;
        step.text = _("A bookmark was removed.");
        step.bookmark = history.BookmarkCommand(remove->name);
        step.old_bookmark = FindBookmarkCursor(history, remove->name);
    } else if (const auto* prune = command.As<raft::sim::PruneBranch>()) {
        step.kind = UndoStep::Kind::kPrune;
        step.text = _("A branch was deleted.");
        step.branch = history.Find(prune->name).value_or(step.branch);
    } else {
        return std::nullopt;
    }
    return step;
}

raft::LocalizedText UndoStack::TextOfLast(const std::vector<UndoStep>& steps) {
    if (steps.empty()) return {};
    const UndoStep& last = steps.back();
    const bool has_more =
        last.gesture != 0 && steps.size() > 1 && steps[steps.size() - 2].gesture == last.gesture;
    return has_more ? raft::sim::JoinSentences(last.text, raft::LocalizedText("…")) : last.text;
}

Status UndoStack::UndoOrRedo(History& history, bool redo) {
    const std::vector<UndoStep>& steps = redo ? redo_steps_ : undo_steps_;
    if (steps.empty())
        return Refused(redo ? _("there is nothing to redo") : _("there is nothing to undo"));
    const std::uint64_t gesture = steps.back().gesture;
    do {
        RAFT_RETURN_IF_ERROR(redo ? Redo(history) : Undo(history));
    } while (gesture != 0 && !steps.empty() && steps.back().gesture == gesture &&
             !(redo && IsRedoDiscarded(history)));
    return Status::Ok();
}

Status UndoStack::Undo(History& history) {
    UndoStep& step = undo_steps_.back();
    // Let redo also restore the time that has passed since the command.
    const HistoryCursor current_cursor = history.cursor();
    HistoryCursor destination = step.cursor_before;
    if (current_cursor.branch == step.cursor_after.branch) {
        // After going back in time, neither undo nor redo moves the clock forward.
        const bool is_earlier = current_cursor.position < step.cursor_before.position;
        if (is_earlier) destination.position = current_cursor.position;
        if (is_earlier || current_cursor.position > step.cursor_after.position)
            step.cursor_after = current_cursor;
    }
    Status status;
    switch (step.kind) {
        case UndoStep::Kind::kAction:
            history.Go(destination);
            break;
        case UndoStep::Kind::kBranch: {
            history.Go(destination);
            const std::string name = history.branches()[step.branch].name;
            if (!HasDependents(history, step.branch)) {
                status = history.Do(raft::sim::PruneBranch{name});
            }
            break;
        }
        case UndoStep::Kind::kName:
            status = history.Do(raft::sim::RenameBranch{step.old_name});
            break;
        case UndoStep::Kind::kBookmark:
            status = MoveBookmark(history, step.bookmark, step.new_bookmark, step.old_bookmark);
            break;
        case UndoStep::Kind::kPrune:
            if (!history.Unprune(step.branch)) status = NameIsTaken();
            break;
    }
    RAFT_RETURN_IF_ERROR(status);
    redo_steps_.push_back(std::move(step));
    undo_steps_.pop_back();
    MarkUndone(history);
    return Status::Ok();
}

Status UndoStack::Redo(History& history) {
    UndoStep& step = redo_steps_.back();
    RAFT_CHECK(!step.is_removed_from_history);
    Status status;
    switch (step.kind) {
        case UndoStep::Kind::kAction:
            history.Go(step.cursor_after);
            break;
        case UndoStep::Kind::kBranch:
            if (history.branches()[step.branch].is_pruned && !history.Unprune(step.branch)) {
                status = NameIsTaken();
            } else {
                history.Go(step.cursor_after);
            }
            break;
        case UndoStep::Kind::kName:
            status = history.Do(raft::sim::RenameBranch{step.new_name});
            break;
        case UndoStep::Kind::kBookmark:
            status = MoveBookmark(history, step.bookmark, step.old_bookmark, step.new_bookmark);
            break;
        case UndoStep::Kind::kPrune:
            status = history.Do(raft::sim::PruneBranch{history.branches()[step.branch].name});
            break;
    }
    RAFT_RETURN_IF_ERROR(status);
    undo_steps_.push_back(std::move(step));
    redo_steps_.pop_back();
    MarkUndone(history);
    return Status::Ok();
}

void UndoStack::MarkUndone(History& history) const {
    if (!can_redo() || redo_steps_.back().is_removed_from_history ||
        redo_steps_.back().kind != UndoStep::Kind::kAction)
        return;
    if (SameCursor(redo_steps_.back().cursor_before, history.cursor())) history.MarkUndone();
}

Status UndoStack::MoveBookmark(History& history, const raft::sim::SetBookmark& bookmark,
                               const std::optional<HistoryCursor>& from,
                               const std::optional<HistoryCursor>& to) {
    const HistoryCursor current_cursor = history.cursor();
    Status status;
    if (from) status = history.Do(raft::sim::RemoveBookmark{bookmark.name});
    if (status.ok() && to) {
        // A bookmark can be set only at the current position.
        history.Go(*to);
        status = history.Do(bookmark);
        history.Go(current_cursor);
    }
    return status;
}

}  // namespace app::core
