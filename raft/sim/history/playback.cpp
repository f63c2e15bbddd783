// Conversion from real to virtual time, and the speed presets.
#include "raft/sim/history/playback.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "raft/base/check.h"

namespace raft::sim {

namespace {

constexpr std::int64_t kThousand = 1000;

// Formats a count of thousandths as a decimal: 2500 gives "2.5".
std::string Thousandths(std::int64_t value) {
    std::string text = std::to_string(value / kThousand);
    const std::int64_t rest = value % kThousand;
    if (rest == 0) return text;
    std::string decimals = std::to_string(kThousand + rest).substr(1);
    while (decimals.back() == '0') decimals.pop_back();
    return text + "." + decimals;
}

constexpr std::array<double, 13> kSpeedSteps{0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1,
                                             0.2,   0.5,   1,     2,    5,    10};

// A typed speed need not be a preset. It counts as one if it is within this factor.
constexpr double kSame = 1.001;

}  // namespace

Speed SpeedFrom(double virtual_seconds_per_second) {
    if (std::isnan(virtual_seconds_per_second)) return kSpeedDefault;
    const double limited = std::clamp(virtual_seconds_per_second, 0.0, 10.0);
    return std::clamp<Speed>(std::llround(limited * 1000.0), kSpeedMin, kSpeedMax);
}

double ToDouble(Speed speed) {
    return static_cast<double>(speed) / 1000.0;
}

std::string SpeedText(Speed speed) {
    if (speed < kThousand) {
        // Show speeds below real time as 1/N, with N rounded to the nearest integer.
        const std::int64_t whole = (kThousand + speed / 2) / speed;
        return "1/" + std::to_string(whole) + "×";
    }
    return Thousandths(speed) + "×";
}

void Playback::Pause() {
    playing_ = false;
    rest_ = 0;
}

void Playback::SetSpeed(Speed speed) {
    speed_ = std::clamp(speed, kSpeedMin, kSpeedMax);
}

Micros Playback::Take(Micros real) {
    RAFT_CHECK(real >= 0);
    if (!playing_) return 0;
    const std::int64_t total = real * speed_ + rest_;
    rest_ = total % kThousand;
    return total / kThousand;
}

// ---- Speed presets ----

double Faster(double speed) {
    for (const double step : kSpeedSteps) {
        if (step > speed * kSame) return step;
    }
    return kFastest;
}

double Slower(double speed) {
    for (auto step = kSpeedSteps.rbegin(); step != kSpeedSteps.rend(); ++step) {
        if (*step * kSame < speed) return *step;
    }
    return kSlowest;
}

float SpeedToSlider(double speed) {
    const double bounded = std::clamp(speed, kSlowest, kFastest);
    return static_cast<float>(std::log(bounded / kSlowest) / std::log(kFastest / kSlowest));
}

double SliderToSpeed(float fraction) {
    double nearest = kSlowest;
    for (const double step : kSpeedSteps) {
        if (std::abs(SpeedToSlider(step) - fraction) <
            std::abs(SpeedToSlider(nearest) - fraction)) {
            nearest = step;
        }
    }
    return nearest;
}

}  // namespace raft::sim
