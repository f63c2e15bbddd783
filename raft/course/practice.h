// Generates practice exercises: short lessons determined by a kind, a seed and a level.
//
// Each situation comes from a simulated run with faults, and the correct answer is what the
// protocol then does. Each wrong answer leads to a scene that refutes it on the same logs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "raft/base/i18n.h"

namespace raft::course {

// The kinds of exercise.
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
};
constexpr std::size_t kExercises = 11;
// The number of difficulty levels. Higher levels have more servers, more terms and longer logs.
constexpr std::size_t kLevels = 3;

// The id and the descriptions of a kind of exercise.
struct ExerciseSpec {
    const char* id;  // As used in scenario ids: "who-can-win".
    MsgId title;
    MsgId about;          // The misconception that it tests, as a question.
    MsgId learned;        // The rule, in one sentence.
    const char* beliefs;  // Misconception codes, as in a lesson's "covers:": "M8 M12".
};
[[nodiscard]] ExerciseSpec RowOf(Exercise exercise);

// Returns the exercise as script text for `ParseScript`. Deterministic in its arguments on all
// platforms.
// REQUIRES: 1 <= level <= kLevels.
[[nodiscard]] std::string MakeExercise(Exercise exercise, std::uint64_t seed,
                                       std::size_t level = 2);

}  // namespace raft::course
