// A student's answer to a question, or solution of a task.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "raft/base/i18n.h"

namespace raft::course {

// The student's first attempt at a question or task.
struct AnswerRecord {
    // Index of the script line after the question's choices, or after the `task` line.
    std::size_t script_line_index = 0;
    std::uint64_t subject_message_id = 0;  // For a `be` question; otherwise 0.
    LocalizedText prompt{};                // Distinguishes several questions at the same line.
    // The index of the choice. nullopt for a task, and if the program showed the answer. Where
    // several could be selected: the first one that was wrongly selected or missed, if any.
    std::optional<std::size_t> choice_index{};
    bool is_correct = false;  // The answer was correct, or the student completed the task.
    // For a completed task: script lines from its start to its completion.
    std::vector<std::string> commands{};

    // Returns whether both records are about the same question or task.
    [[nodiscard]] bool IsSameItem(const AnswerRecord& other) const {
        return script_line_index == other.script_line_index &&
               subject_message_id == other.subject_message_id &&
               prompt.english() == other.prompt.english();
    }
};

// Returns the first of `answers` that is about `item`, or null.
[[nodiscard]] inline const AnswerRecord* FirstAnswerTo(const AnswerRecord& item,
                                                       std::span<const AnswerRecord> answers) {
    const auto found = std::ranges::find_if(
        answers, [&](const AnswerRecord& answer) { return answer.IsSameItem(item); });
    return found == answers.end() ? nullptr : &*found;
}

}  // namespace raft::course
