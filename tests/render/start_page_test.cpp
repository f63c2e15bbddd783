// Tests navigation from the start page and the scenario picker to a cluster, a lesson or a file,
// and back.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>

#include "raft/base/i18n.h"
#include "raft/sim/script/setup_commands.h"
#include "tests/render/find_item.h"
#include "tests/translation_checks.h"

namespace render::views::start_page_test {

namespace {

using Intents = std::vector<Intent>;

constexpr Rect kScreen{{0, 0}, {1280, 720}};

const std::vector<raft::course::Scenario> kScenarios{
    {.id = "first-election",
     .title = raft::LocalizedText("A first election"),
     .summary = raft::LocalizedText("Five servers."),
     .covers = {"A1"},
     .lesson = "1"},
    {.id = "split-vote",
     .title = raft::LocalizedText("A split vote"),
     .summary = raft::LocalizedText("Equal timeouts."),
     .covers = {"A4", "B2"},
     .lesson = "2"}};
const std::vector<raft::course::Topic> kCourse{{'A', _("Roles, terms, elections"), {0, 1}}};

struct StartScreen : HeadlessScreen {
    StartScreen() {
        app_state.scenarios = kScenarios;
        app_state.course = kCourse;
        ui.start_open = true;
        Frame();
        Frame();
    }
    Intents Click(std::initializer_list<const char*> id) { return ClickItem(*this, kScreen, id); }
    // The search, or the path to a file.
    void Type(std::initializer_list<const char*> tab, const char* text) {
        Click(tab);
        Click({"###start-field"});
        HeadlessScreen::Type(text);
    }
};

}  // namespace

TEST_CASE("start page: Continue closes it and changes nothing") {
    StartScreen start;
    CHECK(start.ShowsText("Begin the course 1 · A first election"));
    start.app_state.title = raft::LocalizedText("A leader crashes");
    start.app_state.continued = true;
    start.Frame();
    CHECK(start.ShowsText("A leader crashes · at 0.0 ms"));
    CHECK(start.Click({"###continue"}).empty());
    CHECK_FALSE(start.ui.start_open);
}

TEST_CASE("start page: free play begins a cluster of the size that was clicked") {
    StartScreen start;
    CHECK(start.Click({"7", "###servers"}) ==
          Intents{raft::sim::Command{raft::sim::MakeCluster{{.voters = 7}, true}}, Play{}});
    CHECK_FALSE(start.ui.start_open);
}

TEST_CASE("start page: a lesson opens by a click, and the one that the arrow keys reach by Enter") {
    StartScreen start;
    CHECK(start.Click({"split-vote", "###item"}) == Intents{OpenScenario{"split-vote"}});
    CHECK_FALSE(start.ui.start_open);
    // The keys stop at both ends of the list.
    for (const auto& [key, scenario] :
         {std::pair{ImGuiKey_DownArrow, "missing:new"}, {ImGuiKey_UpArrow, "first-election"}}) {
        start.ui.start_open = true;
        for (int i = 0; i < 20; ++i) start.Press(key);
        CHECK(start.Press(ImGuiKey_Enter) == Intents{OpenScenario{scenario}});
    }
}

TEST_CASE("start page: the first unopened lesson is marked as next") {
    StartScreen start;
    start.ui.opened = {"first-election"};
    start.Frame();
    CHECK(start.ShowsText("next A split vote"));
}

TEST_CASE("start page: the search matches words and topic codes, and all terms must match") {
    for (const auto& [search, found] :
         {std::pair{"SPLIT vote", true}, {"b2", true}, {"b2 x", false}}) {
        StartScreen start;
        const std::string query = search;
        CAPTURE(query);
        start.ui.opened = {"first-election", "split-vote"};  // None is next.
        start.Type({"###tab-1"}, search);
        CHECK(start.ShowsText("A split vote") == found);
        CHECK_FALSE(start.ShowsText("A first election"));
        CHECK(start.ShowsText("No scenario speaks of that.") != found);
    }
}

TEST_CASE("start page: the file browser lists folders first, opens scripts and reports errors") {
    const auto folder = std::filesystem::temp_directory_path() / "raftarium-start-page-test";
    std::filesystem::remove_all(folder);
    std::filesystem::create_directories(folder / "b-folder");
    for (const char* name : {"a.raft", "c.raft", ".hidden.raft", "notes.txt"}) {
        std::ofstream(folder / name) << "cluster 3\n";
    }
    const auto before = std::filesystem::current_path();
    std::filesystem::current_path(folder);
    StartScreen start;
    start.Click({"###tab-2"});
    CHECK(start.ShowsText("one folder up b-folder a.raft c.raft"));
    CHECK_FALSE(start.ShowsText("notes"));
    CHECK(start.Click({(folder / "b-folder").c_str(), "###file"}).empty());
    CHECK_FALSE(start.ShowsText("c.raft"));
    CHECK(start.Click({folder.c_str(), "###file"}).empty());
    CHECK(start.Click({(folder / "c.raft").c_str(), "###file"}) ==
          Intents{OpenScenario{(folder / "c.raft").string()}});
    std::filesystem::current_path(before);
    std::filesystem::remove_all(folder);
    // The folder is reread periodically.
    start.ui.start_open = true;
    for (int i = 0; i < 61; ++i) start.Frame();
    CHECK(start.ShowsText("cannot look into"));
}

TEST_CASE("start page: the language changes immediately, and the page can be disabled") {
    StartScreen start;
    start.Click({"###start-language"});
    CHECK(start.ui.language == kChinese);
    start.Click({"###greet"});
    CHECK_FALSE(start.ui.show_start_page);
    start.Press(ImGuiKey_Escape);
    CHECK_FALSE(start.ui.start_open);
}

TEST_CASE("scenario picker: a click or a key opens one") {
    StartScreen screen;
    screen.ui.start_open = false;
    screen.Press(ImGuiKey_O);
    REQUIRE(screen.ui.scenarios_open);
    screen.Press(ImGuiKey_UpArrow);
    CHECK(screen.Press(ImGuiKey_Enter) == Intents{OpenScenario{"split-vote"}});
    CHECK_FALSE(screen.ui.scenarios_open);
    screen.Press(ImGuiKey_O);
    CHECK(screen.Click({"first-election", "###scenario"}) ==
          Intents{OpenScenario{"first-election"}});
}

TEST_CASE("start page: a real system has a page, which starts a cluster like it") {
    StartScreen start;
    start.Click({"###like"});
    start.Click({"###etcd"});
    for (int frame = 0; frame < 10; ++frame) start.Frame();
    CHECK(start.ShowsText("etcd 3.4.23"));
    CHECK(start.ShowsText("8 real failovers on 2026-12-23, 1.05 to 1.92 s, median 1.35 s."));
    CHECK(start.ShowsText("200 simulated ones"));
    CHECK(start.Click({"###start-like"}) == Intents{OpenScenario{"like:etcd"}});
    CHECK_FALSE(start.ui.start_open);
}

}  // namespace render::views::start_page_test
