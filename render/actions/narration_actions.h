// What the keys and the buttons of a lesson, a scenario or a slide do.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "raft/course/practice/review.h"
#include "render/state/view.h"

namespace render::views {

// Goes to the next step. After a lesson's last step, goes to the next lesson or the start page.
void AdvanceNarration(const View& view);
// Picks the choice at index `choice_index` of `Narration::choices`.
void PickChoice(const View& view, std::size_t choice_index);
inline constexpr int kNoDigit = -1;
// Returns the digit key for each choice, in increasing order: the number that it names (as in "3"
// or "S3") if that order allows it, and else its position. Choices beyond 9 get `kNoDigit`.
[[nodiscard]] std::vector<int> DigitsFor(const std::vector<Narration::Choice>& choices);
// Closes the run on screen, and shows the one from which it was opened; see `ReturnLabel`.
void ReturnToOrigin(const View& view);

// The screen from which a lecture was last opened or resumed.
struct LectureOrigin {
    std::string path_or_id{};
    Screen screen = Screen::kRun;
};
// Ends Present mode. A lecture that was opened from a screen returns there, and can be resumed.
// Anything else leads to `usual_screen`.
void LeavePresentMode(const View& view, Screen usual_screen = Screen::kRun);

// Returns where the open exercise stands in the student's review.
[[nodiscard]] raft::course::ReviewPosition PositionInReview(const View& view);
// Returns the request that opens the page on an exercise's rule. If no page is marked for its kind,
// it opens the lesson with `lesson_number`.
[[nodiscard]] OpenScenario LessonOfExercise(const View& view, std::string_view exercise_id,
                                            const std::string& lesson_number);

}  // namespace render::views
