// Options that imitate real systems. With the default NodeOptions none of these has any effect.
#include <algorithm>

#include "raft/protocol/node.h"

namespace raft {

// ---- The election timer: timer_runs_on, suspect_after ----

// Returns the length of the election timer, given the `random` timeout that the paper would use.
Micros Node::AdjustElectionTimeout(Micros random, TimerReason reason) const {
    if (ContinuesTimer(reason)) {
        // If the timer expires while this contact is still recent, another period follows. That is
        // already known, so both periods are modeled as one timer.
        const Micros left = std::max<Micros>(0, election_timeout_ - election_elapsed_);
        const bool recent = left < options_.election_timeout_min + options_.suspect_after;
        return recent ? std::max(left, options_.suspect_after) + random : left;
    }
    const bool expects_leader = reason == TimerReason::kLeaderHeard ||
                                (reason == TimerReason::kStarted && current_term_ > 0);
    return expects_leader ? options_.suspect_after + random : random;
}

// Whether the election timer keeps running instead of being reset for `reason`.
bool Node::ContinuesTimer(TimerReason reason) const {
    return options_.timer_runs_on && reason == TimerReason::kLeaderHeard &&
           !fixed_timeout_.has_value();
}

void Node::LeaderGone(NodeId server) {
    if (leader_ == server && leading() == nullptr) ResetElectionTimer(TimerReason::kLeaderGone);
}

// ---- Leader stickiness: trust ----

bool Node::TrustsLeaderUntilTimeout() const {
    return options_.trust == Trust::kOwnTimer && leader_.has_value() && election_timer_runs();
}

// LeaderStickiness, if it applies to this candidate.
std::optional<VoteVerdict> Node::StickinessAgainst(NodeId candidate) const {
    if (options_.trust == Trust::kNever && IsVoter(candidate)) return std::nullopt;
    return LeaderStickiness();
}

// ---- The leader: quorum_periodic, start_entries, leader_disk ----

// Returns when CheckQuorum runs next. `deadline` is the earliest time at which it could fail.
Micros Node::NextQuorumCheck(Micros deadline) const {
    return options_.quorum_periodic ? clock_ + options_.QuorumTimeout() : deadline;
}

void Node::AppendExtraNoops() {
    for (std::uint32_t i = 1; i < options_.start_entries; ++i) {
        AppendAndSend(Entry{.term = current_term_}, LogReason::kNoop);
    }
}

// Whether the leader replicates only entries that are already on its own disk.
bool Node::PersistsBeforeSending() const {
    return options_.leader_disk == LeaderDisk::kFirst;
}

// Whether AppendEntries, heartbeats included, must wait for a write that is in progress.
bool Node::DiskBlocksSending() const {
    return options_.leader_disk == LeaderDisk::kBlocks && !pending_writes_.empty();
}

}  // namespace raft
