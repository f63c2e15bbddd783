// A student's progress in the course, which all windows and browser tabs share.
//
// Each window or tab changes its own copy, and merges the others' copies into it. `Merge` is
// commutative, associative and idempotent, so the copies converge in any order, and none can undo
// another's answer. Changes are ordered by a Lamport clock.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "raft/course/catalog/answer_record.h"

namespace raft::course {

// The first attempt at one question or task.
struct FirstAttempt {
    std::uint64_t time = 0;
    // The id of a built-in lesson, or of a kind of exercise as in "practice:who-can-win". Empty for
    // any other lesson.
    std::string subject{};
    // `Fnv1a` of the lesson's script or the generated question. The answer applies only to it.
    std::uint64_t text_hash = 0;
    AnswerRecord answer{};
    std::string taught_in_lesson{};  // For an exercise: the number of the lesson on its rule.
};

struct Tally {
    std::size_t right_count = 0;
    std::size_t attempt_count = 0;

    // Whether fewer than two thirds are right.
    [[nodiscard]] bool is_weak() const { return 3 * right_count < 2 * attempt_count; }
};

struct StudentProgress {
    static constexpr std::size_t kAttemptsMax = 1000;
    static constexpr std::size_t kPlacesMax = 200;

    // The page of a lesson that the student has turned to last.
    struct Place {
        std::uint64_t time = 0;
        // The id of a lesson of the course. Empty for any other, and for one that the student has
        // only looked up from another lesson.
        std::string lesson_id{};
        std::size_t page = 0;  // From 1; 0 if the lesson was finished.

        auto operator<=>(const Place&) const = default;
    };
    struct Selection {
        std::uint64_t time = 0;
        std::uint64_t choice_mask = 0;  // Bit i stands for choice i.

        auto operator<=>(const Selection&) const = default;
    };
    // The latest mock exam.
    struct Exam {
        std::uint64_t time = 0;  // 0 if none was begun.
        std::uint64_t seed = 0;
        // Keyed by the question's hash, since another release may generate others from `seed`.
        std::map<std::uint64_t, Selection> selections{};
        std::optional<std::size_t> score{};         // Set once it is submitted.
        std::vector<std::string> lesson_numbers{};  // As in `MakeMockExam`.
    };

    // Oldest first. Beyond `kAttemptsMax`, the oldest exercises are dropped before any lesson.
    std::vector<FirstAttempt> attempts{};
    std::set<std::string> completed_ids{};  // Of finished lessons and opened scenarios.
    // Keyed by `FirstAttempt::text_hash`. Beyond `kPlacesMax`, the oldest are dropped.
    std::map<std::uint64_t, Place> places{};
    Exam exam{};
    std::uint64_t clock = 0;  // At least every `time` above.

    // Returns the time of a new change. Call it for every change, so that it gets saved.
    std::uint64_t Tick() { return ++clock; }
    // Adds an attempt. An earlier attempt at the same item takes precedence, unless it was a skip.
    void Record(std::string subject, std::uint64_t text_hash, AnswerRecord answer,
                std::string taught_in_lesson = {});
    // Stores `place`, unless the lesson already has a more recent one.
    void MergePlace(std::uint64_t text_hash, const Place& place);
    void Merge(const StudentProgress& other);
    // Returns the latest place that has a `lesson_id`, where the course continues.
    [[nodiscard]] Place PlaceInCourse() const;
    // Returns the page at which a lesson was left unfinished, or 0.
    [[nodiscard]] std::size_t PageOf(std::uint64_t text_hash) const;
    // Returns the first attempts at the questions and tasks of a lesson.
    [[nodiscard]] std::vector<AnswerRecord> AnswersTo(std::uint64_t text_hash) const;
    // Counts the attempts at the version of a lesson that was answered last, or the last ten at a
    // kind of exercise.
    [[nodiscard]] Tally TallyOf(std::string_view subject) const;
    // Returns whether the latest exercise or exam question on this lesson's rule was missed.
    [[nodiscard]] bool NeedsReview(std::string_view lesson_number) const;
};

}  // namespace raft::course
