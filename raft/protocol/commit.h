// The leader's commit rule as a pure function (Figure 2, Leaders, last rule; §5.3, §5.4.2;
// dissertation §3.5, §3.6.2). Node::MaybeCommit applies it.
#pragma once

#include <cstdint>

#include "raft/protocol/log.h"
#include "raft/protocol/types.h"

namespace raft {

enum class CommitVerdict : std::uint8_t {
    kAdvanced,   // commitIndex may advance to N.
    kNothing,    // N <= commitIndex.
    kOlderTerm,  // N > commitIndex, but log[N].term is not the current term (§5.4.2).
};

struct CommitJudgement {
    CommitVerdict verdict = CommitVerdict::kNothing;
    Index index = 0;      // N.
    Term entry_term = 0;  // log[N].term; 0 for kNothing.
};

// Decides whether the leader may commit up to `n`, an index that is durable on a majority.
// REQUIRES: n <= log.last_index().
[[nodiscard]] CommitJudgement JudgeCommit(const Log& log, Term current_term, Index commit_index,
                                          Index n);

}  // namespace raft
