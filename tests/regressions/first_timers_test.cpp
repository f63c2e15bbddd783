// Regression test: "set election-timeout" before the first event did not affect the first timers.
//
// A script that asked for 20 s had its first election after 0.2 s. The position of "seed" in the
// script must not matter.
#include <doctest/doctest.h>

#include <string>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/script/script.h"

namespace raft::sim::first_timers_test {

namespace {

Cluster After(const std::string& text) {
    Cluster cluster;
    std::size_t begin = 0;
    while (begin < text.size()) {
        const std::size_t end = text.find('\n', begin);
        const ParseContext names{static_cast<std::uint32_t>(cluster.servers().size())};
        const auto parsed = ParseLine(text.substr(begin, end - begin), names);
        REQUIRE(parsed.has_value());
        REQUIRE(cluster.Do(std::get<Command>(*parsed)).ok());
        begin = end + 1;
    }
    return cluster;
}

}  // namespace

TEST_CASE("first timers: use an election timeout that is set before the first event") {
    for (const char* text : {"seed 3\ncluster 3\nset election-timeout 20s..30s\nrun 1s\n",
                             "cluster 3\nset election-timeout 20s..30s\nseed 3\nrun 1s\n"}) {
        const Cluster cluster = After(text);
        CHECK(!cluster.leader().has_value());
        CHECK(cluster.highest_term() == 0);
        for (const Server& server : cluster.servers()) {
            CHECK(server.node().election_timeout() >= 20 * kSecond);
            CHECK(server.node().election_timeout() <= 30 * kSecond);
        }
    }
}

}  // namespace raft::sim::first_timers_test
