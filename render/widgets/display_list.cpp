// The display list stores each shape as a closure that draws it.
#include "render/widgets/display_list.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace render {

namespace {

// Returns the bounding box. REQUIRES: at least one point.
Rect AroundPoints(std::span<const Vec2> points) {
    Rect box{points.front(), points.front()};
    for (const Vec2 point : points) box = Union(box, {point, point});
    return box;
}

}  // namespace

void DisplayList::Cover(Rect box) {
    if (rotation_ != 0) {
        const float sine = std::sin(rotation_ * 2 * kPi);
        const float cosine = std::cos(rotation_ * 2 * kPi);
        std::array corners{box.min, Vec2{box.max.x, box.min.y}, box.max,
                           Vec2{box.min.x, box.max.y}};
        for (Vec2& corner : corners) {
            const Vec2 off = corner - rotation_center_;
            corner = rotation_center_ +
                     Vec2{off.x * cosine - off.y * sine, off.x * sine + off.y * cosine};
        }
        box = AroundPoints(corners);
    }
    boxes_.push_back(box);
}

void DisplayList::Add(const Rect& box, Shape shape) {
    if (!clips_.back().Contains(box.center())) return;
    Cover(box);
    shapes_.push_back(std::move(shape));
}

void DisplayList::Disc(Vec2 center, float radius, Color fill) {
    Add(Rect{center, center}.Inset(-radius),
        [=](Canvas& on, const Transform& fit) { on.Disc(fit(center), fit(radius), fill); });
}

void DisplayList::Arc(Vec2 center, float radius, Turns turns, const Stroke& stroke) {
    Add(Rect{center, center}.Inset(-radius - stroke.width / 2),
        [=](Canvas& on, const Transform& fit) {
            on.Arc(fit(center), fit(radius), turns, fit(stroke));
        });
}

void DisplayList::Line(Vec2 from, Vec2 to, const Stroke& stroke) {
    Polyline(std::array{from, to}, stroke);
}

void DisplayList::Polyline(std::span<const Vec2> points, const Stroke& stroke) {
    constexpr float kPiece = 12;  // One box around a diagonal line would mostly cover free space.
    std::vector<std::vector<Vec2>> runs;
    for (std::size_t i = 1; i < points.size(); ++i) {
        const auto seen = ClipSegment(points[i - 1], points[i], clips_.back());
        if (!seen) continue;
        const auto [from, to] = *seen;
        if (runs.empty() || Distance(runs.back().back(), from) > 0.01F) runs.push_back({from});
        runs.back().push_back(to);
        const float pieces =
            std::floor(std::min(std::abs(to.x - from.x), std::abs(to.y - from.y)) / kPiece) + 1;
        for (float piece = 0; piece < pieces; piece += 1) {
            const std::array ends{Lerp(from, to, piece / pieces),
                                  Lerp(from, to, (piece + 1) / pieces)};
            Cover(AroundPoints(ends).Inset(-stroke.width / 2));
        }
    }
    for (const std::vector<Vec2>& run : runs) {
        shapes_.emplace_back(
            [=](Canvas& on, const Transform& fit) { on.Polyline(fit(run), fit(stroke)); });
    }
}

void DisplayList::FillRect(const Rect& rect, float corner_radius, Color fill) {
    const Rect seen = Intersection(rect, clips_.back());
    if (seen.width() <= 0 || seen.height() <= 0) return;
    Add(seen, [=](Canvas& on, const Transform& fit) {
        on.FillRect(fit(seen), fit(corner_radius), fill);
    });
}

void DisplayList::StrokeRect(const Rect& rect, float corner_radius, const Stroke& stroke) {
    Add(rect.Inset(-stroke.width / 2), [=](Canvas& on, const Transform& fit) {
        on.StrokeRect(fit(rect), fit(corner_radius), fit(stroke));
    });
}

void DisplayList::Polygon(std::span<const Vec2> points, Color fill) {
    if (points.empty()) return;
    Add(AroundPoints(points),
        [fill, all = std::vector(points.begin(), points.end())](Canvas& on, const Transform& fit) {
            on.Polygon(fit(all), fill);
        });
}

void DisplayList::Text(Vec2 at, std::string_view text, const TextStyle& style) {
    const float width = MeasureText(text, style).x;
    const Vec2 corner{at.x - width * AlignFraction(style.align), at.y - style.size / 2};
    if (at.y >= clips_.back().max.y) overflows_ = true;
    Add({corner, corner + Vec2{width, style.size}},
        [=, said = std::string(text)](Canvas& on, const Transform& fit) {
            TextStyle fitting = style;
            fitting.size = fit(style.size);
            on.Text(fit(at), said, fitting);
        });
}

Vec2 DisplayList::MeasureText(std::string_view text, const TextStyle& style) {
    const std::tuple key(std::string(text), style.size, style.font);
    const auto known = measured_.find(key);
    if (known != measured_.end()) return known->second;
    return measured_[key] = metrics_.MeasureText(text, style);
}

void DisplayList::PushClip(const Rect& rect) {
    clips_.push_back(Intersection(rect, clips_.back()));
}

void DisplayList::PopClip() {
    clips_.pop_back();
}

void DisplayList::BeginRotation(Vec2 around, float turns) {
    rotation_center_ = around;
    rotation_ = turns;
    shapes_.emplace_back(
        [=](Canvas& on, const Transform& fit) { on.BeginRotation(fit(around), turns); });
}

void DisplayList::EndRotation() {
    rotation_ = 0;
    shapes_.emplace_back([](Canvas& on, const Transform& /*fit*/) { on.EndRotation(); });
}

Rect DisplayList::Bounds() const {
    Rect all = boxes_.empty() ? Rect{} : boxes_.front();
    for (const Rect& box : boxes_) all = Union(all, box);
    return all;
}

void DisplayList::DrawOn(Canvas& canvas, Vec2 at, float scale) const {
    const Transform fit{at, scale};
    for (const auto& shape : shapes_) shape(canvas, fit);
}

}  // namespace render
