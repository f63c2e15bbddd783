// Tests that printed logs, members, values and times can be parsed back unchanged.
//
// Uses random membership changes and session expiry. The actual value reported by a failed `expect`
// must pass when expected instead.
#include <doctest/doctest.h>

#include <string>
#include <string_view>
#include <vector>

#include "raft/sim/commands/setup_commands.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"
#include "tests/raft/sim/random_values.h"

namespace raft::sim::printed_test {

namespace {

// Returns the actual value from the error of a failed `expect`, such as "the log of S1 is [1 2]".
std::string FoundBy(Cluster& cluster, const std::string& line) {
    const std::string refusal = ErrorFrom(cluster, line);
    const std::size_t is = std::min(refusal.find(" is "), refusal.find(" returned "));
    REQUIRE_MESSAGE(is != std::string::npos, line << ": " << refusal);
    return refusal.substr(refusal.find(' ', is + 1) + 1);
}

void CheckServer(Cluster& cluster, NodeId id) {
    const std::string name = PrintServer(id);
    const Node& node = cluster.server(id).node();
    if (node.log().base().index > 0) return;

    std::vector<Entry> entries;
    for (Index index = 1; index <= node.log().last_index(); ++index) {
        entries.push_back(node.log().At(index));
    }
    const SetInitialState given{{.server = id, .term = node.current_term(), .log = entries}};
    const auto again = ParseLine(Print(given), {.server_count = 5});
    REQUIRE(again);
    REQUIRE_MESSAGE(std::holds_alternative<Command>(*again), Print(given));
    CHECK_MESSAGE(std::get<Command>(*again) == given, Print(given));

    for (const char* const other : {" [9]", " [9:noop]"}) {
        const std::string log = FoundBy(cluster, "expect log " + name + other);
        Do(cluster, {"expect log " + name + " " + log});
        Cluster copy = ExtendedCluster({.voter_count = 5, .learner_count = 0, .spare_count = 0});
        Do(copy, {"given " + name + " term 99 log " + log, "expect log " + name + " " + log});
    }
    const std::string members = FoundBy(cluster, "expect members " + name + " {S5}->{S4}+{S3}");
    Do(cluster, {"expect members " + name + " " + members});
}

}  // namespace

TEST_CASE("printed: logs and configurations round-trip under random membership changes") {
    ValueGenerator draw(7);
    std::size_t demotions = 0;
    for (int run = 0; run < 40; ++run) {
        Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 1, .spare_count = 1});
        Do(cluster, {"set sessions 1", "run until leader", "run 100ms"});
        for (int step = 0; step < 12; ++step) {
            const std::string server =
                PrintServer(NodeId{static_cast<std::uint32_t>(draw.In(1, 5))});
            const std::vector<std::string> lines = {
                "demote " + server, "promote " + server,   "remove " + server, "add " + server,
                "put x 1 as C1",    "increment n 5 as C2", "delete x as C3",   "timeout " + server};
            Try(cluster, lines[static_cast<std::size_t>(draw.In(0, std::ssize(lines) - 1))]);
            Do(cluster, {"run " + PrintDuration(draw.In(1, 60) * kMillisecond)});
            for (const Server& each : cluster.servers()) {
                CheckServer(cluster, each.id());
                const Configuration& members = each.node().configuration();
                for (const NodeId learner : members.learners) {
                    demotions += members.IsVoter(learner) ? 1 : 0;
                }
            }
        }
    }
    CHECK(demotions > 0);
}

TEST_CASE("printed: arbitrary keys and values round-trip, in states and in reads") {
    ValueGenerator draw(11);
    Cluster cluster = ManualCluster(1);
    Do(cluster, {"timeout S1"});
    for (int i = 0; i < 300; ++i) {
        const std::string key = QuoteIfNeeded(draw.Text());
        std::string value = draw.Text();
        if (i % 20 == 0) value = "none";
        if (i % 50 == 1) value = std::string(300, 'y') + " " + value;
        if (i % 7 == 0) {
            Do(cluster, {"delete " + key + " no-session"});
        } else {
            Do(cluster, {"put " + key + " " + QuoteIfNeeded(value) + " no-session"});
        }
        Do(cluster, {"get " + key});
        for (const std::string about : {"expect state S1 ", "expect read C1 "}) {
            const std::string found = FoundBy(cluster, about + key + "=\"something else\"");
            Do(cluster, {about + key + "=" + found});
        }
    }
}

TEST_CASE("printed: times in the window's format and translated property names parse") {
    Cluster cluster;
    Do(cluster, {"run 412.6 ms", "at 12.413 s crash S1", "timer S2 51 ms", "run until leader"});
    CHECK(Print(std::get<Command>(*ParseLine("goto 412.6 ms"))) == "goto 412.6ms");
    CHECK(Print(std::get<Command>(*ParseLine("expect not violation \"选举安全性\""))) ==
          "expect not violation \"Election Safety\"");
}

}  // namespace raft::sim::printed_test
