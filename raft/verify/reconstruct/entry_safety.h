// Decides which entries of a table of logs are safe or doomed, and plans runs for the others.
//
// An entry is safe if no run from the table removes it from every log, and doomed if none commits
// it. The runs follow Figure 2 of the paper, with a fixed membership and disks that keep what was
// written. At their start, no message is in flight, no candidate has received a vote, and only the
// table's leaders lead. entry_safety.cpp has the proofs.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "raft/sim/given/given_state.h"
#include "raft/verify/reconstruct/term_search.h"

namespace raft::verify {

// In this file, servers are numbered from 0. A `table` has one element for each server, all of them
// voters. REQUIRES: Raft can reach it, its logs begin at index 1, and its leaders have terms.

// The safe entries, which are the first `length` entries of each of the `guards`.
struct SafePrefix {
    Index length = 0;
    // The servers whose logs are at least as up-to-date as `floor`, in ascending order. Every
    // majority includes one of them, and no leader can take one of their logs below `floor`.
    std::vector<std::size_t> guards{};
    EntryId floor{};
    // The guards, and the leaders that reach `floor` with their next entry. An entry that none of
    // them has is doomed.
    std::vector<std::size_t> contenders{};
};

[[nodiscard]] SafePrefix FindSafePrefix(std::span<const sim::GivenServer> table);

// A run that ends when `winner` has appended an entry and replicated its log to all servers. That
// commits the entries of the table that `winner` has, and loses all others.
struct Takeover {
    std::size_t winner = 0;
    // In ascending order. One that has the term of a leader of the table has no election.
    std::vector<TermPlan> terms{};
};

// Returns at most one takeover for each server, the shortest first. Together they lose every entry
// outside the safe prefix, unless the table names a deposed leader without an entry of its own
// term. Some entries may then be in neither group.
[[nodiscard]] std::vector<Takeover> PlanTakeovers(std::span<const sim::GivenServer> table);

}  // namespace raft::verify
