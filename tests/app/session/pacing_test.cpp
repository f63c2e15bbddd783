// Tests automatic speed in simulated real time, the event in focus, and Step and Back.
#include <doctest/doctest.h>

#include <cstddef>
#include <cstdlib>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "raft/sim/events/describe.h"
#include "raft/sim/history/moments.h"
#include "tests/app/helpers.h"

namespace app::pacing_test {

namespace {

namespace views = render::views;
using raft::sim::Event;
using raft::sim::EventId;
using raft::sim::kMillisecond;
using raft::sim::kSecond;
using raft::sim::Micros;
using session::Workspace;

EventId FocusId(Workspace& workspace) {
    const Event* focus = workspace.run().document().FocusedEvent(!workspace.run().playing());
    return focus == nullptr ? 0 : focus->id;
}

std::string FocusKind(Workspace& workspace) {
    const Event* focus = workspace.run().document().FocusedEvent(!workspace.run().playing());
    return focus == nullptr ? "none" : raft::sim::KindName(*focus);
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
    REQUIRE_MESSAGE(workspace.run().document().notice().tone != raft::sim::Tone::kBad, line);
}

// S1 leads an idle cluster of five.
Workspace Idle(const std::string& setup = "") {
    return PlayedToEnd(setup + "timeout S1\nrun until leader\nrun 700ms\n");
}

// Presses a clicker's forward key `presses` times. Returns the kinds of the events that it shows.
std::string KeyEvents(Workspace& workspace, int presses) {
    std::string kinds;
    for (int i = 0; i < presses; ++i) {
        workspace.Apply(views::StepForward{.key_events_only = true});
        kinds += FocusKind(workspace) + " ";
    }
    return kinds;
}

}  // namespace

TEST_CASE("automatic speed: a write is short, and shows its append, acknowledgement and commit") {
    for (const std::string servers : {"3", "5", "9"}) {
        for (const std::string seed : {"1", "2", "3"}) {
            INFO(servers, " servers, seed ", seed);
            Workspace workspace = Idle("seed " + seed + "\ncluster " + servers + "\n");
            Type(workspace, "put x 1");
            std::string shown;
            EventId last = 0;
            const auto watch = [&] {
                const EventId focus = FocusId(workspace);
                if (focus != 0 && focus != last) shown += FocusKind(workspace) + " ";
                return last = focus;
            };
            const Micros answered = PlayUntil(workspace, [&] {
                watch();
                return !workspace.run().cluster().requests().back().waiting();
            });
            PlayUntil(workspace, [&] { return watch() == 0; });
            CHECK(answered < (servers == "9" ? 8 : 7) * kSecond);
            // With three servers, the first acknowledgement commits the entry.
            const std::string acks = servers == "3"   ? ""
                                     : servers == "5" ? "progress "
                                                      : "progress progress progress ";
            CHECK(shown == "request proposal append " + acks + "commit request ");
        }
    }
}

TEST_CASE("automatic speed: a membership change is short, and shows each of its phases") {
    for (const std::string servers : {"3", "5", "8"}) {
        for (const std::string seed : {"1", "2", "3"}) {
            INFO(servers, " servers, seed ", seed);
            Workspace workspace = Idle("seed " + seed + "\ncluster " + servers + "\n");
            // With an entry of its term committed, the leader needs no no-op first.
            for (const char* line : {"put x 1", "run 200ms"}) Type(workspace, line);
            std::string shown;
            EventId last = 0;
            const auto has_finished = [&] {
                const EventId focus = FocusId(workspace);
                if (std::exchange(last, focus) != focus && focus != 0)
                    shown += FocusKind(workspace) + " ";
                return !workspace.run().cluster().simulation().ChangeWouldWait();
            };
            const std::string newcomer = "S" + std::to_string(std::stoi(servers) + 1);
            Type(workspace, "add " + newcomer);
            CHECK(PlayUntil(workspace, has_finished) < 10 * kSecond);
            INFO(shown);
            // The new server may catch up before or after the entry that adds it is committed.
            CHECK((shown == "change append catch-up commit commit commit " ||
                   shown == "change append commit config commit commit "));
            Type(workspace, "remove " + newcomer);
            CHECK(PlayUntil(workspace, has_finished) < 6 * kSecond);
        }
    }
}

TEST_CASE("automatic speed: the no-op that a membership change needs is shown") {
    Workspace workspace = Idle();
    Type(workspace, "add S6");
    std::string shown;
    EventId last = 0;
    PlayUntil(workspace, [&] {
        const EventId focus = FocusId(workspace);
        if (std::exchange(last, focus) != focus && focus != 0) shown += FocusKind(workspace) + " ";
        return !workspace.run().cluster().simulation().ChangeWouldWait();
    });
    CHECK_MESSAGE(shown.find("log ") < shown.find("commit "), shown);
}

TEST_CASE("automatic speed: a follower that catches up is not skipped") {
    Workspace workspace = Idle("cluster 5\n");
    for (const char* line : {"crash S2", "put x 1", "run 30ms", "restart S2"})
        Type(workspace, line);
    PlayUntil(workspace, [&] {
        return workspace.run().cluster().servers()[1].node().log().last_index() == 1;
    });
    REQUIRE(FocusKind(workspace) == "append");
    CHECK(workspace.run().document().FocusedEvent(false)->server == raft::NodeId{2});
}

TEST_CASE("coarse step: an election takes three presses and a write four, forward and back") {
    Workspace workspace(ScriptOf("seed 3\ncluster 5\n"));
    CHECK(KeyEvents(workspace, 3) == "role vote role ");
    CHECK(workspace.run().cluster().leader());
    Type(workspace, "run 500ms");
    Type(workspace, "put x 1");
    CHECK(KeyEvents(workspace, 4) == "proposal append commit request ");
    Type(workspace, "goto start");
    KeyEvents(workspace, 3);
    // A seek forgets the steps, so that Back must find the key events itself.
    Type(workspace, "goto " + std::to_string(workspace.run().history().now() + 1) + "us");
    for (const char* kind : {"vote", "role"}) {
        workspace.Apply(views::StepBack{.key_events_only = true});
        CHECK(FocusKind(workspace) == kind);
    }
}

TEST_CASE("coarse step: stops at a script's partition") {
    Workspace workspace(ScriptOf("timeout S1\nrun 100ms\nisolate S2\nrun 1s\n"));
    workspace.run().document().SkipTo(90 * kMillisecond);
    CHECK(KeyEvents(workspace, 1) == "command ");
}

TEST_CASE("automatic speed: the first election starts soon and is slow, at any latency") {
    for (const char* setup : {"seed 2\n", "seed 3\n", "seed 3\nset latency 100us..200us\n",
                              "seed 3\nset latency 10ms..10ms\n", "seed 3\nlike etcd-3.4\n"}) {
        CAPTURE(std::string(setup));
        Workspace workspace(ScriptOf(setup));
        const Micros waited = PlayUntilTerm(workspace, 1);
        const Micros election = PlayElection(workspace);
        CHECK(waited < 2500 * kMillisecond);
        CHECK(election > 5 * kSecond);
        CHECK(election < 12 * kSecond);
    }
}

TEST_CASE("automatic speed: the schedule is the same at any frame rate, and skips no moment") {
    const auto watch = [](Micros frame) {
        // With a fixed latency, several moments share one instant.
        Workspace workspace(ScriptOf("seed 3\nset latency 10ms..10ms\n"));
        std::vector<EventId> shown;
        const auto committed = [&] {
            const EventId focus = FocusId(workspace);
            if (focus != 0 && (shown.empty() || shown.back() != focus)) shown.push_back(focus);
            return workspace.run().cluster().leader().has_value();
        };
        const Micros real = PlayUntil(workspace, committed, frame);
        return std::pair(shown, real);
    };
    const auto [smooth, smooth_real] = watch(4 * kMillisecond);
    const auto [jerky, jerky_real] = watch(500 * kMillisecond);
    CHECK(smooth == jerky);
    CHECK(std::abs(smooth_real - jerky_real) <= kSecond);

    Workspace stepped(ScriptOf("seed 3\nset latency 10ms..10ms\n"));
    for (const EventId shown : smooth) {
        stepped.Apply(views::StepForward{});
        CHECK(FocusId(stepped) == shown);
    }
}

TEST_CASE("automatic speed: the run is the same as at any other speed") {
    const char* const script =
        "seed 5\nset loss 10%\nrun until leader\nput x 1\nrun 30ms\nisolate S2\nstep 5\n"
        "at 400ms crash S3\nrun 300ms\nheal\nrun until leader\nrun 20ms\nget x\n";
    Workspace paced(ScriptOf(script));
    const auto finished = [&] {
        return paced.run().document().runner().finished(paced.run().history());
    };
    PlayUntil(paced, finished, 100 * kMillisecond);
    CHECK(EventsOf(paced) == EventsOf(PlayedToEnd(script)));
}

TEST_CASE("automatic speed: a script pauses where it asks to, and its narration can be read") {
    Workspace workspace(
        ScriptOf("run until leader\nsay \"There is a leader now, so pay attention.\"\n"
                 "run 1ms\npause-here\nrun 1s\n"));
    PlayElection(workspace);
    const Micros elected = workspace.run().history().now();
    CHECK_FALSE(workspace.run().document().notice().is_outdated);
    CHECK(PlayUntil(workspace, [&] { return !workspace.run().playing(); }) > 3 * kSecond);
    CHECK(workspace.run().history().now() == elected + kMillisecond);
    PlayFor(workspace, kSecond);
    CHECK(workspace.run().document().notice().is_outdated);
}

TEST_CASE("automatic speed: steady heartbeats come about once a second") {
    for (const char* setup : {"", "set latency 100us..200us\n", "set heartbeat 20ms\n"}) {
        CAPTURE(std::string(setup));
        Workspace workspace = Idle(setup);
        const Micros from = workspace.run().history().now();
        PlayFor(workspace, 10 * kSecond);
        const Micros rounds = (workspace.run().history().now() - from) /
                              workspace.run().cluster().options().node.heartbeat_interval;
        CHECK(rounds >= 6);
        CHECK(rounds <= 12);
        CHECK(FocusKind(workspace) == "none");
    }
}

TEST_CASE("automatic speed: there is time to act between isolating the leader and its successor") {
    Workspace workspace = Idle();
    Type(workspace, "isolate S1");
    CHECK(PlayUntilTerm(workspace, 2) > 3 * kSecond);
    CHECK(PlayElection(workspace) > 5 * kSecond);
}

TEST_CASE("automatic speed: time keeps passing under load and in endless elections") {
    Workspace loaded = Idle();
    Type(loaded, "load 200/s");
    Type(loaded, "run 100ms");
    Type(loaded, "crash S1");
    CHECK(PlayElection(loaded) < 30 * kSecond);

    Workspace split = PlayedToEnd("crash S1\ncrash S2\ncrash S3\n");
    CHECK(PlayUntilTerm(split, 10) < 60 * kSecond);
}

TEST_CASE("automatic speed: a fixed speed replaces it until it is chosen again") {
    Workspace workspace(ScriptOf(""));
    workspace.Apply(views::SetSpeed{1});
    PlayFor(workspace, kSecond);
    CHECK(workspace.run().history().now() == kSecond);
    workspace.Apply(views::SetAutoSpeed{});
    PlayFor(workspace, kSecond);
    CHECK(workspace.run().history().now() < 1100 * kMillisecond);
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
    CHECK(FocusKind(workspace) == "timeout");  // The idle leader's heartbeat timer.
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

TEST_CASE("step: says so if nothing more can happen") {
    Workspace workspace = PlayedToEnd("cluster 1\ncrash S1\n");
    workspace.Apply(views::StepForward{});
    CHECK_FALSE(workspace.run().document().notice().text.empty());
    CHECK_FALSE(workspace.run().document().notice().is_outdated);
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

TEST_CASE("step: does not ask for an action at the end of an imported trace") {
    Workspace workspace = PlayedToEnd("cluster 3\nrecorded\n");
    workspace.Apply(views::StepForward{});
    CHECK(workspace.run().document().notice().text.english() ==
          "This is the end of the imported trace.");
}

}  // namespace app::pacing_test
