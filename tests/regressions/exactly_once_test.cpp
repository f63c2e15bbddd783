// Regression tests: a write was acknowledged but never executed, or executed twice (§6.3).
//
// The state machine took every serial number up to the session's latest for a duplicate, also those
// that it had never executed. Servers also disagreed about expiry after the session limit changed.
#include <doctest/doctest.h>

#include <map>

#include "raft/base/random.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"
#include "tests/seeds.h"

namespace raft::sim::exactly_once_test {

namespace {

Cluster WithLeader(const std::string& options) {
    Cluster cluster = ExtendedCluster({.voter_count = 3});
    DoAll(cluster, options + "; timeout S1; run 200ms");
    return cluster;
}

// Returns any client command or fault. Every increment has a key of its own.
std::string RandomLine(Rng& random, const Cluster& cluster, int step) {
    const auto draw = [&](std::size_t count) { return std::to_string(1 + random.Next() % count); };
    const std::string client = "C" + draw(2);
    const std::string server =
        random.Next() % 2 == 0 ? PrintServer(cluster.leader().value_or(kS1)) : "S" + draw(3);
    const std::string to = random.Next() % 2 == 0 ? " to " + server : "";
    const std::string deliver =
        "deliver request " + draw(cluster.requests().size() + 1) + " to " + server;
    const std::string increment = "increment k" + std::to_string(step) + " 1 as " + client + to;
    const std::string get = "get k" + std::to_string(step - static_cast<int>(random.Next() % 8));
    const std::string retry = "retry " + client + to;
    const std::vector<std::vector<std::string>> kinds = {
        {increment, increment, get},
        {retry},
        {deliver},
        {"register " + client + to, "register C3" + to, "set requests manual", "set requests auto"},
        {"run 15ms", "run 60ms", "run 400ms"},
        {"timeout " + server, "crash " + server, "restart " + server, "snapshot " + server}};
    const std::vector<std::string>& lines = kinds[random.Next() % kinds.size()];
    return lines[random.Next() % lines.size()];
}

// Checks the replies against the final state, independently of the linearizability checker.
void CheckExecutions(const Cluster& cluster) {
    const auto& values = cluster.server(*cluster.leader()).state_machine().values();
    for (const auto& value : values) CHECK(value.second == "1");
    std::map<std::string, bool> possible;
    for (const Request& request : cluster.requests()) {
        CHECK((request.is_single_attempt || !request.waiting()));
        const auto* const command = std::get_if<raft::LogCommand>(request.payload.get());
        if (command == nullptr) continue;
        if (request.status == RequestStatus::kDone) CHECK(values.contains(command->operation.key));
        possible[command->operation.key] |= !request.had_no_effect();
    }
    for (const auto& value : values) CHECK(possible[value.first]);
}

}  // namespace

TEST_CASE("sessions: a retry after a registration executes a command that was rejected") {
    Cluster cluster = WithLeader("set sessions 0");
    DoAll(cluster,
          "put x 1 as C2; run 300ms; delete x to S2; run 100ms; register C1; run 300ms; retry C1; "
          "run 300ms; expect state S1 x=none");

    Cluster expired = WithLeader("set sessions 1");
    DoAll(expired,
          "put x 1; run 300ms; put y 1 as C2; run 300ms; delete x; run 300ms; expect state S1 x=1; "
          "register C1; run 300ms; retry C1; run 300ms; expect state S1 x=none");
}

TEST_CASE("sessions: a command that a later one overtakes is not acknowledged") {
    Cluster cluster = WithLeader("set client-retry off");
    DoAll(cluster,
          "put x 1; run 300ms; set requests manual; delete x; put y 2; deliver request 3 to S1; "
          "deliver request 2 to S1; set requests auto; run 300ms; get x; run 300ms; "
          "expect read C1 x=1; expect not violation");
    CHECK(cluster.requests()[1].status == RequestStatus::kSuperseded);
}

TEST_CASE("sessions: retries stay one operation when one of them is rejected") {
    Cluster cluster = WithLeader("set sessions 0");
    DoAll(cluster,
          "set requests manual; increment n 1 to S1; retry C1 to S2; deliver request 2 to S2; "
          "retry C1 to S1; deliver request 1 to S1; deliver request 3 to S1; run 300ms; "
          "expect state S1 n=1; expect not violation");
    CHECK(cluster.requests().back().status == RequestStatus::kDone);
}

TEST_CASE("sessions: the limit cannot change once there is a session") {
    constexpr std::string_view kError = "the session limit cannot change";
    Cluster cluster = WithLeader("set sessions 3");
    DoAll(cluster, "put x 1 no-session; run 100ms; set sessions 2; put x 2; set sessions 2");
    CHECK(ErrorFrom(cluster, "set sessions 1").starts_with(kError));

    for (const char* line :
         {"given S1 term 1 log [1:session@C1]", "given S1 term 1 log [1:session@C1] snapshot 1"}) {
        Cluster given = ExtendedCluster({.voter_count = 3});
        Do(given, {line});
        CHECK(ErrorFrom(given, "set sessions 1").starts_with(kError));
    }
}

TEST_CASE("sessions: whatever clients do, a write runs at most once, and once if acknowledged") {
    for (std::uint64_t seed = 1; seed <= Scaled(500); ++seed) {
        Rng random(seed);
        std::string script = "set sessions " + std::to_string(seed % 3);
        Cluster cluster = WithLeader(script);
        for (int step = 0; step < 60; ++step) {
            const std::string line = RandomLine(random, cluster, step);
            if (Try(cluster, line).ok()) script += "; " + line;
        }
        CAPTURE(script);
        for (const Server& server : cluster.servers()) {
            if (!server.up()) Do(cluster, {"restart " + PrintServer(server.id())});
        }
        DoAll(cluster, "set requests auto; run 10s; expect not violation");
        REQUIRE(cluster.leader().has_value());
        CheckExecutions(cluster);
    }
}

}  // namespace raft::sim::exactly_once_test
