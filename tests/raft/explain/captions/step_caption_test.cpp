// Tests where Step stops in the basic demonstrations, and what it tells there. The main facts are
// stated here, and their wording is in the golden files.
#include "raft/explain/captions/step_caption.h"

#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <set>

#include "raft/explain/captions/state_caption.h"
#include "tests/harness.h"
#include "tests/raft/explain/captions/recorded_run.h"
#include "tests/seeds.h"

namespace raft::explain::step_caption_test {

namespace {

using namespace facts;  // NOLINT(google-build-using-namespace)

// The main fact of a round.
struct MainFact {
    Body kind;  // Only its type is compared.
    std::string servers;
};

RecordedRun RunAfter(const std::string& setup) {
    Cluster cluster({}, 3);
    DoAll(cluster, "set latency 7ms; " + setup);
    return RecordedRun(std::move(cluster));
}

std::string TranscriptOf(const std::vector<RecordedStep>& rounds) {
    std::string text;
    for (const RecordedStep& round : rounds) {
        const StepCaption& caption = round.caption;
        if (round.facts.empty()) continue;
        text += caption.sentence.empty() ? "(the situation)" : caption.sentence.english();
        if (!caption.ElapsedText().empty()) text += " [" + caption.ElapsedText().english() + "]";
        if (!caption.details.empty()) text += "\n    " + caption.details.english();
        text += "\n";
    }
    return text;
}

// Steps until `run` has one round for each of `stops`, after which nothing may be in flight.
std::vector<RecordedStep> CheckStops(const std::string& name, RecordedRun& run,
                                     const std::vector<MainFact>& stops) {
    for (std::size_t n = run.Steps(StepSize::kRound).size(); n < stops.size(); ++n) run.StepRound();
    std::vector<RecordedStep> rounds = run.Steps(StepSize::kRound);
    CheckGolden("text/rounds-" + name + ".txt", TranscriptOf(rounds));
    REQUIRE(rounds.size() == stops.size());
    for (std::size_t i = 0; i < stops.size(); ++i) {
        INFO("stop ", i + 1, ": ", rounds[i].caption.sentence.english());
        const Fact& main = NonEmpty(rounds[i].facts).front();
        CHECK(main.body.index() == stops[i].kind.index());
        CHECK(Join(main.servers, " ", [](NodeId id) { return PrintServer(id); }) ==
              stops[i].servers);
    }
    CHECK(run.cluster().network().empty());
    return rounds;
}

template <class Kind>
const Kind& MainOf(const RecordedStep& round) {
    return std::get<Kind>(round.facts.at(0).body);
}

// Returns the next round whose main fact is a `Kind`.
template <class Kind>
RecordedStep StepTo(RecordedRun& run) {
    for (int count = 0;; ++count) {
        REQUIRE(count < 10);
        run.StepRound();
        RecordedStep round = run.Steps(StepSize::kRound).back();
        if (!round.facts.empty() && round.facts.front().Is<Kind>()) return round;
    }
}

// Returns the small line of the caption of a crash.
std::string LossOf(RecordedRun run, const std::string& server) {
    run.DoAll("crash " + server);
    return run.Steps(StepSize::kRound).back().caption.details.english();
}

// Returns the rounds of `script`, which is run on five servers.
std::string TranscriptOf(const std::string& script, std::uint64_t seed = 1) {
    RecordedRun run(Cluster({.spare_count = 1}, seed));
    run.DoAll(script);
    return TranscriptOf(run.Steps(StepSize::kRound));
}

std::set<std::filesystem::path> Demonstrations() {
    const std::filesystem::directory_iterator folder("tests/paper/demos");
    return {begin(folder), end(folder)};
}

// The expectations of a demonstration are skipped, because they hold only for its own seed.
RecordedRun RunDemonstration(const std::filesystem::path& path, std::uint64_t seed) {
    std::ifstream file(path);
    std::string line;
    while (std::getline(file, line) && line.starts_with('#')) {
    }
    Cluster cluster({}, seed);
    DoAll(cluster, line);  // It replaces the cluster, and so is not a step.
    RecordedRun run(cluster);
    while (std::getline(file, line)) {
        if (!line.starts_with("expect")) run.DoAll(line);
    }
    if (!run.cluster().rounds().has_ended()) run.StepRound();
    return run;
}

const std::string kFollowers = "S2 S3 S4 S5";
const std::string kS1IsFirst = "timer S1 140ms; ";
const std::string kAtRest = kS1IsFirst + "run until leader; run 14ms; ";

}  // namespace

TEST_CASE("rounds: an election") {
    RecordedRun run = RunAfter(kS1IsFirst);
    const auto rounds = CheckStops("election", run,
                                   {{Campaigned{}, "S1"},
                                    {Voted{}, kFollowers},
                                    {Elected{}, "S1"},
                                    {LeaderLearned{}, kFollowers},
                                    {Messaged{}, kFollowers}});
    CHECK(MainOf<Elected>(rounds[2]).change.vote_count == 3);
    // The next step is one heartbeat with its replies.
    run.StepRound();
    const StepCaption idle = run.Steps(StepSize::kRound).back().caption;
    CHECK((idle.is_idle && idle.sentence.empty() && idle.heartbeat_count == 1));
    CHECK(run.cluster().network().empty());
}

TEST_CASE("rounds: a split vote") {
    RecordedRun run = RunAfter(
        "crash S5; latency S1 S2 9ms; latency S3 S4 9ms; latency S1 S4 12ms; latency S3 S2 12ms");
    run.DoAll("timeout S1; timeout S3");
    const auto rounds = CheckStops("split-vote", run,
                                   {{Campaigned{}, "S1"},
                                    {Campaigned{}, "S3"},
                                    {Voted{}, "S2"},
                                    {VoteSplit{}, "S1 S3"},
                                    {Campaigned{}, "S3"},
                                    {Voted{}, "S1 S2 S4"},
                                    {Elected{}, "S3"},
                                    {LeaderLearned{}, "S1 S2 S4"},
                                    {Messaged{}, "S1 S2 S4"}});
    CHECK(MainOf<Voted>(rounds[2]).rival_voters == std::vector{kS4});
    CHECK(MainOf<VoteSplit>(rounds[3]).vote_count == 2);
    CHECK(MainOf<VoteSplit>(rounds[3]).votes_needed == 3);
}

TEST_CASE("rounds: candidates that time out together share a stop") {
    RecordedRun run = RunAfter("timer S1 100ms; timer S3 100ms");
    CHECK(StepTo<Campaigned>(run).facts.front().servers == std::vector{kS1, kS3});
}

TEST_CASE("rounds: a write") {
    RecordedRun run = RunAfter(kAtRest);
    run.DoAll("put x 1 to S1");
    const auto rounds = CheckStops("write", run,
                                   {{Requested{}, "S1"},
                                    {Appended{}, "S1"},
                                    {Replicated{}, kFollowers},
                                    {Committed{}, "S1"},
                                    {Answered{}, "S1"},
                                    {CommitLearned{}, kFollowers},
                                    {Messaged{}, kFollowers}});
    CHECK(MainOf<Committed>(rounds[3]).commit.stored_by_mask == 0b111);
    CHECK(MainOf<CommitLearned>(rounds[5]).is_applied);
}

TEST_CASE("rounds: the repair of a log") {
    std::string logs = "given S5 term 3 log [1 2 2]; ";
    for (const std::string server : {"S1", "S2", "S3", "S4"})
        logs += "given " + server + " term 3 log [1 3 3]; ";
    RecordedRun run = RunAfter(logs + "timeout S1; run until leader");
    const auto rounds = CheckStops("repair", run,
                                   {{AppendRejected{}, "S5"},
                                    {BackedOff{}, "S5"},
                                    {AppendRejected{}, "S5"},
                                    {BackedOff{}, "S5"},
                                    {Overwritten{}, "S5"},
                                    {Acknowledged{}, "S5"}});
    CHECK(MainOf<BackedOff>(rounds[1]).next_index == 3);
    CHECK(MainOf<BackedOff>(rounds[3]).next_index == 2);
    CHECK(MainOf<Acknowledged>(rounds[5]).match_index == 3);
}

TEST_CASE("rounds: a snapshot") {
    RecordedRun run = RunAfter(kAtRest +
                               "crash S5; put x 1 to S1; run 50ms; put y 2 to S1; run 50ms; put x "
                               "3 to S1; run 100ms; snapshot S1; restart S5");
    const auto rounds = CheckStops(
        "snapshot", run, {{Messaged{}, "S5"}, {SnapshotInstalled{}, "S5"}, {Acknowledged{}, "S5"}});
    CHECK(MainOf<Messaged>(rounds[0]).type == MessageType::kInstallSnapshot);
    CHECK(MainOf<Acknowledged>(rounds[2]).match_index == 3);
}

TEST_CASE("rounds: adding a server") {
    RecordedRun run = RunAfter(kAtRest + "put x 1 to S1; run 100ms");
    run.DoAll("add S6");
    const std::string others = kFollowers + " S6";
    // The nextIndex of a new server starts at 1, so S6 rejects nothing.
    CheckStops("add-server", run,
               {{Acted{}, "S1"},
                {Replicated{}, kFollowers},
                {Committed{}, "S1"},

                {Appended{}, "S1"},
                {Replicated{}, others},
                {Committed{}, "S1"},
                {Replicated{}, "S2 S3 S4"},
                {Committed{}, "S1"},
                {Acknowledged{}, "S5 S6"},
                {CommitLearned{}, others},
                {Messaged{}, others}});
}

TEST_CASE("rounds: the ordinary demonstrations") {
    std::string text;
    for (const auto& path : Demonstrations()) {
        const RecordedRun run = RunDemonstration(path, /*seed=*/1);
        text += "== " + path.stem().string() + "\n" + TranscriptOf(run.Steps(StepSize::kRound));
    }
    CheckGolden("text/rounds-demos.txt", text);
}

TEST_CASE("step caption: in the demonstrations, it has at most 30 words and two sentences") {
    const auto check = [](const RecordedStep& step) {
        const StepCaption& caption = step.caption;
        const LocalizedText headline =
            caption.sentence.empty() ? DescribeState(step.after()) : caption.sentence;
        const std::string text = JoinSentences(headline, caption.details).english();
        CHECK_MESSAGE(SplitWords(text).size() <= 30, text);
        const bool adds_step_down = HasSubstring(caption.details.english(), "stepped down.");
        for (const Language language : {Language::kEnglish, kChinese}) {
            CHECK_MESSAGE(
                SentenceEnds(caption.details.In(language)).size() <= (adds_step_down ? 2 : 1),
                text);
        }
    };
    for (const auto& path : Demonstrations()) {
        for (std::uint64_t seed = 1; seed <= std::max<std::uint64_t>(Scaled(100), 10); ++seed) {
            INFO(path.stem().string(), ", seed ", seed);
            const RecordedRun run = RunDemonstration(path, seed);
            for (const StepSize size : {StepSize::kRound, StepSize::kInput})
                std::ranges::for_each(run.Steps(size), check);
        }
    }
}

TEST_CASE("step caption: many followers are counted, and not listed") {
    const auto transcript_of = [](const std::string& script) {
        RecordedRun run(Cluster({.voter_count = 9}, 1));
        run.DoAll("set latency 7ms; " + script + "; run 100ms");
        return TranscriptOf(run.Steps(StepSize::kRound));
    };
    const std::string all = transcript_of("timeout S6");
    CHECK_MESSAGE(HasSubstring(all, "\nAll 8 followers voted for S6"), all);
    CHECK_MESSAGE(HasSubstring(all, "S6 sent a heartbeat to all 8 followers."), all);
    const std::string most = transcript_of("crash S2; timeout S6");
    CHECK_MESSAGE(HasSubstring(most, "\n7 servers voted for S6"), most);
    const std::string none = transcript_of("isolate S6; timeout S6");
    CHECK_MESSAGE(HasSubstring(none, "8 servers did not receive RequestVote"), none);
}

TEST_CASE("step caption: a step-down is told even among more events than are examined") {
    RecordedRun run =
        RunAfter(kAtRest + "set checkquorum on; isolate S1; set clock manual; set tick 5ms");
    const EventId start = run.cluster().last_event();
    run.DoAll("tick S1 100000");
    REQUIRE(run.cluster().last_event() - start > 3 * RoundTracker::kEventsMax);
    CHECK(HasSubstring(run.Steps(StepSize::kRound).back().caption.sentence.english(),
                       "stepped down"));
}

TEST_CASE("rounds: a split vote on one side of a partition is a headline") {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        const std::string text =
            TranscriptOf("partition {S3 S4} {S1 S2 S5}; timeout S1; timeout S2; run 50ms", seed);
        CHECK_MESSAGE(HasSubstring(text, "\nTerm 1 had a split vote: S1 and S2"), text);
    }
}

TEST_CASE("rounds: after a partition, the overwrite is a headline, and the step-down is told") {
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
        const std::string text = TranscriptOf(
            "timeout S1; run 50ms; partition {S1 S2} {S3 S4 S5}; put x 1 to S1; run 50ms; timeout "
            "S3; run until leader S3; put x 2 to S3 as C2; run 50ms; heal; run 200ms",
            seed);
        CHECK_MESSAGE(HasSubstring(text, "\nS3 overwrote x=1"), text);
        CHECK_MESSAGE(HasSubstring(text, "S1 learned of term 2 and stepped down."), text);
    }
}

TEST_CASE("rounds: a step-down by a higher term does not hide an earlier change") {
    RecordedRun run = RunAfter(kAtRest + "latency S1 S3 9ms; timeout S3");
    CHECK(StepTo<Voted>(run).facts.front().servers == std::vector{kS2, kS4, kS5});
    CHECK(run.cluster().server(kS1).node().role() == Role::kLeader);
}

TEST_CASE("rounds: after an idle round, the next lasts until a change, or an election timeout") {
    for (const std::string fault : {"crash S3; crash S4; crash S5", "hold AppendEntriesReply",
                                    "cut S3 -> S1; cut S4 -> S1; cut S5 -> S1"}) {
        RecordedRun run = RunAfter(kAtRest + fault + "; put x 1 to S1; run 200ms");
        run.StepRound();
        const Micros start = run.cluster().now();
        run.StepRound();
        CHECK_MESSAGE(run.cluster().now() - start >= 300 * kMillisecond, fault);
        CHECK_MESSAGE(run.cluster().now() - start < 400 * kMillisecond, fault);
    }
    RecordedRun run = RunAfter(kAtRest + "timer S2 140ms; isolate S1");
    run.StepRound();
    run.StepRound();
    CHECK(run.Steps(StepSize::kRound).back().facts.at(0).Is<Campaigned>());
}

TEST_CASE("step caption: the headline is what the picture shows as new") {
    const std::string removal = TranscriptOf(kAtRest + "remove S1; run 60ms");
    CHECK_MESSAGE(HasSubstring(removal, "\nS1 stepped down as leader of term 1"), removal);
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        const std::string text = TranscriptOf(
            "timeout S1; run 50ms; crash S3; put x 1; run 30ms; snapshot S1; restart S3; run 100ms",
            seed);
        CHECK_MESSAGE(HasSubstring(text, "\nS1 sent InstallSnapshot to S3."), text);
    }
}

TEST_CASE("step caption: a no-op on demand is explained, even beside other facts") {
    for (const char* const demand : {"get x from S1", "get x from S1; put x 1 to S1", "add S6"}) {
        const std::string text = TranscriptOf("set latency 7ms; " + kAtRest + demand + "; run 9ms");
        CHECK_MESSAGE(HasSubstring(text, "S1 appended a no-op, because a"), text);
    }
}

TEST_CASE("step caption: of a round of heartbeats, the lost ones are told") {
    RecordedRun run = RunAfter(kAtRest + "partition {S1 S2} {S3 S4 S5}");
    run.StepRound();
    CHECK(run.Steps(StepSize::kRound).back().caption.details.english() ==
          "S3, S4 and S5 did not receive a heartbeat from S1 (link cut).");
}

TEST_CASE("step caption: a lost request is told before a lost heartbeat") {
    const std::string rounds =
        TranscriptOf("set latency 7ms; timeout S1; run 67ms; isolate S2; transfer S2; run 20ms");
    CHECK_MESSAGE(rounds.find("S2 did not receive TimeoutNow") != std::string::npos, rounds);
}

TEST_CASE("step caption: a paused server is not said to receive a message") {
    const std::string rounds =
        TranscriptOf("cluster 2; timeout S1; run 100ms; pause S2; put x 1 to S1; run 30ms");
    CHECK_MESSAGE(rounds.find("S2 was paused, so x=1 from S1 had to wait.") != std::string::npos,
                  rounds);
}

TEST_CASE("step caption: an action is not told twice") {
    const std::string rounds =
        TranscriptOf("timeout S1; run 50ms; put x 1; run 50ms; retry C1; run 20ms");
    REQUIRE(rounds.find("C1 retried its") != std::string::npos);
    CHECK_MESSAGE(rounds.find("C1 retried its") == rounds.rfind("C1 retried"), rounds);
}

TEST_CASE("step caption: a sending names every addressee, even across a cut link") {
    RecordedRun run = RunAfter(kAtRest + "partition {S1 S2} {S3 S4 S5}");
    run.StepRound();
    const std::string text = TranscriptOf(run.Steps(StepSize::kInput));
    CHECK_MESSAGE(HasSubstring(text, "S1 sent a heartbeat to S2, S3, S4 and S5."), text);
}

TEST_CASE("step caption: a vote that is denied for a short log comes before those granted") {
    RecordedRun run = RunAfter("given S2 term 1 log [1]; timeout S1");
    CHECK(StepTo<VoteDenied>(run).facts.front().servers == std::vector{kS2});
    CHECK(run.cluster().server(kS3).node().voted_for() == kS1);
}

TEST_CASE("step caption: a vote is told as not yet saved, and a crash then loses it") {
    RecordedRun run = RunAfter(kS1IsFirst + "set fsync 20ms");
    CHECK(StepTo<Campaigned>(run).facts.front().is_unsaved);
    CHECK(HasSubstring(LossOf(run, "S1"), "lost its term 1 and its vote for itself"));
    const RecordedStep votes = StepTo<Voted>(run);
    CHECK(votes.facts.front().is_unsaved);
    CHECK(HasSubstring(votes.caption.sentence.english(), "saved"));
    CHECK(HasSubstring(LossOf(run, "S2"), "lost its term 1 and its vote for S1"));
    CHECK(StepTo<Saved>(run).facts.front().servers.size() == 4);
    CHECK_FALSE(HasSubstring(LossOf(run, "S2"), "lost its"));
}

TEST_CASE("step caption: an entry is told as not yet saved, and a crash then loses it") {
    RecordedRun run = RunAfter(kAtRest + "set fsync 20ms; put x 1 to S1");
    for (const RecordedStep& round : {StepTo<Appended>(run), StepTo<Replicated>(run)}) {
        CHECK(round.facts.front().is_unsaved);
        CHECK(HasSubstring(round.caption.sentence.english(), "saved"));
    }
    CHECK(HasSubstring(LossOf(run, "S2"), "lost x=1"));
    StepTo<Committed>(run);
    CHECK_FALSE(HasSubstring(LossOf(run, "S2"), "lost x=1"));
}

TEST_CASE("step caption: a server whose disk is wiped is not said to have kept its state") {
    RecordedRun run = RunAfter(kAtRest);
    run.DoAll("wipe S2");
    const StepCaption caption = run.Steps(StepSize::kRound).back().caption;
    CHECK(HasSubstring(caption.sentence.english(), "wiped"));
    CHECK_FALSE(HasSubstring(caption.details.english(), "safe on disk"));
}

TEST_CASE("step caption: a server's answer to a weak read is a step of either size") {
    for (const char* const mode : {"local", "snapshot", "validated"}) {
        RecordedRun run = RunAfter(kAtRest + "get x from S2 mode " + mode);
        StepTo<Answered>(run);
        const auto tells_answer = [](const RecordedStep& step) {
            return !step.caption.is_idle &&
                   HasSubstring(step.caption.sentence.english(),
                                "S2 answered C1's \"read x\" from its own state");
        };
        for (const StepSize size : {StepSize::kInput, StepSize::kRound})
            CHECK(std::ranges::count_if(run.Steps(size), tells_answer) == 1);
    }
}

TEST_CASE("step caption: it covers all answers that arrive in one step") {
    int value = 0;
    const auto writes = [&](int count, const std::string& options) {
        std::string script;
        for (int i = 0; i < count; ++i)
            script += "put x " + std::to_string(++value) + " to " + options + " at-once; ";
        return script;
    };
    const auto of_clients = [&](int client_count, int count) {
        std::string script;
        for (int i = 1; i <= client_count; ++i)
            script += writes(count, "S1 as C" + std::to_string(i));
        return script;
    };
    const std::string reads = "get x from S2 mode local; get y from S3 as C2 mode local; ";
    const std::string deposal = "timeout S2; run 40ms; put y 1 to S2 as C2; run 40ms; heal; ";
    const std::vector<std::pair<std::string, std::string>> cases{
        {"three writes", writes(3, "S1")},
        {"two clients", of_clients(2, 5)},
        {"five clients", of_clients(5, 1)},
        {"a follower", writes(3, "S2")},
        {"reads", reads},
        {"two outcomes", reads + "run 7ms; " + writes(2, "S2")},
        {"a crash", writes(4, "S1") + "run 8ms; crash S1; "},
        {"an overwrite", "isolate S1; " + writes(4, "S1") + deposal}};
    std::string transcript;
    for (const auto& [name, script] : cases) {
        RecordedRun run = RunAfter(kAtRest + "run 1us");
        run.DoAll(script + "run 100ms");
        transcript += "# " + name + "\n";
        for (const RecordedStep& round : run.Steps(StepSize::kRound)) {
            const auto ends_request = [](const Fact& fact) {
                const auto* const report = fact.As<Reported>();
                const auto* const request =
                    report != nullptr ? std::get_if<RequestEvent>(&report->event->body) : nullptr;
                return fact.Is<Answered>() ||
                       (request != nullptr && request->step == RequestStep::kAnswered);
            };
            if (std::ranges::count_if(round.facts, ends_request) > 1)
                transcript += TranscriptOf({round});
        }
    }
    CheckGolden("text/rounds-many-answers.txt", transcript);
}

TEST_CASE("step caption: a crash that costs the majority says so") {
    CHECK_FALSE(HasSubstring(LossOf(RunAfter(kAtRest + "crash S5"), "S4"), "majority"));
    CHECK(HasSubstring(LossOf(RunAfter(kAtRest + "crash S5; crash S4"), "S3"), "2 of 5 voters"));
}

TEST_CASE("step caption: no majority is lost under a configuration that no running server has") {
    Cluster cluster({.voter_count = 3}, 3);
    DoAll(cluster, "timeout S1; run 50ms; put x 1; run 50ms; isolate S1; remove S3; run 20ms");
    REQUIRE(cluster.servers()[0].node().configuration().voters.size() == 2);
    CHECK_FALSE(HasSubstring(LossOf(RecordedRun(std::move(cluster)), "S1"), "majority"));
}

TEST_CASE("step caption: of two violations in one round, the latest leads, as in the badge") {
    Cluster cluster({.voter_count = 5}, 3);
    DoAll(
        cluster,
        "set latency 7ms; hold election timers; break vote-for-all; break vote-without-log-check; "
        "timeout S1; run 50ms; isolate S5; put x 1; run 50ms; heal; timeout S2");
    RecordedRun run(std::move(cluster));
    run.DoAll("timeout S5; run 15ms");
    const auto& violations = run.cluster().violations();
    REQUIRE(violations.size() == 2);
    std::string headlines;
    for (const RecordedStep& step : run.Steps(StepSize::kRound))
        headlines += step.caption.sentence.english();
    CHECK(HasSubstring(headlines, NameOf(violations.back().property)));
    CHECK_FALSE(HasSubstring(headlines, NameOf(violations.front().property)));
}

TEST_CASE("step caption: a win is not told with an earlier tally") {
    // S2's vote arrives twice before the vote that wins, and is not counted the second time.
    RecordedRun run = RunAfter("latency S1 S2 6500us; set duplicate 100%; timeout S1");
    CHECK_FALSE(HasSubstring(StepTo<Elected>(run).caption.details.english(), "still"));
}

}  // namespace raft::explain::step_caption_test
