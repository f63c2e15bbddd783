// Fuzzes the correct protocol with faults, membership changes, snapshots, leases and all kinds of
// client.
//
// Checks Fig. 3.2, §6.3 and §6.4 after every event, and liveness (§3.9) once the faults end.
// RAFTARIUM_SEEDS sets the number of runs (default 2000). A failure is printed as a script.
#include "raft/verify/fuzz/fuzzer.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <cstdint>
#include <string>

#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/script/script.h"
#include "tests/seeds.h"

namespace raft::verify::fuzzer_test {

namespace {

std::uint64_t Seeds() {
    return SeedsFromEnvironment().value_or(2000);
}

std::string Text(const FuzzResult& result) {
    std::string text;
    if (result.failure.has_value()) {
        text = "# " + result.failure->name + ": " + result.failure->detail + "\n";
    }
    for (const sim::Command& command : ToScriptCommands(result.script, result.failure)) {
        text.append(sim::Print(command)).append("\n");
    }
    return text;
}

sim::Cluster ClusterAfter(const std::string& text) {
    sim::Cluster cluster;
    const auto script = sim::ParseScript(text);
    for (const auto& line : std::get<sim::Script>(script).lines)
        REQUIRE_MESSAGE(cluster.Do(line.command).ok(), line.text);
    return cluster;
}

// Returns the name of the failure in the recovery phase that follows the script `text`, or "".
std::string RecoveryFailureAfter(const std::string& text) {
    sim::Cluster cluster = ClusterAfter(text);
    FuzzScript script;
    const std::optional<FuzzFailure> failure = CheckRecovery(cluster, script);
    CHECK((failure.has_value() || script.has_checked_liveness));
    return failure.value_or(FuzzFailure{}).name;
}

}  // namespace

TEST_CASE("fuzzer: a slow recovery is no stall") {
    // S3 lacks 1,000 entries, and a round trip takes 20 ms.
    const std::string long_log =
        "cluster 3 extended\nset latency 10ms\ntimeout S1\nrun 100ms\ncrash S3\n"
        "load 2000/s for 500ms\nrun 1s\n";
    CHECK(RecoveryFailureAfter(long_log + "set max-entries 1\nset inflight 1\nrestart S3") == "");
    // A new leader looks for the end of its log one entry at a time.
    CHECK(RecoveryFailureAfter(long_log + "set backoff naive\ncrash S1\nrestart S3") == "");
    // Retries commit another 1,000 entries, which S3 needs before it can serve a read.
    CHECK_FALSE(RunFuzzer(160135).failure.has_value());
}

TEST_CASE("fuzzer: a removed server is restarted if a late message adds it again") {
    CHECK(RecoveryFailureAfter(R"(
cluster 3 extended
set latency 5ms
set reorder on
set membership single
timeout S1
run 100ms
isolate S3
remove S3
run 1s
add S3 now
drop S1 -> S3 all
delay S1 -> S2 last 60ms
crash S1
restart S1
heal)") == "");
}

TEST_CASE("fuzzer: random runs with faults stay safe, and recovery brings a leader and commits") {
    std::uint64_t delivered = 0;
    std::uint64_t committed = 0;
    Term terms = 0;
    for (std::uint64_t seed = 1; seed <= Seeds(); ++seed) {
        const FuzzResult result = RunFuzzer(seed);
        delivered += result.delivered_count;
        committed += result.highest_commit_index;
        terms += result.highest_term;
        const std::string script = result.failure.has_value() ? Text(result) : "";
        CAPTURE(seed);
        CAPTURE(script);
        REQUIRE_FALSE(result.failure.has_value());
    }
    // The runs must not be trivial: there were elections and commits.
    CHECK(terms > 2 * Seeds());
    CHECK(committed > 5 * Seeds());
    MESSAGE("runs " << Seeds() << ", messages " << delivered << ", entries committed " << committed
                    << ", terms " << terms);
}

TEST_CASE("fuzzer: some runs have awkward values in a snapshot, and some a log beyond one page") {
    bool has_awkward_snapshot = false;
    bool has_long_log = false;
    for (std::uint64_t seed = 1; seed <= 500; ++seed) {
        const FuzzResult result = RunFuzzer(seed);
        has_long_log = has_long_log || result.highest_commit_index > Log::kSegmentSize;
        if (has_awkward_snapshot) continue;
        const sim::Cluster cluster = ClusterAfter(Text(result));
        has_awkward_snapshot =
            std::ranges::any_of(cluster.servers(), [](const sim::Server& server) {
                const auto& snapshot = server.node().snapshot();
                return snapshot != nullptr && snapshot->data->find("=a\\eb") != std::string::npos;
            });
    }
    CHECK(has_awkward_snapshot);
    CHECK(has_long_log);
}

TEST_CASE("fuzzer: the same seed gives the same run, to the last event") {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        const FuzzResult first = RunFuzzer(seed);
        const FuzzResult second = RunFuzzer(seed);

        CHECK(first.event_count == second.event_count);
        CHECK(Text(first) == Text(second));
    }
}

TEST_CASE("fuzzer: an injected bug changes a run only through its effect on the servers") {
    // With a single voter and a fixed membership, these bugs have no effect.
    const FuzzOptions correct{.server_count = 1};
    for (const Bug bug : {Bug::kVoteForAll, Bug::kVoteWithoutLogCheck, Bug::kLongerLogWins,
                          Bug::kObeyOldLeader, Bug::kCommitOwnLog, Bug::kAnswerBeforeDisk,
                          Bug::kAlwaysTruncate, Bug::kIgnoreHeartbeats, Bug::kCountOldAnswers}) {
        FuzzOptions injected = correct;
        injected.bugs.Set(bug, true);
        for (std::uint64_t seed = 1; seed <= 10; ++seed) {
            FuzzResult result = RunFuzzer(seed, injected);
            std::vector<TimedCommand>& commands = result.script.commands;
            const bool is_extended = commands[0].command.As<sim::MakeCluster>()->is_extended;
            REQUIRE(commands[2].command.Is<sim::SetBug>());
            commands.erase(commands.begin() + 2);
            // The fuzzer takes back the disk delay that this bug brings along.
            if (bug == Bug::kAnswerBeforeDisk && !is_extended) {
                REQUIRE(sim::Print(commands[2].command) == "set fsync 0ms");
                commands.erase(commands.begin() + 2);
            }
            CHECK(Text(result) == Text(RunFuzzer(seed, correct)));
        }
    }
}

TEST_CASE("fuzzer: record_script does not change the run, and a failure always has a script") {
    FuzzOptions options;
    options.bugs.Set(Bug::kVoteWithoutLogCheck, true);
    int failed = 0;
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
        const FuzzResult kept = RunFuzzer(seed, options);
        const FuzzResult quick = RunFuzzer(seed, {.bugs = options.bugs, .record_script = false});

        CHECK(quick.event_count == kept.event_count);
        CHECK((kept.failure ? Text(quick) == Text(kept) : quick.script.commands.empty()));
        failed += kept.failure ? 1 : 0;
    }
    CHECK(failed > 0);
    CHECK(failed < 40);
}

TEST_CASE("fuzzer: the script of a run repeats it on a fresh cluster") {
    for (std::uint64_t seed = 1; seed <= Seeds() / 4; ++seed) {
        CAPTURE(seed);
        const FuzzResult result = RunFuzzer(seed);
        FuzzScript replayed = result.script;
        CHECK_FALSE(ReplayFuzzScript(replayed).has_value());
        CHECK(Text({.script = replayed}) == Text(result));
        sim::Cluster again;
        again.SetRecording(false);

        for (const sim::Command& command : ToScriptCommands(result.script, result.failure)) {
            CAPTURE(sim::Print(command));
            REQUIRE(again.Do(command).ok());
        }

        CHECK(again.last_event() == result.event_count);
        CHECK(again.delivered_count() == result.delivered_count);
    }
}

TEST_CASE("fuzzer: a wrong decision shows again after shrinking, and in a saved script") {
    FuzzScript script{.commands = {{0, sim::MakeCluster{{5}, true, /*checks_decisions=*/true}},
                                   {0, sim::SetBug{Bug::kForgetVote, true}}},
                      .ends_at = kSecond};
    const std::optional<FuzzFailure> failure = ReplayFuzzScript(script);
    REQUIRE(failure.has_value());
    const ShrinkResult shrunk = Shrink(script, *failure);
    CHECK(sim::Print(shrunk.commands.back()) == "expect violation \"Rule Conformance\"");
    sim::History history;
    for (const sim::Command& command : shrunk.commands) CHECK(history.Do(command).ok());
    CHECK(sim::ScriptForTree(history).front() == "cluster 1 checked");
}

TEST_CASE("fuzzer: progress is required while a minority is down, but not of a minority") {
    const auto failure_after = [](const std::string& text) {
        return RecoveryFailureAfter("cluster 3 extended\nset latency 5ms\n" + text);
    };
    CHECK(failure_after("crash S1") == "");
    CHECK(failure_after("break elect-unanimously\ncrash S1") == "No Leader");
    CHECK(failure_after("crash S1\ncrash S2") == "");
}

TEST_CASE("fuzzer: narrow election timeouts are a fault, so a shrunk script must widen them") {
    const auto checks_recovery = [](const std::string& timeouts) {
        sim::Cluster cluster = ClusterAfter("set latency 5ms\nset election-timeout " + timeouts);
        FuzzScript script;
        CHECK_FALSE(CheckRecovery(cluster, script).has_value());
        CHECK(script.has_checked_liveness == (script.ends_at > 0));
        return script.ends_at > 0;
    };
    CHECK(checks_recovery("150ms..300ms"));
    CHECK_FALSE(checks_recovery("150ms..180ms"));
}

}  // namespace raft::verify::fuzzer_test
