// Implements the clicker's steps and their limits.

#include "app/core/workspace/clicker.h"

#include <algorithm>

#include "raft/sim/history/history_script.h"
#include "raft/sim/history/stepping.h"

namespace app::core {

namespace {

using raft::course::Narration;

bool ClickToNextPage(Workspace& workspace, const Link& link) {
    const Narration narration = workspace.saved_run().narration();
    // The step after a scenario's last page would end its narration.
    std::size_t last_page = narration.page_count + (HasClosingPage(narration.kind) ? 1 : 0);
    if (link.until_page > 0) last_page = std::min(last_page, link.until_page);
    const ClickerStop current_stop = CurrentStop(workspace.saved_run());
    const bool at_end = workspace.saved_run().lesson().lesson_runner().ended() ||
                        current_stop.page >= last_page ||
                        (link.until_time && current_stop.at >= *link.until_time);
    const bool busy = workspace.run().lesson().is_scene() || !narration.feedback.empty() ||
                      narration.state == Narration::State::kAnimating;
    if (at_end && !busy) return false;
    workspace.Apply(views::PageRequest{views::PageRequest::Kind::kNext});
    return true;
}

bool ClickToNextRound(Workspace& workspace, const Link& link, const ClickerStop& start) {
    // A cluster that cannot elect a leader never settles, so stop after this many timeouts.
    constexpr int kTimeoutsMax = 5;
    Document& document = workspace.run().document();
    raft::sim::History& history = workspace.run().history();
    const raft::sim::Position start_position = history.position();
    const std::size_t line = document.runner().next_line_index(history);
    const auto actions =
        ActionsTo(history, {history.branch(), history.branches()[history.branch()].end_position});
    const raft::sim::Position last_action_position =
        actions.empty() ? raft::sim::Position{} : actions.back()->position_after;
    const bool has_actions_ahead =
        !document.runner().finished(history) || start_position < last_action_position;
    const raft::sim::Micros time_limit =
        std::max(start.at, last_action_position.at) +
        kTimeoutsMax * workspace.run().cluster().options().node.election_timeout_max;
    if (link.until_time ? start_position.at >= *link.until_time
                        : !has_actions_ahead &&
                              (start_position.at >= time_limit || HasSettled(history.cluster())))
        return false;

    const bool may_pass_limit =
        link.until_time &&
        std::max(ForecastStepEnd(history.cluster(), raft::sim::StepSize::kRound),
                 document.runner().NextMoveDue(history).value_or(0)) > *link.until_time;
    workspace.Apply(views::StepForward{});
    if (may_pass_limit) workspace.run().lesson().FinishStep();
    if (link.until_time && history.now() > *link.until_time) {
        history.SeekToTime(*link.until_time);
        document.Sync();
    }
    return document.is_stepping() || history.position() != start_position ||
           document.runner().next_line_index(history) != line;
}

}  // namespace

ClickerStop CurrentStop(const Run& run) {
    const raft::course::LessonRunner& lesson_runner = run.lesson().lesson_runner();
    return {lesson_runner.active() || run.lesson().has_left_page()
                ? run.narration().page + (lesson_runner.ended() ? 1 : 0)
                : 0,
            run.history().now(), run.history().position().move_count()};
}

bool ClickForward(Workspace& workspace, const Link& link, const ClickerStop& start) {
    workspace.FinishWork();
    const LessonPlayer& lesson = workspace.run().lesson();
    return lesson.lesson_runner().active() || lesson.is_scene()
               ? ClickToNextPage(workspace, link)
               : ClickToNextRound(workspace, link, start);
}

bool ClickBack(Workspace& workspace, const ClickerStop& start) {
    using Navigation = views::PageRequest::Kind;
    workspace.FinishWork();
    const Narration narration = workspace.run().narration();
    if (workspace.run().lesson().is_scene()) {
        workspace.Apply(narration.can_go_back
                            ? views::WorkspaceIntent(views::PageRequest{Navigation::kBack})
                            : views::Return{});
        return true;
    }
    Run& run = workspace.run();
    if (run.lesson().lesson_runner().active()) {
        const bool busy =
            narration.state == Narration::State::kAnimating || !narration.feedback.empty();
        if (!narration.can_go_back ||
            (!busy && CurrentStop(workspace.saved_run()).page <= start.page))
            return false;
        workspace.Apply(views::PageRequest{Navigation::kBack});
        return true;
    }
    raft::sim::History& history = run.history();
    const raft::sim::Position start_position = history.position();
    if (start_position.at <= start.at && start_position.move_count() <= start.move_count)
        return false;
    workspace.Apply(views::StepBack{});
    if (history.now() < start.at) {
        history.SeekToTime(start.at);
        run.document().Sync();
    }
    return history.position() != start_position;
}

}  // namespace app::core
