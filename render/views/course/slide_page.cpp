// Pages that have a slide title: their screen in Present mode, and the text slides that exported
// decks also use.
#include <algorithm>
#include <cmath>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "render/views/actions.h"
#include "render/views/course/lesson.h"
#include "render/views/log_row.h"
#include "render/views/screen.h"
#include "render/views/views.h"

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
    const bool is_table = std::ranges::none_of(
        points, [](const std::string& point) { return SplitPoint(point).first.empty(); });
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

// ---- The screen ----

// Draws the links at the right end of the title bar, and returns the x at which they begin. The
// first slide also offers the export, where the audience is not yet watching.
float DrawSlideControls(const View& view, const Rect& bar) {
    const Theme& theme = view.theme;
    const Narration& narration = view.app_state.narration;
    ImguiCanvas canvas = WindowCanvas(view);
    const TextStyle style{theme.text_muted, theme.font_size.tiny, FontKind::kSemiBold};
    Vec2 at{bar.max.x, bar.center().y};
    const auto reserve_text_position = [&](std::string_view text) {
        at.x -= canvas.MeasureText(text, style).x + theme.spacing.medium;
        return at;
    };
    const auto link = [&](const char* id, const MsgId& label) {
        return TextLink(view, id, view.Say(label), reserve_text_position(view.Say(label)), style)
            .clicked;
    };
    if (view.shows_controls && link("###present", _("Exit"))) Perform(view, Action::kPresent);
    const std::string progress =
        std::to_string(narration.page) + "/" + std::to_string(narration.page_count);
    canvas.Text(reserve_text_position(progress), progress, style);
    if (!view.shows_controls || IsNarrow(bar, theme)) return at.x;
    if (view.app_state.has_web_address && link("###qr-code", _("QR code")))
        Perform(view, Action::kQrCode);
    if (narration.page > 1) return at.x;
    if (link("###slides-copy", _("Save a copy"))) Perform(view, Action::kSave);
    if (view.app_state.can_write_pdf && link("###slides-pdf", _("Export PDF")))
        view.PostIntent(SaveFigure{
            {.is_slide_deck = true}, view.app_state.default_save_path(".pdf"), {".pdf"}});
    return at.x;
}

void DrawSlideTitleBar(const View& view, const Rect& bar) {
    const Theme& theme = view.theme;
    BeginPanel("###slide-title", bar, theme.panel_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const float left = bar.min.x + theme.spacing.huge;
    const float available_width = DrawSlideControls(view, bar) - theme.spacing.medium - left;
    const std::string title = view.translator.Say(view.app_state.narration.slide.title);
    TextStyle style{theme.text, bar.height() * 0.62F, FontKind::kSemiBold};
    style.size *= Clamp(available_width * 0.97F / canvas.MeasureText(title, style).x, 0.5F, 1.0F);
    DrawEllipsized(canvas, {left, bar.center().y}, title, style, available_width);
    EndPanel();
}

void DrawSlidePicture(const View& view, Rect area) {
    DrawExampleStrip(view, area);
    BeginPanel("###slide-stage", area, view.theme.stage_fill);
    const bool shows_bug_banner = !view.cluster.options().node.bugs.List().empty() &&
                                  view.app_state.narration.slide.bullet_points.empty();
    if (shows_bug_banner) {
        const Rect banner_rect{area.min, {area.max.x, area.min.y + 30 * view.theme.scale}};
        ImguiCanvas canvas = WindowCanvas(view);
        DrawBugBanner(view, canvas, banner_rect.Inset(view.theme.spacing.tight));
        area.min.y = banner_rect.max.y;
    }
    EndPanel();
    if (DrawSlideContent(view, area)) return;
    const bool shows_ring = view.Shows(raft::sim::ScreenPart::kRing);
    const bool shows_logs = view.Shows(raft::sim::ScreenPart::kLogs);
    if (shows_ring != shows_logs) return (shows_ring ? DrawRing : DrawLogs)(view, area);
    const bool is_stacked = area.height() > area.width();
    Vec2 middle = area.center();
    if (HasLongLogs(view)) middle.x = area.max.x - area.width() * kLongLogsFraction;
    DrawRing(view,
             {area.min, is_stacked ? Vec2{area.max.x, middle.y} : Vec2{middle.x, area.max.y}});
    DrawLogs(view,
             {is_stacked ? Vec2{area.min.x, middle.y} : Vec2{middle.x, area.min.y}, area.max});
}

// Draws the narration strip with text that the back row can read.
void DrawSlideQuestion(const View& view, const Rect& area) {
    Theme theme = view.theme;
    FontSizes& sizes = theme.font_size;
    const float factor =
        std::max(std::min(area.height() / 7, area.width() / 40) / sizes.large, 1.0F);
    for (float* const size : {&sizes.small, &sizes.body, &sizes.large, &sizes.title})
        *size *= factor;
    const UiContext context{.theme = theme,
                            .fonts = view.fonts,
                            .shows_tooltips = view.shows_tooltips,
                            .shows_controls = view.shows_controls};
    DrawNarration({context, view.cluster, view.app_state, view.translator, view.ui, view.intents},
                  area);
}

}  // namespace

void DrawExampleLabel(const Theme& theme, Canvas& canvas, const raft::course::Example& example,
                      Language language, const Rect& strip) {
    using Change = raft::course::Example::Change;
    const std::string label = example.Label().In(language);
    const float height = strip.height();
    const float y = strip.center().y;
    TextStyle style{theme.text_muted, height * 0.72F, FontKind::kSemiBold};
    if (example.change == Change::kNone) return canvas.Text({strip.min.x, y}, label, style);
    const bool is_new = example.change == Change::kNewCluster;
    const Color color = is_new ? theme.accent : theme.text;
    style.color = theme.panel_fill;
    const float right = strip.min.x + canvas.MeasureText(label, style).x + 1.7F * height;
    canvas.Line({right, y}, {strip.max.x, y},
                {color, height / 8, is_new ? 0 : height / 2, height / 3});
    canvas.FillRect({strip.min, {right, strip.max.y}}, height / 2, color);
    DrawIcon(canvas, is_new ? Icon::kPlus : Icon::kUndo, {strip.min.x + 0.65F * height, y},
             0.6F * height, style.color);
    canvas.Text({strip.min.x + 1.2F * height, y}, label, style);
}

void DrawExampleStrip(const View& view, Rect& area) {
    const Theme& theme = view.theme;
    const raft::course::Example& example = view.app_state.narration.example;
    if (!example.is_numbered && example.change == raft::course::Example::Change::kNone) return;
    const Rect strip{area.min, {area.max.x, std::round(area.min.y + 26 * theme.scale)}};
    BeginPanel("###example", strip, theme.stage_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    DrawExampleLabel(theme, canvas, example, view.ui.language,
                     {strip.min + Vec2{theme.spacing.medium, theme.spacing.tight},
                      strip.max - Vec2{theme.spacing.medium, 0}});
    EndPanel();
    area.min.y = strip.max.y;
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

void DrawSlidePoints(const UiContext& ui_context, Canvas& canvas,
                     std::span<const std::string> points, const Rect& area) {
    constexpr float kSizeMin = 6;
    constexpr float kGapMin = 0.45F;  // Between rows, as multiples of the font size.
    constexpr float kGapMax = 1.5F;
    const Theme& theme = ui_context.theme;
    const auto count = static_cast<float>(points.size());
    const auto lay_out = [&](float size) {
        return LayOutPoints(ui_context, canvas, points, area.width(), size);
    };
    PointsLayout layout = lay_out(std::max(area.width() / 31, theme.font_size.title));
    while (layout.font_size > kSizeMin &&
           (layout.height + count * kGapMin * layout.font_size > area.height() ||
            layout.indent > area.width() / 2))
        layout = lay_out(layout.font_size * 0.96F);
    const float font_size = layout.font_size;
    const float gap = std::min((area.height() - layout.height) / count, kGapMax * font_size);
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
    }
}

bool DrawSlideContent(const View& view, const Rect& area) {
    const Narration::Slide& slide = view.app_state.narration.slide;
    const auto view_kind = FindViewById(slide.view_id);
    if (slide.bullet_points.empty() && slide.view_id.empty()) return false;
    const Theme& theme = view.theme;
    if (slide.bullet_points.empty() && view_kind) {
        // These views are made for a panel, so their text must be enlarged.
        constexpr Vec2 kDesignSize{640, 230};
        const float scale = std::min(area.width() / kDesignSize.x, area.height() / kDesignSize.y);
        const Theme scaled_theme = MakeTheme(view.ui.theme, scale / MakeTheme(view.ui.theme).scale);
        const UiContext context{.theme = scaled_theme,
                                .fonts = view.fonts,
                                .shows_tooltips = false,
                                .shows_controls = false};
        RowOf(*view_kind)
            .draw({context, view.cluster, view.app_state, view.translator, view.ui, view.intents},
                  area);
        return true;
    }
    std::vector<std::string> points;
    for (const raft::LocalizedText& point : slide.bullet_points)
        points.push_back(view.translator.Say(point));
    BeginPanel("###slide-points", area, theme.panel_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const Vec2 margin{theme.spacing.huge, theme.spacing.tight};
    const Rect content{area.min + margin, area.max - margin};
    points.empty() ? DrawSlideDiagram(theme, canvas, slide.view_id, view.ui.language, content)
                   : DrawSlidePoints(view, canvas, points, content);
    EndPanel();
    return true;
}

void DrawSlidePage(const View& view, Vec2 screen) {
    const Narration& narration = view.app_state.narration;
    // Only a question needs buttons. Without one in its example, the picture has more room.
    const bool needs_buttons = narration.state != Narration::State::kWaiting &&
                               narration.state != Narration::State::kAnimating &&
                               !narration.in_side_run();
    const bool shows_narration_strip = needs_buttons || !narration.feedback.empty();
    const float title_bar_height = std::round(std::min(48 * view.theme.scale, screen.y * 0.1F));
    const float caption_height = std::round(screen.y * 0.15F);
    const float footer_height = shows_narration_strip || narration.example.has_question
                                    ? std::round(screen.y * 0.33F)
                                    : caption_height;
    const Rect picture{{0, title_bar_height}, {screen.x, screen.y - footer_height}};
    const Rect text_area{{0, picture.max.y}, screen};
    DrawSlideTitleBar(view, {{0, 0}, {screen.x, title_bar_height}});
    view.ViewState<LessonLayout>() = {picture};
    DrawSlidePicture(view, picture);
    DrawToast(view, picture, /*has_cluster=*/true);
    if (shows_narration_strip) return DrawSlideQuestion(view, text_area);
    const Vec2 margin{0, (footer_height - caption_height) / 2};
    DrawCaption(view, {text_area.min + margin, text_area.max - margin});
    // A presenter without a keyboard taps the caption: its left third goes back.
    BeginPanel("###slide-foot", text_area, Color{0, 0, 0, 0});
    const float back_area_width = text_area.width() / 3;
    if (InvisibleButtonAt("###tell-back", {text_area.min, {back_area_width, text_area.max.y}}))
        view.PostIntent(NarratorRequest{NarratorRequest::Kind::kBack});
    if (InvisibleButtonAt("###tell-on", {{back_area_width, text_area.min.y}, text_area.max}))
        AdvanceNarration(view);
    EndPanel();
}

void DrawHiddenByQuestion(const View& view, const char* id, const Rect& area) {
    const Theme& theme = view.theme;
    BeginPanel(id, area, theme.panel_fill);
    const Rect inner = area.Inset(theme.spacing.large);
    DrawWrappedText(view, inner.min, view.Say(_("Hidden, because it would answer the question.")),
                    FontKind::kRegular, theme.font_size.body, theme.text_muted, inner.width());
    EndPanel();
}

}  // namespace render::views
