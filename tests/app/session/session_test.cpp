// Tests `Session`: user commands, stepping, the saved script and frame-rate independence.
//
// The same session at 10, 60 and 240 frames per second must give the same events and state.
#include "app/session/session.h"

#include <doctest/doctest.h>

#include <string>

#include "app/session/demo_cluster.h"
#include "app/session/session_file.h"
#include "raft/sim/script/fault_commands.h"
#include "tests/app/helpers.h"

namespace app::session_test {

namespace views = render::views;

namespace {

using raft::sim::kMillisecond;
using raft::sim::kSecond;
using raft::sim::Micros;

// Something that the user does after so many tenths of a real second.
struct Deed {
    int tenth = 0;
    views::SessionIntent intent{};
};

const std::vector<Deed>& Deeds() {
    static const std::vector<Deed> deeds = {{30, views::RunCommandText{"put x 1"}},
                                            {40, views::RunCommandText{"crash S1"}},
                                            {55, views::SetSpeed{0.4}},
                                            {60, views::RunCommandText{"cut S2 S3"}},
                                            {64, views::Pause{}},
                                            {66, views::StepEvents{7}},
                                            {67, views::StepToNext{}},
                                            {70, views::Play{}},
                                            {75, views::RunCommandText{"restart S1"}},
                                            {80, views::RunCommandText{"back 400"}},
                                            {82, views::Play{}},
                                            {84, views::RunCommandText{"crash S4"}},
                                            {88, views::GoToTime{150'000}},
                                            {90, views::StepToNext{raft::sim::StepUnit::kRole}},
                                            {91, views::RunCommandText{"undo"}},
                                            {92, views::Play{}},
                                            {95, views::RunCommandText{"switch main"}},
                                            {96, views::Play{}},
                                            {97, views::RunCommandText{"cut S1 S2"}}};
    return deeds;
}

// Ten real seconds of a session, with the user's deeds at the same real moments.
session::Session PlayAt(int frames_per_second) {
    session::Session session(
        ScriptOf("seed 5\nset loss 5%\nload 40/s\nrun until leader\nrun 100ms\n"));
    session.document().SetSpeed(raft::sim::SpeedFrom(0.1));
    session.document().Play();
    Micros before = 0;
    std::size_t next = 0;
    for (int frame = 1; frame <= 10 * frames_per_second; ++frame) {
        const Micros now = kSecond * frame / frames_per_second;
        session.Advance(now - before);
        before = now;
        while (next < Deeds().size() && Deeds()[next].tenth * 100 * kMillisecond <= now) {
            session.Apply(Deeds()[next].intent);
            next += 1;
        }
    }
    CHECK(next == Deeds().size());
    return session;
}

session::Session Started(std::string_view script) {
    session::Session session(ScriptOf(script));
    session.document().Play();
    session.document().SetSpeed(1000);
    return session;
}

}  // namespace

TEST_CASE("session: 10, 60 and 240 frames a second give the same events, byte for byte") {
    const session::Session slow = PlayAt(10);
    const Lines events = EventsOf(slow);
    CHECK(events.size() > 500);
    for (const int frames : {60, 240}) {
        INFO(frames);
        const session::Session other = PlayAt(frames);
        CHECK(EventsOf(other) == events);
        CHECK(StateOf(other.cluster()) == StateOf(slow.cluster()));
        CHECK(session::SessionText(other) == session::SessionText(slow));
    }
    CHECK(slow.history().branches().size() == 3);
}

TEST_CASE("session: the file that it leaves rebuilds the cluster, even between two events") {
    session::Session session = PlayAt(60);
    session::Session again(ScriptOf(session::SessionText(session)));
    CHECK_FALSE(again.document().script_problem().has_value());
    CHECK(StateOf(again.cluster()) == StateOf(session.cluster()));
    CHECK(EndsOf(again.history()) == EndsOf(session.history()));
    CHECK(session::SessionText(again) == session::SessionText(session));
}

TEST_CASE("session: a command that is refused changes nothing and says why") {
    session::Session session = Started("run 1s\n");
    session.Advance(10 * kMillisecond);
    const std::string before = StateOf(session.cluster());
    session.Apply(views::RunCommandText{"restart S1"});
    CHECK(StateOf(session.cluster()) == before);
    CHECK(session.document().notice().tone == raft::sim::Tone::kBad);
    CHECK_FALSE(session.document().modified());
    session.Apply(views::RunCommandText{"crsh S1"});
    CHECK(session.document().notice().text.english().find("crsh") != std::string::npos);
    session.Apply(views::RunCommandText{"run until S1 term 9 within 1s"});
    CHECK(StateOf(session.cluster()) == before);
    CHECK(session.document().last_command().empty());
}

TEST_CASE("session: what the user did is echoed as its command") {
    session::Session session = Started("run 1s\n");
    session.Apply(views::RunCommandText{"CRASH s2"});
    CHECK(session.document().last_command() == "crash S2");
    CHECK(session.document().modified());
    CHECK(session.document().notice().text.empty());
}

TEST_CASE("session: pause-here pauses play, and playing on goes behind it") {
    session::Session session = Started("run 20ms\npause-here\nrun 20ms\ncrash S1\n");
    session.Advance(kSecond);
    CHECK_FALSE(session.document().playback().playing());
    CHECK(session.cluster().now() == 20 * kMillisecond);
    session.Apply(views::Play{});
    session.Advance(kSecond);
    CHECK_FALSE(session.cluster().servers()[0].up());
    CHECK(session.cluster().now() == 20 * kMillisecond + kSecond);
}

TEST_CASE("session: an expectation that fails is shown, and time is the user's") {
    session::Session session = Started("run 5ms\nexpect leader\nrun 1s\n");
    session.Advance(10 * kMillisecond);
    CHECK_FALSE(session.document().playback().playing());
    REQUIRE(session.document().script_problem().has_value());
    CHECK(session.document().script_problem()->line_number == 2);
    CHECK(session.document().notice().text.english() ==
          "The script stopped early: " + session.document().script_problem()->message.english());
}

TEST_CASE("session: once the user has acted, the script expects nothing any more") {
    session::Session session = Started("run until leader\nrun 1s\nexpect leader S1\nrun 10ms\n");
    session.Apply(views::RunCommandText{"crash S1"});
    session.Advance(5 * kSecond);
    CHECK_FALSE(session.document().script_problem().has_value());
    CHECK(session.document().playback().playing());
}

TEST_CASE("session: stepping to the next message, role, commit or term stops right behind it") {
    session::Session session = Started("seed 2\nrun 1s\n");
    const auto step_to = [&](raft::sim::StepUnit goal) {
        session.Apply(views::StepToNext{goal});
        CHECK(session.document().notice().text.empty());
        const auto* last = session.document().recent_events().Find(session.cluster().last_event());
        return last != nullptr;
    };
    CHECK(step_to(raft::sim::StepUnit::kTerm));
    CHECK(session.cluster().highest_term() == 1);
    CHECK(session.cluster().delivered_count() == 0);
    CHECK(step_to(raft::sim::StepUnit::kMessage));
    CHECK(session.cluster().delivered_count() == 1);
    CHECK(step_to(raft::sim::StepUnit::kCommit));
    REQUIRE(session.cluster().leader().has_value());
    CHECK(session.cluster().server(*session.cluster().leader()).node().commit_index() > 0);
}

TEST_CASE("session: stepping towards what never comes ends with a notice") {
    session::Session session = Started("set clock manual\n");
    session.Apply(views::StepToNext{raft::sim::StepUnit::kCommit});
    CHECK(session.document().at_end());
    CHECK(session.document().notice().text.english() == "No further entry was committed.");
}

TEST_CASE("session: starting over with `cluster` forgets all that was") {
    session::Session session = Started("run 1s\n");
    session.Advance(100 * kMillisecond);
    const std::size_t session_id = session.document().id();
    session.Apply(views::RunCommandText{"crash S1"});
    session.Apply(views::RunCommandText{"cluster 3"});
    CHECK(session.cluster().servers().size() == 3);
    CHECK(session.cluster().now() == 0);
    CHECK(session.document().id() != session_id);
    CHECK_FALSE(session.document().undo_stack().can_undo());
    session.Advance(2 * kSecond);
    CHECK(session.history().branches().size() == 1);
}

TEST_CASE("session: starting over and opening another scenario start from nothing") {
    session::Session session = Started("run 1s\n");
    session.Advance(500 * kMillisecond);
    session.Apply(views::RunCommandText{"crash S1"});
    const std::size_t session_id = session.document().id();
    session.Apply(views::Restart{});
    CHECK(session.cluster().now() == 0);
    CHECK(session.cluster().servers()[0].up());
    CHECK_FALSE(session.document().modified());
    CHECK(session.document().id() != session_id);
    session.Apply(views::OpenScenario{"leader-crash"});
    CHECK(session.script().path_or_id == "leader-crash");
    session.Apply(views::OpenScenario{"no-such-scenario"});
    CHECK(session.script().path_or_id == "leader-crash");
    CHECK(session.document().notice().tone == raft::sim::Tone::kBad);
}

TEST_CASE("demo cluster: it pauses without input, and only jumps with reduced motion") {
    session::DemoCluster demo;
    const session::Session& live = demo.session();
    demo.Advance(kFrame, false, true);
    CHECK_FALSE(live.playing());
    const raft::NodeId leader = live.cluster().leader().value();
    demo.Act(raft::sim::Crash{leader});
    demo.Advance(kFrame, false, true);
    CHECK(live.cluster().leader().value() != leader);
    demo.Act(raft::sim::Restart{leader});
    CHECK(live.cluster().server(leader).up());

    demo.Advance(kFrame, false, false);
    CHECK(live.playing());
    demo.Advance(session::DemoCluster::kIdleLimit, false, false);
    CHECK_FALSE(live.playing());
    demo.Advance(kFrame, true, false);
    CHECK(live.playing());
}

}  // namespace app::session_test
