// A canvas that produces an SVG document, for papers, slides and web pages.
#pragma once

#include <string>
#include <string_view>

#include "render/widgets/canvas.h"

namespace render {

// Vertical font metrics in em. `TextStyle::size` is the line height, from the highest ascender to
// the lowest descender. `FontMetricsOf` describes Times instead of Inter if `serif` is set.
struct FontMetrics {
    float line_height = 1.2102F;
    float ascent = 0.9688F;
};
[[nodiscard]] FontMetrics FontMetricsOf(FontKind font, bool serif);

// Returns `text` with a space for each control character, and U+FFFD for each invalid byte and
// Unicode noncharacter. XML, Cairo and pandoc each reject some of these.
[[nodiscard]] std::string PrintableText(std::string_view text);
// Escapes `PrintableText(text)` for an XML element or a double-quoted attribute.
[[nodiscard]] std::string EscapeXml(std::string_view text);

// Collects SVG elements. Numbers are rounded to two decimals, so the output is the same on every
// platform. Text is measured by another canvas, since the file embeds no fonts. The output has no
// ids and no CSS rules, so any number of drawings can be inlined in one web page.
class SvgCanvas final : public Canvas {
  public:
    // `measuring_canvas` must outlive the canvas.
    explicit SvgCanvas(Canvas& measuring_canvas, bool serif = false)
        : measuring_canvas_(measuring_canvas), serif_(serif) {}

    void Disc(Vec2 center, float radius, Color fill) override;
    void Arc(Vec2 center, float radius, Turns turns, const Stroke& stroke) override;
    void Line(Vec2 from, Vec2 to, const Stroke& stroke) override;
    void Polyline(std::span<const Vec2> points, const Stroke& stroke) override;
    void FillRect(const Rect& rect, float corner_radius, Color fill) override;
    void StrokeRect(const Rect& rect, float corner_radius, const Stroke& stroke) override;
    void Polygon(std::span<const Vec2> points, Color fill) override;
    void Text(Vec2 at, std::string_view text, const TextStyle& style) override;
    [[nodiscard]] Vec2 MeasureText(std::string_view text, const TextStyle& style) override;
    // No-ops: shapes come from a `DisplayList`, which has already clipped them.
    void PushClip(const Rect& /*rect*/) override {}
    void PopClip() override {}
    void BeginRotation(Vec2 around, float turns) override;
    void EndRotation() override;

    // Returns the SVG document that shows `area`, `width_mm` millimeters wide. `title` and
    // `description` are the accessible text.
    [[nodiscard]] std::string File(const Rect& area, double width_mm, std::string_view title,
                                   std::string_view description) const;

  private:
    void Add(const std::string& element) { elements_ += element + "\n"; }

    Canvas& measuring_canvas_;
    const bool serif_;
    std::string elements_{};
};

}  // namespace render
