// The mock exam: one question at a time without feedback, then the score and the explanations.

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/course/practice/exam.h"
#include "render/actions/actions.h"
#include "render/actions/narration_actions.h"
#include "render/course/course.h"
#include "render/course/large_text.h"
#include "render/picture/parts/cluster_display.h"
#include "render/state/form.h"

namespace render::views {

namespace {

using raft::course::MockExam;
using raft::course::Question;
using raft::course::ServerTable;

// ---- The exam in the student's progress ----

// Hashes only English texts, because the web app may not have loaded the translations.
std::uint64_t HashOfQuestion(const Question& question) {
    std::uint64_t hash = raft::Fnv1a(question.text.english());
    for (const ServerTable::Row& row : question.figure.rows) {
        hash = raft::Fnv1a(row.server, hash);
        for (const raft::LocalizedText& value : row.values)
            hash = raft::Fnv1a(value.english(), hash);
        for (const ServerTable::LogCell& cell : row.log)
            hash = raft::Fnv1a(std::to_string(cell.term) + cell.command, hash);
    }
    for (const Question::Choice& choice : question.choices)
        hash = raft::Fnv1a(choice.text.english(), hash);
    return hash;
}

// Returns the numbers of the lessons that the exam covers: the core lessons, and those that the
// student has finished. If an exam has been begun, they are those of that time.
std::vector<std::string> MockExamLessons(const View& view) {
    const raft::course::StudentProgress& progress = view.ui.progress;
    std::vector<std::string> numbers = progress.exam.lesson_numbers;
    if (progress.exam.time != 0 && numbers.empty()) return numbers;  // It covers all lessons.
    const bool is_new = numbers.empty();
    for (const Scenario& lesson : view.app_state.scenarios) {
        const bool is_added =
            lesson.is_core || (is_new && progress.completed_ids.contains(lesson.id));
        if (lesson.InCourse() && is_added) numbers.push_back(lesson.lesson_number);
    }
    return numbers;
}

void StartNewExam(const View& view) {
    UiState& ui = view.ui;
    ui.progress.exam = {};
    const std::vector<std::string> lessons = MockExamLessons(view);
    // The frame count differs between any two visits, but not between runs of a test.
    const auto frame = static_cast<std::uint64_t>(ImGui::GetFrameCount());
    MockExam& exam = ui.view_state.Of<MockExam>();
    exam = raft::course::MakeMockExam(std::uint64_t{ui.today} << 32U | frame, lessons);
    ui.progress.exam = {.time = ui.progress.Tick(), .seed = exam.seed, .lesson_numbers = lessons};
}

void AskForNewExam(UiState& ui) {
    ui.Open(Confirmation{
        .title = _("Start a new exam?"),
        .paragraphs = {_("It replaces this exam, with your answers and their explanations.")},
        .button_label = _("New exam"),
        .intent = ReplaceExam{}});
}

// Takes over the exam that an earlier visit or another tab has begun, and the answers given there.
void FollowSavedExam(const View& view) {
    UiState& ui = view.ui;
    MockExam& exam = ui.view_state.Of<MockExam>();
    const auto& saved = ui.progress.exam;
    if (saved.time == 0) return exam.questions.empty() ? StartNewExam(view) : void();
    const bool is_first = exam.questions.empty();
    const bool is_new = is_first || exam.seed != saved.seed;
    if (is_new) exam = raft::course::MakeMockExam(saved.seed, MockExamLessons(view));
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
    // A reload returns to the same question.
    if (is_first && ui.exam_page && *ui.exam_page < exam.questions.size())
        exam.page_index = *ui.exam_page;
}

void ToggleChoice(UiState& ui, std::size_t choice) {
    MockExam& exam = ui.view_state.Of<MockExam>();
    exam.Toggle(choice);
    std::uint64_t mask = 0;
    for (std::size_t i = 0; i < exam.selected_choices[exam.page_index].size(); ++i)
        mask |= std::uint64_t{exam.selected_choices[exam.page_index][i]} << i;
    ui.progress.exam.selections[HashOfQuestion(exam.questions[exam.page_index])] = {
        ui.progress.Tick(), mask};
}

void SubmitExam(UiState& ui) {
    MockExam& exam = ui.view_state.Of<MockExam>();
    exam.is_submitted = true;
    exam.page_index = exam.questions.size();
    ui.progress.exam.score = exam.Score();
    ui.progress.Tick();
    for (std::size_t i = 0; i < exam.questions.size(); ++i) {
        if (exam.IsAnswered(i))
            ui.progress.RecordAnswer(exam.questions[i].scenario_id, exam.IsRight(i), ui.today);
    }
}

// ---- The screen ----

// Adds the table with the servers' logs, their variables, or both.
void DescribeColumns(Form& form, const ServerTable& table, bool has_logs, bool has_values) {
    std::size_t log_length = 0;
    for (const ServerTable::Row& row : table.rows)
        log_length = std::max(log_length, has_logs ? row.log.size() : 0);
    std::vector<FormText> headings{""};
    if (has_values) headings.insert(headings.end(), table.columns.begin(), table.columns.end());
    for (std::size_t i = 0; i < log_length; ++i) headings.emplace_back(std::to_string(i + 1));
    if (headings.size() == 1) return;
    std::vector<std::vector<TableCell>> rows;
    for (const ServerTable::Row& row : table.rows) {
        std::vector<TableCell>& cells = rows.emplace_back(1, TableCell{row.server});
        for (std::size_t i = 0; has_values && i < row.values.size(); ++i)
            cells.push_back({row.values[i]});
        for (std::size_t i = 0; has_logs && i < row.log.size(); ++i) {
            const ServerTable::LogCell& entry = row.log[i];
            cells.push_back({std::to_string(entry.term), entry.command,
                             form.view.theme.Term(HueOf(entry.term)).fill});
        }
    }
    form.Table(headings, rows);
}

// Returns the digit key of each choice, or `kNoDigit`.
std::vector<int> DigitsOfChoices(const Question& question) {
    std::vector<Narration::Choice> choices;
    for (const Question::Choice& choice : question.choices)
        choices.push_back({.text = choice.text});
    return DigitsFor(choices);
}

void DescribeChoices(Form& form, const MockExam& exam) {
    UiState& ui = form.view.ui;
    const Question& question = exam.questions[exam.page_index];
    const bool are_long = std::ranges::any_of(question.choices, [&](const auto& choice) {
        return choice.text.In(ui.settings.language).size() > 24;
    });
    form.Group({});
    for (std::size_t i = 0; i < question.choices.size(); ++i) {
        const Question::Choice& choice = question.choices[i];
        const bool is_selected = exam.selected_choices[exam.page_index][i];
        ChoiceLook look{.is_enabled = !exam.is_submitted,
                        .has_own_line = are_long,
                        .is_answer = true,
                        .id = "choice " + std::to_string(i)};
        if (exam.is_submitted && (is_selected || choice.is_correct)) {
            look.tag = choice.is_correct ? "✓" : "×";
            look.ink = choice.is_correct ? Ink::kGood : Ink::kBad;
        }
        if (form.Choice(
                question.allows_multiple_selection ? ChoiceKind::kManyOf : ChoiceKind::kOneOf,
                choice.text, is_selected, look))
            ToggleChoice(ui, i);
    }
    form.EndGroup();
    if (exam.is_submitted || !ui.settings.uses_single_key_shortcuts || ui.is_touch_input) return;
    // Beside a choice or in a list, the digits would look like an answer.
    const bool is_named = question.choices.front().text.english().ends_with(
        std::to_string(DigitsOfChoices(question).front()));
    form.Note(is_named ? _("To select a choice, press its digit.")
                       : _("To select the first choice, press 1, and so on."));
}

// Says how the given answer differs from the right one, so that the student knows which part of the
// explanation to read.
void DescribeMistakes(Form& form, const Question& question, const std::vector<bool>& selection) {
    const auto list = [&](const MsgId& sentence, bool is_selected) {
        std::string part;
        for (std::size_t i = 0; i < selection.size(); ++i) {
            const Question::Choice& choice = question.choices[i];
            if (selection[i] == is_selected && choice.is_correct != is_selected)
                part += (part.empty() ? "" : form.view.Say(_(", ", "between servers"))) +
                        choice.text.In(form.view.ui.settings.language);
        }
        if (part.empty()) return;
        form.Paragraph(raft::FormatText(sentence, {{"answer", part}, {"part", part}}),
                       {.is_strong = true});
    };
    const bool has_several = question.allows_multiple_selection;
    list(has_several ? _("You should not have selected: {part}.") : _("Your answer: {answer}"),
         /*is_selected=*/true);
    list(has_several ? _("You missed: {part}.") : _("Answer: {answer}"), /*is_selected=*/false);
}

// An explanation is one paragraph, as an answer key needs it. Here, each step of a run that
// `raft::explain::NumberedLines` has numbered gets its own.
void DescribeExplanation(Form& form, const Question& question) {
    std::string rest = question.explanation.In(form.view.ui.settings.language);
    for (int step = 1; !rest.empty(); ++step) {
        const std::size_t end = rest.find(form.view.translator.Say(
            _("({n}) {what}", "a step of a run"), {{"n", std::to_string(step)}, {"what", ""}}));
        form.Paragraph(rest.substr(0, end), {.is_announced = true});
        rest.erase(0, end);
    }
}

// Adds links to the lesson and to the exercises on the question's topic.
void DescribeTopicLinks(Form& form, const Question& question) {
    const View& view = form.view;
    const std::string& number = question.lesson_number;
    if (form.Button(raft::FormatText(_("Open lesson {n}"), {{"n", number}}), {.is_link = true}))
        view.PostIntent(LessonOfExercise(view, question.scenario_id, number));
    if (form.Button(_("Practice"), {.is_link = true}))
        view.PostIntent(
            OpenScenario{.path = std::string(kPracticePrefix) + question.topic, .is_on_top = true});
}

void DescribeQuestion(Form& form, const MockExam& exam) {
    const std::size_t index = exam.page_index;
    const Question& question = exam.questions[index];
    const std::size_t count = exam.questions.size();
    std::size_t answered_count = 0;
    for (std::size_t i = 0; i < count; ++i) answered_count += exam.IsAnswered(i) ? 1 : 0;
    form.Heading(raft::FormatText(_("Question {n} of {all}"), {{"n", index + 1}, {"all", count}}),
                 HeadingLevel::kMajor,
                 raft::FormatText(_("{attempted} of {all} answered"),
                                  {{"attempted", answered_count}, {"all", count}}));
    if (index == 0 && !exam.is_submitted)
        form.Note(_("The exam covers the core lessons, and others that you have finished."));
    if (exam.is_submitted) {
        form.Paragraph(exam.IsRight(index)      ? _("Correct.")
                       : exam.IsAnswered(index) ? _("Incorrect.")
                                                : _("Not answered."),
                       {.ink = exam.IsRight(index) ? Ink::kGood : Ink::kBad,
                        .is_strong = true,
                        .is_announced = true});
    }
    form.Paragraph(question.text, {.is_announced = true});
    if (form.is_narrow()) DescribeColumns(form, question.figure, false, true);
    DescribeColumns(form, question.figure, true, !form.is_narrow());
    DescribeChoices(form, exam);
    if (!exam.is_submitted)
        return form.Note(raft::course::ExamInstructions(!question.figure.rows.empty()));
    if (exam.IsAnswered(index)) DescribeMistakes(form, question, exam.selected_choices[index]);
    DescribeExplanation(form, question);
    DescribeTopicLinks(form, question);
}

void DescribeScore(Form& form, MockExam& exam) {
    const std::size_t count = exam.questions.size();
    form.Heading(_("Mock exam"), HeadingLevel::kMajor);
    form.Paragraph(raft::FormatText(_("Your score: {right} of {all}"),
                                    {{"right", exam.Score()}, {"all", count}}),
                   {.is_strong = true, .is_announced = true});
    form.Note(_("Open a question to see its explanation."));
    for (const bool is_right : {false, true}) {
        if (exam.Score() == (is_right ? 0 : count)) continue;
        form.Heading(is_right ? _("Answered correctly") : _("Topics to review"));
        for (std::size_t i = 0; i < count; ++i) {
            if (exam.IsRight(i) != is_right) continue;
            const Question& question = exam.questions[i];
            form.Split({0, 200});
            if (form.Row({.title = std::to_string(i + 1) + ". " +
                                   question.title.In(form.view.ui.settings.language),
                          .icon = is_right ? Icon::kCheck : Icon::kCross}))
                exam.page_index = i;
            form.NextPart();
            if (!is_right) DescribeTopicLinks(form, question);
            form.EndSplit();
        }
    }
}

bool IsAtLastOpenQuestion(const MockExam& exam) {
    return !exam.is_submitted && exam.page_index + 1 == exam.questions.size();
}

// Whether going on would submit the exam with an unanswered question. That takes a button in
// another place, so that one press too many does not end the exam.
bool WouldSubmitIncomplete(const MockExam& exam) {
    if (!IsAtLastOpenQuestion(exam)) return false;
    for (std::size_t i = 0; i < exam.questions.size(); ++i) {
        if (!exam.IsAnswered(i)) return true;
    }
    return false;
}

// Names the earlier questions that would be submitted without an answer.
void WarnOfSkippedQuestions(Form& form, const MockExam& exam) {
    std::vector<std::string> numbers;
    for (std::size_t i = 0; i < exam.page_index; ++i) {
        if (!exam.IsAnswered(i)) numbers.push_back(std::to_string(i + 1));
    }
    if (numbers.empty()) return;
    form.Paragraph(
        raft::FormatText(
            _("Questions that you have skipped: {numbers}."),
            {{"numbers", raft::Join(numbers, form.view.Say(_(", ", "between servers")))}}),
        {.is_strong = true, .is_announced = true});
}

// Goes to the next question or to the score, and from there to the first question.
void TurnExamPage(UiState& ui) {
    MockExam& exam = ui.view_state.Of<MockExam>();
    if (WouldSubmitIncomplete(exam)) return;
    if (IsAtLastOpenQuestion(exam)) return SubmitExam(ui);
    exam.page_index = (exam.page_index + 1) % (exam.questions.size() + 1);
}

void DescribeExam(Form& form) {
    struct ShownPage {
        std::size_t index = 0;
    };
    UiState& ui = form.view.ui;
    MockExam& exam = ui.view_state.Of<MockExam>();
    const std::size_t count = exam.questions.size();
    const bool shows_score = exam.page_index == count;
    if (std::exchange(form.view.ViewState<ShownPage>().index, exam.page_index) != exam.page_index)
        form.ScrollHere();
    shows_score ? DescribeScore(form, exam) : DescribeQuestion(form, exam);
    form.Footer();
    if (IsAtLastOpenQuestion(exam)) WarnOfSkippedQuestions(form, exam);
    const DialogButton back_button =
        shows_score ? DialogButton{"###again", _("New exam"), [&] { AskForNewExam(ui); }}
        : exam.is_submitted
            ? DialogButton{"###back", _("Back to the score"), [&] { exam.page_index = count; }}
            : DialogButton{"###back", _("Back"), [&] { exam.page_index -= 1; },
                           exam.page_index > 0};
    if (WouldSubmitIncomplete(exam)) {
        return form.Actions({{"###submit", _("Submit"), [&] { SubmitExam(ui); }},
                             back_button,
                             {"###next", _("Next question"), {}, /*enabled=*/false}});
    }
    form.Actions({back_button,
                  {"###next",
                   shows_score                  ? _("Go through the answers")
                   : IsAtLastOpenQuestion(exam) ? _("Submit")
                                                : _("Next question"),
                   [&] { TurnExamPage(ui); },
                   /*enabled=*/!exam.is_submitted || exam.page_index + 1 != count}});
}

void HandleExamKeys(UiState& ui) {
    MockExam& exam = ui.view_state.Of<MockExam>();
    const auto any_pressed = [](std::initializer_list<ImGuiKey> keys) {
        return std::ranges::any_of(keys,
                                   [](ImGuiKey key) { return ImGui::IsKeyPressed(key, false); });
    };
    if (!exam.is_submitted) {
        const std::vector<int> digits = DigitsOfChoices(exam.questions[exam.page_index]);
        for (std::size_t i = 0; i < digits.size(); ++i) {
            if (digits[i] != kNoDigit && IsDigitPressed(ui, digits[i])) ToggleChoice(ui, i);
        }
    }
    if (any_pressed({ImGuiKey_LeftArrow, ImGuiKey_PageUp}) && exam.page_index > 0)
        exam.page_index -= 1;
    // Paging through the questions must not submit them by accident.
    if (EnterPressed() || (any_pressed({ImGuiKey_RightArrow, ImGuiKey_PageDown, ImGuiKey_Space}) &&
                           !IsAtLastOpenQuestion(exam)))
        TurnExamPage(ui);
}

}  // namespace

void DrawMockExamScreen(const View& view, const Rect& area) {
    if (view.ui.pending_intents.Take<ReplaceExam>()) StartNewExam(view);
    FollowSavedExam(view);
    if (view.ui.dialogs.empty()) HandleExamKeys(view.ui);
    // The text is as large as that of a lesson, unless the window is small or enlarged already.
    const bool has_room = area.width() > 900 * view.theme.scale;
    const Theme theme =
        MakeTheme(view.ui.settings.theme, (has_room ? 1.25F : 1) * view.theme.scale /
                                              MakeTheme(view.ui.settings.theme).scale);
    ShowForm(WithTheme(view, theme), {"exam", area, 800}, DescribeExam);
    view.ui.exam_page = view.ViewState<MockExam>().page_index;
}

}  // namespace render::views
