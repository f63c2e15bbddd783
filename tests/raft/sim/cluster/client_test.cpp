// Tests simulated clients (§6.2, §6.3): finding the leader, retries and exactly-once execution.
// Without a session a command may execute twice.
#include "raft/sim/cluster/clients.h"

#include <doctest/doctest.h>

#include "raft/sim/commands/client_commands.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::client_test {

namespace {

Cluster WithLeader() {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"timeout S1", "deliver all"});
    return cluster;
}

const Request& Last(const Cluster& cluster) {
    return cluster.requests().back();
}

const Request& First(const Cluster& cluster) {
    return cluster.requests().front();
}

}  // namespace

TEST_CASE("client: its first command opens a session and runs in it") {
    Cluster cluster = WithLeader();
    Do(cluster, {"put x 1"});
    REQUIRE(cluster.requests().size() == 2);
    CHECK(First(cluster).command() == "put x 1");
    CHECK(Last(cluster).command() == "register C1");
    CHECK_FALSE(First(cluster).was_sent);

    Do(cluster, {"deliver all", "expect state S1 x=1"});
    CHECK(First(cluster).status == RequestStatus::kDone);
    CHECK(First(cluster).serial == 1);
    CHECK(First(cluster).result_value == "1");
    const Log& log = cluster.server(kS1).node().log();
    CHECK(log.At(2).open_session() != nullptr);
    CHECK(log.At(3).command()->serial == 1);
    Do(cluster, {"put y 2", "deliver all"});
    CHECK(cluster.requests().size() == 3);  // The session is open.
}

TEST_CASE("client: the commands of a session run one at a time, in order") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"run until leader", "put x 1", "increment x 5", "put y 2", "run 2s"});
    const StateMachine& machine = cluster.server(*cluster.leader()).state_machine();
    CHECK(machine.values().at("x") == "6");
    for (const Request& request : cluster.requests()) {
        CHECK(request.status == RequestStatus::kDone);
    }
    CHECK(cluster.requests()[1].command() == "register C1");
    CHECK(cluster.requests()[1].entry_id < cluster.requests()[0].entry_id);
    CHECK(cluster.requests()[0].entry_id < cluster.requests()[2].entry_id);
    CHECK(cluster.requests()[2].entry_id < cluster.requests()[3].entry_id);
}

TEST_CASE("client: follows a redirect to the leader") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster,
       {"timeout S1", "run until leader S1", "run 200ms", "put x 1 no-session", "run 200ms"});
    CHECK(cluster.clients()[0].leader_hint == kS1);
    // S2 is now the leader, and S1 knows that.
    Do(cluster, {"timeout S2", "run until leader S2", "run 200ms"});
    cluster.ClearEvents();
    Do(cluster, {"put x 2 no-session", "run 300ms"});
    bool redirected = false;
    for (const RequestEvent& event : All<RequestEvent>(cluster)) {
        if (event.step == RequestStep::kRedirected) {
            redirected = true;
            CHECK(event.leader_hint == kS2);
        }
    }
    CHECK(redirected);
    CHECK(Last(cluster).status == RequestStatus::kDone);
    CHECK(cluster.clients()[0].leader_hint == kS2);
}

TEST_CASE("client: retries after a timeout, and the command is executed once") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"timeout S1", "run until leader S1", "run 200ms", "register C1", "run 200ms"});
    // The leader appends and replicates the entry, and crashes before it replies.
    Do(cluster, {"increment n 5", "crash S1 at apply", "run 5s"});
    CHECK_FALSE(cluster.server(kS1).up());
    CHECK(Last(cluster).status == RequestStatus::kDone);
    CHECK(Last(cluster).attempt_count > 1);
    CHECK(Last(cluster).result_value == "5");
    const NodeId leader = *cluster.leader();
    CHECK(cluster.server(leader).state_machine().values().at("n") == "5");
    int entries = 0;
    const Log& log = cluster.server(leader).node().log();
    for (Index index = 1; index <= log.last_index(); ++index) {
        if (log.At(index).command() != nullptr) entries += 1;
    }
    CHECK(entries == 2);  // In the log twice, but executed once.
}

TEST_CASE("client: without a session, a retry is executed again") {
    Cluster cluster = WithLeader();
    Do(cluster, {"increment n 5 no-session", "deliver all", "retry C1", "deliver all",
                 "expect state S1 n=10"});
    Cluster session = WithLeader();
    Do(session, {"increment n 5", "deliver all", "retry C1", "deliver all", "expect state S1 n=5"});
    CHECK(Last(session).status == RequestStatus::kDone);
    CHECK(Last(session).result_value == "5");  // The cached result.
}

TEST_CASE("client: a request that is answered before its retry does not block later commands") {
    Cluster cluster = WithLeader();
    Do(cluster, {"put x 1", "deliver all", "put x 2", "retry C1 to S1", "retry C1", "deliver all",
                 "put y 3", "deliver all", "expect state S1 y=3"});
}

TEST_CASE("client: a request to a specific server is not retried when it is rejected") {
    Cluster cluster = WithLeader();
    Do(cluster, {"put x 1 to S2"});
    REQUIRE(cluster.requests().size() == 1);
    CHECK(Last(cluster).status == RequestStatus::kRefused);
    CHECK(Last(cluster).last_contacted_server == kS2);
    Do(cluster, {"deliver all"});
    CHECK(cluster.requests().size() == 1);
    CHECK(cluster.server(kS1).node().log().last_index() == 1);
}

TEST_CASE("client: without retries, requests wait for a leader and are then sent once") {
    for (const char* sessions : {"set client-sessions off", "set client-sessions on"}) {
        Cluster cluster = ManualCluster(3);
        Do(cluster,
           {"set client-retry off", sessions, "put x 1", "get x as C2", "get x as C3 mode local"});
        CHECK(First(cluster).awaits_leader);
        CHECK(cluster.requests()[1].awaits_leader);
        CHECK(Last(cluster).status == RequestStatus::kDone);  // It needs no leader.
        CHECK(cluster.Do(Retry{ClientId{1}}).error().english().ends_with("waiting for a leader"));
        Do(cluster, {"timeout S2", "deliver all"});
        for (const Request& request : {First(cluster), cluster.requests()[1]}) {
            CHECK(request.status == RequestStatus::kDone);
            CHECK(request.last_contacted_server == kS2);
            CHECK(request.attempt_count == 1);
            CHECK_FALSE(request.awaits_leader);
        }
    }
}

TEST_CASE("client: with default-read lease, the leader answers without a round of heartbeats") {
    Cluster cluster = ManualCluster(3);
    Do(cluster,
       {"set checkquorum on", "set default-read lease", "timeout S1", "deliver all", "get x"});
    CHECK(Last(cluster).read_mode == ReadMode::kLease);
    CHECK(Last(cluster).status == RequestStatus::kDone);
    Do(cluster, {"set default-read readindex", "get x"});
    CHECK(Last(cluster).waiting());
}

TEST_CASE("client: a first request to a specific server also opens the session") {
    Cluster cluster = WithLeader();
    Do(cluster, {"put x 1 to S1", "expect log S1 [1 1 1]"});
    CHECK(Last(cluster).entry_id == EntryId{1, 3});
    Do(cluster, {"deliver all", "expect state S1 x=1", "put x 2 to S1", "expect log S1 [1 1 1 1]"});
}

TEST_CASE("client: the serial number makes a retry after a leader crash safe") {
    Cluster cluster = WithLeader();
    // Appended and replicated, but the answer never comes.
    Do(cluster, {"increment n 5 to S1", "deliver AppendEntries S1 -> S2 all", "crash S1"});
    CHECK(Last(cluster).status == RequestStatus::kFailed);
    Do(cluster,
       {"timeout S2", "deliver all", "retry C1 to S2", "deliver all", "expect state S2 n=5"});
    CHECK(Last(cluster).status == RequestStatus::kDone);
}

TEST_CASE("client: an entry that another leader overwrites is lost") {
    Cluster cluster = WithLeader();
    Do(cluster, {"isolate S1", "put x lost to S1 no-session", "deliver all", "timeout S2",
                 "deliver all", "put x kept to S2 no-session", "deliver all"});
    REQUIRE(cluster.requests().size() == 2);
    CHECK(First(cluster).status == RequestStatus::kWaiting);
    CHECK(Last(cluster).status == RequestStatus::kDone);
    Do(cluster, {"heal", "heartbeat S2", "deliver all", "expect log S1 [1 2 2]"});
    CHECK(First(cluster).status == RequestStatus::kLost);
    CHECK(cluster.violations().empty());
}

TEST_CASE("client: commands of an evicted session are not executed") {
    Cluster cluster = WithLeader();
    Do(cluster, {"set sessions 2", "increment n 1 as C1", "deliver all", "increment n 1 as C2",
                 "deliver all", "increment n 1 as C3", "deliver all", "retry C1", "deliver all"});
    CHECK(Last(cluster).status == RequestStatus::kExpired);
    Do(cluster,
       {"expect state S1 n=3", "increment n 1 as C1", "deliver all", "expect state S1 n=4"});
}

TEST_CASE("client: redirects do not loop forever at zero latency") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster,
       {"set latency 0ms", "set fsync 0ms", "run until leader", "run 100ms", "put x 1", "run 1s"});
    CHECK(First(cluster).status == RequestStatus::kDone);
}

TEST_CASE("client: ignores a redirect to a server that does not exist") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"inject AppendEntries S9 -> S1 term=2", "deliver #1"});
    CHECK(cluster.server(kS1).node().leader() == NodeId{9});
    Do(cluster, {"put x 1 no-session"});
    CHECK(Last(cluster).status == RequestStatus::kWaiting);
    CHECK_FALSE(cluster.clients()[0].leader_hint.has_value());
}

TEST_CASE("client: under set requests manual a request arrives only when it is delivered") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"timeout S1", "run 100ms", "put x 1 to S1 no-session", "put y 2 no-session"});
    CHECK(ErrorFrom(cluster, "deliver request 1 to S1").ends_with("requests manual\" first"));

    Do(cluster, {"set requests manual", "run 100ms", "expect log S1 [1]"});
    CHECK(ErrorFrom(cluster, "deliver request 1 to S2") == "request 1 is not in flight to S2");
    CHECK(ErrorFrom(cluster, "deliver request 3 to S1") == "request 3 is not in flight to S1");
    Do(cluster, {"deliver request 2 to S1", "run 100ms", "expect log S1 [1 1:y=2@C1]"});
    CHECK(Last(cluster).status == RequestStatus::kDone);

    Do(cluster, {"set requests auto", "run 100ms", "expect state S1 x=1"});
}

TEST_CASE("client: a late retry outside of a session executes again, and that is no violation") {
    Cluster cluster = WithLeader();
    Do(cluster, {"increment n 1 no-session", "deliver all", "set requests manual",
                 "deliver request 1 to S1", "deliver all", "set requests auto", "set clock auto",
                 "set delivery auto", "get n", "run 100ms"});
    CHECK(Last(cluster).result_value == "2");
    CHECK(cluster.violations().empty());
}

TEST_CASE("load: sends at the given rate for the given duration") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"run until leader", "run 200ms", "load 200/s for 2s", "run 4s"});
    CHECK(cluster.load().sent_count == 400);
    CHECK(cluster.requests().size() == 400);
    for (const Request& request : cluster.requests()) {
        CHECK(request.status == RequestStatus::kDone);
    }
}

TEST_CASE("load: only the most recent finished requests are kept") {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    cluster.SetRecording(false);
    Do(cluster, {"run until leader", "run 200ms", "load 1000/s", "run 5s"});
    CHECK(cluster.load().sent_count >= 5000);
    CHECK(cluster.requests().size() < 2300);
    CHECK(cluster.requests().size() >= 1000);
}

TEST_CASE("client: its writes arrive in order, unless reordering is on") {
    for (const bool reorders : {false, true}) {
        int swapped_count = 0;
        for (int seed = 1; seed <= 20; ++seed) {
            Cluster cluster = ExtendedCluster();
            DoAll(cluster, "seed " + std::to_string(seed) + "; cluster 5; run until leader");
            if (reorders) DoAll(cluster, "set reorder on");
            DoAll(cluster, "run 100ms; put x 1; put x 2; run 200ms");
            swapped_count += First(cluster).entry_id.index > Last(cluster).entry_id.index ? 1 : 0;
        }
        CHECK((swapped_count > 0) == reorders);
    }
}

TEST_CASE("client: a write at once is in the leader's log alone until time passes") {
    for (const std::string setup :
         {"cluster 3", "cluster 3 extended", "cluster 3 extended; set fsync 0ms",
          "cluster 3; set noop on; set inflight 0; set latency 1ms; set fsync 5ms; set leader-disk "
          "blocks"}) {
        CAPTURE(setup);
        Cluster cluster = ExtendedCluster();
        DoAll(cluster, setup + "; timeout S1; run until leader S1; run 125ms");
        const auto last_index = [](const Cluster& one, NodeId id) {
            return one.server(id).disk().LastIndexAfter();
        };
        const Index before = last_index(cluster, kS2);
        DoAll(cluster, "put x 1 to S1 at-once; put x 2 to S1 at-once");
        const Index after = last_index(cluster, kS1);
        CHECK(after >= before + 2);
        Cluster crashed = cluster;
        DoAll(crashed, "crash S1; run 60ms");
        CHECK((last_index(crashed, kS1) == after && last_index(crashed, kS2) == before &&
               last_index(crashed, kS3) == before));
        DoAll(cluster, "run 100ms");
        CHECK((last_index(cluster, kS2) == after && !Last(cluster).waiting()));
    }
    Cluster cluster = ExtendedCluster();
    CHECK(ErrorFrom(cluster, "put x 1 at-once") == "\"at-once\" needs a server, as in \"to S1\"");
}

TEST_CASE("client: with error-at-step-down, a step-down fails a pending command") {
    for (const bool is_on : {true, false}) {
        Cluster cluster = ExtendedCluster({.voter_count = 3});
        DoAll(cluster, is_on ? "set error-at-step-down on" : "set error-at-step-down off");
        DoAll(cluster,
              "set checkquorum on; set client-sessions off; set client-retry off; timeout S1; "
              "run 1s; isolate S1; put x 2 to S1; run 700ms; expect not leader S1");
        CHECK(Last(cluster).status == (is_on ? RequestStatus::kFailed : RequestStatus::kWaiting));
    }
}

}  // namespace raft::sim::client_test
