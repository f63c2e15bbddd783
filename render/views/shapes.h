// Draws servers, messages and logs, so that they look the same in every view.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "render/views/cluster_display.h"
#include "render/views/view.h"

namespace render::views {

// Draws a filled rectangle with a border.
void FramedRect(Canvas& canvas, const Rect& rect, float corner_radius, Color fill,
                const Stroke& border);
// Fills `rect` with diagonal lines, `apart` pixels from each other horizontally.
void Hatch(Canvas& canvas, const Rect& rect, float apart, const Stroke& stroke);
// Draws the head of an arrow from `from` to `tip`. `spread` is half its width divided by `length`.
void DrawArrowHead(Canvas& canvas, Vec2 from, Vec2 tip, float length, float spread, Color color);
// Adds an invisible item that shows `lines` as a tooltip while hovered.
void TooltipOver(const View& view, const std::string& id, const Rect& rect,
                 const std::vector<std::string>& lines);

// ---- Tokens: a server as a small pill in the color of its term ----

// Returns the size needed for the server's name and its leader, paused or crashed icon.
[[nodiscard]] Vec2 TokenSize(const View& view, Canvas& canvas, const raft::sim::Server& server);

// Draws a token, truncating the name to fit and highlighting it if `lit`. The outline shows the
// role: thick for a leader, dashed for a candidate, dotted for a pre-candidate, double for a
// learner.
void DrawToken(const View& view, Canvas& canvas, const raft::sim::Server& server, const Rect& rect,
               bool lit);

enum class TokenClick { kSelects, kOpensMenu };

// Draws an interactive token. A click selects the server. A right click opens its context menu, and
// so does a left click with `kOpensMenu`.
void TokenItem(const View& view, Canvas& canvas, const raft::sim::Server& server, const Rect& rect,
               TokenClick click);

// ---- A server as a disc, with its role, timer and vote or replica count ----

// How many labels are drawn. The more servers share the space, the fewer.
enum class DetailLevel {
    kFull,     // Name, term, caption and tally.
    kCompact,  // Name and term inside the disc.
    kSmall     // The name is outside the disc, if there is space for it.
};

// The term label's font size divided by the disc radius, in the projector theme.
inline constexpr float kTermFontRatio = 0.5F;

// Where a server is drawn, and how its labels are placed.
struct ServerPlacement {
    Vec2 center{};
    float radius = 0;
    DetailLevel detail = DetailLevel::kFull;
    Vec2 outward{0, -1};         // Unit vector toward the name at `kSmall`.
    bool named = true;           // Whether that name is drawn.
    float caption_width = 1e6F;  // Maximum width that avoids the next caption.
    float caption_drop = 0;      // Extra downward offset of the caption.
};

// Draws `server`'s disc with its labels, selection ring and animations.
void DrawServer(const View& view, Canvas& canvas, const raft::sim::Server& server,
                const ServerPlacement& position);

// Returns the bounds of the name drawn outside the disc at `DetailLevel::kSmall`.
[[nodiscard]] Rect OuterNameRect(const View& view, Canvas& canvas, const raft::sim::Server& server,
                                 const ServerPlacement& position);

// Returns whether a safety violation is attributed to server `id`.
[[nodiscard]] bool IsViolating(const raft::sim::Cluster& cluster, raft::NodeId id);

// The state that a server's disc shows without text.
struct ServerFace {
    DisplayRole role = DisplayRole::kFollower;
    std::size_t hue = 0;
    std::optional<float> timer{};      // Remaining fraction of the election timeout.
    std::optional<float> heartbeat{};  // For a leader, of the heartbeat interval.
    bool violating = false;
    float drained = 1;  // For a crashed server: how far it has faded to gray, in [0, 1].
};

// Draws the disc. For color-blind users, roles also differ in shape: a leader has a solid ring and
// a crown, a candidate a dashed ring, a pre-candidate a dotted one, a learner a thin inner one.
void DrawServerFace(Canvas& canvas, const Theme& theme, const ServerFace& face, Vec2 center,
                    float radius, DetailLevel detail);

// ---- Messages in flight ----
//
// The shape shows the type. A request is filled; a reply is hollow, with a check or a cross.
//   RequestVote      disc with "?"        InstallSnapshot  large box with bars
//   AppendEntries    box of its entries   anything else    square
//   heartbeat        small diamond

// Where a message is drawn, and in which state.
struct MessagePlacement {
    Vec2 at{};
    Vec2 along{1, 0};  // Unit vector in the direction of travel.
    float size = 9;    // Half of the shape's height.
    DetailLevel detail = DetailLevel::kFull;
    bool selected = false;
    bool hovered = false;
    bool held = false;            // Held on its link.
    std::optional<float> lost{};  // Set if lost: fade-out progress in [0, 1].
};

void DrawMessage(Canvas& canvas, const Theme& theme, const raft::Message& message,
                 const MessagePlacement& position);

// The style of a message's timeline line, by ascending prominence. Merged lines use the highest.
enum class LineKind : std::uint8_t { kHeartbeat, kEntries, kOther, kSnapshot, kPreVote, kVote };
// `empty` means an AppendEntries without entries.
[[nodiscard]] LineKind KindOf(raft::MessageType type, bool empty);

// ---- Logs ----

// The position, cell size and visible index range of one log row.
struct LogRowLayout {
    Vec2 corner{};          // Top left of the first column.
    raft::Index first = 1;  // The log index of that column.
    raft::Index columns = 1;
    float pitch = 0;                            // Distance between columns.
    float row = 0;                              // Distance between rows.
    float height = 0;                           // Height of a cell.
    float letters = 1;                          // Font scale factor.
    bool terms_only = false;                    // Omit commands, as the Raft paper does.
    raft::Index selected = 0;                   // The selected index, or 0.
    std::function<bool(raft::Index)> points{};  // Whether the lesson highlights an index.
    // While commitIndex is animated: its old value, and the progress in [0, 1].
    raft::Index swept_from = 0;
    std::optional<float> sweep{};
};

// Draws `node`'s log. An entry is dashed until it is committed in the cluster, and pale until it is
// on this server's disk. A green line follows this server's commitIndex. Entries replaced by a
// snapshot are one gray block.
void DrawLog(const View& view, Canvas& canvas, const raft::Node& node,
             const LogRowLayout& position);

// Sets the column pitch and font scale so that the columns fill the width `room`, up to a limit.
void FitColumns(LogRowLayout& position, float room, float scale);
// Returns the x of the left edge of the column for `index`, which may be outside the row.
[[nodiscard]] float ColumnLeftX(const LogRowLayout& position, raft::Index index);

// Returns the protocol event of the given type that `event` wraps, or null.
template <class Told>
[[nodiscard]] const Told* RaftEventAs(const raft::sim::Event& event) {
    const auto* inner = std::get_if<raft::NodeEvent>(&event.body);
    return inner != nullptr ? std::get_if<Told>(inner) : nullptr;
}

// ---- Short animations of recent events ----

// `length` is the duration in real milliseconds. `still` is the progress shown when playback is
// paused at the exact time of the event.
struct AnimationSpec {
    Micros length = 0;
    float still = 0;
};

// Returns the progress, in [0, 1], of the animation for `server`'s latest event that satisfies
// `is_it`. Returns nullopt if none is running or reduced motion is on.
[[nodiscard]] std::optional<float> AnimationProgress(
    const View& view, const raft::sim::Server& server, const AnimationSpec& kind,
    const std::function<bool(const raft::sim::Event&)>& is_it);

// Draws question marks from x = `from` to `to`, for an interval missing from an imported trace.
void DrawUnknownInterval(Canvas& canvas, const Theme& theme, float from, float to, float y);

}  // namespace render::views
