// Assembles the mock exam from the multiple-choice forms of generated questions.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/course/practice/practice.h"
#include "raft/course/practice/question.h"

namespace raft::course {

// The kinds of exercise that have a multiple-choice form, in the order of the paper.
// A new topic needs an independent solver in tests/exam/check_answers.py, and its likely shortcuts
// in tests/exam/try_shortcuts.py.
inline constexpr std::array kExamTopics = {
    Exercise::kWhoseTimer,      Exercise::kWhatDoesItAnswer, Exercise::kCanThisLogExist,
    Exercise::kWhoCanWin,       Exercise::kWhatMayBeApplied, Exercise::kWhatSurvives,
    Exercise::kWhatACrashLoses, Exercise::kWhoMustAgree,     Exercise::kIsItDone,
    Exercise::kWhoAnswersOld,   Exercise::kWhatGoesWrong};

// Returns the assumptions of all questions, and the notation of those that have a figure.
[[nodiscard]] LocalizedText ExamInstructions(bool has_figure);

// An exam that a student takes on the screen.
struct MockExam {
    std::uint64_t seed = 0;
    std::vector<Question> questions{};
    std::vector<std::vector<bool>> selected_choices{};  // Indexed by question and choice.
    std::size_t page_index = 0;  // The open question, or `questions.size()` for the results.
    bool is_submitted = false;

    // Selects or deselects a choice of the open question. Unless that has several right choices,
    // this deselects the others.
    void Toggle(std::size_t choice);
    [[nodiscard]] bool IsAnswered(std::size_t question) const;
    // Returns whether exactly the correct choices are selected.
    [[nodiscard]] bool IsRight(std::size_t question) const;
    [[nodiscard]] std::size_t Score() const;  // The number of right answers.
};

// Returns an exam with one question on each of `kExamTopics` that is about these lessons, or on all
// if the list is empty, in random order. Deterministic on all platforms.
// REQUIRES: `lesson_numbers` is empty, or has all core lessons.
[[nodiscard]] MockExam MakeMockExam(std::uint64_t seed,
                                    const std::vector<std::string>& lesson_numbers);

}  // namespace raft::course
