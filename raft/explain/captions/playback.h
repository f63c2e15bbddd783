// Play: how quickly virtual time passes, and which milestone the caption shows meanwhile.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>

#include "raft/base/i18n.h"
#include "raft/explain/captions/step_caption.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/types/time.h"

namespace raft::explain {

// ---- The clock ----

// Returns the *pace* of Play at this instant, in virtual seconds per real second. It is low enough
// to follow each message in flight. Between two moves it rises and falls smoothly, so that a wait
// is short. It is relative to the cluster's latency and timeouts, so all configurations look alike.
// `next_move` is `ScriptRunner::NextMoveDue`. The result is above 0.
[[nodiscard]] double PaceOf(const Cluster& cluster, std::optional<Micros> next_move);

// The speed that the user has chosen.
struct Speed {
    double factor = 1;      // Times the pace or, if `is_fixed`, times real time. Above 0.
    bool is_fixed = false;  // Virtual time passes evenly, whatever happens.

    bool operator==(const Speed&) const = default;
};

[[nodiscard]] constexpr Speed FixedSpeed(double virtual_seconds_per_second) {
    return {virtual_seconds_per_second, /*is_fixed=*/true};
}

inline constexpr double kFixedSpeedMin = 0.001;
inline constexpr double kFixedSpeedMax = 10;
inline constexpr Speed kRealTime = FixedSpeed(1);
// The speeds that the window offers, from the slowest.
inline constexpr std::array<Speed, 5> kSpeedPresets{{{0.5}, {1}, {2}, {4}, kRealTime}};

// Return the next preset, or `speed` if there is none. Another fixed speed doubles or halves.
[[nodiscard]] Speed Faster(Speed speed);
[[nodiscard]] Speed Slower(Speed speed);
// "½×", "2×", "Real time" or "0.05 s/s".
[[nodiscard]] LocalizedText SpeedText(Speed speed);

// The play/pause state and the speed.
class Playback {
  public:
    [[nodiscard]] bool playing() const { return playing_; }
    void Play() { playing_ = true; }
    // Also discards the accumulated fraction of a virtual microsecond.
    void Pause();

    [[nodiscard]] Speed speed() const { return speed_; }
    void SetSpeed(Speed speed) { speed_ = speed; }

    // Returns the virtual time that passes in `real_time` microseconds, and carries the fraction of
    // a microsecond over to the next call. A fixed speed ignores `pace`. Returns 0 while paused.
    // REQUIRES: `real_time` >= 0.
    [[nodiscard]] Micros Take(Micros real_time, double pace);

  private:
    bool playing_ = false;
    Speed speed_{};
    std::int64_t remainder_ = 0;  // Millionths of a virtual microsecond.
};

// ---- The caption ----

// The real time needed to read `text`.
[[nodiscard]] Micros ReadingTime(const LocalizedText& text);

// The second line of the caption during Play: the latest major milestone, in the past tense. If
// several occur while one is being read, only the last of them is shown.
class MilestoneLine {
  public:
    static constexpr Micros kDurationMin = 1200 * kMillisecond;  // In real time.

    // Call for each frame, which has taken `real_time`. `past` is `BranchMilestones::past`.
    void Update(std::span<const Fact> past, std::optional<HiddenCommands> hidden, Micros real_time);

    [[nodiscard]] const LocalizedText& text() const { return text_; }  // Empty if there is none.
    [[nodiscard]] IndexRange entries() const { return entries_; }      // Those that the text names.

  private:
    LocalizedText text_{};
    IndexRange entries_{};
    EventId event_ = 0;          // Of the milestone in `text_`.
    Micros real_time_left_ = 0;  // Until another one may replace it.
};

}  // namespace raft::explain
