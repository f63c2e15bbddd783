// Tests branch comparison: the divergence point, the commands given there, and the differences now.
#include "raft/sim/history/history_queries.h"

#include <doctest/doctest.h>

#include <string>

#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"
#include "tests/raft/sim/history_helpers.h"

namespace raft::sim::branch_diff_test {

namespace {

std::string TextOf(const std::vector<HistoryAction>& actions) {
    return actions.empty() ? "" : Print(actions[0].command);
}

BranchId Named(const History& history, const std::string& name) {
    const auto found = history.Find(name);
    REQUIRE(found.has_value());
    return *found;
}

Log LogOf(std::initializer_list<std::pair<Term, std::string>> entries) {
    Log log;
    for (const auto& [term, value] : entries) {
        raft::LogCommand command{.operation = {.key = "x", .value = value}};
        log.Append({term, std::make_shared<const Payload>(std::move(command))});
    }
    return log;
}

// main: put x 1 and crash S2; what-if, instead of that: put y 2 and crash S5; third: what-if
// without the crash.
History Branched() {
    History history{ExtendedCluster()};
    for (const char* line :
         {"run until leader", "run 200ms", "put x 1", "run 300ms", "crash S2", "run 400ms"}) {
        Do(history, {line});
    }
    const Position before = history.branches()[0].actions.at(0).position;
    history.Go({0, before});
    for (const char* line : {"branch what-if", "put y 2", "run 500ms", "crash S5", "run 100ms"}) {
        Do(history, {line});
    }
    history.SeekToTime(before.at + 200 * kMillisecond);
    for (const char* line : {"branch third", "run 200ms"}) Do(history, {line});
    return history;
}

}  // namespace

TEST_CASE("branch diff: two branches diverge at the first fork between them") {
    const History history = Branched();
    const BranchId main = Named(history, "main");
    const BranchId what_if = Named(history, "what-if");
    const Divergence divergence = DivergenceOf(history, main, what_if);
    CHECK(divergence.branch == main);
    CHECK(divergence.position == history.branches()[what_if].fork_position);
    CHECK(divergence.position == history.branches()[main].actions[0].position);
    CHECK(TextOf(divergence.left_actions) == "put x 1");
    CHECK(TextOf(divergence.right_actions) == "put y 2");

    const Divergence other = DivergenceOf(history, what_if, main);
    CHECK(other.position == divergence.position);
    CHECK(TextOf(other.left_actions) == "put y 2");
    CHECK(TextOf(other.right_actions) == "put x 1");
}

TEST_CASE("branch diff: a branch and its child diverge at the child's fork") {
    const History history = Branched();
    const BranchId what_if = Named(history, "what-if");
    const BranchId third = Named(history, "third");
    const Divergence divergence = DivergenceOf(history, what_if, third);
    CHECK(divergence.branch == what_if);
    CHECK(divergence.position == history.branches()[third].fork_position);
    CHECK(TextOf(divergence.left_actions) == "crash S5");
    CHECK(divergence.right_actions.empty());

    const Divergence far = DivergenceOf(history, Named(history, "main"), third);
    CHECK(far.position == history.branches()[what_if].fork_position);
    CHECK(TextOf(far.right_actions) == "put y 2");
}

TEST_CASE("branch diff: a branch diverges from itself at its end") {
    const History history = Branched();
    const BranchId third = Named(history, "third");
    const Divergence divergence = DivergenceOf(history, third, third);
    CHECK(divergence.branch == third);
    CHECK(divergence.position == history.branches()[third].end_position);
    CHECK(divergence.left_actions.empty());
}

TEST_CASE("branch diff: identical servers do not differ") {
    const History history = Branched();
    for (const ServerDiff& diff : Differences(history.cluster(), history.cluster())) {
        CHECK(!diff.differs());
        CHECK(diff.left == diff.right);
    }
}

TEST_CASE("branch diff: role, term, commit and log of each server") {
    History history = Branched();
    const BranchId main = Named(history, "main");
    const Cluster left = history.At({main, history.branches()[main].end_position});
    const BranchId third = Named(history, "third");
    const Cluster right = history.At({third, history.branches()[third].end_position});
    const auto differences = Differences(left, right);
    REQUIRE(differences.size() == 5);
    CHECK(differences[1].id == kS2);
    CHECK(differences[1].role_differs);
    CHECK(!differences[1].left->up());
    // Both logs start with the leader's no-op and the client's session, then have different
    // commands.
    CHECK(differences[0].first_differing_index == 3);
    CHECK(differences[0].differs());
    CHECK(!differences[0].term_differs);
}

TEST_CASE("branch diff: a server that only one side has differs") {
    const Cluster three({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    const Cluster five;
    const auto differences = Differences(three, five);
    REQUIRE(differences.size() == 5);
    CHECK(!differences[2].differs());
    CHECK(differences[3].left == nullptr);
    CHECK(differences[3].right != nullptr);
    CHECK(differences[3].differs());
}

TEST_CASE("branch diff: logs differ from the first index that is not the same in both") {
    const Log log = LogOf({{1, "a"}, {1, "b"}, {2, "c"}});
    CHECK(LogsDifferFrom(log, log) == 0);
    CHECK(LogsDifferFrom(log, LogOf({{1, "a"}, {1, "b"}, {2, "c"}})) == 0);
    CHECK(LogsDifferFrom(log, LogOf({{1, "a"}, {1, "b"}})) == 3);
    CHECK(LogsDifferFrom(LogOf({}), log) == 1);
    // Two branches can have different entries with the same index and term.
    CHECK(LogsDifferFrom(log, LogOf({{1, "a"}, {1, "x"}, {2, "c"}})) == 2);
    CHECK(LogsDifferFrom(log, LogOf({{1, "a"}, {1, "b"}, {3, "c"}})) == 3);
}

TEST_CASE("branch diff: compacted entries are assumed to be equal") {
    const Log log = LogOf({{1, "a"}, {1, "b"}, {2, "c"}});
    Log compacted = log;
    compacted.CompactTo(2);
    CHECK(LogsDifferFrom(log, compacted) == 0);
    CHECK(LogsDifferFrom(compacted, LogOf({{1, "a"}, {2, "b"}, {2, "c"}})) == 2);
    CHECK(LogsDifferFrom(compacted, LogOf({{1, "a"}})) == 2);
    CHECK(LogsDifferFrom(compacted, LogOf({{1, "a"}, {1, "b"}, {2, "d"}})) == 3);
}

}  // namespace raft::sim::branch_diff_test
