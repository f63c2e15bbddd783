// Membership changes: joint consensus (§6; dissertation §4.3), single-server changes (dissertation
// §4.1), catching up new servers (dissertation §4.2.1) and removing the leader (dissertation
// §4.2.2).
#include <algorithm>
#include <utility>

#include "raft/protocol/node.h"

namespace raft {

namespace {

// Catching up is aborted after this many rounds, or if one round lasts this many election timeouts.
constexpr std::uint32_t kRoundsMax = 10;
constexpr Micros kTimeoutsPerRoundMax = 20;

void Insert(std::vector<NodeId>& ids, NodeId id) {
    const auto position = std::lower_bound(ids.begin(), ids.end(), id);
    if (position == ids.end() || *position != id) ids.insert(position, id);
}

void Erase(std::vector<NodeId>& ids, NodeId id) {
    std::erase(ids, id);
}

// Checks that `change` is applicable to the configuration `now`.
ChangeVerdict JudgeApplicable(const MembershipChange& change, const Configuration& now) {
    const bool voter = now.IsVoter(change.server);
    const bool learner = now.IsLearner(change.server);
    const bool last = voter && now.voters.size() == 1;
    switch (change.kind) {
        case ChangeKind::kAdd:
        case ChangeKind::kAddNow:
        case ChangeKind::kAddLearner:
            if (voter) return ChangeVerdict::kAlreadyVoter;
            if (learner && change.kind == ChangeKind::kAddLearner) {
                return ChangeVerdict::kAlreadyLearner;
            }
            break;
        case ChangeKind::kPromote:
            if (voter) return ChangeVerdict::kAlreadyVoter;
            if (!learner) return ChangeVerdict::kNotALearner;
            break;
        case ChangeKind::kDemote:
            if (learner) return ChangeVerdict::kAlreadyLearner;
            if (!voter) return ChangeVerdict::kNotAMember;
            if (last) return ChangeVerdict::kLastVoter;
            break;
        case ChangeKind::kRemove:
            if (!voter && !learner) return ChangeVerdict::kNotAMember;
            if (last) return ChangeVerdict::kLastVoter;
            break;
        case ChangeKind::kReplace:
            if (change.voters.empty()) return ChangeVerdict::kLastVoter;
            if (change.voters == now.voters) return ChangeVerdict::kSameVoters;
            break;
    }
    return ChangeVerdict::kAccepted;
}

}  // namespace

// ---- Starting a change ----

ChangeVerdict Node::JudgeChange(const MembershipChange& change) const {
    const Leader* const leader = leading();
    if (leader == nullptr) return ChangeVerdict::kNotLeader;
    if (leader->transfer.has_value()) return ChangeVerdict::kTransferring;
    // One change at a time: only consecutive configurations have overlapping majorities.
    const bool uncommitted = configuration_pending() && !HasBug(Bug::kOverlappingChanges);
    if (uncommitted || configuration().joint() || leader->change.has_value()) {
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
    EmitChange(change, verdict);
    if (verdict == ChangeVerdict::kAccepted) StartChange(change);
    return verdict;
}

void Node::StartChange(const MembershipChange& change) {
    const bool joint = options_.membership == Membership::kJoint;
    const NodeId server = change.server;
    Configuration target = configuration();
    std::vector<NodeId> newcomers;
    switch (change.kind) {
        case ChangeKind::kAddLearner:
            Insert(target.learners, server);
            return AppendConfiguration(std::move(target));
        case ChangeKind::kAdd:
        case ChangeKind::kAddNow:
        case ChangeKind::kPromote:
            Erase(target.learners, server);
            Insert(target.voters, server);
            if (change.kind == ChangeKind::kAddNow) return BeginVoterChange(target, joint);
            return BeginCatchUp(target, joint, {server});
        case ChangeKind::kDemote:
            Erase(target.voters, server);
            Insert(target.learners, server);
            return BeginVoterChange(target, joint);
        case ChangeKind::kRemove:
            if (target.IsLearner(server)) {
                Erase(target.learners, server);
                return AppendConfiguration(std::move(target));
            }
            Erase(target.voters, server);
            return BeginVoterChange(target, joint);
        case ChangeKind::kReplace:
            for (const NodeId id : change.voters) {
                if (!IsVoter(id)) newcomers.push_back(id);
                Erase(target.learners, id);
            }
            target.voters = change.voters;
            if (newcomers.empty()) return BeginVoterChange(target, true);
            return BeginCatchUp(target, true, newcomers);
    }
}

void Node::BeginVoterChange(const Configuration& target, bool joint) {
    // In C_old,new every decision needs a majority of each set. After a direct switch, the old and
    // the new voters could decide independently (Figure 10).
    if (!joint || HasBug(Bug::kSwitchAtOnce)) return AppendConfiguration(target);
    Configuration both = target;
    both.outgoing = configuration().voters;
    AppendConfiguration(std::move(both));
}

void Node::AppendConfiguration(Configuration configuration) {
    auto payload = std::make_shared<const Payload>(std::move(configuration));
    AppendAndSend({current_term_, std::move(payload)}, LogReason::kConfiguration);
    // The replies received so far may already be a majority of the new configuration.
    ConfirmReads();
}

// ---- Catching up new servers (dissertation §4.2.1) ----

// The servers first receive the log as learners, so that commits do not wait for them.
void Node::BeginCatchUp(const Configuration& target, bool joint,
                        const std::vector<NodeId>& servers) {
    Configuration learning = configuration();
    for (const NodeId id : servers) Insert(learning.learners, id);
    if (learning != configuration()) AppendConfiguration(std::move(learning));
    Leader& leader = leader_state();
    leader.change = PendingChange{target, joint, {}};
    for (const NodeId id : servers) {
        leader.change->newcomers.push_back({id, 1, log_.last_index(), clock_, false});
        EmitCatchUp(leader.change->newcomers.back(), CatchUpReason::kRoundBegun, 0);
    }
    for (const NodeId id : servers) AdvanceCatchUp(id, MatchIndexOf(id));
}

Index Node::MatchIndexOf(NodeId server) const {
    if (server == id_) return log_.last_index();
    const Progress* const progress = leader_state().Of(server);
    return progress == nullptr ? 0 : progress->match_index;
}

std::optional<Micros> Node::SilenceOf(NodeId member) const {
    const Progress* const progress = leader_state().Of(member);
    const Micros silence = progress == nullptr ? 0 : clock_ - progress->heard_at;
    if (silence < 2 * options_.heartbeat) return std::nullopt;
    return silence;
}

// Ends the round of `server` if `match` reaches its target. Once all new servers have caught up,
// changes the voters.
void Node::AdvanceCatchUp(NodeId server, Index match) {
    Leader& leader = leader_state();
    if (!leader.change.has_value()) return;
    auto& newcomers = leader.change->newcomers;
    for (CatchUp& newcomer : newcomers) {
        if (newcomer.server != server || newcomer.caught_up || match < newcomer.target) continue;
        const Micros lasted = clock_ - newcomer.began;
        const bool quick = lasted < options_.election_timeout_min;
        // If nothing was appended meanwhile, another round would be empty.
        newcomer.caught_up = quick || match >= log_.last_index();
        if (newcomer.caught_up) {
            const auto reason = quick ? CatchUpReason::kCaughtUp : CatchUpReason::kHasWholeLog;
            EmitCatchUp(newcomer, reason, lasted);
        } else if (newcomer.round == kRoundsMax) {
            EmitCatchUp(newcomer, CatchUpReason::kTooSlow, lasted);
            return leader.change.reset();
        } else {
            newcomer = {server, newcomer.round + 1, log_.last_index(), clock_, false};
            EmitCatchUp(newcomer, CatchUpReason::kRoundBegun, lasted);
        }
    }
    const bool all = std::all_of(newcomers.begin(), newcomers.end(),
                                 [](const CatchUp& newcomer) { return newcomer.caught_up; });
    // One change at a time: the configuration that added the learners must be committed first.
    if (!all || configuration_pending()) return;
    const PendingChange change = *std::exchange(leader.change, std::nullopt);
    BeginVoterChange(change.target, change.joint);
}

void Node::AbortSlowCatchUp() {
    Leader& leader = leader_state();
    if (!leader.change.has_value()) return;
    const Micros limit = kTimeoutsPerRoundMax * options_.election_timeout_max;
    for (const CatchUp& newcomer : leader.change->newcomers) {
        const Micros lasted = clock_ - newcomer.began;
        if (newcomer.caught_up || lasted < limit) continue;
        EmitCatchUp(newcomer, CatchUpReason::kTooSlow, lasted);
        return leader.change.reset();
    }
}

// ---- Finishing a change ----

// Takes the leader's next step, if any, once the latest configuration is committed.
void Node::AfterConfigurationCommit() {
    if (configuration_pending()) return;
    if (configuration().joint()) {
        // Whichever leader commits C_old,new appends C_new (Figure 11).
        Configuration next = configuration();
        next.outgoing.clear();
        return AppendConfiguration(std::move(next));
    }
    if (const auto& change = leader_state().change) {
        if (change->newcomers.empty()) return;
        const NodeId first = change->newcomers.front().server;
        return AdvanceCatchUp(first, MatchIndexOf(first));
    }
    // A leader that is not in C_new steps down only now that C_new is committed (§6).
    if (!IsVoter(id_)) StepDown(RoleReason::kRemoved);
}

// ---- The configuration in effect ----

// A configuration takes effect as soon as it is in the log (§6).
void Node::AfterConfigurationAppend() {
    if (config_when_applied() != options_.config_when_applied) {
        // Switching here is safe, because this entry proves that the previous one is committed.
        applied_configuration_.reset();
        if (options_.config_when_applied) applied_configuration_ = ProvenConfigurationIndex();
        hard_state_unsaved_ = true;
    }
    if (options_.config_when_applied) return UseCommittedConfiguration(ProvenConfigurationIndex());
    AfterConfigurationChange(ConfigurationReason::kAppended);
}

void Node::AfterConfigurationChange(ConfigurationReason reason) {
    EmitConfiguration(reason);
    if (leading() != nullptr) SyncProgress();
}

// Rebuilds Leader::progress for the current members, which invalidates all pointers into it.
void Node::SyncProgress() {
    Leader& leader = leader_state();
    // A new member is first probed with the last entry. Its rejection shows where its log ends.
    const Index next = std::max<Index>(log_.last_index(), 1);
    std::vector<Progress> members;
    for (const NodeId id : configuration().Members()) {
        if (id == id_) continue;
        const Progress* const known = leader.Of(id);
        members.push_back(
            known != nullptr ? *known : Progress{.id = id, .next_index = next, .heard_at = clock_});
    }
    for (const Progress& removed : leader.progress) {
        if (configuration().IsMember(removed.id)) continue;
        // A removed server can serve reads until its lease expires.
        if (removed.lease_until <= std::max(leader.older_leases_until, clock_)) continue;
        leader.older_leases_until = removed.lease_until;
        leader.removed_lease_holder = removed.id;
    }
    leader.progress = std::move(members);
}

// Returns the latest configuration at or below `index`, or the earliest known one.
const Node::IndexedConfiguration& Node::ConfigurationAsOf(Index index) const {
    const auto latest =
        std::find_if(configurations_.rbegin(), configurations_.rend(),
                     [index](const IndexedConfiguration& config) { return config.index <= index; });
    return latest == configurations_.rend() ? configurations_.front() : *latest;
}

void Node::RebuildConfigurations(std::optional<Index> applied) {
    configurations_.clear();
    if (snapshot_ != nullptr) {
        configurations_.push_back({snapshot_->configuration_index, snapshot_->configuration});
    } else {
        configurations_.push_back({0, initial_});
    }
    for (Index index = log_.first_index(); index <= log_.last_index(); ++index) {
        const Entry& entry = log_.At(index);
        if (entry.configuration() == nullptr) continue;
        configurations_.push_back({index, {entry.payload, entry.configuration()}});
    }
    if (applied.has_value())
        applied = std::max(ConfigurationAsOf(*applied).index, ProvenConfigurationIndex());
    applied_configuration_ = applied;
    if (configuration_index() != 0) AfterConfigurationChange(ConfigurationReason::kStarted);
}

}  // namespace raft
