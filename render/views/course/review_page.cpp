// The Review page: a card for each rule of the course, with links to its lesson and its exercise.

#include "render/views/course/review_page.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "raft/sim/script/script.h"
#include "render/views/course/lesson.h"
#include "render/views/shapes.h"

namespace render::views {

namespace {

// Writes paragraphs from top to bottom; only measures if `canvas` is null.
struct CardText {
    const UiContext& ui_context;
    Canvas* canvas;
    Vec2 cursor;
    float width;

    void Write(const std::string& text, const TextStyle& style) {
        for (const std::string_view line :
             WrapLines(FontOf(ui_context.fonts, style.font), style.size, text, width)) {
            if (canvas != nullptr) canvas->Text(cursor + Vec2{0, style.size * 0.6F}, line, style);
            cursor.y += style.size * 1.15F;
        }
        cursor.y += ui_context.theme.spacing.tight;
    }
};

void DrawCardPicture(const Theme& theme, Canvas& canvas, const DisplayList* picture,
                     const Rect& box) {
    // Figures are drawn for a white background.
    FramedRect(canvas, box, theme.corner_radius, {255, 255, 255, 255},
               {theme.border, theme.thin_stroke});
    if (picture == nullptr) return;
    const Rect picture_bounds = picture->Bounds();
    const Rect inner = box.Inset(theme.spacing.small);
    const float scale =
        std::min(inner.width() / picture_bounds.width(), inner.height() / picture_bounds.height());
    if (scale > 0) picture->DrawOn(canvas, inner.center() - picture_bounds.center() * scale, scale);
}

struct ReviewPage {
    std::vector<std::string> cache_key{};  // Rules, mistakes and language.
    std::vector<ReviewCard> cards{};
    bool export_requested = false;  // The current notice is about this page's export.
};

void LeaveFor(const View& view, std::string_view prefix, std::string_view id) {
    view.PostIntent(OpenScenario{std::string(prefix).append(id)});
    view.ui.Open(Page::kSession);
}

void DrawCardLinks(const View& view, const ReviewCard& card, Vec2 at) {
    const Theme& theme = view.theme;
    const TextStyle style{theme.accent, theme.font_size.body, FontKind::kSemiBold};
    const LinkResult lesson_link =
        TextLink(view, "###see", view.Say(_("Open the lesson")), at, style);
    if (lesson_link.clicked) LeaveFor(view, raft::course::kRuleLessonPrefix, card.rule_card->id);
    at.x += lesson_link.width + theme.spacing.large;
    const LinkResult practice_link = TextLink(view, "###build", view.Say(_("Practice")), at, style);
    if (practice_link.clicked) LeaveFor(view, raft::course::kRulePuzzlePrefix, card.rule_card->id);
    at.x += practice_link.width + theme.spacing.medium;
    if (!card.schedule) return;
    const raft::course::Day days_until_due =
        card.schedule->due_day - std::min(card.schedule->due_day, view.ui.today);
    const MsgId due_text = days_until_due == 0   ? _("due now")
                           : days_until_due == 1 ? _("due tomorrow")
                                                 : _("due in {n} days");
    WindowCanvas(view).Text(at,
                            view.translator.Say(due_text, {{"n", std::to_string(days_until_due)}}),
                            {theme.text_muted, theme.font_size.small});
}

void DrawReviewCards(const View& view, ReviewPage& page, const Rect& area) {
    const Theme& theme = view.theme;
    BeginPanel("###cards", area, theme.panel_fill, true);
    const auto key_direction = [](ImGuiKey down, ImGuiKey up) {
        return static_cast<float>(ImGui::IsKeyPressed(down) - ImGui::IsKeyPressed(up));
    };
    const float scroll_pages = key_direction(ImGuiKey_PageDown, ImGuiKey_PageUp) * 0.9F +
                               key_direction(ImGuiKey_DownArrow, ImGuiKey_UpArrow) * 0.15F;
    if (scroll_pages != 0) ImGui::SetScrollY(ImGui::GetScrollY() + scroll_pages * area.height());
    ImguiCanvas canvas = WindowCanvas(view);
    const float width = area.width() - ImGui::GetStyle().ScrollbarSize - theme.spacing.small;
    Vec2 at = FromImgui(ImGui::GetCursorScreenPos());
    bool rendered_figure = false;  // A figure needs a simulation, so render at most one per frame.
    for (ReviewCard& card : page.cards) {
        const float card_height = DrawReviewCard(view, nullptr, card, view.ui.language, at, width);
        const float links_height = card.rule_card != nullptr ? theme.font_size.body * 2.2F : 0;
        if (at.y < area.max.y && at.y + card_height + links_height > area.min.y) {
            if (card.rule_card != nullptr && card.figure == nullptr &&
                !std::exchange(rendered_figure, true)) {
                card.figure =
                    view.app_state.render_figure({.rule_id = card.rule_card->id}).display_list;
                view.ui.needs_another_frame = card.figure != nullptr;
            }
            DrawReviewCard(view, &canvas, card, view.ui.language, at, width);
            ImGui::PushID(static_cast<int>(&card - page.cards.data()));
            if (card.rule_card != nullptr)
                DrawCardLinks(view, card, at + Vec2{0, card_height + theme.font_size.body * 0.5F});
            ImGui::PopID();
        }
        at.y += card_height + links_height;
    }
    ImGui::SetCursorScreenPos(ToImgui(at));
    ImGui::Dummy({1, 1});
    EndPanel();
}

// Draws the practice button, the name field and the export buttons. Returns the bottom y.
float DrawReviewTools(const View& view, ReviewPage& page, Vec2 at, float width) {
    const Theme& theme = view.theme;
    const float gap = theme.spacing.small;
    const float button_height = 34 * theme.scale;
    const bool narrow = IsNarrow({at, at + Vec2{width, 0}}, theme);
    const std::string question = NextReviewQuestion(view.ui);
    const float button_width = narrow ? width : width * 0.3F;
    if (TextButton(view, "###due",
                   view.Say(question.empty() ? _("Nothing is due today") : _("Practice due cards")),
                   {at, at + Vec2{button_width, button_height}},
                   {.primary = !question.empty(), .enabled = !question.empty()})) {
        view.PostIntent(OpenScenario{question});
        view.ui.Open(Page::kSession);
    }
    float right = at.x + width;
    at = at + (narrow ? Vec2{0, button_height + gap} : Vec2{width * 0.45F, 0});
    const auto save = [&](const char* id, const MsgId& label, const char* extension) {
        const Rect box{{right - 92 * theme.scale, at.y}, {right, at.y + button_height}};
        right = box.min.x - gap;
        if (!TextButton(view, id, view.Say(label), box)) return;
        view.PostIntent(SaveFigure{{.is_review_page = true}, "review", {extension}});
        page.export_requested = true;
    };
    save("###svg", _("Save SVG"), ".svg");
    if (view.app_state.can_write_pdf) save("###pdf", _("Save PDF"), ".pdf");
    const FontScope font(view, FontKind::kRegular, theme.font_size.small);
    PositionNextField({at, {right, at.y + button_height}}, theme.font_size.small, gap);
    ImGui::InputTextWithHint("###student", view.Say(_("Your name (optional)")),
                             view.ui.student_name.data(), view.ui.student_name.size());
    ImGui::PopStyleVar();
    return at.y + button_height + gap;
}

}  // namespace

std::vector<ReviewCard> ReviewCards(const raft::course::ReviewState& review_state,
                                    std::span<const Scenario> scenarios) {
    std::vector<ReviewCard> cards;
    for (const Scenario& lesson : scenarios) {
        for (const raft::course::RuleCard& rule : raft::course::RuleCards()) {
            if (rule.lesson_number != lesson.lesson_number) continue;
            cards.push_back({&rule, review_state.ScheduleOf(rule)});
        }
        const auto in_lesson = [&](const std::string& line) {
            return line.starts_with(lesson.lesson_number + " ");
        };
        if (std::ranges::none_of(review_state.mistake_lines, in_lesson)) continue;
        const auto script = std::get<raft::sim::Script>(raft::sim::ParseScript(lesson.script_text));
        for (auto& refuted : review_state.RefutedBeliefsIn(lesson.lesson_number, script))
            cards.push_back({.misconception = std::move(refuted)});
    }
    return cards;
}

float DrawReviewCard(const UiContext& ui_context, Canvas* canvas, const ReviewCard& card,
                     Language language, Vec2 corner, float width) {
    const Theme& theme = ui_context.theme;
    const float gap = theme.spacing.medium;
    const bool is_export = ui_context.export_canvas != nullptr;
    const float font_size = is_export ? theme.font_size.small : theme.font_size.body;
    if (card.rule_card == nullptr) {
        CardText text{ui_context, canvas, corner + Vec2{gap, 0}, width - gap};
        text.Write(card.misconception.question.In(language), {theme.text_muted, font_size});
        const MsgId mistake_format = card.misconception.is_missed_choice
                                         ? _("You did not select: {answer}")
                                         : _("Your answer: {answer}");
        text.Write(raft::FormatText(mistake_format, {{"answer", card.misconception.wrong_answer}})
                       .In(language),
                   {theme.text, font_size, FontKind::kSemiBold});
        text.Write(raft::FormatText(_("Right answer: {answer}"),
                                    {{"answer", card.misconception.correct_answer}})
                       .In(language),
                   {theme.success, font_size, FontKind::kSemiBold});
        text.Write(
            raft::FormatText(_("Explanation: {then}"), {{"then", card.misconception.refutation}})
                .In(language),
            {theme.text, font_size});
        if (canvas != nullptr)
            canvas->FillRect({corner, {corner.x + 2 * theme.normal_stroke, text.cursor.y}}, 0,
                             theme.alarm);
        return text.cursor.y - corner.y + gap;
    }
    const raft::course::RuleCard& rule = *card.rule_card;
    const bool is_stacked = width < 560 * theme.scale;
    const float picture_width = is_stacked ? width : width * 0.36F;
    CardText text{ui_context, canvas, corner + Vec2{0, gap},
                  is_stacked ? width : width - picture_width - gap};
    // Exams in any language use the paper's English names.
    const std::string name = rule.name.In(language);
    text.Write(language == Language::kEnglish ? name : name + " · " + rule.name.english(),
               {theme.accent, font_size * 1.15F, FontKind::kSemiBold});
    text.Write(rule.rule.In(language), {theme.text, font_size * 1.1F, FontKind::kSemiBold});
    text.Write(rule.rationale.In(language), {theme.text, font_size});
    const std::uint32_t streak = card.schedule ? card.schedule->streak : 0;
    const MsgId source = streak > 0 ? _("Lesson {n} · {section} · correct in a row: {right}")
                                    : _("Lesson {n} · {section}");
    text.Write(raft::FormatText(source, {{"n", rule.lesson_number},
                                         {"section", CitationText(rule.paper_section, language)},
                                         {"right", streak}})
                   .In(language),
               {theme.text_muted, font_size * 0.9F});
    const Vec2 top{corner.x + width - picture_width, is_stacked ? text.cursor.y : corner.y + gap};
    const Rect box{
        top, top + Vec2{picture_width, picture_width * (rule.view_id == "ring" ? 0.72F : 0.56F)}};
    if (canvas != nullptr) {
        canvas->Line(corner, corner + Vec2{width, 0}, {theme.border, theme.thin_stroke});
        DrawCardPicture(theme, *canvas, card.figure.get(), box);
    }
    return std::max(text.cursor.y, box.max.y) - corner.y + theme.spacing.small;
}

std::string NextReviewQuestion(const UiState& ui, const raft::course::RuleCard* previous) {
    // The cards are elements of one array, in course order.
    std::vector<const raft::course::RuleCard*> cards = ui.review_state.Due(ui.today);
    std::erase_if(cards, [&](const auto* card) { return previous != nullptr && card <= previous; });
    return cards.empty()
               ? ""
               : std::string(raft::course::kRulePuzzlePrefix) + std::ranges::min(cards)->id;
}

raft::LocalizedText ReviewSummary(const UiState& ui) {
    const auto cards = raft::course::RuleCards();
    const auto studied_count = std::ranges::count_if(
        cards, [&](const auto& card) { return ui.review_state.ScheduleOf(card).has_value(); });
    return raft::FormatText(_("{met} of {all} rules studied, {due} due for practice"),
                            {{"met", studied_count},
                             {"all", cards.size()},
                             {"due", ui.review_state.Due(ui.today).size()}});
}

void DrawReviewPage(const View& view, Vec2 screen) {
    const Theme& theme = view.theme;
    UiState& ui = view.ui;
    auto& page = view.SessionViewState<ReviewPage>();
    std::vector<std::string> cache_key = ui.review_state.schedule_lines;
    cache_key.insert(cache_key.end(), ui.review_state.mistake_lines.begin(),
                     ui.review_state.mistake_lines.end());
    cache_key.emplace_back(raft::CodeOf(ui.language));
    if (cache_key != page.cache_key)
        page = {cache_key, ReviewCards(ui.review_state, view.app_state.scenarios)};

    const float width = std::min(screen.x - 2 * theme.spacing.large, 960 * theme.scale);
    ImguiCanvas canvas = WindowCanvas(view);
    CardText text{view, &canvas, {(screen.x - width) / 2, theme.spacing.large}, width};
    const TextStyle link_style{theme.text_muted, theme.font_size.body, FontKind::kSemiBold};
    const char* const back_label = view.Say(_("Back to the course"));
    if (TextLink(view, "###lessons", back_label,
                 text.cursor + Vec2{width - canvas.MeasureText(back_label, link_style).x,
                                    theme.font_size.title * 0.8F},
                 link_style)
            .clicked) {
        ui.Open(Page::kStart);
        page.export_requested = false;
    }
    text.Write(view.Say(_("Review")),
               {theme.text, theme.font_size.title * 1.3F, FontKind::kSemiBold});
    text.Write(ReviewSummary(ui).In(ui.language), {theme.text_muted, theme.font_size.body});
    // Each recorded mistake that still matches a question has a card without a rule.
    const auto listed_mistake_count =
        std::ranges::count(page.cards, nullptr, &ReviewCard::rule_card);
    if (std::ssize(ui.review_state.mistake_lines) > listed_mistake_count) {
        text.Write(view.Say(_("Some of your past mistakes are not listed because their questions "
                              "have changed. They remain in your settings.")),
                   {theme.text_muted, theme.font_size.small});
    }
    text.cursor.y = DrawReviewTools(view, page, text.cursor + Vec2{0, theme.spacing.tight}, width);
    const Notice& notice = view.app_state.notice;
    if (page.export_requested && notice.is_user_response)
        text.Write(
            notice.text.In(ui.language),
            {notice.tone == Tone::kBad ? theme.alarm : theme.success, theme.font_size.small});
    if (text.cursor.y < screen.y)
        DrawReviewCards(view, page, {text.cursor, {text.cursor.x + width, screen.y}});
}

}  // namespace render::views
