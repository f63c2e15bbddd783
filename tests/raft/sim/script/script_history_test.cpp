// Tests the history commands of the script language: parsing, canonical printing, completion and
// errors.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "raft/sim/commands/history_commands.h"
#include "raft/sim/history/history.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/script.h"
#include "raft/sim/types/enum_names.h"
#include "tests/translation_checks.h"

namespace raft::sim::script_history_test {

namespace {

struct Row {
    const char* typed;
    const char* printed;  // nullptr: the same.
};

constexpr Row kRows[] = {
    {"back", nullptr},
    {"back 1", "back"},
    {"  back  3 # events", "back 3"},
    {"BACK Event 4", "back 4"},
    {"back stage", nullptr},
    {"back message 3", nullptr},
    {"back role", nullptr},
    {"back commit", nullptr},
    {"back term 100000", nullptr},
    {"back violation", nullptr},
    {"back bookmark 2", nullptr},
    {"step violation", nullptr},
    {"step bookmark", nullptr},
    {"goto 412.6ms", nullptr},
    {"goto 0", "goto 0ms"},
    {"goto 1000000s", nullptr},
    {"goto start", nullptr},
    {"GoTo END", "goto end"},
    {"goto event 1234", nullptr},
    {"goto \"start\"", nullptr},
    {"goto \"a # b\"", nullptr},
    {"branch what-if", nullptr},
    {"branch What-If", nullptr},
    {"branch \"what if\"", nullptr},
    {"branch \"what\"", "branch what"},
    {"branch 键", nullptr},
    {"branch \"two\\nlines\"", nullptr},
    {"switch main", nullptr},
    {"switch \"what if\"", nullptr},
    {"rename no-heartbeats", nullptr},
    {"prune what-if", nullptr},
    {"bookmark \"the split vote\"", nullptr},
    {"bookmark \"a \\\"word\\\", a \\\\, two\\nlines\"", nullptr},
    {"unmark \"the split vote\"", nullptr},
    {"undo", nullptr},
    {"redo", nullptr},
    {"cancel 3", nullptr},
    {"at 5ms cancel 1", nullptr},
};

constexpr const char* kBookmark = "expected a bookmark in quotes, found ";
constexpr const char* kPlace =
    "expected a time like 412.6ms, start, end, event N or a bookmark in quotes, found ";
constexpr const char* kUnits =
    "expected a number, or what to step to (event, stage, message, role, commit, term, violation "
    "or bookmark), found ";

// `error` is the start of the message, and `found` is its end.
struct ErrorCase {
    const char* typed;
    int column;
    const char* error;
    const char* found = "";
};

constexpr ErrorCase kWrong[] = {
    {"back 0", 6, "0 is too small; the minimum is 1"},
    {"back 100001", 6, "100001 is too large; the maximum is 100000"},
    {"back rol", 6, kUnits, "\"rol\"; did you mean \"role\"?"},
    {"back -1", 6, kUnits, "\"-1\""},
    {"back #17", 6, kUnits, "\"#17\""},
    {"back \"x\"", 6, kUnits, "a string in quotes"},
    {"back role x", 11, "expected a number, found \"x\""},
    {"back 2 3", 8, "expected the end of the line, found \"3\""},
    {"step bookmark 0", 15, "0 is too small; the minimum is 1"},
    {"goto", 5, kPlace, "the end of the line"},
    {"goto lunch", 6, kPlace, "\"lunch\""},
    {"goto strat", 6, kPlace, "\"strat\"; did you mean \"start\"?"},
    {"goto -5ms", 6, kPlace, "\"-5ms\""},
    {"goto 5", 6, "expected a duration like 250us, 12.5ms or 2s, found \"5\""},
    {"goto 1000001s", 6, "1000001s is too long; the maximum is 1000000s"},
    {"goto event", 11, "expected an event number, found the end of the line"},
    {"goto event #7", 12, "expected an event number, found \"#7\""},
    {"goto event 9007199254740993", 12,
     "9007199254740993 is too large; the maximum is 9007199254740992"},
    {"goto \"", 6, "this string has no closing quote"},
    {"goto \"\"", 6, "a name needs at least one visible character"},
    {"goto start end", 12, "expected the end of the line, found \"end\""},
    {"branch", 7, "expected a name for the branch, found the end of the line"},
    {"branch {", 8, "expected a name for the branch, found \"{\""},
    {"branch \"\"", 8, "a name needs at least one visible character"},
    {"branch \" \\n \"", 8, "a name needs at least one visible character"},
    {"branch what if", 13, "expected the end of the line, found \"if\""},
    {"branch 1234567890123456789012345678901234567890123456789012345678901", 8,
     "this name has 61 characters; the maximum is 60"},
    {"bookmark \"ééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé\"", 10,
     "this name has 61 characters; the maximum is 60"},
    {"switch", 7, "expected a branch name, found the end of the line"},
    {"rename", 7, "expected a new name for this branch, found the end of the line"},
    {"prune #1", 7, "expected a branch name, found \"#1\""},
    {"bookmark here", 10, "expected a string in quotes, found \"here\""},
    {"unmark", 7, kBookmark, "the end of the line"},
    {"unmark here", 8, kBookmark, "\"here\""},
    {"undo 2", 6, "expected the end of the line, found \"2\""},
    {"redo redo", 6, "expected the end of the line, found \"redo\""},
    {"cancel", 7, "expected the number of a scheduled command, found the end of the line"},
    {"cancel x", 8, "expected the number of a scheduled command, found \"x\""},
    {"at 5ms back", 8,
     "\"back\" cannot be scheduled with \"at\", because it operates on the history"},
    {"at 5ms bookmark \"x\"", 8,
     "\"bookmark\" cannot be scheduled with \"at\", because it operates on the history"},
};

}  // namespace

TEST_CASE("script of history: every command parses, prints canonically and round-trips") {
    for (const Row& row : kRows) {
        CAPTURE(row.typed);
        const auto parsed = ParseLine(row.typed);
        REQUIRE(parsed);
        REQUIRE(std::holds_alternative<Command>(*parsed));
        const Command& command = std::get<Command>(*parsed);
        const std::string printed = Print(command);
        CHECK(printed == (row.printed == nullptr ? row.typed : row.printed));
        const auto again = ParseLine(printed);
        REQUIRE(again);
        REQUIRE(std::holds_alternative<Command>(*again));
        CHECK(command == std::get<Command>(*again));
    }
}

TEST_CASE("script of history: a bookmark named \"end\" is not the end") {
    const auto parsed = ParseLine("goto \"end\"");
    REQUIRE(parsed);
    const auto& position = *std::get<Command>(*parsed).As<GoTo>();
    CHECK(position.kind == GoTo::Kind::kBookmark);
    CHECK(position.bookmark == "end");
}

TEST_CASE("script of history: invalid positions and names are rejected with a reason") {
    for (const ErrorCase& row : kWrong) {
        CAPTURE(row.typed);
        const auto parsed = ParseLine(row.typed, {.server_count = 5});
        REQUIRE(parsed);
        REQUIRE(std::holds_alternative<SyntaxError>(*parsed));
        const SyntaxError& error = std::get<SyntaxError>(*parsed);
        CHECK(error.error.english() ==
              "column " + std::to_string(row.column) + ": " + row.error + row.found);
        CHECK(error.column == row.column);
        CheckChinese(error.error);
    }
    const std::string longest(kNameLengthMax, 'x');
    const auto parsed = ParseLine("branch " + longest);
    REQUIRE(parsed);
    CHECK(std::holds_alternative<Command>(*parsed));
}

TEST_CASE("script of history: the start of a run comes after all of its setup") {
    const auto start_of = [](const char* setup) {
        History history;
        for (const char* const line : {setup, "run 1s", "goto start"})
            REQUIRE(history.Do(std::get<Command>(*ParseLine(line))).ok());
        return history.cluster();
    };
    CHECK(start_of("recorded").is_read_only());
    CHECK(start_of("set forward on").options().forward_to_leader);
}

TEST_CASE("completion: step units, positions, branch names and bookmarks") {
    CHECK(Complete("step v") == std::vector<std::string>{"step violation"});
    CHECK(Complete("back ").size() == AllEnumNames<StepUnit>().size());
    CHECK(Complete("back role ").empty());
    CHECK(Complete("goto ") == std::vector<std::string>{"goto start", "goto end", "goto event"});
    CHECK(Complete("branch ").empty());

    const std::vector<std::string> branches = {"main", "what if", "Main-2"};
    const std::vector<std::string> bookmarks = {"split vote", "say \"x\""};
    const ParseContext names{.server_count = 5, .branches = branches, .bookmarks = bookmarks};
    using Lines = std::vector<std::string>;
    CHECK(Complete("switch ", names) ==
          Lines{"switch main", "switch \"what if\"", "switch Main-2"});
    CHECK(Complete("prune ma", names) == Lines{"prune main", "prune Main-2"});
    CHECK(Complete("switch \"wh", names) == Lines{"switch \"what if\""});
    CHECK(Complete("switch \"what i", names) == Lines{"switch \"what if\""});
    CHECK(Complete("switch main ", names).empty());
    CHECK(Complete("goto \"", names) == Lines{"goto \"split vote\"", "goto \"say \\\"x\\\"\""});
    CHECK(Complete("goto \"split v", names) == Lines{"goto \"split vote\""});
    CHECK(Complete("unmark ", names).size() == 2);
    CHECK(Complete("rename ", names).empty());
    CHECK(Complete("say \"split v", names).empty());
}

}  // namespace raft::sim::script_history_test
