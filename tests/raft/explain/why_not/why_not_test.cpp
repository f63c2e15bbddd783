// Tests that `why not` makes no false statement, in random states and in examples.
//
// why_not_claims.h has the check for each kind of statement. RAFTARIUM_SEEDS sets the number of
// random states, and RAFTARIUM_FIRST_SEED the seed of the first. A failure is printed as a script.
#include "raft/explain/why_not/why_not.h"

#include <doctest/doctest.h>

#include <cstdlib>
#include <map>

#include "raft/sim/commands/why_not_command.h"
#include "tests/raft/explain/random_runs.h"
#include "tests/raft/explain/why_not/why_not_claims.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/seeds.h"

namespace raft::explain::why_not_test {

namespace {

Goal GoalOf(const std::string& text) {
    return std::get<Command>(*ParseLine("why not " + text)).As<AskWhyNot>()->goal;
}

std::string AnswerText(const Cluster& cluster, const Goal& goal) {
    return FormatWhyNotResult(ExplainWhyNot(cluster, goal), Language::kEnglish);
}

Cluster WithLeader(const std::vector<std::string_view>& lines) {
    Cluster cluster = ExtendedCluster();
    Do(cluster, {"timeout S1", "run until leader S1", "run until commit 1"});
    Do(cluster, lines);
    return cluster;
}

// Whether `answer` names it if the server in question is down or will crash, or must vote and has a
// faulty disk.
bool NamesFaultsOfSubject(const Cluster& cluster, const Goal& goal, const std::string& answer) {
    const auto says = [&](const std::string& part) {
        return answer.find(part) != std::string::npos;
    };
    if (goal.server == NodeId{} || goal.kind == Goal::Kind::kMember || cluster.imported_trace() ||
        says("it will take another"))
        return true;
    const Server& server = cluster.server(goal.server);
    const std::string name = PrintServer(goal.server);
    if (!server.up()) return says(name + " is down") || says(name + " cannot start,");
    const bool must_vote = goal.kind == Goal::Kind::kVote && server.node().leading() == nullptr;
    if (must_vote && server.disk().condition() != DiskFault::kOk && !says(name + "'s disk"))
        return false;
    return server.armed_crash_stage().value_or(Stage::kPersist) == Stage::kPersist ||
           says(name + " will crash");
}

bool HasShortfall(const WhyNotResult& result, const Precondition& precondition) {
    return !precondition.shortfall.empty() &&
           result.answer.english().starts_with(precondition.shortfall.english());
}

// Whether `obstacle`, if it is a server's reaction to another, is one that can take place now.
bool IsInForce(const Cluster& cluster, const Obstacle& obstacle) {
    using enum Obstacle::Kind;
    const bool is_reaction =
        obstacle.kind == kRefuses || obstacle.kind == kFollows || obstacle.kind == kNewerTerm;
    return !is_reaction || cluster.imported_trace() ||
           (Runs(cluster, obstacle.server) && Runs(cluster, obstacle.other_server) &&
            !cluster.network().IsCut(obstacle.other_server, obstacle.server));
}

// Whether the short answer counts the votes for a server that is down or paused.
bool CountsForStoppedServer(const Cluster& cluster, const WhyNotResult& result) {
    return std::ranges::any_of(cluster.servers(), [&](const Server& server) {
        const std::string words = PrintServer(server.id()) + " can count only";
        return !Runs(cluster, server.id()) && result.answer.english().starts_with(words);
    });
}

// Asks questions, and checks every sentence of the answers.
struct Examiner {
    std::vector<ClaimKind> kinds = AllClaimKinds();
    std::map<std::string, std::uint64_t> count_by_pattern{};
    std::uint64_t answer_count = 0;
    std::uint64_t claim_count = 0;

    // Returns why `text` is not a true claim; empty if it is one.
    std::string Check(Claim claim, const LocalizedText& text) {
        const std::string sentence = text.english();
        for (const ClaimKind& kind : kinds) {
            claim.values.clear();
            if (!MatchPattern(kind.pattern, sentence, claim.values)) continue;
            count_by_pattern[kind.pattern] += 1;
            claim_count += 1;
            return kind.holds(claim) ? "" : "FALSE: " + sentence + "\n";
        }
        return "NO CHECK FOR: " + sentence + "\n";
    }

    // Returns how the short answer disagrees with its details, or with what the run does next.
    std::string CheckAnswer(const Claim& claim, const WhyNotResult& result) {
        const bool promises_goal =
            result.answer.english().find("it will take") != std::string::npos;
        const bool needs_election =
            result.answer.english().find("an election,") != std::string::npos;
        bool is_in_details = false;
        for (const Precondition& precondition : result.preconditions) {
            is_in_details |= HasShortfall(result, precondition);
            for (const Obstacle& obstacle : precondition.obstacles) {
                const bool is_answer = result.answer.english().starts_with(obstacle.text.english());
                is_in_details |= is_answer;
                if (is_answer && !IsInForce(claim.cluster(), obstacle))
                    return "ANOTHER OBSTACLE COMES FIRST\n";
                // Only an election gets around a fault that the details call an obstacle.
                if (promises_goal && !needs_election && obstacle.kind <= Obstacle::Kind::kHeld)
                    return "THE ANSWER CONTRADICTS: " + obstacle.text.english() + "\n";
            }
        }
        std::string errors = is_in_details ? "" : Check(claim, result.answer);
        if (CountsForStoppedServer(claim.cluster(), result)) errors += "THE SERVER IS STOPPED\n";
        if (!promises_goal && !claim.cluster().imported_trace() && claim.Reached(Waited(claim)))
            errors += "THE OBSTACLE DOES NOT LAST\n";
        return errors;
    }

    // Returns the answer as it is printed.
    std::string Ask(Run& run, const Goal& goal) {
        const WhyNotResult result = ExplainWhyNot(run.cluster(), goal, &run.history);
        if (!result.status.ok()) return "";
        INFO(run.script << Print(AskWhyNot{goal}));
        answer_count += 1;
        const Claim claim{run, goal};
        std::string errors;
        for (const Precondition& precondition : result.preconditions) {
            errors += Check({run, goal, &precondition}, precondition.text);
            for (const Obstacle& obstacle : precondition.obstacles)
                errors += Check({run, goal, &precondition, &obstacle}, obstacle.text);
            if (HasShortfall(result, precondition))
                errors += Check({run, goal, &precondition}, precondition.shortfall);
        }
        if (!result.goal_reached) errors += CheckAnswer(claim, result);
        if (result.goal_reached != claim.Reached(run.Copy())) errors += "FALSE: whether it holds\n";
        std::string text = FormatWhyNotResult(result, Language::kEnglish);
        if (!result.goal_reached && !NamesFaultsOfSubject(run.cluster(), goal, text))
            errors += "A FAULT IS NOT NAMED\n";
        if (!errors.empty()) FAIL_CHECK(errors << text);
        return text;
    }
};

// A server of an exercise, whose log is a list of terms.
struct TextbookServer {
    std::vector<int> log{};
    int term = 0;
    int vote = 0;
    std::size_t commit = 0;
    std::string role = "follower";
};

// Holds an election, after which the winner appends entries and replicates some of them.
void PlayTerm(std::vector<TextbookServer>& servers, int term, Rng& random) {
    const auto last = [](const TextbookServer& one) {
        return std::pair(one.log.empty() ? 0 : one.log.back(), one.log.size());
    };
    const std::size_t number = random.Below(servers.size());
    TextbookServer& leader = servers[number];
    std::size_t votes = 0;
    for (TextbookServer& one : servers) {
        if (&one != &leader && random.OneIn(4)) continue;
        const bool grants = last(one) <= last(leader);
        one = {one.log, term, grants ? static_cast<int>(number) + 1 : 0, one.commit};
        votes += grants ? 1 : 0;
    }
    leader.role = 2 * votes > servers.size() && !random.OneIn(5) ? "leader" : "candidate";
    if (leader.role != "leader") return;
    leader.log.resize(leader.log.size() + random.Below(4), term);
    std::vector<std::size_t> stored;
    for (TextbookServer& one : servers) {
        std::size_t count =
            &one == &leader ? leader.log.size() : random.Below(leader.log.size() + 3);
        count = one.term == term ? std::min(count, leader.log.size()) : 0;
        const std::vector<int> prefix(leader.log.begin(),
                                      leader.log.begin() + static_cast<std::ptrdiff_t>(count));
        if (std::ranges::mismatch(prefix, one.log).in1 != prefix.end()) one.log = prefix;
        stored.push_back(count);
    }
    std::ranges::sort(stored);
    const std::size_t index = stored[(servers.size() - 1) / 2];
    if (index > 0 && leader.log[index - 1] == term && random.OneIn(2)) leader.commit = index;
}

// Types in a state like those of Figures 7 and 8, with `given` or as an imported trace.
void MakeTextbookState(Run& run, Rng& random) {
    std::vector<TextbookServer> servers(random.Pick(std::array<std::size_t, 5>{3, 4, 5, 5, 7}));
    const auto last_term = random.In(1, 8);
    for (int term = 1; term <= last_term; ++term) PlayTerm(servers, term, random);
    const bool is_trace = random.OneIn(5);
    run.Type("cluster " + std::to_string(servers.size()) + (is_trace ? "; recorded logs" : ""));
    if (!is_trace && random.OneIn(2)) run.Type(random.Pick(kSettings));
    const bool has_roles = random.OneIn(2);
    for (std::size_t i = 0; i < servers.size(); ++i) {
        const TextbookServer& one = servers[i];
        const std::string role = has_roles ? one.role : "follower";
        std::string line = (is_trace ? "seen S" : "given S") + std::to_string(i + 1) +
                           (is_trace ? " " : " role ") + role + " term " + std::to_string(one.term);
        if (one.vote != 0) line += " vote S" + std::to_string(one.vote);
        line += is_trace ? " log 1 [" : " log [";
        for (const int term : one.log) line += std::to_string(term) + " ";
        line += "] commit " + std::to_string(one.commit);
        if (!is_trace && random.OneIn(4)) line += " snapshot " + std::to_string(one.commit);
        CHECK_MESSAGE(run.Type(line), line);
    }
    if (!is_trace) Disturb(run, random, random.In(-2, 2));
}

// Asks one question of each kind.
void AskEverything(Examiner& examiner, Run& run, Rng& random) {
    std::vector<std::string> questions{"leader",     "S# leader", "stable",      "S# vote S#",
                                       "S# vote S#", "S# member", "answered C1", "answered C2"};
    for (const std::string verb : {" commit ", " commit ", " applied "}) {
        const Node& node =
            run.cluster().servers()[random.Below(run.cluster().servers().size())].node();
        const Index index = random.OneIn(2) ? node.log().last_index() : node.commit_index();
        questions.push_back(
            PrintServer(node.id()) + verb +
            std::to_string(std::max(index + random.Below(3), node.commit_index() + 1) -
                           random.Below(2)));
    }
    for (const std::string& question : questions)
        examiner.Ask(run, GoalOf(FillIn(question, run, random)));
}

void ExamineRandomStates(Examiner& examiner, std::uint64_t first_seed, std::uint64_t count) {
    for (std::uint64_t seed = first_seed; seed < first_seed + count; ++seed) {
        INFO("seed " << seed);
        Rng random(seed);
        Run run;
        std::array{MakeRandomRun, MakeTextbookState, MakeRandomRun, MakeFuzzerRun}[seed % 4](
            run, random);
        AskEverything(examiner, run, random);
    }
}

// The checked answer after a script. Unless it creates a cluster, S1 is the leader of three.
std::string AnswerAfter(const std::string& script, const std::string& goal) {
    Run run;
    if (!script.starts_with("cluster"))
        REQUIRE(run.Type(
            "cluster 3 spare 1 extended; timeout S1; run until leader S1; run until commit 1"));
    REQUIRE(run.Type(script));
    return Examiner().Ask(run, GoalOf(goal));
}

struct Example {
    std::string script;
    const char* goal;
    std::vector<const char*> says;
    std::vector<const char*> omits{};
};

void CheckExamples(const std::vector<Example>& examples) {
    for (const Example& example : examples) {
        INFO(example.script << "; why not " << std::string(example.goal));
        const std::string told = AnswerAfter(example.script, example.goal);
        for (const std::string part : example.says)
            CHECK_MESSAGE(told.find(part) != std::string::npos, part << " is not in\n" << told);
        for (const std::string part : example.omits)
            CHECK_MESSAGE(told.find(part) == std::string::npos, part << " is in\n" << told);
    }
}

}  // namespace

TEST_CASE("why not: a new leader defers a read until it has committed an entry of its term") {
    const auto gives_rule = [](const std::vector<std::string_view>& lines) {
        const std::string answer = AnswerText(WithLeader(lines), GoalOf("answered C1"));
        return answer.find("from its own term before it serves a read") != std::string::npos;
    };
    CHECK(gives_rule({"run 50ms", "crash S1", "hold AppendEntries", "timeout S2",
                      "run until leader S2", "get x from S2", "run 40ms"}));
    CHECK_FALSE(gives_rule({"isolate S1", "get x from S1", "run 40ms"}));
}

TEST_CASE("why not: a precondition follows a changed rule") {
    const std::array<std::string, 3> cases[] = {
        {"commit-unanimously; crash S5; put x 1", "S1 commit 2",
         "[ ] 5 of {S1 S2 S3 S4 S5} must acknowledge index 2; so far: {S1 S2 S3 S4}.\n      - S5 "
         "is down"},
        {"commit-unanimously; crash S5", "S1 commit 2", "[ ] S1 must be able to reach 5 of"},
        {"commit-alone; isolate S1", "S1 commit 2", "[x] S1 must be able to reach 1 of"},
        {"elect-unanimously; crash S1", "leader",
         "from 5 of {S1 S2 S3 S4 S5}.\n      - S1 is down"},
        {"no-self-vote; crash S1; crash S2", "S3 leader",
         "from 3 of {S1 S2 S4 S5}.\n      - S1 is down"},
        {"ask-a-majority; crash S1", "S5 leader", "from 3 of {S1 S2 S5}.\n      - S1 is down"},
        {"first-server-campaigns; crash S1", "S2 leader", "?\nThe changed rule: Only the voter"},
        {"first-server-campaigns; crash S1", "leader", "The changed rule: Only the voter"},
        {"stop-at-old-term; run 100ms; crash S1; restart S1; timeout S1", "S1 commit 2",
         "[ ] S1 must then advance"},
        {"ignore-leader-commit; put x 1", "S2 commit 2", "Followers ignore leaderCommit."}};
    for (const auto& [script, goal, expected] : cases) {
        Cluster cluster = WithLeader({});
        DoAll(cluster, "break " + script + "; run 100ms");
        const std::string answer = AnswerText(cluster, GoalOf(goal));
        const bool is_told = answer.find(expected) != std::string::npos;
        CHECK_MESSAGE(is_told, answer);
        CHECK_MESSAGE(answer.find(" majority") == std::string::npos, answer);
    }
}

TEST_CASE("why not: a changed rule of elections is blamed only where it blocks") {
    const std::array<std::string, 4> cases[] = {
        {"cluster 3; break candidate-waits; timeout S1", "S1 leader", "[x] S1 must start",
         "changed rule"},
        {"cluster 3; break candidate-waits; timeout S1", "leader", "these can: {S1", "Bug"},
        {"cluster 3; break candidate-waits; timeout S1; timeout S2; timeout S3; run 1s",
         "S1 leader", "already voted for S2", "[ ] S1 must start"},
        {"cluster 3; break candidate-waits; isolate S1; timeout S1; run 50ms; heal", "S1 leader",
         " voted for S1", "can win"},
        {"cluster 3; break candidate-waits; timeout S1; pause S1; run 50ms", "S1 leader",
         "S1 is paused", "Bug"},
        {"cluster 3; break candidate-waits; timeout S1; pause S2; pause S3; run 50ms", "S1 leader",
         "S2 is paused", "waits"},
        {"cluster 3; break candidate-waits; timeout S1; isolate S2; pause S3; run 50ms",
         "S1 leader", "S3 is paused", "waits"},
        {"cluster 3; break candidate-waits; break no-self-vote; timeout S1; pause S3; run 50ms",
         "S1 leader", "changed rule", "S2 is paused"},
        {"cluster 3; break commit-unanimously; timeout S1; run 100ms; pause S3; put x 1; run 50ms",
         "S1 commit 1", "needs 3 of {S1 S2 S3}. The changed rule", "S2 is paused"},
        {"cluster 3; break candidate-waits; isolate S1; timeout S1; run 50ms; heal; pause S1",
         "S1 leader", "waits for its votes forever", "can win"},
        {"cluster 3; break no-self-vote; crash S1; run 3s", "leader",
         "can count only on the votes of {S3}", "Bug"},
        {"cluster 3; break strictly-longer-log", "S1 leader", "require a strictly longer log",
         "up-to-date"},
        {"cluster 3; break strictly-longer-log", "S1 leader", "the votes of {S1},",
         "S1 would deny"},
        {"cluster 3; break longer-log-wins; given S1 term 2 log [2]; given S2 term 2 log [1 1]",
         "S2 vote S1", "index 1). The changed rule", "up-to-date"},
        {"cluster 3; break last-term-and-length; given S1 term 2 log [2]; given S2 term 2 log [1 "
         "1]",
         "S2 vote S1", "index 1). The changed rule", "up-to-date"},
        {"cluster 3; break last-term-only; given S2 term 1 log [1 1]; given S1 term 1 log [1]",
         "S2 vote S1", "S2 would vote", "up-to-date"},
        {"cluster 5; break ask-a-majority; timeout S1", "S5 vote S1", "[ ] Its RequestVote",
         "would vote"},
        {"cluster 5; break ask-a-majority; timeout S1", "S3 vote S1", "[x] Its RequestVote", "Bug"},
        {"cluster 3; break elect-unanimously; timeout S1; run 100ms; crash S3", "stable",
         "must remain leader", "Bug"},
        {"cluster 3; break no-self-vote; break ask-a-majority", "S1 leader", "2 of {S1 S2 S3}",
         "with its log"},
        {"cluster 1; break no-self-vote", "S1 leader", "not count its own vote", "{}"},
        {"cluster 3; break elect-unanimously; recorded logs; seen S1 candidate term 1 vote S1; "
         "seen S2 follower term 1 vote S1",
         "S1 leader", "[ ] 3 of", "No Raft rule"},
        {"cluster 3; break equal-timeouts; timeout S1; timeout S2; timeout S3; run 2s", "leader",
         "the same election timeout", "150ms..300ms"},
        {"cluster 3 extended; set checkquorum on; break check-quorum-without-self; timeout S1; run "
         "100ms; crash S3",
         "stable", "its followers alone", "[x] S1 must be able"},
        {"cluster 2; set noop on; set membership single; break removed-never-campaigns; timeout "
         "S1; run 200ms; isolate S2; remove S1; run 20ms; crash S1; restart S1; heal",
         "leader", "removed-never-campaigns", "none can reach"}};
    for (const auto& [script, goal, said, omitted] : cases) {
        Cluster cluster;
        DoAll(cluster, script);
        const std::string answer = AnswerText(cluster, GoalOf(goal));
        const bool is_right =
            answer.find(said) != std::string::npos && answer.find(omitted) == std::string::npos;
        CHECK_MESSAGE(is_right, answer);
    }
}

TEST_CASE("why not: every statement about a random state is true") {
    const char* const first_seed = std::getenv("RAFTARIUM_FIRST_SEED");
    const std::uint64_t count = SeedsFromEnvironment().value_or(200);
    Examiner examiner;
    ExamineRandomStates(examiner, first_seed == nullptr ? 1 : std::stoull(first_seed), count);
    std::string unseen;
    for (const ClaimKind& kind : examiner.kinds) {
        if (!examiner.count_by_pattern.contains(kind.pattern))
            unseen += std::string("\n  ") + kind.pattern;
    }
    MESSAGE(count << " states, " << examiner.answer_count << " answers, " << examiner.claim_count
                  << " statements of " << examiner.count_by_pattern.size() << " out of "
                  << examiner.kinds.size() << " kinds"
                  << (count < 1000 ? "" : "; not seen:" + unseen));
    if (count >= 100) CHECK(2 * examiner.count_by_pattern.size() > examiner.kinds.size());
}

TEST_CASE("why not: the answer says whether a server can win, and with whose votes") {
    const std::string figure_7 =
        "cluster 7 extended; given S1 term 7 log [1 1 1 4 4 5 5 6 6 6]; "
        "given S2 term 6 log [1 1 1 4 4 5 5 6 6]; given S3 term 4 log [1 1 1 4]; "
        "given S4 term 6 log [1 1 1 4 4 5 5 6 6 6 6]; "
        "given S5 term 7 log [1 1 1 4 4 5 5 6 6 6 7 7]; given S6 term 4 log [1 1 1 4 4 4 4]; "
        "given S7 term 3 log [1 1 1 2 2 2 3 3 3 3 3]";
    CheckExamples({
        {figure_7, "S7 leader", {"?\nS7 can count only on the votes of {S7}, and needs 4"}},
        {figure_7, "S2 leader", {"the servers {S2 S3 S6 S7} could elect it"}},
        {figure_7, "leader", {"these can: {S1 S2 S4 S5}."}},
        {"crash S3; put x 1; run 100ms; restart S3; crash S1; timeout S3",
         "leader",
         {"these can: {S2}."}},
        {figure_7, "S4 vote S1", {"?\nS4 would deny its vote: its log ends at (term 6, index 11)"}},
        {"crash S1; crash S2", "S3 leader", {"?\nS3 can count only on the votes of {S3},"}},
    });
}

TEST_CASE("why not: a server that has the role of leader need not be able to lead") {
    const char* const kAlone = "?\nThe leader S1 can count only on {S1}, and needs 2";
    for (const char* const goal : {"leader", "S1 leader", "stable"}) {
        CheckExamples({
            {"partition {S1} {S2} {S3}; run 5s", goal, {kAlone}},
            {"run 5s; crash S2; pause S3", goal, {kAlone}},
            {"cut S2 -> S1; cut S3 -> S1; run 5s", goal, {kAlone}},
            {"hold AppendEntriesReply; run 5s", goal, {"?\nMessages between S1 and S2 are held."}},
            {"set loss 100%; run 5s", goal, {"?\nThe link S1 – S2 loses 100%"}},
        });
    }
}

TEST_CASE("why not: a stopped server is no possible voter") {
    CheckExamples({
        {"crash S3", "S2 leader", {"?\nS2 follows S1"}, {"from {S1 S2 S3}"}},
        {"crash S3; crash S1", "S2 leader", {"votes of {S2},"}},
        {"crash S1; timeout S2; crash S3", "S3 vote S2", {"?\nS3 is down"}, {"would"}},
    });
}

TEST_CASE("why not: the short answer is the obstacle that lasts") {
    CheckExamples({
        {"cluster 3; timeout S1; run 50ms; isolate S1; put x 1 to S1; run 600ms; heal; run 200ms",
         "answered C1",
         {"?\nS1 accepted the request in term 1, but has been deposed"},
         {"log ends"}},
        {"run 100ms; isolate S3; put x 1 no-session; run 100ms",
         "S3 commit 2",
         {"?\nThe link S1 – S3 is cut"}},
        {"run 100ms", "S4 member", {"?\nS1 has no pending change that makes S4 a voter."}},
        {"crash S1", "S2 commit 9", {"?\nNo log has an entry at index 9."}},
        {"run 100ms; pause S1; run 1s; crash S3", "leader", {}, {"To act as leader"}},
        {"set checkquorum on; run 100ms; crash S1", "leader", {"could elect it"}, {"would deny"}},
        {"cluster 3 spare 1; timeout S1; run 50ms; add S4", "S4 member", {"it will take another"}},
        {"timer S2 160ms; timer S3 290ms; crash S1",
         "S3 leader",
         {"become the obstacle: S3 follows S2"}},
        {"isolate S1; run 5s; crash S2; crash S3", "stable", {"?\nNo server can reach a majority"}},
        {"cluster 4; timeout S1; run 50ms; crash S3; crash S4", "leader", {"such as S2"}},
        {"run 100ms", "S3 vote S2", {"?\nS2 follows S1"}},
        {"crash S1", "leader", {"?\nIf no action intervenes, it will take an election"}},
    });
}

TEST_CASE("why not: a held timer is not said to expire") {
    CheckExamples({
        {"hold timers; crash S1; run 1s", "leader", {"election timer is held."}, {"expires in"}},
        {"hold timers; put x 1 no-session; run 1s",
         "S2 commit 2",
         {"S1's heartbeat timer is held."}},
    });
}

TEST_CASE("why not: what cannot prevent the goal is not blamed") {
    CheckExamples({
        {"break ignore-heartbeats on S3; crash S3; crash S1", "leader", {}, {"Bug"}},
        {"break ignore-heartbeats on S3", "S1 commit 99", {}, {"Bug"}},
        {"break ignore-heartbeats", "stable", {"?\nBug ignore-heartbeats is injected into all"}},
        {"crash S3", "S3 leader", {"S3 is down"}, {"could elect it"}},
        {"clock S3 4; crash S3", "stable", {}, {"clock"}},
        {"put x 1 no-session; run until S1 commit 2; heartbeat S1; crash S1",
         "S2 commit 2",
         {"it will take another "},
         {"must be a leader"}},
        {"pause S1", "S1 leader", {"S1 is paused"}, {"must start an election"}},
        {"cluster 3 extended; set prevote on; partition {S1} {S2} {S3}; run 2s; heal",
         "leader",
         {"elections or pre-votes"}},
    });
}

TEST_CASE("why not: a server's own short election timeout is named") {
    const char* const kNamed = "S3's own election timeout is at most 10ms";
    CheckExamples({
        {"timer S3 10ms; run 3s", "stable", {kNamed}},
        {"timer S3 10ms; run 3s", "S1 commit 999", {kNamed}},
        {"timer S3 40ms; clock S3 4; run 3s", "stable", {kNamed}},
        {"timer S3 100ms; run 1s", "stable", {}, {"own election timeout"}},
        {"timer S3 10ms; crash S3; run 1s", "stable", {}, {"own election timeout"}},
        {"set prevote on; timer S3 10ms; run 1s", "stable", {}, {"own election timeout"}},
        {"set prevote on; timer S2 10ms; timer S3 10ms; run 3s", "stable", {kNamed}},
    });
}

TEST_CASE("why not: a goal that lies beyond the forecast has no obstacle") {
    CheckExamples(
        {{"set heartbeat 2ms; set election-timeout 2s..3s", "stable", {"take at least"}}});
}

TEST_CASE("why not: a slow or failing disk is named") {
    const std::string first = "set leader-disk first; ";
    CheckExamples({
        {Deployments().front() + "; run 1s; put y 1; run 1s; fsync S1 1000s; put x 1; run 60s",
         "answered C1",
         {"S1 has waited 59.999s for a disk write", "only after persisting them"}},
        {first + "fsync S1 8s; put x 1 no-session; run 1s", "answered C1", {"S1 has waited"}},
        {"set leader-disk blocks; fsync S1 1000s; put x 1; run 50ms",
         "S2 leader",
         {"S2's election timer expires"},
         {"S2 follows"}},
        {"crash S3; fsync S1 1000s; put x 1; run 9s",
         "answered C1",
         {"S1 has waited", "S3 is down"}},
        {"fsync S2 1000s; fsync S3 1000s; put x 1; run 9s",
         "answered C1",
         {"S2 has waited", "S3 has waited"},
         {"A round trip to"}},
        {"fsync S2 1000s; timeout S2; run 10ms",
         "S2 leader",
         {"S2 has waited"},
         {"A round trip to"}},
        {"fsync S3 1000s; put x 1; run 1s", "stable", {}, {"disk"}},
        {"add S4 learner; run 1s; fsync S4 1000s; put x 1; run 1s; promote S4; run 1s",
         "S4 member",
         {"S4 has waited"}},
        {"disk S2 hung; disk S3 hung; put x 1; run 9s", "answered C1", {"S2's disk is hung"}},
        {"crash S2; disk S3 full; put x 1; run 1s",
         "answered C1",
         {"S3's disk is full", "S2 is down"}},
        {"cluster 3 extended; disk S1 hung; disk S2 hung; run 3s", "leader", {"S2's disk is hung"}},
        {"crash S2", "S2 leader", {"?\nS2 is down"}},
        {"pause S2", "S2 leader", {"?\nS2 is paused"}},
        {"disk S2 full", "S2 leader", {"?\nS2's disk is full"}},
        {"break continue-after-failed-write; disk S1 full; put x 1 to S1 no-session; run 1s",
         "answered C1",
         {"S1's disk is full"}},
        {"disk S2 full; disk S3 full; put x 1; run 1s",
         "answered C1",
         {"S2's disk is full", "S2 is down"}},
        {"crash S3; disk S3 damaged; put x 1; run 1s",
         "S3 commit 2",
         {"S3 cannot start"},
         {"emove"}},
    });
}

TEST_CASE("why not: every fault of a server that the goal needs is named") {
    struct Need {
        std::string server;
        std::string script;  // Follows the fault, and lets no time pass.
        const char* goal;
    };
    const Need needs[] = {{"S1", "put x 1", "stable"},
                          {"S1", "heal", "S1 commit 2"},
                          {"S1", "heal", "S2 applied 2"},
                          {"S1", "put x 1 to S1", "answered C1"},
                          {"S1", "set forward on; put x 1 to S2", "answered C1"},
                          {"S1", "heal", "S4 member"},
                          {"S2", "crash S1", "leader"},
                          {"S2", "heal", "S2 leader"},
                          {"S2", "crash S1", "S3 leader"},
                          {"S2", "heal", "S2 vote S3"},
                          {"S2", "heal", "S3 vote S2"},
                          {"S2", "heal", "S2 commit 2"},
                          {"S2", "heal", "S2 applied 2"},
                          {"S2", "crash S3", "S1 commit 2"},
                          {"S2", "crash S3; put x 1", "answered C1"},
                          {"S2", "crash S3", "S4 member"},
                          {"S4", "heal", "S4 member"},
                          {"S4", "crash S1", "S4 member"}};
    const std::pair<std::string, std::string> faults[] = {
        {"disk # full", "#'s disk is full"},
        {"disk # write-error", "#'s disk will fail"},
        {"disk # hung", "#'s disk is hung"},
        {"crash # torn", "# will crash"},
        {"crash # at take", "# will crash"},
        {"crash # at persist", "# will crash"},
        {"crash # at send", "# will crash"},
        {"crash # at advance", "# will crash"},
        {"crash #", "# is down"},
        {"pause #", "# is paused"}};
    for (const Need& need : needs) {
        for (auto [fault, text] : faults) {
            // The followers replace a stopped leader, and commit without its hung disk.
            const bool is_harmless =
                fault == "crash #" || fault == "pause #" || fault == "disk # hung";
            if (need.server == "S1" && is_harmless) continue;
            fault.replace(fault.find('#'), 1, need.server);
            text.replace(text.find('#'), 1, need.server);
            CheckExamples(
                {{"run 100ms; " + fault + "; " + need.script, need.goal, {text.c_str()}}});
        }
    }
    CheckExamples({
        {"cluster 3 extended; crash S2; timeout S1; run 1s", "S2 vote S1", {"S2 is down"}},
        {"crash S3; put x 1 to S3; run 50ms", "answered C1", {"S3 is down"}},
        {"put x 1 to S1; crash S1 at apply", "answered C1", {"next reaches the apply stage"}},
        {"crash S3 at send; disk S3 full", "S1 commit 2", {}, {"S3 will", "S3's disk"}},
        {"run 100ms; disk S1 full; get x", "answered C1", {}, {"disk"}},
    });
}

TEST_CASE("why not: a request that its server will turn down") {
    const char* const kRejects = "S2 is not the leader, and would reject the request";
    const std::string forward = "run 100ms; set forward on; ";
    CheckExamples({
        {"put x 1 to S2", "answered C1", {kRejects}},
        {"pause S2; put x 1 to S2; run 50ms", "answered C1", {kRejects, "S2 is paused"}},
        {"set default-read leader; get x from S2", "answered C1", {kRejects}},
        {"cluster 3 extended; get x from S2", "answered C1", {kRejects}},
        {"cluster 3 extended; set forward on; put x 1 to S2", "answered C1", {kRejects}},
        {"set latency 10ms; put x 1 to S2; run 15ms",
         "answered C1",
         {"A rejection or an error from S2"}},
        {"pause S3; transfer S3; put x 1 to S1", "answered C1", {"S1 is transferring leadership"}},
        {"get x from S2 mode local", "answered C1", {}, {"reject"}},
        {forward + "put x 1 to S2", "answered C1", {}, {"reject"}},
        {forward + "cut S2 -> S1; put x 1 to S2", "answered C1", {"from S2 to S1 is cut"}},
        {forward + "cut C1 S1; hold AppendEntries; put x 1",
         "answered C1",
         {"are held"},
         {"is cut"}},
    });
}

TEST_CASE("why not: a follower that never catches up") {
    CheckExamples({
        {"set snapshot-every 10; set chunk 4; crash S3; load 100/s; run 2s; restart S3; run 5s",
         "S3 commit 690",
         {"S1 is sending S3 a snapshot", "will need another snapshot"}},
        {"set inflight 1; set max-entries 1; latency S1 S3 60ms; load 30/s; run 20s",
         "S3 commit 550",
         {"per round trip to S3 is 1."}},
        {"put x 1; run 1s; isolate S3; wipe S1; wipe S2; restart S1; restart S2; run 1s; put y 1; "
         "run 1s; heal; run 1s; put z 1; run 1s",
         "S3 commit 5",
         {"S3 has committed an entry at index 3 that differs"}},
        {"set prevote on; latency S1 S3 9s; run 100ms; latency S1 S3 5ms; put x 1; run 1s",
         "S3 commit 3",
         {"A message from S1 to S3 will not arrive for another 7."}},
        {"hold InstallSnapshot; hold TimeoutNow; put x 1", "S3 commit 2", {}, {"are held"}},
    });
    Cluster cluster = WithLeader({"set prevote on", "cut S1 -> S3", "put x 1", "run 5s"});
    CHECK(OverdueGoal(cluster) == GoalOf("S3 commit 3"));
    Do(cluster, {"heal", "run 100ms"});
    CHECK_FALSE(OverdueGoal(cluster));
}

TEST_CASE("why not: an entry is said to be lost only if it conflicts with a committed one") {
    const std::string lost = "run 100ms; isolate S1; put x 1 to S1 no-session; ";
    const std::string elected = "timeout S2; run until S2 commit 2; run 50ms";
    CheckExamples({
        {lost + elected, "S1 commit 2", {"This entry can never be committed"}},
        {lost + elected, "S1 applied 2", {"This entry can never be committed"}},
        // Nothing is committed at index 3 yet, but the entry before it has lost.
        {lost + "put y 1 to S1 no-session as C2; " + elected,
         "S1 commit 3",
         {"entry at index 2 is from term 1"}},
        {lost + elected + "; run 1s", "answered C1", {"This entry can never be committed"}},
        {lost + elected + "; wipe S2; wipe S3", "S1 commit 2", {"without violating safety"}},
        // The new leader has not committed anything yet.
        {lost + "timeout S2; run until leader S2", "S1 commit 2", {"is cut"}, {"never"}},
        {lost + "run 20ms", "S1 commit 2", {"The link S1 – S2 is cut"}, {"never"}},
    });
}

TEST_CASE("why not: a log that ends in a joint configuration names the change") {
    CheckExamples({{"run 100ms; isolate S1; change {S1 S2}; run 10ms",
                    "S1 commit 3",
                    {"completes the membership change from {S1 S2 S3} to {S1 S2}"}}});
}

TEST_CASE("why not: if waiting works, what delays it is named") {
    std::string diverged = "run 100ms; set backoff naive; isolate S1; ";
    for (int i = 0; i < 8; ++i) diverged += "put x 1 to S1 no-session; ";
    diverged += "timeout S2; run until S2 commit 2; ";
    for (int i = 0; i < 10; ++i) diverged += "put y 1 to S2 no-session; ";
    diverged += "run 100ms; transfer S3; run until S3 commit 13; heal; ";
    // S4 is a voter for S1 and itself. S2 has not received that, and S3 is gone.
    const std::string outdated =
        "set membership single; set latency 10ms; crash S3; remove S3; run 1s; cut S1 -> S2; "
        "add S4 now; run until S4 holds 1:config{S1 S2 S4}; crash S1; timeout S2; run 20ms";
    CheckExamples({
        {diverged + "run 20ms",
         "S1 commit 13",
         {"S1's log needs repair: its entries from index 2 on", "must lower nextIndex[S1]"}},
        {diverged + "run 60ms; crash S2; put z 1 to S3 no-session as C2; run 10ms",
         "answered C2",
         {"S1's log needs repair"}},
        {diverged + "run 60ms; crash S2; put z 1 to S3 no-session as C2",
         "answered C2",
         {"S1's log needs repair"}},
        // A majority does not need S1.
        {diverged + "run 20ms; put z 1 to S3 no-session as C2; run 10ms",
         "answered C2",
         {},
         {"repair"}},
        {outdated,
         "leader",
         {"S2 still uses the outdated configuration {S1 S2}", "spends its vote on itself"}},
        {outdated, "S2 leader", {"S2 still uses the outdated configuration"}},
        {outdated, "S4 vote S2", {"S2 still uses the outdated configuration"}},
        {"crash S3; put x 1; run 1s; snapshot S1; run 10ms; restart S3",
         "S3 commit 3",
         {"S3 needs a snapshot"}},
        {"set snapshot-every 10; set chunk 4; crash S3; load 100/s; run 2s; restart S3; run 5s",
         "S3 commit 690",
         {"S3 is in a snapshot loop"}},
    });
}

TEST_CASE("why not: state from an earlier term, or lost in a crash, does not decide the answer") {
    const char* const kHolds = "Nothing is missing";
    CheckExamples({
        {"set prevote on; set checkquorum on; crash S3; cut S2 -> S1; run until not leader S1; "
         "heal; timeout S1; run 40ms",
         "S2 vote S1",
         {"S2 would deny its vote: it heard from a leader",
          "in term 1, but S1 is no longer a candidate"}},
        {"crash S1", "S2 vote S1", {"S1 is down", "S1 is no longer a candidate"}},
        {"set checkquorum on; crash S2",
         "S2 vote S3",
         {"S2 is down"},
         {"it restarted", "RequestVote arrived now"}},
        {"fsync S3 1000s; timeout S2; run 20ms",
         "S3 vote S2",
         {"has not persisted it", "S3 has waited"}},
        {"isolate S1; run 5s", "S1 leader", {"A leader was elected in term", "is cut"}},
        {"isolate S1; run 5s; crash S2; crash S3", "leader", {"A leader was elected"}},
        {"isolate S1; run 5s; crash S2; crash S3", "stable", {"A leader was elected"}},
        {"remove S3; run 1s; crash S1; crash S2; crash S3", "S3 member", {"S3 is not in S"}},
        {"add S4; run 1s; crash S1; crash S2; crash S3; crash S4", "S4 member", {kHolds}},
    });
}

TEST_CASE("why not: a goal that already holds is reported as reached") {
    std::vector<Example> examples{{"run 1s", "stable", {"S1 has been leader for 1.0"}}};
    for (const char* goal : {"leader", "S1 leader", "stable", "S2 commit 3", "S3 applied 3",
                             "S2 vote S1", "answered C1", "S2 member"})
        examples.push_back({"put x 1; run 20s", goal, {"Nothing is missing"}});
    CheckExamples(examples);
}

TEST_CASE("why not: examples of explanations") {
    const auto says = [](const std::vector<std::string_view>& lines, const char* goal,
                         const char* part) {
        const std::string told = AnswerText(WithLeader(lines), GoalOf(goal));
        CHECK_MESSAGE(told.find(part) != std::string::npos, told);
    };
    says({}, "leader", "Nothing is missing");
    says({}, "answered C2", "C2 has not sent any request yet.");
    says({}, "S9 member", "no server S9");
    says({}, "S3 leader", "S3 follows S1");
    says({}, "S1 commit 99", "S1's log ends at index 1.");
    says({"crash S1"}, "leader", "election timer expires in");
    says({"crash S1", "crash S2", "crash S3", "pause S4"}, "leader", "S4 is paused");
    says({"crash S1", "set loss 100%"}, "leader", "loses 100% of its messages");
    says({"crash S1", "set latency 400ms"}, "leader",
         "800ms on the network and 2ms for disk writes");
    says({"crash S1", "hold RequestVote"}, "leader", "are held");
    says({"crash S1", "set clock manual"}, "leader", "The option clock is set to manual");
    says({"crash S3", "put x 1 to S3", "run 50ms"}, "answered", "The client must retry");
    CHECK(AnswerText(WithLeader({"crash S1"}), {}).find("is down") ==
          std::string::npos);  // Four are enough.
}

TEST_CASE("why not: a read or a change lacks no entry if it will cause a no-op") {
    Cluster cluster({.voter_count = 3, .spare_count = 1});
    DoAll(cluster, "timeout S1; run 100ms; get x");
    const std::string lack = "S1 has no entry from term 1.";
    for (const char* const goal : {"answered C1", "S4 member"})
        CHECK(AnswerText(cluster, GoalOf(goal)).find(lack) == std::string::npos);
    DoAll(cluster, "break noop-as-heartbeat");
    CHECK(AnswerText(cluster, GoalOf("answered C1")).find(lack + " The changed rule") !=
          std::string::npos);
}

TEST_CASE("why not: goals round-trip and complete, and invalid ones are rejected") {
    for (const std::string text : {"leader", "S2 leader", "stable", "S1 commit 3", "S3 applied 2",
                                   "S2 vote S4", "answered C2", "S6 member"}) {
        CHECK(Print(AskWhyNot{GoalOf(text)}) == "why not " + text);
    }
    for (const char* wrong : {"why not", "why not S1", "why not S1 commit", "why not leader now",
                              "at 1s why not leader"}) {
        CHECK(std::holds_alternative<SyntaxError>(*ParseLine(wrong)));
    }
    CHECK(Complete("why not S1 co") == std::vector<std::string>{"why not S1 commit"});
}

TEST_CASE("why not: a goal is overdue relative to the election timeout, until it is reached") {
    Cluster cluster = WithLeader({"crash S1", "crash S2", "crash S3", "run 1s"});
    CHECK_FALSE(OverdueGoal(cluster));
    Do(cluster, {"run 2s"});
    CHECK(OverdueGoal(cluster) == Goal{});
    Do(cluster, {"restart S1", "run until leader"});
    CHECK_FALSE(OverdueGoal(cluster));
    cluster = WithLeader({"set election-timeout 2s..4s", "run 100ms", "hold AppendEntriesReply",
                          "put x 1", "run 19s"});
    CHECK_FALSE(OverdueGoal(cluster));
    Do(cluster, {"run 2s"});
    CHECK(OverdueGoal(cluster) == GoalOf("answered C1"));
}

}  // namespace raft::explain::why_not_test
