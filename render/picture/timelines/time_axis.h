// The scale and the ticks of a time axis, as in the sequence diagram.
// Times are virtual microseconds.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "render/state/picture_view.h"

namespace render::views {

// Includes both ends.
struct TimeInterval {
    raft::sim::Micros start = 0;
    raft::sim::Micros end = 0;
};

// Returns whether `at` is within `margin` of one of `intervals`, which are sorted and disjoint.
[[nodiscard]] bool Contains(std::span<const TimeInterval> intervals, raft::sim::Micros at,
                            raft::sim::Micros margin = 0);

inline constexpr float kAxisBreakWidth = 26;  // In unscaled pixels.

// A time axis that draws some intervals to one scale, with a break between each two.
class BrokenAxis {
  public:
    BrokenAxis() = default;
    // Fills the room from x = `left` to `right`, unless that takes more than `scale_max` pixels per
    // microsecond. REQUIRES: `intervals` is sorted, disjoint and not empty.
    BrokenAxis(std::vector<TimeInterval> intervals, float left, float right, float theme_scale,
               double scale_max = 1e6);

    [[nodiscard]] const std::vector<TimeInterval>& intervals() const { return intervals_; }
    [[nodiscard]] raft::sim::Micros start() const { return intervals_.front().start; }
    [[nodiscard]] double scale() const { return scale_; }  // Pixels per microsecond.
    // Increases with `at`, also within a break and beyond the ends.
    [[nodiscard]] float X(raft::sim::Micros at) const;

  private:
    std::vector<TimeInterval> intervals_{};
    std::vector<double> lefts_{};  // The x of the start of each interval.
    double scale_ = 1;
};

// Returns the last time to show on this branch. A narration's future stays hidden.
[[nodiscard]] double EndOfRun(const PictureView& view);

// Returns a round tick interval such that ticks are at least `min_spacing` pixels apart when a
// duration of `range` spans `width_pixels`.
[[nodiscard]] double TickStep(double range, float width_pixels, float min_spacing);
// Formats a tick as "0", "40 ms", "412.650 ms", "1.2 s", "3:20" or "1:02:30", with enough digits to
// distinguish ticks `step` apart. Only an axis that cannot be panned should give its `end`: if that
// is a second or more, no label is in milliseconds.
[[nodiscard]] std::string TickLabel(double time, double step, double end = 0);

}  // namespace render::views
