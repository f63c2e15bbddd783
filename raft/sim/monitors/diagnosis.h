// The checks that find out why a cluster is stuck, shared by stalls, milestones and `why not`.
//
// They read the true state of all servers and links, change nothing, and return data. Pass
// `Cluster::simulation()`. A server named by a parameter must exist, unless stated otherwise.
//
// A cause that is stated to the user must come from one of these checks. A time limit decides only
// when to report a stall, and is no evidence of its cause.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "raft/sim/cluster/simulation.h"

namespace raft::sim {

// ---- Causes ----
//
// Each returns a fault that leaves too few voters for a majority. If only several faults together
// do so, the result is the last of them in the order of `StallCause`. The result is `kNotKnown` if
// a majority has no fault.

// Why no running server can win a new election.
[[nodiscard]] Diagnosis WhyNoLeader(const Simulation& sim);
// Why a running leader cannot commit its next entry; `kNotKnown` if it has none.
[[nodiscard]] Diagnosis WhyNoCommit(const Simulation& sim, NodeId leader);
// Why a running leader gets no replies to its heartbeats from a majority.
[[nodiscard]] Diagnosis WhyUnheard(const Simulation& sim, NodeId leader);
// Why a running leader cannot serve a read with ReadIndex.
[[nodiscard]] Diagnosis WhyNoRead(const Simulation& sim, NodeId leader);
// Why a running server cannot win a new election.
[[nodiscard]] Diagnosis WhyNoWin(const Simulation& sim, NodeId candidate);

// What a candidate or a leader needs from another server.
enum class Need : std::uint8_t { kVote, kAcknowledgement, kHeartbeatReply, kReadIndex };
// The first fault in the order of `StallCause` that keeps `from` from getting `need` from `to`, or
// `kNotKnown`. `to` need not exist. REQUIRES: `from` is a leader unless it needs a vote.
[[nodiscard]] StallCause FaultBetween(const Simulation& sim, NodeId from, NodeId to, Need need);

// ---- Servers and links ----

// Whether the server exists, and is neither down nor paused.
[[nodiscard]] inline bool IsRunning(const Simulation& sim, NodeId id) {
    return sim.servers.Has(id) && sim.servers[id].up() && !sim.servers[id].paused();
}
// Whether `to` is running, and the link to it is not cut.
[[nodiscard]] inline bool Reaches(const Simulation& sim, NodeId from, NodeId to) {
    return IsRunning(sim, to) && !sim.network.IsCut(from, to);
}
[[nodiscard]] inline bool AreConnected(const Simulation& sim, NodeId a, NodeId b) {
    return Reaches(sim, a, b) && Reaches(sim, b, a);
}
// Whether the existing voters that pass `test` are a majority in the configuration of `server`.
template <class Test>
[[nodiscard]] bool MajoritySatisfies(const Simulation& sim, NodeId server, const Test& test) {
    return MajorityAgrees(sim.servers[server].node().configuration(),
                          [&](NodeId id) { return sim.servers.Has(id) && test(id); });
}
// Whether `id` is connected to a majority of its own configuration.
[[nodiscard]] bool ReachesMajority(const Simulation& sim, NodeId id);

// Returns each server's side of a network partition, S1 first, as the lowest 0-based index of a
// server that it is connected to, directly or not. Empty if there is only one side.
[[nodiscard]] std::vector<std::size_t> PartitionSides(const Simulation& sim);

// Whether a hold stops the requests that `from` sends for `need`, or the replies to them.
[[nodiscard]] bool AreMessagesHeld(const Simulation& sim, NodeId from, NodeId to, Need need);
// Whether the RequestVotes of `from` reach `to`, even if it rejects them. `to` need not exist.
[[nodiscard]] bool VoteRequestsArrive(const Simulation& sim, NodeId from, NodeId to);
// Retries make up for a loss rate below this one.
constexpr PartsPerMillion kHighLossRate = kRatioOne / 4;

// The longest that a write to this server's disk takes, including the write in progress.
[[nodiscard]] Micros WriteTime(const Simulation& sim, NodeId id);
// Whether `WriteTime` exceeds the longest election timeout, or the disk is hung.
[[nodiscard]] bool HasSlowDisk(const Simulation& sim, NodeId id);
// Whether the server has a slow disk with a write in progress. The server's replies wait for it.
[[nodiscard]] bool WaitsForDisk(const Simulation& sim, NodeId id);

// Whether the server's election timer runs, and even its longest timeout can elapse between two
// heartbeats or within a round trip.
[[nodiscard]] bool HasShortTimeout(const Simulation& sim, NodeId id);

// ---- Logs ----

// Whether the log of `candidate` is up-to-date enough for the vote of `voter` (§5.4.1).
[[nodiscard]] bool LogSuffices(const Simulation& sim, NodeId voter, NodeId candidate);
// The last index that `leader` knows to be on the disk of `id`, which may be itself.
[[nodiscard]] Index AcknowledgedIndex(const Simulation& sim, NodeId leader, NodeId id);
// Returns the last index at which the logs of `id` and `leader` agree. If that is compacted in
// either log, returns some index before the later snapshot.
[[nodiscard]] Index LastAgreement(const Simulation& sim, NodeId id, NodeId leader);
// Whether `leader` is a leader that is sending `id` a snapshot.
[[nodiscard]] bool IsSendingSnapshot(const Simulation& sim, NodeId leader, NodeId id);
// Whether `leader` must first send `id` a snapshot, or find where their logs agree.
[[nodiscard]] bool MustCatchUp(const Simulation& sim, NodeId id, NodeId leader);

// Whether the result of `request` depends only on further writes: an earlier leader appended it,
// and `leader` has no entry of its own that would commit or replace it. In Figure 2 that is normal.
[[nodiscard]] bool WaitsForNextWrite(const Request& request, const Node& leader);

}  // namespace raft::sim
