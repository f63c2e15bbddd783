// The text of the cluster picture: labels for servers and clients, the headings of sides, and
// the notes on links.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "render/picture/parts/symbols.h"
#include "render/picture/parts/tally.h"
#include "render/picture/ring/ring_layout.h"
#include "render/state/picture_view.h"

namespace render::views {

// A few lines beside a server.
struct RingLabel {
    // Centered text, a tally, or a table row if it has `cells`.
    struct Line {
        struct Cell {
            std::string text{};
            Color color{};
            bool is_bold = false;
        };

        std::string text{};
        Color color{};
        bool is_bold = false;
        std::vector<Cell> cells{};  // Right-aligned columns after the text.
        // Draws a bar below the text, filled to this fraction.
        std::optional<float> gauge_fraction{};
        std::optional<QuorumTally> tally{};
        bool has_changed = false;  // In the latest step. In a table row, highlights only the cells.
    };

    LabelSpec spec{};
    std::vector<Line> lines{};
    Stroke border{.width = 0};  // Of a card and its line to the server; width 0 for other labels.
    std::vector<std::string> tooltip_lines{};
    const raft::sim::Request* latest_request = nullptr;  // For a client: its latest request.
    // For a client: the servers that its card has lines to, beginning with that of this request.
    std::vector<Slot> contacted_slots{};
    bool is_majority = false;  // For the heading of a side.
};

// Returns whether the server leads, campaigns or is selected.
[[nodiscard]] bool IsProminent(const PictureView& view, Slot slot);
// Returns the labels of all visible servers, clients and sides, sorted by kind and
// without their sizes. `outsiders` are the slots of non-members. In a large cluster, only prominent
// servers get labels.
[[nodiscard]] std::vector<RingLabel> RingLabelsOf(const PictureView& view,
                                                  const std::vector<Slot>& outsiders);
// Returns the room that a client's card needs in its corner, in multiples of the font size.
[[nodiscard]] Vec2 CardSizeInEms(const PictureView& view);
// Returns the labels that the ring leaves room for. They depend on the parts that the view shows,
// and not on the moment.
[[nodiscard]] std::vector<LabelSpec> ExpectedLabelsOf(const PictureView& view, Canvas& canvas,
                                                      float font_size);

// The extent of a label, in pixels.
struct LabelMetrics {
    Vec2 size{};
    std::vector<float> column_widths{};  // Of the cells of its table.
};

[[nodiscard]] LabelMetrics MeasureLabel(Canvas& canvas, const RingLabel& label, float font_size);
// Returns `LabelSpec::size_in_ems`. It is rounded up to half an em, which keeps most changes of
// text from changing the layout.
[[nodiscard]] Vec2 SizeInEms(Canvas& canvas, const RingLabel& label, float font_size);
// Draws `label` in `box`. The size of `box` and `column_widths` are those of `MeasureLabel`.
void DrawRingLabel(const PictureView& view, Canvas& canvas, const RingLabel& label, float font_size,
                   const Rect& box, const std::vector<float>& column_widths);

// Returns whether messages from `from` to `to` are held, at least those of some type.
[[nodiscard]] bool IsHeld(const raft::sim::Network& network, raft::NodeId from, raft::NodeId to);
// Returns a label such as "loss 10%, 20..40ms" for a link with its own settings. Shows one
// direction only, since both are usually the same.
[[nodiscard]] std::string LinkNote(const PictureView& view, raft::NodeId a, raft::NodeId b);

}  // namespace render::views
