// Tests that the fuzzer detects each common bug (safety and liveness) and shrinks
// the failure to a short script.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/script.h"
#include "raft/verify/fuzz/fuzzer.h"
#include "tests/seeds.h"

namespace raft::verify::injected_bugs_test {

namespace {

constexpr std::uint64_t kSeedsMax = 60'000;
constexpr std::size_t kLinesMax = 25;

// Returns the first failures that the fuzzer finds with the bug injected.
std::vector<FuzzResult> FirstFailures(Bug bug, std::size_t count) {
    FuzzOptions options;
    options.bugs.Set(bug, true);
    std::vector<FuzzResult> failures;
    for (std::uint64_t seed = 1; seed <= kSeedsMax && failures.size() < count; ++seed) {
        FuzzResult result = RunFuzzer(seed, options);
        if (!result.failure.has_value()) continue;
        // A safety bug may also stall a cluster, but a liveness bug must not violate safety.
        if (sim::SpecOf(bug).violates_liveness)
            CHECK(result.failure->kind == FuzzFailure::Kind::kLiveness);
        failures.push_back(std::move(result));
    }
    return failures;
}

// Returns true if every command succeeds, including the final `expect` of the failure.
bool ScriptFails(const std::vector<sim::Command>& commands) {
    sim::Cluster cluster;
    return std::none_of(commands.begin(), commands.end(),
                        [&](const sim::Command& command) { return !cluster.Do(command).ok(); });
}

// Returns true if the script still fails without the injected bug.
bool FailsWithRuleRestored(FuzzScript script) {
    std::erase_if(script.commands,
                  [](const TimedCommand& timed) { return timed.command.Is<sim::SetBug>(); });
    return ReplayFuzzScript(script).has_value();
}

// Shrinks the first `count` failures, checks their scripts, and returns the median length.
std::size_t MedianShrunkLines(Bug bug, std::size_t count) {
    const std::vector<FuzzResult> failures = FirstFailures(bug, count);
    REQUIRE(failures.size() == count);

    std::vector<std::size_t> lines;
    for (const FuzzResult& result : failures) {
        const ShrinkResult shrunk = Shrink(result.script, *result.failure);
        std::string text;
        for (const sim::Command& command : shrunk.commands) text += sim::Print(command) + "\n";
        CAPTURE(text);
        CHECK(shrunk.failure.name == result.failure->name);
        CHECK(ScriptFails(shrunk.commands));
        CHECK_FALSE(FailsWithRuleRestored(shrunk.script));
        lines.push_back(shrunk.commands.size());
    }
    std::sort(lines.begin(), lines.end());
    return lines[count / 2];
}

}  // namespace

// Skipped if RAFTARIUM_SEEDS limits the runs, since some bugs take thousands of runs to find.
TEST_CASE("broken rules: the fuzzer finds each and shrinks it to a script that needs the bug" *
          doctest::skip(SeedsFromEnvironment().has_value())) {
    for (std::size_t i = 0; i < kBugCount; ++i) {
        const Bug bug = static_cast<Bug>(i);
        if (!sim::SpecOf(bug).model_check_case) continue;  // rule_search_test.cpp has the others.
        CAPTURE(std::string(sim::BugName(bug)));
        // For some bugs a third of the scripts stay longer, so a sample of three can mislead.
        CHECK((MedianShrunkLines(bug, 3) <= kLinesMax || MedianShrunkLines(bug, 15) <= kLinesMax));
    }
}

}  // namespace raft::verify::injected_bugs_test
