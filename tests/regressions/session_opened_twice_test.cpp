// Regression test: a retried command executed twice, because the retry reopened its session (§6.3).
//
// A first command sent to a specific server also opens the session, and so did its retry. The
// session had expired in between, along with its serial number. The retry must be answered as
// expired. Found by `raftarium fuzz` (seed 12529), then shrunk.
#include <doctest/doctest.h>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/script/script.h"
#include "tests/raft/sim/extended_cluster.h"

namespace raft::sim::session_opened_twice_test {

TEST_CASE("sessions: a retry does not reopen a session that may have expired") {
    Cluster cluster = ExtendedCluster();
    for (const char* line :
         {"cluster 3 extended", "seed 1", "set sessions 1", "timeout S1", "run until leader S1",
          "run 100ms",
          // Committed, but the reply is never sent.
          "increment n 8 to S1 as C1", "run 10ms", "crash S1 at apply", "run 3s", "restart S1",
          // C2's session evicts C1's.
          "run 1s", "put y 1 as C2", "run 1s", "retry C1", "run 1s", "expect state S2 n=8"}) {
        CAPTURE(line);
        const auto parsed = ParseLine(line, {3});
        REQUIRE(parsed.has_value());
        const Status status = cluster.Do(std::get<Command>(*parsed));
        CHECK(status.ok());
    }
    CHECK(cluster.requests().back().status == RequestStatus::kExpired);
}

}  // namespace raft::sim::session_opened_twice_test
