// The roles and terms of each server over time, as the timeline, the terms view and the sequence
// diagram draw them. The history records them as bands: each marks where a role or a term begins.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <vector>

#include "raft/sim/history/history_queries.h"

namespace render::views {

// An interval in which a server had one role and one term. Times are virtual microseconds.
struct LaneSpan {
    double start_time = 0;
    double end_time = 0;
    raft::sim::StateBand::State role = raft::sim::StateBand::State::kFollower;
    raft::Term term = 0;
};

// One lane of spans for each server, along the path to the current branch. Cheap to construct;
// valid until the history moves or grows.
class Lanes {
  public:
    // Where the lanes end.
    enum class Until : std::uint8_t { kNow, kEndOfBranch };

    Lanes(const raft::sim::History& history, Until until);

    // The number of lanes. With `kEndOfBranch`, it includes the servers that are added later.
    [[nodiscard]] std::size_t size() const { return size_; }
    // Returns the spans of `server` (S1 is 0) in order, from the one in effect at `from` to the one
    // in effect at `to`, clipped to that range. A span may have no length, and a fork splits the
    // span that it falls in. Of each branch's spans, only the latest `limit` are returned.
    [[nodiscard]] std::vector<LaneSpan> Spans(
        std::size_t server, double from, double to,
        std::ptrdiff_t limit = std::numeric_limits<std::ptrdiff_t>::max()) const;

  private:
    std::vector<raft::sim::IndexedPath::PathSegment> segments_;
    std::size_t size_ = 0;
};

// A cursor over the bands of all servers that visits each band once, for views that keep running
// totals. It stops at the current position of the history, even if later events are known.
class BandReader {
  public:
    // Returns whether `Read` can resume. If false, the history has changed, moved back or switched
    // branch (or nothing was read yet), and the caller must start over with a new reader.
    [[nodiscard]] bool CanContinue(const raft::sim::History& history) const;
    // Calls `visit` for every band that began since the last call, server by server (S1 is 0) and
    // in chronological order for each.
    void Read(const raft::sim::History& history,
              const std::function<void(std::size_t server, const raft::sim::StateBand&)>& visit);

  private:
    struct Mark {
        std::size_t segment_index = 0;  // Index into `IndexedPath::segments()`.
        std::size_t band_index = 0;
    };

    std::optional<raft::sim::BranchId> branch_{};
    std::uint64_t seen_change_count_ = 0;
    raft::sim::EventId last_read_event_ = 0;
    std::vector<Mark> next_bands_{};  // Each server's next unread band.
};

// Returns the event of `kind`, later than `since`, that moved `server` (S1 is 0) into `band`, or 0
// if there is none among the 2,000 events up to the band's start.
[[nodiscard]] raft::sim::EventId EventStartingBand(raft::sim::History& history,
                                                   const raft::sim::StateBand& band,
                                                   raft::sim::EventId since, std::size_t server,
                                                   raft::sim::DigestKind kind);

}  // namespace render::views
