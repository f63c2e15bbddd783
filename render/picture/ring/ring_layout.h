// The geometry of the cluster picture: the servers' positions on the ring (seats), the lines
// between the sides of a partition (cuts), the labels' boxes, and the paths between servers.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "render/picture/parts/shapes.h"
#include "render/widgets/geometry.h"

namespace render::views {

// The corners that hold the clients' cards, as fractions of the picture. The first two are
// opposite, so that a partition is likely to run between them.
inline constexpr std::array<Vec2, 4> kCorners{{{1, 0}, {0, 1}, {0, 0}, {1, 1}}};

// A label that needs a place outside the ring.
struct LabelSpec {
    // Labels take their places in this order, after those that have a corner.
    enum class Kind : std::uint8_t {
        kState,    // A card with a server's state machine or disk.
        kCaption,  // Touches its server.
        kClient,   // A client's card. A line joins every card to its server.
        kHeading,  // Describes a side of a partition, next to any of its servers.
    };

    Kind kind = Kind::kCaption;
    std::size_t owner = 0;  // The server's slot, or the side.
    Vec2 size_in_ems{};     // In multiples of the font size.
    // Other labels say the same, so the ring does not shrink for it.
    bool is_optional = false;
    bool repeats_caption = false;  // If so, it is never counted as omitted.
    // Its text says whose it is. Without room in its own place, it takes the nearest free one.
    bool names_owner = false;
    // The index in `kCorners` at which a client's card stays, unless its owner is beyond a cut.
    std::optional<std::size_t> corner{};

    [[nodiscard]] bool is_beside_server() const { return kind < Kind::kHeading && !corner; }
    bool operator==(const LabelSpec&) const = default;
};

// Everything that decides a layout. Lengths are in pixels.
struct RingSpec {
    Rect area{};
    std::size_t server_count = 0;
    float scale = 1;
    std::vector<Vec2> custom_positions{};  // Fractions of the area, by slot; empty for a ring.
    std::vector<std::size_t> partition_sides{};  // See `PartitionSidesOf`.
    bool prefers_large_discs = false;            // At the cost of the room for messages.
    float min_font_size = 14;         // The smallest font size, unless the labels would not fit.
    bool keeps_font_size = false;     // The ring shrinks before the font does.
    std::vector<LabelSpec> labels{};  // Sorted by kind.
    // If set, the ring leaves room for these in place of `labels`, which then move no server.
    std::optional<std::vector<LabelSpec>> expected_labels{};
    Vec2 card_size_in_ems{};  // The room that a card needs in its corner.
    // For print without a legend: small discs on a small circle, neither of which shrinks.
    bool is_compact = false;
    // Another panel's partition. It decides the seats if `partition_sides` is empty.
    std::vector<std::size_t> seating_sides{};
    bool has_areas = false;  // Whether each side gets a background shape.
    float caption_room = 0;  // The width that the ring leaves free, half of it on each side.
    Rect hyperlink_room{};   // No server may cover it, so that none moves when a hyperlink appears.
    Rect hyperlink_area{};   // The part that hyperlinks take now. No label may cover it.
    Rect omission_area{};    // Reserved for the note "2 labels omitted", if one is needed.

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
    Vec2 center{};
    float ring_radius = 0;
    float node_radius = 0;
    float label_font_size = 0;
    DetailLevel detail_level = DetailLevel::kFull;
    std::size_t shrink_step = 0;             // 0 unless the labels needed a smaller ring or font.
    std::vector<std::size_t> seats{};        // By slot; see `SeatsOf`.
    std::vector<Vec2> node_centers{};        // By slot.
    std::vector<Vec2> outward_directions{};  // By slot: a unit vector pointing away from the ring.
    bool is_custom = false;     // The servers are placed by hand, so links curve around them.
    bool is_reseating = false;  // Servers are on the way to other seats, perhaps across `cuts`.
    std::vector<Lane> cuts{};   // The straight pieces of the lines between the sides.
    std::vector<std::optional<Rect>> label_boxes{};  // As in the spec; nullopt if there is no room.
    std::size_t omitted_count = 0;  // The labels without room once any animation has ended.
    // The outlines of each side, at the index of its first slot.
    std::vector<std::vector<Outline>> areas{};
    Rect hyperlink_area{};  // As in the spec.
};

// Returns the seat of each slot, counted clockwise from the top, such that the servers of each of
// `sides` are neighbors. With up to eight sides, as few servers as possible leave the seat that has
// their slot's number. `sides` is empty or has `server_count` elements.
// The seats must not depend on earlier partitions, or seeking would change the picture of a moment.
[[nodiscard]] std::vector<std::size_t> SeatsOf(std::size_t server_count,
                                               const std::vector<std::size_t>& sides);

// Seats the servers on a circle, and gives each label its corner, or the first free one of the
// places around its server. If a label has none, the font shrinks in steps, beginning with
// `first_step`. Without `RingSpec::expected_labels`, so does the ring.
// Custom positions apply unless a partition's sides would then have no straight line between them.
[[nodiscard]] RingLayout LayOutRing(const RingSpec& spec, std::size_t first_step = 0);
// Returns the layout at `fraction`, in [0, 1], of the way from `from` to `to`. No two servers
// overlap in it, and the labels make way for them. Only a label without room nearby is missing.
[[nodiscard]] RingLayout LayoutBetween(const RingLayout& from, const RingLayout& to,
                                       const RingSpec& spec, float fraction);
// Returns whether `box` is inside the area and covers no server, cut, label or hyperlink.
[[nodiscard]] bool IsFree(const RingLayout& ring, const Rect& box);

// Moves server `slot` and its labels to `to`, or as close to it as the area allows.
void MoveServer(RingLayout& ring, const RingSpec& spec, Slot slot, Vec2 to);
// Returns the `RingSpec::custom_positions` that keep every server where it is.
[[nodiscard]] std::vector<Vec2> ManualPositions(const RingLayout& ring);

// ---- Paths ----

// Returns the point at `fraction`, in [0, 1], of the lane.
[[nodiscard]] Vec2 PointOn(const Lane& lane, float fraction);
// Returns the unit tangent at `fraction`, in [0, 1], of the lane.
[[nodiscard]] Vec2 DirectionOn(const Lane& lane, float fraction);
using LanePoints = std::array<Vec2, 17>;
// Approximates the lane by a polyline.
[[nodiscard]] LanePoints PointsOf(const Lane& lane);

// Returns the center line of the link between two servers, from center to center.
[[nodiscard]] Lane LinkOf(const RingLayout& ring, Slot a, Slot b);

// Returns the line from the edge of a card to the center of server `slot`. It curves around the
// other servers.
[[nodiscard]] Lane LineOfCard(const RingLayout& ring, const Rect& card, Slot slot);
// Returns whether the line of a card crosses a cut, or runs so close to one that it seems to.
[[nodiscard]] bool MeetsCut(const RingLayout& ring, const Lane& line);
// Returns the part of `lane` between two fractions of it. It runs backward if `end` < `start`.
[[nodiscard]] Lane SectionOf(const Lane& lane, float start, float end);

// Returns the part of the link that a message travels, between the two rims. `kNonServerSlot` is a
// point beyond the servers.
[[nodiscard]] Lane LaneOf(const RingLayout& ring, Slot from, Slot to);

// Returns how far one can go from `from` toward `to` without crossing a cut.
[[nodiscard]] float DistanceToCut(const RingLayout& ring, Vec2 from, Vec2 to);

// Returns the fraction of its lane that a message has covered at `progress`, in [0, 1]. The motion
// eases in and out but is monotonic, so messages on a lane keep their order.
[[nodiscard]] float EasedProgress(float progress);

[[nodiscard]] float DistanceTo(const Lane& lane, Vec2 p);
// Returns whether the segment from `from` to `to` crosses the lane.
[[nodiscard]] bool Crosses(const Lane& lane, Vec2 from, Vec2 to);

}  // namespace render::views
