// Tests the state editor's table, the rules that given states can break, and the parts of `given`
// that it needs: labels, a first index, and drawings.
#include "raft/verify/reconstruct/state_table.h"

#include <doctest/doctest.h>

#include <random>
#include <string>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/history/history.h"
#include "raft/sim/history/script_runner.h"
#include "raft/verify/reconstruct/table_paste.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"
#include "tests/seeds.h"

namespace raft::sim::state_table_test {

namespace {

constexpr const char* kFigure7 =
    "leader 1 1 1 4 4 5 5 6 6 6\n(a) 1 1 1 4 4 5 5 6 6\n(b) 1 1 1 4\n(c) 1 1 1 4 4 5 5 6 6 6 6\n"
    "(d) 1 1 1 4 4 5 5 6 6 6 7 7\n(e) 1 1 1 4 4 4 4\n(f) 1 1 1 2 2 2 3 3 3 3 3\n";

verify::StateTable Pasted(const std::string& text) {
    return verify::ReadPastedTable(text).table.value();
}

// Each line is "log|term|vote|commit|role", of S1, S2 and so on.
verify::StateTable Rows(const std::vector<std::string>& lines) {
    verify::StateTable table{.rows = {}};
    for (std::string_view line : lines) {
        verify::TableRow& row = table.rows.emplace_back();
        row[verify::TableColumn::kName] = "S" + std::to_string(table.rows.size());
        for (std::size_t i = 1; i < verify::kTableColumnCount; ++i)
            row.cells.at(i) = Trim(TakeUpTo(line, '|'));
        if (line == "leader") row.role = Role::kLeader;
        if (line == "candidate") row.role = Role::kCandidate;
    }
    return table;
}

std::string Reasons(const std::vector<BrokenRule>& broken) {
    std::string text;
    for (const BrokenRule& rule : broken)
        text.append(rule.rule_name.english()).append(": " + rule.explanation.english() + "\n");
    return text;
}

Cluster ClusterOf(const verify::StateTable& table) {
    const verify::ParsedTable parsed = verify::ParseTable(table);
    REQUIRE(parsed.errors.empty());
    const auto script = ParseScript(verify::ScriptOfTable(parsed));
    REQUIRE(std::holds_alternative<Script>(script));
    Cluster cluster = ExtendedCluster();
    for (const Script::Line& line : std::get<Script>(script).lines)
        REQUIRE_MESSAGE(cluster.Do(line.command).ok(), line.text);
    return cluster;
}

// Crashes or restarts a server, makes it time out, or sends it a command.
void ActAtRandom(Cluster& cluster, std::mt19937_64& random) {
    constexpr const char* kActions[] = {"crash",   "restart",    "restart",   "restart",
                                        "timeout", "put x 1 to", "put y 2 to"};
    std::string line = kActions[random() % std::size(kActions)];
    line.append(" S").append(std::to_string(random() % cluster.servers().size() + 1));
    (void)Try(cluster, line);
}

// Returns a cluster that `given` commands have set up with the states of `original`, from which
// random terms, votes and commit indexes are omitted. Appends those commands to `script`.
Cluster WithOmissions(const Cluster& original, std::mt19937_64& random, std::string& script) {
    Cluster cluster = ExtendedCluster(original.initial_membership(), random());
    cluster.SetRecording(false);
    const std::uint64_t kept_quarters = random() % 4;
    const auto is_omitted = [&] { return random() % 4 >= kept_quarters; };
    for (GivenServer given : verify::StatesOf(original)) {
        given.stated = {.term = !is_omitted(), .vote = !is_omitted()};
        if (!given.stated.term) given.term = 0;
        if (!given.stated.vote) given.vote.reset();
        if (is_omitted()) given.commit = 0;
        if (is_omitted()) given.role = Role::kFollower;
        if (given == GivenServer{given.server}) continue;
        script += Print(SetInitialState{given}) + "\n";
        REQUIRE_MESSAGE(cluster.Do(SetInitialState{given}).ok(), script);
    }
    return cluster;
}

// Lets `first` and a random bare majority run alone, in which `first` leads or campaigns.
void RunInPartition(Cluster& cluster, NodeId first, std::mt19937_64& random) {
    std::vector<NodeId> others;
    for (const Server& server : cluster.servers()) {
        if (server.id() != first) others.push_back(server.id());
    }
    Do(cluster, {"heal"});
    for (std::size_t left = (cluster.servers().size() - 1) / 2; left > 0; --left) {
        std::swap(others[random() % others.size()], others.back());
        Do(cluster, {"isolate " + PrintServer(others.back())});
        others.pop_back();
    }
    (void)Try(cluster, "timeout " + PrintServer(first));
    Do(cluster, {"run 50ms", "put z 3 to " + PrintServer(first), "run 50ms"});
}

}  // namespace

TEST_CASE("state table: Figure 7 gets the paper's term and votes, and its logs converge") {
    verify::StateTable table = Pasted(kFigure7);
    CHECK(std::exchange(table.rows[0].role, Role::kFollower) == Role::kLeader);
    CHECK(Reasons(verify::ParseTable(table).broken_rules).empty());
    table.rows[0].role = Role::kLeader;
    const verify::ParsedTable parsed = verify::ParseTable(table);
    CHECK(Reasons(parsed.broken_rules).empty());
    CHECK(parsed.names.back() == "(f)");
    CHECK(parsed.servers[0].term == 8);
    for (std::size_t i = 0; i < 7; ++i)
        CHECK(parsed.servers[i].vote.has_value() == (i != 3 && i != 4));
    Cluster cluster = ClusterOf(table);
    Do(cluster, {"put x 1", "run 2s", "expect log S7 [1 1 1 4 4 5 5 6 6 6 8]"});
    CHECK(cluster.violations().empty());
}

TEST_CASE("state table: names continue a series, and a candidate begins its election") {
    verify::StateTable table;
    table.rows[0][verify::TableColumn::kName] = "P1";
    table.rows[2].role = Role::kCandidate;
    CHECK(verify::ParseTable(table).names ==
          std::vector<std::string>{"P1", "P2", "P3", "P4", "P5"});
    Cluster cluster = ClusterOf(table);
    Do(cluster, {"run 100ms", "expect leader S3", "expect S3 term 1"});
    table.rows[0][verify::TableColumn::kName] = "S2";
    table.rows[2][verify::TableColumn::kName] = "(a)";
    table.rows[4][verify::TableColumn::kName] = "S3";
    CHECK(verify::ParseTable(table).names ==
          std::vector<std::string>{"S2", "S4", "(a)", "(b)", "S3"});
}

TEST_CASE("state table: labeled logs begin at the first index, and can be loaded again") {
    verify::StateTable table = Pasted("First index: 10\nA 1:add 2:\"mov a, b\" 2:x:=3\nB 1 2\nC\n");
    REQUIRE(table.rows.size() == 3);
    CHECK(table.first_index == "10");
    Cluster cluster = ClusterOf(table);
    CHECK(verify::LogCellText(cluster.server(kS2).node().log()) == "1:add 2:\"mov a, b\"");
    CHECK(cluster.server(kS1).node().log().last() == EntryId{2, 12});
    CHECK(verify::ParseTable(verify::TableOf(cluster, {"A", "B", "C"}).value()).servers ==
          verify::ParseTable(table).servers);
    Do(cluster, {"timeout S1", "run 100ms", "put x 1", "run 500ms", "crash S3", "restart S3",
                 "run 500ms", "expect state S3 x=1", "expect commit 13"});
    CHECK(cluster.server(kS3).node().log().At(12).label()->text == "x:=3");
    CHECK(cluster.violations().empty());
}

TEST_CASE("state table: a typed label keeps its characters, between any separators") {
    CHECK(verify::SplitEntries("【1：x→3，2:a–b、３　3:c】") ==
          std::vector<std::string>{"1:x→3", "2:a–b", "3", "3:c"});
}

TEST_CASE("given: only the entries that every log leaves out count as omitted") {
    Cluster cluster;
    Do(cluster, {"cluster 2", "given S1 term 1 first 5 log [1] commit 4"});
    CHECK(cluster.omitted_entry_count() == 0);
    Do(cluster, {"given S2 term 1 first 3 log [1 1 1] commit 2"});
    CHECK(cluster.omitted_entry_count() == 2);
}

TEST_CASE("state table: an error names its cell") {
    verify::StateTable table = Rows({"|x|S9|500", "1"});
    table.rows[0][verify::TableColumn::kLog] = "1 mov 0 2:";
    table.first_index = "0";
    table.rows[1][verify::TableColumn::kName] = "S1";
    const verify::ParsedTable parsed = verify::ParseTable(table);
    std::string places;
    for (const verify::TableError& error : parsed.errors) {
        places += error.row ? std::to_string(*error.row) + "NLTVC"[static_cast<int>(error.column)]
                            : "first";
        places += (error.entry_position ? std::to_string(*error.entry_position) : "") + " ";
    }
    CHECK(places == "first 1N 0L1 0L2 0L3 0T 0V 0C ");
    CHECK(parsed.broken_rules.empty());
}

TEST_CASE("state table: each impossible state names its rule, and becomes a drawing") {
    const std::pair<std::vector<std::string>, const char*> cases[] = {
        {{"1 _ 2", "1"}, "S1 has a hole at index 2"},
        {{"1 3 2", "1"}, "term 2 at index 3 follows term 3"},
        {{"1 2|1", "1"}, "currentTerm must be at least that"},
        {{"1|||3", "1"}, "commitIndex 3 is beyond"},
        {{"|0|||leader", ""}, "which has no leader"},
        {{"|2|||leader", "|2|||leader", ""}, "both leaders of term 2"},
        {{"|0|S2", "|0"}, "has voted in term 0"},
        {{"|2|S2||leader", ""}, "a candidate votes for itself"},
        {{"|2|S2", "|1"}, "S2 has not reached"},
        {{"|2|S2", "|2|S3", "|2"}, "S2 did not vote for itself"},
        {{"1 2|2|||candidate", "1 2"}, "would have made it a follower"},
        {{"1:mov", "1:add"}, "different commands of term 1"},
        {{"1 1 3", "1 2 3"}, "They differ at index 2"},
        {{"1 2", "1 1 2"}, "must match that leader's at index 2"},
        {{"1|1|||leader", "1 1"}, "Leader Append-Only"},
        {{"1 2|||2", "1 3|||2", "1"}, "State Machine Safety"},
        {{"1|3|||leader", "1 2|||2", "1 2"}, "lacks entry 2, which S2 has committed"},
        {{"1 2|2", "1|1", "1|1"}, "Only 1 of 3 servers have reached it"},
        {{"1|2|||leader", "1 1|2", "1 1|2"},
         "S2, S3 (more up-to-date log). That leaves 1 of the 2"},
        {{"1", "2", "3"}, "That leaves 1 of the 2 votes needed"},
        {{"1 1|||2", "1", "1"}, "on only 1 of 3 servers"},
        {{"1 2 4|||2", "1 2", "1 2", "1", "1 3"}, "as in Figure 8"}};
    for (const auto& [lines, reason] : cases) {
        const verify::StateTable table = Rows(lines);
        const std::string reasons = Reasons(verify::ParseTable(table).broken_rules);
        CAPTURE(reasons);
        const std::string wanted = reason;
        CHECK_MESSAGE(reasons.find(wanted) != std::string::npos, wanted);
        Cluster cluster = ClusterOf(table);
        CHECK(cluster.is_draw_only());
        CHECK_FALSE(cluster.NextDue().has_value());
    }
}

TEST_CASE("state table: blank cells do not make a possible state impossible") {
    const std::vector<std::string> cases[] = {{"1 1", "1 1", "2"},
                                              {"1||||leader", "1 2||||leader", "1 2"},
                                              {"1:mov 1:add", "1 1", "1"},
                                              {"1 2 4|||3|leader", "1 2 4", "1 2 4", "1", "1 3"},
                                              {"1|5|||candidate", "1||S1", "1"},
                                              {"1:config{S1} 1|||2", "", ""}};
    for (const auto& lines : cases) {
        CAPTURE(lines.front());
        const verify::ParsedTable parsed = verify::ParseTable(Rows(lines));
        CHECK(parsed.errors.empty());
        CHECK(Reasons(parsed.broken_rules) == "");
    }
}

TEST_CASE("state table: no state of a run with faults breaks a rule") {
    for (std::uint64_t seed = 1; seed <= std::max<std::uint64_t>(Scaled(200), 10); ++seed) {
        const auto count = static_cast<std::uint32_t>(3 + seed % 3);
        Cluster cluster = PlainOrExtendedCluster({.voter_count = count}, seed);
        cluster.SetRecording(false);
        Do(cluster, {"set loss 20%", seed % 2 == 0 ? "set noop off" : "set noop on"});
        std::mt19937_64 random(seed);
        for (int step = 0; step < 300; ++step) {
            if (step % 3 == 0) ActAtRandom(cluster, random);
            cluster.RunUntil(cluster.now() + static_cast<Micros>(random() % 30'000));
            std::vector<GivenServer> servers;
            for (const Server& server : cluster.servers()) {
                const Node& node = server.node();
                const Entries log = node.log().Slice(1, node.log().last_index());
                servers.push_back({server.id(), node.current_term(), node.voted_for(),
                                   std::vector<Entry>(log.begin(), log.end()), node.commit_index(),
                                   0, node.role()});
            }
            REQUIRE_MESSAGE(Reasons(BrokenRules(servers)) == "", "seed ", seed, " step ", step);
        }
    }
}

TEST_CASE("given: omitted terms and votes are those that the editor fills in") {
    const auto check = [](const std::string& script, const std::vector<std::string>& rows,
                          const std::string& terms_and_votes) {
        CAPTURE(script);
        Cluster from_script = ExtendedCluster({.voter_count = 3});
        DoAll(from_script, script);
        CHECK(All<ViolationEvent>(from_script).empty());
        for (const Cluster& cluster : {from_script, ClusterOf(Rows(rows))}) {
            std::string text;
            for (const Server& server : cluster.servers()) {
                const HardState& state = server.disk().durable().hard_state;
                CHECK(server.node().current_term() == state.term);
                CHECK(server.node().voted_for() == state.voted_for);
                text += std::to_string(state.term) +
                        (state.voted_for ? PrintServer(*state.voted_for) : "") + " ";
            }
            CHECK(text == terms_and_votes);
        }
    };
    check("given S1 log [1 1]; given S2 log [1 2 2]", {"1 1", "1 2 2", "||"}, "2 2 2 ");
    check("given S1 log [1] role leader", {"1||||leader", "||", "||"}, "1S1 1S1 1S1 ");
    // S1 must not win term 2, which has had a leader.
    check("given S1 term 1 log [1]; given S2 log [1 2]; given S3 term 2 log [1]",
          {"1|1", "1 2", "1|2"}, "1 2S2 2S2 ");
    check("given S1 term 1 log [1]; given S2 log [1 2]; given S3 vote none log [1]",
          {"1|1", "1 2", "1||-"}, "1 2S2 3 ");
    // S1 can only be a deposed leader.
    check("given S1 log [1] role leader; given S2 log [1 2] commit 2; given S3 log [1 2]",
          {"1||||leader", "1 2|||2", "1 2"}, "1S1 2S2 2S2 ");
}

TEST_CASE("given: a reachable table with omitted terms and votes never leads to a violation") {
    for (std::uint64_t seed = 1; seed <= std::max<std::uint64_t>(Scaled(200), 10); ++seed) {
        Cluster original =
            PlainOrExtendedCluster({.voter_count = static_cast<std::uint32_t>(3 + seed % 3)}, seed);
        original.SetRecording(false);
        Do(original, {"set loss 20%", "set client-sessions off", "set client-retry off",
                      seed % 2 == 0 ? "set noop off" : "set noop on"});
        std::mt19937_64 random(seed);
        for (int step = 0; step < 40; ++step) {
            ActAtRandom(original, random);
            original.RunUntil(original.now() + static_cast<Micros>(random() % 30'000));
            std::string script;
            Cluster cluster = WithOmissions(original, random, script);
            // The server with the lowest term is the one that could win a term again.
            const auto term_of = [](const Server& server) { return server.node().current_term(); };
            RunInPartition(cluster, std::ranges::min_element(cluster.servers(), {}, term_of)->id(),
                           random);
            RunInPartition(cluster, cluster.servers()[random() % cluster.servers().size()].id(),
                           random);
            Do(cluster, {"heal", "run 100ms"});
            REQUIRE_MESSAGE(cluster.violations().empty(), "seed ", seed, "\n", script);
        }
    }
}

TEST_CASE("given: a drawing accepts holes and decreasing terms, and never runs") {
    Cluster cluster = ExtendedCluster({.voter_count = 3});
    CHECK(ErrorFrom(cluster, "given S1 term 3 log [1 _ 2]").ends_with("add draw-only"));
    CHECK(ErrorFrom(cluster, "given S1 first 0 draw-only").find("first index") !=
          std::string::npos);
    const std::string line =
        "given S1 term 3 vote none log [3:mov _ 2:\"noop\"] commit 0 draw-only";
    CHECK(Print(std::get<Command>(*ParseLine(line))) == line);
    for (const char* const action :
         {"run 1s", "run until leader S1", "step", "goto 1s", "timeout S2", "set clock auto"}) {
        CAPTURE(std::string(action));
        History history{ExtendedCluster()};
        ScriptRunner runner(std::get<Script>(ParseScript(line + "\n" + action)));
        while (!runner.finished(history) && !runner.problem()) runner.Advance(history, 2 * kSecond);
        REQUIRE(runner.problem().has_value());
        CHECK(runner.problem()->message.english().ends_with(kDrawingCannotRun.english()));
        CHECK(history.Do(std::get<Command>(*ParseLine(action))).error() ==
              LocalizedText(kDrawingCannotRun));
        const EventId last = history.cluster().last_event();
        history.RunUntil(10 * kSecond);
        CHECK(history.cluster().last_event() == last);
    }
}

TEST_CASE("tables: a spare server that the logs make a voter gets a term and a vote too") {
    Cluster cluster;
    const std::string joined = "1:config{S1}->{S1 S2 S3} 1:config{S1 S2 S3}";
    DoAll(cluster, "cluster 1 spare 2; given S1 log [" + joined + " 2:x=1]; given S2 term 1 log [" +
                       joined + "]; timeout S2; run 1s");
    CHECK(cluster.violations().empty());
}

}  // namespace raft::sim::state_table_test
