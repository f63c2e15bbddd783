// Tests `Workspace`: user commands, stepping, the saved script and frame-rate independence.
//
// The same run at 10, 60 and 240 frames per second must give the same events and state.
#include "app/core/workspace/workspace.h"

#include <doctest/doctest.h>

#include <map>
#include <string>

#include "app/core/runs/run_text.h"
#include "app/core/workspace/demo_cluster.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "tests/app/helpers.h"

namespace app::workspace_test {

namespace views = render::views;

namespace {

using raft::sim::kMillisecond;
using raft::sim::kSecond;
using raft::sim::Micros;

// Something that the user does after so many tenths of a real second.
struct Deed {
    int tenth = 0;
    views::WorkspaceIntent intent{};
};

const std::vector<Deed>& Deeds() {
    static const std::vector<Deed> deeds = {{30, views::RunCommandText{"put x 1"}},
                                            {40, views::RunCommandText{"crash S1"}},
                                            {55, views::SetSpeed{raft::explain::FixedSpeed(0.4)}},
                                            {60, views::RunCommandText{"cut S2 S3"}},
                                            {64, views::Pause{}},
                                            {66, views::StepForward{}},
                                            {67, views::StepForward{raft::sim::StepSize::kInput}},
                                            {70, views::Play{}},
                                            {75, views::RunCommandText{"restart S1"}},
                                            {80, views::RunCommandText{"back 400"}},
                                            {82, views::Play{}},
                                            {84, views::RunCommandText{"crash S4"}},
                                            {88, views::GoToTime{150'000}},
                                            {90, views::RunCommandText{"step role"}},
                                            {91, views::RunCommandText{"undo"}},
                                            {92, views::Play{}},
                                            {95, views::RunCommandText{"switch main"}},
                                            {96, views::Play{}},
                                            {97, views::RunCommandText{"cut S1 S2"}}};
    return deeds;
}

// Ten real seconds of a run, with the user's deeds at the same real moments.
core::Workspace PlayAt(int frames_per_second) {
    core::Workspace workspace(
        ScriptOf("seed 5\nset loss 5%\nload 40/s\nrun until leader\nrun 100ms\n"));
    workspace.run().document().SetSpeed(raft::explain::FixedSpeed(0.1));
    workspace.run().document().Play();
    Micros before = 0;
    std::size_t next = 0;
    for (int frame = 1; frame <= 10 * frames_per_second; ++frame) {
        const Micros now = kSecond * frame / frames_per_second;
        workspace.Advance(now - before);
        before = now;
        while (next < Deeds().size() && Deeds()[next].tenth * 100 * kMillisecond <= now) {
            workspace.Apply(Deeds()[next].intent);
            next += 1;
        }
    }
    CHECK(next == Deeds().size());
    return workspace;
}

core::Workspace Started(std::string_view script) {
    core::Workspace workspace(ScriptOf(script));
    workspace.run().document().Play();
    workspace.run().document().SetSpeed(raft::explain::kRealTime);
    return workspace;
}

}  // namespace

TEST_CASE("run: 10, 60 and 240 frames a second give the same events, byte for byte") {
    const core::Workspace slow = PlayAt(10);
    const Lines events = EventsOf(slow);
    CHECK(events.size() > 500);
    for (const int frames : {60, 240}) {
        INFO(frames);
        const core::Workspace other = PlayAt(frames);
        CHECK(EventsOf(other) == events);
        CHECK(StateOf(other.run().cluster()) == StateOf(slow.run().cluster()));
        CHECK(core::SavedRunText(other.run(), core::SavedPosition::kCursor) ==
              core::SavedRunText(slow.run(), core::SavedPosition::kCursor));
    }
    CHECK(slow.run().history().branches().size() == 3);
}

TEST_CASE("run: the file that it leaves rebuilds the cluster, even between two events") {
    core::Workspace workspace = PlayAt(60);
    core::Workspace again =
        PlayedToEnd(core::SavedRunText(workspace.run(), core::SavedPosition::kCursor));
    CHECK(StateOf(again.run().cluster()) == StateOf(workspace.run().cluster()));
    CHECK(EndsOf(again.run().history()) == EndsOf(workspace.run().history()));
    CHECK(core::SavedRunText(again.run(), core::SavedPosition::kCursor) ==
          core::SavedRunText(workspace.run(), core::SavedPosition::kCursor));
}

TEST_CASE("run: a command that is refused changes nothing and says why") {
    core::Workspace workspace = Started("run 1s\n");
    workspace.Advance(10 * kMillisecond);
    const std::string before = StateOf(workspace.run().cluster());
    workspace.Apply(views::RunCommandText{"restart S1"});
    CHECK(StateOf(workspace.run().cluster()) == before);
    CHECK(workspace.run().document().notice().tone == raft::explain::Tone::kBad);
    CHECK_FALSE(workspace.run().document().modified());
    workspace.Apply(views::RunCommandText{"crsh S1"});
    CHECK(workspace.run().document().notice().text.english().find("crsh") != std::string::npos);
    workspace.Apply(views::RunCommandText{"run until S1 term 9 within 1s"});
    CHECK(StateOf(workspace.run().cluster()) == before);
    CHECK(workspace.run().document().last_command().empty());
}

TEST_CASE("run: what the user did is echoed as its command") {
    core::Workspace workspace = Started("run 1s\n");
    workspace.Apply(views::RunCommandText{"CRASH s2"});
    CHECK(workspace.run().document().last_command() == "crash S2");
    CHECK(workspace.run().document().modified());
    CHECK(workspace.run().document().notice().text.empty());
}

TEST_CASE("run: pause-here pauses play, and playing on goes behind it") {
    core::Workspace workspace = Started("run 20ms\npause-here\nrun 20ms\ncrash S1\n");
    workspace.Advance(kSecond);
    CHECK_FALSE(workspace.run().document().playback().playing());
    CHECK(workspace.run().cluster().now() == 20 * kMillisecond);
    workspace.Apply(views::Play{});
    workspace.Advance(kSecond);
    CHECK_FALSE(workspace.run().cluster().servers()[0].up());
    CHECK(workspace.run().cluster().now() == 20 * kMillisecond + kSecond);
}

TEST_CASE("run: an expectation that fails is shown, and time is the user's") {
    core::Workspace workspace = Started("run 5ms\nexpect leader\nrun 1s\n");
    workspace.Advance(10 * kMillisecond);
    CHECK_FALSE(workspace.run().document().playback().playing());
    REQUIRE(workspace.run().document().script_problem().has_value());
    CHECK(workspace.run().document().script_problem()->line_number == 2);
    CHECK(workspace.run().document().notice().text.english() ==
          "The script stopped early: " +
              workspace.run().document().script_problem()->message.english());
}

TEST_CASE("run: once the user has acted, the script expects nothing any more") {
    core::Workspace workspace = Started("run until leader\nrun 1s\nexpect leader S1\nrun 10ms\n");
    workspace.Apply(views::RunCommandText{"crash S1"});
    workspace.Advance(5 * kSecond);
    CHECK_FALSE(workspace.run().document().script_problem().has_value());
    CHECK(workspace.run().document().playback().playing());
}

TEST_CASE("run: stepping to the next message, role, commit or term stops right behind it") {
    core::Workspace workspace = Started("seed 2\nrun 1s\n");
    const auto step_to = [&](raft::sim::StepUnit goal) {
        workspace.Apply(raft::sim::Command(raft::sim::StepOnce{goal, 1}));
        CHECK(workspace.run().document().notice().text.empty());
        const auto* last =
            workspace.run().document().recent_events().Find(workspace.run().cluster().last_event());
        return last != nullptr;
    };
    CHECK(step_to(raft::sim::StepUnit::kTerm));
    CHECK(workspace.run().cluster().highest_term() == 1);
    CHECK(workspace.run().cluster().delivered_count() == 0);
    CHECK(step_to(raft::sim::StepUnit::kMessage));
    CHECK(workspace.run().cluster().delivered_count() == 1);
    for (const char* line : {"run until leader", "put x 1"})
        workspace.Apply(views::RunCommandText{line});
    CHECK(step_to(raft::sim::StepUnit::kCommit));
    REQUIRE(workspace.run().cluster().leader().has_value());
    CHECK(workspace.run()
              .cluster()
              .server(*workspace.run().cluster().leader())
              .node()
              .commit_index() > 0);
}

TEST_CASE("run: stepping towards what never comes ends with a notice") {
    core::Workspace workspace = Started("set clock manual\n");
    workspace.Apply(views::StepToNext{raft::sim::StepUnit::kViolation});
    CHECK(workspace.run().document().at_end());
    CHECK(workspace.run().document().notice().text.english() ==
          "No further safety violation occurred.");
}

TEST_CASE("run: starting over with `cluster` forgets all that was") {
    core::Workspace workspace = Started("run 1s\n");
    workspace.Advance(100 * kMillisecond);
    const std::size_t session_id = workspace.run().document().id();
    workspace.Apply(views::RunCommandText{"crash S1"});
    workspace.Apply(views::RunCommandText{"cluster 3"});
    CHECK(workspace.run().cluster().servers().size() == 3);
    CHECK(workspace.run().cluster().now() == 0);
    CHECK(workspace.run().document().id() != session_id);
    CHECK_FALSE(workspace.run().document().undo_stack().can_undo());
    workspace.Advance(2 * kSecond);
    CHECK(workspace.run().history().branches().size() == 1);
}

TEST_CASE("run: starting over and opening another scenario start from nothing") {
    core::Workspace workspace = Started("run 1s\n");
    workspace.Advance(500 * kMillisecond);
    workspace.Apply(views::RunCommandText{"crash S1"});
    const std::size_t session_id = workspace.run().document().id();
    workspace.Apply(views::Restart{});
    CHECK(workspace.run().cluster().now() == 0);
    CHECK(workspace.run().cluster().servers()[0].up());
    CHECK_FALSE(workspace.run().document().modified());
    CHECK(workspace.run().document().id() != session_id);
    workspace.Apply(views::OpenScenario{"leader-crash"});
    CHECK(workspace.run().script().path_or_id == "leader-crash");
    workspace.Apply(views::OpenScenario{"no-such-scenario"});
    CHECK(workspace.run().script().path_or_id == "leader-crash");
    CHECK(workspace.run().document().notice().tone == raft::explain::Tone::kBad);
}

TEST_CASE("demo cluster: its tour shows a write that survives a crash, unless the user acts") {
    core::DemoCluster demo;
    const auto cluster = [&]() -> auto& {
        return demo.workspace().run().cluster();
    };
    const auto play = [&](raft::sim::Micros seconds) {
        for (raft::sim::Micros time = 0; time < seconds * raft::kSecond; time += kFrame)
            demo.Advance(kFrame, false, false);
    };
    play(4);
    const raft::NodeId first = cluster().leader().value();
    SUBCASE("untouched") {
        play(7);
        for (const auto& server : cluster().servers()) CHECK(server.node().commit_index() == 1);
        play(6);
        CHECK_FALSE(cluster().server(first).up());
        CHECK(cluster().server(cluster().leader().value()).node().commit_index() == 1);
    }
    SUBCASE("after an action") {
        demo.Act(raft::sim::Crash{raft::NodeId{raft::Number(first) % 5 + 1}});
        play(10);
        CHECK(cluster().leader() == first);
        CHECK(cluster().server(first).node().log().empty());
    }
}

TEST_CASE("demo cluster: each caption of its tour stays long enough to be read") {
    core::DemoCluster demo;
    std::map<std::string, raft::sim::Micros> durations;
    for (raft::sim::Micros time = 0; time < 20 * raft::kSecond; time += kFrame) {
        demo.Advance(kFrame, false, false);
        const std::string caption = demo.Caption().english();
        durations[caption] += kFrame;
        // The leader cannot send a write that is still on its way from the client.
        const raft::sim::Cluster& cluster = demo.workspace().run().cluster();
        if (caption.find("x=1") != std::string::npos)
            REQUIRE_FALSE(cluster.server(cluster.leader().value()).node().log().empty());
    }
    CHECK(durations.size() == 8);
    for (const auto& duration : durations)
        CHECK_MESSAGE(duration.second >= 1500 * raft::kMillisecond, duration.first);
}

TEST_CASE("demo cluster: it pauses without input, and only jumps with reduced motion") {
    core::DemoCluster demo;
    const core::Workspace& live = demo.workspace();
    demo.Advance(kFrame, false, true);
    CHECK_FALSE(live.run().playing());
    const raft::NodeId leader = live.run().cluster().leader().value();
    demo.Act(raft::sim::Crash{leader});
    demo.Advance(kFrame, false, true);
    CHECK(live.run().cluster().leader().value() != leader);
    demo.Act(raft::sim::Restart{leader});
    CHECK(live.run().cluster().server(leader).up());

    demo.Advance(kFrame, false, false);
    CHECK(live.run().playing());
    demo.Advance(core::DemoCluster::kIdleLimit, false, false);
    CHECK_FALSE(live.run().playing());
    demo.Advance(kFrame, true, false);
    CHECK(live.run().playing());
}

}  // namespace app::workspace_test
