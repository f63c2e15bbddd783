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
    std::vector<NodeId> voters{};           // C_new in a joint configuration.
    std::vector<NodeId> outgoing_voters{};  // C_old in a joint configuration; otherwise empty.
    std::vector<NodeId> learners{};

    bool operator==(const Configuration&) const = default;

    [[nodiscard]] bool joint() const { return !outgoing_voters.empty(); }
    // Whether `id` is in `voters` or `outgoing_voters`.
    [[nodiscard]] bool IsVoter(NodeId id) const;
    // Whether `id` is in `learners` and is not a voter.
    [[nodiscard]] bool IsLearner(NodeId id) const;
    [[nodiscard]] bool IsMember(NodeId id) const { return IsVoter(id) || IsLearner(id); }
    // All voters and learners, sorted and without duplicates.
    [[nodiscard]] std::vector<NodeId> Members() const;
};

// The smallest number that is more than half: 3 of 5, and also 3 of 4.
constexpr std::size_t MajorityOf(std::size_t voter_count) {
    return voter_count / 2 + 1;
}

// The state of an election. kLost means that a majority is no longer possible.
enum class Tally { kPending, kWon, kLost };

// One voter's reply so far.
enum class VoteResponse { kNone, kYes, kNo };

struct Votes {
    std::size_t granted_count = 0;
    std::size_t rejected_count = 0;
};

// Counts the replies of one set of voters. `answer_of` maps a NodeId to a VoteResponse.
template <typename AnswerOf>
[[nodiscard]] Votes VotesOf(const std::vector<NodeId>& voters, const AnswerOf& answer_of) {
    Votes votes;
    for (const NodeId id : voters) {
        const VoteResponse answer = answer_of(id);
        if (answer == VoteResponse::kYes) votes.granted_count += 1;
        if (answer == VoteResponse::kNo) votes.rejected_count += 1;
    }
    return votes;
}

// Tallies `votes` in a set of size `voter_count`.
[[nodiscard]] Tally TallyOf(const Votes& votes, std::size_t voter_count);

// Tallies an election, in both sets of a joint configuration. `answer_of` is as for VotesOf.
template <typename AnswerOf>
[[nodiscard]] Tally TallyVotes(const Configuration& configuration, const AnswerOf& answer_of) {
    const Tally incoming_tally =
        TallyOf(VotesOf(configuration.voters, answer_of), configuration.voters.size());
    if (!configuration.joint()) return incoming_tally;
    const Tally outgoing_tally = TallyOf(VotesOf(configuration.outgoing_voters, answer_of),
                                         configuration.outgoing_voters.size());
    if (incoming_tally == Tally::kLost || outgoing_tally == Tally::kLost) return Tally::kLost;
    if (incoming_tally == Tally::kWon && outgoing_tally == Tally::kWon) return Tally::kWon;
    return Tally::kPending;
}

// QuorumValue for one set of voters.
template <typename ValueOf>
[[nodiscard]] auto QuorumOf(const std::vector<NodeId>& voters, const ValueOf& value_of)
    -> decltype(value_of(NodeId{})) {
    using Value = decltype(value_of(NodeId{}));
    if (voters.empty()) return Value{};
    // This runs for every acknowledgement, so only a huge cluster allocates.
    std::array<Value, 100> stack_values;  // NOLINT(cppcoreguidelines-pro-type-member-init)
    std::vector<Value> heap_values(voters.size() > stack_values.size() ? voters.size() : 0);
    Value* const begin = heap_values.empty() ? stack_values.data() : heap_values.data();
    Value* const end = std::transform(voters.begin(), voters.end(), begin, value_of);
    // In ascending order, this value and those after it are a majority.
    Value* const quorum_value = end - MajorityOf(voters.size());
    std::nth_element(begin, quorum_value, end);
    return *quorum_value;
}

// Returns the highest value (an index, a round or a time) that a majority of the voters has
// reached, in both sets of a joint configuration. Returns 0 if there are no voters. `value_of` maps
// a NodeId to that voter's value.
template <typename ValueOf>
[[nodiscard]] auto QuorumValue(const Configuration& configuration, const ValueOf& value_of)
    -> decltype(value_of(NodeId{})) {
    const auto incoming_value = QuorumOf(configuration.voters, value_of);
    if (!configuration.joint()) return incoming_value;
    return std::min(incoming_value, QuorumOf(configuration.outgoing_voters, value_of));
}

// Whether `agrees` holds for a majority of the voters, in both sets of a joint configuration. False
// if there are no voters. `agrees` maps a NodeId to a bool.
template <typename Predicate>
[[nodiscard]] bool MajorityAgrees(const Configuration& configuration, const Predicate& agrees) {
    return QuorumValue(configuration, [&](NodeId id) { return agrees(id) ? 1 : 0; }) == 1;
}

// ---- Formatting, in script syntax ----

[[nodiscard]] std::string PrintServer(NodeId id);                    // "S3"
[[nodiscard]] std::string PrintClient(ClientId id);                  // "C1"
[[nodiscard]] std::string PrintSet(const std::vector<NodeId>& set);  // "{S1 S2}"
// "{S1 S2}+{S3}" with a learner, and "{S1 S2}->{S2 S3}" if it is joint.
[[nodiscard]] std::string PrintConfiguration(const Configuration& configuration);

}  // namespace raft
