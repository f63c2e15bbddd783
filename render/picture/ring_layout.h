// The geometry of the cluster picture: the positions of servers and labels, and the paths between.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "render/picture/shapes.h"
#include "render/widgets/geometry.h"

namespace render::views {

// A label that needs a place beside a server.
struct LabelSpec {
    // A caption touches its server. A card is joined to it by a line, and may be further away. A
    // heading stands anywhere on its server's side of a partition. The name of an area, whose
    // index is `id`, stands on its outline.
    enum class Kind : std::uint8_t { kCaption, kState, kClient, kHeading, kAreaName };

    Kind kind = Kind::kCaption;
    std::uint64_t id = 0;  // With `kind`, identifies the label from frame to frame.
    Slot server_slot = 0;
    Vec2 size_in_ems{};  // In multiples of the font size.
    // It is empty or repeats the logs, and is left out if there is no room.
    bool is_optional = false;

    [[nodiscard]] bool is_beside_server() const { return kind < Kind::kHeading; }
    bool operator==(const LabelSpec&) const = default;
};

// The place, in ems, that every server keeps for its votes, so that an election moves nothing.
inline constexpr Vec2 kCaptionReservedSize{6.5F, 1.5F};

// Everything that decides a layout.
struct RingSpec {
    Rect area{};
    std::size_t server_count = 0;
    float scale = 1;
    Arrangement arrangement = Arrangement::kRing;
    std::vector<Vec2> custom_positions{};        // For `kCustom`: fractions of the area, by slot.
    std::vector<std::size_t> partition_sides{};  // See `PartitionSidesOf`.
    bool prefers_large_discs = false;
    float min_font_size = 14;         // The smallest font size, unless the labels would not fit.
    bool keeps_font_size = false;     // Anything else is given up before that font shrinks.
    std::vector<LabelSpec> labels{};  // In the order in which they choose their places.
    bool has_areas = false;           // Whether `voter_sets`, or else the sides, get areas.
    std::vector<std::vector<Slot>> voter_sets{};  // C_old and C_new, as far as they are shown.
    // In a low area: the width at the right that the servers leave to a message's card, and the
    // place of the links there, which nothing may cover.
    float card_column_width = 0;
    Rect hyperlink_area{};

    bool operator==(const RingSpec&) const = default;
};

// A straight or parabolic path between two points.
struct Lane {
    Vec2 from{};
    Vec2 to{};
    float midpoint_offset = 0;  // Offset of the midpoint, to the right of the direction of travel.
};

// A layout, in screen coordinates. Nothing in it overlaps, unless the user has placed the servers.
struct RingLayout {
    Rect area{};
    float node_radius = 0;
    float label_font_size = 0;
    DetailLevel detail_level = DetailLevel::kFull;
    std::vector<Vec2> node_centers{};  // Centers by slot. On a ring, clockwise from S1 at the top.
    std::vector<Vec2> outward_directions{};  // By slot: a unit vector pointing away from the ring.
    bool has_curved_links = false;           // Links curve around servers in their way.
    std::vector<Lane> cuts{};                // The lines between the sides of a partition.
    bool needs_side_letters = false;         // The cuts alone do not show who is on which side.
    std::vector<std::optional<Rect>> label_boxes{};  // As in the spec; nullopt if there is no room.
    // The outlines of each voter set or, without those, of each side at the index of its first
    // slot.
    std::vector<std::vector<Outline>> areas{};
    Rect hyperlink_area{};  // As in the spec.
    Rect card_box{};        // The card of a message, if the labels have to make way for it.
};

// Makes the servers as large, and as far apart, as the lasting labels allow. Captions, clients and
// partitions come and go, and move the servers only if a label would otherwise have no place.
[[nodiscard]] RingLayout LayOutRing(const RingSpec& spec);
// Like `LayOutRing`, but if possible with positions that also suit all of `others` that differ only
// in their labels, so that no server moves from one slide to the next.
[[nodiscard]] RingLayout LayOutAlike(const RingSpec& spec, std::vector<RingSpec> others);
// Returns whether `a` and `b` are equal apart from their labels, partitions and areas.
[[nodiscard]] bool DifferOnlyInLabels(RingSpec a, const RingSpec& b);
// Places the cuts and labels of `spec` without moving the servers of `ring`. With `allow_on_links`,
// labels may lie on links and cuts if there is no other place.
[[nodiscard]] RingLayout WithLabels(RingLayout ring, const RingSpec& spec, bool allow_on_links);
// Returns whether `ring` has a place for every caption and card of `spec` that is not optional.
[[nodiscard]] bool HasAllLabels(const RingLayout& ring, const RingSpec& spec);
// Returns whether `box` is inside the area and covers no server or label.
[[nodiscard]] bool IsFree(const RingLayout& ring, const Rect& box);
// Sets the cuts of `ring` for the partition in `spec`.
void PlaceCuts(RingLayout& ring, const RingSpec& spec);
// Sets the areas of `ring`, which has its cuts. Sides get areas only if each has one of its own.
void PlaceAreas(RingLayout& ring, const RingSpec& spec);
// Returns the distance from `point` to `box`, plus a detour if a server stands between them.
[[nodiscard]] float ApparentDistance(const RingLayout& ring, Vec2 point, const Rect& box);
// Returns the free place of `size` that is nearest to `point`, off the links and outside `avoided`.
[[nodiscard]] std::optional<Rect> FreePlaceNear(const RingLayout& ring, const RingSpec& spec,
                                                Vec2 size, Vec2 point, const Rect& avoided);

// Returns for each of `boxes` a short offset that takes it off the others, the servers and `texts`,
// as far as there is room.
[[nodiscard]] std::vector<Vec2> SpreadBoxes(const RingLayout& ring, std::span<const Rect> boxes,
                                            std::span<const Rect> texts);

// Moves server `slot` to `to`, or as close to it as the area allows.
void MoveServer(RingLayout& ring, Slot slot, Vec2 to);
// Returns the `RingSpec::custom_positions` that keep every server where it is.
[[nodiscard]] std::vector<Vec2> ManualPositions(const RingLayout& ring);

// ---- Paths ----

// A lane's offset from the link's center line, relative to the disc radius.
inline constexpr float kLaneShift = 0.2F;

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
// messages pass each other. `kNonServerSlot` is a point beyond the servers.
[[nodiscard]] Lane LaneOf(const RingLayout& ring, Slot from, Slot to);

// Returns the fraction of its lane that a message has covered at `progress`, in [0, 1]. The motion
// eases in and out but is monotonic, so messages on a lane keep their order.
[[nodiscard]] float EasedProgress(float progress);

[[nodiscard]] float DistanceTo(const Lane& lane, Vec2 p);
// Returns whether the segment from `from` to `to` crosses the lane.
[[nodiscard]] bool Crosses(const Lane& lane, Vec2 from, Vec2 to);

}  // namespace render::views
