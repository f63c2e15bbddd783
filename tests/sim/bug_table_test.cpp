// Tests the table of injectable bugs.
#include "raft/sim/script/bug_table.h"

#include <doctest/doctest.h>

#include <string>
#include <vector>

namespace raft::sim::bug_table_test {

TEST_CASE("bug table: a bug is found by its full name or legacy id, ignoring case") {
    for (std::size_t i = 0; i < kBugCount; ++i) {
        const auto bug = static_cast<Bug>(i);
        CHECK(BugNamed(BugName(bug)) == bug);
        CHECK(BugNamed(LegacyBugId(bug)) == bug);
    }
    CHECK(BugNamed("G1") == Bug::kCountOldTerms);
    CHECK(BugNamed("g10") == Bug::kReadOwnState);
    CHECK(BugNamed("G24") == Bug::kObeyOldLeader);
    CHECK(BugNamed("Count-Old-TERMS") == Bug::kCountOldTerms);
    for (const char* const word : {"G25", "G", "", "count-old"}) {
        CHECK_FALSE(BugNamed(word).has_value());
    }
}

TEST_CASE("bug table: five bugs violate liveness, the others safety") {
    std::vector<std::string> liveness;
    for (std::size_t i = 0; i < kBugCount; ++i) {
        const BugSpec& spec = SpecOf(static_cast<Bug>(i));
        if (spec.liveness) liveness.emplace_back(spec.name);
    }
    CHECK(liveness == std::vector<std::string>{"ignore-heartbeats", "equal-timeouts",
                                               "noop-as-heartbeat", "leave-at-once",
                                               "refusal-restarts-timer"});
}

}  // namespace raft::sim::bug_table_test
