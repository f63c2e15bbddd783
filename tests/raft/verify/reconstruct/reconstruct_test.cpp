// Tests `reconstruct` on textbook examples, and against three sources of reachable states: the
// fuzzer, the model checker, and an enumeration of all histories of a few terms.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "raft/base/random.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/history/script_runner.h"
#include "raft/verify/fuzz/fuzzer.h"
#include "raft/verify/model_check/witness.h"
#include "raft/verify/reconstruct/reconstruction.h"
#include "raft/verify/reconstruct/state_table.h"
#include "tests/raft/sim/helpers.h"
#include "tests/seeds.h"

namespace raft::sim::reconstruct_test {

namespace {

using verify::Reconstruction;
using Answer = Reconstruction::Answer;
using State = std::vector<GivenServer>;
using Terms = std::vector<Term>;

// Each element holds the fields of one `given` command, for S1, S2 and so on.
State Given(const std::vector<std::string>& servers) {
    State state;
    for (const std::string& fields : servers) {
        const std::string line = "given S" + std::to_string(state.size() + 1) + " " + fields;
        state.push_back(*std::get<Command>(*ParseLine(line)).As<SetInitialState>());
    }
    return state;
}

State WithLogs(const std::vector<Terms>& logs) {
    State state;
    for (const Terms& log : logs) {
        state.push_back({NodeId{static_cast<std::uint32_t>(state.size() + 1)}});
        for (const Term term : log) state.back().log.push_back({term});
    }
    return state;
}

std::string TextOf(const State& state) {
    std::string text;
    for (const GivenServer& given : state) text += Print(SetInitialState{given}) + "\n";
    return text;
}

Answer AnswerFor(const State& state) {
    Reconstruction job(state);
    job.Finish();
    return job.answer();
}

std::string ReportFor(const State& state) {
    Reconstruction job(state);
    job.Finish();
    return job.Report(Language::kEnglish);
}

// Runs the story, and compares its end with `goal` without the help of the code under test.
void CheckEventsOf(const State& goal) {
    Reconstruction job(goal);
    job.Finish();
    INFO(TextOf(goal), job.Report(Language::kEnglish));
    REQUIRE(job.answer() == Answer::kReachable);
    Cluster cluster;
    const Script script = std::get<Script>(ParseScript(job.history().script()));
    // The first cluster only draws the goal.
    int cluster_count = 0;
    for (const Script::Line& line : script.lines) {
        cluster_count += line.command.Is<MakeCluster>() ? 1 : 0;
        for (const char* const forbidden : {"given", "edit", "inject", "wipe", "break"})
            CHECK_FALSE((cluster_count > 1 && line.text.starts_with(forbidden)));
        REQUIRE(cluster.Do(line.command).ok());
    }
    CHECK(cluster_count == 2);
    CHECK(cluster.violations().empty());
    for (const GivenServer& given : goal) {
        const Node& node = cluster.server(given.server).node();
        REQUIRE(node.log().last_index() == given.last_index());
        for (Index index = given.first_index; index <= given.last_index(); ++index)
            CHECK(node.log().TermAt(index) == given.At(index)->term);
        if (given.has_term()) CHECK(node.current_term() == given.term);
        if (given.has_vote()) CHECK(node.voted_for() == given.vote);
        if (given.has_commit()) CHECK(node.commit_index() == given.commit);
        if (given.has_role()) CHECK(node.role() == given.role);
    }
}

const std::map<std::string, std::vector<std::string>> kTextbookStates{
    {"Figure 7",
     {"term 8 log [1 1 1 4 4 5 5 6 6 6] role leader", "log [1 1 1 4 4 5 5 6 6]", "log [1 1 1 4]",
      "log [1 1 1 4 4 5 5 6 6 6 6]", "log [1 1 1 4 4 5 5 6 6 6 7 7]", "log [1 1 1 4 4 4 4]",
      "log [1 1 1 2 2 2 3 3 3 3 3]"}},
    {"Figure 8 (a)", {"log [1 2] role leader", "log [1 2]", "log [1]", "log [1]", "log [1]"}},
    {"Figure 8 (b)", {"log [1 2]", "log [1 2]", "log [1]", "log [1]", "log [1 3] role leader"}},
    {"Figure 8 (c)", {"log [1 2 4] role leader", "log [1 2]", "log [1 2]", "log [1]", "log [1 3]"}},
    {"Figure 8 (d)", {"log [1 3]", "log [1 3]", "log [1 3]", "log [1 3]", "log [1 3] role leader"}},
    {"Figure 8 (e)",
     {"log [1 2 4] commit 3 role leader", "log [1 2 4]", "log [1 2 4]", "log [1]", "log [1 3]"}},
    {"MIT",
     {"term 6 vote S3 first 10 log [3] commit 9", "term 6 vote S3 first 10 log [3 3 4] commit 9",
      "term 6 vote S3 first 10 log [3 3 5 6] commit 9 role leader"}}};

// Returns the distinct states of one fuzzer run, up to its first snapshot or membership change,
// while they have at most 12 entries in a log and 8 terms.
std::vector<State> StatesOfFuzzerRun(std::uint64_t seed) {
    const auto server_count = static_cast<std::uint32_t>(3 + seed % 5);
    const verify::FuzzResult run = verify::RunFuzzer(seed, {.server_count = server_count});
    const auto is_out_of_range = [](const GivenServer& given) {
        return given.term > 8 || given.snapshot > 0 || given.log.size() > 12 ||
               std::ranges::any_of(given.log, &Entry::configuration);
    };
    Cluster cluster;
    cluster.SetRecording(false);
    std::vector<State> states;
    for (const verify::TimedCommand& timed : run.script.commands) {
        while (cluster.NextDue().value_or(timed.at + 1) <= timed.at) {
            cluster.StepEvent();
            State state = verify::StatesOf(cluster);
            if (std::ranges::any_of(state, is_out_of_range)) return states;
            if (states.empty() || state != states.back()) states.push_back(std::move(state));
        }
        cluster.RunUntil(timed.at);
        cluster.Do(timed.command);
    }
    return states;
}

// Odd seeds give the last state of their run, which has the longest history.
std::optional<State> SampleOfFuzzerRun(std::uint64_t seed) {
    const std::vector<State> states = StatesOfFuzzerRun(seed);
    if (states.empty()) return std::nullopt;
    return seed % 2 == 1 ? states.back() : Rng(seed).Pick(states);
}

// Adds the tables that can result when `leader` has the log `sent`, and the servers from `server`
// on receive any part of it.
void AddReplications(std::vector<Terms>& logs, std::size_t leader, const Terms& sent,
                     std::size_t server, std::set<std::vector<Terms>>& tables) {
    if (server == logs.size()) {
        std::vector<Terms> sorted = logs;
        std::ranges::sort(sorted);
        tables.insert(std::move(sorted));
        return;
    }
    const Terms old = logs[server];
    AddReplications(logs, leader, sent, server + 1, tables);
    for (auto end = std::ranges::mismatch(sent, old).in1; end != sent.end();) {
        logs[server].assign(sent.begin(), ++end);
        AddReplications(logs, leader, sent, server + 1, tables);
    }
    logs[server] = old;
}

// Returns the sorted logs after every history of `term_count` terms in which no log exceeds
// `length_max`. Unlike the search, it lists each table and each entry.
std::set<std::vector<Terms>> EnumerateTables(std::size_t server_count, Term term_count,
                                             std::size_t length_max) {
    const auto last = [](const Terms& log) {
        return EntryId{log.empty() ? 0 : log.back(), log.size()};
    };
    std::set<std::vector<Terms>> tables{std::vector<Terms>(server_count)};
    for (Term term = 1; term <= term_count; ++term) {
        for (std::vector<Terms> logs : std::set(tables)) {
            for (std::size_t leader = 0; leader < server_count; ++leader) {
                const auto votes = std::ranges::count_if(
                    logs, [&](const Terms& log) { return last(log) <= last(logs[leader]); });
                if (static_cast<std::size_t>(votes) <= server_count / 2) continue;
                Terms sent = logs[leader];
                sent.resize(length_max, term);
                AddReplications(logs, leader, sent, 0, tables);
            }
        }
    }
    return tables;
}

const std::vector<Terms> kShortLogs{{},     {1},    {2},    {3},    {1, 1},
                                    {1, 2}, {1, 3}, {2, 2}, {2, 3}, {3, 3}};

}  // namespace

TEST_CASE("reconstruct: Figure 7, Figure 8 and MIT's repair example are reachable") {
    for (const auto& [name, servers] : kTextbookStates) CheckEventsOf(Given(servers));
}

TEST_CASE("reconstruct: a history has the unusual steps that its state needs, and no others") {
    const std::pair<std::vector<std::string>, const char*> cases[] = {
        {{"log [2]", "log [2]", "log [3]"}, "wins term 4"},
        {{"term 5 log [1]", "log [1]", "log [1]"}, "until it has reached term 4"},
        {{"term 1 vote S1 log []", "term 1 log [1]", "term 0"}, "before it has written entry 1"},
        {{"term 1 vote S1", "term 1 vote none", "term 0"}, "rejects its pre-vote"},
        {{"term 2 log [1] commit 1 role leader", "term 2 log [1] commit 0", "term 0"},
         "CheckQuorum"}};
    const std::string ordinary = ReportFor(Given({"log [1 1 2]", "log [1 1 2]", "log [1]"}));
    for (const auto& [servers, step] : cases) {
        CheckEventsOf(Given(servers));
        CHECK(ReportFor(Given(servers)).find(step) != std::string::npos);
        CHECK(ordinary.find(step) == std::string::npos);
    }
    CHECK(ordinary.find("crash") == std::string::npos);
    CHECK(ReportFor(Given({"log [1] commit 1", "log [1 2]", "log [1]"})).find("crash") ==
          std::string::npos);
    const std::string figure_7 = ReportFor(Given(kTextbookStates.at("Figure 7")));
    CHECK(figure_7.find("It is refused by S5, whose last entry has a later term. It is refused by "
                        "S4, whose log ends in the same term but is longer.") != std::string::npos);
    CHECK(ReportFor(Given({"log [1:k=7 1:-k]"})).find("put k 7 to S1\ndelete k to S1") !=
          std::string::npos);
}

TEST_CASE("reconstruct: an unreachable state has a reason and marked cells") {
    const std::pair<std::vector<std::string>, const char*> cases[] = {
        {{"log [1]", "log [2]", "log [3]"},
         "Term 3 begins at index 1 on S3, so its leader was elected with an empty log"},
        {{"log [1]", "log [2]", "log [3]"},
         "(entry 1 of S1, entry 1 of S2), and would refuse. That leaves 1 of the 2 votes needed."},
        {{"log [1 3]", "log [2 3]", "log []"}, "Log Matching"},
        {{"term 2 log [1] commit 1", "log [1 3]", "log [1 3]", "log [1 3]", "log [2]"},
         "There is no such entry"},
        {{"term 3 log [2]", "term 3 log [2]", "term 3 log [3]"}, "a leader of a term after 3"},
        {{"term 1 vote none", "term 1 vote none", "term 0"}, "No server has done so in term 1"},
        {{"term 2 vote S2 log [1]", "term 2 log []", "log [1]"}, "whose log is less up-to-date"},
        {{"term 2 vote S2 log [1]", "term 2 log []", "log [1]"},
         "Marked: S1 log 1, S1 term, S1 vote\n"}};
    for (const auto& [servers, reason] : cases) {
        Reconstruction job(Given(servers));
        job.Finish();
        INFO(job.Report(Language::kEnglish));
        REQUIRE(job.answer() == Answer::kUnreachable);
        CHECK(job.Report(Language::kEnglish).find(reason) != std::string::npos);
        CHECK_FALSE(job.reasons().front().places.empty());
        CheckChinese(job.reasons().front().explanation);
    }
}

TEST_CASE("reconstruct: a limit, an unsupported state or a cancellation gives no verdict") {
    CHECK(ReportFor(Given({"log [1 500]"})).starts_with("# Unknown. The search is limited"));
    CHECK(ReportFor(Given({"log [1] snapshot 1"})).find("not supported") != std::string::npos);
    CHECK(ReportFor(Given({"log [1:config{S1}]"})).find("not supported") != std::string::npos);
    CHECK(ReportFor(Given({"term 1 vote S99"})).find("not supported") != std::string::npos);
    Reconstruction job(Given(kTextbookStates.at("Figure 7")));
    CHECK_FALSE(job.done());
    CHECK(job.progress() < 1);
    job.Cancel();
    CHECK(job.answer_text().english() == "Unknown. The search was canceled.");
    CHECK(job.history().script().empty());
    CHECK(job.entries().fates.empty());
}

TEST_CASE("reconstruct: every small table gets the answer that an enumeration gives") {
    const auto reachable = EnumerateTables(3, 6, 3);
    for (std::size_t number = 0; number < 1000; ++number) {
        std::vector<Terms> logs{kShortLogs[number % 10], kShortLogs[number / 10 % 10],
                                kShortLogs[number / 100]};
        const State state = WithLogs(logs);
        std::ranges::sort(logs);
        const Answer expected =
            reachable.contains(logs) ? Answer::kReachable : Answer::kUnreachable;
        CHECK_MESSAGE(AnswerFor(state) == expected, TextOf(state));
    }
}

TEST_CASE("reconstruct: the states of fuzzer runs are reconstructed, and never unreachable") {
    const std::uint64_t count = std::max<std::uint64_t>(Scaled(200), 20);
    std::uint64_t reconstructed = 0;
    for (std::uint64_t seed = 1, sampled = 0; sampled < count; ++seed) {
        const std::optional<State> state = SampleOfFuzzerRun(seed);
        if (!state) continue;
        sampled += 1;
        const Answer answer = AnswerFor(*state);
        CHECK_MESSAGE(answer != Answer::kUnreachable, "seed ", seed, "\n", TextOf(*state));
        if (answer != Answer::kReachable) continue;
        reconstructed += 1;
        if (sampled % 10 == 0) CheckEventsOf(*state);
    }
    CHECK(reconstructed * 100 >= count * 95);
}

TEST_CASE("reconstruct: no state that the model checker reaches is unreachable") {
    const verify::Bounds bounds{
        .max_new_terms = 2, .max_commands = 2, .max_crashes = 1, .max_messages_in_flight = 2};
    Cluster cluster;
    Do(cluster, {"cluster 3"});
    const Cluster start =
        std::get<verify::PreparedCluster>(verify::PrepareForSearch(cluster, bounds)).cluster;
    verify::Explorer explorer(start, bounds, {}, 1U << 30U);
    while (explorer.Work(8) == verify::Explorer::Status::kSearching) continue;
    const std::uint64_t stride = explorer.state_count() / std::max<std::uint64_t>(Scaled(2000), 50);
    std::set<std::string> seen;
    for (std::uint64_t number = 0; number < explorer.state_count(); number += stride + 1) {
        const auto trace = explorer.TraceTo(static_cast<std::uint32_t>(number));
        const State state = verify::StatesOf(
            verify::ReplayMoves(start, explorer.state_space(), trace, false).value().final_cluster);
        if (seen.insert(TextOf(state)).second)
            CHECK_MESSAGE(AnswerFor(state) != Answer::kUnreachable, TextOf(state));
    }
    CHECK(seen.size() > 30);
}

}  // namespace raft::sim::reconstruct_test
