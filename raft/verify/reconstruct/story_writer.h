// Turns a run that is planned term by term into a script with one slide for each term.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/sim/given/given_state.h"
#include "raft/verify/reconstruct/term_search.h"

namespace raft::verify {

// A run whose script has been parsed and replayed, and has ended as planned.
struct Story {
    std::string header{};                 // The comments that give the script its title and view.
    std::string commands{};               // They begin with `cluster`, so they can follow others.
    std::vector<LocalizedText> steps{};   // The captions after the opening ones.
    std::vector<sim::GivenServer> end{};  // For a history: the state in which it ends.

    [[nodiscard]] std::string script() const { return header + commands; }
};

// In both functions, `names` has one element for each server, or none. REQUIRES: the logs begin at
// index 1.

// Returns a story that draws `goal` and then leads to it from a new cluster, or nullopt if
// following `history` does not. Of an entry, the term is compared, and the command if it is one
// that a client can send.
[[nodiscard]] std::optional<Story> WriteHistory(std::span<const sim::GivenServer> goal,
                                                std::span<const std::string> names,
                                                std::span<const TermPlan> history);

// What a run does to the entries of a table.
struct EntryOutcome {
    std::vector<EntryId> committed{};
    std::vector<EntryId> lost{};  // No log has them any more.
    LocalizedText predicate{};    // The same in words: "commits entry 3 (term 2)".
};

// Returns a story that begins with `table` and follows `terms`, or nullopt if that does not have
// the `outcome`.
[[nodiscard]] std::optional<Story> WriteFuture(std::span<const sim::GivenServer> table,
                                               std::span<const std::string> names,
                                               std::span<const TermPlan> terms,
                                               const EntryOutcome& outcome);

}  // namespace raft::verify
