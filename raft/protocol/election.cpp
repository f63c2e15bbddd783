// Figure 2, "Candidates": starting an election, counting votes, and becoming leader (§5.2;
// dissertation §3.4).
#include "raft/base/check.h"
#include "raft/protocol/node.h"
#include "raft/protocol/trace.h"

namespace raft {

void Node::Campaign(RoleReason reason) {
    if (!election_timer_runs()) return;
    // There is no higher term. Resetting the timer keeps it from being due forever.
    if (current_term_ >= kNumberMax) return ResetElectionTimer(TimerReason::kLastTerm);
    if (HasBug(Bug::kLastVoterKeepsTerm) && LeadWithoutElection()) return;
    // A transfer skips the pre-vote, which would fail because the old leader is still active.
    const bool needs_pre_vote =
        options_.prevote != PreVote::kOff && reason != RoleReason::kTransfer;
    if (needs_pre_vote) return BecomePreCandidate(reason);
    BecomeCandidate(reason);
}

// Figure 2, Candidates: becoming a candidate starts an election.
void Node::BecomeCandidate(RoleReason reason) {
    const Role previous_role = role();

    // Increment currentTerm and vote for self. Saved counts that vote once it is durable.
    Emit(TermChanged{current_term_, current_term_ + 1, std::nullopt});
    EnterTerm(current_term_ + 1, id_);
    state_ = Candidate{};
    Emit(RoleChanged{previous_role, Role::kCandidate, current_term_, reason});
    Emit(VotedForSelf{current_term_});

    // Reset the election timer.
    ResetElectionTimer(TimerReason::kElection);

    // Send RequestVote to all other voters. The requests wait for the disk: otherwise a crash could
    // leave a candidate collecting votes for a term or a log that it no longer has.
    const RequestVote request{.last_log = log_.last(),
                              .is_transfer = reason == RoleReason::kTransfer};
    for (const NodeId voter : configuration().Members()) {
        if (voter != id_ && IsVoter(voter)) SendAfterPersist(voter, request);
    }
    if (HasBug(Bug::kAskAMajority)) WithdrawSpareVoteRequests();
}

// Figure 2, Candidates: with votes from a majority, become leader. A candidate that has lost keeps
// waiting until its timer expires or it hears from the winner.
void Node::CountVote(NodeId voter, bool granted) {
    auto* const state = std::get_if<Candidate>(&state_);
    if (state == nullptr) {
        Emit(trace::VoteCount(*this, voter, granted, CountVerdict::kNotCandidate));
        return;
    }
    CountVerdict verdict = RecordVote(state->votes, voter, granted);
    if (HasBug(Bug::kCountDuplicateVotes) && verdict == CountVerdict::kRepeated && granted) {
        state->votes.granted_by.push_back(voter);
        verdict = CountVerdict::kCounted;
    }
    Emit(trace::VoteCount(*this, voter, granted, verdict));
    bool has_won = state->votes.TallyIn(configuration()) == Tally::kWon;
    if (options_.bugs.ChangesElectionQuorum()) has_won = HasChangedQuorum(state->votes);
    if (has_won) BecomeLeader();
}

CountVerdict Node::RecordVote(VoteReplies& votes, NodeId voter, bool granted) const {
    if (!IsVoter(voter)) return CountVerdict::kNotAVoter;
    // A rejection carries the voter's term, so it may have answered the request of an earlier term.
    if (granted) std::erase(votes.rejected_by, voter);
    // The network can duplicate a reply.
    if (votes.ResponseOf(voter) != VoteResponse::kNone) return CountVerdict::kRepeated;
    votes.Add(voter, granted);
    return CountVerdict::kCounted;
}

// Figure 2, Leaders: upon election, send an initial AppendEntries to every server.
void Node::BecomeLeader() {
    RAFT_CHECK(role() == Role::kCandidate);
    InitLeaderState();
    Emit(trace::ElectionWon(*this));
    SetLeader(id_);
    if (!options_.append_noop || HasBug(Bug::kNoopAsHeartbeat)) {
        const Index last_index = log_.last_index();
        AppendNoopIfNeeded();
        // A no-op announces the leadership too, unless it waits for the disk.
        if (LastSendableIndex() <= last_index) Heartbeat();
        return;
    }

    // Entries from earlier terms are committed only along with one from this term (§5.4.2). A no-op
    // provides that entry without waiting for a client (§8; dissertation §6.4).
    AppendAndSend({current_term_, std::make_shared<const Payload>(Noop{})}, LogReason::kNoop);
    // If the no-op waits for the disk, a heartbeat announces the leadership.
    if (options_.leader_disk_mode == LeaderDisk::kFirst) Heartbeat();
}

}  // namespace raft
