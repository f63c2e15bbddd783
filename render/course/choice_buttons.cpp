// Lays out and draws the choices of a question, and marks them once it is answered.
#include "render/course/choice_buttons.h"

#include <algorithm>
#include <cstdlib>

#include "raft/base/text.h"
#include "render/actions/context_menu.h"
#include "render/actions/narration_actions.h"
#include "render/course/page_content.h"
#include "render/picture/parts/log_row.h"
#include "render/picture/parts/shapes.h"

namespace render::views {

namespace {

constexpr std::size_t kManyChoices = 7;

// Lays out and draws the choices as a grid of equal buttons.
class ChoiceButtons {
  public:
    ChoiceButtons(const View& view, const std::vector<Narration::Choice>& choices,
                  const ChoiceStyle& style)
        : view_(view),
          theme_(view.theme),
          narration_(view.app_state.narration),
          choices_(choices),
          style_(style),
          choice_columns_(ChoiceColumns()),
          choice_height_(ChoiceHeight()) {}

    [[nodiscard]] float Height() const {
        return static_cast<float>(ChoiceRows()) * (choice_height_ + theme_.spacing.small);
    }

    void Draw(Canvas& canvas, float top) {
        canvas_ = &canvas;
        const Vec2 size{ChoiceWidth(), choice_height_};
        const Vec2 pitch = size + Vec2{theme_.spacing.medium, theme_.spacing.small};
        const std::vector<int> digits = DigitsFor(choices_);
        const float left = style_.area.center().x - ChoicesWidth() / 2;
        for (std::size_t i = 0; i < choices_.size(); ++i) {
            const Narration::Choice& choice = choices_[i];
            const std::size_t row = i / choice_columns_;
            const Vec2 corner{left + pitch.x * static_cast<float>(i % choice_columns_),
                              top + pitch.y * static_cast<float>(row)};
            const Rect box{corner, corner + size};
            if (!OffersChoices(narration_)) {
                DrawJudged(choice, box);
                continue;
            }
            const std::string id = "###choice-" + std::to_string(i + 1);
            const bool clicked = InvisibleButtonAt(id.c_str(), box, choice.text.english());
            NameAction(choice.is_selected ? "on" : std::to_string(narration_.page));
            const bool hovered = ImGui::IsItemHovered();
            FramedRect(*canvas_, box, theme_.corner_radius,
                       hovered ? theme_.hover_fill : theme_.button_fill,
                       {hovered ? theme_.accent : theme_.border, theme_.normal_stroke});
            if (IsCurrentSetting(view_, choice) || choice.is_selected)
                DrawRowHighlight(*canvas_, theme_, box, theme_.corner_radius, true);
            if (narration_.is_multi_select) DrawCheckBox(choice.is_selected, box);
            const Color text_color = choice.was_chosen ? theme_.text_muted : theme_.text;
            DrawChoice(choice, box, text_color);
            DrawKey(digits[i], box);
            if (clicked && !narration_.solution_step) PickChoice(view_, i);
        }
    }

  private:
    [[nodiscard]] float SizeOf(const PageText& text) const {
        return style_.font_size * text.size_factor;
    }

    // Returns whether every choice fits on one line if `columns` of them share a row.
    [[nodiscard]] bool ChoicesFitIn(std::size_t columns) const {
        const float width = style_.area.width() / static_cast<float>(columns) - 64 * theme_.scale;
        const TextStyle style{{}, style_.font_size * kMinorFontScale, FontKind::kSemiBold};
        return std::ranges::none_of(choices_, [&](const Narration::Choice& choice) {
            const std::string text = view_.translator.Say(choice.text);
            return !choice.detail.empty() || IsLogChoice(text) ||
                   WindowCanvas(view_).MeasureText(text, style).x > width;
        });
    }

    // Returns how many choices share a row. On a phone, each further row shrinks the illustration.
    [[nodiscard]] std::size_t ChoiceColumns() const {
        const std::size_t count = std::max<std::size_t>(choices_.size(), 1);
        // Many choices fit neither in one row nor in one column, so they share a few rows evenly.
        constexpr float kWidthMin = 160;
        const auto columns_max =
            static_cast<std::size_t>(std::max(ChoicesWidth() / (kWidthMin * theme_.scale), 1.0F));
        if (count >= kManyChoices && columns_max > 2 && !ChoicesFitIn(count)) {
            const std::size_t rows = (count + columns_max - 1) / columns_max;
            return (count + rows - 1) / rows;
        }
        if (!IsPhoneWidth(style_.area.width(), theme_.scale) || ChoicesFitIn(count)) return count;
        return count > 2 && ChoicesFitIn(2) ? 2 : 1;
    }

    [[nodiscard]] std::size_t ChoiceRows() const {
        return (choices_.size() + choice_columns_ - 1) / choice_columns_;
    }

    // The width of the row of choices.
    [[nodiscard]] float ChoicesWidth() const {
        return choices_.size() > 3 ? std::min(style_.area.width(), style_.text_width * 1180 / 960)
                                   : style_.text_width;
    }

    [[nodiscard]] float ChoiceWidth() const {
        const auto count = static_cast<float>(choice_columns_);
        return (ChoicesWidth() - theme_.spacing.medium * (count - 1)) / count;
    }

    // Returns the wrapped label of a choice, followed by its detail in a smaller font.
    [[nodiscard]] std::vector<PageText> ChoiceLines(const Narration::Choice& choice) const {
        // The margins hold the key cap and the check mark.
        const float margin = 26 * theme_.scale;
        const float width = std::max(ChoiceWidth() - 2 * margin, theme_.font_size.title);
        const auto say = [&](const raft::LocalizedText& text) {
            return ForPointingDevice(view_, view_.translator.Say(text));
        };
        const PageText parts[] = {
            {say(choice.text), theme_.text, kMinorFontScale},
            {say(choice.detail), theme_.text_muted, 0.72F, FontKind::kRegular}};
        std::vector<PageText> lines;
        for (const PageText& part : parts) {
            if (part.content.empty()) continue;
            for (const std::string_view line :
                 WrapLines(FontOf(view_.fonts, part.font), SizeOf(part), part.content, width))
                lines.push_back({std::string(line), part.color, part.size_factor, part.font});
        }
        return lines;
    }

    [[nodiscard]] float HeightOf(const std::vector<PageText>& lines) const {
        float height = 0;
        for (const PageText& line : lines) height += SizeOf(line);
        return height;
    }

    // Returns the height of the tallest choice, which all of them get.
    [[nodiscard]] float ChoiceHeight() const {
        float height =
            (OffersChoices(narration_) && ChoiceRows() == 1 ? 46.0F : 36.0F) * theme_.scale;
        // Their text needs the room more than a mouse needs tall buttons.
        if (choices_.size() >= kManyChoices && ChoiceRows() > 2 && !view_.ui.is_touch_input)
            height = 26 * theme_.scale;
        for (const Narration::Choice& choice : choices_) {
            if (IsLogChoice(choice.text.english())) continue;  // It shrinks to one line.
            height = std::max(height, HeightOf(ChoiceLines(choice)) + theme_.spacing.medium);
        }
        return height;
    }

    void DrawCheckBox(bool checked, const Rect& box) {
        const Vec2 half{8 * theme_.scale, 8 * theme_.scale};
        const Vec2 center{box.min.x + 2 * half.x, box.center().y};
        FramedRect(*canvas_, {center - half, center + half}, theme_.corner_radius_small,
                   checked ? theme_.accent : theme_.button_fill,
                   {checked ? theme_.accent : theme_.text_muted, theme_.thin_stroke});
        if (checked) DrawIcon(*canvas_, Icon::kCheck, center, 1.5F * half.x, theme_.text_on_accent);
    }

    // Draws a choice of an answered question, marked as right, partly right or wrongly chosen.
    // Where several could be selected, the selected ones are filled, and a missed one is dashed.
    void DrawJudged(const Narration::Choice& choice, const Rect& box) {
        const bool is_marked = choice.is_correct || choice.was_chosen;
        const Color border_color = choice.is_correct        ? theme_.success
                                   : choice.is_partly_right ? theme_.text_muted
                                   : choice.was_chosen      ? theme_.alarm
                                                            : theme_.border;
        Stroke border{border_color, is_marked ? theme_.normal_stroke : theme_.thin_stroke};
        if (narration_.judged_answer.is_multi_select && choice.was_chosen) {
            canvas_->FillRect(box, theme_.corner_radius, theme_.accent_soft);
        } else if (narration_.judged_answer.is_multi_select && choice.is_correct &&
                   std::ranges::any_of(choices_, &Narration::Choice::was_chosen)) {
            border.dash_length = border.gap_length = theme_.spacing.tight;
        }
        canvas_->StrokeRect(box, theme_.corner_radius, border);
        const float icon_size = 15 * theme_.scale;
        if (is_marked) {
            const Icon icon = choice.is_correct        ? Icon::kCheck
                              : choice.is_partly_right ? Icon::kMinus
                                                       : Icon::kCross;
            DrawIcon(*canvas_, icon, {box.min.x + icon_size, box.center().y}, icon_size,
                     border_color);
        }
        DrawChoice(choice, box, is_marked ? theme_.text : theme_.text_muted);
    }

    // Draws the choice's digit as a key cap.
    void DrawKey(int digit, const Rect& box) {
        if (digit == kNoDigit || !style_.shows_keys || !view_.ui.settings.uses_single_key_shortcuts)
            return;
        const float half_size = theme_.font_size.small * 0.6F;
        const Vec2 at =
            box.max - Vec2{half_size, half_size} - Vec2{theme_.spacing.tight, theme_.spacing.tight};
        canvas_->StrokeRect({at - Vec2{half_size, half_size}, at + Vec2{half_size, half_size}},
                            theme_.corner_radius_small, {theme_.text_muted, theme_.thin_stroke});
        canvas_->Text(
            at, std::to_string(digit),
            {theme_.text_muted, theme_.font_size.tiny, FontKind::kSemiBold, Align::kCenter});
    }

    void DrawChoice(const Narration::Choice& choice, const Rect& box, Color text_color) {
        const std::string text = view_.translator.Say(choice.text);
        if (IsLogChoice(text))
            return DrawLogChoice(
                text, box,
                {text_color, theme_.font_size.large, FontKind::kSemiBold, Align::kCenter});
        const std::vector<PageText> lines = ChoiceLines(choice);
        float top = box.center().y - HeightOf(lines) / 2;
        for (const PageText& line : lines) {
            const Color color = line.font == FontKind::kRegular ? line.color : text_color;
            canvas_->Text({box.center().x, top + SizeOf(line) / 2}, line.content,
                          {color, SizeOf(line), line.font, Align::kCenter});
            top += SizeOf(line);
        }
    }

    // Draws a choice such as "No. Log: [1:x=1 2:y=2]" with the bracketed part as log cells.
    void DrawLogChoice(std::string_view text, const Rect& box, const TextStyle& style) {
        struct Cell {
            std::string label{};
            raft::Term term = 0;
        };
        const std::size_t open_bracket = text.find('[');
        const std::string_view prefix = text.substr(0, open_bracket);
        std::vector<Cell> cells;
        const auto entries = text.substr(open_bracket + 1, text.find(']') - open_bracket - 1);
        for (const std::string_view entry : raft::SplitWords(entries)) {
            const std::size_t colon = entry.find(':');
            const std::string_view command = colon == entry.npos ? "" : entry.substr(colon + 1);
            cells.push_back({std::string(command), std::strtoull(entry.data(), nullptr, 10)});
        }
        // The margins keep the log clear of the key cap.
        const float available_width = box.width() - 2 * 22 * theme_.scale;
        const auto count = static_cast<float>(std::max<std::size_t>(cells.size(), 1));
        // Shrink the text first, since the log is the answer.
        TextStyle prefix_style = style;
        while (prefix_style.size > theme_.font_size.tiny / 2 &&
               canvas_->MeasureText(prefix, prefix_style).x + count * 18 * theme_.scale >
                   available_width) {
            prefix_style.size -= 1;
        }
        const float prefix_width = canvas_->MeasureText(prefix, prefix_style).x;
        const float cell_height = std::min(box.height() * 0.84F, 38 * theme_.scale);
        const float cell_width =
            Clamp((available_width - prefix_width) / count, 6.0F, cell_height * 1.6F);
        Vec2 at = box.center() -
                  Vec2{(prefix_width + cell_width * static_cast<float>(cells.size())) / 2, 0};
        canvas_->Text(at, prefix, {prefix_style.color, prefix_style.size, prefix_style.font});
        at.x += prefix_width;
        for (const Cell& cell : cells) {
            const Rect cell_box{{at.x + 1, at.y - cell_height / 2},
                                {at.x + cell_width - 1, at.y + cell_height / 2}};
            DrawPlainEntry(*canvas_, theme_, cell.term, cell.label, cell_box);
            at.x += cell_width;
        }
    }

    const View& view_;
    const Theme& theme_;
    const Narration& narration_;
    const std::vector<Narration::Choice>& choices_;
    const ChoiceStyle& style_;
    const std::size_t choice_columns_;  // How many choices share a row.
    const float choice_height_;
    Canvas* canvas_ = nullptr;  // Set by `Draw`.
};

}  // namespace

float ChoicesHeight(const View& view, const std::vector<Narration::Choice>& choices,
                    const ChoiceStyle& style) {
    return ChoiceButtons(view, choices, style).Height();
}

void DrawChoices(const View& view, Canvas& canvas, const std::vector<Narration::Choice>& choices,
                 const ChoiceStyle& style, float top) {
    ChoiceButtons(view, choices, style).Draw(canvas, top);
}

}  // namespace render::views
