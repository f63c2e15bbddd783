// Tests entering and leaving the side-by-side comparison of two branches.
#include "render/views/views.h"

#include <doctest/doctest.h>

#include <string>

#include "tests/render/find_item.h"
#include "tests/render/recording_canvas.h"
#include "tests/translation_checks.h"

namespace render::views::compare_test {

namespace {

// Compares the branch what-if, on which S2 is paused, with main, on which S1 crashes.
void Compare(HeadlessScreen& screen, const std::string& more = "run 200ms\n",
             const std::string& cluster = "cluster 5\n") {
    screen.Play(cluster +
                "timeout S1\nrun until leader S1\nrun 100ms\nput x 1\nrun 100ms\n"
                "bookmark \"before\"\ncrash S1\nrun 600ms\ngoto \"before\"\n"
                "branch what-if\npause S2\n" +
                more);
    screen.ui.compare_with = "main";
    screen.Frame();
    screen.Frame();
}

}  // namespace

TEST_CASE("compare: what was done on either, and what differs") {
    HeadlessScreen screen;
    Compare(screen);
    CHECK(screen.ShowsText("what-if | main"));
    CHECK(screen.ShowsText(": on what-if you did pause S2, on main you did crash S1."));
    CHECK(screen.ShowsText("of 5 servers differ."));
    CHECK(screen.ShowsText("Crashed"));
    CHECK(screen.ShowsText("Paused"));
    CHECK(screen.ShowsText("x=1"));
    CHECK_FALSE(screen.ShowsText(", its end"));
}

TEST_CASE("compare: the other side's logs are drawn as they are there") {
    // S1 alone has x = 1 on main. Here it is committed, and S1 is down.
    HeadlessScreen screen;
    screen.Play(
        "cluster 3\ntimeout S1\nrun until leader S1\nrun 100ms\nisolate S1\n"
        "put x 1 to S1 no-session\nrun 1ms\nbookmark \"before\"\nrun 100ms\ngoto \"before\"\n"
        "branch what-if\nheal\nrun 99ms\ncrash S1\n");
    screen.ui.compare_with = "main";
    screen.ui.language = kChinese;
    RecordingCanvas paper;
    screen.DrawOn(paper, [](const View& view) { DrawComparison(view, {1280, 720}); });
    const Theme theme = MakeTheme(ThemeKind::kLight);
    CHECK(paper.CountDashed(ShapeKind::kStroke, theme.ink_soft) == 1);
    CHECK(paper.HasText("任期 1"));
    CHECK_FALSE(paper.HasText("term 1"));
}

TEST_CASE("compare: later commands of the other branch are listed, and can be repeated here") {
    HeadlessScreen screen;
    screen.Play(
        "cluster 3\ntimeout S1\nrun until leader S1\nrun 100ms\nbookmark \"before\"\ncrash S2\n"
        "run 50ms\nput x 2\nrun 200ms\ngoto \"before\"\nbranch what-if\npause S2\nrun 200ms\n");
    screen.ui.compare_with = "main";
    screen.Frame();
    screen.Frame();
    CHECK(screen.ShowsText("Only there, later: put x 2."));
    const auto wanted = ClickItem(screen, WindowRect("###compare-sheet"), {"###repeat"});
    REQUIRE(wanted.size() == 1);
    screen.Play("put x 2\n");
    screen.Frame();
    CHECK_FALSE(screen.ShowsText("Only there, later"));
}

TEST_CASE("compare: a branch that does not reach the moment is shown at its end") {
    HeadlessScreen screen;
    Compare(screen, "run 2s\n");
    CHECK(screen.ShowsText(", its end"));
}

TEST_CASE("compare: a branch equals itself, and an unknown branch opens nothing") {
    HeadlessScreen screen;
    Compare(screen);
    screen.ui.compare_with = "what-if";
    screen.Frame();
    CHECK(screen.ShowsText("All 5 servers are alike."));
    CHECK(screen.ShowsText("logs are the same"));
    screen.ui.compare_with = "nobody";
    screen.Frame();
    screen.Frame();
    CHECK(WindowRect("###compare-sheet").width() <= 0);
}

TEST_CASE("compare: two branches other than the current one") {
    HeadlessScreen screen;
    Compare(screen, "run 100ms\ngoto \"before\"\nbranch third\nrun 400ms\n");
    screen.ui.compare_left = "what-if";
    screen.Frame();
    screen.Frame();
    CHECK(screen.ShowsText("what-if | main"));
    CHECK(screen.ShowsText(": on what-if you did pause S2, on main you did crash S1."));
    CHECK(screen.ShowsText("Paused"));
    CHECK(screen.ShowsText(", its end"));
}

TEST_CASE("compare: the close button, Escape and a click outside close it") {
    HeadlessScreen screen;
    Compare(screen);
    const auto open_again = [&] {
        CHECK_FALSE(screen.ui.compare_with.has_value());
        screen.ui.compare_with = "main";
        screen.Frame();
        screen.Frame();
    };
    CHECK(screen.Click(WindowRect("###compare-sheet").center()).empty());
    CHECK(screen.ui.compare_with == "main");
    ClickItem(screen, WindowRect("###compare-sheet"), {"###sheet-cross"});
    open_again();
    CHECK(screen.Press(ImGuiKey_Escape).empty());
    open_again();
    screen.Click({20, 400});
    CHECK_FALSE(screen.ui.compare_with.has_value());
}

TEST_CASE("compare: stays inside the window, with 51 servers too, which scroll") {
    for (const Vec2 size : {Vec2{1280, 720}, Vec2{1024, 768}}) {
        for (const std::string servers : {"3", "51"}) {
            HeadlessScreen screen(size);
            Compare(screen, "run 1ms\n", "cluster " + servers + "\n");
            const Rect dialog = WindowRect("###compare-sheet");
            CHECK(dialog.width() > 700);
            CHECK(dialog.min.x >= 0);
            CHECK(dialog.min.y >= 0);
            CHECK(dialog.max.x <= size.x);
            CHECK(dialog.max.y <= size.y);
            screen.MoveTo(dialog.center());
            screen.Frame();
            screen.Frame();
            const std::uint64_t top = screen.FrameHash();
            ImGui::GetIO().AddMouseWheelEvent(0, -3);
            screen.Frame();
            screen.Frame();
            CHECK((screen.FrameHash() != top) == (servers == "51"));
        }
    }
}

}  // namespace render::views::compare_test
