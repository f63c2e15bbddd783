// Writes the Markdown and the layouts from which pandoc makes a PowerPoint file. The layouts put
// the title, the figure and the caption where the PDF has them.

#include "app/export/slides/slide_files.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <numeric>
#include <utility>
#include <vector>

#include "app/export/figures/figure_files.h"
#include "app/export/figures/zip_archive.h"
#include "app/os/subprocess.h"
#include "raft/base/text.h"
#include "render/widgets/svg_canvas.h"

namespace app::exports {

namespace {

using views::kLongCaptionBoxes;
using views::kShortCaptionBoxes;
using views::kSlideCaptionSize;
using views::kSlideSize;
using views::kSlideTitleBox;
using views::SlideBoxes;

// ---- Markdown ----

// Returns `text` on one line, with a backslash before each character in `special`.
std::string WithBackslashes(std::string_view text, std::string_view special) {
    std::string escaped;
    for (const char c : render::PrintableText(text)) {
        if (special.find(c) != std::string_view::npos) escaped += '\\';
        escaped += c;
    }
    return escaped;
}

// Returns `text` on one line, escaped so that pandoc shows it literally.
std::string MarkdownText(std::string_view text) {
    constexpr std::string_view kInlineSpecials = "\\`*_{}[]>#|~$^@&";
    const std::string line(raft::Trim(render::PrintableText(text)));
    // Further characters are special in the first word, where they could start a list ("(a)",
    // "1.") or a block (":::").
    const std::size_t first_word_end = std::min(line.find(' '), line.size());
    const std::string escaped =
        WithBackslashes(line.substr(0, first_word_end), std::string(kInlineSpecials) + "().:+-=%") +
        WithBackslashes(line.substr(first_word_end), kInlineSpecials);
    return raft::ReplaceAll(escaped, "<", "&lt;");
}

// A string in double quotes for YAML, in which U+2028 and U+2029 can be line breaks.
std::string YamlString(std::string_view text) {
    const std::string line = raft::ReplaceAll(WithBackslashes(text, "\\\""), "\xE2\x80\xA8", " ");
    return '"' + raft::ReplaceAll(line, "\xE2\x80\xA9", " ") + '"';
}

// A string in double quotes for an image's title. Pandoc decodes character references in it.
std::string PandocString(std::string_view text) {
    return '"' + WithBackslashes(text, "\\\"&") + '"';
}

std::string MarkdownParagraphs(const std::vector<std::string>& paragraphs) {
    std::string text;
    // Markdown would collapse the two spaces between the choices of a question.
    for (const std::string& paragraph : paragraphs)
        text += raft::ReplaceAll(MarkdownText(paragraph), "  ", " &ensp;") + "\n\n";
    return text;
}

// Marks the subscripts of names such as C_old. `markdown` is escaped.
std::string WithSubscripts(std::string markdown) {
    for (const std::string_view name : render::kSubscriptedNames) {
        markdown = raft::ReplaceAll(std::move(markdown), MarkdownText(name),
                                    "C~" + std::string(name.substr(2)) + "~");
    }
    return markdown;
}

// Returns "slide-07.png" for `deck.slides[index]`, with the slide's number in the whole deck.
std::string SlideImageName(const Deck& deck, std::size_t index) {
    const std::size_t first_number = deck.title.empty() ? 1 : 2;
    std::string number = std::to_string(first_number + index);
    const std::size_t digits = first_number + deck.slides.size() > 100 ? 3 : 2;
    return "slide-" + std::string(digits - number.size(), '0') + number + ".png";
}

std::string LanguageTagOf(const Deck& deck) {
    const std::string code(raft::CodeOf(deck.language));
    return code == "zh" ? "zh-CN" : code;
}

// The caption. On a text slide, which has no figure to hold them, the choices of a question follow.
std::string MarkdownCaption(const Slide& slide) {
    std::vector<std::string> paragraphs = slide.content.caption;
    const std::vector<views::SlideChoice>& choices = slide.content.choices;
    for (std::size_t i = 0; i < choices.size() && !slide.content.bullet_points.empty(); ++i) {
        paragraphs.push_back("(" + views::ChoiceLetter(i) + ") " + choices[i].text +
                             (choices[i].is_marked ? " ✓" : ""));
    }
    return MarkdownParagraphs(paragraphs);
}

// The items of a text slide, as a list whose headings are bold.
std::string MarkdownPoints(const Slide& slide) {
    std::string text;
    for (const std::string& point : slide.content.bullet_points) {
        const std::string_view heading = views::SplitPoint(point).first;
        text += heading.empty() ? "- " + MarkdownText(point) + "\n"
                                : "- **" + MarkdownText(heading) + "**" +
                                      MarkdownText(point.substr(heading.size())) + "\n";
    }
    return text + "\n";
}

// The YAML header, whose values are Markdown.
std::string PandocHeader(const Deck& deck) {
    return "---\nlang: " + LanguageTagOf(deck) + "\n" +
           (deck.title.empty() ? "" : "title: " + YamlString(MarkdownText(deck.title)) + "\n") +
           "---\n\n";
}

std::string PandocNotes(const Slide& slide) {
    return "::: notes\n" + MarkdownParagraphs(slide.speaker_notes) + ":::\n\n";
}

// ---- PowerPoint ----

// Returns a length as an attribute value. Pandoc's slides are 9,144,000 English Metric Units wide.
std::string PptxLength(float pixels) {
    return '"' + std::to_string(static_cast<int>(pixels * (9'144'000 / kSlideSize.x))) + '"';
}

// Returns the font size attribute, in hundredths of a point, for text with this line height.
std::string PptxFontSize(float line_height) {
    constexpr float kPointsPerPixel = 720 / kSlideSize.x;
    constexpr float kEmsPerLine = 1.21F;
    const long half_points = std::lround(2 * line_height * kPointsPerPixel / kEmsPerLine);
    return " sz=\"" + std::to_string(50 * half_points) + '"';
}

std::string PptxPosition(const render::Rect& box) {
    return "<a:off x=" + PptxLength(box.min.x) + " y=" + PptxLength(box.min.y) +
           "/><a:ext cx=" + PptxLength(box.width()) + " cy=" + PptxLength(box.height()) + "/>";
}

// One placeholder of a slide layout (ECMA-376, §19.3.1.36). `font_size` is a line height.
std::string PptxPlaceholder(int id, const std::string& kind, const render::Rect& box,
                            float font_size, bool is_title, bool is_list = false) {
    return "<p:sp><p:nvSpPr><p:cNvPr id=\"" + std::to_string(id) + "\" name=\"Placeholder " +
           std::to_string(id) + "\"/><p:cNvSpPr/><p:nvPr><p:ph " + kind +
           "/></p:nvPr></p:nvSpPr><p:spPr><a:xfrm>" + PptxPosition(box) +
           R"(</a:xfrm></p:spPr><p:txBody>)"
           R"(<a:bodyPr lIns="0" tIns="0" rIns="0" bIns="0" anchor=)" +
           (is_title || is_list ? "\"ctr\"" : "\"t\"") +
           "><a:normAutofit/></a:bodyPr><a:lstStyle>" +
           (is_list ? R"(<a:lvl1pPr algn="l"><a:spcBef><a:spcPts val="1000"/></a:spcBef>)"
                    : R"(<a:lvl1pPr marL="0" indent="0" algn="l">)"
                      R"(<a:spcBef><a:spcPts val="0"/></a:spcBef><a:buNone/>)") +
           "<a:defRPr" + PptxFontSize(font_size) + (is_title ? R"( b="1")" : "") +
           R"(><a:latin typeface="Arial"/></a:defRPr></a:lvl1pPr>)"
           R"(</a:lstStyle><a:p/></p:txBody></p:sp>)";
}

// Replaces a layout in which pandoc puts two things side by side: that for a text followed by an
// image or, with `has_two_columns`, that for two columns, which here hold a figure or list and a
// long caption.
std::string PptxLayout(bool has_two_columns) {
    const SlideBoxes& boxes = has_two_columns ? kLongCaptionBoxes : kShortCaptionBoxes;
    return R"(<?xml version="1.0" encoding="UTF-8" standalone="yes"?>)"
           R"(<p:sldLayout xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main")"
           R"( xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships")"
           R"( xmlns:p="http://schemas.openxmlformats.org/presentationml/2006/main" preserve="1">)"
           R"(<p:cSld name=")" +
           std::string(has_two_columns ? "Two Content" : "Content with Caption") +
           R"("><p:spTree><p:nvGrpSpPr><p:cNvPr id="1" name=""/>)"
           R"(<p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr><p:grpSpPr/>)" +
           PptxPlaceholder(2, R"(type="title")", kSlideTitleBox, views::kSlideTitleSize, true) +
           PptxPlaceholder(3, R"(idx="1")", boxes.figure, views::kSlideLongCaptionSize, false,
                           has_two_columns) +
           PptxPlaceholder(
               4, has_two_columns ? R"(sz="half" idx="2")" : R"(type="body" sz="half" idx="2")",
               boxes.caption, has_two_columns ? views::kSlideLongCaptionSize : kSlideCaptionSize,
               false) +
           "</p:spTree></p:cSld><p:clrMapOvr><a:masterClrMapping/></p:clrMapOvr></p:sldLayout>";
}

// Returns pandoc's input files, except the figures. Pandoc takes the parts of its default
// presentation from pptx/ in the data directory if they exist there, so one layout can be replaced
// without editing a ZIP archive.
std::vector<OutputFile> PandocInput(const Deck& deck, const TemporaryFolder& folder) {
    return {{folder.PathOf("pptx/ppt/slideLayouts/slideLayout8.xml"), PptxLayout(false)},
            {folder.PathOf("pptx/ppt/slideLayouts/slideLayout4.xml"), PptxLayout(true)},
            {folder.PathOf("deck.md"), PandocMarkdown(deck)}};
}

// One cell of a table. `properties` are the attributes of its text.
std::string PptxCell(std::string_view text, const std::string& properties, const char* color,
                     bool is_ruled_off) {
    const auto run = [&](const char* more_properties) {
        return "<a:r><a:rPr" + properties + more_properties +
               R"(><a:solidFill><a:schemeClr val=")" + color +
               R"("/></a:solidFill><a:latin typeface="Arial"/></a:rPr><a:t>)";
    };
    const std::string end = "</a:t></a:r>";
    std::string runs =
        raft::ReplaceAll(raft::ReplaceAll(render::PrintableText(text), "&", "&amp;"), "<", "&lt;");
    runs = raft::ReplaceAll(std::move(runs), ">", "&gt;");
    for (const std::string_view name : render::kSubscriptedNames) {
        runs = raft::ReplaceAll(
            std::move(runs), name,
            "C" + end + run(R"( baseline="-25000")").append(name.substr(2)) + end + run(""));
    }
    return "<a:tc><a:txBody><a:bodyPr/><a:lstStyle/><a:p>" + run("") + runs + end +
           R"(</a:p></a:txBody><a:tcPr marL="0" marR="0" marT="0" marB="0" anchor="ctr">)"
           "<a:lnL><a:noFill/></a:lnL><a:lnR><a:noFill/></a:lnR>" +
           (is_ruled_off ? R"(<a:lnB w="6350"><a:solidFill><a:srgbClr val="D0D5DD"/></a:solidFill>)"
                         : "<a:lnB><a:noFill/>") +
           "</a:lnB></a:tcPr></a:tc>";
}

// The items of a text slide as a table with the sizes of the PDF (ECMA-376, §21.1.3). Pandoc's
// tables have a fixed font size and row height.
std::string PptxTable(const Slide& slide) {
    const views::PointSizes& sizes = slide.layout.point_sizes;
    const render::Rect& room = slide.layout.picture_box;
    const float margin = (room.height() - std::accumulate(sizes.row_heights.begin(),
                                                          sizes.row_heights.end(), 0.0F)) /
                         2;
    const std::string font_size = PptxFontSize(sizes.font_size);
    std::string rows;
    for (std::size_t i = 0; i < sizes.row_heights.size(); ++i) {
        const auto [heading, text] = views::SplitPoint(slide.content.bullet_points[i]);
        const bool is_ruled_off = i + 1 < sizes.row_heights.size();
        rows.append("<a:tr h=" + PptxLength(sizes.row_heights[i]) + ">")
            .append(PptxCell(heading, font_size + R"( b="1")", "accent1", is_ruled_off))
            .append(PptxCell(text, font_size, "tx1", is_ruled_off))
            .append("</a:tr>");
    }
    return R"(<p:graphicFrame><p:nvGraphicFramePr><p:cNvPr id="9" name="Table"/>)"
           "<p:cNvGraphicFramePr/><p:nvPr/></p:nvGraphicFramePr><p:xfrm>" +
           PptxPosition({room.min + render::Vec2{0, margin}, room.max - render::Vec2{0, margin}}) +
           "</p:xfrm><a:graphic>"
           R"(<a:graphicData uri="http://schemas.openxmlformats.org/drawingml/2006/table">)"
           // The predefined style "No Style, No Grid".
           "<a:tbl><a:tblPr><a:tableStyleId>{2D5ABB26-0587-4C30-8999-92F81FD0307C}"
           "</a:tableStyleId></a:tblPr><a:tblGrid><a:gridCol w=" +
           PptxLength(sizes.indent) + "/><a:gridCol w=" + PptxLength(room.width() - sizes.indent) +
           "/></a:tblGrid>" + rows + "</a:tbl></a:graphicData></a:graphic></p:graphicFrame>";
}

// Patches the XML of `deck.slides[index]` where pandoc cannot be configured. Its text shapes are
// the title, the list if there is one, and the caption.
void FinishPptxSlide(const Deck& deck, std::size_t index, std::string& xml) {
    constexpr std::string_view kShape = "<p:sp>";
    constexpr std::string_view kShapeEnd = "</p:sp>";
    const Slide& slide = deck.slides[index];
    const auto length_of_shape = [&](std::size_t at) {
        return xml.find(kShapeEnd, at) + kShapeEnd.size() - at;
    };
    const auto shrink = [&](std::size_t at, float size, float usual_size) {
        if (at == xml.npos || size >= usual_size) return;
        xml.replace(at, length_of_shape(at),
                    raft::ReplaceAll(xml.substr(at, length_of_shape(at)), "<a:rPr",
                                     "<a:rPr" + PptxFontSize(size)));
    };
    shrink(xml.find(kShape), slide.layout.title_size, views::kSlideTitleSize);
    shrink(xml.rfind(kShape), slide.layout.caption_size,
           slide.content.has_long_caption ? views::kSlideLongCaptionSize : kSlideCaptionSize);
    if (!slide.content.bullet_points.empty()) {
        const std::size_t list = xml.find(kShape, xml.find(kShapeEnd));
        if (list != xml.npos && views::IsTable(slide.content.bullet_points))
            xml.replace(list, length_of_shape(list), PptxTable(slide));
        return;
    }
    // Pandoc appends two line breaks and the file's name to the alternative text.
    for (const char* const line_break : {"\n\n", "&#10;&#10;", "&#xA;&#xA;"})
        xml = raft::ReplaceAll(std::move(xml), line_break + SlideImageName(deck, index), "");
}

// Returns nullopt if `bytes` is not a ZIP archive.
std::optional<std::string> FinishPptx(const Deck& deck, std::string bytes) {
    auto files = DecodeZip(std::move(bytes));
    if (!files) return std::nullopt;
    for (std::size_t i = 0; i < deck.slides.size(); ++i) {
        const std::string number = std::to_string(i + (deck.title.empty() ? 1 : 2));
        const auto file =
            std::ranges::find(*files, "ppt/slides/slide" + number + ".xml", &ZipEntry::name);
        if (file != files->end()) FinishPptxSlide(deck, i, file->bytes);
    }
    return EncodeZip(*files);
}

Error PandocError(const std::string& why) {
    return Error{
        raft::FormatText(_("pandoc could not write the PowerPoint file: {why}"), {{"why", why}})};
}

}  // namespace

std::string PandocMarkdown(const Deck& deck) {
    std::string text = PandocHeader(deck);
    for (std::size_t i = 0; i < deck.slides.size(); ++i) {
        const Slide& slide = deck.slides[i];
        std::string body = WithSubscripts(MarkdownPoints(slide));
        if (slide.content.bullet_points.empty()) {
            const std::string image = SlideImageName(deck, i);
            // Pandoc would display Markdown alt text, so pass it as the image's title.
            body = "![](" + image + " " + PandocString(slide.figure.alt_text) + ")\n\n";
        }
        // Without a paragraph, pandoc would choose another layout.
        const std::string caption =
            slide.content.caption.empty() ? "&nbsp;\n\n" : WithSubscripts(MarkdownCaption(slide));
        text += "## " + WithSubscripts(MarkdownText(slide.content.title)) + "\n\n";
        if (slide.content.has_long_caption || !slide.content.bullet_points.empty()) {
            text.append(":::: columns\n::: column\n").append(body).append(":::\n::: column\n");
            text.append(caption).append(":::\n::::\n\n");
        } else {
            text.append(caption).append(body);
        }
        text += PandocNotes(slide);
    }
    return text;
}

Result<Done> CheckPandoc() {
    Subprocess pandoc({.arguments = {"pandoc", "--version"}, .stdout_fd = Subprocess::kPipe});
    if (!pandoc.start_error()) {
        while (pandoc.has_open_output_pipe() || !pandoc.exit_status()) pandoc.Poll();
        std::pair version{0, 0};
        // Older versions have 4:3 slides.
        if (std::sscanf(pandoc.stdout_buffer().c_str(), "%*s %d.%d", &version.first,
                        &version.second) == 2 &&
            version >= std::pair{2, 17})
            return Done{};
    }
    return Error{
        _("PowerPoint files need pandoc 2.17 or later; install it from pandoc.org, or export a "
          "PDF")};
}

PptxExport::PptxExport(Deck deck) : deck_(std::move(deck)) {
    if (const auto created = folder_.Check(); !created.ok()) result_ = Error{created.error()};
}

std::optional<float> PptxExport::progress() const {
    constexpr float kShareOfFigures = 0.9F;  // Pandoc does not report its progress.
    if (result_) return 1.0F;
    return kShareOfFigures * static_cast<float>(drawn_count_) /
           static_cast<float>(deck_.slides.size());
}

void PptxExport::RunSlice(std::int64_t /*events*/) {
    if (drawn_count_ < deck_.slides.size()) return DrawNextFigure();
    if (!pandoc_) return StartPandoc();
    if (pandoc_->has_open_output_pipe() || !pandoc_->exit_status()) return pandoc_->Poll();
    result_ = ReadOutput();
}

void PptxExport::DrawNextFigure() {
    const std::size_t index = drawn_count_++;
    if (!deck_.slides[index].content.bullet_points.empty()) return;
    Figure figure = deck_.slides[index].figure;
    figure.width_mm = 170;  // About 2,000 pixels; pandoc scales it to the placeholder.
    // Written at once, because the images of a long deck would fill a hundred megabytes.
    const OutputFile image[] = {
        {folder_.PathOf(SlideImageName(deck_, index)), EncodeFigure(figure, FigureFormat::kPng)}};
    if (const auto written = WriteFilesTogether(image); !written.ok())
        result_ = Error{written.error()};
}

void PptxExport::StartPandoc() {
    if (const auto written = WriteFilesTogether(PandocInput(deck_, folder_)); !written.ok()) {
        result_ = Error{written.error()};
        return;
    }
    pandoc_.emplace(Subprocess::Options{
        .arguments = {"pandoc", "--from=markdown-smart", "--slide-level=2",
                      "--data-dir=" + folder_.path(), "--resource-path=" + folder_.path(),
                      "--output=" + folder_.PathOf("deck.pptx"), folder_.PathOf("deck.md")},
        .stderr_fd = Subprocess::kPipe,
        .new_process_group = true});
    if (pandoc_->start_error()) result_ = PandocError(pandoc_->start_error().message());
}

Result<std::string> PptxExport::ReadOutput() {
    if (pandoc_->Wait().ok()) {
        auto bytes = folder_.Read("deck.pptx");
        if (!bytes.ok()) return bytes;
        if (auto finished = FinishPptx(deck_, std::move(bytes.value())))
            return std::move(*finished);
    }
    const std::string& errors = pandoc_->stderr_buffer();
    return PandocError(errors.substr(0, errors.find('\n')));
}

}  // namespace app::exports
