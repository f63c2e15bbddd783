// Tests the whole screen: keys, bars and panels are wired up, and the same cluster gives the same
// frame at any size.
#include "render/views/screen.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "render/views/actions.h"
#include "tests/render/headless.h"

namespace render::views::screen_test {

namespace {

using Intents = std::vector<Intent>;

// S1 leads, and an entry is on its way to the others.
constexpr const char* kBusy =
    "cluster 5\nset election-timeout 20s..30s\ntimeout S1\nrun until leader S1\nrun 100ms\n"
    "put x 1 no-session\nrun 1ms\n";

struct Busy : HeadlessScreen {
    explicit Busy(ThemeKind theme = ThemeKind::kLight) {
        ui.theme = theme;
        Play(kBusy);
        // Let all animations finish.
        for (int i = 0; i < 40; ++i) Frame();
    }
};

template <typename T>
bool Has(const Intents& intents, const T& wanted) {
    return std::find(intents.begin(), intents.end(), Intent{wanted}) != intents.end();
}

template <typename T>
std::size_t CountOf(const Intents& intents) {
    return static_cast<std::size_t>(
        std::count_if(intents.begin(), intents.end(),
                      [](const Intent& intent) { return std::holds_alternative<T>(intent); }));
}

// Clicks every few pixels along a bar, which presses all of its controls.
Intents ClicksAlong(HeadlessScreen& screen, const Rect& bar) {
    Intents all;
    for (float x = bar.min.x + 4; x < bar.max.x; x += 12) {
        for (const Intent& intent : screen.Click({x, bar.center().y})) all.push_back(intent);
        CloseDialogs(screen.ui);
        screen.ui.timeline_open = true;
    }
    return all;
}

}  // namespace

TEST_CASE("screen: Escape leaves the command line empty") {
    Busy screen;
    screen.Type("/");
    screen.Frame();
    screen.Type("crash");
    REQUIRE(std::string(screen.ui.command_text.data()) == "crash");
    screen.Press(ImGuiKey_Escape);
    CHECK(std::string(screen.ui.command_text.data()).empty());
    CHECK_FALSE(screen.ui.command_open);
}

TEST_CASE("screen: Escape leaves the command line after a command, too") {
    Busy screen;
    screen.Type("/");
    screen.Frame();
    screen.Type("crash S1");
    CHECK(Has(screen.Press(ImGuiKey_Enter), RunCommandText{"crash S1"}));
    REQUIRE(screen.ui.command_open);
    screen.Press(ImGuiKey_Escape);
    CHECK_FALSE(screen.ui.command_open);
}

TEST_CASE("screen: the transport row has restart, play, step, speed and goals") {
    Busy screen;
    const Intents all = ClicksAlong(screen, screen.Layout().transport);
    CHECK(Has(all, Restart{}));
    CHECK(Has(all, Play{}));
    CHECK(Has(all, StepEvents{1}));
    CHECK(CountOf<SetSpeed>(all) > 3);
    for (const raft::sim::StepUnit goal :
         {raft::sim::StepUnit::kMessage, raft::sim::StepUnit::kRole, raft::sim::StepUnit::kCommit,
          raft::sim::StepUnit::kTerm}) {
        CHECK(Has(all, StepToNext{goal}));
    }
    CHECK_FALSE(Has(all, Pause{}));
    screen.app_state.playing = true;
    CHECK(Has(ClicksAlong(screen, screen.Layout().transport), Pause{}));
}

TEST_CASE("screen: the object under the pointer is hovered, and a click selects it") {
    Busy screen;
    const raft::course::Target server{raft::course::TargetKind::kServer, 3, 0};
    const Vec2 at = screen.Ring().nodes[3];
    screen.MoveTo(at);
    CHECK(screen.Frame().empty());
    CHECK(screen.ui.hovered == server);
    CHECK(screen.Click(at) == Intents{Select{server}});
    CHECK(screen.Click(at, 1).empty());
    CHECK(screen.ui.menu_target == server);
    screen.Press(ImGuiKey_Escape);
    screen.MoveTo(screen.Layout().top.center());
    screen.Frame();
    CHECK(screen.ui.hovered == raft::course::Target{});
}

TEST_CASE("screen: the event list works on the stage and in its own panel at once") {
    Busy screen;
    screen.ui.stage_view = ViewById("story");
    screen.Frame();
    const ScreenLayout layout = screen.Layout();
    for (const Rect& panel : {layout.stage, layout.story}) {
        std::size_t asked = 0;
        for (float y = panel.min.y + 50; y < panel.max.y; y += 25) {
            asked += CountOf<Select>(screen.Click({panel.center().x, y}));
        }
        CHECK(asked > 0);
    }
}

TEST_CASE("screen: two frames of the same state are identical") {
    for (const ThemeKind kind : {ThemeKind::kLight, ThemeKind::kDark}) {
        Busy screen(kind);
        const std::uint64_t first = screen.FrameHash();
        screen.Frame();
        CHECK(screen.FrameHash() == first);
        screen.Play("run 1ms\n");
        screen.Frame();
        CHECK(screen.FrameHash() != first);
    }
}

TEST_CASE("screen: any number of servers can be drawn at any size") {
    for (const Vec2 size : {kMinWindowSize, Vec2{1920, 1080}, Vec2{400, 300}}) {
        for (const int servers : {1, 2, 9, 51}) {
            HeadlessScreen screen(size);
            screen.Play("cluster " + std::to_string(servers) + "\nrun 1s\n");
            screen.Frame();
            screen.Frame();
            CHECK(screen.Vertices() > 1000);
        }
    }
}

}  // namespace render::views::screen_test
