// Maps times to a time axis, and spaces and labels its ticks.
#include "render/picture/timelines/time_axis.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <utility>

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

double EndOfRun(const PictureView& view) {
    const raft::sim::History& history = view.past.history;
    if (view.subject.has_unseen_future) return static_cast<double>(history.now());
    const raft::sim::Micros end = history.branches()[history.branch()].end_position.at;
    return static_cast<double>(std::max(end, history.now()));
}

bool Contains(std::span<const TimeInterval> intervals, raft::sim::Micros at,
              raft::sim::Micros margin) {
    const auto found = std::ranges::lower_bound(intervals, at - margin, {}, &TimeInterval::end);
    return found != intervals.end() && found->start <= at + margin;
}

BrokenAxis::BrokenAxis(std::vector<TimeInterval> intervals, float left, float right,
                       float theme_scale, double scale_max)
    : intervals_(std::move(intervals)) {
    const double width = std::max(right - left, 1.0F);
    const auto break_count = static_cast<double>(intervals_.size() - 1);
    // Very many breaks leave half of the width to the intervals.
    const double gap =
        std::min<double>(kAxisBreakWidth * theme_scale, width / 2 / std::max(break_count, 1.0));
    double length = 0;
    for (const auto& [start, end] : intervals_) length += static_cast<double>(end - start);
    scale_ = std::min((width - gap * break_count) / std::max(length, 1.0), scale_max);
    double x = left;
    for (const auto& [start, end] : intervals_) {
        lefts_.push_back(x);
        x += static_cast<double>(end - start) * scale_ + gap;
    }
}

float BrokenAxis::X(raft::sim::Micros at) const {
    const auto next = std::ranges::upper_bound(intervals_, at, {}, &TimeInterval::start);
    const auto i =
        static_cast<std::size_t>(std::max<std::ptrdiff_t>(next - intervals_.begin() - 1, 0));
    const raft::sim::Micros end = intervals_[i].end;
    const auto to_scale = [&](raft::sim::Micros time) {
        return lefts_[i] + static_cast<double>(time - intervals_[i].start) * scale_;
    };
    if (at <= end || next == intervals_.end()) return static_cast<float>(to_scale(at));
    const double fraction = static_cast<double>(at - end) / static_cast<double>(next->start - end);
    return static_cast<float>(std::lerp(to_scale(end), lefts_[i + 1], fraction));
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

std::string TickLabel(double time, double step, double end) {
    if (std::abs(time) < 0.5) return "0";
    if (time < 0) return "-" + TickLabel(-time, step, end);
    // The 0.5 catches values that would round up to the next unit.
    if (time >= kAxisMinute - 0.5) return ClockLabel(time, step);
    const bool in_seconds = std::max(time, end) >= kAxisSecond - 0.5;
    const double unit = in_seconds ? kAxisSecond : kAxisMillisecond;
    int digits = DigitsOf(step / unit, in_seconds ? 6 : 3);
    // If one decimal is not enough, use three or six.
    if (digits > 1) digits = digits > 3 ? 6 : 3;
    const std::int64_t count = std::llround(time / unit * std::pow(10, digits));
    return WithPoint(count, digits) + (in_seconds ? " s" : " ms");
}

}  // namespace render::views
