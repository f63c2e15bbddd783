// Whether a goal is reached, and which one is overdue.

#include "raft/sim/cluster/goal.h"

#include <algorithm>

#include "raft/sim/cluster/cluster.h"

namespace raft::sim {

std::optional<NodeId> RunningLeader(const Cluster& cluster) {
    const Node* best = nullptr;
    for (const Server& server : cluster.servers()) {
        const Node& node = server.node();
        if (!server.up() || server.paused() || node.leading() == nullptr) continue;
        if (best == nullptr || node.current_term() > best->current_term()) best = &node;
    }
    return best == nullptr ? std::nullopt : std::optional(best->id());
}

const Request* RequestMeant(const Cluster& cluster, ClientId client) {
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
    const Request* const meant = RequestMeant(cluster, goal.client);
    if (meant == nullptr) return;
    for (const Request& one : cluster.requests()) {
        const bool again = meant->once && one.id > meant->id && one.client == goal.client &&
                           one.command() == meant->command();
        if (&one == meant || again) requests_.push_back(one.id);
    }
}

bool GoalWatch::Reached(const Cluster& cluster) {
    const auto leader = RunningLeader(cluster);
    const auto node = [&](NodeId id) -> const Node& { return cluster.server(id).node(); };
    switch (goal_.kind) {
        case Goal::Kind::kLeader:
            if (goal_.server == NodeId{}) return leader.has_value();
            return node(goal_.server).leading() != nullptr &&
                   !cluster.server(goal_.server).paused();
        case Goal::Kind::kStable: {
            const Term term = leader ? node(*leader).current_term() : 0;
            if (term != led_in_) led_since_ = cluster.now();
            led_in_ = term;
            return leader &&
                   cluster.now() - led_since_ >= 10 * cluster.options().node.election_timeout_max;
        }
        case Goal::Kind::kCommit:
            return node(goal_.server).commit_index() >= goal_.index;
        case Goal::Kind::kApplied:
            // A recording has no machines, and does not tell the two apart.
            if (cluster.recorded())
                return cluster.server(goal_.server).node().commit_index() >= goal_.index;
            return cluster.server(goal_.server).machine().last_applied() >= goal_.index;
        case Goal::Kind::kVote:
            return node(goal_.server).voted_for() == goal_.candidate &&
                   node(goal_.server).current_term() == node(goal_.candidate).current_term();
        case Goal::Kind::kAnswered:
            return std::ranges::any_of(requests_, [&](RequestId id) {
                const Request* const request = cluster.simulation().clients.RequestOf(id);
                return request != nullptr && request->status == RequestStatus::kDone;
            });
        case Goal::Kind::kMember: {
            // A later change that is still open takes nothing from it, nor does an election.
            const Node* best = &cluster.servers().front().node();
            for (const Server& one : cluster.servers()) {
                if (one.node().commit_index() > best->commit_index()) best = &one.node();
            }
            return best->committed_configuration().IsVoter(goal_.server);
        }
    }
    RAFT_CHECK(false);
}

std::optional<Goal> Overdue(const Cluster& cluster) {
    const Simulation& sim = cluster.simulation();
    const auto leader = RunningLeader(cluster);
    if (sim.stalls.LeadersStillChange(sim)) return Goal{.kind = Goal::Kind::kStable};
    if (!leader) return sim.stalls.said_no_leader() ? std::optional(Goal{}) : std::nullopt;
    const Request* const request = LongestWaiting(cluster);
    if (request != nullptr && sim.stalls.IsLongAgo(sim, request->asked_at)) {
        return Goal{.kind = Goal::Kind::kAnswered, .client = request->client};
    }
    const Server& server = cluster.server(*leader);
    const Index last = server.node().log().last_index();
    if (server.node().commit_index() == last) return std::nullopt;
    if (!sim.stalls.StillHeldBack(server) &&
        !sim.stalls.IsLongAgo(sim, server.HeardMajorityAt(sim.now)))
        return std::nullopt;
    return Goal{.kind = Goal::Kind::kCommit, .server = *leader, .index = last};
}

}  // namespace raft::sim
