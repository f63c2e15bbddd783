// Tests exercise scheduling with simulated students who hold one misconception: missed topics
// recur, and mastered ones do not.
#include "raft/course/practice/exercise_scheduler.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/script/script.h"

namespace raft::sim::exercise_scheduler_test {

namespace {

bool Tests(course::Exercise exercise, std::string_view belief) {
    const auto beliefs = SplitWords(RowOf(exercise).misconception_codes);
    return std::find(beliefs.begin(), beliefs.end(), belief) != beliefs.end();
}

// Returns the exercises given in `turns` turns to a student who holds the misconception `belief`.
std::vector<course::Exercise> Practise(course::Answers& answers, std::size_t turns,
                                       std::string_view belief = "") {
    std::vector<course::Exercise> given;
    for (std::size_t i = 0; i < turns; ++i) {
        given.push_back(course::NextExercise(answers));
        course::RecordAnswer(answers, RowOf(given.back()).id, !Tests(given.back(), belief));
    }
    return given;
}

}  // namespace

TEST_CASE("scheduler: a misconception recurs after two other exercises, in another form") {
    // If an exercise tests several misconceptions, they take turns, so the gap is longer.
    for (const auto& each : {std::pair{"M8", 3}, {"M17", 3}, {"M2", 5}, {"M7", 5}}) {
        const std::string belief = each.first;
        const int turns = each.second;
        CAPTURE(belief);
        course::Answers answers;
        const auto given = Practise(answers, 60, belief);
        const auto again = [&](auto from) {
            return std::find_if(from, given.end(),
                                [&](course::Exercise one) { return Tests(one, belief); });
        };
        std::size_t refuted = 0;
        for (auto one = again(given.begin()); one + turns < given.end(); refuted += 1) {
            const auto next = again(one + 1);
            REQUIRE(next != given.end());
            CHECK(next - one >= 3);
            CHECK(next - one <= turns);
            CHECK(*next != *one);
            one = next;
        }
        CHECK(refuted > 10);
    }
}

TEST_CASE("scheduler: mastered exercises get harder and do not recur soon") {
    course::Answers answers;
    const auto given = Practise(answers, 4 * course::kExerciseCount);
    for (std::size_t i = 0; i + course::kExerciseCount <= given.size(); ++i) {
        const auto first = given.begin() + static_cast<std::ptrdiff_t>(i);
        CHECK(std::set(first, first + course::kExerciseCount).size() == course::kExerciseCount);
    }
    for (const course::Exercise exercise : given)
        CHECK(course::LevelOf(answers, exercise) == course::kLevelCount);
    course::RecordAnswer(answers, RowOf(course::Exercise::kIsItDone).id, false);
    CHECK(course::LevelOf(answers, course::Exercise::kIsItDone) == course::kLevelCount - 1);
}

TEST_CASE("scheduler: a mistake in a lesson is practiced next, until it is answered right") {
    course::Answers answers;
    Practise(answers, 25);
    course::RecordAnswer(answers, "M25 E1", false);
    CHECK(Practise(answers, 1).front() == course::Exercise::kWhoMustAgree);
    CHECK(course::NextExercise(answers) != course::Exercise::kWhoMustAgree);
}

TEST_CASE("scheduler: a missed kind comes before an unseen one, also if others share its topics") {
    CHECK(course::NextExercise({"-can-this-log-exist", "+what-does-it-answer", "+who-can-win"}) ==
          course::Exercise::kCanThisLogExist);
}

TEST_CASE("scheduler: saved answers are bounded, and invalid ones are tolerated") {
    course::Answers answers = {"", "-", "+M8 nonsense", "who-can-win"};
    Practise(answers, 1'000, "M8");
    CHECK(answers.size() == 100);
}

}  // namespace raft::sim::exercise_scheduler_test
