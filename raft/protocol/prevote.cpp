// Pre-vote: a server increments its term only after a majority has said that it could win, so a
// server that rejoins after a partition does not depose the leader (dissertation §9.6).
//
// A pre-vote is not binding, so its messages do not wait for the disk. They are the
// only messages that may carry a term other than the sender's currentTerm.
#include "raft/protocol/node.h"
#include "raft/protocol/trace.h"
#include "raft/protocol/vote.h"

namespace raft {

void Node::BecomePreCandidate(RoleReason reason) {
    const Role previous_role = role();
    SetLeader(std::nullopt);
    state_ = PreCandidate{};
    Emit(RoleChanged{previous_role, Role::kPreCandidate, current_term_, reason});
    ResetElectionTimer(TimerReason::kPreVote);
    const RequestVote request{.last_log = log_.last(), .is_pre_vote = true};
    for (const NodeId voter : configuration().Members()) {
        if (voter == id_ || !IsVoter(voter)) continue;
        ready_.messages.push_back({id_, voter, current_term_ + 1, request});
    }
    CountPreVote(id_, true);
}

void Node::HandlePreVote(const Message& message, const RequestVote& request) {
    if (ProvesLeaderStale(message)) AdoptTerm(message.term - 1, message.from, /*is_pre_vote=*/true);
    const VoteVerdict verdict = JudgePreVoteRequest(message, request);
    Emit(trace::Vote(*this, message, request, verdict));
    // A grant echoes the proposed term. A rejection carries currentTerm, so that a sender that is
    // behind learns it.
    const bool granted = verdict == VoteVerdict::kGranted;
    const Term term = granted ? message.term : current_term_;
    ready_.messages.push_back(
        {id_, message.from, term, RequestVoteReply{granted, /*is_pre_vote=*/true}});
}

// Whether this server would reject `pre_vote` for the sake of a leader whose term is lower than the
// sender's currentTerm. Not in the dissertation: if that leader's configuration lacks the sender,
// no reply tells it the higher term, and without CheckQuorum it would block elections forever.
bool Node::ProvesLeaderStale(const Message& pre_vote) const {
    if (options_.check_quorum || options_.prevote == PreVote::kLogOnly) return false;
    return pre_vote.term > current_term_ + 1 && LeaderStickiness().has_value();
}

VoteVerdict Node::JudgePreVoteRequest(const Message& message, const RequestVote& request) const {
    if (message.term < current_term_) return VoteVerdict::kStaleTerm;
    if (options_.prevote != PreVote::kLogOnly) {
        if (const auto stickiness_verdict = LeaderStickiness()) return *stickiness_verdict;
    }
    const Candidacy candidacy{message.from, message.term, request.last_log};
    return JudgePreVote(ballot(), candidacy, options_.bugs);
}

void Node::HandlePreVoteReply(const Message& message, const RequestVoteReply& reply) {
    if (!reply.vote_granted && message.term > current_term_) AdoptTerm(message.term, message.from);
    // A grant for any other term belongs to a different attempt.
    const bool is_current = !reply.vote_granted || message.term == current_term_ + 1;
    if (pre_candidate_votes() == nullptr || !is_current)
        return Ignore(message, IgnoreReason::kNoPreVotes);
    CountPreVote(message.from, reply.vote_granted);
}

void Node::CountPreVote(NodeId voter, bool granted) {
    VoteReplies& votes = std::get<PreCandidate>(state_).votes;
    const CountVerdict verdict = RecordVote(votes, voter, granted);
    Emit(trace::VoteCount(*this, voter, granted, verdict, /*is_pre_vote=*/true));
    const Tally tally = votes.TallyIn(configuration());
    if (tally == Tally::kWon) BecomeCandidate(RoleReason::kPreVoteWon);
    if (tally == Tally::kLost) BecomeFollower(RoleReason::kPreVoteLost);
}

}  // namespace raft
