// Points, rectangles and colors, with basic geometric operations.
#pragma once

#include <algorithm>
#include <cstdint>
#include <numbers>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace render {

inline constexpr float kPi = std::numbers::pi_v<float>;

// Like the standard clamp, but defined when `maximum` < `minimum`, as happens in small windows:
// `maximum` wins.
template <class Number>
[[nodiscard]] constexpr Number Clamp(Number value, Number minimum, Number maximum) {
    return std::min(std::max(value, minimum), maximum);
}

// A point or offset in logical pixels; y grows downwards.
struct Vec2 {
    float x = 0;
    float y = 0;

    bool operator==(const Vec2&) const = default;
};

[[nodiscard]] constexpr Vec2 operator+(Vec2 a, Vec2 b) {
    return {a.x + b.x, a.y + b.y};
}
[[nodiscard]] constexpr Vec2 operator-(Vec2 a, Vec2 b) {
    return {a.x - b.x, a.y - b.y};
}
[[nodiscard]] constexpr Vec2 operator*(Vec2 a, float factor) {
    return {a.x * factor, a.y * factor};
}

[[nodiscard]] constexpr float Dot(Vec2 a, Vec2 b) {
    return a.x * b.x + a.y * b.y;
}

// An axis-aligned rectangle from `min` (inclusive) to `max` (exclusive). It is empty unless `max`
// exceeds `min` on both axes.
struct Rect {
    Vec2 min{};
    Vec2 max{};

    bool operator==(const Rect&) const = default;

    [[nodiscard]] constexpr float width() const { return max.x - min.x; }
    [[nodiscard]] constexpr float height() const { return max.y - min.y; }
    [[nodiscard]] constexpr Vec2 center() const { return (min + max) * 0.5F; }
    [[nodiscard]] constexpr bool Contains(Vec2 p) const {
        return p.x >= min.x && p.x < max.x && p.y >= min.y && p.y < max.y;
    }
    [[nodiscard]] constexpr bool Overlaps(const Rect& other) const {
        return min.x < other.max.x && other.min.x < max.x && min.y < other.max.y &&
               other.min.y < max.y;
    }
    // Returns the rectangle shrunk by `margin` on every side; a negative value grows it.
    [[nodiscard]] constexpr Rect Inset(float margin) const {
        return {min + Vec2{margin, margin}, max - Vec2{margin, margin}};
    }
};

// An RGBA color, not premultiplied; alpha 0 is fully transparent. `WithAlpha` multiplies the
// existing alpha by a factor in [0, 1].
struct Color {
    std::uint8_t r = 0;
    std::uint8_t g = 0;
    std::uint8_t b = 0;
    std::uint8_t a = 255;

    bool operator==(const Color&) const = default;

    [[nodiscard]] constexpr Color WithAlpha(float fraction) const {
        // The value is never negative, and lround is not constexpr.
        // NOLINTNEXTLINE(bugprone-incorrect-roundings)
        return {r, g, b, static_cast<std::uint8_t>(static_cast<float>(a) * fraction + 0.5F)};
    }
};

// Helpers for layout and hit testing. Segments are ab and cd; merely touching is not crossing.
[[nodiscard]] float Distance(Vec2 a, Vec2 b);
[[nodiscard]] float DistanceToSegment(Vec2 p, Vec2 a, Vec2 b);
[[nodiscard]] bool SegmentsCross(Vec2 a, Vec2 b, Vec2 c, Vec2 d);
// Returns the part of the segment ab inside `rect`, or nullopt if there is none.
[[nodiscard]] std::optional<std::pair<Vec2, Vec2>> ClipSegment(Vec2 a, Vec2 b, const Rect& rect);
// The bounding box of two rectangles, and their (possibly empty) intersection.
[[nodiscard]] Rect Union(const Rect& a, const Rect& b);
[[nodiscard]] Rect Intersection(const Rect& a, const Rect& b);
// Returns the point of `box` that is closest to `point`.
[[nodiscard]] constexpr Vec2 NearestIn(const Rect& box, Vec2 point) {
    return {Clamp(point.x, box.min.x, box.max.x), Clamp(point.y, box.min.y, box.max.y)};
}
// Returns `point`, turned clockwise around `center`; `turns` 1 is a full circle.
[[nodiscard]] Vec2 Rotated(Vec2 point, Vec2 center, float turns);
// Returns `steps` + 1 points of the cubic Bézier curve from `a` to `d`.
[[nodiscard]] std::vector<Vec2> BezierPoints(Vec2 a, Vec2 b, Vec2 c, Vec2 d, int steps);
// Mixes two colors: `a` at 0, `b` at 1.
[[nodiscard]] Color Mix(Color a, Color b, float fraction);
// Interpolates linearly: `a` at 0, `b` at 1.
[[nodiscard]] constexpr Vec2 Lerp(Vec2 a, Vec2 b, float fraction) {
    return a + (b - a) * fraction;
}

// ---- Outlines ----

// The corners of a simple polygon, in clockwise order.
using Outline = std::vector<Vec2>;

// A disc that an outline must leave outside.
struct Obstacle {
    Vec2 center{};
    float radius = 0;
};

// Returns an outline that keeps the distance `radius` from `centers`, and is convex except where it
// bends around `obstacles`. If there is none, returns a circle around each center instead.
[[nodiscard]] std::vector<Outline> OutlinesAround(std::span<const Vec2> centers, float radius,
                                                  std::span<const Obstacle> obstacles);
[[nodiscard]] bool Encloses(const Outline& outline, Vec2 point);
// REQUIRES: `points` is not empty.
[[nodiscard]] Rect BoundsOf(std::span<const Vec2> points);

}  // namespace render
