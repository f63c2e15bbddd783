// The lesson screen, and the narration strip that scenarios also use.
//
// A lesson shows one illustration, a short text and one next step at a time.
#include <algorithm>
#include <cmath>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "render/actions/actions.h"
#include "render/actions/context_menu.h"
#include "render/actions/narration_actions.h"
#include "render/course/choice_buttons.h"
#include "render/course/course.h"
#include "render/course/large_text.h"
#include "render/course/page_content.h"
#include "render/course/scrubber.h"
#include "render/course/slide.h"
#include "render/panels/definitions.h"
#include "render/panels/panels.h"
#include "render/picture/parts/shapes.h"
#include "render/state/html_state.h"
#include "render/widgets/text_log.h"

namespace render::views {

namespace {

using State = Narration::State;
using Navigation = PageRequest::Kind;

// ---- The narration strip ----

// Returns whether a class reads the page: it is presented, or was opened from one that is.
bool IsShownToClass(const View& view) {
    const bool is_export =
        !view.shows_controls && (view.ui.bare_layout || !view.ShowsPresenterView());
    return !is_export && IsPresenting(view.app_state.places);
}

// Lays out and draws a page's texts, its choices and the row of buttons below them.
class NarrationStrip {
  public:
    // `area` is the preferred size. If the page does not fit, the font shrinks a little, then the
    // strip grows upwards to at most `max_height`, and then the font shrinks further. Notes that
    // appear during a task take the place of older text instead, so that the illustration stays
    // where it is. With large text nothing shrinks or is displaced, and the strip scrolls.
    NarrationStrip(const View& view, const Rect& area, float max_height)
        : view_(view),
          theme_(view.theme),
          narration_(view.app_state.narration),
          area_(area.Inset(view.theme.spacing.medium)),
          scrolls_(UsesLargeText(view)),
          content_(PageContentOf(view, {.is_narrow = IsNarrow(),
                                        .scrolls = scrolls_,
                                        .stacks_buttons = StacksFooter(),
                                        .names_keys = ShowsKeyHints()})) {
        const float height_limit = std::max(max_height - 2 * theme_.spacing.medium, area_.height());
        const bool is_compact =
            IsOnPhone() || ImGui::GetIO().DisplaySize.y < 600 * UnzoomedScale(view);
        const float usual_scale = !view.shows_controls ? 1.3F
                                  : is_compact         ? 1
                                                       : 1.15F * LessonMagnification(view);
        const float slack = theme_.spacing.small;  // The gap below the last line.
        float needed_height = 0;
        const float first_scale =
            std::max(usual_scale, IsShownToClass(view) ? SlideFontScale() : 0);
        for (const float shrink : {1.0F, 0.92F, 0.85F, 0.78F, 0.7F, 0.6F, 0.5F, 0.0F}) {
            font_scale_ = std::max(first_scale * shrink, 0.6F * usual_scale);
            choices_height_ = ChoicesHeight(view, content_.choices, StyleOfChoices());
            needed_height = FitTexts(height_limit);
            // A slightly smaller font disturbs less than a picture that moves. A video's strip
            // keeps its height for as long as the text is large.
            const bool keeps_height = view.shows_controls ? shrink > 0.85F : font_scale_ > 1.1F;
            if (scrolls_ || needed_height <= (keeps_height ? area_.height() + slack : height_limit))
                break;
        }
        if (view.fonts.text_log != nullptr &&
            needed_height > std::max(height_limit, area_.height() + slack))
            view.fonts.text_log->NoteMisfit(view.translator.Say(narration_.text));
        if (needed_height > area_.height() + slack)
            area_.min.y = area_.max.y - std::min(needed_height, height_limit);
    }

    // The bounds that the strip needs, including its padding.
    [[nodiscard]] Rect bounds() const { return area_.Inset(-theme_.spacing.medium); }

    // Moves the strip vertically, so that its bounds begin at `top`.
    void MoveTo(float top) {
        const Vec2 shift{0, top - bounds().min.y};
        area_ = {area_.min + shift, area_.max + shift};
    }

    void Draw() {
        if (scrolls_) {
            BeginScrollingText(view_, "###telling", bounds(), ContentKey());
        } else {
            BeginPanel("###telling", bounds(), theme_.panel_fill);
        }
        ImguiCanvas canvas = WindowCanvas(view_);
        canvas_ = &canvas;
        canvas_->Line(bounds().min, {bounds().max.x, bounds().min.y},
                      {theme_.border, theme_.thin_stroke});
        if (scrolls_) {
            canvas_->PushClip(bounds());
            MoveTo(bounds().min.y - ImGui::GetScrollY());
            const float height = TextHeight() + choices_height_ + FooterHeight();
            // As in the constructor, the gap below the last line is not needed.
            area_.max.y = std::max(area_.max.y, area_.min.y + height - theme_.spacing.small);
        }
        const float footer_top = area_.max.y - FooterHeight();
        const float spare_height =
            std::max(footer_top - area_.min.y - TextHeight() - choices_height_, 0.0F);
        // Every page starts at the same place, except in a video, where it is a centered caption.
        const float margin = IsNarrow() ? 0 : std::min(spare_height / 2, theme_.spacing.medium);
        const float bottom =
            DrawTexts(area_.min.y + (view_.shows_controls ? margin : spare_height / 2));
        DrawChoices(view_, canvas, content_.choices, StyleOfChoices(),
                    bottom + std::min(spare_height / 2, theme_.spacing.tight));
        DrawFooter({{area_.min.x, footer_top}, area_.max});
        if (scrolls_) canvas_->PopClip();
        canvas_ = nullptr;
        if (scrolls_) {
            EndScrollingText(area_.max.y + theme_.spacing.small);
        } else {
            EndPanel();
        }
    }

  private:
    static constexpr float kLineSpacing = 1.2F;  // Line spacing as a multiple of the font size.
    static constexpr float kLinkRowHeight = 26;

    using Text = PageText;

    [[nodiscard]] bool IsNarrow() const { return IsPhoneWidth(area_.width(), theme_.scale); }
    // Returns whether the strip is as narrow as a phone, and not only because of large text.
    [[nodiscard]] bool IsOnPhone() const {
        return scrolls_ ? IsPhoneWidth(WindowSize().x, UnzoomedScale(view_)) : IsNarrow();
    }

    // Returns a value that changes when there is new text to read from its beginning.
    [[nodiscard]] std::size_t ContentKey() const {
        return std::hash<std::string>()(
            std::to_string(narration_.page) + " " +
            std::to_string(static_cast<int>(narration_.judged_answer.verdict)) +
            (narration_.state == State::kTaskDone ? " done " : " ") +
            (content_.texts.empty() ? "" : content_.texts.front().content));
    }

    [[nodiscard]] float SizeOf(const Text& text) const {
        return theme_.font_size.title * font_scale_ * text.size_factor;
    }

    // Returns the `font_scale_` of a slide's caption in this window.
    [[nodiscard]] float SlideFontScale() const {
        const float zoom = std::min(WindowSize().x / kSlideSize.x, WindowSize().y / kSlideSize.y);
        return kSlideCaptionSize * zoom / theme_.font_size.title;
    }

    [[nodiscard]] float ColumnWidth() const {
        if (IsShownToClass(view_)) return area_.width();
        return std::min(area_.width(), 960 * theme_.scale * LessonMagnification(view_));
    }

    // Returns the room around a text that may become a button.
    [[nodiscard]] Vec2 PaddingOf(const Text& text) const {
        return text.is_action ? Vec2{theme_.spacing.medium, theme_.spacing.tight} : Vec2{};
    }

    [[nodiscard]] std::vector<std::string> LinesOf(const Text& text) const {
        const auto lines = WrapLines(FontOf(view_.fonts, text.font), SizeOf(text), text.content,
                                     ColumnWidth() - 3 * PaddingOf(text).x);
        return {lines.begin(), lines.end()};
    }

    [[nodiscard]] float ParagraphGap() const { return 6 * theme_.scale; }

    [[nodiscard]] float ParagraphHeight(const Text& text) const {
        return static_cast<float>(LinesOf(text).size()) * SizeOf(text) * kLineSpacing +
               ParagraphGap() + 2 * PaddingOf(text).y;
    }

    // Returns the x offset at which `shown_texts_[i]` continues the line before it, or 0 if it
    // starts a line of its own.
    [[nodiscard]] float IndentOf(std::size_t i) const {
        if (i == 0 || !shown_texts_[i].continues_line || !view_.shows_controls) return 0;
        const auto width = [&](const Text& text, const std::string& line) {
            return WindowCanvas(view_).MeasureText(line, {{}, SizeOf(text), text.font}).x;
        };
        const Text& previous = shown_texts_[i - 1];
        const float indent =
            IndentOf(i - 1) + width(previous, LinesOf(previous).back()) + SizeOf(previous) / 2;
        return indent + width(shown_texts_[i], shown_texts_[i].content) <= ColumnWidth() ? indent
                                                                                         : 0;
    }

    [[nodiscard]] float TextHeight() const {
        float height = 0;
        for (std::size_t i = 0; i < shown_texts_.size(); ++i)
            height += IndentOf(i) > 0 ? 0 : ParagraphHeight(shown_texts_[i]);
        return height;
    }

    // Chooses `shown_texts_`. Returns the height that the strip needs, without its padding.
    float FitTexts(float height_limit) {
        const float controls_height = choices_height_ + FooterHeight();
        shown_texts_ = content_.texts;
        float permanent_height = controls_height + TextHeight();
        for (const Text& text : content_.texts)
            permanent_height -= text.is_transient ? ParagraphHeight(text) : 0;
        if (narration_.state != State::kTask || permanent_height > height_limit || scrolls_)
            return TextHeight() + controls_height;
        // The reminder comes unasked, and so must not displace what the student is reading.
        const float reminder_height = (IsNarrow() ? 2.0F : 1.0F) * theme_.font_size.title *
                                      font_scale_ * kMinorFontScale * kLineSpacing;
        const float available_height = Clamp(permanent_height + reminder_height + ParagraphGap(),
                                             area_.height(), height_limit);
        while (TextHeight() + controls_height > available_height + 1) {
            const auto evicted_text =
                std::ranges::max_element(shown_texts_, {}, &Text::eviction_priority);
            if (evicted_text == shown_texts_.end() || evicted_text->eviction_priority == 0)
                return TextHeight() + controls_height;
            shown_texts_.erase(evicted_text);
        }
        return available_height;
    }

    // Returns whether the main button has a row of its own, with the links in further rows.
    [[nodiscard]] bool StacksFooter() const {
        return scrolls_ && area_.width() < 760 * theme_.scale;
    }

    // Returns whether the strip is a column beside the stage, where each link needs its own row.
    // It leaves Play and the steps to the playback bar.
    [[nodiscard]] bool IsColumn() const {
        return !scrolls_ && !view_.InLessonOrSlide() && view_.ui.layout.caption.min.x > 0;
    }

    // Returns 0 unless Play and the steps have a row above the other links. That does not depend on
    // the links that come and go during a task, so that the illustration stays where it is.
    [[nodiscard]] float PlaybackRowHeight() const {
        const bool has_row = !scrolls_ && area_.width() < 810 * theme_.scale &&
                             std::ranges::any_of(content_.links, &PageLink::is_playback);
        return has_row ? kLinkRowHeight * theme_.scale : 0;
    }

    [[nodiscard]] float FooterHeight() const {
        if (!view_.shows_controls) return 0;
        if (!IsColumn()) return 38 * theme_.scale + PlaybackRowHeight();
        const auto rows = std::ranges::count(content_.links, false, &PageLink::is_playback);
        return (38 + static_cast<float>(rows) * kLinkRowHeight) * theme_.scale;
    }

    // Draws the prompt of an action without a mark in the picture, such as a client request, as the
    // button that performs it. `at` is its top at the alignment of `style`.
    void DrawActionButton(const Text& text, const TextStyle& style, Vec2 at) {
        const std::vector<std::string> lines = LinesOf(text);
        const Vec2 padding = PaddingOf(text);
        Vec2 size{0, ParagraphHeight(text) - ParagraphGap()};
        for (const std::string& line : lines)
            size.x = std::max(size.x, canvas_->MeasureText(line, style).x + 2 * padding.x);
        at.x -= size.x * AlignFraction(style.align);
        const Rect box{at, at + size};
        if (InvisibleButtonAt("###action-button", box, text.content)) AdvanceNarration(view_);
        if (ImGui::IsItemHovered()) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        FramedRect(*canvas_, box, theme_.corner_radius_large,
                   ImGui::IsItemHovered() ? theme_.hover_fill : theme_.accent_soft,
                   {theme_.accent, theme_.normal_stroke});
        at = at + padding + Vec2{0, style.size * kLineSpacing / 2};
        for (const std::string& line : lines) {
            canvas_->Text(at, line, {style.color, style.size, style.font});
            at.y += style.size * kLineSpacing;
        }
        DrawPointerArrow(*canvas_, theme_, box.max - Vec2{8, 16} * theme_.scale, theme_.accent);
    }

    // Draws the texts and returns the bottom y.
    float DrawTexts(float top) {
        const Align align = view_.shows_controls ? Align::kLeft : Align::kCenter;
        const float left = area_.center().x + ColumnWidth() * (AlignFraction(align) - 0.5F);
        for (std::size_t i = 0; i < shown_texts_.size(); ++i) {
            const Text& text = shown_texts_[i];
            const float x = left + IndentOf(i);
            if (x > left) top -= ParagraphHeight(text);
            const TextStyle style{text.color, SizeOf(text), text.font, align};
            if (text.is_action && view_.ViewState<ActionMarks>().marks.empty()) {
                DrawActionButton(text, style, {x, top});
                top += ParagraphHeight(text);
                continue;
            }
            const float pitch = style.size * kLineSpacing;
            const std::vector<std::string> lines = LinesOf(text);
            if (!text.on_click)
                DrawLinesWithTerms(view_, *canvas_, lines, {x, top + pitch / 2}, pitch, style);
            for (const std::string& line : lines) {
                if (text.on_click &&
                    TextLink(view_, ("###link-" + line).c_str(), line, {x, top + pitch / 2}, style)
                        .clicked)
                    text.on_click(view_);
                top += pitch;
            }
            top += ParagraphGap();
        }
        return top;
    }

    // Returns whether keys are named on the controls. A phone has no keyboard.
    [[nodiscard]] bool ShowsKeyHints() const {
        return view_.shows_controls && !view_.ui.is_touch_input && !IsNarrow();
    }

    [[nodiscard]] ChoiceStyle StyleOfChoices() const {
        return {.area = area_,
                .text_width = ColumnWidth(),
                .font_size = theme_.font_size.title * font_scale_,
                .shows_keys = ShowsKeyHints()};
    }

    // If the controls need further rows, it extends `area_` downwards.
    void DrawFooter(Rect footer) {
        if (!view_.shows_controls) return;
        const TextStyle link_style{theme_.text_muted,
                                   view_.InLessonOrSlide() && !IsOnPhone() ? theme_.font_size.large
                                                                           : theme_.font_size.body,
                                   FontKind::kSemiBold};
        std::vector<PageLink> links = content_.links;
        if (IsColumn()) {
            for (const PageLink& link : std::exchange(links, {})) {
                if (link.is_playback) continue;
                DrawRightEnd({link}, {footer.max.x, footer.min.y + link_style.size / 2},
                             footer.min.x, link_style);
                footer.min.y += kLinkRowHeight * theme_.scale;
            }
        } else if (const float height = PlaybackRowHeight(); height > 0) {
            std::vector<PageLink> playback_links = links;
            std::erase_if(playback_links, [](const PageLink& link) { return !link.is_playback; });
            std::erase_if(links, [](const PageLink& link) { return link.is_playback; });
            DrawRightEnd(playback_links, {footer.max.x, footer.min.y + height / 2}, footer.min.x,
                         link_style);
            footer.min.y += height;
        }
        float y = footer.center().y;
        if (StacksFooter() && !content_.main_label.empty()) {
            DrawNext(footer, link_style.size);
            y += footer.height();
        }
        Rect free_area = footer;  // The space between the links at both ends.
        if (!content_.back_label.empty()) {
            const std::string back_label = "◀ " + content_.back_label;
            if (TextLink(view_, "###tell-back", back_label, {footer.min.x, y}, link_style).clicked)
                view_.PostIntent(PageRequest{Navigation::kBack});
            free_area.min.x +=
                canvas_->MeasureText(back_label, link_style).x + theme_.spacing.medium;
        }
        // A phone has no room for this link at the right end.
        if (narration_.in_side_run && IsNarrow() && !scrolls_) {
            const LinkResult link = TextLink(view_, "###tell-sandbox", view_.Say(_("Panels")),
                                             {footer.min.x, y}, link_style);
            if (link.clicked) view_.PostIntent(ShowAllPanels{});
            free_area.min.x += link.width + theme_.spacing.medium;
        }
        const Vec2 end = DrawRightEnd(links, {footer.max.x, y}, free_area.min.x, link_style);
        if (free_area != footer || end.x < footer.max.x)
            area_.max.y = std::max(area_.max.y, end.y + link_style.size / 2);
        if (StacksFooter()) return;
        free_area.max.x = end.x - theme_.spacing.medium;
        if (!content_.main_label.empty()) return DrawNext(free_area, link_style.size);
        if (!view_.subject.asks_for_target) return;
        const char* const instruction =
            view_.Say(ShowsKeyHints() ? _("Click your answer in the picture, or use Tab and Enter.")
                                      : _("Select your answer in the picture."));
        const float half_width = canvas_->MeasureText(instruction, link_style).x / 2;
        if (2 * half_width > free_area.width()) return;
        canvas_->Text(
            {Clamp(area_.center().x, free_area.min.x + half_width, free_area.max.x - half_width),
             y},
            instruction, {theme_.text_muted, link_style.size, FontKind::kRegular, Align::kCenter});
    }

    // Draws the main button, as close to the center of the strip as `free_area` allows.
    void DrawNext(const Rect& free_area, float font_size) {
        const std::string& label = content_.main_label;
        TextStyle style{theme_.text_on_accent, font_size, FontKind::kSemiBold, Align::kCenter};
        const float label_width = canvas_->MeasureText(label, style).x;
        const float preferred_half =
            std::max(label_width / 2 + theme_.spacing.large, 80 * theme_.scale);
        const float half_width =
            std::min(preferred_half, std::max(free_area.width() / 2, 30 * theme_.scale));
        const float x = std::max(std::min(area_.center().x, free_area.max.x - half_width),
                                 free_area.min.x + half_width);
        const Rect button{{x - half_width, free_area.min.y}, {x + half_width, free_area.max.y}};
        style.size *= std::min((button.width() - 2 * theme_.spacing.small) / label_width, 1.0F);
        const bool returns = narration_.in_side_run;
        if (InvisibleButtonAt(returns ? "###tell-return" : "###tell-on", button, label))
            returns ? ReturnToOrigin(view_) : AdvanceNarration(view_);
        canvas_->FillRect(button, theme_.corner_radius, theme_.accent);
        if (ImGui::IsItemHovered()) {
            canvas_->StrokeRect(button, theme_.corner_radius, {theme_.text, theme_.normal_stroke});
        }
        canvas_->Text(button.center(), label, style);
        if (free_area.max.x - button.max.x < 64 * theme_.scale || !ShowsKeyHints()) return;
        canvas_->Text({button.max.x + theme_.spacing.medium, free_area.center().y},
                      returns ? "Esc" : view_.Say(_("Space")),
                      {theme_.text_muted, theme_.font_size.small});
    }

    [[nodiscard]] float LinkGap() const {
        return IsNarrow() ? theme_.spacing.large : theme_.spacing.huge;
    }

    // Draws the links at the right end. With large text, a link that would pass `min_x` starts
    // another row. Returns the left end of the last link.
    Vec2 DrawRightEnd(const std::vector<PageLink>& links, Vec2 end, float min_x,
                      const TextStyle& style) {
        Vec2 left = end;
        for (const PageLink& link : links) {
            const char* const text = view_.Say(link.label);
            const float width = canvas_->MeasureText(text, style).x;
            if (scrolls_ && end.x - width < min_x) {
                end = {area_.max.x, end.y + 1.6F * style.size};
                min_x = area_.min.x;
            }
            left = end - Vec2{width, 0};
            end.x = left.x - LinkGap();
            if (TextLink(view_, link.id, text, left, style).clicked) Follow(view_, link);
        }
        return left;
    }

    const View& view_;
    const Theme& theme_;
    const Narration& narration_;
    Rect area_;  // Without the padding.
    const bool scrolls_;
    const PageContent content_;
    std::vector<Text> shown_texts_{};  // Those of `content_` for which there is room.
    float font_scale_ = 1;             // The main text's font size relative to the title size.
    float choices_height_ = 0;
    Canvas* canvas_ = nullptr;  // Set only during `Draw`.
};

void DrawLargeTextLesson(const View& view, const LargeTextLayout& layout) {
    DrawIllustration(WithTheme(view, PictureTheme(view)), layout.picture, layout.picture.max.y);
    NarrationStrip(view, layout.text, layout.text.height()).Draw();
    DrawScrubber(view, {{layout.picture.min.x, layout.picture.max.y - ScrubberHalfHeight(view)},
                        layout.picture.max});
    DrawTopBar(view, layout.title_bar);
}

}  // namespace

float NarrationHeight(const View& view) {
    const Narration& narration = view.app_state.narration;
    if (!narration.is_shown()) return 0;
    // Enough for two lines in a lesson's font size.
    const float text_height =
        (narration.state == State::kInactive ? 128.0F : 150.0F) * view.theme.scale;
    const float window_height = ImGui::GetIO().DisplaySize.y;
    const bool has_choices = !ChoicesOf(narration, false).empty();
    // A row of choices needs room of its own, or the font would shrink to make it fit.
    const float height =
        has_choices ? std::max(text_height, std::min(208 * view.theme.scale, window_height / 3))
                    : text_height;
    // Large text scrolls, so it can leave room for the cluster.
    return UsesLargeText(view) ? std::min(height, 0.3F * window_height) : height;
}

void DrawNarration(const View& view, const Rect& area) {
    if (!view.app_state.narration.in_side_run || view.InLessonOrSlide())
        return NarrationStrip(view, area, area.height()).Draw();
    const Theme& theme = view.theme;
    const Rect row{{area.min.x, area.max.y - std::min(38 * theme.scale, area.height() / 3)},
                   area.max};
    DrawStepCaption(view, {area.min, {area.max.x, row.min.y}});
    BeginPanel("###telling", row, theme.panel_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const char* const text = view.Say(ReturnLabel(view));
    const float text_width = canvas.MeasureText(text, {theme.text, theme.font_size.body}).x;
    const Vec2 half{std::min(text_width / 2 + 2 * theme.spacing.large, row.width() / 2),
                    row.height() / 2 - theme.spacing.hairline};
    if (TextButton(view, "###tell-return", text, {row.center() - half, row.center() + half},
                   {.primary = true}))
        ReturnToOrigin(view);
    EndPanel();
}

void DrawLesson(const View& view, Vec2 screen) {
    if (HtmlLayoutOf(view) == HtmlLayout::kLesson) {
        view.ViewState<LessonLayout>() = {{{}, screen}};
        DrawLessonPicture(WithTheme(view, PictureTheme(view)), {{}, screen}, screen.y);
        return;
    }
    if (const auto layout = LayOutLargeText(view)) return DrawLargeTextLesson(view, *layout);
    // The page around a bare view has its own title.
    const float bar_height = IsEmbedded(view.ui) ? 0 : TopBarHeight(screen, view.theme.scale);
    const bool narrow = IsPhoneWidth(screen.x, view.theme.scale);
    // Most pages fit this height, so the illustration rarely moves. A video has no row of buttons.
    const float preferred_height = (!view.shows_controls ? 164.0F
                                    : narrow             ? 284.0F
                                                         : 232.0F * LessonMagnification(view)) *
                                   view.theme.scale;
    const float usual_height = Clamp(preferred_height, screen.y * (narrow ? 0.32F : 0.28F),
                                     screen.y * (narrow ? 0.46F : 0.38F));
    const float max_height = screen.y * (narrow ? 0.58F : view.shows_controls ? 0.54F : 0.5F);
    // The illustration also stays in place while it plays, and when a task has been completed.
    const State state = view.app_state.narration.state;
    const float previous_picture_bottom = view.ViewState<LessonLayout>().illustration_area.max.y;
    const bool keeps_height = (state == State::kAnimating || state == State::kTaskDone ||
                               view.app_state.scrubber.is_rewound) &&
                              view.shows_controls && previous_picture_bottom > 0;
    // Keeps the picture clear of the scrubber.
    const float gap = std::round(ScrubberHalfHeight(view) / 2);
    const float height =
        keeps_height ? Clamp(screen.y - previous_picture_bottom - gap, usual_height, max_height)
                     : usual_height;
    NarrationStrip strip(view, {{0, screen.y - height}, screen}, max_height);
    Rect illustration_area{{0, bar_height}, {screen.x, strip.bounds().min.y - gap}};
    if (view.ui.bare_layout) {
        // A video player's controls would cover text at the bottom.
        strip.MoveTo(bar_height);
        illustration_area = {{0, strip.bounds().max.y}, screen};
    }
    ImguiCanvas canvas = WindowCanvas(view);
    if (gap > 0)
        canvas.FillRect({{0, illustration_area.max.y}, strip.bounds().max}, 0,
                        view.theme.stage_fill);
    DrawIllustration(view, illustration_area,
                     view.ui.bare_layout ? screen.y : screen.y - usual_height - gap);
    strip.Draw();
    DrawScrubber(view, strip.bounds());
    // Last, so that Tab reaches the page before the top bar.
    if (bar_height > 0) DrawTopBar(view, {{0, 0}, {screen.x, bar_height}});
}

}  // namespace render::views
