// Tests the terms view: each term appears from its first candidate on, with or without a leader;
// the newest are readable, and older ones can be reached.
#include <doctest/doctest.h>

#include <algorithm>
#include <optional>
#include <string>

#include "render/picture/picture.h"
#include "render/state/view_kinds.h"
#include "tests/render/find_item.h"
#include "tests/render/recording_canvas.h"
#include "tests/screen/frame_text.h"

namespace render::views::terms_test {

namespace {

constexpr const char* kElected =
    "cluster 3\nrun 20ms\ntimeout S1\nrun until leader S1\nrun 100ms\n";
// S1 and S3 stand at once and split the votes of four; then S2 wins.
constexpr const char* kSplit =
    "cluster 4\nset election-timeout 20s..30s\ncut S1 S2\ncut S3 S4\ncut S1 S3\ncut S2 S4\n"
    "run 10ms\ntimeout S1\ntimeout S3\nrun 100ms\nheal\ntimeout S2\nrun until leader S2\n"
    "run 100ms\n";

// Returns a script with `count` terms that have no leader.
std::string Terms(int count) {
    std::string script =
        "cluster 3\nset election-timeout 20s..30s\ncut S1 S2\ncut S1 S3\ncut S2 S3\n";
    for (int i = 0; i < count; ++i) script += "timeout S1\nrun 1ms\n";
    return script;
}

// Returns the middle of the strip.
Vec2 Show(HeadlessScreen& screen, const std::string& script) {
    screen.Play(script);
    screen.ui.settings.stage_view = ViewById("terms");
    screen.ui.settings.dock_view = ViewById("logs");
    screen.Frame();
    const auto at = FindItem(screen, screen.Layout().main_view, {"###term-strip"});
    REQUIRE(at);
    return {screen.Layout().main_view.center().x, at->y};
}

// Points at the last term.
void PointAtLast(HeadlessScreen& screen, Vec2 strip) {
    screen.MoveTo({screen.Layout().main_view.max.x - 40, strip.y});
    for (int i = 0; i < 3; ++i) screen.Frame();
}

std::optional<std::int64_t> WentTo(const std::vector<Intent>& intents) {
    for (const Intent& intent : intents) {
        if (const auto* go = intent.As<GoToTime>()) return go->at_us;
    }
    return std::nullopt;
}

// Returns the words in the row labeled `name`, from left to right.
std::vector<std::string> RowOf(HeadlessScreen& screen, const std::string& name) {
    const Rect stage = screen.Layout().main_view;
    const auto words = app::ReadFrameText().words;
    std::optional<float> y;
    std::vector<std::string> row;
    for (const app::DrawnWord& word : words) {
        if (!stage.Contains(word.box.center())) continue;
        if (word.text == name && word.box.min.x < stage.min.x + 40) {
            y = word.box.center().y;
            row.clear();
        } else if (y && std::abs(word.box.center().y - *y) < 3) {
            row.push_back(word.text);
        }
    }
    return row;
}

}  // namespace

TEST_CASE("terms: an election, a normal part, and the time before them") {
    HeadlessScreen screen;
    const Vec2 strip = Show(screen, kElected);
    CHECK(screen.ShowsText("no term yet"));
    CHECK(screen.ShowsText("term 1"));
    PointAtLast(screen, strip);
    CHECK(screen.ShowsText("Began at 20.0 ms, with 1 candidate."));
    CHECK(screen.ShowsText("S1 was elected at"));
    CHECK(screen.ShowsText("Votes: 2 (2 required)."));
    CHECK(screen.ShowsText("It has been the highest term for"));
}

TEST_CASE("terms: normal operation ends when the leader stops leading") {
    const auto end_of_operation = [](const std::string& rest) {
        HeadlessScreen screen;
        screen.Play(std::string(kElected) + "hold election timers\n" + rest + "run 2s\n");
        RecordingCanvas paper;
        screen.DrawOn(paper, [](const View& view) { DrawTerms(view, {{0, 0}, {900, 300}}); });
        return paper.First(ShapeKind::kFill, MakeTheme(screen.ui.settings.theme).Term(0).fill)
            .bounds.max.x;
    };
    CHECK(end_of_operation("") > 850);
    for (const char* const rest : {"crash S1\n", "crash S1\nrestart S1\n", "pause S1\n",
                                   "set checkquorum on\nisolate S1\n"}) {
        CAPTURE(rest);
        CHECK(end_of_operation(rest) < 450);
    }
}

TEST_CASE("terms: a split vote is a term without a leader") {
    HeadlessScreen screen;
    const Vec2 strip = Show(screen, kSplit);
    CHECK(screen.ShowsText("no leader"));
    screen.Play("goto 100ms\n");
    PointAtLast(screen, strip);
    CHECK(screen.ShowsText("with 2 candidates"));
    // It may still get one.
    CHECK_FALSE(screen.ShowsTextOnStage("no leader"));
}

TEST_CASE("terms: an isolated server stays in its old term") {
    HeadlessScreen screen;
    Show(screen, "cluster 3\ntimeout S1\nrun until leader S1\nrun 100ms\nisolate S1\nrun 2s\n");
    CHECK(RowOf(screen, "S1") == std::vector<std::string>{"1"});
    const std::vector<std::string> other = RowOf(screen, "S2");
    REQUIRE(!other.empty());
    CHECK(other.back() != "1");
}

TEST_CASE("terms: a term is shown at the instant at which a server enters it") {
    HeadlessScreen screen;
    Show(screen, std::string(kElected) + "timeout S2\n");
    CHECK(screen.ShowsTextOnStage("term 2"));
    CHECK(std::ranges::count(RowOf(screen, "S2"), "2") == 1);
    CHECK(std::ranges::count(RowOf(screen, "S3"), "2") == 0);
    screen.Play("run until S3 term 2\n");
    screen.Frame();
    CHECK(std::ranges::count(RowOf(screen, "S3"), "2") == 1);
}

TEST_CASE("terms: only the past of the current branch is shown") {
    HeadlessScreen screen;
    Show(screen,
         "cluster 3\ntimeout S1\nrun until leader S1\nrun 100ms\ntimeout S2\n"
         "run until leader S2\nrun 100ms\n");
    CHECK(screen.ShowsText("term 2"));
    screen.Play("goto 50ms\n");
    screen.Frame();
    CHECK_FALSE(screen.ShowsTextOnStage("term 2"));
    screen.Play("timeout S3\nrun until leader S3\nrun 100ms\n");
    screen.Frame();
    CHECK(screen.ShowsText("term 2"));
}

TEST_CASE("terms: a click goes to a term's beginning") {
    HeadlessScreen screen;
    const Vec2 strip = Show(screen, kElected);
    CHECK(WentTo(screen.Click({screen.Layout().main_view.max.x - 40, strip.y})) == 20'000);
}

TEST_CASE("terms: the wheel, the buttons and dragging scroll the strip") {
    HeadlessScreen screen;
    const Vec2 strip = Show(screen, Terms(140));
    const Rect stage = screen.Layout().main_view;
    CHECK(screen.ShowsText("140"));
    screen.MoveTo(strip);
    screen.Frame();
    ImGui::GetIO().AddMouseWheelEvent(0, 2);
    screen.Frame();
    screen.Frame();
    CHECK(screen.ShowsText("138"));
    CHECK_FALSE(screen.ShowsTextOnStage("139"));
    ClickItem(screen, stage, {"###terms-earlier"});
    CHECK_FALSE(screen.ShowsTextOnStage("138"));
    for (int i = 0; i < 3; ++i) ClickItem(screen, stage, {"###terms-later"});
    CHECK(screen.ShowsText("140"));
    CHECK_FALSE(FindItem(screen, stage, {"###terms-later"}));

    CHECK_FALSE(WentTo(screen.Drag(strip, strip + Vec2{160, 0})));
    CHECK_FALSE(screen.ShowsTextOnStage("140"));
    CHECK(screen.ShowsText("137"));
}

TEST_CASE("terms: thousands of terms are merged to the available pixels") {
    HeadlessScreen screen;
    const Vec2 strip = Show(screen, Terms(1500));
    const int near = screen.Vertices();
    CHECK(screen.ShowsText("1500"));
    ClickItem(screen, screen.Layout().main_view, {"###terms-whole"});
    CHECK(screen.Vertices() < 3 * near);
    screen.MoveTo(strip);
    for (int i = 0; i < 3; ++i) screen.Frame();
    CHECK(screen.ShowsText("terms, 0 of them with a leader."));
    ClickItem(screen, screen.Layout().main_view, {"###terms-whole"});
    CHECK(screen.ShowsText("1500"));
}

TEST_CASE("terms: a term with two leaders shows both") {
    HeadlessScreen screen;
    const Vec2 strip = Show(
        screen, "cluster 3\nbreak vote-for-all\ncut S1 S2\ntimeout S1\ntimeout S2\nrun 50ms\n");
    CHECK((screen.ShowsTextOnStage("S1 + S2") || screen.ShowsTextOnStage("S2 + S1")));
    PointAtLast(screen, strip);
    CHECK(screen.ShowsText("S1 was elected at"));
    CHECK(screen.ShowsText("S2 was elected at"));
}

}  // namespace render::views::terms_test
