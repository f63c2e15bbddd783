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
    leader.heartbeat_elapsed += elapsed;
    if (options_.check_quorum && clock_ >= leader.next_quorum_check_at && !CheckQuorum()) return;
    if (leader.transfer.has_value() && clock_ >= leader.transfer->deadline) AbortTransfer();
    const Micros retry_at = leader.lease_barrier.retry_at();
    if (retry_at != 0 && clock_ >= retry_at) {
        MaybeCommit();
        if (leading() == nullptr) return;
    }
    if (leader.heartbeat_elapsed < options_.heartbeat_interval) return;
    SendHeartbeats(/*is_periodic=*/true);
    AppendNoopIfNeeded();  // A transfer may have ended, or an option changed.
}

// A leader that cannot reach a majority steps down, so that its clients try another server
// (dissertation §6.2). Returns false if it stepped down.
bool Node::CheckQuorum() {
    const Micros deadline = HeardMajorityAt() + options_.election_timeout_min;
    if (deadline <= clock_) {
        StepDown(RoleReason::kNoQuorum);
        if (HasBug(Bug::kStepDownClearsVote)) SetVotedFor(std::nullopt);
        return false;
    }
    if (HasBug(Bug::kCheckQuorumWithoutSelf) && !CheckQuorumOfFollowers()) return false;
    // The check cannot fail before the deadline.
    leader_state().next_quorum_check_at = deadline;
    return true;
}

Micros Node::HeardMajorityAt() const {
    return MajorityValue(&Progress::last_reply_at, clock_);
}

// Every reset draws a new random timeout, so that split votes do not repeat (§5.2).
void Node::ResetElectionTimer(TimerReason reason) {
    const Micros min_timeout = options_.election_timeout_min;
    const Micros max_timeout =
        HasBug(Bug::kEqualTimeouts) ? min_timeout : options_.election_timeout_max;
    election_timeout_ = fixed_timeout_.value_or(rng_.In(min_timeout, max_timeout));
    election_elapsed_ = 0;
    Emit(TimerRestarted{election_timeout_, reason});
}

void Node::FixElectionTimeout(std::optional<Micros> timeout) {
    fixed_timeout_ = timeout;
    election_timeout_ =
        timeout.value_or(rng_.In(options_.election_timeout_min, options_.election_timeout_max));
    Emit(TimerRestarted{election_timeout_, TimerReason::kFixed});
}

bool Node::election_timer_runs() const {
    if (leading() != nullptr) return false;
    if (HasBugs() && BugStopsElectionTimer()) return false;
    if (IsVoter(id_)) return true;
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
    TimerState next{Timer::kHeartbeat, options_.heartbeat_interval - leader->heartbeat_elapsed};
    const auto consider = [&](Timer timer, Micros at) {
        if (at - clock_ < next.remaining) next = {timer, at - clock_};
    };
    if (options_.check_quorum) consider(Timer::kQuorum, leader->next_quorum_check_at);
    if (leader->transfer.has_value()) consider(Timer::kTransfer, leader->transfer->deadline);
    const Micros retry_at = leader->lease_barrier.retry_at();
    if (retry_at != 0) consider(Timer::kLeases, retry_at);
    next.remaining = std::max<Micros>(0, next.remaining);
    return next;
}

std::optional<Micros> Node::TimeUntilNextTimer() const {
    const auto next = NextTimer();
    if (!next.has_value()) return std::nullopt;
    return next->remaining;
}

Micros Node::NextTimerLowerBound() const {
    return leading() != nullptr ? NextTimer()->remaining : election_timeout_ - election_elapsed_;
}

}  // namespace raft
