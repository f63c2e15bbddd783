// Tests the membership view in the middle of changes: its counts match the cluster, and its items
// respond to the pointer.
#include <doctest/doctest.h>

#include "render/state/view_kinds.h"
#include "tests/render/find_item.h"

namespace render::views::members_test {

namespace {

// S1 leads {S1 S2 S3} and goes over to {S1 S4 S5}, whom it does not reach; S6 is outside.
constexpr const char* kJoint =
    "seed 41\ncluster 3 spare 3\nset election-timeout 20s..30s\nlatency S1 S4 100ms\n"
    "latency S1 S5 100ms\ntimeout S1\nrun until leader S1\nput y 1\nrun until commit 1\n"
    "change {S1 S4 S5}\nrun 250ms\npartition {S1 S2 S3} {S4 S5}\nput x 1\nrun 300ms\n";
constexpr const char* kLed =
    "cluster 3 spare 1\nset election-timeout 20s..30s\nlatency S1 S4 100ms\ntimeout S1\n"
    "run until leader S1\nrun 100ms\n";

void Show(HeadlessScreen& screen, const char* script) {
    screen.Play(script);
    screen.ui.settings.stage_view = ViewById("members");
    screen.ui.settings.dock_view = ViewById("logs");
    screen.Frame();
    screen.Frame();
}

}  // namespace

TEST_CASE("members: one quorum counts who stores the newest entry") {
    HeadlessScreen screen;
    Show(screen,
         "cluster 3\ntimeout S1\nrun until leader S1\nrun 200ms\nisolate S3\nput x 1 to S1\n"
         "run until S1 commit 1\n");
    CHECK(screen.ShowsText("entry 1 is on S1 S2 S3 2 of 3"));
}

TEST_CASE("members: during an election, the candidate's votes are counted") {
    HeadlessScreen screen;
    Show(screen,
         "cluster 5\nset election-timeout 20s..30s\nrun 10ms\nisolate S1\ntimeout S1\nrun 50ms\n");
    CHECK(screen.ShowsText("Votes for S1"));
    CHECK(screen.ShowsText("1 of 5"));
}

TEST_CASE("members: without a leader or a candidate, nothing is counted") {
    HeadlessScreen screen;
    Show(screen, "cluster 5\nrun 1ms\n");
    CHECK(screen.ShowsText("a majority is 3 of 5"));
}

TEST_CASE("members: a joint configuration shows two separate majorities") {
    HeadlessScreen screen;
    Show(screen, kJoint);
    CHECK(screen.ShowsText("not committed"));
    CHECK(screen.ShowsText("3 of 3"));
    CHECK(screen.ShowsText("1 of 3"));
    CHECK(screen.ShowsText("Both majorities are needed"));
    CHECK(screen.ShowsText("S4 still uses {S1 S2 S3} + learners S4 and S5"));
    const Rect stage = screen.Layout().main_view;
    for (const char* id : {"###quorum", "###quorum-new", "Non-members", "###note-0", "###token-S1",
                           "###token-S4", "###token-S6"}) {
        CHECK_MESSAGE(FindItem(screen, stage, {id}), std::string(id));
    }
}

TEST_CASE("members: a newcomer catches up in rounds") {
    HeadlessScreen joins;
    Show(joins, (std::string(kLed) + "add S4\nrun 50ms\n").c_str());
    CHECK(joins.ShowsText("S4 is catching up: round 1"));
}

TEST_CASE("members: a transfer is under way") {
    HeadlessScreen goes;
    Show(goes,
         (std::string(kLed) + "isolate S3\nput x 1\nrun 50ms\ntransfer S3\nrun 10ms\n").c_str());
    CHECK(goes.ShowsText("Transferring leadership to S3"));
}

TEST_CASE("members: a server that does not know of its removal is pointed out") {
    const std::string start =
        "set election-timeout 20s..30s\nset membership single\ntimeout S1\n"
        "run until leader S1\nrun 200ms\nisolate S4\nremove S4\nrun 500ms\n";
    for (const char* before : {"cluster 4\n", "cluster 4\nset prevote on\n"}) {
        HeadlessScreen screen;
        Show(screen, (before + start).c_str());
        CHECK(screen.ShowsText("S4 does not know that it was removed"));
    }
}

TEST_CASE("members: a click on a server selects it and opens its context menu") {
    HeadlessScreen screen;
    Show(screen, kLed);
    ClickItem(screen, screen.Layout().main_view, {"###token-S2"});
    CHECK(screen.ui.picture.selected_target ==
          raft::course::Target{raft::course::TargetKind::kServer, 1, 0});
    CHECK(screen.ui.picture.menu_target ==
          raft::course::Target{raft::course::TargetKind::kServer, 1, 0});
}

}  // namespace render::views::members_test
