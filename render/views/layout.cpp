// Sizes the panels as fractions of the window, within limits. Constants are unscaled pixels.
#include "render/views/layout.h"

#include <algorithm>
#include <cmath>

namespace render::views {

namespace {

constexpr float kLeastHeight = 720;  // The timeline grows in windows taller than this.
// A window below this width or height uses the compact layout.
constexpr float kLeastWidth = 1000;
constexpr float kLeastPanels = 600;
// A portrait window narrower than this (a phone) stacks the panels vertically.
constexpr float kNarrow = 640;
constexpr float kNarrowStage = 0.6F;  // Fraction of the height; the dock gets the rest.
constexpr float kTopHeight = 48;
constexpr float kTransportHeight = 58;
constexpr float kLegendHeight = 52;
constexpr float kStageFoot = 26;  // Shows the last command.
// The caption gets two lines, but at most this fraction of the stage.
constexpr float kCaptionHeight = 84;
constexpr float kCaptionShare = 0.24F;
// The minimum stage height for showing the legend.
constexpr float kLegendFrom = 250;
constexpr float kStageHead = 44;  // Shows a two-line notice or the in-flight count.

// The timeline's base height, and its fraction of any additional window height.
constexpr float kTimelineHeight = 152;
constexpr float kTimelineShare = 0.72F;
constexpr float kTimelineEnough = 236;  // Beyond this, the ring needs the space more.
constexpr float kTimelineLeast = 100;
constexpr float kTimelineCompact = 112;
constexpr float kTimelineLane = 13;  // Height saved for each server fewer than five.

// The logs panel above and below its rows: tab and index header, and legend.
constexpr float kLogsHead = 46;
constexpr float kLogsFoot = 62;
constexpr float kRowRoomy = 43;

float ChosenWidth(float wish, float own, float least, float most) {
    return Clamp(wish > 0 ? wish : own, least, most);
}

float TimelineHeight(float height, const LayoutOptions& layout_options) {
    if (!layout_options.timeline) return 0;
    const float room = std::max(height - kTopHeight - kTransportHeight, 0.0F);
    const float missing =
        layout_options.servers < 5 ? static_cast<float>(5 - layout_options.servers) : 0;
    const float more = std::max(height - kLeastHeight, 0.0F) * kTimelineShare;
    const float own = std::min(kTimelineHeight + more, kTimelineEnough) - missing * kTimelineLane;
    // In a low window the ring has priority.
    if (height < kLeastPanels) return std::min(kTimelineCompact, room * 0.4F);
    const float wish = layout_options.timeline_height > 0 ? layout_options.timeline_height : own;
    return std::min(std::max(wish, kTimelineLeast), room * 0.55F);
}

float LogsHeight(const LayoutOptions& layout_options) {
    return kLogsHead + kLogsFoot + static_cast<float>(layout_options.servers) * kRowRoomy;
}

// Lays out the right column: the dock above the inspector, or only one of them.
void PlaceRight(ScreenLayout& out, const Rect& column, const LayoutOptions& layout_options,
                float scale) {
    if (out.compact || !layout_options.inspector) {
        out.dock = column;
        return;
    }
    if (!layout_options.dock) {
        out.inspector = column;
        return;
    }
    const float middle = column.height() / scale;
    constexpr float kIdle = 84;
    const float logs_most = layout_options.idle ? middle - kIdle : middle * 0.56F;
    const float logs_wish =
        layout_options.logs_height > 0 ? layout_options.logs_height : LogsHeight(layout_options);
    const float logs = Clamp(logs_wish, std::min(160.0F, logs_most), logs_most);
    const float edge = std::round(column.min.y + logs * scale);
    out.dock = {column.min, {column.max.x, edge}};
    out.inspector = {{column.min.x, edge}, column.max};
}

ScreenLayout PlacePanels(Vec2 size, const LayoutOptions& layout_options) {
    const float s = layout_options.scale;
    const float width = size.x / s;
    const float height = size.y / s;
    ScreenLayout out;
    const auto scaled = [s](float x0, float y0, float x1, float y1) {
        return Rect{{std::round(x0 * s), std::round(y0 * s)},
                    {std::round(x1 * s), std::round(y1 * s)}};
    };
    out.compact = width < kLeastWidth || height < kLeastPanels;
    const bool narrow = width < kNarrow && width < height;
    const auto place_stage = [&](Rect stage) {
        if (layout_options.narration > 0) {
            out.narration = {{stage.min.x, std::round(stage.max.y - layout_options.narration)},
                             stage.max};
            stage.max.y = out.narration.min.y;
        } else if (layout_options.caption) {
            const float tall = std::min(kCaptionHeight * s, stage.height() * kCaptionShare);
            out.caption = {{stage.min.x, std::round(stage.max.y - tall)}, stage.max};
            stage.max.y = out.caption.min.y;
        }
        const StageLayout inside = LayOutStage(stage, layout_options.legend && !narrow, s);
        out.stage = inside.stage;
        out.ring = inside.ring;
        out.legend = inside.legend;
    };
    if (layout_options.alone) {
        place_stage({{0, 0}, size});
        return out;
    }
    const float timeline = narrow ? 0 : TimelineHeight(height, layout_options);
    const float bottom = std::max(height - kTransportHeight - timeline, kTopHeight + 1);

    const bool with_story = layout_options.story && !out.compact;
    const bool with_right = layout_options.dock || (layout_options.inspector && !out.compact);
    const float left =
        with_story ? ChosenWidth(layout_options.left_width, width * 0.195F, 190, width * 0.3F) : 0;
    const float share = out.compact ? 0.42F : 0.355F;
    const float least = out.compact ? 240.0F : 340.0F;
    const float right =
        with_right ? ChosenWidth(layout_options.right_width, width * share, least, width * 0.45F)
                   : 0;
    const float stage_right = width - right;

    out.top = scaled(0, 0, width, kTopHeight);
    out.transport = scaled(0, bottom, width, height - timeline);
    if (narrow) {
        const float edge =
            layout_options.dock ? kTopHeight + (bottom - kTopHeight) * kNarrowStage : bottom;
        place_stage(scaled(0, kTopHeight, width, edge));
        if (layout_options.dock) out.dock = scaled(0, edge, width, bottom);
        return out;
    }
    if (with_story) out.story = scaled(0, kTopHeight, left, bottom);
    place_stage(scaled(left, kTopHeight, stage_right, bottom));
    if (with_right)
        PlaceRight(out, scaled(stage_right, kTopHeight, width, bottom), layout_options, s);
    // On a projector the narration gets the full width, unless the logs would lose rows or terms.
    const bool spare = out.stage.height() >= LogsHeight(layout_options) * s * 0.95F;
    if (layout_options.far && out.compact && layout_options.narration > 0 && spare) {
        out.narration.max.x = out.top.max.x;
        if (with_right) out.dock.max.y = std::max(out.narration.min.y, out.dock.min.y);
    }
    if (layout_options.timeline) out.timeline = scaled(0, height - timeline, width, height);
    return out;
}

}  // namespace

float SuggestedScale(Vec2 window) {
    const float room = std::min(window.x / 1280, window.y / 720);
    const float wish = 1 + (room - 1) * 0.5F;
    return Clamp(std::round(wish * 20) / 20, 1.0F, 4.0F);
}

Theme ThemeWithin(Vec2 window, ThemeKind kind, float scale) {
    constexpr float kLowest = 240;  // Two bars and a ring of about their height.
    const Theme theme = MakeTheme(kind, scale);
    const float most = window.y / kLowest;
    return theme.scale <= most ? theme : MakeTheme(kind, scale * most / theme.scale);
}

ScreenLayout LayOutScreen(Vec2 size, const LayoutOptions& layout_options) {
    // The ring has priority: while it is too small, drop other parts one by one.
    const float least = size.y * (layout_options.strip ? 0.25F
                                  : layout_options.far ? 0.43F
                                                       : 1.0F / 3);
    ScreenLayout out = PlacePanels(size, layout_options);
    LayoutOptions fewer = layout_options;
    for (bool LayoutOptions::*const part :
         {&LayoutOptions::legend, &LayoutOptions::timeline, &LayoutOptions::caption}) {
        if (out.ring.height() >= least) break;
        fewer.*part = false;
        out = PlacePanels(size, fewer);
    }
    return out;
}

StageLayout LayOutStage(const Rect& stage, bool legend, float scale) {
    StageLayout out;
    out.stage = stage;
    legend = legend && stage.height() >= kLegendFrom * scale;
    // On a low stage, shrink the margins above and below the servers.
    const float head = std::min(kStageHead * scale, stage.height() * 0.12F);
    const float foot = std::min(kStageFoot * scale, stage.height() * 0.08F);
    const float samples = legend ? kLegendHeight * scale : 0;
    out.ring = {{stage.min.x, std::round(stage.min.y + head)},
                {stage.max.x, std::round(stage.max.y - foot - samples)}};
    if (legend) out.legend = {{stage.min.x, std::round(stage.max.y - samples)}, stage.max};
    return out;
}

}  // namespace render::views
