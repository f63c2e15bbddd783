// Tests the word "leader" in place of a server's name.
#include <doctest/doctest.h>

#include <string>
#include <variant>

#include "raft/sim/history/history.h"
#include "raft/sim/history/script_runner.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::leader_argument_test {

namespace {

constexpr const char* kElectS2 = "cluster 5 extended; timeout S2; run 100ms";

Command Parsed(const std::string& line) {
    const ParseResult parsed = ParseLine(line).value();
    REQUIRE(std::holds_alternative<Command>(parsed));
    return std::get<Command>(parsed);
}

// Replaces the "@" in `pattern` by `server`.
std::string With(std::string pattern, const std::string& server) {
    return pattern.replace(pattern.find('@'), 1, server);
}

}  // namespace

TEST_CASE("leader: every kind of server argument accepts it, and means the same as the name") {
    Cluster cluster = ExtendedCluster();
    DoAll(cluster, kElectS2);
    for (const std::string pattern : {"crash @",
                                      "crash @ torn",
                                      "pause @",
                                      "isolate @",
                                      "disk @ full",
                                      "fsync @ 5ms",
                                      "cut @ S1",
                                      "cut S1 -> @",
                                      "cut @ -> C1",
                                      "heal C1 @",
                                      "partition {S5 @} {S1 S3 S4}",
                                      "hold @ ->",
                                      "hold @->S3",
                                      "hold AppendEntries @ -> S3",
                                      "release -> @",
                                      "hold leader timers @",
                                      "drop ClientReply @ -> C1 all",
                                      "delay C1 -> @ 5ms",
                                      "put leader leader to @",
                                      "get x from @",
                                      "retry C1 to @",
                                      "remove @",
                                      "add S6 via @",
                                      "change {S1 @ S6}",
                                      "edit S1 vote @",
                                      "expect log @ [1]",
                                      "expect @ commit 1 and leader",
                                      "expect S1 voted @",
                                      "run until sent AppendEntries @ S1"}) {
        CAPTURE(pattern);
        Command command = Parsed(With(pattern, "leader") + "  # The leader.");
        CHECK(Print(command) == With(pattern, "leader"));
        REQUIRE(NameLeader(cluster.simulation(), command).ok());
        CHECK(Print(command) == Print(Parsed(With(pattern, "S2"))));
    }
}

TEST_CASE("leader: it is the running leader with the highest term") {
    Cluster cluster = ExtendedCluster();
    DoAll(cluster, kElectS2);
    DoAll(cluster, "isolate leader; timeout S1; run 100ms; expect leaders 2; pause leader");
    CHECK(cluster.server(NodeId{1}).paused());
    DoAll(cluster, "crash leader; expect S2 crashed");
    CHECK(ErrorFrom(cluster, "crash leader") ==
          "there is no running leader; wait for one, or use a name such as S1");
}

TEST_CASE("leader: the condition holds only if the keyword names a server") {
    Cluster cluster = ExtendedCluster();
    DoAll(cluster, kElectS2);
    DoAll(cluster, "pause S2");
    CHECK(ErrorFrom(cluster, "expect leader").find("term 1, is paused") != std::string::npos);
    DoAll(cluster, "run until leader; crash leader");
    CHECK(cluster.server(NodeId{2}).paused());
}

TEST_CASE("leader: a command that is invalid for that server is refused") {
    Cluster cluster = ExtendedCluster();
    DoAll(cluster, kElectS2);
    CHECK(ErrorFrom(cluster, "cut leader S2") ==
          "the leader is S2, and S2 has no link to itself; name another server");
    CHECK(std::get<SyntaxError>(ParseLine("cut leader leader").value()).error.english() ==
          "column 12: leader has no link to itself; name another server");
    for (const char* const line :
         {"focus leader", "given leader term 2", "why not leader commit 2"}) {
        CAPTURE(line);
        CHECK(std::get<SyntaxError>(ParseLine(line).value())
                  .error.english()
                  .ends_with("\"leader\" cannot stand for a server here; use a name such as S1"));
    }
}

TEST_CASE("leader: the history records the name, but a scheduled command chooses when it runs") {
    History history{ExtendedCluster()};
    for (const char* const line : {"cluster 5 extended", "at 200ms crash leader", "timeout S2",
                                   "run 100ms", "cut leader S1", "run until leader commit 1"})
        REQUIRE(history.Do(Parsed(line)).ok());
    CHECK(Print(history.branches().front().actions.back().command) == "cut S2 S1");
    REQUIRE(history.Do(Parsed("run 101ms")).ok());
    CHECK_FALSE(history.cluster().server(NodeId{2}).up());
}

TEST_CASE("leader: a script can wait for it and remove it, which creates no server") {
    const std::string text =
        "cluster 3 extended\nrun until leader\nrun until leader commit 1\nremove leader\n";
    CHECK_FALSE(CheckScript(std::get<Script>(ParseScript(text))).has_value());
    CHECK(std::holds_alternative<SyntaxError>(ParseScript(text + "crash S4\n")));
}

}  // namespace raft::sim::leader_argument_test
