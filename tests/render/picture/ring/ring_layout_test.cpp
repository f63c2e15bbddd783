// Tests the ring layout for all arrangements, server counts and sizes.
//
// Servers must be in bounds and not overlap, no link may cross a server, and messages must travel
// from edge to edge.
#include "render/picture/ring/ring_layout.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <random>
#include <vector>

#include "render/state/layout.h"
#include "tests/render/headless.h"

namespace render::views::ring_layout_test {

namespace {

constexpr Rect kStage{{240, 92}, {820, 440}};

RingLayout Arranged(std::size_t servers, const Rect& area = kStage, std::vector<Vec2> places = {}) {
    return LayOutRing({area, servers, 1, std::move(places)});
}

RingLayout Circle(const Rect& area, std::size_t servers) {
    return Arranged(servers, area);
}

// Servers that the user has dragged into one row, with room above it for curved links.
RingLayout Row(std::size_t servers) {
    std::vector<Vec2> places;
    for (std::size_t i = 0; i < servers; ++i)
        places.push_back({(static_cast<float>(i) + 0.5F) / static_cast<float>(servers), 0.75F});
    return Arranged(servers, kStage, std::move(places));
}

using Sides = std::vector<std::size_t>;

// Returns a partition in the form of `PartitionSidesOf`, with at least two sides.
Sides RandomSides(std::mt19937_64& random, std::size_t servers) {
    const std::size_t color_count = 2 + random() % 3;
    while (true) {
        std::vector<std::size_t> colors(servers);
        Sides sides;
        for (Slot slot = 0; slot < servers; ++slot) {
            colors[slot] = random() % color_count;
            sides.push_back(
                static_cast<std::size_t>(std::ranges::find(colors, colors[slot]) - colors.begin()));
        }
        if (std::ranges::max(sides) > 0) return sides;
    }
}

bool AreGrouped(const Sides& sides, const std::vector<std::size_t>& seats) {
    Sides by_seat(sides.size());
    for (Slot slot = 0; slot < sides.size(); ++slot) by_seat.at(seats[slot]) = sides[slot];
    std::ptrdiff_t surplus_borders = 0;
    for (Slot slot = 0; slot < sides.size(); ++slot)
        surplus_borders +=
            int{by_seat[slot] != by_seat[(slot + 1) % sides.size()]} - int{sides[slot] == slot};
    return surplus_borders == 0;
}

std::size_t MovedCount(const std::vector<std::size_t>& seats) {
    std::size_t count = 0;
    for (Slot slot = 0; slot < seats.size(); ++slot) count += seats[slot] != slot ? 1U : 0U;
    return count;
}

}  // namespace

TEST_CASE("arrangement: any number of servers fit the stage without overlap") {
    const Rect dock{{800, 100}, {1250, 330}};
    const Rect compact{{20, 90}, {320, 340}};
    for (const Rect& area : {kStage, dock, compact}) {
        for (const std::size_t servers : {1U, 2U, 3U, 5U, 7U, 9U, 15U, 51U}) {
            CAPTURE(area.min.x);
            CAPTURE(servers);
            const RingLayout ring = Circle(area, servers);
            REQUIRE(ring.node_centers.size() == servers);
            REQUIRE(ring.outward_directions.size() == servers);
            CHECK(ring.node_radius > 3);
            const float reach = ring.node_radius * 1.2F;
            for (std::size_t i = 0; i < servers; ++i) {
                CHECK(area.Inset(reach).Contains(ring.node_centers[i]));
                CHECK(Distance({}, ring.outward_directions[i]) == doctest::Approx(1));
                for (std::size_t j = i + 1; j < servers; ++j) {
                    CHECK(Distance(ring.node_centers[i], ring.node_centers[j]) >
                          2.3F * ring.node_radius);
                }
            }
        }
    }
}

TEST_CASE("arrangement: the discs of 51 servers can be told apart") {
    const float side = std::sqrt(kStage.width() * kStage.height());
    const Rect square{{0, 0}, {side, side}};
    CHECK(Circle(square, 51).node_radius > 7.5F);
    CHECK(Circle(square, 51).detail_level == DetailLevel::kSmall);
    CHECK(Circle(square, 15).node_radius > 20);
    // The exception is the same area in the shape of `kStage`, whose width a circle cannot use.
    CHECK(Circle(kStage, 51).node_radius > 6);
    CHECK(Circle(kStage, 51).detail_level == DetailLevel::kSmall);
    CHECK(Circle(kStage, 15).node_radius >= 16);
}

TEST_CASE("arrangement: the ring is round in a wide and in a tall area") {
    for (const Rect& area :
         {Rect{{0, 0}, {760, 440}}, Rect{{0, 0}, {1200, 220}}, Rect{{0, 0}, {440, 760}}}) {
        for (std::size_t servers = 3; servers <= 9; ++servers) {
            CAPTURE(servers);
            const std::vector<Vec2> centers = Circle(area, servers).node_centers;
            Vec2 middle{};
            for (const Vec2 p : centers) middle = middle + p * (1 / static_cast<float>(servers));
            for (const Vec2 p : centers)
                CHECK(Distance(p, middle) ==
                      doctest::Approx(Distance(centers[0], middle)).epsilon(0.001));
        }
    }
}

TEST_CASE("row: links and messages curve around the servers in between") {
    const RingLayout line = Row(5);
    for (Slot i = 1; i < 5; ++i)
        CHECK(line.node_centers[i].y == doctest::Approx(line.node_centers[0].y));
    CHECK(LinkOf(line, 0, 1).midpoint_offset == 0);
    for (Slot a = 0; a < 5; ++a) {
        for (Slot b = a + 2; b < 5; ++b) {
            const Lane link = LinkOf(line, a, b);
            REQUIRE(link.midpoint_offset != 0);
            const LanePoints points = PointsOf(link);
            const LanePoints way = PointsOf(LaneOf(line, b, a));
            for (Slot c = a + 1; c < b; ++c) {
                for (const LanePoints& all : {points, way}) {
                    for (const Vec2 p : all) {
                        CHECK(Distance(p, line.node_centers[c]) > line.node_radius * 1.05F);
                        CHECK(kStage.Contains(p));
                    }
                }
            }
        }
    }
    // The arcs have different heights, so that they do not overlap.
    CHECK(LinkOf(line, 0, 2).midpoint_offset !=
          doctest::Approx(LinkOf(line, 0, 4).midpoint_offset));
}

TEST_CASE("row: a cut across arcs cuts them") {
    const RingLayout line = Row(3);
    const Vec2 peak = PointOn(LinkOf(line, 0, 2), 0.5F);
    const auto cuts = [&](Slot a, Slot b) {
        return Crosses(LinkOf(line, a, b), peak - Vec2{3, 20}, peak + Vec2{-3, 10});
    };
    CHECK(cuts(0, 2));
    CHECK_FALSE(cuts(0, 1));
    CHECK_FALSE(cuts(1, 2));
}

TEST_CASE("custom arrangement: servers stay where they were put, within the stage") {
    const RingLayout ring = Arranged(3);
    RingLayout dragged = ring;
    const Vec2 to{400, 250};
    MoveServer(dragged, {}, 1, to);
    const RingLayout moved = Arranged(3, kStage, ManualPositions(dragged));
    CHECK(Distance(moved.node_centers[1], to) < 1);
    CHECK(Distance(moved.node_centers[0], ring.node_centers[0]) < 1);

    const RingLayout wild = Arranged(3, kStage, {{-3, 0.5F}, {9, 9}, {0.5F, -1}});
    for (const Vec2 node : wild.node_centers) CHECK(kStage.Contains(node));
    // A list with fewer positions than servers is accepted.
    CHECK(Arranged(3, kStage, {{0.5F, 0.5F}}).node_centers.size() == 3);
}

TEST_CASE("custom arrangement: a link curves around a server that lies on it") {
    RingLayout ring = Arranged(3);
    MoveServer(ring, {}, 2, Lerp(ring.node_centers[0], ring.node_centers[1], 0.5F));
    const RingLayout moved = Arranged(3, kStage, ManualPositions(ring));
    CHECK(LinkOf(moved, 0, 1).midpoint_offset != 0);
    CHECK(LinkOf(moved, 0, 2).midpoint_offset == 0);
}

TEST_CASE("lane: a curved lane runs between the two discs, along its link") {
    const RingLayout line = Row(3);
    const Lane there = LaneOf(line, 0, 2);
    const Lane back = LaneOf(line, 2, 0);
    // A long lane begins away from its disc, so that the messages of a broadcast are apart.
    const float margin_max = Distance(line.node_centers[0], line.node_centers[2]) / 3;
    CHECK(Distance(there.from, line.node_centers[0]) < margin_max);
    CHECK(Distance(there.to, line.node_centers[2]) < margin_max);
    CHECK(Distance(PointOn(there, 0.5F), PointOn(back, 0.5F)) < 0.1F);
    CHECK(DistanceTo(LinkOf(line, 0, 2), PointOn(there, 0.5F)) < 0.1F);
    CHECK(DirectionOn(there, 0.1F).y < 0);
    CHECK(DirectionOn(there, 0.9F).y > 0);
}

TEST_CASE("ring: S1 is at the top, the others follow clockwise, and none overlap") {
    for (const Vec2 window : std::array{kMinWindowSize, Vec2{1280, 720}, Vec2{2560, 1440}}) {
        for (std::size_t servers = 1; servers <= 51; ++servers) {
            CAPTURE(window.x);
            CAPTURE(servers);
            LayoutOptions options;
            options.server_count = servers;
            const Rect area = LayOutScreen(window, options).main_view;
            const RingLayout ring = Circle(area, servers);
            REQUIRE(ring.node_centers.size() == servers);
            CHECK(ring.node_radius > 5);
            for (std::size_t i = 0; i < servers; ++i) {
                const Vec2 node = ring.node_centers[i];
                const float reach = ring.node_radius * kTimerRadiusFactor;
                CHECK(node.x - reach >= area.min.x);
                CHECK(node.x + reach <= area.max.x);
                CHECK(node.y - reach >= area.min.y);
                CHECK(node.y + reach <= area.max.y);
                CHECK(ring.node_centers[0].y <= node.y + 0.01F);
                for (std::size_t j = i + 1; j < servers; ++j) {
                    CHECK(Distance(node, ring.node_centers[j]) > 2.3F * ring.node_radius);
                }
            }
            if (servers > 2) CHECK(ring.node_centers[1].x > ring.node_centers[servers - 1].x);
        }
    }
}

TEST_CASE("lane: from rim to rim, along the link in both directions") {
    const RingLayout ring = Circle({{0, 0}, {600, 600}}, 5);
    const Lane there = LaneOf(ring, 0, 2);
    const Lane back = LaneOf(ring, 2, 0);
    CHECK(Distance(there.from, ring.node_centers[0]) >= ring.node_radius);
    CHECK(Distance(there.to, ring.node_centers[2]) >= ring.node_radius);
    for (const Vec2 end : {there.from, there.to, back.from, back.to})
        CHECK(DistanceTo(LinkOf(ring, 0, 2), end) < 0.1F);
}

TEST_CASE("lane: progress moves a message steadily forwards") {
    const RingLayout ring = Circle({{0, 0}, {600, 600}}, 5);
    const Lane lane = LaneOf(ring, 0, 2);
    float before = -1;
    for (int percent = 0; percent <= 100; ++percent) {
        const float progress = static_cast<float>(percent) / 100;
        const float gone = Distance(lane.from, PointOn(lane, EasedProgress(progress)));
        CHECK(gone > before);
        before = gone;
    }
    CHECK(before == doctest::Approx(Distance(lane.from, lane.to)));
}

TEST_CASE("lane: an external sender is drawn beside the receiver, inside the area") {
    const Rect area = LayOutScreen({1280, 720}, {}).main_view;
    const RingLayout ring = Circle(area, 5);
    for (Slot to = 0; to < 5; ++to) {
        const Lane lane = LaneOf(ring, kNonServerSlot, to);
        CHECK(Distance(lane.from, ring.node_centers[to]) > 2 * ring.node_radius);
        CHECK(area.Contains(lane.from));
        CHECK(Distance(lane.to, ring.node_centers[to]) < 2 * ring.node_radius);
        CHECK(Distance(LaneOf(ring, to, kNonServerSlot).to, lane.from) < ring.node_radius / 2);
    }
}

TEST_CASE("lane: a lone server's clients are outside it, too") {
    const RingLayout ring = Circle({{0, 0}, {600, 600}}, 1);
    CHECK(Distance(LaneOf(ring, kNonServerSlot, 0).from, ring.node_centers[0]) > ring.node_radius);
}

TEST_CASE("partition: each side is one group, and no other seating moves fewer servers") {
    CHECK(SeatsOf(5, {0, 1, 0, 1, 1}) == Sides{0, 2, 1, 3, 4});
    std::mt19937_64 random(1);
    for (std::size_t run = 0; run < 200; ++run) {
        const Sides sides = RandomSides(random, 2 + run % 6);
        const std::vector<std::size_t> seats = SeatsOf(sides.size(), sides);
        std::vector<std::size_t> other = SeatsOf(sides.size(), {});
        REQUIRE(std::ranges::is_permutation(seats, other));
        CHECK(AreGrouped(sides, seats));
        bool is_fewest = true;
        do {
            is_fewest =
                is_fewest && !(MovedCount(other) < MovedCount(seats) && AreGrouped(sides, other));
        } while (std::ranges::next_permutation(other).found);
        CHECK(is_fewest);
    }
}

TEST_CASE("partition: a cut lies between any two sides, and touches no server") {
    std::mt19937_64 random(2);
    for (std::size_t run = 0; run < 400; ++run) {
        CAPTURE(run);
        const Sides sides = RandomSides(random, 2 + run % 11);
        const Rect area = run % 2 == 0 ? kStage : Rect{{0, 0}, {390, 700}};
        const RingLayout ring =
            LayOutRing({.area = area, .server_count = sides.size(), .partition_sides = sides});
        const std::vector<Vec2>& centers = ring.node_centers;
        CHECK(std::ranges::is_permutation(centers, Circle(area, sides.size()).node_centers));
        for (Slot a = 0; a < sides.size(); ++a) {
            for (const Lane& cut : ring.cuts)
                CHECK(DistanceTo(cut, centers[a]) > ring.node_radius * kTimerRadiusFactor);
            for (Slot b = 0; b < a; ++b) {
                // A link through the point where cuts meet touches them all, but crosses none.
                const bool is_cut = std::ranges::any_of(ring.cuts, [&](const Lane& cut) {
                    return Crosses(cut, centers[a], centers[b] + Vec2{0.3F, 0.2F});
                });
                CHECK((is_cut || sides[a] == sides[b]));
                // With more servers, the link between the neighbors of one may pass too near it.
                if (sides.size() <= 6) CHECK((!is_cut || sides[a] != sides[b]));
            }
        }
    }
}

TEST_CASE("partition: servers glide to their seats and back without touching or shrinking much") {
    std::mt19937_64 random(3);
    for (std::size_t run = 0; run < 150; ++run) {
        CAPTURE(run);
        const RingSpec whole{.area = kStage, .server_count = 4 + run % 6};
        RingSpec split = whole;
        split.partition_sides = RandomSides(random, whole.server_count);
        const RingLayout before = LayOutRing(whole);
        const RingLayout after = LayOutRing(split);
        for (int step = 0; step <= 20; ++step) {
            const float fraction = static_cast<float>(step) / 20;
            for (const RingLayout& ring : {LayoutBetween(before, after, split, fraction),
                                           LayoutBetween(after, before, whole, fraction)}) {
                float nearest = kStage.width();
                for (Slot a = 0; a < whole.server_count; ++a) {
                    for (Slot b = 0; b < a; ++b)
                        nearest =
                            std::min(nearest, Distance(ring.node_centers[a], ring.node_centers[b]));
                }
                CHECK(nearest > 2 * ring.node_radius);
                CHECK(ring.node_radius > 0.8F * before.node_radius);
            }
        }
    }
}

TEST_CASE("partition: a card stays in the picture, and off the servers, while its server glides") {
    std::mt19937_64 random(4);
    for (std::size_t run = 0; run < 150; ++run) {
        CAPTURE(run);
        RingSpec whole{.area = kStage, .server_count = 4 + run % 6};
        whole.labels = {{LabelSpec::Kind::kClient, random() % whole.server_count, {7, 3}}};
        RingSpec split = whole;
        split.partition_sides = RandomSides(random, whole.server_count);
        const RingLayout before = LayOutRing(whole);
        const RingLayout after = LayOutRing(split);
        for (int step = 0; step <= 20; ++step) {
            const float fraction = static_cast<float>(step) / 20;
            for (const RingLayout& ring : {LayoutBetween(before, after, split, fraction),
                                           LayoutBetween(after, before, whole, fraction)}) {
                REQUIRE(ring.label_boxes[0]);
                const Rect box = *ring.label_boxes[0];
                CHECK(Union(box, kStage.Inset(-1)) == kStage.Inset(-1));
                for (const Vec2 center : ring.node_centers)
                    CHECK(Distance(center, NearestIn(box, center)) >= ring.node_radius);
            }
        }
    }
}

TEST_CASE("partition: servers that were placed by hand stay if a straight line parts the sides") {
    RingSpec spec{.area = kStage,
                  .server_count = 3,
                  .custom_positions = {{0.15F, 0.5F}, {0.5F, 0.5F}, {0.85F, 0.5F}}};
    const std::vector<Vec2> row = LayOutRing(spec).node_centers;
    spec.partition_sides = {0, 0, 2};
    CHECK(LayOutRing(spec).node_centers == row);
    CHECK(LayOutRing(spec).cuts.size() == 1);
    spec.partition_sides = {0, 1, 0};
    CHECK(LayOutRing(spec).node_centers == Circle(kStage, 3).node_centers);
}

// Returns the outlines of a group of servers, as an annotation draws them.
static std::vector<Outline> OutlinesOf(const RingLayout& ring, const std::vector<Slot>& group,
                                       float radius_factor) {
    std::vector<Vec2> members;
    std::vector<Obstacle> others;
    for (Slot slot = 0; slot < ring.node_centers.size(); ++slot) {
        if (std::ranges::count(group, slot) > 0) {
            members.push_back(ring.node_centers[slot]);
        } else {
            others.push_back({ring.node_centers[slot], 1.28F * ring.node_radius});
        }
    }
    return OutlinesAround(members, radius_factor * ring.node_radius, others);
}

TEST_CASE("areas: any group of servers is enclosed, and no other server is touched") {
    const auto check = [](const RingLayout& ring, float radius_factor,
                          const std::vector<Slot>& set) {
        const std::vector<Outline> outlines = OutlinesOf(ring, set, radius_factor);
        for (Slot slot = 0; slot < ring.node_centers.size(); ++slot) {
            int enclosed_count = 0;
            for (int i = 0; i < 12; ++i) {
                const Vec2 center = ring.node_centers[slot];
                const Vec2 rim =
                    Rotated(center + Vec2{ring.node_radius, 0}, center, static_cast<float>(i) / 12);
                enclosed_count += std::ranges::any_of(
                    outlines, [&](const Outline& one) { return Encloses(one, rim); });
            }
            CHECK(enclosed_count == (std::ranges::count(set, slot) > 0 ? 12 : 0));
        }
    };
    for (std::size_t count = 2; count <= 9; ++count) {
        for (unsigned bits = 1; bits < 1U << count; ++bits) {
            CAPTURE(count);
            CAPTURE(bits);
            std::vector<Slot> set;
            for (Slot slot = 0; slot < count; ++slot) {
                if ((bits >> slot & 1U) != 0) set.push_back(slot);
            }
            for (const RingSpec& spec :
                 {RingSpec{kStage, count}, RingSpec{{{0, 0}, {390, 150}}, count},
                  RingSpec{kStage, count, 1, ManualPositions(Row(count))}}) {
                if (!spec.custom_positions.empty() && count > 5) continue;
                const RingLayout ring = LayOutRing(spec);
                check(ring, 1.28F, set);
                check(ring, 1.41F, set);
            }
        }
    }
}

TEST_CASE("areas: an outline bends around the servers between its members") {
    const RingLayout ring = LayOutRing({.area = kStage, .server_count = 9});
    CHECK(OutlinesOf(ring, {0, 2, 3, 5, 7}, 1.28F).size() == 1);
}

TEST_CASE("areas: a side has one, and no cut runs through it") {
    const auto lay_out = [](const Sides& sides) {
        return LayOutRing({.area = kStage,
                           .server_count = sides.size(),
                           .partition_sides = sides,
                           .has_areas = true});
    };
    for (const Sides& sides :
         {Sides{0, 0, 2, 2, 2}, Sides{0, 1, 1, 1, 1}, Sides{0, 0, 2}, Sides{0, 1, 0, 1, 1}}) {
        const RingLayout ring = lay_out(sides);
        const Outline& outline = ring.areas.at(sides[1]).at(0);
        for (Slot slot = 0; slot < sides.size(); ++slot)
            CHECK(Encloses(outline, ring.node_centers[slot]) == (sides[slot] == sides[1]));
        for (const Lane& cut : ring.cuts) {
            for (const Vec2 point : PointsOf(cut)) CHECK_FALSE(Encloses(outline, point));
        }
    }
}

TEST_CASE("areas: the outline around all servers but one has no spike") {
    for (std::size_t run = 0; run < 140; ++run) {
        CAPTURE(run);
        Sides sides(3 + run % 7, 0);
        const Slot isolated = 1 + run / 7 % (sides.size() - 1);
        sides[isolated] = isolated;
        const RingLayout ring =
            LayOutRing({.area = {{0, 0}, {700, 260 + 3 * static_cast<float>(run)}},
                        .server_count = sides.size(),
                        .partition_sides = sides,
                        .prefers_large_discs = run % 2 == 0,
                        .has_areas = true});
        Outline outline = ring.areas.at(0).at(0);
        outline.insert(outline.end(), {outline[0], outline[1]});
        float least_cosine = 1;
        for (std::size_t i = 2; i < outline.size(); ++i) {
            least_cosine =
                std::min(least_cosine, Dot(DirectionOn({outline[i - 2], outline[i - 1]}, 0),
                                           DirectionOn({outline[i - 1], outline[i]}, 0)));
        }
        CHECK(least_cosine > -0.3F);  // It turns by little more than a right angle.
    }
}

}  // namespace render::views::ring_layout_test
