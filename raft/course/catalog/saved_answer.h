// What a student has done on a page of a lesson, as far as the later pages depend on it.
#pragma once

#include <compare>
#include <cstddef>
#include <string>
#include <vector>

namespace raft::course {

// The student's latest solution of a task, or latest choice of a rule. A resumed lesson repeats it.
struct SavedAnswer {
    // Index of the script line after the `task` line, or after the question's choices.
    std::size_t script_line_index = 0;
    std::size_t choice_index = 0;         // For a rule.
    std::vector<std::string> commands{};  // For a task: script lines from its start to its goal.

    auto operator<=>(const SavedAnswer&) const = default;
};

}  // namespace raft::course
