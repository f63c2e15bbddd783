// Implements the clicker's steps and their limits.

#include "app/session/workspace/clicker.h"

#include <algorithm>

#include "raft/sim/history/history_script.h"
#include "raft/sim/history/moments.h"

namespace app::session {

namespace {

using raft::course::Narration;

bool ClickToNextPage(Workspace& workspace, const Link& link) {
    const Narration narration = workspace.saved_run().narration();
    // The step after a scenario's last page would end its narration.
    std::size_t last_page = narration.page_count + (HasClosingPage(narration.kind) ? 1 : 0);
    if (link.until_page > 0) last_page = std::min(last_page, link.until_page);
    const ClickerStop current_stop = CurrentStop(workspace.saved_run());
    const bool at_end = workspace.saved_run().lesson().narrator().ended() ||
                        current_stop.page >= last_page ||
                        (link.until_time && current_stop.at >= *link.until_time);
    const bool busy = workspace.run().lesson().is_scene() || !narration.feedback.empty() ||
                      narration.state == Narration::State::kAnimating;
    if (at_end && !busy) return false;
    workspace.Apply(views::NarratorRequest{views::NarratorRequest::Kind::kNext});
    return true;
}

bool ClickToNextEvent(Workspace& workspace, const Link& link, const ClickerStop& start) {
    // A cluster that cannot elect a leader never settles, so stop after this many timeouts.
    constexpr int kTimeoutsMax = 5;
    Document& document = workspace.run().document();
    if (document.steps_by_summary())
        return (!link.until_time || workspace.run().history().now() < *link.until_time) &&
               document.PlayToNextStop();
    raft::sim::History& history = workspace.run().history();
    const raft::sim::Position start_position = history.position();
    const raft::sim::EventId previous_event_id = workspace.run().cluster().last_event();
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
                        : !has_actions_ahead && start_position.at >= time_limit)
        return false;

    workspace.Apply(views::StepForward{.key_events_only = true});
    if (history.position() == start_position)
        return document.runner().next_line_index(history) != line;
    if (link.until_time && history.now() > *link.until_time) {
        history.SeekToTime(*link.until_time);
        document.Sync();
    }
    const auto find_event = [&document](raft::sim::EventId id) { return document.Find(id); };
    if (link.until_time || has_actions_ahead ||
        raft::sim::LastMoment(find_event, previous_event_id, workspace.run().cluster().last_event(),
                              0) != 0) {
        return true;
    }
    workspace.Apply(views::StepBack{});  // The step reached nothing but heartbeats.
    return false;
}

}  // namespace

ClickerStop CurrentStop(const Run& run) {
    const raft::course::Narrator& narrator = run.lesson().narrator();
    return {narrator.active() || run.lesson().has_left_page()
                ? run.narration().page + (narrator.ended() ? 1 : 0)
                : 0,
            run.history().now()};
}

bool ClickForward(Workspace& workspace, const Link& link, const ClickerStop& start) {
    workspace.FinishWork();
    const LessonPlayer& lesson = workspace.run().lesson();
    return lesson.narrator().active() || lesson.is_scene()
               ? ClickToNextPage(workspace, link)
               : ClickToNextEvent(workspace, link, start);
}

bool ClickBack(Workspace& workspace, const ClickerStop& start) {
    using Navigation = views::NarratorRequest::Kind;
    workspace.FinishWork();
    const Narration narration = workspace.run().narration();
    if (workspace.run().lesson().is_scene()) {
        workspace.Apply(narration.can_go_back
                            ? views::SessionIntent(views::NarratorRequest{Navigation::kBack})
                            : views::Return{});
        return true;
    }
    Run& run = workspace.run();
    if (run.lesson().narrator().active()) {
        const bool busy =
            narration.state == Narration::State::kAnimating || !narration.feedback.empty();
        if (!narration.can_go_back ||
            (!busy && CurrentStop(workspace.saved_run()).page <= start.page))
            return false;
        workspace.Apply(views::NarratorRequest{Navigation::kBack});
        return true;
    }
    raft::sim::History& history = run.history();
    const raft::sim::Position start_position = history.position();
    if (start_position.at <= start.at) return false;
    workspace.Apply(views::StepBack{.key_events_only = true});
    if (history.now() < start.at) {
        history.SeekToTime(start.at);
        run.document().Sync();
    }
    return history.position() != start_position;
}

}  // namespace app::session
