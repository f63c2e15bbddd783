// The invariants that hold between a server's inputs. A bug breaks one of them long before it
// violates a safety property, which may take several more coincidences.

#include <algorithm>
#include <string>
#include <variant>

#include "raft/verify/fuzz/fuzzer.h"

namespace raft::verify {

namespace {

// The functions below return what is wrong with a server, as a predicate; null if nothing is.

// Whatever a server has changed is on its disk, or in a write that it has issued (Figure 2).
const char* CheckDisk(const sim::Server& server) {
    const Node& node = server.node();
    const sim::Disk& disk = server.disk();
    const HardState hard_state = disk.HardStateAfterWrites();
    if (hard_state.term != node.current_term()) return "has not written its currentTerm";
    if (hard_state.voted_for != node.voted_for()) return "has not written its votedFor";
    const EntryId last = node.log().last();
    if (disk.LastIndexAfter() != last.index || disk.TermAfterWrites(last.index) != last.term)
        return "has not written the end of its log";
    if (node.saved_index() > last.index) return "counts entries beyond its log as durable";
    if (disk.has_pending_writes()) return nullptr;
    if (disk.durable().snapshot != node.snapshot()) return "has not written its snapshot";
    if (server.queued() == 0 && node.saved_index() != last.index)
        return "does not count its written entries as durable";
    return nullptr;
}

const char* CheckIndexes(const sim::Server& server, const Log& committed_log) {
    const Node& node = server.node();
    if (node.log().base() != (node.snapshot() ? node.snapshot()->last_included : EntryId{}))
        return "has a log that does not begin after its snapshot";
    const std::optional<Term> term = node.log().TermAt(node.commit_index());
    if (!term) return "has a commitIndex outside its log";
    if (!committed_log.Matches({*term, node.commit_index()}))
        return "has a commitIndex at an entry that is not committed";
    if (node.last_applied() != node.commit_index() ||
        server.state_machine().last_applied() != node.commit_index())
        return "has not applied exactly the entries up to its commitIndex";
    return nullptr;
}

// A server that is down shows the state in which it restarts.
const char* CheckRestart(const Node& node) {
    const bool remembers = node.role() != Role::kFollower || node.leader() || node.LeaseLeft() ||
                           node.snapshot_bytes_stored();
    return remembers ? "keeps volatile state across a crash" : nullptr;
}

// Whether a crash cannot make `voter` vote for another candidate in `term`.
bool HasDurableVote(const sim::Server& voter, Term term, NodeId candidate) {
    const HardState& durable = voter.disk().durable().hard_state;
    return durable.term > term || (durable.term == term && durable.voted_for == candidate);
}

// Whether `replica` has the log of `leader` on disk up to `index`, or a later leader has taken
// over.
bool HasDurableEntries(const sim::Server& replica, const Node& leader, Index index) {
    const DiskState& durable = replica.disk().durable();
    if (index == 0 || durable.hard_state.term > leader.current_term()) return true;
    if (durable.hard_state.term < leader.current_term() || durable.log.last_index() < index)
        return false;
    return index < std::max(durable.log.base().index, leader.log().base().index) ||
           durable.log.TermAt(index) == leader.log().TermAt(index);
}

// What a candidate or a leader believes about the servers is true of their disks (§5.2, §5.3).
const char* CheckBeliefs(const sim::Cluster& cluster, const sim::Server& server) {
    const Node& node = server.node();
    const Leader* const leader = node.leading();
    if (leader == nullptr && node.candidate_votes() == nullptr) return nullptr;
    for (const NodeId id : leader ? leader->elected_by : node.candidate_votes()->granted_by) {
        if (!HasDurableVote(cluster.server(id), node.current_term(), node.id()))
            return "counts a vote that is not on the voter's disk";
    }
    if (leader == nullptr) return nullptr;
    if (!HasDurableEntries(server, node, node.saved_index()))
        return "counts entries as durable that are not on its disk";
    for (const Progress& follower : leader->progress) {
        if (follower.match_index >= follower.next_index ||
            follower.next_index > node.log().last_index() + 1)
            return "has a nextIndex that is not between matchIndex and the end of its log";
        if (!HasDurableEntries(cluster.server(follower.id), node, follower.match_index))
            return "has a matchIndex for entries that are not on the follower's disk";
        if (follower.acked_round > leader->heartbeat_round)
            return "counts a reply to a heartbeat that it has not sent";
    }
    return nullptr;
}

const char* CheckContents(const sim::Cluster& cluster, const sim::Server& server) {
    const sim::Disk& disk = server.disk();
    if (!disk.has_pending_writes() && !disk.durable().log.SameAs(server.node().log()))
        return "has other entries on its disk than in its log";
    const StateMachine& machine = server.state_machine();
    for (const sim::Server& other : cluster.servers()) {
        if (other.state_machine().last_applied() != machine.last_applied()) continue;
        // Equality is transitive, so the first server at this index stands for all.
        if (&other == &server || other.state_machine() == machine) break;
        return "has another state than a server that has applied as many entries";
    }
    return nullptr;
}

// A message promises nothing that its sender could forget in a crash (dissertation §3.8).
const char* CheckPromise(const sim::Server& sender, const Message& message) {
    const DiskState& durable = sender.disk().durable();
    Index acknowledged_index = 0;
    if (const auto* const request = std::get_if<RequestVote>(&message.body)) {
        if (!request->is_pre_vote && !HasDurableVote(sender, message.term, message.from))
            return "has asked for votes before its own was on its disk";
    } else if (const auto* const vote = std::get_if<RequestVoteReply>(&message.body)) {
        if (vote->vote_granted && !vote->is_pre_vote &&
            !HasDurableVote(sender, message.term, message.to))
            return "has sent a vote that is not on its disk";
    } else if (const auto* const append = std::get_if<AppendEntriesReply>(&message.body)) {
        if (append->success) acknowledged_index = append->match_index;
    } else if (const auto* const install = std::get_if<InstallSnapshotReply>(&message.body)) {
        if (install->done) acknowledged_index = install->last_included_index;
    }
    const bool is_durable =
        durable.hard_state.term > message.term ||
        (durable.hard_state.term == message.term && durable.log.last_index() >= acknowledged_index);
    if (acknowledged_index > 0 && !is_durable)
        return "has acknowledged entries that are not on its disk";
    return nullptr;
}

FuzzFailure InvariantFailure(NodeId server, const char* problem) {
    return {.name = "Invariant", .detail = PrintServer(server) + " " + problem};
}

}  // namespace

std::optional<FuzzFailure> CheckInvariants(const sim::Cluster& cluster, bool is_thorough) {
    const sim::Simulation& sim = cluster.simulation();
    if (!cluster.violations().empty()) return SafetyFailureOf(cluster);
    const auto has_bugs = [](const sim::Server& server) {
        return !server.node().options().bugs.empty();
    };
    if (sim.has_lost_disk_data || std::ranges::any_of(cluster.servers(), has_bugs))
        return std::nullopt;
    for (const sim::Server& server : cluster.servers()) {
        const char* problem = CheckDisk(server);
        if (!problem) problem = CheckIndexes(server, sim.safety_monitor.committed_log());
        if (!problem)
            problem = server.up() ? CheckBeliefs(cluster, server) : CheckRestart(server.node());
        if (!problem && is_thorough) problem = CheckContents(cluster, server);
        if (problem) return InvariantFailure(server.id(), problem);
    }
    if (!is_thorough) return std::nullopt;
    for (const sim::InFlightMessage* const in_flight : cluster.network().InFlight()) {
        const Message& message = in_flight->message;
        if (const char* const problem = CheckPromise(cluster.server(message.from), message))
            return InvariantFailure(message.from, problem);
    }
    return std::nullopt;
}

}  // namespace raft::verify
