// Schedules the reviews of finished lessons, and chooses their questions.
//
// A lesson is due one day after it was finished, and one day after a miss of one of its exercises.
// Each right answer while it is due lengthens the interval. Any other right answer changes nothing,
// so that cramming does not postpone a review. A lesson whose date lies in the future is due: the
// clock has been set back, and the time since then is unknown.
//
// The schedule is not stored. It follows from `StudentProgress::results`.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "raft/course/catalog/scenario.h"
#include "raft/course/catalog/student_progress.h"

namespace raft::course {

// The number of questions with which a review begins, if the finished lessons have that many.
constexpr std::size_t kReviewLength = 5;

struct ReviewOffer {
    std::vector<std::string> question_ids{};  // Empty if no lesson is finished.
    bool is_begun = false;                    // The questions are the rest of the latest review.
    bool follows_another = false;             // A review that was begun today has been finished.
    std::size_t due_lesson_count = 0;         // 0 if `is_begun`.

    // If not, the student would review early.
    [[nodiscard]] bool is_due() const { return is_begun || due_lesson_count > 0; }
};

// Returns the rest of a review that was begun today and has an answer, or else a new one. That has
// the kinds of exercise that were missed before today first, then those of the lessons that are
// due, and then those that were asked longest ago.
[[nodiscard]] ReviewOffer OfferedReview(std::span<const Scenario> scenarios,
                                        const StudentProgress& progress, Day today);

// Where a question stands in the latest review. Each of its first questions that is missed adds a
// similar one at the end.
struct ReviewPosition {
    std::size_t number = 0;  // From 1; 0 if the review does not have the question.
    std::size_t question_count = 0;
    bool comes_again = false;  // It was missed, and is one of the first questions.
    std::string next_id{};     // The first question without an answer; empty if there is none.
};
[[nodiscard]] ReviewPosition PositionInReview(const StudentProgress& progress,
                                              std::string_view question_id);

// Returns the level for the next exercise of this kind, in [1, kLevelCount]. It starts at 1, rises
// with each right answer and falls with each wrong one.
[[nodiscard]] std::size_t LevelOf(const StudentProgress& progress, std::string_view kind);

}  // namespace raft::course
