// The election timer and the leader's timers, all on the local clock (§5.2; dissertation §3.4), and
// CheckQuorum (dissertation §6.2).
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
    const Micros retry_at = leader.lease_barrier.retry_at();
    if (retry_at != 0 && clock_ >= retry_at) {
        MaybeCommit();
        if (leading() == nullptr) return;
    }
    if (leader.since_heartbeat >= options_.heartbeat) Heartbeat();
}

// A leader that cannot reach a majority steps down, so that its clients try another server
// (dissertation §6.2). Returns false if it stepped down.
bool Node::CheckQuorum() {
    const Micros deadline = HeardMajorityAt() + options_.QuorumTimeout();
    if (deadline <= clock_) {
        const bool own_timeout = HasVariant(options_.quorum_timeout != 0);
        StepDown(own_timeout ? RoleReason::kQuorumTimeout : RoleReason::kNoQuorum);
        return false;
    }
    // The check cannot fail before the deadline.
    Leader& leader = leader_state();
    leader.quorum_due = deadline;
    if (HasVariant(options_.quorum_periodic)) leader.quorum_due = clock_ + options_.QuorumTimeout();
    return true;
}

Micros Node::HeardMajorityAt() const {
    return MajorityValue(&Progress::heard_at, clock_);
}

// Every reset draws a new random timeout, so that split votes do not repeat (§5.2).
void Node::ResetElectionTimer(TimerReason reason) {
    const Micros low = options_.election_timeout_min;
    const Micros high = HasBug(Bug::kEqualTimeouts) ? low : options_.election_timeout_max;
    Micros length = random_.In(low, high);
    if (HasVariant(options_.timer_runs_on) && ContinuesTimer(reason)) return ContinueTimer(length);
    if (HasVariant(options_.suspect_after != 0)) length += SuspicionDelay(reason);
    election_timeout_ = fixed_timeout_.value_or(length);
    election_elapsed_ = 0;
    Emit(TimerRestarted{election_timeout_, reason});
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
    if (HasVariant(config_when_applied())) return false;  // Then its removal is committed.
    // A voter that is being removed may campaign until its removal is committed, since it may have
    // the only up-to-date log. Its own vote does not count (dissertation §4.2.2).
    return configuration_index() > commit_index_ &&
           configurations_.previous().configuration->IsVoter(id_);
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
    const Micros retry_at = leader->lease_barrier.retry_at();
    if (retry_at != 0) consider(Timer::kLeases, retry_at);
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
