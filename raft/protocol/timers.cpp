// The election timer and the leader's timers, all on the local clock (§5.2; dissertation §3.4).
#include <algorithm>

#include "raft/base/check.h"
#include "raft/protocol/node.h"

namespace raft {

// Figure 2, Followers and Candidates: when the election timeout elapses, start an election.
void Node::Tick(Micros elapsed) {
    RAFT_CHECK(elapsed >= 0);
    clock_ += elapsed;
    if (leading() != nullptr) return TickLeader(elapsed);
    election_elapsed_ += elapsed;
    if (election_elapsed_ >= election_timeout_) Campaign(RoleReason::kElectionTimeout);
}

void Node::TickLeader(Micros elapsed) {
    Leader& leader = leader_state();
    leader.since_heartbeat += elapsed;
    if (options_.check_quorum && clock_ >= leader.quorum_due && !CheckQuorum()) return;
    if (leader.transfer.has_value() && clock_ >= leader.transfer->until) AbortTransfer();
    if (leader.commit_again_at != 0 && clock_ >= leader.commit_again_at) {
        MaybeCommit();
        if (leading() == nullptr) return;
    }
    if (leader.since_heartbeat >= options_.heartbeat) Heartbeat();
}

// Every reset draws a new random timeout, so that split votes do not repeat (§5.2).
void Node::ResetElectionTimer(TimerReason reason) {
    const Micros low = options_.election_timeout_min;
    const Micros high = HasBug(Bug::kEqualTimeouts) ? low : options_.election_timeout_max;
    const Micros random = random_.In(low, high);
    election_timeout_ = fixed_timeout_.value_or(AdjustElectionTimeout(random, reason));
    election_elapsed_ = 0;
    Emit(TimerRestarted{election_timeout_, ContinuesTimer(reason) ? TimerReason::kRunsOn : reason});
}

void Node::FixElectionTimeout(std::optional<Micros> length) {
    fixed_timeout_ = length;
    election_timeout_ =
        length.value_or(random_.In(options_.election_timeout_min, options_.election_timeout_max));
    Emit(TimerRestarted{election_timeout_, TimerReason::kFixed});
}

bool Node::election_timer_runs() const {
    if (leading() != nullptr) return false;
    if (IsVoter(id_)) return true;
    if (config_when_applied()) return false;  // Then its removal is committed.
    // A voter that is being removed may campaign until its removal is committed, since it may have
    // the only up-to-date log. Its own vote does not count (dissertation §4.2.2).
    return configuration_index() > commit_index_ && configurations_.size() > 1 &&
           (configurations_.end() - 2)->configuration->IsVoter(id_);
}

std::optional<TimerState> Node::NextTimer() const {
    const Leader* const leader = leading();
    if (leader == nullptr) {
        if (!election_timer_runs()) return std::nullopt;
        return TimerState{Timer::kElection,
                          std::max<Micros>(0, election_timeout_ - election_elapsed_)};
    }
    TimerState next{Timer::kHeartbeat, options_.heartbeat - leader->since_heartbeat};
    const auto consider = [&](Timer timer, Micros at) {
        if (at - clock_ < next.left) next = {timer, at - clock_};
    };
    if (options_.check_quorum) consider(Timer::kQuorum, leader->quorum_due);
    if (leader->transfer.has_value()) consider(Timer::kTransfer, leader->transfer->until);
    if (leader->commit_again_at != 0) consider(Timer::kLeases, leader->commit_again_at);
    next.left = std::max<Micros>(0, next.left);
    return next;
}

std::optional<Micros> Node::UntilTimer() const {
    const auto next = NextTimer();
    if (!next.has_value()) return std::nullopt;
    return next->left;
}

Micros Node::SoonestTimer() const {
    return leading() != nullptr ? NextTimer()->left : election_timeout_ - election_elapsed_;
}

}  // namespace raft
