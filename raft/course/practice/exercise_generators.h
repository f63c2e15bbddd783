// The exercise generators, one for each `Exercise` in raft/course/practice.h.
//
// Each returns nullopt if its random history does not make a good question; the caller retries.
#pragma once

#include <optional>

#include "raft/course/practice/script_draft.h"

namespace raft::course::practice {

// ---- election_exercises.cpp ----
std::optional<ScriptDraft> AskWhoCanWin(Rng& rng, ExerciseParams params);
// Whose election timer is reset by a RequestVote.
std::optional<ScriptDraft> AskWhoseTimer(Rng& rng, ExerciseParams params);

// ---- commit_exercises.cpp ----
std::optional<ScriptDraft> AskWhatMayBeApplied(Rng& rng, ExerciseParams params);
std::optional<ScriptDraft> AskWhatSurvives(Rng& rng, ExerciseParams params);
std::optional<ScriptDraft> AskForOldLeadersCommit(Rng& rng, ExerciseParams params);
// During joint consensus, whose replica of an entry would complete its commit.
std::optional<ScriptDraft> AskWhoMustAgree(Rng& rng, ExerciseParams params);

// ---- log_exercises.cpp ----
std::optional<ScriptDraft> AskWhichLogCanExist(Rng& rng, ExerciseParams params);
// What a follower replies to an AppendEntries.
std::optional<ScriptDraft> AskWhatItAnswers(Rng& rng, ExerciseParams params);

// ---- crash_exercises.cpp ----
std::optional<ScriptDraft> AskWhatACrashLoses(Rng& rng, ExerciseParams params);
std::optional<ScriptDraft> AskWhetherItIsDone(Rng& rng, ExerciseParams params);
// Which servers would serve a stale read.
std::optional<ScriptDraft> AskWhoAnswersOld(Rng& rng, ExerciseParams params);

}  // namespace raft::course::practice
