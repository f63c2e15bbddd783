// Transcript tests of the short form: the commands of a run, and the steps that tell it.
#include "raft/sim/events/summary.h"

#include <doctest/doctest.h>

#include <string>

#include "raft/base/text.h"
#include "tests/harness.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::summary_test {

namespace {

// Returns servers whose timers do not expire by themselves.
Cluster StagedCluster(std::uint32_t voter_count = 3) {
    Cluster cluster({.voter_count = voter_count}, 1);
    DoAll(cluster, "set election-timeout 100s..200s; set latency 10ms");
    return cluster;
}

FactLog FactsAfter(const std::string& commands, Cluster cluster) {
    DoAll(cluster, commands);
    FactLog fact_log(/*keeps_details=*/true);
    for (const Event& event : cluster.events()) fact_log.Add(event);
    return fact_log;
}

std::vector<SummaryStep> SummaryOf(const std::string& commands, Cluster cluster = StagedCluster()) {
    return Summarize(FactsAfter(commands, std::move(cluster)));
}

std::string TextOf(const std::string& commands, Cluster cluster = StagedCluster()) {
    std::string text;
    for (const SummaryStep& step : SummaryOf(commands, std::move(cluster))) {
        CheckChinese(step.text);
        text += step.text.english() + "\n";
    }
    return text;
}

const std::string kWritten = "timeout S1; run 100ms; put x 1 to S1; run 100ms; ";
const std::string kOverwrite = kWritten +
                               "isolate S1; put x 2 to S1; run 20ms; timeout S2; run 300ms; put y "
                               "1 to S2 as C2; run 100ms; heal; run 200ms";

}  // namespace

TEST_CASE("summary: an overwrite is told without no-ops or other writes") {
    const std::string commands = "set noop on; " + kOverwrite;
    CHECK(
        TextOf(commands) ==
        "A new leader's no-op entry was turned on. S1 was elected leader of term 1 by S1 and S2.\n"
        "S1 was cut off from all other servers. S1 appended x=2 at index 3, but it reached no "
        "other log.\n"
        "S2 was elected leader of term 2 by S2 and S3. It was a second leader: S1 had not stepped "
        "down. S1 could not commit x=2: it was connected to only 1 of the voters, itself included, "
        "and a majority is 2.\n"
        "The network was healed. S1 learned of term 2 and stepped down.\n"
        "S2 overwrote x=2 in S1's log. No server had committed the removed entry.\n");
    const SummaryStep last = SummaryOf(commands).back();
    CHECK(last.headline.english() == "S2 overwrote x=2 in S1's log.");
    CHECK(last.servers == std::vector{kS1, kS2});
    CHECK((last.entries.size() == 1 && last.entries[0].id == EntryId{1, 3}));
}

TEST_CASE("summary: faults that were over before the entry concerned are left out") {
    const std::string text =
        TextOf("crash S3; cut S2 S3; run 10ms; restart S3; heal; " + kOverwrite);
    CHECK(text.starts_with("S1 was elected"));
    CHECK_FALSE(HasSubstring(text, "crashed"));
}

TEST_CASE("summary: a stale read is told with the write that it misses") {
    const std::string text =
        TextOf(kWritten +
               "put y 1 to S1; run 100ms; isolate S1; timeout S2; run 100ms; put x 2 to S2 as C2; "
               "run 100ms; get x from S1 as C3 mode local; run 100ms");
    INFO(text);
    for (const char* const part :
         {"S1 was cut off", "C2 heard from S2 that x=2 had succeeded", "stale read"})
        CHECK(HasSubstring(text, part));
    for (const char* const part : {"no-op", "y=1"}) CHECK_FALSE(HasSubstring(text, part));
}

TEST_CASE("summary: a request that waits is told with its cause") {
    CHECK(TextOf("set client-sessions on; set client-retry on; timeout S1; run 100ms; crash S2; "
                 "crash S3; put x 9; run 1s")
              .ends_with("S2 and S3 crashed. C1 proposed x=9. C1's write x=9 had to wait, because "
                         "S1 could not commit the entry that opens its session: only 1 of the "
                         "voters was running, and a majority is 2.\n"));
    const std::string read = TextOf("break noop-as-heartbeat; set noop off; " + kWritten +
                                    "timeout S2; run 100ms; get x from S2; run 1s");
    CHECK(HasSubstring(read, "A new leader's no-op entry was turned off."));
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
    CHECK(HasSubstring(text, "S1 learned of term 3 and stepped down. S3 had reached that term"));
    CHECK_FALSE(HasSubstring(TextOf(kOverwrite), "had reached that term"));
    CHECK(HasSubstring(TextOf("timer S3 200ms; isolate S3; run 1s"),
                       "S3 could not win an election: it was connected to only 1 of the voters"));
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
            .ends_with("S2 overwrote entries 2 to 6 in S1's log. No server had committed the "
                       "removed entries.\n"));
}

TEST_CASE("summary: a hold is told only if something waits") {
    const std::string held = kWritten + "hold AppendEntries; put x 2 to S1; ";
    CHECK(HasSubstring(TextOf(held + "run 1s"), "A hold was placed on every AppendEntries."));
    CHECK_FALSE(HasSubstring(TextOf(held + "run 5ms; timeout S2; run 30ms"), "hold"));
}

TEST_CASE("summary: without an outcome, it has the main milestones, and does not repeat itself") {
    CHECK(TextOf("run 100ms").empty());
    CHECK(TextOf(kWritten) ==
          "S1 was elected leader of term 1 by S1 and S2.\n"
          "C1 proposed x=1 to S1. S1 committed x=1, known to be stored on S1 and S2.\n");
    std::string many = kWritten;
    for (int i = 0; i < 50; ++i) many += "put y " + std::to_string(i) + "; run 50ms; ";
    CHECK(SummaryOf(many).size() == 5);
    CHECK(HasSubstring(TextOf(many), "omitted"));
}

TEST_CASE("summary: a write that was retried and committed is not called uncommitted") {
    const std::string text = TextOf(
        "run 500ms; put x 1; run 200ms; isolate leader; put x 2; run 1500ms; expect answered \"put "
        "x 2\"; heal; run 500ms",
        Cluster({}, 1, ExtendedOptions()));
    INFO(text);
    CHECK(HasSubstring(text, "overwrote x=2"));
    CHECK(HasSubstring(text, "Another attempt to write x=2 was committed"));
    CHECK_FALSE(HasSubstring(text, "No server had committed x=2"));
}

TEST_CASE(
    "summary: the term of a disruptive server is not called leaderless, since it can be won") {
    const std::string text = TextOf(
        "timeout S1; run 100ms; isolate S3; timeout S3; run 50ms; heal; timeout S3; run 100ms");
    INFO(text);
    CHECK(HasSubstring(text, "S3 had reached that term"));
    CHECK(HasSubstring(text, "S3 was elected leader of term 3"));
    CHECK_FALSE(HasSubstring(text, "no leader"));
}

TEST_CASE("summary: a violation is told however many elections follow it") {
    const FactLog fact_log = FactsAfter(
        "break vote-for-all; timeout S1; timeout S2; run 100ms; fix vote-for-all; set heartbeat "
        "400ms; run 200s",
        Cluster());
    CHECK(std::ranges::any_of(fact_log.milestones(), &RunFact::Is<facts::Omitted>));
    CHECK(HasSubstring(NonEmpty(Summarize(fact_log)).back().text.english(), "Election Safety"));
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
        StagedCluster(5));
    INFO(text);
    CHECK(HasSubstring(text, "S1 appended x=2"));
    CHECK(HasSubstring(text, "x=2 from S1"));
    CHECK_FALSE(HasSubstring(text, "no other log"));
}

TEST_CASE("summary: all the writes that are stuck are told") {
    std::string commands = "timeout S1; run 100ms; isolate S1; ";
    for (int i = 1; i <= 5; ++i) commands += "put x " + std::to_string(i) + " to S1; ";
    CHECK(HasSubstring(TextOf(commands + "run 1s"), "S1 could not commit entries 1 to 5:"));
}

}  // namespace raft::sim::summary_test
