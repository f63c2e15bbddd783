// Tests the top and bottom bars: their content, their controls and their layout in small windows.

#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "raft/sim/commands/history_commands.h"
#include "render/panels/panels.h"
#include "render/state/view_kinds.h"
#include "tests/render/find_item.h"
#include "tests/render/recording_canvas.h"
#include "tests/translation_checks.h"

namespace render::views::bars_test {

namespace {

using Intents = std::vector<Intent>;

Intents ClickBelow(HeadlessScreen& screen, std::initializer_list<const char*> id) {
    return ClickItem(screen, screen.Layout().playback_bar, id);
}

Intents ClickInMenu(HeadlessScreen& screen, const char* menu, const char* title) {
    screen.Frame();
    screen.Frame();
    return ClickItem(screen, WindowRect(menu), {title});
}

// Checks that the items exist, in this order from left to right.
void CheckOrder(HeadlessScreen& screen, const Rect& bar,
                const std::vector<std::initializer_list<const char*>>& ids) {
    float last = bar.min.x;
    for (const auto& id : ids) {
        CAPTURE(std::string(*id.begin()));
        const auto at = FindItem(screen, bar, id);
        REQUIRE(at);
        CHECK(at->x > last);
        last = at->x;
    }
}

}  // namespace

// ---- The top bar ----

TEST_CASE("top bar: two leaders of one term are not called safe") {
    HeadlessScreen screen;
    screen.Play(
        "cluster 3\nbreak keep-leading\nset election-timeout 20s..30s\n"
        "timeout S1\nrun until leader S1\nrun 100ms\ncut S1 S3\ntimeout S2\n"
        "run until S1 term 2\ncut S1 S2\nrun until S2 leader within 1s\nexpect S1 leader\n");
    screen.Frame();
    CHECK(screen.ShowsText("Two leaders, one elected"));
    CHECK_FALSE(screen.ShowsText("Safety holds"));
}

TEST_CASE("bars: the title, an injected bug and a failed save are shown at any width") {
    for (const float width : {853.0F, 1024.0F, 1920.0F}) {
        for (const raft::Language language : {raft::Language::kEnglish, kChinese}) {
            HeadlessScreen screen({width, 768});
            screen.ui.settings.language = language;
            screen.Play("break count-old-terms\nbreak vote-without-log-check\n");
            screen.app_state.script_path_or_id = "figure-8";
            screen.app_state.title =
                raft::LocalizedText("Why a leader never counts replicas of old terms");
            screen.app_state.save_error =
                raft::LocalizedText("cannot write runs/7.raft: No space left");
            screen.Frame();
            CheckOrder(screen, screen.Layout().top_bar,
                       {{"###tools"}, {"###title"}, {"###unsaved"}, {"###broken"}, {"###menu"}});
        }
    }
}

TEST_CASE("bars: the timeline shows that an action in the past has started a branch") {
    HeadlessScreen screen;
    screen.Play("timeout S1\nrun 1s\ngoto 400ms\n");
    screen.Frame();
    CHECK_FALSE(screen.ShowsText("The earlier run is kept"));
    const Rect bar = screen.Layout().playback_bar;
    const auto seek = [&] { return screen.Click({600, bar.center().y}); };
    const auto before = seek();
    REQUIRE(before.size() == 1);
    screen.Play("crash S2\n");
    for (int i = 0; i < 30; ++i) screen.Frame();  // So that the clicks are no double click.
    CHECK(screen.ShowsText("branch-2: crash S2"));
    CHECK(screen.ShowsText("The earlier run is kept in History"));
    CHECK(seek() == before);  // The scale has not changed.
}

TEST_CASE("timeline: the label of an action has no script syntax") {
    for (const auto& [line, label] :
         {std::pair("remove S2 when-ready", "remove S2"), std::pair("fsync S5 50ms", ""),
          std::pair("partition {S1} {S2 S3 S4 S5}", "partition")}) {
        HeadlessScreen screen;
        const std::string script = std::string("timeout S1\nrun 500ms\n") + line + "\nrun 100ms\n";
        screen.Play(script);
        screen.Frame();
        INFO(script);
        const bool has_label = *label == '\0' || screen.ShowsText(label);
        CHECK(has_label);
        for (const char* syntax : {"when-ready", "fsync", "partition {"})
            CHECK_FALSE(screen.ShowsText(syntax));
    }
}

TEST_CASE("bars: an injected bug is named on a phone and in present mode") {
    for (const bool presenting : {false, true}) {
        HeadlessScreen screen(presenting ? Vec2{1280, 720} : Vec2{390, 844});
        screen.place().in_present_mode = presenting;
        screen.ui.settings.stage_view = ViewById("terms");
        screen.Frame();
        CHECK_FALSE(screen.ShowsText("Bug injected"));
        screen.Play("break count-old-terms\n");
        screen.Frame();
        CHECK(screen.ShowsText("Bug injected"));
    }
}

TEST_CASE("bars: the top bar leads to the course, the sandbox, the scenarios and the evidence") {
    HeadlessScreen screen;
    screen.Frame();
    const Rect bar = screen.Layout().top_bar;
    CHECK(ClickItem(screen, bar, {"###sandbox"}) == std::vector<Intent>{OpenSandbox{}});
    ClickItem(screen, bar, {"###language"});
    CHECK(screen.ui.settings.language == kChinese);
    ClickItem(screen, bar, {"###badge"});
    CHECK(screen.ui.IsOpen(Dialog::kEvidence));
    CHECK(screen.ui.DialogState<Evidence>().property == raft::Property::kElectionSafety);
    screen.Press(ImGuiKey_Escape);
    ClickItem(screen, bar, {"###scenarios"});
    CHECK(screen.place().screen == Screen::kScenarios);
    screen.Press(ImGuiKey_Escape);
    ClickItem(screen, bar, {"###course"});
    CHECK(screen.place().screen == Screen::kStart);
}

TEST_CASE("bars: the tools are in the Tools menu, which a phone reaches through the main menu") {
    for (const Vec2 size : {Vec2{1280, 720}, Vec2{390, 844}}) {
        HeadlessScreen screen(size);
        screen.Frame();
        if (size.x > size.y) {
            ClickItem(screen, screen.Layout().top_bar, {"###tools"});
        } else {
            ClickItem(screen, screen.Layout().top_bar, {"###menu"});
            ClickInMenu(screen, "###actions", "Tools");
        }
        ClickInMenu(screen, "###tools-menu", "Model checker");
        CHECK(screen.place().screen == Screen::kModelChecker);
        CHECK_FALSE(screen.ui.IsOpen(Dialog::kToolsMenu));
    }
}

TEST_CASE("bars: links and exports are under Share, which a phone has in the main menu") {
    for (const Vec2 size : {Vec2{1280, 720}, Vec2{390, 664}}) {
        HeadlessScreen screen(size);
        screen.Frame();
        ClickItem(screen, screen.Layout().top_bar, {size.x > size.y ? "###share" : "###menu"});
        if (size.x < size.y) ClickInMenu(screen, "###actions", "Share");
        CHECK(ClickInMenu(screen, "###share-menu", "Copy link") == Intents{CopyLink{}});
    }
}

TEST_CASE("bars: Open uses the platform's file picker if there is one") {
    HeadlessScreen screen;
    bool was_asked = false;
    screen.app_state.choose_file = [&] { was_asked = true; };
    screen.Frame();
    ClickItem(screen, screen.Layout().top_bar, {"###menu"});
    ClickInMenu(screen, "###actions", "Open file…");
    CHECK(was_asked);
    CHECK(screen.ui.dialogs.empty());
}

// ---- The playback bar ----

TEST_CASE("bars: the playback buttons do what their keys do, also on a phone") {
    for (const Vec2 size : {Vec2{1280, 720}, Vec2{390, 844}}) {
        HeadlessScreen screen(size);
        screen.Frame();
        CHECK(ClickBelow(screen, {"###back"}) == screen.Press(ImGuiKey_LeftArrow));
        CHECK(ClickBelow(screen, {"###step"}) == screen.Press(ImGuiKey_RightArrow));
        CHECK(ClickBelow(screen, {"###play"}) == Intents{Play{}});
        CHECK(ClickBelow(screen, {"###undo"}).empty());
        CHECK(screen.ui.toast_text == "Nothing to undo.");
        screen.app_state.undo_text = _("A bookmark was set.");
        CHECK(ClickBelow(screen, {"###undo"}) == Intents{raft::sim::Command{raft::sim::Undo{}}});
        ClickBelow(screen, {"###branches"});
        screen.Frame();
        CHECK(screen.ui.IsOpen(Dialog::kBranches));
    }
}

TEST_CASE("bars: the timeline shows leaders and actions of this branch, and seeks") {
    HeadlessScreen screen({1920, 1080});
    screen.ui.side_panels_open = false;
    screen.Play(
        "cluster 3\nset election-timeout 20s..30s\ntimeout S1\nrun 500ms\nisolate S1\n"
        "run 200ms\ntimeout S2\nrun 500ms\n");
    screen.Frame();
    CHECK(screen.ShowsText("term 1 · S1"));
    CHECK(screen.ShowsText("term 2 · S2"));
    CHECK(screen.ShowsText("isolate S1"));
    const Vec2 at = screen.Layout().playback_bar.center();
    const Intents intents = screen.Drag(at, at + Vec2{200, 0});
    REQUIRE(intents.size() >= 2);
    CHECK(std::get<GoToTime>(std::get<WorkspaceIntent>(intents.front())).at_us <
          std::get<GoToTime>(std::get<WorkspaceIntent>(intents.back())).at_us);

    screen.Play("goto 600ms\ntimeout S3\nrun 500ms\n");
    screen.Frame();
    CHECK(screen.ShowsText("term 2 · S3"));
    CHECK_FALSE(screen.ShowsText("term 2 · S2"));
    CHECK_FALSE(screen.ShowsText("timeout S2"));
}

TEST_CASE("bars: the timeline shows a partition, and both leaders for as long as both lead") {
    const Theme theme = MakeTheme(ThemeKind::kLight);
    HeadlessScreen screen;
    // Each run is a second long, so a pixel is a millisecond.
    const auto bar_after = [&](const char* script, Color color) {
        screen.Play(script);
        RecordingCanvas canvas;
        screen.DrawOn(canvas, [](const View& view) {
            DrawTimelineStrip(view, {{0, 0}, {1000, 72}});
        });
        const bool is_drawn = canvas.Count(ShapeKind::kFill, color) > 0;
        return is_drawn ? canvas.First(ShapeKind::kFill, color).bounds : Rect{};
    };
    const Color red = theme.alarm.WithAlpha(0.16F);
    const Rect partition = bar_after(
        "cluster 3\nset election-timeout 20s..30s\nat 200ms isolate S1\ntimeout S1\nrun 400ms\n"
        "timeout S2\nrun 400ms\nheal\nrun 200ms\n",
        red);
    CHECK(partition.min.x == doctest::Approx(200));
    CHECK(partition.max.x == doctest::Approx(800));
    const Rect first = bar_after("goto 300ms", theme.Term(0).fill);
    const Rect second = bar_after("goto 500ms", theme.Term(1).fill);
    CHECK((first.max.x > 800 && first.max.x < 1000 && second.min.x < 500));
    CHECK_FALSE(first.Overlaps(second));
    // A branch inherits the partition up to its fork, and a single cut link is none.
    CHECK(bar_after("crash S3\nrun 500ms", red).max.x == doctest::Approx(1000));
    CHECK(bar_after("goto 100ms\ncut S2 S3\nrun 50ms", red).width() == 0);
    // A paused leader has not stepped down.
    CHECK(bar_after("pause S1\nrun 850ms", theme.Term(0).fill).max.x > 990);
}

TEST_CASE("bars: the timeline marks the first violation, also before it has happened") {
    HeadlessScreen screen;
    const auto marks_after = [&](const char* script) {
        screen.Play(script);
        RecordingCanvas canvas;
        screen.DrawOn(canvas, [](const View& view) {
            DrawTimelineStrip(view, {{0, 0}, {1000, 72}});
        });
        // The run is a second long, and S2 is elected shortly after 500 ms.
        return std::ranges::count_if(canvas.shapes(), [](const Shape& shape) {
            return shape.kind == ShapeKind::kLine &&
                   shape.color == MakeTheme(ThemeKind::kLight).alarm &&
                   shape.bounds.height() > 20 && shape.bounds.min.x > 500 &&
                   shape.bounds.max.x < 550;
        });
    };
    CHECK(marks_after(
              "cluster 5\nhold election timers\nbreak commit-quorum-2\ntimeout S1\nrun 200ms\n"
              "partition {S1 S3} {S2 S4 S5}\nput x 2 to S1\nrun 300ms\n") == 0);
    CHECK(marks_after("timeout S2\nrun 500ms\n") == 1);
    CHECK(marks_after("goto 100ms\n") == 1);
}

TEST_CASE("bars: the timeline shows a later leader that does not exist yet") {
    HeadlessScreen screen({1920, 1080});
    screen.Play(
        "cluster 3\nset election-timeout 20s..30s\ntimeout S1\nrun 500ms\nadd S4\nrun 1s\n"
        "transfer S4\nrun 1s\ngoto 200ms\n");
    screen.Frame();
    CHECK(screen.ShowsText("term 2 · S4"));
}

TEST_CASE("bars: the timeline labels a request without its options") {
    HeadlessScreen screen({1920, 1080});
    screen.ui.side_panels_open = false;
    screen.Play("cluster 3\ntimeout S1\nrun 500ms\nput x lost to S1\nrun 500ms\n");
    screen.Frame();
    CHECK(screen.ShowsText("write x=lost"));
    CHECK_FALSE(screen.ShowsText("write x=lost to"));
}

}  // namespace render::views::bars_test
