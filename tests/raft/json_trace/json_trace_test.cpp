// Tests JSON traces: test output, runs, instances, snapshots, messages, faults, and their replay.
//
// tests/app/cli/json_trace_test.sh covers exit statuses and the examples of the guide.
#include <doctest/doctest.h>

#include <algorithm>
#include <random>
#include <string>
#include <variant>
#include <vector>

#include "raft/explain/events/translator.h"
#include "raft/json_trace/trace_reader.h"
#include "raft/json_trace/trace_replay.h"
#include "raft/json_trace/trace_report.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/script/script.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/seeds.h"

namespace raft::json_trace::json_trace_test {

namespace {

// Returns a line of a trace. Single quotes in `keys` stand for double ones.
std::string Json(int ms, std::string keys) {
    std::ranges::replace(keys, '\'', '"');
    return "{\"at\":" + std::to_string(ms) + "e-3," + keys + "}\n";
}

std::string Of(int server, int ms, const std::string& keys) {
    return Json(ms, "'server':" + std::to_string(server) + "," + keys);
}

Trace Read(const std::vector<std::string>& files) {
    TraceReader reader;
    for (const std::string& file : files) {
        reader.BeginFile("out");
        reader.Feed(file);
    }
    return reader.Finish();
}

// Returns the report, without the rules that lack keys.
std::string VerdictOf(const TraceRun& run) {
    const std::string report = RunReport(run, Language::kEnglish);
    return report.substr(0, std::min(report.find("Not checked"), report.find("This only replays")));
}

std::string VerdictOf(const std::string& text) {
    const Trace reading = Read({text});
    REQUIRE(reading.runs.size() == 1);
    return VerdictOf(reading.runs[0]);
}

sim::Cluster Played(const std::string& text) {
    const auto script = sim::ParseScript(ScriptOfJsonTrace(text));
    REQUIRE_MESSAGE(std::holds_alternative<sim::Script>(script), text);
    sim::Cluster cluster = sim::ExtendedCluster();
    for (const auto& line : std::get<sim::Script>(script).lines) {
        if (!line.command.Is<sim::SetBookmark>())
            REQUIRE_MESSAGE(cluster.Do(line.command).ok(), Print(line.command));
    }
    return cluster;
}

// Returns every event of the replay as the window words it, after its time in milliseconds.
std::string StoryOf(const sim::Cluster& cluster) {
    const explain::Translator words(Language::kEnglish, false,
                                    cluster.imported_trace()->ShortNames());
    std::string story;
    for (const sim::Event& event : cluster.events())
        story += std::to_string(event.at / kMillisecond) + " " + words.Describe(event).text + "\n";
    return story;
}

void CheckHas(const std::string& text, const std::string& part) {
    CHECK_MESSAGE(text.find(part) != std::string::npos, "no \"", part, "\" in ", text);
}

constexpr const char* kAllHold = "All five properties hold in this run.\n";
constexpr const char* kSomeIgnored =
    "No violation was found, but some lines of the trace were ignored.\n";

// Returns a line at 1 s, with `fields` as they are.
std::string Own(int server, const std::string& fields) {
    return "{\"at\": 1, \"server\": " + std::to_string(server) + ", " + fields + "}\n";
}

// Of three servers, `leader` leads term 1 from 100 ms on, and has committed one entry.
std::string Healthy(int leader = 0, const std::string& more = "") {
    std::string text;
    for (int server = 0; server < 3; ++server) text += Of(server, 0, more + "'term':0");
    text += Of(leader, 100, more + "'term':1,'role':'leader'");
    for (int server = 0; server < 3; ++server)
        text += Of(server, 110, more + "'term':1,'log':[[1,7]],'commit':1");
    return text;
}

std::string Send(int from, int ms, int id, int to, const std::string& more = "") {
    return Of(from, ms,
              "'send':{'id':" + std::to_string(id) + ",'to':" + std::to_string(to) +
                  ",'type':'AppendEntries'" + more + "}");
}

}  // namespace

TEST_CASE("JSON trace: a test's own failure is quoted, and nothing is said to hold") {
    CHECK(VerdictOf(Healthy() + "PASS\nok  \tlab/raft\t1.0s\n") == kAllHold);
    const std::pair<std::string, std::string> outputs[] = {
        {"--- FAIL: TestA (1s)\n    config.go:5: no agreement\nFAIL\n", "no agreement"},
        {"    config.go:5: no agreement\n--- FAIL: TestA (1s)\n", "no agreement"},
        {"panic: boom\n\ngoroutine 1:\nraft.f()\n\t/lab/raft.go:12 +0x1\n", "raft.go:12"},
        {"12:00:00 apply error: order\nexit status 1\n", "apply error: order"},
        {"WARNING: DATA RACE\n", "DATA RACE"},
        {"{\"at\": 1, \"server\": 0, \"te--- FAIL: TestA\n", "--- FAIL: TestA"},
        {"Traceback (most recent call last):\n  File \"t.py\"\nKeyError: 3\n", "KeyError: 3"},
        {"{\"at\": 1, \"server\": 0, \"term\": 1}panic: boom\n", "panic: boom"},
        {"FAIL", "FAIL"}};
    for (const auto& [output, quoted] : outputs) {
        const std::string verdict = VerdictOf(Healthy() + output);
        CheckHas(verdict, quoted);
        CHECK(verdict.find("hold") == std::string::npos);
        CheckHas(Played(Healthy() + output).imported_trace()->test_failure.english(), quoted);
    }
    std::string cleanup;
    for (int server = 0; server < 3; ++server) cleanup += Of(server, 200, "'fault':'crash'");
    CHECK(Played(Healthy() + cleanup + "--- FAIL: TestA\n").leader() == NodeId{3});
    CheckHas(VerdictOf("=== RUN   TestA\n" + Healthy()), "before the result");
    CheckHas(VerdictOf(Healthy() + Of(0, 200, "'term':-1")), "could not be checked");
    CHECK(Read({Healthy() + "=== RUN   TestB\npanic: boom\n"}).test_failures.size() == 1);
}

TEST_CASE("JSON trace: tests in one stream are separate runs, and a failed one comes first") {
    const std::string first = Healthy(0, "'instance':'a',");
    const std::string second = Healthy(1, "'instance':'b',");
    const std::string late = Of(0, 120, "'instance':'a','term':1,'role':'leader'");
    for (const std::string& text :
         {"=== RUN   TestA\n" + first + "--- PASS: TestA\n=== RUN   TestB\n" + second + late,
          first + "Test (3A): a ...\n  ... Passed -- 3\n" + second + "Test (3A): b ...\n" + late,
          Healthy() + "  ... Passed -- 3\nTest (3A): b ...\n" + Healthy(1),
          Healthy() + Json(0, "'test':'b'") + Healthy(1),
          Healthy() + Of(0, 900, "'term':1") + "--- PASS: TestA\n" + Healthy(1)}) {
        const Trace reading = Read({text + "--- FAIL: TestB\n"});
        REQUIRE_MESSAGE(reading.runs.size() == 2, text);
        CHECK(reading.warnings.size() == (text.ends_with(late) ? 1 : 0));
        CHECK(reading.runs[0].name != reading.runs[1].name);
        CHECK(FindViolations(reading.runs[0]).empty());
        CheckHas(VerdictOf(reading.runs[0]), "--- FAIL: TestB");
        CHECK(VerdictOf(reading.runs[1]) == kAllHold);
    }
    const Trace merged = Read({Healthy() + Healthy(1)});
    CheckHas(merged.warnings.at(0).english(), "line 8: a term decreases");
    CheckHas(VerdictOf(merged.runs.at(0)), "The trace itself may be at fault");
}

TEST_CASE("JSON trace: a killed instance that keeps printing causes no violation") {
    const std::string ghost = "'term':1,'role':'leader','log':[[1,7],[1,8]]";
    CHECK(VerdictOf(Healthy(0, "'instance':1,") + Of(0, 200, "'instance':2,'term':1") +
                    Of(1, 300, "'term':2,'role':'leader','log':[[1,7],[2,9]],'commit':2") +
                    Of(0, 400, "'instance':1,'commit':2," + ghost)) == kSomeIgnored);
    const std::string crashed = Healthy() + Of(0, 200, "'fault':'crash'") + Of(0, 210, ghost);
    CHECK_FALSE(Played(crashed).server(NodeId{3}).up());
    const sim::Cluster restarted = Played(crashed + Of(0, 300, "'fault':'restart'"));
    CHECK(restarted.server(NodeId{3}).up());
    CHECK(restarted.server(NodeId{3}).node().log().last_index() == 1);
    CHECK(restarted.server(NodeId{3}).node().commit_index() == 0);
}

TEST_CASE("JSON trace: a commitIndex beyond every log is reported, and the run does not pass") {
    const std::string text = Healthy() + Of(0, 200, "'log':[[1,7]],'commit':5");
    CheckHas(VerdictOf(text), "a part of the trace could not be checked");
    CheckHas(Read({text}).runs.at(0).caveats.at(0).english(), "no log ever reaches");
}

TEST_CASE("JSON trace: a run with ignored lines does not pass, and a warning names the first") {
    const std::string rival = "'term':1,'role':'leader'";
    const std::string named = Healthy(0, "'instance':1,");
    const std::pair<std::string, const char*> cases[] = {
        {Healthy() + Of(1, 200, "'fault':'crash'") + Of(1, 900, rival) + Of(1, 910, "'commit':1"),
         "line 9: this server has crashed"},
        {named + Of(1, 200, "'instance':2") + Of(1, 300, "'instance':1," + rival),
         "line 9: this \"instance\" was replaced"},
        {"{\"server\":1,\"term\":1,\"log\":[[1,8]]}\n" + Healthy(), "line 1: a trace begins"},
        {Healthy() + Json(200, "'node':1," + rival), "line 8: this line needs \"server\""},
        {Healthy() + Of(1, 200, "'state':'leader'"), "line 8: no key of this line"},
        {Healthy() + "{\"at\":0.2,\"ser\n", "line 8: this is not a complete"}};
    for (const auto& [text, warning] : cases) {
        CheckHas(Read({text}).warnings.at(0).english(), warning);
        CheckHas(VerdictOf(text), "No violation was found, but");
        CheckHas(VerdictOf(text + Json(950, "'verdict':'pass'")), "was ignored");
        CHECK(Played(text).imported_trace()->is_incomplete);
    }
    CHECK_FALSE(Played(Healthy()).imported_trace()->is_incomplete);
    // A second test that uses the same values of "instance" has no line left.
    CheckHas(Read({named + "=== RUN   TestB\n" + named}).warnings.at(0).english(),
             "(7 lines were ignored)");
    CheckHas(VerdictOf(named + Of(1, 200, "'instance':2") +
                       Of(1, 300, "'instance':1,'verdict':'fail','text':'late'")),
             "The test failed");
}

TEST_CASE("JSON trace: incremental logs and snapshots give the whole logs") {
    const std::string leader = Of(0, 200, "'from':2,'log':[[1,8],[1,9]]") +
                               Of(0, 300, "'snapshot':2,'log':[[1,9]]") +
                               Of(0, 310, "'from':4,'log':[[1,10]]");
    const std::string follower = Of(1, 320, "'snapshot':2") +
                                 Of(1, 330, "'from':3,'log':[[1,9],[1,10]]") +
                                 Of(1, 340, "'from':4,'log':[]");
    const sim::Cluster cluster = Played(Healthy() + leader + follower);
    CHECK(cluster.violations().empty());
    CHECK(cluster.server(NodeId{3}).node().log().last_index() == 4);
    CHECK(cluster.server(NodeId{1}).node().log().last_index() == 3);
    CHECK(cluster.server(NodeId{1}).node().log().base() == EntryId{1, 2});
    CHECK(cluster.imported_trace()->uncompacted_nodes[0].log().At(2).label()->text == "8");
    CheckHas(StoryOf(cluster), "320 S1 now had a snapshot up to index 2.");
    CHECK(StoryOf(cluster).find("320 S1 changed") == std::string::npos);
    // A server may restart from an older snapshot, and a snapshot hides no violation.
    const sim::Cluster older =
        Played(Healthy() + leader + Of(0, 400, "'fault':'restart','snapshot':1,'log':[[1,8]]"));
    CHECK(older.server(NodeId{3}).node().log().first_index() == 2);
    const sim::Cluster without =
        Played(Healthy() + leader + Of(0, 400, "'fault':'restart','log':[[1,7]],'commit':0"));
    CHECK(without.server(NodeId{3}).node().log().first_index() == 1);
    CHECK(without.server(NodeId{3}).node().commit_index() == 0);
    CHECK(Played(Healthy() + leader + Of(2, 400, "'from':2,'log':[[1,5]]")).violations().size() ==
          1);
    // The snapshot is read before the entries that it covers.
    const Trace apart =
        Read({Of(1, 0, "'term':1") + follower,
              Of(0, 100, "'term':1,'role':'leader','log':[[1,7]],'commit':1") + leader});
    CHECK(VerdictOf(apart.runs.at(0)) == kAllHold);
    for (const char* const gap : {"'snapshot':50000", "'from':3,'log':[1]"}) {
        CheckHas(VerdictOf(Healthy() + Of(1, 200, gap)), "could not be checked");
        CHECK_FALSE(Played(Healthy() + Of(1, 200, gap)).imported_trace()->has_logs);
    }
}

TEST_CASE("JSON trace: the meaning of role numbers is inferred, in any order") {
    std::string roles = "012";
    do {
        const auto role = [&](std::size_t which) { return "'role':" + roles.substr(which, 1); };
        const std::string text = Of(0, 0, "'term':0," + role(0)) + Of(0, 1, "'term':1," + role(1)) +
                                 Of(1, 2, "'term':1," + role(1)) + Of(0, 3, role(2));
        CheckHas(VerdictOf(text), "Election Safety holds");
        CheckHas(VerdictOf(text + Of(1, 4, role(2))), "S1 and S0 were both elected");
        CheckHas(Read({text}).warnings.at(0).english(), roles.substr(2) + " = leader");
    } while (std::next_permutation(roles.begin(), roles.end()));
}

TEST_CASE("JSON trace: different commands at one index are a violation, even without logs") {
    const std::string text =
        Of(0, 1, "'apply':1,'command':101") + Of(1, 2, "'apply':1,'command':101");
    CheckHas(VerdictOf(text), "State Machine Safety holds");
    const std::string wrong = text + Of(2, 3, "'apply':1,'command':102");
    CheckHas(VerdictOf(wrong), "S2 applied 102 at index 1, where S0 applied 101 (out:3)");
    CHECK(Played(wrong).violations().at(0).property == Property::kStateMachineSafety);
}

TEST_CASE("JSON trace: the replay has messages and faults, with the trace's numbers and times") {
    const sim::Cluster cluster = Played(
        Healthy().substr(Healthy().find("{\"at\":100")) +
        Send(0, 200, 7, 1, ",'entries':2,'fields':'{Term:1}'") + Json(205, "'receive':7") +
        Json(208, "'receive':7") + Of(1, 209, "'apply':1,'command':7") +
        Json(300, "'fault':'partition','groups':[[1,2]]") + Send(0, 310, 8, 2) +
        Json(315, "'lost':8") + Json(400, "'fault':'heal'") + Of(2, 410, "'fault':'disconnect'") +
        Of(1, 420, "'send':{'id':9,'to':0,'type':'RequestVote','term':2}"));
    const std::string story = StoryOf(cluster);
    for (const char* const part :
         {"100 S0 won the election for term 1", "205 S1 received AppendEntries #",
          "(term 1) from S0: {Term:1}.", "208 S1 received AppendEntries #",
          "209 S1 applied 7 at index 1.", "300 S0 was disconnected",
          "from S0 to S2 was lost: the link was cut.", "400 S0 was connected",
          "420 S1 started an election for term 2."})
        CheckHas(story, part);
    CHECK(cluster.network().size() == 1);
    CHECK(cluster.network().cut_links().size() == 4);
    CHECK(cluster.imported_trace()->servers.at(0).last_applied == 1);
}

TEST_CASE("JSON trace: the replay shows the result of a reply, if the trace has it") {
    const auto story = [](const std::string& keys) {
        return StoryOf(Played(Healthy() + Of(1, 200, "'send':{'id':1,'to':0," + keys + "}")));
    };
    CheckHas(story("'type':'AppendEntriesReply','ok':false"), ": term=1 success=false");
    CheckHas(story("'type':'PreVoteReply','ok':true,'fields':'x'"), ": x voteGranted=true");
    CheckHas(story("'type':'AppendEntries','entries':2"), ": term=1 entries=2");
    CHECK(story("'type':'RequestVoteReply'").find("ranted") == std::string::npos);
}

TEST_CASE("JSON trace: the replay shows a change of the members") {
    const std::string start = Json(0, "'members':[1,2]") + Healthy();
    const auto voters = [](const sim::Cluster& cluster) {
        return cluster.server(NodeId{2}).node().configuration().voters;
    };
    CHECK(voters(Played(start)) == std::vector{NodeId{1}, NodeId{2}});
    const sim::Cluster cluster = Played(start + Json(300, "'members':[0,1]"));
    CheckHas(StoryOf(cluster), "300 S2 was no longer a member.\n300 S0 became a member.");
    CHECK(voters(cluster) == std::vector{NodeId{1}, NodeId{3}});
    CHECK(cluster.leader() == NodeId{3});
    CHECK(cluster.server(NodeId{3}).node().commit_index() == 1);
}

TEST_CASE("JSON trace: a server that has not joined is in no partition, and names are kept") {
    const std::string partition = Json(300, "'fault':'partition','groups':[[0],[1,2]]");
    for (const std::string& text :
         {Healthy() + partition + Of(3, 900, "'term':1"),
          Json(0, "'members':[0,1,2]") + Healthy() + Of(3, 200, "'term':0") + partition}) {
        const sim::Cluster cluster = Played(text);
        CheckHas(StoryOf(cluster), "S0 was disconnected from all others");
        CHECK(cluster.network().cut_links().size() == 6);
    }
    CheckHas(StoryOf(Played(Json(5, "'server':'ash','term':1,'role':'leader'"))), "ash won");
}

TEST_CASE("JSON trace: each safety property is checked, with the line number") {
    const std::string good =
        Own(1, R"("term": 1, "role": "leader", "log": [[1, "a"], [1, "b"]], "commit": 1)") +
        Own(3, R"("term": 1, "snapshot": 1, "log": [[1, "b"]], "commit": 1)");
    CHECK(!Read({good}).HasFailure());
    const std::pair<Property, std::string> wrong[] = {
        {Property::kElectionSafety, Own(2, R"("term": 1, "role": "leader")")},
        {Property::kLeaderAppendOnly, Own(1, R"("log": [[1, "a"]])")},
        {Property::kLogMatching, Own(2, R"("term": 1, "log": [[1, "c"]])")},
        {Property::kLeaderCompleteness, Own(2, R"("term": 2, "role": "leader")")},
        {Property::kStateMachineSafety, Own(3, R"("term": 2, "log": [[2, "c"]])")}};
    for (const auto& [property, line] : wrong) {
        const Trace reading = Read({good + line});
        const auto failures = reading.runs.at(0).failures;
        REQUIRE(failures.size() == 1);
        CHECK(failures[0].violated_property == property);
        CHECK(failures[0].trace_event.line_number == 3);
        CHECK(Played(good + line).violations().at(0).property == property);
    }
    CHECK(Read({good + Own(1, R"("term": -1)")}).warnings.at(0).english() ==
          "out: line 3: \"term\" must be a non-negative integer below 10^12");
}

TEST_CASE("JSON trace: invalid or deeply nested JSON is reported with its line") {
    const auto problem = [](const std::string& line) {
        const Trace result = Read({Own(1, R"("term": 1, "role": "leader")") + line});
        return result.warnings.empty() ? "" : result.warnings[0].english();
    };
    CHECK(problem(R"(node_test.go:7: {"server": 2, "at": 1.2e-05, "term": 1, "note": {}} (ok))") ==
          "");
    for (const char* fields : {R"("role": leader)", R"("log": [1, 2)"})
        CHECK(problem(Own(2, fields)).starts_with("out: line 2: this is not a complete, valid"));
    const std::string deep = std::string(400'000, '[') + std::string(400'000, ']');
    CHECK(problem(Own(2, "\"vote\": " + deep + ", \"term\": 1")) ==
          "out: line 2: this JSON object is nested more than 64 levels deep");
}

TEST_CASE("JSON trace: equal commands are equal however their JSON is spelled") {
    const std::string trace = Own(1, R"("term": 1, "log": [[1, {"a": 1, "b": "x"}]])") +
                              Own(2, R"("term": 1, "log": [[1, {"b":"\u0078","a":1}]])");
    CHECK(Read({trace}).runs.at(0).failures.empty());
}

TEST_CASE("JSON trace: a line may be split between reads") {
    const std::string text = Healthy() + Of(1, 200, "'term':1,'role':'leader'");
    TraceReader reader;
    reader.BeginFile("out");
    for (const char c : text) reader.Feed(std::string(1, c));
    const std::string verdict = VerdictOf(reader.Finish().runs.at(0));
    CheckHas(verdict, "(out:8)");
    CHECK(verdict == VerdictOf(text));
}

TEST_CASE("JSON trace: a verdict replaces the checks") {
    const std::string guessed = Healthy() + Of(1, 200, "'term':2,'role':'leader','log':[]");
    CHECK(Played(guessed).violations().size() == 1);
    const sim::Cluster panicked = Played(guessed + Json(300, "'verdict':'fail','text':'a panic'"));
    CHECK(panicked.violations().empty());
    CHECK(panicked.imported_trace()->test_failure.english() == "a panic");
    const std::string judged =
        guessed + Of(2, 300, "'verdict':'fail','property':'Log Matching','text':'Odd.'");
    REQUIRE(Played(judged).violations().size() == 1);
    CHECK(Played(judged).violations()[0].server == NodeId{2});
    CHECK(VerdictOf(judged) == "Log Matching is violated: Odd (out:9).\n");
}

TEST_CASE("JSON trace: an endless run takes bounded memory, and its failure is still reported") {
    TraceReader reader;
    reader.BeginFile("out");
    reader.Feed(Healthy());
    for (int i = 0; i < static_cast<int>(RunBuilder::kMessagesMax) + 10; ++i)
        reader.Feed(Send(0, 200 + i, i, 1));
    const std::string note = Json(40'000, "'note':'" + std::string(900, 'x') + "'");
    for (std::size_t i = 0; i < RunBuilder::kEventsMax / 9; ++i) reader.Feed(note);
    reader.Feed("--- FAIL: TestA\n");
    const Trace reading = reader.Finish();
    const TraceRun& run = reading.runs.at(0);
    CHECK(run.messages.size() == RunBuilder::kMessagesMax);
    CHECK(run.notes.size() <= RunBuilder::kEventsMax / 10);
    CHECK_FALSE(run.is_complete);
    CHECK(run.failures.size() == 1);
}

TEST_CASE("JSON trace: random lines give a report and a script that runs") {
    const std::string keys[] = {
        "'term':#",
        "'role':'leader'",
        "'role':'candidate'",
        "'role':'down'",
        "'role':#",
        "'vote':#",
        "'vote':null",
        "'log':[[1,#],[2,'a b']]",
        "'from':#,'log':[1]",
        "'snapshot':#",
        "'commit':#",
        "'apply':#,'command':#",
        "'restore':#",
        "'instance':#",
        "'fault':'crash'",
        "'fault':'restart'",
        "'fault':'disconnect'",
        "'fault':'connect'",
        "'receive':#",
        "'members':[#,#]",
        "'from':#,'snapshot':#,'log':[0,#,1]",
        "'lost':#",
        "'fault':'partition','groups':[[#,#],[#,'']]",
        "'note':'\\u0007\\n#'",
        "'send':{'id':#,'to':#,'type':'AppendEntries','entries':#,'fields':{'a':'\\\\'}}",
        "'send':{'id':#,'to':#,'type':'RequestVote','term':#}"};
    for (std::uint32_t seed = 0; seed < Scaled(300); ++seed) {
        std::mt19937 rng(seed);
        std::string text = Of(0, 0, "'term':0");
        for (int ms = 100; ms < 500; ms += 10) {
            std::string line = keys[rng() % std::size(keys)] + "," + keys[rng() % std::size(keys)];
            for (char& c : line) c = c == '#' ? static_cast<char>('0' + rng() % 4) : c;
            text += Of(static_cast<int>(rng() % 3), ms - static_cast<int>(rng() % 30), line);
        }
        const Trace reading = Read({text});
        const TraceRun& trace = reading.runs.at(0);
        CHECK_FALSE(VerdictOf(trace).empty());
        const sim::Cluster played = Played(text);
        CHECK((played.violations().empty() && played.test_failure().empty()) ==
              trace.failures.empty());
    }
}

TEST_CASE("json trace: the report names a rule that may be broken, and claims no property") {
    const std::string text = Json(0, "'members':[0,1,2]") +
                             Of(0, 1, "'term':1,'role':'leader','vote':0,'log':[],'commit':0") +
                             Of(1, 1, "'term':1,'log':[]") + Of(2, 1, "'term':1,'log':[]");
    CHECK(VerdictOf(text) == "All five properties hold in this run.\n");
    CheckHas(RunReport(Read({text}).runs[0], Language::kEnglish),
             "only replays what your test did");
    CHECK(VerdictOf(text + Of(0, 2, "'log':[1],'commit':1")) ==
          "No violation was proven. The rule “commit only with a majority” may be broken; see the "
          "warning.\n");
}

TEST_CASE("json trace: a message of an unknown type is skipped, and the rest of its line counts") {
    const Trace trace = Read({Of(1, 1, "'term':1,'role':'leader'") +
                              Of(2, 2, "'term':1,'send':{'id':1,'to':1,'type':'MsgProp'}") +
                              Of(1, 3, "'receive':1")});
    CHECK_FALSE(trace.has_unchecked_input);
    CHECK(trace.runs.at(0).messages.empty());
    CHECK(trace.runs.at(0).events.back().event_kind == TraceEventKind::kFollows);
    REQUIRE(trace.warnings.size() == 1);
    CheckHas(trace.warnings[0].english(), "the type \"MsgProp\" is unknown");
}

}  // namespace raft::json_trace::json_trace_test
