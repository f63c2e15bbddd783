// The geometry of the ring view: server positions, link and message paths, and partition outlines.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "render/views/shapes.h"
#include "render/widgets/geometry.h"

namespace render::views {

// The positions and common size of all servers in the ring view, in screen coordinates.
struct RingLayout {
    Rect area{};
    Vec2 center{};  // The mean of the servers' positions on a ring, else the area's center.
    float node_radius = 0;
    DetailLevel detail = DetailLevel::kFull;
    std::vector<Vec2> nodes{};    // Centers by slot. On a ring, clockwise from S1 at the top.
    std::vector<Vec2> outward{};  // By slot: a unit vector pointing away from the others.
    Arrangement arrangement = Arrangement::kRing;
    bool bent = false;          // Links curve around servers in their way.
    std::vector<Rect> sites{};  // The backgrounds of the two sites, if so arranged.
};

struct RingOptions {
    Arrangement arrangement = Arrangement::kRing;
    std::span<const Vec2> places{};        // For `kCustom`: fractions of the area, by slot.
    std::span<const std::size_t> parts{};  // Partition ids by slot; two become the two sites.
    bool large = false;                    // Prefer larger discs, for a projector.
    std::optional<Slot> dragged{};         // This server is placed at `dragged_to`.
    Vec2 dragged_to{};
};

// Positions `servers` servers in `area`, at the highest detail level that fits.
[[nodiscard]] RingLayout LayOutRing(const Rect& area, std::size_t servers, float scale,
                                    const RingOptions& layout_options = {});
// Returns the layout of the view's cluster in the current arrangement. The last two
// arguments are those of `RingOptions`.
[[nodiscard]] RingLayout RingOf(const View& view, const Rect& area,
                                std::optional<Slot> dragged = {}, Vec2 dragged_to = {});

// Returns `RingOptions::places` that keep every server where it is, except `moved`, which goes to
// `to`.
[[nodiscard]] std::vector<Vec2> ManualPositions(const RingLayout& ring, Slot moved, Vec2 to);

// ---- Paths ----

// A straight or parabolic path between two points.
struct Lane {
    Vec2 from{};
    Vec2 to{};
    float bend = 0;  // Offset of the midpoint, to the right of the direction of travel.
};

// Returns the point at `fraction`, in [0, 1], of the lane.
[[nodiscard]] Vec2 PointOn(const Lane& lane, float fraction);
// Returns the unit tangent at `fraction`, in [0, 1], of the lane.
[[nodiscard]] Vec2 DirectionOn(const Lane& lane, float fraction);
using LanePoints = std::array<Vec2, 17>;
// Approximates the lane by a polyline.
[[nodiscard]] LanePoints PointsOf(const Lane& lane);

// Returns the center line of the link between two servers, from center to center.
[[nodiscard]] Lane LinkOf(const RingLayout& ring, Slot a, Slot b);

// Returns the path of a message from rim to rim, slightly right of the link so that opposing
// messages pass each other. `kOutside` is a point beyond the servers.
[[nodiscard]] Lane LaneOf(const RingLayout& ring, Slot from, Slot to);

// Returns a path from `from` to the rim of server `to` that curves around the other servers.
[[nodiscard]] Lane LaneAround(const RingLayout& ring, Vec2 from, Slot to);

// Returns a message's position at `progress`, in [0, 1]. The motion eases in and out but is
// monotonic, so messages on a lane keep their order.
[[nodiscard]] Vec2 PositionOn(const Lane& lane, float progress);

[[nodiscard]] float DistanceTo(const Lane& lane, Vec2 p);
// Returns whether the segment from `from` to `to` crosses the lane.
[[nodiscard]] bool Crosses(const Lane& lane, Vec2 from, Vec2 to);

// ---- Network partitions ----

// A line that separates servers of one partition from the rest. The largest partition needs none.
struct PartitionLine {
    std::size_t part = 0;
    bool closed = false;
    Slot inside = 0;  // One of the servers that it encloses.
    std::vector<Vec2> points{};
};

// `parts` holds each slot's partition id. Returns no lines if it is empty or all ids are equal.
[[nodiscard]] std::vector<PartitionLine> PartitionLines(const RingLayout& ring,
                                                        std::span<const std::size_t> parts);

// Returns the fraction of `lane`, in [0, 1], at which it first meets one of `lines`; 0.5 if it
// meets none.
[[nodiscard]] float CutFraction(const Lane& lane, std::span<const PartitionLine> lines);

// Returns the id of the partition whose region contains `p`. REQUIRES: the network is partitioned.
[[nodiscard]] std::size_t PartAt(const RingLayout& ring, std::span<const std::size_t> parts,
                                 Vec2 p);

}  // namespace render::views
