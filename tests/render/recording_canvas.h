// A canvas that records shapes in a list, so that tests can inspect what was drawn.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "render/widgets/canvas.h"

namespace render::views {

enum class ShapeKind { kDisc, kArc, kLine, kPolyline, kFill, kStroke, kPolygon, kText };

struct Shape {
    ShapeKind kind = ShapeKind::kDisc;
    Color color{};
    Rect bounds{};
    bool dashed = false;
    float share = 0;   // Of a circle, for arcs.
    float radius = 0;  // For discs and arcs.
    std::string text{};
    std::vector<Vec2> corners{};  // For polygons.
};

class RecordingCanvas final : public Canvas {
  public:
    // Without `metrics`, text is measured as if every character were half as wide as the font size.
    RecordingCanvas() = default;
    explicit RecordingCanvas(Canvas* metrics) : metrics_(metrics) {}

    void Disc(Vec2 center, float radius, Color fill) override;
    void Arc(Vec2 center, float radius, Turns turns, const Stroke& stroke) override;
    void Line(Vec2 from, Vec2 to, const Stroke& stroke) override;
    void Polyline(std::span<const Vec2> points, const Stroke& stroke) override;
    void FillRect(const Rect& rect, float corner_radius, Color fill) override;
    void StrokeRect(const Rect& rect, float corner_radius, const Stroke& stroke) override;
    void Polygon(std::span<const Vec2> points, Color fill) override;
    void Text(Vec2 at, std::string_view text, const TextStyle& style) override;
    [[nodiscard]] Vec2 MeasureText(std::string_view text, const TextStyle& style) override;
    void PushClip(const Rect& rect) override;
    void PopClip() override;
    // Rotation is ignored: shapes are recorded with their unrotated bounds.
    void BeginRotation(Vec2 around, float turns) override;
    void EndRotation() override;

    [[nodiscard]] const std::vector<Shape>& shapes() const { return shapes_; }
    [[nodiscard]] std::size_t Count(ShapeKind kind) const;
    [[nodiscard]] std::size_t Count(ShapeKind kind, Color color) const;
    // Counts the dashed arcs, strokes or lines of the given kind and color.
    [[nodiscard]] std::size_t CountDashed(ShapeKind kind, Color color) const;
    [[nodiscard]] bool HasText(std::string_view text) const;
    [[nodiscard]] bool HasTextWith(std::string_view part) const;
    // Returns the first shape of the given kind and color. Fails the test if there is none.
    [[nodiscard]] Shape First(ShapeKind kind, Color color) const;

  private:
    Canvas* metrics_ = nullptr;
    std::vector<Shape> shapes_{};
};

}  // namespace render::views
