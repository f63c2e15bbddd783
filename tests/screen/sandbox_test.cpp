// Tests the sandbox's layout with the real fonts, and the view that it shows after a lesson.
#include <doctest/doctest.h>

#include <string>

#include "app/export/images/offscreen.h"
#include "app/session/scripts/scenarios.h"
#include "app/session/workspace/open_script.h"
#include "render/state/view_kinds.h"
#include "tests/app/helpers.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"
#include "tests/translation_checks.h"

namespace app::sandbox_test {

TEST_CASE("sandbox: at 1280x720, cluster and logs fill half the window, and all text is whole") {
    exports::OffscreenRenderer screen({1280, 720});
    const auto area = [](const render::Rect& rect) { return rect.width() * rect.height(); };
    for (const std::string servers : {"3", "5", "7", "9"}) {
        session::Workspace workspace{session::LoadScript("first-election").value()};
        for (const std::string& line :
             {"cluster " + servers, std::string("run until leader"), std::string("put x 1"),
              std::string("run 200ms"), std::string("isolate S2"), std::string("put x 2"),
              std::string("run 5ms")}) {
            workspace.Apply(views::RunCommandText{line});
        }
        for (unsigned look = 0; look < 12; ++look) {
            views::UiState ui{.theme = render::kThemeKinds[look % 3],
                              .language = look / 3 % 2 == 0 ? raft::Language::kEnglish : kChinese,
                              .in_present_mode = look >= 6};
            INFO(servers, " servers, look ", look);
            for (int i = 0; i < 3; ++i) screen.Frame(workspace, ui);
            REQUIRE(workspace.run().cluster().servers().size() == std::stoul(servers));
            REQUIRE(Shows(ui, views::ViewById("logs")));
            const views::ScreenLayout& layout = ui.layout;
            CHECK(area(layout.main_view) +
                      area(layout.is_compact ? layout.tabbed_panel : layout.logs) >=
                  1280 * 720 / 2);
            const FrameText text = ReadFrameText();
            for (const std::string& word : ClippedWords(text)) FAIL_CHECK(word);
            for (const std::string& pair : OverlappingWords(text)) FAIL_CHECK(pair);
            for (const DrawnWord& word : text.words) {
                if (word.text.ends_with("...")) FAIL_CHECK(word.text);
            }
        }
    }
}

TEST_CASE("sandbox: the milestone of a split vote links to its lesson") {
    session::Workspace workspace =
        PlayedToEnd("cluster 3\ntimeout S1\ntimeout S2\ntimeout S3\nrun 50ms\n");
    views::UiState ui;
    InputDriver driver{workspace, ui};
    for (int i = 0; i < 3; ++i) driver.DrawFrame();
    REQUIRE(FindFrameText("hadasplitvote"));
    const auto link = FindFrameText("Lesson2:");
    REQUIRE(link);
    driver.Click(*link + render::Vec2{2, 4});
    driver.DrawFrame();
    CHECK(workspace.run().script().path_or_id == "lesson-02-split-votes");
}

TEST_CASE("sandbox: during Play, no sentence is replaced, and a click on a milestone goes there") {
    session::Workspace workspace{ScriptOf("seed 2\ncluster 5\n")};
    views::UiState ui;
    InputDriver driver{workspace, ui};
    const auto text_in = [&](const render::Rect& area) {
        driver.DrawFrame();
        std::string all;
        for (const DrawnWord& word : ReadFrameText().words) {
            if (area.Contains(word.box.center())) all += word.text;
        }
        return all;
    };
    workspace.run().document().Play();
    while (!workspace.run().cluster().leader()) workspace.Advance(raft::sim::kSecond / 10);
    workspace.Apply(views::RunCommandText{"put x 1 to leader"});
    std::string earlier_text;
    for (int half_seconds = 0; half_seconds < 30; ++half_seconds) {
        PlayFor(workspace, raft::sim::kSecond / 2);
        const render::Rect& dock = ui.layout.tabbed_panel;
        // The list scrolls below the tabs.
        const std::string text = text_in({dock.min + render::Vec2{0, 40}, dock.max});
        CHECK(text.starts_with(earlier_text));
        earlier_text = text;
        // The caption may give a field as the reason for a step, but lists none.
        CHECK(text_in(ui.layout.caption).find("term=") == std::string::npos);
        const std::string all = text_in({{}, {1280, ui.layout.caption.min.y}}) + text;
        for (const char* const field : {"prevLog", "matchIndex", "lastLog", "leaderCommit"})
            CHECK(all.find(field) == std::string::npos);
    }
    CHECK(earlier_text.find("committedx=1") != std::string::npos);
    const auto line = FindFrameText("waselected");
    REQUIRE(line);
    driver.Click(*line + render::Vec2{2, 4});
    driver.DrawFrame();
    CHECK_FALSE(workspace.run().playing());
    REQUIRE(workspace.run().cluster().leader());
    CHECK(workspace.run()
              .cluster()
              .server(*workspace.run().cluster().leader())
              .node()
              .commit_index() == 0);
}

TEST_CASE("sandbox: after a lesson it shows the ring and the logs") {
    session::Workspace workspace{session::LoadScript("split-vote").value()};
    views::UiState ui;
    InputDriver driver{workspace, ui};
    REQUIRE(ui.dock_view == views::ViewById("terms"));
    workspace.Apply(views::OpenScenario{"lesson-04-log-replication"});
    driver.DrawFrame();
    workspace.Apply(views::PageRequest{views::PageRequest::Kind::kBeginSideRun});
    driver.DrawFrame();
    CHECK(ui.dock_view == views::ViewById("logs"));
    // A later choice by the user is kept.
    ui.dock_view = views::ViewById("terms");
    driver.DrawFrame();
    CHECK(ui.dock_view == views::ViewById("terms"));
}

TEST_CASE("sandbox: a script that stops early says so, and safety is not said to hold") {
    exports::OffscreenRenderer screen({1280, 720});
    for (const std::string text : {"", "say \"Look.\"\n", "say \"Look.\"\npause-here\n"}) {
        session::Workspace workspace{
            ScriptOf("cluster 3\nrun 20ms\n" + text + "expect leader S3\nrun 1s\n")};
        views::UiState ui;
        const auto shows = [&](std::string wanted) {
            for (int i = 0; i < 3; ++i) screen.Frame(workspace, ui);
            std::string all;
            for (const DrawnWord& word : ReadFrameText().words) all += word.text;
            std::erase(wanted, ' ');
            return all.find(wanted) != std::string::npos;
        };
        CHECK(shows("Safety holds"));
        // The window narrates a script that pauses.
        if (text.ends_with("pause-here\n")) {
            workspace.run().GoToPage(SIZE_MAX);
        } else {
            workspace.run().document().FinishScript();
        }
        CHECK(shows("The script stopped early: line"));
        workspace.Apply(views::RunCommandText{"run 1s"});
        CHECK(shows("Script stopped early"));
        CHECK_FALSE(shows("Safety holds"));
        workspace.Apply(views::RunCommandText{"cluster 5"});
        CHECK(shows("Safety holds"));
    }
}

}  // namespace app::sandbox_test
