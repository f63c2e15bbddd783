// Regression test: while a cluster could not commit, every waiting request of the load generator
// kept retrying, and the leader appended each retry. Twenty seconds at 100 commands per second on
// two hung disks exceeded the memory limit.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "raft/sim/cluster/memory.h"
#include "raft/sim/history/history.h"
#include "raft/sim/script/script.h"
#include "tests/harness.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::load_during_outage_test {

namespace {

struct Outage {
    const char* fault;
    const char* repair;
};

constexpr Outage kOutages[] = {
    {"disk S2 hung\ndisk S3 hung", "disk S2 ok\ndisk S3 ok"},
    {"disk S1 hung\ndisk S2 hung", "disk S1 ok\ndisk S2 ok"},
    {"disk S2 full\ndisk S3 full", "disk S2 ok\ndisk S3 ok\nrestart S2\nrestart S3"},
    {"crash S2\ncrash S3", "restart S2"},
    {"pause S2\npause S3", "resume S2\nresume S3"},
    {"pause S1\npause S2", "resume S1\nresume S2"},
    {"partition {S1} {S2} {S3}", "heal"},
    {"hold AppendEntriesReply", "release"},
    {"set loss 100%", "set loss 0%"},
    {"set apply manual", "set apply auto"},
    {"set forward on\ndisk S2 hung\ndisk S3 hung", "disk S2 ok\ndisk S3 ok"},
};

// `Runner` is a `Cluster` or a `History`.
template <class Runner>
void Play(Runner& runner, const std::string& text) {
    const auto script = ParseScript(text);
    REQUIRE(std::holds_alternative<Script>(script));
    for (const auto& line : std::get<Script>(script).lines) REQUIRE(runner.Do(line.command).ok());
}

const std::string kLeader = "cluster 3 extended\ntimeout S1\nrun 100ms\n";

}  // namespace

TEST_CASE("load during an outage: costs little, and every request is answered afterwards") {
    for (const Outage& outage : kOutages) {
        const std::string fault = outage.fault;
        CAPTURE(fault);
        Cluster cluster = ExtendedCluster();
        Play(cluster, kLeader + fault + "\nload 100/s\nrun 20s");
        CHECK(cluster.last_event() < 15'000);
        CHECK(BacklogBytes(cluster.simulation()) < 500'000);
        const EventId first_half_events = cluster.last_event();

        cluster.ClearEvents();
        Play(cluster, "run 20s");
        CHECK(cluster.last_event() < 2 * first_half_events);
        CHECK(std::ranges::count_if(cluster.events(), [](const Event& event) {
                  const auto* const request = std::get_if<RequestEvent>(&event.body);
                  return request != nullptr && request->step == RequestStep::kRetried;
              }) >= 60);

        const std::uint64_t sent_count = cluster.load().sent_count;
        Play(cluster, std::string(outage.repair) + "\nrun 4s");
        CHECK(cluster.load().sent_count > sent_count + 200);
        Play(cluster, "load 0/s\nrun 1s");
        CHECK(std::ranges::none_of(NonEmpty(cluster.requests()), &Request::waiting));
        CHECK(cluster.violations().empty());
    }
}

TEST_CASE("load during an outage: the user's own request keeps retrying, and is appended again") {
    Cluster cluster = ExtendedCluster();
    Play(cluster, kLeader + "disk S2 hung\ndisk S3 hung\nload 100/s\nrun 2s\nput x 1 no-session");
    Play(cluster, "run 3s");
    const Log& log = cluster.server(kS1).node().log();
    int copies = 0;
    for (Index index = 1; index <= log.last_index(); ++index) {
        const LogCommand* const command = log.At(index).command();
        if (command != nullptr && command->operation.key == "x") copies += 1;
    }
    CHECK(copies == 10);
}

TEST_CASE("load during an outage: retries do not swamp a cluster that commits slowly") {
    for (const std::string fault : {"fsync S2 1s\nfsync S3 1s", "fsync S2 400ms\nfsync S3 400ms",
                                    "fsync S2 3s\nfsync S3 3s"}) {
        CAPTURE(fault);
        Cluster cluster = ExtendedCluster();
        Play(cluster, kLeader + fault + "\nload 100/s\nrun 20s");
        const Node& leader = cluster.server(kS1).node();
        CHECK(cluster.load().sent_count > 300);
        CHECK(leader.log().last_index() < cluster.load().sent_count + 500);

        Play(cluster, "load 0/s\nfsync S2 1ms\nfsync S3 1ms\ncrash S1\nrun 10s");
        CHECK(std::ranges::none_of(NonEmpty(cluster.requests()), &Request::waiting));
        CHECK(cluster.violations().empty());
    }
}

TEST_CASE("load during an outage: retries in sessions stop growing the log, and are answered") {
    constexpr Outage kLeaderRemains[] = {
        {"disk S2 hung\ndisk S3 hung", "disk S2 ok\ndisk S3 ok"},
        {"disk S2 hung\ndisk S3 hung", "disk S2 ok\ndisk S3 ok\ncrash S1"},
        {"set forward on\ndisk S2 hung\ndisk S3 hung", "disk S2 ok\ndisk S3 ok"},
        {"cut S2 -> S1\ncut S3 -> S1", "heal"},
        {"crash S2\ncrash S3", "restart S2"},
    };
    const std::string puts = "\nput a 1 as C1\nput b 1 as C2\nput c 1 as C3\n";
    for (const Outage& outage : kLeaderRemains) {
        const std::string fault = outage.fault;
        CAPTURE(fault);
        Cluster cluster = ExtendedCluster();
        Play(cluster, kLeader + puts + "run 200ms\n" + fault);
        const Index last_index = cluster.server(kS1).node().log().last_index();
        Play(cluster, puts + "run 20s");
        CHECK(cluster.server(kS1).node().log().last_index() == last_index + 3 * 10);
        CHECK(std::ranges::count_if(cluster.requests(), [](const Request& request) {
                  return request.waiting() && request.attempt_count > 60;
              }) == 3);

        Play(cluster, std::string(outage.repair) + "\nrun 3s");
        CHECK(std::ranges::none_of(NonEmpty(cluster.requests()), &Request::waiting));
        CHECK(cluster.violations().empty());
    }
}

TEST_CASE("load during an outage: a history need not hold the events that nobody reads") {
    const std::string script = kLeader + "disk S2 hung\ndisk S3 hung\nload 100/s\nrun 5s";
    History keeping{ExtendedCluster()};
    Play(keeping, script);
    History discarding{ExtendedCluster()};
    discarding.SetDiscardsEvents(true);
    Play(discarding, script);
    CHECK(discarding.cluster().events().empty());
    CHECK(discarding.discarded_event_count() == keeping.cluster().events().size());

    const EventId last = keeping.cluster().last_event();
    CHECK(discarding.Events(0, last - 99, last).size() == 100);
    discarding.ClearEvents();
    CHECK(discarding.discarded_event_count() == 0);
}

TEST_CASE("load during an outage: checkpoints of a growing backlog take linear memory") {
    History history(ExtendedCluster(),
                    {.max_checkpoint_bytes = std::size_t{1} << 30U});  // Evict none.
    Play(history, kLeader + "set heartbeat 5ms\npause S2\npause S3\nload 100/s\nrun 200s");
    std::size_t bytes = 0;
    for (const Checkpoint& checkpoint : history.branches().front().checkpoints)
        bytes += checkpoint.unshared_bytes;
    CHECK(bytes < 7 * BacklogBytes(history.cluster().simulation()));
}

}  // namespace raft::sim::load_during_outage_test
