// Generates exams: the practice exercises, restated as self-contained multiple-choice questions.
//
// The situation and the correct answer are those of the exercise, and so come from a simulated run.
// The text and the figure state everything that the answer depends on. Desktop only.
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
#include "raft/protocol/types.h"

namespace raft::course {

// The kinds of exercise that can be answered in writing, in the order of the paper.
inline constexpr std::array kExamTopics = {Exercise::kWhoseTimer,       Exercise::kWhatDoesItAnswer,
                                           Exercise::kCanThisLogExist,  Exercise::kWhoCanWin,
                                           Exercise::kWhatMayBeApplied, Exercise::kWhatSurvives,
                                           Exercise::kWhatACrashLoses,  Exercise::kWhoMustAgree,
                                           Exercise::kIsItDone,         Exercise::kWhoAnswersOld};

// The figure of a question: one row per server, with some of its variables and its log.
struct ServerTable {
    struct LogCell {
        Term term = 0;
        std::string command{};  // Such as "x=4"; empty if the question does not depend on it.
    };
    struct Row {
        std::string server{};               // "S3".
        std::vector<std::string> values{};  // One per column.
        std::vector<LogCell> log{};         // Starts at index 1.
    };

    std::vector<std::string> columns{};  // Headings, such as "currentTerm".
    std::vector<Row> rows{};
    std::string description{};  // The same information as text, for screen readers.
};

struct ExamChoice {
    std::string text{};
    bool correct = false;
};

// A question. All text is plain UTF-8 in one language.
struct ExamQuestion {
    Exercise topic{};
    std::string exercise{};  // The scenario id of the exercise: "practice:who-can-win:7:2".
    std::string text{};
    ServerTable figure{};
    std::vector<ExamChoice> choices{};  // At least one is correct, and at least one is not.
    bool multiple = false;  // "Select all that apply"; otherwise exactly one is correct.
    std::string explanation{};
    // Which of the topic's `rule_cases` applies, such as "the logs conflict" or "the log is too
    // short". The cases differ in difficulty.
    std::size_t rule_case = 0;
    std::size_t rule_cases = 1;
};

// Restates `MakeExercise(topic, seed, level)`. Returns nullopt if that exercise would be ambiguous
// or too easy in writing; this does not depend on `language`.
// kWhoseTimer has no level 1, and uses level 2 instead.
// REQUIRES: `topic` is in kExamTopics, and 1 <= level <= kLevels.
[[nodiscard]] std::optional<ExamQuestion> MakeExamQuestion(Exercise topic, std::uint64_t seed,
                                                           std::size_t level, Language language);

inline constexpr std::size_t kExamVariantsMax = 26;  // They are named A to Z.

struct ExamPlan {
    std::string title{};
    // Question i has topic i modulo the size. REQUIRES: not empty, and all are in kExamTopics.
    std::vector<Exercise> topics{kExamTopics.begin(), kExamTopics.end()};
    std::size_t questions = kExamTopics.size();  // Per variant.
    std::size_t variants = 1;                    // 1 to kExamVariantsMax.
    std::size_t level = 2;                       // 1 to kLevels.
    std::uint64_t seed = 0;
    Language language = Language::kEnglish;
};

struct Exam {
    ExamPlan plan{};
    std::string instructions{};  // The assumptions and the notation of all questions.
    std::vector<std::vector<ExamQuestion>> variants{};
};

// Is called with the number of finished questions, over all variants. Returns false to cancel.
using ExamProgress = std::function<bool(std::size_t done)>;

// Generates an exam, deterministically on all platforms. Adding variants does not change the
// earlier ones. No question occurs twice in a variant. Unless a topic has too few questions, no
// variant shares one with another, questions with the same number have the same `rule_case`, and a
// topic goes through all of its cases before it repeats one. Returns nullopt if it is canceled or a
// topic runs out of distinct questions.
[[nodiscard]] std::optional<Exam> MakeExam(const ExamPlan& plan, const ExamProgress& progress);

// Returns "A" for 0, "B" for 1, and so on: the name of a variant or a choice. REQUIRES: index < 26.
[[nodiscard]] inline std::string LetterAt(std::size_t index) {
    return {static_cast<char>('A' + index)};
}

}  // namespace raft::course
