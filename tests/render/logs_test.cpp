// Tests the logs view: it follows the newest entries until the user scrolls, clicks select, and any
// number of rows is readable.
#include <doctest/doctest.h>

#include "tests/render/find_item.h"

namespace render::views::logs_test {

namespace {

void Show(HeadlessScreen& screen, const char* script) {
    screen.Play(script);
    screen.ui.stage_view = ViewById("logs");
    screen.ui.dock_view = ViewById("ring");
    screen.Frame();
    screen.Frame();
}

}  // namespace

TEST_CASE("logs: the newest entries show, until the user goes back") {
    HeadlessScreen screen;
    Show(screen, "run until leader\nload 100/s for 300ms\nrun 1s\n");
    const auto last = screen.history.cluster().servers()[0].node().log().last_index();
    REQUIRE(last > 20);
    CHECK(screen.ShowsText(std::to_string(last)));
    CHECK_FALSE(screen.ShowsTextOnStage("Latest"));
    const Rect stage = screen.Layout().stage;
    for (int i = 0; i < 3; ++i) ClickItem(screen, stage, {"###log-left"});
    CHECK_FALSE(screen.ShowsTextOnStage(std::to_string(last)));
    ClickItem(screen, stage, {"###log-newest"});
    CHECK(screen.ShowsText(std::to_string(last)));
}

TEST_CASE("logs: a log that ends before the visible indices does not look empty") {
    HeadlessScreen screen;
    Show(screen, "timeout S1\nrun until commit 1\ncrash S2\nload 100/s for 300ms\nrun 1s\n");
    CHECK(screen.ShowsTextOnStage("ends at index 1"));
}

TEST_CASE("logs: a click selects an entry, or left of them its server") {
    HeadlessScreen screen;
    Show(screen, "run until leader\nrun until commit 1\n");
    // Below the panel's head and the indices.
    const Vec2 row = screen.Layout().stage.min + Vec2{0, 38 + 22 + 20};
    screen.Click(row + Vec2{110, 0});
    CHECK(screen.ui.selected == raft::course::Target{raft::course::TargetKind::kEntry, 0, 1});
    screen.Click(row + Vec2{30, 0});
    CHECK(screen.ui.selected == raft::course::Target{raft::course::TargetKind::kServer, 0, 0});
}

TEST_CASE("logs: matchIndex and nextIndex appear on request") {
    HeadlessScreen screen;
    Show(screen, "run until leader\nrun until commit 1\n");
    CHECK_FALSE(screen.ShowsTextOnStage("match"));
    ClickItem(screen, screen.Layout().stage, {"###log-progress"});
    CHECK(screen.ShowsTextOnStage("match"));
}

TEST_CASE("logs: a configuration entry gets a column that is wide enough for its members") {
    HeadlessScreen screen;
    Show(screen, "timeout S1\nrun until leader S1\nrun 100ms\nchange {S1 S2 S3}\nrun 200ms\n");
    CHECK(screen.ShowsTextOnStage("joint config {1,2,3,4,5}"));
    CHECK_FALSE(screen.ShowsTextOnStage("..."));
}

TEST_CASE("logs: more rows than fit keep a readable height") {
    HeadlessScreen screen;
    Show(screen, "cluster 51\n");
    CHECK(screen.ShowsText("S9"));
    CHECK_FALSE(screen.ShowsTextOnStage("S50"));
}

TEST_CASE("logs: the palette can show nextIndex") {
    HeadlessScreen screen;
    Show(screen, "run until leader\nrun until commit 1\n");
    screen.Run("Show nextIndex");
    CHECK(screen.ShowsTextOnStage("match"));
}

TEST_CASE("logs: a retry that its session recognizes is marked and told as skipped") {
    HeadlessScreen screen;
    Show(screen, "cluster 3\ntimeout S1\nrun until commit 1\nincrement n 1\nrun 200ms\n");
    CHECK_FALSE(screen.ShowsText("struck out"));
    Show(screen, "retry C1\nrun 200ms\n");
    CHECK(screen.ShowsText("struck out: skipped"));
    std::string story;
    for (const auto& event : screen.story.told()) story += Describe(event).text + "\n";
    CHECK(story.find("S3 skipped entry 4 as a duplicate: it repeats serial number 1") !=
          story.npos);
    CHECK(story.find("succeeded: S1 skipped entry 4 as a duplicate") != story.npos);
    CHECK(story.find("applied entry 4") == story.npos);
    const auto skipped = [&](raft::Index index) {
        return screen.history.cluster().server(raft::NodeId{3}).WhySkipped(index).has_value();
    };
    CHECK((skipped(4) && !skipped(3)));
    screen.Play("crash S3\n");
    CHECK_FALSE(skipped(4));
    screen.Play("restart S3\nrun 200ms\n");
    CHECK(skipped(4));
}

}  // namespace render::views::logs_test
