// Finds what blocks a cluster in which a bug changes Raft's rules. No check is specific to one bug.
#include <tuple>
#include <vector>

#include "raft/sim/monitors/diagnosis.h"
#include "raft/sim/monitors/stalls.h"

namespace raft::sim {

namespace {

bool IsHigherTally(const VoteCounted& a, const VoteCounted& b) {
    const auto rank_of = [](const VoteCounted& tally) {
        return std::tuple(!tally.is_pre_vote, tally.vote_count + tally.outgoing_vote_count);
    };
    return rank_of(a) > rank_of(b);
}

// Adds why the running server `id` does not get, acknowledge or commit the entries of `leader`.
void AddFollowerObstacle(std::vector<StallObstacle>& obstacles, const Simulation& sim,
                         const Node& leader, NodeId id) {
    using enum StallObstacle::Kind;
    const Progress* const progress = leader.leading()->ProgressOf(id);
    if (progress == nullptr) return;
    const Index agreed = LastAgreement(sim, id, leader.id());
    if (agreed < leader.log().last_index()) {
        obstacles.push_back({kNextIndex, id, agreed + 1, progress->next_index});
    } else if (progress->match_index < agreed) {
        obstacles.push_back({kMatchIndex, id, agreed, progress->match_index});
    } else {
        obstacles.push_back({kCommitIndex, id, agreed, sim.servers[id].node().commit_index()});
    }
}

void AddCommitObstacles(std::vector<StallObstacle>& obstacles, const Simulation& sim,
                        const Node& leader) {
    using enum StallObstacle::Kind;
    const Index next = leader.commit_index() + 1;
    Index index = next;  // The first entry whose replicas the leader may count.
    while (index <= leader.log().last_index() &&
           leader.log().TermAt(index) != leader.current_term())
        ++index;
    if (index > leader.log().last_index()) return;
    for (const auto* const voters :
         {&leader.configuration().voters, &leader.configuration().outgoing_voters}) {
        if (voters->empty()) continue;
        std::vector<NodeId> missing = *voters;
        const std::size_t count = std::erase_if(
            missing, [&](NodeId id) { return AcknowledgedIndex(sim, leader.id(), id) >= index; });
        const std::size_t needed = leader.options().bugs.CommitQuorum(voters->size());
        if (count >= needed) continue;
        for (const NodeId id : missing) {
            if (IsRunning(sim, id)) AddFollowerObstacle(obstacles, sim, leader, id);
        }
        return obstacles.push_back({kTooFewReplicas, leader.id(), index, count, needed});
    }
    // The entry has enough replicas, so servers that are down are not an obstacle.
    if (index != next) obstacles = {{kEarlierTerm, leader.id(), index, next}};
}

}  // namespace

StallDetector::Campaigns& StallDetector::CampaignsOf(NodeId candidate) {
    if (campaigns_.size() < Number(candidate)) campaigns_.resize(Number(candidate));
    return campaigns_[Number(candidate) - 1];
}

void StallDetector::WatchVoteRequest(const Message& request) {
    if (Number(request.to) <= kServersMax)
        CampaignsOf(request.from).asked[Number(request.to)] = true;
}

void StallDetector::WatchTally(Micros now, NodeId candidate, const VoteCounted& tally) {
    if (tally.verdict != CountVerdict::kCounted) return;
    Campaigns& campaigns = CampaignsOf(candidate);
    if (campaigns.counted_at >= last_had_leader_at_ && !IsHigherTally(tally, campaigns.best_tally))
        return;
    campaigns.best_tally = tally;
    campaigns.counted_at = now;
}

void StallDetector::AddElectionObstacles(std::vector<StallObstacle>& obstacles,
                                         const Simulation& sim) const {
    using enum StallObstacle::Kind;
    StallObstacle passive{kNoTimer};
    const Campaigns* best = nullptr;
    NodeId candidate{};
    for (const Server& server : sim.servers) {
        if (!IsRunning(sim, server.id())) continue;
        if (!server.node().election_timer_runs()) passive.servers.push_back(server.id());
        if (Number(server.id()) > campaigns_.size()) continue;
        const Campaigns& own = campaigns_[Number(server.id()) - 1];
        if (own.counted_at < last_had_leader_at_) continue;
        // Among equal tallies, prefer the earliest, which is the one that `OutlineOf` reports.
        if (best == nullptr || IsHigherTally(own.best_tally, best->best_tally) ||
            (!IsHigherTally(best->best_tally, own.best_tally) &&
             own.counted_at < best->counted_at)) {
            best = &own;
            candidate = server.id();
        }
    }
    if (!passive.servers.empty()) obstacles.push_back(passive);
    if (best == nullptr) return obstacles.push_back({kNoVote});

    const VoteCounted& tally = best->best_tally;
    const bool lacks_old_votes = tally.vote_count >= tally.votes_needed;
    obstacles.push_back(
        {.kind = kTooFewVotes,
         .server = candidate,
         .value = lacks_old_votes ? tally.outgoing_vote_count : tally.vote_count,
         .needed = lacks_old_votes ? tally.outgoing_votes_needed : tally.votes_needed});
    StallObstacle unasked{kUnasked, candidate};
    for (const NodeId id : sim.servers[candidate].node().configuration().voters) {
        if (id != candidate && IsRunning(sim, id) && !best->asked[Number(id)])
            unasked.servers.push_back(id);
    }
    if (!unasked.servers.empty()) obstacles.push_back(unasked);
}

std::vector<StallObstacle> StallDetector::FindObstacles(const Simulation& sim, Stall kind,
                                                        std::optional<NodeId> server) const {
    std::vector<StallObstacle> obstacles;
    if (kind == Stall::kLeaderChurn) return obstacles;
    StallObstacle down{StallObstacle::Kind::kDown};
    for (const Server& each : sim.servers) {
        if (!each.up()) down.servers.push_back(each.id());
    }
    if (!down.servers.empty() && kind != Stall::kLagging) obstacles.push_back(down);
    if (kind == Stall::kNoLeader) {
        AddElectionObstacles(obstacles, sim);
    } else if (kind == Stall::kLagging) {
        AddFollowerObstacle(obstacles, sim, sim.servers.RunningLeader()->node(), *server);
    } else {
        AddCommitObstacles(obstacles, sim, sim.servers[*server].node());
    }
    // A minority that is down explains nothing by itself.
    if (obstacles.size() == 1 && obstacles.front() == down) obstacles.clear();
    return obstacles;
}

}  // namespace raft::sim
