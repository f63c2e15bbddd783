// Implements undo and redo as seeks and inverse commands on the history.
#include "app/session/undo_stack.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "app/os/result.h"
#include "raft/sim/script/history_commands.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/setup_commands.h"

namespace app::session {

namespace {

using raft::sim::Bookmark;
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

// Searches the branches on the path to the current one.
std::optional<HistoryCursor> FindBookmarkCursor(const History& history, const std::string& text) {
    for (const BranchId on : history.PathTo(history.branch())) {
        for (const Bookmark& bookmark : history.branches()[on].bookmarks) {
            if (bookmark.text == text) return HistoryCursor{on, bookmark.position};
        }
    }
    return std::nullopt;
}

// Whether the branch has bookmarks or child branches, which prevent pruning it.
bool HasDependents(const History& history, BranchId id) {
    const auto& all = history.branches();
    return !all[id].bookmarks.empty() ||
           std::any_of(all.begin(), all.end(),
                       [&](const Branch& other) { return !other.pruned && other.parent == id; });
}

}  // namespace

Status UndoStack::Do(History& history, const Command& command) {
    // A script may have replaced the cluster meanwhile.
    if (beginnings_ != history.beginnings()) Clear();
    beginnings_ = history.beginnings();
    if (command.As<raft::sim::Undo>() != nullptr) return Undo(history);
    if (command.As<raft::sim::Redo>() != nullptr) return Redo(history);
    std::optional<UndoStep> prepared = Prepare(history, command);
    const BranchId branch = history.branch();
    const std::uint32_t cuts = history.branches()[branch].cuts;
    RAFT_RETURN_IF_ERROR(history.Do(command));
    if (command.Is<raft::sim::MakeCluster>()) {
        Clear();
        return Status::Ok();
    }
    if (!prepared) return Status::Ok();
    DropCutSteps(history, branch, cuts);
    UndoStep& step = *prepared;
    if (step.kind == UndoStep::Kind::kAction && history.branch() != step.branch) {
        step.kind = UndoStep::Kind::kBranch;
    }
    if (step.kind == UndoStep::Kind::kBranch) step.branch = history.branch();
    if (step.kind == UndoStep::Kind::kBookmark)
        step.new_mark = FindBookmarkCursor(history, step.new_name);
    step.after = history.cursor();
    undone_.clear();
    if (done_.size() == kUndoStepsMax) done_.erase(done_.begin());
    done_.push_back(std::move(step));
    return Status::Ok();
}

void UndoStack::DropCutSteps(const History& history, BranchId branch, std::uint32_t cuts) {
    const Branch& changed = history.branches()[branch];
    if (changed.cuts == cuts) return;
    std::erase_if(done_, [&](const UndoStep& one) {
        return one.before.branch == branch && one.before.position > changed.cut;
    });
}

bool UndoStack::WouldReplayUndone(const History& history) const {
    if (history.at_end() || beginnings_ != history.beginnings()) return false;
    return std::ranges::any_of(undone_, [&](const UndoStep& step) {
        return step.kind == UndoStep::Kind::kAction && !step.discarded &&
               SameCursor(step.before, history.cursor());
    });
}

void UndoStack::DiscardUndoneFuture(History& history) {
    const BranchId branch = history.branch();
    const std::uint32_t cuts = history.branches()[branch].cuts;
    history.MarkUndone();
    history.LeaveRecordedFuture();
    DropCutSteps(history, branch, cuts);
    for (UndoStep& step : undone_) step.discarded = true;
}

std::optional<UndoStack::UndoStep> UndoStack::Prepare(const History& history,
                                                      const Command& command) {
    UndoStep step{.text = raft::sim::Print(command),
                  .command = command,
                  .before = history.cursor(),
                  .branch = history.branch()};
    if (IsAction(command)) {
        step.kind = UndoStep::Kind::kAction;
    } else if (command.As<raft::sim::MakeBranch>() != nullptr) {
        step.kind = UndoStep::Kind::kBranch;
    } else if (const auto* rename = command.As<raft::sim::RenameBranch>()) {
        step.kind = UndoStep::Kind::kName;
        step.old_name = history.branches()[step.branch].name;
        step.new_name = rename->name;
    } else if (const auto* set = command.As<raft::sim::SetBookmark>()) {
        step.kind = UndoStep::Kind::kBookmark;
        step.new_name = set->text;
        step.old_mark = FindBookmarkCursor(history, set->text);
    } else if (const auto* remove = command.As<raft::sim::RemoveBookmark>()) {
        step.kind = UndoStep::Kind::kBookmark;
        step.new_name = remove->text;
        step.old_mark = FindBookmarkCursor(history, remove->text);
    } else if (const auto* prune = command.As<raft::sim::PruneBranch>()) {
        step.kind = UndoStep::Kind::kPrune;
        step.branch = history.Find(prune->name).value_or(step.branch);
    } else {
        return std::nullopt;
    }
    return step;
}

Status UndoStack::Undo(History& history) {
    if (done_.empty()) return Refused(_("there is nothing to undo"));
    UndoStep& step = done_.back();
    // Let redo also restore the time that has passed since the command.
    const HistoryCursor here = history.cursor();
    if (here.branch == step.after.branch && here.position > step.after.position) step.after = here;
    Status status;
    switch (step.kind) {
        case UndoStep::Kind::kAction:
            history.Go(step.before);
            break;
        case UndoStep::Kind::kBranch: {
            history.Go(step.before);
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
            status = MoveBookmark(history, step.new_name, step.new_mark, step.old_mark);
            break;
        case UndoStep::Kind::kPrune:
            if (!history.Unprune(step.branch)) status = NameIsTaken();
            break;
    }
    RAFT_RETURN_IF_ERROR(status);
    undone_.push_back(std::move(step));
    done_.pop_back();
    MarkUndone(history);
    return Status::Ok();
}

Status UndoStack::Redo(History& history) {
    if (undone_.empty()) return Refused(_("there is nothing to redo"));
    UndoStep& step = undone_.back();
    if (step.discarded) return RedoDiscarded(history);
    Status status;
    switch (step.kind) {
        case UndoStep::Kind::kAction:
            history.Go(step.after);
            break;
        case UndoStep::Kind::kBranch:
            if (history.branches()[step.branch].pruned && !history.Unprune(step.branch)) {
                status = NameIsTaken();
            } else {
                history.Go(step.after);
            }
            break;
        case UndoStep::Kind::kName:
            status = history.Do(raft::sim::RenameBranch{step.new_name});
            break;
        case UndoStep::Kind::kBookmark:
            status = MoveBookmark(history, step.new_name, step.old_mark, step.new_mark);
            break;
        case UndoStep::Kind::kPrune:
            status = history.Do(raft::sim::PruneBranch{history.branches()[step.branch].name});
            break;
    }
    RAFT_RETURN_IF_ERROR(status);
    done_.push_back(std::move(step));
    undone_.pop_back();
    MarkUndone(history);
    return Status::Ok();
}

Status UndoStack::RedoDiscarded(History& history) {
    // `Do` clears the steps that can be redone.
    std::vector<UndoStep> undone = std::exchange(undone_, {});
    Status status = Do(history, undone.back().command);
    if (status.ok()) undone.pop_back();
    undone_ = std::move(undone);
    return status;
}

void UndoStack::MarkUndone(History& history) const {
    if (!can_redo() || undone_.back().discarded || undone_.back().kind != UndoStep::Kind::kAction)
        return;
    if (SameCursor(undone_.back().before, history.cursor())) history.MarkUndone();
}

Status UndoStack::MoveBookmark(History& history, const std::string& text,
                               const std::optional<HistoryCursor>& is,
                               const std::optional<HistoryCursor>& to) {
    const HistoryCursor here = history.cursor();
    Status status;
    if (is) status = history.Do(raft::sim::RemoveBookmark{text});
    if (status.ok() && to) {
        // A bookmark can be set only at the current position.
        history.Go(*to);
        status = history.Do(raft::sim::SetBookmark{text});
        history.Go(here);
    }
    return status;
}

}  // namespace app::session
