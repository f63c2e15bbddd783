// Draws servers and basic shapes, so that they look the same in every view.
//
// Each symbol has one meaning: a hue is a term, a solid fill is a leader, a ring is a timer, a
// dashed outline is an entry not known to be committed, yellow is a change, and a blue outline is
// where to look.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "render/picture/parts/cluster_display.h"
#include "render/state/picture_view.h"

namespace render::views {

// Draws a filled rectangle with a border.
void FramedRect(Canvas& canvas, const Rect& rect, float corner_radius, Color fill,
                const Stroke& border);
// Returns `style`, made smaller if `text` would be wider than `width`, but not below `min_size`.
[[nodiscard]] TextStyle FittedStyle(Canvas& canvas, std::string_view text, TextStyle style,
                                    float width, float min_size);
// Draws a rounded bar in `track`, filled from the left to `fraction`, which is clamped to [0, 1].
void DrawProgressBar(Canvas& canvas, const Theme& theme, const Rect& track, float fraction);
// Fills `rect` with diagonal lines, `spacing` pixels from each other horizontally.
void Hatch(Canvas& canvas, const Rect& rect, float spacing, const Stroke& stroke);
// Draws the head of an arrow from `from` to `tip`. `spread` is half its width divided by `length`.
void DrawArrowHead(Canvas& canvas, Vec2 from, Vec2 tip, float length, float spread, Color color);
// Adds an invisible item that shows `lines` as a tooltip while hovered.
void TooltipOver(const PictureView& view, const std::string& id, const Rect& rect,
                 const std::vector<std::string>& lines);

// Draws the icon for a role where its name does not fit: a crown for a leader, a ballot for a
// candidate, pause bars, or a red cross for a crashed server. Other roles have none.
void DrawRoleIcon(Canvas& canvas, const Theme& theme, DisplayRole role, Vec2 center, float size,
                  Color color);
// Tells the legend which marks `server` has on its disc, or on the head of its log.
void NoteMarksOfServer(const PictureView& view, const raft::sim::Server& server,
                       bool has_role_icon);

// ---- Tokens: a server as a small pill in the color of its term ----

// Returns the size needed for the server's name and its role icon.
[[nodiscard]] Vec2 TokenSize(const PictureView& view, Canvas& canvas,
                             const raft::sim::Server& server);

enum class TokenClick { kSelects, kOpensMenu };

// Draws an interactive token. A click selects the server. A right click opens its context menu, and
// so does a left click with `kOpensMenu`.
void TokenItem(const PictureView& view, Canvas& canvas, const raft::sim::Server& server,
               const Rect& rect, TokenClick click);

// ---- A server as a disc, with its role, term and election timer ----

// How much text a disc holds. The more servers share the space, the less.
enum class DetailLevel {
    kFull,     // Name, role and term.
    kCompact,  // Name and term, with the role as an icon.
    kName,     // The same without the term.
    kSmall     // The role icon. The name is outside the disc, if there is space for it.
};

// The radius including the election timer, divided by the disc radius.
inline constexpr float kTimerRadiusFactor = 1.2F;

// Where a server is drawn, and how its labels are placed.
struct ServerPlacement {
    Vec2 center{};
    float radius = 0;
    DetailLevel detail_level = DetailLevel::kFull;
    Vec2 name_direction{0, -1};  // Unit vector toward the name at `kSmall`.
    float min_font_size = 0;     // The role and the term are at least this large, if they fit.
    bool shows_name = true;      // Whether the name is drawn at `kSmall`.
    bool is_faded = false;       // For a server that is not a member.
};

// Returns whether the latest step has changed the role or the term of `server`.
[[nodiscard]] bool HasServerChanged(const PictureView& view, const raft::sim::Server& server);
// Highlights a server that has changed. Call it before drawing the links and labels around it.
void HighlightServerChange(const PictureView& view, Canvas& canvas, const raft::sim::Server& server,
                           const ServerPlacement& placement);
// Draws `server`'s disc with its text and election timer.
void DrawServer(const PictureView& view, Canvas& canvas, const raft::sim::Server& server,
                const ServerPlacement& placement);

// Returns the bounds of the name drawn outside the disc at `DetailLevel::kSmall`.
[[nodiscard]] Rect OuterNameRect(const PictureView& view, Canvas& canvas,
                                 const raft::sim::Server& server, const ServerPlacement& placement);

// Returns whether a safety violation was detected at server `id`, or conflicts with a recent event
// of that server, such as the first of two commits.
[[nodiscard]] bool IsViolating(const PictureView& view, raft::NodeId id);

// Draws question marks from x = `from` to `to`, for an interval missing from an imported trace.
void DrawUnknownInterval(Canvas& canvas, const Theme& theme, float from, float to, float y);

}  // namespace render::views
