// NodeOptions: a server's timing, optional extensions and injected bugs.
#pragma once

#include <cstdint>

#include "raft/protocol/bugs.h"
#include "raft/protocol/types.h"

namespace raft {

// How the leader decrements nextIndex after a failed consistency check (§5.3).
enum class Backoff : std::uint8_t {
    kNaive,  // By one entry per rejection.
    kFast,   // By one term per rejection.
};

// Whether a server holds a pre-vote before it increments its term (dissertation §9.6).
enum class PreVote : std::uint8_t {
    kOff,
    kOn,       // Voters also reject a pre-vote while they believe that a leader is active.
    kLogOnly,  // Voters check only the term and the log.
};

// How the set of voters is changed.
enum class Membership : std::uint8_t {
    kSingle,  // One server at a time (dissertation §4.1).
    kJoint,   // By joint consensus, through C_old,new (§6; dissertation §4.3).
};

// How the leader orders its own disk write and replication (dissertation §10.2.1).
enum class LeaderDisk : std::uint8_t {
    kParallel,  // Entries are sent while they are being written.
    kFirst,     // Entries are sent only once they are durable. Heartbeats are not delayed.
    kBlocks,    // The entries being written are sent; later AppendEntries wait for the write.
};

// The defaults are Figure 2. Durations are on the server's local clock. Where a rule says "an
// election timeout", it means election_timeout_min.
struct NodeOptions {
    Micros election_timeout_min = 150 * kMillisecond;
    Micros election_timeout_max = 300 * kMillisecond;
    Micros heartbeat_interval = 50 * kMillisecond;  // The interval between heartbeat rounds.
    // Each new leader appends a no-op entry (§8). Otherwise see Node::AppendNoopIfNeeded.
    bool append_noop = false;
    Backoff backoff = Backoff::kNaive;
    std::uint32_t max_entries_per_append = 0;  // Entries per AppendEntries; 0 is unlimited.
    std::uint32_t max_inflight = 1;  // Unacknowledged AppendEntries per follower; 0 is unlimited.
    LeaderDisk leader_disk_mode = LeaderDisk::kParallel;
    PreVote prevote = PreVote::kOff;
    // Enables two rules that depend on each other: a leader steps down after an election timeout
    // without replies from a majority (dissertation §6.2), and servers disregard RequestVote while
    // they believe that a leader is active (§6; dissertation §4.2.3).
    bool check_quorum = false;
    Membership membership_method = Membership::kJoint;
    std::uint32_t snapshot_chunk_size = 0;  // Snapshot bytes per InstallSnapshot; 0 is unlimited.
    // The length of follower leases; 0 disables them. They need HasLeases().
    Micros follower_lease_duration = 0;
    // The assumed maximum ratio between the rates of two clocks; at least kRatioOne. A leader lease
    // lasts an election timeout divided by this ratio (dissertation §6.4.1).
    PartsPerMillion clock_drift_bound = 1'250'000;
    BugSet bugs{};  // The injected bugs.

    // Whether the leader advances nextIndex as it sends, so that several requests can be in flight
    // (dissertation §10.2.2). Otherwise only a reply changes nextIndex, as in Figure 2.
    [[nodiscard]] bool UsesPipelining() const { return max_inflight != 1; }
    // Whether followers reject other candidates, as leases require (dissertation §6.4.1).
    [[nodiscard]] bool HasLeases() const { return check_quorum; }
    bool operator==(const NodeOptions&) const = default;
};

// Returns `options` with the three extensions that change the leader's rules in Figure 2: the
// no-op, fast backoff and pipelining.
[[nodiscard]] constexpr NodeOptions Extended(NodeOptions options = {}) {
    options.append_noop = true;
    options.backoff = Backoff::kFast;
    options.max_inflight = 0;
    return options;
}

}  // namespace raft
