// The scene of the cluster picture: every shape and text with its box. It is laid out without Dear
// ImGui. Painting, hit tests, annotations and tests read it, and change nothing in it.
//
// A new text beside a server needs only a line of its label in ring_labels.cpp. A new shape needs a
// field here, its place in ring_scene.cpp and its painting in ring_paint.cpp. Nothing reports a
// missing sentence for screen readers (render/html/picture_html.cpp) or a missing row in the legend
// (render/dialogs/help_dialog.cpp).
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "render/picture/parts/symbols.h"
#include "render/picture/ring/ring_labels.h"
#include "render/picture/ring/ring_layout.h"
#include "render/state/picture_view.h"

namespace render::views {

// In a larger cluster, only prominent servers show their healthy links.
inline constexpr std::size_t kFullyLinkedServersMax = 6;
// The radius of a message as a target of the pointer or the keyboard, divided by `MessageSizeOf`.
inline constexpr float kMessageHitRadius = 0.6F;
inline constexpr float kCornerLinkPitchEms = 1.4F;  // From the "Legend" link to the one above it.

struct SceneText {
    std::string text{};  // Empty if there is none.
    TextStyle style{};   // Centered.
    Rect box{};
};

struct SceneServer {
    Slot slot = 0;
    ServerPlacement placement{};
    bool is_prominent = false;  // See `IsProminent`.
};

// A label that has a place.
struct SceneLabel {
    RingLabel content{};
    Rect box{};
    std::vector<float> column_widths{};  // Of the cells of its table.
};

// The link between two servers, `a` < `b`, that are on one side of any partition.
struct SceneLink {
    Slot a = 0;
    Slot b = 0;
    Lane lane{};
    bool is_cut_forward = false;  // From `a` to `b`.
    bool is_cut_backward = false;
    bool is_held = false;
    float loss_share = 0;   // Of its messages, those that it loses at random; in [0, 1].
    bool is_drawn = false;  // Otherwise it appears only under the pointer.
    SceneText note{};       // Its latency, loss and bandwidth.

    [[nodiscard]] Target target() const { return {TargetKind::kLink, a, b}; }
};

// One symbol, which stands for `placement.count` messages. It shows the one that matters most.
struct SceneMessage {
    const raft::Message* message = nullptr;  // Null for a client's request or reply.
    raft::sim::MessageId id = 0;
    bool is_in_flight = true;  // Otherwise it was just lost.
    bool is_stopped = false;   // By a cut.
    MessageSymbol symbol{};
    MessagePlacement placement{};
    Rect box{};
    Lane lane{};         // If its link is cut, this ends before the cut.
    float fraction = 0;  // How much of the lane it has covered.
    // The messages that the symbol stands for, except those of clients.
    std::vector<const raft::Message*> members{};
    SceneText size{};  // Of a large message.
    SceneText name{};  // Of the first message of its kind, if there is room.

    [[nodiscard]] Target target() const { return {TargetKind::kMessage, id, 0}; }
    // Returns `box`, extended to the tip.
    [[nodiscard]] Rect bounds() const {
        const Vec2 tip = placement.center + TipOf(symbol, placement);
        return Union(box, {tip, tip});
    }
};

// Its pointers are valid as long as the view's cluster and events do not change.
struct RingScene {
    Rect header_area{};  // For the bug banner or the modes; without height if there are none.
    RingSpec spec{};
    RingLayout layout{};
    // Whether a side of a partition has a majority. Only sides with a heading are listed.
    std::map<std::size_t, bool> is_majority_by_side{};
    std::vector<SceneServer> servers{};
    std::vector<SceneLink> links{};
    std::vector<Lane> client_cuts{};  // The lines to and from clients that are cut.
    std::vector<SceneLabel> labels{};
    std::vector<SceneMessage> messages{};  // From front to back.
    std::size_t omitted_count = 0;         // Labels and notes that have no room.
    SceneText omission_note{};             // "2 labels omitted".
};

// Lays out the view's cluster in `area`. `metrics` only measures text. `lay_out` stands in for
// `LayOutRing`, so that a window can reuse its result and move toward it.
[[nodiscard]] RingScene RingSceneOf(
    const PictureView& view, Canvas& metrics, const Rect& area,
    const std::function<RingLayout(const RingSpec&)>& lay_out = [](const RingSpec& spec) {
        return LayOutRing(spec);
    });
// The last step of `RingSceneOf`: adds the messages, and the breaks in the lines to clients.
void AddMessages(const PictureView& view, Canvas& metrics, RingScene& scene);

// With `labels_in_place`, an arrow for a vote, a message, an annotation, or a follower's leader.
struct NamedArrow {
    std::string name{};
    Color color{};
    bool is_dashed = false;
};
// By sender and receiver.
using NamedArrows = std::map<std::pair<raft::NodeId, raft::NodeId>, NamedArrow>;

// Returns at most one arrow for each direction of a link. REQUIRES: `view.report` is set.
[[nodiscard]] NamedArrows NamedArrowsOf(const PictureView& view, const RingScene& scene);

// Returns the side length of a message's symbol, in pixels.
[[nodiscard]] float MessageSizeOf(const RingScene& scene);
// Returns where the messages in flight and the links can be clicked, the topmost first.
[[nodiscard]] std::vector<HitArea> HitAreasOf(const RingScene& scene);
// Returns the server, message or link at `point`, or else the background. A finger may miss by
// `touch_radius` pixels.
[[nodiscard]] Target TargetAt(const PictureView& view, const RingScene& scene, Vec2 point,
                              float touch_radius = 0);

// Paints all but the messages. `pointed_target` is under the pointer, or has the keyboard focus.
void PaintCluster(const PictureView& view, Canvas& canvas, const RingScene& scene,
                  const Target& pointed_target = {});
void PaintMessages(const PictureView& view, Canvas& canvas, const RingScene& scene,
                   const Target& pointed_target = {});

// Names the modes in which the cluster does not run by itself, and any limit on the bandwidth.
[[nodiscard]] std::string ModesText(const PictureView& view);
// Returns the text of the banner that names the injected bugs; empty if there are none.
[[nodiscard]] std::string BugBannerText(const PictureView& view);

// Returns the layout that the cluster picture had when it was last drawn. Empty before that.
[[nodiscard]] const RingLayout& LastRingLayout(ViewStateStore& script_view_state);

}  // namespace render::views
