// Lays out and draws the presenter view: the next slide, the notes, the buttons and the clocks.
#include "render/screen/presenter_view.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <string_view>

#include "render/state/view.h"

namespace render::views {

namespace {

// Sizes in a window of 1280x720.
constexpr float kPresenterMargin = 24;
constexpr float kPresenterLabelHeight = 44;
constexpr float kPresenterTextSize = 25;

void DrawNextSlide(const UiFonts& fonts, const UiState& ui, Canvas& canvas,
                   const SlideContent& slide, const Rect& area) {
    const Theme theme = UnscaledTheme(ui.settings.theme);
    DisplayList drawing(canvas);
    DrawWholeSlide({theme, fonts}, drawing, slide, ui.settings.language);
    canvas.FillRect(area, 0, theme.panel_fill);
    drawing.DrawOn(canvas, area.min, area.width() / kSlideSize.x);
}

// Draws the notes in the largest text that fits `area`.
void DrawPresenterNotes(const UiContext& context, Canvas& canvas,
                        const std::vector<std::string>& notes, const Rect& area) {
    constexpr float kLineSpacing = 1.12F;
    constexpr float kParagraphGap = 0.45F;
    constexpr float kSizeMin = 6;
    TextStyle style{context.theme.text, std::round(kPresenterTextSize * context.theme.scale)};
    const auto wrap = [&](const std::string& paragraph) {
        return WrapLines(FontOf(context.fonts, style.font), style.size, paragraph, area.width());
    };
    const auto height = [&] {
        float lines = -kParagraphGap;
        for (const std::string& paragraph : notes)
            lines += static_cast<float>(wrap(paragraph).size()) * kLineSpacing + kParagraphGap;
        return lines * style.size;
    };
    while (style.size > kSizeMin && height() > area.height()) style.size -= 1;
    Vec2 at = area.min + Vec2{0, style.size / 2};
    for (const std::string& paragraph : notes) {
        for (const std::string_view line : wrap(paragraph)) {
            DrawWithSubscripts(canvas, at, line, style);
            at.y += kLineSpacing * style.size;
        }
        at.y += kParagraphGap * style.size;
    }
}

// The buttons press keys, so that they do what a clicker does on every page and in every dialog.
void DrawPresenterButtons(const UiContext& context, UiState& ui, const Rect& row, bool was_blank) {
    // The slide is drawn first, so it has seen the key by now.
    if (ui.presenter_button_key != ImGuiKey_None && ImGui::IsKeyDown(ui.presenter_button_key))
        ui.presenter_button_key = ImGuiKey_None;
    struct KeyButton {
        MsgId label;
        ImGuiKey key;
    };
    const KeyButton buttons[] = {{_("Previous", "slide"), ImGuiKey_PageUp},
                                 {_("Next", "slide"), ImGuiKey_PageDown},
                                 {_("All slides"), ImGuiKey_G},
                                 {_("Blank", "the screen"), ImGuiKey_B}};
    const float gap = context.theme.spacing.medium;
    const float pitch = (row.width() + gap) / static_cast<float>(std::size(buttons));
    Rect box{row.min, {row.min.x + pitch - gap, row.max.y}};
    for (const KeyButton& button : buttons) {
        // The press that ends a blank screen must not also be a click, so the id changes with it.
        ImGui::PushID(was_blank ? -button.key : button.key);
        if (TextButton(context, "###key", button.label.In(ui.settings.language), box,
                       {.primary = button.key == (was_blank ? ImGuiKey_B : ImGuiKey_PageDown)})) {
            ui.presenter_button_key = button.key;
            ImGui::GetIO().AddKeyEvent(button.key, true);
            ImGui::GetIO().AddKeyEvent(button.key, false);
        }
        ImGui::PopID();
        box = {box.min + Vec2{pitch, 0}, box.max + Vec2{pitch, 0}};
    }
}

// Returns whether Reset was clicked.
bool DrawPresenterClocks(const UiContext& context, UiState& ui, const Rect& row,
                         const PresenterContent& content) {
    const Language language = ui.settings.language;
    const Theme& theme = context.theme;
    ImguiCanvas canvas = WindowCanvas(context);
    const std::int64_t seconds = content.elapsed_seconds % 60;
    const std::string minutes = std::to_string(content.elapsed_seconds / 60);
    const TextStyle large{theme.text, 68 * theme.scale, FontKind::kSemiBold};
    Vec2 at{row.min.x, row.center().y};
    canvas.Text(at, minutes + (seconds < 10 ? ":0" : ":") + std::to_string(seconds), large);
    // Digits differ in width, and the label must not move with every second.
    at.x += canvas.MeasureText(std::string(minutes.size(), '0') + ":00", large).x;
    at = at + Vec2{theme.spacing.huge, 13 * theme.scale};
    TextStyle small{theme.text_muted, kPresenterTextSize * theme.scale};
    const char* const label = _("elapsed").In(language);
    canvas.Text(at, label, small);
    at.x += canvas.MeasureText(label, small).x + theme.spacing.huge;
    canvas.Text({row.max.x, at.y - 6 * theme.scale}, content.time_of_day,
                {theme.text_muted, 42 * theme.scale, FontKind::kSemiBold, Align::kRight});
    small.color = theme.accent;
    const Vec2 swap_at{row.min.x + row.width() * 0.6F, at.y};
    if (ui.can_swap_screens &&
        TextLink(context, "###swap-screens", _("Swap screens").In(language), swap_at, small)
            .clicked)
        ui.pending_intents.Put(SwapScreens{});
    return TextLink(context, "###reset", _("Reset").In(language), at, small).clicked;
}

}  // namespace

PresenterLayout LayOutPresenterView(Vec2 window) {
    const float unit = std::max(std::min(window.x / 1280, window.y / 720), 0.1F);
    const auto pixels = [&](float length) { return std::round(length * unit); };
    const auto slide_at = [](float left, float width) {
        return Rect{{left, 0}, {left + width, std::round(width * 9 / 16)}};
    };
    const float margin = pixels(kPresenterMargin);
    const Vec2 origin{margin, pixels(kPresenterLabelHeight + 8)};
    PresenterLayout layout{.unit = unit, .window = {origin * -1, window - origin}};
    const Vec2 end = layout.window.max - Vec2{margin, margin};
    layout.slide = slide_at(0, pixels(816));
    const Vec2 slide_end = layout.slide.max;
    const float left = slide_end.x + margin;
    layout.next_slide = slide_at(left, pixels(392));
    layout.notes = {{left, layout.next_slide.max.y + origin.y}, end};
    layout.buttons = {{0, slide_end.y + margin}, {slide_end.x, slide_end.y + pixels(78)}};
    layout.clocks = {{0, end.y - pixels(72)}, {slide_end.x, end.y}};
    return layout;
}

bool DrawPresenterView(const UiFonts& fonts, UiState& ui, const PresenterLayout& layout,
                       const PresenterContent& content) {
    const Language language = ui.settings.language;
    // Dark in every theme, which sets the slides apart and does not light up the lecturer.
    Theme theme = MakeTheme(ThemeKind::kDark, layout.unit);
    theme.font_size.small = kPresenterTextSize * layout.unit;
    const UiContext context{.theme = theme, .fonts = fonts, .shows_tooltips = false};
    ImDrawList& list = *ImGui::GetBackgroundDrawList();
    list.PushClipRect(ToImgui(layout.window.min), ToImgui(layout.window.max));
    ImguiCanvas canvas(list, fonts);
    canvas.FillRect(layout.window, 0, theme.panel_fill);
    const auto label = [&](const Rect& area, const raft::LocalizedText& text) {
        canvas.Text(area.min - Vec2{0, kPresenterLabelHeight * layout.unit / 2}, text.In(language),
                    {theme.text_muted, 23 * layout.unit, FontKind::kSemiBold});
    };
    const bool has_slides = content.slide_count > 0;
    label(layout.slide,
          !content.is_projected ? raft::LocalizedText(_("Not on the projector"))
          : has_slides && content.slide_number > 0
              ? raft::FormatText(_("On the projector: {number} of {n}"),
                                 {{"number", content.slide_number}, {"n", content.slide_count}})
              : raft::LocalizedText(_("On the projector")));
    canvas.FillRect(layout.slide.Inset(-theme.normal_stroke), 0, theme.border);
    if (content.slide_number < content.slide_count) {
        label(layout.next_slide, _("Next slide"));
        canvas.FillRect(layout.next_slide.Inset(-theme.normal_stroke), 0, theme.border);
    } else if (has_slides) {
        label(layout.next_slide, _("This is the last slide."));
    }
    if (content.next_slide != nullptr)
        DrawNextSlide(fonts, ui, canvas, *content.next_slide, layout.next_slide);
    if (content.slide_number > 0)
        label(layout.notes, content.notes.empty() ? _("No notes") : _("Notes"));
    DrawPresenterNotes(context, canvas, content.notes, layout.notes);
    list.PopClipRect();

    ImGui::SetNextWindowPos({0, layout.buttons.min.y - theme.spacing.small});
    ImGui::SetNextWindowSize(
        {layout.notes.min.x, std::max(layout.window.max.y - layout.buttons.min.y, 1.0F)});
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {0, 0});
    ImGui::Begin("###presenter", nullptr,
                 kBareWindowFlags | ImGuiWindowFlags_NoBackground |
                     ImGuiWindowFlags_NoBringToFrontOnFocus | ImGuiWindowFlags_NoFocusOnAppearing);
    ImGui::PopStyleVar();
    DrawPresenterButtons(context, ui, layout.buttons, content.was_blank);
    const bool resets_time = DrawPresenterClocks(context, ui, layout.clocks, content);
    ImGui::End();
    return resets_time;
}

}  // namespace render::views
