// The RequestVote receiver (§5.2, §5.4.1; dissertation §3.4, §3.6.1).
#include "raft/protocol/vote.h"

#include "raft/base/check.h"
#include "raft/protocol/node.h"
#include "raft/protocol/trace.h"

namespace raft {

// Figure 2, RequestVote RPC, receiver implementation.
VoteVerdict JudgeVote(Ballot ballot, Candidacy candidacy, const BugSet& bugs) {
    RAFT_CHECK(candidacy.term <= ballot.current_term);
    if (!bugs.empty()) ChangeVoteInputs(bugs, ballot, candidacy);

    // 1. Reject a request from an earlier term than currentTerm (§5.1).
    if (candidacy.term < ballot.current_term) return VoteVerdict::kStaleTerm;

    // 2. Grant the vote if votedFor is null or candidateId (§5.2) ...
    const bool voted_for_other =
        ballot.voted_for.has_value() && *ballot.voted_for != candidacy.candidate_id;
    if (voted_for_other) return VoteVerdict::kAlreadyVoted;

    //    ... and the candidate's log is at least as up-to-date as the receiver's (§5.4.1). EntryId
    //    compares the last terms first, and the lengths only if those are equal.
    if (candidacy.last_log_id < ballot.last_log_id) return VoteVerdict::kLogBehind;

    return VoteVerdict::kGranted;
}

void Node::HandleRequestVote(const Message& message, const RequestVote& request) {
    const Candidacy candidacy{message.from, message.term, request.last_log};
    const VoteVerdict verdict = JudgeVote(ballot(), candidacy, options_.bugs);
    Emit(trace::Vote(*this, message, request, verdict));
    const bool granted = verdict == VoteVerdict::kGranted;
    if (HasBugs() && OverruleVoteReply(message.from, granted)) return;

    // Only granting a vote resets the timer: a server that rejects may be the one that can win.
    if (granted) {
        SetVotedFor(message.from);
        ResetElectionTimer(TimerReason::kVoteGranted);
    }
    SendAfterPersist(message.from, RequestVoteReply{.vote_granted = granted});
}

void Node::SetVotedFor(std::optional<NodeId> candidate) {
    if (candidate != voted_for_) hard_state_unsaved_ = true;
    voted_for_ = candidate;
}

VoteVerdict JudgePreVote(const Ballot& ballot, const Candidacy& candidacy, const BugSet& bugs) {
    if (candidacy.term <= ballot.current_term) return JudgeVote(ballot, candidacy, bugs);
    const Ballot new_term_ballot{candidacy.term, std::nullopt, ballot.last_log_id};
    return JudgeVote(new_term_ballot, candidacy, bugs);
}

// ---- Leader stickiness (§6; dissertation §4.2.3) ----

// Returns why `request` must be disregarded, with no reply and no change of term, or nullopt.
std::optional<VoteVerdict> Node::JudgeDisruption(const Message& message,
                                                 const RequestVote& request) const {
    if (!options_.check_quorum) return std::nullopt;
    // The vote rule rejects such a request, and the reply tells its sender the newer term.
    if (message.term < current_term_ && !HasBug(Bug::kVoteInOldTerm)) return std::nullopt;
    if (request.is_transfer) return std::nullopt;  // The leader itself asked for this election.
    return LeaderStickiness();
}

std::optional<VoteVerdict> Node::LeaderStickiness() const {
    if (leading() != nullptr) return VoteVerdict::kLeads;
    const auto is_recent = [&](Micros time) {
        return clock_ - time < options_.election_timeout_min;
    };
    // With CheckQuorum, a leader's lease may depend on this server even after leader_ is cleared.
    const bool contact_counts = options_.check_quorum || leader_.has_value();
    if (contact_counts && is_recent(leader_heard_at_)) return VoteVerdict::kLeaderHeard;
    // The same holds if it replied to a leader just before it crashed (dissertation §6.4.1).
    if (options_.check_quorum && is_recent(restarted_at_)) return VoteVerdict::kRestarted;
    return std::nullopt;
}

}  // namespace raft
