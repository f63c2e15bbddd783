// The mock exam: one question at a time without feedback, then the score and the explanations.

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/course/exam.h"
#include "render/actions/narration_actions.h"
#include "render/course/choice_buttons.h"
#include "render/course/course.h"
#include "render/picture/log_row.h"
#include "render/picture/shapes.h"
#include "render/state/html_state.h"

namespace render::views {

namespace {

using raft::course::MockExam;
using raft::course::Question;
using raft::course::ServerTable;

// ---- The exam in the student's progress ----

std::uint64_t HashOfQuestion(const Question& question) {
    std::uint64_t hash =
        raft::Fnv1a(question.text.english() + question.figure.description.english());
    for (const Question::Choice& choice : question.choices)
        hash = raft::Fnv1a(choice.text.english(), hash);
    return hash;
}

void StartNewExam(UiState& ui) {
    // The frame count differs between any two visits, but not between runs of a test.
    const auto frame = static_cast<std::uint64_t>(ImGui::GetFrameCount());
    ui.mock_exam = raft::course::MakeMockExam(std::uint64_t{ui.today} << 32U | frame);
    ui.progress.exam = {.time = ui.progress.Tick(), .seed = ui.mock_exam.seed};
}

// Takes over the exam that an earlier visit or another tab has begun, and the answers given there.
void FollowSavedExam(UiState& ui) {
    MockExam& exam = ui.mock_exam;
    const auto& saved = ui.progress.exam;
    if (saved.time == 0) return exam.questions.empty() ? StartNewExam(ui) : void();
    const bool is_new = exam.questions.empty() || exam.seed != saved.seed;
    if (is_new) exam = raft::course::MakeMockExam(saved.seed);
    for (std::size_t i = 0; i < exam.questions.size(); ++i) {
        const auto found = saved.selections.find(HashOfQuestion(exam.questions[i]));
        if (found == saved.selections.end()) continue;
        for (std::size_t choice = 0; choice < exam.selected_choices[i].size(); ++choice)
            exam.selected_choices[i][choice] = (found->second.choice_mask >> choice & 1U) != 0;
    }
    // It continues at the first question without an answer.
    while (is_new && exam.page_index + 1 < exam.questions.size() &&
           exam.IsAnswered(exam.page_index))
        exam.page_index += 1;
    if (saved.score && !std::exchange(exam.is_submitted, true))
        exam.page_index = exam.questions.size();
}

void ToggleChoice(UiState& ui, std::size_t choice) {
    MockExam& exam = ui.mock_exam;
    exam.Toggle(choice);
    std::uint64_t mask = 0;
    for (std::size_t i = 0; i < exam.selected_choices[exam.page_index].size(); ++i)
        mask |= std::uint64_t{exam.selected_choices[exam.page_index][i]} << i;
    ui.progress.exam.selections[HashOfQuestion(exam.questions[exam.page_index])] = {
        ui.progress.Tick(), mask};
}

void SubmitExam(UiState& ui) {
    MockExam& exam = ui.mock_exam;
    exam.is_submitted = true;
    exam.page_index = exam.questions.size();
    ui.progress.exam.score = exam.Score();
    ui.progress.Tick();
    // The answers count toward their topics, and mixed practice then favors the weak ones.
    for (std::size_t i = 0; i < exam.questions.size(); ++i) {
        if (!exam.IsAnswered(i)) continue;
        ui.progress.Record(std::string(kPracticePrefix) + exam.questions[i].topic,
                           HashOfQuestion(exam.questions[i]) ^ exam.seed,
                           {.is_correct = exam.IsRight(i)});
    }
}

// ---- The page ----

// Draws the page from top to bottom, in the current panel.
class ExamSheet {
  public:
    ExamSheet(const View& view, MockExam& exam, Vec2 corner, float width)
        : view_(view), theme_(view.theme), exam_(exam), cursor_(corner), width_(width) {}

    [[nodiscard]] Vec2 end() const { return cursor_; }

    void DrawQuestion() {
        const Question& question = exam_.questions[exam_.page_index];
        if (exam_.is_submitted) {
            const bool is_correct = exam_.IsRight(exam_.page_index);
            Write(is_correct                           ? _("Correct.")
                  : exam_.IsAnswered(exam_.page_index) ? _("Incorrect.")
                                                       : _("Not answered."),
                  {is_correct ? theme_.success : theme_.alarm, theme_.font_size.large,
                   FontKind::kSemiBold});
        }
        Write(question.text, {theme_.text, theme_.font_size.large});
        DrawFigure(question.figure);
        DrawChoices(question);
        if (!exam_.is_submitted)
            return Write(raft::course::kExamInstructions,
                         {theme_.text_muted, theme_.font_size.small});
        Write(question.explanation, {theme_.text, theme_.font_size.large});
        DrawTopicLinks(question);
    }

    void DrawResults() {
        const std::size_t question_count = exam_.questions.size();
        Write(raft::FormatText(_("Your score: {right} of {all}"),
                               {{"right", exam_.Score()}, {"all", question_count}}),
              {theme_.text, theme_.font_size.title * 1.3F, FontKind::kSemiBold});
        Write(_("Open a question to see its explanation."),
              {theme_.text_muted, theme_.font_size.body});
        for (const bool is_correct : {false, true}) {
            if (exam_.Score() == (is_correct ? 0 : question_count)) continue;
            Write(is_correct ? _("Answered correctly") : _("Topics to review"),
                  {theme_.accent, theme_.font_size.large, FontKind::kSemiBold});
            for (std::size_t i = 0; i < question_count; ++i) {
                if (exam_.IsRight(i) == is_correct) DrawResultRow(i);
            }
            cursor_.y += theme_.spacing.medium;
        }
    }

  private:
    void Write(const raft::LocalizedText& phrase, const TextStyle& style) {
        const std::string text = phrase.In(view_.ui.language);
        for (const std::string_view line :
             WrapLines(FontOf(view_.fonts, style.font), style.size, text, width_)) {
            canvas_.Text(cursor_ + Vec2{0, style.size * 0.6F}, line, style);
            cursor_.y += style.size * 1.2F;
        }
        cursor_.y += theme_.spacing.small;
    }

    // Returns "Follower, currentTerm 3". Only a column with a variable's name needs its heading.
    [[nodiscard]] std::string ValuesOf(const ServerTable& table,
                                       const ServerTable::Row& row) const {
        std::string text;
        for (std::size_t i = 0; i < row.values.size(); ++i) {
            if (row.values[i].english() == raft::course::kNoValue) continue;
            const bool needs_heading = i > 0 || !table.starts_with_role;
            text += (i > 0 ? ", " : "") +
                    (needs_heading ? table.columns[i].In(view_.ui.language) + " " : "") +
                    row.values[i].In(view_.ui.language);
        }
        return text;
    }

    // A row has the server's name, its log and its variables, which go below if they do not fit.
    void DrawFigure(const ServerTable& table) {
        const TextStyle name_style{theme_.text, theme_.font_size.large, FontKind::kSemiBold};
        const TextStyle values_style{theme_.text, theme_.font_size.body};
        std::size_t column_count = 1;
        bool has_commands = false;
        float name_width = 0;
        float values_width = 0;
        for (const ServerTable::Row& row : table.rows) {
            column_count = std::max(column_count, row.log.size());
            for (const auto& cell : row.log) has_commands = has_commands || !cell.command.empty();
            name_width = std::max(name_width, canvas_.MeasureText(row.server, name_style).x);
            values_width =
                std::max(values_width, canvas_.MeasureText(ValuesOf(table, row), values_style).x);
        }
        const float left = cursor_.x + name_width + theme_.spacing.medium;
        const float available_width = cursor_.x + width_ - left;
        const Vec2 cell{std::min((has_commands ? 72 : 40) * theme_.scale,
                                 available_width / static_cast<float>(column_count)),
                        (has_commands ? 40 : 30) * theme_.scale};
        const float values_x =
            left + cell.x * static_cast<float>(column_count) + theme_.spacing.medium;
        const bool values_fit_beside = values_x + values_width <= cursor_.x + width_;
        for (std::size_t i = 0; i < column_count; ++i) {
            canvas_.Text(
                {left + cell.x * (static_cast<float>(i) + 0.5F),
                 cursor_.y + theme_.font_size.small / 2},
                std::to_string(i + 1),
                {theme_.text_muted, theme_.font_size.small, FontKind::kRegular, Align::kCenter});
        }
        cursor_.y += theme_.font_size.small + theme_.spacing.hairline;
        for (const ServerTable::Row& row : table.rows) {
            canvas_.Text({cursor_.x, cursor_.y + cell.y / 2}, row.server, name_style);
            Vec2 corner{left, cursor_.y};
            for (const ServerTable::LogCell& entry : row.log) {
                DrawPlainEntry(canvas_, theme_, entry.term, entry.command,
                               Rect{corner, corner + cell}.Inset(1.5F * theme_.scale));
                corner.x += cell.x;
            }
            if (values_fit_beside)
                canvas_.Text({values_x, cursor_.y + cell.y / 2}, ValuesOf(table, row),
                             values_style);
            cursor_.y += cell.y + theme_.spacing.hairline;
            if (values_fit_beside || row.values.empty()) continue;
            canvas_.Text({left, cursor_.y + theme_.font_size.small / 2}, ValuesOf(table, row),
                         {theme_.text, theme_.font_size.small});
            cursor_.y += theme_.font_size.small + theme_.spacing.small;
        }
        cursor_.y += theme_.spacing.medium;
    }

    // Short choices share a row.
    void DrawChoices(const Question& question) {
        const TextStyle style{theme_.text, theme_.font_size.large, FontKind::kSemiBold};
        const float gap = theme_.spacing.small;
        const float margin = 36 * theme_.scale;
        std::vector<Narration::Choice> choices;
        float widest_label = 0;
        for (const Question::Choice& choice : question.choices) {
            choices.push_back({.text = choice.text});
            widest_label = std::max(
                widest_label, canvas_.MeasureText(choice.text.In(view_.ui.language), style).x);
        }
        const auto column_count = Clamp<std::size_t>(
            static_cast<std::size_t>((width_ + gap) / (widest_label + 2 * margin + gap)), 1,
            choices.size());
        const float width = (width_ + gap) / static_cast<float>(column_count) - gap;
        const std::vector<int> digits = DigitsFor(choices);
        float height = 0;
        for (std::size_t i = 0; i < choices.size(); ++i) {
            const std::string text = choices[i].text.In(view_.ui.language);
            const float text_width = width - 2 * margin + 1;
            const float text_height =
                WrappedHeight(view_, text, style.font, style.size, text_width);
            if (i % column_count == 0 && i > 0) cursor_.y += height + gap;
            height = std::max(text_height + 2 * gap, 42 * theme_.scale);
            const Vec2 corner =
                cursor_ + Vec2{static_cast<float>(i % column_count) * (width + gap), 0};
            DrawChoiceButton(i, digits[i], {corner, corner + Vec2{width, height}});
            DrawWrappedText(view_, corner + Vec2{margin, (height - text_height) / 2}, text,
                            style.font, style.size, style.color, text_width);
        }
        cursor_.y += height + theme_.spacing.medium;
    }

    // Draws everything but the label.
    void DrawChoiceButton(std::size_t choice_index, int digit, const Rect& box) {
        const Question& question = exam_.questions[exam_.page_index];
        const bool has_key =
            digit != kNoDigit && view_.ui.dialogs.empty() && view_.ui.uses_single_key_shortcuts;
        const std::string id = "###choice-" + std::to_string(choice_index + 1);
        if (!exam_.is_submitted &&
            (InvisibleButtonAt(id.c_str(), box) ||
             (has_key && ImGui::IsKeyPressed(static_cast<ImGuiKey>(ImGuiKey_0 + digit), false))))
            ToggleChoice(view_.ui, choice_index);
        const bool selected = exam_.selected_choices[exam_.page_index][choice_index];
        const bool correct = question.choices[choice_index].is_correct;
        const bool shows_verdict = exam_.is_submitted && (selected || correct);
        const Color border_color = shows_verdict ? (correct ? theme_.success : theme_.alarm)
                                   : selected    ? theme_.accent
                                                 : theme_.border;
        FramedRect(canvas_, box, theme_.corner_radius,
                   selected ? theme_.accent_soft : theme_.button_fill,
                   {border_color, theme_.normal_stroke});
        // A check box if several choices can be selected, and otherwise a radio button.
        const float half_size = 8 * theme_.scale;
        const Vec2 check_box_center{box.min.x + 18 * theme_.scale, box.center().y};
        FramedRect(canvas_,
                   {check_box_center - Vec2{half_size, half_size},
                    check_box_center + Vec2{half_size, half_size}},
                   question.allows_multiple_selection ? theme_.corner_radius_small / 2 : half_size,
                   selected ? theme_.accent : theme_.button_fill,
                   {theme_.text_muted, theme_.thin_stroke});
        const Vec2 icon_center{box.max.x - 16 * theme_.scale, check_box_center.y};
        if (shows_verdict)
            DrawIcon(canvas_, correct ? Icon::kCheck : Icon::kCross, icon_center, 2 * half_size,
                     border_color);
        if (exam_.is_submitted || !has_key || view_.ui.is_touch_input) return;
        canvas_.StrokeRect(
            {icon_center - Vec2{half_size, half_size}, icon_center + Vec2{half_size, half_size}},
            theme_.corner_radius_small, {theme_.border, theme_.thin_stroke});
        canvas_.Text(
            icon_center, std::to_string(digit),
            {theme_.text_muted, theme_.font_size.tiny, FontKind::kRegular, Align::kCenter});
    }

    void DrawResultRow(std::size_t index) {
        const Question& question = exam_.questions[index];
        const bool is_correct = exam_.IsRight(index);
        const bool are_links_inline = !IsPhoneWidth(width_, theme_.scale);
        const float indent = 26 * theme_.scale;
        const Rect row{
            cursor_, cursor_ + Vec2{are_links_inline ? width_ * 0.6F : width_, 38 * theme_.scale}};
        ImGui::PushID(static_cast<int>(index));
        if (InvisibleButtonAt("###question", row)) exam_.page_index = index;
        if (ImGui::IsItemHovered()) canvas_.FillRect(row, theme_.corner_radius, theme_.hover_fill);
        canvas_.Line(cursor_, cursor_ + Vec2{width_, 0}, {theme_.border, theme_.thin_stroke});
        DrawIcon(canvas_, is_correct ? Icon::kCheck : Icon::kCross,
                 {cursor_.x + indent / 2, row.center().y}, 14 * theme_.scale,
                 is_correct ? theme_.success : theme_.alarm);
        DrawEllipsized(canvas_, {cursor_.x + indent, row.center().y},
                       std::to_string(index + 1) + ". " + question.title.In(view_.ui.language),
                       {theme_.text, theme_.font_size.large}, row.width() - indent);
        cursor_ =
            are_links_inline ? Vec2{row.max.x, row.min.y} : Vec2{row.min.x + indent, row.max.y};
        if (!is_correct) DrawTopicLinks(question);
        cursor_ = {row.min.x, std::max(cursor_.y, row.max.y)};
        ImGui::PopID();
    }

    // Draws links to the lesson and to the exercises on the question's topic.
    void DrawTopicLinks(const Question& question) {
        const auto open_scenario = [&](const std::string& id) {
            view_.PostIntent(OpenScenario{.path = id, .is_on_top = true});
        };
        const TextStyle style{theme_.accent, theme_.font_size.body, FontKind::kSemiBold};
        const std::string lesson_number =
            RowOf(*raft::course::FindExercise(question.topic)).lesson_number;
        const auto& scenarios = view_.app_state.scenarios;
        const auto lesson = std::ranges::find(scenarios, lesson_number, &Scenario::lesson_number);
        Vec2 at = cursor_ + Vec2{0, 19 * theme_.scale};
        const LinkResult link =
            TextLink(view_, "###lesson",
                     view_.translator.Say(_("Open lesson {n}"), {{"n", lesson_number}}), at, style);
        if (link.clicked && lesson != scenarios.end()) open_scenario(lesson->id);
        at.x += std::max(link.width, 112 * theme_.scale) + theme_.spacing.large;
        if (TextLink(view_, "###practice", view_.Say(_("Practice")), at, style).clicked)
            open_scenario(std::string(kPracticePrefix) + question.topic);
        cursor_.y += 38 * theme_.scale;
    }

    const View& view_;
    const Theme& theme_;
    MockExam& exam_;
    ImguiCanvas canvas_ = WindowCanvas(view_);
    Vec2 cursor_;  // The top left of what comes next.
    const float width_;
};

bool AnyExamKey(const View& view, std::initializer_list<ImGuiKey> keys) {
    return view.ui.dialogs.empty() &&
           std::ranges::any_of(keys, [](ImGuiKey key) { return ImGui::IsKeyPressed(key, false); });
}

// Draws the buttons that lead from page to page, and handles their keys.
void DrawExamFooter(const View& view, const Rect& row) {
    MockExam& exam = view.ui.mock_exam;
    const std::size_t question_count = exam.questions.size();
    const Vec2 size{std::min((row.width() - view.theme.spacing.small) / 2, 220 * view.theme.scale),
                    row.height()};
    const Rect left_button{row.min, row.min + size};
    const Rect right_button{row.max - size, row.max};
    const bool back_pressed = AnyExamKey(view, {ImGuiKey_LeftArrow, ImGuiKey_PageUp});
    const bool enter_pressed = AnyExamKey(view, {ImGuiKey_Enter, ImGuiKey_KeypadEnter});
    const bool next_pressed =
        AnyExamKey(view, {ImGuiKey_RightArrow, ImGuiKey_PageDown, ImGuiKey_Space});
    if (exam.page_index == question_count) {
        if (TextButton(view, "###again", view.Say(_("New exam")), left_button))
            return StartNewExam(view.ui);
        if (TextButton(view, "###next", view.Say(_("Go through the answers")), right_button,
                       {.primary = true}) ||
            next_pressed || enter_pressed)
            exam.page_index = 0;
        return;
    }
    if (exam.is_submitted) {
        if (TextButton(view, "###back", view.Say(_("Back to the score")), left_button))
            exam.page_index = question_count;
    } else if (exam.page_index > 0 &&
               TextButton(view, "###back", view.Say(_("Back")), left_button)) {
        exam.page_index -= 1;
    }
    if (back_pressed && exam.page_index > 0) exam.page_index -= 1;
    const bool is_submit_button = !exam.is_submitted && exam.page_index + 1 == question_count;
    const bool clicked = TextButton(
        view, "###next", view.Say(is_submit_button ? _("Submit the exam") : _("Next question")),
        right_button, {.primary = true});
    // Paging through the questions must not submit them by accident.
    if (is_submit_button && (clicked || enter_pressed)) SubmitExam(view.ui);
    if (!is_submit_button && (clicked || enter_pressed || next_pressed))
        exam.page_index = std::min(exam.page_index + 1, question_count);
}

// Draws the title, and a bar for each question that shows whether it is answered, or right.
void DrawExamHeader(const View& view, const Rect& row) {
    const Theme& theme = view.theme;
    const MockExam& exam = view.ui.mock_exam;
    const std::size_t question_count = exam.questions.size();
    ImguiCanvas canvas = WindowCanvas(view);
    const MsgId title =
        exam.page_index == question_count ? _("Mock exam") : _("Question {n} of {all}");
    canvas.Text({row.min.x, row.center().y},
                view.translator.Say(title, {{"n", std::to_string(exam.page_index + 1)},
                                            {"all", std::to_string(question_count)}}),
                {theme.text, theme.font_size.large, FontKind::kSemiBold});
    const float pitch = row.width() / static_cast<float>(question_count);
    for (std::size_t i = 0; i < question_count; ++i) {
        const Vec2 from{row.min.x + pitch * static_cast<float>(i),
                        row.max.y - 2 * theme.normal_stroke};
        const Color color = exam.is_submitted    ? (exam.IsRight(i) ? theme.success : theme.alarm)
                            : exam.IsAnswered(i) ? theme.accent
                                                 : theme.control_border;
        canvas.Line(from, from + Vec2{pitch - theme.spacing.tight, 0},
                    {color, theme.normal_stroke * (i == exam.page_index ? 3.0F : 1.5F)});
    }
}

struct MockExamScroll {
    std::size_t page_index = 0;  // The page to which the scroll position belongs.
};

}  // namespace

void DrawMockExamPage(const View& view, const Rect& area) {
    const Vec2 screen = area.max;
    const Theme& theme = view.theme;
    MockExam& exam = view.ui.mock_exam;
    FollowSavedExam(view.ui);
    const float width = std::min(screen.x - 2 * theme.spacing.large, 900 * theme.scale);
    const float left = (screen.x - width) / 2;
    const Rect header{{left, area.min.y}, {left + width, area.min.y + 52 * theme.scale}};
    const Rect footer{{left, screen.y - 54 * theme.scale},
                      {left + width, screen.y - 10 * theme.scale}};
    // The scroll bar is in the margin.
    const Rect body{{0, header.max.y}, {screen.x, footer.min.y - theme.spacing.small}};
    if (body.height() <= 0 || width <= 0) return;
    BeginPanel("###exam", body, theme.panel_fill, true);
    const int scroll_direction =
        int{ImGui::IsKeyPressed(ImGuiKey_DownArrow)} - int{ImGui::IsKeyPressed(ImGuiKey_UpArrow)};
    if (scroll_direction != 0)
        ImGui::SetScrollY(ImGui::GetScrollY() +
                          static_cast<float>(scroll_direction) * body.height() / 5);
    if (std::exchange(view.ViewState<MockExamScroll>().page_index, exam.page_index) !=
        exam.page_index)
        ImGui::SetScrollY(0);
    ExamSheet sheet(view, exam, {left, ImGui::GetCursorScreenPos().y + theme.spacing.medium},
                    width);
    if (exam.page_index == exam.questions.size()) {
        sheet.DrawResults();
    } else {
        sheet.DrawQuestion();
    }
    ImGui::SetCursorScreenPos(ToImgui(sheet.end()));
    ImGui::Dummy({1, 1});
    EndPanel();
    DrawExamFooter(view, footer);
    DrawExamHeader(view, header);
}

void WriteMockExam(const View& view, HtmlWriter& html) {
    MockExam& exam = view.ui.mock_exam;
    const std::size_t count = exam.questions.size();
    const std::size_t index = exam.page_index;
    if (count == 0) return;
    const auto add = [&](const char* tag, const raft::LocalizedText& text) {
        AddAnnounced(view, html, tag, text.In(view.ui.language));
    };
    if (index == count) {
        add("h2", raft::FormatText(_("Your score: {right} of {all}"),
                                   {{"right", exam.Score()}, {"all", count}}));
        if (html.Button("next", view.Say(_("Go through the answers")))) exam.page_index = 0;
        if (html.Button("again", view.Say(_("New exam")))) StartNewExam(view.ui);
        return;
    }
    const Question& question = exam.questions[index];
    add("h2", raft::FormatText(_("Question {n} of {all}"), {{"n", index + 1}, {"all", count}}));
    add("p", question.text);
    add("p", question.figure.description);
    for (std::size_t i = 0; i < question.choices.size(); ++i) {
        if (html.Button("choice " + std::to_string(i),
                        question.choices[i].text.In(view.ui.language),
                        {{"aria-pressed", AriaState(exam.selected_choices[index][i])},
                         {"aria-disabled", exam.is_submitted ? "true" : ""}}) &&
            !exam.is_submitted)
            ToggleChoice(view.ui, i);
    }
    if (exam.is_submitted) {
        add("p", exam.IsRight(index)      ? _("Correct.")
                 : exam.IsAnswered(index) ? _("Incorrect.")
                                          : _("Not answered."));
        add("p", question.explanation);
    }
    if (index > 0 && html.Button("back", view.Say(_("Back")))) exam.page_index -= 1;
    if (exam.is_submitted || index + 1 < count) {
        if (html.Button("next", view.Say(_("Next question")))) exam.page_index += 1;
    } else if (html.Button("submit", view.Say(_("Submit the exam")))) {
        SubmitExam(view.ui);
    }
}

}  // namespace render::views
