// What a student has done on a page of a lesson, as far as the later pages depend on it.
#pragma once

#include <compare>
#include <cstddef>
#include <string>
#include <vector>

namespace raft::course {

// The student's latest solution of a task, or latest choice of a rule. A resumed lesson repeats it.
struct SavedAnswer {
    // Which of the lesson's tasks it solves, or which of its questions it answers, from 1. Unlike a
    // line or a page, this stays the same through most edits of the lesson.
    std::size_t number = 0;
    std::size_t choice_index = 0;         // For a rule.
    std::vector<std::string> commands{};  // For a task: script lines from its start to its goal.
    // Format 1 of the progress has no `number`, but the index of the line that ends the page.
    std::size_t script_line_index = 0;

    auto operator<=>(const SavedAnswer&) const = default;
};

}  // namespace raft::course
