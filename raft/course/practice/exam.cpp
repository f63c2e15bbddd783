// Draws the questions of a mock exam, and scores the answers.

#include "raft/course/practice/exam.h"

#include <algorithm>
#include <numeric>

#include "raft/base/check.h"
#include "raft/base/random.h"
#include "raft/sim/types/print.h"

namespace raft::course {

namespace {

bool Covers(const std::vector<std::string>& lesson_numbers, const std::string& number) {
    return lesson_numbers.empty() || number.empty() ||
           std::ranges::count(lesson_numbers, number) > 0;
}

// Returns the seed of a question whose case is `rule_case`, modulo the number of cases.
std::uint64_t DrawSeed(Rng& rng, Exercise topic, std::size_t rule_case) {
    while (true) {
        const std::uint64_t seed = rng.Below(kExerciseSeeds);
        if (RuleCaseOf(topic, seed) == rule_case % RowOf(topic).rule_case_count) return seed;
    }
}

// The case is drawn first, so that one which rarely has a multiple-choice form is as likely as the
// others.
Question DrawQuestion(Rng& rng, Exercise topic, const std::vector<std::string>& lesson_numbers) {
    constexpr int kAttempts = 300;
    constexpr int kAttemptsBeforeAnyCase = 100;
    std::vector<std::size_t> cases(RowOf(topic).rule_case_count);
    std::iota(cases.begin(), cases.end(), std::size_t{0});
    rng.Shuffle(cases);
    for (int attempt = 0;; ++attempt) {
        RAFT_CHECK(attempt < kAttempts);
        const std::size_t shift = attempt < kAttemptsBeforeAnyCase ? 0 : rng.Below(60);
        Question question = MakeQuestion(topic, DrawSeed(rng, topic, cases.back() + shift));
        if (!question.choices.empty() && Covers(lesson_numbers, question.lesson_number))
            return question;
    }
}

}  // namespace

LocalizedText ExamInstructions(bool has_figure) {
    const MsgId assumptions =
        _("Assume Raft as described in the paper, without snapshots or pre-vote unless a question "
          "has them.");
    if (!has_figure) return assumptions;
    return sim::JoinSentences(assumptions,
                              _("Each box in a figure is a log entry and shows the entry's term. "
                                "[1 1 3] stands for three entries with the terms 1, 1 and 3."));
}

static std::vector<Exercise> ExamTopicsOn(const std::vector<std::string>& lesson_numbers) {
    std::vector<Exercise> topics;
    for (const Exercise topic : kExamTopics) {
        if (Covers(lesson_numbers, RowOf(topic).lesson_number)) topics.push_back(topic);
    }
    return topics;
}

MockExam MakeMockExam(std::uint64_t seed, const std::vector<std::string>& lesson_numbers) {
    std::vector<Exercise> topics = ExamTopicsOn(lesson_numbers);
    Rng(seed).Shuffle(topics);
    Rng rng(seed);
    MockExam exam{.seed = seed};
    for (const Exercise topic : topics) {
        exam.questions.push_back(DrawQuestion(rng, topic, lesson_numbers));
        exam.selected_choices.emplace_back(exam.questions.back().choices.size());
    }
    return exam;
}

void MockExam::Toggle(std::size_t choice) {
    std::vector<bool>& selection = selected_choices[page_index];
    const bool was_selected = selection[choice];
    if (!questions[page_index].allows_multiple_selection) selection.assign(selection.size(), false);
    selection[choice] = !was_selected;
}

bool MockExam::IsAnswered(std::size_t question) const {
    return std::ranges::count(selected_choices[question], true) > 0;
}

bool MockExam::IsRight(std::size_t question) const {
    return std::ranges::equal(questions[question].choices, selected_choices[question], {},
                              &Question::Choice::is_correct);
}

std::size_t MockExam::Score() const {
    std::size_t score = 0;
    for (std::size_t i = 0; i < questions.size(); ++i) score += IsRight(i) ? 1 : 0;
    return score;
}

}  // namespace raft::course
