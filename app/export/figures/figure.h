// Figures for papers and slides: views drawn without the window's controls. This code does no file
// I/O, so the web build uses it too.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "app/core/runs/run.h"
#include "app/core/runs/time_spec.h"
#include "render/state/export_options.h"
#include "render/state/ui_state.h"
#include "render/widgets/display_list.h"

namespace app::exports {

namespace views = render::views;

inline constexpr double kPointsPerMillimetre = 72 / 25.4;

using views::FigureOptions;

// A finished figure: a display list plus metadata, not yet encoded in a file format.
struct Figure {
    std::shared_ptr<render::DisplayList> drawing{};
    double width_mm = 0;
    bool use_serif_font = false;
    std::string title{};
    std::string alt_text{};
    // For the author: omitted labels and notes, and a height beyond a page.
    std::vector<raft::LocalizedText> warnings{};
    raft::LocalizedText missing_characters{};  // A warning for formats other than SVG with text.
    std::string csv{};                         // The numbers behind a chart.

    [[nodiscard]] double height_mm() const {
        return width_mm * static_cast<double>(drawing->area().height() / drawing->area().width());
    }
};

// Returns a sentence with the printed width and height.
[[nodiscard]] raft::LocalizedText SizeTextOf(const Figure& figure);

// Leaves room for a caption on A4 and on letter paper.
inline constexpr std::size_t kPageHeightMm = 220;

// Draws the figure described by `options`. Text is 8 to 10 points high at the given width, and a
// narrower drawing is centered. Several times are labelled (a), (b), (c) and carry the script's
// notes and arrows. Returns an error if a time never occurs in the run, or if part of the cluster
// would not fit.
[[nodiscard]] Result<Figure> DrawFigure(core::Run& run, views::UiState& ui,
                                        const FigureOptions& options);

// One step of a sequence of figures, such as slides.
struct FigureStep {
    core::Run* run = nullptr;  // Positioned at the step.
    // The annotations among the script lines with these indexes are drawn.
    std::size_t first_line = 0;
    std::size_t end_line = 0;
    // If false, only the state is drawn, without the messages and the event in focus.
    bool is_about_messages = true;
    bool is_panel = false;  // Drawn beside the earlier steps, with new entries highlighted.
    // Draws the logs as in print, where they fold if the legend is hidden. Equal in all steps.
    bool folds_logs = false;
};

// The parts of a sequence of figures. They are neither cropped nor arranged, and all logs have the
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

// Draws each view at each step, at most `options.width` wide. Ignores the times in `options`.
// The logs and the cluster each fill `logs_size`, in drawing units. The logs become wider only if
// their terms need it. Returns an error if part of the cluster would not fit. REQUIRES: `steps` is
// not empty.
[[nodiscard]] Result<FigureSteps> DrawFigureSteps(const std::vector<FigureStep>& steps,
                                                  const views::UiState& ui,
                                                  const FigureOptions& options,
                                                  render::Vec2 logs_size);

// Draws the charts of an experiment, `width` millimetres wide.
[[nodiscard]] Figure DrawFigure(const raft::verify::ExperimentRunner& experiment,
                                raft::Language language, double width, bool serif);

// Returns the contents of an SVG file in which text remains text, not outlines.
[[nodiscard]] std::string SvgOf(const Figure& figure);

}  // namespace app::exports
