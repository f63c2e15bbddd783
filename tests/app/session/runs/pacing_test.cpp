// Tests automatic speed and the captions of Play in simulated real time, and the event in focus.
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
using raft::sim::Event;
using raft::sim::EventId;
using raft::sim::kMillisecond;
using raft::sim::kSecond;
using raft::sim::Micros;
using session::Workspace;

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

// A caption of Play, and the real time for which it was on screen. The situation has no sentence.
struct Shown {
    raft::explain::StepCaption step{};
    Micros duration = 0;
    Micros still_duration = 0;  // While the picture showed its stop.
};

std::vector<Shown> Watch(Workspace& workspace, const std::function<bool()>& done) {
    std::vector<Shown> shown;
    workspace.run().document().Play();
    for (Micros real = 0; !done() && real < 120 * kSecond; real += kFrame) {
        workspace.Advance(kFrame);
        const auto told = workspace.run().document().StepToTell();
        const raft::explain::StepCaption step =
            told.caption ? *told.caption : raft::explain::StepCaption{};
        if (shown.empty() || shown.back().step.event != step.event) shown.push_back({step});
        shown.back().duration += kFrame;
        if (!told.is_past) shown.back().still_duration += kFrame;
    }
    return shown;
}

std::vector<Shown> WatchFor(Workspace& workspace, Micros real_time) {
    return Watch(workspace, [&] { return (real_time -= kFrame) < 0; });
}

std::string TextOf(const std::vector<Shown>& shown) {
    std::string text;
    for (const Shown& one : shown) {
        if (!one.step.sentence.empty()) text += one.step.sentence.english() + "\n";
    }
    return text;
}

// The last caption may have been cut short.
void CheckReadable(const std::vector<Shown>& shown) {
    for (std::size_t i = 0; i + 1 < shown.size(); ++i) {
        raft::explain::StepCaption step = shown[i].step;
        INFO(i, ": ", step.sentence.english());
        const auto is_alike = [&](const Shown& other) {
            return other.step.pattern == step.pattern;
        };
        const bool is_repeat = &*std::ranges::find_if(shown, is_alike) != &shown[i];
        const auto has_same_details = [&](const Shown& other) {
            return other.step.details.english() == step.details.english();
        };
        if (&*std::ranges::find_if(shown, has_same_details) != &shown[i]) step.details = {};
        CHECK(shown[i].duration + 2 * kFrame >=
              raft::explain::ReadingTime(step) / (is_repeat ? 2 : 1));
    }
}

// Plays what follows `action` until `done`, and checks that Play tells the same rounds as Step,
// each for long enough. Returns the captions.
std::string PlayAction(Workspace& workspace, const std::string& action,
                       const std::function<bool()>& done, Micros real_time_max) {
    workspace.run().document().SetAnimatesSteps(true);
    Type(workspace, action);
    session::Document stepped = workspace.run().document();
    stepped.SetAnimatesSteps(false);
    const std::vector<Shown> shown = Watch(workspace, done);
    std::string expected;
    for (stepped.Pause(); stepped.history().position() <= workspace.run().history().position();
         stepped.StepForward(raft::sim::StepSize::kRound)) {
        const raft::explain::StepCaption& step = *stepped.StepToTell().caption;
        if (!step.is_idle) expected += step.sentence.english() + "\n";
    }
    INFO(expected);
    CHECK(TextOf(shown) == expected);
    CheckReadable(shown);
    CHECK(shown.at(1).still_duration > 300 * kMillisecond);
    Micros real_time = 0;
    for (const Shown& one : shown) real_time += one.duration;
    CHECK(real_time < real_time_max);
    return expected;
}

}  // namespace

TEST_CASE("automatic speed: each round of a write can be read") {
    for (const std::string servers : {"3", "5", "9"}) {
        for (const std::string seed : {"1", "2", "3"}) {
            INFO(servers, " servers, seed ", seed);
            Workspace workspace = Idle("seed " + seed + "\ncluster " + servers + "\n");
            const auto is_answered = [&] {
                return !workspace.run().cluster().requests().back().waiting();
            };
            const std::string text = PlayAction(workspace, "put x 1", is_answered, 22 * kSecond);
            CHECK(text.find("committed x=1") != text.npos);
        }
    }
}

TEST_CASE("automatic speed: each round of a membership change on a fresh cluster can be read") {
    for (const std::string servers : {"3", "5", "8"}) {
        for (const std::string seed : {"1", "2", "3"}) {
            INFO(servers, " servers, seed ", seed);
            Workspace workspace = Idle("seed " + seed + "\ncluster " + servers + "\n");
            const auto has_finished = [&] {
                return !workspace.run().cluster().simulation().ChangeWouldWait();
            };
            const std::string newcomer = "S" + std::to_string(std::stoi(servers) + 1);
            const std::string text =
                PlayAction(workspace, "add " + newcomer, has_finished, 70 * kSecond);
            // The leader needs a committed entry of its own term first.
            CHECK_MESSAGE(text.find("no-op") < text.find("S1 committed"), text);
            CHECK(workspace.run().cluster().servers()[0].node().commit_index() == 4);
            PlayAction(workspace, "remove " + newcomer, has_finished, 35 * kSecond);
        }
    }
}

TEST_CASE("automatic speed: while a caption is read, messages drift and nothing happens") {
    for (const bool is_animated : {true, false}) {
        Workspace workspace(ScriptOf("seed 3\n"));
        session::Document& document = workspace.run().document();
        document.SetAnimatesSteps(is_animated);
        PlayUntilTerm(workspace, 1);
        // The candidacy, the votes and the election.
        for (int round = 0; round < 3; ++round) {
            INFO("animated: ", is_animated, ", round ", round);
            PlayUntil(workspace, [&] { return !document.StepToTell().is_past; });
            const Micros reading_time = raft::explain::ReadingTime(*document.StepToTell().caption);
            const EventId last_event = document.cluster().last_event();
            for (int third = 0; third < 3; ++third) {
                const Micros before = document.history().now();
                PlayFor(workspace, reading_time * 3 / 10);
                CHECK((document.history().now() > before) == is_animated);
                CHECK(document.cluster().last_event() == last_event);
                CHECK_FALSE(document.StepToTell().is_past);
            }
            PlayUntil(workspace, [&] { return document.cluster().last_event() > last_event; });
            const auto told = document.StepToTell();
            CHECK((told.is_past || told.caption->event > last_event));
        }
    }
}

TEST_CASE("automatic speed: under load, only the fault and the election are told") {
    Workspace workspace = Idle();
    for (const char* line : {"load 200/s", "run 100ms"}) Type(workspace, line);
    CHECK(TextOf(WatchFor(workspace, 10 * kSecond)) == "");
    Type(workspace, "crash S1");
    const std::vector<Shown> shown = WatchFor(workspace, 40 * kSecond);
    const std::string text = TextOf(shown);
    INFO(text);
    CheckReadable(shown);
    CHECK(text.starts_with("S1 crashed"));
    CHECK(text.find("elected") != text.npos);
    CHECK(text.find("committed") == text.npos);
    CHECK(shown.back().step.sentence.empty());
}

TEST_CASE("fixed speed: a caption stays until it has been read, and an election is told") {
    for (const double speed : raft::explain::kSpeedPresets) {
        Workspace workspace = Idle();
        workspace.Apply(views::SetSpeed{speed});
        Type(workspace, "crash S1");
        const std::vector<Shown> shown = WatchFor(workspace, (speed < 0.05 ? 70 : 20) * kSecond);
        const std::string text = TextOf(shown);
        INFO(speed, ": ", text);
        CheckReadable(shown);
        CHECK(text.starts_with("S1 crashed"));
        CHECK(text.find("elected") != text.npos);
        CHECK(shown.back().step.sentence.empty());
    }
}

TEST_CASE("automatic speed: Play moves at once after a pause") {
    Workspace workspace(ScriptOf(""));
    workspace.Apply(views::StepForward{});
    workspace.Advance(kFrame);
    const Micros paused_at = workspace.run().history().now();
    PlayFor(workspace, 3 * kFrame);
    CHECK(workspace.run().history().now() > paused_at);
}

TEST_CASE("automatic speed: a follower that catches up is not skipped") {
    Workspace workspace = Idle("cluster 5\n");
    for (const char* line : {"crash S2", "put x 1", "run 30ms", "restart S2"})
        Type(workspace, line);
    PlayUntil(workspace, [&] { return FocusKind(workspace) == "append"; });
    REQUIRE(FocusKind(workspace) == "append");
    CHECK(workspace.run().document().EventOfStep()->server == raft::NodeId{2});
}

TEST_CASE("automatic speed: the first election starts soon and is slow, at any latency") {
    for (const char* setup : {"seed 2\n", "seed 3\n", "seed 3\nset latency 100us..200us\n",
                              "seed 3\nset latency 10ms..10ms\n",
                              "seed 3\nset election-timeout 1s..1900ms\nset heartbeat 100ms\n"}) {
        CAPTURE(std::string(setup));
        Workspace workspace(ScriptOf(setup));
        const Micros waited = PlayUntilTerm(workspace, 1);
        const Micros election = PlayElection(workspace);
        CHECK(waited < 2500 * kMillisecond);
        CHECK(election > 5 * kSecond);
        CHECK(election < 16 * kSecond);
    }
}

TEST_CASE("automatic speed: the schedule is the same at any frame rate, and skips no round") {
    const auto watch = [](Micros frame) {
        // With a fixed latency, several inputs share one instant.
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
    PlayUntil(workspace, [&] { return !workspace.run().document().notice().text.empty(); });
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
        CHECK(TextOf(WatchFor(workspace, 10 * kSecond)) == "");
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
    CHECK(PlayUntilTerm(split, 10) < 100 * kSecond);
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
