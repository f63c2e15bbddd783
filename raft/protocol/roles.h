// The volatile state that exists in only one role (Figure 4). Node holds exactly one of Follower,
// PreCandidate, Candidate and Leader (leader.h).
#pragma once

#include <vector>

#include "raft/protocol/configuration.h"
#include "raft/protocol/types.h"

namespace raft {

struct Follower {};

// The replies received in one election or pre-vote, in order of arrival. No voter appears twice,
// except with the bug count-duplicate-votes.
struct VoteReplies {
    std::vector<NodeId> granted_by{};
    std::vector<NodeId> rejected_by{};

    [[nodiscard]] VoteResponse ResponseOf(NodeId voter) const {
        VoteResponse answer = VoteResponse::kNone;
        for (const NodeId id : rejected_by) answer = id == voter ? VoteResponse::kNo : answer;
        for (const NodeId id : granted_by) answer = id == voter ? VoteResponse::kYes : answer;
        return answer;
    }
    void Add(NodeId voter, bool vote_granted) {
        EnsureCapacity(vote_granted ? granted_by : rejected_by).push_back(voter);
    }
    [[nodiscard]] Tally TallyIn(const Configuration& configuration) const {
        return TallyVotes(configuration, [this](NodeId voter) { return ResponseOf(voter); });
    }
};

// Collects pre-votes for currentTerm + 1 without entering that term (dissertation §9.6).
struct PreCandidate {
    VoteReplies votes{};
};

struct Candidate {
    VoteReplies votes{};  // Includes its own vote once that is durable.
};

}  // namespace raft
