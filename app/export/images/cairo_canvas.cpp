// A `render::Canvas` that draws Cairo paths, with text from the embedded fonts.

#include "app/export/images/cairo_canvas.h"

#include <cairo-ft.h>
#include <cairo-pdf.h>
#include <cairo-svg.h>
#include <algorithm>
#include <array>
#include <cmath>
#include <initializer_list>
#include <map>
#include <vector>

#include "app/core/scripts/assets.h"
#include "app/export/images/maker_mark.h"
#include "app/os/system.h"
#include "raft/base/text.h"
#include "render/widgets/svg_canvas.h"

namespace app::exports {

namespace {

using render::Color;
using render::FontKind;
using render::Rect;
using render::Stroke;
using render::Vec2;

constexpr double kTwoPi = 2 * 3.14159265358979323846;

// A font fallback chain: each character uses the first face that has it.
class Faces {
  public:
    Faces(std::initializer_list<const char*> names) {
        for (const char* name : names) {
            if (const Face face = Load(name); face.cairo != nullptr) faces_.push_back(face);
        }
    }

    // Calls `run(face, text)` for each part of the text that one face can show.
    template <class Run>
    void EachRun(std::string_view text, const Run& run) const {
        std::size_t run_start = 0;
        std::size_t previous_face = 0;
        for (std::size_t at = 0; at < text.size();) {
            const raft::Utf8Char character = raft::FirstUtf8Char(text.substr(at));
            const std::size_t face = FaceFor(character.code_point);
            if (face != previous_face && at > run_start) {
                run(faces_[previous_face].cairo, text.substr(run_start, at - run_start));
                run_start = at;
            }
            previous_face = face;
            at += character.bytes.size();
        }
        if (!faces_.empty() && run_start < text.size())
            run(faces_[previous_face].cairo, text.substr(run_start));
    }

  private:
    struct Face {
        FT_Face freetype{};
        cairo_font_face_t* cairo{};
    };

    // Returns null pointers if the font is missing. Faces are never freed: Cairo caches their state
    // by address, and would draw glyphs of the wrong size with a new face at the same address.
    static Face Load(const char* name) {
        static FT_Library library{};
        static auto& face_cache = *new std::map<std::string, Face>;
        if (library == nullptr) FT_Init_FreeType(&library);
        Face& face = face_cache[name];
        const auto bytes = core::FindAsset(name);
        if (face.cairo != nullptr || !bytes) return face;
        const auto* const data = reinterpret_cast<const FT_Byte*>(bytes->data());
        const auto size = static_cast<FT_Long>(bytes->size());
        if (FT_New_Memory_Face(library, data, size, 0, &face.freetype) == 0)
            face.cairo = cairo_ft_font_face_create_for_ft_face(face.freetype, FT_LOAD_NO_HINTING);
        return face;
    }
    [[nodiscard]] std::size_t FaceFor(FT_ULong code) const {
        for (std::size_t i = 0; i < faces_.size(); ++i) {
            if (FT_Get_Char_Index(faces_[i].freetype, code) != 0) return i;
        }
        return 0;
    }

    std::vector<Face> faces_{};
};

class CairoCanvas final : public render::Canvas {
  public:
    CairoCanvas(cairo_t* cairo, render::Canvas& metrics, bool serif)
        : cairo_(cairo),
          metrics_(&metrics),
          serif_(serif),
          regular_({serif ? kSerif : kSans, kSans, "fonts/NotoSansSC-Regular.otf", kMono}),
          semibold_(
              {serif ? kBoldSerif : kBoldSans, kBoldSans, "fonts/NotoSansSC-Bold.otf", kMono}),
          mono_({kMono, "fonts/NotoSansSC-Regular.otf"}) {}

    void set_metrics(render::Canvas& metrics) { metrics_ = &metrics; }

    void Disc(Vec2 center, float radius, Color fill) override {
        Circle(center, radius, {0, 1});
        Fill(fill);
    }
    void Arc(Vec2 center, float radius, render::Turns turns, const Stroke& stroke) override {
        Circle(center, radius, turns);
        Draw(stroke);
    }
    void Line(Vec2 from, Vec2 to, const Stroke& stroke) override {
        const std::array<Vec2, 2> points{from, to};
        Polyline(points, stroke);
    }
    void Polyline(std::span<const Vec2> points, const Stroke& stroke) override {
        Path(points);
        Draw(stroke);
    }
    void FillRect(const Rect& rect, float corner_radius, Color fill) override {
        Box(rect, corner_radius);
        Fill(fill);
    }
    void StrokeRect(const Rect& rect, float corner_radius, const Stroke& stroke) override {
        Box(rect.Inset(0.5F), corner_radius);
        Draw(stroke);
    }
    void Polygon(std::span<const Vec2> points, Color fill) override {
        Path(points);
        Fill(fill);
    }
    void Text(Vec2 at, std::string_view text, const render::TextStyle& style) override {
        if (text.empty()) return;
        at.x -= MeasureText(text, style).x * render::AlignFraction(style.align);
        const render::FontMetrics font_metrics = render::FontMetricsOf(style.font, serif_);
        const float font_size = style.size / font_metrics.line_height;
        SetColor(style.color);
        cairo_move_to(cairo_, at.x, at.y - style.size / 2 + font_metrics.ascent * font_size);
        const Faces& faces = style.font == FontKind::kMono       ? mono_
                             : style.font == FontKind::kSemiBold ? semibold_
                                                                 : regular_;
        // Draw SVG text as paths. Cairo gives glyphs the same ids in every file, so two SVGs
        // inlined in one web page would mix them up.
        const bool draw_outlines =
            cairo_surface_get_type(cairo_get_target(cairo_)) == CAIRO_SURFACE_TYPE_SVG;
        // Cairo stops drawing altogether after a character that it rejects.
        const std::string printable = render::PrintableText(text);
        faces.EachRun(printable, [&](cairo_font_face_t* face, std::string_view part) {
            cairo_set_font_face(cairo_, face);
            cairo_set_font_size(cairo_, font_size);
            (draw_outlines ? cairo_text_path : cairo_show_text)(cairo_, std::string(part).c_str());
        });
        if (draw_outlines) cairo_fill(cairo_);
        cairo_new_path(cairo_);
    }
    [[nodiscard]] Vec2 MeasureText(std::string_view text, const render::TextStyle& style) override {
        return metrics_->MeasureText(text, style);
    }
    // The display list has already clipped its shapes.
    void PushClip(const Rect& /*rect*/) override {}
    void PopClip() override {}
    void BeginRotation(Vec2 pivot, float turns) override {
        cairo_save(cairo_);
        cairo_translate(cairo_, pivot.x, pivot.y);
        cairo_rotate(cairo_, turns * kTwoPi);
        cairo_translate(cairo_, -pivot.x, -pivot.y);
    }
    void EndRotation() override { cairo_restore(cairo_); }

  private:
    static constexpr const char* kMono = "fonts/Mono-Regular.ttf";
    static constexpr const char* kSans = "fonts/Inter-Regular.ttf";
    static constexpr const char* kBoldSans = "fonts/Inter-SemiBold.ttf";
    static constexpr const char* kSerif = "fonts/Serif-Regular.ttf";
    static constexpr const char* kBoldSerif = "fonts/Serif-Bold.ttf";

    void SetColor(Color color) {
        cairo_set_source_rgba(cairo_, color.r / 255.0, color.g / 255.0, color.b / 255.0,
                              color.a / 255.0);
    }
    void Fill(Color color) {
        SetColor(color);
        cairo_fill(cairo_);
    }
    void Draw(const Stroke& stroke) {
        SetColor(stroke.color);
        cairo_set_line_width(cairo_, stroke.width);
        const std::array<double, 2> dashes{stroke.dash_length, stroke.gap_length};
        cairo_set_dash(cairo_, dashes.data(), stroke.dash_length > 0 ? 2 : 0, 0);
        cairo_stroke(cairo_);
    }
    void Circle(Vec2 center, float radius, render::Turns turns) {
        cairo_new_path(cairo_);
        cairo_arc(cairo_, center.x, center.y, std::max(radius, 0.0F), (turns.from - 0.25) * kTwoPi,
                  (turns.to - 0.25) * kTwoPi);
    }
    void Path(std::span<const Vec2> points) {
        cairo_new_path(cairo_);
        for (const Vec2 point : points) cairo_line_to(cairo_, point.x, point.y);
    }
    void Box(const Rect& rect, float corner_radius) {
        const double radius = std::clamp(corner_radius, 0.0F,
                                         std::max(std::min(rect.width(), rect.height()) / 2, 0.0F));
        cairo_new_path(cairo_);
        if (radius <= 0) {
            return cairo_rectangle(cairo_, rect.min.x, rect.min.y, rect.width(), rect.height());
        }
        const std::array<Vec2, 4> corners{Vec2{rect.max.x, rect.min.y}, rect.max,
                                          Vec2{rect.min.x, rect.max.y}, rect.min};
        const std::array<Vec2, 4> inward_directions{Vec2{-1, 1}, Vec2{-1, -1}, Vec2{1, -1},
                                                    Vec2{1, 1}};
        for (std::size_t i = 0; i < corners.size(); ++i) {
            const double start_angle = (static_cast<double>(i) - 1) * kTwoPi / 4;
            cairo_arc(cairo_, corners[i].x + inward_directions[i].x * radius,
                      corners[i].y + inward_directions[i].y * radius, radius, start_angle,
                      start_angle + kTwoPi / 4);
        }
        cairo_close_path(cairo_);
    }

    cairo_t* cairo_;
    render::Canvas* metrics_;
    const bool serif_;
    Faces regular_;
    Faces semibold_;
    Faces mono_;
};

cairo_status_t Append(void* file, const unsigned char* bytes, unsigned size) {
    static_cast<std::string*>(file)->append(reinterpret_cast<const char*>(bytes), size);
    return CAIRO_STATUS_SUCCESS;
}

// Returns SOURCE_DATE_EPOCH (default: 0) as a timestamp like "2026-12-18T12:00:00Z".
std::string DateOfSource() {
    const std::string date = FormatUtc(std::atoll(Environment("SOURCE_DATE_EPOCH").c_str()));
    return date.empty() ? FormatUtc(0) : date;
}

// Adds the maker and the resolution to a PNG. Cairo omits that, and readers then assume 72 dpi.
void AddPngMetadata(std::string& png) {
    constexpr std::size_t kHeaderBytes = 33;  // The signature and the chunk IHDR.
    // A pHYs chunk for 300 dpi: 11,811 pixels per metre in x and y, then its CRC.
    constexpr std::string_view kChunk{"\0\0\0\x09pHYs\0\0\x2E\x23\0\0\x2E\x23\x01\x78\xA5\x3F\x76",
                                      21};
    // A tEXt chunk, whose CRC `WithChecksum` sets.
    const std::string text = std::string("Comment") + '\0' + kMakerMark;
    const std::string mark = std::string(3, '\0') + static_cast<char>(text.size()) + "tEXt" + text +
                             std::string(4, '\0');
    if (png.size() > kHeaderBytes)
        png = WithChecksum(png.insert(kHeaderBytes, std::string(kChunk) + mark));
}

cairo_surface_t* SurfaceOf(const CairoTarget& target, std::string* file) {
    constexpr double kDotsPerPoint = 300.0 / 72;
    const double width = target.area.width() * target.points_per_unit;
    const double height = target.area.height() * target.points_per_unit;
    if (target.format == CairoFormat::kPng) {
        return cairo_image_surface_create(CAIRO_FORMAT_ARGB32,
                                          static_cast<int>(std::ceil(width * kDotsPerPoint)),
                                          static_cast<int>(std::ceil(height * kDotsPerPoint)));
    }
    if (target.format == CairoFormat::kSvgOfPaths) {
        return cairo_svg_surface_create_for_stream(Append, file, width, height);
    }
    cairo_surface_t* const pdf = cairo_pdf_surface_create_for_stream(Append, file, width, height);
    const std::string date = DateOfSource();
    cairo_pdf_surface_set_metadata(pdf, CAIRO_PDF_METADATA_TITLE,
                                   render::PrintableText(target.title).c_str());
    cairo_pdf_surface_set_metadata(pdf, CAIRO_PDF_METADATA_SUBJECT,
                                   render::PrintableText(target.description).c_str());
    cairo_pdf_surface_set_metadata(pdf, CAIRO_PDF_METADATA_CREATE_DATE, date.c_str());
    cairo_pdf_surface_set_metadata(pdf, CAIRO_PDF_METADATA_CREATOR, "Raftarium");
    return pdf;
}

// Cairo has no way to write an SVG's title and alt text.
void AddSvgDescription(std::string& file, const CairoTarget& target) {
    const std::size_t tag_end = file.find('>', file.find("<svg"));
    if (tag_end == std::string::npos) return;
    file.replace(tag_end, 1,
                 " role=\"img\">\n<title>" + render::EscapeXml(target.title) + "</title>\n<desc>" +
                     render::EscapeXml(target.description) + "</desc>");
    file = WithSvgMakerMark(std::move(file));
}

}  // namespace

std::string RenderWithCairo(const CairoTarget& target,
                            std::span<render::DisplayList* const> pages) {
    std::string file;
    cairo_surface_t* const surface = SurfaceOf(target, &file);
    cairo_t* const cairo = cairo_create(surface);
    double scale = target.points_per_unit;
    if (target.format == CairoFormat::kPng) {
        scale = cairo_image_surface_get_width(surface) / static_cast<double>(target.area.width());
        cairo_set_source_rgb(cairo, 1, 1, 1);
        cairo_paint(cairo);
    }
    cairo_scale(cairo, scale, scale);
    cairo_translate(cairo, -target.area.min.x, -target.area.min.y);
    {
        CairoCanvas canvas(cairo, *pages.front(), target.use_serif_font);
        for (render::DisplayList* const& page : pages) {
            if (&page != &pages.front()) cairo_show_page(cairo);
            canvas.set_metrics(*page);
            page->DrawOn(canvas);
        }
        cairo_destroy(cairo);
        if (target.format == CairoFormat::kPng) {
            cairo_surface_write_to_png_stream(surface, Append, &file);
            AddPngMetadata(file);
        }
        cairo_surface_finish(surface);
    }
    cairo_surface_destroy(surface);
    if (target.format == CairoFormat::kSvgOfPaths) AddSvgDescription(file, target);
    // Cairo may compress a PDF's metadata, so the mark is a comment. A deck gets none, because no
    // script's figure should take its place.
    if (const std::size_t end = file.rfind("startxref");
        target.format == CairoFormat::kPdf && target.is_figure && end != std::string::npos)
        file = WithChecksum(file.insert(end, std::string("% ") + kMakerMark + "\n"));
    return file;
}

}  // namespace app::exports
