// Fills in the terms and votes that a table of given states omits.
#pragma once

#include <vector>

#include "raft/sim/given/given_state.h"

namespace raft::sim {

// Returns `servers`, which begins with S1, with every term, vote and commitIndex stated. If Raft
// can reach the table, no run from the result violates safety.
//
// - An omitted term is the highest in the table, plus one for a candidate. A server that has voted
//   gets the term of the server it voted for, and a leader a term in which it could have won.
// - A vote goes to the leader of the server's term, unless the server's log is more up-to-date. If
//   no row is that leader, votes are filled in only to keep the term from having a second leader.
[[nodiscard]] std::vector<GivenServer> CompleteTable(std::vector<GivenServer> servers);

}  // namespace raft::sim
