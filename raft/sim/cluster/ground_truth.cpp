// Reads the ground truth of an event from the state of the whole cluster.

#include "raft/sim/cluster/ground_truth.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "raft/sim/cluster/simulation.h"
#include "raft/sim/monitors/diagnosis.h"

namespace raft::sim {

namespace {

// The server's disk, with its waiting writes, still holds the log from before `change`.
EntryId FirstLostEntry(const Simulation& sim, const Server& server, const LogChanged& change) {
    const auto old_entry = [&](Index index) {
        const std::optional<Term> term = server.disk().TermAfterWrites(index);
        return term ? EntryId{*term, index} : EntryId{};
    };
    if (change.reason == LogReason::kConflict) return old_entry(change.first_changed_index);
    // A snapshot does not list its entries. Barring bugs, they are the committed entries.
    const EntryId last_included = server.node().log().base();
    const Log& committed_log = sim.safety_monitor.committed_log();
    const auto is_lost = [&](EntryId entry) {
        if (entry == last_included) return false;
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

GroundTruth GroundTruthOfRemoval(const Simulation& sim, const Server& server,
                                 const LogChanged& change) {
    GroundTruth found{.first_lost_entry = FirstLostEntry(sim, server, change)};
    // A message that was injected can come from a leader that does not exist.
    const std::optional<NodeId> leader = server.node().leader();
    const Node& node =
        leader && sim.servers.Has(*leader) ? sim.servers[*leader].node() : server.node();
    found.storing_majority = StoringMajority(sim, node.configuration(), found.first_lost_entry);
    if (found.first_lost_entry.index == 0) return found;
    const bool is_committed = sim.safety_monitor.committed_log().Matches(found.first_lost_entry);
    // After a violation, the monitor knows only one of the entries committed at an index.
    if (is_committed || sim.safety_monitor.violations().empty()) found.was_committed = is_committed;
    return found;
}

void SetEndOfLog(const Log& log, Index first, GroundTruth& found) {
    found.first_index = std::clamp(first, log.first_index(), log.last_index() + 1);
    found.entries = log.Slice(found.first_index, log.last_index() + 1 - found.first_index);
}

GroundTruth LatestEntriesAfter(Index index, const Log& log) {
    constexpr Index kEntriesMax = 1024;
    GroundTruth found;
    const Index last_omitted = log.last_index() - std::min(log.last_index(), kEntriesMax);
    SetEndOfLog(log, std::max(index, last_omitted) + 1, found);
    return found;
}

std::vector<NodeId> OtherLeaders(const Simulation& sim, NodeId id) {
    std::vector<NodeId> leaders;
    for (const Server& other : sim.servers) {
        if (other.id() != id && other.up() && other.node().role() == Role::kLeader)
            leaders.push_back(other.id());
    }
    return leaders;
}

GroundTruth GroundTruthOfLogChange(const Simulation& sim, const Server& server,
                                   const LogChanged& change) {
    GroundTruth found;
    if (change.reason == LogReason::kConfiguration) {
        found.configuration = server.node().ConfigurationAsOf(change.last_index);
        found.previous_configuration = server.node().ConfigurationAsOf(change.last_index - 1);
    } else if (change.reason == LogReason::kConflict || change.reason == LogReason::kInstalled) {
        found = GroundTruthOfRemoval(sim, server, change);
    }
    SetEndOfLog(server.node().log(), change.first_changed_index, found);
    return found;
}

ServerMask MiscountedReplicas(const Simulation& sim, const Log& log, const CommitAdvanced& commit) {
    // While Log Matching holds, it is enough to compare the last entry.
    const Index first = sim.safety_monitor.violations().empty() ? commit.to : commit.from + 1;
    ServerMask miscounted = 0;
    for (std::uint32_t bit = 0; bit < 64 && commit.stored_by_mask >> bit != 0; ++bit) {
        const NodeId id{bit + 1};
        if ((commit.stored_by_mask >> bit & 1U) == 0 || !sim.servers.Has(id)) continue;
        const Log& replica = sim.servers[id].disk().durable().log;
        for (Index index = std::max({first, log.first_index(), replica.first_index()});
             index <= std::min(commit.to, log.last_index()); ++index) {
            if (index > replica.last_index() || replica.At(index) != log.At(index))
                miscounted |= ServerMask{1} << bit;
        }
    }
    return miscounted;
}

std::optional<GroundTruth> FindGroundTruth(const Simulation& sim, const Server& server,
                                           const NodeEvent& event) {
    if (const auto* const change = std::get_if<LogChanged>(&event)) {
        if (sim.imported_trace || change->reason == LogReason::kCompacted) return std::nullopt;
        return GroundTruthOfLogChange(sim, server, *change);
    }
    if (const auto* const commit = std::get_if<CommitAdvanced>(&event)) {
        const ServerMask miscounted = MiscountedReplicas(sim, server.node().log(), *commit);
        if (miscounted != 0) return GroundTruth{.miscounted_mask = miscounted};
    } else if (const auto* const vote = std::get_if<VoteJudged>(&event)) {
        const NodeId candidate = vote->candidacy.candidate_id;
        if (vote->verdict != VoteVerdict::kGranted || !sim.servers.Has(candidate))
            return std::nullopt;
        return LatestEntriesAfter(std::max(LastAgreement(sim, server.id(), candidate),
                                           sim.servers[candidate].node().log().base().index),
                                  server.node().log());
    } else if (const auto* const role = std::get_if<RoleChanged>(&event)) {
        if (role->reason == RoleReason::kStarted) return LatestEntriesAfter(0, server.node().log());
        if (role->to == Role::kLeader)
            return GroundTruth{.other_leaders = OtherLeaders(sim, server.id())};
    } else if (std::holds_alternative<VotedForSelf>(event)) {
        return GroundTruth{.configuration = server.node().configuration()};
    }
    return std::nullopt;
}

}  // namespace

std::shared_ptr<const GroundTruth> GroundTruthOf(const Simulation& sim, NodeId id,
                                                 const NodeEvent& event) {
    std::optional<GroundTruth> found = FindGroundTruth(sim, sim.servers[id], event);
    return found ? std::make_shared<const GroundTruth>(*std::move(found)) : nullptr;
}

}  // namespace raft::sim
