// The labels of the ring view: their text for servers, messages and clients, and where they fit.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "render/views/stage/ring_layout.h"
#include "render/views/view.h"

namespace render::views {

// A box with a few lines of text.
struct RingLabel {
    struct Line {
        std::string text{};
        bool strong = false;
        std::optional<Color> color{};  // Of the status if there is one, else of the text.
        std::string status{};          // Right-aligned after the text.
        std::optional<float> gauge{};  // Draws a bar below the text, filled to this fraction.
    };

    std::vector<Line> lines{};  // Empty if there is nothing to show.
    Stroke border{.width = 0};
};

// `font` is the font size of the label's text.
[[nodiscard]] Vec2 RingLabelSize(Canvas& canvas, const RingLabel& label, float font);
void DrawRingLabel(Canvas& canvas, const Theme& theme, const RingLabel& label, float font,
                   const Rect& box);

// Returns what a server's disc does not show: its votes, the replicas of its last entry, its lease,
// its clock rate and its state machine.
[[nodiscard]] RingLabel ServerLabel(const View& view, const raft::sim::Server& server);
// Returns the RPC's name or the reply's result, and if `detailed` the fields that decide how the
// receiver handles it.
// `raw`, if not null, is its fields as an imported trace prints them.
[[nodiscard]] RingLabel MessageLabel(const View& view, const raft::Message& message,
                                     const std::string* raw, bool detailed);

// A client's latest requests, oldest first. Never empty.
using ClientRequests = std::vector<const raft::sim::Request*>;
// Returns at most `clients` of the most recently active clients, ordered by id, each with at most
// `requests` requests.
[[nodiscard]] std::vector<ClientRequests> RecentRequests(const raft::sim::Cluster& cluster,
                                                         std::size_t clients, std::size_t requests);
[[nodiscard]] RingLabel ClientLabel(const View& view, const ClientRequests& requests);

// Finds places inside the ring's area that cover no server and no label placed earlier.
class LabelPlacer {
  public:
    // `ring` must outlive the placer.
    explicit LabelPlacer(const RingLayout& ring) : ring_(ring) {}

    [[nodiscard]] const std::vector<Rect>& taken() const { return taken_; }
    void Reserve(const Rect& box) { taken_.push_back(box); }
    // Reserves `box` if it is free. Returns whether it was.
    bool TryAt(const Rect& box);
    // Reserves a box of `size` that is `gap` away from `anchor`, in the free direction that is
    // closest to the unit vector `direction`. Returns nullopt if none is free.
    std::optional<Rect> Beside(Vec2 anchor, float gap, Vec2 direction, Vec2 size);
    // Reserves the free box of `size` whose center is closest to `wanted`, at most `reach` away.
    // Returns nullopt if there is none.
    std::optional<Rect> Near(Vec2 wanted, Vec2 size, float reach = 1e6F);

  private:
    [[nodiscard]] bool IsFree(const Rect& box) const;

    const RingLayout& ring_;
    std::vector<Rect> taken_{};
};

}  // namespace render::views
