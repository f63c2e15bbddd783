// The display list stores each shape as a closure that draws it.
#include "render/widgets/display_list.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace render {

void DisplayList::AddBoundingBox(Rect box) {
    if (rotation_turns_ != 0) {
        std::array corners{box.min, Vec2{box.max.x, box.min.y}, box.max,
                           Vec2{box.min.x, box.max.y}};
        for (Vec2& corner : corners) corner = Rotated(corner, rotation_center_, rotation_turns_);
        box = BoundsOf(corners);
    }
    bounding_boxes_.push_back(box);
}

void DisplayList::Add(const Rect& box, Shape shape) {
    if (!clip_stack_.back().Contains(box.center())) return;
    AddBoundingBox(box);
    shapes_.push_back(std::move(shape));
}

void DisplayList::Disc(Vec2 center, float radius, Color fill) {
    Add(Rect{center, center}.Inset(-radius), [=](Canvas& target, const Transform& transform) {
        target.Disc(transform(center), transform(radius), fill);
    });
}

void DisplayList::Arc(Vec2 center, float radius, Turns turns, const Stroke& stroke) {
    Add(Rect{center, center}.Inset(-radius - stroke.width / 2),
        [=](Canvas& target, const Transform& transform) {
            target.Arc(transform(center), transform(radius), turns, transform(stroke));
        });
}

void DisplayList::Line(Vec2 from, Vec2 to, const Stroke& stroke) {
    Polyline(std::array{from, to}, stroke);
}

void DisplayList::Polyline(std::span<const Vec2> points, const Stroke& stroke) {
    // One box around a diagonal line would mostly cover free space.
    constexpr float kPieceLength = 12;
    std::vector<std::vector<Vec2>> runs;
    for (std::size_t i = 1; i < points.size(); ++i) {
        const auto visible_part = ClipSegment(points[i - 1], points[i], clip_stack_.back());
        if (!visible_part) continue;
        const auto [from, to] = *visible_part;
        if (runs.empty() || Distance(runs.back().back(), from) > 0.01F) runs.push_back({from});
        runs.back().push_back(to);
        const float piece_count =
            std::floor(std::min(std::abs(to.x - from.x), std::abs(to.y - from.y)) / kPieceLength) +
            1;
        for (float piece = 0; piece < piece_count; piece += 1) {
            const std::array ends{Lerp(from, to, piece / piece_count),
                                  Lerp(from, to, (piece + 1) / piece_count)};
            AddBoundingBox(BoundsOf(ends).Inset(-stroke.width / 2));
        }
    }
    for (const std::vector<Vec2>& run : runs) {
        shapes_.emplace_back([=](Canvas& target, const Transform& transform) {
            target.Polyline(transform(run), transform(stroke));
        });
    }
}

void DisplayList::FillRect(const Rect& rect, float corner_radius, Color fill) {
    const Rect visible_part = Intersection(rect, clip_stack_.back());
    if (visible_part.width() <= 0 || visible_part.height() <= 0) return;
    Add(visible_part, [=](Canvas& target, const Transform& transform) {
        target.FillRect(transform(visible_part), transform(corner_radius), fill);
    });
}

void DisplayList::StrokeRect(const Rect& rect, float corner_radius, const Stroke& stroke) {
    Add(rect.Inset(-stroke.width / 2), [=](Canvas& target, const Transform& transform) {
        target.StrokeRect(transform(rect), transform(corner_radius), transform(stroke));
    });
}

void DisplayList::Polygon(std::span<const Vec2> points, Color fill) {
    if (points.empty()) return;
    Add(BoundsOf(points),
        [fill, all = std::vector(points.begin(), points.end())](
            Canvas& target, const Transform& transform) { target.Polygon(transform(all), fill); });
}

void DisplayList::Text(Vec2 at, std::string_view text, const TextStyle& style) {
    const float width = MeasureText(text, style).x;
    const Vec2 corner{at.x - width * AlignFraction(style.align), at.y - style.size / 2};
    if (at.y >= clip_stack_.back().max.y) overflows_ = true;
    Add({corner, corner + Vec2{width, style.size}},
        [=, said = std::string(text)](Canvas& target, const Transform& transform) {
            TextStyle scaled_style = style;
            scaled_style.size = transform(style.size);
            target.Text(transform(at), said, scaled_style);
        });
}

Vec2 DisplayList::MeasureText(std::string_view text, const TextStyle& style) {
    const std::tuple key(std::string(text), style.size, style.font);
    const auto cached = text_sizes_.find(key);
    if (cached != text_sizes_.end()) return cached->second;
    return text_sizes_[key] = measuring_canvas_.MeasureText(text, style);
}

void DisplayList::PushClip(const Rect& rect) {
    clip_stack_.push_back(Intersection(rect, clip_stack_.back()));
}

void DisplayList::PopClip() {
    clip_stack_.pop_back();
}

void DisplayList::BeginRotation(Vec2 around, float turns) {
    rotation_center_ = around;
    rotation_turns_ = turns;
    shapes_.emplace_back([=](Canvas& target, const Transform& transform) {
        target.BeginRotation(transform(around), turns);
    });
}

void DisplayList::EndRotation() {
    rotation_turns_ = 0;
    shapes_.emplace_back([](Canvas& target, const Transform& /*fit*/) { target.EndRotation(); });
}

Rect DisplayList::Bounds() const {
    Rect bounds = bounding_boxes_.empty() ? Rect{} : bounding_boxes_.front();
    for (const Rect& box : bounding_boxes_) bounds = Union(bounds, box);
    return bounds;
}

void DisplayList::DrawOn(Canvas& canvas, Vec2 at, float scale) const {
    const Transform transform{at, scale};
    for (const auto& shape : shapes_) shape(canvas, transform);
}

}  // namespace render
