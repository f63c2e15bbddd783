// Spends real time where the picture moves, and skips what a slide does not show.
#include "raft/course/lessons/animation_pace.h"

#include <algorithm>
#include <array>
#include <utility>

#include "raft/sim/history/event_index.h"

namespace raft::course {

std::optional<Micros> Pace::SimTimeAt(Micros elapsed) const {
    const auto next = std::ranges::upper_bound(points, elapsed, {}, &Point::real_time);
    if (next == points.end()) return std::nullopt;
    const Point& previous = *(next - 1);
    return previous.sim_time + (next->sim_time - previous.sim_time) *
                                   (elapsed - previous.real_time) /
                                   (next->real_time - previous.real_time);
}

PaceRecorder::PaceRecorder(const sim::History& history,
                           std::optional<std::vector<sim::ScreenPart>> moving_parts)
    : moving_parts_(std::move(moving_parts)),
      now_(history.now()),
      in_flight_count_(history.cluster().network().size()) {
    pace_.points.push_back({0, now_});
}

void PaceRecorder::Take(const std::vector<sim::Event>& events) {
    for (const sim::Event& event : events) {
        if (!Moves(sim::ScreenPart::kRing)) {
            if (ChangesLogs(event)) CutTo(event.at);
            continue;
        }
        AdvanceTo(event.at);
        const auto* const message = std::get_if<sim::MessageEvent>(&event.body);
        if (message == nullptr) continue;
        if (message->fate == sim::MessageFate::kSent) {
            in_flight_count_ += 1;
        } else if (in_flight_count_ > 0) {
            in_flight_count_ -= 1;
        }
    }
}

Pace PaceRecorder::End(Micros at) {
    AdvanceTo(at);
    const Micros total_real_time = pace_.points.back().real_time;
    if (total_real_time > kAnimationMax) {
        for (Pace::Point& point : pace_.points)
            point.real_time = point.real_time * kAnimationMax / total_real_time;
    }
    return std::move(pace_);
}

bool PaceRecorder::Moves(sim::ScreenPart part) const {
    return !moving_parts_ || std::ranges::count(*moving_parts_, part) > 0;
}

bool PaceRecorder::ChangesLogs(const sim::Event& event) const {
    using enum sim::DigestKind;
    const sim::EventDigest digest = DigestOf(event, event.at, 0);
    // The reply that moves nextIndex.
    if (digest.kind == kDelivered) {
        return Moves(sim::ScreenPart::kProgress) &&
               digest.detail == (static_cast<unsigned>(MessageType::kAppendEntriesReply) |
                                 sim::EventDigest::kHeartbeatOrRejection);
    }
    if (digest.kind == kCommit) return Moves(sim::ScreenPart::kCommit);
    return std::ranges::count(std::array{kLog, kRole, kTerm, kCrash, kRestart}, digest.kind) > 0;
}

void PaceRecorder::CutTo(Micros at) {
    constexpr Micros kHoldDuration = 200 * kMillisecond;
    if (std::exchange(has_changed_, true) && at > now_)
        pace_.points.push_back({pace_.points.back().real_time + kHoldDuration, now_});
    AdvanceTo(at);
}

void PaceRecorder::AdvanceTo(Micros at) {
    if (at <= now_) return;
    Micros slowdown = Moves(sim::ScreenPart::kTimers) ? kSlowdownWhenIdle : 0;
    if (in_flight_count_ > 0) slowdown = kSlowdownWithMessages;
    if (!Moves(sim::ScreenPart::kRing)) slowdown = 0;
    pace_.points.push_back({pace_.points.back().real_time + (at - now_) * slowdown, at});
    now_ = at;
}

}  // namespace raft::course
