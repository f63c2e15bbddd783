// Plays a document at automatic speed for a video, where the result must be reproducible.
#pragma once

#include <optional>

#include "app/session/runs/document.h"
#include "raft/sim/events/playback.h"

namespace app::exports {

// Follows the schedule that `raft::sim::Pacer` has for videos. Since a viewer cannot skip ahead,
// time passes ever faster once nothing notable has happened for three seconds.
//
// It advances in fixed ticks, so the state at a given playing time does not depend on the frame
// rate.
class EventPlayer {
  public:
    // Where to stop. With neither member, at the end of the script.
    struct End {
        std::optional<raft::sim::Micros> time{};
        // A recorded position ahead on the current branch. It is reached by replay, and no script
        // line is executed.
        std::optional<raft::sim::Position> position{};
    };

    explicit EventPlayer(End end);

    // Returns the playing time from the position of `document` to `end`, or `limit` if that is
    // less. Plays a copy.
    [[nodiscard]] static raft::sim::Micros Duration(session::Document document, End end,
                                                    raft::sim::Micros limit);

    // Plays until the total playing time is `playing_time`. It stops early at the end, possibly
    // just before `End::time`, or if the script fails or the history is full. REQUIRES: every call
    // passes the same document, which nothing else advances.
    void PlayUntil(session::Document& document, raft::sim::Micros playing_time);

  private:
    void Tick(session::Document& document);
    [[nodiscard]] bool AtEnd(const session::Document& document) const;
    void ApplyStride(session::Document& document, const raft::sim::Pacer::Stride& stride) const;

    End end_;
    raft::sim::Pacer pacer_{};
    raft::sim::Micros playing_time_ = 0;  // Playing time so far.
    raft::sim::Micros idle_time_ = 0;     // Playing time since the latest moment.
    bool ended_ = false;
};

}  // namespace app::exports
