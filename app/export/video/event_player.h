// Plays a document round by round for a video, and stops wherever there is a caption to read.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "app/core/runs/document.h"
#include "app/core/runs/run_text.h"

namespace app::exports {

// Unlike Play in the window, this class knows the whole run in advance. A round that changes
// something plays slowly enough to follow. A viewer cannot skip ahead, so the longer a sequence of
// other rounds is, the faster it plays. The state at a given playing time does not depend on the
// frame rate.
class EventPlayer {
  public:
    // Where to end. With neither member, at the end of the script.
    struct End {
        std::optional<raft::sim::Micros> time{};
        // A recorded position ahead on the current branch. It is reached by replay, and no script
        // line is executed.
        std::optional<raft::sim::Position> position{};
    };
    // Progress through a script. It increases even if the script goes back in time.
    struct Place {
        std::uint64_t jump_count = 0;  // Including new clusters.
        raft::sim::EventId event = 0;

        auto operator<=>(const Place&) const = default;
    };
    struct Stop {
        Place place{};
        core::SummaryStop told{};
    };

    // Plans the playback from the position of `document` to `end`, by running this copy.
    EventPlayer(core::Document document, End end);

    [[nodiscard]] static Place PlaceOf(const core::Document& document);
    // The playing time, excluding the stops.
    [[nodiscard]] raft::sim::Micros duration() const;
    // The stops in order. The caller may remove or reword them before playback.
    [[nodiscard]] std::vector<Stop>& stops() { return stops_; }

    // Plays until the total playing time is `playing_time`, or to the next stop, which is returned.
    // Ends early if the script fails or the history is full. REQUIRES: every call passes the
    // document that was planned for, which nothing else advances.
    [[nodiscard]] std::optional<Stop> PlayUntil(core::Document& document,
                                                raft::sim::Micros playing_time);

  private:
    using Effect = raft::sim::RoundTracker::Effect;

    // A round, or the wait before one. Within it, time passes at a constant speed.
    struct Span {
        raft::sim::Micros start_time = 0;
        raft::sim::Micros end_time = 0;
        Place end{};
        Effect effect = Effect::kNone;
        raft::sim::Micros playing_time = 0;
    };

    // Plays up to the end or through the next jump, and adds the spans and the stops on the way.
    void PlanUpToJump(core::Document& document);
    // Adds the span from the last one to the current state. `Effect::kNone` stands for a wait.
    void AddSpan(const core::Document& document, Effect effect);
    // Speeds up each stretch of spans with less than `effect` that plays for longer than `limit`.
    void ShortenStretches(Effect effect, raft::sim::Micros limit);

    // The time of the next move (see raft/sim/history/stepping.h); nullopt at the end.
    [[nodiscard]] std::optional<raft::sim::Micros> NextMoveDue(core::Document& document) const;
    [[nodiscard]] const raft::sim::Command* NextCommand(const core::Document& document) const;
    void Move(core::Document& document);
    // Lets time pass up to `time`, but not up to the next move.
    void Wait(core::Document& document, raft::sim::Micros time) const;

    End end_;
    bool has_failed_ = false;  // A move could not be made.
    std::vector<Span> spans_{};
    std::vector<Stop> stops_{};
    std::size_t next_span_ = 0;
    std::size_t next_stop_ = 0;
    raft::sim::Micros played_time_ = 0;  // Of the spans before `next_span_`.
};

}  // namespace app::exports
