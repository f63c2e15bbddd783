// Reads the obstacle from the servers' state and events. No sentence is about a particular change.
#include "raft/sim/events/stall_obstacle.h"

#include <algorithm>
#include <tuple>
#include <vector>

#include "raft/sim/cluster/diagnosis.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/events/translator.h"

namespace raft::sim {

namespace {

void AddObstacle(LocalizedText& text, const LocalizedText& clause) {
    text = text.empty() ? clause
                        : FormatText(_("{clause}; {next}"), {{"clause", text}, {"next", clause}});
}

// Returns the first of the highest tallies after the time `since`, or null.
const Event* BestTally(const Cluster& cluster, Micros since) {
    const auto rank_of = [](const VoteCounted& tally) {
        return std::tuple(!tally.is_pre_vote, tally.vote_count + tally.outgoing_vote_count);
    };
    const Event* best = nullptr;
    for (const Event& event : cluster.events()) {
        const auto* const tally = NodeEventAs<VoteCounted>(event);
        if (event.at <= since || tally == nullptr || tally->verdict != CountVerdict::kCounted ||
            !IsRunning(cluster.simulation(), *event.server))
            continue;
        if (best == nullptr || rank_of(*tally) > rank_of(*NodeEventAs<VoteCounted>(*best)))
            best = &event;
    }
    return best;
}

void AddElectionObstacles(LocalizedText& text, const Cluster& cluster, Micros since) {
    std::vector<NodeId> passive;
    for (const Server& server : cluster.servers()) {
        if (server.up() && !server.node().election_timer_runs()) passive.push_back(server.id());
    }
    if (!passive.empty())
        AddObstacle(text, FormatText(_("no election timer was running on {servers}"),
                                     {{"servers", ListOfServers(passive)}}));
    const Event* const best = BestTally(cluster, since);
    if (best == nullptr) return AddObstacle(text, _("no server counted a vote"));

    const VoteCounted& tally = *NodeEventAs<VoteCounted>(*best);
    const FormatArg candidate{"server", PrintServer(*best->server)};
    const bool lacks_old_votes = tally.vote_count >= tally.votes_needed;
    AddObstacle(
        text,
        FormatText(
            _("the best candidate, {server}, counted only {count} of {needed} required votes"),
            {candidate,
             {"count", lacks_old_votes ? tally.outgoing_vote_count : tally.vote_count},
             {"needed", lacks_old_votes ? tally.outgoing_votes_needed : tally.votes_needed}}));
    std::vector<NodeId> unasked = cluster.server(*best->server).node().configuration().voters;
    std::erase(unasked, *best->server);
    for (const Event& event : cluster.events()) {
        const auto* const sent = std::get_if<MessageEvent>(&event.body);
        if (sent != nullptr && sent->message.from == best->server &&
            std::holds_alternative<RequestVote>(sent->message.body))
            std::erase(unasked, sent->message.to);
    }
    if (!unasked.empty())
        AddObstacle(text, FormatText(_("{server} did not ask {servers}"),
                                     {candidate, {"servers", ListOfServers(unasked)}}));
}

// Says why the running server `id` does not get, acknowledge or commit the entries of `leader`.
void AddFollowerObstacle(LocalizedText& text, const Cluster& cluster, const Node& leader,
                         NodeId id) {
    const Progress* const progress = leader.leading()->ProgressOf(id);
    if (progress == nullptr) return;
    const Index agreed = LastAgreement(cluster.simulation(), id, leader.id());
    const MsgId clause =
        agreed < leader.log().last_index() ? _("{server} lacked the leader's entry {missing}, and "
                                               "nextIndex[{server}] was still {next}")
        : progress->match_index < agreed
            ? _("{server} had the leader's entry {index}, but matchIndex[{server}] was still "
                "{match}")
            : _("{server} had all committed entries, but its commitIndex was still {commit}");
    AddObstacle(text, FormatText(clause, {{"server", PrintServer(id)},
                                          {"missing", agreed + 1},
                                          {"index", agreed},
                                          {"next", progress->next_index},
                                          {"match", progress->match_index},
                                          {"commit", cluster.server(id).node().commit_index()}}));
}

void AddCommitObstacles(LocalizedText& text, const Cluster& cluster, const Node& leader) {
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
        const std::size_t count = std::erase_if(missing, [&](NodeId id) {
            return AcknowledgedIndex(cluster.simulation(), leader.id(), id) >= index;
        });
        const std::size_t needed = leader.options().bugs.CommitQuorum(voters->size());
        if (count >= needed) continue;
        for (const NodeId id : missing) {
            if (IsRunning(cluster.simulation(), id)) AddFollowerObstacle(text, cluster, leader, id);
        }
        return AddObstacle(
            text, FormatText(_("entry {index} had only {count} of {needed} required replicas"),
                             {{"index", index}, {"count", count}, {"needed", needed}}));
    }
    if (index == next) return;
    // The servers that are down are not needed then.
    text = FormatText(_("entry {index} had enough replicas, but commitIndex stopped before entry "
                        "{next}, which was from an earlier term"),
                      {{"index", index}, {"next", next}});
}

}  // namespace

LocalizedText DescribeObstacle(const Cluster& cluster, const Event& stall) {
    const auto& body = std::get<StallEvent>(stall.body);
    const Server* const leader = cluster.simulation().servers.RunningLeader();
    std::vector<NodeId> down;
    for (const Server& server : cluster.servers()) {
        if (!server.up()) down.push_back(server.id());
    }
    LocalizedText text;
    if (body.kind == Stall::kLeaderChurn) return text;
    if (!down.empty() && body.kind != Stall::kLagging)
        text = FormatText(down.size() == 1 ? _("{servers} was down") : _("{servers} were down"),
                          {{"servers", ListOfServers(down)}});
    if (leader == nullptr) {
        AddElectionObstacles(text, cluster, stall.at - body.duration);
    } else if (body.kind == Stall::kLagging) {
        AddFollowerObstacle(text, cluster, leader->node(), *stall.server);
    } else {
        AddCommitObstacles(text, cluster, leader->node());
    }
    return text;
}

}  // namespace raft::sim
