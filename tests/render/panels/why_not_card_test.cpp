// Tests that every way to ask "why not?" opens the explanation.
#include <doctest/doctest.h>

#include "raft/sim/script/script.h"
#include "render/actions/actions.h"
#include "tests/render/find_item.h"

namespace render::views::why_not_test {

namespace {

constexpr const char* kStuck =
    "cluster 3\ntimeout S1\nput y 1\nrun 100ms\ncrash S2\ncut S1 S3\npause S3\n"
    "put x 1 to S1\nrun 3s\n";

// Draws frames until none is requested, and returns their number.
int Settle(HeadlessScreen& screen) {
    int frames = 0;
    for (; frames < 3 || (screen.ui.needs_another_frame && frames < 5000); ++frames) screen.Frame();
    return frames;
}

}  // namespace

TEST_CASE("why not: the badge of a stall says why, and the card follows the cluster") {
    HeadlessScreen screen;
    screen.Play(kStuck);
    Settle(screen);
    CHECK(screen.ShowsText("No progress: why?"));
    ClickItem(screen, screen.Layout().top_bar, {"###badge"});
    Settle(screen);
    CHECK(screen.ShowsText("The link S1"));
    for (const char* line : {"restart S2", "run 1s"})
        CHECK(screen.history.Do(std::get<raft::sim::Command>(*raft::sim::ParseLine(line))).ok());
    Settle(screen);
    CHECK(screen.ShowsText("Nothing is missing"));
    CHECK_FALSE(screen.ShowsText("S2 is down"));
    screen.Press(ImGuiKey_Escape);
    CHECK_FALSE(screen.ui.why_not_goal);
}

TEST_CASE("why not: opens from the cluster, a client, an entry, an empty slot or a typed line") {
    using enum raft::sim::Goal::Kind;
    using raft::sim::Goal;
    HeadlessScreen screen;
    screen.Play("run 1ms\n");
    Settle(screen);
    ClickItem(screen, screen.Layout().main_view, {"###why-no-leader"});
    CHECK(std::exchange(screen.ui.why_not_goal, {}) == Goal{});
    screen.Play(kStuck);
    Settle(screen);
    ClickItem(screen, screen.Layout().main_view, {"###client 1"});
    CHECK(std::exchange(screen.ui.why_not_goal, {}) ==
          Goal{.kind = kAnswered, .client = raft::ClientId{1}});
    const Vec2 first = screen.Layout().logs.min + Vec2{85, 60};
    screen.Click(first);
    CHECK_FALSE(screen.ui.why_not_goal);
    screen.Click(first + Vec2{60, 0});
    CHECK(std::exchange(screen.ui.why_not_goal, {}) == Goal{kCommit, raft::NodeId{1}, 2});
    Settle(screen);  // The card has taken room from the logs.
    screen.Click(first + Vec2{60, 65});
    CHECK(screen.ui.why_not_goal == Goal{kApplied, raft::NodeId{2}, 2});
    screen.Draw([&](const View& view) {
        screen.Apply(std::get<UiIntent>(ParseTypedInput(view, "why not stable").intent.value()));
    });
    CHECK(screen.ui.why_not_goal == Goal{kStable});
}

}  // namespace render::views::why_not_test
