// The Markdown dialects of Marp, reveal.js and Quarto, and PowerPoint files through pandoc. Each
// format gets a style that puts the title, the figure and the caption where the PDF has them.

#include "app/export/slide_files.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <filesystem>
#include <numeric>
#include <utility>

#include "app/export/figure_files.h"
#include "app/export/markdown_text.h"
#include "app/export/zip_archive.h"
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

// Like `MarkdownText`, for the alternative text of an image. Marp takes some of its words for
// options, such as "bg" and "w:100".
std::string ImageText(std::string_view text) {
    constexpr std::string_view kMarpOptions =
        " auto bg blur brightness contain contrast cover drop-shadow fit grayscale h height "
        "hue-rotate invert left opacity right saturate sepia vertical w width ";
    std::string normalized_text;  // Marp splits words at any Unicode space.
    for (const auto& [code_point, bytes] : raft::Utf8Chars(text)) {
        const bool is_space = code_point == 0xA0 || code_point == 0x1680 ||
                              (code_point >= 0x2000 && code_point <= 0x200A) ||
                              code_point == 0x2028 || code_point == 0x2029 ||
                              code_point == 0x202F || code_point == 0x205F ||
                              code_point == 0x3000 || code_point == 0xFEFF;
        normalized_text += is_space ? " " : bytes;
    }
    const std::string markdown = raft::ReplaceAll(MarkdownText(normalized_text), "\"", "&quot;");
    std::string escaped;
    for (const std::string_view word : raft::SplitWords(markdown)) {
        const std::string name = " " + std::string(word.substr(0, word.find(':'))) + " ";
        if (!escaped.empty()) escaped += ' ';
        if (raft::HasSubstring(kMarpOptions, name)) escaped += kWordJoiner;
        escaped += word;
    }
    return escaped;
}

// A string in double quotes for YAML, in which U+2028 and U+2029 can be line breaks.
std::string YamlString(std::string_view text) {
    const std::string line = raft::ReplaceAll(WithBackslashes(text, "\\\""), "\xE2\x80\xA8", " ");
    return '"' + raft::ReplaceAll(line, "\xE2\x80\xA9", " ") + '"';
}

// A string in double quotes for an attribute or an image's title. Pandoc decodes character
// references in it, and Quarto expands shortcodes and inline code.
std::string PandocString(std::string_view text) {
    return '"' + WithBackslashes(WithoutShortcodes(text), "\\\"&`{}<") + '"';
}

// One paragraph of the notes in an HTML comment. Marp reads a comment as YAML, and takes it for
// directives if it has a key such as "footer". The bullet becomes part of any key.
std::string MarpNote(std::string_view text) {
    const std::string line = raft::ReplaceAll(render::PrintableText(text), "-->", "→");
    return "• " + raft::ReplaceAll(line, "--!>", "→");
}

std::string MarkdownParagraphs(const std::vector<std::string>& paragraphs) {
    std::string text;
    // Markdown would collapse the two spaces between the choices of a question.
    for (const std::string& paragraph : paragraphs)
        text += raft::ReplaceAll(MarkdownText(paragraph), "  ", " &ensp;") + "\n\n";
    return text;
}

// Puts the subscripts of names such as C_old between `open` and `close`. `markdown` is escaped.
std::string WithSubscripts(std::string markdown, std::string_view open, std::string_view close) {
    for (const std::string_view name : render::kSubscriptedNames) {
        markdown =
            raft::ReplaceAll(std::move(markdown), MarkdownText(name),
                             std::string("C").append(open).append(name.substr(2)).append(close));
    }
    return markdown;
}

std::string CommonMarkSubscripts(std::string markdown) {
    return WithSubscripts(std::move(markdown), "<sub>", "</sub>");
}

std::string PandocSubscripts(std::string markdown) {
    return WithSubscripts(std::move(markdown), "~", "~");
}

// Returns "slide-07.svg" for `deck.slides[index]`, with the slide's number in the whole deck.
std::string SlideImageName(const Deck& deck, std::size_t index, const char* extension) {
    const std::size_t first_number = deck.title.empty() ? 1 : 2;
    std::string number = std::to_string(first_number + index);
    const std::size_t digits = first_number + deck.slides.size() > 100 ? 3 : 2;
    return "slide-" + std::string(digits - number.size(), '0') + number + extension;
}

std::string LanguageTagOf(const Deck& deck) {
    const std::string code(raft::CodeOf(deck.language));
    return code == "zh" ? "zh-CN" : code;
}

// The CSS rules for slides that match `selector`, which are 1280 by 720 pixels.
std::string SlideCss(const std::string& selector) {
    const auto pixels = [](float length) {
        return std::to_string(static_cast<int>(length)) + "px";
    };
    const std::string sides = " " + pixels(kSlideTitleBox.min.x);
    const auto& [figure, caption] = kShortCaptionBoxes;
    const auto rule = [&](const char* inner, const std::string& declarations) {
        return selector + inner + " { " + declarations + "; }\n";
    };
    // The children have the padding, because reveal.js removes that of a slide when it prints.
    return rule("",
                "display: block; align-content: start; height: 720px; padding: 0; "
                "text-align: left") +
           rule(" h2", "margin: 0; padding: " + pixels(kSlideTitleBox.min.y) + sides +
                           " 0; font-size: 35px; line-height: " +
                           pixels(figure.min.y - kSlideTitleBox.min.y) +
                           "; text-transform: none; white-space: nowrap") +
           rule(" p", "margin: 0; padding: 0" + sides +
                          "; font-size: 27px; line-height: " + pixels(kSlideCaptionSize)) +
           rule(" p img", "display: block; margin: 0 0 " + pixels(caption.min.y - figure.max.y) +
                              "; width: " + pixels(figure.width()) +
                              "; height: auto; max-width: none; max-height: none") +
           rule(" ul",
                "display: flex; flex-direction: column; justify-content: space-evenly; "
                "box-sizing: border-box; margin: 0; padding: 0" +
                    sides +
                    " 0 88px; height: " + pixels(kLongCaptionBoxes.caption.min.y - figure.min.y) +
                    "; font-size: 29px; line-height: 36px");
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

// The visible part of a slide in CommonMark.
std::string CommonMarkSlide(const Deck& deck, std::size_t index) {
    const Slide& slide = deck.slides[index];
    const std::string body = slide.content.bullet_points.empty()
                                 ? "![" + ImageText(slide.figure.alt_text) + "](" +
                                       SlideImageName(deck, index, ".svg") + ")\n\n"
                                 : CommonMarkSubscripts(MarkdownPoints(slide));
    return "## " + CommonMarkSubscripts(MarkdownText(slide.content.title)) + "\n\n" + body +
           CommonMarkSubscripts(MarkdownCaption(slide));
}

std::string MarpMarkdown(const Deck& deck) {
    std::string text =
        "---\nmarp: true\nlang: " + LanguageTagOf(deck) + "\ntitle: " +
        YamlString(deck.title.empty() ? deck.slides.front().content.title : deck.title) +
        "\npaginate: true\n---\n\n<style>\n" + SlideCss("section.raftarium") +
        "section::after { top: 36px; right: 48px; bottom: auto; font-size: 18px; }\n"
        "</style>\n\n";
    if (!deck.title.empty())
        text += "<!-- _paginate: false -->\n\n# " + MarkdownText(deck.title) + "\n\n---\n\n";
    for (std::size_t i = 0; i < deck.slides.size(); ++i) {
        text += std::string(i > 0 ? "\n---\n\n" : "") + "<!-- _class: raftarium -->\n\n" +
                CommonMarkSlide(deck, i) + "<!--";
        for (const std::string& paragraph : deck.slides[i].speaker_notes)
            text += "\n" + MarpNote(paragraph) + "\n";
        text += "-->\n";
    }
    return text;
}

std::string RevealMarkdown(const Deck& deck) {
    std::string text = deck.title.empty() ? "" : "# " + MarkdownText(deck.title) + "\n\n";
    for (std::size_t i = 0; i < deck.slides.size(); ++i) {
        text += std::string(text.empty() ? "" : "---\n\n") +
                "<!-- .slide: class=\"raftarium\" -->\n\n" + CommonMarkSlide(deck, i) + "Note:\n" +
                MarkdownParagraphs(deck.slides[i].speaker_notes);
    }
    return text;
}

std::string RevealPage(const Deck& deck) {
    return "<!doctype html>\n<html lang=\"" + LanguageTagOf(deck) + R"(">
<!-- Shows reveal.md. Run `npm install reveal.js@6` here, and open it through a web server. -->
<meta charset="utf-8">
<title>Raft</title>
<link rel="stylesheet" href="node_modules/reveal.js/dist/reveal.css">
<link rel="stylesheet" href="node_modules/reveal.js/dist/theme/white.css">
<style>
.reveal h1 { font-size: 63px; text-transform: none; }
)" + SlideCss(".reveal .slides section.raftarium") +
           R"(</style>
<div class="reveal"><div class="slides"><section data-markdown="reveal.md"></section></div></div>
<script src="node_modules/reveal.js/dist/reveal.js"></script>
<script src="node_modules/reveal.js/dist/plugin/markdown.js"></script>
<script src="node_modules/reveal.js/dist/plugin/notes.js"></script>
<script>
Reveal.initialize({width: 1280, height: 720, margin: 0, transition: "none", hash: true,
                   controls: false, slideNumber: true, plugins: [RevealMarkdown, RevealNotes]});
</script>
</html>
)";
}

// The start of a YAML header for pandoc or Quarto, whose values are Markdown.
std::string PandocHeader(const Deck& deck) {
    return "---\nlang: " + LanguageTagOf(deck) + "\n" +
           (deck.title.empty() ? "" : "title: " + YamlString(MarkdownText(deck.title)) + "\n");
}

std::string PandocNotes(const Slide& slide) {
    return "::: notes\n" + MarkdownParagraphs(slide.speaker_notes) + ":::\n\n";
}

std::string QuartoMarkdown(const Deck& deck) {
    std::string text = PandocHeader(deck) + R"(format:
  revealjs:
    width: 1280
    height: 720
    margin: 0
    auto-stretch: false
    slide-number: true
    include-in-header:
      text: |
        <style>
        .reveal #title-slide h1 { font-size: 63px; }
        )";
    for (const char c : SlideCss(".reveal .slides section.raftarium"))
        text += c == '\n' ? std::string("\n        ") : std::string(1, c);
    text += "</style>\n---\n\n";
    for (std::size_t i = 0; i < deck.slides.size(); ++i) {
        const Slide& slide = deck.slides[i];
        const std::string body = slide.content.bullet_points.empty()
                                     ? "![](" + SlideImageName(deck, i, ".svg") +
                                           "){fig-alt=" + PandocString(slide.figure.alt_text) +
                                           "}\n\n"
                                     : PandocSubscripts(MarkdownPoints(slide));
        text += "## " + PandocSubscripts(MarkdownText(slide.content.title)) + " {.raftarium}\n\n" +
                body + PandocSubscripts(MarkdownCaption(slide)) + PandocNotes(slide);
    }
    return text;
}

// ---- PowerPoint ----

// Returns a length as an attribute's value. Pandoc's slides are 9,144,000 English Metric Units
// wide.
std::string PptxLength(float pixels) {
    return '"' + std::to_string(static_cast<int>(pixels * (9'144'000 / kSlideSize.x))) + '"';
}

// Returns the attribute for the font size of a text with this line height, in hundredths of a
// point.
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

// Returns pandoc's input files, except the figures. It takes the parts of its default presentation
// from pptx/ in the data directory if they exist there, so one layout can be replaced without
// editing a ZIP archive.
std::vector<OutputFile> PandocInput(const Deck& deck, const TemporaryFolder& folder) {
    std::vector<OutputFile> files{
        {folder.PathOf("pptx/ppt/slideLayouts/slideLayout8.xml"), PptxLayout(false)},
        {folder.PathOf("pptx/ppt/slideLayouts/slideLayout4.xml"), PptxLayout(true)}};
    std::string text = PandocHeader(deck) + "---\n\n";
    for (std::size_t i = 0; i < deck.slides.size(); ++i) {
        const Slide& slide = deck.slides[i];
        std::string body = PandocSubscripts(MarkdownPoints(slide));
        if (slide.content.bullet_points.empty()) {
            const std::string image = SlideImageName(deck, i, ".png");
            // Alt text would become visible.
            body = "![](" + image + " " + PandocString(slide.figure.alt_text) + ")\n\n";
        }
        // Without a paragraph, pandoc would choose another layout.
        const std::string caption =
            slide.content.caption.empty() ? "&nbsp;\n\n" : PandocSubscripts(MarkdownCaption(slide));
        text += "## " + PandocSubscripts(MarkdownText(slide.content.title)) + "\n\n";
        if (slide.content.has_long_caption || !slide.content.bullet_points.empty()) {
            text.append(":::: columns\n::: column\n").append(body).append(":::\n::: column\n");
            text.append(caption).append(":::\n::::\n\n");
        } else {
            text.append(caption).append(body);
        }
        text += PandocNotes(slide);
    }
    files.push_back({folder.PathOf("deck.md"), text});
    return files;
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

// Corrects what pandoc cannot be told in the XML of `deck.slides[index]`. Its text shapes are the
// title, the list if there is one, and the caption.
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
        xml =
            raft::ReplaceAll(std::move(xml), line_break + SlideImageName(deck, index, ".png"), "");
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

Result<Done> CheckPandoc() {
    Subprocess pandoc({.arguments = {"pandoc", "--version"}, .stdout_fd = Subprocess::kPipe});
    if (!pandoc.start_error()) {
        while (pandoc.has_open_output_pipe() || !pandoc.exit_status()) pandoc.Poll();
        std::pair version{0, 0};
        // Older versions have 4:3 slides, and no layout for an image with text.
        if (std::sscanf(pandoc.stdout_buffer().c_str(), "%*s %d.%d", &version.first,
                        &version.second) == 2 &&
            version >= std::pair{2, 15})
            return Done{};
    }
    return Error{
        _("PowerPoint files need pandoc 2.15 or later; install it from pandoc.org, or export a "
          "PDF")};
}

PptxExport::PptxExport(Deck deck) : deck_(std::move(deck)) {
    if (const auto created = folder_.Check(); !created.ok()) {
        result_ = Error{created.error()};
    } else {
        input_files_ = PandocInput(deck_, folder_);
    }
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
    input_files_.push_back({folder_.PathOf(SlideImageName(deck_, index, ".png")),
                            EncodeFigure(figure, FigureFormat::kPng)});
}

void PptxExport::StartPandoc() {
    if (const auto written = WriteFilesTogether(input_files_); !written.ok()) {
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

std::vector<OutputFile> MarkdownFiles(const Deck& deck, const std::string& folder) {
    std::vector<OutputFile> files{{"marp.md", MarpMarkdown(deck)},
                                  {"quarto.qmd", QuartoMarkdown(deck)},
                                  {"reveal.md", RevealMarkdown(deck)},
                                  {"reveal.html", RevealPage(deck)}};
    for (std::size_t i = 0; i < deck.slides.size(); ++i) {
        if (deck.slides[i].content.bullet_points.empty())
            files.push_back({SlideImageName(deck, i, ".svg"), SvgOf(deck.slides[i].figure)});
    }
    files.push_back(ManifestOf(files, ".raftarium-slides"));
    for (OutputFile& file : files) file.path = (std::filesystem::path(folder) / file.path).string();
    return files;
}

}  // namespace app::exports
