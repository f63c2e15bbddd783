// Checking and planning a membership change (§6; dissertation §4.1, §4.3), and catching up new
// servers (dissertation §4.2.1).
#include "raft/protocol/membership_change.h"

#include <algorithm>

namespace raft {

namespace {

// Catching up is aborted after this many rounds, or if one round lasts this many election timeouts.
constexpr std::uint32_t kRoundsMax = 10;
constexpr Micros kTimeoutsPerRoundMax = 20;

void Insert(std::vector<NodeId>& sorted_ids, NodeId id) {
    const auto position = std::lower_bound(sorted_ids.begin(), sorted_ids.end(), id);
    if (position == sorted_ids.end() || *position != id) sorted_ids.insert(position, id);
}

CatchUpEvent ResultOf(const CatchUp& newcomer, CatchUpReason reason, Micros lasted) {
    return {newcomer.server, reason, newcomer.round, newcomer.target, lasted};
}

}  // namespace

ChangeVerdict JudgeApplicable(const MembershipChange& change, const Configuration& current) {
    const bool voter = current.IsVoter(change.server);
    const bool learner = current.IsLearner(change.server);
    const bool last = voter && current.voters.size() == 1;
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
            if (change.voters == current.voters) return ChangeVerdict::kSameVoters;
            break;
    }
    return ChangeVerdict::kAccepted;
}

ChangePlan PlanChange(const MembershipChange& change, const Configuration& current,
                      Membership method) {
    const NodeId server = change.server;
    ChangePlan plan{.target = current};
    Configuration& target = plan.target;
    switch (change.kind) {
        case ChangeKind::kAddLearner:
            Insert(target.learners, server);
            break;
        case ChangeKind::kAdd:
        case ChangeKind::kAddNow:
        case ChangeKind::kPromote:
            std::erase(target.learners, server);
            Insert(target.voters, server);
            if (change.kind != ChangeKind::kAddNow) plan.newcomers = {server};
            break;
        case ChangeKind::kDemote:
            std::erase(target.voters, server);
            Insert(target.learners, server);
            break;
        case ChangeKind::kRemove:
            std::erase(current.IsLearner(server) ? target.learners : target.voters, server);
            break;
        case ChangeKind::kReplace:
            for (const NodeId id : change.voters) {
                if (!current.IsVoter(id)) plan.newcomers.push_back(id);
                std::erase(target.learners, id);
            }
            target.voters = change.voters;
            break;
    }
    // Learners belong to no majority, and a replacement may change more than one voter.
    const bool voters_change = target.voters != current.voters;
    const bool replaces = change.kind == ChangeKind::kReplace;
    plan.joint = voters_change && (method == Membership::kJoint || replaces);
    return plan;
}

Configuration WithLearners(Configuration current, const std::vector<NodeId>& servers) {
    for (const NodeId id : servers) Insert(current.learners, id);
    return current;
}

// ---- PendingChange ----

PendingChange::PendingChange(const ChangePlan& plan, Index last_index, Micros now)
    : target_(plan.target), joint_(plan.joint) {
    for (const NodeId id : plan.newcomers) newcomers_.push_back({id, 1, last_index, now});
}

bool PendingChange::AllCaughtUp() const {
    return std::ranges::all_of(newcomers_, &CatchUp::caught_up);
}

std::optional<CatchUpEvent> PendingChange::Advance(NodeId server, Index match, Index last_index,
                                                   Micros now, const NodeOptions& options) {
    for (CatchUp& newcomer : newcomers_) {
        if (newcomer.server != server || newcomer.caught_up || match < newcomer.target) continue;
        const Micros lasted = now - newcomer.began;
        const bool quick = lasted < options.election_timeout_min;
        // If nothing was appended meanwhile, another round would be empty.
        newcomer.caught_up = quick || match >= last_index;
        if (newcomer.caught_up) {
            const auto reason = quick ? CatchUpReason::kCaughtUp : CatchUpReason::kHasWholeLog;
            return ResultOf(newcomer, reason, lasted);
        }
        if (newcomer.round == kRoundsMax) {
            return ResultOf(newcomer, CatchUpReason::kTooSlow, lasted);
        }
        newcomer = {server, newcomer.round + 1, last_index, now};
        return ResultOf(newcomer, CatchUpReason::kRoundBegun, lasted);
    }
    return std::nullopt;
}

std::optional<CatchUpEvent> PendingChange::FindTimeout(Micros now,
                                                       const NodeOptions& options) const {
    const Micros limit = kTimeoutsPerRoundMax * options.election_timeout_max;
    for (const CatchUp& newcomer : newcomers_) {
        const Micros lasted = now - newcomer.began;
        if (newcomer.caught_up || lasted < limit) continue;
        return ResultOf(newcomer, CatchUpReason::kTooSlow, lasted);
    }
    return std::nullopt;
}

}  // namespace raft
