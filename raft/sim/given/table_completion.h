// Fills in the terms and votes that a table of given states omits.
#pragma once

#include <vector>

#include "raft/sim/given/given_state.h"

namespace raft::sim {

// Returns `servers`, which begins with S1, with every term, vote and commitIndex stated. If Raft
// can reach the table, no run from the result violates safety.
//
// - A term is the highest in the table. A candidate gets the next one, and a server with a vote
// that
//   of the server it voted for. A leader gets a term in which it can have been elected.
// - A vote goes to the leader of the server's term, unless the server's log is more up-to-date. If
//   no row is that leader, votes are filled in only to keep the term from having a second one.
[[nodiscard]] std::vector<GivenServer> CompleteTable(std::vector<GivenServer> servers);

}  // namespace raft::sim
