// Reads a lecturer's own exam questions from a script.
#pragma once

#include <vector>

#include "app/os/result.h"
#include "raft/course/question.h"
#include "raft/sim/script/script.h"

namespace app::exports {

// The first sentence of each question of a `reconstruct`.
inline constexpr MsgId kWholeClusterSentence = _("The figure shows the whole cluster.");

// Runs `script` and returns one question for each `ask`, with its texts on one line in `language`.
// The figure shows the cluster at that line, and is empty if no server has a term or a log yet. The
// explanation consists of the choices' `says` texts. Each `reconstruct` adds the questions that its
// answer key decides, with a figure that has only the given values. Returns an error, which names
// the line, if a command fails or a question cannot be answered on paper, and if there is no
// question.
[[nodiscard]] Result<std::vector<raft::course::Question>> ReadOwnQuestions(
    const raft::sim::Script& script, raft::Language language);

}  // namespace app::exports
