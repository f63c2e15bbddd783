// The runs that a `Workspace` has closed, and how Undo and Redo return to them.

#include <algorithm>
#include <iterator>
#include <span>
#include <utility>

#include "app/session/workspace/workspace.h"
#include "raft/sim/history/what_if_run.h"
#include "raft/sim/script/history_commands.h"

namespace app::session {

raft::LocalizedText UndoLabelForOpening(const LoadedScript& script) {
    return raft::FormatText(_("\"{title}\" was opened."), {{"title", script.title}});
}

// ---- What the runs hold ----

std::vector<const Document*> Workspace::DocumentsByAge() const {
    std::vector<const Document*> documents;
    for (const KeptRun& kept : earlier_runs_) documents.push_back(&kept.run->document());
    for (const auto& open : open_runs_) {
        if (!open->lesson().has_origin()) documents.push_back(&open->document());
    }
    std::ranges::reverse(documents);
    return documents;
}

std::size_t Workspace::FindRun(const std::function<bool(const Document&)>& is_wanted) const {
    std::vector<const Document*> documents = DocumentsByAge();
    // Undo has just left the later runs, so they are newer than the earlier ones.
    for (const KeptRun& kept : later_runs_)
        documents.insert(documents.begin() + static_cast<std::ptrdiff_t>(depth()) + 1,
                         &kept.run->document());
    const auto found = std::ranges::find_if(
        documents, [&](const Document* document) { return is_wanted(*document); });
    return found != documents.end() ? (*found)->id() : 0;
}

bool Workspace::HasWork() const {
    // A run that has not been replayed is from an earlier visit.
    const auto has_work = [](const KeptRun& kept) {
        return kept.unsaved_work != Work::kNone && kept.run->jobs().done();
    };
    const raft::sim::WhatIfRun* const what_if = comparison_.runs();
    return std::ranges::any_of(open_runs_,
                               [](const auto& open) { return open->work() != Work::kNone; }) ||
           (what_if != nullptr && what_if->has_unkept_run()) ||
           std::ranges::any_of(earlier_runs_, has_work);
}

// The versions of an edited script share their `UserFile` or, after a restart, its path.
static bool AreVersions(const LoadedScript& a, const LoadedScript& b) {
    if (a.user_file == nullptr || b.user_file == nullptr) return false;
    return a.user_file == b.user_file ||
           (!a.user_file->path.empty() && a.user_file->path == b.user_file->path);
}

std::vector<const Document*> Workspace::NewestVersions() const {
    std::vector<const Document*> newest;
    for (const Document* const document : DocumentsByAge()) {
        const auto is_newer_version = [&](const Document* other) {
            return AreVersions(other->script(), document->script()) ||
                   other->script().path_or_id == document->script().path_or_id;
        };
        if (std::ranges::none_of(newest, is_newer_version)) newest.push_back(document);
    }
    return newest;
}

const Document* Workspace::RunWithUnsavedEdit() const {
    for (const Document* const document : NewestVersions()) {
        if (HasUnsavedEdit(document->script())) return document;
    }
    return nullptr;
}

std::vector<const Document*> Workspace::OwnLectures() const {
    std::vector<const Document*> lectures = NewestVersions();
    std::erase_if(lectures, [](const Document* run) { return !IsOwnLecture(run->script()); });
    return lectures;
}

// ---- Keeping runs ----

void Workspace::Keep(std::unique_ptr<Run> closed, const raft::LocalizedText& step, bool is_wanted) {
    const Work work = closed->work();
    if (closed->lesson().has_origin()) {
        if (work == Work::kNone) return;
        closed->lesson().Detach();
    }
    if (work == Work::kNone && !is_wanted && !IsOwnLecture(closed->script())) return;
    RetireLaterRuns(step);
    earlier_runs_.push_back({std::move(closed), work, step, depth()});
    TrimEarlierRuns();
}

void Workspace::RetireLaterRuns(const raft::LocalizedText& step) {
    for (KeptRun& kept : std::exchange(later_runs_, {})) {
        kept.undo_label = step;
        if (kept.unsaved_work != Work::kNone) earlier_runs_.push_back(std::move(kept));
    }
    // The runs that were replaced in a script that has been closed now belong to its origin.
    for (KeptRun& kept : earlier_runs_) kept.depth = std::min(kept.depth, depth());
    TrimEarlierRuns();
}

void Workspace::AddOldestRun(LoadedScript saved, Work work) {
    const Run& next = !earlier_runs_.empty() ? *earlier_runs_.front().run
                      : opening_             ? *opening_->run
                                             : *open_runs_.front();
    KeptRun kept{std::make_unique<Run>(Document({}, nullptr), true), work,
                 UndoLabelForOpening(next.script())};
    kept.run->Begin(std::move(saved));
    earlier_runs_.insert(earlier_runs_.begin(), std::move(kept));
}

void Workspace::DropOlderCopies() {
    Run& current = run();
    const std::uint64_t attempt_id = current.script().homework.session_id;
    if (attempt_id == 0) return;
    const raft::course::Narrator& narrator = current.lesson().narrator();
    const auto has_answer = [&](const AnswerRecord& answer) {
        return std::ranges::any_of(narrator.answers(),
                                   [&](const AnswerRecord& own) { return own.IsSameItem(answer); });
    };
    std::erase_if(earlier_runs_, [&](const KeptRun& kept) {
        const raft::course::Narrator& old = kept.run->lesson().narrator();
        if (kept.run->script().homework.session_id != attempt_id ||
            !std::ranges::all_of(old.answers(), has_answer) ||
            old.CurrentNarration().page > current.narration().page ||
            old.TaskCommandsSoFar(kept.run->history()).size() >
                narrator.TaskCommandsSoFar(current.history()).size())
            return false;
        current.document().Supersede(kept.run->document().id());
        return true;
    });
}

void Workspace::TrimEarlierRuns() {
    constexpr std::size_t kRunsMax = 50;
    constexpr std::size_t kBytesMax = std::size_t{256} << 20U;
    const auto bytes_of = [](const KeptRun& kept) { return kept.run->history().retained_bytes(); };
    // The newest run always stays.
    while (earlier_runs_.size() > 1) {
        const std::span older_runs(earlier_runs_.data(), earlier_runs_.size() - 1);
        std::size_t bytes = 0;
        for (const KeptRun& kept : older_runs) bytes += bytes_of(kept);
        if (bytes <= kBytesMax && earlier_runs_.size() <= kRunsMax) return;
        // The versions of one lecture must not push the only version of another one out.
        const std::vector<const Document*> lectures = OwnLectures();
        const auto value_of = [&](const KeptRun& kept) {
            return std::pair(std::ranges::count(lectures, &kept.run->document()),
                             kept.unsaved_work);
        };
        const auto run_to_drop = bytes > kBytesMax
                                     ? std::ranges::max_element(older_runs, {}, bytes_of)
                                     : std::ranges::min_element(older_runs, {}, value_of);
        earlier_runs_.erase(earlier_runs_.begin() + (run_to_drop - older_runs.begin()));
    }
}

// ---- Undo and redo ----

// Whether the document's own undo stack has a step, and the lesson allows it on this page.
static bool CanStepWithin(Run& run, bool redo) {
    const UndoStack& steps = run.document().undo_stack();
    return (redo ? steps.can_redo() : steps.can_undo()) &&
           run.lesson().RejectionReason(raft::sim::Undo{}).empty();
}

bool Workspace::CanSwapRuns(bool redo) const {
    const LessonPlayer& lesson = run().lesson();
    // One Undo too many in a task must not close the lesson that has led to it.
    if (lesson.has_origin() || (lesson.narrator().waits_for_action() && run().narration().page > 1))
        return false;
    const bool has_other = redo ? !later_runs_.empty() : !earlier_runs_.empty() || depth() > 0;
    return has_other && !CanStepWithin(run(), redo);
}

bool Workspace::UndoReturns() const {
    return depth() > (earlier_runs_.empty() ? 0 : earlier_runs_.back().depth);
}

raft::LocalizedText Workspace::UndoOrRedoText(bool redo) const {
    if (CanSwapRuns(redo)) {
        if (!redo && UndoReturns()) return UndoLabelForOpening(run().script());
        return (redo ? later_runs_ : earlier_runs_).back().undo_label;
    }
    if (!CanStepWithin(run(), redo)) return {};
    const UndoStack& steps = run().document().undo_stack();
    return redo ? steps.redo_text() : steps.undo_text();
}

bool Workspace::undo_restores_work() const {
    return CanSwapRuns(false) && !UndoReturns() &&
           earlier_runs_.back().unsaved_work == Work::kOwnRun &&
           earlier_runs_.back().run->document().modified();
}

void Workspace::SwapRuns(bool redo) {
    if (!redo && UndoReturns()) {
        KeptRun closed{nullptr, run().work(), UndoLabelForOpening(run().script()), depth()};
        closed.run = Pop();
        return later_runs_.push_back(std::move(closed));
    }
    std::vector<KeptRun>& source = redo ? later_runs_ : earlier_runs_;
    KeptRun other = std::move(source.back());
    source.pop_back();
    other.run->document().Pause();
    if (other.depth > depth()) return static_cast<void>(Push(std::move(other.run)));
    LeaveRun();
    other.unsaved_work = run().work();
    other.run->document().CopySpeedFrom(run().document());
    // An edit that is undone must not come back from its autosave as a script of its own.
    if (const Document& left = run().document();
        left.script().is_edited_in_app && !left.modified() &&
        other.run->script().is_edited_in_app && AreVersions(left.script(), other.run->script()))
        other.run->document().Supersede(left.id());
    std::swap(open_runs_.back(), other.run);
    (redo ? earlier_runs_ : later_runs_).push_back(std::move(other));
    run().jobs().RunInitialSlices();
}

void Workspace::Reopen(std::size_t run_id) {
    while (IsOpen(run_id) && run().document().id() != run_id) Return();
    for (std::vector<KeptRun>* const runs : {&later_runs_, &earlier_runs_}) {
        const auto found = std::ranges::find_if(
            *runs, [&](const KeptRun& kept) { return kept.run->document().id() == run_id; });
        if (found == runs->end()) continue;
        std::unique_ptr<Run> wanted = std::move(found->run);
        runs->erase(found);
        wanted->document().Pause();
        const raft::LocalizedText step = UndoLabelForOpening(wanted->script());
        return Replace(std::move(wanted), Placement::kAlone, step);
    }
}

}  // namespace app::session
