// Figures for papers and slides: views drawn without the window's controls. This code does no file
// I/O, so the web build uses it too.
#pragma once

#include <cmath>
#include <cstddef>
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

// Converts a printed length. The unit is chosen so that the smallest text is 8 points high.
[[nodiscard]] inline float DrawingUnitsOf(double millimetres) {
    constexpr double kPointsPerUnit = 0.775;
    return static_cast<float>(millimetres * kPointsPerMillimetre / kPointsPerUnit);
}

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
    [[nodiscard]] std::size_t rounded_height_mm() const {
        return static_cast<std::size_t>(std::ceil(height_mm()));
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

// Draws the charts of an experiment, `width` millimetres wide.
[[nodiscard]] Figure DrawFigure(const raft::verify::ExperimentRunner& experiment,
                                raft::Language language, double width, bool serif);

// Returns the contents of an SVG file in which text remains text, not outlines.
[[nodiscard]] std::string SvgOf(const Figure& figure);

}  // namespace app::exports
