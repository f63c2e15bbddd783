// Recognizes split votes (§5.2) in the events of a run.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "raft/explain/sim_names.h"
#include "raft/protocol/configuration.h"
#include "raft/sim/types/cluster_event.h"

namespace raft::explain {

// An election that no candidate can still win with the running servers that its RequestVotes reach,
// although one would have had a majority if voters had not already voted for another. An election
// that fails only for lack of reachable or willing voters is not a split vote.
struct SplitVote {
    Term term = 0;
    std::vector<NodeId> candidates{};  // Sorted; at least two.
};

// Finds split votes. Skips an election if a vote went to a candidacy whose start it has not seen.
class SplitVoteDetector {
  public:
    // Returns the split votes that `event` completes, by term. Each term is reported at most once.
    // REQUIRES: `event` follows the one added before, if any.
    std::vector<SplitVote> Add(const Event& event);

  private:
    struct Contender {
        Configuration configuration{};
        std::set<NodeId> preempted_voters{};  // Refused it only because they had already voted.
        bool is_campaigning = true;           // It is still a candidate of this term.
        // The copies of its RequestVote that have not been lost, for each voter that it has asked.
        // A candidate does not ask again within a term.
        std::map<NodeId, int> request_count_by_voter{};
    };
    struct Election {
        std::map<NodeId, Contender> candidates{};
        std::map<NodeId, NodeId> candidate_by_voter{};
        EventId last_candidacy = 0;
        bool is_decided = false;  // It was won, or reported as split.
    };

    // Return whether the event can change the outcome of an election.
    bool AddNodeEvent(const Event& event, const NodeEvent& body);
    bool AddMessageEvent(const MessageEvent& body);
    bool AddLifecycleEvent(NodeId server, const LifecycleEvent& body);

    void EndCandidacy(NodeId server);
    [[nodiscard]] bool IsSplit(Term term, const Election& election) const;

    std::map<Term, Election> elections_{};  // The servers' current terms, and recent ones.
    std::map<NodeId, Term> term_by_server_{};
    std::set<NodeId> crashed_servers_{};
};

}  // namespace raft::explain
