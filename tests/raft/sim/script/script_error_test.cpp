// Tests syntax errors: each gives the line, the column, what was found and what was expected.
#include <doctest/doctest.h>

#include <string>

#include "raft/base/random.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/token_reader.h"
#include "tests/translation_checks.h"

namespace raft::sim::script_error_test {

namespace {

struct Row {
    const char* typed;
    int column;
    const char* error;
    SyntaxError::Code code = SyntaxError::Code::kSyntax;
};

constexpr auto kUnknown = SyntaxError::Code::kUnknown;

constexpr Row kWords[] = {
    {"cras S3", 1, "unknown command \"cras\"; did you mean \"crash\"?"},
    {"  cras S3", 3, "unknown command \"cras\"; did you mean \"crash\"?"},
    {"paritition {S1} {S2}", 1, "unknown command \"paritition\"; did you mean \"partition\"?"},
    {"write x=1", 1, "unknown command \"write\"; did you mean \"put\"?"},
    {"read x", 1, "unknown command \"read\"; did you mean \"get\"?"},
    {"frobnicate", 1, "unknown command \"frobnicate\"; \"help\" lists the commands"},
    {"{S1}", 1, "expected a command, found \"{\""},
    {"#17", 1, "expected a command, found \"#17\""},
    {"\"crash\" S1", 1, "expected a command, found a string in quotes"},
    {"state", 1, "\"state\" is a query and cannot be used in a script"},
    {"branches", 1, "\"branches\" is a query and cannot be used in a script"},
    {"why 7", 1, "\"why\" is a query and cannot be used in a script"},
    {"crash S3 S4", 10, "expected at STAGE, torn or the end of the line, found \"S4\""},
    {"crash S3 #4", 10, "expected at STAGE, torn or the end of the line, found \"#4\""},
    {"pause-here now", 12, "expected the end of the line, found \"now\""},
    {"crash S3 at lunch", 13,
     "expected a stage (take, step, persist, send, apply or advance), found \"lunch\""},
    {"crash S3 at sned", 13,
     "expected a stage (take, step, persist, send, apply or advance), found \"sned\"; did you mean "
     "\"send\"?"},
    {"at 1000001s crash S1", 4, "1000001s is too long; the maximum is 1000000s"},
    {"box log S1 5..2", 12, "the range 5..2 is reversed; put the lower index first"},
    {"box log S1 1..201", 12, "the range 1..201 is too long; the limit is 200 entries"},
    {"box log S1 2..", 12, "expected an index, or a range like 2..5, found \"2..\""},
    {"brace RequestVote", 7, "a brace spans servers or entries; use note or box for a message"},
    {"group log S1 2", 7, "a group consists of servers; use box for entries or a message"},
    {"arrow C1 to C2", 7, "an arrow joins clients to one server, like C1 to S2 or S2 to C1"},
    {"arrow S1 \"x\"", 10, "expected to, found a string in quotes"},
    {"name S1 \"\"", 9, "a server's name must be one line of text, and not empty"},
    {"fields term term", 13, "\"term\" is given twice"},
    {"hide log S1 2", 6,
     "expected servers like S4 S5, messages like AppendEntriesReply, commands, footnotes or none, "
     "found \"log\""},
    {"say hello", 5, "expected a string in double quotes, found \"hello\""},
    {"say \"hello\" zh 你好", 16, "expected a string in double quotes, found \"你好\""},
    {"say \"hello\" \"你好\"", 13,
     "expected main, question, invitation, not-raft, about PART ... or the end of the line, found "
     "a string in quotes"},
    {"say \"hello", 5, "this string has no closing quote"},
    {"say \"a\\b\"", 7,
     "in a string, \\ must be followed by one of \" \\ n t r; write \\\\ for a backslash"},
    {"say", 4, "expected a string in double quotes, found the end of the line"},
    {"at 5ms run 3ms", 8, "\"run\" cannot be scheduled with \"at\", because it changes the time"},
    {"at 5ms at 6ms crash S1", 8,
     "\"at\" cannot be scheduled with \"at\", because it changes the time"},
    {"at 5ms cluster 3", 8,
     "\"cluster\" cannot be scheduled with \"at\", because it changes the time"},
    {"fix forget-votes", 5, "unknown bug forget-votes; did you mean \"forget-vote\"?"},
    {"break count-old-terms vote-without-log-check", 23,
     "expected on SERVER or the end of the line, found \"vote-without-log-check\""},
    {"at 5ms cras S1", 8, "unknown command \"cras\"; did you mean \"crash\"?"},
    {"say \"\xFF\"", 6, "the text is not valid UTF-8"},
};

constexpr Row kServers[] = {
    {"crash", 6, "expected a server (S1 to S5), found the end of the line"},
    {"crash  # S3", 8, "expected a server (S1 to S5), found the end of the line"},
    {"crash five", 7, "expected a server (S1 to S5), found \"five\""},
    {"crash S9", 7, "there is no server S9; this cluster has S1 to S5", kUnknown},
    {"partition {S9 S1}", 12, "there is no server S9; this cluster has S1 to S5", kUnknown},
    {"crash s0", 7, "there is no server S0; this cluster has S1 to S5", kUnknown},
    {"crash S99999999999999999999", 7,
     "there is no server S99999999999999999999; this cluster has S1 to S5", kUnknown},
    {"put 键 值 to S6", 12, "there is no server S6; this cluster has S1 to S5", kUnknown},
    {"deliver S1 -> S9", 15, "there is no server S9; this cluster has S1 to S5", kUnknown},
    {"cut S1 S1", 8, "S1 has no link to itself; name another server"},
    {"latency S1 -> S2 5ms", 12, "expected a server (S1 to S5), found \"->\""},
    {"partition", 10, "expected a set of servers like {S1 S2}, found the end of the line"},
    {"partition {}", 12, "expected a server, found \"}\""},
    {"partition {S1 S2", 17, "expected }, found the end of the line"},
    {"partition {S1 2}", 15, "expected a server or }, found \"2\""},
    {"partition {S1 S1}", 15, "S1 is already in this set"},
    {"partition {S1} {S2 S1}", 16, "S1 is already in another group"},
    {"transfer S9", 10, "there is no server S9; this cluster has S1 to S5", kUnknown},
    {"add S7 learner", 5,
     "there is no server S7; this cluster has S1 to S5, and a new server gets the next number",
     kUnknown},
    {"remove S1 via S7", 15, "there is no server S7; this cluster has S1 to S5", kUnknown},
    {"change {S1 S8}", 12,
     "there is no server S8; this cluster has S1 to S5, and a new server gets the next number",
     kUnknown},
    {"change S1", 8, "expected a set of servers like {S1 S2}, found \"S1\""},
    {"change {}", 9, "expected a server, found \"}\""},
    {"get x from S6", 12, "there is no server S6; this cluster has S1 to S5", kUnknown},
    {"expect read S1 x=1", 13, "expected a client like C1, found \"S1\""},
    {"register S1", 10, "expected a client like C1, found \"S1\""},
    {"register C100", 10, "there is no client C100; clients are C1 to C99"},
    {"put x 1 as C0", 12, "there is no client C0; clients are C1 to C99"},
    {"expect members S1 {S1}+{S1}", 24, "S1 cannot be both a voter and a learner"},
};

constexpr Row kNumbers[] = {
    {"run", 4, "expected a duration like 300ms, or until CONDITION, found the end of the line"},
    {"run 5", 5, "expected a duration like 250us, 12.5ms or 2s, found \"5\""},
    {"run 5x", 5, "expected a duration like 250us, 12.5ms or 2s, found \"5x\""},
    {"run .5s", 5, "expected a duration like 250us, 12.5ms or 2s, found \".5s\""},
    {"run -5s", 5, "expected a duration like 250us, 12.5ms or 2s, found \"-5s\""},
    {"run 0.5us", 5, "0.5us is too precise; the resolution is one microsecond"},
    {"run 1.2345ms", 5, "1.2345ms is too precise; the resolution is one microsecond"},
    {"run 3601s", 5, "3601s is too long; the maximum is 3600s"},
    {"run 99999999999999999999999999s", 5,
     "99999999999999999999999999s is too long; the maximum is 3600s"},
    {"set fsync 3601s", 11, "3601s is too long; the maximum is 3600s"},
    {"set heartbeat 1ms..2ms", 15,
     "expected a duration like 250us, 12.5ms or 2s, found \"1ms..2ms\""},
    {"set heartbeat 0", 15, "0ms is too short; the minimum is 100us"},
    {"set latency 300ms..150ms", 13,
     "the range 300ms..150ms is reversed; put the shorter duration first"},
    {"set latency 1ms..5x", 18, "expected a duration like 250us, 12.5ms or 2s, found \"5x\""},
    {"set loss 5", 10, "expected a percentage like 5% or 0.1%, found \"5\""},
    {"set loss 101%", 10, "101% is more than 100%"},
    {"set loss 0.00001%", 10, "0.00001% is too precise; use at most four decimal places"},
    {"clock S1 0", 10, "0 is out of range; a rate must be from 0.001 to 1000"},
    {"clock S1 fast", 10, "expected a rate like 1.5 or 0.9, found \"fast\""},
    {"clock S1 1.2345678", 10, "1.2345678 is too precise; use at most six decimal places"},
    {"set clock-drift-bound 0.9", 23, "0.9 is out of range; a bound must be from 1 to 1000"},
    {"set clock-drift-bound 1001", 23, "1001 is out of range; a bound must be from 1 to 1000"},
    {"set clock-drift-bound twice", 23, "expected a bound like 4 or 1.25, found \"twice\""},
    {"set lease 1ms..2ms", 11, "expected a duration like 250us, 12.5ms or 2s, found \"1ms..2ms\""},
    {"set chunk 5%", 11, "expected a size like 100B, 64kB or 1.5MB, found \"5%\""},
    {"put x 1 size 5GB", 14, "5GB is too large; the maximum is 4GB"},
    {"set bandwidth 8Mb/s", 15,
     "expected a bandwidth like 500kB/s, 2MB/s or unlimited, found \"8Mb/s\""},
    {"snapshot S1 five", 13, "expected an index or the end of the line, found \"five\""},
    {"snapshot S1 9007199254740993", 13,
     "9007199254740993 is too large; the maximum is 9007199254740992"},
    {"inject AppendEntries S1 -> S2 lease=5ms", 37,
     "expected a time in microseconds, found \"5ms\""},
    {"step 0", 6, "0 is too small; the minimum is 1"},
    {"step 100001", 6, "100001 is too large; the maximum is 100000"},
    {"step mesage", 6,
     "expected a number, or what to step to (event, stage, message, role, commit, term, violation "
     "or bookmark), found \"mesage\"; did you mean \"message\"?"},
    {"seed 9007199254740993", 6, "9007199254740993 is too large; the maximum is 9007199254740992"},
    {"seed -1", 6, "expected a seed (a whole number), found \"-1\""},
    {"cluster 0", 9, "0 is too small; the minimum is 1"},
    {"cluster 90 learners 10", 9, "100 servers are too many; the maximum is 99"},
    {"cluster 5 spare 1 spare 2", 19, "\"spare\" is given twice"},
    {"load 200", 6, "expected a rate like 200/s, found \"200\""},
    {"load x/s", 6, "expected a rate like 200/s, found \"x\""},
    {"increment n 1.5", 13, "expected a whole number, found \"1.5\""},
    {"deliver #99999999999999999999", 9,
     "99999999999999999999 is too large; the maximum is 4503599627370495"},
};

constexpr Row kSentences[] = {
    {"set prevote maybe", 13, "expected off, on or log-only, found \"maybe\""},
    {"set prevote log-onyl", 13,
     "expected off, on or log-only, found \"log-onyl\"; did you mean \"log-only\"?"},
    {"set membership both", 16, "expected single or joint, found \"both\""},
    {"set checkquorum yes", 17, "expected off or on, found \"yes\""},
    {"set latncy 5ms", 5, "unknown option \"latncy\"; did you mean \"latency\"?"},
    {"set reorder maybe", 13, "expected off or on, found \"maybe\""},
    {"set backoff slow", 13, "expected naive or fast, found \"slow\""},
    {"given S1 term 4 term 5", 17, "\"term\" is given twice"},
    {"given S1 log [x=1]", 15, "expected an entry like 1:x=1, found \"x\""},
    {"given S1 log [0:x=1]", 15, "the term of an entry must be at least 1"},
    {"expect violation \"Log Maching\"", 18,
     "unknown property \"Log Maching\"; the properties are Election Safety, Leader Append-Only, "
     "Log "
     "Matching, Leader Completeness, State Machine Safety, Linearizability, Configuration "
     "Invariant, Rule Conformance or Liveness"},
    {"given S1 log [1:2]", 18, "expected = and a value directly after the key, found \"]\""},
    {"given S1 log [1:x=1", 20, "expected ], found the end of the line"},
    {"given S1 log [1:x=1@X]", 21, "expected a client like C1 or C1/7 after @"},
    {"given S1 role boss", 15,
     "expected follower, precandidate, candidate or leader, found \"boss\""},
    {"run until S1 folower", 14,
     "expected follower, precandidate, candidate, leader, learner, crashed, term N, commit N, "
     "applied N, holds ENTRY, voted S, next S N, match S N or timer TIME, found \"folower\"; did "
     "you mean \"follower\"?"},
    {"run until leader and", 21,
     "expected a condition (leader, no leader, S1 leader, term 4, commit 3, idle, sent TYPE, "
     "delivered TYPE, violation or not ...), found the end of the line"},
    {"run until sent Heartbeat", 16,
     "expected a message type (RequestVote, RequestVoteReply, PreVote, PreVoteReply, "
     "AppendEntries, "
     "AppendEntriesReply, InstallSnapshot, InstallSnapshotReply, TimeoutNow, ReadIndex or "
     "ReadIndexReply), found \"Heartbeat\""},
    {"deliver S1 S2", 12, "expected -> after the sender, found \"S2\""},
    {"inject RequestVote S1 S2", 23, "expected -> after the sender, found \"S2\""},
    {"inject RequestVote S1 -> S2 entries=[]", 29,
     "expected a field of this message, like term=4 (term, last_index, last_term or transfer), "
     "found "
     "\"entries\""},
    {"inject RequestVote S1 -> S2 term=1 term=2", 36, "\"term\" is given twice"},
    {"inject RequestVote S1 -> S2 term 1", 34,
     "expected = and a value directly after the name, found \"1\""},
    {"inject AppendEntriesReply S1 -> S2 success=1", 44, "expected false or true, found \"1\""},
    {"put x 1 as C2 2", 15,
     "expected size SIZE, to SERVER, no-session, at-once or the end of the line, found \"2\""},
    {"put x 1 as C2 no-session to S1 2", 32,
     "expected size SIZE, at-once or the end of the line, found \"2\""},
    {"cluster 3 spare some", 17, "expected the number of spare servers, found \"some\""},
    {"task \"Win.\" leader", 13, "expected until CONDITION, found \"leader\""},
    {"goto strat", 6,
     "expected a time like 412.6ms, start, end, event N or a bookmark in quotes, found \"strat\"; "
     "did you mean \"start\"?"},
    {"edit S1", 8, "specify at least one of term, vote and log"},
    {"at 1s why not leader", 7, "\"why\" is a query and cannot be used in a script"},
    {"put x", 6, "expected a value, found the end of the line"},
    {"put x 1 2", 9,
     "expected size SIZE, to SERVER, as CLIENT, no-session, at-once or the end of the line, found "
     "\"2\""},
    {"get", 4, "expected a key, found the end of the line"},
    {"get x to S1", 7,
     "expected from SERVER, as CLIENT, mode MODE or the end of the line, found \"to\""},
    {"get x mode", 11,
     "expected a read mode (readindex, lease, follower-lease, validated, snapshot or local), found "
     "the end of the line"},
    {"get x mode lokal", 12,
     "expected a read mode (readindex, lease, follower-lease, validated, snapshot or local), found "
     "\"lokal\"; did you mean \"local\"?"},
    {"get x mode lease mode local", 18, "\"mode\" is given twice"},
    {"transfer S3 to S1", 13, "expected via SERVER or the end of the line, found \"to\""},
    {"transfer S3 via", 16, "expected a server (S1 to S5), found the end of the line"},
    {"add S3 voter", 8,
     "expected learner, now, via SERVER, when-ready or the end of the line, found \"voter\""},
    {"add S3 now now", 12, "expected via SERVER, when-ready or the end of the line, found \"now\""},
    {"promote S3 S4", 12, "expected via SERVER, when-ready or the end of the line, found \"S4\""},
    {"expect read C1 x", 17,
     "expected = and a value, or =none for no value, found the end of the line"},
    {"expect", 7,
     "expected log, state, members, refused, read or a condition like S1 leader, found the end "
     "of the line"},
    {"expect state S1 x", 18,
     "expected = and a value, or =none for no value, found the end of the "
     "line"},
    {"expect refused S1 S2 term", 22,
     "expected because term, vote, log, lease, leads or restart, found \"term\""},
};

template <std::size_t kCount>
void CheckRows(const Row (&rows)[kCount]) {
    for (const Row& row : rows) {
        CAPTURE(row.typed);
        const auto parsed = ParseLine(row.typed, {.server_count = 5});
        REQUIRE(parsed);
        REQUIRE(std::holds_alternative<SyntaxError>(*parsed));
        const SyntaxError& error = std::get<SyntaxError>(*parsed);
        CHECK(error.line_number == 0);
        CHECK(error.column == row.column);
        CHECK(error.error.english() == "column " + std::to_string(row.column) + ": " + row.error);
        CHECK(error.code == row.code);
        CheckChinese(error.error);
    }
}

SyntaxError ToSyntaxError(std::string_view script) {
    const auto parsed = ParseScript(script);
    REQUIRE(std::holds_alternative<SyntaxError>(parsed));
    const SyntaxError& error = std::get<SyntaxError>(parsed);
    CheckChinese(error.error);
    return error;
}

}  // namespace

TEST_CASE("script errors: an unexpected word is named, with the alternatives") {
    CheckRows(kWords);
}

TEST_CASE("script errors: a missing or unknown bug lists all bugs") {
    const std::string names = JoinWithOr(AllBugNames()).english();
    CHECK(ToSyntaxError("break G99").error.english() ==
          "line 1, column 7: unknown bug G99; the bugs are " + names);
    CHECK(ToSyntaxError("break").error.english() ==
          "line 1, column 6: expected a bug: " + names + ", found the end of the line");
}
TEST_CASE("script errors: servers and clients must exist") {
    CheckRows(kServers);
}
TEST_CASE("script errors: numbers are exact and in range") {
    CheckRows(kNumbers);
}
TEST_CASE("script errors: malformed and incomplete arguments are reported") {
    CheckRows(kSentences);
}

TEST_CASE("script errors: set without an option lists all options") {
    const std::string error = ToSyntaxError("set").error.english();
    CHECK(error.starts_with("line 1, column 4: expected an option (election-timeout, heartbeat, "));
    CHECK(error.ends_with("), found the end of the line"));
    for (const OptionSpec& spec : kOptions) CHECK(error.find(spec.name) != std::string::npos);
}

TEST_CASE("script errors: in a script the line is named, too") {
    const SyntaxError error =
        ToSyntaxError("cluster 5\n\n# a comment\nrun 1s\n\n\npartition {S9 S1}\nrun 1s");
    CHECK(error.error.english() ==
          "line 7, column 12: there is no server S9; this cluster has S1 to S5");
    CHECK(error.line_number == 7);
    CHECK(error.column == 12);
    CHECK(error.code == SyntaxError::Code::kUnknown);

    CHECK(ToSyntaxError("seed 1\nrun 1s\n    cras S3").error.english() ==
          "line 3, column 5: unknown command \"cras\"; did you mean \"crash\"?");
    CHECK(ToSyntaxError("crash S6").error.english() ==
          "line 1, column 7: there is no server S6; this cluster has S1 to S5");
    CHECK(ToSyntaxError("cluster 1\r\ncrash S2\r\n").error.english() ==
          "line 2, column 7: there is no server S2; this cluster has S1");
}

TEST_CASE("script errors: a file in a later format is refused before its commands are read") {
    CHECK(ToSyntaxError("# title: Later\r\n# format: 2\r\nteleport S1\r\n").error.english() ==
          "line 2, column 1: this file has format 2, which this version of Raftarium cannot read; "
          "install a newer one");
    CHECK(std::holds_alternative<Script>(ParseScript(std::string(kFormatLine) + "\r\ncrash S1")));
    CHECK(std::holds_alternative<Script>(ParseScript("# format: one command per line\ncrash S1")));
}

TEST_CASE("script errors: random input gives a valid error and never crashes") {
    constexpr const char* kPieces[] = {"crash",
                                       "S1",
                                       "S9",
                                       "{",
                                       "}",
                                       "[",
                                       "]",
                                       "->",
                                       "=",
                                       ":",
                                       "#17",
                                       "#",
                                       "\"",
                                       "\\",
                                       "5ms",
                                       "1..2",
                                       "5%",
                                       "all",
                                       "AppendEntries",
                                       "given",
                                       "log",
                                       "1:x=1",
                                       "term",
                                       "inject",
                                       "entries",
                                       "config",
                                       "+",
                                       "at",
                                       "-x",
                                       "expect",
                                       "set",
                                       "run",
                                       "until",
                                       "not",
                                       "and",
                                       "sent",
                                       "@C1",
                                       "\xE9\x94\xAE",
                                       "\xFF",
                                       "\x01",
                                       "get",
                                       "load",
                                       "/s",
                                       "put",
                                       "session@C1",
                                       "change",
                                       "via",
                                       "break",
                                       "count-old-terms",
                                       "mode",
                                       "snapshot"};
    Rng random(2026);
    int errors = 0;
    for (int i = 0; i < 10'000; ++i) {
        std::string line;
        for (std::int64_t pieces = random.In(1, 12); pieces > 0; --pieces) {
            const auto which = random.In(0, std::ssize(kPieces) - 1);
            line += kPieces[which];
            if (random.In(0, 2) > 0) line += ' ';
            if (random.In(0, 20) == 0) line += static_cast<char>(random.In(0, 255));
        }
        CAPTURE(line);
        const auto parsed = ParseLine(line, {.server_count = 5});
        if (!parsed || !std::holds_alternative<SyntaxError>(*parsed)) continue;
        ++errors;
        const SyntaxError& error = std::get<SyntaxError>(*parsed);
        REQUIRE(error.column >= 1);
        REQUIRE(error.column <= static_cast<int>(line.size()) + 1);
        REQUIRE(error.error.english().starts_with("column "));
        REQUIRE(HasChinese(error.error.In(kChinese)));
        REQUIRE(NamesAndNumbersIn(error.error.english()) ==
                NamesAndNumbersIn(error.error.In(kChinese)));
    }
    CHECK(errors > 5'000);
}

}  // namespace raft::sim::script_error_test
