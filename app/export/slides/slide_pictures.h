// Draws the views of a sequence of slides, so that nothing moves from one to the next.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "app/export/figures/figure.h"
#include "app/export/figures/shot.h"
#include "render/state/figure_panel.h"

namespace app::exports {

struct FigureStep {
    RunSource run{};
    core::AnnotationLines annotations{};
    // If false, only the state is drawn, without the messages and the event in focus.
    bool is_about_messages = true;
    bool is_panel = false;  // Drawn beside the earlier steps, with new entries highlighted.
    // Draws the logs as in print, where they fold if the legend is hidden. Equal in all steps.
    bool folds_logs = false;
};

// The parts of the slides' pictures. They are neither cropped nor arranged, and all logs have the
// same columns, so a server or a log entry has the same coordinates at every step.
struct FigureSteps {
    using Drawing = std::shared_ptr<render::DisplayList>;
    struct Step {
        std::vector<Drawing> views{};  // One for each of `FigureOptions::views`.
        std::vector<std::vector<views::HitArea>> hit_areas{};  // For each of `views`.
        Drawing bug_banner{};  // Names the injected bugs, unless one of the views does.
        Drawing legend{};      // Explains the marks in the logs.
        std::string alt_text{};
    };
    std::vector<Step> steps{};
    std::vector<raft::LocalizedText> warnings{};
    // Draws any other state of the same cluster with the same coordinates, without annotations and
    // alt text. Logs that are longer than those of `steps` get more columns, or an error.
    std::function<Result<Step>(core::Run&)> draw_other_state{};
};

// Draws each view at each step, at most `options.width_mm` wide. Ignores the times in `options`.
// The logs and the cluster each fill `logs_size`, in drawing units. The logs become wider only if
// their terms need it. Returns an error if part of the cluster would not fit. REQUIRES: `steps` is
// not empty.
[[nodiscard]] Result<FigureSteps> DrawSlidePictures(const std::vector<FigureStep>& steps,
                                                    const views::UiState& ui,
                                                    const FigureOptions& options,
                                                    render::Vec2 logs_size);

}  // namespace app::exports
