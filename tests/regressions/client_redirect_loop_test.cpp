// Regression test: a client never found the leader, because removed servers redirected it in a
// cycle (§6.2).
//
// After a timeout the client tried the next server in turn, but counted from the last redirect. S3
// knew no leader, S4 named S2, S2 knew no leader, and S3 was next again. S1, the only remaining
// member, was never tried. Found by fuzz --seeds 39926, then shrunk.
#include <doctest/doctest.h>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/script/script.h"
#include "tests/raft/sim/extended_cluster.h"

namespace raft::sim::client_sent_round_test {

TEST_CASE("clients: the leader is found even if redirects form a cycle") {
    Cluster cluster = ExtendedCluster();
    for (const char* line :
         {"cluster 3 learners 1 extended", "set checkquorum on", "run 1s", "remove S4", "run 1s",
          "change {S1}", "crash S1", "run 1s", "set latency 3ms", "restart S1", "put probe yes",
          "run 7s", "expect leader S1", "expect state S1 probe=yes"}) {
        CAPTURE(line);
        const auto parsed = ParseLine(line, {4});
        REQUIRE(parsed.has_value());
        const Status status = cluster.Do(std::get<Command>(*parsed));
        CHECK(status.ok());
    }
}

}  // namespace raft::sim::client_sent_round_test
