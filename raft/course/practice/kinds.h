// The exercise generators, one for each `Exercise` in raft/course/practice.h.
//
// Each returns nullopt if its random history does not make a good question; the caller retries.
#pragma once

#include <optional>

#include "raft/course/practice/draft.h"

namespace raft::sim::practice {

// ---- election_exercises.cpp ----
std::optional<Draft> AskWhoCanWin(Luck& luck, Wish wish);
// Whose election timer is reset by a RequestVote.
std::optional<Draft> AskWhoseTimer(Luck& luck, Wish wish);

// ---- commit_exercises.cpp ----
std::optional<Draft> AskWhatMayBeApplied(Luck& luck, Wish wish);
std::optional<Draft> AskWhatSurvives(Luck& luck, Wish wish);
std::optional<Draft> AskForOldLeadersCommit(Luck& luck, Wish wish);
// During joint consensus, whose replica of an entry would complete its commit.
std::optional<Draft> AskWhoMustAgree(Luck& luck, Wish wish);

// ---- log_exercises.cpp ----
std::optional<Draft> AskWhichLogCanExist(Luck& luck, Wish wish);
// What a follower replies to an AppendEntries.
std::optional<Draft> AskWhatItAnswers(Luck& luck, Wish wish);

// ---- crash_exercises.cpp ----
std::optional<Draft> AskWhatACrashLoses(Luck& luck, Wish wish);
std::optional<Draft> AskWhetherItIsDone(Luck& luck, Wish wish);
// Which servers would serve a stale read.
std::optional<Draft> AskWhoAnswersOld(Luck& luck, Wish wish);

}  // namespace raft::sim::practice
