// The script from which a summary is drawn, and any figure or clip of the export dialog. Since
// nothing but this script is drawn, `raftarium render` makes the same file from it.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/core/runs/run.h"
#include "app/os/result.h"
#include "render/state/intent.h"
#include "render/state/ui_state.h"

namespace app::core {

// Returns the panel that the script describes for `bookmark`, which is at `position`. For an empty
// name, the panel has no texts, and only the annotations that are on screen at that position.
[[nodiscard]] views::FigureMoment PanelAt(Run& run, raft::sim::Position position,
                                          const std::string& bookmark, raft::Language language);

// Returns the summary of the current branch from time `from` to position `to`, which by default is
// the end of what the user has seen. The author's bookmarks and annotations take precedence over
// its steps, and the views and marks in `chosen` over those that suit it. With the default view
// and width, it has fewer panels until its `preview` fits a page.
[[nodiscard]] views::SummaryFigure SummaryFigureOf(
    Run& run, raft::Language language,
    const std::function<views::FigurePreview(const views::ExportRequest&)>& preview,
    views::FigureOptions chosen = {.views = {}}, raft::sim::Micros from = 0,
    std::optional<raft::sim::Position> to = {});

// Returns a summary's `mark` without the `hidden` servers; nullopt if it then points at nothing.
[[nodiscard]] std::optional<raft::sim::Annotation> WithoutServers(
    raft::sim::Annotation mark, const std::vector<raft::NodeId>& hidden);
// Returns whether one of `shown_views` can draw a summary's `mark`.
[[nodiscard]] bool CanDrawMark(const std::vector<views::ViewKind>& shown_views,
                               const raft::sim::Annotation& mark);

// Returns a script that replays the current branch, with the names and hidden parts that the window
// shows. Its bookmarks, "a", "b" and so on, are `request.moments`, and it ends at the last of them,
// if there is one. A figure with a path gets a `render` line. Returns an error for a scene, which
// no script can reproduce.
[[nodiscard]] Result<std::string> ExportScriptText(Run& run, const views::UiState& ui,
                                                   const views::ExportRequest& request);

}  // namespace app::core
