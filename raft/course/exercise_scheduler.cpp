// Exercise scheduling: failed misconceptions come first, then the most overdue kind.

#include "raft/course/exercise_scheduler.h"

#include <algorithm>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/script/script.h"

namespace raft::course {

namespace {

constexpr std::size_t kAnswersMax = 100;
constexpr int kOthers = 2;  // Exercises before a failed misconception is retested.

bool WasRight(std::string_view answer) {
    return answer.starts_with('+');
}

std::string_view AboutWhat(std::string_view answer) {
    return answer.substr(std::min<std::size_t>(answer.size(), 1));
}

// Returns nullopt for an answer given in a lesson.
std::optional<Exercise> ExerciseOf(std::string_view answer) {
    return FindExercise(AboutWhat(answer));
}

// The latest result for a misconception or a kind of exercise.
struct Test {
    int ago = 0;  // Number of exercises since then.
    bool right = false;
    int streak = 0;  // Consecutive right answers, up to the latest.
};

struct Record {
    std::map<std::string_view, Test> beliefs{};
    std::map<Exercise, Test> kinds{};
};

Record RecordOf(const Answers& answers) {
    Record record;
    int ago = 0;
    for (auto answer = answers.rbegin(); answer != answers.rend(); ++answer) {
        const bool right = WasRight(*answer);
        const auto exercise = ExerciseOf(*answer);
        // A misconception from a lesson may be retested immediately.
        const int since = exercise ? ago : ago + kOthers;
        const auto about = exercise ? RowOf(*exercise).beliefs : AboutWhat(*answer);
        for (const std::string_view belief : SplitWords(about)) {
            record.beliefs.try_emplace(belief, Test{since, right});
        }
        if (!exercise) continue;
        Test& test = record.kinds.try_emplace(*exercise, Test{ago, right}).first->second;
        test.right = test.right && right;  // No wrong answer seen yet, going backwards.
        test.streak += test.right ? 1 : 0;
        ago += 1;
    }
    return record;
}

// The priority of a kind of exercise; the largest is chosen.
struct Claim {
    int refuted = 0;  // Age of the oldest failed misconception that it tests, or 0.
    int rested = 0;   // Number of exercises by which it is overdue.

    auto operator<=>(const Claim&) const = default;
};

// Returns nullopt if it tests a misconception that was failed too recently.
std::optional<Claim> ClaimOf(const Record& record, Exercise exercise) {
    constexpr int kNever = 1000;
    constexpr int kRest = 4;  // The base interval; doubles with each right answer.
    constexpr int kDoublings = 5;
    const auto known = record.kinds.find(exercise);
    const Test last = known == record.kinds.end() ? Test{.ago = kNever} : known->second;
    Claim claim{.rested = last.ago - (kRest << std::min(last.streak, kDoublings))};
    for (const std::string_view belief : SplitWords(RowOf(exercise).beliefs)) {
        const auto test = record.beliefs.find(belief);
        if (test == record.beliefs.end() || test->second.right) continue;
        if (test->second.ago < kOthers) return std::nullopt;
        claim.refuted = std::max(claim.refuted, test->second.ago);
    }
    return claim;
}

}  // namespace

void RecordAnswer(Answers& answers, const std::string& about, bool right) {
    answers.push_back((right ? "+" : "-") + about);
    if (answers.size() > kAnswersMax) answers.erase(answers.begin());
}

Exercise NextExercise(const Answers& answers) {
    const Record record = RecordOf(answers);
    auto next = Exercise::kWhoCanWin;
    std::optional<Claim> best;
    for (std::size_t i = 0; i < kExercises; ++i) {
        const auto exercise = static_cast<Exercise>(i);
        const auto claim = ClaimOf(record, exercise);
        if (!claim || (best && *claim <= *best)) continue;
        best = claim;
        next = exercise;
    }
    return next;
}

std::size_t LevelOf(const Answers& answers, Exercise exercise) {
    std::size_t level = 1;
    for (const std::string& answer : answers) {
        if (ExerciseOf(answer) != exercise) continue;
        level =
            WasRight(answer) ? std::min(level + 1, kLevels) : std::max<std::size_t>(level, 2) - 1;
    }
    return level;
}

}  // namespace raft::course
