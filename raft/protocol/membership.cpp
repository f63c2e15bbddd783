// The leader's steps in a membership change: catching up new servers (dissertation §4.2.1), joint
// consensus (§6; dissertation §4.3) or a single-server change (dissertation §4.1), and removing the
// leader (dissertation §4.2.2). membership_change.h plans the change.
#include <algorithm>
#include <utility>

#include "raft/protocol/node.h"
#include "raft/protocol/trace.h"

namespace raft {

// ---- Starting a change ----

ChangeVerdict Node::JudgeChange(const MembershipChange& change) const {
    const Leader* const leader = leading();
    if (leader == nullptr) return ChangeVerdict::kNotLeader;
    if (leader->transfer.has_value()) return ChangeVerdict::kTransferring;
    // One change at a time: only consecutive configurations have overlapping majorities.
    const bool has_uncommitted_change =
        configuration_pending() && !HasBug(Bug::kOverlappingChanges);
    if (has_uncommitted_change || configuration().joint() || leader->pending_change.has_value()) {
        return ChangeVerdict::kInProgress;
    }
    // Otherwise an earlier leader's uncommitted change could return, with a majority disjoint from
    // this one's (Ongaro's 2015 correction to dissertation §4.1).
    if (!CommittedOwnTerm() && !HasBug(Bug::kChangeBeforeCommit)) {
        return ChangeVerdict::kNoOwnCommit;
    }
    return JudgeApplicable(change, configuration());
}

ChangeVerdict Node::ChangeMembership(const MembershipChange& change) {
    const ChangeVerdict verdict = JudgeChange(change);
    Emit(trace::Change(*this, change, verdict));
    if (verdict != ChangeVerdict::kAccepted) return verdict;
    const ChangePlan plan = PlanChange(change, configuration(), options_.membership_method);
    if (plan.newcomers.empty()) {
        MoveToConfiguration(plan.target_configuration, plan.uses_joint_consensus);
    } else {
        BeginCatchUp(plan);
    }
    return verdict;
}

void Node::MoveToConfiguration(const Configuration& target, bool use_joint) {
    // In C_old,new every decision needs a majority of each set. After a direct switch, the old and
    // the new voters could decide independently (Figure 10).
    if (!use_joint || HasBug(Bug::kSwitchAtOnce)) return AppendConfiguration(target);
    Configuration joint_config = target;
    joint_config.outgoing_voters = configuration().voters;
    AppendConfiguration(std::move(joint_config));
}

void Node::AppendConfiguration(Configuration configuration) {
    auto payload = std::make_shared<const Payload>(std::move(configuration));
    AppendAndSend({current_term_, std::move(payload)}, LogReason::kConfiguration);
    // The replies received so far may already be a majority of the new configuration.
    ConfirmReads();
}

// ---- Catching up new servers (dissertation §4.2.1) ----

// The servers first receive the log as learners, so that commits do not wait for them.
void Node::BeginCatchUp(const ChangePlan& plan) {
    Configuration with_learners = WithLearners(configuration(), plan.newcomers);
    if (with_learners != configuration()) AppendConfiguration(std::move(with_learners));
    leader_state().pending_change.emplace(plan, log_.last_index(), clock_);
    for (const NodeId id : plan.newcomers) {
        Emit(CatchUpEvent{id, CatchUpReason::kRoundBegun, 1, log_.last_index()});
    }
    for (const NodeId id : plan.newcomers) AdvanceCatchUp(id, MatchIndexOf(id));
}

Index Node::MatchIndexOf(NodeId server) const {
    if (server == id_) return log_.last_index();
    const Progress* const progress = leader_state().ProgressOf(server);
    return progress == nullptr ? 0 : progress->match_index;
}

std::optional<Micros> Node::TimeSinceReplyIfSilent(NodeId member) const {
    const Progress* const progress = leader_state().ProgressOf(member);
    const Micros silence = progress == nullptr ? 0 : clock_ - progress->last_reply_at;
    if (silence < 2 * options_.heartbeat_interval) return std::nullopt;
    return silence;
}

// Ends the round of `server` if `match_index` reaches its target. Once all new servers have caught
// up, changes the voters.
void Node::AdvanceCatchUp(NodeId server, Index match_index) {
    std::optional<PendingChange>& change = leader_state().pending_change;
    if (!change.has_value()) return;
    if (const auto result =
            change->Advance(server, match_index, log_.last_index(), clock_, options_)) {
        Emit(trace::CatchUpRound(*this, *result));
        if (result->reason == CatchUpReason::kTooSlow) {
            change.reset();
            return;
        }
    }
    // One change at a time: the configuration that added the learners must be committed first.
    if (!change->AllCaughtUp() || configuration_pending()) return;
    const PendingChange finished_change = *std::exchange(change, std::nullopt);
    MoveToConfiguration(finished_change.target_configuration(),
                        finished_change.uses_joint_consensus());
}

void Node::AbortSlowCatchUp() {
    std::optional<PendingChange>& change = leader_state().pending_change;
    if (!change.has_value()) return;
    if (const auto timeout = change->FindTimeout(clock_, options_)) {
        Emit(*timeout);
        change.reset();
    }
}

// ---- Finishing a change ----

// Takes the leader's next step, if any, once the latest configuration is committed.
void Node::AfterConfigurationCommit() {
    if (configuration_pending()) return;
    if (configuration().joint()) {
        // Whichever leader commits C_old,new appends C_new (Figure 11).
        Configuration new_config = configuration();
        new_config.outgoing_voters.clear();
        return AppendConfiguration(std::move(new_config));
    }
    if (const auto& change = leader_state().pending_change) {
        const NodeId first_newcomer = change->newcomers().front().server;
        return AdvanceCatchUp(first_newcomer, MatchIndexOf(first_newcomer));
    }
    // A leader that is not in C_new steps down only now that C_new is committed (§6).
    if (!IsVoter(id_)) StepDown(RoleReason::kRemoved);
}

// ---- The configuration in effect ----

void Node::AfterConfigurationChange(ConfigurationReason reason) {
    Emit(trace::ConfigurationChange(*this, reason));
    if (leading() == nullptr) return;
    // With fast backoff, one rejection shows where a new member's log ends. Without it, the leader
    // assumes an empty log, to which it would otherwise step back one entry at a time.
    const Index next_index = options_.backoff == Backoff::kFast ? log_.last_index() : 1;
    leader_state().TrackMembers(configuration(), id_, std::max<Index>(next_index, 1), clock_);
}

}  // namespace raft
