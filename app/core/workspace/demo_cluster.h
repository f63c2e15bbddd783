// `DemoCluster`: the live cluster on the start page.
#pragma once

#include <cstdint>

#include "app/core/workspace/workspace.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/time.h"

namespace app::core {

// A cluster of five servers in a run of its own. It is never saved, and nothing that happens to
// it affects the user's run. Until the user acts on it, it gives a tour of Raft: an election, a
// write, a crash of the leader, and a new leader that has the write.
class DemoCluster {
  public:
    // It pauses after this much wall-clock time without input, so that an idle page uses no CPU.
    static constexpr raft::sim::Micros kIdleLimit = 30 * raft::sim::kSecond;

    DemoCluster();

    // Plays for `elapsed` microseconds of wall-clock time. `had_input` is whether the user was
    // active in that time. With `reduced_motion` it stays paused, and jumps to the outcome of each
    // change.
    void Advance(raft::sim::Micros elapsed, bool had_input, bool reduced_motion);
    // Executes a user's command, which ends the tour.
    void Act(const raft::sim::Command& command);

    // Says what the cluster is doing, in the words of the first lesson.
    [[nodiscard]] raft::LocalizedText Caption() const;

    [[nodiscard]] Workspace& workspace() { return workspace_; }

  private:
    // What the tour has done last.
    enum class Tour : std::uint8_t { kBegun, kWritten, kCrashed, kInterrupted };

    // Takes the next step of the tour if it is due or, if `skips`, after skipping to its time.
    void ContinueTour(bool skips);

    Workspace workspace_;
    Tour tour_ = Tour::kBegun;
    raft::sim::Micros idle_time_ = 0;  // Wall-clock time since the last input.
    bool changed_ = true;              // Created or acted on since the last `Advance`.
};

}  // namespace app::core
