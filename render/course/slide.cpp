// Draws a slide: its title, its picture or items, the choices of a question, and its caption.
#include "render/course/slide.h"
#include "render/course/course.h"

#include <algorithm>
#include "raft/base/text.h"
#include "render/widgets/text_log.h"

namespace render::views {

namespace {

// ---- Text slides ----

// The items of a text slide, wrapped at one font size.
struct PointsLayout {
    struct Row {
        std::string_view heading{};  // Empty in a bulleted list.
        std::vector<std::string_view> lines{};
    };
    float font_size = 0;
    float indent = 0;  // Of the lines, which follow the headings or bullets.
    float height = 0;  // Of all lines, without the gaps between rows.
    std::vector<Row> rows{};
};

constexpr float kPointLineSpacing = 1.08F;

PointsLayout LayOutPoints(const UiContext& ui_context, Canvas& canvas,
                          std::span<const std::string> points, float width, float font_size) {
    const bool is_table = IsTable(points);
    PointsLayout layout{.font_size = font_size, .indent = font_size};
    for (const std::string& point : points) {
        const std::string_view heading = is_table ? SplitPoint(point).first : "";
        const float heading_width =
            canvas.MeasureText(heading, {{}, font_size, FontKind::kSemiBold}).x;
        layout.indent = std::max(layout.indent, heading_width + font_size * 0.8F);
        layout.rows.push_back({heading});
    }
    for (std::size_t i = 0; i < points.size(); ++i) {
        layout.rows[i].lines = WrapLines(FontOf(ui_context.fonts, FontKind::kRegular), font_size,
                                         is_table ? SplitPoint(points[i]).second : points[i],
                                         std::max(width - layout.indent, font_size));
        layout.height +=
            static_cast<float>(layout.rows[i].lines.size()) * font_size * kPointLineSpacing;
    }
    return layout;
}

// Has an export warn of `text` if fitting it has taken a size that a class cannot read.
void NoteIfIllegible(const UiContext& ui_context, std::string_view text, float size) {
    constexpr float kLegibleSizeMin = 14;
    if (ui_context.fonts.text_log != nullptr && size < kLegibleSizeMin)
        ui_context.fonts.text_log->NoteMisfit(text);
}

// ---- Paragraphs ----

// Wraps `paragraphs` at the largest size up to `style.size` at which they fit `box`, and sets that
// size.
std::vector<std::string_view> FitParagraphs(const UiContext& ui_context,
                                            std::span<const std::string> paragraphs,
                                            const Rect& box, TextStyle& style) {
    constexpr float kSizeMin = 8;
    for (;; style.size -= 1) {
        std::vector<std::string_view> lines;
        for (const std::string& paragraph : paragraphs) {
            for (const std::string_view line : WrapLines(FontOf(ui_context.fonts, style.font),
                                                         style.size, paragraph, box.width()))
                lines.push_back(line);
        }
        if (style.size > kSizeMin && static_cast<float>(lines.size()) * style.size > box.height())
            continue;
        if (!lines.empty()) NoteIfIllegible(ui_context, raft::Join(paragraphs, " "), style.size);
        return lines;
    }
}

// `at` is at the top of the first line.
void DrawSlideLines(Canvas& canvas, Vec2 at, std::span<const std::string_view> lines,
                    const TextStyle& style) {
    for (const std::string_view line : lines) {
        DrawWithSubscripts(canvas, at + Vec2{0, style.size / 2}, line, style);
        at.y += style.size;
    }
}

// A title such as "Raft, part 1: Elections" breaks after its colon.
void DrawTitleSlide(const UiContext& ui_context, Canvas& canvas, const std::string& title,
                    Vec2 size) {
    const auto [heading, topic] = SplitPoint(title);
    const std::vector<std::string> paragraphs{std::string(heading), std::string(topic)};
    TextStyle style{ui_context.theme.accent, 76, FontKind::kSemiBold, Align::kCenter};
    const Rect box = Rect{{}, size}.Inset(kSlideTitleBox.min.x);
    const auto lines = FitParagraphs(ui_context, paragraphs, box, style);
    const std::size_t heading_line_count =
        FitParagraphs(ui_context, std::span(paragraphs).first(1), box, style).size();
    const float gap = heading.empty() ? 0 : 0.3F * style.size;
    Vec2 at = (size - Vec2{0, static_cast<float>(lines.size()) * style.size + gap}) * 0.5F;
    DrawSlideLines(canvas, at, std::span(lines).first(heading_line_count), style);
    at.y += static_cast<float>(heading_line_count) * style.size + gap;
    style.color = ui_context.theme.text;
    DrawSlideLines(canvas, at, std::span(lines).subspan(heading_line_count), style);
}

// ---- The choices of a question ----

constexpr float kChoiceSize = 38;
// As multiples of the font size: the room for the letter before a choice and for the check mark
// after it, and that above and below.
constexpr float kChoiceIndent = 1.7F;
constexpr float kChoiceMarkWidth = 1.3F;
constexpr float kChoicePadding = 0.4F;
constexpr float kChoicesGap = 24;  // To the picture.

// Returns the part of `box` that the rows take.
Rect DrawSlideChoices(const UiContext& ui_context, Canvas& canvas,
                      std::span<const SlideChoice> choices, const Rect& box) {
    constexpr float kSizeMin = 8;
    const Theme& theme = ui_context.theme;
    const auto wrap = [&](const SlideChoice& choice, float size) {
        return WrapLines(FontOf(ui_context.fonts, FontKind::kRegular), size, choice.text,
                         box.width() - (kChoiceIndent + kChoiceMarkWidth) * size + 1);
    };
    const auto height_of = [&](const SlideChoice& choice, float size) {
        const auto line_count = std::max<std::size_t>(wrap(choice, size).size(), 1);
        return (static_cast<float>(line_count) + 2 * kChoicePadding) * size;
    };
    const auto total_height = [&](float size) {
        float height = 0;
        for (const SlideChoice& choice : choices) height += height_of(choice, size);
        return height;
    };
    float size = kChoiceSize;
    while (size > kSizeMin && total_height(size) > box.height()) size -= 1;
    NoteIfIllegible(ui_context, choices.front().text, size);
    const bool is_answered = std::ranges::any_of(choices, &SlideChoice::is_marked);
    const float first_top = box.center().y - total_height(size) / 2;
    float top = first_top;
    for (std::size_t i = 0; i < choices.size(); ++i) {
        const SlideChoice& choice = choices[i];
        const Rect row{{box.min.x, top}, {box.max.x, top + height_of(choice, size)}};
        const bool is_wrong = is_answered && !choice.is_marked;
        const Color color = is_wrong      ? theme.text_muted
                            : is_answered ? theme.success
                                          : theme.accent;
        if (choice.is_marked) {
            canvas.FillRect(row.Inset(2), size / 3, theme.success_soft);
            canvas.StrokeRect(row.Inset(2), size / 3, {color, 2});
            DrawIcon(canvas, Icon::kCheck, {row.max.x - 0.7F * size, row.center().y}, 0.7F * size,
                     color);
        }
        const Vec2 letter{row.min.x + 0.85F * size, row.center().y};
        if (is_wrong) {
            canvas.Arc(letter, 0.56F * size, {}, {color, 2});
        } else {
            canvas.Disc(letter, 0.58F * size, color);
        }
        canvas.Text(letter, ChoiceLetter(i),
                    {is_wrong ? color : theme.panel_fill, 0.85F * size, FontKind::kSemiBold,
                     Align::kCenter});
        DrawSlideLines(canvas, row.min + Vec2{kChoiceIndent, kChoicePadding} * size,
                       wrap(choice, size), {is_wrong ? color : theme.text, size});
        top = row.max.y;
    }
    return {{box.min.x, first_top}, {box.max.x, top}};
}

// ---- The example ----

// Returns a place for the label of an unnumbered example: the first corner of `box` that the
// picture leaves free, or else the top left one.
Rect FreeCornerOf(const Rect& box, const DisplayList* drawing, const SlideLayout& layout) {
    constexpr Vec2 kSize{200, kExampleLabelHeight};
    for (const Vec2 corner : {box.min, Vec2{box.min.x, box.max.y - kSize.y}}) {
        const Vec2 start = (corner - layout.picture_origin) * (1 / layout.picture_scale);
        const Rect covered{start, start + kSize * (1 / layout.picture_scale)};
        const auto is_covered = [&](const Rect& shape) { return shape.Overlaps(covered); };
        if (drawing == nullptr || std::ranges::none_of(drawing->bounding_boxes(), is_covered))
            return {corner, corner + kSize};
    }
    return {box.min, box.min + kSize};
}

}  // namespace

SlideContent SlideContentOf(const Narration& narration,
                            const raft::explain::Translator& translator) {
    const bool is_moving = narration.state == Narration::State::kAnimating;
    // On the way to a page, `narration` has that page's slide and the previous page's number.
    SlideContent slide{
        .number = std::min(narration.page + (is_moving ? 1 : 0), narration.page_count),
        .title = translator.Say(narration.slide.title),
        .example = narration.example.ForTitledSlide(),
        .awaits_caption = is_moving};
    for (const raft::LocalizedText& point : narration.slide.bullet_points)
        slide.bullet_points.push_back(translator.Say(point));
    if (narration.judged_answer.verdict != Narration::Verdict::kNone) {
        for (const Narration::Choice& choice : narration.judged_answer.choices)
            slide.answered_choices.push_back({translator.Say(choice.text), choice.is_correct});
    }
    // The text describes the cluster at the end of the way.
    if (is_moving) return slide;
    slide.caption = {translator.Say(narration.text), translator.Say(narration.prompt)};
    if (narration.requested_action && narration.text.empty())
        slide.caption = {translator.Say(narration.requested_action->prompt)};
    if (narration.state == Narration::State::kQuestion) {
        for (const Narration::Choice& choice : narration.choices)
            slide.choices.push_back({translator.Say(choice.text), choice.is_correct});
        if (narration.is_multi_select)
            slide.caption.emplace_back(translator.Say(_("Select all that apply.")));
    }
    std::erase(slide.caption, "");
    return slide;
}

std::string ChoiceLetter(std::size_t index) {
    constexpr std::size_t kLetterCount = 26;
    return index < kLetterCount ? std::string(1, static_cast<char>('A' + index))
                                : std::to_string(index + 1);
}

float WidthOfChoices(Canvas& canvas, std::span<const SlideChoice> choices) {
    constexpr float kTextWidthMin = 110;
    constexpr float kTextWidthMax = 320;
    if (choices.empty()) return 0;
    float width = kTextWidthMin;
    for (const SlideChoice& choice : choices)
        width = std::max(width, canvas.MeasureText(choice.text, {.size = kChoiceSize}).x);
    return kChoicesGap + std::min(width, kTextWidthMax) +
           (kChoiceIndent + kChoiceMarkWidth) * kChoiceSize;
}

SlideLayout DrawSlideFigure(const UiContext& ui_context, Canvas& canvas, const SlideContent& slide,
                            Language language, const Rect& box) {
    SlideLayout layout{.picture_box = box};
    Rect& free_box = layout.picture_box;
    if (slide.example.is_numbered && slide.bullet_points.empty()) {
        DrawExampleLabel(
            ui_context.theme, canvas, slide.example, language,
            {box.min + Vec2{2, 0}, {box.max.x - 2, box.min.y + kExampleLabelHeight - 2}});
        free_box.min.y += kExampleLabelHeight;
    }
    layout.picture_origin = free_box.min;
    const bool is_upright = box.width() < kSlideTitleBox.width();
    const std::vector<SlideChoice>& choices = slide.listed_choices();
    if (!choices.empty()) {
        Rect choices_box = free_box;
        if (is_upright) {
            choices_box.min.y = free_box.max.y = free_box.center().y;
        } else {
            const float room = slide.picture.choices_width;
            const float width = WidthOfChoices(canvas, choices);
            free_box.max.x -= room > 0 ? std::min(width, room) : width;
            choices_box.min.x = free_box.max.x + kChoicesGap;
        }
        layout.choices_box = DrawSlideChoices(ui_context, canvas, choices, choices_box);
    }
    const bool is_rearranged = is_upright && slide.picture.upright_drawing;
    const DisplayList* const drawing =
        (is_rearranged ? slide.picture.upright_drawing : slide.picture.drawing).get();
    if (!slide.bullet_points.empty()) {
        layout.point_sizes = DrawSlidePoints(ui_context, canvas, slide.bullet_points,
                                             {free_box.min, free_box.max - Vec2{0, 14}});
    } else if (drawing != nullptr) {
        // The overview of an upright window has tall pictures on ordinary slides.
        if (is_upright || drawing->area().height() > kSlideSize.y) {
            const Rect bounds = is_rearranged ? drawing->area() : slide.picture.bounds;
            layout.picture_scale = std::min(
                {free_box.width() / bounds.width(), free_box.height() / bounds.height(), 1.0F});
            layout.picture_origin = free_box.center() - bounds.center() * layout.picture_scale;
        }
        drawing->DrawOn(canvas, layout.picture_origin, layout.picture_scale);
    }
    if (!slide.example.is_numbered &&
        slide.example.change != raft::course::Example::Change::kNone) {
        const Rect corner = FreeCornerOf(box, drawing, layout).Inset(1);
        DrawExampleLabel(ui_context.theme, canvas, slide.example, language,
                         {corner.min, {corner.min.x, corner.max.y}});
    }
    return layout;
}

SlideLayout DrawWholeSlide(const UiContext& ui_context, Canvas& canvas, const SlideContent& slide,
                           Language language, Vec2 size) {
    constexpr float kNumberWidth = 60;
    if (slide.number == 0) {
        DrawTitleSlide(ui_context, canvas, slide.title, size);
        return {.picture_box = Rect{{}, size}.Inset(kSlideTitleBox.max.y),
                .caption_box = {{}, size}};
    }
    const Theme& theme = ui_context.theme;
    Rect title_box = kSlideTitleBox;
    SlideBoxes boxes = slide.has_long_caption ? kLongCaptionBoxes : kShortCaptionBoxes;
    if (size.y > size.x) {
        const Rect page = Rect{{}, size}.Inset(24);
        title_box = {page.min, {page.max.x, page.min.y + 2 * kSlideTitleSize}};
        boxes.caption = {{page.min.x, 0.76F * size.y}, page.max};
        boxes.figure = {{page.min.x, title_box.max.y + 8}, {page.max.x, boxes.caption.min.y - 12}};
    }
    canvas.Text({title_box.max.x, title_box.center().y}, std::to_string(slide.number),
                {theme.text_muted, 22, FontKind::kRegular, Align::kRight});
    title_box.max.x -= kNumberWidth;
    TextStyle style{theme.text, kSlideTitleSize, FontKind::kSemiBold};
    const auto title = FitParagraphs(ui_context, {&slide.title, 1}, title_box, style);
    DrawSlideLines(
        canvas,
        {title_box.min.x, title_box.center().y - static_cast<float>(title.size()) * style.size / 2},
        title, style);

    SlideLayout layout = DrawSlideFigure(ui_context, canvas, slide, language, boxes.figure);
    layout.title_size = style.size;
    const Rect& box = layout.caption_box = boxes.caption;
    if (!slide.caption.empty() || slide.awaits_caption)
        canvas.Line({box.min.x, box.min.y - 8}, {box.max.x, box.min.y - 8}, {theme.border, 2});
    style = {theme.text, slide.has_long_caption ? kSlideLongCaptionSize : kSlideCaptionSize};
    const auto caption = FitParagraphs(ui_context, slide.caption, box, style);
    DrawSlideLines(canvas, box.min, caption, style);
    layout.caption_size = style.size;
    return layout;
}

bool IsTable(std::span<const std::string> points) {
    return std::ranges::none_of(
        points, [](const std::string& point) { return SplitPoint(point).first.empty(); });
}

std::pair<std::string_view, std::string_view> SplitPoint(std::string_view point) {
    constexpr std::size_t kHeadingBytesMax = 28;
    for (const std::string_view colon : {": ", "："}) {
        const std::size_t at = point.find(colon);
        if (at > 0 && at <= kHeadingBytesMax)
            return {point.substr(0, at), point.substr(at + colon.size())};
    }
    return {"", point};
}

PointSizes DrawSlidePoints(const UiContext& ui_context, Canvas& canvas,
                           std::span<const std::string> points, const Rect& area) {
    constexpr float kSizeMin = 6;
    constexpr float kGapMin = 0.45F;  // Between rows, as multiples of the font size.
    constexpr float kGapMax = 1.5F;
    const Theme& theme = ui_context.theme;
    const auto count = static_cast<float>(points.size());
    const auto lay_out = [&](float size) {
        return LayOutPoints(ui_context, canvas, points, area.width(), size);
    };
    PointsLayout layout =
        lay_out(std::max({area.width() / 32, std::min(area.width() / 18, area.height() / 24),
                          theme.font_size.title}));
    while (layout.font_size > kSizeMin &&
           (layout.height + count * kGapMin * layout.font_size > area.height() ||
            layout.indent > area.width() / 2))
        layout = lay_out(layout.font_size * 0.96F);
    const float font_size = layout.font_size;
    if (!points.empty()) NoteIfIllegible(ui_context, points.front(), font_size);
    const float gap = std::min((area.height() - layout.height) / count, kGapMax * font_size);
    PointSizes sizes{font_size, layout.indent};
    float top = area.center().y - (layout.height + (count - 1) * gap) / 2;
    for (const PointsLayout::Row& row : layout.rows) {
        const Vec2 start{area.min.x, top + font_size * kPointLineSpacing / 2};
        if (row.heading.empty()) {
            canvas.Disc(start + Vec2{font_size * 0.35F, 0}, font_size * 0.13F, theme.accent);
        } else {
            DrawWithSubscripts(canvas, start, row.heading,
                               {theme.accent, font_size, FontKind::kSemiBold});
        }
        for (const std::string_view line : row.lines) {
            DrawWithSubscripts(
                canvas, {area.min.x + layout.indent, top + font_size * kPointLineSpacing / 2}, line,
                {theme.text, font_size});
            top += font_size * kPointLineSpacing;
        }
        if (!row.heading.empty() && &row != &layout.rows.back()) {
            canvas.Line({area.min.x, top + gap / 2}, {area.max.x, top + gap / 2},
                        {theme.border, theme.thin_stroke});
        }
        top += gap;
        sizes.row_heights.push_back(
            static_cast<float>(row.lines.size()) * font_size * kPointLineSpacing + gap);
    }
    return sizes;
}

}  // namespace render::views
