// Tests the view of a server's stages: it is accurate in every server state, fits every panel, and
// its buttons work.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "app/shell/gui.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "render/picture/parts/cluster_display.h"
#include "render/state/view_kinds.h"
#include "tests/render/find_item.h"
#include "tests/screen/frame_text.h"

namespace render::views::internals_test {

namespace {

namespace sim = raft::sim;
using Intents = std::vector<Intent>;

constexpr const char* kAsked =
    "cluster 3 extended\nseed 21\nset election-timeout 20s..30s\nset heartbeat 400ms\n"
    "timeout S1\nrun until leader S1\nrun until commit 1\nrun 100ms\n"
    "put x 1 to S1 no-session\n";
constexpr const char* kCustom =
    "cluster 3\nset clock manual\nset delivery manual\nset persist manual\n";

// Large enough for the drawing and every word in it.
struct Screen : HeadlessScreen {
    explicit Screen(const std::string& script = "", std::optional<Slot> selected = {})
        : HeadlessScreen({1920, 1080}) {
        ui.settings.stage_view = ViewById("internals");
        ui.side_panels_open = false;
        if (selected)
            ui.picture.selected_target = {raft::course::TargetKind::kServer, *selected, 0};
        Show(script);
    }
    void Show(const std::string& script) {
        Play(script);
        Frame();
        Frame();
    }
    Intents ClickButton(const char* id) { return ClickItem(*this, Layout().main_view, {id}); }
};

}  // namespace

TEST_CASE("inside: each stage shows what is being processed") {
    Screen screen(kAsked);
    const auto check = [&](std::initializer_list<const char*> texts) {
        screen.Show("step stage\n");
        for (const char* text : texts)
            CHECK_MESSAGE(screen.ShowsTextOnStage(text), std::string(text));
    };
    check({"Inside S1", "stage 1 of 6: take", "Req"});
    REQUIRE(FindItem(screen, screen.Layout().main_view, {"###chip-0"}));
    screen.Frame();
    CHECK(screen.ShowsTextOnStage("C1: write x=1"));
    check({"stage 2 of 6: step", "last index 1"});
    CHECK_FALSE(screen.ShowsTextOnStage("2: x=1 (t1)"));
    check({"stage 3 of 6: persist", "2: x=1 (t1)", "AppendEntries", "log 1..1", "C1: write x=1"});
    check({"stage 4 of 6: send", "writing: 1.0 ms left"});
    check({"stage 5 of 6: apply", "2 in flight"});
    check({"stage 6 of 6: advance"});
    check({"idle: the queue is empty", "empty"});
}

TEST_CASE("inside: what is committed is applied at its stage, and the client is answered") {
    {
        Screen done(std::string(kAsked) + "run until S1 commit 2\n", 0);
        for (const char* text : {"lastApplied 2", "x = 1", "no requests"}) {
            CHECK_MESSAGE(done.ShowsTextOnStage(text), std::string(text));
        }
    }
    CHECK(Screen(std::string(kAsked) + "set apply manual\nrun 100ms\n", 0)
              .ShowsTextOnStage("2: x=1"));
}

TEST_CASE("inside: a reply is held until its write is durable") {
    Screen screen(std::string(kCustom) + "timeout S2\npersist S2\ndeliver RequestVote S2 -> S1\n",
                  0);
    for (const char* text : {"waiting for the disk", "RequestVoteReply", "pending writes: 1",
                             "term 0", "term 1 · votedFor S2"}) {
        CHECK_MESSAGE(screen.ShowsTextOnStage(text), std::string(text));
    }
}

TEST_CASE("inside: crashed, paused, idle, and a learner") {
    const raft::NodeId s2 = NodeAt(1);
    struct Row {
        const char* script;
        const char* status;
        sim::Command third_button;
    };
    const std::vector<Row> rows = {
        {"crash S2\n", "crashed: only the disk remains", sim::Restart{s2}},
        {"pause S2\n", "paused: not processing inputs", sim::Resume{s2}},
        {"", "idle: the queue is empty", sim::Crash{s2, sim::Stage::kPersist}},
        {"crash S2 at send\n", "; will crash at send", sim::Crash{s2, sim::Stage::kPersist}}};
    for (const Row& row : rows) {
        Screen screen(std::string("cluster 3\n") + row.script, 1);
        CHECK(screen.ShowsTextOnStage(row.status));
        CHECK(screen.ClickButton("###internals-action-0") ==
              Intents{sim::Command{sim::StepOnce{sim::StepUnit::kStage}}});
        CHECK(screen.ClickButton("###internals-action-1") ==
              Intents{sim::Command{sim::StepOnce{}}});
        CHECK(screen.ClickButton("###internals-action-2") == Intents{row.third_button});
        CHECK(screen.ClickButton("###internals-action-3") ==
              Intents{sim::Command{sim::SetBug{raft::Bug::kAnswerBeforeDisk}}});
    }
    CHECK_FALSE(Screen("cluster 3\ncrash S2\n", 1).ShowsTextOnStage("Follower"));
    CHECK(Screen("cluster 2 learners 1\n", 2).ShowsTextOnStage("Learner, leader unknown"));
}

TEST_CASE("inside: every button's command succeeds") {
    Screen screen(kAsked);
    for (int stage = 0; stage < 7; ++stage) {
        screen.Show("step stage\n");
        for (const char* button : {"###internals-action-0", "###internals-action-1",
                                   "###internals-action-2", "###internals-action-3"}) {
            const Intents wanted = screen.ClickButton(button);
            REQUIRE(wanted.size() == 1);
            sim::Cluster cluster = screen.history.cluster();
            CHECK(cluster.Do(std::get<sim::Command>(std::get<WorkspaceIntent>(wanted[0]))).ok());
        }
    }
}

TEST_CASE("inside: nothing is due in manual mode") {
    Screen screen(kCustom);
    CHECK(screen.ClickButton("###internals-action-0").empty());
    CHECK(screen.ShowsTextOnStage("Nothing is scheduled"));
}

TEST_CASE("inside: no text overlaps and the buttons are visible, at any size") {
    for (const Vec2 size : {Vec2{800, 600}, Vec2{1280, 720}, Vec2{1600, 900}, Vec2{1920, 1080}}) {
        for (const ViewKind on_stage : {ViewById("internals"), ViewById("ring")}) {
            HeadlessScreen screen(size);
            screen.Play(std::string(kAsked) + "step stage 3\n");
            screen.ui.settings.stage_view = on_stage;
            screen.ui.settings.dock_view = ViewById("internals");
            screen.Frame();
            screen.Frame();
            for (const std::string& pair : app::OverlappingWords(app::ReadFrameText())) {
                FAIL_CHECK(size.x << " wide: " << pair);
            }
            CHECK(FindItem(screen, {{0, 0}, size}, {"###internals-action-0"}));
            CHECK(FindItem(screen, {{0, 0}, size}, {"###internals-action-2"}));
        }
    }
}

TEST_CASE("inside: the titles of the cards are whole, at any width") {
    for (int width = 1100; width <= 1700; width += 20) {
        CAPTURE(width);
        HeadlessScreen screen({static_cast<float>(width), 810});
        screen.fonts = app::shell::LoadFonts(1);
        screen.Play(kAsked);
        screen.ui.settings.stage_view = ViewById("internals");
        screen.Frame();
        screen.Frame();
        CHECK(screen.ShowsTextOnStage("Apply queue"));
        CHECK(screen.ShowsTextOnStage("State machine"));
    }
}

}  // namespace render::views::internals_test
