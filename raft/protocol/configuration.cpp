// Membership queries and vote tallies.
#include "raft/protocol/configuration.h"

#include <algorithm>

namespace raft {

bool Contains(const std::vector<NodeId>& sorted_ids, NodeId id) {
    // Ids are usually consecutive from S1.
    const std::size_t position = Number(id) - 1;
    if (position < sorted_ids.size() && sorted_ids[position] == id) return true;
    return std::binary_search(sorted_ids.begin(), sorted_ids.end(), id);
}

bool Configuration::IsVoter(NodeId id) const {
    return Contains(voters, id) || Contains(outgoing, id);
}

bool Configuration::IsLearner(NodeId id) const {
    return Contains(learners, id) && !IsVoter(id);
}

std::vector<NodeId> Configuration::Members() const {
    if (outgoing.empty() && learners.empty()) return voters;
    std::vector<NodeId> members;
    members.reserve(voters.size() + outgoing.size() + learners.size());
    members = voters;
    members.insert(members.end(), outgoing.begin(), outgoing.end());
    members.insert(members.end(), learners.begin(), learners.end());
    std::sort(members.begin(), members.end());
    members.erase(std::unique(members.begin(), members.end()), members.end());
    return members;
}

Tally TallyOf(const Votes& votes, std::size_t voters) {
    const std::size_t needed = MajorityOf(voters);
    if (votes.yes >= needed) return Tally::kWon;
    if (voters - votes.no < needed) return Tally::kLost;
    return Tally::kPending;
}

std::string PrintServer(NodeId id) {
    return "S" + std::to_string(Number(id));
}

std::string PrintClient(ClientId id) {
    return "C" + std::to_string(Number(id));
}

std::string PrintSet(const std::vector<NodeId>& set) {
    std::string text = "{";
    for (const NodeId id : set) text += (text.size() > 1 ? " " : "") + PrintServer(id);
    return text + "}";
}

std::string PrintConfiguration(const Configuration& configuration) {
    std::string text = PrintSet(configuration.voters);
    if (configuration.joint()) text = PrintSet(configuration.outgoing) + "->" + text;
    if (!configuration.learners.empty()) text += "+" + PrintSet(configuration.learners);
    return text;
}

}  // namespace raft
