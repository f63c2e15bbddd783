// Transcript tests of the short form: the commands of a run, and the steps that tell it.
#include "raft/explain/summary/summary.h"

#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <set>
#include <string>

#include "raft/base/text.h"
#include "raft/explain/facts/fact_log.h"
#include "tests/harness.h"
#include "tests/raft/sim/helpers.h"

namespace raft::explain::summary_test {

namespace {

// Servers whose timers do not expire by themselves.
const std::string kStaging = "set election-timeout 100s..200s; set latency 10ms; ";
const std::string kStaged = "cluster 3; " + kStaging;

void Type(History& history, std::string_view line) {
    if (const auto parsed = ParseLine(Trim(line)))
        REQUIRE_MESSAGE(history.Do(std::get<Command>(*parsed)).ok(), line);
    history.ClearEvents();
}

Summary SummaryOf(const std::string& commands, const std::string& setup = kStaged) {
    History history;
    const std::string script = setup + commands;
    for (const std::string_view line : SplitAt(script, ';')) Type(history, line);
    return Summarize(history, 0, history.cluster().last_event());
}

std::string TextOf(const std::string& commands, const std::string& setup = kStaged) {
    std::string text;
    for (const SummaryStep& step : SummaryOf(commands, setup).steps) {
        CheckChinese(step.text);
        text += step.text.english() + "\n";
    }
    return text;
}

std::string TranscriptOf(const Summary& summary, Language language) {
    std::string text;
    for (const SummaryStep& step : summary.steps) {
        text += "[" + step.title.In(language) + "] " + step.text.In(language);
        text += step.mark ? " {" + step.mark->text.In(language) + "}\n" : "\n";
    }
    return text;
}

const std::string kWritten = "timeout S1; run 100ms; put x 1 to S1; run 100ms; ";
const std::string kOverwrite = kWritten +
                               "isolate S1; put x 2 to S1; run 20ms; timeout S2; run 300ms; put y "
                               "1 to S2 as C2; run 100ms; heal; run 200ms";

}  // namespace

TEST_CASE("summary: the copies of a configuration of an earlier term are not counted") {
    std::string setup = "cluster 5; " + kStaging;
    for (const std::string server : {"S1", "S2", "S3", "S4", "S5"})
        setup += "given " + server + " log [1:config{S1 S2 S3}->{S1 S4 S5}]; ";
    const std::string text =
        TranscriptOf(SummaryOf("crash S1; timeout S2; run 200ms", setup), Language::kEnglish);
    INFO(text);
    CHECK(text.find("committed the joint configuration") != text.npos);
    CHECK(text.find("new voters") == text.npos);
}

TEST_CASE("summary: the transcripts of the ordinary demonstrations") {
    std::set<std::filesystem::path> paths;
    for (const auto& entry : std::filesystem::directory_iterator("tests/paper/demos"))
        paths.insert(entry.path());
    std::string text;
    for (const std::filesystem::path& path : NonEmpty(paths)) {
        History history;
        std::ifstream file(path);
        for (std::string line; std::getline(file, line);) Type(history, line);
        const Summary summary = Summarize(history, 0, history.cluster().last_event());
        text += "== " + path.stem().string() + (summary.shows_logs ? ": logs" : ": ring");
        if (summary.shows_messages) text += ", messages";
        if (summary.shows_commit_indexes) text += ", commit indexes";
        if (summary.shows_next_indexes) text += ", next indexes";
        if (summary.shows_values) text += ", values";
        text += "\n" + TranscriptOf(summary, Language{}) + TranscriptOf(summary, kChinese);
    }
    CheckGolden("text/summary-demos.txt", text);
}

TEST_CASE("summary: with room for one round of a read, it tells the first") {
    const std::string text = TextOf("set noop on; " + kWritten +
                                    "crash S1; timeout S2; run 100ms; get x from S2; run 100ms");
    CHECK(HasSubstring(text, "To serve a read"));
    CHECK_FALSE(HasSubstring(text, "a majority had confirmed"));
}

TEST_CASE("summary: the picture of a commit does not show the first of the next crashes") {
    const Summary summary = SummaryOf(
        "set noop on; " + kWritten +
        "run 300ms; crash S2; crash S3; crash S1; restart S1; restart S2; timeout S2; run 200ms");
    CHECK(NonEmpty(summary.steps).back().title.english() == "The state is rebuilt");
    CHECK(summary.shows_values);
    CHECK(summary.steps.front().at < 500 * kMillisecond);
}

TEST_CASE("summary: a catch-up does not hide how an entry of an earlier term was committed") {
    CHECK(HasSubstring(TextOf("set noop on; given S1 term 1 log [1:u=3]; given S2 term 1 log "
                              "[1:u=3]; timeout S2; run 200ms"),
                       "S2 committed a no-op in its own term, and thereby also u=3.\n"));
}

TEST_CASE("summary: an overwrite ends its story, which has no no-ops") {
    const std::string commands = "set noop on; " + kOverwrite;
    CHECK(TextOf(commands) ==
          "S1 committed x=1. S1 was cut off from all other servers. Without a majority, S1 "
          "could not commit x=2.\n"
          "S2 was elected leader of term 2, while S1 had not stepped down.\n"
          "S2 committed y=1, known to be stored on S2 and S3. Copies on 2 of 3 voters are a "
          "majority.\n"
          "The network was healed. S1 stepped down. S2 overwrote x=2 on S1; that entry was "
          "never committed.\n");
    const SummaryStep last = NonEmpty(SummaryOf(commands).steps).back();
    CHECK(last.title.english() == "S2 overwrites x=2");
    CHECK(last.mark.value().targets.entries == std::vector<ScreenTargets::EntryOf>{{kS1, 3}});
}

TEST_CASE("summary: faults that were over before the first election are left out") {
    const std::string text =
        TextOf("crash S3; cut S2 S3; run 10ms; restart S3; heal; " + kOverwrite);
    CHECK(text == TextOf(kOverwrite));
}

TEST_CASE("summary: a stale read is told with the write that it misses") {
    const std::string text =
        TextOf(kWritten +
               "put y 1 to S1; run 100ms; isolate S1; timeout S2; run 100ms; put x 2 to S2 as C2; "
               "run 100ms; get x from S1 as C3 mode local; run 100ms");
    INFO(text);
    for (const char* const part : {"S1 was cut off", "S2 committed x=2", "stale read"})
        CHECK(HasSubstring(text, part));
    CHECK_FALSE(HasSubstring(text, "no-op"));
}

TEST_CASE("summary: a request that waits is told with its cause") {
    CHECK(TextOf("set client-sessions on; set client-retry on; timeout S1; run 100ms; crash S2; "
                 "crash S3; put x 9; run 1s") ==
          ("S2 and S3 crashed. C1's write x=9 had to wait, because "
           "S1 could not commit the entry that opens its session: only 1 of the "
           "voters was running, and a majority is 2.\n"));
    const std::string read = TextOf("break noop-as-heartbeat; set noop off; " + kWritten +
                                    "timeout S2; run 100ms; get x from S2; run 1s");
    CHECK(HasSubstring(read, "was changed: A new leader sends a heartbeat instead"));
    CHECK(HasSubstring(
        read, "S2 could not answer C1's read of x: it had no entry from its current term."));
    // The read is told, and not only the no-op that was appended for it.
    CHECK(HasSubstring(TextOf("timeout S1; run 100ms; isolate S1; get x from S1; run 1s"),
                       "S1 could not answer C1's read of x: it was connected to only 1"));
}

TEST_CASE("summary: a server that is cut off cannot win, and then deposes the leader") {
    const std::string text = TextOf(
        kWritten + "isolate S3; timeout S3; run 50ms; timeout S3; run 50ms; heal; run 200ms");
    INFO(text);
    CHECK(HasSubstring(text, "S1 learned of term 3, which S3 had reached by timing out"));
    CHECK_FALSE(HasSubstring(TextOf(kOverwrite), "had reached"));
    CHECK(HasSubstring(TextOf("timer S3 200ms; isolate S3; run 1s"),
                       "Each timeout raised S3's term."));
}

TEST_CASE("summary: a retried write is committed once, and its duplicate is explained") {
    const std::string text = TextOf("set client-sessions on; " + kWritten + "retry C1; run 200ms");
    INFO(text);
    CHECK(text.find("committed x=1") == text.rfind("committed x=1"));
    CHECK(HasSubstring(text, "C1's write x=1 was in the log twice"));
}

TEST_CASE("summary: lost entries are not called uncommitted by an index that is committed") {
    std::string commands = kWritten + "isolate S1; ";
    for (int i = 2; i <= 6; ++i) commands += "put x " + std::to_string(i) + " to S1; ";
    CHECK(
        TextOf(commands + "timeout S2; run 100ms; put y 1 to S2 as C2; run 200ms; heal; run 200ms")
            .ends_with("S2 overwrote entries 2 to 6 on S1; those entries were never committed.\n"));
}

TEST_CASE("summary: a hold is told only if something waits") {
    const std::string held = kWritten + "hold AppendEntries; put x 2 to S1; ";
    CHECK(HasSubstring(TextOf(held + "run 1s"), "A hold was placed on every AppendEntries."));
    CHECK_FALSE(HasSubstring(TextOf(held + "run 5ms; timeout S2; run 30ms"), "hold"));
}

TEST_CASE("summary: plain writes are told by the rounds of the last, and none is left out") {
    CHECK(TextOf("run 100ms").empty());
    CHECK(SummaryOf(kWritten).steps.size() == 4);
    std::string many = kWritten;
    for (int i = 0; i < 50; ++i) many += "put y " + std::to_string(i) + "; run 50ms; ";
    CHECK(SummaryOf(many).steps.size() == 4);
    CHECK(HasSubstring(TextOf(many), "committed entries 1 to 50"));
    CHECK(HasSubstring(TextOf(many), "y=49"));
}

TEST_CASE("summary: a long story says that it omits steps") {
    for (const int count : {15, 50}) {
        std::string commands = kWritten;
        for (int i = 0; i < count; ++i)
            commands += "crash S3; put y 1; run 100ms; restart S3; run 200ms; ";
        CHECK(SummaryOf(commands).steps.size() <= 8);
        CHECK(TextOf(commands).starts_with("Some earlier steps are omitted."));
    }
}

TEST_CASE("summary: of a long run under load, only the end is replayed") {
    History history;
    for (const char* const line : {"cluster 3 extended", "run 1s", "load 200/s for 100s"})
        Type(history, line);
    for (int second = 0; second < 40; ++second) Type(history, "run 1s");
    for (const char* const line : {"crash leader", "run 1s"}) Type(history, line);
    const std::string text =
        TranscriptOf(Summarize(history, 0, history.cluster().last_event()), Language{});
    INFO(text);
    for (const char* const part : {"omitted", "crashed", "committed"})
        CHECK(HasSubstring(text, part));
}

TEST_CASE("summary: a write that was retried and committed is not called uncommitted") {
    const std::string text = TextOf(
        "run 500ms; put x 1; run 200ms; isolate leader; put x 2; run 1500ms; expect answered \"put "
        "x 2\"; heal; run 500ms",
        "cluster 5 extended; ");
    INFO(text);
    CHECK(HasSubstring(text, "overwrote x=2"));
    CHECK(HasSubstring(text, "A retry of x=2 was committed"));
    CHECK_FALSE(HasSubstring(text, "never committed"));
}

TEST_CASE(
    "summary: the term of a disruptive server is not called leaderless, since it can be won") {
    const std::string text = TextOf(
        "timeout S1; run 100ms; isolate S3; timeout S3; run 50ms; heal; timeout S3; run 100ms");
    INFO(text);
    CHECK(HasSubstring(text, "which S3 had reached"));
    CHECK(HasSubstring(text, "S3 was elected leader of term 3"));
    CHECK_FALSE(HasSubstring(text, "no leader"));
}

TEST_CASE("summary: a violation is told however many elections follow it") {
    const Summary summary = SummaryOf(
        "break vote-for-all; timeout S1; timeout S2; run 100ms; fix vote-for-all; set heartbeat "
        "400ms; run 200s",
        "");
    CHECK(HasSubstring(NonEmpty(summary.steps).back().text.english(), "Election Safety"));
}

TEST_CASE("summary: a restart has its crash, even if that settles a split vote") {
    const std::string commands =
        "timeout S1; run 100ms; isolate S1; put x 2 to S1; run 20ms; timeout S2; timeout S3; run "
        "50ms; crash S1; run 50ms; timeout S2; run 100ms; heal; restart S1; run 300ms";
    // With a no-op, x=2 is overwritten, and the story leaves out the split vote.
    for (const std::string noop : {"on", "off"}) {
        const std::string text = TextOf("set noop " + noop + "; " + commands);
        INFO(text);
        CHECK(HasSubstring(text, "S1 restarted"));
        CHECK(text.find("S1 crashed") < text.find("S1 restarted"));
    }
}

TEST_CASE("summary: a graceful stop is not called a crash") {
    CHECK_FALSE(HasSubstring(TextOf(kWritten + "stop S3; restart S3"), "crashed"));
}

TEST_CASE("summary: an entry that is replicated after the next election did reach another log") {
    const std::string text = TextOf(
        "set noop on; timeout S1; run 100ms; partition {S1} {S2} {S3 S4 S5}; put x 2 to S1; run "
        "20ms; timeout S3; run 50ms; heal S1 S2; run 200ms; heal; run 300ms",
        "cluster 5; " + kStaging);
    INFO(text);
    CHECK(HasSubstring(text, "S1 could not commit x=2"));
    CHECK(HasSubstring(text, "x=2 from S1"));
    CHECK_FALSE(HasSubstring(text, "no other log"));
}

TEST_CASE("summary: a client's arrow is drawn only for a message that has arrived") {
    const auto last_mark = [](const std::string& commands) {
        return NonEmpty(SummaryOf(kWritten + commands).steps).back().mark.value();
    };
    CHECK(last_mark("get x from S1; run 100ms").arrow_targets.clients.size() == 1);
    CHECK_FALSE(last_mark("crash S3; get x from S3; run 1000s").has_clients());
}

TEST_CASE("summary: writes that overlap are told with their clients") {
    CHECK(HasSubstring(TextOf("timeout S1; run 100ms; put x 1; run 3ms; put x 2 as C2; run 200ms"),
                       "C1 and C2 sent x=1 and x=2"));
}

TEST_CASE("summary: all the writes that are stuck are told") {
    std::string commands = "timeout S1; run 100ms; isolate S1; ";
    for (int i = 1; i <= 5; ++i) commands += "put x " + std::to_string(i) + " to S1; ";
    CHECK(HasSubstring(TextOf(commands + "run 1s"), "S1 could not commit entries 1 to 5."));
}

TEST_CASE("summary: a written value is quoted exactly") {
    for (const std::string value : {"Jr.", "你好。世界"}) {
        const std::string text = TextOf("timeout S1; run 100ms; put x " + value + "; run 100ms");
        CHECK(HasSubstring(text, "stored x=" + value + " from"));
    }
}

TEST_CASE("summary: the setup is not told, and a later setting is") {
    const std::string settings = "latency S1 S2 9ms; clock S2 2; fsync S3 1ms; timer S3 90s; ";
    CHECK(TextOf(settings + kWritten).starts_with("The leader S1 appended x=1"));
    CHECK(HasSubstring(TextOf(kWritten + "timer S3 5ms; run 100ms"), "was fixed at 5ms"));
    const std::string given = TextOf(
        "given S1 term 1 role leader log [1:x=1]; given S2 log [1:x=1]; crash S1; timeout S2; run "
        "1s");
    CHECK(given.starts_with("S1 crashed."));
}

TEST_CASE("summary: it names no leader, link or repair that did not exist") {
    const std::string text = TextOf(
        "timeout S1; run 50ms; put x 1; run 100ms; crash S1; crash S2; heal; run 900ms; remove S3 "
        "when-ready; run 1s",
        "cluster 3; ");
    INFO(text);
    CHECK(HasSubstring(text, "A membership change to remove S3 was requested."));
    for (const char* const part : {"The leader was", "connected", "healed"})
        CHECK_FALSE(HasSubstring(text, part));
}

TEST_CASE("summary: the action that deposes a healthy leader is told") {
    CHECK(HasSubstring(TextOf(kWritten + "timeout S3; run 100ms; put x 2 to S3; run 100ms"),
                       "A forced timeout made S3"));
    CHECK(HasSubstring(
        TextOf("timeout S1; run 100ms; put x 1; run 100ms; hold AppendEntries S1 ->; run 1s",
               "cluster 3; "),
        "A hold was placed"));
}

TEST_CASE("summary: commits and catch-ups are not told after what followed them") {
    const std::string writes = TextOf(kWritten + "put x 2; put x 3 to S3 as C2; run 200ms");
    CHECK(writes.find("committed x=1") < writes.find("S3 rejected"));
    const std::string change = TextOf(
        "timeout S1; run 100ms; crash S3; put x 1; run 100ms; latency S1 S3 90ms; restart S3; add "
        "S4; run 1s");
    CHECK(change.find("S4 received") < change.find("joint"));
}

TEST_CASE("summary: a fault that has delayed nothing is not called a cause") {
    CHECK_FALSE(HasSubstring(
        TextOf(
            "timeout S1; run 100ms; crash S2; crash S3; put x 1; run 12ms; restart S2; run 100ms"),
        "could not commit"));
}

TEST_CASE("summary: it neither hides a lost majority, nor blames a timeout for a cut") {
    CHECK(TextOf(kWritten + "crash S3; crash S4; crash S5; run 500ms", "cluster 5; " + kStaging)
              .ends_with("S1 no longer reached a majority.\n"));
    CHECK(TextOf(kWritten + "crash S2; crash S3; run 500ms")
              .ends_with("S1 no longer reached a majority.\n"));
    CHECK_FALSE(HasSubstring(TextOf(kWritten + "isolate S1; timeout S3; run 100ms"), "forced"));
}

TEST_CASE("summary: of the events of a trace, only a commit has the title of a commit") {
    History history;
    for (const char* const line : {"cluster 2", "recorded logs", "seen S1 log 1 [1]"})
        Type(history, line);
    const auto title_of = [&](const std::string& change) {
        REQUIRE(history.Do(std::get<Command>(*ParseLine("seen S1 " + change + " \"A.\""))).ok());
        FactLog log(/*keeps_minor_facts=*/true);
        for (const Event& event : history.cluster().events()) log.Add(event);
        history.ClearEvents();
        const auto& facts = log.milestones().empty() ? log.minor_facts() : log.milestones();
        REQUIRE(facts.size() == 1);
        return TitleOfFact(facts[0]).english();
    };
    for (const std::string change : {"candidate term 1", "follower term 2", "snapshot 1"})
        CHECK_MESSAGE(title_of(change) != "S1 commits", change);
    CHECK(title_of("commit 1") == "S1 commits");
}

TEST_CASE("summary: a long way to a violation has at most eight steps") {
    const Summary summary =
        SummaryOf("random-faults; run 20s", "seed 2; cluster 5; break keep-leading; ");
    REQUIRE(HasSubstring(TranscriptOf(summary, Language{}), "was violated"));
    CHECK(summary.steps.size() <= 8);
}

TEST_CASE("summary: it tells the entry that a changed rule has kept") {
    const std::string text = TextOf(
        "given S1 term 2 log [2]; given S2 term 2 log [1 1]; given S3 term 2 log [1 1]; "
        "break keep-after-conflict; timeout S1; run 100ms");
    CHECK_MESSAGE(HasSubstring(text, "kept entry 2"), text);
}

TEST_CASE("summary: only the leader's own entry is counted, after the overwrite that it needs") {
    const Summary summary = SummaryOf(
        "set noop on; latency S1 S3 30ms; given S1 term 3 log [1 3]; given S2 term 3 log [1 2]; "
        "given S3 term 3 log [1 2]; timeout S1; run 250ms");
    const std::string text = TranscriptOf(summary, Language{});
    INFO(text);
    CHECK(text.find("overwrote entry 2 on S2") < text.find("S1 committed"));
    const auto commit = std::ranges::find_if(summary.steps, [](const SummaryStep& step) {
        return HasSubstring(step.text.english(), "S1 committed");
    });
    REQUIRE(commit != summary.steps.end());
    for (const auto& entry : commit->mark.value().targets.entries) CHECK(entry.index == 3);
}

TEST_CASE("summary: a violation is not told without its cause") {
    CHECK(HasSubstring(
        TextOf("break keep-after-conflict; given S1 term 2; given S4 term 2; given S5 term 2; "
               "given S3 term 2 log [1 1]; given S2 term 2 log [2]; timeout S1; run 25ms; "
               "partition {S1 S3 S4} {S2 S5}; put k 8; run 60ms; partition {S1 S4} {S2 S3 S5}; "
               "timeout S2; run 40ms",
               "cluster 5; " + kStaging),
        "S3 voted for S2, whose log lacked k=8"));
}

TEST_CASE("summary: a livelock is told by one cycle, and ends at the stall") {
    for (const std::string rest : {"run 3s", "run 60s"}) {
        const Summary summary = SummaryOf(
            "timeout S2; run 50ms; put x 1; run 100ms; cut S2 S3; " + rest, "cluster 3; ");
        const std::string text = TranscriptOf(summary, Language{});
        INFO(text);
        CHECK(summary.steps.size() <= 4);
        CHECK(HasSubstring(text, "Without heartbeats from S2, S3 timed out"));
        CHECK(HasSubstring(NonEmpty(summary.steps).back().text.english(), "kept changing"));
    }
}

TEST_CASE(
    "summary: many quiet terms are no livelock, and a scheduled action is told after a stall") {
    std::string commands = kWritten;
    for (const std::string server : {"S2", "S3", "S1", "S2"})
        commands += "timeout " + server + "; run 5s; ";
    CHECK_FALSE(HasSubstring(TextOf(commands), "leaders were elected"));
    CHECK(HasSubstring(TextOf("crash S1; crash S2; at 20s crash S3; run 21s", "cluster 3; "),
                       "S3 crashed"));
}

TEST_CASE("summary: a copy that a commit has needed is not told after it") {
    const std::string text =
        TextOf("set noop on; given S1 term 1 log [1:u=3]; latency S1 S3 80ms; timeout S1; run 1s");
    INFO(text);
    CHECK_FALSE(HasSubstring(text, "S2 and S3 received"));
    CHECK(HasSubstring(text, "S3 received missing"));
}

TEST_CASE("summary: a commit is marked on the majority that decided it") {
    const Summary summary =
        SummaryOf("latency S1 S2 12ms; latency S1 S5 12ms; " + kWritten, "cluster 5; " + kStaging);
    const Annotation mark = summary.steps.at(2).mark.value();
    CHECK(mark.text.english() == "counted: 3 of 5");
    CHECK(mark.targets.entries ==
          std::vector<ScreenTargets::EntryOf>{{kS1, 1}, {kS3, 1}, {NodeId{4}, 1}});
}

TEST_CASE("summary: a box never covers only a part of the entries that its step names") {
    const SummaryStep last =
        NonEmpty(SummaryOf(kWritten + "crash S3; load 100/s for 1s; run 2s").steps).back();
    CHECK(last.mark.value().targets == ScreenTargets{.servers = {kS1, kS2}});
}

}  // namespace raft::explain::summary_test
