// Tests which pasted tables the state editor accepts, and what it says about the others.
#include "raft/verify/reconstruct/table_paste.h"

#include <doctest/doctest.h>

#include <random>
#include <string>

#include "raft/base/text.h"
#include "tests/seeds.h"

namespace raft::sim::table_paste_test {

namespace {

// Returns "FIRST_INDEX; name|log|term|vote|commit|role; ...", without blank cells at a row's end.
std::string TextOf(const verify::StateTable& table) {
    std::string text = table.first_index;
    for (const verify::TableRow& row : table.rows) {
        std::string cells;
        for (const std::string& cell : row.cells) cells += cell + "|";
        cells += row.role == Role::kLeader ? "L" : row.role == Role::kCandidate ? "C" : "";
        text += (text.empty() ? "" : "; ") + cells.substr(0, cells.find_last_not_of('|') + 1);
    }
    return text;
}

void CheckAccepted(const std::string& text, const std::string& wanted) {
    const verify::PasteResult result = verify::ReadPastedTable(text);
    INFO(text, "\n", result.message.english());
    REQUIRE(result.table.has_value());
    CHECK(TextOf(*result.table) == wanted);
}

void CheckRefused(const std::string& text, const std::string& line, const std::string& reason) {
    const verify::PasteResult result = verify::ReadPastedTable(text);
    INFO(text, "\n", result.message.english());
    CHECK_FALSE(result.table.has_value());
    CHECK(HasSubstring(result.message.english(), line));
    CHECK(HasSubstring(result.message.english(), reason));
}

}  // namespace

TEST_CASE("paste: spaces, tabs, commas and bars separate the entries") {
    for (const char* const text : {
             "S1 1 1 2\nS2 1 _ 2\nS3",
             "\n  S1   1 1 2\r\n  S2   1 _ 2\r\n  S3\r\n\r\n",
             "S1\t1\t1\t2\t\nS2\t1\t_\t2\t\nS3\t\t\t\t\n",
             "S1,1,1,2\nS2, 1, _, 2\nS3,,,",
             "| S1 | 1 | 1 | 2 |\n| S2 | 1 | _ | 2 |\n| S3 | | | |",
             "S1： 1，1，2\nS2： 1，_，2\nS3：",
         })
        CheckAccepted(text, "S1|1 1 2; S2|1 _ 2; S3");
}

TEST_CASE("paste: names, roles and commands") {
    CheckAccepted("leader 1 1\n(a) 1\n(b)", "leader|1 1||||L; (a)|1; (b)");
    CheckAccepted("P1|1:add|2:x=1\nP2|1|3:\"a|b,, \\\"|c: \"",
                  "P1|1:add 2:x=1; P2|1 3:\"a|b,, \\\"|c: \"");
    CheckAccepted(verify::kPastedTableExample, "leader|1 1 2:x=1||||L; S2|1 1; S3|1");
    // A state that breaks a rule of Raft can still be drawn.
    CheckAccepted("S1 2 1\nS2 1", "S1|2 1; S2|1");
}

TEST_CASE("paste: a table that was copied with its answer key") {
    const std::string wanted = "10; leader|1 2|3|leader|10|L; Server 2||4|Server 2||C; 3|1||-";
    const std::string english =
        "leader: [1 2], Term 3, Vote leader, Commit 10, Leader\n"
        "Server 2: [], Term 4, Vote Server 2, Candidate\n3: [1], Vote -\nFirst index: 10\n";
    CheckAccepted(english, wanted);
    CheckAccepted(
        "leader: [1 2], 任期 3, 投票 leader, 提交 10, 领导者\n"
        "Server 2: [], 任期 4, 投票 Server 2, 候选人\n3: [1], 投票 -\n起始索引: 10\n",
        wanted);
    const std::string with_key = english + "\n1. Is this log possible?\nReachable.\n";
    CheckAccepted(with_key, wanted);
    CHECK(HasSubstring(verify::ReadPastedTable(with_key).message.english(), "left out"));
    CHECK_FALSE(HasSubstring(verify::ReadPastedTable(english).message.english(), "left out"));
}

TEST_CASE("paste: a row can be marked as down") {
    const auto rows = verify::ReadPastedTable("leader 1 down\nS2: [1], Crashed\nS3 1 已崩溃\nS4 1")
                          .table.value()
                          .rows;
    for (std::size_t row = 0; row < 4; ++row) {
        CHECK(rows.at(row).is_down == (row < 3));
        CHECK(rows.at(row).role == Role::kFollower);
    }
}

TEST_CASE("paste: a refusal names the line at fault and the reason") {
    CheckRefused("1 1 2\n1 1", "line 1, “1 1 2”", "name of a server");
    CheckRefused("S1 1\n1:add 2", "line 2, “1:add 2”", "name of a server");
    CheckRefused("S1 1\n| |", "line 2", "name of a server");
    CheckRefused("First index: 10", "line 1", "name of a server");
    CheckRefused("Server\tLog\nS1\t1", "line 1, “Server Log”", "heading");
    CheckRefused("index\t1\t2\nS1\t1\t1", "line 1, “index 1 2”", "heading");
    CheckRefused("S1 1\nS2 T1 2.1", "line 2", "“T1” is not an entry");
    CheckRefused("S1 1 // slow\nS2 1", "line 1", "“//” is not an entry");
    CheckRefused("S1 & 1 \\\\\nS2 & 1", "line 1", "“&” is not an entry");
    CheckRefused("S1 0 1\nS2 0", "line 1", "terms begin at 1");
    CheckRefused("S1\t1\t1\nS2\t\t1", "line 2", "blank cell");
    CheckRefused("| S1 | 1:\"a\" | | 2 |\n| S2 |", "line 1", "blank cell");
    CheckRefused("First index: 5\nS1 1\nS1 2", "line 3", "Two servers are named");
    CheckRefused("S1 1\nFirst index: ten", "line 2", "not a whole number");
    CheckRefused("S1 1, Vote S9\nS2 1", "line 1", "No server is named");
    CheckRefused("S1 " + std::string(100, 'x') + "\nS2", "xx…”", "not an entry");
    std::string rows;
    for (std::size_t i = 1; i <= verify::kTableRowsMax + 1; ++i)
        rows += "P" + std::to_string(i) + " 1\n";
    CheckRefused(rows, "line " + std::to_string(verify::kTableRowsMax + 1), "at most");
}

TEST_CASE("paste: one line without tabs is the text of a cell") {
    for (const char* const cell : {"", "1 1 1 4 4 5\n", "1:\"a|b\" 2", "Server 1", "[1, 2]"})
        CHECK_FALSE(verify::IsPastedTable(cell));
    for (const char* const table : {"S1 1\nS2 1", "S1\t1\t2"}) CHECK(verify::IsPastedTable(table));
}

TEST_CASE("paste: any text is refused, or gives a table without errors") {
    constexpr const char* kPieces[] = {
        "\n",   "\n",     "\t",           " ",  " ",  "|", ",", "1", "2", "S1",  "S2 ",
        "Term", "leader", "First index:", "\"", "\\", "{", "[", ":", "_", "\xE4"};
    std::mt19937_64 random(1);
    for (std::uint64_t round = 0; round < Scaled(5000); ++round) {
        std::string text;
        for (auto count = random() % 12; count > 0; --count)
            text += kPieces[random() % std::size(kPieces)];
        CAPTURE(text);
        const verify::PasteResult result = verify::ReadPastedTable(text);
        CHECK_FALSE(result.message.empty());
        if (result.table) CHECK(verify::ParseTable(*result.table).errors.empty());
    }
}

}  // namespace raft::sim::table_paste_test
