// Tests which times and messages the sequence diagram shows, and where its arrows end.
#include <doctest/doctest.h>

#include <algorithm>

#include "render/picture/diagram_scene.h"
#include "render/picture/picture.h"
#include "tests/render/headless.h"
#include "tests/render/recording_canvas.h"

namespace render::views::diagram_test {

namespace {

using raft::sim::kMillisecond;

DiagramScene SceneOf(HeadlessScreen& screen, float width = 440) {
    DiagramScene scene;
    screen.Draw([&](const View& view) { scene = DiagramSceneOf(view, 0, width); });
    return scene;
}

}  // namespace

TEST_CASE("diagram: a broken axis has one scale, and fills its width") {
    const BrokenAxis axis({{0, 10}, {1000, 1030}}, 100, 500 + kAxisBreakWidth, 1);
    CHECK(axis.X(0) == 100);
    CHECK(axis.X(10) == 200);
    CHECK(axis.X(505) == 200 + kAxisBreakWidth / 2);
    CHECK(axis.X(1000) == 200 + kAxisBreakWidth);
    CHECK(axis.X(1030) == 500 + kAxisBreakWidth);
    CHECK(axis.X(-5) == 50);
}

TEST_CASE(
    "diagram: heartbeats do not push the last step out, and only their latest round is shown") {
    HeadlessScreen screen;
    screen.Play("cluster 3\nset latency 10ms\ntimeout S1\nrun 3s\n");
    const DiagramScene scene = SceneOf(screen);
    REQUIRE(scene.axis.intervals().size() == 2);
    CHECK(scene.axis.start() == 0);
    CHECK(scene.axis.intervals()[1].start > 2900 * kMillisecond);
    CHECK(std::ranges::count(scene.arrows, raft::MessageType::kRequestVote, &MessageArrow::type) ==
          2);
    // The first round announces the leader, and so belongs to the election.
    const auto is_later_heartbeat = [](const MessageArrow& arrow) {
        return arrow.is_heartbeat && arrow.sent_at > 30 * kMillisecond;
    };
    CHECK(std::ranges::count_if(scene.arrows, is_later_heartbeat) <= 4);
}

TEST_CASE("diagram: what does not fit is left out in whole steps") {
    HeadlessScreen screen;
    screen.Play("cluster 3\nset latency 10ms\nhold timers\ntimeout S1\nrun 100ms\n");
    for (int i = 0; i < 10; ++i) screen.Play("put x 1\nrun 100ms\n");
    for (const float width : {200.0F, 300.0F, 440.0F}) {
        const DiagramScene scene = SceneOf(screen, width);
        CHECK(scene.axis.start() > 100 * kMillisecond);
        CHECK(scene.arrows.size() % 4 == 0);  // Two requests and their replies.
        for (const MessageArrow& arrow : scene.arrows) CHECK(arrow.sent_at >= scene.axis.start());
    }
}

TEST_CASE("diagram: a long run shows its latest heartbeats, and under load no part is left empty") {
    HeadlessScreen screen;
    screen.Play("cluster 5\nrun 60s\n");
    CHECK(SceneOf(screen).axis.start() > 59'900 * kMillisecond);
    screen.Play("cluster 9\nload 300/s\nrun 1s\n");
    const DiagramScene scene = SceneOf(screen);
    REQUIRE_FALSE(scene.arrows.empty());
    CHECK(scene.arrows.front().sent_at <= scene.axis.start());
}

TEST_CASE("diagram: a message that has not arrived stops short of its receiver") {
    for (const std::string rest :
         {"timeout S1\nrun 9ms\n", "hold RequestVote\ntimeout S1\nrun 100ms\n",
          "isolate S2\ntimeout S1\nrun 100ms\n"}) {
        CAPTURE(rest);
        HeadlessScreen screen;
        screen.Play("cluster 2\nset latency 10ms\nhold timers\n" + rest);
        RecordingCanvas paper;
        screen.DrawOn(paper, [](const View& view) { DrawDiagram(view, {{0, 0}, {440, 300}}); });
        const auto receiver = std::ranges::find(paper.shapes(), "S2", &Shape::text);
        REQUIRE(receiver != paper.shapes().end());
        const Shape arrow =
            paper.First(ShapeKind::kLine, MakeTheme(screen.ui.theme).Term(0).outline);
        CHECK(arrow.bounds.height() > 20);
        CHECK(arrow.bounds.max.y < receiver->bounds.min.y);
    }
}

}  // namespace render::views::diagram_test
