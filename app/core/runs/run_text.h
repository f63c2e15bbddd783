// A run as text: a script that replays it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/core/runs/run.h"
#include "raft/explain/summary/summary.h"

namespace app::core {

// Returns the end of the current branch, or the cursor if the rest of the branch was undone.
[[nodiscard]] raft::sim::HistoryCursor EndOfRun(const raft::sim::History& history);
// Where a video or a lecture stops to tell a run.
struct SummaryStop {
    raft::sim::Position position{};
    raft::explain::SummaryStep step{};
    // It only tells actions. It has no title, and its text stays true as the run goes on.
    bool is_action = false;
};
// Returns the summary's steps and the user's actions among the events (`after_event`,
// `last_event`] of the current branch, at increasing positions. It replays them.
[[nodiscard]] std::vector<SummaryStop> SummaryStopsOf(raft::sim::History& history,
                                                      raft::sim::EventId after_event,
                                                      raft::sim::EventId last_event);

// Returns a plain script that replays `run` up to its cursor. It has a `pause-here` after the setup
// and wherever the run's script had one.
[[nodiscard]] std::string ReplayScriptText(const Document& run, const std::string& title);

// Where a saved script leaves the cursor.
enum class SavedPosition : std::uint8_t { kEndOfRun, kCursor };
// Returns the script that Save writes; see `IsSavedRun`. It states the seed and the cluster, and
// builds each branch in turn, with its bookmarks. It has no captions, and no undone actions.
[[nodiscard]] std::string SavedRunText(const Run& run,
                                       SavedPosition position = SavedPosition::kEndOfRun);
// Returns how many of the actions up to the cursor that script has.
[[nodiscard]] std::uint64_t SavedActionCount(const raft::sim::History& history);

// Returns the last two actions of the current branch as sentences; empty if it has none.
[[nodiscard]] raft::LocalizedText DescribeLastActions(const raft::sim::History& history);

}  // namespace app::core
