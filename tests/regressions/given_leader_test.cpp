// Regression test: at its first heartbeat, a given leader sent a follower two AppendEntries at
// once.
#include <doctest/doctest.h>

#include "tests/raft/sim/helpers.h"

namespace raft::sim::given_leader_test {

TEST_CASE("regression: a given leader sends one request to a follower, from its nextIndex") {
    const auto first_request = [](std::string_view pipelining, const std::string& fields) {
        Cluster cluster;
        Do(cluster, {"cluster 2", pipelining, "given S2 log [1]",
                     "given S1 term 2 role leader log [1 2 2] " + fields, "run 52ms"});
        const auto in_flight = cluster.network().InFlight();
        REQUIRE(in_flight.size() == 1);
        const auto& request = std::get<AppendEntries>(in_flight[0]->message.body);
        return std::to_string(request.prev_log.index) + " " +
               PrintEntries({request.entries.begin(), request.entries.end()});
    };
    for (const char* const pipelining : {"set inflight 1", "set inflight 0"}) {
        CHECK(first_request(pipelining, "") == "1 [2 2]");
        CHECK(first_request(pipelining, "next 1") == "0 [1 2 2]");
        CHECK(first_request(pipelining, "next 4") == "3 []");
    }
}

TEST_CASE("given: only a leader has a nextIndex, which is at most one past its log") {
    Cluster cluster;
    CHECK(ErrorFrom(cluster, "given S1 log [1] next 1").ends_with("only a leader has a nextIndex"));
    for (const std::string next : {"0", "3"}) {
        CHECK(ErrorFrom(cluster, "given S1 role leader log [1] next " + next)
                  .ends_with("nextIndex must be between 1 and 2"));
    }
}

}  // namespace raft::sim::given_leader_test
