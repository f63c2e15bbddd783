// Tests the search for what goes wrong: its verdict on every single change, its runs, and that no
// combination of changes aborts the program.
#include "raft/verify/fuzz/rule_search.h"
#include "raft/base/text.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "raft/explain/events/describe.h"
#include "raft/explain/rules/rules.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/script.h"
#include "tests/seeds.h"

namespace raft::verify::rule_search_test {

namespace {

BugSet SetOf(std::initializer_list<Bug> list) {
    BugSet bugs;
    for (const Bug bug : list) bugs.Set(bug, true);
    return bugs;
}

RuleSearch Searched(const WalkSearchOptions& options, std::uint64_t extended_steps_max = 0) {
    RuleSearch search({options, extended_steps_max});
    search.Finish();
    return search;
}

std::string OutlineText(const FailingRun& run) {
    return Join(run.counterexample.outline, "\n", [](auto& step) { return step.text.english(); });
}

explain::Summary SummaryOfReplay(const FailingRun& run) {
    sim::History history;
    for (const sim::Command& command : run.counterexample.AllCommands(Captions::kNone))
        REQUIRE(history.Do(command).ok());
    return raft::explain::Summarize(history, 0, history.cluster().last_event());
}

// Replays the printed steps with all of `bugs`. Each must do what it says, with the same result.
void CheckObeys(const FailingRun& run, const BugSet& bugs) {
    const Counterexample& told = run.counterexample;
    sim::Cluster cluster;
    REQUIRE(Execute(cluster, told.setup_commands).ok());
    REQUIRE(cluster.options().node.bugs == bugs);
    for (const Counterexample::Step& step : told.steps) {
        cluster.ClearEvents();
        for (const sim::Command& command : step.commands)
            REQUIRE(ExecuteLines(cluster, {sim::Print(command)}).ok());
        for (const LocalizedText& description : step.descriptions) {
            CHECK(std::ranges::any_of(cluster.events(), [&](const sim::Event& event) {
                return explain::Describe(event).text == description.english();
            }));
        }
    }
    CHECK(cluster.delivered_count() == run.final_cluster.delivered_count());
    CHECK(Execute(cluster, told.expect_commands).ok());
    for (const sim::Cluster& panel : run.outline_clusters) CHECK(panel.options().node.bugs == bugs);
}

// Replays the run as it is played, with the `expect` of its failure, and describes all its events.
void CheckRun(const FailingRun& run) {
    const Counterexample& told = run.counterexample;
    CAPTURE(told.ScriptText("", Captions::kNone));
    sim::Cluster cluster;
    REQUIRE(ExecuteLines(cluster, told.Lines(Captions::kNone)).ok());
    const auto& events = cluster.events();
    const auto find_event = [&](sim::EventId id) {
        const std::uint64_t index = id - events.front().id;
        return index < events.size() ? &events[index] : nullptr;
    };
    for (const sim::Event& event : events) {
        (void)explain::DescribeInAllLanguages(event);
        CHECK(explain::TraceRules(&event, find_event, cluster, Language::kEnglish).handler !=
              nullptr);
    }
    CHECK(cluster.violations().empty() == !run.failure.violated_property.has_value());
    if (!cluster.violations().empty())
        CHECK(run.failure.detail == cluster.violations().front().detail.english());
    CHECK(std::ranges::any_of(told.Lines(Captions::kNone),
                              [](auto& line) { return line.starts_with("expect"); }));
    // Each change that the run needs is marked, and no sentence has an identifier.
    std::string outline;
    for (const LocalizedText& line : explain::NumberedLines(told.outline))
        outline += line.english() + "\n";
    CAPTURE(outline);
    for (const Bug bug : run.needed_bugs.List()) {
        const sim::BugSpec& spec = sim::SpecOf(bug);
        CHECK(HasSubstring(outline, "In correct Raft: " + spec.correct_rule_text.english()));
        CHECK_FALSE(HasSubstring(outline, spec.name));
    }
    CHECK_FALSE(HasSubstring(outline, "#"));
    CHECK_FALSE(HasSubstring(outline, "the cause is unknown"));
    for (const Counterexample::Step& step : told.steps) {
        if (step.diverges() && told.bugs.List().size() == 1)
            CHECK(step.buggy_event_text.english() != step.correct_event_text.english());
    }
    sim::Cluster narrated;
    ScriptLines narrated_lines = told.Lines(Captions::kForPlayback);
    std::erase_if(narrated_lines, [](auto& line) { return line.starts_with("bookmark "); });
    CHECK(ExecuteLines(narrated, narrated_lines).ok());

    // Raft itself either cannot take these steps, or does not fail in them.
    ScriptLines raft_lines = told.Lines(Captions::kNone);
    std::erase_if(raft_lines, [](const std::string& line) { return line.starts_with("break "); });
    sim::Cluster raft_cluster;
    CHECK_FALSE(ExecuteLines(raft_cluster, raft_lines).ok());
    CHECK(raft_cluster.violations().empty());
}

// A search that finds no violation uses its whole budget, which only a complete run can afford.
std::uint64_t BudgetFor(RuleVerdict verdict, std::uint64_t whole = RuleSearchOptions().steps_max) {
    return verdict != RuleVerdict::kNoProblemFound || Scaled(1000) >= 1000 ? whole : Scaled(whole);
}

// The changes that only extensions make worse, with the beginning of their second verdict.
const std::map<Bug, std::string> kSecondVerdicts{
    {Bug::kIgnoreHeartbeats, "Unsafe with leases"},
    {Bug::kRefusalRestartsTimer, "Can stall with unequal clock rates"},
    {Bug::kSilentRejection, "Can stall with membership changes"},
    {Bug::kCandidateStays, "Unsafe with membership changes"}};

std::string ReasonsText(const RuleAnswer& answer) {
    return Join(answer.Reasons(), "\n", [](const LocalizedText& text) { return text.english(); });
}

}  // namespace

TEST_CASE("rule search: an outline tells what the failure depends on, in a few steps") {
    const std::pair<Bug, const char*> kCauses[] = {
        {Bug::kCountOldTerms, "but ended in a later term"},
        {Bug::kAlwaysTruncate, "late, after a newer message"},
        {Bug::kTermFromLog, "despite an earlier vote for"},
        {Bug::kForgetVote, "S2 voted for S3 in term 1, despite an earlier vote for S1"},
        {Bug::kVoteBeforeTerm, "election for term 2. Here the changed rule"},
        {Bug::kVoteBeforeDisk, "It had forgotten its vote"},
        {Bug::kCountDuplicateVotes, "RequestVote reached"},
        {Bug::kCommitQuorum2, "was elected leader of term 2 by S"},
        {Bug::kAppendAll, "although its leader had put it at index"},
        {Bug::kFilterBeforeLog, "to write x+=1"},
        {Bug::kReadOwnState, "S1 committed x=1"},
        {Bug::kCommitOwnLog, "received a heartbeat from"},
        {Bug::kVoteWithoutLogCheck, "overwrote x=1"},
        {Bug::kSwitchAtOnce, "had applied x="},
        {Bug::kRetryWithoutSession, "a second time"}};
    for (const auto& [bug, cause] : kCauses) {
        const RuleSearch search = Searched({.bugs = SetOf({bug})});
        const Counterexample& told = search.run()->counterexample;
        const std::string text = OutlineText(*search.run());
        CHECK_MESSAGE(HasSubstring(text, cause), text);
        CHECK(told.outline.size() <= 6);
        // Playback has a page for each step, and one for what Raft does instead.
        CHECK(std::ranges::count_if(told.Lines(Captions::kForPlayback), [](auto& line) {
                  return line.starts_with("say ");
              }) == std::ssize(told.outline) + 1);
    }
}

TEST_CASE("rule search: the mark is at the step that makes the difference") {
    const RuleSearch search = Searched({.bugs = SetOf({Bug::kElectionQuorum2})});
    const std::vector<explain::SummaryStep>& outline = search.run()->counterexample.outline;
    REQUIRE(outline.size() >= 3);
    CHECK(outline[0].correct_text.empty());
    CHECK(HasSubstring(outline[1].text.english(), "was elected leader of term 1"));
    CHECK_FALSE(outline[1].correct_text.empty());
    const RuleSearch pair =
        Searched({.bugs = SetOf({Bug::kNoopAsHeartbeat, Bug::kInstallOldSnapshot})});
    CHECK(pair.run()->needed_bugs.List().size() == 2);
    CheckRun(*pair.run());
}

TEST_CASE(
    "rule search: each single change has the verdict for which its reason argues, and a run") {
    // Their violations cannot reach a state machine, or were not found to.
    const BugSet without_anomaly = SetOf({Bug::kStepDownClearsVote});
    const std::map<Bug, std::uint32_t> server_counts{{Bug::kHalfOfVotesWins, 4},
                                                     {Bug::kCountDuplicateVotes, 4},
                                                     {Bug::kChangeBeforeCommit, 4},
                                                     {Bug::kCountOldAnswers, 5}};
    for (const sim::BugSpec& spec : sim::BugSpecs()) {
        CAPTURE(spec.name);
        const RuleVerdict verdict = VerdictOfReason(spec.bug);
        // A quick run takes a sample, and searches no further than a stall.
        const bool is_quick = Scaled(1000) < 1000;
        if (is_quick && static_cast<int>(spec.bug) % 4 != 0) continue;
        const BugSet bugs = SetOf({spec.bug});
        const RuleSearch search =
            Searched({.bugs = bugs,
                      .steps_max = BudgetFor(verdict),
                      .stops_at_stall = verdict == RuleVerdict::kCanStall && is_quick},
                     is_quick ? 0 : RuleSearchOptions().extended_steps_max);
        const std::vector<RuleAnswer> answers = search.Answers();
        CHECK(answers.front().verdict == verdict);
        CHECK(answers.size() == (!is_quick && kSecondVerdicts.contains(spec.bug) ? 2 : 1));
        CHECK(answers.front().reason.english() == sim::NotesOf(spec.bug).reason.english());
        CHECK(HasSubstring(search.Coverage().english(), "not a proof") ==
              (verdict != RuleVerdict::kUnsafe));
        const FailingRun* const run = answers.front().run;
        if (run == nullptr) continue;
        CheckRun(*run);
        CHECK(run->features.ExtensionsBeyond(FeaturesOfRules(bugs)).empty());
        CHECK(run->anomaly.has_value() ==
              (verdict == RuleVerdict::kUnsafe && !without_anomaly.Has(spec.bug)));
        CHECK(run->final_cluster.servers().size() ==
              bugs.FixedServerCount().value_or(
                  server_counts.contains(spec.bug) ? server_counts.at(spec.bug) : 3));
    }
}

TEST_CASE("rule search: a second verdict names the extensions that its run needs") {
    for (const auto& verdict : kSecondVerdicts) {
        const Bug bug = verdict.first;
        const std::string& headline = verdict.second;
        CAPTURE(headline);
        const RuleSearch search = Searched({.bugs = SetOf({bug}),
                                            .steps_max = 30'000,
                                            .stops_at_stall = bug != Bug::kIgnoreHeartbeats},
                                           RuleSearchOptions().extended_steps_max);
        const std::vector<RuleAnswer> answers = search.Answers();
        REQUIRE(answers.size() == 2);
        CHECK(answers[0].scope.english().ends_with("those of Raft as in Figure 2."));
        CHECK(answers[1].reason == sim::NotesOf(bug).reason);
        CHECK(answers[1].headline.english().starts_with(headline + ":"));
        CHECK(search.run() == answers[1].run);
        CHECK(search.Coverage().english().starts_with("Without further extensions"));
        CheckRun(*search.run());
    }
}

TEST_CASE("rule search: an answer claims no more than its run shows, and omits no premise") {
    const std::pair<Bug, const char*> kPassages[] = {
        {Bug::kNoHeartbeats, "no leader lasts, although writes still commit"},
        {Bug::kNoSelfVote, "Can stall: no leader is elected."},
        {Bug::kSilentRejection, "although one is if it continues"},
        {Bug::kSilentRejection, "S2 lacked the latest configuration"},
        {Bug::kCandidateStays, "S2 started an election for term 1"},
        {Bug::kCandidateStays, "S1 told C2 that the replaced write had succeeded"}};
    for (const auto& [bug, passage] : kPassages) {
        const RuleSearch search =
            Searched({.bugs = SetOf({bug}), .steps_max = 20'000, .stops_at_stall = true}, 1);
        const std::string text =
            search.Answers().back().Text().english() + OutlineText(*search.run());
        CHECK_MESSAGE(HasSubstring(text, passage), text);
    }
    CHECK(HasSubstring(DescribeAssumptions({}).english(), "even if commands still commit"));
}

TEST_CASE("rule search: a known run counts only if it fails, and is tried on combinations") {
    const auto verdict_with = [](Bug other) {
        return Searched({.bugs = SetOf({Bug::kCandidateStays, other}), .steps_max = 1}, 1)
            .verdict();
    };
    CHECK(verdict_with(Bug::kElectUnanimously) == RuleVerdict::kUnsafe);
    CHECK(verdict_with(Bug::kFirstServerCampaigns) != RuleVerdict::kUnsafe);
}

TEST_CASE("rule search: the run of a stall obeys all changes") {
    const BugSet bugs = SetOf({Bug::kFirstServerCampaigns, Bug::kNoSelfVote});
    const RuleSearch search = Searched({.bugs = bugs, .stops_at_stall = true});
    for (const explain::SummaryStep& step : search.run()->counterexample.outline)
        CHECK_FALSE(HasSubstring(step.text.english(), "S2 timed out"));
    // The other change would stall too, but never gets to act.
    CHECK(search.run()->needed_bugs == SetOf({Bug::kFirstServerCampaigns}));
}

TEST_CASE("rule search: a run obeys a change that it does not need, and has its own reason") {
    const BugSet bugs = SetOf({Bug::kElectionQuorum4, Bug::kCommitAlone});
    const RuleSearch search = Searched({.bugs = bugs, .steps_max = 10'000});
    CheckObeys(*search.run(), bugs);
    CHECK(search.run()->needed_bugs == SetOf({Bug::kCommitAlone}));
    CHECK(HasSubstring(
        ReasonsText(search.Answers().front()),
        "The argument about that rule alone: " + sim::NotesOf(Bug::kCommitAlone).reason.english()));
}

TEST_CASE("rule search: a stall is explained by what blocks it") {
    const std::pair<Bug, const char*> kObstacles[] = {
        {Bug::kFirstServerCampaigns, "S1 was down; no election timer was running on S2 and S3"},
        {Bug::kAskAMajority, "counted only 1 of 2 required votes; S2 did not ask S3"},
        {Bug::kCommitUnanimously, "was down; entry 1 had only 2 of 3 required replicas"},
        {Bug::kStopAtOldTerm, "commitIndex stopped before entry 1"},
        {Bug::kNeverBackOff, "lacked the leader's entry 1, and nextIndex["},
        {Bug::kIgnoreLeaderCommit, "its commitIndex was still 0"}};
    for (const auto& [bug, obstacle] : kObstacles) {
        const RuleSearch search = Searched({.bugs = SetOf({bug}), .stops_at_stall = true});
        const std::string text = OutlineText(*search.run());
        CHECK_MESSAGE(HasSubstring(text, obstacle), text);
        const std::string replayed = Join(SummaryOfReplay(*search.run()).steps, "\n",
                                          [](auto& step) { return step.text.english(); });
        CHECK_MESSAGE(HasSubstring(replayed, obstacle), replayed);
    }
}

TEST_CASE("rule search: the outline of a stall tells its faults and its decisive step") {
    const std::pair<Bug, const char*> kPassages[] = {
        {Bug::kElectionQuorum4, "3 of 4 required votes. Here the changed rule"},
        {Bug::kElectUnanimously, "2 of 3 required votes. Here the changed rule"},
        {Bug::kCandidateWaits, "for term 1. The messages in flight were lost"},
        {Bug::kEqualTimeouts, "for term 1. The messages in flight were lost"},
        {Bug::kLeaveAtOnce, "were lost. The only later fault"}};
    for (const auto& [bug, passage] : kPassages) {
        const std::string text =
            OutlineText(*Searched({.bugs = SetOf({bug}), .stops_at_stall = true}).run());
        CHECK_MESSAGE(HasSubstring(text, passage), text);
    }
}

TEST_CASE("rule search: a step's picture does not show a crash that the next step tells") {
    const RuleSearch search = Searched(
        {.bugs = SetOf({Bug::kForgetVote, Bug::kEqualTimeouts}), .tries_known_runs = false});
    const FailingRun& run = *search.run();
    REQUIRE(HasSubstring(run.counterexample.outline.at(1).text.english(), "was elected"));
    REQUIRE(HasSubstring(run.counterexample.outline.at(2).text.english(), "crashed"));
    CHECK(run.outline_clusters[1].leader());
}

TEST_CASE("rule search: the logs of a stall have no needless retries") {
    const RuleSearch search =
        Searched({.bugs = SetOf({Bug::kCommitUnanimously}), .stops_at_stall = true});
    for (const sim::Server& server : search.run()->outline_clusters.back().servers())
        CHECK(server.node().log().last_index() <= 1);
}

TEST_CASE("rule search: the known run of one change does not hide a shorter run of a pair") {
    for (const Bug other : {Bug::kElectAlone, Bug::kCommitAlone}) {
        const RuleSearch search = Searched({.bugs = SetOf({Bug::kCountOldAnswers, other})});
        CHECK(search.run()->final_cluster.servers().size() == 3);
        CHECK(search.run()->step_count <= 10);
    }
}

TEST_CASE("rule search: with several changes, a reason says which change it is about") {
    using enum Bug;
    const auto reason_of = [](std::initializer_list<Bug> bugs) {
        return ReasonsText(
            Searched({.bugs = SetOf(bugs), .stops_at_stall = true}).Answers().front());
    };
    const auto about = [](Bug bug, const std::string& text) {
        return sim::SpecOf(bug).description.english() + " " + text;
    };
    const std::string stall = reason_of({kFirstServerCampaigns, kVoteForAll});
    CHECK(HasSubstring(stall, about(kFirstServerCampaigns,
                                    "Needed for this failure. That change alone can stall. The "
                                    "argument about that rule alone: ")));
    // The changes that are needed come first.
    CHECK(stall.ends_with(
        about(kVoteForAll, "That change alone is unsafe, but it is not needed for this failure.")));
    CHECK(HasSubstring(
        reason_of({kNoSelfVote, kAskAMajority}),
        about(kAskAMajority, "Needed for this failure. That change alone can stall.")));
    CHECK(HasSubstring(reason_of({kElectUnanimously, kCommitAlone}),
                       "of 3 overlaps every commit quorum of 1"));
}

TEST_CASE("rule search: count-old-answers counts an old acknowledgement") {
    const RuleSearch search = Searched({.bugs = SetOf({Bug::kCountOldAnswers})});
    CHECK(HasSubstring(OutlineText(*search.run()), "S2's AppendEntriesReply of term 1 reached S1"));
}

TEST_CASE("rule search: unanimous commits do not make it safe to discard the log") {
    const BugSet bugs = SetOf({Bug::kSnapshotDiscardsLog, Bug::kCommitUnanimously});
    const RuleSearch search = Searched({.bugs = bugs, .stops_at_stall = true}, 1);
    const std::vector<RuleAnswer> answers = search.Answers();
    REQUIRE(answers.size() == 2);
    CHECK(
        answers[1].headline.english().starts_with("Unsafe with fast backoff: different commands"));
    CheckObeys(*answers[1].run, bugs);
    CHECK(HasSubstring(ReasonsText(answers[0]),
                       "The argument about that rule alone: " +
                           sim::NotesOf(Bug::kCommitUnanimously).reason.english()));
    CHECK(HasSubstring(ReasonsText(answers[1]),
                       "The argument about that rule alone: " +
                           sim::NotesOf(Bug::kSnapshotDiscardsLog).reason.english()));
}

TEST_CASE("rule search: the summary of a saved run has at most three sentences per panel") {
    const RuleSearch search = Searched({.bugs = SetOf({Bug::kCountOldAnswers})});
    const explain::Summary summary = SummaryOfReplay(*search.run());
    for (const explain::SummaryStep& step : summary.steps)
        CHECK_MESSAGE(std::ranges::count(step.text.english(), '.') <= 3, step.text.english());
    CHECK(HasSubstring(summary.steps.back().text.english(), "State Machine Safety was violated"));
}

TEST_CASE("rule search: its assumptions omit a rule that is changed") {
    const auto assumes = [](Bug bug, const char* text) {
        return HasSubstring(DescribeAssumptions(SetOf({bug})).english(), text);
    };
    for (const auto& [bug, text] : {std::pair{Bug::kEqualTimeouts, "random timeouts"},
                                    {Bug::kCountOldAnswers, "earlier terms"},
                                    {Bug::kSwitchAtOnce, "fixed membership"},
                                    {Bug::kReadOwnState, "no no-op"}}) {
        CHECK_FALSE(assumes(bug, text));
        CHECK(assumes(Bug::kVoteForAll, text));
    }
}

TEST_CASE("rule search: it finds nothing in Raft itself, and says what it has not tried") {
    constexpr RuleVerdict kNothing = RuleVerdict::kNoProblemFound;
    CHECK(Searched({.steps_max = BudgetFor(kNothing)},
                   BudgetFor(kNothing, RuleSearchOptions().extended_steps_max))
              .verdict() == kNothing);
    CHECK(HasSubstring(Searched({.steps_max = 1}).Coverage().english(), "not been tried"));
}

TEST_CASE("rule search: quorums are safe exactly if any two that elect or commit must overlap") {
    using enum Bug;
    const RuleSearch flexible = Searched(
        {.bugs = SetOf({kElectionQuorum4, kCommitQuorum2}),
         .steps_max = std::max<std::uint64_t>(Scaled(RuleSearchOptions().steps_max), 30'000)});
    CHECK(flexible.verdict() == RuleVerdict::kCanStall);
    CHECK(HasSubstring(flexible.Answers().front().reason.english(), "4 + 2 > 5"));
    for (const BugSet& bugs :
         {SetOf({kCommitQuorum2}), SetOf({kElectionQuorum2, kCommitQuorum4})}) {
        const RuleSearch search = Searched({.bugs = bugs});
        REQUIRE(search.verdict() == RuleVerdict::kUnsafe);
        CHECK(search.run()->final_cluster.servers().size() == 5);
    }
}

TEST_CASE("rule search: the hardest runs are short, on few servers, and the same every time") {
    const RuleSearch figure_8 = Searched({.bugs = SetOf({Bug::kCountOldTerms})});
    REQUIRE(figure_8.run() != nullptr);
    CHECK(figure_8.run()->final_cluster.servers().size() == 3);
    CHECK(figure_8.run()->step_count <= 27);
    RuleSearch in_slices(figure_8.options());
    while (!in_slices.Step()) {
    }
    CHECK(in_slices.run()->counterexample.Lines(Captions::kForPlayback) ==
          figure_8.run()->counterexample.Lines(Captions::kForPlayback));

    const RuleSearch change = Searched({.bugs = SetOf({Bug::kChangeBeforeCommit})});
    REQUIRE(change.run() != nullptr);
    CHECK(change.run()->final_cluster.servers().size() == 4);
    CHECK(change.run()->step_count <= 37);  // With the steps from the violation to its anomaly.
}

TEST_CASE(
    "rule search: random pairs and triples of changes abort nothing, and their runs obey them") {
    std::uint64_t pair_count = 0;
    Rng rng(1);
    for (std::uint64_t seed = 1; seed <= Scaled(200); ++seed) {
        BugSet bugs;
        for (std::size_t n = 2 + rng.Below(2); n > 0; --n)
            sim::ChooseBug(bugs, static_cast<Bug>(rng.Below(kBugCount)));
        CAPTURE(sim::BugNames(bugs.List(), " "));
        const RuleSearch search =
            Searched({.bugs = bugs, .seed = seed, .steps_max = 10'000}, 10'000);
        if (search.run() != nullptr) {
            CheckRun(*search.run());
            CheckObeys(*search.run(), bugs);
            if (bugs.List().size() == 2) pair_count += 1;
        }
        for (std::uint64_t i = 0; i < 10; ++i) (void)RunFuzzer(seed * 10 + i, {.bugs = bugs});
    }
    CHECK(pair_count >= Scaled(50));
}

}  // namespace raft::verify::rule_search_test
