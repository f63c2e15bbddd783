// Whether a goal is reached, and which one is overdue.

#include "raft/sim/monitors/goal.h"

#include <algorithm>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/monitors/diagnosis.h"

namespace raft::sim {

const Configuration& CommittedMembers(const Cluster& cluster) {
    const Node* most_committed_node = &cluster.servers().front().node();
    for (const Server& server : cluster.servers()) {
        if (server.node().commit_index() > most_committed_node->commit_index())
            most_committed_node = &server.node();
    }
    // A crash resets commitIndex, so more can be committed than any server knows.
    const Log& log = cluster.simulation().safety_monitor.committed_log();
    const Index known_commit_index =
        std::max(most_committed_node->commit_index(), log.base().index);
    for (Index index = log.last_index(); index > known_commit_index; --index) {
        if (const Configuration* const configuration = log.At(index).configuration())
            return *configuration;
    }
    return most_committed_node->committed_configuration();
}

namespace {

bool HasVoted(const Server& voter, const Node& candidate) {
    const HardState& saved_state = voter.disk().durable().hard_state;
    return candidate.role() >= Role::kCandidate && saved_state.voted_for == candidate.id() &&
           saved_state.term == candidate.current_term() &&
           saved_state.term == voter.node().current_term();
}

// Whether a majority can still follow `leader`, and has replied within an election timeout.
bool IsFollowed(const Cluster& cluster, const Server& leader) {
    const Simulation& sim = cluster.simulation();
    const auto can_follow = [&](NodeId id) {
        return AreConnected(sim, leader.id(), id) &&
               cluster.server(id).node().current_term() <= leader.node().current_term();
    };
    return MajoritySatisfies(sim, leader.id(), can_follow) &&
           sim.now - leader.HeardMajorityAt(sim.now) <= sim.options.node.election_timeout_max;
}

}  // namespace

std::optional<NodeId> RunningLeader(const Cluster& cluster) {
    const Server* const leader = cluster.simulation().servers.RunningLeader();
    return leader == nullptr ? std::nullopt : std::optional(leader->id());
}

std::optional<Term> SupersedingTerm(const Cluster& cluster, NodeId leader) {
    Term term = cluster.simulation().stall_detector.last_won_term();
    for (const Server& server : cluster.servers()) {
        if (server.node().leading() != nullptr) term = std::max(term, server.node().current_term());
    }
    return term > cluster.server(leader).node().current_term() ? std::optional(term) : std::nullopt;
}

Micros StableLeaderDuration(const Cluster& cluster) {
    return 10 * cluster.options().node.election_timeout_max;
}

const Request* CurrentRequestOf(const Cluster& cluster, ClientId client) {
    const Request* latest_request = nullptr;
    for (const Request& request : cluster.requests()) {
        if (request.client != client || request.is_implicit_registration) continue;
        if (request.waiting()) return &request;
        latest_request = &request;
    }
    return latest_request;
}

// Returns the oldest pending request of any client that needs no further write, or null.
static const Request* LongestWaiting(const Cluster& cluster, const Node& leader) {
    for (const Request& request : cluster.requests()) {
        if (request.waiting() && !request.is_implicit_registration &&
            !WaitsForNextWrite(request, leader))
            return &request;
    }
    return nullptr;
}

GoalWatch::GoalWatch(const Cluster& cluster, const Goal& goal) : goal_(goal) {
    const Request* const current_request = CurrentRequestOf(cluster, goal.client);
    if (current_request == nullptr) return;
    for (const Request& request : cluster.requests()) {
        const bool is_retry = current_request->is_single_attempt &&
                              request.id > current_request->id && request.client == goal.client &&
                              request.command() == current_request->command();
        if (&request == current_request || is_retry) request_ids_.push_back(request.id);
    }
}

bool GoalWatch::Reached(const Cluster& cluster) const {
    const auto node = [&](NodeId id) -> const Node& { return cluster.server(id).node(); };
    const auto is_leader = [&](std::optional<NodeId> id) {
        return id && node(*id).leading() != nullptr && cluster.server(*id).up() &&
               !cluster.server(*id).paused() && !SupersedingTerm(cluster, *id) &&
               (cluster.imported_trace() || IsFollowed(cluster, cluster.server(*id)));
    };
    switch (goal_.kind) {
        case Goal::Kind::kLeader:
            return is_leader(goal_.server == NodeId{} ? RunningLeader(cluster) : goal_.server);
        case Goal::Kind::kStable:
            return is_leader(RunningLeader(cluster)) &&
                   cluster.now() - cluster.simulation().stall_detector.leader_since() >=
                       StableLeaderDuration(cluster);
        case Goal::Kind::kCommit:
            return node(goal_.server).commit_index() >= goal_.index;
        case Goal::Kind::kApplied:
            // Without state machines, committed counts as applied.
            if (!cluster.Knows(Knowledge::kInternals))
                return cluster.server(goal_.server).node().commit_index() >= goal_.index;
            return cluster.server(goal_.server).state_machine().last_applied() >= goal_.index;
        case Goal::Kind::kVote:
            return HasVoted(cluster.server(goal_.server), node(goal_.candidate));
        case Goal::Kind::kAnswered:
            return std::ranges::any_of(request_ids_, [&](RequestId id) {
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
    if (sim.stall_detector.LeaderChurnContinues(sim)) return Goal{.kind = Goal::Kind::kStable};
    if (!leader)
        return sim.stall_detector.reported_no_leader() ? std::optional(Goal{}) : std::nullopt;
    const Server& server = cluster.server(*leader);
    const bool is_stuck = sim.stall_detector.StillStuck(server);
    const Request* const request = LongestWaiting(cluster, server.node());
    if (request != nullptr &&
        (is_stuck || sim.stall_detector.ExceedsGracePeriod(sim, request->created_at))) {
        return Goal{.kind = Goal::Kind::kAnswered, .client = request->client};
    }
    const Index last_index = server.node().log().last_index();
    const Index commit_index = server.node().commit_index();
    if (commit_index < last_index &&
        (is_stuck || sim.stall_detector.StillHeldBack(server) ||
         sim.stall_detector.ExceedsGracePeriod(sim, server.HeardMajorityAt(sim.now))))
        return Goal{.kind = Goal::Kind::kCommit, .server = *leader, .index = last_index};
    for (const Server& follower : cluster.servers()) {
        const Index target_index = sim.stall_detector.LagTargetIndex(follower.id());
        if (follower.up() && follower.node().commit_index() < target_index)
            return Goal{
                .kind = Goal::Kind::kCommit, .server = follower.id(), .index = target_index};
    }
    return std::nullopt;
}

}  // namespace raft::sim
