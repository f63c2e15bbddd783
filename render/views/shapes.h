// Draws servers, messages and logs, so that they look the same in every view.
//
// Each symbol has one meaning: a hue is a term, a solid fill is a leader, a ring is a timer, a
// dashed outline is an uncommitted entry, and corner brackets are a selection.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <utility>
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

// Marks `rect` as selected, with a bracket at each corner.
void DrawSelection(Canvas& canvas, const Theme& theme, const Rect& rect);
// Draws the icon for a role where its name does not fit: a crown for a leader, a ballot for a
// candidate, pause bars, or a red cross for a crashed server. Other roles have none.
void DrawRoleIcon(Canvas& canvas, const Theme& theme, DisplayRole role, Vec2 center, float size,
                  Color color);

// ---- Tokens: a server as a small pill in the color of its term ----

// Returns the size needed for the server's name and its role icon.
[[nodiscard]] Vec2 TokenSize(const View& view, Canvas& canvas, const raft::sim::Server& server);

// Draws a token, truncating the name to fit and selecting it if `lit`. It is filled like the
// server's disc, and has the icon of `DrawRoleIcon`.
void DrawToken(const View& view, Canvas& canvas, const raft::sim::Server& server, const Rect& rect,
               bool lit);

enum class TokenClick { kSelects, kOpensMenu };

// Draws an interactive token. A click selects the server. A right click opens its context menu, and
// so does a left click with `kOpensMenu`.
void TokenItem(const View& view, Canvas& canvas, const raft::sim::Server& server, const Rect& rect,
               TokenClick click);

// ---- A server as a disc, with its role, term and election timer ----

// How much text a disc holds. The more servers share the space, the less.
enum class DetailLevel {
    kFull,     // Name, role and term.
    kCompact,  // Name and term, with the role as an icon.
    kSmall     // The role icon. The name is outside the disc, if there is space for it.
};

// The radius including the election timer, divided by the disc radius.
inline constexpr float kTimerReach = 1.2F;

// Where a server is drawn, and how its labels are placed.
struct ServerPlacement {
    Vec2 center{};
    float radius = 0;
    DetailLevel detail = DetailLevel::kFull;
    Vec2 outward{0, -1};  // Unit vector toward the name at `kSmall`.
    float font = 0;       // The role and the term are at least this large, if they fit.
    bool named = true;    // Whether that name is drawn.
};

// Draws `server`'s disc with its text and election timer.
void DrawServer(const View& view, Canvas& canvas, const raft::sim::Server& server,
                const ServerPlacement& position);

// Returns the bounds of the name drawn outside the disc at `DetailLevel::kSmall`.
[[nodiscard]] Rect OuterNameRect(const View& view, Canvas& canvas, const raft::sim::Server& server,
                                 const ServerPlacement& position);

// Returns whether a safety violation is attributed to server `id`.
[[nodiscard]] bool IsViolating(const raft::sim::Cluster& cluster, raft::NodeId id);

// ---- Messages on a timeline ----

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
    // Columns that are wider than `pitch`, and by how much; see `WideColumnWidth`.
    std::vector<std::pair<raft::Index, float>> wide{};
};

// Draws `node`'s log. Every entry shows its term. It is dashed until it is committed in the
// cluster, and pale until it is on this server's disk. A configuration entry has pointed ends, a
// snapshot is one gray block, and a bar follows this server's commitIndex.
void DrawLog(const View& view, Canvas& canvas, const raft::Node& node,
             const LogRowLayout& position);

// Returns whether entries are drawn without an outline, so that they do not say what is committed.
// An exercise may ask exactly that, and a figure may omit it.
[[nodiscard]] bool HidesCommitment(const View& view);
// Returns the width that column `index` needs for the text of a configuration entry or a snapshot
// in any server's log, at font scale `letters`; 0 if it holds neither.
[[nodiscard]] float WideColumnWidth(const View& view, Canvas& canvas, raft::Index index,
                                    float letters);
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
