// Tests the what-if page, with an added action and with two branches.
#include <doctest/doctest.h>

#include <cstdint>
#include <memory>

#include "app/session/loop/frame.h"
#include "raft/base/text.h"
#include "raft/sim/events/what_if_run.h"
#include "raft/sim/script/fault_commands.h"
#include "tests/render/find_item.h"
#include "tests/render/headless.h"

namespace render::views::what_if_test {

namespace {

// Lets both runs play to their end.
void Finish(HeadlessScreen& screen) {
    screen.Frame();
    if (!screen.comparison.runs()->playing()) screen.Press(ImGuiKey_Space);
    screen.ui.is_screenshot = true;
    screen.Frame();
    screen.Frame();
    screen.ui.is_screenshot = false;
}

}  // namespace

TEST_CASE("what if: a read from a deposed leader shows in the second run only") {
    HeadlessScreen screen;
    screen.Play(
        "cluster 3\nset default-read leader\ntimeout S1\nrun 100ms\nput x 1\nrun 100ms\n"
        "isolate S1\nrun 1s\nput x 2\nrun 100ms\n");
    screen.ui.Open(Page::kWhatIf);
    screen.Frame();
    CHECK_FALSE(screen.ShowsText("stale value"));
    screen.Press(ImGuiKey_1);
    CHECK(screen.Press(ImGuiKey_R).empty());
    Finish(screen);
    CHECK(screen.ShowsText("What if a client reads x from S1?"));
    CHECK(screen.ShowsText("read x: stale value 1."));
    CHECK(screen.app_state.what_if->original_history().cluster().requests().size() == 2);
    CHECK_FALSE(screen.ui.needs_another_frame);
    screen.Press(ImGuiKey_LeftArrow);
    CHECK_FALSE(screen.ShowsText("stale value"));
}

TEST_CASE("what if: waits for a prediction, and steps by rounds and back") {
    HeadlessScreen screen;
    screen.fonts = app::session::LoadFonts(1);
    screen.Play("cluster 3\ntimeout S1\nrun 100ms\n");
    screen.ui.Open(Page::kWhatIf);
    screen.ui.is_screenshot = true;
    screen.Frame();
    const auto press = [&](ImGuiKey key) {
        screen.Press(key);
        screen.Frame();
    };
    press(ImGuiKey_C);
    const raft::sim::WhatIfRun& runs = *screen.app_state.what_if;
    CHECK(screen.ShowsText("Predict:"));
    CHECK(runs.alternative_cluster().now() == runs.fork_time());
    press(ImGuiKey_PageDown);
    CHECK(screen.ShowsText("What-if run: S2 and S3 timed out"));
    const Micros candidacy = runs.alternative_cluster().now();
    press(ImGuiKey_PageDown);
    CHECK(screen.ShowsText("What-if run: S2 refused"));
    CHECK_FALSE(screen.ShowsText("Result:"));
    press(ImGuiKey_PageUp);
    CHECK(screen.ShowsText("What-if run: S2 and S3 timed out"));
    CHECK(runs.alternative_cluster().now() == candidacy);
    CHECK(screen.app_state.what_if->original_history().now() == candidacy);
    for (int i = 0; i < 9 && !runs.finished(); ++i) press(ImGuiKey_PageDown);
    CHECK(screen.ShowsText("Result: only in the what-if run"));
    CHECK(FindItem(screen, {{0, 0}, {1280, 720}}, {"###return"}));
}

TEST_CASE("what if: a step ends with its round, even among messages that arrive together") {
    HeadlessScreen screen;
    screen.Play("seed 3\ncluster 5\nset latency 7ms\nrun 1ms\ntimeout S1\nrun 100ms\n");
    raft::sim::WhatIfRun runs(screen.history);
    runs.original_history().SeekToTime(500);
    REQUIRE(runs.Do(raft::sim::Crash{raft::NodeId{5}}).ok());
    raft::sim::WhatIfRun played = runs;
    std::string original_story;
    std::string alternative_story;
    for (int press = 0; press < 20 && !runs.finished(); ++press) {
        runs.Forward({});
        while (runs.playing()) runs.Advance(1);
        CHECK(runs.original_history().now() == runs.alternative_cluster().now());
        original_story += runs.step_sentences()[0].english();
        alternative_story += runs.step_sentences()[1].english();
    }
    REQUIRE(runs.finished());
    CHECK(raft::HasSubstring(original_story, "S2, S3, S4 and S5 voted"));
    CHECK(raft::HasSubstring(alternative_story, "S2, S3 and S4 voted"));
    CHECK(raft::HasSubstring(original_story, "S1 was elected"));
    CHECK(raft::HasSubstring(alternative_story, "S1 was elected"));
    played.RunUntil(runs.alternative_cluster().now());
    CHECK(played.alternative_cluster().last_event() == runs.alternative_cluster().last_event());
}

TEST_CASE("what if: rounds that end at the same instant take one step") {
    HeadlessScreen screen;
    screen.Play("cluster 5\nset latency 7ms\ntimeout S1\nrun 1ms\n");
    raft::sim::WhatIfRun runs(screen.history);
    REQUIRE(runs.Do(raft::sim::Crash{raft::NodeId{2}}).ok());
    runs.Forward({});
    while (runs.playing()) runs.Advance(1);
    CHECK(runs.step_sentences()[0].english().starts_with("S2, S3, S4 and S5 voted"));
    CHECK(runs.step_sentences()[1].english().starts_with("S3, S4 and S5 voted"));
}

TEST_CASE("what if: an event of both runs is not told as a difference") {
    HeadlessScreen screen;
    screen.Play("cluster 3\nset latency 7ms\ncrash S3\ntimeout S1\nrun 3ms\ntimeout S2\nrun 1ms\n");
    raft::sim::WhatIfRun runs(screen.history);
    REQUIRE(runs.Do(raft::sim::Restart{raft::NodeId{3}}).ok());
    runs.Forward({});
    while (runs.playing()) runs.Advance(1);
    const std::string original = runs.step_sentences()[0].english();
    CHECK(original.starts_with("S2 refused"));
    CHECK(runs.step_sentences()[1].english() == "S3 voted for S1 in term 1. " + original);
}

TEST_CASE("what if: a step does not tell what happened before the fork") {
    HeadlessScreen screen;
    screen.Play("cluster 3\nset latency 7ms\ntimeout S1\nstep\n");
    raft::sim::WhatIfRun runs(screen.history);
    REQUIRE(runs.Do(raft::sim::Crash{raft::NodeId{3}}).ok());
    runs.Forward({});
    while (runs.playing()) runs.Advance(1);
    CHECK(runs.step_sentences()[0].english() == "S3 voted for S1 in term 1.");
}

TEST_CASE("what if: the fork is chosen among the milestones") {
    HeadlessScreen screen;
    screen.fonts = app::session::LoadFonts(1);
    screen.Play("cluster 3\ntimeout S1\nrun 100ms\ncrash S2\nrun 100ms\n");
    screen.ui.Open(Page::kWhatIf);
    screen.Frame();
    screen.Press(ImGuiKey_LeftArrow);
    screen.Frame();
    CHECK(screen.ShowsText("S2 crashed"));
    CHECK(screen.app_state.what_if->original_history().now() == 100 * raft::sim::kMillisecond);
}

TEST_CASE("what if: reports the writes that only one run has committed") {
    HeadlessScreen screen;
    screen.fonts = app::session::LoadFonts(1);
    screen.Play("cluster 3\ntimeout S1\nrun 100ms\nput y 5\nrun 100ms\nput x 7 to S1\nrun 100ms\n");
    screen.ui.Open(Page::kWhatIf);
    screen.Frame();
    raft::sim::WhatIfRun& runs = *screen.app_state.what_if;
    runs.original_history().SeekToTime(190 * raft::sim::kMillisecond);
    screen.Press(ImGuiKey_C);
    Finish(screen);
    CHECK(screen.ShowsText("Committed only without your action: x=7."));
    CHECK_FALSE(screen.ShowsText("Committed only in the what-if run"));
    screen.Press(ImGuiKey_P);
    Finish(screen);
    CHECK(screen.ShowsText("Committed only in the what-if run: x="));
}

TEST_CASE("what if: two branches play from their fork, each with its own later actions") {
    HeadlessScreen screen;
    screen.Play(
        "cluster 5\ntimeout S1\nrun 100ms\nbookmark \"fork\"\ncrash S1\nrun 50ms\ncrash S5\n"
        "run 600ms\ngoto \"fork\"\nbranch other\npause S2\nrun 200ms\n");
    ApplyToUiState(screen.ui, CompareBranches{.right_branch = "main"});
    Finish(screen);
    CHECK(screen.ShowsText("other: S2 was told to pause. main: S1 was made to crash. S5 was made"));
    raft::sim::WhatIfRun& runs = *screen.app_state.what_if;
    CHECK(runs.original_history().now() == runs.alternative_cluster().now());
    CHECK(runs.original_history().cluster().servers()[1].paused());
    CHECK(runs.original_history().cluster().servers()[4].up());
    CHECK_FALSE(runs.alternative_cluster().servers()[4].up());
    screen.Press(ImGuiKey_C);
    CHECK(screen.ui.toast_text == "Close the comparison to change a branch.");
    screen.Press(ImGuiKey_LeftArrow);
    CHECK(runs.playing());
    screen.Press(ImGuiKey_Escape);
    CHECK(screen.app_state.what_if == nullptr);
}

TEST_CASE("what if: the verdict names an old leader that has stepped down") {
    HeadlessScreen screen;
    screen.fonts = app::session::LoadFonts(1);
    screen.Play("cluster 3\ntimeout S1\nrun 100ms\nisolate S1\ntimeout S2\nrun 100ms\n");
    screen.ui.Open(Page::kWhatIf);
    screen.Frame();
    REQUIRE(screen.app_state.what_if->Do(raft::sim::Heal{}).ok());
    screen.Frame();
    Finish(screen);
    CHECK(screen.ShowsText("Result: S1 is a follower."));
}

TEST_CASE("what if: shows a verdict, injected bugs and configurations, but no old event") {
    HeadlessScreen screen;
    screen.fonts = app::session::LoadFonts(1);
    screen.Play("cluster 3\ntimeout S1\nrun 100ms\nadd S4\nrun 1s\nbreak forget-vote\n");
    screen.ui.Open(Page::kWhatIf);
    screen.Frame();
    screen.Frame();
    CHECK_FALSE(screen.ShowsText("learned from leaderCommit"));
    CHECK(screen.ShowsText("Bug injected: forget-vote"));
    CHECK(screen.ShowsText("Cnew"));
    screen.ui.selected_target = {TargetKind::kServer, 2, 0};
    screen.Press(ImGuiKey_C);
    Finish(screen);
    CHECK(screen.ShowsText("Result: the leader, term and commitIndex are the same"));
    screen.ui.selected_target = {TargetKind::kServer, 1, 0};
    screen.Press(ImGuiKey_C);
    Finish(screen);
    CHECK(screen.ShowsText("the latest leader reaches a majority only without your action"));
}

}  // namespace render::views::what_if_test
