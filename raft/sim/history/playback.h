// Playback: converts real time to virtual time at an adjustable speed.
#pragma once

#include <cstdint>
#include <string>

#include "raft/sim/cluster/time.h"

namespace raft::sim {

// Virtual microseconds per real millisecond: 1000 is real time, and 1 is 1/1000 of it.
using Speed = std::int64_t;

constexpr Speed kSpeedMin = 1;
constexpr Speed kSpeedMax = 10'000;
constexpr Speed kSpeedDefault = 50;  // 1/20: a typical message takes 0.2 s of real time.

// Rounds to the nearest `Speed` in [`kSpeedMin`, `kSpeedMax`]. NaN gives `kSpeedDefault`.
[[nodiscard]] Speed SpeedFrom(double virtual_seconds_per_second);
// Returns the speed in virtual seconds per real second.
[[nodiscard]] double ToDouble(Speed speed);
// Formats a speed as "1/20×", "1×" or "2.5×".
[[nodiscard]] std::string SpeedText(Speed speed);

// The play/pause state and speed. The speed is always in [`kSpeedMin`, `kSpeedMax`].
class Playback {
  public:
    [[nodiscard]] bool playing() const { return playing_; }
    void Play() { playing_ = true; }
    // Also discards the accumulated fraction of a virtual microsecond.
    void Pause();

    [[nodiscard]] Speed speed() const { return speed_; }
    // Clamps `speed` to the valid range. Keeps the accumulated fraction of a virtual microsecond.
    void SetSpeed(Speed speed);

    // Returns the virtual time that passes in `real` microseconds, carrying the remainder over to
    // the next call. Returns 0 while paused. REQUIRES: `real` >= 0.
    [[nodiscard]] Micros Take(Micros real);

  private:
    bool playing_ = false;
    Speed speed_ = kSpeedDefault;
    std::int64_t rest_ = 0;  // Thousandths of a virtual microsecond, in [0, 1000).
};

// ---- Speed presets: a 1-2-5 series from 0.001 to 10 virtual seconds per real second ----

inline constexpr double kSlowest = 0.001;
inline constexpr double kFastest = 10;

// Return the next preset above or below `speed`, saturating at the ends.
[[nodiscard]] double Faster(double speed);
[[nodiscard]] double Slower(double speed);

// Convert a speed to a logarithmic slider position in [0, 1], and a position to the nearest preset.
[[nodiscard]] float SpeedToSlider(double speed);
[[nodiscard]] double SliderToSpeed(float fraction);

}  // namespace raft::sim
