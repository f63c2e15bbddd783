// Tests that a paused server resumes at the present time.
#include <doctest/doctest.h>

#include <string>

#include "tests/raft/sim/helpers.h"

namespace raft::sim::pause_test {

namespace {

// Runs `script` after S1 has become leader of three and committed x = 1.
Cluster After(const std::string& script) {
    Cluster cluster;
    DoAll(cluster,
          "cluster 3; set checkquorum on; timeout S1; run 100ms; put x 1; run 200ms; " + script);
    return cluster;
}

}  // namespace

TEST_CASE("pause: a waiting read is served from a lease only if that outlasts the pause") {
    for (const std::string reader : {"S1 as C2 mode lease", "S2 as C2 mode follower-lease"}) {
        CAPTURE(reader);
        const std::string server = reader.substr(0, 2);
        const auto status_after = [&](const std::string& duration) {
            return After("set lease 200ms; run 500ms; set latency 1ms; isolate " + server +
                         "; pause " + server + "; get x from " + reader + "; run " + duration +
                         "; resume " + server + "; run 5ms")
                .requests()
                .back()
                .status;
        };
        CHECK(status_after("5ms") == RequestStatus::kDone);
        CHECK(status_after("1200ms") == RequestStatus::kRefused);
    }
}

TEST_CASE("pause: a leader's CheckQuorum fails before it handles the replies in its queue") {
    Cluster cluster = After("hold election timers; heartbeat S1; pause S1; run 1s");
    cluster.ClearEvents();
    DoAll(cluster, "resume S1; expect S1 follower");
    CHECK(All<TimerFired>(cluster).front().timer == Timer::kQuorum);
}

TEST_CASE("pause: a follower's timer fires before the heartbeats in its queue, if it has expired") {
    After("pause S2; run 60ms; resume S2; expect S2 follower; run 1s; expect not term 2");
    After("pause S2; run 1s; resume S2; expect S2 candidate and S2 term 2");
}

TEST_CASE("pause: the time for which a timer was held does not count") {
    After(
        "hold timers S2; pause S2; run 1s; release timers S2; resume S2; expect S2 follower; "
        "run 1s; expect not term 2");
}

}  // namespace raft::sim::pause_test
