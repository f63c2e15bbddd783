// The stack of open runs, the jobs between frames, and saving.

#include "app/core/workspace/workspace.h"

#include <algorithm>

#include "app/core/runs/run_text.h"
#include "app/os/files.h"
#include "raft/base/text.h"
#include "raft/sim/commands/setup_commands.h"

namespace app::core {

Workspace::Workspace(LoadedScript script, raft::sim::HistoryLimits limits) {
    stack_.push_back({std::make_unique<Run>(std::move(script), limits)});
}

// Defined here so that they are compiled only once.
Workspace::Workspace(Workspace&& other) noexcept = default;
Workspace& Workspace::operator=(Workspace&& other) noexcept = default;
Workspace::~Workspace() = default;

// ---- The stack ----

Run& Workspace::saved_run() const {
    return *std::find_if(stack_.rbegin(), stack_.rend(), [](const OpenRun& open) {
                return !open.run->lesson().is_scene();
            })->run;
}

static bool IsScript(const OpenRun& open) {
    return !open.run->lesson().has_origin();
}

static bool IsSandbox(const OpenRun& open) {
    return open.run->script().kind == RunKind::kSandbox;
}

std::size_t Workspace::script_index() const {
    std::size_t index = stack_.size() - 1;
    while (!IsScript(stack_[index])) index -= 1;
    return index;
}

const Run* Workspace::RunBelow(std::size_t index) const {
    return index == 0 ? nullptr : stack_[index - 1].run.get();
}

views::PlaceStack Workspace::AllPlaces() const {
    views::PlaceStack places;
    for (const OpenRun& open : stack_)
        places.insert(places.end(), open.places.begin(), open.places.end());
    return places;
}

void Workspace::FollowLook(views::Settings& settings) {
    views::Place& place = run_places().back();
    if (std::exchange(place.was_covered, false) && place.look) {
        // The class must see its slide as before. Elsewhere, a new theme is the user's preference.
        if (place.in_present_mode) settings.theme = place.look->theme;
        settings.stage_view = place.look->stage_view;
        settings.dock_view = place.look->dock_view;
    }
    place.look = {settings.theme, settings.stage_view, settings.dock_view};
}

void Workspace::ShowFailure(views::Failure failure) {
    failure_ = std::move(failure);
    OpenScreen(views::Screen::kFailure);
}

void Workspace::PresentScript() {
    for (std::size_t i = script_index(); i < stack_.size(); ++i) {
        views::Place& lowest = stack_[i].places.front();
        if (lowest.screen == views::Screen::kRun) lowest.in_present_mode = true;
    }
}

void Workspace::LeaveRun() {
    SettleRun();
    deferred_intents_.clear();
}

void Workspace::Show(OpenRun next, Placement placement) {
    constexpr std::ptrdiff_t kScriptsMax = 9;  // Beyond it, the script on screen is replaced.
    LeaveRun();
    // A lesson has no control with which the student could correct a speed.
    next.run->document().SetSpeed(HasLessonLayout(next.run->script().kind)
                                      ? raft::explain::Speed{}
                                      : run().document().playback().speed());
    run().document().Pause();
    run().lesson().lesson_runner().SetRunning(false);
    if (place().screen == views::Screen::kFailure) OpenScreen(views::Screen::kRun);
    next.places = top().places;
    const std::size_t run_count = stack_.size();
    const bool has_room = !IsScript(next) || std::ranges::count_if(stack_, IsScript) < kScriptsMax;
    if (placement != Placement::kOnTop || !has_room) {
        opening_.reset();
        load_failure_.reset();
        CloseFrom(placement == Placement::kAlone ? 0 : script_index());
    }
    PushOnStack(std::move(next));
    if (stack_.size() > run_count)
        run_places() = {Cover(stack_[run_count - 1].places.back(), views::Screen::kRun)};
}

void Workspace::CloseFrom(std::size_t index) {
    for (; stack_.size() > index; stack_.pop_back()) {
        OpenRun& closed = stack_.back();
        if (!IsSandbox(closed)) continue;
        if (!closed.run->jobs().done()) closed.run->jobs().Cancel();
        closed.run->document().Pause();
        closed.run->document().MarkNoticeOutdated();
        closed.is_introduced = false;
        closed_sandbox_ = std::move(closed);
    }
}

void Workspace::PushOnStack(OpenRun next) {
    if (IsSandbox(next)) {
        // Otherwise "Back to the sandbox" would lead from one sandbox to another.
        CloseFrom(SandboxIndex());
        closed_sandbox_.reset();
        stored_sandbox_.reset();
    }
    stack_.push_back(std::move(next));
}

std::size_t Workspace::SandboxIndex() const {
    return static_cast<std::size_t>(std::ranges::find_if(stack_, IsSandbox) - stack_.begin());
}

bool Workspace::Push(std::unique_ptr<Run> next) {
    if (next == nullptr) return false;
    Show({std::move(next)}, Placement::kOnTop);
    return true;
}

void Workspace::Return() {
    if (origin() == nullptr) return;
    if (!run().jobs().done()) run().jobs().Cancel();
    LeaveRun();
    // A reload or a restart that is being loaded must not reach the script below.
    if (opening_ && opening_->placement == Placement::kInPlace && IsScript(top())) opening_.reset();
    Run& below = *stack_[stack_.size() - 2].run;
    below.document().OnReturnFrom(run().document());
    // A counterexample has its own cluster, so no time is taken back in this one.
    if (run().lesson().is_scene() && !run().lesson().has_left_page() &&
        run().script().kind != RunKind::kCounterexample &&
        run().cluster().last_event() != below.cluster().last_event())
        below.lesson().lesson_runner().MarkReturn();
    CloseFrom(stack_.size() - 1);
}

void Workspace::ReturnTo(std::size_t index) {
    while (stack_.size() > index + 1) Return();
}

void Workspace::ReturnToRun(std::size_t index) {
    ReturnTo(index);
    OpenScreen(views::Screen::kRun);
}

raft::sim::Status Workspace::StartCluster(const raft::sim::Command& command) {
    KeepChanges(stack_.back(), autosaves_);
    const std::size_t first_closed = script_index();
    if (raft::sim::Status status = run().lesson().Do(command); !status.ok()) return status;
    // The run object itself stays, because `drive` has a reference to its history.
    OpenRun next{std::move(stack_.back().run), top().places};
    stack_.pop_back();
    opening_.reset();
    load_failure_.reset();
    deferred_intents_.clear();
    CloseFrom(first_closed);
    PushOnStack(std::move(next));
    return raft::sim::Status::Ok();
}

// ---- Time and jobs ----

const JobQueue* Workspace::pending_jobs() const {
    if (opening_) return &opening_->top().jobs();
    return run().jobs().done() ? nullptr : &run().jobs();
}

void Workspace::Advance(raft::sim::Micros elapsed, const raft::ShouldYield& deadline) {
    KeepNewActions();
    if (pending_jobs() != nullptr || !deferred_intents_.empty()) return StepJobs(deadline);
    run().Advance(elapsed);
}

void Workspace::FinishWork() {
    run().lesson().FinishStep();
    while (pending_jobs() != nullptr) StepJobs([] { return false; });
}

void Workspace::StepJobs(const raft::ShouldYield& should_yield) {
    const auto step = [&](JobQueue& jobs) { jobs.Step({.should_yield = should_yield}); };
    if (!opening_) {
        step(run().jobs());
    } else if (const Result<Done> stepped = StepOpening(step); !stepped.ok()) {
        run().document().ReportFileError(stepped.error());
    }
    while (!deferred_intents_.empty() && pending_jobs() == nullptr) {
        // The others stay deferred even if this one begins a side run.
        std::deque<views::WorkspaceIntent> intents = std::exchange(deferred_intents_, {});
        for (const views::WorkspaceIntent& intent : intents) Apply(intent);
    }
}

void Workspace::NarrateLaterScripts() {
    script_run().lesson().SetNarrates(true);
}

void Workspace::Narrate() {
    NarrateLaterScripts();
    if (load_failure_) return;
    ReturnToScript();
    LeaveRun();
    for (OpenRun& open : stack_) {
        if (IsScript(open)) open.run->Narrate();
        open.is_introduced = false;
    }
}

bool Workspace::ReturnToPage(std::size_t page) {
    if (pending_jobs() != nullptr) return false;
    ReturnToScript();
    return run().lesson().ReturnToPage(page);
}

void Workspace::Notify(const raft::explain::Notice& notice) const {
    run().document().SetNotice({.text = notice.text,
                                .tone = notice.tone,
                                .is_user_response = true,
                                .may_contain_path = true});
}

// ---- Saving ----

Result<Done> Workspace::SaveAs(const std::string& path) {
    const std::string text = SavedRunText(run());
    Result<Done> written = WriteFileAtomically(path, text);
    if (written.ok()) NoteSave(stack_.back(), {path, raft::Fnv1a(text)}, autosaves_);
    return written;
}

void Workspace::KeepNewActions() {
    if (!HasAutosave(top()) ||
        top().autosaved_revision.user_change_count != run().document().change_count())
        KeepChanges(stack_.back(), autosaves_);
}

void Workspace::AutosaveIfDue(raft::sim::Micros elapsed) {
    if (!autosaves_.Due(elapsed)) return;
    KeepChanges(stack_.back(), autosaves_);
    autosaves_.BeginWrite();
}

void Workspace::SettleRun() {
    run().lesson().FinishStep();
    KeepChanges(stack_.back(), autosaves_);
}

void Workspace::Flush() {
    SettleRun();
    autosaves_.Flush();
}

bool Workspace::has_unsaved_changes() const {
    return NeedsAutosave(top()) || autosaves_.has_unwritten_runs();
}

}  // namespace app::core
