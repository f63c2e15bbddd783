// Transcript tests of the milestones: the commands of a run, and the text that they lead to.
#include <doctest/doctest.h>

#include <filesystem>
#include <string>

#include "raft/explain/facts/fact_log.h"
#include "raft/sim/commands/fault_commands.h"
#include "tests/raft/sim/helpers.h"

namespace raft::explain::milestone_transcript_test {

namespace {

// Runs `setup` and then `commands` on five servers whose timers do not expire by themselves.
// Returns the milestones of `commands`, one per line, each with its lesson in brackets.
std::string Transcript(const std::string& setup, const std::string& commands) {
    Cluster cluster({}, 1);
    DoAll(cluster, "set election-timeout 100s..200s; set latency 10ms; " + setup);
    const EventId last_of_setup = cluster.last_event();
    DoAll(cluster, commands);
    FactLog fact_log;
    for (const Event& event : cluster.events()) fact_log.Add(event);
    std::string text;
    for (const Fact& milestone : fact_log.milestones()) {
        CheckChinese(DescribeFact(milestone).WithExplanation());
        if (milestone.event <= last_of_setup) continue;
        const std::string lesson(LessonAbout(milestone));
        if (!lesson.empty()) CHECK(std::filesystem::exists("assets/scenarios/" + lesson + ".raft"));
        text += DescribeFact(milestone).WithExplanation().english() +
                (lesson.empty() ? "" : " [" + lesson + "]") + "\n";
    }
    return text;
}

bool Tells(const std::string& commands, const char* text) {
    return Transcript("", commands).find(text) != std::string::npos;
}

const std::string kElected = "timeout S1; run 100ms; ";

// S1 and S3 each get one more vote before their requests reach the other side.
const std::string kTwoCandidates =
    "latency S1 S4 30ms; latency S3 S2 30ms; timeout S1; timeout S3; ";

// S1 has x = 1 and is cut off, and S2 has committed x = 2.
const std::string kDeposedLeader =
    kElected +
    "put x 1 to S1; run 200ms; isolate S1; timeout S2; run 100ms; put x 2 to S2 as C2; run 200ms; ";

// Steps (a) to (c) of Figure 8, with S1's entry on `last` as well as on S1 and S2.
std::string UpToStepC(const std::string& last) {
    return "timeout S1; run 100ms; partition {S1 S2} {S3 S4 S5}; put x 2 to S1; run 100ms; crash "
           "S1; timeout S5; run 100ms; isolate S5; put x 3 to S5 as C2; run 50ms; crash S5; heal; "
           "restart S1; timeout S1; run 100ms; timeout S1; run until leader S1; partition {S1 S2 " +
           last + "}; run 300ms; ";
}

const std::string kStepD =
    "crash S1; heal; restart S5; timeout S5; run 100ms; timeout S5; run 300ms; put y 1 to S5 as "
    "C3; run 300ms; ";

}  // namespace

TEST_CASE("transcript: a split vote is told before the next election") {
    CHECK(Transcript("crash S5; " + kTwoCandidates, "run 100ms; timeout S2") ==
          "Term 1 had a split vote: S1 and S3 divided the votes, and none had a majority. "
          "[lesson-02-split-votes]\n"
          "S2 started an election for term 2.\n");
    // The fifth vote decides the election, or still can.
    CHECK_FALSE(Tells(kTwoCandidates + "run 100ms", "split"));
    CHECK_FALSE(Tells("pause S5; " + kTwoCandidates + "run 100ms", "split"));
    CHECK(Tells("pause S5; " + kTwoCandidates + "run 100ms; timeout S1; timeout S3", "split"));
    // A lost RequestVote is not sent again.
    CHECK(Tells("isolate S5; " + kTwoCandidates + "run 100ms", "split"));
    // A server that is cut off may be many terms ahead.
    std::string far_ahead = "isolate S5; ";
    for (int term = 1; term <= 50; ++term) far_ahead += "timeout S5; ";
    CHECK(Tells(far_ahead + kTwoCandidates + "run 100ms", "Term 1 had a split vote"));
    // Its elections do not displace one that is still open.
    CHECK(Tells("partition {S1 S2} {S3 S4} {S5}; timeout S1; run 100ms; " + far_ahead +
                    "crash S5; heal; timeout S3; run 100ms",
                "Term 1 had a split vote"));
    // No candidate could have won anyway.
    CHECK_FALSE(Tells("crash S5; partition {S1 S2} {S3 S4}; " + kTwoCandidates +
                          "run 100ms; timeout S1; timeout S3",
                      "split"));
    CHECK_FALSE(Tells("crash S2; crash S4; crash S5; " + kTwoCandidates + "run 100ms", "split"));
}

TEST_CASE("transcript: a second leader") {
    CHECK(
        Transcript(kElected + "partition {S1 S2} {S3 S4 S5}; timeout S3", "run until leader S3") ==
        "S3 was elected leader of term 2 by S3, S4 and S5. It was a second leader: S1 had not "
        "stepped down. [lesson-03-terms]\n");
    CHECK_FALSE(Tells(kElected + "crash S1; timeout S3; run 100ms", "second leader"));
    CHECK_FALSE(Tells(kElected + "transfer S3; run 100ms", "second leader"));
}

TEST_CASE("transcript: a stale read, and requests that fail") {
    CHECK(
        Transcript(kDeposedLeader, "get x from S1 as C3 mode local; run 100ms") ==
        "C3 asked S1 for the value of x.\n"
        "C3 got a stale read from S1: the value 1, although a newer write was already committed. "
        "S1 answered from its own state, without asking another server. [lesson-17-read-index]\n");
    CHECK(Tells(kDeposedLeader + "get x from S1 as C3 mode snapshot; run 100ms", "[lesson-17-"));
    CHECK_FALSE(Tells(kDeposedLeader + "get x from S3 as C3 mode local; run 100ms", "stale"));
    CHECK_FALSE(Tells(kDeposedLeader + "get y from S1 as C3 mode local; run 100ms", "stale"));
    CHECK_FALSE(Tells(kDeposedLeader + "get x from S1 as C3; run 1s", "stale"));
    CHECK(Transcript(kElected, "put x 1 to S2; run 100ms") ==
          "C1 asked S2 to write x=1.\n"
          "S2 rejected C1's write x=1, and named S1 as the leader.\n");
    CHECK(Transcript("cluster 3; set latency 10ms; timeout S1; run 5ms", "put x 1 to S1; run 50ms")
              .ends_with("C1 learned that S1 had rejected its request to write x=1.\n"));
}

TEST_CASE("transcript: a commit says which of the counted servers lack the entry") {
    CHECK(Transcript("break match-when-sent; " + kElected + "isolate S1",
                     "put x 1 to S1 no-session; run 30ms")
              .ends_with("S1 committed x=1, which it believed to be stored on S1 to S5. It counted "
                         "S2 to S5, which did not have x=1 on disk.\n"));
}

TEST_CASE("transcript: a restart tells an unsaved entry from one that the disk has lost") {
    const std::string write = "put x 1 to S1 no-session; run 30ms; crash S2; ";
    CHECK(Tells(kElected + "fsync S2 1s; " + write + "restart S2",
                "It no longer had x=1, which had not reached its disk."));
    const std::string wiped = kElected + write + "wipe S2; restart S2";
    CHECK(Tells(wiped, "S2 restarted"));
    CHECK_FALSE(Tells(wiped, "had not reached its disk"));
}

TEST_CASE("transcript: a write or a read is stuck, however slow a link once was") {
    const std::string cut_off = kElected +
                                "latency S1 S5 3s; heartbeat S1; latency S1 S5 10ms; run 100ms; "
                                "partition {S1 S2} {S3 S4 S5}; ";
    CHECK(Tells(cut_off + "put x 1 to S1; run 1s",
                "S1 could not commit x=1: it was connected to only 2"));
    CHECK(Tells(cut_off + "get x from S1; run 1s",
                "S1 could not answer C1's read of x: it was connected to only 2"));
}

TEST_CASE("transcript: an uncommitted entry keeps its name while many others are committed") {
    std::string writes = kElected + "isolate S1; put x 1 to S1; run 20ms; timeout S2; run 100ms; ";
    for (int i = 0; i < 100; ++i)
        writes += "put y " + std::to_string(i) + " to S2 as C2; run 50ms; ";
    CHECK(Tells(writes + "heal; run 500ms", "S2 overwrote x=1 in S1's log."));
}

TEST_CASE("transcript: an entry is overwritten although a majority stored it") {
    const char* const majority = "Yet a majority had stored";
    const std::string text = Transcript(UpToStepC("S3"), kStepD);
    INFO(text);
    CHECK(text.find("S5 overwrote x=2 in S2's log. Yet a majority had stored x=2: S1, S2 and S3. "
                    "No server had committed the removed entry. [lesson-10-figure-8]\n"
                    "S5 overwrote x=2 in S3's log. No server had committed the removed entry.\n") !=
          std::string::npos);
    // A server that knows the entry to be committed keeps it, so S2 must forget that.
    CHECK(Tells("break count-old-terms; " + UpToStepC("S3") + "crash S2; restart S2; " + kStepD,
                "[lesson-10-"));
    CHECK_FALSE(Tells(UpToStepC("S3"), majority));
    // The overwritten entry was on a minority.
    CHECK_FALSE(Tells(UpToStepC("") + kStepD, majority));
    // Step (e): an entry of S1's own term protects it.
    CHECK_FALSE(Tells(UpToStepC("S3") + "put z 4 to S1 as C4; run 100ms; " + kStepD, majority));
    // Here a committed entry is lost because voters do not compare logs, which is not Figure 8.
    const std::string unchecked = "break vote-without-log-check; " + kElected +
                                  "isolate S5; put x 1 to S1; run 35ms; crash S1; heal; timeout "
                                  "S5; run 100ms; put x 2 to S5 as C2; run 400ms";
    CHECK(Tells(unchecked, "[lesson-09-"));
    CHECK_FALSE(Tells(unchecked, "[lesson-10-"));
}

TEST_CASE("transcript: a snapshot erases a write, but not one that it contains") {
    const std::string compacted =
        "timeout S2; run 100ms; put x 2 to S2 as C2; run 100ms; snapshot S2";
    CHECK(Transcript(kElected + "isolate S1; put x 1 to S1; run 20ms; " + compacted,
                     "heal; run 200ms") ==
          "The network was healed.\n"
          "S1 learned of term 2 and stepped down.\n"
          "S1 installed S2's snapshot of entry 1.\n"
          "The leader's snapshot erased x=1 from the log of S1. No server had committed the "
          "removed entry. [lesson-16-snapshots]\n"
          "C1's write x=1 got no result from S1, so the client could not tell whether it was "
          "executed.\n");
    CHECK(Transcript(kElected + "put x 1 to S1; run 100ms; isolate S1; " + compacted,
                     "heal; run 200ms") ==
          "The network was healed.\n"
          "S1 learned of term 2 and stepped down.\n"
          "S1 installed S2's snapshot of entries 1 to 2.\n");
}

TEST_CASE("transcript: a membership change says who joins and leaves, and names each step") {
    const std::string changes = Transcript(kElected, "change {S1 S2 S3 S6}; run 500ms");
    CHECK(changes ==
          "A membership change to change the voters to S1, S2, S3 and S6 was requested.\n"
          "S1 appended a no-op, because a membership change needs a committed entry of its term.\n"
          "S1 committed the no-op of term 1, known to be stored on S1, S2 and S3.\n"
          "S1 started a membership change to add S6 and remove S4 and S5; new servers first catch "
          "up as learners.\n"
          "S1 committed the configuration that adds S6 as a learner.\n"
          "S1 committed the joint configuration (old: S1 to S5; new: S1, S2, S3 and S6).\n"
          "S1 committed the new configuration (voters: S1, S2, S3 and S6).\n");
    CHECK(Transcript(kElected + "add S6 learner; run 200ms", "remove S6; run 200ms") ==
          "S1 started a membership change to remove S6.\n"
          "S1 committed the configuration that removes the learner S6.\n");
}

TEST_CASE("transcript: actions are told in words") {
    CHECK(Transcript(kElected,
                     "set membership single; load 20/s; load 0/s; latency S1 S2 20ms..40ms; crash "
                     "S2 at persist; partition {S1} {S2 S3} {S4 S5}; heal; heartbeat S1; duplicate "
                     "S1 -> S3; drop S1 -> all; break forget-vote on S2; fix forget-vote")
              .starts_with(
                  "Membership changes were set to go one server at a time.\n"
                  "Clients began to write at a rate of 20 per second.\n"
                  "The steady load of writes was stopped.\n"
                  "The latency of the link between S1 and S2 was set to between 20ms and 40ms.\n"
                  "S2 was set to crash at the persist stage.\n"
                  "The network was partitioned into groups: S1; S2 and S3; S4 and S5.\n"
                  "The network was healed.\n"
                  "A message from S1 to S3 was duplicated.\n"
                  "Every message from S1 was dropped.\n"
                  "A rule of Raft was changed on S2: Servers"));
}

TEST_CASE("transcript: an event keeps a command that was only borrowed") {
    Cluster cluster;
    Crash crash{kS2};
    REQUIRE(cluster.Do(Command::Borrowed(crash)).ok());
    crash.server = kS3;
    CHECK(Print(All<CommandEvent>(cluster).front().command) == "crash S2");
}

}  // namespace raft::explain::milestone_transcript_test
