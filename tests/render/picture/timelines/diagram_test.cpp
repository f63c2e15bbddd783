// Tests which times and messages the sequence diagram shows, and where its arrows end.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <random>

#include "render/picture/picture.h"
#include "render/picture/timelines/diagram_scene.h"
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

DiagramScene FigureSceneOf(HeadlessScreen& screen, TimeRange range) {
    DiagramScene scene;
    screen.Draw([&](View view) {
        const PanelRequest request;
        PanelReport report;
        view.request = &request;
        view.report = &report;
        view.style.time_range = range;
        scene = DiagramSceneOf(view, 0, 500);
    });
    return scene;
}

// Returns a script with writes, elections, faults, and links that are slow or held.
std::string RandomRun(std::uint64_t seed) {
    std::mt19937_64 random(seed);
    const auto number = [&](std::uint64_t most) { return std::to_string(1 + random() % most); };
    std::string script = "seed " + std::to_string(seed) + "\ncluster 3\nset latency 2ms..8ms\n" +
                         "timeout S1\nrun 40ms\n";
    for (int i = 0; i < 4; ++i) {
        const std::string server = random() % 2 == 0 ? "S2" : "S3";
        const std::array<std::string, 5> lines{
            "put x 1", "crash " + server + "\nrestart " + server + "\ntimeout " + server,
            "latency S1 " + server + " " + number(70) + "ms\nput y 1",
            "hold -> " + server + "\nput z 1\nrun " + number(60) + "ms\nrelease",
            "isolate " + server + "\nrun " + number(90) + "ms\nheal"};
        script += lines.at(random() % lines.size()) + "\nrun " + number(150) + "ms\n";
    }
    return script;
}

bool CrossesBreak(const MessageArrow& arrow, const BrokenAxis& axis) {
    const auto is_crossed = [&](TimeInterval before, TimeInterval after) {
        return arrow.sent_at < after.start && arrow.ends_at > before.end;
    };
    return std::ranges::adjacent_find(axis.intervals(), is_crossed) != axis.intervals().end();
}

// Returns the texts of the Diagram tab after S1 has been elected and `rest` has been played.
std::vector<Shape> TextsAfter(const std::string& rest, Vec2 size = {900, 400}) {
    HeadlessScreen screen;
    screen.Play("cluster 3\nset latency 10ms\ntimeout S1\nrun 40ms\n" + rest);
    RecordingCanvas paper;
    screen.DrawOn(paper, [&](const View& view) { DrawDiagram(view, {{0, 0}, size}); });
    std::vector<Shape> texts = paper.shapes();
    std::erase_if(texts, [](const Shape& shape) { return shape.text.empty(); });
    return texts;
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

TEST_CASE("diagram: in random runs, no break cuts a message, and a given range has no break") {
    std::size_t break_count = 0;
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
        const std::string script = RandomRun(seed);
        CAPTURE(script);
        HeadlessScreen screen;
        screen.Play(script);
        const Micros now = screen.history.now();
        const DiagramScene whole = FigureSceneOf(screen, {0, now, /*has_explicit_start=*/true});
        REQUIRE(whole.axis.intervals().size() == 1);
        CHECK(whole.axis.X(now / 2) == doctest::Approx(250).epsilon(0.001));
        for (const DiagramScene& scene : {SceneOf(screen, 900), FigureSceneOf(screen, {0, now})}) {
            break_count += scene.axis.intervals().size() - 1;
            for (const MessageArrow& arrow : scene.arrows)
                REQUIRE_FALSE(CrossesBreak(arrow, scene.axis));
            // Only heartbeats and lost messages may be left out with the idle time.
            for (const MessageArrow& arrow : whole.arrows) {
                if (!arrow.is_routine() && arrow.fate == MessageArrow::Fate::kDelivered)
                    REQUIRE_FALSE(CrossesBreak(arrow, scene.axis));
            }
        }
    }
    CHECK(break_count > 200);
}

TEST_CASE("diagram: the bar of a leader ends at its crash, even if that is the last event") {
    HeadlessScreen screen;
    const auto bar_end_after = [&](const char* lines) {
        screen.Play(lines);
        RecordingCanvas paper;
        screen.DrawOn(paper, [](const View& view) { DrawDiagram(view, {{0, 0}, {440, 300}}); });
        const Color color = MakeTheme(screen.ui.settings.theme).Term(0).outline;
        return paper.First(ShapeKind::kFill, color).bounds.max.x;
    };
    const float end = bar_end_after("cluster 3\nset latency 10ms\ntimeout S1\nrun 40ms\n");
    CHECK(bar_end_after("crash S1\n") < end);
}

TEST_CASE("diagram: what does not fit is left out in whole steps") {
    HeadlessScreen screen;
    screen.Play("cluster 3\nset latency 10ms\nhold timers\ntimeout S1\nrun 100ms\n");
    for (int i = 0; i < 10; ++i) screen.Play("put x 1\nrun 100ms\n");
    for (const float width : {200.0F, 300.0F, 440.0F}) {
        const DiagramScene scene = SceneOf(screen, width);
        CHECK(scene.axis.start() > 100 * kMillisecond);
        CHECK(scene.arrows.size() % 6 == 0);  // Three requests and their replies.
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
            paper.First(ShapeKind::kLine, MakeTheme(screen.ui.settings.theme).Term(0).outline);
        CHECK(arrow.bounds.height() > 20);
        CHECK(arrow.bounds.max.y < receiver->bounds.min.y);
    }
}

TEST_CASE("diagram: a client's requests and answers are labeled, and so is the commit") {
    const auto count = [](const std::string& rest, const char* text) {
        return std::ranges::count(TextsAfter(rest), text, &Shape::text);
    };
    for (const char* text : {"C1", "write x=5", "commit x=5"}) {
        CAPTURE(text);
        CHECK(count("put x 5\nrun 100ms\n", text) == 1);
    }
    CHECK(count("put x 5 to S2\nrun 30ms\n", "try S1") == 1);
    CHECK(count("increment n 2\nrun 50ms\nget n\nrun 50ms\n", "n=2") == 2);
    CHECK(count("put x 1\nput y 2\nput z 3\nrun 20ms\n", "3 requests") == 1);
    // Those of both followers, which leave with the replies to a heartbeat, and the client's.
    CHECK(count("set inflight 0\nfsync S2 40ms\nfsync S3 40ms\nput x 1\nrun 90ms\n", "ok") == 3);
    CHECK(count("load 100/s\nrun 100ms\n", "C1") == 0);
}

TEST_CASE("diagram: each attempt of a client has its own times and fate") {
    using enum MessageArrow::Fate;
    HeadlessScreen screen;
    screen.Play(
        "cluster 3\nset latency 10ms\ntimeout S1\nrun 40ms\ncut S1 -> C1\nput x 5\nrun 50ms\n"
        "crash S1\nretry C1 to S1\nrun 25ms\nretry C1 to S2\nrun 5ms\n");
    const DiagramScene scene = SceneOf(screen, 900);
    std::vector<std::pair<Micros, MessageArrow::Fate>> sends;
    for (const MessageArrow& arrow : scene.arrows) {
        if (arrow.client_message == nullptr) continue;
        sends.emplace_back(arrow.sent_at / kMillisecond, arrow.fate);
        CHECK(arrow.ends_at == arrow.sent_at + 10 * kMillisecond);
    }
    CHECK((sends == decltype(sends){{40, kDelivered}, {70, kLost}, {90, kLost}, {115, kInFlight}}));
    REQUIRE(scene.commits.size() == 1);
    CHECK(scene.commits[0].at == 70 * kMillisecond);
}

TEST_CASE("diagram: replies that leave together are each paired with their own request") {
    for (const std::string wait : {"fsync S2 40ms\nput x 1\nrun 100ms\n",
                                   "pause S2\nput x 1\nrun 60ms\nresume S2\nrun 40ms\n"}) {
        CAPTURE(wait);
        HeadlessScreen screen;
        screen.Play("cluster 2\nset inflight 0\nset latency 10ms\ntimeout S1\nrun 100ms\n" + wait);
        std::vector<bool> requests;
        std::vector<bool> replies;
        for (const MessageArrow& arrow : SceneOf(screen, 900).arrows) {
            if (arrow.type && arrow.sent_at > 100 * kMillisecond)
                (arrow.is_reply ? replies : requests).push_back(arrow.is_heartbeat);
        }
        REQUIRE(requests.size() >= 2);
        CHECK_FALSE(requests[0]);
        CHECK(requests[1]);
        CHECK((replies == requests));
    }
}

TEST_CASE("diagram: a reply that waits for the disk and is then postponed keeps its request") {
    HeadlessScreen screen;
    screen.Play(
        "cluster 3\nset latency 10ms\nhold timers\nhold S2 -> S1\ntimeout S1\ntimeout S2\n"
        "run 50ms\nfsync S1 40ms\nput x 1 to S1 at-once\nrelease S2 -> S1\nrun 39999us\n");
    const raft::sim::EventId first = screen.history.cluster().last_event() + 1;
    screen.Play("put y 2 to S1 at-once\nrun 1ms\n");
    raft::sim::EventId input_event = 0;
    for (const raft::sim::Event& event :
         screen.history.Events(0, first, screen.history.cluster().last_event())) {
        const auto* const sent = std::get_if<raft::sim::MessageEvent>(&event.body);
        if (sent != nullptr && TypeOf(sent->message) == raft::MessageType::kRequestVoteReply)
            input_event = sent->input_event;
    }
    CHECK(input_event != 0);
}

TEST_CASE("diagram: entries that are resent to a crashed server do not push the write out") {
    CHECK(std::ranges::count(TextsAfter("crash S3\nput x 5\nrun 2s\n"), "write x=5",
                             &Shape::text) == 1);
}

TEST_CASE("diagram: labels keep apart, also under load") {
    for (const Vec2 size : {Vec2{580, 240}, Vec2{440, 160}}) {
        const std::vector<Shape> texts =
            TextsAfter("load 100/s\nrun 300ms\nput x 5\nrun 40ms\n", size);
        for (const Shape& a : texts) {
            for (const Shape& b : texts) {
                if (&a == &b || a.bounds.min.y != b.bounds.min.y) continue;
                CAPTURE(a.text);
                CAPTURE(b.text);
                CHECK_FALSE(a.bounds.Inset(-6).Overlaps(b.bounds));
            }
        }
    }
}

TEST_CASE("diagram: the messages of the past do not depend on whether digests were dropped") {
    const auto arrows_with = [](raft::sim::HistoryLimits limits) {
        HeadlessScreen screen;
        screen.history = raft::sim::History(raft::sim::Cluster(), limits);
        screen.Play("run until leader\nload 500/s\nrun 5s");
        std::vector<std::array<raft::Micros, 3>> arrows;
        const auto add = [&](const DiagramScene& scene) {
            CHECK(!scene.arrows.empty());
            for (const MessageArrow& arrow : scene.arrows)
                arrows.push_back({arrow.sent_at, arrow.ends_at, arrow.is_heartbeat});
        };
        add(FigureSceneOf(screen, {0, 1500 * kMillisecond, /*has_explicit_start=*/true}));
        screen.Play("goto 3s");
        add(SceneOf(screen));
        return arrows;
    };
    CHECK(arrows_with({.max_digests = 0, .protected_digest_blocks = 1}) == arrows_with({}));
}

}  // namespace render::views::diagram_test
