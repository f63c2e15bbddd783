// Exercise scheduling: failed misconceptions come first, then the most overdue kind.

#include "raft/course/practice/exercise_scheduler.h"

#include <algorithm>
#include <compare>
#include <map>
#include <optional>
#include <string_view>

#include "raft/base/text.h"
#include "raft/sim/script/script.h"

namespace raft::course {

namespace {

constexpr std::size_t kAnswersMax = 100;
constexpr int kRetestDelay = 2;  // Exercises before a failed misconception is retested.

bool WasRight(std::string_view answer) {
    return answer.starts_with('+');
}

std::string_view SubjectOf(std::string_view answer) {
    return answer.substr(std::min<std::size_t>(answer.size(), 1));
}

// Returns nullopt for an answer given in a lesson.
std::optional<Exercise> ExerciseOf(std::string_view answer) {
    return FindExercise(SubjectOf(answer));
}

// The latest result for a misconception or a kind of exercise.
struct LastResult {
    int age = 0;  // Number of exercises since then.
    bool is_correct = false;
    int streak = 0;  // Consecutive right answers, up to the latest.
};

struct AnswerHistory {
    std::map<std::string_view, LastResult> misconceptions{};
    std::map<Exercise, LastResult> kinds{};
};

AnswerHistory HistoryOf(const Answers& answers) {
    AnswerHistory history;
    int age = 0;
    for (auto answer = answers.rbegin(); answer != answers.rend(); ++answer) {
        const bool is_correct = WasRight(*answer);
        const auto exercise = ExerciseOf(*answer);
        // A misconception from a lesson may be retested immediately.
        const int misconception_age = exercise ? age : age + kRetestDelay;
        const auto misconception_codes =
            exercise ? RowOf(*exercise).misconception_codes : SubjectOf(*answer);
        for (const std::string_view misconception : SplitWords(misconception_codes)) {
            history.misconceptions.try_emplace(misconception,
                                               LastResult{misconception_age, is_correct});
        }
        if (!exercise) continue;
        LastResult& result =
            history.kinds.try_emplace(*exercise, LastResult{age, is_correct}).first->second;
        result.is_correct =
            result.is_correct && is_correct;  // No wrong answer seen yet, going backwards.
        result.streak += result.is_correct ? 1 : 0;
        age += 1;
    }
    return history;
}

// The priority of a kind of exercise; the largest is chosen.
struct Priority {
    int failure_age = 0;  // Age of the oldest failed misconception that it tests, or 0.
    // The last answer was wrong, although other kinds have since cleared its misconceptions.
    bool was_missed = false;
    int overdue_count = 0;  // Number of exercises by which it is overdue.

    auto operator<=>(const Priority&) const = default;
};

// Returns nullopt if it tests a misconception that was failed too recently.
std::optional<Priority> PriorityOf(const AnswerHistory& history, Exercise exercise) {
    constexpr int kNever = 1000;
    constexpr int kBaseInterval = 4;  // Doubles with each right answer.
    constexpr int kDoublings = 5;
    const auto found = history.kinds.find(exercise);
    const LastResult last_result =
        found == history.kinds.end() ? LastResult{.age = kNever} : found->second;
    Priority priority{.overdue_count = last_result.age -
                                       (kBaseInterval << std::min(last_result.streak, kDoublings))};
    for (const std::string_view misconception : SplitWords(RowOf(exercise).misconception_codes)) {
        const auto result = history.misconceptions.find(misconception);
        if (result == history.misconceptions.end() || result->second.is_correct) continue;
        if (result->second.age < kRetestDelay) return std::nullopt;
        priority.failure_age = std::max(priority.failure_age, result->second.age);
    }
    priority.was_missed = priority.failure_age == 0 && found != history.kinds.end() &&
                          last_result.streak == 0 && last_result.age >= kRetestDelay;
    return priority;
}

}  // namespace

void RecordAnswer(Answers& answers, const std::string& subject, bool is_correct) {
    answers.push_back((is_correct ? "+" : "-") + subject);
    if (answers.size() > kAnswersMax) answers.erase(answers.begin());
}

Exercise NextExercise(const Answers& answers) {
    const AnswerHistory history = HistoryOf(answers);
    auto next = Exercise::kWhoCanWin;
    std::optional<Priority> best;
    for (std::size_t i = 0; i < kExerciseCount; ++i) {
        const auto exercise = static_cast<Exercise>(i);
        const auto priority = PriorityOf(history, exercise);
        if (!priority || (best && *priority <= *best)) continue;
        best = priority;
        next = exercise;
    }
    return next;
}

std::size_t LevelOf(const Answers& answers, Exercise exercise) {
    std::size_t level = 1;
    for (const std::string& answer : answers) {
        if (ExerciseOf(answer) != exercise) continue;
        level = WasRight(answer) ? std::min(level + 1, kLevelCount)
                                 : std::max<std::size_t>(level, 2) - 1;
    }
    return level;
}

}  // namespace raft::course
