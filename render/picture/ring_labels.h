// The text of the cluster picture: labels for servers and clients, the headings of sides, and the
// card of the message in focus.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "render/picture/ring_areas.h"
#include "render/picture/ring_layout.h"
#include "render/picture/symbols.h"
#include "render/state/view.h"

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
    };

    LabelSpec spec{};
    std::vector<Line> lines{};  // Empty if the label only keeps its place free.
    Stroke border{.width = 0};  // Of a card and of its line to the server; else without width.
    std::vector<std::string> tooltip_lines{};
    const raft::sim::Request* latest_request = nullptr;  // For a client: its latest request.
};

// Returns the labels of all visible servers, clients, sides and `voter_sets`, with their sizes.
// `outsiders` are the slots of non-members. In a large cluster, only leaders, candidates and the
// selected server get labels.
[[nodiscard]] std::vector<RingLabel> RingLabelsOf(const View& view, Canvas& canvas,
                                                  const std::vector<Slot>& outsiders,
                                                  const std::vector<VoterSet>& voter_sets);
// Draws `label` in the part of `place` that is closest to `server`, and returns that part.
Rect DrawRingLabel(const View& view, Canvas& canvas, const RingLabel& label, float font_size,
                   const Rect& place, Vec2 server);

// Returns the slots of the servers that are in neither the committed configuration nor a leader's.
[[nodiscard]] std::vector<Slot> OutsidersOf(const View& view);

// Return the title of a message's card, such as "Heartbeat: S1 to S2, lost", and its fields.
[[nodiscard]] std::string MessageTitle(const View& view, const raft::Message& message,
                                       raft::sim::MessageFate fate);
[[nodiscard]] std::vector<std::string> MessageFields(const View& view, const raft::Message& message,
                                                     const std::string* raw_fields);
// Returns the message event that `AppState::focused_event` is or that directly led to it, or null.
[[nodiscard]] const raft::sim::Event* FocusedMessageEvent(const View& view);
// Returns whether messages from `from` to `to` are held, at least those of some type.
[[nodiscard]] bool IsHeld(const raft::sim::Network& network, raft::NodeId from, raft::NodeId to);
// Returns a label such as "loss 10%, 20..40ms" for a link with its own settings. Shows one
// direction only, since both are usually the same.
[[nodiscard]] std::string LinkNote(const View& view, raft::NodeId a, raft::NodeId b);

// The symbol, name and fields of a message, laid out.
struct MessageCard {
    MessageSymbol symbol{};
    std::vector<std::string> title_lines{};
    std::vector<std::string> field_lines{};
    float font_size = 0;
    Vec2 size{};
};

// Lays out a card within `max_size`, in a font of at most `font_size`. It grows higher rather than
// omit a field. `raw_fields`, if not null, is the fields as an imported trace prints them.
[[nodiscard]] MessageCard LayOutMessageCard(const View& view, Canvas& canvas,
                                            const raft::Message& message,
                                            const std::string* raw_fields,
                                            raft::sim::MessageFate fate, float font_size,
                                            Vec2 max_size);
void DrawMessageCard(const View& view, Canvas& canvas, const MessageCard& card, Vec2 center);

}  // namespace render::views
