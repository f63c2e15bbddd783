// Finds the fault between two servers, and the fault that costs a server its majority.

#include "raft/sim/monitors/diagnosis.h"

#include <algorithm>
#include <numeric>
#include <optional>
#include <tuple>

#include "raft/protocol/vote.h"

namespace raft::sim {

namespace {

// The index that `leader` can commit next by counting replicas (§5.4.2), if it has such an entry.
Index NextToCommit(const Node& leader) {
    const Log& log = leader.log();
    const Index next = leader.commit_index() + 1;
    if (next > log.last_index() || log.TermAt(next) == log.last().term) return next;
    return log.FirstIndexOfTermAt(log.last_index());
}

// Whether the option leader-disk keeps `leader` from sending until its slow disk has finished.
bool WaitsBeforeSending(const Simulation& sim, const Node& leader, Need need) {
    const LeaderDisk mode = sim.options.node.leader_disk_mode;
    if (mode == LeaderDisk::kParallel || !WaitsForDisk(sim, leader.id())) return false;
    return mode == LeaderDisk::kBlocks ||
           (need == Need::kAcknowledgement && leader.saved_index() < NextToCommit(leader));
}

Range FsyncRange(const Simulation& sim, NodeId id) {
    return sim.servers[id].fsync_duration_override().value_or(sim.options.fsync_duration);
}

StallCause LinkFault(const Simulation& sim, NodeId from, NodeId to, Need need) {
    using enum StallCause;
    const Network& network = sim.network;
    const ClusterOptions& options = sim.options;
    if (AreMessagesHeld(sim, from, to, need)) return kHeld;
    if (network.IsCongested(from, to, options) || network.IsCongested(to, from, options))
        return kCongested;
    Micros round_trip =
        network.LatencyOf(from, to, options).low + network.LatencyOf(to, from, options).low;
    // First the candidate and then the voter must persist its vote.
    if (need == Need::kVote) round_trip += FsyncRange(sim, from).low + FsyncRange(sim, to).low;
    const Micros timeout = need == Need::kVote ? sim.servers[from].ElectionTimeoutMax()
                                               : options.node.election_timeout_max;
    if (round_trip > timeout) return kSlowRoundTrip;
    const PartsPerMillion loss =
        std::max(network.LossOf(from, to, options), network.LossOf(to, from, options));
    return loss >= kHighLossRate ? kLossyLink : kNotKnown;
}

// The fault that costs `from` its majority. A voter that has acknowledged the entry is not needed
// again, whatever has happened to it since.
Diagnosis FaultOfMajority(const Simulation& sim, NodeId from, Need need) {
    const Node& node = sim.servers[from].node();
    // The causes assume majority quorums, so they do not apply if a bug changes the quorum size.
    const BugSet& bugs = node.options().bugs;
    if ((need == Need::kVote && bugs.ChangesElectionQuorum()) ||
        (need == Need::kAcknowledgement && bugs.ChangesCommitQuorum()))
        return {};
    const Configuration& configuration = node.configuration();
    Diagnosis diagnosis{QuorumValue(configuration, [&](NodeId id) {
        const bool has_answered = need == Need::kAcknowledgement &&
                                  AcknowledgedIndex(sim, from, id) >= NextToCommit(node);
        return has_answered ? StallCause::kNotKnown : FaultBetween(sim, from, id, need);
    })};
    if (diagnosis.cause > StallCause::kMinority) return diagnosis;
    diagnosis.is_heard =
        MajoritySatisfies(sim, from, [&](NodeId id) { return Reaches(sim, from, id); });
    diagnosis.reaches_learner = std::ranges::any_of(
        configuration.learners, [&](NodeId id) { return AreConnected(sim, from, id); });
    for (const auto* const voters : {&configuration.voters, &configuration.outgoing_voters}) {
        diagnosis.count = static_cast<std::uint32_t>(std::ranges::count_if(*voters, [&](NodeId id) {
            return FaultBetween(sim, from, id, need) > diagnosis.cause;
        }));
        diagnosis.majority_size = static_cast<std::uint32_t>(MajorityOf(voters->size()));
        // A server that is being removed is not among the voters that it counts.
        if (configuration.joint() || !configuration.IsVoter(from)) {
            diagnosis.counted_voters =
                voters == &configuration.voters ? CountedVoters::kNew : CountedVoters::kOld;
        }
        if (diagnosis.count < diagnosis.majority_size) break;  // This set has no majority.
    }
    return diagnosis;
}

}  // namespace

// ---- Causes ----

Diagnosis WhyNoLeader(const Simulation& sim) {
    // Report the diagnosis of the server that comes closest to winning.
    Diagnosis best;
    std::optional<std::tuple<StallCause, EntryId, std::uint32_t>> best_rank;
    for (const Server& server : sim.servers) {
        const Node& node = server.node();
        // With these bugs, a server that could win may never campaign.
        if (node.options().bugs.Has(Bug::kFirstServerCampaigns, Bug::kCandidateWaits,
                                    Bug::kRemovedNeverCampaigns))
            return {};
        if (!node.election_timer_runs() && node.leading() == nullptr) continue;
        const Diagnosis own = WhyNoWin(sim, server.id());
        if (!IsRunning(sim, server.id()) && own.cause != StallCause::kTooFewRunning) continue;
        const std::tuple rank{own.cause, node.log().last(), own.count};
        if (best_rank && rank <= *best_rank) continue;
        best = own;
        best_rank = rank;
    }
    if (best.cause == StallCause::kMinority) best.cause = StallCause::kCutOff;
    return best;
}

Diagnosis WhyNoCommit(const Simulation& sim, NodeId leader) {
    const Node& node = sim.servers[leader].node();
    if (sim.servers[leader].disk().condition() == DiskFault::kFull &&
        node.options().bugs.Has(Bug::kContinueAfterFailedWrite) &&
        node.saved_index() < NextToCommit(node))
        return {StallCause::kLeaderDiskFull};
    if (node.commit_index() >= node.log().last_index()) return {};
    if (node.log().last().term != node.current_term() &&
        !node.options().bugs.Has(Bug::kCountOldTerms))
        return {StallCause::kNoOwnEntry};
    return FaultOfMajority(sim, leader, Need::kAcknowledgement);
}

bool WaitsForNextWrite(const Request& request, const Node& leader) {
    const EntryId entry = request.entry_id;
    const EntryId last = leader.log().last();
    return !leader.options().append_noop && request.is_single_attempt && !request.lost_on &&
           entry.index > leader.commit_index() && entry.term < leader.current_term() &&
           last.term != leader.current_term();
}

Diagnosis WhyUnheard(const Simulation& sim, NodeId leader) {
    return FaultOfMajority(sim, leader, Need::kHeartbeatReply);
}

Diagnosis WhyNoRead(const Simulation& sim, NodeId leader) {
    const Diagnosis unheard = WhyUnheard(sim, leader);
    const Node& node = sim.servers[leader].node();
    if (unheard.cause == StallCause::kNotKnown && node.log().last().term != node.current_term() &&
        !node.options().bugs.Has(Bug::kReadBeforeCommit))
        return {StallCause::kNoOwnEntry};
    return unheard;
}

Diagnosis WhyNoWin(const Simulation& sim, NodeId candidate) {
    return FaultOfMajority(sim, candidate, Need::kVote);
}

StallCause FaultBetween(const Simulation& sim, NodeId from, NodeId to, Need need) {
    using enum StallCause;
    if (!IsRunning(sim, to)) return kTooFewRunning;
    if (!AreConnected(sim, from, to)) return kMinority;
    if (need == Need::kVote) {
        if (!LogSuffices(sim, to, from)) return kLogBehind;
        if (HasSlowDisk(sim, from) || HasSlowDisk(sim, to)) return kSlowDisks;
    } else {
        if (WaitsBeforeSending(sim, sim.servers[from].node(), need)) return kLeaderDisk;
        if (need == Need::kAcknowledgement ? HasSlowDisk(sim, to)
                                           : from != to && WaitsForDisk(sim, to))
            return kSlowDisks;
    }
    if (from == to) return kNotKnown;
    if (const StallCause fault = LinkFault(sim, from, to, need); fault != kNotKnown) return fault;
    return need == Need::kAcknowledgement && MustCatchUp(sim, to, from) ? kLogRepair : kNotKnown;
}

// ---- Servers and links ----

bool ReachesMajority(const Simulation& sim, NodeId id) {
    return MajoritySatisfies(sim, id, [&](NodeId other) { return AreConnected(sim, id, other); });
}

std::vector<std::size_t> PartitionSides(const Simulation& sim) {
    const Network& network = sim.network;
    if (network.cut_links().empty()) return {};
    const std::size_t count = sim.servers.all().size();
    // Start with singletons, and merge two partitions under the lower id unless their link is cut
    // in both directions.
    std::vector<std::size_t> side_of(count);
    std::iota(side_of.begin(), side_of.end(), std::size_t{0});
    for (std::size_t a = 0; a < count; ++a) {
        for (std::size_t b = a + 1; b < count; ++b) {
            const NodeId one = sim.servers.all()[a].id();
            const NodeId other = sim.servers.all()[b].id();
            const bool is_cut_both_ways = network.IsCut(one, other) && network.IsCut(other, one);
            if (is_cut_both_ways || side_of[a] == side_of[b]) continue;
            const auto [low, high] = std::minmax(side_of[a], side_of[b]);
            std::replace(side_of.begin(), side_of.end(), std::size_t{high}, std::size_t{low});
        }
    }
    const bool is_connected = std::ranges::max(side_of) == 0;
    return is_connected ? std::vector<std::size_t>{} : side_of;
}

bool AreMessagesHeld(const Simulation& sim, NodeId from, NodeId to, Need need) {
    using enum MessageType;
    const auto is_held = [&](MessageType request, MessageType reply) {
        return std::ranges::any_of(sim.network.hold_filters(), [&](const MessageFilter& hold) {
            return IsSubsetOf({request, from, to}, hold) || IsSubsetOf({reply, to, from}, hold);
        });
    };
    if (need == Need::kReadIndex) return is_held(kReadIndex, kReadIndexReply);
    if (need == Need::kVote) {
        return is_held(kRequestVote, kRequestVoteReply) ||
               (sim.options.node.prevote != PreVote::kOff && is_held(kPreVote, kPreVoteReply));
    }
    return IsSendingSnapshot(sim, from, to) ? is_held(kInstallSnapshot, kInstallSnapshotReply)
                                            : is_held(kAppendEntries, kAppendEntriesReply);
}

bool VoteRequestsArrive(const Simulation& sim, NodeId from, NodeId to) {
    return IsRunning(sim, from) && !HasSlowDisk(sim, from) && Reaches(sim, from, to) &&
           !AreMessagesHeld(sim, from, to, Need::kVote) &&
           sim.network.LossOf(from, to, sim.options) < kRatioOne;
}

Micros WriteTime(const Simulation& sim, NodeId id) {
    const Disk& disk = sim.servers[id].disk();
    return std::max(FsyncRange(sim, id).high,
                    disk.fsync_in_progress() ? disk.fsync_done_at() - disk.fsync_started_at() : 0);
}

bool HasSlowDisk(const Simulation& sim, NodeId id) {
    return sim.servers[id].disk().condition() == DiskFault::kHung ||
           WriteTime(sim, id) > sim.options.node.election_timeout_max;
}

bool WaitsForDisk(const Simulation& sim, NodeId id) {
    const Disk& disk = sim.servers[id].disk();
    return HasSlowDisk(sim, id) &&
           (disk.fsync_in_progress() || (disk.is_blocked() && disk.has_pending_writes()));
}

bool HasShortTimeout(const Simulation& sim, NodeId id) {
    const Range latency = sim.options.latency;
    const Micros longest_gap = sim.options.node.heartbeat_interval + latency.high - latency.low;
    return IsRunning(sim, id) && sim.servers[id].node().election_timer_runs() &&
           sim.servers[id].ElectionTimeoutMax() <= std::max(longest_gap, 2 * latency.high);
}

// ---- Logs ----

bool IsSendingSnapshot(const Simulation& sim, NodeId leader, NodeId id) {
    const Leader* const state = sim.servers[leader].node().leading();
    const Progress* const progress = state == nullptr ? nullptr : state->ProgressOf(id);
    return progress != nullptr && progress->state == ProgressState::kSnapshot;
}

bool LogSuffices(const Simulation& sim, NodeId voter, NodeId candidate) {
    if (voter == candidate) return true;  // It votes for itself without comparing logs.
    return JudgePreVote({.last_log_id = sim.servers[voter].node().log().last()},
                        {candidate, 1, sim.servers[candidate].node().log().last()},
                        sim.options.BugsOn(voter)) == VoteVerdict::kGranted;
}

Index AcknowledgedIndex(const Simulation& sim, NodeId leader, NodeId id) {
    if (id == leader) return sim.servers[id].node().saved_index();
    const Progress* const progress = sim.servers[leader].node().leading()->ProgressOf(id);
    return progress == nullptr ? 0 : progress->match_index;
}

Index LastAgreement(const Simulation& sim, NodeId id, NodeId leader) {
    const Log& own_log = sim.servers[id].node().log();
    const Log& leader_log = sim.servers[leader].node().log();
    const Index first_index = std::max(own_log.base().index, leader_log.base().index);
    Index index = std::min(own_log.last_index(), leader_log.last_index());
    while (index > 0 && index >= first_index && own_log.TermAt(index) != leader_log.TermAt(index))
        --index;
    return index;
}

bool MustCatchUp(const Simulation& sim, NodeId id, NodeId leader) {
    const Node& node = sim.servers[id].node();
    const Node& leader_node = sim.servers[leader].node();
    const Progress* const progress = leader_node.leading()->ProgressOf(id);
    if (id == leader || progress == nullptr || node.current_term() > leader_node.current_term())
        return false;
    const Index last_agreed_index = LastAgreement(sim, id, leader);
    // A difference among committed entries is never repaired.
    const bool logs_differ = last_agreed_index < node.log().last_index();
    if (logs_differ && last_agreed_index < node.commit_index()) return false;
    return progress->state == ProgressState::kSnapshot ||
           last_agreed_index < leader_node.log().base().index ||
           (progress->state == ProgressState::kProbe &&
            progress->next_index > last_agreed_index + 1) ||
           (logs_differ && last_agreed_index < leader_node.log().last_index());
}

}  // namespace raft::sim
