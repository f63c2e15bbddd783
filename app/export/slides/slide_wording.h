// Chooses the title, the caption and the speaker notes of a step's slide.
#pragma once

#include <string>
#include <vector>

#include "app/export/slides/slide_steps.h"
#include "app/export/slides/slide_text.h"
#include "render/course/slide.h"

namespace app::exports {

// Returns "(A) Yes  (B) No", or "" if the page offers no choices.
[[nodiscard]] std::string ChoicesText(const raft::course::Narration& page, raft::Language language);

// Returns the step's slide without its picture.
[[nodiscard]] views::SlideContent SlideTextsOf(const SlideStep& step, const SlideText& slide_text,
                                               raft::Language language);

// REQUIRES: the step has been drawn, because this advances its run.
[[nodiscard]] std::vector<std::string> NotesOf(const SlideStep& step,
                                               const std::string& state_description,
                                               raft::Language language);

}  // namespace app::exports
