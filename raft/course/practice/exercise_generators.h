// The question generators, one for each `Exercise` in raft/course/practice/practice.h.
//
// Each simulates a random history, finds the answer by running the protocol on copies of the
// cluster, and writes both forms of the question from that answer. It returns nullopt if the
// history does not make a good question; the caller retries.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "raft/course/practice/question_writer.h"

namespace raft::course::practice {

// The requirements for a question. They stay fixed while the generator is retried.
struct ExerciseParams {
    // Selects the kind of correct answer, so that rare ones are not starved: 0 to 59. Its remainder
    // by `ExerciseSpec::rule_case_count` must determine the case of the multiple-choice form.
    std::size_t outcome_selector = 0;
    // A shortcut is a way to answer without the tested rule, such as "the longest log wins".
    // Shortcuts must fail in most questions, but not in all, or they would rule out a choice.
    // tests/exam/try_shortcuts.py measures them.
    bool allows_shortcuts = false;
    std::size_t level = 1;   // 1 to kLevelCount: more servers, more terms, longer logs.
    std::uint64_t seed = 0;  // For the random draws of the multiple-choice form.

    [[nodiscard]] std::size_t server_count() const { return level == 1 ? 3 : 5; }
};

// Returns whether `measure` is lower for each server in `low` than for any in `high`, so that a
// student could tell them apart by it alone. REQUIRES: neither is empty.
bool AllBelow(const std::vector<NodeId>& low, const std::vector<NodeId>& high,
              const auto& measure) {
    return measure(std::ranges::max(low, {}, measure)) <
           measure(std::ranges::min(high, {}, measure));
}

using Generator = std::optional<Question>(Rng& rng, ExerciseParams params);

// election_exercises.cpp
Generator AskWhoCanWin, AskWhoseTimer;
// commit_exercises.cpp
Generator AskWhatMayBeApplied, AskWhatSurvives, AskForOldLeadersCommit, AskWhoMustAgree;
// log_exercises.cpp
Generator AskWhichLogCanExist, AskWhatItAnswers;
// crash_exercises.cpp
Generator AskWhatACrashLoses, AskWhetherItIsDone, AskWhoAnswersOld;
// rule_exercises.cpp
Generator AskWhatGoesWrong;

}  // namespace raft::course::practice
