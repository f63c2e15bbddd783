// The table of exercise kinds, and the loop that generates a question.

#include "raft/course/practice/practice.h"

#include <iterator>
#include <utility>

#include "raft/base/check.h"
#include "raft/base/text.h"
#include "raft/course/catalog/scenario.h"
#include "raft/course/practice/exercise_generators.h"

namespace raft::course {

namespace {

struct ExerciseRow {
    ExerciseSpec spec;
    practice::Generator* generate;
};

// In the order of `Exercise`.
constexpr ExerciseRow kExerciseRows[] = {
    {{"who-can-win", _("Who can be elected?"), _("Does the longest log win an election?"),
      _("A voter compares the terms of the last entries first, and the lengths only "
        "if those are equal."),
      "8", 1},
     &practice::AskWhoCanWin},
    {{"whose-timer", _("Whose election timer is reset?"),
      _("Does every RequestVote reset the election timer?"),
      _("A server resets its timer when it grants a vote, hears from the current "
        "leader or starts an election."),
      "9", 1},
     &practice::AskWhoseTimer},
    {{"what-may-be-applied", _("How far may the leader commit?"),
      _("Is a majority of replicas always enough?"),
      _("A leader counts replicas only for entries of its own term. Earlier entries "
        "are committed with them."),
      "10", 3},
     &practice::AskWhatMayBeApplied},
    {{"can-this-log-exist", _("Which log is possible?"),
      _("Can two logs differ at one index and match at a later one?"),
      _("If two logs have an entry with the same index and term, they are identical "
        "up to that entry."),
      "6", 1},
     &practice::AskWhichLogCanExist},
    {{"what-does-it-answer", _("How does the follower reply?"),
      _("Does a follower accept every AppendEntries?"),
      _("A follower accepts entries only if its log matches at prevLogIndex, and "
        "deletes entries only from a conflict onwards."),
      "6", 5},
     &practice::AskWhatItAnswers},
    {{"old-leader-commits", _("A deposed leader's commit"),
      _("Can a leader that has been replaced still commit?"),
      _("A deposed leader can still commit an entry, but only one that the new "
        "leader also has."),
      "13", 1},
     &practice::AskForOldLeadersCommit},
    {{"what-a-crash-loses", _("What is lost in a crash?"),
      _("Does a server restart with all of its state?"),
      _("currentTerm, votedFor and the log are persistent. All other state is "
        "rebuilt after a restart."),
      "14", 3},
     &practice::AskWhatACrashLoses},
    {{"is-it-done", _("A write without a reply"),
      _("Does a missing reply mean that the write failed?"),
      _("Without a reply, the client cannot know whether its write will be committed."), "15", 5},
     &practice::AskWhetherItIsDone},
    {{"what-survives", _("Which entries must the next leader have?"),
      _("Does the next leader have every entry that a majority stores?"),
      _("The next leader is certain to have an entry only if every server that can win has it."),
      "10", 3},
     &practice::AskWhatSurvives},
    {{"who-answers-old", _("Who returns a stale value?"),
      _("Does a leader always have the latest value?"),
      _("A local read reflects only the entries that the server has applied."), "17", 3},
     &practice::AskWhoAnswersOld},
    {{"who-must-agree", _("Majorities in joint consensus"),
      _("Is one majority enough during a membership change?"),
      _("Joint consensus needs a majority of the old configuration and a majority of "
        "the new one."),
      "20", 3},
     &practice::AskWhoMustAgree},
    {{"what-goes-wrong", _("What goes wrong?"), _("Is every rule of Figure 2 needed for safety?"),
      _("Some rules keep Raft safe, others keep it making progress, and a few only make it "
        "faster."),
      "", 3},
     &practice::AskWhatGoesWrong},
};
static_assert(std::size(kExerciseRows) == kExerciseCount);

constexpr std::size_t kOutcomeSelectors = 60;

// The first number drawn from the result is `ExerciseParams::outcome_selector`.
Rng RngOfQuestion(Exercise exercise, std::uint64_t seed) {
    constexpr std::uint64_t kStride = 11;  // Fixed, so a new kind changes no other question.
    return Rng(seed * kStride + static_cast<std::uint64_t>(exercise));
}

}  // namespace

ExerciseSpec RowOf(Exercise exercise) {
    return kExerciseRows[static_cast<std::size_t>(exercise)].spec;
}

std::optional<Exercise> FindExercise(std::string_view id) {
    for (std::size_t i = 0; i < kExerciseCount; ++i) {
        if (id == kExerciseRows[i].spec.id) return static_cast<Exercise>(i);
    }
    return std::nullopt;
}

Question MakeQuestion(Exercise exercise, std::uint64_t seed, std::size_t level) {
    RAFT_CHECK(level >= 1 && level <= kLevelCount);
    const auto& [spec, generate] = kExerciseRows[static_cast<std::size_t>(exercise)];
    Rng rng = RngOfQuestion(exercise, seed);
    const practice::ExerciseParams params{.outcome_selector = rng.Below(kOutcomeSelectors),
                                          .allows_shortcuts = rng.OneIn(10),
                                          .level = level,
                                          .seed = seed};
    // Rejection sampling: not every random history makes a good question.
    while (true) {
        std::optional<Question> question = generate(rng, params);
        if (!question) continue;
        question->topic = spec.id;
        question->title = spec.title;
        if (question->lesson_number.empty()) question->lesson_number = spec.lesson_number;
        question->scenario_id = ExerciseId{spec.id, seed, level}.Text();
        question->script = "# exercise: yes\n# taught-in: " + question->lesson_number + "\n" +
                           HeaderComments("title", spec.title) +
                           HeaderComments("about", spec.tested_misconception) +
                           HeaderComments("learned", spec.takeaway) + question->script;
        return *std::move(question);
    }
}

std::size_t RuleCaseOf(Exercise exercise, std::uint64_t seed) {
    return RngOfQuestion(exercise, seed).Below(kOutcomeSelectors) % RowOf(exercise).rule_case_count;
}

std::string ExerciseId::Text() const {
    return std::string(kPracticePrefix) + kind + ":" + std::to_string(seed) + ":" +
           std::to_string(level);
}

std::optional<ExerciseId> ParseExerciseId(std::string_view id) {
    if (!id.starts_with(kPracticePrefix)) return std::nullopt;
    const auto fields = SplitAt(id.substr(kPracticePrefix.size()), ':');  // Topic, seed, level.
    if (fields.size() > 3) return std::nullopt;
    const auto seed = sim::ParseExactNumber<std::uint64_t>(fields.size() > 1 ? fields[1] : "1");
    const auto level = sim::ParseExactNumber<std::size_t>(fields.size() > 2 ? fields[2] : "2");
    if (!seed || !level || *level < 1 || *level > kLevelCount) return std::nullopt;
    return ExerciseId{std::string(fields[0]), *seed, *level};
}

std::optional<Question> FindQuestion(std::string_view id) {
    const std::optional<ExerciseId> parts = ParseExerciseId(id);
    const std::optional<Exercise> exercise = parts ? FindExercise(parts->kind) : std::nullopt;
    if (!exercise) return std::nullopt;
    return MakeQuestion(*exercise, parts->seed, parts->level);
}

}  // namespace raft::course
