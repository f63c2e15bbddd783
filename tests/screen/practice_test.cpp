// Tests that a student's answers determine the next exercise and its difficulty.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <variant>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "raft/course/practice/exercise_scheduler.h"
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
    for (const std::uint64_t hash : {1U, 2U})
        ui.progress.Record("practice:is-it-done", hash, {.is_correct = true});
    InputDriver driver{workspace, ui};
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
    CHECK(ui.progress.TallyOf("practice:is-it-done").attempt_count == 3);
    CHECK(ui.progress.TallyOf("practice:is-it-done").right_count == 2);

    const auto next = raft::course::NextExercise({"+is-it-done", "+is-it-done", "-is-it-done"});
    driver.Press(ImGuiKey_Space);
    driver.DrawFrame();
    CHECK(workspace.saved_run().script().path_or_id.starts_with(
        "practice:" + std::string(RowOf(next).id) + ":"));
    CHECK(workspace.saved_run().script().path_or_id.ends_with(":1"));
}

}  // namespace app::practice_test
