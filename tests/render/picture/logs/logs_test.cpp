// Tests the logs view: selection, the rules that it draws, and its animations.
#include <doctest/doctest.h>

#include <algorithm>
#include <cmath>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "render/picture/logs/log_rules.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/shapes.h"
#include "render/picture/picture.h"
#include "render/state/view_kinds.h"
#include "tests/render/find_item.h"
#include "tests/render/recording_canvas.h"

namespace render::views::logs_test {

namespace {

void Show(HeadlessScreen& screen, const char* script) {
    screen.Play(script);
    screen.ui.settings.stage_view = ViewById("logs");
    screen.ui.settings.dock_view = ViewById("ring");
    screen.Frame();
    screen.Frame();
}

const Theme kTheme = MakeTheme(ThemeKind::kLight);
constexpr Rect kArea{{0, 0}, {600, 400}};

// S1 leads term 4, and has not sent anything yet.
const std::string kLeader =
    "cluster 3\nset election-timeout 20s..30s\nset heartbeat 10s\nset latency 10ms\n"
    "given S1 term 4 vote S1 role leader log [1:x=1 3:y=3]\n";
const std::string kSend = "heartbeat S1\nrun until delivered AppendEntries S1 S2\n";
const std::string kRetry = "run 1ms\nrun until delivered AppendEntries S1 S2\n";
const std::string kDiverged = kLeader + "given S2 term 3 log [1:x=1 2:y=2 2:z=2]\ncrash S3\n";

std::optional<LogComparison> Compared(HeadlessScreen& screen, const std::string& script) {
    if (!script.empty()) screen.Play(script);
    std::optional<LogComparison> found;
    screen.Draw([&](const View& view) { found = ComparisonInFocus(view); });
    return found;
}

// The shapes of the logs, two frames later.
struct DrawnLogs {
    RecordingCanvas canvas{};

    explicit DrawnLogs(HeadlessScreen& screen, const Rect& area = kArea) {
        screen.ui.settings.stage_view = ViewById("logs");
        screen.DrawOn(canvas, [&](const View& view) { DrawLogs(view, area); });
    }
    // Returns the bounds of the first red text that ends in `text`.
    [[nodiscard]] std::optional<Rect> RedText(const std::string& text) const {
        for (const Shape& shape : canvas.shapes()) {
            if (shape.color == kTheme.alarm && shape.text.ends_with(text)) return shape.bounds;
        }
        return std::nullopt;
    }
    [[nodiscard]] Rect BoxOf(const std::string& text) const {
        const auto found = std::ranges::find(canvas.shapes(), text, &Shape::text);
        REQUIRE_MESSAGE(found != canvas.shapes().end(), text);
        return found->bounds;
    }
    // Returns the bounds of all fills of `color` in the row of the server with this name.
    [[nodiscard]] Rect FillsOfRow(const std::string& name, Color color) const {
        std::optional<Rect> bounds;
        const float y = BoxOf(name).max.y;
        for (const Shape& shape : canvas.shapes()) {
            if (shape.kind == ShapeKind::kFill && shape.color == color && shape.bounds.min.y < y &&
                y < shape.bounds.max.y)
                bounds = Union(bounds.value_or(shape.bounds), shape.bounds);
        }
        return bounds.value();
    }
};

}  // namespace

TEST_CASE("logs: a log that ends in a band says where") {
    HeadlessScreen screen;
    Show(screen, "timeout S1\nput x 1\nrun 100ms\ncrash S2\nload 100/s for 300ms\nrun 1s\n");
    CHECK(screen.ShowsTextOnStage("ends at index 1"));
}

TEST_CASE("logs: a committed entry is dashed again once no server knows of the commit") {
    HeadlessScreen screen;
    screen.ui.settings.reduced_motion = true;
    screen.Play(
        "cluster 3\nset clock manual\ngiven S1 term 1 log [1:a=1 1:b=2 1:c=3] commit 2\n"
        "given S2 term 1 log [1:a=1 1:b=2]\n");
    const Color outline = kTheme.Term(0).outline;
    CHECK(DrawnLogs(screen).canvas.CountDashed(ShapeKind::kStroke, outline) == 3);
    CHECK(DrawnLogs(screen).canvas.HasText("solid: this server knows it is committed"));
    screen.Play("crash S1\nrestart S1\n");
    CHECK(DrawnLogs(screen).canvas.CountDashed(ShapeKind::kStroke, outline) == 5);
}

TEST_CASE("logs: all twelve columns of Figure 7 fit in a window, on a projector and on a phone") {
    for (const auto& [size, is_presented] : {std::pair{Vec2{1280, 720}, false},
                                             {{1280, 720}, true},
                                             {{390, 844}, false},
                                             {{390, 844}, true}}) {
        const std::string name = std::to_string(size.x) + (is_presented ? " presented" : "");
        CAPTURE(name);
        HeadlessScreen screen(size);
        screen.ui.settings.reduced_motion = true;
        screen.place().in_present_mode = is_presented;
        const FigureSettings settings{.given_log_length = 12};
        screen.app_state.figure_settings = &settings;
        screen.Play(
            "cluster 7\ngiven S1 term 7 log [1 1 1 4 4 5 5 6 6 6 7 7]\n"
            "given S2 term 7 log [1 1 1 2 2 2 3 3 3 3 3]\n");
        screen.Frame();
        const ScreenLayout layout = screen.Layout();
        const DrawnLogs logs(screen, layout.is_compact ? layout.tabbed_panel : layout.logs);
        // The entries of term 1 are the first three, and those of term 7 the last two.
        CHECK(logs.canvas.Count(ShapeKind::kFill, kTheme.Term(0).fill) == 6);
        CHECK(logs.canvas.Count(ShapeKind::kFill, kTheme.Term(6).fill) == 2);
    }
}

TEST_CASE("logs: the oldest entries of a long log are a low band in the colors of their terms") {
    HeadlessScreen screen;
    screen.ui.settings.reduced_motion = true;
    std::string log = " term 2 log [";
    for (int i = 1; i <= 60; ++i) log += (i <= 31 ? " 1:k=" : " 2:k=") + std::to_string(i);
    screen.Play("cluster 1\ngiven S1" + log + "]\n");
    const DrawnLogs logs(screen);
    const auto cell_count = std::ranges::count_if(
        logs.canvas.shapes(), [](const Shape& shape) { return shape.text.starts_with("k="); });
    CHECK(logs.canvas.HasText("k=60"));
    CHECK(logs.canvas.HasText("1–" + std::to_string(60 - cell_count)));
    const Rect cell = logs.FillsOfRow("S1", kTheme.Term(1).fill);
    const Rect first_term = logs.FillsOfRow("S1", kTheme.Term(0).fill);
    CHECK(first_term.height() < 0.6F * cell.height());
    CHECK(first_term.max.x == cell.min.x);
}

TEST_CASE("logs: a snapshot is one dark block, whether or not it ends in a band") {
    for (const char* const rest : {"", "crash S2\nload 100/s for 300ms\nrun 1s\n"}) {
        HeadlessScreen screen;
        screen.Play(std::string("timeout S1\nput x 1\nrun 100ms\nload 100/s for 300ms\nrun 1s\n") +
                    "snapshot S2\nrun 1s\n" + rest);
        const DrawnLogs logs(screen);
        const auto index = screen.history.cluster().servers()[1].node().log().base().index;
        const auto is_title = [](const Shape& shape) { return shape.text.starts_with("snapshot"); };
        REQUIRE(std::ranges::count_if(logs.canvas.shapes(), is_title) == 1);
        const auto title = std::ranges::find_if(logs.canvas.shapes(), is_title);
        CHECK((logs.canvas.HasTextWith("≤" + std::to_string(index)) ||
               logs.canvas.HasTextWith("last index " + std::to_string(index))));
        CHECK(logs.FillsOfRow("S2", kTheme.text_muted).Contains(title->bounds.center()));
    }
}

TEST_CASE("logs: a partition shades the rows without a majority, and moves no entry") {
    HeadlessScreen screen;
    screen.ui.settings.reduced_motion = true;
    screen.Play("cluster 5\ntimeout S1\nrun 100ms\nput x 1\nrun 100ms\n");
    const Rect entry = DrawnLogs(screen).BoxOf("x=1");
    const Rect second = DrawnLogs(screen).BoxOf("S2");
    const auto shaded_after = [&](const char* script) {
        screen.Play(script);
        const DrawnLogs logs(screen);
        std::string names;
        for (const char* const name : {"S1", "S2", "S3", "S4", "S5"}) {
            for (const Shape& shape : logs.canvas.shapes()) {
                if (shape.color == kTheme.down_fill &&
                    shape.bounds.Contains(logs.BoxOf(name).center()))
                    names += name;
            }
        }
        CHECK((logs.BoxOf("x=1") == entry && logs.BoxOf("S2") == second));
        CHECK(logs.canvas.HasText("shaded row: no majority") == !names.empty());
        return names;
    };
    CHECK(shaded_after("partition {S1 S3} {S2 S4 S5}") == "S1S3");
    CHECK(shaded_after("pause S4") == "S1S2S3S4S5");
    CHECK(shaded_after("resume S4\nheal\ncut S1 S2") == "");
    screen.app_state.narration.is_open_question = true;
    CHECK(shaded_after("isolate S2") == "");
}

TEST_CASE("logs: a panel as low as a phone's has five rows instead of the key") {
    HeadlessScreen screen;
    screen.Play("cluster 5\ntimeout S1\nput x 1\nrun until commit 1\n");
    for (const float height : {130.0F, 116.0F, 106.0F}) {
        const DrawnLogs logs(screen, {{0, 0}, {390, height}});
        CHECK(logs.BoxOf("S5").center().y < height);
        CHECK_FALSE(logs.canvas.HasText("Show nextIndex"));
    }
}

TEST_CASE("logs: an entry keeps its place and its look while the run goes on") {
    HeadlessScreen screen;
    screen.ui.settings.reduced_motion = true;
    screen.Play("cluster 5\ntimeout S1\nput y 1\nrun 100ms\n");
    // The cell, the term and the command of the first entry.
    const auto look = [&] {
        const DrawnLogs logs(screen);
        const auto& shapes = logs.canvas.shapes();
        const auto command = std::ranges::find(shapes, "y=1", &Shape::text);
        REQUIRE(command != shapes.end());
        CHECK(std::prev(command)->text == "term 1");
        return std::vector{logs.canvas.First(ShapeKind::kFill, kTheme.Term(0).fill).bounds,
                           std::prev(command)->bounds, command->bounds};
    };
    const std::vector<Rect> first = look();
    CHECK(first[1].height() < first[2].height());
    for (const char* const script : {"put x 1\nrun 100ms\n", "put x 2\nrun 100ms\n",
                                     "crash S1\nrun 900ms\n", "put x 3\nrun 900ms\n"}) {
        screen.Play(script);
        CHECK(look() == first);
    }
}

TEST_CASE("logs: the grid has a title and empty slots before the first entry") {
    HeadlessScreen screen;
    screen.Play("cluster 5\n");
    screen.Frame();
    const DrawnLogs logs(screen, screen.Layout().logs);
    CHECK((logs.canvas.HasText("Logs") && logs.canvas.HasText("5")));
    CHECK(logs.canvas.Count(ShapeKind::kFill, kTheme.track_fill.WithAlpha(0.55F)) >= 25);
}

TEST_CASE("logs: a command that does not fit is left out, and shown on hover") {
    HeadlessScreen screen;
    Show(screen, "cluster 1\ngiven S1 term 1 log [1:key=a-rather-long-value]\n");
    CHECK_FALSE(screen.ShowsText("key="));
    screen.MoveTo(screen.Layout().main_view.min + Vec2{130, 38 + 22 + 20});
    for (int i = 0; i < 3; ++i) screen.Frame();
    CHECK(screen.ShowsText("key=a-rather-long-value"));
}

TEST_CASE("logs: in a lesson, a new entry moves no other") {
    HeadlessScreen screen;
    screen.ui.settings.reduced_motion = true;
    screen.Play("cluster 3\ntimeout S1\nput a 1\nrun 100ms\n");
    screen.app_state.narration = {.state = Narration::State::kWaiting,
                                  .kind = RunKind::kCourseLesson};
    const auto first_entry = [&] { return DrawnLogs(screen, {{0, 0}, {614, 340}}).BoxOf("a=1"); };
    const Rect place = first_entry();
    for (int i = 0; i < 4; ++i) {
        screen.Play("put b 2\nrun 100ms\n");
        CHECK(first_entry() == place);
    }
}

TEST_CASE("logs: a page on nextIndex shows it large, with an arc for each rejection") {
    HeadlessScreen screen;
    screen.Play(
        "cluster 2\nhold timers\nset latency 10ms\n"
        "given S1 term 3 vote S1 role leader log [1:a=1 1:b=2 2:c=3 2:d=4]\n"
        "given S2 term 3 log [1:a=1]\nheartbeat S1\nrun until S1 next S2 3\n");
    using enum raft::sim::ScreenPart;
    screen.app_state.narration = {.state = Narration::State::kWaiting,
                                  .visible_parts = std::vector{kLogs, kTerms, kProgress},
                                  .kind = RunKind::kCourseLesson};
    const DrawnLogs logs(screen);
    CHECK(logs.BoxOf("nextIndex = 3").height() > 2 * kTheme.font_size.small);
    CHECK_FALSE(logs.BoxOf("nextIndex = 3").Overlaps(logs.BoxOf("matchIndex = 0")));
    CHECK(logs.canvas.Count(ShapeKind::kPolyline, kTheme.accent) == 2);
    screen.Play("run until S1 match S2 4\n");
    CHECK(DrawnLogs(screen).canvas.Count(ShapeKind::kPolyline, kTheme.accent) == 0);
}

TEST_CASE("logs: a click selects an entry, or left of them its server") {
    HeadlessScreen screen;
    Show(screen, "run until leader\nput x 1\nrun until commit 1\n");
    // Below the panel's head and the indices.
    const Vec2 row = screen.Layout().main_view.min + Vec2{0, 38 + 22 + 20};
    screen.Click(row + Vec2{130, 0});
    CHECK(screen.ui.picture.selected_target ==
          raft::course::Target{raft::course::TargetKind::kEntry, 0, 1});
    screen.Click(row + Vec2{30, 0});
    CHECK(screen.ui.picture.selected_target ==
          raft::course::Target{raft::course::TargetKind::kServer, 0, 0});
}

TEST_CASE("logs: matchIndex and nextIndex appear on request") {
    HeadlessScreen screen;
    Show(screen, "run until leader\nput x 1\nrun until commit 1\n");
    CHECK_FALSE(screen.ShowsTextOnStage("match"));
    ClickItem(screen, screen.Layout().main_view, {"###log-progress"});
    CHECK(screen.ShowsTextOnStage("match"));
}

TEST_CASE("logs: at no height does the next row cover a matchIndex marker") {
    HeadlessScreen screen;
    screen.ui.settings.reduced_motion = screen.ui.picture.logs_show_progress = true;
    screen.Play("timeout S1\nrun until leader S1\nput x 1\nrun 200ms\n");
    for (int height = 130; height < 400; height += 10) {
        CAPTURE(height);
        const DrawnLogs logs(screen, {{}, {390, static_cast<float>(height)}});
        const Rect marker = logs.canvas.First(ShapeKind::kDisc, kTheme.success).bounds;
        for (const Shape& entry : logs.canvas.shapes()) {
            if (entry.color == kTheme.Term(0).fill && entry.bounds.min.y > marker.min.y)
                CHECK(entry.bounds.min.y >= marker.max.y - 1);
        }
    }
}

TEST_CASE("logs: a configuration entry is as wide as any other, and has the paper's name") {
    HeadlessScreen screen;
    screen.Play("timeout S1\nrun until leader S1\nrun 100ms\nchange {S1 S2 S3}\nrun 200ms\n");
    const DrawnLogs logs(screen);
    const float entry = logs.canvas.First(ShapeKind::kFill, kTheme.Term(0).fill).bounds.width();
    for (const Shape& shape : logs.canvas.shapes()) {
        if (shape.color == kTheme.Term(0).fill)
            CHECK(shape.bounds.width() == doctest::Approx(entry));
    }
    CHECK(logs.BoxOf("old,new").max.x < logs.BoxOf("new").min.x);
}

TEST_CASE("logs: the consistency check joins the entries that it compared") {
    HeadlessScreen screen;
    const auto check = Compared(screen, kDiverged + kSend).value();
    CHECK(check.check_result == raft::VoteResponse::kNo);
    CHECK((check.sender_log_index == 2U && check.receiver_log_index == 2));
    CHECK(check.outcome_text == "S2's entry 2 has term 2");
    const DrawnLogs logs(screen);
    const Rect line = logs.canvas.First(ShapeKind::kPolyline, kTheme.alarm).bounds;
    CHECK(line.center().x == doctest::Approx(logs.BoxOf("y=3").center().x));
    CHECK(line.min.y > logs.BoxOf("y=3").center().y);
    CHECK(line.max.y < logs.BoxOf("y=2").center().y);
}

TEST_CASE("logs: the consistency check also meets no entry, the start of a log, or a snapshot") {
    {
        HeadlessScreen screen;
        CHECK(Compared(screen, kLeader + "crash S3\n" + kSend).value().outcome_text ==
              "S2 has no entry 2");
        const auto start = Compared(screen, kRetry + kRetry).value();
        CHECK((start.check_result == raft::VoteResponse::kYes && start.receiver_log_index == 0));
        const DrawnLogs logs(screen);
        CHECK(logs.canvas.First(ShapeKind::kPolyline, kTheme.accent).bounds.max.x <
              logs.BoxOf("x=1").min.x);
    }
    HeadlessScreen screen;
    const std::string compacted = "given S2 term 3 log [1:x=1] commit 1 snapshot 1\ncrash S3\n";
    CHECK(Compared(screen, kLeader + compacted + kSend + kRetry).value().outcome_text ==
          "S2's snapshot matches");
}

TEST_CASE("logs: replaced entries are named after their log, for a while") {
    const std::string note = "← replaced y=2, z=2";
    HeadlessScreen screen;
    screen.ui.settings.reduced_motion = true;
    CHECK(Compared(screen, kDiverged + kSend + kRetry).value().has_deleted);
    const DrawnLogs logs(screen);
    const Rect corner = logs.canvas.First(ShapeKind::kPolygon, kTheme.alarm).bounds;
    CHECK(corner.min.x < logs.BoxOf("y=3").min.x);
    CHECK(corner.min.y > logs.BoxOf("y=3").max.y);  // In the second row.
    CHECK(logs.RedText(note).value().min.x > logs.BoxOf("y=3").max.x);
    CHECK(logs.RedText(note).value().min.y > corner.min.y);
    // The old entry leaves its slot at once, and so never looks committed.
    CHECK_FALSE(logs.canvas.HasText("y=2"));
    screen.Play("run 100ms\n");
    CHECK(DrawnLogs(screen).RedText(note));
    screen.Play("run 1s\n");
    CHECK_FALSE(DrawnLogs(screen).RedText(note));
    // A page shows what was lost since the page before it.
    screen.app_state.narration = {.state = Narration::State::kWaiting, .previous_page_time = 0};
    CHECK(DrawnLogs(screen).RedText(note));
}

TEST_CASE("logs: a question that opens a script does not show what was deleted before it") {
    HeadlessScreen screen;
    screen.Play(kDiverged + kSend + kRetry);
    screen.app_state.narration.state = Narration::State::kQuestion;
    CHECK_FALSE(DrawnLogs(screen).RedText("z=2"));
}

TEST_CASE("logs: no arrow points at an entry that has replaced nothing") {
    HeadlessScreen screen;
    screen.Play(
        "cluster 2\nhold timers\ngiven S1 term 2 vote S1 role leader log [2:a=1 2:b=2]\n"
        "given S2 term 1 log [1:x=1]\nheartbeat S1\nrun until log S2 [2 2]\n");
    CHECK(DrawnLogs(screen).canvas.HasText("entry 1 replaced x=1"));
}

TEST_CASE("logs: once different entries are applied, only the servers that did so are marked") {
    HeadlessScreen screen;
    screen.Play(
        "cluster 5\nbreak election-quorum-2\nbreak commit-quorum-2\n"
        "partition {S1 S2} {S3 S4 S5}\ntimeout S1\ntimeout S4\nrun 30ms\n"
        "put x 1 to S1\nput x 2 to S4 as C2\nrun until violation \"State Machine Safety\"\n");
    screen.Draw([](const View& view) {
        LogConflict conflict = ConflictOf(view).value();
        conflict.violators.merge(conflict.witnesses);
        CHECK(conflict.violators == std::set{raft::NodeId{1}, raft::NodeId{4}});
    });
}

TEST_CASE("logs: a violation marks the entries that conflict, and the servers of both sides") {
    HeadlessScreen screen;
    const auto conflict = [&] {
        std::optional<LogConflict> found;
        screen.Draw([&](const View& view) { found = ConflictOf(view); });
        return found;
    };
    using raft::NodeId;
    screen.Play(
        "cluster 5\nbreak commit-quorum-2\ntimeout S1\nput x 1\nrun 50ms\n"
        "partition {S1 S3} {S2 S4 S5}\nput x 2 to S1\nrun 50ms\n");
    CHECK_FALSE(conflict());
    screen.Play("timeout S2\nrun until leader S2\n");
    CHECK(conflict().value().violators == std::set{NodeId{2}});
    screen.Play("put x 3 to S2\nrun 150ms\n");
    CHECK(conflict().value().index == 2);
    CHECK(conflict().value().violators == std::set{NodeId{2}, NodeId{4}, NodeId{5}});
    CHECK(conflict().value().witnesses == std::set{NodeId{1}, NodeId{3}});
    const DrawnLogs logs(screen);
    CHECK(logs.canvas.Count(ShapeKind::kStroke, kTheme.alarm) == 5);
    CHECK(logs.canvas.First(ShapeKind::kStroke, kTheme.alarm)
              .bounds.Contains(logs.BoxOf("x=2").center()));
    screen.Draw([&](const View& view) {
        CHECK((IsViolating(view, NodeId{1}) && !IsViolating(view, NodeId{3})));
    });
    screen.app_state.narration.state = Narration::State::kQuestion;
    CHECK_FALSE(conflict());
}

TEST_CASE("logs: logs that merely differ are not marked as a conflict") {
    HeadlessScreen screen;
    screen.Play(kLeader + "given S2 term 3 log [1:x=1 2:y=2]\n");
    CHECK(DrawnLogs(screen).canvas.Count(ShapeKind::kStroke, kTheme.alarm) == 0);
}

TEST_CASE("logs: the outline of a check goes around a snapshot, and not through its text") {
    HeadlessScreen screen;
    screen.Play(
        "cluster 2\nhold timers\ngiven S1 term 1 vote S1 role leader log [1 1 1 1] next 4\n"
        "given S2 term 1 log [1 1 1] commit 3 snapshot 3\n" +
        kSend);
    const DrawnLogs logs(screen);
    const Rect block = logs.FillsOfRow("S2", kTheme.text_muted);
    CHECK(std::ranges::any_of(logs.canvas.shapes(), [&](const Shape& shape) {
        return shape.kind == ShapeKind::kStroke && shape.color == kTheme.accent &&
               shape.bounds.Contains(block.min) && shape.bounds.Contains(block.max);
    }));
}

TEST_CASE("logs: on a phone, the tally of a write takes no room from the rows") {
    HeadlessScreen screen({390, 664});
    screen.ui.settings.reduced_motion = true;
    screen.ui.settings.dock_view = ViewById("logs");
    screen.Play("cluster 5\ntimeout S1\nrun 30ms\nput x 1\nrun 9ms\n");
    for (int i = 0; i < 2; ++i) screen.Frame();
    screen.Draw([](const View& view) { CHECK(view.style.tally_place == TallyPlace::kServers); });
}

TEST_CASE("logs: a comparison is not drawn once it would be false, or give something away") {
    HeadlessScreen screen;
    REQUIRE(Compared(screen, kDiverged + kSend));
    raft::sim::Event rejection = *screen.app_state.focused_event;
    screen.app_state.narration.state = Narration::State::kQuestion;
    CHECK_FALSE(Compared(screen, ""));
    screen.app_state.narration = {};
    screen.app_state.focused_event = &rejection;
    CHECK(Compared(screen, ""));
    screen.Play(kRetry);
    screen.app_state.focused_event = &rejection;
    CHECK_FALSE(Compared(screen, ""));
}

TEST_CASE("logs: a vote compares the last entries, unless it was decided before that") {
    HeadlessScreen screen;
    const auto vote = Compared(screen,
                               "cluster 5\nset election-timeout 20s..30s\nset latency 10ms\n"
                               "given S1 term 3 log [1 2 2]\ngiven S2 term 3 log [1 3]\n"
                               "given S3 term 3 log [1 2]\ngiven S4 term 4 vote S5 log [1]\n"
                               "timeout S1\nrun until delivered RequestVote S1 S2\n")
                          .value();
    CHECK((vote.check_result == raft::VoteResponse::kNo && vote.sender_log_index == 3U &&
           vote.receiver_log_index == 2));
    CHECK(vote.outcome_text == "lastLogTerm 2 < S2's last term 3");
    CHECK(Compared(screen, "run until delivered RequestVote S1 S3\n").value().outcome_text ==
          "lastLogIndex 3 > S3's last index 2");
    CHECK_FALSE(Compared(screen, "run until delivered RequestVote S1 S4\n"));
    CHECK_FALSE(DrawnLogs(screen).canvas.HasTextWith("voted for"));  // A vote is not an entry.
    CHECK(DrawnLogs(screen).canvas.HasText("term 4"));
}

TEST_CASE("logs: a tally has a majority line only for an entry of the leader's term") {
    const auto majority_lines = [](HeadlessScreen& screen) {
        return DrawnLogs(screen).canvas.Count(ShapeKind::kLine, kTheme.text);
    };
    HeadlessScreen screen;
    screen.ui.settings.reduced_motion = true;
    screen.Play("cluster 3\ngiven S1 term 3 vote S1 role leader log [1:x=1]\n");
    CHECK(DrawnLogs(screen).canvas.HasTextWith("old-term"));
    CHECK(majority_lines(screen) == 0);
    screen.Play("put y 2 to S1\nrun until log S1 [1 3]\n");
    CHECK(majority_lines(screen) == 1);
    screen.app_state.narration.state = Narration::State::kQuestion;
    CHECK(majority_lines(screen) == 0);
    screen.app_state.narration = {};
    screen.Play("run 200ms\n");
    CHECK(majority_lines(screen) == 0);
    screen.Play("change {S1 S2}\nrun 1ms\n");
    CHECK(majority_lines(screen) == 2);
}

TEST_CASE("logs: the entry of a consistency check becomes a cell") {
    HeadlessScreen screen;
    std::string script =
        "cluster 3\nset election-timeout 20s..30s\ngiven S2 term 1 log [1:old=1 1:z=1]\n"
        "given S1 term 3 vote S1 role leader log [1:old=1";
    for (int i = 0; i < 40; ++i) script += " 3:y=1";
    screen.ui.settings.reduced_motion = true;
    screen.Play(script + "] commit 1 next 42\ncrash S3\n" + kSend);
    const auto count = [&] {
        return std::ranges::count(DrawnLogs(screen).canvas.shapes(), "old=1", &Shape::text);
    };
    CHECK(count() == 1);  // In the state machine of S1.
    screen.Play("run until S1 next S2 2\n" + kRetry);
    CHECK(count() > 2);
}

TEST_CASE("logs: an exercise does not give term 0 to a server whose state it hides") {
    HeadlessScreen screen;
    screen.Play("cluster 2\ngiven S1 term 4 log [4]\ngiven S2 term 0\ncrash S2\n");
    screen.app_state.narration = {.state = Narration::State::kQuestion, .kind = RunKind::kExercise};
    CHECK(DrawnLogs(screen).canvas.HasText("term 4"));
    CHECK_FALSE(DrawnLogs(screen).canvas.HasText("term 0"));
    screen.Play("restart S2\n");
    CHECK(DrawnLogs(screen).canvas.HasText("term 0"));
}

TEST_CASE("logs: the subject of a page has the pointer, and a chosen answer also a dot") {
    HeadlessScreen screen;
    screen.Play("cluster 3\ngiven S1 term 1 log [1:x=1]\n");
    const auto count = [&](ShapeKind kind) {
        return DrawnLogs(screen).canvas.Count(kind, kTheme.accent);
    };
    CHECK(count(ShapeKind::kStroke) == 0);
    screen.app_state.narration.highlighted_targets.entries = {{raft::NodeId{1}, 1}};
    CHECK(count(ShapeKind::kStroke) == 1);
    CHECK(count(ShapeKind::kDisc) == 0);
    screen.app_state.narration = {.selected_targets = {{TargetKind::kEntry, 0, 1}}};
    CHECK(count(ShapeKind::kStroke) == 1);
    CHECK(count(ShapeKind::kDisc) == 1);
}

TEST_CASE("logs: more rows than fit keep a readable height") {
    HeadlessScreen screen;
    Show(screen, "cluster 51\n");
    CHECK(screen.ShowsText("S9"));
    CHECK_FALSE(screen.ShowsTextOnStage("S50"));
}

TEST_CASE("logs: the palette can show nextIndex") {
    HeadlessScreen screen;
    Show(screen, "run until leader\nput x 1\nrun until commit 1\n");
    screen.Run("Show nextIndex");
    CHECK(screen.ShowsTextOnStage("match"));
}

TEST_CASE("logs: a retry that its session recognizes is marked and told as skipped") {
    HeadlessScreen screen;
    Show(screen,
         "cluster 3\nset client-sessions on\ntimeout S1\nrun until leader\n"
         "increment n 1\nrun 200ms\n");
    CHECK_FALSE(screen.ShowsText("struck out"));
    Show(screen, "retry C1\nrun 200ms\n");
    CHECK(screen.ShowsText("struck out: skipped"));
    std::string story;
    for (const auto& event : screen.recent_events.major_events())
        story += raft::explain::Describe(event).text + "\n";
    CHECK(story.find("S3 skipped entry 3 as a duplicate: it repeats serial number 1") !=
          story.npos);
    CHECK(story.find("succeeded: S1 skipped entry 3 as a duplicate") != story.npos);
    CHECK(story.find("applied entry 3") == story.npos);
    const auto skipped = [&](raft::Index index) {
        return screen.history.cluster().server(raft::NodeId{3}).WhySkipped(index).has_value();
    };
    CHECK((skipped(3) && !skipped(2)));
    screen.Play("crash S3\n");
    CHECK_FALSE(skipped(3));
    screen.Play("restart S3\nrun 200ms\n");
    CHECK(skipped(3));
}

}  // namespace render::views::logs_test
