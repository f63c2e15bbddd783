// Positions the servers, their labels and the cuts of a partition, and computes the paths of links
// and messages.
#include "render/picture/ring_layout.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <utility>

namespace render::views {

namespace {

// Disc radii in unscaled pixels: the least that holds three lines of text, and two.
constexpr float kFullDetailRadiusMin = 26;
constexpr float kCompactDetailRadiusMin = 16;
constexpr float kOuterNameMargin = 30;  // The space for a name outside a smaller disc.
constexpr float kRadiusForFont = 2.3F;  // The radius that text needs, divided by its font size.
constexpr float kCrampedWidth = 400;    // Of the area, in unscaled pixels.
// With more servers, curved links would be unreadable.
constexpr std::size_t kCurvedLinkServersMax = 16;
// The radius of the first area around a server, and how much larger the second is, divided by the
// disc radius. A server that is in both shows both outlines.
constexpr float kAreaRadiusFactor = 1.31F;
constexpr float kAreaRadiusStep = 0.13F;

DetailLevel DetailFor(float radius) {
    return radius >= kFullDetailRadiusMin      ? DetailLevel::kFull
           : radius >= kCompactDetailRadiusMin ? DetailLevel::kCompact
                                               : DetailLevel::kSmall;
}

// ---- Servers ----

// Returns points at equal arc lengths on an ellipse that is `aspect` times as wide as it is high,
// scaled so that they span [-1, 1] on both axes. REQUIRES: `server_count` > 2.
std::vector<Vec2> EllipsePoints(std::size_t server_count, float aspect) {
    constexpr std::size_t kSteps = 64;
    const auto at = [&](float step) {
        const float angle = 2 * kPi * step / kSteps;
        return Vec2{std::sin(angle) * aspect, -std::cos(angle)};
    };
    std::array<float, kSteps + 1> arc_lengths{};
    Vec2 previous_point = at(0);
    for (std::size_t i = 1; i <= kSteps; ++i) {
        const Vec2 point = at(static_cast<float>(i));
        arc_lengths.at(i) = arc_lengths.at(i - 1) + Distance(previous_point, point);
        previous_point = point;
    }
    std::vector<Vec2> points;
    Vec2 max_extent{};
    std::size_t step = 0;
    for (std::size_t i = 0; i < server_count; ++i) {
        const float target_length =
            arc_lengths.back() * static_cast<float>(i) / static_cast<float>(server_count);
        while (step + 1 < kSteps && arc_lengths.at(step + 1) < target_length) ++step;
        const float segment_length = arc_lengths.at(step + 1) - arc_lengths.at(step);
        points.push_back(
            at(static_cast<float>(step) + (target_length - arc_lengths.at(step)) / segment_length));
        max_extent = {std::max(max_extent.x, points.back().x),
                      std::max(max_extent.y, points.back().y)};
    }
    for (Vec2& p : points) p = {p.x / max_extent.x, 2 * (p.y + 1) / (max_extent.y + 1) - 1};
    return points;
}

// Returns the corners of the largest regular polygon that reaches at most `half` from the center on
// each axis. REQUIRES: `server_count` > 2.
std::vector<Vec2> CirclePoints(std::size_t server_count, Vec2 half) {
    std::vector<Vec2> points;
    Vec2 extent{};
    for (std::size_t i = 0; i < server_count; ++i) {
        const float angle = 2 * kPi * static_cast<float>(i) / static_cast<float>(server_count);
        points.push_back({std::sin(angle), -std::cos(angle)});
        extent = {std::max(extent.x, points.back().x), std::max(extent.y, points.back().y)};
    }
    const float radius = std::min(half.x / extent.x, 2 * half.y / (1 + extent.y));
    for (Vec2& p : points) p = (p + Vec2{0, (1 - extent.y) / 2}) * radius;
    return points;
}

// Returns offsets from the center, at most `half` on each axis, in a shape that is at most
// `stretch` times as long as it is wide.
std::vector<Vec2> RingPoints(std::size_t server_count, Vec2 half, float radius, float stretch) {
    if (server_count == 1) return {Vec2{}};
    if (server_count == 2) {
        const float half_distance = std::min(std::max(half.x, half.y), 3 * radius);
        const Vec2 end = half.x >= half.y ? Vec2{half_distance, 0} : Vec2{0, half_distance};
        return {end * -1, end};
    }
    if (stretch == 1) return CirclePoints(server_count, half);
    half = {std::min(half.x, half.y * stretch), std::min(half.y, half.x * stretch)};
    std::vector<Vec2> points = EllipsePoints(server_count, half.x / half.y);
    for (Vec2& p : points) p = {p.x * half.x, p.y * half.y};
    return points;
}

bool AreApart(const std::vector<Vec2>& points, float spacing) {
    for (std::size_t a = 0; a < points.size(); ++a) {
        for (std::size_t b = a + 1; b < points.size(); ++b) {
            if (Distance(points[a], points[b]) < spacing * 0.999F) return false;
        }
    }
    return true;
}

// Returns the radius up to which a larger disc is worth less room for messages.
float ReadableRadius(const RingSpec& spec) {
    return std::max((spec.prefers_large_discs ? 52.0F : 40.0F) * spec.scale,
                    kRadiusForFont * spec.min_font_size);
}

enum class RingShape { kCircle, kEllipse };

// Returns whether the servers have so little room that labels must stay close to them.
bool IsCramped(const RingSpec& spec) {
    return spec.card_column_width > 0 ||
           (spec.area.width() < kCrampedWidth * spec.scale && !spec.keeps_font_size);
}

// Returns the least distance between the centers of two servers. Messages need room between the
// discs, but not at the cost of the text in them or, if `is_squeezed`, of a label.
float SpacingOf(const RingLayout& ring, const RingSpec& spec, RingShape shape, bool is_squeezed) {
    const float r = ring.node_radius;
    if (r > ReadableRadius(spec) * 1.01F) return 4 * r;
    // On a phone, only the smallest disc that holds a role is worth a shorter link.
    const float size = r / (kFullDetailRadiusMin * spec.scale);
    const bool just_holds_role = size >= 1 && size < 1.06F;
    if (spec.card_column_width > 0 && !is_squeezed)
        return just_holds_role ? 3.6F * r : Clamp(2 * r + 62 * spec.scale, 3.6F * r, 4.2F * r);
    if (spec.card_column_width > 0 || (IsCramped(spec) && shape == RingShape::kCircle))
        return (just_holds_role ? 3.1F : 3.6F) * r;
    const float tight_radius =
        std::max(1.15F * kFullDetailRadiusMin * spec.scale,
                 spec.keeps_font_size ? 1.06F * kRadiusForFont * spec.min_font_size : 0);
    return (r > tight_radius ? 3.5F : 2.9F) * r;
}

// Positions the servers. They leave the fraction `squeeze` of the width and the height to
// labels, and `shift`, from -1 to 1, moves them into that space. Returns false if they are too
// close, or do not fit.
bool PlaceServers(RingLayout& ring, const RingSpec& spec, RingShape shape, Vec2 squeeze = {},
                  Vec2 shift = {}) {
    constexpr float kStretchMax = 4;
    const float r = ring.node_radius;
    const float spacing = SpacingOf(ring, spec, shape, squeeze != Vec2{});
    const Rect bounds{ring.area.min, ring.area.max - Vec2{spec.card_column_width, 0}};
    // A slide is so low that any more than the room for its areas would cost roles and labels.
    const float padding = spec.keeps_font_size && spec.voter_sets.empty()
                              ? std::max(0.12F * r, 6 * spec.scale)
                              : std::max(0.32F * r, 5 * spec.scale);
    const float margin =
        r * kTimerRadiusFactor +
        (ring.detail_level == DetailLevel::kSmall ? kOuterNameMargin * spec.scale : padding);
    const Vec2 max_half_size{bounds.width() / 2 - margin, bounds.height() / 2 - margin};
    const Vec2 half{std::max(max_half_size.x * (1 - squeeze.x), 0.1F),
                    std::max(max_half_size.y * (1 - squeeze.y), 0.1F)};
    const std::size_t server_count = spec.server_count;
    // A few servers stay close to a circle, unless the room is too low or too narrow for that.
    const float preferred_stretch =
        std::min(1.1F + 0.12F * static_cast<float>(server_count), kStretchMax);
    const bool is_circle = shape == RingShape::kCircle;
    std::vector<Vec2> points = RingPoints(server_count, half, r, is_circle ? 1 : preferred_stretch);
    if (!is_circle && !AreApart(points, spacing))
        points = RingPoints(server_count, half, r, kStretchMax);
    Vec2 extent{0.1F, 0.1F};
    for (const Vec2 p : points) extent = {std::max(extent.x, p.x), std::max(extent.y, p.y)};
    const Vec2 slack{std::max(max_half_size.x - extent.x, 0.0F),
                     std::max(max_half_size.y - extent.y, 0.0F)};
    // The ring is in the middle of the whole area, as far as the column for the card allows.
    const float x =
        std::min(shift.x * slack.x + (1 + shift.x) * spec.card_column_width / 2, slack.x);
    const Vec2 center = bounds.center() + Vec2{x, shift.y * slack.y};
    for (std::size_t i = 0; i < server_count; ++i) {
        const Vec2 p = points[i];
        const Vec2 outward = server_count == 1 ? Vec2{0, -1} : Vec2{p.x / extent.x, p.y / extent.y};
        ring.node_centers[i] = center + p;
        ring.outward_directions[i] = outward * (1 / std::max(Distance({}, outward), 1e-3F));
    }
    return max_half_size.x >= 0 && max_half_size.y >= 0 && AreApart(points, spacing);
}

void SetRadius(RingLayout& ring, float radius, const RingSpec& spec) {
    ring.node_radius = radius;
    ring.detail_level = DetailFor(radius / spec.scale);
    ring.label_font_size =
        std::round(Clamp(0.36F * radius, spec.min_font_size, 1.45F * spec.min_font_size));
}

// Positions all servers, with the largest radius that the area allows. Returns the shape of the
// ring: a circle, unless the discs would be too small for their text or every server has a card.
RingShape PlaceLargestServers(RingLayout& ring, const RingSpec& spec) {
    const float readable_radius = ReadableRadius(spec);
    const float side = std::min(ring.area.width(), ring.area.height());
    const auto place = [&](RingShape shape, float min_radius) {
        float radius = Clamp(side * (spec.prefers_large_discs ? 0.13F : 0.102F), readable_radius,
                             2 * readable_radius);
        while (true) {
            SetRadius(ring, radius, spec);
            // On a phone, large discs in a flat ellipse would stand almost in a row.
            const bool is_too_flat = spec.card_column_width > 0 && shape == RingShape::kEllipse &&
                                     radius > 0.165F * side &&
                                     radius > 1.06F * kCompactDetailRadiusMin * spec.scale;
            if (!is_too_flat && PlaceServers(ring, spec, shape)) return true;
            radius = radius > readable_radius ? std::max(radius * 0.95F, readable_radius)
                                              : radius * 0.95F;
            if (radius < min_radius) return false;
        }
    };
    float min_round_radius =
        std::max({0.7F * readable_radius, 1.16F * kFullDetailRadiusMin * spec.scale,
                  (spec.keeps_font_size ? 1 : 0.8F) * kRadiusForFont * spec.min_font_size});
    if (IsCramped(spec)) min_round_radius = kFullDetailRadiusMin * spec.scale;
    if (spec.card_column_width > 0) min_round_radius = kCompactDetailRadiusMin * spec.scale;
    const bool has_cards =
        std::ranges::count(spec.labels, LabelSpec::Kind::kState, &LabelSpec::kind) > 0;
    if (!has_cards && place(RingShape::kCircle, min_round_radius)) return RingShape::kCircle;
    place(RingShape::kEllipse, 1.9F);
    return RingShape::kEllipse;
}

// Returns the nearest point to `p` that is at least `margin` inside the area.
Vec2 Clamped(const RingLayout& ring, Vec2 p, float margin) {
    return NearestIn(ring.area.Inset(margin), p);
}

void PlaceByHand(RingLayout& ring, const RingSpec& spec) {
    for (Slot slot = 0; slot < std::min(spec.server_count, spec.custom_positions.size()); ++slot) {
        const Vec2 place = spec.custom_positions[slot];
        MoveServer(ring, slot,
                   ring.area.min + Vec2{place.x * ring.area.width(), place.y * ring.area.height()});
        ring.outward_directions[slot] = {0, place.y < 0.5F ? -1.0F : 1.0F};
    }
}

// ---- Partitions ----

// Returns a line across the middle of the link between two servers.
Lane CutAcross(const RingLayout& ring, Slot a, Slot b) {
    const Lane link{ring.node_centers[a], ring.node_centers[b]};
    const Vec2 along = DirectionOn(link, 0) * (1.6F * ring.node_radius);
    const Vec2 across{-along.y, along.x};
    return {Clamped(ring, PointOn(link, 0.5F) - across, 2),
            Clamped(ring, PointOn(link, 0.5F) + across, 2)};
}

// Neighbors on the ring, clockwise from `first`, that are on one side of a partition.
struct Arc {
    Slot first = 0;
    std::size_t size = 0;
};

// Returns a line that parts `arc` from the rest of the ring. An end that borders on side
// `open_side` reaches beyond the ring; any other meets the next cut.
Lane CutAround(const RingLayout& ring, const RingSpec& spec, Arc arc, std::size_t open_side) {
    const float r = ring.node_radius;
    const std::size_t count = spec.server_count;
    const auto at = [&](Slot slot) { return ring.node_centers[slot % count]; };
    const Slot before = arc.first + count - 1;
    const Slot after = arc.first + arc.size;
    Lane cut{Lerp(at(before), at(arc.first), 0.5F), Lerp(at(after - 1), at(after), 0.5F)};
    if (arc.size == 1) {
        // The link between its neighbors, which may still work, is twice as far away.
        const float distance = DistanceTo(cut, at(arc.first));
        cut.midpoint_offset = std::max(std::min(2 * distance - 0.4F * r, 2 * r) - distance, 0.0F);
    }
    for (Slot slot = arc.first; slot < after; ++slot) {
        while (DistanceTo(cut, at(slot)) < 1.4F * r && cut.midpoint_offset < 3 * r)
            cut.midpoint_offset += 0.1F * r;
    }
    const auto extend = [&](float end, float direction, Slot neighbor) {
        const Vec2 on_ring = PointOn(cut, end);
        const float step = direction * 0.02F;
        while (spec.partition_sides[neighbor % count] == open_side && std::abs(end) < 2 &&
               Distance(on_ring, PointOn(cut, end)) < 3 * r &&
               ring.area.Inset(4).Contains(PointOn(cut, end + step)))
            end += step;
        return end;
    };
    const float start = extend(0, -1, before);
    const float end = extend(1, 1, after);
    return {PointOn(cut, start), PointOn(cut, end),
            cut.midpoint_offset * (end - start) * (end - start)};
}

// Returns the straight pieces of a layout's cuts, each prolonged by `reach` pixels at both ends.
using Segments = std::vector<std::pair<Vec2, Vec2>>;
Segments SegmentsOfCuts(const RingLayout& ring, float reach = 0) {
    // An odd number, since a line through a corner on the axis of symmetry would cross no piece.
    constexpr int kPieces = 5;
    Segments segments;
    for (const Lane& cut : ring.cuts) {
        for (int i = 0; i < kPieces; ++i) {
            segments.emplace_back(PointOn(cut, static_cast<float>(i) / kPieces),
                                  PointOn(cut, static_cast<float>(i + 1) / kPieces));
        }
        if (reach == 0) continue;
        segments.emplace_back(cut.from, cut.from - DirectionOn(cut, 0) * reach);
        segments.emplace_back(cut.to, cut.to + DirectionOn(cut, 1) * reach);
    }
    return segments;
}

// Returns whether one of `cuts` touches `box`, or parts it from the server at `node`.
bool IsCutOff(const Segments& cuts, const Rect& box, Vec2 node) {
    return std::ranges::any_of(cuts, [&](const auto& cut) {
        return ClipSegment(cut.first, cut.second, box.Inset(-3)) ||
               SegmentsCross(cut.first, cut.second, node, box.center());
    });
}

bool LiesOnLink(const RingLayout& ring, const RingSpec& spec, const Rect& box) {
    const std::vector<std::size_t>& sides = spec.partition_sides;
    for (Slot a = 0; a < spec.server_count; ++a) {
        for (Slot b = a + 1; b < spec.server_count; ++b) {
            if ((sides.empty() || sides[a] == sides[b]) &&
                ClipSegment(ring.node_centers[a], ring.node_centers[b], box))
                return true;
        }
    }
    return false;
}

bool TouchesOutline(const std::vector<Outline>& area, const Rect& box) {
    return std::ranges::any_of(area, [&](const Outline& outline) {
        for (std::size_t i = 0; i < outline.size(); i += 2) {
            if (ClipSegment(outline[i], outline[(i + 2) % outline.size()], box)) return true;
        }
        return false;
    });
}

// Returns what it costs that `box` lies on a link, or so near one that messages would pass over it.
float LinkCost(const RingLayout& ring, const RingSpec& spec, const Rect& box) {
    if (spec.server_count > kCurvedLinkServersMax ||
        !LiesOnLink(ring, spec, box.Inset(-0.75F * ring.node_radius)))
        return 0;
    return ring.area.height() * (LiesOnLink(ring, spec, box) ? 4 : 2);
}

// Returns the box with the lowest cost among those of `size` on a grid over `area`; nullopt if each
// costs `kNoPlace`. `cost_of` also gets the lowest cost so far, so that it can give up early.
constexpr float kNoPlace = std::numeric_limits<float>::max();
std::optional<Rect> CheapestPlace(const Rect& area, Vec2 size, const auto& cost_of) {
    constexpr int kSteps = 32;
    const Rect corners = Rect{area.min, area.max - size}.Inset(3);
    float best_cost = kNoPlace;
    std::optional<Rect> best_box;
    for (int row = 0; row <= kSteps; ++row) {
        for (int column = 0; column <= kSteps; ++column) {
            const Vec2 offset{corners.width() * static_cast<float>(column),
                              corners.height() * static_cast<float>(row)};
            const Vec2 corner = corners.min + offset * (1.0F / kSteps);
            const float cost = cost_of(Rect{corner, corner + size}, best_cost);
            if (cost >= best_cost) continue;
            best_cost = cost;
            best_box = {corner, corner + size};
        }
    }
    return best_box;
}

// Gives label `index` the place with the lowest `cost_of`, which is as for `CheapestPlace`. It
// covers links, or takes the place of optional labels, only if it must.
void PlaceFreely(RingLayout& ring, const RingSpec& spec, std::size_t index, Vec2 size_in_ems,
                 const auto& cost_of) {
    RingLayout required = ring;
    Segments card_lines;
    for (std::size_t i = 0; i < spec.labels.size(); ++i) {
        const std::optional<Rect>& box = ring.label_boxes[i];
        const Vec2 node = ring.node_centers[spec.labels[i].server_slot];
        if (!box || !spec.labels[i].is_beside_server()) continue;
        if (spec.labels[i].is_optional) required.label_boxes[i].reset();
        card_lines.emplace_back(node, NearestIn(*box, node));
    }
    const auto total_cost = [&](const Rect& box, float best_cost) {
        if (!IsFree(required, box)) return kNoPlace;
        const float cost = cost_of(box, best_cost);
        if (cost >= best_cost || IsCutOff(card_lines, box, box.center())) return kNoPlace;
        return cost + (IsFree(ring, box) ? 0 : ring.area.height()) + LinkCost(ring, spec, box);
    };
    const auto place = CheapestPlace(ring.area, size_in_ems * ring.label_font_size, total_cost);
    for (std::optional<Rect>& other : ring.label_boxes) {
        if (place && other && other->Overlaps(place->Inset(-2))) other.reset();
    }
    ring.label_boxes[index] = place;
}

// Places heading `index` on its side, as near to the side's outer edge as there is room.
void PlaceHeading(RingLayout& ring, const RingSpec& spec, std::size_t index, Vec2 size_in_ems) {
    const Segments cuts = SegmentsOfCuts(ring, ring.cuts.size() == 1 ? ring.area.width() : 0);
    std::vector<Vec2> members;
    Vec2 sum{};
    for (Slot slot = 0; slot < spec.server_count; ++slot) {
        if (spec.partition_sides[slot] != spec.labels[index].server_slot) continue;
        members.push_back(ring.node_centers[slot]);
        sum =
            sum + ring.node_centers[slot] + ring.outward_directions[slot] * (2 * ring.node_radius);
    }
    const Vec2 middle = sum * (1 / static_cast<float>(members.size()));
    PlaceFreely(ring, spec, index, size_in_ems, [&](const Rect& box, float best_cost) {
        const auto distance = [&](Vec2 point) { return Distance(point, box.center()); };
        const Vec2 nearest = *std::ranges::min_element(members, {}, distance);
        float cost = distance(nearest) + distance(middle) / 2;
        if (cost >= best_cost || IsCutOff(cuts, box, box.center())) return kNoPlace;
        // Right beside a server, it would read as that server's caption.
        if (Distance(nearest, NearestIn(box, nearest)) < 1.7F * ring.node_radius)
            cost += ring.node_radius * 2;
        const auto crosses_box = [&](const auto& area) { return TouchesOutline(area, box); };
        if (std::ranges::any_of(ring.areas, crosses_box)) cost += ring.area.height() / 2;
        const bool is_away_from_side =
            IsCutOff(cuts, box, nearest) ||
            (ring.cuts.size() > 1 &&
             *std::ranges::min_element(ring.node_centers, {}, distance) != nearest);
        if (!is_away_from_side) return cost;
        // Only a letter then says which side it is about.
        return ring.needs_side_letters ? cost + 8 * ring.area.height() : kNoPlace;
    });
}

// Places label `index` on the outline of its area, if possible away from the other area.
void PlaceAreaName(RingLayout& ring, const RingSpec& spec, std::size_t index) {
    const LabelSpec& label = spec.labels[index];
    const Segments cuts = SegmentsOfCuts(ring);
    PlaceFreely(ring, spec, index, label.size_in_ems, [&](const Rect& box, float /*best_cost*/) {
        if (!TouchesOutline(ring.areas[label.id], box.Inset(-2)) ||
            IsCutOff(cuts, box, box.center()))
            return kNoPlace;
        float cost = Distance(box.center(), ring.node_centers[label.server_slot]);
        for (std::size_t other = 0; other < ring.areas.size(); ++other) {
            if (other != label.id && (TouchesOutline(ring.areas[other], box.Inset(-4)) ||
                                      Encloses(ring.areas[other].front(), box.center())))
                cost += 3 * ring.area.height();
        }
        return cost;
    });
}

// ---- Labels ----

// Places captions and cards, each in the free place that is closest to its server's outside.
class LabelPlacer {
  public:
    LabelPlacer(RingLayout& ring, const RingSpec& spec, bool avoids_links)
        : ring_(ring),
          spec_(spec),
          bounds_(ring.area.Inset(3)),
          avoids_links_(avoids_links),
          cuts_(avoids_links ? SegmentsOfCuts(ring) : Segments()) {}

    // Returns whether all that are not optional found a place, and with `requires_optional` those
    // as well. Unless `allow_partial`, stops at the first that does not.
    bool PlaceAll(bool requires_optional, bool allow_partial = false) {
        const std::vector<LabelSpec>& labels = spec_.labels;
        ring_.label_boxes.assign(labels.size(), std::nullopt);
        bool placed_all = true;
        for (std::size_t i = 0; i < labels.size() && (placed_all || allow_partial); ++i) {
            if (!labels[i].is_beside_server() || (labels[i].is_optional && !requires_optional))
                continue;
            ring_.label_boxes[i] = Place(labels[i]);
            placed_all = placed_all && ring_.label_boxes[i];
        }
        for (std::size_t i = 0; i < labels.size() && placed_all && !requires_optional; ++i) {
            if (labels[i].is_beside_server() && labels[i].is_optional)
                ring_.label_boxes[i] = Place(labels[i]);
        }

        return placed_all;
    }

  private:
    // On a phone, a label on a cut would be among the messages that stop there. It then stands
    // outside the ring if it can, even if its line has to cross the cut.
    std::optional<Rect> Place(const LabelSpec& label) {
        const bool seeks_outside = !avoids_links_ && IsCramped(spec_) && !ring_.cuts.empty();
        const std::optional<Rect> box =
            PlaceOff(seeks_outside ? SegmentsOfCuts(ring_) : Segments(), label);
        return box || !seeks_outside ? box : PlaceOff({}, label);
    }

    // Returns the nearest free place. If there are `cuts`, it touches neither them nor a link.
    std::optional<Rect> PlaceOff(const Segments& cuts, const LabelSpec& label) {
        constexpr int kDirections = 24;
        const bool is_caption = label.kind == LabelSpec::Kind::kCaption;
        const Vec2 node = ring_.node_centers[label.server_slot];
        const Vec2 outward = ring_.outward_directions[label.server_slot];
        const Vec2 half = label.size_in_ems * (ring_.label_font_size / 2);
        if (2 * half.x > bounds_.width() || 2 * half.y > bounds_.height()) return std::nullopt;
        for (int step = 0; step < (is_caption ? 1 : 4); ++step) {
            const float gap =
                ring_.node_radius * (spec_.voter_sets.empty() || IsCramped(spec_)
                                         ? kTimerRadiusFactor + 0.08F
                                         : kAreaRadiusFactor + 1.5F * kAreaRadiusStep) +
                (is_caption ? 0 : 0.8F + 1.7F * static_cast<float>(step)) * ring_.label_font_size;
            for (int i = 0; i < kDirections; ++i) {
                // Alternate between turning right and left, by growing angles.
                const int turn = i % 2 == 0 ? -i / 2 : (i + 1) / 2;
                const Vec2 direction = Rotated(outward, {}, static_cast<float>(turn) / kDirections);
                // The box touches the circle with a corner, or near an axis with a side.
                const Vec2 center =
                    NearestIn({bounds_.min + half, bounds_.max - half},
                              node + direction * gap +
                                  Vec2{Clamp(3 * direction.x, -1.0F, 1.0F) * half.x,
                                       Clamp(3 * direction.y, -1.0F, 1.0F) * half.y});
                const Rect box{center - half, center + half};
                if (!IsFree(ring_, box) || !IsUnambiguous(label.server_slot, box, is_caption))
                    continue;
                if (!cuts.empty() && (IsCutOff(cuts, box, center) || LiesOnLink(ring_, spec_, box)))
                    continue;
                if (!is_caption) lines_.emplace_back(node, NearestIn(box, node));
                return box;
            }
        }
        return std::nullopt;
    }

    // Returns whether a label in `box` clearly belongs to server `slot`, and no line runs through
    // it.
    [[nodiscard]] bool IsUnambiguous(Slot slot, const Rect& box, bool is_caption) const {
        const Vec2 node = ring_.node_centers[slot];
        const Vec2 end = NearestIn(box, node);
        const Vec2 offset = box.center() - node;
        const Vec2 outward = ring_.outward_directions[slot];
        const bool faces_inward = Dot(offset, outward) < -0.6F * Distance({}, offset);
        if (avoids_links_ && faces_inward && spec_.server_count > 2) return false;
        for (Slot a = 0; a < spec_.server_count; ++a) {
            const Vec2 other = ring_.node_centers[a];
            const bool is_ambiguous =
                is_caption
                    ? Distance(other, NearestIn(box, other)) < 1.25F * Distance(node, end)
                    : DistanceToSegment(other, node, end) < ring_.node_radius * kTimerRadiusFactor;
            if (a != slot && is_ambiguous) return false;
        }
        // On a phone, messages are large compared with the ring, and would pass over a card.
        const float margin =
            spec_.card_column_width > 0 && !is_caption ? 0.6F * ring_.node_radius : 0;
        if (IsCutOff(cuts_, box, node) ||
            (avoids_links_ && LiesOnLink(ring_, spec_, box.Inset(-margin))))
            return false;
        const auto crosses = [&](const auto& line) {
            return ClipSegment(line.first, line.second, box).has_value();
        };
        const auto in_between = [&](const std::optional<Rect>& other) {
            return other && ClipSegment(node, end, *other);
        };
        return std::ranges::none_of(lines_, crosses) &&
               std::ranges::none_of(ring_.label_boxes, in_between);
    }

    RingLayout& ring_;
    const RingSpec& spec_;
    const Rect bounds_;
    const bool avoids_links_;
    const Segments cuts_;
    Segments lines_{};  // From servers to their cards.
};

// Returns the direction in which the servers make the most room for the cards.
Vec2 AwayFromCards(const RingLayout& ring, const RingSpec& spec) {
    Vec2 sum{};
    for (const LabelSpec& label : spec.labels) {
        if (label.kind == LabelSpec::Kind::kState || label.kind == LabelSpec::Kind::kClient)
            sum = sum - ring.outward_directions[label.server_slot];
    }
    return {Clamp(2 * sum.x, -1.0F, 1.0F), Clamp(2 * sum.y, -1.0F, 1.0F)};
}

// What an attempt to place the labels insists on.
struct Attempt {
    bool requires_optional = false;  // Optional labels get a place too.
    bool avoids_links = false;       // No label lies on a link.
    float radius_factor = 1;         // The fraction of the largest radius.
    float font_factor = 1;           // The fraction of the usual font size.
};

// Moves the servers together until the labels fit. Returns false if they never do.
bool SqueezeForLabels(RingLayout& ring, const RingSpec& spec, const Attempt& attempt,
                      RingShape shape) {
    constexpr auto kSqueezes = std::to_array<Vec2>({{0, 0},
                                                    {0.12F, 0},
                                                    {0, 0.14F},
                                                    {0.25F, 0},
                                                    {0.12F, 0.14F},
                                                    {0.4F, 0},
                                                    {0.25F, 0.14F},
                                                    {0, 0.3F},
                                                    {0.4F, 0.14F},
                                                    {0.25F, 0.3F},
                                                    {0.55F, 0},
                                                    {0, 0.5F},
                                                    {0.55F, 0.25F}});
    const auto fits = [&](Vec2 squeeze, Vec2 shift) {
        if (!PlaceServers(ring, spec, shape, squeeze, shift)) return false;
        PlaceCuts(ring, spec);
        return LabelPlacer(ring, spec, attempt.avoids_links).PlaceAll(attempt.requires_optional);
    };
    return std::ranges::any_of(kSqueezes, [&](Vec2 squeeze) {
        if (fits(squeeze, {})) return true;
        const Vec2 shift = AwayFromCards(ring, spec);
        return shift != Vec2{} && fits(squeeze, shift);
    });
}

// Makes the servers as large, and as far apart, as the captions and cards of `spec` allow.
RingLayout MakeRoomForLabels(const RingSpec& spec) {
    // In the order of preference.
    constexpr auto kAttempts = std::to_array<Attempt>({{true, true},
                                                       {true, true, 0.94F},
                                                       {false, true},
                                                       {false, true, 0.9F},
                                                       {false, true, 0.8F},
                                                       {false, true, 0.8F, 0.88F},
                                                       {false, true, 0.7F, 0.88F},
                                                       {false, false, 0.9F},
                                                       {false, false, 0.8F, 0.88F},
                                                       {false, false, 0.7F, 0.8F},
                                                       {false, false, 0.58F, 0.72F}});

    RingLayout ring{.area = spec.area, .hyperlink_area = spec.hyperlink_area};
    ring.node_centers.resize(spec.server_count);
    ring.outward_directions.resize(spec.server_count);
    const RingShape shape = PlaceLargestServers(ring, spec);
    if (spec.arrangement == Arrangement::kCustom) {
        PlaceByHand(ring, spec);
        return ring;
    }
    RingLayout largest_layout = ring;
    const auto succeeds = [&](const Attempt& attempt, float min_radius) {
        SetRadius(ring,
                  std::min(std::max(largest_layout.node_radius * attempt.radius_factor,
                                    min_radius * 1.001F),
                           largest_layout.node_radius),
                  spec);
        ring.label_font_size = std::round(ring.label_font_size * attempt.font_factor);
        if (SqueezeForLabels(ring, spec, attempt, shape)) return true;
        // A circle is given up only for a label that must be shown, and only after it has shrunk.
        return shape == RingShape::kCircle &&
               attempt.radius_factor <= (IsCramped(spec) ? 0.7F : 0.9F) &&
               !std::ranges::all_of(spec.labels, &LabelSpec::is_optional) &&
               SqueezeForLabels(ring, spec, attempt, RingShape::kEllipse);
    };
    for (Attempt attempt : kAttempts) {
        attempt.font_factor = 1;
        if (spec.keeps_font_size && largest_layout.detail_level == DetailLevel::kFull &&
            succeeds(attempt, kRadiusForFont * spec.min_font_size))
            return ring;
    }
    for (const Attempt& attempt : kAttempts) {
        if (largest_layout.detail_level == DetailLevel::kSmall) break;
        // Only the last attempt takes text out of the discs.
        const bool keeps_full_detail =
            largest_layout.detail_level == DetailLevel::kFull && &attempt != &kAttempts.back();
        if (succeeds(attempt, (keeps_full_detail ? kFullDetailRadiusMin : kCompactDetailRadiusMin) *
                                  spec.scale))
            return ring;
    }
    largest_layout.label_font_size = ring.label_font_size;
    return largest_layout;
}

}  // namespace

RingLayout LayOutRing(const RingSpec& spec) {
    using enum LabelSpec::Kind;
    RingSpec lasting = spec;
    lasting.partition_sides.clear();
    lasting.voter_sets.clear();
    lasting.labels.clear();
    const bool reserves_captions = std::cmp_equal(
        std::ranges::count(spec.labels, kCaption, &LabelSpec::kind), spec.server_count);
    for (const LabelSpec& label : spec.labels) {
        if (label.kind == kState) lasting.labels.push_back(label);
        if (label.kind == kCaption && reserves_captions)
            lasting.labels.push_back(
                {kCaption, label.id, label.server_slot, kCaptionReservedSize, true});
    }
    RingLayout ring = WithLabels(MakeRoomForLabels(lasting), spec, true);
    return HasAllLabels(ring, spec) ? ring : WithLabels(MakeRoomForLabels(spec), spec, true);
}

RingLayout LayOutAlike(const RingSpec& spec, std::vector<RingSpec> others) {
    std::erase_if(others, [&](const RingSpec& other) { return !DifferOnlyInLabels(other, spec); });
    std::vector<RingLayout> candidates;
    for (const RingSpec& other : others) candidates.push_back(MakeRoomForLabels(other));
    for (const bool allow_on_links : {false, true}) {
        for (const RingLayout& candidate : candidates) {
            const auto acceptable = [&](const RingSpec& other) {
                return HasAllLabels(WithLabels(candidate, other, allow_on_links), other);
            };
            if (acceptable(spec) && std::ranges::all_of(others, acceptable))
                return WithLabels(candidate, spec, allow_on_links);
        }
    }
    return LayOutRing(spec);
}

bool DifferOnlyInLabels(RingSpec a, const RingSpec& b) {
    a.labels = b.labels;
    a.partition_sides = b.partition_sides;
    a.has_areas = b.has_areas;
    a.voter_sets = b.voter_sets;
    return a == b;
}

RingLayout WithLabels(RingLayout ring, const RingSpec& spec, bool allow_on_links) {
    PlaceCuts(ring, spec);
    PlaceAreas(ring, spec);
    const auto fit = [&](bool requires_optional) {
        return LabelPlacer(ring, spec, spec.server_count <= kCurvedLinkServersMax)
            .PlaceAll(requires_optional);
    };
    // The column for a message's card is used only if the labels have no other place.
    ring.area.max.x -= spec.card_column_width;
    const bool fits_beside_column = spec.card_column_width > 0 && fit(false);
    ring.area = spec.area;
    if (!fits_beside_column && !fit(true) && !fit(false) && allow_on_links)
        LabelPlacer(ring, spec, false).PlaceAll(false, true);
    for (std::size_t i = 0; i < spec.labels.size(); ++i) {
        if (spec.labels[i].kind == LabelSpec::Kind::kAreaName) PlaceAreaName(ring, spec, i);
        if (spec.labels[i].kind != LabelSpec::Kind::kHeading) continue;
        const Vec2 size = spec.labels[i].size_in_ems;
        PlaceHeading(ring, spec, i, size);
        // Its first line alone is better than nothing.
        if (!ring.label_boxes[i]) PlaceHeading(ring, spec, i, {size.x, 1.1F});
    }
    return ring;
}

bool HasAllLabels(const RingLayout& ring, const RingSpec& spec) {
    for (std::size_t i = 0; i < spec.labels.size(); ++i) {
        const LabelSpec& label = spec.labels[i];
        if (!ring.label_boxes[i] && !label.is_optional && label.is_beside_server()) return false;
    }
    return true;
}

bool IsFree(const RingLayout& ring, const Rect& box) {
    const auto covers_label = [padded = box.Inset(-2)](const std::optional<Rect>& other) {
        return other && other->Overlaps(padded);
    };
    const auto covers_server = [&](Vec2 node) {
        // The letter of its side is at its upper left.
        const Vec2 letter = node - Vec2{0.86F, 0.86F} * ring.node_radius;
        return Distance(node, NearestIn(box, node)) < ring.node_radius * kTimerRadiusFactor ||
               (ring.needs_side_letters &&
                box.Inset(-0.4F * ring.label_font_size).Contains(letter));
    };
    return ring.area.Contains(box.min) && ring.area.Contains(box.max) &&
           !ring.hyperlink_area.Overlaps(box) && !ring.card_box.Overlaps(box.Inset(-2)) &&
           std::ranges::none_of(ring.label_boxes, covers_label) &&
           std::ranges::none_of(ring.node_centers, covers_server);
}

void PlaceCuts(RingLayout& ring, const RingSpec& spec) {
    const std::vector<std::size_t>& sides = spec.partition_sides;
    const std::size_t count = sides.size();
    std::map<std::size_t, std::vector<Arc>> arcs_by_side;
    for (Slot slot = 0; slot < count; ++slot) {
        if (sides[slot] == sides[(slot + count - 1) % count]) continue;
        Arc& arc = arcs_by_side[sides[slot]].emplace_back(Arc{slot});
        while (sides[(slot + arc.size) % count] == sides[slot]) arc.size += 1;
    }
    ring.cuts.clear();
    ring.needs_side_letters = false;
    if (arcs_by_side.empty()) return;
    // Cutting the others off from this side takes the fewest and the shortest lines.
    const auto open = std::ranges::max_element(arcs_by_side, {}, [&](const auto& side) {
        return std::pair(side.second.size(), std::ranges::count(sides, side.first));
    });
    const bool is_placed_by_hand = spec.arrangement == Arrangement::kCustom;
    ring.needs_side_letters = is_placed_by_hand || open->second.size() > 1;
    for (const auto& [side, arcs] : arcs_by_side) {
        if (side == open->first) continue;
        if (count > 2 && !is_placed_by_hand) {
            for (const Arc arc : arcs) ring.cuts.push_back(CutAround(ring, spec, arc, open->first));
            continue;
        }
        // Without a ring, a side is cut off at its shortest link to another.
        std::map<float, Lane> cuts_by_length;
        for (Slot a = 0; a < count; ++a) {
            for (Slot b = 0; b < count && sides[a] == side; ++b) {
                const float length = Distance(ring.node_centers[a], ring.node_centers[b]);
                if (sides[b] != side) cuts_by_length.emplace(length, CutAcross(ring, a, b));
            }
        }
        ring.cuts.push_back(cuts_by_length.begin()->second);
    }
}

void PlaceAreas(RingLayout& ring, const RingSpec& spec) {
    const float r = ring.node_radius;
    std::vector<Obstacle> cut_points;
    const auto add_area = [&](float radius, const auto& is_member) {
        std::vector<Vec2> members;
        std::vector<Obstacle> obstacles = cut_points;
        for (Slot slot = 0; slot < spec.server_count; ++slot) {
            if (is_member(slot)) {
                members.push_back(ring.node_centers[slot]);
            } else {
                obstacles.push_back({ring.node_centers[slot], kAreaRadiusFactor * r});
            }
        }
        // An area around a lone server would look like the halo of the server in focus.
        const bool is_omitted = members.size() < (spec.voter_sets.empty() ? 2U : 1U);
        ring.areas.push_back(is_omitted ? std::vector<Outline>{}
                                        : OutlinesAround(members, radius, obstacles));
    };
    ring.areas.clear();
    for (const std::vector<Slot>& voters : spec.voter_sets) {
        add_area(r * (kAreaRadiusFactor + kAreaRadiusStep * static_cast<float>(ring.areas.size())),
                 [&](Slot slot) { return std::ranges::count(voters, slot) > 0; });
    }
    if (!spec.has_areas || !ring.areas.empty() || ring.needs_side_letters) return;
    for (const Lane& cut : ring.cuts) {
        for (const Vec2 point : PointsOf(cut)) cut_points.push_back({point, 0.18F * r});
    }
    for (Slot side = 0; side < spec.partition_sides.size(); ++side) {
        add_area(kAreaRadiusFactor * r,
                 [&](Slot slot) { return spec.partition_sides[slot] == side; });
        if (ring.areas.back().size() > 1) {
            ring.areas.clear();
            break;
        }
    }
}

float ApparentDistance(const RingLayout& ring, Vec2 point, const Rect& box) {
    const Vec2 end = NearestIn(box, point);
    const bool is_behind_server = std::ranges::any_of(ring.node_centers, [&](Vec2 server) {
        const float distance = DistanceToSegment(server, point, end);
        return distance < std::min(ring.node_radius, Distance(server, point) - 1);
    });
    return Distance(point, end) + (is_behind_server ? 2 * ring.node_radius : 0);
}

std::optional<Rect> FreePlaceNear(const RingLayout& ring, const RingSpec& spec, Vec2 size,
                                  Vec2 point, const Rect& avoided) {
    const Segments cuts = SegmentsOfCuts(ring);
    return CheapestPlace(ring.area, size, [&](const Rect& box, float best_cost) {
        const float cost = ApparentDistance(ring, point, box) + Distance(point, box.center()) / 4;
        if (cost >= best_cost || box.Overlaps(avoided) || !IsFree(ring, box)) return kNoPlace;
        if (spec.server_count <= kCurvedLinkServersMax &&
            LiesOnLink(ring, spec, box.Inset(-ring.node_radius / 2)))
            return kNoPlace;
        return cost + (IsCutOff(cuts, box, box.center()) ? ring.area.height() : 0);
    });
}

std::vector<Vec2> SpreadBoxes(const RingLayout& ring, std::span<const Rect> boxes,
                              std::span<const Rect> texts) {
    constexpr int kRounds = 12;
    constexpr float kGap = 2;
    // Returns how far `a` must move, straight away from the center of `b`, to leave it.
    const auto way_out = [](const Rect& a, const Rect& b) {
        // The small offset gives boxes with the same center a direction.
        const Vec2 apart = a.center() - b.center() + Vec2{0.02F, 0.01F};
        const float share =
            std::max({std::abs(apart.x) / ((a.width() + b.width()) / 2 + kGap),
                      std::abs(apart.y) / ((a.height() + b.height()) / 2 + kGap), 1e-4F});
        return apart * (1 / std::min(share, 1.0F) - 1);
    };
    std::vector<Vec2> offsets(boxes.size());
    const auto box_at = [&](std::size_t i) {
        return Rect{boxes[i].min + offsets[i], boxes[i].max + offsets[i]};
    };
    for (int round = 0; round < kRounds; ++round) {
        for (std::size_t i = 0; i < boxes.size(); ++i) {
            for (std::size_t other = 0; other < i; ++other) {
                const Vec2 push = way_out(box_at(i), box_at(other)) * 0.5F;
                offsets[i] = offsets[i] + push;
                offsets[other] = offsets[other] - push;
            }
        }
        for (std::size_t i = 0; i < boxes.size(); ++i) {
            for (const Rect& text : texts) offsets[i] = offsets[i] + way_out(box_at(i), text);
            for (const Vec2 server : ring.node_centers) {
                const Vec2 away = NearestIn(box_at(i), server) - server;
                const float distance = Distance({}, away);
                if (distance > 0 && distance < ring.node_radius + kGap)
                    offsets[i] = offsets[i] + away * ((ring.node_radius + kGap) / distance - 1);
            }
        }
    }
    return offsets;
}

void MoveServer(RingLayout& ring, Slot slot, Vec2 to) {
    ring.node_centers[slot] = Clamped(ring, to, ring.node_radius * kTimerRadiusFactor);
    ring.has_curved_links = ring.node_centers.size() <= kCurvedLinkServersMax;
}

std::vector<Vec2> ManualPositions(const RingLayout& ring) {
    std::vector<Vec2> places;
    for (const Vec2 node : ring.node_centers) {
        const Vec2 at = node - ring.area.min;
        places.push_back(
            {at.x / std::max(ring.area.width(), 1.0F), at.y / std::max(ring.area.height(), 1.0F)});
    }
    return places;
}

// ---- Paths ----

namespace {

// Returns the unit normal to the right of the direction of travel.
Vec2 RightOf(const Lane& lane) {
    const float length = std::max(Distance(lane.from, lane.to), 1e-3F);
    return {-(lane.to.y - lane.from.y) / length, (lane.to.x - lane.from.x) / length};
}

// Returns the position of a non-server endpoint: next to server `other`, away from the rest.
Vec2 OutsideOf(const RingLayout& ring, Slot other) {
    if (other >= ring.node_centers.size()) return ring.area.center();
    // Go diagonally, since there is little space between a server and the edge of the area.
    const Vec2 outward = ring.outward_directions[other];
    const Vec2 diagonal{outward.x - outward.y * 2, outward.y + outward.x * 2};
    return Clamped(ring, ring.node_centers[other] + diagonal * (ring.node_radius * 1.6F),
                   ring.node_radius * 0.4F);
}

Vec2 CenterOf(const RingLayout& ring, Slot slot, Slot other) {
    return slot < ring.node_centers.size() ? ring.node_centers[slot] : OutsideOf(ring, other);
}

// Returns the `Lane::midpoint_offset` that takes a link around servers in its way; 0 if there are
// none.
float BendOf(const RingLayout& ring, Slot from, Slot to) {
    const std::size_t count = ring.node_centers.size();
    if (!ring.has_curved_links || from >= count || to >= count || from == to) return 0;
    if (from > to) return -BendOf(ring, to, from);
    const Lane link{ring.node_centers[from], ring.node_centers[to]};
    const Vec2 right = RightOf(link);
    float obstacle_count = 0;
    float obstacle_side = 0;
    for (Slot other = 0; other < count; ++other) {
        const Vec2 node = ring.node_centers[other];
        if (other == from || other == to || DistanceTo(link, node) > ring.node_radius * 1.3F) {
            continue;
        }
        obstacle_side += Dot(node - link.from, right);
        obstacle_count += 1;
    }
    if (obstacle_count == 0) return 0;
    const float height = ring.node_radius * (1.75F + 1.0F * (obstacle_count - 1));
    // Bend away from them. If they are exactly in line, bend up, or else left.
    const bool in_line = std::abs(obstacle_side) < ring.node_radius * 0.1F;
    const bool upwards = right.y < -0.1F || (std::abs(right.y) <= 0.1F && right.x < 0);
    const float direction = (in_line ? upwards : obstacle_side < 0) ? 1.0F : -1.0F;
    const float peak = Lerp(link.from, link.to, 0.5F).y + right.y * direction * height;
    const float overshoot = ring.area.min.y + ring.node_radius * 0.3F - peak;
    return direction *
           (overshoot > 0 ? std::max(height - overshoot, ring.node_radius * 1.5F) : height);
}

}  // namespace

Vec2 PointOn(const Lane& lane, float fraction) {
    const Vec2 straight = Lerp(lane.from, lane.to, fraction);
    if (lane.midpoint_offset == 0) return straight;
    return straight + RightOf(lane) * (4 * lane.midpoint_offset * fraction * (1 - fraction));
}

Vec2 DirectionOn(const Lane& lane, float fraction) {
    const Vec2 along =
        lane.to - lane.from + RightOf(lane) * (4 * lane.midpoint_offset * (1 - 2 * fraction));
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
    return {ring.node_centers[a], ring.node_centers[b], BendOf(ring, a, b)};
}

Lane LaneOf(const RingLayout& ring, Slot from, Slot to) {
    const Lane link{CenterOf(ring, from, to), CenterOf(ring, to, from), BendOf(ring, from, to)};
    const float length = Distance(link.from, link.to);
    if (length <= 0) return link;
    const Vec2 right = RightOf(link) * (ring.node_radius * kLaneShift);
    // Trim less than half at each end, so that the path keeps its direction on a small ring.
    const float margin = std::min(ring.node_radius * 1.4F, length * 0.42F) / length;
    const float start = from < ring.node_centers.size() ? margin : 0;
    const float end = to < ring.node_centers.size() ? 1 - margin : 1;
    // A section of a parabola is a flatter parabola.
    const float remaining_fraction = end - start;
    return {PointOn(link, start) + right, PointOn(link, end) + right,
            link.midpoint_offset * remaining_fraction * remaining_fraction};
}

float EasedProgress(float progress) {
    // Eases in and out, and is monotonic: x - a sin(2 pi x) has positive slope for a < 1/(2 pi).
    constexpr float kTau = 6.2831853F;
    const float fraction = Clamp(progress, 0.0F, 1.0F);
    return fraction - 0.08F * std::sin(kTau * fraction);
}

float DistanceTo(const Lane& lane, Vec2 p) {
    if (lane.midpoint_offset == 0) return DistanceToSegment(p, lane.from, lane.to);
    const LanePoints points = PointsOf(lane);
    float nearest = 1e6F;
    for (std::size_t i = 0; i + 1 < points.size(); ++i) {
        nearest = std::min(nearest, DistanceToSegment(p, points.at(i), points.at(i + 1)));
    }
    return nearest;
}

bool Crosses(const Lane& lane, Vec2 from, Vec2 to) {
    if (lane.midpoint_offset == 0) return SegmentsCross(from, to, lane.from, lane.to);
    const LanePoints points = PointsOf(lane);
    for (std::size_t i = 0; i + 1 < points.size(); ++i) {
        if (SegmentsCross(from, to, points.at(i), points.at(i + 1))) return true;
    }
    return false;
}

}  // namespace render::views
