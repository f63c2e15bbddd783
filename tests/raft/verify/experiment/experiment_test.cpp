// Tests experiments against results computed by hand, and that each of their runs can be replayed.
#include <doctest/doctest.h>

#include <string>
#include <utility>

#include "raft/verify/experiment/experiment_report.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::experiment_test {

namespace {

verify::ExperimentRunner Finished(const std::string& line) {
    verify::ExperimentRunner runner(verify::ParseValidPlan(line));
    runner.Finish();
    return runner;
}

double Median(const std::string& line) {
    return Finished(line).series().front().Median();
}

}  // namespace

TEST_CASE("experiment: the results do not depend on the order in which trials run") {
    const verify::ExperimentPlan plan = verify::ParseValidPlan("failover runs 130");
    verify::ExperimentRunner forward(plan);
    forward.Finish();
    verify::ExperimentRunner backward(plan);
    backward.FinishWith([](std::size_t count, const auto& task) {
        while (count > 0) task(--count);
    });

    CHECK(verify::CsvOf(backward) == verify::CsvOf(forward));
}

TEST_CASE("experiment: with a fixed latency, results match values computed by hand") {
    const std::string fixed = " latency 10ms fsync 3ms runs 3";
    CHECK(Median("commit-latency" + fixed) == 43'000);
    CHECK(Median("commit-latency servers 1" + fixed) == 23'000);
    CHECK(Median("commit-latency down 3" + fixed) == verify::kTimedOutValue);
    // One stall follows another, and a write waits for the rest of the one in which it starts.
    const auto stalled = Median("commit-latency stall 100ms every 10ms" + fixed);
    CHECK((stalled > 43'000 && stalled <= 143'000));
    CHECK(Median("read-latency read readindex" + fixed) == 40'000);
    for (const char* const mode : {"lease", "follower-lease", "validated", "snapshot", "local"}) {
        CHECK(Median("read-latency" + fixed + " read " + mode) == 20'000);
    }
    const auto about = [](double value) { return doctest::Approx(value).epsilon(0.05); };
    CHECK(Median("throughput load 400/s inflight 1 max-entries 4" + fixed) == about(4 / 0.023));
    CHECK(Median("traffic" + fixed) == about(20 * 8));
    CHECK(Median("messages servers 3 inflight 0" + fixed) == about(4 * (100 + 20) / 100.0));
}

TEST_CASE("experiment: it measures the sandbox's cluster, and names what differs") {
    CHECK(Finished("failover runs 1").series().front().setup.options == sim::ClusterOptions());
    CHECK(verify::CaveatsOf(Finished("failover runs 1 servers 3 loss 0%,1% vs prevote on"))
              .front()
              .english()
              .starts_with("All runs have: servers 3. "));
}

TEST_CASE("experiment: a failover is the earliest of four timeouts, less half a heartbeat") {
    const verify::ExperimentRunner runner = Finished("failover latency 0ms fsync 0ms runs 400");
    double sum = 0;
    for (const verify::TrialResult& run : runner.series().front().runs) sum += run.value;
    CHECK(sum / 400 == doctest::Approx(150'000 + 150'000 / 5.0 - 25'000).epsilon(0.025));
    CHECK(runner.series().front().FractionWithSplitVote() == 0);
    CHECK(Median("split-votes election-timeout 150ms..152ms latency 5ms runs 9") > 1);
    CHECK(Finished("failover servers 2").series().front().runs.size() == 100);
}

TEST_CASE("experiment: the script of a run reproduces that run") {
    for (const char* const line :
         {"failover logs unequal leader-latency 1ms", "failover latency 0ms fsync 0ms",
          "failover fsync 0ms..9ms clock-drift 5%",
          "failover prevote on checkquorum on leader-disk first servers 3",
          "split-votes loss 30% pause 400ms every 2s prevote on", "failover down 2",
          "commit-latency stall 50ms every 200ms load 50/s",
          "read-latency read follower-lease loss 20%", "throughput load 100/s",
          "advice servers 3 loss 0%,20%"}) {
        CAPTURE(line);
        const verify::ExperimentRunner runner = Finished(std::string(line) + " runs 2");
        const verify::Series& series = runner.series().back();
        const verify::TrialResult& run = verify::WorstRun(runner.plan().metric, series);
        const Script script =
            std::get<Script>(ParseScript(verify::ScriptOfRun(runner, series, run)));
        Cluster cluster;
        std::vector<Micros> said_at;
        // Events of the default cluster, before the script's `cluster` command.
        EventId of_script = 0;
        for (const Script::Line& one : script.lines) {
            if (one.text.starts_with("cluster")) of_script = cluster.last_event();
            if (one.text.starts_with("say")) said_at.push_back(cluster.now());
            REQUIRE(cluster.Do(one.command).ok());
        }
        CHECK(cluster.last_event() - of_script - said_at.size() == run.event_count);
        if (run.wait_time > 0)
            CHECK(said_at.back() - said_at.at(said_at.size() - 2) == run.wait_time);
        CHECK(cluster.violations().empty());
    }
}

TEST_CASE("experiment: slicing does not change results, and earlier runs are reused") {
    const std::string line = "failover loss 0%,10% runs 30";
    verify::ExperimentRunner pieces(verify::ParseValidPlan(line));
    while (!pieces.Step({.events_per_slice = 1000})) continue;
    CHECK(verify::CsvOf(pieces) == verify::CsvOf(Finished(line)));
    CHECK(verify::ExperimentRunner(verify::ParseValidPlan(line + " vs servers 3"), &pieces)
              .remaining_trial_count() == 2 * 29);
}

TEST_CASE("experiment: there is no advice before the last run") {
    verify::ExperimentRunner runner(verify::ParseValidPlan("advice servers 3 runs 2"));
    CHECK(verify::AdviceOf(runner).at(0).english().starts_with("The recommendation appears"));
    runner.FinishWith(nullptr);
    CHECK(verify::AdviceOf(runner).at(0).english().starts_with("Best setting"));
}

TEST_CASE("experiment: advice is the shortest timeout that outlasts the pauses") {
    // In these runs, no two pauses add up to more than an election timeout.
    const verify::ExperimentRunner runner = Finished(
        "advice servers 3 pause 500ms every 10s runs 2 latency 5ms..15ms fsync 1ms inflight 0");
    REQUIRE(runner.Recommended(0) != nullptr);
    CHECK(runner.Recommended(0)->varied_value == "600ms..1.2s");
    CHECK(verify::ForecastOf(runner.series().front()).elections_per_day > 8640 / 2);
    // A stable leader is paused for a twentieth of the time.
    CHECK(verify::ForecastOf(*runner.Recommended(0)).leaderless_seconds_per_month ==
          doctest::Approx(30 * 86'400 / 20.0).epsilon(0.1));
    CHECK(Finished("advice servers 2 runs 1").Recommended(0) == nullptr);
}

TEST_CASE("experiment: a plan round-trips through text, and an invalid one gives a reason") {
    for (const char* const line :
         {"", "figure-16", "figure-16 runs 5 linear", "figure-16 servers 9",
          "messages load default vs",
          "failover loss 1%,2% prevote on vs servers 3,5 prevote default medians",
          "failover down 6 servers 9"}) {
        CHECK_MESSAGE(verify::ParseValidPlan(verify::ParseValidPlan(line).Text()) ==
                          verify::ParseValidPlan(line),
                      line);
    }
    for (const auto& [line, says] :
         {std::pair{"failure", "figure-16"},
          {"failover losss 1%", "did you mean \"loss\""},
          {"failover loss", "expected a value"},
          {"failover loss 1%,200%", "loss 200%"},
          {"failover servers 0", "servers 0"},
          {"failover servers 99", "too many"},
          {"failover servers 5,2 down 2", "at least one server must be up"},
          {"failover loss 0,1% servers 3,5", "only one"},
          {"failover vs vs vs", "at most 3"},
          {"failover heartbeat 1/0", "heartbeat 1/0"}}) {
        TokenReader reader(line, {});
        (void)verify::ReadPlan(reader);
        REQUIRE_MESSAGE(reader.failed(), std::string(reader.line()));
        CHECK_MESSAGE(reader.error()->text.english().find(says) != std::string::npos,
                      reader.error()->text.english());
    }
}

TEST_CASE("experiment: a run terminates even with extreme options") {
    const verify::ExperimentRunner runner =
        Finished("advice heartbeat 100us election-timeout 3600s load 100000/s servers 1,2 runs 1");
    for (const verify::Series& series : runner.series()) {
        CHECK(series.runs.front().event_count < 1'300'000);
        CHECK(series.runs.front().wait_time < 10 * kSecond);
    }
}

}  // namespace raft::sim::experiment_test
