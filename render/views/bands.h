// Incremental reading of bands: the intervals in which a server had one role and one term.
// Reading stops at the current position of the history, even if later events are known.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "raft/sim/history/history.h"

namespace render::views {

// A cursor over the bands of all servers that visits each band once.
class BandReader {
  public:
    // Returns whether `Read` can resume. If false, the history has changed, moved back or switched
    // branch (or nothing was read yet), and the caller must start over with a new reader.
    [[nodiscard]] bool CanContinue(const raft::sim::History& history) const;
    // Calls `see` for every band that began since the last call, server by server (S1 is 0) and in
    // chronological order for each.
    void Read(const raft::sim::History& history,
              const std::function<void(std::size_t server, const raft::sim::StateBand&)>& see);

  private:
    struct Mark {
        std::size_t stretch = 0;  // Index into `IndexedPath::stretches()`.
        std::size_t band = 0;
    };

    std::optional<raft::sim::BranchId> branch_{};
    std::uint64_t changes_ = 0;
    raft::sim::EventId until_ = 0;
    std::vector<Mark> marks_{};  // Each server's next unread band.
};

// Returns the event of `kind`, later than `since`, that moved `server` (S1 is 0) into `band`, or 0
// if there is none among the 2,000 events up to the band's start.
[[nodiscard]] raft::sim::EventId EventStartingBand(raft::sim::History& history,
                                                   const raft::sim::StateBand& band,
                                                   raft::sim::EventId since, std::size_t server,
                                                   raft::sim::SummaryKind kind);

}  // namespace render::views
