// Positions servers in each of the four arrangements, as large as the area allows,
// and computes link paths and partition outlines.
#include "render/views/stage/ring_layout.h"

#include <algorithm>
#include <cmath>
#include <functional>

namespace render::views {

namespace {

// Disc radii in unscaled pixels: the least that holds three lines of text, and two.
constexpr float kFullLeast = 26;
constexpr float kCompactLeast = 16;
constexpr float kNameAround = 30;  // The space for a name outside a smaller disc.
// With more servers, curved links would be unreadable.
constexpr std::size_t kBentMost = 16;

// The layout of one group of servers, in unscaled pixels relative to the area's top left.
struct Group {
    std::vector<Vec2> points{};
    std::vector<Vec2> outward{};
    float node = 0;  // The disc radius.
};

DetailLevel DetailFor(float node) {
    return node >= kFullLeast      ? DetailLevel::kFull
           : node >= kCompactLeast ? DetailLevel::kCompact
                                   : DetailLevel::kSmall;
}

// Returns the distance that a disc's center keeps from the edge of the area.
float MarginFor(float node) {
    return node * kTimerReach + (node < kCompactLeast ? kNameAround : 6);
}

// Returns the largest disc radius for servers that are `apart` from each other in an area of
// `size`. Discs leave half of that distance to messages, unless their text would become small.
float RadiusFor(float apart, Vec2 size, bool large) {
    const float factor = large ? 1.3F : 1;
    const float readable = 40 * factor;
    const float wanted = Clamp(std::min(size.x, size.y) * 0.102F * factor, readable, 2 * readable);
    return std::min(wanted, std::max(apart * 0.26F * factor, std::min(apart * 0.37F, readable)));
}

// Returns points at equal arc lengths on an ellipse that is `aspect` times as wide as it is high,
// scaled so that they span [-1, 1] on both axes.
std::vector<Vec2> EllipsePoints(std::size_t servers, float aspect) {
    if (servers < 2) return std::vector<Vec2>(servers);
    if (servers == 2)
        return aspect >= 1 ? std::vector<Vec2>{{-1, 0}, {1, 0}}
                           : std::vector<Vec2>{{0, -1}, {0, 1}};
    constexpr std::size_t kSteps = 64;
    const auto at = [&](float step) {
        const float angle = 2 * kPi * step / kSteps;
        return Vec2{std::sin(angle) * aspect, -std::cos(angle)};
    };
    std::array<float, kSteps + 1> length{};
    Vec2 before = at(0);
    for (std::size_t i = 1; i <= kSteps; ++i) {
        const Vec2 here = at(static_cast<float>(i));
        length.at(i) = length.at(i - 1) + Distance(before, here);
        before = here;
    }
    std::vector<Vec2> points;
    Vec2 most{};
    std::size_t step = 0;
    for (std::size_t i = 0; i < servers; ++i) {
        const float wanted = length.back() * static_cast<float>(i) / static_cast<float>(servers);
        while (step + 1 < kSteps && length.at(step + 1) < wanted) ++step;
        const float piece = length.at(step + 1) - length.at(step);
        points.push_back(at(static_cast<float>(step) + (wanted - length.at(step)) / piece));
        most = {std::max(most.x, points.back().x), std::max(most.y, points.back().y)};
    }
    for (Vec2& p : points) p = {p.x / most.x, 2 * (p.y + 1) / (most.y + 1) - 1};
    return points;
}

// Places servers on an ellipse that fills the area, up to an aspect ratio of `stretch`.
Group Ellipse(Vec2 size, std::size_t servers, bool large, float stretch) {
    const auto half_for = [&](float node) {
        const Vec2 half{std::max(size.x / 2 - MarginFor(node), 1.0F),
                        std::max(size.y / 2 - MarginFor(node), 1.0F)};
        return Vec2{std::min(half.x, half.y * stretch), std::min(half.y, half.x * stretch)};
    };
    const Vec2 typical = half_for(kFullLeast);
    const std::vector<Vec2> unit = EllipsePoints(servers, typical.x / typical.y);
    const auto fits = [&](float node) {
        const Vec2 half = half_for(node);
        float apart = 1e6F;
        // In a flat ellipse with few servers, the closest two need not be neighbors.
        const std::size_t compared = servers <= kBentMost ? servers / 2 : 1;
        for (std::size_t i = 0; i < servers; ++i) {
            for (std::size_t ahead = 1; ahead <= compared; ++ahead) {
                const Vec2 step = unit[(i + ahead) % servers] - unit[i];
                apart = std::min(apart, Distance({}, {step.x * half.x, step.y * half.y}));
            }
        }
        return node <= RadiusFor(apart, size, large) &&
               2 * MarginFor(node) < std::min(size.x, size.y);
    };
    // Bisect for the largest radius. The margin jumps at `kCompactLeast`, so search on one side.
    Group group{.node = fits(kCompactLeast) ? kCompactLeast : 1};
    float too_large = group.node == kCompactLeast ? 128 : kCompactLeast;
    for (int i = 0; i < 9; ++i) {
        const float node = (group.node + too_large) / 2;
        (fits(node) ? group.node : too_large) = node;
    }
    const Vec2 half = half_for(group.node);
    for (const Vec2 p : unit) {
        group.points.push_back(size * 0.5F + Vec2{p.x * half.x, p.y * half.y});
        const Vec2 out = servers > 1 ? Vec2{p.x * half.y, p.y * half.x} : Vec2{0, 1};
        group.outward.push_back(out * (1 / Distance({}, out)));
    }
    return group;
}

// A few servers stay close to a circle, unless the area is too low or too narrow for that.
Group RingGroup(Vec2 size, std::size_t servers, bool large) {
    constexpr float kStretchMost = 4;
    const float stretch = std::min(1.1F + 0.12F * static_cast<float>(servers), kStretchMost);
    const Group round = Ellipse(size, servers, large, stretch);
    return round.node >= 1.4F * kFullLeast ? round : Ellipse(size, servers, large, kStretchMost);
}

// Places servers from left to right, wrapping into rows if they would be too small.
Group LineGroup(Vec2 size, std::size_t servers, bool large) {
    constexpr std::size_t kRowsMost = 9;
    Group group;
    for (std::size_t rows = 1; rows <= std::min(kRowsMost, servers) && group.node < kFullLeast;
         ++rows) {
        const std::size_t columns = (servers + rows - 1) / rows;
        const Vec2 cell{std::min((size.x - 12) / static_cast<float>(columns), 190.0F),
                        std::min((size.y - 12) / static_cast<float>(rows), 190.0F)};
        const float node = RadiusFor(std::min(cell.x, cell.y), size, large);
        if (node <= group.node) continue;
        const Vec2 span{cell.x * static_cast<float>(columns - 1),
                        cell.y * static_cast<float>(rows - 1)};
        // A single row sits low, leaving space above for the curved links.
        const float low = rows > 1 ? 0 : std::max(size.y / 2 - 3.4F * node, 0.0F);
        const Vec2 first = (size - span) * 0.5F + Vec2{0, low};
        group = {.node = node};
        for (std::size_t i = 0; i < servers; ++i) {
            const std::size_t row = i / columns;
            group.points.push_back(first + Vec2{cell.x * static_cast<float>(i % columns),
                                                cell.y * static_cast<float>(row)});
            group.outward.push_back({0, 1});
        }
    }
    return group;
}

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
    const std::array groups{RingGroup(half, in_left, layout_options.large),
                            RingGroup(half, servers - in_left, layout_options.large)};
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
    for (const float x : {kGap / 2, size.x / 2 + kGap / 2}) {
        const Vec2 corner = out.area.min + Vec2{x, kGap / 4} * scale;
        out.sites.push_back({corner, corner + half * scale});
    }
}

// Returns the nearest point to `p` that is at least `margin` inside the area.
Vec2 Clamped(const RingLayout& ring, Vec2 p, float margin) {
    const Rect room = ring.area.Inset(margin);
    return {Clamp(p.x, room.min.x, room.max.x), Clamp(p.y, room.min.y, room.max.y)};
}

Vec2 ClampedServer(const RingLayout& ring, Vec2 p) {
    return Clamped(ring, p, ring.node_radius * kTimerReach);
}

}  // namespace

RingLayout LayOutRing(const Rect& area, std::size_t servers, float scale,
                      const RingOptions& layout_options) {
    RingLayout out;
    out.area = area;
    out.center = area.center();
    out.arrangement = layout_options.arrangement;
    const Vec2 size{area.width() / scale, area.height() / scale};
    if (layout_options.arrangement == Arrangement::kSites && servers > 1) {
        PlaceSites(out, size, servers, scale, layout_options);
    } else {
        const bool line = layout_options.arrangement == Arrangement::kLine && servers > 1;
        Group group = (line ? LineGroup : RingGroup)(size, servers, layout_options.large);
        out.node_radius = group.node * scale;
        Vec2 sum{};
        for (const Vec2 p : group.points) {
            out.nodes.push_back(area.min + p * scale);
            sum = sum + out.nodes.back();
        }
        if (servers > 0) out.center = sum * (1 / static_cast<float>(servers));
        out.outward = std::move(group.outward);
    }
    out.detail = DetailFor(out.node_radius / scale);
    if (layout_options.arrangement == Arrangement::kCustom) {
        for (std::size_t i = 0; i < std::min(servers, layout_options.places.size()); ++i) {
            const Vec2 fraction = layout_options.places[i];
            out.nodes[i] = ClampedServer(
                out, area.min + Vec2{fraction.x * area.width(), fraction.y * area.height()});
            out.outward[i] = {0, 1};
        }
    }
    if (layout_options.dragged && *layout_options.dragged < servers) {
        out.nodes[*layout_options.dragged] = ClampedServer(out, layout_options.dragged_to);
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
        const Vec2 at =
            (slot == moved ? ClampedServer(ring, to) : ring.nodes[slot]) - ring.area.min;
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
    // Go diagonally, since there is little space between a server and the edge of the area.
    const Vec2 out = ring.outward[other];
    const Vec2 aslant{out.x - out.y * 2, out.y + out.x * 2};
    return Clamped(ring, ring.nodes[other] + aslant * (ring.node_radius * 1.5F),
                   ring.node_radius * 0.4F);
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
    // Trim less than half at each end, so that the path keeps its direction on a small ring.
    const float margin = std::min(ring.node_radius * 1.36F, length * 0.42F) / length;
    const float start = from < ring.nodes.size() ? margin : 0;
    const float end = to < ring.nodes.size() ? 1 - margin : 1;
    // A section of a parabola is a flatter parabola.
    const float left = end - start;
    return {PointOn(link, start) + right, PointOn(link, end) + right, link.bend * left * left};
}

Lane LaneAround(const RingLayout& ring, Vec2 from, Slot to) {
    const float r = ring.node_radius;
    const auto is_clear = [&](const Lane& lane) {
        for (Slot other = 0; other < ring.nodes.size(); ++other) {
            if (other != to && DistanceTo(lane, ring.nodes[other]) < r * 1.3F) return false;
        }
        return ring.area.Contains(PointOn(lane, 0.5F));
    };
    Lane lane{from, ring.nodes[to]};
    for (const float bend :
         {0.0F, 0.7F, -0.7F, 1.4F, -1.4F, 2.1F, -2.1F, 3.0F, -3.0F, 4.0F, -4.0F}) {
        if (!is_clear({lane.from, lane.to, bend * r})) continue;
        lane.bend = bend * r;
        break;
    }
    // Stop at the timer. A section of a parabola is a flatter parabola.
    float end = 1;
    while (end > 0.1F && Distance(PointOn(lane, end), lane.to) < r * kTimerReach) end -= 0.01F;
    return {from, PointOn(lane, end), lane.bend * end * end};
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

constexpr std::size_t kCurvePoints = 25;

// Returns a curve that enters the ring after slot `first` and leaves it after slot `second`. It
// passes midway between neighbors, and bends inwards to keep clear of the servers that it encloses.
std::vector<Vec2> BorderCurve(const RingLayout& ring, std::size_t first, std::size_t second) {
    const auto gate = [&](std::size_t i) {
        const Vec2 a = ring.nodes[i];
        const Vec2 b = ring.nodes[(i + 1) % ring.nodes.size()];
        const Vec2 middle = Lerp(a, b, 0.5F);
        return Lane{middle, middle - RightOf({a, b}) * (ring.node_radius * 1.7F)};
    };
    const Lane a = gate(first);
    const Lane b = gate(second);
    // A cubic Bézier curve that continues both gates smoothly.
    const auto control = [&](const Lane& end) {
        const float depth = std::min(Distance(a.from, b.from) * 0.45F, ring.node_radius * 1.5F);
        return end.from - DirectionOn(end, 0) * depth;
    };
    const std::array<Vec2, 4> p{a.from, control(a), control(b), b.from};
    std::vector<Vec2> points{Clamped(ring, a.to, 1)};
    for (std::size_t i = 0; i < kCurvePoints; ++i) {
        const float t = static_cast<float>(i) / static_cast<float>(kCurvePoints - 1);
        const Vec2 middle = Lerp(p[1], p[2], t);
        const Vec2 point =
            Lerp(Lerp(Lerp(p[0], p[1], t), middle, t), Lerp(middle, Lerp(p[2], p[3], t), t), t);
        if (Distance(point, points.back()) > 0.5F) points.push_back(point);
    }
    points.push_back(Clamped(ring, b.to, 1));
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
    const float reach = ring.node_radius * 1.6F;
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

float CutFraction(const Lane& lane, std::span<const PartitionLine> lines) {
    float first = 2;
    for (const PartitionLine& line : lines) {
        const std::size_t count = line.points.size();
        for (std::size_t i = 0; i + (line.closed ? 0 : 1) < count; ++i) {
            const Vec2 a = line.points[i];
            const Vec2 b = line.points[(i + 1) % count];
            if (!SegmentsCross(lane.from, lane.to, a, b)) continue;
            const float before = Turn(a, b, lane.from);
            first = std::min(first, before / (before - Turn(a, b, lane.to)));
        }
    }
    return first <= 1 ? first : 0.5F;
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
