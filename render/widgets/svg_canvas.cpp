// Converts shapes and text to SVG elements.
#include "render/widgets/svg_canvas.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>

#include "raft/base/text.h"
#include "render/widgets/widgets.h"

namespace render {

namespace {

// Common fonts precede the generic family, because resvg draws no text without one. Noto's Chinese
// font has one name when installed and another on the web.
constexpr std::string_view kSansFonts =
    "Inter,Helvetica,Arial,'Liberation Sans','DejaVu Sans',sans-serif";
constexpr std::string_view kSerifFonts =
    "'Liberation Serif','Times New Roman',Times,'DejaVu Serif',serif";
constexpr std::string_view kMonoFonts =
    "'JetBrains Mono',Menlo,Consolas,'Liberation Mono','DejaVu Sans Mono',monospace";
constexpr std::string_view kChineseFonts =
    "'Noto Sans CJK SC','Noto Sans SC','PingFang SC','Microsoft YaHei',";

// Formats with at most two decimals and no trailing zeros: "12.5".
std::string Number(float value) {
    std::array<char, 32> text{};
    std::snprintf(text.data(), text.size(), "%.2f", static_cast<double>(value));
    std::string number = text.data();
    number.erase(number.find_last_not_of('0') + 1);
    if (number.back() == '.') number.pop_back();
    return number == "-0" ? "0" : number;
}

std::string Point(Vec2 p) {
    return Number(p.x) + " " + Number(p.y);
}

// Returns an attribute such as `fill="#1C2530"`, plus its opacity if the color is translucent.
std::string Paint(std::string_view name, Color color) {
    std::array<char, 16> hex{};
    std::snprintf(hex.data(), hex.size(), "#%02X%02X%02X", color.r, color.g, color.b);
    std::string text = " " + std::string(name) + "=\"" + hex.data() + "\"";
    if (color.a == 255) return text;
    const float fraction = static_cast<float>(color.a) / 255;
    return text + " " + std::string(name) + "-opacity=\"" + Number(fraction) + "\"";
}

std::string PenOf(const Stroke& stroke) {
    std::string text = " fill=\"none\"" + Paint("stroke", stroke.color) + " stroke-width=\"" +
                       Number(stroke.width) + "\"";
    if (stroke.dash_length > 0) {
        text += " stroke-dasharray=\"" + Number(stroke.dash_length) + " " +
                Number(stroke.gap_length) + "\"";
    }
    return text;
}

std::string RectOf(const Rect& rect, float corner_radius) {
    std::string text = "<rect x=\"" + Number(rect.min.x) + "\" y=\"" + Number(rect.min.y) +
                       "\" width=\"" + Number(std::max(rect.width(), 0.0F)) + "\" height=\"" +
                       Number(std::max(rect.height(), 0.0F)) + "\"";
    const float max_radius = std::min(rect.width(), rect.height()) / 2;
    const float radius = std::min(corner_radius, max_radius);
    if (radius > 0) text += " rx=\"" + Number(radius) + "\"";
    return text;
}

Vec2 OnCircle(Vec2 center, float radius, float turns) {
    const float angle = (turns - 0.25F) * 2 * kPi;
    return center + Vec2{std::cos(angle), std::sin(angle)} * radius;
}

std::string PointsOf(std::span<const Vec2> points) {
    return raft::Join(points, " ", Point);
}

}  // namespace

std::string PrintableText(std::string_view text) {
    std::string printable;
    for (const auto& [code_point, bytes] : raft::Utf8Chars(text)) {
        const bool invalid = code_point == 0xFFFD ||
                             (code_point >= 0xFDD0 && code_point <= 0xFDEF) ||
                             (code_point & 0xFFFEU) == 0xFFFE;
        printable += invalid ? "\xEF\xBF\xBD" : raft::IsControlChar(code_point) ? " " : bytes;
    }
    return printable;
}

std::string EscapeXml(std::string_view text) {
    std::string escaped;
    for (const char c : PrintableText(text)) {
        switch (c) {
            case '&':
                escaped += "&amp;";
                break;
            case '<':
                escaped += "&lt;";
                break;
            case '>':
                escaped += "&gt;";
                break;
            case '"':
                escaped += "&quot;";
                break;
            default:
                escaped += c;
        }
    }
    return escaped;
}

FontMetrics FontMetricsOf(FontKind font, bool serif) {
    if (font == FontKind::kMono) return {1.32F, 1.02F};
    return serif ? FontMetrics{1.1074F, 0.8911F} : FontMetrics{};
}

// ---- Shapes ----

void SvgCanvas::Disc(Vec2 center, float radius, Color fill) {
    if (radius <= 0 || fill.a == 0) return;
    Add("<circle cx=\"" + Number(center.x) + "\" cy=\"" + Number(center.y) + "\" r=\"" +
        Number(radius) + "\"" + Paint("fill", fill) + "/>");
}

void SvgCanvas::Arc(Vec2 center, float radius, Turns turns, const Stroke& stroke) {
    if (radius <= 0 || stroke.color.a == 0 || turns.to <= turns.from) return;
    if (turns.to - turns.from >= 1) {
        return Add("<circle cx=\"" + Number(center.x) + "\" cy=\"" + Number(center.y) + "\" r=\"" +
                   Number(radius) + "\"" + PenOf(stroke) + "/>");
    }
    const bool is_large_arc = turns.to - turns.from > 0.5F;
    Add("<path d=\"M" + Point(OnCircle(center, radius, turns.from)) + " A" + Number(radius) + " " +
        Number(radius) + " 0 " + (is_large_arc ? "1" : "0") + " 1 " +
        Point(OnCircle(center, radius, turns.to)) + "\"" + PenOf(stroke) + "/>");
}

void SvgCanvas::Line(Vec2 from, Vec2 to, const Stroke& stroke) {
    const std::array<Vec2, 2> points{from, to};
    Polyline(points, stroke);
}

void SvgCanvas::Polyline(std::span<const Vec2> points, const Stroke& stroke) {
    if (points.size() < 2 || stroke.color.a == 0) return;
    Add("<polyline points=\"" + PointsOf(points) + "\"" + PenOf(stroke) + "/>");
}

void SvgCanvas::FillRect(const Rect& rect, float corner_radius, Color fill) {
    if (fill.a == 0 || rect.width() <= 0 || rect.height() <= 0) return;
    Add(RectOf(rect, corner_radius) + Paint("fill", fill) + "/>");
}

void SvgCanvas::StrokeRect(const Rect& rect, float corner_radius, const Stroke& stroke) {
    if (stroke.color.a == 0) return;
    const Rect inner = rect.Inset(0.5F);
    Add(RectOf(inner, corner_radius) + PenOf(stroke) + "/>");
}

void SvgCanvas::Polygon(std::span<const Vec2> points, Color fill) {
    if (points.size() < 3 || fill.a == 0) return;
    Add("<polygon points=\"" + PointsOf(points) + "\"" + Paint("fill", fill) + "/>");
}

void SvgCanvas::Text(Vec2 at, std::string_view text, const TextStyle& style) {
    if (text.empty() || style.color.a == 0) return;
    const float width = MeasureText(text, style).x;
    const FontMetrics font_metrics = FontMetricsOf(style.font, serif_);
    const float font_size = style.size / font_metrics.line_height;
    const float baseline = at.y - style.size / 2 + font_metrics.ascent * font_size;
    std::string element = "<text x=\"" + Number(at.x) + "\" y=\"" + Number(baseline) +
                          "\" font-size=\"" + Number(font_size) + "\"";
    // Fix the width so that a fallback font takes the same space. Short labels such as "S1" fit in
    // any font, and Typst, which has no tabular digits, would stretch them.
    if (text.size() > 3) {
        element += " textLength=\"" + Number(width) + "\" lengthAdjust=\"spacingAndGlyphs\"";
    }
    if (style.align == Align::kCenter) element += " text-anchor=\"middle\"";
    if (style.align == Align::kRight) element += " text-anchor=\"end\"";
    const std::string_view default_fonts = serif_ ? kSerifFonts : kSansFonts;
    std::string fonts(style.font == FontKind::kMono ? kMonoFonts : default_fonts);
    // LibreOffice 7.4 reads only the first font name. For Chinese it might pick a font with
    // Japanese glyph forms, and in its PDFs the variable Inter is never bold. It ignores the "font"
    // shorthand, so it uses Arial where other renderers use Inter.
    if (HasChinese(text)) {
        fonts.insert(0, kChineseFonts);
        element += " xml:lang=\"zh-CN\"";
    } else if (style.font == FontKind::kSemiBold && !serif_) {
        element += " style=\"font:600 " + Number(font_size) + "px " + fonts +
                   ";font-variant-numeric:tabular-nums\"";
        fonts = "Arial,'Liberation Sans','DejaVu Sans',sans-serif";
    }
    if (fonts != default_fonts) element += " font-family=\"" + fonts + "\"";
    if (style.font == FontKind::kSemiBold) element += " font-weight=\"600\"";
    Add(element + Paint("fill", style.color) + ">" + EscapeXml(text) + "</text>");
}

Vec2 SvgCanvas::MeasureText(std::string_view text, const TextStyle& style) {
    return measuring_canvas_.MeasureText(text, style);
}

void SvgCanvas::BeginRotation(Vec2 around, float turns) {
    elements_ += "<g transform=\"rotate(" + Number(turns * 360) + " " + Point(around) + ")\">\n";
}

void SvgCanvas::EndRotation() {
    elements_ += "</g>\n";
}

// ---- The file ----

std::string SvgCanvas::File(const Rect& area, double width_mm, std::string_view title,
                            std::string_view description) const {
    const double height_mm = width_mm * area.height() / std::max(area.width(), 1.0F);
    return "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"" +
           Number(static_cast<float>(width_mm)) + "mm\" height=\"" +
           Number(static_cast<float>(height_mm)) + "mm\" viewBox=\"" + Point(area.min) + " " +
           Point(area.max - area.min) + "\" role=\"img\" font-family=\"" +
           std::string(serif_ ? kSerifFonts : kSansFonts) +
           "\" style=\"font-variant-numeric:tabular-nums\" xml:space=\"preserve\">\n<title>" +
           EscapeXml(title) + "</title>\n<desc>" + EscapeXml(description) + "</desc>\n" +
           elements_ + "</svg>\n";
}

}  // namespace render
