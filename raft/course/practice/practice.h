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

// A lesson lists one of these false beliefs in its "# covers:" header if a student can act on the
// belief there, and a run refutes it.
//
// M1  An entry on a majority is committed, whatever its term.
// M2  Figure 8 loses a committed entry.
// M3  A new leader is stuck if every server has an uncommitted entry of an earlier term.
// M4  A follower can always set its commitIndex to leaderCommit.
// M5  A committed entry has been applied.
// M6  commitIndex must be persisted.
// M7  A deposed leader cannot complete a commit.
// M8  The longer log is more up-to-date.
// M9  Every RequestVote resets the election timer.
// M10 There is only one leader at a time.
// M11 A partitioned leader steps down.
// M12 The server with the highest term should be leader.
// M13 A server that has voted also rejects candidates of higher terms.
// M14 All servers increment their terms together.
// M15 Each server has a fixed election timeout.
// M16 A heartbeat needs no consistency check.
// M17 A follower always truncates its log after prevLogIndex before it appends.
// M18 A follower replaces a conflicting entry and keeps the entries after it.
// M19 matchIndex is nextIndex - 1.
// M20 A reply counts, whatever its term.
// M21 The leader's state is always the latest.
// M22 A request without a reply was not executed.
// M23 Four servers tolerate more failures than three.
// M24 A server can safely forget its vote.
// M25 A configuration takes effect when it is committed, and a removed leader steps down at once.

// The id and the descriptions of a kind of exercise.
struct ExerciseSpec {
    const char* id;  // As used in scenario ids: "who-can-win".
    MsgId title;
    MsgId tested_misconception;  // The misconception that it tests, as a question.
    MsgId takeaway;              // The rule, in one sentence.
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

// Random seeds are below this, so that an id is short enough to type.
constexpr std::uint64_t kExerciseSeeds = 1'000'000;

// The parts of a scenario id such as "practice:who-can-win:7:2".
struct ExerciseId {
    std::string kind{};
    std::uint64_t seed = 1;
    std::size_t level = 2;

    [[nodiscard]] std::string Text() const;
};
// The seed and the level are optional, and the kind need not exist. Returns nullopt for any other
// id.
[[nodiscard]] std::optional<ExerciseId> ParseExerciseId(std::string_view id);

// Generates the exercise whose `Question::scenario_id` is `id`, or returns nullopt.
[[nodiscard]] std::optional<Question> FindQuestion(std::string_view id);

}  // namespace raft::course
