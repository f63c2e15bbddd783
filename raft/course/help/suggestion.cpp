// Lists the steps that fit a cluster's state, and tries each on a copy.
#include "raft/course/help/suggestion.h"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

#include "raft/explain/events/event_rank.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/monitors/diagnosis.h"

namespace raft::course {

namespace {

// A possible suggestion, and the test of whether it has had its effect.
struct SuggestedStep {
    Suggestion suggestion{};
    std::function<bool(const sim::Cluster&)> has_worked{};
};
using SuggestedSteps = std::vector<SuggestedStep>;

bool Works(const SuggestedStep& step, sim::Cluster cluster) {
    // Leaves room for a few split votes.
    constexpr int kTimeoutsMax = 6;
    const Micros deadline =
        cluster.now() + kTimeoutsMax * cluster.options().node.election_timeout_max;
    cluster.SetRecording(false);
    if (!cluster.Do(step.suggestion.command).ok()) return false;
    // Bounds the work if heartbeats are far more frequent than timeouts.
    for (int steps_left = 5000; !step.has_worked(cluster); --steps_left) {
        if (steps_left == 0 || cluster.now() > deadline || !cluster.StepEvent()) return false;
    }
    return true;
}

Suggestion SuggestionFor(const MsgId& label, NodeId server, const sim::Command& command) {
    return {FormatText(label, {{"server", PrintServer(server)}}), command};
}

// Whether the cluster has a leader that has committed all entries of its own term.
bool HasWorkingLeader(const sim::Cluster& cluster) {
    if (!cluster.leader()) return false;
    const Node& leader = cluster.server(*cluster.leader()).node();
    const EntryId last = leader.log().last();
    return (leader.commit_index() == last.index || last.term < leader.current_term()) &&
           !leader.leading()->pending_change;
}

auto HasLeaderAfter(Term term) {
    return [term](const sim::Cluster& later) {
        return HasWorkingLeader(later) &&
               later.server(*later.leader()).node().current_term() > term;
    };
}

SuggestedStep ProposalStep(const sim::Cluster& cluster, const Node& leader, const MsgId& label) {
    return {SuggestionFor(label, leader.id(), sim::NextPut(cluster, leader.id())),
            [id = leader.id(), index = leader.commit_index()](const sim::Cluster& later) {
                return later.server(id).node().commit_index() > index;
            }};
}

// The steps that undo the user's faults, for a cluster that cannot make progress without them.
SuggestedSteps RepairSteps(const sim::Cluster& cluster) {
    SuggestedSteps steps;
    // A cluster that recovers by itself needs no repair. The default command does nothing.
    if (Works({.has_worked = HasWorkingLeader}, cluster)) return steps;
    if (cluster.network().has_cuts())
        steps.push_back({{_("Heal the network"), sim::Heal{}}, HasWorkingLeader});
    for (const sim::Server& server : cluster.servers()) {
        if (server.up()) continue;
        steps.push_back({SuggestionFor(_("Restart {server}, to regain a majority"), server.id(),
                                       sim::Restart{server.id()}),
                         HasWorkingLeader});
    }
    // If no single repair is enough, suggest any restart as a first step.
    for (const sim::Server& server : cluster.servers()) {
        if (server.up()) continue;
        const NodeId id = server.id();
        steps.push_back({SuggestionFor(_("Restart {server}"), id, sim::Restart{id}),
                         [id](const sim::Cluster& later) { return later.server(id).up(); }});
    }
    return steps;
}

// `old_leader` has been deposed without knowing it.
SuggestedStep OverwriteStep(const sim::Cluster& cluster, const Node& old_leader) {
    const NodeId id = old_leader.id();
    const EntryId last = old_leader.log().last();
    if (cluster.IsCommitted(old_leader.log(), last.index)) {
        return {SuggestionFor(_("Write a value to the old leader, {server}"), id,
                              sim::NextPut(cluster, id)),
                [=](const sim::Cluster& later) {
                    return later.server(id).node().log().last_index() > last.index;
                }};
    }
    return {
        SuggestionFor(_("Heal the network, and watch {server}'s log"), id, sim::Heal{}),
        [=](const sim::Cluster& later) { return !later.server(id).node().log().Matches(last); }};
}

// Makes the leader compact an entry that `crashed` lacks, and then restarts that server.
SuggestedStep SnapshotStep(const sim::Cluster& cluster, const Node& leader,
                           const sim::Server& crashed) {
    const Index last_index = crashed.node().log().last_index();
    const Index base_index = leader.log().base().index;
    if (base_index > last_index) {
        return {SuggestionFor(_("Restart {server}, which now needs the snapshot"), crashed.id(),
                              sim::Restart{crashed.id()}),
                [=, id = crashed.id()](const sim::Cluster& later) {
                    return later.server(id).node().log().base().index >= base_index;
                }};
    }
    if (leader.commit_index() <= last_index)
        return ProposalStep(cluster, leader, _("Write a value while a server is down"));
    return {SuggestionFor(_("Take a snapshot on the leader, {server}"), leader.id(),
                          sim::TakeSnapshot{leader.id()}),
            [=, id = leader.id()](const sim::Cluster& later) {
                return later.server(id).node().log().base().index > last_index;
            }};
}

// Leaves the leader in the largest minority, with the servers that follow it on the ring.
SuggestedStep PartitionStep(const Node& leader) {
    std::vector<NodeId> majority = leader.configuration().voters;
    std::rotate(majority.begin(), std::ranges::find(majority, leader.id()), majority.end());
    const auto split = majority.end() - static_cast<std::ptrdiff_t>(MajorityOf(majority.size()));
    std::vector<NodeId> minority(majority.begin(), split);
    majority.erase(majority.begin(), split);
    std::ranges::sort(minority);
    std::ranges::sort(majority);
    return {SuggestionFor(_("Cut the leader, {server}, off from the majority"), leader.id(),
                          sim::Partition{{minority, majority}}),
            [id = leader.id(), term = leader.current_term()](const sim::Cluster& later) {
                return HasLeaderAfter(term)(later) && later.server(id).node().leading() != nullptr;
            }};
}

// The steps that end a partition. With two leaders, they first cause an overwritten entry.
// REQUIRES: `HasWorkingLeader(cluster)`.
SuggestedSteps PartitionedSteps(const sim::Cluster& cluster, bool has_seen_stuck_entry) {
    const Node& leader = cluster.server(*cluster.leader()).node();
    const SuggestedStep proposal = ProposalStep(cluster, leader, _("Write a value to {server}"));
    // A leader that cannot commit is about to be replaced.
    if (!cluster.network().has_cuts() || !Works(proposal, cluster)) return {};
    SuggestedSteps steps;
    for (const sim::Server& server : cluster.servers()) {
        const Node& node = server.node();
        if (!server.up() || node.leading() == nullptr || node.id() == leader.id()) continue;
        // The user should first see that the old leader cannot commit its entry.
        if (!cluster.IsCommitted(node.log(), node.log().last_index()) && !has_seen_stuck_entry)
            return {};
        steps.push_back(OverwriteStep(cluster, node));
        // Without a no-op, the new leader has nothing to overwrite the entry with.
        if (leader.log().last().term < leader.current_term()) steps.push_back(proposal);
    }
    steps.push_back({{_("Heal the network"), sim::Heal{}}, HasWorkingLeader});
    return steps;
}

// Whether the user's latest action was to heal the network.
bool HasJustHealed(std::span<const explain::Fact> milestones) {
    using namespace explain::facts;
    for (auto fact = milestones.rbegin(); fact != milestones.rend(); ++fact) {
        if (const auto* const action = fact->As<Acted>()) return action->kind == Acted::Kind::kHeal;
        if (fact->Is<Requested>() || fact->Is<Crashed>()) break;
    }
    return false;
}

// REQUIRES: `HasWorkingLeader(cluster)`.
SuggestedSteps TourSteps(const sim::Cluster& cluster, std::span<const explain::Fact> milestones) {
    using namespace explain::facts;
    const auto count = [&]<class Kind>(const Kind& /*kind*/) {
        return std::ranges::count_if(milestones, &explain::Fact::Is<Kind>);
    };
    const Node& leader = cluster.server(*cluster.leader()).node();
    const std::vector<NodeId>& voters = leader.configuration().voters;
    const auto crashed = std::ranges::find_if(cluster.servers(), [&](const sim::Server& server) {
        return !server.up() && Contains(voters, server.id());
    });
    SuggestedSteps steps = PartitionedSteps(cluster, count(Stuck{}) > 0);
    if (cluster.requests().empty())
        steps.push_back(ProposalStep(cluster, leader, _("Write a value")));
    if (!steps.empty() || cluster.network().has_cuts()) return steps;
    if (crashed != cluster.servers().end()) {
        if (count(SnapshotInstalled{}) == 0)
            steps.push_back(SnapshotStep(cluster, leader, *crashed));
        const auto has_caught_up = [id = crashed->id(),
                                    last = leader.log().last()](const sim::Cluster& later) {
            return later.server(id).node().log().last_index() >= last.index;
        };
        steps.push_back(
            {SuggestionFor(_("Restart {server}"), crashed->id(), sim::Restart{crashed->id()}),
             has_caught_up});
        return steps;
    }
    if (count(Elected{}) < 2 || count(Crashed{}) == 0) {
        steps.push_back(
            {SuggestionFor(_("Crash the leader, {server}"), leader.id(), sim::Crash{leader.id()}),
             HasLeaderAfter(leader.current_term())});
    } else if (count(SnapshotInstalled{}) == 0 && count(Crashed{}) == 1 && voters.size() >= 3) {
        // The user has seen a failover, but a snapshot still needs a server that falls behind.
        const NodeId id = voters[voters.front() == leader.id() ? 1 : 0];
        steps.push_back(
            {SuggestionFor(_("Crash a follower, {server}"), id, sim::Crash{id}), HasWorkingLeader});
    }
    // With CheckQuorum, the old leader steps down at about the time that the new one is elected.
    if (count(Overwritten{}) == 0 && count(SteppedDown{}) < 3 && !HasJustHealed(milestones) &&
        !cluster.options().node.check_quorum && voters.size() >= 3 && Contains(voters, leader.id()))
        steps.push_back(PartitionStep(leader));
    if (std::ranges::none_of(milestones, &explain::Fact::commits_configuration)) {
        const NodeId id{static_cast<std::uint32_t>(cluster.servers().size() + 1)};
        steps.push_back({{_("Add a server"), sim::ChangeMembers{{ChangeKind::kAdd, id, {}}}},
                         [id](const sim::Cluster& later) {
                             return HasWorkingLeader(later) &&
                                    later.server(id).node().configuration().IsVoter(id);
                         }});
    }
    return steps;
}

// Whether the effect of the last action is still to be seen.
bool IsUnderWay(const sim::Cluster& cluster) {
    const Node& leader = cluster.server(*cluster.leader()).node();
    const auto is_in_flight = [&](const sim::Request& request) {
        return request.waiting() &&
               (request.entry_id.index == 0 || request.entry_id.term == leader.current_term());
    };
    // A server that can reach the leader is about to step down, or to have its log repaired.
    // Entries beyond the leader's last one stay until the next write.
    const auto awaits_repair = [&](const sim::Server& server) {
        const Node& node = server.node();
        return leader.configuration().IsMember(server.id()) &&
               sim::AreConnected(cluster.simulation(), leader.id(), server.id()) &&
               (node.current_term() < leader.current_term() ||
                !node.log().Matches(leader.log().last()));
    };
    return std::ranges::any_of(cluster.requests(), is_in_flight) ||
           std::ranges::any_of(cluster.servers(), awaits_repair);
}

}  // namespace

std::optional<Suggestion> Suggest(const sim::Cluster& cluster,
                                  std::span<const explain::Fact> milestones) {
    // Trying a step on a larger or busier cluster would make a frame late.
    constexpr std::size_t kServersMax = 9;
    if (cluster.is_read_only() || cluster.servers().size() > kServersMax ||
        explain::IsUnderLoad(cluster))
        return std::nullopt;
    const bool has_leader = HasWorkingLeader(cluster);
    if (has_leader && IsUnderWay(cluster)) return std::nullopt;
    for (SuggestedStep& step : has_leader ? TourSteps(cluster, milestones) : RepairSteps(cluster)) {
        // A server with a failing disk would stop again at its next write.
        const auto* const restart = step.suggestion.command.As<sim::Restart>();
        if (restart == nullptr || !cluster.server(restart->server).disk().fails_next_write()) {
            if (Works(step, cluster)) return std::move(step.suggestion);
            continue;
        }
        const sim::SetDiskFault repair{restart->server, sim::DiskFault::kOk};
        sim::Cluster repaired = cluster;
        if (repaired.Do(repair).ok() && Works(step, std::move(repaired)))
            return SuggestionFor(_("Repair {server}'s disk"), restart->server, repair);
    }
    return std::nullopt;
}

}  // namespace raft::course
