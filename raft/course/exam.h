// Assembles exams from the multiple-choice forms of generated questions.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/course/practice.h"
#include "raft/course/question.h"

namespace raft::course {

// The kinds of exercise that can be answered in writing, in the order of the paper.
inline constexpr std::array kExamTopics = {
    Exercise::kWhoseTimer,      Exercise::kWhatDoesItAnswer, Exercise::kCanThisLogExist,
    Exercise::kWhoCanWin,       Exercise::kWhatMayBeApplied, Exercise::kWhatSurvives,
    Exercise::kWhatACrashLoses, Exercise::kWhoMustAgree,     Exercise::kIsItDone,
    Exercise::kWhoAnswersOld,   Exercise::kWhatGoesWrong};

inline constexpr std::size_t kExamVariantsMax = 26;  // They are named A to Z.

struct ExamTopic {
    Exercise exercise{};     // One of kExamTopics.
    std::size_t points = 1;  // For each of its questions.

    bool operator==(const ExamTopic&) const = default;
};
// Returns each of `kExamTopics`, for one point.
[[nodiscard]] std::vector<ExamTopic> AllExamTopics();

struct ExamPlan {
    std::string title{};
    // Generated question i has topic i modulo the size. REQUIRES: not empty.
    std::vector<ExamTopic> topics = AllExamTopics();
    std::size_t generated_count = kExamTopics.size();  // Per variant.
    // These follow the generated questions in every variant.
    std::vector<Question> own_questions{};
    std::size_t variant_count = 1;  // 1 to kExamVariantsMax.
    // 1 to kLevelCount. Topics in which a shortcut would answer level 1 use at least 2.
    std::size_t difficulty_level = 2;
    std::uint64_t seed = 0;
    Language language = Language::kEnglish;
    // The lessons whose rules may be asked about; empty for all.
    std::vector<std::string> lesson_numbers{};

    // Per variant.
    [[nodiscard]] std::size_t question_count() const {
        return generated_count + own_questions.size();
    }
};

struct Exam {
    ExamPlan plan{};
    std::string instructions{};  // `ExamInstructions` for all questions, in the plan's language.
    std::vector<std::vector<Question>> variants{};  // Each question has choices.
};

// Returns the assumptions of all questions, and the notation of those that have a figure.
[[nodiscard]] LocalizedText ExamInstructions(bool has_figure);

// Is called with the number of finished questions, over all variants. Returns false to cancel.
using ExamProgress = std::function<bool(std::size_t done)>;

// Generates an exam, deterministically on all platforms. Adding variants does not change the
// earlier ones. No generated question occurs twice in a variant. Unless a topic has too few
// questions, no variant shares one with another, and the right choices of a question differ from
// those in the previous variant. A topic goes through all of its cases before it repeats one, and
// each variant starts one case later than the previous one. Returns nullopt if it is canceled or a
// topic runs out of distinct questions.
[[nodiscard]] std::optional<Exam> MakeExam(const ExamPlan& plan, const ExamProgress& progress);

// An exam that a student takes on the screen.
struct MockExam {
    std::uint64_t seed = 0;
    std::vector<Question> questions{};
    std::vector<std::vector<bool>> selected_choices{};  // Indexed by question and choice.
    std::size_t page_index = 0;  // The index of the open question, or their number for the results.
    bool is_submitted = false;

    // Selects or deselects a choice of the open question. Unless that has several right choices,
    // this deselects the others.
    void Toggle(std::size_t choice);
    [[nodiscard]] bool IsAnswered(std::size_t question) const;
    // Returns whether exactly the correct choices are selected.
    [[nodiscard]] bool IsRight(std::size_t question) const;
    [[nodiscard]] std::size_t Score() const;  // The number of right answers.
};

// Returns those of `AllExamTopics` that are about these lessons, as in `ExamPlan`.
[[nodiscard]] std::vector<ExamTopic> ExamTopicsOn(const std::vector<std::string>& lesson_numbers);
// Returns an exam with one question on each of those topics, in random order.
// REQUIRES: `lesson_numbers` is empty, or has all core lessons.
[[nodiscard]] MockExam MakeMockExam(std::uint64_t seed,
                                    const std::vector<std::string>& lesson_numbers);

// Returns "A" for 0, "B" for 1, and so on: the name of a variant or a choice. REQUIRES: index < 26.
[[nodiscard]] inline std::string LetterAt(std::size_t index) {
    return {static_cast<char>('A' + index)};
}

}  // namespace raft::course
