// Merges copies of the progress, and counts first attempts.
#include "raft/course/catalog/student_progress.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "raft/course/catalog/scenario.h"

namespace raft::course {

namespace {

auto ItemOf(const FirstAttempt& attempt) {
    return std::tuple(attempt.text_hash, attempt.answer.script_line_index,
                      attempt.answer.subject_message_id, attempt.answer.prompt.english());
}

// Of two attempts at one item, the one with the lower key is kept. The last fields break ties.
auto PrecedenceOf(const FirstAttempt& attempt) {
    const AnswerRecord& answer = attempt.answer;
    const bool is_skipped = !answer.is_correct && !answer.choice_index;
    return std::tuple(is_skipped, attempt.time, answer.is_correct, answer.choice_index,
                      answer.commands);
}

bool IsAtExercise(const FirstAttempt& attempt) {
    return attempt.subject.starts_with(kPracticePrefix);
}

// Leaves one attempt at each item, in an order that is independent of the input order.
void NormalizeAttempts(std::vector<FirstAttempt>& attempts) {
    std::ranges::sort(attempts, [](const FirstAttempt& a, const FirstAttempt& b) {
        return ItemOf(a) != ItemOf(b) ? ItemOf(a) < ItemOf(b) : PrecedenceOf(a) < PrecedenceOf(b);
    });
    // Clang 14 cannot compile `std::ranges::unique` from GCC's library.
    const auto is_same_item = [](const auto& a, const auto& b) { return ItemOf(a) == ItemOf(b); };
    attempts.erase(std::unique(attempts.begin(), attempts.end(), is_same_item), attempts.end());
    std::ranges::stable_sort(attempts, {}, &FirstAttempt::time);
    while (attempts.size() > StudentProgress::kAttemptsMax) {
        const auto exercise = std::ranges::find_if(attempts, IsAtExercise);
        attempts.erase(exercise != attempts.end() ? exercise : attempts.begin());
    }
}

}  // namespace

void StudentProgress::Record(std::string subject, std::uint64_t text_hash, AnswerRecord answer,
                             std::string taught_in_lesson) {
    attempts.push_back(
        {Tick(), std::move(subject), text_hash, std::move(answer), std::move(taught_in_lesson)});
    NormalizeAttempts(attempts);
}

void StudentProgress::MergePlace(std::uint64_t text_hash, const Place& place) {
    places[text_hash] = std::max(places[text_hash], place);
    if (places.size() > kPlacesMax)
        places.erase(std::ranges::min_element(places, {}, &decltype(places)::value_type::second));
}

void StudentProgress::Merge(const StudentProgress& other) {
    attempts.insert(attempts.end(), other.attempts.begin(), other.attempts.end());
    NormalizeAttempts(attempts);
    completed_ids.insert(other.completed_ids.begin(), other.completed_ids.end());
    for (const auto& [text_hash, place] : other.places) MergePlace(text_hash, place);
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
        if (!place.lesson_id.empty()) latest = std::max(latest, place);
    }
    return latest;
}

std::size_t StudentProgress::PageOf(std::uint64_t text_hash) const {
    const auto place = places.find(text_hash);
    return place == places.end() ? 0 : place->second.page;
}

std::vector<AnswerRecord> StudentProgress::AnswersTo(std::uint64_t text_hash) const {
    std::vector<AnswerRecord> answers;
    for (const FirstAttempt& attempt : attempts) {
        if (attempt.text_hash == text_hash) answers.push_back(attempt.answer);
    }
    return answers;
}

Tally StudentProgress::TallyOf(std::string_view subject) const {
    constexpr std::size_t kExercisesMax = 10;
    Tally tally;
    const FirstAttempt* latest = nullptr;
    for (auto attempt = attempts.rbegin(); attempt != attempts.rend(); ++attempt) {
        if (attempt->subject != subject) continue;
        if (latest == nullptr) latest = &*attempt;
        if (IsAtExercise(*attempt) ? tally.attempt_count == kExercisesMax
                                   : attempt->text_hash != latest->text_hash)
            continue;
        tally.attempt_count += 1;
        tally.right_count += attempt->answer.is_correct ? 1 : 0;
    }
    return tally;
}

bool StudentProgress::NeedsReview(std::string_view lesson_number) const {
    const auto latest = std::find_if(attempts.rbegin(), attempts.rend(), [&](const auto& attempt) {
        return IsAtExercise(attempt) && attempt.taught_in_lesson == lesson_number;
    });
    return !lesson_number.empty() && latest != attempts.rend() && !latest->answer.is_correct;
}

}  // namespace raft::course
