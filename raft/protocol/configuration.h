// Configuration is the cluster's membership. The functions below compute its majorities.
//
// In a joint configuration, every decision needs separate majorities of the old and the new voters
// (§6; dissertation §4.3). Learners receive the log but never count (dissertation §4.2.1).
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <vector>

#include "raft/protocol/types.h"

namespace raft {

[[nodiscard]] bool Contains(const std::vector<NodeId>& sorted_ids, NodeId id);

// Invariant: each list is sorted and has no duplicates.
struct Configuration {
    std::vector<NodeId> voters{};    // C_new in a joint configuration.
    std::vector<NodeId> outgoing{};  // C_old in a joint configuration; otherwise empty.
    std::vector<NodeId> learners{};

    bool operator==(const Configuration&) const = default;

    [[nodiscard]] bool joint() const { return !outgoing.empty(); }
    // Whether `id` is in `voters` or `outgoing`.
    [[nodiscard]] bool IsVoter(NodeId id) const;
    // Whether `id` is in `learners` and is not a voter.
    [[nodiscard]] bool IsLearner(NodeId id) const;
    [[nodiscard]] bool IsMember(NodeId id) const { return IsVoter(id) || IsLearner(id); }
    // All voters and learners, sorted and without duplicates.
    [[nodiscard]] std::vector<NodeId> Members() const;
};

// The smallest number that is more than half: 3 of 5, and also 3 of 4.
constexpr std::size_t MajorityOf(std::size_t voters) {
    return voters / 2 + 1;
}

// The state of an election. kLost means that a majority is no longer possible.
enum class Tally { kPending, kWon, kLost };

// One voter's reply so far.
enum class Answer { kNone, kYes, kNo };

struct Votes {
    std::size_t yes = 0;
    std::size_t no = 0;
};

// Counts the replies of one set of voters. `answer_of` maps a NodeId to an Answer.
template <typename AnswerOf>
[[nodiscard]] Votes VotesOf(const std::vector<NodeId>& voters, const AnswerOf& answer_of) {
    Votes votes;
    for (const NodeId id : voters) {
        const Answer answer = answer_of(id);
        if (answer == Answer::kYes) votes.yes += 1;
        if (answer == Answer::kNo) votes.no += 1;
    }
    return votes;
}

// Tallies `votes` in a set of size `voters`.
[[nodiscard]] Tally TallyOf(const Votes& votes, std::size_t voters);

// Tallies an election, in both sets of a joint configuration. `answer_of` is as for VotesOf.
template <typename AnswerOf>
[[nodiscard]] Tally Count(const Configuration& configuration, const AnswerOf& answer_of) {
    const Tally incoming =
        TallyOf(VotesOf(configuration.voters, answer_of), configuration.voters.size());
    if (!configuration.joint()) return incoming;
    const Tally outgoing =
        TallyOf(VotesOf(configuration.outgoing, answer_of), configuration.outgoing.size());
    if (incoming == Tally::kLost || outgoing == Tally::kLost) return Tally::kLost;
    if (incoming == Tally::kWon && outgoing == Tally::kWon) return Tally::kWon;
    return Tally::kPending;
}

// QuorumValue for one set of voters.
template <typename ValueOf>
[[nodiscard]] auto QuorumOf(const std::vector<NodeId>& voters, const ValueOf& value_of)
    -> decltype(value_of(NodeId{})) {
    using Value = decltype(value_of(NodeId{}));
    if (voters.empty()) return Value{};
    // This runs for every acknowledgement, so only a huge cluster allocates.
    std::array<Value, 100> on_stack;  // NOLINT(cppcoreguidelines-pro-type-member-init)
    std::vector<Value> on_heap(voters.size() > on_stack.size() ? voters.size() : 0);
    Value* const begin = on_heap.empty() ? on_stack.data() : on_heap.data();
    Value* const end = std::transform(voters.begin(), voters.end(), begin, value_of);
    // In ascending order, this value and those after it are a majority.
    Value* const quorum = end - MajorityOf(voters.size());
    std::nth_element(begin, quorum, end);
    return *quorum;
}

// Returns the highest value (an index, a round or a time) that a majority of the voters has
// reached, in both sets of a joint configuration. Returns 0 if there are no voters. `value_of` maps
// a NodeId to that voter's value.
template <typename ValueOf>
[[nodiscard]] auto QuorumValue(const Configuration& configuration, const ValueOf& value_of)
    -> decltype(value_of(NodeId{})) {
    const auto incoming = QuorumOf(configuration.voters, value_of);
    if (!configuration.joint()) return incoming;
    return std::min(incoming, QuorumOf(configuration.outgoing, value_of));
}

// ---- Formatting, in script syntax ----

[[nodiscard]] std::string PrintServer(NodeId id);                    // "S3"
[[nodiscard]] std::string PrintClient(ClientId id);                  // "C1"
[[nodiscard]] std::string PrintSet(const std::vector<NodeId>& set);  // "{S1 S2}"
// "{S1 S2}+{S3}" with a learner, and "{S1 S2}->{S2 S3}" if it is joint.
[[nodiscard]] std::string PrintConfiguration(const Configuration& configuration);

}  // namespace raft
