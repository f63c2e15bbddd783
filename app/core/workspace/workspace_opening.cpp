// How a `Workspace` opens, resumes, reloads and restarts a script.

#include <algorithm>
#include <cstdint>
#include <variant>

#include "app/core/scripts/input_files.h"
#include "app/core/scripts/link.h"
#include "app/core/workspace/learning.h"
#include "app/core/workspace/open_script.h"
#include "app/core/workspace/workspace.h"
#include "app/os/files.h"
#include "raft/base/text.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/setup_commands.h"

namespace app::core {

static raft::LocalizedText ErrorIn(const std::string& path,
                                   const raft::sim::ScriptProblem& problem) {
    return raft::FormatText(_("{source}: {sentence}"),
                            {{"source", ShownPath(path)}, {"sentence", problem.message}});
}

// Whether `script` is a free run that is not from a file.
static bool IsNewCluster(const LoadedScript& script) {
    return IsFreeRun(script.kind) && script.source_text.empty();
}

// ---- Loading ----

Result<Done> Workspace::Open(Opening opening) {
    opening_ = std::move(opening);
    return StepOpening(&JobQueue::RunInitialSlices);
}

Result<Done> Workspace::StepOpening(const std::function<void(JobQueue&)>& step) {
    JobQueue& jobs = opening_->top().jobs();
    step(jobs);
    if (!jobs.done()) return Done{};
    if (opening_->load_side_run && !jobs.failure()) {
        opening_->side_run = opening_->next.run->MakeSideRun();
        std::exchange(opening_->load_side_run, {})(opening_->top());
        return StepOpening(step);
    }
    Opening loaded = *std::exchange(opening_, std::nullopt);
    if (jobs.failure()) {
        if (!loaded.on_failure) return Error{*jobs.failure()};
        loaded.on_failure(*this, *jobs.failure());
        return Done{};
    }
    OpenRun& next = loaded.next;
    if (const auto& problem = next.run->document().script_problem();
        problem && next.autosave.id != 0 && next.run->script().is_resumed) {
        if (next.run->script().kind == RunKind::kSandbox) stored_sandbox_.reset();
        // The valid part becomes a new run, so it never takes the place of the whole.
        Open(TruncateBeforeLine(next.run->script(), problem->line_number,
                                ErrorIn(autosaves_.PathOf(next.autosave.id), *problem)));
        return Done{};
    }
    NoteLoaded(next);
    if (const LoadedScript& script = next.run->script(); !script.is_resumed)
        untold_warnings_ = script.warnings;
    next.run->lesson().SetNarrates(run().lesson().narrates());
    Show(std::move(next), loaded.placement);
    // A side run returns to its page, and not to the screen from which a link has opened both.
    if (loaded.side_run) OpenScreen(views::Screen::kRun);
    Push(std::move(loaded.side_run));
    if (loaded.on_shown) loaded.on_shown(*this);
    return Done{};
}

void Workspace::CancelOpening() {
    opening_.reset();
    load_failure_.reset();
    deferred_intents_.clear();
    if (!run().jobs().done()) run().jobs().Cancel();
    run().lesson().FinishStep();
}

OpenRun Workspace::NewRun(LoadedScript script) const {
    OpenRun next{std::make_unique<Run>(Document({}, nullptr), script_run().lesson().narrates())};
    if (IsSavedRun(script.source_text))
        next.file = {script.file_path, raft::Fnv1a(script.source_text)};
    // A new sandbox waits, so that nobody misses the first election.
    if (!script.is_resumed && !IsNewCluster(script)) next.run->document().Play();
    next.run->Begin(std::move(script));
    return next;
}

Result<Opening> Workspace::OpeningOfAutosave(const Autosave& autosave) {
    OpenedScript opened = OpenAutosave(autosave, autosaves_.PathOf(autosave.record.id));
    if (const auto* error = std::get_if<Error>(&opened)) return *error;
    if (const auto* damaged = std::get_if<DamagedScript>(&opened)) {
        Open(*damaged);
        return Error{damaged->error};
    }
    Opening opening{NewRun(std::get<LoadedScript>(std::move(opened)))};
    AttachAutosave(opening.next, autosave.record);
    return opening;
}

void Workspace::Load(OpenRun next, Placement placement) {
    // Only the jobs of a link can fail.
    (void)Open(Opening{std::move(next), placement});
}

// ---- Opening ----

// Whether `attempt` fits `script`, which is a challenge.
static bool IsAttemptAt(const LoadedScript& attempt, const LoadedScript& script) {
    constexpr auto kCommand = &raft::sim::Script::Line::command;
    return attempt.challenge != nullptr &&
           std::ranges::equal(attempt.challenge->start.lines, script.script.lines, {}, kCommand,
                              kCommand) &&
           attempt.challenge->HasSameGoals(*script.challenge);
}

void Workspace::QueueLatestAttempt(OpenRun& next) {
    const LoadedScript& script = next.run->script();
    if (script.kind != RunKind::kChallenge) return;
    SettleRun();  // The attempt may be on screen.
    for (const AutosaveRecord& record : autosaves_.List()) {
        if (record.origin_title.english() != script.title.english()) continue;
        const auto autosave = autosaves_.Read(record.id);
        if (!autosave.ok()) continue;
        const OpenedScript opened = OpenAutosave(autosave.value(), autosaves_.PathOf(record.id));
        const auto* const attempt = std::get_if<LoadedScript>(&opened);
        if (attempt == nullptr || !IsAttemptAt(*attempt, script)) continue;
        next.run->jobs().AppendAction(
            [&run = *next.run, saved_run = attempt->script] { run.ReplaceHistory(saved_run); });
        return AttachAutosave(next, record);
    }
}

void Workspace::Open(OpenedScript opened, Placement placement,
                     const raft::course::StudentProgress& progress, bool starts_afresh) {
    if (const auto* error = std::get_if<Error>(&opened))
        return run().document().ReportFileError(error->message);
    if (auto* damaged = std::get_if<DamagedScript>(&opened)) {
        run().document().Pause();
        load_failure_ = std::move(*damaged);
        return;
    }
    OpenRun next = NewRun(std::get<LoadedScript>(std::move(opened)));
    const LoadedScript& script = next.run->script();
    if (!starts_afresh) QueueLatestAttempt(next);
    const auto left_at = RecordsAnswers(script.kind) && !starts_afresh
                             ? PlaceIn(script, progress)
                             : raft::course::StudentProgress::Place();
    if (left_at.page > 1) {
        next.run->lesson().lesson_runner().SetAnswers(left_at.answers);
        next.run->jobs().ResumeAt(next.run->ExistingPage(left_at.page));
    }
    Load(std::move(next), placement);
}

void Workspace::Open(const views::OpenScenario& request,
                     const raft::course::StudentProgress& progress) {
    // A series of exercises keeps the way back to where it began, such as an exam.
    const bool is_next_exercise =
        run().script().kind == RunKind::kExercise && request.path.starts_with(kPracticePrefix);
    const Placement placement = request.is_on_top  ? Placement::kOnTop
                                : is_next_exercise ? Placement::kInPlace
                                                   : Placement::kAlone;
    Open(request.script_text.empty() ? OpenChosenScript(request.path)
                                     : OpenScriptText(request.path, request.script_text),
         placement, progress);
}

void Workspace::OpenDropped(const std::vector<std::string>& paths,
                            const raft::course::StudentProgress& progress) {
    const auto open_files = [&]() -> OpenedScript {
        if (paths.size() == 1 || paths[0].ends_with(".raft")) return OpenChosenScript(paths[0]);
        const auto script = ReadAsScript(paths);
        if (!script.ok()) return Error{script.error()};
        return OpenScriptText("trace.raft", script.value());
    };
    OpenedScript opened = open_files();
    // A file that cannot be opened leaves the user where they are.
    if (!std::holds_alternative<Error>(opened)) OpenScreen(views::Screen::kRun);
    Open(std::move(opened), Placement::kAlone, progress);
}

void Workspace::Resume(AutosaveId id) {
    const auto is_wanted = [id](const OpenRun& open) {
        return open.autosave.id == id && HasAutosave(open);
    };
    if (const auto open = std::ranges::find_if(stack_, is_wanted); open != stack_.end())
        return ReturnToRun(static_cast<std::size_t>(open - stack_.begin()));
    if (closed_sandbox_ && is_wanted(*closed_sandbox_)) return OpenSandbox();
    const auto autosave = autosaves_.Read(id);
    if (!autosave.ok()) return run().document().ReportFileError(autosave.error());
    auto opening = OpeningOfAutosave(autosave.value());
    if (opening.ok()) return Load(std::move(opening.value().next), Placement::kAlone);
    if (!load_failure_) run().document().ReportFileError(opening.error());
}

// ---- Reloading ----

// Whether the script of `open` is from a file that Save has not written. Only a saved run opens as
// a free run, which spares each frame the checksum of a text that may have megabytes.
static bool HasWrittenScript(const OpenRun& open) {
    const LoadedScript& script = open.run->script();
    return !script.file_path.empty() && !IsFreeRun(script.kind);
}

const std::string& Workspace::watched_path() const {
    if (load_failure_) return load_failure_->valid_prefix.file_path;
    const OpenRun& open = open_script();
    return HasWrittenScript(open) ? open.run->script().file_path : open.file.path;
}

// Returns the page at which `next`, a new version of the script of `old`, is to open; 0 for none.
static std::size_t SamePageIn(const Run& next, const Run& old) {
    const raft::course::LessonRunner& lesson_runner = old.lesson().lesson_runner();
    if (!lesson_runner.active() || lesson_runner.ended())
        return raft::course::LessonRunner(old.script().script).active() ? kLinkLastPage : 0;
    // Beyond its last page, a lecture would no longer be presented.
    return next.ExistingPage(old.narration().page);
}

void Workspace::ReloadFile() {
    const std::string path = watched_path();
    if (load_failure_) return Open(OpenScript(path));
    raft::LocalizedText& mistake = stack_[script_index()].file_mistake;
    auto loaded = LoadScript(path);
    mistake = loaded.ok() ? raft::LocalizedText() : loaded.error();
    if (!loaded.ok()) return;
    LoadedScript& script = loaded.value();
    const bool is_unchanged = HasWrittenScript(open_script())
                                  ? script.source_text == script_run().script().source_text
                                  : IsSavedRun(script.source_text);  // Saving causes no reload.
    if (is_unchanged) return;
    auto problem = raft::sim::CheckScript(script.script, raft::sim::kQuickCheckEvents);
    if (!problem) problem = raft::sim::CheckScenes(script.script, raft::sim::kQuickCheckEvents);
    if (problem) {
        mistake = ErrorIn(path, *problem);
        return;
    }

    OpenRun next = NewRun(std::move(script));
    next.panels = panels();
    next.is_introduced = true;  // An author who saves the file stays in the same mode and tab.
    if (const std::size_t page = SamePageIn(*next.run, script_run()); page > 1)
        next.run->jobs().ResumeAt(page);
    Load(std::move(next), Placement::kInPlace);
}

// ---- Starting again ----

// Returns a cluster that begins with `start`, and has the seed and current options of `run`.
static LoadedScript NewClusterLike(const Run& run, const raft::sim::MakeCluster& start) {
    namespace sim = raft::sim;
    const sim::Cluster& cluster = run.cluster();
    std::vector<sim::Command> commands =
        sim::CommandsToReach(sim::ChosenOptions(cluster.simulation()), start.initial_membership);
    commands.insert(commands.begin(), {sim::SetSeed{cluster.seed()}, start});
    return NewClusterScript(commands, run.script().kind);
}

void Workspace::Resize(std::uint32_t voter_count) {
    const raft::sim::MakeCluster start{{.voter_count = voter_count}};
    if (auto error = run().lesson().RejectionReason(start); !error.empty())
        return run().document().ReportError(std::move(error));
    OpenRun next = NewRun(NewClusterLike(run(), start));
    if (run().document().playback().playing()) next.run->document().Play();
    Load(std::move(next), Placement::kInPlace);
}

void Workspace::Restart() {
    const Run& old = script_run();
    LoadedScript script = old.script();
    // Neither a saved attempt nor a run with another seed is the challenge as it was written.
    if (script.challenge != nullptr && !script.challenge->link.empty() &&
        (script.kind != RunKind::kChallenge || script.seed))
        script = LoadScript(script.challenge->link).value();
    if (IsNewCluster(script)) script = NewClusterLike(old, {old.cluster().initial_membership()});
    const bool plays = old.document().playback().playing() && script.challenge == nullptr;
    OpenRun next = NewRun(std::move(script));
    plays ? next.run->document().Play() : next.run->document().Pause();
    if (old.script().challenge != nullptr && old.document().has_actions()) {
        next.run->jobs().AppendAction([&document = next.run->document()] {
            document.MarkAsOwn();  // It is now the latest attempt, which a later visit resumes.
            document.SetNotice({_("Your earlier attempt is in Menu > Recent work.")});
        });
    }
    Load(std::move(next), Placement::kInPlace);
}

}  // namespace app::core
