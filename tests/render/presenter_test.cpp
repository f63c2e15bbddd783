// Tests the presenter's caption, trail and present mode.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "render/views/screen.h"
#include "tests/render/find_item.h"

namespace render::views::presenter_test {

namespace {

void Frames(HeadlessScreen& screen, int count) {
    for (int i = 0; i < count; ++i) screen.Frame();
}

}  // namespace

TEST_CASE("caption: shows the last major event, without requesting more frames") {
    HeadlessScreen screen;
    screen.Play("timeout S1\nrun until leader\n");
    screen.ui.caption_open = false;
    const std::string last = raft::sim::Translator().Tell(*screen.story.last_major_event()).text;
    Frames(screen, 3);
    CHECK_FALSE(screen.ShowsText(last));
    screen.ui.caption_open = true;
    Frames(screen, 3);
    CHECK(screen.ShowsText(last));
    CHECK_FALSE(screen.ui.wants_frame);
}

TEST_CASE("trail: follows the pointer, fades, and then stops requesting frames") {
    HeadlessScreen screen;
    screen.ui.trail_open = true;
    Frames(screen, 2);
    CHECK_FALSE(screen.ui.wants_frame);
    for (float x = 300; x < 500; x += 40) {
        screen.MoveTo({x, 300});
        screen.Frame();
    }
    CHECK(screen.ui.wants_frame);
    Frames(screen, 28);
    CHECK_FALSE(screen.ui.wants_frame);
    // A click leaves a ring that stays a little longer.
    screen.Click({500, 80});
    Frames(screen, 10);
    CHECK(screen.ui.wants_frame);

    screen.ui.reduced_motion = true;
    screen.MoveTo({600, 320});
    Frames(screen, 2);
    CHECK_FALSE(screen.ui.wants_frame);
}

TEST_CASE("present mode: a clicker steps, the action keys work, and Escape leaves") {
    HeadlessScreen screen;
    screen.Play("timeout S1\nrun until leader\n");
    screen.Frame();
    const auto forward = screen.Press(ImGuiKey_RightArrow);
    const auto back = screen.Press(ImGuiKey_LeftArrow);
    REQUIRE_FALSE(forward.empty());
    REQUIRE(forward != back);
    ClickItem(screen, screen.Layout().top, {"###present"});
    Frames(screen, 2);
    REQUIRE(screen.ui.presenting);
    const ScreenLayout layout = screen.Layout();
    CHECK(layout.logs.height() == layout.stage.height());
    CHECK(layout.caption.width() == 1280);
    CHECK(layout.dock.height() == 0);
    CHECK(layout.transport.height() == 0);
    CHECK(ThemeFor(screen.ui, {1920, 1080}).scale == doctest::Approx(2));
    CHECK_FALSE(screen.ui.wants_frame);

    CHECK(screen.Press(ImGuiKey_PageDown) == forward);
    CHECK(screen.Press(ImGuiKey_PageUp) == back);
    screen.Press(ImGuiKey_3);
    CHECK(screen.Press(ImGuiKey_C).size() == 1);
    screen.Press(ImGuiKey_Escape);
    CHECK_FALSE(screen.ui.presenting);
}

}  // namespace render::views::presenter_test
