// The volatile state that exists in only one role (Figure 4). Node holds exactly one of Follower,
// PreCandidate, Candidate and Leader. All times are on the server's local clock.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "raft/protocol/configuration.h"
#include "raft/protocol/event.h"
#include "raft/protocol/progress.h"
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

// A request to change the membership (§6; dissertation chapter 4).
struct MembershipChange {
    ChangeKind kind = ChangeKind::kAdd;
    NodeId server{};               // Unused for kReplace.
    std::vector<NodeId> voters{};  // kReplace: the new voters, sorted.
    bool unasked = false;          // Requested by the leader's autopilot rather than an operator.

    bool operator==(const MembershipChange&) const = default;
};

// A new server that catches up in rounds before it becomes a voter (dissertation §4.2.1).
struct CatchUp {
    NodeId server{};
    std::uint32_t round = 1;
    Index target = 0;  // The leader's last index at the start of the round.
    Micros began = 0;  // The start of the round.
    bool caught_up = false;
};

// A change of voters that is waiting for its new servers to catch up.
struct PendingChange {
    Configuration target{};
    bool joint = false;  // Whether it will go through joint consensus.
    std::vector<CatchUp> newcomers{};
};

// A leadership transfer in progress (dissertation §3.10).
struct Transfer {
    NodeId target{};
    Micros until = 0;   // When it is aborted.
    bool told = false;  // Whether TimeoutNow has been sent.
};

// A read that is waiting for the leader to confirm its leadership (dissertation §6.4).
struct PendingRead {
    std::uint64_t read = 0;  // Its identifier on the server `from`.
    NodeId from{};           // The follower that forwarded it, or the leader itself.
    Index index = 0;         // readIndex.
    // The round that a majority must reply to; 0 until the leader commits an entry of its term.
    std::uint64_t round = 0;
};

struct Leader {
    static constexpr std::size_t kRoundsKept = 16;

    std::vector<Progress> progress{};  // One per other member, sorted by id.
    std::vector<NodeId> votes{};       // The servers that elected it, in order of arrival.
    Micros since_heartbeat = 0;
    // The current heartbeat round, counted from 1 in each term. Requests carry it and replies echo
    // it, which tells the leader how recent a reply is.
    std::uint64_t round = 0;
    Index held_back = 0;  // The index in the last CommitHeldBack event, to avoid repeating it.

    // The start times of the most recent rounds, indexed by round % kRoundsKept.
    std::array<Micros, kRoundsKept> round_start{};
    Micros quorum_due = 0;  // When CheckQuorum runs next.
    // Earlier rounds do not support a lease, because the timing options have changed since.
    std::uint64_t lease_from_round = 0;
    bool sent_timeout_now = false;  // If so, there is no lease for the rest of the term.
    // The expiry of follower leases that `progress` does not track: those granted by earlier
    // leaders, or held by a removed member.
    Micros older_leases_until = 0;
    NodeId removed_lease_holder{};  // That member, or NodeId{} for earlier leaders' leases.
    Micros commit_again_at = 0;     // When to retry a commit that a lease blocks; 0 if none is.

    std::optional<Transfer> transfer{};
    std::optional<PendingChange> change{};
    std::vector<PendingRead> reads{};  // In order of arrival.

    void StartRound(Micros now) {
        round += 1;
        round_start.at(round % kRoundsKept) = now;
    }

    // Returns the Progress of `follower`, or null if it is the leader itself or not a member.
    [[nodiscard]] const Progress* Of(NodeId follower) const {
        const auto found = std::ranges::lower_bound(progress, follower, {}, &Progress::id);
        return found != progress.end() && found->id == follower ? &*found : nullptr;
    }
};

}  // namespace raft
