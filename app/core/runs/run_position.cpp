// Notes the page and the moment of a run, and seeks them again.

#include "app/core/runs/run_position.h"

#include "app/core/scripts/link.h"
#include "raft/base/text.h"
#include "raft/sim/commands/history_commands.h"

namespace app::core {

namespace {

Moment MomentAt(const raft::sim::Position& position) {
    return {position.at, position.move_count()};
}

// Gives the answer of `position` again, and stays on the page.
void RepeatAnswer(Run& run, const RunPosition& position) {
    const raft::course::Narration question = run.narration();
    if (position.choices.empty() || !question.is_open_question ||
        position.script_hash != raft::Fnv1a(run.script().source_text))
        return;
    for (const std::size_t choice : position.choices) run.lesson().Answer(choice);
    if (question.is_multi_select) run.lesson().NextPage();
    run.jobs().PrependAction([&run, page = question.page] { run.lesson().ReturnToPage(page); });
}

void RepeatCommands(Run& run, const std::vector<std::string>& commands) {
    // The way here has played the student's solutions, also that of this page if it is a task.
    run.document().undo_stack().Clear();
    if (commands.empty() || commands == PositionOf(run).commands) return;
    run.lesson().TurnPage({views::PageRequest::Kind::kRetry});
    run.jobs().PrependCommands(commands);
}

// A seek by time alone would pass all moves of the last instant, so these are made one by one.
void SeekMoment(Run& run, Moment wanted) {
    Document& document = run.document();
    raft::sim::History& history = run.history();
    JobQueue& jobs = run.jobs();
    jobs.AppendAction([&document, &history, wanted] {
        if (MomentAt(history.position()) <= wanted) return;
        if (wanted.at > 0) return document.Scrub(wanted.at - 1);
        document.StopAt({history.branch(), history.StartOf(history.branch())});
    });
    jobs.Append([&jobs, &history, wanted] {
        return history.now() >= wanted.at - 1 || jobs.SkipSlice(wanted.at - 1);
    });
    jobs.Append([&document, &history, wanted] {
        const auto due = document.runner().NextMoveDue(history);
        const bool lacks_move =
            history.position().move_count() < wanted.move_count && due && *due <= wanted.at;
        return !lacks_move || !document.StepOne();
    });
    jobs.Append([&jobs, &history, wanted] {
        return history.now() >= wanted.at || jobs.SkipSlice(wanted.at);
    });
}

}  // namespace

RunPosition PositionOf(const Run& run) {
    const raft::course::LessonRunner& lesson_runner = run.lesson().lesson_runner();
    const raft::sim::History& history = run.history();
    if (!lesson_runner.active()) {
        const raft::sim::Branch& branch = history.branches()[history.branch()];
        return {.page = kLinkLastPage,
                .branch = branch.name,
                .end = MomentAt(branch.end_position),
                .cursor = MomentAt(history.position())};
    }
    RunPosition position{.page = lesson_runner.ended() ? kLinkLastPage : run.narration().page,
                         .choices = lesson_runner.ChosenIndexes(),
                         .commands = lesson_runner.CommandsSincePage(history)};
    if (!position.choices.empty()) position.script_hash = raft::Fnv1a(run.script().source_text);
    // Below a scenario's text, the timeline leads back into the past.
    if (run.lesson().activity() == Activity::kOnCaption && lesson_runner.IsBeforePage(history))
        position.cursor = MomentAt(history.position());
    return position;
}

void SeekPosition(Run& run, const RunPosition& position) {
    JobQueue& jobs = run.jobs();
    jobs.AppendAction([&run, page = position.page] { run.lesson().ReturnToPage(page); });
    jobs.Append([&run, &jobs, page = position.page] {
        return jobs.SeekPageSlice(page == kLinkLastPage ? page : run.ExistingPage(page));
    });
    jobs.AppendAction([&run, position] { RepeatAnswer(run, position); });
    jobs.AppendAction([&run, commands = position.commands] { RepeatCommands(run, commands); });
    jobs.AppendAction([&run, branch = position.branch] {
        if (run.history().Find(branch).value_or(run.history().branch()) != run.history().branch())
            run.jobs().Do(raft::sim::SwitchBranch{branch});
    });
    if (position.end) SeekMoment(run, *position.end);
    if (position.cursor) SeekMoment(run, *position.cursor);
    jobs.AppendAction([&run] {
        run.lesson().lesson_runner().SetRunning(false);
        run.document().Pause();
    });
}

}  // namespace app::core
