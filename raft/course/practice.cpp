// The table of exercise kinds, and the loop that generates an exercise.

#include "raft/course/practice.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "raft/base/check.h"
#include "raft/course/practice/exercise_generators.h"
#include "raft/course/scenario.h"

namespace raft::course {

namespace {

using Maker = std::optional<practice::ScriptDraft> (*)(Rng&, practice::ExerciseParams);
Maker MakerOf(Exercise exercise) {
    switch (exercise) {
        case Exercise::kWhoCanWin:
            return &practice::AskWhoCanWin;
        case Exercise::kWhoseTimer:
            return &practice::AskWhoseTimer;
        case Exercise::kWhatMayBeApplied:
            return &practice::AskWhatMayBeApplied;
        case Exercise::kCanThisLogExist:
            return &practice::AskWhichLogCanExist;
        case Exercise::kWhatDoesItAnswer:
            return &practice::AskWhatItAnswers;
        case Exercise::kOldLeaderCommits:
            return &practice::AskForOldLeadersCommit;
        case Exercise::kWhatACrashLoses:
            return &practice::AskWhatACrashLoses;
        case Exercise::kIsItDone:
            return &practice::AskWhetherItIsDone;
        case Exercise::kWhatSurvives:
            return &practice::AskWhatSurvives;
        case Exercise::kWhoAnswersOld:
            return &practice::AskWhoAnswersOld;
        case Exercise::kWhoMustAgree:
            return &practice::AskWhoMustAgree;
    }
    RAFT_CHECK(false);
}

}  // namespace

ExerciseSpec RowOf(Exercise exercise) {
    switch (exercise) {
        case Exercise::kWhoCanWin:
            return {"who-can-win", _("Who can be elected?"),
                    _("Does the longest log win an election?"),
                    _("A voter compares the terms of the last entries first, and the lengths only "
                      "if those are equal."),
                    "M8 M12"};
        case Exercise::kWhoseTimer:
            return {"whose-timer", _("Whose election timer is reset?"),
                    _("Does every RequestVote reset the election timer?"),
                    _("A server resets its timer when it grants a vote, hears from the current "
                      "leader or starts an election."),
                    "M8 M9 M12 M13"};
        case Exercise::kWhatMayBeApplied:
            return {"what-may-be-applied", _("How far may the leader commit?"),
                    _("Is a majority of replicas always enough?"),
                    _("A leader counts replicas only for entries of its own term. Earlier entries "
                      "are committed with them."),
                    "M1 M2 M3"};
        case Exercise::kCanThisLogExist:
            return {"can-this-log-exist", _("Which log is possible?"),
                    _("Can two logs differ at one index and match at a later one?"),
                    _("If two logs have an entry with the same index and term, they are identical "
                      "up to that entry."),
                    "M17 M18"};
        case Exercise::kWhatDoesItAnswer:
            return {"what-does-it-answer", _("How does the follower reply?"),
                    _("Does a follower accept every AppendEntries?"),
                    _("A follower accepts entries only if its log matches at prevLogIndex, and "
                      "deletes entries only from a conflict onwards."),
                    "M16 M17 M18"};
        case Exercise::kOldLeaderCommits:
            return {"old-leader-commits", _("A deposed leader's commit"),
                    _("Can a leader that has been replaced still commit?"),
                    _("A deposed leader can still commit an entry, but only one that the new "
                      "leader also has."),
                    "M7 M10"};
        case Exercise::kWhatACrashLoses:
            return {"what-a-crash-loses", _("What is lost in a crash?"),
                    _("Does a server restart with all of its state?"),
                    _("currentTerm, votedFor and the log are persistent. All other state is "
                      "rebuilt after a restart."),
                    "M6 M24"};
        case Exercise::kIsItDone:
            return {
                "is-it-done", _("A write without a reply"),
                _("Does a missing reply mean that the write failed?"),
                _("Without a reply, the client cannot know whether its write will be committed."),
                "M2 M7 M22"};
        case Exercise::kWhatSurvives:
            return {"what-survives", _("Which entries can still be lost?"),
                    _("Is an entry safe once a majority stores it?"),
                    _("An entry is safe only if every server that can still be elected stores it."),
                    "M1 M2 M7"};
        case Exercise::kWhoAnswersOld:
            return {"who-answers-old", _("Who returns a stale value?"),
                    _("Does a leader always have the latest value?"),
                    _("A local read reflects only the entries that the server has applied."),
                    "M5 M10 M11 M21"};
        case Exercise::kWhoMustAgree:
            return {"who-must-agree", _("Majorities in joint consensus"),
                    _("Is one majority enough during a membership change?"),
                    _("Joint consensus needs a majority of the old configuration and a majority of "
                      "the new one."),
                    "M23 M25"};
    }
    RAFT_CHECK(false);
}

std::string MakeExercise(Exercise exercise, std::uint64_t seed, std::size_t level) {
    RAFT_CHECK(level >= 1 && level <= kLevels);
    const ExerciseSpec& row = RowOf(exercise);
    const std::string header = HeaderComments("title", row.title) +
                               HeaderComments("about", row.about) +
                               HeaderComments("learned", row.learned);
    // Rejection sampling: not every random history makes a good question.
    Rng rng(seed * kExercises + static_cast<std::uint64_t>(exercise));
    const practice::ExerciseParams params{.outcome = rng.Below(60), .level = level};
    while (true) {
        const auto draft = MakerOf(exercise)(rng, params);
        if (draft && draft->valid()) return header + draft->text();
    }
}

}  // namespace raft::course
