// Playback: converts real time to virtual time, at a fixed speed or at one that follows the events.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "raft/base/i18n.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/cluster/time.h"
#include "raft/sim/history/history.h"
#include "raft/sim/history/moments.h"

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

    // Returns the virtual time that passes in `real_time` microseconds, carrying the remainder over
    // to the next call. Returns 0 while paused. REQUIRES: `real_time` >= 0.
    [[nodiscard]] Micros Take(Micros real_time);

  private:
    bool playing_ = false;
    Speed speed_ = kSpeedDefault;
    std::int64_t remainder_ = 0;  // Thousandths of a virtual microsecond, in [0, 1000).
};

// ---- Automatic speed ----

// The real time needed to read `text`.
[[nodiscard]] Micros ReadingTime(const LocalizedText& text);

// The speed at which `Pacer` shows messages that matter. Use it to time animations: unlike the
// momentary speed, it does not vary while they run.
[[nodiscard]] Speed TypicalAutoSpeed(const Cluster& cluster);

// Decides how quickly virtual time passes: slowly after each moment (see moments.h), so that its
// caption can be read and its messages followed, and quickly while the cluster only waits. It never
// changes the history, and its schedule does not depend on how real time is divided into frames.
//
// For each frame, call `BeginFrame`, and then carry out the results of `Next` until there is none.
class Pacer {
  public:
    // Run to the time `run_until` if that lies ahead; no event is due by then. Then, if
    // `should_step` is set, advance by one event or script line.
    struct Stride {
        Micros run_until = 0;
        bool should_step = false;
    };

    // Adds `real_time` microseconds to spend. REQUIRES: `real_time` >= 0.
    void BeginFrame(Micros real_time);
    // Returns nullopt when the frame's time is spent, or at a new moment, so that each moment is
    // drawn at least once. `line_due` is the time of the next script line, if there is one.
    [[nodiscard]] std::optional<Stride> Next(const History& history, const FindEvent& find_event,
                                             std::optional<Micros> line_due = {});

  private:
    // A span of virtual time without events, which passes at a constant speed.
    struct ConstantSpeedSpan {
        Micros start_time = 0;
        Micros end_time = 0;
        Micros real_duration = 0;  // How long it takes.
        Micros real_elapsed = 0;   // How much of `real_duration` has passed.
        // The state that it was planned for. A command or a step by the user invalidates it.
        Micros reached_time = 0;
        std::optional<Micros> next_step_at{};
    };

    // Examines the events since the last call. Returns true if they include a moment or narration.
    bool TakeNewEvents(const History& history, const FindEvent& find_event);
    // The real time for which `moment` is shown. Also counts it as a repetition of its kind.
    Micros DisplayTime(const Event& moment);
    // `next_step_at` is the time of the next step, and `next_moment_at` that of the next moment.
    [[nodiscard]] ConstantSpeedSpan Plan(const Cluster& cluster, std::optional<Micros> next_step_at,
                                         Micros next_moment_at) const;

    Micros real_time_budget_ = 0;  // Real time that has not been spent yet.
    std::optional<ConstantSpeedSpan> current_span_{};
    std::uint64_t seen_jump_count_ = 0;  // Of the history, when `last_seen_event_` was set.
    EventId last_seen_event_ = 0;        // The last event examined.

    std::optional<Micros> moment_at_{};  // The time of the latest moment.
    // When the next one is expected, or else when the latest leaves focus.
    Micros next_moment_at_ = 0;
    Micros real_time_until_next_moment_ = 0;  // Real time that must pass before `next_moment_at_`.
    // How often each kind of moment has been shown in the current burst of activity.
    std::map<std::size_t, int> repeat_counts_{};
    bool is_repetitive_ = false;  // The latest moment is one of a long series.
};

// ---- Speed presets, in virtual seconds per real second ----

inline constexpr std::array<double, 5> kSpeedPresets{0.01, 0.05, 0.2, 1, 5};

// Return the next preset above or below `speed`, or `speed` itself if there is none.
[[nodiscard]] double Faster(double speed);
[[nodiscard]] double Slower(double speed);

}  // namespace raft::sim
