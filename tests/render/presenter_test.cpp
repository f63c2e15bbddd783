// Tests the presenter's caption and present mode.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "imgui_internal.h"
#include "raft/sim/commands/history_commands.h"
#include "render/panels/panels.h"
#include "render/screen/screen.h"
#include "render/state/view_kinds.h"
#include "tests/render/find_item.h"

namespace render::views::presenter_test {

namespace {

void Frames(HeadlessScreen& screen, int count) {
    for (int i = 0; i < count; ++i) screen.Frame();
}

// Runs `script` and returns the caption that follows it.
std::string CaptionAfter(HeadlessScreen& screen, const char* script) {
    screen.Play(script);
    std::string text;
    screen.Draw([&](const View& view) { text = CaptionText(view); });
    return text;
}

// The same with the latest round as the step.
std::string StepAfter(HeadlessScreen& screen, const char* script) {
    screen.Play(script);
    screen.TellStep();
    return CaptionAfter(screen, "");
}

std::string DetailsOf(HeadlessScreen& screen) {
    std::string text;
    screen.Draw([&](const View& view) { text = DetailText(view); });
    return text;
}

}  // namespace

TEST_CASE("caption: shows the step, without requesting more frames") {
    HeadlessScreen screen;
    screen.Play("timeout S1\nrun until leader\n");
    screen.TellStep();
    screen.ui.side_panels_open = false;
    Frames(screen, 3);
    CHECK(screen.ShowsText(screen.step.sentence.english()));
    CHECK_FALSE(screen.ui.needs_another_frame);
}

TEST_CASE("caption: states the situation") {
    HeadlessScreen screen;
    CHECK(CaptionAfter(screen, "run 1ms") == "There is no leader. Election timers are running.");
    CHECK(CaptionAfter(screen, "timeout S1\nrun 400ms") == "S1 is the leader of term 1.");
    CHECK(CaptionAfter(screen, "isolate S1\nrun 110ms") ==
          "S1 is the leader of term 1, but cannot reach a majority.");
    CHECK(CaptionAfter(screen, "timeout S2\nrun 400ms") ==
          "Two leaders. Only S2 can reach a majority.");
    CHECK(CaptionAfter(screen, "heal") ==
          "S2 is the leader of term 2. S1 still considers itself the leader of term 1.");
}

TEST_CASE("caption: describes commands in sentences") {
    HeadlessScreen screen;
    CHECK(StepAfter(screen, "run 1ms\npartition {S1 S2} {S3 S4 S5}") ==
          "The network was partitioned: S1 and S2 on one side, S3, S4 and S5 on the other.");
    CHECK(StepAfter(screen, "heal") == "The network was healed.");
    CHECK(StepAfter(screen, "isolate S2") == "S2 was cut off from all other servers.");
    CHECK(
        StepAfter(screen, "break forget-vote").starts_with("A rule of Raft was changed: Servers"));
}

TEST_CASE("caption: tells a small step and its reason, and on Pause also its message's fields") {
    for (const Vec2 size : {Vec2{1280, 720}, Vec2{390, 844}}) {
        HeadlessScreen screen(size);
        screen.ui.settings.dock_view = ViewById("terms");  // The Rules tab has fields too.
        screen.Play("timeout S1\nrun until delivered RequestVote S1 S2\n");
        Frames(screen, 2);
        const ScreenLayout paused = screen.Layout();
        screen.TellStep(raft::sim::StepSize::kInput);
        REQUIRE_FALSE(screen.step.details.empty());
        for (const bool is_playing : {false, true}) {
            screen.app_state.playing = is_playing;
            Frames(screen, 2);
            CHECK(screen.ShowsText(screen.step.sentence.english()));
            CHECK(screen.ShowsText(screen.step.details.english()));
            CHECK(screen.ShowsText("lastLogTerm=0") == !is_playing);
            CHECK(screen.Layout().caption == paused.caption);
        }
    }
}

TEST_CASE("caption: no tab moves it or the cluster") {
    HeadlessScreen screen;
    screen.Play("timeout S1\nrun until leader\n");
    screen.Frame();
    const ScreenLayout first = screen.Layout();
    CHECK(first.caption.min.y >= first.main_view.max.y);
    for (std::size_t tab = 0; tab < std::size(kViewSpecs); ++tab) {
        screen.ui.settings.dock_view = static_cast<ViewKind>(tab);
        Frames(screen, 2);
        CHECK((screen.Layout().caption == first.caption &&
               screen.Layout().main_view == first.main_view));
    }
}

TEST_CASE("caption: an idle round has the situation, and counts its heartbeat") {
    HeadlessScreen screen;
    CHECK(StepAfter(screen, "timeout S1\nrun 100ms") == "S1 is the leader of term 1.");
    screen.Draw([](const View& view) { CHECK(ElapsedText(view).ends_with("1 heartbeat")); });
}

TEST_CASE("caption: says why a request waits") {
    HeadlessScreen screen;
    StepAfter(screen, "put x 1");
    CHECK(DetailsOf(screen).ends_with("as soon as one is elected."));
}

TEST_CASE("both sizes of step have buttons, also on a phone and in present mode") {
    using enum raft::sim::StepSize;
    for (const Vec2 size : {Vec2{1280, 720}, Vec2{360, 740}}) {
        HeadlessScreen screen(size);
        for (const bool is_presented : {false, true}) {
            screen.place().in_present_mode = is_presented;
            Frames(screen, 2);
            const Rect bar = is_presented ? screen.Layout().top_bar : screen.Layout().playback_bar;
            for (const auto& [id, intent] :
                 {std::pair<const char*, Intent>{"###step", StepForward{kRound}},
                  {"###small-step", StepForward{kInput}},
                  {"###back", StepBack{kRound}}}) {
                const bool is_posted = ClickItem(screen, bar, {id}) == std::vector{intent};
                CHECK(is_posted);
            }
        }
    }
}

TEST_CASE("caption: yields to a script's text, and says nothing while a question is open") {
    HeadlessScreen screen;
    screen.app_state.notice = {raft::LocalizedText("Look at S1.")};
    CHECK(StepAfter(screen, "timeout S1\nrun until leader") == "Look at S1.");
    CHECK(DetailsOf(screen) == screen.step.sentence.english());
    screen.app_state.notice = {};
    CHECK_FALSE(DetailsOf(screen).empty());
    screen.app_state.narration.is_open_question = true;
    CHECK(CaptionAfter(screen, "run 0ms").empty());
    CHECK(DetailsOf(screen).empty());
}

TEST_CASE("caption: a long error is shown in full on a phone, and also without the caption") {
    HeadlessScreen screen({390, 844});
    std::string text;
    for (int i = 0; i < 25; ++i) text += "word" + std::to_string(i) + " ";
    screen.app_state.notice = {raft::LocalizedText(text), Tone::kBad, true};
    for (const bool open : {true, false}) {
        screen.ui.caption_open = open;
        screen.app_state.notice.is_outdated = false;
        Frames(screen, 3);
        CHECK(screen.ShowsText("word0"));
        CHECK(screen.ShowsText("word24"));
        screen.app_state.notice.is_outdated = true;
        Frames(screen, 1);
        CHECK_FALSE(screen.ShowsText("word0"));
    }
}

TEST_CASE("speed control: offers multiples of the pace and real time, and closes after a choice") {
    HeadlessScreen screen;
    Frames(screen, 2);
    const auto choose = [&](const char* id) {
        ClickItem(screen, screen.Layout().playback_bar, {"###speed"});
        Frames(screen, 2);
        return ClickItem(screen, WindowRect("###speed-menu"), {id});
    };
    CHECK(choose("###speed-½×") == std::vector<Intent>{SetSpeed{{0.5}}});
    CHECK(choose("###speed-Real time") == std::vector<Intent>{SetSpeed{raft::explain::kRealTime}});
}

TEST_CASE("present mode: has the speed, Undo and a screenshot button") {
    HeadlessScreen screen;
    screen.place().in_present_mode = true;
    screen.app_state.undo_text = raft::LocalizedText("S1 crashed.");
    Frames(screen, 2);
    const Rect bar = screen.ui.layout.top_bar;
    CHECK(ClickItem(screen, bar, {"###undo"}) ==
          std::vector<Intent>{raft::sim::Command(raft::sim::Undo{})});
    CHECK(screen.ShowsText("Speed: 1×"));
    ClickItem(screen, bar, {"###speed"});
    Frames(screen, 2);
    CHECK(ClickItem(screen, WindowRect("###speed-menu"), {"###speed-2×"}) ==
          std::vector<Intent>{SetSpeed{{2}}});
    ClickItem(screen, bar, {"###screenshot"});
    CHECK(screen.ui.screenshot.has_value());
}

TEST_CASE("a bare view scales like present mode, its keys work, and Escape leaves it") {
    HeadlessScreen screen;
    screen.Play("timeout S1\nrun until leader\n");
    screen.Frame();
    screen.ui.bare_layout = BareLayout{.is_interactive = true};
    Frames(screen, 2);
    CHECK(ThemeFor(screen.ui, screen.place(), {1920, 1080}).scale == doctest::Approx(2));
    CHECK(screen.Press(ImGuiKey_RightArrow) == std::vector<Intent>{StepForward{}});
    screen.Press(ImGuiKey_3);
    CHECK(screen.Press(ImGuiKey_C).size() == 1);
    screen.Press(ImGuiKey_Escape);
    CHECK_FALSE(screen.ui.bare_layout.has_value());
}

TEST_CASE("present mode: a clicker steps, the action keys work, and Escape leaves") {
    HeadlessScreen screen;
    screen.Play("timeout S1\nrun until leader\n");
    screen.Frame();
    const auto forward = screen.Press(ImGuiKey_RightArrow);
    const auto back = screen.Press(ImGuiKey_LeftArrow);
    CHECK(forward == std::vector<Intent>{StepForward{}});
    CHECK(back == std::vector<Intent>{StepBack{}});
    ClickItem(screen, screen.Layout().top_bar, {"###present"});
    Frames(screen, 2);
    REQUIRE(screen.place().in_present_mode);
    const ScreenLayout layout = screen.Layout();
    CHECK(layout.logs.height() == layout.main_view.height());
    CHECK(layout.caption.width() == 1280);
    CHECK(layout.tabbed_panel.height() == 0);
    CHECK(layout.playback_bar.height() == 0);
    CHECK(ThemeFor(screen.ui, screen.place(), {1920, 1080}).scale == doctest::Approx(2));
    CHECK_FALSE(screen.ui.needs_another_frame);

    for (const ImGuiKey key : {ImGuiKey_PageDown, ImGuiKey_DownArrow, ImGuiKey_RightArrow})
        CHECK(screen.Press(key) == std::vector<Intent>{StepForward{}});
    for (const ImGuiKey key : {ImGuiKey_PageUp, ImGuiKey_UpArrow, ImGuiKey_LeftArrow})
        CHECK(screen.Press(key) == std::vector<Intent>{StepBack{}});
    CHECK(screen.Press(ImGuiKey_RightArrow, true) ==
          std::vector<Intent>{StepForward{raft::sim::StepSize::kInput}});
    CHECK(screen.Press(ImGuiKey_LeftArrow, true) ==
          std::vector<Intent>{StepBack{raft::sim::StepSize::kInput}});
    screen.Press(ImGuiKey_3);
    CHECK(screen.Press(ImGuiKey_C).size() == 1);
    screen.Press(ImGuiKey_Escape);
    screen.Press(ImGuiKey_Escape);
    CHECK_FALSE(screen.place().in_present_mode);
}

TEST_CASE("speed control: Escape closes the menu and keeps the selection") {
    HeadlessScreen screen;
    Frames(screen, 2);
    ClickItem(screen, screen.Layout().playback_bar, {"###speed"});
    REQUIRE(screen.ui.IsOpen(Dialog::kSpeedMenu));
    screen.ui.picture.selected_target = {TargetKind::kServer, 1, 0};
    screen.Press(ImGuiKey_Escape);
    CHECK_FALSE(screen.ui.IsOpen(Dialog::kSpeedMenu));
    CHECK(screen.ui.picture.selected_target.kind == TargetKind::kServer);
}

TEST_CASE("caption: a command that opens a session is described by its request") {
    HeadlessScreen screen;
    CHECK(StepAfter(screen, "cluster 3\ntimeout S1\nrun 100ms\nput x 3\n").starts_with("C1 "));
}

}  // namespace render::views::presenter_test
