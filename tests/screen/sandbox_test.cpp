// Tests the sandbox's layout with the real fonts, and the view that it shows after a lesson.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "app/export/images/offscreen.h"
#include "render/actions/context_menu.h"
#include "render/picture/ring/ring_scene.h"
#include "render/state/view_kinds.h"
#include "tests/app/helpers.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"
#include "tests/translation_checks.h"

namespace app::sandbox_test {

namespace {

// A window in which the user has just opened `scenario_id`, or else the sandbox.
struct Window {
    explicit Window(render::Vec2 size = {1280, 720}, const std::string& scenario_id = "")
        : driver(workspace, ui, size) {
        workspace.NarrateLaterScripts();
        Apply(scenario_id.empty() ? views::WorkspaceIntent(views::OpenSandbox{})
                                  : views::OpenScenario{scenario_id});
    }

    // Long enough for the servers to reach their places.
    void Settle() {
        for (int i = 0; i < 6; ++i) driver.DrawFrame(raft::sim::kSecond / 5);
    }
    void Apply(const views::WorkspaceIntent& intent) {
        workspace.Apply(intent);
        Settle();
    }
    void Click(const std::string& text) {
        const auto at = FindFrameText(text);
        REQUIRE_MESSAGE(at, text);
        driver.Click(*at + render::Vec2{2, 4});
        Settle();
    }

    core::Workspace workspace{core::LoadScript("first-election").value()};
    views::UiState ui{};
    InputDriver driver;
};

// Checks that a toast of a long sentence is shown, and stays clear of `picture`.
void CheckToastAvoids(Window& window, const render::Rect& picture) {
    window.ui.toast_text = "Qq";
    for (int i = 0; i < 18; ++i) window.ui.toast_text += " Qq";
    window.driver.DrawFrame();
    REQUIRE(picture.height() > 0);
    REQUIRE(FindFrameText("QqQq"));
    for (const DrawnWord& word : ReadFrameText().words) {
        if (word.text.starts_with("Qq")) CHECK_FALSE(picture.Contains(word.box.max));
    }
}

}  // namespace

TEST_CASE("sandbox: it opens paused and on the Rules tab, with few controls") {
    Window window;
    CHECK(window.workspace.run().cluster().now() == 0);
    CHECK(DockView(window.ui) == views::ViewById("rules"));
    for (const char* const label : {"Read", "Startover"}) CHECK(FindFrameText(label));
    const auto control_count =
        std::ranges::count(window.ui.keyboard_focus.stops(), render::StopKind::kControl,
                           &render::KeyboardFocus::Stop::kind);
    constexpr int kServerCount = 5;  // Each is a tab stop too.
    CHECK(control_count - kServerCount <= 34);
}

TEST_CASE("sandbox: a new size and a suggestion neither start nor stop playback") {
    Window window;
    window.Apply(views::ResizeCluster{3});
    CHECK_FALSE(window.workspace.run().playing());
    window.Apply(views::RunCommandText{"run 1s"});
    window.Click("Trynext");
    CHECK(window.workspace.run().cluster().requests().size() == 1);
    CHECK_FALSE(window.workspace.run().playing());
    window.Apply(views::Play{});
    window.Apply(views::ResizeCluster{5});
    CHECK(window.workspace.run().playing());
}

TEST_CASE("sandbox: on a phone, the buttons have labels, and no tab moves the cluster") {
    Window window({390, 844});
    for (const char* const label : {"Back", "Play", "Step", "Smallstep", "Startover"})
        CHECK(FindFrameText(label));
    for (const char* const line : {"run 1s", "put x 1", "run 100ms", "isolate S1", "put x 2"}) {
        window.Apply(views::RunCommandText{line});
        const std::vector<render::Vec2> centers =
            views::LastRingLayout(window.ui.script_view_state).node_centers;
        for (const views::ViewKind tab : {views::ViewById("rules"), views::ViewById("logs")}) {
            window.ui.settings.dock_view = tab;
            window.Settle();
            CHECK(views::LastRingLayout(window.ui.script_view_state).node_centers == centers);
        }
    }
}

TEST_CASE("sandbox: Present mode has the logs, and action buttons that name their server") {
    Window window;
    window.Apply(views::RunCommandText{"run 1s"});
    window.Click("Events");
    window.Click("Rules");
    window.Click("Present");
    REQUIRE(window.workspace.place().in_present_mode);
    CHECK(Shows(window.ui, views::ViewById("logs")));
    CHECK(FindFrameText("ReadfromS3"));
    window.Click("WritetoS3");
    CHECK(window.workspace.run().cluster().server(raft::NodeId{3}).node().log().last_index() == 1);
    window.Click("CrashS3");
    CHECK(FindFrameText("RestartS3"));
}

TEST_CASE("notices: none covers the cluster, in any mode") {
    for (const render::Vec2 size : {render::Vec2{1280, 720}, {390, 844}, {844, 390}}) {
        INFO(size.x, "x", size.y);
        for (const bool is_presented : {false, true}) {
            Window window(size);
            window.workspace.place().in_present_mode = is_presented;
            window.Apply(views::RunCommandText{"remove S5 when-ready"});
            const render::Rect cluster = views::LastRingLayout(window.ui.script_view_state).area;
            const auto waiting_change = FindFrameText("WaitingtoremoveS5");
            REQUIRE(waiting_change);
            CHECK_FALSE(cluster.Contains(*waiting_change));
            CheckToastAvoids(window, cluster);
        }
        for (const char* const id : {"lesson-01-leader-election", "lecture-1"}) {
            for (const float text_scale : {1.0F, 2.0F}) {
                INFO(id, " at ", text_scale);
                Window window(size, id);
                window.ui.scale = window.ui.settings.user_ui_scale = text_scale;
                if (window.workspace.place().in_present_mode) window.Apply(views::GoToSlide{5});
                window.Settle();
                CheckToastAvoids(window,
                                 window.ui.view_state.Of<views::LessonLayout>().illustration_area);
            }
        }
    }
}

TEST_CASE("lectures: the title slide names the keys, and leaving returns to the start page") {
    for (const bool by_key : {false, true}) {
        Window window;
        window.workspace.OpenScreen(views::Screen::kStart);
        window.Settle();
        window.Click("Lectures");
        window.Click("Raft,part1");
        CHECK(FindFrameText("Esctwicetoexit"));
        window.driver.Press(ImGuiKey_PageDown);
        window.Settle();
        CHECK_FALSE(FindFrameText("Exit"));
        window.driver.MoveTo({600, 400});
        window.Settle();
        CHECK(FindFrameText("Next"));
        for (int i = 0; by_key && i < 2; ++i) window.driver.Press(ImGuiKey_Escape);
        by_key ? window.Settle() : window.Click("Exit");
        CHECK(window.workspace.place().screen == views::Screen::kStart);
        CHECK(FindFrameText("Resume:Raft"));
    }
}

TEST_CASE("sandbox: at 1280x720, cluster and logs fill half the window, and all text is whole") {
    exports::OffscreenRenderer screen({1280, 720});
    const auto area = [](const render::Rect& rect) { return rect.width() * rect.height(); };
    for (const std::string servers : {"3", "5", "7", "9"}) {
        core::Workspace workspace{core::LoadScript("first-election").value()};
        for (const std::string& line :
             {"cluster " + servers, std::string("run until leader"), std::string("put x 1"),
              std::string("run 200ms"), std::string("isolate S2"), std::string("put x 2"),
              std::string("run 5ms")}) {
            workspace.Apply(views::RunCommandText{line});
        }
        for (unsigned look = 0; look < 12; ++look) {
            views::UiState ui{
                .settings = {.theme = render::kThemeKinds[look % 3],
                             .language = look / 3 % 2 == 0 ? raft::Language::kEnglish : kChinese}};
            workspace.place().in_present_mode = look >= 6;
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
    core::Workspace workspace =
        PlayedToEnd("cluster 3\ntimeout S1\ntimeout S2\ntimeout S3\nrun 50ms\n");
    views::UiState ui{.settings = {.dock_view = views::ViewById("events")}};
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
    core::Workspace workspace{ScriptOf("seed 2\ncluster 5\n")};
    views::UiState ui{.settings = {.dock_view = views::ViewById("events")}};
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
    core::Workspace workspace{core::LoadScript("split-vote").value()};
    views::UiState ui;
    InputDriver driver{workspace, ui};
    REQUIRE(ui.settings.dock_view == views::ViewById("terms"));
    workspace.Apply(views::OpenScenario{"lesson-04-log-replication"});
    driver.DrawFrame();
    workspace.Apply(views::PageRequest{views::PageRequest::Kind::kBeginSideRun});
    driver.DrawFrame();
    CHECK(ui.settings.dock_view == views::ViewById("logs"));
    // A later choice by the user is kept.
    ui.settings.dock_view = views::ViewById("terms");
    driver.DrawFrame();
    CHECK(ui.settings.dock_view == views::ViewById("terms"));
}

TEST_CASE("sandbox: a script that stops early says so, and safety is not said to hold") {
    exports::OffscreenRenderer screen({1280, 720});
    for (const std::string text : {"", "say \"Look.\"\n", "say \"Look.\"\npause-here\n"}) {
        core::Workspace workspace{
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
