// A student's progress in the course, which all windows and browser tabs share.
//
// Each window or tab changes its own copy, and merges the others' copies into it. `Merge` is
// commutative, associative and idempotent, so the copies converge in any order. Each `time` is from
// a Lamport clock, which orders the changes whatever the calendar says.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "raft/course/catalog/saved_answer.h"

namespace raft::course {

// A local date, as days since 1970-01-01.
using Day = std::uint32_t;

struct StudentProgress {
    static constexpr std::size_t kResultsMax = 1000;
    static constexpr std::size_t kPlacesMax = 200;

    // The first answer to an exercise, or the finishing of a lesson.
    struct Result {
        std::uint64_t time = 0;
        Day day = 0;
        std::string scenario_id{};  // "practice:who-can-win:7:2", or the name of the lesson.
        bool is_correct = true;     // Always true for a lesson.

        auto operator<=>(const Result&) const = default;
    };
    // The page of a lesson that the student has turned to last.
    struct Place {
        std::uint64_t time = 0;
        // It is a lesson of the course, and the student has not only looked it up.
        bool is_in_course = false;
        std::size_t page = 0;  // From 1; 0 if the lesson was finished.
        std::vector<SavedAnswer> answers{};

        auto operator<=>(const Place&) const = default;
    };
    // The latest review; see raft/course/practice/review.h.
    struct Review {
        std::uint64_t time = 0;
        Day day = 0;                              // When it began.
        std::vector<std::string> question_ids{};  // As in `Result`.

        auto operator<=>(const Review&) const = default;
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

    std::set<Result> results{};             // Beyond `kResultsMax`, the oldest are dropped.
    std::set<std::string> completed_ids{};  // Of finished lessons and opened scenarios.
    // Keyed by the lesson's name, which an edit of the lesson does not change. That of a built-in
    // lesson is its id. Beyond `kPlacesMax`, the oldest are dropped.
    std::map<std::string, Place> places{};
    Review review{};
    Exam exam{};
    std::uint64_t clock = 0;  // At least every `time` above.

    // Returns the time of a new change. Call it for every change, so that it gets saved.
    std::uint64_t Tick() { return ++clock; }
    // These two add a result, unless the lesson is finished or the exercise answered already.
    void FinishLesson(const std::string& lesson_id, Day today);
    void RecordAnswer(const std::string& exercise_id, bool is_correct, Day today);
    void MergeResult(const Result& result);
    // Stores `place`, unless the lesson already has a more recent one.
    void MergePlace(const std::string& lesson, const Place& place);
    void Merge(const StudentProgress& other);
    // Adds the progress from another device, whose times cannot be compared with these. It takes
    // the finished lessons and the results, and whatever else is further on than here.
    void Import(const StudentProgress& other);

    // Returns the lesson with the latest place in the course, which continues there; "" if none.
    [[nodiscard]] std::string CurrentLesson() const;
    // Returns where `lesson` was left. Its page is 0 if it was never opened.
    [[nodiscard]] Place PlaceIn(const std::string& lesson) const;
    // Returns null if there is none, as for an exercise that has not been answered.
    [[nodiscard]] const Result* ResultOf(std::string_view scenario_id) const;
};

// Returns the key in `StudentProgress::places` of a lesson that is known only by `Fnv1a` of its
// script.
[[nodiscard]] std::string NameOfUnnamedLesson(std::uint64_t text_hash);

}  // namespace raft::course
