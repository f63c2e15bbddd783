// Assembles the variants of an exam from distinct questions.

#include "raft/course/exam.h"

#include <algorithm>
#include <map>
#include <utility>

#include "raft/base/check.h"
#include "raft/base/random.h"
#include "raft/sim/cluster/print.h"

namespace raft::course {

namespace {

// Returns whether level 1 of this topic has too few servers or terms to defeat the shortcuts.
bool NeedsSecondLevel(Exercise topic) {
    using enum Exercise;
    return topic == kWhoseTimer || topic == kWhoCanWin || topic == kWhatSurvives ||
           topic == kWhoMustAgree || topic == kIsItDone || topic == kWhoAnswersOld;
}

bool Covers(const std::vector<std::string>& lesson_numbers, const std::string& number) {
    return lesson_numbers.empty() || number.empty() ||
           std::ranges::count(lesson_numbers, number) > 0;
}

std::string ConclusionOf(const Question& question) {
    std::string conclusion;
    for (const Question::Choice& choice : question.choices) {
        if (choice.is_correct) conclusion += choice.text.english();
    }
    return conclusion;
}

// Draws the questions of one exam in order.
class QuestionPicker {
  public:
    explicit QuestionPicker(const Exam& exam) : exam_(exam), rng_(exam.plan.seed) {}

    // Returns the next question of the exam's last variant, or nullopt if none is found.
    std::optional<Question> Next(Exercise topic) {
        constexpr int kAttempts = 300;
        constexpr int kRepeatsBeforeSharing = 5;
        constexpr int kAttemptsBeforeAnyCase = 100;
        const std::size_t variant = exam_.variants.size() - 1;
        const std::size_t index = exam_.variants.back().size();
        const std::size_t level =
            std::max<std::size_t>(exam_.plan.difficulty_level, NeedsSecondLevel(topic) ? 2 : 1);
        if (variant == 0) first_cases_.push_back(DrawCase(topic));
        const std::size_t rule_case = first_cases_[index] + variant;
        int repeats = 0;
        for (int attempt = 0; attempt < kAttempts; ++attempt) {
            const std::size_t shift = attempt < kAttemptsBeforeAnyCase ? 0 : rng_.Below(60);
            Question question = MakeQuestion(topic, DrawSeed(topic, rule_case + shift), level);
            if (question.choices.empty() ||
                !Covers(exam_.plan.lesson_numbers, question.lesson_number))
                continue;
            const std::string text =
                question.text.english() + question.figure.description.english();
            const auto earlier = last_variant_by_question_.find(text);
            const bool is_used = earlier != last_variant_by_question_.end();
            if (is_used && earlier->second == variant) continue;
            if (variant > 0 && attempt < kAttemptsBeforeAnyCase &&
                ConclusionOf(question) == ConclusionOf(exam_.variants[variant - 1][index]))
                continue;
            if (is_used && ++repeats <= kRepeatsBeforeSharing) continue;
            last_variant_by_question_[text] = variant;
            return question;
        }
        return std::nullopt;
    }

  private:
    // Deals the topic's cases like cards, so that their order reveals nothing.
    std::size_t DrawCase(Exercise topic) {
        std::vector<std::size_t>& cases = undealt_cases_[topic];
        if (cases.empty()) {
            for (std::size_t i = 0; i < RowOf(topic).rule_case_count; ++i) cases.push_back(i);
            rng_.Shuffle(cases);
        }
        const std::size_t rule_case = cases.back();
        cases.pop_back();
        return rule_case;
    }

    // Returns the seed of a question whose case is `rule_case`, modulo the number of cases.
    std::uint64_t DrawSeed(Exercise topic, std::size_t rule_case) {
        constexpr std::size_t kExerciseSeeds = 1'000'000;  // Short enough to type.
        while (true) {
            const std::uint64_t seed = rng_.Below(kExerciseSeeds);
            if (RuleCaseOf(topic, seed) == rule_case % RowOf(topic).rule_case_count) return seed;
        }
    }

    const Exam& exam_;
    Rng rng_;
    std::map<Exercise, std::vector<std::size_t>> undealt_cases_{};
    std::vector<std::size_t> first_cases_{};  // Of the questions of the first variant.
    // Maps the text and figure of each question so far to the last variant that has it.
    std::map<std::string, std::size_t> last_variant_by_question_{};
};

}  // namespace

std::vector<ExamTopic> AllExamTopics() {
    std::vector<ExamTopic> topics;
    topics.reserve(kExamTopics.size());
    for (const Exercise exercise : kExamTopics) topics.push_back({exercise});
    return topics;
}

LocalizedText ExamInstructions(bool has_figure) {
    const MsgId assumptions =
        _("Assume Raft as described in the paper, without snapshots or pre-vote unless a question "
          "has them.");
    if (!has_figure) return assumptions;
    return sim::JoinSentences(assumptions,
                              _("Each box in a figure is a log entry and shows the entry's term. "
                                "[1 1 3] stands for three entries with the terms 1, 1 and 3."));
}

std::optional<Exam> MakeExam(const ExamPlan& plan, const ExamProgress& progress) {
    Exam exam{.plan = plan};
    QuestionPicker picker(exam);
    for (std::size_t variant = 0; variant < plan.variant_count; ++variant) {
        std::vector<Question>& questions = exam.variants.emplace_back();
        for (std::size_t i = 0; i < plan.generated_count; ++i) {
            if (!progress(variant * plan.question_count() + i)) return std::nullopt;
            const ExamTopic& topic = plan.topics[i % plan.topics.size()];
            auto question = picker.Next(topic.exercise);
            if (!question) return std::nullopt;
            question->points = topic.points;
            questions.push_back(*std::move(question));
        }
        questions.insert(questions.end(), plan.own_questions.begin(), plan.own_questions.end());
    }
    bool has_figure = false;
    for (const std::vector<Question>& questions : exam.variants) {
        for (const Question& question : questions) has_figure |= !question.figure.rows.empty();
    }
    exam.instructions = ExamInstructions(has_figure).In(plan.language);
    return exam;
}

std::vector<ExamTopic> ExamTopicsOn(const std::vector<std::string>& lesson_numbers) {
    std::vector<ExamTopic> topics = AllExamTopics();
    std::erase_if(topics, [&](const ExamTopic& topic) {
        return !Covers(lesson_numbers, RowOf(topic.exercise).lesson_number);
    });
    return topics;
}

MockExam MakeMockExam(std::uint64_t seed, const std::vector<std::string>& lesson_numbers) {
    ExamPlan plan{
        .topics = ExamTopicsOn(lesson_numbers), .seed = seed, .lesson_numbers = lesson_numbers};
    plan.generated_count = plan.topics.size();
    Rng(seed).Shuffle(plan.topics);
    std::optional<Exam> exam = MakeExam(plan, [](std::size_t /*done*/) { return true; });
    RAFT_CHECK(exam.has_value());  // Each topic is used once, so none runs out of questions.
    MockExam mock{.seed = seed, .questions = std::move(exam->variants.front())};
    for (const Question& question : mock.questions)
        mock.selected_choices.emplace_back(question.choices.size());
    return mock;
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
