// Tests the clients view: requests, replies and their times, and pointer input on its time axis.
#include <doctest/doctest.h>

#include <algorithm>

#include "render/state/view_kinds.h"
#include "tests/render/headless.h"

namespace render::views::clients_test {

namespace {

constexpr const char* kLed = "cluster 3\ntimeout S1\nrun until leader S1\nrun 100ms\n";

void Show(HeadlessScreen& screen, const std::string& script) {
    screen.Play(script);
    screen.ui.settings.stage_view = ViewById("clients");
    screen.Frame();
    screen.Frame();
}

}  // namespace

TEST_CASE("clients: a command and a read, and the client's session") {
    HeadlessScreen screen;
    Show(screen,
         std::string(kLed) + "set client-sessions on\nput x 1\nrun 150ms\nget x\nrun 150ms\n");
    CHECK(screen.ShowsText("C1"));
    CHECK(screen.ShowsText("session"));
    CHECK(screen.ShowsText("write x=1"));
    CHECK(screen.ShowsText("read x"));
}

TEST_CASE("clients: the latest write has its label at once") {
    HeadlessScreen screen;
    Show(screen, std::string(kLed) + "run 900ms\nput x 1\nrun 30ms\n");
    CHECK(screen.ShowsTextOnStage("write x=1"));
}

TEST_CASE("clients: a lease runs down between the inputs of its holder") {
    HeadlessScreen screen;
    Show(screen,
         "cluster 3\nset checkquorum on\nset election-timeout 1s..2s\nset heartbeat 400ms\n"
         "timeout S1\nrun until leader S1\nrun 200ms\n");
    const auto& cluster = screen.history.cluster();
    const raft::sim::Server& leader = cluster.server(raft::NodeId{1});
    const Micros idle = leader.TimeSinceLastTick(cluster.now());
    REQUIRE(idle > 50 * raft::kMillisecond);
    CHECK(screen.ShowsText(DurationText(leader.node().LeaseLeft().value() - idle) + " left"));
}

TEST_CASE("clients: without requests, the view explains how to start") {
    HeadlessScreen screen;
    Show(screen, kLed);
    CHECK(screen.ShowsText("No client has sent a request yet"));
}

TEST_CASE("clients: a request is shown while it waits to be sent") {
    HeadlessScreen screen;
    Show(screen, "cluster 3\nhold election timers\nput x 1\nrun 300ms\n");
    REQUIRE_FALSE(screen.history.cluster().requests().back().was_sent);
    CHECK_FALSE(screen.ShowsText("no client requests"));
    CHECK(screen.ShowsText("write x=1"));
}

TEST_CASE("clients: hovering over an operation shows its time; a click asks why or why not") {
    for (const bool waits : {true, false}) {
        HeadlessScreen screen;
        Show(screen, std::string(kLed) + (waits ? "isolate S1\n" : "") + "put x 1\nrun 300ms\n");
        const Rect stage = screen.Layout().main_view;
        // Sweep the first client's row until the pointer is over the operation.
        bool met = false;
        for (float y = stage.min.y + 60; y < stage.min.y + 120 && !met; y += 6) {
            for (float x = stage.min.x + 130; x < stage.max.x && !met; x += 20) {
                screen.MoveTo({x, y});
                for (int i = 0; i < 3; ++i) screen.Frame();
                met = screen.ShowsText("Sent at");
                if (met && waits) CHECK(screen.ShowsText("Waiting for"));
                if (met) screen.Click({x, y});
            }
        }
        CHECK(screen.ui.why_not_goal.has_value() == waits);
        CHECK(screen.ui.why_event_id.has_value() != waits);
    }
}

TEST_CASE("clients: a local read of the newest value is not marked as stale") {
    HeadlessScreen screen;
    Show(screen,
         std::string(kLed) + "put x 1\nrun 300ms\nget x from S3 as C2 mode local\nrun 250ms\n");
    CHECK(screen.ShowsText("read x"));
    CHECK_FALSE(screen.ShowsText("(stale)"));
}

TEST_CASE("clients: a stale read is marked") {
    HeadlessScreen screen;
    Show(screen, std::string(kLed) +
                     "put x 1\nrun 300ms\nisolate S3\nput x 2 to S1\nrun 100ms\n"
                     "get x from S3 as C2 mode local\nrun 250ms\n");
    CHECK(screen.ShowsText("(stale)"));
}

TEST_CASE("clients: dragging scrolls back to the start") {
    HeadlessScreen screen;
    Show(screen, std::string(kLed) + "put x 1\nrun 2s\n");
    CHECK_FALSE(screen.ShowsTextOnStage("write x=1"));
    const Rect stage = screen.Layout().main_view;
    for (int i = 0; i < 8; ++i) {
        screen.Drag({stage.min.x + 160, stage.center().y}, {stage.max.x - 30, stage.center().y});
    }
    CHECK(screen.ShowsText("write x=1"));
}

}  // namespace render::views::clients_test
