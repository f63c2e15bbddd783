// Writes the run on screen as a script for `raftarium render`.

#include "app/session/runs/export_script.h"

#include <cstddef>
#include <span>
#include <vector>

#include "app/session/runs/time_spec.h"
#include "raft/course/scenario.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/script/figure_commands.h"
#include "raft/sim/script/history_commands.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/setup_commands.h"

namespace app::session {

namespace {

// Returns the `name`, `hide` and `fields` lines that apply to the cluster on screen.
std::string StyleLinesHere(Run& run) {
    std::string text;
    for (const raft::sim::Script::Line& line :
         std::span(run.lesson().paged_script().lines).first(SettingsLineCount(run))) {
        if (line.command.Is<raft::sim::MakeCluster>()) text.clear();
        // See `FigureSettingsHere`.
        if (line.command.Is<raft::sim::Hide>() && run.lesson().has_left_page()) continue;
        if (EffectOf(line.command) == raft::sim::CommandEffect::kFigureStyle)
            text += raft::sim::Print(line.command) + "\n";
    }
    return text;
}

// Returns the annotations that the window shows at `moment`, followed by its bookmark.
std::string BookmarkLines(Run& run, const views::FigureMoment& moment) {
    std::string text;
    AnnotationLines lines;
    if (moment.position == run.history().position()) {
        lines = AnnotationsHere(run);
    } else if (!moment.source_bookmark.empty()) {
        lines = AnnotationsBefore(run.lesson().paged_script(), moment.source_bookmark);
    }
    for (const raft::sim::Script::Line* line : lines)
        text += raft::sim::Print(line->command) + "\n";
    return text + raft::sim::Print(raft::sim::SetBookmark{moment.name}) + "\n";
}

}  // namespace

Result<std::string> ExportScriptText(Run& run, const views::UiState& ui,
                                     const views::ExportRequest& request) {
    if (run.document().starts_from_cluster_copy()) {
        return Error{
            _("this replay starts in the middle of a run and cannot be exported; return to the run "
              "and export that")};
    }
    std::vector<raft::sim::Position> positions;
    for (const views::FigureMoment& moment : request.moments) positions.push_back(moment.position);
    const raft::sim::History& history = run.history();
    const raft::sim::HistoryCursor end{
        history.branch(),
        positions.empty() ? history.branches()[history.branch()].end_position : positions.back()};
    std::string text = raft::course::HeaderComments("title", run.script().title);
    if (ui.uses_classroom_names) text += "# names: class\n";
    // The pauses mark the places of the new bookmarks.
    const std::string pause = raft::sim::Print(raft::sim::PauseHere{});
    std::size_t moment_count = 0;
    for (const std::string& line : WithExplicitSetup(history, ScriptTo(history, end, positions))) {
        if (line == pause) {
            text += BookmarkLines(run, request.moments.at(moment_count++));
        } else if (!line.starts_with("bookmark ")) {
            text += line + "\n";
        }
    }
    text += StyleLinesHere(run);
    if (!request.hidden_servers.empty())
        text += raft::sim::Print(raft::sim::Hide{.targets = {.servers = request.hidden_servers}}) +
                "\n";
    return text + (request.hides_commands ? "hide commands\n" : "");
}

}  // namespace app::session
