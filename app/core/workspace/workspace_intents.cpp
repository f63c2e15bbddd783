// When and how a `Workspace` carries out each of its intents.

#include <algorithm>
#include <memory>
#include <string>
#include <variant>

#include "app/core/workspace/workspace.h"
#include "raft/base/check.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"

namespace app::core {

// Whether the document's own undo stack has a step, and the lesson allows it on this page.
static bool CanStepWithin(Run& run, bool redo) {
    const UndoStack& steps = run.document().undo_stack();
    return (redo ? steps.can_redo() : steps.can_undo()) &&
           run.lesson().RejectionReason(raft::sim::Undo{}).empty();
}

raft::LocalizedText Workspace::UndoOrRedoText(bool redo) const {
    if (!CanStepWithin(run(), redo)) return {};
    const UndoStack& steps = run().document().undo_stack();
    return redo ? steps.redo_text() : steps.undo_text();
}

// Has one overload for each alternative of `views::WorkspaceIntent`.
struct Workspace::IntentHandler {
    using Command = raft::sim::Command;
    using GoTo = raft::sim::GoTo;
    using Navigation = views::PageRequest::Kind;

    Workspace& workspace;
    Run& run = workspace.run();  // When the intent arrived.
    Document& document = run.document();
    LessonPlayer& lesson = run.lesson();

    [[nodiscard]] bool narrating() const { return lesson.lesson_runner().active(); }

    // ---- Commands ----

    void operator()(const views::RunCommandText& typed) const {
        if (const auto command = run.jobs().Parse(typed.text)) (*this)(*command);
    }
    void operator()(const Command& command) const {
        if (KindOf(command) == raft::sim::CommandKind::kQuestion) return Execute(command);
        if (command.Is<raft::sim::Undo>() && lesson.lesson_runner().HasTaskActions(run.history()))
            return run.jobs().UndoInTask();
        const bool is_redo = command.Is<raft::sim::Redo>();
        if (const auto* attempt = lesson.lesson_runner().RewoundAttempt(run.history());
            is_redo && attempt != nullptr)
            return run.jobs().ReplayTask(attempt->commands);
        lesson.FinishWayToSlide();
        if (lesson.lesson_runner().IsRequestedAction(command, run.cluster()))
            return lesson.NextPage();
        if (auto error = lesson.RejectionReason(command); !error.empty())
            return document.ReportError(std::move(error));
        if (command.Is<raft::sim::MakeCluster>())
            return static_cast<void>(workspace.StartCluster(command));
        switch (lesson.activity()) {
            case Activity::kOnPage:
            case Activity::kInScene:
                return ExecuteInSideRun(command);
            case Activity::kOnCaption:
                return LeavesDemonstration(command) ? ExecuteInSideRun(command) : Execute(command);
            case Activity::kInSideRun:
            case Activity::kFree:
            case Activity::kInTask:
                return Execute(command);
        }
    }

    // Returns whether `command` begins a side run of a built-in scenario. An action on a "Try it"
    // page does not, because a side run would hide the instructions. Nor does a changed rule or
    // option, with which the reader may want to watch the rest of the script.
    [[nodiscard]] bool LeavesDemonstration(const Command& command) const {
        return IsAction(command) && !command.Is<raft::sim::SetBug, raft::sim::SetOption>() &&
               lesson.IsDemonstration() && lesson.lesson_runner().AllowsSideRun() &&
               !lesson.narration().is_invitation;
    }

    // Executes a command that the lesson has allowed.
    void Execute(const Command& command, const JobQueue::OnError& on_error = {}) const {
        const bool is_redo = command.Is<raft::sim::Redo>();
        const bool undo_or_redo = is_redo || command.Is<raft::sim::Undo>();
        const raft::sim::Position position = run.history().position();
        const auto undone = document.undo_stack().NextUndone(run.history());
        const bool replaces_undone = IsAction(command) && undone && undone->position == position;
        if (!undo_or_redo && !replaces_undone &&
            KindOf(command) != raft::sim::CommandKind::kQuestion)
            lesson.DiscardUndoneFuture();
        const auto step = undo_or_redo ? workspace.UndoOrRedoText(is_redo) : raft::LocalizedText();
        const raft::sim::BranchId branch = run.history().branch();
        run.jobs().Do(command, on_error);
        // A jump to another branch needs a reason, unless the step had made the one that is left.
        const auto& branches = run.history().branches();
        if (!step.empty() && !is_redo && run.history().branch() != branch &&
            !branches[branch].is_pruned) {
            document.SetNotice(
                {raft::FormatText(_("Undone on another branch: {step}"), {{"step", step}})});
        }
        // The picture does not show what happened to an action that lies ahead, or to a bookmark.
        if (!step.empty() && run.history().position() == position &&
            document.notice().text.empty()) {
            if (!is_redo) lesson.DiscardUndoneFuture();  // The timeline would still show it.
            document.SetNotice({raft::FormatText(
                is_redo ? _("Redone: {step}") : _("Undone: {step}"), {{"step", step}})});
        }
        if (IsAction(command) && run.history().position().action_count > position.action_count) {
            // A task depends on its held timers.
            if (!lesson.ProtectsPages()) document.ReleaseScriptTimers(true);
        }
        run.jobs().RunInitialSlices();
    }

    void ExecuteInSideRun(const Command& command) const {
        RAFT_CHECK(workspace.Push(run.MakeSideRun()));
        const IntentHandler side_run{workspace};
        // A student sees the consequences at once; a presenter steps through them.
        if (IsAction(command) && HasLessonLayout(run.script().kind)) side_run.document.Play();
        // Shared, because a long command may fail after this call.
        const auto refusal = std::make_shared<raft::LocalizedText>();
        side_run.Execute(command, [refusal](const raft::LocalizedText& why) { *refusal = why; });
        if (refusal->empty()) return;
        // A command that was refused leaves the page as it was.
        workspace.Return();
        document.ReportError(*refusal);
    }

    // ---- Playback ----

    void operator()(views::Play /*intent*/) const {
        // Play runs a slide's cluster.
        if (!lesson.InLesson() && lesson.ProtectsPages() &&
            lesson.lesson_runner().AllowsSideRun()) {
            workspace.Push(run.MakeSideRun());
            return workspace.run().document().Play();
        }
        // In a scenario it plays to the next text, and after the last one it goes on.
        if (lesson.activity() == Activity::kOnCaption &&
            lesson.narration().state == raft::course::Narration::State::kWaiting)
            lesson.TurnPage({Navigation::kNext});
        if (narrating()) return lesson.lesson_runner().SetRunning(true);
        // The user has had time to read it, and it may not stay true.
        if (!run.playing()) document.MarkNoticeOutdated();
        document.Play();
    }
    void operator()(views::Pause /*intent*/) const {
        narrating() ? lesson.lesson_runner().Pause() : document.Pause();
    }
    void operator()(const views::SetSpeed& set) const { document.SetSpeed(set.speed); }
    void operator()(const views::StepForward& step) const {
        lesson.DiscardUndoneFuture();
        lesson.StepForward(step.size);
    }
    void operator()(const views::StepBack& step) const {
        lesson.DiscardUndoneFuture();
        lesson.StepBack(step.size);
    }
    void operator()(const views::StepToNext& step) const {
        lesson.DiscardUndoneFuture();
        if (lesson.ProtectsPages()) return (*this)(Command(raft::sim::StepOnce{step.unit, 1}));
        document.Pause();
        document.MarkNoticeOutdated();
        run.jobs().StepTo(step.unit);
        run.jobs().RunInitialSlices();
    }
    void operator()(const views::GoToTime& seek) const {
        lesson.DiscardUndoneFuture();
        if (!lesson.ProtectsPages()) return document.Scrub(seek.at_us);
        (*this)(Command(GoTo{.at = std::max<raft::sim::Micros>(seek.at_us, 0)}));
    }
    void operator()(const views::GoToEvent& seek) const {
        (*this)(Command(GoTo{.kind = GoTo::Kind::kEvent, .event = seek.event_id}));
    }

    void operator()(views::GoBackToMistake /*intent*/) const {
        const raft::course::Standing* const standing = document.Standing();
        if (standing == nullptr || standing->state != raft::course::Standing::State::kLost) return;
        const auto mistake = document.judge()->FindMistake(run.history());
        const raft::sim::Position start = *document.judge()->StartIn(run.history());
        lesson.DiscardUndoneFuture();
        document.StopAt({run.history().branch(), mistake ? mistake->position : start});
        // On the same branch, Play would repeat the mistake.
        if (!lesson.Do(raft::sim::MakeBranch{run.history().UnusedBranchName()}).ok() || !mistake)
            return;
        document.SetNotice({raft::FormatText(
            _("Back before this: {step} Do something else first, or before time passes."),
            {{"step", raft::explain::DescribeAction(mistake->command).text}})});
    }

    // ---- Opening ----

    void operator()(const views::OpenScenario& open) const { workspace.Open(open, {}); }
    void operator()(const views::ResolveDamagedFile& answer) const {
        auto failure = std::exchange(workspace.load_failure_, std::nullopt);
        if (!failure || !answer.open_readable_part) return;
        workspace.Open(std::move(failure->valid_prefix));
        workspace.run().document().Pause();
    }
    void operator()(views::Restart /*intent*/) const { workspace.Restart(); }
    void operator()(views::OpenSandbox /*intent*/) const { workspace.OpenSandbox(); }
    void operator()(const views::SetSandboxRules& set) const {
        workspace.SetSandboxRules(set.changed_rules);
    }
    void operator()(views::ResizeCluster resize) const { workspace.Resize(resize.voter_count); }
    void operator()(views::Return /*intent*/) const {
        if (!CloseScreenIn(workspace.run_places())) workspace.Return();
    }
    void operator()(views::ResumeRun resume) const { workspace.Resume(resume.autosave_id); }
    void operator()(views::Quit /*intent*/) const { workspace.quit_requested_ = true; }

    // ---- Lessons ----

    void operator()(const views::PageRequest& request) const {
        if (request.kind == Navigation::kBeginSideRun)
            return static_cast<void>(workspace.Push(run.MakeSideRun()));
        if (lesson.activity() == Activity::kInSideRun) {
            if (!run.jobs().done()) run.jobs().Cancel();
            if (!lesson.StepInSideRun(request)) workspace.Return();
        } else if (lesson.activity() != Activity::kInScene) {
            lesson.TurnPage(request);
        } else if (request.kind == Navigation::kRetry) {
            run.Begin(run.script());
        } else if (!lesson.TurnScenePage(request)) {
            const bool answers_question = run.script().kind != RunKind::kCounterexample;
            workspace.Return();
            if (answers_question && request.kind == Navigation::kNext)
                workspace.run().lesson().ContinueAfterScene();
        }
    }
    void operator()(const views::GoToSlide& jump) const {
        workspace.ReturnToScript();
        workspace.LeaveRun();
        workspace.run().GoToPage(std::max<std::size_t>(jump.number, 1));
    }
    void operator()(const views::GiveAnswer& answer) const { lesson.Answer(answer.choice_index); }
    void operator()(const views::ScrubPage& scrub) const { lesson.Scrub(scrub.fraction); }
    void operator()(const views::WatchRun& watch) const { workspace.Push(run.MakeScene(watch)); }

    // ---- Jobs ----

    void operator()(views::CancelJob /*intent*/) const {
        if (const auto opening = std::exchange(workspace.opening_, std::nullopt)) {
            const raft::MsgId message = _("Cancelled. Nothing was changed.");
            if (opening->on_failure) return opening->on_failure(workspace, message);
            document.SetNotice({message, raft::explain::Tone::kPlain});
        } else if (!run.jobs().done()) {
            workspace.deferred_intents_.clear();
            run.jobs().Cancel();
        }
    }
};

template <class... Types>
static bool IsOneOf(const views::WorkspaceIntent& intent) {
    return (std::holds_alternative<Types>(intent) || ...);
}

void Workspace::Apply(const views::WorkspaceIntent& intent) {
    KeepNewActions();
    run().lesson().FinishStep();
    if (!IsOneOf<views::ScrubPage>(intent)) run().lesson().EndScrubbing();
    // These leave the run, or decide what becomes of its jobs.
    const bool is_immediate =
        IsOneOf<views::PageRequest, views::GoToSlide, views::Return, views::ResumeRun,
                views::OpenScenario, views::Restart, views::Quit, views::ResolveDamagedFile,
                views::CancelJob, views::WatchRun>(intent);
    if (!is_immediate && !run().jobs().done()) return deferred_intents_.push_back(intent);
    std::visit(IntentHandler{*this}, intent);
    KeepNewActions();
    Push(run().TakeScene());
}

bool Workspace::AnswerByClick(const raft::course::Target& target) {
    const bool is_answer = run().lesson().AnswerByClick(target);
    Push(run().TakeScene());
    return is_answer;
}

raft::sim::Status Workspace::Do(const raft::sim::Command& command) {
    run().lesson().FinishStep();
    return command.Is<raft::sim::MakeCluster>() ? StartCluster(command)
                                                : run().lesson().Do(command);
}

}  // namespace app::core
