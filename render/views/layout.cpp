// Sizes the panels as fractions of the window, within limits. Constants are unscaled pixels.
#include "render/views/layout.h"

#include <algorithm>
#include <cmath>

namespace render::views {

namespace {

constexpr float kPhoneWidth = 640;
constexpr float kLowHeight = 600;    // A lower window gets slimmer bars.
constexpr float kPhoneStage = 0.6F;  // Fraction of the height that stage and dock share.
constexpr float kSideShare = 0.406F;

constexpr float kAboveLogRows = 70;  // The title and the index row.
constexpr float kLogRowRoomy = 44;
constexpr float kLogRowMin = 26;
constexpr float kDockMin = 236;

// Remove a strip of this height from the top or bottom of `rest`, and return it.
Rect CutTop(Rect& rest, float height) {
    const float top = rest.min.y;
    rest.min.y = std::min(std::round(top + height), rest.max.y);
    return {{rest.min.x, top}, {rest.max.x, rest.min.y}};
}
Rect CutBottom(Rect& rest, float height) {
    const float bottom = rest.max.y;
    rest.max.y = std::max(std::round(bottom - height), rest.min.y);
    return {{rest.min.x, rest.max.y}, {rest.max.x, bottom}};
}
Rect CutRight(Rect& rest, float width) {
    const float right = rest.max.x;
    rest.max.x = std::max(std::round(right - width), rest.min.x);
    return {{rest.max.x, rest.min.y}, {right, rest.max.y}};
}

// Returns the height of the detailed timeline, given the height `available` between the bars.
float TimelineHeight(float available, const LayoutOptions& options) {
    constexpr float kFrame = 76;  // Its toolbar, axis and labels.
    constexpr float kLane = 18;
    const float lanes = kLane * static_cast<float>(std::min<std::size_t>(options.servers, 9));
    const float chosen = options.timeline_height;
    const float height = chosen > 0 ? std::max(chosen, 100.0F) : kFrame + lanes;
    return std::min(height * options.scale, available * (chosen > 0 ? 0.55F : 0.4F));
}

// Divides the right column between the logs and the dock.
void PlaceSide(ScreenLayout& out, Rect column, const LayoutOptions& options) {
    // Beyond nine servers the logs scroll.
    const auto rows = static_cast<float>(std::min<std::size_t>(options.servers, 9));
    // A small cluster gets the height of four rows, so that the logs are never a mere strip.
    const float minimum = (kAboveLogRows + std::max(rows, 4.0F) * kLogRowMin) * options.scale;
    const float maximum = column.height() - kDockMin * options.scale;
    out.compact = maximum < minimum;
    if (!out.compact) {
        const float wanted =
            options.logs_height > 0 ? options.logs_height : kAboveLogRows + rows * kLogRowRoomy;
        out.logs = CutTop(
            column, options.tall_dock ? minimum : Clamp(wanted * options.scale, minimum, maximum));
    }
    out.dock = column;
}

// With `wide_actions`, the action bar also spans the right column.
ScreenLayout PlacePanels(Vec2 size, const LayoutOptions& options, bool wide_actions = false) {
    const float s = options.scale;
    const bool narrow = IsPhoneWidth(size.x, s);
    const bool phone = narrow && size.x < size.y;
    const bool low = size.y < kLowHeight * s;
    ScreenLayout out;
    Rect rest{{0, 0}, size};
    out.top = CutTop(rest, TopBarHeight(size, s));
    const float transport = (phone ? 96.0F : low ? 54.0F : 72.0F) * s;
    if (options.timeline) {
        out.timeline = CutBottom(rest, TimelineHeight(rest.height() - transport, options));
    }
    out.transport = CutBottom(rest, transport);
    if (wide_actions) out.actions = CutTop(rest, options.action_bar(rest.width()));
    if (options.side && !phone) {
        const float wanted = options.side_width > 0 ? options.side_width * s : size.x * kSideShare;
        PlaceSide(out, CutRight(rest, Clamp(wanted, 240 * s, size.x * 0.55F)), options);
    }
    if (options.action_bar && !wide_actions)
        out.actions = CutTop(rest, options.action_bar(rest.width()));
    const float caption = options.narration > 0 ? options.narration
                          : options.caption     ? (low ? 46.0F : 54.0F) * s
                                                : 0;
    if (phone) {
        out.compact = true;
        // The detailed timeline takes the place of the dock.
        if (options.side && !options.timeline) {
            out.dock = CutBottom(rest, (rest.height() - caption) * (1 - kPhoneStage));
        }
    }
    out.caption = CutBottom(rest, caption);
    out.stage = rest;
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
    const float available = std::min(window.x / 1280, window.y / 720);
    const float scale = 1 + (available - 1) * 0.5F;
    return Clamp(std::round(scale * 20) / 20, 1.0F, 4.0F);
}

Theme ThemeWithin(Vec2 window, ThemeKind kind, float scale) {
    constexpr float kLowest = 240;  // Two bars and a ring of about their height.
    const Theme theme = MakeTheme(kind, scale);
    const float maximum = window.y / kLowest;
    return theme.scale <= maximum ? theme : MakeTheme(kind, scale * maximum / theme.scale);
}

ScreenLayout LayOutScreen(Vec2 size, const LayoutOptions& options) {
    const auto roomy = [&](const ScreenLayout& one) { return one.stage.height() >= size.y / 3; };
    ScreenLayout out = PlacePanels(size, options);
    // A phone has no keyboard, so it needs the action bar.
    if (roomy(out) || size.x < size.y) return out;
    // At full width, the bar may need one row instead of two.
    if (options.action_bar) out = PlacePanels(size, options, true);
    if (roomy(out)) return out;
    LayoutOptions fewer = options;
    fewer.action_bar = nullptr;
    out = PlacePanels(size, fewer);
    fewer.caption = false;
    return roomy(out) ? out : PlacePanels(size, fewer);
}

ScreenLayout LayOutPresentation(Vec2 size, float top, const LayoutOptions& options) {
    ScreenLayout out;
    Rect rest{{0, 0}, size};
    out.top = CutTop(rest, top);
    out.caption = CutBottom(rest, options.narration > 0 ? options.narration
                                  : options.caption     ? size.y * 0.15F
                                                        : 0);
    if (options.side) {
        out.logs = size.x < size.y ? CutBottom(rest, rest.height() * (1 - kPhoneStage))
                                   : CutRight(rest, size.x * 0.44F);
    }
    out.stage = rest;
    return out;
}

}  // namespace render::views
