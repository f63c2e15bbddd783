// The stack of open runs, the jobs between frames, and opening scripts.

#include "app/session/workspace/workspace.h"

#include <algorithm>
#include <variant>

#include "app/session/scripts/input_files.h"
#include "app/session/workspace/session_file.h"
#include "raft/base/text.h"
#include "raft/sim/events/describe.h"

namespace app::session {

Workspace::Workspace(LoadedScript script, raft::sim::HistoryLimits limits) {
    open_runs_.push_back(std::make_unique<Run>(std::move(script), std::move(limits)));
}

// Defined here so that they are compiled only once.
Workspace::Workspace(Workspace&& other) noexcept = default;
Workspace& Workspace::operator=(Workspace&& other) noexcept = default;
Workspace::~Workspace() = default;

// ---- The stack ----

Run& Workspace::saved_run() const {
    return **std::find_if(open_runs_.rbegin(), open_runs_.rend(),
                          [](const auto& open) { return !open->lesson().is_scene(); });
}

Run& Workspace::script_run() const {
    return **std::find_if(open_runs_.rbegin(), open_runs_.rend(),
                          [](const auto& open) { return !open->lesson().has_origin(); });
}

const Run* Workspace::OpenRunBelow(const Run& above) const {
    const auto found = std::ranges::find(open_runs_, &above, &std::unique_ptr<Run>::get);
    return found == open_runs_.begin() ? nullptr : found[-1].get();
}

bool Workspace::IsOpen(std::size_t run_id) const {
    return std::ranges::any_of(open_runs_,
                               [&](const auto& open) { return open->document().id() == run_id; });
}

std::size_t Workspace::depth() const {
    const auto is_script = [](const auto& open) { return !open->lesson().has_origin(); };
    return static_cast<std::size_t>(std::ranges::count_if(open_runs_, is_script)) - 1;
}

void Workspace::LeaveRun() {
    KeepWhatIfRun();
    comparison_.Discard();
    deferred_intents_.clear();
    if (save_) save_(*this);
}

bool Workspace::Push(std::unique_ptr<Run> next) {
    if (next == nullptr) return false;
    LeaveRun();
    run().document().Pause();
    run().lesson().narrator().SetRunning(false);
    next->document().CopySpeedFrom(run().document());
    open_runs_.push_back(std::move(next));
    return true;
}

std::unique_ptr<Run> Workspace::Pop() {
    if (!run().jobs().done()) run().jobs().Cancel();
    LeaveRun();
    std::unique_ptr<Run> closed = std::move(open_runs_.back());
    open_runs_.pop_back();
    run().document().OnReturnFrom(closed->document());
    return closed;
}

void Workspace::Return() {
    if (origin() == nullptr) return;
    std::unique_ptr<Run> closed = Pop();
    const LessonPlayer& lesson = closed->lesson();
    // A counterexample has its own cluster, so no time is taken back in this one.
    if (lesson.is_scene() && !lesson.has_left_page() &&
        closed->script().kind != RunKind::kCounterexample &&
        closed->cluster().last_event() != run().cluster().last_event())
        run().lesson().narrator().MarkReturn();
    const raft::LocalizedText step = UndoLabelForOpening(script_run().script());
    if (!lesson.has_origin()) RetireLaterRuns(step);
    Keep(std::move(closed), step, /*is_wanted=*/false);
}

void Workspace::ReturnToScript() {
    while (run().lesson().has_origin()) Return();
}

void Workspace::Replace(std::unique_ptr<Run> next, Placement placement,
                        const raft::LocalizedText& step) {
    ReturnToScript();
    LeaveRun();
    opening_.reset();
    load_failure_.reset();
    next->document().CopySpeedFrom(run().document());
    std::unique_ptr<Run> closed = std::exchange(open_runs_.back(), std::move(next));
    const raft::LocalizedText label = step.empty() ? UndoLabelForOpening(run().script()) : step;
    std::vector<std::unique_ptr<Run>> below;
    if (placement == Placement::kAlone) {
        below.swap(open_runs_);
        open_runs_.push_back(std::move(below.back()));
        below.pop_back();
    }
    RetireLaterRuns(label);
    for (std::unique_ptr<Run>& other : below) {
        const bool is_wanted = other->worth_saving();
        Keep(std::move(other), label, is_wanted);
    }
    // What an edit has replaced is always kept, so that Undo takes the edit back.
    const bool is_wanted =
        !step.empty() || closed->worth_saving() || run().script().is_edited_in_app;
    Keep(std::move(closed), label, is_wanted);
    DropOlderCopies();
}

raft::sim::Status Workspace::StartCluster(const raft::sim::Command& command) {
    // The run object itself becomes the sandbox, because `drive` has a reference to its history.
    std::unique_ptr<Run> unchanged = run().Copy();
    RAFT_RETURN_IF_ERROR(run().lesson().Do(command));
    Replace(std::exchange(open_runs_.back(), std::move(unchanged)), Placement::kInPlace,
            raft::sim::SentenceOf(command));
    return raft::sim::Status::Ok();
}

// ---- Time and jobs ----

const JobQueue* Workspace::pending_jobs() const {
    if (opening_) return &opening_->top().jobs();
    return run().jobs().done() ? nullptr : &run().jobs();
}

void Workspace::Advance(raft::sim::Micros elapsed) {
    if (pending_jobs() != nullptr || !deferred_intents_.empty()) return StepJobs(FrameDeadline());
    run().Advance(elapsed);
}

void Workspace::FinishWork() {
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
    for (const auto& open : open_runs_) {
        if (!open->lesson().has_origin()) open->Narrate();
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

// ---- Opening ----

Result<Done> Workspace::Open(Opening opening) {
    opening_ = std::move(opening);
    return StepOpening(&JobQueue::RunInitialSlices);
}

Result<Done> Workspace::StepOpening(const std::function<void(JobQueue&)>& step) {
    JobQueue& jobs = opening_->top().jobs();
    step(jobs);
    if (!jobs.done()) return Done{};
    if (opening_->load_side_run && !jobs.failure()) {
        opening_->side_run = opening_->run->MakeSideRun();
        std::exchange(opening_->load_side_run, {})(opening_->top());
        return StepOpening(step);
    }
    Opening loaded = *std::exchange(opening_, std::nullopt);
    if (jobs.failure()) return Error{*jobs.failure()};
    const Document& document = loaded.run->document();
    if (const auto& problem = document.script_problem();
        problem && document.script().saved_session && !loaded.run->is_unchanged_since_link()) {
        const raft::LocalizedText sentence = raft::FormatText(
            _("{source}: {sentence}"),
            {{"source", document.script().path_or_id}, {"sentence", problem->message}});
        Open(TruncateBeforeLine(document.script(), problem->line_number, sentence));
        load_failure_->run_id = document.id();
        return Done{};
    }
    constexpr std::size_t kDepthMax = 8;  // Beyond it, only the script on screen is replaced.
    loaded.run->lesson().SetNarrates(run().lesson().narrates());
    if (loaded.placement == Placement::kOnTop && depth() < kDepthMax) {
        RetireLaterRuns(UndoLabelForOpening(document.script()));
        Push(std::move(loaded.run));
    } else {
        Replace(std::move(loaded.run), loaded.placement);
    }
    Push(std::move(loaded.side_run));
    return Done{};
}

void Workspace::LoadInBackground(LoadedScript script, Placement placement, std::size_t page) {
    auto next = std::make_unique<Run>(Document({}, nullptr), script_run().lesson().narrates());
    if (!script.saved_session) next->document().Play();  // The script may pause playback again.
    next->Begin(std::move(script));
    if (page > 1) next->jobs().SeekPage(page);
    (void)Open(Opening{std::move(next), placement});  // Only the jobs of a link can fail.
}

void Workspace::Open(OpenedScript opened, Placement placement, std::size_t page) {
    if (const auto* error = std::get_if<Error>(&opened))
        return run().document().ReportFileError(error->message);
    if (auto* damaged = std::get_if<DamagedScript>(&opened)) {
        run().document().Pause();
        load_failure_ = {std::move(*damaged)};
        return;
    }
    auto& script = std::get<LoadedScript>(opened);
    RestoreProgress(script);
    // A line may still fail when it is executed.
    LoadInBackground(std::move(script), placement, page);
}

void Workspace::OpenDropped(const std::vector<std::string>& paths) {
    if (paths.size() == 1 || paths[0].ends_with(".raft"))
        return Apply(views::OpenScenario{paths[0]});
    const auto script = ReadAsScript(paths);
    if (!script.ok()) return run().document().ReportFileError(script.error());
    Apply(views::OpenScenario{.path = "trace.raft", .script_text = script.value()});
}

bool Workspace::ReloadScript(LoadedScript script) {
    const auto& answers = script_run().lesson().narrator().answers();
    const auto is_given = [](const AnswerRecord& answer) {
        return answer.is_correct || answer.choice_index.has_value();
    };
    if (script_run().document().modified() || run().document().modified() ||
        std::ranges::any_of(answers, is_given)) {
        deferred_reload_ = std::move(script);
        return false;
    }
    deferred_reload_.reset();
    LoadInBackground(std::move(script), Placement::kInPlace, script_run().narration().page);
    return true;
}

void Workspace::Restart() {
    Run& current = script_run();
    const LoadedScript& script = current.script();
    if (deferred_reload_ && deferred_reload_->path_or_id == script.path_or_id) {
        return LoadInBackground(*std::exchange(deferred_reload_, std::nullopt), Placement::kInPlace,
                                current.narration().page);
    }
    if (!script.saved_session && !current.document().starts_from_cluster_copy()) {
        LoadedScript copy = script;
        copy.homework.session_id = 0;
        copy.predecessor = {};
        // Actions do not survive a restart, so a file that has any is another run's.
        if (copy.user_file && copy.user_file->text_hash != raft::Fnv1a(copy.source_text)) {
            if (current.document().modified()) copy.user_file->text_hash = 0;
            if (!copy.is_edited_in_app) copy.user_file.reset();
        }
        return LoadInBackground(std::move(copy), Placement::kInPlace);
    }
    // Reopen the original scenario if it is known; otherwise rewind.
    if (script.saved_session && !script.saved_session->scenario_source.empty())
        return Open(OpenChosenScript(script.saved_session->scenario_source), Placement::kInPlace);
    if (const auto rewind = current.jobs().Parse("goto start")) current.jobs().Do(*rewind);
}

void Workspace::AppendToError(const raft::LocalizedText& suffix) {
    raft::sim::Notice notice = run().document().notice();
    raft::LocalizedText& sentence = load_failure_ ? load_failure_->script.error : notice.text;
    sentence = raft::FormatText(_("{sentence}{more}"), {{"sentence", sentence}, {"more", suffix}});
    run().document().SetNotice(std::move(notice));
}

}  // namespace app::session
