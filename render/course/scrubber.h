// A lesson's scrubber, and the milestones that narrate it and the student's own run.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "render/state/html_writer.h"
#include "render/state/view.h"

namespace render::views {

// The key of the scrubber's HTML control. Its value is a position, or "back" or "forward".
inline constexpr std::string_view kScrubberKey = "scrubber";

// Returns whether a student has left a lesson's page for a run of their own, in the lesson's
// layout.
[[nodiscard]] bool IsOwnRun(const View& view);
// Returns the latest one or two milestones, oldest first, in words that the lesson has introduced:
// those of the student's own run, or else those up to the scrubber's knob. May be empty.
[[nodiscard]] std::vector<std::string> LatestMilestones(const View& view);

// Returns half the height of the drawn scrubber, which lies on the upper edge of the text.
[[nodiscard]] float ScrubberHalfHeight(const View& view);
// Draws the scrubber, if the page has one, along the upper edge of `text_area`.
void DrawScrubber(const View& view, const Rect& text_area);
// Writes it as a range control.
void WriteScrubber(const View& view, HtmlWriter& html);

}  // namespace render::views
