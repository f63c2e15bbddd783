// Chooses the range of a time axis, and spaces and labels its ticks.
#include "render/picture/time_axis.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>

#include "raft/sim/script/profiles.h"

namespace render::views {

namespace {

constexpr double kAxisMillisecond = 1'000;
constexpr double kAxisSecond = 1'000'000;
constexpr double kAxisMinute = 60 * kAxisSecond;
constexpr double kAxisHour = 60 * kAxisMinute;

// Returns the number of decimals needed to write `step`, at most `maximum`.
int DigitsOf(double step, int maximum) {
    int digits = 0;
    constexpr double kTolerance = 1e-6;
    while (digits < maximum && std::abs(step - std::round(step)) > kTolerance * step) {
        step *= 10;
        ++digits;
    }
    return digits;
}

std::string Padded(std::int64_t number, std::size_t width) {
    const std::string digits = std::to_string(number);
    return digits.size() < width ? std::string(width - digits.size(), '0') + digits : digits;
}

// Formats `count` * 10^-`digits` as a decimal number.
std::string WithPoint(std::int64_t count, int digits) {
    if (digits == 0) return std::to_string(count);
    const auto places = static_cast<std::size_t>(digits);
    const std::string text = Padded(count, places + 1);
    return text.substr(0, text.size() - places) + "." + text.substr(text.size() - places);
}

std::string ClockLabel(double time, double step) {
    const int digits = DigitsOf(step / kAxisSecond, 6);
    const auto unit = static_cast<std::int64_t>(std::pow(10, digits));
    const std::int64_t count = std::llround(time / kAxisSecond * static_cast<double>(unit));
    const std::int64_t minutes = count / (60 * unit);
    const std::int64_t rest = count % (60 * unit);
    const std::string seconds = (rest < 10 * unit ? "0" : "") + WithPoint(rest, digits);
    if (minutes < 60) return std::to_string(minutes) + ":" + seconds;
    return std::to_string(minutes / 60) + ":" + Padded(minutes % 60, 2) + ":" + seconds;
}

}  // namespace

double EndOfRun(const View& view) {
    const raft::sim::History& history = view.app_state.history;
    if (view.app_state.narration.has_unseen_future) return static_cast<double>(history.now());
    const raft::sim::Micros end = history.branches()[history.branch()].end_position.at;
    return static_cast<double>(std::max(end, history.now()));
}

AxisRange RangeInView(const View& view) {
    // The range has this length, or covers the whole run if that is shorter.
    constexpr double kUsualLength = 400'000;
    constexpr double kShortestLength = 10'000;
    // No heartbeats crowd a diagram without messages.
    constexpr double kLengthWithoutMessages = 300'000'000;
    // Where the current time is, as a fraction of the range.
    constexpr double kNowFraction = 0.8;
    const raft::sim::Speed speed_factor =
        raft::sim::Profiles()[view.cluster.options().profile_index].playback_speed /
        raft::sim::kSpeedDefault;
    const double longest_length = view.cluster.Knows(Knowledge::kAllMessages)
                                      ? kUsualLength * static_cast<double>(speed_factor)
                                      : kLengthWithoutMessages;
    const double length = Clamp(EndOfRun(view) / kNowFraction, kShortestLength, longest_length);
    const auto now = static_cast<double>(view.app_state.history.now());
    const double from = std::max(0.0, now - kNowFraction * length);
    return {from, from + length};
}

double TickStep(double range, float width_pixels, float min_spacing) {
    const double minimum =
        range * static_cast<double>(min_spacing) / std::max(static_cast<double>(width_pixels), 1.0);
    // From ten seconds on, use steps that divide minutes and hours.
    constexpr std::array<double, 12> kClockSteps{
        10 * kAxisSecond, 20 * kAxisSecond, 30 * kAxisSecond, kAxisMinute,
        2 * kAxisMinute,  5 * kAxisMinute,  10 * kAxisMinute, 20 * kAxisMinute,
        30 * kAxisMinute, kAxisHour,        2 * kAxisHour,    5 * kAxisHour};
    if (minimum > 5 * kAxisSecond) {
        for (const double step : kClockSteps) {
            if (step >= minimum) return step;
        }
        return std::ceil(minimum / (10 * kAxisHour)) * 10 * kAxisHour;
    }
    double unit = 1;
    while (unit * 10 <= minimum) unit *= 10;
    for (const double step : {unit, 2 * unit, 5 * unit}) {
        if (step >= minimum) return step;
    }
    return 10 * unit;
}

std::string TickLabel(double time, double step) {
    if (std::abs(time) < 0.5) return "0";
    if (time < 0) return "-" + TickLabel(-time, step);
    // The 0.5 catches values that would round up to the next unit.
    if (time >= kAxisMinute - 0.5) return ClockLabel(time, step);
    const bool in_seconds = time >= kAxisSecond - 0.5;
    const double unit = in_seconds ? kAxisSecond : kAxisMillisecond;
    int digits = DigitsOf(step / unit, in_seconds ? 6 : 3);
    // If one decimal is not enough, use three or six.
    if (digits > 1) digits = digits > 3 ? 6 : 3;
    const std::int64_t count = std::llround(time / unit * std::pow(10, digits));
    return WithPoint(count, digits) + (in_seconds ? " s" : " ms");
}

}  // namespace render::views
