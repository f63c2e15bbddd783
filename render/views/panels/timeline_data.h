// Computes what the timeline shows in a time range: role bands, message lines and event marks.
// Items closer than a pixel are merged, and the causes and effects of one event are highlighted.
// Times are virtual microseconds, as doubles so that the pointer can fall between two.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "raft/protocol/message.h"
#include "raft/sim/history/history.h"
#include "render/views/cluster_display.h"
#include "render/views/lanes.h"
#include "render/views/shapes.h"
#include "render/views/view.h"

namespace render::views {

// An interval of virtual time in microseconds.
struct TimelineRange {
    double start_time = 0;
    double end_time = 1;

    [[nodiscard]] double length() const { return end_time - start_time; }
    [[nodiscard]] bool Contains(double time) const {
        return time >= start_time && time <= end_time;
    }
    bool operator==(const TimelineRange&) const = default;
};

// Returns the range from 0 to `end` plus a small margin; at least 10 ms.
[[nodiscard]] TimelineRange WholeRun(double end);
// Returns `range` with its length multiplied by `factor`, keeping `time` at the same screen
// position. The result is at least 10 microseconds long and no longer than `WholeRun(end)`.
[[nodiscard]] TimelineRange Zoomed(const TimelineRange& range, double end, double time,
                                   double factor);
// Returns `range` shifted by `offset`, limited so that it still shows part of the run up to `end`.
[[nodiscard]] TimelineRange Panned(const TimelineRange& range, double end, double offset);

// Returns the last time to show on this branch. A narration's future stays hidden.
[[nodiscard]] double EndOfRun(const View& view);
// Returns the range that the timeline currently shows.
[[nodiscard]] TimelineRange RangeInView(const View& view);

// ---- Axis ticks ----

// Returns a round tick interval such that ticks are at least `min_spacing` pixels apart when a
// duration of `range` spans `width_pixels`.
[[nodiscard]] double TickStep(double range, float width_pixels, float min_spacing);
// Formats a tick as "0", "40 ms", "412.650 ms", "1.2 s", "3:20" or "1:02:30", with enough digits to
// distinguish ticks `step` apart. The label does not depend on the range, so panning keeps it.
[[nodiscard]] std::string TickLabel(double time, double step);

// A message from its sender's lane to its receiver's, or several merged messages.
struct TimelineLine {
    raft::sim::EventId event = 0;  // Its delivery or loss; its sending if still in flight.
    raft::sim::Micros sent_at = 0;
    raft::sim::Micros ends_at = 0;   // Time of delivery or loss, or the end of the run.
    raft::Term term = 0;             // Set only for vote and pre-vote messages.
    std::uint32_t merged_count = 1;  // The number of merged messages.
    float distance_fraction = 1;     // How much of the distance it covered.
    raft::MessageType type{};
    std::uint8_t sender_number = 0;  // Server numbers (S1 is 1); 0 for a non-server.
    std::uint8_t receiver_number = 0;
    bool is_heartbeat_or_rejection = false;  // A heartbeat, or a reply that rejects.
    bool lost = false;
    bool in_flight = false;
    bool highlighted = false;
};

[[nodiscard]] inline LineKind KindOf(const TimelineLine& line) {
    return KindOf(line.type, line.is_heartbeat_or_rejection);
}

// An icon for an event, a bookmark or a fork, or for several merged ones.
struct TimelineMark {
    enum class Source : std::uint8_t { kEvent, kBookmark, kBranch };

    Source marked_item = Source::kEvent;
    // `kRole` is a won election. `kOther` is an event without an icon, shown only while
    // highlighted.
    raft::sim::SummaryKind kind = raft::sim::SummaryKind::kOther;
    std::uint8_t server_number = 0;  // The lane's server number; 0 for no lane.
    double at = 0;
    raft::sim::EventId event = 0;    // 0 for a bookmark or a branch.
    raft::Term term = 0;             // Set for an election.
    std::string name{};              // The bookmark name, branch name or command text.
    std::uint32_t merged_count = 1;  // The number of merged marks.
    bool highlighted = false;
};

// Everything that the timeline draws for one range.
struct TimelineData {
    std::vector<std::vector<LaneSpan>> lanes{};  // S1 first; sorted and disjoint.
    std::vector<TimelineLine> message_lines{};
    bool omits_messages = false;  // There are too many, so only the highlighted ones have lines.
    std::vector<TimelineMark> marks{};
    // Messages in the range, merged or not. Unspecified if `omits_messages`.
    std::size_t message_count = 0;
    // The event whose causes and effects are highlighted, or 0.
    raft::sim::EventId highlighted_event = 0;
    std::size_t caused_event_count = 0;  // The number of events that it caused.
    bool is_complete = true;             // False while past events are still being loaded.
};

struct TimelineCache;

// Builds `TimelineData`, caching intermediate results between frames.
class TimelineBuilder {
  public:
    // Returns the data for `range` of the current branch at a width of `width_pixels`, highlighting
    // `event` unless it is 0. The result is valid until the next call. While `playing`, slow
    // re-simulation of the past is postponed.
    [[nodiscard]] const TimelineData& Build(raft::sim::History& history, const TimelineRange& range,
                                            float width_pixels, raft::sim::EventId event,
                                            bool playing);

  private:
    std::shared_ptr<TimelineCache> cache_{};
};

}  // namespace render::views
