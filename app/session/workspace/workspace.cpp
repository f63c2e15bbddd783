// The stack of open work, and the jobs between frames.

#include "app/session/workspace/workspace.h"

#include <algorithm>
#include <span>

#include "app/session/scripts/link.h"
#include "raft/sim/script/setup_commands.h"

namespace app::session {

Workspace::Workspace(LoadedScript script, raft::sim::HistoryLimits limits) {
    auto first = std::make_unique<Run>(std::move(script), limits);
    stack_.push_back(&recent_->Add(std::make_unique<Work>(std::move(first))));
    work().Open();
}

// Defined here so that they are compiled only once.
Workspace::Workspace(Workspace&& other) noexcept = default;
Workspace& Workspace::operator=(Workspace&& other) noexcept = default;
Workspace::~Workspace() = default;

// ---- The stack ----

Work& Workspace::saved_work() const {
    return **std::find_if(stack_.rbegin(), stack_.rend(),
                          [](const Work* open) { return !open->run().lesson().is_scene(); });
}

static bool IsScript(const Work* work) {
    return !work->run().lesson().has_origin();
}

Work& Workspace::script_work() const {
    return **std::find_if(stack_.rbegin(), stack_.rend(), IsScript);
}

const Run* Workspace::OpenRunBelow(const Run& above) const {
    const auto found =
        std::ranges::find_if(stack_, [&](const Work* open) { return &open->run() == &above; });
    return found == stack_.begin() ? nullptr : &found[-1]->run();
}

bool Workspace::IsOpen(std::size_t run_id) const {
    return std::ranges::any_of(
        stack_, [&](const Work* open) { return open->run().document().id() == run_id; });
}

bool Workspace::IsOpen(const Work& wanted) const {
    return std::ranges::count(stack_, &wanted) > 0;
}

void Workspace::LeaveRun() {
    run().lesson().FinishStep();
    recent_->RestoreLostAutosaves();
    deferred_intents_.clear();
}

void Workspace::MarkTopUsed() {
    // The next start resumes the stored work that was used last, which should be an open one.
    const auto stored =
        std::find_if(stack_.rbegin(), stack_.rend(), std::mem_fn(&Work::is_storable));
    if (stored != stack_.rend()) recent_->MarkUsed(**stored);
    recent_->MarkUsed(work());
}

// Whether the user may have replaced `closed` by mistake, and so is offered the way back.
static bool MayBeMissed(const Work& closed, const Work& next) {
    if (!closed.is_storable()) return false;
    const LoadedScript& script = closed.run().script();
    if (SourceOf(script) == SourceOf(next.run().script())) return true;  // As after Start over.
    // Moving on from one lesson to the next is no mistake.
    return closed.effort() >=
           (RecordsAnswers(next.run().script().kind) ? Effort::kOwnRun : Effort::kAnswers);
}

void Workspace::Show(Work& next, Placement placement) {
    constexpr std::ptrdiff_t kScriptsMax = 9;  // Beyond it, the script on screen is replaced.
    ReturnTo(next);
    if (&work() != &next) next.run().document().CopySpeedFrom(run().document());
    const bool has_room = !IsScript(&next) || std::ranges::count_if(stack_, IsScript) < kScriptsMax;
    if (placement == Placement::kOnTop && has_room && &work() != &next) {
        run().document().Pause();
        run().lesson().narrator().SetRunning(false);
        // A side run is resumed through its page, even if that is the first.
        if (!IsScript(&next) && IsScript(&work()) && !run().is_unchanged_since_link())
            work().Keep();
        next.SetOrigin(work().is_storable() ? work().id() : work().origin_id());
    } else {
        if (&work() != &next) ReturnToScript();
        opening_.reset();
        load_failure_.reset();
        next.SetOrigin(placement == Placement::kAlone ? 0 : work().origin_id());
        const auto first = placement == Placement::kAlone ? stack_.begin() : stack_.end() - 1;
        for (Work* const closed : std::span(first, stack_.end())) {
            if (closed == &next) continue;
            closed->Close();
            if (MayBeMissed(*closed, next)) previous_work_id_ = closed->id();
        }
        stack_.erase(first, stack_.end());
    }
    stack_.push_back(&next);
    next.Open();
    MarkTopUsed();
    recent_->Trim(stack_);
}

bool Workspace::Push(std::unique_ptr<Run> next) {
    if (next == nullptr) return false;
    LeaveRun();
    Show(recent_->Add(std::make_unique<Work>(std::move(next))), Placement::kOnTop);
    return true;
}

void Workspace::Return() {
    if (origin() == nullptr) return;
    if (!run().jobs().done()) run().jobs().Cancel();
    LeaveRun();
    // A reload or a restart that is being loaded must not reach the script below.
    if (opening_ && opening_->destination.change != Destination::Change::kNone && IsScript(&work()))
        opening_.reset();
    Work& closed = work();
    stack_.pop_back();
    work().OnReturnFrom(closed.run());
    const LessonPlayer& lesson = closed.run().lesson();
    // A counterexample has its own cluster, so no time is taken back in this one.
    if (lesson.is_scene() && !lesson.has_left_page() &&
        closed.run().script().kind != RunKind::kCounterexample &&
        closed.run().cluster().last_event() != run().cluster().last_event())
        run().lesson().narrator().MarkReturn();
    closed.Close();
    MarkTopUsed();
}

void Workspace::ReturnTo(const Work& wanted) {
    while (IsOpen(wanted) && &work() != &wanted) Return();
}

raft::sim::Status Workspace::StartCluster(const raft::sim::Command& command,
                                          std::optional<std::uint64_t> seed) {
    // The run object itself becomes the sandbox, because `drive` has a reference to its history.
    std::unique_ptr<Run> sandbox = work().ExchangeRun(run().Copy());
    if (seed) (void)sandbox->history().Do(raft::sim::SetSeed{*seed});
    if (raft::sim::Status status = sandbox->lesson().Do(command); !status.ok()) {
        work().ExchangeRun(std::move(sandbox));
        return status;
    }
    ShowLoaded(std::move(sandbox), {Placement::kInPlace});
    return raft::sim::Status::Ok();
}

// ---- Time and jobs ----

const JobQueue* Workspace::pending_jobs() const {
    if (opening_) return &opening_->top().jobs();
    return run().jobs().done() ? nullptr : &run().jobs();
}

void Workspace::Advance(raft::sim::Micros elapsed) {
    KeepAsPrevious(work().TakeReplacedExample());
    if (pending_jobs() != nullptr || !deferred_intents_.empty()) return StepJobs(FrameDeadline());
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
        std::deque<views::SessionIntent> intents = std::exchange(deferred_intents_, {});
        for (const views::SessionIntent& intent : intents) Apply(intent);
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
    for (const Work* const open : stack_) {
        if (!IsScript(open)) continue;
        open->run().Narrate();
        open->run().lesson().ResumePages();
    }
}

bool Workspace::ReturnToPage(std::size_t page) {
    if (pending_jobs() != nullptr) return false;
    ReturnToScript();
    return run().lesson().ReturnToPage(page);
}

void Workspace::Notify(const raft::sim::Notice& notice) const {
    run().document().SetNotice({.text = notice.text,
                                .tone = notice.tone,
                                .is_user_response = true,
                                .may_contain_path = true});
}

// ---- Saving ----

void Workspace::KeepAsPrevious(std::unique_ptr<Run> copy) {
    if (copy == nullptr) return;
    copy->document().AssignNewId();
    Work& kept = recent_->Add(std::make_unique<Work>(std::move(copy)));
    kept.MarkSaved({});
    kept.Close();
    previous_work_id_ = kept.id();
    MarkTopUsed();
}

void Workspace::KeepActions() {
    if (!script_run().has_actions()) return;
    KeepAsPrevious(script_run().Copy());
    script_work().NoteThatFileMayHaveMore();
}

void Workspace::Flush() {
    run().lesson().FinishStep();
    KeepAsPrevious(work().TakeReplacedExample());
    recent_->Flush();
}

bool Workspace::HasWork() const {
    return recent_->FindIf([](const Work& one) {
        return one.effort() != Effort::kNone &&
               (one.has_unsaved_changes() || one.run().has_actions());
    }) != nullptr;
}

}  // namespace app::session
