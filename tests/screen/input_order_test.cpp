// Tests that typed input reaches its intended target at any frame rate.
//
// All input is sent before the first frame, and its effect is read from the run's script.
#include "app/shell/main_loop.h"

#include <doctest/doctest.h>

#include <sstream>
#include <string>

#include "app/core/runs/run_text.h"
#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::input_order_test {

namespace {

// The default scenario at its end, where S3 leads, and S1 is selected.
struct InputFixture {
    core::Workspace workspace{core::LoadScript(core::kDefaultScenario).value()};
    views::UiState ui{};
    InputDriver driver{workspace, ui};
    std::size_t before = 0;

    InputFixture() {
        workspace.run().document().FinishScript();
        driver.Type("1");
        Settle();
        before = Kept().size();
    }

    void Settle() {
        constexpr int kFramesToSettle = 6;
        for (int i = 0; i < kFramesToSettle; ++i) driver.DrawFrame();
    }
    // Returns the commands in the run's script, one per line.
    std::string Kept() const {
        std::string lines;
        std::istringstream text(core::SavedRunText(workspace.run()));
        for (std::string line; std::getline(text, line);) {
            if (!line.empty() && line[0] != '#') lines += line + "\n";
        }
        return lines;
    }
    // Returns the commands that were added since the fixture was set up.
    std::string Done() {
        Settle();
        return Kept().substr(before);
    }
};

}  // namespace

TEST_CASE("input order: a command typed within one frame is not taken as shortcuts") {
    InputFixture fixture;
    fixture.driver.Type("/crash S2\n/put x 1\n");
    CHECK(fixture.Done() == "crash S2\nput x 1\n");
}

TEST_CASE("input order: the same holds in the palette") {
    InputFixture fixture;
    fixture.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_K);
    fixture.driver.Type("crash S2\n");
    CHECK(fixture.Done() == "crash S2\n");
}

TEST_CASE("input order: text typed after choosing Add a bookmark becomes its name") {
    InputFixture fixture;
    fixture.driver.Type("/Add a bookmark\ncup of tea\n");
    CHECK(fixture.Done() == "bookmark \"cup of tea\"\n");
}

TEST_CASE("input order: text typed after choosing Edit goes to the editor") {
    InputFixture fixture;
    fixture.driver.Type("c/Edit the selected\n");
    fixture.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_A);
    fixture.driver.Type("r");  // As a shortcut, it would restart S1.
    CHECK(fixture.Done() == "crash S1\n");
    CHECK(fixture.workspace.place().screen == views::Screen::kDiskEditor);
}

TEST_CASE("input order: a key acts on the server that the key before it has selected") {
    InputFixture fixture;
    fixture.driver.Type("2c4c2c");
    CHECK(fixture.Done() == "crash S2\ncrash S4\nrestart S2\n");
}

TEST_CASE("input order: keys after Escape are shortcuts again") {
    InputFixture fixture;
    fixture.driver.Type("/crash S2");
    fixture.driver.Press(ImGuiKey_Escape);
    fixture.driver.Type("4c");
    CHECK(fixture.Done() == "crash S4\n");
}

TEST_CASE("input order: text typed after a click goes to the clicked field") {
    InputFixture fixture;
    fixture.workspace.OpenScreen(views::Screen::kStart);
    fixture.Settle();
    fixture.driver.Click(FindFrameText("Search:").value());
    fixture.driver.Type("figure-8-committed\n");
    fixture.Settle();
    CHECK(fixture.workspace.run().script().path_or_id == "figure-8-committed");
}

TEST_CASE("input order: a held key repeats at a low frame rate, and stops on release") {
    InputFixture fixture;
    constexpr raft::sim::Micros kSlow = 200 * raft::sim::kMillisecond;
    const auto steps = [&] { return fixture.workspace.run().history().position().step_count; };
    const auto first = steps();
    fixture.driver.Key(ImGuiKey_RightArrow, true);
    for (int i = 0; i < 3; ++i) fixture.driver.DrawFrame(kSlow);
    const auto before = steps();
    CHECK(before > first);
    constexpr int kRepeats = 4;
    for (int i = 0; i < kRepeats; ++i) fixture.driver.Repeat();
    fixture.driver.DrawFrame(kSlow);
    const auto after = steps();
    fixture.driver.Key(ImGuiKey_RightArrow, false);
    fixture.driver.DrawFrame(kSlow);
    fixture.driver.DrawFrame(kSlow);
    CHECK(steps() == after);
    for (int i = 0; i < kRepeats; ++i) fixture.workspace.Apply(views::StepBack{});
    CHECK(steps() == before);
}

}  // namespace app::input_order_test
