// Options that imitate real systems. With the default NodeOptions none of these has any effect.
#include <algorithm>

#include "raft/protocol/node.h"

namespace raft {

// ---- The election timer: timer_runs_on, suspect_after, term_resets_timer ----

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

// As in etcd's becomeFollower. A leader's timer is reset anyway when it steps down.
void Node::ResetTimerOnHigherTerm() {
    if (options_.term_resets_timer && leading() == nullptr)
        ResetElectionTimer(TimerReason::kHigherTerm);
}

// ---- Votes from servers that may have lost their data: ignore_empty_votes ----
//
// A server with an empty log may have acknowledged entries that it no longer has, so its vote says
// nothing about the candidate's log. If all voters agree, however, no better log exists. As in
// runAsCandidate of nats-server 2.12 and later.

RequestVoteReply Node::VoteReplyOf(bool granted) const {
    return {.vote_granted = granted,
            .empty_log = options_.ignore_empty_votes && granted && log_.last_index() == 0};
}

void Node::CountVoteUnlessEmpty(NodeId voter, const RequestVoteReply& reply) {
    auto* const state = std::get_if<Candidate>(&state_);
    if (state == nullptr || !reply.vote_granted || !IsVoter(voter)) {
        return CountVote(voter, reply.vote_granted);
    }
    std::erase(state->empty_votes, voter);  // The network can duplicate a reply.
    const bool unanimous = std::ranges::all_of(configuration().Members(), [&](NodeId id) {
        return id == voter || !IsVoter(id) || state->votes.Of(id) == Answer::kYes ||
               std::ranges::count(state->empty_votes, id) > 0;
    });
    if (unanimous) {
        for (const NodeId id : state->empty_votes) RecordVote(state->votes, id, true);
    }
    if (unanimous || !reply.empty_log) return CountVote(voter, true);
    state->empty_votes.push_back(voter);
    EmitVoteCount(voter, true, CountVerdict::kEmptyLog, /*pre=*/false);
}

// ---- Configurations that take effect when applied: config_when_applied ----
//
// As in etcd's library, a change is committed by the old voters. Only consecutive configurations
// have overlapping majorities, so no leader or candidate may be two configurations behind:
//
// 1. A leader starts a change only once the previous one is in effect (JudgeChange).
// 2. A server that has committed a configuration applies it before it campaigns (Campaign).
// 3. The configuration in effect survives a restart (HardState). etcd persists commitIndex. As
//    there, a write of entries also records a configuration that is committed but not yet applied
//    (RequestWrite). Otherwise a promoted learner could restart with the longest log, unable to
//    campaign and unwilling to vote.
// 4. By rule 1, a configuration entry proves that the one before it is committed, which therefore
//    takes effect. In etcd, the persisted commitIndex that accompanies the entry has this role.
//
// A change of the option waits for the next configuration entry (AfterConfigurationAppend), so a
// membership change in progress continues under the rule with which the server appended it.

bool Node::AwaitsConfiguration(Index index) const {
    return config_when_applied() && ConfigurationAsOf(index).index > configuration_index();
}

Index Node::ProvenConfigurationIndex() const {
    return configurations_[std::max<std::size_t>(configurations_.size(), 2) - 2].index;
}

void Node::UseCommittedConfiguration(Index index) {
    if (!AwaitsConfiguration(index)) return;
    applied_configuration_ = ConfigurationAsOf(index).index;
    hard_state_unsaved_ = true;
    AfterConfigurationChange(ConfigurationReason::kCommitted);
}

void Node::ApplyConfiguration() {
    if (!configuration_due()) return;
    Heartbeat();  // The last chance to tell a removed server that the change is committed.
    UseCommittedConfiguration(std::min(last_applied_, commit_index_));
    if (leading() == nullptr) return;
    for (Progress& progress : leader_state().progress) SendPending(progress);
    // The replies received so far may be a majority of the new configuration.
    ConfirmReads();
    MaybeCommit();
    if (leading() != nullptr) AfterConfigurationCommit();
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
