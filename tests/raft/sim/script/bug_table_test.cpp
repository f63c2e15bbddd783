// Tests the table of injectable bugs.
#include "raft/sim/script/bug_table.h"

#include <doctest/doctest.h>

#include <fstream>
#include <regex>
#include <string>

#include "raft/base/text.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::bug_table_test {

TEST_CASE("bug table: a bug is found by its full name, ignoring case") {
    for (std::size_t i = 0; i < kBugCount; ++i) {
        const auto bug = static_cast<Bug>(i);
        CHECK(BugNamed(BugName(bug)) == bug);
    }
    CHECK(BugNamed("Count-Old-TERMS") == Bug::kCountOldTerms);
    for (const char* const word : {"G1", "", "count-old"}) {
        CHECK_FALSE(BugNamed(word).has_value());
    }
}

TEST_CASE("bug table: bugs.json names the enumerators of bugs.h, in their order") {
    std::string header;
    std::getline(std::ifstream("raft/protocol/bugs.h"), header, '\0');
    const std::regex enumerator(R"(\n    k(\w+),)");
    std::sregex_iterator found(header.begin(), header.end(), enumerator);
    for (const BugSpec& spec : BugSpecs()) {
        std::string letters = spec.name;
        std::erase(letters, '-');
        REQUIRE(found != std::sregex_iterator());
        CHECK(ToLower((found++)->str(1)) == letters);
    }
}

TEST_CASE("bug table: help keeps what was measured apart from what was read in the source") {
    CHECK(Help("forget-term")->find("was observed in PySyncObj 0.3.15.") != std::string::npos);
    CHECK(DescribeSightings(Bug::kCountOldAnswers).english() ==
          "This bug was observed in raft.js 2020-09. This bug was found in the source code of "
          "PySyncObj 0.3.15.");
    CHECK(DescribeSightings(Bug::kVoteForAll).empty());
}

TEST_CASE("bug table: two alternatives to one rule are never combined") {
    Cluster cluster;
    Do(cluster, {"cluster 5", "break commit-quorum-2", "break election-quorum-4"});
    CHECK_FALSE(Try(cluster, "break commit-quorum-4").ok());
    BugSet bugs = cluster.options().node.bugs;
    CHECK(bugs.List() == std::vector{Bug::kElectionQuorum4, Bug::kCommitQuorum2});
    ChooseBug(bugs, Bug::kCommitQuorum4);
    CHECK(bugs.List() == std::vector{Bug::kElectionQuorum4, Bug::kCommitQuorum4});
}

TEST_CASE("bug table: a bug can be injected into one server only") {
    Cluster cluster;
    Do(cluster,
       {"cluster 3", "break forget-term on S2", "seed 4", "timeout S1", "run 100ms", "crash S2",
        "crash S3", "restart S2", "restart S3", "expect S3 term 1 and not S2 term 1", "add S4"});
    CHECK(cluster.server(NodeId{4}).node().options().bugs.empty());
    CHECK(BugNames(cluster.options(), ", ") == "forget-term (S2)");
    for (const char* line : {"break forget-term on S3", "break retry-without-session on S1"})
        CHECK_FALSE(Try(cluster, line).ok());
    Do(cluster, {"fix forget-term"});
    CHECK(cluster.options() == ClusterOptions{});
}

}  // namespace raft::sim::bug_table_test
