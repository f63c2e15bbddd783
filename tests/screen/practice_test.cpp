// Tests exercises and reviews as a student takes them.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <variant>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "raft/course/practice/practice.h"
#include "raft/sim/commands/lesson_commands.h"
#include "tests/screen/input_driver.h"

namespace app::practice_test {

namespace {

using State = raft::course::Narration::State;

// The key of the first choice that is right, or wrong.
char KeyOf(const core::Workspace& workspace, bool right) {
    char key = '1';
    for (const auto& line : workspace.saved_run().script().script.lines) {
        const auto* const choice = line.command.As<raft::sim::Choice>();
        if (choice == nullptr) continue;
        if (right == (choice->verdict == raft::sim::Choice::Verdict::kRight)) return key;
        key += 1;
    }
    return '0';
}

}  // namespace

TEST_CASE("practice: the first answer counts, once, and the next exercise follows from it") {
    core::Workspace workspace{core::LoadScript("practice:is-it-done:3:2").value()};
    workspace.Narrate();
    views::UiState ui;
    for (const char* const id : {"practice:is-it-done:1:1", "practice:is-it-done:2:2"})
        ui.progress.RecordAnswer(id, true, ui.today);
    InputDriver driver{workspace, ui};
    driver.DrawFrame();
    const auto go_on_until = [&](State state) {
        for (int i = 0; i < 40 && workspace.run().narration().state != state; ++i) {
            driver.Press(ImGuiKey_Space);
            driver.DrawFrame();
        }
        REQUIRE(workspace.run().narration().state == state);
    };
    REQUIRE(workspace.saved_run().narration().state == State::kQuestion);

    driver.Type(std::string(1, KeyOf(workspace, false)));
    driver.DrawFrame();
    go_on_until(State::kEnded);
    for (int i = 0; workspace.saved_run().narration().state != State::kQuestion; ++i) {
        REQUIRE(i < 10);
        workspace.Apply(views::PageRequest{views::PageRequest::Kind::kBack});
    }
    driver.DrawFrame();
    driver.Type(std::string(1, KeyOf(workspace, true)));
    driver.DrawFrame();
    go_on_until(State::kEnded);
    CHECK(ui.progress.results.size() == 3);
    CHECK_FALSE(ui.progress.ResultOf("practice:is-it-done:3:2")->is_correct);

    driver.Press(ImGuiKey_Space);
    driver.DrawFrame();
    CHECK(workspace.saved_run().script().path_or_id.starts_with("practice:is-it-done:"));
    CHECK(workspace.saved_run().script().path_or_id.ends_with(":2"));
}

namespace {

// A student who has finished lessons 14 and 15, and returns to the start page on the next day.
struct ReturningStudent {
    core::Workspace workspace{core::LoadScript("first-election").value()};
    views::UiState ui{.settings = {.reduced_motion = true}};
    InputDriver driver{workspace, ui};

    ReturningStudent() {
        workspace.Narrate();
        for (const char* const number : {"14", "15"})
            ui.progress.FinishLesson(core::ScenarioIdOf(number), ui.today);
        ui.today += 1;
        workspace.OpenScreen(views::Screen::kStart);
        Settle();
    }
    void Settle() {
        workspace.FinishWork();
        for (int i = 0; i < 3; ++i) driver.DrawFrame();
    }
    void Click(const std::string& text) {
        driver.Click(FindFrameText(text).value());
        Settle();
    }
    void Press(ImGuiKey key) {
        driver.Press(key);
        Settle();
    }
    // Answers the open question, and reads on to its closing page.
    void Answer(bool is_right) {
        REQUIRE(workspace.run().narration().state == State::kQuestion);
        driver.Type(std::string(1, KeyOf(workspace, is_right)));
        for (int i = 0; workspace.saved_run().narration().state != State::kEnded; ++i) {
            REQUIRE(i < 40);
            Press(ImGuiKey_Space);
        }
    }
    [[nodiscard]] std::string kind() const {
        return std::string(raft::course::ExerciseKindIn(workspace.run().script().path_or_id));
    }
};

}  // namespace

TEST_CASE("review: a miss leads to its lesson's page, and comes again, also on the next day") {
    ReturningStudent student;
    student.Click("Review:2questions");
    const std::string missed_kind = student.kind();
    const std::string lesson = student.workspace.run().narration().taught_in_lesson;
    student.Answer(false);
    student.Click("Lesson" + lesson);
    CHECK(student.workspace.run().narration().lesson_number == lesson);
    CHECK(student.workspace.run().narration().page > 2);
    student.Press(ImGuiKey_Escape);
    CHECK(FindFrameText("askedaboutthisagain"));
    student.Click("Nextquestion");
    CHECK(FindFrameText("2/3"));
    student.Answer(true);
    CHECK_FALSE(FindFrameText("Lesson1"));
    student.Press(ImGuiKey_Space);
    CHECK(student.kind() == missed_kind);
    student.Answer(true);
    student.Click("Finishthereview");
    CHECK(FindFrameText("Reviewearly"));
    CHECK(FindFrameText("Nothingelseisduetoday"));
    CHECK_FALSE(FindFrameText("Resume"));

    student.ui.today += 1;
    student.Settle();
    student.Click("Review:");
    CHECK(student.kind() == missed_kind);
}

TEST_CASE(
    "review: what you have learned leads to each main picture, and keeps the course's place") {
    ReturningStudent student;
    student.Click("Whatyouhavelearned");
    CHECK(FindFrameText("AserverwriteschangestocurrentTerm"));
    CHECK_FALSE(FindFrameText("Leaderelection"));
    student.Click("Seethepicture");  // The last one.
    CHECK(student.workspace.run().narration().text.english().starts_with("The counter stays"));
    student.Press(ImGuiKey_LeftArrow);
    CHECK(student.ui.progress.CurrentLesson().empty());
    student.Press(ImGuiKey_Escape);
    CHECK(student.workspace.place().screen == views::Screen::kTakeaways);
}

TEST_CASE("practice: looking up a rule neither begins nor finishes its lesson") {
    ReturningStudent student;
    student.ui.progress = {};
    student.workspace.OpenScreen(views::Screen::kRun);
    student.workspace.Open(views::OpenScenario{"practice:what-a-crash-loses:3:1"}, {});
    student.Settle();
    student.Answer(false);
    student.Click("Lesson14");
    while (student.workspace.run().narration().state != State::kEnded) {
        student.workspace.Apply(views::PageRequest{});
        student.Settle();
    }
    CHECK(student.ui.progress.completed_ids.empty());
    CHECK(student.ui.progress.places.empty());
}

}  // namespace app::practice_test
