// Lays a stretch of history out along a scrubber, and seeks in it.

#include "raft/course/lessons/page_track.h"

#include <algorithm>
#include <cmath>
#include <variant>

#include "raft/explain/events/event_rank.h"

namespace raft::course {

PageTrack::PageTrack(sim::History& history, const sim::Position& from,
                     const sim::HistoryCursor& to) {
    constexpr std::uint64_t kStepsMax = 20'000;
    // The total length given to main events, relative to the length given to elapsed time.
    constexpr float kMainEventShare = 0.6F;
    if (to.position.step_count - from.step_count > kStepsMax) return;
    // A seek then replays so few steps that dragging costs about as much as playing.
    const std::size_t points_per_checkpoint = 4 + (to.position.step_count - from.step_count) / 256;
    history.Go({to.branch, from});
    points_.push_back({from, history.cluster().last_event()});
    std::vector<bool> is_main{false};
    bool has_events = false;
    while (history.position() < to.position) {
        if ((points_.size() - 1) % points_per_checkpoint == 0) history.PinCheckpoint();
        if (history.NextDue().value_or(to.position.at + 1) > to.position.at ||
            !history.StepEvent() || history.position() > to.position)
            history.Go(to);
        is_main.push_back(false);
        for (const sim::Event& event : history.cluster().events()) {
            if (std::holds_alternative<sim::SayEvent>(event.body)) continue;
            has_events = true;
            if (explain::IsMainEvent(event, explain::IsUnderLoad(history.cluster())))
                is_main.back() = true;
        }
        history.ClearEvents();
        points_.push_back({history.position(), history.cluster().last_event()});
    }
    if (!has_events && from.at == to.position.at) {
        points_.clear();
        return;
    }
    // With the square root, a flight of 10 ms is still visible beside a timeout of 300 ms.
    const auto length_before = [&](std::size_t i) {
        return 1 +
               std::sqrt(static_cast<float>(points_[i].position.at - points_[i - 1].position.at));
    };
    float time_length = 0;
    for (std::size_t i = 1; i < points_.size(); ++i) time_length += length_before(i);
    const auto main_count = static_cast<float>(std::ranges::count(is_main, true));
    for (std::size_t i = 1; i < points_.size(); ++i) {
        points_[i].fraction = points_[i - 1].fraction + length_before(i) +
                              (is_main[i] ? kMainEventShare * time_length / main_count : 0);
    }
    // Leave room after the last point, to separate the last milestone from the page itself.
    const float length = points_.back().fraction * 1.05F;
    for (Point& point : points_) point.fraction /= length;
}

void PageTrack::Seek(sim::History& history, float fraction) const {
    const auto next = std::ranges::upper_bound(points_, fraction, {}, &Point::fraction);
    const Point& point = *(next - 1);
    Micros at = point.position.at;
    if (next != points_.end() && next->position.at > at) {
        const float progress = (fraction - point.fraction) / (next->fraction - point.fraction);
        const Micros duration = next->position.at - at;
        // Running to the next point's time would also execute its step.
        at += std::min(static_cast<Micros>(progress * static_cast<float>(duration)), duration - 1);
    }
    if (history.now() > at || (next != points_.end() && history.position() >= next->position))
        history.Go({history.branch(), point.position});
    // Unlike a jump, stepping emits the events.
    while (history.cluster().last_event() < point.last_event && history.StepEvent()) continue;
    if (history.position() < point.position) history.Go({history.branch(), point.position});
    if (at > history.now()) history.RunUntil(at);
}

float PageTrack::FractionOf(const sim::Position& position) const {
    const auto next = std::ranges::upper_bound(points_, position, {}, &Point::position);
    if (next == points_.begin()) return 0;
    if (next == points_.end()) return 1;
    const Point& point = *(next - 1);
    const Micros duration = std::max<Micros>(next->position.at - point.position.at, 1);
    return std::lerp(
        point.fraction, next->fraction,
        static_cast<float>(position.at - point.position.at) / static_cast<float>(duration));
}

float PageTrack::FractionOf(sim::EventId event) const {
    return std::ranges::lower_bound(points_, event, {}, &Point::last_event)->fraction;
}

}  // namespace raft::course
