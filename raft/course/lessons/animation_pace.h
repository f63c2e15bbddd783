// The playback speed of the animation from one page to the next.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "raft/sim/history/history.h"
#include "raft/sim/types/command_args.h"

namespace raft::course {

// Animations are slow while messages are in flight, and faster otherwise.
inline constexpr Micros kSlowdownWithMessages = 50;  // Real microseconds per simulated one.
inline constexpr Micros kSlowdownWhenIdle = 12;
inline constexpr Micros kAnimationMax = 3 * kSecond;

// A piecewise linear map from real time to simulated time.
struct Pace {
    struct Point {
        Micros real_time = 0;
        Micros sim_time = 0;
    };
    // Returns the simulated time after `elapsed` of real time, or nullopt beyond the last point.
    [[nodiscard]] std::optional<Micros> SimTimeAt(Micros elapsed) const;

    std::vector<Point> points{};  // The first has a `real_time` of 0.
};

// Builds a `Pace` from the events after a history's current position.
class PaceRecorder {
  public:
    // No real time is spent on motion that is not among `moving_parts`; nullopt stands for all.
    explicit PaceRecorder(const sim::History& history,
                          std::optional<std::vector<sim::ScreenPart>> moving_parts = std::nullopt);

    void Take(const std::vector<sim::Event>& events);
    // Returns the pace up to the simulated time `at`. It lasts at most `kAnimationMax`.
    [[nodiscard]] Pace End(Micros at);

  private:
    [[nodiscard]] bool Moves(sim::ScreenPart part) const;
    [[nodiscard]] bool ChangesLogs(const sim::Event& event) const;
    // Pauses briefly on the previous change, if there is one, and then jumps to the time `at`.
    void CutTo(Micros at);
    void AdvanceTo(Micros at);

    std::optional<std::vector<sim::ScreenPart>> moving_parts_;
    bool has_changed_ = false;
    Pace pace_{};
    Micros now_ = 0;
    std::size_t in_flight_count_ = 0;
};

}  // namespace raft::course
