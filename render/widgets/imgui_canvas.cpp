// Implements `Canvas` on a Dear ImGui draw list.
#include "render/widgets/imgui_canvas.h"

#include <algorithm>
#include <cfloat>
#include <cmath>
#include "render/widgets/text_log.h"

namespace render {

namespace {

// Converts turns from twelve o'clock to an ImGui angle, in radians from three o'clock.
float ToAngle(float turns) {
    return (turns - 0.25F) * 2 * kPi;
}

// Draws the dashes of one segment, starting `phase` pixels into the pattern. Returns the next
// phase.
float DashPiece(ImDrawList& list, Vec2 from, Vec2 to, const Stroke& stroke, float phase) {
    const float length = Distance(from, to);
    const float period = stroke.dash_length + stroke.gap_length;
    for (float at = -phase; at < length; at += period) {
        const float start = std::max(at, 0.0F);
        const float end = std::min(at + stroke.dash_length, length);
        if (end <= start) continue;
        list.AddLine(ToImgui(Lerp(from, to, start / length)), ToImgui(Lerp(from, to, end / length)),
                     ToImgui(stroke.color), stroke.width);
    }
    return std::fmod(phase + length, period);
}

// Returns whether no corner of the clockwise polygon `points` turns left by more than a rounding
// error.
bool IsConvex(std::span<const Vec2> points) {
    for (std::size_t i = 0; i < points.size() && points.size() > 3; ++i) {
        const Vec2 in = points[(i + 1) % points.size()] - points[i];
        const Vec2 out = points[(i + 2) % points.size()] - points[(i + 1) % points.size()];
        if (in.x * out.y - in.y * out.x < -0.01F) return false;
    }
    return true;
}

}  // namespace

ImVec4 ToImguiVec4(Color c) {
    constexpr float kChannelMax = 255;
    return {static_cast<float>(c.r) / kChannelMax, static_cast<float>(c.g) / kChannelMax,
            static_cast<float>(c.b) / kChannelMax, static_cast<float>(c.a) / kChannelMax};
}

ImFont* FontOf(const UiFonts& fonts, FontKind kind) {
    ImFont* font = fonts.regular;
    if (kind == FontKind::kSemiBold) font = fonts.semibold;
    if (kind == FontKind::kMono) font = fonts.mono;
    return font != nullptr ? font : ImGui::GetFont();
}

void ImguiCanvas::Disc(Vec2 center, float radius, Color fill) {
    DrawToExportCanvas([&](Canvas& export_canvas) { export_canvas.Disc(center, radius, fill); });
    list_.AddCircleFilled(ToImgui(center), radius, ToImgui(fill));
}

void ImguiCanvas::Arc(Vec2 center, float radius, Turns turns, const Stroke& stroke) {
    DrawToExportCanvas(
        [&](Canvas& export_canvas) { export_canvas.Arc(center, radius, turns, stroke); });
    const bool closed = turns.to - turns.from >= 1;
    if (closed && stroke.dash_length <= 0) {
        list_.AddCircle(ToImgui(center), radius, ToImgui(stroke.color), 0, stroke.width);
        return;
    }
    list_.PathArcTo(ToImgui(center), radius, ToAngle(turns.from), ToAngle(turns.to));
    StrokePath(stroke, false);
}

void ImguiCanvas::Line(Vec2 from, Vec2 to, const Stroke& stroke) {
    DrawToExportCanvas([&](Canvas& export_canvas) { export_canvas.Line(from, to, stroke); });
    if (stroke.dash_length > 0) {
        DashPiece(list_, from, to, stroke, 0);
    } else {
        list_.AddLine(ToImgui(from), ToImgui(to), ToImgui(stroke.color), stroke.width);
    }
}

void ImguiCanvas::Polyline(std::span<const Vec2> points, const Stroke& stroke) {
    DrawToExportCanvas([&](Canvas& export_canvas) { export_canvas.Polyline(points, stroke); });
    for (const Vec2 point : points) list_.PathLineTo(ToImgui(point));
    StrokePath(stroke, false);
}

void ImguiCanvas::FillRect(const Rect& rect, float corner_radius, Color fill) {
    DrawToExportCanvas(
        [&](Canvas& export_canvas) { export_canvas.FillRect(rect, corner_radius, fill); });
    list_.AddRectFilled(ToImgui(rect.min), ToImgui(rect.max), ToImgui(fill), corner_radius);
}

void ImguiCanvas::StrokeRect(const Rect& rect, float corner_radius, const Stroke& stroke) {
    DrawToExportCanvas(
        [&](Canvas& export_canvas) { export_canvas.StrokeRect(rect, corner_radius, stroke); });
    // Half a pixel inwards, as ImGui's own AddRect does, so that thin borders stay crisp.
    const Rect inner = rect.Inset(0.5F);
    list_.PathRect(ToImgui(inner.min), ToImgui(inner.max), corner_radius);
    StrokePath(stroke, true);
}

void ImguiCanvas::Polygon(std::span<const Vec2> points, Color fill) {
    DrawToExportCanvas([&](Canvas& export_canvas) { export_canvas.Polygon(points, fill); });
    for (const Vec2 point : points) list_.PathLineTo(ToImgui(point));
    // A concave polygon has to be triangulated, which is much slower.
    if (IsConvex(points)) {
        list_.PathFillConvex(ToImgui(fill));
    } else {
        list_.PathFillConcave(ToImgui(fill));
    }
}

void ImguiCanvas::Text(Vec2 at, std::string_view text, const TextStyle& style) {
    if (text.empty()) return;
    DrawToExportCanvas([&](Canvas& export_canvas) { export_canvas.Text(at, text, style); });
    if (fonts_.text_log != nullptr) fonts_.text_log->NoteCharacters(text);
    float x = at.x;
    if (style.align != Align::kLeft) x -= MeasureText(text, style).x * AlignFraction(style.align);
    const ImVec2 corner{std::round(x), std::round(at.y - style.size / 2)};
    list_.AddText(FontOf(fonts_, style.font), DrawableFontSize(style.size), corner,
                  ToImgui(style.color), text.data(), text.data() + text.size());
}

Vec2 ImguiCanvas::MeasureText(std::string_view text, const TextStyle& style) {
    // An empty view may have a null end, which ImGui would take for a NUL-terminated string.
    if (text.empty()) return {0, style.size};
    // A display list only measures its texts here.
    if (fonts_.text_log != nullptr) fonts_.text_log->NoteCharacters(text);
    return FromImgui(FontOf(fonts_, style.font)
                         ->CalcTextSizeA(DrawableFontSize(style.size), FLT_MAX, 0, text.data(),
                                         text.data() + text.size()));
}

void ImguiCanvas::PushClip(const Rect& rect) {
    list_.PushClipRect(ToImgui(rect.min), ToImgui(rect.max), true);
}

void ImguiCanvas::PopClip() {
    list_.PopClipRect();
}

void ImguiCanvas::BeginRotation(Vec2 around, float turns) {
    DrawToExportCanvas([&](Canvas& export_canvas) { export_canvas.BeginRotation(around, turns); });
    rotation_center_ = around;
    rotation_turns_ = turns;
    first_rotated_vertex_ = list_.VtxBuffer.Size;
}

void ImguiCanvas::EndRotation() {
    DrawToExportCanvas([&](Canvas& export_canvas) { export_canvas.EndRotation(); });
    for (int i = first_rotated_vertex_; i < list_.VtxBuffer.Size; ++i) {
        ImVec2& at = list_.VtxBuffer[i].pos;
        at = ToImgui(Rotated(FromImgui(at), rotation_center_, rotation_turns_));
    }
}

void ImguiCanvas::StrokePath(const Stroke& stroke, bool closed) {
    if (stroke.dash_length <= 0) {
        const ImDrawFlags flags = closed ? ImDrawFlags_Closed : ImDrawFlags_None;
#if IMGUI_VERSION_NUM >= 19280  // In 1.92.8 the last two changed places.
        list_.PathStroke(ToImgui(stroke.color), stroke.width, flags);
#else
        list_.PathStroke(ToImgui(stroke.color), flags, stroke.width);
#endif
        return;
    }
    // AddLine also uses the draw list's path, so copy the points out first.
    points_.clear();
    for (const ImVec2& point : list_._Path) points_.push_back(FromImgui(point));
    list_.PathClear();
    if (closed && !points_.empty()) points_.push_back(points_.front());
    float phase = 0;
    for (std::size_t i = 0; i + 1 < points_.size(); ++i) {
        phase = DashPiece(list_, points_[i], points_[i + 1], stroke, phase);
    }
}

}  // namespace render
