// Positions servers in each of the four arrangements, as large as the area and their labels allow,
// and computes link paths and partition outlines.
#include "render/views/stage/ring_layout.h"

#include <algorithm>
#include <cmath>
#include <functional>

namespace render::views {

namespace {

// The space around a disc for its rings, timer and labels, in unscaled pixels.
constexpr float kRingsAround = 14;
constexpr float kNameAround = 26;
constexpr float kCaptionWidth = 124;
constexpr float kCaptionBelow = 46;
constexpr float kCaptionGap = 12;
constexpr float kCaptionRow = 36;  // A caption and the tally below it.
constexpr float kCompactLeast = 17;
// With at least this many servers, a ring that is too small is stretched into an ellipse.
constexpr std::size_t kStretchFrom = 3;
constexpr float kStretchMost = 4;
// With more servers, curved links would be unreadable.
constexpr std::size_t kBentMost = 16;

// The layout of one group of servers, in unscaled pixels relative to the area's top left.
struct Group {
    std::vector<Vec2> points{};
    std::vector<Vec2> outward{};
    Vec2 center{};
    float radius = 0;
    float node = 0;
    float drop = 0;
};

// A disc's radius at one detail level, and the space needed on each side of its center.
struct Room {
    float node = 0;
    float beside = 0;
    float above = 0;
    float below = 0;
};

Room RoomFor(DetailLevel detail, float side) {
    Room room;
    if (detail == DetailLevel::kFull) {
        room.node = Clamp(side * 0.08F, 30.0F, 56.0F);
        room.beside = std::max(kCaptionWidth / 2, room.node * 1.45F);
        room.above = room.node * 1.35F;
        room.below = room.node * 1.35F + kCaptionBelow;
        return room;
    }
    room.node = detail == DetailLevel::kCompact ? 28.0F : 15.0F;
    const float around = detail == DetailLevel::kCompact ? kRingsAround : kNameAround;
    room.beside = room.above = room.below = room.node + around;
    return room;
}

float LeastDistance(std::span<const Vec2> points) {
    float least = 1e6F;
    for (std::size_t i = 0; i < points.size(); ++i) {
        for (std::size_t j = i + 1; j < points.size(); ++j) {
            least = std::min(least, Distance(points[i], points[j]));
        }
    }
    return least;
}

// Sets the disc radius in `group`, and returns whether the points have enough space for `detail`.
bool Fits(Group& group, DetailLevel detail, const Room& room, bool stretched) {
    const float least = LeastDistance(group.points);
    group.node = room.node;
    if (detail == DetailLevel::kFull) {
        if (group.points.size() < 2) return true;
        if (!stretched) return least >= kCaptionWidth + kCaptionGap;
        // Neighbors must be far enough apart either horizontally or vertically.
        for (std::size_t i = 0; i < group.points.size(); ++i) {
            const Vec2 apart = group.points[(i + 1) % group.points.size()] - group.points[i];
            const bool clear = std::abs(apart.x) >= kCaptionWidth + kCaptionGap ||
                               std::abs(apart.y) >= room.above + room.below + kCaptionGap;
            if (!clear) return false;
        }
        return true;
    }
    group.node = std::min(room.node, least * (detail == DetailLevel::kCompact ? 0.32F : 0.36F));
    return detail == DetailLevel::kSmall || group.node >= kCompactLeast;
}

// Places servers on the largest circle that fits. An odd number leaves six o'clock empty, and a
// small number three o'clock, which allows a larger radius.
Group Circle(Vec2 size, std::size_t servers, const Room& room) {
    const auto count = static_cast<float>(std::max<std::size_t>(servers, 1));
    const auto bottom_slot = std::floor(static_cast<float>(servers) / 2);
    const float down = servers > 1 ? -std::cos(2 * kPi * bottom_slot / count) : 0;
    const auto side_slot = std::round(count / 4);
    const float across = servers > 2 ? std::sin(2 * kPi * side_slot / count) : 0.1F;
    const float by_width = (size.x / 2 - room.beside) / across;
    const float by_height = (size.y - room.above - room.below) / (1 + down);
    Group group;
    group.radius = servers > 1 ? std::max(std::min(by_width, by_height), 0.0F) : 0;
    const float lift =
        (room.above - room.below + (servers > 1 ? group.radius * (1 - down) : 0)) / 2;
    group.center = size * 0.5F + Vec2{0, lift};
    for (std::size_t i = 0; i < servers; ++i) {
        const float angle = 2 * kPi * static_cast<float>(i) / count;
        group.outward.push_back({std::sin(angle), -std::cos(angle)});
        group.points.push_back(group.center + group.outward.back() * group.radius);
    }
    return group;
}

// Places servers at equal arc lengths on an ellipse that fills the area.
Group Ellipse(Vec2 size, std::size_t servers, const Room& room) {
    Group group;
    Vec2 half{std::max(size.x / 2 - room.beside, 0.0F),
              std::max((size.y - room.above - room.below) / 2, 0.0F)};
    half.x = std::min(half.x, half.y * kStretchMost);
    half.y = std::min(half.y, half.x * kStretchMost);
    group.center = size * 0.5F + Vec2{0, (room.above - room.below) / 2};
    group.radius = std::min(half.x, half.y);
    const auto at = [&](float turn) {
        return Vec2{std::sin(2 * kPi * turn) * half.x, -std::cos(2 * kPi * turn) * half.y};
    };
    constexpr std::size_t kSteps = 360;
    std::array<float, kSteps + 1> gone{};
    Vec2 before = at(0);
    for (std::size_t i = 1; i <= kSteps; ++i) {
        const Vec2 here = at(static_cast<float>(i) / kSteps);
        gone.at(i) = gone.at(i - 1) + Distance(before, here);
        before = here;
    }
    std::size_t step = 0;
    for (std::size_t i = 0; i < servers; ++i) {
        const float wish = gone.back() * static_cast<float>(i) / static_cast<float>(servers);
        while (step + 1 < kSteps && gone.at(step + 1) < wish) ++step;
        const float piece = std::max(gone.at(step + 1) - gone.at(step), 1e-3F);
        const Vec2 p = at((static_cast<float>(step) + (wish - gone.at(step)) / piece) / kSteps);
        const Vec2 out{p.x / std::max(half.x * half.x, 1.0F),
                       p.y / std::max(half.y * half.y, 1.0F)};
        const float length = std::max(Distance({}, out), 1e-6F);
        group.points.push_back(group.center + p);
        group.outward.push_back(out * (1 / length));
    }
    return group;
}

bool TryRing(Vec2 size, std::size_t servers, DetailLevel detail, Group& group) {
    const Room room = RoomFor(detail, std::min(size.x, size.y));
    const bool stretch = servers >= kStretchFrom;
    if (detail == DetailLevel::kFull || !stretch) {
        group = Circle(size, servers, room);
        if (Fits(group, detail, room, false)) return true;
        if (!stretch) return false;
    }
    group = Ellipse(size, servers, room);
    return Fits(group, detail, room, true);
}

// Places servers from left to right, wrapping into rows if there are too many.
bool TryLine(Vec2 size, std::size_t servers, DetailLevel detail, Group& group) {
    const Room room = RoomFor(detail, std::min(size.x, size.y));
    constexpr std::size_t kRowsMost = 9;
    const std::size_t most = detail == DetailLevel::kFull ? 1 : std::min(kRowsMost, servers);
    group = {};
    for (std::size_t rows = 1; rows <= std::max<std::size_t>(most, 1); ++rows) {
        const std::size_t columns = (servers + rows - 1) / rows;
        const Vec2 free{std::max(size.x - 2 * room.beside, 0.0F),
                        std::max(size.y - room.above - room.below, 0.0F)};
        const float across =
            columns > 1 ? std::min(free.x / static_cast<float>(columns - 1), 190.0F) : 1e6F;
        const float down =
            rows > 1 ? std::min(free.y / static_cast<float>(rows - 1), 120.0F) : 1e6F;
        const float node = std::min(room.node, std::min(across, down) * 0.33F);
        if (node <= group.node) continue;
        const float wide = columns > 1 ? across * static_cast<float>(columns - 1) : 0;
        const float tall = rows > 1 ? down * static_cast<float>(rows - 1) : 0;
        // A single row sits low, leaving space above for the curved links.
        const float fraction = rows > 1 ? 0.5F : 0.78F;
        const Vec2 first{(size.x - wide) / 2, room.above + (free.y - tall) * fraction};
        group = {};
        group.node = node;
        group.drop =
            detail == DetailLevel::kFull && across < kCaptionWidth + kCaptionGap ? kCaptionRow : 0;
        for (std::size_t i = 0; i < servers; ++i) {
            const std::size_t row = i / columns;
            group.points.push_back(first +
                                   Vec2{columns > 1 ? across * static_cast<float>(i % columns) : 0,
                                        rows > 1 ? down * static_cast<float>(row) : 0});
            group.outward.push_back({0, rows > 1 ? 1.0F : -1.0F});
        }
    }
    group.center = size * 0.5F;
    if (detail == DetailLevel::kFull) return group.node >= room.node * 0.99F;
    return detail == DetailLevel::kSmall || group.node >= kCompactLeast;
}

// From the most detailed to the least.
constexpr std::array kDetails{DetailLevel::kFull, DetailLevel::kCompact, DetailLevel::kSmall};

// Returns which servers are in the left site: S1's partition if there are two, else the first half.
std::vector<bool> LeftSite(std::size_t servers, std::span<const std::size_t> parts) {
    std::vector<bool> left(servers);
    const bool usable = parts.size() == servers && servers > 0;
    const auto other = std::find_if(parts.begin(), parts.end(),
                                    [&](std::size_t part) { return part != parts.front(); });
    const bool two = usable && other != parts.end() &&
                     std::all_of(parts.begin(), parts.end(), [&](std::size_t part) {
                         return part == parts.front() || part == *other;
                     });
    for (std::size_t i = 0; i < servers; ++i) {
        left[i] = two ? parts[i] == parts[0] : i < (servers + 1) / 2;
    }
    return left;
}

void PlaceSites(RingLayout& out, Vec2 size, std::size_t servers, float scale,
                const RingOptions& layout_options) {
    constexpr float kGap = 20;  // Between the sites; half of it around them.
    const std::vector<bool> left = LeftSite(servers, layout_options.parts);
    const auto in_left = static_cast<std::size_t>(std::count(left.begin(), left.end(), true));
    const Vec2 half{size.x / 2 - kGap, size.y - kGap / 2};
    std::array<Group, 2> groups{};
    for (const DetailLevel detail : kDetails) {
        out.detail = detail;
        const bool first = TryRing(half, in_left, detail, groups[0]);
        const bool second = TryRing(half, servers - in_left, detail, groups[1]);
        if (first && second) break;
    }
    out.node_radius =
        std::min(in_left > 0 ? groups[0].node : 1e6F, servers > in_left ? groups[1].node : 1e6F) *
        scale;
    std::array<std::size_t, 2> next{};
    for (std::size_t i = 0; i < servers; ++i) {
        const std::size_t site = left[i] ? 0 : 1;
        const Vec2 corner{site == 0 ? kGap / 2 : size.x / 2 + kGap / 2, kGap / 4};
        const Group& group = groups.at(site);
        const std::size_t at = next.at(site)++;
        out.nodes.push_back(out.area.min + (corner + group.points[at]) * scale);
        out.outward.push_back(group.outward[at]);
    }
    out.radius = std::min(half.x, half.y) / 2 * scale;
    for (const float x : {kGap / 2, size.x / 2 + kGap / 2}) {
        const Vec2 corner = out.area.min + Vec2{x, kGap / 4} * scale;
        out.sites.push_back({corner, corner + half * scale});
    }
}

// Clamps a server's center so that its disc and caption stay inside the area.
Vec2 Clamped(const RingLayout& ring, Vec2 p) {
    const float side = ring.node_radius * 1.3F;
    const float below = side + (ring.detail == DetailLevel::kFull ? ring.node_radius * 0.9F : 0);
    return {Clamp(p.x, ring.area.min.x + side,
                  std::max(ring.area.max.x - side, ring.area.min.x + side)),
            Clamp(p.y, ring.area.min.y + side,
                  std::max(ring.area.max.y - below, ring.area.min.y + side))};
}

// Lays out the largest ring that fits, with at least a radius between neighboring discs.
RingLayout LargeRing(const Rect& area, std::size_t servers) {
    constexpr float kRim = 1.45F;  // The radius including the timer, relative to the disc.
    const float apart = std::sin(kPi / static_cast<float>(std::max<std::size_t>(servers, 2)));
    const float fraction = std::min(0.36F, 2 * apart / 3);
    RingLayout out{.area = area, .center = area.center()};
    out.radius = std::min(area.width(), area.height()) / 2 / (1 + kRim * fraction);
    out.node_radius = out.radius * fraction;
    // With an odd number, the ring extends less far down than up.
    if (servers % 2 == 1 && servers > 1) {
        const float down = std::cos(kPi / static_cast<float>(servers));
        out.radius *=
            2 / (1 + down) * (1 + kRim * fraction) / (1 + kRim * fraction * 2 / (1 + down));
        out.center.y += out.radius * (1 - down) / 2;
    }
    for (std::size_t i = 0; i < servers; ++i) {
        const float turn = 2 * kPi * static_cast<float>(i) / static_cast<float>(servers);
        const Vec2 away{std::sin(turn), -std::cos(turn)};
        out.nodes.push_back(servers == 1 ? area.center() : out.center + away * out.radius);
        out.outward.push_back(away);
    }
    return out;
}

}  // namespace

RingLayout LayOutRing(const Rect& area, std::size_t servers, float scale,
                      const RingOptions& layout_options) {
    constexpr std::size_t kLargeMost = 9;
    if (layout_options.large && servers <= kLargeMost) return LargeRing(area, servers);
    RingLayout out;
    out.area = area;
    out.arrangement = layout_options.arrangement;
    const Vec2 size{area.width() / scale, area.height() / scale};
    if (layout_options.arrangement == Arrangement::kSites && servers > 1) {
        out.center = area.center();
        PlaceSites(out, size, servers, scale, layout_options);
    } else {
        const bool line = layout_options.arrangement == Arrangement::kLine && servers > 1;
        Group group;
        out.detail = *std::find_if(kDetails.begin(), kDetails.end(), [&](DetailLevel detail) {
            return (line ? TryLine : TryRing)(size, servers, detail, group);
        });
        out.center = area.min + group.center * scale;
        out.radius = group.radius * scale;
        out.node_radius = group.node * scale;
        out.caption_drop = group.drop * scale;
        for (const Vec2 p : group.points) out.nodes.push_back(area.min + p * scale);
        out.outward = std::move(group.outward);
    }
    if (layout_options.arrangement == Arrangement::kCustom) {
        for (std::size_t i = 0; i < std::min(servers, layout_options.places.size()); ++i) {
            const Vec2 fraction = layout_options.places[i];
            out.nodes[i] = Clamped(
                out, area.min + Vec2{fraction.x * area.width(), fraction.y * area.height()});
            out.outward[i] = {0, 1};
        }
    }
    if (layout_options.dragged && *layout_options.dragged < servers) {
        out.nodes[*layout_options.dragged] = Clamped(out, layout_options.dragged_to);
    }
    // On a ring, no server lies between two others.
    const bool moved = layout_options.dragged || layout_options.arrangement != Arrangement::kRing;
    out.bent = moved && servers >= 3 && servers <= kBentMost;
    return out;
}

std::vector<Vec2> ManualPositions(const RingLayout& ring, Slot moved, Vec2 to) {
    std::vector<Vec2> places;
    const Vec2 size{std::max(ring.area.width(), 1.0F), std::max(ring.area.height(), 1.0F)};
    for (Slot slot = 0; slot < ring.nodes.size(); ++slot) {
        const Vec2 at = (slot == moved ? Clamped(ring, to) : ring.nodes[slot]) - ring.area.min;
        places.push_back({at.x / size.x, at.y / size.y});
    }
    return places;
}

// ---- Paths ----

namespace {

// A lane's offset from the link's center line, relative to the disc radius.
constexpr float kLaneShift = 0.16F;

// Returns the unit normal to the right of the direction of travel.
Vec2 RightOf(const Lane& lane) {
    const float length = std::max(Distance(lane.from, lane.to), 1e-3F);
    return {-(lane.to.y - lane.from.y) / length, (lane.to.x - lane.from.x) / length};
}

// Returns the position of a non-server endpoint: next to server `other`, away from the rest.
Vec2 OutsideOf(const RingLayout& ring, Slot other) {
    if (other >= ring.nodes.size()) return ring.center;
    const Vec2 outward = ring.outward[other];
    // Go diagonally, so that the path hides neither the caption below nor the notice above.
    const Vec2 aslant{outward.x - outward.y * 1.7F, outward.y + outward.x * 1.7F};
    Vec2 at = ring.nodes[other] + aslant * (ring.node_radius * 1.5F);
    if (ring.arrangement == Arrangement::kRing) return at;
    // In other arrangements a server can be at the edge; mirror the point then.
    const float margin = ring.node_radius * 0.4F;
    if (at.x > ring.area.max.x - margin || at.x < ring.area.min.x + margin) {
        at.x = 2 * ring.nodes[other].x - at.x;
    }
    if (at.y > ring.area.max.y - margin || at.y < ring.area.min.y + margin) {
        at.y = 2 * ring.nodes[other].y - at.y;
    }
    return at;
}

Vec2 CenterOf(const RingLayout& ring, Slot slot, Slot other) {
    return slot < ring.nodes.size() ? ring.nodes[slot] : OutsideOf(ring, other);
}

// Returns the `Lane::bend` that takes a link around servers in its way; 0 if there are none.
float BendOf(const RingLayout& ring, Slot from, Slot to) {
    const std::size_t count = ring.nodes.size();
    if (!ring.bent || from >= count || to >= count || from == to) return 0;
    if (from > to) return -BendOf(ring, to, from);
    const Lane link{ring.nodes[from], ring.nodes[to]};
    const Vec2 right = RightOf(link);
    float hidden = 0;
    float side = 0;
    for (Slot other = 0; other < count; ++other) {
        const Vec2 node = ring.nodes[other];
        if (other == from || other == to || DistanceTo(link, node) > ring.node_radius * 1.3F) {
            continue;
        }
        const Vec2 away = node - link.from;
        side += away.x * right.x + away.y * right.y;
        hidden += 1;
    }
    if (hidden == 0) return 0;
    const float height = ring.node_radius * (1.75F + 1.0F * (hidden - 1));
    // Bend away from them. If they are exactly in line, bend up, or else left.
    const bool in_line = std::abs(side) < ring.node_radius * 0.1F;
    const bool upwards = right.y < -0.1F || (std::abs(right.y) <= 0.1F && right.x < 0);
    const float sign = (in_line ? upwards : side < 0) ? 1.0F : -1.0F;
    const float peak = Lerp(link.from, link.to, 0.5F).y + right.y * sign * height;
    const float over = ring.area.min.y + ring.node_radius * 0.3F - peak;
    return sign * (over > 0 ? std::max(height - over, ring.node_radius * 1.5F) : height);
}

}  // namespace

Vec2 PointOn(const Lane& lane, float fraction) {
    const Vec2 straight = Lerp(lane.from, lane.to, fraction);
    if (lane.bend == 0) return straight;
    return straight + RightOf(lane) * (4 * lane.bend * fraction * (1 - fraction));
}

Vec2 DirectionOn(const Lane& lane, float fraction) {
    const Vec2 along = lane.to - lane.from + RightOf(lane) * (4 * lane.bend * (1 - 2 * fraction));
    return along * (1 / std::max(Distance({}, along), 1.0F));
}

LanePoints PointsOf(const Lane& lane) {
    LanePoints points{};
    for (std::size_t i = 0; i < points.size(); ++i) {
        points.at(i) = PointOn(lane, static_cast<float>(i) / static_cast<float>(points.size() - 1));
    }
    return points;
}

Lane LinkOf(const RingLayout& ring, Slot a, Slot b) {
    return {ring.nodes[a], ring.nodes[b], BendOf(ring, a, b)};
}

Lane LaneOf(const RingLayout& ring, Slot from, Slot to) {
    const Lane link{CenterOf(ring, from, to), CenterOf(ring, to, from), BendOf(ring, from, to)};
    const float length = Distance(link.from, link.to);
    if (length <= 0) return link;
    const Vec2 right = RightOf(link) * (ring.node_radius * kLaneShift);
    // Trim at most a third at each end, so that the path keeps its direction on a small ring.
    const float margin = std::min(ring.node_radius * 1.18F, length / 3) / length;
    const float start = from < ring.nodes.size() ? margin : 0;
    const float end = to < ring.nodes.size() ? 1 - margin : 1;
    // A section of a parabola is a flatter parabola.
    const float left = end - start;
    return {PointOn(link, start) + right, PointOn(link, end) + right, link.bend * left * left};
}

Vec2 PositionOn(const Lane& lane, float progress) {
    // Eases in and out, and is monotonic: x - a sin(2 pi x) has positive slope for a < 1/(2 pi).
    constexpr float kTau = 6.2831853F;
    const float fraction = Clamp(progress, 0.0F, 1.0F);
    return PointOn(lane, fraction - 0.08F * std::sin(kTau * fraction));
}

float DistanceTo(const Lane& lane, Vec2 p) {
    if (lane.bend == 0) return DistanceToSegment(p, lane.from, lane.to);
    const LanePoints points = PointsOf(lane);
    float nearest = 1e6F;
    for (std::size_t i = 0; i + 1 < points.size(); ++i) {
        nearest = std::min(nearest, DistanceToSegment(p, points.at(i), points.at(i + 1)));
    }
    return nearest;
}

bool Crosses(const Lane& lane, Vec2 from, Vec2 to) {
    if (lane.bend == 0) return SegmentsCross(from, to, lane.from, lane.to);
    const LanePoints points = PointsOf(lane);
    for (std::size_t i = 0; i + 1 < points.size(); ++i) {
        if (SegmentsCross(from, to, points.at(i), points.at(i + 1))) return true;
    }
    return false;
}

// ---- Network partitions ----

namespace {

constexpr std::size_t kCurvePoints = 33;

// Returns the point just outside the ring between slot `i` and the next.
Vec2 Gate(const RingLayout& ring, std::size_t i) {
    const std::size_t count = ring.nodes.size();
    const Vec2 a = ring.nodes[i];
    const Vec2 b = ring.nodes[(i + 1) % count];
    const float length = std::max(Distance(a, b), 1.0F);
    const Vec2 outward{(b.y - a.y) / length, -(b.x - a.x) / length};
    // Go as far out as an arc through both servers. A ring of two needs a line through its center.
    const float arc = length / 2 * std::tan(kPi / (2 * static_cast<float>(count)));
    return Lerp(a, b, 0.5F) + outward * (arc + ring.node_radius * 1.05F);
}

// Returns a curve between two gates, bent inwards to keep clear of the servers between them.
std::vector<Vec2> BorderCurve(const RingLayout& ring, std::size_t first, std::size_t second) {
    const Vec2 a = Gate(ring, first);
    const Vec2 b = Gate(ring, second);
    const Vec2 bend = Lerp(ring.center, Lerp(a, b, 0.5F), 0.25F);
    std::vector<Vec2> points;
    for (std::size_t i = 0; i < kCurvePoints; ++i) {
        const float t = static_cast<float>(i) / static_cast<float>(kCurvePoints - 1);
        points.push_back(Lerp(Lerp(a, bend, t), Lerp(bend, b, t), t));
    }
    return points;
}

std::size_t LargestPart(std::span<const std::size_t> parts) {
    const auto size = [&](std::size_t part) {
        return std::count(parts.begin(), parts.end(), part);
    };
    std::size_t largest = parts[0];
    for (const std::size_t part : parts) {
        if (size(part) > size(largest)) largest = part;
    }
    return largest;
}

// On a ring: adds a curve around each run of neighbors that are in the same partition.
void AddCurves(const RingLayout& ring, std::span<const std::size_t> parts,
               std::vector<PartitionLine>& lines) {
    const std::size_t count = ring.nodes.size();
    std::vector<std::size_t> gates;
    for (std::size_t i = 0; i < count; ++i) {
        if (parts[i] != parts[(i + 1) % count]) gates.push_back(i);
    }
    if (gates.size() < 2) return;
    const std::size_t largest = LargestPart(parts);
    for (std::size_t i = 0; i < gates.size(); ++i) {
        if (parts[gates[i]] == largest) continue;
        const std::size_t before = gates[(i + gates.size() - 1) % gates.size()];
        lines.push_back({parts[gates[i]], false, gates[i], BorderCurve(ring, before, gates[i])});
    }
}

void AddRound(const RingLayout& ring, Slot slot, std::vector<Vec2>& points) {
    constexpr int kRound = 24;
    const float reach = ring.node_radius * (ring.detail == DetailLevel::kFull ? 1.75F : 1.6F);
    for (int i = 0; i < kRound; ++i) {
        const float angle = 2 * kPi * static_cast<float>(i) / kRound;
        points.push_back(ring.nodes[slot] + Vec2{std::cos(angle), std::sin(angle)} * reach);
    }
}

float Turn(Vec2 a, Vec2 b, Vec2 c) {
    return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
}

// The convex hull, by Andrew's monotone chain.
std::vector<Vec2> HullOf(std::vector<Vec2> points) {
    std::sort(points.begin(), points.end(),
              [](Vec2 a, Vec2 b) { return a.x != b.x ? a.x < b.x : a.y < b.y; });
    std::vector<Vec2> hull;
    for (int side = 0; side < 2; ++side) {
        const std::size_t base = hull.size();
        for (const Vec2 p : points) {
            while (hull.size() >= base + 2 &&
                   Turn(hull[hull.size() - 2], hull[hull.size() - 1], p) <= 0) {
                hull.pop_back();
            }
            hull.push_back(p);
        }
        hull.pop_back();
        std::reverse(points.begin(), points.end());
    }
    return hull;
}

bool Inside(std::span<const Vec2> polygon, Vec2 p) {
    bool inside = false;
    for (std::size_t i = 0, j = polygon.size() - 1; i < polygon.size(); j = i++) {
        const Vec2 a = polygon[i];
        const Vec2 b = polygon[j];
        const bool spans = (a.y > p.y) != (b.y > p.y);
        if (spans && p.x < (b.x - a.x) * (p.y - a.y) / (b.y - a.y) + a.x) inside = !inside;
    }
    return inside;
}

// Adds an outline around each partition, or around each of its servers if others lie in between.
void AddOutlines(const RingLayout& ring, std::span<const std::size_t> parts,
                 std::vector<PartitionLine>& lines) {
    const std::size_t largest = LargestPart(parts);
    for (Slot first = 0; first < parts.size(); ++first) {
        const std::size_t part = parts[first];
        // Handle each partition once, at its first server.
        if (part == largest || std::find(parts.begin(), parts.end(), part) !=
                                   parts.begin() + static_cast<std::ptrdiff_t>(first))
            continue;
        std::vector<Vec2> points;
        for (Slot slot = 0; slot < parts.size(); ++slot) {
            if (parts[slot] == part) AddRound(ring, slot, points);
        }
        std::vector<Vec2> hull = HullOf(std::move(points));
        bool alone = true;
        for (Slot slot = 0; slot < parts.size(); ++slot) {
            alone = alone && (parts[slot] == part || !Inside(hull, ring.nodes[slot]));
        }
        if (alone) {
            lines.push_back({part, true, first, std::move(hull)});
            continue;
        }
        for (Slot slot = first; slot < parts.size(); ++slot) {
            if (parts[slot] != part) continue;
            PartitionLine line{part, true, slot, {}};
            AddRound(ring, slot, line.points);
            lines.push_back(std::move(line));
        }
    }
}

// Returns whether the partitions coincide with the two sites, so that one vertical line suffices.
bool SitesAreParts(const RingLayout& ring, std::span<const std::size_t> parts) {
    if (ring.sites.size() != 2) return false;
    const float middle = ring.area.center().x;
    std::vector<std::size_t> left;
    std::vector<std::size_t> right;
    for (Slot slot = 0; slot < parts.size(); ++slot) {
        (ring.nodes[slot].x < middle ? left : right).push_back(parts[slot]);
    }
    const auto one = [](const std::vector<std::size_t>& side) {
        return std::adjacent_find(side.begin(), side.end(), std::not_equal_to<>()) == side.end();
    };
    return !left.empty() && !right.empty() && one(left) && one(right) && left[0] != right[0];
}

}  // namespace

std::vector<PartitionLine> PartitionLines(const RingLayout& ring,
                                          std::span<const std::size_t> parts) {
    std::vector<PartitionLine> lines;
    if (parts.size() != ring.nodes.size() || parts.size() < 2) return lines;
    if (ring.arrangement == Arrangement::kRing) {
        AddCurves(ring, parts, lines);
    } else if (SitesAreParts(ring, parts)) {
        const float x = ring.area.center().x;
        const auto right = std::find_if(ring.nodes.begin(), ring.nodes.end(),
                                        [x](Vec2 node) { return node.x >= x; });
        const auto slot = static_cast<Slot>(right - ring.nodes.begin());
        lines.push_back({parts[slot], false, slot, {{x, ring.area.min.y}, {x, ring.area.max.y}}});
    } else {
        AddOutlines(ring, parts, lines);
    }
    return lines;
}

std::size_t PartAt(const RingLayout& ring, std::span<const std::size_t> parts, Vec2 p) {
    for (const PartitionLine& line : PartitionLines(ring, parts)) {
        if (line.closed) {
            if (Inside(line.points, p)) return line.part;
            continue;
        }
        // `p` is in this partition if the segment to one of its servers crosses the line an even
        // number of times. Extend the line outwards at both ends for that test.
        std::vector<Vec2> points = line.points;
        const Vec2 ends = points.back() - points.front();
        const bool upright = points.size() == 2;
        const Vec2 first = upright ? ends * -1.0F : points.front() - ring.center;
        const Vec2 last = upright ? ends : points.back() - ring.center;
        points.insert(points.begin(), points.front() + first * 20);
        points.push_back(points.back() + last * 20);
        bool same = true;
        for (std::size_t i = 0; i + 1 < points.size(); ++i) {
            if (SegmentsCross(p, ring.nodes[line.inside], points[i], points[i + 1])) same = !same;
        }
        if (same) return line.part;
        if (!upright) continue;
        const auto other = std::find_if(parts.begin(), parts.end(),
                                        [&](std::size_t part) { return part != line.part; });
        return *other;
    }
    return LargestPart(parts);
}

}  // namespace render::views
