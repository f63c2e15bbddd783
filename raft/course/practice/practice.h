// Generates the questions of exercises and exams. A kind, a seed and a level determine each.
//
// Each situation comes from a simulated run with faults, and the correct answer is what the
// protocol then does. Each wrong answer leads to a scene that refutes it on the same logs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "raft/base/i18n.h"
#include "raft/course/practice/question.h"

namespace raft::course {

enum class Exercise : std::uint8_t {
    kWhoCanWin,         // Given logs, terms and crashes: who can be the next leader?
    kWhoseTimer,        // Whose election timer does a RequestVote reset?
    kWhatMayBeApplied,  // How far may a leader commit once the replies arrive?
    kCanThisLogExist,   // Given two logs, which third one is possible?
    kWhatDoesItAnswer,  // How does a follower handle an AppendEntries?
    kOldLeaderCommits,  // Task: let a deposed leader complete a commit.
    kWhatACrashLoses,   // Which state survives a crash and restart?
    kIsItDone,          // A leader crashed before replying: will the command commit?
    kWhatSurvives,      // Which of a crashed leader's entries must the next one have?
    kWhoAnswersOld,     // Which servers would serve a stale read?
    kWhoMustAgree,      // In joint consensus, whose replica would complete a commit?
    kWhatGoesWrong,     // A rule is changed: is that unsafe, can it stall, or is it harmless?
};
constexpr std::size_t kExerciseCount = 12;
// The number of difficulty levels. Higher levels have more servers, more terms and longer logs.
constexpr std::size_t kLevelCount = 3;

// The id and the descriptions of a kind of exercise.
struct ExerciseSpec {
    const char* id;  // As used in scenario ids: "who-can-win".
    MsgId title;
    MsgId tested_misconception;       // The misconception that it tests, as a question.
    MsgId takeaway;                   // The rule, in one sentence.
    const char* misconception_codes;  // Misconception codes, as in a lesson's "covers:": "M8 M12".
    // The number of the lesson that teaches the rule; empty if that depends on the question.
    const char* lesson_number;
    // The number of cases that its questions have, such as "the logs conflict" and "the log is too
    // short". A divisor of 60.
    std::size_t rule_case_count;
};
[[nodiscard]] ExerciseSpec RowOf(Exercise exercise);
// Returns the kind with this id, or nullopt.
[[nodiscard]] std::optional<Exercise> FindExercise(std::string_view id);

// Returns a question that has an interactive form. It has a multiple-choice form too, unless it is
// a task or that form would be ambiguous or too easy. Deterministic on all platforms.
// REQUIRES: 1 <= level <= kLevelCount.
[[nodiscard]] Question MakeQuestion(Exercise exercise, std::uint64_t seed, std::size_t level = 2);

// Returns the case of the question with this seed, at any level, without generating it.
[[nodiscard]] std::size_t RuleCaseOf(Exercise exercise, std::uint64_t seed);

// Generates the exercise whose `Question::scenario_id` is `id`. The seed and the level are
// optional, and default to 1 and 2. Returns nullopt for any other id.
[[nodiscard]] std::optional<Question> FindQuestion(std::string_view id);

}  // namespace raft::course
