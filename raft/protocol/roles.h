// The volatile state that exists in only one role (Figure 4). Node holds exactly one of Follower,
// PreCandidate, Candidate and Leader (leader.h).
#pragma once

#include <vector>

#include "raft/protocol/configuration.h"
#include "raft/protocol/types.h"

namespace raft {

struct Follower {};

// The replies received in one election or pre-vote, in order of arrival. No voter appears twice.
struct VoteReplies {
    std::vector<NodeId> granted{};
    std::vector<NodeId> rejected{};

    [[nodiscard]] Answer Of(NodeId voter) const {
        Answer answer = Answer::kNone;
        for (const NodeId id : rejected) answer = id == voter ? Answer::kNo : answer;
        for (const NodeId id : granted) answer = id == voter ? Answer::kYes : answer;
        return answer;
    }
    // REQUIRES: Of(voter) == Answer::kNone.
    void Add(NodeId voter, bool grants) {
        EnsureCapacity(grants ? granted : rejected).push_back(voter);
    }
    [[nodiscard]] Tally TallyIn(const Configuration& configuration) const {
        return Count(configuration, [this](NodeId voter) { return Of(voter); });
    }
};

// Collects pre-votes for currentTerm + 1 without entering that term (dissertation §9.6).
struct PreCandidate {
    VoteReplies votes{};
};

struct Candidate {
    VoteReplies votes{};                // Includes its own vote once that is durable.
    std::vector<NodeId> empty_votes{};  // Granted, but set aside (NodeOptions::ignore_empty_votes).
};

}  // namespace raft
