// Records results, and merges copies of the progress.
#include "raft/course/catalog/student_progress.h"

#include <algorithm>
#include <tuple>

namespace raft::course {

static void DropOldest(std::set<StudentProgress::Result>& results) {
    while (results.size() > StudentProgress::kResultsMax) results.erase(results.begin());
}

void StudentProgress::FinishLesson(const std::string& lesson_id, Day today) {
    if (!completed_ids.insert(lesson_id).second) return;
    results.insert({Tick(), today, lesson_id});
    DropOldest(results);
}

void StudentProgress::RecordAnswer(const std::string& exercise_id, bool is_correct, Day today) {
    if (ResultOf(exercise_id) != nullptr) return;
    results.insert({Tick(), today, exercise_id, is_correct});
    DropOldest(results);
}

void StudentProgress::MergePlace(std::uint64_t text_hash, const Place& place) {
    places[text_hash] = std::max(places[text_hash], place);
    if (places.size() > kPlacesMax)
        places.erase(std::ranges::min_element(places, {}, &decltype(places)::value_type::second));
}

void StudentProgress::Merge(const StudentProgress& other) {
    results.insert(other.results.begin(), other.results.end());
    DropOldest(results);
    completed_ids.insert(other.completed_ids.begin(), other.completed_ids.end());
    for (const auto& [text_hash, place] : other.places) MergePlace(text_hash, place);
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

StudentProgress::Place StudentProgress::PlaceInCourse() const {
    Place latest;
    for (const auto& [text_hash, place] : places) {
        if (!place.lesson_id.empty() && latest < place) latest = place;
    }
    return latest;
}

StudentProgress::Place StudentProgress::PlaceIn(std::uint64_t text_hash) const {
    const auto place = places.find(text_hash);
    return place == places.end() ? Place() : place->second;
}

const StudentProgress::Result* StudentProgress::ResultOf(std::string_view scenario_id) const {
    const auto result = std::ranges::find(results, scenario_id, &Result::scenario_id);
    return result == results.end() ? nullptr : &*result;
}

}  // namespace raft::course
