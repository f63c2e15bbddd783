// The vote rule as a pure function (Figure 2, RequestVote RPC; §5.2, §5.4.1; dissertation §3.4,
// §3.6.1). Node::HandleRequestVote applies it.
#pragma once

#include <cstdint>
#include <optional>

#include "raft/protocol/bugs.h"
#include "raft/protocol/types.h"

namespace raft {

// The part of the voter's state that decides a vote.
struct Ballot {
    Term current_term = 0;
    std::optional<NodeId> voted_for{};
    EntryId last_log_id{};
    bool operator==(const Ballot&) const = default;
};

// The arguments of RequestVote.
struct Candidacy {
    NodeId candidate_id{};
    Term term = 0;
    EntryId last_log_id{};  // lastLogTerm and lastLogIndex
    bool operator==(const Candidacy&) const = default;
};

// The outcome of a vote request. Everything but kGranted is a reason for rejecting it.
enum class VoteVerdict : std::uint8_t {
    kGranted,
    kStaleTerm,     // term < currentTerm (§5.1).
    kAlreadyVoted,  // votedFor is another candidate (§5.2).
    kLogBehind,     // The candidate's log is less up-to-date (§5.4.1).
    // Leader stickiness (§6; dissertation §4.2.3); see Node::LeaderStickiness.
    kLeaderHeard,  // The voter heard from a leader within the minimum election timeout.
    kLeads,        // The voter is the leader.
    kRestarted,    // The voter restarted within that timeout, and a lease may depend on it.
};

// Decides a vote, disregarding leader stickiness.
// REQUIRES: candidacy.term <= ballot.current_term, because a higher term is adopted first.
[[nodiscard]] VoteVerdict JudgeVote(Ballot ballot, Candidacy candidacy, const BugSet& bugs = {});

// Decides a pre-vote: the verdict that JudgeVote would return after adopting candidacy.term, which
// may be any term (dissertation §9.6).
[[nodiscard]] VoteVerdict JudgePreVote(const Ballot& ballot, const Candidacy& candidacy,
                                       const BugSet& bugs = {});

// For JudgeVote: changes its inputs so that Raft's rule decides as `bugs` would. In bugs.cpp.
void ChangeVoteInputs(const BugSet& bugs, Ballot& ballot, Candidacy& candidacy);

}  // namespace raft
