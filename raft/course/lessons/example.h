// Numbers the examples (the clusters) of a script. Lessons, slides and videos mark a picture that
// does not continue the previous one, because readers would attribute the difference to Raft.
#pragma once

#include <cstddef>
#include <cstdint>

#include "raft/base/i18n.h"
#include "raft/sim/history/history.h"
#include "raft/sim/script/script.h"

namespace raft::course {

// The run that a picture shows, and how it follows from the picture before it.
struct Example {
    enum class Change : std::uint8_t { kNone, kNewCluster, kBackInTime };

    std::size_t number = 0;    // Counts the clusters that have been shown; 0 before the first.
    bool is_numbered = false;  // Every picture states its number, whether or not it is a change.
    Change change = Change::kNone;
    std::uint64_t cluster_id = 0;  // Any value that differs from one cluster to the next.
    sim::HistoryCursor cursor{};

    // Returns the example of the next picture, which shows `next_cursor` of `history`.
    [[nodiscard]] Example Next(std::uint64_t next_cluster_id, const sim::History& history,
                               const sim::HistoryCursor& next_cursor) const;
    // Returns "New cluster · Example 2", "Example 2" or the like; empty if there is nothing to say.
    [[nodiscard]] LocalizedText Label() const;
    // Returns the example for a slide with a title: it has no number.
    [[nodiscard]] Example ForTitledSlide() const;
};

// Returns the number of `cluster` lines before line index `end`.
[[nodiscard]] std::size_t ClusterCountAt(const sim::Script& script, std::size_t end);
// Returns whether the script has several clusters, or a line that jumps in time.
[[nodiscard]] bool HasSeveralExamples(const sim::Script& script);
// Returns whether the path to `to` passes through `cursor`, which may be of another history.
[[nodiscard]] bool GoesThrough(const sim::History& history, const sim::HistoryCursor& to,
                               const sim::HistoryCursor& cursor);

}  // namespace raft::course
