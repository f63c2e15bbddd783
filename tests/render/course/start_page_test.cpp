// Tests navigation from the start page and the scenario picker to a cluster, a lesson or a file,
// and back.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>

#include "raft/base/i18n.h"
#include "raft/sim/commands/fault_commands.h"
#include "tests/render/find_item.h"

namespace render::views::start_page_test {

namespace {

using Intents = std::vector<Intent>;

constexpr Rect kScreen{{0, 0}, {1280, 720}};

const std::vector<raft::course::Scenario> kScenarios{
    {.id = "first",
     .title = raft::LocalizedText("A first election"),
     .lesson_number = "1",
     .topic_id = "election",
     .is_core = true,
     .reviewed_pages = {{1, "who-can-win"}}},
    {.id = "second",
     .title = raft::LocalizedText("A split vote"),
     .lesson_number = "2",
     .topic_id = "election",
     .script_text = "say \"Randomized alarms break the tie.\""},
    {.id = "crash", .title = raft::LocalizedText("A leader crashes")},
    {.id = "lecture-1", .title = raft::LocalizedText("Raft, part 1")}};
const std::vector<raft::course::Topic> kCourse{{'A', _("Leader election"), {2}},
                                               {'L', _("Lectures"), {3}}};

struct StartScreen : HeadlessScreen {
    StartScreen() {
        app_state.scenarios = kScenarios;
        app_state.topics = kCourse;
        Open(Screen::kStart);
        Frame();
        Frame();
    }
    Intents Click(std::initializer_list<const char*> id) { return ClickItem(*this, kScreen, id); }
    Intents ClickRow(const std::string& id) {
        Intents intents = Click({("###" + id).c_str()});
        Frame();
        return intents;
    }
};

}  // namespace

TEST_CASE("start page: Enter starts or continues the course, without reopening an open lesson") {
    StartScreen start;
    CHECK(start.ShowsText("Start the course"));
    CHECK(start.Press(ImGuiKey_Enter) == Intents{OpenScenario{"first"}});
    start.ui.progress.completed_ids = {"first"};
    start.Open(Screen::kStart);
    start.Frame();
    CHECK(start.ShowsText("Up next: 2. A split vote"));
    start.ui.progress.MergePlace("second", {1, true, 4});
    CHECK(start.Press(ImGuiKey_Enter) == Intents{OpenScenario{"second"}});
    start.app_state.script_path_or_id = "second";
    start.app_state.narration.page = 4;
    start.Open(Screen::kStart);
    start.Frame();
    CHECK(start.Press(ImGuiKey_Enter).empty());
    CHECK(start.place().screen == Screen::kRun);
}

TEST_CASE("start page: it offers the lessons, the sandbox and the lectures, and folds the rest") {
    StartScreen start;
    for (const char* text : {"Start the course", "Open the sandbox", "Lectures", "Leader election",
                             "1. A first election", "2. A split vote", "Mock exam"})
        CHECK(start.ShowsText(text));
    for (const char* text : {"State editor", "Raft, part 1"}) CHECK_FALSE(start.ShowsText(text));
    start.ClickRow("Lectures");
    CHECK(start.ClickRow("lecture-1") == Intents{OpenScenario{"lecture-1"}});
}

TEST_CASE("start page: the documentation is offered only where it is published") {
    StartScreen start;
    start.ClickRow("Help and tools");
    CHECK_FALSE(start.ShowsText("Documentation"));
    bool opened = false;
    start.app_state.open_documentation = [&] { opened = true; };
    start.Frame();
    start.ClickRow("Documentation");
    CHECK(opened);
}

TEST_CASE("start page: a restored run is resumed unchanged") {
    StartScreen start;
    CHECK_FALSE(start.ShowsText("Resume"));
    start.app_state.title = raft::LocalizedText("My run");
    start.app_state.was_resumed = true;
    start.Frame();
    CHECK(start.ShowsText("Resume: My run"));
    CHECK(start.ClickRow("resume").empty());
    CHECK(start.place().screen == Screen::kRun);
}

TEST_CASE("start page: a finished lesson has nothing to resume") {
    StartScreen start;
    start.app_state.script_path_or_id = "finished";
    start.app_state.narration.kind = RunKind::kCourseLesson;
    start.app_state.narration.page = 5;
    start.ui.progress.completed_ids.insert("finished");
    for (const auto state : {Narration::State::kWaiting, Narration::State::kEnded}) {
        start.app_state.narration.state = state;
        start.Frame();
        CHECK(start.ShowsText("Resume") == (state == Narration::State::kWaiting));
    }
}

TEST_CASE("start page: a chapter shows the progress, and opens a lesson by click or by keyboard") {
    StartScreen start;
    CHECK(start.ShowsText("Core 1. A first election"));
    start.ui.progress.completed_ids = {"first"};
    // Past the buttons, the links, the search field and the first lesson.
    for (int i = 0; i < 11; ++i) start.Press(ImGuiKey_DownArrow);
    CHECK(start.ShowsText("1 of 2 done"));
    CHECK(start.Press(ImGuiKey_Enter) == Intents{OpenScenario{"second"}});
    CHECK(start.place().screen == Screen::kRun);
    start.Open(Screen::kStart);
    start.Frame();
    CHECK(start.ClickRow("first") == Intents{OpenScenario{"first"}});
}

TEST_CASE("start page: a lesson that was left is begun") {
    StartScreen start;
    CHECK_FALSE(start.ShowsText("Begun"));
    start.ui.progress.MergePlace("second", {1, true, 4});
    start.Frame();
    CHECK(start.ShowsText("Begun"));
}

TEST_CASE("start page: the course is continued after any lesson, even if the first is not done") {
    StartScreen start;
    start.ui.progress.completed_ids = {"second"};
    start.Frame();
    CHECK(start.ShowsText("Continue the course"));
}

TEST_CASE("start page: exercises are open to all, and a review is offered when it is due") {
    StartScreen start;
    CHECK_FALSE(start.ShowsText("Review"));
    start.ClickRow("Exercises");
    CHECK(start.ClickRow("Who can be elected?") == Intents{OpenScenario{"practice:who-can-win"}});
    start.Open(Screen::kStart);
    start.ui.progress.FinishLesson("first", start.ui.today);
    start.Frame();
    CHECK(start.ShowsText("Review early"));
    start.ui.today += 1;
    start.Frame();
    CHECK(start.ShowsText("Review: 1 question"));
    const Intents intents = start.ClickRow("review");
    CHECK(intents == Intents{OpenScenario{start.ui.progress.review.question_ids.at(0)}});
}

TEST_CASE("start page: the search finds the text of a lesson, and Enter opens it") {
    StartScreen start;
    start.Click({"###Search"});
    start.Type("randomized ALARMS break");
    CHECK(start.ShowsText("A split vote"));
    CHECK_FALSE(start.ShowsText("Help and tools"));
    CHECK(start.Press(ImGuiKey_Enter) == Intents{OpenScenario{.path = "second", .script_line = 1}});
    start.Frame();
    start.Open(Screen::kStart);
    start.Frame();
    CHECK(start.ShowsText("Help and tools"));
}

TEST_CASE("start page: a button and Escape clear the search") {
    StartScreen start;
    for (const bool by_key : {false, true}) {
        start.Click({"###Search"});
        start.Type("xyzzy");
        CHECK(start.ShowsText("No results."));
        static_cast<void>(by_key ? start.Press(ImGuiKey_Escape) : start.Click({"###Clear"}));
        start.Frame();
        CHECK(start.ShowsText("Help and tools"));
    }
}

TEST_CASE("start page: the frequently asked questions can be read by topic") {
    StartScreen start;
    start.ClickRow("Help and tools");
    start.ClickRow("Frequently asked questions");
    start.Frame();
    start.ClickRow("faq Raft and other algorithms");
    CHECK(start.ShowsText("Raft is a consensus algorithm"));
}

TEST_CASE("start page: keys act on the live cluster, not on the run's") {
    StartScreen start;
    start.Play("cluster 3");
    const AppState demo = start.app_state;
    start.app_state.start_page_demo = &demo;
    CHECK(start.Press(ImGuiKey_2) == Intents{ActOnDemo{raft::sim::Crash{raft::NodeId{2}}}});
    CHECK(start.Press(ImGuiKey_4).empty());
}

TEST_CASE("start page: the file browser lists folders first, opens scripts and reports errors") {
    const auto folder = std::filesystem::canonical(std::filesystem::temp_directory_path()) /
                        "raftarium-start-page-test";
    std::filesystem::remove_all(folder);
    std::filesystem::create_directories(folder / "b-folder");
    for (const char* name : {"a.raft", "c.raft", ".hidden.raft", "notes.txt"}) {
        std::ofstream(folder / name) << "cluster 3\n";
    }
    const auto before = std::filesystem::current_path();
    std::filesystem::current_path(folder);
    StartScreen start;
    start.ClickRow("Help and tools");
    start.ClickRow("Open file…");
    start.Frame();
    CHECK(start.ShowsText("Parent folder b-folder a.raft c.raft"));
    CHECK_FALSE(start.ShowsText("notes"));
    CHECK(start.ClickRow("b-folder").empty());
    CHECK_FALSE(start.ShowsText("c.raft"));
    CHECK(start.ClickRow("Parent folder").empty());
    CHECK(start.ClickRow("c.raft") == Intents{OpenScenario{(folder / "c.raft").string()}});
    std::filesystem::current_path(before);
    std::filesystem::remove_all(folder);
    // The folder is reread periodically.
    start.ui.Open(Dialog::kOpen);
    for (int i = 0; i < 61; ++i) start.Frame();
    CHECK(start.ShowsText("Cannot read"));
}

TEST_CASE("scenario list: scenarios are grouped by topic") {
    StartScreen screen;
    screen.Open(Screen::kRun);
    screen.Open(Screen::kScenarios);
    screen.Frame();
    screen.ClickRow("A");
    CHECK(screen.ClickRow("crash") == Intents{OpenScenario{.path = "crash", .is_on_top = true}});
    CHECK(screen.place().screen == Screen::kRun);
}

}  // namespace render::views::start_page_test
