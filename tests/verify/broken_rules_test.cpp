// Tests that the fuzzer detects each injectable bug (G1 to G24, safety and liveness) and shrinks
// the failure to a short script.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/script.h"
#include "raft/verify/fuzz/fuzzer.h"
#include "tests/seeds.h"

namespace raft::sim::broken_rules_test {

namespace {

constexpr std::uint64_t kSeedsMax = 20'000;
constexpr std::size_t kLinesMax = 25;
constexpr std::size_t kFailures = 3;

// The first failures that are of the kind which the rule prevents.
std::vector<FuzzResult> FirstFailures(Bug bug) {
    FuzzOptions options;
    options.bugs.Set(bug, true);
    const auto kind =
        SpecOf(bug).liveness ? FuzzFailure::Kind::kLiveness : FuzzFailure::Kind::kSafety;
    std::vector<FuzzResult> failures;
    for (std::uint64_t seed = 1; seed <= kSeedsMax && failures.size() < kFailures; ++seed) {
        FuzzResult result = RunFuzzer(seed, options);
        if (!result.failure.has_value()) continue;
        CHECK(result.failure->kind == kind);
        failures.push_back(std::move(result));
    }
    return failures;
}

// As `raftarium run` does it: every line is done, and the last one finds what it expects.
bool ScriptFails(const std::vector<Command>& commands) {
    Cluster cluster;
    return std::none_of(commands.begin(), commands.end(),
                        [&](const Command& command) { return !cluster.Do(command).ok(); });
}

// The same without the broken rule.
bool FailsWithRuleRestored(FuzzScript script) {
    std::erase_if(script.commands,
                  [](const TimedCommand& timed) { return timed.command.Is<SetBug>(); });
    return ReplayFuzzScript(script).has_value();
}

}  // namespace

// Where runs are counted, for sanitizers, there is no time to search for what only a thousand find.
TEST_CASE("broken rules: random runs find each, by a short script that only its breaking fails" *
          doctest::skip(SeedsFromEnvironment().has_value())) {
    for (std::size_t i = 0; i < kBugCount; ++i) {
        const Bug bug = static_cast<Bug>(i);
        CAPTURE(std::string(LegacyBugId(bug)));
        const std::vector<FuzzResult> failures = FirstFailures(bug);
        REQUIRE(failures.size() == kFailures);

        std::vector<std::size_t> lines;
        for (const FuzzResult& result : failures) {
            const ShrinkResult shrunk = Shrink(result.script, *result.failure);
            std::string text;
            for (const Command& command : shrunk.commands) text += Print(command) + "\n";
            CAPTURE(text);
            CHECK(shrunk.failure.name == result.failure->name);
            CHECK(ScriptFails(shrunk.commands));
            CHECK_FALSE(FailsWithRuleRestored(shrunk.script));
            lines.push_back(shrunk.commands.size());
        }

        // Now and then one stays long; most do not.
        std::sort(lines.begin(), lines.end());
        CHECK(lines[kFailures / 2] <= kLinesMax);
    }
}

}  // namespace raft::sim::broken_rules_test
