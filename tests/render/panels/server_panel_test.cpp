// Tests that the inspector shows the state of the selected or hovered object.
#include <doctest/doctest.h>

#include "render/state/view_kinds.h"
#include "tests/render/find_item.h"

namespace render::views::server_panel_test {

namespace {

// S1 leads three servers that are ticked by hand and whose messages wait.
constexpr const char* kCustom =
    "cluster 3\nset clock manual\nset delivery manual\n"
    "given S1 term 4 vote S1 log [1:x=1 1:y=2 4:z=3] commit 3 snapshot 2 role leader\n"
    "given S2 term 4 vote S1 log [1:x=1] commit 1\ngiven S3 term 4 log []\n";

void Look(HeadlessScreen& screen, const char* script, const raft::course::Target& target) {
    screen.Play(script);
    screen.ui.settings.stage_view = ViewById("server");
    screen.ui.picture.selected_target = target;
    screen.Frame();
    screen.Frame();
}

}  // namespace

TEST_CASE("inspector: a server shows its fields, its log and what its disk holds") {
    HeadlessScreen screen;
    Look(screen, kCustom, {raft::course::TargetKind::kServer, 0, 0});
    for (const char* said :
         {"S1 · leader", "currentTerm", "1 entry after index 2, last index 3 in term 4",
          "through index 2 (term 1), ", "matchIndex", "z = 3",
          "currentTerm 4, votedFor S1, last index 3"}) {
        CHECK_MESSAGE(screen.ShowsText(said), std::string(said));
    }
    CHECK_FALSE(screen.ShowsText("Edit…"));
}

TEST_CASE("inspector: a pre-candidate shows who would vote for it") {
    HeadlessScreen screen;
    Look(screen, "seed 1\nset prevote on\nset latency 10ms\ntimeout S1\nrun 5ms\n",
         {raft::course::TargetKind::kServer, 0, 0});
    CHECK(screen.ShowsText("S1 · pre-candidate"));
    CHECK(screen.ShowsText("pre-votes"));
}

TEST_CASE("inspector: links, entries, events and messages have their titles") {
    HeadlessScreen screen;
    Look(screen, kCustom, {raft::course::TargetKind::kLink, 0, 1});
    CHECK(screen.ShowsText("link S1"));
    CHECK(screen.ShowsText("connected, 0 messages"));
    screen.ui.picture.selected_target = {raft::course::TargetKind::kEntry, 0, 3};
    screen.Frame();
    CHECK(screen.ShowsText("entry 3 of S1"));
    CHECK(screen.ShowsText("stored on"));
    screen.ui.picture.selected_target = {raft::course::TargetKind::kMessage, 999, 0};
    screen.Frame();
    CHECK(screen.ShowsText("#999 · no longer in flight"));
    screen.ui.picture.selected_target = {raft::course::TargetKind::kServer, 7, 0};
    screen.Frame();
    CHECK(screen.ShowsText("to see its state."));
}

TEST_CASE("inspector: a message has the fields of Figure 2, and none of an unused extension") {
    HeadlessScreen screen;
    Look(screen, kCustom, {});
    screen.Play("heartbeat S1\n");
    const auto in_flight = screen.history.cluster().network().InFlight();
    const auto append = std::ranges::find_if(in_flight, [](const auto* flight) {
        return TypeOf(flight->message) == raft::MessageType::kAppendEntries;
    });
    REQUIRE(append != in_flight.end());
    screen.ui.picture.selected_target = {raft::course::TargetKind::kMessage, (*append)->id, 0};
    screen.ui.caption_open = false;
    screen.Frame();
    for (const char* name : {"prevLogIndex", "prevLogTerm", "entries", "leaderCommit", "arrives"})
        CHECK_MESSAGE(screen.ShowsText(name), std::string(name));
    for (const char* name : {"prev_", "round", "lease"})
        CHECK_FALSE_MESSAGE(screen.ShowsText(name), std::string(name));
}

TEST_CASE("inspector: what a step has changed is marked, with the old value") {
    HeadlessScreen screen;
    Look(screen, "cluster 3\nset latency 10ms\n", {raft::course::TargetKind::kServer, 0, 0});
    CHECK_FALSE(screen.ShowsText("was 0"));
    raft::sim::Cluster earlier = screen.history.cluster();
    screen.app_state.earlier_cluster = &earlier;
    screen.Play("timeout S1\n");
    screen.Frame();
    CHECK(screen.ShowsText("was none"));
    CHECK(screen.ShowsText("was 0"));
    // It stays until the next step, which has other changes.
    screen.Frame();
    CHECK(screen.ShowsText("was none"));
    earlier = screen.history.cluster();
    screen.Play("put x 1 to S2\n");
    screen.Frame();
    CHECK_FALSE(screen.ShowsText("was none"));
    screen.ui.picture.selected_target = {raft::course::TargetKind::kServer, 1, 0};
    screen.Frame();
    CHECK_FALSE(screen.ShowsText("was 0"));
}

TEST_CASE("inspector: the disk of a paused server can be edited from here") {
    HeadlessScreen screen;
    Look(screen, "cluster 3\npause S3\n", {raft::course::TargetKind::kServer, 2, 0});
    const auto intents = ClickItem(screen, screen.Layout().main_view, {"###edit-disk"});
    CHECK(screen.place().screen == Screen::kDiskEditor);
    CHECK(intents == std::vector<Intent>{EditDisk{2}});
}

TEST_CASE("tooltip: appears when the pointer rests on an object") {
    HeadlessScreen screen;
    screen.Play("crash S4\n");
    screen.Frame();
    screen.MoveTo(screen.Ring().node_centers[3]);
    screen.Frame();
    CHECK(screen.ui.picture.hovered_target ==
          raft::course::Target{raft::course::TargetKind::kServer, 3, 0});
    CHECK_FALSE(screen.ShowsText("only its persistent state"));
    screen.Frame();
    CHECK(screen.ShowsText("only its persistent state"));
}

TEST_CASE("tooltip: closes after a timeout, on a click, and when a dialog opens") {
    HeadlessScreen screen;
    screen.Play("crash S4\n");
    screen.Frame();
    const Vec2 at = screen.Ring().node_centers[3];
    const auto says = [&](float move) {
        screen.MoveTo(at + Vec2{move, 0});
        for (int i = 0; i < 3; ++i) screen.Frame();
        return screen.ShowsText("only its persistent state");
    };
    CHECK(says(0));
    for (int i = 0; i < 60 * 9; ++i) screen.Frame();
    CHECK_FALSE(screen.ShowsText("only its persistent state"));
    CHECK(says(1));
    screen.Click(at);
    for (int i = 0; i < 70; ++i) screen.Frame();
    CHECK_FALSE(screen.ShowsText("only its persistent state"));
    screen.Press(ImGuiKey_Escape);  // The click has opened a menu.
    CHECK(says(2));
    screen.ui.Open(Dialog::kSettings);
    CHECK_FALSE(says(3));
}

}  // namespace render::views::server_panel_test
