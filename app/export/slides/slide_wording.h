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

struct AnsweredPage {
    raft::course::Narration page{};
    raft::LocalizedText answer{};  // Empty if there is no question with a right answer.
};
// Returns the step's page as it is once the answer to its question has been revealed.
[[nodiscard]] AnsweredPage RevealAnswer(const SlideStep& step);

// Returns the speaker notes. `progress` is passed to `Summarize`.
[[nodiscard]] std::vector<std::string> NotesOf(const SlideStep& step,
                                               const std::string& state_description,
                                               raft::explain::SummaryProgress& progress,
                                               raft::Language language);

}  // namespace app::exports
