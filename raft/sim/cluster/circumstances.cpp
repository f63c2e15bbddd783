// Reads the circumstances of an event from the state of the whole cluster.

#include "raft/sim/cluster/circumstances.h"

#include <utility>
#include <variant>

#include "raft/sim/cluster/simulation.h"

namespace raft::sim {

namespace {

// The server's disk, with its waiting writes, still holds the log from before `change`.
EntryId FirstLostEntry(const Simulation& sim, const Server& server, const LogChanged& change) {
    const auto old_entry = [&](Index index) {
        const std::optional<Term> term = server.disk().TermAfterWrites(index);
        return term ? EntryId{*term, index} : EntryId{};
    };
    if (change.reason == LogReason::kConflict) return old_entry(change.first_changed_index);
    // A snapshot does not list its entries. They are the committed ones, unless a bug has acted.
    const EntryId last_included = server.node().log().base();
    const Log& committed_log = sim.safety_monitor.committed_log();
    const auto is_lost = [&](EntryId entry) {
        if (entry.index >= last_included.index || entry.term > last_included.term) return true;
        return committed_log.Matches(last_included) && committed_log.TermAt(entry.index) &&
               !committed_log.Matches(entry);
    };
    EntryId first_lost;
    for (Index index = change.last_changed_index; index >= change.first_changed_index; --index) {
        const EntryId entry = old_entry(index);
        if (entry.index == 0 || !is_lost(entry)) break;
        first_lost = entry;
    }
    return first_lost;
}

std::vector<NodeId> StoringMajority(const Simulation& sim, const Configuration& configuration,
                                    EntryId entry) {
    const auto stores = [&](NodeId id) {
        return configuration.IsVoter(id) && sim.servers.Has(id) &&
               sim.servers[id].disk().durable().log.Matches(entry);
    };
    if (entry.index == 0 || !MajorityAgrees(configuration, stores)) return {};
    std::vector<NodeId> voters = configuration.Members();
    std::erase_if(voters, [&](NodeId id) { return !stores(id); });
    return voters;
}

Circumstances CircumstancesOfRemoval(const Simulation& sim, const Server& server,
                                     const LogChanged& change) {
    Circumstances found{.first_lost_entry = FirstLostEntry(sim, server, change)};
    // A message that was injected can come from a leader that does not exist.
    const std::optional<NodeId> leader = server.node().leader();
    const Node& node =
        leader && sim.servers.Has(*leader) ? sim.servers[*leader].node() : server.node();
    found.storing_majority = StoringMajority(sim, node.configuration(), found.first_lost_entry);
    return found;
}

}  // namespace

std::shared_ptr<const Circumstances> CircumstancesOf(const Simulation& sim, NodeId id,
                                                     const NodeEvent& event) {
    const Server& server = sim.servers[id];
    const auto* const role = std::get_if<RoleChanged>(&event);
    const auto* const change = std::get_if<LogChanged>(&event);
    Circumstances found;
    if (std::holds_alternative<VotedForSelf>(event)) {
        found.configuration = server.node().configuration();
    } else if (role != nullptr && role->to == Role::kLeader) {
        for (const Server& other : sim.servers) {
            if (other.id() != id && other.up() && other.node().role() == Role::kLeader)
                found.other_leaders.push_back(other.id());
        }
    } else if (change != nullptr && change->reason == LogReason::kConfiguration) {
        found.configuration = server.node().ConfigurationAsOf(change->last_index);
        found.previous_configuration = server.node().ConfigurationAsOf(change->last_index - 1);
    } else if (change != nullptr && !sim.imported_trace &&
               (change->reason == LogReason::kConflict ||
                change->reason == LogReason::kInstalled)) {
        found = CircumstancesOfRemoval(sim, server, *change);
    } else {
        return nullptr;
    }
    return std::make_shared<const Circumstances>(std::move(found));
}

}  // namespace raft::sim
