// Tests the experiments page end to end: opening it from a lesson, its sliders, and entering and
// leaving a run.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "app/core/scripts/link.h"
#include "app/core/workspace/open_script.h"
#include "app/core/workspace/run_links.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/verify/experiment/experiment_plan.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::experiment_screen_test {

namespace {

struct ExperimentFixture {
    core::Workspace workspace{core::LoadScript("split-vote").value()};
    views::UiState ui{};
    InputDriver driver;

    explicit ExperimentFixture(render::Vec2 size = {1280, 720}) : driver(workspace, ui, size) {
        workspace.Narrate();
    }
    void Settle() {
        for (int i = 0; i < 3 || (workspace.place().screen == views::Screen::kExperiments &&
                                  ui.needs_another_frame);
             ++i) {
            REQUIRE(i < 500);
            driver.DrawFrame(0);
        }
    }
    void Open(const std::string& line) {
        ApplyToUiState(ui, workspace.run_places(), views::ShowExperiment{line});
        Settle();
    }
    void ReadUpToLink() {
        for (int i = 0; i < 20 && !workspace.run().narration().lesson_link; ++i)
            workspace.Apply(views::PageRequest{});
        Settle();
    }
    // Returns the start of the last occurrence of `text`, which must be given without spaces.
    static render::Vec2 PlaceOf(const std::string& text) {
        const auto position = FindFrameText(text);
        REQUIRE_MESSAGE(position.has_value(), text);
        return *position;
    }
    void Click(render::Vec2 at) {
        driver.Click(at);
        Settle();
    }
};

}  // namespace

TEST_CASE("experiment page: a lesson links to it, and stays at its step meanwhile") {
    ExperimentFixture fixture;
    fixture.ReadUpToLink();
    const std::size_t page = fixture.workspace.run().narration().page;
    fixture.Click(ExperimentFixture::PlaceOf("Measurehowoften"));
    CHECK(fixture.workspace.place().screen == views::Screen::kExperiments);
    CHECK(fixture.ui.experiment_arguments.starts_with("split-votes"));
    fixture.driver.Press(ImGuiKey_Space);
    fixture.driver.Press(ImGuiKey_Escape);
    fixture.Settle();
    CHECK(fixture.workspace.place().screen == views::Screen::kRun);
    CHECK(fixture.workspace.run().narration().page == page);
}

TEST_CASE("experiment page: every experiment link in a scenario parses") {
    int links = 0;
    for (const auto& scenario : core::Scenarios()) {
        const core::LoadedScript loaded = core::LoadScript(scenario.id).value();
        for (const auto& line : loaded.script.lines) {
            const auto* const link = line.command.As<raft::sim::LessonLink>();
            if (link == nullptr) continue;
            raft::sim::TokenReader reader(link->command_line, {});
            if (!reader.TakeWord("experiment")) continue;
            (void)raft::verify::ReadPlan(reader);
            CHECK_MESSAGE(!reader.failed(), link->command_line);
            links += 1;
        }
    }
    CHECK(links >= 7);
}

TEST_CASE("experiment page: a slider does not change a pinned series, and a link contains both") {
    ExperimentFixture fixture;
    fixture.Open("failover runs 20");
    fixture.Click(ExperimentFixture::PlaceOf("Pinthese"));
    fixture.Click({1115, ExperimentFixture::PlaceOf("Messageloss").y + 18});
    CHECK(fixture.ui.experiment_arguments == "failover loss 5% vs loss default runs 20");
    CHECK_FALSE(FindFrameText("Crashedfollowers"));
    fixture.Click(ExperimentFixture::PlaceOf("Varyaparameter"));
    fixture.Click(ExperimentFixture::PlaceOf("Crashedfollowers"));
    CHECK(fixture.ui.experiment_arguments.starts_with("failover down 0,1,2,3,4 loss 5% vs"));
    fixture.Click(ExperimentFixture::PlaceOf("Varyaparameter"));
    CHECK(FindFrameText("Crashedfollowersvaried"));  // Although its fold is closed.
    fixture.Click(ExperimentFixture::PlaceOf("Servers") + render::Vec2{4, 18});
    CHECK(fixture.ui.toast_text.starts_with("at least one server must be up"));
    views::UiState other;
    fixture.workspace.OpenScreen(views::Screen::kRun);
    core::ApplyLinkAppearance(
        core::ParseLink(core::FormatLink({.experiment_arguments = fixture.ui.experiment_arguments}))
            .value(),
        fixture.workspace, other);
    CHECK(fixture.workspace.place().screen == views::Screen::kExperiments);
    CHECK(other.experiment_arguments == fixture.ui.experiment_arguments);
}

TEST_CASE("experiment page: a click on a point opens that run, whose end leads back") {
    ExperimentFixture fixture;
    fixture.Open("commit-latency fsync 10ms latency 10ms runs 50");
    fixture.Click({85, 350});
    REQUIRE(fixture.workspace.place().screen == views::Screen::kRun);
    fixture.ReadUpToLink();
    CHECK(fixture.workspace.run().narration().text.english().ends_with("50 ms."));
    CHECK(fixture.workspace.run().cluster().now() -
              fixture.workspace.run().cluster().requests().back().created_at ==
          50'000);
    fixture.Click(ExperimentFixture::PlaceOf("Backtotheexperiment"));
    CHECK(fixture.workspace.place().screen == views::Screen::kExperiments);
}

TEST_CASE("experiment page: no text overlaps, even on a phone") {
    for (const render::Vec2 size : {render::Vec2{1280, 720}, render::Vec2{390, 800}}) {
        ExperimentFixture fixture(size);
        for (const char* const line :
             {"figure-16 runs 5", "advice servers 3 runs 1", "failover servers 2 runs 1",
              "messages servers 1,3 down 0 vs load 0/s runs 2 medians"}) {
            fixture.Open(line);
            CHECK_MESSAGE(OverlappingWords(ReadFrameText()).empty(), line);
        }
    }
}

}  // namespace app::experiment_screen_test
