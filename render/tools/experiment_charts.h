// Draws the charts of an experiment on any canvas, for both the experiments screen and figures.
#pragma once

#include <vector>

#include "raft/verify/experiment/experiment_runner.h"
#include "render/widgets/widgets.h"

namespace render::views {

// The position of one run in a chart. The pointers are valid until the study adds runs.
struct PlottedRun {
    Vec2 position{};
    const raft::verify::Series* series = nullptr;
    const raft::verify::TrialResult* run = nullptr;
};

// Returns the preferred height of `DrawExperimentCharts` at this width.
[[nodiscard]] float ExperimentChartsHeight(const UiContext& ui_context,
                                           const raft::verify::ExperimentRunner& experiment,
                                           raft::Language language, float width);

// Draws the charts, with advice above and caveats below. Returns the plotted runs for hit testing.
std::vector<PlottedRun> DrawExperimentCharts(const UiContext& ui_context, Canvas& canvas,
                                             const raft::verify::ExperimentRunner& experiment,
                                             raft::Language language, Rect area);

}  // namespace render::views
