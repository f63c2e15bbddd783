// The range and the ticks of a time axis, as in the sequence diagram.
// Times are virtual microseconds, as doubles so that a pixel can fall between two.
#pragma once

#include <string>

#include "render/state/view.h"

namespace render::views {

// An interval of virtual time in microseconds.
struct AxisRange {
    double start_time = 0;
    double end_time = 1;

    [[nodiscard]] double length() const { return end_time - start_time; }
};

// Returns the last time to show on this branch. A narration's future stays hidden.
[[nodiscard]] double EndOfRun(const View& view);
// Returns the range that the sequence diagram shows. It follows the current time.
[[nodiscard]] AxisRange RangeInView(const View& view);

// Returns a round tick interval such that ticks are at least `min_spacing` pixels apart when a
// duration of `range` spans `width_pixels`.
[[nodiscard]] double TickStep(double range, float width_pixels, float min_spacing);
// Formats a tick as "0", "40 ms", "412.650 ms", "1.2 s", "3:20" or "1:02:30", with enough digits to
// distinguish ticks `step` apart. The label does not depend on the range, so panning keeps it.
[[nodiscard]] std::string TickLabel(double time, double step);

}  // namespace render::views
