// Follows the votes of each term, and decides whether they are split.

#include "raft/explain/facts/split_votes.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "raft/protocol/vote.h"

namespace raft::explain {

std::vector<SplitVote> SplitVoteDetector::Add(const Event& event) {
    const auto* const node_event = std::get_if<NodeEvent>(&event.body);
    const auto* const lifecycle = std::get_if<LifecycleEvent>(&event.body);
    const auto* const transit = std::get_if<MessageEvent>(&event.body);
    const bool is_relevant = (node_event != nullptr && AddNodeEvent(event, *node_event)) ||
                             (transit != nullptr && AddMessageEvent(*transit)) ||
                             (lifecycle != nullptr && AddLifecycleEvent(*event.server, *lifecycle));
    if (!is_relevant) return {};
    constexpr std::size_t kElectionsMax = 32;
    // Evict the election with the oldest candidacy, not the lowest term: a server that is cut off
    // can be far ahead of the others. Prefer to keep any election whose term a server is still in.
    const auto relevance_of = [&](const auto& entry) {
        const auto is_in_term = [&](const auto& server) { return server.second == entry.first; };
        return std::pair(std::ranges::any_of(term_by_server_, is_in_term),
                         entry.second.last_candidacy);
    };
    if (elections_.size() > kElectionsMax)
        elections_.erase(std::ranges::min_element(elections_, {}, relevance_of));
    std::vector<SplitVote> found;
    for (auto& [term, election] : elections_) {
        if (election.is_decided || !IsSplit(term, election)) continue;
        election.is_decided = true;
        found.push_back({term});
        for (const auto& candidate : election.candidates)
            found.back().candidates.push_back(candidate.first);
    }
    return found;
}

bool SplitVoteDetector::AddNodeEvent(const Event& event, const NodeEvent& body) {
    const NodeId server = *event.server;
    if (const auto* const change = std::get_if<TermChanged>(&body)) {
        term_by_server_[server] = change->to;
        EndCandidacy(server);
    } else if (const auto* const role = std::get_if<RoleChanged>(&body)) {
        term_by_server_[server] = role->term;
        EndCandidacy(server);
        if (role->to == Role::kLeader) elections_[role->term].is_decided = true;
    } else if (const auto* const own_vote = std::get_if<VotedForSelf>(&body)) {
        if (event.ground_truth == nullptr) return false;
        Election& election = elections_[own_vote->term];
        election.last_candidacy = event.id;
        election.candidates[server] = {event.ground_truth->configuration};
        election.candidate_by_voter[server] = server;
    } else if (const auto* const vote = std::get_if<VoteJudged>(&body)) {
        const auto found = elections_.find(vote->candidacy.term);
        if (vote->is_pre_vote || found == elections_.end()) return false;
        Election& election = found->second;
        const NodeId candidate = vote->candidacy.candidate_id;
        if (vote->verdict == VoteVerdict::kGranted) election.candidate_by_voter[server] = candidate;
        if (vote->verdict != VoteVerdict::kAlreadyVoted) return true;
        Ballot ballot = vote->voter_state;
        election.candidate_by_voter[server] = *ballot.voted_for;
        ballot.voted_for.reset();
        if (election.candidates.contains(candidate) &&
            JudgeVote(ballot, vote->candidacy, event.bugs) == VoteVerdict::kGranted)
            election.candidates[candidate].preempted_voters.insert(server);
    } else {
        return false;
    }
    return true;
}

bool SplitVoteDetector::AddMessageEvent(const MessageEvent& body) {
    using enum MessageFate;
    const Message& message = body.message;
    const auto* const request = std::get_if<RequestVote>(&message.body);
    if (request == nullptr || request->is_pre_vote) return false;
    const auto election = elections_.find(message.term);
    if (election == elections_.end() || !election->second.candidates.contains(message.from))
        return false;
    int& count = election->second.candidates[message.from].request_count_by_voter[message.to];
    if (body.fate == kSent || body.fate == kInjected || body.fate == kDuplicated) count += 1;
    if (body.fate != kLost && body.fate != kDropped) return false;
    count -= 1;
    return true;
}

bool SplitVoteDetector::AddLifecycleEvent(NodeId server, const LifecycleEvent& body) {
    if (body.change == LifecycleChange::kRestarted) crashed_servers_.erase(server);
    if (body.change != LifecycleChange::kCrashed) return false;
    crashed_servers_.insert(server);
    EndCandidacy(server);
    // A vote that had not reached the disk was never sent.
    for (auto& [term, election] : elections_) {
        if (term > body.hard_state.term ||
            (term == body.hard_state.term && !body.hard_state.voted_for)) {
            election.candidate_by_voter.erase(server);
            election.candidates.erase(server);
        }
    }
    return true;
}

void SplitVoteDetector::EndCandidacy(NodeId server) {
    for (auto& [term, election] : elections_) {
        const auto candidate = election.candidates.find(server);
        if (candidate != election.candidates.end()) candidate->second.is_campaigning = false;
    }
}

bool SplitVoteDetector::IsSplit(Term term, const Election& election) const {
    if (election.candidates.size() < 2) return false;
    for (const auto& vote : election.candidate_by_voter) {
        if (!election.candidates.contains(vote.second)) return false;
    }
    const auto can_still_vote = [&](NodeId voter) {
        const auto known_term = term_by_server_.find(voter);
        return !election.candidate_by_voter.contains(voter) && !crashed_servers_.contains(voter) &&
               (known_term == term_by_server_.end() || known_term->second <= term);
    };
    bool is_contested = false;
    for (const auto& entry : election.candidates) {
        const Contender& candidate = entry.second;
        const auto has_voted_for_it = [&](NodeId voter) {
            const auto vote = election.candidate_by_voter.find(voter);
            return vote != election.candidate_by_voter.end() && vote->second == entry.first;
        };
        const auto may_get_request = [&](NodeId voter) {
            const auto count = candidate.request_count_by_voter.find(voter);
            return count == candidate.request_count_by_voter.end() || count->second > 0;
        };
        const auto may_vote_for_it = [&](NodeId voter) {
            return has_voted_for_it(voter) ||
                   (candidate.is_campaigning && can_still_vote(voter) && may_get_request(voter));
        };
        const auto would_have_voted_for_it = [&](NodeId voter) {
            return has_voted_for_it(voter) || candidate.preempted_voters.contains(voter);
        };
        if (MajorityAgrees(candidate.configuration, may_vote_for_it)) return false;
        if (MajorityAgrees(candidate.configuration, would_have_voted_for_it)) is_contested = true;
    }
    return is_contested;
}

}  // namespace raft::explain
