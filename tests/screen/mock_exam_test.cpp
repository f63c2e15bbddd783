// Takes the mock exam by keyboard, from the start page to the lesson on a weak topic.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "raft/course/practice/exam.h"
#include "render/actions/narration_actions.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::mock_exam_test {

TEST_CASE("mock exam: it is scored after the last question, and leads to the weak topics") {
    core::Workspace workspace{core::LoadScript("first-election").value()};
    views::UiState ui;
    workspace.OpenScreen(views::Screen::kMockExam);
    // Of the three topics outside the core lessons, it then has one.
    ui.progress.completed_ids = {"lesson-20-joint-consensus"};
    InputDriver driver{workspace, ui};
    const auto press = [&](ImGuiKey key) {
        driver.Press(key);
        driver.DrawFrame();
    };
    driver.DrawFrame();
    const raft::course::MockExam& exam = ui.view_state.Of<raft::course::MockExam>();
    REQUIRE(exam.questions.size() == 9);
    constexpr std::size_t kMistaken = 3;
    std::set<std::string> topics;
    for (std::size_t page = 0; page < exam.questions.size(); ++page) {
        REQUIRE(exam.page_index == page);
        const raft::course::Question& question = exam.questions[page];
        topics.insert(question.topic);
        std::vector<raft::course::Narration::Choice> choices;
        for (const auto& choice : question.choices) choices.push_back({.text = choice.text});
        const std::vector<int> digits = views::DigitsFor(choices);
        for (std::size_t i = 0; i < digits.size(); ++i) {
            if (question.choices[i].is_correct != (page == kMistaken))
                press(static_cast<ImGuiKey>(ImGuiKey_0 + digits[i]));
        }
        // As in a new visit, which has only the progress.
        if (page == 5) {
            ui.exam_page.reset();
            ui.progress.completed_ids.insert("lesson-17-read-index");  // Too late for this exam.
            const auto selected =
                std::exchange(ui.view_state.Of<raft::course::MockExam>(), {}).selected_choices;
            driver.DrawFrame();
            CHECK(exam.selected_choices == selected);
            continue;  // The exam goes on at its first open question.
        }
        press(ImGuiKey_RightArrow);
    }
    CHECK(topics.size() == 9);
    CHECK(topics.contains("who-must-agree"));
    CHECK_FALSE(exam.is_submitted);
    press(ImGuiKey_Enter);
    REQUIRE(exam.is_submitted);
    CHECK(exam.Score() == 8);
    for (std::size_t i = 0; i < exam.questions.size(); ++i)
        CHECK(ui.progress.ResultOf(exam.questions[i].scenario_id)->is_correct == (i != kMistaken));

    for (const std::size_t page : {kMistaken, kMistaken + 1}) {
        ui.view_state.Of<raft::course::MockExam>().page_index = page;
        for (int i = 0; i < 2; ++i) driver.DrawFrame();
        CHECK((FindFrameText("Youranswer:") || FindFrameText("Youmissed:")) == (page == kMistaken));
    }
    ui.view_state.Of<raft::course::MockExam>().questions[exam.page_index].figure = {};
    ui.view_state.Of<raft::course::MockExam>().questions[exam.page_index].explanation =
        raft::LocalizedText("A run: (1) One. (2) Two.");
    driver.DrawFrame();
    CHECK(FindFrameText("(2)Two").value().y > FindFrameText("(1)One").value().y + 10);
    ui.view_state.Of<raft::course::MockExam>().page_index = exam.questions.size();
    for (int i = 0; i < 2; ++i) driver.DrawFrame();
    driver.Click(FindFrameText("Openlesson").value());
    for (int i = 0; i < 2; ++i) driver.DrawFrame();
    CHECK(workspace.run().script().lesson_number == exam.questions[kMistaken].lesson_number);
    CHECK(workspace.place().screen == views::Screen::kRun);
    CHECK(exam.is_submitted);  // The student can come back to the other explanations.
}

TEST_CASE("mock exam: the last question names those that were skipped") {
    core::Workspace workspace{core::LoadScript("first-election").value()};
    views::UiState ui;
    workspace.OpenScreen(views::Screen::kMockExam);
    InputDriver driver{workspace, ui};
    driver.DrawFrame();
    raft::course::MockExam& exam = ui.view_state.Of<raft::course::MockExam>();
    for (; exam.page_index + 1 < exam.questions.size(); ++exam.page_index) {
        if (exam.page_index != 1 && exam.page_index != 4) exam.Toggle(0);
    }
    for (int i = 0; i < 2; ++i) driver.DrawFrame();
    CHECK(FindFrameText("skipped:2,5.").has_value());
}

}  // namespace app::mock_exam_test
