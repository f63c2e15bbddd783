// Tests that state is distinguishable by shape, not only by color.
//
// Covers roles, timers, message markers and committed entries, drawn on a
// `RecordingCanvas`.
#include "render/picture/parts/shapes.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>

#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/log_row.h"
#include "render/picture/parts/symbols.h"
#include "tests/render/headless.h"
#include "tests/render/recording_canvas.h"

namespace render::views::shapes_test {

namespace {

const Theme kTheme = MakeTheme(ThemeKind::kLight);
const TermHue kHue = kTheme.Term(HueOf(4));

// Three servers that are ticked by hand, S1 their leader.
const std::string kLed =
    "cluster 3\nset clock manual\nset delivery manual\n"
    "given S1 term 4 vote S1 log [1:x=1 4:y=2] commit 1 role leader\n"
    "given S2 term 4 vote S1 log [1:x=1] commit 1\n"
    "given S3 term 4 log [1:x=1 3:z=3] commit 1\n";
constexpr const char* kVoting = "seed 1\nset latency 10ms\ntimeout S1\nrun 5ms\n";

// Draws one server after a script, with reduced motion.
struct DrawnServer {
    RecordingCanvas canvas{};

    explicit DrawnServer(const std::string& script, std::size_t slot = 0,
                         DetailLevel detail = DetailLevel::kFull) {
        HeadlessScreen screen;
        screen.Play(script);
        screen.ui.settings.reduced_motion = true;
        const ServerPlacement position{.center = {100, 100},
                                       .radius = detail == DetailLevel::kSmall ? 9.0F : 40.0F,
                                       .detail_level = detail};
        screen.Draw([&](const View& view) {
            DrawServer(view, canvas, view.cluster.servers()[slot], position);
        });
    }
};

struct DrawnMessage {
    RecordingCanvas canvas{};

    explicit DrawnMessage(raft::MessageBody body, MessagePlacement position = {},
                          float room = 200) {
        HeadlessScreen screen;
        screen.Draw([&](const View& view) {
            const MessageSymbol symbol = SymbolOf(view, {.term = 4, .body = std::move(body)});
            position.direction = {1, 0};
            FitLabel(canvas, symbol, 13, room, room, position);
            DrawMessage(canvas, kTheme, symbol, position);
        });
    }

    // Returns its lines of text, each followed by a slash.
    [[nodiscard]] std::string Words() const {
        std::string words;
        for (const Shape& shape : canvas.shapes())
            words += shape.text.empty() ? "" : shape.text + "/";
        return words;
    }

    // Describes the shapes without their hues.
    [[nodiscard]] std::string Outline() const {
        std::string text;
        for (const Shape& shape : canvas.shapes()) {
            text += std::to_string(static_cast<int>(shape.kind)) + (shape.dashed ? "d" : ":") +
                    std::to_string(static_cast<int>(shape.bounds.width())) + shape.text +
                    (shape.color == kTheme.panel_fill ? " hollow " : " ");
        }
        return text;
    }
};

// A log in columns of 50 pixels, the first one at 100.
struct DrawnLog {
    RecordingCanvas canvas{};

    explicit DrawnLog(const std::string& script, LogRowLayout position = {}, std::size_t slot = 0,
                      const raft::course::Narration& narration = {}) {
        HeadlessScreen screen;
        screen.Play(script);
        screen.app_state.narration = narration;
        position.top_left = {100, 0};
        position.column_count = 7;
        position.column_pitch = 50;
        position.row_pitch = 44;
        position.cell_height = 32;
        position.fonts.size = 12;
        screen.Draw([&](const View& view) {
            DrawLog(view, canvas, view.cluster.servers()[slot].node(), position);
        });
    }
};

}  // namespace

TEST_CASE("server: a disc in its term's hue, with as much text as fits") {
    const DrawnServer server(kLed, 1);
    CHECK(server.canvas.Count(ShapeKind::kDisc, kHue.fill) == 1);
    for (const char* text : {"S2", "Follower", "term 4"}) CHECK(server.canvas.HasText(text));
    CHECK(DrawnServer(kLed, 1, DetailLevel::kCompact).canvas.HasText("t4"));
    const DrawnServer small(kLed, 1, DetailLevel::kSmall);
    CHECK(small.canvas.HasText("S2"));
    CHECK_FALSE(small.canvas.HasText("term 4"));
}

TEST_CASE("server: a leader is solid, and only a timer is a ring") {
    const DrawnServer leader(kLed);
    CHECK(leader.canvas.Count(ShapeKind::kDisc, kHue.fill) == 0);
    CHECK(leader.canvas.Count(ShapeKind::kText, kTheme.text_on_accent) == 3);
    CHECK(leader.canvas.Count(ShapeKind::kArc) == 0);
    const DrawnServer candidate(kVoting);
    CHECK(candidate.canvas.HasText("Candidate"));
    CHECK(candidate.canvas.Count(ShapeKind::kArc) == 1);
}

TEST_CASE("server: one that is down is grey under a red cross, without a timer") {
    const DrawnServer down(kLed + "crash S2\n", 1);
    CHECK(down.canvas.Count(ShapeKind::kDisc, kTheme.down_fill) == 1);
    CHECK(down.canvas.Count(ShapeKind::kDisc, kHue.fill) == 0);
    CHECK(down.canvas.Count(ShapeKind::kLine, kTheme.alarm) == 2);
    CHECK(down.canvas.Count(ShapeKind::kArc) == 0);
    CHECK(down.canvas.HasText("Crashed"));
}

TEST_CASE("server: the election timer is an arc of the remaining time") {
    const DrawnServer server("cluster 3\nset clock manual\ntimer S1 200ms\ntick S1 50\n");
    // The full circle is the longest timeout, 300 ms.
    CHECK(server.canvas.First(ShapeKind::kArc, kTheme.timer_color).share == doctest::Approx(0.5F));
}

TEST_CASE("server: a held timer stands still, and begins with a pause symbol") {
    const DrawnServer server("cluster 3\ntimer S1 200ms\nrun 50ms\nhold timers\nrun 1s\n");
    const Color color = kTheme.timer_color;
    CHECK(server.canvas.First(ShapeKind::kArc, color).share == doctest::Approx(0.46F));
    CHECK(server.canvas.Count(ShapeKind::kLine, color) == 2);
}

TEST_CASE("message: every request has a shape of its own, and every reply is a yes or a no") {
    using namespace raft;
    const std::vector<MessageBody> bodies{
        RequestVote{},
        RequestVote{.is_pre_vote = true},
        AppendEntries{},
        AppendEntries{.entries = Entries(std::vector<Entry>{{.term = 3}})},
        AppendEntriesReply{true},
        AppendEntriesReply{true, 1},
        AppendEntriesReply{false},
        InstallSnapshot{},
        TimeoutNow{},
        ReadIndex{}};
    std::set<std::string> outlines;
    for (const MessageBody& body : bodies) outlines.insert(DrawnMessage(body).Outline());
    CHECK(outlines.size() == bodies.size());
    for (const bool is_yes : {false, true}) {
        const std::string answer = DrawnMessage(AppendEntriesReply{is_yes, 1}).Outline();
        for (const MessageBody& body :
             std::vector<MessageBody>{RequestVoteReply{is_yes}, RequestVoteReply{is_yes, true},
                                      InstallSnapshotReply{is_yes}})
            CHECK(DrawnMessage(body).Outline() == answer);
    }
}

TEST_CASE(
    "message: it names its command or counts its entries, and names terms other than its own") {
    const raft::Log log = [] {
        HeadlessScreen screen;
        screen.Play("given S1 term 4 log [2:x=1 3:x=2 4:x=5 4:x=6 4]\n");
        return screen.history.cluster().servers()[0].node().log();
    }();
    const auto carrying = [&](raft::Index first, raft::Index last) {
        std::vector<raft::Entry> entries;
        for (raft::Index index = first; index <= last; ++index) entries.push_back(log.At(index));
        return raft::AppendEntries{.entries = raft::Entries(entries)};
    };
    CHECK(DrawnMessage(carrying(3, 3)).Words() == "x=5/");
    CHECK(DrawnMessage(carrying(3, 4)).Words() == "2/entries/");
    CHECK(DrawnMessage(carrying(5, 5)).Words() == "term 4/1 entry/");
    CHECK(DrawnMessage(carrying(1, 3)).Words() == "terms 2–4/3 entries/");
    const DrawnMessage old_entry(carrying(1, 1));
    CHECK(old_entry.Words() == "term 2/x=1/");
    CHECK(old_entry.canvas.Count(ShapeKind::kPolygon, kTheme.Term(HueOf(2)).fill) == 1);
    CHECK(old_entry.canvas.Count(ShapeKind::kPolygon, kHue.outline) == 1);
    // No digit stands alone where there is no room, or for several messages.
    CHECK(DrawnMessage(carrying(3, 3), {}, 10).Words().empty());
    CHECK(DrawnMessage(carrying(3, 3), {.count = 3}).Words() == "x=5/");
    CHECK(DrawnMessage(carrying(3, 3), {.count = 3}).Outline() !=
          DrawnMessage(carrying(3, 3)).Outline());
    CHECK(DrawnMessage(raft::AppendEntriesReply{true}, {.count = 3}).Words().empty());
    const raft::InstallSnapshot snapshot{.last_included = {.term = 2, .index = 7}, .done = true};
    CHECK(DrawnMessage(snapshot).Words() == "snapshot/≤7/");
    CHECK(DrawnMessage(snapshot, {}, 10).Outline() !=
          DrawnMessage(carrying(3, 3), {}, 10).Outline());
}

TEST_CASE("message: a lost one has only its shape and a slash, and a held one has a pause icon") {
    const DrawnMessage lost(raft::RequestVote{}, {.lost = true});
    CHECK(lost.Words().empty());
    CHECK_FALSE(DrawnMessage(raft::RequestVote{}).Words().empty());
    CHECK(lost.canvas.shapes().size() == DrawnMessage(raft::RequestVote{}).canvas.shapes().size());
    CHECK(lost.canvas.Count(ShapeKind::kLine, kTheme.alarm) == 1);
    const DrawnMessage held(raft::AppendEntries{}, {.held = true});
    CHECK(held.canvas.Count(ShapeKind::kFill, kTheme.panel_fill) == 2);
}

TEST_CASE("log: an entry is drawn in its index's column, dashed until it is committed") {
    const DrawnLog log(kLed);
    const Rect second = log.canvas.First(ShapeKind::kFill, kHue.fill).bounds;
    CHECK(second.min.x > 150);
    CHECK(second.max.x < 200);
    for (const char* text : {"x=1", "term 1", "y=2", "term 4"}) CHECK(log.canvas.HasText(text));
    CHECK(log.canvas.CountDashed(ShapeKind::kStroke, kHue.outline) == 1);
    CHECK(log.canvas.Count(ShapeKind::kStroke, kTheme.Term(0).outline) == 1);
    const Rect line = log.canvas.First(ShapeKind::kFill, kTheme.text).bounds;
    CHECK(line.center().x == doctest::Approx(150));

    const DrawnLog scrolled(kLed, {.first_index = 2});
    CHECK_FALSE(scrolled.canvas.HasText("x=1"));
    CHECK(scrolled.canvas.First(ShapeKind::kFill, kHue.fill).bounds.min.x < 150);
}

TEST_CASE("log: an entry is solid only up to this server's commitIndex, which the line marks") {
    const std::string script =
        "cluster 3\nset clock manual\nset delivery manual\n"
        "given S1 term 1 vote S1 role leader log [1:x=1 1:y=2 1:z=3] commit 2\n"
        "given S2 term 1 vote S1 log [1:x=1 1:y=2] commit 1\n"
        "given S3 term 1 vote S1 log [1:x=1 1:y=2] commit 2\ncrash S3\n";
    const auto dashed = [](const DrawnLog& log) {
        return log.canvas.CountDashed(ShapeKind::kStroke, kTheme.Term(0).outline);
    };
    CHECK(dashed(DrawnLog(script)) == 1);
    const DrawnLog behind(script, {}, 1);
    CHECK(dashed(behind) == 1);
    CHECK(behind.canvas.First(ShapeKind::kFill, kTheme.text).bounds.center().x ==
          doctest::Approx(150));
    const DrawnLog down(script, {}, 2);
    CHECK(dashed(down) == 2);
    CHECK(down.canvas.Count(ShapeKind::kFill, kTheme.text) == 0);
    // A lesson distinguishes uncommitted entries only once it has introduced commitment.
    Narration lesson{.state = Narration::State::kWaiting,
                     .visible_parts = std::vector{raft::sim::ScreenPart::kLogs},
                     .kind = RunKind::kCourseLesson};
    CHECK(dashed(DrawnLog(script, {}, 0, lesson)) == 0);
    lesson.visible_parts->push_back(raft::sim::ScreenPart::kCommit);
    CHECK(dashed(DrawnLog(script, {}, 0, lesson)) == 1);
    // When the user plays a server, the drawing must not reveal what is committed.
    CHECK(DrawnLog(script, {}, 0, {.played_server = NodeAt(0)}).canvas.Count(ShapeKind::kStroke) ==
          0);
}

TEST_CASE("log: what a snapshot replaced is one block, and long labels are left out") {
    const DrawnLog log(
        "cluster 3\nset clock manual\n"
        "given S1 term 2 log [1:x=1 1:y=1 1:y=2 2:key=a-long-value] commit 4 snapshot 3\n");
    CHECK(log.canvas.First(ShapeKind::kFill, kTheme.text_muted).bounds.max.x ==
          doctest::Approx(250).epsilon(0.02));
    CHECK(log.canvas.HasText("last index 3, term 1"));
    CHECK(log.canvas.HasText("snapshot: x=1 y=2"));
    CHECK_FALSE(log.canvas.HasText("y=2"));
    for (const Shape& shape : log.canvas.shapes()) CHECK_FALSE(shape.text.starts_with("k"));
    for (const Shape& shape : log.canvas.shapes()) {
        if (shape.kind == ShapeKind::kText && shape.bounds.min.x > 250)
            CHECK(shape.bounds.max.x <= 300);
    }
}

}  // namespace render::views::shapes_test
