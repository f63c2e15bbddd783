// Sizes the panels as fractions of the window, within limits. Constants are unscaled pixels.
#include "render/state/layout.h"

#include <algorithm>
#include <cmath>

namespace render::views {

namespace {

constexpr float kPhoneWidth = 640;
constexpr float kLowHeight = 600;  // A lower window gets slimmer bars.
// On a phone: the shares of the dock and, in Present mode, of the logs in the height that they
// divide with the stage.
constexpr float kPhoneDockFraction = 0.455F;
constexpr float kPhoneGoalFraction = 0.53F;
constexpr float kPhoneLogsFraction = 0.4F;
constexpr float kSideWidthFraction = 0.4375F;  // Eight log columns at 1280x720.
constexpr float kPresentedLogsFraction = 0.49F;
constexpr float kGoalFraction =
    0.54F;  // Of the column that a challenge's goal shares with the logs.

constexpr float kLogHeaderHeight = 70;  // The title and the index row.
constexpr float kTalliesHeight = 56;    // Two lines.
constexpr float kLogRowPreferredHeight = 44;
constexpr float kLogRowMinHeight = 26;
constexpr float kDockMinHeight = 236;
// On a small phone: the tabs, and two rows below them or a goal.
constexpr float kSlimDockHeight = 84;
constexpr float kSlimGoalHeight = 130;
constexpr float kSuggestionHeight = 32;

// Remove a strip of this height from the top or bottom of `remaining_area`, and return it.
Rect CutTop(Rect& remaining_area, float height) {
    const float top = remaining_area.min.y;
    remaining_area.min.y = std::min(std::round(top + height), remaining_area.max.y);
    return {{remaining_area.min.x, top}, {remaining_area.max.x, remaining_area.min.y}};
}
Rect CutBottom(Rect& remaining_area, float height) {
    const float bottom = remaining_area.max.y;
    remaining_area.max.y = std::max(std::round(bottom - height), remaining_area.min.y);
    return {{remaining_area.min.x, remaining_area.max.y}, {remaining_area.max.x, bottom}};
}
Rect CutRight(Rect& remaining_area, float width) {
    const float right = remaining_area.max.x;
    remaining_area.max.x = std::max(std::round(right - width), remaining_area.min.x);
    return {{remaining_area.max.x, remaining_area.min.y}, {right, remaining_area.max.y}};
}

// Divides the right column between the logs and the dock.
void PlaceSide(ScreenLayout& out, Rect column, const LayoutOptions& options) {
    // Beyond nine servers the logs scroll.
    const auto rows = static_cast<float>(std::min<std::size_t>(options.server_count, 9));
    // A small cluster gets the height of four rows, so that the logs are never a mere strip.
    const float min_height =
        (kLogHeaderHeight + std::max(rows, 4.0F) * kLogRowMinHeight) * options.scale;
    const float max_height = column.height() - kDockMinHeight * options.scale;
    out.is_compact = max_height < min_height;
    if (!out.is_compact) {
        const float preferred_height =
            options.logs_height > 0 ? options.logs_height
            : options.has_goal      ? column.height() * (1 - kGoalFraction) / options.scale
                                    : std::max(kLogHeaderHeight + kTalliesHeight +
                                                   std::max(rows, 4.5F) * kLogRowPreferredHeight,
                                               column.height() * 0.52F / options.scale);
        out.logs = CutTop(column, options.has_tall_dock ? min_height
                                                        : Clamp(preferred_height * options.scale,
                                                                min_height, max_height));
    }
    out.tabbed_panel = column;
}

// The size of `window` relative to the one for which the layout is designed.
float SizeRatio(Vec2 window) {
    return std::min(window.x / 1280, window.y / 720);
}

// Returns the height of the stage at which a server's disc has its name and its term.
float HeightForCluster(const LayoutOptions& options) {
    constexpr float kNarratedLinesHeight = 62;  // The example's label, and the detail line.
    const auto count = static_cast<float>(Clamp<std::size_t>(options.server_count, 5, 9));
    return (66 + 13 * count + (options.narration_height > 0 ? kNarratedLinesHeight : 0)) *
           options.scale;
}

// What gives way to the cluster in a small window.
struct Savings {
    bool slim_caption = false;
    bool no_suggestion = false;
    bool slim_dock = false;  // On a phone.
    bool no_action_bar = false;
    bool no_caption = false;
};

float CaptionHeight(Vec2 size, const LayoutOptions& options, const Savings& savings,
                    bool is_phone) {
    if (options.narration_height > 0)
        return options.narration_height * (savings.slim_caption && is_phone ? 0.8F : 1);
    if (!options.shows_caption || savings.no_caption) return 0;
    const bool is_low_window = size.y < kLowHeight * options.scale;
    const float height = savings.slim_caption ? (is_phone ? 62.0F : 48.0F)
                         : is_phone           ? (is_low_window || options.has_goal ? 80.0F : 104.0F)
                                              : (is_low_window ? 60.0F : 88.0F);
    // A class reads the caption from afar, so it keeps its share of a large window. Controls do
    // not.
    return height * std::max(SizeRatio(size), options.scale);
}

// With `wide_actions`, the action bar also spans the right column.
ScreenLayout PlacePanels(Vec2 size, const LayoutOptions& options, const Savings& savings,
                         bool wide_actions = false) {
    const float scale = options.scale;
    const bool narrow = IsPhoneWidth(size.x, scale);
    const bool is_phone = narrow && size.x < size.y;
    const bool is_low_window = size.y < kLowHeight * scale;
    ScreenLayout out;
    Rect remaining_area{{0, 0}, size};
    out.top_bar = CutTop(remaining_area, TopBarHeight(size, scale));
    const float timeline_height = options.has_timeline_lanes ? kTimelineLanesHeight
                                  : is_phone                 ? 44.0F
                                  : is_low_window            ? 54.0F
                                                             : 58.0F;
    out.playback_bar = CutBottom(
        remaining_area, (timeline_height + (is_phone ? kPhoneButtonRowHeight : 0)) * scale);
    if (wide_actions)
        out.action_bar = CutTop(remaining_area, options.action_bar_height(remaining_area.width()));
    if (options.shows_side_panels && !is_phone) {
        const float preferred_width =
            options.side_panel_width > 0
                ? options.side_panel_width * scale
                : size.x * (options.has_long_logs ? 0.5F : kSideWidthFraction);
        PlaceSide(out,
                  CutRight(remaining_area, Clamp(preferred_width, 240 * scale, size.x * 0.55F)),
                  options);
    }
    if (options.action_bar_height && !wide_actions && !savings.no_action_bar)
        out.action_bar = CutTop(remaining_area, options.action_bar_height(remaining_area.width()));
    const float caption_height = CaptionHeight(size, options, savings, is_phone);
    const float suggestion_height =
        options.shows_suggestion && !savings.no_suggestion ? kSuggestionHeight * scale : 0;
    out.is_compact = out.is_compact || is_phone;
    if (is_phone && options.shows_side_panels) {
        const float shared_height = remaining_area.height() - caption_height - suggestion_height;
        const float share =
            shared_height * (options.has_goal ? kPhoneGoalFraction : kPhoneDockFraction);
        const float slim_height =
            std::max(shared_height - HeightForCluster(options),
                     (options.has_goal ? kSlimGoalHeight : kSlimDockHeight) * scale);
        out.tabbed_panel =
            CutBottom(remaining_area, savings.slim_dock ? std::min(share, slim_height) : share);
    }
    out.caption = CutBottom(remaining_area, caption_height);
    out.suggestion = CutBottom(remaining_area, suggestion_height);
    out.main_view = remaining_area;
    return out;
}

// Places the stage, the narration and the dock side by side, without an action bar.
ScreenLayout PlaceColumns(Vec2 size, LayoutOptions options) {
    const float narration_width = size.x * 0.29F;
    if (options.side_panel_width == 0) options.side_panel_width = size.x * 0.35F / options.scale;
    options.action_bar_height = nullptr;
    options.narration_height = 0;
    options.shows_caption = false;
    ScreenLayout out = PlacePanels(size, options, {});
    out.caption = CutRight(out.main_view, narration_width);
    return out;
}

}  // namespace

float TopBarHeight(Vec2 window, float scale) {
    return std::round((window.y < kLowHeight * scale ? 40.0F : 48.0F) * scale);
}

bool IsPhoneWidth(float width, float scale) {
    return width < kPhoneWidth * scale;
}

float SuggestedScale(Vec2 window) {
    const float scale = 1 + (SizeRatio(window) - 1) * 0.5F;
    return Clamp(std::round(scale * 20) / 20, 1.0F, 4.0F);
}

Theme ThemeWithin(Vec2 window, ThemeKind kind, float scale) {
    constexpr float kMinHeight = 240;  // Two bars and a ring of about their height.
    const Theme theme = MakeTheme(kind, scale);
    const float max_scale = window.y / kMinHeight;
    return theme.scale <= max_scale ? theme : MakeTheme(kind, scale * max_scale / theme.scale);
}

ScreenLayout LayOutScreen(Vec2 size, const LayoutOptions& options) {
    // On a phone that is held sideways, narration below the stage would leave the ring no room.
    const bool is_sideways = size.x > kPhoneWidth * options.scale && size.y < 480 * options.scale;
    if (is_sideways && options.narration_height > 0) return PlaceColumns(size, options);
    const auto place = [&](const Savings& savings) {
        const ScreenLayout layout = PlacePanels(size, options, savings);
        // At full width, the bar may need one row instead of two.
        const bool is_wide = options.action_bar_height &&
                             options.action_bar_height(size.x) + 1 < layout.action_bar.height();
        return is_wide ? PlacePanels(size, options, savings, true) : layout;
    };
    const bool is_upright = size.x < size.y;
    const float least_height = is_upright ? 0.75F * HeightForCluster(options) : size.y / 3;
    for (const Savings& savings : {Savings{}, {.slim_caption = true}}) {
        const ScreenLayout layout = place(savings);
        if (layout.main_view.height() >= std::max(HeightForCluster(options), least_height))
            return layout;
    }
    Savings savings{.slim_caption = true, .no_suggestion = true, .slim_dock = true};
    savings.no_action_bar = place(savings).main_view.height() < least_height;
    savings.no_caption = place(savings).main_view.height() < least_height;
    return place(savings);
}

ScreenLayout LayOutPresentation(Vec2 size, float heading_height, const LayoutOptions& options) {
    ScreenLayout out{.is_presentation = true};
    Rect remaining_area{{0, 0}, size};
    out.top_bar = CutTop(remaining_area, heading_height);
    if (options.action_bar_height)
        out.action_bar = CutTop(remaining_area, options.action_bar_height(size.x));
    out.caption = CutBottom(remaining_area, options.narration_height > 0 ? options.narration_height
                                            : options.shows_caption      ? size.y * 0.16F
                                                                         : 0);
    if (options.shows_side_panels) {
        const float logs_fraction =
            options.has_long_logs ? kLongLogsFraction : kPresentedLogsFraction;
        out.logs = size.x < size.y
                       ? CutBottom(remaining_area, remaining_area.height() * kPhoneLogsFraction)
                       : CutRight(remaining_area, size.x * logs_fraction);
    }
    if (options.has_goal && options.shows_side_panels) {
        out.is_compact = size.x < size.y;
        out.tabbed_panel =
            CutBottom(out.logs, out.logs.height() * (out.is_compact ? 1 : kGoalFraction));
    }
    if (options.has_timeline_lanes) {
        // Below the logs, it takes nothing from the cluster. A class reads it from afar.
        Rect& above = options.shows_side_panels && size.x >= size.y ? out.logs : remaining_area;
        out.timeline = CutBottom(
            above, kTimelineLanesHeight * std::max(1.25F * SizeRatio(size), options.scale));
    }
    out.main_view = remaining_area;
    return out;
}

}  // namespace render::views
