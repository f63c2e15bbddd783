// The part of a run that leads to a lesson's page, laid out along the page's scrubber.
#pragma once

#include <vector>

#include "raft/sim/history/history.h"

namespace raft::course {

// Maps fractions of the scrubber's length to positions in a history, and back. The scale is not
// linear in time: a wait is shortened, and every main event gets room, even if it takes no time.
class PageTrack {
  public:
    // Creates an empty track.
    PageTrack() = default;
    // Replays `history` from `from` to `to`, which moves its cursor and pins checkpoints in it. The
    // track is empty if nothing happens in between, or too much to replay within a frame.
    // REQUIRES: `from` is on the path to `to`.
    PageTrack(sim::History& history, const sim::Position& from, const sim::HistoryCursor& to);

    [[nodiscard]] bool empty() const { return points_.empty(); }

    // The remaining methods require that the track is not empty. Fractions are in [0, 1].

    // Moves `history` to `fraction`. If that is forward, its cluster emits the events on the way.
    // REQUIRES: the track was made with `history`.
    void Seek(sim::History& history, float fraction) const;
    // Returns the fraction of `position`, or that of the nearer end if it is outside the track.
    [[nodiscard]] float FractionOf(const sim::Position& position) const;
    // Returns the least fraction at which `event` has happened. REQUIRES: `Contains(event)`.
    [[nodiscard]] float FractionOf(sim::EventId event) const;
    [[nodiscard]] bool Contains(sim::EventId event) const {
        return event > points_.front().last_event && event <= points_.back().last_event;
    }

  private:
    // The start, the end, or the position after a step or an action.
    struct Point {
        sim::Position position{};
        sim::EventId last_event = 0;
        float fraction = 0;
    };

    std::vector<Point> points_{};  // In strictly ascending order of position and fraction.
};

}  // namespace raft::course
