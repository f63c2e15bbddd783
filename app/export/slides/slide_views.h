// Chooses the views and marks of a step's slide, and which steps can share a layout.
#pragma once

#include <span>
#include <vector>

#include "app/export/slides/deck.h"
#include "app/export/slides/slide_steps.h"

namespace app::exports {

// Whether the step shows `part`. A lesson hides what it has not introduced, or what it asks about.
[[nodiscard]] bool StepShows(const SlideStep& step, raft::sim::ScreenPart part);

// Returns whether `steps` are those of a summary whose logs are too long to show each command.
[[nodiscard]] bool NeedsFolding(std::span<const SlideStep> steps);

[[nodiscard]] FigureOptions FigureOptionsOf(std::span<const SlideStep> steps, const DeckPart& part,
                                            bool has_slide_title, const DeckOptions& deck);

// A step is about its messages until they have had a result, such as an election or a commit. A
// lesson or a slide with a title chooses its own marks. `previous` is the step before, or null, and
// `was_about_messages` the result for it.
[[nodiscard]] bool IsAboutMessages(const SlideStep& step, const SlideStep* previous,
                                   bool was_about_messages);

// Returns whether `step` lists the choices of a question, and the next step is not its answer.
[[nodiscard]] bool LacksAnswerSlide(const SlideStep& step, const DeckPart& part);

// Returns whether two steps can share a layout: they show the same cluster in the same way.
[[nodiscard]] bool InSameSection(const SlideStep& previous, const SlideStep& next,
                                 const DeckPart& part);

}  // namespace app::exports
