// Regression test: a command executed twice after its client opened a second session (§6.3).
//
// The session expired while copies of the command were in flight. The client's new session had no
// serial number, so a late copy was executed again. In addition, a new command could overtake an
// earlier one that was being retried. Found by fuzz --seeds 9423 --servers 5 and by seed 95928,
// then shrunk. A late copy of the first registration could also open the second session.
#include <doctest/doctest.h>

#include "raft/sim/types/print.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::late_copy_test {

TEST_CASE("sessions: a delayed duplicate is not executed in its client's next session") {
    Cluster cluster = ExtendedCluster({.voter_count = 3});
    // Request 1 is the increment, and request 2 registers C1.
    DoAll(cluster,
          "set sessions 1; timeout S1; run 200ms; increment n 1; run 200ms; register C2; "
          "run 200ms; set requests manual; deliver request 2 to S1; deliver request 1 to S1; "
          "run 200ms; expect state S1 n=1");
    const Server& leader = cluster.server(kS1);
    CHECK(PrintEntryWithClient(leader.node().log().At(6)) == "1:n+=1@C1/1@2");
    CHECK(leader.state_machine().sessions().at(ClientId{1}).opened_index == 5);
}

TEST_CASE("sessions: a client's next command waits for the one that it is retrying") {
    Cluster cluster = ExtendedCluster();
    for (const char* line :
         {"put x 2 as C3", "run 1s", "delete x to S2 as C2", "crash S1", "restart S1", "retry C2",
          "run 200ms", "put y 9 as C2", "run 1s", "get x as C1", "run 1s", "expect read C1 x=none",
          "expect not violation"}) {
        CAPTURE(line);
        const auto parsed = ParseLine(line, {5});
        REQUIRE(parsed.has_value());
        const Status status = cluster.Do(std::get<Command>(*parsed));
        CHECK(status.ok());
    }
}

}  // namespace raft::sim::late_copy_test
