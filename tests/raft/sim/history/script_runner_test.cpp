// Tests the script runner: waiting, failures, and identical results however time is sliced.
#include "raft/sim/history/script_runner.h"

#include <doctest/doctest.h>

#include <string>

#include "raft/sim/script/script.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/state_text.h"

namespace raft::sim::script_runner_test {

namespace {

using Stop = ScriptRunner::Stop;

Script ScriptOf(std::string_view text) {
    return std::get<Script>(ParseScript(text));
}

// Runs a script to its end in slices of at most `piece`.
std::string StateAfter(std::string_view text, Micros piece) {
    History history{ExtendedCluster()};
    ScriptRunner runner(ScriptOf(text));
    auto stop = Stop::kReachedLimit;
    while (stop == Stop::kReachedLimit || stop == Stop::kPauseHere) {
        stop = runner.Advance(history, history.now() + piece);
    }
    CHECK(stop == Stop::kFinished);
    return StateText(history.cluster());
}

std::string ProblemOf(std::string_view text) {
    History history{ExtendedCluster()};
    ScriptRunner runner(ScriptOf(text));
    const auto stop = runner.Advance(history, 100 * kSecond);
    if (stop != Stop::kProblem || !runner.problem()) return "";
    return runner.problem()->message.english();
}

}  // namespace

TEST_CASE("script runner: the final state does not depend on the slice length") {
    const std::string script =
        "seed 3\nrun until leader\nput x 1\nrun 80ms\ncrash S1\nstep 5\nrun until not S2 "
        "candidate\n"
        "step message 3\nload 50/s for 200ms\nrun 300ms\n";
    // A stall is detected between two events.
    const std::string stall_script =
        "cluster 3 extended\ncrash S1\ncrash S2\nrun until violation \"Liveness\"\ncrash S3\n";
    for (const std::string& text : {script, stall_script}) {
        const std::string whole = StateAfter(text, 10 * kSecond);
        for (const Micros piece : {Micros{137}, 4 * kMillisecond, 100 * kMillisecond}) {
            INFO(piece);
            CHECK(StateAfter(text, piece) == whole);
        }
    }
}

TEST_CASE("script runner: a line that takes time waits for it") {
    History history;
    ScriptRunner runner(ScriptOf("run 300ms\ncrash S1\n"));
    CHECK(runner.Advance(history, 299 * kMillisecond) == Stop::kReachedLimit);
    CHECK(history.now() == 299 * kMillisecond);
    CHECK(history.cluster().servers()[0].up());
    CHECK(runner.Advance(history, 301 * kMillisecond) == Stop::kFinished);
    CHECK_FALSE(history.cluster().servers()[0].up());
    CHECK(history.now() == 300 * kMillisecond);
}

TEST_CASE("script runner: pause-here stops once, and the next call continues after it") {
    History history;
    ScriptRunner runner(ScriptOf("run 10ms\npause-here\ncrash S1\n"));
    CHECK(runner.Advance(history, kSecond) == Stop::kPauseHere);
    CHECK(history.now() == 10 * kMillisecond);
    CHECK(runner.Advance(history, kSecond) == Stop::kFinished);
    CHECK_FALSE(history.cluster().servers()[0].up());
}

TEST_CASE("script runner: a failure reports its line and the actual state") {
    CHECK(ProblemOf("run 10ms\nexpect leader\n").starts_with("line 2: expected \"leader\""));
    CHECK(ProblemOf("crash S1\n\ncrash S1\n").starts_with("line 3: "));
    CHECK(ProblemOf("run until S1 term 9 within 50ms\n") ==
          "line 1: \"S1 term 9\" did not become true within 50ms: S1 is in term 0");
    CHECK(ProblemOf("at 5ms restart S1\nrun 10ms\n") ==
          "line 2: \"at 5ms restart S1\": S1 is running; crash it first");
    CHECK(ProblemOf("set clock manual\nstep\n") == "line 2: no event is scheduled");
    CHECK(ProblemOf("run 10ms\n").empty());
}

TEST_CASE("script runner: a condition on an event stays true after the event is discarded") {
    History history{ExtendedCluster()};
    ScriptRunner runner(
        ScriptOf("timeout S1\nrun until delivered RequestVote S1 S2 and S1 commit 1\n"));
    // Run in slices and discard the events, as the GUI does.
    auto stop = Stop::kReachedLimit;
    while (stop == Stop::kReachedLimit && history.now() < kSecond) {
        stop = runner.Advance(history, history.now() + kMillisecond);
        history.ClearEvents();
    }
    CHECK(stop == Stop::kFinished);
    CHECK(history.now() < 100 * kMillisecond);
}

TEST_CASE("script runner: IgnoreFailures skips failing lines") {
    History history;
    ScriptRunner runner(ScriptOf("run 10ms\nexpect leader\ncrash S2\n"));
    runner.IgnoreFailures(history.branch());
    CHECK(runner.Advance(history, kSecond) == Stop::kFinished);
    CHECK_FALSE(runner.problem().has_value());
    CHECK_FALSE(history.cluster().servers()[1].up());
}

TEST_CASE("script runner: a move runs one event or one script line, whichever is first") {
    History history{ExtendedCluster()};
    ScriptRunner runner(ScriptOf("set latency 10ms\ntimeout S1\nrun 5ms\ncrash S5\n"));
    runner.Advance(history, 0);
    REQUIRE(history.now() == 0);

    REQUIRE(runner.StepOne(history));  // The write of S1's vote reaches the disk.
    CHECK(history.now() == kMillisecond);
    REQUIRE(runner.StepOne(history));  // Time passes up to the script's line.
    CHECK(history.now() == 5 * kMillisecond);
    CHECK(history.cluster().servers()[4].up());
    REQUIRE(runner.StepOne(history));  // That line.
    CHECK_FALSE(history.cluster().servers()[4].up());

    // Four requests left at once, one of them to S5; each step takes one that arrives.
    const std::size_t before = history.cluster().network().size();
    REQUIRE(runner.StepOne(history));
    CHECK(history.cluster().network().size() == before - 1);
    REQUIRE(runner.StepOne(history));
    CHECK(history.cluster().network().size() == before - 2);
    CHECK(history.now() == 11 * kMillisecond);
}

TEST_CASE("script runner: step and run until end as they do in a cluster and in a history") {
    const std::vector<std::string> setups{"run until leader", "set clock manual", "load 10/s"};
    for (const std::string& setup : setups) {
        for (const std::string line :
             {"step", "step 40", "step stage 7", "step message 3", "step role 2", "step commit",
              "step term 9", "step violation", "run until commit 2", "run until leader for 2s",
              "run until leader for 1s within 1s", "run until term 9 within 3s"}) {
            CAPTURE(setup);
            CAPTURE(line);
            Cluster cluster;
            Do(cluster, {setup});
            const std::string error = ErrorFrom(cluster, line);

            History history = HistoryFrom({setup});
            CHECK(Try(history, line).error().english() == error);
            CHECK(history.cluster().position() == cluster.position());

            History scripted;
            ScriptRunner runner(std::get<Script>(ParseScript(setup + "\n" + line)));
            while (!runner.finished(scripted)) {
                runner.RunSlice(scripted);
                scripted.ClearEvents();
            }
            const std::string problem = runner.problem() ? runner.problem()->message.english() : "";
            CHECK(problem == (error.empty() ? "" : "line 2: " + error));
            // A script that fails stays where it is, instead of being rolled back.
            CHECK((!error.empty() || scripted.cluster().position() == cluster.position()));
        }
    }
}

}  // namespace raft::sim::script_runner_test
