// A run as text: a saved session or a plain script.
#pragma once

#include <string>
#include <vector>

#include "app/session/runs/run.h"
#include "raft/sim/events/summary.h"

namespace app::session {

// Serializes all branches, the unexecuted script lines of each, and the progress in a lesson.
// Unless `source` is empty, it replaces the script's own as the scenario.
[[nodiscard]] std::string SessionText(const Run& run, const std::string& source = "");

// Returns the end of the current branch, or the cursor if the rest of the branch was undone.
[[nodiscard]] raft::sim::HistoryCursor EndOfRun(const raft::sim::History& history);
// Where a video or a lecture stops to tell a run.
struct SummaryStop {
    raft::sim::Position position{};
    raft::sim::SummaryStep step{};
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

// Returns a script for a file that the user keeps, which opens complete. It states the cluster and
// the seed, builds each branch in turn, and ends on the current one. With `keeps_rest`, the lines
// of the open script that have not run yet follow.
[[nodiscard]] std::string SavedScriptText(const Document& run, bool keeps_rest);

}  // namespace app::session
