// The abstract 2D drawing interface that all views use.
// Implementations draw to the window, a display list, SVG, PDF or a test recording. Coordinates are
// logical pixels, and y grows downwards.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "render/widgets/geometry.h"

namespace render {

// A line style. With `dash_length` 0 the line is solid; otherwise dashes and gaps of these lengths
// alternate.
struct Stroke {
    Color color{};
    float width = 1;
    float dash_length = 0;
    float gap_length = 0;
};

// A clockwise arc in fractions of a full turn from twelve o'clock: {0, 0.25} is the upper right
// quarter, {0, 1} the whole circle.
struct Turns {
    float from = 0;
    float to = 1;
};

enum class FontKind : std::uint8_t { kRegular, kSemiBold, kMono };
enum class Align : std::uint8_t { kLeft, kCenter, kRight };

// Returns the fraction of a text's width that lies left of its anchor point.
[[nodiscard]] constexpr float AlignFraction(Align align) {
    return align == Align::kLeft ? 0 : align == Align::kCenter ? 0.5F : 1;
}

// `size` is the line height in logical pixels.
struct TextStyle {
    Color color{};
    float size = 14;
    FontKind font = FontKind::kRegular;
    Align align = Align::kLeft;
};

// A surface for immediate-mode drawing. Later shapes are drawn on top of earlier ones.
class Canvas {
  public:
    Canvas() = default;
    Canvas(const Canvas&) = delete;
    Canvas& operator=(const Canvas&) = delete;
    virtual ~Canvas() = default;

    virtual void Disc(Vec2 center, float radius, Color fill) = 0;
    virtual void Arc(Vec2 center, float radius, Turns turns, const Stroke& stroke) = 0;
    virtual void Line(Vec2 from, Vec2 to, const Stroke& stroke) = 0;
    virtual void Polyline(std::span<const Vec2> points, const Stroke& stroke) = 0;
    virtual void FillRect(const Rect& rect, float corner_radius, Color fill) = 0;
    virtual void StrokeRect(const Rect& rect, float corner_radius, const Stroke& stroke) = 0;
    // Fills a polygon. REQUIRES: its edges do not cross, and `points` are in clockwise order.
    virtual void Polygon(std::span<const Vec2> points, Color fill) = 0;

    // Draws one line of text. `at` is its vertical center, and its left end, center or right end
    // according to `style.align`.
    virtual void Text(Vec2 at, std::string_view text, const TextStyle& style) = 0;
    // Returns the width and height that `Text` would draw.
    [[nodiscard]] virtual Vec2 MeasureText(std::string_view text, const TextStyle& style) = 0;

    // Restricts drawing to the intersection of `rect` and the current clip. Every push needs a pop.
    virtual void PushClip(const Rect& rect) = 0;
    virtual void PopClip() = 0;

    // Everything drawn between these two calls is rotated clockwise about `around` by `turns` (1 is
    // a full circle). Rotations do not nest.
    virtual void BeginRotation(Vec2 around, float turns) = 0;
    virtual void EndRotation() = 0;
};

}  // namespace render
