// The choices of a lesson's question.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/course/lessons/narration.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/script/script.h"

namespace raft::course {

// Returns the choices of the question at index `line` of the script.
[[nodiscard]] std::vector<sim::Choice> ChoicesAfter(const sim::Script& script, std::size_t line);
// Returns the text of a choice, or the objects to click: "S1, S2" or "entry 3 of S2".
[[nodiscard]] LocalizedText DescribeChoice(const sim::Choice& choice);
// The same for the servers and entries among `targets`. Empty if there are none.
[[nodiscard]] LocalizedText DescribeTargets(std::span<const Target> targets);
// Returns the right answer in words: "Yes", "entry 3 of S2", or "S1; S4" if several are right.
[[nodiscard]] LocalizedText DescribeRightChoices(std::span<const sim::Choice> choices);
// Names the right choices or objects that an answer has missed. Empty if it has missed none or all
// of them. `is_chosen` is indexed like `choices`.
[[nodiscard]] LocalizedText DescribeMissedPart(std::span<const sim::Choice> choices,
                                               const std::vector<bool>& is_chosen,
                                               std::span<const Target> clicked_targets);

}  // namespace raft::course
