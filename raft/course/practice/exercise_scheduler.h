// Chooses a student's next practice exercise and level from their answer history.
//
// The history has the first answers, oldest first. "+who-can-win" and "-who-can-win" are a right
// and a wrong answer to an exercise; "-M9 M13" is a wrong answer in a lesson that covers these
// misconceptions.
//
// A misconception is retested after two other exercises, in a different kind of exercise if
// possible. The interval before a kind is repeated doubles with each right answer.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "raft/course/practice/practice.h"

namespace raft::course {

using Answers = std::vector<std::string>;

// Appends an answer. `subject` is an exercise id or a list of misconception codes. Only the last
// 100 answers are retained.
void RecordAnswer(Answers& answers, const std::string& subject, bool is_correct);

// Returns the kind of exercise to give next.
[[nodiscard]] Exercise NextExercise(const Answers& answers);
// Returns a level in [1, kLevelCount]. It starts at 1, rises with each right answer and falls with
// each wrong one.
[[nodiscard]] std::size_t LevelOf(const Answers& answers, Exercise exercise);

}  // namespace raft::course
