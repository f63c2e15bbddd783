// Records results, merges copies of the progress, and imports that of another device.
#include "raft/course/catalog/student_progress.h"

#include <algorithm>
#include <tuple>

namespace raft::course {

void StudentProgress::FinishLesson(const std::string& lesson_id, Day today) {
    if (completed_ids.insert(lesson_id).second) MergeResult({Tick(), today, lesson_id});
}

void StudentProgress::RecordAnswer(const std::string& exercise_id, bool is_correct, Day today) {
    if (ResultOf(exercise_id) == nullptr) MergeResult({Tick(), today, exercise_id, is_correct});
}

void StudentProgress::MergeResult(const Result& result) {
    results.insert(result);
    if (results.size() > kResultsMax) results.erase(results.begin());
}

void StudentProgress::MergePlace(const std::string& lesson, const Place& place) {
    places[lesson] = std::max(places[lesson], place);
    if (places.size() > kPlacesMax)
        places.erase(std::ranges::min_element(places, {}, &decltype(places)::value_type::second));
}

void StudentProgress::Merge(const StudentProgress& other) {
    for (const Result& result : other.results) MergeResult(result);
    completed_ids.insert(other.completed_ids.begin(), other.completed_ids.end());
    for (const auto& [lesson, place] : other.places) MergePlace(lesson, place);
    review = std::max(review, other.review);
    clock = std::max(clock, other.clock);
    const auto order =
        std::tie(exam.time, exam.seed) <=> std::tie(other.exam.time, other.exam.seed);
    if (order < 0) exam = other.exam;
    if (order != 0) return;
    exam.score = std::max(exam.score, other.exam.score);
    for (const auto& [question_hash, selection] : other.exam.selections)
        exam.selections[question_hash] = std::max(exam.selections[question_hash], selection);
}

// Whether the place of `other` in `lesson` is further on than that of `own`.
static bool IsFurtherIn(const std::string& lesson, const StudentProgress& other,
                        const StudentProgress& own) {
    const bool is_finished = own.completed_ids.contains(lesson);
    if (!own.places.contains(lesson)) return !is_finished;
    const std::size_t own_page = own.PlaceIn(lesson).page;
    const std::size_t other_page = other.PlaceIn(lesson).page;
    if (own_page == 0) return false;
    // A student who is repeating a finished lesson keeps their page.
    if (other_page == 0) return !is_finished && other.completed_ids.contains(lesson);
    return other_page > own_page;
}

// Whether `other` can replace `own` without the loss of an exam that the student has worked on.
static bool IsFurther(const StudentProgress::Exam& other, const StudentProgress::Exam& own) {
    if (own.score || (own.seed != other.seed && !own.selections.empty())) return false;
    return other.score || other.selections.size() > own.selections.size();
}

void StudentProgress::Import(const StudentProgress& other) {
    const StudentProgress own = *this;
    Tick();
    completed_ids.insert(other.completed_ids.begin(), other.completed_ids.end());
    for (Result result : other.results) {
        if (own.ResultOf(result.scenario_id) != nullptr) continue;
        // The schedule of reviews follows the order of the results, so the days must stay in order.
        const auto later = std::ranges::find_if(
            own.results, [&](const Result& each) { return each.day > result.day; });
        result.time = later == own.results.end() ? Tick() : later->time;
        MergeResult(result);
    }

    for (const auto& [lesson, place] : other.places) {
        if (IsFurtherIn(lesson, other, own))
            MergePlace(lesson, {Tick(), place.is_in_course, place.page, place.answers});
    }
    // The ids of the lessons sort in the order of the course.
    std::string current = own.CurrentLesson();
    const std::string other_current = other.CurrentLesson();
    if (current.empty() || (other_current > current && PlaceIn(other_current).page > 1))
        current = other_current;
    if (const auto place = places.find(current); place != places.end()) {
        place->second.time = Tick();
        place->second.is_in_course = true;
    }

    if (other.review.day > review.day)
        review = {Tick(), other.review.day, other.review.question_ids};
    if (IsFurther(other.exam, exam)) {
        exam = other.exam;
        exam.time = Tick();
        for (auto& [question_hash, selection] : exam.selections) selection.time = exam.time;
    }
}

std::string StudentProgress::CurrentLesson() const {
    std::string current;
    Place latest;
    for (const auto& [lesson, place] : places) {
        if (!place.is_in_course || place <= latest) continue;
        current = lesson;
        latest = place;
    }
    return current;
}

StudentProgress::Place StudentProgress::PlaceIn(const std::string& lesson) const {
    const auto place = places.find(lesson);
    return place == places.end() ? Place() : place->second;
}

const StudentProgress::Result* StudentProgress::ResultOf(std::string_view scenario_id) const {
    const auto result = std::ranges::find(results, scenario_id, &Result::scenario_id);
    return result == results.end() ? nullptr : &*result;
}

std::string NameOfUnnamedLesson(std::uint64_t text_hash) {
    return "text " + std::to_string(text_hash);
}

}  // namespace raft::course
