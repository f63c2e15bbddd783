// Each icon is a few lines and polygons on the square from (-1, -1) to (1, 1).

#include "render/widgets/icons.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <initializer_list>
#include <numbers>

namespace render {

namespace {

// Draws in the coordinates of the icon's square.
class Pen {
  public:
    Pen(Canvas& canvas, Vec2 center, float size, Color color)
        : canvas_(canvas),
          center_(center),
          half_size_(size / 2),
          color_(color),
          stroke_width_(std::max(size * 0.115F, 1.1F)) {}

    [[nodiscard]] Vec2 At(Vec2 p) const { return center_ + p * half_size_; }

    void Line(Vec2 a, Vec2 b) { canvas_.Line(At(a), At(b), {color_, stroke_width_}); }
    void Path(std::initializer_list<Vec2> points) {
        Collect(points);
        canvas_.Polyline({points_.data(), count_}, {color_, stroke_width_});
    }
    void Shape(std::initializer_list<Vec2> points) {
        Collect(points);
        canvas_.Polygon({points_.data(), count_}, color_);
    }
    void Circle(Vec2 at, float radius) { Arc(at, radius, {0, 1}); }
    void Arc(Vec2 at, float radius, Turns turns) {
        canvas_.Arc(At(at), radius * half_size_, turns, {color_, stroke_width_});
    }
    void Dot(Vec2 at, float radius) { canvas_.Disc(At(at), radius * half_size_, color_); }
    void Box(Vec2 a, Vec2 b) {
        canvas_.StrokeRect({At(a), At(b)}, half_size_ * 0.2F, {color_, stroke_width_});
    }
    void Fill(Vec2 a, Vec2 b) { canvas_.FillRect({At(a), At(b)}, half_size_ * 0.12F, color_); }

  private:
    void Collect(std::initializer_list<Vec2> points) {
        count_ = 0;
        for (const Vec2 point : points) points_.at(count_++) = At(point);
    }

    Canvas& canvas_;
    Vec2 center_;
    float half_size_;
    Color color_;
    float stroke_width_;
    std::array<Vec2, 12> points_{};
    std::size_t count_ = 0;
};

void DrawCrown(Pen& pen) {
    // Split into convex pieces: a base and three points.
    pen.Shape({{-0.95F, 0.1F}, {0.95F, 0.1F}, {0.85F, 0.7F}, {-0.85F, 0.7F}});
    pen.Shape({{-1, -0.6F}, {-0.35F, 0.15F}, {-0.93F, 0.2F}});
    pen.Shape({{0, -0.75F}, {0.45F, 0.15F}, {-0.45F, 0.15F}});
    pen.Shape({{1, -0.6F}, {0.93F, 0.2F}, {0.35F, 0.15F}});
}

void DrawQuestion(Pen& pen) {
    pen.Arc({0, -0.35F}, 0.42F, {-0.25F, 0.36F});
    pen.Path({{0.27F, -0.03F}, {0.03F, 0.18F}, {0, 0.42F}});
    pen.Dot({0, 0.8F}, 0.14F);
}

void DrawControl(Pen& pen, Icon icon) {
    switch (icon) {
        case Icon::kPause:
            pen.Fill({-0.62F, -0.75F}, {-0.16F, 0.75F});
            return pen.Fill({0.16F, -0.75F}, {0.62F, 0.75F});
        case Icon::kPlay:
            return pen.Shape({{-0.55F, -0.85F}, {0.85F, 0}, {-0.55F, 0.85F}});
        case Icon::kCaretDown:
            return pen.Path({{-0.6F, -0.3F}, {0, 0.35F}, {0.6F, -0.3F}});
        case Icon::kCaretLeft:
            return pen.Path({{0.3F, -0.65F}, {-0.35F, 0}, {0.3F, 0.65F}});
        case Icon::kCaretRight:
            return pen.Path({{-0.3F, -0.65F}, {0.35F, 0}, {-0.3F, 0.65F}});
        default:
            break;
    }
}

void DrawThing(Pen& pen, Icon icon) {
    switch (icon) {
        case Icon::kDisk:
            pen.Box({-0.8F, -0.8F}, {0.8F, 0.8F});
            pen.Fill({-0.4F, -0.8F}, {0.4F, -0.25F});
            return pen.Fill({-0.5F, 0.25F}, {0.5F, 0.8F});
        case Icon::kBolt:
            pen.Shape({{0.15F, -1}, {0.2F, -0.05F}, {-0.6F, 0.2F}});
            return pen.Shape({{-0.15F, 1}, {-0.2F, 0.05F}, {0.6F, -0.2F}});
        case Icon::kEnvelope:
            pen.Box({-0.9F, -0.65F}, {0.9F, 0.65F});
            return pen.Path({{-0.85F, -0.5F}, {0, 0.15F}, {0.85F, -0.5F}});
        case Icon::kBallot:
            pen.Box({-0.7F, -0.9F}, {0.7F, 0.9F});
            return pen.Path({{-0.35F, 0.02F}, {-0.08F, 0.32F}, {0.4F, -0.35F}});
        case Icon::kLog:
            pen.Fill({-0.9F, -0.45F}, {-0.38F, 0.45F});
            pen.Fill({-0.26F, -0.45F}, {0.26F, 0.45F});
            return pen.Box({0.38F, -0.45F}, {0.95F, 0.45F});
        case Icon::kPerson:
            pen.Dot({0, -0.45F}, 0.4F);
            return pen.Shape({{-0.75F, 0.85F}, {-0.5F, 0.15F}, {0.5F, 0.15F}, {0.75F, 0.85F}});
        case Icon::kScissors:
            pen.Circle({-0.55F, 0.55F}, 0.3F);
            pen.Circle({0.55F, 0.55F}, 0.3F);
            pen.Line({-0.35F, 0.3F}, {0.5F, -0.9F});
            return pen.Line({0.35F, 0.3F}, {-0.5F, -0.9F});
        case Icon::kCamera:
            pen.Box({-0.95F, -0.5F}, {0.95F, 0.75F});
            pen.Fill({-0.35F, -0.85F}, {0.35F, -0.5F});
            return pen.Circle({0, 0.12F}, 0.34F);
        case Icon::kWarning:
            pen.Path({{0, -0.85F}, {0.95F, 0.8F}, {-0.95F, 0.8F}, {0, -0.85F}});
            pen.Line({0, -0.25F}, {0, 0.25F});
            return pen.Dot({0, 0.52F}, 0.11F);
        case Icon::kUpArrow:
            pen.Line({0, 0.85F}, {0, -0.75F});
            return pen.Path({{-0.6F, -0.2F}, {0, -0.85F}, {0.6F, -0.2F}});
        default:
            break;
    }
}

void DrawStar(Pen& pen) {
    const auto on_circle = [](float fifths, float radius) {
        const float angle = 2 * std::numbers::pi_v<float> * fifths / 5;
        return Vec2{std::sin(angle), -std::cos(angle)} * radius;
    };
    constexpr float kInnerRadius = 0.42F;
    for (int i = 0; i < 5; ++i) {
        const auto point = static_cast<float>(i);
        pen.Shape({on_circle(point - 0.5F, kInnerRadius), on_circle(point, 1),
                   on_circle(point + 0.5F, kInnerRadius)});
    }
    pen.Shape({on_circle(0.5F, kInnerRadius), on_circle(1.5F, kInnerRadius),
               on_circle(2.5F, kInnerRadius), on_circle(3.5F, kInnerRadius),
               on_circle(4.5F, kInnerRadius)});
}

void DrawHistorySign(Pen& pen, Icon icon) {
    switch (icon) {
        case Icon::kStar:
            return DrawStar(pen);
        case Icon::kPencil:
            return pen.Path({{-0.85F, 0.85F},
                             {-0.65F, 0.3F},
                             {0.45F, -0.8F},
                             {0.8F, -0.45F},
                             {-0.3F, 0.65F},
                             {-0.85F, 0.85F}});
        case Icon::kBin:
            pen.Path({{-0.6F, -0.45F}, {-0.45F, 0.9F}, {0.45F, 0.9F}, {0.6F, -0.45F}});
            pen.Line({-0.9F, -0.5F}, {0.9F, -0.5F});
            return pen.Path({{-0.3F, -0.55F}, {-0.25F, -0.9F}, {0.25F, -0.9F}, {0.3F, -0.55F}});
        case Icon::kPlus:
            pen.Line({0, -0.75F}, {0, 0.75F});
            [[fallthrough]];
        case Icon::kMinus:
            return pen.Line({-0.75F, 0}, {0.75F, 0});
        case Icon::kGoThere:
            pen.Line({-0.9F, 0}, {0.35F, 0});
            pen.Path({{-0.05F, -0.42F}, {0.4F, 0}, {-0.05F, 0.42F}});
            return pen.Line({0.8F, -0.85F}, {0.8F, 0.85F});
        case Icon::kBranch:
            pen.Line({-0.5F, 0.6F}, {-0.5F, -0.6F});
            pen.Path({{-0.5F, 0.45F}, {0.45F, 0}, {0.55F, -0.4F}});
            pen.Dot({-0.5F, 0.75F}, 0.24F);
            pen.Dot({-0.5F, -0.75F}, 0.24F);
            return pen.Dot({0.58F, -0.6F}, 0.24F);
        default:
            break;
    }
}

// Draws app/packaging/raftarium.svg, which has its own colors.
void DrawLogo(Canvas& canvas, Vec2 center, float size) {
    constexpr Color kDark{0x20, 0x73, 0xB8, 0xFF};
    constexpr Color kLight{0xA0, 0xD1, 0xF2, 0xFF};
    constexpr Vec2 kServers[] = {
        {0, -19}, {21.5F, -2.5F}, {13.6F, 21.5F}, {-13.6F, 21.5F}, {-21.5F, -2.5F}};
    const float unit = size / 64;
    const auto at = [&](std::size_t i) { return center + kServers[i % 5] * unit; };
    for (std::size_t i = 0; i < 5; ++i) canvas.Line(at(i), at(i + 1), {kDark, 2.5F * unit});
    for (std::size_t i = 1; i < 5; ++i) {
        canvas.Disc(at(i), 10.5F * unit, kDark);
        canvas.Disc(at(i), 7.5F * unit, kLight);
    }
    canvas.Disc(at(0), 13 * unit, kDark);
    Pen crown_pen(canvas, at(0), 18 * unit, {0xFF, 0xFF, 0xFF, 0xFF});
    DrawCrown(crown_pen);
}

}  // namespace

void DrawIcon(Canvas& canvas, Icon icon, Vec2 center, float size, Color color) {
    Pen pen(canvas, center, size, color);
    switch (icon) {
        case Icon::kLogo:
            return DrawLogo(canvas, center, size);
        case Icon::kCrown:
            return DrawCrown(pen);
        case Icon::kCross:
            pen.Line({-0.75F, -0.75F}, {0.75F, 0.75F});
            return pen.Line({0.75F, -0.75F}, {-0.75F, 0.75F});
        case Icon::kCheck:
            return pen.Path({{-0.75F, 0.05F}, {-0.2F, 0.6F}, {0.8F, -0.6F}});
        case Icon::kCircle:
            return pen.Circle({0, 0}, 0.8F);
        case Icon::kQuestion:
            return DrawQuestion(pen);
        case Icon::kInfo:
            pen.Circle({0, 0}, 0.9F);
            pen.Line({0, -0.05F}, {0, 0.5F});
            return pen.Dot({0, -0.42F}, 0.14F);
        default:
            DrawControl(pen, icon);
            DrawThing(pen, icon);
            return DrawHistorySign(pen, icon);
    }
}

}  // namespace render
