// Drives the lesson runner, and checks the user's commands against its page.

#include "app/core/runs/lesson_player.h"

#include <algorithm>
#include <utility>

#include "raft/course/lessons/example.h"
#include "raft/course/lessons/what_if_title.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/display_settings.h"

namespace app::core {

using raft::sim::Command;

Activity LessonPlayer::activity() const {
    if (!lesson_runner_.active()) return has_origin() ? Activity::kInSideRun : Activity::kFree;
    if (!ProtectsPages()) return Activity::kOnCaption;
    if (lesson_runner_.waits_for_action()) return Activity::kInTask;
    return is_scene_ ? Activity::kInScene : Activity::kOnPage;
}

void LessonPlayer::Reset() {
    const bool has_pages = narrates_ && !document_.judge();
    lesson_runner_ = has_pages ? raft::course::LessonRunner(document_.script().script)
                               : raft::course::LessonRunner();
}

// ---- Pages ----

void LessonPlayer::WithLessonRunner(const std::function<void()>& action) {
    const bool was_animating = lesson_runner_.animation_end_position().has_value();
    action();
    // The lesson runner's look-ahead and rewind must not count as a seek.
    if (!was_animating && lesson_runner_.animation_end_position())
        document_.feed().MarkInSync(document_.history());
    if (lesson_runner_.TakeClusterChanged()) document_.OnHistoryReplaced();
    document_.ReportScriptProblem();
    document_.Sync();
    if (lesson_runner_.active() && lesson_runner_.ended() &&
        !HasClosingPage(document_.script().kind) && !is_scene_) {
        lesson_runner_ = raft::course::LessonRunner();
        document_.ReleaseScriptTimers(false);
    }
}

void LessonPlayer::Advance(raft::sim::Micros elapsed) {
    WithLessonRunner([&] { lesson_runner_.Advance(lesson_context(), elapsed); });
}

void LessonPlayer::NextPage() {
    WithLessonRunner([&] { lesson_runner_.Continue(lesson_context()); });
}

void LessonPlayer::TurnPage(const views::PageRequest& request) {
    using Navigation = views::PageRequest::Kind;
    if (request.kind == Navigation::kNext && !ProtectsPages()) DiscardUndoneFuture();
    WithLessonRunner([&] {
        switch (request.kind) {
            case Navigation::kNext:
                return lesson_runner_.Continue(lesson_context());
            case Navigation::kBack:
                return lesson_runner_.GoBack(lesson_context());
            case Navigation::kHint:
                return lesson_runner_.ShowHint();
            case Navigation::kShowAnswer:
                return lesson_runner_.RevealAnswer(lesson_context());
            case Navigation::kRetry:
                return lesson_runner_.TryAgain(lesson_context());
            case Navigation::kShowWrongAnswer:
                return lesson_runner_.ShowWrongAnswer(lesson_context());
            case Navigation::kBeginSideRun:
                return;
        }
    });
    if (request.kind == Navigation::kRetry) document_.Pause();
}

bool LessonPlayer::ReturnToPage(std::size_t number) {
    bool is_reached = false;
    EndScrubbing();
    WithLessonRunner([&] { is_reached = lesson_runner_.ReturnToPage(lesson_context(), number); });
    return is_reached;
}

void LessonPlayer::Answer(std::size_t choice) {
    WithLessonRunner([&] { lesson_runner_.Answer(lesson_context(), choice); });
}

Document::TaskMove LessonPlayer::MoveOfTask() {
    if (!lesson_runner_.active()) return {};
    return [this] {
        raft::sim::History& history = document_.history();
        const raft::sim::Position before = history.position();
        WithLessonRunner([&] {
            if (!history.PassToNextAction()) lesson_runner_.Step(lesson_context());
        });
        return history.position() != before && lesson_runner_.waits_for_action();
    };
}

void LessonPlayer::StepForward(raft::sim::StepSize size) {
    if (lesson_runner_.active()) {
        // Outside a task, time passes only between pages.
        if (!lesson_runner_.waits_for_action()) return NextPage();
        lesson_runner_.Pause();
    }
    document_.StepForward(size, MoveOfTask());
}

void LessonPlayer::ContinueStep(raft::sim::Micros elapsed) {
    if (document_.is_stepping()) document_.ContinueStep(elapsed, MoveOfTask());
}

void LessonPlayer::StepBack(raft::sim::StepSize size) {
    if (!lesson_runner_.active()) return document_.StepBack(size);
    if (!lesson_runner_.waits_for_action()) return TurnPage({views::PageRequest::Kind::kBack});
    WithLessonRunner([&] {
        lesson_runner_.BeforeAct(lesson_context());
        document_.StepBack(size);
        lesson_runner_.AfterAct(lesson_context());
        lesson_runner_.SetRunning(false);
    });
}

bool LessonPlayer::AnswerByClick(const raft::course::Target& target) {
    bool is_answer = false;
    EndScrubbing();
    if (lesson_runner_.active()) {
        WithLessonRunner(
            [&] { is_answer = lesson_runner_.AnswerByClick(lesson_context(), target); });
    }
    return is_answer;
}

void LessonPlayer::CancelLookAhead() {
    if (!lesson_runner_.is_looking_ahead()) return;
    if (narration().page > 0)
        return WithLessonRunner([&] { lesson_runner_.GoBack(lesson_context()); });
    // There is no page to return to, so end the narration.
    lesson_runner_ = raft::course::LessonRunner();
}

// Returns the title that replaces a slide's in the side run that began at `start`.
static raft::LocalizedText SideRunTitle(const raft::sim::History& history,
                                        const raft::sim::Position& start) {
    std::vector<Command> actions;
    for (const raft::sim::HistoryAction* action : ActionsTo(history, history.cursor())) {
        if (action->position >= start) actions.push_back(action->command);
    }
    return raft::course::WhatIfTitle(actions);
}

raft::course::Narration LessonPlayer::narration() const {
    const LoadedScript& script = document_.script();
    raft::course::Narration narration = lesson_runner_.CurrentNarration();
    // What was undone stays in the history only for Redo.
    const auto undone = document_.undo_stack().NextUndone(document_.history());
    narration.has_unseen_future |= undone && undone->position == document_.history().position();
    narration.kind = script.kind;
    narration.lesson_number = script.lesson_number;
    narration.takeaway = script.takeaway;
    narration.paper_section = script.paper_section;
    narration.next_lesson_teaser = script.next_lesson_teaser;
    narration.coding_advice = script.coding_advice;
    narration.taught_in_lesson = script.taught_in_lesson;
    narration.is_scene = is_scene_;
    narration.lesson_page = lesson_page_;
    narration.lesson_page_count = lesson_page_count_;
    narration.task_has_actions = lesson_runner_.HasTaskActions(document_.history());
    narration.task_is_rewound = lesson_runner_.RewoundAttempt(document_.history()) != nullptr;
    narration.task_is_untouched = lesson_runner_.IsAtTaskStart(document_.history());
    // Elsewhere, the number also keeps the label's row in place between two jumps.
    if (HasLessonLayout(script.kind) &&
        raft::course::ClusterCountAt(script.script, script.script.lines.size()) <= 1)
        narration.example.is_numbered = false;
    if (example_) {
        const auto own_change = narration.example.change;
        narration.example = *example_;
        if (is_scene_ && narration.page > 1) narration.example.change = own_change;
    }
    if (is_scene_ && narration.judged_answer.verdict == raft::course::Narration::Verdict::kNone)
        narration.judged_answer = judged_answer_;
    narration.in_side_run = has_origin() && !lesson_runner_.active();
    narration.allows_side_run =
        narration.allows_side_run && ProtectsPages() && !document_.cluster().is_read_only();
    if (const auto start = lesson_runner_.side_run_start()) {
        const bool is_slide = !HasLessonLayout(script.kind) && !narration.slide.title.empty();
        narration.slide = {};
        if (is_slide) narration.slide.title = SideRunTitle(document_.history(), *start);
    }
    if (!RecordsAnswers(script.kind)) return narration;
    if (script.kind == RunKind::kExercise) {
        narration.next_lesson_id =
            std::string(kPracticePrefix).append(raft::course::ExerciseKindIn(script.path_or_id));
        return narration;
    }
    // Look it up by lesson number, since the file may have any name.
    narration.next_lesson_id = LessonAfter(Scenarios(), script.lesson_number);
    return narration;
}

bool LessonPlayer::InLesson() const {
    return lesson_runner_.active() && HasLessonLayout(document_.script().kind);
}

bool LessonPlayer::ProtectsPages() const {
    return InLesson() || (lesson_runner_.active() &&
                          (is_scene_ || !lesson_runner_.CurrentNarration().slide.title.empty()));
}

bool LessonPlayer::IsDemonstration() const {
    return document_.script().kind == RunKind::kScenario && !is_scene_;
}

// ---- The scrubber ----

PageScrubber& LessonPlayer::UpdatedScrubber() {
    scrubber_.Update(document_,
                     InLesson() ? lesson_runner_.WayToPage(document_.history()) : std::nullopt);
    return scrubber_;
}

void LessonPlayer::Scrub(float fraction) {
    if (lesson_runner_.animation_end_position()) NextPage();
    UpdatedScrubber().Seek(fraction, document_.recent_events());
}

// ---- Side runs and scenes ----

void LessonPlayer::FinishWayToSlide() {
    if (!InLesson() && ProtectsPages() && lesson_runner_.animation_end_position()) NextPage();
}

bool LessonPlayer::StopForSideRun() {
    bool has_page = false;
    FinishWayToSlide();
    WithLessonRunner([&] { has_page = lesson_runner_.StopForSideRun(lesson_context()); });
    return has_page;
}

void LessonPlayer::CopyFrom(const LessonPlayer& other) {
    lesson_runner_ = other.lesson_runner_;
    example_ = other.example_;
    judged_answer_ = other.judged_answer_;
    is_scene_ = other.is_scene_;
    lesson_page_ = other.lesson_page_;
    lesson_page_count_ = other.lesson_page_count_;
}

void LessonPlayer::LeavePage() {
    WithLessonRunner(
        [&] { lesson_runner_.LeavePage(lesson_context(), /*starts_branch=*/!IsDemonstration()); });
    document_.SetNotice({});
}

bool LessonPlayer::StepInSideRun(const views::PageRequest& request) {
    using Navigation = views::PageRequest::Kind;
    if (!has_left_page()) return false;  // A scene without pages.
    if (request.kind != Navigation::kNext && request.kind != Navigation::kBack) return true;
    DiscardUndoneFuture();
    if (request.kind == Navigation::kNext) {
        document_.StepForward(raft::sim::StepSize::kRound);
        return true;
    }
    const auto previous_stop = document_.PreviousStop(raft::sim::StepSize::kRound);
    if (!previous_stop || previous_stop->position <= *lesson_runner_.side_run_start()) return false;
    document_.StepBack(raft::sim::StepSize::kRound);
    return true;
}

bool LessonPlayer::TurnScenePage(const views::PageRequest& request) {
    if (lesson_runner_.ended()) return false;
    // What a scene does after its last text would be a page without any.
    const raft::course::Narration page = lesson_runner_.CurrentNarration();
    if (request.kind == views::PageRequest::Kind::kNext && page.page == page.page_count &&
        page.state == raft::course::Narration::State::kWaiting)
        return false;
    TurnPage(request);
    return request.kind != views::PageRequest::Kind::kNext || !lesson_runner_.ended();
}

void LessonPlayer::MarkAsScene(const Scene& scene) {
    is_scene_ = true;
    example_ = scene.example;
    judged_answer_ = scene.judged_answer;
    lesson_page_ = scene.lesson_page;
    lesson_page_count_ = scene.lesson_page_count;
}

void LessonPlayer::ContinueAfterScene() {
    if (InLesson()) WithLessonRunner([&] { lesson_runner_.ContinueAfterScene(lesson_context()); });
}

std::optional<LessonPlayer::Scene> LessonPlayer::TakeScene() {
    std::optional<raft::sim::Script> taken = lesson_runner_.TakeScene();
    if (!taken) return std::nullopt;
    raft::sim::Script& scene = *taken;
    // A scene continues the page's example, unless it brings a cluster of its own.
    raft::course::Example example = narration().example;
    example.change = raft::course::Example::Change::kNone;
    if (raft::course::ClusterCountAt(scene, scene.lines.size()) > 0)
        example = {.is_numbered = example.is_numbered,
                   .change = raft::course::Example::Change::kNewCluster};
    LoadedScript script = document_.script();
    if (script.kind == RunKind::kLecture) script.kind = RunKind::kScenario;
    // Keep the names, the fields and what is visible, until the scene changes them.
    auto at = scene.lines.begin();
    for (const auto* const line :
         LinesInForce(document_.script().script, lesson_runner_.page_end_line())) {
        if (EffectOf(line->command) == raft::sim::CommandEffect::kFigureStyle)
            at = scene.lines.insert(at, *line) + 1;
    }
    script.script = std::move(scene);
    const raft::course::Narration question = lesson_runner_.CurrentNarration();
    if (const auto& parts = question.visible_parts) {
        const Command show = raft::sim::Show{*parts};
        script.script.lines.insert(script.script.lines.begin(), {0, raft::sim::Print(show), show});
    }
    return Scene{std::move(script), example, lesson_runner_.AnswerOfScene(), question.page,
                 question.page_count};
}

// ---- Commands ----

raft::LocalizedText LessonPlayer::RejectionReason(const Command& command) const {
    if (const auto& judge = document_.judge())
        return judge->WhyRefused(command, document_.history());
    if (!ProtectsPages() || KindOf(command) == raft::sim::CommandKind::kQuestion) return {};
    if (activity() != Activity::kInTask) {
        if (command.Is<raft::sim::MakeCluster>() && !InLesson()) return {};
        if (command.Is<raft::sim::MakeCluster, raft::sim::Undo, raft::sim::Redo>())
            return _("Not available on this page.");
        return lesson_runner_.AllowsSideRun() ? raft::LocalizedText() : narration().WhyNoSideRun();
    }
    if (command.Is<raft::sim::Redo>()) return _("Nothing to redo.");
    const bool allowed_in_task = KindOf(command) != raft::sim::CommandKind::kHistory ||
                                 EffectOf(command) == raft::sim::CommandEffect::kJump;
    if (allowed_in_task && !command.Is<raft::sim::MakeCluster, raft::sim::SwitchBranch>())
        return lesson_runner_.WhyTaskForbids(command);
    return _("A task cannot switch clusters or branches.");
}

raft::sim::Status LessonPlayer::Do(const Command& command) {
    // A link and `drive` may act on any page of a lesson, but a challenge's rules bind them too.
    if (const auto reason = document_.judge() ? RejectionReason(command) : raft::LocalizedText();
        !reason.empty()) {
        document_.ReportError(reason);
        return raft::sim::Refused(reason);
    }
    if (command.Is<raft::sim::MakeCluster>()) {
        if (auto status = document_.history().Do(command); !status.ok()) {
            document_.ReportError(status.error());
            return status;
        }
        CopyFrom(LessonPlayer(document_));
        document_.OnNewCluster(command);
        return raft::sim::Status::Ok();
    }
    if (command.Is<raft::sim::Redo>() &&
        document_.undo_stack().IsRedoDiscarded(document_.history())) {
        // `OnHistoryReplaced` clears the stack, but this one fits the restored history.
        UndoStack steps = std::exchange(document_.undo_stack(), {});
        steps.RestoreForRedo(lesson_context(), lesson_runner_);
        document_.OnHistoryReplaced();
        document_.undo_stack() = std::move(steps);
    }
    const bool is_question = KindOf(command) == raft::sim::CommandKind::kQuestion;
    if (!is_question) lesson_runner_.BeforeAct(lesson_context());
    const auto branch = document_.runner().BranchAtScript(document_.history());
    return AfterCommand(command, branch, document_.undo_stack().Do(document_.history(), command));
}

void LessonPlayer::DiscardUndoneFuture() {
    raft::sim::History& history = document_.history();
    const auto undone = document_.undo_stack().NextUndone(history);
    if (!undone) return;
    document_.undo_stack().KeepForRedo(lesson_context(), lesson_runner_);
    lesson_runner_.BeforeAct(lesson_context());
    const raft::sim::Position position = history.position();
    if (undone->position != position) history.Go(*undone);
    const auto branch = document_.runner().BranchAtScript(history);
    document_.undo_stack().DiscardUndoneFuture(history);
    document_.runner().Follow(history, branch);
    document_.runner().IgnoreFailures(history.branch());
    if (undone->position != position) history.Go({history.branch(), position});
    lesson_runner_.AfterAct(lesson_context());
    document_.Sync();
}

// Gives `lesson_runner` the pages of the branch to which the user has switched. It stays as it is
// if that branch has none, or if the history alone does not determine the pages of `script`.
static void FindPagesOfBranch(const raft::sim::Script& script, raft::course::LessonRunner::Run run,
                              raft::course::LessonRunner& lesson_runner) {
    namespace sim = raft::sim;
    if (!lesson_runner.active() || raft::course::HasSeveralExamples(script) ||
        std::ranges::any_of(script.lines,
                            &Command::Is<sim::ActionPrompt, sim::PlayAsServer, sim::Task>,
                            &sim::Script::Line::command))
        return;
    raft::course::LessonRunner on_branch(script);
    on_branch.SetAnswers(lesson_runner.answers());
    on_branch.Resume(run);
    if (on_branch.active()) lesson_runner = std::move(on_branch);
}

raft::sim::Status LessonPlayer::AfterCommand(const Command& command,
                                             std::optional<raft::sim::BranchId> branch,
                                             raft::sim::Status status) {
    const bool is_question = KindOf(command) == raft::sim::CommandKind::kQuestion;
    document_.runner().Follow(document_.history(), branch);
    if (status.ok() && IsAction(command)) lesson_runner_.KeepTaskAttempt(document_.history());
    if (status.ok() && !is_question) lesson_runner_.AfterAct(lesson_context());
    if (!status.ok()) {
        document_.Sync();
        document_.ReportError(status.error());
        return status;
    }
    if (command.Is<raft::sim::SwitchBranch>())
        FindPagesOfBranch(document_.script().script, lesson_context(), lesson_runner_);
    document_.OnCommand(command);
    return raft::sim::Status::Ok();
}

}  // namespace app::core
