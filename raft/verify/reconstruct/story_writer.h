// Turns the history that `TermSearch` found into a script with one caption for each term.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "raft/sim/cluster/given_state.h"
#include "raft/verify/reconstruct/term_search.h"

namespace raft::verify {

// Returns a script that leads from a new cluster to `goal`, or nullopt if following `history` does
// not. The script has been replayed, and its last state compared with `goal`. Of an entry, the term
// is compared, and the command if it is one that a client can send.
//
// `names` has one element for each server, or none. REQUIRES: the logs begin at index 1.
[[nodiscard]] std::optional<std::string> WriteStory(std::span<const sim::GivenServer> goal,
                                                    std::span<const std::string> names,
                                                    std::span<const TermPlan> history);

}  // namespace raft::verify
