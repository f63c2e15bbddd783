// Tests the presenter's caption, trail and stage-only hint: they appear on request, fade, and
// request frames only while fading.
#include <doctest/doctest.h>

#include <string>

#include "tests/render/headless.h"

namespace render::views::presenter_test {

namespace {

void Frames(HeadlessScreen& screen, int count) {
    for (int i = 0; i < count; ++i) screen.Frame();
}

}  // namespace

TEST_CASE("caption: shows the last major event, without requesting more frames") {
    HeadlessScreen screen;
    screen.Play("timeout S1\nrun until leader\n");
    screen.ui.story_open = false;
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

TEST_CASE("stage only: the hint about leaving the mode stays for a few seconds") {
    HeadlessScreen screen;
    screen.ui.alone = true;
    Frames(screen, 3);
    CHECK(screen.ui.wants_frame);
    Frames(screen, 28 * 5);
    CHECK_FALSE(screen.ui.wants_frame);
}

}  // namespace render::views::presenter_test
