// Tests that the cause chain of an election leads through votes, requests and timers to the fault
// that silenced the old leader, for each kind of fault.
#include "raft/sim/history/history_queries.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "raft/explain/events/describe.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"
#include "tests/raft/sim/history_helpers.h"

namespace raft::explain::why_test {

namespace {

// The last event of this kind.
EventId LastOf(History& history, DigestKind kind, std::uint8_t detail) {
    for (EventId id = history.cluster().last_event(); id > 0; --id) {
        const auto noted = history.FindIndexed(history.branch(), id);
        if (noted && noted->digest.kind == kind && noted->digest.detail == detail) return id;
    }
    return 0;
}

EventId LastElection(History& history) {
    return LastOf(history, DigestKind::kRole, static_cast<std::uint8_t>(Role::kLeader));
}

Event EventOf(History& history, EventId id) {
    const auto events = history.Events(history.branch(), id, id);
    REQUIRE(events.size() == 1);
    return events[0];
}

std::vector<DigestKind> KindsOf(const std::vector<WhyStep>& steps) {
    std::vector<DigestKind> kinds;
    for (const WhyStep& step : steps) kinds.push_back(step.event.digest.kind);
    return kinds;
}

// Five servers with a leader.
struct ClusterWithLeader {
    History history{ExtendedCluster()};
    std::string leader{};

    ClusterWithLeader() {
        Do(history, {"run until leader"});
        leader = PrintServer(*history.cluster().leader());
        Do(history, {"run 100ms"});
    }

    // Runs `line`, waits for a new leader, and returns the cause chain of its election.
    CondensedChain After(const std::string& line) {
        const Term before = history.cluster().highest_term();
        Do(history, {line});
        for (int i = 0; i < 200; ++i) {
            const auto next = history.cluster().leader();
            const bool other =
                next && history.cluster().server(*next).node().current_term() > before;
            if (other) break;
            Do(history, {"run 10ms"});
        }
        REQUIRE(history.cluster().highest_term() > before);
        return CondenseChain(CauseChainOf(history, history.branch(), LastElection(history)));
    }
};

// Checks that the condensed chain leads from an election back to `command`.
void CheckRoot(ClusterWithLeader& led, const CondensedChain& told, const std::string& command) {
    REQUIRE(told.steps.size() >= 2);
    CHECK(told.omitted_count == 0);
    CHECK(told.steps.front().event.digest.kind == DigestKind::kRole);
    CHECK(told.steps.back().event.cause == 0);
    const Event root = EventOf(led.history, told.steps.back().event.id);
    const auto* const done = std::get_if<CommandEvent>(&root.body);
    REQUIRE_MESSAGE(done != nullptr, Describe(root).text);
    CHECK(Print(done->command) == command);
}

}  // namespace

TEST_CASE("why: an election traces back through vote, request and timer to the crash") {
    ClusterWithLeader led;
    const CondensedChain told = led.After("crash " + led.leader);
    CheckRoot(led, told, "crash " + led.leader);
    using Kind = DigestKind;
    CHECK(KindsOf(told.steps) == std::vector{Kind::kRole, Kind::kDelivered, Kind::kDelivered,
                                             Kind::kTimer, Kind::kCrash, Kind::kCommand});
    // Each send is merged into the step of its delivery.
    CHECK(told.steps[1].send_event != 0);
    CHECK(told.steps[1].sent_at < told.steps[1].event.at);
    CHECK(EventOf(led.history, told.steps[1].send_event).id == told.steps[1].event.cause);
    CHECK(told.steps[0].send_event == 0);
}

TEST_CASE("why: a chain has no gaps and ends where there is no cause") {
    ClusterWithLeader led;
    (void)led.After("crash " + led.leader);
    const auto chain = CauseChainOf(led.history, led.history.branch(), LastElection(led.history));
    for (std::size_t i = 0; i + 1 < chain.size(); ++i) CHECK(chain[i].cause == chain[i + 1].id);
    CHECK(chain.back().cause == 0);
    CHECK(CauseChainOf(led.history, led.history.branch(), 0).empty());
    CHECK(CauseChainOf(led.history, led.history.branch(), 1'000'000).empty());
}

TEST_CASE("why: a leader that was paused") {
    ClusterWithLeader led;
    const CondensedChain told = led.After("pause " + led.leader);
    CheckRoot(led, told, "pause " + led.leader);
    CHECK(told.steps[told.steps.size() - 2].event.digest.kind == DigestKind::kPause);
}

TEST_CASE("why: a leader that was cut off") {
    ClusterWithLeader led;
    const CondensedChain told = led.After("isolate " + led.leader);
    CheckRoot(led, told, "isolate " + led.leader);
    const auto kinds = KindsOf(told.steps);
    CHECK(std::count(kinds.begin(), kinds.end(), DigestKind::kCut) == 1);
    CHECK(std::count(kinds.begin(), kinds.end(), DigestKind::kLost) == 1);
}

TEST_CASE("why: heartbeats that were lost at random") {
    ClusterWithLeader led;
    for (const Server& server : led.history.cluster().servers()) {
        const std::string name = PrintServer(server.id());
        if (name != led.leader) Do(led.history, {"loss " + led.leader + " " + name + " 100%"});
    }
    const CondensedChain told = led.After("run 10ms");
    const auto kinds = KindsOf(told.steps);
    CHECK(std::count(kinds.begin(), kinds.end(), DigestKind::kLost) == 1);
    CHECK(told.steps.back().event.cause == 0);
}

TEST_CASE("why: heartbeats that were dropped") {
    ClusterWithLeader led;
    Do(led.history, {"hold " + led.leader + " ->"});
    Do(led.history, {"run 60ms"});
    const CondensedChain told = led.After("drop " + led.leader + " -> all");
    CheckRoot(led, told, "drop " + led.leader + " -> all");
}

TEST_CASE("why: the first election traces back to the initial timer") {
    History history;
    Do(history, {"run until leader"});
    const CondensedChain told =
        CondenseChain(CauseChainOf(history, history.branch(), LastElection(history)));
    const WhyStep& root = told.steps.back();
    CHECK(root.event.cause == 0);
    const Event event = EventOf(history, root.event.id);
    const auto* const inside = std::get_if<raft::NodeEvent>(&event.body);
    REQUIRE(inside != nullptr);
    CHECK(std::holds_alternative<TimerRestarted>(*inside));
    CHECK(told.steps[told.steps.size() - 2].event.digest.kind == DigestKind::kTimer);
}

TEST_CASE("why: the send is a separate step if the question is about the delivery") {
    ClusterWithLeader led;
    (void)led.After("crash " + led.leader);
    const auto chain = CauseChainOf(led.history, led.history.branch(), LastElection(led.history));
    REQUIRE(chain.size() > 3);
    REQUIRE(chain[1].digest.kind == DigestKind::kDelivered);
    const CondensedChain told = CondenseChain({chain.begin() + 1, chain.end()});
    CHECK(told.steps[0].event.id == chain[1].id);
    CHECK(told.steps[0].send_event == 0);
    CHECK(told.steps[1].event.id == chain[2].id);
    CHECK(told.steps[1].event.digest.kind == DigestKind::kSent);
}

TEST_CASE("why: a long chain keeps its first and last steps, and counts the rest") {
    std::vector<IndexedEvent> chain;
    for (EventId id = 30; id > 0; --id) {
        chain.push_back({.id = id, .at = static_cast<Micros>(id), .cause = id - 1});
        chain.back().digest.kind = DigestKind::kVote;
    }
    CondensedChain told = CondenseChain(chain);
    REQUIRE(told.steps.size() == 10);
    CHECK(told.omitted_count == 20);
    CHECK(told.steps[6].event.id == 24);
    CHECK(told.steps[7].event.id == 3);
    told = CondenseChain(chain, 4, 1);
    CHECK(told.steps.size() == 5);
    CHECK(told.omitted_count == 25);
    CHECK(told.steps[4].event.id == 1);
}

TEST_CASE("why: a long chain omits minor events, except the direct cause and the root") {
    std::vector<IndexedEvent> chain;
    for (EventId id = 12; id > 0; --id) chain.push_back({.id = id, .cause = id - 1});
    chain[0].digest.kind = DigestKind::kCommit;
    chain[5].digest.kind = DigestKind::kTimer;
    const CondensedChain told = CondenseChain(chain);
    CHECK(KindsOf(told.steps) == std::vector{DigestKind::kCommit, DigestKind::kOther,
                                             DigestKind::kTimer, DigestKind::kOther});
    chain.resize(6);
    CHECK(CondenseChain(chain).steps.size() == 6);
}

}  // namespace raft::explain::why_test
