// Tests the pace of Play on an artificial clock, and the event in focus. For what the window shows
// meanwhile, see tests/screen/play_test.cpp.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "raft/explain/events/describe.h"
#include "raft/explain/events/event_rank.h"
#include "tests/app/helpers.h"

namespace app::pacing_test {

namespace {

namespace views = render::views;
using core::Workspace;
using raft::sim::Event;
using raft::sim::EventId;
using raft::sim::kMillisecond;
using raft::sim::kSecond;
using raft::sim::Micros;

EventId FocusId(Workspace& workspace) {
    const Event* focus = workspace.run().document().EventOfStep();
    return focus == nullptr ? 0 : focus->id;
}

std::string FocusKind(Workspace& workspace) {
    const Event* focus = workspace.run().document().EventOfStep();
    return focus == nullptr ? "none" : raft::explain::KindName(*focus);
}

// Plays until `done` and returns the real time that it took, at most two minutes.
Micros PlayUntil(Workspace& workspace, const std::function<bool()>& done, Micros frame = kFrame) {
    workspace.run().document().Play();
    Micros real = 0;
    for (; !done() && real < 120 * kSecond; real += frame) workspace.Advance(frame);
    return real;
}

Micros PlayUntilTerm(Workspace& workspace, raft::Term term) {
    return PlayUntil(workspace, [&] { return workspace.run().cluster().highest_term() >= term; });
}

// Plays until a leader other than the present one is elected.
Micros PlayElection(Workspace& workspace, Micros frame = kFrame) {
    const auto old = workspace.run().cluster().leader();
    const auto won = [&] {
        return workspace.run().cluster().leader() && workspace.run().cluster().leader() != old;
    };
    return PlayUntil(workspace, won, frame);
}

void Type(Workspace& workspace, const std::string& line) {
    workspace.Apply(views::RunCommandText{line});
    workspace.FinishWork();
    REQUIRE_MESSAGE(workspace.run().document().notice().tone != raft::explain::Tone::kBad, line);
}

// S1 leads an idle cluster of five.
Workspace Idle(const std::string& setup = "") {
    return PlayedToEnd(setup + "timeout S1\nrun until leader\nrun 700ms\n");
}

}  // namespace

TEST_CASE("pace: the first election takes the same few seconds at any latency and timeout") {
    for (const char* setup : {"seed 2\n", "seed 3\n", "seed 3\nset latency 100us..200us\n",
                              "seed 3\nset latency 10ms..10ms\n",
                              "seed 3\nset election-timeout 1s..1900ms\nset heartbeat 100ms\n"}) {
        CAPTURE(std::string(setup));
        Workspace workspace(ScriptOf(setup));
        const Micros waited = PlayUntilTerm(workspace, 1);
        const Micros election = PlayElection(workspace);
        CHECK(waited > kSecond);
        CHECK(waited < 2 * kSecond);
        CHECK(election > 1200 * kMillisecond);
        CHECK(election < 2200 * kMillisecond);
    }
}

TEST_CASE("pace: the clock never stops, and its speed changes gradually") {
    for (const char* fault : {"crash S1", "isolate S1", "isolate S2", "set loss 30%", "add S6",
                              "load 200/s", "set fsync 20ms"}) {
        CAPTURE(std::string(fault));
        Workspace workspace = Idle();
        for (const char* line : {fault, "put x 1"}) Type(workspace, line);
        Micros last_stride = 0;
        for (int frame = 0; frame < 1200; ++frame) {
            const Micros before = workspace.run().history().now();
            PlayFor(workspace, kFrame);
            const Micros stride = workspace.run().history().now() - before;
            REQUIRE(stride > 0);
            if (frame > 0)
                REQUIRE(2 * std::max(stride, last_stride) < 5 * std::min(stride, last_stride));
            last_stride = stride;
        }
    }
}

TEST_CASE("pace: a long silence passes quickly, and a latency of 0 does not stop the clock") {
    Workspace silent(ScriptOf("cluster 3\ncrash S1\ncrash S2\ncrash S3\nrun 1000s\nrestart S1\n"));
    CHECK(PlayUntil(silent, [&] { return silent.run().cluster().servers()[0].up(); }) <
          2 * kSecond);
    Workspace instant(ScriptOf("set latency 0ms..0ms\n"));
    CHECK(PlayElection(instant) < 2 * kSecond);
}

TEST_CASE("pace: the schedule is the same at any frame rate, and each speed multiplies it") {
    const auto time_of_election = [](Micros frame, raft::explain::Speed speed) {
        Workspace workspace(ScriptOf("seed 3\n"));
        workspace.Apply(views::SetSpeed{speed});
        return static_cast<double>(PlayElection(workspace, frame));
    };
    const double usual = time_of_election(4 * kMillisecond, {});
    CHECK(std::abs(time_of_election(100 * kMillisecond, {}) - usual) <= 100 * kMillisecond);
    for (const double factor : {0.5, 2.0, 4.0}) {
        CHECK(time_of_election(4 * kMillisecond, {factor}) ==
              doctest::Approx(usual / factor).epsilon(0.02));
    }
    Workspace workspace(ScriptOf(""));
    workspace.Apply(views::SetSpeed{raft::explain::kRealTime});
    PlayFor(workspace, kSecond);
    CHECK(workspace.run().history().now() == kSecond);
}

TEST_CASE("pace: the run is the same at every speed") {
    const char* const script =
        "seed 5\nset loss 10%\nrun until leader\nput x 1\nrun 30ms\nisolate S2\nstep 5\n"
        "at 400ms crash S3\nrun 300ms\nheal\nrun until leader\nrun 20ms\nget x\npause-here\n";
    for (const raft::explain::Speed speed : raft::explain::kSpeedPresets) {
        Workspace paced(ScriptOf(script));
        paced.Apply(views::SetSpeed{speed});
        PlayUntil(
            paced, [&] { return !paced.run().playing(); }, 100 * kMillisecond);
        CHECK(EventsOf(paced) == EventsOf(PlayedToEnd(script)));
    }
}

TEST_CASE("pace: a script pauses where it asks to, and each of its texts can be read") {
    Workspace workspace(
        ScriptOf("run until leader\nsay \"There is a leader now, so pay attention.\"\nsay \"It "
                 "will fail.\"\n"
                 "run 1ms\nsay \"Your turn.\"\npause-here\nrun 1s\n"));
    const raft::explain::Notice& notice = workspace.run().document().notice();
    PlayElection(workspace);
    const Micros elected = workspace.run().history().now();
    CHECK(PlayUntil(workspace, [&] { return notice.text.english() == "It will fail."; }) >
          3 * kSecond);
    CHECK(workspace.run().history().now() == elected);
    const Micros second_text = PlayUntil(workspace, [&] { return !workspace.run().playing(); });
    CHECK(second_text > 1500 * kMillisecond);
    CHECK(second_text < 2500 * kMillisecond);
    CHECK(workspace.run().history().now() == elected + kMillisecond);
    CHECK((notice.text.english() == "Your turn." && !notice.is_outdated));
    // The user has read that one, so Play moves at once.
    workspace.Apply(views::Play{});
    workspace.Advance(kFrame);
    CHECK(workspace.run().history().now() > elected + kMillisecond);
    CHECK(notice.is_outdated);
}

TEST_CASE("pace: steady heartbeats come about every one to two seconds") {
    for (const char* setup : {"", "set latency 100us..200us\n", "set heartbeat 20ms\n"}) {
        CAPTURE(std::string(setup));
        Workspace workspace = Idle(setup);
        const Micros from = workspace.run().history().now();
        PlayFor(workspace, 20 * kSecond);
        const Micros rounds = (workspace.run().history().now() - from) /
                              workspace.run().cluster().options().node.heartbeat_interval;
        CHECK(rounds >= 9);
        CHECK(rounds <= 20);
    }
}

TEST_CASE("pace: there is time to act between isolating the leader and its successor") {
    Workspace workspace = Idle();
    Type(workspace, "isolate S1");
    CHECK(PlayElection(workspace) > 3 * kSecond);
}

TEST_CASE("pace: time keeps passing under load and in endless elections") {
    Workspace loaded = Idle();
    Type(loaded, "load 200/s");
    Type(loaded, "run 100ms");
    Type(loaded, "crash S1");
    CHECK(PlayElection(loaded) < 30 * kSecond);

    Workspace split = PlayedToEnd("crash S1\ncrash S2\ncrash S3\n");
    CHECK(PlayUntilTerm(split, 10) < 30 * kSecond);
}

TEST_CASE("step: each press has a new focus, and Back reverses it with or without a memory") {
    Workspace workspace(ScriptOf("seed 3\n"));
    Type(workspace, "run 10ms");
    std::vector<raft::sim::Position> positions{workspace.run().history().position()};
    std::vector<EventId> focused{0};
    for (int i = 0; i < 30; ++i) {
        workspace.Apply(views::StepForward{});
        CHECK(FocusId(workspace) > focused.back());
        positions.push_back(workspace.run().history().position());
        focused.push_back(FocusId(workspace));
    }
    CHECK(workspace.run().document().StepToTell().caption->heartbeat_count > 1);
    const auto back_to = [&](std::size_t first) {
        for (std::size_t i = positions.size() - 1; i-- > first;) {
            workspace.Apply(views::StepBack{});
            CHECK(workspace.run().history().position() == positions[i]);
            CHECK(FocusId(workspace) == focused[i]);
        }
    };
    back_to(0);
    Type(workspace, "goto end");
    back_to(1);
    workspace.Apply(views::StepBack{});
    CHECK(workspace.run().history().now() == 0);
}

TEST_CASE("focus: is the deciding event, and follows undo and branches") {
    Workspace workspace = PlayedToEnd("timeout S1\nrun until leader\n");
    const EventId won = FocusId(workspace);
    CHECK(FocusKind(workspace) == "role");
    Type(workspace, "crash S2");
    CHECK(FocusKind(workspace) == "crash");
    Type(workspace, "undo");
    CHECK(FocusId(workspace) == won);
    Type(workspace, "redo");
    workspace.Apply(views::StepBack{});
    Type(workspace, "put x 1");
    CHECK(FocusKind(workspace) != "crash");
    Type(workspace, "switch main");
    Type(workspace, "goto end");
    CHECK(FocusKind(workspace) == "crash");
}

}  // namespace app::pacing_test
