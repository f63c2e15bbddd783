// Tests linearizability checking of a cluster's client history (§6.3, §6.4).
//
// A bug that affects replies must be detected. Long correct runs with faults and retries must raise
// no alarm.
#include <doctest/doctest.h>

#include "raft/sim/monitors/property_verdict.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::history_test {

namespace {

Cluster WithLeader() {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"timeout S1", "deliver all"});
    return cluster;
}

// Returns a cluster in which S1 does not know that it was deposed. The other servers have x = 2.
Cluster Deposed() {
    Cluster cluster = WithLeader();
    Do(cluster, {"put x 1 as C1", "deliver all", "isolate S1", "timeout S2", "deliver all",
                 "put x 2 to S2 as C2", "deliver all"});
    return cluster;
}

}  // namespace

TEST_CASE("client history: a stale read is a violation that refers to the missed write") {
    Cluster cluster = Deposed();
    Do(cluster, {"break read-own-state", "get x from S1 as C3", "expect read C3 x=1"});

    REQUIRE(cluster.violations().size() == 1);
    CHECK(cluster.violations()[0].property == Property::kLinearizability);
    Do(cluster, {"expect violation \"Linearizability\"", "expect violation"});
    const auto events = All<ViolationEvent>(cluster);
    REQUIRE(events.size() == 1);
    CHECK(events[0].property == raft::Property::kLinearizability);
    // The answer to C2's put.
    const Event& conflicting_event =
        cluster.events()[events[0].conflicting_event - cluster.events()[0].id];
    const auto* const answer = std::get_if<RequestEvent>(&conflicting_event.body);
    REQUIRE(answer != nullptr);
    CHECK(answer->command == "put x 2");
    CHECK(answer->step == RequestStep::kAnswered);
}

TEST_CASE("client history: reads in non-linearizable modes are not checked") {
    Cluster cluster = Deposed();
    Do(cluster, {"get x from S1 as C3 mode local", "expect read C3 x=1",
                 "get x from S1 as C3 mode snapshot", "get x from S1 as C4 mode validated"});
    CHECK(cluster.violations().empty());
}

TEST_CASE("client history: a command that is executed twice is a violation") {
    Cluster cluster = WithLeader();
    Do(cluster, {"break retry-without-session", "increment n 5 to S1",
                 "deliver AppendEntries S1 -> S2 all", "crash S1", "timeout S2", "deliver all",
                 "retry C1 to S2", "deliver all", "expect state S2 n=10"});
    REQUIRE(cluster.violations().size() == 1);
    CHECK(cluster.violations()[0].property == Property::kLinearizability);
}

TEST_CASE("client history: in a session, a command and its retries are one operation") {
    Cluster cluster = WithLeader();
    Do(cluster, {"increment n 5 to S1",
                 "deliver AppendEntries S1 -> S2 all",
                 "crash S1",
                 "timeout S2",
                 "deliver all",
                 "get n from S2",
                 "deliver all",
                 "expect read C1 n=5",
                 "retry C1 to S2",
                 "deliver all",
                 "get n from S2",
                 "deliver all",
                 "expect read C1 n=5",
                 "retry C1 to S2",
                 "deliver all",
                 "increment n 1 to S2",
                 "deliver all",
                 "get n from S2",
                 "deliver all",
                 "expect read C1 n=6"});
    CHECK(cluster.violations().empty());
}

TEST_CASE("client history: without a session, each retry is a separate operation") {
    Cluster cluster = WithLeader();
    Do(cluster, {"increment n 5 no-session", "deliver all", "retry C1", "deliver all",
                 "get n from S1", "deliver all", "expect read C1 n=10"});
    CHECK(std::ranges::count(All<RequestEvent>(cluster), RequestStep::kExecutedAgain,
                             &RequestEvent::step) == 1);
    CHECK(cluster.violations().empty());
}

TEST_CASE("client history: a rejected write has no effect, and a failed one may have") {
    Cluster cluster = WithLeader();
    Do(cluster,
       {"put x 1 to S2", "get x from S1", "deliver all", "expect read C1 x=none", "put x 2 to S1",
        "deliver AppendEntries S1 -> S2 all", "crash S1", "put y 1 to S2", "timeout S2",
        "deliver all", "get x from S2 as C2", "deliver all", "expect read C2 x=2"});
    CHECK(cluster.violations().empty());
}

TEST_CASE("client history: includes the entries of a given state") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"given S1 term 1 log [1:x=1 1:n+=5]", "given S2 term 1 log [1:x=1 1:n+=5]",
                 "timeout S1", "deliver all", "get x", "get n", "deliver all", "expect read C1 x=1",
                 "expect read C1 n=5"});
    CHECK(cluster.violations().empty());
}

TEST_CASE("client history: the keys that a load writes are checked too") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"timeout S1", "run until leader S1", "run 200ms", "put a 1 as C2", "put x 1 as C2",
                 "run 300ms", "load 50/s", "run 1s", "get a as C2", "run 300ms"});
    CHECK(cluster.violations().empty());
    Do(cluster, {"load 0/s", "run 300ms", "break read-own-state", "isolate S1", "timeout S2",
                 "run 300ms", "put a new to S2 as C3", "run 200ms", "get a from S1", "run 100ms"});
    CHECK(cluster.violations().size() == 1);
}

TEST_CASE("verdicts: an installed snapshot is compared with the committed state") {
    using enum PropertyVerdict::Kind;
    const auto verdict_after = [](const std::string& snapshot) {
        Cluster cluster = WithLeader();
        Do(cluster,
           {"isolate S3", "put x 1 no-session", "deliver all", "heal",
            "inject InstallSnapshot S1 -> S3 term=1 snapshot_term=1 config={S1 S2 S3} " + snapshot,
            "deliver InstallSnapshot last"});
        CHECK(VerdictOf(cluster, Property::kLinearizability).kind == kNotChecked);
        return VerdictOf(cluster, Property::kStateMachineSafety).kind;
    };
    CHECK(verdict_after("snapshot_index=2 data=\"x=1\\n\"") == kHolds);
    CHECK(verdict_after("snapshot_index=2 data=\"x=666\\n\"") == kViolated);
    CHECK(verdict_after("snapshot_index=9 data=\"x=1\\n\"") == kNotChecked);
}

TEST_CASE("client history: long runs with faults raise no alarm") {
    for (std::uint64_t seed = 1; seed <= 6; ++seed) {
        Cluster cluster =
            PlainOrExtendedCluster({.voter_count = 5, .learner_count = 0, .spare_count = 0}, seed);
        cluster.SetRecording(false);
        Do(cluster, {"set checkquorum on", "set prevote on", "set loss 10%", "set duplicate 10%",
                     "set reorder on", "set snapshot-every 30", "set chunk 100", "run until leader",
                     "load 50/s"});
        for (int i = 0; i < 20; ++i) {
            const std::string client = " as C" + std::to_string(2 + i % 3);
            const std::string server = "S" + std::to_string(1 + i % 5);
            Do(cluster, {"increment n 1" + client, "put v " + std::to_string(i) + client, "get n",
                         "get v as C5 mode lease", "run 100ms", "increment n 2 as C6",
                         "get v as C7 mode follower-lease", "crash " + server, "run 400ms",
                         "get n as C8", "restart " + server, "run 100ms"});
        }
        Do(cluster, {"set loss 0%", "load 0/s", "run 5s"});
        const std::string detail =
            cluster.violations().empty() ? "" : cluster.violations()[0].detail.english();
        CHECK_MESSAGE(detail.empty(), "seed " << seed << ": " << detail);
        CHECK(IncompleteChecks(cluster).empty());
        CHECK(cluster.simulation().clients.linearizability_monitor().search_count() == 0);
        std::size_t done = 0;
        for (const Request& request : cluster.requests()) {
            if (request.status == RequestStatus::kDone) done += 1;
        }
        CHECK(done > 200);
    }
}

}  // namespace raft::sim::history_test
