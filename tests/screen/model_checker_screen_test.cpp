// Tests the model checker page end to end: opening it from a lesson link, entering and leaving
// the run that it finds, and using a branch.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "app/core/workspace/open_script.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/verify/model_check/model_check_job.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::model_checker_screen_test {

namespace {

struct ModelCheckerFixture {
    core::Workspace workspace;
    views::UiState ui{};
    InputDriver driver{workspace, ui, {1280, 720}};

    explicit ModelCheckerFixture(const std::string& scenario)
        : workspace(core::LoadScript(scenario).value()) {
        workspace.Narrate();
    }
    void Settle() {
        for (int i = 0; i < 4 || ((workspace.place().screen == views::Screen::kModelChecker ||
                                   workspace.place().screen == views::Screen::kRules) &&
                                  ui.needs_another_frame && i < 500);
             ++i)
            driver.DrawFrame(0);
    }
    // Clicks the last occurrence of `text`, which must be given without spaces.
    void Click(const std::string& text) {
        Settle();
        const auto position = FindFrameText(text);
        REQUIRE_MESSAGE(position.has_value(), text);
        driver.Click(*position);
        Settle();
    }
};

}  // namespace

TEST_CASE("model checker: a link about a bug leads to the page of rules, whose run leads back") {
    ModelCheckerFixture fixture("bug-vote-for-all");
    core::Workspace& workspace = fixture.workspace;
    for (int i = 0; i < 30 && !workspace.saved_run().narration().lesson_link; ++i)
        workspace.Apply(views::PageRequest{});
    const std::size_t page = workspace.saved_run().narration().page;
    fixture.Click("counterexample");
    CHECK(fixture.workspace.place().screen == views::Screen::kRules);
    fixture.Click("Playthisrun");
    std::string told;
    for (int i = 0; i < 40 && workspace.run().narration().is_scene; ++i) {
        told += workspace.run().narration().text.english();
        workspace.Apply(views::PageRequest{});
    }
    CHECK(told.find("In correct Raft:") != told.npos);
    CHECK(told.find("Election Safety was violated") != told.npos);
    CHECK(workspace.run().narration().page == page);
}

TEST_CASE("model checker: a clicked goal is searched from here, and replayed in a branch") {
    ModelCheckerFixture fixture("first-election");
    fixture.workspace.OpenScreen(views::Screen::kModelChecker);
    fixture.Click("S5iselected");
    fixture.Click("Applyinanewbranch");
    const raft::sim::History& history = fixture.workspace.run().history();
    CHECK(history.cluster().leader() == raft::NodeId{5});
    CHECK(history.Find("found") == history.branch());
}

TEST_CASE("model checker: it opens with an answered example, and a bound changes the answer") {
    ModelCheckerFixture fixture("first-election");
    fixture.workspace.OpenScreen(views::Screen::kModelChecker);
    fixture.Settle();
    CHECK(FindFrameText("Replaytherun"));
    CHECK(FindFrameText("Raftallowstwoleaders"));
    fixture.Click("Changebounds");
    const auto label = FindFrameText("newterms");
    REQUIRE(label.has_value());
    fixture.driver.Click(*label + render::Vec2{4, 18});  // The left end of its slider.
    fixture.Settle();
    CHECK(FindFrameText("newterms0"));
    CHECK(FindFrameText("ResultNo"));
    CHECK_FALSE(FindFrameText("Replaytherun"));
}

TEST_CASE("model checker: with a broken rule, two leaders are not said to be allowed") {
    ModelCheckerFixture fixture("bug-vote-for-all");
    fixture.workspace.OpenScreen(views::Screen::kModelChecker);
    fixture.Settle();
    CHECK(FindFrameText("ResultYes"));
    CHECK_FALSE(FindFrameText("Raftallowstwoleaders"));
}

TEST_CASE("model checker: an answer names what the search leaves out") {
    ModelCheckerFixture fixture("first-election");
    fixture.workspace.Apply(std::get<raft::sim::Command>(*raft::sim::ParseLine("at 60s crash S1")));
    fixture.Settle();
    fixture.workspace.OpenScreen(views::Screen::kModelChecker);
    fixture.Click("S5iselected");
    fixture.Click("omitsthecommandsscheduledwith");
}

TEST_CASE("model checker: every explore link in a scenario is a valid query at its position") {
    int links = 0;
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        if (scenario.script_text.find("types \"explore ") == std::string_view::npos) continue;
        CAPTURE(scenario.id);
        core::Workspace workspace(core::LoadScript(scenario.id).value());
        std::string line;
        for (std::size_t page = 1; !line.starts_with("explore "); ++page) {
            REQUIRE(page < 60);
            workspace.run().GoToPage(page);
            if (const auto link = workspace.saved_run().narration().lesson_link)
                line = link->As<raft::sim::LessonLink>()->command_line;
        }
        const raft::verify::ModelCheckJob inquiry(raft::verify::QueryOfText(
            line.substr(line.find(' ')), workspace.saved_run().cluster()));
        CHECK(inquiry.answer() == raft::verify::ModelCheckJob::Answer::kSearching);
        links += 1;
    }
    CHECK(links >= 36);
}

}  // namespace app::model_checker_screen_test
