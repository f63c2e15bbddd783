// Tests the whole screen: keys, bars and panels are wired up, and the same cluster gives the same
// frame at any size.
#include "render/screen/screen.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "render/state/view_kinds.h"
#include "tests/render/find_item.h"

namespace render::views::screen_test {

namespace {

using Intents = std::vector<Intent>;

// S1 leads, and an entry is on its way to the others.
constexpr const char* kBusy =
    "cluster 5\nset election-timeout 20s..30s\ntimeout S1\nrun until leader S1\nrun 100ms\n"
    "put x 1\nrun 1ms\n";

struct Busy : HeadlessScreen {
    explicit Busy(ThemeKind theme = ThemeKind::kLight) {
        ui.settings.theme = theme;
        Play(kBusy);
        // Let all animations finish.
        for (int i = 0; i < 40; ++i) Frame();
    }
};

template <typename T>
std::size_t CountOf(const Intents& intents) {
    return static_cast<std::size_t>(std::count_if(
        intents.begin(), intents.end(), [](const Intent& intent) { return intent.Is<T>(); }));
}

}  // namespace

TEST_CASE("screen: the object under the pointer is hovered, and a click selects it") {
    Busy screen;
    const raft::course::Target server{raft::course::TargetKind::kServer, 3, 0};
    const Vec2 at = screen.Ring().node_centers[3];
    screen.MoveTo(at);
    CHECK(screen.Frame().empty());
    CHECK(screen.ui.picture.hovered_target == server);
    CHECK(screen.Click(at) == Intents{Select{server}});
    CHECK(screen.Click(at, 1).empty());
    CHECK(screen.ui.picture.menu_target == server);
    screen.Press(ImGuiKey_Escape);
    screen.MoveTo(screen.Layout().top_bar.center());
    screen.Frame();
    CHECK(screen.ui.picture.hovered_target == raft::course::Target{});
}

TEST_CASE("screen: a tab shows its view, which can be enlarged and put back") {
    Busy screen;
    CHECK(DockView(screen.ui) == kMainTabs[0]);
    const Rect dock = screen.Layout().tabbed_panel;
    const Rect tabs{dock.min, {dock.max.x, dock.min.y + 36}};
    ClickItem(screen, tabs, {"rules", "###tab"});
    CHECK(DockView(screen.ui) == ViewById("rules"));
    ClickItem(screen, tabs, {"events", "###tab"});
    ClickItem(screen, dock, {"###events-events"});
    screen.Frame();
    CHECK(CountOf<Select>(screen.Click(dock.center())) == 1);
    screen.ui.why_event_id.reset();  // Its card has made the panel taller.
    ClickItem(screen, tabs, {"###more"});
    screen.Frame();
    ClickItem(screen, {{0, 0}, {1280, 720}}, {"Enlarge this view"});
    CHECK(screen.ui.settings.stage_view == ViewById("events"));
    CHECK(Shows(screen.ui, ViewById("ring")));
    CHECK(Shows(screen.ui, ViewById("logs")));
    screen.Frame();
    const Rect stage = screen.Layout().main_view;
    ClickItem(screen, {stage.min, {stage.max.x, stage.min.y + 36}}, {"###ring-back"});
    CHECK(screen.ui.settings.stage_view == ViewById("ring"));
    CHECK(DockView(screen.ui) == ViewById("events"));
}

TEST_CASE("screen: on a phone, the logs are the first tab") {
    HeadlessScreen screen({390, 844});
    screen.Frame();
    CHECK(screen.Layout().logs.height() == 0);
    CHECK(DockView(screen.ui) == ViewById("logs"));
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
