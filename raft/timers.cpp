// Time on the own clock: when which timer fires, and whether a leader is heard (§3.4, §4.2.3).
#include <algorithm>

#include "raft/check.h"
#include "raft/node.h"
#include "raft/random.h"

namespace raft {

void Node::Tick(Micros elapsed) {
    RAFT_CHECK(elapsed >= 0);
    clock_ += elapsed;
    if (auto* leader = std::get_if<Leader>(&state_)) return TickLeader(*leader, elapsed);
    election_elapsed_ += elapsed;
    if (election_elapsed_ < election_timeout_ || !election_timer_runs()) return;
    Campaign(RoleReason::kElectionTimeout);
}

void Node::TickLeader(Leader& leader, Micros elapsed) {
    leader.since_heartbeat += elapsed;
    if (options_.check_quorum && clock_ >= leader.quorum_due && !CheckQuorum(leader)) return;
    if (leader.transfer.has_value() && clock_ >= leader.transfer->until) AbortTransfer();
    if (leader.commit_again_at != 0 && clock_ >= leader.commit_again_at) {
        MaybeCommit();
        if (leading() == nullptr) return;
    }
    if (leader.since_heartbeat >= options_.heartbeat) Heartbeat();
}

std::optional<TimerState> Node::NextTimer() const {
    const auto* leader = std::get_if<Leader>(&state_);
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

bool Node::election_timer_runs() const {
    if (std::holds_alternative<Leader>(state_)) return false;
    if (IsVoter(id_)) return true;
    // Outside of its latest configuration it may still have to stand while that one is not
    // committed: it can be the only server whose log is up to date (§4.2.2). Its own vote does not
    // count (CountVote).
    return configuration_index() > commit_index_ && configurations_.size() > 1 &&
           (configurations_.end() - 2)->held->IsVoter(id_);
}

std::optional<VoteVerdict> Node::KeepsToLeader() const {
    if (leading() != nullptr) return VoteVerdict::kLeads;
    // With CheckQuorum a leader may count on it even if this server has forgotten who it is.
    const bool counts = options_.check_quorum || leader_.has_value();
    const auto recent = [&](Micros since) {
        return clock_ - since < options_.election_timeout_min;
    };
    if (counts && recent(leader_heard_at_)) return VoteVerdict::kLeaderHeard;
    // It may have answered a leader right before it stopped, and that leader counts on its refusing
    // votes for an election timeout (§6.4.1).
    if (options_.check_quorum && recent(forgot_at_)) return VoteVerdict::kRestarted;
    const bool names_one = leader_.has_value() && election_timer_runs();
    if (options_.trust == Trust::kOwnTimer && names_one) return VoteVerdict::kLeaderNamed;
    return std::nullopt;
}

std::optional<VoteVerdict> Node::KeepsToLeaderAgainst(NodeId candidate) const {
    if (options_.trust == Trust::kNever && IsVoter(candidate)) return std::nullopt;
    return KeepsToLeader();
}

void Node::LeaderGone(NodeId server) {
    if (leader_ == server && leading() == nullptr) RestartTimer(TimerReason::kLeaderGone);
}

void Node::HearLeader(NodeId leader) {
    if (role() != Role::kFollower) BecomeFollower(RoleReason::kLeaderOfThisTerm);
    SetLeader(leader);
    leader_heard_at_ = clock_;
    if (!Broken(Rule::kHeartbeatResetsTimer)) RestartTimer(TimerReason::kLeaderHeard);
}

Micros Node::DrawTimeout(TimerReason reason) {
    // Each start draws a new length, so that ties do not repeat (§3.4).
    const Micros longest = Broken(Rule::kRandomTimeouts) ? options_.election_timeout_min
                                                         : options_.election_timeout_max;
    const Micros drawn = RandomIn(random_, options_.election_timeout_min, longest);
    const bool heard = reason == TimerReason::kLeaderHeard;
    if (heard && options_.timer_runs_on) {
        // A round that ends while this contact is still recent is followed by another. That is
        // known now, so the two are one timer, which ends when the server will stand.
        const Micros left = std::max<Micros>(0, election_timeout_ - election_elapsed_);
        const bool recent = left < options_.election_timeout_min + options_.suspect_after;
        return recent ? std::max(left, options_.suspect_after) + drawn : left;
    }
    const bool expects_leader = heard || (reason == TimerReason::kStarted && hard_.term > 0);
    return expects_leader ? options_.suspect_after + drawn : drawn;
}

void Node::RestartTimer(TimerReason reason) {
    election_timeout_ = fixed_timeout_.value_or(DrawTimeout(reason));
    const bool runs_on = options_.timer_runs_on && !fixed_timeout_.has_value();
    if (runs_on && reason == TimerReason::kLeaderHeard) reason = TimerReason::kRunsOn;
    election_elapsed_ = 0;
    Note(TimerRestarted{election_timeout_, reason});
}

void Node::FixElectionTimeout(std::optional<Micros> length) {
    fixed_timeout_ = length;
    election_timeout_ = length.value_or(
        RandomIn(random_, options_.election_timeout_min, options_.election_timeout_max));
    Note(TimerRestarted{election_timeout_, TimerReason::kFixed});
}

}  // namespace raft
