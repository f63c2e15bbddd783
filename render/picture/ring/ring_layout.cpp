// Seats the servers, draws the lines between the sides of a partition, places the labels, and
// computes the paths of links and messages.
#include "render/picture/ring/ring_layout.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <tuple>
#include <utility>

namespace render::views {

namespace {

// Disc radii in unscaled pixels: the least that holds three lines of text, two, and a name.
constexpr float kFullDetailRadiusMin = 26;
constexpr float kCompactDetailRadiusMin = 16;
constexpr float kNameRadiusMin = 9;
// With more servers, their names take less room around the ring than in the discs.
constexpr std::size_t kInnerNamesMax = 9;
constexpr float kOuterNameMargin = 30;  // The space for a name outside a smaller disc.
constexpr float kRadiusForFont = 2.4F;  // The radius that text needs, divided by its font size.
// With more servers, links are too many to curve around servers or to keep labels off.
constexpr std::size_t kLinkedServersMax = 16;

constexpr float kAreaMargin = 3;  // Between a label and the edge of the area, in pixels.
constexpr std::array kFontShares{1.0F, 0.86F, 0.72F};  // Of the labels' full font size.

// Distances between neighbors, in disc radii.
constexpr float kWidestSpacing = 6;  // Any further room is left to the labels.
constexpr float kRoomySpacing = 3.8F;
constexpr float kTightSpacing = 3;
constexpr float kTightestSpacing = 2.7F;
constexpr float kMovingSpacingMin = 2.1F;  // While the layout changes.

// Distances from the center of a server, in disc radii.
constexpr float kCutClearanceMin = 1.29F;  // To a straight cut. If it would be less, the cut bends.
constexpr float kBentCutClearance = 1.4F;  // To a bent cut.
constexpr float kSideAreaRadius = 1.28F;

Vec2 UnitVector(Vec2 vector) {
    return vector * (1 / std::max(Distance({}, vector), 1e-3F));
}

// Returns the unit normal to the right of the direction of travel.
Vec2 RightOf(const Lane& lane) {
    const Vec2 along = UnitVector(lane.to - lane.from);
    return {-along.y, along.x};
}

// Returns the nearest point to `p` that is at least `margin` inside the area.
Vec2 Clamped(const RingLayout& ring, Vec2 p, float margin) {
    return NearestIn(ring.area.Inset(margin), p);
}

// Returns whether `box` is nearer to the center of a server than `reach` disc radii.
bool CoversServer(const RingLayout& ring, const Rect& box, float reach = kTimerRadiusFactor) {
    const Rect surroundings = box.Inset(-ring.node_radius * reach);
    return std::ranges::any_of(ring.node_centers, [&](Vec2 node) {
        return surroundings.Contains(node) &&
               Distance(node, NearestIn(box, node)) < ring.node_radius * reach;
    });
}

// ---- Seats ----

// Returns each slot's seat if seat i belongs to side `owners[i]`. A server that must move takes the
// nearest free seat of its side.
std::vector<std::size_t> SeatsFor(const std::vector<std::size_t>& sides,
                                  std::vector<std::size_t> owners, std::size_t& total_distance) {
    const std::size_t count = sides.size();
    std::vector<std::size_t> seats(count, count);
    for (Slot slot = 0; slot < count; ++slot) {
        if (owners[slot] != sides[slot]) continue;
        seats[slot] = slot;
        owners[slot] = count;
    }
    for (Slot slot = 0; slot < count; ++slot) {
        for (std::size_t distance = 1; seats[slot] == count; ++distance) {
            const std::size_t ahead = (slot + distance) % count;
            const std::size_t seat =
                owners[ahead] == sides[slot] ? ahead : (slot + count - distance) % count;
            if (owners[seat] != sides[slot]) continue;
            seats[slot] = seat;
            owners[seat] = count;
            total_distance += distance;
        }
    }
    return seats;
}

// ---- Servers ----

// Returns the direction from the center to `seat`, which may lie between two seats.
Vec2 DirectionOfSeat(const RingSpec& spec, float seat) {
    const bool is_row =
        spec.server_count == 2 && (spec.is_compact || spec.area.width() >= spec.area.height());
    // A square is narrower than a diamond, and has room for labels above and below.
    if (spec.is_compact && spec.server_count == 4) seat -= 0.5F;
    return Rotated(is_row ? Vec2{-1, 0} : Vec2{0, -1}, {},
                   seat / static_cast<float>(spec.server_count));
}

// How much of their full size the ring and the font of the labels have.
struct Shrinkage {
    float ring = 1;
    float font = 1;
    // The smaller ring stays at the top, where S1 has room at its sides, and not in the middle.
    bool stays_at_top = false;
};

// The circle of a given number of seats in a given room.
class Circle {
  public:
    Circle(const RingSpec& spec, float fraction_of_area) : scale_(spec.scale) {
        room_ = Vec2{spec.area.width() - spec.caption_room, spec.area.height()} * fraction_of_area;
        std::vector<Vec2> directions;
        for (std::size_t seat = 0; seat < spec.server_count; ++seat)
            directions.push_back(DirectionOfSeat(spec, static_cast<float>(seat)));
        bounds_ = BoundsOf(directions);
        chord_ = spec.server_count > 1 ? Distance(directions[0], directions[1]) : 0;
        // In a low area, as on a slide, give up spacing so that the discs can show the roles.
        if (spec.keeps_font_size && DiscRadius(tight_spacing_) < kFullDetailRadiusMin * scale_) {
            tight_spacing_ = kTightestSpacing;
            margin_ = kTimerRadiusFactor + 0.04F;
        }
    }

    // Returns the largest disc radius at which neighbors are `spacing` such radii apart.
    [[nodiscard]] float DiscRadius(float spacing, DetailLevel detail = DetailLevel::kFull) const {
        const float ring_per_disc = chord_ > 0 ? spacing / chord_ : 0;
        const auto fit = [&](float room, float extent) {
            return (room - 2 * Padding(detail)) / (extent * ring_per_disc + 2 * margin_);
        };
        return std::min(fit(room_.x, bounds_.width()), fit(room_.y, bounds_.height()));
    }
    // Returns the largest radius of the circle through the centers of such discs.
    [[nodiscard]] float RingRadius(float disc_radius, DetailLevel detail) const {
        if (chord_ == 0) return 0;
        const float margins = 2 * (margin_ * disc_radius + Padding(detail));
        return std::max(std::min({(room_.x - margins) / std::max(bounds_.width(), 1e-3F),
                                  (room_.y - margins) / std::max(bounds_.height(), 1e-3F),
                                  kWidestSpacing * disc_radius / chord_}),
                        0.0F);
    }
    // Returns the middle of the seats' bounds, in ring radii from the center.
    [[nodiscard]] Vec2 middle() const { return bounds_.center(); }
    // Returns the least spacing at which a disc may grow for its text.
    [[nodiscard]] float tight_spacing() const { return tight_spacing_; }

  private:
    [[nodiscard]] float Padding(DetailLevel detail) const {
        return (detail == DetailLevel::kSmall ? kOuterNameMargin : 2) * scale_;
    }

    float scale_;
    float tight_spacing_ = kTightSpacing;
    float margin_ = 1.41F;  // From a center to the edge of the room, in disc radii.
    Vec2 room_{};
    Rect bounds_{};    // Of the seats on a circle of radius 1,
    float chord_ = 0;  // and the distance between two of them.
};

// Returns the radius of the discs, and how much text they hold. That text takes priority over the
// room for messages between the discs.
std::pair<float, DetailLevel> DiscSizeOf(const RingSpec& spec, const Circle& circle) {
    // The radius is limited to a share of the area's shorter side, but the limit is at least the
    // usual radius (in unscaled pixels) and at most twice that.
    constexpr float kUsualRadius = 40;
    constexpr float kUsualLargeRadius = 56;
    constexpr float kShareOfSide = 0.102F;
    constexpr float kLargeShareOfSide = 0.14F;
    const float side = std::min(spec.area.width(), spec.area.height());
    const float text_radius = kRadiusForFont * spec.min_font_size;
    const float usual = std::max(
        (spec.prefers_large_discs ? kUsualLargeRadius : kUsualRadius) * spec.scale, text_radius);
    const float largest = Clamp(
        side * (spec.prefers_large_discs ? kLargeShareOfSide : kShareOfSide), usual, 2 * usual);
    const float roomy = std::min(circle.DiscRadius(kRoomySpacing), largest);
    const float tight = std::min(circle.DiscRadius(circle.tight_spacing()), largest);
    if (tight >= kFullDetailRadiusMin * spec.scale) {
        const float wanted = spec.prefers_large_discs ? largest
                             : spec.keeps_font_size   ? text_radius
                                                      : 1.15F * kFullDetailRadiusMin * spec.scale;
        return {Clamp(wanted, roomy, tight), DetailLevel::kFull};
    }
    const float compact = kCompactDetailRadiusMin * spec.scale;
    const float tightest = circle.DiscRadius(kTightestSpacing);
    if (tightest >= compact) return {std::max(roomy, compact), DetailLevel::kCompact};
    if (tightest >= kNameRadiusMin * spec.scale && spec.server_count <= kInnerNamesMax)
        return {tightest, DetailLevel::kName};
    return {Clamp(circle.DiscRadius(kTightestSpacing, DetailLevel::kSmall), 2.0F, compact),
            DetailLevel::kSmall};
}

// Returns `share` of the labels' full font size.
float LabelFontSize(const RingLayout& ring, const RingSpec& spec, float share) {
    constexpr float kFontPerRadius = 0.34F;  // The font grows with the discs,
    constexpr float kFontGrowthMax = 1.45F;  // up to this multiple of `min_font_size`.
    return std::round(share * Clamp(kFontPerRadius * ring.node_radius, spec.min_font_size,
                                    kFontGrowthMax * spec.min_font_size));
}

RingLayout SeatServers(const RingSpec& spec, const std::vector<std::size_t>& seats,
                       Shrinkage shrinkage) {
    const Circle circle(spec, shrinkage.ring);
    RingLayout ring{.area = spec.area, .seats = seats, .hyperlink_area = spec.hyperlink_area};
    std::tie(ring.node_radius, ring.detail_level) = DiscSizeOf(spec, circle);
    ring.ring_radius = circle.RingRadius(ring.node_radius, ring.detail_level);
    if (spec.is_compact) {
        constexpr float kRadius = 21;  // Enough for a name above "term 1".
        const auto count = static_cast<float>(spec.server_count);
        const float half_spacing = count < 5 ? 2.1F : 1.62F;  // Between neighbors, in disc radii.
        ring.node_radius = kRadius;
        ring.detail_level = DetailLevel::kCompact;
        ring.ring_radius = count < 2 ? 0 : kRadius * half_spacing / std::sin(kPi / count);
    }
    ring.center = spec.area.center() - circle.middle() * ring.ring_radius;
    if (shrinkage.stays_at_top) ring.center.y -= spec.area.height() * (1 - shrinkage.ring) / 2;
    ring.label_font_size = LabelFontSize(ring, spec, shrinkage.font);
    for (const std::size_t seat : seats) {
        const Vec2 outward = DirectionOfSeat(spec, static_cast<float>(seat));
        ring.outward_directions.push_back(outward);
        ring.node_centers.push_back(ring.center + outward * ring.ring_radius);
    }
    return ring;
}

// Returns the steps by which the picture shrinks for its labels, the least harmful first.
std::vector<Shrinkage> ShrinkSteps(const RingSpec& spec) {
    // Shrinking the ring costs the fraction of its size that it loses.
    constexpr float kLostDetailCost = 0.5F;
    constexpr float kKeptFontWeight = 10;
    if (spec.is_compact) return {Shrinkage{}};
    const DetailLevel full_size_detail = DiscSizeOf(spec, Circle(spec, 1)).second;
    std::vector<std::pair<float, Shrinkage>> by_cost;
    for (const float ring : {1.0F, 0.92F, 0.84F, 0.76F, 0.68F, 0.6F, 0.52F}) {
        const DetailLevel detail = DiscSizeOf(spec, Circle(spec, ring)).second;
        // Never shrink so far that the terms no longer fit in the discs.
        if ((detail == DetailLevel::kName || detail == DetailLevel::kSmall) && ring < 1) break;
        // A slightly smaller font costs less than moving the servers.
        for (const auto& [font, font_cost] :
             {std::pair{kFontShares[0], 0.0F}, {kFontShares[1], 0.07F}, {kFontShares[2], 0.4F}}) {
            const float cost = (1 - ring) +
                               font_cost * (spec.keeps_font_size ? kKeptFontWeight : 1.0F) +
                               (detail != full_size_detail ? kLostDetailCost : 0);
            by_cost.push_back({cost, {ring, font, false}});
            if (ring < 1) by_cost.push_back({cost, {ring, font, true}});
        }
    }
    std::ranges::stable_sort(by_cost, {}, &std::pair<float, Shrinkage>::first);
    std::vector<Shrinkage> steps;
    for (const auto& [cost, step] : by_cost) steps.push_back(step);
    return steps;
}

// Returns the steps for a ring whose size only `spec.expected_labels` decide.
std::vector<Shrinkage> FontSteps(const RingSpec& spec) {
    RingSpec usual = spec;
    usual.labels = *std::exchange(usual.expected_labels, std::nullopt);
    usual.custom_positions.clear();
    usual.partition_sides.clear();
    usual.hyperlink_area = spec.hyperlink_room;
    const Shrinkage size = ShrinkSteps(usual)[LayOutRing(usual).shrink_step];
    std::vector<Shrinkage> steps;
    for (const float font : kFontShares) steps.push_back({size.ring, font, size.stays_at_top});
    return steps;
}

RingLayout PlacedByHand(RingLayout ring, const RingSpec& spec) {
    ring.is_custom = true;
    for (Slot slot = 0; slot < std::min(spec.server_count, spec.custom_positions.size()); ++slot) {
        const Vec2 place = spec.custom_positions[slot];
        const Vec2 offset{place.x * ring.area.width(), place.y * ring.area.height()};
        ring.node_centers[slot] =
            Clamped(ring, ring.area.min + offset, ring.node_radius * kTimerRadiusFactor);
        ring.outward_directions[slot] = {0, place.y < 0.5F ? -1.0F : 1.0F};
    }
    return ring;
}

// ---- The cuts of a partition ----

// The lines between the sides: the pieces that must be drawn, and their optional extensions.
struct CutLines {
    std::vector<Lane> pieces{};
    std::vector<Lane> tails{};  // Each begins at the end of a piece, and leaves the area.
};

Lane TailFrom(const RingLayout& ring, Vec2 end, Vec2 direction) {
    return {end, end + direction * (ring.area.width() + ring.area.height())};
}

// Returns the line through the middle of the widest gap between two sides; nullopt if there are
// more sides, or if it would touch a server.
std::optional<CutLines> StraightCut(const RingLayout& ring, const std::vector<std::size_t>& sides) {
    constexpr float kFar = std::numeric_limits<float>::max();
    const std::vector<Vec2>& centers = ring.node_centers;
    const std::size_t other_side = std::ranges::max(sides);
    if (std::ranges::any_of(sides,
                            [&](std::size_t side) { return side != 0 && side != other_side; }))
        return std::nullopt;
    float widest_gap = 0;
    Vec2 normal{};     // Points from side 0 to the other,
    float offset = 0;  // and the line has this dot product with it.
    // The widest gap runs along an edge of one side, or across the link between two servers.
    for (Slot a = 0; a < centers.size(); ++a) {
        for (Slot b = 0; b < centers.size(); ++b) {
            const Vec2 direction = sides[a] == sides[b] ? RightOf({centers[a], centers[b]})
                                                        : UnitVector(centers[b] - centers[a]);
            float low = -kFar;
            float high = kFar;
            for (Slot slot = 0; slot < centers.size(); ++slot) {
                if (sides[slot] == 0) low = std::max(low, Dot(centers[slot], direction));
                if (sides[slot] != 0) high = std::min(high, Dot(centers[slot], direction));
            }
            if (high - low <= widest_gap) continue;
            widest_gap = high - low;
            normal = direction;
            offset = (low + high) / 2;
        }
    }
    if (widest_gap < 2 * kCutClearanceMin * ring.node_radius) return std::nullopt;
    // The line reaches a little beyond the links that it cuts.
    const Vec2 along{-normal.y, normal.x};
    float first = kFar;
    float last = -kFar;
    for (Slot a = 0; a < centers.size(); ++a) {
        for (Slot b = 0; b < centers.size(); ++b) {
            if (sides[a] != 0 || sides[b] == 0) continue;
            const float fraction =
                (offset - Dot(centers[a], normal)) / Dot(centers[b] - centers[a], normal);
            const float crossing = Dot(Lerp(centers[a], centers[b], fraction), along);
            first = std::min(first, crossing - ring.node_radius / 2);
            last = std::max(last, crossing + ring.node_radius / 2);
        }
    }
    const Lane line{normal * offset + along * first, normal * offset + along * last};
    return CutLines{{line},
                    {TailFrom(ring, line.from, along * -1), TailFrom(ring, line.to, along)}};
}

// Returns a spoke through each gap between two sides on the ring. They meet in the center or, if a
// side has most of the seats, on a line that passes that side's links.
CutLines SpokeCuts(const RingLayout& ring, const RingSpec& spec) {
    const std::size_t count = spec.server_count;
    std::vector<std::size_t> side_at(count);
    for (Slot slot = 0; slot < count; ++slot)
        side_at[ring.seats[slot]] = spec.partition_sides[slot];
    const auto size_of = [&](std::size_t side) {
        return static_cast<std::size_t>(std::ranges::count(side_at, side));
    };
    const std::size_t largest = std::ranges::max(side_at, {}, size_of);
    // The other sides begin at this seat.
    std::size_t first = 0;
    while (side_at[first] == largest || side_at[(first + count - 1) % count] != largest) ++first;
    const std::size_t rest = count - size_of(largest);
    const auto direction_at = [&](float seats_after_first) {
        return DirectionOfSeat(spec, static_cast<float>(first) + seats_after_first);
    };
    const Vec2 axis = direction_at(static_cast<float>(rest - 1) / 2);
    const float inner_edge = ring.ring_radius * Dot(direction_at(0), axis);
    const float outer_edge = ring.ring_radius * Dot(direction_at(-1), axis);
    const float depth =
        std::min((inner_edge + outer_edge) / 2, inner_edge - kBentCutClearance * ring.node_radius);
    const bool meets_in_center = 2 * rest >= count || depth <= 0;
    const float reach =
        ring.ring_radius * Dot(direction_at(0), direction_at(0.5F)) + ring.node_radius / 2;
    // The outer spokes turn aside once they have passed the largest side, which leaves more room
    // for the labels of the others.
    const float turn_depth = std::max(depth, outer_edge + kBentCutClearance * ring.node_radius);
    CutLines cuts;
    Lane base;
    for (std::size_t i = 0; i <= rest; ++i) {
        if (side_at[(first + i) % count] == side_at[(first + i + count - 1) % count]) continue;
        Vec2 outward = direction_at(static_cast<float>(i) - 0.5F);
        const auto at_depth = [&](float distance) {
            return ring.center + outward * (distance / Dot(outward, axis));
        };
        const Vec2 start = meets_in_center ? ring.center : at_depth(depth);
        const bool turns = !meets_in_center && (i == 0 || i == rest);
        Vec2 end = turns ? at_depth(turn_depth) : ring.center + outward * reach;
        cuts.pieces.push_back({start, end});
        if (turns) {
            (i == 0 ? base.from : base.to) = start;
            outward = UnitVector(outward - axis * Dot(outward, axis));
            cuts.pieces.push_back({end, end + outward * (ring.node_radius / 2)});
            end = cuts.pieces.back().to;
        }
        cuts.tails.push_back(TailFrom(ring, end, outward));
    }
    if (!meets_in_center) cuts.pieces.push_back(base);
    return cuts;
}

// Prolongs the cuts of `ring` along `tails`, as far as its labels allow.
void ProlongCuts(RingLayout& ring, const std::vector<Lane>& tails, const Rect& omission_area) {
    constexpr int kStepsPerRadius = 4;
    constexpr int kStepsMax = 8;
    for (const Lane& tail : tails) {
        Vec2 end = tail.from;
        for (int step = 0; step < kStepsMax; ++step) {
            const Vec2 next = end + DirectionOn(tail, 0) * (ring.node_radius / kStepsPerRadius);
            const auto is_reached = [&](const std::optional<Rect>& box) {
                return box && ClipSegment(end, next, box->Inset(-3 - ring.node_radius / 8));
            };
            if (!ring.area.Inset(4).Contains(next) || is_reached(ring.hyperlink_area) ||
                is_reached(omission_area) || std::ranges::any_of(ring.label_boxes, is_reached))
                break;
            end = next;
        }
        for (Lane& cut : ring.cuts) {
            if (cut.from == tail.from) cut.from = end;
            if (cut.to == tail.from) cut.to = end;
        }
    }
}

// Returns how far one gets on the way from `from` to `to` without coming within `gap` of a cut.
Vec2 ShortOfCuts(const RingLayout& ring, Vec2 from, Vec2 to, float gap) {
    constexpr float kTolerance = 0.1F;  // In pixels.
    while (true) {
        float step = Distance(from, to);
        for (const Lane& cut : ring.cuts) step = std::min(step, DistanceTo(cut, from) - gap);
        if (step < kTolerance) return from;
        from = from + UnitVector(to - from) * step;
    }
}

// Returns the convex `outline` around `middle` without what lies beyond a cut.
Outline WithinCuts(const RingLayout& ring, const Outline& outline, Vec2 middle) {
    const float gap = 0.1F * ring.node_radius;
    Outline result;
    for (std::size_t i = 0; i < outline.size(); ++i) {
        const Vec2 next = outline[(i + 1) % outline.size()];
        const int step_count = 1 + static_cast<int>(Distance(outline[i], next) / (2 * gap));
        for (int step = 0; step < step_count; ++step) {
            const Vec2 point =
                Lerp(outline[i], next, static_cast<float>(step) / static_cast<float>(step_count));
            result.push_back(ShortOfCuts(ring, middle, point, gap));
        }
    }
    return result;
}

void PlaceAreas(RingLayout& ring, const RingSpec& spec) {
    const float r = ring.node_radius;
    ring.areas.clear();
    if (!spec.has_areas) return;
    ring.areas.resize(spec.partition_sides.size());
    for (std::size_t side = 0; side < ring.areas.size(); ++side) {
        std::vector<Vec2> members;
        Vec2 sum{};
        for (Slot slot = 0; slot < spec.server_count; ++slot) {
            if (spec.partition_sides[slot] == side)
                sum = sum + members.emplace_back(ring.node_centers[slot]);
        }
        // An area around a lone server would look like its timer.
        if (members.size() < 2) continue;
        ring.areas[side] = OutlinesAround(members, kSideAreaRadius * r, {});
        if (ring.cuts.size() > 1)
            ring.areas[side] = {WithinCuts(ring, ring.areas[side].front(),
                                           sum * (1 / static_cast<float>(members.size())))};
    }
}

// ---- Labels ----

// An anchor point around which a label can be placed.
struct Post {
    Vec2 center{};
    Vec2 outward{};
};

// Returns the posts of `label`, the best first.
std::vector<Post> PostsOf(const RingLayout& ring, const RingSpec& spec, const LabelSpec& label) {
    const auto post_of = [&](Slot slot) {
        return Post{ring.node_centers[slot], ring.outward_directions[slot]};
    };
    if (label.is_beside_server()) return {post_of(label.owner)};
    std::vector<Post> posts;
    Vec2 middle{};
    for (Slot slot = 0; slot < spec.server_count; ++slot) {
        if (spec.partition_sides[slot] != label.owner) continue;
        posts.push_back(post_of(slot));
        middle = middle + posts.back().outward;
    }
    std::ranges::stable_sort(posts, {},
                             [&](const Post& post) { return -Dot(post.outward, middle); });
    // Between two servers, a heading does not read as the caption of either.
    if (posts.size() > 1 && !ring.is_custom) {
        posts.insert(posts.begin(), {Lerp(posts[0].center, posts[1].center, 0.5F),
                                     UnitVector(posts[0].outward + posts[1].outward)});
    }
    return posts;
}

// Returns the box of `size` at `alignment` in `frame`, from (0, 0) for top left to (1, 1).
Rect AlignedIn(const Rect& frame, Vec2 size, Vec2 alignment) {
    const Vec2 slack = frame.max - frame.min - size;
    const Vec2 start = frame.min + Vec2{slack.x * alignment.x, slack.y * alignment.y};
    return {start, start + size};
}

// Returns whether a link, or a message on it, would pass through `box`.
bool IsOnLink(const RingLayout& ring, const Rect& box) {
    constexpr float kLinkClearance = 0.4F;  // In disc radii.
    const std::vector<Vec2>& centers = ring.node_centers;
    if (centers.size() > kLinkedServersMax && !ring.is_custom)
        return Distance(ring.center, NearestIn(box, ring.center)) < ring.ring_radius;
    const Rect lane_box = box.Inset(-kLinkClearance * ring.node_radius);
    for (Slot a = 0; a < centers.size(); ++a) {
        for (Slot b = a + 1; b < centers.size(); ++b) {
            if (ClipSegment(centers[a], centers[b], lane_box)) return true;
        }
    }
    return false;
}

// Returns the room for the card of `corner`, which depends on no label. Where a server takes the
// corner itself, the room is further along the side.
std::optional<Rect> RoomOfCorner(const RingLayout& ring, const RingSpec& spec, std::size_t corner) {
    constexpr int kPlaces = 40;
    const Rect servers = BoundsOf(ring.node_centers).Inset(-2 * ring.node_radius);
    // Of the two cards on one side, the earlier chooses first.
    const Rect taken = corner < 2 ? Rect{} : RoomOfCorner(ring, spec, 3 - corner).value_or(Rect{});
    const Vec2 side = kCorners.at(corner);
    for (const float share : kFontShares) {
        const Vec2 size = spec.card_size_in_ems * LabelFontSize(ring, spec, share);
        // In a large area, the corners are those of the ring's surroundings.
        const Rect frame =
            Intersection(ring.area.Inset(kAreaMargin), {servers.min - size, servers.max + size});
        for (int i = 0; i <= kPlaces; ++i) {
            const float y = std::lerp(side.y, 1 - side.y, static_cast<float>(i) / kPlaces);
            const Rect room = AlignedIn(frame, size, {side.x, y});
            if (!CoversServer(ring, room, kSideAreaRadius) && !IsOnLink(ring, room) &&
                !room.Overlaps(spec.hyperlink_room) && !room.Overlaps(spec.omission_area) &&
                !room.Overlaps(taken))
                return room;
        }
    }
    return std::nullopt;
}

// Gives the labels of a layout their places.
class LabelPlaces {
  public:
    LabelPlaces(RingLayout& ring, const RingSpec& spec, const std::vector<Lane>& tails,
                const Rect& reserved)
        : ring_(ring), spec_(spec), tails_(tails), reserved_(reserved) {}

    // Returns the number of faults: one for each label that is not in its own place, and one more
    // if it has no other. Optional labels do not count.
    std::size_t PlaceAll() {
        std::size_t fault_count = 0;
        ring_.omitted_count = 0;
        ring_.label_boxes.assign(spec_.labels.size(), std::nullopt);
        for (std::size_t i = 0; i < spec_.labels.size(); ++i) {
            if (spec_.labels[i].corner) ring_.label_boxes[i] = PlaceInCorner(spec_.labels[i]);
        }
        for (const bool is_optional : {false, true}) {
            for (std::size_t i = 0; i < spec_.labels.size(); ++i) {
                const LabelSpec& label = spec_.labels[i];
                if (label.is_optional != is_optional) continue;
                std::optional<Rect>& box = ring_.label_boxes[i];
                if (!box) box = Place(label, false);
                if (!box) box = Place(label, true);
                if (!box && !is_optional) fault_count += 1;
                if (!box && label.names_owner) box = PlaceAnywhere(label);
                if (!box && !is_optional) fault_count += 1;
                if (!box && !label.repeats_caption) ring_.omitted_count += 1;
            }
        }
        return fault_count;
    }

  private:
    static constexpr int kDirections = 24;
    static constexpr int kOutwardPlaces = 19;  // The others point into the ring.
    // Any other server is at least this many times as far from a caption as its own server.
    static constexpr float kRivalRatio = 1.2F;

    // Tries positions on circles around each post, in the order of `GapsOf`, beginning with the
    // direction away from the ring. As a last resort, a label may point into the ring, and a
    // server's label may block the extension of a cut.
    std::optional<Rect> Place(const LabelSpec& label, bool is_last_resort) {
        if (label.corner) return std::nullopt;
        if (spec_.is_compact && label.kind == LabelSpec::Kind::kCaption) {
            if (const std::optional<Rect> box = PlaceAboveOrBelow(label)) return box;
        }
        const bool is_card = label.is_beside_server() && label.kind != LabelSpec::Kind::kCaption;
        const bool may_shorten_cut = is_last_resort && label.is_beside_server();
        const Vec2 half = label.size_in_ems * (ring_.label_font_size / 2);
        const Rect bounds = ring_.area.Inset(kAreaMargin);
        for (const Post& post : PostsOf(ring_, spec_, label)) {
            for (const float gap : GapsOf(label)) {
                for (int i = 0; i < (is_last_resort ? kDirections : kOutwardPlaces); ++i) {
                    const int turn = i % 2 == 0 ? -i / 2 : (i + 1) / 2;
                    const Vec2 direction =
                        Rotated(post.outward, {}, static_cast<float>(turn) / kDirections);
                    // The box touches the circle with a corner, or near an axis with a side.
                    const Vec2 to_center{Clamp(3 * direction.x, -1.0F, 1.0F) * half.x,
                                         Clamp(3 * direction.y, -1.0F, 1.0F) * half.y};
                    const Vec2 center = NearestIn({bounds.min + half, bounds.max - half},
                                                  post.center + direction * gap + to_center);
                    const Rect box{center - half, center + half};
                    // The edge of the picture may have pushed a client too near for its messages.
                    if (label.kind == LabelSpec::Kind::kClient && !is_last_resort &&
                        Distance(post.center, NearestIn(box, post.center)) < 0.9F * gap)
                        continue;
                    if (!IsFree(ring_, box) || box.Overlaps(reserved_) || IsOnLine(box) ||
                        !BelongsTo(post.center, box, label.kind))
                        continue;
                    const auto parts_them = [&](const Lane& tail) {
                        return Crosses(tail, post.center, center);
                    };
                    if (!may_shorten_cut && std::ranges::any_of(tails_, parts_them)) continue;
                    if (is_card) card_lines_.push_back({post.center, NearestIn(box, post.center)});
                    return box;
                }
            }
        }
        return std::nullopt;
    }

    // A card that is larger than its room grows away from the corner. If a partition runs between
    // the corner and its server, it stands beside that server instead.
    std::optional<Rect> PlaceInCorner(const LabelSpec& card) {
        const std::optional<Rect> room = RoomOfCorner(ring_, spec_, *card.corner);
        if (!room) return std::nullopt;
        const Rect box =
            AlignedIn(*room, card.size_in_ems * ring_.label_font_size, kCorners.at(*card.corner));
        const Lane line = LineOfCard(ring_, box, card.owner);
        const auto crosses_line = [&](const Lane& tail) {
            return Crosses(line, tail.from, tail.to);
        };
        if (MeetsCut(ring_, line) || std::ranges::any_of(tails_, crosses_line)) {
            LabelSpec beside_server = card;
            beside_server.corner.reset();
            for (const bool is_last_resort : {false, true}) {
                if (const auto place = Place(beside_server, is_last_resort)) return place;
            }
        }
        if (!IsFree(ring_, box) || box.Overlaps(reserved_)) return std::nullopt;
        card_lines_.push_back(line);
        return box;
    }

    // Returns the free place that is nearest to the label's corner, or else to its server.
    [[nodiscard]] std::optional<Rect> PlaceAnywhere(const LabelSpec& label) const {
        constexpr int kSteps = 12;
        const Rect bounds = ring_.area.Inset(kAreaMargin);
        const Vec2 size = label.size_in_ems * ring_.label_font_size;
        const std::optional<Rect> room =
            label.corner ? RoomOfCorner(ring_, spec_, *label.corner) : std::nullopt;
        const Vec2 goal = room ? room->center() : ring_.node_centers[label.owner];
        std::optional<Rect> best;
        for (int row = 0; row <= kSteps; ++row) {
            for (int column = 0; column <= kSteps; ++column) {
                const Vec2 step{static_cast<float>(column), static_cast<float>(row)};
                const Rect box = AlignedIn(bounds, size, step * (1.0F / kSteps));
                if (best && Distance(best->center(), goal) <= Distance(box.center(), goal))
                    continue;
                if (IsFree(ring_, box) && !box.Overlaps(reserved_) && !IsOnLine(box)) best = box;
            }
        }
        return best;
    }

    // Above or below its server, a caption does not widen the picture.
    [[nodiscard]] std::optional<Rect> PlaceAboveOrBelow(const LabelSpec& label) const {
        const Vec2 half = label.size_in_ems * (ring_.label_font_size / 2);
        const float direction = ring_.outward_directions[label.owner].y < 0.01F ? -1 : 1;
        const Vec2 center = NearestIn({ring_.area.min + half, ring_.area.max - half},
                                      ring_.node_centers[label.owner] +
                                          Vec2{0, direction * (ring_.node_radius + 1 + half.y)});
        const Rect box{center - half, center + half};
        const auto covers_label = [&](const std::optional<Rect>& other) {
            return other && other->Overlaps(box);
        };
        const auto covers_cut = [&](const Lane& cut) {
            return ClipSegment(cut.from, cut.to, box).has_value();
        };
        if (CoversServer(ring_, box, 1) || std::ranges::any_of(ring_.label_boxes, covers_label) ||
            std::ranges::any_of(ring_.cuts, covers_cut))
            return std::nullopt;
        return box;
    }

    // Returns the distances from its post at which `label` is tried, the best first.
    [[nodiscard]] std::vector<float> GapsOf(const LabelSpec& label) const {
        const float r = ring_.node_radius;
        const float em = ring_.label_font_size;
        const float rim = r * kSideAreaRadius + 2;
        if (label.kind == LabelSpec::Kind::kCaption) return {rim, rim + 0.8F * em};
        // The line to a client should have room for a message and its arrowhead.
        if (label.kind == LabelSpec::Kind::kClient)
            return {rim + 3 * em, rim + 2 * em, rim + 0.7F * em, rim + 4 * em, rim + 7 * em};
        return {rim + 0.7F * em, rim + 2.2F * em, rim + 4 * em, rim + 7 * em};
    }

    // Returns whether a link, a message on it, or the line to a card would pass through `box`.
    [[nodiscard]] bool IsOnLine(const Rect& box) const {
        return IsOnLink(ring_, box) || std::ranges::any_of(card_lines_, [&](const Lane& line) {
                   return std::ranges::any_of(PointsOf(line),
                                              [&](Vec2 point) { return box.Contains(point); });
               });
    }

    // Returns whether no other server, cut or label makes it unclear that `box` belongs to `post`.
    [[nodiscard]] bool BelongsTo(Vec2 post, const Rect& box, LabelSpec::Kind kind) const {
        const Vec2 end = NearestIn(box, post);
        // The edge of the picture may have pushed a heading onto the area of its side.
        if (kind == LabelSpec::Kind::kHeading &&
            Distance(post, end) < kSideAreaRadius * ring_.node_radius)
            return false;
        const auto is_rival = [&](Vec2 server) {
            if (server == post) return false;
            return kind == LabelSpec::Kind::kCaption ? Distance(server, NearestIn(box, server)) <
                                                           kRivalRatio * Distance(post, end)
                                                     : DistanceToSegment(server, post, end) <
                                                           ring_.node_radius * kTimerRadiusFactor;
        };
        const auto parts_them = [&](const Lane& cut) { return Crosses(cut, post, box.center()); };
        const auto is_between = [&](const std::optional<Rect>& other) {
            return other && ClipSegment(post, end, *other);
        };
        return std::ranges::none_of(ring_.node_centers, is_rival) &&
               std::ranges::none_of(ring_.cuts, parts_them) &&
               std::ranges::none_of(ring_.label_boxes, is_between);
    }

    RingLayout& ring_;
    const RingSpec& spec_;
    const std::vector<Lane>& tails_;
    const Rect reserved_;
    std::vector<Lane> card_lines_{};  // From servers to their cards.
};

// Adds the cuts and the labels to the servers of `ring`. Returns the number of its faults: those
// of the labels, and a server under the hyperlinks in the corner.
std::size_t PlaceCutsAndLabels(RingLayout& ring, const RingSpec& spec) {
    CutLines cuts;
    if (!spec.partition_sides.empty()) {
        const std::optional<CutLines> straight = StraightCut(ring, spec.partition_sides);
        cuts = straight ? *straight : SpokeCuts(ring, spec);
    }
    ring.cuts = cuts.pieces;
    std::size_t fault_count = LabelPlaces(ring, spec, cuts.tails, {}).PlaceAll();
    const bool omits_labels = ring.omitted_count > 0;
    const Rect reserved = omits_labels ? spec.omission_area : Rect{};
    if (omits_labels) fault_count = LabelPlaces(ring, spec, cuts.tails, reserved).PlaceAll();
    ProlongCuts(ring, cuts.tails, reserved);
    const bool covers_links = !ring.is_custom && spec.hyperlink_room.width() > 0 &&
                              CoversServer(ring, spec.hyperlink_room);
    return fault_count + (covers_links ? 1 : 0);
}

// ---- Motion ----

// Returns where server `slot` is at `fraction` of its way. A new server starts in the gap before
// the first seat, and one that changes seats keeps to the right.
Vec2 CenterOnTheWay(const RingLayout& from, const RingLayout& to, Slot slot, float fraction) {
    const std::size_t old_count = from.seats.size();
    const Vec2 end = to.node_centers[slot];
    if (slot >= old_count) {
        const float gap = static_cast<float>(slot + 1 - old_count) /
                          static_cast<float>(to.seats.size() + 1 - old_count);
        const Vec2 outward = Rotated({0, -1}, {}, (gap - 1) / static_cast<float>(old_count));
        return Lerp(from.center + outward * std::max(from.ring_radius, from.node_radius), end,
                    fraction);
    }
    const float bend = from.seats[slot] != to.seats[slot] ? 1.1F * to.node_radius : 0;
    return PointOn({from.node_centers[slot], end, bend}, fraction);
}

// Pushes the servers that `is_moving` off the others.
void KeepApart(RingLayout& ring, const std::vector<bool>& is_moving) {
    constexpr int kRounds = 16;
    std::vector<Vec2>& centers = ring.node_centers;
    for (int round = 0; round < kRounds; ++round) {
        for (Slot slot = 0; slot < centers.size(); ++slot) {
            if (!is_moving[slot]) continue;
            for (Slot other = 0; other < centers.size(); ++other) {
                const Vec2 apart = centers[slot] - centers[other];
                const float overlap =
                    2 * kTimerRadiusFactor * ring.node_radius - Distance({}, apart);
                if (other != slot && overlap > 0)
                    centers[slot] = centers[slot] + UnitVector(apart) * (overlap / 2);
            }
            centers[slot] = Clamped(ring, centers[slot], ring.node_radius);
        }
    }
}

// Returns the box of `size` nearest to `center` that is inside the area and off the servers;
// nullopt if there is none nearby.
std::optional<Rect> OffServers(const RingLayout& ring, Vec2 center, Vec2 size) {
    constexpr int kDirections = 16;
    const Rect centers{ring.area.min + size * 0.5F, ring.area.max - size * 0.5F};
    // The places lie on a spiral.
    for (int i = 0; i < 128 * kDirections; ++i) {
        const float turns = static_cast<float>(i) / kDirections;
        const Vec2 at =
            NearestIn(centers, center + Rotated({turns * ring.node_radius / 8, 0}, {}, turns));
        const Rect box{at - size * 0.5F, at + size * 0.5F};
        if (!CoversServer(ring, box, 1)) return box;
    }
    return std::nullopt;
}

}  // namespace

std::vector<std::size_t> SeatsOf(std::size_t server_count, const std::vector<std::size_t>& sides) {
    constexpr int kOrdersMax = 5040;  // All orders of eight sides around a circle.
    std::vector<std::size_t> best(server_count);
    std::iota(best.begin(), best.end(), std::size_t{0});
    std::vector<std::size_t> order;
    std::size_t border_count = 0;
    for (Slot slot = 0; slot < sides.size(); ++slot) {
        if (sides[slot] == slot) order.push_back(slot);
        if (sides[slot] != sides[(slot + 1) % server_count]) border_count += 1;
    }
    if (border_count <= order.size()) return best;
    // The number of servers that move, whether S1 is among them, and how far they go.
    std::tuple<std::size_t, bool, std::size_t> best_cost{server_count + 1, false, 0};
    int order_count = 0;
    do {
        std::vector<std::size_t> owners;
        for (const std::size_t side : order)
            owners.insert(owners.end(), static_cast<std::size_t>(std::ranges::count(sides, side)),
                          side);
        for (std::size_t turn = 0; turn < server_count; ++turn) {
            std::rotate(owners.begin(), owners.begin() + 1, owners.end());
            std::size_t moved_count = 0;
            for (Slot slot = 0; slot < server_count; ++slot)
                moved_count += owners[slot] != sides[slot] ? 1U : 0U;
            if (moved_count > std::get<0>(best_cost)) continue;
            std::size_t distance = 0;
            std::vector<std::size_t> seats = SeatsFor(sides, owners, distance);
            const std::tuple cost{moved_count, seats[0] != 0, distance};
            if (cost >= best_cost) continue;
            best_cost = cost;
            best = std::move(seats);
        }
    } while (++order_count < kOrdersMax && std::next_permutation(order.begin() + 1, order.end()));
    return best;
}

RingLayout LayOutRing(const RingSpec& spec, std::size_t first_step) {
    if (!spec.custom_positions.empty()) {
        RingLayout ring = PlacedByHand(SeatServers(spec, SeatsOf(spec.server_count, {}), {}), spec);
        if (spec.partition_sides.empty() || StraightCut(ring, spec.partition_sides)) {
            PlaceCutsAndLabels(ring, spec);
            PlaceAreas(ring, spec);
            return ring;
        }
    }
    const std::vector<std::size_t> seats =
        SeatsOf(spec.server_count,
                spec.partition_sides.empty() ? spec.seating_sides : spec.partition_sides);
    const std::vector<Shrinkage> steps = spec.expected_labels ? FontSteps(spec) : ShrinkSteps(spec);
    RingLayout best;
    std::size_t fewest_faults = std::numeric_limits<std::size_t>::max();
    for (std::size_t i = 0; i < steps.size() && fewest_faults > 0; ++i) {
        const std::size_t step = (first_step + i) % steps.size();
        RingLayout ring = SeatServers(spec, seats, steps[step]);
        ring.shrink_step = step;
        const std::size_t fault_count = PlaceCutsAndLabels(ring, spec);
        if (fault_count >= fewest_faults) continue;
        fewest_faults = fault_count;
        best = std::move(ring);
    }
    PlaceAreas(best, spec);
    return best;
}

RingLayout LayoutBetween(const RingLayout& from, const RingLayout& to, const RingSpec& spec,
                         float fraction) {
    RingLayout ring = to;
    ring.area = Union(from.area, to.area);
    ring.center = Lerp(from.center, to.center, fraction);
    ring.ring_radius = std::lerp(from.ring_radius, to.ring_radius, fraction);
    ring.node_radius = std::lerp(from.node_radius, to.node_radius, fraction);
    ring.is_custom = from.is_custom && to.is_custom;
    std::vector<bool> changes_seat;
    for (Slot slot = 0; slot < to.seats.size(); ++slot) {
        ring.node_centers[slot] = CenterOnTheWay(from, to, slot, fraction);
        changes_seat.push_back(from.is_custom != to.is_custom ||
                               (slot < from.seats.size() && from.seats[slot] != to.seats[slot]));
    }
    KeepApart(ring, changes_seat);
    ring.is_reseating = from.is_reseating || std::ranges::count(changes_seat, true) > 0;
    // The discs shrink if they are still too close, as when a new server is inserted.
    for (Slot slot = 0; slot < to.seats.size() && !ring.is_custom; ++slot) {
        for (Slot other = 0; other < slot; ++other) {
            const float distance = Distance(ring.node_centers[slot], ring.node_centers[other]);
            ring.node_radius = std::min(ring.node_radius, distance / kMovingSpacingMin);
        }
    }
    // Cuts, areas and headings move and scale with the ring, while servers move into their sides.
    const auto carried = [&](Vec2 point) {
        return ring.center +
               (point - to.center) * (ring.ring_radius / std::max(to.ring_radius, 1.0F));
    };
    for (Lane& cut : ring.cuts) cut = {carried(cut.from), carried(cut.to)};
    for (std::vector<Outline>& area : ring.areas) {
        for (Outline& outline : area) std::ranges::transform(outline, outline.begin(), carried);
    }
    for (std::size_t i = 0; i < spec.labels.size(); ++i) {
        std::optional<Rect>& box = ring.label_boxes[i];
        if (!box) continue;
        Vec2 center = carried(box->center());
        if (const Slot owner = spec.labels[i].owner; spec.labels[i].is_beside_server()) {
            // The label turns with its server, so that it stays outside the ring.
            const Vec2 now = ring.node_centers[owner] - ring.center;
            const Vec2 end = to.node_centers[owner] - to.center;
            const float angle = std::atan2(now.y, now.x) - std::atan2(end.y, end.x);
            center = ring.node_centers[owner] +
                     Rotated(box->center() - to.node_centers[owner], {}, angle / (2 * kPi));
        }
        box = OffServers(ring, center, box->max - box->min);
    }
    ring.area = to.area;
    return ring;
}

bool IsFree(const RingLayout& ring, const Rect& box) {
    constexpr float kLabelClearance = 2;  // In pixels.
    const Rect padded = box.Inset(-kLabelClearance);
    const auto covers_label = [&](const std::optional<Rect>& other) {
        return other && other->Overlaps(padded);
    };
    const auto covers_cut = [&](const Lane& cut) {
        return ClipSegment(cut.from, cut.to, padded.Inset(-ring.node_radius / 10)).has_value();
    };
    return ring.area.Contains(box.min) && ring.area.Contains(box.max) &&
           !ring.hyperlink_area.Overlaps(box) && !CoversServer(ring, box) &&
           std::ranges::none_of(ring.label_boxes, covers_label) &&
           std::ranges::none_of(ring.cuts, covers_cut);
}

void MoveServer(RingLayout& ring, const RingSpec& spec, Slot slot, Vec2 to) {
    const Vec2 center = Clamped(ring, to, ring.node_radius * kTimerRadiusFactor);
    const Vec2 offset = center - ring.node_centers[slot];
    for (std::size_t i = 0; i < spec.labels.size(); ++i) {
        std::optional<Rect>& box = ring.label_boxes[i];
        if (box && spec.labels[i].is_beside_server() && spec.labels[i].owner == slot)
            box = Rect{box->min + offset, box->max + offset};
    }
    ring.node_centers[slot] = center;
    ring.is_custom = true;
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

// Returns the position of a non-server endpoint: next to server `other`, away from the rest.
Vec2 OutsideOf(const RingLayout& ring, Slot other) {
    if (other >= ring.node_centers.size()) return ring.area.center();
    // Go diagonally, since there is little space between a server and the edge of the area.
    const Vec2 outward = ring.outward_directions[other];
    const Vec2 diagonal{outward.x - outward.y * 2, outward.y + outward.x * 2};
    return Clamped(ring, ring.node_centers[other] + diagonal * (ring.node_radius * 1.9F),
                   ring.node_radius * 0.4F);
}

Vec2 CenterOf(const RingLayout& ring, Slot slot, Slot other) {
    return slot < ring.node_centers.size() ? ring.node_centers[slot] : OutsideOf(ring, other);
}

// Returns the `Lane::midpoint_offset` that takes a link around servers in its way; 0 if there are
// none.
float BendOf(const RingLayout& ring, Slot from, Slot to) {
    // In disc radii. A server within `kObstacleReach` of the straight link is an obstacle.
    constexpr float kObstacleReach = 1.3F;
    constexpr float kFirstBend = 1.75F;
    constexpr float kBendPerObstacle = 1;  // For each obstacle after the first.
    constexpr float kBendMin = 1.5F;       // Where the top of the area is in the way.
    const std::size_t count = ring.node_centers.size();
    if (!ring.is_custom || count > kLinkedServersMax || from >= count || to >= count || from == to)
        return 0;
    if (from > to) return -BendOf(ring, to, from);
    const Lane link{ring.node_centers[from], ring.node_centers[to]};
    const Vec2 right = RightOf(link);
    float obstacle_count = 0;
    float obstacle_side = 0;
    for (Slot other = 0; other < count; ++other) {
        const Vec2 node = ring.node_centers[other];
        if (other == from || other == to ||
            DistanceTo(link, node) > ring.node_radius * kObstacleReach) {
            continue;
        }
        obstacle_side += Dot(node - link.from, right);
        obstacle_count += 1;
    }
    if (obstacle_count == 0) return 0;
    const float height = ring.node_radius * (kFirstBend + kBendPerObstacle * (obstacle_count - 1));
    // Bend away from them. If they are exactly in line, bend up, or else left.
    const bool in_line = std::abs(obstacle_side) < ring.node_radius * 0.1F;
    const bool upwards = right.y < -0.1F || (std::abs(right.y) <= 0.1F && right.x < 0);
    const float direction = (in_line ? upwards : obstacle_side < 0) ? 1.0F : -1.0F;
    const float peak = Lerp(link.from, link.to, 0.5F).y + right.y * direction * height;
    const float overshoot = ring.area.min.y + ring.node_radius * 0.3F - peak;
    return direction *
           (overshoot > 0 ? std::max(height - overshoot, ring.node_radius * kBendMin) : height);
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

Lane LineOfCard(const RingLayout& ring, const Rect& card, Slot slot) {
    constexpr int kBends = 32;  // A quarter of a disc radius apart, to either side.
    const Vec2 server = ring.node_centers[slot];
    Lane best{NearestIn(card, server), server};
    if (ring.node_centers.size() > kLinkedServersMax) return best;
    const float wanted_gap = kSideAreaRadius * ring.node_radius;
    float widest_gap = 0;
    for (int i = 0; i <= kBends && widest_gap < wanted_gap; ++i) {
        const int bend = i % 2 == 0 ? -i / 2 : (i + 1) / 2;
        const Lane line{best.from, server, static_cast<float>(bend) * ring.node_radius / 4};
        float gap = wanted_gap;
        for (const Vec2 point : PointsOf(line)) {
            if (!ring.area.Contains(point)) gap = 0;
            for (const Vec2 other : ring.node_centers) {
                if (other != server && Dot(point - other, point - other) < gap * gap)
                    gap = Distance(point, other);
            }
        }
        if (gap <= widest_gap) continue;
        widest_gap = gap;
        best = line;
    }
    return best;
}

bool MeetsCut(const RingLayout& ring, const Lane& line) {
    const float gap_min = 0.3F * ring.node_radius;
    return std::ranges::any_of(ring.cuts, [&](const Lane& cut) {
        return Crosses(line, cut.from, cut.to) || DistanceTo(line, cut.from) < gap_min ||
               DistanceTo(line, cut.to) < gap_min;
    });
}

Lane SectionOf(const Lane& lane, float start, float end) {
    // A section of a parabola is a flatter parabola.
    return {PointOn(lane, start), PointOn(lane, end),
            lane.midpoint_offset * (end - start) * std::abs(end - start)};
}

Lane LaneOf(const RingLayout& ring, Slot from, Slot to) {
    constexpr float kTrim = 1.5F;           // At each end, in disc radii,
    constexpr float kTrimShareMin = 0.27F;  // but within these fractions of the link.
    constexpr float kTrimShareMax = 0.42F;
    const Lane link{CenterOf(ring, from, to), CenterOf(ring, to, from), BendOf(ring, from, to)};
    const float length = Distance(link.from, link.to);
    if (length <= 0) return link;
    // Trim less than half at each end, so that the path keeps its direction on a small ring.
    // A long link has a larger margin, so that a broadcast is spread out as it leaves.
    const float margin = Clamp(ring.node_radius * kTrim / length, kTrimShareMin, kTrimShareMax);
    const float start = from < ring.node_centers.size() ? margin : 0;
    const float end = to < ring.node_centers.size() ? 1 - margin : 1;
    return SectionOf(link, start, end);
}

float DistanceToCut(const RingLayout& ring, Vec2 from, Vec2 to) {
    const Vec2 along = UnitVector(to - from);
    float distance = Distance(from, to);
    for (const Lane& cut : ring.cuts) {
        if (!Crosses(cut, from, to)) continue;
        const Vec2 normal = RightOf(cut);
        distance = std::min(distance, Dot(cut.from - from, normal) / Dot(along, normal));
    }
    return distance;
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
