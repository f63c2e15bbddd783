// Places the notes and arrows of annotations on a figure panel.
#include "render/views/figure_panel.h"

#include <algorithm>
#include <cmath>

#include "raft/sim/script/lesson_commands.h"
#include "render/views/shapes.h"

namespace render::views {

namespace {

// Returns the boxes of `things`, or none if one is missing. If several messages match, uses the
// last.
std::vector<Rect> BoxesOf(const raft::sim::ScreenTargets& things, std::span<const Anchor> anchors) {
    std::vector<Rect> boxes;
    bool all = true;
    const auto find = [&](const auto& is_it) {
        const auto found = std::find_if(anchors.rbegin(), anchors.rend(),
                                        [&](const Anchor& one) { return is_it(one.thing); });
        if (found == anchors.rend()) all = false;
        if (all) boxes.push_back(found->box);
    };
    for (const raft::NodeId id : things.servers) {
        find([&](const auto& one) { return one.servers == std::vector{id}; });
    }
    for (const auto& entry : things.entries) {
        find([&](const auto& one) { return one.entries == std::vector{entry}; });
    }
    if (const auto& wanted = things.messages) {
        find([&](const auto& one) {
            return one.messages && one.messages->type == wanted->type &&
                   (!wanted->from || one.messages->from == wanted->from) &&
                   (!wanted->to || one.messages->to == wanted->to);
        });
    }
    return all ? boxes : std::vector<Rect>();
}

// Returns where the line from the center of `box` to `point` leaves the box.
Vec2 EdgeTowards(const Rect& box, Vec2 point) {
    const auto inside = ClipSegment(box.center(), point, box);
    return inside ? inside->second : box.center();
}

Vec2 NearestIn(const Rect& box, Vec2 point) {
    return {Clamp(point.x, box.min.x, box.max.x), Clamp(point.y, box.min.y, box.max.y)};
}

// Draws an arrow, curved so that it differs from messages and links. Returns its midpoint.
Vec2 DrawBentArrow(Canvas& canvas, const Theme& theme, const Rect& from, const Rect& to,
                   std::span<const Anchor> anchors) {
    constexpr int kSteps = 16;
    const Vec2 way = to.center() - from.center();
    Vec2 begin{from.max.x, from.center().y};
    Vec2 end{to.max.x, to.center().y};
    // Within one column, curve to the right, around the items in between.
    Vec2 bend{std::max(begin.x, end.x) + 14 + std::abs(way.y) * 0.22F, (begin.y + end.y) / 2};
    if (from.min.x >= to.max.x || to.min.x >= from.max.x) {
        // Otherwise curve toward the emptier side.
        const Vec2 middle = Lerp(from.center(), to.center(), 0.5F);
        const Vec2 aside = Vec2{way.y, -way.x} * 0.25F;
        const auto hidden = [&](float side) {
            float area = 0;
            for (const Anchor& one : anchors) {
                if (one.box.Inset(-4).Contains(middle + aside * side))
                    area += one.box.width() * one.box.height();
            }
            return area;
        };
        bend = hidden(0.5F) <= hidden(-0.5F) ? middle + aside : middle - aside;
        begin = EdgeTowards(from, bend);
        end = EdgeTowards(to, bend);
    }
    std::vector<Vec2> points;
    for (int i = 0; i <= kSteps; ++i) {
        const float t = static_cast<float>(i) / kSteps;
        points.push_back(Lerp(Lerp(begin, bend, t), Lerp(bend, end, t), t));
    }
    canvas.Polyline(std::span(points).first(kSteps), {theme.alarm, theme.line});
    canvas.Line(points[kSteps - 1], end, {theme.alarm, theme.thin});
    DrawArrowHead(canvas, points[kSteps - 2], end, 7, 0.4F, theme.alarm);
    return points[kSteps / 2];
}

// Returns the free rectangle of `size` whose leader lines to `things` are shortest and cross the
// least. There always is one below the drawing.
Rect PlaceForNote(const DisplayList& sketch, float width, Vec2 size, std::span<const Rect> things) {
    constexpr float kStep = 4;
    constexpr float kCrossing = 12;  // The cost of a crossing, in pixels of length.
    constexpr float kApart = 12;     // Minimum length of a leader line.
    const Rect drawn = sketch.Bounds();
    const auto& boxes = sketch.boxes();
    Rect best;
    float least = std::numeric_limits<float>::max();
    // Align the search grid so that one row is level with the first target.
    const float level = things.front().center().y - size.y / 2;
    const float top = level - std::floor(std::max(level - drawn.min.y, 0.0F) / kStep) * kStep;
    for (float y = top; y < drawn.max.y + 3 * kApart; y += kStep) {
        for (float x = 0; x == 0 || x + size.x <= width; x += kStep) {
            const Rect position{{x, y}, Vec2{x, y} + size};
            float cost = 0;
            for (const Rect& thing : things) {
                const Vec2 end = NearestIn(thing, position.center());
                const Vec2 off = position.center() - thing.center();
                cost += Distance(NearestIn(position, end), end) +
                        std::min(std::abs(off.x), std::abs(off.y)) / 2 + std::abs(off.y) / 4;
            }
            const auto within = [&](float margin) {
                return [around = position.Inset(-margin)](const Rect& box) {
                    return around.Overlaps(box);
                };
            };
            if (cost >= least || std::ranges::any_of(things, within(kApart)) ||
                std::ranges::any_of(boxes, within(2)))
                continue;
            for (const Rect& thing : things) {
                const Vec2 end = NearestIn(thing, position.center());
                for (const Rect& box : boxes) {
                    if (!box.Overlaps(thing) && ClipSegment(NearestIn(position, end), end, box))
                        cost += kCrossing;
                }
            }
            if (cost >= least) continue;
            least = cost;
            best = position;
        }
    }
    return best;
}

void DrawNote(const UiContext& ui_context, DisplayList& sketch, float width,
              const std::string& text, std::span<const Rect> things) {
    constexpr float kWidest = 140;
    const Theme& theme = ui_context.theme;
    const TextStyle style{theme.alarm, theme.type.tiny, FontKind::kSemiBold};
    const auto lines =
        WrapLines(FontOf(ui_context.fonts, style.font), style.size, text, std::min(width, kWidest));
    Vec2 size{0, style.size * static_cast<float>(lines.size())};
    for (const auto line : lines) size.x = std::max(size.x, sketch.MeasureText(line, style).x);
    const Rect position = PlaceForNote(sketch, width, size, things);
    Vec2 at = position.min + Vec2{0, style.size / 2};
    for (const auto line : lines) {
        sketch.Text(at, line, style);
        at.y += style.size;
    }
    for (const Rect& thing : things) {
        const Vec2 end = NearestIn(thing, position.center());
        sketch.Line(NearestIn(position.Inset(-2), end), end, {theme.alarm, theme.thin});
        sketch.Disc(end, theme.line, theme.alarm);
    }
}

}  // namespace

bool Annotate(const UiContext& ui_context, DisplayList& sketch, float width,
              std::span<const Anchor> anchors, const raft::sim::Annotation& annotation,
              raft::Language language) {
    const std::vector<Rect> at = BoxesOf(annotation.at, anchors);
    const std::vector<Rect> to = BoxesOf(annotation.to, anchors);
    if (at.empty() || to.empty() != annotation.to.empty()) return false;
    std::vector<Rect> meant = at;
    for (const Rect& from : at) {
        for (const Rect& end : to) {
            const Vec2 middle = DrawBentArrow(sketch, ui_context.theme, from, end, anchors);
            meant = {Rect{middle, middle}};
        }
    }
    const std::string text = annotation.text.In(language);
    if (!text.empty()) DrawNote(ui_context, sketch, width, text, meant);
    return true;
}

}  // namespace render::views
