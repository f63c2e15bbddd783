// Turns one question or task of a lesson into an exercise, for a rule that has no generator.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "raft/course/catalog/scenario.h"

namespace raft::course {

// Returns the script of the exercise `id`, such as "practice:lesson-4-2:7:1", or nullopt if no
// lesson has it. The script runs the lesson in silence up to the `ReviewedPage`, and ends with the
// explanation of the answer. The seed and the level only tell one asking from another.
[[nodiscard]] std::optional<std::string> LessonExcerpt(std::span<const Scenario> scenarios,
                                                       std::string_view id);

}  // namespace raft::course
