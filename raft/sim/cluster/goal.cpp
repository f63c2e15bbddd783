// Whether a goal is reached, and which one is overdue.

#include "raft/sim/cluster/goal.h"

#include <algorithm>

#include "raft/sim/cluster/cluster.h"

namespace raft::sim {

const Configuration& CommittedMembers(const Cluster& cluster) {
    const Node* best = &cluster.servers().front().node();
    for (const Server& one : cluster.servers()) {
        if (one.node().commit_index() > best->commit_index()) best = &one.node();
    }
    // A crash resets commitIndex, so more can be committed than any server knows.
    const Log& log = cluster.simulation().safety.committed();
    const Index known = std::max(best->commit_index(), log.base().index);
    for (Index index = log.last_index(); index > known; --index) {
        if (const Configuration* const members = log.At(index).configuration()) return *members;
    }
    return best->committed_configuration();
}

namespace {

bool HasVoted(const Server& voter, const Node& candidate) {
    const HardState& saved = voter.disk().durable().hard;
    return candidate.role() >= Role::kCandidate && saved.vote == candidate.id() &&
           saved.term == candidate.current_term() && saved.term == voter.node().current_term();
}

}  // namespace

std::optional<NodeId> RunningLeader(const Cluster& cluster) {
    const Node* best = nullptr;
    for (const Server& server : cluster.servers()) {
        const Node& node = server.node();
        if (!server.up() || server.paused() || node.leading() == nullptr) continue;
        if (best == nullptr || node.current_term() > best->current_term()) best = &node;
    }
    return best == nullptr ? std::nullopt : std::optional(best->id());
}

std::optional<Term> SupersedingTerm(const Cluster& cluster, NodeId leader) {
    Term term = cluster.simulation().stalls.last_won_term();
    for (const Server& server : cluster.servers()) {
        if (server.node().leading() != nullptr) term = std::max(term, server.node().current_term());
    }
    return term > cluster.server(leader).node().current_term() ? std::optional(term) : std::nullopt;
}

Micros StableLeaderDuration(const Cluster& cluster) {
    return 10 * cluster.options().node.election_timeout_max;
}

const Request* CurrentRequestOf(const Cluster& cluster, ClientId client) {
    const Request* last = nullptr;
    for (const Request& request : cluster.requests()) {
        if (request.client != client || request.inner) continue;
        if (request.waiting()) return &request;
        last = &request;
    }
    return last;
}

const Request* LongestWaiting(const Cluster& cluster) {
    for (const Request& request : cluster.requests()) {
        if (request.waiting() && !request.inner) return &request;
    }
    return nullptr;
}

GoalWatch::GoalWatch(const Cluster& cluster, const Goal& goal) : goal_(goal) {
    const Request* const current_request = CurrentRequestOf(cluster, goal.client);
    if (current_request == nullptr) return;
    for (const Request& one : cluster.requests()) {
        const bool again = current_request->once && one.id > current_request->id &&
                           one.client == goal.client && one.command() == current_request->command();
        if (&one == current_request || again) requests_.push_back(one.id);
    }
}

bool GoalWatch::Reached(const Cluster& cluster) const {
    const auto node = [&](NodeId id) -> const Node& { return cluster.server(id).node(); };
    const auto is_leader = [&](std::optional<NodeId> id) {
        return id && node(*id).leading() != nullptr && cluster.server(*id).up() &&
               !cluster.server(*id).paused() && !SupersedingTerm(cluster, *id);
    };
    switch (goal_.kind) {
        case Goal::Kind::kLeader:
            return is_leader(goal_.server == NodeId{} ? RunningLeader(cluster) : goal_.server);
        case Goal::Kind::kStable:
            return is_leader(RunningLeader(cluster)) &&
                   cluster.now() - cluster.simulation().stalls.leader_since() >=
                       StableLeaderDuration(cluster);
        case Goal::Kind::kCommit:
            return node(goal_.server).commit_index() >= goal_.index;
        case Goal::Kind::kApplied:
            // An imported trace has no state machines, so committed counts as applied.
            if (cluster.recorded())
                return cluster.server(goal_.server).node().commit_index() >= goal_.index;
            return cluster.server(goal_.server).machine().last_applied() >= goal_.index;
        case Goal::Kind::kVote:
            return HasVoted(cluster.server(goal_.server), node(goal_.candidate));
        case Goal::Kind::kAnswered:
            return std::ranges::any_of(requests_, [&](RequestId id) {
                const Request* const request = cluster.simulation().clients.RequestOf(id);
                return request != nullptr && request->status == RequestStatus::kDone;
            });
        case Goal::Kind::kMember:
            return CommittedMembers(cluster).IsVoter(goal_.server);
    }
    RAFT_CHECK(false);
}

std::optional<Goal> OverdueGoal(const Cluster& cluster) {
    const Simulation& sim = cluster.simulation();
    const auto leader = RunningLeader(cluster);
    if (sim.stalls.LeaderChurnContinues(sim)) return Goal{.kind = Goal::Kind::kStable};
    if (!leader) return sim.stalls.reported_no_leader() ? std::optional(Goal{}) : std::nullopt;
    const Server& server = cluster.server(*leader);
    const bool stuck = sim.stalls.StillStuck(server);
    const Request* const request = LongestWaiting(cluster);
    if (request != nullptr && (stuck || sim.stalls.ExceedsGracePeriod(sim, request->asked_at))) {
        return Goal{.kind = Goal::Kind::kAnswered, .client = request->client};
    }
    const Index last = server.node().log().last_index();
    const Index committed = server.node().commit_index();
    if (committed < last && (stuck || sim.stalls.StillHeldBack(server) ||
                             sim.stalls.ExceedsGracePeriod(sim, server.HeardMajorityAt(sim.now))))
        return Goal{.kind = Goal::Kind::kCommit, .server = *leader, .index = last};
    for (const Server& follower : cluster.servers()) {
        const Index target = sim.stalls.LagsBehind(follower.id());
        if (follower.up() && follower.node().commit_index() < target)
            return Goal{.kind = Goal::Kind::kCommit, .server = follower.id(), .index = target};
    }
    return std::nullopt;
}

}  // namespace raft::sim
