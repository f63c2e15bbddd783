// Divides the area among groups of servers, positions the servers and their labels, and computes
// the paths of links and messages.
#include "render/views/stage/ring_layout.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace render::views {

namespace {

// Disc radii in unscaled pixels: the least that holds three lines of text, and two.
constexpr float kFullMin = 26;
constexpr float kCompactMin = 16;
constexpr float kNameAround = 30;       // The space for a name outside a smaller disc.
constexpr float kRadiusForFont = 2.3F;  // The radius that text needs, divided by its font size.
// With more servers, curved links would be unreadable.
constexpr std::size_t kBentMax = 16;

DetailLevel DetailFor(float radius) {
    return radius >= kFullMin      ? DetailLevel::kFull
           : radius >= kCompactMin ? DetailLevel::kCompact
                                   : DetailLevel::kSmall;
}

// ---- Groups ----

std::vector<ServerGroup> GroupsOf(const RingSpec& spec) {
    using enum ServerGroup::Kind;
    const bool custom = spec.arrangement == Arrangement::kCustom;
    std::map<std::size_t, ServerGroup> groups;
    for (Slot slot = 0; slot < spec.servers; ++slot) {
        std::pair<std::size_t, ServerGroup::Kind> group{0, kCluster};
        if (!spec.parts.empty()) {
            group = {spec.parts[slot], kSide};
        } else if (!custom && std::ranges::count(spec.outsiders, slot) > 0) {
            group = {2, kOutsiders};
        } else if (spec.arrangement == Arrangement::kSites && spec.servers > 1) {
            group = {slot < (spec.servers + 1) / 2 ? 0 : 1, kSite};
        }
        groups[group.first].kind = group.second;
        groups[group.first].slots.push_back(slot);
    }
    std::vector<ServerGroup> all;
    for (auto& [key, group] : groups) all.push_back(std::move(group));
    return all;
}

// Returns the group's share of the area, relative to the other groups. If `narrow`, a lone server
// gets no room for labels beside it.
float WeightOf(const ServerGroup& group, bool narrow) {
    const auto servers = static_cast<float>(group.slots.size());
    if (narrow && servers == 1) return 1;
    const float weight = servers <= 2 ? 1.3F : 1.1F * std::sqrt(std::max(servers, 4.0F));
    return group.kind == ServerGroup::Kind::kOutsiders ? 0.8F * weight : weight;
}

// Gives each group a box, in `rows` rows, and draws up the borders between sides.
void DivideArea(RingLayout& ring, std::size_t rows, const RingSpec& spec, bool narrow) {
    const std::size_t count = ring.groups.size();
    const auto weight = [&](std::size_t from, std::size_t to) {
        float sum = 0;
        for (std::size_t i = from; i < to; ++i) sum += WeightOf(ring.groups[i], narrow);
        return sum;
    };
    const bool sides = !spec.parts.empty();
    const float half_gap = count == 1 ? 0 : (sides ? 11 : 5) * spec.scale;
    const Rect whole = ring.area.Inset(count == 1 ? 0 : 6 * spec.scale - half_gap);
    ring.borders.clear();
    for (std::size_t row = 0; row < rows; ++row) {
        const std::size_t first = row * count / rows;
        const std::size_t end = (row + 1) * count / rows;
        const auto y = [&](std::size_t i) {
            return whole.min.y + whole.height() * weight(0, i) / weight(0, count);
        };
        const auto x = [&](std::size_t i) {
            return whole.min.x + whole.width() * weight(first, i) / weight(first, end);
        };
        for (std::size_t i = first; i < end; ++i) {
            ServerGroup& group = ring.groups[i];
            const Rect box = group.box = Rect{{x(i), y(first)}, {x(i + 1), y(end)}}.Inset(half_gap);
            const bool named = sides || group.kind == ServerGroup::Kind::kSite;
            group.heading = {box.min, {box.max.x, box.min.y + (named ? 1.7F * spec.font : 0)}};
            if (sides && i > first) ring.borders.push_back({{x(i), box.min.y}, {x(i), box.max.y}});
        }
        if (sides && row > 0) {
            ring.borders.push_back(
                {{whole.min.x + half_gap, y(first)}, {whole.max.x - half_gap, y(first)}});
        }
    }
}

// Returns the part of the group's box that is for servers and labels.
Rect RoomOf(const ServerGroup& group) {
    return {{group.box.min.x, group.heading.max.y}, group.box.max};
}

// ---- Servers ----

// Returns points at equal arc lengths on an ellipse that is `aspect` times as wide as it is high,
// scaled so that they span [-1, 1] on both axes. REQUIRES: `servers` > 2.
std::vector<Vec2> EllipsePoints(std::size_t servers, float aspect) {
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
    Vec2 maximum{};
    std::size_t step = 0;
    for (std::size_t i = 0; i < servers; ++i) {
        const float wanted = length.back() * static_cast<float>(i) / static_cast<float>(servers);
        while (step + 1 < kSteps && length.at(step + 1) < wanted) ++step;
        const float piece = length.at(step + 1) - length.at(step);
        points.push_back(at(static_cast<float>(step) + (wanted - length.at(step)) / piece));
        maximum = {std::max(maximum.x, points.back().x), std::max(maximum.y, points.back().y)};
    }
    for (Vec2& p : points) p = {p.x / maximum.x, 2 * (p.y + 1) / (maximum.y + 1) - 1};
    return points;
}

// Returns offsets from the center, at most `half` on each axis, in a shape that is at most
// `stretch` times as long as it is wide.
std::vector<Vec2> RingPoints(std::size_t servers, Vec2 half, float radius, float stretch) {
    if (servers == 1) return {Vec2{}};
    if (servers == 2) {
        const float reach = std::min(std::max(half.x, half.y), 3 * radius);
        const Vec2 end = half.x >= half.y ? Vec2{reach, 0} : Vec2{0, reach};
        return {end * -1, end};
    }
    half = {std::min(half.x, half.y * stretch), std::min(half.y, half.x * stretch)};
    std::vector<Vec2> points = EllipsePoints(servers, half.x / half.y);
    for (Vec2& p : points) p = {p.x * half.x, p.y * half.y};
    return points;
}

// Like `RingPoints`, but from left to right, in as few rows as keep the servers `spacing`.
std::vector<Vec2> LinePoints(std::size_t servers, Vec2 half, float radius, float spacing) {
    const std::size_t columns =
        std::min(static_cast<std::size_t>(2 * half.x / spacing) + 1, servers);
    const std::size_t rows = (servers + columns - 1) / columns;
    const Vec2 steps{static_cast<float>(columns - 1), static_cast<float>(rows - 1)};
    const Vec2 step{std::min(2 * half.x / std::max(steps.x, 1.0F), 5 * radius),
                    std::min(2 * half.y / std::max(steps.y, 1.0F), 5 * radius)};
    // A single row sits low, leaving space above for the curved links.
    const float low = rows > 1 ? 0 : std::max(half.y - 2.2F * radius, 0.0F);
    std::vector<Vec2> points;
    for (std::size_t i = 0; i < servers; ++i) {
        const std::size_t row = i / columns;
        points.push_back({step.x * (static_cast<float>(i % columns) - steps.x / 2),
                          step.y * (static_cast<float>(row) - steps.y / 2) + low});
    }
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
    return std::max((spec.large ? 52.0F : 40.0F) * spec.scale, kRadiusForFont * spec.font);
}

// Positions the group's servers. They leave the fraction `squeeze` of the width and the height to
// labels, and `shift`, from -1 to 1, moves them into that space. Returns false if they are too
// close, or do not fit.
bool PlaceServers(RingLayout& ring, const ServerGroup& group, const RingSpec& spec,
                  Vec2 squeeze = {}, Vec2 shift = {}) {
    constexpr float kStretchMax = 4;
    const float r = ring.node_radius;
    // Messages need room between the discs, but not at the cost of the text in them.
    const float spacing =
        r * (r > ReadableRadius(spec) * 1.01F ? 4
             : r > std::max(1.15F * kFullMin * spec.scale,
                            spec.projected ? 1.06F * kRadiusForFont * spec.font : 0)
                 ? 3.5F
                 : 2.9F);
    const Rect bounds = RoomOf(group);
    const float margin =
        r * kTimerReach + (ring.detail == DetailLevel::kSmall ? kNameAround : 6) * spec.scale;
    const Vec2 maximum{bounds.width() / 2 - margin, bounds.height() / 2 - margin};
    const Vec2 half{std::max(maximum.x * (1 - squeeze.x), 0.1F),
                    std::max(maximum.y * (1 - squeeze.y), 0.1F)};
    const std::size_t servers = group.slots.size();
    const bool line = spec.arrangement == Arrangement::kLine && spec.parts.empty();
    // A few servers stay close to a circle, unless the room is too low or too narrow for that.
    const float round = std::min(1.1F + 0.12F * static_cast<float>(servers), kStretchMax);
    std::vector<Vec2> points =
        line ? LinePoints(servers, half, r, r > kFullMin * 1.05F * spec.scale ? 0.01F : spacing)
             : RingPoints(servers, half, r, round);
    if (!line && !AreApart(points, spacing)) points = RingPoints(servers, half, r, kStretchMax);
    Vec2 extent{0.1F, 0.1F};
    for (const Vec2 p : points) extent = {std::max(extent.x, p.x), std::max(extent.y, p.y)};
    const Vec2 center = bounds.center() + Vec2{shift.x * std::max(maximum.x - extent.x, 0.0F),
                                               shift.y * std::max(maximum.y - extent.y, 0.0F)};
    for (std::size_t i = 0; i < servers; ++i) {
        const Vec2 p = points[i];
        const Vec2 out = line           ? Vec2{0, 1}
                         : servers == 1 ? Vec2{0, -1}
                                        : Vec2{p.x / extent.x, p.y / extent.y};
        ring.nodes[group.slots[i]] = center + p;
        ring.outward[group.slots[i]] = out * (1 / std::max(Distance({}, out), 1e-3F));
    }
    return maximum.x >= 0 && maximum.y >= 0 && AreApart(points, spacing);
}

void SetRadius(RingLayout& ring, float radius, const RingSpec& spec) {
    ring.node_radius = radius;
    ring.detail = DetailFor(radius / spec.scale);
    ring.font = std::round(Clamp(0.36F * radius, spec.font, 1.45F * spec.font));
}

// Positions all servers, with the largest radius that their groups allow.
void PlaceLargestServers(RingLayout& ring, const RingSpec& spec) {
    const float readable = ReadableRadius(spec);
    const float side = std::min(ring.area.width(), ring.area.height());
    float radius = Clamp(side * (spec.large ? 0.13F : 0.102F), readable, 2 * readable);
    for (bool fits = false; !fits;) {
        SetRadius(ring, radius, spec);
        fits = true;
        for (const ServerGroup& group : ring.groups) fits = PlaceServers(ring, group, spec) && fits;
        fits = fits || radius < 2;
        radius = radius > readable ? std::max(radius * 0.95F, readable) : radius * 0.95F;
    }
}

// Returns the nearest point to `p` that is at least `margin` inside the area.
Vec2 Clamped(const RingLayout& ring, Vec2 p, float margin) {
    return NearestIn(ring.area.Inset(margin), p);
}

void PlaceByHand(RingLayout& ring, const RingSpec& spec) {
    for (Slot slot = 0; slot < std::min(spec.servers, spec.places.size()); ++slot) {
        const Vec2 place = spec.places[slot];
        MoveServer(ring, slot,
                   ring.area.min + Vec2{place.x * ring.area.width(), place.y * ring.area.height()});
        ring.outward[slot] = {0, place.y < 0.5F ? -1.0F : 1.0F};
    }
}

// ---- Labels ----

// Places the labels of one group, each in the free place that is closest to its server's outside.
class LabelPlacer {
  public:
    LabelPlacer(RingLayout& ring, const ServerGroup& group, bool off_links)
        : ring_(ring), group_(group), bounds_(RoomOf(group).Inset(3)), off_links_(off_links) {}

    // Returns whether all that are not spare found a place, and with `spares` those as well. Unless
    // `partial`, stops at the first that does not.
    bool PlaceAll(const std::vector<LabelSpec>& labels, bool spares, bool partial = false) {
        const auto is_own = [&](std::size_t i) {
            return std::ranges::count(group_.slots, labels[i].server) > 0;
        };
        for (std::size_t i = 0; i < labels.size(); ++i) {
            if (is_own(i)) ring_.labels[i].reset();
        }
        bool all = true;
        for (std::size_t i = 0; i < labels.size() && (all || partial); ++i) {
            if (!is_own(i) || (labels[i].spare && !spares)) continue;
            ring_.labels[i] = Place(labels[i]);
            all = all && ring_.labels[i];
        }
        for (std::size_t i = 0; i < labels.size() && all && !spares; ++i) {
            if (is_own(i) && labels[i].spare) ring_.labels[i] = Place(labels[i]);
        }

        return all;
    }

  private:
    std::optional<Rect> Place(const LabelSpec& label) {
        constexpr int kDirections = 24;
        const bool caption = label.kind == LabelSpec::Kind::kCaption;
        const Vec2 node = ring_.nodes[label.server];
        const Vec2 out = ring_.outward[label.server];
        const Vec2 half = label.size * (ring_.font / 2);
        if (2 * half.x > bounds_.width() || 2 * half.y > bounds_.height()) return std::nullopt;
        for (int step = 0; step < (caption ? 1 : 4); ++step) {
            const float gap = ring_.node_radius * (kTimerReach + 0.08F) +
                              (caption ? 0 : 0.8F + 1.7F * static_cast<float>(step)) * ring_.font;
            for (int i = 0; i < kDirections; ++i) {
                // Alternate between turning right and left, by growing angles.
                const int turn = i % 2 == 0 ? -i / 2 : (i + 1) / 2;
                const float angle = 2 * kPi * static_cast<float>(turn) / kDirections;
                const Vec2 d{out.x * std::cos(angle) - out.y * std::sin(angle),
                             out.x * std::sin(angle) + out.y * std::cos(angle)};
                // The box touches the circle with a corner, or near an axis with a side.
                const Vec2 center = NearestIn({bounds_.min + half, bounds_.max - half},
                                              node + d * gap +
                                                  Vec2{Clamp(3 * d.x, -1.0F, 1.0F) * half.x,
                                                       Clamp(3 * d.y, -1.0F, 1.0F) * half.y});
                const Rect box{center - half, center + half};
                if (!IsFree(ring_, box) || !IsUnambiguous(label.server, box, caption)) continue;
                if (!caption) lines_.emplace_back(node, NearestIn(box, node));
                return box;
            }
        }
        return std::nullopt;
    }

    // Returns whether a label in `box` clearly belongs to server `slot`, and no line runs through
    // it.
    [[nodiscard]] bool IsUnambiguous(Slot slot, const Rect& box, bool caption) const {
        const Vec2 node = ring_.nodes[slot];
        const Vec2 end = NearestIn(box, node);
        const Vec2 away = box.center() - node;
        const Vec2 out = ring_.outward[slot];
        const bool inside = away.x * out.x + away.y * out.y < -0.6F * Distance({}, away);
        if (off_links_ && inside && group_.slots.size() > 2) return false;
        for (const Slot a : group_.slots) {
            const Vec2 other = ring_.nodes[a];
            const bool confusing =
                caption ? Distance(other, NearestIn(box, other)) < 1.25F * Distance(node, end)
                        : DistanceToSegment(other, node, end) < ring_.node_radius * kTimerReach;
            if (a != slot && confusing) return false;
            for (const Slot b : group_.slots) {
                if (off_links_ && a < b && ClipSegment(other, ring_.nodes[b], box)) return false;
            }
        }
        const auto crosses = [&](const auto& line) {
            return ClipSegment(line.first, line.second, box).has_value();
        };
        const auto in_between = [&](const std::optional<Rect>& other) {
            return other && ClipSegment(node, end, *other);
        };
        return std::ranges::none_of(lines_, crosses) &&
               std::ranges::none_of(ring_.labels, in_between);
    }

    RingLayout& ring_;
    const ServerGroup& group_;
    const Rect bounds_;
    const bool off_links_;
    std::vector<std::pair<Vec2, Vec2>> lines_{};  // From servers to their cards.
};

// Returns the direction in which the group's servers make the most room for its cards.
Vec2 AwayFromCards(const RingLayout& ring, const ServerGroup& group, const RingSpec& spec) {
    Vec2 sum{};
    for (const LabelSpec& label : spec.labels) {
        if (label.kind != LabelSpec::Kind::kCaption &&
            std::ranges::count(group.slots, label.server) > 0)
            sum = sum - ring.outward[label.server];
    }
    return {Clamp(2 * sum.x, -1.0F, 1.0F), Clamp(2 * sum.y, -1.0F, 1.0F)};
}

// What an attempt to place the labels insists on.
struct Attempt {
    bool spares = false;     // Spare labels get a place too.
    bool off_links = false;  // No label lies on a link.
    float radius = 1;        // The fraction of the largest radius.
    float font = 1;          // The fraction of the usual font size.
};

// Moves the group's servers together until its labels fit. Returns false if they never do.
bool SqueezeForLabels(RingLayout& ring, const ServerGroup& group, const RingSpec& spec,
                      const Attempt& attempt) {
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
        return PlaceServers(ring, group, spec, squeeze, shift) &&
               LabelPlacer(ring, group, attempt.off_links).PlaceAll(spec.labels, attempt.spares);
    };
    return std::ranges::any_of(kSqueezes, [&](Vec2 squeeze) {
        if (fits(squeeze, {})) return true;
        const Vec2 shift = AwayFromCards(ring, group, spec);
        return shift != Vec2{} && fits(squeeze, shift);
    });
}

RingLayout LayOutGroups(const RingSpec& spec, bool narrow) {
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

    RingLayout ring{.area = spec.area, .groups = GroupsOf(spec)};
    ring.nodes.resize(spec.servers);
    ring.outward.resize(spec.servers);
    ring.labels.resize(spec.labels.size());
    const bool arranged = spec.parts.empty() && spec.arrangement != Arrangement::kRing;
    ring.bent = (arranged || ring.groups.size() > 1) && spec.servers <= kBentMax;
    RingLayout largest;
    for (std::size_t rows = 1; rows <= std::min<std::size_t>(ring.groups.size(), 8); ++rows) {
        DivideArea(ring, rows, spec, narrow);
        PlaceLargestServers(ring, spec);
        if (ring.node_radius > largest.node_radius * 1.1F) largest = ring;
    }
    if (arranged && spec.arrangement == Arrangement::kCustom) {
        PlaceByHand(largest, spec);
        return WithLabels(std::move(largest), spec, true);
    }
    ring = largest;
    const auto succeeds = [&](const Attempt& attempt, float least_radius) {
        SetRadius(ring,
                  std::min(std::max(largest.node_radius * attempt.radius, least_radius * 1.001F),
                           largest.node_radius),
                  spec);
        ring.font = std::round(ring.font * attempt.font);
        std::ranges::fill(ring.labels, std::nullopt);
        return std::ranges::all_of(ring.groups, [&](const ServerGroup& group) {
            return SqueezeForLabels(ring, group, spec, attempt);
        });
    };
    for (Attempt attempt : kAttempts) {
        attempt.font = 1;
        if (spec.projected && largest.detail == DetailLevel::kFull &&
            succeeds(attempt, kRadiusForFont * spec.font))
            return ring;
    }
    for (const Attempt& attempt : kAttempts) {
        if (largest.detail == DetailLevel::kSmall) break;
        // Only the last attempt takes text out of the discs.
        const bool full = largest.detail == DetailLevel::kFull && &attempt != &kAttempts.back();
        if (succeeds(attempt, (full ? kFullMin : kCompactMin) * spec.scale)) return ring;
    }
    largest.font = ring.font;
    return WithLabels(std::move(largest), spec, true);
}

}  // namespace

RingLayout LayOutRing(const RingSpec& spec) {
    RingLayout ring = LayOutGroups(spec, false);
    if (!spec.projected || ring.font >= spec.font || ring.groups.size() == 1) return ring;
    // On a projector, the size of the text matters more than even shares.
    RingLayout narrow = LayOutGroups(spec, true);
    return narrow.font > ring.font && HasAllLabels(narrow, spec) ? narrow : ring;
}

RingLayout LayOutAlike(const RingSpec& spec, std::vector<RingSpec> others) {
    std::erase_if(others, [&](const RingSpec& other) { return !DifferOnlyInLabels(other, spec); });
    std::vector<RingLayout> candidates;
    for (const RingSpec& other : others) candidates.push_back(LayOutRing(other));
    for (const bool on_links : {false, true}) {
        for (const RingLayout& candidate : candidates) {
            const auto acceptable = [&](const RingSpec& other) {
                return HasAllLabels(WithLabels(candidate, other, on_links), other);
            };
            if (acceptable(spec) && std::ranges::all_of(others, acceptable))
                return WithLabels(candidate, spec, on_links);
        }
    }
    return LayOutRing(spec);
}

bool DifferOnlyInLabels(RingSpec a, const RingSpec& b) {
    a.labels = b.labels;
    return a == b;
}

RingLayout WithLabels(RingLayout ring, const RingSpec& spec, bool on_links) {
    ring.labels.assign(spec.labels.size(), std::nullopt);
    for (const ServerGroup& group : ring.groups) {
        const bool few = group.slots.size() <= kBentMax;
        const auto fit = [&](bool spares) {
            return LabelPlacer(ring, group, few).PlaceAll(spec.labels, spares);
        };
        if (!fit(true) && !fit(false) && on_links)
            LabelPlacer(ring, group, false).PlaceAll(spec.labels, false, true);
    }
    return ring;
}

bool HasAllLabels(const RingLayout& ring, const RingSpec& spec) {
    for (std::size_t i = 0; i < spec.labels.size(); ++i) {
        if (!ring.labels[i] && !spec.labels[i].spare) return false;
    }
    return true;
}

bool IsFree(const RingLayout& ring, const Rect& box) {
    const auto covers_label = [padded = box.Inset(-2)](const std::optional<Rect>& other) {
        return other && other->Overlaps(padded);
    };
    const auto covers_server = [&](Vec2 node) {
        return Distance(node, NearestIn(box, node)) < ring.node_radius * kTimerReach;
    };
    return ring.area.Contains(box.min) && ring.area.Contains(box.max) &&
           std::ranges::none_of(ring.labels, covers_label) &&
           std::ranges::none_of(ring.nodes, covers_server);
}

std::size_t GroupOf(const RingLayout& ring, Slot slot) {
    const auto found = std::ranges::find_if(ring.groups, [&](const ServerGroup& group) {
        return std::ranges::count(group.slots, slot) > 0;
    });
    return static_cast<std::size_t>(found - ring.groups.begin());
}

void MoveServer(RingLayout& ring, Slot slot, Vec2 to) {
    ring.nodes[slot] = Clamped(ring, to, ring.node_radius * kTimerReach);
    ring.bent = ring.nodes.size() <= kBentMax;
}

std::vector<Vec2> ManualPositions(const RingLayout& ring) {
    std::vector<Vec2> places;
    for (const Vec2 node : ring.nodes) {
        const Vec2 at = node - ring.area.min;
        places.push_back(
            {at.x / std::max(ring.area.width(), 1.0F), at.y / std::max(ring.area.height(), 1.0F)});
    }
    return places;
}

// ---- Paths ----

namespace {

// A lane's offset from the link's center line, relative to the disc radius.
constexpr float kLaneShift = 0.2F;

// Returns the unit normal to the right of the direction of travel.
Vec2 RightOf(const Lane& lane) {
    const float length = std::max(Distance(lane.from, lane.to), 1e-3F);
    return {-(lane.to.y - lane.from.y) / length, (lane.to.x - lane.from.x) / length};
}

// Returns the position of a non-server endpoint: next to server `other`, away from the rest.
Vec2 OutsideOf(const RingLayout& ring, Slot other) {
    if (other >= ring.nodes.size()) return ring.area.center();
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
    const float direction = (in_line ? upwards : side < 0) ? 1.0F : -1.0F;
    const float peak = Lerp(link.from, link.to, 0.5F).y + right.y * direction * height;
    const float over = ring.area.min.y + ring.node_radius * 0.3F - peak;
    return direction * (over > 0 ? std::max(height - over, ring.node_radius * 1.5F) : height);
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
    const float margin = std::min(ring.node_radius * 1.4F, length * 0.42F) / length;
    const float start = from < ring.nodes.size() ? margin : 0;
    const float end = to < ring.nodes.size() ? 1 - margin : 1;
    // A section of a parabola is a flatter parabola.
    const float left = end - start;
    return {PointOn(link, start) + right, PointOn(link, end) + right, link.bend * left * left};
}

float EasedProgress(float progress) {
    // Eases in and out, and is monotonic: x - a sin(2 pi x) has positive slope for a < 1/(2 pi).
    constexpr float kTau = 6.2831853F;
    const float fraction = Clamp(progress, 0.0F, 1.0F);
    return fraction - 0.08F * std::sin(kTau * fraction);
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

}  // namespace render::views
