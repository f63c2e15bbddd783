// Read-only queries on a history: cause chains, indexed paths and branch comparison.
#pragma once

#include <algorithm>
#include <cstddef>
#include <optional>
#include <vector>

#include "raft/sim/history/history.h"
#include "raft/sim/types/cluster_event.h"

namespace raft::sim {

class TokenReader;

// ---- Cause chains ----
//
// A chain follows the causes that the simulation recorded. For example, an election leads back
// through a vote, its request and a timeout to the leader's crash and the command that caused it.

// Returns the chain from `event` back to its root cause; empty if `event` is not on the path to
// `branch`.
[[nodiscard]] std::vector<IndexedEvent> CauseChainOf(History& history, BranchId branch,
                                                     EventId event);

struct WhyStep {
    IndexedEvent event{};
    // For a delivery or loss merged with its send event: that event; else 0.
    EventId send_event = 0;
    Micros sent_at = 0;
};

// A cause chain shortened for display. A message's sending and arrival form one step, and a long
// chain omits bookkeeping events other than the event itself, its direct cause and the root.
struct CondensedChain {
    std::vector<WhyStep> steps{};   // From the event back to its root.
    std::size_t omitted_count = 0;  // Steps omitted between the head and the tail.
};

// Condenses `chain`. If it is still too long, keeps only the first `head_count` and the last
// `tail_count` steps. REQUIRES: both are positive.
[[nodiscard]] CondensedChain CondenseChain(const std::vector<IndexedEvent>& chain,
                                           std::size_t head_count = 7, std::size_t tail_count = 3);

// A view of the event indices along the path to a branch, as one sequence. Cheap to construct;
// valid until the history moves or grows. Use `DigestReader` to read their digests.
class IndexedPath {
  public:
    // The portion of one branch's own part that lies on the path.
    struct PathSegment {
        BranchId branch = 0;
        const EventIndex* event_index = nullptr;
        EventId first_event = 1;
        EventId last_event = 0;  // Less than `first_event` if the segment has no events.
        Micros end_time = 0;     // Time of the next fork, or of the end.
    };

    IndexedPath(const History& history, BranchId branch);

    [[nodiscard]] const std::vector<PathSegment>& segments() const { return segments_; }

  private:
    std::vector<PathSegment> segments_{};
};

// Reads the event digests on the path to the current branch, and regenerates those that were
// dropped. Cheap to construct; valid until the history moves or grows.
class DigestReader {
  public:
    // A view must not read events that lie further apart, or it would regenerate them in every
    // frame; see `HistoryLimits::max_reloaded_blocks`.
    static constexpr EventId kReach = 4'000'000;

    struct Found {
        Micros at = 0;
        std::optional<EventDigest> digest{};  // A copy, because a later read may drop its block.
    };

    explicit DigestReader(History& history) : history_(history), path_(history, history.branch()) {}

    // The result has no `digest` if the event is not on the path.
    [[nodiscard]] Found Find(EventId id) const;
    // The last event at or before `at`; 0 if there is none.
    [[nodiscard]] EventId LastEventUntil(Micros at) const;
    // Calls `visit(id, at, digest)`, in order, for each event in [first, last] that is on the path
    // and within `kReach` of `last`.
    template <class Look>
    void Each(EventId first, EventId last, Look&& visit) const;

  private:
    History& history_;
    IndexedPath path_;
};

template <class Look>
void DigestReader::Each(EventId first, EventId last, Look&& visit) const {
    first = std::max(first, last - std::min(last, kReach));
    for (const IndexedPath::PathSegment& segment : path_.segments()) {
        const EventId to = std::min(last, segment.last_event);
        for (EventId id = std::max(first, segment.first_event); id <= to;) {
            const std::size_t block_index = segment.event_index->BlockOf(id);
            history_.LoadDigests(segment.branch, block_index, to);
            const EventIndex::Block& block = segment.event_index->blocks()[block_index];
            // If `visit` causes the block to be dropped, the outer loop loads it again.
            for (; id <= to && id - block.first_event < block.digests.size(); ++id) {
                const EventDigest digest = block.digests[id - block.first_event];
                visit(id, block.start_time + digest.time_offset, digest);
            }
        }
    }
}

// ---- Comparing two branches ----

// The last position that the paths to two branches share.
struct Divergence {
    BranchId branch = 0;  // The branch whose own part contains it.
    Position position{};
    // The first 20 actions after that position on each path, in order.
    std::vector<HistoryAction> left_actions{};
    std::vector<HistoryAction> right_actions{};
};

// REQUIRES: both branches exist. A branch diverges from itself at its end.
[[nodiscard]] Divergence DivergenceOf(const History& history, BranchId left, BranchId right);

// How one server differs between two clusters. A pointer is null where the server does not exist.
struct ServerDiff {
    NodeId id{};
    const Server* left = nullptr;
    const Server* right = nullptr;
    bool role_differs = false;  // Also set if only one side is down, paused or missing.
    bool term_differs = false;
    bool commit_differs = false;
    // The first index at which the logs differ or only one has an entry; 0 if they agree, ignoring
    // compacted entries.
    Index first_differing_index = 0;

    [[nodiscard]] bool differs() const {
        return role_differs || term_differs || commit_differs || first_differing_index != 0;
    }
};

// Returns one element per server, S1 first. The clusters must outlive the result.
[[nodiscard]] std::vector<ServerDiff> Differences(const Cluster& left, const Cluster& right);

// Computes `ServerDiff::first_differing_index`.
[[nodiscard]] Index LogsDifferFrom(const Log& left, const Log& right);

// The two branches to compare.

struct BranchPair {
    BranchId left_branch = 0;  // The current branch if only one was named.
    BranchId right_branch = 0;
};
// Parses the arguments of `compare`. An unknown branch is reported through `reader`.
[[nodiscard]] BranchPair ReadBranchPair(TokenReader& reader, const History& history);
// Parses the argument of `why`. An event not on the current branch is reported through `reader`.
[[nodiscard]] EventId ReadEvent(TokenReader& reader, History& history);

}  // namespace raft::sim
