// The exercise generators, one for each `Exercise` in raft/course/practice.h.
//
// Each returns nullopt if its random history does not make a good question; the caller retries.
#pragma once

#include <optional>

#include "raft/course/practice/script_draft.h"

namespace raft::sim::practice {

// ---- election_exercises.cpp ----
std::optional<ScriptDraft> AskWhoCanWin(ExerciseRng& rng, ExerciseParams params);
// Whose election timer is reset by a RequestVote.
std::optional<ScriptDraft> AskWhoseTimer(ExerciseRng& rng, ExerciseParams params);

// ---- commit_exercises.cpp ----
std::optional<ScriptDraft> AskWhatMayBeApplied(ExerciseRng& rng, ExerciseParams params);
std::optional<ScriptDraft> AskWhatSurvives(ExerciseRng& rng, ExerciseParams params);
std::optional<ScriptDraft> AskForOldLeadersCommit(ExerciseRng& rng, ExerciseParams params);
// During joint consensus, whose replica of an entry would complete its commit.
std::optional<ScriptDraft> AskWhoMustAgree(ExerciseRng& rng, ExerciseParams params);

// ---- log_exercises.cpp ----
std::optional<ScriptDraft> AskWhichLogCanExist(ExerciseRng& rng, ExerciseParams params);
// What a follower replies to an AppendEntries.
std::optional<ScriptDraft> AskWhatItAnswers(ExerciseRng& rng, ExerciseParams params);

// ---- crash_exercises.cpp ----
std::optional<ScriptDraft> AskWhatACrashLoses(ExerciseRng& rng, ExerciseParams params);
std::optional<ScriptDraft> AskWhetherItIsDone(ExerciseRng& rng, ExerciseParams params);
// Which servers would serve a stale read.
std::optional<ScriptDraft> AskWhoAnswersOld(ExerciseRng& rng, ExerciseParams params);

}  // namespace raft::sim::practice
