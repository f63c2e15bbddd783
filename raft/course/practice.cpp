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
            return {"who-can-win", _("Who can win?"), _("Does the longest log win?"),
                    _("The later last term wins; between equals, the longer log."), "M8 M12"};
        case Exercise::kWhoseTimer:
            return {"whose-timer", _("Whose timer starts afresh?"),
                    _("Does every question restart a timer?"),
                    _("Only who votes, or hears the leader, starts its timer afresh."),
                    "M8 M9 M12 M13"};
        case Exercise::kWhatMayBeApplied:
            return {"what-may-be-applied", _("How far may it commit?"),
                    _("Are enough copies enough?"),
                    _("A leader counts copies of its own term's entries. Older ones follow."),
                    "M1 M2 M3"};
        case Exercise::kCanThisLogExist:
            return {"can-this-log-exist", _("Which log can exist?"),
                    _("Can two logs differ, and then agree again?"),
                    _("Two logs that share an entry share all before it."), "M17 M18"};
        case Exercise::kWhatDoesItAnswer:
            return {"what-does-it-answer", _("What does it answer?"),
                    _("Does a follower take whatever its leader sends?"),
                    _("It says yes only where both logs agree, and removes only what differs."),
                    "M16 M17 M18"};
        case Exercise::kOldLeaderCommits:
            return {"old-leader-commits", _("The old leader's commit"),
                    _("Can a leader that was replaced still commit?"),
                    _("An old leader can still commit what the new one must have."), "M7 M10"};
        case Exercise::kWhatACrashLoses:
            return {"what-a-crash-loses", _("What does a crash lose?"),
                    _("Does a server come back with all that it knew?"),
                    _("Term, vote and entries are on disk. The rest is learned anew."), "M6 M24"};
        case Exercise::kIsItDone:
            return {"is-it-done", _("No answer. Is it done?"),
                    _("Does no answer mean that nothing was done?"), _("No answer means: perhaps."),
                    "M2 M7 M22"};
        case Exercise::kWhatSurvives:
            return {"what-survives", _("What can still get lost?"),
                    _("Is what most servers have safe?"),
                    _("Safe is what every possible leader has, however many copies there are."),
                    "M1 M2 M7"};
        case Exercise::kWhoAnswersOld:
            return {"who-answers-old", _("Who answers with an old value?"),
                    _("Does the leader always know best?"),
                    _("A server answers from what it knows to be committed."), "M5 M10 M11 M21"};
        case Exercise::kWhoMustAgree:
            return {"who-must-agree", _("Who must agree?"),
                    _("Is one majority enough while members change?"),
                    _("While members change, both lists need a majority."), "M23 M25"};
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
