// Tests the judge of challenges, and its proofs that a table is out of reach.
#include <doctest/doctest.h>

#include <random>
#include <string>
#include <variant>

#include "raft/base/text.h"
#include "raft/course/challenges/challenge_judge.h"
#include "raft/explain/facts/split_votes.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/history/script_runner.h"

namespace raft::course {
namespace {

using State = Standing::State;

constexpr const char* kThreeServers = "cluster 3; hold election timers; ";

sim::Script ScriptOf(const std::string& lines) {
    auto parsed = sim::ParseScript(ReplaceAll(lines, ";", "\n"));
    if (const auto* error = std::get_if<sim::SyntaxError>(&parsed)) FAIL(error->error.english());
    return std::get<sim::Script>(parsed);
}

sim::Command CommandOf(std::string_view line) {
    return std::get<sim::Command>(*sim::ParseLine(line));
}

// A run of a challenge. The lines of both are separated by ";".
struct Attempt {
    explicit Attempt(const std::string& lines)
        : challenge(std::make_shared<const Challenge>(*ReadChallenge(ScriptOf(lines)))) {
        sim::ScriptRunner runner(challenge->start);
        while (!runner.finished(history)) runner.RunSlice(history);
        REQUIRE_FALSE(runner.problem());
    }

    const Standing& After(std::string_view lines) {
        for (const std::string_view line : SplitAt(lines, ';')) {
            CAPTURE(line);
            REQUIRE(history.Do(CommandOf(line)).ok());
        }
        return judge.Judge(history);
    }

    std::shared_ptr<const Challenge> challenge;
    ChallengeJudge judge{challenge};
    sim::History history{};
};

Attempt AttemptAt(const std::string& condition) {
    return Attempt(kThreeServers + ("goal \"Go.\" until " + condition));
}

// Returns a command that a challenge with the proofs may allow. It may fail.
std::string RandomLine(std::mt19937& random, const sim::Cluster& cluster) {
    const auto any_server = [&] {
        return "S" + std::to_string(1 + random() % cluster.servers().size());
    };
    const std::string server = any_server();
    const std::string other = any_server();
    // Stale leaders matter most, so writes go to any server that believes it leads.
    std::string leader = server;
    for (const sim::Server& one : cluster.servers()) {
        if (one.up() && one.node().role() == Role::kLeader && (leader == server || random() % 2))
            leader = PrintServer(one.id());
    }
    const auto in_flight = cluster.network().InFlight();
    const std::string message =
        "#" + std::to_string(in_flight.empty() ? 1 : in_flight[random() % in_flight.size()]->id);
    const std::string lines[] = {"timeout " + server,
                                 "timeout " + server,
                                 "timeout " + server,
                                 "put x 1 to " + leader + " at-once",
                                 "put x 2 to " + leader + " as C2 at-once",
                                 "put x 3 to " + leader + " as C3",
                                 "crash " + leader,
                                 "restart " + server,
                                 "restart " + server,
                                 "isolate " + leader,
                                 "cut " + server + " " + other,
                                 "cut " + leader + " " + other,
                                 "heal",
                                 "heal",
                                 "drop " + message,
                                 "delay " + message + " 60ms",
                                 "delay " + message + " 200ms",
                                 "duplicate " + message,
                                 "deliver " + message,
                                 "heartbeat " + leader,
                                 "hold " + leader + " -> " + other,
                                 "release",
                                 "step stage"};
    return lines[random() % std::size(lines)];
}

// Plays the random run with this seed, and calls `visit` at each of its moments.
template <class Visit>
sim::Cluster PlayAtRandom(std::uint32_t seed, const Visit& visit) {
    std::mt19937 random(seed);
    sim::Cluster cluster({.voter_count = 3 + seed % 3}, seed);
    if (seed % 8 != 0) REQUIRE(cluster.Do(CommandOf("hold election timers")).ok());
    for (auto actions = 5 + random() % 70; actions > 0; --actions) {
        const auto parsed = sim::ParseLine(RandomLine(random, cluster));
        if (const auto* command = std::get_if<sim::Command>(&*parsed)) (void)cluster.Do(*command);
        visit(cluster);
        for (auto steps = random() % 3 == 0 ? 0 : random() % 16; steps > 0; --steps) {
            cluster.ClearEvents();
            cluster.StepEvent();
            visit(cluster);
        }
        cluster.ClearEvents();
    }
    cluster.StepEvent();  // It may be in the middle of an input.
    visit(cluster);
    return cluster;
}

GoalTable LogsOf(const sim::Cluster& cluster) {
    GoalTable table;
    for (const sim::Server& server : cluster.servers()) {
        table.push_back({.kind = sim::Predicate::Kind::kLog, .server = server.id()});
        for (Index index = 1; index <= server.node().log().last_index(); ++index)
            table.back().log.push_back({server.node().log().At(index).term});
    }
    return table;
}

}  // namespace

TEST_CASE("challenges: the logs in which a random run ends are never out of reach") {
    int diverged_count = 0;
    for (std::uint32_t seed = 1; seed <= 2000; ++seed) {
        const GoalTable table = LogsOf(PlayAtRandom(seed, [](const sim::Cluster&) {}));
        std::string false_alarm;
        PlayAtRandom(seed, [&](const sim::Cluster& cluster) {
            if (const auto found = ProveOutOfReach(cluster, table))
                false_alarm = found->reason.english();
        });
        CAPTURE(seed);
        CHECK(false_alarm == "");
        diverged_count += table[0].log != table[1].log ? 1 : 0;
    }
    CHECK(diverged_count > 500);
}

TEST_CASE("challenges: each proof says why the table is out of reach") {
    const auto reason = [](const std::string& table, const std::string& actions) {
        Attempt attempt = AttemptAt(table);
        CHECK(attempt.After("timeout S1; run 50ms").state == State::kOpen);
        return ReplaceAll(attempt.After(actions).dead_end.reason.english(), "Out of reach. ", "");
    };
    const std::string write = "put x 1 to S1 at-once; ";
    CHECK(reason("log S2 [2]", write + "run 100ms") ==
          "The committed entry at index 1 has term 1, but the goal needs term 2.");
    CHECK(reason("log S1 [1] and log S2 [1]", write + "run 100ms; " + write + "run 1ms") == "");
    CHECK(reason("commit 2; goal \"Next.\" until log S1 [1]", write + write + "run 100ms") ==
          "S1 holds the committed entry at index 2, and will never delete it.");
    CHECK(reason("log S1 [1]", "crash S1") ==
          "No server has an entry of term 1 at index 1, and no leader of that term can still "
          "write one.");
    CHECK(reason("log S1 [] and term 2", "isolate S1; " + write + "run 1ms")
              .starts_with("S1 has an entry at index 1, where the goal has none."));
}

TEST_CASE("challenges: a stale leader can still overwrite a committed entry on a follower") {
    Attempt attempt("cluster 5; hold election timers; goal \"Go.\" until log S2 [2] and commit 0");
    // S1 and S2 have an entry of term 1, and S5 one of term 2. S1 commits its own in term 3.
    attempt.After(
        "timeout S1; run 50ms; partition {S1 S2} {S3 S4 S5}; put x 1 to S1 at-once; run 50ms; "
        "timeout S5; run 50ms; isolate S5; put x 2 to S5 as C2 at-once; "
        "partition {S1 S3 S4} {S2} {S5}; run 100ms; timeout S1; run 50ms; "
        "put x 3 to S1 as C3 at-once; run 200ms; expect S1 commit 2 and log S2 [1]");
    CHECK(attempt.After("partition {S1 S3 S4} {S2 S5}; run 200ms").state == State::kSolved);
}

TEST_CASE("challenges: the proofs are off wherever their assumptions may fail") {
    const auto state_of = [](const std::string& start, const std::string& allowed) {
        return Attempt(start + "; hold election timers; goal \"Go.\" until log S2 [9] allows " +
                       "timeout put " + allowed)
            .After("timeout S1; run 50ms; put x 1 to S1; run 200ms")
            .state;
    };
    CHECK(state_of("cluster 3", "crash") == State::kLost);
    for (const char* allowed : {"snapshot", "add", "remove", "change", "edit", "wipe", "break",
                                "set", "disk", "inject", "given"})
        CHECK_MESSAGE(state_of("cluster 3", allowed) == State::kOpen, std::string(allowed));
    for (const char* start : {"cluster 3; break vote-for-all", "cluster 3; set snapshot-every 50",
                              "cluster 3; given S3 term 1", "cluster 3 extended"})
        CHECK_MESSAGE(state_of(start, "crash") == State::kOpen, std::string(start));
}

TEST_CASE("challenges: a table counts only if it lasts, and a goal that was met stays met") {
    Attempt attempt(kThreeServers + std::string("goal \"A.\" until log S1 [1] and log S2 []; "
                                                "goal \"B.\" until log S2 [1]"));
    const Standing written = attempt.After("timeout S1; run 50ms; put x 1 to S1 at-once");
    CHECK(written.met_goal_count == 0);
    CHECK(written.shortfall.english() == "the logs would change if time passed");
    CHECK(attempt.After("isolate S1").met_goal_count == 1);
    CHECK(attempt.After("heal; run 200ms; put x 2 to S1; run 200ms").state == State::kSolved);
    CHECK(attempt.After("goto 51ms").met_goal_count == 1);
    CHECK(attempt.After("goto 10ms").met_goal_count == 0);
    // Only the path to the cursor counts.
    CHECK(attempt.After("crash S3; run 1s").met_goal_count == 0);
    CHECK(attempt.After("switch main; goto end").action_count == 4);
}

TEST_CASE("challenges: a row is the whole log, also where snapshots are allowed") {
    Attempt attempt = AttemptAt("log S1 [] and S1 commit 1 allows timeout put snapshot");
    CHECK(attempt
              .After("timeout S1; run 50ms; put x 1 to S1; run 100ms; snapshot S1; run 50ms; "
                     "expect log S1 []")
              .state == State::kOpen);
}

TEST_CASE("challenges: the mistake is the last action before which waiting was safe") {
    Attempt attempt = AttemptAt("log S1 [1] and log S2 [2]");
    CHECK(attempt
              .After("timeout S1; run 50ms; put x 1 to S1 at-once; crash S3; run 100ms; "
                     "restart S3")
              .state == State::kLost);
    CHECK(Print(attempt.judge.FindMistake(attempt.history)->command) == "put x 1 to S1 at-once");

    Attempt failed = AttemptAt("leader S2; fail leader S1 says \"Not S1.\"");
    CHECK(failed.After("timeout S1; crash S3; run 50ms").dead_end.reason.english() == "Not S1.");
    CHECK(Print(failed.judge.FindMistake(failed.history)->command) == "timeout S1");
}

TEST_CASE("challenges: a judge that has followed a run agrees with a new one") {
    for (std::uint32_t seed = 1; seed <= 120; ++seed) {
        CAPTURE(seed);
        std::mt19937 random(seed);
        // The last two can hold between two inputs, or in the middle of one.
        const char* const goals[] = {"log S1 [1]; goal \"B.\" until answered", "log S2 [1 2]",
                                     "waiting 5ms", "S1 term 1 and not S1 voted S1 and idle"};
        Attempt attempt = AttemptAt(goals[seed % std::size(goals)]);
        for (int i = 0; i < 60; ++i) {
            const char* const moves[] = {"run 3ms",      "run 40ms", "step 3",
                                         "step stage 2", "back 9",   "goto end"};
            const auto parsed =
                sim::ParseLine(random() % 2 == 0 ? moves[random() % std::size(moves)]
                                                 : RandomLine(random, attempt.history.cluster()));
            const auto* command = std::get_if<sim::Command>(&*parsed);
            if (command == nullptr || !attempt.judge.WhyRefused(*command, attempt.history).empty())
                continue;
            (void)attempt.history.Do(*command);
            const Standing followed = attempt.judge.Judge(attempt.history);
            const Standing fresh = ChallengeJudge(attempt.challenge).Judge(attempt.history);
            CHECK(followed.state == fresh.state);
            CHECK(followed.met_goal_count == fresh.met_goal_count);
            CHECK(followed.action_count == fresh.action_count);
        }
    }
}

TEST_CASE("challenges: a goal is not met between two inputs, where marking would not look") {
    Attempt attempt = AttemptAt("waiting 25ms");
    CHECK(attempt.After("timeout S1; run 100ms; put x 1 to S1; run 26ms; expect waiting 25ms")
              .state == State::kOpen);
}

TEST_CASE("challenges: a start that fails is reported") {
    ChallengeJudge judge(std::make_shared<const Challenge>(
        *ReadChallenge(ScriptOf("restart S1; goal \"Go.\" until leader"))));
    sim::History history;
    CHECK(judge.Judge(history).dead_end.reason.english().starts_with(
        "This challenge cannot be played: line 1"));
}

TEST_CASE("challenges: no action is accepted before the end of the start") {
    Attempt attempt("cluster 3; timeout S1; run 50ms; goal \"Go.\" until leader S2");
    CHECK(attempt.judge.WhyRefused(CommandOf("crash S1"), attempt.history).empty());
    CHECK(attempt.After("goto 10ms").state == State::kOtherStart);
    CHECK_FALSE(attempt.judge.WhyRefused(CommandOf("crash S1"), attempt.history).empty());
    CHECK(attempt.judge.WhyRefused(CommandOf("goto end"), attempt.history).empty());
}

TEST_CASE("challenges: a script with a misplaced line is refused") {
    const auto error_of = [](const std::string& lines) {
        const auto parsed = sim::ParseScript(ReplaceAll(lines, ";", "\n"));
        const auto* error = std::get_if<sim::SyntaxError>(&parsed);
        return error != nullptr ? error->error.english() : "";
    };
    const std::string goal = "goal \"Go.\" until leader";
    CHECK(error_of(goal + "; hint \"So.\"; " + goal + " allows put; done") == "");
    CHECK(error_of(goal + "; timeout S1").find("line 2, column 1: only goal") == 0);
    CHECK(error_of("hint \"So.\"; " + goal).ends_with("must follow a goal"));
    CHECK(error_of("at 1s crash S1; " + goal).ends_with("cannot be a part of a challenge"));
    CHECK(error_of(goal + " allows write").ends_with("\"write\" after allows is not a command"));
    CHECK(error_of(goal + " allows put; " + goal + " allows crash").ends_with("one goal only"));
}

TEST_CASE("split vote: it holds in no term that is won, and once a caption has told one") {
    const sim::Predicate split_vote{.kind = sim::Predicate::Kind::kSplitVote};
    const sim::Predicate idle{.kind = sim::Predicate::Kind::kIdle};
    int told_count = 0;
    for (std::uint32_t seed = 1; seed <= 300; ++seed) {
        CAPTURE(seed);
        std::mt19937 random(seed);
        sim::Cluster cluster({.voter_count = 3 + seed % 4}, seed);
        REQUIRE(cluster.Do(CommandOf("hold election timers")).ok());
        if (seed % 3 == 0) REQUIRE(cluster.Do(CommandOf("crash S3")).ok());
        for (const sim::Server& server : cluster.servers()) {
            if (random() % 2 == 0)
                (void)cluster.Do(CommandOf("timeout " + PrintServer(server.id())));
        }
        bool has_held = false;
        while (cluster.now() < sim::kSecond && cluster.StepEvent())
            has_held = has_held || cluster.Holds(split_vote);
        explain::SplitVoteDetector detector;
        bool is_told = false;
        for (const sim::Event& event : cluster.events())
            is_told = !detector.Add(event).empty() || is_told;
        CHECK_FALSE((has_held && cluster.leader()));
        if (is_told) CHECK((has_held && cluster.Holds(idle)));
        told_count += is_told ? 1 : 0;
    }
    CHECK(told_count > 50);
}

}  // namespace raft::course
